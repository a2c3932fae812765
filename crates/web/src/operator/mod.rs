//! The operations centre's dashboard: overdue referrals and their owners, then free beds.

mod country;
mod holidays;
mod services;

use crate::components::{forms, live, places};
use crate::desk::referral;
use crate::request::calls::last_known;
use crate::request::failure::{Answer, Failure};
use crate::request::visit::Visit;
use crate::request::workplace::HOME;
use crate::state::beds::{Country, Sum};
use geography::STATES;
use i18n::{Message, t};
use maud::{Markup, html};
use output::Cell;
use output::tables::words;
use wire::v1;

routes! {
    GET "" => wall;
    GET "live" => stream;
    GET "holidays" => holidays::page;
    POST "holidays" => holidays::change;
    GET "services" => services::page;
    POST "services" => services::add;
}

/// A tile map of the states by CLUES prefix, each near its neighbours.
const MAP: [&str; 6] = [
    "BC SR CH CL NL .. .. ..",
    "BS SL DG ZS SP TS .. ..",
    ".. NT AS GT QT HG .. YN",
    ".. JC MC DF TL VZ CC QR",
    ".. CM MN MS PL TC .. ..",
    ".. .. .. GR OC CS .. ..",
];

/// The common abbreviations of the states, in the order of [`STATES`].
const SHORT: &str = "Ags BC BCS Camp Coah Col Chis Chih CDMX Dgo Gto Gro Hgo Jal Méx Mich Mor Nay \
                     NL Oax Pue Qro QRoo SLP Sin Son Tab Tamps Tlax Ver Yuc Zac";

/// The number of overdue referrals on the national dashboard. A state's page and the `all` field
/// show more.
const LATE_ON_WALL: usize = 3;

async fn stream(visit: &Visit<'_>) -> Answer {
    live::always(visit)
}

async fn wall(visit: &Visit<'_>) -> Answer {
    let (state, area) = (visit.fields.text("state"), visit.fields.parsed("area").unwrap_or(0));
    let title = match STATES.iter().find(|known| known.letters == state) {
        Some(known) => known.name,
        None if state.is_empty() => t!(visit, "web-operator-whole-country"),
        None => return Err(Failure::NoPage),
    };
    let ([now, before], ago) = visit.site.country.read(visit).await?;
    let (health, late) = (health(visit).await?, late(visit, state).await?);
    let beside = match state {
        "" => map(visit, [&now, &before], area, ago.as_secs()),
        state => hospitals(visit, &now, state, area).await?,
    };
    let mut institutions: Vec<_> = now.by(2..5, state, area).into_iter().collect();
    institutions.sort_by_key(|(_, sum)| std::cmp::Reverse(sum.beds));
    let institutions =
        institutions.into_iter().map(|(code, sum)| (html! { (places::institution(code)) }, sum));
    let areas = (0..).take_while(|one| v1::BedArea::try_from(*one).is_ok());
    let body = html! {
        div id="health" data-live { (health) }
        div.columns {
            div id="late" data-live {
                (late) (table(visit, t!("web-operator-institution"), institutions))
            }
            div id="beds" data-live { (beside) }
        }
        nav.actions {
            @for one in areas {
                @let to = visit.fields.only(&["state"]).with("area", one).to(HOME);
                @let shown = one == area;
                a.button.main[shown] href=(to) aria-current=[shown.then_some("true")] {
                    @if one == 0 { (t!(visit, "web-operator-all-beds")) }
                    @else { (visit.title(words::area(one))) }
                }
            }
            a href="holidays" { (t!(visit, "web-operator-days-rest")) }
            a href="services" { (t!(visit, "web-operator-add-service")) }
        }
    };
    let beds = if area == 0 {
        t!(visit, "web-operator-all-beds").into()
    } else {
        visit.title(words::area(area))
    };
    visit.live_page(&format!("{title} · {beds}"), "live", body)
}

async fn health(visit: &Visit<'_>) -> Result<Markup, Failure> {
    let status = ask!(visit, Cluster.get_status(GetStatusRequest {}))?;
    // A node with a stalled task is not ready but still takes bookings. Its alarm follows below.
    let stalled =
        status.task_failures.iter().any(|one| one.stalled && one.node_id == status.node_id);
    let cluster = match status.leader_id.filter(|_| status.ready) {
        None if stalled && status.leader_id.is_some() => html! {},
        None => {
            html! {
                p.alarm { (t!(visit, "web-operator-server-cannot-book", node_id = status.node_id)) }
            }
        }
        Some(leader) => html! {
            p {
                (t!(visit, "web-operator-system-takes-bookings", leader,
                    members_count = status.members.len(), revision = status.revision))
                @for id in &status.silent_member_ids {
                    " " span.late { (t!(visit, "web-operator-server-not-answer", id)) }
                }
            }
        },
    };
    Ok(html! {
        (cluster)
        @for failure in &status.task_failures { p.alarm { (task_failure(visit, failure)) } }
    })
}

fn task_failure(visit: &Visit<'_>, failure: &v1::TaskFailure) -> String {
    let v1::TaskFailure { node_id, task, item, count, .. } = failure;
    if failure.stalled {
        return t!(visit, "web-operator-server-task-stalled", node_id, task);
    }
    let task = if item.is_empty() { task.clone() } else { format!("{task}, {item}") };
    t!(visit, "web-operator-server-task-failed", node_id, task, count)
}

async fn late(visit: &Visit<'_>, state: &str) -> Result<Markup, Failure> {
    let mut all = list!(
        visit,
        Referrals
            .list_referrals(ListReferralsRequest {
                state: state.to_owned(),
                escalated: true,
                without_people: true,
                consistency: last_known(),
            })
            .referrals
    );
    let count = all.len();
    let is_wall = state.is_empty() && !visit.fields.has("all");
    all.truncate(if is_wall { LATE_ON_WALL } else { crate::limits::ROWS_MAX });
    let names = all.iter().flat_map(|one| [&one.origin, &one.owner_facility]).collect();
    let directory = visit.directory(names).await?;
    Ok(html! {
        h2 {
            (t!(visit, "web-operator-referrals-out-time"))
            " " span.count.late[count > 0] { (count) }
            @if is_wall && count > all.len() {
                @let to = visit.fields.only(&["area"]).with("all", 1).to(HOME);
                " " a href=(to) { (t!(visit, "web-operator-see-all")) }
            }
        }
        ul.rows { @for one in &all { li { div {
            (referral::row(visit, one, &directory, None))
            @if !one.origin.is_empty() && one.origin != one.owner_facility {
                p {
                    (t!(visit, "web-operator-referred")) " "
                    (places::named(directory.of(&one.origin)))
                }
            }
        } } } }
    })
}

fn map(visit: &Visit<'_>, countries: [&Country; 2], area: i32, seconds: u64) -> Markup {
    let sums = countries.map(|country| country.by(0..2, "", area));
    let tiles = MAP.iter().flat_map(|row| row.split(' ')).map(|letters| {
        let mut states = STATES.iter().zip(SHORT.split(' '));
        let Some((state, short)) = states.find(|(state, _)| state.letters == letters) else {
            return html! { span {} };
        };
        let [now, before] =
            sums.each_ref().map(|all| all.get(letters).copied().unwrap_or_default());
        let to = visit.fields.only(&["area"]).with("state", letters).to(HOME);
        html! { a.short[now.is_short()] href=(to) title=(state.name) {
            span { (short) @if now.is_short() { " ⚠" } } " "
            strong { @if now.beds == 0 { "–" } @else { (now.free) } } " "
            small { @if now.free != before.free {
                (if now.free < before.free { "▼" } else { "▲" }) (now.free.abs_diff(before.free))
            } }
        } }
    });
    html! {
        h2 { (t!(visit, "web-operator-free-beds-state")) }
        div.map { @for tile in tiles { (tile) } }
        p.hint {
            (t!(visit, "web-operator-fewer-bed-ten-free",
                duration = visit.word(Cell::Age { seconds })))
        }
    }
}

async fn hospitals(
    visit: &Visit<'_>,
    country: &Country,
    state: &str,
    area: i32,
) -> Result<Markup, Failure> {
    let all = list!(
        visit,
        Catalogue
            .list_facilities(ListFacilitiesRequest {
                state: state.to_owned(),
                offers: v1::ServiceFilter::Bed.into(),
                consistency: last_known(),
            })
            .facilities
    );
    let sums = country.by(0..11, state, area);
    let row =
        |one: &v1::Facility| Some((places::named(one), *sums.get(wire::names::code(&one.name))?));
    let mut rows: Vec<_> = all.iter().filter_map(row).collect();
    rows.sort_by_key(|(_, sum)| sum.free * 1_000 / sum.beds.max(1));
    Ok(table(visit, t!("web-operator-hospitals-fullest-first"), rows.into_iter()))
}

fn table(visit: &Visit<'_>, title: Message, rows: impl Iterator<Item = (Markup, Sum)>) -> Markup {
    let headings = [
        t!("web-operator-name-2"),
        t!("web-operator-free"),
        t!("web-operator-beds"),
        t!("web-operator-late-reports"),
        t!("web-operator-bookings-without-bed"),
    ];
    let rows = html! { @for (name, sum) in rows { tr {
        th scope="row" { (name) }
        @let alarms = [sum.is_short(), false, sum.late > 0, sum.over > 0];
        @for (number, alarms) in [sum.free, sum.beds, sum.late, sum.over].into_iter().zip(alarms) {
            td { span.late[alarms] { (visit.word(Cell::Whole(number))) } }
        }
    } } };
    forms::table(visit.say(title), &headings.map(|text| visit.say(text)), rows)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_state_has_one_tile_and_an_abbreviation() {
        for state in &STATES {
            assert_eq!(MAP.join(" ").matches(state.letters).count(), 1, "{}", state.name);
        }
        assert_eq!(SHORT.split(' ').count(), STATES.len());
    }
}

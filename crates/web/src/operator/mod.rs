//! The operations centre's dashboard: overdue referrals and their owners, then free beds.

mod country;
mod holidays;
mod services;

use crate::components::{forms, live, places};
use crate::desk::referral;
use crate::request::calls::allow_stale;
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult};
use crate::request::portal::HOME;
use crate::state::beds::{BedTotals, CountrySnapshot};
use geography::STATES;
use i18n::{Message, t};
use maud::{Markup, html};
use output::Cell;
use output::tables::labels;
use wire::v1;

routes! {
    GET "" => dashboard;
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
const ABBREVIATIONS: &str = "Ags BC BCS Camp Coah Col Chis Chih CDMX Dgo Gto Gro Hgo Jal Méx Mich \
    Mor Nay NL Oax Pue Qro QRoo SLP Sin Son Tab Tamps Tlax Ver Yuc Zac";

/// The maximum number of overdue referrals listed on the national dashboard. More are listed on a
/// state's page, or if the query has the `all` field.
const OVERDUE_ON_DASHBOARD: usize = 3;

async fn stream(context: &RequestContext<'_>) -> PageResult {
    live::periodic_stream(context)
}

async fn dashboard(context: &RequestContext<'_>) -> PageResult {
    let (state, area) = (context.fields.text("state"), context.fields.parsed("area").unwrap_or(0));
    let title = match STATES.iter().find(|entry| entry.clues_prefix == state) {
        Some(entry) => entry.name,
        None if state.is_empty() => t!(context, "web-operator-whole-country"),
        None => return Err(PageError::NotFound),
    };
    let ([now, before], ago) = context.site.snapshot_cache.read(context).await?;
    let (health, overdue_referrals) =
        (render_cluster_health(context).await?, overdue_referrals(context, state).await?);
    let beds_panel = match state {
        "" => render_state_map(context, [&now, &before], area, ago.as_secs()),
        state => render_hospitals(context, &now, state, area).await?,
    };
    let mut institutions: Vec<_> = now.group_by(2..5, state, area).into_iter().collect();
    institutions.sort_by_key(|(_, sum)| std::cmp::Reverse(sum.beds));
    let institutions = institutions
        .into_iter()
        .map(|(code, sum)| (html! { (places::institution_label(code)) }, sum));
    let areas = (0..).take_while(|item| v1::BedArea::try_from(*item).is_ok());
    let body = html! {
        div id="health" data-live { (health) }
        div.columns {
            div id="late" data-live {
                (overdue_referrals) (table(context, t!("web-operator-institution"), institutions))
            }
            div id="beds" data-live { (beds_panel) }
        }
        nav.actions {
            @for item in areas {
                @let to = context.fields.only(&["state"]).with("area", item).to_url(HOME);
                @let is_selected = item == area;
                a.button.main[is_selected] href=(to) aria-current=[is_selected.then_some("true")] {
                    @if item == 0 { (t!(context, "web-operator-all-beds")) }
                    @else { (context.cell_title(labels::area(item))) }
                }
            }
            a href="holidays" { (t!(context, "web-operator-holidays")) }
            a href="services" { (t!(context, "web-operator-add-service")) }
        }
    };
    let beds = if area == 0 {
        t!(context, "web-operator-all-beds").into()
    } else {
        context.cell_title(labels::area(area))
    };
    context.live_page(&format!("{title} · {beds}"), "live", body)
}

async fn render_cluster_health(context: &RequestContext<'_>) -> Result<Markup, PageError> {
    let status = rpc!(context, Cluster.get_status(GetStatusRequest {}))?;
    // A node with a stalled background task is not ready but still takes bookings, so omit the
    // "cannot take bookings" alarm. The task's own alarm is shown below.
    let stalled =
        status.task_failures.iter().any(|item| item.stalled && item.node_id == status.node_id);
    let cluster = match status.leader_id.filter(|_| status.ready) {
        None if stalled && status.leader_id.is_some() => html! {},
        None => {
            html! {
                p.alarm {
                    (t!(context, "web-operator-server-cannot-take", node_id = status.node_id))
                }
            }
        }
        Some(leader) => html! {
            p {
                (t!(context, "web-operator-system-taking-bookings", leader,
                    members_count = status.members.len(), revision = status.revision))
                @for id in &status.silent_member_ids {
                    " " span.late { (t!(context, "web-operator-server-not-responding", id)) }
                }
            }
        },
    };
    Ok(html! {
        (cluster)
        @for failure in &status.task_failures { p.alarm { (task_failure(context, failure)) } }
    })
}

fn task_failure(context: &RequestContext<'_>, failure: &v1::TaskFailure) -> String {
    let v1::TaskFailure { node_id, task, item, count, .. } = failure;
    if failure.stalled {
        return t!(context, "web-operator-server-task-stalled", node_id, task);
    }
    let task = if item.is_empty() { task.clone() } else { format!("{task}, {item}") };
    t!(context, "web-operator-server-task-failed", node_id, task, count)
}

async fn overdue_referrals(context: &RequestContext<'_>, state: &str) -> Result<Markup, PageError> {
    let mut all = rpc_list!(
        context,
        Referrals
            .list_referrals(ListReferralsRequest {
                state: state.to_owned(),
                escalated: true,
                without_people: true,
                consistency: allow_stale(),
            })
            .referrals
    );
    let count = all.len();
    let is_national = state.is_empty() && !context.fields.has("all");
    all.truncate(if is_national { OVERDUE_ON_DASHBOARD } else { crate::limits::ROWS_MAX });
    let names = all.iter().flat_map(|item| [&item.origin, &item.owner_facility]).collect();
    let directory = context.fetch_directory(names).await?;
    Ok(html! {
        h2 {
            (t!(context, "web-operator-overdue-referrals"))
            " " span.count.late[count > 0] { (count) }
            @if is_national && count > all.len() {
                @let to = context.fields.only(&["area"]).with("all", 1).to_url(HOME);
                " " a href=(to) { (t!(context, "web-operator-see-all")) }
            }
        }
        ul.rows { @for item in &all { li { div {
            (referral::row(context, item, &directory, None))
            @if !item.origin.is_empty() && item.origin != item.owner_facility {
                p {
                    (t!(context, "web-operator-referred")) " "
                    (places::facility_label(directory.get(&item.origin)))
                }
            }
        } } } }
    })
}

fn render_state_map(
    context: &RequestContext<'_>,
    countries: [&CountrySnapshot; 2],
    area: i32,
    seconds: u64,
) -> Markup {
    let sums = countries.map(|country| country.group_by(0..2, "", area));
    let tiles = MAP.iter().flat_map(|row| row.split(' ')).map(|letters| {
        let mut states = STATES.iter().zip(ABBREVIATIONS.split(' '));
        let Some((state, short)) = states.find(|(state, _)| state.clues_prefix == letters) else {
            return html! { span {} };
        };
        let [now, before] =
            sums.each_ref().map(|all| all.get(letters).copied().unwrap_or_default());
        let to = context.fields.only(&["area"]).with("state", letters).to_url(HOME);
        html! { a.short[now.is_low()] href=(to) title=(state.name) {
            span { (short) @if now.is_low() { " ⚠" } } " "
            strong { @if now.beds == 0 { "–" } @else { (now.free) } } " "
            small { @if now.free != before.free {
                (if now.free < before.free { "▼" } else { "▲" }) (now.free.abs_diff(before.free))
            } }
        } }
    });
    html! {
        h2 { (t!(context, "web-operator-free-beds-state")) }
        div.map { @for tile in tiles { (tile) } }
        p.hint {
            (t!(context, "web-operator-fewer-bed-ten-free",
                duration = context.cell_text(Cell::Age { seconds })))
        }
    }
}

async fn render_hospitals(
    context: &RequestContext<'_>,
    country: &CountrySnapshot,
    state: &str,
    area: i32,
) -> Result<Markup, PageError> {
    let all = rpc_list!(
        context,
        Catalogue
            .list_facilities(ListFacilitiesRequest {
                state: state.to_owned(),
                offers: v1::ServiceFilter::Bed.into(),
                consistency: allow_stale(),
            })
            .facilities
    );
    let sums = country.group_by(0..11, state, area);
    let row = |item: &v1::Facility| {
        Some((places::facility_label(item), *sums.get(wire::names::last_segment(&item.name))?))
    };
    let mut rows: Vec<_> = all.iter().filter_map(row).collect();
    rows.sort_by_key(|(_, sum)| sum.free * 1_000 / sum.beds.max(1));
    Ok(table(context, t!("web-operator-hospitals-fullest-first"), rows.into_iter()))
}

fn table(
    context: &RequestContext<'_>,
    title: Message,
    rows: impl Iterator<Item = (Markup, BedTotals)>,
) -> Markup {
    let headings = [
        t!("web-operator-name-2"),
        t!("web-operator-free"),
        t!("web-operator-beds"),
        t!("web-operator-late-reports"),
        t!("web-operator-bookings-without-bed"),
    ];
    let rows = html! { @for (name, sum) in rows { tr {
        th scope="row" { (name) }
        @let alarms = [sum.is_low(), false, sum.late_wards > 0, sum.overcommitted > 0];
        @let numbers = [sum.free, sum.beds, sum.late_wards, sum.overcommitted];
        @for (number, alarms) in numbers.into_iter().zip(alarms) {
            td { span.late[alarms] { (context.cell_text(Cell::Count(number))) } }
        }
    } } };
    forms::table(context.translate(title), &headings.map(|text| context.translate(text)), rows)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_state_has_one_tile_and_an_abbreviation() {
        for state in &STATES {
            assert_eq!(MAP.join(" ").matches(state.clues_prefix).count(), 1, "{}", state.name);
        }
        assert_eq!(ABBREVIATIONS.split(' ').count(), STATES.len());
    }
}

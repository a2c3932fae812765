//! The referral desk's portal. Focus is always on the usual next step: the credential, the need,
//! then Enter to search, Enter to hold the best place, and Enter to confirm it.

mod case;
mod consents;
mod kept;
pub mod referral;
mod representatives;
mod several;

use crate::components::booking::{self, Booking};
use crate::components::forms::{self, Line};
use crate::components::{card, consent, live, remote, when};
use crate::request::cases::Case;
use crate::request::failure::{Answer, Failure};
use crate::request::fields::with;
use crate::request::visit::Visit;
use i18n::t;
use ledger::model::Moment;
use maud::{Markup, html};
use wire::v1::{self, ReferralStage as Stage};

routes! {
    GET "" => home;
    POST "" => case::open;
    GET "case" => case::page;
    POST "case" => case::say_need;
    GET "hours" => case::hours;
    POST "keep" => case::keep;
    POST "move" => kept::move_to;
    GET "several" => several::page;
    POST "series" => several::series;
    POST "modality" => remote::change;
    POST "refer" => case::refer;
    GET "booking" => kept::page;
    GET "bookings" => kept::of_person;
    GET "justify" => kept::ask_why;
    POST "justify" => kept::justify;
    POST "answer" => consent::answer;
    GET "consent" => consents::page;
    POST "consent" => consents::record;
    GET "permit" => consents::show;
    POST "countersign" => consents::countersign;
    POST "withdraw" => consents::withdraw;
    POST "dispute" => consents::dispute;
    POST "confirm" => booking::confirm;
    POST "release" => booking::release;
    GET "cancel" => booking::ask_to_cancel;
    POST "cancel" => booking::cancel;
    GET "referral" => referral::page;
    POST "referral" => referral::change;
    GET "representatives" => representatives::page;
    POST "representatives" => representatives::add;
    POST "dismiss" => representatives::dismiss;
    GET "live" => stream;
}

/// Marks the patient of the case in the path as present in every call. Returns whether the page is
/// about their bookings, so that no other patient is served in their name.
pub fn serve(visit: &mut Visit<'_>) -> bool {
    let case = Case::all(visit).into_iter().find(|one| one.0.text("case") == visit.whom);
    let Some(person) = case.and_then(|case| case.0.parsed::<uuid::Uuid>("person")) else {
        return false;
    };
    visit.present = person.into();
    ["booking", "answer", "confirm", "release", "cancel", "modality", "hours", "move", "live"]
        .contains(&visit.page.as_str())
}

async fn stream(visit: &Visit<'_>) -> Answer {
    let name = match visit.fields.text("of") {
        "booking" => format!("bookings/{}", Booking::named(visit).await?.it.id),
        "referral" => referral::named(visit).await?.name,
        _ => format!("{}/referrals", visit.caller.facility),
    };
    live::of(visit, name)
}

async fn home(visit: &Visit<'_>) -> Answer {
    first_page(visit, None).await
}

/// Renders the credential input, with any error, above the worklists.
async fn first_page(visit: &Visit<'_>, wrong: Option<&str>) -> Answer {
    let here = visit.facility(&visit.caller.facility).await?;
    let trial = card::of_trial(visit).await;
    let lists = worklists(visit, &here).await?;
    let need = visit.fields.only(&["need"]);
    let line = card_line(visit, wrong);
    let cases = Case::all(visit);
    let body = html! { div.columns {
        div {
            (forms::form("./", need.clone(), html! { (line) }))
            div.actions {
                (forms::button("./", need.clone().with("unknown", 1),
                    t!(visit, "web-desk-unidentified-person")))
                @if let Some(person) = trial {
                    (forms::button("./", need.with("card", person), t!(visit, "web-demo-citizen")))
                }
            }
            @let rows = cases.iter().map(|case| recent(visit, case, &here.time_zone));
            (forms::counted(t!(visit, "web-desk-seen-computer"), rows))
            p { a href="permit" { (t!(visit, "web-desk-countersign-withdraw")) } }
        }
        div id="lists" data-live { (lists) }
    } };
    visit.live_page(&here.display_name, "live", body)
}

fn card_line<'a>(visit: &'a Visit<'_>, wrong: Option<&'a str>) -> Line<'a> {
    let [label, hint, button] = [
        t!("web-desk-credential-curp"),
        t!("web-desk-scan-type-press-enter"),
        t!("web-desk-open-2"),
    ]
    .map(|it| visit.say(it));
    Line { name: "card", label, hint, value: visit.fields.text("card"), wrong, button }
}

fn recent(visit: &Visit<'_>, case: &Case, zone: &str) -> Markup {
    let opened = case.0.parsed("opened").map(Moment::from_seconds).and_then(wire::time::timestamp);
    let need = if case.0.has("need") {
        case.0.text("need")
    } else {
        t!(visit, "web-desk-need-not-said-yet")
    };
    let mark = case.0.text("mark");
    let to = case::made(case).unwrap_or_else(|| case.0.only(&["case", "need"]).to("case"));
    html! { a href=(to) { (visit.soon(opened, zone)) " · " (mark) " · " (need) } }
}

async fn worklists(visit: &Visit<'_>, here: &v1::Facility) -> Result<Markup, Failure> {
    // Self-referrals belong to every desk in their state.
    let state = wire::names::code(&here.name).get(..2).unwrap_or_default();
    let mut all = list!(
        visit,
        Referrals
            .list_referrals(ListReferralsRequest { state: state.to_owned(), without_people: true })
            .referrals
    );
    all.retain(|one| one.origin.is_empty() || one.origin == here.name);
    all.sort_by_key(|one| when::moment(one.request_time));
    let directory = visit.directory(all.iter().map(|one| &one.owner_facility).collect()).await?;
    let owed =
        list!(visit, Policies.list_justifications(ListJustificationsRequest {}).justifications);
    let list_of = |one: &v1::Referral| match one.stage() {
        _ if one.escalate_time.is_some() => t!("web-desk-out-time"),
        Stage::Requested => t!("web-desk-waiting-triage"),
        Stage::Searching | Stage::Offered => t!("web-desk-looking-place"),
        Stage::Accepted | Stage::TransportArranged | Stage::Departed => t!("web-desk-taken-way"),
        _ => t!("web-desk-arrived"),
    };
    // The list is anonymous, but this browser's cases identify the patients that it referred.
    let cases = Case::all(visit);
    let row = |one: &v1::Referral| {
        let to = with("id", one.id).to("referral");
        let case = cases.iter().find(|case| case.0.text("made") == to);
        html! {
            (referral::row(visit, one, &directory, Some(&to)))
            @if let Some(case) = case { strong { (case.0.text("mark")) } }
        }
    };
    Ok(html! {
        @for list in [
            t!("web-desk-out-time"), t!("web-desk-waiting-triage"), t!("web-desk-looking-place"),
                t!("web-desk-taken-way"), t!("web-desk-arrived")
        ] {
            @let own: Vec<_> = all.iter().filter(|one| list_of(one) == list).collect();
            (forms::counted(visit.say(list), own.into_iter().map(row)))
        }
        @let rows = owed.iter().map(|one| kept::owed(visit, one, &here.time_zone));
        (forms::counted(t!(visit, "web-desk-emergencies-justify"), rows))
    })
}

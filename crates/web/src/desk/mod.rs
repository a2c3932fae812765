//! The referral desk's portal. Keyboard focus is always on the usual next step: the clerk enters
//! the credential and the need, then presses Enter to search, again to hold the best place, and
//! again to confirm it.

mod case;
mod consents;
mod multi_booking;
pub mod referral;
mod representatives;
mod reservation;

use crate::components::booking::{self, BookingView};
use crate::components::forms::{self, TextInput};
use crate::components::{card, consent, datetime, live, teleconsultation};
use crate::request::cases::Case;
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult};
use crate::request::fields::with;
use i18n::t;
use ledger::model::Moment;
use maud::{Markup, html};
use wire::v1::{self, ReferralStage as Stage};

routes! {
    GET "" => home;
    POST "" => case::open;
    GET "case" => case::page;
    POST "case" => case::submit_need;
    GET "hours" => case::hours;
    POST "keep" => case::hold;
    POST "move" => reservation::move_to;
    GET "several" => multi_booking::page;
    POST "series" => multi_booking::series;
    POST "modality" => teleconsultation::set_modality;
    POST "refer" => case::refer;
    GET "booking" => reservation::page;
    GET "bookings" => reservation::patient_bookings;
    GET "justify" => reservation::justification_form;
    POST "justify" => reservation::justify;
    POST "answer" => consent::answer;
    GET "consent" => consents::page;
    POST "consent" => consents::record;
    GET "permit" => consents::show;
    POST "countersign" => consents::countersign;
    POST "withdraw" => consents::withdraw;
    POST "dispute" => consents::dispute;
    POST "confirm" => booking::confirm;
    POST "release" => booking::release;
    GET "cancel" => booking::confirm_cancellation;
    POST "cancel" => booking::cancel;
    GET "referral" => referral::page;
    POST "referral" => referral::change;
    GET "representatives" => representatives::page;
    POST "representatives" => representatives::add;
    POST "dismiss" => representatives::end_representation;
    GET "live" => stream;
}

/// Finds the case (one patient's visit to the desk) that the URL path names, and marks its patient
/// as present at the desk in every call of this request. Returns whether the requested page may be
/// served under a case's path. Only pages about existing bookings may, so that no other patient is
/// served in this patient's name.
pub fn enter_case(context: &mut RequestContext<'_>) -> bool {
    let case =
        Case::all(context).into_iter().find(|entry| entry.0.text("case") == context.subject_key);
    let Some(person) = case.and_then(|case| case.0.parsed::<uuid::Uuid>("person")) else {
        return false;
    };
    context.present_patient = person.into();
    ["booking", "answer", "confirm", "release", "cancel", "modality", "hours", "move", "live"]
        .contains(&context.page.as_str())
}

async fn stream(context: &RequestContext<'_>) -> PageResult {
    let name = match context.fields.text("of") {
        "booking" => {
            format!("bookings/{}", BookingView::from_id_field(context).await?.commitment.id)
        }
        "referral" => referral::fetch_referral(context).await?.name,
        _ => format!("{}/referrals", context.caller.facility),
    };
    live::resource_stream(context, name)
}

async fn home(context: &RequestContext<'_>) -> PageResult {
    render_home(context, None).await
}

/// Renders the credential input, with any error, above the worklists.
async fn render_home(context: &RequestContext<'_>, error: Option<&str>) -> PageResult {
    let facility = context.facility(&context.caller.facility).await?;
    let demo_person = card::demo_person(context).await;
    let lists = worklists(context, &facility).await?;
    let need = context.fields.only(&["need"]);
    let line = credential_input(context, error);
    let cases = Case::all(context);
    let body = html! { div.columns {
        div {
            (forms::form("./", need.clone(), html! { (line) }))
            div.actions {
                (forms::button("./", need.clone().with("unknown", 1),
                    t!(context, "web-desk-unidentified-patient")))
                @if let Some(person) = demo_person {
                    (forms::button("./", need.with("card", person),
                        t!(context, "web-demo-patient")))
                }
            }
            @let rows =
                cases.iter().map(|case| render_recent_case(context, case, &facility.time_zone));
            (forms::counted_list(t!(context, "web-desk-served-computer"), rows))
            p { a href="permit" { (t!(context, "web-desk-countersign-withdraw")) } }
        }
        div id="lists" data-live { (lists) }
    } };
    context.live_page(&facility.display_name, "live", body)
}

fn credential_input<'a>(context: &'a RequestContext<'_>, error: Option<&'a str>) -> TextInput<'a> {
    let [label, hint, button] = [
        t!("web-desk-credential-curp"),
        t!("web-desk-scan-type-press-enter"),
        t!("web-desk-open-2"),
    ]
    .map(|text| context.translate(text));
    TextInput { name: "card", label, hint, value: context.fields.text("card"), error, button }
}

fn render_recent_case(context: &RequestContext<'_>, case: &Case, zone: &str) -> Markup {
    let opened = case.0.parsed("opened").map(Moment::from_seconds).and_then(wire::time::timestamp);
    let need = if case.0.has("need") {
        case.0.text("need")
    } else {
        t!(context, "web-desk-no-need-entered-yet")
    };
    let mark = case.0.text("mark");
    let to = case::created_item_url(case)
        .unwrap_or_else(|| case.0.only(&["case", "need"]).to_url("case"));
    html! { a href=(to) { (context.short_time(opened, zone)) " · " (mark) " · " (need) } }
}

async fn worklists(
    context: &RequestContext<'_>,
    facility: &v1::Facility,
) -> Result<Markup, PageError> {
    // List the referrals of the facility's whole state, because a citizen's self-referral has no
    // referring facility and is shown at every desk in its state.
    let state = wire::names::last_segment(&facility.name).get(..2).unwrap_or_default();
    let mut all = rpc_list!(
        context,
        Referrals
            .list_referrals(ListReferralsRequest { state: state.to_owned(), without_people: true })
            .referrals
    );
    all.retain(|entry| entry.origin.is_empty() || entry.origin == facility.name);
    all.sort_by_key(|entry| datetime::moment(entry.request_time));
    let directory =
        context.fetch_directory(all.iter().map(|entry| &entry.owner_facility).collect()).await?;
    let unjustified = rpc_list!(
        context,
        Policies.list_justifications(ListJustificationsRequest {}).justifications
    );
    let list_of = |entry: &v1::Referral| match entry.stage() {
        _ if entry.escalate_time.is_some() => t!("web-desk-overdue-2"),
        Stage::Requested => t!("web-desk-waiting-triage"),
        Stage::Searching | Stage::Offered => t!("web-desk-searching-place"),
        Stage::Accepted | Stage::TransportArranged | Stage::Departed => {
            t!("web-desk-awaiting-transfer-transit")
        }
        _ => t!("web-desk-arrived"),
    };
    // The listed referrals do not identify their patients. Take the patient's label from the cases
    // (recent patients) saved in this browser, for referrals that were made here.
    let cases = Case::all(context);
    let row = |entry: &v1::Referral| {
        let to = with("id", entry.id).to_url("referral");
        let case = cases.iter().find(|case| case.0.text("made") == to);
        html! {
            (referral::row(context, entry, &directory, Some(&to)))
            @if let Some(case) = case { strong { (case.0.text("mark")) } }
        }
    };
    Ok(html! {
        @for list in [
            t!("web-desk-overdue-2"), t!("web-desk-waiting-triage"), t!("web-desk-searching-place"),
                t!("web-desk-awaiting-transfer-transit"), t!("web-desk-arrived")
        ] {
            @let members: Vec<_> = all.iter().filter(|entry| list_of(entry) == list).collect();
            (forms::counted_list(context.translate(list), members.into_iter().map(row)))
        }
        @let rows = unjustified.iter()
            .map(|entry| reservation::justification_row(context, entry, &facility.time_zone));
        (forms::counted_list(t!(context, "web-desk-emergencies-justify"), rows))
    })
}

//! The worklist of the entries that were made without internet and could not be applied.

use super::fetch_status;
use crate::components::{layout, patients};
use crate::patient::open_button;
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult, Required};
use crate::request::fields::{Flag, with};
use crate::ui::{self, Button, Card, Icon, Item, Notice};
use api::v1::{self, OfflineEntryKind as Kind, OfflineProblem as Problem};
use i18n::{Message, t};
use maud::{Html, html};
use serde::Deserialize;

pub const PAGE: &str = "offline-conflicts";

#[derive(Deserialize)]
struct Form {
    entry: u64,
    reopen: Flag,
}

/// Links to the worklist, if it has entries. The page around it must open even if this fails.
pub async fn render_alert(context: &RequestContext<'_>) -> Html {
    let status = context.optional(t!("web-unavailable-conflicts"), fetch_status(context).await);

    html! { div id=(PAGE) data-live {
        @if let Some(number @ 1..) = status.map(|status| status.conflicts) {
            @let text = t!(context, "web-offline-conflicts-count", number);
            (Notice::warning(html! { a href=(PAGE) { (text) } }))
        }
    } }
}

pub async fn page(context: &RequestContext<'_>) -> PageResult {
    let facility = context.own_facility().await?;
    let parent = facility.name.clone();
    let list = rpc!(context, Offline.get_offline_conflicts(GetOfflineConflictsRequest { parent }))?;
    let rows = list
        .conflicts
        .iter()
        .map(|conflict| row(context, &facility, conflict))
        .collect::<Result<Vec<_>, _>>()?;
    let undo = context.fields.parsed::<u64>("settled").map(|entry| {
        let fields = with("entry", entry).with("reopen", 1);
        ui::undo(context, t!(context, "web-offline-settled"), PAGE, fields)
    });

    let body = html! {
        (ui::optional(undo))
        @if list.total as usize > rows.len() {
            (Notice::warning(t!(context, "web-offline-conflicts-more", number = list.total)))
        }
        @if rows.is_empty() {
            (ui::panel(ui::empty_state(Icon::Ok, t!(context, "web-offline-conflicts-none"), "")))
        } @else { (Card::default().list(rows)) }
    };
    context.page(t!(context, "web-offline-conflicts"), body)
}

pub async fn settle(context: &RequestContext<'_>) -> PageResult {
    let Form { entry, reopen } = context.form()?;
    let parent = context.caller.facility.clone();
    let reopen = reopen.is_set();
    rpc_write!(
        context,
        Offline.settle_offline_conflict(SettleOfflineConflictRequest { parent, entry, reopen })
    )?;

    layout::redirect(
        &with("settled", if reopen { String::new() } else { entry.to_string() }).to_url(PAGE),
    )
}

fn row(
    context: &RequestContext<'_>,
    facility: &v1::Facility,
    conflict: &v1::OfflineConflict,
) -> Result<Item, PageError> {
    let v1::OfflineConflict { service, quantity: number, patient, .. } = conflict;
    let number = *number;
    let what = match conflict.kind() {
        Kind::Arrival => t!(context, "web-ward-arrived").to_owned(),
        Kind::NoShow => t!(context, "web-ward-no-show").to_owned(),
        Kind::WalkIn => t!(context, "web-agenda-walk-in").to_owned(),
        Kind::BedCount => t!(context, "web-offline-kind-count", number),
        Kind::Discarded | Kind::Unspecified => t!(context, "web-offline-kind-discarded", number),
    };
    let name = patient.as_ref().map_or(&*conflict.typed_details, |it| patients::name(context, it));
    let when = context.date_time(conflict.time.required("time")?, &facility.time_zone);
    let folio = conflict.booking_id.map(|id| format!("{} {id}", t!(context, "web-booking-number")));
    let place = (!service.is_empty()).then(|| context.service_label(facility, service));

    let settle = Button::submit(t!(context, "web-offline-settle"));
    let open = Button::submit(t!(context, "web-offline-open-patient")).quiet();
    let actions = html! { div.chips {
        (settle.post(PAGE, with("entry", conflict.entry)))
        (remedy(context, conflict))
        @if let Some(patient) = patient { (open_button(open, &patient.person)) }
    } };
    Ok(Item::new(html! { @if !name.is_empty() { bdi { (name) } ": " } (what) })
        .meta(&[&when, &ui::optional(folio), &ui::optional(place), &conflict.device_name])
        .line(context.translate(advice(conflict.problem())))
        .below(actions))
}

/// Links to the page on which staff enter by hand what could not be applied.
fn remedy(context: &RequestContext<'_>, conflict: &v1::OfflineConflict) -> Html {
    let (label, url) = match (conflict.kind(), conflict.problem(), conflict.booking_id) {
        (Kind::BedCount, ..) => {
            (t!("web-offline-count"), with("ward", &conflict.service).to_url("count"))
        }
        (Kind::WalkIn, ..) | (Kind::Arrival, Problem::Cancelled, _) => {
            (t!("web-agenda-walk-in"), with("panel", "walk-in").to_url("day"))
        }
        (_, Problem::Moved | Problem::Ended, _) | (.., None) => return html! {},
        (.., Some(id)) => (t!("web-booking-view-appointment"), with("visit", id).to_url("day")),
    };
    html! { (Button::link(context.translate(label), url).quiet()) }
}

const fn advice(problem: Problem) -> Message {
    match problem {
        Problem::Cancelled => t!("web-offline-problem-cancelled"),
        Problem::Moved => t!("web-offline-problem-moved"),
        Problem::MarkedAbsent => t!("web-offline-problem-absent"),
        Problem::Arrived => t!("web-offline-problem-arrived"),
        Problem::Ended => t!("web-offline-problem-ended"),
        Problem::NoRoom => t!("web-offline-problem-no-room"),
        Problem::OtherVisit => t!("web-offline-problem-other-visit"),
        Problem::PatientUnclear => t!("web-offline-problem-unclear"),
        Problem::NoLegalBasis => t!("web-offline-problem-no-basis"),
        Problem::NewerCount => t!("web-offline-problem-newer-count"),
        Problem::CountTooLow => t!("web-offline-problem-count-low"),
        Problem::UnknownTime => t!("web-offline-problem-time"),
        Problem::DeviceDisabled => t!("web-offline-problem-device"),
        Problem::NotPermitted => t!("web-offline-problem-permission"),
        Problem::Rejected | Problem::Unspecified => t!("web-offline-problem-rejected"),
        Problem::Discarded => t!("web-offline-problem-discarded"),
    }
}

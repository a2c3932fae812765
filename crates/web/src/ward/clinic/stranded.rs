//! Bookings stranded by a closure, a new schedule or a time zone change, and their rescheduling.

use super::contacts::Contacts;
use super::messages;
use super::period::{Clinic, continues};
use super::schedule::url;
use crate::components::layout;
use crate::limits::ROWS_MAX;
use crate::request::calls::{self, FacilityDirectory};
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult, Required};
use crate::request::fields::{Fields, with};
use crate::ui::{self, Button, Card, Item, Notice};
use crate::ward::disputes;
use api::names::{Name, NameField};
use api::v1;
use i18n::t;
use maud::{Html, html};
use serde::Deserialize;

/// The prefix of the form fields `to-{booking ID}`, which hold the slot to move that booking to.
const DESTINATION_PREFIX: &str = "to-";

/// The result of a move: the new booking, or `None` if the old one is no longer stranded.
type MoveResult = Result<Option<v1::Commitment>, PageError>;

/// Fetches and renders the facility's stranded bookings, each with its best alternative.
pub async fn list(clinic: &Clinic<'_>) -> Result<Option<Card>, PageError> {
    proposals(clinic, "move", &clinic.context.fields.only(&["service"])).await
}

/// Like [`list`], with buttons that post `fields` to `action`, which calls [`apply_moves`].
pub async fn proposals(
    clinic: &Clinic<'_>,
    action: &str,
    fields: &Fields,
) -> Result<Option<Card>, PageError> {
    let context = clinic.context;
    let parent = clinic.facility.name.clone();
    let consistency = context.read_consistency();
    let all = rpc!(
        context,
        Bookings.get_stranded_bookings(GetStrandedBookingsRequest { parent, consistency })
    )?;

    let best = all.bookings.iter().filter_map(|it| Some(&it.places.first()?.service)).collect();
    let directory = context.fetch_directory(best).await?;
    let bookings = all.bookings.iter().filter_map(|entry| entry.booking.as_ref()).collect();
    let contacts = Contacts::fetch(clinic, bookings).await;
    (all.total > 0).then(|| card(&contacts, &directory, &all, action, fields)).transpose()
}

fn card(
    contacts: &Contacts<'_>,
    directory: &FacilityDirectory,
    all: &v1::GetStrandedBookingsResponse,
    action: &str,
    fields: &Fields,
) -> Result<Card, PageError> {
    let context = contacts.clinic.context;
    let mut rows = Vec::new();
    // Another facility may be hours away, so each patient must agree to such a move first.
    let mut local_moves = fields.clone();
    let mut total = all.total;
    for entry in &all.bookings {
        let booking = entry.booking.as_ref().required("booking")?;
        // The first part of a long visit moves the others with it.
        if all
            .bookings
            .iter()
            .flat_map(|it| &it.booking)
            .any(|other| other.id < booking.id && continues(other, booking))
        {
            total -= 1;
            continue;
        }

        let mut item = contacts.call_item(booking).status(contacts.change_notice_tag(booking));
        if booking.study_needs_rebooking {
            let study = with("id", booking.study.id()).to_url("study");
            item = item.end(Button::link(t!(context, "web-care-see-study"), study));
        }

        if let Some(to) = entry.places.first() {
            let mut time = context.date_time(to.start_time.required("start_time")?, &to.time_zone);
            if to.service.facility_name() == contacts.clinic.facility.name {
                let field = format!("{DESTINATION_PREFIX}{}", booking.id);
                local_moves = local_moves.with(&field, &to.name);
                if ![0, booking.practitioner].contains(&to.practitioner) {
                    time =
                        format!("{time}, {}", contacts.clinic.practitioner_label(to.practitioner));
                }
            } else {
                time = format!("{time}, {}", directory.get(&to.service).display_name);
            }
            let button = Button::submit(t!(context, "web-ward-move-time", time));
            let fields = fields.clone().with("id", booking.id);
            item = item.end(button.post(action, fields.with("place", &to.name)));
        }
        let agenda = with("move", booking.id).to_url("day");
        rows.push(item.end(Button::link(t!(context, "web-agenda-other-time"), agenda).quiet()));
    }

    let stranded = all.bookings.iter().flat_map(|it| &it.booking);
    let count = local_moves.iter().count() - fields.iter().count();
    let move_all = Button::submit(t!(context, "web-ward-reschedule-slot-facility", count))
        .post(action, local_moves);
    Ok(Card::new(t!(context, "web-ward-appointments-reschedule"))
        .aside(html! { small { (t!(context, "web-ward-remaining-total", total)) } })
        .part(messages::offer(contacts, stranded, messages::to_stranded(context)))
        .list(rows)
        .foot(html! {
            @if count > 1 { (move_all) }
            a.end href="calls" { (t!(context, "web-clinic-calls")) }
        }))
}

#[derive(Deserialize)]
struct MoveForm {
    id: Option<String>,
    place: Option<String>,
}

/// Moves the form's bookings, and shows each outcome.
pub async fn move_bookings(context: &RequestContext<'_>) -> PageResult {
    let outcomes = apply_moves(&Clinic::fetch(context).await?).await?;

    let back = Button::link(t!(context, "web-ward-back-schedule"), url(context)).main();
    let body = html! { (outcomes) (ui::action_bar(back)) };
    context.page(t!(context, "web-ward-appointments-rescheduled"), body)
}

/// Moves the form's bookings, if they are still stranded or disputed, and lists the outcomes.
pub async fn apply_moves(clinic: &Clinic<'_>) -> Result<Card, PageError> {
    let context = clinic.context;
    let form: MoveForm = context.form()?;
    let mut outcomes = Vec::new();
    if let (Some(id), Some(to)) = (form.id.as_deref(), &form.place) {
        outcomes.push((id, move_booking(context, id, to, 0).await));
    }
    for (name, to) in context.fields.iter() {
        let Some(id) = name.strip_prefix(DESTINATION_PREFIX) else { continue };
        outcomes.push((id, move_booking(context, id, to, outcomes.len() as u32).await));
    }

    let moved = outcomes.iter().filter_map(|(_, one)| one.as_ref().ok()?.as_ref()).collect();
    render_outcomes(&Contacts::fetch(clinic, moved).await, &outcomes)
}

fn render_outcomes(
    contacts: &Contacts<'_>,
    outcomes: &[(&str, MoveResult)],
) -> Result<Card, PageError> {
    let context = contacts.clinic.context;
    let mut rows = Vec::new();
    for (id, outcome) in outcomes {
        let old = format!("{} {id}", t!(context, "web-booking-number"));
        rows.push(match outcome {
            Ok(None) => Item::new(old).meta(&[&t!(context, "web-ward-keeps-slot-reopened")]),
            Ok(Some(new)) => {
                let start = new.slot_start_time.required("slot_start_time")?;
                let when = context.date_time(start, &new.time_zone);
                Item::new(contacts.title(&new.name))
                    .meta(&[&contacts.phone(&new.name)])
                    .line(t!(context, "web-ward-number-now", was = id, id = new.id, when))
                    .end(contacts.change_notice_tag(new))
            }
            Err(failure) => Item::new(old).detail(Notice::error(failure.message(context))),
        });
    }
    let moved = outcomes.iter().filter_map(|(_, one)| one.as_ref().ok()?.as_ref());
    Ok(Card::default().part(messages::offer(contacts, moved, with("calls", 1))).list(rows))
}

async fn move_booking(context: &RequestContext<'_>, id: &str, to: &str, step: u32) -> MoveResult {
    let name = Name::Booking(id.parse().map_err(|_| PageError::NotFound)?).to_string();
    let response = context.fetch_booking(&name, calls::linearizable()).await?;
    let old = response.commitment.required("commitment")?;
    if old.status() == v1::CommitmentStatus::Booked && !old.stranded && !disputes::is_open(&old) {
        return Ok(None);
    }

    let candidates = calls::single_candidate(to);
    let request_id = context.request_id(step)?;
    let granted = rpc!(
        context,
        Bookings.transfer_booking(TransferBookingRequest { name, candidates, request_id })
    )?;
    let name = &granted.grants.first().required("grants")?.name;
    let response = context.fetch_booking(name, calls::min_revision(granted.revision)).await?;
    response.commitment.required("commitment").map(Some)
}

/// Returns a token that detects changes in the affected bookings: their count and the newest ID.
pub fn impact_fingerprint(preview: &v1::ScheduleResponse) -> String {
    let ids = preview.affected.iter().filter_map(|entry| Some(entry.booking.as_ref()?.id));
    format!("{}-{}", preview.affected_total, ids.fold(0, u64::max))
}

/// Renders the form that confirms a change, and the link that leaves without it.
pub fn confirmation_bar(context: &RequestContext<'_>, confirm: Html, back: &str) -> Html {
    ui::action_bar(html! { (confirm) (Button::link(t!(context, "web-ward-change-nothing"), back)) })
}

/// Lists the patients whom a change affects, above a button that posts `confirmed` to this page.
pub async fn confirmation(
    clinic: &Clinic<'_>,
    affected: &[v1::AffectedBooking],
    confirmed: Fields,
    back: &str,
) -> Html {
    let context = clinic.context;
    let shown = affected.iter().take(ROWS_MAX).filter_map(|it| it.booking.as_ref()).collect();
    let contacts = Contacts::fetch(clinic, shown).await;

    let rows = affected.iter().map(|entry| {
        let booking = entry.booking.as_ref()?;
        let no_contact =
            contacts.delivery(booking).filter(|it| it.status() == v1::DeliveryStatus::NoContact);
        let when = entry.same_clock_time.map(|time| context.date_time(time, &booking.time_zone));
        Some(contacts.call_item(booking).detail(html! {
            @if let Some(when) = when { p { (t!(context, "web-ward-time-given-now", when)) } }
            @if let Some(delivery) = no_contact { (contacts.delivery_tag(booking, delivery)) }
        }))
    });
    let patients = Card::new(t!(context, "web-ward-patients-notify"));
    let confirm = Button::submit(t!(context, "web-ward-yes-make-change")).main();
    html! {
        @if !affected.is_empty() { (patients.counted_list(rows.map(ui::optional))) }
        (confirmation_bar(context, confirm.post(&context.page, confirmed), back))
    }
}

#[derive(Deserialize)]
struct RecomputeForm {
    service: String,
    /// The [`impact_fingerprint`] of the preview that the user confirmed.
    listed: Option<String>,
}

/// Previews a recomputation of a schedule, and applies it if it affects the bookings previewed.
pub async fn recompute(context: &RequestContext<'_>) -> PageResult {
    let RecomputeForm { service, listed } = context.form()?;
    let preview = rpc!(
        context,
        Capacities.recompute_schedule(RecomputeScheduleRequest {
            service: service.clone(),
            preview: true
        })
    )?;
    if context.is_post() && listed == Some(impact_fingerprint(&preview)) {
        let strand = preview.affected_total > 0;
        rpc_write!(
            context,
            Capacities.recompute_schedule(RecomputeScheduleRequest { service, strand })
        )?;
        return layout::redirect(&url(context));
    }

    let clinic = Clinic::fetch(context).await?;
    let confirmed = with("service", service).with("listed", impact_fingerprint(&preview));
    let v1::ScheduleResponse { opened, removed, affected, .. } = preview;
    let confirmation = confirmation(&clinic, &affected, confirmed, &url(context)).await;
    let body = html! {
        @if context.is_post() { (Notice::error(t!(context, "web-ward-list-changed-nothing"))) }
        p { (t!(context, "web-ward-applies-current-holidays")) }
        (ui::panel(t!(context, "web-ward-slots-opened", opened, removed)))
        (confirmation)
    };
    context.page(t!(context, "web-ward-recompute-schedule"), body)
}

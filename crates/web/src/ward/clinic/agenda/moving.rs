//! Moving a visit: the user chooses a slot on any day, and confirms.

use super::{Agenda, Panel, panel_form};
use crate::patient::PatientPicker;
use crate::request::calls::single_candidate;
use crate::request::cases::Case;
use crate::request::error::{PageError, Required};
use crate::request::fields::{Fields, Flag, with};
use crate::translation::capitalize;
use crate::ui::{self, Button, Drawer, Facts, Icon, Notice};
use api::v1::{self, CommitmentStatus as Status};
use i18n::t;
use maud::{Html, html};
use serde::Deserialize;

#[derive(Deserialize)]
struct MoveForm {
    /// The new slot's name.
    place: String,
    overbook: Flag,
    /// Whether the following visits of the series move too.
    following: Flag,
}

/// Says for whom the user is choosing a slot, if for anyone.
pub(super) async fn search_bar(agenda: &Agenda<'_>) -> Result<Html, PageError> {
    let Agenda { context, query, .. } = agenda;
    let text = match &agenda.moving {
        _ if query.slot.is_some() || query.panel.is_some() || context.is_post() => None,
        Some(booking) if booking.end_time.is_none() => {
            let name = agenda.fetch_title(booking).await;
            Some(t!(context, "web-agenda-choose-new-slot", name))
        }
        None if context.fields.has("case") => {
            let picker = PatientPicker::load(context).await?;
            let details = picker.selected().and_then(|patient| patient.details.as_ref());
            details.map(|it| t!(context, "web-agenda-choose-slot", name = it.full_name))
        }
        _ => None,
    };

    let stop = match Case::from_request(context).and_then(|case| case.consultation_url()) {
        Some(url) => Button::link(t!(context, "web-consulting-return"), url),
        None => {
            Button::link(t!(context, "web-ward-change-nothing"), agenda.filters().to_url("day"))
        }
    };
    Ok(html! { @if let Some(text) = text { div.undo.dark {
        (Icon::Calendar) p.grow role="status" { (text) } (stop.quiet())
    } } })
}

/// Shows the old and the new time, and moves the visit.
pub(super) async fn panel(agenda: &Agenda<'_>) -> Result<Panel, PageError> {
    let Agenda { context, query, .. } = agenda;
    let booking = agenda.moving.as_ref().ok_or(PageError::NotFound)?;
    let mut error = None;
    if context.is_post() {
        if !context.fields.has("place") {
            return Ok(Panel::Redirect(agenda.fields().to_url("day")));
        }
        match Box::pin(apply(agenda, booking)).await {
            Err(failure)
                if failure.reason() == Some(v1::ErrorReason::SideCannotFollow)
                    && booking.joint_slots.len() > 1 =>
            {
                error = Some(t!(context, "web-agenda-long-visit-does-not-fit").to_owned());
            }
            Err(failure) if !failure.is_retryable() => error = Some(failure.message(context)),
            result => return result,
        }
    }

    let title = t!(context, "web-agenda-move");
    // A redirect here would let a live update interrupt the user's own move.
    if booking.end_time.is_some() {
        let url = with("visit", context.current_booking_id(booking.id).await?).to_url("day");
        let notice = Notice::warning(t!(context, "web-agenda-already-changed"))
            .action(Button::link(t!(context, "web-booking-view-appointment"), url));
        let close_url = &agenda.filters().to_url("day");
        let drawer =
            Drawer { title, close_url, facts: Facts::default(), content: html! { (notice) } };
        return Ok(Panel::Details(drawer.render(agenda.context)));
    }
    let slot = match (agenda.slot(), error) {
        (_, Some(error)) => return Ok(agenda.dead_end(title, &error)),
        (Some(slot), None) => slot,
        (None, None) if query.slot.is_none() => return Ok(Panel::Closed),
        (None, None) => return Ok(agenda.dead_end(title, t!(context, "web-agenda-slot-gone"))),
    };
    let name = agenda.fetch_title(booking).await;
    let facts = Facts::default().with(t!(context, "web-booking-patient"), name);
    Ok(Panel::Form(agenda.drawer(title, facts, form(agenda, booking, slot)?)))
}

fn form(agenda: &Agenda<'_>, old: &v1::Commitment, slot: &v1::Slot) -> Result<Html, PageError> {
    let Agenda { context, clinic, .. } = agenda;
    let describe = |start, host: String| {
        html! { (capitalize(&context.date_time(start, &slot.time_zone))) " " small { (host) } }
    };
    let before = old.slot_start_time.required("slot_start_time")?;
    let before = describe(before, clinic.host_label(old.practitioner, &old.service));
    let after = slot.start_time.required("start_time")?;
    let after = describe(after, clinic.host_label(slot.practitioner, &slot.service));

    let is_full = slot.available == 0;
    let confirm = Button::submit(t!(context, "web-agenda-confirm-move")).icon(Icon::Ok);
    let content = html! {
        (Facts::default().with(t!(context, "web-agenda-before"), before))
        (Facts::default().with(t!(context, "web-agenda-after"), after))
        (ui::optional(crate::care::move_warning(context, old, [slot.start_time, slot.end_time])))
        @if is_full { (Notice::warning(t!(context, "web-agenda-move-overbooks"))) }
        @if !old.series.is_empty() {
            (ui::checkbox("following", t!(context, "web-agenda-move-series"), false))
            small { (t!(context, "web-series-move-hint")) }
        }
        (ui::action_bar(confirm.main().large().autofocus(true)))
    };
    let fields = agenda.fields().with("slot", slot.number).with("place", &slot.name);
    Ok(panel_form(fields.with_some("overbook", is_full.then_some(1)), content))
}

async fn apply(agenda: &Agenda<'_>, booking: &v1::Commitment) -> Result<Panel, PageError> {
    let context = agenda.context;
    let MoveForm { place, overbook, following } = context.form()?;
    let name = booking.name.clone();

    let fields = if following.is_set() {
        let moved =
            rpc_write!(context, Bookings.transfer_series(TransferSeriesRequest { name, place }))?;
        let id = moved.bookings.first().required("bookings")?.id;
        agenda.filters().with("changed", id).with("done", "moved-series")
    } else {
        let moved = rpc_write!(
            context,
            Bookings.transfer_booking(TransferBookingRequest {
                name,
                candidates: single_candidate(&place),
                overbook: overbook.is_set(),
                keep_arrival: agenda.date == agenda.clinic.today,
            })
        )?;
        let id = moved.grants.first().required("grants")?.id;
        agenda.filters().with("changed", id).with("done", "moved")
    };
    Ok(Panel::Redirect(fields.to_url("day")))
}

/// Says when the visits that follow one in its series now are.
pub(super) async fn describe_following(
    agenda: &Agenda<'_>,
    first: &v1::Commitment,
) -> Result<Html, PageError> {
    let Agenda { context, clinic, .. } = agenda;
    let start = first.slot_start_time.required("slot_start_time")?;
    let mut visits = clinic.active_bookings().await?;
    visits.retain(|it| !it.series.is_empty() && it.series == first.series);

    let later = clinic.appointments(visits).all.into_iter();
    let later = later.filter(|it| it.start.seconds > start.seconds);
    let dates = Vec::from_iter(later.map(|it| context.date_time(it.start, &first.time_zone)));
    Ok(html! { @if !dates.is_empty() {
        (t!(context, "web-series-moved", dates = dates.join("; ")))
    } })
}

/// Returns the fields that move a visit back, unless its old slot is closed or forgotten.
pub(super) async fn undo_fields(agenda: &Agenda<'_>, new: &v1::Commitment) -> Option<Fields> {
    if !matches!(new.status(), Status::Booked | Status::Arrived) {
        return None;
    }
    let old = agenda.context.fetch_booking(&new.transferred_from, None).await;
    let old = agenda.context.optional(t!("web-unavailable-booking"), old)?.commitment?;
    let date = agenda.clinic.date_of(old.slot_start_time?);

    let fields = agenda.filters().with("date", date).with("move", new.id).with("place", &old.place);
    let overbook = (!old.overcapacity_reason.is_empty()).then_some(1);
    (!old.stranded).then(|| fields.with_some("overbook", overbook))
}

//! The last step of booking: the patient reviews the chosen slot, and books it.

use super::appointment;
use crate::components::booking::{self, BookingView};
use crate::components::hours::{self, SlotQuery};
use crate::components::{layout, places, staff};
use crate::request::calls::{linearizable, single_candidate};
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult, Required, fail_on_outage};
use crate::request::fields::Fields;
use crate::ui::{self, Button, Card, Notice};
use api::names::NameField;
use api::v1::{self, ErrorReason};
use i18n::t;
use ledger::model::Moment;
use maud::html;

/// The rejection reasons that concern only the chosen slot, so that the user can try another.
const SLOT_UNAVAILABLE_REASONS: [ErrorReason; 7] = [
    ErrorReason::PractitionerBusy,
    ErrorReason::Taken,
    ErrorReason::Blocked,
    ErrorReason::SlotBegun,
    ErrorReason::UnknownSlot,
    ErrorReason::UnknownAgenda,
    ErrorReason::SideCannotFollow,
];

struct Review {
    slot: v1::Slot,
    facility: v1::Facility,
    replaced: Option<BookingView>,
    practitioner: Option<v1::DisplayName>,
    is_from_home: bool,
    /// The time zone in which the patient attends.
    zone: String,
    /// Whether the first of two visits on one day is booked.
    has_first: bool,
}

/// Shows the chosen slot before it is booked. A user who returns here after booking is redirected
/// to the booking.
pub async fn page(context: &RequestContext<'_>) -> PageResult {
    let query: SlotQuery = context.form()?;
    let replaced = BookingView::from_move_field(context).await?;
    if let Some(ended) = replaced.as_ref().filter(|it| hours::has_ended(it)) {
        return hours::redirect_to_outcome(context, ended).await;
    }

    // Several doctors' slots can start together, so compare the time and not the slot.
    let start = api::time::timestamp(Moment::from_micros(context.required_field("start")?));
    let own = super::fetch_own_permissions(context).await?.commitments;
    let mut booked = own.iter().filter(|it| it.service == query.service && !it.stranded);
    let is_chosen_doctor = |it: &v1::Commitment| query.by.is_none_or(|by| by == it.practitioner);
    if let Some(taken) = booked.find(|it| it.slot_start_time == start && is_chosen_doctor(it)) {
        return layout::redirect(&booking::url(taken.id));
    }

    let facility = context.facility(&query.service).await?;
    let day = hours::local_date(start.ok_or(PageError::NotFound)?, &facility.time_zone);
    let choice = query.choice(context).with("day", day);
    let Some(slot) =
        hours::find_slot(context).await?.filter(|slot| !slot.blocked && slot.available > 0)
    else {
        return layout::redirect(&choice.with("taken", 1).to_url("hours"));
    };

    let is_from_home =
        replaced.as_ref().map_or(places::is_remote(slot.kind), BookingView::is_from_home);
    let unit = replaced.as_ref().and_then(BookingView::home_facility);
    let mut zone = unit.unwrap_or(&facility).time_zone.clone();
    if is_from_home
        && unit.is_none()
        && context.caller.verified
        && let Some(stored) =
            fail_on_outage(context.fetch_details(&context.caller.person, linearizable()).await)?
        && !stored.home_time_zone.is_empty()
    {
        zone = stored.home_time_zone;
    }

    let resource = staff::practitioner_resource(&slot.service, slot.practitioner);
    let names = Vec::from_iter((slot.practitioner > 0).then(|| resource.clone()));
    let practitioner = context.fetch_staff_names(names).await.get(&resource).cloned();
    let is_here = |booking: &v1::Commitment| booking.service.facility_name() == facility.name;
    let has_first = query.second.is_set() && own.iter().any(is_here);
    let facility = unit.filter(|_| !is_from_home).cloned().unwrap_or(facility);

    let review = Review { slot, facility, replaced, practitioner, is_from_home, zone, has_first };
    render(context, &query, &review, &choice)
}

fn render(
    context: &RequestContext,
    query: &SlotQuery,
    view: &Review,
    choice: &Fields,
) -> PageResult {
    let Review { slot, zone, .. } = view;
    let rows = [
        appointment::time_row(context, slot.start_time.required("start_time")?, zone),
        appointment::service_row(context, slot.kind, view.practitioner.as_ref(), false),
        hours::facility_row(&view.facility, view.is_from_home),
    ];
    let fields = choice.clone().with("place", &slot.name).with("then", context.fields.text("then"));
    let submit = Button::submit(t!(context, "web-citizen-book-appointment")).main();

    let body = html! {
        @if view.has_first { (Notice::success(t!(context, "web-first-appointment-booked"))) }
        @if let Some(old) = &view.replaced {
            @let times = [slot.start_time, slot.end_time];
            (ui::optional(crate::care::move_warning(context, &old.commitment, times)))
        }
        (Card::default().list(rows))
        @if let Some(old) = &view.replaced { @if let Some(was) = old.commitment.slot_start_time {
            (Notice::warning(t!(context, "web-citizen-replaces-appointment",
                was = context.date_time(was, old.zone()), clocks = context.zone_label(old.zone()))))
        } }
        (query.notices(context))
        @if fields.has("then") { p { (t!(context, "web-citizen-confirm-other-appointment")) } }
        @if query.ask.is_set() { p { (t!(context, "web-citizen-belongs-another")) } }
        (ui::action_bar(submit.post("check", fields)))
        (Button::link(t!(context, "web-citizen-choose-another-day-time"), choice.to_url("hours")))
    };
    context.page(t!(context, "web-citizen-check-appointment"), body)
}

/// Books or moves an appointment, or holds the slot while consent is requested.
pub async fn submit(context: &RequestContext<'_>) -> PageResult {
    let query: SlotQuery = context.form()?;
    let place = context.fields.text("place");
    let result = match query.moves {
        Some(_) => booking::move_to(context, place).await,
        None => book(context, place, query.ask.is_set()).await,
    };

    let booked = match result {
        Err(error) if error.reason().is_some_and(|it| SLOT_UNAVAILABLE_REASONS.contains(&it)) => {
            let others = query.choice(context).with_some("day", query.day);
            return layout::redirect(&others.with("taken", 1).to_url("hours"));
        }
        Err(error) if query.second.is_set() => {
            let first = t!(context, "web-first-appointment-booked");
            return Err(PageError::InvalidInput(format!("{first} {}", error.message(context))));
        }
        result => result?,
    };

    let then = Fields::read(context.fields.text("then").as_bytes()).with("second", 1);
    layout::redirect(&match (then.has("start"), query.second.is_set()) {
        (true, _) => then.to_url("check"),
        (false, true) => "visits".to_owned(),
        (false, false) => booked,
    })
}

/// Books a place or, if it needs the patient's consent, holds it and requests that consent. Search
/// results show in advance that consent is needed, but a slot chosen at the patient's own clinic
/// does not. Returns the URL of the booking.
async fn book(context: &RequestContext<'_>, place: &str, asks: bool) -> Result<String, PageError> {
    let legs = vec![v1::Leg { candidates: single_candidate(place) }];
    let person = context.caller.person.clone();
    let ask_person = asks || context.caller.verified;

    let granted = if asks {
        // Trying to book first would put a denied attempt in the patient's access log.
        rpc_write!(context, Bookings.create_hold(CreateHoldRequest { legs, person, ask_person }))?
    } else {
        rpc_write!(context, Bookings.book(BookRequest { legs, person, ask_person }))?
    };
    Ok(booking::url(granted.grants.first().required("grants")?.id))
}

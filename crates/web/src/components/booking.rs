//! The page of one hold or booking, shared by the patient and desk portals.

use crate::components::{forms, frame, places, remote};
use crate::request::calls::newest;
use crate::request::failure::{Answer, Failure, if_permitted};
use crate::request::fields::with;
use crate::request::visit::Visit;
use crate::request::workplace::Workplace;
use crate::translation::capital;
use i18n::t;
use maud::{Markup, html};
use output::tables::{schedules, words};
use wire::names::code;
use wire::v1::{self, BasisKind, CommitmentStatus as Status, Modality};

/// A hold or booking with its facility.
pub struct Booking {
    /// The hold or booking.
    pub it: v1::Commitment,
    /// Its facility.
    pub at: v1::Facility,
    /// The teleconsultation that it belongs to.
    pub remote: Option<v1::Teleconsultation>,
    /// The facility on the patient's end of a teleconsultation. Unset in the ward portal, where
    /// each facility sees its own booking.
    side: Option<v1::Facility>,
    /// The other holds of the same atomic group that the user may see.
    held_with: Vec<Self>,
}

/// Returns the resource name of the booking in the `id` field.
pub fn name(visit: &Visit<'_>) -> Result<String, Failure> {
    Ok(format!("bookings/{}", visit.needs::<u64>("id")?))
}

/// Returns the URL of a booking's page.
pub fn address(id: impl std::fmt::Display) -> String {
    with("id", id).to("booking")
}

/// Returns the URL of the first grant in a response.
pub fn granted(answer: &v1::GrantResponse) -> String {
    address(answer.grants.first().map_or(0, |grant| grant.id))
}

impl Booking {
    /// Fetches the booking in the `id` field.
    pub async fn named(visit: &Visit<'_>) -> Result<Self, Failure> {
        Self::numbered(visit, visit.needs("id")?).await
    }

    /// Fetches the booking in the `move` field, if present.
    pub async fn moving(visit: &Visit<'_>) -> Result<Option<Self>, Failure> {
        let Some(id) = visit.fields.parsed("move") else { return Ok(None) };
        Self::alone(visit, id).await.map(Some)
    }

    /// Fetches a booking by ID, with the other holds of its group.
    pub async fn numbered(visit: &Visit<'_>, id: u64) -> Result<Self, Failure> {
        let mut found = Self::alone(visit, id).await?;
        let (first, is_held) =
            (id - u64::from(found.it.joint_index), found.it.status() == Status::Held);
        let all = first..first + u64::from(found.it.joint_count);
        for other in all.filter(|other| is_held && *other != id) {
            found.held_with.extend(if_permitted(Self::alone(visit, other).await)?);
        }
        Ok(found)
    }

    /// Creates a list entry, with only the data for its slip.
    const fn listed(it: v1::Commitment, at: v1::Facility) -> Self {
        Self { it, at, remote: None, side: None, held_with: Vec::new() }
    }

    async fn alone(visit: &Visit<'_>, id: u64) -> Result<Self, Failure> {
        let (name, consistency) = (format!("bookings/{id}"), newest());
        let found = ask!(visit, Bookings.get_booking(GetBookingRequest { name, consistency }))?;
        let mut it = found.commitment.unwrap_or_default();
        let at = visit.facility(&it.service).await?;
        let remote = found.teleconsultation;
        let side = remote.as_ref().and_then(|remote| schedules::patients_side(&it, remote));
        let side = match side.filter(|_| visit.workplace != Some(Workplace::Ward)) {
            Some(side) => Some(visit.facility(&side.service).await?),
            None => None,
        };
        if let Some(remote) = remote.as_ref().filter(|_| side.is_some()) {
            it.slot_start_time = schedules::visit_start(&it, remote);
        }
        Ok(Self { remote, side, ..Self::listed(it, at) })
    }

    /// Converts a patient's commitments to a list in which each teleconsultation is one visit.
    pub async fn visits(visit: &Visit<'_>, all: Vec<v1::Commitment>) -> Result<Vec<Self>, Failure> {
        let directory = visit.directory(all.iter().map(|one| &one.service).collect()).await?;
        let (ids, mut found): (Vec<_>, _) = (all.iter().map(|one| one.id).collect(), Vec::new());
        for it in all {
            let at = directory.of(&it.service).clone();
            let one = match it.modality() {
                Modality::Unspecified => Self::listed(it, at),
                _ => if_permitted(Self::alone(visit, it.id).await)?
                    .unwrap_or_else(|| Self::listed(it, at)),
            };
            let first = one.remote.as_ref().and_then(schedules::first_number);
            if first.is_none_or(|first| first == one.it.id || !ids.contains(&first)) {
                found.push(one);
            }
        }
        Ok(found)
    }

    /// Returns the facility that the patient goes to or, for a visit from home, the booked
    /// facility.
    pub fn there(&self) -> &v1::Facility {
        self.side.as_ref().filter(|_| !self.is_from_home()).unwrap_or(&self.at)
    }

    /// Returns the time zone in which it is displayed.
    pub fn zone(&self) -> &str {
        &self.side.as_ref().unwrap_or(&self.at).time_zone
    }

    /// Returns the patient's own facility in a teleconsultation, which stays the same when the
    /// specialist's slot changes.
    pub fn own_unit(&self) -> Option<&v1::Facility> {
        let has_one = self.remote.as_ref().is_some_and(|remote| remote.sides.len() > 1);
        self.side.as_ref().filter(|_| has_one && self.it.modality() != Modality::InPerson)
    }

    /// Renders the slip lines (service, time and place) that it would have in another slot.
    pub fn moved_to(&self, visit: &Visit<'_>, at: &v1::Facility, slot: &v1::Slot) -> Markup {
        let (unit, is_from_home) = (self.own_unit().unwrap_or(at), self.is_from_home());
        let (there, time) = (if is_from_home { at } else { unit }, slot.start_time);
        lines(visit, there, slot.kind, (time, &unit.time_zone), is_from_home)
    }

    /// Returns the kind of service; for a teleconsultation, the specialist's.
    pub fn kind(&self) -> Option<v1::ServiceKind> {
        let specialist = self.remote.as_ref().filter(|_| self.side.is_some());
        let kind = specialist.and_then(|remote| remote.sides.first()?.kind);
        kind.or_else(|| places::kind_at(&self.at, &self.it.service))
    }

    /// Returns whether the patient attends from home, and so may be in any time zone.
    pub fn is_from_home(&self) -> bool {
        match self.it.modality() {
            Modality::Unspecified => places::is_remote(self.kind()),
            Modality::Video => self.remote.as_ref().is_none_or(|remote| remote.sides.len() < 2),
            Modality::Telephone => true,
            Modality::InPerson => false,
        }
    }

    /// Returns its status as a page title.
    pub fn title(&self, visit: &Visit<'_>) -> String {
        let text = match self.it.status() {
            Status::Held => t!("web-booking-place-kept"),
            Status::Booked if self.it.stranded => t!("web-booking-appointment-moved"),
            Status::Booked if self.it.slot_start_time.is_some() => {
                t!("web-booking-appointment-confirmed")
            }
            Status::Booked => t!("web-booking-bed-booked"),
            Status::Cancelled => t!("web-booking-booking-cancelled"),
            _ => {
                let status = visit.word(words::commitment_status(self.it.status));
                return t!(visit, "web-booking-number-id-status", id = self.it.id, status);
            }
        };
        visit.say(text).to_owned()
    }

    /// Returns the ID of the consent request that the patient has not yet answered.
    pub fn question(&self) -> Option<u64> {
        Some(self.asked().next()?.it.basis?.reference)
    }

    /// Returns the holds that await that answer. One consent request covers the whole group.
    pub fn asked(&self) -> impl Iterator<Item = &Self> {
        [self].into_iter().chain(&self.held_with).filter(|Self { it, .. }| {
            it.status() == Status::Held
                && it.basis.is_some_and(|basis| basis.kind() == BasisKind::ConsentRequest)
        })
    }

    /// Renders its slip.
    pub fn slip(&self, visit: &Visit<'_>) -> Markup {
        let it = &self.it;
        let until = match it.status() {
            Status::Held => Some(t!("web-booking-kept-until")),
            Status::Booked if it.slot_start_time.is_none() => {
                Some(t!("web-booking-expected-until"))
            }
            _ => None,
        };
        html! {
            @if it.stranded { (forms::alarm(t!(visit, "web-booking-facility-closed-hour"))) }
            dl.slip {
                dt { (t!(visit, "web-booking-number")) } dd.large { (it.id) }
                @let time = (it.slot_start_time, self.zone());
                (lines(visit, self.there(), self.kind(), time, self.is_from_home()))
                @if it.practitioner > 0 && visit.workplace != Some(Workplace::Citizen) {
                    dt { (t!(visit, "web-booking-practitioner")) } dd { (it.practitioner) }
                }
                @if let Some(until) = until.filter(|_| it.deadline_time.is_some()) {
                    dt { (visit.say(until)) }
                    dd {
                        @let zone = self.zone();
                        (visit.when(it.deadline_time, zone)) ", " (visit.clocks(zone))
                    }
                }
                @if let Some(basis) = it.basis.filter(|_| it.end_time.is_none()) {
                    dt { (t!(visit, "web-booking-legal-basis")) }
                    dd { (visit.title(words::basis_kind(basis.kind))) }
                }
            }
            (self.sequel(visit))
        }
    }

    /// Renders the follow-ups of an ended booking: a link to its successor, or for staff a button
    /// to undo the cancellation.
    fn sequel(&self, visit: &Visit<'_>) -> Markup {
        let (it, successor) = (&self.it, code(&self.it.transferred_to));
        let is_staff = matches!(visit.workplace, Some(Workplace::Desk | Workplace::Ward));
        html! {
            @if !successor.is_empty() {
                @let label = t!(visit, "web-booking-see-new-appointment-number", successor);
                p { a.button.main href=(address(successor)) { (label) } }
            }
            @if is_staff && it.status() == Status::Cancelled {
                (forms::button("cancel", with("id", it.id).with("undo", 1),
                    t!(visit, "web-booking-cancelled-mistake")))
            }
        }
    }

    /// Renders the buttons of a hold.
    pub fn decide(&self, visit: &Visit<'_>) -> Markup {
        if !self.it.referral.is_empty() {
            return html! {
                @if self.question().is_none() {
                    p { (t!(visit, "web-booking-hospital-yet-accept")) }
                }
            };
        }
        let hold = with("id", self.it.id).with("fencing", self.it.fencing);
        let confirm = html! { button.main autofocus { (t!(visit, "web-booking-confirm")) } };
        html! {
            @if !self.it.replaces.is_empty() {
                p {
                    (t!(visit, "web-booking-confirming-replaces-appointment",
                        number = code(&self.it.replaces)))
                }
            }
            div.actions {
                @if self.question().is_none() && !self.it.stranded {
                    (forms::form("confirm", hold.clone(), confirm))
                }
                (forms::button("release", hold, t!(visit, "web-booking-give-place-back")))
            }
        }
    }

    /// Renders the buttons common to all bookings.
    pub fn print_or_cancel(&self, visit: &Visit<'_>) -> Markup {
        html! {
            button type="button" data-print { (t!(visit, "web-booking-print")) }
            @if !self.it.series.is_empty() {
                @let asked = with("service", &self.it.service).with("move", self.it.id);
                @let to = asked.with("following", 1).to("hours");
                a.button href=(to) { (t!(visit, "web-booking-move-following-visits")) }
            }
            a.button href=(with("id", self.it.id).to("cancel")) {
                (t!(visit, "web-booking-cancel-booking"))
            }
        }
    }
}

/// Renders the service, time and place as slip lines.
pub fn facts(
    visit: &Visit<'_>,
    at: &v1::Facility,
    service: &str,
    start: Option<prost_types::Timestamp>,
) -> Markup {
    let kind = places::kind_at(at, service);
    lines(visit, at, kind, (start, &at.time_zone), places::is_remote(kind))
}

fn lines(
    visit: &Visit<'_>,
    at: &v1::Facility,
    kind: Option<v1::ServiceKind>,
    (start, zone): (Option<prost_types::Timestamp>, &str),
    is_from_home: bool,
) -> Markup {
    html! {
        dt { (t!(visit, "web-booking-what")) } dd { (visit.kind(kind)) }
        @if start.is_some() {
            dt { (t!(visit, "web-booking-when")) }
            dd {
                strong { (capital(&visit.when(start, zone))) }
                br; (visit.clocks(zone))
                @if is_from_home { (remote::in_other_zones(visit, start, zone)) }
            }
        }
        dt {
            (visit.say(if is_from_home { t!("web-booking-seen") } else { t!("web-booking-where") }))
        }
        dd {
            strong { (at.display_name) } br; (places::institution(&at.institution))
            @if !at.address.is_empty() && !is_from_home { br; (at.address) }
        }
        @if !at.telephone.is_empty() {
            dt { (t!(visit, "web-booking-telephone")) } dd { (forms::telephone(&at.telephone)) }
        }
    }
}

fn back(visit: &Visit<'_>) -> Answer {
    frame::see(&address(visit.fields.text("id")))
}

/// Confirms a hold, turning it into a booking.
pub async fn confirm(visit: &Visit<'_>) -> Answer {
    let (name, fencing) = (name(visit)?, visit.needs("fencing")?);
    change!(visit, Bookings.confirm_hold(ConfirmHoldRequest { name, fencing }))?;
    back(visit)
}

/// Releases a hold.
pub async fn release(visit: &Visit<'_>) -> Answer {
    let (name, fencing) = (name(visit)?, visit.needs("fencing")?);
    change!(visit, Bookings.release_hold(ReleaseHoldRequest { name, fencing }))?;
    back(visit)
}

/// Asks for confirmation before cancelling, since the place may be taken right afterwards.
pub async fn ask_to_cancel(visit: &Visit<'_>) -> Answer {
    let booking = Booking::named(visit).await?;
    if booking.it.status() != Status::Booked {
        return back(visit);
    }
    let body = html! {
        (booking.slip(visit))
        div.actions {
            (forms::main_button("cancel", with("id", booking.it.id),
                t!(visit, "web-booking-yes-cancel")))
            @if !booking.it.series.is_empty() {
                @let all = with("id", booking.it.id).with("following", 1);
                (forms::button("cancel", all, t!(visit, "web-booking-cancel-following-visits")))
            }
            a.button href=(address(booking.it.id)) { (t!(visit, "web-booking-no-keep")) }
        }
    };
    visit.page(t!(visit, "web-booking-cancel-booking-2"), body)
}

/// Cancels a booking, optionally with the `following` visits of its series, or undoes a
/// cancellation if `undo` is set.
pub async fn cancel(visit: &Visit<'_>) -> Answer {
    let name = name(visit)?;
    if visit.fields.has("undo") {
        return undo_cancellation(visit, name).await;
    }
    if visit.fields.has("following") {
        change!(visit, Bookings.cancel_series(CancelSeriesRequest { name }))?;
    } else {
        change!(visit, Bookings.cancel_booking(CancelBookingRequest { name }))?;
    }
    back(visit)
}

async fn undo_cancellation(visit: &Visit<'_>, name: String) -> Answer {
    let (recorded, reason) =
        (Status::Cancelled.into(), t!(visit, "web-booking-cancelled-mistake-2").to_owned());
    let done =
        change!(visit, Bookings.correct_booking(CorrectBookingRequest { name, recorded, reason }))?;
    if done.still_cancelled.is_empty() {
        return back(visit);
    }
    let numbers: Vec<_> = done.still_cancelled.iter().map(|name| code(name)).collect();
    let body = html! {
        (forms::alarm(&t!(visit, "web-booking-visits-series-remain", numbers = numbers.join(", "))))
        p {
            a.button.main href=(address(visit.fields.text("id"))) {
                (t!(visit, "web-booking-show-appointment"))
            }
        }
    };
    visit.page(t!(visit, "web-booking-booking-restored"), body)
}

/// Moves the booking in the `move` field to a place, optionally with the `following` visits of its
/// series. Returns the URL of the new booking.
pub async fn move_to(visit: &Visit<'_>, place: &str) -> Result<String, Failure> {
    let name = format!("bookings/{}", visit.needs::<u64>("move")?);
    if visit.fields.has("following") {
        let place = place.to_owned();
        let done = change!(visit, Bookings.transfer_series(TransferSeriesRequest { name, place }))?;
        return Ok(address(done.bookings.first().map_or(0, |first| first.id)));
    }
    let candidates = crate::request::calls::only(place);
    let done =
        change!(visit, Bookings.transfer_booking(TransferBookingRequest { name, candidates }))?;
    Ok(granted(&done))
}

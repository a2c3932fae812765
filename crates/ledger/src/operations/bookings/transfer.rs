//! Move a booking to another place in one commit.

use super::place_search::PlaceSearch;
use crate::digest::{Digester, Digestible};
use crate::limit_kind::Limit;
use crate::limits::{ARRIVAL_SECONDS_MAX, CANDIDATES_MAX, HOLD_ITEMS_MAX, REASON_BYTES_MAX};
use crate::model::{
    Action, Basis, BasisKind, Booker, Commitment, CommitmentExtras, CommitmentId, Ending, Feature,
    GroupPosition, MoveOptions, PackedExtras, Place, QueuePriority, RankedCandidate, Status, Text,
    Triage,
};
use crate::outcome::{Done, Granted};
use crate::rejection::Rejection;
use crate::state::{AccessRequest, ApplyContext};
use alloc::sync::Arc;
use alloc::vec::Vec;

/// Atomically moves a booking to the first available candidate: the new place is taken and the old
/// one released in one commit.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct Transfer {
    /// The booking.
    pub commitment: CommitmentId,
    /// The candidate places, best first.
    pub candidates: Vec<Place>,
    /// If the new place is a bed, how many seconds the patient has to arrive; 0 for the default.
    pub arrival_seconds: u32,
    /// For a referral's bed: the trips to the candidate wards.
    #[added(TransferTravel)]
    pub routes: Option<Routes>,
    /// The options of a facility that moves a visit. Slots that move together ignore them.
    #[added(Reception)]
    pub options: Option<MoveOptions>,
}

/// The router's evaluation of a transfer's wards. It is excluded from the request's hash, because
/// a retry may find other values and is still the same request.
#[derive(Clone, Debug, PartialEq, Eq, RequiredLevel)]
pub struct Routes {
    /// One row for each ward that could be evaluated.
    pub rows: Vec<RankedCandidate>,
}

impl Digestible for Routes {
    fn feed(&self, _: &mut Digester) {}
}

impl Transfer {
    /// Rejections, in order: [`Rejection::OutOfBounds`]; those of [`ApplyContext::active_booking`];
    /// [`Rejection::AlreadyArrived`] for a part of a long visit; [`Rejection::OrderRequired`];
    /// those of [`ApplyContext::move_group`] if the booking's group has other live members and the
    /// patient has arrived at none of them, else those of a [`Hold`](super::Hold)'s candidates,
    /// with [`Rejection::SameSlot`] if the booking's own slot is the only one;
    /// [`Rejection::RoleMissing`] for an anonymous cross-institution move;
    /// [`Rejection::OutOfBounds`] if too many commitments depend on one legal basis.
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        let bound = if !(1..=CANDIDATES_MAX).contains(&self.candidates.len()) {
            Some(Limit::Candidates)
        } else {
            (self.arrival_seconds > ARRIVAL_SECONDS_MAX).then_some(Limit::ArrivalSeconds)
        };
        if let Some(bound) = bound {
            return Err(Rejection::OutOfBounds { bound });
        }
        let booking = context.active_booking(self.commitment)?;
        // Bookings that were granted together also move together, until the patient has arrived for
        // one of them. After that, each moves on its own, unless that splits a long visit.
        let group = booking.group_ids(self.commitment);
        let statuses =
            group.filter_map(|member| Some(context.state.find_commitment(member).ok()?.status));
        let live: Vec<Status> = statuses.filter(|status| status.is_live()).collect();
        if live.len() > 1 && !live.contains(&Status::Arrived) {
            context.check_doctors_order(&self.candidates, Some(booking.place))?;
            return context.move_group(self.commitment, &self.candidates);
        }
        if context.state.level.supports(Feature::WholeVisits)
            && self.would_split_visit(context, &booking)
        {
            return Err(Rejection::AlreadyArrived);
        }
        let vacated = booking.place;
        let person = booking.person;
        let is_single = booking.series().is_none();
        let moved = match self.options {
            Some(options) => self.move_visit(context, &booking, options),
            None => self.move_single_booking(context, booking, context.booker(), None),
        };
        let granted = moved.map_err(|rejection| self.explain(context, vacated, rejection))?;
        if is_single {
            context.on_direct_booking(granted.first);
        }
        context.offer_vacated_slot(person, vacated);
        Ok(Done::Granted(granted))
    }

    /// Replaces a rejection that the booking itself caused, by occupying the only requested slot.
    fn explain(&self, context: &ApplyContext<'_>, own: Place, rejection: Rejection) -> Rejection {
        let is_occupied = matches!(rejection, Rejection::Taken | Rejection::SlotTwice { .. });
        let is_same_slot = matches!(own, Place::Slot(_))
            && self.candidates.iter().all(|place| *place == own)
            && context.state.level.supports(Feature::SameSlotMoves);
        if is_occupied && is_same_slot { Rejection::SameSlot } else { rejection }
    }

    fn record_route(&self, context: &mut ApplyContext<'_>, booking: &Commitment, place: Place) {
        let mut rows = self.routes.iter().flat_map(|routes| &routes.rows);
        let Some(row) = rows.find(|row| Place::Bed(row.service) == place) else { return };
        let Some(id) = booking.referral() else { return };

        context.state.update_referral(id, |referral| {
            if let Some(decision) = &mut referral.decision {
                Arc::make_mut(decision).add_chosen(*row);
            }
        });
    }

    /// Whether the booking's group has another live slot in the same service.
    fn would_split_visit(&self, context: &ApplyContext<'_>, booking: &Commitment) -> bool {
        let state = &*context.state;
        let mut others = booking
            .group_ids(self.commitment)
            .filter(|id| *id != self.commitment)
            .filter_map(|id| state.commitments.get(id.0));
        matches!(booking.place, Place::Slot(_))
            && others.any(|other| {
                other.status.is_live()
                    && state.service_id_of(other.place) == state.service_id_of(booking.place)
            })
    }

    /// Moves one booking. It does not offer the freed place to the waiting list; the calling
    /// function must do that.
    pub(crate) fn move_single_booking(
        &self,
        context: &mut ApplyContext<'_>,
        booking: Commitment,
        booker: Booker,
        overcapacity: Option<Text<REASON_BYTES_MAX>>,
    ) -> Result<Granted, Rejection> {
        let is_overcapacity = overcapacity.is_some();
        context.check_doctors_order(&self.candidates, Some(booking.place))?;
        let current = context.state.basis_for_move(&booking);
        let patient = context.state.patient(booking.person, context.moment)?;
        context.state.check_alive(booking.person)?;
        let person = patient.map_or(booking.person, |patient| Some(patient.id));
        let is_emergency = current.is_some_and(|basis| basis.kind == BasisKind::Emergency);
        let triage = if is_emergency { Triage::Red } else { Triage::Blue };
        let requester =
            context.queued_requester(None, person, QueuePriority::new(triage, booking.granted));
        let search = PlaceSearch {
            state: context.state,
            now: context.moment,
            booker,
            overcapacity: is_overcapacity,
            person,
            patient,
            requester,
            held: &[],
            booked: &[],
            referral: booking.referral(),
            moving_booking: Some(self.commitment),
            access: |place| {
                let arrival_seconds = self.arrival_seconds;
                let request = context.state.access_request(
                    place,
                    Action::Book,
                    context.moment,
                    arrival_seconds,
                )?;
                Ok(AccessRequest { current, ..request })
            },
            taken: |_: &Place| 0,
        };
        let (choice, basis) = search.first_acceptable_place(&self.candidates)?;
        if basis.is_some() && context.author.is_none() {
            return Err(Rejection::RoleMissing);
        }
        // Check the limit on commitments per legal basis only if the basis changes. Otherwise the
        // new booking just replaces the old one.
        let same = |basis: &Basis| (basis.kind, basis.reference);
        if let Some(other) = basis.filter(|basis| booking.basis().map(same) != Some(same(basis))) {
            context.state.check_dependent_limit(&other, 1)?;
        }

        let place = self.candidates[usize::from(choice)];
        let person = context.state.booking_person(booking.referral(), person);
        let booking = Commitment { person, ..booking };
        let extras = CommitmentExtras {
            basis,
            overcapacity: overcapacity.or_else(|| context.state.overbooking_reason(place)),
            sender: booking.sender(),
            agreed: booking.agreed(),
            corrected_age: booking.corrected_age(),
            ..CommitmentExtras::default()
        };
        // The new place is taken before the old one is released, so a transfer within a full ward
        // is rejected.
        let old = (self.commitment, &booking);
        let new = context.build_replacement(old, place, self.arrival_seconds, extras);
        let first = context.grant(new, is_overcapacity);
        self.record_route(context, &booking, place);
        context.on_booking_moved(self.commitment, first);
        context.end_commitment(self.commitment, Ending::Transferred);
        context.record_replacement(self.commitment, first);
        if booking.status == Status::Arrived {
            context.on_bed_occupied(first);
        }
        let mut choices = [0; HOLD_ITEMS_MAX];
        choices[0] = choice;
        Ok(Granted { first, fencing: context.revision, items: 1, choices })
    }
}

impl ApplyContext<'_> {
    /// Builds the new booking that replaces a moved one.
    pub(crate) fn build_replacement(
        &self,
        (id, booking): (CommitmentId, &Commitment),
        place: Place,
        arrival_seconds: u32,
        extras: CommitmentExtras,
    ) -> Commitment {
        Commitment {
            place,
            number: 0,
            status: Status::Booked,
            group: GroupPosition { index: 0, count: 1 },
            overdue: false,
            fencing: self.revision,
            deadline: self.state.booking_deadline(place, self.moment, arrival_seconds),
            granted: self.moment,
            arrival_seconds,
            person: booking.person,
            author: self.replacement_author(booking),
            extras: Some(PackedExtras::new(CommitmentExtras {
                transferred_from: Some(id),
                visit: self.flags_after_move(booking, place).to_field(),
                ..extras
            })),
        }
    }
}

//! Exchange the beds or appointments of two patients.

use crate::limits::HOLD_ITEMS_MAX;
use crate::model::{
    Action, Basis, Commitment, CommitmentExtras, CommitmentId, Ending, Feature, Place, ServiceId,
    Status,
};
use crate::outcome::{Done, Granted};
use crate::rejection::Rejection;
use crate::state::{AccessRequest, ApplyContext};

/// Atomically swaps the beds of two admitted patients. The swap works even if both wards are full,
/// because it needs no spare bed, and neither ward has to send a new report. Each patient keeps
/// their booking ID.
///
/// It can also swap two appointments at one service. Each is moved to the other's slot and, like
/// any moved booking, gets a new ID.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct Exchange {
    /// The first booking.
    pub one: CommitmentId,
    /// The second booking.
    pub other: CommitmentId,
}

impl Exchange {
    /// Rejections, for each booking in turn: those of [`ApplyContext::active_booking`],
    /// [`Rejection::WrongKind`] if one is a bed and the other a slot, [`Rejection::NotArrived`].
    /// Then [`Rejection::SameWard`]. Then for each booking: lack of a legal basis at the new place,
    /// [`Rejection::PersonDied`], [`Rejection::RoleMissing`] for an anonymous cross-institution
    /// move, and [`Rejection::OutOfBounds`] if too many commitments depend on one basis.
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        if context.state.level.supports(Feature::Quotas)
            && matches!(context.active_booking(self.one)?.place, Place::Slot(_))
        {
            return self.exchange_appointments(context);
        }
        let (one, from) = context.occupied_bed(self.one)?;
        let (other, to) = context.occupied_bed(self.other)?;
        if from == to {
            return Err(Rejection::SameWard);
        }
        let mut basis_at = |booking: &Commitment, place| {
            let basis_at = context.basis_at_new_place(booking, place);
            basis_at
                .inspect_err(|refusal| context.record_denial(booking.person, Action::Book, refusal))
        };
        let bases = [basis_at(&one, other.place)?, basis_at(&other, one.place)?];

        context.swap_beds((self.one, &one), (self.other, &other));
        for (id, basis) in [self.one, self.other].into_iter().zip(bases) {
            context.set_basis(id, basis);
            context.reassign_accepted_offer(id);
            context.on_bed_occupied(id);
        }
        Ok(Done::Empty)
    }

    /// Swaps two appointments. Rejections: those of [`ApplyContext::movable_appointment`] for each
    /// booking, [`Rejection::NotExchangeable`], then for each booking the lack of a legal basis and
    /// [`Rejection::SlotTwice`].
    fn exchange_appointments(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        let one = context.movable_appointment(self.one)?;
        let other = context.movable_appointment(self.other)?;
        let [(here, _, start), (there, _, other_start)] =
            [one.place, other.place].map(|place| context.locate_place(place));
        if here != there || start == other_start {
            return Err(Rejection::NotExchangeable);
        }
        let mut plan_move = |id, booking: &Commitment, to: &Commitment| {
            let basis_at = context.basis_at_new_place(booking, to.place);
            let basis = basis_at.inspect_err(|rejection| {
                context.record_denial(booking.person, Action::Book, rejection)
            })?;
            context.state.check_slot_not_duplicated(
                to.place,
                booking.person,
                false,
                context.moment,
            )?;
            let overcapacity = to.extras().overcapacity.clone();
            let extras = CommitmentExtras { basis, overcapacity, ..CommitmentExtras::default() };
            let mut new = context.build_replacement((id, booking), to.place, 0, extras);
            let patient = context.state.patient(booking.person, context.moment)?;
            new.person = patient.map(|patient| patient.id).or(booking.person);
            Ok::<_, Rejection>((id, booking.referral(), new))
        };
        let moves = [plan_move(self.one, &one, &other)?, plan_move(self.other, &other, &one)?];

        // End both old bookings before granting the new ones, so that no event shows a slot with
        // more patients than before.
        for id in [self.one, self.other] {
            context.link_referral(id, None);
            context.end_commitment(id, Ending::Transferred);
        }
        let first = CommitmentId(context.state.next_commitment);
        for (id, referral, new) in moves {
            let new = context.grant(new, true);
            context.link_referral(id, referral);
            context.on_booking_moved(id, new);
            context.record_replacement(id, new);
        }
        if context.state.level.supports(Feature::NoDuplicateVisits) {
            for new in [first, CommitmentId(first.0 + 1)] {
                if context.state.find_commitment(new).is_ok_and(|visit| visit.series().is_none()) {
                    context.on_direct_booking(new);
                }
            }
        }
        Ok(Done::Granted(Granted {
            first,
            fencing: context.revision,
            items: 2,
            choices: [0; HOLD_ITEMS_MAX],
        }))
    }
}

impl ApplyContext<'_> {
    /// Returns an [upcoming](ApplyContext::upcoming_appointment) appointment, or
    /// [`Rejection::GrantedTogether`] if it is part of a group.
    fn movable_appointment(&self, id: CommitmentId) -> Result<Commitment, Rejection> {
        let booking = self.upcoming_appointment(id)?;
        if booking.group.count > 1 { Err(Rejection::GrantedTogether) } else { Ok(booking) }
    }

    /// Returns the booking and service of a patient who occupies a bed.
    fn occupied_bed(&self, id: CommitmentId) -> Result<(Commitment, ServiceId), Rejection> {
        let booking = self.active_booking(id)?;
        match (booking.place, booking.status) {
            (Place::Slot(_), _) => Err(Rejection::WrongKind),
            (Place::Bed(service), Status::Arrived) => Ok((booking, service)),
            _ => Err(Rejection::NotArrived),
        }
    }

    /// Returns the legal basis for moving a patient's booking to `place`. If the booking relies on
    /// a consent, the consent must also cover the new place. An emergency basis carries over.
    pub(crate) fn basis_at_new_place(
        &self,
        booking: &Commitment,
        place: Place,
    ) -> Result<Option<Basis>, Rejection> {
        let current = self.state.basis_for_move(booking);
        let patient = self.state.patient(booking.person, self.moment)?;
        self.state.check_alive(booking.person)?;
        let Some(patient) = patient else { return Ok(None) };
        let request = self.state.access_request(place, Action::Book, self.moment, 0)?;
        let basis = patient.authorise(&AccessRequest { current, ..request })?;
        if basis.is_some() && self.author.is_none() {
            return Err(Rejection::RoleMissing);
        }
        let same = |basis: &Basis| (basis.kind, basis.reference);
        if let Some(other) = basis.filter(|basis| booking.basis().map(same) != Some(same(basis))) {
            self.state.check_dependent_limit(&other, 1)?;
        }
        Ok(basis)
    }
}

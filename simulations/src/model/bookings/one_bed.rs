//! One sender's beds for a patient in different areas.

use crate::model::Model;
use ledger::Rejection;
use ledger::model::{
    BedArea, CloseReason, CommitmentId, Ending, FacilityId, PersonId, Place, Referral, ReferralId,
    ServiceClass, Stage, Status, Triage,
};
use ledger::operations::{Hold, HoldOrBook};

/// Whether `to` is lesser care that the intensive care `from` also gives.
fn is_lesser(from: Option<BedArea>, to: Option<BedArea>) -> bool {
    use BedArea::{Emergency, General, Intensive, Intermediate, NeonatalIntensive, Newborn};
    matches!(
        from.zip(to),
        Some(
            (Intensive, Emergency | General | Intermediate)
                | (NeonatalIntensive, Emergency | General | Intermediate | Newborn)
        )
    )
}

pub(crate) fn is_step_down(from: &Referral, to: &Referral) -> bool {
    is_lesser(from.need.kind.area(), to.need.kind.area())
}

fn is_urgent_or_placed(referral: &Referral) -> bool {
    referral.commitment.is_some()
        || !matches!(referral.urgency(), Some(Triage::Green | Triage::Blue))
}

impl Model {
    fn area(&self, place: Place) -> Option<BedArea> {
        match self.place_class(place)? {
            ServiceClass::Bed(area) => Some(area),
            _ => None,
        }
    }

    fn wants_one_bed(&self, referral: &Referral) -> bool {
        self.level.0 >= 13
            && referral.need.kind.area().is_some()
            && referral.additional.is_none()
            && referral.incident().is_none()
    }

    pub(crate) fn is_same_kind(&self, one: &Referral, other: &Referral) -> bool {
        one.need.kind.class() == other.need.kind.class()
            || self.wants_one_bed(one) && self.wants_one_bed(other) && self.same_sender(one, other)
    }

    pub(super) fn is_in_other_area(&self, referral: &Referral, place: Place) -> bool {
        let area = self.area(place);
        self.wants_one_bed(referral) && area.is_some() && area != referral.need.kind.area()
    }

    /// Whether a new referral could not replace a direct booking of `place`.
    pub(super) fn outlasts(&self, place: Place, referral: &Referral) -> bool {
        self.is_in_other_area(referral, place)
            && (is_lesser(self.area(place), referral.need.kind.area())
                || !self.is_emergency_referral(referral))
    }

    /// Whether a bed for `new` ends the referral `old_id` in another area.
    pub(super) fn outranks(&self, id: ReferralId, new: &Referral, old_id: ReferralId) -> bool {
        let old = &self.referrals[&old_id];
        let is_tie = new.urgency() == old.urgency()
            || self.is_emergency_referral(new) && self.is_emergency_referral(old);
        let wins = match (new.urgency(), old.urgency()) {
            _ if is_tie => id > old_id,
            (Some(new), Some(old)) => new < old,
            (new, _) => new.is_some(),
        };
        wins && self.is_same_kind(new, old)
            && new.need.kind.class() != old.need.kind.class()
            && old.stage < Stage::Departed
            && !is_step_down(old, new)
    }

    /// Returns a patient's beds that are booked without a referral, elsewhere than at `origin`.
    fn direct_beds(&self, person: PersonId, origin: Option<FacilityId>) -> Vec<CommitmentId> {
        let resolve = |id| if self.people.contains_key(&id) { self.merge_target(id) } else { id };
        let origin = origin.map(|id| self.surviving_facility(id));
        let beds = self.commitments.iter().filter(|(_, bed)| {
            matches!(bed.place, Place::Bed(ward) if Some(self.services[&ward].facility) != origin)
                && bed.status == Status::Booked
                && bed.extras.referral.is_none()
                && bed.person.map(resolve) == Some(resolve(person))
        });
        beds.map(|(id, _)| *id).collect()
    }

    pub(crate) fn replace_beds_by_referral(&mut self, id: ReferralId) {
        let new = self.referrals[&id].clone();
        let Some(person) = new.person.filter(|_| self.wants_one_bed(&new)) else { return };

        for other in self.referrals_of(person) {
            let old = &self.referrals[&other];
            let is_affected =
                if other < id { is_urgent_or_placed(old) } else { old.commitment.is_some() };
            if is_affected && self.outranks(id, &new, other) {
                self.close_referral(other, CloseReason::TakenElsewhere);
            }
        }

        let origin = new.origin.map(|id| self.surviving_facility(id));
        for other in self.direct_beds(person, new.origin) {
            let bed = &self.commitments[&other];
            let sender = bed.extras.sender.map(|id| self.surviving_facility(id));
            if self.is_emergency_referral(&new)
                && (bed.author == Some(new.author) || sender.is_some() && sender == origin)
                && bed.granted_at <= new.requested
                && !is_lesser(self.area(bed.place), new.need.kind.area())
            {
                self.end_commitment(other, Ending::Cancelled);
            }
        }
    }

    /// Returns the caller's referrals and direct bookings in other areas than that of `place`.
    fn own_in_other_areas(
        &self,
        operation: &Hold,
        place: Place,
    ) -> (Vec<ReferralId>, Vec<CommitmentId>) {
        let is_checked = self.level.0 >= 13 && self.area(place).is_some();
        let Some(person) = operation.person.filter(|_| is_checked) else {
            return (Vec::new(), Vec::new());
        };

        let mut referrals = self.referrals_of(self.resolve_person(person).unwrap_or(person));
        referrals.retain(|id| {
            let referral = &self.referrals[id];
            referral.awaits_bed()
                && self.has_referred(referral)
                && self.is_in_other_area(referral, place)
        });
        let mut beds = self.direct_beds(person, self.caller.facility);
        beds.retain(|id| {
            let bed = &self.commitments[id];
            let is_own = self.author.is_some() && self.author == bed.author
                || self.works_at_sender(bed.extras.sender);
            is_own && self.area(bed.place) != self.area(place)
        });
        (referrals, beds)
    }

    fn own_holds_in_other_areas(&self, operation: &Hold, place: Place) -> Vec<CommitmentId> {
        let resolve = |id| if self.people.contains_key(&id) { self.merge_target(id) } else { id };
        let holds = self.commitments.iter().filter(|(_, bed)| {
            let is_own = self.author.is_some() && self.author == bed.author
                || self.works_at_sender(bed.extras.sender);
            is_own
                && bed.person.map(resolve) == operation.person.map(resolve)
                && (bed.status, bed.extras.referral) == (Status::Held, None)
                && bed.deadline > self.moment
                && self.area(bed.place).is_some_and(|area| Some(area) != self.area(place))
        });
        holds.map(|(id, _)| *id).collect()
    }

    /// Whether a request for `place` may replace a bed in the area `old`.
    fn can_replace(&self, operation: &Hold, place: Place, old: Option<BedArea>) -> bool {
        operation.terms == HoldOrBook::Book
            && operation.triage.is_some_and(|triage| triage <= self.emergency_threshold())
            && !is_lesser(old, self.area(place))
    }

    fn can_replace_referral(&self, operation: &Hold, place: Place, old: &Referral) -> bool {
        old.stage != Stage::Departed && self.can_replace(operation, place, old.need.kind.area())
    }

    pub(super) fn check_other_areas(
        &self,
        operation: &Hold,
        place: Place,
    ) -> Result<(), Rejection> {
        let (referrals, mut booking) = self.own_in_other_areas(operation, place);
        booking.retain(|id| {
            !self.can_replace(operation, place, self.area(self.commitments[id].place))
        });
        if self.level.0 >= 13 && operation.terms != HoldOrBook::Book {
            booking.extend(self.own_holds_in_other_areas(operation, place));
            booking.sort_unstable();
        }
        booking.truncate(32);
        if !booking.is_empty() {
            return Err(Rejection::HasAnother { booking });
        }

        for referral in referrals {
            let old = &self.referrals[&referral];
            let is_overtaken = old.urgency().is_none_or(|referred| {
                operation.terms == HoldOrBook::Book
                    && operation.triage.is_some_and(|triage| triage < referred)
            });
            let can_wait = is_overtaken && old.commitment.is_none();
            if !can_wait && !self.can_replace_referral(operation, place, old) {
                return Err(Rejection::ReferralPending { referral });
            }
        }
        Ok(())
    }

    pub(super) fn replace_beds_by_booking(
        &mut self,
        operation: &Hold,
        place: Place,
        first: CommitmentId,
    ) {
        if operation.allow_conflict == Some(true) {
            return;
        }

        let (referrals, beds) = self.own_in_other_areas(operation, place);
        for id in referrals {
            let old = &self.referrals[&id];
            if is_urgent_or_placed(old) && self.can_replace_referral(operation, place, old) {
                self.close_referral(id, CloseReason::TakenElsewhere);
            }
        }
        for id in beds.into_iter().filter(|id| *id < first) {
            self.end_commitment(id, Ending::Cancelled);
        }
    }
}

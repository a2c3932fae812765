//! Transfers that are entered twice.

use crate::model::Model;
use ledger::Rejection;
use ledger::model::{
    CloseReason, CommitmentId, FacilityId, Place, Referral, Role, Stage, Status, Triage,
};
use ledger::operations::{Hold, HoldOrBook};

impl Model {
    pub(super) fn desk_facility(&self) -> Option<FacilityId> {
        if self.level.0 >= 11 && self.author?.role == Role::Desk {
            self.caller.facility
        } else {
            None
        }
    }

    pub(super) fn works_at_sender(&self, sender: Option<FacilityId>) -> bool {
        sender.is_some_and(|id| Some(self.surviving_facility(id)) == self.caller.facility)
    }

    pub(super) fn has_referred(&self, referral: &Referral) -> bool {
        self.author == Some(referral.author) || self.works_at_sender(referral.origin)
    }

    pub(super) fn check_own_referrals(
        &self,
        operation: &Hold,
        is_selected: impl Fn(&Referral) -> bool,
    ) -> Result<(), Rejection> {
        let Some(person) = operation.person else { return Ok(()) };
        for referral in self.referrals_of(self.resolve_person(person).unwrap_or(person)) {
            let record = &self.referrals[&referral];
            if record.awaits_bed() && self.has_referred(record) && is_selected(record) {
                return Err(Rejection::ReferralPending { referral });
            }
        }
        Ok(())
    }

    /// Rejects a new referral that one of its sender's direct bookings already serves.
    pub(crate) fn check_direct_beds(&self, referral: &Referral) -> Result<(), Rejection> {
        if self.level.0 < 11 || referral.person.is_none() {
            return Ok(());
        }

        let resolve = |id| if self.people.contains_key(&id) { self.merge_target(id) } else { id };
        let origin = referral.origin.map(|id| self.surviving_facility(id));
        let beds = self.commitments.iter().filter(|(id, bed)| {
            let Place::Bed(ward) = bed.place else { return false };
            let is_own = self.author == bed.author || self.works_at_sender(bed.extras.sender);
            let is_awaited = bed.status == Status::Booked && !bed.overdue;
            bed.person.map(resolve) == referral.person
                && is_own
                && is_awaited
                && bed.extras.referral.is_none()
                && origin != Some(self.services[&ward].facility)
                && (self.admits(ward, &referral.need) || self.outlasts(bed.place, referral))
                && self.booking_alert(**id).is_none()
                && !self.excludes_corrected_age(**id)
        });
        let booking: Vec<_> = beds.map(|(id, _)| *id).take(32).collect();
        if booking.is_empty() { Ok(()) } else { Err(Rejection::HasAnother { booking }) }
    }

    /// Rejects the confirmation of a bed that its sender's later referral or booking supersedes.
    pub(super) fn check_not_superseded(&self, id: CommitmentId) -> Result<(), Rejection> {
        let hold = &self.commitments[&id];
        let Some(person) = hold.person else { return Ok(()) };
        if self.level.0 < 11 || hold.extras.referral.is_some() {
            return Ok(());
        }

        let sender = hold.extras.sender.map(|id| self.surviving_facility(id));
        for referral in self.referrals_of(self.resolve_person(person).unwrap_or(person)) {
            let record = &self.referrals[&referral];
            let is_own = hold.author == Some(record.author)
                || record.origin.is_some_and(|id| Some(self.surviving_facility(id)) == sender);
            if is_own
                && record.awaits_bed()
                && hold.granted_at < record.requested
                && (self.place_class(hold.place) == Some(record.need.kind.class())
                    || self.is_in_other_area(record, hold.place))
            {
                return Err(Rejection::ReferralPending { referral });
            }
        }

        let resolve = |id| if self.people.contains_key(&id) { self.merge_target(id) } else { id };
        let later = self.commitments.iter().filter(|(other, bed)| {
            let is_own = hold.author.is_some() && hold.author == bed.author
                || bed.extras.sender.is_some_and(|id| Some(self.surviving_facility(id)) == sender);
            **other > id
                && is_own
                && bed.person.map(resolve) == Some(resolve(person))
                && matches!((bed.place, bed.status), (Place::Bed(_), Status::Booked))
                && bed.extras.referral.is_none()
                && (self.place_class(bed.place) == self.place_class(hold.place)
                    || self.level.0 >= 13 && matches!(hold.place, Place::Bed(_)))
        });
        let booking: Vec<_> = later.map(|(id, _)| *id).take(32).collect();
        if booking.is_empty() { Ok(()) } else { Err(Rejection::HasAnother { booking }) }
    }

    /// Closes the sender's urgent searches that a direct booking of `place` serves.
    pub(super) fn close_overtaken_referrals(&mut self, operation: &Hold, place: Place) {
        let (Some(person), Place::Bed(ward)) = (operation.person, place) else { return };
        let is_triaged_booking = operation.terms == HoldOrBook::Book && operation.triage.is_some();
        if self.level.0 < 11 || !is_triaged_booking || operation.allow_conflict == Some(true) {
            return;
        }

        let mut overtaken = self.referrals_of(self.resolve_person(person).unwrap_or(person));
        overtaken.retain(|id| {
            let referral = &self.referrals[id];
            let origin = referral.origin.map(|id| self.surviving_facility(id));
            referral.stage < Stage::Accepted
                && matches!(referral.urgency(), Some(Triage::Red | Triage::Orange | Triage::Yellow))
                && referral.incident().is_none()
                && self.has_referred(referral)
                && origin != Some(self.services[&ward].facility)
                && self.admits(ward, &referral.need)
        });
        for id in overtaken {
            self.close_referral(id, CloseReason::TakenElsewhere);
        }
    }

    pub(super) fn check_second_bed(&self, operation: &Hold, place: Place) -> Result<(), Rejection> {
        let (Some(person), Place::Bed(_)) = (operation.person, place) else { return Ok(()) };
        if self.level.0 < 11 || operation.allow_conflict == Some(true) {
            return Ok(());
        }

        let resolve = |id| if self.people.contains_key(&id) { self.merge_target(id) } else { id };
        let beds = self.commitments.iter().filter(|(_, bed)| {
            bed.status.is_live()
                && matches!(bed.place, Place::Bed(_))
                && bed.person.map(resolve) == Some(resolve(person))
        });
        let repeated = beds.filter(|(_, bed)| {
            if operation.agreed.is_some() {
                return bed.status != Status::Held || bed.deadline > self.moment;
            }
            let is_booking = operation.terms == HoldOrBook::Book;
            if self.level.0 < 13
                && is_booking
                && bed.extras.referral.is_none()
                && bed.author == self.author
            {
                return false;
            }
            let is_own = match bed.extras.referral.and_then(|id| self.referrals.get(&id)) {
                Some(referral) => self.has_referred(referral),
                None => {
                    self.author.is_some() && self.author == bed.author
                        || self.works_at_sender(bed.extras.sender)
                }
            };
            bed.status != Status::Held && bed.place == place
                || bed.status == Status::Booked && is_own && self.conflicts(bed.place, place)
        });
        let booking: Vec<_> = repeated.map(|(id, _)| *id).take(32).collect();
        if !booking.is_empty() {
            return Err(Rejection::HasAnother { booking });
        }

        self.check_own_referrals(operation, |referral| {
            let Some(referred) = referral.urgency() else { return false };
            let is_more_urgent = operation.triage.is_some_and(|triage| triage < referred);
            !(is_more_urgent && operation.terms == HoldOrBook::Book)
                && self.place_class(place) == Some(referral.need.kind.class())
        })?;
        self.check_other_areas(operation, place)
    }
}

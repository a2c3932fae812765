//! Stops a transfer that is entered twice from taking two beds, whatever its triage level.
//!
//! Anyone who knows a patient's number can declare an emergency for them. Another sender's bed
//! therefore stops an emergency only in the same ward, or if the transfer is entered afterwards.

use super::hold::{Hold, HoldOrBook};
use crate::limits::LISTED_CONFLICTS_MAX;
use crate::model::{
    Author, CloseReason, Commitment, CommitmentId, FacilityId, Feature, PersonId, Place, Referral,
    Stage, Status, Triage,
};
use crate::rejection::Rejection;
use crate::state::ApplyContext;
use alloc::vec::Vec;

impl Hold {
    /// Rejects an agreed transfer while its sender's referral could take another bed.
    /// `allow_conflict` does not lift this, because it stands for the bed that the patient left.
    pub(super) fn check_agreed_transfer(
        &self,
        context: &ApplyContext<'_>,
    ) -> Result<(), Rejection> {
        match (self.agreed.0, self.person) {
            (Some(_), Some(person)) => check_no_own_referral(context, person, |_| true),
            _ => Ok(()),
        }
    }

    /// Rejects the chosen `place` if it repeats a bed or a referral that the patient has.
    pub(super) fn check_no_second_bed(
        &self,
        context: &ApplyContext<'_>,
        place: Place,
    ) -> Result<(), Rejection> {
        let state = &*context.state;
        let (Place::Bed(_), Some(person)) = (place, self.person) else { return Ok(()) };
        if self.allow_conflict.0 == Some(true) || !state.level.supports(Feature::DirectTransfers) {
            return Ok(());
        }

        let class_of = |place| state.service_of(place).map(|(_, ward)| ward.profile.kind.class());
        let is_own = |bed: &Commitment| match bed
            .referral()
            .and_then(|id| state.referrals.records.get(id.0))
        {
            Some(referral) => context.is_sender(Some(referral.author), referral.origin),
            None => context.is_sender(bed.author, bed.sender()),
        };
        let is_booking = self.terms == HoldOrBook::Book;
        let is_repeated = |bed: &Commitment| match (bed.place, bed.status) {
            (Place::Slot(_), _) => false,
            (_, Status::Held) => self.agreed.0.is_some() && bed.deadline > context.moment,
            _ if self.agreed.0.is_some() => true,
            // Released clients may repeat their own emergency booking, and get both beds listed.
            _ if is_booking && bed.referral().is_none() && bed.author == context.author => false,
            _ if bed.place == place => true,
            (other, status) => {
                status == Status::Booked && class_of(other) == class_of(place) && is_own(bed)
            }
        };
        let repeated = state
            .live_commitments_of_person(person)
            .filter(|id| state.commitments.get(id.0).is_some_and(is_repeated));
        check_no_beds(repeated.collect())?;

        // A referral that has no bed yet must not delay the booking of a more urgent patient.
        let urgency = self.triage.filter(|_| is_booking).unwrap_or(Triage::Blue);
        check_no_own_referral(context, person, |referral| {
            Ok(referral.need.kind.class()) == class_of(place)
                && referral.urgency().is_some_and(|referred| referred <= urgency)
        })
    }

    /// Closes the sender's less urgent referrals that would go on to find a second bed like the
    /// one just booked. A green or blue referral is planned care, which is a need of its own.
    pub(super) fn close_overtaken_referrals(&self, context: &mut ApplyContext<'_>, place: Place) {
        let (Place::Bed(ward), Some(person), Some(_)) = (place, self.person, self.triage) else {
            return;
        };
        let state = &*context.state;
        if self.terms != HoldOrBook::Book
            || self.allow_conflict.0 == Some(true)
            || !state.level.supports(Feature::DirectTransfers)
        {
            return;
        }

        let person = state.people.person(person).map_or(person, |(current, _)| current);
        let overtaken = state.referrals.open_referrals_of(person).filter(|(_, referral)| {
            let origin = referral.origin.map(|id| state.surviving_facility(id));
            referral.stage < Stage::Accepted
                && referral.urgency().is_some_and(|triage| triage <= Triage::Yellow)
                && referral.incident().is_none()
                && context.is_sender(Some(referral.author), referral.origin)
                && context.facility_of_service(ward) != origin
                && state.ward_suits(ward, &referral.need)
        });
        for id in overtaken.map(|(id, _)| id).collect::<Vec<_>>() {
            context.close_referral(id, CloseReason::TakenElsewhere);
        }
    }
}

impl ApplyContext<'_> {
    /// Rejects a new referral if its sender has directly booked a bed that still awaits the patient
    /// and meets the need. A bed at the referring facility is the one that the patient is leaving.
    pub(crate) fn check_no_direct_bed(&self, referral: &Referral) -> Result<(), Rejection> {
        let state = &*self.state;
        let Some(person) = referral.person else { return Ok(()) };
        if !state.level.supports(Feature::DirectTransfers) {
            return Ok(());
        }

        let origin = referral.origin.map(|id| state.surviving_facility(id));
        let serves = |id: &CommitmentId| {
            let Some(bed) = state.commitments.get(id.0) else { return false };
            let Place::Bed(ward) = bed.place else { return false };
            bed.status == Status::Booked
                && !bed.overdue
                && bed.referral().is_none()
                && self.is_sender(bed.author, bed.sender())
                && self.facility_of_service(ward) != origin
                && state.ward_suits(ward, &referral.need)
                && state.bed_alert(*id).is_none()
        };
        check_no_beds(state.live_commitments_of_person(person).filter(serves).collect())
    }

    /// Rejects the confirmation of a held bed if its sender has since referred or booked the
    /// patient for the same kind of bed. A hold stops neither, and a colleague may not know of it.
    pub(super) fn check_not_superseded(&self, id: CommitmentId) -> Result<(), Rejection> {
        let state = &*self.state;
        let hold = state.find_commitment(id)?;
        let (Place::Bed(_), Some(person)) = (hold.place, hold.person) else { return Ok(()) };
        if hold.referral().is_some() || !state.level.supports(Feature::DirectTransfers) {
            return Ok(());
        }

        let (_, ward) = state.service_of(hold.place)?;
        let surviving = |id| state.surviving_facility(id);
        let sender = hold.sender().map(surviving);
        let class = ward.profile.kind.class();
        let is_same_sender = |author: Option<Author>, origin: Option<FacilityId>| {
            author.is_some() && author == hold.author
                || sender.is_some() && sender == origin.map(surviving)
        };
        check_no_referral(self, person, |referral| {
            is_same_sender(Some(referral.author), referral.origin)
                && referral.requested > hold.granted
                && referral.need.kind.class() == class
        })?;

        let supersedes = |bed: &Commitment| {
            bed.status == Status::Booked
                && bed.referral().is_none()
                && is_same_sender(bed.author, bed.sender())
                && state.service_of(bed.place).is_ok_and(|(_, it)| it.profile.kind.class() == class)
        };
        let later = state
            .live_commitments_of_person(person)
            .filter(|other| *other > id && state.commitments.get(other.0).is_some_and(supersedes));
        check_no_beds(later.collect())
    }
}

fn check_no_beds(mut booking: Vec<CommitmentId>) -> Result<(), Rejection> {
    if booking.is_empty() {
        return Ok(());
    }

    booking.sort_unstable();
    booking.truncate(LISTED_CONFLICTS_MAX);
    Err(Rejection::HasAnother { booking })
}

fn check_no_own_referral(
    context: &ApplyContext<'_>,
    person: PersonId,
    is_same_need: impl Fn(&Referral) -> bool,
) -> Result<(), Rejection> {
    check_no_referral(context, person, |referral| {
        context.is_sender(Some(referral.author), referral.origin) && is_same_need(referral)
    })
}

fn check_no_referral(
    context: &ApplyContext<'_>,
    person: PersonId,
    is_selected: impl Fn(&Referral) -> bool,
) -> Result<(), Rejection> {
    let state = &*context.state;
    let person = state.people.person(person).map_or(person, |(current, _)| current);
    let mut open = state.referrals.open_referrals_of(person);
    let pending = open.find(|(_, referral)| referral.awaits_bed() && is_selected(referral));
    pending.map_or(Ok(()), |(referral, _)| Err(Rejection::ReferralPending { referral }))
}

//! Stops a transfer that is entered twice from taking two beds, whatever its triage level. An
//! emergency's booking in another area replaces the sender's earlier bed instead.
//!
//! Anyone who knows a patient's number can declare an emergency for them. Another sender's bed
//! therefore stops an emergency only in the same ward, or if the transfer is entered afterwards.

use super::hold::{Hold, HoldOrBook};
use crate::limits::LISTED_CONFLICTS_MAX;
use crate::model::{
    Author, BedArea, CloseReason, Commitment, CommitmentId, FacilityId, Feature, PersonId, Place,
    Referral, ReferralId, ServiceKind, Stage, Status, Triage,
};
use crate::rejection::Rejection;
use crate::state::ApplyContext;
use alloc::vec::Vec;

/// The sender's referrals and direct bookings for one patient in other areas than a new bed's.
#[derive(Default)]
struct OtherAreas<'a> {
    referrals: Vec<(ReferralId, &'a Referral)>,
    bookings: Vec<(CommitmentId, BedArea)>,
}

impl Hold {
    /// Rejects an agreed transfer while its sender's referral could take another bed.
    /// `allow_conflict` does not lift this, because it stands for the bed that the patient left.
    pub(super) fn check_agreed_transfer(
        &self,
        context: &ApplyContext<'_>,
    ) -> Result<(), Rejection> {
        match (self.agreed, self.person) {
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
        if self.allow_conflict == Some(true) || !state.level.supports(Feature::DirectTransfers) {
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
        let may_repeat = is_booking && !state.level.supports(Feature::OneBed);
        let is_repeated = |bed: &Commitment| match (bed.place, bed.status) {
            (Place::Slot(_), _) => false,
            (_, Status::Held) => self.agreed.is_some() && bed.deadline > context.moment,
            _ if self.agreed.is_some() => true,
            _ if may_repeat && bed.referral().is_none() && bed.author == context.author => false,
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
        })?;
        self.check_other_areas(context, place, urgency)
    }

    /// Rejects a bed if its sender has one in another area that it cannot replace, or is searching
    /// for one as urgently.
    fn check_other_areas(
        &self,
        context: &ApplyContext<'_>,
        place: Place,
        urgency: Triage,
    ) -> Result<(), Rejection> {
        let Some(area) = area_of(context, place) else { return Ok(()) };
        let others = self.other_areas(context, area);
        let is_emergency = self.books_emergency(context);

        let kept = others
            .bookings
            .iter()
            .filter(|(_, other)| !is_emergency || other.includes_care_of(area));
        let held = self.held_in_other_areas(context, area);
        check_no_beds(kept.map(|(id, _)| *id).chain(held).collect())?;

        let pending = others.referrals.iter().find(|(_, referral)| {
            let is_as_urgent = referral.urgency().is_some_and(|referred| referred <= urgency);
            (referral.commitment.is_some() || is_as_urgent)
                && !(is_emergency && referral.can_give_way_to(area))
        });
        pending.map_or(Ok(()), |&(referral, _)| Err(Rejection::ReferralPending { referral }))
    }

    /// For a hold, returns its sender's held beds in other areas. Both could be confirmed, whereas
    /// a booking supersedes them.
    fn held_in_other_areas(&self, context: &ApplyContext<'_>, area: BedArea) -> Vec<CommitmentId> {
        let state = &*context.state;
        let Some(person) = self.person else { return Vec::new() };
        if self.terms == HoldOrBook::Book || !state.level.supports(Feature::OneBed) {
            return Vec::new();
        }

        let is_held = |bed: &Commitment| {
            bed.status == Status::Held
                && bed.deadline > context.moment
                && bed.referral().is_none()
                && area_of(context, bed.place).is_some_and(|other| other != area)
                && context.is_sender(bed.author, bed.sender())
        };
        state
            .live_commitments_of_person(person)
            .filter(|id| state.commitments.get(id.0).is_some_and(is_held))
            .collect()
    }

    /// Ends the sender's earlier beds and urgent searches in other areas than the emergency's bed
    /// that was just booked as part of the group `first`.
    pub(super) fn replace_other_areas(
        &self,
        context: &mut ApplyContext<'_>,
        place: Place,
        first: CommitmentId,
    ) {
        let Some(area) = area_of(context, place) else { return };
        if !self.books_emergency(context) || self.allow_conflict == Some(true) {
            return;
        }

        let others = self.other_areas(context, area);
        let referrals = others
            .referrals
            .iter()
            .filter(|(_, referral)| referral.can_give_way_to(area) && !referral.is_planned_search())
            .map(|(id, _)| *id)
            .collect();
        let bookings = others.bookings.iter().map(|(id, _)| *id).filter(|id| *id < first).collect();
        context.end_replaced(referrals, bookings);
    }

    fn books_emergency(&self, context: &ApplyContext<'_>) -> bool {
        self.terms == HoldOrBook::Book
            && self.triage.is_some_and(|triage| context.state.is_emergency(triage))
    }

    fn other_areas<'a>(&self, context: &'a ApplyContext<'_>, area: BedArea) -> OtherAreas<'a> {
        let state = &*context.state;
        let Some(person) = self.person.filter(|_| state.level.supports(Feature::OneBed)) else {
            return OtherAreas::default();
        };

        let person = state.people.person(person).map_or(person, |(current, _)| current);
        let referrals = state.referrals.open_referrals_of(person).filter(|(_, referral)| {
            referral.awaits_bed()
                && state.is_alternative_to(referral, area)
                && context.is_sender(Some(referral.author), referral.origin)
        });
        let bookings = state
            .awaited_direct_beds(person, context.caller.facility)
            .into_iter()
            .filter(|(_, bed, other)| *other != area && context.is_sender(bed.author, bed.sender()))
            .map(|(id, _, other)| (id, other));
        OtherAreas { referrals: referrals.collect(), bookings: bookings.collect() }
    }

    /// Closes the sender's less urgent referrals that would go on to find a second bed like the
    /// one just booked. A green or blue referral is planned care, which is a need of its own.
    pub(super) fn close_overtaken_referrals(&self, context: &mut ApplyContext<'_>, place: Place) {
        let (Place::Bed(ward), Some(person), Some(_)) = (place, self.person, self.triage) else {
            return;
        };
        let state = &*context.state;
        if self.terms != HoldOrBook::Book
            || self.allow_conflict == Some(true)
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
    /// and meets the need, or one in another area that the referral cannot replace. A bed at the
    /// referring facility is the one that the patient is leaving.
    pub(crate) fn check_no_direct_bed(&self, referral: &Referral) -> Result<(), Rejection> {
        let state = &*self.state;
        let Some(person) = referral.person else { return Ok(()) };
        if !state.level.supports(Feature::DirectTransfers) {
            return Ok(());
        }

        let origin = referral.origin.map(|id| state.surviving_facility(id));
        let stays = |place| {
            area_of(self, place).zip(referral.need.kind.area()).is_some_and(|(booked, needed)| {
                state.is_alternative_to(referral, booked)
                    && (!state.is_emergency_referral(referral) || booked.includes_care_of(needed))
            })
        };
        let serves = |id: &CommitmentId| {
            let Some(bed) = state.commitments.get(id.0) else { return false };
            let Place::Bed(ward) = bed.place else { return false };
            bed.status == Status::Booked
                && !bed.overdue
                && bed.referral().is_none()
                && self.is_sender(bed.author, bed.sender())
                && self.facility_of_service(ward) != origin
                && (state.ward_suits(ward, &referral.need) || stays(bed.place))
                && state.bed_alert(*id).is_none()
        };
        check_no_beds(state.live_commitments_of_person(person).filter(serves).collect())
    }

    /// Rejects the confirmation of a held bed if its sender has since referred or booked the
    /// patient for a bed. A hold stops neither, and a colleague may not know of it.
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
        let area = area_of(self, hold.place);
        let is_same_sender = |author: Option<Author>, origin: Option<FacilityId>| {
            author.is_some() && author == hold.author
                || sender.is_some() && sender == origin.map(surviving)
        };
        check_no_referral(self, person, |referral| {
            is_same_sender(Some(referral.author), referral.origin)
                && referral.requested > hold.granted
                && (referral.need.kind.class() == class
                    || area.is_some_and(|area| state.is_alternative_to(referral, area)))
        })?;

        let is_same_kind = |place| {
            area_of(self, place)
                .is_some_and(|other| Some(other) == area || state.level.supports(Feature::OneBed))
        };
        let supersedes = |bed: &Commitment| {
            bed.status == Status::Booked
                && bed.referral().is_none()
                && is_same_sender(bed.author, bed.sender())
                && is_same_kind(bed.place)
        };
        let later = state
            .live_commitments_of_person(person)
            .filter(|other| *other > id && state.commitments.get(other.0).is_some_and(supersedes));
        check_no_beds(later.collect())
    }
}

fn area_of(context: &ApplyContext<'_>, place: Place) -> Option<BedArea> {
    match context.state.service_of(place).ok()?.1.profile.kind {
        ServiceKind::Bed(bed) => Some(bed.area),
        ServiceKind::Outpatient(_) | ServiceKind::Teleconsultation(_) => None,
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

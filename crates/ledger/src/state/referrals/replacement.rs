//! A patient whose need changes before they leave gets the new bed instead of the earlier one.
//!
//! The earlier bed is released by the commit that books the new one, so the patient always has one.
//! Intensive care is never replaced by lesser care, and only staff can turn an ambulance.

use crate::model::{
    BedArea, CloseReason, Commitment, CommitmentId, Ending, FacilityId, Feature, PersonId, Place,
    Referral, ReferralId, ServiceKind, Stage, Status, Triage,
};
use crate::state::{ApplyContext, State};
use alloc::vec::Vec;
use core::cmp::Reverse;

impl Referral {
    /// Whether `other` is for intensive care, and this referral for lesser care.
    pub(crate) fn asks_less_than(&self, other: &Self) -> bool {
        let areas = self.need.kind.area().zip(other.need.kind.area());
        areas.is_some_and(|(own, other)| other.includes_care_of(own))
    }

    /// Whether a bed in `area` can take the place of this referral.
    pub(crate) fn can_give_way_to(&self, area: BedArea) -> bool {
        self.stage < Stage::Departed
            && self.need.kind.area().is_some_and(|own| !own.includes_care_of(area))
    }

    /// Whether it is planned care that has no place yet, which is a need of its own.
    pub(crate) fn is_planned_search(&self) -> bool {
        self.commitment.is_none() && self.urgency() >= Some(Triage::Green)
    }
}

impl State {
    /// Whether two referrals of one sender are for beds in different areas, of which the patient
    /// needs only one.
    pub fn are_alternatives(&self, one: &Referral, other: &Referral) -> bool {
        other.need.kind.area().is_some_and(|area| self.is_alternative_to(one, area))
            && other.additional.is_none()
            && self.has_same_sender(one, other)
    }

    /// Whether the patient needs only one of a referral's bed and a bed in `area`, which differs.
    pub fn is_alternative_to(&self, referral: &Referral, area: BedArea) -> bool {
        self.level.supports(Feature::OneBed)
            && referral.need.kind.area().is_some_and(|own| own != area)
            && referral.additional.is_none()
            && referral.incident().is_none()
    }

    /// Whether the bed of `new` replaces the alternative `old`. The more urgent referral prevails,
    /// and otherwise the later one. All emergencies count as equally urgent.
    pub fn replaces(&self, new: (ReferralId, &Referral), old: (ReferralId, &Referral)) -> bool {
        let rank = |(id, referral): (ReferralId, &Referral)| {
            let urgency = referral.urgency().map(|triage| triage.max(self.emergency_threshold()));
            (urgency.map(Reverse), id)
        };
        self.are_alternatives(new.1, old.1)
            && new.1.need.kind.area().is_some_and(|area| old.1.can_give_way_to(area))
            && rank(new) > rank(old)
    }

    /// Returns the beds without a referral that await a patient, oldest first, with their areas. A
    /// bed at `origin` is the one that the patient is leaving.
    pub fn awaited_direct_beds(
        &self,
        person: PersonId,
        origin: Option<FacilityId>,
    ) -> Vec<(CommitmentId, &Commitment, BedArea)> {
        let origin = origin.map(|id| self.surviving_facility(id));
        let beds = self.live_commitments_of_person(person).filter_map(|id| {
            let bed = self.commitments.get(id.0)?;
            let Place::Bed(ward) = bed.place else { return None };
            let ward = self.services.get(ward.0.into())?;
            let ServiceKind::Bed(kind) = ward.profile.kind else { return None };

            let is_awaited = bed.status == Status::Booked && bed.referral().is_none();
            (is_awaited && Some(ward.facility) != origin).then_some((id, bed, kind.area))
        });
        let mut beds: Vec<_> = beds.collect();
        beds.sort_unstable_by_key(|(id, ..)| *id);
        beds
    }

    /// Returns the direct bookings that an emergency referral's bed replaces: those that its sender
    /// made before it.
    fn replaced_direct_beds(&self, referral: &Referral) -> Vec<CommitmentId> {
        let (Some(person), Some(needed)) = (referral.person, referral.need.kind.area()) else {
            return Vec::new();
        };
        if !self.is_emergency_referral(referral)
            || referral.additional.is_some()
            || referral.incident().is_some()
        {
            return Vec::new();
        }

        let origin = referral.origin.map(|id| self.surviving_facility(id));
        let is_own = |bed: &Commitment| {
            bed.author == Some(referral.author)
                || bed.sender().is_some_and(|at| Some(self.surviving_facility(at)) == origin)
        };
        self.awaited_direct_beds(person, referral.origin)
            .into_iter()
            .filter(|(_, bed, area)| {
                is_own(bed) && bed.granted <= referral.requested && !area.includes_care_of(needed)
            })
            .map(|(id, ..)| id)
            .collect()
    }
}

impl ApplyContext<'_> {
    /// Ends the referrals and direct bookings that the new bed of the referral `id` replaces.
    pub fn end_beds_replaced_by(&mut self, id: ReferralId) {
        let state = &*self.state;
        let Some(referral) = state.referrals.records.get(id.0) else { return };
        if !state.level.supports(Feature::OneBed) {
            return;
        }

        let replaced = state.referrals_of_same_kind(id, referral).filter(|&(other_id, other)| {
            let is_outdated = other_id < id && !other.is_planned_search();
            state.replaces((id, referral), (other_id, other))
                && (is_outdated || other.commitment.is_some())
        });
        let referrals = replaced.map(|(other, _)| other).collect();
        let bookings = state.replaced_direct_beds(referral);
        self.end_replaced(referrals, bookings);
    }

    /// Closes referrals and cancels bookings, which tells their wards.
    pub fn end_replaced(&mut self, referrals: Vec<ReferralId>, bookings: Vec<CommitmentId>) {
        for id in referrals {
            self.close_referral(id, CloseReason::TakenElsewhere);
        }
        for id in bookings {
            self.end_commitment(id, Ending::Cancelled);
        }
    }
}

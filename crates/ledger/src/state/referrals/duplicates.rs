//! Several referrals of one patient for the same kind of place.
//!
//! Anyone who knows a patient's number can declare an emergency for them. A referral therefore
//! changes only those of its own *sender*: the same referring facility or the same author.

use crate::model::{
    CloseReason, Feature, Moment, Need, PersonId, Referral, ReferralId, ServiceId, ServiceKind,
    Stage, Triage,
};
use crate::state::{ApplyContext, State};
use alloc::vec::Vec;
use core::cmp::Reverse;

impl State {
    /// Returns the patient's other referrals for the same kind of place, where the patient has not
    /// arrived yet, oldest first. One sender's beds are of the same kind, whatever their areas. An
    /// incident's referral is unrelated to any other, because its patient may have been
    /// misidentified.
    pub fn referrals_of_same_kind<'a, 'b>(
        &'a self,
        id: ReferralId,
        referral: &'b Referral,
    ) -> impl Iterator<Item = (ReferralId, &'a Referral)> + use<'a, 'b> {
        let class = referral.need.kind.class();
        let patient = if referral.incident().is_some() { None } else { referral.person };
        let open = patient
            .into_iter()
            .flat_map(|person| self.referrals.open_referrals_of(person))
            .filter(|(_, record)| record.incident().is_none());
        open.filter(move |(other, record)| {
            *other != id
                && record.stage < Stage::Arrived
                && (record.need.kind.class() == class || self.are_alternatives(referral, record))
        })
    }

    /// Returns those of `referrals_of_same_kind` for which `is_selected(referral, other)` holds.
    pub fn select_related(
        &self,
        id: ReferralId,
        is_selected: impl Fn(&Referral, &Referral) -> bool,
    ) -> Vec<ReferralId> {
        let Some(referral) = self.referrals.records.get(id.0) else { return Vec::new() };
        let others = self.referrals_of_same_kind(id, referral);
        others.filter(|(_, other)| is_selected(referral, other)).map(|(other, _)| other).collect()
    }

    /// Whether the rules for duplicate emergencies apply to this referral.
    pub fn is_bed_emergency(&self, referral: &Referral) -> bool {
        self.level.supports(Feature::DuplicateReferrals)
            && referral.awaits_bed()
            && self.is_emergency_referral(referral)
    }

    pub fn has_same_origin(&self, one: &Referral, other: &Referral) -> bool {
        let origins = one.origin.zip(other.origin);
        origins.is_some_and(|(a, b)| self.surviving_facility(a) == self.surviving_facility(b))
    }

    pub fn has_same_sender(&self, one: &Referral, other: &Referral) -> bool {
        one.author == other.author || self.has_same_origin(one, other)
    }

    /// Whether a ward provides the needed care and admits the patient.
    pub fn ward_suits(&self, ward: ServiceId, need: &Need) -> bool {
        let service = self.services.get(ward.0.into());
        self.meets_need(ward, need)
            && self.has_capabilities(ward, need)
            && service.is_some_and(|ward| need.suits_intake(ward.intake))
    }

    /// Whether a ward can receive a referral's patient, whatever its hospital's capabilities.
    pub fn can_receive(&self, ward: ServiceId, referral: &Referral) -> bool {
        if !self.level.supports(Feature::WardTable) {
            return self.ward_suits(ward, &referral.need.without_capabilities());
        }

        let is_emergency = referral.urgency().is_some_and(|triage| self.is_emergency(triage));
        let (Some(patient), Some(service), Some((_, facility))) = (
            referral.need.patient(is_emergency),
            self.services.get(ward.0.into()),
            self.facility_of_ward(ward),
        ) else {
            return false;
        };
        let ServiceKind::Bed(bed) = service.profile.kind else { return false };

        patient.can_be_received_in(bed, facility.profile.level)
            && referral.need.suits_intake(service.intake)
    }

    /// Whether the bed that is booked for `booked` would also do for `other`.
    pub fn bed_serves(&self, booked: &Referral, other: &Referral) -> bool {
        let Some(ward) = self.destination(booked) else { return false };
        let facility = self.services.get(ward.0.into()).map(|service| service.facility);
        let is_sent_on = other.origin == facility && !self.has_same_origin(booked, other);
        let need = other.need.with_requirements_of(&booked.need);
        !is_sent_on && (need.requires_same_as(&booked.need) || self.ward_suits(ward, &need))
    }

    /// Returns the open referral that `request`, which is not stored yet, repeats.
    /// `has_nearer_bed` is whether the request comes with a bed to book instead.
    pub fn repeated_referral(
        &self,
        request: &Referral,
        has_nearer_bed: bool,
        now: Moment,
    ) -> Option<ReferralId> {
        if !self.is_bed_emergency(request) {
            return None;
        }
        let is_repeated = |first: &Referral| {
            let has_moved = first.need.near != request.need.near;
            if !first.stage.is_on_the_way() {
                return first.stage == Stage::Searching
                    && !has_moved
                    && !request.asks_less_than(first);
            }
            let may_be_too_far = has_moved || !first.was_booked_in_emergency();
            let is_outdated = first.is_overdue(now) || may_be_too_far && has_nearer_bed;
            !is_outdated && self.bed_serves(first, request)
        };
        self.referrals_of_same_kind(ReferralId(self.referrals.next), request)
            .filter(|(_, first)| self.is_bed_emergency(first))
            .find(|(_, first)| self.has_same_sender(first, request) && is_repeated(first))
            .map(|(id, _)| id)
    }

    /// Whether another emergency referral of the same facility is further along and meets this
    /// one's need. A departed patient's referral is never redundant.
    fn is_redundant(&self, id: ReferralId, now: Moment) -> bool {
        let Some(referral) = self.referrals.records.get(id.0) else { return false };
        if !self.is_bed_emergency(referral) || referral.stage == Stage::Departed {
            return false;
        }
        let rank = |id, record: &Referral| (Reverse(record.stage), record.queue_priority(), id);
        self.referrals_of_same_kind(id, referral).any(|(other_id, other)| {
            self.is_bed_emergency(other)
                && self.has_same_origin(other, referral)
                && rank(other_id, other) < rank(id, referral)
                && !other.is_overdue(now)
                && other.pending_booking().is_none_or(|bed| self.bed_alert(bed).is_none())
                && (other.need.requires_same_as(&referral.need) || self.bed_serves(other, referral))
        })
    }
}

impl ApplyContext<'_> {
    /// Closes the sender's emergency searches that the new referral `id` replaces. A referral with
    /// a place keeps it until the new one has its own.
    pub fn close_replaced_searches(&mut self, id: ReferralId) {
        let state = &*self.state;
        let replaced = state.select_related(id, |new, other| {
            state.is_bed_emergency(new)
                && state.is_bed_emergency(other)
                && state.has_same_sender(new, other)
                && other.commitment.is_none()
                && !new.asks_less_than(other)
        });
        for other in replaced {
            self.close_referral(other, CloseReason::TakenElsewhere);
        }
    }

    /// After the referral `id` was closed because its patient needs no place, closes its sender's
    /// searches for the same kind of place. Planned care is a need of its own, so a green or blue
    /// referral outlives a more urgent one.
    pub fn close_needless_searches(&mut self, id: ReferralId, reason: CloseReason) {
        let state = &*self.state;
        if !state.level.supports(Feature::DuplicateReferrals) {
            return;
        }
        let needless = state.select_related(id, |closed, other| {
            state.has_same_sender(closed, other)
                && other.stage < Stage::Accepted
                && other.urgency() <= closed.urgency().max(Some(Triage::Yellow))
        });
        for other in needless {
            self.close_referral(other, reason);
        }
    }

    /// Withdraws the duplicates that a merge or a new triage level revealed. If the patient is
    /// left with two beds, the earlier referral is escalated.
    pub fn resolve_duplicate_referrals(&mut self, person: PersonId) {
        let open: Vec<ReferralId> =
            self.state.referrals.open_referrals_of(person).map(|(id, _)| id).collect();
        for id in &open {
            if self.state.is_redundant(*id, self.moment) {
                self.close_referral(*id, CloseReason::Withdrawn);
            }
        }
        for id in open {
            self.review_alert(id);
        }
    }
}

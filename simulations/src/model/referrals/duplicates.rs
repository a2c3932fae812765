//! A second referral of one patient for the same kind of place.

use crate::model::Model;
use crate::model::bookings::one_bed::is_step_down;
use ledger::Done;
use ledger::model::{CloseReason, PersonId, Referral, ReferralId, Stage, Triage};
use ledger::operations::InitialOffering;
use std::sync::Arc;

impl Model {
    /// Returns the patient's referrals for this kind of place that precede an arrival.
    pub(super) fn same_kind(&self, referral: &Referral) -> Vec<ReferralId> {
        let mut all = referral.person.map_or_else(Vec::new, |person| self.referrals_of(person));
        all.retain(|id| {
            let other = &self.referrals[id];
            other.stage <= Stage::Departed && self.is_same_kind(referral, other)
        });
        all
    }

    pub(crate) fn is_bed_emergency(&self, referral: &Referral) -> bool {
        self.level.0 >= 10 && referral.awaits_bed() && self.is_emergency_referral(referral)
    }

    pub(super) fn same_origin(&self, one: &Referral, other: &Referral) -> bool {
        let origin = |referral: &Referral| referral.origin.map(|id| self.resolve_facility(id));
        one.origin.is_some() && origin(one) == origin(other)
    }

    pub(crate) fn same_sender(&self, one: &Referral, other: &Referral) -> bool {
        self.same_origin(one, other) || one.author == other.author
    }

    pub(crate) fn can_share_bed(&self, booked: &Referral, other: &Referral) -> bool {
        let Some(ward) = self.booked_ward(booked) else { return false };
        if other.origin == Some(self.services[&ward].facility) && !self.same_origin(booked, other) {
            return false;
        }
        let both = other.need.with_requirements_of(&booked.need);
        both.requires_same_as(&booked.need) || self.admits(ward, &both)
    }

    /// Returns the sender's emergencies for the same patient and kind of bed, if this is one.
    fn own_emergencies(&self, referral: &Referral) -> Vec<ReferralId> {
        if !self.is_bed_emergency(referral) {
            return Vec::new();
        }
        let mut all = self.same_kind(referral);
        all.retain(|id| self.may_be_duplicate(referral, *id));
        all.retain(|id| {
            let other = &self.referrals[id];
            self.is_bed_emergency(other) && self.same_sender(referral, other)
        });
        all
    }

    /// Applies a request to the open referral that it repeats, if there is one.
    pub(super) fn repeat_referral(
        &mut self,
        request: &Referral,
        advice: &InitialOffering,
    ) -> Option<Done> {
        let found_nothing = advice.0.as_ref().is_none_or(|advice| advice.candidates.is_empty());
        let id = self.own_emergencies(request).into_iter().find(|id| {
            let first = &self.referrals[id];
            let stayed = first.need.near == request.need.near;
            let keeps_bed = self.can_share_bed(first, request)
                && self.moment < first.expected_arrival
                && (found_nothing || stayed && first.was_booked_in_emergency());
            keeps_bed || stayed && first.stage == Stage::Searching && !is_step_down(first, request)
        })?;
        let is_worse = self.urgency(request) < self.urgency(&self.referrals[&id]);
        let primary = self.primary_treatment(&request.need);
        self.change_referral(id, |first| {
            let known = first.need.traits().preferred;
            let prefers_more = request.need.traits().preferred.iter().any(|it| !known.contains(it));
            if let (Some(_), Some(_), Some(decision)) =
                (primary, first.commitment, &mut first.decision)
                && (first.need.pathway != request.need.pathway || prefers_more)
            {
                Arc::make_mut(decision).treatment = primary;
            }
            if let (Some(_), Some(current), Some(decision)) =
                (request.need.onset, primary, &mut first.decision)
                && let Some(recorded) = &mut Arc::make_mut(decision).treatment
            {
                recorded.limit_seconds = current.limit_seconds;
            }
            first.round += 1;
            first.origin = request.origin.or(first.origin);
            first.need = match first.commitment {
                Some(_) => request.need.with_requirements_of(&first.need),
                None => request.need.with_onset_of(&first.need),
            };
            if is_worse {
                first.triage = request.triage;
                first.suggested = request.suggested.or(first.suggested);
                first.triaged_by = Some(request.author);
            }
        });
        self.extend_watch(id);
        self.apply_initial_offering(id, advice);
        let Referral { stage, round, commitment, .. } = self.referrals[&id];
        Some(Done::ReferralRepeated { referral: id, stage, round, commitment })
    }

    pub(super) fn replace_searches(&mut self, new: ReferralId) {
        for id in self.own_emergencies(&self.referrals[&new]) {
            let other = &self.referrals[&id];
            if id != new
                && other.commitment.is_none()
                && !is_step_down(other, &self.referrals[&new])
            {
                self.close_referral(id, CloseReason::TakenElsewhere);
            }
        }
    }

    pub(super) fn close_waiting_duplicates(&mut self, closed: ReferralId, reason: CloseReason) {
        let ends_need = [CloseReason::Improved, CloseReason::TakenElsewhere].contains(&reason);
        if self.level.0 < 10 || !ends_need {
            return;
        }
        let closed = self.referrals[&closed].clone();
        for id in self.same_kind(&closed) {
            if !self.may_be_duplicate(&closed, id) {
                continue;
            }
            let other = &self.referrals[&id];
            let urgency = self.urgency(other);
            let is_planned = urgency >= Some(Triage::Green) && urgency > self.urgency(&closed);
            if self.same_sender(&closed, other) && !other.stage.is_on_the_way() && !is_planned {
                self.close_referral(id, reason);
            }
        }
    }

    pub(crate) fn withdraw_duplicates(&mut self, person: PersonId) {
        for id in self.referrals_of(person) {
            let referral = &self.referrals[&id];
            let is_preferred = |other_id: ReferralId| {
                let other = &self.referrals[&other_id];
                let is_older = (other.queue_priority(), other_id) < (referral.queue_priority(), id);
                let is_sound = other.pending_booking().is_none_or(|booking| {
                    self.moment < other.expected_arrival
                        && self.booking_alert(booking).is_none()
                        && self.watch_alert(other).is_none()
                });
                (other.stage > referral.stage || other.stage == referral.stage && is_older)
                    && is_sound
                    && self.same_origin(other, referral)
                    && (other.need.requires_same_as(&referral.need)
                        || self.can_share_bed(other, referral))
            };
            if referral.stage != Stage::Departed
                && self.own_emergencies(referral).into_iter().any(is_preferred)
            {
                self.close_referral(id, CloseReason::Withdrawn);
            }
        }
        for id in self.referrals_of(person) {
            self.update_escalation(id);
        }
    }
}

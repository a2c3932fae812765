//! The table of referrals and its indexes.

mod acknowledgements;
mod ages;
pub(crate) mod alerts;
mod changes;
pub(crate) mod duplicates;
pub(crate) mod emergency_queues;
mod incidents;
pub(crate) mod invitations;
mod notes;
pub(crate) mod offers;
mod pathways;
mod regulation;
mod replacement;
mod texts;
pub(crate) mod transitions;
mod watch;

use super::{ApplyContext, State, Timer};
use crate::collections::persistent_array::PersistentArray;
use crate::events::EventKind;
use crate::events::referral::ReferralEvent;
use crate::model::{
    Case, CommitmentId, FacilityId, Feature, IncidentId, Moment, PersonId, QueuePriority, Referral,
    ReferralId, ReferralTimes, ServiceClass, ServiceId, Stage, StageTimeouts, Triage,
};
use crate::rejection::Rejection;
use acknowledgements::AcknowledgementRules;
use alloc::sync::Arc;
use alloc::vec::Vec;
use core::ops::Range;
use imbl::OrdSet;

/// All referrals and their indexes, which are derived from the records.
#[derive(Clone, Debug, Default)]
pub(crate) struct Referrals {
    pub records: PersistentArray<Referral, 1>,
    pub next: u64,
    /// The ranges of referral IDs that were lost in restorations. Derived from
    /// `State::restorations`.
    pub lost_id_ranges: Vec<Range<u64>>,
    /// Searching referrals, by service class and priority.
    pub queue: OrdSet<(ServiceClass, QueuePriority, ReferralId)>,
    /// Open referrals by person.
    pub by_person: OrdSet<(PersonId, ReferralId)>,
    /// Open referrals by stage and the time at which they entered it.
    pub by_stage: OrdSet<(u8, Moment, ReferralId)>,
    /// Escalated referrals, by urgency and escalation time.
    pub worklist: OrdSet<(Triage, Moment, ReferralId)>,
    /// Pairs of (service, referral) where the referral has an open offer to the service.
    pub by_offered_service: OrdSet<(ServiceId, ReferralId)>,
    /// The same for [`Referral::routine_answers`].
    pub by_answering_service: OrdSet<(ServiceId, ReferralId)>,
    /// Open and closed referrals by incident.
    pub by_incident: OrdSet<(IncidentId, ReferralId)>,
    /// Open and closed referrals by referring facility.
    pub by_origin: OrdSet<(Option<FacilityId>, ReferralId)>,
    /// The referrals for which [`Referral::awaits_bed`] holds.
    pub awaiting_bed: OrdSet<ReferralId>,
    /// The referrals about which a text may be due or in flight.
    pub texting: OrdSet<ReferralId>,
    pub notes: notes::NoteIndex,
}

impl Referrals {
    /// Returns an open or recently closed referral.
    pub fn find(&self, id: ReferralId) -> Result<&Referral, Rejection> {
        match self.records.get(id.0) {
            Some(referral) => Ok(referral),
            None if self.lost_id_ranges.iter().any(|lost| lost.contains(&id.0)) => {
                Err(Rejection::UnknownReferral)
            }
            None if id.0 < self.next => Err(Rejection::Forgotten),
            None => Err(Rejection::UnknownReferral),
        }
    }

    /// Returns an open referral.
    pub fn find_open(&self, id: ReferralId) -> Result<&Referral, Rejection> {
        let referral = self.find(id)?;
        match referral.stage {
            Stage::Closed(reason) => Err(Rejection::ReferralClosed { reason }),
            _ => Ok(referral),
        }
    }

    /// The open referrals of a person, oldest first.
    pub fn open_referrals_of(
        &self,
        person: PersonId,
    ) -> impl Iterator<Item = (ReferralId, &Referral)> {
        let from = self.by_person.range((person, ReferralId(0))..);
        let same = from.take_while(move |(other, _)| *other == person);
        same.filter_map(|(_, id)| Some((*id, self.records.get(id.0)?)))
    }

    /// Inserts and indexes a referral.
    pub fn insert(&mut self, id: ReferralId, referral: Referral) {
        self.update_indexes(id, &referral, true);
        self.records.insert(id.0, referral);
    }

    /// Removes a referral and its index entries.
    fn remove(&mut self, id: ReferralId) {
        if let Some(referral) = self.records.remove(id.0) {
            self.update_indexes(id, &referral, false);
        }
    }

    /// Adds a referral to the indexes or, if `indexed` is false, removes it.
    fn update_indexes(&mut self, id: ReferralId, referral: &Referral, indexed: bool) {
        self.notes.update(id, referral, indexed);
        set_index_membership(&mut self.by_origin, (referral.origin, id), indexed);
        if let Some(incident) = referral.incident() {
            set_index_membership(&mut self.by_incident, (incident.id, id), indexed);
        }
        if texts::may_need_text(referral) {
            set_index_membership(&mut self.texting, id, indexed);
        }
        if !referral.stage.is_open() {
            return;
        }
        if referral.awaits_bed() {
            set_index_membership(&mut self.awaiting_bed, id, indexed);
        }
        if referral.stage == Stage::Searching {
            set_index_membership(
                &mut self.queue,
                (referral.need.kind.class(), referral.queue_priority(), id),
                indexed,
            );
        }
        if let Some(person) = referral.person {
            set_index_membership(&mut self.by_person, (person, id), indexed);
        }
        set_index_membership(
            &mut self.by_stage,
            (referral.stage.number(), referral.since, id),
            indexed,
        );
        if let Some(escalated) = referral.escalated {
            set_index_membership(
                &mut self.worklist,
                (referral.escalation_priority(), escalated, id),
                indexed,
            );
        }
        for offer in referral.open_offers() {
            set_index_membership(&mut self.by_offered_service, (offer.service, id), indexed);
        }
        for offer in referral.routine_answers() {
            set_index_membership(&mut self.by_answering_service, (offer.service, id), indexed);
        }
    }

    /// Whether the indexes match the records.
    pub fn is_consistent(&self) -> bool {
        let mut fresh = Self::default();
        for (number, referral) in self.records.iter_from(0) {
            fresh.update_indexes(ReferralId(number), referral, true);
        }
        fresh.queue == self.queue
            && fresh.by_person == self.by_person
            && fresh.by_stage == self.by_stage
            && fresh.worklist == self.worklist
            && fresh.notes == self.notes
            && fresh.by_incident == self.by_incident
            && fresh.by_origin == self.by_origin
            && fresh.awaiting_bed == self.awaiting_bed
            && fresh.texting == self.texting
            && fresh.by_offered_service == self.by_offered_service
            && fresh.by_answering_service == self.by_answering_service
    }
}

fn set_index_membership<K: Ord + Clone>(index: &mut OrdSet<K>, key: K, indexed: bool) {
    if indexed {
        index.insert(key);
    } else {
        index.remove(&key);
    }
}

impl State {
    /// Returns the current policy's time limits, or the defaults.
    pub fn referral_times(&self) -> Arc<ReferralTimes> {
        let policy = self.legal_bases.policy();
        policy.map_or_else(
            || Arc::new(ReferralTimes::standard()),
            |(_, current)| current.referral.clone(),
        )
    }

    /// Returns the time limits for a referral from this origin.
    pub fn stage_timeouts(&self, origin: Option<FacilityId>) -> StageTimeouts {
        let times = self.referral_times();
        let origin = origin.and_then(|id| self.facilities.get(u64::from(id.0)));
        StageTimeouts {
            within: times.placement_limits(origin.map(|facility| facility.profile.institution)),
            triage_seconds: u64::from(times.triage_seconds),
            return_seconds: u64::from(times.return_seconds),
            expire_seconds: u64::from(times.expire_seconds),
            has_working_days: times.routine_working_days.is_some(),
        }
    }

    /// Returns the working days for answering a referral; `None` if its triage level's answer time
    /// applies.
    pub fn answer_working_days(&self, referral: &Referral) -> Option<u8> {
        if !referral.is_routine() || self.is_emergency_referral(referral) {
            return None;
        }
        self.referral_times().routine_working_days
    }

    /// Inserts a new or restored referral and starts its timer.
    pub fn insert_referral(&mut self, id: ReferralId, referral: Referral) {
        self.deadlines.insert((referral.deadline, Timer::Referral(id)));
        self.referrals.insert(id, referral);
    }

    /// Changes a referral, then updates its acknowledgement, indexes and timer.
    pub fn update_referral<R>(
        &mut self,
        id: ReferralId,
        change: impl FnOnce(&mut Referral) -> R,
    ) -> R {
        let Some(before) = self.referrals.records.get(id.0) else {
            unreachable!("a referral must exist to be updated")
        };
        let timeouts = self.stage_timeouts(before.origin);
        let rules = AcknowledgementRules::current(self);
        let before = before.clone();
        // A merge reassigns only open referrals, so a closed one follows it when it reopens.
        let can_reopen = !before.stage.is_open() && self.level.supports(Feature::DependentRecords);
        let person = before.person.filter(|_| can_reopen);
        let survivor = person.and_then(|id| Some(self.people.person(id).ok()?.0));
        let hospital_of = |ward: ServiceId| Some(self.services.get(ward.0.into())?.facility);
        let recorder =
            changes::Recorder { level: self.level, now: self.moment, hospital_of: &hospital_of };
        self.referrals.update_indexes(id, &before, false);
        self.deadlines.remove(&(before.deadline, Timer::Referral(id)));
        let changed = self.referrals.records.update(id.0, |referral| {
            let result = change(referral);
            if let Some(survivor) = survivor.filter(|_| referral.stage.is_open()) {
                referral.person = Some(survivor);
            }
            if let Some(rules) = &rules {
                referral.acknowledgement = rules.apply(&before, referral);
            }
            recorder.record(&before, referral);
            referral.deadline = referral.next_deadline(&timeouts);
            (result, referral.clone())
        });
        let Some((result, after)) = changed else { unreachable!("the referral was just read") };
        self.deadlines.insert((after.deadline, Timer::Referral(id)));
        self.referrals.update_indexes(id, &after, true);
        if before.stage.is_open() && !after.stage.is_open() {
            self.details.touch(after.person, self.moment);
        }
        result
    }

    /// Reassigns one person's open referrals to another.
    pub fn reassign_referrals(&mut self, from: PersonId, into: PersonId) {
        let open: Vec<_> = self.referrals.open_referrals_of(from).map(|(id, _)| id).collect();
        for id in open {
            self.update_referral(id, |referral| referral.person = Some(into));
        }
    }
}

impl ApplyContext<'_> {
    /// Emits a referral event for the facility `at` or, if that is `None`, for the referring
    /// facility.
    pub fn emit_referral_event(
        &mut self,
        id: ReferralId,
        at: Option<FacilityId>,
        event: ReferralEvent,
    ) {
        let record = self.state.referrals.records.get(id.0);
        let (person, origin) = record.map_or((None, None), |record| (record.person, record.origin));
        self.emit(at.or(origin), EventKind::Referral { referral: id, person, event });
    }

    /// The facility of a service.
    pub fn facility_of_service(&self, id: ServiceId) -> Option<FacilityId> {
        self.state.services.get(u64::from(id.0)).map(|service| service.facility)
    }

    /// Sets or clears a commitment's link to its referral.
    pub fn link_referral(&mut self, commitment: CommitmentId, referral: Option<ReferralId>) {
        self.state.commitments.update(commitment.0, |commitment| {
            if commitment.referral() != referral {
                commitment.extras_mut().referral = referral;
            }
        });
    }

    /// Evicts a closed referral.
    pub fn evict_referral(&mut self, id: ReferralId) {
        if let Some(referral) = self.state.referrals.records.get(id.0) {
            self.state.deadlines.remove(&(referral.deadline, Timer::Referral(id)));
        }
        self.state.referrals.remove(id);
        self.state.details.put_summary(Case::OfReferral { referral: id }, None);
    }
}

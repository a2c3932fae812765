//! The table of referrals and its indexes.

pub(crate) mod invited;
pub(crate) mod offers;
pub(crate) mod transitions;

use super::{Due, State, Step};
use crate::collections::persistent_array::PersistentArray;
use crate::events::Happening;
use crate::events::referral::Referred;
use crate::model::{
    Clocks, CommitmentId, FacilityId, Moment, PersonId, Referral, ReferralId, ReferralTimes,
    ServiceClass, ServiceId, Stage, Triage, Turn,
};
use crate::refusal::Refusal;
use alloc::sync::Arc;
use alloc::vec::Vec;
use core::ops::Range;
use imbl::OrdSet;

/// All referrals and their indexes, which are derived from the records.
#[derive(Clone, Debug, Default)]
pub(crate) struct Referrals {
    pub records: PersistentArray<Referral, 1>,
    pub next: u64,
    /// The ID ranges lost in restorations. Derived.
    pub lost: Vec<Range<u64>>,
    /// Searching referrals, by service class and priority.
    pub queue: OrdSet<(ServiceClass, Turn, ReferralId)>,
    /// Open referrals by person.
    pub people: OrdSet<(PersonId, ReferralId)>,
    /// Open referrals by stage and the time at which they entered it.
    pub stages: OrdSet<(u8, Moment, ReferralId)>,
    /// Escalated referrals, by urgency and escalation time.
    pub worklist: OrdSet<(Triage, Moment, ReferralId)>,
    /// Services with open offers.
    pub asked: OrdSet<(ServiceId, ReferralId)>,
}

impl Referrals {
    /// Returns an open or recently closed referral.
    pub fn known(&self, id: ReferralId) -> Result<&Referral, Refusal> {
        match self.records.get(id.0) {
            Some(referral) => Ok(referral),
            None if self.lost.iter().any(|lost| lost.contains(&id.0)) => {
                Err(Refusal::UnknownReferral)
            }
            None if id.0 < self.next => Err(Refusal::Forgotten),
            None => Err(Refusal::UnknownReferral),
        }
    }

    /// Returns an open referral.
    pub fn open(&self, id: ReferralId) -> Result<&Referral, Refusal> {
        let referral = self.known(id)?;
        match referral.stage {
            Stage::Closed(reason) => Err(Refusal::ReferralClosed { reason }),
            _ => Ok(referral),
        }
    }

    /// The open referrals of a person, oldest first.
    pub fn of(&self, person: PersonId) -> impl Iterator<Item = (ReferralId, &Referral)> {
        let from = self.people.range((person, ReferralId(0))..);
        let same = from.take_while(move |(other, _)| *other == person);
        same.filter_map(|(_, id)| Some((*id, self.records.get(id.0)?)))
    }

    /// Inserts and indexes a referral.
    pub fn insert(&mut self, id: ReferralId, referral: Referral) {
        self.file(id, &referral, true);
        self.records.insert(id.0, referral);
    }

    /// Removes a referral and its index entries.
    fn remove(&mut self, id: ReferralId) {
        if let Some(referral) = self.records.remove(id.0) {
            self.file(id, &referral, false);
        }
    }

    /// Adds a referral to the indexes or, if `filed` is false, removes it.
    fn file(&mut self, id: ReferralId, referral: &Referral, filed: bool) {
        if !referral.stage.is_open() {
            return;
        }
        if referral.stage == Stage::Searching {
            put(&mut self.queue, (referral.need.kind.class(), referral.turn(), id), filed);
        }
        if let Some(person) = referral.person {
            put(&mut self.people, (person, id), filed);
        }
        put(&mut self.stages, (referral.stage.number(), referral.since, id), filed);
        if let Some(escalated) = referral.escalated {
            put(&mut self.worklist, (referral.pressing(), escalated, id), filed);
        }
        for offer in referral.open_offers() {
            put(&mut self.asked, (offer.service, id), filed);
        }
    }

    /// Whether the indexes match the records.
    pub fn is_sound(&self) -> bool {
        let mut fresh = Self::default();
        for (number, referral) in self.records.iter_from(0) {
            fresh.file(ReferralId(number), referral, true);
        }
        fresh.queue == self.queue
            && fresh.people == self.people
            && fresh.stages == self.stages
            && fresh.worklist == self.worklist
            && fresh.asked == self.asked
    }
}

fn put<K: Ord + Clone>(order: &mut OrdSet<K>, key: K, filed: bool) {
    if filed {
        order.insert(key);
    } else {
        order.remove(&key);
    }
}

impl State {
    /// Returns the current policy's time limits, or the defaults.
    pub fn referral_times(&self) -> Arc<ReferralTimes> {
        let policy = self.permissions.policy();
        policy.map_or_else(|| Arc::new(ReferralTimes::usual()), |(_, one)| one.referral.clone())
    }

    /// Returns the time limits for a referral from this origin.
    pub fn clocks(&self, origin: Option<FacilityId>) -> Clocks {
        let times = self.referral_times();
        let origin = origin.and_then(|id| self.facilities.get(u64::from(id.0)));
        Clocks {
            within: times.within(origin.map(|facility| facility.profile.institution)),
            triage_seconds: u64::from(times.triage_seconds),
            return_seconds: u64::from(times.return_seconds),
            expire_seconds: u64::from(times.expire_seconds),
        }
    }

    /// Inserts a new or restored referral and starts its timer.
    pub fn enter_referral(&mut self, id: ReferralId, referral: Referral) {
        self.deadlines.insert((referral.deadline, Due::Referral(id)));
        self.referrals.insert(id, referral);
    }

    /// Changes a referral, then updates its indexes and timer.
    pub fn change_referral<R>(
        &mut self,
        id: ReferralId,
        change: impl FnOnce(&mut Referral) -> R,
    ) -> R {
        let Some(before) = self.referrals.records.get(id.0) else {
            unreachable!("a referral must exist to be updated")
        };
        let (before, clocks) = (before.clone(), self.clocks(before.origin));
        self.referrals.file(id, &before, false);
        self.deadlines.remove(&(before.deadline, Due::Referral(id)));
        let changed = self.referrals.records.update(id.0, |referral| {
            let result = change(referral);
            referral.deadline = referral.clock(&clocks);
            (result, referral.clone())
        });
        let Some((result, after)) = changed else { unreachable!("the referral was just read") };
        self.deadlines.insert((after.deadline, Due::Referral(id)));
        self.referrals.file(id, &after, true);
        result
    }

    /// Reassigns one person's open referrals to another.
    pub fn hand_referrals_over(&mut self, from: PersonId, into: PersonId) {
        let open: Vec<_> = self.referrals.of(from).map(|(id, _)| id).collect();
        for id in open {
            self.change_referral(id, |referral| referral.person = Some(into));
        }
    }
}

impl Step<'_> {
    /// Emits a referral event for the facility `at`, or else for the referral's origin.
    pub fn referred(&mut self, id: ReferralId, at: Option<FacilityId>, step: Referred) {
        let known = self.state.referrals.records.get(id.0);
        let (person, origin) = known.map_or((None, None), |known| (known.person, known.origin));
        self.happened(at.or(origin), Happening::Referral { referral: id, person, step });
    }

    /// The facility of a service.
    pub fn facility_of_service(&self, id: ServiceId) -> Option<FacilityId> {
        self.state.services.get(u64::from(id.0)).map(|service| service.facility)
    }

    /// Sets or clears a commitment's link to its referral.
    pub fn attach(&mut self, commitment: CommitmentId, referral: Option<ReferralId>) {
        self.state.commitments.update(commitment.0, |commitment| {
            if commitment.referral() != referral {
                commitment.rare_mut().referral = referral;
            }
        });
    }

    /// Evicts a closed referral.
    pub fn forget_referral(&mut self, id: ReferralId) {
        if let Some(referral) = self.state.referrals.records.get(id.0) {
            self.state.deadlines.remove(&(referral.deadline, Due::Referral(id)));
        }
        self.state.referrals.remove(id);
    }
}

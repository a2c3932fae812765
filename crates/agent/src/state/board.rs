//! The bed board: where each patient is, and the state of each bed.
//!
//! The board records events in the hospital's own codes, so a change of the site file applies to
//! past events too. A bed's state is derived when it is read, from the patients in it, its last
//! stated status and its last use.

use super::bed::{Bed, Use, UseKind};
use super::latest::Stamp;
use super::visit::Visit;
use crate::event::{BedStatus, Location, Micros, Movement, VisitEvent, hash};
use crate::identity::{VisitId, agree};
use crate::limits::{BEDS_MAX, REPETITIONS_MAX, VISITS_MAX, VISITS_PER_NUMBER_MAX, WARDS_MAX};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

#[derive(Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Board {
    /// The visits, by the hash of their number. Those that share a number have the next keys.
    pub visits: BTreeMap<u64, Visit>,
    /// The beds, by ward and label.
    beds: BTreeMap<String, BTreeMap<String, Bed>>,
    /// The time of the newest ADT message.
    pub feed_time: Micros,
    /// When staff last counted each ward.
    count_times: BTreeMap<String, Micros>,
}

impl Board {
    /// Returns the visits of any patient that have this number, with their keys.
    pub fn visits_numbered(&self, id: &VisitId) -> impl Iterator<Item = (u64, &Visit)> {
        let visits = self
            .visits
            .range(id.number..=id.number.saturating_add(VISITS_PER_NUMBER_MAX))
            .filter(|(_, visit)| agree(visit.id.authority, id.authority));
        visits.map(|(key, visit)| (*key, visit))
    }

    /// Returns the visit that matches an ID best, with its key.
    pub fn find(&self, id: &VisitId) -> Option<(u64, &Visit)> {
        let visits = self.visits_numbered(id);
        visits.filter(|(_, visit)| visit.id.patient.matches(&id.patient)).max_by_key(
            |(_, visit)| {
                let is_same_patient = visit.id.patient.overlaps(&id.patient);
                (is_same_patient, visit.id.authority == id.authority, visit.is_present())
            },
        )
    }

    /// Returns the ID of the visit that an event is about. An inpatient's outpatient encounter gets
    /// its own, so that it does not vacate their bed.
    pub fn visit_id(&self, event: &VisitEvent) -> VisitId {
        let is_in_named_bed = |id: &VisitId| {
            let bed = self.find(id).and_then(|(_, visit)| visit.bed());
            event.location.iter().chain(&event.prior).any(|named| Some(named) == bed)
        };
        if !event.is_outpatient || is_in_named_bed(&event.id) {
            return event.id.clone();
        }
        let encounter = VisitId { number: hash(event.id.number.to_be_bytes()), ..event.id.clone() };
        let is_inpatient = self
            .find(&event.id)
            .is_some_and(|(_, visit)| visit.is_present() && !visit.is_outpatient);
        let opens_or_closes = matches!(
            event.movement,
            Movement::Admit
                | Movement::Discharge
                | Movement::CancelAdmit
                | Movement::CancelDischarge
        );
        if (is_inpatient && opens_or_closes) || is_in_named_bed(&encounter) {
            encounter
        } else {
            event.id.clone()
        }
    }

    /// Returns the key of a visit, which is added if it is new.
    fn register(&mut self, id: &VisitId) -> u64 {
        let last = id.number.saturating_add(VISITS_PER_NUMBER_MAX);
        let key = match self.find(id) {
            Some((key, _)) => key,
            None => (id.number..last).find(|key| !self.visits.contains_key(key)).unwrap_or(last),
        };
        let known = &mut self.visits.entry(key).or_default().id;
        known.number = id.number;
        known.authority = known.authority.or(id.authority);
        known.position.clone_from(&id.position);
        known.patient.add(&id.patient);
        key
    }

    /// Follows the changes of a visit's number after `time`. A later event does not follow them,
    /// because a wrong number can be given to its rightful visit.
    fn current_key(&self, key: u64, time: Micros) -> u64 {
        let next = |key: &u64| {
            let (renumbered, next) = self.visits.get(key)?.successor?;
            (time < renumbered).then_some(next)
        };
        std::iter::successors(Some(key), next).take(REPETITIONS_MAX).last().unwrap_or(key)
    }

    pub(super) fn apply_visit(&mut self, event: &VisitEvent, mut stamp: Stamp) {
        let key = self.register(&self.visit_id(event));
        let key = self.current_key(key, stamp.time);
        let visit = self.visits.entry(key).or_default();
        let before = visit.bed().cloned();
        let backdated = visit.apply(event, stamp);
        let left = before.filter(|before| Some(before) != visit.bed());
        let location = event.location.as_ref();
        if let Some((time, location)) = backdated.zip(location) {
            let moved_time = visit.moved_time;
            self.note_departure(location, moved_time);
            stamp.time = time;
        }
        let named_or_left = location.or(left.as_ref());
        let prior = event.prior.as_ref();
        let (kind, bed) = match event.movement {
            // An update can come long after the discharge, when the bed is clean again.
            Movement::Update => (UseKind::Stayed, None),
            Movement::Leave => (UseKind::Stayed, location),
            Movement::Discharge => (UseKind::Left, named_or_left),
            Movement::CancelAdmit => (UseKind::Cancelled, named_or_left),
            _ => (UseKind::Entered, location),
        };
        for (kind, bed) in [(UseKind::Left, prior), (kind, bed)] {
            let Some(bed) = bed else { continue };
            self.bed_mut(bed).add_use(Use {
                stamp,
                kind,
                visit: key,
                is_newborn: event.is_newborn,
                occurred: event.earliest.or(event.occurred).filter(|at| *at < stamp.time),
            });
        }
        if let Some(left) = &left
            && (kind != UseKind::Cancelled || bed != Some(left))
        {
            self.note_departure(left, stamp.time);
        }
        self.enforce_limits();
    }

    pub(super) fn renumber_visit(&mut self, old: &VisitId, new: &VisitId, time: Micros) {
        // A patient's number can equal that of their visit, which does not change with it.
        let known = self.find(old).and_then(|(_, visit)| visit.id.position.as_ref());
        if !agree(known, old.position.as_ref()) {
            return;
        }
        let old_key = self.register(old);
        let new_key = self.register(new);
        if old_key != new_key {
            let entry = self.visits.entry(old_key).or_default();
            let visit = std::mem::take(entry);
            entry.id = visit.id.clone();
            entry.successor = Some((time, new_key));
            for location in visit.stays_since(0) {
                self.bed_mut(location).rename_visit(old_key, new_key);
            }
            if let Some(left) = self.visits.entry(new_key).or_default().absorb(visit, time) {
                self.note_departure(&left, time);
            }
        }
        self.enforce_limits();
    }

    fn note_departure(&mut self, location: &Location, time: Micros) {
        let bed = self.bed_mut(location);
        bed.left_time = bed.left_time.max(time);
    }

    pub(super) fn apply_status(
        &mut self,
        location: &Location,
        (status, is_vacant): (BedStatus, bool),
        stamp: Stamp,
    ) {
        let bed = self.bed_mut(location);
        bed.status.set(stamp, status);
        if is_vacant {
            bed.vacant = bed.vacant.max(stamp);
        }
        self.enforce_limits();
    }

    pub(super) fn apply_count(&mut self, ward: &str, time: Micros) {
        let last = self.count_times.entry(ward.to_owned()).or_default();
        *last = time.max(*last);
    }

    /// Returns when staff last counted a ward, or 0.
    pub fn count_time(&self, ward: &str) -> Micros {
        self.count_times.get(ward).copied().unwrap_or(0)
    }

    /// Returns every bed that a message has named.
    pub fn locations(&self) -> impl Iterator<Item = Location> {
        self.beds.iter().flat_map(|(ward, beds)| {
            beds.keys().map(|bed| Location { ward: ward.clone(), bed: bed.clone() })
        })
    }

    /// Returns the patients who are in the hospital, by ward, each with their visit's key and their
    /// bed. Several can share a bed, such as a mother and her newborn.
    pub fn patients(&self) -> BTreeMap<&str, Vec<Patient<'_>>> {
        let mut wards: BTreeMap<&str, Vec<_>> = BTreeMap::new();
        for (key, visit) in self.visits.iter().filter(|(_, visit)| visit.is_present()) {
            let Some(location) = visit.location.get() else { continue };
            if !self.bed(location).is_some_and(|bed| visit.precedes(bed.vacant)) {
                let patient = Patient { key: *key, visit, location, time: visit.last_time() };
                wards.entry(&location.ward).or_default().push(patient);
            }
        }
        wards
    }

    /// Returns the state of a bed that has no patient, or `None` if it is unknown.
    pub fn empty_bed(
        &self,
        location: &Location,
        cleaning_time: Option<Micros>,
        now: Micros,
    ) -> Option<BedStatus> {
        let bed = self.bed(location)?;
        // After a transfer that follows the patient's discharge, either message may be wrong.
        let is_in_doubt = bed.last_use().is_some_and(|last| {
            let is_earlier =
                |visit: &Visit| visit.is_closed() && visit.movement().stamp() < last.stamp;
            last.kind == UseKind::Entered && self.visits.get(&last.visit).is_some_and(is_earlier)
        });
        match bed.state(cleaning_time, now) {
            Some(BedStatus::Free | BedStatus::Dirty) if is_in_doubt => None,
            state => state,
        }
    }

    /// Returns the time of the last event about a bed, or 0.
    pub fn bed_time(&self, location: &Location) -> Micros {
        self.bed(location).map_or(0, Bed::last_time)
    }

    /// Forgets the visits that ended before this time.
    pub(super) fn forget_before(&mut self, time: Micros) {
        self.visits.retain(|_, visit| visit.is_present() || visit.change_time() >= time);
    }

    fn bed(&self, location: &Location) -> Option<&Bed> {
        self.beds.get(&location.ward)?.get(&location.bed)
    }

    fn bed_mut(&mut self, location: &Location) -> &mut Bed {
        self.beds.entry(location.ward.clone()).or_default().entry(location.bed.clone()).or_default()
    }

    /// Forgets a quarter of the visits or beds if there are too many, so that the cost of choosing
    /// them is spread over many messages.
    fn enforce_limits(&mut self) {
        if self.visits.len() > VISITS_MAX {
            let rank = |visit: &Visit| (visit.is_present(), visit.last_time());
            let mut oldest: Vec<_> =
                self.visits.iter().map(|(key, visit)| (rank(visit), *key)).collect();
            oldest.sort_unstable();
            for (_, key) in &oldest[..VISITS_MAX / 4] {
                self.visits.remove(key);
            }
        }
        let count = self.beds.values().map(BTreeMap::len).sum::<usize>();
        if count > BEDS_MAX || self.beds.len() > WARDS_MAX {
            let mut oldest: Vec<_> = self.locations().map(|at| (self.bed_time(&at), at)).collect();
            oldest.sort_unstable();
            for (_, at) in &oldest[..oldest.len() / 4] {
                self.beds.get_mut(&at.ward).and_then(|beds| beds.remove(&at.bed));
            }
            self.beds.retain(|_, beds| !beds.is_empty());
        }
    }
}

/// A patient who is in the hospital.
#[derive(Clone, Copy, Debug)]
pub struct Patient<'a> {
    pub key: u64,
    pub visit: &'a Visit,
    pub location: &'a Location,
    /// The time of the last message about them.
    pub time: Micros,
}

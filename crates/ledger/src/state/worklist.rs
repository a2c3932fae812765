//! The worklist of a restore. Whether an item is still open is derived on every read, so a ward's
//! report, a cancellation, a new booking and a death need no code for it.

use super::{ApplyContext, State};
use crate::digest::{Digest, record_hash};
use crate::limits::{EXPIRIES_PER_ENTRY_MAX, RECOVERY_ITEM_SECONDS};
use crate::model::{
    Clues, CommitmentId, FacilityId, Moment, RecoveryItem, RecoveryReason, RecoverySubject,
    ServiceId,
};
use alloc::vec::Vec;
use imbl::{OrdMap, OrdSet};

#[derive(Clone, Debug, Default)]
pub(crate) struct Worklist {
    /// The items, by the key of their subject.
    items: OrdMap<u64, RecoveryItem>,
    /// The items that have a reason, by facility. Derived from `items`.
    listed: OrdSet<(Option<Clues>, u64)>,
    /// The keys by time of eviction. Derived from `items`.
    by_expiry: OrdSet<(Moment, u64)>,
    /// The sum of the items' hashes. Derived from `items`.
    digest: Digest,
}

impl Worklist {
    pub fn get(&self, subject: RecoverySubject) -> Option<&RecoveryItem> {
        self.items.get(&subject.key())
    }

    pub fn booking(&self, commitment: CommitmentId) -> Option<&RecoveryItem> {
        self.get(RecoverySubject::AboutBooking { commitment })
    }

    pub fn len(&self) -> u64 {
        self.items.len() as u64
    }

    pub fn iter(&self) -> impl Iterator<Item = &RecoveryItem> {
        self.items.values()
    }

    /// Iterates over the items that have a reason.
    pub fn listed(&self) -> impl Iterator<Item = &RecoveryItem> {
        self.listed.iter().filter_map(|(_, key)| self.items.get(key))
    }

    fn listed_under(&self, clues: Clues) -> impl Iterator<Item = &RecoveryItem> {
        let keys = self.listed.range((Some(clues), 0)..=(Some(clues), u64::MAX));
        keys.filter_map(|(_, key)| self.items.get(key))
    }

    /// Adds or replaces an item.
    pub fn put(&mut self, item: RecoveryItem) {
        let key = item.subject.key();
        self.remove(key);

        self.listed.extend(item.reason.map(|_| (item.facility, key)));
        self.by_expiry.insert((item.until, key));
        self.digest = self.digest.plus(record_hash(0, &item));
        self.items.insert(key, item);
    }

    /// Records that an item needs no more attention.
    pub fn close(&mut self, item: &RecoveryItem) {
        self.put(RecoveryItem::closed(item.subject, item.until));
    }

    fn remove(&mut self, key: u64) -> Option<RecoveryItem> {
        let item = self.items.remove(&key)?;
        self.listed.remove(&(item.facility, key));
        self.by_expiry.remove(&(item.until, key));
        self.digest = self.digest.minus(record_hash(0, &item));
        Some(item)
    }

    pub fn next_expiry(&self) -> Option<Moment> {
        self.by_expiry.get_min().map(|(until, _)| *until)
    }

    pub const fn digest(&self) -> Digest {
        self.digest
    }

    pub fn recomputed_digest(&self) -> Digest {
        self.iter().fold(Digest::default(), |sum, item| sum.plus(record_hash(0, item)))
    }
}

impl State {
    /// Returns the items with a reason that are under any of a facility's codes.
    pub fn recovery_items_at(&self, id: FacilityId) -> Vec<&RecoveryItem> {
        let Some(facility) = self.facilities.get(id.0.into()) else { return Vec::new() };
        let codes = facility.aliases.iter().map(|alias| alias.clues).chain([facility.clues]);

        let mut items: Vec<_> = codes.flat_map(|code| self.worklist.listed_under(code)).collect();
        items.sort_by_key(|item| item.subject.key());
        items.dedup_by_key(|item| item.subject.key());
        items
    }

    pub fn facility_of_item(&self, item: &RecoveryItem) -> Option<FacilityId> {
        self.directory.get(&item.facility?).copied()
    }

    pub fn service_of_item(&self, item: &RecoveryItem) -> Option<ServiceId> {
        let facility = self.facilities.get(self.facility_of_item(item)?.0.into())?;
        let code = item.service.as_ref()?;
        facility.services.iter().find(|(own, _)| own == code).map(|(_, id)| *id)
    }

    /// Returns an item with a service's codes.
    pub fn item_at(&self, id: ServiceId, item: RecoveryItem) -> RecoveryItem {
        let service = self.services.get(id.0.into());
        let facility = service.and_then(|service| self.facilities.get(service.facility.0.into()));
        RecoveryItem {
            facility: facility.map(|facility| facility.clues),
            service: service.map(|service| service.code.clone()),
            ..item
        }
    }

    /// Whether an item's reason still applies, even if staff have dismissed it.
    pub fn is_item_current(&self, item: &RecoveryItem) -> bool {
        let Some(reason) = item.reason else { return false };
        let patient = item.person.and_then(|id| self.people.person(id).ok());
        if patient.is_some_and(|(_, person)| person.has_died()) {
            return false;
        }

        match item.subject {
            RecoverySubject::AboutWard { service } => {
                let ward = self.require_open_service(service).ok().and_then(|it| it.ward.as_ref());
                ward.is_some_and(|ward| ward.current_report().is_none())
            }
            RecoverySubject::AboutBooking { .. } if reason.is_missing_booking() => {
                !self.is_booked_again(item)
            }
            RecoverySubject::AboutBooking { commitment } => {
                self.commitments.get(commitment.0).is_some_and(|booking| booking.status.is_live())
            }
            RecoverySubject::AboutReferral { .. } => reason == RecoveryReason::ReferralLost,
            RecoverySubject::AboutChanges { .. } => true,
        }
    }

    /// Whether a lost booking's patient has another one for the same service and time.
    fn is_booked_again(&self, item: &RecoveryItem) -> bool {
        let Some((person, service)) = item.person.zip(self.service_of_item(item)) else {
            return false;
        };
        let person = self.people.person(person).map_or(person, |(current, _)| current);

        let ids = self.live_commitments_of_person(person);
        ids.filter_map(|id| self.commitments.get(id.0)).any(|booking| {
            self.service_id_of(booking.place) == Ok(service)
                && self.slot_start_of(booking.place) == item.start.unwrap_or(Moment::ZERO)
        })
    }
}

impl ApplyContext<'_> {
    /// Evicts at most [`EXPIRIES_PER_ENTRY_MAX`] items. A silent ward stays listed.
    pub fn evict_recovery_items(&mut self) {
        for _ in 0..EXPIRIES_PER_ENTRY_MAX {
            let first = self.state.worklist.by_expiry.get_min().copied();
            let Some((_, key)) = first.filter(|(until, _)| *until <= self.moment) else { return };
            let Some(item) = self.state.worklist.remove(key) else { return };

            let is_ward = item.reason == Some(RecoveryReason::ReportDue);
            if is_ward && !item.dismissed && self.state.is_item_current(&item) {
                let until = self.moment.plus_seconds(RECOVERY_ITEM_SECONDS);
                self.state.worklist.put(RecoveryItem { until, ..item });
            }
        }
    }
}

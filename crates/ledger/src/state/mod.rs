//! The ledger's records, and the few ways in which acts may change them.

pub(crate) mod bookings;
mod catalogue;
pub(crate) mod consent;
mod expiry;
mod people;
mod places;
mod referrals;
mod requests;
mod restore;
pub(crate) mod schedules;
mod vacancies;

pub(crate) use bookings::commitments::over;
pub(crate) use bookings::holds::{Booked, Kept};
pub(crate) use consent::papers::Paper;
pub(crate) use consent::permissions::Permissions;
pub(crate) use consent::permit::{Patient, Wish};
pub(crate) use expiry::Due;
pub use people::Feed;
pub(crate) use people::People;
pub(crate) use people::logins::Logins;
pub(crate) use referrals::Referrals;
pub(crate) use referrals::invited::Comer;
pub use requests::{Receipt, Stream};
pub(crate) use requests::{Requests, Seen};
pub use restore::{Meta, RestoreError, Restorer};
pub(crate) use vacancies::Vacancies;

use crate::collections::persistent_array::PersistentArray;
use crate::digest::{Digest, stamp};
use crate::events::{Event, Happening};
use crate::model::{
    Agenda, AgendaId, Author, Clues, Commitment, CommitmentId, Envelope, Facility, FacilityId,
    FeatureLevel, Institution, InstitutionCode, Moment, PersonId, PolicyVersion, Presence,
    Restoration, Revision, Service, ServiceId,
};
use alloc::vec::Vec;
use imbl::{OrdMap, OrdSet};

/// Everything that is replicated. A clone costs nothing and never changes.
#[derive(Clone, Debug, Default)]
pub(crate) struct State {
    pub moment: Moment,
    pub revision: Revision,
    pub incarnation: u64,
    /// Which behaviour is in force: every rule that came later than the first release asks it.
    pub level: FeatureLevel,
    pub journal: Journal,
    /// The times that the cluster was restored, oldest first.
    pub restorations: Vec<Restoration>,
    /// The revision at which institutions, facilities or services last changed.
    pub catalogue_revision: Revision,
    pub institutions: OrdMap<InstitutionCode, Institution>,
    /// Every code, current and former, and the facility it leads to.
    pub directory: OrdMap<Clues, FacilityId>,
    pub facilities: PersistentArray<Facility>,
    pub services: PersistentArray<Service, 1>,
    pub agendas: PersistentArray<Agenda, 1>,
    pub next_agenda: u32,
    /// The agendas in which each practitioner of a facility has slots. Derived.
    pub staffed: OrdSet<(FacilityId, u32, AgendaId)>,
    /// What there is to be had of each service, at a glance. Derived.
    pub vacancies: Vacancies,
    /// Who is on which waiting list. Derived.
    pub waiting: OrdSet<(PersonId, ServiceId)>,
    pub commitments: PersistentArray<Commitment>,
    pub next_commitment: u64,
    /// The live holds and bookings of people, under the number they were granted for. Derived.
    pub owned: OrdSet<(PersonId, CommitmentId)>,
    /// The remembered visits of each series, as (series, visit). Derived.
    pub series: OrdSet<(CommitmentId, CommitmentId)>,
    /// Commitments that have ended and are still remembered, oldest first, by a running number.
    pub ended: PersistentArray<CommitmentId>,
    pub next_ended: u64,
    pub people: People,
    pub permissions: Permissions,
    /// Envelopes by their commitment's number.
    pub envelopes: PersistentArray<Envelope, 1>,
    /// Bytes of all envelopes. Derived.
    pub envelope_bytes: u64,
    /// Envelopes by whom they identify, under the number their booking was made for. Derived.
    pub enveloped: OrdSet<(PersonId, CommitmentId)>,
    pub referrals: Referrals,
    pub logins: Logins,
    pub calendars: schedules::calendars::Calendars,
    /// What falls due, and last those whose patient is overdue for as long as nobody says how long
    /// that may be. Derived.
    pub deadlines: OrdSet<(Moment, Due)>,
    pub requests: Requests,
}

/// Where the journal stands: its head is part of the replicated state.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Digestible)]
pub struct Journal {
    /// Events written since the beginning.
    pub events: u64,
    /// The hash that chains them all.
    pub head: [u8; 32],
}

/// One command being carried out.
pub(crate) struct Step<'a> {
    pub state: &'a mut State,
    pub events: &'a mut Vec<Event>,
    pub revision: Revision,
    pub moment: Moment,
    pub author: Option<Author>,
    pub presence: Presence,
    pub policy: Option<PolicyVersion>,
}

impl Step<'_> {
    /// Records that something happened.
    pub fn happened(&mut self, facility: Option<FacilityId>, happening: Happening) {
        self.events.push(Event {
            revision: self.revision,
            moment: self.moment,
            facility,
            author: self.author,
            office: self.presence.facility,
            policy: self.policy,
            happening,
        });
    }
}

impl State {
    pub fn digest(&self) -> Digest {
        self.sum([
            self.facilities.digest(),
            self.services.digest(),
            self.agendas.digest(),
            self.commitments.digest(),
            self.ended.digest(),
            self.requests.digest(),
            self.envelopes.digest(),
            self.people.digest(),
            self.permissions.digest(),
            self.referrals.records.digest(),
        ])
        .plus_some(self.logins.digest())
        .plus_some(self.calendars.digest())
    }

    /// The digest computed afresh from every record.
    pub fn recomputed_digest(&self) -> Digest {
        self.sum([
            self.facilities.recomputed_digest(),
            self.services.recomputed_digest(),
            self.agendas.recomputed_digest(),
            self.commitments.recomputed_digest(),
            self.ended.recomputed_digest(),
            self.requests.recomputed_digest(),
            self.envelopes.recomputed_digest(),
            self.people.recomputed_digest(),
            self.permissions.recomputed_digest(),
            self.referrals.records.recomputed_digest(),
        ])
        .plus_some(self.logins.recomputed_digest())
        .plus_some(self.calendars.recomputed_digest())
    }

    fn sum(&self, tables: [Digest; 10]) -> Digest {
        let numbers = (
            (self.moment, self.revision, self.incarnation, self.journal),
            (self.catalogue_revision, self.next_agenda, self.next_commitment, self.next_ended),
            self.referrals.next,
        );
        let mut sum = Digest(stamp(0, &numbers));
        for (code, institution) in &self.institutions {
            sum = sum.plus(stamp(1, &(code, institution)));
        }
        for (number, table) in (2..).zip(tables) {
            sum = sum.plus(stamp(number, &table));
        }
        // The first release, which computes the same digests, knows of no levels.
        if self.level > FeatureLevel::FIRST {
            sum = sum.plus(stamp(0, &self.level));
        }
        // A cluster that never was restored keeps the digest that it had.
        self.restorations.iter().fold(sum, |sum, one| sum.plus(stamp(1 << 16, one)))
    }
}

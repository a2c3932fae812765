//! The ledger's records, and the primitives with which operations change them.

mod account_permissions;
mod accounts;
mod availability;
pub(crate) mod bookings;
mod care;
mod catalogue;
pub(crate) mod changes;
mod codes;
pub(crate) mod consent;
mod display_names;
mod expiry;
mod index_jobs;
mod meta;
mod offline;
mod opening_tree;
pub(crate) mod opt_outs;
mod people;
mod places;
pub(crate) mod reentry;
mod referrals;
mod replies;
mod requests;
mod restore;
pub(crate) mod schedules;
mod stated_beds;
mod suspensions;
mod worklist;

pub use availability::AgendaOpening;
pub(crate) use availability::AvailabilityIndex;
pub(crate) use bookings::commitments::rejection_for_ending;
pub(crate) use bookings::patient_conflicts::{BookedPlace, HeldServiceClass};
pub(crate) use care::Care;
pub use care::Shortage;
pub use care::table::{Row, Table};
pub(crate) use consent::basis_index::BasisRecord;
pub(crate) use consent::legal_check::{AccessRequest, Patient};
pub(crate) use consent::permissions::LegalBases;
pub(crate) use expiry::Timer;
pub use index_jobs::IndexJob;
pub use meta::Meta;
pub use opening_tree::Region;
pub use people::Feed;
pub(crate) use people::People;
pub use people::detail_values::SavedValues;
pub(crate) use people::revocations::Revocations;
pub(crate) use referrals::Referrals;
pub(crate) use referrals::invitations::QueuedRequester;
pub(crate) use requests::{CacheLookup, Requests};
pub use requests::{CachedOutcome, Stream};
pub use restore::{RestoreError, Restorer};

use crate::collections::persistent_array::PersistentArray;
use crate::digest::{Digest, record_hash};
use crate::events::{Event, EventKind};
use crate::model::{
    Agenda, AgendaId, Author, CallerContext, Clues, Commitment, CommitmentId, Envelope, Facility,
    FacilityId, FeatureLevel, Institution, InstitutionCode, JustificationId, Moment, PersonId,
    PolicyVersion, PresenceState, Restoration, Revision, Service, ServiceId,
};
use alloc::sync::Arc;
use alloc::vec::Vec;
use imbl::{OrdMap, OrdSet};

/// A leaf then nearly fills an allocation of 1,280 bytes, which is one of the allocators' size
/// classes. Sixteen records would leave an eighth of theirs unused.
const COMMITMENTS_PER_LEAF: usize = 13;

const _: () = assert!(size_of::<Option<Commitment>>() == 96);

/// The whole replicated state. A clone is cheap and unaffected by later writes.
#[derive(Clone, Debug, Default)]
pub(crate) struct State {
    pub moment: Moment,
    pub revision: Revision,
    pub incarnation: u64,
    /// The enabled feature level. Every rule added after the first release checks it.
    pub level: FeatureLevel,
    pub journal: Journal,
    /// The cluster's restorations, oldest first.
    pub restorations: Vec<Restoration>,
    pub worklist: worklist::Worklist,
    /// The revision at which institutions, facilities or services last changed.
    pub catalogue_revision: Revision,
    pub institutions: OrdMap<InstitutionCode, Institution>,
    /// Maps every current and former code to its facility.
    pub directory: OrdMap<Clues, FacilityId>,
    pub changes: changes::Changes,
    pub display_names: display_names::DisplayNames,
    pub accounts: accounts::Accounts,
    pub facilities: PersistentArray<Facility>,
    /// The facilities that are regulation centres. Derived from the facilities.
    pub regulation_centres: OrdSet<FacilityId>,
    /// The merged and withdrawn facilities, by code. Derived from the facilities. An entry outlives
    /// an undo, so readers check the directory.
    pub merged_facilities: OrdSet<(Clues, FacilityId)>,
    /// Presence by facility ID. It changes too often to be part of a facility's record.
    pub presence: PersistentArray<PresenceState>,
    pub services: PersistentArray<Service, 1>,
    pub agendas: PersistentArray<Agenda, 1>,
    pub next_agenda: u32,
    /// The agendas in which each practitioner of a facility has slots, as (facility, staff number,
    /// agenda). Derived from the agendas.
    pub agendas_by_practitioner: OrdSet<(FacilityId, u32, AgendaId)>,
    /// The availability summary of each service. Derived from the services.
    pub availability: AvailabilityIndex,
    /// The waiting lists that each person is on. Derived from the services.
    pub waiting: OrdSet<(PersonId, ServiceId)>,
    /// [`Service::clinic_work_due`] of each service that has such work. Derived from the services.
    pub clinic_work_due: PersistentArray<Moment, 256>,
    /// The retained bed bookings that were called off before an arrival, by ward. Derived from the
    /// commitments. An entry outlives an undo, so readers check the booking.
    pub called_off_beds: OrdSet<(ServiceId, CommitmentId)>,
    pub commitments: PersistentArray<Commitment, COMMITMENTS_PER_LEAF>,
    pub next_commitment: u64,
    /// Each person's live commitments, keyed by the ID that the person had when the commitment was
    /// granted. Derived from the commitments.
    pub commitments_by_person: bookings::person_index::CommitmentsByPerson,
    /// Derived from the commitments.
    pub beds_by_sender: bookings::sender_index::BedsBySender,
    /// The retained visits of each series, as (series, visit). Derived from the commitments.
    pub series: OrdSet<(CommitmentId, CommitmentId)>,
    /// The eviction queue of ended commitments, oldest first, keyed by a running number.
    pub ended: PersistentArray<CommitmentId>,
    pub next_ended: u64,
    /// Derived from the commitments.
    pub cancelled_visits: bookings::cancelled_visits::CancelledVisits,
    pub codes: codes::Codes,
    pub sign_in_codes: people::sign_in_codes::SignInCodes,
    pub device_sessions: people::device_sessions::DeviceSessions,
    pub people: People,
    pub details: people::details::Details,
    pub opt_outs: opt_outs::OptOuts,
    pub replies: replies::Replies,
    pub offline: offline::Offline,
    pub legal_bases: LegalBases,
    /// The pending justifications by who owes them. Derived from the legal bases.
    pub justifications_by_author: OrdSet<(Author, JustificationId)>,
    /// Envelopes by commitment ID.
    pub envelopes: PersistentArray<Envelope, 1>,
    /// The total size of all envelopes in bytes. Derived from `envelopes`.
    pub envelope_bytes: u64,
    /// Envelopes by patient, under the person ID of their booking. Derived from `envelopes`.
    pub envelopes_by_person: OrdSet<(PersonId, CommitmentId)>,
    pub referrals: Referrals,
    /// Studies, medicines and documents. One pointer holds all their tables, so that they add
    /// nearly nothing to the cost of a view.
    pub care: Arc<Care>,
    pub revocations: Revocations,
    pub calendars: schedules::calendars::Calendars,
    /// All timers, by deadline. Overdue bookings without a time limit sort last. Derived from the
    /// records that have deadlines.
    pub deadlines: OrdSet<(Moment, Timer)>,
    pub requests: Requests,
}

/// The journal's length and latest hash. They are part of the replicated state.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Digestible)]
pub struct Journal {
    /// The total number of events written.
    pub events: u64,
    /// The latest hash of the chain over all events.
    pub head: [u8; 32],
}

/// The context in which one command is applied.
pub(crate) struct ApplyContext<'a> {
    pub state: &'a mut State,
    pub events: &'a mut Vec<Event>,
    pub revision: Revision,
    pub moment: Moment,
    pub author: Option<Author>,
    pub caller: CallerContext,
    pub policy: Option<PolicyVersion>,
}

impl ApplyContext<'_> {
    /// Emits an event.
    pub fn emit(&mut self, facility: Option<FacilityId>, kind: EventKind) {
        let (author, caller_facility) = self.accountable_caller();
        self.events.push(Event {
            revision: self.revision,
            moment: self.moment,
            facility,
            author,
            caller_facility,
            policy: self.policy,
            kind,
        });
    }
}

impl State {
    /// Returns a copy whose largest tables are empty.
    pub fn without_patients(&self) -> Self {
        Self {
            commitments: Default::default(),
            commitments_by_person: Default::default(),
            beds_by_sender: Default::default(),
            justifications_by_author: Default::default(),
            series: Default::default(),
            ended: Default::default(),
            cancelled_visits: Default::default(),
            codes: Default::default(),
            device_sessions: Default::default(),
            people: Default::default(),
            details: Default::default(),
            legal_bases: LegalBases {
                policies: self.legal_bases.policies.clone(),
                newest_policy: self.legal_bases.newest_policy,
                ..Default::default()
            },
            envelopes: Default::default(),
            envelopes_by_person: Default::default(),
            referrals: Default::default(),
            care: Default::default(),
            deadlines: Default::default(),
            requests: Default::default(),
            ..self.clone()
        }
    }

    pub fn digest(&self) -> Digest {
        self.combine_digests([
            self.facilities.digest(),
            self.services.digest(),
            self.agendas.digest(),
            self.commitments.digest(),
            self.ended.digest(),
            self.requests.digest(),
            self.envelopes.digest(),
            self.people.digest(),
            self.legal_bases.digest(),
            self.referrals.records.digest(),
        ])
        .plus_if_nonempty(self.display_names.digest())
        .plus_if_nonempty(self.presence.digest())
        .plus_if_nonempty(self.changes.digest())
        .plus_if_nonempty(self.codes.digest())
        .plus_if_nonempty(self.sign_in_codes.digest())
        .plus_if_nonempty(self.device_sessions.digest())
        .plus_if_nonempty(self.revocations.digest())
        .plus_if_nonempty(self.calendars.digest())
        .plus_if_nonempty(self.details.digest())
        .plus_if_nonempty(self.opt_outs.digest())
        .plus_if_nonempty(self.replies.digest())
        .plus_if_nonempty(self.offline.digest())
        .plus_if_nonempty(self.worklist.digest())
        .plus_if_nonempty(self.accounts.digest())
        .plus_if_nonempty(self.care.digest())
    }

    /// Recomputes the digest from all records.
    pub fn recomputed_digest(&self) -> Digest {
        self.combine_digests([
            self.facilities.recomputed_digest(),
            self.services.recomputed_digest(),
            self.agendas.recomputed_digest(),
            self.commitments.recomputed_digest(),
            self.ended.recomputed_digest(),
            self.requests.recomputed_digest(),
            self.envelopes.recomputed_digest(),
            self.people.recomputed_digest(),
            self.legal_bases.recomputed_digest(),
            self.referrals.records.recomputed_digest(),
        ])
        .plus_if_nonempty(self.display_names.recomputed_digest())
        .plus_if_nonempty(self.presence.recomputed_digest())
        .plus_if_nonempty(self.changes.recomputed_digest())
        .plus_if_nonempty(self.codes.recomputed_digest())
        .plus_if_nonempty(self.sign_in_codes.recomputed_digest())
        .plus_if_nonempty(self.device_sessions.recomputed_digest())
        .plus_if_nonempty(self.revocations.recomputed_digest())
        .plus_if_nonempty(self.calendars.recomputed_digest())
        .plus_if_nonempty(self.details.recomputed_digest())
        .plus_if_nonempty(self.opt_outs.recomputed_digest())
        .plus_if_nonempty(self.replies.recomputed_digest())
        .plus_if_nonempty(self.offline.recomputed_digest())
        .plus_if_nonempty(self.worklist.recomputed_digest())
        .plus_if_nonempty(self.accounts.recomputed_digest())
        .plus_if_nonempty(self.care.recomputed_digest())
    }

    fn combine_digests(&self, tables: [Digest; 10]) -> Digest {
        let counters = (
            (self.moment, self.revision, self.incarnation, self.journal),
            (self.catalogue_revision, self.next_agenda, self.next_commitment, self.next_ended),
            self.referrals.next,
        );
        let mut sum = Digest(record_hash(0, &counters));
        for (code, institution) in &self.institutions {
            sum = sum.plus(record_hash(1, &(code, institution)));
        }
        for (number, table) in (2..).zip(tables) {
            sum = sum.plus(record_hash(number, &table));
        }
        // Hash the level only above the first one, because the first release has no feature levels
        // and must compute the same digest.
        if self.level > FeatureLevel::FIRST {
            sum = sum.plus(record_hash(0, &self.level));
        }
        // Restorations add nothing to the digest of a cluster that was never restored.
        self.restorations
            .iter()
            .fold(sum, |sum, restoration| sum.plus(record_hash(1 << 16, restoration)))
    }
}

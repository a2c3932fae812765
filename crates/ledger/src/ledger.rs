//! The ledger's entry point: it turns commands and a timestamp into outcomes and events.

use crate::digest::Digest;
use crate::events::Event;
use crate::invariants::{self, Violation};
use crate::limits::COMMANDS_PER_ENTRY_MAX;
use crate::model::{
    Agenda, AgendaId, Clues, Commitment, CommitmentId, Facility, FacilityId, FeatureLevel,
    Institution, InstitutionCode, Moment, Place, RequestId, Revision, Service, ServiceId,
};
use crate::operations::command::Command;
use crate::outcome::Outcome;
use crate::rejection::Rejection;
use crate::state::{
    ApplyContext, CacheLookup, CachedOutcome, IndexJob, Journal, Meta, RestoreError, Restorer,
    State, Stream,
};
use alloc::vec::Vec;

/// The minimum number of old request IDs that may be evicted while one log entry is applied. An
/// entry with many commands may evict more; this minimum keeps eviction going under light load.
const EVICTION_BUDGET_MIN: usize = 64;

/// The replicated state. A clone is cheap and unaffected by later writes, so readers use clones as
/// snapshots.
#[derive(Clone, Debug, Default)]
pub struct Ledger {
    state: State,
    /// The digest of the complete ledger, if this one is [unloaded](Self::unloaded).
    unloaded_digest: Option<Digest>,
}

/// The number of commands that are prefetched together. The records of more would evict one another
/// from the CPU's caches before they are used.
const PREFETCHED_COMMANDS: usize = 64;

/// An immutable snapshot of the ledger at a revision.
pub type View = Ledger;

/// A command's outcome and revision.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Applied {
    /// The revision at which the command took effect; for a retry, that of the first attempt.
    pub revision: Revision,
    /// The command's outcome.
    pub outcome: Outcome,
}

impl Ledger {
    /// Creates an empty ledger. `incarnation` is the cluster's generation number, which changes
    /// whenever the cluster is restored.
    #[must_use]
    pub fn new(incarnation: u64) -> Self {
        Self { state: State { incarnation, ..State::default() }, unloaded_digest: None }
    }

    /// Applies one log entry: the leader's timestamp and its commands, in order.
    ///
    /// The result is deterministic. Due timers fire first, and every command gets an outcome,
    /// however invalid it is. A rejected command changes nothing, except that a facility's
    /// acceptance of an offer is recorded even if the booking fails. Events are appended to
    /// `events`.
    ///
    /// # Panics
    /// If the entry violates the log's guarantees (a decreasing timestamp, no commands or too
    /// many), or an assertion after a write fails. The node must stop rather than diverge from the
    /// others.
    pub fn apply(
        &mut self,
        moment: Moment,
        commands: &[Command],
        events: &mut Vec<Event>,
    ) -> Vec<Applied> {
        assert!(moment >= self.state.moment, "log timestamps must not decrease");
        assert!(!commands.is_empty(), "a log entry must have at least one command");
        assert!(
            commands.len() <= COMMANDS_PER_ENTRY_MAX,
            "a log entry must not exceed the command limit"
        );
        self.state.refresh_earliest_openings(moment);
        self.state.moment = moment;
        self.state.requests.evict(moment, EVICTION_BUDGET_MIN.max(2 * commands.len()));
        let mut outcomes = Vec::with_capacity(commands.len());
        for (index, command) in commands.iter().enumerate() {
            if index % PREFETCHED_COMMANDS == 0 {
                self.state
                    .prefetch(&commands[index..commands.len().min(index + PREFETCHED_COMMANDS)]);
            }
            let revision = self.state.revision.next();
            let mut context = ApplyContext {
                state: &mut self.state,
                events,
                revision,
                moment,
                author: command.author,
                caller: command.caller,
                policy: None,
            };
            // Events record the version of the policy in force. If the ledger has no policy, they
            // record the version given in the command.
            context.policy = context.state.legal_bases.policy_version().or(command.policy);
            if index == 0 {
                context.fire_timers(commands.len());
            }
            outcomes.push(context.execute(command));
            self.state.revision = revision;
        }
        outcomes
    }

    /// Records the journal's new head after an entry's events were appended to its hash chain.
    ///
    /// # Panics
    /// If the journal became shorter.
    pub fn set_journal_head(&mut self, journal: Journal) {
        assert!(journal.events >= self.state.journal.events, "the journal must not shrink");
        self.state.journal = journal;
    }

    /// Overrides the referral count, to test its limit.
    #[cfg(test)]
    pub(crate) fn set_referral_count_for_test(&mut self, count: u64) {
        self.state.referrals.records.set_len_for_test(count);
    }

    /// Overrides the feature level, for tests.
    #[cfg(test)]
    pub(crate) const fn set_level_for_test(&mut self, level: FeatureLevel) {
        self.state.level = level;
    }

    /// Returns the state, for the other modules of this crate.
    pub(crate) const fn state(&self) -> &State {
        &self.state
    }

    /// Returns the mutable state, for the modules that restore it.
    pub(crate) const fn state_mut(&mut self) -> &mut State {
        &mut self.state
    }

    /// The timestamp of the last log entry.
    #[must_use]
    pub const fn moment(&self) -> Moment {
        self.state.moment
    }

    /// The revision of the last command.
    #[must_use]
    pub const fn revision(&self) -> Revision {
        self.state.revision
    }

    /// Returns the cluster's incarnation: a generation number that changes whenever the cluster is
    /// restored.
    #[must_use]
    pub const fn incarnation(&self) -> u64 {
        self.state.incarnation
    }

    /// The feature level in force.
    #[must_use]
    pub const fn level(&self) -> FeatureLevel {
        self.state.level
    }

    /// Returns the journal's head: its number of events and the latest hash of its hash chain.
    #[must_use]
    pub const fn journal(&self) -> Journal {
        self.state.journal
    }

    /// The revision at which institutions, facilities or services last changed.
    #[must_use]
    pub const fn catalogue_revision(&self) -> Revision {
        self.state.catalogue_revision
    }

    /// Returns the time at which the next timer is due. The leader proposes an
    /// [`crate::Operation::Tick`] at that time, so that the timer fires.
    #[must_use]
    pub fn next_timer_deadline(&self) -> Option<Moment> {
        self.state.next_timer_due()
    }

    /// Returns the digest of the state. Replicas at the same revision have the same digest.
    #[must_use]
    pub fn digest(&self) -> Digest {
        self.unloaded_digest.unwrap_or_else(|| self.state.digest())
    }

    /// Recomputes the digest from all records.
    #[must_use]
    pub fn recomputed_digest(&self) -> Digest {
        self.state.recomputed_digest()
    }

    /// Checks all records and returns the first violated invariant. It is slow, and meant for
    /// tests, simulations and background scans.
    #[must_use]
    pub fn find_violation(&self) -> Option<Violation> {
        invariants::first_violation(&self.state)
    }

    /// Returns the facility with this current or former code.
    #[must_use]
    pub fn resolve_clues(&self, clues: &Clues) -> Option<FacilityId> {
        self.state.directory.get(clues).copied()
    }

    /// All institutions by code.
    pub fn institutions(&self) -> impl Iterator<Item = (InstitutionCode, &Institution)> {
        self.state.institutions.iter().map(|(code, institution)| (*code, institution))
    }

    /// Returns the facility with this ID.
    #[must_use]
    pub fn facility(&self, id: FacilityId) -> Option<&Facility> {
        self.state.facilities.get(u64::from(id.0))
    }

    /// Iterates over facilities in ID order, starting at `id`.
    pub fn facilities_from(&self, id: FacilityId) -> impl Iterator<Item = (FacilityId, &Facility)> {
        with_typed_ids(self.state.facilities.iter_from(u64::from(id.0)), FacilityId)
    }

    /// Returns the service with this ID.
    #[must_use]
    pub fn service(&self, id: ServiceId) -> Option<&Service> {
        self.state.services.get(u64::from(id.0))
    }

    /// Iterates over services in ID order, starting at `id`.
    pub fn services_from(&self, id: ServiceId) -> impl Iterator<Item = (ServiceId, &Service)> {
        with_typed_ids(self.state.services.iter_from(u64::from(id.0)), ServiceId)
    }

    /// Returns the agenda with this ID.
    #[must_use]
    pub fn agenda(&self, id: AgendaId) -> Option<&Agenda> {
        self.state.agendas.get(u64::from(id.0))
    }

    /// Iterates over agendas in ID order, starting at `id`.
    pub fn agendas_from(&self, id: AgendaId) -> impl Iterator<Item = (AgendaId, &Agenda)> {
        with_typed_ids(self.state.agendas.iter_from(u64::from(id.0)), AgendaId)
    }

    /// Returns a live or recently ended commitment.
    #[must_use]
    pub fn commitment(&self, id: CommitmentId) -> Option<&Commitment> {
        self.state.commitments.get(id.0)
    }

    /// Iterates over commitments in ID order, starting at `id`.
    pub fn commitments_from(
        &self,
        id: CommitmentId,
    ) -> impl Iterator<Item = (CommitmentId, &Commitment)> {
        self.state.commitments.iter_from(id.0).map(|(number, c)| (CommitmentId(number), c))
    }

    /// The live commitments of a service.
    pub fn live_commitments_of<'a>(
        &'a self,
        service: &Service,
    ) -> impl Iterator<Item = CommitmentId> + 'a {
        self.state.live_commitments_of(service)
    }

    /// The number of retained commitments: live and recently ended ones.
    #[must_use]
    pub const fn commitment_count(&self) -> u64 {
        self.state.commitments.len()
    }

    /// The number of live commitments.
    #[must_use]
    pub fn live_commitment_count(&self) -> u64 {
        self.state.commitments.len() - self.state.ended_count()
    }

    /// The number of facilities ever registered.
    #[must_use]
    pub const fn facility_count(&self) -> u64 {
        self.state.facilities.len()
    }

    /// The number of services ever registered.
    #[must_use]
    pub const fn service_count(&self) -> u64 {
        self.state.services.len()
    }

    /// The number of agendas that have not been evicted.
    #[must_use]
    pub const fn agenda_count(&self) -> u64 {
        self.state.agendas.len()
    }

    /// Returns a slot's start time, or [`Moment::ZERO`] for a bed.
    #[must_use]
    pub fn slot_start_of(&self, place: Place) -> Moment {
        self.state.slot_start_of(place)
    }

    /// Returns the time that a patient was given: the promised one, or else the slot's start.
    #[must_use]
    pub fn visit_start(&self, booking: &Commitment) -> Moment {
        self.state.visit_start(booking)
    }

    /// The service a place belongs to.
    #[must_use]
    pub fn service_of(&self, place: Place) -> Option<(ServiceId, &Service)> {
        self.state.service_of(place).ok()
    }

    /// Checks whether a commitment could be granted at this place at `now`.
    ///
    /// # Errors
    /// The rejection that a hold of only this place would get.
    pub fn check_capacity(&self, place: Place, now: Moment) -> Result<(), Rejection> {
        self.state.check_capacity(place, now, 0, false)
    }

    /// Checks whether a bed of this service could be granted at `now`. `overcapacity` skips the
    /// capacity check.
    ///
    /// # Errors
    /// As for [`Ledger::check_capacity`].
    pub fn check_bed_capacity(
        service: &Service,
        now: Moment,
        overcapacity: bool,
    ) -> Result<(), Rejection> {
        State::check_bed_capacity(service, now, overcapacity)
    }

    /// Returns a request's cached outcome, if it is still retained.
    #[must_use]
    pub fn cached_outcome(&self, request: &RequestId) -> Option<&CachedOutcome> {
        self.state.requests.cached_outcome(request)
    }

    /// Returns the sizes of the deduplication cache: the number of requests with a unique ID, and
    /// the number of bulk streams.
    #[must_use]
    pub fn request_counts(&self) -> (usize, usize) {
        self.state.requests.len()
    }

    /// Iterates over the cached outcomes of requests with a unique ID, starting at `uuid`, for a
    /// checkpoint.
    pub fn unique_requests_from(&self, uuid: u128) -> impl Iterator<Item = (u128, &CachedOutcome)> {
        self.state.requests.unique_outcomes_from(uuid)
    }

    /// All bulk streams, for a checkpoint.
    pub fn streams(&self) -> impl Iterator<Item = (u128, &Stream)> {
        self.state.requests.streams()
    }

    /// Returns the total number of commitments that have ended, which is the next position in the
    /// eviction queue.
    #[must_use]
    pub const fn ended_commitment_total(&self) -> u64 {
        self.state.next_ended
    }

    /// Iterates over the retained ended commitments in the order in which they ended, starting at
    /// position `number`.
    pub fn ended_commitments_from(&self, number: u64) -> impl Iterator<Item = (u64, CommitmentId)> {
        self.state.ended.iter_from(number).map(|(number, id)| (number, *id))
    }

    /// Returns the counters and other checkpoint data that belong to no record.
    #[must_use]
    pub fn meta(&self) -> Meta {
        let (request_floor_millis, stream_floor_millis) =
            self.state.requests.creation_time_floors();
        Meta {
            moment: self.state.moment,
            revision: self.state.revision,
            incarnation: self.state.incarnation,
            level: self.state.level,
            journal: self.state.journal,
            catalogue_revision: self.state.catalogue_revision,
            next_agenda: self.state.next_agenda,
            next_commitment: self.state.next_commitment,
            next_ended: self.state.next_ended,
            request_floor_millis,
            stream_floor_millis,
            next_consent: self.state.legal_bases.next_consent,
            consent_sweep: self.state.legal_bases.consent_sweep,
            next_order: self.state.legal_bases.next_order,
            next_consent_request: self.state.legal_bases.next_request,
            next_justification: self.state.legal_bases.next_justification,
            next_referral: self.state.referrals.next,
            restorations: self.state.restorations.clone(),
            digest: self.digest(),
        }
    }

    /// Builds the ledger after all records of a checkpoint have been loaded.
    ///
    /// # Errors
    /// Fails if the records' digest differs from the checkpoint's.
    pub fn from_restorer(records: Restorer) -> Result<Self, RestoreError> {
        Self::from_restorer_with(records, |jobs| jobs.into_iter().for_each(|job| job()))
    }

    /// Like [`Self::from_restorer`]. `run` must run all the jobs, and may do so in parallel.
    ///
    /// # Errors
    /// Fails if the records' digest differs from the checkpoint's.
    pub fn from_restorer_with(
        records: Restorer,
        run: fn(Vec<IndexJob<'_>>),
    ) -> Result<Self, RestoreError> {
        records.finish(run).map(|state| Self { state, unloaded_digest: None })
    }

    /// Returns a copy without the tables that grow with the number of patients. It stands in for
    /// this ledger while a node loads a newer one. It can authenticate staff and report the node's
    /// status, but must not apply a command or answer a query about patients.
    #[must_use]
    pub fn unloaded(&self) -> Self {
        Self { state: self.state.without_patients(), unloaded_digest: Some(self.digest()) }
    }

    /// Whether this is the result of [`Self::unloaded`].
    #[must_use]
    pub const fn is_unloaded(&self) -> bool {
        self.unloaded_digest.is_some()
    }
}

fn with_typed_ids<'a, T: 'a, N>(
    records: impl Iterator<Item = (u64, &'a T)>,
    name: fn(u32) -> N,
) -> impl Iterator<Item = (N, &'a T)> {
    records.map(move |(number, record)| (name(u32::try_from(number).unwrap_or(u32::MAX)), record))
}

impl ApplyContext<'_> {
    /// Fires the due timers. Their events have no author.
    fn fire_timers(&mut self, commands: usize) {
        let author = self.author.take();
        let policy = self.policy;
        let caller = core::mem::take(&mut self.caller);
        self.policy = self.state.legal_bases.policy_version();
        self.fire_due_timers(commands);
        self.author = author;
        self.caller = caller;
        self.policy = policy;
    }

    /// Executes one command. A retry gets the cached outcome; otherwise the deadline, feature level
    /// and role are checked before the operation is applied.
    fn execute(&mut self, command: &Command) -> Applied {
        let revision = self.revision;
        let fingerprint = match command.request {
            RequestId::Natural => 0,
            _ => command.fingerprint(),
        };
        match self.state.requests.lookup(&command.request, fingerprint, self.moment) {
            Ok(CacheLookup::Hit(CachedOutcome { revision, outcome, .. })) => {
                return Applied { revision, outcome };
            }
            Ok(CacheLookup::Miss) => {}
            Err(rejection) => {
                return Applied { revision, outcome: rejection.into() };
            }
        }
        let late = command.not_after > Moment::ZERO && self.moment > command.not_after;
        let outcome = if late {
            Rejection::TooLate.into()
        } else if let Some(level) = command.missing_level(self.state.level) {
            Rejection::UpgradeUnfinished { level }.into()
        } else if !command.operation.roles(self.state.level).allows(command.author)
            || command.operation.required_permission().is_some_and(|it| self.lacks_permission(it))
        {
            Rejection::RoleMissing.into()
        } else if let Err(rejection) = self.check_session(&command.operation) {
            rejection.into()
        } else if let Err(rejection) = self.check_representative(&command.operation) {
            rejection.into()
        } else {
            command.operation.apply(self).map_or_else(
                |rejection| {
                    self.record_denied_operation(&command.operation, &rejection);
                    rejection.into()
                },
                Outcome::from,
            )
        };
        let cached = CachedOutcome { fingerprint, revision, outcome: outcome.clone() };
        self.state.requests.cache(&command.request, cached, self.moment);
        Applied { revision, outcome }
    }
}

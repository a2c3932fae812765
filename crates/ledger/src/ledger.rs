//! The ledger's entry point: it turns commands and a timestamp into outcomes and events.

use crate::digest::{Digest, stamp};
use crate::events::{Event, Happening};
use crate::invariants::{self, Violation};
use crate::limits::COMMANDS_PER_ENTRY_MAX;
use crate::model::{
    Agenda, AgendaId, Clues, Commitment, CommitmentId, Deed, Facility, FacilityId, FeatureLevel,
    Institution, InstitutionCode, Moment, PersonId, Place, ReferralId, RequestId, Revision,
    Service, ServiceId,
};
use crate::operations::command::{Act, Command};
use crate::operations::{Hold, Terms};
use crate::outcome::Outcome;
use crate::refusal::Refusal;
use crate::state::{Journal, Meta, Receipt, RestoreError, Restorer, Seen, State, Step, Stream};
use alloc::vec::Vec;

/// Minimum eviction budget for old request IDs per log entry, so that they are also evicted under
/// light load.
const REQUESTS_FORGOTTEN_MIN: usize = 64;

/// The replicated state. A clone is cheap and unaffected by later writes, so it serves readers as
/// the view at its revision.
#[derive(Clone, Debug, Default)]
pub struct Ledger {
    state: State,
}

/// An immutable snapshot of the ledger at a revision.
pub type View = Ledger;

/// A command's outcome and revision.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Applied {
    /// The revision at which it took effect; for a retry, that of the first attempt.
    pub revision: Revision,
    /// The command's outcome.
    pub outcome: Outcome,
}

impl Ledger {
    /// Creates an empty ledger for a cluster incarnation.
    #[must_use]
    pub fn new(incarnation: u64) -> Self {
        Self { state: State { incarnation, ..State::default() } }
    }

    /// Applies one log entry: the leader's timestamp and its commands, in order.
    ///
    /// This is total and deterministic. Due timers fire first, and every command gets an outcome. A
    /// rejected command changes nothing, except that a facility's acceptance of an offer is
    /// recorded. Events are appended to `events`.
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
        self.state.renew_openings(moment);
        self.state.moment = moment;
        self.state.requests.forget(moment, REQUESTS_FORGOTTEN_MIN.max(2 * commands.len()));
        self.state.prefetch(commands);
        let mut outcomes = Vec::with_capacity(commands.len());
        for (index, command) in commands.iter().enumerate() {
            let revision = self.state.revision.next();
            let mut step = Step {
                state: &mut self.state,
                events,
                revision,
                moment,
                author: command.author,
                presence: command.presence,
                policy: None,
            };
            // Every decision cites the policy in force or, if there is none, the sender's version.
            step.policy = step.state.permissions.version().or(command.policy);
            if index == 0 {
                step.time_passes(commands.len());
            }
            outcomes.push(step.carry_out(command));
            self.state.revision = revision;
        }
        outcomes
    }

    /// Records the journal's new head after an entry's events were appended to its hash chain.
    ///
    /// # Panics
    /// If the journal became shorter.
    pub fn seal(&mut self, journal: Journal) {
        assert!(journal.events >= self.state.journal.events, "the journal must not shrink");
        self.state.journal = journal;
    }

    /// Overrides the referral count, to test its limit.
    #[cfg(test)]
    pub(crate) fn pretend_referrals(&mut self, count: u64) {
        self.state.referrals.records.pretend(count);
    }

    /// Overrides the feature level, for tests.
    #[cfg(test)]
    pub(crate) const fn pretend_level(&mut self, level: FeatureLevel) {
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

    /// The cluster's incarnation, which changes on every restoration.
    #[must_use]
    pub const fn incarnation(&self) -> u64 {
        self.state.incarnation
    }

    /// The feature level in force.
    #[must_use]
    pub const fn level(&self) -> FeatureLevel {
        self.state.level
    }

    /// The journal's current head.
    #[must_use]
    pub const fn journal(&self) -> Journal {
        self.state.journal
    }

    /// The revision at which institutions, facilities or services last changed.
    #[must_use]
    pub const fn catalogue_revision(&self) -> Revision {
        self.state.catalogue_revision
    }

    /// Returns the next deadline. The leader proposes an [`Act::Tick`] at that time.
    #[must_use]
    pub fn next_due(&self) -> Option<Moment> {
        self.state.next_due()
    }

    /// Returns the digest of the state. Replicas at the same revision have the same digest.
    #[must_use]
    pub fn digest(&self) -> Digest {
        self.state.digest()
    }

    /// Recomputes the digest from all records.
    #[must_use]
    pub fn recomputed_digest(&self) -> Digest {
        self.state.recomputed_digest()
    }

    /// Checks all records and returns the first violated invariant. It is slow, and meant for
    /// tests, simulations and background scans.
    #[must_use]
    pub fn violation(&self) -> Option<Violation> {
        invariants::first_violation(&self.state)
    }

    /// Returns the facility with this current or former code.
    #[must_use]
    pub fn resolve(&self, clues: &Clues) -> Option<FacilityId> {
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
        numbered(self.state.facilities.iter_from(u64::from(id.0)), FacilityId)
    }

    /// Returns the service with this ID.
    #[must_use]
    pub fn service(&self, id: ServiceId) -> Option<&Service> {
        self.state.services.get(u64::from(id.0))
    }

    /// Iterates over services in ID order, starting at `id`.
    pub fn services_from(&self, id: ServiceId) -> impl Iterator<Item = (ServiceId, &Service)> {
        numbered(self.state.services.iter_from(u64::from(id.0)), ServiceId)
    }

    /// Returns the agenda with this ID.
    #[must_use]
    pub fn agenda(&self, id: AgendaId) -> Option<&Agenda> {
        self.state.agendas.get(u64::from(id.0))
    }

    /// Iterates over agendas in ID order, starting at `id`.
    pub fn agendas_from(&self, id: AgendaId) -> impl Iterator<Item = (AgendaId, &Agenda)> {
        numbered(self.state.agendas.iter_from(u64::from(id.0)), AgendaId)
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
    pub fn live_of<'a>(&'a self, service: &Service) -> impl Iterator<Item = CommitmentId> + 'a {
        self.state.live_of(service)
    }

    /// The number of retained commitments: live and recently ended ones.
    #[must_use]
    pub const fn commitment_count(&self) -> u64 {
        self.state.commitments.len()
    }

    /// The number of live commitments.
    #[must_use]
    pub const fn live_count(&self) -> u64 {
        self.state.commitments.len() - self.state.ended.len()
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
    pub fn start_of(&self, place: Place) -> Moment {
        self.state.start_of(place)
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
    pub fn room(&self, place: Place, now: Moment) -> Result<(), Refusal> {
        self.state.room(place, now, 0, false)
    }

    /// Checks whether a bed of this service could be granted at `now`. `beyond` skips the capacity
    /// check.
    ///
    /// # Errors
    /// As for [`Ledger::room`].
    pub fn bed_room(service: &Service, now: Moment, beyond: bool) -> Result<(), Refusal> {
        State::bed_room(service, now, beyond)
    }

    /// Returns a request's cached outcome, if it is still retained.
    #[must_use]
    pub fn receipt(&self, request: &RequestId) -> Option<&Receipt> {
        self.state.requests.receipt(request)
    }

    /// Returns the number of retained unique requests and bulk streams.
    #[must_use]
    pub fn request_counts(&self) -> (usize, usize) {
        self.state.requests.len()
    }

    /// Unique requests from this id on, for a checkpoint.
    pub fn unique_from(&self, uuid: u128) -> impl Iterator<Item = (u128, &Receipt)> {
        self.state.requests.unique_from(uuid)
    }

    /// All bulk streams, for a checkpoint.
    pub fn streams(&self) -> impl Iterator<Item = (u128, &Stream)> {
        self.state.requests.streams()
    }

    /// Returns the total number of commitments that have ended, which is the next position in the
    /// eviction queue.
    #[must_use]
    pub const fn ended_ever(&self) -> u64 {
        self.state.next_ended
    }

    /// Iterates over the retained ended commitments in the order in which they ended, starting at
    /// position `number`.
    pub fn ended_from(&self, number: u64) -> impl Iterator<Item = (u64, CommitmentId)> {
        self.state.ended.iter_from(number).map(|(number, id)| (number, *id))
    }

    /// Returns the counters and other checkpoint data that belong to no record.
    #[must_use]
    pub fn meta(&self) -> Meta {
        let (request_floor_millis, stream_floor_millis) = self.state.requests.floors();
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
            next_consent: self.state.permissions.next_consent,
            next_order: self.state.permissions.next_order,
            next_consent_request: self.state.permissions.next_request,
            next_justification: self.state.permissions.next_justification,
            next_referral: self.state.referrals.next,
            restorations: self.state.restorations.clone(),
            digest: self.digest(),
        }
    }

    /// Builds the ledger after all records of a checkpoint have been loaded.
    ///
    /// # Errors
    /// Fails if the records' digest differs from the checkpoint's.
    pub fn restored(records: Restorer) -> Result<Self, RestoreError> {
        records.finish().map(|state| Self { state })
    }
}

fn numbered<'a, T: 'a, N>(
    records: impl Iterator<Item = (u64, &'a T)>,
    name: fn(u32) -> N,
) -> impl Iterator<Item = (N, &'a T)> {
    records.map(move |(number, record)| (name(u32::try_from(number).unwrap_or(u32::MAX)), record))
}

impl Step<'_> {
    /// Fires the due timers. Their events have no author.
    fn time_passes(&mut self, commands: usize) {
        let (author, policy) = (self.author.take(), self.policy);
        let presence = core::mem::take(&mut self.presence);
        self.policy = self.state.permissions.version();
        self.expire(commands);
        (self.author, self.presence, self.policy) = (author, presence, policy);
    }

    /// Executes one command. A retry gets the cached outcome; otherwise the deadline, feature level
    /// and role are checked before the operation is applied.
    fn carry_out(&mut self, command: &Command) -> Applied {
        let revision = self.revision;
        let fingerprint = match command.request {
            RequestId::Natural => 0,
            _ => stamp(0, &(&command.act, command.author)),
        };
        match self.state.requests.look(&command.request, fingerprint, self.moment) {
            Ok(Seen::Before(Receipt { revision, outcome, .. })) => {
                return Applied { revision, outcome };
            }
            Ok(Seen::Never) => {}
            Err(refusal) => {
                return Applied { revision, outcome: refusal.into() };
            }
        }
        let late = command.not_after > Moment::ZERO && self.moment > command.not_after;
        let outcome = if late {
            Refusal::TooLate.into()
        } else if let Some(level) = command.waits_for(self.state.level) {
            Refusal::UpgradeUnfinished { level }.into()
        } else if !command.act.roles(self.state.level).cover(command.author) {
            Refusal::RoleMissing.into()
        } else if let Err(refusal) = self.judge_representative(&command.act) {
            refusal.into()
        } else {
            command.act.apply(self).map_or_else(
                |refusal| {
                    self.denied(&command.act, &refusal);
                    refusal.into()
                },
                Outcome::from,
            )
        };
        let receipt = Receipt { fingerprint, revision, outcome: outcome.clone() };
        self.state.requests.remember(&command.request, receipt, self.moment);
        Applied { revision, outcome }
    }

    /// Records the attempt if the operation was rejected for lack of a legal basis.
    fn denied(&mut self, act: &Act, refusal: &Refusal) {
        if refusal.denial().is_none() {
            return;
        }
        let person = |id: &CommitmentId| self.state.known(*id).ok().and_then(|c| c.person);
        let patient = |id: &ReferralId| self.state.referrals.known(*id).ok().and_then(|r| r.person);
        let (person, deed) = match act {
            Act::MakeOffers(act) => (patient(&act.referral), act.deed()),
            Act::AnswerOffer(act) => (patient(&act.referral), Deed::Book),
            Act::ReturnReferral(act) => (patient(&act.referral), Deed::Book),
            Act::Hold(Hold { person, terms: Terms::Hold { .. }, .. }) => (*person, Deed::Hold),
            Act::Hold(Hold { person, terms: Terms::Book, .. }) => (*person, Deed::Book),
            Act::BookSeries(act) => (act.person, Deed::Book),
            Act::JoinWaiting(act) => (Some(act.person), Deed::Book),
            Act::OfferPlace(act) => (Some(act.person), Deed::Hold),
            Act::Extend(act) => (person(&act.commitment), Deed::Hold),
            Act::Confirm(act) => (person(&act.commitment), Deed::Book),
            Act::Transfer(act) => (person(&act.commitment), Deed::Book),
            Act::TransferSeries(act) => (person(&act.commitment), Deed::Book),
            Act::Correct(act) => (person(&act.commitment), Deed::Book),
            Act::Arrive(act) => (person(&act.commitment), Deed::Receive),
            Act::AttachEnvelope(act) => (person(&act.commitment), Deed::Disclose),
            Act::Disclose(act) => (Some(act.person), Deed::Disclose),
            Act::ReleaseEnvelope(act) => (person(&act.commitment), Deed::Disclose),
            _ => return,
        };
        self.tried(person, deed, refusal);
    }

    /// Emits a `Denied` event for the person if the rejection is a legal denial.
    pub(crate) fn tried(&mut self, person: Option<PersonId>, deed: Deed, refusal: &Refusal) {
        let Some(denial) = refusal.denial() else { return };
        let institution = match refusal {
            Refusal::NeedsPermission { institution, .. }
            | Refusal::AwaitingDecision { institution, .. } => Some(*institution),
            _ => None,
        };
        if let Some(person) = person {
            let person = self.state.people.person(person).map_or(person, |(id, _)| id);
            self.happened(None, Happening::Denied { person, deed, denial, institution });
        }
    }
}

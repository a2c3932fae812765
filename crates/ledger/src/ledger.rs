//! The ledger: commands and a moment in, outcomes and events out.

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

/// Requests forgotten with each entry at least, so that old ones go even when little is asked.
const REQUESTS_FORGOTTEN_MIN: usize = 64;

/// The replicated state. A clone costs nothing, never changes and serves every reader: it *is* the
/// view at its revision.
#[derive(Clone, Debug, Default)]
pub struct Ledger {
    state: State,
}

/// An immutable picture of the ledger at a revision.
pub type View = Ledger;

/// What became of one command, and where in the log.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Applied {
    /// The revision at which it took effect: its own, or for a retry the first one's.
    pub revision: Revision,
    /// What became of it.
    pub outcome: Outcome,
}

impl Ledger {
    /// An empty ledger of a cluster's incarnation.
    #[must_use]
    pub fn new(incarnation: u64) -> Self {
        Self { state: State { incarnation, ..State::default() } }
    }

    /// Applies one entry: the moment its leader stamped, and its commands in order.
    ///
    /// Total and deterministic: every command gets an outcome, refused ones change nothing (but
    /// that a facility said yes is remembered), and whatever is due at the moment happens first.
    /// Events are appended to `events`.
    ///
    /// # Panics
    /// When the entry breaks what the log promises (moments that go back, an entry without
    /// commands or with too many), or when an assertion after a write fails: the node must stop
    /// rather than drift away from the others.
    pub fn apply(
        &mut self,
        moment: Moment,
        commands: &[Command],
        events: &mut Vec<Event>,
    ) -> Vec<Applied> {
        assert!(moment >= self.state.moment, "moments never go back");
        assert!(!commands.is_empty(), "an entry has at least one command");
        assert!(commands.len() <= COMMANDS_PER_ENTRY_MAX, "an entry has a bounded size");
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
            // Every decision cites the policy in force, or, while there is none, the sender's.
            step.policy = step.state.permissions.version().or(command.policy);
            if index == 0 {
                step.time_passes(commands.len());
            }
            outcomes.push(step.carry_out(command));
            self.state.revision = revision;
        }
        outcomes
    }

    /// Takes the journal's new place, after the events of an entry were chained.
    ///
    /// # Panics
    /// When the journal became shorter.
    pub fn seal(&mut self, journal: Journal) {
        assert!(journal.events >= self.state.journal.events, "the journal only grows");
        self.state.journal = journal;
    }

    /// As if there were so many referrals.
    #[cfg(test)]
    pub(crate) fn pretend_referrals(&mut self, count: u64) {
        self.state.referrals.records.pretend(count);
    }

    /// As if this feature level were in force.
    #[cfg(test)]
    pub(crate) const fn pretend_level(&mut self, level: FeatureLevel) {
        self.state.level = level;
    }

    /// What is read beside this file.
    pub(crate) const fn state(&self) -> &State {
        &self.state
    }

    /// The same, for the rooms that restore it.
    pub(crate) const fn state_mut(&mut self) -> &mut State {
        &mut self.state
    }

    /// The moment of the last entry.
    #[must_use]
    pub const fn moment(&self) -> Moment {
        self.state.moment
    }

    /// The revision of the last command.
    #[must_use]
    pub const fn revision(&self) -> Revision {
        self.state.revision
    }

    /// The cluster's incarnation: a restored cluster has another.
    #[must_use]
    pub const fn incarnation(&self) -> u64 {
        self.state.incarnation
    }

    /// The feature level in force.
    #[must_use]
    pub const fn level(&self) -> FeatureLevel {
        self.state.level
    }

    /// Where the journal stands.
    #[must_use]
    pub const fn journal(&self) -> Journal {
        self.state.journal
    }

    /// The revision at which institutions, facilities or services last changed.
    #[must_use]
    pub const fn catalogue_revision(&self) -> Revision {
        self.state.catalogue_revision
    }

    /// When something falls due next; the leader proposes a [`Act::Tick`] then.
    #[must_use]
    pub fn next_due(&self) -> Option<Moment> {
        self.state.next_due()
    }

    /// The digest of the state: equal revision, equal digest.
    #[must_use]
    pub fn digest(&self) -> Digest {
        self.state.digest()
    }

    /// The digest computed afresh from every record.
    #[must_use]
    pub fn recomputed_digest(&self) -> Digest {
        self.state.recomputed_digest()
    }

    /// The first of the ledger's own promises that does not hold, checked over every record.
    /// Slow: for tests, simulations and a patrol beside the work.
    #[must_use]
    pub fn violation(&self) -> Option<Violation> {
        invariants::first_violation(&self.state)
    }

    /// The facility to which a code leads, be it current or former.
    #[must_use]
    pub fn resolve(&self, clues: &Clues) -> Option<FacilityId> {
        self.state.directory.get(clues).copied()
    }

    /// All institutions by code.
    pub fn institutions(&self) -> impl Iterator<Item = (InstitutionCode, &Institution)> {
        self.state.institutions.iter().map(|(code, institution)| (*code, institution))
    }

    /// A facility.
    #[must_use]
    pub fn facility(&self, id: FacilityId) -> Option<&Facility> {
        self.state.facilities.get(u64::from(id.0))
    }

    /// Facilities from this number on, in order.
    pub fn facilities_from(&self, id: FacilityId) -> impl Iterator<Item = (FacilityId, &Facility)> {
        numbered(self.state.facilities.iter_from(u64::from(id.0)), FacilityId)
    }

    /// A service.
    #[must_use]
    pub fn service(&self, id: ServiceId) -> Option<&Service> {
        self.state.services.get(u64::from(id.0))
    }

    /// Services from this number on, in order.
    pub fn services_from(&self, id: ServiceId) -> impl Iterator<Item = (ServiceId, &Service)> {
        numbered(self.state.services.iter_from(u64::from(id.0)), ServiceId)
    }

    /// An agenda.
    #[must_use]
    pub fn agenda(&self, id: AgendaId) -> Option<&Agenda> {
        self.state.agendas.get(u64::from(id.0))
    }

    /// Agendas from this number on, in order.
    pub fn agendas_from(&self, id: AgendaId) -> impl Iterator<Item = (AgendaId, &Agenda)> {
        numbered(self.state.agendas.iter_from(u64::from(id.0)), AgendaId)
    }

    /// A commitment that is live, or ended not long ago.
    #[must_use]
    pub fn commitment(&self, id: CommitmentId) -> Option<&Commitment> {
        self.state.commitments.get(id.0)
    }

    /// Commitments from this number on, in order.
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

    /// The number of commitments kept: live ones, and those that ended not long ago.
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

    /// The number of agendas that are not over.
    #[must_use]
    pub const fn agenda_count(&self) -> u64 {
        self.state.agendas.len()
    }

    /// When a slot begins; [`Moment::ZERO`] for a bed.
    #[must_use]
    pub fn start_of(&self, place: Place) -> Moment {
        self.state.start_of(place)
    }

    /// The service a place belongs to.
    #[must_use]
    pub fn service_of(&self, place: Place) -> Option<(ServiceId, &Service)> {
        self.state.service_of(place).ok()
    }

    /// Whether a commitment could be granted here at this moment, and why not.
    ///
    /// # Errors
    /// The refusal a hold of this place alone would meet.
    pub fn room(&self, place: Place, now: Moment) -> Result<(), Refusal> {
        self.state.room(place, now, 0, false)
    }

    /// Whether a bed of this service could be granted at this moment, and why not; `beyond` leaves
    /// aside whether there is room.
    ///
    /// # Errors
    /// As [`Ledger::room`].
    pub fn bed_room(service: &Service, now: Moment, beyond: bool) -> Result<(), Refusal> {
        State::bed_room(service, now, beyond)
    }

    /// What a request answered, as far as it is remembered.
    #[must_use]
    pub fn receipt(&self, request: &RequestId) -> Option<&Receipt> {
        self.state.requests.receipt(request)
    }

    /// How many unique requests and how many bulk streams are remembered.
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

    /// How many commitments have ever ended: the number in the order of ending that the next one
    /// has.
    #[must_use]
    pub const fn ended_ever(&self) -> u64 {
        self.state.next_ended
    }

    /// Ended commitments that are remembered, from this number in the order of ending on.
    pub fn ended_from(&self, number: u64) -> impl Iterator<Item = (u64, CommitmentId)> {
        self.state.ended.iter_from(number).map(|(number, id)| (number, *id))
    }

    /// The numbers of a checkpoint that belong to no record.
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

    /// The ledger of a checkpoint whose records are all in.
    ///
    /// # Errors
    /// When the records' digest is not the checkpoint's.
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
    /// What fell due happens by itself: nobody asked for it.
    fn time_passes(&mut self, commands: usize) {
        let (author, policy) = (self.author.take(), self.policy);
        let presence = core::mem::take(&mut self.presence);
        self.policy = self.state.permissions.version();
        self.expire(commands);
        (self.author, self.presence, self.policy) = (author, presence, policy);
    }

    /// One command: a retry has the first one's answer, an expired one is refused, and only then
    /// is the act asked.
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

    /// Where the law refused, that somebody tried is remembered.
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

    /// The law refused to have something done for somebody.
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

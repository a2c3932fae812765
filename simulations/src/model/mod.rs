//! The reference model: the ledger's contract, implemented as simply as possible. It recomputes
//! everything by full scans and shares only domain types with the ledger.
//!
//! Start at [`Model::apply`].

mod bookings;
mod catalogue;
pub(crate) mod consent;
mod mistake;
mod people;
mod places;
mod records;
mod referrals;
mod requests;
mod schedules;
mod time;
mod wards;

pub use ledger::Applied;
pub use mistake::Mistake;
pub use people::Person;
pub use people::affiliations::Feed;
pub use places::FreePlaces;
pub use records::{Agenda, Commitment, Facility, Service, Statement, Ward};
pub use requests::{Remembered, Requests, Stream};

use ledger::limits::LOGIN_SECONDS;
use ledger::model::Institution;
use ledger::model::{
    AgendaId, Author, Calendar, CalendarOwner, Clues, CommitmentId, Consent, ConsentId,
    ConsentRequest, ConsentRequestId, Day, Envelope, Extract, FacilityId, FeatureLevel,
    InstitutionCode, Justification, JustificationId, Moment, Order, OrderId, PersonId, Policy,
    Presence, Referral, ReferralId, Representation, Revision, Role, ServiceId,
};
use ledger::{Act, Command, Done, Outcome, Refusal};
use std::collections::{BTreeMap, BTreeSet};

/// The whole state, as plain maps.
#[derive(Clone, Debug, Default)]
pub struct Model {
    /// The timestamp of the last entry.
    pub moment: Moment,
    /// The revision of the last command.
    pub revision: Revision,
    /// The revision of the last completed command, excluding one that is being applied.
    finished: Revision,
    /// The cluster's incarnation.
    pub incarnation: u64,
    /// The feature level in force.
    pub level: FeatureLevel,
    /// The revision at which the catalogue last changed.
    pub catalogue_revision: Revision,
    /// Institutions by code.
    pub institutions: BTreeMap<InstitutionCode, Institution>,
    /// The facility for each CLUES, including aliases.
    pub directory: BTreeMap<Clues, FacilityId>,
    /// Facilities by ID.
    pub facilities: BTreeMap<FacilityId, Facility>,
    /// Services by ID.
    pub services: BTreeMap<ServiceId, Service>,
    /// Agendas by ID.
    pub agendas: BTreeMap<AgendaId, Agenda>,
    /// The next agenda ID.
    pub next_agenda: u32,
    /// Live and recently ended commitments, by ID.
    pub commitments: BTreeMap<CommitmentId, Commitment>,
    /// The next commitment ID.
    pub next_commitment: u64,
    /// The retained ended commitments, in the order they ended.
    pub ended: Vec<CommitmentId>,
    /// Total number of commitments that have ended.
    pub ended_count: u64,
    /// Every person ever registered, by person number.
    pub people: BTreeMap<PersonId, Person>,
    /// The recorded representations: who may act for which person.
    pub representations: Vec<Representation>,
    /// The progress of each institution's affiliation feed.
    pub feeds: BTreeMap<InstitutionCode, Feed>,
    /// Revoked credentials, ordered by their original expiry day.
    pub voided: BTreeSet<(Day, PersonId, u16)>,
    /// All policy versions, oldest first.
    pub policies: Vec<Policy>,
    /// Consents by ID.
    pub consents: BTreeMap<ConsentId, Consent>,
    /// The next consent ID.
    pub next_consent: u64,
    /// Judicial orders by ID.
    pub orders: BTreeMap<OrderId, Order>,
    /// The next order ID.
    pub next_order: u64,
    /// Open consent requests by ID.
    pub asked: BTreeMap<ConsentRequestId, ConsentRequest>,
    /// The next consent request ID.
    pub next_consent_request: u64,
    /// Pending justifications of emergencies, by ID.
    pub owed: BTreeMap<JustificationId, Justification>,
    /// The next justification ID.
    pub next_justification: u64,
    /// Envelopes by booking.
    pub envelopes: BTreeMap<CommitmentId, Envelope>,
    /// Open and recently closed referrals, by ID.
    pub referrals: BTreeMap<ReferralId, Referral>,
    /// The next referral ID.
    pub next_referral: u64,
    /// The time at which each author's tokens were revoked.
    pub logins: BTreeMap<Author, Moment>,
    /// The shared calendar feeds.
    pub calendars: BTreeMap<CalendarOwner, Calendar>,
    /// The deduplication state of earlier requests.
    pub requests: Requests,
    /// The author of the command being applied.
    author: Option<Author>,
    /// The caller context of that command: the author's facility and the person they act for.
    presence: Presence,
    mistake: Option<Mistake>,
}

/// Builds the dispatch `match`: first the operations that go straight to a method, then the
/// remaining arms.
macro_rules! acts {
    ($model:ident, $act:ident, { $($name:ident $how:ident,)* } $($others:tt)*) => {
        match $act {
            $(Act::$name(act) => $model.$how(act),)*
            $($others)*
        }
    };
}

impl Model {
    /// Creates a model of an empty ledger, optionally with one deliberate error.
    #[must_use]
    pub fn new(incarnation: u64, mistake: Option<Mistake>) -> Self {
        Self { incarnation, mistake, ..Self::default() }
    }

    /// Applies one entry: first the timers that are due, then each command in order.
    pub fn apply(&mut self, moment: Moment, commands: &[Command]) -> Vec<Applied> {
        self.moment = moment;
        self.forget_requests(commands.len());
        self.time_passes(commands.len());
        let finish = |command| {
            let applied = self.carry_out(command);
            self.finished = self.revision;
            applied
        };
        commands.iter().map(finish).collect()
    }

    fn carry_out(&mut self, command: &Command) -> Applied {
        self.revision = self.revision.next();
        let revision = self.revision;
        match self.answered(command) {
            Ok(Some(answer)) => return answer,
            Ok(None) => {}
            Err(refusal) => return Applied { revision, outcome: refusal.into() },
        }
        (self.author, self.presence) = (command.author, command.presence);
        let outcome = if self.is_late(command) {
            Refusal::TooLate.into()
        } else {
            self.ask(&command.act).map_or_else(Outcome::from, Outcome::from)
        };
        let answer = Applied { revision, outcome };
        self.remember(command, answer.clone());
        answer
    }

    fn is_late(&self, command: &Command) -> bool {
        let late = self.moment > command.not_after
            || self.moment == command.not_after && self.errs(Mistake::TooLateTooEarly);
        command.not_after != Moment::ZERO && late
    }

    fn ask(&mut self, act: &Act) -> Result<Done, Refusal> {
        let said = match self.presence {
            said if said.representative.0.is_some() => 6,
            said if !said.is_empty() => 3,
            _ => 1,
        };
        let level = FeatureLevel(level_of(act).max(said));
        if self.level < level && !matches!(act, Act::RaiseLevel(_)) {
            return Err(Refusal::UpgradeUnfinished { level });
        }
        self.may_represent(act)?;
        self.act(act)
    }

    fn act(&mut self, act: &Act) -> Result<Done, Refusal> {
        acts!(self, act, {
            PutInstitution put_institution, PutFacility put_facility, CloseFacility close_facility,
            MergeFacility merge_facility, CloseService close_service,
            ReopenFacility reopen_facility, ReopenService reopen_service,
            ConfirmCapacity confirm_capacity, Report report, Heartbeat heartbeat,
            Acknowledge acknowledge, CountBeds count_beds, PublishAgenda publish_agenda,
            BlockSlots block_slots, WithdrawAgenda withdraw_agenda, Hold hold, Confirm confirm,
            Release release, Extend extend, Cancel cancel, Arrive arrive, Discharge discharge,
            Fulfil fulfil, NoShow no_show, Transfer transfer, Dispute dispute, Correct correct,
            RegisterPerson register_person, LinkPerson link_person, UnlinkPerson unlink_person,
            MergePersons merge_persons, ErasePerson erase_person, RecordDeath record_death,
            Represent represent, EndRepresentation end_representation,
            FeedAffiliations feed_affiliations, ChangeCredential change_credential,
            GrantConsent grant_consent, RevokeConsent revoke_consent,
            AnswerConsentRequest answer_request, DecideBooking decide_booking,
            CountersignConsent countersign_consent, DisputeConsent dispute_consent,
            CloseConsentDispute close_dispute,
            ReviewBooking review_booking, EnterOrder enter_order,
            CountersignOrder countersign_order, EndOrder end_order, Justify justify,
            PutPolicy put_policy, RaiseLevel raise_level, AttachEnvelope attach_envelope,
            ReleaseEnvelope release_envelope, ShredEnvelope shred_envelope, Disclose disclose,
            SetIntake set_intake, PublishEnvelopeKey publish_envelope_key,
            RequestReferral request_referral, TriageReferral triage_referral,
            MakeOffers make_offers, AnswerOffer answer_offer, AdvanceReferral advance_referral,
            CloseReferral leave, ReturnReferral return_referral,
            PutSchedule put_schedule, RollSchedule roll_schedule,
            Attend attend, JoinWaiting join_waiting, LeaveWaiting leave_waiting,
            OfferPlace offer_place, BookSeries book_series, SetModality set_modality,
            CancelSeries cancel_series, TransferSeries transfer_series,
        }
            Act::Tick => Ok(Done::Plain),
            Act::Exchange(act) => self.exchange(*act),
            Act::EndLogins(act) => self.end_logins(act.author),
            Act::PutCalendar(act) => self.put_calendar(act.owner, act.hash),
            // Audit records of reads and exports change no state.
            Act::Tell(act) => self.who(act.person).map(|_| Done::Plain),
            Act::HandOut(act) => self.hand_out(act.extract),
            Act::ReadList(_) => Ok(Done::Plain),
        )
    }

    fn hand_out(&self, extract: Extract) -> Result<Done, Refusal> {
        match self.author.map(|author| author.role) {
            Some(Role::Operator | Role::Auditor) => Ok(Done::Plain),
            None if matches!(extract, Extract::Copy | Extract::Watch) => Ok(Done::Plain),
            _ => Err(Refusal::RoleMissing),
        }
    }

    fn put_calendar(
        &mut self,
        mut owner: CalendarOwner,
        hash: Option<[u8; 32]>,
    ) -> Result<Done, Refusal> {
        let is_personal = matches!(owner, CalendarOwner::OfPerson { .. });
        let may = |author: &Author| match author.role {
            Role::Operator => true,
            Role::Auditor => false,
            role => hash.is_none() || (role == Role::Citizen) == is_personal,
        };
        let author = self.author.filter(may).ok_or(Refusal::RoleMissing)?;
        match &mut owner {
            CalendarOwner::OfPerson { person } => *person = self.who(*person)?,
            CalendarOwner::AtService { service } if self.services.contains_key(service) => {}
            CalendarOwner::AtService { .. } => return Err(Refusal::UnknownService),
        }
        self.calendars.remove(&owner);
        self.calendars.extend(hash.map(|hash| (owner, Calendar { hash, author })));
        Ok(Done::Plain)
    }

    /// Revokes an author's tokens. Also evicts up to two expired revocations, oldest first.
    fn end_logins(&mut self, of: Author) -> Result<Done, Refusal> {
        if !self.author.is_some_and(|asks| asks == of || asks.role == Role::Operator) {
            return Err(Refusal::RoleMissing);
        }
        for _ in 0..2 {
            let oldest = self.logins.iter().map(|(author, at)| (*at, *author)).min();
            let Some((at, author)) = oldest else { break };
            if at.plus_seconds(LOGIN_SECONDS) <= self.moment {
                self.logins.remove(&author);
            }
        }
        self.logins.insert(of, self.moment);
        Ok(Done::Plain)
    }

    const fn errs(&self, mistake: Mistake) -> bool {
        matches!(self.mistake, Some(made) if made as u8 == mistake as u8)
    }
}

/// Returns the lowest feature level that supports an operation.
const fn level_of(act: &Act) -> u16 {
    match act {
        Act::CancelSeries(_) | Act::TransferSeries(_) => 9,
        Act::Correct(act) if matches!(act.ended, Some(ledger::model::Ending::Cancelled)) => 9,
        Act::BookSeries(act) if act.practitioner.0.is_some() => 9,
        Act::PutSchedule(act) if act.practitioners.0.is_some() => 9,
        Act::RollSchedule(act) if act.practitioners.0.is_some() => 9,
        Act::Report(act) if act.counted.0.is_some() => 3,
        Act::Represent(_) | Act::EndRepresentation(_) => 6,
        Act::CountBeds(_) => 3,
        Act::CountersignConsent(_) | Act::DisputeConsent(_) | Act::CloseConsentDispute(_) => 9,
        Act::GrantConsent(act) if act.evidence.0.is_some() => 9,
        Act::AnswerConsentRequest(act) if act.evidence.0.is_some() => 9,
        Act::PutPolicy(act) if act.policy.evidence.0.is_some() => 9,
        Act::ReadList(_) | Act::PutCalendar(_) => 6,
        Act::Hold(act) if act.another.0.is_some() => 4,
        Act::EndLogins(_) | Act::Exchange(_) | Act::RecordDeath(_) => 4,
        Act::PutInstitution(act) if act.institution.holidays.0.is_some() => 7,
        Act::PutFacility(act) if act.profile.address.0.is_some() => 7,
        Act::SetModality(_) => 6,
        Act::PutSchedule(act) if act.sessions.0.is_some() => 6,
        Act::RollSchedule(act) if act.sessions.0.is_some() => 6,
        Act::PutSchedule(_)
        | Act::RollSchedule(_)
        | Act::Attend(_)
        | Act::JoinWaiting(_)
        | Act::LeaveWaiting(_)
        | Act::OfferPlace(_)
        | Act::BookSeries(_) => 5,
        _ => 1,
    }
}

//! The reference model: the ledger's contract, implemented as simply as possible. It recomputes
//! everything by full scans and shares only domain types with the ledger.
//!
//! Start at [`Model::apply`].

mod accounts;
mod bookings;
mod care;
mod catalogue;
mod changes;
pub(crate) mod consent;
mod messages;
mod mutant;
mod offline;
mod people;
mod places;
mod records;
mod recovery;
mod referrals;
mod requests;
mod schedules;
mod staff;
mod time;
mod wards;

pub use care::Care;
pub use changes::Changes;
pub use ledger::Applied;
pub use mutant::ModelMutant;
pub use people::Person;
pub use people::affiliations::AffiliationFeed;
pub use places::FreePlaces;
pub use records::{Agenda, Commitment, Facility, Service, Ward, WardReport};
pub use requests::{CachedRequest, RequestCache, Stream};

use ledger::limits::REVOCATION_RETENTION_SECONDS;
use ledger::model::{Account, AccountId, DisplayName, FileFormat, Job, ReceiptStatus, StaffMember};
use ledger::model::{
    AgendaId, Author, Calendar, CalendarOwner, CallerContext, Case, CaseSummary, Clues,
    CommitmentId, Consent, ConsentId, ConsentRequest, ConsentRequestId, Day, Envelope, ExportKind,
    FacilityId, FeatureLevel, Institution, InstitutionCode, JudicialOrder, Justification,
    JustificationId, Moment, OrderId, PersonDetails, PersonId, Policy, Purpose, Referral,
    ReferralId, Representation, Revision, Role, ServiceId, SuspensionReason,
};
use ledger::{Command, Done, Operation, Outcome, Rejection};
use std::collections::{BTreeMap, BTreeSet};

/// The reference model's copy of the whole ledger state, stored in plain maps.
#[derive(Clone, Debug, Default)]
pub struct Model {
    /// The timestamp of the last entry.
    pub moment: Moment,
    /// The revision of the last command.
    pub revision: Revision,
    /// The revision of the last completed command. Unlike `revision`, it does not include the
    /// command being applied.
    completed_revision: Revision,
    /// The cluster's incarnation.
    pub incarnation: u64,
    /// The feature level in force.
    pub level: FeatureLevel,
    /// The revision at which the catalogue last changed.
    pub catalogue_revision: Revision,
    /// Institutions by code.
    pub institutions: BTreeMap<InstitutionCode, Institution>,
    /// The facility for each CLUES, including aliases.
    pub facility_by_clues: BTreeMap<Clues, FacilityId>,
    /// Facilities by ID.
    pub facilities: BTreeMap<FacilityId, Facility>,
    /// The display names of logins and practitioners.
    pub display_names: BTreeMap<StaffMember, DisplayName>,
    /// Staff accounts by ID.
    pub accounts: BTreeMap<AccountId, Account>,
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
    pub ended_commitments: Vec<CommitmentId>,
    /// Total number of commitments that have ended.
    pub ended_count: u64,
    /// When the links about each patient were revoked.
    pub link_revocations: Vec<(PersonId, Moment)>,
    /// Every person ever registered, by person number.
    pub people: BTreeMap<PersonId, Person>,
    /// Patient details, by the person's current number.
    pub details: BTreeMap<PersonId, PersonDetails>,
    /// The summary stored for each referral, hold or booking that has one.
    pub summaries: BTreeMap<Case, CaseSummary>,
    /// The recorded representations: who may act for which person.
    pub representations: Vec<Representation>,
    /// The progress of each institution's affiliation feed.
    pub feeds: BTreeMap<InstitutionCode, AffiliationFeed>,
    /// Revoked or suspended credentials (health cards), each as its original expiry day, its holder
    /// and its generation number.
    pub revoked_credentials: BTreeSet<(Day, PersonId, u16)>,
    /// The latest one-time code of each person.
    pub codes: BTreeMap<PersonId, ledger::model::OneTimeCode>,
    /// The retained sign-in codes, by number.
    pub sign_in_codes: BTreeMap<u64, ledger::model::SignInCode>,
    /// The latest signals of each facility that has sent one.
    pub presence: BTreeMap<FacilityId, ledger::model::PresenceState>,
    /// The phone numbers that have opted out of messages.
    pub opt_outs: BTreeSet<ledger::model::Encrypted>,
    /// The devices that may work without a connection.
    pub offline_devices: BTreeMap<(FacilityId, u64), ledger::model::OfflineDevice>,
    /// The entries that they have sent, by number.
    pub offline_records: BTreeMap<u64, ledger::model::OfflineRecord>,
    /// The patients' recent replies, by subject and ID.
    pub replies: BTreeMap<(u64, u64), ledger::model::HandledReply>,
    /// All policy versions, oldest first.
    pub policies: Vec<Policy>,
    /// Consents by ID.
    pub consents: BTreeMap<ConsentId, Consent>,
    /// The next consent ID.
    pub next_consent: u64,
    /// The consent ID at which the eviction of ended consents resumes.
    pub consent_sweep: Option<u64>,
    /// Judicial orders by ID.
    pub orders: BTreeMap<OrderId, JudicialOrder>,
    /// The next order ID.
    pub next_order: u64,
    /// Open consent requests by ID.
    pub consent_requests: BTreeMap<ConsentRequestId, ConsentRequest>,
    /// The next consent request ID.
    pub next_consent_request: u64,
    /// Pending justifications of emergencies, by ID.
    pub justifications: BTreeMap<JustificationId, Justification>,
    /// The next justification ID.
    pub next_justification: u64,
    /// Envelopes by booking.
    pub envelopes: BTreeMap<CommitmentId, Envelope>,
    /// Open and recently closed referrals, by ID.
    pub referrals: BTreeMap<ReferralId, Referral>,
    /// Studies, medicines and documents.
    pub care: Care,
    /// The changes that can be undone.
    pub changes: Changes,
    /// The next referral ID.
    pub next_referral: u64,
    /// For each author whose access tokens were revoked, the time of the revocation.
    pub logins_ended_at: BTreeMap<Author, Moment>,
    /// The shared calendar feeds, by owner.
    pub calendars: BTreeMap<CalendarOwner, Calendar>,
    /// The deduplication state of earlier requests.
    pub requests: RequestCache,
    /// The author of the command being applied.
    author: Option<Author>,
    /// The caller context of the command being applied: the author's facility and the person they
    /// act for.
    caller: CallerContext,
    mutant: Option<ModelMutant>,
}

/// Builds the `match` that executes an operation. Each `Variant method` pair in the braces becomes
/// an arm that calls that method of the model. Any arms after the braces are copied as written.
macro_rules! operations {
    ($model:ident, $act:ident, { $($name:ident $how:ident,)* } $($others:tt)*) => {
        match $act {
            $(Operation::$name(execute) => $model.$how(execute),)*
            $($others)*
            #[allow(unreachable_patterns, reason = "a new operation needs no model")]
            other => unreachable!("{other:?} has no model, so it must not be generated"),
        }
    };
}

/// The pattern of every operation on a study, a medicine or a document.
macro_rules! care_operation {
    () => {
        Operation::BookStudy(_)
            | Operation::CancelStudy(_)
            | Operation::PutMedicines(_)
            | Operation::ReportStock(_)
            | Operation::EnterLine(_)
            | Operation::ReserveLine(_)
            | Operation::ReleaseLine(_)
            | Operation::CancelLine(_)
            | Operation::Dispense(_)
            | Operation::UndoDispense(_)
            | Operation::RecordLineNotice(_)
            | Operation::RecordLineCall(_)
            | Operation::PublishDocument(_)
            | Operation::RemoveDocument(_)
            | Operation::ReadDocuments(_)
            | Operation::RequestDocument(_)
            | Operation::SendDocument(_)
            | Operation::FetchDocument(_)
            | Operation::DeclineDocument(_)
            | Operation::CloseDocumentRequest(_)
    };
}

/// Matches the operations on attachments.
macro_rules! attachment_operation {
    () => {
        Operation::AddAttachment(_)
            | Operation::OpenAttachment(_)
            | Operation::ReleaseAttachment(_)
            | Operation::RemoveAttachment(_)
            | Operation::RewrapAttachment(_)
            | Operation::RecordResultNotice(_)
            | Operation::RecordResultCall(_)
    };
}

impl Model {
    /// Creates a model of an empty ledger, optionally with one deliberate error.
    #[must_use]
    pub fn new(incarnation: u64, mutant: Option<ModelMutant>) -> Self {
        Self { incarnation, mutant, ..Self::default() }
    }

    /// Applies one entry: first the timers that are due, then each command in order.
    pub fn apply(&mut self, moment: Moment, commands: &[Command]) -> Vec<Applied> {
        self.moment = moment;
        self.evict_requests(commands.len());

        // A timer has no caller, so clear the previous command's.
        self.author = None;
        self.caller = CallerContext::default();
        self.fire_timers(commands.len());

        let finish = |command| {
            let applied = self.apply_command(command);
            self.completed_revision = self.revision;
            applied
        };
        commands.iter().map(finish).collect()
    }

    fn apply_command(&mut self, command: &Command) -> Applied {
        self.revision = self.revision.next();
        let revision = self.revision;
        match self.cached_response(command) {
            Ok(Some(response)) => return response,
            Ok(None) => {}
            Err(rejection) => return Applied { revision, outcome: rejection.into() },
        }
        self.author = command.author;
        self.caller = command.caller;
        let outcome = if self.is_past_deadline(command) {
            Rejection::TooLate.into()
        } else {
            self.authorise_and_execute(&command.operation).map_or_else(Outcome::from, Outcome::from)
        };
        let response = Applied { revision, outcome };
        self.cache_response(command, response.clone());
        response
    }

    fn is_past_deadline(&self, command: &Command) -> bool {
        let late = self.moment > command.not_after
            || self.moment == command.not_after && self.has_mutant(ModelMutant::RejectedAtDeadline);
        command.not_after != Moment::ZERO && late
    }

    fn authorise_and_execute(&mut self, operation: &Operation) -> Result<Done, Rejection> {
        let context_level = match self.caller {
            context_level if context_level.session.is_some() => 11,
            context_level if context_level.representative.is_some() => 6,
            context_level if !context_level.is_empty() => 3,
            _ => 1,
        };
        let level = FeatureLevel(required_level(operation).max(context_level));
        if self.level < level && !matches!(operation, Operation::RaiseLevel(_)) {
            return Err(Rejection::UpgradeUnfinished { level });
        }
        self.check_account_permission(operation)?;
        self.check_representative(operation)?;
        let done = self.execute_undoably(operation);
        self.offer_freed_stock();
        done
    }

    fn execute(&mut self, operation: &Operation) -> Result<Done, Rejection> {
        operations!(self, operation, {
            PutInstitution put_institution, PutFacility put_facility, CloseFacility close_facility,
            MergeFacility merge_facility, CloseService close_service,
            ReopenFacility reopen_facility, ReopenService reopen_service,
            EditFacility edit_facility, SetBeds set_beds, RecordPresence record_presence,
            AddService add_service, PutDisplayName put_display_name, ReviewFinding review_finding,
            InviteAccount invite_account, ReinviteAccount reinvite_account,
            RevokeAccount revoke_account, AcceptInvitation accept_account_invitation,
            SignIn sign_in, SetAccountJob set_account_job, TakePermission take_permission,
            SetAccountPermissions set_account_permissions, EndTakenPermission end_taken_permission,
            RecordSignInFailure record_sign_in_failure,
            ConfirmCapacity confirm_capacity, Report report, Heartbeat heartbeat,
            Acknowledge acknowledge_freed_bed, CountBeds count_beds, PublishAgenda publish_agenda,
            BlockSlots block_slots, WithdrawAgenda withdraw_agenda, Hold hold, Confirm confirm,
            Release release, Extend extend, Cancel cancel, Arrive arrive, Discharge discharge,
            Fulfil fulfil, NoShow no_show, Transfer transfer, Dispute dispute,
            Correct correct_booking, CancelVisit cancel_visit, CancelImported cancel_imported,
            RegisterPerson register_person, LinkPerson link_person, UnlinkPerson unlink_person,
            MergePersons merge_persons, ErasePerson erase_person, RecordDeath record_death,
            Represent add_representative, EndRepresentation end_representation,
            FeedAffiliations feed_affiliations, ChangeCredential change_credential,
            GrantConsent grant_consent, RevokeConsent revoke_consent,
            AnswerConsentRequest answer_consent_request, DecideBooking decide_booking,
            CountersignConsent countersign_consent, DisputeConsent dispute_consent,
            CloseConsentDispute close_dispute,
            ReviewBooking review_booking, EnterOrder enter_judicial_order,
            CountersignOrder countersign_order, EndOrder end_order, Justify justify,
            PutPolicy put_policy, RaiseLevel raise_feature_level, AttachEnvelope attach_envelope,
            ReleaseEnvelope release_envelope, ShredEnvelope shred_envelope, Disclose disclose,
            Suspend suspend, Resume resume, UndoChange undo_change,
            SetIntake set_intake, PublishEnvelopeKey publish_envelope_key,
            SetPreparation set_preparation,
            PutOfflineDevice put_offline_device, RecordOfflineEntry record_offline_entry,
            SettleOfflineEntry settle_offline_entry,
            SetEmergencyRate set_emergency_rate,
            RequestReferral request_referral, TriageReferral triage_referral,
            MakeOffers make_offers, AnswerOffer answer_offer, AdvanceReferral advance_referral,
            CloseReferral close_referral_operation, ReturnReferral return_referral,
            RedirectReferral redirect_referral, SetPathway set_pathway,
            ReopenReferral reopen_referral,
            AcknowledgeReferral acknowledge_referral, AddReferralNote add_referral_note,
            AddIncidentPatients add_incident_patients, IdentifyPatient identify_patient,
            UndoIdentification undo_identification, UndoReferralDeath undo_referral_death,
            PutSchedule put_schedule, RollSchedule roll_schedule,
            RecordReceipt record_receipt, PutOptOut put_opt_out,
            ReportLostBooking report_lost_booking, SettleRecoveryItem settle_recovery_item,
            QueueMessage queue_message, RecordDelivery record_delivery, RecordCall record_call,
            AnswerLink answer_via_link, IssueCode issue_code, EnterCode enter_code,
            Attend confirm_attendance, JoinWaiting join_waiting_list,
            LeaveWaiting leave_waiting_list,
            OfferPlace offer_place, BookSeries book_series, SetModality set_modality,
            CancelSeries cancel_series, TransferSeries transfer_series,
            PutDetails put_details, VerifyPhone verify_phone, RewrapDetail rewrap_detail,
            PutRegistration put_registration,
            PutSummary put_summary, RecordDisclosures record_disclosures,
            IssueSignInCode issue_sign_in_code, EnterSignInCode enter_sign_in_code,
        }
            Operation::Tick => Ok(Done::Empty),
            Operation::StartChange(_) => Ok(self.start_change()),
            Operation::Exchange(operation) => self.exchange_places(*operation),
            Operation::EndLogins(operation) => self.revoke_logins(operation.author),
            Operation::PutCalendar(operation) => self.put_calendar(operation.owner, operation.hash),
            // An operation that records a read or an export for auditing does not change the state.
            Operation::RecordRead(operation) => {
                self.resolve_person(operation.person).map(|_| Done::Empty)
            }
            Operation::RecordExport(operation) => self.record_export(operation.kind),
            Operation::ReadList(_) => Ok(Done::Empty),
            care_operation!() | attachment_operation!() => self.execute_care(operation),
        )
    }

    fn record_export(&self, extract: ExportKind) -> Result<Done, Rejection> {
        match self.author.map(|author| author.role) {
            Some(Role::Operator | Role::Auditor) => Ok(Done::Empty),
            None if matches!(extract, ExportKind::Backup | ExportKind::Watch) => Ok(Done::Empty),
            _ => Err(Rejection::RoleMissing),
        }
    }

    fn put_calendar(
        &mut self,
        mut owner: CalendarOwner,
        hash: Option<[u8; 32]>,
    ) -> Result<Done, Rejection> {
        let is_personal = matches!(owner, CalendarOwner::OfPerson { .. });
        let is_allowed = |author: &Author| match author.role {
            Role::Operator => true,
            Role::Auditor => false,
            role => hash.is_none() || (role == Role::Citizen) == is_personal,
        };
        let author = self.author.filter(is_allowed).ok_or(Rejection::RoleMissing)?;
        match &mut owner {
            CalendarOwner::OfPerson { person } => *person = self.resolve_person(*person)?,
            CalendarOwner::AtService { service } if self.services.contains_key(service) => {}
            CalendarOwner::AtService { .. } => return Err(Rejection::UnknownService),
        }
        self.calendars.remove(&owner);
        self.calendars.extend(hash.map(|hash| (owner, Calendar { hash, author })));
        Ok(Done::Empty)
    }

    /// Revokes the tokens of `target`. Also removes up to two revocation records that are past
    /// their retention period, oldest first.
    fn revoke_logins(&mut self, target: Author) -> Result<Done, Rejection> {
        if !self.author.is_some_and(|caller| caller == target || caller.role == Role::Operator) {
            return Err(Rejection::RoleMissing);
        }
        for _ in 0..2 {
            let oldest = self.logins_ended_at.iter().map(|(author, at)| (*at, *author)).min();
            let Some((at, author)) = oldest else { break };
            if at.plus_seconds(REVOCATION_RETENTION_SECONDS) <= self.moment {
                self.logins_ended_at.remove(&author);
            }
        }
        self.logins_ended_at.insert(target, self.moment);
        Ok(Done::Empty)
    }

    const fn has_mutant(&self, mutant: ModelMutant) -> bool {
        matches!(self.mutant, Some(active) if active as u8 == mutant as u8)
    }
}

/// Returns the lowest feature level that supports an operation.
fn required_level(operation: &Operation) -> u16 {
    let offering = referrals::offering_of(operation);

    match operation {
        _ if has_long_reason(operation) => 13,
        _ if referrals::emergency_queues::overrides_defaults(operation) => 13,
        _ if uses_level_twelve(operation) => 12,
        Operation::LinkPerson(it) if it.grants_sign_in.is_some() => 11,
        Operation::RequestReferral(it) if it.summary.is_some() => 11,
        Operation::RequestReferral(it) if it.allow_conflict.is_some() => 11,
        Operation::PutRegistration(_) => 11,
        Operation::PutDetails(it) if it.age.is_some() => 11,
        Operation::PutSummary(it) if it.age.is_some() => 11,
        Operation::Hold(it) if it.summary.is_some() => 11,
        Operation::SetIntake(it) if it.expected.is_some() => 11,
        Operation::EditFacility(_) | Operation::SetBeds(_) => 11,
        Operation::BookStudy(it) if it.order.is_some() => 11,
        Operation::SetPreparation(_) | Operation::RecordPresence(_) => 11,
        Operation::UndoChange(_) | Operation::StartChange(_) => 11,
        Operation::PutOfflineDevice(_) | Operation::RecordOfflineEntry(_) => 11,
        Operation::SettleOfflineEntry(_) => 11,
        Operation::JoinWaiting(it) if it.hours.is_some() => 11,
        Operation::PutInstitution(it) if it.expected.is_some() => 11,
        Operation::Hold(it) if it.agreed.is_some() || it.visit.is_some() => 11,
        Operation::RequestReferral(it) if it.need.onset.is_some() => 11,
        Operation::SetPathway(_) => 11,
        _ if referrals::routine::uses_routine_rules(operation) => 11,
        Operation::AddAttachment(it) if it.file.format == FileFormat::Latin1Text => 11,
        Operation::Transfer(it) if it.routes.is_some() || it.options.is_some() => 11,
        Operation::RecordLineCall(_) => 11,
        Operation::ReportLostBooking(_) | Operation::SettleRecoveryItem(_) => 11,
        Operation::RecordLineNotice(it) if it.awaits_receipt.is_some() => 11,
        Operation::PutPolicy(it) if it.policy.enforce_jobs.is_some() => 11,
        Operation::SetAccountPermissions(_) => 11,
        Operation::TakePermission(_) | Operation::EndTakenPermission(_) => 11,
        Operation::Arrive(it) if it.time.is_some() => 11,
        Operation::PutPolicy(it) if it.policy.pathways.as_deref().is_some_and(has_onset_limit) => {
            11
        }
        Operation::Suspend(_) | Operation::Resume(_) => 10,
        Operation::PutFacility(it) if it.profile.capabilities.is_some() => 10,
        Operation::PutPolicy(it) if it.policy.capabilities.is_some() => 10,
        Operation::RequestReferral(it) if it.need.capabilities.is_some() => 10,
        Operation::PutPolicy(it) if it.policy.pathways.is_some() => 10,
        Operation::PutPolicy(it) if it.policy.ended_consent_days.is_some() => 10,
        Operation::RequestReferral(it) if it.need.pathway.is_some() => 10,
        Operation::SetIntake(it) if it.intake.order_required.is_some() => 10,
        Operation::VerifyPhone(it) if it.attestation.is_some() => 10,
        Operation::IssueSignInCode(_) | Operation::EnterSignInCode(_) => 10,
        _ if offering.is_some_and(|it| it.decision.treatment.is_some()) => 10,
        _ if referrals::emergency_queues::uses_queues(operation) => 10,
        Operation::QueueMessage(it) if it.message.links_revoked.is_some() => 10,
        Operation::RecordLineNotice(it) if it.audience.is_some() => 10,
        Operation::InviteAccount(it) if it.profile.job.is_some() => 10,
        Operation::SetAccountJob(_) => 10,
        Operation::CancelVisit(_) | Operation::CancelImported(_) => 11,
        Operation::RecordResultNotice(_) | Operation::RecordResultCall(_) => 11,
        Operation::RecordReceipt(it) if it.status == ReceiptStatus::ProviderFault => 11,
        Operation::AnswerLink(it) if it.reply.is_some() => 11,
        Operation::PutOptOut(it) if it.reply.is_some() => 11,
        Operation::RecordReceipt(_) | Operation::PutOptOut(_) => 10,
        Operation::AddReferralNote(_) => 10,
        Operation::AcknowledgeReferral(_) | Operation::RedirectReferral(_) => 10,
        Operation::UndoIdentification(_) | Operation::UndoReferralDeath(_) => 11,
        Operation::IdentifyPatient(it) if it.register_as.is_some() || it.age.is_some() => 11,
        Operation::AddIncidentPatients(_) | Operation::IdentifyPatient(_) => 10,
        _ => required_level_below_ten(operation),
    }
}

fn has_long_reason(operation: &Operation) -> bool {
    let summary = match operation {
        Operation::PutSummary(it) => return it.whole.is_some(),
        Operation::Hold(it) => &it.summary,
        Operation::RequestReferral(it) => &it.summary,
        _ => return false,
    };
    summary.as_ref().is_some_and(|it| it.whole.is_some())
}

fn uses_level_twelve(operation: &Operation) -> bool {
    let treatment = referrals::offering_of(operation).and_then(|it| it.decision.treatment);
    let is_used = match operation {
        Operation::RequestReferral(it) => it.need.traits.is_some(),
        Operation::ReopenReferral(_) => true,
        Operation::Discharge(it) => it.time.is_some(),
        Operation::InviteAccount(it) => it.profile.job == Some(Job::Regulator),
        Operation::SetAccountJob(it) => it.job == Some(Job::Regulator),
        Operation::Suspend(it) => it.reason == SuspensionReason::Full,
        Operation::AddIncidentPatients(it) => it.patients.iter().any(|it| it.deceased.is_some()),
        Operation::PutPolicy(it) => {
            let mut rules = it.policy.pathways.iter().flat_map(|table| &table.rules);
            rules.any(|rule| rule.door_seconds.is_some())
        }
        _ => false,
    };
    is_used || treatment.is_some_and(|it| it.door_seconds.is_some())
}

fn has_onset_limit(table: &ledger::model::PathwayTable) -> bool {
    table.rules.iter().any(|rule| rule.onset_limit_seconds.is_some())
}

fn required_level_below_ten(operation: &Operation) -> u16 {
    match operation {
        attachment_operation!() => 10,
        Operation::RequestDocument(it) if it.has_store.is_some() => 10,
        care_operation!() => 9,
        Operation::GrantConsent(it) if it.scope.purposes.has(Purpose::Records) => 9,
        Operation::EnterOrder(it) if it.scope.purposes.has(Purpose::Records) => 9,
        Operation::Disclose(it) if it.purpose == Purpose::Records => 9,
        Operation::RecordRead(it) if it.purpose == Purpose::Records => 9,
        Operation::PutPolicy(it)
            if it.policy.rules.iter().any(|rule| rule.purposes.has(Purpose::Records)) =>
        {
            9
        }
        Operation::CancelSeries(_) | Operation::TransferSeries(_) => 9,
        Operation::Correct(operation)
            if matches!(operation.ended, Some(ledger::model::Ending::Cancelled)) =>
        {
            9
        }
        Operation::BookSeries(operation) if operation.practitioner.is_some() => 9,
        Operation::PutSchedule(operation) if operation.practitioners.is_some() => 9,
        Operation::PutSchedule(operation) if operation.timetable.schedule.imports.is_some() => 9,
        Operation::RollSchedule(operation) if operation.practitioners.is_some() => 9,
        Operation::Report(operation) if operation.board.is_some() => 9,
        Operation::Report(operation) if operation.counted.is_some() => 3,
        Operation::PutDetails(_)
        | Operation::VerifyPhone(_)
        | Operation::RewrapDetail(_)
        | Operation::PutSummary(_)
        | Operation::RecordDisclosures(_) => 9,
        Operation::PutPolicy(operation) if operation.policy.details_days.is_some() => 9,
        Operation::Represent(_) | Operation::EndRepresentation(_) => 6,
        Operation::AddService(_) | Operation::PutDisplayName(_) | Operation::ReviewFinding(_) => 9,
        Operation::RecordExport(operation) if matches!(operation.kind, ExportKind::Report) => 9,
        Operation::InviteAccount(_)
        | Operation::ReinviteAccount(_)
        | Operation::RevokeAccount(_)
        | Operation::AcceptInvitation(_)
        | Operation::SignIn(_)
        | Operation::RecordSignInFailure(_) => 9,
        Operation::CountBeds(_) => 3,
        Operation::QueueMessage(_)
        | Operation::RecordDelivery(_)
        | Operation::RecordCall(_)
        | Operation::AnswerLink(_)
        | Operation::IssueCode(_)
        | Operation::EnterCode(_) => 9,
        Operation::CountersignConsent(_)
        | Operation::DisputeConsent(_)
        | Operation::CloseConsentDispute(_) => 9,
        Operation::GrantConsent(operation) if operation.evidence.is_some() => 9,
        Operation::AnswerConsentRequest(operation) if operation.evidence.is_some() => 9,
        Operation::PutPolicy(operation) if operation.policy.evidence.is_some() => 9,
        Operation::ReadList(_) | Operation::PutCalendar(_) => 6,
        Operation::Hold(operation) if operation.allow_conflict.is_some() => 4,
        Operation::EndLogins(_) | Operation::Exchange(_) | Operation::RecordDeath(_) => 4,
        Operation::PutInstitution(operation) if operation.institution.holidays.is_some() => 7,
        Operation::PutFacility(operation) if operation.profile.address.is_some() => 7,
        Operation::SetModality(_) => 6,
        Operation::PutSchedule(operation) if operation.sessions.is_some() => 6,
        Operation::RollSchedule(operation) if operation.sessions.is_some() => 6,
        Operation::PutSchedule(_)
        | Operation::RollSchedule(_)
        | Operation::Attend(_)
        | Operation::JoinWaiting(_)
        | Operation::LeaveWaiting(_)
        | Operation::OfferPlace(_)
        | Operation::BookSeries(_) => 5,
        _ => 1,
    }
}

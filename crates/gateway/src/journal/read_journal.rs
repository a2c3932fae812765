//! Audit logging of reads of personal data. A disclosure is committed and journalled before the
//! data is returned, so that the person can see who accessed their data.

use crate::access::living_patient::LivingPatient;
use crate::access::{CallerIdentity, Journal, Resource, decide};
use crate::admission::CallContext;
use crate::errors::ApiError;
use crate::identify::PersonRef;
use crate::state::GatewayState;
use api::convert::person;
use api::v1;
use api::v1::ErrorReason;
use ledger::model::{
    Author, FacilityId, InstitutionCode, Moment, PersonId, Purpose, RequestId, Revision, Role,
};
use ledger::operations::{Disclose, ReadList, RecordExport, RecordRead};
use ledger::{Command, Operation, Outcome, Rejection, View};
use replica::{Consistency, Instant};
use std::collections::BTreeSet;
use std::sync::Arc;

/// The reader of personal data, as specified in a request.
#[derive(Clone, Copy)]
pub(crate) struct Reader<'a> {
    /// The reader's identity.
    pub author: Option<&'a v1::Author>,
    /// The institution on whose behalf, and with whose legal basis, the data is read; empty if the
    /// reader does not act for an institution.
    pub institution_code: &'a str,
}

impl Reader<'_> {
    fn author(&self, call: &CallContext) -> Result<Author, ApiError> {
        Ok(call.caller.resolve_author(self.author)?.ok_or(Rejection::RoleMissing)?)
    }

    fn institution(
        &self,
        call: &CallContext,
        view: &View,
    ) -> Result<Option<InstitutionCode>, ApiError> {
        let code = Some(self.institution_code)
            .filter(|code| !code.is_empty())
            .map(|code| person::institution("institution_code", code))
            .transpose()?;
        call.caller.acting_institution(view, code)
    }
}

impl GatewayState {
    /// Journals a read of a person's data, and returns a view that includes the journalled read.
    pub(crate) async fn view_after_audited_read(
        &self,
        call: &CallContext,
        subject: &PersonRef,
        reader: Reader<'_>,
        purpose: Purpose,
    ) -> Result<Arc<View>, ApiError> {
        let author = reader.author(call)?;
        let view = self.replica.read(Consistency::Linearizable, call.deadline).await?;
        let institution = reader.institution(call, &view)?;
        let person = subject.find("person", &view)?;
        let operation = Operation::Disclose(Disclose { person, institution, purpose });
        let revision = self.record_reads(call, Some(author), vec![operation]).await?;
        self.view_at_least(call, revision).await.ok_or_else(|| ErrorReason::OutcomeUnknown.into())
    }

    /// Journals a read of a registered person's history, because the history reveals the care that
    /// they received. If the person ID is not registered, it only checks that the caller may access
    /// that person's records, and journals nothing.
    pub(crate) async fn record_history_read(
        &self,
        call: &CallContext,
        person: PersonId,
        reader: Reader<'_>,
    ) -> Result<(), ApiError> {
        let ownership = |view: &View| self.check_access(call, view, &Resource::Record(person));
        let if_unregistered = |view: &View| view.person(person).is_err().then(|| ownership(view));
        if let Some(ownership) = self.replica.with_latest_view(if_unregistered) {
            return ownership;
        }
        let subject = PersonRef::Number(person);
        self.view_after_audited_read(call, &subject, reader, Purpose::ReferralDocuments)
            .await
            .map(drop)
    }

    /// Journals one read for each registered person in a list, made by a reader who does not act
    /// for an institution.
    pub(crate) async fn record_people_read(
        &self,
        call: &CallContext,
        people: impl IntoIterator<Item = PersonId>,
        author: Author,
    ) -> Result<(), ApiError> {
        let view = self.replica.view();
        let registered: BTreeSet<PersonId> =
            people.into_iter().filter(|person| view.person(*person).is_ok()).collect();
        if registered.is_empty() {
            return Ok(());
        }
        let institution = None;
        let purpose = Purpose::Availability;
        let disclosure = |person| Operation::Disclose(Disclose { person, institution, purpose });
        self.record_reads(call, Some(author), registered.into_iter().map(disclosure).collect())
            .await
            .map(drop)
    }

    /// Journals an export that covers all people's data. Call it before sending any of that data.
    pub(crate) async fn record_export(
        &self,
        call: &CallContext,
        author: Option<&v1::Author>,
        export: RecordExport,
    ) -> Result<(), ApiError> {
        self.replica
            .with_latest_view(|view| self.check_access(call, view, &Resource::AllPeople))?;
        let author = call.caller.resolve_author(author)?;
        self.record_reads(call, author, vec![Operation::RecordExport(export)]).await.map(drop)
    }

    /// Checks a read of one record, and journals it if its class is journalled in the background.
    pub(crate) fn check_read(
        &self,
        call: &CallContext,
        view: &View,
        resource: &Resource,
    ) -> Result<(), ApiError> {
        let grant = decide(&call.caller, view, self.now(view), resource)?;
        if let Journal::After(purpose) = grant.journal {
            let institution = if purpose == Purpose::Prescription {
                call.caller.own_institution(view)
            } else {
                None
            };
            self.record_disclosure_async(call, grant.person, institution, purpose);
        }
        Ok(())
    }

    /// Journals in the background that a call returned data about these people. Used by calls that
    /// do not check a legal basis before reading.
    pub(crate) fn record_disclosure_async(
        &self,
        call: &CallContext,
        people: impl IntoIterator<Item = PersonId>,
        institution: Option<InstitutionCode>,
        purpose: Purpose,
    ) {
        let view = self.replica.view();
        let caller = self.caller_context(call).unwrap_or_default();
        let request = RequestId::Natural;
        let not_after = call.not_after;
        let author = call.caller.author;
        let registered: BTreeSet<PersonId> =
            people.into_iter().filter(|person| view.person(*person).is_ok()).collect();
        let commands = registered.into_iter().map(|person| {
            let operation = Operation::RecordRead(RecordRead { person, institution, purpose });
            Command { request, not_after, author, caller, policy: None, operation }
        });
        self.record_reads_async(call, commands.collect());
    }

    /// Returns `PERSON_DIED`, and records that disclosure in the access log of each person.
    pub(crate) fn reject_for_death(&self, call: &CallContext, people: &[PersonId]) -> ApiError {
        let rejection = Rejection::PersonDied;
        for patient in people.iter().copied().map(LivingPatient::Named) {
            self.record_revealing_rejection(&call.caller, patient, &rejection, call.deadline);
        }
        rejection.into()
    }

    /// Journals that a rejection told an authenticated caller of a person's death, or told another
    /// institution's staff of their other bookings.
    pub(crate) fn record_revealing_rejection(
        &self,
        caller: &CallerIdentity,
        patient: LivingPatient,
        rejection: &Rejection,
        deadline: Instant,
    ) {
        let author = caller.clerk().or(caller.authenticated_author());
        if author.is_none() || *rejection != Rejection::PersonDied && !is_clash(rejection) {
            return;
        }

        let Some(person) = self.replica.with_latest_view(|view| patient.find(view)) else { return };
        let view = self.replica.view();
        let institution = caller.own_institution(&view);
        let is_outsider = institution.is_some_and(|own| {
            let covering = view.covering_institutions(person, self.now(&view));
            covering.is_ok_and(|all| all.iter().all(|(code, _)| *code != own))
        });
        if is_clash(rejection) && !is_outsider {
            return;
        }

        let read = RecordRead { person, institution, purpose: Purpose::Availability };
        let record = Command { author, ..Command::without_request_id(Operation::RecordRead(read)) };
        self.read_audit.record_in_background(&self.replica, vec![record], deadline);
    }

    /// Journals one read for each person in a list that an identified caller received. Facility
    /// staff reload their lists all day, so a staff member's reads of one person are journalled at
    /// most once per `READ_DEDUP_INTERVAL`.
    pub(crate) fn record_listed_people(
        &self,
        call: &CallContext,
        people: impl IntoIterator<Item = PersonId>,
    ) {
        let Some(author) = call.caller.author else { return };
        let should_record = |person: &PersonId| {
            author.role != Role::Facility
                || self.read_audit.insert_if_new((author, person), Instant::now())
        };
        self.record_disclosure_async(
            call,
            people.into_iter().filter(should_record),
            None,
            Purpose::Booking,
        );
    }

    /// Journals a read of a facility's whole list. A read by the facility's own staff produces one
    /// event for the list, and any other read produces one event per person.
    pub(crate) fn record_facility_listing(
        &self,
        call: &CallContext,
        facility: FacilityId,
        people: impl IntoIterator<Item = PersonId>,
    ) {
        match call.caller.author {
            Some(Author { role: Role::Facility, .. }) => self.record_list_read(call, facility),
            _ => self.record_listed_people(call, people),
        }
    }

    /// Journals a read of a facility's bookings or events, at most once per reader per
    /// `READ_DEDUP_INTERVAL`.
    pub(crate) fn record_list_read(&self, call: &CallContext, facility: FacilityId) {
        let author = call.caller.author;
        if author.is_some() && self.read_audit.insert_if_new((author, facility), Instant::now()) {
            let operation = Operation::ReadList(ReadList { facility, at: self.clock.now() });
            let caller = self.caller_context(call).unwrap_or_default();
            self.record_reads_async(
                call,
                vec![Command { author, caller, ..Command::without_request_id(operation) }],
            );
        }
    }

    /// Proposes audit records of reads in the background. If the node cannot accept requests now,
    /// the records are queued until there is a quorum again.
    pub(crate) fn record_reads_async(&self, call: &CallContext, mut records: Vec<Command>) {
        if records.is_empty() {
            return;
        }
        // The reads have already happened and must be recorded. Clear each record's deadline and
        // representative, so that the ledger cannot reject it because either has expired.
        for record in &mut records {
            record.not_after = Moment::ZERO;
            record.caller.representative = None;
        }
        if !self.accepts_requests() {
            let key = |record: &Command| (record.author, ledger::record_hash(0, &record.operation));
            records.retain(|record| self.read_audit.insert_if_new(key(record), Instant::now()));
            return self.read_audit.enqueue(records);
        }
        self.read_audit.record_in_background(&self.replica, records, call.deadline);
    }

    /// Commits read records and returns the revision of the last one. The records have no request
    /// ID, so a retry is checked as a new read, because the legal basis of the first attempt may
    /// have ended since.
    pub(crate) async fn record_reads(
        &self,
        call: &CallContext,
        author: Option<Author>,
        operations: Vec<Operation>,
    ) -> Result<Revision, ApiError> {
        let request = RequestId::Natural;
        let not_after = call.not_after;
        let caller = self.caller_context(call)?;
        let command =
            |operation| Command { request, not_after, author, caller, policy: None, operation };
        let commands = operations.into_iter().map(command).collect();
        let mut last = None;
        for result in self.propose(&call.caller, commands, call.deadline).await? {
            let result = result?;
            if let Outcome::Rejected(rejection) = result.outcome {
                return Err(rejection.into());
            }
            last = Some(result.revision);
        }
        last.ok_or_else(|| ErrorReason::OutcomeUnknown.into())
    }
}

/// Whether a rejection is caused by the patient's other holds or bookings.
const fn is_clash(rejection: &Rejection) -> bool {
    matches!(
        rejection,
        Rejection::HoldsAnother { .. }
            | Rejection::SlotTwice { .. }
            | Rejection::HasAnother { .. }
            | Rejection::TooManyVisits { .. }
            | Rejection::SecondVisit { .. }
            | Rejection::SeriesBroken { .. }
    )
}

//! Audited reads of details and summaries.

use super::encryption::{age_years, details_for_viewer};
use super::past_visits;
use super::past_visits::PastVisit;
use super::registration::{
    fill_from_copy, fill_from_senders, is_description, known_patient, own_copy, sender_of,
    with_own_copy,
};
use super::summary::decrypt_summary;
use super::zone::home_zone;
use crate::access::permissions::{CASE_PATIENTS, REFERRAL_REASONS};
use crate::access::{Grant, Journal, Resource, Scope, Viewer, permissions};
use crate::admission::CallContext;
use crate::errors::ApiError;
use crate::state::GatewayState;
use api::convert::details;
use api::v1::ErrorReason;
use api::{FieldError, names, time, v1};
use ledger::limits::DISCLOSURES_MAX;
use ledger::model::{
    self, AttachmentId, Case, CommitmentId, DocumentRequestId, FacilityId, LineId, PersonId,
    Purpose, RecoverySubject, StudyId,
};
use ledger::operations::{Disclose, Disclosure, RecordDisclosures};
use ledger::{Operation, Row, View};
use replica::{Consistency, Instant};
use std::collections::BTreeMap;
use std::sync::Arc;

impl GatewayState {
    /// Returns the ledger view used to decide access. It is linearizable unless the caller requests
    /// another consistency, so that a consent withdrawn on another node is seen.
    pub(crate) async fn view_for_access_check(
        &self,
        call: &CallContext,
        requested: Option<&v1::Consistency>,
    ) -> Result<Arc<View>, ApiError> {
        if requested.is_some_and(|requested| requested.want.is_some()) {
            return self.read(call, requested).await;
        }
        Ok(self.replica.read(Consistency::Linearizable, call.deadline).await?)
    }

    /// Journals, in one command, the reads of one class that this node has not journalled within
    /// `READ_DEDUP_INTERVAL`. If it journalled any, returns a newer view, against which the caller
    /// must check access again.
    pub(crate) async fn record_details_reads(
        &self,
        call: &CallContext,
        viewer: &Viewer<'_>,
        reads: impl IntoIterator<Item = Grant>,
    ) -> Result<Option<Arc<View>>, ApiError> {
        let Viewer { author, institution, .. } = *viewer;
        let mut new = BTreeMap::new();
        let mut keys = Vec::new();
        let mut purpose = None;
        for Grant { person, basis, scope, journal } in reads {
            let (Some(person), Journal::Before(needed)) = (person, journal) else { continue };
            // A read of other data, or on another basis, is not a repetition.
            let grounds = basis.map(|it| (it.kind as u8, it.reference));
            let key = (
                author,
                viewer.caller.clerk(),
                person,
                scope == Scope::Details,
                needed as u8,
                grounds,
            );
            if !self.read_audit.is_recent(key, Instant::now()) {
                new.insert((person, grounds), Disclosure { person, basis });
                keys.push(key);
                purpose = Some(needed).filter(|it| *it != Purpose::Booking);
            }
        }
        if new.is_empty() {
            return Ok(None);
        }
        // Fail at once without a quorum, so that a list is shown without names instead of waiting.
        if !self.accepts_requests() {
            return Err(ErrorReason::NoQuorum.into());
        }
        let record =
            RecordDisclosures { institution, purpose, disclosures: new.into_values().collect() };
        let operations = vec![Operation::RecordDisclosures(record)];
        let revision = self.record_reads(call, Some(author), operations).await?;
        for key in keys {
            self.read_audit.insert_if_new(key, Instant::now());
        }
        Ok(Some(self.view_at_least(call, revision).await.ok_or(ErrorReason::OutcomeUnknown)?))
    }

    /// Journals a read that was denied for lack of a legal basis, as the ledger does for other
    /// denied requests.
    pub(crate) async fn record_denial(
        &self,
        call: &CallContext,
        viewer: &Viewer<'_>,
        person: PersonId,
    ) {
        if let institution @ Some(_) = viewer.institution {
            let attempt = Disclose { person, institution, purpose: Purpose::Availability };
            let operations = vec![Operation::Disclose(attempt)];
            // Ignore the result: the ledger rejects the read, and that rejection journals the
            // attempt.
            drop(self.record_reads(call, Some(viewer.author), operations).await);
        }
    }
}

pub(crate) async fn details(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::GetPersonDetailsRequest,
) -> Result<v1::GetPersonDetailsResponse, ApiError> {
    let subject = gateway.person_ref("person", input.person.as_ref())?;
    let mut view = gateway.view_for_access_check(call, input.consistency.as_ref()).await?;
    loop {
        let mut response =
            v1::GetPersonDetailsResponse { revision: view.revision().0, ..Default::default() };
        if !view.stores_details() {
            return Ok(response);
        }
        let viewer = Viewer::new(&call.caller, input.author.as_ref(), &view, gateway.now(&view))?;
        let (person, _) = view.person(subject.find("person", &view)?)?;
        let read = match viewer.decide(&Resource::Details(person)) {
            Ok(read) => read,
            Err(denied) => {
                gateway.record_denial(call, &viewer, person).await;
                return Err(denied);
            }
        };
        let Some(stored) = view.details(person) else { return Ok(response) };
        let versions = gateway.details_keys()?.versions();
        if !stored.fields.iter().all(|detail| versions.contains(&detail.value.key_version())) {
            return Err(ErrorReason::DetailsKeyMissing.into());
        }
        if let Some(newer) = gateway.record_details_reads(call, &viewer, [read]).await? {
            view = newer;
            continue;
        }
        response.details = details_for_viewer(gateway, &viewer, person);
        if let Some(details) = &mut response.details {
            fill_from_copy(gateway, &view, person, viewer.facility(), details);
            fill_from_senders(gateway, &viewer, person, details);
        }
        let zone = response.details.as_ref().and_then(|details| home_zone(&view, details));
        response.home_time_zone = zone.map(|zone| zone.name().to_owned()).unwrap_or_default();
        response.expire_time = view.details_expiry(person).and_then(time::timestamp);
        return Ok(response);
    }
}

pub(crate) async fn get_patients(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::GetPatientsRequest,
) -> Result<v1::GetPatientsResponse, ApiError> {
    if input.names.len() > DISCLOSURES_MAX {
        return Err(ApiError::batch_too_large(input.names.len(), DISCLOSURES_MAX));
    }
    let mut cases: Vec<(&String, Record)> = input
        .names
        .iter()
        .enumerate()
        .map(|(index, name)| {
            Record::parse(&format!("names[{index}]"), name).map(|case| (name, case))
        })
        .collect::<Result<_, _>>()?;
    let mut view = gateway.view_for_access_check(call, input.consistency.as_ref()).await?;

    for (_, case) in &mut cases {
        *case = case.lost_subject(&view).map_or(*case, Record::Lost);
    }
    let evicted = cases.iter().filter_map(|(_, case)| case.evicted_booking(&view)).collect();
    let past = past_visits::find(gateway, evicted).await?;
    for (_, case) in &mut cases {
        if let Some(visit) = case.evicted_booking(&view).and_then(|id| past.get(&id)) {
            *case = Record::PastVisit(*visit);
        }
    }

    loop {
        let viewer = Viewer::new(&call.caller, input.author.as_ref(), &view, gateway.now(&view))?;
        let visible: Vec<_> = cases
            .iter()
            .filter_map(|(name, case)| {
                let (access, patient) = case.patient(gateway, &viewer)?;
                Some((*name, access, patient))
            })
            .collect();
        let reads: Vec<_> = visible.iter().map(|(_, access, _)| *access).collect();
        if let Some(newer) = gateway.record_details_reads(call, &viewer, reads).await? {
            view = newer;
            continue;
        }
        let patients = visible.into_iter().map(|(name, _, patient)| (name.clone(), patient));
        let withheld = cases.iter().filter(|(_, case)| case.is_withheld(gateway, &viewer));
        return Ok(v1::GetPatientsResponse {
            withheld: withheld.map(|(name, _)| (*name).clone()).collect(),
            patients: patients.collect(),
            revision: view.revision().0,
        });
    }
}

/// A record whose patient is requested.
#[derive(Clone, Copy)]
enum Record {
    Case(Case),
    PastVisit(PastVisit),
    /// A booking or referral that is on the worklist of a restore, and not in force.
    Lost(RecoverySubject),
    Study(StudyId),
    Line(LineId),
    Request(DocumentRequestId),
    Attachment(AttachmentId),
}

impl Record {
    fn parse(field: &str, name: &str) -> Result<Self, FieldError> {
        details::parse_case_name(field, name).map(Self::Case).or_else(|error| {
            (names::numbered(field, name).map(Self::Study))
                .or_else(|_| names::numbered(field, name).map(Self::Line))
                .or_else(|_| names::numbered(field, name).map(Self::Request))
                .or_else(|_| names::numbered(field, name).map(Self::Attachment))
                .map_err(|_| error)
        })
    }

    fn lost_subject(self, view: &View) -> Option<RecoverySubject> {
        let subject = match self {
            Self::Case(Case::OfCommitment { commitment })
                if view.commitment(commitment).is_none() =>
            {
                RecoverySubject::AboutBooking { commitment }
            }
            Self::Case(Case::OfReferral { referral }) if view.referral(referral).is_none() => {
                RecoverySubject::AboutReferral { referral }
            }
            _ => return None,
        };
        view.recovery_record(subject)?.reason.map(|_| subject)
    }

    fn evicted_booking(self, view: &View) -> Option<CommitmentId> {
        let Self::Case(Case::OfCommitment { commitment }) = self else { return None };
        view.commitment(commitment).is_none().then_some(commitment)
    }

    /// Whether the caller may not see the details of their own patient. It is false for anyone
    /// else's case, so that it reveals nothing about one.
    fn is_withheld(self, gateway: &GatewayState, viewer: &Viewer<'_>) -> bool {
        let Self::Case(case) = self else { return false };
        viewer.treats_patient_of(case)
            && copy_for_case(gateway, viewer, case).is_none_or(|(_, it)| !is_description(&it))
            && !viewer.decide(&Resource::Case(case)).is_ok_and(|it| it.scope == Scope::Details)
    }

    /// Returns what the caller may see of the patient. A worklist needs only the name, and a call
    /// list the phone too.
    fn patient(self, gateway: &GatewayState, viewer: &Viewer<'_>) -> Option<(Grant, v1::Patient)> {
        let view = viewer.view;
        if matches!(self, Self::Case(_) | Self::PastVisit(_) | Self::Lost(_)) {
            permissions::check(view, Some(viewer.author), viewer.now, CASE_PATIENTS).ok()?;
        }

        let (person, parties) = match self {
            Self::Case(case) => return case_patient(gateway, viewer, case),
            Self::Study(id) => worklist_patient(viewer, view.studies().get(id)?)?,
            Self::PastVisit(visit) => {
                viewer.decide(&Resource::Facility(visit.facility)).ok()?;
                (visit.person, Vec::new())
            }
            Self::Lost(subject) => {
                let item = view.recovery_record(subject)?;
                view.facility_of_item(item).filter(|at| viewer.works_at(*at))?;
                (item.person?, Vec::new())
            }
            Self::Line(id) => worklist_patient(viewer, view.lines().get(id)?)?,
            Self::Request(id) => worklist_patient(viewer, view.document_requests().get(id)?)?,
            Self::Attachment(id) => worklist_patient(viewer, view.attachments().get(id)?)?,
        };

        let (access, mut known) = known_patient(gateway, viewer, person)?;
        if known.full_name.is_empty() {
            fill_from_copy(gateway, view, person, parties, &mut known);
        }
        let mut details = v1::PersonDetails { full_name: known.full_name, ..Default::default() };
        let is_on_call_list = match self {
            Self::Line(id) => view.lines().get(id).is_some_and(|line| {
                line.has_undelivered_message() && viewer.caller.works_at(view, line.issuer)
            }),
            other => matches!(other, Self::Attachment(_) | Self::Lost(_)),
        };
        if is_on_call_list {
            details.phone = known.phone;
        }
        Some((access, v1::Patient { details: Some(details), summary: None }))
    }
}

/// Returns the patient of a row on the caller's own worklist, and the facilities that share it.
fn worklist_patient(viewer: &Viewer<'_>, row: &impl Row) -> Option<(PersonId, Vec<FacilityId>)> {
    row.facilities().find(|at| viewer.works_at(*at))?;
    Some((row.person(), row.facilities().collect()))
}

/// Returns what a case opens to the caller, together with their facility's own copy.
fn case_patient(
    gateway: &GatewayState,
    viewer: &Viewer<'_>,
    case: Case,
) -> Option<(Grant, v1::Patient)> {
    let access = viewer.decide(&Resource::Case(case)).ok();
    let patient = access.and_then(|access| patient_message(gateway, viewer, case, access));
    let has_details = patient.as_ref().is_some_and(|it| it.details.is_some());
    let copy = copy_for_case(gateway, viewer, case);
    let Some((own_access, copy)) = copy.filter(|(_, it)| has_details || is_description(it)) else {
        return access.zip(patient);
    };

    let mut patient = patient.unwrap_or(v1::Patient { details: None, summary: None });
    let details = with_own_copy(viewer, own_access.person?, patient.details.take(), copy);
    let summary = patient.summary.get_or_insert_default();
    summary.age_years = summary.age_years.or(age_years(&details.birth_date, viewer.now));
    if summary.sex() == v1::Sex::Unspecified {
        summary.sex = details.sex;
    }
    patient.details = Some(details);
    Some((access.unwrap_or(own_access), patient))
}

/// Returns the facility's copy for one of its own cases. For any other case, a copy would reveal
/// whose case it is.
fn copy_for_case(
    gateway: &GatewayState,
    viewer: &Viewer<'_>,
    case: Case,
) -> Option<(Grant, v1::PersonDetails)> {
    if !viewer.treats_patient_of(case) {
        return None;
    }
    own_copy(gateway, viewer, Resource::Case(case).person(viewer.view)?)
}

/// Returns the patient's details and the case summary, as far as `access` allows; `None` if none of
/// the allowed data is stored.
fn patient_message(
    gateway: &GatewayState,
    viewer: &Viewer<'_>,
    case: Case,
    access: Grant,
) -> Option<v1::Patient> {
    let person = if access.scope >= Scope::Summary { access.person } else { None };
    let details = person.and_then(|person| {
        let mut details = details_for_viewer(gateway, viewer, person)?;
        let sender = sender_of(viewer.view, person, case);
        fill_from_copy(gateway, viewer.view, person, sender, &mut details);
        Some(details)
    });
    let keys = gateway.details_keys().ok()?;
    let stored = stored_summary(viewer.view, case)
        .and_then(|stored| decrypt_summary(&keys, viewer.view, stored));
    let mut summary = stored.unwrap_or_default();
    if !may_read_reason(viewer, case) {
        summary.reason.clear();
        summary.set_visit_type(v1::VisitType::Unspecified);
    }
    if let Some(details) = &details {
        summary.age_years = summary.age_years.or(age_years(&details.birth_date, viewer.now));
        if summary.sex() == v1::Sex::Unspecified {
            summary.sex = details.sex;
        }
    }
    let patient = v1::Patient {
        details: if access.scope == Scope::Details { details } else { None },
        summary: Some(summary).filter(|summary| *summary != v1::CaseSummary::default()),
    };
    (patient != v1::Patient::default()).then_some(patient)
}

fn may_read_reason(viewer: &Viewer<'_>, case: Case) -> bool {
    let is_referred = match case {
        Case::OfReferral { .. } => true,
        Case::OfCommitment { commitment } => {
            viewer.view.commitment(commitment).is_some_and(|it| it.referral().is_some())
        }
    };
    !is_referred
        || permissions::check(viewer.view, Some(viewer.author), viewer.now, REFERRAL_REASONS)
            .is_ok()
}

/// Returns the summary stored for a case, or else the summary of the linked referral or booking.
fn stored_summary(view: &View, case: Case) -> Option<&model::CaseSummary> {
    view.case_summary(case).or_else(|| {
        view.case_summary(match case {
            Case::OfCommitment { commitment } => {
                Case::OfReferral { referral: view.commitment(commitment)?.referral()? }
            }
            Case::OfReferral { referral } => {
                Case::OfCommitment { commitment: view.referral(referral)?.commitment? }
            }
        })
    })
}

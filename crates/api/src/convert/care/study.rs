//! Conversions for studies.

use super::facility_summary;
use crate::convert::{commitment, request, service};
use crate::free_text::{self, Decryptor};
use crate::input::{FieldError, InputError, Problem};
use crate::names::{self, numbered_name};
use crate::{time, v1};
use i18n::t;
use ledger::View;
use ledger::limits::RESULT_SECONDS_MAX;
use ledger::model::{
    DocumentRequest, FacilityId, Moment, ResultWindow, Specialty, StaffMember, Study, StudyId,
    StudyOrder, Text,
};
use ledger::operations::SetPreparation;

/// Parses a kind of study.
///
/// # Errors
/// Fails if the value is undefined or is the specialty of a consultation.
pub fn parse_kind(field: &str, actual: i32) -> Result<Specialty, FieldError> {
    let specialty = Some(service::parse_specialty(field, actual)?).filter(|it| it.is_study());
    specialty.ok_or_else(|| FieldError::inconsistent(field, t!("care-field-not-a-study")))
}

/// Parses the time that a result takes, in seconds.
///
/// # Errors
/// Fails if it is malformed or too long.
pub fn parse_result_seconds(
    input: Option<&prost_types::Duration>,
) -> Result<Option<u32>, FieldError> {
    const FIELD: &str = "result_duration";
    let Some(input) = input else { return Ok(None) };
    let seconds = u32::try_from(time::duration(FIELD, input)?.as_secs()).ok();
    let problem =
        Problem::OutOfRange { actual: input.seconds, min: 0, max: RESULT_SECONDS_MAX.into() };
    let seconds = seconds.filter(|seconds| *seconds <= RESULT_SECONDS_MAX);
    seconds.map(Some).ok_or_else(|| FieldError::new(FIELD, problem))
}

/// Parses a service's preparation instructions.
///
/// # Errors
/// Fails if the service is unknown, or the text is too long or contains an identifier.
pub fn parse_preparation(
    view: &View,
    input: &v1::SetServicePreparationRequest,
) -> Result<SetPreparation, InputError> {
    let service = names::service(view, "name", &input.name)?;
    let text = paragraph("preparation", &input.preparation)?;
    Ok(SetPreparation { service, text: (!text.is_empty()).then_some(text) })
}

/// Parses the order that a facility writes.
///
/// # Errors
/// Fails if it names nothing to examine, or a text is too long or contains an identifier.
pub fn parse_order(
    input: &v1::StudyOrder,
    facility: Option<FacilityId>,
) -> Result<StudyOrder, FieldError> {
    if input.examination.trim().is_empty() {
        return Err(FieldError::new("order.examination", Problem::Missing));
    }

    Ok(StudyOrder {
        examination: paragraph("order.examination", &input.examination)?,
        reason: paragraph("order.reason", &input.reason)?,
        facility,
    })
}

/// Parses free text that may have been typed on several lines.
fn paragraph<const MAX: usize>(field: &str, input: &str) -> Result<Text<MAX>, FieldError> {
    free_text::read(field, &input.split_whitespace().collect::<Vec<_>>().join(" "))
}

/// Converts a study to a message, without its order.
#[must_use]
pub fn message(
    decryptor: &dyn Decryptor,
    view: &View,
    id: StudyId,
    study: &Study,
    now: Moment,
) -> v1::Study {
    let status = view.study_status(study, now);
    let booking = view.commitment(study.booking);
    let visit = study.consultation().and_then(|id| view.commitment(id));
    let planned = booking
        .filter(|booking| booking.status.is_live())
        .map(|booking| view.result_ready_at(booking.place, study.result_seconds));
    let owed = study.result.and_then(|id| view.document_requests().get(id));
    let visit_service = view.visit_service_of(study).and_then(|id| view.service(id));
    v1::Study {
        name: numbered_name(id),
        person: request::person_bytes(Some(study.person)),
        specialty: study.specialty.0.into(),
        status: status as i32,
        needs_rebooking: view.study_needs_rebooking(study, now),
        booking: booking.map(|it| commitment::message(decryptor, view, study.booking, it)),
        visit: visit.map(|it| commitment::message(decryptor, view, study.visit, it)),
        performer: facility_summary(view, study.performer),
        orderer: facility_summary(view, study.orderer),
        due_time: owed.map(|request| request.due).or(planned).and_then(time::timestamp),
        result: owed.and(study.result).map(numbered_name).unwrap_or_default(),
        visit_kind: visit_service.map(|it| service::kind_message(it.profile.kind)),
        result_correction: owed.map_or(0, |request| request.history().superseded.into()),
        result_retracted: owed.is_some_and(DocumentRequest::is_retracted),
        preparation: view.preparation(study.booking).to_owned(),
        order: None,
        has_order: study.order.is_some(),
        without_visit: study.consultation().is_none(),
        practitioner: awaiting_practitioner(view, study).unwrap_or(0),
    }
}

/// Returns the staff number of the practitioner who awaits a study's result.
fn awaiting_practitioner(view: &View, study: &Study) -> Option<u32> {
    let visit = study.consultation().and_then(|id| view.commitment(id));
    visit.and_then(|visit| view.practitioner(visit.place)).or_else(|| {
        let author = study.author.filter(|_| study.origin == Some(study.orderer))?;
        view.display_name(StaffMember::Login { author })?.practitioner
    })
}

/// Returns the times between which a booking can move without making a result late.
#[must_use]
pub fn result_window(booking: &v1::Commitment) -> ResultWindow {
    let moment = |timestamp| time::moment("", &timestamp).ok();
    ResultWindow {
        earliest_start: booking.study_earliest_start_time.and_then(moment),
        latest_end: booking.study_latest_end_time.and_then(moment),
    }
}

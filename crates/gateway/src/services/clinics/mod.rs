//! The clinic service: calling patients in, closing a day, and the messages about visits.

mod pending_series;

use crate::access::Resource;
use crate::admission::CallContext;
use crate::bookings::live::live_commitments;
use crate::errors::ApiError;
use crate::state::GatewayState;
use api::v1::clinic_service_server::ClinicService;
use api::validate::parse_enum;
use api::{FieldError, Problem, names, v1};
use i18n::t;
use ledger::limits::LISTED_VISITS_MAX;
use ledger::model::{CommitmentId, Ending, Status};
use ledger::operations::{CloseDay, ConsultationStep, SetConsultation, SetVisitMessages};
use ledger::{Operation, View};
use replica::Consistency;
use std::sync::Arc;

/// The clinic service.
pub(crate) struct ClinicHandler(pub Arc<GatewayState>);

impl ClinicService for ClinicHandler {
    unary! {
        set_consultation(&SetConsultationRequest) -> ChangeResponse = set_consultation;
        close_day(&CloseDayRequest) -> CloseDayResponse = close_day;
        set_visit_messages(&SetVisitMessagesRequest) -> ChangeResponse = set_visit_messages;
        list_pending_series(&ListPendingSeriesRequest) -> ListPendingSeriesResponse =
            pending_series::list;
        cancel_pending_visits(&CancelPendingVisitsRequest) -> ChangeResponse =
            pending_series::cancel;
    }
}

async fn set_consultation(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::SetConsultationRequest,
) -> Result<v1::ChangeResponse, ApiError> {
    let commitment = names::commitment("name", &input.name)?;
    let step = parse_enum("step", input.step, ConsultationStep::from_number)?;
    let operation = Operation::SetConsultation(SetConsultation { commitment, step });
    gateway.change_without_result(call, input, |_, _| Ok(operation.clone())).await
}

/// Parses a list of at most `max` bookings.
fn parse_bookings(
    field: &str,
    all: &[String],
    max: usize,
) -> Result<Vec<CommitmentId>, FieldError> {
    if all.len() > max {
        return Err(FieldError::new(field, Problem::TooManyItems { actual: all.len(), max }));
    }
    let parse =
        |(index, name): (usize, &String)| names::commitment(&format!("{field}[{index}]"), name);
    all.iter().enumerate().map(parse).collect()
}

async fn close_day(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::CloseDayRequest,
) -> Result<v1::CloseDayResponse, ApiError> {
    let attended = parse_bookings("attended", &input.attended, LISTED_VISITS_MAX)?;
    let missed = parse_bookings("missed", &input.missed, LISTED_VISITS_MAX - attended.len())?;
    if missed.iter().any(|id| attended.contains(id)) {
        return Err(FieldError::inconsistent("missed", t!("clinic-field-two-outcomes")).into());
    }

    let operation = |view: &View, input: &v1::CloseDayRequest| {
        Ok(Operation::CloseDay(CloseDay {
            facility: names::facility(view, "parent", &input.parent)?,
            attended: attended.clone(),
            missed: missed.clone(),
            undo: input.undo,
        }))
    };
    let revision = gateway.change(call, input, operation).await?.revision;

    let view = gateway.replica.read(Consistency::AtLeast(revision), call.deadline).await?;
    let attended = attended.iter().map(|id| (*id, Ending::Fulfilled));
    let missed = missed.iter().map(|id| (*id, Ending::NoShow));
    let skipped = attended.chain(missed).filter(|(id, ending)| match view.commitment(*id) {
        Some(booking) if input.undo => !booking.status.is_live(),
        Some(booking) => booking.status != Status::Ended(*ending),
        None => true,
    });
    let skipped = skipped.map(|(id, _)| names::booking_name(id)).collect();
    Ok(v1::CloseDayResponse { skipped, revision: revision.0 })
}

async fn set_visit_messages(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::SetVisitMessagesRequest,
) -> Result<v1::ChangeResponse, ApiError> {
    let enabled = input.enabled.ok_or_else(|| FieldError::new("enabled", Problem::Missing))?;
    let commitments = parse_bookings("bookings", &input.bookings, LISTED_VISITS_MAX)?;
    let import = Some(input.import_number).filter(|number| *number > 0);
    if commitments.is_empty() && import.is_none() {
        return Err(FieldError::new("bookings", Problem::Missing).into());
    }

    let view = gateway.replica.read(Consistency::Linearizable, call.deadline).await?;
    let facility = names::facility(&view, "parent", &input.parent)?;
    gateway.check_access(call, &view, &Resource::Facility(facility))?;
    let is_imported = |id| view.commitment(id).is_some_and(|it| it.visit_flags().import == import);
    if import.is_some() && !live_commitments(&view, facility).into_iter().any(is_imported) {
        let problem = t!("clinic-field-unknown-import");
        return Err(FieldError::inconsistent("import_number", problem).into());
    }

    let operation =
        Operation::SetVisitMessages(SetVisitMessages { facility, commitments, import, enabled });
    gateway.change_without_result(call, input, |_, _| Ok(operation.clone())).await
}

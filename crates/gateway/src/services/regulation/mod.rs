//! The regulation service: a state's `cases` and hospital `board`, and its `centre`.

mod board;
mod cases;
mod centre;
mod destinations;
mod limits;

use crate::admission::CallContext;
use crate::errors::ApiError;
use crate::state::GatewayState;
use api::convert::coordination;
use api::v1::regulation_service_server::RegulationService;
use api::{FieldError, Problem, v1};
use i18n::t;
use ledger::{Operation, View};
use std::sync::Arc;

/// The regulation service.
pub(crate) struct RegulationHandler(pub Arc<GatewayState>);

impl RegulationService for RegulationHandler {
    unary! {
        set_regulation_centre(&SetRegulationCentreRequest) -> ChangeResponse = centre::set;
        get_regulation_centre(&GetRegulationCentreRequest) -> GetRegulationCentreResponse =
            centre::get;
        change_shift_notes(&ChangeShiftNotesRequest) -> ChangeResponse = centre::change_notes;
        assign_case(&AssignCaseRequest) -> ChangeResponse = centre::assign;
        list_cases(&ListCasesRequest) -> ListCasesResponse = cases::list;
        record_case_call(&RecordCaseCallRequest) -> ChangeResponse = record_call;
        search_destinations(&SearchDestinationsRequest) -> SearchDestinationsResponse =
            destinations::search;
        list_hospital_statuses(&ListHospitalStatusesRequest) -> ListHospitalStatusesResponse =
            board::list;
    }
}

async fn record_call(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::RecordCaseCallRequest,
) -> Result<v1::ChangeResponse, ApiError> {
    let operation =
        |_: &View, input: &_| Ok(Operation::RecordCaseCall(coordination::parse_call(input)?));
    gateway.change_without_result(call, input, operation).await
}

/// Parses the two letters of a state.
fn parse_state(input: &str) -> Result<&'static str, FieldError> {
    let malformed = || Problem::MalformedValue(t!("regulation-problem-state").into());
    geography::find_state(&input.to_ascii_uppercase())
        .map(|state| state.clues_prefix)
        .ok_or_else(|| FieldError::new("state", malformed()))
}

//! The details service.

use crate::admission::CallContext;
use crate::errors::ApiError;
use crate::state::GatewayState;
use std::sync::Arc;
use wire::v1::details_service_server::DetailsService;

/// The details service.
pub(crate) struct Details(pub Arc<GatewayState>);

impl DetailsService for Details {
    unary! {
        put_person_details(&PutPersonDetailsRequest) -> PersonResponse = scaffold;
        get_person_details(&GetPersonDetailsRequest) -> GetPersonDetailsResponse = scaffold;
        put_case_summary(&PutCaseSummaryRequest) -> ChangeResponse = scaffold;
        get_patients(&GetPatientsRequest) -> GetPatientsResponse = scaffold;
        search_patients(&SearchPatientsRequest) -> SearchPatientsResponse = scaffold;
    }
}

async fn scaffold<I, O: Default>(_: &GatewayState, _: &CallContext, _: &I) -> Result<O, ApiError> {
    Ok(O::default())
}

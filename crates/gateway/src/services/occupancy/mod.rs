//! The occupancy service.

use crate::admission::CallContext;
use crate::errors::ApiError;
use crate::state::GatewayState;
use std::sync::Arc;
use wire::v1::occupancy_service_server::OccupancyService;

/// The occupancy service.
pub(crate) struct Occupancy(pub Arc<GatewayState>);

impl OccupancyService for Occupancy {
    unary! {
        get_occupancy(&GetOccupancyRequest) -> GetOccupancyResponse = scaffold;
        get_occupancy_history(&GetOccupancyHistoryRequest) -> GetOccupancyHistoryResponse = scaffold;
    }
}

async fn scaffold<I, O: Default>(_: &GatewayState, _: &CallContext, _: &I) -> Result<O, ApiError> {
    Ok(O::default())
}

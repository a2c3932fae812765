//! The staff service.

use crate::admission::CallContext;
use crate::errors::ApiError;
use crate::state::GatewayState;
use std::sync::Arc;
use wire::v1::staff_service_server::StaffService;

/// The staff service.
pub(crate) struct Staff(pub Arc<GatewayState>);

impl StaffService for Staff {
    unary! {
        put_display_name(&PutDisplayNameRequest) -> ChangeResponse = scaffold;
        get_display_names(&GetDisplayNamesRequest) -> GetDisplayNamesResponse = scaffold;
    }
}

async fn scaffold<I, O: Default>(_: &GatewayState, _: &CallContext, _: &I) -> Result<O, ApiError> {
    Ok(O::default())
}

//! Reception without internet: the page that a device keeps, the calls of its scripts, the worklist
//! of entries that could not be applied, and the manager's list of devices.

pub mod conflicts;
pub mod devices;
pub mod page;
pub mod sync;

use crate::components::offline;
use crate::request::context::RequestContext;
use crate::request::error::PageError;
use api::v1;

/// Fetches the status of this browser and of the user's facility.
async fn fetch_status(
    context: &RequestContext<'_>,
) -> Result<v1::GetOfflineStatusResponse, PageError> {
    rpc!(
        context,
        Offline.get_offline_status(GetOfflineStatusRequest {
            parent: context.caller.facility.clone(),
            device: offline::device(context).unwrap_or(0),
            consistency: context.read_consistency(),
        })
    )
}

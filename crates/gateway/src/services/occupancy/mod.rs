//! The occupancy service: current and past bed occupancy by region.

mod current;
mod selection;
mod suspensions;

use crate::admission::CallContext;
use crate::errors::ApiError;
use crate::state::GatewayState;
use api::v1::occupancy_service_server::OccupancyService;
use api::{time, v1};
use current::get_current;
use ledger::model::Moment;
use occupancy::Sample;
use selection::{Selection, beds_message};
use std::sync::Arc;

/// The occupancy service.
pub(crate) struct OccupancyHandler(pub Arc<GatewayState>);

impl OccupancyService for OccupancyHandler {
    unary! {
        get_occupancy(&GetOccupancyRequest) -> GetOccupancyResponse = get_current;
        get_occupancy_history(&GetOccupancyHistoryRequest)
            -> GetOccupancyHistoryResponse = get_history;
    }
}

async fn get_history(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::GetOccupancyHistoryRequest,
) -> Result<v1::GetOccupancyHistoryResponse, ApiError> {
    let area = selection::parse_area(input.area, input.all_areas)?;
    let selection = Selection::read(gateway, call, &input.region, area, input.consistency).await?;
    let history = gateway.bed_monitor.history();
    let now = selection.snapshot.time.seconds();
    let mut series = history.0.get(&(selection.region.clone(), area)).cloned().unwrap_or_default();
    if let Some(totals) = selection.sum_by(|_| ()).get(&()) {
        series.push(&selection.region, Sample { time: now, beds: totals.beds });
    }
    series.expire(now);
    let message = |sample: &Sample| v1::OccupancySample {
        time: time::timestamp(Moment::from_seconds(sample.time)),
        beds: Some(beds_message(sample.beds)),
    };
    Ok(v1::GetOccupancyHistoryResponse {
        revision: selection.snapshot.revision.0,
        recent: series.recent.iter().map(message).collect(),
        daily: series.daily.iter().map(message).collect(),
    })
}

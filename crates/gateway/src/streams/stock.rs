//! A pharmacy's stream of stock reports: each is applied, and answered, before the next is read.

use super::{ResponseStream, receive_error, until_drained};
use crate::admission::{CallContext, RateLimitKey};
use crate::errors::ApiError;
use crate::limits::CAPACITY_BYTES_MAX;
use crate::state::GatewayState;
use api::v1::{ReportStockRequest, ReportStockResponse};
use futures::StreamExt;
use std::sync::Arc;
use tonic::Streaming;

/// Opens a stream that passes each report to `apply`, with a deadline of its own.
pub(crate) fn open<F: Future<Output = Result<ReportStockResponse, ApiError>> + Send + 'static>(
    gateway: &Arc<GatewayState>,
    call: CallContext,
    rate_limit_key: RateLimitKey,
    reports: Streaming<ReportStockRequest>,
    apply: fn(Arc<GatewayState>, CallContext, ReportStockRequest) -> F,
) -> Result<ResponseStream<ReportStockResponse>, ApiError> {
    let permit = gateway.resumable_stream_permit()?;
    let shared = Arc::clone(gateway);
    let responses = reports.then(move |report| {
        let _permit = &permit;
        let gateway = Arc::clone(&shared);
        let language = call.language;
        async move {
            let report = report.map_err(|it| receive_error(it, language, CAPACITY_BYTES_MAX))?;
            let applied = async {
                gateway.admission.rate_limiters.current().throttle(rate_limit_key, 1).await?;
                let call = call.renewed(gateway.settings.deadline_default, gateway.clock.now());
                apply(Arc::clone(&gateway), call, report).await
            };
            applied.await.map_err(|error| error.status(language))
        }
    });
    Ok(until_drained(gateway, &call, responses))
}

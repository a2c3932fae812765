//! Tells the cluster that the facility is online.

use super::Link;
use api::v1::capacity_service_client::CapacityServiceClient;
use api::v1::{PresenceSignal, ReportPresenceRequest};
use client::call;
use ledger::limits::PRESENCE_INTERVAL_SECONDS;
use std::convert::Infallible;
use std::time::Duration;

impl Link<'_> {
    /// Reports for as long as the link works. A failed report does not end the link, because an
    /// older cluster lacks the call.
    pub(super) async fn report_presence(&self) -> Infallible {
        let request = ReportPresenceRequest {
            name: self.context.site.facility_name(),
            signal: PresenceSignal::Agent.into(),
            screen: 0,
        };
        loop {
            let report = call!(CapacityServiceClient::report_presence, request);
            if let Err(error) = self.session.read(report).await {
                tracing::debug!(%error, "failed to report the agent's presence");
            }
            tokio::time::sleep(Duration::from_secs(PRESENCE_INTERVAL_SECONDS)).await;
        }
    }
}

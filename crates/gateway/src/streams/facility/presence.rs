//! Counts the heartbeats on a facility's stream as its presence.
//!
//! Once a facility has reported an agent, 40 seconds of silence make it offline. A client that only
//! keeps its reports fresh may send a heartbeat every half hour, and would then be offline most of
//! the time. So a stream counts only while its client keeps the pace.

use crate::state::GatewayState;
use api::v1::{self, capacity_item::Item};
use ledger::limits::OFFLINE_AFTER_SECONDS;
use ledger::model::{FacilityId, Moment, PresenceReport, PresenceSignal};

/// The signals of one facility's stream.
pub(super) struct StreamPresence {
    facility: FacilityId,
    last_signal: Option<Moment>,
    /// Whether the last signal came in time. Any item is then a signal, because a busy client may
    /// send heartbeats only when it has nothing to report.
    keeps_pace: bool,
}

impl StreamPresence {
    pub const fn new(facility: FacilityId) -> Self {
        Self { facility, last_signal: None, keeps_pace: false }
    }

    /// Reports the facility's presence if these items show it. Their outcomes do not matter: a
    /// clinic without wards has no reports to confirm, but does receive its bookings.
    pub fn observe(&mut self, gateway: &GatewayState, items: &[v1::CapacityItem]) {
        let is_signal = |item: &v1::CapacityItem| {
            self.keeps_pace || matches!(item.item, Some(Item::Heartbeat(_)))
        };
        if !items.iter().any(is_signal) {
            return;
        }

        let facility = self.facility;
        let now = gateway.clock.now();
        gateway.replica.with_latest_view(|view| {
            self.keeps_pace = match self.last_signal.replace(now) {
                Some(last) => now.seconds_since(last) < OFFLINE_AFTER_SECONDS,
                None => view.has_agent(facility),
            };
            if self.keeps_pace {
                let signal = PresenceSignal::Agent;
                gateway.presence.add(PresenceReport { facility, signal, screen: 0 });
            }
        });
    }
}

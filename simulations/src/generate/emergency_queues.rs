//! Generates emergency rates, and search results that the ledger ranks again.

use super::draft::CommandDraft;
use ledger::Operation;
use ledger::model::{Feature, Place, PresenceReport, PresenceSignal, QueueRule};
use ledger::operations::{OfferMode, Offering, RecordPresence, SetEmergencyRate};
use std::sync::Arc;

impl CommandDraft<'_> {
    pub fn set_emergency_rate(&mut self) -> Operation {
        let facility = self.pick_facility();
        let rate = self.rng.one_of([0, 1, 2, 7, u8::MAX]);
        Operation::SetEmergencyRate(SetEmergencyRate { facility, rate })
    }

    pub fn record_presence(&mut self) -> Operation {
        use PresenceSignal::{Agent, Screen, ScreenClosed};

        let report = |_| PresenceReport {
            facility: self.pick_facility(),
            signal: self.rng.one_of([Agent, Screen, ScreenClosed]),
            screen: self.rng.one_of([0, 1, 2]),
        };
        Operation::RecordPresence(RecordPresence { reports: (0..3).map(report).collect() })
    }

    pub fn queue_rule(&mut self) -> Option<QueueRule> {
        let is_on = self.model.level.supports(Feature::EmergencyQueues) && !self.rng.once_in(4);
        if !is_on {
            return None;
        }

        let mut rule = QueueRule::new(self.rng.one_of([0, 1, 4]));
        if self.model.level.supports(Feature::EmergencyDefaults) {
            rule.disabled = (self.model.policies.len() % 3 == 1).then_some(true);
        }
        Some(rule)
    }

    /// Sometimes gives an emergency's candidates their own costs, and has them ranked again.
    pub fn maybe_rerank(&mut self, mut offering: Offering) -> Offering {
        let is_supported = self.model.level.supports(Feature::EmergencyQueues);
        if !is_supported || offering.mode != OfferMode::Notified || self.rng.once_in(2) {
            return offering;
        }
        let rows = &mut Arc::make_mut(&mut offering.decision).rows;
        for (row, place) in rows.iter_mut().zip(&offering.candidates) {
            if let Place::Bed(ward) = place {
                row.service = *ward;
            }
            row.travel_seconds = self.rng.one_of([0, 300, 301, 900]);
            row.wait_seconds = self.rng.one_of([0, 600]);
            row.cost = row.travel_seconds + row.wait_seconds;
        }
        offering.rerank_within = Some(self.rng.one_of([900, u32::MAX, u32::MAX]));
        offering
    }
}

//! Facilities' presence reports.

use crate::model::Model;
use ledger::model::{OpenScreen, PresenceReport, PresenceSignal};
use ledger::operations::RecordPresence;
use ledger::{Done, Rejection};

impl Model {
    pub(crate) fn record_presence(
        &mut self,
        operation: &RecordPresence,
    ) -> Result<Done, Rejection> {
        if operation.reports.len() > 1_024 {
            return Err(Rejection::Internal);
        }

        let now = self.moment;
        for PresenceReport { facility, signal, screen } in &operation.reports {
            if !self.facilities.contains_key(facility) {
                continue;
            }
            let presence = self.presence.entry(*facility).or_default();
            presence.heard = now;
            if *signal == PresenceSignal::Agent {
                presence.agent_heard = Some(now);
            } else {
                presence.agent_heard.take_if(|heard| heard.plus_seconds(2 * 3_600) <= now);
                let screens = &mut presence.screens;
                screens.retain(|it| it.number != *screen && it.heard.plus_seconds(2 * 3_600) > now);
                if *signal == PresenceSignal::Screen {
                    screens.push(OpenScreen { number: *screen, heard: now });
                    screens.drain(..screens.len().saturating_sub(8));
                }
            }
        }
        Ok(Done::Empty)
    }
}

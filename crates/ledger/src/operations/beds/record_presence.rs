//! Record that facilities can reach the cluster.
//!
//! Clients report their presence explicitly, because a connection can stay open over a dead link.
//! The reports are replicated, because the node that runs a search is rarely the one that the
//! hospital calls.

use crate::limits::PRESENCE_REPORTS_MAX;
use crate::model::{PresenceReport, PresenceState};
use crate::outcome::Done;
use crate::rejection::Rejection;
use crate::state::ApplyContext;
use alloc::vec::Vec;

/// Records the signals that one node has received. It emits no event, because every connected
/// facility sends several a minute.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct RecordPresence {
    /// The signals, oldest first. Those of unknown facilities are ignored.
    pub reports: Vec<PresenceReport>,
}

impl RecordPresence {
    /// Rejections: [`Rejection::Internal`] for too many reports, which no caller can cause.
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        if self.reports.len() > PRESENCE_REPORTS_MAX {
            return Err(Rejection::Internal);
        }

        let now = context.moment;
        let state = &mut *context.state;
        for PresenceReport { facility, signal, screen } in &self.reports {
            let id = u64::from(facility.0);
            if state.presence.get(id).is_none() && state.facilities.get(id).is_some() {
                state.presence.insert(id, PresenceState::default());
            }
            state.presence.update(id, |presence| presence.record(*signal, *screen, now));
        }
        Ok(Done::Empty)
    }
}

//! What happens at a service with appointments.

use crate::words::{AgendaId, Horizon, ServiceId, Timetable};
use alloc::sync::Arc;

/// What happened at a service with appointments.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Scheduled {
    /// It said its hours.
    Put {
        /// Which service.
        service: ServiceId,
        /// What they are now.
        timetable: Arc<Timetable>,
    },
    /// More of its days were opened.
    Rolled {
        /// Which service.
        service: ServiceId,
        /// How far.
        horizon: Horizon,
    },
    /// Its hours no longer have some slots, or have them again.
    SlotsDropped {
        /// Of which agenda.
        agenda: AgendaId,
        /// The first.
        first: u16,
        /// How many.
        count: u16,
        /// No longer, or again.
        dropped: bool,
    },
}

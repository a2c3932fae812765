//! A service's attendance statistics and the overbooking that they allow.

use crate::limits::{ATTENDANCE_VISITS_MAX, ATTENDANCE_VISITS_MIN, OVERBOOKING_PERCENT_MAX};
use crate::model::Ending;

/// Attendance counts for a service's recent appointments.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Digestible)]
pub struct Attendance {
    /// Number of completed visits.
    pub fulfilled: u16,
    /// Number of missed appointments.
    pub no_shows: u16,
}

impl Attendance {
    /// Returns the overbooking percentage: half the no-show rate, capped at the clinic's `declared`
    /// maximum. Overbooking by the full no-show rate would bring more patients than places to about
    /// half of the sessions.
    #[must_use]
    pub fn overbooking_percent(self, declared: u8) -> u8 {
        let half = 50 * u32::from(self.no_shows) / self.total_visits().max(ATTENDANCE_VISITS_MIN);
        declared.min(OVERBOOKING_PERCENT_MAX).min(half as u8)
    }

    /// Adds `delta` to the no-show count if `ending` is `NoShow`, and otherwise to the count of
    /// completed visits. A negative value undoes an earlier call.
    pub(crate) fn record_ending(&mut self, ending: Ending, delta: i16) {
        let count = if ending == Ending::NoShow { &mut self.no_shows } else { &mut self.fulfilled };
        *count = count.saturating_add_signed(delta);
        if self.total_visits() >= ATTENDANCE_VISITS_MAX {
            *self = Self { fulfilled: self.fulfilled / 2, no_shows: self.no_shows / 2 };
        }
    }

    fn total_visits(self) -> u32 {
        u32::from(self.fulfilled) + u32::from(self.no_shows)
    }
}

//! How many patients of a service came, and how much overbooking that allows.

use crate::limits::{ATTENDANCE_VISITS_MAX, ATTENDANCE_VISITS_MIN, OVERBOOKING_PERCENT_MAX};
use crate::model::Ending;

/// What was recorded of the recent appointments of a service.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Digestible)]
pub struct Attendance {
    /// Visits that took place.
    pub fulfilled: u16,
    /// Patients who did not come.
    pub no_shows: u16,
}

impl Attendance {
    /// Extra places for every hundred: half of the no-show rate, up to what the clinic declared.
    /// The whole rate would overfill every other session.
    #[must_use]
    pub fn overbooking(self, declared: u8) -> u8 {
        let half = 50 * u32::from(self.no_shows) / self.visits().max(ATTENDANCE_VISITS_MIN);
        declared.min(OVERBOOKING_PERCENT_MAX).min(half as u8)
    }

    /// Counts an appointment that ended so, or takes one back.
    pub(crate) fn count(&mut self, ending: Ending, by: i16) {
        let count = if ending == Ending::NoShow { &mut self.no_shows } else { &mut self.fulfilled };
        *count = count.saturating_add_signed(by);
        if self.visits() >= ATTENDANCE_VISITS_MAX {
            *self = Self { fulfilled: self.fulfilled / 2, no_shows: self.no_shows / 2 };
        }
    }

    fn visits(self) -> u32 {
        u32::from(self.fulfilled) + u32::from(self.no_shows)
    }
}

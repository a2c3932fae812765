//! Remember that a facility's lists were read.

use crate::model::{FacilityId, Moment};
use crate::state::Step;
use crate::{Done, Happening, Refusal, Shown};

/// The bookings or events of a facility were read: one event, however many people they name.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible)]
pub struct ReadList {
    /// Whose.
    pub facility: FacilityId,
    /// When.
    pub at: Moment,
}

impl ReadList {
    /// Refuses nothing: it has happened.
    pub(crate) fn apply(&self, step: &mut Step<'_>) -> Result<Done, Refusal> {
        let Self { facility, at } = *self;
        // As an event of the facility it would have all its screens read their lists again.
        step.happened(None, Happening::Shown(Shown::ListRead { facility, at }));
        Ok(Done::Plain)
    }
}

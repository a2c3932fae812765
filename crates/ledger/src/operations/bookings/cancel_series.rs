//! Cancel the rest of a series.

use crate::model::{CommitmentId, Ending};
use crate::state::Step;
use crate::{Done, Refusal};
use alloc::vec::Vec;

/// Cancels a visit and the following booked visits of its series in one commit.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct CancelSeries {
    /// The first visit to cancel.
    pub commitment: CommitmentId,
}

impl CancelSeries {
    /// Rejections: those of the [rest of a series](Step::rest_of_series).
    pub(crate) fn apply(&self, step: &mut Step<'_>) -> Result<Done, Refusal> {
        let visits = step.rest_of_series(self.commitment)?;
        let places = visits.iter().map(|id| Ok(step.state.known(*id)?.place));
        let places = places.collect::<Result<Vec<_>, Refusal>>()?;

        visits.into_iter().for_each(|id| step.end(id, Ending::Cancelled));
        places.into_iter().for_each(|place| step.pass_on(place));
        Ok(Done::Plain)
    }
}

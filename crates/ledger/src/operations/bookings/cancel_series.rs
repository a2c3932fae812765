//! Cancel a visit and the later visits of its series.

use crate::model::{CommitmentId, Ending};
use crate::state::ApplyContext;
use crate::{Done, Rejection};
use alloc::vec::Vec;

/// Cancels a visit and the following booked and pending visits of its series in one commit.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct CancelSeries {
    /// The first visit to cancel.
    pub commitment: CommitmentId,
}

impl CancelSeries {
    /// Rejections: those of [`ApplyContext::rest_of_series`].
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        let visits = context.rest_of_series(self.commitment)?;
        let places = visits
            .iter()
            .map(|id| Ok(context.state.find_commitment(*id)?.place))
            .collect::<Result<Vec<_>, Rejection>>()?;
        let person = context.state.find_commitment(self.commitment)?.person;

        context.cancel_pending_visits_after(self.commitment);
        visits.into_iter().for_each(|id| context.end_commitment(id, Ending::Cancelled));
        places.into_iter().for_each(|place| context.offer_vacated_slot(person, place));
        Ok(Done::Empty)
    }
}

//! Record the outcomes of a day's visits.

use crate::model::{CommitmentId, Ending, FacilityId, Place, Status, Text};
use crate::operations::{Arrive, Correct, Fulfil, NoShow};
use crate::state::ApplyContext;
use crate::{Done, Rejection};
use alloc::vec::Vec;

/// Records who came and who did not, for all slots of each visit. It skips a visit that cannot
/// take its outcome, such as that of a patient who has arrived since the list was made.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct CloseDay {
    /// The facility of the visits.
    pub facility: FacilityId,
    /// The visits that took place. An arrival that nobody recorded is recorded first.
    pub attended: Vec<CommitmentId>,
    /// The visits that their patients missed.
    pub missed: Vec<CommitmentId>,
    /// Whether to undo these outcomes instead.
    pub undo: bool,
}

impl CloseDay {
    /// Rejections: those of [`ApplyContext::check_own_visits`].
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        context.check_own_visits(self.facility, self.attended.iter().chain(&self.missed))?;

        let attended = self.attended.iter().map(|id| (*id, Ending::Fulfilled));
        let missed = self.missed.iter().map(|id| (*id, Ending::NoShow));
        for (id, ending) in attended.chain(missed) {
            let service_of = |id: CommitmentId| {
                context.state.service_of_commitment(context.state.commitments.get(id.0)?)
            };
            let mut parts = context.state.visit_bookings(id);
            parts.retain(|part| service_of(*part) == service_of(id));

            for part in parts {
                // The caller finds the skipped visits by their status.
                self.record(context, part, ending).ok();
            }
        }
        Ok(Done::Empty)
    }

    fn record(
        &self,
        context: &mut ApplyContext<'_>,
        commitment: CommitmentId,
        ending: Ending,
    ) -> Result<Done, Rejection> {
        if self.undo {
            let correct = Correct { commitment, ended: Some(ending), reason: Text::default() };
            return correct.apply(context);
        }

        // A patient whose slot the clinic closed has missed nothing, and still needs another.
        let visit = context.state.find_commitment(commitment)?;
        let is_closed = matches!(visit.place, Place::Slot(slot)
            if context.state.agenda_of(slot).is_ok_and(|agenda| agenda.is_blocked(slot.index)));
        if (ending == Ending::NoShow && is_closed)
            || (visit.status == Status::Booked && context.state.is_stranded(commitment))
        {
            return Err(Rejection::Blocked);
        }
        if ending == Ending::NoShow {
            return NoShow { commitment }.apply(context);
        }
        Arrive::now(commitment).apply(context)?;
        Fulfil { commitment }.apply(context)
    }
}

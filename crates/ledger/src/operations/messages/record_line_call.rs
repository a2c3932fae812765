//! Record a telephone call about a prescription line.

use crate::model::{LineId, NoticeFollowUp};
use crate::state::ApplyContext;
use crate::{Done, Rejection};

/// Records that staff told a patient by telephone that their packs are reserved, or no longer are.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct RecordLineCall {
    /// The line.
    pub line: LineId,
    /// The number of the message that the call replaced; `None` for the latest.
    pub number: Option<u16>,
    /// Whether staff spoke to the patient. `false` also clears the record of an earlier call.
    pub reached: bool,
}

impl RecordLineCall {
    /// Has no effect if the reservation has changed since, so that the patient is called again.
    /// Rejections, in order: [`Rejection::RoleMissing`], [`Rejection::UnknownLine`].
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        let called = self.reached.then_some(context.moment);
        let recorded = context.update_line(self.line, |line| {
            if self.number.is_none_or(|number| number == line.notices) {
                line.follow_up = Some(NoticeFollowUp { called, ..line.follow_up() });
            }
        });
        recorded.map(|()| Done::Empty).ok_or(Rejection::UnknownLine)
    }
}

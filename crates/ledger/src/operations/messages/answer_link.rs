//! Apply the answer that a patient gave through the link in a message, or by text.

use crate::model::{CommitmentId, HandledReply, ReplyOutcome, ReplySource, Status};
use crate::operations::{Attend, CancelVisit, Confirm, Release};
use crate::state::ApplyContext;
use crate::{Done, Rejection, ScheduleEvent};

/// Confirms or cancels an appointment, or accepts or declines an offered slot, and records that the
/// patient did so through a link. The gateway verifies the link and names the patient as the
/// caller.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct AnswerLink {
    /// The appointment or offered slot.
    pub commitment: CommitmentId,
    /// Whether the patient confirms or accepts.
    pub confirms: bool,
    /// The patient's text, if that is the cause.
    #[added(OrderedReplies)]
    pub reply: Option<ReplySource>,
}

impl AnswerLink {
    /// Rejections: for a hold, those of [`Confirm`] or [`Release`]; otherwise those of [`Attend`]
    /// or [`CancelVisit`]. A cancellation by text records its rejection instead, so that it
    /// cannot succeed when it is repeated.
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        let first_event = context.events.len();
        let handled = if let Some(reply) = self.reply {
            self.answer_by_text(context, reply)?
        } else {
            self.answer(context)?;
            None
        };

        // Repeated clicks on a link must not fill the journal. A new text is journalled even if it
        // changed nothing, so that a restored cluster recognises its repetition.
        if handled.is_some() || context.events.len() > first_event {
            context.apply_schedule_event(ScheduleEvent::LinkAnswered {
                commitment: self.commitment,
                reply: handled,
            });
            // Move `LinkAnswered` before the events that the answer caused, so that the booking's
            // last event still shows its status.
            context.events[first_event..].rotate_right(1);
        }
        Ok(Done::Empty)
    }

    fn answer_by_text(
        &self,
        context: &mut ApplyContext<'_>,
        reply: ReplySource,
    ) -> Result<Option<HandledReply>, Rejection> {
        let extras = context.state.find_commitment(self.commitment)?.extras();
        let restored = extras.restored;
        // A text confirms when it arrives, which says nothing about the order of writing.
        let is_first = context.state.replies.last_written(reply.key.subject).is_none();
        let confirmed = extras.attendance_confirmed_at.filter(|_| is_first);
        let decided = if self.confirms { None } else { restored.max(confirmed) };

        context.apply_reply(reply, decided, |context| match self.answer(context) {
            Ok(_) => Ok(ReplyOutcome::Applied),
            Err(rejection) if self.confirms => Err(rejection),
            Err(_) => Ok(ReplyOutcome::Rejected),
        })
    }

    fn answer(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        let Self { commitment, confirms, .. } = *self;
        let record = context.state.find_commitment(commitment)?;
        let is_held = record.status == Status::Held;
        let fencing = record.fencing;
        match (is_held, confirms) {
            (true, true) => Confirm { commitment, fencing }.apply(context),
            (true, false) => Release { commitment, fencing }.apply(context),
            (false, true) => Attend { commitment }.apply(context),
            (false, false) => CancelVisit { commitment }.apply(context),
        }
    }
}

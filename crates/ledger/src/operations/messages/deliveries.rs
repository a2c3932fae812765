//! Queue a message about an appointment, and record its delivery. Neither emits an event: the
//! journal already has the change that the message announces.

use crate::model::{CommitmentId, Delivery, Medium, PatientMessage};
use crate::state::ApplyContext;
use crate::{Done, Rejection};

/// Queues a message about an appointment, replacing the previous message. This command is committed
/// before the message is sent, so that after a leader change the same message is resent under the
/// same ID.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct QueueMessage {
    /// The appointment.
    pub commitment: CommitmentId,
    /// The message.
    pub message: PatientMessage,
}

impl QueueMessage {
    /// Does nothing unless the message's sequence number directly follows that of the previous
    /// message. Rejections: [`Rejection::UnknownCommitment`], [`Rejection::Forgotten`].
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        let previous = context
            .state
            .find_commitment(self.commitment)?
            .delivery()
            .map_or(0, |delivery| delivery.message.sequence);

        if previous.checked_add(1) == Some(self.message.sequence) {
            let message = self.message;
            let queued = context.moment;
            let pending = message.media;
            let delivery = Delivery {
                message,
                pending,
                accepted: false,
                queued,
                updated: queued,
                receipts: None,
            };
            context.set_delivery(self.commitment, delivery);
        }
        Ok(Done::Empty)
    }
}

/// Records the final result of sending a message by one medium.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct RecordDelivery {
    /// The appointment.
    pub commitment: CommitmentId,
    /// The message's sequence number.
    pub sequence: u32,
    /// The medium (e-mail or phone) by which the message was sent.
    pub medium: Medium,
    /// Whether the mail server or gateway accepted the message.
    pub accepted: bool,
}

impl RecordDelivery {
    /// Has no effect if the message was replaced or this medium already has a result. Rejections:
    /// [`Rejection::UnknownCommitment`], [`Rejection::Forgotten`].
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        let delivery =
            context.state.find_commitment(self.commitment)?.delivery().filter(|delivery| {
                delivery.message.sequence == self.sequence && delivery.is_pending(self.medium)
            });

        if let Some(mut delivery) = delivery {
            delivery.pending &= !(self.medium as u8);
            delivery.accepted |= self.accepted;
            delivery.updated = context.moment;
            context.set_delivery(self.commitment, delivery);
        }
        Ok(Done::Empty)
    }
}

impl ApplyContext<'_> {
    pub(super) fn set_delivery(&mut self, id: CommitmentId, delivery: Delivery) {
        self.state.commitments.update(id.0, |item| item.extras_mut().delivery = Some(delivery));
    }
}

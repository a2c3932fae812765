//! Record what a provider reports about a message.

use crate::model::{CommitmentId, Provider, ReceiptStatus};
use crate::state::ApplyContext;
use crate::{Done, Rejection};

/// Records that a provider accepted, delivered or gave up on a message. An undelivered message is
/// pending again, for the next provider. Receipts may be repeated, and may overtake the acceptance.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct RecordReceipt {
    /// The appointment.
    pub commitment: CommitmentId,
    /// The message's sequence number.
    pub sequence: u32,
    /// The provider.
    pub provider: Provider,
    /// What it reports.
    pub status: ReceiptStatus,
}

impl RecordReceipt {
    /// Has no effect if the message was replaced. Rejections: [`Rejection::UnknownCommitment`],
    /// [`Rejection::Forgotten`].
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        let stored = context.state.find_commitment(self.commitment)?.delivery();
        let Some(before) = stored.filter(|it| it.message.sequence == self.sequence) else {
            return Ok(Done::Empty);
        };

        let provider = self.provider as u8;
        let medium = self.provider.medium() as u8;
        let mut delivery = before;
        let receipts = delivery.receipts.get_or_insert_default();
        match self.status {
            ReceiptStatus::Accepted if receipts.undelivered & provider != 0 => {}
            ReceiptStatus::Undelivered | ReceiptStatus::ProviderFault if receipts.delivered => {}
            ReceiptStatus::Accepted | ReceiptStatus::Delivered => {
                receipts.accepted |= provider;
                receipts.delivered |= self.status == ReceiptStatus::Delivered;
                delivery.pending &= !medium;
            }
            ReceiptStatus::Undelivered | ReceiptStatus::ProviderFault => {
                if self.status == ReceiptStatus::ProviderFault {
                    receipts.faulty.get_or_insert(self.provider);
                }
                if receipts.accepted & provider != 0 {
                    delivery.pending |= medium;
                }
                receipts.accepted &= !provider;
                receipts.undelivered |= provider;
            }
        }
        delivery.accepted = receipts.accepted != 0;
        if delivery != before {
            delivery.updated = context.moment;
            context.set_delivery(self.commitment, delivery);
        }
        Ok(Done::Empty)
    }
}

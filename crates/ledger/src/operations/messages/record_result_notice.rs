//! Record the delivery of a message about a study's result.

use crate::model::{AttachmentId, Audience, Notice};
use crate::state::ApplyContext;
use crate::{Done, Rejection};

/// Records whether the message about a released or withdrawn result reached its patient.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct RecordResultNotice {
    /// The result.
    pub attachment: AttachmentId,
    /// Whether the message announced its withdrawal, rather than its release.
    pub withdrawn: bool,
    /// Whether a channel accepted the message.
    pub delivered: bool,
    /// Whether that channel has yet to report that it reached the phone.
    pub awaits_receipt: bool,
    /// The recipient.
    pub audience: Audience,
}

impl RecordResultNotice {
    /// Has no effect if the message was replaced. Rejections: [`Rejection::UnknownAttachment`].
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        let stored = context.state.care.attachments.get(self.attachment);
        let mut attachment = stored.ok_or(Rejection::UnknownAttachment)?.clone();

        if let Some(notice) = &mut attachment.notice
            && attachment.file.is_none() == self.withdrawn
        {
            notice.status = if self.delivered { Notice::Delivered } else { Notice::Failed };
            notice.awaits_receipt = self.awaits_receipt;
            notice.audience = Some(self.audience);
            context.state.care_mut().attachments.put(self.attachment, Some(attachment));
        }
        Ok(Done::Empty)
    }
}

//! Record a telephone call about a study's result.

use crate::model::AttachmentId;
use crate::state::ApplyContext;
use crate::{Done, Rejection};

/// Records that staff telephoned a patient about a released or withdrawn result.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct RecordResultCall {
    /// The result.
    pub attachment: AttachmentId,
    /// Whether the call announced its withdrawal, rather than its release.
    pub withdrawn: bool,
    /// Whether staff spoke to the patient. `false` also clears the record of an earlier call.
    pub reached: bool,
}

impl RecordResultCall {
    /// Has no effect if the result was withdrawn since, so that the patient is called again.
    /// Rejections, in order: [`Rejection::RoleMissing`], [`Rejection::UnknownAttachment`] unless it
    /// has a message.
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        let stored = context.state.care.attachments.get(self.attachment);
        let mut attachment = stored.ok_or(Rejection::UnknownAttachment)?.clone();
        let notice = attachment.notice.as_mut().ok_or(Rejection::UnknownAttachment)?;

        if attachment.file.is_none() == self.withdrawn {
            notice.called = self.reached.then_some(context.moment);
            context.state.care_mut().attachments.put(self.attachment, Some(attachment));
        }
        Ok(Done::Empty)
    }
}

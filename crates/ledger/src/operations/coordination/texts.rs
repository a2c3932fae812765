//! Record a text about a transfer before it is sent, and its result afterwards.

use crate::events::referral::ReferralEvent;
use crate::limits::TRANSFER_TEXTS_MAX;
use crate::model::{ReferralId, TextStatus, TextTopic, TransferText};
use crate::state::ApplyContext;
use crate::{Done, Rejection};

/// Entitles its proposer to send a text that is due. Only one proposal for a text succeeds.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct StartText {
    /// The referral.
    pub referral: ReferralId,
    /// The number after that of the referral's last text.
    pub number: u32,
    /// What the text says, and to whom.
    pub topic: TextTopic,
}

impl StartText {
    /// Rejections, in order: [`Rejection::UnknownReferral`], [`Rejection::Forgotten`],
    /// [`Rejection::ReferralMoved`] unless this text is due.
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        let id = self.referral;
        let referral = context.state.referrals.find(id)?;
        let due = context.state.due_text(id, context.moment);
        if self.number != referral.next_text_number() || due.as_ref() != Some(&self.topic) {
            return Err(Rejection::ReferralMoved { round: referral.round });
        }

        let status = TextStatus::Sending;
        let topic = self.topic.clone();
        let text = TransferText {
            number: self.number,
            topic,
            started: context.moment,
            status,
            outdated: false,
        };
        context.state.update_referral(id, |referral| {
            let texts = &mut referral.coordination_mut().texts;
            texts.push(text);
            texts.drain(..texts.len().saturating_sub(TRANSFER_TEXTS_MAX));
        });
        let event = ReferralEvent::TextChanged { kind: self.topic.kind, status };
        context.emit_referral_event(id, None, event);
        Ok(Done::Empty)
    }
}

/// Records what is known of a text. Nothing changes if more is known already.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct RecordTextStatus {
    /// The referral.
    pub referral: ReferralId,
    /// The text's number.
    pub number: u32,
    /// The new status.
    pub status: TextStatus,
}

impl RecordTextStatus {
    /// Rejections: [`Rejection::UnknownReferral`], [`Rejection::Forgotten`].
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        let Self { referral: id, number, status } = *self;
        let texts = context.state.referrals.find(id)?.texts();
        let is_outdated = |it: &TransferText| it.number == number && status.supersedes(it.status);
        let Some(index) = texts.iter().position(is_outdated) else { return Ok(Done::Empty) };

        let kind = texts[index].topic.kind;
        context.state.update_referral(id, |it| it.coordination_mut().texts[index].status = status);
        context.emit_referral_event(id, None, ReferralEvent::TextChanged { kind, status });
        Ok(Done::Empty)
    }
}

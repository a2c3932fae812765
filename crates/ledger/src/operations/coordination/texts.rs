//! Record a text about a transfer before it is sent, and its result afterwards.

use crate::events::referral::ReferralEvent;
use crate::limits::{SHARED_TEXT_REFERRALS_MAX, TRANSFER_TEXTS_MAX};
use crate::model::{Feature, ReferralId, TextRoute, TextStatus, TextTopic, TransferText};
use crate::state::ApplyContext;
use crate::{Done, Rejection};
use alloc::vec::Vec;

/// Entitles its proposer to send a text that is due. Only one proposal for a text succeeds.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct StartText {
    /// The referral.
    pub referral: ReferralId,
    /// The number after that of the referral's last text.
    pub number: u32,
    /// What the text says, and to whom.
    pub topic: TextTopic,
    /// The other patients that its SMS is to cover.
    #[added(PersistentAlerts)]
    pub shared: Option<SharedText>,
}

/// The referrals that share another's SMS. Any that owes its phone no such text is left out.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct SharedText {
    /// The referrals.
    pub referrals: Vec<ReferralId>,
}

impl StartText {
    /// Rejections, in order: [`Rejection::UnknownReferral`], [`Rejection::Forgotten`],
    /// [`Rejection::ReferralMoved`] unless this text is due.
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        let now = context.moment;
        let referral = context.state.referrals.find(self.referral)?;
        let owed = context.state.owed_texts(self.referral, now);
        let is_due = owed.iter().any(|it| it.topic == self.topic && it.due <= now);
        if self.number != referral.next_text_number() || !is_due {
            return Err(Rejection::ReferralMoved { round: referral.round });
        }

        add_text(context, self.referral, self.topic.clone());
        let Some(audience) = context.state.audience(&self.topic) else { return Ok(Done::Empty) };
        let others = self.shared.iter().flat_map(|shared| &shared.referrals);
        for &other in others.take(SHARED_TEXT_REFERRALS_MAX) {
            let state = &*context.state;
            let is_covered = state.referrals.find(other).is_ok_and(|referral| {
                referral.texts().last().is_some_and(|text| text.sms == Some(context.revision))
            });
            let owed = state
                .owed_texts(other, now)
                .into_iter()
                .find(|it| state.audience(&it.topic).as_ref() == Some(&audience));
            if !is_covered && let Some(owed) = owed {
                add_text(context, other, owed.topic);
            }
        }
        Ok(Done::Empty)
    }
}

fn add_text(context: &mut ApplyContext<'_>, id: ReferralId, topic: TextTopic) {
    let is_persistent = context.state.level.supports(Feature::PersistentAlerts);
    let status = TextStatus::Sending;
    let event = ReferralEvent::TextChanged { kind: topic.kind, status };
    let sms = is_persistent.then_some(context.revision);
    let started = context.moment;

    context.state.update_referral(id, |referral| {
        let number = referral.next_text_number();
        let texts = &mut referral.coordination_mut().texts;
        if texts.len() >= TRANSFER_TEXTS_MAX {
            // A long outage must not push out the texts that arrived.
            let failed = texts.iter().position(|text| text.status == TextStatus::Failed);
            texts.remove(failed.filter(|_| is_persistent).unwrap_or(0));
        }
        texts.push(TransferText {
            number,
            topic,
            started,
            status,
            outdated: false,
            sms,
            route: None,
            overtaken: None,
        });
    });
    context.emit_referral_event(id, None, event);
}

/// Records what is known of a text, and of those that share its SMS. Nothing changes if more is
/// known already.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct RecordTextStatus {
    /// The referral.
    pub referral: ReferralId,
    /// The text's number.
    pub number: u32,
    /// The new status.
    pub status: TextStatus,
    /// The provider that reported it, if one did.
    #[added(PersistentAlerts)]
    pub route: Option<TextRoute>,
}

impl RecordTextStatus {
    /// Rejections: [`Rejection::UnknownReferral`], [`Rejection::Forgotten`].
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        let referral = context.state.referrals.find(self.referral)?;
        let Some(text) = referral.text(self.number) else { return Ok(Done::Empty) };
        let event = ReferralEvent::TextChanged { kind: text.topic.kind, status: self.status };
        let changed: Vec<_> = context
            .state
            .texts_of_sms(self.referral, text)
            .into_iter()
            .filter(|(.., text)| self.is_news_about(text))
            .map(|(id, _, text)| (id, text.number))
            .collect();

        for (id, number) in changed {
            context
                .state
                .update_referral(id, |it| self.update(&mut it.coordination_mut().texts, number));
            context.emit_referral_event(id, None, event.clone());
        }
        Ok(Done::Empty)
    }

    /// A provider that only queued a text may report its failure after the next one accepted it.
    fn is_news_about(&self, text: &TransferText) -> bool {
        let is_from_other =
            self.route.zip(text.route).is_some_and(|(new, old)| new.provider != old.provider);
        self.status.supersedes(text.status) && !(is_from_other && self.status == TextStatus::Failed)
    }

    fn update(&self, texts: &mut [TransferText], number: u32) {
        let mut from_text = texts.iter_mut().skip_while(|text| text.number != number);
        let Some(text) = from_text.next() else { return };
        text.status = self.status;
        text.route = self.route.or(text.route);
        if self.status != TextStatus::Delivered || text.sms.is_none() {
            return;
        }

        for later in from_text {
            if later.status == TextStatus::Delivered
                && later.phone_number() == text.phone_number()
                && (later.topic.kind, later.topic.bed) != (text.topic.kind, text.topic.bed)
            {
                later.overtaken = Some(true);
            }
        }
    }
}

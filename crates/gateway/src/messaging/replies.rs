//! Applies and answers the texts that patients send.

use super::callbacks::commit;
use super::links::LINK_AUTHOR;
use super::recipient::Recipient;
use super::transport::send_excluding;
use super::{acknowledgements, opt_outs};
use crate::limits::{REPLIES_ANSWERED_MAX, REPLIES_REMEMBERED_MAX, REPLY_PERIOD};
use crate::state::GatewayState;
use api::Order as _;
use api::convert::details::normalize_phone;
use futures::FutureExt;
use i18n::{Language, t};
use ledger::model::{
    CommitmentId, Ending, Medium, Moment, Provider, ReplyKey, ReplyOutcome, ReplySource, Status,
};
use ledger::operations::AnswerLink;
use ledger::{Command, Operation, View};
use notifications::channels::InboundText;
use notifications::reply::Reply;
use notifications::text::to_gsm7;
use notifications::{Messenger, OutgoingMessage, WhatsAppTemplate};
use replica::{Consistency, Instant};
use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::hash::{BuildHasher, RandomState};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use workers::limits::MESSAGE_POLL_INTERVAL;
use workers::messages::visit::{Visit, is_stranded};

/// The language and the text of an answer.
type Answer = (Language, String);

/// Hashes of a phone number and of a text's ID.
type TextKey = (u64, u64);

pub(super) struct Replies {
    gateway: Arc<GatewayState>,
    hasher: RandomState,
    recent: Mutex<RecentTexts>,
}

/// The texts that this node has handled recently. This limits answers; the ledger decides whether a
/// text acts.
#[derive(Default)]
struct RecentTexts {
    keys: BTreeSet<TextKey>,
    order: VecDeque<(Instant, TextKey)>,
}

impl RecentTexts {
    /// Remembers a text, and returns whether its phone may get another answer.
    fn insert(&mut self, key: TextKey) -> bool {
        while let Some(&(at, oldest)) = self.order.front()
            && (at.elapsed() >= REPLY_PERIOD || self.order.len() >= REPLIES_REMEMBERED_MAX)
        {
            self.order.pop_front();
            self.keys.remove(&oldest);
        }
        self.keys.insert(key);
        self.order.push_back((Instant::now(), key));
        self.keys.range((key.0, 0)..=(key.0, u64::MAX)).nth(REPLIES_ANSWERED_MAX).is_none()
    }
}

impl Replies {
    pub fn new(gateway: Arc<GatewayState>) -> Self {
        Self { gateway, hasher: RandomState::new(), recent: Mutex::default() }
    }

    fn recent(&self) -> MutexGuard<'_, RecentTexts> {
        self.recent.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Handles a callback's texts: each phone's in the order in which they were written.
    pub async fn handle_all(
        &self,
        messenger: &Arc<Messenger>,
        provider: Provider,
        mut texts: Vec<InboundText>,
    ) {
        texts.order_by_key(|text| text.written);
        let mut by_phone = BTreeMap::<String, Vec<InboundText>>::new();
        for text in texts {
            // Carriers often leave out the plus sign.
            let from = &text.from;
            let phone = normalize_phone(from).or_else(|| normalize_phone(&format!("+{from}")));
            if let Some(phone) = phone {
                by_phone.entry(phone).or_default().push(text);
            }
        }

        let conversations = by_phone.into_iter().map(|(phone, texts)| async move {
            for text in texts {
                self.handle(messenger, provider, InboundText { from: phone.clone(), ..text }).await;
            }
        });
        futures::future::join_all(conversations).await;
    }

    /// Applies a text from a normalised number, and answers through the provider that brought it.
    async fn handle(&self, messenger: &Arc<Messenger>, provider: Provider, inbound: InboundText) {
        let key = (self.hasher.hash_one(&inbound.from), self.hasher.hash_one(&inbound.id));
        if self.recent().keys.contains(&key) {
            return;
        }
        let answer = self.apply(messenger, &inbound).await;
        let may_answer = self.recent().insert(key);
        if may_answer && let Some((language, text)) = answer {
            let message = OutgoingMessage {
                id: format!("reply-{:016x}", key.1),
                to: inbound.from,
                kind: OutgoingMessage::REPLY,
                language,
                text: to_gsm7(&format!("{}: {text}", messenger.sender)),
                template: WhatsAppTemplate::default(),
            };
            let messenger = Arc::clone(messenger);
            let others = !(provider as u8);
            // The provider's route logs a failure.
            tokio::spawn(
                async move { send_excluding(&messenger, Medium::Phone, message, others).await }
                    .boxed(),
            );
        }
    }

    async fn apply(&self, messenger: &Messenger, inbound: &InboundText) -> Option<Answer> {
        let phone = inbound.from.as_str();
        let gateway = &*self.gateway;
        let view = self.read().await;
        let language = Language::default();
        // Twilio takes a bare YES for an opt-in, but it is usually an incomplete confirmation.
        let keyword = inbound
            .keyword
            .filter(|it| *it == Reply::OptOut || opt_outs::contains(gateway, &view, phone));
        let reply = keyword.or_else(|| Reply::parse(&inbound.text));
        let acknowledgement = acknowledgements::answer(gateway, messenger, &view, inbound, reply);
        if let Some(text) = acknowledgement.await {
            return Some((language, text));
        }

        let text = match reply {
            Some(Reply::Confirm(number) | Reply::Cancel(number)) => {
                if let Some((visit, language)) = self.find_visit(&view, phone, number) {
                    let confirms = reply == Some(Reply::Confirm(number));
                    return self.answer_visit(&view, &visit, inbound, confirms, language).await;
                }
                // The same answer whether or not the booking exists.
                t!(language, "message-reply-unchanged")
            }
            Some(Reply::OptOut | Reply::OptIn) => {
                let opts_out = reply == Some(Reply::OptOut);
                let subject = gateway.settings.identity_keys.get()?.reply_phone_hash(phone);
                let source = reply_source(subject, &inbound.id, inbound.written);
                if recorded_outcome(&view, source).is_some() {
                    return None;
                }

                let is_done = opt_outs::put(gateway, phone, opts_out, source).await;
                if recorded_outcome(&*self.read().await, source) == Some(ReplyOutcome::Outdated) {
                    return None;
                }
                match (is_done, opts_out) {
                    (true, true) => t!(language, "message-reply-opted-out"),
                    (true, false) => t!(language, "message-reply-opted-in"),
                    (false, _) => t!(language, "message-reply-opt-out-failed"),
                }
            }
            _ if opt_outs::contains(gateway, &view, phone) => return None,
            Some(Reply::Acknowledge(_)) | None => t!(language, "message-reply-help"),
        };
        // A stranger with a foreign number must not be able to run up the bill.
        phone.starts_with("+52").then(|| (language, text.to_owned()))
    }

    /// Returns an upcoming visit whose latest message was addressed to this phone.
    fn find_visit<'a>(
        &self,
        view: &'a View,
        phone: &str,
        number: u64,
    ) -> Option<(Visit<'a>, Language)> {
        let now = self.gateway.now(view);
        let visit = Visit::for_commitment(view, CommitmentId(number))?;
        let recipient = Recipient::for_visit(&self.gateway, view, &visit, Some(phone), now)?;
        let message = visit.booking.delivery()?.message;
        let is_valid = recipient.address(Medium::Phone) == Some(phone)
            && message.media & Medium::Phone as u8 != 0
            && message.links_revoked == visit.links_revoked(view, now)
            && now < visit.start;
        is_valid.then(|| (visit, recipient.language()))
    }

    async fn answer_visit(
        &self,
        view: &View,
        visit: &Visit<'_>,
        inbound: &InboundText,
        confirms: bool,
        language: Language,
    ) -> Option<Answer> {
        let number = visit.id.0;
        let source = reply_source(number, &inbound.id, inbound.written);
        if recorded_outcome(view, source).is_some() {
            return None;
        }

        let operation = Operation::AnswerLink(AnswerLink {
            commitment: visit.id,
            confirms,
            reply: Some(source),
        });
        let mut command = Command::without_request_id(operation);
        command.author = Some(LINK_AUTHOR);
        command.caller.person = Some(visit.person);
        let is_done =
            !(confirms && is_stranded(view, visit.id)) && commit(&self.gateway, command).await;

        let after = self.read().await;
        let outcome = recorded_outcome(&after, source);
        if outcome == Some(ReplyOutcome::Outdated) && visit.booking.status.is_live() {
            return Some((language, t!(language, "message-reply-outdated", number)));
        }
        if !is_done || outcome.is_some_and(|outcome| outcome != ReplyOutcome::Applied) {
            // An attempt whose outcome was lost in a failover may have been applied.
            if after.commitment(visit.id)?.status != visit.booking.status {
                return None;
            }
            return Some((language, explain_rejection(view, visit, language)));
        }
        // The message worker announces a cancellation and the outcome of an offer, but not to a
        // phone that has opted out.
        let is_offer = visit.booking.status == Status::Held;
        if (is_offer || !confirms) && !opt_outs::contains(&self.gateway, view, &inbound.from) {
            return None;
        }
        let text = match (confirms, is_offer) {
            (true, _) => t!(language, "message-reply-confirmed", number),
            (false, true) => t!(language, "message-reply-released", number),
            (false, false) => t!(language, "message-reply-cancelled", number),
        };
        Some((language, text))
    }

    /// Reads linearizably, and retries until the callback times out.
    async fn read(&self) -> Arc<View> {
        loop {
            let deadline = Instant::now() + self.gateway.settings.deadline_default;
            if let Ok(view) = self.gateway.replica.read(Consistency::Linearizable, deadline).await {
                return view;
            }
            tokio::time::sleep(MESSAGE_POLL_INTERVAL).await;
        }
    }
}

/// Identifies a text to the ledger.
pub(super) fn reply_source(subject: u64, id: &str, written: Option<Moment>) -> ReplySource {
    let key = ReplyKey { subject, id: ledger::record_hash(0, id.as_bytes()) };
    ReplySource { key, written }
}

fn recorded_outcome(view: &View, source: ReplySource) -> Option<ReplyOutcome> {
    Some(view.handled_reply(source.key)?.outcome)
}

/// Says why an answer had no effect. "Nothing was changed" alone suggests that the visit stands.
fn explain_rejection(view: &View, visit: &Visit<'_>, language: Language) -> String {
    let number = visit.id.0;
    match visit.booking.status {
        Status::Ended(Ending::Cancelled | Ending::Withdrawn) => {
            t!(language, "message-reply-cancelled", number)
        }
        Status::Ended(Ending::Released | Ending::Expired) => {
            t!(language, "message-reply-released", number)
        }
        Status::Ended(Ending::Transferred) => t!(language, "message-reply-moved", number),
        _ if is_stranded(view, visit.id) => t!(language, "message-reply-closed", number),
        _ => t!(language, "message-reply-unchanged").to_owned(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test(start_paused = true)]
    async fn one_phone_gets_few_answers_in_a_period() {
        let mut recent = RecentTexts::default();
        assert_eq!((0..100).filter(|id| recent.insert((1, *id))).count(), REPLIES_ANSWERED_MAX);
        assert!(recent.insert((2, 0)));
        tokio::time::advance(REPLY_PERIOD).await;
        assert!(recent.insert((1, 100)));
    }
}

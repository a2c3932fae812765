//! A message that is ready to be sent.

use crate::wording::WhatsAppTemplate;
use i18n::Language;
use ledger::limits::TEXT_VALID_SECONDS;
use serde::Serialize;

/// A message for one recipient. It is also the JSON body that the gateway receives.
#[derive(Serialize)]
pub struct OutgoingMessage {
    /// The idempotency key: the same on a resend, and different for any other message.
    pub id: String,
    /// The phone number in E.164 form, or the e-mail address.
    pub to: String,
    /// `confirmation`, `reminder`, `offer`, `change`, `cancellation`, `code`, `pickup`,
    /// `result`, `reply` or `transfer`.
    pub kind: &'static str,
    /// The language of the text.
    #[serde(serialize_with = "language_tag")]
    pub language: Language,
    /// The text.
    pub text: String,
    /// The same message for WhatsApp.
    #[serde(skip)]
    pub template: WhatsAppTemplate,
}

impl OutgoingMessage {
    /// The kind of a message about a reserved medicine.
    pub const PICKUP: &str = "pickup";
    /// The kind of a message about a study's result.
    pub const RESULT: &str = "result";
    /// The kind of a one-time code.
    pub const CODE: &str = "code";
    /// The kind of a waiting list's offer.
    pub const OFFER: &str = "offer";
    /// The kind of the answer to a patient's text.
    pub const REPLY: &str = "reply";
    /// The kind of a text to on-call staff, a regulator or an ambulance crew.
    pub const TRANSFER: &str = "transfer";

    /// Returns after how many seconds a provider should drop the message, if it gets outdated soon.
    #[must_use]
    pub fn valid_seconds(&self) -> Option<u64> {
        (self.kind == Self::TRANSFER).then_some(TEXT_VALID_SECONDS)
    }
}

fn language_tag<S: serde::Serializer>(language: &Language, out: S) -> Result<S::Ok, S::Error> {
    out.serialize_str(language.tag())
}

//! The delivery state of messages to patients, and one-time codes. These records contain neither
//! contact addresses nor message texts.

use super::ids::ServiceId;
use super::moment::Moment;
use super::numbered::numbered;
use crate::limits::{CODE_GUESSES_MAX, CODE_VALID_SECONDS};

/// What a message tells a patient about an appointment.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
#[repr(u8)]
pub enum Topic {
    /// The appointment was booked.
    Booked = 1,
    /// The appointment is about to take place.
    Reminder = 2,
    /// A slot is offered to the patient, who is on a waiting list.
    Offer = 3,
    /// The appointment's time, place or modality changed.
    Moved = 4,
    /// The appointment's slot was closed, so the patient must reschedule.
    Closed = 5,
    /// The appointment takes place after all, although an earlier message said that it was closed
    /// or cancelled.
    Reconfirmed = 6,
    /// The appointment was cancelled.
    Cancelled = 7,
    /// The offered slot is no longer held.
    OfferWithdrawn = 8,
}

numbered!(Topic: Booked, Reminder, Offer, Moved, Closed, Reconfirmed, Cancelled, OfferWithdrawn);

/// A way to reach a patient. The values are distinct bits, so a set of media is a bit mask.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
#[repr(u8)]
pub enum Medium {
    /// E-mail.
    Mail = 1,
    /// SMS or WhatsApp.
    Phone = 2,
}

numbered!(Medium: Mail, Phone);

/// A service that carries messages. The values are distinct bits, so a set is a bit mask.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
#[repr(u8)]
pub enum Provider {
    /// A mail server.
    Smtp = 1,
    /// The operator's own gateway, which receives webhooks.
    Webhook = 2,
    /// Kannel, and the carrier behind it.
    Kannel = 4,
    /// Twilio.
    Twilio = 8,
    /// The WhatsApp Cloud API.
    WhatsApp = 16,
}

numbered!(Provider: Smtp, Webhook, Kannel, Twilio, WhatsApp);

impl Provider {
    /// Returns the medium by which it reaches patients.
    #[must_use]
    pub const fn medium(self) -> Medium {
        if matches!(self, Self::Smtp) { Medium::Mail } else { Medium::Phone }
    }
}

/// What a provider reports about a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
#[repr(u8)]
pub enum ReceiptStatus {
    /// The provider will try to deliver it.
    Accepted = 1,
    /// It reached the phone.
    Delivered = 2,
    /// The provider gave up.
    Undelivered = 3,
    /// The provider gave up because of its own fault or its account's, not the number's.
    #[level(ProviderFaults)]
    ProviderFault = 4,
}

numbered!(ReceiptStatus: Accepted, Delivered, Undelivered, ProviderFault);

/// What the providers have reported about a message.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Digestible)]
pub struct Receipts {
    /// A bit mask of the [`Provider`] values that accepted it and have not given up.
    pub accepted: u8,
    /// A bit mask of the [`Provider`] values that gave up. They are not tried again.
    pub undelivered: u8,
    /// Whether it reached the phone.
    pub delivered: bool,
    /// The first provider that gave up for a reason that a repair can remove.
    #[added]
    pub faulty: Option<Provider>,
}

/// A message about an appointment.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct PatientMessage {
    /// The message's sequence number among the messages about this appointment, starting at 1.
    pub sequence: u32,
    /// What the message tells the patient.
    pub topic: Topic,
    /// A hash of the appointment's time, place and modality as stated in the message. It is used to
    /// detect that they have changed since.
    pub facts_hash: u32,
    /// How many hours before the appointment the latest reminder was due. A reminder counts once
    /// this or an earlier message has served as that reminder. 0 if there has been none.
    pub lead_hours: u16,
    /// A bit mask of the [`Medium`] values by which to send the message; 0 if the patient cannot be
    /// reached.
    pub media: u8,
    /// When the appointment's links had last been revoked, if ever.
    #[added(LinkRevocation)]
    pub links_revoked: Option<Moment>,
}

impl PatientMessage {
    /// Returns whom the message was addressed to.
    #[must_use]
    pub const fn audience(&self) -> Audience {
        Audience { revoked: self.links_revoked, media: self.media }
    }
}

/// Describes the recipient of a message just enough to notice that the recipient has changed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct Audience {
    /// When the link or code in the message had last been revoked, if ever.
    pub revoked: Option<Moment>,
    /// A bit mask of the [`Medium`] values for which the recipient had an address.
    pub media: u8,
}

/// An upcoming appointment that was cancelled in its patient's absence. It repeats the slot's
/// service and start, because the agenda may be withdrawn before the patient is told.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible)]
pub struct CancelledVisit {
    /// The slot's service.
    pub service: ServiceId,
    /// The slot's start.
    pub start: Moment,
    /// Whether the booking has left the eviction queue, and is retained only for the call list.
    pub retained: bool,
}

/// The latest message about an appointment, and its delivery status.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible)]
pub struct Delivery {
    /// The message.
    pub message: PatientMessage,
    /// A bit mask of the [`Medium`] values by which the message has yet to be sent.
    pub pending: u8,
    /// Whether a provider accepted the message, and has not reported it as undelivered.
    pub accepted: bool,
    /// When the message was queued.
    pub queued: Moment,
    /// When this record last changed.
    pub updated: Moment,
    /// What the providers have reported, if anything.
    #[added]
    pub receipts: Option<Receipts>,
}

impl Delivery {
    /// Whether the message has yet to be sent by this medium.
    #[must_use]
    pub const fn is_pending(&self, medium: Medium) -> bool {
        self.pending & medium as u8 != 0
    }
}

/// Identifies a text from a patient, without its number or words.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct ReplyKey {
    /// What it decides: a booking's ID or, for an opt-out, a keyed hash of the phone number.
    pub subject: u64,
    /// A hash of the provider's ID of the text.
    pub id: u64,
}

/// The text that caused a command.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct ReplySource {
    /// The text's key.
    pub key: ReplyKey,
    /// When the patient wrote it, if the provider reports that.
    pub written: Option<Moment>,
}

/// What became of a text from a patient.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible)]
#[repr(u8)]
pub enum ReplyOutcome {
    /// It took effect.
    Applied = 1,
    /// It arrived after a later decision, or too late to rule one out.
    Outdated = 2,
    /// Its command was rejected.
    Rejected = 3,
}

numbered!(ReplyOutcome: Applied, Outdated, Rejected);

/// A text that the cluster has handled.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible)]
pub struct HandledReply {
    /// The text's key.
    pub key: ReplyKey,
    /// When it was written, or else when it arrived.
    pub written: Moment,
    /// What became of it.
    pub outcome: ReplyOutcome,
}

/// The latest one-time code that was sent to a person.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible)]
pub struct OneTimeCode {
    /// A keyed hash of the code together with the context in which the code is valid.
    pub hash: [u8; 16],
    /// When it was issued.
    pub issued: Moment,
    /// The number of wrong guesses.
    pub guesses: u8,
    /// The ID of the request in which the code was entered correctly, if any. No other request may
    /// use the code.
    pub used_by: Option<[u8; 16]>,
    /// The start of the current rate-limit period, during which `count` is accumulated.
    pub counted_since: Moment,
    /// The number of codes issued to the person since `counted_since`.
    pub count: u8,
}

impl OneTimeCode {
    /// Returns the time at which the code expires.
    #[must_use]
    pub const fn expires(&self) -> Moment {
        self.issued.plus_seconds(CODE_VALID_SECONDS)
    }

    /// Whether the code can still be entered.
    #[must_use]
    pub fn is_open(&self, now: Moment) -> bool {
        self.used_by.is_none() && self.guesses < CODE_GUESSES_MAX && now < self.expires()
    }
}

//! The delivery state of messages to patients, and one-time codes. Neither holds a contact address
//! or a text.

use super::moment::Moment;
use super::numbered::numbered;
use crate::limits::{CODE_GUESSES_MAX, CODE_VALID_SECONDS};

/// What a message tells a patient about an appointment.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible)]
#[repr(u8)]
pub enum Topic {
    /// It was booked.
    Booked = 1,
    /// It is about to take place.
    Reminder = 2,
    /// Its slot is offered from a waiting list.
    Offer = 3,
    /// Its time, place or modality changed.
    Moved = 4,
    /// Its slot was closed, so it must be rescheduled.
    Closed = 5,
    /// It takes place after all.
    Reconfirmed = 6,
    /// It was cancelled.
    Cancelled = 7,
    /// The offered slot is no longer held.
    OfferWithdrawn = 8,
}

numbered!(Topic: Booked, Reminder, Offer, Moved, Closed, Reconfirmed, Cancelled, OfferWithdrawn);

/// A way to reach a patient. Each value is one bit of a set of media.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible)]
#[repr(u8)]
pub enum Medium {
    /// E-mail.
    Mail = 1,
    /// SMS or WhatsApp.
    Phone = 2,
}

numbered!(Medium: Mail, Phone);

/// A message about an appointment.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible)]
pub struct PatientMessage {
    /// Its number among the appointment's messages, starting at 1.
    pub sequence: u32,
    /// What it says.
    pub topic: Topic,
    /// A hash of the time, place and modality that it states.
    pub facts_hash: u32,
    /// The lead time of the latest reminder that it or an earlier message covers; 0 for none.
    pub lead_hours: u16,
    /// The set of media to send it by; empty if the patient cannot be reached.
    pub media: u8,
}

/// The latest message about an appointment, and how far it got.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible)]
pub struct Delivery {
    /// The message.
    pub message: PatientMessage,
    /// The set of media by which it has yet to be sent.
    pub pending: u8,
    /// Whether a mail server or gateway accepted it.
    pub accepted: bool,
    /// When it was queued.
    pub queued: Moment,
    /// When this record last changed.
    pub updated: Moment,
}

impl Delivery {
    /// Whether the message has yet to be sent by this medium.
    #[must_use]
    pub const fn is_pending(&self, medium: Medium) -> bool {
        self.pending & medium as u8 != 0
    }
}

/// The latest one-time code that was sent to a person.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible)]
pub struct OneTimeCode {
    /// A keyed hash of the code and of everything that it is bound to.
    pub hash: [u8; 16],
    /// When it was issued.
    pub issued: Moment,
    /// The number of wrong guesses.
    pub guesses: u8,
    /// The ID of the only request that may use it, once it has been entered correctly.
    pub used_by: Option<[u8; 16]>,
    /// The start of the period in which `count` is limited.
    pub counted_since: Moment,
    /// The number of codes issued to the person in that period.
    pub count: u8,
}

impl OneTimeCode {
    /// The first moment at which the code is expired.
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

//! Reminds patients of their appointments and announces changes, delivering each message at least
//! once.
//!
//! A [`round`] applies new journal events to the [`outbox`], finds the reminders that are due
//! (`timing`), fetches those bookings and groups them into visits (`visit`), compares the visits
//! with what each patient was last told (`plan`), and passes the message (`text`) to one of the
//! [`channels`].
//!
//! A cluster that sends messages itself keeps their state in the ledger, and uses the same timing,
//! texts and channels through a [`Messenger`].
//!
//! Invariant: once a round has delivered everything, the last message about a visit states its true
//! time, place and modality, even if the receiver drops messages whose ID it has already seen.

pub mod channels;
mod error;
pub mod limits;
mod messenger;
pub mod outbox;
pub mod plan;
pub mod round;
pub mod text;
pub mod timing;
mod visit;

pub use error::Error;
pub use messenger::{Announcement, Messenger, OutgoingMessage};

#[cfg(test)]
mod tests;

//! Reminds patients of their appointments and announces changes, at least once.
//!
//! A [`round`] applies new journal events to the [`outbox`], finds what is due (`timing`), reads
//! those bookings and groups them (`visit`), compares them with what each patient knows (`plan`),
//! and passes the `text` to one of the [`channels`].
//!
//! Invariant: once a round has delivered everything, the last message about a visit states its
//! true time, place and modality, even if the receiver drops ids that it has seen.

pub mod channels;
mod error;
pub mod limits;
pub mod outbox;
pub mod plan;
pub mod round;
pub mod text;
pub mod timing;
mod visit;

pub use error::Error;

#[cfg(test)]
mod tests;

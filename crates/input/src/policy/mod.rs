//! The policy as a file: TOML that people read and put in force, both ways.
//!
//! Enter at [`read`], [`text`] and [`shipped`].

mod file;
mod referral;

pub use file::{PolicyFileError, read, text};

use wire::v1;

/// The policy that comes with the program, as people read it.
pub const SHIPPED: &str = include_str!("shipped.toml");

/// The policy that comes with the program.
#[must_use]
pub fn shipped() -> v1::Policy {
    read(SHIPPED).expect("a test reads the shipped policy")
}

//! Converts the policy to and from a human-readable TOML file.
//!
//! The entry points are [`read`], [`text`] and [`shipped`].

mod file;
mod referral;

pub use file::{PolicyFileError, read, text};

use wire::v1;

/// The TOML source of the built-in default policy.
pub const SHIPPED: &str = include_str!("shipped.toml");

/// Returns the built-in default policy.
#[must_use]
pub fn shipped() -> v1::Policy {
    read(SHIPPED).expect("the default policy is valid, as a test verifies")
}

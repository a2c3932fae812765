//! Converts the policy to and from a human-readable TOML file.
//!
//! The entry points are [`read`], [`to_toml`] and [`default_policy`].

mod file;
mod referral;

pub use file::{PolicyFileError, read, to_toml};

use wire::v1;

/// The TOML source of the built-in default policy.
pub const DEFAULT_TOML: &str = include_str!("shipped.toml");

/// Returns the built-in default policy.
#[must_use]
pub fn default_policy() -> v1::Policy {
    read(DEFAULT_TOML).expect("the default policy is valid, as a test verifies")
}

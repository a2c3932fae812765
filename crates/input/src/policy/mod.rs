//! Converts the policy to and from a human-readable TOML file.
//!
//! The entry points are [`read`], [`to_toml`] and [`default_policy`].

mod file;
mod referral;

pub use file::{PolicyFileError, read, to_toml};

use api::v1;

/// The TOML source of the built-in default policy.
pub const DEFAULT_TOML: &str = include_str!("shipped.toml");

/// The example table of emergency pathways, which can be appended to a policy file.
pub const EXAMPLE_PATHWAYS_TOML: &str = include_str!("pathways.toml");

/// Returns the example pathways. The default policy omits them, as a physician must approve them.
#[must_use]
pub fn example_pathways() -> Vec<v1::PathwayRule> {
    let policy = read(&format!("{DEFAULT_TOML}{EXAMPLE_PATHWAYS_TOML}"));
    policy.expect("the example is valid, as a test verifies").pathways
}

/// Returns the built-in default policy.
#[must_use]
pub fn default_policy() -> v1::Policy {
    read(DEFAULT_TOML).expect("the default policy is valid, as a test verifies")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn consent_retention_round_trips() {
        let policy = v1::Policy { ended_consent_days: 365, ..default_policy() };
        let stored = api::convert::policy::read(Some(&policy)).unwrap();
        let text = to_toml(&api::convert::policy::message(&stored)).unwrap();
        assert_eq!(read(&text).unwrap().ended_consent_days, 365);
    }

    #[test]
    fn example_pathways_are_valid_and_round_trip() {
        let policy = v1::Policy { pathways: example_pathways(), ..default_policy() };
        assert_eq!(policy.pathways.len(), 4);
        let stored = api::convert::policy::read(Some(&policy)).unwrap();
        let text = to_toml(&api::convert::policy::message(&stored)).unwrap();
        assert_eq!(read(&text).unwrap().pathways, policy.pathways);
    }
}

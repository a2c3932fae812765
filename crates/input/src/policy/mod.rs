//! Converts the policy to and from a human-readable TOML file.
//!
//! The entry points are [`read`], [`to_toml`] and [`default_policy`].

mod file;
mod referral;

pub use file::{PolicyFileError, read, to_toml};

use api::v1;
use ledger::model::Pathway;

/// The TOML source of the built-in default policy.
pub const DEFAULT_TOML: &str = include_str!("shipped.toml");

/// Returns the default pathways, which apply to a policy that states none.
#[must_use]
pub fn example_pathways() -> Vec<v1::PathwayRule> {
    Pathway::ALL.map(Pathway::default_rule).map(api::convert::pathway::rule_message).into()
}

/// Returns the default pathways as commented tables, which can be appended to a policy file.
#[must_use]
pub fn example_pathways_toml() -> String {
    let tables = file::pathways_to_toml(&example_pathways());
    include_str!("pathways.toml").to_owned()
        + &tables.expect("the rules serialise, as a test verifies")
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
        let policy = read(&format!("{DEFAULT_TOML}{}", example_pathways_toml())).unwrap();
        assert_eq!(policy.pathways, example_pathways());
        assert_eq!(policy.pathways.len(), 4);
        let stored = api::convert::policy::read(Some(&policy)).unwrap();
        let text = to_toml(&api::convert::policy::message(&stored)).unwrap();
        assert_eq!(read(&text).unwrap().pathways, policy.pathways);
    }

    #[test]
    fn disabled_rules_round_trip_and_keep_the_default_rate() {
        let queues = "[routing.queues]\napproved = true\ndisabled = true";
        let policy =
            read(&format!("disabled_pathways = ['trauma']\n{DEFAULT_TOML}{queues}")).unwrap();
        assert_eq!(policy.disabled_pathways, [v1::Pathway::Trauma as i32]);
        let rule =
            v1::QueueRule { default_emergencies_per_hour: 12, approved: true, disabled: true };
        assert_eq!(policy.routing.as_ref().unwrap().queues, Some(rule));

        let stored = api::convert::policy::read(Some(&policy)).unwrap();
        let text = to_toml(&api::convert::policy::message(&stored)).unwrap();
        assert_eq!(read(&text).unwrap(), policy);

        let with_rule = v1::Policy { pathways: example_pathways(), ..policy };
        let error = api::convert::policy::read(Some(&with_rule)).unwrap_err();
        assert_eq!(error.field, "policy.disabled_pathways");
    }
}

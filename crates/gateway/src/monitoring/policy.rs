//! Computes the metrics about the policy in force.

use super::catalogue::{POLICY_MISSING, POLICY_UNAPPROVED, RETENTION_GRACE};
use super::samples::Samples;
use ledger::View;
use ledger::model::{Feature, FeatureLevel, Moment, Pathway, Policy};

/// Adds the retentions that are about to get shorter, the missing safety settings, and the rules
/// that await a physician's approval.
pub(super) fn add(samples: &mut Samples, view: &View, now: Moment) {
    let Some((_, policy)) = view.policy() else { return };
    for (setting, start) in Policy::RETENTION_SETTINGS.into_iter().zip(view.retention_cuts(now)) {
        let Some(start) = start else { continue };
        samples.add(RETENTION_GRACE, &[setting], start.seconds_since(now)).detail =
            api::time::text(Moment::from_seconds(start.seconds()));
    }

    for setting in missing_settings(policy) {
        samples.add(POLICY_MISSING, &[setting], true);
    }
    for rule in unapproved_rules(policy, view.level()) {
        samples.add(POLICY_UNAPPROVED, &[rule], true);
    }
}

/// Returns the rules in force that no physician has approved, by their keys in the policy file.
fn unapproved_rules(policy: &Policy, level: FeatureLevel) -> Vec<&'static str> {
    let pathways = policy.pathway_rules(level).filter(|rule| !rule.is_approved);
    let pathways = pathways.map(|rule| match rule.pathway {
        Pathway::HeartAttack => "pathways.heart-attack",
        Pathway::Stroke => "pathways.stroke",
        Pathway::Obstetric => "pathways.obstetric",
        Pathway::Trauma => "pathways.trauma",
    });

    // A lower level cannot record the approval of the queues.
    let queues = policy.queue_rule(level).filter(|_| level.supports(Feature::EmergencyDefaults));
    pathways.chain(queues.filter(|rule| !rule.is_approved()).map(|_| "routing.queues")).collect()
}

/// Returns the safety settings that a policy from an earlier release lacks, because an upgrade
/// never changes the policy. Add to this list whenever the shipped policy gains such a setting.
fn missing_settings(policy: &Policy) -> Vec<&'static str> {
    let pathways = || policy.pathways.iter().flat_map(|table| &table.rules);
    let lacks_onset =
        pathways().any(|it| it.pathway == Pathway::Stroke && it.onset_limit_seconds.is_none());
    let lacks_door = pathways().any(|it| it.door_seconds.is_none());
    let referral = &policy.referral;

    let settings = [
        ("overdue_within", policy.overdue_seconds.is_none()),
        ("referral.overcapacity", referral.overcapacity.is_none()),
        ("enforce_jobs", policy.enforce_jobs.is_none()),
        ("referral.routine_working_days", referral.routine_working_days.is_none()),
        ("pathways.within_onset", lacks_onset),
        ("pathways.door_to_treatment", lacks_door),
    ];
    settings.into_iter().filter_map(|(setting, is_missing)| is_missing.then_some(setting)).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use input::policy::{DEFAULT_TOML, example_pathways_toml};
    use ledger::operations::{PutPolicy, RaiseLevel};
    use ledger::{Command, Operation, Outcome};

    /// Returns the shipped policy with the example pathways, without the lines with these keys.
    fn shipped_without(keys: &[&str]) -> Policy {
        let pathways = example_pathways_toml();
        let lines = DEFAULT_TOML.lines().chain(pathways.lines());
        let kept: Vec<_> =
            lines.filter(|line| !keys.iter().any(|key| line.starts_with(key))).collect();
        let message = input::policy::read(&kept.join("\n")).unwrap();
        Policy { unaffiliated: None, ..api::convert::policy::read(Some(&message)).unwrap() }
    }

    #[test]
    fn policy_of_an_earlier_release_lacks_the_later_settings() {
        assert_eq!(missing_settings(&shipped_without(&[])), [""; 0]);

        let old = shipped_without(&["enforce_jobs", "routine_", "within_onset", "door_to_"]);
        let expected = [
            "enforce_jobs",
            "referral.routine_working_days",
            "pathways.within_onset",
            "pathways.door_to_treatment",
        ];
        assert_eq!(missing_settings(&old), expected);
    }

    #[test]
    fn rules_are_reported_until_they_are_approved_or_disabled() {
        let unapproved = |text: String, level| {
            let message = input::policy::read(&text).unwrap();
            unapproved_rules(&api::convert::policy::read(Some(&message)).unwrap(), level)
        };
        let newest = FeatureLevel::NEWEST;

        assert_eq!(unapproved(DEFAULT_TOML.into(), FeatureLevel(12)), [""; 0]);
        assert_eq!(unapproved(DEFAULT_TOML.into(), newest).len(), 5);

        let approved = example_pathways_toml().replace("approved = false", "approved = true");
        assert_eq!(unapproved(format!("{DEFAULT_TOML}{approved}"), newest), ["routing.queues"]);

        let disabled = "disabled_pathways = ['heart-attack', 'obstetric', 'trauma']";
        for queues in ["approved", "disabled"] {
            let text = format!("{disabled}\n{DEFAULT_TOML}[routing.queues]\n{queues} = true");
            assert_eq!(unapproved(text, newest), ["pathways.stroke"]);
        }
    }

    #[test]
    fn shortened_retention_is_reported_until_it_is_restored_or_applies() {
        let day = |number: u64| Moment::from_seconds(1_800_000_000 + number * 86_400);
        let apply = |view: &mut View, number, operation| {
            let author = ledger::model::Author::parse("operator:1");
            let command = Command { author, ..Command::without_request_id(operation) };
            let applied = view.apply(day(number), &[command], &mut Vec::new());
            assert!(matches!(applied[0].outcome, Outcome::Done(_)), "{applied:?}");
        };
        let put = |view: &mut View, number, without: &[&str]| {
            let replaces = view.policy().map(|(version, _)| version);
            let policy = shipped_without(without);
            apply(view, number, Operation::PutPolicy(PutPolicy { replaces, policy }));
        };
        let shortened = |view: &View, number| {
            let mut samples = Samples::default();
            add(&mut samples, view, day(number));
            Vec::from_iter(samples.series(RETENTION_GRACE).iter().map(|it| it.labels.concat()))
        };

        let mut view = View::new(1);
        apply(&mut view, 0, Operation::RaiseLevel(RaiseLevel { to: FeatureLevel::NEWEST }));
        put(&mut view, 0, &[]);
        assert_eq!(shortened(&view, 0), [""; 0]);

        put(&mut view, 1, &["details_days"]);
        assert_eq!(shortened(&view, 7), ["details_days"]);
        assert_eq!(shortened(&view, 8), [""; 0]);

        put(&mut view, 2, &[]);
        assert_eq!(shortened(&view, 2), [""; 0]);
    }
}

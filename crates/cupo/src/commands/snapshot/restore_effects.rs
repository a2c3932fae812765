//! Tells the operator what a restore keeps, what it drops, and what becomes of the policy.

use crate::commands::change::print_policy_differences;
use crate::commands::{CommandError, Context};
use api::convert::policy;
use api::v1::dropped_changes::Topic;
use i18n::{Message, Texts, t};
use ledger::Withdrawal;
use ledger::model::{ChangeTopic, Moment, Policy, RecoveryItem};
use node::restore::{RestoreSummary, RestoredPolicies};
use output::edits::{PlainLabels, describe_all};
use output::tables::{self, NO_FACILITY};

/// The most edits that are shown for one topic. The worklist has the rest.
const SHOWN_EDITS_MAX: usize = 8;

/// Prints the effects as notices, with the warnings last.
pub(super) fn print_effects(
    context: &Context,
    restored: &RestoreSummary,
) -> Result<(), CommandError> {
    let report = &restored.recovered;
    for (kind, count) in &report.reapplied {
        let kind = Texts::from(withdrawal_label(*kind).1);
        context.print_notice(t!("backup-reapplied", kind, count));
    }
    for (topic, count) in &report.dropped {
        let known = Topic::try_from(*topic as i32).expect("the API has every topic");
        let kind = Texts::from(tables::dropped_topic(known).1);
        context.print_notice(t!("recovery-preview-dropped", kind, count));
        // The policy's differences follow in full.
        if *topic != ChangeTopic::Policy {
            print_edits(context, &report.dropped_items, *topic);
        }
    }

    let Some(policies) = &report.policies else { return Ok(()) };
    if policies.latest != policies.restored {
        context.print_notice(t!("recovery-preview-policy").into());
        let [latest, restored] = [&policies.latest, &policies.restored].map(policy::message);
        print_policy_differences(context, &latest, &restored)?;
    }
    retention_warnings(policies).into_iter().for_each(|warning| context.print_notice(warning));
    Ok(())
}

fn print_edits(context: &Context, items: &[RecoveryItem], topic: ChangeTopic) {
    let labels = PlainLabels { language: context.language, zone: NO_FACILITY };
    let mut lines = items.iter().flat_map(|item| {
        let Some(changes) = item.changes.as_ref().filter(|it| it.topic == topic) else {
            return Vec::new();
        };
        let place = match (&item.facility, &item.service) {
            (Some(facility), Some(service)) => format!("{facility} {service}: "),
            (Some(facility), None) => format!("{facility}: "),
            (None, _) => String::new(),
        };
        let edits = Vec::from_iter(changes.edits.iter().map(api::edits::message));
        let lines = describe_all(&edits, changes.has_more_edits, &labels);
        lines.into_iter().map(|line| format!("  - {place}{line}")).collect()
    });

    for line in lines.by_ref().take(SHOWN_EDITS_MAX) {
        context.print_notice(Texts::untranslated(line));
    }
    if lines.next().is_some() {
        context.print_notice(Texts::untranslated("  - …"));
    }
}

/// Warns of each retention that is not the same at the restore point, before the restore and after
/// it, and of each that is about to get shorter.
fn retention_warnings(policies: &RestoredPolicies) -> Vec<Texts<String>> {
    let length = |days: u32| match days {
        0 => t!("recovery-retention-none").into(),
        u32::MAX => t!("recovery-retention-for-ever").into(),
        days => t!("recovery-retention-days", days),
    };

    let mut warnings = Vec::new();
    for (index, setting) in Policy::RETENTION_SETTINGS.into_iter().enumerate() {
        let [earlier, latest, restored] = [&policies.earlier, &policies.latest, &policies.restored]
            .map(|it| it.retention()[index]);
        let new: Texts<String> = length(restored);
        if restored > latest {
            warnings.push(t!("recovery-retention-longer", setting, old = length(latest), new));
        } else if restored < latest {
            warnings.push(t!("recovery-retention-shorter", setting, old = length(latest), new));
        } else if restored != earlier {
            warnings.push(t!("recovery-retention-kept", setting, old = length(earlier), new));
        }

        if let Some(start) = policies.retention_cuts[index] {
            let start = api::time::text(Moment::from_seconds(start.seconds()));
            warnings.push(t!("recovery-retention-cut", setting, new, start));
        }
    }
    warnings
}

/// Returns the code and the label for a kind of withdrawal: a change, such as an erasure or a
/// revoked consent, that a restore must not undo.
pub(super) const fn withdrawal_label(kind: Withdrawal) -> (&'static str, Message) {
    match kind {
        Withdrawal::Erasure => ("erasures", t!("backup-reapplied-erasures")),
        Withdrawal::Consent => ("consents", t!("backup-reapplied-consents")),
        Withdrawal::Order => ("orders", t!("backup-reapplied-orders")),
        Withdrawal::Login => ("logins", t!("backup-reapplied-logins")),
        Withdrawal::Representation => ("representations", t!("backup-reapplied-representations")),
        Withdrawal::Calendar => ("calendars", t!("backup-reapplied-calendars")),
        Withdrawal::Credential => ("credentials", t!("backup-reapplied-credentials")),
        Withdrawal::Identifier => ("identifiers", t!("backup-reapplied-identifiers")),
        Withdrawal::PersonalData => ("personal_data", t!("backup-reapplied-personal-data")),
        Withdrawal::Retention => ("retention", t!("backup-reapplied-retention")),
        Withdrawal::Death => ("deaths", t!("backup-reapplied-deaths")),
        Withdrawal::Prescription => ("prescriptions", t!("backup-reapplied-prescriptions")),
        Withdrawal::EnvelopeKey => ("envelope_keys", t!("backup-reapplied-envelope-keys")),
        Withdrawal::Suspension => ("suspensions", t!("backup-reapplied-suspensions")),
        Withdrawal::Closure => ("closures", t!("backup-reapplied-closures")),
        Withdrawal::Admission => ("admission", t!("backup-reapplied-admission")),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_change_of_a_retention_is_announced() {
        let shipped = input::policy::read(input::policy::DEFAULT_TOML).unwrap();
        let shipped = policy::read(Some(&shipped)).unwrap();
        let cut = Some(Moment::from_seconds(1_800_000_000));

        for (days, cut, expected) in [
            ([30, 30, 30], None, None),
            ([30, 7, 30], None, Some("details_days goes from 7 days back to 30 days")),
            ([30, 90, 90], None, Some("details_days stays at 90 days, and does not return to 30")),
            ([0, 90, 0], None, Some("details_days falls from 90 days to no storage")),
            ([7, 7, 7], cut, Some("a shorter details_days (7 days)")),
        ] {
            let [earlier, latest, restored] = days.map(|days: u16| Policy {
                details_days: (days > 0).then_some(days),
                ..shipped.clone()
            });
            let retention_cuts = [cut, None, None];
            let warnings =
                retention_warnings(&RestoredPolicies { earlier, latest, restored, retention_cuts });

            assert_eq!(warnings.len(), usize::from(expected.is_some()), "{warnings:?}");
            assert!(expected.is_none_or(|text| warnings[0].en.contains(text)), "{warnings:?}");
        }
    }
}

//! The settings of the policy, which an undo restores and a restore lists one at a time.

use super::policy::Policy;
use alloc::format;
use alloc::string::{String, ToString};

/// A part of the policy that is valid whatever the other parts are.
pub(crate) struct Setting {
    /// Its key in the policy file.
    pub key: &'static str,
    pub differs: fn(&Policy, &Policy) -> bool,
    pub copy: fn(&mut Policy, &Policy),
    /// Returns its value as in the policy file, if that is a single value that is set.
    pub value: fn(&Policy) -> Option<String>,
}

/// Defines [`SETTINGS`]. A member of the policy that is not listed fails to compile.
macro_rules! settings {
    ($($key:literal: $($member:ident)&+ => $value:expr;)*) => {
        const _: fn(&Policy) = |Policy { $($($member: _,)+)* }| {};

        /// All settings.
        pub(crate) const SETTINGS: &[Setting] = &[$(Setting {
            key: $key,
            differs: |one, other| $(one.$member != other.$member)||+,
            copy: |target, source| { $(target.$member.clone_from(&source.$member);)+ },
            value: $value,
        }),*];
    };
}

settings! {
    "source": source => |_| None;
    "rules": rules => |_| None;
    "unaffiliated_institution": unaffiliated => |it| it.unaffiliated.map(|it| it.to_string());
    "person_required": person_required => |_| None;
    "emergency_triage": emergency => |_| None;
    "answer_within": answer_seconds => |it| Some(duration(it.answer_seconds));
    "decide_within": decide_seconds => |it| Some(duration(it.decide_seconds));
    "undecided": default_disposition => |_| None;
    "justify_within": justify_seconds => |it| Some(duration(it.justify_seconds));
    "order_roles": order_roles => |_| None;
    "credential_days": credential_days => |it| Some(it.credential_days.to_string());
    "cohorts": cohorts => |_| None;
    "routing": routing => |_| None;
    "referral": referral => |_| None;
    "journal_days": journal_days => |it| Some(it.journal_days.0.to_string());
    "overdue_within": overdue_seconds => |it| it.overdue_seconds.map(duration);
    "evidence": evidence => |_| None;
    "affiliation_feeders": feeders => |_| None;
    "details_days": details_days => |it| it.details_days.map(|days| days.to_string());
    // A pathway can require an added capability, so the two are restored together.
    "pathways, capabilities": capabilities & pathways => |_| None;
    "ended_consent_days": ended_consent_days =>
        |it| it.ended_consent_days.map(|days| days.to_string());
    "enforce_jobs": enforce_jobs => |it| it.enforce_jobs.map(|is_on| is_on.to_string());
}

fn duration(seconds: u32) -> String {
    match seconds {
        _ if seconds.is_multiple_of(3_600) => format!("{}h", seconds / 3_600),
        _ if seconds.is_multiple_of(60) => format!("{}m", seconds / 60),
        _ => format!("{seconds}s"),
    }
}

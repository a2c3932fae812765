//! Errors in reloading configuration, changing cluster-wide settings and rotating keys.

use super::{Code, Duration, Exit, Reason, first, rows};
use i18n::t;

rows! {
    360 SETTINGS_REJECTED: FailedPrecondition, Conflict,
        t!("settings-reason-rejected"),
        t!("settings-reason-rejected-hint");
    361 MEMBER_NEEDED: FailedPrecondition, Conflict,
        t!("settings-reason-member-needed"),
        t!("settings-reason-member-needed-hint"), "cupo settings status";
    362 KEY_FILE_READ_ONLY: FailedPrecondition, Conflict,
        t!("settings-reason-key-file-read-only"),
        t!("settings-reason-key-file-read-only-hint");
    363 KEY_IN_USE: FailedPrecondition, Conflict,
        t!("settings-reason-key-in-use"),
        t!("settings-reason-key-in-use-hint"), "cupo keys status";
    364 IDENTITY_KEYS_OUTDATED: Unavailable, Other, again 100,
        t!("settings-reason-keys-outdated"),
        t!("settings-reason-keys-outdated-hint"), "cupo keys status";
    365 KEY_SWITCH_PENDING: Unavailable, Other, again 100,
        t!("settings-reason-key-switch-pending"),
        t!("settings-reason-key-switch-pending-hint"), "cupo keys status";
}

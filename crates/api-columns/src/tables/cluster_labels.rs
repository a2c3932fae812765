//! Labels for cluster and journal events, and for the changes that a restore drops.

use super::labels::enum_labels;
use crate::formats::Cell;
use api::v1;
use api::v1::dropped_changes::Topic;
use i18n::{Message, t};

enum_labels! {
    /// Returns the label of a cluster event.
    cluster_change(v1::cluster_change::Kind) {
        Unspecified: "cluster", t!("word-cluster-change-cluster");
        LevelRaised: "level_raised", t!("word-cluster-change-level-raised");
        JournalExported: "journal_exported", t!("word-cluster-change-journal-exported");
        EventsListed: "events_listed", t!("word-cluster-change-events-listed");
        SnapshotCopied: "snapshot_copied", t!("word-cluster-change-snapshot-copied");
        LoginsEnded: "logins_ended", t!("word-cluster-change-logins-ended");
        DisplayNamePut: "display_name_put", t!("staff-event-name-put");
        DisplayNameRemoved: "display_name_removed", t!("staff-event-name-removed");
        FindingReviewed: "finding_reviewed", t!("staff-event-finding-reviewed");
        FindingReopened: "finding_reopened", t!("staff-event-finding-reopened");
        ReportExported: "report_exported", t!("staff-event-report-exported");
        AccountInvited: "account_invited", t!("account-event-invited");
        AccountReinvited: "account_reinvited", t!("account-event-reinvited");
        AccountRegistered: "account_registered", t!("account-event-registered");
        AccountSignedIn: "account_signed_in", t!("account-event-signed-in");
        AccountLocked: "account_locked", t!("account-event-locked");
        AccountRevoked: "account_revoked", t!("account-event-revoked");
        AccountJobSet: "account_job_set", t!("account-event-job-set");
        AccountPermissionsSet: "account_permissions_set", t!("account-event-permissions-set");
        AccountPermissionTaken: "account_permission_taken", t!("account-event-permission-taken");
        AccountPermissionEnded: "account_permission_ended", t!("account-event-permission-ended");
        OfflineDeviceEnabled: "offline_device_enabled", t!("offline-event-device-enabled");
        OfflineDeviceDisabled: "offline_device_disabled", t!("offline-event-device-disabled");
        OfflineEntryApplied: "offline_entry_applied", t!("offline-event-entry-applied");
        OfflineConflictOpened: "offline_conflict_opened", t!("offline-event-conflict-opened");
        OfflineConflictSettled: "offline_conflict_settled", t!("offline-event-conflict-settled");
        RegulationCentreEnabled: "regulation_centre_enabled", t!("regulation-event-centre-enabled");
        RegulationCentreDisabled: "regulation_centre_disabled",
            t!("regulation-event-centre-disabled");
        ShiftNotesChanged: "shift_notes_changed", t!("regulation-event-shift-notes");
        OnCallPut: "on_call_put", t!("regulation-event-on-call");
        ListRead: "list_read", t!("word-cluster-change-list-read");
        CalendarShared: "calendar_shared", t!("word-cluster-change-calendar-shared");
        CalendarEnded: "calendar_ended", t!("word-cluster-change-calendar-ended");
        Watched: "watched", t!("word-cluster-change-watched");
    }
}

/// Returns the code and the label of a topic of dropped changes.
#[must_use]
pub const fn dropped_topic(topic: Topic) -> (&'static str, Message) {
    match topic {
        Topic::Unspecified => ("unknown", t!("recovery-reason-unknown")),
        Topic::Closures => ("closures", t!("recovery-topic-closures")),
        Topic::Policy => ("policy", t!("recovery-topic-policy")),
        Topic::Facilities => ("facilities", t!("recovery-topic-facilities")),
        Topic::Schedules => ("schedules", t!("recovery-topic-schedules")),
        Topic::Bookings => ("bookings", t!("recovery-topic-bookings")),
        Topic::WaitingLists => ("waiting-lists", t!("recovery-topic-waiting-lists")),
        Topic::Referrals => ("referrals", t!("recovery-topic-referrals")),
        Topic::Patients => ("patients", t!("recovery-topic-patients")),
        Topic::Coverage => ("coverage", t!("recovery-topic-coverage")),
        Topic::Consents => ("consents", t!("recovery-topic-consents")),
        Topic::Representatives => ("representatives", t!("recovery-topic-representatives")),
        Topic::Medicines => ("medicines", t!("recovery-topic-medicines")),
        Topic::Documents => ("documents", t!("recovery-topic-documents")),
        Topic::Staff => ("staff", t!("recovery-topic-staff")),
        Topic::Institutions => ("institutions", t!("recovery-topic-institutions")),
    }
}

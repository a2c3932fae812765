//! Labels for cluster and journal events.

use super::labels::enum_labels;
use crate::formats::Cell;
use api::v1;
use i18n::t;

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

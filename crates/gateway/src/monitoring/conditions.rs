//! The conditions that count as problems, with their thresholds. After a change, regenerate the
//! alert rules and the runbook with `CUPO_GENERATE=1 cargo test -p gateway monitoring`.

use super::catalogue as metric;
use super::condition::{Condition, Measure, Threshold, Unit};
use super::service::urgency_label;
use crate::limits::HEALTH_WINDOW;
use Measure::{
    AnyHasLeader, ClusterAbsent, Increase, Mean, Ratio, Responds, TimeUntil, UnscrapedMembers,
    Value,
};
use Threshold::{Above, Below};
use api::health::{NODE_DOWN, QUORUM_LOST};
use api::v1::HealthSeverity::{Critical, Notice, Warning};
use i18n::{Message, Texts, t};
use ledger::model::{FeatureLevel, Triage};
use replica::limits::{CLOCK_SKEW_MAX, CLOCK_STEP_MAX, FREE_BYTES_MIN};

/// The length of `HEALTH_WINDOW` in minutes, for use in problem descriptions.
const WINDOW_MINUTES: u64 = HEALTH_WINDOW.as_secs() / 60;

/// The time allowed for a restart: about twice what a checkpoint of 7.5 GB takes to load.
const RESTART_SECONDS: u64 = 180;

/// The time allowed for receiving and installing a checkpoint: about twice what a node of national
/// size takes, extrapolated from a quarter of that size.
const INSTALL_SECONDS: u64 = 600;

/// The share of its memory limit above which a node is about to be killed.
const MEMORY_SHARE_MAX: f64 = 0.9;

/// The default fields of a condition: a per-node warning that is raised when a count is above zero.
const WARNING: Condition = Condition {
    name: "",
    severity: Warning,
    is_cluster_wide: false,
    measure: Responds,
    subjects: &[],
    threshold: Above(0.0),
    pending_seconds: 0,
    needs_log_line: false,
    unit: Unit::Count,
    cause: |_, _| t!("health-node-down").into(),
    remedy: t!("health-node-down-remedy"),
};
const CRITICAL: Condition = Condition { severity: Critical, ..WARNING };

/// All conditions, in the order of the runbook.
pub(crate) const CONDITIONS: &[Condition] = &[
    Condition {
        name: "CupoClusterAbsent",
        is_cluster_wide: true,
        measure: ClusterAbsent,
        pending_seconds: 60,
        cause: |_, _| t!("health-cluster-absent").into(),
        remedy: t!("health-cluster-absent-remedy"),
        ..CRITICAL
    },
    Condition {
        name: QUORUM_LOST,
        is_cluster_wide: true,
        measure: AnyHasLeader,
        threshold: Below(1.0),
        pending_seconds: 15,
        cause: |_, _| t!("health-quorum-lost").into(),
        remedy: t!("health-quorum-lost-remedy"),
        ..CRITICAL
    },
    Condition {
        name: NODE_DOWN,
        measure: Responds,
        threshold: Below(1.0),
        pending_seconds: RESTART_SECONDS,
        cause: |_, _| t!("health-node-down").into(),
        remedy: t!("health-node-down-remedy"),
        ..CRITICAL
    },
    Condition {
        name: "CupoTargetsMissing",
        is_cluster_wide: true,
        measure: UnscrapedMembers,
        pending_seconds: RESTART_SECONDS,
        cause: |_, count| t!("health-targets-missing", count),
        remedy: t!("health-targets-missing-remedy"),
        ..WARNING
    },
    Condition {
        name: "CupoNoLeader",
        measure: Value(metric::HAS_LEADER),
        threshold: Below(1.0),
        pending_seconds: 60,
        cause: |_, _| t!("health-no-leader").into(),
        remedy: t!("health-no-leader-remedy"),
        ..CRITICAL
    },
    Condition {
        name: "CupoLeaderUnreachable",
        measure: Value(metric::LEADER_REACHABLE),
        threshold: Below(1.0),
        pending_seconds: 15,
        cause: |_, _| t!("health-leader-unreachable").into(),
        remedy: t!("health-leader-unreachable-remedy"),
        ..CRITICAL
    },
    Condition {
        name: "CupoCommitsStalled",
        measure: Value(metric::COMMIT_STALL),
        threshold: Above(5.0),
        needs_log_line: true,
        pending_seconds: 15,
        unit: Unit::Seconds,
        cause: |_, time| t!("health-commits-stalled", time),
        remedy: t!("health-commits-stalled-remedy"),
        ..CRITICAL
    },
    Condition {
        name: "CupoPeerUnreachable",
        measure: Value(metric::PEER_REACHABLE),
        threshold: Below(1.0),
        pending_seconds: RESTART_SECONDS + 60,
        cause: |peer, _| t!("health-peer-unreachable", peer),
        remedy: t!("health-peer-unreachable-remedy"),
        ..WARNING
    },
    Condition {
        name: "CupoSiteHoldsQuorum",
        needs_log_line: true,
        is_cluster_wide: true,
        measure: Value(metric::SITE_SPARE_VOTERS),
        threshold: Below(0.0),
        pending_seconds: INSTALL_SECONDS,
        cause: |site, _| t!("health-site-holds-quorum", site),
        remedy: t!("health-site-holds-quorum-remedy"),
        ..WARNING
    },
    Condition {
        name: "CupoFrequentElections",
        needs_log_line: true,
        measure: Increase(metric::LEADER_CHANGES),
        // A rolling restart of five nodes can move the leadership five times.
        threshold: Above(6.0),
        cause: |_, count| t!("health-frequent-elections", count, minutes = WINDOW_MINUTES),
        remedy: t!("health-frequent-elections-remedy"),
        ..WARNING
    },
    Condition {
        name: "CupoNodeLagging",
        needs_log_line: true,
        measure: Value(metric::APPLY_LAG),
        // Beyond this, the node fails `/readyz` and cannot serve ordinary reads.
        threshold: Above(10.0),
        pending_seconds: INSTALL_SECONDS,
        unit: Unit::Seconds,
        cause: |_, lag| t!("health-node-lagging", lag),
        remedy: t!("health-node-lagging-remedy"),
        ..WARNING
    },
    Condition {
        name: api::health::NODE_LOADING,
        measure: Value(metric::LOAD_PROGRESS),
        threshold: Below(1.0),
        pending_seconds: INSTALL_SECONDS,
        unit: Unit::Fraction,
        cause: |_, share| t!("health-node-loading", share),
        remedy: t!("health-node-loading-remedy"),
        ..WARNING
    },
    Condition {
        name: "CupoStateDiverged",
        measure: Value(metric::DIVERGED),
        cause: |_, _| t!("health-state-diverged").into(),
        remedy: t!("health-state-diverged-remedy"),
        ..CRITICAL
    },
    Condition {
        name: "CupoPolicyAbsent",
        is_cluster_wide: true,
        measure: Value(metric::POLICY_INSTALLED),
        threshold: Below(1.0),
        pending_seconds: 60,
        cause: |_, _| t!("health-policy-absent").into(),
        remedy: t!("health-policy-absent-remedy"),
        ..CRITICAL
    },
    Condition {
        name: "CupoTimeUnconfirmed",
        measure: Value(metric::TIME_UNCONFIRMED),
        needs_log_line: true,
        is_cluster_wide: true,
        pending_seconds: 15,
        unit: Unit::Seconds,
        cause: |_, time| t!("health-time-unconfirmed", time),
        remedy: t!("health-time-unconfirmed-remedy"),
        ..CRITICAL
    },
    Condition {
        name: "CupoClocksAhead",
        measure: Value(metric::CLOCKS_AHEAD),
        threshold: Above(CLOCK_STEP_MAX.as_secs_f64()),
        needs_log_line: true,
        is_cluster_wide: true,
        pending_seconds: 15,
        unit: Unit::Seconds,
        cause: |_, time| t!("health-clocks-ahead", time),
        remedy: t!("health-clocks-ahead-remedy"),
        ..CRITICAL
    },
    Condition {
        name: "CupoClocksBehind",
        measure: Value(metric::CLOCKS_BEHIND),
        threshold: Above(CLOCK_STEP_MAX.as_secs_f64()),
        needs_log_line: true,
        is_cluster_wide: true,
        pending_seconds: 15,
        unit: Unit::Seconds,
        cause: |_, time| t!("health-clocks-behind", time),
        remedy: t!("health-clocks-behind-remedy"),
        ..CRITICAL
    },
    Condition {
        name: "CupoClockSkew",
        measure: Value(metric::CLOCK_SKEW),
        threshold: Above(CLOCK_SKEW_MAX.as_secs_f64()),
        pending_seconds: 120,
        unit: Unit::Seconds,
        cause: |_, skew| t!("health-clock-skew", skew),
        remedy: t!("health-clock-skew-remedy"),
        ..WARNING
    },
    Condition {
        name: "CupoDiskFull",
        measure: Value(metric::DISK_FREE),
        threshold: Below(FREE_BYTES_MIN as f64),
        unit: Unit::Bytes,
        cause: |_, free| t!("health-disk-full", free),
        remedy: t!("health-disk-remedy"),
        ..CRITICAL
    },
    Condition {
        name: "CupoDiskLow",
        needs_log_line: true,
        measure: Value(metric::DISK_FREE),
        // The threshold leaves disk space for about 30 million more commands in the journal.
        threshold: Below((2_u64 << 30) as f64),
        pending_seconds: 300,
        unit: Unit::Bytes,
        cause: |_, free| t!("health-disk-low", free),
        remedy: t!("health-disk-remedy"),
        ..WARNING
    },
    Condition {
        name: "CupoCheckpointSpaceLow",
        needs_log_line: true,
        measure: Ratio(metric::DISK_FREE, metric::CHECKPOINT_SIZE),
        // One checkpoint is written before an old one is deleted. The second leaves time to act.
        threshold: Below(2.0),
        pending_seconds: INSTALL_SECONDS,
        unit: Unit::Fraction,
        cause: |_, share| t!("health-checkpoint-space-low", share),
        remedy: t!("health-disk-remedy"),
        ..WARNING
    },
    Condition {
        name: "CupoDiskSlow",
        needs_log_line: true,
        measure: Mean(metric::FSYNC_DURATION),
        // One heartbeat interval at the default settings.
        threshold: Above(0.1),
        pending_seconds: 300,
        unit: Unit::Seconds,
        cause: |_, mean| t!("health-disk-slow", mean),
        remedy: t!("health-disk-slow-remedy"),
        ..WARNING
    },
    Condition {
        name: "CupoDataCorrupt",
        measure: Value(metric::DATA_CORRUPT),
        pending_seconds: RESTART_SECONDS,
        cause: |part, _| t!("health-data-corrupt", part),
        remedy: t!("health-data-corrupt-remedy"),
        ..CRITICAL
    },
    Condition {
        name: "CupoCheckpointRepaired",
        measure: Value(metric::CHECKPOINT_REPAIRED),
        cause: |_, _| t!("health-checkpoint-repaired").into(),
        remedy: t!("health-checkpoint-repaired-remedy"),
        ..WARNING
    },
    Condition {
        name: "CupoIndexLagging",
        needs_log_line: true,
        measure: Value(metric::INDEX_LAG),
        threshold: Above(300.0),
        pending_seconds: INSTALL_SECONDS,
        unit: Unit::Seconds,
        cause: |_, lag| t!("health-index-lagging", lag),
        remedy: t!("health-index-lagging-remedy"),
        ..WARNING
    },
    Condition {
        name: "CupoBackupStale",
        needs_log_line: true,
        measure: Value(metric::BACKUP_AGE),
        threshold: Above(300.0),
        pending_seconds: 60,
        unit: Unit::Seconds,
        cause: |_, age| t!("health-backup-stale", age),
        remedy: t!("health-backup-remedy"),
        ..CRITICAL
    },
    Condition {
        name: "CupoBackupFailing",
        measure: Value(metric::BACKUP_FAILING),
        pending_seconds: 60,
        cause: |_, _| t!("health-backup-failing").into(),
        remedy: t!("health-backup-remedy"),
        ..WARNING
    },
    Condition {
        name: "CupoStoreUnwritable",
        measure: Value(metric::STORE_WRITABLE),
        threshold: Below(1.0),
        pending_seconds: 60,
        cause: |store, _| t!("health-store-unwritable", store),
        remedy: t!("health-store-unwritable-remedy"),
        ..WARNING
    },
    Condition {
        name: "CupoDocumentsInOneSite",
        is_cluster_wide: true,
        measure: Value(metric::DOCUMENT_SITES),
        threshold: Below(2.0),
        cause: |_, _| t!("health-documents-in-one-site").into(),
        remedy: t!("health-documents-in-one-site-remedy"),
        ..WARNING
    },
    Condition {
        name: "CupoCertificateExpiring",
        measure: TimeUntil(metric::CERTIFICATE_EXPIRY),
        threshold: Below((auth::EXPIRY_WARNING_DAYS * 86_400) as f64),
        unit: Unit::Seconds,
        cause: |certificate, left| t!("health-certificate-expiring", certificate, left),
        remedy: t!("health-certificate-expiring-remedy"),
        ..WARNING
    },
    Condition {
        name: "CupoCallerCertificateExpiring",
        needs_log_line: true,
        measure: Value(metric::CALLER_CERTIFICATES_EXPIRING),
        cause: |_, count| t!("health-caller-certificate-expiring", count),
        remedy: t!("health-caller-certificate-expiring-remedy"),
        ..WARNING
    },
    Condition {
        name: "CupoSettingsDiffer",
        needs_log_line: true,
        is_cluster_wide: true,
        measure: Value(metric::SETTING_VARIANTS),
        threshold: Above(1.0),
        // Allow time for a rolling restart of five nodes.
        pending_seconds: 5 * RESTART_SECONDS,
        cause: |setting, _| t!("health-settings-differ", setting),
        remedy: t!("health-settings-differ-remedy"),
        ..WARNING
    },
    Condition {
        name: "CupoReloadFailed",
        measure: Value(metric::RELOAD_FAILED),
        cause: |_, _| t!("health-reload-failed").into(),
        remedy: t!("health-reload-failed-remedy"),
        ..WARNING
    },
    Condition {
        name: "CupoSettingsChangeUnfinished",
        measure: Value(metric::CHANGE_UNFINISHED),
        pending_seconds: 3_600,
        cause: |_, _| t!("health-change-unfinished").into(),
        remedy: t!("health-change-unfinished-remedy"),
        ..WARNING
    },
    Condition {
        name: "CupoTaskStalled",
        measure: Value(metric::TASK_STALLED),
        cause: |task, _| t!("health-task-stalled", task),
        remedy: t!("health-task-stalled-remedy"),
        ..CRITICAL
    },
    Condition {
        name: "CupoTaskFailing",
        measure: Value(metric::TASK_FAILING),
        cause: |task, _| t!("health-task-failing", task),
        remedy: t!("health-task-failing-remedy"),
        ..WARNING
    },
    Condition {
        name: "CupoLoadShed",
        needs_log_line: true,
        measure: Increase(metric::REQUESTS_SHED),
        cause: |reason, count| t!("health-load-shed", reason, count, minutes = WINDOW_MINUTES),
        remedy: t!("health-load-shed-remedy"),
        ..WARNING
    },
    Condition {
        name: "CupoRateLimiting",
        needs_log_line: true,
        measure: Increase(metric::REQUESTS_RATE_LIMITED),
        // Alert only above ten rate-limited calls per second, because any anonymous caller can
        // cause a few.
        threshold: Above(10.0 * HEALTH_WINDOW.as_secs_f64()),
        pending_seconds: 300,
        cause: |_, count| t!("health-rate-limiting", count, minutes = WINDOW_MINUTES),
        remedy: t!("health-rate-limiting-remedy"),
        ..WARNING
    },
    Condition {
        name: "CupoInternalErrors",
        measure: Increase(metric::INTERNAL_ERRORS),
        cause: |_, count| t!("health-internal-errors", count, minutes = WINDOW_MINUTES),
        remedy: t!("health-internal-errors-remedy"),
        ..WARNING
    },
    Condition {
        name: "CupoMemoryFull",
        needs_log_line: true,
        measure: Ratio(metric::PROCESS_MEMORY, metric::MEMORY_LIMIT),
        threshold: Above(MEMORY_SHARE_MAX),
        pending_seconds: 60,
        unit: Unit::Fraction,
        cause: |_, share| t!("health-memory-full", share),
        remedy: t!("health-memory-remedy"),
        ..CRITICAL
    },
    Condition {
        name: "CupoMemoryLow",
        needs_log_line: true,
        measure: Ratio(metric::PROCESS_MEMORY, metric::MEMORY_LIMIT),
        // Writing or loading a checkpoint needs room beside the ledger.
        threshold: Above(0.7),
        pending_seconds: 3 * INSTALL_SECONDS,
        unit: Unit::Fraction,
        cause: |_, share| t!("health-memory-low", share),
        remedy: t!("health-memory-remedy"),
        ..WARNING
    },
    Condition {
        name: "CupoFileDescriptorsLow",
        needs_log_line: true,
        measure: Ratio(metric::OPEN_FDS, metric::MAX_FDS),
        threshold: Above(0.8),
        pending_seconds: 300,
        unit: Unit::Fraction,
        cause: |_, share| t!("health-descriptors-low", share),
        remedy: t!("health-descriptors-low-remedy"),
        ..WARNING
    },
    Condition {
        name: "CupoWardsStale",
        needs_log_line: true,
        is_cluster_wide: true,
        measure: Value(metric::WARDS_STALE),
        cause: |code, count| {
            let state = geography::find_state(code).map_or(code, |state| state.name);
            t!("health-wards-stale", state, count)
        },
        remedy: t!("health-wards-stale-remedy"),
        ..WARNING
    },
    Condition {
        name: "CupoRestoreWardsSilent",
        needs_log_line: true,
        is_cluster_wide: true,
        measure: Value(metric::RESTORE_WARDS),
        cause: |_, count| t!("recovery-health-wards", count),
        remedy: t!("recovery-health-wards-remedy"),
        ..WARNING
    },
    Condition {
        name: "CupoRestoreUnsettled",
        needs_log_line: true,
        is_cluster_wide: true,
        measure: Value(metric::RESTORE_ITEMS),
        cause: |_, count| t!("recovery-health-bookings", count),
        remedy: t!("recovery-health-bookings-remedy"),
        ..WARNING
    },
    Condition {
        name: "CupoRetentionShortened",
        needs_log_line: true,
        is_cluster_wide: true,
        measure: Value(metric::RETENTION_GRACE),
        unit: Unit::Seconds,
        cause: |setting, left| t!("health-retention-shortened", setting, left),
        remedy: t!("health-retention-shortened-remedy"),
        ..WARNING
    },
    Condition {
        name: "CupoReferralsOverdue",
        needs_log_line: true,
        is_cluster_wide: true,
        measure: Value(metric::REFERRALS_OVERDUE),
        subjects: &[urgency_label(Triage::Red), urgency_label(Triage::Orange)],
        pending_seconds: 300,
        cause: |code, count| {
            // An alert rule passes a template instead of a level.
            let word = Message::find(&format!("word-triage-{code}"));
            let urgency: Texts<String> = word.map_or_else(|| Texts::untranslated(code), Into::into);
            t!("health-referrals-overdue", urgency, count)
        },
        remedy: t!("health-referrals-overdue-remedy"),
        ..WARNING
    },
    Condition {
        name: "CupoMessagesUndelivered",
        needs_log_line: true,
        measure: Value(metric::MESSAGES_OVERDUE),
        // Allow time to send the messages that accumulated during the night's quiet hours.
        pending_seconds: 900,
        cause: |_, count| t!("health-messages-undelivered", count),
        remedy: t!("health-messages-undelivered-remedy"),
        ..WARNING
    },
    Condition {
        name: "CupoMessageProviderFailing",
        measure: Value(metric::MESSAGE_FAILURES),
        // A few dead numbers in a row are normal.
        threshold: Above(4.0),
        pending_seconds: 300,
        cause: |provider, count| t!("health-provider-failing", provider, count),
        remedy: t!("health-provider-failing-remedy"),
        ..WARNING
    },
    Condition {
        name: "CupoBackupNotConfigured",
        severity: Notice,
        is_cluster_wide: true,
        measure: Value(metric::BACKUP_CONFIGURED),
        threshold: Below(1.0),
        cause: |_, _| t!("health-backup-not-configured").into(),
        remedy: t!("health-backup-not-configured-remedy"),
        ..WARNING
    },
    Condition {
        name: "CupoRestartNeeded",
        severity: Notice,
        measure: Value(metric::RESTART_NEEDED),
        cause: |_, _| t!("health-restart-needed").into(),
        remedy: t!("health-restart-needed-remedy"),
        ..WARNING
    },
    Condition {
        name: "CupoRuleUnapproved",
        severity: Notice,
        is_cluster_wide: true,
        measure: Value(metric::POLICY_UNAPPROVED),
        cause: |rule, _| t!("health-rule-unapproved", rule),
        remedy: t!("health-rule-unapproved-remedy"),
        ..WARNING
    },
    Condition {
        name: "CupoPolicyIncomplete",
        severity: Notice,
        is_cluster_wide: true,
        measure: Value(metric::POLICY_MISSING),
        cause: |setting, _| t!("health-policy-incomplete", setting),
        remedy: t!("health-policy-incomplete-remedy"),
        ..WARNING
    },
    Condition {
        name: "CupoUpgradeUnfinished",
        severity: Notice,
        is_cluster_wide: true,
        measure: Value(metric::FEATURE_LEVEL),
        threshold: Below(FeatureLevel::NEWEST.0 as f64),
        cause: |_, level| t!("health-upgrade-unfinished", level),
        remedy: t!("health-upgrade-unfinished-remedy"),
        ..WARNING
    },
];

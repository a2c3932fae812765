//! The list of all metrics. `cluster/docs/metrics.md` is generated from it.

use prometheus_client::metrics::MetricType;

/// The definition of a metric.
#[derive(Debug)]
pub(crate) struct Metric {
    /// The name as Prometheus sees it.
    pub name: &'static str,
    /// Counter, gauge or histogram.
    pub kind: MetricType,
    /// The names of its labels.
    pub labels: &'static [&'static str],
    /// The description.
    pub help: &'static str,
}

/// Defines a constant for each metric, and `SECTIONS`, which lists them all.
macro_rules! metrics {
    ($($section:literal {
        $($constant:ident: $kind:ident $name:literal [$($label:ident),*] $help:literal;)*
    })*) => {
        $($(
            #[doc = $help]
            pub(crate) const $constant: &Metric = &Metric {
                name: $name,
                kind: MetricType::$kind,
                labels: &[$(stringify!($label)),*],
                help: $help,
            };
        )*)*

        /// All metrics, grouped by their section heading in `cluster/docs/metrics.md`.
        pub(crate) const SECTIONS: &[(&str, &[&Metric])] = &[$(($section, &[$($constant),*])),*];
    };
}

metrics! {
    "Requests" {
        REQUESTS: Counter "cupo_requests_total" [service, method, code]
            "Completed API calls, by gRPC status code. Includes JSON calls and the web UI's calls.";
        REQUEST_DURATION: Histogram "cupo_request_duration_seconds" [service, method]
            "The time from a call's arrival until its response, or until its stream is open.";
        INTERNAL_ERRORS: Counter "cupo_internal_errors_total" []
            "Calls that failed because of a fault in the node.";
        REQUESTS_SHED: Counter "cupo_requests_shed_total" [reason]
            "Calls rejected because a queue, or the limit on connections or streams, was full.";
        REQUESTS_RATE_LIMITED: Counter "cupo_requests_rate_limited_total" []
            "Calls rejected by a rate limit.";
        REQUESTS_RUNNING: Gauge "cupo_requests_running" []
            "Calls being served.";
        REQUESTS_QUEUED: Gauge "cupo_requests_queued" []
            "Calls waiting for admission.";
        STREAMS_OPEN: Gauge "cupo_streams_open" []
            "Open streams, including live web pages.";
    }
    "Consensus" {
        HAS_LEADER: Gauge "cupo_raft_has_leader" []
            "1 if the node knows a leader with a majority. Absent while it loads a checkpoint.";
        IS_LEADER: Gauge "cupo_raft_is_leader" []
            "1 if the node is the leader.";
        LEADER_CHANGES: Counter "cupo_raft_leader_changes_total" []
            "New leaders that the node has seen, including the first.";
        TERM: Gauge "cupo_raft_term" []
            "The current term.";
        MEMBERS: Gauge "cupo_raft_members" []
            "Members, including read replicas.";
        VOTERS: Gauge "cupo_raft_voters" []
            "Voting members.";
        VOTERS_REACHABLE: Gauge "cupo_raft_voters_reachable" []
            "Voting members that the node is in contact with, itself included.";
        SITE_SPARE_VOTERS: Gauge "cupo_site_spare_voters" [site]
            "Running voters beyond a quorum if this site were lost. Absent without a leader.";
        PEER_REACHABLE: Gauge "cupo_raft_peer_reachable" [peer]
            "1 if the node has recently heard from this member, and can call it.";
        LEADER_REACHABLE: Gauge "cupo_raft_leader_reachable" []
            "1 if the node leads or can call its leader. Absent without a leader.";
        COMMIT_STALL: Gauge "cupo_raft_commit_stall_seconds" []
            "How long changes have waited without any being applied. Absent without a leader.";
        LAST_INDEX: Gauge "cupo_raft_last_index" []
            "The last entry in the node's log.";
        COMMITTED_INDEX: Gauge "cupo_raft_committed_index" []
            "The last entry that the node knows to be committed.";
        APPLIED_INDEX: Gauge "cupo_raft_applied_index" []
            "The last entry that the node has applied.";
        CHECKPOINTED_INDEX: Gauge "cupo_raft_checkpointed_index" []
            "The last entry in the node's newest checkpoint.";
        APPLY_LAG: Gauge "cupo_raft_apply_lag_seconds" []
            "How far the node's state may be behind the leader's. Absent without a leader.";
        LOAD_PROGRESS: Gauge "cupo_checkpoint_load_ratio" []
            "How much of the leader's checkpoint the node has loaded. Absent if it needs none.";
        COMMANDS_QUEUED: Gauge "cupo_raft_commands_queued" []
            "Commands that the node has accepted and not yet applied.";
        DIVERGED: Gauge "cupo_state_diverged" []
            "1 if the nodes' states or identity keys differ and no majority is known.";
        CLOCK_SKEW: Gauge "cupo_clock_skew_seconds" []
            "The distance from the median of the voters' clocks. Absent with fewer than three.";
        TIME_UNCONFIRMED: Gauge "cupo_time_unconfirmed_seconds" []
            "The time since the last change, if an operator must confirm it; otherwise 0.";
        CLOCKS_AHEAD: Gauge "cupo_clocks_ahead_seconds" []
            "How far a majority of the clocks is ahead of the cluster's time.";
        CLOCKS_BEHIND: Gauge "cupo_clocks_behind_seconds" []
            "How far a majority of the clocks is behind the cluster's time or its last restore.";
    }
    "Storage" {
        FSYNC_DURATION: Histogram "cupo_log_fsync_duration_seconds" []
            "The time that each sync of the raft log took.";
        DISK_FREE: Gauge "cupo_disk_free_bytes" []
            "Free space on the file system of the data directory.";
        CHECKPOINT_SIZE: Gauge "cupo_checkpoint_size_bytes" []
            "The size of the node's newest checkpoint. Absent before the first.";
        DATA_CORRUPT: Gauge "cupo_data_corrupt" [part]
            "1 if the node has found its checkpoint or its journal corrupt.";
        CHECKPOINT_REPAIRED: Gauge "cupo_checkpoint_repaired" []
            "1 if the node replaced a corrupt checkpoint in the last 15 minutes; otherwise absent.";
        REVISION: Gauge "cupo_revision" []
            "The revision of the last applied command.";
        INDEXED_REVISION: Gauge "cupo_journal_indexed_revision" []
            "The last revision that history and audit queries can see.";
        INDEX_LAG: Gauge "cupo_journal_index_lag_seconds" []
            "How long the oldest change that the index lacks has waited, since the node started.";
        DOCUMENT_SITES: Gauge "cupo_document_sites" []
            "The sites in documents.sites. Absent without sites, a document store or a leader.";
        STORE_WRITABLE: Gauge "cupo_store_writable" [store]
            "1 if the node's last test write to the store of backups or documents succeeded.";
        BACKUP_CONFIGURED: Gauge "cupo_backup_configured" []
            "1 if continuous backups are configured.";
        BACKUP_FAILING: Gauge "cupo_backup_failing" []
            "1 if the last upload failed. Only the node that uploads reports it.";
        BACKUP_AGE: Gauge "cupo_backup_age_seconds" []
            "The time since the backup last held every change. Only the uploader reports it.";
        BACKUP_SNAPSHOT_AGE: Gauge "cupo_backup_snapshot_age_seconds" []
            "The age of the backup's newest verified snapshot. Only the uploader reports it.";
    }
    "Node" {
        NODE_INFO: Gauge "cupo_node_info" [node, version]
            "Always 1. The labels give the node's ID and the version of its binary.";
        READY: Gauge "cupo_ready" []
            "1 while /readyz succeeds.";
        FEATURE_LEVEL: Gauge "cupo_feature_level" []
            "The cluster's feature level.";
        CERTIFICATE_EXPIRY: Gauge "cupo_certificate_expiry_timestamp_seconds" [certificate]
            "When a loaded certificate expires: node, public, or the first authority to expire.";
        CALLER_CERTIFICATES_EXPIRING: Gauge "cupo_caller_certificates_expiring" []
            "Callers' certificates that were used here in the last day and expire within 30 days.";
        SETTING_VARIANTS: Gauge "cupo_config_variants" [setting]
            "How many values the running nodes have for a setting. Absent while they agree.";
        RELOAD_FAILED: Gauge "cupo_config_reload_failed" []
            "1 if the last reload of the settings failed.";
        LOADED_AT: Gauge "cupo_config_loaded_timestamp_seconds" []
            "When the node last loaded its settings.";
        RESTART_NEEDED: Gauge "cupo_config_restart_needed" []
            "1 if a changed setting takes effect only when the node restarts.";
        CHANGE_UNFINISHED: Gauge "cupo_config_change_unfinished" []
            "1 while a change of the shared settings has not reached every node.";
        TASK_FAILURES: Counter "cupo_task_failures_total" []
            "Failures of background tasks.";
        TASK_FAILING: Gauge "cupo_task_failing" [task]
            "1 for each background task that failed in the last 15 minutes.";
        TASK_STALLED: Gauge "cupo_task_stalled" [task]
            "1 for each background task that fails again after every restart.";
        PROCESS_START: Gauge "process_start_time_seconds" []
            "When the node started serving.";
        PROCESS_CPU: Counter "process_cpu_seconds_total" []
            "User and system CPU time. Linux only.";
        PROCESS_MEMORY: Gauge "process_resident_memory_bytes" []
            "Resident memory. Linux only.";
        MEMORY_LIMIT: Gauge "cupo_memory_limit_bytes" []
            "The machine's memory, or the limit of the node's cgroup if lower. Linux only.";
        OPEN_FDS: Gauge "process_open_fds" []
            "Open file descriptors, including one for each connection. Linux only.";
        MAX_FDS: Gauge "process_max_fds" []
            "The limit on open file descriptors. Linux only.";
    }
    "Service" {
        BEDS_FREE: Gauge "cupo_beds_free" [state, area]
            "Beds that can be booked now.";
        BEDS_REPORTING: Gauge "cupo_beds_reporting" [state, area]
            "Confirmed beds in wards that have reported in the last 2 hours.";
        WARDS: Gauge "cupo_wards" [state]
            "Open wards.";
        WARDS_LATE: Gauge "cupo_wards_late" [state]
            "Wards without a report in the last 30 minutes, including those that never reported.";
        WARDS_STALE: Gauge "cupo_wards_stale" [state]
            "Wards whose last report is over 2 hours old, so that their beds are not offered.";
        RESTORE_WARDS: Gauge "cupo_restore_wards_silent" []
            "Wards that have not reported since the cluster was restored.";
        RESTORE_ITEMS: Gauge "cupo_restore_items_open" []
            "Bookings, referrals and dropped changes that a restore left for staff to settle.";
        RETENTION_GRACE: Gauge "cupo_retention_grace_seconds" [setting]
            "The time until a retention that the policy shortened starts to destroy data.";
        POLICY_MISSING: Gauge "cupo_policy_setting_missing" [setting]
            "1 for each safety setting that the policy lacks.";
        POLICY_INSTALLED: Gauge "cupo_policy_installed" []
            "1 if the cluster has a policy, without which it books nobody.";
        POLICY_UNAPPROVED: Gauge "cupo_policy_rule_unapproved" [rule]
            "1 for each pathway or queue rule in force that no physician has approved.";
        REFERRALS_SEARCHING: Gauge "cupo_referrals_searching" []
            "Referrals that are waiting for a bed.";
        REFERRALS_OVERDUE: Gauge "cupo_referrals_overdue" [urgency]
            "Referrals that have missed the deadline of their current stage.";
        MESSAGES_PENDING: Gauge "cupo_messages_pending" []
            "Messages to patients that are due and not yet sent. Only the leader reports it.";
        MESSAGES_OVERDUE: Gauge "cupo_messages_overdue" []
            "Pending messages that were queued over 30 minutes ago. Only the leader reports it.";
        MESSAGES: Counter "cupo_messages_total" [provider, result]
            "Requests (accepted, rejected, deferred) and receipts (delivered, undelivered).";
        MESSAGE_FAILURES: Gauge "cupo_message_consecutive_failures" [provider]
            "The latest requests or receipts that failed in a row; 0 an hour after the last.";
        CALLBACKS_REJECTED: Counter "cupo_message_callbacks_rejected_total" [provider]
            "Receipts and replies that were malformed or not authenticated.";
    }
}

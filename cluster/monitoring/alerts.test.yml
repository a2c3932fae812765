# Unit tests of the alert rules: `promtool test rules alerts.test.yml`.
# Each series has one sample a minute. Each check lists all the alerts that fire at that time.
# `firing` omits CupoClusterAbsent, because most tests have no `up` series. `by_job` includes it.
rule_files:
  - alerts.yml

tests:
  - name: one node has no leader, then none has
    interval: 1m
    input_series:
      - series: 'cupo_raft_has_leader{job="cupo", instance="a"}'
        values: 1x5 0x30
      - series: 'cupo_raft_has_leader{job="cupo", instance="b"}'
        values: 1x10 0x30
    promql_expr_test:
      - expr: &firing 'count by (alertname, instance) (ALERTS{alertstate="firing", alertname!="CupoClusterAbsent"})'
        eval_time: 6m
        exp_samples: []
      - expr: *firing
        eval_time: 10m
        exp_samples:
          - {labels: '{alertname="CupoNoLeader", instance="a"}', value: 1}
      - expr: *firing
        eval_time: 12m
        exp_samples:
          - {labels: '{alertname="CupoNoLeader", instance="a"}', value: 1}
          - {labels: '{alertname="CupoNoLeader", instance="b"}', value: 1}
          - {labels: '{alertname="CupoQuorumLost"}', value: 1}

  - name: a national restart is quiet, a dead node is not, and other jobs are ignored
    interval: 1m
    input_series:
      - series: 'up{job="cupo", instance="a"}'
        values: 1 1 0 0 1x6 0x30
      - series: 'up{job="other", instance="b"}'
        values: 0x30
    promql_expr_test:
      - {expr: *firing, eval_time: 3m, exp_samples: []}
      - {expr: *firing, eval_time: 13m, exp_samples: []}
      - expr: *firing
        eval_time: 14m
        exp_samples:
          - {labels: '{alertname="CupoNodeDown", instance="a"}', value: 1}

  - name: no target was ever configured
    interval: 1m
    input_series:
      - series: 'up{job="other", instance="b"}'
        values: 1x30
    promql_expr_test:
      - expr: &by_job 'count by (alertname, job) (ALERTS{alertstate="firing"})'
        eval_time: 1m
        exp_samples:
          - {labels: '{alertname="CupoClusterAbsent", job="cupo"}', value: 1}

  - name: one of two clusters loses its targets, then the other
    interval: 1m
    input_series:
      - series: 'up{job="cupo/north", instance="a"}'
        values: 1x10 stale
      - series: 'up{job="cupo/south", instance="b"}'
        values: 1x20 stale
    promql_expr_test:
      - {expr: *by_job, eval_time: 11m, exp_samples: []}
      - expr: *by_job
        eval_time: 12m
        exp_samples:
          - {labels: '{alertname="CupoClusterAbsent", job="cupo/north"}', value: 1}
      - expr: *by_job
        eval_time: 60m
        exp_samples:
          - {labels: '{alertname="CupoClusterAbsent", job="cupo/north"}', value: 1}
          - {labels: '{alertname="CupoClusterAbsent", job="cupo/south"}', value: 1}

  - name: a total outage does not wait as long as a restart
    interval: 1m
    input_series:
      - series: 'up{job="cupo", instance="a"}'
        values: 1x9 0x9
      - series: 'up{job="cupo", instance="b"}'
        values: 1x10 0x9
    promql_expr_test:
      - {expr: *by_job, eval_time: 11m, exp_samples: []}
      - expr: *by_job
        eval_time: 12m
        exp_samples:
          - {labels: '{alertname="CupoClusterAbsent", job="cupo"}', value: 1}

  - name: a pod is recreated, then disappears
    interval: 1m
    input_series:
      - series: 'cupo_raft_members{job="cupo", instance="a"}'
        values: 2x30
      - series: 'up{job="cupo", instance="a"}'
        values: 1x30
      - series: 'up{job="cupo", instance="b"}'
        values: 1 1 stale _ 1x6 stale
    promql_expr_test:
      - {expr: *by_job, eval_time: 3m, exp_samples: []}
      - {expr: *by_job, eval_time: 13m, exp_samples: []}
      - expr: *by_job
        eval_time: 14m
        exp_samples:
          - {labels: '{alertname="CupoTargetsMissing", job="cupo"}', value: 1}

  - name: a silent peer
    interval: 1m
    input_series:
      - series: 'cupo_raft_peer_reachable{job="cupo", instance="a", peer="2"}'
        values: 1x10 0x30
    promql_expr_test:
      - {expr: *firing, eval_time: 14m, exp_samples: []}
      - expr: *firing
        eval_time: 15m
        exp_samples:
          - {labels: '{alertname="CupoPeerUnreachable", instance="a"}', value: 1}

  - name: a rolling restart is quiet, and constant elections are not
    interval: 1m
    input_series:
      - series: 'cupo_raft_leader_changes_total{job="cupo", instance="a"}'
        values: 0+1x10 13+3x20
    promql_expr_test:
      - {expr: *firing, eval_time: 10m, exp_samples: []}
      - expr: *firing
        eval_time: 14m
        exp_samples:
          - {labels: '{alertname="CupoFrequentElections", instance="a"}', value: 1}

  - name: a node falls behind
    interval: 1m
    input_series:
      - series: 'cupo_raft_apply_lag_seconds{job="cupo", instance="a"}'
        values: 9x10 11x30
    promql_expr_test:
      - {expr: *firing, eval_time: 20m, exp_samples: []}
      - expr: *firing
        eval_time: 21m
        exp_samples:
          - {labels: '{alertname="CupoNodeLagging", instance="a"}', value: 1}

  - name: the index falls behind
    interval: 1m
    input_series:
      - series: 'cupo_journal_index_lag_seconds{job="cupo", instance="a"}'
        values: 300x10 301x30
    promql_expr_test:
      - {expr: *firing, eval_time: 20m, exp_samples: []}
      - expr: *firing
        eval_time: 21m
        exp_samples:
          - {labels: '{alertname="CupoIndexLagging", instance="a"}', value: 1}

  - name: a national follower installs a checkpoint, then outgrows its memory
    interval: 1m
    input_series:
      - series: 'process_resident_memory_bytes{job="cupo", instance="a"}'
        values: 21e9x9 24e9x9 21e9x19 23e9x39 31e9x9
      - series: 'cupo_memory_limit_bytes{job="cupo", instance="a"}'
        values: 32e9x90
    promql_expr_test:
      - {expr: *firing, eval_time: 19m, exp_samples: []}
      - {expr: *firing, eval_time: 69m, exp_samples: []}
      - expr: *firing
        eval_time: 70m
        exp_samples:
          - {labels: '{alertname="CupoMemoryLow", instance="a"}', value: 1}
      - expr: *firing
        eval_time: 81m
        exp_samples:
          - {labels: '{alertname="CupoMemoryLow", instance="a"}', value: 1}
          - {labels: '{alertname="CupoMemoryFull", instance="a"}', value: 1}

  - name: a disk has no room for two national checkpoints
    interval: 1m
    input_series:
      - series: 'cupo_disk_free_bytes{job="cupo", instance="a"}'
        values: 15e9x10 14e9x30
      - series: 'cupo_checkpoint_size_bytes{job="cupo", instance="a"}'
        values: 7.5e9x40
    promql_expr_test:
      - {expr: *firing, eval_time: 20m, exp_samples: []}
      - expr: *firing
        eval_time: 21m
        exp_samples:
          - {labels: '{alertname="CupoCheckpointSpaceLow", instance="a"}', value: 1}

  - name: divergence
    interval: 1m
    input_series:
      - series: 'cupo_state_diverged{job="cupo", instance="a"}'
        values: 0x10 1x30
    promql_expr_test:
      - {expr: *firing, eval_time: 10m, exp_samples: []}
      - expr: *firing
        eval_time: 11m
        exp_samples:
          - {labels: '{alertname="CupoStateDiverged", instance="a"}', value: 1}

  - name: the leader cannot be called
    interval: 1m
    input_series:
      - series: 'cupo_raft_leader_reachable{job="cupo", instance="a"}'
        values: 1x10 0x30
    promql_expr_test:
      - {expr: *firing, eval_time: 10m, exp_samples: []}
      - expr: *firing
        eval_time: 12m
        exp_samples:
          - {labels: '{alertname="CupoLeaderUnreachable", instance="a"}', value: 1}

  - name: nothing commits
    interval: 1m
    input_series:
      - series: 'cupo_raft_commit_stall_seconds{job="cupo", instance="a"}'
        values: 5x10 6x30
    promql_expr_test:
      - {expr: *firing, eval_time: 10m, exp_samples: []}
      - expr: *firing
        eval_time: 12m
        exp_samples:
          - {labels: '{alertname="CupoCommitsStalled", instance="a"}', value: 1}

  - name: a cluster is formed without a policy, and then gets one
    interval: 1m
    input_series:
      - series: 'cupo_policy_installed{job="cupo", instance="a"}'
        values: 0x10 1x30
    promql_expr_test:
      - expr: *firing
        eval_time: 5m
        exp_samples:
          - {labels: '{alertname="CupoPolicyAbsent"}', value: 1}
      - {expr: *firing, eval_time: 12m, exp_samples: []}

  - name: a restart after months
    interval: 1m
    input_series:
      - series: 'cupo_time_unconfirmed_seconds{job="cupo", instance="a"}'
        values: 0x10 9000000x30
    promql_expr_test:
      - {expr: *firing, eval_time: 10m, exp_samples: []}
      - expr: *firing
        eval_time: 12m
        exp_samples:
          - {labels: '{alertname="CupoTimeUnconfirmed"}', value: 1}

  - name: all clocks jump ahead
    interval: 1m
    input_series:
      - series: 'cupo_clocks_ahead_seconds{job="cupo", instance="a"}'
        values: 60x10 61x30
    promql_expr_test:
      - {expr: *firing, eval_time: 10m, exp_samples: []}
      - expr: *firing
        eval_time: 12m
        exp_samples:
          - {labels: '{alertname="CupoClocksAhead"}', value: 1}

  - name: all clocks jump back
    interval: 1m
    input_series:
      - series: 'cupo_clocks_behind_seconds{job="cupo", instance="a"}'
        values: 60x10 61x30
    promql_expr_test:
      - {expr: *firing, eval_time: 10m, exp_samples: []}
      - expr: *firing
        eval_time: 12m
        exp_samples:
          - {labels: '{alertname="CupoClocksBehind"}', value: 1}

  - name: a wrong clock
    interval: 1m
    input_series:
      - series: 'cupo_clock_skew_seconds{job="cupo", instance="a"}'
        values: 0.4x10 0.6x30
    promql_expr_test:
      - {expr: *firing, eval_time: 12m, exp_samples: []}
      - expr: *firing
        eval_time: 13m
        exp_samples:
          - {labels: '{alertname="CupoClockSkew", instance="a"}', value: 1}

  - name: a disk fills up
    interval: 1m
    input_series:
      - series: 'cupo_disk_free_bytes{job="cupo", instance="a"}'
        values: 3e9x10 2e9x9 1e8x9
    promql_expr_test:
      - {expr: *firing, eval_time: 15m, exp_samples: []}
      - expr: *firing
        eval_time: 16m
        exp_samples:
          - {labels: '{alertname="CupoDiskLow", instance="a"}', value: 1}
      - expr: *firing
        eval_time: 21m
        exp_samples:
          - {labels: '{alertname="CupoDiskLow", instance="a"}', value: 1}
          - {labels: '{alertname="CupoDiskFull", instance="a"}', value: 1}

  - name: a slow disk, beside an idle one
    interval: 1m
    input_series:
      - series: 'cupo_log_fsync_duration_seconds_sum{job="cupo", instance="a"}'
        values: 0+1x10 40+30x20
      - series: 'cupo_log_fsync_duration_seconds_count{job="cupo", instance="a"}'
        values: 0+100x31
      - series: 'cupo_log_fsync_duration_seconds_sum{job="cupo", instance="b"}'
        values: 1x31
      - series: 'cupo_log_fsync_duration_seconds_count{job="cupo", instance="b"}'
        values: 5x31
    promql_expr_test:
      - {expr: *firing, eval_time: 12m, exp_samples: []}
      - expr: *firing
        eval_time: 20m
        exp_samples:
          - {labels: '{alertname="CupoDiskSlow", instance="a"}', value: 1}

  - name: the backup falls behind
    interval: 1m
    input_series:
      - series: 'cupo_backup_age_seconds{job="cupo", instance="a"}'
        values: 5x10 301x30
    promql_expr_test:
      - {expr: *firing, eval_time: 11m, exp_samples: []}
      - expr: *firing
        eval_time: 12m
        exp_samples:
          - {labels: '{alertname="CupoBackupStale", instance="a"}', value: 1}

  - name: uploads fail
    interval: 1m
    input_series:
      - series: 'cupo_backup_failing{job="cupo", instance="a"}'
        values: 0x10 1x30
    promql_expr_test:
      - {expr: *firing, eval_time: 11m, exp_samples: []}
      - expr: *firing
        eval_time: 12m
        exp_samples:
          - {labels: '{alertname="CupoBackupFailing", instance="a"}', value: 1}

  - name: a certificate enters its last 14 days
    interval: 1m
    input_series:
      - series: 'cupo_certificate_expiry_timestamp_seconds{job="cupo", instance="a", certificate="node"}'
        values: 1210200x30
    promql_expr_test:
      - {expr: *firing, eval_time: 10m, exp_samples: []}
      - expr: *firing
        eval_time: 11m
        exp_samples:
          - {labels: '{alertname="CupoCertificateExpiring", instance="a"}', value: 1}

  - name: a site holds the quorum for longer than a restart
    interval: 1m
    input_series:
      - series: 'cupo_site_spare_voters{job="cupo", instance="a", site="cdmx"}'
        values: 0x10 -1x30
    promql_expr_test:
      - {expr: *firing, eval_time: 20m, exp_samples: []}
      - expr: *firing
        eval_time: 21m
        exp_samples:
          - {labels: '{alertname="CupoSiteHoldsQuorum"}', value: 1}

  - name: the documents are left in one site
    interval: 1m
    input_series:
      - series: 'cupo_document_sites{job="cupo", instance="a"}'
        values: 2x10 1x30
    promql_expr_test:
      - {expr: *firing, eval_time: 10m, exp_samples: []}
      - expr: *firing
        eval_time: 11m
        exp_samples:
          - {labels: '{alertname="CupoDocumentsInOneSite"}', value: 1}

  - name: a hospital uses a certificate that is about to expire
    interval: 1m
    input_series:
      - series: 'cupo_caller_certificates_expiring{job="cupo", instance="a"}'
        values: 0x10 1x30
    promql_expr_test:
      - {expr: *firing, eval_time: 10m, exp_samples: []}
      - expr: *firing
        eval_time: 11m
        exp_samples:
          - {labels: '{alertname="CupoCallerCertificateExpiring", instance="a"}', value: 1}

  - name: a setting differs for longer than a rolling restart
    interval: 1m
    input_series:
      - series: 'cupo_config_variants{job="cupo", instance="a", setting="measured_ways"}'
        values: _x11 2x30
    promql_expr_test:
      - {expr: *firing, eval_time: 25m, exp_samples: []}
      - expr: *firing
        eval_time: 26m
        exp_samples:
          - {labels: '{alertname="CupoSettingsDiffer"}', value: 1}

  - name: a reload fails
    interval: 1m
    input_series:
      - series: 'cupo_config_reload_failed{job="cupo", instance="a"}'
        values: 0x10 1x30
    promql_expr_test:
      - {expr: *firing, eval_time: 10m, exp_samples: []}
      - expr: *firing
        eval_time: 11m
        exp_samples:
          - {labels: '{alertname="CupoReloadFailed", instance="a"}', value: 1}

  - name: a change of settings is abandoned
    interval: 1m
    input_series:
      - series: 'cupo_config_change_unfinished{job="cupo", instance="a"}'
        values: 0x10 1x70
    promql_expr_test:
      - {expr: *firing, eval_time: 70m, exp_samples: []}
      - expr: *firing
        eval_time: 71m
        exp_samples:
          - {labels: '{alertname="CupoSettingsChangeUnfinished", instance="a"}', value: 1}

  - name: a task stalls
    interval: 1m
    input_series:
      - series: 'cupo_task_stalled{job="cupo", instance="a", task="review"}'
        values: _x11 1x9
    promql_expr_test:
      - {expr: *firing, eval_time: 10m, exp_samples: []}
      - expr: *firing
        eval_time: 11m
        exp_samples:
          - {labels: '{alertname="CupoTaskStalled", instance="a"}', value: 1}

  - name: a task fails
    interval: 1m
    input_series:
      - series: 'cupo_task_failing{job="cupo", instance="a", task="review"}'
        values: _x11 1x9
    promql_expr_test:
      - {expr: *firing, eval_time: 10m, exp_samples: []}
      - expr: *firing
        eval_time: 11m
        exp_samples:
          - {labels: '{alertname="CupoTaskFailing", instance="a"}', value: 1}

  - name: load is shed once
    interval: 1m
    input_series:
      - series: 'cupo_requests_shed_total{job="cupo", instance="a", reason="OVERLOADED"}'
        values: 0x10 3x30
    promql_expr_test:
      - {expr: *firing, eval_time: 10m, exp_samples: []}
      - expr: *firing
        eval_time: 11m
        exp_samples:
          - {labels: '{alertname="CupoLoadShed", instance="a"}', value: 1}
      - {expr: *firing, eval_time: 17m, exp_samples: []}

  - name: a few callers are limited, then many
    interval: 1m
    input_series:
      - series: 'cupo_requests_rate_limited_total{job="cupo", instance="a"}'
        values: 0+100x10 6000+5000x20
    promql_expr_test:
      - {expr: *firing, eval_time: 15m, exp_samples: []}
      - expr: *firing
        eval_time: 16m
        exp_samples:
          - {labels: '{alertname="CupoRateLimiting", instance="a"}', value: 1}

  - name: one internal error
    interval: 1m
    input_series:
      - series: 'cupo_internal_errors_total{job="cupo", instance="a"}'
        values: 0x10 1x30
    promql_expr_test:
      - {expr: *firing, eval_time: 10m, exp_samples: []}
      - expr: *firing
        eval_time: 11m
        exp_samples:
          - {labels: '{alertname="CupoInternalErrors", instance="a"}', value: 1}
      - {expr: *firing, eval_time: 17m, exp_samples: []}

  - name: descriptors run out
    interval: 1m
    input_series:
      - series: 'process_open_fds{job="cupo", instance="a"}'
        values: 800x10 900x30
      - series: 'process_max_fds{job="cupo", instance="a"}'
        values: 1000x10 1000x30
    promql_expr_test:
      - {expr: *firing, eval_time: 15m, exp_samples: []}
      - expr: *firing
        eval_time: 16m
        exp_samples:
          - {labels: '{alertname="CupoFileDescriptorsLow", instance="a"}', value: 1}

  - name: all nodes report the same stale ward
    interval: 1m
    input_series:
      - series: 'cupo_wards_stale{job="cupo", instance="a", state="OC"}'
        values: 0x10 1x30
      - series: 'cupo_wards_stale{job="cupo", instance="b", state="OC"}'
        values: 0x10 1x30
    promql_expr_test:
      - {expr: *firing, eval_time: 10m, exp_samples: []}
      - expr: *firing
        eval_time: 11m
        exp_samples:
          - {labels: '{alertname="CupoWardsStale"}', value: 1}

  - name: wards are silent after a restore
    interval: 1m
    input_series:
      - series: 'cupo_restore_wards_silent{job="cupo", instance="a"}'
        values: 0x10 3x30
    promql_expr_test:
      - {expr: *firing, eval_time: 10m, exp_samples: []}
      - expr: *firing
        eval_time: 11m
        exp_samples:
          - {labels: '{alertname="CupoRestoreWardsSilent"}', value: 1}

  - name: a restore leaves open items
    interval: 1m
    input_series:
      - series: 'cupo_restore_items_open{job="cupo", instance="a"}'
        values: 0x10 3x30
    promql_expr_test:
      - {expr: *firing, eval_time: 10m, exp_samples: []}
      - expr: *firing
        eval_time: 11m
        exp_samples:
          - {labels: '{alertname="CupoRestoreUnsettled"}', value: 1}

  - name: only urgent referrals alert
    interval: 1m
    input_series:
      - series: 'cupo_referrals_overdue{job="cupo", instance="a", urgency="red"}'
        values: 0x10 1x30
      - series: 'cupo_referrals_overdue{job="cupo", instance="a", urgency="green"}'
        values: 9x10 9x30
    promql_expr_test:
      - {expr: *firing, eval_time: 15m, exp_samples: []}
      - expr: *firing
        eval_time: 16m
        exp_samples:
          - {labels: '{alertname="CupoReferralsOverdue"}', value: 1}

  - name: messages stay unsent
    interval: 1m
    input_series:
      - series: 'cupo_messages_overdue{job="cupo", instance="a"}'
        values: 0x10 4x30
    promql_expr_test:
      - {expr: *firing, eval_time: 25m, exp_samples: []}
      - expr: *firing
        eval_time: 26m
        exp_samples:
          - {labels: '{alertname="CupoMessagesUndelivered", instance="a"}', value: 1}

  - name: a provider rejects every message
    interval: 1m
    input_series:
      - series: 'cupo_message_consecutive_failures{job="cupo", instance="a", provider="kannel"}'
        values: 4x10 5x30
    promql_expr_test:
      - {expr: *firing, eval_time: 15m, exp_samples: []}
      - expr: *firing
        eval_time: 16m
        exp_samples:
          - {labels: '{alertname="CupoMessageProviderFailing", instance="a"}', value: 1}

  - name: a node takes too long to load a checkpoint
    interval: 1m
    input_series:
      - series: 'cupo_checkpoint_load_ratio{job="cupo", instance="a"}'
        values: 0.4x30
    promql_expr_test:
      - {expr: *firing, eval_time: 9m, exp_samples: []}
      - expr: *firing
        eval_time: 10m
        exp_samples:
          - {labels: '{alertname="CupoNodeLoading", instance="a"}', value: 1}

  - name: a corrupt checkpoint was replaced
    interval: 1m
    input_series:
      - series: 'cupo_checkpoint_repaired{job="cupo", instance="a"}'
        values: _x10 1x14 stale
    promql_expr_test:
      - {expr: *firing, eval_time: 9m, exp_samples: []}
      - expr: *firing
        eval_time: 11m
        exp_samples:
          - {labels: '{alertname="CupoCheckpointRepaired", instance="a"}', value: 1}
      - {expr: *firing, eval_time: 27m, exp_samples: []}

  - name: a corrupt checkpoint is not replaced
    interval: 1m
    input_series:
      - series: 'cupo_data_corrupt{job="cupo", instance="a", part="checkpoint"}'
        values: 0x10 1x30
    promql_expr_test:
      - {expr: *firing, eval_time: 13m, exp_samples: []}
      - expr: *firing
        eval_time: 14m
        exp_samples:
          - {labels: '{alertname="CupoDataCorrupt", instance="a"}', value: 1}

  - name: a follower cannot write backups
    interval: 1m
    input_series:
      - series: 'cupo_store_writable{job="cupo", instance="a", store="backups"}'
        values: 1x10 0x30
    promql_expr_test:
      - {expr: *firing, eval_time: 11m, exp_samples: []}
      - expr: *firing
        eval_time: 12m
        exp_samples:
          - {labels: '{alertname="CupoStoreUnwritable", instance="a"}', value: 1}

  - name: a policy is about to destroy data
    interval: 1m
    input_series:
      - series: 'cupo_retention_grace_seconds{job="cupo", instance="a", setting="details_days"}'
        values: _x10 604800-60x30
    promql_expr_test:
      - {expr: *firing, eval_time: 9m, exp_samples: []}
      - expr: *firing
        eval_time: 10m
        exp_samples:
          - {labels: '{alertname="CupoRetentionShortened"}', value: 1}

# Generated from crates/gateway/src/monitoring/conditions.rs.
groups:
  - name: cupo
    rules:
      - alert: CupoClusterAbsent
        expr: max by (job) ((group by (job) (max_over_time(up{job=~".*cupo.*"}[1d])) unless on (job) up{job=~".*cupo.*"} == 1) or on () label_replace(absent(up{job=~".*cupo.*"}), "job", "cupo", "", "")) > 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: '{{ $labels.job }}: Prometheus reaches no node of the cluster'
          description: 'Run `cupo cluster health`. If the nodes respond, check the targets of Prometheus.'
          runbook: cluster/docs/runbook.md#cupoclusterabsent

      - alert: CupoQuorumLost
        expr: max by (job) (cupo_raft_has_leader) < 1
        for: 15s
        labels:
          severity: critical
        annotations:
          summary: '{{ $labels.job }}: No node has a leader, so the cluster takes no bookings'
          description: 'Start or reconnect nodes until a majority is running. A new cluster needs `cupo cluster init`.'
          runbook: cluster/docs/runbook.md#cupoquorumlost

      - alert: CupoNodeDown
        expr: up{job=~".*cupo.*"} < 1
        for: 3m
        labels:
          severity: critical
        annotations:
          summary: '{{ $labels.instance }}: The node does not respond'
          description: 'Check its machine and its log, and restart it. If its disk is lost, use `cupo cluster replace`.'
          runbook: cluster/docs/runbook.md#cuponodedown

      - alert: CupoTargetsMissing
        expr: max by (job) (cupo_raft_members - on (job) group_left () count by (job) (up)) > 0
        for: 3m
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.job }}: Members that Prometheus does not monitor: {{ $value | printf "%.0f" }}'
          description: 'Compare its targets with `cupo cluster status`, and add the missing nodes.'
          runbook: cluster/docs/runbook.md#cupotargetsmissing

      - alert: CupoNoLeader
        expr: cupo_raft_has_leader < 1
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: '{{ $labels.instance }}: The node knows no leader, so it takes no bookings'
          description: 'Check that it is a member, and that it can reach the peer ports of the other nodes.'
          runbook: cluster/docs/runbook.md#cuponoleader

      - alert: CupoLeaderUnreachable
        expr: cupo_raft_leader_reachable < 1
        for: 15s
        labels:
          severity: critical
        annotations:
          summary: '{{ $labels.instance }}: The node cannot call the leader, so its bookings fail'
          description: 'Open the leader''s peer port to this node.'
          runbook: cluster/docs/runbook.md#cupoleaderunreachable

      - alert: CupoCommitsStalled
        expr: cupo_raft_commit_stall_seconds > 5
        for: 15s
        labels:
          severity: critical
        annotations:
          summary: '{{ $labels.instance }}: Changes are waiting, and none has been applied for {{ $value | humanizeDuration }}'
          description: 'Check the disks and the network of the leader and its followers.'
          runbook: cluster/docs/runbook.md#cupocommitsstalled

      - alert: CupoPeerUnreachable
        expr: cupo_raft_peer_reachable < 1
        for: 4m
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.instance }}: The node has no contact with node {{ $labels.peer }}'
          description: 'If that node is running, check the network, the firewall and both certificates.'
          runbook: cluster/docs/runbook.md#cupopeerunreachable

      - alert: CupoSiteHoldsQuorum
        expr: max by (job, site) (cupo_site_spare_voters) < 0
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.job }}: Losing the site {{ $labels.site }} would stop the cluster'
          description: 'Bring back the voters that are down, or spread the voters over three sites.'
          runbook: cluster/docs/runbook.md#cupositeholdsquorum

      - alert: CupoFrequentElections
        expr: increase(cupo_raft_leader_changes_total[5m]) > 6
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.instance }}: The leader changed {{ $value | printf "%.0f" }} times in 5 minutes'
          description: 'Look for a slow disk, a saturated CPU or packet loss, or raise the election timeouts.'
          runbook: cluster/docs/runbook.md#cupofrequentelections

      - alert: CupoNodeLagging
        expr: cupo_raft_apply_lag_seconds > 10
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.instance }}: The node is {{ $value | humanizeDuration }} behind the leader'
          description: 'Wait if it has just started. Otherwise check its disk, its CPU and its link to the leader.'
          runbook: cluster/docs/runbook.md#cuponodelagging

      - alert: CupoNodeLoading
        expr: cupo_checkpoint_load_ratio < 1
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.instance }}: The node is loading a checkpoint: {{ $value | humanizePercentage }}'
          description: 'Wait, and do not stop another node meanwhile.'
          runbook: cluster/docs/runbook.md#cuponodeloading

      - alert: CupoStateDiverged
        expr: cupo_state_diverged > 0
        labels:
          severity: critical
        annotations:
          summary: '{{ $labels.instance }}: The nodes differ in state or identity keys, so this node rejects changes'
          description: 'Start every node so that a majority decides, and give all of them the same identity keys.'
          runbook: cluster/docs/runbook.md#cupostatediverged

      - alert: CupoPolicyAbsent
        expr: max by (job) (cupo_policy_installed) < 1
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: '{{ $labels.job }}: The cluster has no policy, so it books and refers nobody'
          description: 'Run `cupo cluster init`, which installs the default policy.'
          runbook: cluster/docs/runbook.md#cupopolicyabsent

      - alert: CupoTimeUnconfirmed
        expr: max by (job) (cupo_time_unconfirmed_seconds) > 0
        for: 15s
        labels:
          severity: critical
        annotations:
          summary: '{{ $labels.job }}: The cluster is read-only, because the clocks are {{ $value | humanizeDuration }} past its last change'
          description: 'If the clocks are wrong, correct them. If they are right, run `cupo cluster confirm-time --now TIME`: everything due by then expires.'
          runbook: cluster/docs/runbook.md#cupotimeunconfirmed

      - alert: CupoClocksAhead
        expr: max by (job) (cupo_clocks_ahead_seconds) > 60
        for: 15s
        labels:
          severity: critical
        annotations:
          summary: '{{ $labels.job }}: The cluster keeps its own time, because the clocks jumped {{ $value | humanizeDuration }} ahead'
          description: 'Repair the time synchronisation (NTP). Only if the clocks are right, run `cupo cluster confirm-time --now TIME`.'
          runbook: cluster/docs/runbook.md#cupoclocksahead

      - alert: CupoClocksBehind
        expr: max by (job) (cupo_clocks_behind_seconds) > 60
        for: 15s
        labels:
          severity: critical
        annotations:
          summary: '{{ $labels.job }}: The cluster''s time is {{ $value | humanizeDuration }} ahead of the clocks'
          description: 'If the clocks are wrong, correct them. If they are right, follow CupoClocksBehind in the runbook.'
          runbook: cluster/docs/runbook.md#cupoclocksbehind

      - alert: CupoClockSkew
        expr: cupo_clock_skew_seconds > 0.5
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.instance }}: The clock is off by {{ $value | humanizeDuration }}, so the node cannot be the leader'
          description: 'Repair the time synchronisation (NTP) of its machine.'
          runbook: cluster/docs/runbook.md#cupoclockskew

      - alert: CupoDiskFull
        expr: cupo_disk_free_bytes < 134217728
        labels:
          severity: critical
        annotations:
          summary: '{{ $labels.instance }}: Only {{ $value | humanize1024 }}B of disk space is left, so the node rejects changes'
          description: 'Enlarge the disk or delete other files. Delete nothing in the data directory.'
          runbook: cluster/docs/runbook.md#cupodiskfull

      - alert: CupoDiskLow
        expr: cupo_disk_free_bytes < 2147483648
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.instance }}: Only {{ $value | humanize1024 }}B of disk space is left'
          description: 'Enlarge the disk or delete other files. Delete nothing in the data directory.'
          runbook: cluster/docs/runbook.md#cupodisklow

      - alert: CupoCheckpointSpaceLow
        expr: cupo_disk_free_bytes / cupo_checkpoint_size_bytes < 2
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.instance }}: The free disk space is only {{ $value | humanizePercentage }} of the size of a checkpoint'
          description: 'Enlarge the disk or delete other files. Delete nothing in the data directory.'
          runbook: cluster/docs/runbook.md#cupocheckpointspacelow

      - alert: CupoDiskSlow
        expr: rate(cupo_log_fsync_duration_seconds_sum[5m]) / rate(cupo_log_fsync_duration_seconds_count[5m]) > 0.1
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.instance }}: A sync of the log takes {{ $value | humanizeDuration }} on average'
          description: 'Stop other work on that disk, or move the data directory to a faster one.'
          runbook: cluster/docs/runbook.md#cupodiskslow

      - alert: CupoDataCorrupt
        expr: cupo_data_corrupt > 0
        for: 3m
        labels:
          severity: critical
        annotations:
          summary: '{{ $labels.instance }}: The node''s {{ $labels.part }} is corrupt'
          description: 'Do not restart the node. It replaces a checkpoint by itself. If this lasts, or it is the journal, replace the node.'
          runbook: cluster/docs/runbook.md#cupodatacorrupt

      - alert: CupoCheckpointRepaired
        expr: cupo_checkpoint_repaired > 0
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.instance }}: The node found its checkpoint corrupt, and has replaced it'
          description: 'No data was lost, and the node can restart. Check its disk, and replace the node if this recurs.'
          runbook: cluster/docs/runbook.md#cupocheckpointrepaired

      - alert: CupoIndexLagging
        expr: cupo_journal_index_lag_seconds > 300
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.instance }}: The history index is {{ $value | humanizeDuration }} behind'
          description: 'Wait if the index is being built. Otherwise check the CPU, the disk and the log of the node.'
          runbook: cluster/docs/runbook.md#cupoindexlagging

      - alert: CupoBackupStale
        expr: cupo_backup_age_seconds > 300
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: '{{ $labels.instance }}: The backup is {{ $value | humanizeDuration }} behind'
          description: 'Check that this node can reach the backup destination and write to it.'
          runbook: cluster/docs/runbook.md#cupobackupstale

      - alert: CupoBackupFailing
        expr: cupo_backup_failing > 0
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.instance }}: The last upload to the backup failed'
          description: 'Check that this node can reach the backup destination and write to it.'
          runbook: cluster/docs/runbook.md#cupobackupfailing

      - alert: CupoStoreUnwritable
        expr: cupo_store_writable < 1
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.instance }}: The node cannot write to the store of {{ $labels.store }}'
          description: 'Check the mount, the free space and the credentials. If permission is denied, stop the node and deploy it again.'
          runbook: cluster/docs/runbook.md#cupostoreunwritable

      - alert: CupoDocumentsInOneSite
        expr: max by (job) (cupo_document_sites) < 2
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.job }}: Losing one site could lose the attached files, because documents.sites names fewer than two sites'
          description: 'Replicate the document store to a second site, and list both in documents.sites.'
          runbook: cluster/docs/runbook.md#cupodocumentsinonesite

      - alert: CupoCertificateExpiring
        expr: cupo_certificate_expiry_timestamp_seconds - time() < 1209600
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.instance }}: The {{ $labels.certificate }} certificate expires in {{ $value | humanizeDuration }}'
          description: 'Issue a new certificate and replace the files. The node loads them without a restart.'
          runbook: cluster/docs/runbook.md#cupocertificateexpiring

      - alert: CupoCallerCertificateExpiring
        expr: cupo_caller_certificates_expiring > 0
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.instance }}: Certificates of hospitals and other callers that are about to expire: {{ $value | printf "%.0f" }}'
          description: 'Issue each again with `cupo certificate`, and send the new .pem file to its holder.'
          runbook: cluster/docs/runbook.md#cupocallercertificateexpiring

      - alert: CupoSettingsDiffer
        expr: max by (job, setting) (cupo_config_variants) > 1
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.job }}: The setting {{ $labels.setting }} differs between the nodes'
          description: 'Give every node the same value or file, deploy, and restart the nodes that need it.'
          runbook: cluster/docs/runbook.md#cuposettingsdiffer

      - alert: CupoReloadFailed
        expr: cupo_config_reload_failed > 0
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.instance }}: The last reload failed, so the node still uses its previous settings'
          description: 'Correct the files, run `cupo config check`, and reload again.'
          runbook: cluster/docs/runbook.md#cuporeloadfailed

      - alert: CupoSettingsChangeUnfinished
        expr: cupo_config_change_unfinished > 0
        for: 60m
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.instance }}: A change of the shared settings has not finished'
          description: 'Start any node that is down, and repeat the command that began the change.'
          runbook: cluster/docs/runbook.md#cuposettingschangeunfinished

      - alert: CupoTaskStalled
        expr: cupo_task_stalled > 0
        labels:
          severity: critical
        annotations:
          summary: '{{ $labels.instance }}: The background task {{ $labels.task }} is stalled'
          description: 'Save the log, restart the node, and report the failure.'
          runbook: cluster/docs/runbook.md#cupotaskstalled

      - alert: CupoTaskFailing
        expr: cupo_task_failing > 0
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.instance }}: The background task {{ $labels.task }} failed recently'
          description: 'Find the error in the log of the node. The task retries by itself.'
          runbook: cluster/docs/runbook.md#cupotaskfailing

      - alert: CupoLoadShed
        expr: increase(cupo_requests_shed_total[5m]) > 0
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.instance }}: Calls rejected with {{ $labels.reason }} in 5 minutes: {{ $value | printf "%.0f" }}'
          description: 'Spread the callers over all nodes, add CPU, or raise the limit that was reached.'
          runbook: cluster/docs/runbook.md#cupoloadshed

      - alert: CupoRateLimiting
        expr: increase(cupo_requests_rate_limited_total[5m]) > 3000
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.instance }}: Calls rejected by rate limits in 5 minutes: {{ $value | printf "%.0f" }}'
          description: 'Slow the caller down, or raise its limit in the admission settings.'
          runbook: cluster/docs/runbook.md#cuporatelimiting

      - alert: CupoInternalErrors
        expr: increase(cupo_internal_errors_total[5m]) > 0
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.instance }}: Calls that failed with an internal error in 5 minutes: {{ $value | printf "%.0f" }}'
          description: 'Find the error in the log of the node, and report it.'
          runbook: cluster/docs/runbook.md#cupointernalerrors

      - alert: CupoMemoryFull
        expr: process_resident_memory_bytes{job=~".*cupo.*"} / cupo_memory_limit_bytes > 0.9
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: '{{ $labels.instance }}: The node uses {{ $value | humanizePercentage }} of its memory, and may be killed'
          description: 'Add memory or raise the limit, on one node at a time.'
          runbook: cluster/docs/runbook.md#cupomemoryfull

      - alert: CupoMemoryLow
        expr: process_resident_memory_bytes{job=~".*cupo.*"} / cupo_memory_limit_bytes > 0.7
        for: 30m
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.instance }}: The node uses {{ $value | humanizePercentage }} of its memory, which leaves little room for checkpoints and growth'
          description: 'Add memory or raise the limit, on one node at a time.'
          runbook: cluster/docs/runbook.md#cupomemorylow

      - alert: CupoFileDescriptorsLow
        expr: process_open_fds{job=~".*cupo.*"} / process_max_fds{job=~".*cupo.*"} > 0.8
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.instance }}: The node uses {{ $value | humanizePercentage }} of its file descriptors'
          description: 'Raise its limit on open files, or find the client that leaves connections open.'
          runbook: cluster/docs/runbook.md#cupofiledescriptorslow

      - alert: CupoWardsStale
        expr: max by (job, state) (cupo_wards_stale) > 0
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.job }}: Wards in the Mexican state {{ $labels.state }} that stopped reporting, so their beds are not offered: {{ $value | printf "%.0f" }}'
          description: 'Ask those hospitals to report their beds, or close the services that no longer exist.'
          runbook: cluster/docs/runbook.md#cupowardsstale

      - alert: CupoRestoreWardsSilent
        expr: max by (job) (cupo_restore_wards_silent) > 0
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.job }}: Wards that have not reported since the restore, so their beds are not offered: {{ $value | printf "%.0f" }}'
          description: 'List them with `cupo snapshot worklist`, and ask those hospitals to count their beds.'
          runbook: cluster/docs/runbook.md#cuporestorewardssilent

      - alert: CupoRestoreUnsettled
        expr: max by (job) (cupo_restore_items_open) > 0
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.job }}: Bookings, referrals and dropped changes that the restore left to settle: {{ $value | printf "%.0f" }}'
          description: 'List them with `cupo snapshot worklist`. Each facility settles its own in the browser.'
          runbook: cluster/docs/runbook.md#cuporestoreunsettled

      - alert: CupoRetentionShortened
        expr: max by (job, setting) (cupo_retention_grace_seconds) > 0
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.job }}: The policy shortens {{ $labels.setting }}, and starts destroying data in {{ $value | humanizeDuration }}. Without details_days, that is every name and phone'
          description: 'If that is a mistake, find it with `cupo change list` and undo it before then.'
          runbook: cluster/docs/runbook.md#cuporetentionshortened

      - alert: CupoReferralsOverdue
        expr: max by (job, urgency) (cupo_referrals_overdue{urgency=~"red|orange"}) > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.job }}: Overdue referrals with triage level {{ $labels.urgency }}: {{ $value | printf "%.0f" }}'
          description: 'Call the facilities that the operations wall lists under overdue referrals.'
          runbook: cluster/docs/runbook.md#cuporeferralsoverdue

      - alert: CupoMessagesUndelivered
        expr: cupo_messages_overdue > 0
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.instance }}: Messages to patients that are overdue and still unsent: {{ $value | printf "%.0f" }}'
          description: 'Check the mail server and the SMS gateway. Meanwhile, clinics must telephone those patients.'
          runbook: cluster/docs/runbook.md#cupomessagesundelivered

      - alert: CupoMessageProviderFailing
        expr: cupo_message_consecutive_failures > 4
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.instance }}: Messages through {{ $labels.provider }} that failed in a row: {{ $value | printf "%.0f" }}'
          description: 'Run cupo message test with your own number, and read the provider''s response.'
          runbook: cluster/docs/runbook.md#cupomessageproviderfailing

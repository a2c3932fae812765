### Health checks.

## Conditions: what is wrong, and what to do. The English texts are also the alerts' annotations.

health-quorum-lost = No node has a leader, so the cluster takes no bookings
health-quorum-lost-remedy = Start or reconnect nodes until a majority is running. A new cluster needs `cupo cluster init`.
health-node-down = The node does not respond
health-node-down-remedy = Check its machine and its log, and restart it. If its disk is lost, use `cupo cluster replace`.
health-no-leader = The node knows no leader, so it takes no bookings
health-no-leader-remedy = Check that it is a member, and that it can reach the peer ports of the other nodes.
health-peer-unreachable = The node has no contact with node { $peer }
health-peer-unreachable-remedy = If that node is running, check the network, the firewall and both certificates.
health-frequent-elections = The leader changed { $count } times in { $minutes } minutes
health-frequent-elections-remedy = Look for a slow disk, a saturated CPU or packet loss, or raise the election timeouts.
health-node-lagging = The node is { $lag } behind the leader
health-node-lagging-remedy = Wait if it has just started. Otherwise check its disk, its CPU and its link to the leader.
health-state-diverged = The nodes differ in state or identity keys, so this node rejects changes
health-state-diverged-remedy = Start every node so that a majority decides, and give all of them the same identity keys.
health-leader-unreachable = The node cannot call the leader, so its bookings fail
health-leader-unreachable-remedy = Open the leader's peer port to this node.
health-commits-stalled = Changes are waiting, and none has been applied for { $time }
health-commits-stalled-remedy = Check the disks and the network of the leader and its followers.
health-time-unconfirmed = The cluster is read-only, because the clocks are { $time } past its last change
health-time-unconfirmed-remedy = If the clocks are wrong, correct them. If they are right, run `cupo cluster confirm-time --now TIME`: everything due by then expires.
health-clocks-ahead = The cluster keeps its own time, because the clocks jumped { $time } ahead
health-clocks-ahead-remedy = Repair the time synchronisation (NTP). Only if the clocks are right, run `cupo cluster confirm-time --now TIME`.
health-clocks-behind = The cluster's time is { $time } ahead of the clocks
health-clocks-behind-remedy = If the clocks are wrong, correct them. If they are right, follow CupoClocksBehind in the runbook.
health-time-differs = The cluster's time is { $cluster }, but this machine's is { $caller }
health-time-differs-remedy = Correct the clocks that are wrong (NTP). If those were the nodes', run `cupo cluster confirm-time --now TIME`, or restore to a time before the jump if the cluster is a day or more ahead. See CupoTimeDiffers in the runbook.
health-clock-skew = The clock is off by { $skew }, so the node cannot be the leader
health-clock-skew-remedy = Repair the time synchronisation (NTP) of its machine.
health-disk-full = Only { $free } of disk space is left, so the node rejects changes
health-disk-low = Only { $free } of disk space is left
health-disk-remedy = Enlarge the disk or delete other files. Delete nothing in the data directory.
health-disk-slow = A sync of the log takes { $mean } on average
health-disk-slow-remedy = Stop other work on that disk, or move the data directory to a faster one.
health-backup-stale = The backup is { $age } behind
health-backup-failing = The last upload to the backup failed
health-backup-remedy = Check that this node can reach the backup destination and write to it.
health-certificate-expiring = The { $certificate } certificate expires in { $left }
health-certificate-expiring-remedy = Issue a new certificate and replace the files. The node loads them without a restart.
health-caller-certificate-expiring = Certificates of hospitals and other callers that are about to expire: { $count }
health-caller-certificate-expiring-remedy = Issue each again with `cupo certificate`, and send the new .pem file to its holder.
health-own-certificate-expiring = Warning: the certificate { $file } is valid only until { $time }. Ask the cluster's operator for a new one, and replace the file.
health-settings-differ = The setting { $setting } differs between the nodes
health-settings-differ-remedy = Give every node the same value or file, deploy, and restart the nodes that need it.
health-site-holds-quorum = Losing the site { $site } would stop the cluster
health-site-holds-quorum-remedy = Bring back the voters that are down, or spread the voters over three sites.
health-documents-in-one-site = Losing one site could lose the attached files, because documents.sites names fewer than two sites
health-documents-in-one-site-remedy = Replicate the document store to a second site, and list both in documents.sites.
health-reload-failed = The last reload failed, so the node still uses its previous settings
health-reload-failed-remedy = Correct the files, run `cupo config check`, and reload again.
health-change-unfinished = A change of the shared settings has not finished
health-change-unfinished-remedy = Start any node that is down, and repeat the command that began the change.
health-restart-needed = Some changed settings take effect only after a restart
health-restart-needed-remedy = Restart the node while the others are healthy.
health-task-stalled = The background task { $task } is stalled
health-task-stalled-remedy = Save the log, restart the node, and report the failure.
health-task-failing = The background task { $task } failed recently
health-task-failing-remedy = Find the error in the log of the node. The task retries by itself.
health-load-shed = Calls rejected with { $reason } in { $minutes } minutes: { $count }
health-load-shed-remedy = Spread the callers over all nodes, add CPU, or raise the limit that was reached.
health-rate-limiting = Calls rejected by rate limits in { $minutes } minutes: { $count }
health-rate-limiting-remedy = Slow the caller down, or raise its limit in the admission settings.
health-internal-errors = Calls that failed with an internal error in { $minutes } minutes: { $count }
health-internal-errors-remedy = Find the error in the log of the node, and report it.
health-cluster-absent = Prometheus reaches no node of the cluster
health-cluster-absent-remedy = Run `cupo cluster health`. If the nodes respond, check the targets of Prometheus.
health-targets-missing = Members that Prometheus does not monitor: { $count }
health-targets-missing-remedy = Compare its targets with `cupo cluster status`, and add the missing nodes.
health-checkpoint-space-low = The free disk space is only { $share } of the size of a checkpoint
health-index-lagging = The history index is { $lag } behind
health-index-lagging-remedy = Wait if the index is being built. Otherwise check the CPU, the disk and the log of the node.
health-node-loading = The node is loading a checkpoint: { $share }
health-node-loading-remedy = Wait, and do not stop another node meanwhile.
health-quorum-loading-remedy = Wait for the nodes that are loading, and do not restart them. Start any that is down.
health-data-corrupt = The node's { $part } is corrupt
health-data-corrupt-remedy = Do not restart the node. It replaces a checkpoint by itself. If this lasts, or it is the journal, replace the node.
health-checkpoint-repaired = The node found its checkpoint corrupt, and has replaced it
health-checkpoint-repaired-remedy = No data was lost, and the node can restart. Check its disk, and replace the node if this recurs.
health-store-unwritable = The node cannot write to the store of { $store }
health-store-unwritable-remedy = Check the mount, the free space and the credentials. If permission is denied, stop the node and deploy it again.
health-retention-shortened = The policy shortens { $setting }, and starts destroying data in { $left }. Without details_days, that is every name and phone
health-retention-shortened-remedy = If that is a mistake, find it with `cupo change list` and undo it before then.
health-policy-incomplete = The policy lacks the safety setting { $setting }
health-policy-incomplete-remedy = Compare `cupo policy show` with `cupo policy sample --pathways`, and add it once it is approved.
health-policy-absent = The cluster has no policy, so it books and refers nobody
health-policy-absent-remedy = Run `cupo cluster init`, which installs the default policy.
health-rule-unapproved = No physician has approved { $rule }, which already routes emergencies
health-rule-unapproved-remedy = Have a physician review it in `cupo policy show`, set `approved = true`, and run `cupo policy put`.
health-no-node-responds = No node responds: the cluster is down, or this computer cannot reach it
health-memory-full = The node uses { $share } of its memory, and may be killed
health-memory-low = The node uses { $share } of its memory, which leaves little room for checkpoints and growth
health-memory-remedy = Add memory or raise the limit, on one node at a time.
health-descriptors-low = The node uses { $share } of its file descriptors
health-descriptors-low-remedy = Raise its limit on open files, or find the client that leaves connections open.
health-wards-stale = Wards in the Mexican state { $state } that stopped reporting, so their beds are not offered: { $count }
health-wards-stale-remedy = Ask those hospitals to report their beds, or close the services that no longer exist.
health-referrals-overdue = Overdue referrals with triage level { $urgency }: { $count }
health-referrals-overdue-remedy = Call the facilities that the operations wall lists under overdue referrals.
health-messages-undelivered = Messages to patients that are overdue and still unsent: { $count }
health-messages-undelivered-remedy = Check the mail server and the SMS gateway. Meanwhile, clinics must telephone those patients.
health-provider-failing = Messages through { $provider } that failed in a row: { $count }
health-provider-failing-remedy = Run cupo message test with your own number, and read the provider's response.
health-backup-not-configured = Continuous backups are not configured
health-backup-not-configured-remedy = Add a backup section to cluster.toml before the cluster holds real data.
health-upgrade-unfinished = The cluster is still at feature level { $level }
health-upgrade-unfinished-remedy = Run `cupo cluster upgrade` once every node has the new release.
health-node-not-member = The node responds, but is not a member of the cluster
health-node-not-member-remedy = Run `cupo cluster join --node { $node } --address { $address }`. If it was removed on purpose, stop it instead.
health-node-drained = The node is drained
health-node-drained-remedy = Run `cupo cluster undrain --node { $node }` once its maintenance is over.
health-other-node-responds = a different node responds at this node's address

## The command.

health-help-about = Check every node, and show the cause and the remedy of each problem
health-help-fail-on = The lowest severity that makes the command fail; by default, warning
health-cluster-healthy = The cluster is healthy. Nodes: { $nodes }.
health-column-severity = severity
health-column-node = node
health-column-condition = condition
# Column header: what the problem is about, such as a peer, a certificate or a task.
health-column-subject = subject
health-column-cause = cause
health-column-remedy = what to do
health-severity-unspecified = unspecified
health-severity-notice = notice
health-severity-warning = warning
health-severity-critical = critical

## The operator's page.

health-link = { $count ->
    [one] { $count } system alert
   *[other] { $count } system alerts
    }
health-page-title = System health
health-page-healthy = Nothing needs attention.
health-page-node = Server { $id }

## Settings.

# Follows "allowed values:" in an error about a setting.
health-metrics-address = an IP address with a free port, such as 10.0.0.1:7601

### Continuous backups, point-in-time restores and drills.

# Follows "allowed values:" in an error about a setting.
backup-setting-to = a folder, or s3://BUCKET/PREFIX with letters, digits and - _ .
# Follows "allowed values:" in an error about a setting.
backup-setting-key = a file of 64 hexadecimal digits; create it with: (umask 077; openssl rand -hex 32 > backup.key)
# Follows "allowed values:" in an error about a setting.
backup-setting-jurisdiction = { $allowed }; store the backups in a country that jurisdictions allows
# Follows "allowed values:" in an error about a setting.
backup-setting-endpoint = the store's URL, such as https://s3.example.mx
# Follows "allowed values:" in an error about a setting.
backup-setting-region = the store's region, such as mx-central-1
# Follows "allowed values:" in an error about a setting.
backup-setting-credentials = a file that contains ACCESS_KEY_ID:SECRET_ACCESS_KEY

backup-setting-invalid = { $key } is not valid: { $problem }
backup-setting-invalid-hint = fix [backup] in cluster.toml, or the file that it names; see cluster/docs/backup.md
backup-jurisdiction-removed = { $jurisdiction } is no longer allowed: cupo settings apply removed it from jurisdictions
backup-key-invalid = { $file } must contain exactly 64 hexadecimal digits
backup-credentials-invalid = { $file } must contain one line, ACCESS_KEY_ID:SECRET_ACCESS_KEY, or JSON with AccessKeyId, SecretAccessKey and an optional SessionToken
backup-credentials-unavailable = the store's credentials cannot be obtained: { $problem }
backup-credentials-not-issued = the response from credentials_url has no access key
backup-task-path-invalid = it has no path, and { $variable } does not start with "/"; correct that variable, or give the full URL
backup-source-unknown = "{ $source }" is unknown; use file, web-identity, container or instance
backup-credentials-missing = it is empty, and credentials_source = "{ $source }" requires it
backup-source-has-no-url = credentials_source = "file" does not use it; remove it, or choose another source
backup-size-missing = the store's response does not give the object's size
backup-not-configured = continuous backups are not configured
backup-not-configured-hint = set `to` and `key` under [backup] in cluster.toml, and restart the nodes one at a time
backup-not-uploading = none of these servers is keeping the backup up to date; only the leader uploads

backup-reason-unreadable = the backups cannot be listed: { $problem }
backup-store-failed = the backup destination failed: { $problem }
backup-store-failed-hint = check that the folder or bucket exists, and its permissions and credentials; if it is lost, restore with --from and --skip-continuous
backup-listing-invalid = the response is not an S3 listing
backup-empty = { $destination } has no snapshot
backup-empty-hint = check backup.to in cluster.toml, or name another source with --from
backup-missing = the backup lacks { $object }
backup-missing-hint = check that the destination is mounted; put the object back from a copy, or restore what is left with --accept-damage; if the cluster is running, wait for the next snapshot
backup-corrupt = the backup's object { $object } was modified, truncated or renamed, or is not from cupo
backup-damage-hint = put the object back from a copy, or restore what is left with --accept-damage; if the cluster is running, delete the object and wait for the next snapshot
backup-wrong-key = the backup's object { $object } was encrypted with another key
backup-wrong-key-hint = set backup.key to the key that this backup was made with; a new key needs a new destination
backup-other-cluster = the backup's object { $object } belongs to a cluster with another name
backup-other-history = the backup's object { $object } is from an earlier cluster with the same name, from which this cluster was not restored
backup-superseded = the backup's object { $object } is from a later restore of this cluster
backup-other-cluster-hint = check name and backup.to in cluster.toml; each cluster needs its own destination
backup-newer-format = the backup's object { $object } was written by a newer version of the program
backup-local = the backup failed on this machine: { $problem }
backup-local-hint = check the free space and the permissions on this machine, and try again
backup-clock-behind = the data is later than this machine's clock
backup-clock-behind-hint = correct the clock; if it is right, restore with --at and a time before the cluster's clocks jumped
backup-restore-needs-confirmation = this machine's clock shows { $now }, days after the data; if it is wrong, correct it and restore again; if it is right, run `cupo cluster confirm-time` once the node has started
backup-nothing-that-old = there is no backup from before the requested time
backup-nothing-that-old-hint = choose a time after the oldest snapshot in cupo snapshot list --config FILE, or add an older backup with --from
backup-withdrawals-unknown = the data erasures and withdrawals (such as of consent) made after the requested time cannot be reapplied to the restored data
backup-withdrawals-unknown-hint = add a node's data directory with --from, so that its journal can be read, or choose a later time
backup-member-still-running = warning: { $address } is running but does not report its status; stop every node of the old cluster before you start the restored one
backup-history-deferred = the nodes download the old journal while they take bookings, and answer no history query until then; keep [backup] as it is, and follow the progress with cupo snapshot status
backup-roads-restored = Warning: the lost cluster had a table of road times that this node's settings lack. It is now in { $file }. Before you start the nodes, copy it to your computer, run `cupo setup { $name } --road-times FILE`, and deploy.
backup-roads-not-restored = Warning: the backup's table of road times could not be restored, so check that measured_ways names your own copy: { $problem }
backup-drill-not-compared = warning: the backup was not compared with the cluster: { $problem }
backup-drill-no-credentials = The backup was checked on its own. Comparing it with the running cluster needs an operator's or auditor's credentials.

# After a restore to an earlier time; $kind is one of the kinds of later change below.
backup-reapplied = kept in force after the restore: { $kind }: { $count }
# A kind of change that a restore to an earlier time does not undo.
backup-reapplied-erasures = erasures
# A kind of change that a restore to an earlier time does not undo.
backup-reapplied-consents = withdrawn, disputed or refused consents
# A kind of change that a restore to an earlier time does not undo.
backup-reapplied-orders = ended judicial orders
# A kind of change that a restore to an earlier time does not undo.
backup-reapplied-logins = ended logins
# A kind of change that a restore to an earlier time does not undo.
backup-reapplied-representations = ended representations
# A kind of change that a restore to an earlier time does not undo.
backup-reapplied-calendars = removed or replaced calendar subscriptions
# A kind of change that a restore to an earlier time does not undo.
backup-reapplied-credentials = changes to credentials
# A kind of change that a restore to an earlier time does not undo.
backup-reapplied-identifiers = unlinked identifiers
# A kind of change that a restore to an earlier time does not undo.
backup-reapplied-personal-data = corrections and removals of personal data
# A kind of change that a restore to an earlier time does not undo.
backup-reapplied-deaths = records of deaths

backup-help-status = Show how current the continuous backup is
backup-help-list = List the continuous backup's snapshots
backup-help-list-config = Read the backup destination directly, using this node configuration file, instead of asking the cluster
backup-help-drill = Restore the newest backup in a temporary folder, check it, and report the time taken
backup-help-drill-in = Where to create the temporary folder; by default, the system's temporary directory
backup-help-drill-skip-history = Leave out the old journal, as restore --defer-history does
backup-help-restore-defer-history = Take bookings sooner: the nodes download the old journal after they start
backup-help-restore-at = Restore the state at this time, such as 2027-01-05T09:00:00-06:00; later erasures and withdrawals stay in force
backup-help-restore-skip-continuous = Use only the sources in --from, not the continuous backup
backup-help-restore-accept-damage = Go on without the continuous backup's missing or corrupt objects

# Column header: whether this node is the one that uploads the backup.
backup-column-uploader = uploads
backup-column-snapshot-time = newest snapshot
# Column header: the backup has every change up to this time.
backup-column-complete-until = complete until
# Column header: when the snapshot was taken.
backup-column-create-time = taken
backup-column-history-deferred = history arrives later
backup-column-pending-history = history pending up to
backup-column-size = bytes
# Column header: whether the restore drill succeeded.
backup-column-passed = passed
backup-column-seconds = seconds to restore
backup-column-journal-first = journal from revision
backup-column-matches-cluster = matches the cluster
# Column header: the time of the last change that a restore to an earlier time undid.
backup-column-undone-until = changes undone until
# Column header: the later erasures and withdrawals that a restore kept in force.
backup-column-reapplied = applied again
backup-reapplied-prescriptions = handovers and cancellations of prescription lines
backup-reapplied-envelope-keys = new envelope keys
backup-reapplied-suspensions = suspensions
backup-reapplied-closures = closures of facilities, services, days and slots, absences and holidays
backup-reapplied-retention = longer retentions
backup-reapplied-admission = lost beds and capabilities, and stricter admission

### Start-up errors and notices of a server.

node-keep-data-examination = keep its data for examination and replace the node (cupo cluster replace)
node-replace-node-new-id = replace the node, with a new ID and an empty directory (cupo cluster replace)
node-copy-identity-keys-file = copy the identity_keys file from another node and restart this node
node-restart-node-report = restart the node and report the failure with its log
node-node-stopped = the node stopped: its disk failed
node-check-disk-free-space = check the disk and its free space, then restart the node
node-stopped-data = the node stopped: the data on its disk is corrupt
node-stopped-state = the node stopped: its state diverged from the majority
node-stopped-lost = the node stopped: it lost its disk and must not rejoin with the same ID
node-stopped-disk = the node stopped: its disk was rolled back to an older state
node-stopped-identity = the node stopped: its identity keys differ from those of the other nodes
node-stopped-could = the node stopped: it could not apply a committed log entry
node-keep-data-notify-cluster = keep its data and notify the cluster operators before restarting
node-stopped-critical = the node stopped: a critical task failed
node-stopped-consensus = the node stopped: the consensus task ended
node-restart-node = restart the node: no data was lost

node-cannot-use = cannot use { $directory }
node-check-permissions-use = check its permissions, or use another directory with --data
node-cannot-use-signing-key = cannot use the signing key in { $file }
node-set-signing-key-node = set signing_key in node.toml to another file with 64 hexadecimal digits; if it is not set, the node generates a key in its data directory
node-cannot-use-keys = cannot use the keys in { $file }
node-fix-file-make-readable = fix the file and make it readable only by its owner (chmod 600)
node-cannot-start-server = cannot start the server's threads
node-check-system-limits-ulimit = check the system's limits (ulimit -u)
node-cannot-use-lists-trusted = cannot use { $file }, which lists the trusted token issuers
node-fix-file = fix the file; see cluster/docs/security.md
node-cannot-use-2 = cannot use { $file }
node-fix-tls-node-file = fix [tls] in the node's file; cupo certificate generates the files and cupo certificate show inspects them
node-cannot-use-travel-times = cannot use the travel times in { $file }
node-fix-file-municipality = fix the file (from_municipality, to_municipality and seconds) or remove it from the configuration
node-another-server-using = another server is using the address: stop it, or specify another with --listen
node-specify-another-address = specify another address with --listen
node-cannot-listen = cannot listen on { $address }
node-data-belongs-another = the data belongs to another cluster
node-use-another-directory-data = use another directory with --data, or the cluster.toml that matches this data
node-data-belongs-node-not = the data belongs to node { $found }, not node { $given }
node-each-node-own-id = each node has its own ID and directory: fix the node or data setting
node-cluster-toml-differs-data = cluster.toml differs from the one the data was created with
node-use-same-cluster-toml = use the same cluster.toml on all nodes; if you changed it on purpose, stop all nodes and run on each: cupo config adopt
node-data-written-another = the data was written by another version of the program
node-use-version-wrote = use the version that wrote it
node-another-process-using = another process is using { $directory }
node-stop-other-server-use = stop the other server, or use another directory with --data
node-disk-full = the disk is full
node-free-up-space-restart = free up space and restart the node: no data was lost
node-disk-read-only = the disk is read-only
node-mount-read-write-restart = mount it read-write and restart the node
node-data-corrupt = the data is corrupt
node-must-no-longer = this node must no longer vote: rejoin it with a new ID and an empty directory (cupo cluster replace)
node-syncing-data-disk-failed = syncing data to the disk failed
node-check-disk = check the disk; if it is faulty, rejoin the node with a new ID (cupo cluster replace)
node-data-cannot-opened = the data cannot be opened
node-check-permissions-disk = check the permissions and the disk; if the error persists, rejoin the node with a new ID (cupo cluster replace)
node-data-written-newer-version = the data was written by a newer version of the program
node-start-newer-version-node = start the newer version on this node; the data was not modified
node-cannot-rejoin-cluster = the node cannot rejoin the cluster
node-keep-data-cluster = keep its data for the cluster operators, and rejoin it with a new ID (cupo cluster replace)

node-key-identity-keys-not = key { $version } in identity_keys is not the one this data was written with: every registered CURP would become a new person
node-key-missing-identity-keys = key { $version } is missing from identity_keys; people who would no longer be found by their CURP: { $people }
node-keys-curp-known-not = with these keys, the CURP of --known-curp is not registered in the data
node-set-identity-keys-lost = set identity_keys to the lost cluster's file, including its older keys; if the keys are lost, restore with --accept-other-keys
node-put-previous-key-back = put the previous key back and add the new one under another version; to replace it regardless, delete { $record }
node-identity-keys-not-match = the identity keys do not match the data
node-data-not-record-identity = this data does not record its identity keys, so the keys were not verified; check them with --known-curp

node-listens-clients-peers = node { $node } listens on { $address } for clients and on { $peers } for peers
node-warning-requests-machine = warning: requests from this machine are not authenticated and can claim any identity; to require authentication, set callers without trust_loopback
node-node-ready = node { $node } is ready; the leader is node { $leader }
node-node-stopping = node { $node } is stopping; timeout: { $seconds } s
node-stopped-2 = node { $node } has stopped

node-already-data = the node already has data; it was not modified
node-move-mv-other-pass = move it (mv { $directory } OTHER) and pass the new path with --from
node-nothing-restore-directory = there is nothing to restore in that directory
node-specify-directory-backup = specify the directory of a backup (cupo snapshot save --to) or of a node's data
node-restored-cluster-needs-new = a restored cluster needs a new incarnation number
node-set-incarnation-cluster = set incarnation = { $found } in cluster.toml, on every node
node-data-belongs-another-cluster = the data belongs to another cluster
node-leave-out-use-cluster = leave it out of --from, or use the cluster.toml of that cluster
node-backup-corrupt = the backup is corrupt
node-use-another-backup-leave = use another backup, or leave it out of --from if a node's disk survives
node-data-written-newer-version-program = the data was written by a newer version of the program
node-use-version-later = use that version or a later one
node-none-sources-contains = none of the sources contains a complete state
node-add-backup-cupo-snapshot = add a backup with --from (cupo snapshot save --to creates one)

node-most-travel-times-allowed = at most { $measured_ways_max } travel times are allowed
node-travel-time-listed-twice = the travel time from { $from } to { $to } is listed twice
node-not-number = { $heading } is `{ $text }`, not a number from { $least } to { $most }

node-warning-detail = warning: { $detail }

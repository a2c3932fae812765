### Start-up errors and notices of a server.

node-keep-data-examination = keep its data for examination and replace the node (cupo cluster replace)
node-replace-node = replace the node: new number, empty directory (cupo cluster replace)
node-copy-identity-keys-file = copy the identity_keys file of another node and start it again
node-start-again-report-fault = start it again, and report the fault with its log
node-node-stopped = the node stopped: its disk failed
node-check-disk-space-start = check the disk and its space, and start the node again
node-node-stopped-disk = the node stopped: its disk is damaged
node-node-stopped-state = the node stopped: its state is not the majority's
node-node-stopped-lost = the node stopped: it lost its disk and must not return under the same number
node-node-stopped-disk-old = the node stopped: its disk is old
node-node-stopped-identity = the node stopped: its identity keys are not the others'
node-node-stopped-could = the node stopped: it could not apply what was agreed
node-keep-data-tell-run = keep its data and tell those who run the cluster before starting again
node-node-stopped-vital = the node stopped: a vital task failed
node-node-stopped-agreement = the node stopped: agreement ended
node-start-again = start it again: nothing is lost

node-cannot-use = cannot use { $directory }
node-check-permissions-use = check its permissions, or use another directory with --data
node-cannot-use-signing-key = cannot use the signing key in { $file }
node-name-another-file-node = name another file in node.toml (signing_key), with 64 hexadecimal digits; unsaid, the node makes its key in its directory
node-cannot-use-keys = cannot use the keys of { $file }
node-correct-file-let-only = correct the file and let only its owner read it (chmod 600)
node-no-threads-server = there are no threads for the server
node-check-system-limits-ulimit = check the system's limits (ulimit -u)
node-cannot-use-says-whose = cannot use { $file }, which says whose tokens are taken
node-fix-cluster-readme = fix it; cluster/README.md explains it
node-cannot-use-2 = cannot use { $file }
node-correct-tls-node-file = correct [tls] in the node's file; cupo certificate makes the files, and cupo certificate show shows one
node-cannot-use-travel-times = cannot use the travel times in { $file }
node-fix-file-municipality = fix the file (from_municipality, to_municipality and seconds) or take it out of the configuration
node-another-server-uses = another server uses it: stop that one, or give another with --listen
node-give-another-address = give another address with --listen
node-cannot-listen = cannot listen on { $address }
node-data-another-cluster = the data are another cluster's
node-use-another-directory-data = use another directory with --data, or the cluster.toml of these data
node-data-node-not = the data are node { $found }'s, not node { $given }'s
node-each-node-own-number = each node has its own number and directory: correct node or data
node-cluster-toml-not-data = cluster.toml is not the one the data were created with
node-use-same-cluster-toml = use the same cluster.toml on all nodes; if it was changed on purpose, stop all of them and say on each: cupo config adopt
node-data-another-version = the data are of another version of the program
node-use-version-wrote = use the version that wrote them
node-another-process-uses = another process uses { $directory }
node-stop-other-server-use = stop the other server, or use another directory with --data
node-disk-full = the disk is full
node-free-space-start-again = free space and start again: nothing is lost
node-disk-takes-no-writes = the disk takes no writes
node-mount-writable-start-again = mount it writable and start again
node-data-damaged = the data are damaged
node-node-must-not-vote = this node must not vote any more: let it come back under another number with an empty directory (cupo cluster replace)
node-disk-not-confirm-written = the disk does not confirm what was written
node-check-disk = check the disk; if it is damaged, come back under another number (cupo cluster replace)
node-data-cannot-opened = the data cannot be opened
node-check-permissions-disk = check permissions and disk; if nothing helps, come back under another number (cupo cluster replace)
node-data-newer-program = the data are of a newer program
node-start-newer-program = start the newer program here: this one has changed nothing
node-node-cannot-return-cluster = the node cannot return to the cluster
node-keep-data-run-cluster = keep its data for those who run the cluster, and come back under another number (cupo cluster replace)

node-key-identity-keys-not = key { $version } in identity_keys is not the one these data were written with: every registered CURP would become a new person
node-key-missing-identity-keys = key { $version } is missing from identity_keys; people who would no longer be found by their CURP: { $people }
node-keys-curp-known-not = with these keys, the CURP of --known-curp is not registered in the data
node-set-identity-keys-lost = set identity_keys to the lost cluster's file, including its older keys; if the keys are lost, restore with --accept-other-keys
node-put-previous-key-back = put the previous key back and add the new one under another version; to replace it regardless, delete { $record }
node-identity-keys-not-match = the identity keys do not match the data
node-data-not-record-identity = these data do not record their identity keys, so the keys were not verified; check them with --known-curp

node-node-listens = node { $node } listens on { $address }; to its peers, on { $peers }
node-warning-whoever-calls = warning: whoever calls from this machine can say that they are anybody; to require a login, set callers without trust_loopback
node-node-ready = node { $node } is ready; node { $leader } leads
node-node-stopping = node { $node } is stopping; it has { $seconds } s
node-node-stopped-2 = node { $node } has stopped

node-node-data-stay-untouched = the node has data, which stay untouched
node-put-aside-mv-other = put them aside (mv { $directory } OTHER) and name them with --from
node-nothing-restore = there is nothing to restore from there
node-name-directory-copy-cupo = name the directory of a copy (cupo snapshot save --to) or of a node's data
node-restored-cluster-another = a restored cluster is another incarnation
node-set-incarnation-cluster = set incarnation = { $found } in cluster.toml, on every node
node-belongs-another-cluster = that belongs to another cluster
node-leave-out-use-cluster = leave it out of --from, or use the cluster.toml of that cluster
node-copy-damaged = the copy is damaged
node-use-another-copy-leave = use another copy, or leave it out of --from where a node's disk is left
node-newer-program-wrote = a newer program wrote it
node-use-program-later = use that program or a later one
node-no-whole-state = there is no whole state in any of it
node-add-copy-cupo-snapshot = add a copy with --from (cupo snapshot save --to makes them)

node-most-ways-read = at most { $measured_ways_max } ways are read
node-way-stands-twice = the way from { $from } to { $to } stands twice
node-not-number = { $heading } is `{ $text }`, not a number from { $least } to { $most }

node-warning-detail = warning: { $detail }

### Reloading settings and rotating identity keys.

## Errors.

settings-reason-rejected = the settings were rejected: { $problem }
settings-reason-rejected-hint = correct the settings and repeat the command
settings-reason-member-needed = every member of the cluster must be available for this change: { $problem }
# A colon and a command follow the last words.
settings-reason-member-needed-hint = start or upgrade that node, or remove it from the cluster if it is lost, and try again; to see every member
settings-reason-key-file-read-only = a node cannot store the keys: { $problem }
settings-reason-key-file-read-only-hint = copy your updated key file to every node, or into the secret that they mount, and repeat the command once the nodes have the new file
settings-reason-key-in-use = the key is still in use: { $problem }
# A colon and a command follow the last words.
settings-reason-key-in-use-hint = keep the key until affiliation feeds and registrations have moved its people to the current key, or use --force and lose the lookup of those people by CURP; to follow the progress
settings-reason-keys-outdated = this node lacks the cluster's current identity key
# A colon and a command follow the last words.
settings-reason-keys-outdated-hint = try another node; an operator can update this one by repeating cupo keys rotate; to see each node's keys
settings-reason-key-switch-pending = the nodes are switching to a new identity key
# A colon and a command follow the last words.
settings-reason-key-switch-pending-hint = try again in a few seconds; to see each node's keys

## Causes of errors.

settings-on-node = node { $node }: { $problem }
settings-no-files = this server has no configuration files
settings-unknown-step = this step needs a newer version of cupo
settings-no-response = node { $node } does not respond ({ $cause })
settings-member-changing = node { $node } is restarting or changing its settings
settings-member-not-ready = node { $node } has not caught up with a leader
settings-shared-differ = the shared settings in cluster.toml differ from those in force; change them with cupo settings apply, or put the previous file back
settings-too-few-voters = restarting a node without losing the quorum needs at least 3 voters, and the cluster has { $voters }; stop the nodes and use cupo config adopt
settings-voter-drained = restarting a node could cost the quorum while node { $node } is drained; first run cupo cluster undrain --node { $node }
settings-other-change = another change is unfinished; finish it, or undo it with cupo settings revert
# Follows "node N:".
settings-neither-side = its shared settings match neither the old nor the new ones; stop it and use cupo config adopt
settings-other-cluster = the settings `name` and `incarnation` cannot change; they are { $name } and { $incarnation }
settings-node-moved = `node`, `listen` or `data` has changed in the node's file, so it would not rejoin after a restart
settings-outside-jurisdiction = the node is in { $jurisdiction }, which `jurisdictions` would no longer allow; replace the node first
# Follows "node N:".
settings-port-unreachable = it cannot reach node { $node } with peer_port_offset { $offset }; open that port in the firewall
settings-timing-too-far = a heartbeat of { $heartbeat } ms is too slow for nodes that call an election after { $timeout } ms; use two steps, the first with the shorter heartbeat and the longer election timeouts
settings-gave-up = stopped waiting: { $problem }. The change is unfinished; repeat the command, or undo it with cupo settings revert
settings-no-keys = identity_keys is not set
settings-keys-need-tls = the keys would travel unencrypted to { $address }; use TLS
settings-key-differs = key { $version } differs from the one that the cluster holds; use the cluster's key file
settings-key-is-current = key { $version } is the current one, so the key file must keep it
settings-key-not-in-file = the file lacks key { $version }, which every node holds; use the newest key file, or finish cupo keys retire
# Follows "node N:".
settings-key-only-on-disk = its key file has a key { $version } that would be overwritten; add it to your file, or remove it there
settings-key-dependents = key { $version } is needed to read existing records (people: { $people }; case summaries: { $case_summaries })
settings-key-not-switched = node { $node } has stored key { $version } but does not use it yet
settings-cannot-write = cannot write { $file } ({ $cause })
settings-version-not-newest = --to-version must be at least { $newest }, the newest key in the file, not { $version }

## Notices.

settings-restarting = restarting node { $node }
settings-waiting = waiting: { $problem }
settings-change-possible = every node can make this change; nothing was changed
settings-change-unfinished = a change is unfinished: repeat cupo settings apply, or undo it with cupo settings revert
settings-nothing-to-revert = no change is unfinished; to undo a finished one, apply the previous file
settings-copy-file = some nodes have a cluster.toml with other values than those in force; copy the right one to them, and run cupo settings reload
settings-last-reload-failed = node { $node } rejected its last reload: { $problem }
settings-restart-needed = node { $node } needs a restart for: { $settings }
settings-key-added = key { $version } is now the current key in { $file }; back this file up, because a restore needs it
settings-key-exists = { $file } already has key { $version }, so the nodes are only brought up to date; for another key, add --to-version { $next }
settings-key-removed = key { $version } was removed from { $file }; keep { $copy } as long as older backups exist
settings-keys-differ = the nodes do not all have the same keys; repeat cupo keys rotate or cupo keys retire

## Tables.

settings-column-node = node
settings-column-state = state
settings-column-heartbeat = heartbeat ms
# Column header: the shortest election timeout.
settings-column-election-minimum = election min
# Column header: the longest election timeout.
settings-column-election-maximum = election max
settings-column-port-offset = port offset
settings-column-jurisdictions = jurisdictions
# Column header: when the node last reloaded its files.
settings-column-reloaded = reloaded
# Column header: the settings that the reload applied.
settings-column-applied = applied
settings-column-restart-needed = needs a restart
settings-column-version = version
settings-column-held-by = held by nodes
# Column header: the nodes on which this identity key is the current one.
settings-column-current-on = current on nodes
settings-column-people = people
settings-column-case-summaries = case summaries
settings-state-settled = up to date
settings-state-file-outdated = file outdated
# A node's state during a change of the shared settings.
settings-state-changed = changed
# A node's state during a change of the shared settings.
settings-state-unchanged = not changed yet
settings-state-unknown = no response

## Help.

settings-help-about = Settings of the running nodes
settings-help-status = Show each node's shared settings, and any unfinished change
settings-help-reload = Make the nodes read their files again, as SIGHUP does
settings-help-reload-node = Only this node
settings-help-apply = Change the shared settings, restarting one node at a time
settings-help-apply-file = A cluster.toml with the new values
settings-help-revert = Undo an unfinished change of the shared settings
settings-help-dry-run = Only check that the change is possible
settings-help-wait = How long to wait for each node to come back
settings-help-keys = Identity keys, which protect CURPs and patient details
settings-help-keys-status = Show which nodes hold each key, and how many people depend on it
settings-help-keys-rotate = Add a key to the file and make it current on every node
settings-help-keys-retire = Remove a key that nothing depends on from the file and the nodes
settings-help-keys-file = Your copy of the key file, which is updated
settings-help-keys-to-version = The new key's version; required if the file already has several keys
settings-help-keys-key-version = The version to remove
settings-help-keys-force = Remove the key even if people's records depend on it; those people will no longer be found by CURP

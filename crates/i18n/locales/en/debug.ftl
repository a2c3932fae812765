### Log levels and support bundles.

## Errors and notices.

# Follows the name of the invalid field.
debug-filter-invalid = is not a log filter; write a level ({ $levels }) or TARGET=LEVEL, separated by commas, as in warn,replica=debug
# Follows the name of the invalid field.
debug-duration-out-of-range = must be longer than zero and at most { $hours } hours; omit it for no limit
debug-unknown-node = there is no node { $node }; the nodes are { $known }
debug-bundle-exists = { $file } already exists; choose another name with --to
debug-bundle-written = Wrote { $file }. Nodes included: { $included } of { $total }.

## Columns.

debug-column-filter = level
# Column header: the log level in the node's configuration.
debug-column-configured = configured
# Column header: when the node returns to its configured log level.
debug-column-revert-time = reverts at
# Column header: whether the node is in the support bundle.
debug-column-included = included

## Help.

debug-help-about = Change log levels and collect support bundles
debug-help-log-level = Show or change the log level of running nodes
debug-help-filter = The new level, such as debug or replica=debug; omit it to show the current one
debug-help-for = Return to the configured level after this time; at most 24h
debug-help-reset = Return to the configured level now
debug-help-node = Only this node; can be repeated. By default, all nodes
debug-help-bundle = Collect the status, settings and recent log of each node in a zip file, without personal data or secrets
debug-help-to = The file to create; by default, cupo-debug-TIME.zip

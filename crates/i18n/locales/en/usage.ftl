### Errors in command-line arguments.

# Placeholder in the usage line of --help.
usage-options = [OPTIONS]
# Opens an option's default value in --help: "[default: 10s]".
usage-default = [default:{ " " }
usage-cannot-used = { $option } cannot be used with { $beside }
usage-option-no-effect = the option would have no effect
usage-remove-change = remove { $option } or change { $beside }
usage-dead-node-same = --dead and --node are the same node { $node }
usage-node-lost-data-also = a node that lost its data also lost the record of its votes, so its ID cannot be reused
usage-give-new-node-id = give the new node an ID that has never been used
usage-time-until-ambiguous = the time of --from or --until is ambiguous
usage-write-shown-pass-near = include the time zone as shown above, or pass --near to use that location's time zone
usage-until-not-after = --until { $until } is not after --from { $from }
usage-pass-later-until-omit = pass a later --until, or omit it to use 30 days after --from
usage-unknown-argument = unknown argument { $argument }
usage-unknown-command = unknown command { $named }
usage-command-missing = a command is missing
usage-argument-missing = { $argument } is missing
usage-conflicting-arguments = { $argument } cannot be used with { $prior }
usage-needs-value = { $argument } needs a value
usage-not-valid = { $value } is not valid for { $argument }
usage-invalid-command-syntax = invalid command syntax
usage-possible-values = possible values: { $valid }
usage-must-more = it must be { $least } or more
usage-must-between = it must be between { $least } and { $most }
usage-expected-non-negative = expected a whole number, 0 or more
usage-too-large = it is too large
usage-expected-ip-address-port = expected an IP address and a port, like 127.0.0.1:7401
usage-mean-text = did you mean { $text }?
usage-command-accepts = { $command } accepts { $arguments }; add --help for details
usage-add-help-command-see = add --help to the command to see its usage

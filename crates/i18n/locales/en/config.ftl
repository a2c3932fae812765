### Errors in configuration files.

# Follows "allowed values:" in an error about a setting.
config-expected-jurisdictions = a list of upper-case ISO 3166-1 country codes, sorted and without duplicates, such as ["MX"]
# Follows "allowed values:" in an error about a setting.
config-node-1-each-once = node IDs of 1 or more, without duplicates
config-site-name = 1 to { $most } lower-case letters, digits and hyphens, such as cdmx
config-site-missing = a site for node { $node } too, because other members have one
config-leader-site = empty, or the site of a member ({ $sites })
# Follows "allowed values:" in an error about a setting.
config-expected-reachable-address = an address at which the other nodes can reach this member

config-cannot-read = cannot read { $file }
config-cannot-read-remedy = check the path and its permissions; the folder cluster/three has an example
config-syntax-error = { $file } has a syntax error
config-syntax-error-remedy = fix the file; it is TOML, and the folder cluster/three has an example
config-unknown-key = unknown key { $key } ({ $origin })
config-unknown-variable = unknown variable { $name }
config-invalid-value = { $key } ({ $origin }) does not accept { $found }
config-expected = expected { $expected }
config-value-not-allowed = { $key } cannot be { $value }
config-allowed-values = allowed values: { $bound }
config-rejected-because-misspelt = unknown names are rejected so that a misspelt setting is not silently ignored
config-mean-nearest = did you mean { $nearest }?
config-jurisdiction-forbidden = a node in { $here } must not store this cluster's data
config-allowed-jurisdictions = cluster.toml allows only { $allowed }
config-jurisdiction-remedy = move the node to one of these jurisdictions and set it in node.toml (jurisdiction)
config-address-conflict = nodes { $one } and { $other } both need the address { $address }
config-address-conflict-cause = each node listens for clients on its port, and for peers on that port plus peer_port_offset
config-address-conflict-remedy = give each node its own ports
config-listen-mismatch = node { $node } is set to listen on { $listen }, but its address in cluster.toml is { $member }
config-listen-mismatch-cause = other nodes connect to the address in cluster.toml
config-listen-mismatch-remedy = set listen to this node's address in cluster.toml
config-not-loopback-address = { $address } is not a loopback address
config-unprotected-listener = { $missing } is not set: anyone on another machine could read and book
config-set-node-file-cluster = set { $missing } in the node's file, as cupo setup does, or use 127.0.0.1
config-invalid-value-remedy = fix the value; cupo config check shows where each one comes from

# Follows "allowed values:" in an error about a setting.
config-file-pem = the path of a PEM file
# Follows "allowed values:" in an error about a setting.
config-directory = a directory

config-web-file-unusable = the web UI cannot use { $file }
config-web-file-remedy = fix the file; see crates/cupo/docs/guides/web-ui.md
config-invalid-colour = colour must be a dark colour like #1f3a4d, with a contrast of 5 or more with white
config-invalid-logo = logo must be an SVG of at most { $logo_bytes_max } bytes

config-invalid-language-tag = tag must be a BCP 47 code like nah, other than es or en, and name must not be empty
config-invalid-month-names = the month names must be twelve words separated by spaces; if a name has several words, join them with hyphens
config-unknown-message-variable = the message { $id } has no variable ${ $name }
config-translation-not-fluent = a translation must be a Fluent file whose name ends in .ftl; the changelog says how to convert one in TOML
config-invalid-fluent-line = line { $line } is not valid Fluent
config-message-defined-twice = the message { $id } is defined twice

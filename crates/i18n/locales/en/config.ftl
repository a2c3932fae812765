### Errors in configuration files.

# Follows "allowed values:" in an error about a setting.
config-mx-iso-3166 = a list of upper-case ISO 3166-1 country codes, sorted and without duplicates, such as ["MX"]
# Follows "allowed values:" in an error about a setting.
config-node-1-each-once = node IDs of 1 or more, without duplicates
config-site-name = 1 to { $most } lower-case letters, digits and hyphens, such as cdmx
config-site-missing = a site for node { $node } too, because other members have one
config-leader-site = empty, or the site of a member ({ $sites })
# Follows "allowed values:" in an error about a setting.
config-address-other-nodes-reach = an address at which the other nodes can reach this member

config-cannot-read = cannot read { $file }
config-check-path-permissions = check the path and its permissions; the folder cluster/three has an example
config-syntax-error = { $file } has a syntax error
config-fix-file = fix the file; it is TOML, and the folder cluster/three has an example
config-unknown-key = unknown key { $key } ({ $origin })
config-unknown-variable = unknown variable { $name }
config-not-accept = { $key } ({ $origin }) does not accept { $found }
config-expected = expected { $expected }
config-key-cannot-value = { $key } cannot be { $value }
config-allowed-values = allowed values: { $bound }
config-rejected-because-misspelt = unknown names are rejected so that a misspelt setting is not silently ignored
config-mean-nearest = did you mean { $nearest }?
config-node-must-not-store = a node in { $here } must not store this cluster's data
config-cluster-toml-allows-only = cluster.toml allows only { $allowed }
config-move-node-jurisdictions = move the node to one of these jurisdictions and set it in node.toml (jurisdiction)
config-nodes-both-need-address = nodes { $one } and { $other } both need the address { $address }
config-each-node-listens-clients = each node listens for clients on its port, and for peers on that port plus peer_port_offset
config-give-each-node-own = give each node its own ports
config-node-listen-not = node { $node } is set to listen on { $listen }, but its address in cluster.toml is { $member }
config-other-nodes-connect = other nodes connect to the address in cluster.toml
config-set-listen-node-address = set listen to this node's address in cluster.toml
config-not-loopback-address = { $address } is not a loopback address
config-not-set = { $missing } is not set: anyone on another machine could read and book
config-set-node-file-cluster = set { $missing } in the node's file, as cupo setup does, or use 127.0.0.1
config-fix-value = fix the value; cupo config check shows where each one comes from

# Follows "allowed values:" in an error about a setting.
config-file-pem = the path of a PEM file
# Follows "allowed values:" in an error about a setting.
config-directory = a directory

config-web-ui-cannot-use = the web UI cannot use { $file }
config-fix-see-crates = fix the file; see crates/cupo/docs/guides/web-ui.md
config-colour-must-dark-like = colour must be a dark colour like #1f3a4d, with a contrast of 5 or more with white
config-logo-must-svg-most = logo must be an SVG of at most { $logo_bytes_max } bytes

config-tag-must-bcp-47 = tag must be a BCP 47 code like nah, other than es or en, and name must not be empty
config-translation-empty-different = the translation of “{ $text }” is empty, or has a different number of { "{" }{ "}" } placeholders
config-months-must-twelve-words = the month names must be twelve words separated by spaces; if a name has several words, join them with hyphens
config-message-no-variable = the message { $id } has no variable ${ $name }
config-line-not-valid-fluent = line { $line } is not valid Fluent
config-message-defined-twice = the message { $id } is defined twice

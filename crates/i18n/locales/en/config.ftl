### Errors in configuration files.

config-mx-iso-3166 = ["MX", …]: ISO 3166-1, A-Z, in order, each once
config-node-1-each-once = node ≥ 1, each once
config-address-others-reach = the address by which others reach it

config-cannot-read = cannot read { $file }
config-check-path-permissions = check the path and its permissions; cluster/three has an example
config-syntax-error = { $file } has a syntax error
config-correct-file = correct the file; it is TOML, and cluster/three has an example
config-unknown-key = unknown key { $key } ({ $origin })
config-unknown-variable = unknown variable { $name }
config-not-take = { $key } ({ $origin }) does not take { $found }
config-expected = { $expected } was expected
config-key-cannot-value = { $key } cannot be { $value }
config-takes-bound = it takes { $bound }
config-misspelt-no-effect-refused = a misspelt one would have no effect, so it is refused
config-mean-nearest = did you mean { $nearest }?
config-node-must-not-keep = a node in { $here } must not keep this cluster's data
config-cluster-toml-allows-only = cluster.toml allows only { $allowed }
config-move-node-jurisdictions = move the node to one of these jurisdictions and set it in node.toml (jurisdiction)
config-nodes-both-need-address = nodes { $one } and { $other } both need the address { $address }
config-each-node-listens-port = each node listens on its port and, to its peers, on that plus peer_port_offset
config-give-each-ports-own = give each of them ports of its own
config-node-listen-not = node { $node } would listen on { $listen }, not on { $member }
config-others-look-where-cluster = the others look for it where cluster.toml says
config-make-listen-equal-node = make listen equal to this node's address in cluster.toml
config-not-loopback-address = { $address } is not a loopback address
config-missing-another-machine = { $missing } is missing: from another machine, anybody could read and book
config-set-node-file-cluster = set { $missing } in the node's file, as in cluster/machines, or use 127.0.0.1
config-correct-value = correct the value; cupo config check shows where each one comes from

config-file-pem = a file (PEM)
config-directory = a directory

config-pages-cannot-use = the pages cannot use { $file }
config-fix-see-crates = fix it; see crates/pages/README.md
config-colour-written-1f3a4d-dark = colour is written #1f3a4d, and is dark: a contrast of 5 or more with white
config-logo-svg-most-bytes = logo is an SVG of at most { $logo_bytes_max } bytes

config-tag-bcp-47-code = tag is a BCP 47 code like nah, not es or en, and name is not empty
config-translation-empty-other = the translation of “{ $text }” is empty, or has other { "{" }{ "}" }
config-months-twelve-words = the months are twelve words; join those of one month by a hyphen
config-message-no-variable = the message { $id } has no variable ${ $name }
config-line-not-valid-fluent = line { $line } is not valid Fluent
config-message-defined-twice = the message { $id } is defined twice

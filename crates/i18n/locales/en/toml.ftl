### Web UI:  pages.

toml-position = TOML parse error at line { $line }, column { $column }
toml-invalid-type = invalid type: { $found }, expected { $expected }
toml-invalid-value = invalid value: { $found }, expected { $expected }
toml-unknown-variant = unknown variant `{ $name }`, expected { $known }
toml-unknown-field = unknown field `{ $name }`, expected { $known }
toml-missing-field = missing field `{ $name }`
toml-either = { $first } or { $second }
toml-one-of = one of { $names }
toml-expected-integer = an integer
toml-expected-boolean = a boolean
toml-expected-string = a string
toml-expected-sequence = a sequence
toml-expected-array = an array
toml-expected-map = a map
toml-expected-unsigned = an unsigned { $bits } bit integer
toml-expected-unsigned-up-to = an unsigned { $bits } bit or less integer
toml-found-boolean = boolean `{ $value }`
toml-found-integer = integer `{ $value }`
toml-found-float = floating point `{ $value }`
toml-found-string = string { $value }
toml-found-sequence = sequence
toml-found-map = map

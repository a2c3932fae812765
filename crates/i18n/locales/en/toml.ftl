### Errors of the TOML parser.

toml-position = TOML parse error at line { $line }, column { $column }
toml-invalid-type = invalid type: { $found }, expected { $expected }
toml-invalid-value = invalid value: { $found }, expected { $expected }
toml-unknown-variant = unknown variant `{ $name }`, expected { $known }
toml-unknown-field = unknown field `{ $name }`, expected { $known }
toml-missing-field = missing field `{ $name }`
# Follows "expected" in an error about a TOML value.
toml-either = { $first } or { $second }
# Follows "expected" in an error about a TOML value.
toml-one-of = one of { $names }
# Follows "expected" in an error about a TOML value.
toml-expected-integer = an integer
# Follows "expected" in an error about a TOML value.
toml-expected-boolean = a boolean
# Follows "expected" in an error about a TOML value.
toml-expected-string = a string
# Follows "expected" in an error about a TOML value.
toml-expected-sequence = a sequence
# Follows "expected" in an error about a TOML value.
toml-expected-array = an array
# Follows "expected" in an error about a TOML value.
toml-expected-map = a map
# Follows "expected" in an error about a TOML value.
toml-expected-unsigned = an unsigned { $bits } bit integer
# Follows "expected" in an error about a TOML value.
toml-expected-unsigned-up-to = an unsigned { $bits } bit or less integer
# The value that was found; follows "invalid type:" or "invalid value:".
toml-found-boolean = boolean `{ $value }`
# The value that was found; follows "invalid type:" or "invalid value:".
toml-found-integer = integer `{ $value }`
# The value that was found; follows "invalid type:" or "invalid value:".
toml-found-float = floating point `{ $value }`
# The value that was found; follows "invalid type:" or "invalid value:".
toml-found-string = string { $value }
# The value that was found; follows "invalid type:" or "invalid value:".
toml-found-sequence = sequence
# The value that was found; follows "invalid type:" or "invalid value:".
toml-found-map = map

### Errors of the TOML parser.

toml-position = error de TOML en la línea { $line }, columna { $column }
toml-invalid-type = tipo no válido: { $found }, se esperaba { $expected }
toml-invalid-value = valor no válido: { $found }, se esperaba { $expected }
toml-unknown-variant = valor desconocido `{ $name }`, se esperaba { $known }
toml-unknown-field = clave desconocida `{ $name }`, se esperaba { $known }
toml-missing-field = falta la clave `{ $name }`
toml-either = { $first } o { $second }
toml-one-of = uno de { $names }
toml-expected-integer = un número entero
toml-expected-boolean = true o false
toml-expected-string = un texto
toml-expected-sequence = una lista
toml-expected-array = una lista
toml-expected-map = una tabla
toml-expected-unsigned = un entero de { $bits } bits, 0 o mayor
toml-expected-unsigned-up-to = un entero de hasta { $bits } bits, 0 o mayor
toml-found-boolean = el valor `{ $value }`
toml-found-integer = el número `{ $value }`
toml-found-float = el número `{ $value }`
toml-found-string = el texto { $value }
toml-found-sequence = una lista
toml-found-map = una tabla

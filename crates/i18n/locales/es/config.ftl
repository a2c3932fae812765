### Errors in configuration files.

config-expected-jurisdictions = una lista de códigos de país ISO 3166-1 en mayúsculas, en orden alfabético y sin repetir, como ["MX"]
config-node-1-each-once = ID de nodo de 1 en adelante, sin repetir
config-site-name = de 1 a { $most } letras minúsculas, dígitos y guiones, como cdmx
config-site-missing = un sitio también para el nodo { $node }, porque otros miembros tienen uno
config-leader-site = vacío o el sitio de un miembro ({ $sites })
config-expected-reachable-address = una dirección en la que los demás nodos puedan contactar a este miembro

config-cannot-read = no se puede leer { $file }
config-cannot-read-remedy = revisa la ruta y los permisos; la carpeta cluster/three tiene un ejemplo
config-syntax-error = { $file } tiene un error de sintaxis
config-syntax-error-remedy = corrige el archivo; es TOML, y la carpeta cluster/three tiene un ejemplo
config-unknown-key = clave desconocida: { $key } ({ $origin })
config-unknown-variable = variable desconocida: { $name }
config-invalid-value = { $key } ({ $origin }) no admite { $found }
config-expected = se esperaba { $expected }
config-value-not-allowed = { $key } no puede ser { $value }
config-allowed-values = valores permitidos: { $bound }
config-rejected-because-misspelt = los nombres desconocidos se rechazan para que un ajuste mal escrito no pase inadvertido
config-mean-nearest = ¿quisiste decir { $nearest }?
config-jurisdiction-forbidden = un nodo en { $here } no puede guardar los datos de este clúster
config-allowed-jurisdictions = cluster.toml solo admite { $allowed }
config-jurisdiction-remedy = lleva el nodo a una de esas jurisdicciones e indícala en node.toml (jurisdiction)
config-address-conflict = los nodos { $one } y { $other } necesitan la misma dirección { $address }
config-address-conflict-cause = cada nodo escucha a los clientes en su puerto y a los demás nodos en ese puerto más peer_port_offset
config-address-conflict-remedy = asigna puertos distintos a cada nodo
config-listen-mismatch = el nodo { $node } está configurado para escuchar en { $listen }, pero su dirección en cluster.toml es { $member }
config-listen-mismatch-cause = los demás nodos se conectan a la dirección indicada en cluster.toml
config-listen-mismatch-remedy = usa en listen la misma dirección que tiene este nodo en cluster.toml
config-not-loopback-address = { $address } no es una dirección de loopback
config-unprotected-listener = falta { $missing }: desde otra máquina, cualquiera podría leer y reservar
config-set-node-file-cluster = indica { $missing } en el archivo del nodo, como lo hace cupo setup, o usa 127.0.0.1
config-invalid-value-remedy = corrige el valor; cupo config check muestra el origen de cada uno

config-file-pem = la ruta de un archivo PEM
config-directory = un directorio

config-web-file-unusable = la interfaz web no puede usar { $file }
config-web-file-remedy = corrige el archivo; consulta crates/cupo/docs/guides/web-ui.md
config-invalid-colour = colour debe ser un color oscuro como #1f3a4d, con un contraste de 5 o más con el blanco
config-invalid-logo = logo debe ser un SVG de hasta { $logo_bytes_max } bytes

config-invalid-language-tag = tag debe ser un código BCP 47 como nah, distinto de es y en, y name no puede estar vacío
config-invalid-month-names = los nombres de los meses deben ser doce palabras separadas por espacios; si un nombre tiene varias palabras, únelas con guiones
config-unknown-message-variable = el mensaje { $id } no tiene la variable ${ $name }
config-translation-not-fluent = una traducción debe ser un archivo Fluent cuyo nombre termine en .ftl; el registro de cambios explica cómo convertir una en TOML
config-invalid-fluent-line = la línea { $line } no es Fluent válido
config-message-defined-twice = el mensaje { $id } aparece dos veces

### Errors in configuration files.

config-mx-iso-3166 = una lista de códigos de país ISO 3166-1 en mayúsculas, en orden alfabético y sin repetir, como ["MX"]
config-node-1-each-once = ID de nodo de 1 en adelante, sin repetir
config-site-name = de 1 a { $most } letras minúsculas, dígitos y guiones, como cdmx
config-site-missing = un sitio también para el nodo { $node }, porque otros miembros tienen uno
config-leader-site = vacío o el sitio de un miembro ({ $sites })
config-address-other-nodes-reach = una dirección en la que los demás nodos puedan contactar a este miembro

config-cannot-read = no se puede leer { $file }
config-check-path-permissions = revisa la ruta y los permisos; la carpeta cluster/three tiene un ejemplo
config-syntax-error = { $file } tiene un error de sintaxis
config-fix-file = corrige el archivo; es TOML, y la carpeta cluster/three tiene un ejemplo
config-unknown-key = clave desconocida: { $key } ({ $origin })
config-unknown-variable = variable desconocida: { $name }
config-not-accept = { $key } ({ $origin }) no admite { $found }
config-expected = se esperaba { $expected }
config-key-cannot-value = { $key } no puede ser { $value }
config-allowed-values = valores permitidos: { $bound }
config-rejected-because-misspelt = los nombres desconocidos se rechazan para que un ajuste mal escrito no pase inadvertido
config-mean-nearest = ¿quisiste decir { $nearest }?
config-node-must-not-store = un nodo en { $here } no puede guardar los datos de este clúster
config-cluster-toml-allows-only = cluster.toml solo admite { $allowed }
config-move-node-jurisdictions = lleva el nodo a una de esas jurisdicciones e indícala en node.toml (jurisdiction)
config-nodes-both-need-address = los nodos { $one } y { $other } necesitan la misma dirección { $address }
config-each-node-listens-clients = cada nodo escucha a los clientes en su puerto y a los demás nodos en ese puerto más peer_port_offset
config-give-each-node-own = asigna puertos distintos a cada nodo
config-node-listen-not = el nodo { $node } está configurado para escuchar en { $listen }, pero su dirección en cluster.toml es { $member }
config-other-nodes-connect = los demás nodos se conectan a la dirección indicada en cluster.toml
config-set-listen-node-address = usa en listen la misma dirección que tiene este nodo en cluster.toml
config-not-loopback-address = { $address } no es una dirección de loopback
config-not-set = falta { $missing }: desde otra máquina, cualquiera podría leer y reservar
config-set-node-file-cluster = indica { $missing } en el archivo del nodo, como lo hace cupo setup, o usa 127.0.0.1
config-fix-value = corrige el valor; cupo config check muestra el origen de cada uno

config-file-pem = la ruta de un archivo PEM
config-directory = un directorio

config-web-ui-cannot-use = la interfaz web no puede usar { $file }
config-fix-see-crates = corrige el archivo; consulta crates/cupo/docs/guides/web-ui.md
config-colour-must-dark-like = colour debe ser un color oscuro como #1f3a4d, con un contraste de 5 o más con el blanco
config-logo-must-svg-most = logo debe ser un SVG de hasta { $logo_bytes_max } bytes

config-tag-must-bcp-47 = tag debe ser un código BCP 47 como nah, distinto de es y en, y name no puede estar vacío
config-translation-empty-different = la traducción de «{ $text }» está vacía o no tiene el mismo número de marcadores { "{" }{ "}" }
config-months-must-twelve-words = los nombres de los meses deben ser doce palabras separadas por espacios; si un nombre tiene varias palabras, únelas con guiones
config-message-no-variable = el mensaje { $id } no tiene la variable ${ $name }
config-line-not-valid-fluent = la línea { $line } no es Fluent válido
config-message-defined-twice = el mensaje { $id } aparece dos veces

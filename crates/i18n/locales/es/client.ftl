### Errors in reaching a cluster.

client-service-closed = ese servicio ya existe y está cerrado; para reabrirlo: { $reopen }
client-ward-already-exists = esa sala ya existe; usa otra clave, o cambia su número de camas: { $confirm }

client-no-response = no responde
client-names-no-server = { $setting } no indica ningún servidor
client-invalid-address = { $address } no es una dirección válida
client-login-token-malformed = el token de la sesión tiene un formato incorrecto
client-token-withheld = no se enviará el token de sesión a { $address }
client-connection-not-encrypted = la conexión no está cifrada y el token podría ser interceptado
client-token-withheld-remedy = usa un servidor de esta máquina, o cierra la sesión: cupo logout
client-incomplete-response = a la respuesta le falta { $what }
client-incompatible-versions = las versiones del servidor y de este programa no son compatibles
client-compare-cupo-version-both = compara la salida de `cupo version` en esta máquina y en el servidor
client-sign-in-again = inicia sesión de nuevo: cupo login
client-cannot-use-file = no se pudo usar el archivo { $file }
client-unusable-file-remedy = corrige el problema indicado; cupo certificate --help explica cómo crear los archivos
client-no-server-remedy = indica --cluster HOST:PUERTO,… o --cluster cluster.toml, o define CUPO_CLUSTER
client-no-server-responding = ningún servidor responde
client-unreachable-remedy = avisa al operador del clúster, o indica los servidores con --cluster; desde otra máquina también se necesita --authority
client-tls-failed = no se pudo establecer una conexión segura con { $address }
client-tls-failed-remedy = revisa --certificate y --authority con cupo certificate show; el operador del clúster puede emitir otro certificado
client-renew-certificate = revisa la fecha de este equipo; el operador renueva los certificados de los nodos y el suyo con cupo setup NOMBRE --renew, y los demás con cupo certificate
client-timed-out = no hubo respuesta en { $timeout }
client-read-timed-out = { $address } no respondió a tiempo; la consulta no modifica nada
client-timed-out-remedy = repite el comando con un --timeout mayor o con otros servidores en --cluster
client-future-revision = la revisión { $revision } aún no existe
client-newest-revision = los servidores que responden están en la revisión { $newest }
client-resume-remedy = revisa el estado con cupo cluster status y repite el comando: continúa donde se quedó
client-unknown-outcome-remedy = repite el mismo comando con --request-id { $request }: no se aplicará dos veces. Para consultar una reserva o referencia sin hacerla, pasa ese ID a `cupo booking resolve`
client-write-timed-out = { $address } no respondió a tiempo; no se sabe si el cambio se aplicó
client-cluster-no-quorum = el clúster no tiene quórum: no se sabe si el cambio se aplicó

client-connection-refused = conexión rechazada
client-connection-lost = se perdió la conexión: { $message }
client-response-timed-out = no respondió a tiempo

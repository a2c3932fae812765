### Errors in reaching a cluster.

client-service-already-exists = ese servicio ya existe y está cerrado: { $reopen }
client-ward-already-exists = esa sala ya existe; usa otra clave, o cambia sus camas: { $confirm }

client-not-answer = no responde
client-names-no-server = { $setting } no indica ningún servidor
client-not-address = { $address } no es una dirección válida
client-token-login-damaged = el token de la sesión tiene un formato incorrecto
client-login-not-sent = no se enviará el token de sesión a { $address }
client-connection-not-encrypted = la conexión no está cifrada y el token podría ser interceptado
client-use-server-machine-sign = usa un servidor de esta máquina, o cierra la sesión: cupo logout
client-answer-misses = a la respuesta le falta { $what }
client-server-program-speak = las versiones del servidor y de este programa no son compatibles
client-compare-cupo-version-both = compara `cupo version` en ambos lados
client-sign-again = inicia sesión de nuevo: cupo login
client-not-done = no se pudo usar el archivo { $file }
client-correct-said = corrige el problema indicado; cupo certificate --help explica cómo crear los archivos
client-say-cluster-host-port = indica --cluster HOST:PUERTO,… o --cluster cluster.toml, o define CUPO_CLUSTER
client-no-server-answers = ningún servidor responde
client-tell-run-cluster-say = avisa al operador del clúster, o indica los servidores con --cluster; desde otra máquina también se necesita --authority
client-no-secured-connection = no se pudo establecer una conexión segura con { $address }
client-check-certificate-authority = revisa --certificate y --authority con cupo certificate show; el operador del clúster puede emitir otro certificado
client-no-answer-within = no hubo respuesta en { $timeout }
client-not-answer-time = { $address } no respondió a tiempo; la consulta no modifica nada
client-repeat-command-more = repite el comando con un --timeout mayor o con otros servidores en --cluster
client-revision-not-happened = la revisión { $revision } aún no existe
client-servers-answer = los servidores que responden están en la revisión { $newest }
client-see-done-cupo-cluster = revisa el estado con cupo cluster status y repite el comando: continúa donde se quedó
client-repeat-command-request-id = repite el mismo comando con --request-id { $request }: no se aplicará dos veces
client-not-answer-time-whether = { $address } no respondió a tiempo; no se sabe si el cambio se aplicó
client-cluster-no-majority = el clúster no tiene quórum: no se sabe si el cambio se aplicó

client-nobody-listens = conexión rechazada
client-connection-lost = se perdió la conexión: { $message }
client-not-answer-time-2 = no respondió a tiempo

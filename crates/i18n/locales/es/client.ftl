### Errors in reaching a cluster.

client-service-already-exists = ese servicio ya existe y está cerrado: { $reopen }
client-ward-already-exists = esa sala ya existe; usa otra clave, o cambia sus camas: { $confirm }

client-not-answer = no contesta
client-names-no-server = { $setting } no nombra ningún servidor
client-not-address = { $address } no es una dirección
client-token-login-damaged = el token de la sesión está dañado
client-login-not-sent = no mando la sesión a { $address }
client-connection-not-encrypted = la conexión no está cifrada, y en el camino podrían copiarla
client-use-server-machine-sign = usa un servidor de esta máquina, o cierra la sesión: cupo logout
client-answer-misses = a la respuesta le falta { $what }
client-server-program-speak = el servidor y este programa hablan versiones que no concuerdan
client-compare-cupo-version-both = compara `cupo version` en ambos lados
client-sign-again = inicia sesión de nuevo: cupo login
client-not-done = no se hizo: { $file }
client-correct-said = corrige lo que se dice; cupo certificate --help muestra cómo se hacen los archivos
client-say-cluster-host-port = di --cluster HOST:PUERTO,… o --cluster cluster.toml, o pon CUPO_CLUSTER
client-no-server-answers = ningún servidor responde
client-tell-run-cluster-say = avisa a quien opera el clúster, o di dónde están los servidores con --cluster; desde otra máquina hace falta también --authority
client-no-secured-connection = no hay conexión segura con { $address }
client-check-certificate-authority = revisa --certificate y --authority con cupo certificate show; quien opera el clúster expide otro certificado
client-no-answer-within = no hubo respuesta en { $timeout }
client-not-answer-time = { $address } no contestó a tiempo; la pregunta no cambia nada
client-repeat-command-more = repite el comando, con más --timeout o con otros servidores en --cluster
client-revision-not-happened = la revisión { $revision } no ha ocurrido
client-servers-answer = los servidores que contestan van en la { $newest }
client-see-done-cupo-cluster = mira qué se hizo con cupo cluster status y repite el comando: sigue donde quedó
client-repeat-command-request-id = repite el mismo comando con --request-id { $request }: no se hará dos veces
client-not-answer-time-whether = { $address } no contestó a tiempo; no se sabe si se hizo
client-cluster-no-majority = el clúster no tiene mayoría: no se sabe si se hizo

client-nobody-listens = nadie escucha ahí
client-connection-lost = se perdió la conexión: { $message }
client-not-answer-time-2 = no contestó a tiempo

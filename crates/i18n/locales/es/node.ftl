### Start-up errors and notices of a server.

node-keep-data-examination = guarda sus datos para examinarlos y reemplaza el nodo (cupo cluster replace)
node-replace-node = reemplaza el nodo: número nuevo, directorio vacío (cupo cluster replace)
node-copy-identity-keys-file = copia el archivo identity_keys de otro nodo y vuelve a ponerlo en marcha
node-start-again-report-fault = vuelve a ponerlo en marcha y reporta la falla con su registro
node-node-stopped = el nodo se detuvo: el disco falló
node-check-disk-space-start = revisa el disco y su espacio, y vuelve a ponerlo en marcha
node-node-stopped-disk = el nodo se detuvo: su disco está dañado
node-node-stopped-state = el nodo se detuvo: su estado no es el de la mayoría
node-node-stopped-lost = el nodo se detuvo: perdió su disco y no debe volver con el mismo número
node-node-stopped-disk-old = el nodo se detuvo: su disco es una copia vieja
node-node-stopped-identity = el nodo se detuvo: sus llaves de identidad no son las de los demás
node-node-stopped-could = el nodo se detuvo: no pudo aplicar lo acordado
node-keep-data-tell-run = guarda sus datos y avisa a quien opera el clúster antes de reiniciar
node-node-stopped-vital = el nodo se detuvo: falló una tarea esencial
node-node-stopped-agreement = el nodo se detuvo: el acuerdo terminó
node-start-again = vuelve a ponerlo en marcha: nada se perdió

node-cannot-use = no puedo usar { $directory }
node-check-permissions-use = revisa sus permisos, o usa otro directorio con --data
node-cannot-use-signing-key = no puedo usar la clave de firma en { $file }
node-name-another-file-node = indica otro archivo en node.toml (signing_key), con 64 dígitos hexadecimales; sin decirlo, el nodo hace su clave en su directorio
node-cannot-use-keys = no puedo usar las llaves de { $file }
node-correct-file-let-only = corrige el archivo y deja que solo lo lea su dueño (chmod 600)
node-no-threads-server = no hay hilos para el servidor
node-check-system-limits-ulimit = revisa los límites del sistema (ulimit -u)
node-cannot-use-says-whose = no puedo usar { $file }, que dice de quién se aceptan tokens
node-fix-cluster-readme = corrige el archivo; cluster/README.md lo explica
node-cannot-use-2 = no puedo usar { $file }
node-correct-tls-node-file = corrige [tls] en el archivo del nodo; cupo certificate hace los archivos, y cupo certificate show muestra uno
node-cannot-use-travel-times = no puedo usar los tiempos de traslado de { $file }
node-fix-file-municipality = corrige el archivo (from_municipality, to_municipality y seconds) o quítalo de la configuración
node-another-server-uses = la usa otro servidor: detenlo, o indica otra con --listen
node-give-another-address = indica otra dirección con --listen
node-cannot-listen = no puedo escuchar en { $address }
node-data-another-cluster = los datos son de otro clúster
node-use-another-directory-data = usa otro directorio con --data, o el cluster.toml de esos datos
node-data-node-not = los datos son del nodo { $found }, no del { $given }
node-each-node-own-number = cada nodo tiene su número y su directorio: corrige node o data
node-cluster-toml-not-data = cluster.toml no es el mismo con que se crearon los datos
node-use-same-cluster-toml = usa el mismo cluster.toml en todos los nodos; si lo cambiaste a propósito, detenlos todos y di en cada uno: cupo config adopt
node-data-another-version = los datos son de otra versión del programa
node-use-version-wrote = usa la versión que los escribió
node-another-process-uses = otro proceso usa { $directory }
node-stop-other-server-use = detén el otro servidor, o usa otro directorio con --data
node-disk-full = el disco está lleno
node-free-space-start-again = libera espacio y arráncalo de nuevo: nada se perdió
node-disk-takes-no-writes = el disco no admite escrituras
node-mount-writable-start-again = móntalo para escribir y vuelve a empezar
node-data-damaged = los datos están dañados
node-node-must-not-vote = este nodo ya no puede votar: vuelve con otro número y un directorio vacío (cupo cluster replace)
node-disk-not-confirm-written = el disco no confirma lo escrito
node-check-disk = revisa el disco; si está dañado, vuelve con otro número (cupo cluster replace)
node-data-cannot-opened = los datos no se dejan abrir
node-check-permissions-disk = revisa permisos y disco; si no hay remedio, vuelve con otro número (cupo cluster replace)
node-data-newer-program = los datos son de un programa más nuevo
node-start-newer-program = inicia aquí el programa nuevo: este no ha cambiado nada
node-node-cannot-return-cluster = el nodo no puede volver al clúster
node-keep-data-run-cluster = guarda sus datos para quien opera y vuelve con otro número (cupo cluster replace)

node-key-identity-keys-not = la llave { $version } de identity_keys no es la que se usó con estos datos: cada CURP registrada se convertiría en otra persona
node-key-missing-identity-keys = falta la llave { $version } en identity_keys; personas que ya no se encontrarían por su CURP: { $people }
node-keys-curp-known-not = con estas llaves, la CURP de --known-curp no está registrada en los datos
node-set-identity-keys-lost = indica en identity_keys el archivo del clúster perdido, con sus llaves anteriores; si las llaves se perdieron, restaura con --accept-other-keys
node-put-previous-key-back = vuelve a poner la llave anterior y agrega la nueva con otra versión; para sustituirla de todos modos, borra { $record }
node-identity-keys-not-match = las llaves de identidad no corresponden a los datos
node-data-not-record-identity = estos datos no registran sus llaves de identidad, así que no se comprobaron; compruébalas con --known-curp

node-node-listens = el nodo { $node } escucha en { $address }; a sus pares, en { $peers }
node-warning-whoever-calls = aviso: quien llame desde esta máquina puede decir que es cualquiera; para exigir acceso, indica callers sin trust_loopback
node-node-ready = el nodo { $node } está listo; dirige el nodo { $leader }
node-node-stopping = el nodo { $node } se detiene; le doy { $seconds } s
node-node-stopped-2 = el nodo { $node } se detuvo

node-node-data-stay-untouched = el nodo ya tiene datos; no los toco
node-put-aside-mv-other = apártalos (mv { $directory } OTRO) y dilos con --from
node-nothing-restore = ahí no hay nada que restaurar
node-name-directory-copy-cupo = di el directorio de una copia (cupo snapshot save --to) o de los datos de un nodo
node-restored-cluster-another = un clúster restaurado es otra encarnación
node-set-incarnation-cluster = pon incarnation = { $found } en cluster.toml, en cada nodo
node-belongs-another-cluster = eso es de otro clúster
node-leave-out-use-cluster = quítalo de --from, o usa el cluster.toml de ese clúster
node-copy-damaged = la copia está dañada
node-use-another-copy-leave = usa otra copia, o quítala de --from si queda el disco de un nodo
node-newer-program-wrote = lo escribió un programa más nuevo
node-use-program-later = usa ese programa o uno posterior
node-no-whole-state = en nada de eso hay un estado completo
node-add-copy-cupo-snapshot = añade una copia con --from (cupo snapshot save --to la hace)

node-most-ways-read = se leen { $measured_ways_max } tiempos cuando más
node-way-stands-twice = el tiempo de { $from } a { $to } está dos veces
node-not-number = { $heading } es «{ $text }», y no un número de { $least } a { $most }

node-warning-detail = aviso: { $detail }

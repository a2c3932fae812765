### Start-up errors and notices of a server.

node-keep-data-examination = guarda sus datos para examinarlos y reemplaza el nodo (cupo cluster replace)
node-replace-node-new-id = reemplaza el nodo con un ID nuevo y un directorio vacío (cupo cluster replace)
node-copy-identity-keys-file = copia el archivo identity_keys de otro nodo y reinicia este nodo
node-restart-node-report = reinicia el nodo y reporta la falla junto con su log
node-node-stopped = el nodo se detuvo: el disco falló
node-check-disk-free-space = revisa el disco y su espacio libre, y reinicia el nodo
node-stopped-data = el nodo se detuvo: los datos de su disco están dañados
node-stopped-state = el nodo se detuvo: su estado difiere del de la mayoría
node-stopped-lost = el nodo se detuvo: perdió su disco y no debe reincorporarse con el mismo ID
node-stopped-disk = el nodo se detuvo: su disco volvió a una versión anterior
node-stopped-identity = el nodo se detuvo: sus llaves de identidad difieren de las de los demás nodos
node-stopped-could = el nodo se detuvo: no pudo aplicar una entrada confirmada del log
node-keep-data-notify-cluster = conserva sus datos y avisa a los operadores del clúster antes de reiniciar
node-stopped-critical = el nodo se detuvo: falló una tarea esencial
node-stopped-consensus = el nodo se detuvo: el proceso de consenso terminó
node-restart-node = reinicia el nodo: no se perdieron datos

node-cannot-use = no se puede usar { $directory }
node-check-permissions-use = revisa sus permisos, o usa otro directorio con --data
node-cannot-use-signing-key = no se puede usar la llave de firma en { $file }
node-set-signing-key-node = indica en node.toml (signing_key) otro archivo con 64 dígitos hexadecimales; si se omite, el nodo genera una llave en su directorio de datos
node-cannot-use-keys = no se pueden usar las llaves de { $file }
node-fix-file-make-readable = corrige el archivo y permite que solo su propietario lo lea (chmod 600)
node-cannot-start-server = no se pueden crear los hilos del servidor
node-check-system-limits-ulimit = revisa los límites del sistema (ulimit -u)
node-cannot-use-lists-trusted = no se puede usar { $file }, que define los emisores de tokens aceptados
node-fix-file = corrige el archivo; consulta cluster/docs/security.md
node-cannot-use-2 = no se puede usar { $file }
node-fix-tls-node-file = corrige [tls] en el archivo del nodo; cupo certificate genera los archivos y cupo certificate show los muestra
node-cannot-use-travel-times = no se pueden usar los tiempos de traslado de { $file }
node-fix-file-municipality = corrige el archivo (from_municipality, to_municipality y seconds) o quítalo de la configuración
node-another-server-using = otro servidor usa esa dirección: detenlo o indica otra con --listen
node-specify-another-address = indica otra dirección con --listen
node-cannot-listen = no se puede escuchar en { $address }
node-data-belongs-another = los datos son de otro clúster
node-use-another-directory-data = usa otro directorio con --data, o el cluster.toml de esos datos
node-data-belongs-node-not = los datos son del nodo { $found }, no del { $given }
node-each-node-own-id = cada nodo tiene su propio ID y directorio: corrige node o data
node-cluster-toml-differs-data = cluster.toml no es el mismo con que se crearon los datos
node-use-same-cluster-toml = usa el mismo cluster.toml en todos los nodos; si lo cambiaste a propósito, detenlos todos y ejecuta en cada uno: cupo config adopt
node-data-written-another = los datos son de otra versión del programa
node-use-version-wrote = usa la versión que los escribió
node-another-process-using = otro proceso usa { $directory }
node-stop-other-server-use = detén el otro servidor, o usa otro directorio con --data
node-disk-full = el disco está lleno
node-free-up-space-restart = libera espacio y reinicia el nodo: no se perdieron datos
node-disk-read-only = el disco es de solo lectura
node-mount-read-write-restart = móntalo con permiso de escritura y reinicia el nodo
node-data-corrupt = los datos están dañados
node-must-no-longer = este nodo ya no debe votar: reincorpóralo con un ID nuevo y un directorio vacío (cupo cluster replace)
node-syncing-data-disk-failed = falló la sincronización de los datos al disco
node-check-disk = revisa el disco; si está dañado, reincorpora el nodo con un ID nuevo (cupo cluster replace)
node-data-cannot-opened = no se pueden abrir los datos
node-check-permissions-disk = revisa los permisos y el disco; si el error persiste, reincorpora el nodo con un ID nuevo (cupo cluster replace)
node-data-written-newer-version = los datos son de una versión más reciente del programa
node-start-newer-version-node = inicia la versión más reciente en este nodo; los datos no se modificaron
node-cannot-rejoin-cluster = el nodo no puede reincorporarse al clúster
node-keep-data-cluster = conserva sus datos para los operadores y reincorpóralo con un ID nuevo (cupo cluster replace)

node-key-identity-keys-not = la llave { $version } de identity_keys no es la que se usó con estos datos: cada CURP registrada se convertiría en otra persona
node-key-missing-identity-keys = falta la llave { $version } en identity_keys; personas que ya no se encontrarían por su CURP: { $people }
node-keys-curp-known-not = con estas llaves, la CURP de --known-curp no está registrada en los datos
node-set-identity-keys-lost = indica en identity_keys el archivo del clúster perdido, con sus llaves anteriores; si las llaves se perdieron, restaura con --accept-other-keys
node-put-previous-key-back = vuelve a poner la llave anterior y agrega la nueva con otra versión; para sustituirla de todos modos, borra { $record }
node-identity-keys-not-match = las llaves de identidad no corresponden a los datos
node-data-not-record-identity = estos datos no registran sus llaves de identidad, así que no se comprobaron; compruébalas con --known-curp

node-listens-clients-peers = el nodo { $node } escucha a los clientes en { $address } y a los demás nodos en { $peers }
node-warning-requests-machine = aviso: las solicitudes desde esta máquina no se autentican y pueden declarar cualquier identidad; para exigir autenticación, configura callers sin trust_loopback
node-node-ready = el nodo { $node } está listo; el líder es el nodo { $leader }
node-node-stopping = el nodo { $node } se está deteniendo; tiempo límite: { $seconds } s
node-stopped-2 = el nodo { $node } se detuvo

node-already-data = el nodo ya tiene datos; no se modificaron
node-move-mv-other-pass = muévelos (mv { $directory } OTRO) e indica la nueva ruta con --from
node-nothing-restore-directory = no hay nada que restaurar en ese directorio
node-specify-directory-backup = indica el directorio de un respaldo (cupo snapshot save --to) o de los datos de un nodo
node-restored-cluster-needs-new = un clúster restaurado necesita un nuevo valor de incarnation
node-set-incarnation-cluster = pon incarnation = { $found } en cluster.toml, en cada nodo
node-data-belongs-another-cluster = los datos son de otro clúster
node-leave-out-use-cluster = quítalo de --from, o usa el cluster.toml de ese clúster
node-backup-corrupt = el respaldo está dañado
node-use-another-backup-leave = usa otro respaldo, o quítalo de --from si se conserva el disco de algún nodo
node-data-written-newer-version-program = los datos son de una versión más reciente del programa
node-use-version-later = usa esa versión o una posterior
node-none-sources-contains = ninguna de las fuentes contiene un estado completo
node-add-backup-cupo-snapshot = agrega un respaldo con --from (se crean con cupo snapshot save --to)

node-most-travel-times-allowed = se admiten como máximo { $measured_ways_max } tiempos de traslado
node-travel-time-listed-twice = el tiempo de traslado de { $from } a { $to } está duplicado
node-not-number = { $heading } es «{ $text }», pero debe ser un número de { $least } a { $most }

node-warning-detail = aviso: { $detail }

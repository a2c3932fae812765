### Reloading settings and rotating identity keys.

## Errors.

settings-reason-rejected = se rechazó la configuración: { $problem }
settings-reason-rejected-hint = corrige la configuración y repite el comando
settings-reason-member-needed = todos los miembros del clúster deben estar disponibles para este cambio: { $problem }
settings-reason-member-needed-hint = inicia o actualiza ese nodo, o quítalo del clúster si se perdió, e intenta de nuevo; para ver a todos los miembros
settings-reason-key-file-read-only = un nodo no puede guardar las llaves: { $problem }
settings-reason-key-file-read-only-hint = copia tu archivo de llaves actualizado a cada nodo, o al secreto que montan, y repite el comando cuando los nodos tengan el archivo nuevo
settings-reason-key-in-use = la llave sigue en uso: { $problem }
settings-reason-key-in-use-hint = conserva la llave hasta que los padrones y los registros pasen a esas personas a la llave vigente, o usa --force y ya no se les encontrará por su CURP; para seguir el avance
settings-reason-keys-outdated = a este nodo le falta la llave de identidad vigente del clúster
settings-reason-keys-outdated-hint = intenta con otro nodo; un operador puede actualizar este si repite cupo keys rotate; para ver las llaves de cada nodo
settings-reason-key-switch-pending = los nodos están cambiando a una llave de identidad nueva
settings-reason-key-switch-pending-hint = intenta de nuevo en unos segundos; para ver las llaves de cada nodo

## Causes of errors.

settings-on-node = nodo { $node }: { $problem }
settings-no-files = este servidor no tiene archivos de configuración
settings-unknown-step = este paso necesita una versión más reciente de cupo
settings-no-response = el nodo { $node } no responde ({ $cause })
settings-member-changing = el nodo { $node } se está reiniciando o está cambiando su configuración
settings-member-not-ready = el nodo { $node } no está al día con un líder
settings-shared-differ = la configuración compartida de cluster.toml es distinta de la vigente; cámbiala con cupo settings apply o restaura el archivo anterior
settings-too-few-voters = para reiniciar un nodo sin perder el quórum se necesitan al menos 3 votantes, y hay { $voters }; detén los nodos y usa cupo config adopt
settings-voter-drained = reiniciar un nodo podría hacer perder el quórum mientras el nodo { $node } esté drenado; primero ejecuta cupo cluster undrain --node { $node }
settings-other-change = hay otro cambio sin terminar; termínalo o deshazlo con cupo settings revert
settings-neither-side = su configuración compartida no coincide con la anterior ni con la nueva; detenlo y usa cupo config adopt
settings-other-cluster = los ajustes `name` e `incarnation` no pueden cambiar; sus valores son { $name } y { $incarnation }
settings-node-moved = `node`, `listen` o `data` cambió en el archivo del nodo, así que no volvería al clúster después de reiniciarse
settings-outside-jurisdiction = el nodo está en { $jurisdiction }, que `jurisdictions` dejaría de permitir; reemplaza primero el nodo
settings-port-unreachable = no alcanza al nodo { $node } con peer_port_offset { $offset }; abre ese puerto en el firewall
settings-timing-too-far = un latido de { $heartbeat } ms es demasiado lento para los nodos que convocan a elección a los { $timeout } ms; hazlo en dos pasos, el primero con el latido más corto y los tiempos de elección más largos
settings-gave-up = se agotó la espera: { $problem }. El cambio quedó sin terminar; repite el comando o deshazlo con cupo settings revert
settings-no-keys = identity_keys no está configurado
settings-keys-need-tls = las llaves viajarían sin cifrar a { $address }; usa TLS
settings-key-differs = la llave { $version } es distinta de la que tiene el clúster; usa el archivo de llaves del clúster
settings-key-is-current = la llave { $version } es la vigente, así que debe seguir en el archivo de llaves
settings-key-not-in-file = al archivo le falta la llave { $version }, que tienen todos los nodos; usa el archivo de llaves más reciente o termina cupo keys retire
settings-key-only-on-disk = su archivo tiene una llave { $version } que se sobrescribiría; agrégala a tu archivo o quítala de ahí
settings-key-dependents = la llave { $version } se necesita para leer registros existentes (personas: { $people }; resúmenes clínicos: { $case_summaries })
settings-key-not-switched = el nodo { $node } ya guardó la llave { $version }, pero aún no la usa
settings-cannot-write = no se puede escribir { $file } ({ $cause })
settings-version-not-newest = --to-version debe ser al menos { $newest }, la llave más reciente del archivo, y no { $version }

## Notices.

settings-restarting = reiniciando el nodo { $node }
settings-waiting = en espera: { $problem }
settings-change-possible = todos los nodos pueden hacer este cambio; no se cambió nada
settings-change-unfinished = hay un cambio sin terminar: repite cupo settings apply o deshazlo con cupo settings revert
settings-nothing-to-revert = no hay cambios sin terminar; para deshacer uno terminado, aplica el archivo anterior
settings-copy-file = algunos nodos tienen un cluster.toml con valores distintos de los vigentes; cópiales el correcto y ejecuta cupo settings reload
settings-last-reload-failed = el nodo { $node } rechazó su última recarga: { $problem }
settings-restart-needed = el nodo { $node } necesita reiniciarse para aplicar: { $settings }
settings-key-added = la llave { $version } es ahora la vigente en { $file }; respalda este archivo, porque se necesita para restaurar
settings-key-exists = { $file } ya tiene la llave { $version }, así que solo se actualizan los nodos; para crear otra, agrega --to-version { $next }
settings-key-removed = se quitó la llave { $version } de { $file }; conserva { $copy } mientras existan respaldos anteriores
settings-keys-differ = no todos los nodos tienen las mismas llaves; repite cupo keys rotate o cupo keys retire

## Tables.

settings-column-node = nodo
settings-column-state = estado
settings-column-heartbeat = latido ms
settings-column-election-minimum = elección mín.
settings-column-election-maximum = elección máx.
settings-column-port-offset = desfase de puerto
settings-column-jurisdictions = jurisdicciones
settings-column-reloaded = recarga
settings-column-applied = aplicado
settings-column-restart-needed = requiere reinicio
settings-column-version = versión
settings-column-held-by = nodos que la tienen
settings-column-current-on = nodos que la usan
settings-column-people = personas
settings-column-case-summaries = resúmenes clínicos
settings-state-settled = al día
settings-state-file-outdated = archivo desactualizado
settings-state-changed = ya cambió
settings-state-unchanged = aún sin cambiar
settings-state-unknown = sin respuesta

## Help.

settings-help-about = Configuración de los nodos en marcha
settings-help-status = Muestra la configuración compartida de cada nodo y los cambios sin terminar
settings-help-reload = Hace que los nodos vuelvan a leer sus archivos, igual que SIGHUP
settings-help-reload-node = Solo este nodo
settings-help-apply = Cambia la configuración compartida, reiniciando un nodo a la vez
settings-help-apply-file = Un cluster.toml con los valores nuevos
settings-help-revert = Deshace un cambio sin terminar de la configuración compartida
settings-help-dry-run = Solo revisa que el cambio sea posible
settings-help-wait = Cuánto esperar a que vuelva cada nodo
settings-help-keys = Llaves de identidad, que protegen las CURP y los datos de los pacientes
settings-help-keys-status = Muestra qué nodos tienen cada llave y cuántas personas dependen de ella
settings-help-keys-rotate = Agrega una llave al archivo y la pone en vigor en todos los nodos
settings-help-keys-retire = Quita del archivo y de los nodos una llave de la que nada depende
settings-help-keys-file = Tu copia del archivo de llaves, que se actualiza
settings-help-keys-to-version = La versión de la llave nueva; se requiere si el archivo ya tiene varias llaves
settings-help-keys-key-version = La versión que se quita
settings-help-keys-force = Quita la llave aunque haya registros de personas que dependan de ella; ya no se les encontrará por su CURP

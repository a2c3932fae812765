### Health checks.

## Conditions: what is wrong, and what to do. The English texts are also the alerts' annotations.

health-quorum-lost = Ningún nodo tiene líder, así que el clúster no acepta reservas
health-quorum-lost-remedy = Inicia o reconecta nodos hasta tener una mayoría. Un clúster nuevo necesita `cupo cluster init`.
health-node-down = El nodo no responde
health-node-down-remedy = Revisa su máquina y su registro, y reinícialo. Si perdió su disco, usa `cupo cluster replace`.
health-no-leader = El nodo no conoce a ningún líder, así que no acepta reservas
health-no-leader-remedy = Verifica que sea miembro del clúster y que pueda conectarse a los puertos de comunicación interna de los demás nodos.
health-peer-unreachable = El nodo no tiene contacto con el nodo { $peer }
health-peer-unreachable-remedy = Si ese nodo está en ejecución, revisa la red, el firewall y ambos certificados.
health-frequent-elections = El líder cambió { $count } veces en { $minutes } minutos
health-frequent-elections-remedy = Busca un disco lento, una CPU saturada o pérdida de paquetes, o aumenta los tiempos de espera de las elecciones.
health-node-lagging = El nodo lleva { $lag } de atraso respecto al líder
health-node-lagging-remedy = Si acaba de iniciar, espera. Si no, revisa su disco, su CPU y su enlace con el líder.
health-state-diverged = Los nodos difieren en su estado o en sus llaves de identidad, así que este nodo rechaza los cambios
health-state-diverged-remedy = Inicia todos los nodos para que decida una mayoría, y dales a todos las mismas llaves de identidad.
health-leader-unreachable = El nodo no logra conectarse al líder, así que sus reservas fallan
health-leader-unreachable-remedy = Permite que este nodo se conecte al puerto entre nodos del líder.
health-commits-stalled = Hay cambios en espera y no se ha aplicado ninguno en { $time }
health-commits-stalled-remedy = Revisa los discos y la red del líder y de sus seguidores.
health-time-unconfirmed = El clúster solo permite consultas, porque los relojes marcan { $time } después de su último cambio
health-time-unconfirmed-remedy = Si los relojes están mal, corrígelos. Si están bien, ejecuta `cupo cluster confirm-time --now HORA`: vencerán todos los plazos cumplidos.
health-clocks-ahead = El clúster conserva su propia hora, porque los relojes se adelantaron { $time }
health-clocks-ahead-remedy = Repara la sincronización de hora (NTP). Solo si los relojes están bien, ejecuta `cupo cluster confirm-time --now HORA`.
health-clocks-behind = La hora del clúster va { $time } adelante de los relojes
health-clocks-behind-remedy = Si los relojes están mal, corrígelos. Si están bien, sigue los pasos de CupoClocksBehind en el manual de operación.
health-time-differs = La hora del clúster es { $cluster }, pero la de esta máquina es { $caller }
health-time-differs-remedy = Corrige los relojes que estén mal (NTP). Si eran los de los nodos, ejecuta `cupo cluster confirm-time --now HORA`, o restaura a un momento anterior al salto si el clúster se adelantó un día o más. Consulta CupoTimeDiffers en el manual de operación.
health-clock-skew = El reloj tiene un desfase de { $skew }, así que el nodo no puede ser líder
health-clock-skew-remedy = Repara la sincronización de hora (NTP) de su máquina.
health-disk-full = Solo quedan { $free } en el disco, así que el nodo rechaza los cambios
health-disk-low = Solo quedan { $free } en el disco
health-disk-remedy = Amplía el disco o borra otros archivos. No borres nada del directorio de datos.
health-disk-slow = Cada escritura del log en el disco tarda { $mean } en promedio
health-disk-slow-remedy = Detén otros trabajos en ese disco, o mueve el directorio de datos a uno más rápido.
health-backup-stale = El respaldo lleva { $age } de atraso
health-backup-failing = Falló el último envío al respaldo
health-backup-remedy = Verifica que este nodo tenga acceso al destino del respaldo y pueda escribir en él.
health-certificate-expiring = El certificado «{ $certificate }» vence en { $left }
health-certificate-expiring-remedy = Emite un certificado nuevo y reemplaza los archivos. El nodo los carga sin reiniciar.
health-caller-certificate-expiring = Certificados de hospitales y otros clientes que están por vencer: { $count }
health-caller-certificate-expiring-remedy = Vuelve a emitir cada uno con `cupo certificate` y envía el nuevo archivo .pem a su titular.
health-own-certificate-expiring = Advertencia: el certificado { $file } solo es válido hasta { $time }. Pide uno nuevo al operador del clúster y reemplaza el archivo.
health-settings-differ = El ajuste { $setting } no es igual en todos los nodos
health-settings-differ-remedy = Pon el mismo valor o archivo en todos los nodos, despliega y reinicia los que lo necesiten.
health-site-holds-quorum = Perder el sitio { $site } detendría el clúster
health-site-holds-quorum-remedy = Recupera los votantes caídos o reparte los votantes en tres sitios.
health-documents-in-one-site = Si se pierde un sitio podrían perderse los archivos adjuntos, porque documents.sites indica menos de dos sitios
health-documents-in-one-site-remedy = Replica el almacén de documentos en un segundo sitio y anota ambos en documents.sites.
health-reload-failed = Falló la última recarga, así que el nodo conserva su configuración anterior
health-reload-failed-remedy = Corrige los archivos, ejecuta `cupo config check` y vuelve a recargar.
health-change-unfinished = Hay un cambio de la configuración compartida sin terminar
health-change-unfinished-remedy = Inicia los nodos que estén detenidos y repite el comando con el que empezó el cambio.
health-restart-needed = Algunos cambios de configuración solo se aplican al reiniciar
health-restart-needed-remedy = Reinicia el nodo mientras los demás funcionen bien.
health-task-stalled = La tarea en segundo plano { $task } está detenida
health-task-stalled-remedy = Guarda el registro, reinicia el nodo y reporta la falla.
health-task-failing = La tarea en segundo plano { $task } falló hace poco
health-task-failing-remedy = Busca el error en el registro del nodo. La tarea se reintenta sola.
health-load-shed = Llamadas rechazadas con { $reason } en { $minutes } minutos: { $count }
health-load-shed-remedy = Reparte los clientes entre todos los nodos, agrega CPU o aumenta el límite que se alcanzó.
health-rate-limiting = Llamadas rechazadas por los límites de frecuencia en { $minutes } minutos: { $count }
health-rate-limiting-remedy = Reduce el ritmo de ese cliente, o aumenta su límite en la sección admission.
health-internal-errors = Llamadas que fallaron por un error interno en { $minutes } minutos: { $count }
health-internal-errors-remedy = Busca el error en el registro del nodo y repórtalo.
health-cluster-absent = Prometheus no se comunica con ningún nodo del clúster
health-cluster-absent-remedy = Ejecuta `cupo cluster health`. Si los nodos responden, revisa los destinos de Prometheus.
health-targets-missing = Miembros que Prometheus no monitorea: { $count }
health-targets-missing-remedy = Compara sus destinos con `cupo cluster status` y agrega los nodos que falten.
health-checkpoint-space-low = El espacio libre en disco es solo el { $share } del tamaño de un punto de control
health-index-lagging = El índice del historial lleva { $lag } de atraso
health-index-lagging-remedy = Espera si el índice se está construyendo. Si no, revisa la CPU, el disco y el registro del nodo.
health-node-loading = El nodo está cargando un punto de control: { $share }
health-node-loading-remedy = Espera, y mientras tanto no detengas otro nodo.
health-quorum-loading-remedy = Espera a los nodos que están cargando y no los reinicies. Arranca los que estén caídos.
health-data-corrupt = El nodo tiene datos dañados en { $part }
health-data-corrupt-remedy = No reinicies el nodo. Un punto de control (checkpoint) lo repone él solo. Si esto persiste, o se trata de la bitácora (journal), reemplaza el nodo.
health-checkpoint-repaired = El nodo encontró dañado su punto de control y ya lo repuso
health-checkpoint-repaired-remedy = No se perdieron datos y el nodo puede reiniciarse. Revisa su disco y, si se repite, reemplaza el nodo.
health-store-unwritable = El nodo no puede escribir en el almacén { $store }
health-store-unwritable-remedy = Revisa el montaje, el espacio libre y las credenciales. Si le falta permiso, detén el nodo y vuelve a desplegarlo.
health-retention-shortened = La política acorta { $setting } y empezará a destruir datos en { $left }. Sin details_days, se destruyen todos los nombres y teléfonos
health-retention-shortened-remedy = Si es un error, búscalo con `cupo change list` y deshazlo antes de ese plazo.
health-policy-incomplete = A la política le falta el ajuste de seguridad { $setting }
health-policy-incomplete-remedy = Compara `cupo policy show` con `cupo policy sample --pathways` y agrégalo cuando esté aprobado.
health-policy-absent = El clúster no tiene política, así que no reserva ni refiere a nadie
health-policy-absent-remedy = Ejecuta `cupo cluster init`, que instala la política predeterminada.
health-rule-unapproved = Ningún médico ha aprobado { $rule }, que ya decide el destino de las urgencias
health-rule-unapproved-remedy = Pide a un médico que revise la regla en `cupo policy show`, pon `approved = true` y ejecuta `cupo policy put`.
health-no-node-responds = Ningún nodo responde: el clúster está caído o esta computadora no lo alcanza
health-memory-full = El nodo usa el { $share } de su memoria y el sistema podría detenerlo
health-memory-low = El nodo usa el { $share } de su memoria y le queda poco margen para crecer y para los puntos de control
health-memory-remedy = Agrega memoria o aumenta el límite, un nodo a la vez.
health-descriptors-low = El nodo usa el { $share } de sus descriptores de archivo
health-descriptors-low-remedy = Aumenta su límite de archivos abiertos, o busca al cliente que deja conexiones abiertas.
health-wards-stale = Salas de { $state } que dejaron de reportar y cuyas camas no se ofrecen: { $count }
health-wards-stale-remedy = Pide a esos hospitales que reporten sus camas, o cierra los servicios que ya no existen.
health-referrals-overdue = Referencias con plazo vencido y triage { $urgency }: { $count }
health-referrals-overdue-remedy = Llama a las unidades médicas que el centro de operaciones muestra en las referencias con plazo vencido.
health-messages-undelivered = Mensajes a pacientes atrasados y todavía sin enviar: { $count }
health-messages-undelivered-remedy = Revisa el servidor de correo y la pasarela de SMS. Mientras tanto, las clínicas deben llamar a esos pacientes.
health-provider-failing = Mensajes por { $provider } que fallaron seguidos: { $count }
health-provider-failing-remedy = Ejecuta cupo message test con tu propio número y lee la respuesta del proveedor.
health-backup-not-configured = No hay respaldos continuos configurados
health-backup-not-configured-remedy = Agrega la sección backup a cluster.toml antes de guardar datos reales en el clúster.
health-upgrade-unfinished = El clúster sigue en el nivel de funciones { $level }
health-upgrade-unfinished-remedy = Ejecuta `cupo cluster upgrade` cuando todos los nodos tengan la versión nueva.
health-node-not-member = El nodo responde, pero no es miembro del clúster
health-node-not-member-remedy = Ejecuta `cupo cluster join --node { $node } --address { $address }`. Si se quitó a propósito, mejor detenlo.
health-node-drained = El nodo está drenado
health-node-drained-remedy = Ejecuta `cupo cluster undrain --node { $node }` cuando termine su mantenimiento.
health-other-node-responds = en la dirección de este nodo responde un nodo distinto

## The command.

health-help-about = Revisa cada nodo y muestra la causa y la solución de cada problema
health-help-fail-on = La gravedad mínima con la que falla el comando; si se omite, warning
health-cluster-healthy = El clúster funciona bien. Nodos: { $nodes }.
health-column-severity = gravedad
health-column-node = nodo
health-column-condition = condición
health-column-subject = elemento
health-column-cause = causa
health-column-remedy = qué hacer
health-severity-unspecified = sin especificar
health-severity-notice = aviso
health-severity-warning = advertencia
health-severity-critical = crítico

## The operator's page.

health-link = { $count ->
    [one] { $count } alerta del sistema
   *[other] { $count } alertas del sistema
    }
health-page-title = Estado del sistema
health-page-healthy = Nada requiere atención.
health-page-node = Servidor { $id }

## Settings.

health-metrics-address = una dirección IP con un puerto libre, como 10.0.0.1:7601

### Continuous backups, point-in-time restores and drills.

backup-setting-to = una carpeta, o s3://BUCKET/PREFIJO con letras, dígitos y - _ .
backup-setting-key = un archivo con 64 dígitos hexadecimales; créalo con: (umask 077; openssl rand -hex 32 > backup.key)
backup-setting-jurisdiction = { $allowed }; guarda los respaldos en un país que jurisdictions permita
backup-setting-endpoint = la URL del almacén, como https://s3.example.mx
backup-setting-region = la región del almacén, como mx-central-1
backup-setting-credentials = un archivo que contenga ACCESS_KEY_ID:SECRET_ACCESS_KEY

backup-setting-invalid = { $key } no es válido: { $problem }
backup-setting-invalid-hint = corrige [backup] en cluster.toml, o el archivo que indica; consulta cluster/docs/backup.md
backup-jurisdiction-removed = { $jurisdiction } ya no se permite: cupo settings apply lo quitó de jurisdictions
backup-key-invalid = { $file } debe contener exactamente 64 dígitos hexadecimales
backup-credentials-invalid = { $file } debe contener una sola línea, ACCESS_KEY_ID:SECRET_ACCESS_KEY, o un JSON con AccessKeyId, SecretAccessKey y, si aplica, SessionToken
backup-credentials-unavailable = no se pudieron obtener las credenciales del almacén: { $problem }
backup-credentials-not-issued = la respuesta de credentials_url no trae una clave de acceso
backup-task-path-invalid = no tiene ruta, y { $variable } no empieza con "/"; corrige esa variable o indica la URL completa
backup-source-unknown = no se reconoce "{ $source }"; usa file, web-identity, container o instance
backup-source-requires = está vacío, y credentials_source = "{ $source }" lo requiere
backup-source-has-no-url = credentials_source = "file" no lo usa; quítalo o elige otro origen
backup-size-missing = la respuesta del almacén no indica el tamaño del objeto
backup-not-configured = no están configurados los respaldos continuos
backup-not-configured-hint = define `to` y `key` en [backup] de cluster.toml, y reinicia los nodos uno por uno
backup-not-uploading = ninguno de estos servidores mantiene el respaldo al día; solo el líder lo sube

backup-reason-unreadable = no se pueden listar los respaldos: { $problem }
backup-store-failed = falló el destino de los respaldos: { $problem }
backup-store-failed-hint = revisa que la carpeta o el bucket exista, y sus permisos y credenciales; si se perdió, restaura con --from y --skip-continuous
backup-listing-invalid = la respuesta no es un listado de S3
backup-empty = { $destination } no tiene ninguna instantánea
backup-empty-hint = revisa backup.to en cluster.toml, o indica otro origen con --from
backup-missing = al respaldo le falta { $object }
backup-missing-hint = revisa que el destino esté montado; repón el objeto desde una copia, o restaura lo que queda con --accept-damage; si el clúster está en servicio, espera la siguiente instantánea
backup-corrupt = el objeto { $object } del respaldo fue modificado, truncado o renombrado, o no es de cupo
backup-damage-hint = repón el objeto desde una copia, o restaura lo que queda con --accept-damage; si el clúster está en servicio, borra el objeto y espera la siguiente instantánea
backup-wrong-key = el objeto { $object } del respaldo se cifró con otra llave
backup-wrong-key-hint = indica en backup.key la llave con la que se hizo este respaldo; una llave nueva requiere un destino nuevo
backup-other-cluster = el objeto { $object } del respaldo pertenece a un clúster con otro nombre
backup-other-history = el objeto { $object } del respaldo es de un clúster anterior con el mismo nombre, del cual no se restauró el clúster actual
backup-superseded = el objeto { $object } del respaldo es de una restauración posterior de este clúster
backup-other-cluster-hint = revisa name y backup.to en cluster.toml; cada clúster necesita su propio destino
backup-newer-format = el objeto { $object } del respaldo lo escribió una versión más reciente del programa
backup-local = el respaldo falló en esta máquina: { $problem }
backup-local-hint = revisa el espacio libre y los permisos en esta máquina, e intenta de nuevo
backup-clock-behind = los datos son posteriores a la hora de esta máquina
backup-clock-behind-hint = corrige el reloj; si está bien, restaura con --at y una hora anterior al salto de los relojes del clúster
backup-restore-needs-confirmation = el reloj de esta máquina marca { $now }, días después de los datos; si está mal, corrígelo y restaura de nuevo; si está bien, ejecuta `cupo cluster confirm-time` cuando inicie el nodo
backup-nothing-that-old = no hay ningún respaldo anterior a la hora solicitada
backup-nothing-that-old-hint = elige una hora posterior a la instantánea más antigua de cupo snapshot list --config ARCHIVO, o agrega un respaldo anterior con --from
backup-withdrawals-unknown = las supresiones de datos y las revocaciones (como las de consentimiento) posteriores a la hora solicitada no se pueden volver a aplicar a los datos restaurados
backup-withdrawals-unknown-hint = agrega el directorio de datos de un nodo con --from, para poder leer su bitácora, o elige una hora posterior
backup-member-still-running = aviso: { $address } está en ejecución pero no informa su estado; detén todos los nodos del clúster anterior antes de iniciar el restaurado
backup-history-deferred = los nodos descargan la bitácora antigua mientras atienden reservas, y no responden consultas de historial hasta terminar; no cambies [backup] y revisa el avance con cupo snapshot status
backup-roads-restored = Advertencia: el clúster perdido tenía una tabla de tiempos por carretera que falta en la configuración de este nodo. Quedó en { $file }. Antes de iniciar los nodos, cópiala a tu computadora, ejecuta `cupo setup { $name } --road-times ARCHIVO` y despliega.
backup-roads-not-restored = Advertencia: no se pudo restaurar la tabla de tiempos por carretera del respaldo; revisa que measured_ways indique tu propia copia: { $problem }
backup-drill-not-compared = aviso: el respaldo no se comparó con el clúster: { $problem }

backup-reapplied = siguen vigentes tras la restauración: { $kind }: { $count }
backup-reapplied-erasures = supresiones de datos
backup-reapplied-consents = consentimientos revocados, impugnados o negados
backup-reapplied-orders = órdenes judiciales terminadas
backup-reapplied-logins = sesiones terminadas
backup-reapplied-representations = representaciones terminadas
backup-reapplied-calendars = suscripciones de calendario eliminadas o reemplazadas
backup-reapplied-credentials = cambios de credenciales
backup-reapplied-identifiers = identificadores desvinculados
backup-reapplied-personal-data = correcciones y eliminaciones de datos personales
backup-reapplied-deaths = registros de defunción

backup-help-status = Muestra qué tan al día está el respaldo continuo
backup-help-list = Lista las instantáneas del respaldo continuo
backup-help-list-config = Lee directamente el destino del respaldo, con este archivo de configuración de nodo, en vez de consultar al clúster
backup-help-drill = Restaura el respaldo más reciente en una carpeta temporal, lo verifica e informa cuánto tardó
backup-help-drill-in = Dónde crear la carpeta temporal; si se omite, el directorio temporal del sistema
backup-help-drill-skip-history = Omite la bitácora antigua, igual que restore --defer-history
backup-help-restore-defer-history = Permite reservar antes: los nodos descargan la bitácora antigua después de iniciar
backup-help-restore-at = Restaura el estado de esta hora, como 2027-01-05T09:00:00-06:00; las supresiones y revocaciones posteriores siguen vigentes
backup-help-restore-skip-continuous = Usa solo los orígenes de --from, no el respaldo continuo
backup-help-restore-accept-damage = Continúa sin los objetos faltantes o dañados del respaldo continuo

backup-column-uploader = sube
backup-column-snapshot-time = última instantánea
backup-column-complete-until = completo hasta
backup-column-create-time = tomada
backup-column-history-deferred = el historial llega después
backup-column-pending-history = historial pendiente hasta
backup-column-size = bytes
backup-column-passed = aprobado
backup-column-seconds = segundos para restaurar
backup-column-journal-first = bitácora desde la revisión
backup-column-matches-cluster = coincide con el clúster
backup-column-undone-until = cambios deshechos hasta
backup-column-reapplied = se vuelven a aplicar
backup-reapplied-prescriptions = entregas y cancelaciones de medicamentos pendientes

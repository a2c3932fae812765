### Output and errors of commands.

cli-place = { $what } ({ $place })
cli-cannot-use = no se puede usar { $file }
cli-check-path-permissions = revisa la ruta, los permisos y el espacio en disco
cli-not-match-signed = el contenido de { $file } no coincide con su firma
cli-not-trust-part-indicated = no confíes en la parte del archivo que no pasó la verificación; exporta otra copia desde otro nodo: cupo audit export

cli-replaces-released = esta reserva sustituye a { $old }, que ya se liberó
cli-slot-closed = el horario de esta reserva se cerró; reprográmala: cupo booking transfer { $id }
cli-warning-visits-series = aviso: estas citas de la serie siguen canceladas: { $names }

cli-missing = falta
cli-ended = terminó
cli-differs = no coincide
cli-record-detail = registro { $at }: { $detail }
cli-not-booking = { $name } no es una reserva; usa bookings/N o N
cli-none-fields-name-id = se requiere uno de los campos name, id o request_id
cli-not-record = { $other } no es un objeto JSON
cli-file-empty-nothing = el archivo está vacío, así que no se compara nada

cli-booking-not-active-slot = la reserva no está vigente o su horario se cerró; consulta qué pasó: cupo booking history { $id }

cli-practitioner-no-shift = el profesional con matrícula { $practitioner } no tiene turno el { $date }; consulta los turnos: cupo schedule show

cli-holds-facility-no-slot = las citas restantes son apartados sin confirmar o no tienen lugar en esta unidad; acuerda otro horario con cada paciente y usa cupo booking transfer
cli-death-restored = Se recuperó: { $names }.
cli-death-not-restored = No se recuperó: { $names }. Pregunta al paciente qué necesita antes de volver a reservar o a referirlo.
cli-representation-unconfirmed = El representante solo podrá agendar, cambiar y cancelar citas mientras un colega independiente o un operador no repita este comando.
cli-death-undone = Se anuló una defunción. Reservas recuperadas: { $restored }. Reservas y referencias sin recuperar: { $lost }.
cli-appointments-still-need = citas que siguen pendientes de reprogramar: { $total }

cli-cluster-name-1-32 = un nombre de clúster lleva de 1 a 32 letras minúsculas, dígitos y guiones
cli-not-node-3-facility = { $who } no es un titular de certificado válido; usa una forma como node:3, facility:OCIMB000011 u operator:1
cli-revoked = revocado
cli-expired = vencido
cli-valid = vigente

cli-warning-cluster = aviso: el clúster se inicializó, pero sigue en un nivel de funciones anterior, sin las funciones ni las protecciones más recientes; cuando respondan todos los nodos, ejecuta: cupo cluster upgrade

cli-provide-output-cupo = proporciona la salida de `cupo credential issue -o json`
cli-outside-years-0-9999 = { $date } está fuera de los años 0-9999

cli-person-id-cannot-zero = el identificador de la persona no puede ser cero

cli-specify-1234-referrals = indica una referencia (1234 o referrals/1234) o una reserva (bookings/1234)

cli-warned = advertida
cli-skipped = omitida
cli-rejected = rechazada
cli-imported = se importarían
cli-imported-2 = se importaron
cli-unchanged = { $unchanged } sin cambios,{ " " }
cli-rows-skipped-rejected = { $rows } filas: { $verb } { $imported }, { $unchanged }{ $skipped } omitidas, { $refused } rechazadas; { $warned } con advertencias
cli-report-more-lines = el informe tiene { $left } líneas más: usa -o csv para verlas

cli-availability-search-more = prueba con uno de estos lugares disponibles: { $places }; o busca de nuevo: cupo place find
cli-resume-repeat-command = { $detail }; para continuar, repite el comando con --from-part { $first }
cli-data-could-not-written = no se pudieron escribir los datos
cli-check-where-stdout = revisa el destino de stdout

cli-corrupt-characters = el archivo tiene caracteres no válidos: guárdalo como UTF-8

cli-token-expired = el token ya venció
cli-not-token-jwt = el archivo no contiene un token (JWT)

cli-write-newborn-ocimb000123 = escribe el identificador temporal como newborn:OCIMB000123:PULSERA (o foreigner:…, unidentified:…); la pulsera lleva hasta 32 caracteres y no debe incluir el nombre del paciente

cli-cannot-read = no se puede leer { $file }
cli-cannot-written = no se puede escribir { $file }
cli-more-bytes = { $file } tiene más de { $bytes_max } bytes
cli-not-valid = { $file } no es válido
cli-credential-not-valid = la credencial no es válida
cli-no-credential-sign = no hay credencial que firmar
cli-published-no-key = la unidad { $facility } no ha publicado su llave de cifrado
cli-booking-another-person = la reserva { $booking } es de otra persona
cli-operation-not-possible = no se puede realizar la operación
cli-policy-needs-operator = solo un operador puede instalar la política de acceso; no se hizo ningún cambio
cli-no-context = no existe el contexto { $name }
cli-no-identity-provider = no hay un proveedor de identidad configurado
cli-sign-failed = no se pudo iniciar sesión
cli-system-random-number = falló el generador de números aleatorios del sistema
cli-without-policy-access = al inicializar un clúster también se instala una política, porque sin ella no reserva a nadie
cli-check-file-name = revisa el nombre del archivo
cli-existing-key-not = un archivo existente no se sobrescribe: usa otro nombre
cli-check-directory = revisa el directorio
cli-check-right-file = revisa que sea el archivo correcto
cli-correct-file = corrige el archivo
cli-not-accept = no aceptes la credencial; verifícala en línea con un servidor
cli-issue-first = primero expide la credencial: cupo credential issue
cli-ask-facility-publish-cupo = pide a la unidad que publique su llave con cupo envelope key publish, o indícala con --key
cli-check-booking-number = revisa el número de la reserva y el de la persona: cupo booking show
cli-correct-problem-shown = corrige el problema indicado
cli-specify-operator-author = indica el operador con --author operator:NÚMERO o con CUPO_AUTHOR
cli-use-create = usa un contexto existente o crea este: cupo context use NOMBRE --cluster …
cli-specify-provider = indica el proveedor: cupo login --issuer URL, o usa un token: cupo login --token -
cli-run-cupo-login-again = repite cupo login; si el problema continúa, avisa al administrador del proveedor
cli-try-again = inténtalo de nuevo

cli-wait-place-nearest-clinic = para esperar un lugar en la unidad más cercana: { $command }

cli-cannot-write = no se puede escribir { $file }
cli-check-path-permissions-free = revisa la ruta, los permisos y el espacio en disco
cli-no-facility-beds = ninguna unidad médica de { $state } tiene camas
cli-check-state-code = revisa la clave de la entidad: son las dos primeras letras de sus CLUES

cli-next-date-free-slot = la siguiente fecha con citas libres es el { $date }; para verla, usa --day { $date }
cli-no-later-date-free = no hay citas libres después de la fecha solicitada; la más próxima es el { $date }; para verla, usa --day { $date }
cli-no-date-free-slot = no hay citas libres en ninguna fecha

cli-warning-not = aviso: { $name } no coincide con la hora de la teleconsulta; revisa la zona horaria

cli-error = no se puede escribir como TOML ({ $error })

cli-outbox-same-file = --to y --outbox son el mismo archivo; usa archivos distintos
cli-specify-destination = indica el destino: --to ARCHIVO, --smtp URL, o --webhook URL con --secret
cli-mail-must-bare-address = --mail-from debe ser solo una dirección, como citas@hospital.example.mx
cli-mail-must-address-contains = --mail-to debe ser una dirección con { "{" }person{ "}" }, como { "{" }person{ "}" }@pacientes.example.mx
cli-appointment = Tu cita

cli-outbox-holds-most = --outbox admite hasta { $max } citas; usa un archivo distinto por cada --facility

cli-cupo-remind-not-create = el archivo no lo creó cupo remind con el mismo --facility; usa otro archivo en --outbox
cli-another-cupo-remind = otro proceso de cupo remind está usando { $file }; espera a que termine

cli-delivery-paused-until = los envíos están en pausa hasta { $until } porque el receptor falló
cli-stays-outbox = queda pendiente para reintentarlo
cli-not-retried = no se reintentará
cli-reminder-not-delivered = no se entregó el recordatorio { $id } ({ $detail }); { $outcome }

cli-write-21-00-8 = escribe el horario sin envíos como 21:00-8:00, con una duración de un minuto a 23 horas, o `none` para enviar a cualquier hora

cli-services-appointments = Servicios revisados: { $answers_count }. Citas a cuyos pacientes hay que avisar: { $appointments }.
cli-closure-absence = el horario tiene un cierre o la ausencia de un profesional el { $day }; se quita con { $except } --remove
cli-slots-open-until = la agenda solo está abierta hasta el { $last }; para cerrar un día posterior usa { $except }
cli-day-holiday-name = el { $day } es día festivo: { $name }
cli-no-institution = no existe la institución { $code }; las registradas son: { $codes }
cli-holidays-apply-days = días festivos: { $count }. Para aplicarlos a los días ya abiertos, recalcula: { $command }
cli-read-at-revision = para guardar una copia editada sin perder otros cambios, usa --expected-revision { $revision }
cli-request-not-applied = la solicitud no se aplicó y ya no se aplicará: puedes capturarla de nuevo

cli-warning-clues-column = aviso: la columna clues del archivo indica otra unidad, { $other }, y tiene prioridad

cli-practitioner-no-shift-check = el profesional con matrícula { $number } no tiene turnos aquí; revisa la matrícula
cli-stopped-services-changed = Se detuvo en { $service }. Servicios cambiados: { $done_count } de { $all }.

cli-cannot-use-2 = no se puede usar { $directory }
cli-check-permissions-free = revisa los permisos y el espacio en disco, o usa otro directorio
cli-backup-corrupt = el respaldo en { $directory } está dañado
cli-create-another-empty = crea otro respaldo en un directorio vacío y revisa este disco
cli-no-backup = no hay ningún respaldo en { $directory }
cli-create-cupo-snapshot = crea uno: cupo snapshot save --to { $directory }

cli-cluster-still-running = el clúster sigue funcionando: no hay nada que restaurar
cli-replace-lost-node-new = reemplaza el nodo perdido por uno nuevo (cupo cluster replace)
cli-nothing-written = no se escribió nada: al restaurar se pueden perder datos, así que se requiere --accept-loss
cli-writes-acknowledged-after = pueden perderse los cambios confirmados después de { $until }, y los que confirmaron otros nodos sin llegar a estos discos
cli-another-disk-newer-backup = si hay otro disco o un respaldo más reciente, agrégalo con --from; si no, repite el comando con --accept-loss

cli-citizen-token-must = el token de un ciudadano debe identificar a la persona: --person UUID
cli-contains-neither-pem = el archivo no contiene un certificado PEM ni una llave JWK

cli-not-serve-person-now = { $institution } no tiene autorización para atender a esta persona ahora ({ $facts }); una urgencia siempre se atiende: { $remedy }
cli-credential-valid = ; la credencial está vigente
cli-credential-not-valid-ask = ; la credencial NO es válida: pide otra identificación
cli-serve-person = { $institution } puede atender a esta persona, { $right }{ $card }
cli-seconds-ago = { " " }(con datos de hace { $seconds } s)
cli-since-date = { " " }desde { $date }
cli-own-institution = es su institución{ $since }
cli-emergency-must-justified = por urgencia, que debe justificarse (política { $policy })
cli-under-policy = por { $name } { $reference }{ $since } (política { $policy })

cli-only-before-allowed = aquí solo se admite «igual»; los conteos se indican con --free y --occupied
cli-clues-service-missing = falta la CLUES o el servicio
cli-before-applies-whole = «igual» reporta todo el hospital sin cambios, así que no lleva conteos; quítalos o indica un servicio en su lugar
cli-ward-report-accepted = aceptado
cli-ward-report-rejected = rechazado
cli-no-bed-board = No hay camas por número. Aparecen cuando el sistema del hospital las reporta, y solo las ven su personal y los operadores. Para ver los conteos, ejecuta: cupo ward list { $clues }
cli-no-bed-booked-until = no se puede reservar hasta que se confirme el número de camas: { $confirm }
cli-beds-registered = solo hay { $registered } camas registradas, y las que exceden ese número no se ofrecen; para registrar más: { $confirm }
cli-incoming-patients-no-bed = hay { $by } pacientes en camino sin cama disponible; revisa sus reservas: cupo booking list
cli-reserved-incoming-patients = camas apartadas o reservadas para pacientes en camino: { $kept }

cli-none-not-signed = ninguna: sin sesión
cli-self-declared-not-verified = identidad declarada, sin verificar
cli-certificate = certificado
cli-session = sesión

cli-line-not-valid-contexts = la línea { $line } no es válida en un archivo de contextos
cli-no-directory-contexts = no hay dónde guardar contextos: define HOME o XDG_CONFIG_HOME
cli-key-context-error = el contexto guardado tiene un valor no válido en { $key }: { $error }

cli-warning-detail = aviso: { $detail }

cli-json-invalid = JSON no válido en la línea { $line }, columna { $column }
cli-bench-index-stalled = El índice del historial no reporta avance. Revisa el espacio libre en disco; con --program, usa una versión cuyo estado incluya history.revision
cli-bench-not-cupo = no es un programa ejecutable de cupo; descomprímalo y aplíquele chmod +x
cli-bench-too-many-people = en la memoria de este equipo caben menos de { $limit } personas; reduce --people
cli-bench-starting = iniciando los servidores y cargando los datos de ejemplo
cli-bench-measuring = midiendo; último resultado: { $measurement }

### Output and errors of commands.

cli-place = { $what } ({ $place })
cli-cannot-use = no se puede usar { $file }
cli-cannot-use-remedy = revisa la ruta, los permisos y el espacio en disco
cli-signature-mismatch = el contenido de { $file } no coincide con su firma
cli-signature-mismatch-remedy = no confíes en la parte del archivo que no pasó la verificación; exporta otra copia desde otro nodo: cupo audit export

cli-booking-replaces-released = esta reserva sustituye a { $old }, que ya se liberó
cli-slot-closed = el horario de esta reserva se cerró; reprográmala: cupo booking transfer { $id }
cli-series-stays-cancelled = aviso: estas citas de la serie siguen canceladas: { $names }

cli-missing = falta
cli-ended = terminó
cli-differs = no coincide
cli-record-detail = registro { $at }: { $detail }
cli-not-a-booking = { $name } no es una reserva; usa bookings/N o N
cli-none-fields-name-id = se requiere uno de los campos name, id o request_id
cli-not-a-json-object = { $other } no es un objeto JSON
cli-nothing-to-compare = el archivo está vacío, así que no se compara nada

cli-booking-inactive = la reserva no está vigente o su horario se cerró; consulta qué pasó: cupo booking history { $id }

cli-practitioner-no-shift = el profesional con matrícula { $practitioner } no tiene turno el { $date }; consulta los turnos: cupo schedule show

cli-holds-facility-no-slot = las citas restantes son apartados sin confirmar o no tienen lugar en esta unidad; acuerda otro horario con cada paciente y usa cupo booking transfer
cli-death-restored = Se recuperó: { $names }.
cli-death-not-restored = No se recuperó: { $names }. Pregunta al paciente qué necesita antes de volver a reservar o a referirlo.
cli-representation-unconfirmed = El representante solo podrá agendar, cambiar y cancelar citas mientras un colega independiente o un operador no repita este comando.
cli-death-undone = Se anuló una defunción. Reservas recuperadas: { $restored }. Reservas y referencias sin recuperar: { $lost }.
cli-appointments-to-reschedule = citas que siguen pendientes de reprogramar: { $total }

cli-invalid-cluster-name = un nombre de clúster lleva de 1 a 32 letras minúsculas, dígitos y guiones
cli-invalid-certificate-subject = { $who } no es un titular de certificado válido; usa una forma como node:3, facility:OCIMB000011 u operator:1
cli-revoked = revocado
cli-expired = vencido
cli-valid = vigente

cli-init-level-not-raised = aviso: el clúster se inicializó, pero sigue en un nivel de funciones anterior, sin las funciones ni las protecciones más recientes; cuando respondan todos los nodos, ejecuta: cupo cluster upgrade

cli-credential-json-expected = proporciona la salida de `cupo credential issue -o json`
cli-year-out-of-range = { $date } está fuera de los años 0-9999

cli-zero-person-id = el identificador de la persona no puede ser cero

cli-referral-or-booking-expected = indica una referencia (1234 o referrals/1234) o una reserva (bookings/1234)

cli-warned = advertida
cli-skipped = omitida
cli-rejected = rechazada
cli-imported = se importarían
cli-were-imported = se importaron
cli-unchanged = { $unchanged } sin cambios,{ " " }
cli-import-totals = { $rows } filas: { $verb } { $imported }, { $unchanged }{ $skipped } omitidas, { $refused } rechazadas; { $warned } con advertencias
cli-report-truncated = el informe tiene { $left } líneas más: usa -o csv para verlas

cli-try-other-places = prueba con uno de estos lugares disponibles: { $places }; o busca de nuevo: cupo place find
cli-resume-from-part = { $detail }; para continuar, repite el comando con --from-part { $first }
cli-output-failed = no se pudieron escribir los datos
cli-output-failed-remedy = revisa el destino de stdout

cli-corrupt-characters = el archivo tiene caracteres no válidos: guárdalo como UTF-8

cli-token-expired = el token ya venció
cli-not-a-token = el archivo no contiene un token (JWT)

cli-temporary-identifier-format = escribe el identificador temporal como newborn:OCIMB000123:PULSERA (o foreigner:…, unidentified:…); la pulsera lleva hasta 32 caracteres y no debe incluir el nombre del paciente

cli-file-unreadable = no se puede leer { $file }
cli-file-unwritable = no se puede escribir { $file }
cli-file-too-large = { $file } tiene más de { $bytes_max } bytes
cli-file-invalid = { $file } no es válido
cli-credential-not-valid = la credencial no es válida
cli-no-credential-to-sign = no hay credencial que firmar
cli-published-no-key = la unidad { $facility } no ha publicado su llave de cifrado
cli-booking-of-other-person = la reserva { $booking } es de otra persona
cli-operation-impossible = no se puede realizar la operación
cli-policy-needs-operator = solo un operador puede instalar la política de acceso; no se hizo ningún cambio
cli-no-context = no existe el contexto { $name }
cli-no-identity-provider = no hay un proveedor de identidad configurado
cli-sign-in-failed = no se pudo iniciar sesión
cli-randomness-failed = falló el generador de números aleatorios del sistema
cli-without-policy-access = al inicializar un clúster también se instala una política, porque sin ella no reserva a nadie
cli-check-file-name = revisa el nombre del archivo
cli-file-exists-remedy = un archivo existente no se sobrescribe: usa otro nombre
cli-check-directory = revisa el directorio
cli-check-file-choice = revisa que sea el archivo correcto
cli-correct-file = corrige el archivo
cli-invalid-credential-remedy = no aceptes la credencial; verifícala en línea con un servidor
cli-issue-credential-first = primero expide la credencial: cupo credential issue
cli-missing-envelope-key-remedy = pide a la unidad que publique su llave con cupo envelope key publish, o indícala con --key
cli-check-booking-number = revisa el número de la reserva y el de la persona: cupo booking show
cli-correct-problem = corrige el problema indicado
cli-specify-operator = indica el operador con --author operator:NÚMERO o con CUPO_AUTHOR
cli-unknown-context-remedy = usa un contexto existente o crea este: cupo context use NOMBRE --cluster …
cli-specify-provider = indica el proveedor: cupo login --issuer URL, o usa un token: cupo login --token -
cli-sign-in-again = repite cupo login; si el problema continúa, avisa al administrador del proveedor
cli-try-again = inténtalo de nuevo

cli-suggest-waiting-list = para esperar un lugar en la unidad más cercana: { $command }

cli-cannot-write = no se puede escribir { $file }
cli-cannot-write-remedy = revisa la ruta, los permisos y el espacio en disco
cli-state-has-no-beds = ninguna unidad médica de { $state } tiene camas
cli-check-state-code = revisa la clave de la entidad: son las dos primeras letras de sus CLUES

cli-next-free-date = la siguiente fecha con citas libres es el { $date }; para verla, usa --day { $date }
cli-no-later-date-free = no hay citas libres después de la fecha solicitada; la más próxima es el { $date }; para verla, usa --day { $date }
cli-no-free-date = no hay citas libres en ninguna fecha

cli-teleconsultation-time-differs = aviso: { $name } no coincide con la hora de la teleconsulta; revisa la zona horaria

cli-error = no se puede escribir como TOML ({ $error })

cli-destination-is-outbox = --to y --outbox son el mismo archivo; usa archivos distintos
cli-specify-destination = indica el destino: --to ARCHIVO, --smtp URL, o --webhook URL con --secret
cli-invalid-mail-from = --mail-from debe ser solo una dirección, como citas@hospital.example.mx
cli-invalid-mail-to = --mail-to debe ser una dirección con { "{" }person{ "}" }, como { "{" }person{ "}" }@pacientes.example.mx
cli-appointment = Tu cita

cli-outbox-full = --outbox admite hasta { $max } citas; usa un archivo distinto por cada --facility

cli-not-an-outbox = el archivo no lo creó cupo remind con el mismo --facility; usa otro archivo en --outbox
cli-outbox-in-use = otro proceso de cupo remind está usando { $file }; espera a que termine

cli-delivery-paused-until = los envíos están en pausa hasta { $until } porque el receptor falló
cli-reminder-will-be-retried = queda pendiente para reintentarlo
cli-reminder-dropped = no se reintentará
cli-reminder-not-delivered = no se entregó el recordatorio { $id } ({ $detail }); { $outcome }

cli-invalid-quiet-hours = escribe el horario sin envíos como 21:00-8:00, con una duración de un minuto a 23 horas, o `none` para enviar a cualquier hora

cli-schedule-check-totals = Servicios revisados: { $answers_count }. Citas a cuyos pacientes hay que avisar: { $appointments }.
cli-closure-absence = el horario tiene un cierre o la ausencia de un profesional el { $day }; se quita con { $except } --remove
cli-slots-open-until = la agenda solo está abierta hasta el { $last }; para cerrar un día posterior usa { $except }
cli-day-holiday-name = el { $day } es día festivo: { $name }
cli-no-institution = no existe la institución { $code }; las registradas son: { $codes }
cli-holidays-need-recompute = días festivos: { $count }. Para aplicarlos a los días ya abiertos, recalcula: { $command }
cli-read-at-revision = para guardar una copia editada sin perder otros cambios, usa --expected-revision { $revision }
cli-request-not-applied = la solicitud no se aplicó y ya no se aplicará: puedes capturarla de nuevo

cli-file-names-other-facility = aviso: la columna clues del archivo indica otra unidad, { $other }, y tiene prioridad

cli-unknown-practitioner = el profesional con matrícula { $number } no tiene turnos aquí; revisa la matrícula
cli-stopped-at-service = Se detuvo en { $service }. Servicios cambiados: { $done_count } de { $all }.

cli-directory-unusable = no se puede usar { $directory }
cli-backup-unwritable-remedy = revisa los permisos y el espacio en disco, o usa otro directorio
cli-backup-corrupt = el respaldo en { $directory } está dañado
cli-backup-corrupt-remedy = crea otro respaldo en un directorio vacío y revisa este disco
cli-no-backup = no hay ningún respaldo en { $directory }
cli-no-backup-remedy = crea uno: cupo snapshot save --to { $directory }

cli-cluster-still-running = el clúster sigue funcionando: no hay nada que restaurar
cli-cluster-running-remedy = reemplaza el nodo perdido por uno nuevo (cupo cluster replace)
cli-restore-needs-accept-loss = no se escribió nada: al restaurar se pueden perder datos, así que se requiere --accept-loss
cli-restore-may-lose-writes = pueden perderse los cambios confirmados después de { $until }, y los que confirmaron otros nodos sin llegar a estos discos
cli-restore-loss-remedy = si hay otro disco o un respaldo más reciente, agrégalo con --from; si no, repite el comando con --accept-loss

cli-citizen-token-needs-person = el token de un ciudadano debe identificar a la persona: --person UUID
cli-not-certificate-or-jwk = el archivo no contiene un certificado PEM ni una llave JWK

cli-person-denied = { $institution } no tiene autorización para atender a esta persona ahora ({ $facts }); una urgencia siempre se atiende: { $remedy }
cli-credential-valid = ; la credencial está vigente
cli-credential-invalid-note = ; la credencial NO es válida: pide otra identificación
cli-person-allowed = { $institution } puede atender a esta persona, { $right }{ $card }
cli-seconds-ago = { " " }(con datos de hace { $seconds } s)
cli-since-date = { " " }desde { $date }
cli-own-institution = es su institución{ $since }
cli-emergency-basis = por urgencia, que debe justificarse (política { $policy })
cli-under-policy = por { $name } { $reference }{ $since } (política { $policy })

cli-only-as-before-allowed = aquí solo se admite «igual»; los conteos se indican con --free y --occupied
cli-clues-service-missing = falta la CLUES o el servicio
cli-before-applies-whole = «igual» reporta todo el hospital sin cambios, así que no lleva conteos; quítalos o indica un servicio en su lugar
cli-ward-report-accepted = aceptado
cli-ward-report-rejected = rechazado
cli-no-bed-board = No hay camas por número. Aparecen cuando el sistema del hospital las reporta, y solo las ven su personal y los operadores. Para ver los conteos, ejecuta: cupo ward list { $clues }
cli-beds-unconfirmed = no se puede reservar hasta que se confirme el número de camas: { $confirm }
cli-beds-above-registered = solo hay { $registered } camas registradas, y las que exceden ese número no se ofrecen; para registrar más: { $confirm }
cli-incoming-lack-beds = hay { $by } pacientes en camino sin cama disponible; revisa sus reservas: cupo booking list
cli-beds-reserved = camas apartadas o reservadas para pacientes en camino: { $kept }

cli-not-signed-in = ninguna: sin sesión
cli-identity-unverified = identidad declarada, sin verificar
cli-certificate = certificado
cli-session = sesión

cli-invalid-contexts-line = la línea { $line } no es válida en un archivo de contextos
cli-no-contexts-directory = no hay dónde guardar contextos: define HOME o XDG_CONFIG_HOME
cli-key-context-error = el contexto guardado tiene un valor no válido en { $key }: { $error }

cli-warning-detail = aviso: { $detail }

cli-json-invalid = JSON no válido en la línea { $line }, columna { $column }
cli-bench-index-stalled = El índice del historial no reporta avance. Revisa el espacio libre en disco; con --program, usa una versión cuyo estado incluya history.revision
cli-bench-not-cupo = no es un programa ejecutable de cupo; descomprímalo y aplíquele chmod +x
cli-bench-too-many-people = en la memoria de este equipo caben menos de { $limit } personas; reduce --people
cli-bench-starting = iniciando los servidores y cargando los datos de ejemplo
cli-bench-measuring = midiendo; último resultado: { $measurement }

### Output and errors of commands.

cli-place = { $what } ({ $place })
cli-cannot-use = no se puede usar { $file }
cli-check-path-permissions = revisa la ruta, los permisos y el espacio en disco
cli-not-signed = { $file } no coincide con lo que se firmó
cli-not-trust-names = no confíes en la parte indicada; exporta otra copia desde otro nodo: cupo audit export

cli-replaces-free-now = sustituye a { $old }, que ya quedó libre
cli-hour-closed = su horario se cerró; hay que reprogramarla: cupo booking transfer { $id }
cli-warning-visits-series = aviso: estas citas de la serie siguen canceladas: { $names }

cli-missing = falta
cli-ended = terminó
cli-stands-otherwise = no coincide
cli-record-detail = registro { $at }: { $detail }
cli-no-booking = { $name } no es una reserva; usa bookings/N o N
cli-none-fields-name-id = no tiene name, id ni request_id
cli-no-record = { $other } no es un registro
cli-file-empty-nothing = el archivo está vacío, así que no se compara nada

cli-booking-not-stand-hour = la reserva no está vigente o su horario se cerró: cupo booking history { $id }

cli-practitioner-no-shift = el profesional con matrícula { $practitioner } no tiene turno el { $date }: cupo schedule show

cli-holds-no-place = son apartados o no hay lugar en esta unidad: consulta a cada paciente y usa booking transfer
cli-appointments-still = citas que siguen pendientes de reprogramar: { $total }

cli-cluster-name-1-32 = un nombre de clúster lleva de 1 a 32 letras minúsculas, dígitos y guiones
cli-not-node-3-facility = { $who } no es node:3, facility:OCIMB000011 ni operator:1
cli-revoked = revocado
cli-expired = vencido
cli-valid = vigente

cli-warning-cluster-founded = aviso: el clúster se inicializó, pero sigue en un nivel de funciones anterior, sin las funciones ni las protecciones más recientes; cuando respondan todos los nodos, ejecuta: cupo cluster upgrade

cli-give-cupo-credential-issue = proporciona la salida de `cupo credential issue -o json`
cli-beyond-years-0-9999 = { $date } está fuera de los años 0-9999

cli-nobody-number-zero = el identificador de la persona no puede ser cero

cli-explained-1234-referrals = indica 1234, referrals/1234 o bookings/1234

cli-warned = advertida
cli-skipped = omitida
cli-refused = rechazada
cli-imported = se importarían
cli-imported-2 = se importaron
cli-unchanged-already = { $unchanged } sin cambios,{ " " }
cli-rows-skipped-refused = { $rows } filas: { $verb } { $imported }, { $unchanged }{ $skipped } omitidas, { $refused } rechazadas; { $warned } con advertencias
cli-more-lines-report = el informe tiene { $left } líneas más: usa -o csv para verlas

cli-room-look-further = hay lugar en { $places }; o busca otro: cupo place find
cli-go-same-command = { $detail }; para continuar, repite el comando con --from-part { $first }
cli-data-could-not-written = no se pudieron escribir los datos
cli-check-where-stdout-goes = revisa el destino de stdout

cli-damaged-letters = tiene caracteres dañados: guárdalo como UTF-8

cli-token-expired = el token ya venció
cli-no-token-jwt = no es un token (JWT)

cli-written-newborn-ocimb000123 = escríbelo como newborn:OCIMB000123:PULSERA (o foreigner, unidentified), con hasta 32 caracteres y sin el nombre

cli-cannot-read = no se puede leer { $file }
cli-cannot-written = no se puede escribir { $file }
cli-more-bytes = { $file } tiene más de { $bytes_max } bytes
cli-not-valid = { $file } no es válido
cli-credential-not-hold = la credencial no es válida
cli-no-credential-sign = no hay credencial que firmar
cli-published-no-key = { $facility } no ha publicado su llave
cli-booking-another-person = la reserva { $booking } es de otra persona
cli-cannot-done = no se puede realizar la operación
cli-policy-needs-operator = el autor de la política debe ser un operador; no se hizo ningún cambio
cli-no-context = no existe el contexto { $name }
cli-nobody-signed-yet = no hay un proveedor de identidad configurado
cli-not-signed-2 = no se pudo iniciar sesión
cli-system-gives-no-random = falló el generador de números aleatorios del sistema
cli-without-policy-nobody = sin una política no se controla el acceso a los datos de los pacientes, así que el clúster se inicializa con una
cli-check-file-name = revisa el nombre del archivo
cli-existing-key-not = una llave existente no se sobrescribe: usa otro nombre
cli-check-directory = revisa el directorio
cli-give-file-asked = revisa que sea el archivo correcto
cli-correct-file = corrige el archivo
cli-not-take = no la aceptes; verifica con un servidor
cli-issue-first = expídela antes: cupo credential issue
cli-ask-publish-cupo-envelope = pide a la unidad que la publique con cupo envelope key publish, o indica su llave con --key
cli-check-booking-number = revisa el número de la reserva y el de la persona: cupo booking get
cli-correct-said = corrige el problema indicado
cli-say-founds = indica el operador con --author operator:NÚMERO o con CUPO_AUTHOR
cli-give-make = usa uno de esos, o créalo: cupo context use NOMBRE --cluster …
cli-say-where = indica el proveedor: cupo login --issuer URL, o usa un token: cupo login --token -
cli-repeat-cupo-login = repite cupo login; si el problema continúa, avisa al administrador del proveedor
cli-repeat = inténtalo de nuevo

cli-wait-place-nearest-clinic = para esperar un lugar en la unidad más cercana: { $command }

cli-cannot-write = no se puede escribir { $file }
cli-check-path-permissions-space = revisa la ruta, los permisos y el espacio en disco
cli-no-facility-beds = ninguna unidad médica de { $state } tiene camas
cli-check-two-letters-clues = revisa la clave de la entidad: son las dos primeras letras de sus CLUES

cli-next-date-free-slot = la siguiente fecha con lugar es el { $date }: --day { $date }
cli-no-later-date-free = no hay lugar en fechas posteriores; la primera fecha con lugar es el { $date }: --day { $date }
cli-no-date-free-slot = no hay lugar en ninguna fecha

cli-warning-not = aviso: { $name } no coincide con la hora de la teleconsulta; revisa la zona horaria

cli-error-2 = no se puede escribir como TOML ({ $error })

cli-outbox-same-file = --to y --outbox son el mismo archivo; usa archivos distintos
cli-say-where-go = indica el destino: --to ARCHIVO, --smtp URL, o --webhook URL con --secret
cli-mail-address-alone-like = --mail-from debe ser solo una dirección, como citas@hospital.example.mx
cli-mail-address-person-like = --mail-to debe ser una dirección con { "{" }person{ "}" }, como { "{" }person{ "}" }@pacientes.example.mx
cli-appointment = Tu cita

cli-outbox-takes-appointments = --outbox admite hasta { $max } citas; usa uno por cada --facility

cli-cupo-remind-not-write = no lo creó cupo remind con el mismo --facility; usa otro archivo en --outbox
cli-another-cupo-remind-uses = otro proceso de cupo remind está usando { $file }; espera a que termine

cli-delivery-paused-until = los envíos están en pausa hasta { $until } porque el receptor falló
cli-stays-outbox = queda pendiente
cli-not-retried = no se reintentará
cli-reminder-not-delivered = no se entregó el recordatorio { $id } ({ $detail }); { $outcome }

cli-written-21-00-8 = escríbelo como 21:00-8:00, con una duración de un minuto a 23 horas; o none para enviar a cualquier hora

cli-services-appointments-told = Servicios: { $answers_count }. Citas por avisar: { $appointments }.
cli-closure-absence = el { $day } tiene un cierre o una ausencia; se quita con { $except } --remove
cli-slots-open-until = hay citas abiertas hasta el { $last }; para cerrar un día posterior usa { $except }
cli-day-rest = el { $day } es día festivo: { $name }
cli-no-institution = no existe la institución { $code }; las registradas son: { $codes }
cli-days-rest = días festivos: { $count }. Para aplicarlos a los días ya abiertos, recalcula: { $command }

cli-warning-column-clues = aviso: se usa la columna clues, que indica otra unidad: { $other }

cli-practitioner-no-shift-check = el profesional con matrícula { $number } no tiene turnos aquí; revisa la matrícula
cli-stopped-services-changed = Se detuvo en { $service }. Servicios cambiados: { $done_count } de { $all }.

cli-cannot-use-2 = no se puede usar { $directory }
cli-check-permissions-space = revisa los permisos y el espacio en disco, o usa otro directorio
cli-copy-damaged = el respaldo en { $directory } está dañado
cli-make-another-empty = crea otro en un directorio vacío y revisa este disco
cli-no-copy = no hay ningún respaldo en { $directory }
cli-make-cupo-snapshot = crea uno: cupo snapshot save --to { $directory }

cli-cluster-answers = el clúster sigue funcionando: no hay nada que restaurar
cli-put-new-node-place = reemplaza el nodo perdido por uno nuevo (cupo cluster replace)
cli-nothing-written = no se escribió nada: es necesario aceptar la posible pérdida de datos
cli-cluster-acknowledged-after = pueden perderse los cambios confirmados después de { $until }, y los que confirmaron otros nodos sin llegar a estos discos
cli-another-disk-newer-copy = si hay otro disco o un respaldo más reciente, agrégalo con --from; si no, repite el comando con --accept-loss

cli-citizen-token-names-person = el token de un ciudadano debe identificar a la persona: --person UUID
cli-no-certificate-pem-key = no contiene un certificado PEM ni una llave JWK

cli-not-see-now = { $institution } no tiene autorización para atender a esta persona ahora ({ $facts }); una urgencia siempre se atiende: { $remedy }
cli-credential-good-today = ; la credencial está vigente
cli-credential-not-good = ; la credencial NO es válida: pide otra identificación
cli-see-now = { $institution } puede atender a esta persona, { $right }{ $card }
cli-known-ago = { " " }(con datos de hace { $seconds } s)
cli-since-date = { " " }desde { $date }
cli-own-institution = es su institución{ $since }
cli-emergency-justified-policy = por urgencia, que debe justificarse (política { $policy })
cli-name-reference-since = por { $name } { $reference }{ $since } (política { $policy })

cli-only-before-stands = aquí solo se admite «igual»; los conteos se indican con --free y --occupied
cli-clues-service-missing = falta la CLUES o el servicio
cli-before-whole-hospital = «igual» aplica a todo el hospital: quita los conteos o indica su servicio
cli-accepted = aceptada
cli-refused-2 = rechazada
cli-nothing-booked-until = no se puede reservar hasta que se confirme el número de camas: { $confirm }
cli-beds-registered = hay { $registered } camas registradas; las demás no se ofrecen: { $confirm }
cli-patients-way-whom-no = hay { $by } pacientes en camino sin cama disponible: cupo booking list
cli-kept-patients-way = { $kept } están reservadas para pacientes en camino

cli-nothing-not-signed = ninguna: sin sesión
cli-word = identidad declarada, sin verificar
cli-certificate = certificado
cli-login = sesión

cli-line-no-context = la línea { $line } no es válida en un archivo de contextos
cli-no-place-contexts = no hay dónde guardar contextos: define HOME o XDG_CONFIG_HOME
cli-key-context-error = { $key } del contexto: { $error }

cli-warning-detail = aviso: { $detail }

cli-json-invalid = JSON no válido en la línea { $line }, columna { $column }

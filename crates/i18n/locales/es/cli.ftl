### Output and errors of commands.

cli-place = { $what } ({ $place })
cli-cannot-use = no puedo usar { $file }
cli-check-path-permissions = revisa la ruta, los permisos y el espacio
cli-not-signed = { $file } no es lo que se firmó
cli-not-trust-names = no confíes en lo que nombra; pide otra copia a otro nodo: cupo audit export

cli-replaces-free-now = sustituye a { $old }, que ya quedó libre
cli-hour-closed = su horario está cerrado; hay que cambiarla: cupo booking transfer { $id }
cli-warning-visits-series = aviso: estas citas de la serie siguen canceladas: { $names }

cli-missing = falta
cli-ended = terminó
cli-stands-otherwise = está distinta
cli-record-detail = registro { $at }: { $detail }
cli-no-booking = { $name } no es una reserva: bookings/N o N
cli-none-fields-name-id = no tiene name, id ni request_id
cli-no-record = { $other } no es un registro
cli-file-empty-nothing = el archivo está vacío, así que no se compara nada

cli-booking-not-stand-hour = la reserva no está en pie, o su horario se cerró: cupo booking history { $id }

cli-practitioner-no-shift = la matrícula { $practitioner } no tiene turno el { $date }: cupo schedule show

cli-holds-no-place = son apartados, o aquí no hay lugar: pregunta a cada persona, y usa booking transfer
cli-appointments-still = citas que siguen sin lugar: { $total }

cli-cluster-name-1-32 = un nombre de clúster lleva de 1 a 32 letras minúsculas, dígitos y guiones
cli-not-node-3-facility = { $who } no es node:3, facility:OCIMB000011 ni operator:1
cli-revoked = revocado
cli-expired = vencido
cli-valid = vigente

cli-warning-cluster-founded = aviso: el clúster se fundó, pero sigue en un nivel anterior, sin las funciones ni las protecciones más recientes; cuando respondan todos los nodos: cupo cluster upgrade

cli-give-cupo-credential-issue = da la salida de `cupo credential issue -o json`
cli-beyond-years-0-9999 = { $date } está fuera de los años 0-9999

cli-nobody-number-zero = nadie tiene el número cero

cli-explained-1234-referrals = se explica 1234 o referrals/1234, o bookings/1234

cli-warned = advertida
cli-skipped = omitida
cli-refused = rechazada
cli-imported = se importarían
cli-imported-2 = se importaron
cli-unchanged-already = { $unchanged } ya estaban igual,{ " " }
cli-rows-skipped-refused = { $rows } renglones: { $verb } { $imported }, { $unchanged }{ $skipped } omitidos, { $refused } rechazados; { $warned } con advertencias
cli-more-lines-report = { $left } líneas más del informe: pídelas con -o csv

cli-room-look-further = hay lugar en { $places }; o busca otro: cupo place find
cli-go-same-command = { $detail }; para seguir, la misma orden con --from-part { $first }
cli-data-could-not-written = no pude escribir los datos
cli-check-where-stdout-goes = revisa a dónde va stdout

cli-damaged-letters = tiene letras dañadas: guárdalo como UTF-8

cli-token-expired = el token ya venció
cli-no-token-jwt = no es un token (JWT)

cli-written-newborn-ocimb000123 = se escribe newborn:OCIMB000123:PULSERA (o foreigner, unidentified), hasta 32 letras y sin nombre

cli-cannot-read = no se puede leer { $file }
cli-cannot-written = no se puede escribir { $file }
cli-more-bytes = { $file } tiene más de { $bytes_max } bytes
cli-not-valid = { $file } no es válido
cli-credential-not-hold = la credencial no vale
cli-no-credential-sign = no hay credencial que firmar
cli-published-no-key = { $facility } no ha publicado su llave
cli-booking-another-person = la reserva { $booking } es de otra persona
cli-cannot-done = así no se puede
cli-policy-needs-operator = nadie responde por la política; nada se fundó
cli-no-context = no hay un contexto { $name }
cli-nobody-signed-yet = aquí nadie ha iniciado sesión
cli-not-signed-2 = no se inició la sesión
cli-system-gives-no-random = el sistema no da bytes al azar
cli-without-policy-nobody = sin política nadie juzga con qué derecho se ve a una persona: un clúster se funda con una
cli-check-file-name = revisa el nombre del archivo
cli-existing-key-not = una llave existente no se reemplaza: da un nombre nuevo
cli-check-directory = revisa el directorio
cli-give-file-asked = da el archivo que se pide
cli-correct-file = corrige el archivo
cli-not-take = no la aceptes; verifica con un servidor
cli-issue-first = expídela antes: cupo credential issue
cli-ask-publish-cupo-envelope = pídele que la publique, cupo envelope key publish, o da la suya con --key
cli-check-booking-number = revisa el número de la reserva y el de la persona: cupo booking get
cli-correct-said = corrige lo que se dice
cli-say-founds = di quién la funda: --author operator:NÚMERO, o CUPO_AUTHOR
cli-give-make = di uno de esos, o créalo: cupo context use NOMBRE --cluster …
cli-say-where = di dónde: cupo login --issuer URL, o trae un token: cupo login --token -
cli-repeat-cupo-login = repite cupo login; si sigue igual, avisa a quien opera el proveedor
cli-repeat = repite

cli-wait-place-nearest-clinic = para esperar un lugar en la unidad más cercana: { $command }

cli-cannot-write = no puedo escribir { $file }
cli-check-path-permissions-space = revisa la ruta, los permisos y el espacio
cli-no-facility-beds = ningún establecimiento de { $state } tiene camas
cli-check-two-letters-clues = revisa las dos letras con que empiezan sus CLUES

cli-next-date-free-slot = la siguiente fecha con lugar es el { $date }: --day { $date }
cli-no-later-date-free = después no hay lugar; antes sí, desde el { $date }: --day { $date }
cli-no-date-free-slot = ninguna fecha tiene lugar

cli-warning-not = aviso: { $name } no es a la hora de la teleconsulta; revisa la zona horaria

cli-error-2 = no se puede escribir como TOML ({ $error })

cli-outbox-same-file = --to y --outbox son el mismo archivo; da dos distintos
cli-say-where-go = di a dónde van: --to ARCHIVO, --smtp URL, o --webhook URL con --secret
cli-mail-address-alone-like = --mail-from es solo una dirección, como citas@hospital.example.mx
cli-mail-address-person-like = --mail-to es una dirección con { "{" }person{ "}" }, como { "{" }person{ "}" }@pacientes.example.mx
cli-appointment = Tu cita

cli-outbox-takes-appointments = en --outbox caben { $max } citas; usa uno por cada --facility

cli-cupo-remind-not-write = no lo escribió cupo remind con el mismo --facility; da otro archivo en --outbox
cli-another-cupo-remind-uses = otro cupo remind usa { $file }; espera a que termine

cli-delivery-paused-until = los envíos están en pausa hasta { $until } porque el receptor falló
cli-stays-outbox = queda pendiente
cli-not-retried = no se reintentará
cli-reminder-not-delivered = no se entregó el recordatorio { $id } ({ $detail }); { $outcome }

cli-written-21-00-8 = se escribe 21:00-8:00, de un minuto a 23 horas; o none para enviar a toda hora

cli-services-appointments-told = Servicios: { $answers_count }. Citas por avisar: { $appointments }.
cli-closure-absence = el { $day } tiene un cierre o una ausencia; se quita con { $except } --remove
cli-slots-open-until = hay citas abiertas hasta el { $last }; un día posterior se cierra con { $except }
cli-day-rest = el { $day } es de descanso: { $name }
cli-no-institution = no hay una institución { $code }; las que hay: { $codes }
cli-days-rest = días de descanso: { $count }. Los días ya abiertos cambian al recalcular: { $command }

cli-warning-column-clues = aviso: vale la columna clues, que nombra otra unidad: { $other }

cli-practitioner-no-shift-check = la matrícula { $number } no tiene turnos aquí; revísala
cli-stopped-services-changed = Se detuvo en { $service }. Servicios cambiados: { $done_count } de { $all }.

cli-cannot-use-2 = no puedo usar { $directory }
cli-check-permissions-space = revisa sus permisos y su espacio, o usa otro directorio
cli-copy-damaged = la copia en { $directory } está dañada
cli-make-another-empty = haz otra en un directorio vacío, y revisa este disco
cli-no-copy = no hay ninguna copia en { $directory }
cli-make-cupo-snapshot = haz una: cupo snapshot save --to { $directory }

cli-cluster-answers = el clúster responde: no hay nada que restaurar
cli-put-new-node-place = pon un nodo nuevo en el lugar del perdido (cupo cluster replace)
cli-nothing-written = no escribí nada: hay que aceptar lo que puede faltar
cli-cluster-acknowledged-after = puede faltar lo que el clúster confirmó después de { $until }, y lo que confirmaron otros nodos sin que llegara a estos discos
cli-another-disk-newer-copy = si queda otro disco u otra copia más nueva, añádelos con --from; si no, repite el comando con --accept-loss

cli-citizen-token-names-person = el token de un ciudadano dice qué persona es: --person UUID
cli-no-certificate-pem-key = no tiene un certificado en PEM ni una llave en JWK

cli-not-see-now = { $institution } no tiene autorización para esto ahora ({ $facts }); una urgencia se atiende siempre: { $remedy }
cli-credential-good-today = ; la credencial vale hoy
cli-credential-not-good = ; la credencial NO vale: pide otra forma de saber quién es
cli-see-now = { $institution } puede atenderle ahora, { $right }{ $card }
cli-known-ago = { " " }(según lo sabido hace { $seconds } s)
cli-since-date = { " " }desde { $date }
cli-own-institution = es su institución{ $since }
cli-emergency-justified-policy = por urgencia, que debe justificarse (política { $policy })
cli-name-reference-since = por { $name } { $reference }{ $since } (política { $policy })

cli-only-before-stands = aquí solo va «igual»; las cuentas se dan con --free y --occupied
cli-clues-service-missing = falta la CLUES o el servicio
cli-before-whole-hospital = «igual» es para todo el hospital: quita las cuentas, o di de qué servicio son
cli-accepted = aceptada
cli-refused-2 = rechazada
cli-nothing-booked-until = nada se reserva hasta que alguien confirme cuántas camas hay: { $confirm }
cli-beds-registered = hay { $registered } camas registradas; las demás no se ofrecen: { $confirm }
cli-patients-way-whom-no = vienen { $by } pacientes para los que no queda cama: cupo booking list
cli-kept-patients-way = { $kept } se guardan para pacientes que vienen

cli-nothing-not-signed = nada: sin sesión
cli-word = su palabra
cli-certificate = un certificado
cli-login = una sesión

cli-line-no-context = la línea { $line } no es de un contexto
cli-no-place-contexts = no hay dónde guardar contextos: define HOME o XDG_CONFIG_HOME
cli-key-context-error = { $key } del contexto: { $error }

cli-warning-detail = aviso: { $detail }

cli-json-invalid = el JSON está mal en la línea { $line }, columna { $column }

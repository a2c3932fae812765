### Errors in values that people type.

input-counts-not-add-up = las cuentas no suman el total de camas; revísalas
input-total-shows-others = según el total, las demás no se pueden usar
input-unusable-beds-subtracted = se descuentan las que no se pueden usar; si ya estaban descontadas, da el total
input-free-beds-offered = se ofrecen { $usable } de { $vacant } camas libres: { $detail }

input-or = { " " }o{ " " }
input-text-choices = «{ $text }» puede ser { $choices }
input-must-parent-guardian = debe ser parent (madre o padre), guardian (tutor) o helper (ayudante)
input-purpose-availability-booking = un fin es availability, booking, teleconsultation, referral-documents o prescription
input-deed-hold-book-receive = un acto es hold, book, receive o disclose
input-basis-consent-judicial = un fundamento es consent, judicial-order, emergency, consent-request o kept
input-triage-red-orange-yellow = el triage es red (rojo), orange (naranja), yellow (amarillo), green (verde) o blue (azul)
input-level-first-second-third = un nivel es first, second o third
input-sex-female-male = el sexo es female (mujer) o male (hombre)
input-channel-app-counter-kiosk = un medio es app, counter, kiosk, telephone o paper
input-booking-kept-keep-given = una reserva se conserva (keep) o se libera (release)
input-role-desk-facility-citizen = un papel es desk, facility, citizen, operator o auditor
input-coverage-active-suspended = una cobertura es active o suspended
input-stage-requested-searching = una etapa es requested, searching, offered, accepted, transport-arranged, departed, arrived, admitted, return-owed, returned o closed
input-advances-transport-arranged = se avanza a transport-arranged, departed o admitted
input-closed-withdrawn-died = se cierra por withdrawn, died, improved o taken-elsewhere
input-reason-not-needed-followed = una razón es not-needed, followed-here, declined, origin-unable, died u other
input-reason-no-bed-staff = una razón es no-bed, no-staff, no-specialist, no-equipment, isolation, needs-higher-level, does-not-meet-criteria u other
input-reason-life-danger-unable = una razón es life-in-danger, unable-to-consent, none-nearer, own-institution-full o declared-in-error
input-institution-three-letters = una institución son tres letras, como IMS

input-missing-where-none = falta; si no hay ninguna, es 0
input-missing-say-how = falta: di en cuántas de las libres cabe un paciente, porque hay camas bloqueadas, de contingencia o cerradas
input-field-problem = { $field }: { $problem }
input-no-counts-skipped = no tiene cuentas y se omite
input-same-service-line = el mismo servicio está en la línea { $line }
input-before-stands-alone = «igual» va solo: deja vacías las demás cuentas, o escríbelas todas
input-must-number-beds-before = debe ser un número de camas, o «igual» si nada ha cambiado
input-merged-row-above = está combinada con la fila de arriba; da a cada servicio su propia cuenta
input-table-date-but-no = la tabla tiene fecha pero no hora, así que las camas se dan por contadas ahora; agrega la columna «hora de corte»
input-missing-give-column = falta; dala en esta columna, o una vez para todas en el comando
input-must-service-code-name = debe ser la clave o el nombre de un servicio, como en cupo facility get CLUES
input-facility-no-beds = ese establecimiento no tiene esas camas; mira cupo ward list CLUES
input-column-detail = { $column }: { $detail }

input-calendar-day-written-2026 = un día del calendario se escribe 2026-11-22
input-looks-like-serial-number = parece el número de serie de una fecha; da a la celda formato de fecha, o escribe 2026-11-22
input-date-not-fall-weekday = esa fecha no cae en ese día de la semana; corrige uno de los dos

input-period-written-2027-03 = un periodo se escribe «25/03/2027 al 26/03/2027», del primer día al último

input-no-column-source = no hay columna «fuente»; se anota { $source } como fuente
input-day-another-line-too = este día ya está en otra línea
input-room-days = caben { $holidays_max } días; quita los que ya pasaron

input-part-day-morning-until = una parte del día es mañana (hasta las 12:00), tarde (12:00-19:00), noche (desde las 19:00), u horas como 8:00-12:30
input-weekday-monday-tuesday = un día de la semana es lunes, martes, …

input-say-120-characters-fewer = dilo en 120 letras o menos
input-say-how-urgent-colour = di qué tan urgente es con su color: rojo, naranja, amarillo, verde o azul
input-red-orange-wait-no = rojo y naranja no esperan una cita: pide una cama, como «urgencias rojo»
input-say-triage-colour-age = di un solo color de triage, una edad y un sexo
input-not-understood = no entiendo «{ $words }»:{ " " }
input-name-kind-bed-icu = { $prefix }di un tipo de cama (UCI, urgencias) o una especialidad

input-file-no-policy = el archivo no es una política
input-compare-prints = compáralo con el que escribe: cupo policy sample

input-read-service = «{ $wanted }» se lee como el servicio { $code }

input-hour-written-9-00 = una hora se escribe 9:00, 14:30 o 2:30 p.m.
input-hours-written-8-00 = un horario se escribe «8:00 a 14:00», uno por fila
input-afternoon-night = puede ser de tarde o de madrugada; escríbela como 14:00 o 02:00 (en un libro, como texto: '02:00)

input-weeks-month-1-2 = las semanas del mes son 1, 2, 3, 4 y «última», separadas por comas
input-no-shift = no hay turnos; escribe uno por fila
input-field-problem-2 = { $field }: { $problem }
input-differs-columns = no coincide con las columnas desde y hasta; deja un solo horario
input-must-yes-no = debe ser sí o no

input-state-name-inegi-number = un estado es su nombre, su número del INEGI o las dos letras con que empiezan sus CLUES: Oaxaca, 20 u OC
input-or-2 = { " " }o{ " " }
input-write-letters = «{ $text }» puede ser { $names }: escribe sus letras

input-time-written-2026-11 = una hora se escribe 2026-11-22 8:30, o 2026-11-22T08:30:00-06:00 (RFC 3339)
input-hour-written-9-00-14 = una hora se escribe 9:00, 14:30 o 2:30 p.m.
input-zone-mexico-city = ¿de qué zona? En la Ciudad de México es { $here }
input-clocks-skip-hour-day = ese día los relojes saltan esa hora: siguen en { $time }
input-hour-twice = esa hora ocurre dos veces: { $earlier } o { $later }

input-time-written-500ms-10s = un plazo se escribe 500ms, 10s, 2m o 1h, de 1ms a 24h
input-request-identified-uuidv7 = una solicitud se identifica con un UUIDv7
input-person-random-uuid-not = una persona es un UUID al azar distinto de cero; aquí no va su CURP
input-clues-five-letters-six = una CLUES son cinco letras y seis dígitos, como OCIMB000123
input-position-written-19-4326 = una posición se escribe 19.4326,-99.1332: grados al norte y al este
input-not-mexico = no está en México; se escribe 19.4326,-99.1332, con punto: grados al norte y al este
input-not-mexico-maybe = no está en México; quizá es { $probably }
input-member-written-1-127 = un miembro se escribe 1=127.0.0.1:7401
input-distance-kilometres-more-0 = una distancia son kilómetros, más de 0 y hasta 20100
input-hold-booking-named-1234 = un apartado o reserva se nombra 1234, holds/1234 o bookings/1234
input-referral-named-1234 = una referencia se nombra 1234 o referrals/1234
input-public-key-64-hexadecimal = una llave pública son 64 dígitos hexadecimales, como en cupo audit head
input-jurisdiction-two-capital = una jurisdicción son dos letras mayúsculas de ISO 3166-1, como MX
input-area-general-intensive = un área es general, intensive, intermediate, emergency, labour, recovery, newborn, neonatal-intensive, burns o psychiatric
input-age-adult-paediatric = una edad es adult o paediatric
input-specialty-name-cardiology = una especialidad es su nombre (cardiología) o su número (8); ver cupo facility get
input-asks-desk-17 = quien pide es desk:17; el papel: desk, facility, citizen, operator o auditor

input-days-written-like-mon = los días se escriben como lun-vie, «lunes a viernes» o «martes, jueves»
input-write-only-weekdays = escribe aquí solo días de la semana; los festivos van en su propia columna u opción

input-either-write-like = { $day_first } o { $month_first }: puede ser cualquiera de los dos; escríbelo así

input-must-whole-number-more = debe ser un número entero, { $min } o más

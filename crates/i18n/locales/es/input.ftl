### Errors in values that people type.

input-counts-do-not-add-up = los conteos no suman el total de camas; revísalos
input-total-shows-others = según el total de camas, las demás camas libres no se pueden usar
input-unusable-beds-subtracted = las camas que no se pueden usar se descontaron de las libres; si tu conteo ya las excluye, indica también el total de camas
input-free-beds-offered = se ofrecen { $usable } de { $vacant } camas libres: { $detail }
input-part-exceeds-whole = { $part } tiene más camas, o más camas ocupadas, que { $whole }, que las incluye; revisa los conteos
input-implausible-occupancy = { $column } es { $occupied } para { $total } camas, lo que las excede en más de 10 % o de 2 pacientes; revisa ambos números
input-nhsn-and-irag = la fila tiene conteos de NHSN y de la Red IRAG, que pueden ser de las mismas camas; deja solo uno de los dos
input-no-icu-counts = no hay conteos de UCI, así que todas las camas de hospitalización se toman como generales
input-only-percentages = la tabla solo tiene porcentajes, que no dicen cuántas camas están libres; agrega los números de camas, como IRAG_GEN_Ocupadas e IRAG_GEN_Disponibles
input-second-hospital = indica un segundo hospital; agrega una columna clues, o usa un archivo por hospital
input-same-hospital-and-time = la línea { $line } tiene el mismo hospital y la misma fecha y hora; deja solo una de las dos
input-older-rows-skipped = solo se lee la fila más reciente de cada hospital; filas anteriores omitidas: { $older }
input-counted-at-midnight = una fecha sin hora se toma como las 00:00, y no se pueden reservar camas contadas hace más de dos horas; agrega la columna «hora de corte»
input-one-ward-several-kinds = indica un solo servicio, pero la fila cuenta varios tipos de camas; déjalo vacío, o usa una fila por servicio
input-no-ward-of-kind = se omiten las camas de { $code }, porque el hospital no tiene un servicio de ese tipo, o tiene varios
input-no-ward-of-any-kind = ningún servicio del hospital corresponde a estos tipos de camas; revisa su CLUES, o usa una fila por servicio

input-or = { " " }o{ " " }
input-text-could-choices = «{ $text }» puede ser { $choices }
input-invalid-representative-kind = el tipo de representante debe ser parent (madre o padre), guardian (tutor) o helper (persona de apoyo)
input-invalid-purpose = la finalidad debe ser availability, booking, teleconsultation, referral-documents, prescription o records
input-invalid-action = la acción debe ser hold, book, receive o disclose
input-invalid-legal-basis = el fundamento debe ser consent, judicial-order, emergency, consent-request o kept
input-invalid-triage-level = el triage debe ser red (rojo), orange (naranja), yellow (amarillo), green (verde) o blue (azul)
input-invalid-level = el nivel debe ser first, second o third
input-invalid-sex = el sexo debe ser female (mujer) o male (hombre)
input-visit-type-invalid = el tipo de cita debe ser primera vez, seguimiento o resultados
input-invalid-channel = el medio debe ser app, counter, kiosk, telephone o paper
input-invalid-booking-decision = la decisión debe ser keep (conservar la reserva) o release (liberarla)
input-consent-term = el plazo debe ser booking, care o visit:FECHA, con la fecha u hora en que termina la cita
input-invalid-role = el rol debe ser desk, facility, citizen, operator o auditor
input-invalid-coverage = la cobertura debe ser active o suspended
input-invalid-stage = la etapa debe ser requested, searching, offered, accepted, transport-arranged, departed, arrived, admitted, return-owed, returned o closed
input-invalid-next-stage = la etapa debe ser transport-arranged, departed o admitted
input-invalid-close-reason = el motivo de cierre debe ser withdrawn, died, improved o taken-elsewhere
input-invalid-no-return-reason = el motivo debe ser not-needed, followed-here, declined, origin-unable, died u other
input-invalid-decline-reason = el motivo debe ser no-bed, no-staff, no-specialist, no-equipment, isolation, needs-higher-level, does-not-meet-criteria u other
input-invalid-justification = el motivo debe ser life-in-danger, unable-to-consent, none-nearer, own-institution-full o declared-in-error
input-invalid-institution-code = la clave de institución debe tener tres letras, como IMS

input-count-missing = falta; escribe 0 si no hay ninguna
input-unusable-beds-exceed-total = hay más camas bloqueadas, de contingencia y cerradas que camas en total; cuenta también como libres las que estén vacías
input-usable-count-missing = falta: indica cuántas de las camas libres pueden recibir un paciente, porque hay camas bloqueadas, de contingencia o cerradas
input-field-problem = { $field }: { $problem }
input-row-without-counts = no tiene conteos y se omite
input-duplicate-service = el mismo servicio está en la línea { $line }
input-as-before-with-counts = «igual» no se combina con números: deja vacíos los demás conteos, o escríbelos todos
input-invalid-bed-count = debe ser un número de camas, o «igual» si nada ha cambiado
input-merged-count-cell = está combinada con la fila de arriba; escribe el conteo de cada servicio por separado
input-date-without-time = la tabla tiene fecha pero no hora, así que se usa la hora actual para el conteo; agrega la columna «hora de corte»
input-column-or-option-missing = falta; indícala en esta columna, o en el comando para todas las filas
input-invalid-service = debe ser la clave o el nombre de un servicio de la unidad
input-unknown-ward = esa unidad médica no tiene ese servicio con camas; consulta cupo ward list CLUES
input-column-detail = { $column }: { $detail }

input-invalid-date = escribe la fecha como 2026-11-22
input-date-is-serial-number = parece el número de serie de una fecha; da a la celda formato de fecha, o escribe 2026-11-22
input-location-inexact = eso no identifica un código postal o municipio exacto
input-ambiguous-location = eso no identifica un código postal o municipio exacto; quizá buscas: { $names }
input-location-unknown = no se encontró el lugar; escribe un código postal de cinco dígitos, como 06700, o un municipio y su estado
input-weekday-mismatch = esa fecha no cae en ese día de la semana; corrige uno de los dos

input-invalid-period = un periodo se escribe «25/03/2027 al 26/03/2027», del primer día al último

input-source-column-missing = no hay columna «fuente»; se anota { $source } como fuente
input-duplicate-day = este día ya está en otra línea
input-too-many-holidays = se admiten hasta { $holidays_max } días; quita los que ya pasaron

input-invalid-part-of-day = indica mañana (hasta las 12:00), tarde (12:00-19:00), noche (desde las 19:00) o un horario como 8:00-12:30
input-invalid-weekday = el día de la semana debe ser lunes, martes, …

input-reason-too-long = el motivo admite hasta { $max } caracteres; acórtalo
input-invalid-urgency = indica la urgencia con su color de triage: rojo, naranja, amarillo, verde o azul
input-labour-bed-for-male = una cama de labor no corresponde a un paciente hombre; corrige el sexo o el tipo de cama
input-specify-one-age-and-sex = indica una edad y un sexo que no se contradigan
input-triage-which = el texto dice { $one } y { $other }. ¿Cuál es el triage? Elige el color
input-need-has-no-service = indica un tipo de cama (UCI, urgencias, piso) o una especialidad
input-pregnant-male = el texto dice hombre y embarazada; corrige el sexo o quita el embarazo
input-vocabulary-too-large = el archivo pasa de { $max } KiB; deja solo las palabras que cupo no conoce
input-vocabulary-encoding = el archivo no está en UTF-8; guárdalo con esa codificación
input-vocabulary-malformed = corrige la línea { $line }: { $problem }
input-vocabulary-entry = entrada { $number } («{ $first }»): { $problem }
input-vocabulary-no-words = escribe en words al menos una palabra
input-vocabulary-phrase = «{ $phrase }» debe tener de 1 a { $max } palabras, y no empezar ni terminar con un enlace como «de»
input-vocabulary-taken = «{ $phrase }» ya tiene otro significado; quítala o usa una frase más larga
input-vocabulary-area = «{ $name }» no es un área; usa general, intensive, intermediate, emergency, labour, recovery, newborn, neonatal-intensive, burns o psychiatric
input-vocabulary-pathway = «{ $name }» no es un código; usa heart-attack, stroke, obstetric o trauma
input-vocabulary-triage = el triage nunca se deduce del motivo; quita triage o agrega role = "keyword"
input-triage-misspelt = «{ $word }» se parece a { $level }, pero el triage nunca se adivina: corrige la palabra o elige el color
input-age-too-high = la edad debe ser de { $max } años o menos
input-age-invalid = la edad debe ser de 0 a { $max } años cumplidos, adult o paediatric
input-age-outside-group = los servicios de adultos admiten pacientes desde los { $min } años y los pediátricos, menores de { $adult }; corrige la edad o quita el grupo de edad

input-invalid-policy = el archivo no es una política válida
input-invalid-policy-remedy = compara el archivo con la salida de: cupo policy sample

input-service-read-as = «{ $wanted }» se interpreta como el servicio { $code }

input-invalid-shift-time = escribe la hora como 9:00, 14:30 o 2:30 p.m.
input-invalid-hours = escribe el horario como «8:00 a 14:00», uno por fila
input-afternoon-night = la hora puede ser de tarde o de madrugada; escríbela como 14:00 o 02:00 (en Excel, como texto: '02:00)
input-shift-length-ambiguous = el horario puede ser de 12 o de 24 horas; escribe el fin como 20:00 u 08:00 (en Excel, como texto: '08:00)

input-invalid-month-weeks = las semanas del mes son 1, 2, 3, 4 y «última», separadas por comas
input-no-shifts = no hay turnos; escribe uno por fila
input-problem-in-field = { $field }: { $problem }
input-differs-columns = no coincide con las columnas desde y hasta; deja un solo horario
input-expected-yes-or-no = debe ser sí o no

input-invalid-state = indica la entidad con su nombre, su clave del INEGI o las dos primeras letras de sus CLUES: Oaxaca, 20 u OC
input-or-separator = { " " }o{ " " }
input-ambiguous-state = «{ $text }» puede ser { $names }: escribe su clave de dos letras

input-invalid-date-time = escribe la fecha y hora como 2026-11-22 8:30 o 2026-11-22T08:30:00-06:00 (RFC 3339)
input-invalid-time = escribe la hora como 9:00, 14:30 o 2:30 p.m.
input-time-zone-missing = falta la zona horaria; en la Ciudad de México sería { $here }
input-time-skipped = esa hora no existe por el cambio de horario; la siguiente es { $time }
input-time-occurs-twice = esa hora ocurre dos veces: { $earlier } o { $later }

input-invalid-duration = escribe la duración como 500ms, 10s, 2m o 1h, de 1ms a 24h
input-invalid-request-id = el identificador de la solicitud debe ser un UUIDv7
input-invalid-person-id = el identificador de una persona es un UUID aleatorio distinto de cero, no su CURP
input-invalid-clues = una CLUES tiene cinco letras y seis dígitos, como OCIMB000123
input-invalid-position = escribe la ubicación como 19.4326,-99.1332: latitud y longitud en grados
input-outside-mexico = la ubicación no está en México; escribe latitud y longitud con punto decimal, como 19.4326,-99.1332
input-outside-mexico-suggestion = la ubicación no está en México; quizá quisiste decir { $probably }
input-invalid-member = escribe cada miembro como 1=127.0.0.1:7401
input-invalid-distance = la distancia va en kilómetros, más de 0 y hasta 20100
input-invalid-booking = indica el apartado o la reserva como 1234, holds/1234 o bookings/1234
input-invalid-referral = indica la referencia como 1234 o referrals/1234
input-invalid-public-key = una llave pública tiene 64 dígitos hexadecimales, como en cupo audit head
input-invalid-jurisdiction = la jurisdicción se indica con dos letras mayúsculas de ISO 3166-1, como MX
input-invalid-area = el área debe ser general, intensive, intermediate, emergency, labour, recovery, newborn, neonatal-intensive, burns o psychiatric
input-invalid-age-group = el grupo de edad debe ser adult o paediatric
input-invalid-specialty = indica la especialidad por su nombre (cardiología) o su número (8)
input-invalid-author = escribe el autor como desk:17; el rol puede ser desk, facility, citizen, operator o auditor

input-invalid-weekdays = los días se escriben como lun-vie, «lunes a viernes» o «martes, jueves»
input-holidays-among-weekdays = escribe aquí solo días de la semana; los festivos van en su propia columna u opción

input-ambiguous-date = la fecha es ambigua; escríbela como { $day_first } o { $month_first }

input-expected-whole-number = debe ser un número entero, { $min } o más

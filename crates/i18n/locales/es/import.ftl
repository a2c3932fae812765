### Errors and warnings of table imports.

import-too-far-ahead = es una fecha demasiado lejana; revisa el año
import-before = es anterior a la fecha inicial de la columna «desde»
import-corrupt-characters-hidden = { $column }: tiene caracteres dañados; escríbelo otra vez
import-neither-curp-nor-number = la fila no tiene CURP ni número de persona
import-gives-both-curp-number = la fila tiene CURP y número de persona: deja solo uno

import-clues-check-digit = el dígito verificador de la CLUES debería ser { $expected }
import-former-code-check-digit = el dígito verificador de la clave anterior { $code } no corresponde
import-former-code-invalid = la clave anterior «{ $text }» no es una CLUES y se omite
import-former-code-taken = la clave anterior { $code } es la de la línea { $line } y se omite
import-clues-column-name = la entidad de la CLUES no coincide con la columna de entidad; se usa la de la columna
import-municipality-missing = no indica el municipio; se usa la zona horaria de la entidad
import-coordinates-missing = no tiene coordenadas; se usan las de { $town }
import-latitude-longitude-swapped = la latitud y la longitud estaban invertidas; se corrigieron
import-longitude-sign-added = a la longitud le faltaba el signo negativo; se agregó
import-coordinates-far-from-state = las coordenadas están lejos de toda ciudad principal de la entidad; revísalas
import-unknown-level = nivel de atención desconocido: «{ $text }»
import-unknown-status = estatus desconocido: «{ $text }»; se toma como en operación
import-invalid-bed-count = el número de camas «{ $text }» no es válido y se omite
import-address-ignored = se omite el domicilio: debe ser texto de hasta { $address_bytes_max } bytes
import-invalid-telephone = el teléfono «{ $text }» no tiene diez dígitos y se omite
import-service-stays-closed = { $name } está cerrado y seguirá cerrado; se reabre con cupo facility reopen
import-out-of-operation = fuera de operación
import-not-yet-open = aún no entra en operación
import-not-a-care-facility = no es una unidad de atención médica: { $what }
import-facility-stays-closed = la unidad médica se cerró en cupo y seguirá cerrada; se reabre con cupo facility reopen
import-former-code = es una clave anterior: la actual de la unidad médica es { $present }
import-empty = la celda está vacía
import-not-a-number = «{ $text }» no es un número
import-no-state = no existe la entidad «{ $text }»
import-outside-state = «{ $text }» no es de la entidad { $state }
import-changes-other-state = la fila modificaría { $clues }, cuya entidad no está en --state; revisa su clave anterior
import-no-rows-of-states = el archivo no tiene ninguna fila de { $states }, así que no se importó nada; revisa --state y el archivo
import-rows-of-other-states = Filas de otras entidades, que se excluyeron: { $count }
import-outside-mexico = las coordenadas no están en México
import-duplicate-code = la misma clave está en la línea { $line }
import-cluster-rejected = el clúster rechazó la fila ({ $name }): { $what }; { $detail }
import-clues-length = una CLUES tiene 11 caracteres, no { $bytes }
import-expected-letter = una letra A-Z
import-digit = un dígito
import-clues-character = el carácter { $position } de una CLUES debe ser { $what }
import-text-too-long = el texto tiene { $bytes } bytes; se permiten { $bytes_max } como máximo
import-control-character = el texto tiene un carácter de control; quítalo

import-file-unreadable = no se puede leer el archivo: { $error }
import-file-empty = el archivo está vacío
import-file-too-large = el archivo tiene más de { $bytes_max } bytes
import-line-too-long = la línea { $line } tiene más de { $bytes_max } bytes
import-decompresses-too-large = al descomprimirse, el archivo pasa de { $bytes_max } bytes, el límite para su tamaño
import-cell-too-large = una celda del libro tiene más de { $bytes_max } bytes
import-too-many-cells = las hojas del libro abarcan más de { $cells_max } celdas
import-gzip-truncated = el archivo gzip está incompleto o dañado
import-table-only-hidden = solo la hoja oculta { $sheet } tiene la tabla, y las ocultas no se leen
import-file-compressed = el archivo está comprimido
import-workbook-unreadable = el libro no se puede abrir: está dañado o tiene contraseña
import-no-column = falta la columna «{ $column }»; el encabezado tiene: { $seen }
import-holidays-empty = la tabla no tiene días, así que borraría la lista de días festivos de la institución
import-file-expand-times-size = un archivo comprimido puede crecer hasta { $expansion_max } veces su tamaño; guarda solo la tabla, como CSV sin comprimir
import-too-large-remedy = borra lo que no sea parte de la tabla, o guárdala como CSV
import-truncated-remedy = copia o comprime el archivo de nuevo
import-holidays-empty-remedy = escribe un día por fila; para borrar la lista, usa --clear en vez de --file
import-right-sheet-unhide-save = si es la hoja correcta, muéstrala y guarda el libro
import-unpack-first = descomprímelo antes: { $with } ARCHIVO > tabla.csv
import-invalid-lines-remedy = corrige esas líneas y repite el comando: no se envió nada
import-no-table-remedy = proporciona la tabla completa, con encabezados, como .xlsx sin contraseña o CSV
import-invalid-lines = hay líneas que no son válidas
import-file-rejected = el archivo no se puede importar
import-field-count-mismatch = la fila tiene { $found } campos y el encabezado { $expected }
import-unclosed-quote = en la línea { $line } se abren unas comillas que no se cierran; quítalas
import-corrupt-characters = { $column } tiene caracteres dañados, «{ $text }»; vuelve a escribirlo
import-formula-error = { $column } tiene el error de fórmula { $text }; corrígela o escribe el valor
import-columns-disagree = las columnas { $read } y { $other } pueden ser { $column } y sus valores no coinciden; quita o renombra la que no corresponde
import-column-preferred = { $column } se lee de { $read }, no de { $other }; si no es lo correcto, quita la primera y repite la carga
import-column-assumed = la columna { $read } se lee como { $meaning }; si significa otra cosa, corrige la tabla y repite la carga
import-meaning-packs = envases completos, no tabletas
import-meaning-group = el grupo del artículo 226, que determina si un medicamento es controlado
import-meaning-capacity = los pacientes por cita, no por turno
import-only-other-facilities = la tabla no tiene ninguna fila de { $clues }
import-only-other-facilities-hint = revisa la unidad y las CLUES de la tabla
import-line-problem = línea { $line }: { $problem }
import-others-more = y { $others } más

import-hidden-rows = el libro tiene filas ocultas o filtradas, que también se leen; borra las que ya no apliquen

import-line-detail = línea { $line }: { $detail }
import-columns-not-read = no se leen las columnas { $columns }; revisa sus nombres
import-workbook-styles-unknown = cupo solo distingue las filas tachadas en archivos .xlsx; si este tiene alguna, guárdalo como .xlsx
import-several-sheets = las hojas { $first } y { $second } tienen la tabla, y cupo no sabe cuál vale; junta las filas en una hoja, u oculta las demás
import-swapped-dates = parece que la hoja de cálculo invirtió el día y el mes en la columna { $column }: guardó { $stored }, y quizá se escribió { $typed }; escribe todas sus fechas como 2027-01-31
import-too-many-lines = el archivo tiene más de { $max } filas o { $mib } MiB de celdas; borra los meses pasados o repártelo en varios archivos
import-row-struck = la fila está tachada; bórrala, o quita el tachado si sigue vigente
import-correct-file = Corrige el archivo y repite el comando.
import-sheets-skipped = solo se lee la primera hoja visible con la tabla, { $chosen }; hojas omitidas: { $others }
import-omitted-more = y { $omitted } más
import-shown-more = { $shown } y { $more } más

import-template-days = Días
import-template-from = Desde
import-template-to = Hasta
import-template-minutes = Minutos por cita
import-template-practitioner = Matrícula
import-template-capacity = Pacientes por cita
import-template-buffer = Minutos entre citas
import-template-on-holidays = En festivos
import-template-first-date = Primer día
import-template-last-date = Último día
import-template-every-weeks = Cada cuántas semanas
import-template-month-weeks = Semanas del mes
import-template-walk-in = Fichas
import-template-desk = Mesa
import-template-app = App
import-template-first-visit = Primera vez
import-template-follow-up = Subsecuentes
import-template-sheet = Datos
import-template-service-kind = Especialidad del servicio
import-template-medicine = Nombre del medicamento
import-ward-without-beds = se omite la sala porque no tiene número de camas
import-no-services = la hoja no tiene servicios; captura en cada fila el tipo y el número de camas, o la especialidad
import-rows-without-hours = filas que se omiten por no tener horario: { $count }
import-overwritten = cambia el nombre, el nivel o la ubicación; era { $name }, nivel { $level }, en { $position }
import-still-open = sigue abierta en cupo y puede recibir pacientes: ciérrala con cupo facility close
import-edit-kept = la unidad editó el campo `{ $field }`, así que se conserva su valor; para sustituirlo, usa antes `cupo facility edit --follow-catalogue`

## Imports of a clinic's existing appointments.

import-visit-date = Fecha
import-visit-time = Hora
import-visit-service = Servicio
import-visit-practitioner = Médico
import-visit-name = Nombre completo
import-visit-curp = CURP
import-visit-birth-date = Fecha de nacimiento
import-visit-phone = Teléfono
import-visit-reason = Motivo
import-visit-consent = Consentimiento

import-visit-column-line = fila
import-visit-column-patient = paciente
import-visit-column-start = inicio
import-visit-column-service = servicio
import-visit-column-practitioner = profesional
import-visit-column-verdict = resultado
import-visit-column-booking = folio
import-visit-column-import = importación
import-visit-column-created = creada
import-visit-column-pending = citas pendientes
import-visit-column-notify = con mensajes
import-visit-verdict-booked = cita nueva
import-visit-verdict-existing = ya existía
import-visit-verdict-skipped = omitida
import-visit-verdict-conflict = en conflicto
import-visit-verdict-rejected = rechazada

import-visit-too-many = una hoja admite hasta { $max } citas; repártelas por mes o por servicio
import-visit-marked-cancelled = La hoja la marca como cancelada.
import-visit-other-facility = La CLUES no es la vigente de esta unidad.
import-visit-two-times = La fecha trae una hora distinta de la de su columna. Deja solo una.
import-visit-unknown-service = El servicio no existe en la unidad, o hay varios con ese nombre. Usa uno de la plantilla.
import-visit-name-missing = Falta el nombre del paciente.
import-visit-invalid-curp = Corrige la CURP o déjala vacía: { $problem }
import-visit-birth-date-dropped = La fecha de nacimiento no es válida y no se guarda.
import-visit-phone-dropped = El teléfono no se guarda porque no es un número válido de 10 dígitos.
import-visit-chart-number-dropped = El número de expediente no es válido, así que no se usó.
import-visit-nss-dropped = El NSS no tiene once dígitos válidos, así que no se usó.
import-visit-reason-dropped = El motivo no se guarda: { $problem }.

import-visit-patient = Paciente
import-visit-first-surname = Primer apellido
import-visit-second-surname = Segundo apellido
import-visit-chart-number = Expediente
import-visit-nss = NSS
import-visit-note = Nota de la cita
import-visit-status = Estatus
import-visit-clues = CLUES
import-visit-column-patients = Pacientes de este médico o día
import-visit-column-skip = No importar
import-visit-column-empty = Vacía
import-visit-sample = «{ $text }»
import-visit-column-tab = hoja
import-visit-column-practitioner-name = nombre del profesional
import-visit-whole-file = Todo el archivo
import-visit-tab-rows =
    { $count ->
        [one] { $count } fila
       *[other] { $count } filas
    }
import-visit-tab-hidden =
    { $count ->
        [one] Oculta, con { $count } fila
       *[other] Oculta, con { $count } filas
    }
import-visit-tab-by-row = Según cada fila o columna
import-visit-any-practitioner = Cualquier médico
import-visit-tab-skip = No son citas
import-visit-tab-skipped =
    { $count ->
        [one] no se importa la hoja «{ $name }» ({ $count } fila), porque está oculta o no tiene citas
       *[other] no se importa la hoja «{ $name }» ({ $count } filas), porque está oculta o no tiene citas
    }
import-visit-ask-tab = ¿De quién es la agenda «{ $name }»?
import-visit-ask-column = ¿Qué tiene la columna «{ $name }»?
import-visit-ask-practitioner = ¿Quién es «{ $text }»?
import-visit-unknown-practitioner = Ningún médico de la unidad se llama así, o hay varios. Si falta, regístralo en su horario.
import-visit-ask-empty-practitioner = ¿Las filas sin médico son del médico de arriba?
import-visit-empty-practitioner-detail = La primera está debajo de «{ $above }».
import-visit-same-as-above = Sí, el de arriba
import-visit-ask-service = ¿Qué servicio es «{ $text }»?
import-visit-service-detail = Ningún servicio de la unidad se llama así, o hay varios.
import-visit-ask-practitioners-service = ¿De qué servicio son las citas de { $name }?
import-visit-ask-missing-service = ¿De qué servicio son las citas que no lo dicen?
import-visit-missing-service-detail = Varios servicios atienden a esa hora.
import-visit-ask-year = «{ $text }» no tiene año. ¿Es de la agenda actual?
import-visit-year-detail = La agenda actual abarca los dos meses pasados y los diez siguientes.
import-visit-year-current = Sí, es la actual
import-visit-year-past = No, ya pasó
import-visit-ask-order = ¿«{ $text }» es { $date }?
import-visit-order-detail = Esas fechas se pueden leer de dos maneras.
import-visit-yes-date = Sí, { $date }
import-visit-no-date = No, { $date }
import-visit-day-month = { $day } de { $month }
import-visit-ask-swap = El archivo dice { $stored }. ¿Querías decir { $typed }?
import-visit-swap-detail = Parece que Excel invirtió el día y el mes.
import-visit-ask-next-year = El archivo dice { $date } de { $year }. ¿Es de { $next }?
import-visit-next-year-detail = Excel completa las fechas con el año en que se escriben.
import-visit-yes-year = Sí, de { $year }
import-visit-ask-empty-date = ¿Las filas sin fecha son del día de arriba?
import-visit-empty-date-detail = Así, la fila { $line } sería del { $date }.
import-visit-date-is-missing = No, les falta
import-visit-ask-half = ¿{ $time } es de la mañana o de la tarde?
import-visit-ask-marked-half = El archivo dice { $time } de la mañana. ¿Lo es?
import-visit-shift-detail = { $name } atiende en este horario: { $hours }.
import-visit-clinic-shift-detail = La unidad atiende en este horario: { $hours }.
import-visit-no-shift-detail = No hay un horario publicado para ese día.
import-visit-morning = De la mañana
import-visit-afternoon = De la tarde
import-visit-afternoon-inferred =
    { $count ->
        [one] { $count } hora sin «p. m.» se leyó como de la tarde, por el horario de consulta
       *[other] { $count } horas sin «p. m.» se leyeron como de la tarde, por el horario de consulta
    }
import-visit-ask-remark = ¿Se agendan las filas que dicen «{ $text }»?
import-visit-ask-struck = ¿Se agendan las filas tachadas?
import-visit-ask-dead = Otra fila dice que «{ $name }» falleció. ¿Se agendan sus citas?
import-visit-first-line = La primera es la fila { $line }.
import-visit-first-line-of-tab = La primera es la fila { $line } de «{ $tab }».
import-visit-ask-section = ¿Se agendan las filas que están bajo «{ $text }»?
import-visit-ask-notes = ¿Se agendan las filas con notas que cupo no reconoce?
import-visit-notes-detail = Revisa que ninguna cancele su cita: { $notes }.
import-visit-many-notes-detail = Revisa que ninguna cancele su cita: { $notes }. Faltan { $count }: pide que se pregunte por cada una para verlas.
import-visit-ask-each-note = Preguntar por cada nota
import-visit-several-patients = La celda tiene a más de un paciente. Pon a cada uno en su propia fila.
import-visit-do-not-book = No agendarlas
import-visit-book = Agendarlas
import-visit-ask-patient = ¿«{ $name }» es un paciente?
import-visit-is-patient = Sí, agendarlo
import-visit-is-not-patient = No es un paciente
import-visit-needs-answer = Falta responder: { $question }
import-visit-too-complex = el archivo plantea más de { $questions } preguntas, o tiene demasiadas columnas de pacientes (hasta { $columns } por tabla); repártelo por mes, o usa la plantilla
import-visit-heading = Es un título, un encabezado o un total.
import-visit-in-skipped-tab = Su hoja no se importa.
import-visit-above-heading = Parece una cita, pero está arriba de los encabezados. Pásala debajo de ellos.
import-visit-no-name-column = Ninguna columna tiene al paciente. Indica cuál es.
import-visit-no-patient = La fila no tiene paciente. Si ese horario no se debe dar, bloquéalo en la agenda.
import-visit-shared-cell = La fila tiene varios pacientes y un dato que podría ser de cualquiera. Bórralo, o escríbelo entre paréntesis junto al nombre.
import-visit-date-missing = Falta la fecha.
import-visit-time-missing = Falta la hora.
import-visit-continues = Continúa la cita de la fila { $line }.
import-visit-marked-died = La hoja dice que el paciente falleció. Si tiene registro, anótalo en su página.
import-visit-note-dropped = La nota no se guarda: { $problem }.
import-visit-birth-date-day-first = La fecha de nacimiento se leyó como día/mes/año.
import-visit-birth-date-swapped = La fecha de nacimiento no se guarda, porque parece que Excel invirtió el día y el mes.
import-visit-shortened = Ocupa un solo horario, porque no empieza en uno o no hay suficientes seguidos. Alárgala en la agenda.
import-visit-ends-before-start = El último horario de la cita es anterior a su inicio.
import-visit-open-question = { $question } { $detail }
    Filas que esperan la respuesta: { $rows }. Responde con una de estas opciones:
import-visit-inferred-question = { $question } cupo entendió «{ $value }». Para cambiarlo: --answer { $key }=VALOR
import-visit-unknown-answer = el archivo no plantea la pregunta { $key }; con --dry-run verás las que plantea
import-visit-invalid-answer = la pregunta { $key } solo admite estas respuestas: { $values }
import-visit-answer-format = escribe PREGUNTA=RESPUESTA, como dates=day-first

import-visit-totals = Nuevas: { $booked }. Ya existían: { $existing }. Omitidas: { $skipped }. En conflicto: { $conflicts }. Rechazadas: { $rejected }.
import-visit-dry-run = No se agendó nada. Para importar, repite el comando sin --dry-run.
import-visit-how-to-undo = Para deshacer: cupo booking undo-import { $clues } { $number }
import-visit-undone =
    { $count ->
        [one] Se canceló { $count } cita
       *[other] Se cancelaron { $count } citas
    }.
import-visit-nothing-to-undo = Ninguna cita pendiente es de esa importación. Consulta: cupo booking imports { $clues }
import-visit-template-extension = el nombre de la plantilla debe terminar en .xlsx
import-visit-template-written = Llena una fila por cita y ejecuta: cupo booking import { $clues } { $file } --dry-run
import-visit-incomplete-response = la respuesta del clúster está incompleta; usa la misma versión de cupo que sus nodos
import-visit-past = La fecha ya pasó. Si la cita está pendiente, revisa el día, el mes y el año.
import-visit-repeated = Repite una fila anterior.
import-visit-service-missing = Falta el servicio, y hay varios posibles.
import-visit-beyond-horizon = Ese día aún no se abre. Amplía los días de anticipación del horario, hasta 366, o repite la importación más adelante.
import-visit-closed = El servicio está cerrado o el médico está ausente. Reabre ese horario o da otra cita al paciente.
import-visit-holiday = Es día festivo. Abre una sesión extra o da otra cita al paciente.
import-visit-no-hours = El servicio o el médico no tiene horario a esa hora. Publica el turno o corrige la fila.
import-visit-needs-consent = cupo no tiene la afiliación del paciente a esta institución. Pide a quien opera cupo que la cargue y sube otra vez el archivo; no borres la CURP. Solo si firmó su consentimiento, escribe «sí» en una columna «Consentimiento».
import-visit-patient-busy = El paciente tiene otra cita a esa hora, en cupo o en esta hoja. Deja solo una.
import-visit-third-visit = El paciente ya tiene dos citas en el servicio ese día. Si necesita otra, dásela en la agenda.
import-visit-curp-other-name = Esa CURP está registrada con otro nombre. Corrige el nombre, o borra la CURP si es de un familiar.
import-visit-curp-shared = La hoja usa esa CURP con nombres distintos. Corrige el nombre, o borra la CURP si es de un familiar.
import-visit-overbooked = Queda como sobrecupo, porque el horario está ocupado o reservado.
import-visit-off-grid = Conserva su hora, aunque ningún horario empieza entonces.
import-visit-possible-duplicate = Otro registro podría ser de la misma persona. Quedan separados hasta que lo decidas en «Duplicados».
import-visit-curp-dropped = La CURP no corresponde al nombre y podría ser de un familiar, así que no se usó. Si es la suya, agrégala en la página del paciente.
import-visit-unlisted = Hay otra cita a su nombre que no está en la hoja ({ $when }, folio { $folio }). Cancélala si esta la sustituye.
import-visit-details-kept = Su registro no tiene este nombre, teléfono, fecha de nacimiento, expediente, NSS o CURP. Si hace falta, corrígelo en la página del paciente.
import-visit-rescheduled = Ya hay una cita a su nombre con otra hora, médico o servicio ({ $when }). En la agenda, muévela o agrega esta.
import-visit-other-patient = Esa hora ya se importó con otros datos de paciente. Corrígelos en su página, o agrega esta cita en la agenda.
import-visit-moved = Después se movió en cupo, y así se queda.
import-visit-ended = Después se canceló o terminó en cupo, y no se agenda otra vez.
import-visit-similar-name = Esa hora se dio a un nombre parecido. Revisa el folio y, si es otra persona, agrega esta cita en la agenda.
import-visit-still-booked = La hoja la marca como cancelada, pero sigue agendada. Cancélala en la agenda.

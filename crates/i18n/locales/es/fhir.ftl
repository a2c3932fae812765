### The FHIR interface. Names of resources, fields and parameters are not translated.

fhir-description = cupo: camas de hospital, citas y referencias
fhir-url-setting = una URL que termine en /fhir, como https://citas.example.mx/fhir; fhir.publish_slots la necesita
fhir-patient-not-identified = Paciente sin identificar

fhir-unknown-path = esa ruta no existe; GET /fhir/metadata muestra los recursos y las operaciones
fhir-method-not-allowed = esa ruta no admite { $method }; usa { $allowed }
fhir-not-found = no existe ese recurso { $resource }; revisa el ID o busca de nuevo
fhir-json-only = solo se responde en JSON; acepta application/fhir+json
fhir-content-type = el Content-Type del cuerpo no se admite; envía { $expected }
fhir-body-too-large = el cuerpo excede { $max } bytes; envía solo los campos necesarios
fhir-body-incomplete = el cuerpo no llegó completo en { $seconds } segundos; envíalo de nuevo
fhir-body-not-json = el cuerpo no es JSON válido; corrige el error en la línea { $line }, columna { $column }
fhir-unknown-parameter = el parámetro { $name } no se admite aquí; quítalo o usa uno de estos: { $supported }
fhir-too-many-values = { $field } tiene demasiados valores; envía { $max } como máximo
fhir-required = falta { $field }; debe ser { $expected }
fhir-invalid-value = el valor de { $field } no es válido; debe ser { $expected }
fhir-exactly-one = indica uno solo de estos: { $fields }
fhir-not-combined = { $field } no se puede combinar con { $other }; quita uno de los dos
fhir-empty-period = { $field } no es posterior al inicio del periodo; indica un fin más tardío
fhir-modifier-extension = no se admiten extensiones modificadoras, e ignorarlas podría cambiar el significado; quítala
fhir-curp-in-url = la CURP no se acepta en una URL, porque los proxies registran las URL; envía { $field } en el cuerpo de un POST, como POST _search
fhir-applied-not-read = el cambio se aplicó, pero después no se pudo leer { $resource }; consúltalo de nuevo y no repitas el cambio

fhir-repeated-key = el cuerpo repite una clave en la línea { $line }, columna { $column }; envía cada clave una sola vez
fhir-unsupported-header = el encabezado { $field } no se admite en esta solicitud; quítalo. If-Match se usa al actualizar, If-None-Exist al crear e Idempotency-Key en cualquier cambio
fhir-unsupported-element = { $field } no se puede aplicar aquí, e ignorarlo podría cambiar el significado; quítalo si la solicitud sigue siendo correcta sin ese dato
fhir-not-stored = estos elementos no se guardaron: { $fields }; comunícalos directamente a la unidad si los necesita
fhir-contradictory = { $field } contradice a { $other }; corrige uno de los dos
fhir-conflicting-values = { $field } tiene valores incompatibles entre sí; envía solo el correcto
fhir-cannot-change = { $field } no coincide con el recurso guardado y esta solicitud no puede cambiarlo; revisa el ID y consulta de nuevo el recurso
fhir-in-future = { $field } es una fecha futura; corrígela o envía la solicitud cuando llegue esa fecha
fhir-version-changed = el recurso cambió desde la versión indicada en If-Match, así que no se aplicó nada; consúltalo de nuevo y envía su nuevo ETag
fhir-invalid-condition = If-None-Exist debe ser identifier=SISTEMA|VALOR, con uno de los identificadores del cuerpo; no se admiten otras condiciones
fhir-identifier-used = ya se creó un { $resource } con ese identificador, pero es para otro paciente, necesidad o urgencia, o no se puede devolver, y no se creó nada nuevo; búscalo, o usa otro identificador si es una solicitud nueva
fhir-identifier-expired = ServiceRequest/{ $id } sigue abierta para el mismo paciente y la misma necesidad, y su identificador solo se conserva un día; si es otra referencia, envíala con Idempotency-Key en lugar de If-None-Exist
fhir-too-many-attempts = las solicitudes con ese identificador se rechazaron { $max } veces en un día; corrige la solicitud y envíala con otro identificador
fhir-sort-too-large = _sort ordena búsquedas de { $max } registros como máximo; acota la búsqueda o quita _sort
fhir-include-too-large = _include agregaría más de { $max } recursos; reduce _count
fhir-include-forbidden = no se incluyen algunos recursos referidos porque no tienes permiso para consultarlos
fhir-only-live = no se muestran las citas pasadas ni las canceladas porque el historial no está disponible para esta solicitud

fhir-length-unavailable = la cita debe ocupar de 1 a { $max } horarios consecutivos de una misma agenda y un mismo profesional, y ninguno coincide con esas horas; busca en Slot y usa su inicio y su fin
fhir-cannot-resize = la duración de una cita no se puede cambiar; consérvala, o cancela la cita y reserva otra
fhir-other-patient = esta cita no es de ese paciente; si es un apartado, cancélalo e indica al paciente en un nuevo $find o $hold
fhir-cannot-move = un apartado no se puede mover ni alargar; cancélalo y aparta o reserva el nuevo horario
fhir-comment-not-stored = el comentario no se guardó; comunícalo directamente a la unidad
fhir-conflicts = el paciente tiene otras reservas que se empalman con esta ({ $others }); cancela las que no necesite
fhir-adult-assumed = no se conoce la edad del paciente, así que la cama es de adulto; si es menor, retira la referencia y solicítala con el bed-attribute paediatric
fhir-pathway-assumed = reasonCode sugiere el código { $code }, así que se supuso; para responder, agrega a orderDetail ese código o none, con el sistema pathway
fhir-onset-missing = falta la hora del diagnóstico o del primer síntoma, así que el límite del tratamiento corre desde ahora; envíala en la extensión { $extension }
fhir-triage-required = priority no determina la urgencia; agrega el nivel de triage a orderDetail, con el sistema { $system }

fhir-count-repeated = el código { $code } aparece en más de un grupo; envíalo una sola vez
fhir-count-unpaired = falta el grupo { $code }; envía juntas las camas ocupadas y las desocupadas
fhir-count-ambiguous = el grupo { $code } abarca varios servicios ({ $wards }) y sus camas no se pueden repartir entre ellos; envía un reporte por servicio, con el servicio en subject
fhir-count-contradictory = el grupo { $code } contradice a los demás grupos; corrige los conteos
fhir-count-missing = ningún grupo corresponde a un servicio de subject; envía los grupos 112579-8 y 112578-0, con un servicio en subject
fhir-count-partial = no se registraron los grupos que no corresponden a un servicio abierto de subject
fhir-count-outdated = { $ward } tiene un conteo más reciente, de { $time }; vuelve a contar las camas y pon la hora de ese conteo en period.start
fhir-count-rejected = se rechazó el conteo de { $ward } (se registraron { $recorded } de { $total } conteos): { $problem }

fhir-publishing-disabled = este servidor no publica sus horarios en archivos; busca en Slot o pide al operador que active fhir.publish_slots
fhir-publishing-busy = por ahora no se puede generar el archivo; intenta de nuevo en { $seconds } segundos
fhir-order-needs-text = { $field } necesita text, o un coding con display
fhir-study-needs-slots = { $field } debe tener dos referencias a un Slot: primero la del estudio, del tipo indicado en code, y luego la de la consulta
fhir-documents-need-consent = no se muestran los documentos de otras instituciones; registre el consentimiento del paciente para la finalidad records y repita la búsqueda
fhir-differs-from-line = { $field } no coincide con MedicationRequest/{ $id }; corrígelo, o cancela esa solicitud y crea otra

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

fhir-other-patient = esta cita no es de ese paciente; si es un apartado, cancélalo e indica al paciente en un nuevo $find o $hold
fhir-cannot-move = una cita no se puede pasar a otro horario; reserva el nuevo horario y después cancela esta cita
fhir-comment-not-stored = el comentario no se guardó; comunícalo directamente a la unidad
fhir-conflicts = el paciente tiene otras reservas que se empalman con esta ({ $others }); cancela las que no necesite
fhir-triage-required = priority no determina la urgencia; agrega el nivel de triage a orderDetail, con el sistema { $system }

fhir-count-repeated = el código { $code } aparece en más de un grupo; envíalo una sola vez
fhir-count-unpaired = falta el grupo { $code }; envía juntas las camas ocupadas y las desocupadas
fhir-count-ambiguous = el grupo { $code } abarca varios servicios ({ $wards }) y sus camas no se pueden repartir entre ellos; envía un reporte por servicio, con el servicio en subject
fhir-count-contradictory = el grupo { $code } contradice a los demás grupos; corrige los conteos
fhir-count-missing = ningún grupo corresponde a un servicio de subject; envía los grupos 112579-8 y 112578-0, con un servicio en subject
fhir-count-outdated = { $ward } tiene un conteo más reciente, de { $time }; vuelve a contar las camas y pon la hora de ese conteo en period.start
fhir-count-rejected = se rechazó el conteo de { $ward } (se registraron { $recorded } de { $total } conteos): { $problem }

fhir-publishing-disabled = este servidor no publica sus horarios en archivos; busca en Slot o pide al operador que active fhir.publish_slots
fhir-publishing-busy = por ahora no se puede generar el archivo; intenta de nuevo en { $seconds } segundos
fhir-study-needs-slots = { $field } debe tener dos referencias a un Slot: primero la del estudio, del tipo indicado en code, y luego la de la consulta
fhir-documents-need-consent = no se muestran los documentos de otras instituciones; registre el consentimiento del paciente para la finalidad records y repita la búsqueda
fhir-differs-from-line = { $field } no coincide con MedicationRequest/{ $id }; corrígelo, o cancela esa solicitud y crea otra

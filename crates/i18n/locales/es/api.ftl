### Errors of the API that have no reason of their own.

api-author-format = el formato es ROL:NÚMERO, como desk:17; el rol puede ser desk, facility, citizen, operator o auditor

api-already-initialized = el clúster ya está inicializado; agrega el nodo al clúster existente
api-node-already-member = el nodo { $id } en { $address } ya es miembro
api-node-not-member = el nodo { $id } no es miembro
api-node-unreachable = el nodo { $id } no responde ({ $reason }); revisa que esté en ejecución
api-node-id-mismatch = el nodo en esa dirección es el { $found }, no el { $expected }
api-node-of-other-cluster = el nodo { $id } es de otro clúster; inícialo con un directorio vacío y un ID nuevo
api-node-config-differs = el nodo { $id } tiene otra configuración de clúster; usa el mismo archivo en todos los nodos
api-node-cluster-data-only = el nodo { $id } está en { $found } y los datos de este clúster solo pueden estar en { $allowed }; agrega un nodo ubicado ahí
api-node-level-too-low = la versión del nodo { $id } admite hasta el nivel de funciones { $known }, pero el vigente es el { $in_force }; actualízalo
api-node-identity-key-differs = la llave de identidad { $version } del nodo { $id } es distinta, así que una CURP correspondería a dos personas; usa el mismo archivo identity_keys en todos los nodos
api-invalid-members = no se puede inicializar un clúster con esos miembros ({ $reason })
api-membership-change-incomplete = el cambio no ha terminado ({ $reason }); repítelo para continuar

api-body-truncated = llegó incompleto; envíalo de nuevo
api-repeated-key = repite una clave en la línea { $line }, columna { $column }; envía cada clave una sola vez
api-body-not-allowed = no se lee con este método; envía los campos como parámetros de la URL
api-header-not-supported = no se admite, así que no se hizo ningún cambio; quita el encabezado y usa Idempotency-Key para reintentar sin duplicar
api-expected-single-value = un solo valor
api-invalid-json = no es JSON válido; corrige el error en la línea { $line }, columna { $column }

api-idempotency-key-length = debe tener de 1 a { $idempotency_key_bytes_max } bytes; usa un UUID aleatorio

api-description = cupo: disponibilidad de camas, citas y teleconsultas en hospitales y clínicas públicos.{ "\u000A" }Disponible por gRPC, gRPC-Web o JSON; consulta /openapi.json.{ "\u000A" }

api-expected-object = un objeto entre llaves
api-expected-list = una lista entre corchetes
api-expected-string = un texto entre comillas
api-expected-boolean = true o false
api-number = un número
api-expected-integer = un número entero dentro de su rango
api-expected-enum-value = uno de los valores que lista /openapi.json
api-expected-uuid = un UUID, como 3f2c1a5e-0b7d-4c1e-9a55-2f6d8c3b1a90
api-expected-base64 = bytes en base64
api-expected-timestamp = una fecha y hora como 2026-04-13T09:00:00-06:00
api-expected-time-with-offset = una fecha y hora con su diferencia respecto a UTC, como 2026-04-13T09:00:00-06:00 (o Z para UTC)
api-expected-duration = una duración en segundos, como 1.5s
api-only-set-group-mutually = el único campo con valor en su grupo de campos mutuamente excluyentes
api-expected-known-field = un campo de esta solicitud (consulta /openapi.json)
api-simple-field = un campo simple; los demás van en el cuerpo
api-same-path-header-omitted = igual que en la ruta o el encabezado, u omitirse
api-expected-form = debe ser { $form }

api-headers-too-large = los encabezados rebasan { $max } bytes: quita cookies o usa un token más corto

api-only-in-person = solo aplica a consultas presenciales y no se puede usar con la vista básica; omítelo

api-citizen-search-person = indica a un ciudadano, pero este filtro solo acepta personal; busca por persona

api-person-or-field-required = es obligatorio si no se indica el campo person; indica solo uno de los dos

api-replacement-reuses-id = el nodo nuevo necesita un ID que nunca se haya usado; no puede ser { $dead }
api-last-voter = el nodo { $id } es el único votante; agrega otro antes de quitarlo

api-staff-only = es solo para el personal; omítelo
api-credentials-unverifiable = este servidor no puede verificar credenciales; pide a un colega que dé la segunda firma al consentimiento
api-credential-invalid = la credencial no se leyó bien o ya no es válida; escanéala de nuevo u omítela
api-credential-of-other-person = la credencial es de otra persona; escanea la de quien otorga el consentimiento

api-invalid-envelope-key = no es una llave pública X25519 de 32 bytes; genérala con cupo envelope key new
api-envelope-not-sealed = no es un sobre cifrado; cífralo con la llave pública de la unidad médica

api-representative-is-minor = es menor de edad; indica a una persona adulta
api-child-needs-curp = debe ser la CURP del hijo o la hija, que permite comprobar que es menor de edad
api-child-is-adult = ya tiene 18 años o los cumple este mes, así que sus padres no pueden actuar en su nombre; puede elegir a una persona de apoyo

api-shifts-ended = todos los turnos ya terminaron; revisa su fecha final
api-session-within-closure = coincide con un cierre y no tendría citas; quita primero el cierre
api-practitioner-has-no-shift = indica a un profesional que no tiene turnos aquí; revisa su matrícula
api-no-such-exception = no coincide con ningún cierre ni sesión extra; indica días, horas y matrícula tal como están en el horario
api-agreed-time-needs-bed = solo aplica a una cama que reserva el personal; omítelo
api-agreed-time-range = debe ser una hora pasada, de hace { $days } días como máximo; revisa la fecha y la zona horaria
api-ward-excludes-age = no recibe pacientes de esta edad: los servicios de adultos admiten desde los { $min } años; los pediátricos, a menores de { $adult }, y los cuneros, solo a recién nacidos; elige otro servicio o corrige la edad, o indica agreed_time si el servicio ya aceptó al paciente
api-ward-excludes-return = no es adecuado para este paciente: el servicio es para otra edad u otro sexo, o para partos; elige otro servicio o corrige la edad y el sexo en el resumen del caso
api-arrive-time-range = debe estar entre la hora en que se reservó o acordó la cama y la hora actual; revisa la fecha y la zona horaria, u omítela
api-only-teleconsultation = es solo para servicios de teleconsulta; omítelo
api-shifts-overlap = tiene turnos de las { $one } y las { $other } que se traslapan el { $date }; sepáralos, usa uno solo con más cupo o indica una matrícula distinta en cada uno

api-invalid-key-thumbprint = debe ser la huella SHA-256 de la llave: 43 caracteres de base64url
api-device-needs-key = es obligatorio con device_display_name, porque una sesión renovable se vincula a la llave del dispositivo
api-device-at-counter = debe quedar vacío con una credencial, porque una sesión en ventanilla no se puede renovar

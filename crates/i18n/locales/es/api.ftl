### Errors of the API that have no reason of their own.

api-written-desk-17 = se escribe desk:17; el papel: desk, facility, citizen, operator o auditor

api-cluster-begun-already = el clúster ya está fundado; une el nodo con join
api-node-member-already = el nodo { $id } en { $address } ya es miembro
api-node-no-member = el nodo { $id } no es miembro
api-node-not-answer = el nodo { $id } no responde ({ $reason }); revisa que esté en marcha
api-node-address-not = el nodo en esa dirección es el { $found }, no el { $expected }
api-node-belongs-another = el nodo { $id } es de otro clúster; dale un directorio vacío y un número nuevo
api-node-another-cluster = el nodo { $id } tiene otra configuración de clúster; iguala los archivos
api-node-cluster-data-only = el nodo { $id } está en { $found } y este clúster solo admite { $allowed }
api-node-knows-feature-level = el programa del nodo { $id } conoce el nivel { $known } y rige el { $in_force }; actualízalo
api-node-another-identity-key = la llave de identidad { $version } del nodo { $id } es otra; da a todos los nodos el mismo archivo identity_keys
api-members-cannot-begin = con esos miembros no se puede fundar un clúster ({ $reason })
api-change-not-complete = el cambio no ha terminado ({ $reason }); repítelo y continuará

api-cut-off = se cortó; mándalo otra vez
api-no-json-line-column = no es JSON desde la línea { $line }, columna { $column }; corrígelo ahí

api-must-1-bytes = debe tener de 1 a { $idempotency_key_bytes_max } bytes; usa un UUID aleatorio

api-cupo-free-beds = cupo: camas, citas y teleconsultas libres en hospitales y clínicas públicos.{ "\u000A" }Por gRPC, gRPC-Web o JSON; /openapi.json lo describe.{ "\u000A" }

api-object-braces = un objeto entre llaves
api-list-brackets = una lista entre corchetes
api-text-quotes = un texto entre comillas
api-true-false = true o false
api-number = un número
api-whole-number-within-range = un número entero dentro de su rango
api-values-openapi-json-lists = uno de los valores que lista /openapi.json
api-uuid-3f2c1a5e-0b7d-4c1e = un UUID, como 3f2c1a5e-0b7d-4c1e-9a55-2f6d8c3b1a90
api-bytes-base64 = bytes en base64
api-time-2026-04-13t09 = una hora como 2026-04-13T09:00:00-06:00
api-time-offset-utc-2026 = una hora con su diferencia respecto a UTC, como 2026-04-13T09:00:00-06:00 (o Z para UTC)
api-length-time-seconds-1 = un lapso en segundos, como 1.5s
api-only-fields-exclude-each = el único de los campos que se excluyen
api-field-request-openapi-json = un campo de esta solicitud (los lista /openapi.json)
api-simple-field = un campo simple; los demás van en el cuerpo
api-path-header-left-out = igual que en la ruta o la cabecera, o faltar
api-must-form = debe ser { $form }

api-headers-exceed-bytes = los encabezados rebasan { $max } bytes: quita cookies o usa un token más corto

api-consultations-person-full = es para consultas en persona, con la vista completa

api-names-citizen = nombra a un ciudadano; busca a la persona

api-field-person-needed = o el campo person debe indicarse; da solo uno de los dos

api-new-node-needs-number = el nodo nuevo necesita un número que nunca se haya usado, no otra vez { $dead }
api-node-only-votes = el nodo { $id } es el único que vota; agrega otro antes de sacarlo

api-staff-only = es solo para el personal; omítelo
api-server-cannot-verify = este servidor no puede verificar credenciales; pide la firma de un colega
api-credential-misread-no = la credencial no se leyó bien o ya no es válida; escanéala de nuevo u omítela
api-credential-belongs-another = la credencial es de otra persona; escanea la de quien da el permiso

api-no-x25519-public-key = no es una llave pública X25519 de 32 bytes; hágala con cupo envelope key new
api-no-sealed-envelope = no es un sobre sellado; séllelo con la llave pública del establecimiento

api-names-minor = nombra a un menor de edad; indica a un adulto
api-must-child-curp-tells = debe ser la CURP del hijo: de ella se sabe que es menor de edad
api-names-somebody-18-month = nombra a quien ya tiene 18 años o los cumple este mes; puede elegir un ayudante

api-all-shifts-over-already = todos los turnos ya terminaron; revisa su último día
api-lies-closure-no-slots = cae en un cierre y no tendría citas; quita antes el cierre
api-names-somebody-no-shift = nombra a alguien que no tiene turnos aquí; revisa su número
api-not-exist = no existe; indica días, horas y matrícula como en el horario
api-only-services = es solo para servicios de teleconsulta; omítelo
api-shifts-overlap = tiene turnos de las { $one } y las { $other } que se enciman el { $date }; sepáralos, da uno solo con más cupo, o indica una matrícula distinta en cada uno (requiere el nivel 9)

api-must-key-sha-256 = debe ser la huella SHA-256 de la llave: 43 caracteres de base64url

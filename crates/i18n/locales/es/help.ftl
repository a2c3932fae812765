### Command-line help.

help-program-about = Busca y reserva camas, citas y teleconsultas en hospitales públicos
help-exit-codes =
    Códigos de salida:
      0  éxito
      1  otro error
      2  comando o configuración no válidos
      3  no se encontró
      4  no hay lugar
      5  conflicto: el estado o el autor del recurso no lo permite
      6  clúster no disponible (sin quórum)
      7  demasiadas solicitudes
      8  permiso denegado

    Los datos van a stdout y todo lo demás a stderr.
    Las opciones tienen prioridad sobre las variables CUPO_*, y estas sobre los archivos.
help-usage = Uso
help-commands = Comandos
help-command = COMANDO
help-arguments = Argumentos
help-options = Opciones
help-global-options = Opciones globales
help-see-global-options = Consulta las opciones globales, como --output y --cluster, con cupo --help.
help-group-desk = Módulos de citas
help-group-facility = Hospitalización, consulta externa y farmacia
help-group-registrar = Afiliación y registro
help-group-operator = Operación del servicio
help-group-auditor = Auditoría
help-group-cluster = Administración del clúster
help-group-everyone = Uso general
help-node-id = ID del nodo
help-service-code = Clave del servicio
help-expected-revision = Falla si el registro cambió después de esta revisión
help-state-filter = Solo de esta entidad, por las dos primeras letras de la CLUES (OC)
help-institution-filter = Solo de esta institución (IMB); puede repetirse
help-origin-clues = CLUES de la unidad que refiere
help-kind-of-care = Tipo de atención
help-candidate-places = Lugares en orden de preferencia, como los muestra `place find`
help-patient-number = El número (UUID) del paciente, nunca su CURP
help-reservation-seconds = Segundos que la cama queda reservada para el paciente, hasta 604800 [predeterminado: 4 horas]
help-person-filter = Solo de esta persona
help-only-this-facility = Solo de esta unidad médica
help-triage-level = Nivel de triage: red (rojo), orange (naranja), yellow (amarillo), green (verde) o blue (azul)
help-person-number = Número de la persona
help-secret-key-file = Archivo de la llave secreta
help-file-cupo1-text = Archivo con el texto de la credencial (CUPO1); - para stdin
help-output-file = Archivo de salida
help-private-output-file = Archivo de salida nuevo, que solo su dueño puede leer
help-order-number = Número de la orden judicial
help-encrypted-envelope = El sobre cifrado; - para stdin
help-start-after-revision = Empieza después de esta revisión
help-start-revision = Desde esta revisión [predeterminado: la primera que se conserva]
help-revision = La revisión
help-file = El archivo
help-storage-jurisdiction = País donde se guardará: dos letras de ISO 3166-1
help-environment-variables = Variables de entorno (tienen prioridad sobre los archivos; __ equivale a un punto)
help-triage-findings = Hallazgos del triage, en TOML; - para stdin
help-declare-overcapacity-no = Si no hay lugar, reserva en sobrecupo por este motivo; no incluyas nombres de personas

help-demo-number-facilities = Número de unidades médicas
help-demo-seed-synthetic-data = Semilla para generar los datos sintéticos
help-demo-data-directory = Directorio de datos
help-demo-no-sample-cases = Inicia sin citas ni referencias de ejemplo
help-demo-keep-data-exit = Conserva los datos al terminar
help-demo-exit-after-duration = Termina después de este tiempo
help-demo-run-non-interactively = Modo no interactivo: detiene al líder con kill -9 y verifica que no se pierda nada
help-demo-bookings-per-second = Reservas por segundo

help-version = Muestra solo la versión

help-affiliation-feed = Envía las afiliaciones de una institución, en partes numeradas
help-affiliation-list = Muestra el número y la fecha del último envío de afiliaciones de cada institución
help-affiliation-feed-file = Tabla (.xlsx o CSV) con curp o number, coverage, from, until o last_day, y datos opcionales; - para stdin
help-affiliation-feed-institution = Institución que hace el envío; solo puede enviar sus propias afiliaciones
help-affiliation-feed-from-part = Número de la primera parte del archivo [predeterminado: la siguiente]

help-audit-head = Muestra la cabecera firmada de la bitácora de cada servidor (última revisión y hash raíz)
help-audit-tail = Muestra los eventos a partir de una revisión
help-audit-search = Busca accesos y decisiones por unidad médica o por integrante del personal
help-audit-search-to = Hasta esta revisión
help-audit-who-saw = Muestra quién consultó los datos de una persona o decidió sobre ella, y con qué fundamento
help-audit-who-saw-person = La persona
help-audit-prove = Demuestra que una revisión está en la bitácora firmada
help-audit-prove-since = Demuestra también que desde esta revisión solo se han agregado entradas a la bitácora
help-audit-export = Exporta parte de la bitácora a un archivo que se puede verificar sin servidor
help-audit-verify = Verifica un archivo exportado, sin servidor
help-audit-verify-keys = Acepta solo esta llave pública; se puede repetir
help-audit-trail-by = Solo de este integrante del personal, como desk:17
help-audit-trail-withdrawals = Solo consentimientos revocados

help-audit-export-until = Hasta esta revisión

help-audit-tail-follow = Sigue mostrando los eventos nuevos
help-audit-tail-person = Solo los eventos de esta persona
help-audit-tail-by = Solo los eventos de este autor, como desk:17

help-certificate-authority = Crea la autoridad certificadora (CA) de un clúster; se hace una sola vez
help-certificate-authority-cluster = Nombre del clúster (cluster.toml)
help-certificate-node = Expide o renueva el certificado de un nodo
help-certificate-node-node = ID del nodo
help-certificate-node-address = Direcciones IP y nombres de host del nodo
help-certificate-facility = Expide o renueva el certificado de los sistemas de una unidad médica
help-certificate-facility-clues = CLUES de la unidad médica
help-certificate-author = Expide o renueva el certificado de un usuario o cliente de la API, como desk:17
help-certificate-author-author = Su rol y número: desk, citizen, operator o auditor
help-certificate-revoke = Revoca los certificados de un titular; surte efecto cuando los nodos reciben el nuevo revoked.pem
help-certificate-revoke-whose = El titular: node:3, facility:OCIMB000011 u operator:1
help-certificate-show = Muestra un certificado, o todos los de la CA que no han vencido
help-certificate-show-file = Archivo del certificado
help-certificate-place-directory = Directorio de la CA; si el predeterminado no existe, el del archivo de --authority. Guárdalo fuera de los nodos
help-certificate-term-days = Vigencia en días, de 7 a 365

help-cluster-status = Muestra los servidores y cuál es el líder
help-cluster-init = Inicializa el clúster con los servidores en ejecución y la política predeterminada
help-cluster-init-members = Un miembro, como 1=127.0.0.1:7401; si se omite, se consulta a cada servidor
help-cluster-upgrade = Completa una actualización: activa las funciones de la versión nueva cuando todos los nodos la tienen
help-cluster-upgrade-dry-run = Solo muestra qué nodos están listos

help-cluster-change-join = Agrega un nodo, o actualiza la dirección de uno que conserva sus datos
help-cluster-change-replace = Reemplaza un nodo perdido por uno nuevo
help-cluster-change-remove = Quita un nodo
help-cluster-new-node-address = Dirección del nodo
help-cluster-replacement-dead = ID del nodo perdido

help-completions-shell = El shell

help-config-check = Revisa la configuración y muestra el origen de cada valor
help-config-adopt = Aplica los cambios de cluster.toml a un nodo detenido
help-config-check-offline = No contacta a los proveedores de identidad

help-common-output = Formato de salida: table, json, ndjson, csv o excel
help-common-lang = Idioma: es o en
help-common-timeout = Tiempo máximo de cada solicitud: 500ms, 10s, 2m
help-common-request-id = Identificador de la solicitud (UUIDv7): si se repite con el mismo, se ejecuta una sola vez
help-common-context = Contexto del que se toman las opciones omitidas [predeterminado: el actual]
help-common-cluster = Servidores, separados por comas, o un cluster.toml
help-common-authority = Usa TLS con este certificado de la CA de los servidores
help-common-certificate = Certificado de cliente; su llave es el archivo .key del mismo nombre
help-common-author = Rol y número del solicitante, como desk:17 u operator:1
help-common-on-behalf-of = Institución en cuyo nombre se consultan los datos de una persona
help-common-at-facility = Unidad médica donde trabaja el solicitante; el paciente la ve en su bitácora de accesos
help-common-for-person = Persona en cuyo nombre se actúa: la que llama, está presente o es representada
help-common-help = Muestra esta ayuda
help-context-page-page-size = Resultados por página
help-context-page-page-token = Token de la página siguiente

help-envelope-key = Administra las llaves de cifrado de una unidad médica
help-envelope-note-sample = Muestra una nota de traslado de ejemplo
help-envelope-seal = Cifra un archivo para la unidad médica de una reserva
help-envelope-seal-file = Archivo que se cifra, hasta 16 KiB; - para stdin
help-envelope-seal-key = Llave pública de la unidad médica [predeterminado: la del catálogo]
help-envelope-seal-note = Exige que sea una nota de traslado completa
help-envelope-attach = Adjunta un sobre cifrado a una reserva
help-envelope-release = Descarga los documentos cifrados (sobre) de una reserva; el acceso queda en la bitácora
help-envelope-open = Descifra un sobre con la llave de la unidad médica
help-envelope-shred = Destruye los documentos cifrados (sobre) de una reserva
help-envelope-key-new = Crea la llave secreta de una unidad médica
help-envelope-key-publish = Publica la llave pública en el catálogo y la muestra

help-hold-create = Aparta el primer lugar que tenga cupo
help-hold-release = Libera un apartado
help-hold-extend = Prolonga un apartado
help-hold-extend-seconds = Segundos a partir de ahora, de 5 a 7200; máximo 7200 en total desde que se apartó

help-login-issuer = El proveedor OpenID Connect de la institución [predeterminado: el de la vez anterior]
help-login-client = El client_id de este programa en el proveedor [predeterminado: cupo]
help-login-scope = El scope que se solicita al proveedor [predeterminado: openid]
help-login-resource = El servicio al que va dirigido el token, si el proveedor lo exige (RFC 8707)
help-login-token = Un token ya emitido; - para stdin
help-login-contextual-list = Lista los contextos
help-login-contextual-show = Muestra un contexto [predeterminado: el actual]
help-login-show-name = Nombre del contexto
help-login-contextual-use = Cambia a este contexto y guarda en él las opciones indicadas
help-login-use-name = Nombre del contexto
help-login-contextual-remove = Borra un contexto y su sesión
help-login-remove-name = Nombre del contexto

help-demo-about = Inicia tres servidores con hospitales de ejemplo
help-server-about = Ejecuta un servidor del clúster
help-config-about = Configuración de un nodo
help-login-about = Inicia sesión para los siguientes comandos
help-logout-about = Cierra la sesión
help-context-about = Contextos: conjuntos de opciones guardados con un nombre
help-token-about = Tokens para instalaciones sin proveedor de identidad
help-certificate-about = Certificados para autenticar nodos, hospitales y clientes de la API
help-remind-about = Envía recordatorios de citas a los pacientes
help-version-about = Muestra la versión
help-completions-about = Genera el script de autocompletado para un shell
help-man-about = Genera las páginas de manual en un directorio
help-man-directory = Dónde guardarlas, como ~/.local/share/man/man1
help-man-name = Nombre
help-man-synopsis = Sinopsis
help-man-description = Descripción
help-man-notes = Notas
help-man-version = Versión
help-man-see-also = Véase también
help-man-global-options = cupo(1) describe las opciones globales y los códigos de salida.
help-man-possible-values = Valores posibles:
help-help-about = Muestra la ayuda de un comando
help-help-words = El comando, por ejemplo: place find
help-whoami-about = Muestra tu identidad ante el clúster y su vigencia
help-access-about = Sesiones de los usuarios
help-cluster-about = Servidores del clúster
help-ward-about = Reportes de camas de un hospital
help-hold-about = Apartados: lugares reservados por poco tiempo
help-calendar-about = Suscripciones de calendario para el celular
help-explain-about = Explica por qué se eligió el destino de un paciente y repite el cálculo
help-explain-of = Una referencia, o la reserva que se hizo para ella
help-person-about = Padrón de personas
help-affiliation-about = Afiliaciones: qué institución cubre a quién
help-policy-about = Política: qué permite cada fundamento legal y desde cuándo
help-order-about = Órdenes judiciales
help-justification-about = Justificaciones de la atención de urgencia sin consentimiento
help-envelope-about = Documentos del paciente, cifrados para una unidad médica
help-watch-about = Muestra todos los eventos en orden, conforme ocurren
help-snapshot-about = Respaldos
help-audit-about = Bitácora de auditoría: quién hizo qué, con pruebas criptográficas

help-named-number = Identifica a la persona por su número (UUID)
help-named-curp = Identifica a la persona por la CURP de este archivo; - para stdin. Una CURP escrita como argumento quedaría en el historial
help-named-curp-with-age = Identifica al paciente, su edad y su sexo con la CURP de este archivo; - para stdin. Una CURP nueva queda registrada
help-named-temporary = Identifica a una persona sin CURP por tipo (newborn, foreigner o unidentified), CLUES y pulsera

help-need-needed-area = Área de la cama [predeterminado: general]
help-need-needed-age = Años cumplidos o grupo de edad [predeterminado: según sus datos]
help-need-needed-newborn = El paciente es prematuro o tiene hasta 28 días de vida
help-need-needed-pregnant = La paciente está embarazada o en puerperio
help-need-needed-prefer = Prefiere un hospital que también tenga estas capacidades para el código
help-need-needed-isolation = Con aislamiento
help-need-needed-ventilator = Con ventilador
help-need-needed-specialty = Especialidad, por nombre o número [predeterminado: general-practice]
help-need-needed-near = Cerca de un código postal, un municipio o LAT,LON
help-need-needed-from = Desde esta fecha u hora (2027-01-13 9:00, hora local del paciente) [predeterminado: ahora]
help-need-needed-until = Hasta esta fecha u hora [predeterminado: 30 días después de --from]
help-need-needed-level = Solo unidades de este nivel de atención o superior
help-need-needed-sex = Sexo del paciente; si se omite, solo servicios que admiten a ambos

help-order-enter = Registra una orden judicial; no surte efecto hasta que recibe la segunda firma
help-order-enter-issuer = El juzgado
help-order-enter-case-number = Número de expediente del juzgado, sin nombres
help-order-countersign = Da la segunda firma a una orden; debe hacerlo otra persona autorizada
help-order-end = Da por terminada una orden antes de su vencimiento
help-order-list = Lista las órdenes judiciales
help-order-justification-list = Lista las justificaciones pendientes, empezando por la más antigua
help-order-justification-give = Registra por qué no fue posible pedir el consentimiento
help-order-give-id = Número de la justificación
help-order-give-reason = Motivo: life-in-danger, unable-to-consent, none-nearer, own-institution-full o declared-in-error

help-person-register = Registra a una persona, o la localiza si ya está registrada
help-person-show = Muestra el registro de una persona en el padrón
help-person-link = Asocia otro identificador a una persona
help-person-unlink = Quita un identificador que se asoció a la persona equivocada (rectificación)
help-person-merge = Fusiona dos registros de una persona
help-person-merge-into = Número del registro que se conserva
help-person-unmerge = Deshace una fusión de los últimos 30 días
help-person-unmerge-duplicate = Número que tenía el duplicado
help-person-unmerge-return = Lo que se registró después de la fusión y es del duplicado
help-person-unmerge-keep = Lo que se registró después de la fusión y es de la otra persona
help-person-unmerge-dry-run = Solo lista lo que se registró después de la fusión
help-person-erase = Borra lo que identifica a una persona (cancelación); no se puede deshacer
help-person-died = Registra una defunción: ya no se buscan ni se reservan lugares para la persona
help-person-died-mistake = Anula una defunción registrada por error, con este motivo; recupera lo que se canceló e indica lo que no se pudo
help-confirm-death = Confirma que verificaste quién falleció; es obligatorio para registrar una defunción
help-person-verify = Verifica si una institución puede atender ahora a una persona
help-person-represent = Registra al representante de una persona: madre o padre, tutor o persona de apoyo
help-person-represent-by = Número del representante
help-person-represent-kind = Tipo de representación, acreditada con acta de nacimiento, resolución judicial o declaración de la persona
help-person-represent-until = Primer día en que la representación ya no es válida [predeterminado: en un año; con la CURP de un hijo, cuando cumpla 18]
help-person-represent-end = Termina la representación

help-policy-show = Muestra la política vigente, en TOML
help-policy-show-version = La versión [predeterminado: la vigente]
help-policy-put = Aplica una nueva política
help-policy-put-file = Archivo TOML; - para stdin [predeterminado: la política incluida, con las rutas vigentes]
help-policy-put-replaces = Versión que reemplaza [predeterminado: la vigente]
help-policy-sample = Muestra la política incluida en el programa

help-remind-destination-to = Agrega cada recordatorio a este archivo, como una línea de JSON
help-remind-destination-webhook = Envía cada recordatorio a esta dirección, firmado
help-remind-destination-secret = El secreto compartido con el webhook, en base64; para el correo, USUARIO:CONTRASEÑA
help-remind-destination-smtp = Envía cada recordatorio por este servidor de correo: smtp://HOST:PUERTO o smtps://…
help-remind-destination-mail-from = El remitente del correo
help-remind-destination-mail-to = El destinatario; { "{" }person{ "}" } es el número de la persona: { "{" }person{ "}" }@pacientes.example.mx

help-remind-outbox = Archivo de estado con los recordatorios pendientes y enviados; se crea si no existe
help-remind-before = Cuántas horas antes de la cita se envía cada recordatorio [predeterminado: 48,3]
help-remind-quiet = Horario en que no se envía nada, en hora local de la unidad [predeterminado: 21:00-8:00]
help-remind-cost = Costo de una cita perdida para la institución; se menciona en el mensaje
help-remind-every = Repite con este intervalo [predeterminado: una sola vez]

help-server-run = Ejecuta el servidor hasta que se detenga
help-server-node-files-config = Archivo del nodo (node-N.toml)
help-server-node-files-cluster-file = Archivo común del clúster; si se omite, el cluster.toml que está junto al del nodo
help-server-node-files-listen = Dirección de escucha
help-server-node-files-data = Directorio de datos

help-snapshot-save = Guarda y verifica una instantánea en cada servidor
help-snapshot-save-to = Copia también la instantánea más reciente a este directorio, como respaldo
help-snapshot-verify = Verifica los datos de los servidores y sus discos
help-snapshot-verify-of = Verifica el respaldo de este directorio, sin conectarse a un servidor
help-snapshot-restore = Restaura un clúster perdido a partir de los respaldos y datos que quedan

help-snapshot-restore-from = Un origen además del respaldo continuo: un respaldo manual, los datos de un nodo o un directorio con varios; se puede repetir
help-snapshot-restore-accept-loss = Restaura y acepta la pérdida de datos que el comando informa sin esta opción
help-snapshot-restore-known-curp = Comprueba las llaves de identidad con la CURP de una persona registrada; - para stdin
help-snapshot-restore-accept-other-keys = Restaura aunque se hayan perdido las llaves de identidad: las CURP ya no se reconocen

help-subscription-calendar-share = Crea el enlace secreto de un calendario; el anterior deja de funcionar
help-subscription-calendar-end = Desactiva el enlace de un calendario
help-subscription-owner-service = El servicio: facilities/CLUES/services/CLAVE [predeterminado: el calendario de una persona]

help-token-keys = Llaves de firma de los tokens
help-token-issue = Expide un token y lo escribe en stdout
help-token-show = Muestra los datos (claims) de un token, sin su firma
help-token-show-token = El token; - para stdin [predeterminado: el del contexto]
help-token-keys-new = Crea un emisor de tokens para un clúster
help-token-new-cluster = Nombre del clúster, como en cluster.toml
help-token-keys-rotate = Agrega una llave nueva, que se usa para firmar desde ahora; publícala antes de expedir tokens
help-token-keys-publish = Muestra las llaves públicas, para el archivo callers de los nodos
help-token-issue-author = El titular, como desk:17
help-token-issue-facility = La unidad médica del titular
help-token-issue-institution = La institución del titular
help-token-issue-person = El número de persona, si el titular es un ciudadano
help-token-issue-hours = Vigencia en horas, hasta 24 [predeterminado: 12]
help-token-issue-bound-to = Certificado (PEM) o llave pública (JWK, para DPoP) al que queda vinculado el token

help-verify-person-institution = La institución que consulta
help-verify-person-purpose = Finalidad: availability, booking, teleconsultation, referral-documents, prescription o records
help-verify-person-generation = Número de la credencial presentada
help-verify-person-max-staleness = Antigüedad máxima de la respuesta; permite que responda cualquier nodo, aun sin quórum

help-ward-report = Reporta las camas de un servicio o de todo el hospital
help-ward-list = Muestra los últimos conteos de un hospital; con -o csv, como tabla para report --file
help-ward-board = Muestra las camas de un hospital por número, en los servicios cuyo sistema las reporta
help-ward-board-service = Clave del servicio [predeterminado: todos los que tienen camas]
help-ward-report-service = Clave del servicio; o «igual»: todo el hospital sigue como en su último reporte
help-ward-report-unchanged = El servicio sigue como en su último reporte
help-ward-report-table = Una tabla (.xlsx o CSV) con una fila por servicio, en el formato de ward list; - para stdin
help-ward-report-counted = Hora del conteo, en hora local del hospital [predeterminado: ahora]
help-ward-beds-free = Camas vacías y limpias
help-ward-beds-occupied = Camas ocupadas
help-ward-beds-dirty = Camas por limpiar
help-ward-beds-cleaning = Camas en limpieza
help-ward-beds-out-of-order = Camas fuera de servicio
help-ward-beds-open = Camas habilitadas [predeterminado: el total menos las bloqueadas, las de contingencia y las cerradas]
help-ward-beds-blocked = Camas bloqueadas por falta de personal, oxígeno u otro recurso
help-ward-beds-surge = Camas adicionales que solo se usan en contingencias
help-ward-beds-closed = Camas cerradas
help-ward-beds-available = Cuántas de las camas libres pueden recibir a un paciente [predeterminado: todas]

help-whoami-access-end = Cierra las sesiones de un usuario: invalida todos sus tokens anteriores
help-whoami-end-whose = El usuario, como desk:17 [predeterminado: tú]

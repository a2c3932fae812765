### Command-line help.

help-find-book-beds = Busca y reserva camas, consultas y teleconsultas en hospitales públicos
help-exit-codes-0-done =
    Códigos de salida:
      0  hecho
      1  no se hizo, por otra razón
      2  hay un error en el comando o en la configuración
      3  no existe
      4  no hay lugar
      5  conflicto: su estado o su autor no lo permite
      6  no responde la mayoría del clúster
      7  demasiadas solicitudes
      8  no está permitido

    Los datos van a stdout y todo lo demás a stderr.
    Las opciones tienen prioridad sobre las variables CUPO_*, y estas sobre los archivos.
help-usage = Uso
help-commands = Comandos
help-command = COMANDO
help-arguments = Argumentos
help-options = Opciones
help-options-every-command = Opciones de todos los comandos
help-number-node = Número del nodo
help-service-code = Código del servicio
help-only-state-two-letters = Solo de este estado, por las dos letras de la CLUES (OC)
help-only-institution-imb = Solo de esta institución (IMB); puede repetirse
help-clues-facility-refers = CLUES de la unidad que refiere
help-needed = Qué se necesita
help-places-order-preference = Lugares en orden de preferencia, como los muestra `place find`
help-whom-number-uuid = Para quién: su número (UUID), nunca su CURP
help-seconds-bed-waits-patient = Segundos que la cama espera al paciente, hasta 604800 [si falta: 4 horas]
help-person = De esta persona
help-facility = De este establecimiento
help-triage-level = red (rojo), orange (naranja), yellow (amarillo), green (verde) o blue (azul)
help-person-number = Número de la persona
help-secret-key-file = Archivo de la llave secreta
help-file-cupo1-text = Archivo con el texto CUPO1; - para stdin
help-output-file = Archivo de salida
help-new-output-file-readable = Archivo de salida nuevo, que solo su dueño puede leer
help-order-number = Número de la orden
help-encrypted-envelope = El sobre cifrado; - para stdin
help-revision-after = Desde la revisión que sigue a esta
help-revision-default = Desde esta revisión [si falta: la primera que se conserva]
help-revision = La revisión
help-file = El archivo
help-country-where-kept = País donde se guardará: dos letras de ISO 3166-1
help-environment-variables-take = Variables de entorno (tienen prioridad sobre los archivos; __ es un punto)
help-triage-findings-toml = Hallazgos del triage, en TOML; - para stdin
help-declare-overcapacity-no = Declara sobrecupo si no hay lugar, con esta razón, sin nombres

help-demo-how-many-facilities = Cuántos establecimientos
help-demo-seed-made = Semilla con la que se generan
help-demo-directory-data = Directorio de los datos
help-demo-keep-data-end = Conserva los datos al terminar
help-demo-end-after-long = Termina después de este tiempo
help-demo-without-screen = Sin pantalla: termina al líder con kill -9 y comprueba que nada se perdió
help-demo-bookings-per-second = Reservas por segundo

help-version = Muestra solo la versión

help-affiliation-feed = Envía las afiliaciones de una institución, en partes numeradas
help-affiliation-list = Muestra la última parte que envió cada institución, y cuándo
help-affiliation-feed-file = Tabla (.xlsx o CSV) con curp o number, coverage, from y until; - para stdin
help-affiliation-feed-institution = La institución que las envía, solo las suyas
help-affiliation-feed-from-part = Número de la primera parte del archivo [si falta: la siguiente]

help-audit-head = Muestra hasta dónde llega la bitácora de cada servidor, con su firma
help-audit-tail = Muestra lo que pasó desde una revisión
help-audit-search = Busca quién consultó o decidió qué, por establecimiento o personal
help-audit-search-to = Hasta esta revisión
help-audit-who-saw = Muestra quién consultó o decidió algo de una persona, y con qué fundamento
help-audit-who-saw-person = La persona
help-audit-prove = Demuestra que una revisión está en la bitácora firmada
help-audit-prove-since = Demuestra también que la bitácora continúa la de esta revisión
help-audit-export = Exporta parte de la bitácora a un archivo que se verifica sin servidor
help-audit-verify = Verifica un archivo exportado, sin servidor
help-audit-verify-keys = Acepta solo esta llave pública; se puede repetir
help-audit-trail-by = De este personal, como desk:17
help-audit-trail-withdrawals = Permisos retirados

help-audit-export-until = Hasta esta revisión

help-audit-tail-follow = Continúa con lo que vaya pasando
help-audit-tail-person = Solo lo que nombra a esta persona
help-audit-tail-by = Solo lo que pidió este autor, como desk:17

help-certificate-authority = Crea la autoridad que expide los certificados de un clúster, una sola vez
help-certificate-authority-cluster = Nombre del clúster (cluster.toml)
help-certificate-node = Expide o renueva el certificado de un nodo
help-certificate-node-node = Número del nodo
help-certificate-node-address = Direcciones IP y nombres con que se le llama
help-certificate-facility = Expide o renueva el certificado de los sistemas de un establecimiento
help-certificate-facility-clues = CLUES del establecimiento
help-certificate-author = Expide o renueva el certificado de una persona o un programa, como desk:17
help-certificate-author-author = Su papel y número: desk, citizen, operator o auditor
help-certificate-revoke = Revoca los certificados de alguien; los nodos lo ven con el nuevo revoked.pem
help-certificate-revoke-whose = De quién: node:3, facility:OCIMB000011 u operator:1
help-certificate-show = Muestra un certificado, o todos los vigentes de la autoridad
help-certificate-show-file = Archivo del certificado
help-certificate-place-directory = Directorio de la autoridad; guárdalo fuera de los nodos
help-certificate-term-days = Días que vale, de 7 a 365

help-cluster-status = Muestra los servidores y cuál es el líder
help-cluster-init = Forma el clúster con los servidores en marcha y la política incluida
help-cluster-init-members = Un miembro, como 1=127.0.0.1:7401; si falta, lo dice cada servidor
help-cluster-upgrade = Termina una actualización: activa lo que solo hace la versión nueva, cuando todos los nodos la tienen
help-cluster-upgrade-dry-run = Solo muestra qué nodos están listos

help-cluster-change-join = Agrega un nodo, o anota la dirección nueva de uno que conserva sus datos
help-cluster-change-replace = Pone un nodo nuevo en lugar de uno perdido
help-cluster-change-remove = Quita un nodo
help-cluster-new-node-address = Dirección del nodo
help-cluster-replacement-dead = Número del nodo perdido

help-completions-shell = Qué consola

help-config-check = Revisa la configuración y muestra el origen de cada valor
help-config-adopt = Con el nodo detenido, acepta los cambios de cluster.toml
help-config-check-offline = No contacta a los proveedores de identidad

help-common-output = Formato de los datos
help-common-lang = Idioma: es o en
help-common-timeout = Tiempo máximo de cada solicitud: 500ms, 10s, 2m
help-common-request-id = Identificador (UUIDv7): si se repite, la solicitud se hace una sola vez
help-common-context = Contexto cuyas opciones valen si no se dan aquí [si falta: el actual]
help-common-cluster = Servidores, separados por comas, o un cluster.toml
help-common-authority = Conexión cifrada (TLS): archivo de la autoridad que certifica a los servidores
help-common-certificate = Certificado que prueba quién lo pide; su llave, al lado, termina en .key
help-common-author = Quién lo pide, como desk:17 u operator:1
help-common-on-behalf-of = Institución para la que se consultan los datos de una persona
help-common-at-facility = Establecimiento donde trabaja quien lo pide; la persona lo ve en su bitácora
help-common-for-person = Persona en cuyo nombre se pide: quien llama, está presente o es representada
help-common-help = Muestra esta ayuda
help-context-page-page-size = Cuántos por página
help-context-page-page-token = La página siguiente

help-envelope-key = Las llaves de un establecimiento
help-envelope-note-sample = Escribe una nota de traslado de ejemplo
help-envelope-seal = Cifra un archivo para el establecimiento de una reserva
help-envelope-seal-file = Archivo que se cifra, hasta 16 KiB; - para stdin
help-envelope-seal-key = Llave pública del establecimiento [si falta: la del catálogo]
help-envelope-seal-note = Exige que sea una nota de traslado completa
help-envelope-attach = Adjunta un sobre cifrado a una reserva
help-envelope-release = Entrega el sobre de una reserva; la entrega queda en la bitácora
help-envelope-open = Descifra un sobre con la llave del establecimiento
help-envelope-shred = Destruye el sobre de una reserva
help-envelope-key-new = Crea la llave secreta de un establecimiento
help-envelope-key-publish = Publica la llave pública en el catálogo, y la escribe

help-hold-create = Aparta el primer lugar que tenga cupo
help-hold-release = Libera un apartado
help-hold-extend = Prolonga un apartado
help-hold-extend-seconds = Segundos desde ahora, de 5 a 7200; en total 7200 desde que se apartó

help-login-issuer = El proveedor OpenID Connect de la institución [si falta: el de la vez anterior]
help-login-client = Cómo llama el proveedor a este programa (client_id) [si falta: cupo]
help-login-scope = Qué se le pide al proveedor (scope) [si falta: openid]
help-login-resource = Para qué servicio es el token, si el proveedor lo pide (RFC 8707)
help-login-token = Un token que ya se tiene; - para stdin
help-login-contextual-list = Lista los contextos
help-login-contextual-show = Muestra un contexto [si falta: el actual]
help-login-show-name = Su nombre
help-login-contextual-use = Usa este contexto desde ahora, y guarda en él las opciones que se den
help-login-use-name = Su nombre
help-login-contextual-remove = Borra un contexto, con su sesión
help-login-remove-name = Su nombre

help-demo-about = Pone en marcha tres servidores con hospitales de ejemplo
help-server-about = Un servidor del clúster
help-config-about = La configuración de un nodo
help-login-about = Inicia sesión una vez, para los comandos que siguen
help-logout-about = Cierra la sesión
help-context-about = Contextos: opciones que se dicen una vez, con nombre
help-token-about = Tokens de quien no tiene proveedor de identidad
help-certificate-about = Los certificados con que nodos, hospitales y programas prueban quiénes son
help-remind-about = Recuerda a las personas sus citas
help-version-about = Muestra la versión
help-completions-about = Escribe las reglas de autocompletado para una consola
help-help-about = Muestra la ayuda de un comando
help-help-words = El comando, por ejemplo: place find
help-whoami-about = Muestra por quién te toma el clúster, y hasta cuándo
help-access-about = Sesiones de quienes llaman
help-cluster-about = Los servidores del clúster
help-ward-about = Las camas que reporta un hospital
help-hold-about = Apartados: lugares reservados por poco tiempo
help-calendar-about = Calendarios a los que se suscribe un teléfono
help-explain-about = Explica por qué un paciente fue a ese lugar, y repite el cálculo
help-explain-of = Una referencia, o la reserva que se hizo para ella
help-person-about = El padrón de personas
help-affiliation-about = Afiliaciones: qué institución cubre a quién
help-policy-about = La política: qué fundamento legal permite qué, y desde cuándo
help-order-about = Órdenes judiciales
help-justification-about = Justificación de urgencias
help-envelope-about = Documentos del paciente, cifrados para un establecimiento
help-watch-about = Muestra todo lo que pasa, en orden
help-snapshot-about = Respaldos
help-audit-about = La bitácora: quién hizo qué, con prueba

help-named-number = Por su número (UUID)
help-named-curp = Por la CURP de este archivo; - para stdin. En el comando quedaría en el historial
help-named-temporary = Por tipo (newborn, foreigner o unidentified), CLUES y pulsera

help-need-needed-area = Área de la cama [si falta: general]
help-need-needed-age = Grupo de edad
help-need-needed-isolation = Con aislamiento
help-need-needed-ventilator = Con ventilador
help-need-needed-specialty = Especialidad, por nombre o número [si falta: general-practice]
help-need-needed-near = Cerca de LAT,LON
help-need-needed-from = Desde este día u hora (2027-01-13 9:00, la del paciente) [si falta: ahora]
help-need-needed-until = Hasta este día u hora [si falta: 30 días después de --from]
help-need-needed-level = De este nivel de atención o mayor
help-need-needed-sex = Sexo del paciente; si falta, solo servicios que admiten a ambos

help-order-enter = Registra una orden judicial; no permite nada hasta que se refrenda
help-order-enter-issuer = El juzgado
help-order-enter-case-number = Número de expediente del juzgado, sin nombres
help-order-countersign = Refrenda una orden; debe hacerlo otra persona
help-order-end = Termina una orden antes de tiempo
help-order-list = Lista las órdenes judiciales
help-order-justification-list = Lista las pendientes, la más antigua primero
help-order-justification-give = Registra por qué no hubo tiempo de preguntar
help-order-give-id = Número de la justificación
help-order-give-reason = Por qué: life-in-danger, unable-to-consent, none-nearer, own-institution-full o declared-in-error

help-person-register = Registra a una persona, o la encuentra si ya está
help-person-show = Muestra lo que el padrón tiene de una persona
help-person-link = Asocia otro identificador a una persona
help-person-unlink = Quita un identificador de la persona equivocada (rectificación)
help-person-merge = Une dos registros de una persona; no se puede deshacer
help-person-merge-into = Número del registro que se conserva
help-person-erase = Borra lo que identifica a una persona (cancelación); no se puede deshacer
help-person-died = Registra que una persona murió: ya no se le busca ni se le da ningún lugar
help-person-died-mistake = Se registró por error, y por qué: se le puede volver a reservar
help-person-verify = Dice si una institución puede atender ahora a una persona
help-person-represent = Registra quién actúa por una persona: madre o padre, tutor o ayudante
help-person-represent-by = Número del representante
help-person-represent-kind = Según el acta de nacimiento, la resolución judicial o la palabra de la persona
help-person-represent-until = Primer día en que ya no vale [si falta: en un año; con la CURP de un hijo, a sus 18]
help-person-represent-end = Termina la representación

help-policy-show = Muestra la política vigente, en TOML
help-policy-show-version = Qué versión [si falta: la vigente]
help-policy-put = Pone en vigor otra política
help-policy-put-file = Archivo TOML; - para stdin [si falta: la política incluida]
help-policy-put-replaces = Versión que reemplaza [si falta: la vigente]
help-policy-sample = Escribe la política incluida en el programa

help-remind-destination-to = Agrega cada recordatorio a este archivo, como una línea de JSON
help-remind-destination-webhook = Envía cada recordatorio a esta dirección, firmado
help-remind-destination-secret = El secreto compartido con el webhook, en base64; para el correo, USUARIO:CONTRASEÑA
help-remind-destination-smtp = Envía cada recordatorio por este servidor de correo: smtp://HOST:PUERTO o smtps://…
help-remind-destination-mail-from = El remitente del correo
help-remind-destination-mail-to = El destinatario; { "{" }person{ "}" } es el número de la persona: { "{" }person{ "}" }@pacientes.example.mx

help-remind-outbox = Dónde se anota qué falta y qué se envió; se crea si no existe
help-remind-before = Cuántas horas antes de la cita [si falta: 48,3]
help-remind-quiet = Horas del establecimiento en que no se envía nada [si falta: 21:00-8:00]
help-remind-cost = Lo que una cita perdida le cuesta a la institución; el texto lo dice
help-remind-every = Repite con esta pausa [si falta: una sola vez]

help-server-run = Atiende hasta que se le pida detenerse
help-server-node-files-config = Archivo del nodo (node-N.toml)
help-server-node-files-cluster-file = Archivo común del clúster; si falta, el cluster.toml junto al del nodo
help-server-node-files-listen = Dónde escuchar
help-server-node-files-data = Dónde están sus datos

help-snapshot-save = Guarda un respaldo verificado en cada servidor
help-snapshot-save-to = Copia también el más reciente a este directorio
help-snapshot-verify = Verifica los datos de los servidores y sus discos
help-snapshot-verify-of = Verifica el respaldo de este directorio, sin servidor
help-snapshot-restore = Funda de nuevo un clúster perdido, con lo que quedó de él

help-snapshot-restore-from = Lo que quedó: una copia, los datos de un nodo, o una carpeta con varios; repetible
help-snapshot-restore-accept-loss = Hazlo, aunque falte lo que el comando dice sin esta opción
help-snapshot-restore-known-curp = Comprueba las llaves de identidad con la CURP de una persona registrada; - para stdin
help-snapshot-restore-accept-other-keys = Restaura aunque se hayan perdido las llaves de identidad: las CURP ya no se reconocen

help-subscription-calendar-share = Crea la dirección secreta de un calendario; la anterior deja de servir
help-subscription-calendar-end = Desactiva su dirección
help-subscription-owner-service = El servicio: facilities/CLUES/services/CLAVE [si falta: el calendario de una persona]

help-token-keys = Las llaves con que se firman los tokens
help-token-issue = Expide un token y lo escribe en stdout
help-token-show = Muestra lo que dice un token, sin su firma
help-token-show-token = El token; - para stdin [si falta: el del contexto]
help-token-keys-new = Crea un emisor de tokens para un clúster
help-token-new-cluster = Nombre del clúster, como en cluster.toml
help-token-keys-rotate = Agrega una llave nueva, que firma desde ahora; publícala antes de expedir
help-token-keys-publish = Escribe las llaves públicas, para el archivo callers de los nodos
help-token-issue-author = Para quién: desk:17
help-token-issue-facility = Dónde trabaja
help-token-issue-institution = De qué institución es
help-token-issue-person = Qué persona es, si es un ciudadano
help-token-issue-hours = Cuántas horas vale, hasta 24 [si falta: 12]
help-token-issue-bound-to = Certificado (PEM) o llave pública (JWK, para DPoP) sin lo cual el token no vale

help-verify-person-institution = La institución que pregunta
help-verify-person-purpose = Para qué: availability, booking, teleconsultation, referral-documents o prescription
help-verify-person-generation = Número de la credencial que mostró
help-verify-person-max-staleness = Antigüedad máxima de la respuesta; aun sin mayoría, la da cualquier nodo

help-ward-report = Reporta las camas de un servicio o de todo el hospital
help-ward-list = Muestra las últimas cuentas de un hospital; con -o csv, como tabla para report --table
help-ward-report-service = Código del servicio; o «igual»: todo el hospital sigue como en su último reporte
help-ward-report-unchanged = «igual»: el servicio sigue como en su último reporte
help-ward-report-table = Una tabla (.xlsx o CSV) con un renglón por servicio, como la da ward list; - para stdin
help-ward-report-counted = Cuándo se contaron, por el reloj del hospital [si falta: ahora]
help-ward-beds-free = Camas vacías y limpias
help-ward-beds-occupied = Con un paciente
help-ward-beds-dirty = Por limpiar
help-ward-beds-cleaning = En limpieza
help-ward-beds-out-of-order = Descompuestas
help-ward-beds-open = De todas, las que pueden usarse [si falta: las que no están en las tres siguientes]
help-ward-beds-blocked = Sin personal, oxígeno u otra cosa
help-ward-beds-surge = Solo para contingencias
help-ward-beds-closed = Cerradas
help-ward-beds-available = De las libres, en cuántas cabe un paciente [si falta: en todas]

help-whoami-access-end = Cierra las sesiones de alguien: sus tokens de antes ya no valen
help-whoami-end-whose = De quién, como desk:17 [si falta: las propias]

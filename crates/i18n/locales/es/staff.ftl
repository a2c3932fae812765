### Display names of staff, and reports of their access to personal data.

## Errors and notices.

staff-citizen-has-no-name = corresponde a un ciudadano, y los ciudadanos no tienen nombre visible; indica una cuenta del personal, como staff/desk:17
staff-practitioner-needs-login = solo un usuario puede indicar qué profesional lo usa
staff-login-has-no-room = es solo para profesionales; déjalo vacío
staff-invisible-character = contiene un carácter invisible; escribe el texto en vez de pegarlo
staff-specify-member = Inicia sesión, o indica de quién es el nombre con --login, o con --facility y --practitioner.
staff-beds-await-confirmation = Las camas nuevas no se podrán reservar hasta que un operador las confirme: { $confirm }
staff-period-reversed = es posterior al último día del periodo; intercambia las dos fechas
staff-findings-filter = solo admite periodo, rol y unidad médica para los hallazgos
staff-own-finding = indica un hallazgo sobre tus propios accesos; pide a un colega que lo revise
staff-unknown-finding = no corresponde a ningún hallazgo; copia el nombre de la lista de hallazgos
staff-report-incomplete = Este informe está incompleto: pueden faltar accesos hasta { $until }. Si esa hora es la actual, el servidor sigue indexando; inténtalo en un momento. Si no, elige una unidad médica o un periodo que termine antes.
staff-rows-omitted = Hay más resultados de los que se pueden mostrar. Elige un periodo más corto, un rol o una unidad médica.

## Labels.

staff-event-service-added = servicio agregado
staff-event-name-put = nombre cambiado
staff-event-name-removed = nombre eliminado
staff-event-finding-reviewed = hallazgo revisado
staff-event-finding-reopened = hallazgo reabierto
staff-event-report-exported = informe exportado
staff-kind-any = todos
staff-kind-read = consulta de datos de una persona
staff-kind-list-read = consulta de una lista
staff-kind-booking = reserva en otra institución
staff-kind-rejected = intento rechazado
staff-kind-staff-statement = consentimiento declarado por el personal
staff-kind-bulk = búsqueda o exportación
staff-basis-duties = sus funciones
staff-rule-unspecified = acceso inusual
staff-rule-many-people = muchas más personas que sus pares
staff-rule-rejections = muchos intentos rechazados
staff-rule-emergencies = urgencias repetidas
staff-rule-staff-statements = consentimientos declarados repetidos
staff-rule-night = accesos de madrugada

## Columns.

staff-column-member = cuenta o profesional
staff-column-display-name = nombre visible
staff-column-room = consultorio
staff-column-people = personas
staff-column-accesses = accesos
staff-column-reads = consultas
staff-column-rejected = rechazos
staff-column-last-time = último acceso
staff-column-finding = hallazgo
staff-column-rule = regla
staff-column-count = cantidad
staff-column-threshold = umbral
staff-column-open = pendiente
staff-column-auditor = auditor
staff-column-note = nota

## Help.

staff-help-about = Nombres visibles del personal y de los profesionales
staff-help-name = Fija tu nombre visible, o el de una cuenta o un profesional
staff-help-unname = Quita tu nombre visible, o el de una cuenta o un profesional
staff-help-list = Muestra los nombres de unas cuentas, o de los profesionales de una unidad médica
staff-help-text = El nombre, de 120 bytes como máximo
staff-help-room = El consultorio del profesional; si se omite, se conserva
staff-help-login = Otra cuenta, como desk:17; solo para operadores
staff-help-logins = Cuentas, como desk:17
staff-help-facility = La unidad médica de los profesionales
staff-help-practitioner = El número del profesional en los horarios de la unidad
staff-help-summary = Resume por integrante del personal los accesos a datos personales de un periodo
staff-help-accesses = Lista los accesos a datos personales de un periodo, del más reciente al más antiguo
staff-help-findings = Lista los accesos inusuales por revisar
staff-help-all = Incluye los hallazgos ya revisados
staff-help-review = Marca un hallazgo como revisado, o lo reabre
staff-help-finding = El nombre del hallazgo, según cupo audit findings
staff-help-note = La conclusión, de 200 bytes como máximo y sin datos de pacientes
staff-help-reopen = Reabre el hallazgo
staff-help-from = El primer día; si se omite, seis días antes del último
staff-help-until = El último día; si se omite, hoy
staff-help-role = Solo el personal con este rol
staff-help-basis = Solo accesos con este fundamento, como consent, emergency o duties
staff-help-kind = Solo este tipo de acceso, como read, rejected o staff-statement
staff-help-token-name = El nombre del integrante del personal, que será su nombre visible si no tiene uno
staff-telephone-incomplete = tiene { $digits } de los 10 dígitos; escríbelo con lada, como 951 000 0103 ext. 12

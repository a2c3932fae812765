### Web UI: shared parts.

web-server-cannot-check = Este servidor no puede verificar credenciales. Escribe la CURP.
web-credential-unreadable-expired = La credencial no se pudo leer, está vencida o no es auténtica. Escribe la CURP.
web-demo-patient = Paciente de demostración

web-consent-ask-patient = Pregúntale al paciente
web-consent-consent-needed = Necesitamos tu consentimiento
web-consent-place-belongs = Este lugar es de { $institutions }. ¿Autorizas que esa institución reserve a tu nombre y te atienda, hasta el { $day }? Puedes revocar tu consentimiento cuando quieras.
web-consent-witness-consent-covers = Quedas como testigo, y el consentimiento es válido solo para esta reserva. El paciente también puede responder desde su celular, en «Mis citas».
web-consent-all-institutions = Todas las instituciones
web-consent-purposes-until = Para: { $purposes }. Hasta el { $until }.
web-consent-staff-recorded = El personal registró este consentimiento el { $granted }.
web-consent-staff-recorded-2 = El personal de { $display_name } registró este consentimiento el { $granted }.
web-consent-credential-presented = Se presentó la credencial.
web-consent-second-staff-member = Otro integrante del personal refrendó este consentimiento.
web-consent-covers-booking-only = Este consentimiento es válido para una sola reserva.
web-consent-disputed-day = Este consentimiento se reportó como no reconocido el { $day }.
web-consent-withdrawn-day = Revocado el { $day }.
web-consent-no-longer-valid = Este consentimiento ya no está vigente.
web-consent-yes-i-consent = Sí, autorizo
web-consent-i-not-consent = No autorizo
web-consent-patient-consents = El paciente acepta: confirmar
web-consent-record-only = El paciente acepta: registrar su consentimiento
web-consent-patient-declines = El paciente no acepta
web-consent-without-consent-place = Sin consentimiento, el lugar se libera. Un consentimiento anterior sigue vigente hasta que se revoque.

web-service-operator = Operador del servicio
web-staff-account = { $role }, cuenta { $number }
web-auditor = Auditoría
web-system = El sistema
web-viewed-data = Consultó datos
web-denied-access = Se le negó el acceso
web-own-data-person-represent = Son sus datos o los de alguien a quien representa.
web-duties = Es parte de su trabajo.
web-text-purposes = { $text } para { $purposes }
web-event-booking = { $kind ->
    [COMMITMENT_STATUS_HELD] Se apartó un lugar
    [COMMITMENT_STATUS_BOOKED] Se reservó un lugar
    [COMMITMENT_STATUS_RELEASED] Se dejó libre el lugar apartado
    [COMMITMENT_STATUS_EXPIRED] El lugar apartado no se confirmó a tiempo
    [COMMITMENT_STATUS_CANCELLED] Se canceló la reserva
    [COMMITMENT_STATUS_FULFILLED] Terminó la atención
    [COMMITMENT_STATUS_NO_SHOW] El paciente no llegó
    [COMMITMENT_STATUS_TRANSFERRED] La reserva pasó a otro lugar u horario
    [COMMITMENT_STATUS_UNREPORTED] Nadie anotó cómo terminó la reserva
    [COMMITMENT_STATUS_WITHDRAWN] La reserva terminó por falta de consentimiento
    [KIND_BOOKED] Se confirmó la reserva
    [KIND_EXTENDED] Se apartó el lugar por más tiempo
    [KIND_ARRIVED] El paciente llegó
    [KIND_OVERDUE] El paciente no llegó a la hora esperada
    [KIND_DISPUTED] La unidad avisó que no puede cumplir la reserva
    [KIND_DISPUTE_WITHDRAWN] La unidad avisó que sí puede cumplir la reserva
    [KIND_CORRECTED] Se corrigió un error y la reserva volvió a «{ $status }»
    [RESTORED] Se deshizo la cancelación
    [KIND_EXCHANGED] El paciente cambió de lugar con otro
    [KIND_ATTENDING] El paciente confirmó que irá
    [KIND_OFFERED] Se ofreció el lugar a quien estaba en espera
    [KIND_MODALITY_SET] Cambió la forma de dar la consulta
    [KIND_REPLACED] Una reserva nueva sustituyó a esta
    [KIND_CALL_UNANSWERED] Se llamó al paciente y no contestó
   *[other] { $label }
}
web-event-person = { $kind ->
    [KIND_PERSON_REGISTERED] Se registró a la persona
    [KIND_PERSON_LINKED] Se agregó una identificación a su registro
    [KIND_PERSON_UNLINKED] Se quitó una identificación de su registro
    [KIND_PERSON_ERASED] Se borraron los datos de la persona
    [KIND_PERSONS_MERGED] Se unieron dos registros de la misma persona
    [KIND_AFFILIATION_CHANGED] Se actualizó su afiliación
    [KIND_CREDENTIAL_CHANGED] Se actualizó su credencial
    [KIND_CONSENT_GRANTED] Se dio un consentimiento
    [KIND_CONSENT_REVOKED] Se retiró un consentimiento
    [KIND_CONSENT_REQUESTED] Se le pidió su consentimiento al paciente
    [KIND_CONSENT_ANSWERED] El paciente respondió si da su consentimiento
    [KIND_CONSENT_REQUEST_EXPIRED] El paciente no respondió a tiempo si da su consentimiento
    [KIND_CONSENT_COUNTERSIGNED] Otra persona del personal confirmó un consentimiento
    [KIND_CONSENT_DISPUTED] El paciente avisó que no dio un consentimiento
    [KIND_CONSENT_DISPUTE_CLOSED] Auditoría revisó un consentimiento no reconocido
    [KIND_ORDER_ENTERED] Se registró la orden de un juez
    [KIND_ORDER_COUNTERSIGNED] Se confirmó la orden de un juez
    [KIND_ORDER_ENDED] Terminó la orden de un juez
    [KIND_BASIS_CHANGED] Cambió el permiso que respalda una reserva
    [KIND_UNDECIDED] El paciente debía decidir si conserva una reserva
    [KIND_JUSTIFICATION_OWED] Se pidió explicar una reserva de urgencia
    [KIND_JUSTIFIED] Se explicó una reserva de urgencia
    [KIND_JUSTIFICATION_OVERDUE] Una reserva de urgencia no se explicó a tiempo
    [KIND_ENVELOPE_ATTACHED] Se agregaron sus datos protegidos a una reserva
    [KIND_ENVELOPE_RELEASED] La unidad recibió sus datos protegidos
    [KIND_ENVELOPE_SHREDDED] Se borraron sus datos protegidos de una reserva
    [KIND_PERSON_DIED] Se registró su fallecimiento
    [KIND_PERSON_LIVES] Se anuló un fallecimiento registrado por error
    [KIND_REPRESENTATIVE_ADDED] Se agregó un representante
    [KIND_REPRESENTATIVE_REMOVED] Se quitó un representante
    [KIND_IDENTIFICATION_UNDONE] Se corrigió una confusión entre dos personas
    [KIND_IDENTITY_CHANGE_PROPOSED] Se pidió unir su registro con otro o darle una CURP
    [KIND_DETAILS_CHANGED] Se cambiaron sus datos personales
    [KIND_PHONE_VERIFIED] Se verificó su celular
    [KIND_DETAILS_DESTROYED] Se borraron sus datos personales
    [KIND_BOOKING_SUMMARY_CHANGED] Se cambió el resumen de una reserva
    [KIND_REFERRAL_SUMMARY_CHANGED] Se cambió el resumen de una referencia
    [KIND_CALENDAR_SHARED] Se creó un enlace a su calendario
    [KIND_CALENDAR_ENDED] Se desactivó el enlace a su calendario
   *[other] { $label }
}
web-event-referral = { $kind ->
    [KIND_REQUESTED] Se pidió atención en otra unidad
    [KIND_TRIAGED] Se valoró qué tan urgente es el caso
    [KIND_DECIDED] Se buscó una unidad con lugar
    [KIND_OFFERED] Se pidió lugar a una unidad
    [KIND_AGREED] Una unidad aceptó y se le pidió permiso al paciente
    [KIND_ACCEPTED] Una unidad aceptó al paciente
    [KIND_REFUSED] Una unidad no aceptó al paciente
    [KIND_OFFER_ENDED] Se dejó de esperar la respuesta de una unidad
    [KIND_ADVANCED] La referencia avanzó
    [KIND_ESCALATED] Se avisó que la referencia necesita atención
    [KIND_REOPENED] Se volvió a buscar lugar
    [KIND_RETURN_OWED] Faltaba indicar dónde sigue la atención
    [KIND_RETURNED] Se indicó dónde sigue la atención
    [KIND_CLOSED] Se cerró la referencia
    [KIND_CLOSE_UNDONE] Se reabrió la referencia
    [KIND_ACKNOWLEDGED] El hospital confirmó que espera al paciente
    [KIND_ACKNOWLEDGEMENT_OVERDUE] El hospital no confirmó a tiempo
    [KIND_TELEPHONED] Se habló por teléfono con el hospital
    [KIND_JOINED_INCIDENT] Se anotó al paciente en un incidente
    [KIND_TRANSFER_NOTED] Se escribió la nota de envío
    [KIND_QUESTION_ASKED] Se pidió más información
    [KIND_QUESTION_ANSWERED] Se envió la información que faltaba
    [KIND_ADVISED] Un especialista dio su consejo
    [KIND_RETURN_NOTED] Se escribió la nota de regreso
   *[other] { $label }
}
web-event-care = { $kind ->
    [KIND_DOCUMENTS_LISTED] Consultó la lista de documentos
    [KIND_STUDY_BOOKED] Se agendó un estudio
    [KIND_STUDY_CANCELLED] Se canceló un estudio
    [KIND_LINE_ENTERED] Se anotó un medicamento que faltó surtir
    [KIND_LINE_RESERVED] Se apartó un medicamento
    [KIND_LINE_RELEASED] Un medicamento dejó de estar apartado
    [KIND_LINE_LAPSED] Un medicamento no se recogió a tiempo
    [KIND_LINE_DISPENSED] Se entregó un medicamento
    [KIND_DISPENSING_UNDONE] Se anuló una entrega anotada por error
    [KIND_LINE_CANCELLED] Se canceló un medicamento pendiente
    [KIND_LINE_EXPIRED] Venció una receta
    [KIND_DOCUMENT_PUBLISHED] Se agregó un documento a la lista
    [KIND_DOCUMENT_REMOVED] Se quitó un documento de la lista
    [KIND_DOCUMENT_REQUESTED] Se pidió un documento
    [KIND_DOCUMENT_SENT] Se envió un documento
    [KIND_DOCUMENT_FETCHED] Se descargó un documento
    [KIND_DOCUMENT_DECLINED] Un documento no se envió o se retiró
    [KIND_DOCUMENT_REQUEST_CLOSED] Se cerró la solicitud de un documento
    [KIND_RESULT_CORRECTED] Se corrigió un resultado
    [KIND_ATTACHMENT_ADDED] Se agregó un archivo
    [KIND_ATTACHMENT_OPENED] Se abrió un archivo
    [KIND_ATTACHMENT_RELEASED] Se compartió un resultado con el paciente
    [KIND_ATTACHMENT_REMOVED] Se retiró un archivo
   *[other] { $label }
}
web-event-basis = { $kind ->
    [BASIS_KIND_CONSENT] El paciente dio su consentimiento.
    [BASIS_KIND_JUDICIAL_ORDER] Lo ordenó un juez.
    [BASIS_KIND_EMERGENCY] Fue una urgencia.
    [BASIS_KIND_CONSENT_REQUEST] Se le pidió permiso al paciente y faltaba su respuesta.
    [BASIS_KIND_KEPT] El permiso terminó, pero se conservó la reserva.
   *[other] No se registró el motivo.
}

web-request-could-not = No se pudo completar la solicitud
web-service-not-respond = El servicio no respondió
web-page-not-exist = Esta página no existe. Vuelve al inicio.
web-form-came-another-site = Este formulario proviene de otro sitio. No se hizo ningún cambio.
web-list-too-long-page = La lista es demasiado larga para una página. Usa la línea de comandos.
web-try-again-few-seconds = Inténtalo de nuevo en unos segundos.
web-succeeded-already = Es posible que la operación sí se haya realizado. Puedes reintentar: no se duplicará.
web-consent-missing = Esta institución no es la de la persona y no tiene fundamento legal para esto. Hace falta su consentimiento o una orden judicial; en una urgencia, indica el triage. Sin su credencial ni segunda firma, un consentimiento cubre solo una reserva.
web-place-taken-moment-ago = Otra persona tomó ese lugar hace un momento. Elige otro.
web-another-booking-conflicts = Ya hay una reserva que se empalma con esta. Elige otra hora o cancela primero la otra.
web-place-type-already-held = El paciente ya tiene apartado un lugar de este tipo. Confírmalo o libéralo primero.
web-ended-time-ago-no = Este apartado o reserva terminó hace tiempo y ya no se muestra aquí.
web-try-again = Intentar de nuevo
web-go-back = Volver
web-go-home-page = Ir al inicio

web-skip-content = Ir al contenido
web-english = Español
web-sign-out = Cerrar sesión
web-refresh = Actualizar
web-emergency-call = En una urgencia llama al
web-help = Ayuda:

web-soon-possible = Lo antes posible
web-morning-before-14-00 = Por la mañana, antes de las 14:00
web-afternoon-14-00 = Por la tarde, desde las 14:00
web-weekend = En fin de semana
web-day = ¿Qué día?
web-time = ¿A qué hora?
web-later = Horarios posteriores
web-choose-another-day = Elegir otro día
web-no-slots-left = Ya no hay lugares disponibles aquí.
web-clocks-own = { $clocks } (en esta unidad: { $own })
web-time-no-longer-available = Ese horario ya no está disponible. Elige otro.
web-previous-appointment = Tu cita anterior sigue igual.
web-following-visits-series = Las citas siguientes de la serie se recorren igual.
web-label-practitioner = { $label } · matrícula { $practitioner }
web-first-appointment-booked = Tu primera cita ya está reservada.
web-search-elsewhere = Buscar en otra unidad

web-appointment-id = Cita, folio { $id }
web-appointment-video-call = Cita por videollamada, folio { $id }
web-appointment-video-call-clinic = Cita por videollamada en tu unidad, folio { $id }
web-appointment-telephone = Cita por teléfono, folio { $id }
web-appointment-person = Cita presencial con el especialista, folio { $id }
web-appointment-must = Cita por reprogramar, folio { $id }

web-time-away-distance = a { $time } de camino ({ $distance })
web-time-approximate = { $time } aprox.
web-title-remote = { $title }, a distancia
web-bed-adult = { $area } de adultos
web-bed-paediatric = { $area } de pediatría
web-bed-isolation = { $ward }, con aislamiento
web-bed-ventilator = { $ward }, con ventilador
web-bed-isolation-ventilator = { $ward }, con aislamiento y ventilador
web-not-triaged = sin triage
web-reported-ago = reportó hace { $age }
web-never-reported = nunca ha reportado
web-near-label = Código postal o municipio
web-near-credit = Ubicaciones aproximadas, adaptadas de geonames.org (CC BY) e INEGI.
web-near-from = Búsqueda desde { $name }
web-near-hint = Por ejemplo, «68000» o «Guadalupe, Nuevo León»
web-no-travel = sin traslado

web-sign-failed-not-responding = No se pudo iniciar sesión con { $name }, o no responde. Inténtalo de nuevo desde el inicio.
web-rejected-sign = { $name } rechazó el inicio de sesión. Inténtalo de nuevo o muestra su respuesta a soporte técnico: { $error }
web-sign-cancelled-not-started = Este inicio de sesión se canceló o no comenzó en este navegador. Vuelve al inicio.

web-verify-receipt = Verificar un comprobante
web-receipt-text = Texto del comprobante
web-choose-file = O elige su archivo
web-verify = Verificar
web-signed-receipt = Comprobante firmado. Guárdalo; para verificarlo, pega este texto en «{ $check }».
web-not-receipt-incomplete = Esto no es un comprobante, o está incompleto. Pega el archivo completo.
web-receipt-not-valid = El comprobante NO es válido: fue alterado o no pertenece a esta bitácora.
web-receipt-valid = El comprobante es válido: el registro { $revision } sigue en la bitácora, sin cambios.
web-number-id-when = Folio { $id }, { $when }: { $status }.

web-consultation-modality = La consulta es { $modality }
web-video-connect = Conectar
web-video-patient-waiting = Paciente en espera
web-video-entering = Entrando a la videollamada
web-join-video-call = Entrar a la videollamada
web-telephone = Por teléfono:
web-page-show-how-connect = Esta página mostrará cómo conectarte ese día, de { $from } a { $until }, { $clocks }.
web-time-connect-passed = Ya pasó la hora de conectarse.
web-call-facility-find-out = Llama a la unidad para saber cómo conectarte.
web-takes-place = Acude a { $facility } para la consulta.
web-switch-consultation = Cambiar a consulta { $modality }

web-child = Tu hija o hijo
web-person-under-guardianship = La persona bajo tu tutela
web-person-help = La persona a la que apoyas
web-in-your-care-until = { $who }, a tu cargo hasta { $date }
web-code-mark = { $who } (clave { $mark })
web-valid-until = Vigente hasta el { $until }.
web-representation-limited = Sin confirmar: solo permite agendar, cambiar y cancelar citas. Falta que otra persona del personal revise los documentos y la confirme.
web-end-representation = Terminar la representación
web-yes-end = Sí, terminar la representación. Para reanudarla hay que acudir a la ventanilla

web-login-find-bed-appointment = Encuentra una cama o una cita
web-login-beds-appointments-teleconsultations = Encuentra y reserva camas, citas y teleconsultas en los servicios públicos de salud de México.
web-login-demo-sign-role = En esta demostración puedes entrar con cualquier puesto.
web-login-sign = Iniciar sesión
web-login-session-expired = Tu sesión expiró. Inicia sesión de nuevo para continuar donde estabas.
web-login-sign-name = Iniciar sesión con { $name }
web-login-enter-demo = Entrar a la demostración
web-login-access-token = Clave de acceso
web-login-paste-token-service = Pega la clave que te dio el operador del servicio.
web-login-no-account = ¿No tienes cuenta? Agenda tu cita en la ventanilla de tu clínica o por teléfono.
web-login-curp = Tu CURP
web-login-curp-hint = Te enviaremos un código al celular que verificaste en tu clínica.
web-login-code-title = Escribe tu código
web-login-code = Código de ocho dígitos
web-login-code-hint = Si esta CURP tiene un celular verificado, le llegará un código que vence en { $minutes } minutos.
web-login-code-missing = ¿No te llegó el código?
web-login-code-wait = Espera un minuto antes de pedir otro. Puedes recibir hasta { $max } al día, y solo sirve el último.
web-login-code-verify-phone = Si es tu primera vez, cambiaste de número o de institución, o llevas meses sin citas, pide que verifiquen tu celular en la ventanilla de tu clínica. Puede ser el celular de tu familia.
web-login-account-not-role = Esta cuenta no tiene el rol «{ $workplace }». Elige tu rol en la página de inicio.
web-login-token-more-characters-too = La clave tiene más de { $cookie_bytes_max } caracteres y el navegador no puede guardarla. Solicita una más corta.
web-login-facility-working-today = ¿En qué unidad trabajas hoy?
web-login-facility-clues = CLUES de la unidad médica
web-login-eleven-characters = Once letras y números, como OCIMB000011.

web-appointments-calendar = Las citas en tu calendario
web-appointments = Citas
web-phone-calendar-show = El calendario de tu celular puede mostrar las citas y actualizarse automáticamente.
web-anyone-link-see-times = Quien tenga el enlace solo puede ver las horas, los folios y la modalidad de las citas. No lo compartas.
web-creating-new-link-disables = Al crear un enlace nuevo, el anterior deja de funcionar.
web-create-link = Crear un enlace
web-disable-link = Desactivar el enlace
web-link-disabled = El enlace quedó desactivado.
web-add-my-calendar = Agregar a mi calendario
web-paste-link-into-calendar = O pega este enlace en tu calendario. Solo se muestra esta vez.

web-form-incomplete-exceeds = El formulario llegó incompleto o excede { $form_bytes_max } bytes. Acórtalo y envíalo de nuevo.

web-january-february-march = enero febrero marzo abril mayo junio julio agosto septiembre octubre noviembre diciembre
web-weekday-day-month = { $weekday } { $day } de { $month }
web-day-year = { $day } de { $year }

web-workplace-citizen = Mis citas
web-workplace-desk = Mesa de referencia
web-workplace-ward = Camas del hospital
web-workplace-operations = Sala de situación
web-workplace-auditor = Auditoría
web-gallery-title = Componentes
web-guide = Ayuda
web-guides = Guías de uso
web-guide-contents = Contenido
web-guide-downtime = Qué hacer si cupo no responde
web-downtime-sheet = Hoja de contingencia
web-downtime-hint = La hoja trae las camas libres y los teléfonos de los hospitales de un estado, sin datos de pacientes. Descárgala al iniciar cada turno: se abre y se imprime sin red.
web-downtime-download = Descargar la hoja
web-downtime-no-hospitals = Ningún hospital de ese estado participa en cupo. Elige otro estado.

## The page frame and the components.

web-close = Cerrar
web-open = Abrir
web-more = Más
web-all-sections = Todas las secciones
web-back = Atrás
web-sections = Secciones
web-own-account = Mi cuenta
web-sample-data = Datos ficticios
web-time-ago = hace { $age }
web-deadline-left = Quedan
web-deadline-passed = Venció hace
web-deadline-clock = Límite: { $time }
web-outage-title = Sin conexión con el servicio
web-outage-advice = Esta pantalla no se actualiza desde hace { $age }. Si es urgente, llama por teléfono. No la cierres: se pondrá al día sola.
web-response-incomplete = El servicio dio una respuesta incompleta (falta «{ $field }»). Revisa si el cambio se guardó antes de repetirlo, y avisa a soporte.
web-form-field-invalid = Falta el dato «{ $field }» o no es válido. Vuelve al formulario y revísalo.
web-silence-title = Esta pantalla no tiene sonido: la alarma de una urgencia no se va a oír.
web-silence-advice = Presiona «Activar el sonido».

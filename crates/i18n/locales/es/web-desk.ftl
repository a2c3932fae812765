### Web UI: desk pages.

web-desk-covered-another = Derechohabiente de { $covered }. Cualquier otra institución necesita el consentimiento del paciente, salvo en una urgencia.
web-desk-neither-covers-nor-consent = El paciente no es derechohabiente de { $own } ni le ha dado su consentimiento. Cada resultado indica qué se necesita para reservarlo.
web-desk-not-cover-but = El paciente no es derechohabiente de { $own }, pero existe una autorización. Cada resultado indica si esa autorización es suficiente.
web-desk-credential-no-longer-valid = Esta credencial ya no es válida. Verifica su identidad con otra identificación.
web-desk-whether-credential-replaced = Este servidor no puede verificar si la credencial fue reemplazada.
web-desk-patient-record-no-longer = El registro de ese paciente ya no está abierto en este equipo. Escanea su credencial otra vez.
web-desk-see-place-already = Ver el lugar que ya se solicitó para este paciente
web-desk-served-earlier-computer = Se le atendió antes en este equipo: { $text }
web-desk-see-bed-already-booked = Ver la cama que ya tiene reservada, folio { $id }
web-desk-patient-need = ¿Qué necesita el paciente?
web-desk-edit-need = Cambiar
web-desk-coverage = Derechohabiencia
web-desk-example-icu-adult = Por ejemplo: UCI mujer 70 años infarto rojo · cardiología
web-desk-adult-assumed = Sin edad: cama de adulto
web-desk-search = Buscar
web-desk-use-choose-enter-take = Usa ↑ ↓ para elegir y Enter para tomar el lugar.
web-desk-another-day-time = Otro día u hora
web-desk-series-visits = Serie de citas
web-desk-consulting-room-series = Consultorio o serie
web-desk-needs-consent = Requiere su consentimiento
web-desk-hold = Apartar
web-desk-hold-ask-consent = Apartar y pedir consentimiento
web-desk-book-now = Enviar aquí
web-desk-keep-here = Dejar aquí
web-desk-send-question = ¿Enviar al paciente a { $name }?
web-desk-send-ask-doctor = Confírmalo antes con el médico.
web-desk-send-confirm = Sí, enviar
web-desk-sending-explained = Al enviar se reserva la cama y se avisa al hospital.
web-desk-acceptance-needed = Un hospital debe aceptar al paciente
web-desk-referral-explained = Al referirlo, el sistema busca lugar y pregunta por ti.
web-desk-refer-relaxed = Pedir una cama así
web-desk-closest-matches = Lo más parecido
web-desk-beds-found = { $count ->
    [one] { $count } opción con cama libre
   *[other] { $count } opciones con cama libre
  }
web-desk-appointments-found = { $count ->
    [one] { $count } opción de cita
   *[other] { $count } opciones de cita
  }
web-desk-free-beds = { $count ->
    [one] { $count } cama libre
   *[other] { $count } camas libres
  }
web-desk-free-beds-of = { $count ->
    [one] { $count } libre de { $total }
   *[other] { $count } libres de { $total }
  }
web-desk-time-bar = { $travel } min de traslado y { $wait } min de espera al llegar
web-desk-treated-in = en { $duration }
web-desk-legend-elapsed = Ya pasó
web-desk-legend-travel = Traslado
web-desk-legend-wait = Espera
web-desk-legend-limit = Límite
web-desk-no-place-type-available = Por ahora no hay lugares de este tipo.
web-desk-no-facility-country-offers = Ninguna unidad médica del país ofrece este servicio.
web-desk-excluded-places = Lugares descartados
web-desk-refer-system-searches = Referir al paciente
web-desk-credential = Paciente con credencial

web-desk-record-consent = Registrar su consentimiento
web-desk-ask-authorise-book = Pregúntale: ¿autorizas que { $institution } reserve lugares a tu nombre y consulte tus reservas y documentos durante { $days } días? Puedes revocar tu consentimiento cuando quieras.
web-desk-credential-code = Código de su credencial
web-desk-scan-even-scanned-open = Escanea la credencial aquí, aunque ya la hayas escaneado al abrir el registro del paciente. Si no la trae, el consentimiento es válido para una sola reserva hasta que un colega lo refrende.
web-desk-patient-consents = El paciente acepta: registrar
web-desk-consent-id = Consentimiento { $id }
web-desk-countersign-withdraw = Refrendar o revocar un consentimiento
web-desk-consent-number = Número del consentimiento
web-desk-ask-colleague-recorded = Pide el número a quien registró el consentimiento.
web-desk-enter-only-number = Escribe solo el número.
web-desk-open = Abrir
web-desk-open-bookings-documents = Para abrir sus reservas y documentos, pide a un colega que refrende el consentimiento { $id } desde su propia sesión.
web-desk-countersign-only-also-know = Refrenda este consentimiento solo si a ti también te consta que el paciente lo otorgó.
web-desk-countersign = Refrendar
web-desk-patient-withdraws = El paciente revoca el consentimiento
web-desk-patient-denies-giving = El paciente dice que no otorgó este consentimiento: reportarlo
web-desk-back-patient = Volver al paciente

web-desk-patient-also-booking = Este paciente también tiene el folio { $other }. Cancela el que no necesite.
web-desk-next-patient = Siguiente paciente
web-desk-overdue = atrasada
web-desk-patient-life-danger = La vida del paciente estaba en peligro
web-desk-patient-unable-consent = El paciente no podía dar su consentimiento
web-desk-no-nearer-place = No había un lugar más cercano
web-desk-own-institution-full = Su institución no tenía lugar
web-desk-declared-emergency-error = Se declaró urgencia por error
web-desk-change-day-time = Cambiar el día o la hora
web-desk-bookings = Sus reservas
web-desk-consent-booking-ended = Terminó el consentimiento o la urgencia que permitía esta reserva. El paciente tiene hasta el { $deadline } para decidir si la conserva. Para reprogramarla o atender al paciente se necesita un nuevo consentimiento.
web-desk-consents-staff-recorded = Consentimientos que registró el personal
web-desk-see-bookings-need-consent = Para ver sus reservas se necesita su consentimiento, con su credencial o con el refrendo de un colega.
web-desk-find-another-place-patient = Buscar otro lugar para este paciente
web-desk-back-referral = Volver a la referencia

web-desk-open-2 = Abrir
web-desk-unidentified-patient = Paciente sin identificar
web-desk-new-patient = Atender a un paciente
web-desk-identify-hint = Escanea su credencial o escribe su CURP en el buscador de arriba.
web-desk-served-computer = Atendidos en este equipo
web-desk-emergencies-justify = Urgencias por justificar
web-desk-overdue-2 = Plazo vencido
web-desk-waiting-triage = En espera de triage
web-desk-searching-place = Buscando lugar
web-desk-awaiting-transfer-transit = Por trasladar o en camino
web-desk-arrived = Ya llegaron

web-desk-referral-id = Referencia { $id }
web-desk-overdue-3 = plazo vencido
web-desk-ask-patient-consent = Pedir el consentimiento del paciente
web-desk-facilities-contacted = Unidades consultadas
web-desk-transport-arranged = Traslado programado
web-desk-patient-left = El paciente ya salió
web-desk-arrives-duration = Llega en { $duration }
web-desk-expected-arrival = Llegada prevista: { $time }
web-desk-set-triage-level = Asignar el nivel de triage
web-desk-lower-triage-closes-note = Si bajas el triage y deja de ser una urgencia, un hospital de otra institución ya no podrá leer la nota ni las alergias sin el consentimiento del paciente. Si aún no sale, también lo necesitará para conservar la cama.
web-desk-close-referral = Cerrar la referencia
web-desk-hospital-accepts = el hospital acepta: falta el consentimiento del paciente
web-desk-patient-already-another = Este paciente ya tiene otra cama, folio { $other }. Si no se necesita, hay que cancelarla.
web-desk-no-place-type-available-within = Aún no hay un lugar de este tipo en el radio de búsqueda. Se solicitará en cuanto lo haya.
web-desk-referrals-ahead-nationwide = { $before ->
    [one] Hay { $before } referencia antes que esta en todo el país.
   *[other] Hay { $before } referencias antes que esta en todo el país.
}
web-desk-first-in-queue = Es la primera en la fila para este tipo de lugar.
web-desk-search-paused = La búsqueda está en pausa: la referencia { $other } de este paciente ya tiene un lugar de este tipo.

web-desk-representatives = Sus representantes
web-desk-record-representative = Registrar a un representante
web-desk-representative-curp = CURP o credencial del representante
web-desk-proof-checked-besides = Comprobante de la relación, además de la identificación del representante
web-desk-choose = Elige una
web-desk-parent-birth-certificate = Madre o padre: acta de nacimiento
web-desk-guardian-court-decision = Tutor: resolución judicial
web-desk-helper-patient-requests = Persona de apoyo: el paciente la solicita en persona
web-desk-parent-child-curp = Para madre o padre: repite la CURP del hijo, si la tiene
web-desk-ends-optional = Termina el (opcional)
web-desk-without-date-valid-year = Sin fecha, la vigencia es de un año; con la CURP de un hijo, hasta que cumpla 18. Los padres y tutores también pueden dar consentimiento; una persona de apoyo no. El registro queda a tu nombre. Si amplías la vigencia, solo permitirá agendar hasta que otra persona la confirme.
web-desk-record = Registrar
web-desk-representative-to-confirm = Por confirmar: { $who }
web-desk-representative-check = Revisa tú también su identificación y el comprobante de la relación.
web-desk-representative-differs = Esa no es la persona que registró tu colega. Revisa su CURP o credencial.
web-desk-representative-still-unconfirmed = Tu cuenta no puede confirmar a este representante. Pídelo en otra unidad de la institución o a un operador.
web-desk-curp-not-belong-patient = Esa CURP no es la del paciente que estás atendiendo.

web-desk-book-several-places = Reservar varios lugares
web-desk-facility-hour-clocks = Teleconsulta desde esta unidad, a las { $hour }, { $clocks }
web-desk-consulting-room = Consultorio
web-desk-telemedicine-station = Estación de telemedicina
web-desk-telephone-ward = Llamar al hospital
web-desk-telephone-now = Sin respuesta: llama al hospital.
web-desk-telephone-number = Si no confirman, llama al
web-desk-telephone-unknown = Este hospital no registró su teléfono. Si no confirma, avísale por radio o por el 911.
web-desk-telephoned = Ya les avisé por teléfono
web-desk-telephone-no-delay = No retrases el traslado por esperar la respuesta.
web-desk-not-needed = No se necesita
web-desk-nothing-facility-free = Esta unidad no tiene consultorio ni estación de telemedicina libre durante toda la consulta. Elige otra hora.
web-desk-hold-all-together = Apartar todos estos lugares juntos
web-desk-series-visits-time = Serie de citas a esa hora
web-desk-number-visits = Número de citas
web-desk-days-mon-thu = Días (como lun, jue)
web-desk-interval-weeks = Cada cuántas semanas
web-desk-enter-only-number-visits = Si solo indicas el número de citas, serán cada semana el mismo día.
web-desk-book-all-none = Reservar todas o ninguna
web-desk-book-available = Reservar las disponibles
web-desk-book-despite-conflict = Necesita las dos: reservar de todos modos
web-desk-bed-already-booked = Tu unidad ya le reservó una cama a este paciente, así que no se pidió otra. Para cambiar de hospital, cancela primero esa reserva.
web-desk-series-consent = Pregunta al paciente si autoriza a { $institution } a reservarle y darle estas citas. Para una serie se necesita su credencial, un código enviado a su teléfono o la firma de un colega.
web-desk-series-consent-until = El consentimiento vale hasta el { $day }.
web-desk-visits-booked = { $booked ->
    [one] { $booked } cita reservada de { $visits_count }
   *[other] { $booked } citas reservadas de { $visits_count }
  }

web-desk-search-box = Buscar por CURP, credencial, folio, referencia o nombre
web-desk-home = Inicio
web-desk-no-such-number = Esta mesa no tiene un caso con el número { $id }. Revisa el número, o busca al paciente por su CURP o credencial.
web-desk-no-such-name = Ningún paciente con un caso activo en esta unidad tiene ese nombre. Para atender a otra persona, escanea su credencial o escribe su CURP.
web-desk-matching-patients = Pacientes con ese nombre
web-desk-more-patients-match = Hay más pacientes con ese nombre. Escribe también un apellido.
web-desk-search-incomplete = Por ahora no se puede buscar por nombre a quienes agendaste en otras unidades. Usa su CURP o su folio.
web-desk-open-patient = Abrir su registro
web-desk-open-patient-places = Cambiar de hospital o abrir su registro
web-desk-name-unavailable = Nombre no disponible
web-desk-booking-id = Folio { $id }
web-desk-referral = Referencia
web-desk-pending-work = Pendientes de la unidad
web-desk-no-referrals = Esta unidad no tiene referencias abiertas.
web-desk-open-referrals = Referencias en curso
web-desk-list-empty = No hay pendientes en esta lista.
web-desk-all-pending = Ver todos los pendientes
web-desk-other-cases = Otros casos:
web-desk-case-justify = { $number }: justificar la urgencia antes del { $deadline }
web-desk-case-why-consent = { $number }: ¿por qué no se pidió el consentimiento?

web-desk-new-request = Buscar lugar
web-desk-see-bed-of-referral = Ver la cama que ya tiene reservada, referencia { $id }
web-desk-bed-type = Tipo de cama
web-desk-bed-requirements = Requisitos
web-desk-icu = UCI
web-desk-booking-disputed = La unidad reportó un problema con esta reserva. Llámale antes de que el paciente se traslade.
web-desk-labour = Labor
web-desk-ventilator = Ventilador
web-desk-isolation = Aislamiento
web-desk-paediatric = Pediátrica
web-desk-triage = Triage
web-desk-reason-is = Motivo: { $reason }
web-desk-need-contradicts-details = La edad o el sexo que escribiste no coincide con el registro de este paciente ({ $stored }). Revisa que sea el paciente correcto. Si lo es, corrige el dato o elige un lugar para continuar con los datos que se muestran.
web-desk-specialty-booked = Ya tiene una cita de esta especialidad: { $when }, en { $facility }. Agenda otra solo si necesita las dos.
web-desk-specialty-referred = Ya tiene una referencia a esta especialidad, con una cita por confirmar: { $when }, en { $facility }.
web-desk-open-existing = Abrir esa cita, folio { $id }
web-desk-read-as = «{ $word }» se leyó como «{ $meant }»
web-desk-wait-on-arrival = + { $duration } de espera al llegar
web-desk-ordered-by-cost = Ordenados por traslado, espera y ocupación
web-desk-map = Mapa de los lugares de la lista, con su distancia desde esta unidad

web-desk-bed-kept = No se creó otra referencia: el paciente ya tiene esta.
web-desk-triage-kept = El triage sigue en { $level }: volver a enviar al paciente no lo baja.
web-desk-lower-triage-to = Bajarlo a { $level }
web-desk-emergency-ended = Ya no es una urgencia, así que este lugar necesita el consentimiento del paciente.
web-desk-patient-declines-place = El paciente no acepta: buscar otro lugar
web-desk-check-destination = Revisar el destino
web-desk-redirect-to = Cambiar el destino a { $name }
web-desk-best-alternative = Mejor alternativa
web-desk-divert-here = Desviar aquí
web-desk-from-start = desde el punto de salida
web-desk-current-destination = Destino actual
web-desk-loses-bed = Pierde su cama actual
web-desk-already-departed = Ya va en camino: los tiempos de abajo son desde el punto de salida, no desde la ambulancia.
web-desk-destination-unchanged = El paciente no va al hospital que elegiste.
web-desk-decide-destination = Habla con el hospital y con la ambulancia. El destino solo cambia si tú lo cambias.
web-desk-no-alternative = Por ahora ningún otro hospital tiene una cama adecuada.
web-desk-tell-ambulance = Avisa a la ambulancia. Cuando aparezca abajo el nuevo destino, registra de nuevo la salida.
web-desk-confirm-whereabouts = Confirma dónde está el paciente y cierra esta referencia si ya no la necesita.
web-desk-use-own-ward = Usar esa cama
web-desk-own-facility = Tu unidad
web-desk-step-requested = Solicitud
web-desk-start-elsewhere = Partir de otra ubicación
web-desk-start-here = Usar esta ubicación
web-desk-start-empty = Déjalo vacío si el paciente está en tu unidad.
web-desk-starts-at = Desde { $name }
web-desk-step-booked = Lugar reservado
web-desk-step-departed = Salida
web-desk-step-arrived = Llegada
web-desk-announced-arrival = Llegada anunciada
web-desk-leaves-now = Sale ahora: llega en { $duration }
web-desk-correct-arrival = Corregir la hora de llegada
web-desk-see-booking = Ver la reserva
web-desk-cancelling-searches-again = Si cancelas la reserva, la referencia busca otro lugar. Si el paciente ya no lo necesita, cierra la referencia.

web-desk-correct-summary = Corregir la edad, el sexo o el motivo
web-desk-age-mismatch = El tipo de cama no corresponde a la edad del paciente. Revisa la edad; si es correcta, busca otro lugar antes de liberar este.
web-desk-age-mismatch-request = La cama solicitada no corresponde a la edad del paciente. Abre la referencia para revisarla.
web-desk-ward-excludes-age = Ese servicio no recibe pacientes de esta edad. Revisa la edad o elige otro servicio. Si el hospital ya aceptó al paciente, captura un traslado acordado.
web-desk-age-years = Edad en años
web-desk-age-not-number = Escribe la edad en años cumplidos, solo con números.
web-desk-reason = Motivo
web-desk-reason-hint = La unidad receptora lee el motivo antes de aceptar al paciente. No escribas nombres.
web-desk-send-summary = Enviar a la unidad que recibe
web-desk-summary-not-sent = La solicitud quedó registrada, pero no se pudieron enviar la edad, el sexo y el motivo. Envíalos otra vez aquí abajo, o dáselos por teléfono a la unidad que recibe.

web-desk-details = Sus datos
web-desk-death = Registrar o anular una defunción
web-desk-death-effects = Al registrar la defunción se cancelan las reservas, las referencias, los lugares en listas de espera y los medicamentos pendientes del paciente.
web-desk-death-checked = Verifiqué que esta es la persona que falleció
web-desk-death-record = Registrar la defunción
web-desk-death-recorded = Está registrada la defunción de esta persona.
web-desk-death-mistake = Si fue un error, explica el motivo
web-desk-death-undo = Anular la defunción
web-desk-death-undone = { $count ->
    [one] Se anuló la defunción y se recuperó { $count } reserva.
   *[other] Se anuló la defunción y se recuperaron { $count } reservas.
}
web-desk-death-lost = Lo siguiente no se pudo recuperar. Pregunta al paciente qué necesita antes de volver a reservar o a referirlo. Si lleva la pulsera de un incidente, hay que anular la defunción también en esa pulsera.
web-desk-death-patient-alive = El paciente está vivo
web-desk-death-lost-count = { $count ->
    [one] No se recuperó { $count } reserva o referencia. Revisa el destino de este paciente y avisa a su institución.
   *[other] No se recuperaron { $count } reservas o referencias. Revisa el destino de este paciente y avisa a su institución.
}
web-desk-death-lost-booking = Reserva con folio { $id }
web-desk-death-lost-referral = Referencia { $id }
web-desk-details-refused = No se guardó: el paciente es de otra institución. Registra su consentimiento y vuelve a guardar. Si es una urgencia, reserva primero la cama.
web-desk-details-saved = Datos guardados.
web-desk-details-disabled = Este sistema no guarda nombres ni datos de contacto de los pacientes.
web-desk-details-need-basis = Para ver los datos de un paciente de otra institución se necesita su consentimiento, con su credencial, un código o un refrendo. Sin él, solo puedes agregar los que falten, una vez que tenga un lugar. El celular o correo que agregues no recibirá avisos hasta que lo registre el paciente o su institución.
web-desk-full-name = Nombre completo
web-desk-birth-date = Fecha de nacimiento
web-desk-sex = Sexo
web-desk-mobile = Celular
web-desk-email = Correo electrónico
web-desk-postcode = Código postal
web-desk-message-language = Idioma de los avisos
web-desk-not-stated = Sin indicar
web-desk-save-details = Guardar los datos
web-desk-phone-verified = Verificado
web-desk-verify-phone-hint = El celular aún no está verificado. Cuando lo esté, el paciente podrá identificarse con un código. Revisa antes su identificación oficial.
web-desk-verify-phone-again = Al iniciar sesión con este celular, el paciente solo puede agendar. Para que vea su expediente y dé su consentimiento, deben verificarlo dos integrantes del personal, cada uno con su cuenta.
web-desk-verify-phone = Verificar el celular

web-desk-send-code = Enviar un código a su celular
web-desk-send-another-code = Enviar otro código
web-desk-code-sent = Código enviado. Pídele al paciente que te lo dicte.
web-desk-code-received = Código que recibió
web-desk-consent-by-code = Con un código en su celular
web-desk-consent-by-code-hint = El código vale como consentimiento del propio paciente, sin refrendo. Su celular debe estar verificado; si solo lo verificaste tú, cuenta como tu declaración.
web-desk-consent-code-given = El consentimiento se confirmó con un código enviado al celular del paciente.
web-desk-consent-with-code = Autorizar con el código
web-desk-agreed = Capturar un traslado acordado por teléfono
web-desk-agreed-hint = Solo para un paciente que un hospital ya aceptó o recibió. cupo reserva en ese servicio sin buscar otro, aunque no sea el adecuado para el paciente.
web-desk-agreed-wards = Elige el hospital y luego su servicio
web-desk-agreed-show = Ver sus hospitales
web-desk-agreed-time = Día y hora en que lo aceptaron
web-desk-agreed-full = Este servicio no reporta camas libres. Tal vez ya contó a tu paciente. Continúa solo si ya lo aceptó.
web-desk-agreed-overcapacity = Ya lo aceptaron: reservar con sobrecupo
web-desk-agreed-reason = Traslado acordado por teléfono
web-desk-agreed-unreported = Este servicio no tiene un reporte reciente de camas. Pídele que las cuente en cupo y vuelve a intentarlo.
web-desk-agreed-referral = El paciente tiene una referencia abierta para una cama. Si ya tiene cama en el servicio que lo aceptó, registra ahí su salida. Si no, ciérrala y vuelve aquí.
web-desk-agreed-duplicate = El paciente ya tiene cama: folio { $other }. Tal vez un colega ya capturó este traslado; confírmalo con el hospital. No se reservó otra cama.
web-desk-agreed-left-bed = Es la cama de la que salió: continuar
web-desk-outcome-title = Solicitud sin respuesta
web-desk-outcome-forgotten = Ya no se puede consultar esa solicitud. Revisa las reservas y referencias del paciente antes de capturarla de nuevo.
web-desk-outcome-not-applied = La solicitud no quedó registrada y ya no se registrará. Puedes capturarla de nuevo.
web-desk-outcome-applied = La solicitud sin respuesta sí quedó registrada. No se reservó nada más. Ábrela y, si el paciente fue a otra parte, cancélala o ciérrala.
web-desk-outcome-unknown = Una solicitud para { $patient } no tuvo respuesta y pudo quedar registrada. Consúltala antes de capturarla de nuevo.
web-desk-outcome-check = Consultar si quedó registrada
web-desk-chosen-unavailable = El hospital que elegiste ya no podía recibir al paciente: se quedó sin cama o suspendió sus ingresos. Revisa el destino antes de trasladarlo.

### Web UI: citizen pages.

web-citizen-bring-credential-curp = Lleva tu credencial o tu CURP. Si no puedes ir, cancela para que otra persona use tu lugar.
web-citizen-add-my-calendar = Agregar a mi calendario
web-citizen-directions-map = Cómo llegar
web-citizen-download-signed-receipt = Descargar el comprobante firmado
web-citizen-consent-coverage-booking = Terminó el consentimiento o la derechohabiencia con que se hizo esta reserva. Dinos antes del { $due } si deseas conservarla; de lo contrario, podrías perderla.
web-citizen-keep = Conservar esta reserva
web-citizen-want-place = ¿Quieres este lugar?
web-citizen-release = Renunciar a esta reserva
web-citizen-replaces-number = Esta cita sustituye al folio { $number }. Agrégala otra vez a tu calendario.
web-citizen-time-void = No acudas en este horario
web-citizen-look-earlier-date = Buscar una fecha más próxima
web-citizen-confirm-my-attendance = Confirmar mi asistencia
web-citizen-confirmed-attendance = Ya confirmaste tu asistencia.

web-citizen-appointment = ¿Para qué es la cita?
web-citizen-teleconsultation = ¿Para qué es la teleconsulta?
web-citizen-another-specialty = Otra especialidad
web-citizen-find = Buscar
web-citizen-find-specialty = Busca la especialidad
web-citizen-find-specialty-hint = Por ejemplo: corazón, niños, dientes.
web-citizen-no-specialty-found = No encontramos esa especialidad. Prueba con otra palabra, o busca «medicina general».
web-citizen-specialty-ignored-words = con del las los mis para por que una cita doctor doctora médico duele tengo quiero
web-citizen-specialty-words =
    GENERAL_PRACTICE: Gripa, tos, fiebre, chequeo;
    FAMILY_MEDICINE: Tu consulta de siempre, recetas, presión, diabetes;
    INTERNAL_MEDICINE: Internista, enfermedades crónicas;
    PAEDIATRICS: Bebés, niñas y niños;
    GYNAECOLOGY_OBSTETRICS: Mujer, embarazo, matriz, papanicolaou;
    GENERAL_SURGERY: Cirujano, operación, hernia, vesícula;
    ORTHOPAEDICS: Huesos, rodilla, espalda, fractura;
    CARDIOLOGY: Corazón, presión alta;
    DERMATOLOGY: Piel, manchas, acné, cabello;
    ENDOCRINOLOGY: Diabetes, azúcar, tiroides, hormonas;
    GASTROENTEROLOGY: Estómago, panza, hígado, gastritis;
    GERIATRICS: Adultos mayores, tercera edad;
    HAEMATOLOGY: Sangre, anemia;
    INFECTIOUS_DISEASES: Infecciones, VIH;
    NEPHROLOGY: Riñones, diálisis;
    PULMONOLOGY: Pulmones, asma;
    NEUROLOGY: Cabeza, migraña, epilepsia, memoria;
    NEUROSURGERY: Operación de cerebro o columna;
    OPHTHALMOLOGY: Ojos, vista, lentes, oculista;
    MEDICAL_ONCOLOGY: Cáncer, quimioterapia;
    OTOLARYNGOLOGY: Oídos, nariz, garganta;
    PSYCHIATRY: Salud mental, depresión, adicciones;
    CLINICAL_PSYCHOLOGY: Terapia, ansiedad, tristeza;
    RHEUMATOLOGY: Artritis, articulaciones;
    UROLOGY: Orina, próstata, vejiga;
    REHABILITATION: Terapia física, fisioterapia;
    ALLERGY_IMMUNOLOGY: Alergólogo, ronchas, defensas;
    VASCULAR_SURGERY: Várices, venas, circulación;
    PLASTIC_SURGERY: Cicatrices;
    CARDIOTHORACIC_SURGERY: Operación de corazón o pulmón;
    PAEDIATRIC_SURGERY: Operación de niños;
    COLOPROCTOLOGY: Colon, hemorroides;
    SURGICAL_ONCOLOGY: Operación de cáncer o tumor;
    RADIATION_ONCOLOGY: Cáncer, radioterapia;
    MAXILLOFACIAL_SURGERY: Mandíbula, quijada;
    DENTISTRY: Dentista, odontología, dientes, muelas;
    MEDICAL_GENETICS: Enfermedades hereditarias;
    NEONATOLOGY: Bebés recién nacidos o prematuros;
    PAIN_PALLIATIVE_CARE: Dolor crónico;
    ANAESTHESIOLOGY: Anestesia antes de una operación;
    RADIOLOGY: Radiografías, rayos X;
    CLINICAL_NUTRITION: Nutriólogo, dieta, peso, obesidad;
    PREVENTIVE_MEDICINE: Vacunas;
    OCCUPATIONAL_MEDICINE: Riesgos de trabajo;
    PAEDIATRIC_NEUROLOGY: Cerebro y desarrollo de niños;
    PAEDIATRIC_CARDIOLOGY: Corazón de niños;
    MATERNAL_FETAL_MEDICINE: Embarazo de alto riesgo;
    AUDIOLOGY: Sordera, oídos, voz, lenguaje;
web-citizen-other-facility = En otra unidad
web-citizen-i-prefer-remote = Prefiero una consulta a distancia
web-citizen-i-prefer-go-person = Prefiero ir en persona
web-citizen-where-should-we-search = ¿Dónde buscamos?
web-citizen-nearest-town = La ciudad más cercana
web-citizen-choose = Elige una opción
web-citizen-use-my-location = Usar mi ubicación
web-citizen-we-could-not-get = No pudimos obtener tu ubicación: escribe tu código postal o municipio
web-citizen-continue = Continuar
web-citizen-when-come = ¿Cuándo puedes asistir?
web-citizen-where-day = ¿Dónde y qué día?
web-citizen-belongs-another = Es de otra institución: te pediremos tu consentimiento.
web-citizen-nearer-places = Más cerca, en otra institución
web-citizen-nearer-book-separately = Falta tu consentimiento. Para darlo, agenda ahí una cita nueva, por separado, o llama a la unidad.
web-citizen-nearer-ask-patient = Falta el consentimiento del paciente. Puede darlo en la ventanilla o con su propia cuenta verificada.
web-citizen-more-days-facility = Ver más días en esta unidad
web-citizen-no-appointments-available = No hay citas disponibles para este servicio en los próximos seis meses.
web-citizen-no-appointments-available-time = No hay citas en ese horario, pero sí en otros:
web-citizen-nearest-facility-offers = Esta unidad tiene el servicio, pero no un horario para ti
web-citizen-none-work = ¿Ninguna opción te funciona?
web-citizen-search-time = Buscar a cualquier hora
web-citizen-search-near-another-town = Buscar cerca de otra ciudad
web-citizen-join-waiting-list = Anotarme en una lista de espera
web-citizen-i-need-another-visit = Necesito otra consulta el mismo día
web-citizen-other-visit = ¿Para qué es la otra consulta?
web-citizen-search-first-only = Buscar solo la primera consulta
web-citizen-choose-two = Elegir estas dos citas
web-citizen-confirm-other-appointment = Después confirmarás la otra cita.
web-citizen-no-earlier-slot-right = Por ahora no hay una fecha más próxima. Tu cita no cambia.
web-citizen-check-appointment = Revisa tu cita
web-citizen-replaces-appointment = Sustituye a tu cita del { $was }, { $clocks }.
web-citizen-book-appointment = Agendar esta cita
web-citizen-choose-another-day-time = Elegir otro día u hora

web-citizen-my-credential = Mi credencial
web-citizen-covered-institutions = Eres derechohabiente de: { $institutions }.
web-citizen-credential-qr-code = Código QR de tu credencial
web-citizen-show-code-counter =
    { $days ->
        [one] Muestra este código en la ventanilla. Una captura de pantalla sirve hasta por { $days } día.
       *[other] Muestra este código en la ventanilla. Una captura de pantalla sirve hasta por { $days } días.
    }
web-citizen-show-code-text = Ver el código como texto
web-citizen-no-valid-credential = No tienes una credencial vigente. Solicítala en tu clínica; mientras tanto, basta con tu CURP.
web-citizen-see-code-account-verified = Para ver tu código, verifica tu cuenta. Mientras tanto, usa tu credencial impresa o tu CURP.
web-citizen-code-cannot-shown = Aquí no se puede mostrar tu código. Usa tu credencial impresa o tu CURP.

web-citizen-my-family = Mi familia
web-citizen-add-relative = Agregar
web-citizen-appointment-2 = ¿Para quién es la cita?
web-citizen-me = Para mí
web-citizen-another-person = Es para otra persona
web-citizen-appointments = Sus citas
web-citizen-book-child-mother-another = Para agendar citas para tu hijo, tu madre u otra persona, acude una sola vez a la ventanilla de su clínica con las dos CURP y tu identificación. Si es tu hijo, lleva su acta de nacimiento; si es una persona adulta, debe acompañarte. Necesitas una cuenta verificada.
web-citizen-people-represent = Personas a las que representas
web-citizen-representatives = Tus representantes
web-citizen-nobody = Nadie.
web-citizen-only-patient = Solo el paciente puede hacer esto.
web-citizen-not-represent-person = No representas a esa persona, o tu representación terminó. Pregunta en la ventanilla de su clínica.

web-citizen-my-appointments = Mis citas
web-citizen-no-appointments = No hay citas.
web-citizen-book-appointment-2 = Agendar una cita
web-citizen-needs-answer = Requiere tu respuesta
web-citizen-must-rescheduled = Debe reprogramarse
web-citizen-check-studies = Revisa tus estudios
web-citizen-we-looking-place = Estamos buscando un lugar para ti
web-citizen-tab-home = Inicio
web-citizen-tab-credential = Credencial
web-citizen-tab-own = Lo mío
web-citizen-menu-account = Cuenta
web-citizen-pending = Pendientes
web-citizen-pending-correction = Se corrigió o se retiró un resultado
web-citizen-pending-result = Hay un resultado reciente para consultar
web-citizen-pending-pickup = Hay una receta lista para recoger
web-citizen-pending-stock = Falta surtir una receta
web-citizen-pending-contact = Agrega un teléfono o correo para recibir avisos
web-citizen-pending-list = En espera de una cita: consulta el turno

web-citizen-consents = Consentimientos
web-citizen-another-institution-serve = Otra institución solo puede atenderte con tu consentimiento, por orden judicial o en una urgencia.
web-citizen-not-given-consent = No has otorgado ningún consentimiento.
web-citizen-bookings-depend =
    { $commitments_count ->
        [one] { $commitments_count } reserva depende de este consentimiento. Si lo revocas, tú decides si la conservas.
       *[other] { $commitments_count } reservas dependen de este consentimiento. Si lo revocas, tú decides si las conservas.
    }
web-citizen-withdraw-consent = Revocar este consentimiento
web-citizen-not-me = No fui yo
web-citizen-not-give-consent-we = Si no diste este consentimiento, lo revocamos y avisamos a auditoría.
web-citizen-yes-report = Sí, reportarlo
web-citizen-we-withdrew-consent = Revocamos el consentimiento y avisamos a auditoría.
web-citizen-decide-whether-keep = Decide si conservas tus reservas
web-citizen-staff-recorded-consents = El personal registró consentimientos a tu nombre: revísalos
web-citizen-court-order-issued = Orden judicial { $case_number }, emitida por { $issuer }.
web-citizen-accessed-data = Quién consultó los datos
web-citizen-newest-first-excluding-own = Lo más reciente primero, sin incluir tu propia actividad.
web-citizen-no-access-others-part = Aquí no aparece nadie más que tú.
web-citizen-see-older-entries = Ver anteriores

web-citizen-waiting-list-want-join = ¿En qué lista de espera quieres anotarte?
web-citizen-my-waiting-lists = Mis listas de espera
web-citizen-when-slot-frees-up = Cuando se libere un lugar en tus días y horas, te lo apartamos por una hora. Aparecerá en «Mis citas», donde podrás confirmarlo.
web-citizen-no-facility-institution = Ninguna unidad de tu institución ofrece este servicio en { $state }. Tu clínica puede referirte.
web-citizen-book-another-appointment = Agendar otra cita
web-citizen-not-waiting-list = No estás en ninguna lista de espera.
web-citizen-join-list = Anotarme aquí
web-citizen-position = Tu lugar en la lista: { $position }
web-citizen-we-offer-slots-up = Buscamos lugares hasta el { $last_date }. Si ya tienes cita aquí, solo te ofrecemos fechas anteriores.
web-citizen-see-slot-available = Ver el lugar disponible para ti
web-citizen-leave-list = Salir de la lista

web-citizen-hello = Hola, { $name }
web-citizen-next-visit = Próxima cita
web-citizen-all-visits =
    { $count ->
        [one] Ver la cita
       *[other] Ver las { $count } citas
    }
web-citizen-acting-for = Actúas en nombre de { $name }
web-citizen-emergency-rooms = Urgencias cerca de mí
web-citizen-today = Hoy
web-citizen-tomorrow = Mañana
web-citizen-in-days =
    { $days ->
        [one] En { $days } día
       *[other] En { $days } días
    }
web-citizen-change = Cambiar
web-citizen-book = Agendar

web-citizen-at-usual-clinic = Clínica habitual:
web-citizen-something-else = ¿Necesitas otra cosa?
web-citizen-search-other-facilities = Otra especialidad u otra unidad
web-citizen-near-usual-clinic = Cerca de la clínica habitual
web-citizen-near-postcode = Cerca del código postal { $postcode }
web-citizen-choose-day-time = Elige día y hora
web-citizen-slots =
    { $count ->
        [one] { $count } lugar
       *[other] { $count } lugares
    }
web-citizen-first-days = Días más próximos
web-citizen-more-days = Más días
web-citizen-choose-doctor = Elegir médico
web-citizen-any-doctor = Cualquier médico
web-citizen-order-required = Necesitas una orden médica
web-citizen-order-how = Si ya tienes la orden, llévala a tu clínica y ahí te agendan la cita. Si no, pide primero una consulta con tu médico.
web-citizen-more-with-order = Hay unidades que solo dan este servicio con orden médica. Si tienes una, tu clínica te agenda la cita.
web-citizen-morning = Por la mañana
web-citizen-afternoon = Por la tarde
web-citizen-day-full = Ese día ya no tiene lugares. Elige otro.
web-citizen-search-nearby-facilities = Buscar en otras unidades cercanas
web-citizen-join-this-waiting-list = Anotarme en la lista de espera
web-citizen-call-facility = También puedes llamar a la unidad:

web-citizen-slip-qr-code = Código QR del folio { $id }
web-citizen-show-code-reception = Muestra este código en la recepción.
web-citizen-save-usual-clinic = Guardar como clínica habitual
web-citizen-clinic-saved = Guardamos esta unidad como clínica habitual.
web-citizen-add-contact = Agrega un celular o un correo para recibir avisos

web-citizen-other-ways = Otras opciones
web-citizen-see-free-days = Ver los días libres en esta unidad
web-citizen-how-offer-arrives = Cómo te avisamos
web-citizen-offer-by-phone = Los avisos van al celular que termina en { $digits }.
web-citizen-offer-by-email = Los avisos por correo van a { $email }.
web-citizen-offer-no-contact = No tenemos un celular ni un correo para avisarte, así que revisa «Mis citas» con frecuencia.
web-citizen-change-contact = Cambiar el celular o el correo

web-citizen-my-details = Mis datos
web-citizen-their-details = Sus datos
web-citizen-details-purpose = Todos estos datos son opcionales. Sirven para identificar al paciente y enviarle avisos. Solo los ven el paciente, sus representantes y el personal que lo atiende.
web-citizen-full-name = Nombre completo
web-citizen-birth-date = Fecha de nacimiento
web-citizen-sex = Sexo
web-citizen-female = Mujer
web-citizen-male = Hombre
web-citizen-not-given = Sin indicar
web-citizen-mobile = Celular
web-citizen-email = Correo electrónico
web-citizen-message-language = Idioma de los avisos
web-citizen-postcode = Código postal
web-citizen-save = Guardar
web-citizen-details-saved = Guardamos los cambios.
web-citizen-details-cleared = Borramos los datos.
web-citizen-copies = Unidades con una copia de los datos
web-citizen-copies-effect =
    Estas unidades de otra institución guardan el nombre y el teléfono que capturaron. Si borras una copia, las citas siguen
    en pie, pero esa unidad podría dejar de ver el nombre y de enviar avisos a ese teléfono. No se puede deshacer.
web-citizen-remove-copy = Borrar esta copia
web-citizen-devices = Mis dispositivos
web-citizen-devices-none = Ninguna app tiene abierta tu sesión
web-citizen-devices-by-code = Entró con un código: { $time }
web-citizen-devices-by-llave-mx = Entró con Llave MX: { $time }
web-citizen-devices-last-used = Último uso: { $time }
web-citizen-devices-unverified = Cuenta sin verificar
web-citizen-devices-sign-out = Cerrar esta sesión
web-citizen-devices-signed-out = Cerramos la sesión de ese dispositivo.
web-citizen-devices-lost = Si perdiste tu celular, cambia también tu número en tu clínica para que nadie entre con tus códigos.
web-citizen-devices-all = Cerrar todas las sesiones
web-citizen-devices-all-effect = Tendrás que volver a entrar aquí y en cada app. Conservas tus citas.
web-citizen-devices-all-confirm = Sí, cerrar todas
web-citizen-devices-all-done = Cerramos tu sesión en todos tus dispositivos.
web-citizen-copy-removed = La copia se borró.
web-citizen-how-long-kept = ¿Cuánto tiempo guardamos estos datos?
web-citizen-kept-until = Tus datos se guardan cifrados y se borran el { $day }, salvo que entonces tengas una cita o una referencia activa.
web-citizen-kept-limited = Tus datos se guardan cifrados y por tiempo limitado. Cuando guardes alguno, aquí verás la fecha en que se borran.
web-citizen-clear-details = Borrar todos estos datos
web-citizen-clear-details-effect = Las citas se conservan, pero ya no llegarán avisos y el personal no verá el nombre. Tu institución podría volver a registrarlos.
web-citizen-yes-clear = Sí, borrarlos

web-citizen-usual-clinic = Clínica habitual
web-citizen-no-clinic-chosen = Mientras no elijas una clínica, te proponemos la de la última cita.
web-citizen-choose-clinic = Elegir clínica
web-citizen-change-clinic = Cambiar de clínica
web-citizen-remove = Quitar
web-citizen-which-clinic = ¿Cuál es la clínica habitual?
web-citizen-no-clinic-in-state = Tu institución no tiene unidades con consulta en { $state }.
web-citizen-service-count =
    { $count ->
        [one] { $count } tipo de consulta
       *[other] { $count } tipos de consulta
    }
web-citizen-choose-this-clinic = Elegir esta clínica
web-citizen-see-more = Ver más

web-citizen-verify-phone = Verifica el celular
web-citizen-verify-phone-why = Enviaremos un código al número que termina en { $digits }. Con el celular verificado puedes identificarte con un código, por ejemplo para dar tu consentimiento en la ventanilla. Quien use ese celular también podrá hacerlo.
web-citizen-send-code = Enviar el código
web-citizen-send-another-code = Enviar otro código
web-citizen-correct-number = Corregir el número
web-citizen-code = Código de seis dígitos
web-citizen-code-sent = Enviamos el código al celular que termina en { $digits }.
web-citizen-code-expires = El código vence en
web-citizen-phone-verified = Celular verificado: termina en { $digits }
web-citizen-phone-now-verified = El celular quedó verificado.
web-citizen-phone-change-warning = Si cambias el número, quizá tu clínica deba verificarlo para que vuelvas a ver todas tus citas al entrar con un código.
web-citizen-phone-limited = Para ver todo y dar tu consentimiento al entrar con un código, pide en tu clínica que dos personas verifiquen tu celular.
web-citizen-account-limited = Aquí solo ves las citas que agendaste con esta cuenta. Las demás siguen en pie.

web-citizen-only-refused = Estos intentos se rechazaron y no revelaron tus datos.
web-citizen-accesses =
    { $count ->
        [one] { $count } registro, el { $day }
       *[other] { $count } registros; el último, el { $day }
    }
web-citizen-times-that-day =
    { $count ->
        [one] { $count } vez ese día
       *[other] { $count } veces ese día
    }
web-citizen-unknown-viewer = ¿No reconoces a alguien? Revisa tus consentimientos

### Web UI: shared parts.

web-server-cannot-check = Este servidor no puede revisar credenciales. Escribe la CURP.
web-credential-misread-expired = Esta credencial no se lee bien, venció o no es auténtica. Escribe la CURP.
web-demo-citizen = La persona de la demostración

web-consent-ask-person = Pregúntale a la persona
web-consent-permission-needed = Falta tu permiso
web-consent-place-belongs = Este lugar es de { $institutions }. ¿Permites que esa institución te reserve y te atienda, hasta el { $day }? Puedes retirar el permiso cuando quieras.
web-consent-witness-permission-covers = Quedas como testigo, y el permiso vale solo para esta reserva. También puede contestar en su teléfono, en «Mis citas».
web-consent-all-institutions = Todas las instituciones
web-consent-purposes-until = Para: { $purposes }. Hasta el { $until }.
web-consent-staff-recorded = Lo registró el personal el { $granted }.
web-consent-staff-recorded-2 = Lo registró el personal de { $display_name } el { $granted }.
web-consent-credential-presented = Se presentó la credencial.
web-consent-second-staff-member = Lo refrendó otra persona del personal.
web-consent-covers-booking-only = Vale para una sola reserva.
web-consent-disputed-day = Se reportó como no reconocido el { $day }.
web-consent-withdrawn-day = Retirado el { $day }.
web-consent-ended = Ya terminó.
web-consent-yes-i-permit = Sí, lo permito
web-consent-i-not-permit = No lo permito
web-consent-say-yes = Dice que sí: confirmar
web-consent-say-no = Dice que no
web-consent-without-permission-place = Sin permiso, el lugar se libera. Un permiso anterior vale hasta retirarlo.

web-referral-desk = Mesa de referencia
web-hospital-staff = Personal del hospital
web-person-representative = La persona o su representante
web-service-operator = Operación del servicio
web-auditor = Auditoría
web-system = El sistema
web-looked-data = Consultó datos
web-refused-access = Se le negó el acceso
web-person-own-institution = institución propia de la persona
web-own-data-whom-represent = datos propios o de quien representa
web-duty = su función
web-text-purposes = { $text } para: { $purposes }

web-not-work = No se pudo
web-service-not-answer = El servicio no contestó
web-address-leads-no-page = Esta dirección no lleva a ninguna página. Empieza desde el inicio.
web-form-comes-another-site = Este formulario viene de otro sitio. No se hizo nada.
web-list-too-long-page = La lista es demasiado larga para una página. Usa la línea de comandos.
web-try-again-few-seconds = Inténtalo otra vez en unos segundos.
web-done-already = Puede que ya esté hecho. Este botón nunca lo hace dos veces.
web-somebody-took-place-moment = Otra persona tomó ese lugar hace un momento. Elige otro.
web-another-booking-way = Ya hay una reserva que choca con esta. Elige otra hora, o cancela antes aquella.
web-place-kept-person-already = La persona ya tiene un lugar así apartado. Hay que confirmarlo o liberarlo antes.
web-ended-time-ago-no = Esto terminó hace tiempo, y ya no se muestra aquí.
web-try-again = Intentar otra vez
web-go-back = Volver
web-go-start = Ir al inicio

web-skip-content = Ir al contenido
web-english = Español
web-sign-out = Salir
web-screen-not-being-updated = Esta pantalla no se está actualizando: lo que ves puede ser viejo.
web-refresh = Actualizar
web-emergency-call = En una urgencia llama al
web-help = Ayuda:

web-soon-possible = Lo antes posible
web-morning-before-14-00 = Por la mañana, antes de las 14:00
web-afternoon-14-00 = Por la tarde, desde las 14:00
web-weekend = En fin de semana
web-day = ¿Qué día?
web-time = ¿A qué hora?
web-1-free = { $name } · 1 lugar
web-name-free = { $name } · { $free } lugares
web-later = Más adelante
web-choose-another-day = Elegir otro día
web-no-place-left = Aquí ya no queda lugar.
web-clocks-own = { $clocks } (aquí: { $own })
web-hour-no-longer-free = Esa hora ya no está libre. Elige otra.
web-former-appointment-stands = Tu cita anterior sigue igual.
web-following-visits-series = Las citas siguientes de la serie se recorren igual.
web-label-practitioner = { $label } · matrícula { $practitioner }
web-first-appointment-booked = Tu primera cita ya está reservada.
web-look-elsewhere = Buscar en otra parte

web-appointment-id = Cita, folio { $id }
web-appointment-video-call = Cita por videollamada, folio { $id }
web-appointment-video-call-clinic = Cita por videollamada en tu unidad, folio { $id }
web-appointment-telephone = Cita por teléfono, folio { $id }
web-appointment-person = Cita presencial con el especialista, folio { $id }
web-appointment-moved = Hay que cambiar la cita, folio { $id }

web-time-away-word = a { $time } de camino ({ $distance })
web-title-remote = { $title }, a distancia
web-no-triage = sin triage
web-reported-ago = reportó hace { $age }
web-never-reported = nunca ha reportado
web-no-travel = sin traslado

web-not-let-answer = { $name } no te dejó entrar, o no contesta. Inténtalo otra vez desde el inicio.
web-not-let = { $name } no te dejó entrar. Inténtalo otra vez, o muestra su respuesta a soporte: { $error }
web-sign-cancelled-not-begin = Esta entrada se canceló o no empezó en este navegador. Empieza desde el inicio.

web-verify-receipt = Verificar un comprobante
web-receipt-text = El texto del comprobante
web-choose-file = O elige su archivo
web-verify = Verificar
web-signed-receipt = Comprobante firmado. Guárdalo; para revisarlo, pega este texto en «{ $check }».
web-no-receipt-part-missing = Esto no es un comprobante, o le falta una parte. Pega el archivo completo.
web-receipt-not-valid = El comprobante NO es válido: fue alterado, o no es de este registro.
web-receipt-valid = El comprobante es válido: el asiento { $revision } sigue en el registro, sin cambios.
web-number-id-when = Folio { $id }, { $when }: { $status }.

web-consultation-held = La consulta es { $modality }
web-join-video-call = Entrar a la videollamada
web-telephone = Por teléfono:
web-page-say-how-connect = Esta página dirá cómo conectarse ese día, de { $from } a { $until }, { $clocks }.
web-time-connect-over = Ya pasó la hora de conectarse.
web-call-facility-learn-how = Llama a la unidad para saber cómo conectarte.
web-takes-place = Hay que ir a { $facility }.
web-hold-modality = Hacerla { $modality }

web-child = Tu hija o hijo
web-ward = La persona bajo tu tutela
web-person-whom-help = La persona a quien ayudas
web-care-until = { $who }, a tu cargo hasta { $date }
web-code-mark = { $who } (clave { $mark })
web-ends-until = Termina el { $until }.
web-end-representation = Terminar la representación
web-yes-end = Sí, terminarla. Para reanudarla hay que ir a la ventanilla

web-login-room = Hay cupo
web-login-beds-appointments-teleconsultations = Camas, citas y teleconsultas en hospitales y clínicas públicos.
web-login-demo-come-role = Esto es una demostración: entra con cualquier papel.
web-login-sign = Entrar
web-login-login-ended = Tu sesión terminó. Entra otra vez para seguir donde estabas.
web-login-sign-name = Entrar con { $name }
web-login-enter-demo = Entrar a la demostración
web-login-access-token = Clave de acceso
web-login-paste-service-operator = Pega la que te dio quien opera el servicio.
web-login-no-account = ¿No tienes cuenta? Pide tu cita en la ventanilla de tu clínica o por teléfono.
web-login-login-not = Este acceso no es para «{ $workplace }». Elige tu lugar de trabajo en la portada.
web-login-token-more-characters-too = La clave pasa de { $cookie_bytes_max } letras, y el navegador no la guarda. Pide una más corta.
web-login-where-work-today = ¿Dónde trabajas hoy?
web-login-facility-clues = CLUES del establecimiento
web-login-eleven-characters = Once letras y números, como OCIMB000011.

web-appointments-calendar = Las citas en tu calendario
web-appointments = Citas
web-telephone-calendar-show = El calendario de tu teléfono puede mostrar las citas y actualizarse solo.
web-anyone-address-sees-times = Quien tenga la dirección ve horas, folios y modalidad, nada más. No la compartas.
web-new-address-former-stops = Con una dirección nueva, la anterior deja de servir.
web-make-address = Crear una dirección
web-end-address = Desactivar la dirección
web-address-no-longer-works = La dirección ya no sirve.
web-add-my-calendar = Agregar a mi calendario
web-paste-address-into = O pega esta dirección en tu calendario. Solo se muestra esta vez.

web-form-cut-off-more = El formulario llegó cortado o pasa de { $form_bytes_max } bytes. Acórtalo y envíalo otra vez.

web-january-february-march = enero febrero marzo abril mayo junio julio agosto septiembre octubre noviembre diciembre
web-weekday-day-month = { $weekday } { $day } de { $month }
web-day-year = { $day } de { $year }

web-workplace-citizen = Mis citas
web-workplace-desk = Mesa de referencia
web-workplace-ward = Camas del hospital
web-workplace-operations = Sala de situación
web-workplace-auditor = Auditoría

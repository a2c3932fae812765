### Web UI: clinic pages.

web-clinic-week = Agenda de la semana
web-clinic-week-of = Semana del { $monday }
web-clinic-previous-week = Semana anterior
web-clinic-next-week = Semana siguiente
web-clinic-close-or-open = Cambiar horarios
web-clinic-free-places =
    { $free ->
        [one] lugar libre
       *[other] lugares libres
    } en la semana
web-clinic-booked = agendado
web-clinic-practitioner-or-service = Profesional o servicio
web-clinic-today-short = hoy
web-clinic-free =
    { $free ->
        [one] { $free } libre
       *[other] { $free } libres
    }
web-clinic-full = Lleno
web-clinic-booked-of =
    { $booked } de { $places ->
        [one] { $places } cita
       *[other] { $places } citas
    }
web-clinic-booked-count =
    { $booked ->
        [one] { $booked } cita
       *[other] { $booked } citas
    }
web-clinic-none-booked = Sin citas
web-clinic-to-reschedule = { $stranded } por reprogramar
web-clinic-absent = Ausente
web-clinic-holiday = Día festivo
web-clinic-not-open-yet = Aún sin abrir
web-clinic-no-session = Sin consulta
web-clinic-past-appointments = Citas pasadas
web-clinic-week-hint = Elige un día para ver sus citas.
web-clinic-percent-booked = Porcentaje agendado

web-clinic-previous-day = Día anterior
web-clinic-next-day = Día siguiente
web-clinic-go-today = Ir a hoy
web-clinic-print = Imprimir
web-clinic-practitioner = Profesional
web-clinic-service = Servicio
web-clinic-status = Estado
web-clinic-name = Nombre
web-clinic-all = Todos
web-clinic-filter = Filtrar
web-clinic-date-invalid = Día: escribe una fecha de los años 2000 a 2178, como 2027-01-05.
web-clinic-totals =
    { $total ->
        [one] { $total } cita
       *[other] { $total } citas
    }, { $attended ->
        [one] { $attended } atendida
       *[other] { $attended } atendidas
    }, { $waiting } en sala
web-clinic-day-empty = No hay citas que mostrar en este día.
web-clinic-ended-unavailable = Por ahora no se muestran ni se cuentan las citas atendidas ni las inasistencias. Puedes seguir registrando llegadas.
web-clinic-earlier = Días anteriores: falta registrar si se atendieron
web-clinic-rows-shown = Citas { $first } a { $last } de { $total }
web-clinic-rows-previous = Ver las anteriores
web-clinic-rows-next = Ver las siguientes
web-clinic-status-expected = Por llegar
web-clinic-status-waiting = En sala
web-clinic-status-late = { $age } tarde
web-clinic-status-stranded = Por reprogramar
web-clinic-undo = Deshacer
web-clinic-undo-reason = Se registró por error en la recepción

web-clinic-check-in = Registrar una llegada
web-clinic-check-in-hint-short = QR, CURP, folio o nombre
web-clinic-check-in-button = Registrar llegada
web-clinic-checked-in = Llegada registrada.
web-clinic-already-checked-in = Su llegada ya estaba registrada.
web-clinic-already-attended = Su cita de hoy ya se atendió.
web-clinic-marked-absent = Se registró que no llegó a su cita de hoy. Puedes deshacerlo en las dos horas siguientes; después necesita otra cita.
web-clinic-several = Tiene varias citas hoy. Elige a cuál llegó.
web-clinic-not-a-study = Solo se encontraron consultas, ningún estudio. No se registró la llegada.
web-clinic-another-day = Su cita es otro día. No se registró la llegada.
web-clinic-slot-closed = El horario de su cita se cerró y hay que reprogramarla. No se registró la llegada.
web-clinic-not-active = No tiene una cita vigente para hoy. No se registró la llegada.
web-clinic-choose-patient = Confirma quién es el paciente y elige su cita.
web-clinic-no-appointment = Esta persona no tiene citas en esta unidad. Si trae un folio, escríbelo.
web-clinic-no-active-appointment = Esta persona no tiene citas pendientes en esta unidad. Por ahora no se pueden consultar las citas atendidas ni las inasistencias. Si trae un folio, escríbelo.
web-clinic-no-legal-basis = Esta persona es de otra institución y no ha autorizado que se consulten sus datos aquí. Si trae un folio, escríbelo.
web-clinic-credential-void = Esa credencial ya no es válida. Pide una identificación y escribe la CURP o el folio.
web-clinic-folio-unknown = El folio { $id } no es de una cita de esta unidad. Revísalo o busca por CURP.
web-clinic-folio-is-bed = El folio { $id } es de una cama. Registra esa llegada en la página de camas.
web-clinic-name-unknown = Nadie con ese nombre tiene cita en esta unidad. Busca por CURP o por folio.
web-clinic-name-too-common = Hay muchos pacientes con ese nombre. Escribe el nombre y los apellidos.

web-clinic-details = Datos del paciente
web-clinic-details-edit = Capturar o corregir datos
web-clinic-details-hint = Confirma los datos con el paciente. Deja un campo vacío para borrarlo.
web-clinic-details-withheld = No puedes ver su nombre ni su teléfono. Falta que el paciente lo autorice desde su cuenta, o que un colega confirme su consentimiento.
web-clinic-details-name = Nombre completo
web-clinic-details-birth-date = Fecha de nacimiento
web-clinic-details-sex = Sexo
web-clinic-details-phone = Celular (10 dígitos)
web-clinic-details-email = Correo electrónico
web-clinic-details-language = Idioma de los avisos
web-clinic-details-postcode = Código postal
web-clinic-details-unknown = Sin dato
web-clinic-details-saved = Se guardaron los datos del paciente.
web-clinic-details-no-patient = Esta reserva ya terminó o no tiene un paciente registrado.
web-clinic-no-phone = Sin teléfono

web-clinic-calls = Lista de llamadas
web-clinic-calls-hint = Pacientes a quienes no les llegó su aviso. Primero aparecen las citas más próximas.
web-clinic-calls-pending = Por llamar
web-clinic-calls-empty = No hay nadie por llamar.
web-clinic-calls-made = Ya avisados por teléfono
web-clinic-calls-reached = Ya le avisé
web-clinic-calls-confirmation = Confírmale su cita.
web-clinic-calls-reminder = Recuérdale su cita.
web-clinic-calls-offer = Ofrécele el lugar que se liberó.
web-clinic-calls-change = Avísale que su cita cambió.
web-clinic-calls-cancellation = Avísale que su cita se canceló.
web-clinic-calls-results-pending = Resultados y medicamentos por avisar
web-clinic-calls-result-released = Avísale que su resultado ya está listo.
web-clinic-calls-result-corrected = Avísale que su resultado se corrigió y que no use el anterior.
web-clinic-calls-result-withdrawn = Avísale que su resultado ya no es válido.
web-clinic-calls-pickup = { $name }, hasta el { $until }
web-clinic-calls-medicine-reserved = Avísale dónde y hasta cuándo puede recoger su medicamento, y que lleve su CURP o su credencial.
web-clinic-calls-medicine-released = Avísale que no vaya por su medicamento: ya no está apartado.
web-clinic-not-told = Aún sin aviso

web-clinic-order-required = Solo con orden
web-clinic-order-require = Exigir orden
web-clinic-no-services = Esta unidad no tiene servicios de consulta.
web-clinic-timetable = Horario semanal
web-clinic-slot-minutes = citas de { $minutes } min
web-clinic-slot-capacity = { $capacity } pacientes por horario
web-clinic-some-weeks = solo algunas semanas
web-clinic-from-date = desde el { $date }
web-clinic-until-date = hasta el { $date }
web-clinic-new-shift = Nuevo turno
web-clinic-opens-on-holidays = Abre en días festivos
web-clinic-new-closure = Cerrar días
web-clinic-extra-session = Sesión extra
web-clinic-release-time = Hora de abrir la agenda
web-clinic-video-link = Enlace de la videollamada
web-clinic-visit-phone = Teléfono de la consulta
web-clinic-code = Clave

web-clinic-practitioners = Profesionales y consultorios
web-clinic-practitioners-hint = Los pacientes ven este nombre y este consultorio en sus citas. Deja ambos vacíos para quitarlos.
web-clinic-practitioners-empty = Ningún turno tiene profesional. Escribe su matrícula en un turno y aparecerá aquí.
web-clinic-practitioner-number = Matrícula { $number }
web-clinic-practitioner-saved = Se guardaron los datos de { $name }.
web-clinic-room = Consultorio

web-clinic-absences = Ausencias desde un calendario
web-clinic-absences-upload = Subir un calendario
web-clinic-absences-hint = Sube el calendario de un profesional para cerrar sus horarios mientras esté ausente. Sustituye al calendario que se importó antes. Solo se guardan fechas y horas, nunca el título de un evento.
web-clinic-absences-choose = Elige uno
web-clinic-absences-file = Archivo de calendario (.ics)
web-clinic-absences-until = Último día por importar (opcional)
web-clinic-absences-preview = Ver los cambios
web-clinic-absences-of = Ausencias: { $name }
web-clinic-absences-added = Ausencias nuevas
web-clinic-absences-removed = Ausencias que se quitan
web-clinic-absences-slots =
    { $removed ->
        [one] Se cierra { $removed } horario
       *[other] Se cierran { $removed } horarios
    } y { $opened ->
        [one] se reabre { $opened }
       *[other] se reabren { $opened }
    }.
web-clinic-absences-saved = Se actualizaron las ausencias: { $name }.
web-clinic-absences-undo = Deshacer la última importación
web-clinic-absences-clear = Quitar todas
web-clinic-from-calendar = De un calendario
web-clinic-upload-incomplete = El archivo no llegó completo. Vuelve a subirlo.

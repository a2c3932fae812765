web-inbox-tab = Bandeja
web-inbox-title = Bandeja de referencias
web-inbox-pending =
    { $count ->
        [one] Ver { $count } referencia por responder
       *[other] Ver { $count } referencias por responder
    }
web-inbox-last-day = Al menos una vence antes del próximo día hábil.
web-inbox-order = Primero las que vencen antes
web-inbox-tray-open = Por responder
web-inbox-tray-waiting = Esperan información
web-inbox-tray-answered = Respondidas
web-inbox-service = Servicio
web-inbox-all-services = Todos los servicios
web-inbox-show = Mostrar
web-inbox-empty = No hay referencias en esta lista
web-inbox-empty-advice = Las urgentes y las de cama llegan a las solicitudes de lugar.
web-inbox-more =
    { $count ->
        [one] Hay { $count } más.
       *[other] Hay { $count } más.
    }
web-inbox-working-days =
    { $days ->
        [one] { $days } día hábil
       *[other] { $days } días hábiles
    }
web-inbox-due-today = Vence hoy
web-inbox-due-at = Vence: { $time }
web-inbox-agreed = Falta consentimiento
web-inbox-declined = Rechazada
web-inbox-booked = Cita agendada
web-inbox-patient = Paciente
web-inbox-telephone = Teléfono
web-inbox-sent = Enviada
web-inbox-history = Ver el historial
web-inbox-proposed = Cita propuesta
web-inbox-accept = Aceptar y agendar
web-inbox-other-date = Elegir otra fecha
web-inbox-earliest = Primeras fechas
web-inbox-change = Cambiar o cancelar la cita
web-inbox-needs-consent = Falta el consentimiento del paciente, que puede darlo en su cuenta o en la unidad que lo envía. Una cita aceptada se agenda en cuanto lo dé.
web-inbox-slot-gone = Ese horario ya no está disponible. Elige otro.
web-inbox-why = ¿Por qué la rechazas?
web-inbox-decline-effect = Quien la envió verá el motivo, y se buscará cita en otra unidad.
web-inbox-can-reopen = Puedes deshacer el rechazo mientras no venza el plazo ni la acepte otra unidad.
web-inbox-cannot-reopen = El rechazo ya no se puede deshacer. Si fue un error, llama a quien la envió.
web-inbox-done-booked = { $case }: aceptada. Su cita es el { $time }.
web-inbox-done-declined = { $case }: rechazada.
web-inbox-note-sent = { $case }: se envió tu nota.
web-inbox-late = Ya tenía respuesta, así que no se cambió nada.
web-inbox-correct = Corregir
web-inbox-no-note = Esta referencia aún no tiene nota médica
web-inbox-next = Abrir la siguiente referencia

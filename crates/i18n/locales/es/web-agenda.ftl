### Web UI: reception's agenda.

web-agenda-title = Agenda
web-agenda-view = Vista
web-agenda-list = Lista
web-agenda-grid = Citas por profesional
web-agenda-time = Hora
web-agenda-now = Ahora
web-agenda-with = Con
web-agenda-length = Duración
web-agenda-free = Libre
web-agenda-booking = Agendando
web-agenda-reserved = Reservado
web-agenda-cancelled = Cita cancelada
web-agenda-held-for-referral = Apartado: referencia
web-agenda-answer-referral = Responder la referencia
web-agenda-silent = Sin SMS
web-agenda-waiting = { $count } en sala de espera
web-agenda-waiting-for = En sala, { $age }
web-agenda-walk-in-for = Sin cita, { $age }
web-agenda-overdue =
    { $count ->
        [one] { $count } cita anterior
       *[other] { $count } citas anteriores
    } sin cerrar
web-agenda-empty = No hay citas ni horarios libres en este día.
web-agenda-other-columns = Ver a los demás profesionales
web-agenda-filter = Ir a otra fecha o filtrar
web-agenda-show-all = Ver todo
web-agenda-next-free = Próximo día con lugar
web-agenda-no-free-day = No hay lugar en los días siguientes. Prueba con otro profesional, o anota al paciente en la lista de espera.
web-agenda-find = Buscar cita
web-agenda-found = Resultado de la búsqueda
web-agenda-no-visit = No tiene citas pendientes en esta unidad.

web-agenda-new-visit = Nueva cita
web-agenda-choose-slot = Elige un horario libre para { $name }.
web-agenda-note = Detalle del motivo
web-agenda-send-message = Enviarle la cita por SMS
web-agenda-confirm = Confirmar cita
web-agenda-booked = Cita agendada: { $name }, { $when }. Folio { $id }.
web-agenda-slot-gone = Ese horario ya no existe. Elige otro en la agenda.
web-agenda-slot-full = Este horario está ocupado. Elige una opción
web-agenda-overbook = Como sobrecupo
web-agenda-overbook-here = Sobrecupo a esta hora
web-agenda-overbook-reason = Sobrecupo dado en recepción
web-agenda-second-visit = Ya tiene cita en este servicio: { $when } ({ $host }).
web-agenda-third-visit = Ya tiene dos citas en este servicio ese día. Cambia o cancela una, o elige otro día.
web-agenda-move-here = Pasar esa cita a este horario
web-agenda-book-anyway = Agendar una segunda cita

web-agenda-walk-in = Llegó sin cita
web-agenda-admit = Pasar a sala de espera
web-agenda-shift-over = terminó su turno
web-agenda-choose-host = En «Con», elige quién atenderá al paciente.
web-agenda-no-session = Hoy no hay consulta. Agenda al paciente otro día, o abre una sesión extra.

web-agenda-book-again = Agendarle otra cita
web-agenda-open-patient = Ver al paciente
web-agenda-slip = Ver el comprobante
web-agenda-cancel = Cancelar la cita
web-agenda-move = Cambiar la cita
web-agenda-choose-new-slot = Elige el nuevo horario de { $name }, en este día o en otro.
web-agenda-already-changed = Esta cita ya se cambió, se canceló o terminó.
web-agenda-long-visit-does-not-fit = Esta cita larga necesita horarios libres seguidos, de la misma duración que los suyos. Elige otro, o agenda una cita nueva y cancela esta.
web-agenda-before = Horario actual
web-agenda-after = Horario nuevo
web-agenda-move-overbooks = Ese horario está ocupado: la cita quedará como sobrecupo.
web-agenda-move-series = Cambiar también las citas siguientes de la serie
web-agenda-confirm-move = Confirmar el cambio
web-agenda-moved = Cita cambiada: { $name }, { $when }. Folio nuevo: { $id }.

web-agenda-absence = Falta un médico
web-agenda-absent = Quién falta
web-agenda-whole-service = Todo el servicio: { $service }
web-agenda-first-day = Primer día
web-agenda-last-day = Último día
web-agenda-from = Desde las
web-agenda-to = Hasta las
web-agenda-absence-hint = Sin último día, se cierra solo el primero. Sin horas, se cierra el día completo.
web-agenda-days-reversed = «Último día» no puede ser anterior a «Primer día».
web-agenda-close-hours = Cerrar sus horarios
web-agenda-closures = Horarios cerrados
web-agenda-unattended = En sala o con retraso
web-agenda-other-time = Elegir otro horario
web-agenda-none-stranded = No quedan citas por reprogramar.

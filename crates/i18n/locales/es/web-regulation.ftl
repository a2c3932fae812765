web-regulation-tab = Regulación
web-regulation-front = Atiende los traslados urgentes de todo un estado.
web-regulation-cases = Casos abiertos
web-regulation-hospitals = Hospitales
web-regulation-hospital = Hospital
web-regulation-views = Vistas
web-regulation-filters = Filtros
web-regulation-red-late = { $count ->
    [one] { $count } caso rojo con plazo vencido
   *[other] { $count } casos rojos con plazo vencido
}
web-regulation-suspended = { $count ->
    [one] { $count } servicio suspendido
   *[other] { $count } servicios suspendidos
}
web-regulation-offline = { $count ->
    [one] { $count } hospital sin conexión
   *[other] { $count } hospitales sin conexión
}
web-regulation-incidents = { $count } incidentes activos
web-regulation-filter-all = Todos
web-regulation-filter-overdue = Vencidos
web-regulation-filter-unattended = Sin tomar
web-regulation-filter-mine = Míos
web-regulation-case-ended = El caso { $id } ya no está abierto.
web-regulation-empty = No hay casos en esta lista
web-regulation-empty-advice = Los casos nuevos aparecen solos.
web-regulation-more-cases = { $count ->
    [one] Hay { $count } caso más, menos urgente. Usa los filtros para verlo.
   *[other] Hay { $count } casos más, menos urgentes. Usa los filtros para verlos.
}
web-regulation-conflict = Alguien más se adelantó. Revisa quién tiene el caso.
web-regulation-total-red = { $count ->
    [one] { $count } rojo
   *[other] { $count } rojos
}
web-regulation-total-orange = { $count ->
    [one] { $count } naranja
   *[other] { $count } naranjas
}
web-regulation-total-yellow = { $count ->
    [one] { $count } amarillo
   *[other] { $count } amarillos
}
web-regulation-order = Los más urgentes primero
web-regulation-column-triage = Triage
web-regulation-column-trip = Origen y destino
web-regulation-column-status = Estado
web-regulation-column-deadline = Plazo
web-regulation-column-regulator = A cargo
web-regulation-column-next = Qué sigue
web-regulation-from = De
web-regulation-to = A
web-regulation-no-origin = Sin unidad de origen
web-regulation-no-destination = Por definir
web-regulation-due-answer = respuesta
web-regulation-due-destination = destino
web-regulation-due-arrival = llegada
web-regulation-due-triage = triage
web-regulation-due-departure = salida
web-regulation-due-handover = entrega
web-regulation-status-no-destination = Sin destino
web-regulation-status-offered = Sin respuesta
web-regulation-status-in-doubt = Destino en duda
web-regulation-status-crew-unconfirmed = Cambio sin confirmar
web-regulation-status-unacknowledged = Sin «Enterado»
web-regulation-status-awaiting-departure = Por salir
web-regulation-status-in-transit = En camino
web-regulation-status-delayed = Con retraso
web-regulation-status-at-door = En la puerta
web-regulation-late = { $age } tarde
web-regulation-in = en
web-regulation-nobody = Nadie
web-regulation-you = Tú
web-regulation-not-accepted = Falta que lo tome
web-regulation-login = Mesa { $number }
web-regulation-take = Tomar
web-regulation-view = Ver
web-regulation-search = Buscar lugar
web-regulation-call = Llamar
web-regulation-selected = Caso elegido
web-regulation-arrives = Llega
web-regulation-limit = Límite { $time }
web-regulation-silent-since = El destino no responde desde las { $time }.
web-regulation-needs = Necesita: { $need }.
web-regulation-over-capacity = El servicio está lleno y lo recibe con sobrecupo.
web-regulation-last-call = Última llamada
web-regulation-take-case = Tomar el caso
web-regulation-take-over = Tomarlo en su lugar
web-regulation-held-by = { $name } tiene este caso.
web-regulation-handed-to = Caso entregado a { $name }, que aún no lo toma.
web-regulation-open-file = Ver notas e historial
web-regulation-hand-to = Entregar a { $name }
web-regulation-release = Soltar el caso
web-regulation-redirect = Redirigir
web-regulation-back = Volver a regulación
web-regulation-search-again = Buscar de nuevo
web-regulation-redirect-effect = Ahora va a { $name }. Al elegir otro hospital se libera esa cama, y cupo avisa al nuevo destino, al origen y a la ambulancia que tenga el enlace.
web-regulation-no-destinations = Ningún otro hospital puede recibirlo ahora
web-regulation-no-destinations-advice = Revisa el tablero de hospitales y llama antes de buscar de nuevo.
web-regulation-warning-over-capacity = Lleno: con sobrecupo
web-regulation-warning-declined = Ya rechazó o no respondió
web-regulation-warning-saturated = Avisó que está saturado
web-regulation-warning-capability = No ha declarado un recurso necesario: llama antes
web-regulation-warning-outdated = Datos sin actualizar: llama antes
web-regulation-send-here = Enviar aquí
web-regulation-from-origin = A { $duration } del origen
web-regulation-notes = Notas del turno
web-regulation-note-add = Agregar
web-regulation-note-new = Nota nueva
web-regulation-note-hint = La ven todos los reguladores de tu centro durante siete días. No escribas datos de pacientes.
web-regulation-note-remove = Quitar
web-regulation-no-notes = El turno anterior no dejó notas.
web-regulation-beds-emergency = Urgencias
web-regulation-beds-adult = UCI adultos
web-regulation-beds-paediatric = UTIP
web-regulation-beds-neonatal = UCIN
web-regulation-board-legend = Arriba, cuántos están abiertos. La raya indica que no lo tiene.
web-regulation-open-count = { $open } de { $total }
web-regulation-offline-since = Sin conexión desde las { $time }
web-regulation-reported = Reportó hace { $age }
web-regulation-never-reported = Nunca ha reportado
web-regulation-call-first = llama antes
web-regulation-absent = No tiene
web-regulation-undeclared = Sin declarar
web-regulation-open = Abierto
web-regulation-with-overcapacity = sobrecupo
web-regulation-full = Lleno
web-regulation-until = hasta { $time }
web-regulation-paused = Suspendido
web-regulation-outside-hours = Fuera de horario
web-regulation-out-of-service = Fuera de servicio
web-regulation-silent = Sin conexión
web-regulation-unreported = Sin reporte
web-regulation-column-patient = Paciente
web-regulation-awaiting-ward = El destino aún no confirma.
web-regulation-booked-ward = Tiene lugar en: { $ward }.
web-regulation-due-estimate = estimada
web-regulation-incident-origin = Incidente; coordina { $name }
web-regulation-referral = Referencia
web-regulation-redirect-at-door = La ambulancia ya está en la puerta de { $name }. Llama antes de desviarla.

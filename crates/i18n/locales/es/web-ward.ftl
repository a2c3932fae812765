### Web UI: ward pages.

web-ward-booking-number-27 = El folio, por ejemplo 27.
web-ward-show = Ver
web-ward-exchange-another-appointment = Intercambiar con otra cita del servicio
web-ward-exchange-two-appointments = ¿Intercambiar estas dos citas?
web-ward-yes-exchange = Sí, intercambiarlas
web-ward-change-nothing = No cambiar nada
web-ward-appointments-exchanged = Citas intercambiadas: avisa a los dos pacientes
web-ward-number-now = El folio { $was } ahora es el { $id }: { $when }
web-ward-patients-another-appointment = Uno de los pacientes tiene otra cita a su nueva hora: folio { $number }.

web-ward-beds = Camas
web-ward-all-unchanged = Todo sigue igual
web-ward-unchanged = Sigue igual
web-ward-unacknowledged = Urgencias por confirmar
web-ward-count-again = Contar de nuevo
web-ward-available-offered =
    { $offered ->
        [one] { $offered } libre
       *[other] { $offered } libres
    }
web-ward-held-incoming-patients =
    { $kept ->
        [one] { $kept } cama está apartada para un paciente en camino.
       *[other] { $kept } camas están apartadas para pacientes en camino.
    }
web-ward-empty-but-not-available =
    { $aside ->
        [one] { $aside } cama vacía no se puede reservar
       *[other] { $aside } camas vacías no se pueden reservar
    }
web-ward-bookings-without-bed =
    { $overcommitted ->
        [one] { $overcommitted } reserva se quedó sin cama.
       *[other] { $overcommitted } reservas se quedaron sin cama.
    }
web-ward-counted-but-registered =
    { $claimed ->
        [one] Contaste { $claimed } cama y el registro dice { $registered }. Corrige el conteo o avisa a la administración de tu unidad.
       *[other] Contaste { $claimed } camas y el registro dice { $registered }. Corrige el conteo o avisa a la administración de tu unidad.
    }
web-ward-admission-without-booking = Ingreso sin reserva
web-ward-discharge-without-booking = Egreso sin reserva
web-ward-start-cleaning = Iniciar limpieza
web-ward-ready = Ya está lista
web-ward-no-staff-oxygen = Sin personal u oxígeno
web-ward-unblock = Desbloquear
web-ward-out-order = Reportar falla
web-ward-repaired = Reparada
web-ward-numbers-just-changed = El conteo de camas acaba de cambiar. Revísalo y vuelve a presionar el botón si hace falta.
web-ward-count-each-bed-once =
    { $registered ->
        [one] Hay { $registered } cama registrada. Si su paciente aún no llega, cuéntala como vacía: sigue apartada.
       *[other] Hay { $registered } camas registradas. Cuenta cada una solo una vez. Si su paciente aún no llega, cuéntala como vacía: sigue apartada.
    }
web-ward-count-without-beds = Un conteo sin camas deja la sala fuera de servicio, incluso para urgencias. Cuenta todas las camas, también las ocupadas y las bloqueadas.
web-ward-enter-whole-number = { $label }: escribe un número entero de 0 a { $beds_per_service_max }.
web-ward-report = Reportar
web-ward-arrived-without-free-bed =
    { $unplaced ->
        [one] Llegó { $unplaced } paciente sin que hubiera cama libre. Cuenta las camas de nuevo.
       *[other] Llegaron { $unplaced } pacientes sin que hubiera cama libre. Cuenta las camas de nuevo.
    }
web-ward-arrival-another-count = Mientras tanto hubo una llegada u otro conteo. Abajo están los números actuales; tú habías escrito { $entered }.
web-ward-patients-booking =
    { $booked ->
        [one] Hay { $booked } paciente con reserva. Cuenta su cama en «Ocupadas» o registra primero su egreso.
       *[other] Hay { $booked } pacientes con reserva. Cuenta sus camas en «Ocupadas» o registra primero su egreso.
    }
web-ward-counted-registered =
    { $all ->
        [one] { $all } cama contada de { $registered }
       *[other] { $all } camas contadas de { $registered }
    }
web-ward-beds-by-ward = Camas por servicio
web-ward-board-link = Camas por número: { $ward }
web-ward-board-overwrites = El sistema del hospital reporta este servicio. Corrige las camas ahí: su siguiente reporte reemplaza lo que se capture aquí.
web-ward-board-beds = Camas
web-ward-board-empty = El sistema del hospital no ha reportado las camas de este servicio por número desde el último conteo.
web-ward-board-bookable =
    { $beds ->
        [one] Se puede reservar { $beds } cama. Una cama libre puede estar reservada para un paciente en camino.
       *[other] Se pueden reservar { $beds } camas. Una cama libre puede estar reservada para un paciente en camino.
    }
web-ward-report-often = Confirma o corrige el conteo cada 30 minutos. Tras 2 horas sin reporte, las camas no se ofrecen.
web-ward-service = Servicio
web-ward-sender-waits = Esperan respuesta desde hace { $age }
web-ward-occupancy = Ocupación
web-ward-last-report = Último reporte
web-ward-free-among =
    { $free ->
        [one] libre de { $total }
       *[other] libres de { $total }
    }
web-ward-report-due = Toca reportar
web-ward-of-occupancy = de ocupación
web-ward-unconfirmed = Estas camas no se ofrecen porque falta confirmar cuántas son. Pide a quien administra tu unidad que las confirme o dé de baja la sala.
web-ward-not-bookable = Sin un reporte reciente, estas camas no se ofrecen. Reporta cuántas están libres.
web-ward-only-reserved-left = Las camas vacías están reservadas. Si ocupas o bloqueas una, un paciente en camino se queda sin cama.

web-ward-free = Libres
web-ward-occupied = Ocupadas
web-ward-dirty = Sucias
web-ward-being-cleaned = En limpieza
web-ward-blocked = Bloqueadas
web-ward-out-order-2 = Fuera de servicio
web-ward-empty-beds = Vacías, incluidas las reservadas
web-ward-reserved = Reservadas
web-ward-cleaning = Limpieza
web-ward-unusable = No usables

web-ward-requests-place = Solicitudes de lugar
web-ward-way = En camino
web-ward-referral-id = Referencia { $id }
web-ward-see-requests-place =
    { $offers_count ->
        [one] Ver { $offers_count } solicitud de lugar
       *[other] Ver { $offers_count } solicitudes de lugar
    }
web-ward-referred = Envía:
web-ward-accept = Aceptar
web-ward-acknowledge = Enterado
web-ward-acknowledge-all =
    { $count ->
        [one] Enterado
       *[other] Enterado de los { $count }
    }
web-ward-incident-patients =
    { $count ->
        [one] Viene { $count } paciente
       *[other] Vienen { $count } pacientes
    }
web-ward-mass-casualty = Múltiples víctimas
web-ward-evacuation = Evacuación de un hospital
web-ward-see-wristbands = Ver pulseras
web-ward-overflow = No podemos recibir a todos
web-ward-overflow-question = ¿A cuántos pueden recibir?
web-ward-overflow-effect = A los demás se les busca otra cama de inmediato, y quien coordina el incidente ve el cambio. Sin la suspensión, cupo puede asignarlos de nuevo a este hospital.
web-ward-overflow-assigned = { $count ->
    [one] Les asignaron { $count } paciente que no ha salido
   *[other] Les asignaron { $count } pacientes que no han salido
    }
web-ward-overflow-confirm = Buscar otra cama a los demás
web-ward-overflow-bad-count = Escribe en cada renglón a cuántos pacientes pueden recibir; 0 si a ninguno.
web-ward-overflow-none = Ningún paciente asignado a este hospital sigue en el sitio.
web-ward-overflow-suspend = Suspender una hora urgencias, terapia y hospitalización, también para otros traslados
web-ward-triage = Triage
web-ward-coming = Vienen
web-ward-first-in = Primero en
web-ward-decline = Rechazar
web-ward-referral-reason-declining = Referencia { $id }: motivo del rechazo
web-ward-no-requests = No hay solicitudes por responder.
web-ward-age-mismatch = El tipo de cama no corresponde a la edad del paciente. Confirma la edad con la unidad que lo envía y acuerden una cama adecuada.
web-ward-place-held = apartado
web-ward-decline-is-final = El rechazo no se puede deshacer: se busca lugar en otra unidad de inmediato.
web-ward-offer-over = { $case }: esa solicitud ya se respondió, venció o la aceptó otra unidad. No se cambió nada; si aún puedes recibir al paciente, llama a quien lo refiere.
web-ward-sound-enable = Activar el sonido
web-ward-sound-mute = Silenciar
web-ward-tab-week = Semana
web-ward-tab-calls = Llamadas
web-ward-tab-admitted = Ingresados
web-ward-tab-patients = Pacientes
web-ward-tab-stock = Existencias
web-ward-no-incoming = No hay pacientes en camino.
web-ward-called-off = Ya no vienen
web-ward-called-off-redirected = Se envió a otro hospital ({ $ended }). Hora de la reserva: { $booked }.
web-ward-called-off-cancelled = Se canceló la reserva ({ $ended }). Hora de la reserva: { $booked }.
web-ward-no-admitted = No hay pacientes ingresados con reserva.
web-ward-arrives-in = Llega en
web-ward-late-by = Retraso de
web-ward-patient = Paciente
web-ward-person-aged =
    { $years ->
        [one] { $person }, { $years } año
       *[other] { $person }, { $years } años
    }
web-ward-reason = Motivo
web-ward-diagnosis = Diagnóstico
web-ward-allergies-unchecked = Por revisar
web-ward-pressure = Presión
web-ward-pulse = Pulso
web-ward-saturation = Saturación
web-ward-arrival-not-announced = Sin hora de llegada
web-ward-cannot-receive = Cancelar su lugar
web-ward-withdraw-question = ¿Cancelar el lugar de este paciente?
web-ward-withdraw-referral = El lugar se libera y se le busca otro de inmediato. Esta cancelación baja la prioridad del servicio en las próximas búsquedas. Llama a quien lo refiere: el paciente podría estar ya en camino.
web-ward-withdraw-booking = El lugar se libera y no se le busca otro. Avisa a quien lo reservó: el paciente podría estar ya en camino.
web-ward-yes-withdraw = Sí, cancelar su lugar

web-ward-undo = Deshacer
web-ward-recent-endings = Egresos, inasistencias y cancelaciones recientes
web-ward-endings-unavailable = Por ahora no se pueden mostrar los egresos, las inasistencias ni las cancelaciones recientes.
web-ward-no-bed-to-return-to = Para deshacer un egreso hace falta una cama libre. Si el paciente sigue en la suya, márcala como lista y deshaz el egreso enseguida, desde «Egresos, inasistencias y cancelaciones recientes».
web-ward-dismiss = Cerrar el aviso
web-ward-disputes = Reservas por aclarar
web-ward-disputes-count =
    { $count ->
        [one] { $count } reserva por aclarar
       *[other] { $count } reservas por aclarar
    }
web-ward-disputes-hint = Estos pacientes vendrán según su reserva. Registra cada una en el sistema del hospital, o cámbiala o cancélala y avisa al paciente.
web-ward-disputes-none = No hay reservas por aclarar.
web-ward-disputes-reopened = se marcó como aclarada por error
web-ward-disputes-resolve = Ya está en el sistema del hospital
web-ward-disputes-resolved = La reserva { $id } quedó aclarada.
web-ward-done-accepted = { $case }: aceptada. Su lugar está reservado.
web-ward-done-agreed = { $case }: aceptada. Su lugar queda apartado hasta que el paciente dé su consentimiento.
web-ward-done-declined = { $case }: rechazada. Si fue un error, llama a quien la envió para que reserve aquí.
web-ward-done-recorded = { $case }: se registró { $what }.
web-ward-done-undone = { $case }: se deshizo { $what }.
web-ward-done-before = Esa acción ya estaba registrada, así que no se repitió.
web-ward-done-moved = Se registró «{ $action }» en una cama.
web-ward-done-counted = Se reportó el conteo.
web-ward-done-restored = Se restablecieron los números anteriores.
web-ward-done-same = Se confirmaron los números. Si algo cambió, cuenta de nuevo.
web-ward-recount-to-correct = Para corregir los números, cuenta las camas de nuevo.
web-ward-recount-after-undo = El último conteo de camas puede incluir el error que deshiciste: revisa la cama y cuenta de nuevo.
web-ward-step-arrival = la llegada
web-ward-step-no-show = la inasistencia
web-ward-step-seen = la consulta
web-ward-step-discharge = el egreso
web-ward-step-withdrawal = la cancelación
web-ward-recorded-by-mistake = Se registró por error
web-ward-form-already-used = Este formulario ya se había enviado, y la reserva cambió desde entonces. Esta vez no se cambió nada.
web-ward-record-again = Registrar { $what } otra vez
web-ward-undo-again = Deshacer { $what } otra vez

web-ward-patients-booking-2 = Pacientes con reserva
web-ward-expected-time = llegada a más tardar: { $time }
web-ward-overdue = Llegada atrasada
web-ward-emergency = Urgencia
web-ward-arrived = Llegó
web-ward-earlier-arrival = La llegada fue antes
web-ward-arrival-time = Hora de llegada
web-ward-earlier-discharge = El egreso fue antes
web-ward-discharge-time = Hora de egreso
web-ward-record-with-time = Registrar con esta hora
web-ward-no-show = No llegó
web-ward-seen = Atendido
web-ward-discharged-bed-needs = Egresó: su cama queda por limpiar
web-ward-record-discharge = Registrar egreso
web-ward-bed-vacated = Ya dejó la cama
web-ward-not-admitted = Este paciente no ocupa una cama ahora. Revisa la lista en «Ingresados».
web-ward-death = Defunción
web-ward-death-recorded = Se registró la defunción. Registra el egreso cuando se desocupe la cama.
web-ward-transfer = Traslado a otro hospital
web-ward-transfer-stays-open = El egreso no cierra su traslado. Dile a tu mesa de referencia si salió al otro hospital o si ya no necesita esa cama.
web-ward-transfer-overdue = Atrasado: avisa a tu mesa de referencia
web-ward-transfer-exists = Este paciente ya tiene un traslado, así que no se pide otro. Para cambiarlo o cancelarlo, acude a tu mesa de referencia.
web-ward-transfer-needs-note = El diagnóstico y las alergias no se copian. Después de pedir la cama, escríbelos en la nota de traslado.
web-ward-before-discharge = Antes del egreso
web-ward-pending-transfers = Traslados ya pedidos
web-ward-transfer-by-desk = Si ya tiene lugar en otro hospital, no lo pidas de nuevo. Si necesita algo especial, escríbelo en el motivo.
web-ward-transfer-effect = Con rojo o naranja se reserva una cama de inmediato. Avisa a tu mesa de referencia: ahí registran la salida y, si falta, el consentimiento. Conserva su cama aquí hasta que registres el egreso.
web-ward-bed-needed = ¿Qué cama necesita?
web-ward-age-group = Grupo de edad
web-ward-adults = Adultos
web-ward-children = Pediatría
web-ward-ventilator = Con ventilador
web-ward-isolation = Con aislamiento
web-ward-request-bed = Pedir cama en otro hospital
web-ward-arrival-recorded-mistake = La llegada se registró por error
web-ward-overbooked = sobrecupo
web-ward-not-confirmed-yet = Aún sin confirmar
web-ward-attendance-confirmed = confirmó su asistencia

web-ward-day = Día
web-ward-consultation-schedule = Horarios de consulta
web-ward-shifts = Turnos
web-ward-holidays = Días festivos
web-ward-when-slots-booked = Cuándo se puede reservar
web-ward-slots-open-until = Hay citas abiertas hasta el { $open_date }.
web-ward-days-bookable-advance-1 = Con cuántos días de anticipación, de 1 a 366
web-ward-time-each-new-day = Hora a la que se abren las citas de un nuevo día
web-ward-overbooking = Sobrecupo
web-ward-seen-no-shows =
    { $fulfilled ->
        [one] { $fulfilled } cita atendida
       *[other] { $fulfilled } citas atendidas
    } y { $no_shows ->
        [one] { $no_shows } falta
       *[other] { $no_shows } faltas
    }. Los días que se abran tendrán { $overbooking_percent } % más lugares.
web-ward-maximum-overbooking-0-20 = Sobrecupo máximo, de 0 a 20 %
web-ward-link-https-video-example = Enlace (https://video.example/{ "{" }room{ "}" })
web-ward-number-patients-call = Teléfono al que llama el paciente
web-ward-already-set-shown-only = Ya hay uno guardado, que solo se muestra a la hora de cada cita. Déjalo vacío para quitarlo.
web-ward-save = Guardar
web-ward-queue = Fila de urgencias
web-ward-arrived-last-hour = Llegadas en la última hora
web-ward-queue-wait = Espera estimada para quien llegue ahora: { $duration }, a razón de { $rate } por hora.
web-ward-queue-no-rate = Indica cuántas urgencias atienden por hora para estimar la espera.
web-ward-queue-used = Las nuevas urgencias se envían a otro hospital si ahí pueden atenderlas antes.
web-ward-queue-unused = La política vigente no toma en cuenta esta espera al elegir hospital.
web-ward-queue-rate = Urgencias por hora
web-ward-queue-hint = Cuántas urgencias referidas puede empezar a atender todo el hospital en una hora. Déjalo vacío para usar la cifra de la política.
web-ward-queue-invalid = Urgencias por hora: escribe un número entero de 1 a 255 o déjalo vacío.
web-ward-queue-saved = Se guardó el cambio.
web-ward-reopen = Reabrir
web-ward-remove = Quitar
web-ward-closures-extra-sessions = Cierres y sesiones extra
web-ward-appointments-lose-slot = Algunas citas perderían su horario
web-ward-not-cancelled = Estas citas no se cancelan: podrás reprogramarlas después del cambio.
web-ward-change-also-applies-new = Al guardar cualquier cambio también se aplican al horario los días festivos recién agregados.
web-ward-yes-make-change = Sí, hacer el cambio
web-ward-time-zone-rules-system = Cambió la zona horaria, sus reglas o el sistema: hay que recalcular los horarios.
web-ward-first-shift-replaces-all = Este servicio aún no tiene turnos. Al agregar uno se sustituyen todos sus horarios actuales.

web-ward-days-mon-fri = Días (como lun-vie)
web-ward-8-00 = Desde (8:00)
web-ward-14-00 = Hasta (14:00)
web-ward-minutes-per-visit = Minutos por cita
web-ward-practitioner-number = Matrícula de quien atiende (opcional)
web-ward-capacity-breaks-weeks = Cupo, pausas y semanas
web-ward-patients-per-slot-1 = Pacientes por horario (1 si se omite)
web-ward-minutes-between-visits-0 = Minutos entre citas (0 si se omite)
web-ward-interval-weeks-first-day = Cada cuántas semanas, desde el primer día (1 si se omite)
web-ward-only-weeks-month-1 = Solo estas semanas del mes (como 1, 3, última)
web-ward-first-day = Primer día
web-ward-last-day-optional = Último día (opcional)
web-ward-closed = Cerrado
web-ward-quotas-slots-reserved = Cuotas: citas del turno que se apartan
web-ward-walk = Fichas
web-ward-referral-desk = Mesa de referencia
web-ward-online = Por internet
web-ward-first-visits = Primera vez
web-ward-follow-ups = Subsecuentes
web-ward-change-shift = Cambiar este turno
web-ward-close-only-practitioner = Cerrar solo para esta matrícula (opcional)
web-ward-close-only-hours = Cerrar solo unas horas
web-ward-open-extra-session = Abrir una sesión extra
web-ward-field-required = { $label }: este dato es obligatorio.

web-ward-appointments-reschedule = Citas por reprogramar: avisa a cada paciente
web-ward-remaining-total =
    { $total ->
        [one] Falta { $total } cita
       *[other] Faltan { $total } citas
    }
web-ward-move-time = Reprogramar para el { $time }
web-ward-reschedule-slot-facility = Reprogramar las { $count } que tienen lugar en esta unidad
web-ward-appointments-rescheduled = Citas reprogramadas: avisa a cada paciente
web-ward-keeps-slot-reopened = conserva su horario, que volvió a abrirse
web-ward-list-changed-nothing = La lista cambió y no se aplicó nada: revísala de nuevo.
web-ward-back-schedule = Volver al horario
web-ward-recompute-schedule = Recalcular los horarios
web-ward-applies-current-holidays = Aplica los días festivos y la zona horaria actuales a los días ya abiertos.
web-ward-slots-opened =
    { $opened ->
        [one] Se abre { $opened } horario
       *[other] Se abren { $opened } horarios
    } y { $removed ->
        [one] se retira { $removed }
       *[other] se retiran { $removed }
    }.
web-ward-patients-notify = Pacientes por avisar: guarda esta lista
web-ward-time-given-now = la hora que se le indicó corresponde ahora al { $when }

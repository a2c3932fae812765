### Web UI: operator pages.

web-operator-holidays = Días festivos
web-operator-public-holidays-ley = Los días de descanso obligatorio (art. 74 de la Ley Federal del Trabajo) ya están incluidos. Agrega aquí los propios de la institución.
web-operator-institution-own-holidays = Días festivos de la institución
web-operator-days-whose-slots-already = Los días que ya tienen citas abiertas cambian al recalcular los horarios, desde la página de cada clínica o con este comando. Tal como está, solo muestra los cambios: quítale la última opción para aplicarlos.
web-operator-date = Fecha
web-operator-name = Nombre
web-operator-source-contract-circular = Fuente: contrato o circular
web-operator-add-day = Agregar el día
web-operator-remove = Quitar

web-operator-whole-country = Todo el país
web-operator-overdue-referrals = Referencias con plazo vencido
web-operator-referred = Lo envía
web-operator-all-beds = Todas las camas
web-operator-free-beds-state = Camas libres por estado
web-operator-fewer-bed-ten-free = ⚠ menos de una cama libre de cada diez · ▼ ▲ cambio respecto a hace { $duration }
web-operator-institution = Por institución
web-operator-hospitals-fullest-first = Hospitales, los más llenos primero
web-operator-name-2 = Nombre
web-operator-free = Libres
web-operator-beds = Camas
web-operator-late-reports = Reportes atrasados
web-operator-bookings-without-bed = Reservas sin cama
web-operator-system-taking-bookings = El sistema acepta reservas. Lo dirige el servidor { $leader } de { $members_count } (revisión { $revision }).
web-operator-server-not-responding = El servidor { $id } no responde. Avisa a sistemas.
web-operator-server-task-failed = { $count ->
    [one] En el servidor { $node_id } falló { $count } vez la tarea { $task }. Avisa a sistemas.
   *[other] En el servidor { $node_id } falló { $count } veces la tarea { $task }. Avisa a sistemas.
    }
web-operator-server-task-stalled = En el servidor { $node_id }, la tarea { $task } está detenida. Avisa a sistemas.
web-operator-server-cannot-take = El servidor { $node_id } no puede reservar: se muestran sus últimos datos. Avisa a sistemas.

web-operator-add-service = Agregar un servicio
web-operator-facility-clues = CLUES de la unidad médica
web-operator-five-letters-six-digits = Cinco letras y seis dígitos, como OCIMB000123.
web-operator-open = Abrir
web-operator-services = Servicios
web-operator-service-added = Se agregó el servicio { $code }.
web-operator-new-ward = Nueva sala con camas
web-operator-beds-offered-once-ward = Las camas de la sala se ofrecen en cuanto reporte cuántas están libres.
web-operator-new-service-appointments = Nuevo servicio de consulta
web-operator-appointments-once-facility = El servicio ofrecerá citas en cuanto la unidad publique su horario.
web-operator-code-lower-case = Clave: minúsculas, dígitos y guiones
web-operator-number-beds = Número de camas
web-operator-number-beds-enter = Número de camas: escribe un número de 1 a { $beds_per_service_max }.
web-operator-area = Área
web-operator-age-group = Grupo de edad
web-operator-all = Todos
web-operator-isolation = Con aislamiento
web-operator-ventilator = Con ventilador
web-operator-specialty = Especialidad
web-operator-remote = A distancia
web-operator-add-ward = Agregar la sala
web-operator-add-service-2 = Agregar el servicio

web-operator-national = Ocupación nacional
web-operator-occupancy = Ocupación
web-operator-points = { $change } pp
web-operator-in-day = en 24 h
web-operator-of-beds = { $all ->
    [one] { $taken } de { $all } cama
   *[other] { $taken } de { $all } camas
    }
web-operator-free-beds = Camas libres
web-operator-paediatric-beds = { $beds ->
    [one] { $beds } pediátrica
   *[other] { $beds } pediátricas
    }
web-operator-ventilators = { $ventilators } con ventilador
web-operator-travelling = En traslado
web-operator-searching = { $searching } en espera
web-operator-stale = Sin reporte
web-operator-stale-count = { $stale ->
    [one] { $stale } cama sin reporte
   *[other] { $stale } camas sin reporte
    }
web-operator-stale-hint = No cuentan como libres ni ocupadas
web-operator-last-day = Últimas 24 horas
web-operator-last-weeks = Últimas ocho semanas
web-operator-now = ahora
web-operator-chart = Ocupación entre { $least } y { $most } %; último dato: { $last }
web-operator-no-history = Aún no hay suficiente historial.
web-operator-fullest-states = Estados más llenos
web-operator-all-states = Ver todos ({ $near } cerca del límite)
web-operator-state = Estado
web-operator-in-three-days = En 3 días
web-operator-range-hint = 80 % de probabilidad de quedar en este rango
web-operator-warning = Aviso
web-operator-near-limit = Cerca de { $limit } %
web-operator-reached-limit = Alcanzó { $limit } %
web-operator-track-record = Avisos de las últimas ocho semanas de que un estado se acercaba a un límite de ocupación: { $warnings }. En { $right } de esos casos, el estado lo alcanzó en tres días o menos.
web-operator-by-area = Por área
web-operator-export = Descargar cifras (CSV)
web-operator-export-history = Descargar historial (CSV)
web-operator-unacknowledged = Pacientes graves sin «Enterado»
web-operator-arrives-in = Llega en
web-operator-closed-hospitals = Hospitales cerrados
web-operator-hospital-closed = Cerrado
web-operator-suspensions = Cierres y suspensiones
web-operator-state-now = { $state }, ahora
web-operator-all-figures = Hospitales y cifras
web-operator-free-count = { $count ->
    [one] { $count } libre
   *[other] { $count } libres
    }
web-operator-prescription-count = { $count ->
    [one] { $count } receta
   *[other] { $count } recetas
    }
web-operator-taking-bookings = El sistema acepta reservas
web-operator-weeks-ago = −{ $weeks } sem
web-operator-referral = Referencia { $id }
web-operator-next-step = Responsable del siguiente paso: { $owner }
web-operator-close-service = Cerrar { $code }
web-operator-reopen-service = Reabrir { $code }
web-operator-service-is-closed = Ese servicio ya existe y está cerrado. Reábrelo desde la lista de abajo.
web-operator-ward-exists = Esa sala ya existe. Usa otra clave, o pide a quien administra la unidad que cambie su número de camas.
web-operator-service-closed = Se cerró el servicio { $code }.
web-operator-service-reopened = Se reabrió el servicio { $code }. La unidad debe reportar sus camas o publicar su horario.

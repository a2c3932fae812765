web-hospital-tab = Mi hospital
web-hospital-tab-clinic = Mi unidad
web-hospital-saved = Se guardaron los cambios.
web-hospital-conflict = No se guardó, porque otra persona acaba de cambiar estos datos. La página ya muestra su cambio: revísalo y guarda otra vez.
web-hospital-share = { $part } de { $total }
web-hospital-institution = Institución
web-hospital-municipality = Municipio
web-hospital-edit = Editar datos
web-hospital-contact = Domicilio y teléfono
web-hospital-contact-hint = Las actualizaciones del catálogo nacional respetan lo que cambies. El nombre y el punto en el mapa los corrige quien opera cupo.
web-hospital-address = Domicilio
web-hospital-telephone = Teléfono
web-hospital-telephone-hint = 10 dígitos y, si hay, la extensión
web-hospital-wards = Salas y camas
web-hospital-ward = Sala
web-hospital-add-ward = Agregar sala
web-hospital-no-wards = Esta unidad no tiene camas.
web-hospital-no-wards-hint = No hacen falta para dar citas.
web-hospital-save-changes = Guardar cambios
web-hospital-blocked = Bloqueadas
web-hospital-beds-in = Camas en { $ward }
web-hospital-blocked-in = Camas bloqueadas en { $ward }
web-hospital-count = Contar camas
web-hospital-number = { $label }: escribe un número entero de { $min } a { $max }. No se guardó nada.
web-hospital-number-changed = { $label }: otra persona acaba de poner { $current }. No se guardó nada. Si tu número es el correcto, guarda otra vez.
web-hospital-too-many-blocked = { $label }: el máximo es { $max }, porque solo se bloquean camas libres. No se guardó nada.
web-hospital-count-first = { $label }: primero cuenta de nuevo las camas de la sala. No se guardó nada.
web-hospital-requested = { $confirmed ->
        [one] { $confirmed } confirmada
       *[other] { $confirmed } confirmadas
    }
web-hospital-requested-hint = El aumento es grande, así que debe confirmarlo quien opera cupo; avísale. Mientras, solo se ofrecen las camas confirmadas. Si fue un error, corrige el número.
web-hospital-reports = Reportes de camas
web-hospital-all-wards = Todas las salas
web-hospital-up-to-date = Al día
web-hospital-requests = Camas por confirmar
web-hospital-confirm-beds = { $beds ->
        [one] Confirmar { $beds } cama
       *[other] Confirmar { $beds } camas
    }
web-hospital-keep-beds = Dejar en { $registered }
web-hospital-capabilities = Qué atendemos
web-hospital-capabilities-hint = Tomografía, cesárea, diálisis… Con esto se decide qué urgencias recibes.
web-hospital-no-capabilities = Aún no hay servicios declarados.
web-hospital-add-capability = Agregar servicio
web-hospital-all-declared = Todos los servicios ya están en la lista. Presiona uno para cambiarlo.
web-hospital-days = Días
web-hospital-hours = Horario
web-hospital-hours-hint = Vacío si es las 24 horas. Ejemplo: lun-vie 7:00-21:00 / sáb 8:00-14:00
web-hospital-daily = Diario
web-hospital-all-day = 24 horas
web-hospital-absent = No lo tenemos
web-hospital-suspend-instead = Suspender solo por un tiempo
web-hospital-clinics = Consulta externa
web-hospital-add-clinic = Agregar consulta
web-hospital-doctors = Médicos
web-hospital-weekly-visits = Citas por semana
web-hospital-no-schedule = Sin horario
web-hospital-code-hint = Opcional. Distingue dos del mismo tipo, como piso-2.
web-hospital-service-exists = Ese servicio ya existe. Si está cerrado, reábrelo; si es otro, ponle una clave distinta.
web-hospital-lift-order = Dejar de exigir orden
web-hospital-close = Dar de baja
web-hospital-close-ward-hint = Si das de baja la sala, sus camas dejan de ofrecerse hasta que la reabras. No debe tener reservas.
web-hospital-reopen-hint = Volverá a ofrecerse cuando publiques su horario o cuentes sus camas.
web-hospital-staff-hidden = Solo quien administra las cuentas ve al personal.
web-hospital-all-staff = { $count ->
        [one] Ver a { $count } persona
       *[other] Ver a las { $count } personas
    }
web-hospital-invite = Invitar
web-hospital-name = Nombre
web-hospital-job = Puesto
web-hospital-no-job = Sin puesto
web-hospital-all-permissions = Todos
web-hospital-setup = Puesta en marcha
web-hospital-done = listo
web-hospital-contact-step = Los pacientes los ven en su cita.
web-hospital-complete = Completar datos
web-hospital-ward-step = Agrega cada sala con su número de camas.
web-hospital-beds-step = Escribe las camas de cada sala, y da de baja las que no existan.
web-hospital-confirmation-step = Falta que quien opera cupo confirme las camas. Sigue con los demás pasos.
web-hospital-see-wards = Ver las salas
web-hospital-clinics-and-hours = Consultas, horarios y médicos
web-hospital-clinic-step = Empieza por la especialidad con más citas.
web-hospital-hours-step = Agrega un turno por médico.
web-hospital-publish = Publicar horario
web-hospital-names-step = Hay turnos que solo tienen la matrícula.
web-hospital-name-doctors = Anotar los nombres
web-hospital-staff-and-jobs = Personal y puestos
web-hospital-invite-step = Cada persona necesita su cuenta.
web-hospital-job-step = El puesto decide qué puede hacer cada quien.
web-hospital-assign-job = Asignar puesto
web-hospital-first-booking = Primer paciente
web-hospital-visit-step = Si ya diste citas, impórtalas antes, para no repetir horarios.
web-hospital-open-agenda = Abrir la agenda
web-hospital-bed-step = Las solicitudes llegan al tablero de camas.
web-hospital-open-board = Abrir el tablero
web-hospital-import = Importar las citas ya dadas

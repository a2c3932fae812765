### Help of `cupo schedule`.

help-schedule-about = Los horarios de un servicio con citas

help-schedule-close = Cierra las citas que hoy tiene un día; except anota un cierre en el horario
help-schedule-close-preview = No cambia nada: solo muestra quién tiene cita ahí
help-schedule-open = Abre de nuevo un día o unas horas que se cerraron
help-schedule-hours-day = El día (AAAA-MM-DD)
help-schedule-hours-from = Las citas que empiezan desde esta hora [si falta: todo el día]
help-schedule-hours-to = Las que empiezan antes de esta hora [si falta: hasta medianoche]

help-schedule-calendar-holidays = Muestra los días de descanso propios de una institución, o los sustituye
help-schedule-holidays-institution = La institución
help-schedule-holidays-file = Tabla con un día por fila: fecha, nombre, fuente; - es stdin
help-schedule-holidays-clear = Borra todos los días de descanso propios de la institución
help-schedule-calendar-recompute = Recalcula las citas tras un cambio de zona o de festivos, y muestra a quién avisar
help-schedule-recompute-service = Clave del servicio [si falta: todos los que tienen horario]
help-schedule-recompute-all = En todos los establecimientos

help-schedule-standing-publish = Publica el horario de un servicio, o los de una tabla; sustituye al anterior
help-schedule-standing-show = Muestra los horarios de un establecimiento
help-schedule-show-exceptions = Muestra cierres, jornadas extra y días festivos
help-schedule-show-no-shows = Muestra las inasistencias y el sobrecupo que permiten
help-schedule-standing-except = Anota un cierre o una jornada extra, aun con meses de anticipación
help-schedule-services-service = Clave del servicio [si falta: todos los que tienen horario]
help-schedule-care-preview = No cambia nada: solo muestra qué pasaría
help-schedule-care-strand = Acepta que haya citas que pierdan su hora; quedan por mover
help-schedule-publish-file = Tabla con un turno por fila: servicio, días, desde, hasta, minutos; - es stdin
help-schedule-publish-days = Los días: lun-vie, o mar,jue
help-schedule-publish-from = Hora de la primera cita
help-schedule-publish-to = Fin del turno; puede ser del día siguiente
help-schedule-publish-minutes = Minutos por cita
help-schedule-publish-buffer = Minutos entre dos citas
help-schedule-publish-capacity = Personas por cita [si falta: 1]
help-schedule-publish-every-weeks = Una de cada N semanas, desde --first-date
help-schedule-publish-month-weeks = Solo el primero, tercero, último… de esos días en el mes
help-schedule-publish-first-date = Primer día [si falta: hoy]
help-schedule-publish-last-date = Último día [si falta: sin fin]
help-schedule-publish-on-holidays = También en días festivos oficiales
help-schedule-publish-practitioner = Matrícula de quien atiende el turno
help-schedule-publish-horizon-days = Días de anticipación para reservar [si falta: igual que antes, o 90]
help-schedule-publish-release = Hora a la que se abre un día más [si falta: igual que antes, o 7:00]
help-schedule-publish-overbooking = Sobrecupo máximo por inasistencias, de 0 a 20 [si falta: igual que antes, o 0]
help-schedule-publish-video-link = Enlace de las teleconsultas, con { "{" }room{ "}" } por la sala; vacío lo quita
help-schedule-publish-telephone = Teléfono de las teleconsultas; vacío lo quita
help-schedule-except-day = El día, o el primero
help-schedule-except-last-date = El último día, si son varios
help-schedule-except-from = Desde esta hora [si falta: 0:00]
help-schedule-except-to = Hasta esta hora [si falta: 24:00]
help-schedule-except-minutes = Jornada extra con citas de N minutos [si falta: es un cierre]
help-schedule-except-capacity = Personas por cita [si falta: 1]
help-schedule-except-practitioner = Matrícula de quien falta, o de quien da la jornada extra
help-schedule-except-remove = Quita la excepción de esos días y horas

help-schedule-quotas-walk-in = Citas del turno para fichas, que da la ventanilla al abrir
help-schedule-quotas-desk = Citas del turno para el personal y las referencias
help-schedule-quotas-app = Citas del turno para quienes reservan por su cuenta
help-schedule-quotas-first-visit = Citas del turno para consultas de primera vez
help-schedule-quotas-follow-up = Citas del turno para consultas subsecuentes

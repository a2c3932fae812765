### Errors, warnings and results of importing absences from a calendar.

icalendar-too-large = el calendario pesa más de { $max } MiB; exporta solo los próximos meses, o lleva las ausencias en un calendario aparte
icalendar-compressed = el archivo está comprimido; descomprímelo y usa el archivo .ics que contiene
icalendar-until-is-past = el último día por importar, { $until }, ya pasó; elige hoy o un día posterior
icalendar-not-a-calendar = se esperaba BEGIN:VCALENDAR; exporta el calendario en formato iCalendar (.ics)
icalendar-bad-line = la línea no tiene la forma NOMBRE:valor; vuelve a exportar el calendario
icalendar-not-closed = a este BEGIN le falta su END, así que el archivo está incompleto; vuelve a exportar el calendario
icalendar-too-deep = hay más de { $max } niveles de componentes anidados; vuelve a exportar el calendario
icalendar-repeated-property = el evento tiene { $name } dos veces; deja solo uno
icalendar-cancellation-message = el archivo es un aviso de cancelación, no un calendario; exporta el calendario completo sin la ausencia cancelada
icalendar-bad-time = { $name } tiene una fecha no válida; usa una fecha de 1970 en adelante, como 20270105 o 20270105T090000
icalendar-bad-duration = la duración no es válida o es negativa; escríbela como PT1H30M o P2D
icalendar-ends-before-start = el evento termina antes de empezar; corrige su fin
icalendar-unknown-zone = no se conoce la zona horaria «{ $name }»; asigna al evento una zona estándar, como la de la Ciudad de México
icalendar-bad-zone = la definición de la zona horaria «{ $name }» no es válida, es demasiado compleja o contradice otra del archivo; asigna a sus eventos una zona estándar, como la de la Ciudad de México
icalendar-not-events = no se admite { $name }; exporta los eventos del calendario en lugar de su disponibilidad
icalendar-unsupported = no se admite { $name }; divide la serie en eventos separados
icalendar-bad-rule = la regla de repetición no tiene un valor válido de { $part }; corrige cómo se repite el evento
icalendar-rule-too-frequent = el evento se repite por horas, minutos o segundos, y el intervalo mínimo es un día; conviértelo en un solo evento más largo
icalendar-endless-rule = el evento se repite sin fin, y toda serie debe terminar; ponle una fecha final, o elige el último día por importar
icalendar-rule-too-long = las reglas de repetición abarcan más de { $max } días y repeticiones; termina antes esta serie, o elige un último día por importar más cercano
icalendar-too-many-occurrences = con este evento, el calendario pasa de { $max } repeticiones próximas; termina antes sus series, o elige un último día por importar más cercano
icalendar-too-many-absences = este evento genera { $own } de las { $count } ausencias del calendario, y se permiten { $max } como máximo; elige un último día por importar más cercano, o cambia el turno si la ausencia se repite cada semana

icalendar-skipped-free = el evento está marcado como disponible, así que no cierra horarios; si es una ausencia, márcalo como ocupado
icalendar-skipped-no-start = el evento no tiene inicio, así que no cierra horarios
icalendar-skipped-no-length = el evento no tiene duración, así que no cierra horarios
icalendar-skipped-deleted = el evento mueve una repetición que se eliminó de su serie, así que no cierra horarios
icalendar-no-such-occurrence = { $name } no coincide con la hora de la repetición de ese día, que sigue cerrando horarios; si no debe cerrarlos, vuelve a eliminarla en el calendario
icalendar-zone-from-file = la zona horaria «{ $name }» no es estándar, así que se lee como la define el archivo; revisa las horas
icalendar-zone-read-as = la zona horaria «{ $name }» se toma como { $zone }
icalendar-no-absences = el calendario no tiene ausencias próximas

icalendar-no-shift = es { $practitioner }, que no tiene turnos en este servicio; revisa la matrícula, o agrégala a sus turnos
icalendar-nothing-to-undo = la matrícula { $practitioner } no tiene una importación que se pueda deshacer; importa el calendario correcto
icalendar-schedule-full = dejaría al servicio con { $count } ausencias importadas, incluidas las que se guardan para deshacer, y se permiten { $max } como máximo; importa un periodo más corto
icalendar-absence-is-imported = se importó de un calendario; quítala ahí y vuelve a importar el calendario
icalendar-unchanged = Las ausencias ya están al día. No cambió nada.
icalendar-preview-only = Esta es una vista previa. No cambió nada.
icalendar-more-slots = Solo se muestran los primeros { $shown } de { $total } horarios.

### Help of `cupo booking`.

help-booking-number = Número de la reserva

help-booking-create = Reserva el primer lugar que tenga cupo, sin apartarlo antes
help-booking-get = Muestra una reserva
help-booking-slip = Escribe el comprobante para el paciente: folio, hora, domicilio, qué llevar
help-booking-slip-to = El PDF que se escribe
help-booking-list = Lista reservas
help-booking-stranded = Lista las reservas cuyo horario se cerró, con el siguiente lugar para cada una
help-booking-stranded-moves = Pasa cada una a su siguiente lugar en este establecimiento
help-booking-history = Muestra lo que pasó con una reserva
help-booking-compare = Busca en el clúster las reservas de tu propia lista, y muestra las que faltan
help-booking-compare-file = La lista, como la da booking list -o csv|json|ndjson; - es stdin. Basta una columna name, id o request_id
help-booking-transfer = Cambia una reserva a otro lugar, en un solo paso

help-booking-confirm = Convierte un apartado en reserva
help-booking-cancel = Cancela una reserva
help-booking-cancel-following = También las citas siguientes de su serie
help-booking-exchange = Intercambia las camas o las citas de dos pacientes, aunque todo esté lleno
help-booking-exchange-with = Número de la reserva del otro
help-booking-arrive = Registra el ingreso del paciente
help-booking-discharge = Registra el egreso del paciente
help-booking-fulfil = Registra que la consulta se dio
help-booking-no-show = Registra que el paciente no se presentó
help-booking-correct = Corrige lo que se registró por error: la reserva vuelve a quedar como estaba
help-booking-correct-recorded = Lo que se registró por error
help-booking-correct-reason = Por qué, sin nombres
help-booking-dispute = Impugna una reserva, con la razón
help-booking-dispute-reason = Por qué

help-booking-keeping-attend = Confirma que el paciente asistirá a su cita
help-booking-attend-no = No asistirá: cancela la cita y libera el lugar
help-booking-keeping-wait = Anota a alguien en la lista de espera de un servicio
help-booking-wait-first-date = Primer día que le sirve [si falta: hoy]
help-booking-wait-last-date = Último día que le sirve [si falta: en un año]
help-booking-wait-leave = Sale de la lista
help-booking-keeping-waiting = Muestra quién espera y qué lugar se le ofrece
help-booking-keeping-series = Reserva una serie de citas a la misma hora
help-booking-keeping-connect = Muestra la hora de cada lado de una teleconsulta y, a su hora, el enlace
help-booking-keeping-modality = Pasa una teleconsulta a teléfono, presencial o video; conserva su lugar
help-booking-modality-modality = Cómo será
help-booking-list-service = El servicio: facilities/CLUES/services/CLAVE
help-booking-series-place = El lugar de la primera cita
help-booking-series-count = Cuántas citas, de 1 a 64
help-booking-series-days = Los días: lun,mie,vie [si falta: el de la primera]
help-booking-series-every-weeks = Una de cada N semanas [si falta: 1]
help-booking-series-best-effort = Omite las que no tengan lugar [si falta: todas o ninguna]

help-booking-list-day = De este día (AAAA-MM-DD), en la hora local del establecimiento
help-booking-list-practitioner = Las citas de un día de esta matrícula, en todos los servicios [sin --day: hoy]

help-booking-about = Reservas

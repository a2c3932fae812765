### Help of `cupo booking`.

help-booking-booking-number = Número de la reserva

help-booking-create = Reserva el primer lugar que tenga cupo, sin apartarlo antes
help-booking-get = Muestra una reserva
help-booking-slip = Genera el comprobante del paciente: folio, hora, domicilio y qué llevar
help-booking-slip-to = El PDF de salida
help-booking-list = Lista reservas
help-booking-stranded = Lista las reservas cuyo horario se cerró o cuyo estudio debe reprogramarse
help-booking-stranded-moves = Cambia cada reserva de la lista al siguiente lugar disponible en esta unidad médica
help-booking-history = Muestra el historial de una reserva
help-booking-compare = Compara tu propia lista de reservas con el clúster y muestra las que faltan
help-booking-resolve = Muestra si se aplicó una reserva o referencia sin respuesta; si no, impide que se aplique
help-booking-resolve-request = El ID de solicitud que mostró el comando fallido
help-booking-compare-file = La lista, en el formato de booking list -o csv|json|ndjson; - para stdin. Basta una columna name, id o request_id
help-booking-transfer = Cambia una reserva a otro lugar, en un solo paso

help-booking-confirm = Convierte un apartado en reserva
help-booking-cancel = Cancela una reserva y las que se hicieron junto con ella
help-booking-cancel-visit-only = Cancela solo esta cita y conserva las demás que se agendaron con ella
help-booking-cancel-following = Cancela también las citas siguientes de la serie
help-booking-exchange = Intercambia las camas o las citas de dos pacientes, aunque todo esté lleno
help-booking-exchange-with = Número de la otra reserva
help-booking-arrive = Registra la llegada del paciente
help-booking-arrive-at = Cuándo llegó el paciente a la cama, en hora local del hospital, si lo capturas después
help-booking-discharge = Registra el egreso del paciente
help-booking-discharge-at = Cuándo dejó el paciente la cama, en hora local del hospital, si lo capturas después
help-booking-fulfil = Registra que se atendió la consulta
help-booking-no-show = Registra que el paciente no se presentó
help-booking-correct = Deshace un desenlace registrado por error, como una inasistencia, y restaura la reserva
help-booking-correct-recorded = Lo que se registró por error
help-booking-correct-reason = El motivo, sin nombres de personas
help-booking-dispute = Impugna una reserva e indica el motivo
help-booking-dispute-reason = El motivo
help-booking-dispute-withdraw = Retira la impugnación, porque la unidad sí respetará la reserva

help-booking-keeping-attend = Confirma que el paciente asistirá a su cita
help-booking-attend-no = No asistirá: cancela la cita y libera el lugar
help-booking-keeping-wait = Anota a un paciente en la lista de espera de un servicio
help-booking-wait-first-date = Primer día en que puede asistir [predeterminado: hoy]
help-booking-wait-last-date = Último día en que puede asistir [predeterminado: dentro de un año]
help-booking-wait-leave = Quita al paciente de la lista de espera
help-booking-keeping-waiting = Muestra la lista de espera y el lugar que se ofrece a cada paciente
help-booking-keeping-series = Reserva una serie de citas a la misma hora
help-booking-keeping-connect = Muestra la hora de cada participante de una teleconsulta y, al llegar la hora, el enlace
help-booking-keeping-modality = Cambia una teleconsulta a modalidad telefónica, presencial o por video; conserva su horario
help-booking-modality-modality = La nueva modalidad
help-booking-list-service = El servicio: facilities/CLUES/services/CLAVE
help-booking-series-place = El lugar de la primera cita
help-booking-series-count = Número de citas, de 1 a 64
help-booking-series-days = Días de la semana: lun,mie,vie [predeterminado: el de la primera cita]
help-booking-series-every-weeks = Cada N semanas [predeterminado: 1]
help-booking-series-best-effort = Omite las citas sin lugar disponible [predeterminado: todas o ninguna]

help-booking-list-day = Solo las reservas de este día (AAAA-MM-DD), en la hora local de la unidad médica
help-booking-list-practitioner = Las citas de un día del profesional con esta matrícula, en todos los servicios [sin --day: hoy]

help-booking-about = Reservas
help-booking-template = Crea la plantilla para importar las citas de una unidad
help-booking-template-file = El archivo .xlsx que se crea
help-booking-import = Importa las citas que una unidad ya dio; se puede repetir sin duplicarlas
help-booking-import-file = Un CSV o una hoja de cálculo con fecha, hora y nombre
help-booking-import-dry-run = Muestra el resultado de cada fila sin agendar nada
help-booking-import-notify = Envía confirmaciones y recordatorios a los pacientes
help-booking-import-answer = Responde una pregunta sobre el archivo; se puede repetir. Con --dry-run verás las preguntas
help-booking-imports = Lista las importaciones de citas que se pueden deshacer
help-booking-undo-import = Cancela las citas pendientes de una importación
help-booking-undo-import-number = El número de la importación

recovery-help-worklist = Lista lo que una restauración dejó pendiente: salas sin reporte, y reservas y referencias perdidas
recovery-help-worklist-facility = Solo los pendientes de esta unidad
recovery-help-worklist-dismissed = Incluye los pendientes que el personal marcó como resueltos
recovery-help-settle = Resuelve los pendientes de una restauración
recovery-help-settle-names = Los pendientes, con el nombre que tienen en la lista
recovery-help-settle-enter = Vuelve a registrar una reserva perdida, con su mismo folio
recovery-help-settle-cancel = Cancela una reserva perdida y avisa al paciente y al hospital
recovery-help-settle-dismiss = Marca un pendiente como resuelto por otro medio
recovery-help-settle-reopen = Deshace --dismiss
recovery-help-settle-all = Con --enter, lo intenta con todas las reservas perdidas, salvo las que deshizo --undo-bookings
recovery-help-undo-bookings = Deja como pendientes las reservas, los cambios y las cancelaciones posteriores a --at, en lugar de repetirlos

recovery-column-name = pendiente
recovery-column-reason = motivo
recovery-column-facility = unidad
recovery-column-service = servicio
recovery-column-start = inicio
recovery-column-dismissed = descartado
recovery-column-settled = resuelto
recovery-column-problem = problema
recovery-column-entered = reservas registradas de nuevo
recovery-column-ended = reservas terminadas de nuevo
recovery-column-open = pendientes
recovery-notice-open = pendientes: { $count }; cuando el clúster esté en marcha, consúltalos con: cupo snapshot worklist

recovery-reason-unknown = desconocido
recovery-reason-report-due = no ha reportado
recovery-reason-no-place = horario inexistente o cerrado
recovery-reason-place-taken = lugar ocupado
recovery-reason-no-basis = sin base legal
recovery-reason-undone = deshecha por el operador
recovery-reason-patient-unknown = paciente desconocido
recovery-reason-revived = se había cancelado o cambiado
recovery-reason-rebooked = el paciente ya tiene otra cita
recovery-reason-referral-lost = referencia perdida

recovery-error-not-listed = ese asunto no está entre los pendientes de la restauración
recovery-error-not-listed-hint = quizá ya se resolvió; consulta la lista de nuevo

recovery-health-wards = Salas que no han reportado desde la restauración y cuyas camas no se ofrecen: { $count }
recovery-health-wards-remedy = Consúltalas con `cupo snapshot worklist` y pide a esos hospitales que cuenten sus camas.
recovery-health-bookings = Reservas y referencias que la restauración dejó pendientes: { $count }
recovery-health-bookings-remedy = Consúltalas con `cupo snapshot worklist`. Cada unidad resuelve las suyas en el navegador.

recovery-web-title = Pendientes tras la restauración del sistema
recovery-web-report = El sistema se restauró desde un respaldo. Vuelve a contar tus camas.
recovery-web-report-advice = Las camas de una sala no se ofrecen hasta que las reporte.
recovery-web-enter = Registrar de nuevo
recovery-web-cancel = Cancelar y avisar
recovery-web-dismiss = Resuelto
recovery-web-no-place = Esta reserva se perdió, y su horario o servicio no existe o está cerrado. Ábrelo, o llama al paciente y dale otra cita.
recovery-web-place-taken = Esta reserva se perdió y su lugar ya está ocupado. Llama al paciente o a quien lo envía, y busca otro lugar.
recovery-web-no-basis = Esta reserva se perdió, y también la vigencia o el consentimiento del paciente. Captúralo otra vez y después registra la reserva.
recovery-web-undone = La restauración deshizo esta reserva, pero el paciente aún puede presentarse. Si era correcta, regístrala de nuevo.
recovery-web-patient-unknown = El lugar sigue apartado, pero se perdió el registro del paciente y no recibirá mensajes. Busca el folio en tus propios registros.
recovery-web-revived = Esta reserva se había cancelado, cambiado o suspendido, y está vigente otra vez. Pregunta al paciente. Cancélala solo si no va a venir. Si tiene otro horario, cámbiala a ese horario.
recovery-web-referral-lost = Esta referencia se perdió. Revisa si el paciente ya tiene lugar; si no, refiérelo de nuevo.
recovery-web-rebooked = Esta reserva se perdió, y el paciente ya tiene otra cita en este servicio. Confirma con el paciente a cuál vendrá.

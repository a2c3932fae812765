recovery-help-worklist = Lista lo que una restauración dejó pendiente: salas sin reporte, reservas y referencias perdidas, y cambios descartados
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
recovery-help-undo-closures = Deja como pendientes las suspensiones, los cierres y las capacidades retiradas después de --at, en lugar de repetirlos

recovery-column-name = pendiente
recovery-column-reason = motivo
recovery-column-facility = unidad
recovery-column-service = servicio
recovery-column-start = inicio
recovery-column-dismissed = descartado
recovery-column-topic = tema
recovery-column-author = autor
recovery-column-events = eventos
recovery-column-first = primer cambio
recovery-column-last = último cambio
recovery-column-edits = por capturar de nuevo
recovery-column-settled = resuelto
recovery-column-problem = problema
recovery-column-entered = reservas registradas de nuevo
recovery-column-ended = reservas terminadas de nuevo
recovery-column-open = pendientes
recovery-notice-open = pendientes: { $count }; cuando el clúster esté en marcha, consúltalos con: cupo snapshot worklist
recovery-column-missing = reservas que faltan

recovery-rollback-loss = el estado regresa al { $until }. Los cambios posteriores se conservan o se descartan como se indica arriba, y los que haya después del { $known } no se conocen y se pierden
recovery-preview-dropped = se descartan y quedan en la lista para que su autor los repita: { $kind }: { $count }
recovery-preview-policy = La restauración cambia la política vigente:
recovery-retention-none = no guardar nada
recovery-retention-for-ever = tiempo indefinido
recovery-retention-days = { $days ->
        [one] un día
       *[other] { $days } días
    }
recovery-retention-longer = Atención: { $setting } regresa de { $old } a { $new }, así que los datos se conservan más tiempo. Si el plazo corto era el correcto, vuelve a instalar esa política.
recovery-retention-shorter = Atención: { $setting } baja de { $old } a { $new }, así que se pierden datos que la política más reciente conserva. Si el plazo largo era el correcto, vuelve a instalar esa política de inmediato.
recovery-retention-kept = Atención: { $setting } se queda en { $new } y no regresa a { $old }, porque los datos destruidos no se recuperan. Para acortarlo, instala una política después de restaurar.
recovery-retention-cut = Atención: la política restaurada tiene un { $setting } más corto ({ $new }) que la anterior, y destruye datos a partir del { $start }. Para evitarlo, deshaz esa política antes.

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
recovery-reason-dropped = cambios descartados

recovery-topic-closures = suspensiones, cierres y reaperturas
recovery-topic-policy = la política
recovery-topic-facilities = datos de unidades y servicios
recovery-topic-schedules = horarios
recovery-topic-bookings = apartados y cambios en reservas
recovery-topic-waiting-lists = listas de espera
recovery-topic-referrals = avances y notas de referencias
recovery-topic-patients = registros de pacientes
recovery-topic-coverage = cobertura
recovery-topic-consents = consentimientos, órdenes y justificaciones
recovery-topic-representatives = representantes
recovery-topic-medicines = medicamentos y recetas
recovery-topic-documents = estudios y documentos
recovery-topic-staff = cuentas, dispositivos y calendarios
recovery-topic-institutions = días de descanso y nombres de las instituciones

recovery-edit-shift = { $action ->
        [remove] Quitar el turno
       *[add] Agregar el turno
    }: { $what }
recovery-edit-closure = { $action ->
        [remove] Quitar el cierre
       *[add] Agregar el cierre
    }: { $what }
recovery-edit-absence = { $action ->
        [remove] Quitar la ausencia
       *[add] Agregar la ausencia
    }: { $what }
recovery-edit-session = { $action ->
        [remove] Quitar la sesión extra
       *[add] Agregar la sesión extra
    }: { $what }
recovery-edit-slots = { $action ->
        [remove] Reabrir los horarios
       *[add] Cerrar los horarios
    }: { $what }
recovery-edit-holiday = { $action ->
        [remove] Quitar el día de descanso
       *[add] Agregar el día de descanso
    }: { $what }
recovery-edit-setting = { $action ->
        [remove] Quitar de la política
       *[add] Poner en la política
    }: { $what }
recovery-edit-service = { $action ->
        [remove] Cerrar el servicio
       *[add] Agregar o reabrir el servicio
    }: { $what }
recovery-edit-ward-suspension = { $action ->
        [remove] Levantar la suspensión
       *[add] Suspender
    }: { $what }
recovery-edit-suspension = { $action ->
        [remove] Levantar la suspensión de la unidad o de una capacidad
       *[add] Suspender la unidad o una capacidad
    }
recovery-edit-calendar = Volver a importar las ausencias: { $what }
recovery-edit-field = Cambiar: { $what }
recovery-edit-beds = Dejar en { $beds } las camas de { $what }
recovery-edit-intake = Cambiar las reglas de admisión: { $what }
recovery-edit-more = Hay más diferencias además de estas.
recovery-edit-practitioner = matrícula { $number }
recovery-edit-from = desde el { $day }
recovery-edit-until = hasta el { $day }
recovery-edit-visits = { $capacity ->
        [one] citas de { $minutes } min
       *[other] citas de { $minutes } min para { $capacity } pacientes
    }

recovery-error-not-listed = ese asunto no está entre los pendientes de la restauración
recovery-error-not-listed-hint = quizá ya se resolvió; consulta la lista de nuevo

recovery-health-wards = Salas que no han reportado desde la restauración y cuyas camas no se ofrecen: { $count }
recovery-health-wards-remedy = Consúltalas con `cupo snapshot worklist` y pide a esos hospitales que cuenten sus camas.
recovery-health-bookings = Reservas, referencias y cambios descartados que la restauración dejó pendientes: { $count }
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
recovery-web-dropped-title = Cambios perdidos: { $topic }
recovery-web-by-patients = Hechos por pacientes
recovery-web-dropped = La restauración descartó cambios hechos en este horario. Revisa cómo quedó todo y repite los que aún hagan falta.
recovery-web-dropped-edits = La restauración descartó estos cambios. Repite los que aún hagan falta:

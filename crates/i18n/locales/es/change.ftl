change-help = Lista y deshace los cambios de la última semana a la política, las coberturas y los catálogos
change-help-list = Lista los cambios que se pueden deshacer, del más reciente al más antiguo
change-help-undo = Deshace un cambio, salvo en los registros que volvieron a cambiar o están en uso
change-help-id = Número del cambio
change-help-dry-run = Muestra el efecto sin cambiar nada
change-column-id = cambio
change-column-time = hora
change-column-kind = tipo
change-column-subject = de
change-column-author = autor
change-column-remaining = registros
change-column-restored = restablecidos
change-column-lost = sin copia
change-column-until = se deshace hasta
change-column-ended = coberturas terminadas
change-column-uncovered = reservas afectadas
change-kind-policy = política
change-kind-institution = institución
change-kind-feed = afiliaciones
change-kind-catalogue = catálogo
change-kind-beds = camas
change-kind-medicines = medicamentos
change-kind-closure = cierre
change-kind-merge = fusión
change-dry-run = Simulación: no se cambió nada.
change-undo-hint = Para deshacerlo durante una semana: { $command }
change-preview-partial = El cambio es grande, así que la vista previa solo abarca sus primeros registros.
change-undo-kept = Registros que se quedan como están: { $count }. Volvieron a cambiar o están en uso. Si un cambio posterior también es erróneo, deshazlo primero.
change-undo-lost = Registros que no se pueden restablecer, porque el clúster ya guarda demasiados: { $count }. Para corregirlos, envía el archivo correcto.
change-undo-report-again = Las salas y farmacias reabiertas no ofrecen nada hasta que vuelvan a informar sus camas y existencias.
change-coverages-ended = Coberturas que terminan o se acortan: { $count }
change-coverages-started = Coberturas que empiezan o se amplían: { $count }
change-bookings-uncovered = Reservas que pierden su cobertura y necesitarán el consentimiento del paciente: { $count }
change-details-destroyed = Atención: sin details_days, todos los nombres, teléfonos, resúmenes y notas se ocultan de inmediato y los pacientes no reciben mensajes. El { $day } se destruyen. Personas afectadas: { $count }
change-details-expired = Atención: el { $day } se destruyen los nombres y teléfonos de quienes llevan demasiado tiempo sin actividad. Personas afectadas, como máximo: { $count }
change-consents-evicted = Atención: a partir del { $day }, los consentimientos se borran { $count ->
        [one] un día
       *[other] { $count } días
    } después de terminar.
change-journal-pruned = Atención: a partir del { $day }, los registros de la bitácora se borran después de { $count ->
        [one] un día
       *[other] { $count } días
    }.
change-facilities-closed = Unidades médicas que se cierran: { $count }
change-services-closed = Servicios que se cierran: { $count }
change-schedules-removed = Servicios que pierden su horario y sus espacios: { $count }
change-reservations-released = Recetas que pierden sus envases apartados: { $count }
change-documents-declined = Solicitudes de documentos que se rechazan: { $count }
change-medicines-changed = Medicamentos que cambian de nombre o de grupo: { $count }
change-controls-lifted = Atención: medicamentos que dejan de ser controlados: { $count }
change-catalogue = Unidades médicas nuevas: { $added }. Unidades que cambian: { $changed }.
change-holidays = Días de descanso que se agregan: { $added }. Días que se quitan: { $removed }.
change-policy-added = Se agrega: { $key } = { $new }
change-policy-removed = Se quita: { $key } = { $old }
change-policy-changed = Cambia: { $key } de { $old } a { $new }
change-policy-same = La política es igual a la vigente.
change-policy-keeps-pathways = La política incluida no tiene rutas de atención ni capacidades adicionales, así que se conservan las vigentes. Para quitarlas, indica un archivo.
change-erase-person = La cancelación destruye los identificadores, las coberturas, los datos, las recetas y los documentos de esta persona, y revoca sus consentimientos. No se puede deshacer.
change-merge-people = La fusión pasa los identificadores, las coberturas, los consentimientos y las reservas del primer registro al segundo. Desde el nivel de funciones 12, `cupo person unmerge` la deshace durante 30 días.
change-unknown = ese cambio no existe o tiene más de una semana
change-unknown-hint = consulta los cambios que se pueden deshacer
change-close-service-hint = El servicio deja de ofrecerse. No debe tener reservas ni pacientes en espera. Si lo reabres antes de una semana, recupera su horario.
change-reopen-hint = Un consultorio cerrado hace menos de una semana recupera su horario. En otro caso, publica su horario o cuenta sus camas.

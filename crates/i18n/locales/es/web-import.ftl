web-import-tab = Importar
web-import-title = Importar una hoja de cálculo
web-import-services = Salas y servicios
web-import-hours = Horarios
web-import-stock = Existencias
web-import-services-hint = La plantilla ya trae los servicios actuales. Agrega una fila por sala, con su tipo y número de camas, o por consulta, con su especialidad. Borrar una fila no cierra el servicio.
web-import-hours-hint = La plantilla ya trae los servicios y sus turnos. Usa una fila por turno; por ejemplo: L-V, 8:00, 14:00 y 20 minutos. Las filas de un servicio sustituyen todos sus turnos. Los demás servicios no cambian.
web-import-stock-hint = La plantilla trae el catálogo, empezando por lo que tiene la farmacia. Anota los envases, incluidos los apartados, y borra las filas que no cuentes. También puedes subir el archivo de tu sistema de farmacia.
web-import-step-template = ¿Aún no lo tienes? Llena la plantilla
web-import-step-upload = Sube el archivo
web-import-upload-hint = Nada cambia hasta que revises y confirmes.
web-import-institution = Institución
web-import-download = Descargar la plantilla
web-import-preview = Revisar los cambios
web-import-preview-title = Revisa antes de importar
web-import-summary =
    { $count ->
        [one] { $count } cambio
       *[other] { $count } cambios
    }; { $unchanged ->
        [one] { $unchanged } queda igual
       *[other] { $unchanged } quedan igual
    }. Todavía no se aplica nada.
web-import-changes = Cambios
web-import-subject = Qué cambia
web-import-before = Ahora
web-import-after = Después de importar
web-import-first-shown = Solo se muestran los primeros { $max } cambios.
web-import-apply = Confirmar e importar
web-import-applied =
    Se importó la hoja. { $count ->
        [one] Cambió { $count } servicio
       *[other] Cambiaron { $count } servicios
    }.
web-import-interrupted =
    La importación se detuvo después de { $count ->
        [one] { $count } cambio
       *[other] { $count } cambios
    }. Vuelve a subir el archivo para ver los que faltan. Se rechazó { $service }
web-import-absent = No existe
web-import-unconfirmed = Camas sin confirmar
web-import-beds =
    { $beds ->
        [one] { $beds } cama
       *[other] { $beds } camas
    }
web-import-packs =
    { $packs ->
        [one] { $packs } envase
       *[other] { $packs } envases
    }
web-import-no-hours = Sin horario
web-import-may-need-operator =
    Cambian las camas de { $count ->
        [one] { $count } sala
       *[other] { $count } salas
    }. Un aumento grande queda pendiente hasta que lo confirme quien opera cupo.
web-import-stranded =
    { $count ->
        [one] { $count } cita pierde
       *[other] { $count } citas pierden
    } su horario
web-import-stranded-total =
    { $count ->
        [one] { $count } cita pierde su horario. No se cancela: la unidad debe reprogramarla
       *[other] { $count } citas pierden su horario. No se cancelan: la unidad debe reprogramarlas
    } en «Horarios».
web-import-unknown-service = { $service }: la unidad no tiene esa consulta. Usa el nombre de la plantilla o agrégala primero en «Salas y servicios».
web-import-no-facilities = Esa institución no tiene unidades en ese estado. Elige otro estado u otra institución.
web-import-other-facility = Tu cuenta no puede modificar la unidad { $clues }. Quita sus filas.
web-import-closed-facility = La unidad { $clues } está cerrada. Quita sus filas.
web-import-former-code = { $clues } es una CLUES anterior. Escribe { $current } en sus filas.
web-import-too-many-facilities = Son { $count } unidades y una hoja admite hasta { $max }. Repártelas en varios archivos.
web-import-too-many-changes = La hoja cambia más de { $max } servicios. Repártelos en varios archivos.
web-import-service-closed =
    el servicio { $code } está cerrado, así que su fila no se importa; reábrelo si ya opera otra vez
web-import-below-reserved =
    { $name }: el conteo no cubre { $reserved ->
        [one] { $reserved } envase apartado
       *[other] los { $reserved } envases apartados
    }, así que al menos un paciente perderá su apartado. Revisa el conteo.
web-import-appointments = Citas
web-import-appointments-hint = Usa una fila por cita, con fecha, hora y nombre. Agrega el servicio, el médico, la CURP y el teléfono si los tienes. También puedes subir tu propia hoja. Antes publica los horarios. Subirla otra vez no duplica las citas.
web-import-result-title = Resultado de la importación
web-import-row-totals =
    { $rows ->
        [one] { $rows } fila
       *[other] { $rows } filas
    }: { $booked ->
        [one] { $booked } cita nueva
       *[other] { $booked } citas nuevas
    }, { $existing ->
        [one] { $existing } ya existía
       *[other] { $existing } ya existían
    }, { $skipped ->
        [one] { $skipped } omitida
       *[other] { $skipped } omitidas
    } y { $unresolved } por corregir.
web-import-booked =
    { $count ->
        [one] Se importó { $count } cita
       *[other] Se importaron { $count } citas
    }.
web-import-unresolved =
    { $count ->
        [one] { $count } fila queda sin agendar. Corrígela
       *[other] { $count } filas quedan sin agendar. Corrígelas
    } y sube otra vez la hoja completa: las demás no se duplican.
web-import-notify = Enviar confirmación y recordatorios por SMS a estos pacientes
web-import-finish = Terminar
web-import-rows = Filas de la hoja
web-import-row = Fila { $line }
web-import-folio = Folio { $folio }
web-import-first-rows = Solo se muestran { $max } filas. Descarga el resultado para ver todas.
web-import-verdicts-download = Descargar el resultado
web-import-verdicts-file = resultado-citas.csv
web-import-earlier = Importaciones anteriores
web-import-pending =
    { $count ->
        [one] { $count } cita pendiente
       *[other] { $count } citas pendientes
    }
web-import-undo = Deshacer la importación
web-import-undo-question = ¿Deshacer la importación ({ $when })?
web-import-undo-cancels =
    { $count ->
        [one] Se cancela { $count } cita
       *[other] Se cancelan { $count } citas
    }. Después puedes subir la hoja correcta.
web-import-undo-notifies = Los pacientes reciben un aviso de cancelación.
web-import-undo-silent = Los pacientes no reciben ningún mensaje.
web-import-undo-keeps = Se conservan los pacientes registrados y las citas pasadas, movidas o con llegada.
web-import-undone = Se deshizo la importación.
### Imports of services, hours, appointments and stock from a sheet.

web-import-appointments-link = Importar citas

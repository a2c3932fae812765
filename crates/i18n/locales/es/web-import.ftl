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
web-import-appointments-hint = Sube tu agenda tal como la llevas: en una lista, con una hoja por médico o con una columna por médico. cupo pregunta lo que no entienda. Antes publica los horarios. Subirla otra vez no duplica las citas.
web-import-notify = Avisar a los pacientes por SMS
web-import-rows = Filas del archivo
web-import-unresolved =
    { $count ->
        [one] { $count } fila queda sin agendar.
       *[other] { $count } filas quedan sin agendar.
    }
web-import-book =
    { $count ->
        [one] Agendar { $count } cita
       *[other] Agendar { $count } citas
    }
web-import-nothing-booked = Aún no se agenda nada
web-import-other-file = Elegir otro archivo
web-import-outdated = Aún no se agenda nada, porque la lista cambió con tus respuestas o con la hora. Mira cómo quedó y presiona otra vez el botón.
web-import-answer-here = Responde aquí las preguntas que faltan.
web-import-upload-again = Cada fila por corregir dice qué le falta. Después sube otra vez el archivo: las demás no se duplican.
web-import-understood = Así entendimos el archivo
web-import-tabs =
    { $count ->
        [one] { $count } hoja
       *[other] { $count } hojas
    }
web-import-columns =
    { $count ->
        [one] { $count } columna
       *[other] { $count } columnas
    }
web-import-tab-owner = Es la agenda de
web-import-column-role = Se guarda como
web-import-choose = Elige una opción
web-import-apply-answers = Aplicar cambios
web-import-all-answered = No falta ninguna respuesta
web-import-open-questions =
    { $count ->
        [one] Falta { $count } respuesta de { $total }
       *[other] Faltan { $count } de { $total } respuestas
    }
web-import-answers-hint = Valen para todo el archivo. Lo que no respondas queda pendiente.
web-import-affected =
    { $count ->
        [one] { $count } fila.
       *[other] { $count } filas.
    }
web-import-inferred = cupo lo dedujo del resto del archivo y del horario.
web-import-total-all = en el archivo
web-import-total-to-book = por agendar
web-import-total-booked = agendadas
web-import-total-repeated = repetidas
web-import-total-cancelled = canceladas
web-import-total-open = necesitan respuesta
web-import-total-invalid = por corregir
web-import-total-past = ya pasaron
web-import-total-other = no son citas
web-import-line = Fila
web-import-day = Día
web-import-outcome = Resultado
web-import-range = Filas { $first } a { $last } de { $total }
web-import-previous = Ver las anteriores
web-import-next = Ver las siguientes
web-import-booked-row = Agendada
web-import-to-book = Por agendar
web-import-existing = Ya existía
web-import-repeated = Repetida
web-import-cancelled = Cancelada
web-import-past = Ya pasó
web-import-invalid = Por corregir
web-import-other = No es una cita
web-import-missing-answer = Falta la respuesta { $number }
web-import-missing-tab = Falta el médico de la hoja
web-import-missing-column = Falta indicar la columna
web-import-result-title = Resultado de la importación
web-import-booked =
    { $count ->
        [one] Se importó { $count } cita
       *[other] Se importaron { $count } citas
    }.
web-import-finish = Terminar
web-import-folio = Folio { $folio }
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

## The queue of possible duplicates.

web-duplicates-tab = Duplicados
web-duplicates-possible = Por revisar
web-duplicates-title =
    { $count ->
        [one] { $count } posible duplicado
       *[other] { $count } posibles duplicados
    }
web-duplicates-order = Primero quienes tienen cita pronto
web-duplicates-visit-today = Cita hoy
web-duplicates-none = No hay nada por revisar
web-duplicates-none-advice = Para unir otros dos registros, abre la página de uno y elige «Unir con otro registro».
web-duplicates-position = { $position } de { $total }
web-duplicates-later = Decidir después
web-duplicates-reason-twins = Posibles gemelos
web-duplicates-reason-relative = Posible hijo o hija
web-duplicates-reason-namesakes = Mismo nombre, otro nacimiento
web-duplicates-reason-chart = Mismo expediente
web-duplicates-reason-nss = Mismo NSS
web-duplicates-reason-birth-date = Fecha de nacimiento parecida
web-duplicates-reason-reordered = Nombre en otro orden
web-duplicates-reason-shorter = Nombre abreviado
web-duplicates-reason-similar = Nombre parecido
web-duplicates-reason-same = Mismo nombre

## Two records side by side.

web-duplicates-question = ¿Son la misma persona?
web-duplicates-twins = Podrían ser gemelos.
web-duplicates-twins-advice =
    Nacieron el mismo día y comparten parte del nombre, pero algo cambia. Pregunta a la familia antes de unirlos.
web-duplicates-relative = Uno podría ser hijo o hija del otro.
web-duplicates-relative-advice =
    Un recién nacido suele registrarse con el nombre, el teléfono y el expediente de su madre. No los unas sin preguntar.
web-duplicates-namesakes = Podrían ser familiares o tocayos.
web-duplicates-namesakes-advice = Se llaman igual, pero tienen otra fecha de nacimiento. Confírmala antes de unirlos.
web-duplicates-marked = Alguien ya indicó que son personas distintas.
web-duplicates-unlike = No parecen ser la misma persona.
web-duplicates-check-advice = Revisa una identificación antes de unirlos.
web-duplicates-field = Dato
web-duplicates-comparison = Comparación
web-duplicates-record-a = Registro A
web-duplicates-record-b = Registro B
web-duplicates-name = Nombre
web-duplicates-born = Nacimiento
web-duplicates-phone = Teléfono
web-duplicates-coverage = Derechohabiencia
web-duplicates-elsewhere = Otra institución
web-duplicates-has-curp = Registrada
web-duplicates-no-value = Sin dato
web-duplicates-agrees = Coincide
web-duplicates-similar = Parecido
web-duplicates-differs = Difiere
web-duplicates-missing-a = Falta en A
web-duplicates-missing-b = Falta en B
web-duplicates-visits = Consultas
web-duplicates-visit-count =
    { $count ->
        [one] { $count } consulta
       *[other] { $count } consultas
    }
web-duplicates-last-visit = Última: { $time }
web-duplicates-next-visit = Próxima cita
web-duplicates-no-visit = Ninguna
web-duplicates-same = Son la misma persona
web-duplicates-same-effect =
    Queda el registro A, con las citas y los expedientes de ambos. Se puede deshacer durante 30 días.
web-duplicates-two-curps = Tienen CURP distintas. Si una es incorrecta, corrígela primero en los datos de ese paciente.
web-duplicates-different = Son personas distintas
web-duplicates-different-effect = Cada una conserva su registro. No volveremos a preguntar por este par.
web-duplicates-merged = Uniste los dos registros de { $name }.
web-duplicates-kept-apart = Quedaron como personas distintas.
web-duplicates-already-merged = Alguien acaba de unir estos registros. Si son dos personas, deshaz la unión.
web-duplicates-listed-again = El par vuelve a estar por revisar.
web-duplicates-merge-action = Unir con otro registro
web-duplicates-merge-with = Buscar otro registro de { $name }
web-duplicates-other-record = Otro registro
web-duplicates-compare = Comparar

## Undoing a merge.

web-duplicates-merges = Uniones
web-duplicates-no-merges = No hay uniones que se puedan deshacer
web-duplicates-merged-with = Se unió con { $other }
web-duplicates-curp-record = El registro que ya tenía esa CURP
web-duplicates-undo-until = Se puede deshacer hasta el { $day }
web-duplicates-undo = Deshacer la unión
web-duplicates-undo-effect =
    Cada registro recupera lo que tenía, así que se pierden las correcciones posteriores, como un NSS nuevo. Terminan los
    consentimientos y representantes que se registraron después, y dejan de servir los enlaces enviados. Si el teléfono
    cambió, se borra de ambos.
web-duplicates-assign = ¿De quién es lo que se registró después?
web-duplicates-later-booking = Folio { $number }
web-duplicates-later-referral = Referencia { $number }
web-duplicates-later-study = Estudio { $number }
web-duplicates-later-line = Receta { $folio }
web-duplicates-later-wait = Lista de espera
web-duplicates-later-document = Documento
web-duplicates-later-curp = La CURP que se agregó
web-duplicates-undone = La unión se deshizo.
web-duplicates-undone-advice =
    Confirma el teléfono de cada paciente. Si son dos personas, indícalo en «Por revisar».

## Requests that await a second person.

web-duplicates-requests = Por confirmar
web-duplicates-no-requests = No hay solicitudes por confirmar
web-duplicates-requests-waiting =
    { $count ->
        [one] { $count } cambio de CURP o unión de registros espera tu confirmación.
       *[other] { $count } cambios de CURP o uniones de registros esperan tu confirmación.
    }
web-duplicates-review = Revisar
web-duplicates-requests-advice =
    Antes de confirmar, revisa la identificación del paciente, o llama a la unidad para que te la lean.
web-duplicates-request-sent = Falta que otra persona confirme el cambio de CURP o la unión.
web-duplicates-request-sent-advice =
    La solicitud estará 7 días en «Por confirmar», para tus colegas y para las mesas de referencia de tu institución en
    el estado.
web-duplicates-request-add = Agregar su CURP. Si ya tiene un registro, los dos se unirán
web-duplicates-request-replace = Cambiar una CURP equivocada
web-duplicates-request-remove = Quitar una CURP equivocada
web-duplicates-request-merge = Unir con { $other }
web-duplicates-requested-by = Lo pidió { $author }; vence el { $day }
web-duplicates-confirm = Confirmar
web-duplicates-read-curp = CURP, tal como aparece en su identificación
web-duplicates-decline = Descartar
web-duplicates-needs-another = Debe confirmarla otra persona
web-duplicates-request-confirmed = El cambio quedó hecho.
web-duplicates-request-declined = La solicitud se descartó.

regulation-reason-not-regulator = esa cuenta no regula los casos de ese estado
regulation-reason-not-regulator-hint = entra con una cuenta de mesa de su centro regulador, con el puesto de regulador
regulation-reason-case-taken = alguien más acaba de tomar, entregar o soltar el caso
regulation-reason-case-taken-hint = revisa quién lo tiene antes de intentarlo de nuevo
regulation-reason-unknown-link = el enlace está incompleto o se anuló, o el traslado ya terminó
regulation-reason-unknown-link-hint = abre el enlace del mensaje más reciente, o llama a la unidad que envía al paciente
regulation-bound-on-call-phones = un máximo de 20 teléfonos de guardia
regulation-bound-shift-notes = un máximo de 12 notas de turno; quita una antes de agregar otra
regulation-problem-state = un estado se escribe con las dos primeras letras de sus CLUES, como PL
regulation-problem-number = debe ser un celular de diez dígitos, o llevar + y la clave del país
regulation-problem-no-texts = este sistema no tiene un proveedor de SMS; deja vacío el número y muestra el código QR
regulation-problem-ward = elige un servicio con camas de esta misma unidad
regulation-problem-origin-result = en una llamada al origen solo se anota si contestó
regulation-problem-colleague = el caso solo se entrega a un regulador de tu mismo centro
regulation-problem-revoke = para anular el enlace, deja vacíos la ambulancia y el número
regulation-text-hospital = Destino: { $hospital }.
regulation-text-confirm = Confirma: { $link }
regulation-text-take = Toma el caso: { $link }
regulation-text-crew-open = Datos y avisos: { $link }
regulation-text-crew-confirm = Confirmen: { $link }
regulation-text-red = rojo
regulation-text-orange = naranja
regulation-text-yellow = amarillo
regulation-text-green = verde
regulation-text-blue = azul
regulation-job = regulador
regulation-event-centre-enabled = centro regulador designado
regulation-event-centre-disabled = centro regulador retirado
regulation-event-shift-notes = notas de turno modificadas
regulation-event-on-call = teléfonos de guardia modificados
regulation-event-taken = un regulador tomó el caso
regulation-event-handed-over = caso entregado a otro regulador
regulation-event-released = el regulador soltó el caso
regulation-event-call = llamada
regulation-event-text = SMS
regulation-event-link-issued = enlace para la ambulancia creado
regulation-event-link-revoked = enlace para la ambulancia anulado
regulation-event-crew-confirmed = la ambulancia confirmó el nuevo destino
regulation-event-crew-delayed = la ambulancia avisó de un retraso
regulation-event-at-door = la ambulancia está en la puerta
regulation-event-not-at-door = la ambulancia corrigió: aún no llega
regulation-party-origin = al origen
regulation-party-destination = al destino
regulation-party-crew = a la ambulancia
regulation-result-no-answer = no contestó
regulation-result-spoke = contestó, sin decisión
regulation-result-confirmed = confirmó
regulation-result-unable = dijo que no puede
regulation-kind-on-call = al teléfono de guardia
regulation-kind-regulator = al centro regulador
regulation-kind-crew-link = con el enlace de la ambulancia
regulation-kind-crew-redirect = con el nuevo destino
regulation-kind-crew-no-bed = de que no hay cama
regulation-kind-crew-called-off = de traslado cancelado
regulation-status-sending = enviándose
regulation-status-accepted = enviado
regulation-status-delivered = entregado
regulation-status-failed = no llegó
regulation-status-unknown = no se sabe si salió
regulation-unspecified = sin especificar
regulation-centre-enabled = { $clues } regula las urgencias de su estado. Sus cuentas de mesa con el puesto de regulador ven todos los casos.
regulation-centre-disabled = { $clues } ya no es un centro regulador.
regulation-text-crew-call = Llamen antes de seguir: { $link }
regulation-kind-crew-in-doubt = de destino en duda
regulation-kind-crew-resumed = de que el traslado sigue
regulation-kind-stand-down = de que el paciente ya no va
regulation-text-referrals = { $count ->
        [one] referencia { $numbers }
       *[other] referencias { $numbers }
    }
regulation-text-more-referrals = { $more ->
        [one] referencias { $numbers } y otra
       *[other] referencias { $numbers } y otras { $more }
    }
regulation-text-incoming = { $count ->
        [one] Llega paciente { $triage }.
       *[other] Llegan { $count } pacientes; el más grave, { $triage }.
    }
regulation-text-unanswered = { $count ->
        [one] Paciente { $triage } SIN RESPUESTA del hospital.
       *[other] { $count } pacientes SIN RESPUESTA del hospital; el más grave, { $triage }.
    }
regulation-text-without-bed = { $count ->
        [one] Paciente { $triage } SIN CAMA.
       *[other] { $count } pacientes SIN CAMA; el más grave, { $triage }.
    }
regulation-text-not-going-to = { $count ->
        [one] El paciente YA NO va a { $hospital }.
       *[other] Estos { $count } pacientes YA NO van a { $hospital }.
    }
regulation-text-not-coming = { $count ->
        [one] El paciente YA NO viene.
       *[other] Estos { $count } pacientes YA NO vienen.
    }
regulation-text-crew-assigned = Traslado asignado.
regulation-text-crew-new-destination = CAMBIO DE DESTINO.
regulation-text-crew-lost-bed = El paciente se quedó SIN CAMA.
regulation-text-crew-cancelled = El traslado se CANCELA.
regulation-text-crew-doubt = El hospital QUIZÁ NO LOS RECIBA.
regulation-text-crew-goes-ahead = El traslado SIGUE EN PIE.
regulation-text-reply = Responde SI { $number } o abre { $link }
regulation-text-check = Revisa: { $link }
regulation-reply-acknowledged = Gracias. Quedó registrado tu enterado: { $referrals }.
regulation-reply-pending = Falta tu enterado: { $referrals }. Responde SI { $number } o abre el enlace del mensaje más reciente.
regulation-reply-nothing-pending = No se registró nada: este teléfono no tiene pacientes pendientes de enterado. Consulta el estado en el enlace del mensaje.
regulation-reply-failed = No se registró tu enterado porque algo cambió. Espera el mensaje nuevo o abre su enlace.
regulation-kind-sender = a la unidad que envía
regulation-event-not-departed = la ambulancia corrigió: aún no sale
regulation-journey-not-left = sin salir
regulation-journey-on-the-way = en camino
regulation-journey-at-door = en la puerta
regulation-journey-received = recibido

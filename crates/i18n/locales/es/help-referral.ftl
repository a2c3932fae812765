### Help of `cupo referral`.

help-referral-referral-number = Número de la referencia

help-referral-about = Referencias, de la solicitud a la contrarreferencia
help-referral-acknowledge = Registra que el servicio está enterado de un paciente urgente
help-referral-acknowledge-ward = Falla si el paciente ya va a otro servicio
help-referral-acknowledge-by-telephone = Como unidad que envía, después de hablar con el servicio

help-referral-request = Solicita un lugar para un paciente
help-referral-triage = Asigna el nivel de triage
help-referral-suggest = Muestra el nivel que sugieren las reglas de triage
help-referral-findings-sample = Muestra un archivo de ejemplo con hallazgos del triage
help-referral-show = Muestra una referencia y sus ofertas
help-referral-sheet = Genera la hoja de traslado para imprimir (PDF)
help-referral-sheet-note = Nota de traslado, en TOML; - para stdin. Sin ella, la parte clínica queda en blanco
help-referral-list = Lista las referencias abiertas
help-referral-answer = Acepta o rechaza una oferta para recibir a un paciente referido
help-referral-advance = Registra el avance del traslado
help-referral-advance-to = La etapa alcanzada
help-referral-advance-expected = Hora estimada de llegada, en hora local del destino: 14:30 o 2027-01-13 9:00
help-referral-redirect = Reserva otro servicio para el paciente y libera la cama actual
help-referral-redirect-ward = El nuevo servicio, que puede ser de la unidad que refiere
help-referral-set-pathway = Corrige el código de emergencia o la hora desde la que corre su límite
help-referral-set-pathway-time = El diagnóstico, o el primer síntoma si la regla tiene within_onset
help-referral-close = Cierra una referencia que ya no se necesita
help-referral-undo-death = Anula la defunción que cerró una referencia y recupera lo que se canceló
help-referral-undo-death-mistake = Por qué se registró la defunción por error
help-referral-close-reason = El motivo
help-referral-return = Agenda la contrarreferencia, o registra por qué no la hay
help-referral-return-places = Lugares en la unidad de origen, en orden de preferencia
help-referral-return-reason = Motivo por el que no se agenda la cita de contrarreferencia
help-referral-offers = Lista las ofertas que una unidad médica debe responder
help-referral-returns = Lista las contrarreferencias pendientes
help-referral-returns-by = CLUES de la unidad que debe contrarreferir
help-referral-request-known-at = CLUES de la unidad que ya atiende a la persona [predeterminado: la de origen]
help-referral-request-ward = En una urgencia, el servicio que se reserva si aún tiene cama [predeterminado: el más cercano de otra unidad]
help-referral-request-another = Refiere al paciente aunque tu unidad ya le haya reservado una cama adecuada
help-referral-list-asked = CLUES de la unidad que recibió la oferta o al paciente
help-referral-list-unacknowledged = Solo las urgencias que el servicio no ha confirmado de enterado
help-referral-list-stage = Solo en esta etapa
help-referral-list-escalated = Solo las referencias que excedieron su plazo o tienen una alerta
help-referral-list-without-people = Omite la identidad de los pacientes
help-referral-offer-reply-offer = Número de la oferta
help-referral-offer-reply-accept = Acepta la oferta
help-referral-offer-reply-refuse = Rechaza la oferta, con el motivo: no-bed, no-staff…

### Help of `cupo referral`.

help-referral-number = Número de la referencia

help-referral-about = Referencias, de la solicitud a la contrarreferencia

help-referral-request = Solicita un lugar para un paciente
help-referral-triage = Asigna el nivel de triage
help-referral-suggest = Muestra el nivel que sugieren las reglas de triage
help-referral-findings-sample = Escribe un ejemplo de hallazgos
help-referral-show = Muestra una referencia y sus ofertas
help-referral-sheet = Escribe la hoja de traslado para imprimir (PDF)
help-referral-sheet-note = Nota de traslado, en TOML; - para stdin. Sin ella, la parte clínica queda en blanco
help-referral-list = Lista las referencias abiertas
help-referral-answer = Responde una oferta
help-referral-advance = Registra el avance del traslado
help-referral-advance-to = La etapa que alcanzó
help-referral-advance-expected = Hora prevista de llegada, en la hora de allá: 14:30, o 2027-01-13 9:00
help-referral-close = Cierra una referencia que ya no se necesita
help-referral-close-reason = Por qué
help-referral-return = Agenda la contrarreferencia, o registra por qué no la hay
help-referral-return-places = Lugares en la unidad de origen, en orden de preferencia
help-referral-return-reason = Por qué no hay cita
help-referral-offers = Lista las ofertas que un establecimiento debe responder
help-referral-returns = Lista las contrarreferencias pendientes
help-referral-returns-by = CLUES de la unidad que debe contrarreferir
help-referral-request-known-at = CLUES de la unidad que ya atiende a la persona [si falta: la de origen]
help-referral-list-asked = CLUES de la unidad que recibió la oferta o al paciente
help-referral-list-stage = Solo en esta etapa
help-referral-list-escalated = Solo las que agotaron su tiempo
help-referral-list-without-people = Sin decir de quién son
help-referral-offer-reply-offer = Número de la oferta
help-referral-offer-reply-accept = Acepta
help-referral-offer-reply-refuse = Rechaza, con la razón: no-bed, no-staff…

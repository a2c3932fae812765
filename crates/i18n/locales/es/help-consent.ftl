### Help of `cupo consent`.

help-consent-grant = Registra el consentimiento de una persona
help-consent-revoke = Registra que una persona retira su consentimiento, de inmediato
help-consent-revoke-id = Número del consentimiento
help-consent-revoke-bookings = Qué pasa con las reservas que dependen de él [si falta: se pregunta]
help-consent-list = Lista consentimientos, preguntas, reservas por decidir y órdenes judiciales
help-consent-answer = Registra la respuesta de una persona a quien se le preguntó
help-consent-answer-id = Número de la pregunta
help-consent-decide = Registra qué decide la persona sobre una reserva sin fundamento
help-consent-decide-disposal = Qué pasa con ella
help-consent-answer-yes-until = Sí, hasta este día u hora (de la Ciudad de México, o RFC 3339)
help-consent-answer-no = No; el lugar se libera
help-consent-scope-purposes = Para qué, separados por comas: availability, booking, teleconsultation, referral-documents, prescription
help-consent-scope-institutions = En qué instituciones, separadas por comas [si falta: en todas]
help-consent-scope-from = Desde este día u hora [si falta: ahora]
help-consent-scope-until = Hasta este día u hora (de la Ciudad de México, o RFC 3339)
help-consent-given-channel = Medio: app, counter, kiosk, telephone o paper
help-consent-given-witness = Número del testigo; necesario si la persona no usa su credencial
help-consent-presented-credential = Archivo con el código escaneado de la credencial; - para stdin. Sin él, el consentimiento es una declaración del personal

help-consent-review-show = Muestra un consentimiento y su evidencia
help-consent-review-countersign = Refrenda un consentimiento que registró un colega
help-consent-review-dispute = Reporta que la persona no dio un consentimiento: lo retira y avisa a auditoría
help-consent-dispute-bookings = Qué pasa con las reservas que dependen de él [si falta: se pregunta]
help-consent-review-disputes = Lista los consentimientos no reconocidos que esperan a auditoría
help-consent-review-close-dispute = Cierra el reporte de un consentimiento no reconocido
help-consent-numbered-id = Número del consentimiento

help-consent-about = Consentimiento de las personas

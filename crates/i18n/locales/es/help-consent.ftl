### Help of `cupo consent`.

help-consent-grant = Registra el consentimiento de una persona
help-consent-revoke = Registra que una persona revoca su consentimiento, con efecto inmediato
help-consent-revoke-id = Número del consentimiento
help-consent-revoke-bookings = Qué hacer con las reservas que dependen de él [predeterminado: preguntar a la persona]
help-consent-list = Lista consentimientos, solicitudes de consentimiento, reservas por decidir y órdenes judiciales
help-consent-answer = Registra la respuesta de una persona a una solicitud de consentimiento
help-consent-answer-id = Número de la solicitud de consentimiento
help-consent-decide = Registra la decisión de la persona sobre una reserva que quedó sin fundamento legal
help-consent-decide-disposal = Conservar o liberar la reserva
help-consent-answer-yes-until = Sí, hasta esta fecha u hora (hora de la Ciudad de México, o RFC 3339)
help-consent-answer-no = No; el lugar se libera
help-consent-scope-purposes = Finalidades, separadas por comas: availability, booking, teleconsultation, referral-documents, prescription
help-consent-scope-institutions = Instituciones, separadas por comas [predeterminado: todas]
help-consent-scope-from = Desde esta fecha u hora [predeterminado: ahora]
help-consent-scope-until = Hasta esta fecha u hora (hora de la Ciudad de México, o RFC 3339)
help-consent-given-channel = Medio: app, counter, kiosk, telephone o paper
help-consent-given-witness = Número del testigo; necesario si la persona no usa su credencial
help-consent-presented-credential = Archivo con el código escaneado de la credencial; - para stdin. Sin él, el consentimiento es una declaración del personal

help-consent-review-show = Muestra un consentimiento y su evidencia
help-consent-review-countersign = Da la segunda firma a un consentimiento que registró un colega
help-consent-review-dispute = Reporta que la persona no dio un consentimiento: lo revoca y avisa a auditoría
help-consent-dispute-bookings = Qué hacer con las reservas que dependen de él [predeterminado: preguntar a la persona]
help-consent-review-disputes = Lista los consentimientos no reconocidos pendientes de auditoría
help-consent-review-close-dispute = Cierra el reporte de un consentimiento no reconocido
help-consent-numbered-id = Número del consentimiento

help-consent-about = Consentimientos de los pacientes

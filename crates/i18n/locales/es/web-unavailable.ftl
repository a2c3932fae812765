## The parts of a page that could not be read.

web-unavailable-title = Por ahora no se pudo consultar: { $parts }.
web-unavailable-advice =
    Puede haber información o pendientes que esta página no muestra. Actualízala en unos segundos.
web-unavailable-tab = Información incompleta

## Each of these is an entry of the list in web-unavailable-title.

web-unavailable-worklists = los pendientes de la mesa
web-unavailable-referrals = las referencias del paciente
web-unavailable-details = los datos del paciente
web-unavailable-visits = las citas del paciente
web-unavailable-identity-requests = las solicitudes por confirmar
web-unavailable-patients = los nombres y resúmenes de los pacientes
web-unavailable-staff = los nombres del personal
web-unavailable-bookings = las citas y reservaciones del paciente
web-unavailable-booking = el estado de la reservación
web-unavailable-facility = los datos de la unidad
web-unavailable-results = los resultados de estudios
web-unavailable-medicines = los medicamentos pendientes
web-unavailable-recovery = los pendientes tras la restauración
web-unavailable-treatment = el tratamiento que requiere el paciente
web-unavailable-beds = las camas disponibles
web-unavailable-shortages = los faltantes de medicamentos
web-unavailable-history = el historial
web-unavailable-follow-ups = las contrarreferencias pendientes
web-unavailable-corrections = los resultados corregidos
web-unavailable-incident = los datos del incidente
web-unavailable-messages = los mensajes enviados a los pacientes
web-unavailable-requests = las solicitudes por responder
web-unavailable-conflicts = los registros sin internet por revisar
web-unavailable-devices = los equipos sin internet
web-unavailable-notes = las notas y archivos de los pacientes
web-unavailable-ended = las citas atendidas
web-unavailable-accesses = el registro de accesos

### Printed documents.

document-available-beds = Camas disponibles
document-data = Fecha de corte
document-revision = revisión
document-wards-free-beds = servicios con camas libres
document-full = llenos
document-not-reporting = sin reporte
document-red-orange = Triage rojo y naranja: envía al paciente a la unidad más cercana que pueda atenderlo, de cualquier institución (LGS, art. 55); avisa por teléfono antes de salir, no hace falta que acepte. Los demás: llama y confirma antes de enviar al paciente. Esta hoja pierde vigencia: lo que vale es la respuesta de la unidad receptora. Un asterisco indica un reporte antiguo.
document-no-available-beds = No hay camas disponibles.
document-patients-sent-phone = Traslados acordados por teléfono: captúralos en cupo en cuanto vuelva la red
document-free = Libres
document-facility = Unidad médica
document-telephone = Teléfono
document-institution = Institución
document-level = Nivel
document-for = Para
document-last-report = Último reporte
document-time = Hora
document-colour = Color
document-age-sex = Edad y sexo
document-clues = De (CLUES)
document-clues-ward = A (CLUES y servicio)
document-accepted = Aceptó
document-legal-basis = Fundamento
document-entered = Folio al capturarlo
document-all-hospitals = Todos los hospitales, con o sin camas libres
document-patient-identifier = CURP, expediente o pulsera

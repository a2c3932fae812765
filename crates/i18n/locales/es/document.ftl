### Printed documents.

document-beds-room = Camas con lugar
document-read = Leído
document-revision = revisión
document-wards-room = servicios con lugar
document-without = sin lugar
document-nothing-known = sin noticias
document-red-orange = Rojo y naranja: al establecimiento más cercano que pueda atender, de cualquier institución (LGS, art. 55); avísale por teléfono antes de salir, no hace falta que acepte. Los demás: llama y pregunta antes de mandar a nadie. Esta hoja envejece: lo que vale es lo que responde quien recibe. Con asterisco: hace mucho que no reporta.
document-no-bed-room = No hay ninguna cama con lugar.
document-sent-telephone = Pacientes enviados por teléfono: captúralos en cuanto vuelva la red
document-free = Libres
document-facility = Establecimiento
document-telephone = Teléfono
document-institution = Institución
document-level = Nivel
document-for = Para
document-reported = Reportó
document-time = Hora
document-colour = Color
document-age-sex = Edad y sexo
document-clues = De (CLUES)
document-clues-ward = A (CLUES y servicio)
document-accepted = Quién aceptó
document-right = Fundamento
document-entered = Capturado

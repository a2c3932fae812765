conformance-help = Prueba el cliente propio de un hospital en un clúster local
conformance-help-wait = Cuánto puede tardar el cliente en reportar tras cada paso (por omisión: 30s)
conformance-help-command = El comando del cliente, después de --, en el que se sustituyen {"{url}"}, {"{ward}"} y {"{token_file}"}

conformance-intro = El cliente debe reportar { $ward } tras cada cambio en sus reservas. Las camas del servicio ({ $beds }) están todas vacías.
conformance-ok = bien    { $step }
conformance-failed = FALLÓ   { $step }
conformance-passed = El cliente no perdió ninguna reserva ni contó dos veces ninguna cama.

conformance-step-start = El cliente arranca y ya hay una cama reservada
conformance-step-book = Se reserva una cama
conformance-step-hold = Se aparta una cama
conformance-step-confirm = El apartado se convierte en reserva
conformance-step-cancel = Se cancela una reserva
conformance-step-undo-cancellation = Se deshace la cancelación (KIND_CORRECTED) y se reserva otra cama
conformance-step-book-while-cut = Se reserva una cama mientras el enlace está cortado
conformance-step-cancel-while-cut = Se cancela una reserva mientras el enlace está cortado, y luego llega otra
conformance-step-lose-report = Se reserva una cama y el enlace falla antes de que llegue el reporte del cliente
conformance-step-kill-leader = Se detiene de golpe al líder y se reserva una cama
conformance-step-restart-client = Se detiene de golpe al cliente y se reserva una cama antes de que reinicie

conformance-exited = El cliente terminó ({ $status }). Debe seguir en ejecución y reconectarse tras cualquier falla.
conformance-no-report = El clúster no ha aceptado ningún reporte del cliente. Revisa su dirección y su token, y registra el motivo de cada resultado. Un reporte necesita el valor incarnation de «opened» y un sequence mayor que 0.
conformance-other-beds = Las camas del cliente suman { $beds }. Configúralo con { $expected }, todas vacías.
conformance-offered-again = El cliente perdió una reserva, así que cupo ofrece una cama que ya está asignada. Reservas que incluye su reporte: { $included }. Camas que descuenta de «available»: { $taken }. Por cada reserva hasta accounted_through, separa una cama o anota su número en exceptions.
conformance-lost-booking = El cliente perdió { $name } o no la reportó. Su número en el servicio es { $number }, pero el último reporte aceptado tiene accounted_through = { $through }. Lee la lista «live», reanuda solo desde una revisión que el cliente ya procesó y vuelve a reportar tras cada reconexión, con un sequence mayor que el de «opened».
conformance-counted-twice = El cliente contó dos veces una cama, así que cupo oculta una cama libre. Camas que su reporte descuenta de «available»: { $taken }. Reservas que incluye: { $included }. cupo descuenta las demás reservas por su cuenta, así que aumenta accounted_through cuando separes una cama. Un apartado conserva su cama y su número al convertirse en reserva.
conformance-missed-cancellation = El cliente aún guarda una cama para { $name }, que se canceló, así que cupo oculta una cama libre. Libera la cama al recibir KIND_ENDED, o cuando la reserva falte en una lista «live» completa. Después envía un reporte o un acknowledgement.

conformance-not-started = no se puede iniciar { $program }
conformance-not-started-hint = después de --, indica el programa del cliente y sus argumentos como palabras separadas

### Output of `cupo demo`.

demo-booking-lost = bookings/{ $id } se confirmó, pero no existe
demo-booking-at-other-place = bookings/{ $id } está en un lugar distinto del confirmado
demo-request-booked-twice = una sola solicitud creó varias reservas: { $ids }
demo-rejected-request-booked = bookings/{ $id } proviene de una solicitud rechazada
demo-cancelled-booking-active = bookings/{ $id } se canceló, pero sigue vigente
demo-booking-granted-twice = bookings/{ $id } se asignó a dos solicitudes
demo-place-overbooked = { $place } tiene { $live } apartados o reservas y su capacidad es de { $room }

demo-data-kept = los datos se conservan en el directorio que contiene { $kept }
demo-facilities-beds-slots-open =
    { $facilities } unidades médicas, { $beds } camas, { $slots } citas.

    Abre http://{ $pages }/

    O en otra terminal:
    { $commands }  kill -9 PID   # { $pids }
    También se puede iniciar sesión: desk, ward, citizen, operator, auditor.
    { $logins }
demo-hl7-hospital = { $facility } recibe sus datos por HL7 en { $address }. Para ver sus camas, entra a hospitalización con { $token }
demo-killing-leader = deteniendo al líder (nodo { $leader }) con kill -9
demo-check-totals = { $asked } solicitudes, { $booked } reservas confirmadas y vigentes, { $unknown } sin respuesta, { $kills } caídas del líder: { $broken_count } inconsistencias

demo-cannot-continue = la demostración no puede continuar
demo-check-logs = revisa los archivos node-N.log del directorio de la demostración (--data DIR --keep los conserva)
demo-directory-in-use = otra demostración está usando el directorio (pid { $process }); no se modificó nada
demo-orphaned-servers = los servidores de una demostración interrumpida siguen usando el directorio; no se modificó nada
demo-directory-in-use-remedy = detén la otra demostración (kill { $process }) o usa otro directorio con --data
demo-orphaned-servers-remedy = detén esos servidores (pgrep -f { $directory } los muestra) o usa otro directorio con --data
demo-directory-use = { $directory } está en uso

demo-none = ninguno
demo-status-line = líder { $leader } · revisión { $revision } · { $booked } reservas/s ({ $total }) · p50 { $p50 } · p99 { $p99 } · { $reported } reportes/s · { $free } camas libres
demo-leader = líder
demo-revision = revisión
demo-bookings = reservas/s
demo-created = creadas
demo-no-capacity = sin lugar
demo-no-response = sin respuesta
demo-node-exited = el nodo { $node } se detuvo ({ $how }); reiniciándolo
demo-node-restarted = el nodo { $node } se reinició, pid { $process }
demo-node-start-failed = no se pudo iniciar el nodo { $node }: { $why }
demo-reports = reportes/s
demo-beds-free = camas libres

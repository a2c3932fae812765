### Output of `cupo demo`.

demo-bookings-acknowledged-not = bookings/{ $id } se confirmó, pero no existe
demo-bookings-another-place = bookings/{ $id } está en un lugar distinto del confirmado
demo-request-made-several = una sola solicitud creó varias reservas: { $ids }
demo-bookings-came-request = bookings/{ $id } proviene de una solicitud rechazada
demo-bookings-cancelled-lives = bookings/{ $id } se canceló, pero sigue vigente
demo-bookings-answer-two = bookings/{ $id } se asignó a dos solicitudes
demo-commitments-room = { $place } tiene { $live } apartados o reservas y su capacidad es de { $room }

demo-data-stay-beside = los datos se conservan en el directorio de { $kept }
demo-facilities-beds-slots-open =
    { $facilities } unidades médicas, { $beds } camas, { $slots } citas.

    Abre http://{ $pages }/

    O en otra terminal:
    { $commands }  kill -9 PID   # { $pids }
    También se puede iniciar sesión: desk, ward, citizen, operator, auditor.
    { $logins }
demo-kill-9-leader-node = deteniendo al líder (nodo { $leader }) con kill -9
demo-requests-bookings-acknowledged = { $asked } solicitudes, { $booked } reservas confirmadas y vigentes, { $unknown } sin respuesta, { $kills } caídas del líder: { $broken_count } inconsistencias

demo-demo-cannot-go = la demostración no puede continuar
demo-look-files-node-n = revisa los archivos node-N.log de su directorio (--data DIR --keep los conserva)
demo-another-demo-uses-pid = lo está usando otra demostración (pid { $process }); no se modificó nada
demo-servers-demo-killed-still = lo siguen usando los servidores de una demostración interrumpida; no se modificó nada
demo-end-kill-use-another = detenla (kill { $process }) o usa otro directorio con --data
demo-end-pgrep-f-shows = detenlos (pgrep -f { $directory } los muestra) o usa otro directorio con --data
demo-directory-use = { $directory } está en uso

demo-none = ninguno
demo-leader-revision-bookings = líder { $leader } · revisión { $revision } · { $booked } reservas/s ({ $total }) · p50 { $p50 } · p99 { $p99 } · { $reported } reportes/s · { $free } camas libres
demo-leader = líder
demo-revision = revisión
demo-bookings = reservas/s
demo-made = creadas
demo-no-room = sin lugar
demo-no-answer = sin respuesta
demo-node-ended = el nodo { $node } se detuvo ({ $how }); reiniciándolo
demo-node-started-again-pid = el nodo { $node } se reinició, pid { $process }
demo-node-not-start = no se pudo iniciar el nodo { $node }: { $why }
demo-reports = reportes/s
demo-beds-free = camas libres

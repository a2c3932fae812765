### Output of `cupo demo`.

demo-bookings-acknowledged-not = bookings/{ $id } fue confirmada y no está
demo-bookings-another-place = bookings/{ $id } está en otro lugar que el confirmado
demo-request-made-several = una sola solicitud hizo varias reservas: { $ids }
demo-bookings-came-request = bookings/{ $id } viene de una solicitud rechazada
demo-bookings-cancelled-lives = bookings/{ $id } fue cancelada y sigue viva
demo-bookings-answer-two = bookings/{ $id } fue la respuesta a dos solicitudes
demo-commitments-room = { $place } tiene { $live } compromisos y lugar para { $room }

demo-data-stay-beside = los datos quedan junto a { $kept }
demo-facilities-beds-slots-open =
    { $facilities } establecimientos, { $beds } camas, { $slots } citas.

    Abre http://{ $pages }/

    O en otra terminal:
    { $commands }  kill -9 PID   # { $pids }
    También se puede iniciar sesión: desk, ward, citizen, operator, auditor.
    { $logins }
demo-kill-9-leader-node = kill -9 al líder, nodo { $leader }
demo-requests-bookings-acknowledged = { $asked } solicitudes, { $booked } reservas confirmadas y vigentes, { $unknown } sin respuesta, { $kills } caídas del líder: { $broken_count } promesas rotas

demo-demo-cannot-go = la demostración no puede seguir
demo-look-files-node-n = mira los archivos node-N.log de su directorio (--data DIR --keep los conserva)
demo-another-demo-uses-pid = la usa otra demostración, pid { $process }; no cambié nada
demo-servers-demo-killed-still = siguen vivos servidores de una demostración que terminó mal; no cambié nada
demo-end-kill-use-another = termínala (kill { $process }) o usa otro directorio con --data
demo-end-pgrep-f-shows = termínalos (los muestra pgrep -f { $directory }) o usa otro --data
demo-directory-use = { $directory } está en uso

demo-none = ninguno
demo-leader-revision-bookings = líder { $leader } · revisión { $revision } · { $booked } reservas/s ({ $total }) · p50 { $p50 } · p99 { $p99 } · { $reported } reportes/s · { $free } camas libres
demo-leader = líder
demo-revision = revisión
demo-bookings = reservas/s
demo-made = hechas
demo-no-room = sin lugar
demo-no-answer = sin respuesta
demo-node-ended = el nodo { $node } terminó ({ $how }); lo arranco de nuevo
demo-node-started-again-pid = el nodo { $node } arrancó de nuevo, pid { $process }
demo-node-not-start = el nodo { $node } no arranca: { $why }
demo-reports = reportes/s
demo-beds-free = camas libres

### Output of `cupo demo`.

demo-bookings-acknowledged-not = bookings/{ $id } was acknowledged and is not there
demo-bookings-another-place = bookings/{ $id } is in another place than was answered
demo-request-made-several = one request made several bookings: { $ids }
demo-bookings-came-request = bookings/{ $id } came of a request that was refused
demo-bookings-cancelled-lives = bookings/{ $id } was cancelled and lives on
demo-bookings-answer-two = bookings/{ $id } was the answer to two requests
demo-commitments-room = { $place } has { $live } commitments and room for { $room }

demo-data-stay-beside = the data stay beside { $kept }
demo-facilities-beds-slots-open =
    { $facilities } facilities, { $beds } beds, { $slots } slots.

    Open http://{ $pages }/

    Or in another terminal:
    { $commands }  kill -9 PID   # { $pids }
    You can also sign in: desk, ward, citizen, operator, auditor.
    { $logins }
demo-kill-9-leader-node = kill -9 to the leader, node { $leader }
demo-requests-bookings-acknowledged = { $asked } requests, { $booked } bookings acknowledged and live, { $unknown } without an answer, { $kills } deaths: { $broken_count } broken promises

demo-demo-cannot-go = the demo cannot go on
demo-look-files-node-n = look at the files node-N.log of its directory (--data DIR --keep keeps them)
demo-another-demo-uses-pid = another demo uses it, pid { $process }; nothing was changed
demo-servers-demo-killed-still = servers of a demo that was killed still run on it; nothing was changed
demo-end-kill-use-another = end it (kill { $process }) or use another directory with --data
demo-end-pgrep-f-shows = end them (pgrep -f { $directory } shows them) or use another --data
demo-directory-use = { $directory } is in use

demo-none = none
demo-leader-revision-bookings = leader { $leader } · revision { $revision } · { $booked } bookings/s ({ $total }) · p50 { $p50 } · p99 { $p99 } · { $reported } reports/s · { $free } beds free
demo-leader = leader
demo-revision = revision
demo-bookings = bookings/s
demo-made = made
demo-no-room = no room
demo-no-answer = no answer
demo-node-ended = node { $node } ended ({ $how }); starting it again
demo-node-started-again-pid = node { $node } started again, pid { $process }
demo-node-not-start = node { $node } does not start: { $why }
demo-reports = reports/s
demo-beds-free = beds free

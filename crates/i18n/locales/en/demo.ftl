### Output of `cupo demo`.

demo-bookings-acknowledged-not = bookings/{ $id } was acknowledged but is missing
demo-bookings-another-place = bookings/{ $id } is at a different place than was acknowledged
demo-request-made-several = one request created several bookings: { $ids }
demo-bookings-came-request = bookings/{ $id } was created by a rejected request
demo-bookings-cancelled-lives = bookings/{ $id } was cancelled but is still active
demo-bookings-answer-two = bookings/{ $id } was returned for two requests
demo-commitments-room = { $place } has { $live } holds or bookings but a capacity of { $room }

demo-data-stay-beside = the data is kept in the directory of { $kept }
demo-facilities-beds-slots-open =
    { $facilities } facilities, { $beds } beds, { $slots } slots.

    Open http://{ $pages }/

    Or in another terminal:
    { $commands }  kill -9 PID   # { $pids }
    You can also sign in: desk, ward, citizen, operator, auditor.
    { $logins }
demo-kill-9-leader-node = killing the leader (node { $leader }) with kill -9
demo-requests-bookings-acknowledged = { $asked } requests, { $booked } bookings acknowledged and active, { $unknown } without a response, { $kills } leader kills: { $broken_count } violations

demo-demo-cannot-go = the demo cannot continue
demo-look-files-node-n = check the node-N.log files in its directory (--data DIR --keep preserves them)
demo-another-demo-uses-pid = another demo is using it (pid { $process }); nothing was changed
demo-servers-demo-killed-still = servers of a killed demo are still using it; nothing was changed
demo-end-kill-use-another = stop it (kill { $process }) or use another directory with --data
demo-end-pgrep-f-shows = stop them (pgrep -f { $directory } lists them) or use another directory with --data
demo-directory-use = { $directory } is in use

demo-none = none
demo-leader-revision-bookings = leader { $leader } · revision { $revision } · { $booked } bookings/s ({ $total }) · p50 { $p50 } · p99 { $p99 } · { $reported } reports/s · { $free } beds free
demo-leader = leader
demo-revision = revision
demo-bookings = bookings/s
demo-made = created
demo-no-room = no capacity
demo-no-answer = no response
demo-node-ended = node { $node } exited ({ $how }); restarting it
demo-node-started-again-pid = node { $node } restarted, pid { $process }
demo-node-not-start = node { $node } failed to start: { $why }
demo-reports = reports/s
demo-beds-free = beds free

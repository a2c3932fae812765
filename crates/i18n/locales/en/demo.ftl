### Output of `cupo demo`.

demo-booking-lost = bookings/{ $id } was acknowledged but is missing
demo-booking-at-other-place = bookings/{ $id } is at a different place than was acknowledged
demo-request-booked-twice = one request created several bookings: { $ids }
demo-rejected-request-booked = bookings/{ $id } was created by a rejected request
demo-cancelled-booking-active = bookings/{ $id } was cancelled but is still active
demo-booking-granted-twice = bookings/{ $id } was returned for two requests
demo-place-overbooked = { $place } has { $live } holds or bookings but a capacity of { $room }

demo-data-kept = the data is kept in the directory that contains { $kept }
demo-facilities-beds-slots-open =
    { $facilities } facilities, { $beds } beds, { $slots } slots.

    Open http://{ $pages }/

    Or in another terminal:
    { $commands }  kill -9 PID   # { $pids }
    You can also sign in: desk, ward, citizen, operator, auditor.
    { $logins }
demo-hl7-hospital = { $facility } is fed by HL7 at { $address }. To see its beds, sign in to the ward with { $token }
demo-killing-leader = killing the leader (node { $leader }) with kill -9
demo-check-totals = { $asked } requests, { $booked } bookings acknowledged and active, { $unknown } without a response, { $kills } leader kills: { $broken_count } violations

demo-cannot-continue = the demo cannot continue
demo-check-logs = check the node-N.log files in the demo's directory (--data DIR --keep preserves them)
demo-directory-in-use = another demo is using the directory (pid { $process }); nothing was changed
demo-orphaned-servers = servers of a killed demo are still using the directory; nothing was changed
demo-directory-in-use-remedy = stop the other demo (kill { $process }) or use another directory with --data
demo-orphaned-servers-remedy = stop those servers (pgrep -f { $directory } lists them) or use another directory with --data
demo-directory-use = { $directory } is in use

# Shown instead of the leader's number when there is no leader.
demo-none = none
demo-status-line = leader { $leader } · revision { $revision } · { $booked } bookings/s ({ $total }) · p50 { $p50 } · p99 { $p99 } · { $reported } reports/s · { $free } beds free
demo-leader = leader
demo-revision = revision
demo-bookings = bookings/s
# Dashboard label: the number of bookings created.
demo-created = created
# Dashboard label: the number of requests that found no free place.
demo-no-capacity = no capacity
# Dashboard label: the number of requests that got no response.
demo-no-response = no response
demo-node-exited = node { $node } exited ({ $how }); restarting it
demo-node-restarted = node { $node } restarted, pid { $process }
demo-node-start-failed = node { $node } failed to start: { $why }
demo-reports = reports/s
demo-beds-free = beds free

### Help of `cupo bench`.

help-bench-number-facilities = Number of facilities
help-bench-address-listen = Address to listen on
help-bench-run-benchmarks = Run benchmarks
help-bench-main-benchmarks-summary = Run the main benchmarks and print a comparative summary
help-bench-booking-per-call-compared = One booking per call, compared with an echo server
help-bench-many-bookings-per-message = Many bookings per message
help-bench-bed-reports = Bed reports
help-bench-search-per-call = One search per call
help-bench-appointments-publishing = Appointments: publishing schedules, rescheduling, and the 8:00 peak
help-bench-how-many-days-ahead = How many days ahead slots are open
help-bench-bookings-per-second-ten = Bookings per second, with ten searches each
help-bench-referral-per-call-until = One referral per call, until a bed is held and offered
help-bench-verification-per-call = One check of a person's eligibility per call, compared with an echo server
help-bench-bookings-without-checking = Bookings with and without checking the legal basis
help-bench-bookings-without-encryption = Bookings with and without encryption and authentication
help-bench-bookings-without-concurrent = Bookings with and without concurrent checkpoints of a large registry
help-bench-number-people = Number of people
help-bench-time-killing-leader-next = Time from killing the leader to the next booking
help-bench-echo-server = Echo server: responds without doing any work
help-bench-duration-each-measurement = Duration of each measurement
help-bench-cancel-each-booking-later = Cancel each booking later, to keep the number of active bookings constant
help-bench-calls-flight = Calls in flight
help-bench-calls-per-second-whether = Send this many calls per second, without waiting for responses
help-bench-number-streams = Number of streams
help-bench-operations-per-message = Operations per message
help-bench-messages-flight-per-stream = Messages in flight per stream
help-bench-how-often-show-servers = How often to show the servers' disk usage
help-bench-number-times-kill-leader = Number of times to kill the leader
help-bench-production = Bookings as in production: with TLS, a token, a registered person and the consent policy
help-bench-compare = Compare this program with another cupo program, in alternating turns
help-bench-other-program = The other cupo program, such as that of an earlier release
help-bench-overload = Emergency bookings while the leader gets more searches than it can serve
help-bench-overload-factor = The load, as a multiple of what the leader can serve

## The table of results.

bench-column-measurement = measurement
bench-column-per-second = per second
bench-column-median = median (ms)
bench-column-p99 = p99 (ms)
bench-column-failed = failed
bench-column-details = details
bench-progress-starting = starting the servers and loading the sample data
bench-progress-measuring = measuring; last result: { $measurement }

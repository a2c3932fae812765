conformance-help = Test a hospital's own client on a local cluster
conformance-help-wait = How long the client may take to report after each step (default: 30s)
conformance-help-command = The client's command, after --, in which {"{url}"}, {"{ward}"} and {"{token_file}"} are replaced

conformance-intro = The client must report { $ward } after each change to its bookings. The ward's beds ({ $beds }) are all empty.
conformance-ok = ok      { $step }
conformance-failed = FAILED  { $step }
conformance-passed = The client lost no booking and counted no bed twice.

conformance-step-start = The client starts, and a bed is already booked
conformance-step-book = A bed is booked
conformance-step-hold = A bed is held
conformance-step-confirm = The hold becomes a booking
conformance-step-cancel = A booking is cancelled
conformance-step-undo-cancellation = The cancellation is undone (KIND_CORRECTED), and another bed is booked
conformance-step-book-while-cut = A bed is booked while the link is cut
conformance-step-cancel-while-cut = A booking is cancelled while the link is cut, and another follows
conformance-step-lose-report = A bed is booked, and the link fails before the client's report arrives
conformance-step-kill-leader = The leader is killed, and a bed is booked
conformance-step-restart-client = The client is killed, and a bed is booked before it restarts

conformance-exited = The client stopped ({ $status }). It must keep running, and reconnect after any failure.
conformance-no-report = The cluster has accepted no report from the client. Check its address and token, and log the reason in each outcome. A report needs the incarnation from "opened" and a sequence above 0.
conformance-other-beds = The client's beds add up to { $beds }. Configure it with { $expected }, all empty.
conformance-offered-again = The client lost a booking, so cupo offers a bed that is taken. Bookings that its report includes: { $included }. Beds that it leaves out of "available": { $taken }. For each booking up to accounted_through, set a bed aside or list its number in exceptions.
conformance-lost-booking = The client lost { $name }, or did not report it. Its number in the ward is { $number }, but the last accepted report has accounted_through = { $through }. Read the "live" list, resume only from a revision that the client has processed, and report again after each reconnection, with a sequence above the one in "opened".
conformance-counted-twice = The client counted a bed twice, so cupo hides a free bed. Beds that its report leaves out of "available": { $taken }. Bookings that it includes: { $included }. cupo subtracts the other bookings itself, so raise accounted_through when you set a bed aside. A hold keeps its bed and number when it becomes a booking.
conformance-missed-cancellation = The client still keeps a bed for { $name }, which was cancelled, so cupo hides a free bed. Free the bed on KIND_ENDED, or when a complete "live" list lacks the booking. Then send a report or an acknowledgement.

conformance-not-started = cannot start { $program }
conformance-not-started-hint = after --, give the client's program and its arguments as separate words

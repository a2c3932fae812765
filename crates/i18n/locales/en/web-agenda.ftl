### Web UI: reception's agenda.

web-agenda-title = Agenda
web-agenda-view = View
web-agenda-list = List
web-agenda-grid = Appointments by practitioner
web-agenda-time = Time
web-agenda-now = Now
web-agenda-with = With
web-agenda-length = Length
web-agenda-free = Free
web-agenda-booking = Booking
web-agenda-reserved = Reserved
web-agenda-cancelled = Appointment cancelled
web-agenda-held-for-referral = Held for a referral
web-agenda-answer-referral = Answer the referral
web-agenda-silent = No SMS
web-agenda-waiting = { $count } in the waiting room
web-agenda-waiting-for = Waiting, { $age }
web-agenda-walk-in-for = Walk-in, { $age }
web-agenda-overdue =
    { $count ->
        [one] { $count } earlier visit
       *[other] { $count } earlier visits
    } still open
web-agenda-empty = This day has no appointments or free slots.
web-agenda-other-columns = Show the other practitioners
web-agenda-filter = Go to a date or filter
web-agenda-show-all = Show all
web-agenda-next-free = Next day with a free slot
web-agenda-no-free-day = No later day has a free slot. Try another practitioner, or put the patient on the waiting list.
web-agenda-find = Find appointment
web-agenda-found = Search results
web-agenda-no-visit = There is no pending appointment at this facility.

web-agenda-new-visit = New appointment
web-agenda-choose-slot = Choose a free slot for { $name }.
web-agenda-note = Details of the reason
web-agenda-send-message = Send the appointment by SMS
web-agenda-confirm = Confirm appointment
web-agenda-booked = Booked: { $name }, { $when }. Number { $id }.
web-agenda-slot-gone = That slot no longer exists. Choose another in the agenda.
web-agenda-slot-full = This slot is taken. Choose an option
web-agenda-overbook = Overbook it
web-agenda-overbook-here = Overbook this slot
web-agenda-overbook-reason = Overbooked at reception
web-agenda-second-visit = The patient already has a visit in this service: { $when } ({ $host }).
web-agenda-third-visit = The patient already has two visits to this service that day. Move or cancel one, or choose another day.
web-agenda-move-here = Move that visit to this slot
web-agenda-book-anyway = Book a second visit

web-agenda-walk-in = Walk-in
web-agenda-admit = Send to the waiting room
web-agenda-shift-over = shift has ended
web-agenda-choose-host = Under "With", choose who will see the patient.
web-agenda-no-session = There is no session today. Book another day, or open an extra session in the schedule.

web-agenda-book-again = Book their next appointment
web-agenda-open-patient = Open the patient's page
web-agenda-slip = Show the slip
web-agenda-cancel = Cancel the appointment
web-agenda-move = Move the appointment
web-agenda-choose-new-slot = Choose the new slot for { $name }, on this day or another.
web-agenda-already-changed = This appointment has already been moved or cancelled, or has ended.
web-agenda-long-visit-does-not-fit = This long visit needs consecutive free slots of the same length as its own. Choose another, or book a new visit and cancel this one.
web-agenda-before = Current time
web-agenda-after = New time
web-agenda-move-overbooks = That slot is taken, so the visit will be overbooked.
web-agenda-move-series = Also move the following visits of the series
web-agenda-confirm-move = Confirm the move
web-agenda-moved = Moved: { $name }, { $when }. New number: { $id }.

web-agenda-absence = A doctor is absent
web-agenda-absent = Who is absent
web-agenda-whole-service = The whole service: { $service }
web-agenda-first-day = First day
web-agenda-last-day = Last day
web-agenda-from = From
web-agenda-to = Until
web-agenda-absence-hint = Without a last day, only the first is closed. Without times, the whole day is closed.
web-agenda-days-reversed = "Last day" cannot be before "First day".
web-agenda-close-hours = Close their slots
web-agenda-closures = Closed hours
web-agenda-unattended = Waiting or late
web-agenda-other-time = Choose another slot
web-agenda-none-stranded = No appointment is left to reschedule.

web-regulation-tab = Regulation
web-regulation-front = Works on the urgent transfers of a whole state.
web-regulation-cases = Open cases
web-regulation-hospitals = Hospitals
web-regulation-hospital = Hospital
web-regulation-views = Views
web-regulation-filters = Filters
web-regulation-red-late = { $count ->
    [one] { $count } red case is overdue
   *[other] { $count } red cases are overdue
}
web-regulation-suspended = { $count ->
    [one] { $count } suspended service
   *[other] { $count } suspended services
}
web-regulation-offline = { $count ->
    [one] { $count } hospital offline
   *[other] { $count } hospitals offline
}
web-regulation-incidents = { $count } active incidents
web-regulation-filter-all = All
web-regulation-filter-overdue = Overdue
web-regulation-filter-unattended = Unattended
web-regulation-filter-mine = Mine
web-regulation-case-ended = Case { $id } is no longer open.
web-regulation-empty = This list has no cases
web-regulation-empty-advice = New cases appear by themselves.
web-regulation-more-cases = { $count ->
    [one] There is { $count } more, less urgent case. Use the filters to see it.
   *[other] There are { $count } more, less urgent cases. Use the filters to see them.
}
web-regulation-conflict = A colleague acted first. Check who has the case.
web-regulation-total-red = { $count } red
web-regulation-total-orange = { $count } orange
web-regulation-total-yellow = { $count } yellow
web-regulation-order = Most urgent first
web-regulation-column-triage = Triage
web-regulation-column-trip = Origin and destination
web-regulation-column-status = Status
web-regulation-column-deadline = Deadline
web-regulation-column-regulator = Regulator
web-regulation-column-next = Next step
web-regulation-from = From
web-regulation-to = To
web-regulation-no-origin = No sending facility
web-regulation-no-destination = Not chosen yet
web-regulation-due-answer = answer
web-regulation-due-destination = destination
web-regulation-due-arrival = arrival
web-regulation-due-triage = triage
web-regulation-due-departure = departure
web-regulation-due-handover = handover
web-regulation-status-no-destination = No destination
web-regulation-status-offered = No answer yet
web-regulation-status-in-doubt = Destination in doubt
web-regulation-status-crew-unconfirmed = Redirect unconfirmed
web-regulation-status-unacknowledged = Unacknowledged
web-regulation-status-awaiting-departure = About to leave
web-regulation-status-in-transit = On the way
web-regulation-status-delayed = Delayed
web-regulation-status-at-door = At the door
web-regulation-late = { $age } late
web-regulation-in = in
web-regulation-nobody = Nobody
web-regulation-you = You
web-regulation-not-accepted = Not taken yet
web-regulation-login = Desk { $number }
web-regulation-take = Take
web-regulation-view = View
web-regulation-search = Find a bed
web-regulation-call = Call
web-regulation-selected = Selected case
web-regulation-number = Number
web-regulation-arrives = Arrives
web-regulation-limit = Limit { $time }
web-regulation-silent-since = The destination has not answered since { $time }.
web-regulation-unable = The destination or the crew said that they are unable.
web-regulation-needs = Needs: { $need }.
web-regulation-over-capacity = The ward is full, and takes the patient over capacity.
web-regulation-last-call = Last call
web-regulation-take-case = Take the case
web-regulation-take-over = Take it over
web-regulation-held-by = { $name } has this case.
web-regulation-handed-to = The case was handed to { $name }, who has not taken it yet.
web-regulation-open-file = View notes and history
web-regulation-hand-to = Hand to { $name }
web-regulation-release = Release the case
web-regulation-redirect = Redirect
web-regulation-back = Back to the console
web-regulation-search-again = Search again
web-regulation-redirect-effect = The patient is going to { $name }. Choosing another hospital releases that bed, and cupo tells the new destination, the sender and a crew that has the link.
web-regulation-no-destinations = No other hospital can take the patient now
web-regulation-no-destinations-advice = Check the hospital board, and call before you search again.
web-regulation-warning-over-capacity = Full: over capacity
web-regulation-warning-declined = Already declined or did not answer
web-regulation-warning-saturated = Reported saturation
web-regulation-warning-capability = Has not declared a needed capability: call first
web-regulation-warning-outdated = Data out of date: call first
web-regulation-send-here = Send here
web-regulation-from-origin = { $duration } from the origin
web-regulation-notes = Shift notes
web-regulation-note-add = Add
web-regulation-note-new = New note
web-regulation-note-hint = All of your centre's regulators see it for seven days. Do not write about patients.
web-regulation-note-remove = Remove
web-regulation-no-notes = The last shift left no notes.
web-regulation-beds-emergency = Emergency
web-regulation-beds-adult = Adult ICU
web-regulation-beds-paediatric = Paediatric ICU
web-regulation-beds-neonatal = Neonatal ICU
web-regulation-board-legend = Headings count the open ones. A dash means that it lacks the service.
web-regulation-open-count = { $open } of { $total }
web-regulation-offline-since = Offline since { $time }
web-regulation-reported = Reported { $age } ago
web-regulation-never-reported = Has never reported
web-regulation-call-first = call first
web-regulation-absent = Not available
web-regulation-undeclared = Not declared
web-regulation-open = Open
web-regulation-with-overcapacity = over capacity
web-regulation-full = Full
web-regulation-until = until { $time }
web-regulation-paused = Suspended
web-regulation-outside-hours = Outside its hours
web-regulation-out-of-service = Out of service
web-regulation-silent = Offline
web-regulation-unreported = No report
web-regulation-column-patient = Patient

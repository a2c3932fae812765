web-inbox-tab = Inbox
web-inbox-title = Referral inbox
web-inbox-pending =
    { $count ->
        [one] See { $count } referral to answer
       *[other] See { $count } referrals to answer
    }
web-inbox-last-day = At least one expires before the next working day.
web-inbox-order = Soonest deadline first
web-inbox-tray-open = To answer
web-inbox-tray-waiting = Awaiting information
web-inbox-tray-answered = Answered
web-inbox-service = Service
web-inbox-all-services = All services
web-inbox-show = Show
web-inbox-empty = No referrals in this list
web-inbox-empty-advice = Urgent ones and those for beds are among the requests for a place.
web-inbox-more =
    { $count ->
        [one] There is { $count } more.
       *[other] There are { $count } more.
    }
web-inbox-working-days =
    { $days ->
        [one] { $days } working day
       *[other] { $days } working days
    }
web-inbox-due-today = Due today
web-inbox-due-at = Due: { $time }
web-inbox-agreed = Awaiting consent
web-inbox-declined = Declined
web-inbox-booked = Booked
web-inbox-patient = Patient
web-inbox-telephone = Telephone
web-inbox-sent = Sent
web-inbox-history = See the history
web-inbox-proposed = Proposed appointment
web-inbox-accept = Accept and book
web-inbox-other-date = Choose another date
web-inbox-earliest = Earliest dates
web-inbox-change = Move or cancel the appointment
web-inbox-needs-consent = The patient has yet to consent, in their account or at the sending facility. An accepted appointment is booked as soon as they do.
web-inbox-slot-gone = That time is no longer available. Choose another.
web-inbox-why = Why are you declining it?
web-inbox-decline-effect = The sender will see the reason, and the search moves on to another facility.
web-inbox-can-reopen = You can undo this until the deadline, unless another facility accepts.
web-inbox-cannot-reopen = This can no longer be undone. If it was a mistake, call the sender.
web-inbox-done-booked = { $case }: accepted. The appointment is on { $time }.
web-inbox-done-declined = { $case }: declined.
web-inbox-note-sent = { $case }: your note was sent.
web-inbox-late = It had already been answered, so nothing changed.
web-inbox-correct = Correct
web-inbox-no-note = This referral has no medical note yet
web-inbox-next = Open the next referral

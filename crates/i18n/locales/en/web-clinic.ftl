### Web UI: clinic pages.

web-clinic-week = Week
web-clinic-week-of = Week of { $monday }
web-clinic-previous-week = Previous week
web-clinic-next-week = Next week
web-clinic-close-or-open = Change hours
web-clinic-free-places =
    { $free ->
        [one] free place
       *[other] free places
    } this week
# Follows a percentage.
web-clinic-booked = booked
web-clinic-practitioner-or-service = Practitioner or service
web-clinic-today-short = today
web-clinic-free = { $free } free
web-clinic-full = Full
web-clinic-booked-of = { $booked } of { $places } booked
web-clinic-booked-count = { $booked } booked
web-clinic-none-booked = No appointments
web-clinic-to-reschedule = { $stranded } to reschedule
# In the week view: the practitioner is absent on that day.
web-clinic-absent = Away
web-clinic-holiday = Holiday
web-clinic-not-open-yet = Not open yet
# In the week view: there are no consultation hours on that day.
web-clinic-no-session = No session
web-clinic-past-appointments = Past appointments
web-clinic-week-hint = Choose a day to see its appointments.
web-clinic-percent-booked = Percentage booked

web-clinic-previous-day = Previous day
web-clinic-next-day = Next day
web-clinic-go-today = Go to today
web-clinic-print = Print
web-clinic-practitioner = Practitioner
web-clinic-service = Service
web-clinic-status = Status
web-clinic-name = Name
web-clinic-all = All
web-clinic-filter = Filter
web-clinic-date-invalid = Day: enter a date in the years 2000 to 2178, such as 2027-01-05.
web-clinic-totals =
    { $total ->
        [one] { $total } appointment
       *[other] { $total } appointments
    }, { $attended } seen, { $waiting } waiting
web-clinic-day-empty = There are no appointments to show on this day.
web-clinic-ended-unavailable = Attended and missed appointments cannot be shown or counted right now. You can still check patients in.
web-clinic-earlier = Earlier days: no outcome recorded
web-clinic-rows-shown = Appointments { $first } to { $last } of { $total }
web-clinic-rows-previous = Show earlier ones
web-clinic-rows-next = Show later ones
web-clinic-status-expected = Expected
web-clinic-status-waiting = Waiting
# Tag on a patient who has not arrived; $age is a duration.
web-clinic-status-late = { $age } late
web-clinic-status-stranded = To reschedule
web-clinic-undo = Undo
web-clinic-undo-reason = Recorded by mistake at reception

web-clinic-check-in = Check a patient in
web-clinic-check-in-hint-short = QR, CURP, number or name
web-clinic-check-in-button = Check in
web-clinic-checked-in = The patient is checked in.
web-clinic-already-checked-in = This patient was already checked in.
web-clinic-already-attended = This patient has already been seen today.
web-clinic-marked-absent = Today's appointment was recorded as a no-show. You can undo that for two hours; after that the patient needs a new appointment.
web-clinic-several = This patient has several appointments today. Choose the one that they came for.
web-clinic-not-a-study = Only consultations were found, and no study. The arrival was not recorded.
web-clinic-another-day = The appointment is on another day. The patient was not checked in.
web-clinic-slot-closed = The appointment's slot was closed, so it must be rescheduled. The patient was not checked in.
web-clinic-not-active = There is no active appointment for today. The patient was not checked in.
web-clinic-choose-patient = Confirm who the patient is, and choose their appointment.
web-clinic-no-appointment = This person has no appointment at this facility. If they have a booking number, type it.
web-clinic-no-active-appointment = This person has no pending appointment at this facility. Attended and missed appointments cannot be checked right now. If they have a booking number, type it.
web-clinic-no-legal-basis = This person belongs to another institution and has not authorised yours to view their data. If they have a booking number, type it.
web-clinic-credential-void = That credential is no longer valid. Ask for identification, and type the CURP or booking number.
web-clinic-folio-unknown = Booking { $id } is not an appointment at this facility. Check the number, or search by CURP.
web-clinic-folio-is-bed = Booking { $id } is for a bed. Record that arrival on the beds page.
web-clinic-name-unknown = Nobody with that name has an appointment at this facility. Search by CURP or booking number.
web-clinic-name-too-common = Many patients have that name. Type the full name.

web-clinic-details = Patient details
web-clinic-details-edit = Enter or correct details
web-clinic-details-hint = Check the details with the patient. Leave a field empty to delete it.
web-clinic-details-withheld = You cannot see their name or phone. The patient must allow it from their own account, or a colleague must confirm their consent.
web-clinic-details-name = Full name
web-clinic-details-birth-date = Date of birth
web-clinic-details-sex = Sex
web-clinic-details-phone = Mobile (10 digits)
web-clinic-details-email = E-mail
web-clinic-details-language = Language of messages
web-clinic-details-postcode = Postcode
web-clinic-details-unknown = Not recorded
web-clinic-details-saved = The patient's details were saved.
web-clinic-details-no-patient = This booking has ended or has no registered patient.
web-clinic-no-phone = No phone

web-clinic-calls = Call list
web-clinic-calls-hint = These patients did not receive their message. The soonest appointments are first.
web-clinic-calls-pending = To call
web-clinic-calls-empty = There is nobody to call.
web-clinic-calls-made = Notified by phone
web-clinic-calls-reached = I told them
web-clinic-calls-confirmation = Confirm their appointment.
web-clinic-calls-reminder = Remind them of their appointment.
web-clinic-calls-offer = Offer them the slot that became free.
web-clinic-calls-change = Tell them that their appointment changed.
web-clinic-calls-cancellation = Tell them that their appointment was cancelled.
web-clinic-calls-results-pending = Results and medicines to announce
web-clinic-calls-result-released = Tell them that their result is ready.
web-clinic-calls-result-corrected = Tell them that their result was corrected, and not to use the earlier one.
web-clinic-calls-result-withdrawn = Tell them that their result is no longer valid.
web-clinic-calls-pickup = { $name }, until { $until }
web-clinic-calls-medicine-reserved = Tell them where and until when their medicine waits, and to bring their CURP or credential.
web-clinic-calls-medicine-released = Tell them not to go for their medicine: it is no longer set aside.
web-clinic-not-told = Not notified yet

web-clinic-order-required = Order required
web-clinic-order-require = Require an order
web-clinic-no-services = This facility has no services with appointments.
web-clinic-timetable = Weekly timetable
web-clinic-slot-minutes = { $minutes } min slots
web-clinic-slot-capacity = { $capacity } patients per slot
web-clinic-some-weeks = some weeks only
web-clinic-from-date = from { $date }
web-clinic-until-date = until { $date }
web-clinic-new-shift = New shift
web-clinic-opens-on-holidays = Open on holidays
web-clinic-new-closure = Close days
web-clinic-extra-session = Extra session
web-clinic-release-time = When a new day opens
web-clinic-video-link = Video call link
web-clinic-visit-phone = Phone for consultations
web-clinic-code = Code

web-clinic-practitioners = Practitioners and rooms
web-clinic-practitioners-hint = Patients see this name and room on their appointments. Leave both empty to remove them.
web-clinic-practitioners-empty = No shift has a practitioner. Enter their staff number in a shift, and they will appear here.
web-clinic-practitioner-number = Staff number { $number }
web-clinic-practitioner-saved = The details of { $name } were saved.
web-clinic-room = Room

web-clinic-absences = Absences from a calendar
web-clinic-absences-upload = Upload a calendar
web-clinic-absences-hint = Upload a practitioner's calendar to close their slots while they are away. It replaces the calendar that was imported before. Only dates and times are stored, never an event's title.
web-clinic-absences-choose = Choose one
web-clinic-absences-file = Calendar file (.ics)
web-clinic-absences-until = Last day to import (optional)
web-clinic-absences-preview = Preview
web-clinic-absences-of = Absences: { $name }
web-clinic-absences-added = New absences
web-clinic-absences-removed = Absences that are removed
web-clinic-absences-slots =
    { $removed ->
        [one] { $removed } slot closes
       *[other] { $removed } slots close
    } and { $opened ->
        [one] { $opened } reopens
       *[other] { $opened } reopen
    }.
web-clinic-absences-saved = The absences were updated: { $name }.
web-clinic-absences-undo = Undo the last import
web-clinic-absences-clear = Remove all
web-clinic-from-calendar = From a calendar
web-clinic-upload-incomplete = The file did not arrive in full. Upload it again.

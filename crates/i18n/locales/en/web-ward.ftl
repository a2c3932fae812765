### Web UI: ward pages.

web-ward-booking-number-27 = The booking number, such as 27.
web-ward-show = Show
web-ward-exchange-another-appointment = Exchange with another appointment of the service
web-ward-exchange-two-appointments = Exchange these two appointments?
web-ward-yes-exchange = Yes, exchange them
web-ward-change-nothing = Change nothing
web-ward-appointments-exchanged = Appointments exchanged: notify both patients
web-ward-number-now = Booking { $was } is now booking { $id }: { $when }
web-ward-patients-another-appointment = One of the patients has another appointment at their new time: number { $number }.

web-ward-beds = Beds
# Button that confirms that the last bed counts are still correct.
web-ward-all-unchanged = All unchanged
web-ward-unchanged = Unchanged
web-ward-unacknowledged = Emergencies to acknowledge
web-ward-count-again = Count again
web-ward-available-offered = { $offered } free
web-ward-held-incoming-patients =
    { $kept ->
        [one] { $kept } bed is held for an incoming patient.
       *[other] { $kept } beds are held for incoming patients.
    }
web-ward-empty-but-not-available =
    { $aside ->
        [one] { $aside } empty bed cannot be booked
       *[other] { $aside } empty beds cannot be booked
    }
web-ward-bookings-without-bed =
    { $overcommitted ->
        [one] { $overcommitted } booking has no bed.
       *[other] { $overcommitted } bookings have no bed.
    }
web-ward-counted-but-registered =
    { $claimed ->
        [one] You counted { $claimed } bed, but the register says { $registered }. Correct the count, or notify your facility's manager.
       *[other] You counted { $claimed } beds, but the register says { $registered }. Correct the count, or notify your facility's manager.
    }
web-ward-admission-without-booking = Admission without a booking
web-ward-discharge-without-booking = Discharge without a booking
web-ward-start-cleaning = Start cleaning
# Button that marks a cleaned bed as free.
web-ward-ready = Ready
# Button that blocks a free bed for lack of staff or oxygen.
web-ward-no-staff-oxygen = No staff or oxygen
web-ward-unblock = Unblock
web-ward-out-order = Report a fault
# Button that marks an out-of-order bed as free.
web-ward-repaired = Repaired
web-ward-numbers-just-changed = The bed counts have just changed. Check them, and press the button again if needed.
web-ward-count-each-bed-once =
    { $registered ->
        [one] { $registered } bed is registered. If its patient has not arrived, count it as empty: it stays held.
       *[other] { $registered } beds are registered. Count each once. If its patient has not arrived, count it as empty: it stays held.
    }
web-ward-count-without-beds = A count without beds takes the ward out of service, even for emergencies. Count every bed, including the occupied and blocked ones.
web-ward-enter-whole-number = { $label }: enter a whole number from 0 to { $beds_per_service_max }.
# Button that submits the bed counts.
web-ward-report = Report
web-ward-arrived-without-free-bed =
    { $unplaced ->
        [one] { $unplaced } patient arrived when no bed was free. Count the beds again.
       *[other] { $unplaced } patients arrived when no bed was free. Count the beds again.
    }
web-ward-arrival-another-count = There was an arrival or another count in the meantime. The current numbers are below; you had entered { $entered }.
web-ward-patients-booking =
    { $booked ->
        [one] { $booked } patient has a booking. Count their bed as occupied, or discharge them first.
       *[other] { $booked } patients have a booking. Count their beds as occupied, or discharge them first.
    }
web-ward-counted-registered =
    { $all ->
        [one] { $all } bed counted of { $registered }
       *[other] { $all } beds counted of { $registered }
    }
web-ward-beds-by-ward = Beds by ward
web-ward-board-link = Beds by number: { $ward }
web-ward-board-overwrites = The hospital's own system reports this ward. Correct its beds there: its next report replaces anything entered here.
web-ward-board-beds = Beds
web-ward-board-empty = The hospital's system has not reported this ward's beds by number since the last count.
web-ward-board-bookable =
    { $beds ->
        [one] { $beds } bed can be booked. A free bed may be reserved for a patient who is on the way.
       *[other] { $beds } beds can be booked. A free bed may be reserved for a patient who is on the way.
    }
web-ward-report-often = Confirm or correct the counts every 30 minutes. After 2 hours without a report, the beds are not offered.
web-ward-service = Ward
web-ward-sender-waits = The sender has waited for { $age }
web-ward-occupancy = Occupancy
web-ward-last-report = Last report
web-ward-free-among =
    { $free ->
        [one] bed free of { $total }
       *[other] beds free of { $total }
    }
web-ward-report-due = Report due
# Follows a percentage.
web-ward-of-occupancy = occupancy
web-ward-unconfirmed = These beds are not offered, because their number is not confirmed. Ask your manager to confirm it or to close the ward.
web-ward-not-bookable = Without a recent report, these beds are not offered. Report how many are free.
web-ward-only-reserved-left = The empty beds are reserved. If you fill or block one, an incoming patient has no bed.

web-ward-free = Free
web-ward-occupied = Occupied
web-ward-dirty = Dirty
web-ward-being-cleaned = Being cleaned
web-ward-blocked = Blocked
web-ward-out-order-2 = Out of order
# Label of a field in the bed count form.
web-ward-empty-beds = Empty, including reserved
web-ward-reserved = Reserved
web-ward-cleaning = Cleaning
# Column for the number of beds that are blocked or out of order.
web-ward-unusable = Unusable

web-ward-requests-place = Requests for a place
web-ward-way = On their way
web-ward-referral-id = Referral { $id }
web-ward-see-requests-place =
    { $offers_count ->
        [one] See { $offers_count } request for a place
       *[other] See { $offers_count } requests for a place
    }
web-ward-referred = From:
web-ward-accept = Accept
web-ward-acknowledge = Acknowledge
web-ward-acknowledge-all =
    { $count ->
        [one] Acknowledge
       *[other] Acknowledge all { $count }
    }
web-ward-incident-patients =
    { $count ->
        [one] { $count } patient is coming
       *[other] { $count } patients are coming
    }
web-ward-mass-casualty = Mass casualties
web-ward-evacuation = Hospital evacuation
web-ward-see-wristbands = See wristbands
web-ward-overflow = We cannot take them all
web-ward-overflow-question = How many can you take?
web-ward-overflow-effect = Another bed is sought for the others at once, and the incident's coordinator sees the change. Without the suspension, cupo may assign them to this hospital again.
web-ward-overflow-assigned = { $count ->
    [one] You were assigned { $count } patient who has not left
   *[other] You were assigned { $count } patients who have not left
    }
web-ward-overflow-confirm = Find the others another bed
web-ward-overflow-bad-count = In each row, enter how many patients you can take, or 0 for none.
web-ward-overflow-none = None of this hospital's patients is still on site.
web-ward-overflow-suspend = Suspend emergency, critical and general beds for one hour, also for other transfers
web-ward-triage = Triage
web-ward-coming = Coming
web-ward-first-in = First in
web-ward-decline = Decline
web-ward-referral-reason-declining = Referral { $id }: reason for declining
web-ward-no-requests = There are no requests to answer.
web-ward-age-mismatch = The type of bed does not fit the patient's age. Confirm the age with the sending facility, and agree on a suitable bed.
web-ward-place-held = held
web-ward-decline-is-final = Declining cannot be undone: the search moves on to another facility at once.
web-ward-offer-over = { $case }: that request was already answered, has expired, or was accepted elsewhere. Nothing changed; if you can still take the patient, call the sender.
web-ward-sound-enable = Turn sound on
web-ward-sound-mute = Mute
web-ward-tab-week = Week
web-ward-tab-calls = Calls
web-ward-tab-admitted = Admitted
web-ward-tab-patients = Patients
web-ward-tab-stock = Stock
web-ward-no-incoming = No patients are on their way.
web-ward-called-off = No longer coming
web-ward-called-off-redirected = Sent to another hospital ({ $ended }). Booked: { $booked }.
web-ward-called-off-cancelled = The booking was cancelled ({ $ended }). Booked: { $booked }.
web-ward-no-admitted = No patients with a booking are admitted.
web-ward-arrives-in = Arrives in
web-ward-late-by = Late by
web-ward-patient = Patient
web-ward-person-aged =
    { $years ->
        [one] { $person }, { $years } year
       *[other] { $person }, { $years } years
    }
web-ward-reason = Reason
web-ward-diagnosis = Diagnosis
web-ward-allergies-unchecked = To be checked
web-ward-pressure = Pressure
web-ward-pulse = Pulse
web-ward-saturation = Saturation
web-ward-arrival-not-announced = No arrival time
web-ward-cannot-receive = Cancel their place
web-ward-withdraw-question = Cancel this patient's place?
web-ward-withdraw-referral = The place is freed and the search for another starts at once. This cancellation lowers the service's rank in later searches. Call the sender: the patient may already be on their way.
web-ward-withdraw-booking = The place is freed, and no new search starts. Tell the person who booked it: the patient may already be on their way.
web-ward-yes-withdraw = Yes, cancel their place

web-ward-undo = Undo
web-ward-recent-endings = Recent discharges, no-shows and cancellations
web-ward-endings-unavailable = Recent discharges, no-shows and cancellations cannot be shown right now.
web-ward-no-bed-to-return-to = Undoing a discharge needs a free bed. If the patient is still in their bed, mark that bed as ready, then undo the discharge straight away from “Recent discharges, no-shows and cancellations”.
web-ward-dismiss = Dismiss
web-ward-disputes = Bookings to resolve
web-ward-disputes-count =
    { $count ->
        [one] { $count } booking to resolve
       *[other] { $count } bookings to resolve
    }
web-ward-disputes-hint = These patients will come as booked. Enter each booking in the hospital's system, or move or cancel it and tell the patient.
web-ward-disputes-none = There are no bookings to resolve.
web-ward-disputes-reopened = marked as resolved by mistake
web-ward-disputes-resolve = It is now in the hospital's system
web-ward-disputes-resolved = Booking { $id } is resolved.
web-ward-done-accepted = { $case }: accepted. The place is booked.
web-ward-done-agreed = { $case }: accepted. The place is held until the patient consents.
web-ward-done-declined = { $case }: declined. If that was a mistake, call the sender, who can book here.
# $what is one of the web-ward-step-* phrases.
web-ward-done-recorded = { $case }: { $what } was recorded.
web-ward-done-undone = { $case }: { $what } was undone.
web-ward-done-before = That action had already been recorded, so it was not repeated.
web-ward-done-moved = “{ $action }” was recorded for one bed.
web-ward-done-counted = The count was reported.
web-ward-done-restored = The previous numbers were restored.
web-ward-done-same = The numbers were confirmed. If anything has changed, count again.
web-ward-recount-to-correct = To correct the numbers, count the beds again.
web-ward-recount-after-undo = The last bed count may include the mistake that you undid: check the bed and count again.
# The web-ward-step-* phrases are $what in messages such as "Undo { $what } again".
web-ward-step-arrival = the arrival
web-ward-step-no-show = the no-show
web-ward-step-seen = the visit
web-ward-step-discharge = the discharge
web-ward-step-withdrawal = the cancellation
web-ward-recorded-by-mistake = Recorded by mistake
web-ward-form-already-used = This form was already submitted, and the booking has changed since then. Nothing changed this time.
web-ward-record-again = Record { $what } again
web-ward-undo-again = Undo { $what } again

web-ward-patients-booking-2 = Patients with a booking
web-ward-expected-time = expected by { $time }
web-ward-overdue = Arrival overdue
web-ward-emergency = Emergency
web-ward-arrived = Arrived
web-ward-earlier-arrival = The arrival was earlier
web-ward-arrival-time = Time of arrival
web-ward-earlier-discharge = The discharge was earlier
web-ward-discharge-time = Time of discharge
web-ward-record-with-time = Record with this time
web-ward-no-show = No-show
# Says that the patient had their consultation.
web-ward-seen = Seen
web-ward-discharged-bed-needs = Discharged: their bed needs cleaning
web-ward-record-discharge = Record discharge
web-ward-bed-vacated = The patient has left the bed
web-ward-not-admitted = This patient does not occupy a bed now. Check the list under “Admitted”.
web-ward-death = Death
web-ward-death-recorded = The death was recorded. Record the discharge once the bed is vacated.
web-ward-transfer = Transfer to another hospital
web-ward-transfer-stays-open = The discharge does not close the transfer. Tell your referral desk whether the patient left for the other hospital or no longer needs that bed.
web-ward-transfer-overdue = Overdue: tell your referral desk
web-ward-transfer-exists = This patient already has a transfer, so no other is requested. To change or cancel it, go to your referral desk.
web-ward-transfer-needs-note = The diagnosis and allergies are not copied. After requesting the bed, write them in the transfer note.
web-ward-before-discharge = Before the discharge
web-ward-pending-transfers = Transfers already requested
web-ward-transfer-by-desk = If the patient already has a place elsewhere, do not ask again. Put any special need in the reason.
web-ward-transfer-effect = Red or orange books a bed at once. Tell your referral desk, which records the departure and any missing consent. The patient keeps their bed here until you record the discharge.
web-ward-bed-needed = Which bed is needed?
web-ward-age-group = Age group
web-ward-adults = Adults
web-ward-children = Children
web-ward-ventilator = With a ventilator
web-ward-isolation = With isolation
web-ward-request-bed = Request a bed elsewhere
web-ward-arrival-recorded-mistake = The arrival was recorded by mistake
web-ward-overbooked = overbooked
web-ward-not-confirmed-yet = Not confirmed yet
web-ward-attendance-confirmed = attendance confirmed

web-ward-day = Day
web-ward-consultation-schedule = Consultation schedule
web-ward-shifts = Shifts
web-ward-holidays = Holidays
web-ward-when-slots-booked = When slots can be booked
web-ward-slots-open-until = Slots are open until { $open_date }.
web-ward-days-bookable-advance-1 = Days bookable in advance, 1 to 366
web-ward-time-each-new-day = Time at which each new day's slots open
web-ward-overbooking = Overbooking
web-ward-seen-no-shows =
    { $fulfilled } seen and { $no_shows ->
        [one] { $no_shows } no-show
       *[other] { $no_shows } no-shows
    }. Newly opened days get { $overbooking_percent } % more places.
web-ward-maximum-overbooking-0-20 = Maximum overbooking, 0 to 20 %
web-ward-link-https-video-example = Link (https://video.example/{ "{" }room{ "}" })
web-ward-number-patients-call = The number that patients call
web-ward-already-set-shown-only = A value is already saved; it is shown only at the time of each appointment. To remove it, save this field empty.
web-ward-save = Save
web-ward-queue = Emergency queue
web-ward-arrived-last-hour = Arrivals in the last hour
web-ward-queue-wait = Estimated wait for a patient who arrives now: { $duration }, at { $rate } per hour.
web-ward-queue-no-rate = Enter your rate to get an estimate of the wait.
web-ward-queue-used = New emergencies go to another hospital if it can treat them sooner.
web-ward-queue-unused = The current policy does not use this wait to choose a hospital.
web-ward-queue-rate = Emergencies per hour
web-ward-queue-hint = How many referred emergencies the whole hospital can start treating in an hour. Leave it empty to use the policy's figure.
web-ward-queue-invalid = Emergencies per hour: enter a whole number from 1 to 255, or leave it empty.
web-ward-queue-saved = The change was saved.
web-ward-reopen = Reopen
web-ward-remove = Remove
web-ward-closures-extra-sessions = Closures and extra sessions
web-ward-appointments-lose-slot = Some appointments would lose their slot
web-ward-not-cancelled = These appointments are not cancelled: you can reschedule them after the change.
web-ward-change-also-applies-new = Saving any change also applies newly added holidays to the schedule.
web-ward-yes-make-change = Yes, make the change
web-ward-time-zone-rules-system = The time zone, its rules or the software have changed since the slots were computed: recompute the schedule.
web-ward-first-shift-replaces-all = This service has no shifts yet. Adding one replaces all its existing slots.

web-ward-days-mon-fri = Days (such as mon-fri)
# Label of a shift's start time, with an example.
web-ward-8-00 = From (8:00)
# Label of a shift's end time, with an example.
web-ward-14-00 = To (14:00)
web-ward-minutes-per-visit = Minutes per visit
web-ward-practitioner-number = Practitioner's number (optional)
web-ward-capacity-breaks-weeks = Capacity, breaks and weeks
web-ward-patients-per-slot-1 = Patients per slot (default: 1)
web-ward-minutes-between-visits-0 = Minutes between visits (default: 0)
web-ward-interval-weeks-first-day = Interval in weeks, from the first day (default: 1)
web-ward-only-weeks-month-1 = Only these weeks of the month (such as 1, 3, last)
web-ward-first-day = First day
web-ward-last-day-optional = Last day (optional)
web-ward-closed = Closed
web-ward-quotas-slots-reserved = Quotas: slots reserved in the shift
# Label of the quota of slots kept for patients who come without an appointment.
web-ward-walk = Walk-in
web-ward-referral-desk = Referral desk
# Label of the quota of slots kept for patients who book online.
web-ward-online = Online
web-ward-first-visits = First visits
web-ward-follow-ups = Follow-ups
web-ward-change-shift = Change this shift
web-ward-close-only-practitioner = Close only for this practitioner (optional)
web-ward-close-only-hours = Close only some hours
web-ward-open-extra-session = Open an extra session
web-ward-field-required = { $label }: this field is required.

web-ward-appointments-reschedule = Appointments to reschedule: notify each patient
web-ward-remaining-total =
    { $total ->
        [one] { $total } appointment
       *[other] { $total } appointments
    } left
web-ward-move-time = Move to { $time }
web-ward-reschedule-slot-facility = Reschedule the { $count } that have a slot at this facility
web-ward-appointments-rescheduled = Appointments rescheduled: notify each patient
web-ward-keeps-slot-reopened = keeps its slot, which has reopened
web-ward-list-changed-nothing = The list has changed and nothing was applied: check it again.
web-ward-back-schedule = Back to the schedule
web-ward-recompute-schedule = Recompute the schedule
web-ward-applies-current-holidays = Applies the current holidays and time zone to the days that are already open.
web-ward-slots-opened =
    { $opened ->
        [one] { $opened } slot opens
       *[other] { $opened } slots open
    } and { $removed ->
        [one] { $removed } is removed
       *[other] { $removed } are removed
    }.
web-ward-patients-notify = Patients to notify: keep this list
# Follows an appointment whose local time changed with the time zone rules.
web-ward-time-given-now = the time that the patient was told now corresponds to { $when }

recovery-help-worklist = List what a restore left to settle: silent wards, lost bookings and referrals, and dropped changes
recovery-help-worklist-facility = Only this facility's items
recovery-help-worklist-dismissed = Also list the items that staff marked as settled
recovery-help-settle = Settle items of the worklist of a restore
recovery-help-settle-names = The items, as the worklist names them
recovery-help-settle-enter = Enter a missing booking again, under its own number
recovery-help-settle-cancel = Cancel a missing booking, and tell its patient and its hospital
recovery-help-settle-dismiss = Mark an item as settled by other means
recovery-help-settle-reopen = Undo --dismiss
recovery-help-settle-all = With --enter, try every missing booking, except those that --undo-bookings left out
recovery-help-undo-bookings = Put the bookings, moves and cancellations after --at on the worklist instead of repeating them
recovery-help-undo-closures = Put the suspensions, closures and lost capabilities after --at on the worklist instead of repeating them

recovery-column-name = item
recovery-column-reason = reason
recovery-column-facility = facility
recovery-column-service = service
recovery-column-start = start
recovery-column-dismissed = dismissed
recovery-column-topic = topic
recovery-column-author = author
recovery-column-events = events
recovery-column-first = first change
recovery-column-last = last change
recovery-column-edits = to enter again
recovery-column-settled = settled
recovery-column-problem = problem
recovery-column-entered = bookings entered again
recovery-column-ended = bookings ended again
recovery-column-open = items on the worklist
recovery-notice-open = items on the worklist: { $count }; once the cluster runs, list them with: cupo snapshot worklist
recovery-column-missing = bookings missing

recovery-rollback-loss = the state goes back to { $until }. The later changes are kept or dropped as listed above, and any after { $known } are unknown and lost
recovery-preview-dropped = dropped, and listed for their authors to repeat: { $kind }: { $count }
recovery-preview-policy = The restore changes the policy in force:
recovery-retention-none = no storage
recovery-retention-for-ever = no limit
recovery-retention-days = { $days ->
        [one] one day
       *[other] { $days } days
    }
recovery-retention-longer = Warning: { $setting } goes from { $old } back to { $new }, so data is kept for longer. If the shorter retention was right, put that policy again.
recovery-retention-shorter = Warning: { $setting } falls from { $old } to { $new }, so data that the newest policy keeps is lost. If the longer retention was right, put that policy again at once.
recovery-retention-kept = Warning: { $setting } stays at { $new }, and does not return to { $old }, because destroyed data cannot come back. To shorten it, put a policy after the restore.
recovery-retention-cut = Warning: the restored policy has a shorter { $setting } ({ $new }) than the one before it, and destroys data from { $start }. To prevent that, undo that policy before then.

recovery-reason-unknown = unknown
recovery-reason-report-due = has not reported
recovery-reason-no-place = slot missing or closed
recovery-reason-place-taken = place taken
recovery-reason-no-basis = no legal basis
recovery-reason-undone = undone by the operator
recovery-reason-patient-unknown = patient unknown
recovery-reason-revived = had been cancelled or moved
recovery-reason-rebooked = patient has another appointment
recovery-reason-referral-lost = referral lost
recovery-reason-dropped = changes dropped

recovery-topic-closures = suspensions, closures and reopenings
recovery-topic-policy = the policy
recovery-topic-facilities = facility and service data
recovery-topic-schedules = schedules
recovery-topic-bookings = holds and changes to bookings
recovery-topic-waiting-lists = waiting lists
recovery-topic-referrals = progress and notes of referrals
recovery-topic-patients = patients' records
recovery-topic-coverage = coverage
recovery-topic-consents = consents, orders and justifications
recovery-topic-representatives = representatives
recovery-topic-medicines = medicines and prescriptions
recovery-topic-documents = studies and documents
recovery-topic-staff = accounts, devices and calendars
recovery-topic-institutions = institutions' holidays and names

recovery-edit-shift = { $action ->
        [remove] Remove the shift
       *[add] Add the shift
    }: { $what }
recovery-edit-closure = { $action ->
        [remove] Remove the closure
       *[add] Add the closure
    }: { $what }
recovery-edit-absence = { $action ->
        [remove] Remove the absence
       *[add] Add the absence
    }: { $what }
recovery-edit-session = { $action ->
        [remove] Remove the extra session
       *[add] Add the extra session
    }: { $what }
recovery-edit-slots = { $action ->
        [remove] Reopen the slots
       *[add] Close the slots
    }: { $what }
recovery-edit-holiday = { $action ->
        [remove] Remove the holiday
       *[add] Add the holiday
    }: { $what }
recovery-edit-setting = { $action ->
        [remove] Remove from the policy
       *[add] Set in the policy
    }: { $what }
recovery-edit-service = { $action ->
        [remove] Close the service
       *[add] Add or reopen the service
    }: { $what }
recovery-edit-ward-suspension = { $action ->
        [remove] Lift the suspension
       *[add] Suspend
    }: { $what }
recovery-edit-suspension = { $action ->
        [remove] Lift the suspension of the facility or of a capability
       *[add] Suspend the facility or a capability
    }
recovery-edit-calendar = Import the absences again: { $what }
recovery-edit-field = Change: { $what }
recovery-edit-beds = Set the beds of { $what } to { $beds }
recovery-edit-intake = Change the rules of admission: { $what }
recovery-edit-more = There are more differences than these.
recovery-edit-practitioner = staff number { $number }
recovery-edit-from = from { $day }
recovery-edit-until = until { $day }
recovery-edit-visits = { $capacity ->
        [one] { $minutes } min slots
       *[other] { $minutes } min slots for { $capacity } patients
    }

recovery-error-not-listed = the worklist of the restore has no such open item
recovery-error-not-listed-hint = it may have been settled already; read the list again

recovery-health-wards = Wards that have not reported since the restore, so their beds are not offered: { $count }
recovery-health-wards-remedy = List them with `cupo snapshot worklist`, and ask those hospitals to count their beds.
recovery-health-bookings = Bookings, referrals and dropped changes that the restore left to settle: { $count }
recovery-health-bookings-remedy = List them with `cupo snapshot worklist`. Each facility settles its own in the browser.

recovery-web-title = To settle after the system was restored
recovery-web-report = The system was restored from a backup. Count your beds again.
recovery-web-report-advice = A ward's beds are not offered until it reports them.
recovery-web-enter = Enter again
recovery-web-cancel = Cancel and notify
recovery-web-dismiss = Settled
recovery-web-no-place = This booking was lost, and its time or service is missing or closed. Open it, or call the patient and book another time.
recovery-web-place-taken = This booking was lost, and its place is taken. Call the patient or the sender, and find another place.
recovery-web-no-basis = This booking was lost, and so was the patient's coverage or consent. Record it again, and then enter the booking.
recovery-web-undone = The restore undid this booking, but its patient may still come. Enter it again if it was right.
recovery-web-patient-unknown = The place is kept, but its patient's record was lost, so they get no messages. Look the number up in your own records.
recovery-web-revived = This booking had been cancelled, moved or closed, and is in force again. Ask the patient. Cancel it only if they will not come. If they have another time, move it there.
recovery-web-referral-lost = This referral was lost. Check whether the patient has a place, and refer them again if not.
recovery-web-rebooked = This booking was lost, and the patient now has another appointment in this service. Confirm with them which one stands.
recovery-web-dropped-title = Changes lost: { $topic }
recovery-web-by-patients = Made by patients
recovery-web-dropped = The restore dropped changes that were made at these times. Check how things stand now, and repeat those that are still needed.
recovery-web-dropped-edits = The restore dropped these changes. Repeat those that are still needed:

recovery-help-worklist = List what a restore left to settle: silent wards, lost bookings and lost referrals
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

recovery-column-name = item
recovery-column-reason = reason
recovery-column-facility = facility
recovery-column-service = service
recovery-column-start = start
recovery-column-dismissed = dismissed
recovery-column-settled = settled
recovery-column-problem = problem
recovery-column-entered = bookings entered again
recovery-column-ended = bookings ended again
recovery-column-open = items on the worklist
recovery-notice-open = items on the worklist: { $count }; once the cluster runs, list them with: cupo snapshot worklist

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

recovery-error-not-listed = the worklist of the restore has no such open item
recovery-error-not-listed-hint = it may have been settled already; read the list again

recovery-health-wards = Wards that have not reported since the restore, so their beds are not offered: { $count }
recovery-health-wards-remedy = List them with `cupo snapshot worklist`, and ask those hospitals to count their beds.
recovery-health-bookings = Bookings and referrals that the restore left to settle: { $count }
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

### Web UI: booking pages.

# Label of the booking number on a booking slip.
web-booking-number = Number
web-booking-patient = Patient
web-booking-seen-by = Seen by
web-booking-room = Room
# Label of the type of bed or appointment on a booking slip.
web-booking-what = What
web-booking-when = When
web-booking-where = Where
web-booking-telephone = Telephone
web-booking-legal-basis = Consent
web-booking-slip = Slip
web-booking-basis-consent = The patient has consented
web-booking-basis-order = Not needed: a judge ordered it
web-booking-basis-emergency = Not needed: booked in an emergency
web-booking-basis-pending = The patient has not consented yet
web-booking-basis-kept = The patient chose to keep this place
web-booking-hold-expires = Hold expires
web-booking-arrive = Arrive by
web-booking-agreed = Agreed by phone
web-booking-arrival-time = Time of arrival
web-booking-place-held = Place held
web-booking-appointment-confirmed = Appointment confirmed
web-booking-appointment-rescheduled = Appointment to be rescheduled
web-booking-attending = Care provided by
web-booking-bed-booked = Bed booked
web-booking-booking-cancelled = Booking cancelled
web-booking-number-id-status = Booking { $id }: { $status }
web-booking-status-arrived = Arrival recorded
web-booking-status-released = The place is no longer held
web-booking-status-expired = The time to confirm ran out
web-booking-status-fulfilled = Care has ended
web-booking-status-no-show = The patient did not arrive
web-booking-status-moved = This booking was replaced by another
web-booking-status-withdrawn = Cancelled for lack of consent
web-booking-status-unreported = The facility did not record whether the patient came
web-booking-facility-closed-slot = The facility has closed this slot. The appointment must be rescheduled.
web-booking-confirm = Confirm
web-booking-release-place = Release the place
web-booking-cancel-booking = Cancel the booking
web-booking-cancel-booking-2 = Cancel this booking?
web-booking-cancel-frees-place = The place becomes free, and someone else may take it.
web-booking-yes-cancel = Yes, cancel it
web-booking-no-keep = No, keep it
web-booking-cancel-following-visits = Cancel this and the following visits
web-booking-cancelled-mistake = Cancelled by mistake: restore it
web-booking-cancelled-mistake-2 = It was cancelled by mistake
web-booking-visits-series-remain = These visits of the series remain cancelled (booking numbers): { $numbers }
web-booking-booking-restored = Booking restored
web-booking-view-appointment = View the appointment
web-booking-see-new-bed = See the new bed
web-booking-see-new-appointment-number = See the new appointment, number { $successor }
web-booking-confirming-replaces-appointment = Confirming replaces appointment number { $number }, which is released.
web-booking-reschedule-following = Reschedule this and the following visits
web-booking-practitioner = Practitioner
web-booking-print = Print
web-booking-hospital-yet-accept = The hospital has not accepted the patient yet.
web-booking-held-by-other-user = Another user held this place. That user must confirm it before the hold expires, or the patient in “My appointments”. If your institution covers the patient, you can too: scan their credential and open their bookings.

# A purpose of a consent, listed after "For:".
web-booking-booking-care = booking and care

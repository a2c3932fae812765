### Web UI: booking pages.

web-booking-number = Number
web-booking-what = What
web-booking-when = When
web-booking-where = Where
web-booking-telephone = Telephone
web-booking-legal-basis = Legal basis
web-booking-hold-expires = Hold expires
web-booking-arrive = Arrive by
web-booking-place-held = Place held
web-booking-appointment-confirmed = Appointment confirmed
web-booking-appointment-rescheduled = Appointment to be rescheduled
web-booking-attending = Attending
web-booking-bed-booked = Bed booked
web-booking-booking-cancelled = Booking cancelled
web-booking-number-id-status = Number { $id }: { $status }
web-booking-facility-closed-slot = The facility has closed this slot. The appointment must be rescheduled.
web-booking-confirm = Confirm
web-booking-release-place = Release the place
web-booking-cancel-booking = Cancel the booking
web-booking-cancel-booking-2 = Cancel this booking?
web-booking-yes-cancel = Yes, cancel it
web-booking-no-keep = No, keep it
web-booking-cancel-following-visits = Cancel this and the following visits
web-booking-cancelled-mistake = Cancelled by mistake: restore it
web-booking-cancelled-mistake-2 = It was cancelled by mistake
web-booking-visits-series-remain = These visits of the series remain cancelled, numbers: { $numbers }
web-booking-booking-restored = Booking restored
web-booking-view-appointment = View the appointment
web-booking-see-new-appointment-number = See the new appointment, number { $successor }
web-booking-confirming-replaces-appointment = Confirming replaces appointment number { $number }, which is released.
web-booking-reschedule-following = Reschedule this and the following visits
web-booking-practitioner = Practitioner
web-booking-print = Print
web-booking-hospital-yet-accept = The hospital has yet to accept.

web-booking-booking-care = booking and care

### Help of `cupo booking`.

help-booking-number = The booking's number

help-booking-create = Book the first place that has room, without holding it first
help-booking-get = Show a booking
help-booking-slip = Write the patient's slip: number, hour, address, what to bring
help-booking-slip-to = The PDF to write
help-booking-list = List bookings
help-booking-stranded = List the bookings whose slots were closed, with the next place for each
help-booking-stranded-moves = Move each of them to its next place at this facility
help-booking-history = Show what happened to a booking
help-booking-compare = Look up the bookings of your own list, and show those that are missing
help-booking-compare-file = The list, as booking list -o csv|json|ndjson prints it; - is stdin. One column name, id or request_id will do
help-booking-transfer = Move a booking to another place, in one step

help-booking-confirm = Turn a hold into a booking
help-booking-cancel = Cancel a booking
help-booking-cancel-following = Also the following visits of its series
help-booking-exchange = Let two patients exchange beds or appointments, even where all is full
help-booking-exchange-with = The number of the other's booking
help-booking-arrive = Record the patient's arrival
help-booking-discharge = Record the patient's discharge
help-booking-fulfil = Record that the appointment took place
help-booking-no-show = Record that the patient did not come
help-booking-correct = Correct what was recorded by mistake: the booking stands again as it did
help-booking-correct-recorded = What was recorded by mistake
help-booking-correct-reason = Why, without names
help-booking-dispute = Dispute a booking, with a reason
help-booking-dispute-reason = Why

help-booking-keeping-attend = Confirm that the patient will come to their appointment
help-booking-attend-no = They will not: cancel it and free the place
help-booking-keeping-wait = Enter somebody in the waiting list of a service
help-booking-wait-first-date = The first day that suits [default: today]
help-booking-wait-last-date = The last day that suits [default: in a year]
help-booking-wait-leave = Leave the list
help-booking-keeping-waiting = Show who waits, and which place is offered to them
help-booking-keeping-series = Book a series of visits at the same hour
help-booking-keeping-connect = Show the hour of each side of a teleconsultation and, at its time, the link
help-booking-keeping-modality = Hold a teleconsultation by telephone, in person or by video; it keeps its place
help-booking-modality-modality = How it is held
help-booking-list-service = The service: facilities/CLUES/services/CODE
help-booking-series-place = The place of the first visit
help-booking-series-count = How many visits, 1 to 64
help-booking-series-days = The days: mon,wed,fri [default: that of the first]
help-booking-series-every-weeks = One week in N [default: 1]
help-booking-series-best-effort = Leave out those without room [default: all or none]

help-booking-list-day = Of this day (YYYY-MM-DD), in the facility's local time
help-booking-list-practitioner = One day's appointments of this staff number, in all services [without --day: today]

help-booking-about = Bookings

### Help of `cupo booking`.

help-booking-booking-number = The booking's number

help-booking-create = Book the first available place, without holding it first
help-booking-get = Show a booking
help-booking-slip = Create the patient's slip: booking number, time, address and what to bring
help-booking-slip-to = The output PDF
help-booking-list = List bookings
help-booking-stranded = List the bookings whose slots were closed or whose study needs new slots
help-booking-stranded-moves = Move each listed booking to the next available place at this facility
help-booking-history = Show a booking's history
help-booking-compare = Compare your own list of bookings with the cluster, and show those that are missing
help-booking-resolve = Show whether a booking or referral that timed out was applied; if not, ensure that it never is
help-booking-resolve-request = The request ID that the failed command printed
help-booking-compare-file = The list, as booking list -o csv|json|ndjson prints it; - for stdin. One column name, id or request_id is enough
help-booking-transfer = Move a booking to another place, in one step

help-booking-confirm = Turn a hold into a booking
help-booking-cancel = Cancel a booking, and those that were made together with it
help-booking-cancel-visit-only = Cancel only this visit, and keep the others that were booked with it
help-booking-cancel-following = Also cancel the following visits of the series
help-booking-exchange = Swap the beds or appointments of two patients, even when there is no free capacity
help-booking-exchange-with = The number of the other booking
help-booking-arrive = Record the patient's arrival
help-booking-arrive-at = When the patient arrived at a bed, in the hospital's local time, if you enter it afterwards
help-booking-discharge = Record the patient's discharge
help-booking-discharge-at = When the patient left the bed, in the hospital's local time, if you enter it afterwards
help-booking-fulfil = Record that the appointment took place
help-booking-no-show = Record that the patient did not show up
help-booking-correct = Undo an outcome recorded by mistake, such as a no-show, and restore the booking
help-booking-correct-recorded = What was recorded by mistake
help-booking-correct-reason = The reason, without personal names
help-booking-dispute = Dispute a booking, with a reason
help-booking-dispute-reason = The reason
help-booking-dispute-withdraw = Withdraw the dispute, because the facility will honour the booking

help-booking-keeping-attend = Confirm that the patient will attend their appointment
help-booking-attend-no = The patient will not attend: cancel the appointment and release the slot
help-booking-keeping-wait = Add a patient to a service's waiting list
help-booking-wait-first-date = The earliest acceptable day [default: today]
help-booking-wait-last-date = The latest acceptable day [default: in a year]
help-booking-wait-leave = Remove the patient from the waiting list
help-booking-keeping-waiting = Show the waiting list and the slot offered to each patient
help-booking-keeping-series = Book a series of visits at the same time of day
help-booking-keeping-connect = Show each participant's time for a teleconsultation and, when it is due, the link
help-booking-keeping-modality = Switch a teleconsultation to telephone, in person or video; it keeps its slot
help-booking-modality-modality = The new modality
help-booking-list-service = The service: facilities/CLUES/services/CODE
help-booking-series-place = The slot of the first visit
help-booking-series-count = Number of visits, 1 to 64
help-booking-series-days = Weekdays: mon,wed,fri [default: that of the first visit]
help-booking-series-every-weeks = Every N weeks [default: 1]
help-booking-series-best-effort = Skip visits with no available slot [default: all or none]

help-booking-list-day = Only bookings on this day (YYYY-MM-DD), in the facility's local time
help-booking-list-practitioner = One day's appointments of the practitioner with this staff number, in all services [without --day: today]

help-booking-about = Bookings
help-booking-template = Write a template for importing a facility's appointments
help-booking-template-file = The .xlsx file to create
help-booking-import = Import the appointments that a facility has already given; safe to repeat
help-booking-import-file = A CSV file or spreadsheet with a date, a time and a name in each row
help-booking-import-dry-run = Show each row's verdict and book nothing
help-booking-import-notify = Send confirmations and reminders to the patients
help-booking-import-answer = Answer a question about the file; may be repeated. --dry-run shows the questions
help-booking-imports = List the imports of appointments that can be undone
help-booking-undo-import = Cancel an import's upcoming appointments
help-booking-undo-import-number = The import's number

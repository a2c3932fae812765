### Web UI: shared parts.

web-server-cannot-check = This server cannot check credentials. Type the CURP.
web-credential-misread-expired = This credential is misread, has expired or is not genuine. Type the CURP.
web-demo-citizen = The demo's citizen

web-consent-ask-person = Ask the person
web-consent-permission-needed = Your permission is needed
web-consent-place-belongs = This place belongs to { $institutions }. Do you permit that institution to book and see you, until { $day }? You can withdraw your permission at any time.
web-consent-witness-permission-covers = You are the witness, and the permission covers this booking only. They can also answer on their telephone, in “My appointments”.
web-consent-all-institutions = All institutions
web-consent-purposes-until = For: { $purposes }. Until { $until }.
web-consent-staff-recorded = Staff recorded it on { $granted }.
web-consent-staff-recorded-2 = Staff of { $display_name } recorded it on { $granted }.
web-consent-credential-presented = The credential was presented.
web-consent-second-staff-member = A second staff member countersigned it.
web-consent-covers-booking-only = It covers one booking only.
web-consent-disputed-day = It was disputed on { $day }.
web-consent-withdrawn-day = Withdrawn on { $day }.
web-consent-ended = It has ended.
web-consent-yes-i-permit = Yes, I permit it
web-consent-i-not-permit = I do not permit it
web-consent-say-yes = They say yes: confirm
web-consent-say-no = They say no
web-consent-without-permission-place = Without permission the place is given back. An earlier one holds until withdrawn.

web-referral-desk = Referral desk
web-hospital-staff = Hospital staff
web-person-representative = The person or their representative
web-service-operator = The service's operator
web-auditor = Auditor
web-system = The system
web-looked-data = Looked at data
web-refused-access = Was refused access
web-person-own-institution = the person's own institution
web-own-data-whom-represent = their own data, or of whom they represent
web-duty = their duty
web-text-purposes = { $text } for: { $purposes }

web-not-work = That did not work
web-service-not-answer = The service did not answer
web-address-leads-no-page = This address leads to no page. Begin at the start.
web-form-comes-another-site = This form comes from another site. Nothing was done.
web-list-too-long-page = The list is too long for a page. Use the command line.
web-try-again-few-seconds = Try again in a few seconds.
web-done-already = It may be done already. This button never does it twice.
web-somebody-took-place-moment = Somebody took that place a moment ago. Choose another.
web-another-booking-way = Another booking is in the way. Choose another time, or cancel that one first.
web-place-kept-person-already = Such a place is kept for this person already. Confirm or release that one first.
web-ended-time-ago-no = This ended some time ago, and is no longer shown here.
web-try-again = Try again
web-go-back = Go back
web-go-start = Go to the start

web-skip-content = Skip to the content
web-english = English
web-sign-out = Sign out
web-screen-not-being-updated = This screen is not being updated: what you see may be old.
web-refresh = Refresh
web-emergency-call = In an emergency call
web-help = Help:

web-soon-possible = As soon as possible
web-morning-before-14-00 = In the morning, before 14:00
web-afternoon-14-00 = In the afternoon, from 14:00
web-weekend = At the weekend
web-day = Which day?
web-time = At what time?
web-1-free = { $name } · 1 free
web-name-free = { $name } · { $free } free
web-later = Later
web-choose-another-day = Choose another day
web-no-place-left = No place is left here.
web-clocks-own = { $clocks } (here: { $own })
web-hour-no-longer-free = That hour is no longer free. Choose another.
web-former-appointment-stands = Your former appointment stands.
web-following-visits-series = The following visits of the series are shifted alike.
web-label-practitioner = { $label } · practitioner { $practitioner }
web-first-appointment-booked = Your first appointment is booked.
web-look-elsewhere = Look elsewhere

web-appointment-id = Appointment { $id }
web-appointment-video-call = Appointment { $id } by video call
web-appointment-video-call-clinic = Appointment { $id } by video call at your clinic
web-appointment-telephone = Appointment { $id } by telephone
web-appointment-person = Appointment { $id } in person with the specialist
web-appointment-moved = Appointment { $id } has to be moved

web-time-away-word = { $time } away ({ $distance })
web-title-remote = { $title }, remote
web-no-triage = no triage
web-reported-ago = reported { $age } ago
web-never-reported = has never reported
web-no-travel = no travel

web-not-let-answer = { $name } did not let you in, or does not answer. Try again from the start.
web-not-let = { $name } did not let you in. Try again, or show its response to your help desk: { $error }
web-sign-cancelled-not-begin = This sign-in was cancelled, or did not begin in this browser. Begin at the start.

web-verify-receipt = Verify a receipt
web-receipt-text = The receipt's text
web-choose-file = Or choose its file
web-verify = Verify
web-signed-receipt = A signed receipt. Keep it; to check it, paste this text into “{ $check }”.
web-no-receipt-part-missing = This is no receipt, or a part is missing. Paste the whole file.
web-receipt-not-valid = The receipt is NOT valid: it was changed, or is not of this journal.
web-receipt-valid = The receipt is valid: entry { $revision } is still in the journal, unchanged.
web-number-id-when = Number { $id }, { $when }: { $status }.

web-consultation-held = The consultation is held { $modality }
web-join-video-call = Join the video call
web-telephone = By telephone:
web-page-say-how-connect = This page will say how to connect on that day, from { $from } to { $until }, { $clocks }.
web-time-connect-over = The time to connect is over.
web-call-facility-learn-how = Call the facility to learn how to connect.
web-takes-place = It takes place at { $facility }.
web-hold-modality = Hold it { $modality }

web-child = Your child
web-ward = Your ward
web-person-whom-help = The person whom you help
web-care-until = { $who }, in your care until { $date }
web-code-mark = { $who } (code { $mark })
web-ends-until = It ends on { $until }.
web-end-representation = End the representation
web-yes-end = Yes, end it. It can be resumed at the counter alone

web-login-room = There is room
web-login-beds-appointments-teleconsultations = Beds, appointments and teleconsultations in public hospitals and clinics.
web-login-demo-come-role = This is a demo: come in with any role.
web-login-sign = Sign in
web-login-login-ended = Your login has ended. Sign in again to go on where you were.
web-login-sign-name = Sign in with { $name }
web-login-enter-demo = Enter the demo
web-login-access-token = Access token
web-login-paste-service-operator = Paste the one that the service's operator gave you.
web-login-no-account = No account? Ask for your appointment at your clinic's counter or by telephone.
web-login-login-not = This login is not for “{ $workplace }”. Choose your workplace on the front page.
web-login-token-more-characters-too = The token has more than { $cookie_bytes_max } characters, too many for a browser. Get a shorter one.
web-login-where-work-today = Where do you work today?
web-login-facility-clues = The facility's CLUES
web-login-eleven-characters = Eleven characters: OCIMB000011.

web-appointments-calendar = Appointments in your calendar
web-appointments = Appointments
web-telephone-calendar-show = Your telephone's calendar can show the appointments and keep itself up to date.
web-anyone-address-sees-times = Anyone with the address sees times, numbers and modality. Keep it private.
web-new-address-former-stops = With a new address the former one stops working.
web-make-address = Make an address
web-end-address = End the address
web-address-no-longer-works = The address no longer works.
web-add-my-calendar = Add to my calendar
web-paste-address-into = Or paste this address into your calendar. It is shown only this once.

web-form-cut-off-more = The form was cut off, or has more than { $form_bytes_max } bytes. Shorten it and send it again.

web-january-february-march = January February March April May June July August September October November December
web-weekday-day-month = { $weekday } { $day } { $month }
web-day-year = { $day } { $year }

web-workplace-citizen = My appointments
web-workplace-desk = Referral desk
web-workplace-ward = Ward
web-workplace-operations = Operations room
web-workplace-auditor = Audit

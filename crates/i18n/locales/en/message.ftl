### Messages to patients, one-time codes and `cupo message`.

message-text-reader = you
message-text-relative = your relative
message-text-appointment = Your appointment
message-text-appointment-of = { $name }'s appointment
message-text-booked = You have a new appointment on { $when }.
message-text-booked-for = { $name } has a new appointment on { $when }.
message-text-reminder = Your appointment is on { $when }.
message-text-reminder-for = { $name }'s appointment is on { $when }.
message-text-offer = A slot is available for { $name } on { $when }.
message-text-moved = { $appointment } has changed: it is now on { $when }.
message-text-elsewhere = { $appointment } is now at another facility, on { $when }.
message-text-closed = { $appointment } on { $when } has to be rescheduled.
message-text-reconfirmed = { $appointment } on { $when } is going ahead.
message-text-cancelled = { $appointment } on { $when } was cancelled.
message-text-series-cancelled = These appointments for { $name } were cancelled: { $when }.
message-text-series-dates = the { $count } in the series from { $first } at { $time } to { $last }
message-text-offer-withdrawn = The slot held for { $name } on { $when } is no longer available.
message-text-deadline = Confirm it before { $until }.
message-text-place = Place: { $place }.
message-text-place-in-link = Place: { $place } (see link).
message-place-health-unit = health unit { $name }
message-place-medical-unit = medical unit
message-place-medical-unit-in = medical unit in { $town }
message-text-do-not-go = Do not go.
message-text-moved-from = It had been moved from { $day } at { $time }.
message-text-no-show = Missing it leaves another patient without one.
message-text-replies = Reply YES { $number } or CANCEL { $number }.
message-text-questions = Questions: { $call }.
message-text-book-again = To book again, { $call }.
message-text-preparation = You must prepare: read the link.
message-text-link-confirm = Confirm, change or cancel:
message-text-link-video = Join, change or cancel:
message-text-link-offer = Accept or decline:
message-text-link-reschedule = Choose another time:
message-result-subject = Your result
message-result-released = A result is ready for { $name }.
message-result-corrected = There is a corrected result for { $name }. Do not use the earlier copy.
message-result-withdrawn = A result for { $name } is no longer valid. Do not use that copy.
message-result-link = Ask at your clinic, or sign in: { $link }
message-text-code-phone = { $code } is your code to verify this phone for your appointments. It expires in { $minutes } minutes.
message-text-code-consent = { $code } is your code for a decision on your consent. Give it to staff only if you agree. It expires in { $minutes } minutes.
message-text-code-consent-institution = { $code } is your code for consent. Give it to the staff of { $institution } only if you agree. It expires in { $minutes } minutes.

message-reason-unknown-link = the link is incomplete or no longer valid, or its appointment has started or ended
message-reason-unknown-link-hint = open the link in the latest message, or call your clinic
message-video-not-open = this appointment has no open video call to join from home; the room opens { $minutes } minutes before the start
message-video-patient = Patient
message-video-staff = Health staff
message-reason-code-wrong = the code is wrong, has expired or has been used
message-reason-code-wrong-hint = check the latest message; after 10 minutes or 5 attempts, ask for a new code
message-reason-code-not-sent = the code could not be sent
message-reason-code-not-sent-hint = check the number and ask for another; if that fails too, tell the operator of the SMS gateway
message-reason-phone-missing = the person has no phone number on record
message-reason-phone-missing-hint = record their mobile number first
message-reason-phone-unverified = the person has no verified phone
message-reason-phone-unverified-hint = they can verify it in their account or at their own clinic; until then, use their credential
# A limit, inserted as $bound into errors such as reason-out-of-bounds.
message-bound-codes = at most 10 codes a day per person; try again tomorrow
message-code-six-digits = must have the 6 digits from the message
message-code-or-credential = send either the code or the credential, not both
message-code-eight-digits = must have the 8 digits from the message
message-text-code-sign-in = { $code } is your code to sign in. Do not share it, not even with staff. It expires in { $minutes } minutes.

message-settings-invalid = cannot send messages with this value of { $key }
message-settings-invalid-hint = correct that setting, or remove the [messages] section from cluster.toml
message-settings-sender-length = 1 to { $limit } characters
message-settings-need-keys = sending messages needs the identity keys, which sign the links in them
message-settings-need-https = give a URL that starts with https://, or with http:// if it is on this machine
message-settings-need-line = give the path of a file with the line "{ $name } = VALUE", without spaces or accents in the value
message-settings-weak-secret = { $name } must have at least { $least } letters or digits, and nothing else; generate it with: openssl rand -hex 16
message-settings-providers = kannel, twilio or whatsapp, each at most once
message-settings-abroad = a list with "{ $name }", if your institution allows patients' numbers and messages to leave the country; otherwise use kannel
message-settings-from = the sender that the provider assigned, in letters and digits with an optional +
message-settings-need-secret = give the path of a file that contains the gateway's secret; generate the secret with: openssl rand -base64 32

message-event-called = patient reached by phone
message-event-opted-out = a phone opted out of messages
message-event-opted-in = a phone resumed its messages
message-event-call-unanswered = call not answered
message-event-link-answered = patient answered by link
message-evidence-one-time-code = code sent to their phone
# The message-kind-* labels name the kind of a message to a patient.
message-kind-none = none
message-kind-confirmation = confirmation
message-kind-reminder = reminder
# A message that offers a slot to a patient on a waiting list.
message-kind-offer = offer
message-kind-change = change
message-kind-cancellation = cancellation
message-kind-result-released = result ready
message-kind-result-corrected = result corrected
message-kind-result-withdrawn = result withdrawn
message-kind-medicine-reserved = medicine set aside
message-kind-medicine-released = medicine released
message-status-pending = pending
message-status-accepted = accepted
message-status-delivered = delivered
message-status-failed = failed
# Delivery status: the patient has no phone number or e-mail address on record.
message-status-no-contact = no contact
# Delivery status: staff told the patient by phone.
message-status-called = called

message-column-booking = subject
message-column-kind = message
message-column-status = status
message-column-provider = provider
message-column-response = response
message-column-updated = updated
message-column-room = room
message-column-last-digits = phone ends in
message-column-expires = expires
message-phone-verified = phone verified

message-test-text = { $code } is a test code. There is nothing to do.
message-test-bad-address = must be a mobile number of 10 digits, one with + and its country code, or an e-mail address
message-test-no-provider = matches no provider that reaches that address; check [messages] in cluster.toml, then run cupo settings reload
message-test-timed-out = no response in time; check the URL and the firewall

message-reply-confirmed = Thank you, appointment { $number } is confirmed.
message-reply-cancelled = Appointment { $number } is cancelled. To book again, call your clinic.
message-reply-released = Slot { $number } is no longer held. Questions: call your clinic.
message-reply-moved = Nothing was changed: appointment { $number } was moved and has a new number. Reply with the one in the latest message.
message-reply-closed = Appointment { $number } has to be rescheduled. Do not go: call your clinic.
message-reply-outdated = Nothing was changed: your text about appointment { $number } arrived late. If you still want that, send it again.
message-reply-unchanged = Nothing was changed. Check the number in the latest message, or call your clinic.
message-reply-help = Nothing was changed. Reply YES or CANCEL and the booking number, or STOP for no more messages. Emergencies: 911.
message-reply-opted-out = This phone will get no more notices. Your appointments stand. Reply START to get them again.
message-reply-opted-in = This phone will get notices again.
message-reply-opt-out-failed = We could not record your request. Please ask at your clinic.

message-help-about = Messages to patients, the call list and one-time codes
message-help-list = List the latest message about each appointment of a facility
message-help-facility = The facility's CLUES
message-help-unreached = Only the patients who need a call
message-help-results = List the undelivered messages about results instead
message-help-medicines = List the undelivered messages about medicines instead
message-help-test = Send a test message, and print each provider's response
message-help-test-to = Your phone number or e-mail address
message-help-test-provider = Use only this provider: kannel, twilio, whatsapp, gateway or smtp
message-help-called = Record that staff spoke to the patient by phone
message-help-called-about = The booking's number, a result as attachments/7, or a medicine as lines/7
message-help-no-answer = Nobody answered: return the patient to the call list
message-help-show = Show the appointment that a link in a message refers to
message-help-confirm = Confirm a link's appointment, or accept its offered slot
message-help-cancel = Cancel a link's appointment, or decline its offered slot
message-help-join = Mark the patient as waiting in a link's video visit, and print the room's address
message-help-link = The link, or its last segment
message-help-send-code = Send a one-time code to a person's phone
message-help-for-consent = Send a code for giving consent, instead of one for verifying the phone
message-help-confirm-phone = Verify a person's phone with the code that it received
message-help-code = The 6 digits from the message
message-help-consent-code = The code from cupo message send-code --for-consent. It counts as the person's own decision

# Printed by cupo demo: the address of the simulated phone that shows patients' messages.
message-phone-address = Phone http://{ $address }/
message-phone-title = Messages
message-phone-empty = No messages yet. Book an appointment, and its confirmation will appear here.
message-phone-to = To { $to }

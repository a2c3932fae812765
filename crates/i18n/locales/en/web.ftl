### Web UI: shared parts.

web-server-cannot-check = This server cannot check credentials. Type the CURP.
web-credential-unreadable-expired = The credential is unreadable, expired or not genuine. Type the CURP.
web-demo-patient = Demo patient

web-consent-ask-patient = Ask the patient
web-consent-consent-needed = Your consent is needed
web-consent-place-belongs = This place belongs to { $institutions }. Do you authorise that institution to book for you and treat you, until { $day }? You can withdraw your consent at any time.
web-consent-witness-consent-covers = You are the witness, and the consent covers this booking only. The patient can also answer on their phone, in “My appointments”.
web-consent-all-institutions = All institutions
web-consent-purposes-until = For: { $purposes }. Until { $until }.
web-consent-staff-recorded = Staff recorded this consent on { $granted }.
web-consent-staff-recorded-2 = Staff of { $display_name } recorded this consent on { $granted }.
web-consent-credential-presented = The credential was presented.
web-consent-second-staff-member = A second staff member countersigned this consent.
web-consent-covers-booking-only = This consent covers one booking only.
web-consent-disputed-day = This consent was disputed on { $day }.
web-consent-withdrawn-day = Withdrawn on { $day }.
web-consent-no-longer-valid = This consent is no longer valid.
web-consent-yes-i-consent = Yes, I consent
web-consent-i-not-consent = I do not consent
web-consent-patient-consents = The patient consents: confirm
web-consent-record-only = The patient consents: record the consent
web-consent-patient-declines = The patient declines
web-consent-without-consent-place = Without consent the place is released. An earlier consent stays valid until it is withdrawn.

web-service-operator = Service operator
web-staff-account = { $role }, account { $number }
web-auditor = Auditor
web-system = The system
web-viewed-data = Viewed data
web-denied-access = Was denied access
# Shown as the legal basis of an entry in an access log.
web-own-data-person-represent = The data is their own, or that of someone they represent.
web-duties = It is part of their job.
# A log entry: $text says what happened to a consent, and $purposes lists what it covers.
web-text-purposes = { $text } for { $purposes }
web-event-booking = { $kind ->
    [COMMITMENT_STATUS_HELD] A place was held
    [COMMITMENT_STATUS_BOOKED] A place was booked
    [COMMITMENT_STATUS_RELEASED] The held place was given up
    [COMMITMENT_STATUS_EXPIRED] The held place was not confirmed in time
    [COMMITMENT_STATUS_CANCELLED] The booking was cancelled
    [COMMITMENT_STATUS_FULFILLED] The care was completed
    [COMMITMENT_STATUS_NO_SHOW] The patient did not come
    [COMMITMENT_STATUS_TRANSFERRED] The booking moved to another place or time
    [COMMITMENT_STATUS_UNREPORTED] Nobody recorded how the booking ended
    [COMMITMENT_STATUS_WITHDRAWN] The booking ended for lack of consent
    [KIND_BOOKED] The booking was confirmed
    [KIND_EXTENDED] The place was held for longer
    [KIND_ARRIVED] The patient arrived
    [KIND_OVERDUE] The patient did not arrive when expected
    [KIND_DISPUTED] The facility reported that it cannot honour the booking
    [KIND_DISPUTE_WITHDRAWN] The facility reported that it can honour the booking after all
    [KIND_CORRECTED] A mistake was corrected, and the booking went back to “{ $status }”
    [RESTORED] The cancellation was undone
    [KIND_EXCHANGED] The patient swapped places with another
    [KIND_ATTENDING] The patient confirmed that they will come
    [KIND_OFFERED] The place was offered to someone on the waiting list
    [KIND_MODALITY_SET] The way of holding the consultation changed
    [KIND_REPLACED] A new booking replaced this one
    [KIND_CALL_UNANSWERED] The patient was called and did not answer
   *[other] { $label }
}
web-event-person = { $kind ->
    [KIND_PERSON_REGISTERED] The person was registered
    [KIND_PERSON_LINKED] An identifier was added to the record
    [KIND_PERSON_UNLINKED] An identifier was removed from the record
    [KIND_PERSON_ERASED] The person's data was erased
    [KIND_PERSONS_MERGED] Two records of the same person were merged
    [KIND_AFFILIATION_CHANGED] The coverage was updated
    [KIND_CREDENTIAL_CHANGED] The credential was updated
    [KIND_CONSENT_GRANTED] Consent was given
    [KIND_CONSENT_REVOKED] A consent was withdrawn
    [KIND_CONSENT_REQUESTED] The patient was asked for consent
    [KIND_CONSENT_ANSWERED] The patient answered a request for consent
    [KIND_CONSENT_REQUEST_EXPIRED] A request for consent was not answered in time
    [KIND_CONSENT_COUNTERSIGNED] A second staff member confirmed a consent
    [KIND_CONSENT_DISPUTED] The patient reported a consent that they did not give
    [KIND_CONSENT_DISPUTE_CLOSED] An auditor reviewed a disputed consent
    [KIND_ORDER_ENTERED] A judge's order was entered
    [KIND_ORDER_COUNTERSIGNED] A judge's order was confirmed
    [KIND_ORDER_ENDED] A judge's order ended
    [KIND_BASIS_CHANGED] The permission behind a booking changed
    [KIND_UNDECIDED] The patient had to decide whether to keep a booking
    [KIND_JUSTIFICATION_OWED] An emergency booking had to be explained
    [KIND_JUSTIFIED] An emergency booking was explained
    [KIND_JUSTIFICATION_OVERDUE] An emergency booking was not explained in time
    [KIND_ENVELOPE_ATTACHED] Protected details were attached to a booking
    [KIND_ENVELOPE_RELEASED] The facility received the protected details
    [KIND_ENVELOPE_SHREDDED] A booking's protected details were destroyed
    [KIND_PERSON_DIED] The death was recorded
    [KIND_PERSON_LIVES] A death recorded by mistake was undone
    [KIND_REPRESENTATIVE_ADDED] A representative was added
    [KIND_REPRESENTATIVE_REMOVED] A representative was removed
    [KIND_IDENTIFICATION_UNDONE] A mix-up of two people was corrected
    [KIND_IDENTITY_CHANGE_PROPOSED] A merge of the record, or a CURP for it, was requested
    [KIND_DETAILS_CHANGED] The personal details were changed
    [KIND_PHONE_VERIFIED] The mobile number was verified
    [KIND_DETAILS_DESTROYED] The personal details were deleted
    [KIND_BOOKING_SUMMARY_CHANGED] A booking's summary was changed
    [KIND_REFERRAL_SUMMARY_CHANGED] A referral's summary was changed
    [KIND_CALENDAR_SHARED] A link to the calendar was created
    [KIND_CALENDAR_ENDED] The link to the calendar was turned off
   *[other] { $label }
}
web-event-referral = { $kind ->
    [KIND_REQUESTED] Care at another facility was requested
    [KIND_TRIAGED] The urgency of the case was assessed
    [KIND_DECIDED] A search for a free place was made
    [KIND_OFFERED] A facility was asked for a place
    [KIND_AGREED] A facility agreed, and the patient was asked for consent
    [KIND_ACCEPTED] A facility accepted the patient
    [KIND_REFUSED] A facility declined the patient
    [KIND_OFFER_ENDED] A facility's answer is no longer awaited
    [KIND_ADVANCED] The referral moved on
    [KIND_ESCALATED] The referral was flagged for attention
    [KIND_REOPENED] The search for a place resumed
    [KIND_RETURN_OWED] Follow-up care had yet to be arranged
    [KIND_RETURNED] Follow-up care was arranged
    [KIND_CLOSED] The referral was closed
    [KIND_CLOSE_UNDONE] The referral was reopened
    [KIND_ACKNOWLEDGED] The hospital confirmed that it expects the patient
    [KIND_ACKNOWLEDGEMENT_OVERDUE] The hospital did not confirm in time
    [KIND_TELEPHONED] The hospital was reached by phone
    [KIND_JOINED_INCIDENT] The patient was added to an incident
    [KIND_TRANSFER_NOTED] The transfer note was written
    [KIND_QUESTION_ASKED] More information was requested
    [KIND_QUESTION_ANSWERED] The missing information was sent
    [KIND_ADVISED] A specialist gave advice
    [KIND_RETURN_NOTED] The return note was written
   *[other] { $label }
}
web-event-care = { $kind ->
    [KIND_DOCUMENTS_LISTED] Viewed the list of documents
    [KIND_STUDY_BOOKED] A study was booked
    [KIND_STUDY_CANCELLED] A study was cancelled
    [KIND_LINE_ENTERED] A medicine was noted as still owed
    [KIND_LINE_RESERVED] A medicine was set aside
    [KIND_LINE_RELEASED] A medicine is no longer set aside
    [KIND_LINE_LAPSED] A medicine was not collected in time
    [KIND_LINE_DISPENSED] A medicine was handed over
    [KIND_DISPENSING_UNDONE] A handover recorded by mistake was undone
    [KIND_LINE_CANCELLED] A pending medicine was cancelled
    [KIND_LINE_EXPIRED] A prescription expired
    [KIND_DOCUMENT_PUBLISHED] A document was added to the list
    [KIND_DOCUMENT_REMOVED] A document was removed from the list
    [KIND_DOCUMENT_REQUESTED] A document was requested
    [KIND_DOCUMENT_SENT] A document was sent
    [KIND_DOCUMENT_FETCHED] A document was downloaded
    [KIND_DOCUMENT_DECLINED] A document was not sent, or was taken back
    [KIND_DOCUMENT_REQUEST_CLOSED] A request for a document was closed
    [KIND_RESULT_CORRECTED] A result was corrected
    [KIND_ATTACHMENT_ADDED] A file was added
    [KIND_ATTACHMENT_OPENED] A file was opened
    [KIND_ATTACHMENT_RELEASED] A result was shared with the patient
    [KIND_ATTACHMENT_REMOVED] A file was taken back
   *[other] { $label }
}
web-event-basis = { $kind ->
    [BASIS_KIND_CONSENT] The patient gave consent.
    [BASIS_KIND_JUDICIAL_ORDER] A judge ordered it.
    [BASIS_KIND_EMERGENCY] It was an emergency.
    [BASIS_KIND_CONSENT_REQUEST] The patient was asked for consent and had yet to answer.
    [BASIS_KIND_KEPT] The permission ended, but the booking was kept.
   *[other] No reason was recorded.
}

web-request-could-not = The request could not be completed
web-service-not-respond = The service did not respond
web-page-not-exist = This page does not exist. Go back to the home page.
web-form-came-another-site = This form came from another site. Nothing was changed.
web-list-too-long-page = The list is too long for a page. Use the command line.
web-try-again-few-seconds = Try again in a few seconds.
web-succeeded-already = The operation may have succeeded already. It is safe to retry: it will not be done twice.
web-consent-missing = This institution does not cover the person, and has no legal basis for this. It needs their consent or a judicial order; in an emergency, set the triage level. Without their credential or a countersignature, a consent covers one booking only.
web-place-taken-moment-ago = That place was taken a moment ago. Choose another.
web-another-booking-conflicts = Another booking conflicts with this one. Choose another time, or cancel that one first.
web-place-type-already-held = A place of this type is already held for this patient. Confirm or release that one first.
web-ended-time-ago-no = This hold or booking ended some time ago, and is no longer shown here.
web-try-again = Try again
web-go-back = Go back
web-go-home-page = Go to the home page

web-skip-content = Skip to content
# The name of this file's language, in that language, for language selectors.
web-english = English
web-sign-out = Sign out
web-refresh = Refresh
# In the page footer, followed by the emergency telephone number.
web-emergency-call = In an emergency call
web-help = Help:

web-soon-possible = As soon as possible
web-morning-before-14-00 = In the morning, before 14:00
web-afternoon-14-00 = In the afternoon, from 14:00
web-weekend = At the weekend
web-day = Which day?
web-time = At what time?
web-later = Later times
web-choose-another-day = Choose another day
web-no-slots-left = No slots are left here.
# Follows a time: $clocks names its time zone, and $own is the same moment in the viewer's zone.
web-clocks-own = { $clocks } (at this facility: { $own })
web-time-no-longer-available = That time is no longer available. Choose another.
web-previous-appointment = Your previous appointment is unchanged.
web-following-visits-series = The following visits of the series are shifted too.
web-label-practitioner = { $label } · practitioner { $practitioner }
web-first-appointment-booked = Your first appointment is booked.
web-search-elsewhere = Search elsewhere

web-appointment-id = Appointment { $id }
web-appointment-video-call = Appointment { $id } by video call
web-appointment-video-call-clinic = Appointment { $id } by video call at your clinic
web-appointment-telephone = Appointment { $id } by telephone
web-appointment-person = Appointment { $id } in person with the specialist
web-appointment-must = Appointment { $id } must be rescheduled

web-time-away-distance = { $time } away ({ $distance })
web-time-approximate = { $time } (est.)
web-title-remote = { $title }, remote
web-bed-adult = { $area } for adults
web-bed-paediatric = { $area } for children
web-bed-isolation = { $ward }, with isolation
web-bed-ventilator = { $ward }, with ventilator
web-bed-isolation-ventilator = { $ward }, with isolation and ventilator
web-not-triaged = not triaged
# Says when a ward last reported its beds.
web-reported-ago = reported { $age } ago
web-never-reported = has never reported
web-near-label = Postcode or municipality
web-near-credit = Approximate locations, adapted from geonames.org (CC BY) and INEGI.
web-near-from = Searching from { $name }
web-near-hint = For example, “68000” or “Guadalupe, Nuevo León”
# Replaces the travel time in a search result for a remote consultation.
web-no-travel = no travel

web-sign-failed-not-responding = Sign-in with { $name } failed, or it is not responding. Try again from the start.
web-rejected-sign = { $name } rejected the sign-in. Try again, or show its response to your help desk: { $error }
web-sign-cancelled-not-started = This sign-in was cancelled, or was not started in this browser. Go back to the home page.

web-verify-receipt = Verify a receipt
web-receipt-text = Receipt text
web-choose-file = Or choose its file
web-verify = Verify
web-signed-receipt = A signed receipt. Keep it; to verify it, paste this text into “{ $check }”.
web-not-receipt-incomplete = This is not a receipt, or it is incomplete. Paste the whole file.
web-receipt-not-valid = The receipt is NOT valid: it was altered, or does not belong to this journal.
web-receipt-valid = The receipt is valid: entry { $revision } is still in the journal, unchanged.
web-number-id-when = Booking { $id }, { $when }: { $status }.

# $modality is a phrase such as "by telephone".
web-consultation-modality = The consultation is { $modality }
web-video-connect = Connect
web-video-patient-waiting = Patient waiting
web-video-entering = Joining the video call
web-join-video-call = Join the video call
web-telephone = By telephone:
web-page-show-how-connect = This page will show how to connect on that day, from { $from } to { $until }, { $clocks }.
web-time-connect-passed = The time to connect has passed.
web-call-facility-find-out = Call the facility to find out how to connect.
web-takes-place = Go to { $facility } for the consultation.
web-switch-consultation = Switch to a consultation { $modality }

# Names a person whom the user represents.
web-child = Your child
web-person-under-guardianship = The person under your guardianship
web-person-help = The person you help
web-in-your-care-until = { $who }, in your care until { $date }
# $who is a represented person, and $mark is a short identifier that tells such people apart.
web-code-mark = { $who } (code { $mark })
web-valid-until = Valid until { $until }.
web-representation-limited = Unconfirmed: it only allows booking, moving and cancelling. A second staff member must check the documents and confirm it.
web-end-representation = End the representation
web-yes-end = Yes, end the representation. It can only be resumed at the counter

web-login-find-bed-appointment = Find a bed or an appointment
web-login-beds-appointments-teleconsultations = Find and book beds, appointments and video visits in Mexico’s public health services.
web-login-demo-sign-role = In this demo you can try any job.
web-login-sign = Sign in
web-login-session-expired = Your session has expired. Sign in again to continue where you left off.
web-login-sign-name = Sign in with { $name }
web-login-enter-demo = Enter the demo
web-login-access-token = Access token
web-login-paste-token-service = Paste the token that the service operator gave you.
web-login-no-account = No account? Book your appointment at your clinic's counter or by phone.
web-login-curp = Your CURP
web-login-curp-hint = We will send a code to the mobile number that you verified at your clinic.
web-login-code-title = Enter your code
web-login-code = Eight-digit code
web-login-code-hint = If this CURP has a verified mobile number, it will receive a code that expires in { $minutes } minutes.
web-login-code-missing = No code?
web-login-code-wait = Wait a minute before you ask for another. You can get up to { $max } a day, and only the latest works.
web-login-code-verify-phone = If this is your first time, you changed your number or institution, or you have had no appointments for months, ask your clinic's counter to verify your phone. It can be your family's phone.
web-login-account-not-role = This account does not have the role “{ $workplace }”. Choose your role on the home page.
web-login-token-more-characters-too = The token has more than { $cookie_bytes_max } characters, too many for a browser. Get a shorter one.
web-login-facility-working-today = Which facility are you working at today?
web-login-facility-clues = The facility's CLUES
web-login-eleven-characters = Eleven letters and digits, such as OCIMB000011.

web-appointments-calendar = Appointments in your calendar
web-appointments = Appointments
web-phone-calendar-show = Your phone's calendar can show the appointments and update automatically.
web-anyone-link-see-times = Anyone with the link can see the appointments' times, booking numbers and format, but nothing else. Keep it private.
web-creating-new-link-disables = Creating a new link disables the previous one.
web-create-link = Create a link
web-disable-link = Disable the link
web-link-disabled = The link has been disabled.
web-add-my-calendar = Add to my calendar
web-paste-link-into-calendar = Or paste this link into your calendar. It is shown only once.

web-form-incomplete-exceeds = The form was incomplete, or exceeds { $form_bytes_max } bytes. Shorten it and send it again.

# The twelve month names, separated by spaces.
web-january-february-march = January February March April May June July August September October November December
# A date, such as "Monday 4 January".
web-weekday-day-month = { $weekday } { $day } { $month }
# Adds the year to a date; $day is the date without it.
web-day-year = { $day } { $year }

web-workplace-citizen = My appointments
web-workplace-desk = Referral desk
# The name of the hospital staff's section of the site.
web-workplace-ward = Ward
# The name of the operators' section of the site, which shows national occupancy.
web-workplace-operations = Operations room
web-workplace-auditor = Audit
web-gallery-title = Components
web-guide = Help
web-guides = User guides
web-guide-contents = Contents
web-guide-downtime = What to do if cupo does not respond
web-downtime-sheet = Downtime sheet
web-downtime-hint = The sheet has a state's free beds and hospital telephone numbers, and no patient data. Download it at the start of each shift: it opens and prints without a network.
web-downtime-download = Download the sheet
web-downtime-no-hospitals = No hospital of that state takes part in cupo. Choose another state.

## The page frame and the components.

web-close = Close
web-open = Open
web-more = More
web-all-sections = All sections
web-back = Back
web-sections = Sections
web-own-account = My account
web-sample-data = Sample data
web-time-ago = { $age } ago
web-deadline-left = Time left
web-deadline-passed = Overdue by
web-deadline-clock = Due: { $time }
web-outage-title = No connection to the service
web-outage-advice = This page has not been updated for { $age }. If it is urgent, use the telephone. Keep it open: it will catch up by itself.
web-response-incomplete = The service sent an incomplete response (“{ $field }” is missing). Check whether the change was saved before you repeat it, and tell support.
web-form-field-invalid = The field “{ $field }” is missing or invalid. Go back to the form and check it.
web-silence-title = This screen has no sound: an emergency’s alarm will not be heard.
web-silence-advice = Press “Turn sound on”.

### Web UI: desk pages.

web-desk-covered-another = The patient is covered by { $covered }. Any other institution needs the patient's consent, except in an emergency.
web-desk-neither-covers-nor-consent = { $own } does not cover this patient and does not have their consent. Each search result shows what is needed to book it.
web-desk-not-cover-but = { $own } does not cover this patient, but has an authorisation. Each search result shows whether that authorisation is sufficient.
web-desk-credential-no-longer-valid = This credential is no longer valid. Check their identity with another document.
web-desk-whether-credential-replaced = This server cannot check whether the credential has been replaced.
web-desk-patient-record-no-longer = That patient's record is no longer open on this computer. Scan their credential again.
web-desk-see-place-already = See the place already requested for this patient
web-desk-served-earlier-computer = Served earlier at this computer: { $text }
web-desk-see-bed-already-booked = See the bed already booked for this patient, booking { $id }
web-desk-patient-need = What does the patient need?
web-desk-edit-need = Change
web-desk-coverage = Coverage
web-desk-example-icu-adult = For example: ICU woman 70 years stroke red · cardiology
web-desk-adult-assumed = No age: adult bed
web-desk-search = Search
web-desk-use-choose-enter-take = Use ↑ ↓ to choose and Enter to take the place.
# Link under an appointment slot in the search results.
web-desk-another-day-time = Another day or time
web-desk-series-visits = Series of visits
web-desk-consulting-room-series = Room or series
web-desk-needs-consent = Needs their consent
# Button that reserves a place temporarily, until it is confirmed.
web-desk-hold = Hold
web-desk-hold-ask-consent = Hold and ask for consent
web-desk-book-now = Send here
web-desk-keep-here = Keep here
web-desk-send-question = Send the patient to { $name }?
web-desk-send-ask-doctor = Check with the doctor first.
web-desk-send-confirm = Yes, send
web-desk-sending-explained = Sending books the bed and alerts the hospital.
web-desk-acceptance-needed = A hospital must accept the patient
web-desk-referral-explained = When you refer them, the system finds a place and asks for you.
web-desk-refer-relaxed = Ask for such a bed
web-desk-closest-matches = The closest matches
web-desk-beds-found = { $count ->
    [one] { $count } option with a free bed
   *[other] { $count } options with a free bed
  }
web-desk-appointments-found = { $count ->
    [one] { $count } appointment option
   *[other] { $count } appointment options
  }
web-desk-free-beds = { $count ->
    [one] { $count } free bed
   *[other] { $count } free beds
  }
web-desk-free-beds-of = { $count } of { $total } free
web-desk-time-bar = { $travel } min of travel and { $wait } min of waiting on arrival
web-desk-treated-in = in { $duration }
web-desk-legend-elapsed = Elapsed
web-desk-legend-travel = Travel
web-desk-legend-wait = Wait
web-desk-legend-limit = Limit
web-desk-no-place-type-available = No place of this type is available right now.
web-desk-no-facility-country-offers = No facility in the country offers this.
web-desk-excluded-places = Excluded places
web-desk-refer-system-searches = Refer the patient
web-desk-credential = Patient with a credential

web-desk-record-consent = Record their consent
web-desk-ask-authorise-book = Ask them: do you authorise { $institution } to book places for you and to see your bookings and documents for { $days } days? You can withdraw your consent at any time.
web-desk-credential-code = Their credential's code
web-desk-scan-even-scanned-open = Scan the credential here, even if you scanned it to open the patient's record. Without it, the consent covers one booking until a colleague countersigns it.
web-desk-patient-consents = The patient consents: record it
web-desk-consent-id = Consent { $id }
web-desk-countersign-withdraw = Countersign or withdraw a consent
web-desk-consent-number = Consent number
web-desk-ask-colleague-recorded = Get the number from the colleague who recorded the consent.
web-desk-enter-only-number = Enter only the number.
web-desk-open = Open
web-desk-open-bookings-documents = To open the patient's bookings and documents, ask a colleague to sign in and countersign consent { $id }.
web-desk-countersign-only-also-know = Countersign this consent only if you also know that the patient gave it.
web-desk-countersign = Countersign
web-desk-patient-withdraws = The patient withdraws the consent
web-desk-patient-denies-giving = The patient denies giving this consent: report it
web-desk-back-patient = Back to the patient

web-desk-patient-also-booking = This patient also has booking { $other }. Cancel the one they do not need.
web-desk-next-patient = Next patient
# Tag on an emergency booking that was not justified by its deadline.
web-desk-overdue = overdue
web-desk-patient-life-danger = The patient's life was in danger
web-desk-patient-unable-consent = The patient was unable to consent
web-desk-no-nearer-place = There was no nearer place
web-desk-own-institution-full = Their own institution was full
web-desk-declared-emergency-error = It was declared an emergency in error
web-desk-change-day-time = Change the day or time
web-desk-bookings = Their bookings
web-desk-consent-booking-ended = The consent or emergency that allowed this booking has ended. The patient has until { $deadline } to decide whether to keep the booking. Rescheduling it or receiving the patient needs a new consent.
web-desk-consents-staff-recorded = Consents that staff recorded
web-desk-see-bookings-need-consent = To see their bookings you need their consent, with their credential or a colleague's countersignature.
web-desk-find-another-place-patient = Find another place for this patient
web-desk-back-referral = Back to the referral

web-desk-open-2 = Open
web-desk-unidentified-patient = Unidentified patient
web-desk-new-patient = Attend to a patient
web-desk-identify-hint = Scan their credential or type their CURP in the search box above.
web-desk-served-computer = Served at this computer
web-desk-emergencies-justify = Emergencies to justify
web-desk-overdue-2 = Overdue
web-desk-waiting-triage = Waiting for triage
web-desk-searching-place = Finding a place
web-desk-awaiting-transfer-transit = Awaiting transfer or in transit
web-desk-arrived = Arrived

web-desk-referral-id = Referral { $id }
# Tag on a referral that has missed a deadline.
web-desk-overdue-3 = overdue
web-desk-ask-patient-consent = Ask for the patient's consent
web-desk-facilities-contacted = Facilities contacted
web-desk-transport-arranged = Transport arranged
web-desk-patient-left = The patient has left
web-desk-arrives-duration = Arrives in { $duration }
web-desk-expected-arrival = Expected arrival: { $time }
web-desk-set-triage-level = Set the triage level
web-desk-lower-triage-closes-note = If you lower the triage and it is no longer an emergency, a hospital of another institution cannot read the note or the allergies without the patient's consent. If the patient has not left yet, the bed also needs that consent.
web-desk-close-referral = Close the referral
web-desk-hospital-accepts = the hospital accepts: the patient's consent is pending
web-desk-patient-already-another = This patient already has another bed, booking { $other }. Have it cancelled if it is not needed.
web-desk-no-place-type-available-within = No place of this type is available within the search radius yet. One will be requested as soon as it is.
web-desk-referrals-ahead-nationwide = { $before ->
    [one] { $before } referral is ahead of this one nationwide.
   *[other] { $before } referrals are ahead of this one nationwide.
}
web-desk-first-in-queue = It is first in the queue for this kind of place.
web-desk-search-paused = The search is paused: this patient's referral { $other } already has a place of this type.

web-desk-representatives = Their representatives
web-desk-record-representative = Record a representative
web-desk-representative-curp = The representative's CURP or credential
web-desk-proof-checked-besides = Proof of relationship, besides the representative's identification
web-desk-choose = Choose one
web-desk-parent-birth-certificate = Parent: birth certificate
web-desk-guardian-court-decision = Guardian: court decision
web-desk-helper-patient-requests = Helper: the patient requests one in person
web-desk-parent-child-curp = For a parent: the child's CURP again, if they have one
web-desk-ends-optional = Ends on (optional)
web-desk-without-date-valid-year = Without an end date, the representation lasts a year or, if you enter the child's CURP, until the child turns 18. Parents and guardians can also give consent; a helper cannot. You are logged as the person who recorded it. After an extension, it only allows booking until a second person confirms it.
# Button that records a representative.
web-desk-record = Record
web-desk-representative-to-confirm = To confirm: { $who }
web-desk-representative-check = Check their ID and the proof of the relationship yourself.
web-desk-representative-differs = That is not the person whom your colleague recorded. Check their CURP or credential.
web-desk-representative-still-unconfirmed = Your account cannot confirm this representative. Ask at another facility of the institution, or ask an operator.
web-desk-curp-not-belong-patient = That CURP does not belong to the patient you are serving.

web-desk-book-several-places = Book several places
web-desk-facility-hour-clocks = Teleconsultation from this facility, at { $hour }, { $clocks }
web-desk-consulting-room = Consulting room
web-desk-telemedicine-station = Telemedicine station
web-desk-telephone-ward = Telephone the hospital
web-desk-telephone-now = No answer: call the hospital.
web-desk-telephone-number = If they do not confirm, call
web-desk-telephone-unknown = This hospital has listed no phone number. If it does not confirm, reach it by radio or through 911.
web-desk-telephoned = I have told them by telephone
web-desk-telephone-no-delay = Do not delay the transfer while you wait for the answer.
web-desk-not-needed = Not needed
web-desk-nothing-facility-free = No consulting room or telemedicine station at this facility is free for the whole consultation. Choose another time.
web-desk-hold-all-together = Hold all these places together
web-desk-series-visits-time = A series of visits at that time
web-desk-number-visits = Number of visits
web-desk-days-mon-thu = Days (such as mon, thu)
web-desk-interval-weeks = Interval in weeks
web-desk-enter-only-number-visits = If you enter only the number of visits, they are weekly, on the same day.
web-desk-book-all-none = Book all or none
web-desk-book-available = Book those that are available
web-desk-book-despite-conflict = Both are needed: book anyway
web-desk-bed-already-booked = Your facility has already booked a bed for this patient, so no other was requested. To change the hospital, cancel that booking first.
web-desk-series-consent = Ask whether the patient authorises { $institution } to book and provide these visits. A series needs their credential, a code sent to their phone, or a colleague's countersignature.
web-desk-series-consent-until = The consent is valid until { $day }.
web-desk-visits-booked = { $booked ->
    [one] { $booked } visit booked of { $visits_count }
   *[other] { $booked } visits booked of { $visits_count }
  }

web-desk-search-box = Search by CURP, credential, booking, referral or name
web-desk-home = Home
web-desk-no-such-number = This desk has no case with the number { $id }. Check the number, or find the patient by CURP or credential.
web-desk-no-such-name = No patient with an active case at this facility has that name. To serve someone else, scan their credential or type their CURP.
web-desk-matching-patients = Patients with that name
web-desk-more-patients-match = More patients have that name. Add a surname.
web-desk-search-incomplete = Patients whom you booked at other facilities cannot be found by name right now. Use their CURP or booking number.
web-desk-open-patient = Open their record
web-desk-open-patient-places = Change hospital or open their record
web-desk-name-unavailable = Name not available
web-desk-booking-id = Booking { $id }
web-desk-referral = Referral
web-desk-pending-work = The facility's pending work
web-desk-no-referrals = This facility has no open referrals.
web-desk-open-referrals = Referrals in progress
web-desk-list-empty = Nothing is pending in this list.
web-desk-all-pending = See everything that is pending
web-desk-other-cases = Other cases:
web-desk-case-justify = { $number }: justify the emergency by { $deadline }
web-desk-case-why-consent = { $number }: why was consent not requested?

web-desk-new-request = Find a place
web-desk-see-bed-of-referral = See the bed already booked for them, referral { $id }
web-desk-bed-type = Type of bed
web-desk-bed-requirements = Requirements
web-desk-icu = ICU
web-desk-booking-disputed = The facility has reported a problem with this booking. Call it before the patient travels.
# A type of bed: labour and delivery.
web-desk-labour = Labour
web-desk-ventilator = Ventilator
web-desk-isolation = Isolation
web-desk-paediatric = Paediatric
web-desk-triage = Triage
web-desk-reason-is = Reason: { $reason }
web-desk-need-contradicts-details = The age or sex that you typed does not match this patient's record ({ $stored }). Check that this is the right patient. If so, correct it, or choose a place to continue with the details shown.
web-desk-specialty-booked = The patient already has an appointment for this specialty: { $when }, at { $facility }. Book another only if both are needed.
web-desk-specialty-referred = The patient is already referred to this specialty, with an appointment yet to be confirmed: { $when }, at { $facility }.
web-desk-open-existing = Open that appointment, number { $id }
web-desk-read-as = “{ $word }” was read as “{ $meant }”
web-desk-wait-on-arrival = + { $duration } wait on arrival
web-desk-ordered-by-cost = Ordered by travel, wait and occupancy
web-desk-map = Map of the listed places, with their distance from this facility

web-desk-bed-kept = No second referral was created: the patient already has this one.
web-desk-triage-kept = The triage is still { $level }: sending a patient again never lowers it.
web-desk-lower-triage-to = Lower it to { $level }
web-desk-emergency-ended = It is no longer an emergency, so this place needs the patient's consent.
web-desk-patient-declines-place = The patient declines: find another place
web-desk-check-destination = Check the destination
web-desk-redirect-to = Change the destination to { $name }
web-desk-best-alternative = Best alternative
web-desk-divert-here = Divert here
web-desk-from-start = from the starting point
web-desk-current-destination = Current destination
web-desk-loses-bed = Loses the current bed
web-desk-already-departed = Already on the way: the times below are from the starting point, not from the ambulance.
web-desk-destination-unchanged = The patient is not going to the hospital that you chose.
web-desk-decide-destination = Talk to the hospital and the ambulance. The destination changes only if you change it.
web-desk-no-alternative = No other hospital has a suitable bed now.
web-desk-tell-ambulance = Tell the ambulance. When the new destination appears below, record the departure again.
web-desk-confirm-whereabouts = Confirm where the patient is, and close this referral if they no longer need it.
web-desk-use-own-ward = Use that bed instead
web-desk-own-facility = Your facility
web-desk-step-requested = Requested
web-desk-start-elsewhere = Start from another location
web-desk-start-here = Use this location
web-desk-start-empty = Leave it empty if the patient is at your facility.
web-desk-starts-at = From { $name }
web-desk-step-booked = Place booked
web-desk-step-departed = Departure
web-desk-step-arrived = Arrival
web-desk-announced-arrival = Announced arrival
web-desk-leaves-now = Leaving now: arrives in { $duration }
web-desk-correct-arrival = Correct the arrival time
web-desk-see-booking = See the booking
web-desk-cancelling-searches-again = If you cancel the booking, the referral searches for another place. If the patient no longer needs one, close the referral.

web-desk-correct-summary = Correct the age, sex or reason
web-desk-age-mismatch = The type of bed does not fit the patient's age. Check the age; if it is right, find another place before you give up this one.
web-desk-age-mismatch-request = The requested bed does not fit the patient's age. Open the referral to check it.
web-desk-ward-excludes-age = That ward does not admit patients of this age. Check the age, or choose another ward. If the hospital has accepted the patient, enter an agreed transfer.
web-desk-age-years = Age in years
web-desk-age-not-number = Enter the age in whole years, in digits only.
web-desk-reason = Reason
web-desk-reason-hint = The receiving facility reads the reason before it accepts the patient. Do not enter names.
web-desk-send-summary = Send to the receiving facility
web-desk-summary-not-sent = The request was recorded, but the age, sex and reason could not be sent. Send them again below, or telephone the receiving facility.

web-desk-details = Their details
web-desk-death = Record or undo a death
web-desk-death-effects = Recording a death cancels the patient’s bookings, referrals, waiting-list entries and owed medicines.
web-desk-death-checked = I have checked that this is the person who died
web-desk-death-record = Record the death
web-desk-death-recorded = This person’s death is recorded.
web-desk-death-mistake = If it was a mistake, explain why
web-desk-death-undo = Undo the death record
web-desk-death-undone = { $count ->
    [one] The death was undone, and { $count } booking was restored.
   *[other] The death was undone, and { $count } bookings were restored.
}
web-desk-death-lost = These could not be restored. Ask the patient what they need before you book or refer them again. If they wear an incident’s wristband, undo the death on its page too.
web-desk-death-patient-alive = The patient is alive
web-desk-death-lost-count = { $count ->
    [one] { $count } booking or referral was not restored. Check this patient's destination and tell their institution.
   *[other] { $count } bookings or referrals were not restored. Check this patient's destination and tell their institution.
}
web-desk-death-lost-booking = Booking { $id }
web-desk-death-lost-referral = Referral { $id }
web-desk-details-refused = Not saved: the patient belongs to another institution. Record their consent, then save again. In an emergency, book the bed first.
web-desk-details-saved = Details saved.
web-desk-details-disabled = This system does not store patients' names or contact details.
web-desk-details-need-basis = To see the details of another institution's patient you need their consent, with their credential, a code or a countersignature. Without it, you can only add missing details, once they have a place. A phone or e-mail address that you add gets no messages until the patient or their institution enters it.
web-desk-full-name = Full name
web-desk-birth-date = Date of birth
web-desk-sex = Sex
web-desk-mobile = Mobile phone
web-desk-email = E-mail
web-desk-postcode = Postcode
web-desk-message-language = Language of messages
web-desk-not-stated = Not stated
web-desk-save-details = Save the details
web-desk-phone-verified = Verified
web-desk-verify-phone-hint = The phone is not verified yet. Once it is, the patient can identify themselves with a code. Check their ID first.
web-desk-verify-phone-again = Signing in with this phone lets the patient only book. To let them read their record and give consent, two staff members must verify it, each with their own login.
web-desk-verify-phone = Verify the phone

web-desk-send-code = Send a code to their phone
web-desk-send-another-code = Send another code
web-desk-code-sent = Code sent. Ask the patient to read it out.
web-desk-code-received = Code that they received
web-desk-consent-by-code = With a code on their phone
web-desk-consent-by-code-hint = The code counts as the patient's own consent, with no countersignature. Their phone must be verified; if only you verified it, the code counts as your statement.
web-desk-consent-code-given = The consent was confirmed with a code sent to the patient's phone.
web-desk-consent-with-code = Consent with the code
web-desk-agreed = Enter a transfer agreed by phone
web-desk-agreed-hint = Only for a patient whom a hospital has already accepted or admitted. cupo books that ward without searching, even if it does not suit the patient.
web-desk-agreed-wards = Choose the hospital, and then its ward
web-desk-agreed-show = Show its hospitals
web-desk-agreed-time = Day and time at which they accepted
web-desk-agreed-full = This ward reports no free bed. It may already have counted your patient. Continue only if it has accepted them.
web-desk-agreed-overcapacity = They accepted: book over capacity
web-desk-agreed-reason = Transfer agreed by phone
web-desk-agreed-unreported = This ward has no recent bed report. Ask it to count its beds in cupo, and try again.
web-desk-agreed-referral = The patient has an open referral for a bed. If it has a bed in the ward that accepted them, record the departure there. Otherwise, close it and come back.
web-desk-agreed-duplicate = The patient already has a bed: booking { $other }. A colleague may have entered this transfer, so ask the hospital. No other bed was booked.
web-desk-agreed-left-bed = That is the bed that they left: continue
web-desk-outcome-title = Request without a response
web-desk-outcome-forgotten = The request can no longer be checked. Review the patient's bookings and referrals before you enter it again.
web-desk-outcome-not-applied = The request was not recorded, and never will be. You can enter it again.
web-desk-outcome-applied = The request that got no response was recorded. Nothing else was booked. Open it, and cancel or close it if the patient went elsewhere.
web-desk-outcome-unknown = A request for { $patient } got no response, and may have been recorded. Check before you enter it again.
web-desk-outcome-check = Check whether it was recorded
web-desk-chosen-unavailable = The hospital that you chose could no longer receive the patient: it had no bed left, or had suspended its intake. Check the destination before moving them.

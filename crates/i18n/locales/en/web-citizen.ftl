### Web UI: citizen pages.

web-citizen-bring-credential-curp = Bring your credential or CURP. If you cannot come, cancel so that another patient can use the slot.
web-citizen-add-my-calendar = Add to my calendar
web-citizen-directions-map = Directions
web-citizen-download-signed-receipt = Download the signed receipt
web-citizen-consent-coverage-booking = The consent or coverage that this booking depended on has ended. Let us know by { $due } whether you want to keep it, or you may lose it.
# Button for a booking whose consent or coverage has ended.
web-citizen-keep = Keep this booking
web-citizen-want-place = Do you want this place?
# Button for a booking whose consent or coverage has ended.
web-citizen-release = Give up this booking
web-citizen-replaces-number = This appointment replaces booking { $number }. Add it to your calendar again.
web-citizen-time-void = Do not come at this time
web-citizen-look-earlier-date = Look for an earlier date
web-citizen-confirm-my-attendance = Confirm my attendance
web-citizen-confirmed-attendance = You have confirmed your attendance.

web-citizen-appointment = What is the appointment for?
web-citizen-teleconsultation = What is the teleconsultation for?
web-citizen-another-specialty = Another specialty
web-citizen-find = Search
web-citizen-find-specialty = Find the specialty
web-citizen-find-specialty-hint = For example: heart, children, teeth.
web-citizen-no-specialty-found = We could not find that specialty. Try another word, or search for "general practice".
web-citizen-specialty-ignored-words = and for the with appointment doctor have hurts need
web-citizen-specialty-words =
    GENERAL_PRACTICE: Cold, cough, fever, check-up;
    FAMILY_MEDICINE: Your usual visit, prescriptions, blood pressure, diabetes;
    INTERNAL_MEDICINE: Internist, chronic illness;
    PAEDIATRICS: Babies, children, kids;
    GYNAECOLOGY_OBSTETRICS: Women, pregnancy, womb, smear test;
    GENERAL_SURGERY: Surgeon, operation, hernia, gallbladder;
    ORTHOPAEDICS: Bones, knee, back, fracture;
    CARDIOLOGY: Heart, high blood pressure;
    DERMATOLOGY: Skin, rash, acne, hair;
    ENDOCRINOLOGY: Diabetes, sugar, thyroid, hormones;
    GASTROENTEROLOGY: Stomach, belly, liver, heartburn;
    GERIATRICS: Older people, elderly;
    HAEMATOLOGY: Blood, anaemia;
    INFECTIOUS_DISEASES: Infections, HIV;
    NEPHROLOGY: Kidneys, dialysis;
    PULMONOLOGY: Lungs, asthma;
    NEUROLOGY: Headache, migraine, epilepsy, memory;
    NEUROSURGERY: Brain or spine operation;
    OPHTHALMOLOGY: Eyes, sight, glasses;
    MEDICAL_ONCOLOGY: Cancer, chemotherapy;
    OTOLARYNGOLOGY: Ears, nose, throat;
    PSYCHIATRY: Mental health, depression, addiction;
    CLINICAL_PSYCHOLOGY: Therapy, anxiety, sadness;
    RHEUMATOLOGY: Arthritis, joints;
    UROLOGY: Urine, prostate, bladder;
    REHABILITATION: Physical therapy, physiotherapy;
    ALLERGY_IMMUNOLOGY: Allergies, hives;
    VASCULAR_SURGERY: Veins, circulation;
    PLASTIC_SURGERY: Scars;
    CARDIOTHORACIC_SURGERY: Heart or lung operation;
    PAEDIATRIC_SURGERY: Operation for children;
    COLOPROCTOLOGY: Bowel, piles;
    SURGICAL_ONCOLOGY: Cancer or tumour operation;
    RADIATION_ONCOLOGY: Cancer, radiotherapy;
    MAXILLOFACIAL_SURGERY: Jaw;
    DENTISTRY: Dentist, teeth, toothache;
    MEDICAL_GENETICS: Inherited illness;
    NEONATOLOGY: Newborn or premature baby;
    PAIN_PALLIATIVE_CARE: Chronic pain;
    ANAESTHESIOLOGY: Anaesthesia before an operation;
    RADIOLOGY: Scans, X-rays;
    CLINICAL_NUTRITION: Dietitian, weight, obesity;
    PREVENTIVE_MEDICINE: Vaccines;
    OCCUPATIONAL_MEDICINE: Work injuries;
    PAEDIATRIC_NEUROLOGY: Children's brain and development;
    PAEDIATRIC_CARDIOLOGY: Children's heart;
    MATERNAL_FETAL_MEDICINE: High-risk pregnancy;
    AUDIOLOGY: Hearing, ears, voice, speech;
web-citizen-other-facility = At another facility
web-citizen-i-prefer-remote = I prefer a remote consultation
web-citizen-i-prefer-go-person = I prefer to go in person
web-citizen-where-should-we-search = Where should we search?
web-citizen-nearest-town = The nearest town
web-citizen-choose = Choose one
web-citizen-use-my-location = Use my location
web-citizen-we-could-not-get = We could not get your location: type your postcode or municipality
web-citizen-continue = Continue
web-citizen-when-come = When can you come?
web-citizen-where-day = Where, and on which day?
web-citizen-belongs-another = Another institution: we will ask for your consent.
web-citizen-nearer-places = Nearer, at another institution
web-citizen-nearer-book-separately = You must consent first. To do so, book a new appointment there on its own, or call the facility.
web-citizen-nearer-ask-patient = The patient must consent first, at the counter or with their own verified account.
web-citizen-more-days-facility = More days at this facility
web-citizen-no-appointments-available = No appointments are available for this service in the next six months.
web-citizen-no-appointments-available-time = No appointments are available at that time, but there are at others:
web-citizen-nearest-facility-offers = This facility has the service, but no time for you
web-citizen-none-work = None of these work for you?
web-citizen-search-time = Search at any time
web-citizen-search-near-another-town = Search near another town
web-citizen-join-waiting-list = Join a waiting list
web-citizen-i-need-another-visit = I need another visit on the same day
web-citizen-other-visit = What is the other visit for?
web-citizen-search-first-only = Search for the first visit only
web-citizen-choose-two = Choose these two appointments
web-citizen-confirm-other-appointment = You will confirm the other appointment next.
web-citizen-no-earlier-slot-right = There is no earlier slot right now. Your appointment is unchanged.
web-citizen-check-appointment = Check your appointment
web-citizen-replaces-appointment = This replaces your appointment on { $was }, { $clocks }.
web-citizen-book-appointment = Book this appointment
web-citizen-choose-another-day-time = Choose another day or time

web-citizen-my-credential = My credential
web-citizen-covered-institutions = You are covered by: { $institutions }.
web-citizen-credential-qr-code = Your credential's QR code
web-citizen-show-code-counter =
    { $days ->
        [one] Show this code at the counter. A screenshot is valid for up to { $days } day.
       *[other] Show this code at the counter. A screenshot is valid for up to { $days } days.
    }
web-citizen-show-code-text = Show the code as text
web-citizen-no-valid-credential = You have no valid credential. Request one at your clinic; until then your CURP is enough.
web-citizen-see-code-account-verified = To see your code, have your account verified. Until then use your printed credential or CURP.
web-citizen-code-cannot-shown = Your code cannot be shown here. Use your printed credential or your CURP.

web-citizen-my-family = My family
web-citizen-add-relative = Add
web-citizen-appointment-2 = Who is the appointment for?
web-citizen-me = For me
web-citizen-another-person = It is for another person
web-citizen-appointments = Their appointments
web-citizen-book-child-mother-another = To book for your child, your mother or another person, go once to their clinic's counter with both CURPs and your identification. For a child, bring the birth certificate; an adult must come with you. You need a verified account.
web-citizen-people-represent = People you represent
web-citizen-representatives = Your representatives
# Shown instead of an empty list of representatives or represented people.
web-citizen-nobody = Nobody.
web-citizen-only-patient = Only the patient can do this.
web-citizen-not-represent-person = You do not represent that person, or your representation has ended. Ask at their clinic's counter.

web-citizen-my-appointments = My appointments
web-citizen-no-appointments = There are no appointments.
web-citizen-book-appointment-2 = Book an appointment
web-citizen-needs-answer = Needs your answer
web-citizen-must-rescheduled = Must be rescheduled
web-citizen-check-studies = Check your studies
web-citizen-we-looking-place = We are looking for a place for you
web-citizen-tab-home = Home
web-citizen-tab-credential = Credential
web-citizen-tab-own = My page
web-citizen-menu-account = Account
web-citizen-pending = Needs attention
web-citizen-pending-correction = A result was corrected or withdrawn
web-citizen-pending-result = A recent result is available
web-citizen-pending-pickup = A prescription is ready to collect
web-citizen-pending-stock = A prescription has yet to be filled
web-citizen-pending-contact = Add a phone or e-mail to get messages
web-citizen-pending-list = Waiting for an appointment: see the position

web-citizen-consents = Consents
web-citizen-another-institution-serve = Another institution can serve you only with your consent, by court order or in an emergency.
web-citizen-not-given-consent = You have not given any consent.
web-citizen-bookings-depend =
    { $commitments_count ->
        [one] { $commitments_count } booking depends on this consent. If you withdraw it, you decide whether to keep the booking.
       *[other] { $commitments_count } bookings depend on this consent. If you withdraw it, you decide whether to keep them.
    }
web-citizen-withdraw-consent = Withdraw this consent
# Button to report a consent that the patient did not give.
web-citizen-not-me = This was not me
web-citizen-not-give-consent-we = If you did not give this consent, we withdraw it and alert the auditors.
web-citizen-yes-report = Yes, report it
web-citizen-we-withdrew-consent = We withdrew the consent and alerted the auditors.
web-citizen-decide-whether-keep = Decide whether to keep your bookings
web-citizen-staff-recorded-consents = Staff recorded consents in your name: review them
web-citizen-court-order-issued = Court order { $case_number }, issued by { $issuer }.
web-citizen-accessed-data = Who accessed the data
web-citizen-newest-first-excluding-own = Newest first, excluding your own activity.
web-citizen-no-access-others-part = Only you appear here.
web-citizen-see-older-entries = See older entries

web-citizen-waiting-list-want-join = Which waiting list do you want to join?
web-citizen-my-waiting-lists = My waiting lists
web-citizen-when-slot-frees-up = When a slot frees up within your days and hours, we hold it for you for an hour. It appears in “My appointments”, where you can confirm it.
web-citizen-no-facility-institution = No facility of your institution offers this service in { $state }. Your clinic can refer you.
web-citizen-book-another-appointment = Book another appointment
web-citizen-not-waiting-list = You are not on any waiting list.
web-citizen-join-list = Join this list
web-citizen-position = Your position: { $position }
web-citizen-we-offer-slots-up = We will offer you slots dated up to { $last_date }. If you already have an appointment here, we will only offer earlier slots.
web-citizen-see-slot-available = See the slot available for you
web-citizen-leave-list = Leave the list

web-citizen-hello = Hello, { $name }
web-citizen-next-visit = Next appointment
web-citizen-all-visits =
    { $count ->
        [one] See the appointment
       *[other] See all { $count } appointments
    }
web-citizen-acting-for = You are acting for { $name }
web-citizen-emergency-rooms = Emergency rooms near me
web-citizen-today = Today
web-citizen-tomorrow = Tomorrow
web-citizen-in-days =
    { $days ->
        [one] In { $days } day
       *[other] In { $days } days
    }
# Button to reschedule an appointment.
web-citizen-change = Change
web-citizen-book = Book

web-citizen-at-usual-clinic = Usual clinic:
web-citizen-something-else = Need something else?
web-citizen-search-other-facilities = Another specialty or facility
web-citizen-near-usual-clinic = Near the usual clinic
web-citizen-near-postcode = Near postcode { $postcode }
web-citizen-choose-day-time = Choose a day and time
web-citizen-slots =
    { $count ->
        [one] { $count } slot
       *[other] { $count } slots
    }
web-citizen-first-days = Earliest days
web-citizen-more-days = More days
web-citizen-choose-doctor = Choose a doctor
web-citizen-any-doctor = Any doctor
web-citizen-order-required = You need a doctor's order
web-citizen-order-how = If you have the order, take it to your clinic, which will book the appointment. If not, see your doctor first.
web-citizen-more-with-order = Some facilities offer this service only with a doctor's order. If you have one, your clinic books the appointment.
web-citizen-morning = Morning
web-citizen-afternoon = Afternoon
web-citizen-day-full = That day has no slots left. Choose another.
web-citizen-search-nearby-facilities = Search other facilities nearby
web-citizen-join-this-waiting-list = Join the waiting list
web-citizen-call-facility = You can also call the facility:

web-citizen-slip-qr-code = QR code of booking { $id }
web-citizen-show-code-reception = Show this code at reception.
web-citizen-save-usual-clinic = Save as the usual clinic
web-citizen-clinic-saved = We saved this facility as the usual clinic.
web-citizen-add-contact = Add a mobile number or e-mail address to get messages

web-citizen-other-ways = Other options
web-citizen-see-free-days = See the free days at this facility
web-citizen-how-offer-arrives = How we let you know
web-citizen-offer-by-phone = Messages go to the mobile number ending in { $digits }.
web-citizen-offer-by-email = E-mail messages go to { $email }.
web-citizen-offer-no-contact = We have no mobile number or e-mail address for you, so check “My appointments” often.
web-citizen-change-contact = Change the mobile number or e-mail address

web-citizen-my-details = My details
web-citizen-their-details = Their details
web-citizen-details-purpose = All these details are optional. They identify the patient and say where to send messages. Only the patient, their representatives and the staff who attend them can see them.
web-citizen-full-name = Full name
web-citizen-birth-date = Date of birth
web-citizen-sex = Sex
web-citizen-female = Female
web-citizen-male = Male
web-citizen-not-given = Not given
web-citizen-mobile = Mobile number
web-citizen-email = E-mail address
web-citizen-message-language = Language of messages
web-citizen-postcode = Postcode
web-citizen-save = Save
web-citizen-details-saved = Your changes were saved.
web-citizen-details-cleared = The details were cleared.
web-citizen-copies = Facilities with a copy of the details
web-citizen-copies-effect =
    These facilities of another institution keep the name and phone that they entered. If you delete a copy, appointments
    stay, but that facility may no longer see the name or send messages to that phone. This cannot be undone.
web-citizen-remove-copy = Delete this copy
web-citizen-devices = My devices
web-citizen-devices-none = No app is signed in to your account
web-citizen-devices-by-code = Signed in with a code: { $time }
web-citizen-devices-by-llave-mx = Signed in with Llave MX: { $time }
web-citizen-devices-last-used = Last used: { $time }
web-citizen-devices-unverified = Unverified account
web-citizen-devices-sign-out = Sign this device out
web-citizen-devices-signed-out = That device is signed out.
web-citizen-devices-lost = If you lost your phone, also change your number at your clinic, so that nobody can sign in with your codes.
web-citizen-devices-all = Sign out everywhere
web-citizen-devices-all-effect = You will have to sign in again here and in each app. Your appointments stay booked.
web-citizen-devices-all-confirm = Yes, sign out everywhere
web-citizen-devices-all-done = You are signed out on all your devices.
web-citizen-copy-removed = The copy was deleted.
web-citizen-how-long-kept = How long do we keep these details?
web-citizen-kept-until = Your details are stored encrypted. They will be deleted on { $day }, unless you have an active booking or referral then.
web-citizen-kept-limited = Your details are stored encrypted, for a limited time. Once you save any, this page shows when they will be deleted.
web-citizen-clear-details = Clear all these details
web-citizen-clear-details-effect = Appointments are kept, but messages stop and staff no longer see the name. Your institution may record them again.
web-citizen-yes-clear = Yes, clear them

web-citizen-usual-clinic = Usual clinic
web-citizen-no-clinic-chosen = Until you choose a clinic, we suggest the clinic of the last appointment.
web-citizen-choose-clinic = Choose a clinic
web-citizen-change-clinic = Change clinic
web-citizen-remove = Remove
web-citizen-which-clinic = Which is the usual clinic?
web-citizen-no-clinic-in-state = Your institution has no outpatient facility in { $state }.
web-citizen-service-count =
    { $count ->
        [one] { $count } kind of visit
       *[other] { $count } kinds of visit
    }
web-citizen-choose-this-clinic = Choose this clinic
web-citizen-see-more = See more

web-citizen-verify-phone = Verify the mobile number
web-citizen-verify-phone-why = We will send a code to the number ending in { $digits }. With a verified number, you can identify yourself with a code, for example to give consent at a counter. So can anyone who uses that phone.
web-citizen-send-code = Send the code
web-citizen-send-another-code = Send another code
web-citizen-correct-number = Correct the number
web-citizen-code = Six-digit code
web-citizen-code-sent = We sent the code to the mobile number ending in { $digits }.
# Followed by a countdown.
web-citizen-code-expires = The code expires in
web-citizen-phone-verified = Verified mobile number, ending in { $digits }
web-citizen-phone-now-verified = The mobile number is now verified.
web-citizen-phone-change-warning = If you change the number, your clinic may have to verify it before a code shows you all your appointments again.
web-citizen-phone-limited = To see everything and give consent when you sign in with a code, have two staff members of your clinic verify your phone.
web-citizen-account-limited = This page shows only the appointments that you booked with this account. Any others still stand.

# Summarises a group of entries in the log of who accessed the patient's data.
web-citizen-only-refused = These attempts were refused, and revealed none of your data.
# Summarises a group of entries in the log of who accessed the patient's data.
web-citizen-accesses =
    { $count ->
        [one] { $count } entry, on { $day }
       *[other] { $count } entries, the latest on { $day }
    }
web-citizen-times-that-day =
    { $count ->
        [one] { $count } time that day
       *[other] { $count } times that day
    }
web-citizen-unknown-viewer = Someone you do not recognise? Review your consents

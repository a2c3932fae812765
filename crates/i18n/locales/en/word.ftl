### Names of enum values, as word-<enum>-<value>. Commands also accept them as input.

# Generic name of an event in this category, in the audit journal.
word-cluster-change-cluster = cluster
word-cluster-change-level-raised = feature level activated
word-cluster-change-journal-exported = journal exported
word-cluster-change-events-listed = full event log read
word-cluster-change-snapshot-copied = backup downloaded
word-cluster-change-logins-ended = sessions ended
# Audit event: someone read a facility's list of bookings or events.
word-cluster-change-list-read = list read
word-cluster-change-calendar-shared = calendar shared
word-cluster-change-calendar-ended = calendar revoked
word-cluster-change-watched = all events watched

word-representation-kind-unspecified = unspecified
word-representation-kind-parent = parent
word-representation-kind-guardian = guardian
word-representation-kind-helper = helper

# Generic name of an event in this category, in the audit journal.
word-referral-change-referral = referral
word-referral-change-referral-requested = referral requested
word-referral-change-referral-triaged = triaged
word-referral-change-referral-decided = destination search run
# The referral was offered to a facility, which has yet to answer.
word-referral-change-offered = offered
word-referral-change-offer-agreed = accepted, consent pending
word-referral-change-offer-accepted = offer accepted
word-referral-change-offer-refused = offer declined
word-referral-change-offer-ended = offer ended
word-referral-change-referral-advanced = transfer updated
word-referral-change-referral-escalated = needs attention
word-referral-change-referral-reopened = search resumed
word-referral-change-return-owed = counter-referral pending
word-referral-change-referral-returned = counter-referred
word-referral-change-referral-closed = referral closed
word-referral-change-close-undone = close undone
word-referral-stage-unspecified = unspecified
word-referral-stage-requested = awaits triage
# Stage of a referral: cupo is searching for a bed or an appointment.
word-referral-stage-searching = searching
# The referral was offered to a facility, which has yet to answer.
word-referral-stage-offered = offered
word-referral-stage-accepted = accepted
word-referral-stage-transport-arranged = transport arranged
# Stage of a referral: the patient is on the way to the receiving facility.
word-referral-stage-departed = departed
# Stage of a referral: the patient reached the receiving facility.
word-referral-stage-arrived = arrived
word-referral-stage-admitted = admitted
word-referral-stage-return-owed = counter-referral pending
# Stage of a referral: the patient was referred back to the original facility (counter-referral).
word-referral-stage-returned = returned
word-referral-stage-closed = closed
# word-referral-owner-*: Who must take the next step of a referral.
word-referral-owner-nobody = nobody
word-referral-owner-sender = referring facility
word-referral-owner-search = automatic search
word-referral-owner-asked = facilities contacted
word-referral-owner-receiver = receiving facility
word-referral-owner-origin = originating facility
word-close-reason-unspecified = unspecified
# Why a referral was closed: the patient was referred back to the original facility.
word-close-reason-returned = returned
word-close-reason-discharged = discharged
# Why a referral was closed: the request was withdrawn.
word-close-reason-withdrawn = withdrawn
word-close-reason-died = died
# Why a referral was closed: the patient got better.
word-close-reason-improved = improved
word-close-reason-taken-elsewhere = taken elsewhere
word-close-reason-expired = expired
# Why a referral was closed: the counter-referral was not arranged in time.
word-close-reason-unreturned = unreturned
word-close-reason-no-show = did not come
word-offer-kind-unspecified = unspecified
# Kind of offer: a place is held while one facility answers.
word-offer-kind-held = place held
# Kind of offer: several facilities are asked at once, and the first to accept gets the patient.
word-offer-kind-invited = invitation
# Kind of offer: in an emergency the place is booked, and the facility is only informed.
word-offer-kind-notified = emergency notice
word-offer-answer-unspecified = unspecified
word-offer-answer-open = awaiting answer
word-offer-answer-agreed = accepted, not booked yet
word-offer-answer-accepted = accepted
word-offer-answer-refused = declined
word-offer-answer-unanswered = not answered in time
word-offer-answer-lost = another facility accepted first
word-offer-answer-ended = no longer valid
word-offer-answer-declined = no patient consent
word-offer-refusal-unspecified = unspecified
word-offer-refusal-no-bed = no bed
word-offer-refusal-no-staff = no staff
word-offer-refusal-no-specialist = no specialist
word-offer-refusal-no-equipment = no equipment
# Why a facility declined: it cannot isolate the patient, or a neighbouring patient is in isolation.
word-offer-refusal-isolation = isolation
# Why a facility declined: the patient needs a higher level of care.
word-offer-refusal-needs-higher-level = needs a higher level
word-offer-refusal-does-not-meet-criteria = does not meet criteria
word-offer-refusal-other = other
word-decision-check-unspecified = not checked
# Whether recomputing a routing decision gave the recorded scores and order.
word-decision-check-holds = yes
# Whether recomputing a routing decision gave the recorded scores and order.
word-decision-check-broken = NO
word-decision-check-policy-unknown = policy unknown
word-sex-unspecified = unspecified
# The patients that a single-sex service admits.
word-sex-female = female
# The patients that a single-sex service admits.
word-sex-male = male
word-triage-unspecified = unspecified
word-triage-red = red
word-triage-orange = orange
word-triage-yellow = yellow
word-triage-green = green
word-triage-blue = blue

# Generic name of an event in this category, in the audit journal.
word-agenda-change-agenda = agenda
word-acknowledgement-unspecified = unspecified
word-acknowledgement-telephoned = acknowledged by telephone
word-acknowledgement-given = acknowledged by the hospital
word-acknowledgement-overdue = no acknowledgement: telephone the hospital
word-acknowledgement-pending = not yet acknowledged
word-agenda-change-agenda-published = agenda published
word-agenda-change-slots-blocked = slots blocked
word-agenda-change-slots-unblocked = slots unblocked
word-agenda-change-agenda-withdrawn = agenda withdrawn
word-agenda-change-schedule-put = schedule published
word-agenda-change-schedule-rolled = more days opened
word-agenda-change-waiting-joined = on the waiting list
word-agenda-change-waiting-left = left the waiting list
word-agenda-change-quotas-set = quotas set
word-agenda-change-kept-closed = manual closures updated
word-agenda-change-practitioners-set = practitioners assigned
word-agenda-change-series-booked = series booked
# word-visit-problem-*: Why a visit of a series could not be booked.
word-visit-problem-unspecified = not available
word-visit-problem-past = in the past
word-visit-problem-beyond-horizon = day not open yet
word-visit-problem-holiday = holiday
word-visit-problem-closed = closed
word-visit-problem-no-slot = outside the schedule
word-visit-problem-full = full
word-visit-problem-other-quota = reserved for another quota
word-visit-problem-practitioner-busy = practitioner busy
word-visit-problem-patient-busy = patient has another visit
word-visit-problem-too-many-visits = already has two visits that day
# Slots that are not reserved for any group.
word-quota-anybody = anyone
# Slots reserved for patients who get a ticket at the counter that day.
word-quota-walk-in = walk-in
# Slots reserved for bookings by staff and for referrals.
word-quota-desk = desk
# Slots reserved for patients who book for themselves.
word-quota-app = app
word-quota-first-visit = first visit
word-quota-follow-up = follow-up
word-visit-type-unspecified = not stated
word-visit-type-first = first visit
word-visit-type-follow-up = follow-up
word-visit-type-results = results
word-modality-unspecified = unspecified
word-modality-video = by video call
word-modality-telephone = by telephone
word-modality-in-person = in person

# word-commitment-status-*: Status of a hold or booking.
word-commitment-status-unspecified = unspecified
word-commitment-status-held = held
word-commitment-status-booked = booked
word-commitment-status-arrived = arrived
word-commitment-status-released = released
word-commitment-status-expired = expired
word-commitment-status-cancelled = cancelled
word-commitment-status-fulfilled = completed
word-commitment-status-no-show = no-show
word-commitment-status-transferred = transferred
word-commitment-status-unreported = outcome not recorded
word-commitment-status-withdrawn = consent declined or withdrawn
word-facility-status-unspecified = unspecified
word-facility-status-open = open
word-facility-status-closed = closed
word-facility-status-merged = merged
word-service-status-unspecified = unspecified
word-service-status-open = open
word-service-status-closed = closed
# word-level-*: A facility's level of care: primary, secondary or tertiary.
word-level-unspecified = –
word-level-first = first
word-level-second = second
word-level-third = third
# word-freshness-*: How recent a ward's last bed report is.
word-freshness-unspecified = –
word-freshness-fresh = recent
word-freshness-aged = late
word-freshness-silent = not reporting
word-bed-state-free = free
word-bed-state-occupied = occupied
word-bed-state-dirty = needs cleaning
word-bed-state-cleaning = being cleaned
word-bed-state-blocked = blocked
word-bed-state-closed = closed
word-bed-state-unknown = unknown
# word-registration-*: Whether an operator has confirmed a ward's number of beds.
word-registration-unspecified = none
word-registration-proposed = proposed
word-registration-confirmed = confirmed
# word-exclusion-reason-*: Why a service was left out of a search's results.
word-exclusion-reason-unspecified = unspecified
word-exclusion-reason-closed = closed
word-exclusion-reason-other-institution = of another institution
word-exclusion-reason-other-type = of another type
word-exclusion-reason-unconfirmed = beds unconfirmed
word-exclusion-reason-never-reported = never reported
word-exclusion-reason-silent = no report for two hours
word-exclusion-reason-full = full
word-exclusion-reason-no-slots = no slots in that period
word-exclusion-reason-lower-level = of a lower level
word-exclusion-reason-other-sex = for the other sex
word-exclusion-reason-order-required = requires a doctor's order
word-exclusion-reason-other-age = for another age
word-exclusion-reason-no-ventilator = no ventilators
word-exclusion-reason-no-isolation = no isolation
word-exclusion-reason-lacks-ward = no free bed for the needed care
word-exclusion-reason-longer-wait = longer wait
word-exclusion-reason-spared = last places kept for the most serious cases
word-exclusion-reason-offline = offline
word-exclusion-reason-too-far = outside the search radius
word-exclusion-reason-unreachable = no road leads there
word-exclusion-reason-passed = declined or did not answer
word-exclusion-reason-reserved = reserved for its own members
word-exclusion-reason-out-of-service = out of service
word-exclusion-reason-origin = at the referring facility
word-bed-alert-unspecified = no alert
word-bed-alert-out-of-service = the destination is out of service
word-bed-alert-no-bed = the destination no longer has a free bed
word-bed-alert-destination-changed = the previous destination no longer expects the patient
word-bed-alert-referred-again = the patient has a bed through a later referral
word-bed-alert-already-sent = the patient was already sent to a bed through an earlier referral
word-bed-alert-lacks-capability = the destination no longer lists, or lacks, a capability that the patient needs
word-bed-alert-outside-hours = the arrival is outside the hours of a capability that the patient needs
word-bed-alert-unsuitable = the destination no longer takes this kind of patient
word-bed-alert-past-time-limit = the patient will arrive after the limit for the preferred treatment
word-exclusion-reason-needs-permission = needs the patient's consent: request it
word-exclusion-reason-not-permitted = the law does not permit it
# word-role-*: A node's Raft role.
word-role-unspecified = unspecified
word-role-leader = leader
word-role-follower = follower
word-role-candidate = candidate
word-role-learner = learner
word-role-stopping = stopping
# word-area-*: The hospital area of a bed.
word-area-unspecified = –
word-area-general = general ward
word-area-intensive = intensive care
word-area-intermediate = intermediate care
word-area-emergency = emergency
word-area-labour = labour
word-area-recovery = recovery
word-area-newborn = newborn
word-area-neonatal-intensive = neonatal intensive care
word-area-burns = burns
word-area-psychiatric = psychiatric
word-specialty-unspecified = unspecified
word-specialty-general-practice = general practice
word-specialty-family-medicine = family medicine
word-specialty-internal-medicine = internal medicine
word-specialty-paediatrics = paediatrics
word-specialty-gynaecology-obstetrics = gynaecology and obstetrics
word-specialty-general-surgery = general surgery
word-specialty-orthopaedics = orthopaedics
word-specialty-cardiology = cardiology
word-specialty-dermatology = dermatology
word-specialty-endocrinology = endocrinology
word-specialty-gastroenterology = gastroenterology
word-specialty-geriatrics = geriatrics
word-specialty-haematology = haematology
word-specialty-infectious-diseases = infectious diseases
word-specialty-nephrology = nephrology
word-specialty-pulmonology = pulmonology
word-specialty-neurology = neurology
word-specialty-neurosurgery = neurosurgery
word-specialty-ophthalmology = ophthalmology
word-specialty-medical-oncology = medical oncology
word-specialty-otolaryngology = otolaryngology
word-specialty-psychiatry = psychiatry
word-specialty-clinical-psychology = clinical psychology
word-specialty-rheumatology = rheumatology
word-specialty-urology = urology
word-specialty-rehabilitation = rehabilitation
word-specialty-allergy-immunology = allergy and immunology
word-specialty-vascular-surgery = vascular surgery
word-specialty-plastic-surgery = plastic surgery
word-specialty-cardiothoracic-surgery = cardiothoracic surgery
word-specialty-paediatric-surgery = paediatric surgery
word-specialty-coloproctology = coloproctology
word-specialty-surgical-oncology = surgical oncology
word-specialty-radiation-oncology = radiation oncology
word-specialty-maxillofacial-surgery = maxillofacial surgery
word-specialty-dentistry = dentistry
word-specialty-medical-genetics = medical genetics
word-specialty-neonatology = neonatology
word-specialty-pain-palliative-care = pain and palliative care
word-specialty-anaesthesiology = anaesthesiology
word-specialty-radiology = radiology
word-specialty-clinical-nutrition = clinical nutrition
word-specialty-preventive-medicine = preventive medicine
word-specialty-occupational-medicine = occupational medicine
word-specialty-paediatric-neurology = paediatric neurology
word-specialty-paediatric-cardiology = paediatric cardiology
word-specialty-maternal-fetal-medicine = maternal fetal medicine
word-specialty-audiology = audiology
# Generic name of an event in this category, in the audit journal.
word-catalogue-change-catalogue = catalogue
word-catalogue-change-institution-put = institution registered
word-catalogue-change-facility-put = facility registered
word-catalogue-change-facility-closed = facility closed
word-catalogue-change-facility-merged = facility merged
word-catalogue-change-service-closed = service closed
word-catalogue-change-facility-reopened = facility reopened
word-catalogue-change-service-reopened = service reopened
word-catalogue-change-intake-set = admission criteria set
word-catalogue-change-emergency-rate-set = emergencies per hour set
word-catalogue-change-envelope-key-published = key published
# Generic name of an event in this category, in the audit journal.
word-capacity-change-capacity = beds
word-capacity-change-beds-proposed = beds proposed
word-capacity-change-beds-confirmed = beds confirmed
word-capacity-change-claim-held = extra beds await confirmation
word-capacity-change-counted = beds counted
word-capacity-change-returned = bed freed
# word-commitment-change-*: Events of a hold or booking.
# Generic name of an event in this category, in the audit journal.
word-commitment-change-commitment = hold or booking
word-commitment-change-granted = granted
word-commitment-change-booked = booked
word-commitment-change-extended = extended
word-commitment-change-arrived = arrived
word-commitment-change-overdue = overdue
word-commitment-change-disputed = disputed
word-commitment-change-dispute-withdrawn = dispute withdrawn
word-commitment-change-reassigned = assigned to another patient
word-commitment-change-ended = ended
word-commitment-change-corrected = corrected
word-commitment-change-exchanged = beds exchanged
word-commitment-change-attending = attendance confirmed
word-commitment-change-modality-set = modality changed
word-commitment-change-replaced = replaced
word-commitment-change-offered = offered to the waiting list
# word-standing-*: Status of a person's record in the registry.
word-standing-unspecified = unspecified
word-standing-registered = registered
word-standing-newborn = newborn
word-standing-foreigner = foreigner without CURP
word-standing-unidentified = unidentified
word-standing-merged = merged
word-standing-erased = erased
# word-coverage-*: Status of a person's coverage by an institution.
word-coverage-unspecified = unspecified
word-coverage-active = active
word-coverage-suspended = suspended
word-credential-status-none = none
word-credential-status-active = active
word-credential-status-suspended = suspended
word-credential-status-revoked = revoked
# word-purpose-*: What a consent allows the person's data to be used for.
word-purpose-unspecified = unspecified
word-purpose-availability = availability
word-purpose-booking = booking
word-purpose-teleconsultation = teleconsultation
word-purpose-referral-documents = referral documents
word-purpose-prescription = prescription
# word-channel-*: How a consent was given.
word-channel-unspecified = unspecified
word-channel-app = app
word-channel-counter = counter
word-channel-kiosk = kiosk
word-channel-telephone = telephone
word-channel-paper = paper
# word-evidence-*: The evidence that a person gave a consent.
word-evidence-unspecified = not recorded
word-evidence-account = verified account
word-evidence-credential = credential presented
word-evidence-staff-statement = staff statement
word-basis-kind-unspecified = none
word-basis-kind-consent = consent
word-basis-kind-judicial-order = judicial order
word-basis-kind-emergency = emergency
word-basis-kind-consent-request = pending request
# Legal basis of a booking that stays in place after its original basis ended.
word-basis-kind-kept = kept booking
# Generic name of an event in this category, in the audit journal.
word-person-change-person = person
word-person-change-person-registered = person registered
word-person-change-person-linked = identifier linked
word-person-change-person-unlinked = identifier unlinked
word-person-change-person-died = death recorded
word-person-change-person-lives = death record undone
word-person-change-representative-added = representative added
word-person-change-representative-removed = representative removed
word-person-change-person-erased = person's data erased
word-person-change-calendar-shared = calendar shared
word-person-change-calendar-ended = calendar revoked
word-person-change-persons-merged = records merged
word-person-change-proposed = merge or new CURP requested
word-person-change-declined = change of identity declined
word-person-change-marked-different = told apart from a similar patient
word-person-change-difference-withdrawn = a possible duplicate again
word-person-change-affiliation-changed = affiliation changed
word-person-change-credential-changed = credential changed
word-person-change-feed-taken = affiliation batch applied
word-person-change-consent-granted = consent granted
word-person-change-consent-revoked = consent withdrawn
word-person-change-consent-countersigned = consent countersigned
word-person-change-consent-disputed = consent disputed
word-person-change-consent-dispute-closed = dispute closed
word-person-change-consent-requested = consent requested
word-person-change-consent-answered = consent request answered
word-person-change-consent-request-expired = consent request expired
word-person-change-order-entered = court order recorded
word-person-change-order-countersigned = court order countersigned
word-person-change-order-ended = court order ended
word-person-change-basis-changed = legal basis changed
# Event: a booking lost its legal basis, and the patient must decide whether to keep it.
word-person-change-undecided = awaiting decision
word-person-change-justification-owed = justification pending
# Event: staff justified emergency care that was given without consent.
word-person-change-justified = justified
word-person-change-justification-overdue = justification overdue
word-person-change-policy-put = policy activated
word-person-change-denied = access denied
# An envelope is a patient's documents, encrypted for one facility.
word-person-change-envelope-attached = envelope attached
# An envelope is a patient's documents, encrypted for one facility.
word-person-change-envelope-released = envelope released
# An envelope is a patient's documents, encrypted for one facility.
word-person-change-envelope-shredded = envelope destroyed
word-person-change-disclosed = data viewed

# Type of schedule exception: a practitioner is absent.
word-schedule-absent = absent
word-absence-added = added
word-absence-removed = removed
word-schedule-closed = closed
# Type of schedule exception: an extra session.
word-schedule-extra = extra
word-schedule-holiday = holiday
# In "weeks of the month": the shift runs on the last such weekday of the month.
word-schedule-last = last
word-specialty-laboratory = laboratory samples
word-specialty-x-ray = X-ray
word-specialty-ultrasound = ultrasound
word-specialty-mammography = mammography
word-specialty-ct = CT scan
word-specialty-mri = MRI scan
word-specialty-endoscopy = endoscopy
word-specialty-electrocardiogram = electrocardiogram
word-purpose-records = records

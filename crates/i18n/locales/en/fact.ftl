### Values of error metadata inside a sentence, as fact-<key>-<value>.

fact-why-malformed = the token is malformed or lasts more than a day; sign in again
fact-why-unknown-issuer = this cluster does not trust the token's issuer; use a token from your institution
fact-why-unknown-key = the token is signed with an unknown key; sign in again
fact-why-algorithm = the token's signature algorithm is not accepted; sign in again
fact-why-forged = the token's signature is invalid, or the token was modified; sign in again
fact-why-other-kind = the token only identifies you and grants no access; use the access token
fact-why-other-audience = the token is for another service; sign in to this one
# Follows "your session is not valid:".
fact-why-expired = it has expired; sign in again
fact-why-early = the token is not valid yet; check your computer's clock
fact-why-other-certificate = the token is bound to a certificate that was not presented; use it from the machine it was issued for
fact-why-other-key = the token and the DPoP proof use different keys; send key-bound tokens as DPoP and others as Bearer
fact-why-bad-proof = the DPoP proof is missing, incomplete or has an invalid signature; see RFC 9449
fact-why-other-request = the DPoP proof is for another request; check htm, htu and ath
fact-why-stale-proof = the time of the DPoP proof is off by more than a minute; check your clock
fact-why-replayed = the DPoP proof was already used; create one for each request
fact-why-no-role = your account has no role; ask to be assigned one
fact-why-bad-claim = the token names a facility, institution or person that does not exist; ask to have it corrected
fact-why-other-caller = the certificate and the token identify different callers; use only one
fact-why-code = the Llave MX code was already used or is more than a minute old; sign in again
fact-why-no-curp = your Llave MX account has no CURP; call by phone or go to a counter
fact-why-credential = the credential has expired, or was suspended or replaced; ask for another one
# Follows "your session is not valid:".
fact-why-ended = it was revoked; sign in again

# fact-bound-*: A limit; follows "a value is out of range: expected" or "the catalogue is full: it allows".
fact-bound-referral-times = referral time limits that do not decrease from red to blue, 5 s to 2 h to answer, 1 to 8 invitations, other limits of 1 minute to 90 days, and at most 64 sorted institutions
fact-bound-need = the location to search from and, for an appointment, a latest time that is not before the earliest time
fact-bound-referrals = at most 8 open referrals per person, except in an emergency; close one
fact-bound-decision = a routing decision with at most 8 candidates and 32 exclusion reasons, with the reasons sorted and not repeated
fact-bound-invitations = no more simultaneous invitations than the policy allows, at most 8
fact-bound-institutions = at most 256 institutions
fact-bound-facilities = at most 131,072 facilities
fact-bound-services = at most 256 services per facility
fact-bound-aliases = at most 16 additional codes per facility
fact-bound-position = valid coordinates (latitude -90 to 90, longitude -180 to 180)
fact-bound-municipality = a municipality code from 1001 to 32999
fact-bound-beds = 1 to 10,000 beds per service; if none is left, close the service
fact-bound-sequence = a report number (sequence) of at most 4,611,686,018,427,387,903; the last one plus one is enough
fact-bound-exceptions = at most 256 exceptions (holds or bookings left out of the report), each numbered from 1 to accounted_through
fact-bound-bed-totals = the same total of beds by physical state (free, occupied…) and by use (open, blocked…)
fact-bound-available = a number of available beds that exceeds neither the free beds nor the beds in service
fact-bound-slots = 1 to 4,096 slots per agenda
fact-bound-slot-length = a slot length of at least 1 s and at most the step between slots
fact-bound-row-length = rows that do not overlap: row_seconds of at least columns × step_seconds
fact-bound-agenda-time = an agenda that ends in the future, at most two years ahead
fact-bound-slot-capacity = 1 to 200 people per slot
fact-bound-agendas = at most 1,024 agendas per service
fact-bound-legs = 1 to 8 places in one request
fact-bound-candidates = 1 to 64 candidates per place
fact-bound-hold-seconds = a hold of 5 s to 7,200 s, extensions included
fact-bound-arrival-seconds = an arrival time in the future, at most 604,800 s from now
fact-bound-ward-commitments = at most 20,000 active holds and bookings per service
fact-bound-people = at most 200 million people
fact-bound-affiliations = at most 16 affiliations per person
fact-bound-links = at most 32 identifiers per person
fact-bound-representatives = at most 4 representatives per person, and 16 people per representative
fact-bound-representation-days = a representation that ends after today, and lasts 18 years at most
fact-bound-merges = at most 32 merges per person
fact-bound-feed-lines = 1 to 256 lines per batch
fact-bound-days = a first day that is not after the last
fact-bound-consents = at most 64 consents per person
fact-bound-purposes = at least one valid purpose
fact-bound-scope-institutions = at most 32 institutions
fact-bound-scope-time = an end time that is in the future and after the start time; an answer to a consent request must also last beyond the time in that request
fact-bound-orders = at most 16 active and 256 total orders per person, and a million in the cluster
fact-bound-consent-requests = at most 8 consent requests per person, and a million in total
fact-bound-per-basis = at most 256 holds and bookings per legal basis
fact-bound-policies = at most 65,536 policy versions
fact-bound-rules = at most 64 rules, each with an action, a purpose and an end after its start
fact-bound-cohorts = at most 128 age groups (cohorts), each with a first birth year that is not after its last
fact-bound-policy-seconds = time limits of 60 s to 7,776,000 s (90 days)
fact-bound-credential-days = a validity of 1 to 65,535 days
fact-bound-generations = at most 65,535 credentials per person
fact-bound-envelopes = at most 2,097,152 envelopes and 8 GiB in total
fact-bound-weights = ranking settings with factors of 1000 to 10000 thousandths, increasing speeds of 1 to 200 km/h, sorted state codes, and weights of at most a day
fact-bound-display-names = at most 2,048 named practitioners per facility, and 2,097,152 names in all; remove those who have left
fact-bound-logins-ended = session revocations for at most 1,048,576 users a day; try again in an hour
fact-bound-sessions = at most 20 million signed-in devices; sign in without device_display_name
fact-bound-journal-days = a journal retention of 1,827 days (5 years) or more, or 0 for no limit
fact-bound-schedule = at most 64 shifts, 256 exceptions and 65,536 open slots per service
fact-bound-waiters = at most 1,000 people on the waiting list of a service
fact-bound-waiting-time = a waiting period that starts within a year, and whose end is after its start and more than 2 hours from now
fact-bound-visits = 1 to 64 visits in a series

# Replaces a booking's number in an error when the conflicting booking is in the same request.
fact-booking-none = another booking in this request
# fact-cause-*: Follows "the visit at … is not possible because".
fact-cause-none = that time is not available
fact-cause-past = that time has passed
fact-cause-beyond-horizon = that day is beyond the booking horizon and not open yet
fact-cause-holiday = it is a holiday
fact-cause-closed = the service is closed or the practitioner is absent
fact-cause-no-slot = the schedule has no slot at that time
fact-cause-full = the slot is full
fact-cause-other-quota = the slot is reserved for another channel or kind of visit
fact-cause-practitioner-busy = the practitioner has a patient in another service
fact-cause-patient-busy = the patient has another visit then
fact-cause-too-many-visits = the patient already has two visits to the service that day
# Follows "a person can have only one hold of each kind, and already has".
fact-hold-none = another hold in this request
# Follows "enrolment for that age group has not opened; opening date:".
fact-opens-none = not set yet
# fact-purpose-*: Follows "… is not the person's institution and has no legal basis".
fact-purpose-availability = to look up places
fact-purpose-booking = to book
fact-purpose-teleconsultation = to book a teleconsultation
fact-purpose-referral-documents = to see their documents
fact-purpose-prescription = to supply a prescription
fact-status-unspecified = the person has no credential; issue one first
fact-status-active = the credential is already valid; renew or replace it
fact-status-suspended = the credential is suspended; reinstate it first
fact-status-revoked = the credential is revoked; issue a new one

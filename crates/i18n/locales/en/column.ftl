### Column titles, as column-<table>-<key>.

# column-head-*: In `audit head`, each server's signed summary of the audit journal.
column-head-address = address
column-head-node = node
column-head-jurisdiction = jurisdiction
column-head-revision = revision
column-head-batches = batches
column-head-events = events
column-head-root = root hash
column-head-key = key
column-head-signed = signed
column-head-problem = problem
# column-proof-*: In `audit prove`, a Merkle proof that a revision is in the audit journal.
column-proof-first = first revision
column-proof-last = last revision
column-proof-leaf = leaf index
column-proof-batches = batches
column-proof-bytes = proof bytes
column-proof-head-revision = signed revision
column-proof-root = root hash
column-proof-key = key
column-proof-holds = valid
# column-export-*: In `audit export`, the exported part of the audit journal.
column-export-cluster = cluster
# A number that changes each time the cluster is restored from a backup.
column-export-incarnation = incarnation
column-export-node = node
column-export-from = from
column-export-to = to
column-export-first = first revision
column-export-last = last revision
column-export-batches = batches
column-export-events = events
column-export-root = root hash
column-export-key = key
# column-seen-*: Accesses to a person's data.
column-seen-revision = revision
column-seen-time = time
column-seen-role = role
column-seen-author = who
column-seen-kind = what
column-seen-facility = facility
# The resource name of what was accessed.
column-seen-name = name
column-seen-purposes = purposes
column-seen-basis = legal basis
column-seen-policy = policy
# The facility where the staff member works.
column-seen-works-at = works at

# column-grant-*: A newly created hold or booking.
# The resource name of the hold or booking, like bookings/12; not a person's name.
column-grant-name = name
column-grant-id = number
column-grant-fencing = fencing token
column-grant-place = place
column-grant-expire-time = expires
column-grant-revision = revision
# The patient's other bookings that conflict with this one.
column-grant-in-the-way = conflicts with
column-confirmed-name = name
column-in-local-time = { $title } (local time)
column-confirmed-revision = revision
# The patient's other bookings that conflict with this one.
column-confirmed-in-the-way = conflicts with
# column-commitment-*: A hold or booking.
# The resource name of the hold or booking, like bookings/12; not a person's name.
column-commitment-name = name
column-commitment-status = status
column-commitment-place = place
column-commitment-overdue = overdue
column-commitment-slot-start-time = starts
column-commitment-slot-end-time = ends
column-commitment-deadline-time = deadline
column-commitment-grant-time = granted
column-commitment-end-time = ended
column-commitment-person = person
# The reason given for booking over capacity.
column-commitment-overcapacity-reason = overcapacity
column-commitment-dispute-reason = dispute
column-commitment-fencing = fencing token
# Deadline to decide on a booking that lost its legal basis.
column-commitment-undecided-time = keep or release by
# The cupo command that records whether the patient keeps the booking.
column-commitment-decide-with = command to decide
column-commitment-stranded = to reschedule
column-commitment-attending-time = attendance confirmed
column-commitment-modality = modality
# The practitioner's staff number.
column-commitment-practitioner = practitioner
column-commitment-series = series
column-commitment-transferred-to = moved to
# column-stranded-*: Bookings whose slots were closed, with alternative slots.
# The resource name of the hold or booking, like bookings/12; not a person's name.
column-stranded-name = name
column-stranded-slot-start-time = starts
column-stranded-person = person
column-stranded-next-place = alternative
column-stranded-next-start-time = alternative starts
column-stranded-other-places = other alternatives

# column-member-*: The nodes of the cluster.
column-member-node = node
column-member-address = address
column-member-voter = voter
column-member-role = role
column-member-ready = ready
column-member-leader = leader
# The Raft term.
column-member-term = term
column-member-revision = revision
column-member-moment = timestamp
column-member-facilities = facilities
column-member-live-commitments = holds and bookings
column-member-digest = digest
column-member-problem = problem
column-member-level = feature level
# The highest feature level that the node's release supports.
column-member-known-level = supported level
column-member-level-node = node
column-member-level-address = address
# The highest feature level that the node's release supports.
column-member-level-known-level = supported level
column-member-level-ready = ready
column-member-level-problem = problem
column-membership-node = node
column-membership-address = address
column-membership-voter = voter
column-snapshot-address = address
column-snapshot-revision = revision
column-snapshot-digest = digest
column-snapshot-problem = problem
# The server checked by `snapshot verify`.
column-verified-address = address
column-verified-revision = revision
column-verified-equal = digests match
column-verified-digest = digest
column-verified-recomputed-digest = recomputed digest
column-verified-checkpoint-bytes = bytes read
# The last revision in the audit journal.
column-verified-journal-revision = journal up to
column-verified-problem = problem

column-event-revision = revision
column-event-time = time
column-event-kind = what
column-event-facility = facility
# The resource name of what changed, like bookings/12; not a person's name.
column-event-name = name
column-event-status = status
column-event-place = place
column-event-available = free
column-event-person = person
column-event-reason = reason
column-event-author = who
# The facility where the staff member works.
column-event-works-at = works at

column-explanation-name = referral
column-explanation-events = events
column-explanation-decisions = decisions
# column-decision-*: A routing decision: one search for a referral's destination.
column-decision-round = round
column-decision-revision = at revision
column-decision-time = time
column-decision-policy-version = policy
# Yes if candidates were ranked without penalties, as in an emergency.
column-decision-emergency = ranked as an emergency
column-decision-within-minutes = search radius (min)
# Yes if services that had declined or not answered became candidates again.
column-decision-widened = widened
column-decision-offers = offers
# Whether recomputing the decision gave the recorded scores and order.
column-decision-check = verification
column-decision-candidates = candidates
column-decision-costs = scores
column-decision-excluded = exclusions
column-decision-excluded-wards = nearer, but excluded

column-facility-clues = CLUES
column-facility-display-name = name
column-facility-institution = institution
column-facility-level = level
column-facility-status = status
column-facility-service-count = services
column-facility-latitude = latitude
column-facility-longitude = longitude
column-facility-time-zone = time zone
column-facility-telephone = telephone
# The public key used to encrypt patients' documents for this facility.
column-facility-envelope-key = envelope key
column-facility-address = address
column-named-service = service
column-named-kind = type
column-status-service-status = status
# The sex of the patients that the service admits.
column-intake-sex = only for
column-intake-reserved-beds = reserved beds
column-intake-automatic = auto-accept
column-intake-order-required = order required
column-queue-rate = emergencies per hour
column-queue-stated = stated by the hospital
column-queue-affects-ranking = used in ranking
column-queue-incoming = on their way
column-queue-arrived = arrived in the last hour
column-queue-wait = current wait (min)
column-counts-available = free
# Beds that are held or booked for patients.
column-counts-committed = committed
# Holds and bookings for which the ward has no bed.
column-counts-overcommitted = overcommitted
# The ward's registered number of beds.
column-counts-registered = registered
# Whether the registered number of beds is proposed or confirmed.
column-counts-registration = registration
# How recent the last bed report is: recent, late or not reporting.
column-counts-freshness = freshness
column-counts-last-heard-seconds = last report
column-services-services = services

column-person-number = number
column-person-standing = status
column-person-institution-codes = covered by
column-person-affiliations = affiliations
# The credential's sequence number, which increases with each renewal or replacement.
column-person-credential-generation = credential generation
column-person-credential-status = credential status
column-person-credential-until-date = credential expires
column-person-links = identifiers
# The duplicate records that were merged into this one.
column-person-merged-from = merged from
column-person-representatives = representatives
column-representation-representative = representative
column-representation-kind = relationship
column-representation-person = represents
column-representation-until-date = until
column-representation-confirmed = confirmed
column-representation-recorded-by = recorded by
column-representation-confirmed-by = confirmed by
column-affiliation-institution-code = institution
column-affiliation-coverage = coverage
column-affiliation-from-date = from
column-affiliation-until-date = until
# column-feed-*: Each institution's latest upload of affiliations.
column-feed-institution-code = institution
column-feed-sequence = last batch
column-feed-age-seconds = batch age
column-feed-changed = changes
# column-verified-person-*: In `person verify`, whether an institution may serve a person.
column-verified-person-permitted = permitted
column-verified-person-standing = status
# The person's coverage by the requesting institution.
column-verified-person-coverage = affiliation here
column-verified-person-basis = legal basis
# The number of the consent or other record that is the legal basis.
column-verified-person-reference = basis number
column-verified-person-policy-version = policy
column-verified-person-since-date = since
column-verified-person-reason = reason
column-verified-person-metadata = details
column-verified-person-credential-status = credential
column-verified-person-credential-good = credential valid
column-verified-person-institution-codes = covered by
column-verified-person-number = number
column-verified-person-revision = revision
column-verified-person-staleness-milliseconds = staleness (ms)
column-credential-number = person
# The credential's sequence number, which increases with each renewal or replacement.
column-credential-generation = credential
column-credential-status = status
column-credential-until-date = ends
column-credential-revision = revision

column-consent-id = number
column-consent-purposes = purposes
column-consent-institution-codes = institutions
column-consent-from-time = from
column-consent-until-time = until
column-consent-channel = channel
column-consent-witness = witness
column-consent-grant-time = granted
column-consent-revoke-time = withdrawn
# The holds and bookings that rely on the consent.
column-consent-commitments = used by
column-consent-evidence = evidence
column-consent-recorded-by = recorded by
column-consent-countersigned-by = countersigned by
# Yes if the consent allowed a single booking, and that visit is over.
column-consent-used = used up
# When the person reported not having given the consent.
column-consent-dispute-time = disputed
column-consent-dispute-id = consent
column-consent-dispute-person = person
column-consent-dispute-evidence = evidence
column-consent-dispute-recorded-by = recorded by
column-consent-dispute-recorded-at = facility
column-consent-dispute-witness = witness
column-consent-dispute-countersigned-by = countersigned by
column-consent-dispute-grant-time = granted
# When the person reported not having given the consent.
column-consent-dispute-dispute-time = disputed
column-consent-request-id = number
column-consent-request-purposes = purposes
column-consent-request-institution-codes = institutions
column-consent-request-through-time = last visit
column-consent-request-deadline-time = deadline
column-consent-request-holds = holds
column-order-id = number
column-order-person = person
column-order-purposes = purposes
column-order-institution-codes = institutions
column-order-from-time = from
column-order-until-time = until
column-order-issuer = court
column-order-case-number = case
column-order-entered-by = entered by
column-order-countersigned-by = countersigned by
column-order-end-time = ended
column-justification-id = number
column-justification-person = person
column-justification-commitment-id = hold or booking
column-justification-author = who
column-justification-due-time = due
column-justification-overdue = overdue

# column-cost-*: The parts of a place's ranking score, each in minutes; the lowest total ranks first.
column-cost-place = place
column-cost-total-minutes = total
column-cost-way-minutes = travel
column-cost-wait-minutes = wait
# Penalty for the service's occupancy.
column-cost-load-minutes = load
column-cost-age-minutes = report age
# Penalty for offers that the service declined or ignored despite reporting free capacity.
column-cost-broken-minutes = declined offers
column-cost-divergence-minutes = count discrepancies
# Penalty for a place outside the patient's own institution.
column-cost-crossing-minutes = other institution
# Penalty for a facility where the person is not yet a patient.
column-cost-newcomer-minutes = no patient record
# column-remedy-*: Alternatives for a search that found nothing.
# The change that would make the place available, such as "a larger radius".
column-remedy-remedy = available with
column-remedy-place = place
column-remedy-distance-metres = distance
# Ranking score in minutes; lower is better.
column-remedy-cost-minutes = score (min)
column-remedy-start-time = starts
column-place-place = place
column-place-display-name = facility
column-place-institution = institution
column-place-kind = type
column-place-distance-metres = distance
column-place-free = free
column-place-last-heard-seconds = last report
# How recent the last bed report is: recent, late or not reporting.
column-place-freshness = freshness
column-place-start-time = starts
column-place-end-time = ends
# Ranking score in minutes; lower is better.
column-place-cost-minutes = score (min)
column-place-basis = legal basis
column-place-days = days available
column-place-quota = reserved for
# The number of services left out of the search for this reason.
column-passed-over-display-name = nearer hospital
column-exclusion-excluded = excluded
column-exclusion-why = reason

column-referral-name = referral
# The kind of bed or appointment that the patient needs.
column-referral-need = need
column-referral-stage = stage
column-referral-close-reason = close reason
column-referral-triage = triage
# The triage level that the rules suggest.
column-referral-suggestion = suggestion
column-referral-rules-version = rules version
column-referral-urgency = urgency
# Who must take the next step.
column-referral-owner = responsible
column-referral-owner-facility = responsible facility
column-referral-origin = origin
column-referral-person = person
# The facility where the person is already a patient.
column-referral-known-at = patient record at
column-referral-request-time = requested
column-referral-since-time = since
column-referral-deadline-time = deadline
column-referral-escalate-time = escalated
column-referral-expected-time = arrival deadline
column-referral-announced-time = expected arrival
column-referral-acknowledgement = acknowledgement
column-referral-acknowledge-time = acknowledged at
column-referral-commitment = hold or booking
column-referral-queue-position = ahead in queue
column-referral-waits-for = blocked by referral
# The number of the search attempt.
column-referral-round = round
column-referral-offers = offers
column-referral-within-minutes = search radius (min)
column-referral-candidates = candidates
column-referral-excluded = exclusions
column-referral-reasons = suggestion reasons
# The patient's other bookings that conflict with this one.
column-referral-in-the-way = conflicts with
column-bed-alert = alert
column-referral-alternative = suggested ward
column-referral-own-ward = own ward with a bed
column-referral-repeated = already referred
column-referral-change-name = referral
column-referral-change-stage = stage
column-referral-change-commitment = hold or booking
# The number of the search attempt.
column-referral-change-round = round
column-referral-change-revision = revision
# The triage level that the rules suggest.
column-referral-change-suggestion = suggestion
column-referral-change-reasons = suggestion reasons
column-referral-change-others = other open referrals
# Yes if no facility in the country has this kind of bed or appointment.
column-referral-change-nowhere = not offered anywhere
column-referral-change-instead = alternatives
# The patient's other bookings that conflict with this one.
column-referral-change-in-the-way = conflicts with
# The triage level that the rules suggest.
column-suggested-suggestion = suggestion
column-suggested-rules-version = rules version
column-suggested-reasons = suggestion reasons
column-triage-rule-number = rule
column-triage-rule-triage = suggests
column-triage-rule-says = criterion
column-triage-rule-source = source
column-triage-rule-reference = reference value
column-made-offer-number = offer
column-made-offer-place = place
column-made-offer-kind = type
column-made-offer-answer = answer
column-made-offer-refusal = decline reason
column-made-offer-deadline-time = deadline
column-offer-start-time = appointment
column-made-offer-basis = legal basis
column-asked-offer-referral = referral
column-asked-offer-offer = offer
column-asked-offer-need = need
column-asked-offer-urgency = urgency
column-asked-offer-origin = origin
column-asked-offer-place = place
column-asked-offer-kind = type
column-asked-offer-deadline-time = deadline
# column-decision-row-*: A candidate service in a routing decision, with the inputs to its score.
column-decision-row-service = service
# Ranking score in minutes; lower is better.
column-decision-row-cost-minutes = score (min)
column-decision-row-distance-metres = distance
column-decision-row-way-minutes = travel (min)
column-decision-row-wait-minutes = wait (min)
# Occupancy, in thousandths.
column-decision-row-load-permille = load (‰)
column-decision-row-heard-seconds = last report
column-decision-row-broken = declined offers
column-decision-row-divergence = count discrepancies
column-decision-row-crossing = other institution
column-decision-row-known = has patient record

# column-connection-*: How and when to join a teleconsultation.
column-connection-modality = modality
column-connection-services = services
column-connection-start-times = start
column-connection-open-time = opens
column-connection-close-time = closes
column-connection-video-link = link
column-connection-telephone = telephone
column-attendance-service = service
# The number of patients who attended their appointment.
column-attendance-fulfilled = seen
column-attendance-no-shows = no-shows
column-attendance-overbooking-percent = overbooking (%)
column-attendance-overbooking-max-percent = maximum (%)
column-shift-service = service
column-shift-days = days
column-shift-from = from
column-shift-to = to
column-shift-minutes = slot (min)
column-shift-buffer = gap (min)
# Patients per slot.
column-shift-capacity = capacity
column-shift-every-weeks = interval (weeks)
column-shift-month-weeks = weeks of the month
column-shift-first-date = first date
column-shift-last-date = last date
column-shift-on-holidays = on holidays
# The last day whose slots can be booked so far.
column-shift-open-date = open until
column-shift-time-zone = time zone
column-shift-zone-data = time zone data
# Yes if the slots need `schedule recompute`, for example after a time zone change.
column-shift-outdated = outdated
# Slots of the shift reserved for walk-in tickets.
column-shift-walk-in = walk-in
# Slots of the shift reserved for bookings by staff and for referrals.
column-shift-desk = desk
# Slots of the shift reserved for patients who book for themselves.
column-shift-app = app
column-shift-first-visit = first visit
column-shift-follow-up = follow-up
# The practitioner's staff number.
column-shift-practitioner = practitioner
column-exception-service = service
column-exception-kind = type
column-exception-first-date = first date
column-exception-last-date = last date
column-exception-from = from
column-exception-to = to
column-exception-minutes = slot (min)
# Patients per slot.
column-exception-capacity = capacity
column-exception-source = source
# The practitioner's staff number.
column-exception-practitioner = practitioner
column-holiday-date = date
column-holiday-name = name
column-holiday-source = source
# column-change-*: The effect of a schedule change.
column-change-service = service
column-change-opened = slots opened
column-change-removed = slots removed
# The last day whose slots can be booked so far.
column-change-open-date = open until
# When one more day's slots open for booking.
column-change-release-time = next day opens
column-change-affected-total = total affected
column-change-affected = affected bookings
column-absence-change = change
column-absence-added = absences added
column-absence-removed = absences removed
column-closed-slots-date = date
column-closed-slots-count = slots that close
column-closed-slots-starts = start times
# The resource name of the hold or booking, like bookings/12; not a person's name.
column-affected-name = name
column-affected-service = service
# The local time for which the appointment was originally booked.
column-affected-same-clock-time = booked local time
column-affected-slot-start-time = now starts
column-affected-stranded = to reschedule
column-affected-person = person
# column-waiter-*: An entry of a waiting list.
column-waiter-position = position
column-waiter-person = person
column-waiter-offer = offered hold
column-waiter-fencing = fencing token
column-waiter-slot-start-time = starts
column-waiter-expire-time = expires
column-waiter-first-date = first date
column-waiter-last-date = last date
# How many more slots the patient may be offered.
column-waiter-offers-left = offers left
column-waiter-replaces = replaces booking
column-visit-start-time = starts
column-visit-booked = booked
# The resource name of the hold or booking, like bookings/12; not a person's name.
column-visit-name = name
column-visit-problem = problem
column-exchanged-transferred-from = replaces
# The resource name of the hold or booking, like bookings/12; not a person's name.
column-exchanged-name = name
column-exchanged-slot-start-time = starts
column-exchanged-place = place
column-practitioner-visit-slot-start-time = starts
column-practitioner-visit-slot-end-time = ends
column-practitioner-visit-service = service
# The resource name of the hold or booking, like bookings/12; not a person's name.
column-practitioner-visit-name = name
column-practitioner-visit-status = status
column-practitioner-visit-person = person
column-practitioner-visit-modality = modality
column-practitioner-visit-stranded = to reschedule

column-free-day-date = day
column-free-day-weekday = weekday
column-free-day-free = free
column-free-day-start-time = first free slot
# The resource name of the day's first free slot.
column-free-day-place = first place
column-clinic-display-name = facility
column-slot-place = place
column-slot-start-time = starts
column-slot-end-time = ends
column-slot-free = free
column-slot-kind = type
column-slot-quota = reserved for
# The practitioner's staff number.
column-slot-practitioner = practitioner

# column-ward-*: A ward's bed counts.
column-ward-clues = CLUES
column-ward-service = service
column-ward-free = free
column-ward-occupied = occupied
column-ward-dirty = dirty
column-ward-cleaning = cleaning
column-ward-out-of-order = out of order
# Beds in service.
column-ward-open = open
column-ward-blocked = blocked
# Extra beds used only during a surge in demand.
column-ward-surge = surge
column-ward-closed = closed
# Free beds that can take a patient, as reported by the ward.
column-ward-available = available
column-ward-bookable = bookable
# Beds that are held or booked for patients.
column-ward-committed = committed
# How recent the last bed report is: recent, late or not reporting.
column-ward-freshness = freshness
column-ward-last-counted-time = last count
column-bed-label = bed
column-bed-state = state
column-bed-number = ward's booking no.
column-bed-booking = booking

column-summary-institution-code = institution
column-summary-lines = lines
# An upload of affiliations is sent in numbered parts.
column-summary-first-part = first part
# An upload of affiliations is sent in numbered parts.
column-summary-last-part = last part
column-summary-skipped-parts = parts already sent
column-summary-changed = changed
column-summary-unknown = unknown people
column-summary-revision = revision

# column-difference-*: In `booking compare`, differences between your list and the cluster.
# The resource name of the hold or booking, like bookings/12; not a person's name.
column-difference-name = name
column-difference-request-id = request
column-difference-finding = finding
column-difference-listed-status = status in the list
column-difference-status = status
column-difference-listed-place = place in the list
column-difference-place = place

column-authority-cluster = cluster
column-authority-authorities = CA certificate
column-authority-revoked = revocation list
column-certificate-name = name
column-certificate-until-time = valid until
column-certificate-state = state
column-certificate-file = file

# column-explained-*: In `config check`, each setting and where its value comes from.
column-explained-key = key
column-explained-value = value
column-explained-origin = source

# column-withdrawn-*: What happened to the bookings that relied on a withdrawn consent.
column-withdrawn-kept = kept
column-withdrawn-released = released
column-withdrawn-undecided = undecided
column-withdrawn-revision = revision
# column-answered-*: The result of answering a consent request.
column-answered-consent-id = consent
column-answered-holds = places held
column-answered-released = released
column-answered-revision = revision
column-listed-consents = consents
column-listed-requests = requests
# Bookings that lost their legal basis and await the patient's decision.
column-listed-undecided = undecided
column-listed-orders = court orders

column-numbered-id = number
column-numbered-revision = revision
column-changed-name = name
column-changed-revision = revision

column-signed-list-credentials = credentials
column-signed-list-bytes = bytes
# column-holds-*: In `credential verify`, a valid credential.
column-holds-number = person
# The credential's sequence number, which increases with each renewal or replacement.
column-holds-generation = credential
column-holds-issued-date = from
column-holds-expires-date = last day
column-holds-key = key
column-holds-list-age-seconds = revocation list age

column-sealed-name = name
column-sealed-sha256 = SHA-256
column-sealed-revision = revision

# column-remark-*: A warning or rejection in an import report.
column-remark-line = line
column-remark-clues = CLUES
column-remark-finding = finding
column-remark-code = code
column-remark-column = column
column-remark-explanation = explanation
column-summary-dry-run = dry run
column-summary-rows = rows
column-summary-imported = imported
column-summary-unchanged = unchanged
column-summary-warned = with warnings
column-summary-skipped = skipped
column-summary-other-states = of other states
column-summary-refused = rejected
column-summary-report = report

column-context-name = name
column-context-current = current
column-context-cluster = cluster
column-context-authority = CA certificate
column-context-certificate = certificate
# A role and number, like desk:17.
column-context-author = author
column-context-facility = facility
column-context-on-behalf-of = institution
column-context-issuer = identity provider
column-context-subject = user
column-context-until-time = until

column-known-number = number
column-known-revision = revision
column-erased-revision = revision

column-shown-version = version
column-shown-policy = policy
column-shown-revision = revision
column-in-force-version = version
column-in-force-revision = revision

# column-round-*: The summary of one round of sending reminders.
column-round-sent = sent
column-round-unsent = not delivered
column-round-appointments = upcoming appointments

# column-restored-*: The report of `snapshot restore`.
column-restored-restored = restored
# A number that changes each time the cluster is restored from a backup.
column-restored-incarnation = incarnation
column-restored-source = source
column-restored-source-revision = source revision
column-restored-log-entries = log entries added
# How many of the added log entries are not known to have been committed.
column-restored-unconfirmed-entries = of these, unconfirmed
column-restored-journal-revisions = revisions from the journal
column-restored-revision = up to revision
column-restored-last-time = up to time
column-restored-lost-bookings = IDs of the missing bookings
column-restored-lost-events = other changes lost
# Yes if the audit journal from before the restore was recovered.
column-restored-has-history = with the earlier journal
column-restored-first-number = new IDs start at

column-shared-path = path on the server
column-shared-revision = revision

# The name of a field of a token (JWT).
column-claim-claim = claim
column-claim-value = value

column-version-version = version
column-version-time-zones = time zone data
column-version-interface = API version
column-version-commit = Git commit
column-version-newest-level = highest feature level

column-ward-report-clues = CLUES
column-ward-report-service = service
column-ward-report-result = result
column-ward-report-available = available
column-ward-report-bookable = bookable
# Beds that are held or booked for patients.
column-ward-report-committed = committed
column-ward-report-reason = reason
column-ward-report-explanation = explanation

# column-caller-*: In `whoami`, the caller's identity.
# A role and number, like desk:17.
column-caller-author = author
column-caller-facility = facility
column-caller-institution-code = institution
column-caller-person = person
column-caller-proof = authenticated by
column-caller-expire-time = until
column-caller-represents = represents
column-bench-measurement = measurement
column-bench-per-second = per second
column-bench-median = median (ms)
column-bench-p99 = p99 (ms)
column-bench-failed = failed
column-bench-ratio = ratio to
column-referral-journey = Journey
column-referral-etag = Etag

### Errors of the API that have no reason of their own.

api-author-format = the format is ROLE:NUMBER, such as desk:17; the role is desk, facility, citizen, operator or auditor

api-already-initialized = this cluster is already initialized: join the node to it instead
api-node-already-member = node { $id } at { $address } is already a member
api-node-not-member = node { $id } is not a member
api-node-unreachable = node { $id } does not respond ({ $reason }); check that it is running
api-node-id-mismatch = the node at this address is { $found }, not { $expected }
api-node-of-other-cluster = node { $id } belongs to another cluster: give it an empty directory and a new ID
api-node-config-differs = node { $id } has a different cluster configuration: use identical files on all nodes
api-node-cluster-data-only = node { $id } is in { $found }, and this cluster's data may only be in { $allowed }: add a node located there instead
api-node-level-too-low = node { $id } supports feature level { $known }, but the cluster is at { $in_force }: upgrade that node
api-node-identity-key-differs = node { $id } has a different identity key { $version }, so one CURP would map to two people; give all nodes the same identity_keys file
api-invalid-members = cannot initialize a cluster with these members: { $reason }
api-membership-change-incomplete = the change is not complete ({ $reason }): retry to resume it

# Follows the name of the invalid field.
api-body-truncated = is truncated; send it again
# Follows the name of the invalid field.
api-repeated-key = repeats a key at line { $line }, column { $column }; send each key once
api-body-not-allowed = is not read with this method; send the fields in the query string
api-header-not-supported = is not supported, so nothing was changed; remove the header, and use Idempotency-Key to retry safely
api-expected-single-value = given only once
api-invalid-json = is not valid JSON; fix the error at line { $line }, column { $column }

# Follows the name of the invalid field.
api-idempotency-key-length = must have 1 to { $idempotency_key_bytes_max } bytes; use a random UUID

api-description = cupo: available beds, appointments and teleconsultations in public hospitals and clinics.{ "\u000A" }Served over gRPC, gRPC-Web or JSON; see /openapi.json.{ "\u000A" }

# Completes "the field … must be".
api-expected-object = an object in braces
# Completes "the field … must be".
api-expected-list = a list in brackets
# Completes "the field … must be".
api-expected-string = a string in quotes
# Completes "the field … must be".
api-expected-boolean = true or false
# Completes "the field … must be".
api-number = a number
# Completes "the field … must be".
api-expected-integer = a whole number within its range
# Completes "the field … must be".
api-expected-enum-value = one of the values that /openapi.json lists
# Completes "the field … must be".
api-expected-uuid = a UUID, such as 3f2c1a5e-0b7d-4c1e-9a55-2f6d8c3b1a90
# Completes "the field … must be".
api-expected-base64 = bytes in base64
# Completes "the field … must be".
api-expected-timestamp = a time such as 2026-04-13T09:00:00-06:00
# Completes "the field … must be".
api-expected-time-with-offset = a time with its offset from UTC, such as 2026-04-13T09:00:00-06:00 (or Z for UTC)
# Completes "the field … must be".
api-expected-duration = a duration in seconds, such as 1.5s
# Completes "the field … must be".
api-only-set-group-mutually = the only field that is set in its group of mutually exclusive fields
# Completes "the field … must be".
api-expected-known-field = a field of this request (see /openapi.json)
# Completes "the field … must be".
api-simple-field = a scalar field; send other fields in the request body
# Completes "the field … must be".
api-same-path-header-omitted = the same as in the path or header, or omitted
# Follows the name of the invalid field.
api-expected-form = must be { $form }

api-headers-too-large = the headers exceed { $max } bytes: remove cookies or use a shorter token

# Follows the name of the invalid field.
api-only-in-person = applies only to in-person consultations, and cannot be used with the basic view; leave it out

# Follows the name of the invalid field.
api-citizen-search-person = specifies a citizen, but this filter accepts only staff; search by person instead

# Follows the name of the invalid field.
api-person-or-field-required = is required unless the field person is set; set exactly one of the two

api-replacement-reuses-id = the new node needs an ID that has never been used; it cannot be { $dead }
api-last-voter = node { $id } is the only voter; add another before removing it

# Follows the name of the invalid field.
api-staff-only = is for staff only; leave it out
api-credentials-unverifiable = this server cannot verify credentials; ask a colleague to countersign the consent instead
api-credential-invalid = the credential was misread or is no longer valid; scan it again or leave it out
api-credential-of-other-person = the credential belongs to another person; scan the credential of the person who gives consent

# Follows the name of the invalid field.
api-invalid-envelope-key = is not a 32-byte X25519 public key; generate one with cupo envelope key new
# Follows the name of the invalid field.
api-envelope-not-sealed = is not a sealed envelope; seal it with the facility's public key

# Follows the name of the invalid field.
api-representative-is-minor = is a minor; specify an adult
# Follows the name of the invalid field.
api-child-needs-curp = must be the child's CURP, which shows their age
# Follows the name of the invalid field.
api-child-is-adult = is already 18 or turns 18 this month, so a parent cannot represent them; they can choose a helper instead

api-shifts-ended = all shifts have already ended; check their last date
# Follows the name of the invalid field.
api-session-within-closure = falls within a closure and would have no slots; remove the closure first
# Follows the name of the invalid field.
api-practitioner-has-no-shift = specifies a practitioner who has no shift here; check their staff number
# Follows the name of the invalid field.
api-no-such-exception = matches no closure or extra session; specify the days, hours and practitioner exactly as in the schedule
api-agreed-time-needs-bed = applies only to a bed that staff take; omit it
api-agreed-time-range = must be in the past, at most { $days } days ago; check the date and the time zone
api-ward-excludes-age = does not admit a patient of this age: adult wards admit patients from age { $min }, paediatric wards those under { $adult }, and cots only newborns; choose another ward or correct the age, or give agreed_time if the ward has accepted the patient
api-ward-excludes-return = is not suitable for this patient: the ward is for another age or sex, or for births; choose another ward, or correct the age and sex in the case summary
api-arrive-time-range = must be between the time at which the bed was booked or agreed and now; check the date and the time zone, or omit it
# Follows the name of the invalid field.
api-only-teleconsultation = is only for teleconsultation services; leave it out
# Follows the name of the invalid field.
api-shifts-overlap = has shifts starting at { $one } and { $other } that overlap on { $date }; separate them, use one with more capacity, or specify a different practitioner in each

# Follows the name of the invalid field.
api-invalid-key-thumbprint = must be the key's SHA-256 thumbprint: 43 characters of base64url
api-device-needs-key = is required with device_display_name, because a renewable session is bound to the device's key
api-device-at-counter = must be empty with a credential, because a session at a counter cannot be renewed

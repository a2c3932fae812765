### Errors of the API that have no reason of their own.

api-written-desk-17 = it is written desk:17; the role: desk, facility, citizen, operator or auditor

api-cluster-begun-already = this cluster has begun already: let the node join instead
api-node-member-already = node { $id } at { $address } is a member already
api-node-no-member = node { $id } is no member
api-node-not-answer = node { $id } does not answer: { $reason }
api-node-address-not = the node at this address is { $found }, not { $expected }
api-node-belongs-another = node { $id } belongs to another cluster: give it an empty directory and a new id
api-node-another-cluster = node { $id } has another cluster configuration: make the files equal
api-node-cluster-data-only = node { $id } is in { $found }, and this cluster's data may only be in { $allowed }: let one in that is there
api-node-knows-feature-level = node { $id } knows feature level { $known }, and { $in_force } is in force: upgrade its program
api-node-another-identity-key = node { $id } has another identity key { $version }: one CURP would become two people; give all nodes the same identity_keys file
api-members-cannot-begin = these members cannot begin a cluster: { $reason }
api-change-not-complete = the change is not complete ({ $reason }): ask again, it resumes where it is

api-cut-off = was cut off; send it again
api-no-json-line-column = is no JSON from line { $line }, column { $column } on; correct it there

api-must-1-bytes = must have 1 to { $idempotency_key_bytes_max } bytes; use a random UUID

api-cupo-free-beds = cupo: free beds, appointments and teleconsultations of public hospitals and clinics.{ "\u000A" }By gRPC, gRPC-Web or JSON; /openapi.json describes it.{ "\u000A" }

api-object-braces = an object in braces
api-list-brackets = a list in brackets
api-text-quotes = a text in quotes
api-true-false = true or false
api-number = a number
api-whole-number-within-range = a whole number within its range
api-values-openapi-json-lists = one of the values that /openapi.json lists
api-uuid-3f2c1a5e-0b7d-4c1e = a UUID, such as 3f2c1a5e-0b7d-4c1e-9a55-2f6d8c3b1a90
api-bytes-base64 = bytes in base64
api-time-2026-04-13t09 = a time such as 2026-04-13T09:00:00-06:00
api-time-offset-utc-2026 = a time with its offset from UTC, such as 2026-04-13T09:00:00-06:00 (or Z for UTC)
api-length-time-seconds-1 = a length of time in seconds, as 1.5s
api-only-fields-exclude-each = the only one of the fields that exclude each other
api-field-request-openapi-json = a field of this request (/openapi.json lists them)
api-simple-field = a simple field; others go into the body
api-path-header-left-out = as in the path or header, or left out
api-must-form = must be { $form }

api-headers-exceed-bytes = the headers exceed { $max } bytes: remove cookies or use a shorter token

api-consultations-person-full = is for consultations in person, with the full view

api-names-citizen = names a citizen; search for the person

api-field-person-needed = or the field person is needed; give only one of them

api-new-node-needs-number = the new node needs a number that was never used, not { $dead } again
api-node-only-votes = node { $id } is the only one that votes; add another one before it is removed

api-staff-only = is for staff only; leave it out
api-server-cannot-verify = this server cannot verify credentials; have a colleague countersign instead
api-credential-misread-no = the credential was misread or is no longer valid; scan it again or leave it out
api-credential-belongs-another = the credential belongs to another person; scan that of the person who consents

api-no-x25519-public-key = is no X25519 public key of 32 bytes; make one with cupo envelope key new
api-no-sealed-envelope = is no sealed envelope; seal it with the facility's public key

api-names-minor = names a minor; name an adult
api-must-child-curp-tells = must be the child's CURP, which tells their age
api-names-somebody-18-month = names somebody who is 18, or will be this month; they can choose a helper

api-all-shifts-over-already = all shifts are over already; check their last date
api-lies-closure-no-slots = lies in a closure and would have no slots; remove that first
api-names-somebody-no-shift = names somebody who has no shift here; check their number
api-not-exist = does not exist; give days, hours and practitioner as scheduled
api-only-services = is only for services of teleconsultation; leave it out
api-shifts-overlap = has shifts from { $one } and from { $other } that overlap on { $date }; part them, give one with more capacity, or name a different practitioner in each (needs feature level 9)

api-must-key-sha-256 = must be the key's SHA-256 thumbprint: 43 characters of base64url

### Command-line help.

help-program-about = Find and book beds, appointments and teleconsultations in public hospitals
help-exit-codes =
    Exit codes:
      0  success
      1  other failure
      2  invalid command or configuration
      3  not found
      4  no capacity
      5  conflict: the resource's state or author does not allow it
      6  cluster unavailable (no quorum)
      7  too many requests
      8  permission denied

    Data goes to stdout and everything else to stderr.
    Options take precedence over CUPO_* variables, and these over files.
help-usage = Usage
help-commands = Commands
help-command = COMMAND
help-arguments = Arguments
help-options = Options
help-global-options = Global options
help-see-global-options = For global options, such as --output and --cluster, see cupo --help.
help-group-desk = Booking desks
help-group-facility = Wards, clinics and pharmacies
help-group-registrar = Registrars
help-group-operator = Service operators
help-group-auditor = Auditors
help-group-cluster = Cluster administrators
help-group-everyone = All users
help-node-id = The node's ID
help-service-code = The service's code
help-expected-revision = Fail if the record has changed since this revision
help-state-filter = Only in this state, by the first two letters of the CLUES (OC)
help-institution-filter = Only for this institution (IMB); may be repeated
help-origin-clues = CLUES of the referring facility
help-kind-of-care = The kind of care
help-candidate-places = Places in order of preference, as `place find` shows them
help-patient-number = The patient's number (UUID), never their CURP
help-reservation-seconds = How long the bed is reserved for the patient, in seconds, up to 604800 [default: 4 hours]
help-person-filter = Only for this person
help-only-this-facility = Only for this facility
help-triage-level = Triage level: red, orange, yellow, green or blue
help-person-number = The person's number
help-secret-key-file = The secret key's file
help-file-cupo1-text = File with the credential's text (CUPO1); - for stdin
help-output-file = The output file
help-private-output-file = The new output file, readable by its owner only
help-order-number = The judicial order's number
help-encrypted-envelope = The encrypted envelope; - for stdin
help-start-after-revision = Start after this revision
help-start-revision = Start at this revision [default: the oldest retained]
help-revision = The revision
help-file = The file
help-storage-jurisdiction = The country where it will be stored: two letters of ISO 3166-1
help-environment-variables = Environment variables (they take precedence over files; __ stands for a dot)
help-triage-findings = Triage findings, in TOML; - for stdin
help-declare-overcapacity-no = If no place is free, book over capacity for this reason; do not include personal names

help-demo-number-facilities = Number of facilities
help-demo-seed-synthetic-data = Seed for the synthetic data
help-demo-data-directory = Data directory
help-demo-no-sample-cases = Start without sample appointments and referrals
help-demo-keep-data-exit = Keep the data on exit
help-demo-exit-after-duration = Exit after this duration
help-demo-run-non-interactively = Run non-interactively: kill the leader with kill -9 and check that nothing is lost
help-demo-bookings-per-second = Bookings per second

help-version = Show only the version

help-affiliation-feed = Send an institution's affiliations, in numbered parts
help-affiliation-list = Show the number and time of each institution's latest affiliation upload
help-affiliation-feed-file = Table (.xlsx or CSV) with curp or number, coverage, from, until or last_day, and optional details; - for stdin
help-affiliation-feed-institution = The sending institution, which may send only its own affiliations
help-affiliation-feed-from-part = Number of the file's first part [default: the next one]

help-audit-head = Show each server's signed journal head (its latest revision and root hash)
help-audit-tail = Show events starting at a revision
help-audit-search = Search data accesses and decisions by facility or staff member
help-audit-search-to = Up to this revision
help-audit-who-saw = Show who read a person's data or made decisions about them, and on what legal basis
help-audit-who-saw-person = The person
help-audit-prove = Prove that a revision is in the signed journal
help-audit-prove-since = Also prove that the journal has only been appended to since this revision
help-audit-export = Export part of the journal to a file that can be verified offline
help-audit-verify = Verify an exported file offline
help-audit-verify-keys = Accept only this public key; may be repeated
help-audit-trail-by = Only by this staff member, like desk:17
help-audit-trail-withdrawals = Only consent withdrawals

help-audit-export-until = Up to this revision

help-audit-tail-follow = Keep showing new events
help-audit-tail-person = Only events about this person
help-audit-tail-by = Only events by this author, like desk:17

help-certificate-authority = Create a cluster's certificate authority (CA); this is done once
help-certificate-authority-cluster = The cluster's name (cluster.toml)
help-certificate-node = Issue or renew a node's certificate
help-certificate-node-node = The node's ID
help-certificate-node-address = The node's IP addresses and host names
help-certificate-facility = Issue or renew the certificate of a facility's systems
help-certificate-facility-clues = The facility's CLUES
help-certificate-author = Issue or renew the certificate of a user or API client, like desk:17
help-certificate-author-author = Their role and number: desk, citizen, operator or auditor
help-certificate-revoke = Revoke a subject's certificates; takes effect when the nodes get the new revoked.pem
help-certificate-revoke-whose = The subject: node:3, facility:OCIMB000011 or operator:1
help-certificate-show = Show a certificate, or all unexpired certificates of the CA
help-certificate-show-file = The certificate file
help-certificate-place-directory = The CA directory; if the default does not exist, the directory of the --authority file. Do not store it on the nodes
help-certificate-term-days = Validity in days, from 7 to 365

help-cluster-status = Show the servers and which one is the leader
help-cluster-init = Bootstrap the cluster from the running servers, with the default policy
help-cluster-init-members = A member, like 1=127.0.0.1:7401; by default each server is queried
help-cluster-upgrade = Finish an upgrade: enable the new release's features once every node runs it
help-cluster-upgrade-dry-run = Only show which nodes are ready

help-cluster-change-join = Add a node, or update the address of one that still has its data
help-cluster-change-replace = Replace a lost node with a new one
help-cluster-change-remove = Remove a node
help-cluster-new-node-address = Address of the node
help-cluster-replacement-dead = ID of the lost node

help-completions-shell = The shell

help-config-check = Check the configuration and show the origin of each value
help-config-adopt = Apply the changes in cluster.toml to a stopped node
help-config-check-offline = Do not contact the identity providers

help-common-output = Output format: table, json, ndjson, csv or excel
help-common-lang = Language: es or en
help-common-timeout = Timeout of each request: 500ms, 10s, 2m
help-common-request-id = Idempotency key (UUIDv7): a request repeated with the same ID runs only once
help-common-context = The context that supplies omitted options [default: the current one]
help-common-cluster = Servers, separated by commas, or a cluster.toml
help-common-authority = Use TLS with this CA certificate for the servers
help-common-certificate = Client certificate; its key is the .key file of the same name
help-common-author = The caller's role and number, like desk:17 or operator:1
help-common-on-behalf-of = The institution on whose behalf a person's data is read
help-common-at-facility = The facility where the caller works; the patient sees it in their access log
help-common-for-person = The person on whose behalf the request is made: the caller, or a person present or represented
help-common-help = Show this help
help-context-page-page-size = Results per page
help-context-page-page-token = The token of the next page

help-envelope-key = Manage a facility's encryption keys
help-envelope-note-sample = Print a sample transfer note
help-envelope-seal = Encrypt a file for a booking's facility
help-envelope-seal-file = The file to encrypt, up to 16 KiB; - for stdin
help-envelope-seal-key = The facility's public key [default: the one in the catalogue]
help-envelope-seal-note = Require a complete transfer note
help-envelope-attach = Attach an encrypted envelope to a booking
help-envelope-release = Download a booking's encrypted documents (envelope); the access is logged
help-envelope-open = Decrypt an envelope with the facility's key
help-envelope-shred = Destroy a booking's encrypted documents (envelope)
help-envelope-key-new = Generate a facility's secret key
help-envelope-key-publish = Publish the public key in the catalogue, and print it

help-hold-create = Hold the first available place
help-hold-release = Release a hold
help-hold-extend = Extend a hold
help-hold-extend-seconds = Seconds from now, 5 to 7200; at most 7200 in total since the hold was created

help-login-issuer = The institution's OpenID Connect provider [default: the one used before]
help-login-client = This program's client_id at the provider [default: cupo]
help-login-scope = The scope requested from the provider [default: openid]
help-login-resource = The service the token is for, if the provider requires it (RFC 8707)
help-login-token = An existing token; - for stdin
help-login-contextual-list = List the contexts
help-login-contextual-show = Show a context [default: the current one]
help-login-show-name = The context's name
help-login-contextual-use = Switch to this context and save the given options in it
help-login-use-name = The context's name
help-login-contextual-remove = Remove a context and its session
help-login-remove-name = The context's name

help-demo-about = Start three servers with sample hospitals
help-server-about = Run a cluster server
help-config-about = Node configuration
help-login-about = Sign in for subsequent commands
help-logout-about = Sign out
help-context-about = Contexts: named sets of saved options
help-token-about = Tokens for deployments without an identity provider
help-certificate-about = Certificates that authenticate nodes, hospitals and API clients
help-remind-about = Send appointment reminders to patients
help-version-about = Show the version
help-completions-about = Print the completion script for a shell
help-man-about = Write the man pages to a directory
help-man-directory = Where to write them, such as ~/.local/share/man/man1
help-man-name = Name
help-man-synopsis = Synopsis
help-man-description = Description
help-man-notes = Notes
help-man-version = Version
help-man-see-also = See also
help-man-global-options = cupo(1) lists the global options and the exit codes.
help-man-possible-values = Possible values:
help-help-about = Show help for a command
help-help-words = The command, for example: place find
help-whoami-about = Show your authenticated identity and when it expires
help-access-about = User sessions
help-cluster-about = Cluster servers
help-ward-about = A hospital's bed reports
help-hold-about = Holds: places reserved for a short time
help-calendar-about = Calendar subscriptions for phones
help-explain-about = Explain why a patient's destination was chosen, and repeat the calculation
help-explain-of = A referral, or the booking that was made for it
help-person-about = The person registry
help-affiliation-about = Affiliations: which institution covers each person
help-policy-about = Policy: what each legal basis allows, and from when
help-order-about = Judicial orders
help-justification-about = Justifications for emergency care given without consent
help-envelope-about = A patient's documents, encrypted for one facility
help-watch-about = Stream all events in order
help-snapshot-about = Backups
help-audit-about = The audit journal: who did what, with cryptographic proofs

help-named-number = Identify the person by their number (UUID)
help-named-curp = Identify the person by the CURP in this file; - for stdin. A CURP typed as an argument would stay in the shell history
help-named-curp-with-age = Take the patient, their age and their sex from the CURP in this file; - for stdin. A new CURP is registered
help-named-temporary = Identify a person without a CURP by kind (newborn, foreigner or unidentified), CLUES and wristband

help-need-needed-area = The bed's area [default: general]
help-need-needed-age = Age in years, or age group [default: from the person's details]
help-need-needed-newborn = The patient is preterm, or at most 28 days old
help-need-needed-pregnant = The patient is pregnant, or has just given birth
help-need-needed-prefer = Prefer a hospital that also has these capabilities for the pathway
help-need-needed-isolation = With isolation
help-need-needed-ventilator = With a ventilator
help-need-needed-specialty = Specialty, by name or number [default: general-practice]
help-need-needed-near = Near a postcode, a municipality or LAT,LON
help-need-needed-from = From this date or time (2027-01-13 9:00, in the patient's local time) [default: now]
help-need-needed-until = Until this date or time [default: 30 days after --from]
help-need-needed-level = Only facilities of this level of care or higher
help-need-needed-sex = The patient's sex; without it, only services that admit both

help-order-enter = Enter a judicial order; it has no effect until it is countersigned
help-order-enter-issuer = The court
help-order-enter-case-number = The court's case number, without names
help-order-countersign = Countersign an order; a different officer must do this
help-order-end = End an order early
help-order-list = List the judicial orders
help-order-justification-list = List the pending justifications, oldest first
help-order-justification-give = Record why consent could not be requested
help-order-give-id = The justification's number
help-order-give-reason = Reason: life-in-danger, unable-to-consent, none-nearer, own-institution-full or declared-in-error

help-person-register = Register a person, or find them if already registered
help-person-show = Show a person's registry record
help-person-link = Link another identifier to a person
help-person-unlink = Remove an identifier that was linked to the wrong person (rectification)
help-person-merge = Merge two records of one person
help-person-merge-into = The number of the surviving record
help-person-unmerge = Undo a merge of the last 30 days
help-person-unmerge-duplicate = The number that the duplicate had
help-person-unmerge-return = The later records that are the duplicate's
help-person-unmerge-keep = The later records that are the other person's
help-person-unmerge-dry-run = Only list the records that came after the merge
help-person-erase = Erase a person's identifying data (right to erasure); this cannot be undone
help-person-died = Record a person's death: places are no longer searched for or booked for them
help-person-died-mistake = Undo a death recorded by mistake, with this reason; restores what it cancelled, and lists what it cannot
help-confirm-death = Confirm that you checked who died; required to record a death
help-person-verify = Check whether an institution may serve a person now
help-person-represent = Record a person's representative: a parent, a guardian or a helper
help-person-represent-by = The representative's number
help-person-represent-kind = The kind of representation, supported by a birth certificate, a court decision or the person's own statement
help-person-represent-until = The first day the representation is no longer valid [default: in a year; with a child's CURP, when they turn 18]
help-person-represent-end = End the representation

help-policy-show = Show the active policy, as TOML
help-policy-show-version = The version [default: the active one]
help-policy-put = Apply a new policy
help-policy-put-file = The TOML file; - for stdin [default: the built-in policy, with the active pathways]
help-policy-put-replaces = The version it replaces [default: the active one]
help-policy-sample = Print the built-in default policy

help-remind-destination-to = Append each reminder to this file, as a line of JSON
help-remind-destination-webhook = Send each reminder to this address, signed
help-remind-destination-secret = The secret that is shared with the webhook, in base64; for mail, USER:PASSWORD
help-remind-destination-smtp = Send each reminder through this mail server: smtp://HOST:PORT or smtps://…
help-remind-destination-mail-from = The sender's email address
help-remind-destination-mail-to = The recipient; { "{" }person{ "}" } is the person's number: { "{" }person{ "}" }@pacientes.example.mx

help-remind-outbox = State file of pending and sent reminders; created if missing
help-remind-before = How many hours before the appointment to send each reminder [default: 48,3]
help-remind-quiet = Quiet hours in which nothing is sent, in the facility's local time [default: 21:00-8:00]
help-remind-cost = The cost of a missed appointment to the institution, mentioned in the message
help-remind-every = Repeat at this interval [default: once]

help-server-run = Run the server until it is stopped
help-server-node-files-config = The node's file (node-N.toml)
help-server-node-files-cluster-file = The shared cluster file; by default the cluster.toml next to the node's file
help-server-node-files-listen = The address to listen on
help-server-node-files-data = The data directory

help-snapshot-save = Save and verify a snapshot on every server
help-snapshot-save-to = Also copy the newest snapshot to this directory, as a backup
help-snapshot-verify = Verify the servers' data and disks
help-snapshot-verify-of = Verify the backup in this directory, offline
help-snapshot-restore = Restore a lost cluster from the remaining backups and data

help-snapshot-restore-from = A source besides the continuous backup: a manual backup, a node's data, or a directory with several; may be repeated
help-snapshot-restore-accept-loss = Restore, accepting the data loss that the command reports without this option
help-snapshot-restore-known-curp = Check the identity keys with the CURP of a registered person; - for stdin
help-snapshot-restore-accept-other-keys = Restore although the identity keys are lost: known CURPs are no longer recognised

help-subscription-calendar-share = Create a calendar's secret URL; the previous one stops working
help-subscription-calendar-end = Revoke a calendar's URL
help-subscription-owner-service = The service: facilities/CLUES/services/CODE [default: a person's calendar]

help-token-keys = Token signing keys
help-token-issue = Issue a token and write it to stdout
help-token-show = Show a token's claims, without its signature
help-token-show-token = The token; - for stdin [default: the context's]
help-token-keys-new = Create a token issuer for a cluster
help-token-new-cluster = The cluster's name, as in cluster.toml
help-token-keys-rotate = Add a new key, which signs from now on; publish it before issuing tokens
help-token-keys-publish = Print the public keys, for the nodes' callers file
help-token-issue-author = The subject, like desk:17
help-token-issue-facility = The subject's facility
help-token-issue-institution = The subject's institution
help-token-issue-person = The person's number, if the subject is a citizen
help-token-issue-hours = Validity in hours, up to 24 [default: 12]
help-token-issue-bound-to = The certificate (PEM) or public key (JWK, for DPoP) that the token is bound to

help-verify-person-institution = The requesting institution
help-verify-person-purpose = Purpose: availability, booking, teleconsultation, referral-documents, prescription or records
help-verify-person-generation = Number of the credential presented
help-verify-person-max-staleness = Maximum staleness of the response; lets any node respond, even without a quorum

help-ward-report = Report the beds of a service, or of a whole hospital
help-ward-list = Show a hospital's latest counts; with -o csv, as a table for report --file
help-ward-board = Show a hospital's beds by number, for the wards whose system reports them
help-ward-board-service = The service's code [default: all wards]
help-ward-report-service = The service's code; or `as-before`: the whole hospital is unchanged since its last report
help-ward-report-unchanged = The service is unchanged since its last report
help-ward-report-table = A table (.xlsx or CSV) with a row for each service, as ward list prints it; - for stdin
help-ward-report-counted = The time of the count, in the hospital's local time [default: now]
help-ward-beds-free = Empty, clean beds
help-ward-beds-occupied = Occupied beds
help-ward-beds-dirty = Beds waiting to be cleaned
help-ward-beds-cleaning = Beds being cleaned
help-ward-beds-out-of-order = Beds that are out of order
help-ward-beds-open = Beds in service [default: the total minus blocked, surge and closed beds]
help-ward-beds-blocked = Beds blocked for lack of staff, oxygen or another resource
help-ward-beds-surge = Extra beds used only during a surge in demand
help-ward-beds-closed = Closed beds
help-ward-beds-available = How many of the free beds can take a patient [default: all]

help-whoami-access-end = End a user's sessions, which invalidates all their earlier tokens
help-whoami-end-whose = The user, like desk:17 [default: yourself]

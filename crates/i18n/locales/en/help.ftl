### Command-line help.

help-find-book-beds = Find and book beds, appointments and teleconsultations in public hospitals
help-exit-codes-0-done =
    Exit codes:
      0  done
      1  not done, for another reason
      2  the command or the configuration is wrong
      3  it does not exist
      4  no room
      5  conflict: its state or its author does not allow it
      6  no majority of the cluster answers
      7  too many requests
      8  not allowed

    Data go to stdout and everything else to stderr.
    Options take precedence over CUPO_* variables, and these over files.
help-usage = Usage
help-commands = Commands
help-command = COMMAND
help-arguments = Arguments
help-options = Options
help-options-every-command = Options of every command
help-number-node = Number of the node
help-service-code = The service's code
help-only-state-two-letters = Only of this state, by the two letters of the CLUES (OC)
help-only-institution-imb = Only of this institution (IMB); may be repeated
help-clues-facility-refers = CLUES of the facility that refers
help-needed = What is needed
help-places-order-preference = Places in order of preference, as `place find` shows them
help-whom-number-uuid = For whom: their number (UUID), never their CURP
help-seconds-bed-waits-patient = Seconds that the bed waits for the patient, up to 604800 [default: 4 hours]
help-person = Of this person
help-facility = Of this facility
help-triage-level = Triage level: red, orange, yellow, green or blue
help-person-number = The person's number
help-secret-key-file = The secret key's file
help-file-cupo1-text = The file with the CUPO1 text; - for stdin
help-output-file = The output file
help-new-output-file-readable = The new output file, readable by its owner only
help-order-number = The order's number
help-encrypted-envelope = The encrypted envelope; - for stdin
help-revision-after = From the revision after this one
help-revision-default = From this revision on [default: the first one kept]
help-revision = The revision
help-file = The file
help-country-where-kept = The country where it will be kept: two letters of ISO 3166-1
help-environment-variables-take = Environment variables (they take precedence over files; __ is a dot)
help-triage-findings-toml = Triage findings, in TOML; - for stdin
help-declare-overcapacity-no = Declare overcapacity if there is no room, for this reason, without names

help-demo-how-many-facilities = How many facilities
help-demo-seed-made = The seed they are made from
help-demo-directory-data = Directory of the data
help-demo-keep-data-end = Keep the data at the end
help-demo-end-after-long = End after this long
help-demo-without-screen = Without a screen: end the leader with kill -9 and check that nothing is lost
help-demo-bookings-per-second = Bookings per second

help-version = Show only the version

help-affiliation-feed = Send an institution's affiliations, in numbered parts
help-affiliation-list = Show the last part that each institution sent, and when
help-affiliation-feed-file = Table (.xlsx or CSV) with curp or number, coverage, from and until; - for stdin
help-affiliation-feed-institution = The institution that sends them, only its own
help-affiliation-feed-from-part = Number of the file's first part [default: the next one]

help-audit-head = Show how far each server's journal reaches, signed
help-audit-tail = Show what happened from a revision on
help-audit-search = Search who looked at or decided what, by facility or member of staff
help-audit-search-to = Up to this revision
help-audit-who-saw = Show who looked at or decided about a person, and on what legal basis
help-audit-who-saw-person = The person
help-audit-prove = Prove that a revision is in the signed journal
help-audit-prove-since = Also prove that the journal continues the one of this revision
help-audit-export = Export part of the journal to a file that is verified without a server
help-audit-verify = Verify an exported file, without a server
help-audit-verify-keys = Accept only this public key; may be repeated
help-audit-trail-by = Of this member of staff, like desk:17
help-audit-trail-withdrawals = Permissions that were withdrawn

help-audit-export-until = Up to this revision

help-audit-tail-follow = Continue with what happens next
help-audit-tail-person = Only what names this person
help-audit-tail-by = Only what this author asked for, like desk:17

help-certificate-authority = Make the authority that issues a cluster's certificates, once
help-certificate-authority-cluster = The cluster's name (cluster.toml)
help-certificate-node = Issue or renew a node's certificate
help-certificate-node-node = Number of the node
help-certificate-node-address = IP addresses and names by which it is called
help-certificate-facility = Issue or renew the certificate of a facility's systems
help-certificate-facility-clues = The facility's CLUES
help-certificate-author = Issue or renew the certificate of a person or a program, like desk:17
help-certificate-author-author = Their role and number: desk, citizen, operator or auditor
help-certificate-revoke = Revoke somebody's certificates; nodes see it by the new revoked.pem
help-certificate-revoke-whose = Whose: node:3, facility:OCIMB000011 or operator:1
help-certificate-show = Show a certificate, or all that the authority issued and that have not expired
help-certificate-show-file = The certificate's file
help-certificate-place-directory = The authority's directory; keep it away from the nodes
help-certificate-term-days = For how many days, from 7 to 365

help-cluster-status = Show the servers and which one leads
help-cluster-init = Form the cluster from the running servers, with the included policy
help-cluster-init-members = A member, like 1=127.0.0.1:7401; by default each server says it
help-cluster-upgrade = Finish an upgrade: enable what only the new release can do, once every node has it
help-cluster-upgrade-dry-run = Only show which nodes are ready

help-cluster-change-join = Add a node, or note the new address of one that has its data still
help-cluster-change-replace = Replace a lost node by a new one
help-cluster-change-remove = Remove a node
help-cluster-new-node-address = Address of the node
help-cluster-replacement-dead = Number of the lost node

help-completions-shell = Which shell

help-config-check = Check the configuration and show the origin of each value
help-config-adopt = With the node stopped, accept the changes in cluster.toml
help-config-check-offline = Do not contact the identity providers

help-common-output = Format of the data
help-common-lang = Language: es or en
help-common-timeout = Time limit of a request: 500ms, 10s, 2m
help-common-request-id = The request's id (UUIDv7): repeated under the same id, it is carried out once
help-common-context = The context whose options apply if not given here [default: the current one]
help-common-cluster = Servers, separated by commas, or a cluster.toml
help-common-authority = Encrypted connection (TLS): the file of the authority that certifies the servers
help-common-certificate = Certificate that proves who asks; its key, beside it, ends in .key
help-common-author = Who asks, like desk:17 or operator:1
help-common-on-behalf-of = The institution for which a person's data are looked up
help-common-at-facility = The facility where whoever asks works; the person sees it in their record
help-common-for-person = The person in whose name it is asked: who calls, is present or is represented
help-common-help = Show this help
help-context-page-page-size = How many on a page
help-context-page-page-token = The next page

help-envelope-key = A facility's keys
help-envelope-note-sample = Print a sample transfer note
help-envelope-seal = Encrypt a file for a booking's facility
help-envelope-seal-file = The file to encrypt, up to 16 KiB; - for stdin
help-envelope-seal-key = The facility's public key [default: the one in the catalogue]
help-envelope-seal-note = Require a complete transfer note
help-envelope-attach = Attach an encrypted envelope to a booking
help-envelope-release = Get the envelope of a booking; the release is recorded
help-envelope-open = Decrypt an envelope with the facility's key
help-envelope-shred = Destroy the envelope of a booking
help-envelope-key-new = Make a facility's secret key
help-envelope-key-publish = Publish the public key in the catalogue, and print it

help-hold-create = Hold the first place that has room
help-hold-release = Release a hold
help-hold-extend = Extend a hold
help-hold-extend-seconds = Seconds from now, 5 to 7200; 7200 in all since it was held

help-login-issuer = The institution's OpenID Connect provider [default: the one used before]
help-login-client = What the provider calls this program (client_id) [default: cupo]
help-login-scope = What is asked of the provider (scope) [default: openid]
help-login-resource = The service the token is for, if the provider wants to know (RFC 8707)
help-login-token = A token obtained otherwise; - for stdin
help-login-contextual-list = List the contexts
help-login-contextual-show = Show a context [default: the current one]
help-login-show-name = Its name
help-login-contextual-use = Use this context from now on, and keep in it the options that are given
help-login-use-name = Its name
help-login-contextual-remove = Remove a context, with its login
help-login-remove-name = Its name

help-demo-about = Start three servers with made-up hospitals
help-server-about = A server of the cluster
help-config-about = A node's configuration
help-login-about = Sign in once, for the commands that follow
help-logout-about = Sign out
help-context-about = Contexts: options that are said once, under a name
help-token-about = Tokens for whoever has no identity provider
help-certificate-about = The certificates by which nodes, hospitals and programs prove who they are
help-remind-about = Remind people of their appointments
help-version-about = Show the version
help-completions-about = Print completion rules for a shell
help-help-about = Show the help of a command
help-help-words = The command, for example: place find
help-whoami-about = Show who the cluster takes you for, and until when
help-access-about = Logins of those who call
help-cluster-about = The servers of the cluster
help-ward-about = The beds that a hospital reports
help-hold-about = Holds: places kept for a short time
help-calendar-about = Calendars that a telephone subscribes to
help-explain-about = Explain why a patient went where they did, and repeat the calculation
help-explain-of = A referral, or the booking that was made for it
help-person-about = The register of people
help-affiliation-about = Affiliations: which institution covers whom
help-policy-about = The policy: what legal basis allows what, and from when
help-order-about = Judicial orders
help-justification-about = Justification of emergencies
help-envelope-about = A patient's documents, encrypted for one facility
help-watch-about = Show everything that happens, in order
help-snapshot-about = Backups
help-audit-about = The journal: who did what, with proof

help-named-number = By their number (UUID)
help-named-curp = By the CURP in this file; - for stdin. In the command it would stay in the history
help-named-temporary = By kind (newborn, foreigner or unidentified), CLUES and wristband

help-need-needed-area = The bed's area [default: general]
help-need-needed-age = Age group
help-need-needed-isolation = With isolation
help-need-needed-ventilator = With a ventilator
help-need-needed-specialty = Specialty, by name or number [default: general-practice]
help-need-needed-near = Near LAT,LON
help-need-needed-from = From this day or time (2027-01-13 9:00, the patient's) [default: now]
help-need-needed-until = Until this day or time [default: 30 days after --from]
help-need-needed-level = Of this level of care or higher
help-need-needed-sex = The patient's sex; without it, only services that admit both

help-order-enter = Enter a judicial order; it allows nothing until it is countersigned
help-order-enter-issuer = The court
help-order-enter-case-number = The court's case number, without names
help-order-countersign = Countersign an order; it must be another officer
help-order-end = End an order before its time
help-order-list = List the judicial orders
help-order-justification-list = List those still missing, oldest first
help-order-justification-give = Record why there was no time to ask
help-order-give-id = The justification's number
help-order-give-reason = Why: life-in-danger, unable-to-consent, none-nearer, own-institution-full or declared-in-error

help-person-register = Register a person, or find them if they are known
help-person-show = Show what the register has of a person
help-person-link = Link another identifier to a person
help-person-unlink = Remove an identifier from the wrong person (rectification)
help-person-merge = Merge two records of one person; this cannot be undone
help-person-merge-into = The number of the record that stays
help-person-erase = Remove what identifies a person (cancellation); this cannot be undone
help-person-died = Record that a person has died: no place is looked for or taken for them
help-person-died-mistake = It was recorded by mistake, and why: they can be booked again
help-person-verify = Say whether an institution may see a person now
help-person-represent = Record who acts for a person: a parent, a guardian or a helper
help-person-represent-by = The representative's number
help-person-represent-kind = By the birth certificate, the court's decision, or the person's own word
help-person-represent-until = The first day on which it no longer holds [default: in a year; by a child's CURP, at 18]
help-person-represent-end = End the representation

help-policy-show = Show the policy in force, as TOML
help-policy-show-version = Which version [default: the one in force]
help-policy-put = Put another policy in force
help-policy-put-file = The TOML file; - for stdin [default: the included policy]
help-policy-put-replaces = The version it replaces [default: the one in force]
help-policy-sample = Print the policy included in the program

help-remind-destination-to = Add each reminder to this file, as a line of JSON
help-remind-destination-webhook = Send each reminder to this address, signed
help-remind-destination-secret = The secret that is shared with the webhook, in base64; for mail, USER:PASSWORD
help-remind-destination-smtp = Send each reminder through this mail server: smtp://HOST:PORT or smtps://…
help-remind-destination-mail-from = The sender of mail
help-remind-destination-mail-to = The recipient; { "{" }person{ "}" } is the person's number: { "{" }person{ "}" }@pacientes.example.mx

help-remind-outbox = Where it is kept what is to come and what was sent; made if it is missing
help-remind-before = How many hours before the appointment [default: 48,3]
help-remind-quiet = Hours at the facility in which nothing is sent [default: 21:00-8:00]
help-remind-cost = What a missed appointment costs the institution; the text says it
help-remind-every = Repeat with this pause [default: once]

help-server-run = Run until asked to stop
help-server-node-files-config = The node's file (node-N.toml)
help-server-node-files-cluster-file = The cluster's common file; by default the cluster.toml beside the node's
help-server-node-files-listen = Where to listen
help-server-node-files-data = Where its data are

help-snapshot-save = Save a verified backup on every server
help-snapshot-save-to = Also copy the newest one to this directory
help-snapshot-verify = Verify the servers' data and disks
help-snapshot-verify-of = Verify the backup in this directory, without a server
help-snapshot-restore = Found a lost cluster anew, from what is left of it

help-snapshot-restore-from = What is left: a copy, a node's data, or a folder with several; repeatable
help-snapshot-restore-accept-loss = Do it, although what the command says without this option is missing
help-snapshot-restore-known-curp = Check the identity keys with the CURP of a registered person; - for stdin
help-snapshot-restore-accept-other-keys = Restore although the identity keys are lost: known CURPs are no longer recognised

help-subscription-calendar-share = Make the secret address of a calendar; the former one stops working
help-subscription-calendar-end = End its address
help-subscription-owner-service = The service: facilities/CLUES/services/CODE [default: a person's calendar]

help-token-keys = The keys that tokens are signed with
help-token-issue = Issue a token and write it to stdout
help-token-show = Show what a token says, without its signature
help-token-show-token = The token; - for stdin [default: the context's]
help-token-keys-new = Make an issuer of tokens for a cluster
help-token-new-cluster = The cluster's name, as in cluster.toml
help-token-keys-rotate = Add a new key, which signs from now on; publish it before issuing
help-token-keys-publish = Print the public keys, for the nodes' callers file
help-token-issue-author = For whom: desk:17
help-token-issue-facility = Where they work
help-token-issue-institution = Their institution
help-token-issue-person = The person they are, of a citizen
help-token-issue-hours = How many hours it is valid, up to 24 [default: 12]
help-token-issue-bound-to = The certificate (PEM) or public key (JWK, for DPoP) without which the token is void

help-verify-person-institution = The institution that asks
help-verify-person-purpose = What for: availability, booking, teleconsultation, referral-documents or prescription
help-verify-person-generation = Number of the credential shown
help-verify-person-max-staleness = Maximum age of the answer; any node can give it, even without a majority

help-ward-report = Report the beds of a service, or of a whole hospital
help-ward-list = Show a hospital's last counts; with -o csv as a table for report --table
help-ward-report-service = The service's code; or `as-before`: all of the hospital is as last reported
help-ward-report-unchanged = The service is as last reported
help-ward-report-table = A table (.xlsx or CSV) with a row for each service, as ward list prints it; - for stdin
help-ward-report-counted = When they were counted, by the hospital's clocks [default: now]
help-ward-beds-free = Empty, clean beds
help-ward-beds-occupied = With a patient
help-ward-beds-dirty = To be cleaned
help-ward-beds-cleaning = Being cleaned
help-ward-beds-out-of-order = Broken or away
help-ward-beds-open = Of all, those that may be used [default: those not in the next three]
help-ward-beds-blocked = Without staff, oxygen or the like
help-ward-beds-surge = Only for a surge
help-ward-beds-closed = Closed
help-ward-beds-available = How many of the free ones can take a patient [default: all]

help-whoami-access-end = End somebody's logins: their tokens from before no longer count
help-whoami-end-whose = Whose, like desk:17 [default: your own]

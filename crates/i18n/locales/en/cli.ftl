### Output and errors of commands.

# A problem in an exported audit file ($what) and its position in the file ($place).
cli-place = { $what } ({ $place })
cli-cannot-use = cannot use { $file }
cli-cannot-use-remedy = check the path, its permissions and the free disk space
cli-signature-mismatch = the contents of { $file } do not match its signature
cli-signature-mismatch-remedy = do not trust the part of the file that failed verification; export a new copy from another node: cupo audit export

cli-booking-replaces-released = this booking replaces { $old }, which has been released
cli-slot-closed = this booking's slot was closed; reschedule the booking: cupo booking transfer { $id }
cli-series-stays-cancelled = warning: these visits of the series remain cancelled: { $names }

# Result in `booking compare`: a booking in your list does not exist in the cluster.
cli-missing = missing
# Result in `booking compare`: a booking in your list has ended in the cluster.
cli-ended = ended
# Result in `booking compare`: the cluster's booking differs from the one in your list.
cli-differs = differs
cli-record-detail = record { $at }: { $detail }
cli-not-a-booking = { $name } is not a booking; use bookings/N or N
cli-none-fields-name-id = one of the fields name, id or request_id is required
cli-not-a-json-object = { $other } is not a JSON object
cli-nothing-to-compare = the file is empty, so nothing is compared

cli-booking-inactive = the booking is not active, or its slot was closed; see what happened: cupo booking history { $id }

cli-practitioner-no-shift = practitioner { $practitioner } has no shift on { $date }; see the shifts: cupo schedule show

cli-holds-facility-no-slot = the remaining appointments are unconfirmed holds, or this facility has no free slot for them; agree on a new slot with each patient, then run cupo booking transfer
cli-death-restored = Restored: { $names }.
cli-death-not-restored = Not restored: { $names }. Ask the patient what they need before you book or refer them again.
cli-representation-unconfirmed = The representative can only book, move and cancel until an independent colleague or an operator repeats this command.
cli-death-undone = A death record was undone. Bookings restored: { $restored }. Bookings and referrals not restored: { $lost }.
cli-appointments-to-reschedule = appointments that still need rescheduling: { $total }

cli-invalid-cluster-name = a cluster's name has 1 to 32 lower-case letters, digits and hyphens
cli-invalid-certificate-subject = { $who } is not a valid certificate subject; use a form such as node:3, facility:OCIMB000011 or operator:1
# State of a TLS certificate in `certificate show`.
cli-revoked = revoked
# State of a TLS certificate in `certificate show`.
cli-expired = expired
# State of a TLS certificate in `certificate show`.
cli-valid = valid

cli-init-level-not-raised = warning: the cluster is bootstrapped but still at an earlier feature level, without the newer features and protections; once every node responds, run: cupo cluster upgrade

cli-credential-json-expected = provide the output of `cupo credential issue -o json`
cli-year-out-of-range = { $date } is outside the years 0-9999

cli-zero-person-id = the person's ID cannot be zero

cli-referral-or-booking-expected = specify a referral (1234 or referrals/1234) or a booking (bookings/1234)

# Result of a row in an import report: it has a warning.
cli-warned = warned
# Result of a row in an import report.
cli-skipped = skipped
# Result of a row in an import report.
cli-rejected = rejected
# Follows a number of rows, as $verb in cli-rows-skipped-rejected, after a dry run.
cli-imported = would be imported
# Follows a number of rows, as $verb in cli-rows-skipped-rejected.
cli-were-imported = were imported
# A number of rows; inserted as $unchanged in cli-rows-skipped-rejected.
cli-unchanged = { $unchanged } unchanged,{ " " }
# Summary of an import: "9 rows: 5 were imported, 2 unchanged, 1 skipped, 1 rejected; 0 with warnings".
cli-import-totals = { $rows } rows: { $imported } { $verb }, { $unchanged }{ $skipped } skipped, { $refused } rejected; { $warned } with warnings
cli-report-truncated = the report has { $left } more lines: use -o csv to see them

cli-try-other-places = try one of these available places: { $places }; or search again: cupo place find
cli-resume-from-part = { $detail }; to resume, repeat the command with --from-part { $first }
cli-output-failed = the data could not be written
cli-output-failed-remedy = check where stdout is redirected

cli-corrupt-characters = the file has invalid characters: save it as UTF-8

cli-token-expired = the token has expired
cli-not-a-token = the file does not contain a token (JWT)

cli-temporary-identifier-format = write the temporary identifier as newborn:OCIMB000123:WRISTBAND (or foreigner:…, unidentified:…); the wristband has up to 32 characters and must not include the patient's name

cli-file-unreadable = { $file } cannot be read
cli-file-unwritable = { $file } cannot be written
cli-file-too-large = { $file } has more than { $bytes_max } bytes
cli-file-invalid = { $file } is not valid
cli-credential-not-valid = the credential is not valid
cli-no-credential-to-sign = there is no credential to sign
cli-published-no-key = facility { $facility } has not published an encryption key
cli-booking-of-other-person = booking { $booking } is for another person
cli-operation-impossible = the operation is not possible
cli-policy-needs-operator = only an operator can install the access policy; nothing was changed
cli-no-context = there is no context { $name }
cli-no-identity-provider = no identity provider is configured
cli-sign-in-failed = sign-in failed
cli-randomness-failed = the system random number generator failed
cli-without-policy-access = bootstrapping a cluster also installs a policy, because it books nobody without one
cli-check-file-name = check the file's name
cli-file-exists-remedy = an existing file is not overwritten: use another name
cli-check-directory = check the directory
cli-check-file-choice = check that it is the right file
cli-correct-file = correct the file
cli-invalid-credential-remedy = do not accept the credential; verify it online with a server
cli-issue-credential-first = issue the credential first: cupo credential issue
cli-missing-envelope-key-remedy = ask the facility to publish its key with cupo envelope key publish, or pass the key with --key
cli-check-booking-number = check the booking number and the person's number: cupo booking show
# Remedy printed under cli-operation-not-possible and its cause.
cli-correct-problem = correct the problem shown
cli-specify-operator = specify the operator with --author operator:NUMBER or CUPO_AUTHOR
cli-unknown-context-remedy = use an existing context, or create this one: cupo context use NAME --cluster …
cli-specify-provider = specify the provider: cupo login --issuer URL, or use a token: cupo login --token -
cli-sign-in-again = run cupo login again; if it keeps failing, contact the provider's administrator
cli-try-again = try again

cli-suggest-waiting-list = to wait for a place at the nearest clinic: { $command }

cli-cannot-write = cannot write { $file }
cli-cannot-write-remedy = check the path, its permissions and the free disk space
cli-state-has-no-beds = no facility of { $state } has beds
cli-check-state-code = check the state code: it is the first two letters of its CLUES codes

cli-next-free-date = the next date with a free slot is { $date }; to see it, use --day { $date }
cli-no-later-date-free = no slot is free after the requested date; the earliest free slot is on { $date }; to see it, use --day { $date }
cli-no-free-date = no date has a free slot

cli-teleconsultation-time-differs = warning: { $name } is not at the teleconsultation's time; check the time zones

# Why the policy cannot be written as TOML; $error is the library's message, in English.
cli-error = { $error }

cli-destination-is-outbox = --to and --outbox are the same file; use different files
cli-specify-destination = specify a destination: --to FILE, --smtp URL, or --webhook URL with --secret
cli-invalid-mail-from = --mail-from must be a bare address, like citas@hospital.example.mx
cli-invalid-mail-to = --mail-to must be an address that contains { "{" }person{ "}" }, like { "{" }person{ "}" }@pacientes.example.mx
# Subject of a reminder email.
cli-appointment = Your appointment

cli-outbox-full = --outbox holds at most { $max } appointments; use a separate outbox file for each --facility

cli-not-an-outbox = the file is not an outbox that cupo remind created with the same --facility; pass another file as --outbox
cli-outbox-in-use = another cupo remind process is using { $file }; wait for it to finish

cli-delivery-paused-until = delivery is paused until { $until } because the receiver failed
# About a reminder; inserted as $outcome in cli-reminder-not-delivered.
cli-reminder-will-be-retried = it stays in the outbox to be retried
# About a reminder; inserted as $outcome in cli-reminder-not-delivered.
cli-reminder-dropped = it will not be retried
cli-reminder-not-delivered = reminder { $id } was not delivered ({ $detail }); { $outcome }

cli-invalid-quiet-hours = write the quiet hours as a range such as 21:00-8:00, from 1 minute to 23 hours long, or as `none` to send at any hour

cli-schedule-check-totals = Services checked: { $answers_count }. Appointments whose patients must be notified: { $appointments }.
cli-closure-absence = the schedule has a closure or a practitioner's absence on { $day }; remove it with { $except } --remove
cli-slots-open-until = slots have been opened for booking only through { $last }; to close a later day, use { $except }
cli-day-holiday-name = { $day } is a holiday: { $name }
cli-no-institution = there is no institution { $code }; the registered ones are: { $codes }
cli-holidays-need-recompute = holidays: { $count }. To apply them to days that are already open, recompute: { $command }
cli-read-at-revision = to write back an edited copy without losing other changes, pass --expected-revision { $revision }
cli-request-not-applied = the request was not applied, and never will be: you can enter it again

cli-file-names-other-facility = warning: the file's clues column names another facility, { $other }, and takes precedence

cli-unknown-practitioner = practitioner { $number } has no shift here; check the number
cli-stopped-at-service = Stopped at { $service }. Services changed: { $done_count } of { $all }.

cli-directory-unusable = cannot use { $directory }
cli-backup-unwritable-remedy = check its permissions and free space, or use another directory
cli-backup-corrupt = the backup in { $directory } is corrupt
cli-backup-corrupt-remedy = create another backup in an empty directory, and check this disk
cli-no-backup = there is no backup in { $directory }
cli-no-backup-remedy = create one: cupo snapshot save --to { $directory }

cli-cluster-still-running = the cluster is still running: there is nothing to restore
cli-cluster-running-remedy = replace the lost node with a new one (cupo cluster replace)
cli-restore-needs-accept-loss = nothing was written: restoring may lose data, so it requires --accept-loss
cli-restore-may-lose-writes = writes acknowledged after { $until } may be lost, as may those that other nodes acknowledged before they reached these disks
cli-restore-loss-remedy = if there is another disk or a newer backup, add it with --from; otherwise run the command again with --accept-loss

cli-citizen-token-needs-person = a citizen's token must identify the person: --person UUID
cli-not-certificate-or-jwk = the file contains neither a PEM certificate nor a JWK

cli-person-denied = { $institution } may not serve this person now ({ $facts }); emergencies are always treated: { $remedy }
# Appended to cli-serve-person, as $card, when the person showed a credential.
cli-credential-valid = ; the credential is valid
# Appended to cli-serve-person, as $card, when the person showed a credential.
cli-credential-invalid-note = ; the credential is NOT valid: ask for another form of identification
# Result of `person verify`. $right is the legal basis; $card is empty or a note on the credential.
cli-person-allowed = { $institution } may serve this person, { $right }{ $card }
# Appended to the result of `person verify`: the age of the data behind it.
cli-seconds-ago = { " " }(as of { $seconds } s ago)
# When a legal basis began; inserted as $since in cli-own-institution and cli-under-policy.
cli-since-date = { " " }since { $date }
# Why an institution may serve a person; inserted as $right in cli-serve-person.
cli-own-institution = it is their own institution{ $since }
# Why an institution may serve a person; inserted as $right in cli-serve-person.
cli-emergency-basis = as an emergency, which must be justified (policy { $policy })
# Inserted as $right in cli-serve-person: "under consent 12 since 2027-01-13 (policy 3)".
cli-under-policy = under { $name } { $reference }{ $since } (policy { $policy })

cli-only-as-before-allowed = only `as-before` is allowed here; pass counts with --free and --occupied
cli-clues-service-missing = the CLUES or the service is missing
cli-before-applies-whole = `as-before` reports the whole hospital as unchanged, so it takes no counts; omit them, or specify a service instead
# Result of one row of a bed report.
cli-ward-report-accepted = accepted
# Result of one row of a bed report.
cli-ward-report-rejected = rejected
cli-no-bed-board = No beds by number. They appear when the hospital's system reports them, and only to the hospital's staff and to operators. For the counts, run: cupo ward list { $clues }
cli-beds-unconfirmed = no bed can be booked until the number of beds is confirmed: { $confirm }
cli-beds-above-registered = only { $registered } beds are registered, and beds above that number are not offered; to register more: { $confirm }
cli-incoming-lack-beds = { $by } incoming patients have no bed left; review their bookings: cupo booking list
cli-beds-reserved = beds reserved for incoming patients: { $kept }

# How the caller was authenticated, in `whoami`.
cli-not-signed-in = none: not signed in
# How the caller was authenticated, in `whoami`.
cli-identity-unverified = self-declared, not verified
# How the caller was authenticated, in `whoami`.
cli-certificate = certificate
# How the caller was authenticated, in `whoami`.
cli-session = session

cli-invalid-contexts-line = line { $line } is not valid in a contexts file
cli-no-contexts-directory = there is no directory for contexts: set HOME or XDG_CONFIG_HOME
cli-key-context-error = the saved context has an invalid { $key }: { $error }

cli-warning-detail = warning: { $detail }

# Why a JSON file is invalid; $error is the library's message, in English, with line and column.
cli-json-invalid = { $error }
cli-bench-index-stalled = The history index reports no progress. Check the free disk space; with --program, use a release whose status includes history.revision
cli-bench-not-cupo = not an executable cupo program; unpack it and run chmod +x on it
cli-bench-too-many-people = this machine's memory holds fewer than { $limit } people; lower --people
cli-bench-starting = starting the servers and loading the sample data
cli-bench-measuring = measuring; last result: { $measurement }

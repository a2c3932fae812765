### Output and errors of commands.

# A problem in an exported audit file ($what) and its position in the file ($place).
cli-place = { $what } ({ $place })
cli-cannot-use = cannot use { $file }
cli-check-path-permissions = check the path, its permissions and the free disk space
cli-not-match-signed = the contents of { $file } do not match its signature
cli-not-trust-part-indicated = do not trust the part of the file that failed verification; export a new copy from another node: cupo audit export

cli-replaces-released = this booking replaces { $old }, which has been released
cli-slot-closed = this booking's slot was closed; reschedule the booking: cupo booking transfer { $id }
cli-warning-visits-series = warning: these visits of the series remain cancelled: { $names }

# Result in `booking compare`: a booking in your list does not exist in the cluster.
cli-missing = missing
# Result in `booking compare`: a booking in your list has ended in the cluster.
cli-ended = ended
# Result in `booking compare`: the cluster's booking differs from the one in your list.
cli-differs = differs
cli-record-detail = record { $at }: { $detail }
cli-not-booking = { $name } is not a booking; use bookings/N or N
cli-none-fields-name-id = one of the fields name, id or request_id is required
cli-not-record = { $other } is not a JSON object
cli-file-empty-nothing = the file is empty, so nothing is compared

cli-booking-not-active-slot = the booking is not active, or its slot was closed; see what happened: cupo booking history { $id }

cli-practitioner-no-shift = practitioner { $practitioner } has no shift on { $date }; see the shifts: cupo schedule show

cli-holds-facility-no-slot = the remaining appointments are unconfirmed holds, or this facility has no free slot for them; agree on a new slot with each patient, then run cupo booking transfer
cli-death-restored = Restored: { $names }.
cli-death-not-restored = Not restored: { $names }. Ask the patient what they need before you book or refer them again.
cli-representation-unconfirmed = The representative can only book, move and cancel until an independent colleague or an operator repeats this command.
cli-death-undone = A death record was undone. Bookings restored: { $restored }. Bookings and referrals not restored: { $lost }.
cli-appointments-still-need = appointments that still need rescheduling: { $total }

cli-cluster-name-1-32 = a cluster's name has 1 to 32 lower-case letters, digits and hyphens
cli-not-node-3-facility = { $who } is not a valid certificate subject; use a form such as node:3, facility:OCIMB000011 or operator:1
# State of a TLS certificate in `certificate show`.
cli-revoked = revoked
# State of a TLS certificate in `certificate show`.
cli-expired = expired
# State of a TLS certificate in `certificate show`.
cli-valid = valid

cli-warning-cluster = warning: the cluster is bootstrapped but still at an earlier feature level, without the newer features and protections; once every node responds, run: cupo cluster upgrade

cli-provide-output-cupo = provide the output of `cupo credential issue -o json`
cli-outside-years-0-9999 = { $date } is outside the years 0-9999

cli-person-id-cannot-zero = the person's ID cannot be zero

cli-specify-1234-referrals = specify a referral (1234 or referrals/1234) or a booking (bookings/1234)

# Result of a row in an import report: it has a warning.
cli-warned = warned
# Result of a row in an import report.
cli-skipped = skipped
# Result of a row in an import report.
cli-rejected = rejected
# Follows a number of rows, as $verb in cli-rows-skipped-rejected, after a dry run.
cli-imported = would be imported
# Follows a number of rows, as $verb in cli-rows-skipped-rejected.
cli-imported-2 = were imported
# A number of rows; inserted as $unchanged in cli-rows-skipped-rejected.
cli-unchanged = { $unchanged } unchanged,{ " " }
# Summary of an import: "9 rows: 5 were imported, 2 unchanged, 1 skipped, 1 rejected; 0 with warnings".
cli-rows-skipped-rejected = { $rows } rows: { $imported } { $verb }, { $unchanged }{ $skipped } skipped, { $refused } rejected; { $warned } with warnings
cli-report-more-lines = the report has { $left } more lines: use -o csv to see them

cli-availability-search-more = try one of these available places: { $places }; or search again: cupo place find
cli-resume-repeat-command = { $detail }; to resume, repeat the command with --from-part { $first }
cli-data-could-not-written = the data could not be written
cli-check-where-stdout = check where stdout is redirected

cli-corrupt-characters = the file has invalid characters: save it as UTF-8

cli-token-expired = the token has expired
cli-not-token-jwt = the file does not contain a token (JWT)

cli-write-newborn-ocimb000123 = write the temporary identifier as newborn:OCIMB000123:WRISTBAND (or foreigner:…, unidentified:…); the wristband has up to 32 characters and must not include the patient's name

cli-cannot-read = { $file } cannot be read
cli-cannot-written = { $file } cannot be written
cli-more-bytes = { $file } has more than { $bytes_max } bytes
cli-not-valid = { $file } is not valid
cli-credential-not-valid = the credential is not valid
cli-no-credential-sign = there is no credential to sign
cli-published-no-key = facility { $facility } has not published an encryption key
cli-booking-another-person = booking { $booking } is for another person
cli-operation-not-possible = the operation is not possible
cli-policy-needs-operator = only an operator can install the access policy; nothing was changed
cli-no-context = there is no context { $name }
cli-no-identity-provider = no identity provider is configured
cli-sign-failed = sign-in failed
cli-system-random-number = the system random number generator failed
cli-without-policy-access = bootstrapping a cluster also installs a policy, because it books nobody without one
cli-check-file-name = check the file's name
cli-existing-key-not = an existing file is not overwritten: use another name
cli-check-directory = check the directory
cli-check-right-file = check that it is the right file
cli-correct-file = correct the file
cli-not-accept = do not accept the credential; verify it online with a server
cli-issue-first = issue the credential first: cupo credential issue
cli-ask-facility-publish-cupo = ask the facility to publish its key with cupo envelope key publish, or pass the key with --key
cli-check-booking-number = check the booking number and the person's number: cupo booking show
# Remedy printed under cli-operation-not-possible and its cause.
cli-correct-problem-shown = correct the problem shown
cli-specify-operator-author = specify the operator with --author operator:NUMBER or CUPO_AUTHOR
cli-use-create = use an existing context, or create this one: cupo context use NAME --cluster …
cli-specify-provider = specify the provider: cupo login --issuer URL, or use a token: cupo login --token -
cli-run-cupo-login-again = run cupo login again; if it keeps failing, contact the provider's administrator
cli-try-again = try again

cli-wait-place-nearest-clinic = to wait for a place at the nearest clinic: { $command }

cli-cannot-write = cannot write { $file }
cli-check-path-permissions-free = check the path, its permissions and the free disk space
cli-no-facility-beds = no facility of { $state } has beds
cli-check-state-code = check the state code: it is the first two letters of its CLUES codes

cli-next-date-free-slot = the next date with a free slot is { $date }; to see it, use --day { $date }
cli-no-later-date-free = no slot is free after the requested date; the earliest free slot is on { $date }; to see it, use --day { $date }
cli-no-date-free-slot = no date has a free slot

cli-warning-not = warning: { $name } is not at the teleconsultation's time; check the time zones

# Why the policy cannot be written as TOML; $error is the library's message, in English.
cli-error = { $error }

cli-outbox-same-file = --to and --outbox are the same file; use different files
cli-specify-destination = specify a destination: --to FILE, --smtp URL, or --webhook URL with --secret
cli-mail-must-bare-address = --mail-from must be a bare address, like citas@hospital.example.mx
cli-mail-must-address-contains = --mail-to must be an address that contains { "{" }person{ "}" }, like { "{" }person{ "}" }@pacientes.example.mx
# Subject of a reminder email.
cli-appointment = Your appointment

cli-outbox-holds-most = --outbox holds at most { $max } appointments; use a separate outbox file for each --facility

cli-cupo-remind-not-create = the file is not an outbox that cupo remind created with the same --facility; pass another file as --outbox
cli-another-cupo-remind = another cupo remind process is using { $file }; wait for it to finish

cli-delivery-paused-until = delivery is paused until { $until } because the receiver failed
# About a reminder; inserted as $outcome in cli-reminder-not-delivered.
cli-stays-outbox = it stays in the outbox to be retried
# About a reminder; inserted as $outcome in cli-reminder-not-delivered.
cli-not-retried = it will not be retried
cli-reminder-not-delivered = reminder { $id } was not delivered ({ $detail }); { $outcome }

cli-write-21-00-8 = write the quiet hours as a range such as 21:00-8:00, from 1 minute to 23 hours long, or as `none` to send at any hour

cli-services-appointments = Services checked: { $answers_count }. Appointments whose patients must be notified: { $appointments }.
cli-closure-absence = the schedule has a closure or a practitioner's absence on { $day }; remove it with { $except } --remove
cli-slots-open-until = slots have been opened for booking only through { $last }; to close a later day, use { $except }
cli-day-holiday-name = { $day } is a holiday: { $name }
cli-no-institution = there is no institution { $code }; the registered ones are: { $codes }
cli-holidays-apply-days = holidays: { $count }. To apply them to days that are already open, recompute: { $command }
cli-read-at-revision = to write back an edited copy without losing other changes, pass --expected-revision { $revision }
cli-request-not-applied = the request was not applied, and never will be: you can enter it again

cli-warning-clues-column = warning: the file's clues column names another facility, { $other }, and takes precedence

cli-practitioner-no-shift-check = practitioner { $number } has no shift here; check the number
cli-stopped-services-changed = Stopped at { $service }. Services changed: { $done_count } of { $all }.

cli-cannot-use-2 = cannot use { $directory }
cli-check-permissions-free = check its permissions and free space, or use another directory
cli-backup-corrupt = the backup in { $directory } is corrupt
cli-create-another-empty = create another backup in an empty directory, and check this disk
cli-no-backup = there is no backup in { $directory }
cli-create-cupo-snapshot = create one: cupo snapshot save --to { $directory }

cli-cluster-still-running = the cluster is still running: there is nothing to restore
cli-replace-lost-node-new = replace the lost node with a new one (cupo cluster replace)
cli-nothing-written = nothing was written: restoring may lose data, so it requires --accept-loss
cli-writes-acknowledged-after = writes acknowledged after { $until } may be lost, as may those that other nodes acknowledged before they reached these disks
cli-another-disk-newer-backup = if there is another disk or a newer backup, add it with --from; otherwise run the command again with --accept-loss

cli-citizen-token-must = a citizen's token must identify the person: --person UUID
cli-contains-neither-pem = the file contains neither a PEM certificate nor a JWK

cli-not-serve-person-now = { $institution } may not serve this person now ({ $facts }); emergencies are always treated: { $remedy }
# Appended to cli-serve-person, as $card, when the person showed a credential.
cli-credential-valid = ; the credential is valid
# Appended to cli-serve-person, as $card, when the person showed a credential.
cli-credential-not-valid-ask = ; the credential is NOT valid: ask for another form of identification
# Result of `person verify`. $right is the legal basis; $card is empty or a note on the credential.
cli-serve-person = { $institution } may serve this person, { $right }{ $card }
# Appended to the result of `person verify`: the age of the data behind it.
cli-seconds-ago = { " " }(as of { $seconds } s ago)
# When a legal basis began; inserted as $since in cli-own-institution and cli-under-policy.
cli-since-date = { " " }since { $date }
# Why an institution may serve a person; inserted as $right in cli-serve-person.
cli-own-institution = it is their own institution{ $since }
# Why an institution may serve a person; inserted as $right in cli-serve-person.
cli-emergency-must-justified = as an emergency, which must be justified (policy { $policy })
# Inserted as $right in cli-serve-person: "under consent 12 since 2027-01-13 (policy 3)".
cli-under-policy = under { $name } { $reference }{ $since } (policy { $policy })

cli-only-before-allowed = only `as-before` is allowed here; pass counts with --free and --occupied
cli-clues-service-missing = the CLUES or the service is missing
cli-before-applies-whole = `as-before` reports the whole hospital as unchanged, so it takes no counts; omit them, or specify a service instead
# Result of one row of a bed report.
cli-ward-report-accepted = accepted
# Result of one row of a bed report.
cli-ward-report-rejected = rejected
cli-no-bed-board = No beds by number. They appear when the hospital's system reports them, and only to the hospital's staff and to operators. For the counts, run: cupo ward list { $clues }
cli-no-bed-booked-until = no bed can be booked until the number of beds is confirmed: { $confirm }
cli-beds-registered = only { $registered } beds are registered, and beds above that number are not offered; to register more: { $confirm }
cli-incoming-patients-no-bed = { $by } incoming patients have no bed left; review their bookings: cupo booking list
cli-reserved-incoming-patients = beds reserved for incoming patients: { $kept }

# How the caller was authenticated, in `whoami`.
cli-none-not-signed = none: not signed in
# How the caller was authenticated, in `whoami`.
cli-self-declared-not-verified = self-declared, not verified
# How the caller was authenticated, in `whoami`.
cli-certificate = certificate
# How the caller was authenticated, in `whoami`.
cli-session = session

cli-line-not-valid-contexts = line { $line } is not valid in a contexts file
cli-no-directory-contexts = there is no directory for contexts: set HOME or XDG_CONFIG_HOME
cli-key-context-error = the saved context has an invalid { $key }: { $error }

cli-warning-detail = warning: { $detail }

# Why a JSON file is invalid; $error is the library's message, in English, with line and column.
cli-json-invalid = { $error }
cli-bench-index-stalled = The history index reports no progress. Check the free disk space; with --program, use a release whose status includes history.revision
cli-bench-not-cupo = not an executable cupo program; unpack it and run chmod +x on it
cli-bench-too-many-people = this machine's memory holds fewer than { $limit } people; lower --people
cli-bench-starting = starting the servers and loading the sample data
cli-bench-measuring = measuring; last result: { $measurement }

### Output and errors of commands.

cli-place = { $what } ({ $place })
cli-cannot-use = cannot use { $file }
cli-check-path-permissions = check the path, its permissions and the space
cli-not-signed = { $file } is not what was signed
cli-not-trust-names = do not trust what it names; ask another node for a copy: cupo audit export

cli-replaces-free-now = it replaces { $old }, which is free now
cli-hour-closed = its hour is closed; it has to be moved: cupo booking transfer { $id }
cli-warning-visits-series = warning: these visits of the series remain cancelled: { $names }

cli-missing = missing
cli-ended = ended
cli-stands-otherwise = stands otherwise
cli-record-detail = record { $at }: { $detail }
cli-no-booking = { $name } is no booking: bookings/N or N
cli-none-fields-name-id = it has none of the fields name, id and request_id
cli-no-record = { $other } is no record
cli-file-empty-nothing = the file is empty, so nothing is compared

cli-booking-not-stand-hour = the booking does not stand, or its hour was closed: cupo booking history { $id }

cli-practitioner-no-shift = practitioner { $practitioner } has no shift on { $date }: cupo schedule show

cli-holds-no-place = they are holds, or have no place here: ask each patient, and use booking transfer
cli-appointments-still = appointments that are still stranded: { $total }

cli-cluster-name-1-32 = a cluster's name has 1 to 32 lower-case letters, digits and hyphens
cli-not-node-3-facility = { $who } is not node:3, facility:OCIMB000011 or operator:1
cli-revoked = revoked
cli-expired = expired
cli-valid = valid

cli-warning-cluster-founded = warning: the cluster is founded but still at an earlier feature level, without the newer features and protections; once every node responds, run: cupo cluster upgrade

cli-give-cupo-credential-issue = give what `cupo credential issue -o json` said
cli-beyond-years-0-9999 = { $date } is beyond the years 0-9999

cli-nobody-number-zero = nobody has the number zero

cli-explained-1234-referrals = what is explained is 1234 or referrals/1234, or bookings/1234

cli-warned = warned
cli-skipped = skipped
cli-refused = refused
cli-imported = would be imported
cli-imported-2 = were imported
cli-unchanged-already = { $unchanged } already there,{ " " }
cli-rows-skipped-refused = { $rows } rows: { $imported } { $verb }, { $unchanged }{ $skipped } skipped, { $refused } refused; { $warned } with warnings
cli-more-lines-report = { $left } more lines of the report: ask for them with -o csv

cli-room-look-further = there is room at { $places }; or look further: cupo place find
cli-go-same-command = { $detail }; to go on, the same command with --from-part { $first }
cli-data-could-not-written = the data could not be written
cli-check-where-stdout-goes = check where stdout goes

cli-damaged-letters = it has damaged letters: save it as UTF-8

cli-token-expired = the token has expired
cli-no-token-jwt = it is no token (JWT)

cli-written-newborn-ocimb000123 = it is written newborn:OCIMB000123:WRISTBAND (or foreigner, unidentified), up to 32 characters and no name

cli-cannot-read = { $file } cannot be read
cli-cannot-written = { $file } cannot be written
cli-more-bytes = { $file } has more than { $bytes_max } bytes
cli-not-valid = { $file } is not valid
cli-credential-not-hold = the credential does not hold
cli-no-credential-sign = there is no credential to sign
cli-published-no-key = { $facility } has published no key
cli-booking-another-person = booking { $booking } is for another person
cli-cannot-done = it cannot be done so
cli-policy-needs-operator = the policy needs an operator as its author; nothing was changed
cli-no-context = there is no context { $name }
cli-nobody-signed-yet = nobody has signed in here yet
cli-not-signed-2 = you are not signed in
cli-system-gives-no-random = the system gives no random bytes
cli-without-policy-nobody = without a policy nobody judges by what right anybody is seen: a cluster is founded with one
cli-check-file-name = check the file's name
cli-existing-key-not = an existing key is not overwritten: give a new name
cli-check-directory = check the directory
cli-give-file-asked = give the file that is asked for
cli-correct-file = correct the file
cli-not-take = do not take it; verify with a server
cli-issue-first = issue it first: cupo credential issue
cli-ask-publish-cupo-envelope = ask it to publish one, cupo envelope key publish, or give its own with --key
cli-check-booking-number = check the booking's number and the person's: cupo booking get
cli-correct-said = correct what is said
cli-say-founds = say who founds it: --author operator:NUMBER, or CUPO_AUTHOR
cli-give-make = give one of those, or make it: cupo context use NAME --cluster …
cli-say-where = say where: cupo login --issuer URL, or bring a token: cupo login --token -
cli-repeat-cupo-login = repeat cupo login; if it stays so, tell those who run the provider
cli-repeat = repeat

cli-wait-place-nearest-clinic = to wait for a place at the nearest clinic: { $command }

cli-cannot-write = cannot write { $file }
cli-check-path-permissions-space = check the path, its permissions and the space
cli-no-facility-beds = no facility of { $state } has beds
cli-check-two-letters-clues = check the two letters that its CLUES begin with

cli-next-date-free-slot = the next date with a free slot is { $date }: --day { $date }
cli-no-later-date-free = no later date has a free slot; the first one is on { $date }: --day { $date }
cli-no-date-free-slot = no date has a free slot

cli-warning-not = warning: { $name } is not at the teleconsultation's time; check the zones

cli-error-2 = { $error }

cli-outbox-same-file = --to and --outbox are the same file; give two different ones
cli-say-where-go = say where they go: --to FILE, --smtp URL, or --webhook URL with --secret
cli-mail-address-alone-like = --mail-from is an address alone, like citas@hospital.example.mx
cli-mail-address-person-like = --mail-to is an address with { "{" }person{ "}" } in it, like { "{" }person{ "}" }@pacientes.example.mx
cli-appointment = Your appointment

cli-outbox-takes-appointments = --outbox takes { $max } appointments; use one for each --facility

cli-cupo-remind-not-write = cupo remind did not write it with the same --facility; give another file as --outbox
cli-another-cupo-remind-uses = another cupo remind uses { $file }; wait until it ends

cli-delivery-paused-until = delivery is paused until { $until } because the receiver failed
cli-stays-outbox = it stays in the outbox
cli-not-retried = it will not be retried
cli-reminder-not-delivered = reminder { $id } was not delivered ({ $detail }); { $outcome }

cli-written-21-00-8 = it is written 21:00-8:00, a minute to 23 hours long; or none to send at any hour

cli-services-appointments-told = Services: { $answers_count }. Appointments to be told: { $appointments }.
cli-closure-absence = { $day } has a closure or an absence; { $except } --remove ends it
cli-slots-open-until = slots are open until { $last }; { $except } closes a later day
cli-day-rest = { $day } is a day of rest: { $name }
cli-no-institution = there is no institution { $code }; there are: { $codes }
cli-days-rest = days of rest: { $count }. Days that are open change when computed again: { $command }

cli-warning-column-clues = warning: the column clues counts, and names another one: { $other }

cli-practitioner-no-shift-check = practitioner { $number } has no shift here; check the number
cli-stopped-services-changed = Stopped at { $service }. Services changed: { $done_count } of { $all }.

cli-cannot-use-2 = cannot use { $directory }
cli-check-permissions-space = check its permissions and its space, or use another directory
cli-copy-damaged = the copy in { $directory } is damaged
cli-make-another-empty = make another one in an empty directory, and check this disk
cli-no-copy = there is no copy in { $directory }
cli-make-cupo-snapshot = make one: cupo snapshot save --to { $directory }

cli-cluster-answers = the cluster answers: there is nothing to restore
cli-put-new-node-place = put a new node in the place of the lost one (cupo cluster replace)
cli-nothing-written = nothing was written: what may be missing has to be accepted
cli-cluster-acknowledged-after = what the cluster acknowledged after { $until } may be missing, and what other nodes acknowledged before it came to these disks
cli-another-disk-newer-copy = if another disk or a newer copy is left, add it with --from; if not, run the command again with --accept-loss

cli-citizen-token-names-person = a citizen's token names the person they are: --person UUID
cli-no-certificate-pem-key = it has no certificate in PEM and no key as a JWK

cli-not-see-now = { $institution } may not see them now ({ $facts }): { $remedy }
cli-credential-good-today = ; the credential is good today
cli-credential-not-good = ; the credential is NOT good: ask for another way to know who it is
cli-see-now = { $institution } may see them now, { $right }{ $card }
cli-known-ago = { " " }(as known { $seconds } s ago)
cli-since-date = { " " }since { $date }
cli-own-institution = it is their own institution{ $since }
cli-emergency-justified-policy = by emergency, to be justified (policy { $policy })
cli-name-reference-since = by { $name } { $reference }{ $since } (policy { $policy })

cli-only-before-stands = only `as-before` stands here; counts are given with --free and --occupied
cli-clues-service-missing = the CLUES or the service is missing
cli-before-whole-hospital = `as-before` is for the whole hospital: leave the counts out, or name their service
cli-accepted = accepted
cli-refused-2 = refused
cli-nothing-booked-until = nothing is booked until somebody confirms how many beds there are: { $confirm }
cli-beds-registered = { $registered } beds are registered; the others are not offered: { $confirm }
cli-patients-way-whom-no = { $by } patients are on their way for whom no bed is left: cupo booking list
cli-kept-patients-way = { $kept } are kept for patients on their way

cli-nothing-not-signed = nothing: not signed in
cli-word = their word
cli-certificate = a certificate
cli-login = a login

cli-line-no-context = line { $line } is no context's
cli-no-place-contexts = there is no place for contexts: set HOME or XDG_CONFIG_HOME
cli-key-context-error = { $key } of the context: { $error }

cli-warning-detail = warning: { $detail }

cli-json-invalid = { $error }

### Errors in values that people type.

input-counts-do-not-add-up = the counts do not add up to the total number of beds; check them
# Follows "N of M free beds are offered:".
input-total-shows-others = according to the total number of beds, the other free beds are unusable
# Follows "N of M free beds are offered:".
input-unusable-beds-subtracted = unusable beds were subtracted from the free beds; if your count already excludes them, also specify the total number of beds
input-free-beds-offered = { $usable } of { $vacant } free beds are offered: { $detail }
input-part-exceeds-whole = { $part } has more beds or more occupied beds than { $whole }, which includes them; check the counts
input-implausible-occupancy = { $column } is { $occupied } for { $total } beds, which is more than 10 % or 2 patients over; check both numbers
input-nhsn-and-irag = the row has both NHSN and Red IRAG counts, which may be of the same beds; keep only one of the two
input-no-icu-counts = there are no ICU counts, so all inpatient beds are read as general beds
input-only-percentages = the table has only percentages, which do not say how many beds are free; add the numbers of beds, such as IRAG_GEN_Ocupadas and IRAG_GEN_Disponibles
input-second-hospital = names a second hospital; add a clues column, or use one file per hospital
input-same-hospital-and-time = line { $line } has the same hospital and time; keep only one of the two
input-older-rows-skipped = only each hospital's latest row is read; earlier rows skipped: { $older }
input-counted-at-midnight = a date without a time is read as 00:00, and beds counted over two hours ago cannot be booked; add a time column
input-one-ward-several-kinds = names one ward, but the row counts several kinds of beds; leave it empty, or use one row per ward
input-no-ward-of-kind = the beds for { $code } are skipped, because the hospital has no ward of that kind, or has several
input-no-ward-of-any-kind = no ward of the hospital matches these kinds of beds; check its CLUES, or use one row per ward

# Joins alternatives in a list.
input-or = { " " }or{ " " }
input-text-could-choices = `{ $text }` could be { $choices }
input-invalid-representative-kind = the kind of representative must be parent, guardian or helper
input-invalid-purpose = the purpose must be availability, booking, teleconsultation, referral-documents, prescription or records
input-invalid-action = the action must be hold, book, receive or disclose
input-invalid-legal-basis = the legal basis must be consent, judicial-order, emergency, consent-request or kept
input-invalid-triage-level = the triage level must be red, orange, yellow, green or blue
input-invalid-level = the level must be first, second or third
input-invalid-sex = the sex must be female or male
input-visit-type-invalid = the visit type must be first-visit, follow-up or results
input-invalid-channel = the channel must be app, counter, kiosk, telephone or paper
input-invalid-booking-decision = the decision about the booking must be keep or release
input-consent-term = the term must be booking, care or visit:TIME, with the date or time at which the visit ends
input-invalid-role = the role must be desk, facility, citizen, operator or auditor
input-invalid-coverage = the coverage must be active or suspended
input-invalid-stage = the stage must be requested, searching, offered, accepted, transport-arranged, departed, arrived, admitted, return-owed, returned or closed
input-invalid-next-stage = the stage must be transport-arranged, departed or admitted
input-invalid-close-reason = the close reason must be withdrawn, died, improved or taken-elsewhere
input-invalid-no-return-reason = the reason must be not-needed, followed-here, declined, origin-unable, died or other
input-invalid-decline-reason = the reason must be no-bed, no-staff, no-specialist, no-equipment, isolation, needs-higher-level, does-not-meet-criteria or other
input-invalid-justification = the reason must be life-in-danger, unable-to-consent, none-nearer, own-institution-full or declared-in-error
input-invalid-institution-code = an institution code has three letters, such as IMS

# Follows the name of the column whose cell is invalid.
input-count-missing = is missing; enter 0 if there are none
# Follows the name of the column whose cell is invalid.
input-unusable-beds-exceed-total = there are more blocked, surge and closed beds than beds in total; count each empty one as free too
input-usable-count-missing = is missing: specify how many of the free beds can take a patient, since some are blocked, closed or surge beds
input-field-problem = { $field }: { $problem }
# Said of a row of a bed report, after its line number.
input-row-without-counts = has no counts and is skipped
input-duplicate-service = the same service is on line { $line }
input-as-before-with-counts = `as-before` cannot be combined with numbers: leave the other counts empty, or fill them all in
# Follows the name of the column whose cell is invalid.
input-invalid-bed-count = must be a number of beds, or `as-before` if nothing has changed
# Follows the name of the column whose cell is invalid.
input-merged-count-cell = is merged with the row above; give each service its own count
input-date-without-time = the table has a date but no time, so the count is dated now; add the column `counted`
# Follows the name of the column whose cell is invalid.
input-column-or-option-missing = is missing; specify it in this column, or in the command for all rows
# Follows the name of the column whose cell is invalid.
input-invalid-service = must be a service's code or name
input-unknown-ward = that facility has no such ward; see cupo ward list CLUES
input-column-detail = { $column }: { $detail }

input-invalid-date = write the date as 2026-11-22
# Follows the name of the column whose cell is invalid.
input-date-is-serial-number = looks like the serial number of a date; format the cell as a date, or write 2026-11-22
input-location-inexact = that does not identify one postcode or municipality
input-ambiguous-location = that does not identify one postcode or municipality; you may mean: { $names }
input-location-unknown = location not found; write a five-digit postcode, such as 06700, or a municipality and its state
input-weekday-mismatch = that date does not fall on that weekday; correct one of them

input-invalid-period = a period is written "2027-03-25 to 2027-03-26", from the first day to the last

input-source-column-missing = there is no column `source`; { $source } is recorded as the source
input-duplicate-day = this day is already on another line
input-too-many-holidays = at most { $holidays_max } days are allowed; remove past ones

input-invalid-part-of-day = specify morning (until 12:00), afternoon (12:00-19:00), evening (from 19:00), or a range like 8:00-12:30
input-invalid-weekday = the weekday must be monday, tuesday, …

input-reason-too-long = the reason can have up to { $max } characters; shorten it
input-invalid-urgency = specify the urgency by its triage colour: red, orange, yellow, green or blue
input-labour-bed-for-male = a labour bed does not fit a male patient; correct the sex or the type of bed
input-specify-one-age-and-sex = specify one age and one sex that do not contradict each other
input-triage-which = the text says both { $one } and { $other }. Which is the triage level? Choose the colour
input-need-has-no-service = specify a bed type (ICU, emergency, general ward) or a specialty
input-pregnant-male = the text says both male and pregnant; correct the sex or remove the pregnancy
input-vocabulary-too-large = the file exceeds { $max } KiB; keep only the words that cupo does not know
input-vocabulary-encoding = the file is not UTF-8; save it with that encoding
input-vocabulary-malformed = correct line { $line }: { $problem }
input-vocabulary-entry = entry { $number } (“{ $first }”): { $problem }
input-vocabulary-no-words = write at least one word in words
input-vocabulary-phrase = “{ $phrase }” must have 1 to { $max } words, and neither start nor end with a link such as “de”
input-vocabulary-taken = “{ $phrase }” already has another meaning; remove it or use a longer phrase
input-vocabulary-area = “{ $name }” is not an area; use general, intensive, intermediate, emergency, labour, recovery, newborn, neonatal-intensive, burns or psychiatric
input-vocabulary-pathway = “{ $name }” is not a pathway; use heart-attack, stroke, obstetric or trauma
input-vocabulary-triage = triage is never inferred from the reason; remove triage or add role = "keyword"
input-triage-misspelt = “{ $word }” looks like { $level }, but a triage level is never guessed: correct the word or choose the colour
input-age-too-high = the age must be { $max } years or less
input-age-invalid = the age must be whole years from 0 to { $max }, adult or paediatric
input-age-outside-group = adult care admits patients from age { $min }, and paediatric care those under { $adult }; correct the age or remove the age group

input-invalid-policy = the file is not a valid policy
input-invalid-policy-remedy = compare the file with the output of: cupo policy sample

input-service-read-as = `{ $wanted }` is read as the service { $code }

input-invalid-shift-time = write the time as 9:00, 14:30 or 2:30 pm
input-invalid-hours = write the hours as "8:00 to 14:00", one range per row
input-afternoon-night = the time could be a.m. or p.m.; write it like 14:00 or 02:00 (in a workbook, as text: '02:00)
input-shift-length-ambiguous = this could be 12 or 24 hours; write the end like 20:00 or 08:00 (in a workbook, as text: '08:00)

input-invalid-month-weeks = the weeks of a month are 1, 2, 3, 4 and `last`, separated by commas
input-no-shifts = there are no shifts; enter one per row
input-problem-in-field = { $field }: { $problem }
# Follows the name of the column whose cell is invalid.
input-differs-columns = does not match the columns `from` and `to`; enter the hours either here or in those columns
# Follows the name of the column whose cell is invalid.
input-expected-yes-or-no = must be yes or no

input-invalid-state = specify a state by its name, its INEGI number or the first two letters of its CLUES codes: Oaxaca, 20 or OC
# Joins alternatives in a list.
input-or-separator = { " " }or{ " " }
input-ambiguous-state = `{ $text }` may be { $names }: use its two-letter code

input-invalid-date-time = write the date and time as 2026-11-22 8:30 or 2026-11-22T08:30:00-06:00 (RFC 3339)
input-invalid-time = write the time as 9:00, 14:30 or 2:30 pm
input-time-zone-missing = the time zone is missing; in Mexico City it would be { $here }
input-time-skipped = that time is skipped by a daylight saving change; the next valid time is { $time }
input-time-occurs-twice = that time occurs twice: { $earlier } or { $later }

input-invalid-duration = write the duration as 500ms, 10s, 2m or 1h, from 1ms to 24h
input-invalid-request-id = a request ID must be a UUIDv7
input-invalid-person-id = a person's ID is a random non-zero UUID, not their CURP
input-invalid-clues = a CLUES has five letters and six digits, like OCIMB000123
input-invalid-position = write the position as 19.4326,-99.1332: latitude and longitude in degrees
input-outside-mexico = the position is not in Mexico; write latitude and longitude with a decimal point, like 19.4326,-99.1332
input-outside-mexico-suggestion = the position is not in Mexico; perhaps you meant { $probably }
input-invalid-member = write each member as 1=127.0.0.1:7401
input-invalid-distance = a distance is in kilometres, more than 0 and up to 20100
input-invalid-booking = specify a hold or booking as 1234, holds/1234 or bookings/1234
input-invalid-referral = specify a referral as 1234 or referrals/1234
input-invalid-public-key = a public key is 64 hexadecimal digits, as in cupo audit head
input-invalid-jurisdiction = a jurisdiction is two capital letters of ISO 3166-1, like MX
input-invalid-area = the area must be general, intensive, intermediate, emergency, labour, recovery, newborn, neonatal-intensive, burns or psychiatric
input-invalid-age-group = the age group must be adult or paediatric
input-invalid-specialty = specify a specialty by its name (cardiology) or its number (8)
input-invalid-author = write the author as desk:17; the role is desk, facility, citizen, operator or auditor

input-invalid-weekdays = days are written like mon-fri, "Monday to Friday" or "tuesday, thursday"
input-holidays-among-weekdays = write only weekdays here; holidays have their own column or option

input-ambiguous-date = the date is ambiguous; write it as { $day_first } or { $month_first }

input-expected-whole-number = must be a whole number, { $min } or more

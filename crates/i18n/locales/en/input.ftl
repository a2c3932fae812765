### Errors in values that people type.

input-counts-not-add-up = the counts do not add up to the total of beds; check them
input-total-shows-others = the total shows that the others are unusable
input-unusable-beds-subtracted = unusable beds are subtracted; if they already were, give the total
input-free-beds-offered = { $usable } of { $vacant } free beds are offered: { $detail }

input-or = { " " }or{ " " }
input-text-choices = `{ $text }` may be { $choices }
input-must-parent-guardian = it must be parent, guardian or helper
input-purpose-availability-booking = a purpose is availability, booking, teleconsultation, referral-documents or prescription
input-deed-hold-book-receive = a deed is hold, book, receive or disclose
input-basis-consent-judicial = a basis is consent, judicial-order, emergency, consent-request or kept
input-triage-red-orange-yellow = triage is red, orange, yellow, green or blue
input-level-first-second-third = a level is first, second or third
input-sex-female-male = a sex is female or male
input-channel-app-counter-kiosk = a channel is app, counter, kiosk, telephone or paper
input-booking-kept-keep-given = a booking is kept (keep) or given up (release)
input-role-desk-facility-citizen = a role is desk, facility, citizen, operator or auditor
input-coverage-active-suspended = a coverage is active or suspended
input-stage-requested-searching = a stage is requested, searching, offered, accepted, transport-arranged, departed, arrived, admitted, return-owed, returned or closed
input-advances-transport-arranged = one advances to transport-arranged, departed or admitted
input-closed-withdrawn-died = one is closed for withdrawn, died, improved or taken-elsewhere
input-reason-not-needed-followed = a reason is not-needed, followed-here, declined, origin-unable, died or other
input-reason-no-bed-staff = a reason is no-bed, no-staff, no-specialist, no-equipment, isolation, needs-higher-level, does-not-meet-criteria or other
input-reason-life-danger-unable = a reason is life-in-danger, unable-to-consent, none-nearer, own-institution-full or declared-in-error
input-institution-three-letters = an institution is three letters: IMS

input-missing-where-none = is missing; where there is none, 0
input-missing-say-how = is missing: say how many of the free beds can take a patient, since some are blocked, surge or closed
input-field-problem = { $field }: { $problem }
input-no-counts-skipped = has no counts and is skipped
input-same-service-line = the same service is on line { $line }
input-before-stands-alone = `as-before` stands alone: leave the other counts empty, or write them all
input-must-number-beds-before = must be a number of beds, or `as-before` where nothing has changed
input-merged-row-above = is merged with the row above; give each service its own count
input-table-date-but-no = the table has a date but no time, so the count is dated now; add the column `counted`
input-missing-give-column = is missing; give it in this column, or once for all in the command
input-must-service-code-name = must be a service's code or name, as in cupo facility get CLUES
input-facility-no-beds = that facility has no such beds; see cupo ward list CLUES
input-column-detail = { $column }: { $detail }

input-calendar-day-written-2026 = a calendar day is written 2026-11-22
input-looks-like-serial-number = looks like the serial number of a date; format the cell as a date, or write 2026-11-22
input-date-not-fall-weekday = that date does not fall on that weekday; correct one of them

input-period-written-2027-03 = a period is written "2027-03-25 to 2027-03-26", from the first day to the last

input-no-column-source = there is no column `source`; { $source } is recorded as the source
input-day-another-line-too = this day is in another line too
input-room-days = there is room for { $holidays_max } days; leave out past ones

input-part-day-morning-until = a part of the day is morning (until 12:00), afternoon (12:00-19:00), evening (from 19:00), or hours like 8:00-12:30
input-weekday-monday-tuesday = a weekday is monday, tuesday, …

input-say-120-characters-fewer = say it in 120 characters or fewer
input-say-how-urgent-colour = say how urgent it is by its colour: red, orange, yellow, green or blue
input-red-orange-wait-no = red and orange wait for no appointment: ask for a bed, like “emergency red”
input-say-triage-colour-age = say one triage colour, one age and one sex
input-not-understood = “{ $words }” is not understood:{ " " }
input-name-kind-bed-icu = { $prefix }name a kind of bed (ICU, emergency) or a specialty

input-file-no-policy = the file is no policy
input-compare-prints = compare it with what this prints: cupo policy sample

input-read-service = `{ $wanted }` is read as the service { $code }

input-hour-written-9-00 = an hour is written 9:00, 14:30 or 2:30 pm
input-hours-written-8-00 = hours are written "8:00 to 14:00", one range in each row
input-afternoon-night = may be in the afternoon or at night; write it like 14:00 or 02:00 (in a workbook, as text: '02:00)

input-weeks-month-1-2 = the weeks of a month are 1, 2, 3, 4 and `last`, separated by commas
input-no-shift = there is no shift; give one a row
input-field-problem-2 = { $field }: { $problem }
input-differs-columns = differs from the columns from and to; keep only one of them
input-must-yes-no = must be yes or no

input-state-name-inegi-number = a state is its name, its INEGI number or the two letters that its CLUES begin with: Oaxaca, 20 or OC
input-or-2 = { " " }or{ " " }
input-write-letters = `{ $text }` may be { $names }: write its letters

input-time-written-2026-11 = a time is written 2026-11-22 8:30, or 2026-11-22T08:30:00-06:00 (RFC 3339)
input-hour-written-9-00-14 = an hour is written 9:00, 14:30 or 2:30 pm
input-zone-mexico-city = of which zone? In Mexico City it is { $here }
input-clocks-skip-hour-day = clocks skip that hour on that day: they go on at { $time }
input-hour-twice = that hour is twice: { $earlier } or { $later }

input-time-written-500ms-10s = a time is written 500ms, 10s, 2m or 1h, from 1ms to 24h
input-request-identified-uuidv7 = a request is identified by a UUIDv7
input-person-random-uuid-not = a person is a random UUID that is not zero; their CURP does not belong here
input-clues-five-letters-six = a CLUES is five letters and six digits, like OCIMB000123
input-position-written-19-4326 = a position is written 19.4326,-99.1332: degrees north and east
input-not-mexico = it is not in Mexico; it is written 19.4326,-99.1332, with a point: degrees north and east
input-not-mexico-maybe = it is not in Mexico; maybe it is { $probably }
input-member-written-1-127 = a member is written 1=127.0.0.1:7401
input-distance-kilometres-more-0 = a distance is in kilometres, more than 0 and up to 20100
input-hold-booking-named-1234 = a hold or booking is named 1234, holds/1234 or bookings/1234
input-referral-named-1234 = a referral is named 1234 or referrals/1234
input-public-key-64-hexadecimal = a public key is 64 hexadecimal digits, as in cupo audit head
input-jurisdiction-two-capital = a jurisdiction is two capital letters of ISO 3166-1, like MX
input-area-general-intensive = an area is general, intensive, intermediate, emergency, labour, recovery, newborn, neonatal-intensive, burns or psychiatric
input-age-adult-paediatric = an age is adult or paediatric
input-specialty-name-cardiology = a specialty is its name (cardiology) or its number (8); see cupo facility get
input-asks-desk-17 = who asks is desk:17; the role: desk, facility, citizen, operator or auditor

input-days-written-like-mon = days are written like mon-fri, "Monday to Friday" or "tuesday, thursday"
input-write-only-weekdays = write only weekdays here; holidays have their own column or option

input-either-write-like = { $day_first } or { $month_first }: it may be either; write it like this

input-must-whole-number-more = must be a whole number, { $min } or more

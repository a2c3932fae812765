### Errors and warnings of table imports.

# Follows the name of the column whose cell is invalid.
import-too-far-ahead = is too far ahead; check the year
# Follows the name of the column whose cell is invalid.
import-before = is earlier than the start date in the column `from`
import-corrupt-characters-hidden = { $column }: has corrupt characters; enter it again
import-neither-curp-nor-number = the row has neither a CURP nor a person number
import-gives-both-curp-number = the row has both a CURP and a person number: keep only one

import-clues-check-digit = the check digit of the CLUES should be { $expected }
import-former-code-check-digit = the check digit of the former code { $code } does not match
import-former-code-invalid = the former code `{ $text }` is not a valid CLUES and is ignored
import-former-code-taken = the former code { $code } belongs to line { $line } and is ignored
import-clues-column-name = the state in the CLUES differs from the state column; the column's value is used
import-municipality-missing = the municipality is missing; the state's time zone is used
import-coordinates-missing = the coordinates are missing; those of { $town } are used
import-latitude-longitude-swapped = latitude and longitude were swapped; this was corrected
import-longitude-sign-added = the longitude's minus sign was missing; it was added
import-coordinates-far-from-state = the coordinates are far from every main town of the facility's state; check them
import-unknown-level = unknown level of care: `{ $text }`
import-unknown-status = unknown status: `{ $text }`; assumed to be operating
import-invalid-bed-count = the number of beds `{ $text }` is invalid and is ignored
import-address-ignored = the address is ignored: it must be text of up to { $address_bytes_max } bytes
import-invalid-telephone = the telephone number `{ $text }` does not have ten digits and is ignored
import-service-stays-closed = { $name } is closed and stays closed; reopen it with cupo facility reopen
# Why a row of a facility import is skipped.
import-out-of-operation = out of operation
# Why a row of a facility import is skipped.
import-not-yet-open = not yet open
# Why a row of a facility import is skipped.
import-not-a-care-facility = not a care facility: { $what }
import-facility-stays-closed = the facility was closed in cupo and stays closed; reopen it with cupo facility reopen
import-former-code = this is a former code: the facility's current code is { $present }
import-empty = the cell is empty
import-not-a-number = `{ $text }` is not a number
import-no-state = there is no state `{ $text }`
import-outside-state = `{ $text }` is not in state { $state }
import-changes-other-state = the row would change { $clues }, whose state is not in --state; check its former code
import-no-rows-of-states = the file has no row of { $states }, so nothing was imported; check --state and the file
import-rows-of-other-states = Rows of other states, left out: { $count }
import-outside-mexico = the coordinates are not in Mexico
import-duplicate-code = the same code is on line { $line }
import-cluster-rejected = the cluster rejected the row ({ $name }): { $what }; { $detail }
import-clues-length = a CLUES has 11 characters, not { $bytes }
# Completes "character N of a CLUES must be".
import-expected-letter = a letter A-Z
# Completes "character N of a CLUES must be".
import-digit = a digit
import-clues-character = character { $position } of a CLUES must be { $what }
import-text-too-long = the text has { $bytes } bytes; at most { $bytes_max } are allowed
import-control-character = the text contains a control character; remove it

import-file-unreadable = the file cannot be read: { $error }
import-file-empty = the file is empty
import-file-too-large = the file has more than { $bytes_max } bytes
import-line-too-long = line { $line } has more than { $bytes_max } bytes
import-decompresses-too-large = the file decompresses to more than { $bytes_max } bytes, the limit for a file of its size
import-cell-too-large = a cell of the workbook has more than { $bytes_max } bytes
import-too-many-cells = the sheets of the workbook span more than { $cells_max } cells
import-gzip-truncated = the gzip file is truncated or corrupt
import-table-only-hidden = only the hidden sheet { $sheet } has the table, and hidden sheets are not read
import-file-compressed = the file is compressed
import-workbook-unreadable = the workbook cannot be opened: { $problem }
import-no-column = there is no column `{ $column }`; the header has: { $seen }
import-holidays-empty = the table has no days, so it would erase the institution's list of holidays
import-file-expand-times-size = a compressed file may expand to at most { $expansion_max } times its size; save only the table, as uncompressed CSV
import-too-large-remedy = delete whatever is not part of the table, or save the table as CSV
import-truncated-remedy = copy or compress the file again
import-holidays-empty-remedy = write one day in each row; to erase the list, use --clear instead of --file
import-right-sheet-unhide-save = if it is the right sheet, unhide it and save the workbook
import-unpack-first = unpack it first: { $with } FILE > tabla.csv
import-invalid-lines-remedy = correct these lines and run the command again: nothing was sent
import-no-table-remedy = provide the whole table, with its header row, as .xlsx without a password or as CSV
import-invalid-lines = some lines are not valid
import-file-rejected = the file cannot be imported
import-field-count-mismatch = the row has { $found } fields but the header has { $expected }
import-unclosed-quote = on line { $line } a quotation mark is opened and not closed; remove it
import-corrupt-characters = { $column } has corrupt characters, `{ $text }`; retype it
import-formula-error = { $column } has the formula error { $text }; fix the formula or type the value
import-columns-disagree = the columns { $read } and { $other } could both be { $column }, and their values differ; remove or rename the wrong one
import-column-preferred = { $column } is read from { $read }, not from { $other }; if that is wrong, remove the first and repeat the import
import-column-assumed = the column { $read } is read as { $meaning }; if it means something else, correct the table and repeat the import
import-meaning-packs = whole packs, not tablets
import-meaning-group = the group of article 226, which decides whether a medicine is controlled
import-meaning-capacity = the patients in each slot, not in the whole shift
import-only-other-facilities = the table has no row of { $clues }
import-only-other-facilities-hint = check the facility and the table's CLUES
import-line-problem = line { $line }: { $problem }
# Ends a shortened list.
import-others-more = and { $others } more

import-hidden-rows = the workbook has hidden or filtered rows, which are read too; delete those that no longer apply

import-line-detail = line { $line }: { $detail }
import-columns-not-read = the columns { $columns } are not read; check their names
import-workbook-styles-unknown = cupo sees struck-through rows only in .xlsx files; if this file has any, save it as .xlsx
import-several-sheets = the sheets { $first } and { $second } both have the table, and cupo cannot tell which applies; put the rows in one sheet, or hide the others
import-swapped-dates = the spreadsheet seems to have swapped day and month in the column { $column }: it stored { $stored }, which may have been typed as { $typed }; write all its dates as 2027-01-31
import-too-many-lines = the file has more than { $max } rows or { $mib } MiB of cells; delete past months, or split it into several files
import-row-struck = the row is struck through; delete it, or remove the strike if it still applies
import-correct-file = Correct the file and run the command again.
import-sheets-skipped = only the first visible sheet with the table is read, { $chosen }; skipped sheets: { $others }
# Ends a shortened list.
import-omitted-more = and { $omitted } more
import-shown-more = { $shown } and { $more } more

import-template-days = Days
import-template-from = From
import-template-to = To
import-template-minutes = Slot minutes
import-template-practitioner = Practitioner
import-template-capacity = Capacity
import-template-buffer = Buffer minutes
import-template-on-holidays = On holidays
import-template-first-date = First date
import-template-last-date = Last date
import-template-every-weeks = Every weeks
import-template-month-weeks = Month weeks
import-template-walk-in = Walk-in
import-template-desk = Desk
import-template-app = App
import-template-first-visit = First visit
import-template-follow-up = Follow-up
import-template-sheet = Data
import-template-service-kind = Service specialty
import-template-medicine = Medicine name
import-ward-without-beds = the ward is skipped because it has no number of beds
import-no-services = the sheet has no services; give each row a bed type and a number of beds, or a specialty
import-rows-without-hours = rows that are skipped because they have no hours: { $count }
import-overwritten = the name, level or position changes; it was { $name }, level { $level }, at { $position }
import-still-open = it is still open in cupo and can receive patients: close it with cupo facility close
import-edit-kept = the facility has edited the field `{ $field }`, so its value is kept; to replace it, first run `cupo facility edit --follow-catalogue`

## Imports of a clinic's existing appointments.

import-visit-date = Date
import-visit-time = Time
import-visit-service = Service
import-visit-practitioner = Doctor
import-visit-name = Full name
import-visit-curp = CURP
import-visit-birth-date = Date of birth
import-visit-phone = Phone
import-visit-reason = Reason
import-visit-consent = Consent

import-visit-column-line = line
import-visit-column-patient = patient
import-visit-column-start = start
import-visit-column-service = service
import-visit-column-practitioner = practitioner
import-visit-column-verdict = verdict
import-visit-column-booking = booking
import-visit-column-import = import
import-visit-column-created = created
import-visit-column-pending = upcoming appointments
import-visit-column-notify = with messages
import-visit-verdict-booked = new booking
import-visit-verdict-existing = existing
import-visit-verdict-skipped = skipped
import-visit-verdict-conflict = conflict
import-visit-verdict-rejected = rejected

import-visit-too-many = a sheet can have at most { $max } appointments; split it by month or by service
import-visit-marked-cancelled = The sheet marks it as cancelled.
import-visit-other-facility = The CLUES is not this facility's current one.
import-visit-two-times = The date has a time that differs from the time column. Keep only one.
import-visit-unknown-service = The facility has no such service, or several. Use a name from the template.
import-visit-name-missing = The patient's name is missing.
import-visit-invalid-curp = Correct the CURP or leave it empty: { $problem }
import-visit-birth-date-dropped = The date of birth is invalid, and is left out.
import-visit-phone-dropped = The phone is left out, because it is not a valid number of 10 digits.
import-visit-chart-number-dropped = The chart number is not valid, so it was left out.
import-visit-nss-dropped = The NSS does not have eleven valid digits, so it was left out.
import-visit-reason-dropped = The reason is left out: { $problem }.

import-visit-patient = Patient
import-visit-first-surname = First surname
import-visit-second-surname = Second surname
import-visit-chart-number = Chart number
import-visit-nss = NSS
import-visit-note = Note on the visit
import-visit-status = Status
import-visit-clues = CLUES
import-visit-column-patients = This doctor's or day's patients
import-visit-column-skip = Do not import
import-visit-column-empty = Empty
import-visit-sample = "{ $text }"
import-visit-column-tab = tab
import-visit-column-practitioner-name = practitioner's name
import-visit-whole-file = The whole file
import-visit-tab-rows =
    { $count ->
        [one] { $count } row
       *[other] { $count } rows
    }
import-visit-tab-hidden =
    { $count ->
        [one] Hidden, with { $count } row
       *[other] Hidden, with { $count } rows
    }
import-visit-tab-by-row = As each row or column says
import-visit-any-practitioner = Any doctor
import-visit-tab-skip = Not appointments
import-visit-tab-skipped =
    { $count ->
        [one] the tab "{ $name }" ({ $count } row) is not imported, because it is hidden or has no appointments
       *[other] the tab "{ $name }" ({ $count } rows) is not imported, because it is hidden or has no appointments
    }
import-visit-ask-tab = Whose appointments are in "{ $name }"?
import-visit-ask-column = What does the column "{ $name }" hold?
import-visit-ask-practitioner = Who is "{ $text }"?
import-visit-unknown-practitioner = The facility has no doctor of that name, or several. If one is missing, add them to a schedule.
import-visit-ask-empty-practitioner = Do rows without a doctor belong to the doctor above?
import-visit-empty-practitioner-detail = The first is below "{ $above }".
import-visit-same-as-above = Yes, the one above
import-visit-ask-service = Which service is "{ $text }"?
import-visit-service-detail = The facility has no service of that name, or several.
import-visit-ask-practitioners-service = Which service are the visits of { $name } for?
import-visit-ask-missing-service = Which service are the visits for that name none?
import-visit-missing-service-detail = Several services work at that time.
import-visit-ask-year = "{ $text }" has no year. Is it from the current book?
import-visit-year-detail = The current book covers the past two months and the next ten.
import-visit-year-current = Yes, it is current
import-visit-year-past = No, it has passed
import-visit-ask-order = Is "{ $text }" { $date }?
import-visit-order-detail = These dates can be read in two ways.
import-visit-yes-date = Yes, { $date }
import-visit-no-date = No, { $date }
import-visit-day-month = { $day } { $month }
import-visit-ask-swap = The file says { $stored }. Did you mean { $typed }?
import-visit-swap-detail = Excel seems to have swapped day and month.
import-visit-ask-next-year = The file says { $date } { $year }. Is it in { $next }?
import-visit-next-year-detail = Excel completes a date with the year in which it is typed.
import-visit-yes-year = Yes, in { $year }
import-visit-ask-empty-date = Are rows without a date on the day above?
import-visit-empty-date-detail = Row { $line } would then be on { $date }.
import-visit-date-is-missing = No, it is missing
import-visit-ask-half = Is { $time } in the morning or in the afternoon?
import-visit-ask-marked-half = The file says { $time } in the morning. Is that right?
import-visit-shift-detail = { $name } works these hours: { $hours }.
import-visit-clinic-shift-detail = The facility works these hours: { $hours }.
import-visit-no-shift-detail = No schedule is published for that day.
import-visit-morning = Morning
import-visit-afternoon = Afternoon
import-visit-afternoon-inferred =
    { $count ->
        [one] { $count } time without "p.m." was read as afternoon, by the clinic's hours
       *[other] { $count } times without "p.m." were read as afternoon, by the clinic's hours
    }
import-visit-ask-remark = Should the rows that say "{ $text }" be booked?
import-visit-ask-struck = Should the struck-through rows be booked?
import-visit-ask-dead = Another row says that "{ $name }" has died. Should their visits be booked?
import-visit-first-line = The first is row { $line }.
import-visit-first-line-of-tab = The first is row { $line } of "{ $tab }".
import-visit-ask-section = Should the rows under "{ $text }" be booked?
import-visit-ask-notes = Should the rows with notes that cupo does not recognise be booked?
import-visit-notes-detail = Check that none cancels its visit: { $notes }.
import-visit-many-notes-detail = Check that none cancels its visit: { $notes }. There are { $count } more: ask about each to see them.
import-visit-ask-each-note = Ask about each note
import-visit-several-patients = The cell has more than one patient. Put each in their own row.
import-visit-do-not-book = Do not book them
import-visit-book = Book them
import-visit-ask-patient = Is "{ $name }" a patient?
import-visit-is-patient = Yes, book them
import-visit-is-not-patient = Not a patient
import-visit-needs-answer = This needs an answer: { $question }
import-visit-too-complex = the file raises more than { $questions } questions, or has too many columns of patients (at most { $columns } in a table); split it by month, or use the template
import-visit-heading = It is a title, a heading or a total.
import-visit-in-skipped-tab = Its tab is not imported.
import-visit-above-heading = It looks like a visit, but is above the headings. Move it below them.
import-visit-no-name-column = No column holds the patient. Say which one does.
import-visit-no-patient = The row has no patient. If that time must stay free, block it in the agenda.
import-visit-shared-cell = The row has several patients, and a detail that could belong to any of them. Delete it, or put it in brackets after the name.
import-visit-date-missing = The date is missing.
import-visit-time-missing = The time is missing.
import-visit-continues = It continues the visit of row { $line }.
import-visit-marked-died = The sheet says that the patient has died. If they have a record, note it on their page.
import-visit-note-dropped = The note is left out: { $problem }.
import-visit-birth-date-day-first = The date of birth was read as day/month/year.
import-visit-birth-date-swapped = The date of birth is left out, because Excel seems to have swapped day and month.
import-visit-shortened = It takes one slot, because it does not start at a slot or too few follow it. Lengthen it in the agenda.
import-visit-ends-before-start = The visit's last slot is before its start.
import-visit-open-question = { $question } { $detail }
    Rows that wait for the answer: { $rows }. Answer with one of these options:
import-visit-inferred-question = { $question } cupo understood "{ $value }". To change that: --answer { $key }=VALUE
import-visit-unknown-answer = the file does not raise the question { $key }; --dry-run shows those that it does
import-visit-invalid-answer = the question { $key } takes only these answers: { $values }
import-visit-answer-format = write QUESTION=ANSWER, as in dates=day-first

import-visit-totals = New: { $booked }. Existing: { $existing }. Skipped: { $skipped }. Conflicts: { $conflicts }. Rejected: { $rejected }.
import-visit-dry-run = Nothing was booked. To import, repeat the command without --dry-run.
import-visit-how-to-undo = To undo: cupo booking undo-import { $clues } { $number }
import-visit-undone =
    Cancelled { $count ->
        [one] { $count } appointment
       *[other] { $count } appointments
    }.
import-visit-nothing-to-undo = No upcoming appointment is from that import. See: cupo booking imports { $clues }
import-visit-template-extension = the template's name must end in .xlsx
import-visit-template-written = Fill in one row for each appointment, then run: cupo booking import { $clues } { $file } --dry-run
import-visit-incomplete-response = the cluster's response is incomplete; use the same version of cupo as its nodes
import-visit-past = The time has passed. If the visit is still to come, check its day, month and year.
import-visit-repeated = It repeats an earlier row.
import-visit-service-missing = The service is missing, and several are possible.
import-visit-beyond-horizon = That day is not open yet. Extend the schedule's horizon, up to 366 days, or repeat the import later.
import-visit-closed = The service is closed or the doctor is absent. Reopen that time, or give the patient another.
import-visit-holiday = It is a holiday. Open an extra session, or give the patient another day.
import-visit-no-hours = The service or the doctor has no hours at that time. Publish the shift, or correct the row.
import-visit-needs-consent = cupo has no affiliation of the patient to this institution. Ask the operator to load it, and import the file again; do not delete the CURP. Only if they signed a consent, write "yes" in a "Consent" column.
import-visit-patient-busy = The patient has another appointment at that time, in cupo or in this sheet. Keep only one.
import-visit-third-visit = The patient already has two visits to the service that day. If they need another, book it in the agenda.
import-visit-curp-other-name = That CURP is registered under another name. Correct the name, or delete the CURP if it is a relative's.
import-visit-curp-shared = The sheet uses that CURP with different names. Correct the name, or delete the CURP if it is a relative's.
import-visit-overbooked = It is overbooked, because the slot is taken or reserved.
import-visit-off-grid = It keeps its time, although no slot starts then.
import-visit-possible-duplicate = Another record may be the same person. They stay separate until you decide under "Duplicates".
import-visit-curp-dropped = The CURP does not fit the name and may be a relative's, so it was left out. If it is theirs, add it on the patient's page.
import-visit-unlisted = Another appointment under this name is not in the sheet ({ $when }, booking { $folio }). Cancel it if this one replaces it.
import-visit-details-kept = Their record lacks this name, phone, date of birth, chart number, NSS or CURP. If needed, correct it on the patient's page.
import-visit-rescheduled = An appointment under this name has another time, doctor or service ({ $when }). In the agenda, move it or add this one.
import-visit-other-patient = That time was imported with other patient details. Correct them on the patient's page, or add this appointment in the agenda.
import-visit-moved = It has since been moved in cupo, and stays so.
import-visit-ended = It has since been cancelled or ended in cupo, and is not booked again.
import-visit-similar-name = That time was given to a similar name. Check the booking and, if it is another person, add this appointment in the agenda.
import-visit-still-booked = The sheet marks it as cancelled, but it is still booked. Cancel it in the agenda.

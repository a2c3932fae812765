### Display names of staff, and reports of their access to personal data.

## Errors and notices.

# Follows the name of the invalid field.
staff-citizen-has-no-name = refers to a citizen, and citizens have no display name; give a staff login, such as staff/desk:17
# Follows the name of the invalid field.
staff-practitioner-needs-login = only a login can name the practitioner who uses it
staff-login-has-no-room = is only for practitioners; leave it empty
# Follows the name of the invalid field.
staff-invisible-character = contains an invisible character; type the text instead of pasting it
staff-specify-member = Sign in, or say whose name it is with --login, or with --facility and --practitioner.
staff-beds-await-confirmation = The new beds cannot be booked until an operator confirms them: { $confirm }
# Follows the name of the invalid field.
staff-period-reversed = is after the period's last day; swap the two dates
# Follows the name of the invalid field.
staff-findings-filter = can select findings only by period, role and facility
# Follows the name of the invalid field.
staff-own-finding = names a finding about your own access; ask a colleague to review it
# Follows the name of the invalid field.
staff-unknown-finding = matches no finding; copy the name from the list of findings
staff-report-incomplete = This report is incomplete: accesses up to { $until } may be missing. If that is the current time, the server is still indexing; try again shortly. Otherwise, choose a facility or end the period earlier.
staff-rows-omitted = There are more results than can be shown. Choose a shorter period, a role or a facility.

## Labels.

staff-event-service-added = service added
staff-event-name-put = name changed
staff-event-name-removed = name removed
staff-event-finding-reviewed = finding reviewed
staff-event-finding-reopened = finding reopened
staff-event-report-exported = report exported
staff-kind-any = all
staff-kind-read = read of a person's data
staff-kind-list-read = read of a list
staff-kind-booking = booking at another institution
staff-kind-rejected = rejected attempt
# A kind of access: a consent recorded with no evidence but the staff member's statement.
staff-kind-staff-statement = consent stated by staff
staff-kind-bulk = search or export
# A legal basis: the access was part of the staff member's duties.
staff-basis-duties = duties
# The staff-rule-* labels name the rules that flag a staff member's access as unusual.
staff-rule-unspecified = unusual access
staff-rule-many-people = viewed far more people than peers did
staff-rule-rejections = many rejected attempts
staff-rule-emergencies = repeated emergencies
staff-rule-staff-statements = many consents stated only by staff
staff-rule-night = access at night

## Columns.

staff-column-member = login or practitioner
staff-column-display-name = display name
staff-column-room = room
staff-column-people = people
staff-column-accesses = accesses
# In access reports: the number of times that personal data was read.
staff-column-reads = reads
# In access reports: the number of rejected attempts to access personal data.
staff-column-rejected = rejected
staff-column-last-time = last access
staff-column-finding = finding
staff-column-rule = rule
staff-column-count = count
staff-column-threshold = threshold
# Column: whether the finding still awaits review.
staff-column-open = open
staff-column-auditor = auditor
staff-column-note = note

## Help.

staff-help-about = Display names of staff and practitioners
staff-help-name = Set your display name, or that of a login or practitioner
staff-help-unname = Remove your display name, or that of a login or practitioner
staff-help-list = Show the names of logins, or of a facility's practitioners
staff-help-text = The name, at most 120 bytes
staff-help-room = The practitioner's consulting room; by default it is kept
staff-help-login = Another login, such as desk:17; only for operators
staff-help-logins = Logins, such as desk:17
staff-help-facility = The practitioners' facility
staff-help-practitioner = The practitioner's number in the facility's schedules
staff-help-summary = Summarise a period's access to personal data by staff member
staff-help-accesses = List a period's accesses to personal data, newest first
staff-help-findings = List the unusual access that awaits review
staff-help-all = Include reviewed findings
staff-help-review = Mark a finding as reviewed, or reopen it
staff-help-finding = The finding's name, from cupo audit findings
staff-help-note = The conclusion, at most 200 bytes, without patients' data
staff-help-reopen = Reopen the finding
staff-help-from = The first day; by default, six days before the last
staff-help-until = The last day; by default, today
staff-help-role = Only staff with this role
staff-help-basis = Only accesses with this legal basis, such as consent, emergency or duties
staff-help-kind = Only this kind of access, such as read, rejected or staff-statement
staff-help-token-name = The staff member's name, which becomes their display name if they have none
staff-telephone-incomplete = has { $digits } of 10 digits; include the area code, as in 951 000 0103 ext. 12

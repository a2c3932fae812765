### Patient details and case summaries.

details-disabled = the policy does not allow storing patient details
details-disabled-hint = an operator can set details_days in the policy
details-protected = you may add missing details for this person, but not replace, clear or verify a detail that is already stored
details-protected-hint = the person can change that detail with their own account, or at a counter of their institution
details-phone-changed = the person's phone changed after the code was sent
details-phone-changed-hint = send a new code to the current phone
details-key-missing = the person's details are encrypted with an identity key that this node does not have
details-key-missing-hint = an operator must put that key back in the key file; if it is lost, enter or clear each detail again
# A limit, inserted as $bound into errors such as reason-out-of-bounds.
details-bound-count = a limited number of people with stored details
# A limit, inserted as $bound into errors such as reason-out-of-bounds.
details-bound-days = a retention period for patient details of at most 730 days

# Follows the name of the invalid field.
details-unknown-field = must list only these fields: { $fields }
# This and the next five messages follow the name of the invalid field.
details-invalid-name = must contain letters; enter the person's given names and surnames
details-name-is-address = must not contain a web or e-mail address; enter only the person's given names and surnames
details-invalid-birth-date = must be a date such as 1985-03-27, not in the future and at most { $max } years ago
details-invalid-phone = must have ten digits, such as 55 1234 5678, or start with + and the country code
details-invalid-email = must be one e-mail address, such as nombre@example.org
details-invalid-language = must be es or en
details-invalid-postcode = must have five digits, such as 06700
details-consent-needs-witness = must be counter, telephone or paper
details-curp-other-birth-date = has another date of birth; check that it is the patient's own and not a relative's, or correct the date
details-curp-other-sex = belongs to a person of another sex; check that it is the patient's own and not a relative's, or correct the sex
details-invalid-nss = an NSS has eleven digits, and the last one checks the others; compare it with the document, or leave it empty
details-invalid-chart-number = enter up to { $count } chart numbers, each with a digit and at most { $max } letters, digits, hyphens or slashes; a CURP has its own field
details-only-in-registration = is stored only in a facility's registration; use UpdatePatient
details-curp-other-name = is registered under another name; check that it is the patient's own and not a relative's, or first correct that name
details-curp-not-requested = is not the one in the request; compare it with the ID and, if you typed it right, decline the request
details-curp-needs-birth-date = already has a record, which may be a relative's; ask the patient for their date of birth, and enter it too
details-has-identifier = cannot be added, because the patient already has another identifier; if that is a wrong CURP, request its correction

details-event-changed = personal details changed
details-event-phone-verified = phone verified
details-event-destroyed = personal details destroyed
details-event-booking-summary = booking summary changed
details-event-referral-summary = referral summary changed

details-feed-cell-ignored = { $column } is not valid and was left out; the affiliation is still sent
details-invalid-line = line { $line } must have the form FIELD = VALUE, where sex is female or male and FIELD is one of: { $fields }
details-search-truncated = more patients match; type more of the name
details-search-incomplete = the history is not available, so patients whom you booked at other facilities may be missing; try again later

details-help-about = Show and change patients' names, contact details and case summaries
details-help-show = Show a person's details; the person can see that you viewed them
details-help-set = Set or clear some of a person's details
details-help-set-from = File with lines such as phone = 55 1234 5678; - for stdin
details-help-set-clear = Fields to clear, separated by commas
details-help-summary = Replace a case's age, sex, reason and visit type; omitted ones are cleared
details-help-summary-age = Age in whole years
details-help-summary-sex = The patient's sex
details-help-summary-reason = The reason, at most 2,500 characters, without names or identifiers
details-help-summary-visit-type = An appointment's type: first-visit, follow-up or results
details-help-list = List the patients of several cases, with the details that you are allowed to see
details-help-case = A case, such as referrals/7, holds/12 or bookings/12
details-help-search = Find your facility's patients by name, birth date, phone, CURP or folio
details-help-search-file = File with part of the name; - for stdin

details-column-name = name
details-column-birth-date = birth date
details-column-sex = sex
details-column-phone = phone
details-column-phone-verified = phone verified
details-column-email = e-mail
details-column-language = language
details-column-home-facility = home clinic
details-column-postcode = postcode
details-column-expire-time = kept until
details-column-case = case
details-column-age = age
details-column-reason = reason
details-column-visit-type = Visit type
details-column-stored = details stored
details-column-skipped = details skipped

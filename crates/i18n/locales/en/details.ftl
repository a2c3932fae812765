### Patient details and case summaries.

details-disabled = the policy does not allow storing patient details
details-disabled-hint = an operator can set details_days in the policy
details-protected = you may add missing details for this person, but not replace, clear or verify this one
details-protected-hint = the person can change it with their own account, or at a counter of their institution
details-phone-changed = the person's phone changed after the code was sent
details-phone-changed-hint = send a new code to the current phone
details-key-missing = the person's details are encrypted with an identity key that this node does not have
details-key-missing-hint = an operator must put that key back in the key file; if it is lost, enter or clear each detail again
details-bound-count = the number of people with details
details-bound-days = the retention of patient details, at most 730 days

details-unknown-field = must list only these fields: { $fields }
details-invalid-name = must contain letters; enter the person's given names and surnames
details-invalid-birth-date = must be a date such as 1985-03-27, not in the future and at most { $max } years ago
details-invalid-phone = must have ten digits, such as 55 1234 5678, or start with + and the country code
details-invalid-email = must be one e-mail address, such as nombre@example.org
details-invalid-language = must be es or en
details-invalid-postcode = must have five digits, such as 06700

details-event-changed = personal details changed
details-event-phone-verified = phone verified
details-event-destroyed = personal details destroyed
details-event-booking-summary = booking summary changed
details-event-referral-summary = referral summary changed

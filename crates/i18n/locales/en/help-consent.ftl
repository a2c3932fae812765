### Help of `cupo consent`.

help-consent-grant = Record a person's consent
help-consent-revoke = Record that a person withdraws a consent, effective at once
help-consent-revoke-id = The consent's number
help-consent-revoke-bookings = What happens to bookings that need it [default: the person is asked]
help-consent-list = List consents, questions, undecided bookings and judicial orders
help-consent-answer = Record the answer of a person who was asked
help-consent-answer-id = The question's number
help-consent-decide = Record what the person decides about a booking without a legal basis
help-consent-decide-disposal = What happens to it
help-consent-answer-yes-until = Yes, until this day or time (of Mexico City, or RFC 3339)
help-consent-answer-no = No; the place is released
help-consent-scope-purposes = What for, separated by commas: availability, booking, teleconsultation, referral-documents, prescription
help-consent-scope-institutions = At which institutions, separated by commas [default: all]
help-consent-scope-from = From this day or time [default: now]
help-consent-scope-until = Until this day or time (of Mexico City, or RFC 3339)
help-consent-given-channel = How it was given: app, counter, kiosk, telephone or paper
help-consent-given-witness = The witness's number; required unless the person uses their credential
help-consent-presented-credential = File with the scanned code of the credential; - for stdin. Without it, the consent is a staff statement

help-consent-review-show = Show a consent and its evidence
help-consent-review-countersign = Countersign a consent that a colleague recorded
help-consent-review-dispute = Report that the person did not give a consent: withdraws it and alerts the auditors
help-consent-dispute-bookings = What happens to bookings that need it [default: the person is asked]
help-consent-review-disputes = List the disputed consents that wait for an auditor
help-consent-review-close-dispute = Close the dispute of a consent
help-consent-numbered-id = The consent's number

help-consent-about = People's consent

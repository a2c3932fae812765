### Help of `cupo referral`.

help-referral-referral-number = The referral's number

help-referral-about = Referrals, from request to counter-referral
help-referral-acknowledge = Record that the ward knows of an emergency patient
help-referral-acknowledge-ward = Fail if the patient now goes to another ward
help-referral-acknowledge-by-telephone = As the sender, after speaking to the ward

help-referral-request = Request a place for a patient
help-referral-triage = Set the triage level
help-referral-suggest = Show the level that the triage rules suggest
help-referral-findings-sample = Print a sample file of triage findings
help-referral-show = Show a referral and its offers
help-referral-sheet = Create the printable transfer form (PDF)
help-referral-sheet-note = Transfer note, in TOML; - for stdin. Without it the clinical part is left blank
help-referral-list = List open referrals
help-referral-answer = Accept or decline an offer to receive a referred patient
help-referral-advance = Record the transfer's progress
help-referral-advance-to = The stage reached
help-referral-advance-expected = Expected arrival, in the destination's local time: 14:30 or 2027-01-13 9:00
help-referral-redirect = Book another ward for the patient, and release the current bed
help-referral-redirect-ward = The new ward, which may be at the referring facility
help-referral-set-pathway = Correct the emergency pathway, or the time from which its limit runs
help-referral-set-pathway-time = The diagnosis, or the first symptom if the rule has within_onset
help-referral-close = Close a referral that is no longer needed
help-referral-undo-death = Undo the death that closed a referral, and restore what it ended
help-referral-undo-death-mistake = Why the death was recorded by mistake
help-referral-close-reason = The reason
help-referral-return = Book the counter-referral appointment, or record why there is none
help-referral-return-places = Places at the referring facility, in order of preference
help-referral-return-reason = Why no counter-referral appointment is booked
help-referral-offers = List the offers that a facility has to answer
help-referral-returns = List the pending counter-referrals
help-referral-returns-by = CLUES of the facility that has to refer the patient back
help-referral-request-known-at = CLUES of the facility that already treats the person [default: the referring one]
help-referral-request-ward = In an emergency, the ward to book if it still has a bed [default: the nearest at another facility]
help-referral-request-another = Refer the patient even if your facility has already booked them a suitable bed
help-referral-list-asked = CLUES of the facility that got the offer or the patient
help-referral-list-unacknowledged = Only emergencies that the ward has not acknowledged
help-referral-list-stage = Only at this stage
help-referral-list-escalated = Only referrals past their deadline or with an alert
help-referral-list-without-people = Omit the patients' identities
help-referral-offer-reply-offer = The offer's number
help-referral-offer-reply-accept = Accept the offer
help-referral-offer-reply-refuse = Decline the offer, with the reason: no-bed, no-staff…

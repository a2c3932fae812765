### Help of `cupo referral`.

help-referral-number = The referral's number

help-referral-about = Referrals, from the request to the patient's return

help-referral-request = Request a place for a patient
help-referral-triage = Set the triage level
help-referral-suggest = Show the level that the triage rules suggest
help-referral-findings-sample = Print sample findings
help-referral-show = Show a referral and its offers
help-referral-sheet = Write the transfer sheet to print (PDF)
help-referral-sheet-note = Transfer note, in TOML; - for stdin. Without it the clinical part is left blank
help-referral-list = List open referrals
help-referral-answer = Answer an offer
help-referral-advance = Record how far the transfer has come
help-referral-advance-to = The stage reached
help-referral-advance-expected = Expected time of arrival, by the clocks there: 14:30, or 2027-01-13 9:00
help-referral-close = Close a referral that is no longer needed
help-referral-close-reason = Why
help-referral-return = Book the return appointment, or record why there is none
help-referral-return-places = Places at the referring facility, in order of preference
help-referral-return-reason = Why there is no appointment
help-referral-offers = List the offers that a facility has to answer
help-referral-returns = List patients who are due to return
help-referral-returns-by = CLUES of the facility that has to return the patient
help-referral-request-known-at = CLUES of the facility where the person is already known [default: the referring one]
help-referral-list-asked = CLUES of the facility that got the offer or the patient
help-referral-list-stage = Only at this stage
help-referral-list-escalated = Only those whose time ran out
help-referral-list-without-people = Without saying whose they are
help-referral-offer-reply-offer = The offer's number
help-referral-offer-reply-accept = Accept
help-referral-offer-reply-refuse = Refuse, with the reason: no-bed, no-staff…

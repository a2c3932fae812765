regulation-reason-not-regulator = that login does not regulate that state's cases
regulation-reason-not-regulator-hint = sign in with a desk account of its regulation centre that has the job of regulator
regulation-reason-case-taken = someone else has just taken, handed over or released the case
regulation-reason-case-taken-hint = check who has it before you try again
regulation-reason-unknown-link = the link is incomplete or revoked, or the transfer has ended
regulation-reason-unknown-link-hint = open the link in the latest text, or call the facility that sends the patient
regulation-bound-on-call-phones = at most 20 on-call phones
regulation-bound-shift-notes = at most 12 shift notes; remove one before you add another
regulation-problem-state = a state is written as the first two letters of its CLUES, such as PL
regulation-problem-number = enter a mobile number of ten digits, or with + and the country code
regulation-problem-no-texts = this cluster has no SMS provider; leave the number empty and show the QR code
regulation-problem-ward = choose a ward of this same facility
regulation-problem-origin-result = a call to the origin records only whether it answered
regulation-problem-colleague = a case can be handed only to a regulator of your own centre
regulation-problem-revoke = to revoke the link, leave the ambulance and the number empty
regulation-text-hospital = Destination: { $hospital }.
regulation-text-confirm = Confirm: { $link }
regulation-text-take = Take the case: { $link }
regulation-text-crew-open = Details and reports: { $link }
regulation-text-crew-confirm = Confirm: { $link }
regulation-text-red = red
regulation-text-orange = orange
regulation-text-yellow = yellow
regulation-text-green = green
regulation-text-blue = blue
regulation-job = regulator
regulation-event-centre-enabled = regulation centre designated
regulation-event-centre-disabled = regulation centre withdrawn
regulation-event-shift-notes = shift notes changed
regulation-event-on-call = on-call phones changed
regulation-event-taken = a regulator took the case
regulation-event-handed-over = case handed to another regulator
regulation-event-released = the regulator released the case
regulation-event-call = call
regulation-event-text = text
regulation-event-link-issued = link for the ambulance issued
regulation-event-link-revoked = link for the ambulance revoked
regulation-event-crew-confirmed = the ambulance confirmed the new destination
regulation-event-crew-delayed = the ambulance reported a delay
regulation-event-at-door = the ambulance is at the door
regulation-event-not-at-door = the ambulance corrected that: not there yet
regulation-party-origin = to the origin
regulation-party-destination = to the destination
regulation-party-crew = to the ambulance
regulation-result-no-answer = no answer
regulation-result-spoke = answered, nothing decided
regulation-result-confirmed = confirmed
regulation-result-unable = said that they cannot
regulation-kind-on-call = to the on-call phone
regulation-kind-regulator = to the regulation centre
regulation-kind-crew-link = with the ambulance's link
regulation-kind-crew-redirect = with the new destination
regulation-kind-crew-no-bed = that there is no bed
regulation-kind-crew-called-off = that the transfer is called off
regulation-status-sending = being sent
regulation-status-accepted = sent
regulation-status-delivered = delivered
regulation-status-failed = not delivered
regulation-status-unknown = not known to have been sent
regulation-unspecified = unspecified
regulation-centre-enabled = { $clues } regulates the emergencies of its state. Its desk accounts with the job of regulator see every case.
regulation-centre-disabled = { $clues } is no longer a regulation centre.
regulation-text-crew-call = Call before you go on: { $link }
regulation-kind-crew-in-doubt = about a doubtful destination
regulation-kind-crew-resumed = that the transfer goes ahead
regulation-kind-stand-down = that the patient is no longer coming
regulation-text-referrals = { $count ->
        [one] referral { $numbers }
       *[other] referrals { $numbers }
    }
regulation-text-more-referrals = { $more ->
        [one] referrals { $numbers } and one more
       *[other] referrals { $numbers } and { $more } more
    }
regulation-text-incoming = { $count ->
        [one] Incoming { $triage } patient.
       *[other] { $count } patients are coming; the most urgent is { $triage }.
    }
regulation-text-unanswered = { $count ->
        [one] NO ANSWER from the hospital for a patient who is { $triage }.
       *[other] NO ANSWER from the hospital for { $count } patients; the most urgent is { $triage }.
    }
regulation-text-without-bed = { $count ->
        [one] NO BED for a patient who is { $triage }.
       *[other] NO BED for { $count } patients; the most urgent is { $triage }.
    }
regulation-text-not-going-to = { $count ->
        [one] The patient is NO LONGER going to { $hospital }.
       *[other] These { $count } patients are NO LONGER going to { $hospital }.
    }
regulation-text-not-coming = { $count ->
        [one] The patient is NO LONGER coming.
       *[other] These { $count } patients are NO LONGER coming.
    }
regulation-text-crew-assigned = Transfer assigned.
regulation-text-crew-new-destination = NEW DESTINATION.
regulation-text-crew-lost-bed = The patient has NO BED.
regulation-text-crew-cancelled = The transfer is CALLED OFF.
regulation-text-crew-doubt = The hospital MAY NOT RECEIVE YOU.
regulation-text-crew-goes-ahead = The transfer GOES AHEAD.
regulation-text-reply = Reply YES { $number } or open { $link }
regulation-text-check = Check: { $link }
regulation-reply-acknowledged = Thank you. You have acknowledged { $referrals }.
regulation-reply-pending = You have yet to acknowledge { $referrals }. Reply YES { $number }, or open the link in the latest text.
regulation-reply-nothing-pending = Nothing was recorded: this phone has no patient to acknowledge. The link in the text shows the present state.
regulation-reply-failed = Your acknowledgement was not recorded, because something changed. Wait for the new text, or open its link.
regulation-kind-sender = to the sending facility
regulation-event-not-departed = the ambulance corrected that: not left yet
regulation-journey-not-left = not left
regulation-journey-on-the-way = on the way
regulation-journey-at-door = at the door
regulation-journey-received = received

## The queue of possible duplicates.

web-duplicates-tab = Duplicates
web-duplicates-possible = To review
web-duplicates-title =
    { $count ->
        [one] { $count } possible duplicate
       *[other] { $count } possible duplicates
    }
web-duplicates-order = Those with an appointment soon come first
web-duplicates-visit-today = Appointment today
web-duplicates-none = There is nothing to review
web-duplicates-none-advice = To merge two other records, open the page of one and choose "Merge with another record".
web-duplicates-position = { $position } of { $total }
web-duplicates-later = Decide later
web-duplicates-reason-twins = Possible twins
web-duplicates-reason-relative = Possible child
web-duplicates-reason-namesakes = Same name, another birth date
web-duplicates-reason-chart = Same chart number
web-duplicates-reason-nss = Same NSS
web-duplicates-reason-birth-date = Similar date of birth
web-duplicates-reason-reordered = Name in another order
web-duplicates-reason-shorter = Shortened name
web-duplicates-reason-similar = Similar name
web-duplicates-reason-same = Same name

## Two records side by side.

web-duplicates-question = Are they the same person?
web-duplicates-twins = They may be twins.
web-duplicates-twins-advice =
    They were born on the same day and share part of the name, but something differs. Ask the family before you merge
    them.
web-duplicates-relative = One may be the other's child.
web-duplicates-relative-advice =
    A newborn is often registered with the mother's name, phone and chart. Do not merge them without asking.
web-duplicates-namesakes = They may be relatives or namesakes.
web-duplicates-namesakes-advice = They have the same name, but another date of birth. Confirm it before you merge them.
web-duplicates-marked = Someone has already said that they are different people.
web-duplicates-unlike = They do not seem to be the same person.
web-duplicates-check-advice = Check an ID before you merge them.
web-duplicates-field = Field
web-duplicates-comparison = Comparison
web-duplicates-record-a = Record A
web-duplicates-record-b = Record B
web-duplicates-name = Name
web-duplicates-born = Born
web-duplicates-phone = Phone
web-duplicates-coverage = Coverage
web-duplicates-elsewhere = Another institution
web-duplicates-has-curp = Recorded
web-duplicates-no-value = Not known
web-duplicates-agrees = Agrees
web-duplicates-similar = Similar
web-duplicates-differs = Differs
web-duplicates-missing-a = Missing in A
web-duplicates-missing-b = Missing in B
web-duplicates-visits = Visits
web-duplicates-visit-count =
    { $count ->
        [one] { $count } visit
       *[other] { $count } visits
    }
web-duplicates-last-visit = Latest: { $time }
web-duplicates-next-visit = Next appointment
web-duplicates-no-visit = None
web-duplicates-same = They are the same person
web-duplicates-same-effect =
    Record A stays, with the appointments and chart numbers of both. This can be undone for 30 days.
web-duplicates-two-curps = They have different CURPs. If one is wrong, first correct it in that patient's details.
web-duplicates-different = They are different people
web-duplicates-different-effect = Each keeps their record. We will not ask about this pair again.
web-duplicates-merged = You merged the two records of { $name }.
web-duplicates-kept-apart = They stay two people.
web-duplicates-already-merged = Someone has just merged these records. If they are two people, undo the merge.
web-duplicates-listed-again = The pair is to be reviewed again.
web-duplicates-merge-action = Merge with another record
web-duplicates-merge-with = Find another record of { $name }
web-duplicates-other-record = Other record
web-duplicates-compare = Compare

## Undoing a merge.

web-duplicates-merges = Merges
web-duplicates-no-merges = There is no merge that can be undone
web-duplicates-merged-with = Merged with { $other }
web-duplicates-curp-record = The record that already had that CURP
web-duplicates-undo-until = Can be undone until { $day }
web-duplicates-undo = Undo the merge
web-duplicates-undo-effect =
    Each record gets back what it had, so later corrections, such as a new NSS, are lost. The consents and representatives
    that were recorded later end, and the links that were sent stop working. If the phone has changed, it is removed from
    both.
web-duplicates-assign = Whose is each thing that came later?
web-duplicates-later-booking = Booking { $number }
web-duplicates-later-referral = Referral { $number }
web-duplicates-later-study = Study { $number }
web-duplicates-later-line = Prescription { $folio }
web-duplicates-later-wait = Waiting list
web-duplicates-later-document = Document
web-duplicates-later-curp = The CURP that was added
web-duplicates-undone = The merge was undone.
web-duplicates-undone-advice =
    Confirm each patient's phone. If they are two people, say so under "To review".

## Requests that await a second person.

web-duplicates-requests = To confirm
web-duplicates-no-requests = There are no requests to confirm
web-duplicates-requests-waiting =
    { $count ->
        [one] { $count } change of CURP or merge awaits your confirmation.
       *[other] { $count } changes of CURP or merges await your confirmation.
    }
web-duplicates-review = Review
web-duplicates-requests-advice =
    Before you confirm, check the patient's ID, or call the facility to have it read to you.
web-duplicates-request-sent = Someone else must still confirm the change of CURP or the merge.
web-duplicates-request-sent-advice =
    For 7 days, the request is under "To confirm", for your colleagues and for your institution's referral desks in the
    state.
web-duplicates-request-add = Add their CURP. If it has a record, the two will be merged
web-duplicates-request-replace = Replace a wrong CURP
web-duplicates-request-remove = Remove a wrong CURP
web-duplicates-request-merge = Merge with { $other }
web-duplicates-requested-by = Requested by { $author }; expires on { $day }
web-duplicates-confirm = Confirm
web-duplicates-read-curp = CURP, as their ID shows it
web-duplicates-decline = Discard
web-duplicates-needs-another = Someone else must confirm it
web-duplicates-request-confirmed = The change was made.
web-duplicates-request-declined = The request was discarded.

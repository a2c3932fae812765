change-help = List and undo the last week's changes to the policy, coverage and the catalogues
change-help-list = List the changes that can be undone, newest first
change-help-undo = Undo a change, except for the records that were changed again or are in use
change-help-id = The change's number
change-help-dry-run = Show the effect and change nothing
change-column-id = change
change-column-time = time
change-column-kind = kind
change-column-subject = of
change-column-author = by
change-column-remaining = records
change-column-restored = restored
change-column-lost = not kept
change-column-until = undo until
change-column-ended = coverages ended
change-column-uncovered = bookings affected
change-kind-policy = policy
change-kind-institution = institution
change-kind-feed = affiliations
change-kind-catalogue = catalogue
change-kind-beds = beds
change-kind-medicines = medicines
change-kind-closure = closure
change-kind-merge = merge
change-dry-run = Dry run: nothing was changed.
change-undo-hint = To undo it within a week: { $command }
change-preview-partial = The change is large, so the preview covers only its first records.
change-undo-kept = Records that stay as they are: { $count }. They were changed again, or are in use. If a later change is wrong too, undo that one first.
change-undo-lost = Records that cannot be restored, because the cluster keeps too many already: { $count }. To correct them, send the right file.
change-undo-report-again = Reopened wards and pharmacies offer nothing until they report their beds and stock again.
change-coverages-ended = Coverages that end or get shorter: { $count }
change-coverages-started = Coverages that begin or get longer: { $count }
change-bookings-uncovered = Bookings that lose their coverage, and then need the patient's consent: { $count }
change-details-destroyed = Warning: without details_days, all names, phones, summaries and notes are hidden at once, and patients get no messages. On { $day } they are destroyed. People affected: { $count }
change-details-expired = Warning: on { $day }, the names and phones of people who have been inactive for too long are destroyed. People affected, at most: { $count }
change-consents-evicted = Warning: from { $day }, consents are deleted { $count ->
        [one] one day
       *[other] { $count } days
    } after they end.
change-journal-pruned = Warning: from { $day }, journal entries are deleted after { $count ->
        [one] one day
       *[other] { $count } days
    }.
change-facilities-closed = Facilities that close: { $count }
change-services-closed = Services that close: { $count }
change-schedules-removed = Services that lose their schedule and slots: { $count }
change-reservations-released = Prescriptions that lose their reserved packs: { $count }
change-documents-declined = Requests for documents that are declined: { $count }
change-medicines-changed = Medicines that get another name or group: { $count }
change-controls-lifted = Warning: medicines that are no longer controlled: { $count }
change-catalogue = New facilities: { $added }. Facilities that change: { $changed }.
change-holidays = Holidays added: { $added }. Holidays removed: { $removed }.
change-policy-added = Added: { $key } = { $new }
change-policy-removed = Removed: { $key } = { $old }
change-policy-changed = Changed: { $key } from { $old } to { $new }
change-policy-same = The policy is the same as the active one.
change-policy-keeps-pathways = The built-in policy has no pathways or added capabilities, so the active ones stay. To remove them, give a file.
change-erase-person = An erasure destroys this person's identifiers, coverage, details, prescriptions and documents, and revokes their consents. It cannot be undone.
change-merge-people = A merge gives the first record's identifiers, coverage, consents and bookings to the second. From feature level 12, `cupo person unmerge` undoes it for 30 days.
change-unknown = there is no such change, or it is more than a week old
change-unknown-hint = list the changes that can be undone
change-close-service-hint = The service is no longer offered. It must have no bookings or waiting patients. If you reopen it within a week, its schedule returns.
change-reopen-hint = A clinic that was closed less than a week ago gets its schedule back. Otherwise, publish its schedule or count its beds.

### Web UI: auditor pages.

web-auditor-search-journal = Search the journal
web-auditor-person-booking-facility = Person, booking, facility or staff member
web-auditor-curp-credential-booking = A CURP or credential, a booking number, a CLUES, or a staff login such as “Referral desk 17”. Searches are logged.
web-auditor-search = Search
web-auditor-not-booking-clues-staff = This is not a booking, a CLUES or a staff member. Nor does it identify a person: { $problem }
web-auditor-privacy-link-not-identify = For privacy, the link does not identify the person. Search for them again.
web-auditor-emergencies-awaiting = Emergencies awaiting justification
web-auditor-disputed-consents = Disputed consents
web-auditor-consent-recorded = Consent { $id }. Recorded by:
# Follows "Recorded by:"; $witness identifies the staff member who witnessed the consent.
web-auditor-witness = witness { $witness }
web-auditor-countersigned = Countersigned by:
web-auditor-mark-reviewed = Mark as reviewed
web-auditor-withdrawn-consents = Withdrawn consents
# Above a person's log; $mark is a short identifier shown instead of their name.
web-auditor-person-mark = For privacy, the journal does not show their name. Their ID ends in { $mark }.
web-auditor-person-title = A person's history
web-auditor-booking-id = Booking { $id }
web-auditor-newest-first = Newest first
web-auditor-no-results = No results.
web-auditor-until-mexico-city-time = Until (Mexico City time)
web-auditor-see-older-events = See older events
web-auditor-see-more = See more
web-auditor-when = When
web-auditor-who = Who
web-auditor-what = What
web-auditor-legal-basis = Legal basis
# Column of the event table: the proof that the entry is in the journal.
web-auditor-proof = Proof
web-auditor-see-person = See the person
web-auditor-tab-summary = Summary
web-auditor-tab-accesses = Accesses
web-auditor-tab-disputes = Consents
web-auditor-tab-emergencies = Emergencies
web-auditor-tab-findings = Unusual
web-auditor-filters = Filters
web-auditor-summary = Who saw what
web-auditor-accesses = Accesses to personal data
web-auditor-only-accesses = Filter and export the accesses to personal data
web-auditor-whole-summary = See the whole summary
web-auditor-period = From { $first } to { $last }
web-auditor-first-day = First day
web-auditor-last-day = Last day
web-auditor-role = Role
web-auditor-facility = Facility
web-auditor-facility-clues = Facility (CLUES)
web-auditor-kind = Kind of access
web-auditor-login = Account (role and number)
web-auditor-login-invalid = Write the account as a role and a number, such as “Referral desk 17”.
web-auditor-any = All
web-auditor-apply = Filter
web-auditor-today = Today
web-auditor-last-days = Last { $days } days
web-auditor-clear = Clear filters
web-auditor-total-viewers = Staff who accessed data
# In access reports: the number of people whose data was accessed.
web-auditor-people = People
# In access reports: the number of times that personal data was read.
web-auditor-reads = Reads
# In access reports: the number of rejected attempts to access personal data.
web-auditor-rejected = Rejections
web-auditor-last-access = Last access
web-auditor-most-people-first = Staff, by number of people whose data they viewed
web-auditor-first-rows = The first { $count } are shown. Narrow the filter to see the others.
web-auditor-export = Download CSV
web-auditor-export-logged = Downloads are logged.
web-auditor-export-limit = The file contains up to the { $count } newest accesses; its name shows whether it is incomplete. Downloads are logged.
# Appended to the name of a downloaded CSV file that omits some accesses.
web-auditor-file-incomplete = -incomplete
web-auditor-findings = Unusual access
web-auditor-nothing-open = Nothing awaits review in this period.
web-auditor-open = To review
web-auditor-reviewed = Reviewed
web-auditor-see-accesses = See these accesses
web-auditor-grew = More activity since the review
web-auditor-note = Conclusion (no patient data)
web-auditor-reopen-note = Reason to reopen (optional)
web-auditor-reopen = Reopen
web-auditor-reviewed-by = Reviewed by
web-auditor-reopened-by = Reopened by
web-auditor-done-reviewed = Review saved. You and your colleagues can reopen it under Reviewed.
web-auditor-done-reopened = The finding awaits review again.
web-auditor-found-many-people = { $count ->
    [one] Viewed the data of { $count } person; the median for others in this role was { $median }.
   *[other] Viewed the data of { $count } people; the median for others in this role was { $median }.
}
web-auditor-found-no-peers = { $count ->
    [one] Viewed the data of { $count } person; nobody else in this role viewed anyone's data.
   *[other] Viewed the data of { $count } people; nobody else in this role viewed anyone's data.
}
web-auditor-found-rejections = { $count ->
    [one] { $count } request was rejected for lack of a legal basis.
   *[other] { $count } requests were rejected for lack of a legal basis.
}
web-auditor-found-emergencies = { $count ->
    [one] Booked for { $count } person at another institution as emergencies.
   *[other] Booked for { $count } people at another institution as emergencies.
}
web-auditor-found-statements = { $count ->
    [one] Recorded the consent of { $count } person with no evidence other than the staff member's own statement.
   *[other] Recorded the consent of { $count } people with no evidence other than the staff member's own statement.
}
web-auditor-found-night = { $count ->
    [one] Viewed the data of { $count } person at night.
   *[other] Viewed the data of { $count } people at night.
}
# $fact is one of the web-auditor-found-* sentences above.
web-auditor-found-threshold = { $fact } The threshold is { $threshold }.
web-auditor-rules = What is flagged
web-auditor-rules-hint = Each rule is evaluated per login and per day. A finding needs review, but does not prove misuse.
web-auditor-rule-many-people = { $count ->
    [one] Viewed the data of at least { $count } person, and { $factor } times the median of others in the same role. A facility's own patients do not count for its staff.
   *[other] Viewed the data of at least { $count } people, and { $factor } times the median of others in the same role. A facility's own patients do not count for its staff.
}
web-auditor-rule-rejections = { $count ->
    [one] At least { $count } request without a legal basis.
   *[other] At least { $count } requests without a legal basis.
}
web-auditor-rule-people = { $count ->
    [one] Flagged when it involves at least { $count } person.
   *[other] Flagged when it involves at least { $count } people.
}
web-auditor-rule-night = { $count ->
    [one] Viewed the data of at least { $count } person between 0:00 and { $hour }:00, except at facilities with beds.
   *[other] Viewed the data of at least { $count } people between 0:00 and { $hour }:00, except at facilities with beds.
}

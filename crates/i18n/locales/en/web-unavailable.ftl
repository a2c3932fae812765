## The parts of a page that could not be read.

web-unavailable-title = Unavailable for now: { $parts }.
web-unavailable-advice =
    There may be information or pending work that this page does not show. Refresh it in a few seconds.
web-unavailable-tab = Incomplete information

## Each of these is an entry of the list in web-unavailable-title.

web-unavailable-worklists = the desk's pending work
web-unavailable-referrals = the patient's referrals
web-unavailable-details = the patient's details
web-unavailable-visits = the patient's appointments
web-unavailable-identity-requests = the requests to confirm
web-unavailable-patients = patients' names and summaries
web-unavailable-staff = the names of staff
web-unavailable-bookings = the patient's bookings
web-unavailable-booking = the booking's status
web-unavailable-facility = the facility's details
web-unavailable-results = study results
web-unavailable-medicines = pending medicines
web-unavailable-recovery = the worklist after the restore
web-unavailable-treatment = the treatment that the patient needs
web-unavailable-beds = the available beds
web-unavailable-shortages = the shortages of medicines
web-unavailable-history = the history
web-unavailable-follow-ups = pending counter-referrals
web-unavailable-corrections = corrected results
web-unavailable-incident = the incident's details
web-unavailable-messages = the messages sent to patients
web-unavailable-requests = the requests that await an answer
web-unavailable-conflicts = the offline entries to review
web-unavailable-devices = the offline devices
web-unavailable-notes = patients' notes and files
web-unavailable-ended = the completed visits
web-unavailable-accesses = the access log

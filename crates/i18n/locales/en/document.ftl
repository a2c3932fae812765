### Printed documents.

document-available-beds = Available beds
document-data = Data as of
document-revision = revision
document-wards-free-beds = wards with free beds
document-full = full
document-not-reporting = not reporting
document-red-orange = Red and orange: send the patient to the nearest facility that can treat them, of any institution (LGS, art. 55); notify it by phone before leaving; it does not need to accept. All others: call and confirm before sending the patient. This list goes out of date: the receiving facility's answer is what counts. An asterisk marks an old report.
document-no-available-beds = There are no available beds.
document-patients-sent-phone = Patients sent by phone: enter them as soon as the network is back
document-free = Free
document-facility = Facility
document-telephone = Telephone
document-institution = Institution
document-level = Level
document-for = For
document-last-report = Last report
document-time = Time
document-colour = Colour
document-age-sex = Age and sex
document-clues = From (CLUES)
document-clues-ward = To (CLUES and ward)
document-accepted = Accepted by
document-legal-basis = Legal basis
document-entered = Entered

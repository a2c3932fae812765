### Printed documents.

document-beds-room = Available beds
document-read = Data as of
document-revision = revision
document-wards-room = wards with free beds
document-without = full
document-nothing-known = not reporting
document-red-orange = Red and orange: send the patient to the nearest facility that can treat them, of any institution (LGS, art. 55); notify it by phone before leaving; it does not need to accept. All others: call and confirm before sending the patient. This list goes out of date: the receiving facility's answer is what counts. An asterisk marks an old report.
document-no-bed-room = There are no available beds.
document-sent-telephone = Patients sent by phone: enter them as soon as the network is back
document-free = Free
document-facility = Facility
document-telephone = Telephone
document-institution = Institution
document-level = Level
document-for = For
document-reported = Last report
document-time = Time
document-colour = Colour
document-age-sex = Age and sex
document-clues = From (CLUES)
document-clues-ward = To (CLUES and ward)
document-accepted = Accepted by
document-right = Legal basis
document-entered = Entered

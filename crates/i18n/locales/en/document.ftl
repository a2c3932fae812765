### Printed documents.

document-available-beds = Available beds
document-data = Data as of
# In the heading of the printed bed list, followed by the revision number of the data.
document-revision = revision
# Follows a number of wards in the heading of the printed bed list.
document-wards-free-beds = wards with free beds
# Follows a number of wards in the heading of the printed bed list.
document-full = full
# Follows a number of wards in the heading of the printed bed list.
document-not-reporting = not reporting
document-emergency-instructions = Red and orange triage: send the patient to the nearest facility that can treat them, of any institution (LGS, art. 55); notify it by phone before leaving; it does not need to accept. All others: call and confirm before sending the patient. This list goes out of date: the receiving facility's answer is what counts. An asterisk marks an old report.
document-no-available-beds = There are no available beds.
document-patients-sent-phone = Transfers arranged by phone: enter them in cupo as soon as the network is back
document-free = Free
document-facility = Facility
document-telephone = Telephone
document-institution = Institution
# Column: the facility's level of care.
document-level = Level
# Column: the patients that the ward can take.
document-for = For
document-last-report = Last report
document-time = Time
# Column of the blank transfer log: the triage colour.
document-colour = Colour
document-age-and-sex = Age and sex
document-clues = From (CLUES)
document-destination = To (CLUES and ward)
document-accepted = Accepted by
document-legal-basis = Legal basis
# Column of the blank transfer log, marked once the transfer is entered in cupo.
document-entered = Entered as booking
document-capabilities = Capabilities
document-capabilities-unknown = not declared
document-all-hospitals = All hospitals, with or without free beds
document-patient-identifier = CURP, file or wristband

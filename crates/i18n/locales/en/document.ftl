### Printed documents.

document-beds-room = Beds with room
document-read = Read
document-revision = revision
document-wards-room = wards with room
document-without = without
document-nothing-known = of which nothing is known
document-red-orange = Red and orange: to the nearest facility that can care for them, of any institution (LGS, art. 55); it is told, not asked. All others: call and ask before sending anybody. This sheet grows old: what counts is what the one who receives answers. With an asterisk: silent for long.
document-no-bed-room = There is no bed with room.
document-sent-telephone = Sent by telephone: enter them as soon as the network is back
document-free = Free
document-facility = Facility
document-telephone = Telephone
document-institution = Institution
document-level = Level
document-for = For
document-reported = Reported
document-time = Time
document-colour = Colour
document-age-sex = Age and sex
document-clues = From (CLUES)
document-clues-ward = To (CLUES and ward)
document-accepted = Who accepted
document-right = By what right
document-entered = Entered

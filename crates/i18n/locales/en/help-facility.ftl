### Help of `cupo facility`.

help-facility-any-clues = The facility's current or former CLUES
help-facility-secret-key = The facility's secret key

help-facility-import = Import a sheet of hospitals and their services, or the CLUES catalogue as published
help-facility-list = List the facilities
help-facility-get = Show a facility and its services
help-facility-watch = Stream changes in a facility's availability
help-facility-add = Add a ward, or an outpatient or teleconsultation service
help-facility-confirm = Confirm how many beds a service has
help-facility-confirm-beds = Number of beds
help-facility-merge = Merge a duplicate into the surviving record, which takes over its codes
help-facility-merge-duplicate = CLUES of the duplicate
help-facility-merge-into = CLUES of the surviving record
help-facility-close = Close a facility or a service, if it has no bookings or waiting patients
help-facility-reopen = Reopen a facility or a service
help-facility-intake = Set a service's admission criteria
help-facility-intake-sex = Only patients of this sex
help-facility-intake-reserved = Number of beds reserved for patients covered by the facility's own institution
help-facility-intake-automatic = Accept matching patients automatically
help-facility-intake-order-optional = Stop requiring a doctor's order
help-facility-intake-order-required = Require a doctor's order: only staff book the appointments
help-facility-queue = Show a hospital's emergency queue, or set its rate
help-facility-queue-per-hour = Number of emergencies that the hospital can start treating per hour, from 1 to 255
help-facility-queue-default-rate = Remove the hospital's rate and use the policy's

help-facility-part-service = Only this service, by its code
help-facility-new-service-service = The new service's code: lower-case letters, digits and hyphens
help-facility-new-service-specialty = Specialty, by name or number
help-facility-new-service-teleconsultation = Create a teleconsultation service: a specialist's schedule, or a station that patients call from
help-facility-new-service-beds = Create a ward with this many beds
help-facility-new-service-area = The ward's area [default: general]
help-facility-new-service-age = The ward's age group [default: all]
help-facility-new-service-isolation = The ward's beds are isolation beds
help-facility-new-service-ventilator = The ward's beds have ventilators

help-facility-import-file = The sheet or catalogue, .xlsx or CSV; - for stdin
help-facility-import-states = Import only these states, by name, INEGI number or the first two letters of the CLUES
help-facility-import-dry-run = Validate the file without changing anything

help-facility-list-closed = Include closed and merged facilities

help-facility-about = Facilities
help-facility-edit = Change the telephone, address or capabilities. Imports keep the change
help-facility-edit-telephone = The 10-digit telephone number; empty to remove it
help-facility-edit-address = The street address; empty to remove it
help-facility-edit-capabilities = All capabilities, such as "ct; dialysis (mon-fri 8:00-20:00)"
help-facility-edit-follow-catalogue = Let imports overwrite the earlier edits
help-facility-resize = Set a ward's number of beds. A large increase awaits an operator's confirmation
help-facility-regulate = Make a facility its state's regulation centre (CRUM)
help-facility-regulate-end = End that, release its cases and delete its shift notes

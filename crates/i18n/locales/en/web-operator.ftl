### Web UI: operator pages.

web-operator-holidays = Holidays
web-operator-public-holidays-ley = The public holidays of the Ley Federal del Trabajo, art. 74, are already included. Add the institution's own here.
web-operator-institution-own-holidays = The institution's own holidays
web-operator-days-whose-slots-already = Days whose slots are already open change when the schedules are recomputed, on each clinic's page or with this command. As written, it only shows the changes: remove its last option to apply them.
web-operator-date = Date
web-operator-name = Name
web-operator-source-contract-circular = Source: a contract or circular
web-operator-add-day = Add the day
web-operator-remove = Remove

web-operator-whole-country = The whole country
web-operator-overdue-referrals = Overdue referrals
web-operator-referred = Sent by
web-operator-all-beds = All beds
web-operator-free-beds-state = Free beds by state
web-operator-fewer-bed-ten-free = ⚠ fewer than one bed in ten is free · ▼ ▲ change since { $duration } ago
web-operator-institution = By institution
web-operator-hospitals-fullest-first = Hospitals, fullest first
web-operator-name-2 = Name
web-operator-free = Free
web-operator-beds = Beds
web-operator-late-reports = Late reports
web-operator-bookings-without-bed = Bookings without a bed
web-operator-system-taking-bookings = The system is taking bookings. Server { $leader } of { $members_count } leads it (revision { $revision }).
web-operator-server-not-responding = Server { $id } is not responding. Notify the system administrators.
web-operator-server-task-failed = { $count ->
    [one] On server { $node_id }, task { $task } failed { $count } time. Tell IT.
   *[other] On server { $node_id }, task { $task } failed { $count } times. Tell IT.
    }
web-operator-server-task-stalled = On server { $node_id }, task { $task } is stalled. Notify the system administrators.
web-operator-server-cannot-take = Server { $node_id } cannot take bookings: its last known data is shown. Notify the system administrators.

web-operator-add-service = Add a service
web-operator-facility-clues = The facility's CLUES
web-operator-five-letters-six-digits = Five letters and six digits, such as OCIMB000123.
web-operator-open = Open
web-operator-services = Services
web-operator-service-added = Service { $code } was added.
web-operator-new-ward = New ward
web-operator-beds-offered-once-ward = The ward's beds are offered once it reports how many are free.
web-operator-new-service-appointments = New service with appointments
web-operator-appointments-once-facility = The service offers appointments once the facility publishes its schedule.
web-operator-code-lower-case = Code: lower-case letters, digits, hyphens
web-operator-number-beds = Number of beds
web-operator-number-beds-enter = Number of beds: enter a number from 1 to { $beds_per_service_max }.
web-operator-area = Area
web-operator-age-group = Age group
web-operator-all = All
web-operator-isolation = With isolation
web-operator-ventilator = With a ventilator
web-operator-specialty = Specialty
# Yes/no field: whether the service's consultations are remote.
web-operator-remote = Remote
web-operator-add-ward = Add the ward
web-operator-add-service-2 = Add the service

web-operator-national = National occupancy
web-operator-occupancy = Occupancy
# A change in occupancy, in percentage points.
web-operator-points = { $change } pp
# Follows the change in occupancy over the last day.
web-operator-in-day = in 24 h
web-operator-of-beds = { $all ->
    [one] { $taken } of { $all } bed
   *[other] { $taken } of { $all } beds
    }
web-operator-free-beds = Free beds
web-operator-paediatric-beds = { $beds } paediatric
web-operator-ventilators = { $ventilators } with a ventilator
# Label of the number of referred patients who are being transferred.
web-operator-travelling = In transfer
web-operator-searching = { $searching } waiting
# Label of the number of beds in wards without a recent report.
web-operator-stale = Unreported
web-operator-stale-count = { $stale ->
    [one] { $stale } bed not reported
   *[other] { $stale } beds not reported
    }
web-operator-stale-hint = Counted as neither free nor taken
web-operator-last-day = Last 24 hours
web-operator-last-weeks = Last eight weeks
web-operator-now = now
web-operator-chart = Occupancy between { $least } and { $most } %; latest: { $last }
web-operator-no-history = There is not enough history yet.
web-operator-fullest-states = Fullest states
web-operator-all-states = See all ({ $near } near a limit)
web-operator-state = State
# Label of the occupancy forecast.
web-operator-in-three-days = In 3 days
web-operator-range-hint = 80 % chance of being in this range
web-operator-warning = Warning
# Tag on a state; $limit is an occupancy limit.
web-operator-near-limit = Near { $limit } %
# Tag on a state; $limit is an occupancy limit.
web-operator-reached-limit = Reached { $limit } %
web-operator-track-record = Warnings in the last eight weeks that a state was near an occupancy limit: { $warnings }. In { $right } of those cases, the state reached the limit within three days.
web-operator-by-area = By area
web-operator-export = Download figures (CSV)
web-operator-export-history = Download history (CSV)
web-operator-unacknowledged = Unacknowledged emergency patients
web-operator-arrives-in = Arrives in
web-operator-closed-hospitals = Closed hospitals
web-operator-hospital-closed = Closed
web-operator-suspensions = Closures and suspensions
web-operator-state-now = { $state }, now
web-operator-all-figures = Hospitals and figures
web-operator-free-count = { $count } free
web-operator-prescription-count = { $count ->
    [one] { $count } prescription
   *[other] { $count } prescriptions
    }
web-operator-taking-bookings = The system is taking bookings
web-operator-weeks-ago = −{ $weeks } wk
web-operator-referral = Referral { $id }
web-operator-next-step = Responsible for the next step: { $owner }
web-operator-close-service = Close { $code }
web-operator-reopen-service = Reopen { $code }
web-operator-service-is-closed = This service already exists and is closed. Reopen it from the list below.
web-operator-ward-exists = This ward already exists. Use another code, or ask the facility's manager to change its number of beds.
web-operator-service-closed = Service { $code } was closed.
web-operator-service-reopened = Service { $code } was reopened. The facility must report its beds or publish its schedule.

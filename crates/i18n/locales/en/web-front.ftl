### Web UI: the first page, the map and the nearest emergency rooms.

# The home page's slogan. The Spanish plays on the product's name: "there is room".
web-front-slogan = Room for you.
web-front-demo-phone = Open the demo phone
web-front-emergency = Emergency rooms near me
web-front-book = Book an appointment
# Followed by the emergency telephone number.
web-front-no-sign-in = Find an emergency room without signing in. If a life is at risk, call
web-front-now = Across the country now
# Follows a number on the home page.
web-front-free-beds = free beds
# Follows a number on the home page.
web-front-free-intensive = free in intensive care
# Follows a number on the home page.
web-front-clinics = clinics taking appointments
web-front-intensive-at = Intensive care occupancy: { $percent }
web-front-map = Occupancy by state
web-front-no-data = No data

web-front-what = What do you need to do?
web-front-citizen = Book, change or cancel your family’s appointments.
web-front-desk = Find the nearest suitable bed and reserve it.
web-front-ward = Accept transfers, report your beds and run the day's appointments.
web-front-nurse = Receive patients and report free beds.
web-front-ward-doctor = Read each case and accept transfers.
web-front-clinic-doctor = See today’s patients and order studies.
web-front-receptionist = Check patients in and book appointments.
web-front-pharmacist = Reserve and hand over medicines.
web-front-laboratory = Carry out studies and send the results.
web-front-administrator = Set up services and their hours.
web-front-director = See how long patients wait, week by week.
web-front-operator = See which states are short of beds.
web-front-auditor = Check who read each record, and why.

web-front-life-at-risk = If a life is at risk, do not wait.
web-front-call = Call { $number }
web-front-go-nearest = In a serious emergency go to the nearest open hospital, even if it is full or belongs to another institution.
web-front-closed = Out of service: { $closed }. The nearest open hospital is { $open }.
web-front-all-closed = Out of service: { $closed }. Call 911 to find out where to go.
web-front-no-rooms = No emergency rooms are registered yet.
web-front-distance = { $distance } in a straight line
web-front-free = { $free ->
    [one] { $free } free bed
   *[other] { $free } free beds
    }
web-front-full = No free beds
web-front-out-of-service = Out of service: go to another hospital
web-front-unreported = No recent report
web-front-see-map = See on the map
web-front-elsewhere = Search somewhere else
web-front-search = Find emergency rooms

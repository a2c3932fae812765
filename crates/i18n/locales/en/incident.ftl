incident-needs-reason = must say why the patients cannot be asked for consent, such as danger to life
incident-needs-bed = must specify a bed, without a position, radius or institutions
incident-no-inpatients = is required, because the hospital's last reports have no occupied bed; enter the patients by triage level
incident-joined = added to an incident
incident-column-number = incident
incident-column-title = description
incident-column-opened = opened
incident-column-patients = patients
incident-column-pending = yet to arrive
incident-column-wristband = wristband
incident-column-referral = referral
incident-column-triage = triage
incident-column-need = bed
incident-column-minutes = minutes to treatment
incident-column-identified = identified
incident-preview-only = This is a preview: nothing is booked.
incident-still-searching = { $count ->
    [one] { $count } patient still needs a bed
   *[other] { $count } patients still need a bed
    }
incident-unplaced = { $count ->
    [one] { $count } patient has no bed. Once they are added, the search continues.
   *[other] { $count } patients have no bed. Once they are added, the search continues.
    }
incident-uncounted = { $ward } has no bed report. Add its patients yourself.
incident-opened-notice = Follow the incident: cupo incident show { $id }
incident-stays-closed = An evacuation closes the building for 30 days, unless staff resume intake sooner. It takes no patients, and its appointments in that time must be rescheduled. Cancelling the transfers does not reopen it.
incident-help = Place many patients at once, or evacuate a hospital
incident-help-open = Open an incident with its first patients
incident-help-evacuate = Suspend a hospital's intake and place its inpatients, by default from its ward counts
incident-help-add = Add patients to an incident
incident-help-show = Show an incident's patients
incident-help-list = List the incidents, newest first
incident-help-identify = Record who a patient is
incident-help-cancel = Withdraw the referrals of the patients who have not departed
incident-help-number = The incident's number
incident-help-count = The number of patients at this triage level
incident-help-deceased = The number of casualties who were found dead; they get a wristband but no bed
incident-help-dry-run = Show the distribution and book nothing
incident-title = What happened (no personal data)
incident-site = Site: postcode, municipality or latitude,longitude
incident-reason = Why consent cannot be requested
incident-need = Bed, if not in the emergency department (for example, ICU)
incident-adults = Adults
incident-children = Children
incident-deceased = Dead
incident-black = Black
incident-pathway = Emergency pathway
incident-no-pathway = None
incident-decline-pathway = Do not activate a pathway
incident-pathway-suggested = The text of the bed suggests { $name }. Choose that pathway, or "Do not activate a pathway".
incident-help-age = The age group of these patients; without it, they get adults' beds
incident-all = Incidents
incident-none = There are no recent incidents.
incident-open = Open an incident
incident-evacuate = Evacuate the hospital
incident-evacuation-of = Evacuation: { $name }
incident-from-counts = Leave the numbers empty to use each ward's last count of occupied beds.
incident-counted = { $count ->
    [one] { $ward }: { $count } patient (counted: { $time })
   *[other] { $ward }: { $count } patients (counted: { $time })
    }
incident-add = Add patients
incident-added = Put on wristbands { $first } to { $last }.
incident-added-one = Put on wristband { $first }.
incident-bad-count = Enter whole numbers of patients that add up to between 1 and 999.
incident-preview = Preview the distribution
incident-assign = Add and assign
incident-confirm-evacuation = Close intake and evacuate
incident-progress = Yet to arrive: { $pending } of { $total }
incident-finished = No transfers pending
incident-call-hospital = No answer: call
incident-unconfirmed = Unacknowledged
incident-active = Active incidents
incident-opened-ago = Opened { $age } ago
incident-patient-count = { $count ->
    [one] { $count } patient
   *[other] { $count } patients
    }
incident-red-count = { $count } red
incident-orange-count = { $count } orange
incident-yellow-count = { $count } yellow
incident-green-count = { $count } green
incident-no-answer = No answer
incident-treated-within = Treated within { $time }
incident-arrives-at = Arrives: { $time }
incident-rows-shown = { $first } to { $last } of { $total }, most urgent first
incident-previous-rows = Previous
incident-next-rows = Next
incident-show-all = Show all
incident-no-match = No wristband has that number.
incident-send-here = Send here
incident-other-bed = Special bed (e.g. ICU)
incident-cancel-question = Cancel the pending transfers of “{ $title }”?
incident-cancel-effects = Patients who are still on site lose their beds. Those who have left keep theirs. It can be undone only one wristband at a time.
incident-partial = You see only the patients who are sent to your hospital.
incident-patients = Patients
incident-by-wristband = Patients by wristband
incident-hospitals = Hospitals
incident-hospital = Hospital
incident-triage = Triage
incident-total = Total
incident-on-site = On site
incident-in-transit = In transit
incident-received = Received
incident-ended = Closed
incident-no-bed = No bed yet
incident-wristband = Wristband
incident-find = Find wristband
incident-bad-wristband = write the whole wristband, such as 27-003
incident-no-such-wristband = wristband { $wristband } is not among the patients that you can see; check the number
incident-help-wristband = The patient's wristband, such as 27-003
incident-hospital-total = Patients for { $name } ({ $clues }): { $count }
incident-cancel = Cancel pending transfers
incident-cancel-confirm = Yes, release the beds of everyone still on site
incident-back = Back to the incident
incident-minutes = Minutes until arrival
incident-depart = Record departure
incident-depart-several = Record several departures
incident-depart-where = Which hospital are they going to?
incident-depart-who = Who is leaving?
incident-depart-checked = The ticked ones leave
incident-depart-all = All leave ({ $count })
incident-depart-none-checked = Tick at least one wristband, or press "All leave".
incident-none-ready = No patient with a bed is ready to leave.
incident-departed = { $count ->
    [one] { $count } departure was recorded.
   *[other] { $count } departures were recorded.
    }
incident-not-departed = No departure was recorded for { $wristbands }, whose transfer has just changed. Check the destination and tell the ambulance.
incident-retriage = Change the triage level
incident-redirect = Change the hospital
incident-close = End this transfer
incident-identify = Identify the patient
incident-identify-hint = Check the CURP against a document.
incident-identified = Patient identified
incident-identification-undone = identification undone
incident-wrong-identity = The CURP belongs to someone else
incident-undo-identification = Undo the identification
incident-undo-identification-effects = The patient keeps their wristband and their bed. If one of the two people has died, the death record of the other is undone.
incident-help-unidentify = Undo a wrong identification; the patient keeps their bed
incident-column-warning = warning
incident-changed-hospital = Destination changed
incident-repeated-referral = a referral is listed twice
incident-already-left = { $count ->
    [one] { $count } patient has already left, and keeps their bed. To divert them, call the incident's coordinator.
   *[other] { $count } patients have already left, and keep their beds. To divert them, call the incident's coordinator.
    }
incident-declined = { $count ->
    [one] Another bed is being sought for { $count } patient.
   *[other] Other beds are being sought for { $count } patients.
    }
incident-help-decline = Give back the beds of the patients whom a hospital cannot receive
incident-help-decline-referrals = Their referral numbers, most urgent first
incident-help-keep = How many of them it can receive
incident-help-no-suspend = Do not suspend its wards, so the search may choose them again

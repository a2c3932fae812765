### The FHIR interface. Names of resources, fields and parameters are not translated.

fhir-description = cupo: hospital beds, appointments and referrals
fhir-url-setting = a URL that ends in /fhir, such as https://citas.example.mx/fhir; fhir.publish_slots needs it
fhir-patient-not-identified = Unidentified patient

fhir-unknown-path = this path does not exist; GET /fhir/metadata lists the resources and operations
fhir-method-not-allowed = this path does not accept { $method }; use { $allowed }
fhir-not-found = there is no such { $resource }; check the ID, or search again
fhir-json-only = only JSON is served; accept application/fhir+json
fhir-content-type = the body has an unsupported Content-Type; send { $expected }
fhir-body-too-large = the body exceeds { $max } bytes; send only the fields that are needed
fhir-body-incomplete = the body did not arrive completely within { $seconds } seconds; send it again
fhir-body-not-json = the body is not valid JSON; fix the error at line { $line }, column { $column }
fhir-unknown-parameter = the parameter { $name } is not supported here; remove it, or use one of: { $supported }
fhir-too-many-values = { $field } has too many values; send at most { $max }
fhir-required = { $field } is missing; set it to { $expected }
fhir-invalid-value = { $field } is not valid; set it to { $expected }
fhir-exactly-one = exactly one of these is needed: { $fields }
fhir-not-combined = { $field } cannot be combined with { $other }; remove one of them
fhir-empty-period = { $field } is not after the start of the period; set a later end
fhir-modifier-extension = modifier extensions are not supported, and ignoring one could change the meaning; remove it
fhir-curp-in-url = a CURP is not accepted in a URL, because proxies log URLs; send { $field } in the body of a POST, such as POST _search
fhir-applied-not-read = the change was applied, but { $resource } could not be read afterwards; read it again, and do not repeat the change

fhir-other-patient = this appointment is not for that patient; cancel it if it is a hold, and name the patient in a new $find or $hold
fhir-cannot-move = an appointment cannot be moved to another slot; book the new slot, then cancel this appointment
fhir-comment-not-stored = the comment was not stored; give it to the facility directly
fhir-conflicts = the patient has other reservations that conflict with this one ({ $others }); cancel those that are not needed
fhir-triage-required = priority does not set the urgency; add the triage level to orderDetail, with the system { $system }

fhir-count-repeated = the code { $code } is in more than one group; send it once
fhir-count-unpaired = the group { $code } is missing; send occupied and unoccupied beds together
fhir-count-ambiguous = the group { $code } covers several wards ({ $wards }), and its beds cannot be divided among them; send one report for each ward, with the ward as subject
fhir-count-contradictory = the group { $code } contradicts the other groups; correct the counts
fhir-count-missing = no group matches a ward of the subject; send the groups 112579-8 and 112578-0, with a ward as subject
fhir-count-outdated = { $ward } has a newer count, from { $time }; count the beds again, and set period.start to the time of that count
fhir-count-rejected = the count of { $ward } was rejected ({ $recorded } of { $total } counts were recorded): { $problem }

fhir-publishing-disabled = this server does not publish its slots as files; search Slot instead, or ask the operator to set fhir.publish_slots
fhir-publishing-busy = the file cannot be built now; try again in { $seconds } seconds
fhir-study-needs-slots = { $field } must have two references to a Slot: first that of the study, of the kind in code, and then that of the consultation
fhir-documents-need-consent = documents of other institutions are not listed; record the patient's consent for the purpose records, and search again
fhir-differs-from-line = { $field } differs from MedicationRequest/{ $id }; correct it, or cancel that request and create another

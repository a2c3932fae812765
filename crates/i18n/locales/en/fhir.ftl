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

fhir-repeated-key = the body repeats a key at line { $line }, column { $column }; send each key once
fhir-unsupported-header = the header { $field } is not supported on this request; remove it. If-Match applies to updates, If-None-Exist to creates, and Idempotency-Key to any change
fhir-unsupported-element = { $field } cannot be applied here, and ignoring it could change the meaning; remove it if the request is still right without it
fhir-not-stored = these elements were not stored: { $fields }; give them to the facility directly if it needs them
fhir-contradictory = { $field } contradicts { $other }; correct one of them
fhir-conflicting-values = { $field } has values that exclude each other; send only the right one
fhir-cannot-change = { $field } differs from the stored resource, and this request cannot change it; check the ID, and read the resource again
fhir-in-future = { $field } is in the future; correct it, or send the request at that time
fhir-version-changed = the resource has changed since the version in If-Match, so nothing was applied; read it again, and send its new ETag
fhir-invalid-condition = If-None-Exist must be identifier=SYSTEM|VALUE, with one of the identifiers in the body; other conditions are not supported
fhir-identifier-used = a { $resource } was already created with this identifier, but it is for another patient, need or urgency, or cannot be returned, and nothing new was created; search for it, or use a new identifier for a new request
fhir-identifier-expired = ServiceRequest/{ $id } is open for the same patient and need, and its identifier is no longer known after a day; if this is another referral, send it with Idempotency-Key instead of If-None-Exist
fhir-too-many-attempts = requests with this identifier were rejected { $max } times within a day; correct the request, and send it with a new identifier
fhir-sort-too-large = _sort can order a search of at most { $max } records; narrow the search, or remove _sort
fhir-include-too-large = _include would add more than { $max } resources; lower _count
fhir-include-forbidden = some referenced resources are not included, because you may not read them
fhir-only-live = past and cancelled appointments are not listed, because the history is not available to this request

fhir-length-unavailable = the appointment must fill 1 to { $max } consecutive slots of one schedule and practitioner, and none match these times; search Slot, and use their start and end
fhir-cannot-resize = an appointment's length cannot be changed; keep it, or cancel the appointment and book another
fhir-other-patient = this appointment is not for that patient; cancel it if it is a hold, and name the patient in a new $find or $hold
fhir-cannot-move = a hold cannot be moved or lengthened; cancel it, and hold or book the new time
fhir-comment-not-stored = the comment was not stored; give it to the facility directly
fhir-conflicts = the patient has other reservations that conflict with this one ({ $others }); cancel those that are not needed
fhir-adult-assumed = the patient's age is unknown, so the bed is for an adult; for a child, withdraw the referral and request it with the bed-attribute paediatric
fhir-pathway-assumed = reasonCode suggests the pathway { $code }, so cupo assumed it; to answer, add that code or none to orderDetail, with the system pathway
fhir-onset-missing = the time of the diagnosis or the first symptom is missing, so the treatment limit runs from now; send it in the extension { $extension }
fhir-triage-required = priority does not set the urgency; add the triage level to orderDetail, with the system { $system }

fhir-count-repeated = the code { $code } is in more than one group; send it once
fhir-count-unpaired = the group { $code } is missing; send occupied and unoccupied beds together
fhir-count-ambiguous = the group { $code } covers several wards ({ $wards }), and its beds cannot be divided among them; send one report for each ward, with the ward as subject
fhir-count-contradictory = the group { $code } contradicts the other groups; correct the counts
fhir-count-missing = no group matches a ward of the subject; send the groups 112579-8 and 112578-0, with a ward as subject
fhir-count-partial = groups that match no open ward of the subject were not recorded
fhir-count-outdated = { $ward } has a newer count, from { $time }; count the beds again, and set period.start to the time of that count
fhir-count-rejected = the count of { $ward } was rejected ({ $recorded } of { $total } counts were recorded): { $problem }

fhir-publishing-disabled = this server does not publish its slots as files; search Slot instead, or ask the operator to set fhir.publish_slots
fhir-publishing-busy = the file cannot be built now; try again in { $seconds } seconds
fhir-order-needs-text = { $field } needs a text, or a coding with a display
fhir-study-needs-slots = { $field } must have two references to a Slot: first that of the study, of the kind in code, and then that of the consultation
fhir-documents-need-consent = documents of other institutions are not listed; record the patient's consent for the purpose records, and search again
fhir-differs-from-line = { $field } differs from MedicationRequest/{ $id }; correct it, or cancel that request and create another

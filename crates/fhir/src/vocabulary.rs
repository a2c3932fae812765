//! The FHIR names of the fields and options that the services' errors mention.

/// The options in the texts of error reasons.
const OPTIONS: [(&str, &str); 10] = [
    ("otro request_id u otra", "otra"),
    ("request_id or Idempotency-Key", "Idempotency-Key"),
    ("request_id o Idempotency-Key", "Idempotency-Key"),
    ("request_id", "Idempotency-Key"),
    ("ask_person", "ask-consent"),
    ("mark it as an additional one", "set the allow-conflict option"),
    ("indica que es adicional", "usa la opción allow-conflict"),
    ("counted_time", "period.start"),
    ("identify that patient", "identify that patient (x-cupo-person)"),
    ("identifica a ese paciente", "identifica a ese paciente (x-cupo-person)"),
];

/// Replaces the API's options in an error's text.
pub fn translate_options(text: &str) -> String {
    OPTIONS.iter().fold(text.to_owned(), |text, (option, name)| text.replace(option, name))
}

/// Returns the element or parameter from which a field of a service's request was filled.
pub fn element_for(resource_type: &str, field: &str) -> Option<&'static str> {
    let first = field.trim_start_matches("need.").split(['.', '[']).next()?;
    Some(match (resource_type, first) {
        (_, "page_token") => "_page",
        (_, "name" | "parent") => "id",
        (_, "near" | "radius_metres") => "near",
        (_, "institutions") => "organization",
        (_, "origin") => "requester",
        (_, "asked") => "performer",
        (_, "legs" | "candidates") => "slot",
        (_, "study_place" | "visit_place") => "supportingInfo",
        (_, "facility_times") => "location",
        (_, "bed" | "triage") => "orderDetail",
        (_, "onset_time") => "extension",
        (_, "refusal") => "statusReason",
        (_, "folio") => "groupIdentifier",
        (_, "clave") => "medicationCodeableConcept",
        (_, "last_date") => "dispenseRequest.validityPeriod.end",
        (_, "pharmacies") => "dispenseRequest.performer",
        (_, "pickup_code" | "sha256") | ("Patient", "person") => "identifier",
        (_, "collector") => "receiver",
        ("Appointment" | "Consent" | "AuditEvent", "person") => "patient",
        (_, "person") => "subject",
        ("Appointment", "outpatient" | "teleconsultation") => "end",
        (_, "outpatient" | "teleconsultation") => "occurrencePeriod",
        ("MedicationRequest", "packs") => "dispenseRequest.quantity",
        ("MedicationRequest", "facility") => "requester",
        ("MedicationDispense", "packs") => "quantity",
        ("MedicationDispense", "facility") => "performer",
        ("DocumentReference", "facility") => "custodian",
        ("DocumentReference", "date") => "content.attachment.creation",
        _ => return None,
    })
}

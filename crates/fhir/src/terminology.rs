//! Identifier systems, code systems and references.

use crate::error::{Error, Result};
use crate::ids;
use api::names::NameField;
use api::v1::{self, service_kind::Kind};
use api_columns::Cell;
use api_columns::tables::{labels, pathways};
use i18n::{Language, t};
use serde_json::{Value, json};

/// The identifier system of the CURP (GIIS-A001).
pub const CURP_SYSTEM: &str = "urn:oid:2.16.840.1.113883.4.629";

/// The identifier system of the CLUES (GIIS-A001).
pub const CLUES_SYSTEM: &str = "urn:oid:2.16.840.1.113883.4.631";

/// The LOINC code system.
pub const LOINC: &str = "http://loinc.org";

/// The highest number of a value in the enums that clients can name by code.
const ENUM_NUMBER_MAX: i32 = 127;

/// Returns the URL of one of cupo's code systems.
pub fn system(name: &str) -> String {
    format!("https://cupo.mx/fhir/CodeSystem/{name}")
}

/// Returns the URL of one of cupo's identifier systems.
pub fn identifier_system(name: &str) -> String {
    format!("https://cupo.mx/fhir/sid/{name}")
}

/// Returns the value of a resource's identifier in one of cupo's identifier systems.
pub fn identifier_in<'a>(resource: &'a Value, name: &str) -> Option<&'a str> {
    let system = identifier_system(name);
    items(&resource["identifier"]).iter().find(|it| it["system"] == system)?["value"].as_str()
}

/// Returns a CodeableConcept with one code of one of HL7's code systems.
pub fn hl7_concept(system: &str, code: &str) -> Value {
    let system = format!("http://terminology.hl7.org/CodeSystem/{system}");
    json!({ "coding": [{ "system": system, "code": code }] })
}

/// Returns a CodeableConcept with one code of one of cupo's code systems.
pub fn concept(system_name: &str, code: &str) -> Value {
    json!({ "coding": [{ "system": system(system_name), "code": code }] })
}

/// An enum of the API as a code system, with the codes that the CLI uses.
#[derive(Clone, Copy)]
pub struct CodeSystem {
    /// The last segment of its URL.
    pub name: &'static str,
    label: fn(i32) -> Cell,
}

/// Medical specialties.
pub const SPECIALTY: CodeSystem = CodeSystem { name: "specialty", label: labels::specialty };
/// The care areas of beds.
pub const BED_AREA: CodeSystem = CodeSystem { name: "bed-area", label: labels::area };
/// Triage levels.
pub const TRIAGE: CodeSystem = CodeSystem { name: "triage", label: labels::triage };
/// Emergency pathways.
pub const PATHWAY: CodeSystem = CodeSystem { name: "pathway", label: pathways::pathway };
/// The options of a pathway.
pub const TREATMENT: CodeSystem = CodeSystem { name: "treatment", label: pathways::tier };
/// Sexes, for single-sex wards.
pub const SEX: CodeSystem = CodeSystem { name: "sex", label: labels::sex };
/// Levels of care.
pub const CARE_LEVEL: CodeSystem = CodeSystem { name: "care-level", label: labels::level };
/// Purposes of use.
pub const PURPOSE: CodeSystem = CodeSystem { name: "purpose", label: labels::purpose };
/// Kinds of legal basis.
pub const LEGAL_BASIS: CodeSystem = CodeSystem { name: "legal-basis", label: labels::basis_kind };
/// Stages of a referral.
pub const STAGE: CodeSystem = CodeSystem { name: "referral-stage", label: labels::referral_stage };
/// Answers to an offer.
pub const ANSWER: CodeSystem = CodeSystem { name: "offer-answer", label: labels::offer_answer };
/// Reasons for declining an offer.
pub const REFUSAL: CodeSystem = CodeSystem { name: "offer-refusal", label: labels::offer_refusal };
/// Statuses of a hold or booking.
pub const BOOKING_STATUS: CodeSystem =
    CodeSystem { name: "booking-status", label: labels::commitment_status };
/// Statuses of a study.
pub const STUDY_STATUS: CodeSystem =
    CodeSystem { name: "study-status", label: labels::study_status };
/// Statuses of a prescription line.
pub const LINE_STATUS: CodeSystem = CodeSystem { name: "line-status", label: labels::line_status };
/// Kinds of document.
pub const DOCUMENT_KIND: CodeSystem =
    CodeSystem { name: "document-kind", label: labels::document_kind };

impl CodeSystem {
    /// Returns the code system's URL.
    pub fn url(self) -> String {
        system(self.name)
    }

    /// Returns the Coding of an enum value; null if the value is unspecified.
    pub fn coding(self, number: i32, language: Language) -> Value {
        match (self.label)(number) {
            Cell::Label { code, names } if number != 0 => {
                let display = names.into_language(language);
                json!({ "system": self.url(), "code": code, "display": display })
            }
            _ => Value::Null,
        }
    }

    /// Returns the CodeableConcept of an enum value.
    pub fn concept(self, number: i32, language: Language) -> Value {
        json!({ "coding": [self.coding(number, language)] })
    }

    /// Parses a token, `code` or `system|code`. The error lists the codes.
    pub fn parse(self, field: &str, token: &str) -> Result<i32> {
        let wanted = token_code(token, &self.url());
        let found = self.codes().find(|(_, code)| Some(*code) == wanted);
        found.map(|(number, _)| number).ok_or_else(|| Error::invalid(field, &self.expected()))
    }

    /// Describes the valid tokens.
    pub fn expected(self) -> String {
        let codes: Vec<&str> = self.codes().map(|(_, code)| code).collect();
        format!("{} ({})", codes.join(" | "), self.url())
    }

    fn codes(self) -> impl Iterator<Item = (i32, &'static str)> {
        (1..=ENUM_NUMBER_MAX).filter_map(move |number| match (self.label)(number) {
            Cell::Label { code, .. } => Some((number, code)),
            _ => None,
        })
    }
}

/// Returns the code of a token, unless the token names another system.
pub fn token_code<'a>(token: &'a str, system: &str) -> Option<&'a str> {
    match token.split_once('|') {
        Some((named, code)) => (named == system).then_some(code),
        None => Some(token),
    }
}

/// Returns the code of the concept's first coding in this system.
pub fn code_in<'a>(concept: &'a Value, system: &str) -> Option<&'a str> {
    items(&concept["coding"]).iter().find(|coding| coding["system"] == system)?["code"].as_str()
}

/// Returns the items of a JSON array; none for another value.
pub fn items(list: &Value) -> &[Value] {
    list.as_array().map_or(&[], Vec::as_slice)
}

/// Returns the values at a dotted path, through any lists.
pub fn values_at<'a>(resource: &'a Value, path: &str) -> Vec<&'a Value> {
    path.split('.').fold(vec![resource], |parents, name| {
        let children = parents.into_iter().flat_map(|parent| match &parent[name] {
            Value::Array(items) => items.as_slice(),
            value => std::slice::from_ref(value),
        });
        children.filter(|value| !value.is_null()).collect()
    })
}

/// Returns a resource's `Type/id`.
pub fn relative_url(resource: &Value) -> String {
    ["resourceType", "id"].map(|key| resource[key].as_str().unwrap_or_default()).join("/")
}

/// The name of the code system for `bed`, `outpatient` and `teleconsultation`.
pub const SERVICE_KIND: &str = "service-kind";

/// The name of the code system for the attributes of a bed.
pub const BED_ATTRIBUTE: &str = "bed-attribute";

/// The name of the code system for the capabilities of a facility.
pub const CAPABILITY: &str = "capability";

/// Returns the CodeableConcept that distinguishes beds, visits and teleconsultations.
pub fn kind_concept(kind: Option<Kind>, language: Language) -> Value {
    let (code, name) = match kind {
        Some(Kind::Bed(_)) => ("bed", t!("output-bed")),
        Some(Kind::Outpatient(_)) => ("outpatient", t!("output-outpatient-visit")),
        Some(Kind::Teleconsultation(_)) => ("teleconsultation", t!("output-teleconsultation")),
        None => return Value::Null,
    };
    let mut concept = concept(SERVICE_KIND, code);
    concept["text"] = name.into_language(language).into();
    concept
}

/// Returns the CodeableConcept of a service's specialty; null for beds.
pub fn specialty_concept(kind: Option<Kind>, language: Language) -> Value {
    match kind {
        Some(Kind::Outpatient(number) | Kind::Teleconsultation(number)) => {
            SPECIALTY.concept(number, language)
        }
        _ => Value::Null,
    }
}

/// Returns a CodeableConcept for each attribute of a bed.
pub fn bed_attributes(bed: &v1::BedType) -> Vec<Value> {
    let attributes = [
        ("adult", bed.age_group() == v1::AgeGroup::Adult),
        ("paediatric", bed.age_group() == v1::AgeGroup::Paediatric),
        ("isolation", bed.isolation),
        ("ventilator", bed.ventilator),
    ];
    let present = attributes.into_iter().filter(|(_, is_present)| *is_present);
    present.map(|(code, _)| concept(BED_ATTRIBUTE, code)).collect()
}

/// Returns a Reference; null if the ID is empty.
pub fn reference(resource: &str, id: impl std::fmt::Display) -> Value {
    match id.to_string() {
        id if id.is_empty() => Value::Null,
        id => json!({ "reference": format!("{resource}/{id}") }),
    }
}

/// Returns a Reference to a facility's Organization; null for none.
pub fn organization(facility: Option<&v1::FacilitySummary>) -> Value {
    reference("Organization", facility.map_or("", |it| it.name.clues()))
}

/// Returns a Reference to a patient; null for an anonymous one.
pub fn patient_reference(person: &[u8]) -> Value {
    ids::person_id(person).map_or(Value::Null, |id| reference("Patient", id))
}

/// Returns a Reference as a search value: its URL, or else its identifier as `system|value`.
pub fn reference_text(reference: &Value) -> Option<String> {
    let identifier = &reference["identifier"];
    let token =
        || Some(format!("{}|{}", identifier["system"].as_str()?, identifier["value"].as_str()?));
    reference["reference"].as_str().map(str::to_owned).or_else(token)
}

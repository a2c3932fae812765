//! Patient, and the ways in which a request names one. The resource has only the person ID: no
//! name, and no CURP, which the cluster does not store.

use crate::context::{Context, new_request_id};
use crate::error::{Error, Result};
use crate::ids;
use crate::parameters::Parameter;
use crate::reply::Page;
use crate::terminology::{CURP_SYSTEM, items, reference, reference_text, token_code};
use api::v1::{self, person_reference};
use i18n::t;
use serde_json::{Value, json};
use uuid::Uuid;

/// The search parameters.
pub const SEARCH: &[Parameter] = &[Parameter::curp("identifier")];

/// The parameter that selects another resource by its patient's ID.
pub const BY_ID: Parameter = Parameter::new("patient", "reference");

/// The parameter that selects another resource by its patient's CURP.
pub const BY_CURP: Parameter = Parameter::curp("patient.identifier");

/// A patient as a request names them.
#[derive(Clone, PartialEq, Eq)]
pub enum Patient {
    /// By person ID.
    Id(Uuid),
    /// By CURP.
    Curp(String),
}

impl Patient {
    /// Parses a reference in search syntax: `Patient/ID`, or the CURP's system and value.
    pub fn parse(context: &Context, field: &str, text: &str) -> Result<Self> {
        let parsed = match text.split_once('|') {
            Some((CURP_SYSTEM, curp)) => Some(Self::Curp(curp.to_owned())),
            Some(_) => None,
            None => context.referenced_id("Patient", text).and_then(parse_id).map(Self::Id),
        };
        parsed.ok_or_else(|| Error::invalid(field, &format!("Patient/UUID | {CURP_SYSTEM}|CURP")))
    }

    /// Parses a Reference.
    pub fn from_reference(context: &Context, field: &str, reference: &Value) -> Result<Self> {
        Self::parse(context, field, &reference_text(reference).unwrap_or_default())
    }

    /// Returns the patient that an operation's parameters name.
    pub fn from_operation(context: &Context) -> Result<Option<Self>> {
        let field = "patient-reference";
        let other = "patient-resource";
        match (context.parameters.get(field), context.parameters.resource(other, "Patient")?) {
            (None, None) => Ok(None),
            (Some(text), None) => Self::parse(context, field, text).map(Some),
            (None, Some(resource)) => Self::from_resource(resource).map(Some),
            (Some(_), Some(_)) => {
                Err(Error::bad_request(field, t!("fhir-not-combined", field, other)))
            }
        }
    }

    /// Reads a Patient's CURP. Its ID may be the client's own, so it is not used.
    fn from_resource(resource: &Value) -> Result<Self> {
        let modifiers = [
            ("Patient.active", resource["active"] == false),
            ("Patient.deceasedBoolean", resource["deceasedBoolean"] == true),
            ("Patient.deceasedDateTime", !resource["deceasedDateTime"].is_null()),
            ("Patient.link", items(&resource["link"]).iter().any(|it| it["type"] == "replaced-by")),
        ];
        if let Some((field, _)) = modifiers.into_iter().find(|(_, is_set)| *is_set) {
            return Err(Error::unsupported(field));
        }
        let identifier =
            items(&resource["identifier"]).iter().find(|it| it["system"] == CURP_SYSTEM);
        let curp = identifier.and_then(|identifier| identifier["value"].as_str());
        let missing = || Error::required("Patient.identifier", &format!("{CURP_SYSTEM}|CURP"));
        curp.map(|curp| Self::Curp(curp.to_owned())).ok_or_else(missing)
    }

    /// Returns the patient as the services take them.
    pub fn message(&self) -> Option<v1::PersonReference> {
        let person = Some(match self {
            Self::Id(id) => person_reference::Person::Number(ids::person_bytes(Some(*id))),
            Self::Curp(curp) => person_reference::Person::Curp(curp.clone()),
        });
        Some(v1::PersonReference { person, ..Default::default() })
    }

    /// Returns the person ID. Looking up a CURP is an audited read of the person's record.
    pub async fn look_up(&self, context: &Context) -> Result<Uuid> {
        match self {
            Self::Id(id) => Ok(*id),
            Self::Curp(_) => person_id(&self.fetch(context).await?.number),
        }
    }

    /// Returns the person ID for a booking or referral. Staff register an unknown CURP, as at the
    /// counter; a citizen can only look up their own.
    pub async fn register(&self, context: &Context) -> Result<Uuid> {
        person_id(&self.registration(context).await?.number)
    }

    /// As [`Self::register`], with the age and sex of a CURP that staff gave.
    pub async fn registration(&self, context: &Context) -> Result<v1::PersonResponse> {
        let is_citizen = |author: v1::Author| author.role() == v1::Role::Citizen;
        if matches!(self, Self::Id(_)) || context.admit().await?.author.is_some_and(is_citizen) {
            let number = ids::person_bytes(Some(self.look_up(context).await?));
            return Ok(v1::PersonResponse { number, ..Default::default() });
        }

        let person = self.message();
        let request_id = new_request_id();
        let registered =
            rpc!(context, People.register_person(RegisterPersonRequest { person, request_id }))?;
        Ok(registered)
    }

    async fn fetch(&self, context: &Context) -> Result<v1::Person> {
        let response =
            rpc!(context, People.get_person(GetPersonRequest { person: self.message() }))?;
        Ok(response.person.unwrap_or_default())
    }
}

fn parse_id(text: &str) -> Option<Uuid> {
    Uuid::try_parse(text).ok()
}

fn person_id(bytes: &[u8]) -> Result<Uuid> {
    ids::person_id(bytes).ok_or_else(|| Error::not_found("Patient"))
}

/// Returns the patient in the search parameter `name`.
fn from_search(context: &Context, name: &str) -> Result<Patient> {
    let text = context.parameters.get(name).unwrap_or_default();
    if !name.ends_with("identifier") {
        let id = context.referenced_id("Patient", text).and_then(parse_id);
        return id.map(Patient::Id).ok_or_else(|| Error::invalid(name, "Patient/UUID"));
    }
    let curp = token_code(text, CURP_SYSTEM).map(|curp| Patient::Curp(curp.to_owned()));
    curp.ok_or_else(|| Error::invalid(name, &format!("{CURP_SYSTEM}|CURP")))
}

/// Returns the ID of the patient in the search parameter `name`.
pub async fn searched(context: &Context, name: &str) -> Result<Uuid> {
    from_search(context, name)?.look_up(context).await
}

/// Reads a patient.
pub async fn read(context: &Context) -> Result<Value> {
    let person = Patient::Id(context.parse_id(parse_id)?).fetch(context).await?;
    Ok(resource(&person))
}

/// Finds a patient by CURP.
pub async fn search(context: &Context) -> Result<Page> {
    let name = context.parameters.exactly_one(&["identifier", "_id"])?;
    let person = from_search(context, name)?.fetch(context).await?;
    let patient = ids::person_id(&person.number).map(|id| ("_id", id));
    Ok(Page { patient, ..Page::new([resource(&person)], String::new()) })
}

/// Returns the person ID of the body's `subject`, and registers an unknown CURP.
pub async fn subject(context: &Context) -> Result<Uuid> {
    named_subject(context)?.register(context).await
}

/// Parses the body's `subject`.
pub fn named_subject(context: &Context) -> Result<Patient> {
    let field = format!("{}.subject", context.resource_type);
    Patient::from_reference(context, &field, &context.body["subject"])
}

/// Returns whether the body's `subject` is this resource's.
pub async fn is_subject_of(context: &Context, resource: &Value) -> Result<bool> {
    Ok(resource["subject"] == reference("Patient", subject(context).await?))
}

/// Returns the resource that `If-None-Exist` found, unless it is another patient's. A success would
/// then tell the client that its own patient's order exists.
pub async fn if_same_subject(context: &Context, existing: Value) -> Result<Option<Value>> {
    if is_subject_of(context, &existing).await? {
        return Ok(Some(existing));
    }
    Err(Error::identifier_used(context.resource_type))
}

fn resource(person: &v1::Person) -> Value {
    json!({
        "resourceType": "Patient",
        "id": ids::person_id(&person.number).map(|id| id.to_string()),
        "active": !matches!(person.standing(), v1::Standing::Merged | v1::Standing::Erased),
    })
}

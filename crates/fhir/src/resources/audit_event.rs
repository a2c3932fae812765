//! AuditEvent: an access or decision from the journal. The services find events only by subject,
//! so there is no `read`.

use super::patient;
use crate::context::Context;
use crate::error::{Error, Result};
use crate::parameters::Parameter;
use crate::reply::Page;
use crate::terminology::{LEGAL_BASIS, PURPOSE, patient_reference, reference, system, token_code};
use crate::{ids, time};
use api::convert::request::{author_message, author_text};
use api::names::NameField;
use api::v1::event::Happening;
use api::v1::search_events_request::Of;
use api::v1::{self, person_change};
use i18n::Language;
use ledger::model::Author;
use prost::Message;
use serde_json::{Value, json};
use sha2::{Digest, Sha256};

/// The search parameters.
pub const SEARCH: &[Parameter] = &[
    patient::BY_ID,
    patient::BY_CURP,
    Parameter::new("agent.identifier", "token"),
    Parameter::new("site", "token"),
];

/// The identifier system of logins, such as `desk:17`.
const LOGIN_SYSTEM: &str = "https://cupo.mx/fhir/sid/login";

/// Searches the events about a patient, by a staff login or at a facility, newest first.
pub async fn search(context: &Context) -> Result<Page> {
    let (page_size, page_token) = context.parameters.page()?;
    let page = |events: Vec<v1::Event>, next| {
        Page::new(events.iter().map(|event| resource(event, context.language())), next)
    };
    let names = ["patient", "patient.identifier", "agent.identifier", "site"];
    let of = Some(match context.parameters.exactly_one(&names)? {
        "site" => Of::Facility(context.facility_parameter("site", "Location")?),
        by @ "agent.identifier" => {
            let login = context
                .parameters
                .get(by)
                .and_then(|it| token_code(it, LOGIN_SYSTEM))
                .and_then(Author::parse)
                .ok_or_else(|| Error::invalid(by, "desk:17"))?;
            Of::Staff(author_message(login))
        }
        by => {
            let id = patient::searched(context, by).await?;
            let person = ids::person_bytes(Some(id));
            let seen =
                rpc!(context, Audit.who_saw(WhoSawRequest { person, page_size, page_token }))?;
            return Ok(page(seen.events, seen.next_page_token).about(id));
        }
    });
    let found =
        rpc!(context, Audit.search_events(SearchEventsRequest { of, page_size, page_token }))?;
    Ok(page(found.events, found.next_page_token))
}

/// Returns an event's code, such as `person-disclosed`, and the person whom it concerns.
fn describe(event: &v1::Event) -> (String, &[u8]) {
    let (subject, kind, person): (_, _, &[u8]) = match &event.happening {
        Some(Happening::Person(it)) => ("person", it.kind().as_str_name(), &it.person),
        Some(Happening::Commitment(it)) => ("booking", it.kind().as_str_name(), &it.person),
        Some(Happening::Referral(it)) => ("referral", it.kind().as_str_name(), &it.person),
        Some(Happening::Care(it)) => ("care", it.kind().as_str_name(), &it.person),
        Some(Happening::Agenda(it)) => ("agenda", it.kind().as_str_name(), &it.person),
        Some(Happening::Capacity(it)) => ("capacity", it.kind().as_str_name(), &[]),
        Some(Happening::Catalogue(it)) => ("catalogue", it.kind().as_str_name(), &[]),
        Some(Happening::Cluster(it)) => ("cluster", it.kind().as_str_name(), &[]),
        None => ("cluster", "UNSPECIFIED", &[]),
    };
    let kind = kind.rsplit("KIND_").next().unwrap_or(kind).to_ascii_lowercase().replace('_', "-");
    (format!("{subject}-{}", kind.trim_start_matches("person-")), person)
}

fn resource(event: &v1::Event, language: Language) -> Value {
    let (code, person) = describe(event);
    let (change, basis) = match &event.happening {
        Some(Happening::Person(change)) => (Some(change), change.basis),
        Some(Happening::Commitment(change)) => (None, change.basis),
        Some(Happening::Referral(change)) => (None, change.basis),
        Some(Happening::Care(change)) => (None, change.basis),
        _ => (None, None),
    };
    let kind = change.map(v1::PersonChange::kind);
    let purposes = change
        .iter()
        .flat_map(|change| &change.purposes)
        .map(|purpose| PURPOSE.concept(*purpose, language));
    let basis = basis.map(|basis| LEGAL_BASIS.concept(basis.kind, language));
    let who = match &event.author {
        Some(author) => {
            json!({ "identifier": { "system": LOGIN_SYSTEM, "value": author_text(author) } })
        }
        None => json!({ "display": "cupo" }),
    };
    // One command can cause several events, so the revision alone is not unique.
    let hash = hex::encode(&Sha256::digest(event.encode_to_vec())[..6]);
    // DICOM's codes for "Application Activity" and "Patient Record".
    let dicom_type = if person.is_empty() { "110100" } else { "110110" };
    json!({
        "resourceType": "AuditEvent",
        "id": format!("{}-{hash}", event.revision),
        "type": { "system": "http://dicom.nema.org/resources/ontology/DCM", "code": dicom_type },
        "subtype": [{ "system": system("event"), "code": code }],
        "action": if kind == Some(person_change::Kind::Disclosed) { "R" } else { "E" },
        "recorded": time::instant(event.time, &event.time_zone),
        "outcome": if kind == Some(person_change::Kind::Denied) { "4" } else { "0" },
        "purposeOfEvent": purposes.chain(basis).collect::<Vec<_>>(),
        "agent": [{
            "who": who,
            "requestor": event.author.is_some(),
            "location": reference("Location", event.author_facility.clues()),
        }],
        "source": { "site": event.facility.clues(), "observer": { "display": "cupo" } },
        "entity": [{ "what": patient_reference(person) }],
    })
}

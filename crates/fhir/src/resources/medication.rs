//! MedicationRequest and MedicationDispense: a prescription line that a pharmacy could not supply,
//! and each handover of its packs.

use super::patient::{self, Patient};
use super::references::agrees;
use super::update;
use crate::context::{Context, linearizable};
use crate::elements::{Elements, Form};
use crate::error::{Error, Result};
use crate::parameters::Parameter;
use crate::reply::Page;
use crate::terminology::{
    LINE_STATUS, code_in, identifier_in, identifier_system, items, organization, patient_reference,
    reference, reference_text, system, values_at,
};
use crate::{ids, time, version};
use api::names::{Name, NameField};
use api::v1::{self, LineStatus as Status};
use calendar::Zone;
use i18n::t;
use ledger::limits::REQUEST_SKEW_SECONDS_MAX;
use ledger::model::Clave;
use serde_json::{Value, json};

/// The search parameters of both resources. `organization` is a facility that entered the lines or
/// supplies them.
pub const SEARCH: &[Parameter] =
    &[patient::BY_ID, patient::BY_CURP, Parameter::new("organization", "reference")];

/// The name of the code system of the national catalogue's keys.
const CLAVE: &str = "clave";

/// The extension that gives a line's status.
const STATUS_EXTENSION: &str = "https://cupo.mx/fhir/StructureDefinition/line-status";

const VALID_FROM: &str = "dispenseRequest.validityPeriod.start";

/// The elements of a line. It is supplied once, and never with another medicine.
const REQUEST: Elements = Elements {
    read: &[
        ("status", Form::Text),
        ("intent", Form::OneOf(&["order"])),
        ("doNotPerform", Form::OneOf(&["false"])),
        ("priority", Form::OneOf(&["routine"])),
        ("identifier", Form::List),
        ("medicationCodeableConcept", Form::Object),
        ("subject", Form::Object),
        ("requester", Form::Object),
        ("groupIdentifier", Form::Object),
        ("dispenseRequest", Form::Object),
        ("dispenseRequest.performer", Form::Object),
        ("dispenseRequest.numberOfRepeatsAllowed", Form::OneOf(&["0"])),
        ("dispenseRequest.validityPeriod", Form::Object),
        ("dispenseRequest.validityPeriod.start", Form::Text),
        ("dispenseRequest.validityPeriod.end", Form::Text),
        ("dispenseRequest.quantity", Form::Object),
        ("dispenseRequest.quantity.value", Form::Positive),
        ("dispenseRequest.quantity.unit", Form::Text),
        ("dispenseRequest.quantity.system", Form::OneOf(&["http://unitsofmeasure.org"])),
        ("dispenseRequest.quantity.code", Form::Text),
    ],
    descriptive: "contained category encounter supportingInformation authoredOn recorder \
        reasonCode reasonReference basedOn courseOfTherapyType insurance note \
        dosageInstruction substitution eventHistory \
        dispenseRequest.expectedSupplyDuration",
};

/// The elements of a line that a reservation cannot change, besides its medicine and quantity.
const TERMS: &[&str] =
    &["requester", "groupIdentifier.value", "dispenseRequest.validityPeriod.end"];

/// The elements of a handover.
const DISPENSE: Elements = Elements {
    read: &[
        ("status", Form::Text),
        ("identifier", Form::List),
        ("medicationCodeableConcept", Form::Object),
        ("subject", Form::Object),
        ("authorizingPrescription", Form::Single),
        ("performer", Form::Single),
        ("receiver", Form::Single),
        ("substitution", Form::Object),
        ("substitution.wasSubstituted", Form::OneOf(&["false"])),
        ("quantity", Form::Object),
        ("quantity.value", Form::Positive),
        ("quantity.unit", Form::Text),
        ("quantity.system", Form::OneOf(&["http://unitsofmeasure.org"])),
        ("quantity.code", Form::Text),
    ],
    descriptive: "contained category context supportingInformation location type daysSupply \
        whenPrepared whenHandedOver note dosageInstruction eventHistory",
};

async fn fetch(context: &Context, id: u64) -> Result<v1::Line> {
    let name = Name::Line(id).to_string();
    let consistency = linearizable();
    let response = rpc!(context, Medicines.get_line(GetLineRequest { name, consistency }))?;
    Ok(response.line.unwrap_or_default())
}

/// Reads a line.
pub async fn read_request(context: &Context) -> Result<Value> {
    Ok(request(context, &fetch(context, context.parse_id(ids::number)?).await?))
}

/// Reads a handover.
pub async fn read_dispense(context: &Context) -> Result<Value> {
    let line = fetch(context, context.parse_id(|id| ids::number(id.split_once('-')?.0))?).await?;
    let found = dispenses(&line).into_iter().find(|it| it["id"] == context.id);
    found.ok_or_else(|| Error::not_found("MedicationDispense"))
}

/// Searches lines or their handovers. Both are paged by line.
pub async fn search(context: &Context) -> Result<Page> {
    let by = context.parameters.exactly_one(&["patient", "patient.identifier", "organization"])?;
    let (page_size, page_token) = context.parameters.page()?;
    let facility = context.facility_parameter("organization", "Organization")?;
    let id = if facility.is_empty() { Some(patient::searched(context, by).await?) } else { None };
    let person = id.and_then(|id| Patient::Id(id).message());
    let consistency = linearizable();
    let page = rpc!(
        context,
        Medicines.list_lines(ListLinesRequest {
            person,
            facility,
            page_size,
            page_token,
            consistency
        })
    )?;
    let resources = page.lines.iter().flat_map(|line| match context.resource_type {
        "MedicationRequest" => vec![request(context, line)],
        _ => dispenses(line),
    });
    Ok(id.into_iter().fold(Page::new(resources, page.next_page_token), Page::about))
}

/// Enters a line. It then waits for stock, or for an update that names a pharmacy.
pub async fn create_request(context: &Context) -> Result<Value> {
    context.require_values(&[("status", "active"), ("intent", "order")])?;
    REQUEST.check(context, &context.body)?;
    let body = &context.body;
    let order = &context.body["dispenseRequest"];
    let clave = code_in(&body["medicationCodeableConcept"], &system(CLAVE));
    let no_clave =
        || Error::required("MedicationRequest.medicationCodeableConcept", &system(CLAVE));
    let folio = body["groupIdentifier"]["value"].as_str();
    let no_folio = || Error::required("MedicationRequest.groupIdentifier.value", "string");
    let clave = clave.ok_or_else(no_clave)?.into();
    let folio = folio.ok_or_else(no_folio)?.into();
    let packs = parse_packs("MedicationRequest.dispenseRequest.quantity", &order["quantity"])?;
    let facility =
        context.referenced_organization("MedicationRequest.requester", &body["requester"])?;
    // Reserving is a second change, which could fail after the line was entered.
    if !order["performer"].is_null() {
        return Err(Error::unsupported("MedicationRequest.dispenseRequest.performer"));
    }
    let zone = time::zone(&context.facility(&facility).await?.time_zone);
    check_not_future(context, VALID_FROM, zone)?;
    let field = "MedicationRequest.dispenseRequest.validityPeriod.end";
    let last_day =
        order["validityPeriod"]["end"].as_str().map(|it| time::last_day(field, it, zone));
    let last_date = last_day.transpose()?.unwrap_or_default();
    let response = rpc!(
        context,
        Medicines.enter_line(EnterLineRequest {
            person: Patient::Id(patient::subject(context).await?).message(),
            facility,
            folio,
            clave,
            packs,
            last_date,
            request_id: context.request_id().await?,
        })
    )?;
    Ok(request(context, &response.line.unwrap_or_default()))
}

/// Returns the line that an earlier create entered.
pub async fn find_request(context: &Context, id: u64) -> Result<Option<Value>> {
    let line = fetch(context, id).await?;
    // The lines of one prescription may share an identifier by mistake.
    if names_other_medicine(&context.body, &line) {
        return Err(Error::identifier_used("MedicationRequest"));
    }
    patient::if_same_subject(context, request(context, &line)).await
}

/// Cancels a line, or reserves its packs at the pharmacy in `dispenseRequest.performer`.
pub async fn update_request(context: &Context) -> Result<Value> {
    let id = context.parse_id(ids::number)?;
    let line = fetch(context, id).await?;
    version::check_if_match(&context.headers, &request(context, &line))?;
    check_matches_line(context, &line).await?;
    let name = Name::Line(id).to_string();
    let request_id = context.request_id().await?;
    let response = match context.body["status"].as_str() {
        Some("cancelled") => {
            rpc!(context, Medicines.cancel_line(CancelLineRequest { name, request_id }))?
        }
        Some("active") => {
            REQUEST.check(context, &context.body)?;
            check_not_future(context, VALID_FROM, Zone::MEXICO_CITY)?;
            update::check(context, Ok(request(context, &line)), TERMS).await?;
            let field = "MedicationRequest.dispenseRequest.performer";
            let performer = &context.body["dispenseRequest"]["performer"];
            let pharmacies = vec![context.referenced_organization(field, performer)?];
            rpc!(
                context,
                Medicines.reserve_line(ReserveLineRequest { name, pharmacies, request_id })
            )?
        }
        _ => return Err(Error::invalid("MedicationRequest.status", "active | cancelled")),
    };
    Ok(request(context, &response.line.unwrap_or_default()))
}

/// Hands over reserved packs.
pub async fn create_dispense(context: &Context) -> Result<Value> {
    context.require_values(&[("status", "completed")])?;
    let body = &context.body;
    DISPENSE.check(context, body)?;
    check_not_future(context, "whenHandedOver", Zone::MEXICO_CITY)?;
    let line = prescription_id(context)?;
    check_matches_line(context, &fetch(context, line).await?).await?;
    let receiver = items(&body["receiver"])
        .first()
        .map(|it| Patient::from_reference(context, "MedicationDispense.receiver", it));
    let actor = &body["performer"][0]["actor"];
    let response = rpc!(
        context,
        Medicines.dispense_line(DispenseLineRequest {
            name: Name::Line(line).to_string(),
            facility: context
                .referenced_organization("MedicationDispense.performer.actor", actor)?,
            packs: parse_packs("MedicationDispense.quantity", &body["quantity"])?,
            pickup_code: identifier_in(body, "pickup-code").unwrap_or_default().to_owned(),
            collector: receiver.transpose()?.and_then(|it| it.message()),
            request_id: context.request_id().await?,
        })
    )?;
    let last = dispenses(&response.line.unwrap_or_default()).pop();
    last.ok_or_else(|| Error::not_found("MedicationDispense"))
}

/// Returns the handover that an earlier create recorded. Its outcome has no number, so it is
/// recognised by its pharmacy and quantity.
pub async fn find_dispense(context: &Context, _number: u64) -> Result<Option<Value>> {
    let body = &context.body;
    let mut found = dispenses(&fetch(context, prescription_id(context)?).await?);
    found.retain(|own| {
        own["quantity"]["value"] == body["quantity"]["value"]
            && agrees(context, &body["performer"][0]["actor"], &own["performer"][0]["actor"])
    });
    match <[Value; 1]>::try_from(found) {
        Ok([only]) => Ok(Some(only)),
        Err(_) => Err(Error::identifier_used("MedicationDispense")),
    }
}

fn prescription_id(context: &Context) -> Result<u64> {
    let text = reference_text(&context.body["authorizingPrescription"][0]).unwrap_or_default();
    let id = context.referenced_id("MedicationRequest", &text).and_then(ids::number);
    let field = "MedicationDispense.authorizingPrescription";
    id.ok_or_else(|| Error::required(field, "MedicationRequest/ID"))
}

/// Rejects a time that has not come yet, because the change takes effect at once.
fn check_not_future(context: &Context, path: &str, zone: Zone) -> Result<()> {
    let field = &format!("{}.{path}", context.resource_type)[..];
    for value in values_at(&context.body, path) {
        let [start, _] = time::span(field, value.as_str().unwrap_or_default(), zone)?;
        if start > context.now.plus_seconds(REQUEST_SKEW_SECONDS_MAX) {
            return Err(Error::unprocessable(field, t!("fhir-in-future", field)));
        }
    }
    Ok(())
}

/// Returns whether the body names a medicine without the line's key.
fn names_other_medicine(body: &Value, line: &v1::Line) -> bool {
    let concept = &body["medicationCodeableConcept"];
    let clave = code_in(concept, &system(CLAVE)).and_then(Clave::parse);
    !concept.is_null() && clave != line.medicine.as_ref().and_then(|it| Clave::parse(&it.clave))
}

/// Rejects a body whose patient, medicine or prescribed quantity contradicts the line.
async fn check_matches_line(context: &Context, line: &v1::Line) -> Result<()> {
    let id = line.name.id();
    let body = &context.body;
    let differs = |field: &str| {
        let field = format!("{}.{field}", context.resource_type);
        Err(Error::bad_request(&field, t!("fhir-differs-from-line", field = &field[..], id)))
    };
    if !body["subject"].is_null() {
        let field = format!("{}.subject", context.resource_type);
        let patient = Patient::from_reference(context, &field, &body["subject"])?;
        if patient.look_up(context).await?.as_bytes()[..] != line.person {
            return differs("subject");
        }
    }
    if names_other_medicine(body, line) {
        return differs("medicationCodeableConcept");
    }
    let prescribed = &body["dispenseRequest"]["quantity"];
    if prescribed.is_null() || parse_packs("", prescribed).is_ok_and(|it| it == line.packs) {
        Ok(())
    } else {
        differs("dispenseRequest.quantity")
    }
}

/// Parses a number of packs. Another unit is rejected, because 30 tablets are not 30 packs.
fn parse_packs(field: &str, quantity: &Value) -> Result<u32> {
    let packs = quantity["value"].as_u64().and_then(|value| u32::try_from(value).ok());
    let example = self::quantity(1);
    match packs {
        Some(packs) if quantity["code"] == example["code"] => Ok(packs),
        _ => Err(Error::invalid(field, &example.to_string())),
    }
}

fn quantity(packs: u32) -> Value {
    json!({ "value": packs, "system": "http://unitsofmeasure.org", "code": "{package}" })
}

fn medicine(line: &v1::Line) -> Value {
    let v1::Medicine { clave, description, .. } = line.medicine.clone().unwrap_or_default();
    json!({ "coding": [{ "system": system(CLAVE), "code": clave }], "text": description })
}

fn request(context: &Context, line: &v1::Line) -> Value {
    let status = match line.status() {
        Status::Supplied => "completed",
        Status::Cancelled => "cancelled",
        Status::Expired => "stopped",
        _ => "active",
    };
    let instant = |time| time::instant(time, line.issuer.as_ref().map_or("", |it| &it.time_zone));
    // A FHIR period includes its end.
    let end = line.expire_time.map(|it| prost_types::Timestamp { seconds: it.seconds - 1, ..it });
    let code = json!({ "system": identifier_system("pickup-code"), "value": line.pickup_code });
    let pharmacy = line.reservation.as_ref().and_then(|it| it.pharmacy.as_ref());
    json!({
        "resourceType": "MedicationRequest",
        "id": line.name.id(),
        "extension": [{
            "url": STATUS_EXTENSION,
            "valueCoding": LINE_STATUS.coding(line.status, context.language()),
        }],
        "identifier": [(!line.pickup_code.is_empty()).then_some(code)],
        "status": status,
        "intent": "order",
        "medicationCodeableConcept": medicine(line),
        "subject": patient_reference(&line.person),
        "authoredOn": instant(line.enter_time),
        "requester": organization(line.issuer.as_ref()),
        "groupIdentifier": { "value": line.folio },
        "dispenseRequest": {
            "validityPeriod": { "end": instant(end) },
            "quantity": quantity(line.packs),
            "performer": organization(pharmacy),
        },
    })
}

/// Returns a line's handovers. The ID of each is `{line}-{clues}-{number}`.
fn dispenses(line: &v1::Line) -> Vec<Value> {
    let id = line.name.id();
    let dispense = |supply: &v1::Supply| {
        let pharmacy = supply.pharmacy.clone().unwrap_or_default();
        json!({
            "resourceType": "MedicationDispense",
            "id": format!("{id}-{}-{}", pharmacy.name.clues(), supply.number),
            "status": "completed",
            "medicationCodeableConcept": medicine(line),
            "subject": patient_reference(&line.person),
            "performer": [{ "actor": organization(Some(&pharmacy)) }],
            "authorizingPrescription": [reference("MedicationRequest", id)],
            "quantity": quantity(supply.packs),
            "whenHandedOver": time::instant(supply.time, &pharmacy.time_zone),
        })
    };
    line.supplies.iter().map(dispense).collect()
}

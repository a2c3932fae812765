//! MedicationRequest and MedicationDispense: a prescription line that a pharmacy could not supply,
//! and each handover of its packs.

use super::patient::{self, Patient};
use crate::context::{Context, linearizable};
use crate::error::{Error, Result};
use crate::parameters::Parameter;
use crate::reply::{self, Page, Reply};
use crate::terminology::{
    LINE_STATUS, code_in, identifier_in, identifier_system, items, organization, patient_reference,
    reference, reference_text, system,
};
use crate::{ids, time};
use i18n::t;
use ledger::model::Clave;
use serde_json::{Value, json};
use wire::names::last_segment;
use wire::v1::{self, LineStatus as Status};

/// The search parameters of both resources. `organization` is a facility that entered the lines or
/// supplies them.
pub const SEARCH: &[Parameter] =
    &[patient::BY_ID, patient::BY_CURP, Parameter::new("organization", "reference")];

/// The name of the code system of the national catalogue's keys.
const CLAVE: &str = "clave";

/// The extension that gives a line's status.
const STATUS_EXTENSION: &str = "https://cupo.mx/fhir/StructureDefinition/line-status";

async fn fetch(context: &Context, id: u64) -> Result<v1::Line> {
    let (name, consistency) = (format!("lines/{id}"), linearizable());
    let response = rpc!(context, Medicines.get_line(GetLineRequest { name, consistency }))?;
    Ok(response.line.unwrap_or_default())
}

/// Reads a line.
pub async fn read_request(context: &Context) -> Result<Reply> {
    Ok(reply::resource(request(context, &fetch(context, context.parse_id(ids::number)?).await?)))
}

/// Reads a handover.
pub async fn read_dispense(context: &Context) -> Result<Reply> {
    let line = fetch(context, context.parse_id(|id| ids::number(id.split_once('-')?.0))?).await?;
    let found = dispenses(&line).into_iter().find(|it| it["id"] == context.id);
    found.map(reply::resource).ok_or_else(|| Error::not_found("MedicationDispense"))
}

/// Searches lines or their handovers. Both are paged by line.
pub async fn search(context: &Context) -> Result<Reply> {
    let by = context.parameters.exactly_one(&["patient", "patient.identifier", "organization"])?;
    let (page_size, page_token) = context.parameters.page()?;
    let facility = context.facility_parameter("organization", "Organization")?;
    let page = async {
        let id =
            if facility.is_empty() { Some(patient::searched(context, by).await?) } else { None };
        let (person, consistency) = (id.and_then(|id| Patient::Id(id).message()), linearizable());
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
    };
    patient::search_reply(context, page.await)
}

/// Enters a line. It then waits for stock, or for an update that names a pharmacy.
pub async fn create_request(context: &Context) -> Result<Reply> {
    context.require_values(&[("status", "active"), ("intent", "order")])?;
    let (body, order) = (&context.body, &context.body["dispenseRequest"]);
    let clave = code_in(&body["medicationCodeableConcept"], &system(CLAVE));
    let no_clave =
        || Error::required("MedicationRequest.medicationCodeableConcept", &system(CLAVE));
    let folio = body["groupIdentifier"]["value"].as_str();
    let no_folio = || Error::required("MedicationRequest.groupIdentifier.value", "string");
    let (clave, folio) = (clave.ok_or_else(no_clave)?.into(), folio.ok_or_else(no_folio)?.into());
    let packs = parse_packs("MedicationRequest.dispenseRequest.quantity", &order["quantity"])?;
    let facility = parse_facility(context, "MedicationRequest.requester", &body["requester"])?;
    let last_day = order["validityPeriod"]["end"].as_str().and_then(|end| end.split('T').next());
    let patient = Patient::from_reference(context, "MedicationRequest.subject", &body["subject"])?;
    let response = rpc!(
        context,
        Medicines.enter_line(EnterLineRequest {
            person: Patient::Id(patient.register(context).await?).message(),
            facility,
            folio,
            clave,
            packs,
            last_date: last_day.unwrap_or_default().to_owned(),
            request_id: context.request_id().await?,
        })
    )?;
    Ok(reply::created(context, request(context, &response.line.unwrap_or_default())))
}

/// Cancels a line, or reserves its packs at the pharmacy in `dispenseRequest.performer`.
pub async fn update_request(context: &Context) -> Result<Reply> {
    let id = context.parse_id(ids::number)?;
    let (name, request_id) = (format!("lines/{id}"), context.request_id().await?);
    let response = match context.body["status"].as_str() {
        Some("cancelled") => {
            rpc!(context, Medicines.cancel_line(CancelLineRequest { name, request_id }))?
        }
        Some("active") => {
            check_matches_line(context, id).await?;
            let field = "MedicationRequest.dispenseRequest.performer";
            let performer = &context.body["dispenseRequest"]["performer"];
            let pharmacies = vec![parse_facility(context, field, performer)?];
            rpc!(
                context,
                Medicines.reserve_line(ReserveLineRequest { name, pharmacies, request_id })
            )?
        }
        _ => return Err(Error::invalid("MedicationRequest.status", "active | cancelled")),
    };
    Ok(reply::resource(request(context, &response.line.unwrap_or_default())))
}

/// Hands over reserved packs.
pub async fn create_dispense(context: &Context) -> Result<Reply> {
    context.require_values(&[("status", "completed")])?;
    let body = &context.body;
    let line = reference_text(&body["authorizingPrescription"][0]).unwrap_or_default();
    let line = context.referenced_id("MedicationRequest", &line).and_then(ids::number);
    let field = "MedicationDispense.authorizingPrescription";
    let line = line.ok_or_else(|| Error::required(field, "MedicationRequest/ID"))?;
    check_matches_line(context, line).await?;
    let receiver = items(&body["receiver"]).first();
    let receiver =
        receiver.map(|it| Patient::from_reference(context, "MedicationDispense.receiver", it));
    let actor = &body["performer"][0]["actor"];
    let response = rpc!(
        context,
        Medicines.dispense_line(DispenseLineRequest {
            name: format!("lines/{line}"),
            facility: parse_facility(context, "MedicationDispense.performer.actor", actor)?,
            packs: parse_packs("MedicationDispense.quantity", &body["quantity"])?,
            pickup_code: identifier_in(body, "pickup-code").unwrap_or_default().to_owned(),
            collector: receiver.transpose()?.and_then(|it| it.message()),
            request_id: context.request_id().await?,
        })
    )?;
    let last = dispenses(&response.line.unwrap_or_default()).pop();
    Ok(reply::created(context, last.ok_or_else(|| Error::not_found("MedicationDispense"))?))
}

/// Rejects a body whose patient, medicine or prescribed quantity contradicts the line.
async fn check_matches_line(context: &Context, id: u64) -> Result<()> {
    let (line, body) = (fetch(context, id).await?, &context.body);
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
    let clave = code_in(&body["medicationCodeableConcept"], &system(CLAVE)).map(Clave::parse);
    if clave.is_some_and(|it| it != line.medicine.as_ref().and_then(|it| Clave::parse(&it.clave))) {
        return differs("medicationCodeableConcept");
    }
    let packs = &body["dispenseRequest"]["quantity"]["value"];
    if packs.is_null() || *packs == line.packs {
        Ok(())
    } else {
        differs("dispenseRequest.quantity")
    }
}

fn parse_facility(context: &Context, field: &str, reference: &Value) -> Result<String> {
    let text = reference_text(reference).unwrap_or_default();
    context.referenced_facility(field, "Organization", &text)
}

/// Parses a number of packs. Another unit is rejected, because 30 tablets are not 30 packs.
fn parse_packs(field: &str, quantity: &Value) -> Result<u32> {
    let packs = quantity["value"].as_u64().and_then(|value| u32::try_from(value).ok());
    let packs = packs.filter(|_| quantity["code"] == self::quantity(1)["code"]);
    packs.ok_or_else(|| Error::invalid(field, &self::quantity(1).to_string()))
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
        "id": last_segment(&line.name),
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
    let id = last_segment(&line.name);
    let dispense = |supply: &v1::Supply| {
        let pharmacy = supply.pharmacy.clone().unwrap_or_default();
        json!({
            "resourceType": "MedicationDispense",
            "id": format!("{id}-{}-{}", ids::clues_of(&pharmacy.name), supply.number),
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

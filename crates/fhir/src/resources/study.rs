//! ServiceRequest with an ID `study-N`: a study that is booked together with a consultation.

use super::patient::{self, Patient};
use super::references::agrees;
use crate::context::{Context, linearizable};
use crate::elements::{Elements, Form, SERVICE_REQUEST};
use crate::error::{Error, Result};
use crate::ids::{self, SlotId};
use crate::reply::Page;
use crate::terminology::{
    SPECIALTY, STUDY_STATUS, items, organization, patient_reference, reference, values_at,
};
use crate::time;
use api::names::{Name, NameField};
use api::v1::{self, StudyStatus as Status};
use i18n::Language;
use serde_json::{Value, json};
use uuid::Uuid;

const ID_PREFIX: &str = "study-";

/// The extension that gives a study's status.
const STATUS_EXTENSION: &str = "https://cupo.mx/fhir/StructureDefinition/study-status";

/// The extension that gives the number of fetched results that were replaced or taken back.
const CORRECTION_EXTENSION: &str = "https://cupo.mx/fhir/StructureDefinition/result-correction";

/// The extension that marks a changed result, with a code of `DiagnosticReport.status`.
const RESULT_EXTENSION: &str = "https://cupo.mx/fhir/StructureDefinition/result-status";

const SLOTS: &str = "ServiceRequest.supportingInfo";

/// A new study's own elements. Its slots decide where and when it is done.
const ELEMENTS: Elements = Elements {
    read: &[
        ("supportingInfo", Form::List),
        ("performer", Form::Single),
        ("occurrenceDateTime", Form::Text),
    ],
    descriptive: "requester category priority specimen",
};

/// What to examine and why. Without `orderDetail`, `reasonCode` is only descriptive.
const ORDER: Elements = Elements {
    read: &[("orderDetail", Form::Single), ("reasonCode", Form::Single)],
    descriptive: "",
};

/// Returns the study's resource name, if the ID in the URL is a study's.
pub fn requested_name(context: &Context) -> Option<String> {
    name_of(&context.id)
}

/// Returns the name of the study that has this ServiceRequest ID.
pub fn name_of(id: &str) -> Option<String> {
    id.strip_prefix(ID_PREFIX).and_then(ids::number).map(|id| Name::Study(id).to_string())
}

/// Reads a study.
pub async fn read(context: &Context, name: String) -> Result<Value> {
    let consistency = linearizable();
    let response = rpc!(context, Studies.get_study(GetStudyRequest { name, consistency }))?;
    Ok(resource(context, &response.study.unwrap_or_default()))
}

/// Returns a page of a patient's studies.
pub async fn search(
    context: &Context,
    person: Uuid,
    page_size: i32,
    page_token: String,
) -> Result<Page> {
    let person = Patient::Id(person).message();
    let consistency = linearizable();
    let page = rpc!(
        context,
        Studies.list_studies(ListStudiesRequest { person, page_size, page_token, consistency })
    )?;
    let resources = page.studies.iter().map(|study| resource(context, study));
    Ok(Page::new(resources, page.next_page_token))
}

/// Books the study's slot and the consultation's slot, or neither.
pub async fn create(context: &Context, specialty: i32) -> Result<Value> {
    let order = parse_order(&context.body)?;
    let mut elements = vec![&SERVICE_REQUEST, &ELEMENTS];
    elements.extend(order.is_some().then_some(&ORDER));
    Elements::check_union(&elements, context, &context.body)?;

    let slot = |reference: &Value| {
        SlotId::parse(context.referenced_id("Slot", reference["reference"].as_str()?)?)
    };
    let slots: Vec<_> = items(&context.body["supportingInfo"]).iter().map(slot).collect();
    let invalid = || Error::bad_request(SLOTS, i18n::t!("fhir-study-needs-slots", field = SLOTS));
    let Ok([Some(study), Some(visit)]) = <[_; 2]>::try_from(slots) else { return Err(invalid()) };
    let study = super::slot::fetch(context, &study).await?;
    let visit = super::slot::fetch(context, &visit).await?;
    if study.kind.and_then(|it| it.kind) != Some(v1::service_kind::Kind::Outpatient(specialty)) {
        return Err(invalid());
    }
    let performer = reference("Organization", study.name.clues());
    let start = Value::from(time::instant(study.start_time, &study.time_zone));
    for (path, own) in [("performer", performer), ("occurrenceDateTime", start)] {
        if !values_at(&context.body, path).into_iter().all(|given| agrees(context, given, &own)) {
            return Err(Error::contradictory(&format!("ServiceRequest.{path}"), SLOTS));
        }
    }
    let response = rpc!(
        context,
        Studies.book_study(BookStudyRequest {
            person: Patient::Id(patient::subject(context).await?).message(),
            study_place: study.name,
            visit_place: visit.name,
            order,
            request_id: context.request_id().await?,
        })
    )?;

    // Only a read returns the order.
    match response.study.unwrap_or_default() {
        study if study.has_order => read(context, study.name).await,
        study => Ok(resource(context, &study)),
    }
}

fn parse_order(body: &Value) -> Result<Option<v1::StudyOrder>> {
    let text = |element: &str| -> Result<String> {
        let Some(concept) = items(&body[element]).first() else { return Ok(String::new()) };
        let text = concept["text"].as_str().or(concept["coding"][0]["display"].as_str());
        let field = format!("ServiceRequest.{element}");
        let problem = i18n::t!("fhir-order-needs-text", field);
        text.map(str::to_owned).ok_or_else(|| Error::bad_request(&field, problem))
    };

    if items(&body["orderDetail"]).is_empty() {
        return Ok(None);
    }
    Ok(Some(v1::StudyOrder { examination: text("orderDetail")?, reason: text("reasonCode")? }))
}

/// Cancels a study. Its consultation stays booked.
pub async fn cancel(context: &Context, name: String) -> Result<Value> {
    let request_id = context.request_id().await?;
    let consistency = linearizable();
    let found =
        rpc!(context, Studies.get_study(GetStudyRequest { name: name.clone(), consistency }))?;
    rpc!(context, Studies.cancel_study(CancelStudyRequest { name, request_id }))?;
    let mut study = found.study.unwrap_or_default();
    study.set_status(Status::Cancelled);
    Ok(resource(context, &study))
}

fn resource(context: &Context, study: &v1::Study) -> Value {
    let has_ended = study.booking.as_ref().is_none_or(|it| it.end_time.is_some());
    let status = match study.status() {
        Status::Cancelled => "revoked",
        Status::ResultReady | Status::ResultReceived | Status::ResultClosed => "completed",
        _ if study.needs_rebooking => "on-hold",
        Status::ResultDeclined if has_ended => "revoked",
        _ => "active",
    };
    let zone = study.performer.as_ref().map_or("", |it| &it.time_zone);
    let start = study.booking.as_ref().and_then(|it| time::instant(it.slot_start_time, zone));
    let appointments = [&study.booking, &study.visit]
        .into_iter()
        .flatten()
        .map(|it| reference("Appointment", it.id));
    let concepts = |text: &str| (!text.is_empty()).then(|| json!([{ "text": text }]));
    json!({
        "resourceType": "ServiceRequest",
        "id": format!("{ID_PREFIX}{}", study.name.id()),
        "extension": extensions(study, context.language()),
        "status": status,
        "intent": "order",
        "code": SPECIALTY.concept(study.specialty, context.language()),
        "orderDetail": study.order.as_ref().and_then(|it| concepts(&it.examination)),
        "reasonCode": study.order.as_ref().and_then(|it| concepts(&it.reason)),
        "patientInstruction": Some(&study.preparation).filter(|it| !it.is_empty()),
        "subject": patient_reference(&study.person),
        "occurrenceDateTime": start,
        "requester": organization(study.orderer.as_ref()),
        "performer": [organization(study.performer.as_ref())],
        "supportingInfo": appointments.collect::<Vec<_>>(),
    })
}

fn extensions(study: &v1::Study, language: Language) -> Vec<Value> {
    let status = STUDY_STATUS.coding(study.status, language);
    let mut extensions = vec![json!({ "url": STATUS_EXTENSION, "valueCoding": status })];
    let count = study.result_correction;
    if count > 0 {
        let code = if study.result_retracted { "entered-in-error" } else { "corrected" };
        extensions.push(json!({ "url": RESULT_EXTENSION, "valueCode": code }));
        extensions.push(json!({ "url": CORRECTION_EXTENSION, "valuePositiveInt": count }));
    }
    extensions
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn corrected_or_retracted_result_is_marked() {
        for (result_correction, result_retracted, expected) in [
            (0, false, json!([null, null])),
            (2, false, json!(["corrected", 2])),
            (1, true, json!(["entered-in-error", 1])),
        ] {
            let mut study = v1::Study { result_correction, result_retracted, ..Default::default() };
            study.set_status(Status::ResultReady);
            let found = Value::from(extensions(&study, Language::default()));
            assert_eq!(json!([found[1]["valueCode"], found[2]["valuePositiveInt"]]), expected);
        }
    }
}

//! ServiceRequest with an ID `study-N`: a study that is booked together with a consultation.

use super::patient::{self, Patient};
use crate::context::{Context, linearizable};
use crate::error::{Error, Result};
use crate::ids::{self, SlotId};
use crate::reply::{self, Page, Reply};
use crate::terminology::{
    SPECIALTY, STUDY_STATUS, items, organization, patient_reference, reference,
};
use crate::time;
use serde_json::{Value, json};
use wire::names::last_segment;
use wire::v1::{self, StudyStatus as Status};

const ID_PREFIX: &str = "study-";

/// The extension that gives a study's status.
const STATUS_EXTENSION: &str = "https://cupo.mx/fhir/StructureDefinition/study-status";

const SLOTS: &str = "ServiceRequest.supportingInfo";

/// Returns the study's resource name, if the ID in the URL is a study's.
pub fn requested_name(context: &Context) -> Option<String> {
    context.id.strip_prefix(ID_PREFIX).and_then(ids::number).map(|id| format!("studies/{id}"))
}

/// Reads a study.
pub async fn read(context: &Context, name: String) -> Result<Reply> {
    let consistency = linearizable();
    let response = rpc!(context, Studies.get_study(GetStudyRequest { name, consistency }))?;
    Ok(reply::resource(resource(context, &response.study.unwrap_or_default())))
}

/// Searches the studies of the patient in the parameter `by`.
pub async fn search(context: &Context, by: &str) -> Result<Reply> {
    let (page_size, page_token) = context.parameters.page()?;
    let page = async {
        let id = patient::searched(context, by).await?;
        let (person, consistency) = (Patient::Id(id).message(), linearizable());
        let page = rpc!(
            context,
            Studies.list_studies(ListStudiesRequest { person, page_size, page_token, consistency })
        )?;
        let resources = page.studies.iter().map(|study| resource(context, study));
        Ok(Page::new(resources, page.next_page_token).about(id))
    };
    patient::search_reply(context, page.await)
}

/// Books the study's slot and the consultation's slot, or neither.
pub async fn create(context: &Context, specialty: i32) -> Result<Reply> {
    let slot = |reference: &Value| {
        SlotId::parse(context.referenced_id("Slot", reference["reference"].as_str()?)?)
    };
    let slots: Vec<_> = items(&context.body["supportingInfo"]).iter().map(slot).collect();
    let invalid = || Error::bad_request(SLOTS, i18n::t!("fhir-study-needs-slots", field = SLOTS));
    let Ok([Some(study), Some(visit)]) = <[_; 2]>::try_from(slots) else { return Err(invalid()) };
    let (study, visit) =
        (super::slot::fetch(context, &study).await?, super::slot::fetch(context, &visit).await?);
    if study.kind.and_then(|it| it.kind) != Some(v1::service_kind::Kind::Outpatient(specialty)) {
        return Err(invalid());
    }
    let subject = &context.body["subject"];
    let patient = Patient::from_reference(context, "ServiceRequest.subject", subject)?;
    let response = rpc!(
        context,
        Studies.book_study(BookStudyRequest {
            person: Patient::Id(patient.register(context).await?).message(),
            study_place: study.name,
            visit_place: visit.name,
            request_id: context.request_id().await?,
        })
    )?;
    Ok(reply::created(context, resource(context, &response.study.unwrap_or_default())))
}

/// Cancels a study. Its consultation stays booked.
pub async fn cancel(context: &Context, name: String) -> Result<Reply> {
    let request_id = context.request_id().await?;
    let consistency = linearizable();
    let found =
        rpc!(context, Studies.get_study(GetStudyRequest { name: name.clone(), consistency }))?;
    rpc!(context, Studies.cancel_study(CancelStudyRequest { name, request_id }))?;
    let mut study = found.study.unwrap_or_default();
    study.set_status(Status::Cancelled);
    Ok(reply::resource(resource(context, &study)))
}

fn resource(context: &Context, study: &v1::Study) -> Value {
    let status = match study.status() {
        Status::Cancelled => "revoked",
        Status::ResultReady | Status::ResultReceived => "completed",
        _ if study.needs_rebooking => "on-hold",
        _ => "active",
    };
    let zone = study.performer.as_ref().map_or("", |it| &it.time_zone);
    let start = study.booking.as_ref().and_then(|it| time::instant(it.slot_start_time, zone));
    let appointments = [&study.booking, &study.visit].into_iter().flatten();
    let appointments = appointments.map(|it| reference("Appointment", it.id));
    json!({
        "resourceType": "ServiceRequest",
        "id": format!("{ID_PREFIX}{}", last_segment(&study.name)),
        "extension": [{
            "url": STATUS_EXTENSION,
            "valueCoding": STUDY_STATUS.coding(study.status, context.language()),
        }],
        "status": status,
        "intent": "order",
        "code": SPECIALTY.concept(study.specialty, context.language()),
        "subject": patient_reference(&study.person),
        "occurrenceDateTime": start,
        "requester": organization(study.orderer.as_ref()),
        "performer": [organization(study.performer.as_ref())],
        "supportingInfo": appointments.collect::<Vec<_>>(),
    })
}

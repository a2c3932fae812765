//! ServiceRequest: a referral. The cluster searches for its place and offers it to facilities.

use super::patient::Patient;
use crate::context::{Context, linearizable};
use crate::error::{Error, Result};
use crate::ids;
use crate::reply::{self, Page, Reply};
use crate::terminology::{
    BED_AREA, BED_ATTRIBUTE, CARE_LEVEL, SERVICE_KIND, SEX, SPECIALTY, STAGE, TRIAGE,
    bed_attributes, code_in, items, kind_concept, patient_reference, reference, reference_text,
    specialty_concept, system,
};
use crate::time::{self, Window};
use i18n::{Language, t};
use serde_json::{Value, json};
use wire::v1::{self, CloseReason, need, service_kind::Kind};

/// The extension that gives a referral's stage.
const STAGE_EXTENSION: &str = "https://cupo.mx/fhir/StructureDefinition/referral-stage";

const DETAIL: &str = "ServiceRequest.orderDetail";

/// Fetches a referral that is open or was closed recently.
pub async fn fetch(context: &Context, id: u64) -> Result<v1::Referral> {
    let (name, consistency) = (format!("referrals/{id}"), linearizable());
    let response = rpc!(context, Referrals.get_referral(GetReferralRequest { name, consistency }))?;
    Ok(response.referral.unwrap_or_default())
}

/// Reads a referral.
pub async fn read(context: &Context) -> Result<Reply> {
    let referral = fetch(context, context.parse_id(ids::number)?).await?;
    Ok(reply::resource(resource(&referral, context.language())))
}

/// Searches the open referrals.
pub async fn search(context: &Context) -> Result<Reply> {
    let (page_size, page_token) = context.parameters.page()?;
    let origin = context.facility_parameter("requester", "Organization")?;
    let asked = context.facility_parameter("performer", "Organization")?;
    let page = rpc!(
        context,
        Referrals.list_referrals(ListReferralsRequest { origin, asked, page_size, page_token })
    )?;
    let resources = page.referrals.iter().map(|referral| resource(referral, context.language()));
    Ok(Page::new(resources, page.next_page_token).reply(context))
}

/// Requests a referral.
pub async fn create(context: &Context) -> Result<Reply> {
    let body = &context.body;
    let requester = reference_text(&body["requester"]).unwrap_or_default();
    let origin =
        context.referenced_facility("ServiceRequest.requester", "Organization", &requester)?;
    let (need, triage) = parse_need(body)?;
    // An emergency opens other institutions' beds, so it must be declared with a triage level.
    if triage == 0 && body["priority"].as_str().is_some_and(|priority| priority != "routine") {
        let text = t!("fhir-triage-required", system = TRIAGE.url());
        return Err(Error::unprocessable("ServiceRequest.priority", text));
    }
    let patient = Patient::from_reference(context, "ServiceRequest.subject", &body["subject"])?;
    let person = ids::person_bytes(Some(patient.register(context).await?));
    let (need, request_id) = (Some(need), context.request_id().await?);
    let response = rpc!(
        context,
        Referrals.create_referral(CreateReferralRequest {
            origin,
            person,
            need,
            triage,
            request_id
        })
    )?;
    Ok(reply::created(context, read_back(context, response.id).await?))
}

/// Withdraws a referral.
pub async fn withdraw(context: &Context) -> Result<Reply> {
    let name = format!("referrals/{}", context.parse_id(ids::number)?);
    let (reason, request_id) = (CloseReason::Withdrawn.into(), context.request_id().await?);
    let response =
        rpc!(context, Referrals.close_referral(CloseReferralRequest { name, reason, request_id }))?;
    Ok(reply::resource(read_back(context, response.id).await?))
}

async fn read_back(context: &Context, id: u64) -> Result<Value> {
    let unread = |_| Error::applied_but_not_read(&format!("ServiceRequest/{id}"));
    Ok(resource(&fetch(context, id).await.map_err(unread)?, context.language()))
}

/// Parses what the patient needs, and the triage level. A detail that is not understood is
/// rejected, because ignoring it could send the patient to an unsuitable place.
fn parse_need(body: &Value) -> Result<(v1::Need, i32)> {
    let (mut need, mut triage) =
        (v1::Need { kind: Some(parse_kind(body)?), ..Default::default() }, 0);
    let known = [TRIAGE.url(), SEX.url(), CARE_LEVEL.url(), system(BED_ATTRIBUTE)];
    if !body["orderDetail"].is_null() && !body["orderDetail"].is_array() {
        return Err(Error::invalid(DETAIL, "[CodeableConcept]"));
    }
    for detail in items(&body["orderDetail"]) {
        match (known.each_ref().map(|system| code_in(detail, system)), &mut need.kind) {
            ([Some(code), None, None, None], _) if triage == 0 => {
                triage = TRIAGE.parse(DETAIL, code)?
            }
            ([None, Some(code), None, None], _) => need.sex = SEX.parse(DETAIL, code)?,
            ([None, None, Some(code), None], _) => need.level = CARE_LEVEL.parse(DETAIL, code)?,
            ([None, None, None, Some(code)], Some(need::Kind::Bed(bed))) => match code {
                "adult" => bed.set_age_group(v1::AgeGroup::Adult),
                "paediatric" => bed.set_age_group(v1::AgeGroup::Paediatric),
                "isolation" => bed.isolation = true,
                "ventilator" => bed.ventilator = true,
                _ => {
                    return Err(Error::invalid(
                        DETAIL,
                        "adult | paediatric | isolation | ventilator",
                    ));
                }
            },
            _ => return Err(Error::invalid(DETAIL, &known.join(" | "))),
        }
    }
    Ok((need, triage))
}

fn parse_kind(body: &Value) -> Result<need::Kind> {
    let field = "ServiceRequest.code";
    if let Some(code) = code_in(&body["code"], &BED_AREA.url()) {
        let area = BED_AREA.parse(field, code)?;
        return Ok(need::Kind::Bed(v1::BedNeed { area, ..Default::default() }));
    }
    let missing = || Error::required(field, &format!("{} | {}", BED_AREA.url(), SPECIALTY.url()));
    let code = code_in(&body["code"], &SPECIALTY.url()).ok_or_else(missing)?;
    let fields = ["ServiceRequest.occurrencePeriod.start", "ServiceRequest.occurrencePeriod.end"];
    let ends = ["start", "end"].map(|key| body["occurrencePeriod"][key].as_str());
    let window = Window::from_period(fields, ends, calendar::Zone::MEXICO_CITY)?;
    let [earliest_time, latest_time] = window.timestamps();
    let slot =
        v1::SlotNeed { specialty: SPECIALTY.parse(field, code)?, earliest_time, latest_time };
    let is_remote = |category| code_in(category, &system(SERVICE_KIND)) == Some("teleconsultation");
    Ok(match items(&body["category"]).iter().any(is_remote) {
        true => need::Kind::Teleconsultation(slot),
        false => need::Kind::Outpatient(slot),
    })
}

/// Returns the request priority for a triage level.
pub const fn priority(urgency: v1::Triage) -> Option<&'static str> {
    match urgency {
        v1::Triage::Red => Some("stat"),
        v1::Triage::Orange => Some("asap"),
        v1::Triage::Yellow => Some("urgent"),
        v1::Triage::Green | v1::Triage::Blue => Some("routine"),
        v1::Triage::Unspecified => None,
    }
}

/// A need as CodeableConcepts.
pub struct NeedConcepts {
    /// Whether a bed, a visit or a teleconsultation is needed.
    pub category: Value,
    /// The care area or the specialty.
    pub code: Value,
    /// The triage level and the further requirements.
    pub details: Vec<Value>,
}

impl NeedConcepts {
    /// Converts a need and its triage level.
    pub fn new(need: &v1::Need, urgency: i32, language: Language) -> Self {
        let kind = need.kind.map(|kind| match kind {
            need::Kind::Bed(v1::BedNeed { area, age_group, isolation, ventilator }) => {
                Kind::Bed(v1::BedType { area, age_group, isolation, ventilator, censable: false })
            }
            need::Kind::Outpatient(slot) => Kind::Outpatient(slot.specialty),
            need::Kind::Teleconsultation(slot) => Kind::Teleconsultation(slot.specialty),
        });
        let (code, mut details) = match kind {
            Some(Kind::Bed(bed)) => (BED_AREA.concept(bed.area, language), bed_attributes(&bed)),
            _ => (specialty_concept(kind, language), Vec::new()),
        };
        let coded = [(TRIAGE, urgency), (SEX, need.sex), (CARE_LEVEL, need.level)];
        let coded = coded.into_iter().filter(|(_, number)| *number != 0);
        details.extend(coded.map(|(system, number)| system.concept(number, language)));
        Self { category: kind_concept(kind, language), code, details }
    }
}

fn resource(referral: &v1::Referral, language: Language) -> Value {
    let need = referral.need.clone().unwrap_or_default();
    let concepts = NeedConcepts::new(&need, referral.urgency, language);
    let instant = |time| time::instant(time, &referral.time_zone);
    let period = match need.kind {
        Some(need::Kind::Outpatient(slot) | need::Kind::Teleconsultation(slot)) => {
            json!({ "start": instant(slot.earliest_time), "end": instant(slot.latest_time) })
        }
        _ => Value::Null,
    };
    let status = match referral.close_reason() {
        CloseReason::Unspecified => "active",
        CloseReason::Returned | CloseReason::Discharged | CloseReason::Unreturned => "completed",
        _ => "revoked",
    };
    let subject = match patient_reference(&referral.person) {
        Value::Null => json!({ "display": t!(language, "fhir-patient-not-identified") }),
        subject => subject,
    };
    let accepted = referral.offers.iter().rfind(|offer| {
        offer.answer() == v1::OfferAnswer::Accepted && !referral.commitment.is_empty()
    });
    json!({
        "resourceType": "ServiceRequest",
        "id": referral.id.to_string(),
        "extension": [{
            "url": STAGE_EXTENSION,
            "valueCoding": STAGE.coding(referral.stage, language),
        }],
        "status": status,
        "intent": "order",
        "category": [concepts.category],
        "priority": priority(referral.urgency()),
        "code": concepts.code,
        "orderDetail": concepts.details,
        "subject": subject,
        "occurrencePeriod": period,
        "authoredOn": instant(referral.request_time),
        "requester": reference("Organization", ids::clues_of(&referral.origin)),
        "performer": [accepted.map(|it| reference("Organization", ids::clues_of(&it.service)))],
    })
}

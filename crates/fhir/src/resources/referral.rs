//! ServiceRequest: a referral. The cluster searches for its place and offers it to facilities.

use super::patient;
use crate::context::{Context, linearizable};
use crate::elements::{Elements, Form, SERVICE_REQUEST};
use crate::error::{Error, Result};
use crate::ids;
use crate::reply::Page;
use crate::terminology::{
    BED_AREA, BED_ATTRIBUTE, CAPABILITY, CARE_LEVEL, PATHWAY, SERVICE_KIND, SEX, SPECIALTY, STAGE,
    TREATMENT, TRIAGE, bed_attributes, code_in, concept, items, kind_concept, patient_reference,
    reference, reference_text, specialty_concept, system,
};
use crate::time::{self, Window};
use api::convert::policy::is_emergency;
use api::names::{Name, NameField};
use api::v1::{self, CloseReason, need, service_kind::Kind};
use api_columns::tables::{labels, pathways};
use bytes::Bytes;
use calendar::Zone;
use i18n::{Language, t};
use ledger::limits::REQUEST_RETENTION_SECONDS;
use ledger::model::Moment;
use serde_json::{Value, json};
use uuid::Uuid;

/// The extension that gives a referral's stage.
const STAGE_EXTENSION: &str = "https://cupo.mx/fhir/StructureDefinition/referral-stage";

/// The extension that tells whether a pathway's fallback was used.
const TREATMENT_EXTENSION: &str = "https://cupo.mx/fhir/StructureDefinition/referral-treatment";

/// The extension that gives the time from which a pathway's limit runs.
const ONSET_EXTENSION: &str = "https://cupo.mx/fhir/StructureDefinition/referral-onset";

/// The extension that marks a pathway that was taken from the reason, and is not confirmed.
const ASSUMED_EXTENSION: &str = "https://cupo.mx/fhir/StructureDefinition/referral-pathway-assumed";

/// The code with which staff say that no pathway applies.
const NO_PATHWAY: &str = "none";

const DETAIL: &str = "ServiceRequest.orderDetail";

/// A new referral's own elements. The cluster chooses the destination, so `performer` is not one.
const ELEMENTS: Elements = Elements {
    read: &[
        ("requester", Form::Object),
        ("priority", Form::OneOf(&["routine", "urgent", "asap", "stat"])),
        ("category", Form::Concepts(SERVICE_KIND)),
        ("orderDetail", Form::List),
        ("reasonCode", Form::List),
        ("asNeededBoolean", Form::OneOf(&["false"])),
        ("occurrencePeriod", Form::Object),
        ("occurrencePeriod.start", Form::Text),
        ("occurrencePeriod.end", Form::Text),
    ],
    descriptive: "supportingInfo",
};

/// Fetches a referral that is open or was closed recently.
pub async fn fetch(context: &Context, id: u64) -> Result<v1::Referral> {
    let name = Name::Referral(id).to_string();
    let consistency = linearizable();
    let response = rpc!(context, Referrals.get_referral(GetReferralRequest { name, consistency }))?;
    Ok(response.referral.unwrap_or_default())
}

/// Reads a referral.
pub async fn read(context: &Context) -> Result<Value> {
    let referral = fetch(context, context.parse_id(ids::number)?).await?;
    Ok(resource(&referral, context.language()))
}

/// Reads the referral that `If-None-Exist` found. A request for other or more urgent care is not
/// its retry, and must not be acknowledged as one.
pub async fn read_created(context: &Context, id: u64) -> Result<Value> {
    let referral = fetch(context, id).await?;
    let (need, triage) = parse_need(&context.body, time::zone(&referral.time_zone))?;
    let is_more_urgent = triage != 0 && (referral.urgency == 0 || triage < referral.urgency);
    let stored = referral.need.clone().unwrap_or_default();
    let requires_more = (need.pathway != 0 && need.pathway != stored.pathway)
        || (need.onset_time.is_some() && need.onset_time != stored.onset_time)
        || need.capabilities.iter().any(|code| !stored.capabilities.contains(code));
    if is_more_urgent || requires_more || !is_for(&referral, &need) {
        return Err(Error::identifier_used("ServiceRequest"));
    }
    Ok(resource(&referral, context.language()))
}

/// Returns whether a referral is for the same kind of bed or appointment as `need`.
fn is_for(referral: &v1::Referral, need: &v1::Need) -> bool {
    let mut stored = referral.need.as_ref().and_then(service_kind);
    // A request without an age group gets the one for the patient's age.
    if let Some(Kind::Bed(bed)) = &mut stored
        && api::convert::need::lacks_age(need)
    {
        bed.age_group = v1::AgeGroup::Unspecified.into();
    }
    // The reason can have added equipment, and a pathway can have raised the type of bed.
    if let (Some(Kind::Bed(bed)), Some(need::Kind::Bed(asked))) = (&mut stored, need.kind) {
        bed.ventilator &= asked.ventilator;
        bed.isolation &= asked.isolation;
        let has_pathway = referral.need.as_ref().is_some_and(|it| it.pathway != 0);
        if has_pathway && asked.area() == v1::BedArea::General {
            bed.area = asked.area;
        }
    }
    stored == service_kind(need)
}

/// Returns a page of open referrals.
pub async fn search(
    context: &Context,
    person: Option<Uuid>,
    page_size: i32,
    page_token: String,
) -> Result<Page> {
    let person = ids::person_bytes(person);
    let origin = context.facility_parameter("requester", "Organization")?;
    let asked = context.facility_parameter("performer", "Organization")?;
    let page = rpc!(
        context,
        Referrals.list_referrals(ListReferralsRequest {
            origin,
            asked,
            person,
            page_size,
            page_token
        })
    )?;
    let resources = page.referrals.iter().map(|referral| resource(referral, context.language()));
    Ok(Page::new(resources, page.next_page_token))
}

/// Requests a referral.
pub async fn create(context: &Context) -> Result<Value> {
    let body = &context.body;
    Elements::check_union(&[&SERVICE_REQUEST, &ELEMENTS], context, body)?;
    let origin = context.referenced_organization("ServiceRequest.requester", &body["requester"])?;
    let zone = match body["occurrencePeriod"] {
        Value::Null => Zone::MEXICO_CITY,
        _ => time::zone(&context.facility(&origin).await?.time_zone),
    };
    let (mut need, triage) = parse_need(body, zone)?;
    let level = v1::Triage::try_from(triage).unwrap_or_default();
    let policy = rpc!(context, Policies.get_policy(GetPolicyRequest {}))?.policy;
    check_priority(body, level, policy.as_ref())?;
    check_supporting_info(context)?;
    let another = context.parameters.flag("allow-conflict")?;
    let registered = patient::named_subject(context)?.registration(context).await?;
    let person = registered.number.clone();
    if context.conditional_id.is_some() && !is_emergency(policy.as_ref(), triage) {
        check_no_older_referral(context, &origin, &person, &need).await?;
    }
    api::convert::need::complete(&mut need, registered.age_years, registered.sex());
    let summary = parse_reason(body).map(|reason| v1::CaseSummary { reason, ..Default::default() });
    let need = Some(need);
    let request_id = context.request_id().await?;
    let response = rpc!(
        context,
        Referrals.create_referral(CreateReferralRequest {
            origin,
            person,
            need,
            triage,
            summary,
            another,
            request_id
        })
    )?;
    warn_of_gaps(context, &response);
    read_back(context, response.id).await
}

/// Returns the text of the reasons. A code counts only by its display text.
fn parse_reason(body: &Value) -> Option<String> {
    let texts: Vec<_> = items(&body["reasonCode"])
        .iter()
        .filter_map(|it| it["text"].as_str().or_else(|| it["coding"][0]["display"].as_str()))
        .collect();
    (!texts.is_empty()).then(|| texts.join("; "))
}

/// Says what the cluster had to assume about a new referral.
fn warn_of_gaps(context: &Context, response: &v1::ReferralChangeResponse) {
    if response.adult_assumed {
        context.warn(t!("fhir-adult-assumed"));
    }
    if response.assumed_pathway != 0 {
        let code = pathways::pathway(response.assumed_pathway).to_csv_field();
        context.warn(t!("fhir-pathway-assumed", code));
    }
    if response.needs_onset {
        context.warn(t!("fhir-onset-missing", extension = ONSET_EXTENSION));
    }
    if response.summary_omitted {
        context.warn(t!("fhir-not-stored", fields = "ServiceRequest.reasonCode"));
    }
}

/// Rejects a priority that promises more urgency than the triage level gives. An emergency opens
/// other institutions' beds, so only a triage level can declare one.
fn check_priority(body: &Value, level: v1::Triage, policy: Option<&v1::Policy>) -> Result<()> {
    let field = "ServiceRequest.priority";
    match (body["priority"].as_str(), level) {
        (None | Some("routine"), _)
        | (Some("urgent"), v1::Triage::Yellow)
        | (Some("urgent" | "asap"), v1::Triage::Orange) => Ok(()),
        _ if is_emergency(policy, level.into()) => Ok(()),
        (_, v1::Triage::Unspecified) => {
            Err(Error::unprocessable(field, t!("fhir-triage-required", system = TRIAGE.url())))
        }
        _ => Err(Error::contradictory(field, DETAIL)),
    }
}

/// Rejects a referral that names slots as a study does, because they would not be booked.
fn check_supporting_info(context: &Context) -> Result<()> {
    let mut references = items(&context.body["supportingInfo"]).iter().filter_map(reference_text);
    if references.any(|text| text.contains("Slot/")) {
        return Err(Error::unsupported("ServiceRequest.supportingInfo"));
    }
    Ok(())
}

/// Rejects a conditional create that may repeat an open referral whose identifier has expired.
async fn check_no_older_referral(
    context: &Context,
    origin: &str,
    person: &Bytes,
    need: &v1::Need,
) -> Result<()> {
    let origin = origin.to_owned();
    let person = person.clone();
    let open = rpc!(context, Referrals.list_referrals(ListReferralsRequest { origin, person }))?;
    let is_old = |time| context.now.seconds_since(time) >= REQUEST_RETENTION_SECONDS;
    let mut older =
        open.referrals.iter().filter(|it| time::moment(it.request_time).is_some_and(is_old));
    match older.find(|referral| is_for(referral, need)) {
        Some(referral) => Err(Error::duplicate(t!("fhir-identifier-expired", id = referral.id))),
        None => Ok(()),
    }
}

/// Withdraws a referral.
pub async fn withdraw(context: &Context) -> Result<Value> {
    let name = Name::Referral(context.parse_id(ids::number)?).to_string();
    let reason = CloseReason::Withdrawn.into();
    let request_id = context.request_id().await?;
    let response =
        rpc!(context, Referrals.close_referral(CloseReferralRequest { name, reason, request_id }))?;
    read_back(context, response.id).await
}

async fn read_back(context: &Context, id: u64) -> Result<Value> {
    let unread = |_| Error::applied_but_not_read(&format!("ServiceRequest/{id}"));
    Ok(resource(&fetch(context, id).await.map_err(unread)?, context.language()))
}

/// Parses what the patient needs, and the triage level. A detail that is not understood is
/// rejected, because ignoring it could send the patient to an unsuitable place.
fn parse_need(body: &Value, zone: Zone) -> Result<(v1::Need, i32)> {
    let mut need = v1::Need { kind: Some(parse_kind(body, zone)?), ..Default::default() };
    let mut triage = 0;
    let known = [TRIAGE.name, SEX.name, CARE_LEVEL.name, BED_ATTRIBUTE, CAPABILITY, PATHWAY.name];
    let unknown = || Error::invalid(DETAIL, &known.map(system).join(" | "));
    for detail in items(&body["orderDetail"]) {
        let mut codes =
            known.into_iter().filter_map(|name| Some((name, code_in(detail, &system(name))?)));
        let (Some((name, code)), None) = (codes.next(), codes.next()) else {
            return Err(unknown());
        };
        match (name, &mut need.kind) {
            _ if name == TRIAGE.name => set_once(&mut triage, TRIAGE.parse(DETAIL, code)?)?,
            _ if name == SEX.name => set_once(&mut need.sex, SEX.parse(DETAIL, code)?)?,
            _ if name == CARE_LEVEL.name => {
                set_once(&mut need.level, CARE_LEVEL.parse(DETAIL, code)?)?
            }
            _ if name == PATHWAY.name && code == NO_PATHWAY => need.no_pathway = true,
            _ if name == PATHWAY.name => set_once(&mut need.pathway, PATHWAY.parse(DETAIL, code)?)?,
            (CAPABILITY, _) => need.capabilities.push(code.to_owned()),
            (BED_ATTRIBUTE, Some(need::Kind::Bed(bed))) => match code {
                "adult" => set_once(&mut bed.age_group, v1::AgeGroup::Adult.into())?,
                "paediatric" => set_once(&mut bed.age_group, v1::AgeGroup::Paediatric.into())?,
                "newborn" => need.age_class = v1::AgeClass::Newborn.into(),
                "pregnant" => need.pregnant = true,
                "isolation" => bed.isolation = true,
                "ventilator" => bed.ventilator = true,
                _ => {
                    return Err(Error::invalid(
                        DETAIL,
                        "adult | paediatric | newborn | pregnant | isolation | ventilator",
                    ));
                }
            },
            _ => return Err(unknown()),
        }
    }
    let kinds = system(SERVICE_KIND);
    let own = kind_concept(service_kind(&need), Language::default());
    let mut categories = items(&body["category"]).iter().filter_map(|it| code_in(it, &kinds));
    if categories.any(|code| Some(code) != code_in(&own, &kinds)) {
        return Err(Error::contradictory("ServiceRequest.category", "ServiceRequest.code"));
    }
    need.onset_time = parse_onset(body, zone)?.and_then(api::time::timestamp);
    Ok((need, triage))
}

fn parse_onset(body: &Value, zone: Zone) -> Result<Option<Moment>> {
    let field = "ServiceRequest.extension.valueDateTime";
    let mut onsets = items(&body["extension"]).iter().filter(|it| it["url"] == ONSET_EXTENSION);
    let Some(onset) = onsets.next() else { return Ok(None) };
    if onsets.next().is_some() {
        return Err(Error::too_many_values(field, 1));
    }

    // A date alone would count from midnight.
    let text = onset["valueDateTime"]
        .as_str()
        .filter(|text| text.contains('T'))
        .ok_or_else(|| Error::invalid(field, "YYYY-MM-DDThh:mm:ss+zz:zz"))?;
    let [start, _] = time::span(field, text, zone)?;
    Ok(Some(start))
}

/// Sets an enum's value, unless an earlier detail gave it another.
fn set_once(field: &mut i32, value: i32) -> Result<()> {
    if *field != 0 && *field != value {
        return Err(Error::conflicting(DETAIL));
    }
    *field = value;
    Ok(())
}

fn parse_kind(body: &Value, zone: Zone) -> Result<need::Kind> {
    let field = "ServiceRequest.code";
    if let Some(code) = code_in(&body["code"], &BED_AREA.url()) {
        // The search for a bed starts at once.
        if !body["occurrencePeriod"].is_null() {
            return Err(Error::unsupported("ServiceRequest.occurrencePeriod"));
        }
        let area = BED_AREA.parse(field, code)?;
        return Ok(need::Kind::Bed(v1::BedNeed { area, ..Default::default() }));
    }
    let missing = || Error::required(field, &format!("{} | {}", BED_AREA.url(), SPECIALTY.url()));
    let code = code_in(&body["code"], &SPECIALTY.url()).ok_or_else(missing)?;
    let fields = ["ServiceRequest.occurrencePeriod.start", "ServiceRequest.occurrencePeriod.end"];
    let ends = ["start", "end"].map(|key| body["occurrencePeriod"][key].as_str());
    let window = Window::from_period(fields, ends, zone)?;
    let [earliest_time, latest_time] = window.timestamps();
    let slot =
        v1::SlotNeed { specialty: SPECIALTY.parse(field, code)?, earliest_time, latest_time };
    let is_remote = |category| code_in(category, &system(SERVICE_KIND)) == Some("teleconsultation");
    Ok(if items(&body["category"]).iter().any(is_remote) {
        need::Kind::Teleconsultation(slot)
    } else {
        need::Kind::Outpatient(slot)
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

fn service_kind(need: &v1::Need) -> Option<Kind> {
    need.kind.map(|kind| match kind {
        need::Kind::Bed(v1::BedNeed { area, age_group, isolation, ventilator }) => {
            Kind::Bed(v1::BedType { area, age_group, isolation, ventilator, censable: false })
        }
        need::Kind::Outpatient(slot) => Kind::Outpatient(slot.specialty),
        need::Kind::Teleconsultation(slot) => Kind::Teleconsultation(slot.specialty),
    })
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
        let kind = service_kind(need);
        let (code, mut details) = match kind {
            Some(Kind::Bed(bed)) => (BED_AREA.concept(bed.area, language), bed_attributes(&bed)),
            _ => (specialty_concept(kind, language), Vec::new()),
        };
        let is_newborn = need.age_class() == v1::AgeClass::Newborn;
        details.extend(is_newborn.then(|| concept(BED_ATTRIBUTE, "newborn")));
        details.extend(need.pregnant.then(|| concept(BED_ATTRIBUTE, "pregnant")));

        let coded =
            [(TRIAGE, urgency), (SEX, need.sex), (CARE_LEVEL, need.level), (PATHWAY, need.pathway)]
                .into_iter()
                .filter(|(_, number)| *number != 0);
        details.extend(coded.map(|(system, number)| system.concept(number, language)));
        details.extend(need.capabilities.iter().map(|code| concept(CAPABILITY, code)));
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
        CloseReason::Returned
        | CloseReason::Discharged
        | CloseReason::Unreturned
        | CloseReason::Advised => "completed",
        _ => "revoked",
    };
    let subject = match patient_reference(&referral.person) {
        Value::Null => json!({ "display": t!(language, "fhir-patient-not-identified") }),
        subject => subject,
    };
    let accepted = referral.offers.iter().rfind(|offer| {
        offer.answer() == v1::OfferAnswer::Accepted && !referral.commitment.is_empty()
    });
    let alert = (referral.alert != 0).then(|| labels::bed_alert(referral.alert));
    let receipt = referral.acknowledgement.as_ref().map(|it| labels::acknowledgement(it.status));
    let notes = [alert, receipt]
        .map(|note| note.map(|note| json!({ "text": note.to_display_text(language) })));
    let treatment = referral.treatment.as_ref().map(|it| {
        json!({ "url": TREATMENT_EXTENSION, "valueCoding": TREATMENT.coding(it.tier, language) })
    });
    let onset =
        instant(need.onset_time).map(|it| json!({ "url": ONSET_EXTENSION, "valueDateTime": it }));
    let assumed =
        need.pathway_assumed.then(|| json!({ "url": ASSUMED_EXTENSION, "valueBoolean": true }));
    json!({
        "resourceType": "ServiceRequest",
        "id": referral.id.to_string(),
        "extension": [{
            "url": STAGE_EXTENSION,
            "valueCoding": STAGE.coding(referral.stage, language),
        }, treatment, onset, assumed],
        "status": status,
        "intent": "order",
        "category": [concepts.category],
        "priority": priority(referral.urgency()),
        "code": concepts.code,
        "orderDetail": concepts.details,
        "subject": subject,
        "occurrencePeriod": period,
        "authoredOn": instant(referral.request_time),
        "requester": reference("Organization", referral.origin.clues()),
        "note": notes,
        "performer": [accepted.map(|it| reference("Organization", it.service.clues()))],
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use v1::Triage::{Orange, Red, Yellow};

    #[test]
    fn onset_needs_one_time_of_day_and_is_returned() {
        let parse = |times: &[&str]| {
            let onset = |time| json!({ "url": ONSET_EXTENSION, "valueDateTime": time });
            let body = json!({
                "code": BED_AREA.concept(v1::BedArea::Emergency.into(), Language::default()),
                "extension": times.iter().map(onset).collect::<Vec<_>>(),
            });
            parse_need(&body, Zone::MEXICO_CITY).ok().map(|(need, _)| need)
        };
        let time = "2027-01-05T14:30:00-06:00";
        for invalid in [&["2027-01-05"][..], &["2027-01-05T14:30:00"], &[time, time]] {
            assert_eq!(parse(invalid), None, "{invalid:?}");
        }

        let referral = v1::Referral { need: parse(&[time]), ..Default::default() };
        assert_eq!(resource(&referral, Language::default())["extension"][2]["valueDateTime"], time);
    }

    #[test]
    fn priority_follows_the_policys_emergency_threshold() {
        for (threshold, level, priority, is_accepted) in [
            (Orange, Orange, "stat", true),
            (Orange, Yellow, "stat", false),
            (Yellow, Yellow, "stat", true),
            (Red, Orange, "stat", false),
            (Red, Orange, "asap", true),
        ] {
            let policy = v1::Policy { emergency_triage: threshold.into(), ..Default::default() };
            let checked = check_priority(&json!({ "priority": priority }), level, Some(&policy));
            assert_eq!(checked.is_ok(), is_accepted, "{threshold:?} {level:?} {priority}");
        }
    }
}

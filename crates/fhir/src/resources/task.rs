//! Task: the offer of a referral to one facility, which accepts or rejects it. A Task describes the
//! need and never names the patient.
//!
//! An emergency patient's bed is booked without asking. Its Task is therefore `accepted` from the
//! start, and has a tag until the ward acknowledges the patient by sending that status itself.

use super::referral::{self, NeedConcepts};
use super::update;
use crate::context::Context;
use crate::elements::{Elements, Form};
use crate::error::{Error, Result};
use crate::ids;
use crate::parameters::Parameter;
use crate::reply::{Page, select_page};
use crate::terminology::{ANSWER, REFUSAL, code_in, reference, system};
use crate::time;
use api::convert::acknowledgement;
use api::names::{Name, NameField};
use api::v1::{self, OfferAnswer};
use i18n::Language;
use serde_json::{Value, json};

/// The search parameters.
pub const SEARCH: &[Parameter] = &[
    Parameter::new("owner", "reference"),
    Parameter::new("focus", "reference"),
    Parameter::new("_tag", "token"),
];

/// The tag of an emergency that its ward has yet to acknowledge.
const UNACKNOWLEDGED: &str = "unacknowledged";

const TASK_CODES: &str = "http://hl7.org/fhir/CodeSystem/task-code";

/// The elements of an answer to an offer.
const ELEMENTS: Elements = Elements {
    read: &[
        ("status", Form::Text),
        ("statusReason", Form::Object),
        ("businessStatus", Form::Object),
        ("intent", Form::Text),
        ("priority", Form::Text),
        ("code", Form::Object),
        ("focus", Form::Object),
        ("requester", Form::Object),
        ("owner", Form::Object),
        ("location", Form::Object),
        ("restriction", Form::Object),
        ("restriction.period", Form::Object),
        ("restriction.period.end", Form::Text),
        ("input", Form::List),
        ("input.type", Form::Object),
        ("input.valueCodeableConcept", Form::Object),
        ("output", Form::List),
    ],
    descriptive: "identifier description authoredOn lastModified note relevantHistory",
};

/// The terms of an offer, which an answer cannot change.
const TERMS: &[&str] = &[
    "intent",
    "code",
    "focus",
    "requester",
    "owner",
    "location",
    "input.valueCodeableConcept",
    "output.valueReference",
];

/// Parses an ID, `{referral}-{offer}`.
fn parse_id(id: &str) -> Option<(u64, u32)> {
    let (referral, offer) = id.split_once('-')?;
    Some((ids::number(referral)?, ids::number(offer)?.try_into().ok()?))
}

/// Reads an offer.
pub async fn read(context: &Context) -> Result<Value> {
    let (id, number) = context.parse_id(parse_id)?;
    let task = find_offer(&referral::fetch(context, id).await?, number, context.language());
    task.ok_or_else(|| Error::not_found("Task"))
}

/// Searches the open or unacknowledged offers to a facility, or the offers of a referral.
pub async fn search(context: &Context) -> Result<Page> {
    let language = context.language();
    if context.parameters.get("_tag").is_some() {
        context.parameters.exclude("_tag", &["focus"])?;
    }
    if context.parameters.exactly_one(&["owner", "focus"])? == "owner" {
        let parent = context.facility_parameter("owner", "Organization")?;
        match context.parameters.get("_tag") {
            Some(UNACKNOWLEDGED) => return search_unacknowledged(context, parent).await,
            Some(_) => return Err(Error::invalid("_tag", UNACKNOWLEDGED)),
            None => {}
        }
        let (page_size, page_token) = context.parameters.page()?;
        let page = rpc!(
            context,
            Referrals.list_offers(ListOffersRequest { parent, page_size, page_token })
        )?;
        let tasks = page.offers.iter().map(|offer| resource(offer, language));
        return Ok(Page::new(tasks, page.next_page_token));
    }
    let focus = context.parameters.get("focus").unwrap_or_default();
    let id = context
        .referenced_id("ServiceRequest", focus)
        .and_then(ids::number)
        .ok_or_else(|| Error::invalid("focus", "ServiceRequest/ID"))?;
    let referral = referral::fetch(context, id).await?;
    let numbers = referral.offers.iter().map(|offer| offer.number).collect();
    let (numbers, next) = select_page(context, numbers, |number| (*number).into())?;
    let tasks = numbers.into_iter().filter_map(|number| find_offer(&referral, number, language));
    Ok(Page::new(tasks, next))
}

async fn search_unacknowledged(context: &Context, asked: String) -> Result<Page> {
    let (page_size, page_token) = context.parameters.page()?;
    let unacknowledged = true;
    let without_people = true;
    let page = rpc!(
        context,
        Referrals.list_referrals(ListReferralsRequest {
            asked,
            unacknowledged,
            without_people,
            page_size,
            page_token
        })
    )?;
    let tasks = page.referrals.iter().filter_map(|referral| {
        find_offer(referral, emergency_offer(referral)?.number, context.language())
    });
    Ok(Page::new(tasks, page.next_page_token))
}

/// Returns the offer whose ward owes, or has given, an acknowledgement.
fn emergency_offer(referral: &v1::Referral) -> Option<&v1::Offer> {
    referral.acknowledgement.as_ref()?;
    referral.offers.iter().find(|offer| offer.answer() == OfferAnswer::Accepted)
}

/// Acknowledges a patient at the body's priority, so that an outdated Task is rejected.
async fn acknowledge(context: &Context, name: String, ward: String) -> Result<Value> {
    use v1::Triage::{Green, Orange, Red, Yellow};
    let priority = context.body["priority"].as_str();
    let told =
        [Red, Orange, Yellow, Green].into_iter().find(|it| referral::priority(*it) == priority);
    let urgency = told.map_or(0, i32::from);
    let request_id = context.request_id().await?;
    rpc!(
        context,
        Referrals.acknowledge_referral(AcknowledgeReferralRequest {
            name,
            ward,
            urgency,
            request_id
        })
    )?;
    read(context).await.map_err(|_| Error::applied_but_not_read(&format!("Task/{}", context.id)))
}

/// Accepts or rejects an offer.
pub async fn update(context: &Context) -> Result<Value> {
    let (id, offer) = context.parse_id(parse_id)?;
    let (accepted, refusal) = match context.body["status"].as_str() {
        Some("accepted") => (true, 0),
        Some("rejected") => {
            let field = "Task.statusReason";
            let code = code_in(&context.body["statusReason"], &REFUSAL.url())
                .ok_or_else(|| Error::required(field, &REFUSAL.expected()))?;
            (false, REFUSAL.parse(field, code)?)
        }
        _ => return Err(Error::invalid("Task.status", "accepted | rejected")),
    };
    if accepted && code_in(&context.body["statusReason"], &REFUSAL.url()).is_some() {
        return Err(Error::contradictory("Task.statusReason", "Task.status"));
    }
    ELEMENTS.check(context, &context.body)?;
    update::check(context, read(context).await, TERMS).await?;
    let name = Name::Referral(id).to_string();
    if accepted
        && let Ok(current) = referral::fetch(context, id).await
        && let Some(booked) = emergency_offer(&current).filter(|it| it.number == offer)
    {
        return acknowledge(context, name, booked.service.clone()).await;
    }
    let request_id = context.request_id().await?;
    rpc!(
        context,
        Referrals.answer_offer(AnswerOfferRequest { name, offer, accepted, refusal, request_id })
    )?;
    // A facility that has rejected an offer may no longer read its referral.
    let referral = referral::fetch(context, id).await.ok();
    let task = referral.and_then(|referral| find_offer(&referral, offer, context.language()));
    Ok(task.unwrap_or_else(|| {
        json!({
            "resourceType": "Task",
            "id": context.id,
            "status": context.body["status"],
            "statusReason": REFUSAL.concept(refusal, context.language()),
            "intent": "order",
            "focus": reference("ServiceRequest", id),
        })
    }))
}

fn find_offer(referral: &v1::Referral, number: u32, language: Language) -> Option<Value> {
    let offer = v1::AskedOffer {
        referral: referral.name.clone(),
        origin: referral.origin.clone(),
        need: referral.need.clone(),
        urgency: referral.urgency,
        request_time: referral.request_time,
        offer: Some(referral.offers.iter().find(|offer| offer.number == number)?.clone()),
        ..Default::default()
    };
    let mut task = resource(&offer, language);
    if acknowledgement::awaited(referral).is_some()
        && emergency_offer(referral).is_some_and(|it| it.number == number)
    {
        task["meta"] = json!({ "tag": [{ "system": system("task-tag"), "code": UNACKNOWLEDGED }] });
    }
    Some(task)
}

fn resource(asked: &v1::AskedOffer, language: Language) -> Value {
    let offer = asked.offer.clone().unwrap_or_default();
    let referral = asked.referral.id();
    let status = match offer.answer() {
        OfferAnswer::Open | OfferAnswer::Unspecified => "requested",
        OfferAnswer::Agreed | OfferAnswer::Accepted => "accepted",
        OfferAnswer::Refused => "rejected",
        OfferAnswer::Unanswered => "failed",
        OfferAnswer::Lost | OfferAnswer::Ended | OfferAnswer::Declined => "cancelled",
    };
    let need = NeedConcepts::new(&asked.need.clone().unwrap_or_default(), asked.urgency, language);
    let details = need.details.into_iter().map(|detail| ("orderDetail", detail));
    let inputs = [("category", need.category), ("code", need.code)]
        .into_iter()
        .chain(details)
        .map(|(name, it)| json!({ "type": { "text": name }, "valueCodeableConcept": it }));
    let is_visit = matches!(offer.place.resource(), Some(Name::Slot { .. }));
    let appointment = (is_visit && offer.answer() == OfferAnswer::Accepted)
        .then(|| reference("Appointment", offer.commitment.id()))
        .filter(|reference| !reference.is_null());
    let place =
        if is_visit { offer.service.clues().to_owned() } else { ids::service_id(&offer.service) };
    let output =
        appointment.map(|it| json!({ "type": { "text": "Appointment" }, "valueReference": it }));
    let deadline = time::instant(offer.deadline_time, &offer.time_zone);
    json!({
        "resourceType": "Task",
        "id": format!("{referral}-{}", offer.number),
        "status": status,
        "statusReason": REFUSAL.concept(offer.refusal, language),
        "businessStatus": ANSWER.concept(offer.answer, language),
        "intent": "order",
        "priority": referral::priority(asked.urgency()),
        "code": { "coding": [{ "system": TASK_CODES, "code": "fulfill" }] },
        "focus": reference("ServiceRequest", referral),
        "requester": reference("Organization", asked.origin.clues()),
        "owner": reference("Organization", offer.service.clues()),
        "location": reference("Location", place),
        "restriction": { "period": { "end": deadline } },
        "input": inputs.collect::<Vec<_>>(),
        "output": [output],
    })
}

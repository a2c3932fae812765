//! Conditional create (`If-None-Exist`).
//!
//! A search followed by a create would let two concurrent retries both create. Instead, the
//! identifier determines the request ID, which the ledger applies once. The ledger also remembers a
//! rejection, so an identifier has a sequence of request IDs, and a request uses the first that was
//! not rejected. The identifier itself is never stored.

use crate::context::Context;
use crate::error::{Error, Result};
use crate::limits::CREATE_ATTEMPTS_MAX;
use crate::reply::{self, Reply};
use crate::resources::service_request;
use crate::routes::{Action, FindCreated};
use crate::terminology::items;
use api::convert::request::row_uuid;
use api::v1::{self, ErrorReason};
use http::StatusCode;
use i18n::t;
use serde_json::{Value, json};
use uuid::Uuid;

/// The distance between two attempts' request IDs. The rows of a bed report use those between.
const ATTEMPT_STEP: u32 = 256;

/// Creates a resource, unless the request's condition names one that was already created.
pub async fn create(context: &Context, create: Action<Value>, find: FindCreated) -> Result<Reply> {
    let Some(condition) = context.headers.get("if-none-exist") else {
        return Ok(reply::located(context, StatusCode::CREATED, create(context).await?));
    };
    let identifier = parse_condition(context, &String::from_utf8_lossy(condition.as_bytes()));
    let invalid = || Error::bad_request("If-None-Exist", t!("fhir-invalid-condition"));
    // Studies and referrals are numbered separately.
    let is_study = service_request::ordered_study(&context.body)?.is_some();
    // A bed report has no number, and a new count must not be dropped for a reused identifier.
    let body = &context.body;
    let count = (context.resource_type == "MeasureReport")
        .then(|| [&body["subject"], &body["period"]["start"], &body["group"]]);
    let key = json!([context.resource_type, is_study, count, identifier.ok_or_else(invalid)?]);
    let first = (context.backend.shared_request_id)(key.to_string().into_bytes()).await?;
    for attempt in 0..CREATE_ATTEMPTS_MAX {
        let id = row_uuid(first.as_u128(), attempt * ATTEMPT_STEP);
        let outcome = match recorded_outcome(context, id).await? {
            Some(outcome) => outcome,
            None => {
                let conditional_id = Some(Uuid::from_u128(id));
                match create(&Context { conditional_id, ..context.clone() }).await {
                    Ok(created) => {
                        return Ok(reply::located(context, StatusCode::CREATED, created));
                    }
                    // A concurrent request with another body or author came first.
                    Err(error) if error.reason == Some(ErrorReason::RequestReused) => {
                        recorded_outcome(context, id).await?.ok_or(error)?
                    }
                    Err(error) => return Err(error),
                }
            }
        };
        if outcome.reason() != ErrorReason::Unspecified {
            continue;
        }
        match find(context, outcome.number()).await {
            Ok(Some(existing)) => return Ok(reply::located(context, StatusCode::OK, existing)),
            Ok(None) => {}
            Err(error) if error.is_denied() || error.is_missing() => {
                return Err(Error::identifier_used(context.resource_type));
            }
            Err(error) => return Err(error),
        }
    }
    Err(Error::duplicate(t!("fhir-too-many-attempts", max = CREATE_ATTEMPTS_MAX)))
}

/// Returns the system and value of the body's identifier that a condition searches for.
fn parse_condition<'a>(context: &'a Context, condition: &str) -> Option<[&'a str; 2]> {
    // Some clients send the whole URL of the search.
    let path = format!("{}?", context.resource_type);
    let query = condition.split_once(&path).map_or(condition, |(_, query)| query);
    let pairs: Vec<_> = form_urlencoded::parse(query.trim_start_matches('?').as_bytes())
        .filter(|(name, _)| name != "_format" && name != "_pretty")
        .collect();
    let token = match &pairs[..] {
        [(name, token)] if name == "identifier" => token,
        _ => return None,
    };
    let mut identifiers =
        items(&context.body["identifier"]).iter().chain([&context.body["masterIdentifier"]]);
    identifiers.find_map(|identifier| {
        let system = identifier["system"].as_str().unwrap_or_default();
        let value = identifier["value"].as_str().filter(|value| !value.is_empty())?;
        (*token == value || *token == format!("{system}|{value}")).then_some([system, value])
    })
}

/// Returns an attempt's outcome; `None` if the ledger has not seen it. A bed report has a command
/// for each ward, and counts as rejected if any of them was.
async fn recorded_outcome(context: &Context, attempt: u128) -> Result<Option<v1::Outcome>> {
    let rows = if context.resource_type == "MeasureReport" { 1..ATTEMPT_STEP } else { 0..1 };
    let mut outcome = None;
    for row in rows {
        let request_id = Uuid::from_u128(row_uuid(attempt, row)).to_string();
        match rpc!(context, Bookings.look_up_request(LookUpRequestRequest { request_id })) {
            Err(error) if error.reason == Some(ErrorReason::UnknownRequest) => break,
            result => outcome = result?.outcome,
        }
        if outcome.as_ref().is_some_and(|it| it.reason() != ErrorReason::Unspecified) {
            break;
        }
    }
    Ok(outcome)
}

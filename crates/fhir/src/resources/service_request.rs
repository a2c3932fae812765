//! ServiceRequest: passes each interaction to the referrals or to the studies.

use super::references::agrees;
use super::{patient, referral, study, update};
use crate::context::Context;
use crate::error::{Error, Result};
use crate::parameters::Parameter;
use crate::reply::{Page, chain_pages};
use crate::terminology::{BED_AREA, SPECIALTY, code_in};
use api::names::Name;
use serde_json::Value;

/// The search parameters. Only a search by patient finds studies.
pub const SEARCH: &[Parameter] = &[
    Parameter::new("requester", "reference"),
    Parameter::new("performer", "reference"),
    patient::BY_ID,
    patient::BY_CURP,
];

/// The parameters of a create. They apply only to a referral.
pub const CREATE: &[Parameter] = &[Parameter::new("allow-conflict", "token")];

/// Reads a study or a referral.
pub async fn read(context: &Context) -> Result<Value> {
    match study::requested_name(context) {
        Some(name) => study::read(context, name).await,
        None => referral::read(context).await,
    }
}

/// Searches a patient's studies and open referrals, or the open referrals of facilities.
pub async fn search(context: &Context) -> Result<Page> {
    if !context.parameters.texts().any(|(name, _)| context.parameters.names_patient(name)) {
        let (size, token) = context.parameters.page()?;
        return referral::search(context, None, size, token).await;
    }
    let by = context.parameters.exactly_one(&["patient", "patient.identifier"])?;
    context.parameters.exclude(by, &["requester", "performer"])?;
    let person = patient::searched(context, by).await?;
    let studies = |size, token| study::search(context, person, size, token);
    let referrals = |size, token| referral::search(context, Some(person), size, token);
    Ok(chain_pages(context, studies, referrals).await?.about(person))
}

/// Returns the kind of study in a resource's `code`; `None` if it orders no study.
pub fn ordered_study(resource: &Value) -> Result<Option<i32>> {
    let field = "ServiceRequest.code";
    let Some(code) = code_in(&resource["code"], &SPECIALTY.url()) else { return Ok(None) };
    if code_in(&resource["code"], &BED_AREA.url()).is_some() {
        return Err(Error::conflicting(field));
    }
    let specialty = SPECIALTY.parse(field, code)?;
    Ok(api::convert::service::is_study(specialty).then_some(specialty))
}

/// Books a study if `code` is a kind of study, and otherwise requests a referral.
pub async fn create(context: &Context) -> Result<Value> {
    context.require_values(&[("status", "active"), ("intent", "order")])?;
    match ordered_study(&context.body)? {
        Some(specialty) => {
            context.parameters.exclude("ServiceRequest.code", &["allow-conflict"])?;
            study::create(context, specialty).await
        }
        None => referral::create(context).await,
    }
}

/// Returns the study or referral that an earlier create made.
pub async fn find_created(context: &Context, number: u64) -> Result<Option<Value>> {
    let existing = match ordered_study(&context.body)? {
        Some(_) => study::read(context, Name::Study(number).to_string()).await?,
        None => referral::read_created(context, number).await?,
    };
    if !agrees(context, &context.body["code"], &existing["code"]) {
        return Err(Error::identifier_used("ServiceRequest"));
    }
    patient::if_same_subject(context, existing).await
}

/// Cancels a study or withdraws a referral, which is the only update that is supported.
pub async fn update(context: &Context) -> Result<Value> {
    context.require_values(&[("status", "revoked")])?;
    update::check(context, read(context).await, &["intent", "code"]).await?;
    match study::requested_name(context) {
        Some(name) => study::cancel(context, name).await,
        None => referral::withdraw(context).await,
    }
}

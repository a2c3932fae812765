//! ServiceRequest: passes each interaction to the referrals or to the studies.

use super::{patient, referral, study};
use crate::context::Context;
use crate::error::{Error, Result};
use crate::parameters::Parameter;
use crate::reply::Reply;
use crate::terminology::{SPECIALTY, code_in};

/// The search parameters. A search by patient finds studies, and any other finds referrals.
pub const SEARCH: &[Parameter] = &[
    Parameter::new("requester", "reference"),
    Parameter::new("performer", "reference"),
    patient::BY_ID,
    patient::BY_CURP,
];

/// Reads a study or a referral.
pub async fn read(context: &Context) -> Result<Reply> {
    match study::requested_name(context) {
        Some(name) => study::read(context, name).await,
        None => referral::read(context).await,
    }
}

/// Searches a patient's studies, or the open referrals.
pub async fn search(context: &Context) -> Result<Reply> {
    if !context.parameters.texts().any(|(name, _)| context.parameters.names_patient(name)) {
        return referral::search(context).await;
    }
    let by = context.parameters.exactly_one(&["patient", "patient.identifier"])?;
    context.parameters.exclude(by, &["requester", "performer"])?;
    study::search(context, by).await
}

/// Books a study if `code` is a kind of study, and otherwise requests a referral.
pub async fn create(context: &Context) -> Result<Reply> {
    context.require_values(&[("status", "active"), ("intent", "order")])?;
    let code = code_in(&context.body["code"], &SPECIALTY.url());
    let specialty = code.map(|code| SPECIALTY.parse("ServiceRequest.code", code)).transpose()?;
    match specialty.filter(|it| wire::convert::service::is_study(*it)) {
        Some(specialty) => study::create(context, specialty).await,
        None => referral::create(context).await,
    }
}

/// Cancels a study or withdraws a referral, which is the only update that is supported.
pub async fn update(context: &Context) -> Result<Reply> {
    if context.body["status"] != "revoked" {
        return Err(Error::invalid("ServiceRequest.status", "revoked"));
    }
    match study::requested_name(context) {
        Some(name) => study::cancel(context, name).await,
        None => referral::withdraw(context).await,
    }
}

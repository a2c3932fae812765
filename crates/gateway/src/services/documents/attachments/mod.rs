//! Lists, releases and removes attached files.

pub(super) mod download;
mod maintenance;
mod transfer;
pub(super) mod upload;

use crate::access::Resource;
use crate::admission::CallContext;
use crate::care::{facility_or_own, is_citizen};
use crate::errors::ApiError;
use crate::state::GatewayState;
use api::convert::care::attachment;
use api::{FieldError, Problem, names, v1};
use ledger::model::{Attachment, AttachmentId, AttachmentParent, FacilityId};
use ledger::operations::{ReleaseAttachment, RemoveAttachment};
use ledger::{Operation, Rejection, View};

pub(super) const fn has_store(gateway: &GatewayState) -> bool {
    gateway.settings.documents.is_some()
}

fn resolve_parent(view: &View, name: &str) -> Result<AttachmentParent, ApiError> {
    let request = match name.split('/').next() {
        Some("referrals") => {
            return Ok(AttachmentParent::ToReferral { referral: names::referral("parent", name)? });
        }
        Some("documentRequests") => names::numbered("parent", name)?,
        Some("studies") => {
            let study = view.studies().get(names::numbered("parent", name)?);
            study.ok_or(Rejection::UnknownStudy)?.result.ok_or(Rejection::UnknownDocumentRequest)?
        }
        _ => {
            let pattern = "referrals/{id} | studies/{id} | documentRequests/{id}";
            return Err(FieldError::new("parent", Problem::MalformedName { pattern }).into());
        }
    };
    Ok(AttachmentParent::ToRequest { request })
}

/// Resolves a request's `facility`, and checks that the caller works there.
fn acting_facility(
    gateway: &GatewayState,
    call: &CallContext,
    view: &View,
    name: &str,
) -> Result<FacilityId, ApiError> {
    let facility = facility_or_own(view, call, name)?;
    gateway.check_access(call, view, &Resource::Facility(facility))?;
    Ok(view.surviving_facility(facility))
}

/// Returns an attachment that the caller may know of and, for staff, their facility.
fn find<'a>(
    gateway: &GatewayState,
    call: &CallContext,
    view: &'a View,
    id: AttachmentId,
    facility: &str,
) -> Result<(&'a Attachment, Option<FacilityId>), ApiError> {
    let found = view
        .attachments()
        .get(id)
        .filter(|it| it.released || !is_citizen(call))
        .ok_or(Rejection::UnknownAttachment)?;
    if is_citizen(call) {
        gateway.check_access(call, view, &Resource::Document(found.person, Vec::new()))?;
        return Ok((found, None));
    }
    let reader = acting_facility(gateway, call, view, facility)?;
    if found.file.is_none() && matches!(found.parent, AttachmentParent::ToRequest { .. }) {
        return Err(Rejection::UnknownAttachment.into());
    } else if !view.is_attachment_reader(found, reader) {
        return Err(Rejection::NotYours.into());
    }
    Ok((found, Some(reader)))
}

pub(super) async fn get(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::GetAttachmentRequest,
) -> Result<v1::AttachmentResponse, ApiError> {
    let call = &call.with_author(input.author.as_ref())?;
    let id = names::numbered("name", &input.name)?;
    let view = gateway.read(call, input.consistency.as_ref()).await?;
    let (found, _) = find(gateway, call, &view, id, &input.facility)?;
    if !call.caller.is_patient() {
        gateway.record_listed_people(call, [found.person]);
    }
    let attachment = Some(attachment::message(&view, id, found));
    Ok(v1::AttachmentResponse { attachment, revision: view.revision().0 })
}

pub(super) async fn list(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::GetAttachmentsRequest,
) -> Result<v1::GetAttachmentsResponse, ApiError> {
    let call = &call.with_author(input.author.as_ref())?;
    let view = gateway.read(call, input.consistency.as_ref()).await?;
    let parent = match input.parent.as_str() {
        "" => None,
        name => Some(resolve_parent(&view, name)?),
    };
    let person = match (parent, call.caller.person) {
        (_, Some(own)) if is_citizen(call) => own,
        (Some(parent), _) => {
            let reader = acting_facility(gateway, call, &view, &input.facility)?;
            let (person, parties) = view.attachment_parties(parent)?;
            if !parties.contains(&Some(reader)) {
                return Err(Rejection::NotYours.into());
            }
            person
        }
        (None, _) => return Err(FieldError::new("parent", Problem::Missing).into()),
    };
    let mut all = view.rows_of(view.attachments(), person);
    all.retain(|(id, it)| {
        parent.is_none_or(|parent| it.parent == parent)
            && find(gateway, call, &view, *id, &input.facility).is_ok()
    });
    if !all.is_empty() && !call.caller.is_patient() {
        gateway.record_listed_people(call, [person]);
    }
    let attachments = all.into_iter().rev().map(|(id, it)| attachment::message(&view, id, it));
    Ok(v1::GetAttachmentsResponse {
        attachments: attachments.collect(),
        accepts_upload: has_store(gateway),
        revision: view.revision().0,
    })
}

pub(super) async fn release(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::ReleaseAttachmentRequest,
) -> Result<v1::ChangeResponse, ApiError> {
    let attachment = names::numbered("name", &input.name)?;
    let operation =
        |_: &View, _: &_| Ok(Operation::ReleaseAttachment(ReleaseAttachment { attachment }));
    gateway.change_without_result(call, input, operation).await
}

pub(super) async fn remove(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::RemoveAttachmentRequest,
) -> Result<v1::ChangeResponse, ApiError> {
    let attachment = names::numbered("name", &input.name)?;
    let operation =
        |_: &View, _: &_| Ok(Operation::RemoveAttachment(RemoveAttachment { attachment }));
    gateway.change_without_result(call, input, operation).await
}

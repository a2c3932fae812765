//! Receives a file in parts, and attaches it once the store has all of them.
//!
//! The ledger learns of a file only when it is complete, so a failed upload changes no record.

use super::transfer::{Transfer, identity_keys, with_store};
use super::{acting_facility, has_store, resolve_parent};
use crate::admission::CallContext;
use crate::care::view_after;
use crate::document_store::{FileId, random_bytes};
use crate::errors::ApiError;
use crate::state::GatewayState;
use api::convert::care::attachment;
use api::limits::FILE_PART_BYTES;
use api::v1::ErrorReason;
use api::{FieldError, Problem, v1};
use hex::FromHex;
use i18n::{Texts, t};
use identity::Binding;
use identity::limits::SEALED_FILE_BYTES_MAX;
use ledger::limits::FILE_BYTES_MAX;
use ledger::model::{
    AttachmentParent, DocumentSource, FacilityId, FileFormat, Fingerprint, StoredFile,
};
use ledger::operations::{AddAttachment, AttachmentTarget};
use ledger::{Operation, Rejection, View};
use replica::Consistency;
use tonic::Code;

fn invalid_data(problem: impl Into<Texts<String>>) -> ApiError {
    FieldError::new("data", Problem::MalformedValue(problem.into())).into()
}

pub(crate) async fn start(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::StartUploadRequest,
) -> Result<v1::UploadResponse, ApiError> {
    let call = &call.with_author(input.author.as_ref())?;
    let view = gateway.replica.read(Consistency::Linearizable, call.deadline).await?;
    if !has_store(gateway) {
        return Err(ErrorReason::DocumentStoreMissing.into());
    }
    let custodian = acting_facility(gateway, call, &view, &input.facility)?;
    let parent = resolve_parent(&view, &input.parent)?;
    let sealed_to = match input.sealed_to.replace('-', "").as_str() {
        "" => None,
        digits => Some(<[u8; 8]>::from_hex(digits).or(Err(Rejection::WrongEnvelopeKey))?),
    };
    let target = AttachmentTarget { parent, custodian, release: input.release };
    target.precheck(&view, sealed_to.map(Fingerprint), gateway.now(&view))?;

    let id = FileId::new(gateway.clock.now().seconds());
    let mut transfer = Transfer::new(gateway, id);
    transfer.key = random_bytes::<32>().to_vec();
    transfer.parent = attachment::parent_name(parent);
    transfer.custodian = custodian.0;
    transfer.release = input.release;
    transfer.sealed_to = sealed_to.map(u64::from_be_bytes);
    let upload_token = transfer.to_token(gateway, call, Binding::Upload)?;
    with_store(gateway, call, move |store| store.begin(id)).await?;
    Ok(v1::UploadResponse { upload_token })
}

pub(crate) async fn write(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::UploadPartRequest,
) -> Result<v1::UploadResponse, ApiError> {
    let call = &call.with_author(input.author.as_ref())?;
    let mut transfer = Transfer::from_token(gateway, call, Binding::Upload, &input.upload_token)?;
    let offset = transfer.size as usize;
    let data = &input.data;
    let is_sealed = transfer.sealed_to.is_some();
    let bytes_max = if is_sealed { SEALED_FILE_BYTES_MAX } else { FILE_BYTES_MAX };
    if offset + data.len() > bytes_max {
        return Err(invalid_data(attachment::too_large()));
    }
    if !offset.is_multiple_of(FILE_PART_BYTES) || !(1..=FILE_PART_BYTES).contains(&data.len()) {
        return Err(invalid_data(t!("attachment-part-size", bytes = FILE_PART_BYTES)));
    }
    if offset == 0 {
        let format =
            if is_sealed { Some(FileFormat::Sealed) } else { attachment::detect_format(data) };
        transfer.format =
            format.ok_or_else(|| invalid_data(t!("attachment-format-unknown")))? as u32;
    }
    let id = transfer.file_id();
    let index = transfer.next_index();
    let object = id.encrypt(&transfer.key, index, data).ok_or(Rejection::Internal)?;
    transfer.advance(data)?;
    if !with_store(gateway, call, move |store| store.write(id, index, &object)).await? {
        return Err(ErrorReason::TransferExpired.into());
    }
    Ok(v1::UploadResponse { upload_token: transfer.to_token(gateway, call, Binding::Upload)? })
}

pub(crate) async fn finish(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::FinishUploadRequest,
) -> Result<v1::AttachmentResponse, ApiError> {
    let call = &call.with_author(input.author.as_ref())?;
    let transfer = Transfer::from_token(gateway, call, Binding::Upload, &input.upload_token)?;
    let result = attach(gateway, call, input, &transfer).await;
    let id = transfer.file_id();
    // The leader later ends an upload that remains, including one that the ledger has rejected:
    // another attempt to finish it may still be applied.
    let code = result.as_ref().err().map(ApiError::code);
    match code {
        None => {
            with_store(gateway, call, move |store| store.end(id, true)).await.unwrap_or_default()
        }
        Some(Code::InvalidArgument | Code::NotFound | Code::PermissionDenied) => {
            with_store(gateway, call, move |store| store.cancel(id)).await.unwrap_or_default();
        }
        Some(_) => {}
    }
    result
}

async fn attach(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::FinishUploadRequest,
    transfer: &Transfer,
) -> Result<v1::AttachmentResponse, ApiError> {
    let format = FileFormat::ALL
        .into_iter()
        .find(|it| *it as u32 == transfer.format)
        .ok_or_else(|| invalid_data(t!("care-document-empty")))?;
    let view = gateway.replica.read(Consistency::Linearizable, call.deadline).await?;
    let parent = resolve_parent(&view, &transfer.parent)?;
    let sha256 = transfer.sha256()?;
    if format != FileFormat::Sealed && indexed_hash(&view, parent).is_some_and(|it| it != sha256) {
        return Err(invalid_data(t!("care-document-hash-differs")));
    }
    let id = transfer.file_id();
    if !with_store(gateway, call, move |store| store.freeze(id)).await? {
        return Err(ErrorReason::TransferExpired.into());
    }
    let key = identity_keys(gateway)?.encrypt(Binding::FileKey(id.0), &transfer.key);
    let file = StoredFile {
        id: id.0,
        size: transfer.size,
        format,
        hash: transfer.ledger_hash(&transfer.key, format)?,
        key: key.ok_or(Rejection::Internal)?,
        sealed_to: transfer.sealed_to.map(u64::to_be_bytes).map(Fingerprint),
    };
    let custodian = FacilityId(transfer.custodian);
    let target = AttachmentTarget { parent, custodian, release: transfer.release };
    let add = AddAttachment { target, file };
    let operation = |_: &View, _: &_| Ok(Operation::AddAttachment(add.clone()));
    let changed = gateway.change(call, input, operation).await?;
    let (view, id) = view_after(gateway, call, None, &changed).await?;
    let record = view.attachments().get(id).ok_or(Rejection::UnknownAttachment)?;
    let attachment = Some(attachment::message(&view, id, record));
    Ok(v1::AttachmentResponse { attachment, revision: changed.revision.0 })
}

/// Returns the hash that a file must have, if it answers a request for a document of the index.
fn indexed_hash(view: &View, parent: AttachmentParent) -> Option<[u8; 32]> {
    let AttachmentParent::ToRequest { request } = parent else { return None };
    match view.document_requests().get(request)?.source {
        DocumentSource::Indexed { document } => Some(view.documents().get(document)?.hash),
        DocumentSource::StudyResult { .. } => None,
    }
}

pub(crate) async fn cancel(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::CancelUploadRequest,
) -> Result<v1::UploadResponse, ApiError> {
    let call = &call.with_author(input.author.as_ref())?;
    let transfer = Transfer::from_token(gateway, call, Binding::Upload, &input.upload_token)?;
    let id = transfer.file_id();
    with_store(gateway, call, move |store| store.cancel(id)).await?;
    Ok(v1::UploadResponse::default())
}

//! Returns a file in parts, after its read is committed.

use super::find;
use super::transfer::{Transfer, identity_keys, with_store};
use crate::admission::CallContext;
use crate::document_store::FileId;
use crate::errors::ApiError;
use crate::state::GatewayState;
use api::convert::care::attachment;
use api::v1::ErrorReason;
use api::{names, v1};
use identity::Binding;
use ledger::model::AttachmentId;
use ledger::operations::OpenAttachment;
use ledger::{Operation, Rejection};
use prost::bytes::Bytes;
use replica::Consistency;

pub(crate) async fn read(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::DownloadAttachmentRequest,
) -> Result<v1::DownloadAttachmentResponse, ApiError> {
    let call = &call.with_author(input.author.as_ref())?;
    let id = names::numbered("name", &input.name)?;
    let view = gateway.replica.read(Consistency::Linearizable, call.deadline).await?;
    let (record, reader) = find(gateway, call, &view, id, &input.facility)?;
    let file = record.file.clone().ok_or(Rejection::UnknownAttachment)?;
    let attachment = Some(attachment::message(&view, id, record));
    drop(view);
    let file_id = FileId(file.id);
    let mut transfer = match &input.download_token[..] {
        [] => Transfer::new(gateway, file_id),
        token => Transfer::from_token(gateway, call, Binding::Download, token)?,
    };
    if transfer.file_id() != file_id {
        return Err(ErrorReason::TransferExpired.into());
    }

    // Read the store first, so that a result does not count as received while the store is down.
    let index = transfer.next_index();
    let object = with_store(gateway, call, move |store| store.read(file_id, index))
        .await?
        .ok_or_else(|| report_damage(id))?;
    if input.download_token.is_empty() {
        let open = Operation::OpenAttachment(OpenAttachment { attachment: id, reader });
        gateway.record_reads(call, call.caller.author, vec![open]).await?;
    }
    let key = identity_keys(gateway)?
        .decrypt(Binding::FileKey(file.id), &file.key)
        .ok_or(ErrorReason::IdentityKeysMissing)?;
    let data = file_id.decrypt(&key, index, object).ok_or_else(|| report_damage(id))?;
    transfer.advance(&data)?;
    let download_token = if transfer.size < file.size {
        transfer.to_token(gateway, call, Binding::Download)?
    } else if transfer.ledger_hash(&key, file.format)? == file.hash {
        Bytes::new()
    } else {
        return Err(report_damage(id).into());
    };
    Ok(v1::DownloadAttachmentResponse { attachment, data: data.into(), download_token })
}

fn report_damage(attachment: AttachmentId) -> ErrorReason {
    tracing::error!(%attachment, "document store has a missing or damaged file");
    ErrorReason::FileDamaged
}

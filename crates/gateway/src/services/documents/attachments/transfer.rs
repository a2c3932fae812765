//! The progress of an upload or a download. The caller carries it in an encrypted token, so a node
//! keeps nothing between two parts, and any node can handle the next.
//!
//! A transfer is a series of unary calls rather than a stream. Deadlines, rate limits, JSON and
//! failover therefore apply unchanged, and a node buffers only one part.

use crate::admission::CallContext;
use crate::document_store::{DocumentStore, FileId, StoreResult};
use crate::errors::ApiError;
use crate::limits::TRANSFER_SECONDS;
use crate::services::documents::DocumentHandler;
use crate::state::GatewayState;
use api::limits::FILE_PART_BYTES;
use api::v1::ErrorReason;
use identity::{Binding, Keys};
use ledger::Rejection;
use ledger::model::{Author, Encrypted, FileFormat};
use prost::Message;
use prost::bytes::Bytes;
use sha2::digest::common::hazmat::{SerializableState, SerializedState};
use sha2::{Digest, Sha256};
use std::sync::Arc;

/// The contents of a token. The fields from `key` on belong to uploads.
#[derive(Message)]
#[prost(skip_debug)]
pub(super) struct Transfer {
    #[prost(bytes = "vec", tag = "1")]
    file: Vec<u8>,
    #[prost(uint64, tag = "2")]
    expires_seconds: u64,
    /// The bytes transferred so far.
    #[prost(uint32, tag = "3")]
    pub size: u32,
    /// The state of SHA-256 after those bytes.
    #[prost(bytes = "vec", tag = "4")]
    hasher: Vec<u8>,
    #[prost(bytes = "vec", tag = "5")]
    pub key: Vec<u8>,
    #[prost(string, tag = "6")]
    pub parent: String,
    #[prost(uint32, tag = "7")]
    pub custodian: u32,
    #[prost(bool, tag = "8")]
    pub release: bool,
    #[prost(fixed64, optional, tag = "9")]
    pub sealed_to: Option<u64>,
    #[prost(uint32, tag = "10")]
    pub format: u32,
}

impl Transfer {
    pub fn new(gateway: &GatewayState, file: FileId) -> Self {
        Self {
            file: file.0.to_vec(),
            expires_seconds: gateway.clock.now().seconds() + TRANSFER_SECONDS,
            hasher: Sha256::new().serialize().to_vec(),
            ..Self::default()
        }
    }

    pub fn from_token(
        gateway: &GatewayState,
        call: &CallContext,
        direction: fn(Author) -> Binding,
        token: &[u8],
    ) -> Result<Self, ApiError> {
        let binding = direction(call.caller.author.ok_or(Rejection::RoleMissing)?);
        let keys = identity_keys(gateway)?;
        let bytes = Encrypted::new(token).and_then(|token| keys.decrypt(binding, &token));
        let transfer = bytes.and_then(|bytes| Self::decode(&bytes[..]).ok());
        let now = gateway.clock.now().seconds();
        Ok(transfer.filter(|it| now < it.expires_seconds).ok_or(ErrorReason::TransferExpired)?)
    }

    pub fn to_token(
        &self,
        gateway: &GatewayState,
        call: &CallContext,
        direction: fn(Author) -> Binding,
    ) -> Result<Bytes, ApiError> {
        let binding = direction(call.caller.author.ok_or(Rejection::RoleMissing)?);
        let token = identity_keys(gateway)?.encrypt(binding, &self.encode_to_vec());
        Ok(Bytes::copy_from_slice(token.ok_or(Rejection::Internal)?.bytes()))
    }

    pub fn file_id(&self) -> FileId {
        FileId(self.file[..].try_into().unwrap_or_default())
    }

    pub const fn next_index(&self) -> usize {
        self.size as usize / FILE_PART_BYTES
    }

    fn resume_hasher(&self) -> Result<Sha256, ErrorReason> {
        let state = SerializedState::<Sha256>::try_from(&self.hasher[..]).ok();
        state.and_then(|it| Sha256::deserialize(&it).ok()).ok_or(ErrorReason::TransferExpired)
    }

    pub fn advance(&mut self, part: &[u8]) -> Result<(), ErrorReason> {
        self.hasher = self.resume_hasher()?.chain_update(part).serialize().to_vec();
        self.size += part.len() as u32;
        Ok(())
    }

    pub fn sha256(&self) -> Result<[u8; 32], ErrorReason> {
        Ok(self.resume_hasher()?.finalize().into())
    }

    /// Returns the hash that the ledger keeps of the transferred bytes.
    pub fn ledger_hash(&self, key: &[u8], format: FileFormat) -> Result<[u8; 32], ErrorReason> {
        if format == FileFormat::Sealed {
            return self.sha256();
        }
        Ok(Sha256::new().chain_update(key).chain_update(self.sha256()?).finalize().into())
    }
}

pub(super) fn identity_keys(gateway: &GatewayState) -> Result<Arc<Keys>, ErrorReason> {
    gateway.settings.identity_keys.get().ok_or(ErrorReason::IdentityKeysMissing)
}

/// Uses the document store within the call's deadline. Only the log gets the details of a failure.
pub(super) async fn with_store<T: Send + 'static>(
    gateway: &GatewayState,
    call: &CallContext,
    work: impl FnOnce(&DocumentStore) -> StoreResult<T> + Send + 'static,
) -> Result<T, ErrorReason> {
    let store = gateway.settings.documents.as_ref().ok_or(ErrorReason::DocumentStoreMissing)?;
    match tokio::time::timeout_at(call.deadline, store.run(work)).await {
        Ok(Ok(result)) => return Ok(result),
        Ok(Err(problem)) => {
            gateway.replica.failures().record(DocumentHandler::TASK_NAME, "", &problem.en)
        }
        // The caller chooses the deadline, so only the probe reports a store that hangs.
        Err(_) => tracing::warn!("document store request timed out"),
    }
    Err(ErrorReason::DocumentStoreUnavailable)
}

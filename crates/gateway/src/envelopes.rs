//! Envelopes: encrypted patient identity, attached by a desk and released to the accepting
//! facility.

use crate::admission::CallContext;
use crate::errors::ApiError;
use crate::state::GatewayState;
use api::convert::request;
use api::v1::ErrorReason;
use api::{FieldError, InputError, Problem, names, v1};
use i18n::t;
use identity::limits::KEY_BYTES;
use identity::{Envelope, FacilityPublicKey};
use ledger::limits::ENVELOPE_BYTES_MAX;
use ledger::model::{Revision, Sealed};
use ledger::operations::{AttachEnvelope, PublishEnvelopeKey, ReleaseEnvelope};
use ledger::{EventKind, Operation, Rejection, View};

/// Builds the operation that publishes the public key to which a facility's envelopes are
/// encrypted. The key is tied to the CLUES facility code given in the request.
pub(crate) fn publish_key_operation(
    view: &View,
    input: &v1::PublishEnvelopeKeyRequest,
) -> Result<Operation, InputError> {
    let facility = names::facility(view, "name", &input.name)?;
    let clues = names::clues("name", &input.name)?;
    let public = <[u8; KEY_BYTES]>::try_from(&input.public_key[..]).ok();
    let key = public.and_then(|public| FacilityPublicKey::new(clues, public)).ok_or_else(|| {
        FieldError::new(
            "public_key",
            Problem::InvalidIdentifier(t!("api-invalid-envelope-key").into()),
        )
    })?;
    let public = *key.as_bytes();
    let fingerprint = key.fingerprint();
    Ok(Operation::PublishEnvelopeKey(PublishEnvelopeKey { facility, clues, public, fingerprint }))
}

/// Attaches an envelope to a booking. The gateway can check the envelope's format and recipient
/// key, but not its encrypted contents.
pub(crate) async fn attach(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::AttachEnvelopeRequest,
) -> Result<v1::ChangeResponse, ApiError> {
    let (sealed, envelope) = parse_envelope(&input.sealed)?;
    let hash = envelope.hash();
    let sealed_to = Some(envelope.sealed_to());
    let operation = |_: &View, input: &v1::AttachEnvelopeRequest| {
        let commitment = names::commitment("name", &input.name)?;
        let sealed = sealed.clone();
        Ok(Operation::AttachEnvelope(AttachEnvelope { commitment, hash, sealed, sealed_to }))
    };
    gateway.change_without_result(call, input, operation).await
}

pub(crate) fn parse_envelope(bytes: &[u8]) -> Result<(Sealed, Envelope), FieldError> {
    let invalid = |problem| FieldError::new("sealed", problem);
    let actual = bytes.len();
    if actual == 0 {
        return Err(invalid(Problem::Missing));
    }
    let sealed = Sealed::new(bytes)
        .ok_or_else(|| invalid(Problem::TooManyItems { actual, max: ENVELOPE_BYTES_MAX }))?;
    let envelope = Envelope::from_bytes(bytes)
        .map_err(|_| invalid(Problem::InvalidIdentifier(t!("api-envelope-not-sealed").into())))?;
    Ok((sealed, envelope))
}

/// Returns a booking's envelope (the encrypted patient identity) after its release to the facility
/// is committed and journalled. Every call commits a new release, because consent may have been
/// withdrawn since the previous call.
pub(crate) async fn release(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::ReleaseEnvelopeRequest,
) -> Result<v1::ReleaseEnvelopeResponse, ApiError> {
    let commitment = names::commitment("name", &input.name)?;
    request::parse_uuid("request_id", &input.request_id)?;
    let author = call.caller.resolve_author(input.author.as_ref())?;
    loop {
        let operation = Operation::ReleaseEnvelope(ReleaseEnvelope { commitment });
        let revision = gateway.record_reads(call, author, vec![operation]).await?;
        let view =
            gateway.view_at_least(call, revision).await.ok_or(ErrorReason::OutcomeUnknown)?;
        // The envelope may have been destroyed right after its release.
        let envelope = view.envelope(commitment).ok_or(Rejection::NoEnvelope)?;
        // The envelope may also have been replaced since its release. In that case loop again,
        // because the new envelope needs its own release.
        if released_hash(gateway, call, revision).await? == envelope.hash {
            return Ok(v1::ReleaseEnvelopeResponse {
                sealed: envelope.sealed.bytes().to_vec().into(),
                sha256: envelope.hash.to_vec().into(),
                revision: revision.0,
            });
        }
    }
}

/// Returns the hash of the envelope whose release was journalled at a revision.
async fn released_hash(
    gateway: &GatewayState,
    call: &CallContext,
    revision: Revision,
) -> Result<[u8; 32], ApiError> {
    let before = Revision(revision.0.saturating_sub(1));
    let batch = gateway.watch_after(before, call.deadline).await?.next().await?;
    let hash = batch.events.iter().find_map(|event| match event.kind {
        EventKind::EnvelopeReleased { hash, .. } if event.revision == revision => Some(hash),
        _ => None,
    });
    hash.ok_or_else(|| ErrorReason::OutcomeUnknown.into())
}

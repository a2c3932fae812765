//! Envelopes: encrypted patient identity, attached by a desk and released to the accepting
//! facility.

use crate::admission::Call;
use crate::errors::Complaint;
use crate::state::Edge;
use i18n::t;
use identity::limits::KEY_BYTES;
use identity::{Envelope, FacilityPublicKey};
use ledger::limits::ENVELOPE_BYTES_MAX;
use ledger::model::{Added, Revision, Sealed};
use ledger::operations::{AttachEnvelope, PublishEnvelopeKey, ReleaseEnvelope};
use ledger::{Act, Happening, Refusal, View};
use wire::convert::request;
use wire::v1::ErrorReason;
use wire::{FieldError, InputError, Problem, names, v1};

/// Builds the operation that publishes a facility's key under the CLUES code in the request.
pub(super) fn publish(
    view: &View,
    asked: &v1::PublishEnvelopeKeyRequest,
) -> Result<Act, InputError> {
    let facility = names::facility(view, "name", &asked.name)?;
    let clues = names::clues("name", &asked.name)?;
    let public = <[u8; KEY_BYTES]>::try_from(&asked.public_key[..]).ok();
    let key = public.and_then(|public| FacilityPublicKey::new(clues, public)).ok_or_else(|| {
        FieldError::new("public_key", Problem::Identifier(t!("api-no-x25519-public-key").into()))
    })?;
    let (public, fingerprint) = (*key.as_bytes(), key.fingerprint());
    Ok(Act::PublishEnvelopeKey(PublishEnvelopeKey { facility, clues, public, fingerprint }))
}

/// Attaches an envelope. Its format and recipient key can be checked; its contents cannot.
pub(super) async fn attach(
    edge: &Edge,
    call: &Call,
    asked: &v1::AttachEnvelopeRequest,
) -> Result<v1::ChangeResponse, Complaint> {
    let (sealed, envelope) = read(&asked.sealed)?;
    let (hash, sealed_to) = (envelope.hash(), Added(Some(envelope.sealed_to())));
    let act = |_: &View, asked: &v1::AttachEnvelopeRequest| {
        let (commitment, sealed) = (names::commitment("name", &asked.name)?, sealed.clone());
        Ok(Act::AttachEnvelope(AttachEnvelope { commitment, hash, sealed, sealed_to }))
    };
    edge.plain(call, asked, act).await
}

fn read(bytes: &[u8]) -> Result<(Sealed, Envelope), FieldError> {
    let wrong = |problem| FieldError::new("sealed", problem);
    let given = bytes.len();
    if given == 0 {
        return Err(wrong(Problem::Missing));
    }
    let sealed = Sealed::new(bytes);
    let sealed = sealed.ok_or_else(|| wrong(Problem::Count { given, max: ENVELOPE_BYTES_MAX }))?;
    let envelope = Envelope::from_bytes(bytes)
        .map_err(|_| wrong(Problem::Identifier(t!("api-no-sealed-envelope").into())))?;
    Ok((sealed, envelope))
}

/// Returns an envelope after its release is committed and journalled. Every call commits a new
/// release, because consent may have been withdrawn since the last.
pub(super) async fn release(
    edge: &Edge,
    call: &Call,
    asked: &v1::ReleaseEnvelopeRequest,
) -> Result<v1::ReleaseEnvelopeResponse, Complaint> {
    let commitment = names::commitment("name", &asked.name)?;
    request::uuid("request_id", &asked.request_id)?;
    let author = call.who.author(asked.author.as_ref())?;
    loop {
        let act = Act::ReleaseEnvelope(ReleaseEnvelope { commitment });
        let revision = edge.look(call, author, vec![act]).await?;
        let view = edge.at_least(call, revision).await.ok_or(ErrorReason::OutcomeUnknown)?;
        // It may have just been destroyed.
        let envelope = view.envelope(commitment).ok_or(Refusal::NoEnvelope)?;
        // Or it was replaced, and the new one needs its own release.
        if released(edge, call, revision).await? == envelope.hash {
            return Ok(v1::ReleaseEnvelopeResponse {
                sealed: envelope.sealed.bytes().to_vec().into(),
                sha256: envelope.hash.to_vec().into(),
                revision: revision.0,
            });
        }
    }
}

/// Returns the hash of the envelope whose release was journalled at a revision.
async fn released(edge: &Edge, call: &Call, revision: Revision) -> Result<[u8; 32], Complaint> {
    let before = Revision(revision.0.saturating_sub(1));
    let happened = edge.watch_after(before, call.until).await?.next().await?;
    let hash = happened.events.iter().find_map(|event| match event.happening {
        Happening::EnvelopeReleased { hash, .. } if event.revision == revision => Some(hash),
        _ => None,
    });
    hash.ok_or_else(|| ErrorReason::OutcomeUnknown.into())
}

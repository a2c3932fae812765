//! Seals a requested document to its reader, and opens it.

use api::convert::request::parse_person_id;
use api::{names, v1};
use i18n::{Texts, t};
use identity::{
    Bilingual, Destination, Envelope, FacilityKey, FacilityPublicKey, RandomBytes, Subject,
};
use ledger::model::Clues;
use sha2::{Digest, Sha256};
use zeroize::Zeroizing;

/// Returns the hash by which the index identifies a document.
#[must_use]
pub fn hash(document: &[u8]) -> [u8; 32] {
    Sha256::digest(document).into()
}

/// Encrypts a document for the facility that requested it.
///
/// # Errors
/// Fails if the document is empty, too large or not the requested one, or the reader has no key.
pub fn seal(
    request: &v1::DocumentRequest,
    document: &[u8],
    fresh: RandomBytes<64>,
) -> Result<Vec<u8>, Texts<String>> {
    check(request, document)?;
    let key = request
        .reader_key
        .as_ref()
        .and_then(|key| {
            FacilityPublicKey::new(
                Clues::parse(&key.clues).ok()?,
                key.public_key[..].try_into().ok()?,
            )
        })
        .ok_or_else(|| Texts::from(t!("care-reason-reader-key-missing")))?;
    let seal = if request.accepts_upload { identity::seal_file } else { identity::seal };
    let envelope = seal(document, &key, &destination(request, key.facility())?, fresh);
    Ok(envelope.map_err(|error| error.texts())?.to_bytes())
}

/// Decrypts the answer to a request.
///
/// # Errors
/// Fails if it was sealed to another key or for another request, or is not the requested document.
pub fn open(
    request: &v1::DocumentRequest,
    sealed: &[u8],
    key: &FacilityKey,
) -> Result<Zeroizing<Vec<u8>>, Texts<String>> {
    let destination = destination(request, key.public().facility())?;
    let envelope = Envelope::from_file(sealed).map_err(|error| error.texts())?;
    let document = identity::open(&envelope, key, &destination).map_err(|error| error.texts())?;
    check(request, &document).map(|()| document)
}

/// Returns the file name, without extension, of one version of a requested document.
#[must_use]
pub fn file_stem(request: &v1::DocumentRequest, correction: u32) -> String {
    let number = names::last_segment(&request.name);
    match correction {
        0 => format!("request-{number}"),
        _ => format!("request-{number}-correction-{correction}"),
    }
}

/// Whether a downloaded result was corrected or retracted since.
#[must_use]
pub fn is_superseded(request: &v1::DocumentRequest, sealed: &[u8]) -> bool {
    request.correction > 0 && request.sealed_sha256[..] != hash(sealed)
}

fn check(request: &v1::DocumentRequest, document: &[u8]) -> Result<(), Texts<String>> {
    match &request.document {
        _ if document.is_empty() => Err(t!("care-document-empty").into()),
        Some(pointer) if pointer.sha256[..] != hash(document) => {
            Err(t!("care-document-hash-differs").into())
        }
        _ => Ok(()),
    }
}

fn destination(
    request: &v1::DocumentRequest,
    facility: Clues,
) -> Result<Destination, Texts<String>> {
    let id = names::numbered("name", &request.name).ok();
    let person = parse_person_id("person", &request.person).ok().flatten();
    let (id, person) =
        id.zip(person).ok_or_else(|| Texts::from(t!("care-reason-unknown-document-request")))?;
    Ok(Destination { subject: Subject::Document(id), facility, person })
}

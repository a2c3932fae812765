//! Envelopes, from sealing at the desk to opening at the facility.

use crate::permission::{DESK, FACILITY, HOSPITAL, Story, story};
use crate::world::{reason, request_id};
use identity::{Destination, FacilityKey, Fresh, open, seal};
use ledger::model::{Clues, CommitmentId, PersonId};
use std::num::NonZeroU128;
use wire::v1;

/// Books for Ana, and returns the booking's name and the envelope destination.
async fn booked(story: &Story) -> (String, Destination) {
    let held = story.permitted().await;
    story.confirm(&held).await.expect("confirm the hold");
    let number = u128::from_be_bytes(story.number[..].try_into().expect("16 bytes"));
    let destination = Destination {
        commitment: CommitmentId(held.grants[0].id),
        facility: Clues::parse(HOSPITAL).expect("a valid CLUES code"),
        person: PersonId(NonZeroU128::new(number).expect("the person id is not zero")),
    };
    (held.grants[0].name.replace("holds", "bookings"), destination)
}

fn key() -> FacilityKey {
    let facility = Clues::parse(HOSPITAL).expect("a valid CLUES code");
    FacilityKey::generate(facility, &Fresh::new([7; 32]))
}

/// Publishes an envelope key for the hospital.
async fn publish(story: &Story, public: &[u8], author: v1::Author) -> Result<(), tonic::Status> {
    let request = v1::PublishEnvelopeKeyRequest {
        name: format!("facilities/{HOSPITAL}"),
        public_key: public.to_vec().into(),
        author: Some(author),
        request_id: request_id(),
        ..Default::default()
    };
    story.world.catalogue().await.publish_envelope_key(request).await.map(drop)
}

/// A desk finds the newest key in the catalogue. An envelope sealed to an unpublished key is
/// rejected, because the facility could not open it.
#[tokio::test]
async fn envelope_must_be_sealed_to_a_published_key() {
    let story = story().await;
    let (name, destination) = booked(&story).await;
    story.shows_her_documents().await;
    let keys =
        [7, 8].map(|fresh| FacilityKey::generate(destination.facility, &Fresh::new([fresh; 32])));
    let [old, new] = keys.each_ref().map(FacilityKey::public);
    let attach = async |key: &identity::FacilityPublicKey| {
        let sealed = seal(b"Ana", key, &destination, Fresh::new([9; 64])).expect("seal the note");
        let request = v1::AttachEnvelopeRequest {
            name: name.clone(),
            sealed: sealed.to_bytes().into(),
            author: Some(DESK),
            request_id: request_id(),
            ..Default::default()
        };
        story.world.booking().await.attach_envelope(request).await.map(drop)
    };
    let refused = attach(&old).await.expect_err("the key is not published");
    assert_eq!(reason(&refused), "WRONG_ENVELOPE_KEY");
    let refused =
        publish(&story, old.as_bytes(), DESK).await.expect_err("a desk may not publish keys");
    assert_eq!(reason(&refused), "ROLE_MISSING");
    for wrong in [&[7; 31][..], &[0; 32]] {
        let refused = publish(&story, wrong, FACILITY).await.expect_err("the key is invalid");
        assert_eq!(reason(&refused), "INVALID_ARGUMENT");
    }
    for key in [&old, &new] {
        publish(&story, key.as_bytes(), FACILITY).await.expect("the facility publishes its key");
        attach(key).await.expect("the key is published");
    }
    attach(&old).await.expect("the older key is still accepted");
    let asked =
        v1::GetFacilityRequest { name: format!("facilities/{HOSPITAL}"), consistency: None };
    let found = story.world.catalogue().await.get_facility(asked).await.expect("get the facility");
    let found = found.into_inner().facility.expect("the response has the facility").envelope_keys;
    let found: Vec<_> = found.iter().map(|key| (&key.public_key[..], &*key.fingerprint)).collect();
    let names = [&new, &old].map(|key| key.fingerprint().to_string());
    assert_eq!(found, [(&new.as_bytes()[..], &*names[0]), (&old.as_bytes()[..], &*names[1])]);
}

#[tokio::test]
async fn envelope_is_released_only_to_the_facility_with_consent() {
    let story = story().await;
    let ((name, destination), key) = (booked(&story).await, key());
    let note = "Ana, 86 años, abdomen agudo".as_bytes();
    let sealed =
        seal(note, &key.public(), &destination, Fresh::new([9; 64])).expect("seal the note");
    let attach = |sealed: Vec<u8>| v1::AttachEnvelopeRequest {
        name: name.clone(),
        sealed: sealed.into(),
        author: Some(DESK),
        request_id: request_id(),
        ..Default::default()
    };
    let mut desk = story.world.booking().await;
    let plain =
        desk.attach_envelope(attach(note.to_vec())).await.expect_err("the note is not sealed");
    assert_eq!(reason(&plain), "INVALID_ARGUMENT");
    assert!(!format!("{plain:?}").contains("Ana"));
    // Her consent covers the booking, but not her documents.
    let refused = desk
        .attach_envelope(attach(sealed.to_bytes()))
        .await
        .expect_err("there is no consent for documents");
    assert_eq!(reason(&refused), "NEEDS_PERMISSION");
    let documents = story.shows_her_documents().await;
    publish(&story, key.public().as_bytes(), FACILITY)
        .await
        .expect("the facility publishes its key");
    desk.attach_envelope(attach(sealed.to_bytes())).await.expect("attach the envelope");

    let release = |author| v1::ReleaseEnvelopeRequest {
        name: name.clone(),
        author: Some(author),
        request_id: request_id(),
        ..Default::default()
    };
    let refused =
        desk.release_envelope(release(DESK)).await.expect_err("a desk may not release envelopes");
    assert_eq!(reason(&refused), "ROLE_MISSING");
    let asked = release(FACILITY);
    let got = desk
        .release_envelope(asked.clone())
        .await
        .expect("the facility releases the envelope")
        .into_inner();
    let envelope = identity::Envelope::from_bytes(&got.sealed).expect("parse the envelope");
    assert_eq!(envelope.hash()[..], got.sha256[..]);
    let opened = open(&envelope, &key, &destination).expect("open the envelope");
    assert_eq!(&opened[..], note);

    // Withdrawn consent also applies to a repeated request.
    story.withdraws(documents).await;
    let refused = desk.release_envelope(asked).await.expect_err("the consent is withdrawn");
    assert_eq!(reason(&refused), "NEEDS_PERMISSION");

    let shred = v1::ShredEnvelopeRequest {
        name: name.clone(),
        author: Some(FACILITY),
        request_id: request_id(),
        ..Default::default()
    };
    desk.shred_envelope(shred).await.expect("destroy the envelope");
    let gone =
        desk.release_envelope(release(FACILITY)).await.expect_err("the envelope is destroyed");
    assert_eq!(reason(&gone), "NO_ENVELOPE");
}

/// Even while an envelope is being replaced, the one returned is the one journalled.
#[tokio::test]
async fn returned_envelope_matches_the_journalled_release() {
    let story = story().await;
    let ((name, destination), key) = (booked(&story).await, key().public());
    story.shows_her_documents().await;
    publish(&story, key.as_bytes(), FACILITY).await.expect("the facility publishes its key");
    let mut desk = story.world.booking().await;
    let mut other = story.world.booking().await;
    let mut attach = async |fresh: u8| {
        let sealed = seal(b"Ana", &key, &destination, Fresh::new([fresh; 64]));
        let request = v1::AttachEnvelopeRequest {
            name: name.clone(),
            sealed: sealed.expect("seal the note").to_bytes().into(),
            author: Some(DESK),
            request_id: request_id(),
            ..Default::default()
        };
        desk.attach_envelope(request).await.expect("attach the envelope");
    };
    attach(0).await;
    let replacing = async {
        for fresh in 1..60 {
            attach(fresh).await;
        }
    };
    let asking = async {
        let mut handed = Vec::new();
        for _ in 0..30 {
            let request = v1::ReleaseEnvelopeRequest {
                name: name.clone(),
                author: Some(FACILITY),
                request_id: request_id(),
                ..Default::default()
            };
            let got =
                other.release_envelope(request).await.expect("an envelope is always attached");
            let got = got.into_inner();
            handed.push((got.revision, got.sha256));
        }
        handed
    };
    let ((), handed) = tokio::join!(replacing, asking);
    for (revision, sha256) in handed {
        let released = |event: &v1::Event| event.revision == revision;
        assert_eq!(story.event(released).await.sha256, sha256);
    }
}

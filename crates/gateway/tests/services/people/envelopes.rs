//! Tests envelopes (encrypted patient identity), which a desk seals and the receiving facility
//! opens.

use crate::people::consent::{DESK, FACILITY, HOSPITAL, Scenario, scenario};
use crate::world::{reason, request_id};
use api::v1;
use identity::{Destination, FacilityKey, RandomBytes, Subject, open, seal};
use ledger::model::{Clues, CommitmentId, PersonId};
use std::num::NonZeroU128;

/// Books a bed for Ana, the test patient. Returns the booking's name and the `Destination` to which
/// its envelopes are sealed.
async fn book_bed(scenario: &Scenario) -> (String, Destination) {
    let held = scenario.hold_with_consent().await;
    scenario.confirm(&held).await.expect("confirm the hold");
    let number = u128::from_be_bytes(scenario.number[..].try_into().expect("16 bytes"));
    let destination = Destination {
        subject: Subject::Booking(CommitmentId(held.grants[0].id)),
        facility: Clues::parse(HOSPITAL).expect("a valid CLUES code"),
        person: PersonId(NonZeroU128::new(number).expect("the person id is not zero")),
    };
    (held.grants[0].name.replace("holds", "bookings"), destination)
}

fn key() -> FacilityKey {
    let facility = Clues::parse(HOSPITAL).expect("a valid CLUES code");
    FacilityKey::generate(facility, &RandomBytes::new([7; 32]))
}

/// Publishes an envelope key for the hospital.
async fn publish_key(
    scenario: &Scenario,
    public: &[u8],
    author: v1::Author,
) -> Result<(), tonic::Status> {
    let request = v1::PublishEnvelopeKeyRequest {
        name: format!("facilities/{HOSPITAL}"),
        public_key: public.to_vec().into(),
        author: Some(author),
        request_id: request_id(),
        ..Default::default()
    };
    scenario.world.catalogue().await.publish_envelope_key(request).await.map(drop)
}

/// A desk finds the newest key in the catalogue. An envelope sealed to an unpublished key is
/// rejected, because the facility could not open it.
#[tokio::test]
async fn envelope_must_be_sealed_to_a_published_key() {
    let scenario = scenario().await;
    let (name, destination) = book_bed(&scenario).await;
    scenario.grant_document_consent().await;
    let keys = [7, 8]
        .map(|fresh| FacilityKey::generate(destination.facility, &RandomBytes::new([fresh; 32])));
    let [old, new] = keys.each_ref().map(FacilityKey::public);
    let attach = async |key: &identity::FacilityPublicKey| {
        let sealed =
            seal(b"Ana", key, &destination, RandomBytes::new([9; 64])).expect("seal the note");
        let request = v1::AttachEnvelopeRequest {
            name: name.clone(),
            sealed: sealed.to_bytes().into(),
            author: Some(DESK),
            request_id: request_id(),
            ..Default::default()
        };
        scenario.world.booking().await.attach_envelope(request).await.map(drop)
    };
    let error = attach(&old).await.expect_err("the key is not published");
    assert_eq!(reason(&error), "WRONG_ENVELOPE_KEY");
    let error = publish_key(&scenario, old.as_bytes(), DESK)
        .await
        .expect_err("a desk may not publish keys");
    assert_eq!(reason(&error), "ROLE_MISSING");
    for invalid in [&[7; 31][..], &[0; 32]] {
        let error =
            publish_key(&scenario, invalid, FACILITY).await.expect_err("the key is invalid");
        assert_eq!(reason(&error), "INVALID_ARGUMENT");
    }
    for key in [&old, &new] {
        publish_key(&scenario, key.as_bytes(), FACILITY)
            .await
            .expect("the facility publishes its key");
        attach(key).await.expect("the key is published");
    }
    attach(&old).await.expect("the older key is still accepted");
    let request =
        v1::GetFacilityRequest { name: format!("facilities/{HOSPITAL}"), consistency: None };
    let published = scenario
        .world
        .catalogue()
        .await
        .get_facility(request)
        .await
        .expect("get the facility")
        .into_inner()
        .facility
        .expect("the response has the facility");
    let published: Vec<_> = published
        .envelope_keys
        .iter()
        .map(|key| (&key.public_key[..], &*key.fingerprint))
        .collect();
    let names = [&new, &old].map(|key| key.fingerprint().to_string());
    assert_eq!(published, [(&new.as_bytes()[..], &*names[0]), (&old.as_bytes()[..], &*names[1])]);
}

#[tokio::test]
async fn envelope_is_released_only_to_the_facility_with_consent() {
    let scenario = scenario().await;
    let (name, destination) = book_bed(&scenario).await;
    let key = key();
    let note = "Ana, 86 años, abdomen agudo".as_bytes();
    let sealed =
        seal(note, &key.public(), &destination, RandomBytes::new([9; 64])).expect("seal the note");
    let attach = |sealed: Vec<u8>| v1::AttachEnvelopeRequest {
        name: name.clone(),
        sealed: sealed.into(),
        author: Some(DESK),
        request_id: request_id(),
        ..Default::default()
    };
    let mut desk = scenario.world.booking().await;
    let plain =
        desk.attach_envelope(attach(note.to_vec())).await.expect_err("the note is not sealed");
    assert_eq!(reason(&plain), "INVALID_ARGUMENT");
    assert!(!format!("{plain:?}").contains("Ana"));
    // The patient's consent covers the booking, but not her documents.
    let error = desk
        .attach_envelope(attach(sealed.to_bytes()))
        .await
        .expect_err("there is no consent for documents");
    assert_eq!(reason(&error), "NEEDS_PERMISSION");
    let documents = scenario.grant_document_consent().await;
    publish_key(&scenario, key.public().as_bytes(), FACILITY)
        .await
        .expect("the facility publishes its key");
    desk.attach_envelope(attach(sealed.to_bytes())).await.expect("attach the envelope");

    let release = |author| v1::ReleaseEnvelopeRequest {
        name: name.clone(),
        author: Some(author),
        request_id: request_id(),
        ..Default::default()
    };
    let error =
        desk.release_envelope(release(DESK)).await.expect_err("a desk may not release envelopes");
    assert_eq!(reason(&error), "ROLE_MISSING");
    let request = release(FACILITY);
    let released = desk
        .release_envelope(request.clone())
        .await
        .expect("the facility releases the envelope")
        .into_inner();
    let envelope = identity::Envelope::from_bytes(&released.sealed).expect("parse the envelope");
    assert_eq!(envelope.hash()[..], released.sha256[..]);
    let opened = open(&envelope, &key, &destination).expect("open the envelope");
    assert_eq!(&opened[..], note);

    // Once consent is withdrawn, even a retry of the earlier successful release is rejected.
    scenario.revoke(documents).await;
    let error = desk.release_envelope(request).await.expect_err("the consent is withdrawn");
    assert_eq!(reason(&error), "NEEDS_PERMISSION");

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

/// Even while an envelope is being replaced, each release returns the same envelope whose hash the
/// journal records for that release.
#[tokio::test]
async fn returned_envelope_matches_the_journalled_release() {
    let scenario = scenario().await;
    let (name, destination) = book_bed(&scenario).await;
    let key = key().public();
    scenario.grant_document_consent().await;
    publish_key(&scenario, key.as_bytes(), FACILITY).await.expect("the facility publishes its key");
    let mut desk = scenario.world.booking().await;
    let mut other = scenario.world.booking().await;
    let mut attach = async |fresh: u8| {
        let sealed = seal(b"Ana", &key, &destination, RandomBytes::new([fresh; 64]));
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
    let releasing = async {
        let mut returned = Vec::new();
        for _ in 0..30 {
            let request = v1::ReleaseEnvelopeRequest {
                name: name.clone(),
                author: Some(FACILITY),
                request_id: request_id(),
                ..Default::default()
            };
            let released = other
                .release_envelope(request)
                .await
                .expect("an envelope is always attached")
                .into_inner();
            returned.push((released.revision, released.sha256));
        }
        returned
    };
    let ((), returned) = tokio::join!(replacing, releasing);
    for (revision, sha256) in returned {
        let released = |event: &v1::Event| event.revision == revision;
        assert_eq!(scenario.event(released).await.sha256, sha256);
    }
}

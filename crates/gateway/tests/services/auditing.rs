//! The audit service: tree heads, proofs, exports and event streams.

use crate::authorization::by_auditor;
use crate::world::{World, book, reason, ward};
use api::v1;
use api::v1::audit_service_client::AuditServiceClient;
use audit::{InclusionProof, Jurisdiction, SignedHead, Signer, leaf_hash, verify};
use gateway::{Settings, SigningIdentity};
use std::time::Duration;
use tonic::Code;
use tonic::transport::Channel;

const HOSPITAL: &str = "OCIMB000010";
const OTHER_HOSPITAL: &str = "OCIMB000022";

fn signer() -> Signer {
    Signer::new(&[4; 32])
}

/// Returns settings with a signing key and Mexico as the only jurisdiction.
pub fn signing_settings() -> Settings {
    let attestation = SigningIdentity {
        cluster: "three".to_owned(),
        node: 1,
        jurisdiction: Jurisdiction::MEXICO,
        allowed_jurisdictions: [Jurisdiction::MEXICO].into(),
        signer: signer(),
    };
    Settings { attestation: Some(attestation), ..Settings::default() }
}

/// Starts a signing node with two hospitals.
async fn set_up() -> (World, AuditServiceClient<Channel>) {
    let world = World::with_settings(1, signing_settings()).await;
    for clues in [HOSPITAL, OTHER_HOSPITAL] {
        world.hospital(clues, 4).await;
        world.report(clues, 1, 4).await;
    }
    let auditor = AuditServiceClient::new(world.channel(0).await);
    (world, auditor)
}

/// Books a bed for a person and returns the revision.
async fn book_bed_for(world: &World, clues: &str, person: u8) -> u64 {
    let request =
        v1::BookRequest { person: vec![person; 16].into(), another: true, ..book(&ward(clues)) };
    let granted = world.booking().await.book(request).await.expect("book a bed");
    granted.into_inner().revision
}

/// Returns the signed head at a revision, once the index has reached it.
async fn wait_for_head(auditor: &mut AuditServiceClient<Channel>, revision: u64) -> v1::SignedHead {
    for _ in 0..100 {
        match auditor.get_head(v1::GetHeadRequest { revision: Some(revision) }).await {
            Ok(response) => return response.into_inner().head.expect("a head"),
            Err(status) if reason(&status) == "REVISION_AHEAD" => {}
            Err(status) if reason(&status) == "HISTORY_UNAVAILABLE" => {}
            Err(status) => panic!("{status}"),
        }
        tokio::time::sleep(Duration::from_millis(100)).await;
    }
    panic!("the index did not reach revision {revision}")
}

#[tokio::test]
async fn signed_head_and_inclusion_proof_verify() {
    let (world, mut auditor) = set_up().await;
    let revision = book_bed_for(&world, HOSPITAL, 7).await;
    let received = wait_for_head(&mut auditor, revision).await;
    let signed = SignedHead::parse(&received.text).expect("parse the signed head");
    assert!(signed.is_valid());
    assert_eq!((signed.key, signed.head.revision), (signer().public_key(), received.revision));
    let request = v1::ProveRequest { revision, since_revision: Some(1) };
    let proof = auditor.prove(request).await.expect("the revision is in the tree").into_inner();
    let newest =
        SignedHead::parse(&proof.head.expect("a head").text).expect("parse the signed head");
    let path = proof.inclusion.iter().map(|hash| hash[..].try_into().expect("32 bytes"));
    let index = proof.leaf;
    let size = newest.head.batches;
    let inclusion = InclusionProof { index, size, path: path.collect() };
    let leaf_hash =
        leaf_hash(proof.first, proof.last, &proof.chain[..].try_into().expect("32 bytes"));
    assert_eq!(inclusion.root(&leaf_hash), Some(newest.head.root));
    assert!(newest.is_valid() && (proof.first..=proof.last).contains(&revision));
}

#[tokio::test]
async fn export_verifies_and_is_limited_to_allowed_jurisdictions() {
    let (world, mut auditor) = set_up().await;
    let revision = book_bed_for(&world, HOSPITAL, 7).await;
    wait_for_head(&mut auditor, revision).await;
    for first in [0, 2, revision] {
        let request = v1::ExportRequest { first, last: revision, jurisdiction: "MX".to_owned() };
        let mut chunks =
            auditor.export(by_auditor(request)).await.expect("open the export").into_inner();
        let mut file = Vec::new();
        while let Some(chunk) = chunks.message().await.expect("the stream has no error") {
            file.extend_from_slice(&chunk.content);
        }
        let report = verify(&file[..], &[signer().public_key()]).expect("the export verifies");
        assert_eq!(report.head.head.revision, revision);
        assert_eq!(report.header.base.revision + 1, first.max(1));
    }
    for (jurisdiction, code) in [("US", Code::FailedPrecondition), ("", Code::InvalidArgument)] {
        let request =
            v1::ExportRequest { jurisdiction: jurisdiction.to_owned(), ..Default::default() };
        assert_eq!(
            auditor
                .export(by_auditor(request))
                .await
                .expect_err("the jurisdiction is not allowed")
                .code(),
            code
        );
    }
}

#[tokio::test]
async fn event_stream_follows_and_filters() {
    let (world, mut auditor) = set_up().await;
    let first = book_bed_for(&world, HOSPITAL, 7).await;
    book_bed_for(&world, OTHER_HOSPITAL, 8).await;
    let follow = |request: v1::TailEventsRequest| v1::TailEventsRequest { follow: true, ..request };
    let of_person = v1::TailEventsRequest { person: vec![7; 16].into(), ..Default::default() };
    let of_facility = v1::TailEventsRequest {
        facility: format!("facilities/{OTHER_HOSPITAL}"),
        ..Default::default()
    };
    let mut person = auditor
        .tail_events(by_auditor(follow(of_person)))
        .await
        .expect("open the stream")
        .into_inner();
    let mut next = async || loop {
        let received = person
            .message()
            .await
            .expect("the stream has no error")
            .expect("the stream is still open");
        if !received.events.is_empty() {
            return received.events.iter().map(|event| event.revision).collect::<Vec<_>>();
        }
    };
    assert_eq!(next().await, [first]);
    book_bed_for(&world, HOSPITAL, 9).await;
    let again = book_bed_for(&world, OTHER_HOSPITAL, 7).await;
    assert_eq!(next().await, [again]);
    wait_for_head(&mut auditor, again).await;
    let mut facility_stream =
        auditor.tail_events(by_auditor(of_facility)).await.expect("open the stream").into_inner();
    let mut events = Vec::new();
    while let Some(received) = facility_stream.message().await.expect("the stream has no error") {
        events.extend(received.events);
    }
    assert!(events.iter().all(|event| event.facility.ends_with(OTHER_HOSPITAL)), "{events:?}");
    assert_eq!(events.last().map(|event| event.revision), Some(again));
}

#[tokio::test]
async fn access_log_of_a_person_is_paginated() {
    let (world, mut auditor) = set_up().await;
    let one = book_bed_for(&world, HOSPITAL, 7).await;
    book_bed_for(&world, HOSPITAL, 8).await;
    let two = book_bed_for(&world, OTHER_HOSPITAL, 7).await;
    wait_for_head(&mut auditor, two).await;
    let mut seen = Vec::new();
    let mut page_token = String::new();
    loop {
        let person = vec![7; 16].into();
        let request = v1::WhoSawRequest { person, page_size: 1, page_token, ..Default::default() };
        let page = auditor.who_saw(request).await.expect("the index is open").into_inner();
        seen.extend(page.events.iter().map(|event| event.revision));
        page_token = page.next_page_token;
        if page_token.is_empty() {
            break;
        }
    }
    assert_eq!(seen, [two, one]);
}

#[tokio::test]
async fn node_without_a_key_returns_no_head() {
    let world = World::new(1).await;
    let mut auditor = AuditServiceClient::new(world.channel(0).await);
    let error = auditor
        .get_head(v1::GetHeadRequest::default())
        .await
        .expect_err("the node has no signing key");
    assert_eq!(reason(&error), "HISTORY_UNAVAILABLE");
}

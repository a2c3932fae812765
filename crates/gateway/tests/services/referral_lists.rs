//! The list of the referrals that a facility sent.

use crate::referrals::{Client, create, set_up};
use crate::world::request_id;
use api::v1;

const DUPLICATE: &str = "OCIMB000034";

/// Refers a new patient, and returns the referral's ID.
async fn refer(client: &mut Client, origin: &str, patient: u8) -> u64 {
    let person = vec![patient; 16].into();
    let request = v1::CreateReferralRequest { origin: origin.to_owned(), person, ..create() };
    client.create_referral(request).await.expect("refer").into_inner().id
}

/// Lists referrals in pages of one.
async fn list(client: &mut Client, filter: v1::ListReferralsRequest) -> Vec<u64> {
    let mut request = v1::ListReferralsRequest { page_size: 1, ..filter };
    let mut ids = Vec::new();
    loop {
        let page = client.list_referrals(request.clone()).await.expect("list").into_inner();
        ids.extend(page.referrals.iter().map(|referral| referral.id));
        if page.next_page_token.is_empty() {
            return ids;
        }
        request.page_token = page.next_page_token;
    }
}

#[tokio::test]
async fn list_by_origin_has_a_merged_duplicate_and_on_request_those_without_origin() {
    let (world, mut client) = set_up().await;
    world.hospital(DUPLICATE, 4).await;
    let (own, duplicate) = (create().origin, format!("facilities/{DUPLICATE}"));
    let mut ids = Vec::new();
    for (patient, origin) in (1..).zip([duplicate.as_str(), "", &own, "facilities/OCIMB000022"]) {
        ids.push(refer(&mut client, origin, patient).await);
    }
    let sent = v1::ListReferralsRequest { origin: own.clone(), ..Default::default() };
    assert_eq!(list(&mut client, sent.clone()).await, [ids[2]]);

    let merge = v1::MergeFacilityRequest {
        name: duplicate,
        into: own,
        author: Some(v1::Author { principal: 1, role: v1::Role::Operator.into() }),
        request_id: request_id(),
        ..Default::default()
    };
    world.catalogue().await.merge_facility(merge).await.expect("merge");
    assert_eq!(list(&mut client, sent.clone()).await, [ids[0], ids[2]]);

    let desk = |state: &str| v1::ListReferralsRequest {
        include_without_origin: true,
        state: state.to_owned(),
        ..sent.clone()
    };
    assert_eq!(list(&mut client, desk("OC")).await, ids[..3]);
    assert!(list(&mut client, desk("SR")).await.is_empty());
}

//! Citizens who act on behalf of another person.

use crate::callers::{AuthenticatedNode, Connection, HOSPITAL};
use crate::people::consent::from_now;
use crate::people::registry::{by_curp, curp};
use crate::tokens::{citizen, token_claims};
use crate::world::{book, reason, request_id, ward};
use api::v1::audit_service_client::AuditServiceClient;
use api::v1::booking_service_client::BookingServiceClient;
use api::v1::consent_service_client::ConsentServiceClient;
use api::v1::people_service_client::PeopleServiceClient;
use api::v1::{self, RepresentationKind as Kind};
use auth::TokenClaims;
use ledger::model::{InstitutionCode, Role};
use tonic::Request;
use uuid::Uuid;

const MOTHER: &str = "XEXA400413MOCXXX0";
const SON: &str = "XEXA700413HOCXXX0";

fn acting_for<T>(person: Uuid, message: T) -> Request<T> {
    let mut request = Request::new(message);
    request.metadata_mut().insert("x-cupo-person", person.to_string().parse().expect("plain"));
    request
}

async fn add(caller: Connection, present: Uuid, kind: Kind) -> Result<(), String> {
    let request = v1::AddRepresentativeRequest {
        person: by_curp(&curp(MOTHER)),
        representative: by_curp(&curp(SON)),
        kind: kind.into(),
        request_id: request_id(),
        ..Default::default()
    };
    let response =
        PeopleServiceClient::new(caller).add_representative(acting_for(present, request)).await;
    response.map(drop).map_err(|status| reason(&status))
}

async fn cover_mother(node: &AuthenticatedNode) {
    let feed = v1::FeedAffiliationsRequest {
        institution_code: "IMB".into(),
        sequence: 1,
        lines: vec![v1::AffiliationLine {
            person: by_curp(&curp(MOTHER)),
            coverage: v1::Coverage::Active.into(),
            from_date: "2020-01-01".into(),
            until_date: String::new(),
            details: None,
        }],
        request_id: request_id(),
        ..Default::default()
    };
    let operator = node.connect_with_claims(&token_claims(1, Role::Operator));
    PeopleServiceClient::new(operator).feed_affiliations(feed).await.expect("apply the feed");
}

#[tokio::test]
async fn consent_term_ends_with_the_representation() {
    let node = AuthenticatedNode::new().await;
    let (mother, hers) = citizen(&node, 8, MOTHER).await;
    let (_, his) = citizen(&node, 9, SON).await;
    cover_mother(&node).await;
    let institution = InstitutionCode::parse("IMB");
    let desk =
        node.connect_with_claims(&TokenClaims { institution, ..token_claims(17, Role::Desk) });
    add(desk, mother, Kind::Guardian).await.expect("record a guardian for a year");
    let base_time = Some(from_now(360 * 86_400));
    let grant = v1::GrantConsentRequest {
        person: by_curp(&curp(MOTHER)),
        scope: Some(v1::Scope {
            purposes: vec![v1::Purpose::Booking.into()],
            ..Default::default()
        }),
        term: Some(v1::ConsentTerm { kind: v1::ConsentTermKind::Visit.into(), base_time }),
        given: Some(v1::Utterance { channel: v1::Channel::App.into(), witness: None }),
        request_id: request_id(),
        ..Default::default()
    };
    let granted = ConsentServiceClient::new(his).grant_consent(acting_for(mother, grant)).await;
    granted.expect("the guardian consents for her");
    let get = v1::GetPermissionsRequest { person: by_curp(&curp(MOTHER)), ..Default::default() };
    let permissions = ConsentServiceClient::new(hers).get_permissions(get).await;
    let consent = permissions.expect("she reads her consents").into_inner().consents.remove(0);
    let end = consent.scope.and_then(|scope| scope.until_time).expect("the consent has an end");
    let days = (end.seconds - from_now(0).seconds) / 86_400;
    assert!((363..=365).contains(&days), "{days}");
}

#[tokio::test]
async fn helper_can_book_only_while_the_representation_lasts() {
    let node = AuthenticatedNode::new().await;
    let (mother, hers) = citizen(&node, 8, MOTHER).await;
    let (son, his) = citizen(&node, 9, SON).await;
    let desk = |code| {
        let institution = InstitutionCode::parse(code);
        node.connect_with_claims(&TokenClaims { institution, ..token_claims(17, Role::Desk) })
    };
    cover_mother(&node).await;
    let mut bookings = BookingServiceClient::new(his.clone());
    let bed = || acting_for(mother, book(&ward(HOSPITAL)));
    assert_eq!(reason(&bookings.book(bed()).await.unwrap_err()), "NOT_YOURSELF");
    assert_eq!(add(his.clone(), son, Kind::Helper).await, Err("OTHER_ROLE".into()));
    assert_eq!(add(desk("IMS"), mother, Kind::Helper).await, Err("NOT_YOUR_INSTITUTION".into()));
    add(desk("IMB"), mother, Kind::Parent).await.expect_err("she is an adult");
    add(desk("IMB"), mother, Kind::Helper).await.expect("her clinic records the helper");

    let name = bookings
        .book(bed())
        .await
        .expect("the helper books for her")
        .into_inner()
        .grants
        .remove(0)
        .name;
    let get = v1::GetBookingRequest { name, ..Default::default() };
    let seen = BookingServiceClient::new(hers.clone())
        .get_booking(get.clone())
        .await
        .expect("she reads her own booking")
        .into_inner()
        .commitment
        .expect("the response has the booking");
    assert_eq!(seen.author.map(|author| author.principal), Some(9));
    for (code, sees) in [("IMB", true), ("IMS", false)] {
        let mut desk = BookingServiceClient::new(desk(code));
        assert_eq!(desk.get_booking(acting_for(mother, get.clone())).await.is_ok(), sees);
    }
    let number = Some(v1::person_reference::Person::Number(seen.person.clone()));
    let ageless = v1::AddRepresentativeRequest {
        person: Some(v1::PersonReference { person: number, ..Default::default() }),
        representative: by_curp(&curp(SON)),
        kind: Kind::Parent.into(),
        request_id: request_id(),
        ..Default::default()
    };
    let error = PeopleServiceClient::new(desk("IMB")).add_representative(ageless).await;
    assert!(error.unwrap_err().message().contains("CURP"));
    let past = acting_for(mother, v1::WhoSawRequest { person: seen.person, ..Default::default() });
    let error = AuditServiceClient::new(his)
        .who_saw(past)
        .await
        .expect_err("only she may read her access log");
    assert_eq!(reason(&error), "ONLY_THE_PERSON");

    let end = v1::RemoveRepresentativeRequest {
        person: by_curp(&curp(MOTHER)),
        representative: by_curp(&curp(SON)),
        request_id: request_id(),
        ..Default::default()
    };
    let (_, stranger) = citizen(&node, 10, "XEXA800413HOCXXX0").await;
    let error = PeopleServiceClient::new(stranger).remove_representative(end.clone()).await;
    assert_eq!(reason(&error.unwrap_err()), "NOT_YOURSELF");
    PeopleServiceClient::new(hers)
        .remove_representative(end)
        .await
        .expect("she ends the representation");
    for request in [acting_for(mother, get.clone()), Request::new(get)] {
        assert_eq!(reason(&bookings.get_booking(request).await.unwrap_err()), "NOT_YOURSELF");
    }
}

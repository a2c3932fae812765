//! Token-authenticated callers: ownership and revocation.

use crate::callers::{AuthenticatedNode, Connection, HOSPITAL};
use crate::people::registry::{curp, register};
use crate::world::{book, reason, request_id, ward};
use api::v1;
use api::v1::access_service_client::AccessServiceClient;
use api::v1::booking_service_client::BookingServiceClient;
use api::v1::people_service_client::PeopleServiceClient;
use api::v1::person_reference::Person as Named;
use auth::{Authenticator, BuiltInIssuer, TokenClaims};
use gateway::Settings;
use ledger::model::{Author, InstitutionCode, PersonId, Role};
use std::num::NonZeroU128;
use std::sync::Arc;
use std::time::Duration;
use tonic::Code;
use uuid::Uuid;

/// Returns one-hour token claims with only a principal and a role.
pub const fn token_claims(principal: u64, role: Role) -> TokenClaims {
    TokenClaims {
        author: Author { principal, role },
        facility: None,
        institution: None,
        person: None,
        verified: true,
        lifetime: Duration::from_secs(3_600),
        bound_to: None,
    }
}

/// Returns settings that accept tokens signed by `issuer`, and that trust loopback callers who
/// present no token.
pub fn settings_trusting(issuer: &BuiltInIssuer) -> Settings {
    let folder = tempfile::tempdir().expect("a temporary directory");
    let [keys, callers] = ["keys.json", "callers.toml"].map(|name| folder.path().join(name));
    std::fs::write(&keys, issuer.public_keys()).expect("a writable directory");
    let name = issuer.name();
    let text = format!("trust_loopback = true\n[[issuer]]\nissuer = {name:?}\nkeys = {keys:?}\n");
    std::fs::write(&callers, text).expect("a writable directory");
    let authenticator = Authenticator::open(&callers, "three").expect("valid files");
    Settings {
        authenticator: Some(Arc::new(authenticator)),
        runs_dispatcher: false,
        ..Settings::default()
    }
}

/// Registers a citizen whose CURP starts with the 17 characters `first`, and signs them in. Returns
/// their person id and connection.
pub async fn citizen(node: &AuthenticatedNode, principal: u64, first: &str) -> (Uuid, Connection) {
    let mut registrar =
        PeopleServiceClient::new(node.connect_with_claims(&token_claims(1, Role::Operator)));
    let request = v1::RegisterPersonRequest { author: None, ..register(&curp(first)) };
    let number =
        registrar.register_person(request).await.expect("register the person").into_inner().number;
    let number = Uuid::from_slice(&number).expect("16 bytes");
    let person = NonZeroU128::new(number.as_u128()).map(PersonId);
    (
        number,
        node.connect_with_claims(&TokenClaims { person, ..token_claims(principal, Role::Citizen) }),
    )
}

#[tokio::test]
async fn citizen_accesses_only_their_own_bookings() {
    let node = AuthenticatedNode::new().await;
    let (ana, hers) = citizen(&node, 8, "XEXA400413MOCXXXA").await;
    let (_, his) = citizen(&node, 9, "XEXB400413HOCXXXA").await;
    let mut hers = BookingServiceClient::new(hers);
    let mut his = BookingServiceClient::new(his);

    // The patient defaults to the calling citizen.
    let own = hers.book(book(&ward(HOSPITAL))).await.expect("book a bed").into_inner();
    let person = ana.as_bytes().to_vec();
    let person_bytes = person.clone().into();
    let another = true;
    let for_her = v1::BookRequest { person: person_bytes, another, ..book(&ward(HOSPITAL)) };
    let error = his.book(for_her.clone()).await.expect_err("he may not book for her");
    assert_eq!((error.code(), &*reason(&error)), (Code::PermissionDenied, "NOT_YOURSELF"));
    let mut desk =
        BookingServiceClient::new(node.connect_with_claims(&token_claims(17, Role::Desk)));
    let by_desk = desk.book(for_her).await.expect("desks book for others").into_inner();

    for booked in [own, by_desk] {
        let name = &booked.grants[0].name;
        let get = || v1::GetBookingRequest { name: name.clone(), ..Default::default() };
        let cancel = || v1::CancelBookingRequest {
            name: name.clone(),
            request_id: request_id(),
            ..Default::default()
        };
        for error in
            [his.get_booking(get()).await.map(drop), his.cancel_booking(cancel()).await.map(drop)]
        {
            assert_eq!(reason(&error.expect_err("the booking is hers")), "NOT_YOURSELF");
        }
        let fetched =
            hers.get_booking(get()).await.expect("she reads her own booking").into_inner();
        assert_eq!(fetched.commitment.map(|fetched| fetched.person.to_vec()), Some(person.clone()));
        hers.cancel_booking(cancel())
            .await
            .expect("she cancels her booking, even if a desk made it");
    }
}

#[tokio::test]
async fn only_a_login_that_may_send_a_feed_previews_or_undoes_it() {
    let node = AuthenticatedNode::new().await;
    let (ana, _) = citizen(&node, 8, "XEXA400413MOCXXXA").await;
    let number = Named::Number(ana.as_bytes().to_vec().into());
    let line = v1::AffiliationLine {
        person: Some(v1::PersonReference { person: Some(number), ..Default::default() }),
        coverage: v1::Coverage::Active.into(),
        from_date: "2020-01-01".into(),
        ..Default::default()
    };
    let feed = v1::FeedAffiliationsRequest {
        institution_code: "IMB".into(),
        sequence: 1,
        lines: vec![line],
        request_id: request_id(),
        ..Default::default()
    };
    let operator = node.connect_with_claims(&token_claims(1, Role::Operator));
    let applied = PeopleServiceClient::new(operator).feed_affiliations(feed.clone()).await;
    let id = applied.expect("apply the feed").into_inner().revision;

    for (role, code, is_allowed) in
        [(Role::Desk, "IMB", false), (Role::Operator, "IMS", false), (Role::Operator, "IMB", true)]
    {
        let claims =
            TokenClaims { institution: InstitutionCode::parse(code), ..token_claims(2, role) };
        let channel = node.connect_with_claims(&claims);
        let mut changes = v1::change_service_client::ChangeServiceClient::new(channel);
        let change = Some(v1::preview_change_request::Change::FeedAffiliations(feed.clone()));
        let preview =
            changes.preview_change(v1::PreviewChangeRequest { change, author: None }).await;
        let undo = v1::UndoChangeRequest { id, request_id: request_id(), ..Default::default() };
        let undone = changes.undo_change(undo).await;
        assert_eq!([preview.is_ok(), undone.is_ok()], [is_allowed; 2], "{role:?} of {code}");
    }
}

#[tokio::test]
async fn staff_read_for_their_own_institution_by_default() {
    let node = AuthenticatedNode::new().await;
    let (ana, _) = citizen(&node, 8, "XEXA400413MOCXXXA").await;
    let desk =
        TokenClaims { institution: InstitutionCode::parse("IMB"), ..token_claims(17, Role::Desk) };
    let mut desk = PeopleServiceClient::new(node.connect_with_claims(&desk));
    let number = Named::Number(ana.as_bytes().to_vec().into());
    let person = Some(v1::PersonReference { person: Some(number), ..Default::default() });
    let feed = |institution: &str| v1::FeedAffiliationsRequest {
        institution_code: institution.into(),
        sequence: 1,
        lines: vec![v1::AffiliationLine {
            person: person.clone(),
            coverage: v1::Coverage::Active.into(),
            from_date: "2020-01-01".into(),
            until_date: String::new(),
            details: None,
        }],
        request_id: request_id(),
        ..Default::default()
    };
    let error =
        desk.feed_affiliations(feed("IMS")).await.expect_err("the feed is another institution's");
    assert_eq!(reason(&error), "NOT_YOUR_INSTITUTION");
    let mut operator =
        PeopleServiceClient::new(node.connect_with_claims(&token_claims(1, Role::Operator)));
    operator.feed_affiliations(feed("IMB")).await.expect("apply the feed");
    let show = |institution: &str| v1::GetPersonRequest {
        person: person.clone(),
        institution_code: institution.into(),
        ..Default::default()
    };
    desk.get_person(show("")).await.expect("the institution covers her");
    desk.get_person(show("IMB")).await.expect("the institution may be explicit");
    let error =
        desk.get_person(show("IMS")).await.expect_err("the institution is not the caller's");
    assert_eq!(reason(&error), "NOT_YOUR_INSTITUTION");
}

#[tokio::test]
async fn revoked_token_is_rejected_and_a_new_one_works() {
    let node = AuthenticatedNode::new().await;
    let principal_of = async |connection: &Connection| {
        let mut access = AccessServiceClient::new(connection.clone());
        let response = access.get_caller(v1::GetCallerRequest {}).await;
        response.map(|response| response.into_inner().author.map(|author| author.principal))
    };
    let lost = node.connect_with_claims(&token_claims(17, Role::Desk));
    let other = node.connect_with_claims(&token_claims(18, Role::Desk));
    assert_eq!(principal_of(&lost).await.expect("the token is valid"), Some(17));
    let end = |principal| v1::EndLoginsRequest {
        whose: Some(v1::Author { principal, role: v1::Role::Desk.into() }),
        request_id: request_id(),
        ..Default::default()
    };
    let error = AccessServiceClient::new(other.clone()).end_logins(end(17)).await;
    assert_eq!(reason(&error.expect_err("a desk may not revoke another's tokens")), "OTHER_ROLE");
    let mut operator =
        AccessServiceClient::new(node.connect_with_claims(&token_claims(1, Role::Operator)));
    operator.end_logins(end(17)).await.expect("an operator may revoke tokens");
    let error = principal_of(&lost).await.expect_err("the token is revoked");
    assert_eq!((error.code(), &*reason(&error)), (Code::Unauthenticated, "LOGIN_UNPROVEN"));
    assert!(error.message().contains("it was revoked"), "{error:?}");
    assert_eq!(principal_of(&other).await.expect("the other token is not revoked"), Some(18));
    // Token issue times have a resolution of one second, so wait until a new token is dated after
    // the revocation.
    tokio::time::sleep(Duration::from_millis(1_100)).await;
    let again = node.connect_with_claims(&token_claims(17, Role::Desk));
    assert_eq!(principal_of(&again).await.expect("a newer token is valid"), Some(17));
}

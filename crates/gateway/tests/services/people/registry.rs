//! The people service: identifiers are pseudonymized in the gateway and mapped to person ids.

use crate::world::{World, reason, request_id, serve};
use api::v1;
use api::v1::person_reference::Person as Named;
use gateway::Settings;
use identity::{Curp, Keys};
use std::sync::Arc;
use tonic::Status;
use tonic_types::StatusExt;

/// An operator of the registry.
const REGISTRAR: v1::Author = v1::Author { principal: 3, role: v1::Role::Operator as i32 };

/// Appends the check digit to the first 17 characters of a fictitious CURP.
pub fn curp(first: &str) -> String {
    let all = (0..10).map(|digit| format!("{first}{digit}"));
    all.into_iter().find(|text| Curp::parse(text).is_ok()).expect("one check digit is valid")
}

pub fn by_curp(curp: &str) -> Option<v1::PersonReference> {
    Some(v1::PersonReference { person: Some(Named::Curp(curp.to_owned())), ..Default::default() })
}

/// Returns settings with identity keys 1 to `current`. The older ones are being rotated out.
pub fn keys(current: u8) -> Settings {
    settings_with_keys(1, current)
}

pub fn settings_with_keys(first: u8, current: u8) -> Settings {
    let key =
        |version: u8| format!("[[key]]\nversion = {version}\nsecret = \"{}\"\n", secret(version));
    let versions: String = (first..=current).map(key).collect();
    let keys = Keys::parse(&format!("current = {current}\n{versions}")).expect("a valid key file");
    Settings { identity_keys: gateway::KeyRing::new(Some(Arc::new(keys))), ..Settings::default() }
}

fn secret(version: u8) -> String {
    (0..32_u8).map(|byte| format!("{:02x}", byte.wrapping_mul(97) ^ version)).collect()
}

pub fn register(curp: &str) -> v1::RegisterPersonRequest {
    let person = by_curp(curp);
    let author = Some(REGISTRAR);
    let request_id = request_id();
    v1::RegisterPersonRequest { person, author, request_id, ..Default::default() }
}

fn get_request(person: Option<v1::PersonReference>) -> v1::GetPersonRequest {
    v1::GetPersonRequest { person, author: Some(REGISTRAR), ..Default::default() }
}

/// Returns a request for one part of an affiliation feed, with no affiliation lines.
fn feed(sequence: u64) -> v1::FeedAffiliationsRequest {
    v1::FeedAffiliationsRequest {
        institution_code: "IMB".into(),
        sequence,
        author: Some(REGISTRAR),
        request_id: request_id(),
        ..Default::default()
    }
}

fn affiliation_line(curp: &str) -> v1::AffiliationLine {
    v1::AffiliationLine {
        person: by_curp(curp),
        coverage: v1::Coverage::Active.into(),
        from_date: "2020-01-01".into(),
        until_date: String::new(),
        details: None,
    }
}

fn invalid_field(status: &Status) -> String {
    let details = status.get_error_details();
    let violation = details.bad_request().and_then(|bad| bad.field_violations.first());
    violation.map(|violation| violation.field.clone()).unwrap_or_default()
}

#[tokio::test]
async fn identifier_always_resolves_to_the_same_person() {
    let world = World::with_settings(1, keys(1)).await;
    let mut people = world.people().await;
    let ana = curp("XEXA400413MOCXXXA");
    let anonymous = v1::RegisterPersonRequest { author: None, ..register(&ana) };
    let error = people.register_person(anonymous).await.expect_err("the request has no author");
    assert_eq!(reason(&error), "ROLE_MISSING");
    let request = register(&ana);
    let first =
        people.register_person(request.clone()).await.expect("register the person").into_inner();
    assert_eq!(first.number.len(), 16);
    let retried =
        people.register_person(request).await.expect("retry the registration").into_inner();
    assert_eq!(retried, first);
    let again = people
        .register_person(register(&ana))
        .await
        .expect("register the same CURP again")
        .into_inner();
    assert_eq!(again.number, first.number);
    let other = people.register_person(register(&curp("XEXA400413HOCXXXB"))).await;
    assert_ne!(other.expect("register another person").into_inner().number, first.number);

    let get = get_request(by_curp(&ana));
    let response = people.get_person(get).await.expect("get the person").into_inner();
    let person = response.person.expect("the response has the person");
    assert_eq!((person.standing(), person.links), (v1::Standing::Registered, 1));
}

/// During a key rotation, a person moves to the new key, and loses the old token, when they are
/// registered again or appear in a feed.
#[tokio::test]
async fn key_rotation_migrates_people_to_the_new_key() {
    let old = World::with_settings(1, keys(1)).await;
    let gateway =
        async |settings| World::from_node(serve(old.nodes[0].replica.clone(), settings).await);
    let both = gateway(keys(2)).await;
    let new = gateway(settings_with_keys(2, 2)).await;
    let all = [curp("XEXA400413MOCXXXA"), curp("XEXA400413HOCXXXB")];
    let number = async |world: &World, curp: &str| {
        let response = world.people().await.register_person(register(curp)).await;
        response.expect("register the CURP").into_inner().number
    };
    let ids = [number(&old, &all[0]).await, number(&old, &all[1]).await];

    assert_eq!(number(&both, &all[0]).await, ids[0]);
    let feed_part =
        v1::FeedAffiliationsRequest { lines: vec![affiliation_line(&all[1])], ..feed(1) };
    let fed =
        both.people().await.feed_affiliations(feed_part.clone()).await.expect("apply the feed");
    assert_eq!((fed.get_ref().changed, fed.get_ref().unknown), (1, 0));
    let again = both.people().await.feed_affiliations(feed_part).await.expect("retry the feed");
    assert_eq!(again.into_inner(), fed.into_inner());

    assert_eq!([number(&new, &all[0]).await, number(&new, &all[1]).await], ids);
    for curp in &all {
        let get = get_request(by_curp(curp));
        let response =
            new.people().await.get_person(get.clone()).await.expect("the new key finds the person");
        assert_eq!(response.into_inner().person.expect("the response has the person").links, 1);
        let lost = old
            .people()
            .await
            .get_person(get)
            .await
            .expect_err("the old key no longer finds the person");
        assert_eq!(reason(&lost), "UNKNOWN_PERSON");
        let details = lost.get_error_details();
        let message = details.localized_message().expect("the error has a localized message");
        assert!(message.message.starts_with("No existe esa persona"), "{message:?}");
        assert!(details.resource_info().is_none(), "the identifier is not echoed");
    }
}

/// An identifier that was linked to the wrong person can be unlinked, and then registered for its
/// real owner.
#[tokio::test]
async fn wrong_link_can_be_undone() {
    let world = World::with_settings(1, keys(1)).await;
    let mut people = world.people().await;
    let ana = curp("XEXA400413MOCXXXA");
    let eva = curp("XEXA400413MOCXXXB");
    let anas =
        people.register_person(register(&ana)).await.expect("register the person").into_inner();
    let person = || {
        let number = Some(Named::Number(anas.number.clone()));
        Some(v1::PersonReference { person: number, ..Default::default() })
    };
    let link = v1::LinkPersonRequest {
        person: person(),
        identifier: by_curp(&eva),
        author: Some(REGISTRAR),
        request_id: request_id(),
        ..Default::default()
    };
    people.link_person(link).await.expect("link an unused identifier");
    let unlink = v1::UnlinkPersonRequest {
        person: person(),
        identifier: by_curp(&eva),
        author: Some(REGISTRAR),
        request_id: request_id(),
        ..Default::default()
    };
    people.unlink_person(unlink).await.expect("unlink the identifier");
    let evas = people
        .register_person(register(&eva))
        .await
        .expect("register the identifier's real owner")
        .into_inner();
    assert_ne!(evas.number, anas.number);
}

#[tokio::test]
async fn invalid_curp_is_rejected_without_being_echoed() {
    let world = World::with_settings(1, keys(1)).await;
    let mut people = world.people().await;
    let good = curp("XEXA400413MOCXXXA");
    let mut check = async |text: &str, message: &str| {
        let status = people.register_person(register(text)).await.expect_err("the CURP is invalid");
        assert_eq!(reason(&status), "INVALID_ARGUMENT", "{status:?}");
        assert!(invalid_field(&status).starts_with("person.curp"), "{status:?}");
        let all = format!("{status:?}");
        assert!(text.len() < 4 || !all.contains(text), "the error echoes the CURP: {all}");
        assert!(status.message().contains(message), "{}", status.message());
    };
    check("", "18").await;
    check(&good[..17], "18").await;
    let digit = if good.ends_with('0') { '1' } else { '0' };
    check(&format!("{}{digit}", &good[..17]), "17").await;
    check(&good.replace("0413", "1341"), "5").await;
    check(&good.replace("OC", "QQ"), "12").await;
}

#[tokio::test]
async fn biometric_data_is_rejected_by_field_name() {
    let world = World::with_settings(1, keys(1)).await;
    let mut people = world.people().await;
    let mut request = register(&curp("XEXA400413MOCXXXA"));
    let person = request.person.as_mut().expect("the request has a person");
    person.iris = vec![1, 2, 3].into();
    let status = people.register_person(request).await.expect_err("biometric data is not accepted");
    assert_eq!(
        (reason(&status), invalid_field(&status)),
        ("BIOMETRIC_REFUSED".into(), "person.iris".into())
    );
}

#[tokio::test]
async fn without_identity_keys_only_person_ids_work() {
    let world = World::new(1).await;
    let mut people = world.people().await;
    let request = register(&curp("XEXA400413MOCXXXA"));
    let status =
        people.register_person(request).await.expect_err("no identity keys are configured");
    assert_eq!(reason(&status), "IDENTITY_KEYS_MISSING");
    let person = Some(v1::PersonReference {
        person: Some(Named::Number(vec![7; 16].into())),
        ..Default::default()
    });
    let get = get_request(person);
    let status = people.get_person(get).await.expect_err("the person id is unknown");
    assert_eq!(reason(&status), "UNKNOWN_PERSON");
}

#[tokio::test]
async fn feed_parts_are_applied_in_sequence() {
    let world = World::with_settings(1, keys(1)).await;
    let mut people = world.people().await;
    let feed = |sequence: u64, coverage: v1::Coverage| {
        let line = affiliation_line(&curp("XEXA400413MOCXXXA"));
        let lines = vec![v1::AffiliationLine { coverage: coverage.into(), ..line }];
        v1::FeedAffiliationsRequest { lines, ..feed(sequence) }
    };
    let first = people
        .feed_affiliations(feed(1, v1::Coverage::Active))
        .await
        .expect("apply the first part")
        .into_inner();
    assert_eq!((first.changed, first.unknown, first.newest_sequence), (1, 0, None));
    let repeated = people.feed_affiliations(feed(1, v1::Coverage::Active)).await;
    assert_eq!(repeated.expect("repeat the first part").into_inner().newest_sequence, Some(1));
    let gap = people.feed_affiliations(feed(3, v1::Coverage::Active)).await;
    assert_eq!(reason(&gap.expect_err("the second part is missing")), "FEED_GAP");
    let corrected = people.feed_affiliations(feed(2, v1::Coverage::Suspended)).await;
    assert_eq!(corrected.expect("apply the second part").into_inner().changed, 1);
    let feeds = people.get_feeds(v1::GetFeedsRequest::default()).await.expect("get the feeds");
    assert_eq!(feeds.into_inner().feeds[0].sequence, 2);

    let mut invalid = feed(3, v1::Coverage::Active);
    invalid.lines[0].from_date = "13/04/2026".into();
    let status = people.feed_affiliations(invalid).await.expect_err("the date is invalid");
    assert_eq!(invalid_field(&status), "lines[0].from_date");
    let mut many = feed(3, v1::Coverage::Active);
    many.lines = vec![many.lines[0].clone(); 257];
    assert_eq!(
        reason(&people.feed_affiliations(many).await.expect_err("the part has too many lines")),
        "BATCH_TOO_LARGE"
    );
}

#[tokio::test]
async fn renewal_in_the_same_request_extends_the_coverage() {
    let world = World::with_settings(1, keys(1)).await;
    let mut people = world.people().await;
    let ana = curp("XEXA400413MOCXXXA");
    let current = v1::AffiliationLine { until_date: "2100-01-01".into(), ..affiliation_line(&ana) };
    let renewal = v1::AffiliationLine { from_date: "2100-01-01".into(), ..affiliation_line(&ana) };

    let request = v1::FeedAffiliationsRequest { lines: vec![current, renewal], ..feed(1) };
    let applied = people.feed_affiliations(request).await.expect("feed").into_inner();
    assert_eq!((applied.changed, applied.unknown), (1, 0));

    let found = people.get_person(get_request(by_curp(&ana))).await.expect("get").into_inner();
    let stored = &found.person.expect("the person").affiliations[0];
    assert_eq!([&*stored.from_date, &*stored.until_date], ["2020-01-01", ""]);
}

/// When looked up by CURP, an erased person is indistinguishable from one who was never registered.
/// A lookup by their old person ID reports the erasure.
#[tokio::test]
async fn erased_person_is_unknown_at_a_counter() {
    let world = World::with_settings(1, keys(1)).await;
    world.put_institution("IMS").await;
    let mut people = world.people().await;
    let ana = curp("XEXA400413MOCXXXA");
    let unregistered = curp("XEXA400413HOCXXXB");
    let number = people
        .register_person(register(&ana))
        .await
        .expect("register the person")
        .into_inner()
        .number;
    let erase = v1::ErasePersonRequest {
        person: by_curp(&ana),
        author: Some(REGISTRAR),
        request_id: request_id(),
        ..Default::default()
    };
    people.erase_person(erase).await.expect("no booking depends on her consent");
    let mut verify = async |person: Option<v1::PersonReference>| {
        let request =
            v1::VerifyRequest { person, institution_code: "IMS".into(), ..Default::default() };
        let verified = people.verify(request).await.expect("verify the person").into_inner();
        v1::VerifyResponse { staleness_milliseconds: 0, ..verified }
    };
    let by_number = |bytes: Vec<u8>| {
        Some(v1::PersonReference {
            person: Some(Named::Number(bytes.into())),
            ..Default::default()
        })
    };
    let unknown = verify(by_curp(&unregistered)).await;
    assert_eq!(unknown.reason(), v1::ErrorReason::UnknownPerson);
    assert!(unknown.number.is_empty() && !unknown.permitted && unknown.standing == 0);
    assert_eq!(verify(by_curp(&ana)).await, unknown);
    assert_eq!(verify(by_number(vec![7; 16])).await, unknown);
    let erased = verify(by_number(number.to_vec())).await;
    assert_eq!(erased.reason(), v1::ErrorReason::PersonErased);
    assert!(erased.number.is_empty() && !erased.permitted && erased.standing == 0);
}

//! Tests consent to care at another institution, from recording it at a counter to its events in
//! the journal.

use crate::authorization::{by_auditor, with_headers};
use crate::people::registry::{by_curp, curp, keys, register};
use crate::world::{World, leg, reason, request_id, ward};
use api::v1;
use api::v1::audit_service_client::AuditServiceClient;
use ledger::model::{Day, Moment};
use prost::bytes::Bytes;
use prost_types::{Duration, Timestamp};
use std::time::Instant;

pub const HOSPITAL: &str = "OCIMB000010";
/// The time allowed for an event to appear in the journal and its history index.
const INDEX_TIMEOUT: std::time::Duration = std::time::Duration::from_secs(10);
pub const OPERATOR: v1::Author = v1::Author { principal: 1, role: v1::Role::Operator as i32 };
const CITIZEN: v1::Author = v1::Author { principal: 9, role: v1::Role::Citizen as i32 };
pub const DESK: v1::Author = v1::Author { principal: 5, role: v1::Role::Desk as i32 };
pub const FACILITY: v1::Author = v1::Author { principal: 6, role: v1::Role::Facility as i32 };

/// Returns a policy in which consent permits everything, a pending consent request permits a hold,
/// and an emergency permits booking.
pub fn policy() -> v1::Policy {
    use v1::{BasisKind, Deed, Purpose};
    let rule = |basis: BasisKind, actions: &[Deed], purposes: &[Purpose]| v1::Rule {
        basis: basis.into(),
        deeds: actions.iter().map(|action| *action as i32).collect(),
        purposes: purposes.iter().map(|purpose| *purpose as i32).collect(),
        ..Default::default()
    };
    let all = [Deed::Hold, Deed::Book, Deed::Receive, Deed::Disclose];
    let purposes = [Purpose::Availability, Purpose::Booking, Purpose::ReferralDocuments];
    let seconds = |seconds| Some(Duration { seconds, nanos: 0 });
    v1::Policy {
        source: "a test".into(),
        rules: vec![
            rule(BasisKind::Consent, &all, &purposes),
            rule(BasisKind::Emergency, &all[..3], &[Purpose::Booking]),
            rule(BasisKind::ConsentRequest, &all[..1], &[Purpose::Booking]),
        ],
        emergency_triage: v1::Triage::Orange.into(),
        answer_within: seconds(900),
        decide_within: seconds(3_600),
        undecided: v1::Disposal::Release.into(),
        justify_within: seconds(3_600),
        credential_days: 3_652,
        journal_days: 3_653,
        ..Default::default()
    }
}

/// A test cluster with a hospital of the institution IMB that has four free beds, and a patient,
/// Ana, who is covered by another institution, IMS.
pub struct Scenario {
    pub world: World,
    ana: String,
    pub number: Bytes,
}

pub async fn scenario() -> Scenario {
    let world = World::with_settings(1, keys(1)).await;
    world.put_institution("IMS").await;
    world.hospital(HOSPITAL, 8).await;
    world.report(HOSPITAL, 1, 4).await;
    let put = v1::PutPolicyRequest {
        policy: Some(policy()),
        author: Some(OPERATOR),
        request_id: request_id(),
        ..Default::default()
    };
    let put =
        world.policies().await.put_policy(put).await.expect("set the first policy").into_inner();
    assert_eq!(put.version, 1);
    let ana = curp("XEXA400413MOCXXXA");
    let mut people = world.people().await;
    let number = people
        .register_person(register(&ana))
        .await
        .expect("register the person")
        .into_inner()
        .number;
    let feed = v1::FeedAffiliationsRequest {
        institution_code: "IMS".into(),
        sequence: 1,
        lines: vec![v1::AffiliationLine {
            person: by_curp(&ana),
            coverage: v1::Coverage::Active.into(),
            from_date: "2020-01-01".into(),
            until_date: String::new(),
            details: None,
        }],
        author: Some(OPERATOR),
        request_id: request_id(),
        ..Default::default()
    };
    people.feed_affiliations(feed).await.expect("apply the feed");
    Scenario { world, ana, number }
}

impl Scenario {
    /// Returns a reference to Ana by person id.
    pub fn by_person_id(&self) -> Option<v1::PersonReference> {
        let person = Some(v1::person_reference::Person::Number(self.number.clone()));
        Some(v1::PersonReference { person, ..Default::default() })
    }

    pub fn hold_request(&self) -> v1::CreateHoldRequest {
        v1::CreateHoldRequest {
            legs: vec![leg(&ward(HOSPITAL))],
            person: self.number.clone(),
            author: Some(DESK),
            request_id: request_id(),
            ..Default::default()
        }
    }

    async fn verify(&self, institution: &str) -> v1::VerifyResponse {
        let request = v1::VerifyRequest {
            person: by_curp(&self.ana),
            institution_code: institution.into(),
            ..Default::default()
        };
        self.world.people().await.verify(request).await.expect("verify the person").into_inner()
    }

    pub async fn permissions(&self) -> v1::GetPermissionsResponse {
        let person = by_curp(&self.ana);
        let author = Some(CITIZEN);
        let request = v1::GetPermissionsRequest { person, author, ..Default::default() };
        let consents = self.world.consents().await.get_permissions(request).await;
        consents.expect("get the permissions").into_inner()
    }

    pub async fn confirm(&self, held: &v1::GrantResponse) -> Result<(), tonic::Status> {
        let confirm = v1::ConfirmHoldRequest {
            name: held.grants[0].name.clone(),
            fencing: held.fencing,
            author: Some(DESK),
            request_id: request_id(),
            ..Default::default()
        };
        self.world.booking().await.confirm_hold(confirm).await.map(drop)
    }

    /// Grants Ana's consent for the hospital to read her documents, and returns its id.
    pub async fn grant_document_consent(&self) -> u64 {
        let grant = v1::GrantConsentRequest {
            person: by_curp(&self.ana),
            scope: Some(v1::Scope {
                purposes: vec![v1::Purpose::ReferralDocuments.into()],
                institution_codes: vec!["IMB".into()],
                from_time: None,
                until_time: Some(from_now(3_600)),
            }),
            given: Some(v1::Utterance { channel: v1::Channel::Counter.into(), witness: Some(5) }),
            author: Some(DESK),
            request_id: request_id(),
            ..Default::default()
        };
        let granted = self.world.consents().await.grant_consent(grant).await;
        granted.expect("grant a witnessed consent").into_inner().id
    }

    /// Wraps a message in a request from Ana's own session.
    fn by_ana<T>(&self, message: T) -> tonic::Request<T> {
        let ana = uuid::Uuid::from_slice(&self.number).expect("a UUID").to_string();
        with_headers(&[("x-cupo-person", &ana)], message)
    }

    /// Waits for the first matching person event in the journal.
    pub async fn event(&self, is_match: impl Fn(&v1::Event) -> bool) -> v1::PersonChange {
        let mut auditor = AuditServiceClient::new(self.world.channel(0).await);
        let request = v1::TailEventsRequest { follow: true, ..Default::default() };
        let mut received =
            auditor.tail_events(by_auditor(request)).await.expect("open the stream").into_inner();
        let matching = async {
            loop {
                let events = received
                    .message()
                    .await
                    .expect("the stream has no error")
                    .expect("the stream is still open")
                    .events;
                let mut matching =
                    events.into_iter().filter(|event| is_match(event)).filter_map(|event| {
                        match event.happening {
                            Some(v1::event::Happening::Person(change)) => Some(change),
                            _ => None,
                        }
                    });
                if let Some(change) = matching.next() {
                    return change;
                }
            }
        };
        tokio::time::timeout(INDEX_TIMEOUT, matching)
            .await
            .expect("the event is journalled in time")
    }

    pub async fn revoke(&self, consent: u64) {
        let revoke = v1::RevokeConsentRequest {
            id: consent,
            given: Some(app_statement()),
            author: Some(CITIZEN),
            request_id: request_id(),
            ..Default::default()
        };
        self.world
            .consents()
            .await
            .revoke_consent(self.by_ana(revoke))
            .await
            .expect("revoke the consent");
    }

    /// Holds a place with a consent request, which Ana then grants.
    pub async fn hold_with_consent(&self) -> v1::GrantResponse {
        let with_consent_request =
            v1::CreateHoldRequest { ask_person: true, ..self.hold_request() };
        let held = self
            .world
            .booking()
            .await
            .create_hold(with_consent_request)
            .await
            .expect("hold the place pending consent");
        let request = self.permissions().await.requests.remove(0);
        let yes = v1::AnswerConsentRequestRequest {
            id: request.id,
            granted: true,
            until_time: Some(from_now(86_400)),
            given: Some(app_statement()),
            author: Some(CITIZEN),
            request_id: request_id(),
            ..Default::default()
        };
        let answered = self
            .world
            .consents()
            .await
            .answer_consent_request(self.by_ana(yes))
            .await
            .expect("grant the consent request")
            .into_inner();
        let held = held.into_inner();
        assert!(answered.consent_id.is_some());
        assert_eq!(answered.holds, [held.grants[0].name.clone()]);
        held
    }
}

fn app_statement() -> v1::Utterance {
    v1::Utterance { channel: v1::Channel::App.into(), witness: None }
}

pub fn from_now(seconds: i64) -> Timestamp {
    let now = std::time::SystemTime::now()
        .duration_since(std::time::UNIX_EPOCH)
        .expect("the clock is after 1970")
        .as_secs();
    Timestamp { seconds: i64::try_from(now).expect("the time fits in i64") + seconds, nanos: 0 }
}

#[tokio::test]
async fn verification_discloses_nothing_without_a_legal_basis() {
    let scenario = scenario().await;
    let own = scenario.verify("IMS").await;
    assert!(own.permitted && own.basis.is_none());
    assert_eq!(
        (own.since_date.as_str(), &own.institution_codes[..]),
        ("2020-01-01", &["IMS".into()][..])
    );
    let other = scenario.verify("IMB").await;
    assert_eq!(other.reason(), v1::ErrorReason::NeedsPermission);
    let nothing = v1::VerifyResponse {
        reason: other.reason,
        metadata: other.metadata.clone(),
        revision: other.revision,
        staleness_milliseconds: other.staleness_milliseconds,
        ..Default::default()
    };
    assert_eq!(other, nothing, "a denied caller gets only the reason");
}

/// If the legal basis is a consent, the reported start date is the day on which the consent was
/// given.
#[tokio::test]
async fn verification_reports_the_start_date_of_a_consent() {
    let scenario = scenario().await;
    let today = || {
        let now = u64::try_from(from_now(0).seconds).expect("the clock is after 1970");
        api::time::day_text(Day::from_moment(Moment::from_seconds(now)))
    };
    let before = today();
    scenario.hold_with_consent().await;
    let request = v1::VerifyRequest {
        person: by_curp(&scenario.ana),
        institution_code: "IMB".into(),
        purpose: v1::Purpose::Booking.into(),
        author: Some(DESK),
        ..Default::default()
    };
    let received = scenario
        .world
        .people()
        .await
        .verify(request)
        .await
        .expect("verify the person")
        .into_inner();
    let kind = received.basis.as_ref().map(v1::Basis::kind);
    assert_eq!((received.permitted, kind), (true, Some(v1::BasisKind::Consent)), "{received:?}");
    assert!([before, today()].contains(&received.since_date), "{received:?}");
}

/// In a batch, a mistyped CURP and a read that needs an author each get their own error, without
/// failing the others.
#[tokio::test]
async fn failed_verification_does_not_fail_the_batch() {
    let scenario = scenario().await;
    let consent = scenario.hold_with_consent().await;
    assert!(!consent.grants.is_empty());
    let verify_request = |curp: &str, institution: &str| v1::VerifyRequest {
        person: by_curp(curp),
        institution_code: institution.into(),
        purpose: v1::Purpose::Booking.into(),
        ..Default::default()
    };
    let requests = vec![
        verify_request("XEXA40", "IMS"),
        verify_request(&scenario.ana, "IMB"),
        verify_request(&curp("XEXA400413HOCXXXB"), "IMS"),
        verify_request(&scenario.ana, "IMS"),
    ];
    let request = v1::VerifyManyRequest { requests, consistency: None };
    let batch = scenario
        .world
        .people()
        .await
        .verify_many(request)
        .await
        .expect("verify the batch")
        .into_inner()
        .responses;
    let reasons: Vec<_> = batch.iter().map(|item| (item.permitted, item.reason())).collect();
    use v1::ErrorReason::{InvalidArgument, RoleMissing, UnknownPerson, Unspecified};
    let received = [
        (false, InvalidArgument),
        (false, RoleMissing),
        (false, UnknownPerson),
        (true, Unspecified),
    ];
    assert_eq!(reasons, received);
    assert_eq!(batch[0].metadata["field"], "requests[0].person.curp");
}

#[tokio::test]
async fn cross_institution_hold_waits_for_consent() {
    let scenario = scenario().await;
    let mut desk = scenario.world.booking().await;
    let error =
        desk.create_hold(scenario.hold_request()).await.expect_err("there is no legal basis");
    assert_eq!(reason(&error), "NEEDS_PERMISSION");

    let with_consent_request =
        v1::CreateHoldRequest { ask_person: true, ..scenario.hold_request() };
    let held = desk
        .create_hold(with_consent_request)
        .await
        .expect("hold the place pending consent")
        .into_inner();
    let waiting = scenario.confirm(&held).await.expect_err("the consent request is unanswered");
    assert_eq!(reason(&waiting), "AWAITING_ANSWER");
    let request = scenario.permissions().await.requests.remove(0);
    assert_eq!(request.holds, [held.grants[0].name.clone()]);
    let no = v1::AnswerConsentRequestRequest {
        id: request.id,
        given: Some(app_statement()),
        author: Some(CITIZEN),
        request_id: request_id(),
        ..Default::default()
    };
    let answered =
        scenario.world.consents().await.answer_consent_request(scenario.by_ana(no)).await;
    assert_eq!(answered.expect("decline the consent request").into_inner().released, 1);
    assert_eq!(
        reason(&scenario.confirm(&held).await.expect_err("the hold was released")),
        "ALREADY_ENDED"
    );

    let held = scenario.hold_with_consent().await;
    scenario.confirm(&held).await.expect("confirm after consent");
    let name = held.grants[0].name.replace("holds", "bookings");
    let get = v1::GetBookingRequest { name, consistency: None };
    let booked = desk.get_booking(get).await.expect("get the booking").into_inner();
    let basis = booked
        .commitment
        .expect("the response has the booking")
        .basis
        .expect("a cross-institution booking has a basis");
    assert_eq!((basis.kind(), basis.policy_version), (v1::BasisKind::Consent, Some(1)));
}

#[tokio::test]
async fn revoked_consent_applies_at_once_and_needs_a_decision() {
    let scenario = scenario().await;
    let held = scenario.hold_with_consent().await;
    scenario.confirm(&held).await.expect("confirm after consent");
    let consent = scenario.permissions().await.consents.remove(0);
    assert_eq!(consent.commitments.len(), 1);
    let revoke = v1::RevokeConsentRequest {
        id: consent.id,
        given: Some(app_statement()),
        author: Some(CITIZEN),
        request_id: request_id(),
        ..Default::default()
    };
    let mut consents = scenario.world.consents().await;
    let withdrawn = consents
        .revoke_consent(scenario.by_ana(revoke.clone()))
        .await
        .expect("revoke the consent")
        .into_inner();
    assert_eq!((withdrawn.kept, withdrawn.released, withdrawn.undecided), (0, 0, 1));
    let again = v1::RevokeConsentRequest { request_id: request_id(), ..revoke };
    assert_eq!(
        reason(&consents.revoke_consent(scenario.by_ana(again)).await.expect_err("once")),
        "CONSENT_OVER"
    );
    let mut desk = scenario.world.booking().await;
    let error =
        desk.create_hold(scenario.hold_request()).await.expect_err("the consent is revoked");
    assert_eq!(reason(&error), "NEEDS_PERMISSION");

    let waiting = scenario.permissions().await.undecided.remove(0);
    assert!(waiting.undecided_time.is_some());
    let decide = v1::DecideBookingRequest {
        name: waiting.name,
        disposal: v1::Disposal::Keep.into(),
        given: Some(app_statement()),
        author: Some(CITIZEN),
        request_id: request_id(),
        ..Default::default()
    };
    let decided = consents
        .decide_booking(scenario.by_ana(decide))
        .await
        .expect("decide on the booking")
        .into_inner();
    assert_eq!((decided.kept, decided.released), (1, 0));
    assert!(scenario.permissions().await.undecided.is_empty());
}

#[tokio::test]
async fn emergency_crosses_institutions_and_needs_justification() {
    let scenario = scenario().await;
    let mut desk = scenario.world.booking().await;
    let yellow =
        v1::CreateHoldRequest { triage: v1::Triage::Yellow.into(), ..scenario.hold_request() };
    assert_eq!(
        reason(&desk.create_hold(yellow).await.expect_err("yellow is not an emergency")),
        "NEEDS_PERMISSION"
    );
    let anonymous = v1::CreateHoldRequest {
        triage: v1::Triage::Red.into(),
        author: None,
        ..scenario.hold_request()
    };
    let error = desk.create_hold(anonymous).await.expect_err("an emergency needs an author");
    assert_eq!(reason(&error), "NEEDS_PERMISSION");
    let red = v1::CreateHoldRequest { triage: v1::Triage::Red.into(), ..scenario.hold_request() };
    let held = desk.create_hold(red).await.expect("red is an emergency").into_inner();
    scenario.confirm(&held).await.expect("confirm the emergency hold");

    let mut policies = scenario.world.policies().await;
    let list = v1::ListJustificationsRequest { author: Some(DESK), ..Default::default() };
    let anonymous = v1::ListJustificationsRequest::default();
    let error =
        policies.list_justifications(anonymous).await.expect_err("the request has no author");
    assert_eq!(reason(&error), "ROLE_MISSING");
    let owed = policies
        .list_justifications(list.clone())
        .await
        .expect("list the justifications")
        .into_inner();
    let owed = owed.justifications[0].clone();
    assert_eq!((owed.commitment_id, owed.author), (held.grants[0].id, Some(DESK)));
    let justify = v1::JustifyRequest {
        id: owed.id,
        reason: v1::JustificationReason::LifeInDanger.into(),
        author: Some(DESK),
        request_id: request_id(),
        ..Default::default()
    };
    policies.justify(justify.clone()).await.expect("justify the emergency");
    let owed = policies
        .list_justifications(list.clone())
        .await
        .expect("list the justifications")
        .into_inner();
    assert!(owed.justifications.is_empty());

    // After an emergency declared in error, the patient decides on the booking.
    let red = v1::CreateHoldRequest {
        triage: v1::Triage::Red.into(),
        another: true,
        ..scenario.hold_request()
    };
    let held = desk.create_hold(red).await.expect("red is an emergency").into_inner();
    scenario.confirm(&held).await.expect("confirm the emergency hold");
    let owed =
        policies.list_justifications(list).await.expect("list the justifications").into_inner();
    let reason = v1::JustificationReason::DeclaredInError.into();
    let id = owed.justifications[0].id;
    let error = v1::JustifyRequest { id, reason, request_id: request_id(), ..justify };
    policies.justify(error).await.expect("report the declaration as an error");
    let waiting: Vec<_> = scenario
        .permissions()
        .await
        .undecided
        .iter()
        .map(|item| (item.id, item.undecided_time.is_some()))
        .collect();
    assert_eq!(waiting, [(held.grants[0].id, true)]);
}

/// Only an identified reader may see a history, and the read appears in the access log of that
/// person.
#[tokio::test]
async fn read_of_a_persons_history_is_journalled() {
    let scenario = scenario().await;
    let by = v1::list_booking_history_request::By::Person(scenario.number.clone());
    let history = |author, institution: &str| v1::ListBookingHistoryRequest {
        by: Some(by.clone()),
        author,
        institution_code: institution.to_owned(),
        ..Default::default()
    };
    let mut desk = scenario.world.booking().await;
    let error =
        desk.list_booking_history(history(None, "")).await.expect_err("the request has no author");
    assert_eq!(reason(&error), "ROLE_MISSING");
    for (institution, reasons) in [("", "ROLE_MISSING"), ("IMB", "NEEDS_PERMISSION")] {
        let request = history(Some(DESK), institution);
        let error =
            desk.list_booking_history(request).await.expect_err("the desk has no legal basis");
        assert_eq!(reason(&error), reasons);
    }
    desk.list_booking_history(history(Some(DESK), "IMS"))
        .await
        .expect("her own institution may read");

    let access_log_request = |author| v1::WhoSawRequest {
        person: scenario.number.clone(),
        author,
        ..Default::default()
    };
    let mut auditor = AuditServiceClient::new(scenario.world.channel(0).await);
    let error =
        auditor.who_saw(access_log_request(None)).await.expect_err("the request has no author");
    assert_eq!(reason(&error), "ROLE_MISSING");
    let received = v1::TailEventsRequest { person: scenario.number.clone(), ..Default::default() };
    let error = auditor.tail_events(received).await.expect_err("the request has no author");
    assert_eq!(reason(&error), "ROLE_MISSING");
    let started = Instant::now();
    loop {
        let received =
            auditor.who_saw(access_log_request(Some(CITIZEN))).await.expect("the index is open");
        if received.into_inner().events.iter().any(|event| event.author == Some(DESK)) {
            break;
        }
        assert!(started.elapsed() < INDEX_TIMEOUT, "the index did not catch up");
        tokio::time::sleep(std::time::Duration::from_millis(20)).await;
    }
}

/// An institution without a legal basis is denied immediately, and the person can later see the
/// attempt.
#[tokio::test]
async fn denied_verification_is_journalled() {
    let scenario = scenario().await;
    assert!(!scenario.verify("IMB").await.permitted);
    let denied = |event: &v1::Event| match &event.happening {
        Some(v1::event::Happening::Person(change)) => {
            change.kind() == v1::person_change::Kind::Denied
        }
        _ => false,
    };
    let tried = scenario.event(denied).await;
    assert_eq!((tried.institution_code.as_str(), tried.deed()), ("IMB", v1::Deed::Disclose));
    assert_eq!(tried.person, scenario.number);
}

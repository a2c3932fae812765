//! Tests what an outsider can do: a staff member who has a valid token and knows a patient's CURP,
//! but whose institution does not cover that patient.

mod ages;
mod authority;
mod contacts;
mod details;
mod devices;
mod incidents;
mod long_reasons;
mod notes;
mod offline;
mod pathways;
mod patients;
mod property;
mod random_request;
mod reception;
mod repairs;
mod sessions;
mod sign_in;
mod transfers;

use crate::callers::{AuthenticatedNode, Connection, HOSPITAL};
use crate::people::consent::{OPERATOR, from_now, policy};
use crate::people::registry::{by_curp, curp};
use crate::tokens::{citizen, token_claims};
use crate::world::{book, leg, reason, request_id, ward};
use api::v1::booking_service_client::BookingServiceClient as Bookings;
use api::v1::consent_service_client::ConsentServiceClient as Consents;
use api::v1::people_service_client::PeopleServiceClient as People;
use api::v1::policy_service_client::PolicyServiceClient as Policies;
use api::v1::referral_service_client::ReferralServiceClient as Referrals;
use api::v1::{self, Purpose};
use auth::TokenClaims;
use ledger::model::{Clues, Role};
use prost::bytes::Bytes;
use tonic::{Request, Response, Status};
use uuid::Uuid;

/// The CLUES code of a hospital of IMS, the institution that covers the test patient Ana. The
/// outsiders work at [`HOSPITAL`], which belongs to IMB.
const PATIENT_HOSPITAL: &str = "OCIMS000010";
/// The CURP of a sample person, without its check digit.
const ANA_CURP_PREFIX: &str = "XEXA400413MOCXXXA";

/// The test setup. The patient Ana has booking 0 at her own hospital, consent 0 for a third
/// institution, and referral 0.
struct Scenario {
    node: AuthenticatedNode,
    ana: Uuid,
    /// A connection on which the patient Ana is signed in as herself.
    own: Connection,
}

/// The error reason of a response; empty on success.
fn outcome<T>(response: Result<Response<T>, Status>) -> String {
    response.err().map(|status| reason(&status)).unwrap_or_default()
}

fn need() -> v1::Need {
    let specialty = v1::SlotNeed { specialty: 8, ..Default::default() };
    let near = Some(v1::Position { latitude: 17.06, longitude: -96.72 });
    v1::Need { kind: Some(v1::need::Kind::Outpatient(specialty)), near, ..Default::default() }
}

fn feed(code: &str, curp: &str) -> v1::FeedAffiliationsRequest {
    let person = by_curp(curp);
    let coverage = v1::Coverage::Active.into();
    let line = v1::AffiliationLine {
        person,
        coverage,
        from_date: "2020-01-01".into(),
        ..Default::default()
    };
    v1::FeedAffiliationsRequest {
        institution_code: code.into(),
        sequence: 1,
        lines: vec![line],
        request_id: request_id(),
        ..Default::default()
    }
}

fn counter_statement() -> Option<v1::Utterance> {
    Some(v1::Utterance { channel: v1::Channel::Counter.into(), witness: Some(17) })
}

fn grant(institution: &str, statement: Option<v1::Utterance>) -> v1::GrantConsentRequest {
    let purposes = [Purpose::Availability, Purpose::Booking, Purpose::ReferralDocuments];
    let scope = v1::Scope {
        purposes: purposes.map(Into::into).into(),
        institution_codes: vec![institution.into()],
        from_time: None,
        until_time: Some(from_now(30 * 86_400)),
    };
    let person = by_curp(&curp(ANA_CURP_PREFIX));
    let scope = Some(scope);
    v1::GrantConsentRequest {
        person,
        scope,
        given: statement,
        request_id: request_id(),
        ..Default::default()
    }
}

impl Scenario {
    async fn new() -> Self {
        let node = AuthenticatedNode::new().await;
        let world = &node.world;
        world.put_institution("IMS").await;
        world.put_institution("IST").await;
        let hospital = crate::world::hospital(PATIENT_HOSPITAL, 4);
        world.import(vec![v1::FacilityRecord { institution_code: "IMS".into(), ..hospital }]).await;
        world.report(PATIENT_HOSPITAL, 1, 4).await;
        let (ana, own) = citizen(&node, 8, ANA_CURP_PREFIX).await;
        let scenario = Self { node, ana, own };
        scenario.put_policy(None, Vec::new()).await;
        let operator = scenario.node.connect_with_claims(&token_claims(1, Role::Operator));
        let mut register = People::new(operator);
        register
            .feed_affiliations(feed("IMS", &curp(ANA_CURP_PREFIX)))
            .await
            .expect("operators feed");
        let change = v1::change_credential_request::Change::Issue.into();
        let person = by_curp(&curp(ANA_CURP_PREFIX));
        let request_id = request_id();
        let issue =
            v1::ChangeCredentialRequest { person, change, request_id, ..Default::default() };
        register.change_credential(issue).await.expect("her first credential");

        Bookings::new(scenario.own.clone())
            .book(book(&ward(PATIENT_HOSPITAL)))
            .await
            .expect("book a bed");
        let in_app = Some(v1::Utterance { channel: v1::Channel::App.into(), witness: None });
        let granted = Consents::new(scenario.own.clone()).grant_consent(grant("IST", in_app)).await;
        granted.expect("she grants her own consent");
        scenario.refer(&scenario.own).await;
        scenario
    }

    async fn put_policy(&self, replaces: Option<u32>, affiliation_feeders: Vec<v1::Author>) {
        self.put_policy_from(replaces, v1::Policy { affiliation_feeders, ..policy() }).await;
    }

    async fn put_policy_from(&self, replaces: Option<u32>, base: v1::Policy) {
        let open_time = Some(from_now(-60));
        let policy = v1::Policy {
            unaffiliated_institution_code: "IMB".into(),
            person_required_time: Some(from_now(-60)),
            cohorts: vec![v1::Cohort { born_from: 1900, born_through: 2100, open_time }],
            order_roles: vec![v1::Role::Operator.into(), v1::Role::Auditor.into()],
            ..base
        };
        let put = v1::PutPolicyRequest {
            policy: Some(policy),
            policy_version: replaces,
            author: Some(OPERATOR),
            request_id: request_id(),
        };
        self.node.world.policies().await.put_policy(put).await.expect("the policy is valid");
    }

    fn staff(&self, principal: u64, role: Role, clues: &str) -> Connection {
        let facility = Clues::parse(clues).ok();
        self.node.connect_with_claims(&TokenClaims { facility, ..token_claims(principal, role) })
    }

    fn outsider(&self) -> Connection {
        self.staff(17, Role::Desk, HOSPITAL)
    }

    fn patient_id(&self) -> Bytes {
        Bytes::copy_from_slice(self.ana.as_bytes())
    }

    /// Wraps a message in a request whose `x-cupo-person` header claims that Ana is at the counter.
    fn with_patient<T>(&self, message: T) -> Request<T> {
        let mut request = Request::new(message);
        let ana = self.ana.to_string().parse().expect("plain text");
        request.metadata_mut().insert("x-cupo-person", ana);
        request
    }

    async fn refer(&self, caller: &Connection) -> v1::ReferralChangeResponse {
        let person = self.patient_id();
        let need = Some(need());
        let request_id = request_id();
        let request = v1::CreateReferralRequest { person, need, request_id, ..Default::default() };
        let created = Referrals::new(caller.clone()).create_referral(request).await;
        created.expect("any patient may be referred").into_inner()
    }

    async fn try_read_history(&self, caller: &Connection) -> String {
        let by = Some(v1::list_booking_history_request::By::Person(self.patient_id()));
        let request = v1::ListBookingHistoryRequest { by, ..Default::default() };
        outcome(
            Bookings::new(caller.clone()).list_booking_history(self.with_patient(request)).await,
        )
    }

    fn bed_request(&self, triage: v1::Triage) -> v1::BookRequest {
        let person = self.patient_id();
        let triage = triage.into();
        v1::BookRequest { person, triage, another: true, ..book(&ward(HOSPITAL)) }
    }

    async fn record_death(&self, caller: &Connection) -> String {
        let person = by_curp(&curp(ANA_CURP_PREFIX));
        let request_id = request_id();
        let request = v1::RecordDeathRequest {
            person,
            death_confirmed: Some(true),
            request_id,
            ..Default::default()
        };
        outcome(People::new(caller.clone()).record_death(self.with_patient(request)).await)
    }

    async fn record_statement(&self) -> u64 {
        let granted =
            Consents::new(self.outsider()).grant_consent(grant("IMB", counter_statement())).await;
        granted.expect("staff record consents").into_inner().id
    }
}

#[tokio::test]
async fn staff_stated_consent_allows_one_booking_until_countersigned() {
    let scenario = Scenario::new().await;
    let id = scenario.record_statement().await;
    let mut bookings = Bookings::new(scenario.outsider());
    assert_eq!(scenario.try_read_history(&scenario.outsider()).await, "NEEDS_PERMISSION");
    assert_eq!(outcome(bookings.book(scenario.bed_request(v1::Triage::Green)).await), "");
    assert_eq!(
        outcome(bookings.book(scenario.bed_request(v1::Triage::Green)).await),
        "NEEDS_PERMISSION"
    );
    let person = by_curp(&curp(ANA_CURP_PREFIX));
    let purpose = Purpose::Booking.into();
    let verify = v1::VerifyRequest { person, purpose, ..Default::default() };
    let verified = People::new(scenario.outsider())
        .verify(verify)
        .await
        .expect("verify the person")
        .into_inner();
    assert!(verified.permitted && verified.institution_codes.is_empty(), "{verified:?}");

    for (principal, clues, expected) in
        [(17, HOSPITAL, "SAME_OFFICER"), (18, "OCIMB000020", "NOT_YOURS"), (19, HOSPITAL, "")]
    {
        let request =
            v1::CountersignConsentRequest { id, request_id: request_id(), ..Default::default() };
        let mut signer = Consents::new(scenario.staff(principal, Role::Desk, clues));
        assert_eq!(outcome(signer.countersign_consent(request).await), expected);
    }
    assert_eq!(scenario.try_read_history(&scenario.outsider()).await, "");
}

#[tokio::test]
async fn only_the_persons_own_credential_is_evidence() {
    let scenario = Scenario::new().await;
    let (other, _) = citizen(&scenario.node, 9, "XEXB400413HOCXXXA").await;
    let mut consents = Consents::new(scenario.outsider());
    let unwitnessed =
        counter_statement().map(|statement| v1::Utterance { witness: None, ..statement });
    let mut present = async |credential_code| {
        let request = v1::GrantConsentRequest { credential_code, ..grant("IMB", unwitnessed) };
        outcome(consents.grant_consent(request).await)
    };
    let code = crate::people::citizens::credential_code;
    for forged in
        [code(2, scenario.ana, 1), code(1, scenario.ana, 2), code(1, other, 1), "x".into()]
    {
        assert_eq!(present(forged).await, "INVALID_ARGUMENT");
    }
    assert_eq!(scenario.try_read_history(&scenario.outsider()).await, "NEEDS_PERMISSION");
    assert_eq!(present(code(1, scenario.ana, 1)).await, "");
    assert_eq!(scenario.try_read_history(&scenario.outsider()).await, "");
}

#[tokio::test]
async fn outsider_revokes_only_what_their_facility_recorded() {
    let scenario = Scenario::new().await;
    let statement = scenario.record_statement().await;
    let code = crate::people::citizens::credential_code(1, scenario.ana, 1);
    for (id, code, expected) in [(0, "", "NOT_YOURS"), (statement, "", ""), (0, &code, "")] {
        let statement = counter_statement();
        let credential_code = code.into();
        let request_id = request_id();
        let request = v1::RevokeConsentRequest {
            id,
            given: statement,
            credential_code,
            request_id,
            ..Default::default()
        };
        let mut colleague = Consents::new(scenario.staff(19, Role::Desk, HOSPITAL));
        assert_eq!(
            outcome(colleague.revoke_consent(scenario.with_patient(request)).await),
            expected
        );
    }
}

#[tokio::test]
async fn dispute_reaches_the_auditor_with_the_clerk_who_recorded_it() {
    let scenario = Scenario::new().await;
    let id = scenario.record_statement().await;
    let dispute =
        || v1::DisputeConsentRequest { id, request_id: request_id(), ..Default::default() };
    let by_outsider =
        Consents::new(scenario.outsider()).dispute_consent(scenario.with_patient(dispute())).await;
    assert_eq!(outcome(by_outsider), "NOT_YOUR_INSTITUTION");
    assert_eq!(outcome(Consents::new(scenario.own.clone()).dispute_consent(dispute()).await), "");

    let auditor = Consents::new(scenario.node.connect_with_claims(&token_claims(2, Role::Auditor)));
    let open = async || {
        let listed =
            auditor.clone().list_consent_disputes(v1::ListConsentDisputesRequest::default()).await;
        listed.expect("auditors may list disputes").into_inner().consents
    };
    let [item] = &open().await[..] else { panic!("one dispute is open") };
    assert_eq!(item.recorded_by.map(|author| author.principal), Some(17));
    assert_eq!(item.recorded_at, format!("facilities/{HOSPITAL}"));
    assert!(item.revoke_time.is_some());
    let close =
        v1::CloseConsentDisputeRequest { id, request_id: request_id(), ..Default::default() };
    assert_eq!(outcome(auditor.clone().close_consent_dispute(close).await), "");
    assert_eq!(open().await, []);
}

#[tokio::test]
async fn outsider_cannot_keep_a_booking_whose_consent_was_disputed() {
    let scenario = Scenario::new().await;
    let id = scenario.record_statement().await;
    let booked =
        Bookings::new(scenario.outsider()).book(scenario.bed_request(v1::Triage::Green)).await;
    let name = booked.expect("the statement covers it").into_inner().grants[0].name.clone();
    let dispute = v1::DisputeConsentRequest { id, request_id: request_id(), ..Default::default() };
    Consents::new(scenario.own.clone())
        .dispute_consent(dispute)
        .await
        .expect("she disputes her own consent");
    for (disposition, expected) in
        [(v1::Disposal::Keep, "NOT_YOUR_INSTITUTION"), (v1::Disposal::Release, "")]
    {
        let name = name.clone();
        let disposition = disposition.into();
        let statement = counter_statement();
        let request_id = request_id();
        let request = v1::DecideBookingRequest {
            name,
            disposal: disposition,
            given: statement,
            request_id,
            ..Default::default()
        };
        assert_eq!(
            outcome(Consents::new(scenario.outsider()).decide_booking(request).await),
            expected
        );
    }
    let mut covering = Consents::new(scenario.staff(20, Role::Desk, PATIENT_HOSPITAL));
    assert_eq!(outcome(covering.get_consent(v1::GetConsentRequest { id }).await), "");
}

#[tokio::test]
async fn outsider_cannot_keep_a_booking_by_withdrawing_its_consent() {
    let scenario = Scenario::new().await;
    let id = scenario.record_statement().await;
    let bed = scenario.bed_request(v1::Triage::Green);
    Bookings::new(scenario.outsider()).book(bed).await.expect("the statement covers it");

    for (bookings, expected) in
        [(v1::Disposal::Keep, "NOT_YOUR_INSTITUTION"), (v1::Disposal::Release, "")]
    {
        let request = v1::RevokeConsentRequest {
            id,
            bookings: bookings.into(),
            given: counter_statement(),
            request_id: request_id(),
            ..Default::default()
        };
        let mut consents = Consents::new(scenario.outsider());
        let response = consents.revoke_consent(scenario.with_patient(request)).await;

        assert_eq!(outcome(response), expected);
    }
}

#[tokio::test]
async fn recording_a_death_needs_coverage_or_an_arrival() {
    let scenario = Scenario::new().await;
    let booked =
        Bookings::new(scenario.outsider()).book(scenario.bed_request(v1::Triage::Red)).await;
    let name = booked.expect("an emergency needs no consent").into_inner().grants[0].name.clone();
    assert_eq!(scenario.record_death(&scenario.outsider()).await, "NOT_YOUR_INSTITUTION");
    let close = v1::CloseReferralRequest {
        name: scenario.refer(&scenario.outsider()).await.name,
        reason: v1::CloseReason::Died.into(),
        request_id: request_id(),
        ..Default::default()
    };
    let closed = Referrals::new(scenario.outsider()).close_referral(close).await;
    assert!(closed.as_ref().is_err_and(|status| status.message().contains("arrival first")));
    assert_eq!(outcome(closed), "NOT_YOUR_INSTITUTION");

    let arrival = v1::RecordArrivalRequest { name, request_id: request_id(), ..Default::default() };
    let mut ward = Bookings::new(scenario.staff(30, Role::Facility, HOSPITAL));
    ward.record_arrival(arrival).await.expect("she has arrived");
    assert_eq!(scenario.record_death(&scenario.outsider()).await, "");
}

#[tokio::test]
async fn feed_needs_the_policys_permission() {
    let scenario = Scenario::new().await;
    let send = async || {
        outcome(
            People::new(scenario.outsider())
                .feed_affiliations(feed("IMB", &curp(ANA_CURP_PREFIX)))
                .await,
        )
    };
    assert_eq!(send().await, "FEED_NOT_PERMITTED");
    scenario
        .put_policy(Some(1), vec![v1::Author { principal: 17, role: v1::Role::Desk.into() }])
        .await;
    assert_eq!(send().await, "");
}

#[tokio::test]
async fn outsiders_emergency_neither_reveals_nor_ends_the_first() {
    let scenario = Scenario::new().await;
    let refer = async |caller: Connection| {
        let request = v1::CreateReferralRequest {
            person: scenario.patient_id(),
            need: crate::referrals::create().need,
            triage: v1::Triage::Red.into(),
            preferred_ward: ward(PATIENT_HOSPITAL),
            request_id: request_id(),
            ..Default::default()
        };
        Referrals::new(caller).create_referral(request).await.expect("refer").into_inner()
    };
    let sender = scenario.staff(18, Role::Desk, PATIENT_HOSPITAL);
    let first = refer(sender.clone()).await;
    let second = refer(scenario.outsider()).await;
    assert_eq!(second.stage(), v1::ReferralStage::Accepted);
    assert!(!second.repeated && second.others.is_empty());
    assert!(!second.in_the_way.contains(&first.commitment));
    let request = v1::GetReferralRequest { name: first.name, consistency: None };
    let read = Referrals::new(sender).get_referral(request).await.expect("get the referral");
    let kept = read.into_inner().referral.expect("the response has the referral");
    assert_eq!(kept.commitment, first.commitment);
    assert_eq!(kept.alert(), v1::BedAlert::ReferredAgain);
}

#[tokio::test]
async fn citizen_cannot_set_triage() {
    let scenario = Scenario::new().await;
    let mut bookings = Bookings::new(scenario.own.clone());
    assert_eq!(outcome(bookings.book(scenario.bed_request(v1::Triage::Red)).await), "OTHER_ROLE");
    let legs = vec![leg(&ward(HOSPITAL))];
    let triage = v1::Triage::Red.into();
    let request_id = request_id();
    let hold = v1::CreateHoldRequest { legs, triage, request_id, ..Default::default() };
    assert_eq!(outcome(bookings.create_hold(hold).await), "OTHER_ROLE");
}

#[tokio::test]
async fn citizens_referral_is_visible_to_covering_desks_only() {
    let scenario = Scenario::new().await;
    for (desk, expected) in
        [(scenario.outsider(), "NOT_YOURS"), (scenario.staff(20, Role::Desk, PATIENT_HOSPITAL), "")]
    {
        let get = v1::GetReferralRequest { name: "referrals/0".into(), ..Default::default() };
        assert_eq!(
            outcome(Referrals::new(desk).get_referral(scenario.with_patient(get)).await),
            expected
        );
    }
    assert_eq!(scenario.refer(&scenario.outsider()).await.others, [""; 0]);
}

#[tokio::test]
async fn auditor_cannot_enter_a_judicial_order() {
    let scenario = Scenario::new().await;
    let mut auditor =
        Policies::new(scenario.node.connect_with_claims(&token_claims(2, Role::Auditor)));
    assert_eq!(outcome(auditor.enter_order(v1::EnterOrderRequest::default()).await), "OTHER_ROLE");
}

#[tokio::test]
async fn person_is_required_to_book_but_not_to_search() {
    let scenario = Scenario::new().await;
    let bed = v1::BedNeed { area: v1::BedArea::General.into(), ..Default::default() };
    let need = Some(v1::Need { kind: Some(v1::need::Kind::Bed(bed)), ..need() });
    let mut bookings = Bookings::new(scenario.outsider());
    let response =
        bookings.search_places(v1::SearchPlacesRequest { need, ..Default::default() }).await;
    assert_eq!(response.expect("a search needs no person").into_inner().candidates.len(), 3);
    assert_eq!(outcome(bookings.book(book(&ward(HOSPITAL))).await), "PERSON_MISSING");
}

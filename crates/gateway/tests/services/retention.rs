//! Requests for pruned journal entries are rejected, with the first retained revision in the error.

use crate::authorization::by_auditor;
use crate::world::{World, reason, serve, settings};
use api::v1;
use api::v1::audit_service_client::AuditServiceClient;
use audit::{Jurisdiction, Signer, verify};
use gateway::{Settings, SigningIdentity};
use ledger::model::{
    Author, Disposition, FeatureLevel, Institution, InstitutionCode, JournalDays, Moment, Policy,
    ReferralTimes, Role, Roles, Routing, Text, Triage,
};
use ledger::operations::{PutInstitution, PutPolicy};
use ledger::{Command, Operation, Outcome};
use replica::history::MemoryStorage;
use replica::{Clock, Dependencies, Instant, Replica, SystemClock};
use std::sync::Arc;
use std::time::Duration;
use store::disk::MemoryDisk;
use tonic::Code;

const SIX_YEARS: Duration = Duration::from_secs(6 * 366 * 86_400);

/// A clock that lags by a fixed duration.
struct LaggingClock(SystemClock, Duration);

impl Clock for LaggingClock {
    fn now(&self) -> Moment {
        Moment::from_micros(self.0.now().micros() - self.1.as_micros() as u64)
    }

    fn monotonic(&self) -> Duration {
        self.0.monotonic()
    }
}

/// Starts a single replica whose clock lags by `lag`.
async fn start_replica(disk: &MemoryDisk, lag: Duration) -> Replica {
    let mut parts = Dependencies::new(
        Arc::new(disk.clone()),
        Box::new(MemoryStorage),
        Arc::new(crate::world::MemoryNetwork::default()),
        Arc::new(|fatal| panic!("fatal replica error: {fatal}")),
    );
    parts.clock = Arc::new(LaggingClock(SystemClock::default(), lag));
    let mut settings = settings(1);
    settings.segment_bytes = 3_000;
    Replica::start(settings, parts).await.expect("start the replica")
}

async fn apply(replica: &Replica, author: Option<Author>, operation: Operation) {
    // Wait for a leader, because there is none immediately after a start.
    while replica.staleness().is_none() {
        tokio::time::sleep(Duration::from_millis(5)).await;
    }
    let command = Command { author, ..Command::without_request_id(operation) };
    let deadline = Instant::now() + Duration::from_secs(10);
    let applied = replica.propose(vec![command], deadline).await.expect("the proposal succeeds");
    assert!(matches!(applied[0].outcome, Outcome::Done(_)), "{applied:?}");
}

async fn put(replica: &Replica, from: u32, count: u32) {
    let code = InstitutionCode::parse("IMS").expect("three letters");
    for number in from..from + count {
        let name = Text::new(&format!("number {number}")).expect("the text fits the limit");
        let institution = Institution::with_name(name);
        apply(
            replica,
            None,
            Operation::PutInstitution(PutInstitution { code, institution, expected: None }),
        )
        .await;
    }
}

async fn set_retention_policy(replica: &Replica) {
    let policy = Policy {
        source: Text::new("NOM-004-SSA3-2012, 5.4").expect("the text fits the limit"),
        rules: Vec::new(),
        unaffiliated: None,
        person_required: Moment::MAX,
        emergency: Triage::Orange,
        answer_seconds: 900,
        decide_seconds: 900,
        default_disposition: Disposition::Release,
        justify_seconds: 900,
        order_roles: Roles::default(),
        credential_days: 1,
        cohorts: Vec::new(),
        journal_days: JournalDays(1_827),
        capabilities: None,
        pathways: None,
        ended_consent_days: None,
        enforce_jobs: None,
        overdue_seconds: None,
        evidence: None,
        feeders: None,
        details_days: None,
        routing: Routing::standard(),
        referral: ReferralTimes::standard().into(),
    };
    let author = Some(Author { principal: 1, role: Role::Operator });
    apply(replica, author, Operation::PutPolicy(PutPolicy { replaces: None, policy })).await;
}

/// Returns a node whose journal has been pruned, and its first retained revision.
async fn pruned_node() -> (World, u64) {
    let disk = MemoryDisk::new(1);
    let replica = start_replica(&disk, SIX_YEARS).await;
    crate::world::initialize(&replica, 1, FeatureLevel::NEWEST).await;
    put(&replica, 0, 60).await;
    replica.stop().await;
    let disk = disk.fork(2);
    let replica = start_replica(&disk, Duration::ZERO).await;
    let deadline = Instant::now() + Duration::from_secs(20);
    replica.confirm_time(SystemClock::default().now(), deadline).await.expect("confirm the time");
    set_retention_policy(&replica).await;
    put(&replica, 60, 30).await;
    replica.checkpoint_now().await.expect("write a checkpoint");
    replica.stop().await;
    let replica = start_replica(&disk.fork(3), Duration::ZERO).await;
    let deadline = Instant::now() + Duration::from_secs(20);
    while replica.first_retained().0 == 1 {
        assert!(Instant::now() < deadline, "the journal was not pruned");
        tokio::time::sleep(Duration::from_millis(20)).await;
    }
    // Wait until the first retained revision stops changing, because the expired journal segments
    // are pruned one at a time.
    let mut first_retained = 0;
    while first_retained != replica.first_retained().0 {
        first_retained = replica.first_retained().0;
        tokio::time::sleep(Duration::from_secs(1)).await;
    }
    let attestation = SigningIdentity {
        cluster: "one".to_owned(),
        node: 1,
        jurisdiction: Jurisdiction::MEXICO,
        allowed_jurisdictions: [Jurisdiction::MEXICO].into(),
        signer: Signer::new(&[4; 32]),
    };
    let settings = Settings { attestation: Some(attestation), ..Settings::default() };
    (World::from_node(serve(replica, settings).await), first_retained)
}

#[tokio::test]
async fn pruned_revisions_are_rejected_and_the_rest_verify() {
    let (world, first_retained) = pruned_node().await;
    assert!(first_retained > 10 && first_retained < 62, "{first_retained}");
    let mut auditor = AuditServiceClient::new(world.channel(0).await);
    let mx = || String::from("MX");
    let prove = |revision, since_revision| v1::ProveRequest { revision, since_revision };
    for first in [1, first_retained - 1] {
        let tail = v1::TailEventsRequest { first, ..Default::default() };
        let export = v1::ExportRequest { first, last: 0, jurisdiction: mx() };
        let head = v1::GetHeadRequest { revision: Some(first) };
        let mut errors = vec![
            ("tail", auditor.tail_events(by_auditor(tail)).await.err()),
            ("export", auditor.export(by_auditor(export)).await.err()),
            ("prove", auditor.prove(prove(first, None)).await.err()),
        ];
        if first == 1 {
            // Expect these two calls to fail only for revision 1, because the tree head just before
            // the first retained revision is still available.
            errors.push(("head", auditor.get_head(head).await.err()));
            errors.push(("since", auditor.prove(prove(first_retained, Some(1))).await.err()));
        }
        for (method, errors) in errors {
            let status = errors.unwrap_or_else(|| panic!("{method} from {first} was not rejected"));
            assert_eq!(
                (status.code(), &*reason(&status)),
                (Code::OutOfRange, COMPACTED_REASON),
                "{method}"
            );
            assert!(status.message().contains(&first_retained.to_string()), "{method}: {status}");
        }
    }
    auditor.prove(prove(first_retained, None)).await.expect("the revision is retained");
    let tail = v1::TailEventsRequest::default();
    let mut events =
        auditor.tail_events(by_auditor(tail)).await.expect("open the stream").into_inner();
    let response =
        events.message().await.expect("the stream has no error").expect("there are events");
    assert_eq!(response.events[0].revision, first_retained);
    let export = v1::ExportRequest { first: 0, last: 0, jurisdiction: mx() };
    let mut chunks =
        auditor.export(by_auditor(export)).await.expect("open the export").into_inner();
    let mut file = Vec::new();
    while let Some(chunk) = chunks.message().await.expect("the stream has no error") {
        file.extend_from_slice(&chunk.content);
    }
    let report = verify(&file[..], &[]).expect("the export verifies");
    assert_eq!(report.header.base.revision + 1, first_retained);
    let access_log_request =
        v1::WhoSawRequest { person: vec![7; 16].into(), page_size: 1, ..Default::default() };
    let seen = auditor.who_saw(access_log_request).await.expect("the index is open").into_inner();
    assert_eq!((seen.events.len(), seen.first_revision), (0, first_retained));
}

const COMPACTED_REASON: &str = "REVISION_COMPACTED";

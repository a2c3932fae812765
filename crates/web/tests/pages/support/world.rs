//! A one-node cluster in this process, with three sample hospitals.

use super::site::{Changes, TestSite};
use super::user::User;
use audit::{Jurisdiction, Signer};
use auth::{Authenticator, BuiltInIssuer, TokenClaims};
use gateway::{DocumentStore, Gateway, KeyRing};
use http::{Request, Response};
use ledger::model::{Author, Clues, PersonId, Role, SessionGrant, Text};
use ledger::operations::StartSession;
use ledger::{Command, Operation};
use prost::bytes::Bytes;
use replica::history::MemoryStorage;
use replica::{
    ClusterIdentity, Dependencies, ElectionTiming, Member, Network, NodeId, PeerCall, Replica,
    Unreachable,
};
use serde_json::{Value, json};
use std::cell::Cell;
use std::num::NonZeroU128;
use std::path::Path;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::{Duration, SystemTime};
use store::disk::MemoryDisk;
use tokio::net::TcpListener;
use tokio::runtime::{Builder, Runtime};

/// The hospital where the desk and the ward work, unless a test says otherwise.
pub const OWN: &str = "OCIMB900001";
/// A nearby hospital of the same institution.
pub const NEIGHBOUR: &str = "OCIMB900002";
/// A nearby hospital of another institution.
pub const FOREIGN: &str = "OCIMS900003";
/// The code of each hospital's general ward, which has ten beds, eight of them free.
pub const WARD: &str = "general";

const CLUSTER: &str = "pages";

/// The cluster. Each hospital has a ward, and a family clinic that never closes.
pub struct World {
    origin: String,
    issuer: BuiltInIssuer,
    replica: Replica,
    feed_sequence: Cell<u64>,
    /// The ledger's records that the server has read.
    visits: Arc<AtomicU64>,
    runtime: Option<Runtime>,
    _directory: tempfile::TempDir,
}

/// A registered patient.
pub struct Patient {
    pub curp: String,
    pub name: String,
    /// Their ID, as a UUID.
    pub number: String,
}

impl Patient {
    fn id(&self) -> PersonId {
        let id = uuid::Uuid::parse_str(&self.number).expect("a UUID").as_u128();
        PersonId(NonZeroU128::new(id).expect("an ID is not zero"))
    }
}

impl World {
    pub fn start() -> Self {
        let directory = tempfile::tempdir().expect("a directory");
        let issuer = BuiltInIssuer::generate(CLUSTER).expect("a key");
        let visits = Arc::new(AtomicU64::new(0));
        let counter = Arc::clone(&visits);
        let runtime = Builder::new_multi_thread()
            .enable_all()
            .on_thread_start(move || ledger::count_visits(Arc::clone(&counter)))
            .build()
            .expect("a runtime");
        let replica = runtime.block_on(start_replica());
        let (address, connections) = runtime.block_on(serve(directory.path(), &issuer, &replica));

        let world = Self {
            origin: format!("http://{address}"),
            issuer,
            replica,
            feed_sequence: Cell::new(0),
            visits,
            runtime: Some(runtime),
            _directory: directory,
        };
        world.add_hospital(OWN, "Hospital de Muestra", 17.06);
        world.add_hospital(NEIGHBOUR, "Hospital Vecino de Muestra", 17.10);
        world.add_hospital(FOREIGN, "Hospital Ajeno de Muestra", 17.14);

        let policy = demo::people::install_immediate_policy(&connections);
        world.runtime.as_ref().expect("running").block_on(policy).expect("a valid policy");
        world
    }

    /// Returns the number of records that the server reads during `work`. It is the least of a few
    /// runs, because background tasks read too.
    pub fn count_visits(&self, mut work: impl FnMut()) -> u64 {
        let run = |_| {
            self.visits.store(0, Ordering::Relaxed);
            work();
            self.visits.load(Ordering::Relaxed)
        };
        (0..3).map(run).min().expect("it ran")
    }

    pub fn add_hospital(&self, clues: &str, name: &str, latitude: f64) {
        self.add_hospital_in_zone(clues, name, latitude, "America/Mexico_City");
    }

    /// Adds a hospital at which it is about noon, so that today has slots whenever the test runs.
    pub fn add_hospital_at_noon(&self, clues: &str) {
        let hours = SystemTime::UNIX_EPOCH.elapsed().expect("a time after 1970").as_secs() / 3_600;
        let zone = format!("Etc/GMT{:+}", (hours % 24).cast_signed() - 12);
        self.add_hospital_in_zone(clues, "Hospital del Mediodía", 17.0, &zone);
    }

    fn add_hospital_in_zone(&self, clues: &str, name: &str, latitude: f64, zone: &str) {
        let code = &clues[2..5];
        self.send(
            "PUT",
            Role::Operator,
            &format!("institutions/{code}"),
            Some(&json!({ "institution": { "displayName": code } })),
        );

        let bed = json!({ "area": "BED_AREA_GENERAL", "ageGroup": "AGE_GROUP_ADULT" });
        let facility = json!({
            "clues": clues, "institutionCode": code, "displayName": name, "level": "CARE_LEVEL_SECOND",
            "position": { "latitude": latitude, "longitude": -96.72 }, "municipality": 20067,
            "timeZone": zone,
            "services": [
                { "code": WARD, "kind": { "bed": bed }, "beds": 10, "confirmed": true },
                { "code": "family", "kind": { "outpatient": "SPECIALTY_FAMILY_MEDICINE" } },
            ],
        });
        self.post("facilities:import", &json!({ "facilities": [facility] }));

        let services = format!("facilities/{clues}/services");
        let beds = json!({ "free": 8, "occupied": 2 });
        let count = json!({ "name": format!("{services}/{WARD}"), "beds": beds });
        self.post("capacities:report", &json!({ "counts": [count] }));
        let shift = json!({
            "weekdays": [1, 2, 3, 4, 5, 6, 7], "onHolidays": true, "slotMinutes": 60, "practitioner": 1,
        });
        let schedule = json!({ "shifts": [shift], "horizonDays": 7 });
        self.post(&format!("{services}/family/schedule:publish"), &schedule);
    }

    /// Registers a man whom the institution of [`OWN`] covers. `serial` makes his CURP unique.
    pub fn add_patient(&self, serial: char, name: &str) -> Patient {
        let curp = (0..10)
            .map(|check| format!("XEXA600102HDFBB{serial}0{check}"))
            .find(|curp| identity::Curp::parse(curp).is_ok())
            .expect("one check digit is valid");
        let person = json!({ "curp": curp });
        let registered = self.post("people", &json!({ "person": person }));

        self.feed_sequence.update(|sequence| sequence + 1);
        let line =
            json!({ "person": person, "coverage": "COVERAGE_ACTIVE", "fromDate": "2020-01-01" });
        let feed = json!({ "sequence": self.feed_sequence.get(), "lines": [line] });
        self.post("institutions/IMB/affiliations:feed", &feed);
        let details = json!({
            "fullName": name, "birthDate": "1960-01-02", "sex": "SEX_MALE",
            "homeFacility": format!("facilities/{OWN}"),
        });
        self.post("people:putDetails", &json!({ "person": person, "details": details }));

        let number = registered["number"].as_str().expect("an ID").to_owned();
        Patient { curp, name: name.to_owned(), number }
    }

    /// Signs in a member of staff, and opens their portal.
    pub fn staff(&self, role: Role, clues: &str) -> User {
        let portal = match role {
            Role::Desk => "desk",
            Role::Facility => "ward",
            Role::Operator => "operator",
            Role::Auditor => "auditor",
            _ => panic!("{role:?} has no portal for staff"),
        };
        let mut user = self.visitor(&self.staff_token(role, clues));
        user.open(&format!("/web/{portal}/"));
        user
    }

    /// Makes [`FOREIGN`] a regulation centre, signs in one of its regulators, and opens the console.
    pub fn regulator(&self, principal: u64, name: &str) -> User {
        self.post(
            &format!("facilities/{FOREIGN}:setRegulationCentre"),
            &json!({ "enabled": true }),
        );
        let login = format!("staff/desk:{principal}");
        self.post("displayNames:put", &json!({ "name": login, "displayName": { "text": name } }));

        let centre = Clues::parse(FOREIGN).expect("a CLUES");
        let mut user =
            self.visitor(&self.token(Author { principal, role: Role::Desk }, Some(centre), None));
        user.open("/web/desk/");
        user
    }

    /// Signs in a patient, and opens their portal.
    pub fn citizen(&self, patient: &Patient) -> User {
        let person = patient.id();
        let author = auth::CitizenSignIn::citizen_author(person);

        let mut user = self.visitor(&self.token(author, None, Some(person)));
        user.open("/web/citizen/");
        user
    }

    /// Starts a renewable session of a patient's app, whose key is this byte repeated.
    pub fn add_device(&self, patient: &Patient, key: u8, name: &str) {
        let grant = SessionGrant {
            person: patient.id(),
            login: auth::CitizenSignIn::citizen_author(patient.id()),
            verified: true,
            vouched_by: None,
            phone: None,
            key: [key; 32],
            device: Text::new(name).expect("a short name"),
            request: [key; 16],
        };
        let start = Operation::StartSession(StartSession { grant, lifetime_days: 90 });

        let commands = vec![Command::without_request_id(start)];
        let deadline = replica::Instant::now() + Duration::from_secs(60);
        let applied = self.replica.propose(commands, deadline);
        self.runtime.as_ref().expect("running").block_on(applied).expect("a quorum");
    }

    /// Returns a user who has this token, and has opened no page.
    pub fn visitor(&self, token: &str) -> User {
        User::new(&self.origin, token)
    }

    /// Returns the token of a member of staff. Only desks and wards belong to the facility.
    pub fn staff_token(&self, role: Role, clues: &str) -> String {
        let principal = clues[5..].parse::<u64>().expect("a serial number") * 10 + role as u64;
        let facility = Clues::parse(clues).expect("a CLUES");
        let facility = matches!(role, Role::Desk | Role::Facility).then_some(facility);
        self.token(Author { principal, role }, facility, None)
    }

    fn token(&self, author: Author, facility: Option<Clues>, person: Option<PersonId>) -> String {
        let claims = TokenClaims {
            author,
            facility,
            institution: None,
            person,
            verified: true,
            lifetime: Duration::from_secs(3_600),
            bound_to: None,
        };
        self.issuer.issue(&claims).expect("a token")
    }

    /// Calls the JSON API as an operator.
    #[track_caller]
    pub fn post(&self, path: &str, body: &Value) -> Value {
        self.call(Role::Operator, path, Some(body))
    }

    /// Calls the JSON API as the staff of [`OWN`], with a GET if there is no body.
    #[track_caller]
    pub fn call(&self, role: Role, path: &str, body: Option<&Value>) -> Value {
        self.send(if body.is_some() { "POST" } else { "GET" }, role, path, body)
    }

    /// Sends a request to the JSON API as the staff of [`OWN`].
    pub fn request(
        &self,
        method: &str,
        role: Role,
        path: &str,
        body: Option<&Value>,
    ) -> Response<String> {
        let request = Request::builder()
            .method(method)
            .uri(format!("{}/v1/{path}", self.origin))
            .header("authorization", format!("Bearer {}", self.staff_token(role, OWN)))
            .body(body.map_or_else(String::new, Value::to_string));
        send(request.expect("a valid request"))
    }

    #[track_caller]
    fn send(&self, method: &str, role: Role, path: &str, body: Option<&Value>) -> Value {
        let response = self.request(method, role, path, body);
        assert_eq!(response.status(), 200, "{path}: {}", response.body());
        serde_json::from_str(response.body()).expect("JSON")
    }

    #[track_caller]
    pub fn booking(&self, id: &str) -> Value {
        self.call(Role::Auditor, &format!("bookings/{id}"), None)["commitment"].take()
    }

    #[track_caller]
    pub fn referral(&self, id: &str) -> Value {
        self.call(Role::Desk, &format!("referrals/{id}"), None)["referral"].take()
    }
}

impl Drop for World {
    fn drop(&mut self) {
        // The replica's threads never end by themselves.
        self.runtime.take().expect("dropped once").shutdown_background();
    }
}

/// Sends one request, and does not follow a redirect.
pub(super) fn send(request: Request<String>) -> Response<String> {
    let config = ureq::config::Config::builder().http_status_as_error(false).max_redirects(0);
    let response = config.proxy(None).build().new_agent().run(request).expect("a response");
    response.map(|mut body| String::from_utf8_lossy(&body.read_to_vec().expect("a body")).into())
}

struct NoPeers;

#[async_trait::async_trait]
impl Network for NoPeers {
    async fn call(
        &self,
        _: &Member,
        _: PeerCall,
        _: Bytes,
        _: replica::Instant,
    ) -> Result<Bytes, Unreachable> {
        Err(Unreachable::NotSent { reason: "the cluster has one node".to_owned() })
    }
}

/// Starts and bootstraps the node, and returns its address and a connection to it.
async fn serve(
    directory: &Path,
    issuer: &BuiltInIssuer,
    replica: &Replica,
) -> (String, demo::Connections) {
    let clock = replica.clock();
    let site = |changes| {
        let ui = web::WebUi::new(web::Settings::default(), move || clock.now(), Changes(changes));
        TestSite(ui)
    };
    let settings = gateway_settings(directory, issuer);
    let gateway = Gateway::new(replica.clone(), replica.clock(), settings).with_site(site);

    let listener = TcpListener::bind("127.0.0.1:0").await.expect("a free port");
    let addresses = [listener.local_addr().expect("an address").to_string()];
    tokio::spawn(gateway.serve(listener, std::future::pending()));

    let connections = demo::Connections::new(&addresses, 1).expect("a valid address");
    demo::bootstrap::bootstrap_cluster(&connections, &addresses).await.expect("a leader");
    (addresses[0].clone(), connections)
}

async fn start_replica() -> Replica {
    let identity = ClusterIdentity { cluster: 7, fingerprint: [3; 32] };
    let mut settings = replica::Settings::new(NodeId(1), identity, 1, 1);
    settings.free_bytes_min = 0;
    settings.election = ElectionTiming {
        heartbeat: Duration::from_millis(50),
        wait_min: Duration::from_millis(200),
        wait_max: Duration::from_millis(400),
    };

    let dependencies = Dependencies::new(
        Arc::new(MemoryDisk::new(1)),
        Box::new(MemoryStorage),
        Arc::new(NoPeers),
        Arc::new(|fatal| panic!("fatal replica error: {fatal}")),
    );
    Replica::start(settings, dependencies).await.expect("start on an empty disk")
}

fn gateway_settings(directory: &Path, issuer: &BuiltInIssuer) -> gateway::Settings {
    let published = directory.join("token-keys.json");
    let callers = directory.join("callers.toml");
    let name = issuer.name();
    let issuers =
        format!("trust_loopback = true\n[[issuer]]\nissuer = {name:?}\nkeys = {published:?}");
    std::fs::write(&published, issuer.public_keys()).expect("writable");
    std::fs::write(&callers, issuers).expect("writable");

    let secret = "0123456789abcdef1032547698badcfe23016745ab89efcd32107654ba98fedc";
    let keys = format!("current = 1\n[[key]]\nversion = 1\nsecret = \"{secret}\"");
    let keys = identity::Keys::parse(&keys).expect("valid keys");
    let documents = DocumentStore::new(blobstore::Folder(directory.to_owned()), 1);

    gateway::Settings {
        authenticator: Some(Arc::new(
            Authenticator::open(&callers, CLUSTER).expect("valid issuers"),
        )),
        identity_keys: KeyRing::new(Some(Arc::new(keys))),
        documents: Some(Arc::new(documents)),
        attestation: Some(gateway::SigningIdentity {
            cluster: CLUSTER.to_owned(),
            node: 1,
            jurisdiction: Jurisdiction::MEXICO,
            allowed_jurisdictions: [Jurisdiction::MEXICO].into(),
            signer: Signer::new(&[4; 32]),
        }),
        ..gateway::Settings::default()
    }
}

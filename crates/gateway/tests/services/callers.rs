//! Tests the access table by calling every method as an authenticated caller of every role.

use crate::tokens::token_claims;
use crate::world::{World, book, reason, report, request_id, ward};
use api::v1;
use api::v1::access_service_client::AccessServiceClient;
use api::v1::booking_service_client::BookingServiceClient;
use api::v1::capacity_service_client::CapacityServiceClient;
use api::v1::cluster_service_client::ClusterServiceClient;
use api::v1::referral_service_client::ReferralServiceClient;
use auth::{Authenticator, BuiltInIssuer, Certificate, Subject, TokenClaims};
use futures::StreamExt;
use gateway::{ConnectionInfo, Gateway, Settings};
use ledger::model::{Author, Clues, Role};
use notifications::Messenger;
use prost::Message;
use prost_types::FileDescriptorSet;
use std::convert::Infallible;
use std::fmt::Write;
use std::fs::Permissions;
use std::net::{Ipv4Addr, SocketAddr};
use std::os::unix::fs::PermissionsExt;
use std::path::Path;
use std::sync::Arc;
use std::time::{Duration, SystemTime};
use tokio::sync::watch;
use tonic::body::Body;
use tonic::codegen::http;
use tonic::service::Routes;
use tonic::{Code, Request};
use tower::ServiceExt;
use tower::util::BoxCloneService;

pub const HOSPITAL: &str = "OCIMB000010";
const NEIGHBOUR: &str = "OCIMB000020";

/// An in-process client connection to the gateway's services, which the gateway treats as coming
/// from a remote machine.
pub type Connection = BoxCloneService<http::Request<Body>, http::Response<Body>, Infallible>;

/// A node with two hospitals that requires authentication.
pub struct AuthenticatedNode {
    pub world: World,
    /// Sets the channels for messages to patients. There are none at first.
    pub messenger: watch::Sender<Option<Arc<Messenger>>>,
    routes: Routes,
    issuer: BuiltInIssuer,
    /// The gateway is kept alive because dropping it would signal to its services that the node is
    /// stopping.
    _gateway: Gateway,
}

impl AuthenticatedNode {
    pub async fn new() -> Self {
        Self::with_llave_mx("").await
    }

    /// Like `new`, with these Llave MX settings for citizen sign-in.
    pub async fn with_llave_mx(llave_mx: &str) -> Self {
        let world = World::new(1).await;
        for clues in [HOSPITAL, NEIGHBOUR] {
            world.hospital(clues, 4).await;
            world.report(clues, 1, 4).await;
        }
        let issuer = BuiltInIssuer::generate("three").expect("a valid cluster name");
        let folder = tempfile::tempdir().expect("create a temporary directory");
        let [keys, callers] = ["keys.json", "callers.toml"].map(|name| folder.path().join(name));
        std::fs::write(&keys, issuer.public_keys()).expect("write the key file");
        let mut file = format!("[[issuer]]\nissuer = {:?}\nkeys = {keys:?}\n", issuer.name());
        file += &write_citizen_config(folder.path(), llave_mx, Some(100));
        std::fs::write(&callers, file).expect("write the callers file");
        let authenticator = Authenticator::open(&callers, "three").expect("a valid callers file");
        let authenticator = Some(Arc::new(authenticator));
        let credential_verifier = Some(crate::people::citizens::verifier());
        let (messenger, channels) = watch::channel(None);
        let settings = Settings {
            messenger: channels,
            authenticator,
            credential_verifier,
            runs_dispatcher: false,
            requires_policy: false,
            ..crate::people::registry::keys(1)
        };
        let replica = world.nodes[0].replica.clone();
        let clock = crate::world::clock::current();
        let gateway = Gateway::new(replica, clock, settings);
        let (routes, _) = gateway.routes().expect("every method has an access rule");
        Self { world, messenger, routes, issuer, _gateway: gateway }
    }

    /// Returns a connection that authenticates with a newly issued token for these claims.
    pub fn connect_with_claims(&self, claims: &TokenClaims) -> Connection {
        self.with_token(&self.issuer.issue(claims).expect("issue a token"))
    }

    /// Returns a connection that presents neither a token nor a certificate.
    pub fn connect_anonymously(&self) -> Connection {
        self.connect_as("nobody")
    }

    /// Returns a connection that sends this bearer token with every request.
    pub fn with_token(&self, token: &str) -> Connection {
        let value = format!("Bearer {token}").parse::<http::HeaderValue>().expect("plain text");
        let sign = move |mut request: http::Request<Body>| {
            request.headers_mut().insert("authorization", value.clone());
            request
        };
        BoxCloneService::new(self.connect_as("nobody").map_request(sign))
    }

    /// Returns a connection that presents a certificate for `subject`, expiring in `seconds`
    /// seconds, or no certificate if `subject` is `None`.
    fn with_certificate(&self, subject: Option<Subject>, seconds: u64) -> Connection {
        let now = SystemTime::UNIX_EPOCH.elapsed().expect("the clock is after 1970").as_secs();
        let certificate = subject.map(|subject| {
            Arc::new(Certificate { subject, thumbprint: [7; 32], expires_at: now + seconds })
        });
        let address = Some(SocketAddr::from((Ipv4Addr::new(192, 0, 2, 7), 4_711)));
        let info = ConnectionInfo { address, within_limit: true, is_encrypted: true, certificate };
        let attach = move |mut request: http::Request<Body>| {
            request.extensions_mut().insert(info.clone());
            request
        };
        BoxCloneService::new(self.routes.clone().map_request(attach))
    }

    fn connect_as(&self, caller_name: &str) -> Connection {
        let subject = match caller_name {
            "nobody" => None,
            "facility" => Some(facility_subject(HOSPITAL)),
            role => Some(format!("cupo://three/{role}/17").parse().expect("a valid subject")),
        };
        self.with_certificate(subject, 3_600)
    }
}

/// Writes the citizen sign-in files and returns the matching part of the `callers` file.
pub fn write_citizen_config(folder: &Path, llave_mx: &str, codes_per_day: Option<u32>) -> String {
    let budget =
        codes_per_day.map(|count| format!("codes_per_day = {count}\n")).unwrap_or_default();
    let [own, published, llave_mx_file] =
        ["own.toml", "own.json", "llave-mx.toml"].map(|name| folder.join(name));
    let issuer = BuiltInIssuer::generate("three").expect("a valid cluster name");
    for (file, text) in [
        (&own, &**issuer.to_text()),
        (&published, &*issuer.public_keys()),
        (&llave_mx_file, llave_mx),
    ] {
        std::fs::write(file, text).expect("write the file");
        std::fs::set_permissions(file, Permissions::from_mode(0o600))
            .expect("set the file's permissions");
    }
    let llave_mx =
        if llave_mx.is_empty() { String::new() } else { format!("llave_mx = {llave_mx_file:?}\n") };
    format!(
        "[[issuer]]\nissuer = \"cupo://three/citizens\"\nkeys = {published:?}\n\
         [citizens]\nkeys = {own:?}\n{budget}{llave_mx}"
    )
}

fn facility_subject(clues: &str) -> Subject {
    let clues = Clues::parse(clues).expect("a CLUES");
    Subject::Facility { cluster: "three".into(), clues }
}

/// Returns the path of every published method.
fn all_method_paths() -> Vec<String> {
    let files = FileDescriptorSet::decode(v1::FILE_DESCRIPTOR_SET)
        .expect("the generated descriptors are valid");
    let files = files.file.iter().filter(|file| file.package() == "cupo.v1");
    let services = files.flat_map(|file| &file.service);
    let methods = services.flat_map(|service| {
        let path = |name: &str| format!("/cupo.v1.{}/{name}", service.name());
        service.method.iter().map(move |method| path(method.name()))
    });
    methods.collect()
}

/// Sends an empty message and returns whether the caller passed authorization.
async fn is_authorized(connection: &Connection, path: &str) -> bool {
    let empty = http::Request::post(format!("http://cupo{path}"))
        .header("content-type", "application/grpc")
        .header("te", "trailers")
        .header("grpc-timeout", "200m")
        .body(Body::new("\0".repeat(5)))
        .expect("a request");
    let response = connection.clone().oneshot(empty).await.expect("routes do not fail");
    let Some(status) = tonic::Status::from_header_map(response.headers()) else { return true };
    !matches!(&*reason(&status), "LOGIN_MISSING" | "OTHER_ROLE")
}

/// Calls every method with every role and compares the result with a stored snapshot, so that each
/// new method's access rule gets reviewed.
#[tokio::test]
async fn each_role_can_call_only_its_own_methods() {
    const CALLER_KINDS: [&str; 6] =
        ["nobody", "desk", "facility", "citizen", "operator", "auditor"];
    let node = AuthenticatedNode::new().await;
    let mut table = String::new();
    for path in all_method_paths() {
        let mut allowed = Vec::new();
        for caller_name in CALLER_KINDS {
            if is_authorized(&node.connect_as(caller_name), &path).await {
                allowed.push(caller_name);
            }
        }
        let allowed = if allowed.len() == CALLER_KINDS.len() {
            "everybody".into()
        } else {
            allowed.join(" ")
        };
        writeln!(table, "{:<42} {allowed}", path.trim_start_matches("/cupo.v1.")).expect("text");
    }
    insta::assert_snapshot!(table);
}

#[tokio::test]
async fn facility_cannot_act_for_another_facility() {
    let node = AuthenticatedNode::new().await;
    let mut ward_clerk = CapacityServiceClient::new(node.connect_as("facility"));
    let count = |clues: &str| v1::WardCount {
        name: ward(clues),
        beds: Some(v1::BedCount { free: 2, ..Default::default() }),
        ..Default::default()
    };
    let counts = vec![count(HOSPITAL), count(NEIGHBOUR)];
    let request = v1::ReportCapacityRequest { counts, ..Default::default() };
    let wards =
        ward_clerk.report_capacity(request).await.expect("report the capacity").into_inner().wards;
    let reported: Vec<_> = wards.iter().filter_map(|ward| ward.outcome.as_ref()).collect();
    assert_eq!(reported[0].reason(), v1::ErrorReason::Unspecified, "{reported:?}");
    assert_eq!(reported[1].reason(), v1::ErrorReason::NotYourFacility);
    assert_eq!(
        (&*reported[1].metadata["login"], &*reported[1].metadata["asked"]),
        (HOSPITAL, NEIGHBOUR)
    );

    let items = vec![report(HOSPITAL, 2, 3), report(NEIGHBOUR, 2, 3)]
        .into_iter()
        .zip(1..)
        .map(|(item, sequence)| v1::CapacityItem { sequence, ..item })
        .collect();
    let message =
        v1::StreamCapacityRequest { stream_id: request_id(), items, ..Default::default() };
    let incoming =
        ward_clerk.stream_capacity(tokio_stream::once(message)).await.expect("open the stream");
    let outcomes: Vec<_> = incoming
        .into_inner()
        .filter_map(async |message| match message.ok()?.message? {
            v1::stream_capacity_response::Message::Outcomes(reported) => Some(reported.outcomes),
            _ => None,
        })
        .concat()
        .await;
    let reasons: Vec<_> = outcomes.iter().map(v1::Outcome::reason).collect();
    assert_eq!(reasons, [v1::ErrorReason::Unspecified, v1::ErrorReason::NotYourFacility]);

    let mut bookings = BookingServiceClient::new(node.connect_as("facility"));
    let mut referrals = ReferralServiceClient::new(node.connect_as("facility"));
    let mut cluster = ClusterServiceClient::new(node.connect_as("facility"));
    for (clues, expected) in [(HOSPITAL, ""), (NEIGHBOUR, "NOT_YOUR_FACILITY")] {
        let parent = format!("facilities/{clues}");
        let list = v1::ListBookingsRequest { parent: parent.clone(), ..Default::default() };
        let list = bookings.list_bookings(list).await.map(drop);
        let booked = bookings.book(book(&ward(clues))).await.map(drop);
        let stranded =
            v1::GetStrandedBookingsRequest { parent: parent.clone(), ..Default::default() };
        let stranded = bookings.get_stranded_bookings(stranded).await.map(drop);
        let offers = v1::ListOffersRequest { parent: parent.clone(), ..Default::default() };
        let offers = referrals.list_offers(offers).await.map(drop);
        let watch = v1::WatchRequest { facility: parent, ..Default::default() };
        let watch = cluster.watch(watch).await.map(drop);
        for response in [list, booked, stranded, offers, watch] {
            assert_eq!(response.err().map(|status| reason(&status)).unwrap_or_default(), expected);
        }
    }
}

#[tokio::test]
async fn authenticated_author_is_recorded_and_cannot_be_spoofed() {
    let node = AuthenticatedNode::new().await;
    let mut desk = BookingServiceClient::new(node.connect_as("desk"));
    let booked = desk.book(book(&ward(HOSPITAL))).await.expect("book a bed").into_inner();
    let name = booked.grants[0].name.clone();
    let get = || v1::GetBookingRequest { name: name.clone(), ..Default::default() };
    let result = desk
        .get_booking(get())
        .await
        .expect("the desk reads its own booking")
        .into_inner()
        .commitment;
    let author = result.and_then(|result| result.author).expect("the booking has an author");
    assert_eq!((author.principal, author.role()), (17, v1::Role::Desk));

    let other = Some(v1::Author { principal: 18, role: v1::Role::Desk.into() });
    let named = v1::BookRequest { author: other, ..book(&ward(HOSPITAL)) };
    let error = desk.book(named).await.expect_err("the author differs from the credentials");
    assert_eq!((error.code(), &*reason(&error)), (Code::PermissionDenied, "OTHER_AUTHOR"));
    let another = Subject::Author {
        cluster: "three".into(),
        author: Author { principal: 18, role: Role::Desk },
    };
    let mut another = BookingServiceClient::new(node.with_certificate(Some(another), 3_600));
    let error = another.get_booking(get()).await.expect_err("another desk made the booking");
    assert_eq!(reason(&error), "NOT_YOURS");
    let mut citizen = BookingServiceClient::new(node.connect_as("citizen"));
    let error = citizen.get_booking(get()).await.expect_err("the booking is not the citizen's");
    assert_eq!(reason(&error), "NOT_YOURSELF");
}

#[tokio::test]
async fn invalid_credentials_are_rejected_on_public_methods() {
    let node = AuthenticatedNode::new().await;
    let caller = async |asked: Connection, token: Option<&str>| {
        let mut request = Request::new(v1::GetCallerRequest {});
        if let Some(token) = token {
            request.metadata_mut().insert("authorization", token.parse().expect("plain text"));
        }
        let response = AccessServiceClient::new(asked).get_caller(request).await;
        response.map(tonic::Response::into_inner).map_err(|status| {
            let info = tonic_types::StatusExt::get_details_error_info(&status);
            let code = info.and_then(|mut info| info.metadata.remove("why"));
            (status.code(), code.unwrap_or_default())
        })
    };
    let unauthenticated = |code: &str| Err((Code::Unauthenticated, code.to_owned()));
    let another = BuiltInIssuer::generate("another").expect("a valid cluster name");
    let desk = Subject::Author {
        cluster: "three".into(),
        author: Author { principal: 17, role: Role::Desk },
    };
    let token = |issuer: &BuiltInIssuer, principal| {
        let claims = token_claims(principal, Role::Desk);
        format!("Bearer {}", issuer.issue(&claims).expect("issue a token"))
    };
    let foreign = token(&another, 17);
    assert_eq!(
        caller(node.connect_as("nobody"), Some(&foreign)).await,
        unauthenticated("unknownIssuer")
    );
    let own = token(&node.issuer, 17);
    let other = token(&node.issuer, 18);
    let subject = || node.with_certificate(Some(desk.clone()), 3_600);
    let result = caller(subject(), Some(&own)).await.expect("the token and the certificate agree");
    assert_eq!(result.proof(), v1::CallerProof::Token);
    assert_eq!(caller(subject(), Some(&other)).await, unauthenticated("otherCaller"));
    assert_eq!(
        caller(node.connect_as("nobody"), Some("Basic eDp5")).await,
        unauthenticated("malformed")
    );
    assert_eq!(
        caller(node.with_certificate(Some(facility_subject(HOSPITAL)), 0), None).await,
        unauthenticated("expired")
    );
    let result = caller(node.connect_as("nobody"), Some("")).await.expect("the method is public");
    assert_eq!((result.proof(), result.author), (v1::CallerProof::Nothing, None));
    let result = caller(node.connect_as("facility"), None).await.expect("the certificate is valid");
    assert_eq!(result.proof(), v1::CallerProof::Certificate);
    assert_eq!((&*result.facility, &*result.institution_code), ("facilities/OCIMB000010", "IMB"));
    assert!(result.expire_time.is_some());
    // Localhost callers are trusted without authentication.
    let channel = node.world.channel(0).await;
    let here = AccessServiceClient::new(channel).get_caller(v1::GetCallerRequest {}).await;
    assert_eq!(here.expect("get the caller").into_inner().proof(), v1::CallerProof::Word);
}

#[tokio::test]
async fn stream_ends_with_an_error_when_credentials_expire() {
    let node = AuthenticatedNode::new().await;
    let mut cluster =
        ClusterServiceClient::new(node.with_certificate(Some(facility_subject(HOSPITAL)), 2));
    let watch =
        v1::WatchRequest { facility: format!("facilities/{HOSPITAL}"), ..Default::default() };
    let mut events = cluster.watch(watch).await.expect("the facility watches itself").into_inner();
    let ended = async {
        loop {
            match events.message().await {
                Ok(Some(_)) => {}
                Ok(None) => panic!("the stream ended without an error"),
                Err(status) => return status,
            }
        }
    };
    let ended = tokio::time::timeout(Duration::from_secs(10), ended)
        .await
        .expect("the stream ends in time");
    assert_eq!((ended.code(), &*reason(&ended)), (Code::Unauthenticated, "LOGIN_UNPROVEN"));
}

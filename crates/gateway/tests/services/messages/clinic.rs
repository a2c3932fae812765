//! A clinic with a pharmacy, whose cluster sends its messages to an SMS gateway in this process.

use crate::people::consent::policy;
use crate::people::registry::keys;
use crate::world::{World, clock, hospital, request_id};
use api::convert::request::{author_message, person_bytes};
use api::v1;
use api::v1::access_service_client::AccessServiceClient;
use api::v1::details_service_client::DetailsServiceClient;
use api::v1::message_service_client::MessageServiceClient;
use axum::Router;
use axum::http::StatusCode;
use bytes::Bytes;
use gateway::{MessageSweeps, Settings};
use input::values::parse_quiet_hours;
use ledger::model::{
    AgendaId, AgendaShape, Author, Channel, Clave, CommitmentId, ConsentId, Day, FacilityId,
    LineId, Medicine, MedicineId, Moment, PersonId, PersonStatus, Place, Purposes, Representation,
    RepresentationKind, Role, Scope, ServiceId, SlotId, Text,
};
use ledger::operations::{
    EnterLine, GrantConsent, Hold, HoldOrBook, PublishAgenda, PutMedicines, RegisterPerson,
    ReportStock, ReserveLine, StockCountCutoff, StockRow,
};
use ledger::{Command, Done, Operation, Outcome};
use notifications::Messenger;
use notifications::channels::{Providers, Route, Webhook};
use replica::Instant;
use std::sync::{Arc, Mutex};
use std::time::Duration;
use tokio::net::TcpListener;
use tokio::sync::watch;

pub const CLINIC: &str = "facilities/OCIMB000010";
pub const FACILITY: FacilityId = FacilityId(0);
pub const ROOM: ServiceId = ServiceId(1);
pub const OPERATOR: Author = Author { principal: 1, role: Role::Operator };
const CITIZEN: Author = Author { principal: 2, role: Role::Citizen };
pub const PHONE: &str = "+525500000001";
pub const NEW_PHONE: &str = "+525500000002";
/// The gateway fails with a temporary error for this number.
pub const FAILING_PHONE: &str = "+525500000500";

#[derive(Clone, Debug, serde::Deserialize)]
pub struct Sms {
    pub to: String,
    pub kind: String,
    pub text: String,
}

impl Sms {
    pub fn link_token(&self) -> Option<String> {
        Some(self.text.split_once("/web/m/")?.1.trim_end_matches("?lang=en").to_owned())
    }

    pub fn pickup_code(&self) -> Option<String> {
        Some(self.text.split_once("this code: ")?.1[..6].to_owned())
    }
}

pub struct Clinic {
    pub world: World,
    inbox: Arc<Mutex<Vec<Sms>>>,
    pub messenger: watch::Sender<Option<Arc<Messenger>>>,
    pub gateway_url: String,
    sweeps: Arc<MessageSweeps>,
}

pub fn messenger(gateway_url: &str, quiet_hours: &str, reminder_hours: &[u16]) -> Arc<Messenger> {
    let webhook = Webhook::new(gateway_url, "AAECAwQFBgcICQoLDA0ODxAREhMUFRYX");
    Arc::new(Messenger {
        sender: "Salud".into(),
        public_url: "https://citas.example".into(),
        providers: Providers {
            routes: vec![Route::new(webhook.expect("a valid webhook"), 0)],
            ..Providers::default()
        },
        reminder_hours: reminder_hours.to_vec(),
        quiet: parse_quiet_hours(quiet_hours).expect("valid hours"),
    })
}

pub fn in_days(days: u64) -> Moment {
    clock::current().now().plus_seconds(days * 86_400)
}

pub const fn slot(index: u16) -> Place {
    Place::Slot(SlotId { agenda: AgendaId(0), index })
}

pub fn text<const N: usize>(text: &str) -> Text<N> {
    Text::new(text).expect("a short text")
}

pub fn reference(person: PersonId) -> Option<v1::PersonReference> {
    let person = Some(v1::person_reference::Person::Number(person_bytes(Some(person))));
    Some(v1::PersonReference { person, ..Default::default() })
}

impl Clinic {
    /// Starts a clinic with hourly slots from 08:00 on 2027-02-12, three days ahead.
    pub async fn start() -> Self {
        clock::use_fixed_start();
        let inbox = Arc::<Mutex<Vec<Sms>>>::default();
        let received = Arc::clone(&inbox);
        let receive = move |body: Bytes| {
            let sms: Sms = serde_json::from_slice(&body).expect("a message");
            let fails = sms.to == FAILING_PHONE;
            received.lock().expect("no panic").push(sms);
            async move { if fails { StatusCode::INTERNAL_SERVER_ERROR } else { StatusCode::OK } }
        };
        let listener = TcpListener::bind("127.0.0.1:0").await.expect("a free port");
        let gateway_url = format!("http://{}/", listener.local_addr().expect("an address"));
        tokio::spawn(axum::serve(listener, Router::new().fallback(receive)).into_future());
        let (sender, messenger) = watch::channel(Some(messenger(&gateway_url, "none", &[])));
        let jitsi = Some(auth::JitsiServer::new("https://video.example", "cupo", "secret"));
        let sweeps = Arc::new(MessageSweeps::with_pause(Duration::ZERO));
        let settings =
            Settings { messenger, jitsi, message_sweeps: Arc::clone(&sweeps), ..keys(1) };
        let world = World::with_settings(1, settings).await;
        let mut policy = v1::Policy { details_days: 90, ..policy() };
        policy.rules[0].purposes.push(v1::Purpose::Prescription.into());
        policy.rules[0].purposes.push(v1::Purpose::Teleconsultation.into());
        let request = v1::PutPolicyRequest {
            policy: Some(policy),
            author: Some(author_message(OPERATOR)),
            request_id: request_id(),
            ..Default::default()
        };
        world.policies().await.put_policy(request).await.expect("set the policy");

        let clinic = Self { world, inbox, messenger: sender, gateway_url, sweeps };
        clinic.add_facility("OCIMB000010").await;
        clinic.add_facility("OCIMB000020").await;
        let shape = AgendaShape {
            start: calendar::rfc3339::parse("2027-02-12T08:00:00-06:00").expect("a time"),
            step_seconds: 3_600,
            length_seconds: 3_600,
            columns: 8,
            row_seconds: 86_400,
            rows: 1,
            capacity: 2,
        };
        clinic.apply(Operation::PublishAgenda(PublishAgenda { service: ROOM, shape })).await;
        let clave = Clave::parse("010.000.0104.00").expect("a valid code");
        let medicines = vec![Medicine { clave, name: text("Sample medicine"), group: 4 }];
        clinic.apply(Operation::PutMedicines(PutMedicines { medicines })).await;
        let stock = ReportStock {
            pharmacy: FACILITY,
            counted: StockCountCutoff::AtTime { time: clock::current().now() },
            rows: vec![StockRow { medicine: MedicineId(0), packs: 50 }],
            complete: true,
        };
        clinic.apply(Operation::ReportStock(stock)).await;
        clinic
    }

    pub async fn add_facility(&self, clues: &str) {
        let display_name = "Hospital General de Ejemplo".to_owned();
        self.world.import(vec![v1::FacilityRecord { display_name, ..hospital(clues, 1) }]).await;
    }

    /// Applies an operation as an operator.
    pub async fn apply(&self, operation: Operation) -> Done {
        self.commit(Command { author: Some(OPERATOR), ..Command::without_request_id(operation) })
            .await
    }

    /// Applies an operation in a person's own account.
    pub async fn apply_as(&self, person: PersonId, operation: Operation) -> Done {
        let mut command = Command::without_request_id(operation);
        command.author = Some(CITIZEN);
        command.caller.person = Some(person);
        self.commit(command).await
    }

    async fn commit(&self, command: Command) -> Done {
        let deadline = Instant::now() + Duration::from_secs(60);
        let applied = self.world.nodes[0].replica.propose(vec![command.clone()], deadline).await;
        match applied.expect("the node leads").remove(0).outcome {
            Outcome::Done(done) => done,
            Outcome::Rejected(rejection) => panic!("{rejection:?}: {:?}", command.operation),
        }
    }

    pub async fn register(&self) -> PersonId {
        let person = PersonId(rand::random());
        let status = PersonStatus::Foreigner;
        self.apply(Operation::RegisterPerson(RegisterPerson { person, status, link: None })).await;
        person
    }

    pub async fn grant_consent(&self, person: PersonId) -> ConsentId {
        let scope = Scope {
            purposes: Purposes::ALL,
            institutions: Vec::new(),
            from: Moment::ZERO,
            until: in_days(60),
        };
        let grant =
            GrantConsent { person, scope, channel: Channel::App, witness: None, evidence: None };
        match self.apply_as(person, Operation::GrantConsent(grant)).await {
            Done::Consent(consent) => consent,
            other => panic!("{other:?}"),
        }
    }

    pub async fn represent(&self, person: PersonId, representative: PersonId) {
        let until = Day::from_moment(in_days(60));
        let kind = RepresentationKind::Guardian;
        let witnesses = None;
        let entry = Representation { person, representative, kind, until, witnesses };
        self.apply(Operation::Represent(entry)).await;
    }

    pub async fn set_phone(&self, person: PersonId, phone: &str) {
        self.put_details(person, v1::PersonDetails { phone: phone.into(), ..Default::default() })
            .await;
    }

    pub async fn put_details(&self, person: PersonId, details: v1::PersonDetails) {
        let request = v1::PutPersonDetailsRequest {
            person: reference(person),
            details: Some(v1::PersonDetails { language: "en".into(), ..details }),
            author: Some(author_message(OPERATOR)),
            request_id: request_id(),
            ..Default::default()
        };
        let mut client = DetailsServiceClient::new(self.world.channel(0).await);
        client.put_person_details(request).await.expect("store the details");
    }

    /// Books these slots as one visit.
    pub async fn book(&self, person: PersonId, slots: &[u16]) -> CommitmentId {
        let single =
            |index: &u16| Hold::with_defaults(vec![slot(*index)], HoldOrBook::Book, Some(person));
        let items = slots.iter().flat_map(|index| single(index).items).collect();
        self.grant(Operation::Hold(Hold { items, ..single(&slots[0]) })).await
    }

    pub async fn grant(&self, operation: Operation) -> CommitmentId {
        match self.apply(operation).await {
            Done::Granted(granted) => granted.first,
            other => panic!("{other:?}"),
        }
    }

    pub async fn reserve_medicine(&self, person: PersonId) -> LineId {
        self.reserve_with_folio(person, "A1").await
    }

    pub async fn reserve_with_folio(&self, person: PersonId, folio: &str) -> LineId {
        let enter = EnterLine {
            person,
            issuer: FACILITY,
            folio: text(folio),
            medicine: MedicineId(0),
            packs: 5,
            expires: in_days(20),
        };
        let Done::Recorded { id } = self.apply(Operation::EnterLine(enter)).await else {
            panic!("the line has no ID")
        };
        let line = LineId(id);
        self.apply(Operation::ReserveLine(ReserveLine { line, pharmacies: vec![FACILITY] })).await;
        line
    }

    pub fn inbox(&self) -> Vec<Sms> {
        self.inbox.lock().expect("no panic").clone()
    }

    /// Waits until the cluster has sent every message that is due.
    pub async fn wait_until_all_sent(&self) {
        let idle = tokio::time::timeout(Duration::from_secs(60), self.sweeps.wait_until_idle());
        idle.await.expect("every due message is sent");
    }

    /// Waits for a message to this phone that contains `words`, and takes it from the inbox.
    pub async fn take_sms(&self, to: &str, words: &str) -> Sms {
        for _ in 0..600 {
            let found =
                self.inbox().iter().position(|sms| sms.to == to && sms.text.contains(words));
            if let Some(position) = found {
                return self.inbox.lock().expect("no panic").remove(position);
            }
            tokio::time::sleep(Duration::from_millis(100)).await;
        }
        panic!("no message to {to} with {words:?} in {:?}", self.inbox())
    }

    pub async fn messages(&self) -> MessageServiceClient<tonic::transport::Channel> {
        MessageServiceClient::new(self.world.channel(0).await)
    }

    /// Returns the booking behind a message's link, or `None` if the link is rejected.
    pub async fn open_link(&self, sms: &Sms) -> Option<v1::Commitment> {
        let request = v1::GetLinkedBookingRequest { token: sms.link_token().expect("a link") };
        let response = self.messages().await.get_linked_booking(request).await;
        accepted(response, &["UNKNOWN_LINK"])?.commitment
    }

    /// Subscribes to a person's calendar, and returns its secret.
    pub async fn share_calendar(&self, person: PersonId) -> String {
        let request = v1::ShareCalendarRequest {
            person: person_bytes(Some(person)),
            author: Some(author_message(OPERATOR)),
            request_id: request_id(),
            ..Default::default()
        };
        let mut client = AccessServiceClient::new(self.world.channel(0).await);
        client.share_calendar(request).await.expect("share the calendar").into_inner().secret
    }

    pub async fn calendar(&self, secret: &str) -> Option<Vec<v1::CalendarEntry>> {
        let mut client = AccessServiceClient::new(self.world.channel(0).await);
        let response = client.get_calendar(v1::GetCalendarRequest { secret: secret.into() }).await;
        Some(accepted(response, &["UNKNOWN_CALENDAR"])?.entries)
    }
}

/// Returns a call's response, or `None` if it was rejected for one of these reasons.
pub fn accepted<T>(result: tonic::Result<tonic::Response<T>>, reasons: &[&str]) -> Option<T> {
    match result {
        Ok(response) => Some(response.into_inner()),
        Err(status) if reasons.contains(&&*crate::world::reason(&status)) => None,
        Err(status) => panic!("{status}"),
    }
}

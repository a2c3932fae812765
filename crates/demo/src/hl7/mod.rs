//! A hospital that is fed by HL7: a simulated information system, and a real agent beside it.

mod system;

pub use system::HospitalSystem;

use super::bootstrap::{Ward, new_session};
use super::error::DemoError;
use agent::mllp::Connection;
use agent::{Agent, Site};
use api::names::last_segment;
use api::v1::GetFacilityRequest;
use api::v1::catalogue_service_client::CatalogueServiceClient;
use client::call;
use i18n::Language;
use std::collections::VecDeque;
use std::io;
use std::net::SocketAddr;
use std::path::Path;
use std::time::Duration;
use tempfile::TempDir;
use tokio::net::TcpListener;
use tokio::sync::mpsc;

/// The pause between two messages of the hospital.
const STEP_INTERVAL: Duration = Duration::from_secs(2);

/// Starts an agent for these wards of one facility, and returns it with its HL7 address. It keeps
/// its data in `folder`, and sends bookings to `outbound`.
///
/// # Errors
/// Fails if the cluster, the folder or a port cannot be used.
pub async fn start_agent(
    wards: &[Ward],
    servers: &[String],
    folder: &Path,
    outbound: Option<SocketAddr>,
) -> Result<(Agent, SocketAddr), DemoError> {
    let facility = wards.first().map_or("", |ward| last_segment(&ward.facility));
    let request = GetFacilityRequest { name: format!("facilities/{facility}"), consistency: None };
    let session = new_session(servers)?;
    let response = session.read(call!(CatalogueServiceClient::get_facility, request)).await?;
    let zone = response.facility.unwrap_or_default().time_zone;
    let outbound = outbound.map(|address| format!("[outbound]\naddress = '{address}'\n"));
    let text = format!(
        "facility = '{facility}'\ntime_zone = '{zone}'\n[hl7]\nlisten = '127.0.0.1:0'\n{}{}",
        outbound.unwrap_or_default(),
        HospitalSystem::new(wards, 0).site_tables(),
    );
    let site = Site::parse(&text, folder).map_err(|problem| io::Error::other(problem.en))?;
    let servers = servers.to_vec();
    let connect = Box::new(move || new_session(&servers).map_err(|error| error.to_string()));
    let agent = Agent::start(site, connect, Language::En).await.map_err(io::Error::other)?;
    let address = agent.hl7_address().expect("the site has an HL7 address");
    Ok((agent, address))
}

/// Sends a message, and returns whether the agent accepted it.
///
/// # Errors
/// Returns any I/O error.
pub async fn exchange(connection: &mut Connection, message: &str) -> io::Result<bool> {
    connection.send(message.as_bytes()).await?;
    Ok(connection.receive().await?.bytes.windows(7).any(|text| text == b"MSA|AA|"))
}

/// The demo's hospital. Its agent stops when it is dropped.
#[derive(Debug)]
pub(crate) struct Hl7Hospital {
    system: HospitalSystem,
    /// The address at which the agent receives HL7.
    pub address: SocketAddr,
    inbox: TcpListener,
    _agent: (Agent, TempDir),
}

impl Hl7Hospital {
    pub async fn start(wards: &[Ward], servers: &[String], seed: u64) -> Result<Self, DemoError> {
        let inbox = TcpListener::bind("127.0.0.1:0").await?;
        let folder = tempfile::Builder::new().prefix("cupo-demo-agent-").tempdir()?;
        let outbound = Some(inbox.local_addr()?);
        let (agent, address) = start_agent(wards, servers, folder.path(), outbound).await?;
        Ok(Self {
            system: HospitalSystem::new(wards, seed),
            address,
            inbox,
            _agent: (agent, folder),
        })
    }

    /// Sends messages, and admits the patients that cupo announces, until a connection fails.
    pub async fn run(mut self) -> io::Result<()> {
        let (announcements, mut announced) = mpsc::unbounded_channel::<[String; 2]>();
        let send = async {
            let mut connection = Connection::connect(self.address).await?;
            let mut messages = VecDeque::from(self.system.open());
            loop {
                while let Some(message) = messages.pop_front() {
                    exchange(&mut connection, &message).await?;
                }
                tokio::time::sleep(STEP_INTERVAL).await;
                while let Ok([ward, booking]) = announced.try_recv() {
                    messages.extend(self.system.admit_booked(&ward, &booking));
                }
                messages.push_back(self.system.step());
            }
        };
        tokio::select! {
            ended = send => ended,
            ended = receive(&self.inbox, &announcements) => ended,
        }
    }
}

/// Acknowledges the agent's messages, and passes on the ward and booking of each pre-admission.
async fn receive(
    inbox: &TcpListener,
    announcements: &mpsc::UnboundedSender<[String; 2]>,
) -> io::Result<()> {
    loop {
        let mut connection = Connection::new(inbox.accept().await?.0);
        while let Ok(frame) = connection.receive().await {
            let text = String::from_utf8_lossy(&frame.bytes);
            let field = |segment: &str, index: usize| {
                let segment = text.split('\r').find(|line| line.starts_with(segment));
                segment.and_then(|line| line.split('|').nth(index)).unwrap_or_default().to_owned()
            };
            if field("MSH", 8).starts_with("ADT^A05") {
                let _ = announcements.send([field("PV1", 3), field("PV1", 5)]);
            }
            let ack = format!("MSH|^~\\&|HIS||CUPO||||ACK||P|2.5.1\rMSA|AA|{}\r", field("MSH", 9));
            connection.send(ack.as_bytes()).await?;
        }
    }
}

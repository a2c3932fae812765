//! A sample hospital: its facility in a cluster, its agent, the link between them, and the two ends
//! of its information system.

use crate::support::Cluster;
use crate::support::client::request_id;
use crate::support::country::{CLINIC_SERVICE, publish_slots, put_institution};
use crate::support::desk::booking_items;
use crate::support::program::{CommandOutput, cupo};
use crate::support::wait::{WAIT_TIMEOUT, wait_until};
use api::v1::booking_service_client::BookingServiceClient;
use api::v1::capacity_service_client::CapacityServiceClient;
use api::v1::catalogue_service_client::CatalogueServiceClient;
use api::v1::service_kind::Kind;
use api::v1::*;
use std::fs;
use std::path::PathBuf;
use std::process::{Child, Stdio};
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::{Duration, SystemTime, UNIX_EPOCH};
use tokio::io::{AsyncBufReadExt, AsyncReadExt, AsyncWriteExt, BufReader};
use tokio::net::{TcpListener, TcpStream};
use tokio::sync::watch;

pub const CLUES: &str = "OCIMB900001";
pub const FACILITY: &str = "facilities/OCIMB900001";

pub const LINEARIZABLE: Option<Consistency> =
    Some(Consistency { want: Some(consistency::Want::Linearizable(true)) });

/// The number of beds of each ward.
pub const BEDS: usize = 10;

pub struct Hospital {
    pub cluster: Cluster,
    pub folder: PathBuf,
    /// Where the agent sends cupo's bookings.
    pub inbox: TcpListener,
    /// Whether the agent can reach the cluster.
    pub link: watch::Sender<bool>,
    link_address: String,
    agent: Option<Child>,
    pub hl7_address: String,
}

impl Hospital {
    /// Like [`Self::start_on`], on one node that has no policy.
    pub async fn start(wards: usize) -> Self {
        let mut cluster = Cluster::configure_one_node().await;
        cluster.bootstrap_without_policy().await;
        Self::start_on(cluster, wards).await
    }

    /// Registers a facility with a clinic and the wards `w0`, `w1` and so on, and starts its agent.
    /// The site file maps all wards but the last, as `ÁREA 0`, `ÁREA 1` and so on.
    pub async fn start_on(cluster: Cluster, wards: usize) -> Self {
        register(&cluster, wards).await;
        let inbox = TcpListener::bind("127.0.0.1:0").await.expect("a port is free");
        let folder = cluster.directory().join("agent");
        let beds: Vec<_> = (0..BEDS).map(|bed| bed.to_string()).collect();
        let ward = |n| format!("[[ward]]\ncode = 'ÁREA {n}'\nservice = 'w{n}'\nbeds = {beds:?}\n");
        let site = format!(
            "facility = '{CLUES}'\ntime_zone = 'America/Mexico_City'\ncensus = 'census'\n\
             metrics = '127.0.0.1:0'\n[hl7]\nlisten = '127.0.0.1:0'\nidentify_patients = true\n\
             [outbound]\naddress = '{}'\n[[clinic]]\ncode = 'C1'\nservice = '{CLINIC_SERVICE}'\n{}",
            inbox.local_addr().expect("the listener is bound"),
            (0..wards - 1).map(ward).collect::<String>(),
        );
        fs::create_dir(&folder).expect("the directory is writable");
        fs::write(folder.join("site.toml"), site).expect("the directory is writable");
        let (link, link_address) = start_link(cluster.nodes[0].address.clone()).await;
        let hl7_address = String::new();
        let mut hospital =
            Self { cluster, folder, inbox, link, link_address, agent: None, hl7_address };
        hospital.restart_agent().await;
        hospital
    }

    /// Kills the agent with SIGKILL if it runs, and starts it.
    pub async fn restart_agent(&mut self) {
        self.kill_agent();
        let log = fs::File::create(self.folder.join("log")).expect("the directory is writable");
        let mut command = cupo(&["agent", "run", "--lang", "en", "--author", "facility:1"]);
        command.args(["--cluster", &self.link_address, "--at-facility", CLUES]);
        command.current_dir(&self.folder).stdout(Stdio::null()).stderr(log);
        self.agent = Some(command.spawn().expect("the binary starts"));
        wait_until("the agent starts", async || self.log().contains("agent started")).await;
        self.hl7_address = self.logged_address("hl7");
    }

    pub fn logged_address(&self, name: &str) -> String {
        let log = self.log();
        let address = log.split_once(&format!(" {name}=")).expect("the log has the address").1;
        address.split_whitespace().next().expect("the address is not empty").to_owned()
    }

    pub fn log(&self) -> String {
        fs::read_to_string(self.folder.join("log")).expect("the log exists")
    }

    /// Waits until the agent stops by itself, and returns its exit code.
    pub async fn exit_code(&mut self) -> Option<i32> {
        let agent = std::cell::RefCell::new(self.agent.as_mut().expect("the agent was started"));
        let status = || agent.borrow_mut().try_wait().expect("the agent is a child");
        wait_until("the agent stops", async || status().is_some()).await;
        status()?.code()
    }

    fn kill_agent(&mut self) {
        if let Some(mut agent) = self.agent.take() {
            drop((agent.kill(), agent.wait()));
        }
    }

    pub async fn connect(&self) -> Mllp {
        Mllp::new(TcpStream::connect(&self.hl7_address).await.expect("the agent listens"))
    }

    /// Sends a message that is dated now, and asserts that the agent accepts it.
    pub async fn send(&self, kind: &str, segments: &str) {
        self.connect().await.send_accepted(&message(kind, SystemTime::now(), segments)).await;
    }

    /// Waits for the agent's next message, acknowledges it and returns it.
    pub async fn receive(&self) -> String {
        self.answer("MSA|AA|CONTROL_ID").await
    }

    /// Waits for the agent's next message, answers it with these segments and returns it.
    pub async fn answer(&self, segments: &str) -> String {
        let accepted = tokio::time::timeout(WAIT_TIMEOUT, self.inbox.accept())
            .await
            .expect("the agent sends a message")
            .expect("the port works");
        let mut connection = Mllp::new(accepted.0);
        let message = connection.read().await;
        let id = message.split('|').nth(9).expect("the message has a control ID");
        let segments = segments.replace("CONTROL_ID", id);
        connection.write(format!("MSH|^~\\&|||||||ACK||P|2.5.1\r{segments}\r").as_bytes()).await;
        message
    }

    /// Saves a file in the census folder, waits for the agent, and returns the subfolder that the
    /// file was moved to and the note about it.
    pub async fn drop_table(&self, name: &str, content: &str) -> (&'static str, String) {
        let census = self.folder.join("census");
        fs::write(census.join(name), content).expect("the folder is writable");
        wait_until("the agent moves the file", async || !census.join(name).exists()).await;
        let find = |folder| {
            let files = fs::read_dir(census.join(folder)).expect("the subfolder exists").flatten();
            let file = files
                .map(|file| file.path())
                .find(|file| file.to_string_lossy().ends_with(name))?;
            Some((
                folder,
                fs::read_to_string(format!("{}.txt", file.display())).unwrap_or_default(),
            ))
        };
        ["accepted", "rejected"].into_iter().find_map(find).expect("the file was kept")
    }

    /// Runs a command as the facility's staff.
    pub async fn cli(&self, line: &str) -> CommandOutput {
        let line = format!("{line} --author facility:1 --at-facility {CLUES}");
        self.cluster.cli(&line.split(' ').collect::<Vec<_>>()).await
    }

    /// Returns the capacities of the wards, in order.
    pub async fn wards(&self) -> Vec<Capacity> {
        let request = ListCapacitiesRequest {
            parent: FACILITY.to_owned(),
            consistency: LINEARIZABLE,
            ..Default::default()
        };
        let list = |channel, request| async move {
            CapacityServiceClient::new(channel).list_capacities(request).await
        };
        let client = self.cluster.client().pinned_to(0);
        let response = client.call_with_retry(request, WAIT_TIMEOUT, |_| {}, list).await;
        let mut wards = response.expect("the facility exists").capacities;
        wards.sort_by_key(|ward| (ward.name.len(), ward.name.clone()));
        wards
    }

    /// Books a place as a desk, and returns the booking's ID.
    pub async fn book(&self, place: &str, person: &[u8]) -> u64 {
        let request = BookRequest {
            legs: booking_items([&place.to_owned()]),
            person: person.to_vec().into(),
            author: Some(Author { principal: 2, role: Role::Desk.into() }),
            request_id: request_id(),
            ..Default::default()
        };
        let book = |channel, request| async move {
            BookingServiceClient::new(channel).book(request).await
        };
        let client = self.cluster.client().pinned_to(0);
        let response = client.call_with_retry(request, WAIT_TIMEOUT, |_| {}, book).await;
        response.expect("the place is free").grants[0].id
    }

    pub async fn booking(&self, id: u64) -> Commitment {
        let request =
            GetBookingRequest { name: format!("bookings/{id}"), consistency: LINEARIZABLE };
        let get = |channel, request| async move {
            BookingServiceClient::new(channel).get_booking(request).await
        };
        let client = self.cluster.client().pinned_to(0);
        let response = client.call_with_retry(request, WAIT_TIMEOUT, |_| {}, get).await;
        response.expect("the booking exists").commitment.expect("the response has the booking")
    }
}

impl Drop for Hospital {
    fn drop(&mut self) {
        self.kill_agent();
        if std::thread::panicking() {
            eprintln!("the agent's log:\n{}", self.log());
        }
    }
}

async fn register(cluster: &Cluster, wards: usize) {
    let client = cluster.client();
    put_institution(&client, "IMB").await;
    let service = |code: String, kind, beds: Option<u32>| ServiceRecord {
        code,
        kind: Some(ServiceKind { kind: Some(kind) }),
        beds,
        confirmed: beds.is_some(),
    };
    let bed = Kind::Bed(BedType { area: BedArea::General.into(), ..Default::default() });
    let clinic = service(
        CLINIC_SERVICE.to_owned(),
        Kind::Outpatient(Specialty::GeneralPractice.into()),
        None,
    );
    let wards = (0..wards).map(|ward| service(format!("w{ward}"), bed, Some(BEDS as u32)));
    let record = FacilityRecord {
        clues: CLUES.to_owned(),
        institution_code: "IMB".to_owned(),
        display_name: "Hospital de ejemplo".to_owned(),
        level: CareLevel::Second.into(),
        position: Some(Position { latitude: 17.0, longitude: -96.7 }),
        municipality: 20_067,
        time_zone: "America/Mexico_City".to_owned(),
        services: wards.chain([clinic]).collect(),
        ..Default::default()
    };
    let request = ImportFacilitiesRequest {
        facilities: vec![record],
        request_id: request_id(),
        ..Default::default()
    };
    let import = |channel, request| async move {
        CatalogueServiceClient::new(channel).import_facilities(request).await
    };
    client.call_with_retry(request, WAIT_TIMEOUT, |_| {}, import).await.expect("a valid record");
    publish_slots(&client, FACILITY).await;
}

/// Forwards connections to a node while the returned switch is on.
async fn start_link(node: String) -> (watch::Sender<bool>, String) {
    let listener = TcpListener::bind("127.0.0.1:0").await.expect("a port is free");
    let address = listener.local_addr().expect("the listener is bound").to_string();
    let (switch, is_up) = watch::channel(true);
    tokio::spawn(async move {
        while let Ok((mut agent, _)) = listener.accept().await {
            let mut is_up = is_up.clone();
            let node = node.clone();
            tokio::spawn(async move {
                let forward = async {
                    tokio::io::copy_bidirectional(&mut agent, &mut TcpStream::connect(node).await?)
                        .await
                };
                tokio::select! {
                    biased;
                    _ = is_up.wait_for(|is_up| !is_up) => {}
                    _ = forward => {}
                }
            });
        }
    });
    (switch, address)
}

/// An MLLP connection that sends Latin-1, as many hospitals do.
pub struct Mllp(BufReader<TcpStream>);

impl Mllp {
    fn new(stream: TcpStream) -> Self {
        Self(BufReader::new(stream))
    }

    pub async fn write(&mut self, message: &[u8]) {
        let frame = [b"\x0b", message, b"\x1c\r"].concat();
        self.0.get_mut().write_all(&frame).await.expect("the agent is connected");
    }

    pub async fn read(&mut self) -> String {
        let mut frame = Vec::new();
        let read = tokio::time::timeout(WAIT_TIMEOUT, self.0.read_until(0x1c, &mut frame)).await;
        read.expect("the agent responds").expect("the agent is connected");
        String::from_utf8_lossy(&frame).trim_matches(|letter| letter < ' ').to_owned()
    }

    pub async fn send_accepted(&mut self, message: &str) {
        self.write(&message.chars().map(|letter| letter as u8).collect::<Vec<_>>()).await;
        let ack = self.read().await;
        assert!(ack.contains("MSA|AA|"), "{message:?}: {ack:?}");
    }
}

/// Returns the body of the response to a GET request.
pub async fn http_get(address: &str, path: &str) -> String {
    let mut stream = TcpStream::connect(address).await.expect("the server listens");
    let request = format!("GET {path} HTTP/1.1\r\nhost: {address}\r\nconnection: close\r\n\r\n");
    stream.write_all(request.as_bytes()).await.expect("the server is connected");
    let mut response = String::new();
    stream.read_to_string(&mut response).await.expect("the response is text");
    response.split_once("\r\n\r\n").expect("the response has headers").1.to_owned()
}

/// Formats a time as RFC 3339, to the microsecond.
pub fn rfc3339(time: SystemTime) -> String {
    let micros = time.duration_since(UNIX_EPOCH).expect("it is after 1970").as_micros();
    prost_types::Timestamp::from(UNIX_EPOCH + Duration::from_micros(micros as u64)).to_string()
}

pub fn hl7_time(time: SystemTime) -> String {
    rfc3339(time).replace(['-', ':', 'T'], "").replace('Z', "+0000")
}

pub fn message(kind: &str, time: SystemTime, segments: &str) -> String {
    static LAST_ID: AtomicU64 = AtomicU64::new(0);
    let id = LAST_ID.fetch_add(1, Ordering::Relaxed);
    format!("MSH|^~\\&|HIS||||{}||{kind}|{id}|P|2.5.1\r{segments}\r", hl7_time(time))
}

/// Returns the segments of a sample patient in a bed.
pub fn patient(visit: &str, (ward, bed): (usize, usize), booking: &str) -> String {
    format!("PID|1||{visit}||MUÑOZ^EJEMPLO\rPV1|1|I|ÁREA {ward}^^{bed}||{booking}")
}

pub fn bed_status((ward, bed): (usize, usize), status: &str) -> String {
    format!("NPU|ÁREA {ward}^^{bed}|{status}")
}

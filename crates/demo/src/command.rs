//! Runs `cupo demo`.

use super::bootstrap::{
    LoadedCountry, Ward, bootstrap_cluster, establishments, fetch_status, load_country, new_session,
};
use super::check::{Capacities, Violation, find_violations, read_commitments};
use super::connections::Connections;
use super::counters::Counters;
use super::desk::LoadGenerator;
use super::error::DemoError;
use super::history::{History, Outcome};
use super::hl7::Hl7Hospital;
use super::layout::Layout;
use super::logins::Logins;
use super::people::{install_immediate_policy, register_citizen, register_with_consent};
use super::samples;
use super::screen::{Dashboard, Screen};
use super::servers::{ServerEvent, Servers};
use super::signals::StopSignals;
use super::wards::Hospital;
use crate::arguments::Demo;
use api::v1::capacity_service_client::CapacityServiceClient;
use api::v1::{GetStatusResponse, ListCapacitiesRequest};
use client::Session;
use errors::Exit;
use futures::FutureExt;
use i18n::{Language, Texts, t};
use ledger::model::{Author, Clues, Moment, PersonId, Role};
use std::collections::{BTreeMap, BTreeSet};
use std::num::NonZeroU128;
use std::sync::Arc;
use std::time::{Duration, Instant};
use synthetic::{SyntheticCountry, WardRates};
use tokio::sync::mpsc::{self, UnboundedReceiver};
use tokio::task::JoinSet;
use tokio_util::sync::CancellationToken;
use uuid::Uuid;

/// Default duration of `--check`.
const CHECK_DURATION: Duration = Duration::from_secs(60);

/// Pause before a server that exited is restarted.
const RESTART_PAUSE: Duration = Duration::from_secs(1);

/// How often the screen is redrawn.
const REDRAW_INTERVAL: Duration = Duration::from_secs(1);

/// Free beds are counted once per this many redraws, because listing the whole country takes
/// several pages.
const BED_RECOUNT_REDRAWS: u32 = 5;

/// Minimum interval between kills of the leader with `--check`.
const KILL_INTERVAL_MIN: Duration = Duration::from_secs(10);

/// How long to wait for the last killed server to recover before reading the nodes' final state.
const RECOVERY_TIMEOUT: Duration = Duration::from_secs(30);

/// The login number of the staff of the hospital that is fed by HL7.
const HL7_WARD_PRINCIPAL: u64 = 77;

/// Ward behaviour in a normal demo, with walk-ins and discharges.
const DEMO_WARD_RATES: WardRates = WardRates {
    set_aside_rate: 60,
    arrival_rate: 10,
    discharge_rate: 6,
    cleaning_rate: 30,
    walk_in_rate: 5,
};

/// Ward behaviour with `--check`: no walk-ins and no discharges, so that each ward's capacity stays
/// fixed and can be compared with its live commitments.
const CHECK_WARD_RATES: WardRates = WardRates {
    set_aside_rate: 60,
    arrival_rate: 10,
    discharge_rate: 0,
    cleaning_rate: 30,
    walk_in_rate: 0,
};

/// Runs the demo until its duration elapses or it receives Ctrl-C, SIGTERM or SIGHUP.
///
/// # Errors
/// Fails if the servers cannot be started or do not elect a leader.
pub async fn run(demo: &Demo, language: Language, now: Moment) -> Result<Exit, DemoError> {
    let mut signals = StopSignals::install()?;
    // This guard also removes the directory if the demo fails to start.
    let temporary;
    let directory = match &demo.data {
        Some(directory) => directory.clone(),
        None => {
            let mut builder = tempfile::Builder::new();
            temporary = builder.prefix("cupo-demo-").disable_cleanup(demo.keep).tempdir()?;
            temporary.path().to_owned()
        }
    };
    let layout = Layout::create(&directory)?;
    let logins = Logins::create(&layout)?;
    let phone = super::phone::start(&layout, language).await?;
    let country = SyntheticCountry { seed: demo.seed, facilities: demo.facilities };
    super::past_occupancy::write(&layout, country, now)?;
    let (event_sender, events) = mpsc::unbounded_channel();
    let servers = Servers::start(&layout, None, RESTART_PAUSE, &event_sender)?;
    let demo_run = DemoRun {
        demo,
        layout: &layout,
        logins: &logins,
        connections: Connections::new(&servers.addresses(), 1)?,
        servers: &servers,
        phone,
        language,
    };
    let exit = tokio::select! {
        result = demo_run.run(events, now) => result,
        // A signal only ends the wait here. The code after `select!` then stops the servers and
        // cleans up.
        () = signals.wait() => Ok(Exit::Success),
    };
    servers.stop().await;
    if demo.keep {
        let cluster_file = layout.cluster_file().display().to_string();
        let texts = t!("demo-data-kept", kept = cluster_file);
        output::print_stderr(&texts.into_language(language));
    } else {
        layout.remove()?;
    }
    exit
}

/// The resources of a running demo.
struct DemoRun<'a> {
    demo: &'a Demo,
    layout: &'a Layout,
    logins: &'a Logins,
    connections: Connections,
    servers: &'a Servers,
    /// The address of the page that shows the messages to patients.
    phone: std::net::SocketAddr,
    language: Language,
}

impl DemoRun<'_> {
    async fn run(
        &self,
        mut events: UnboundedReceiver<ServerEvent>,
        now: Moment,
    ) -> Result<Exit, DemoError> {
        let mut screen = Screen::new(self.language);
        let addresses = self.servers.addresses();
        let desk_session = Arc::new(new_session(&addresses)?);
        bootstrap_cluster(&self.connections, &addresses).await?;
        let country = SyntheticCountry { seed: self.demo.seed, facilities: self.demo.facilities };
        let loaded = load_country(&desk_session, &self.connections, country, now).await?;
        install_immediate_policy(&self.connections).await?;
        let visitor = register_with_consent(&desk_session).await?;
        let manual_facility = self.issue_logins(&desk_session, &loaded).await?;
        let mut others = establishments(country);
        others.retain(|other| other.record.services.iter().any(|service| service.beds.is_some()));
        let has_samples = !self.demo.check && !self.demo.no_sample_cases;
        let own =
            others.extract_if(.., |own| samples::facility_name(own) == manual_facility).next();
        if let Some(own) = &own {
            samples::set_login_names(&desk_session, &manual_facility).await?;
            if has_samples {
                samples::issue_job_tokens(self.logins, own)?;
            } else {
                samples::open_clinic(&desk_session, own, false).await?;
            }
        }
        screen.print(t!("message-phone-address", address = self.phone));
        let stop = CancellationToken::new();
        let mut tasks = JoinSet::new();
        let mut simulated = loaded.wards.clone();
        simulated.retain(|ward| ward.facility != manual_facility);
        if let Some(hospital) = self.start_hl7_hospital(&mut simulated, &mut screen).await? {
            tasks.spawn(stop.clone().run_until_cancelled_owned(hospital.run()).map(drop).boxed());
        }
        screen.print(self.welcome_text(&loaded, Uuid::from_bytes(visitor)));
        let counters = Arc::new(Counters::default());
        let history = Arc::new(History::default());
        let habits = if self.demo.check { CHECK_WARD_RATES } else { DEMO_WARD_RATES };
        let hospitals = Hospital::from_wards(&simulated, self.demo.seed, habits);
        for (server_index, hospital) in hospitals.into_iter().enumerate() {
            let connections = self.connections.clone();
            let counters = Arc::clone(&counters);
            tasks.spawn(hospital.run(connections, server_index, counters, stop.clone()).boxed());
        }
        tasks.spawn(
            super::schedules::publish(Arc::clone(&desk_session), country, now, stop.clone())
                .boxed(),
        );
        let rate = self.demo.rate;
        let seed = self.demo.seed;
        let session = Arc::clone(&desk_session);
        let mut desks =
            LoadGenerator::new(session, Arc::clone(&counters), Arc::clone(&history), rate)
                .with_sample_names_at(&manual_facility);
        if let Some(own) = own
            && has_samples
        {
            super::past_figures::write(self.layout, [&own].into_iter().chain(&others), seed, now)?;
            let mut spared = vec![manual_facility];
            spared.extend(samples::heart_centres(&own).iter().map(samples::facility_name));
            spared.extend(samples::night_hospitals(&own).iter().map(samples::facility_name));
            desks = desks.sparing(spared);
            let logins = self.logins.clone();
            let manager =
                samples::set_up_hospital(new_session(&addresses)?, logins, own.record.clues);
            tasks.spawn(stop.clone().run_until_cancelled_owned(manager).map(drop).boxed());
            let sessions = [new_session(&addresses)?, new_session(&addresses)?];
            let night = samples::run_night(Arc::clone(&desk_session), sessions, own.clone());
            tasks.spawn(stop.clone().run_until_cancelled_owned(night).map(drop).boxed());
            let counter = samples::at_counter(new_session(&addresses)?, &own);
            let cases = samples::run_sample_cases(desk_session, counter, own, others, seed);
            tasks.spawn(stop.clone().run_until_cancelled_owned(cases).map(drop).boxed());
        }
        let booking_stop = stop.clone();
        tasks.spawn(async move { desks.run(rate, seed, booking_stop).await }.boxed());
        self.monitor(&mut screen, &mut events, &counters).await?;
        stop.cancel();
        while tasks.join_next().await.is_some() {}
        if !self.demo.check {
            return Ok(Exit::Success);
        }
        self.verify(&mut screen, &loaded, &history).await
    }

    /// Removes the last hospital from `wards`, feeds it by HL7, and issues a token for its staff.
    async fn start_hl7_hospital(
        &self,
        wards: &mut Vec<Ward>,
        screen: &mut Screen,
    ) -> Result<Option<Hl7Hospital>, DemoError> {
        let Some(facility) = wards.last().map(|ward| ward.facility.clone()) else {
            return Ok(None);
        };
        let own: Vec<_> = wards.extract_if(.., |ward| ward.facility == facility).collect();
        let hospital = Hl7Hospital::start(&own, &self.servers.addresses(), self.demo.seed).await?;
        let facility = api::names::last_segment(&facility);
        let author = Author { principal: HL7_WARD_PRINCIPAL, role: Role::Facility };
        let token =
            self.logins.issue_token("hl7-ward", author, Clues::parse(facility).ok(), None)?;
        let address = hospital.address;
        let token = token.display();
        screen.print(t!("demo-hl7-hospital", facility, address, token));
        Ok(Some(hospital))
    }

    /// Issues a token for each role, and returns the facility that the staff tokens belong to,
    /// preferably a hospital with intensive care. That facility's wards are not simulated, so that
    /// the user can report their beds by hand.
    async fn issue_logins(
        &self,
        session: &Session,
        loaded: &LoadedCountry,
    ) -> Result<String, DemoError> {
        let intensive = loaded.wards.iter().find(|ward| ward.service.contains("intensive"));
        let facility = intensive.or(loaded.wards.first()).map_or("", |ward| &ward.facility);
        let person =
            NonZeroU128::new(u128::from_be_bytes(register_citizen(session).await?)).map(PersonId);
        self.logins.issue_tokens(Clues::parse(api::names::last_segment(facility)).ok(), person)?;
        Ok(facility.to_owned())
    }

    /// Returns the welcome text, with commands to try in another terminal. `visitor` is a patient
    /// who has given consent.
    fn welcome_text(&self, loaded: &LoadedCountry, visitor: Uuid) -> Texts<String> {
        let file = self.layout.cluster_file().display().to_string();
        let pids: Vec<String> = self
            .servers
            .states()
            .into_iter()
            .filter_map(|(_, state)| state.pid.map(|process| process.to_string()))
            .collect();
        let pids = pids.join(" ");
        let facilities = self.demo.facilities;
        let beds: u32 = loaded.wards.iter().map(|ward| ward.beds).sum();
        let slots: u64 = loaded.agendas.iter().map(|a| u64::from(a.shape.slot_count())).sum();
        // Use the binary's path as the user invoked it, so that the suggested commands also work
        // when pasted into another terminal.
        let cupo = std::env::args().next().unwrap_or_else(|| "cupo".to_owned());
        let commands = format!(
            "  export CUPO_CLUSTER={file}\n  {cupo} cluster status\n  \
             {cupo} place find --kind bed --near 19.43,-99.13\n  \
             {cupo} referral request --kind bed --near 19.43,-99.13 --triage yellow \
             --person {visitor} --author desk:1\n  {cupo} watch\n"
        );
        let logins = self.logins.directory().display();
        let logins = format!("  {cupo} login --token {logins}/desk.token\n");
        let web_address = self.servers.addresses().into_iter().next().unwrap_or_default();
        t!(
            "demo-facilities-beds-slots-open",
            facilities,
            beds,
            slots,
            pages = web_address,
            commands,
            pids,
            logins
        )
    }

    /// Updates the screen until the duration elapses. During a check, also kills the leader
    /// periodically.
    async fn monitor(
        &self,
        screen: &mut Screen,
        events: &mut UnboundedReceiver<ServerEvent>,
        counters: &Counters,
    ) -> Result<(), DemoError> {
        let duration = self.demo.duration.or(self.demo.check.then_some(CHECK_DURATION));
        let kill_every = duration.map_or(Duration::MAX, |total| (total / 5).max(KILL_INTERVAL_MIN));
        let started = Instant::now();
        let mut last = started;
        let mut killed = started;
        let mut dashboard = Dashboard::default();
        let mut redraw = tokio::time::interval(REDRAW_INTERVAL);
        for round in 0_u32.. {
            loop {
                tokio::select! {
                    _ = redraw.tick() => break,
                    Some(event) = events.recv() => screen.show_event(&event),
                }
            }
            if duration.is_some_and(|total| started.elapsed() >= total) {
                break;
            }
            let current = self.cluster_status().await;
            dashboard.update(current.map(|status| (status.leader_id, status.revision)));
            dashboard.servers = self.servers.states();
            dashboard.previous = std::mem::replace(&mut dashboard.counters, counters.snapshot());
            dashboard.interval = last.elapsed();
            last = Instant::now();
            if round.is_multiple_of(BED_RECOUNT_REDRAWS) {
                dashboard.free_beds = self.free_beds().await.unwrap_or(dashboard.free_beds);
            }
            screen.draw(&dashboard)?;
            let remaining = duration.map(|total| total.saturating_sub(started.elapsed()));
            // Do not kill the leader near the end of the run, so that it has time to restart before
            // the final check.
            let in_time = remaining.is_some_and(|remaining| remaining > KILL_INTERVAL_MIN / 2);
            if self.demo.check
                && in_time
                && killed.elapsed() >= kill_every
                && let Some(leader) = dashboard.leader
            {
                killed = Instant::now();
                screen.print(t!("demo-killing-leader", leader));
                self.servers.kill(leader).await;
            }
        }
        Ok(())
    }

    /// Returns the status of the first server that knows a leader.
    async fn cluster_status(&self) -> Option<GetStatusResponse> {
        for server_index in 0..self.servers.states().len() {
            if let Ok(status) = fetch_status(&self.connections.channel(server_index)).await
                && status.leader_id.is_some()
            {
                return Some(status);
            }
        }
        None
    }

    /// Returns the number of free beds by institution, from the first server that responds.
    async fn free_beds(&self) -> Option<BTreeMap<String, u64>> {
        for server_index in 0..self.servers.states().len() {
            if let Ok(free) = free_beds(&self.connections, server_index).await {
                return Some(free);
            }
        }
        None
    }

    /// Reads every node's commitments and compares them with the recorded outcomes.
    async fn verify(
        &self,
        screen: &mut Screen,
        loaded: &LoadedCountry,
        history: &History,
    ) -> Result<Exit, DemoError> {
        self.wait_until_ready().await?;
        let outcomes = history.outcomes();
        let capacities = Capacities::from_country(loaded);
        let facilities: BTreeSet<String> = loaded.facilities.iter().cloned().collect();
        let mut violations: BTreeSet<Violation> = BTreeSet::new();
        let nodes = self.servers.states().len();
        for node in 0..nodes {
            let commitments = read_commitments(&self.connections, node, &facilities).await?;
            violations.extend(find_violations(&outcomes, &commitments, &capacities));
        }
        for violation in &violations {
            screen.print(violation.texts());
        }
        let count = |predicate: fn(&Outcome) -> bool| {
            outcomes.values().filter(|outcome| predicate(outcome)).count()
        };
        let booked = count(|outcome| matches!(outcome, Outcome::Booked { .. }));
        let unknown = count(|outcome| matches!(outcome, Outcome::Unknown));
        let starts: u32 = self.servers.states().iter().map(|(_, state)| state.start_count).sum();
        let kills = u64::from(starts).saturating_sub(u64::try_from(nodes).unwrap_or(0));
        let requests = outcomes.len();
        screen.print(t!(
            "demo-check-totals",
            asked = requests,
            booked,
            unknown,
            kills,
            broken_count = violations.len()
        ));
        // Also require at least one booking and one killed server, since otherwise the check proves
        // nothing.
        let passed = violations.is_empty() && booked > 0 && kills > 0;
        Ok(if passed { Exit::Success } else { Exit::Other })
    }

    /// Waits until every server is ready and knows a leader.
    async fn wait_until_ready(&self) -> Result<(), DemoError> {
        let deadline = Instant::now() + RECOVERY_TIMEOUT;
        for server_index in 0..self.servers.states().len() {
            loop {
                match fetch_status(&self.connections.channel(server_index)).await {
                    Ok(status) if status.ready && status.leader_id.is_some() => break,
                    _ if Instant::now() < deadline => tokio::time::sleep(REDRAW_INTERVAL / 4).await,
                    Ok(_) => return Err(DemoError::NoLeader { timeout: RECOVERY_TIMEOUT }),
                    Err(status) => return Err(status.into()),
                }
            }
        }
        Ok(())
    }
}

async fn free_beds(
    connections: &Connections,
    server_index: usize,
) -> Result<BTreeMap<String, u64>, tonic::Status> {
    let mut client = CapacityServiceClient::new(connections.channel(server_index));
    let mut free: BTreeMap<String, u64> = BTreeMap::new();
    let mut page_token = String::new();
    loop {
        let mut request = tonic::Request::new(ListCapacitiesRequest {
            parent: "facilities/-".to_owned(),
            page_size: client::limits::PAGE_SIZE_MAX,
            page_token,
            ..ListCapacitiesRequest::default()
        });
        request.set_timeout(Duration::from_secs(5));
        let page = client.list_capacities(request).await?.into_inner();
        for capacity in page.capacities {
            // In `facilities/OCIMB000123/…`, the institution code is the third to fifth letter of
            // the CLUES.
            let institution = capacity.name.get(13..16).unwrap_or_default().to_owned();
            *free.entry(institution).or_default() += u64::from(capacity.available);
        }
        page_token = page.next_page_token;
        if page_token.is_empty() {
            return Ok(free);
        }
    }
}

const _: () = {
    // The last killed server must have time to restart before the nodes' final state is read.
    assert!(KILL_INTERVAL_MIN.as_millis() > 2 * RESTART_PAUSE.as_millis());
    assert!(CHECK_DURATION.as_millis() >= 5 * KILL_INTERVAL_MIN.as_millis());
};

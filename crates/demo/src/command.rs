//! Runs `cupo demo`.

use super::check::{Broken, Room, judge, read};
use super::connections::Connections;
use super::desk::Desks;
use super::error::DemoError;
use super::figures::Figures;
use super::founding::{Founded, found_cluster, found_nation, session, status};
use super::layout::Layout;
use super::logins::Logins;
use super::notebook::{Notebook, Told};
use super::people::{admit, citizen, judge_by_all};
use super::screen::{Picture, Screen};
use super::servers::{Happening, Servers};
use super::wards::Hospital;
use crate::arguments::Demo;
use client::Session;
use errors::Exit;
use i18n::t;
use i18n::{Language, Texts};
use ledger::model::{Clues, Moment, PersonId};
use std::collections::{BTreeMap, BTreeSet};
use std::num::NonZeroU128;
use std::sync::Arc;
use std::time::{Duration, Instant};
use synthetic::{Habits, Nation};
use tokio::signal::unix::{SignalKind, signal};
use tokio::sync::mpsc::{self, UnboundedReceiver};
use tokio::task::JoinSet;
use tokio_util::sync::CancellationToken;
use uuid::Uuid;
use wire::v1::capacity_service_client::CapacityServiceClient;
use wire::v1::{GetStatusResponse, ListCapacitiesRequest};

/// Default duration of `--check`.
const CHECK_DURATION: Duration = Duration::from_secs(60);

/// Pause before a server that exited is restarted.
const RESTART_PAUSE: Duration = Duration::from_secs(1);

/// How often the screen is redrawn.
const REDRAW: Duration = Duration::from_secs(1);

/// Free beds are counted once per this many redraws, because listing the whole country takes
/// several pages.
const COUNT_EVERY: u32 = 5;

/// Minimum interval between kills of the leader during a check.
const KILL_EVERY_MIN: Duration = Duration::from_secs(10);

/// How long to wait for the last killed server to recover before the check reads.
const SETTLE: Duration = Duration::from_secs(30);

/// Ward behaviour in a normal demo, with walk-ins and discharges.
const LIVELY: Habits = Habits { notice: 60, arrive: 10, leave: 6, clean: 30, walk_in: 5 };

/// Ward behaviour during a check: no walk-ins and no discharges, so that live commitments can be
/// counted.
const WATCHED: Habits = Habits { notice: 60, arrive: 10, leave: 0, clean: 30, walk_in: 0 };

/// Runs the demo until its duration elapses or it receives Ctrl-C, SIGTERM or SIGHUP.
///
/// # Errors
/// Fails if the servers cannot be started or do not elect a leader.
pub async fn run(demo: &Demo, language: Language, now: Moment) -> Result<Exit, DemoError> {
    let temporary;
    let directory = match &demo.data {
        Some(directory) => directory.clone(),
        None => {
            temporary = tempfile::Builder::new().prefix("cupo-demo-").tempdir()?.keep();
            temporary
        }
    };
    let mut terminate = signal(SignalKind::terminate())?;
    let mut hang_up = signal(SignalKind::hangup())?;
    let layout = Layout::create(&directory)?;
    let logins = Logins::make(&layout)?;
    let (tell, happenings) = mpsc::unbounded_channel();
    let servers = Servers::start(&layout, RESTART_PAUSE, &tell)?;
    let stage = Stage {
        demo,
        layout: &layout,
        logins: &logins,
        connections: Connections::new(&servers.addresses(), 1)?,
        servers: &servers,
        language,
    };
    let exit = tokio::select! {
        ended = stage.play(happenings, now) => ended,
        // The code below stops the servers and cleans up in every case.
        _ = tokio::signal::ctrl_c() => Ok(Exit::Done),
        _ = terminate.recv() => Ok(Exit::Done),
        // The terminal was closed.
        _ = hang_up.recv() => Ok(Exit::Done),
    };
    servers.stop().await;
    if demo.keep {
        let kept = layout.cluster_file().display().to_string();
        let texts = t!("demo-data-stay-beside", kept);
        eprintln!("{}", texts.into_language(language));
    } else {
        layout.remove()?;
    }
    exit
}

/// The resources of a running demo.
struct Stage<'a> {
    demo: &'a Demo,
    layout: &'a Layout,
    logins: &'a Logins,
    connections: Connections,
    servers: &'a Servers,
    language: Language,
}

impl Stage<'_> {
    async fn play(
        &self,
        mut happenings: UnboundedReceiver<Happening>,
        now: Moment,
    ) -> Result<Exit, DemoError> {
        let mut screen = Screen::new(self.language);
        let addresses = self.servers.addresses();
        let desk_session = Arc::new(session(&addresses)?);
        found_cluster(&self.connections, &addresses).await?;
        let nation = Nation { seed: self.demo.seed, facilities: self.demo.facilities };
        let founded = found_nation(&desk_session, &self.connections, nation, now).await?;
        judge_by_all(&self.connections).await?;
        let visitor = admit(&desk_session).await?;
        let by_hand = self.sign_in(&desk_session, &founded).await?;
        screen.say(self.welcome(&founded, Uuid::from_bytes(visitor)));
        let figures = Arc::new(Figures::default());
        let notebook = Arc::new(Notebook::default());
        let stop = CancellationToken::new();
        let mut people = JoinSet::new();
        let habits = if self.demo.check { WATCHED } else { LIVELY };
        let simulated = founded.wards.iter().filter(|ward| ward.facility != by_hand).cloned();
        let hospitals = Hospital::of(&simulated.collect::<Vec<_>>(), self.demo.seed, habits);
        for (turn, hospital) in hospitals.into_iter().enumerate() {
            let (connections, figures) = (self.connections.clone(), Arc::clone(&figures));
            people.spawn(hospital.run(connections, turn, figures, stop.clone()));
        }
        people.spawn(super::hours::publish(Arc::clone(&desk_session), nation, now, stop.clone()));
        let (rate, seed) = (self.demo.rate, self.demo.seed);
        let desks = Desks::new(desk_session, Arc::clone(&figures), Arc::clone(&notebook), rate);
        let booking_stop = stop.clone();
        people.spawn(async move { desks.run(rate, seed, booking_stop).await });
        self.watch(&mut screen, &mut happenings, &figures).await?;
        stop.cancel();
        while people.join_next().await.is_some() {}
        if !self.demo.check {
            return Ok(Exit::Done);
        }
        self.prove(&mut screen, &founded, &notebook).await
    }

    /// Issues a token for each role, and returns the staff's facility: a hospital with intensive
    /// care. Its wards are not simulated, so that the user can report its beds.
    async fn sign_in(&self, session: &Session, founded: &Founded) -> Result<String, DemoError> {
        let intensive = founded.wards.iter().find(|ward| ward.service.contains("intensive"));
        let facility = intensive.or(founded.wards.first()).map_or("", |ward| &ward.facility);
        let person = NonZeroU128::new(u128::from_be_bytes(citizen(session).await?)).map(PersonId);
        self.logins.sign_in(Clues::parse(wire::names::code(facility)).ok(), person)?;
        Ok(facility.to_owned())
    }

    /// Returns the welcome text, with commands to try in another terminal. `visitor` is a patient
    /// who has given consent.
    fn welcome(&self, founded: &Founded, visitor: Uuid) -> Texts<String> {
        let file = self.layout.cluster_file().display().to_string();
        let pids: Vec<String> = self
            .servers
            .lives()
            .into_iter()
            .filter_map(|(_, life)| life.process.map(|process| process.to_string()))
            .collect();
        let (pids, facilities) = (pids.join(" "), self.demo.facilities);
        let beds: u32 = founded.wards.iter().map(|ward| ward.beds).sum();
        let slots: u64 = founded.agendas.iter().map(|a| u64::from(a.shape.slots())).sum();
        // Print the binary's path as it was invoked, so that it also works in the other terminal.
        let cupo = std::env::args().next().unwrap_or_else(|| "cupo".to_owned());
        let commands = format!(
            "  export CUPO_CLUSTER={file}\n  {cupo} cluster status\n  \
             {cupo} place find --kind bed --near 19.43,-99.13\n  \
             {cupo} referral request --kind bed --near 19.43,-99.13 --triage yellow \
             --person {visitor} --author desk:1\n  {cupo} watch\n"
        );
        let logins = self.logins.directory().display();
        let logins = format!("  {cupo} login --token {logins}/desk.token\n");
        let pages = self.servers.addresses().into_iter().next().unwrap_or_default();
        t!(
            "demo-facilities-beds-slots-open",
            facilities,
            beds,
            slots,
            pages,
            commands,
            pids,
            logins
        )
    }

    /// Updates the screen until the duration elapses. During a check, also kills the leader
    /// periodically.
    async fn watch(
        &self,
        screen: &mut Screen,
        happenings: &mut UnboundedReceiver<Happening>,
        figures: &Figures,
    ) -> Result<(), DemoError> {
        let duration = match (self.demo.duration, self.demo.check) {
            (Some(duration), _) => Some(duration),
            (None, true) => Some(CHECK_DURATION),
            (None, false) => None,
        };
        let kill_every = duration.map_or(Duration::MAX, |all| (all / 5).max(KILL_EVERY_MIN));
        let began = Instant::now();
        let (mut last, mut killed) = (began, began);
        let mut picture = Picture::default();
        let mut redraw = tokio::time::interval(REDRAW);
        for round in 0_u32.. {
            loop {
                tokio::select! {
                    _ = redraw.tick() => break,
                    Some(happening) = happenings.recv() => screen.tell(&happening),
                }
            }
            if duration.is_some_and(|all| began.elapsed() >= all) {
                break;
            }
            let looked = self.look().await;
            picture.saw(looked.map(|status| (status.leader_id, status.revision)));
            picture.servers = self.servers.lives();
            picture.before = std::mem::replace(&mut picture.figures, figures.look());
            picture.between = last.elapsed();
            last = Instant::now();
            if round.is_multiple_of(COUNT_EVERY) {
                picture.free = self.free_beds().await.unwrap_or(picture.free);
            }
            screen.draw(&picture)?;
            let left = duration.map(|all| all.saturating_sub(began.elapsed()));
            // Do not kill near the end, so that the server has time to restart.
            let in_time = left.is_some_and(|left| left > KILL_EVERY_MIN / 2);
            if self.demo.check
                && in_time
                && killed.elapsed() >= kill_every
                && let Some(leader) = picture.leader
            {
                killed = Instant::now();
                screen.say(t!("demo-kill-9-leader-node", leader));
                self.servers.kill(leader).await;
            }
        }
        Ok(())
    }

    /// Returns the status of the first server that knows a leader.
    async fn look(&self) -> Option<GetStatusResponse> {
        for turn in 0..self.servers.lives().len() {
            if let Ok(status) = status(&self.connections.channel(turn)).await
                && status.leader_id.is_some()
            {
                return Some(status);
            }
        }
        None
    }

    /// Returns the number of free beds by institution, from the first server that responds.
    async fn free_beds(&self) -> Option<BTreeMap<String, u64>> {
        for turn in 0..self.servers.lives().len() {
            if let Ok(free) = free_beds(&self.connections, turn).await {
                return Some(free);
            }
        }
        None
    }

    /// Reads every node's commitments and compares them with the recorded outcomes.
    async fn prove(
        &self,
        screen: &mut Screen,
        founded: &Founded,
        notebook: &Notebook,
    ) -> Result<Exit, DemoError> {
        self.settle().await?;
        let notes = notebook.pages();
        let room = Room::of(founded);
        let facilities: BTreeSet<String> = founded.facilities.iter().cloned().collect();
        let mut broken: BTreeSet<Broken> = BTreeSet::new();
        let nodes = self.servers.lives().len();
        for node in 0..nodes {
            let found = read(&self.connections, node, &facilities).await?;
            broken.extend(judge(&notes, &found, &room));
        }
        for one in &broken {
            screen.say(one.texts());
        }
        let count = |wanted: fn(&Told) -> bool| notes.values().filter(|told| wanted(told)).count();
        let booked = count(|told| matches!(told, Told::Booked { .. }));
        let unknown = count(|told| matches!(told, Told::Nothing));
        let starts: u32 = self.servers.lives().iter().map(|(_, life)| life.starts).sum();
        let kills = u64::from(starts).saturating_sub(u64::try_from(nodes).unwrap_or(0));
        let asked = notes.len();
        screen.say(t!(
            "demo-requests-bookings-acknowledged",
            asked,
            booked,
            unknown,
            kills,
            broken_count = broken.len()
        ));
        // A check without any booking or kill proves nothing.
        let proved = broken.is_empty() && booked > 0 && kills > 0;
        Ok(if proved { Exit::Done } else { Exit::Other })
    }

    /// Waits until every server is ready and knows a leader.
    async fn settle(&self) -> Result<(), DemoError> {
        let until = Instant::now() + SETTLE;
        for turn in 0..self.servers.lives().len() {
            loop {
                match status(&self.connections.channel(turn)).await {
                    Ok(status) if status.ready && status.leader_id.is_some() => break,
                    _ if Instant::now() < until => tokio::time::sleep(REDRAW / 4).await,
                    Ok(_) => return Err(DemoError::NoLeader { timeout: SETTLE }),
                    Err(status) => return Err(status.into()),
                }
            }
        }
        Ok(())
    }
}

async fn free_beds(
    connections: &Connections,
    turn: usize,
) -> Result<BTreeMap<String, u64>, tonic::Status> {
    let mut client = CapacityServiceClient::new(connections.channel(turn));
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
    // The last killed server must have time to restart before the check reads.
    assert!(KILL_EVERY_MIN.as_millis() > 2 * RESTART_PAUSE.as_millis());
    assert!(CHECK_DURATION.as_millis() >= 5 * KILL_EVERY_MIN.as_millis());
};

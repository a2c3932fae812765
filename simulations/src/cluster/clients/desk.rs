//! A simulated desk that holds, books and releases places, and retries with the same request ID
//! until it gets a response.

use super::people::somebody;
use super::referrals::request;
use crate::cluster::clock::START_SECONDS;
use crate::cluster::edge::envelope;
use crate::cluster::mesh::Mesh;
use crate::cluster::mutant::Mutant;
use crate::cluster::nation::places;
use crate::cluster::record::{Record, Seen};
use crate::cluster::tally::{Deed, Fate, Freshness};
use crate::cluster::trace::Trace;
use ledger::model::{Added, Author, CommitmentId, Place, RequestId, Revision, Role, Triage};
use ledger::operations::{
    Arrive, AttachEnvelope, Cancel, Confirm, Discharge, Hold, Leg, Release, Terms,
};
use ledger::{Act, Applied, Command, Done, Outcome, Refusal, View};
use rand::Rng;
use rand::seq::IndexedRandom;
use rand_chacha::ChaCha8Rng;
use replica::{Consistency, Instant, ProposeError, ReadError, Replica};
use router::Atlas;
use std::sync::Arc;
use std::time::Duration;

/// The shared resources of a simulated client.
#[derive(Clone)]
pub struct Counter {
    pub mesh: Arc<Mesh>,
    pub record: Record,
    pub trace: Trace,
    pub mutant: Option<Mutant>,
}

impl Counter {
    /// Reads from a node and records the result.
    ///
    /// # Errors
    /// Returns the replica's error if the read fails.
    pub async fn read(
        &self,
        replica: &Replica,
        node: u64,
        want: Consistency,
        patience: Duration,
    ) -> Result<Arc<View>, ReadError> {
        let begun = self.trace.micros();
        let read = replica.read(want, Instant::now() + patience).await;
        let fate = if read.is_ok() { Fate::Done } else { Fate::Refused };
        self.mesh.tally.count(Deed::Read(Freshness::of(want), fate));
        if let Ok(view) = &read {
            let (revision, digest) = (view.revision().0, view.digest());
            self.record.notes().seen.push(Seen { begun, want, revision, digest, node });
        }
        read
    }
}

/// A simulated booking desk.
pub struct Desk {
    number: u32,
    counter: Counter,
    chance: ChaCha8Rng,
    asked: u64,
    mine: Vec<Mine>,
    /// Commitments that it recently gave up.
    gone: Vec<Mine>,
    /// The highest revision in any response.
    told: Revision,
    /// Requests without a response: their index in the history, and the command.
    open: Vec<(usize, Command)>,
}

/// A commitment that was granted to the desk.
#[derive(Clone, Copy)]
struct Mine {
    commitment: CommitmentId,
    fencing: Revision,
    stage: Stage,
    bed: bool,
    /// The principal that requested it.
    principal: u64,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Stage {
    Held,
    Booked,
    Arrived,
}

/// Maximum staleness of a stale read.
const STALE: Duration = Duration::from_millis(1_000);
/// Timeout of one attempt.
const TRY: Duration = Duration::from_millis(1_500);
/// Number of given-up commitments that a desk remembers.
const GONE_MAX: usize = 8;

impl Desk {
    /// Creates a desk without any requests.
    pub fn new(number: u32, counter: Counter, chance: ChaCha8Rng) -> Self {
        Self {
            number,
            counter,
            chance,
            asked: 0,
            mine: Vec::new(),
            gone: Vec::new(),
            told: Revision(0),
            open: Vec::new(),
        }
    }

    /// Sends requests until `until`, then retries until every open request has a response.
    pub async fn work(mut self, until: Instant) {
        while Instant::now() < until {
            let pause = self.chance.random_range(1..=60);
            tokio::time::sleep(Duration::from_millis(pause)).await;
            if self.chance.random_ratio(1, 4) {
                self.look().await;
            } else {
                self.act().await;
            }
        }
        while let Some((number, command)) = self.open.pop() {
            while !self.ask_once(number, &command).await {}
        }
    }

    /// Reads from a random node: usually linearizably, sometimes at its last known revision or with
    /// bounded staleness.
    async fn look(&mut self) {
        let Some((node, replica)) = self.counter.mesh.somebody(&mut self.chance) else {
            return;
        };
        let want = match self.chance.random_range(0..8) {
            0 => Consistency::AtLeast(self.told),
            1 => Consistency::Stale { age_max: STALE },
            _ => Consistency::Linearizable,
        };
        let Ok(view) = self.counter.read(&replica, node, want, TRY).await else {
            return;
        };
        let (revision, digest) = (view.revision().0, view.digest());
        let trace = &self.counter.trace;
        trace.line(format_args!("desk {} sees {revision} {digest:?} at {node}", self.number));
    }

    /// Sends one random write request.
    async fn act(&mut self) {
        if self.chance.random_ratio(1, 16) {
            return self.come_back().await;
        }
        let index = (!self.mine.is_empty()).then(|| self.chance.random_range(0..self.mine.len()));
        let mine = index.map(|index| self.mine[index]).filter(|_| self.chance.random_ratio(3, 5));
        let (Some(index), Some(mine)) = (index, mine) else {
            self.book().await;
            return;
        };
        let Mine { commitment, fencing, stage, bed, principal } = mine;
        let (act, then) = match (stage, self.chance.random_range(0..3)) {
            (Stage::Held, 0) => (Act::Release(Release { commitment, fencing }), None),
            (Stage::Held, _) => {
                (Act::Confirm(Confirm { commitment, fencing }), Some(Stage::Booked))
            }
            (Stage::Booked, 1) if self.chance.random_ratio(1, 3) => {
                let (sealed, hash) = envelope();
                let attach = AttachEnvelope { commitment, hash, sealed, sealed_to: Added(None) };
                (Act::AttachEnvelope(attach), Some(Stage::Booked))
            }
            (Stage::Booked, 0) if bed => (Act::Arrive(Arrive { commitment }), Some(Stage::Arrived)),
            (Stage::Booked, _) => (Act::Cancel(Cancel { commitment }), None),
            (Stage::Arrived, _) => (Act::Discharge(Discharge { commitment }), None),
        };
        match self.ask(principal, act).await {
            Some(Applied { outcome: Outcome::Done(_), .. }) if then.is_some() => {
                self.mine[index].stage = then.unwrap_or(stage);
            }
            // Rejected for lack of a legal basis. The commitment is still live, and consent may be
            // granted later.
            Some(Applied { outcome: Outcome::Refused(refusal), .. })
                if refusal.denial().is_some() || refusal == Refusal::PersonMissing => {}
            // The commitment ended or was finally rejected. The desk also gives it up if the
            // outcome is unknown.
            _ => {
                let gone = self.mine.swap_remove(index);
                self.gone.truncate(GONE_MAX - 1);
                self.gone.insert(0, gone);
            }
        }
    }

    /// Sends an operation for a commitment that it has given up, like a user with an outdated page.
    async fn come_back(&mut self) {
        let Some(Mine { commitment, fencing, principal, .. }) =
            self.gone.choose(&mut self.chance).copied()
        else {
            return;
        };
        let act = match self.chance.random_range(0..5) {
            0 => Act::Release(Release { commitment, fencing }),
            1 => Act::Confirm(Confirm { commitment, fencing }),
            2 => Act::Arrive(Arrive { commitment }),
            3 => Act::Cancel(Cancel { commitment }),
            _ => Act::Discharge(Discharge { commitment }),
        };
        self.ask(principal, act).await;
    }

    async fn book(&mut self) {
        if self.chance.random_ratio(1, 10) {
            // The desk does not track its referrals.
            let principal = self.next_principal();
            let mut asked = request(&mut self.chance);
            // Half of the referrals leave the search to the dispatcher.
            let advised = self.chance.random_ratio(1, 2);
            let found = self.counter.mesh.somebody(&mut self.chance).filter(|_| advised);
            if let Some((_, replica)) = found {
                // This advice may be stale, in which case the search is repeated.
                let (view, author) = (replica.view(), Author { principal, role: Role::Desk });
                let atlas = Atlas::draw(&view);
                asked.advice = router::advise(&atlas, &view, &asked, author, view.moment());
            }
            self.ask(principal, Act::RequestReferral(asked)).await;
            return;
        }
        let legs = if self.chance.random_ratio(1, 6) { 2 } else { 1 };
        let legs = (0..legs).map(|_| {
            let count = self.chance.random_range(1..=3);
            let all = places();
            Leg { candidates: all.choose_multiple(&mut self.chance, count).copied().collect() }
        });
        let legs: Vec<_> = legs.collect();
        let held = self.chance.random_ratio(1, 2);
        let terms = if held { Terms::Hold { seconds: 10 } } else { Terms::Book };
        let known = !self.chance.random_ratio(1, 8);
        let person = known.then(|| somebody(&mut self.chance));
        let urgent = self.chance.random_ratio(1, 24);
        let asks = self.chance.random_ratio(1, 3);
        let principal = self.next_principal();
        let hold = Hold {
            legs: legs.clone(),
            terms,
            arrival_seconds: 0,
            person,
            triage: urgent.then_some(Triage::Red),
            asks,
            another: Added(None),
            overcapacity: None,
        };
        let Some(applied) = self.ask(principal, Act::Hold(hold)).await else {
            return;
        };
        if let Outcome::Done(Done::Granted(granted)) = applied.outcome {
            // Places granted together end together, so track only the first. Record an arrival only
            // if it was granted alone.
            let choice = usize::from(granted.choices[0]);
            let bed = matches!(legs[0].candidates[choice], Place::Bed(_)) && granted.legs == 1;
            let stage = if held { Stage::Held } else { Stage::Booked };
            let (commitment, fencing) = (granted.first, granted.fencing);
            self.mine.push(Mine { commitment, fencing, stage, bed, principal });
        }
    }

    /// Returns a new principal, so that each request for a place has its own.
    fn next_principal(&self) -> u64 {
        (u64::from(self.number) + 1) << 32 | (self.asked + 1)
    }

    /// Sends a request with up to three attempts. If it stays without a response, it is retried at
    /// the end of the run.
    async fn ask(&mut self, principal: u64, act: Act) -> Option<Applied> {
        let begun = self.counter.trace.micros();
        let number = self.counter.record.ask(self.number, principal, act.clone(), begun);
        let mut command = self.command(principal, act);
        for _ in 0..3 {
            if self.ask_once(number, &command).await {
                let notes = self.counter.record.notes();
                return notes.asked[number].answer.as_ref().map(|(_, applied)| applied.clone());
            }
            if self.counter.mutant == Some(Mutant::RetriesUnderAnotherId) {
                command = self.command(principal, command.act);
            }
        }
        if self.counter.mutant == Some(Mutant::LostAnswersAreRefusals) {
            let refused = Outcome::Refused(Refusal::Taken);
            let applied = Applied { revision: Revision(u64::MAX), outcome: refused };
            self.counter.record.told(number, u64::MAX, applied);
            return None;
        }
        self.open.push((number, command));
        None
    }

    /// Sends the same request to two nodes at once. Both must return the same outcome, or
    /// `RequestTooOld`.
    async fn ask_twice(
        &mut self,
        replica: &Replica,
        command: &Command,
    ) -> Result<Vec<Applied>, ProposeError> {
        let until = Instant::now() + TRY;
        let Some((_, other)) = self.counter.mesh.somebody(&mut self.chance) else {
            return replica.propose(vec![command.clone()], until).await;
        };
        self.counter.mesh.tally.count(Deed::AskedTwice);
        let (one, other) = tokio::join!(
            replica.propose(vec![command.clone()], until),
            other.propose(vec![command.clone()], until),
        );
        let forgotten =
            |answer: &Vec<Applied>| answer[0].outcome == Outcome::Refused(Refusal::RequestTooOld);
        match (one, other) {
            (Ok(one), Ok(other)) if forgotten(&one) => Ok(other),
            (Ok(one), Ok(other)) => {
                if one != other && !forgotten(&other) {
                    let what = format!(
                        "{:?} got two different responses: {one:?} and {other:?}",
                        command.act
                    );
                    self.counter.record.notes().contradicted.push(what);
                }
                Ok(one)
            }
            (Ok(told), Err(_)) | (Err(_), Ok(told)) => Ok(told),
            // If either attempt may have been applied, the outcome is unknown whatever the other
            // returned.
            (Err(ProposeError::OutcomeUnknown), Err(_)) => Err(ProposeError::OutcomeUnknown),
            (Err(_), Err(other)) => Err(other),
        }
    }

    fn command(&mut self, principal: u64, act: Act) -> Command {
        self.asked += 1;
        let millis = u128::from(START_SECONDS * 1_000 + self.counter.trace.micros() / 1_000);
        let own = u128::from(self.number) << 32 | u128::from(self.asked);
        let request = RequestId::Unique(millis << 80 | 0x7 << 76 | 0b10 << 62 | own);
        let author = Some(Author { principal, role: Role::Desk });
        Command { request, author, ..Command::natural(act) }
    }

    /// Makes one attempt at a random node. Returns whether it got a response.
    async fn ask_once(&mut self, number: usize, command: &Command) -> bool {
        let Some((node, replica)) = self.counter.mesh.somebody(&mut self.chance) else {
            tokio::time::sleep(Duration::from_millis(200)).await;
            return false;
        };
        let answer = match self.chance.random_ratio(1, 16) {
            true => self.ask_twice(&replica, command).await,
            false => replica.propose(vec![command.clone()], Instant::now() + TRY).await,
        };
        let fate = |answer: &Vec<Applied>| Fate::of(&answer[0].outcome);
        let fate = answer.as_ref().map_or(Fate::Unknown, fate);
        self.counter.mesh.tally.wrote(&command.act, fate);
        let desk = self.number;
        match answer {
            Ok(mut applied) => {
                let mut applied = applied.remove(0);
                self.told = self.told.max(applied.revision);
                let (revision, outcome) = (applied.revision.0, &applied.outcome);
                let trace = &self.counter.trace;
                trace.line(format_args!("desk {desk} {number} at {node}: {revision} {outcome:?}"));
                if self.counter.mutant == Some(Mutant::AnswersInvented) {
                    applied.revision = Revision(revision + 1);
                }
                self.counter.record.told(number, trace.micros(), applied);
                true
            }
            Err(error) => {
                let trace = &self.counter.trace;
                trace.line(format_args!("desk {desk} {number} at {node}: {error}"));
                let pause = match error {
                    ProposeError::OutcomeUnknown => 10,
                    _ => self.chance.random_range(20..=200),
                };
                tokio::time::sleep(Duration::from_millis(pause)).await;
                false
            }
        }
    }
}

//! A simulated desk that holds, books and releases places, and retries with the same request ID
//! until it gets a response.

use super::people::random_person;
use super::referrals::random_request;
use crate::cluster::clock::START_SECONDS;
use crate::cluster::counters::{Activity, CallResult, Freshness};
use crate::cluster::country::places;
use crate::cluster::gateway::sealed_envelope;
use crate::cluster::mesh::Mesh;
use crate::cluster::mutant::Mutant;
use crate::cluster::record::{RecordedRead, Recorder};
use crate::cluster::trace::Trace;
use ledger::model::{Author, CommitmentId, Place, RequestId, Revision, Role, Triage};
use ledger::operations::{
    Arrive, AttachEnvelope, Cancel, Confirm, Discharge, Hold, HoldItem, HoldOrBook, Release,
};
use ledger::{Applied, Command, Done, Operation, Outcome, Rejection, View};
use rand::RngExt;
use rand::seq::IndexedRandom;
use rand_chacha::ChaCha8Rng;
use replica::{Consistency, Instant, ProposeError, ReadError, Replica};
use router::ServiceIndex;
use std::sync::Arc;
use std::time::Duration;

/// The shared resources of a simulated client.
#[derive(Clone)]
pub struct ClientContext {
    pub mesh: Arc<Mesh>,
    pub recorder: Recorder,
    pub trace: Trace,
    pub mutant: Option<Mutant>,
}

impl ClientContext {
    /// Reads from a node and records the result.
    ///
    /// # Errors
    /// Returns the replica's error if the read fails.
    pub async fn read(
        &self,
        replica: &Replica,
        node: u64,
        consistency: Consistency,
        timeout: Duration,
    ) -> Result<Arc<View>, ReadError> {
        let started = self.trace.elapsed_micros();
        let read = replica.read(consistency, Instant::now() + timeout).await;
        let result = if read.is_ok() { CallResult::Done } else { CallResult::Rejected };
        self.mesh.counters.count(Activity::Read(Freshness::classify(consistency), result));
        if let Ok(view) = &read {
            let revision = view.revision().0;
            let digest = view.digest();
            self.recorder.history().reads.push(RecordedRead {
                started,
                consistency,
                revision,
                digest,
                node,
            });
        }
        read
    }
}

/// A simulated booking desk.
pub struct Desk {
    number: u32,
    context: ClientContext,
    rng: ChaCha8Rng,
    request_count: u64,
    owned: Vec<OwnedCommitment>,
    /// Commitments that the desk recently stopped tracking. `send_stale_request` sends operations
    /// for them, as a user with an outdated page would.
    given_up: Vec<OwnedCommitment>,
    /// The highest revision in any response.
    last_revision: Revision,
    /// Requests without a response: their index in the history, and the command.
    unanswered: Vec<(usize, Command)>,
}

/// A hold or booking that the cluster granted to this simulated desk.
#[derive(Clone, Copy)]
struct OwnedCommitment {
    commitment: CommitmentId,
    fencing: Revision,
    stage: CommitmentStage,
    is_bed: bool,
    /// The principal (user number) under which the desk requested the commitment.
    principal: u64,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum CommitmentStage {
    Held,
    Booked,
    Arrived,
}

/// How far out of date the result of a desk's bounded-staleness read may be.
const MAX_STALENESS: Duration = Duration::from_millis(1_000);
/// How long a desk waits for a response to one attempt at a request.
const ATTEMPT_TIMEOUT: Duration = Duration::from_millis(1_500);
/// Maximum number of entries in a desk's `given_up` list of commitments that it no longer tracks.
const GIVEN_UP_COMMITMENTS_MAX: usize = 8;

impl Desk {
    /// Creates a desk without any requests.
    pub fn new(number: u32, context: ClientContext, rng: ChaCha8Rng) -> Self {
        Self {
            number,
            context,
            rng,
            request_count: 0,
            owned: Vec::new(),
            given_up: Vec::new(),
            last_revision: Revision(0),
            unanswered: Vec::new(),
        }
    }

    /// Sends requests until `until`, then retries until every open request has a response.
    pub async fn run(mut self, until: Instant) {
        while Instant::now() < until {
            let pause = self.rng.random_range(1..=60);
            tokio::time::sleep(Duration::from_millis(pause)).await;
            if self.rng.random_ratio(1, 4) {
                self.random_read().await;
            } else {
                self.random_write().await;
            }
        }
        while let Some((number, command)) = self.unanswered.pop() {
            while !self.attempt(number, &command).await {}
        }
    }

    /// Reads from a random node: usually linearizably, sometimes at its last known revision or with
    /// bounded staleness.
    async fn random_read(&mut self) {
        let Some((node, replica)) = self.context.mesh.random_node(&mut self.rng) else {
            return;
        };
        let consistency = match self.rng.random_range(0..8) {
            0 => Consistency::AtLeast(self.last_revision),
            1 => Consistency::Stale { age_max: MAX_STALENESS },
            _ => Consistency::Linearizable,
        };
        let Ok(view) = self.context.read(&replica, node, consistency, ATTEMPT_TIMEOUT).await else {
            return;
        };
        let revision = view.revision().0;
        let digest = view.digest();
        let trace = &self.context.trace;
        trace.add_line(format_args!("desk {} sees {revision} {digest:?} at {node}", self.number));
    }

    /// Sends one random write request.
    async fn random_write(&mut self) {
        if self.rng.random_ratio(1, 16) {
            return self.send_stale_request().await;
        }
        let index = (!self.owned.is_empty()).then(|| self.rng.random_range(0..self.owned.len()));
        let chosen = index.map(|index| self.owned[index]).filter(|_| self.rng.random_ratio(3, 5));
        let (Some(index), Some(chosen)) = (index, chosen) else {
            self.book().await;
            return;
        };
        let OwnedCommitment { commitment, fencing, stage, is_bed, principal } = chosen;
        let (operation, next_stage) = match (stage, self.rng.random_range(0..3)) {
            (CommitmentStage::Held, 0) => {
                (Operation::Release(Release { commitment, fencing }), None)
            }
            (CommitmentStage::Held, _) => {
                (Operation::Confirm(Confirm { commitment, fencing }), Some(CommitmentStage::Booked))
            }
            (CommitmentStage::Booked, 1) if self.rng.random_ratio(1, 3) => {
                let (sealed, hash) = sealed_envelope();
                let attach = AttachEnvelope { commitment, hash, sealed, sealed_to: None };
                (Operation::AttachEnvelope(attach), Some(CommitmentStage::Booked))
            }
            (CommitmentStage::Booked, 0) if is_bed => {
                (Operation::Arrive(Arrive::now(commitment)), Some(CommitmentStage::Arrived))
            }
            (CommitmentStage::Booked, _) => (Operation::Cancel(Cancel { commitment }), None),
            (CommitmentStage::Arrived, _) => {
                (Operation::Discharge(Discharge::now(commitment)), None)
            }
        };
        match self.send(principal, operation).await {
            Some(Applied { outcome: Outcome::Done(_), .. }) if next_stage.is_some() => {
                self.owned[index].stage = next_stage.unwrap_or(stage);
            }
            // The operation was rejected for lack of a legal basis. Keep tracking the commitment,
            // since it is still live and the patient may consent later.
            Some(Applied { outcome: Outcome::Rejected(rejection), .. })
                if rejection.denial().is_some() || rejection == Rejection::PersonMissing => {}
            // Stop tracking the commitment: it has ended, the operation was rejected for good, or
            // the outcome is unknown.
            _ => {
                let removed = self.owned.swap_remove(index);
                self.given_up.truncate(GIVEN_UP_COMMITMENTS_MAX - 1);
                self.given_up.insert(0, removed);
            }
        }
    }

    /// Sends an operation for a commitment that the desk no longer tracks, like a user with an
    /// outdated page.
    async fn send_stale_request(&mut self) {
        let Some(OwnedCommitment { commitment, fencing, principal, .. }) =
            self.given_up.choose(&mut self.rng).copied()
        else {
            return;
        };
        let operation = match self.rng.random_range(0..5) {
            0 => Operation::Release(Release { commitment, fencing }),
            1 => Operation::Confirm(Confirm { commitment, fencing }),
            2 => Operation::Arrive(Arrive::now(commitment)),
            3 => Operation::Cancel(Cancel { commitment }),
            _ => Operation::Discharge(Discharge::now(commitment)),
        };
        self.send(principal, operation).await;
    }

    async fn book(&mut self) {
        if self.rng.random_ratio(1, 10) {
            // Request a referral instead of a place. The `REFERRERS` clients handle its later
            // steps.
            let principal = self.next_principal();
            let node = self.context.mesh.random_node(&mut self.rng);
            let requires_scanner = self.rng.random_ratio(1, 3);
            let mut referral = random_request(&mut self.rng, requires_scanner);
            // Half of the referrals come with initial offers planned in advance. The others leave
            // the search for a place to the dispatcher.
            let advised = self.rng.random_ratio(1, 2);
            if let Some((_, replica)) = node
                && advised
            {
                // Plan the initial offers from this node's view. If that view is stale, the cluster
                // searches for a place again.
                let view = replica.view();
                let author = Author { principal, role: Role::Desk };
                let atlas = ServiceIndex::build(&view);
                referral.initial_offering =
                    router::plan_initial_offers(&atlas, &view, &referral, author, view.moment());
            }
            self.send(principal, Operation::RequestReferral(referral)).await;
            return;
        }
        let items = if self.rng.random_ratio(1, 6) { 2 } else { 1 };
        let items: Vec<_> = (0..items)
            .map(|_| {
                let count = self.rng.random_range(1..=3);
                let all = places();
                HoldItem::new(all.sample(&mut self.rng, count).copied())
            })
            .collect();
        let held = self.rng.random_ratio(1, 2);
        let terms = if held { HoldOrBook::Hold { seconds: 10 } } else { HoldOrBook::Book };
        let has_person = !self.rng.random_ratio(1, 8);
        let person = has_person.then(|| random_person(&mut self.rng));
        let urgent = self.rng.random_ratio(1, 24);
        let request_consent = self.rng.random_ratio(1, 3);
        let principal = self.next_principal();
        let hold = Hold {
            items: items.clone().into(),
            terms,
            arrival_seconds: 0,
            person,
            triage: urgent.then_some(Triage::Red),
            request_consent,
            allow_conflict: None,
            overcapacity: None,
            agreed: None,
            visit: None,
            summary: None,
        };
        let Some(applied) = self.send(principal, Operation::Hold(hold)).await else {
            return;
        };
        if let Outcome::Done(Done::Granted(granted)) = applied.outcome {
            // Commitments granted together end together, so track only the first. Set `is_bed`,
            // which enables a later arrival, only if the bed was the only item granted.
            let choice = usize::from(granted.choices[0]);
            let is_bed = matches!(items[0].candidates[choice], Place::Bed(_)) && granted.items == 1;
            let stage = if held { CommitmentStage::Held } else { CommitmentStage::Booked };
            let commitment = granted.first;
            let fencing = granted.fencing;
            self.owned.push(OwnedCommitment { commitment, fencing, stage, is_bed, principal });
        }
    }

    /// Returns a new principal. Each request for a place uses its own principal, so that the
    /// checkers can match grants to requests.
    fn next_principal(&self) -> u64 {
        (u64::from(self.number) + 1) << 32 | (self.request_count + 1)
    }

    /// Sends a request with up to three attempts. If it stays without a response, it is retried at
    /// the end of the run.
    async fn send(&mut self, principal: u64, operation: Operation) -> Option<Applied> {
        let started = self.context.trace.elapsed_micros();
        let number = self.context.recorder.record_request(
            self.number,
            principal,
            operation.clone(),
            started,
        );
        let mut command = self.command(principal, operation);
        for _ in 0..3 {
            if self.attempt(number, &command).await {
                let history = self.context.recorder.history();
                return history.requests[number]
                    .response
                    .as_ref()
                    .map(|(_, applied)| applied.clone());
            }
            if self.context.mutant == Some(Mutant::RetriesUnderAnotherId) {
                command = self.command(principal, command.operation);
            }
            if self.context.mutant == Some(Mutant::TimeoutsAreRejections) {
                let rejected = Outcome::Rejected(Rejection::Taken);
                let applied = Applied { revision: Revision(u64::MAX), outcome: rejected };
                self.context.recorder.record_response(number, u64::MAX, applied);
                return None;
            }
        }
        self.unanswered.push((number, command));
        None
    }

    /// Sends the same request to two nodes at once. Both must return the same outcome, or
    /// `RequestTooOld`.
    async fn send_twice(
        &mut self,
        replica: &Replica,
        command: &Command,
    ) -> Result<Vec<Applied>, ProposeError> {
        let until = Instant::now() + ATTEMPT_TIMEOUT;
        let Some((_, second)) = self.context.mesh.random_node(&mut self.rng) else {
            return replica.propose(vec![command.clone()], until).await;
        };
        self.context.mesh.counters.count(Activity::SentTwice);
        let (first, second) = tokio::join!(
            replica.propose(vec![command.clone()], until),
            second.propose(vec![command.clone()], until),
        );
        let is_too_old = |response: &Vec<Applied>| {
            response[0].outcome == Outcome::Rejected(Rejection::RequestTooOld)
        };
        match (first, second) {
            (Ok(first), Ok(second)) if is_too_old(&first) => Ok(second),
            (Ok(first), Ok(second)) => {
                if first != second && !is_too_old(&second) {
                    let message = format!(
                        "{:?} got two different responses: {first:?} and {second:?}",
                        command.operation
                    );
                    self.context.recorder.history().contradictions.push(message);
                }
                Ok(first)
            }
            (Ok(applied), Err(_)) | (Err(_), Ok(applied)) => Ok(applied),
            // If either attempt may have been applied, the outcome is unknown whatever the other
            // returned.
            (Err(ProposeError::OutcomeUnknown), Err(_)) => Err(ProposeError::OutcomeUnknown),
            (Err(_), Err(second)) => Err(second),
        }
    }

    fn command(&mut self, principal: u64, operation: Operation) -> Command {
        self.request_count += 1;
        let millis =
            u128::from(START_SECONDS * 1_000 + self.context.trace.elapsed_micros() / 1_000);
        let unique = u128::from(self.number) << 32 | u128::from(self.request_count);
        let request = RequestId::Unique(millis << 80 | 0x7 << 76 | 0b10 << 62 | unique);
        let author = Some(Author { principal, role: Role::Desk });
        Command { request, author, ..Command::without_request_id(operation) }
    }

    /// Makes one attempt at a random node. Returns whether it got a response.
    async fn attempt(&mut self, number: usize, command: &Command) -> bool {
        let Some((node, replica)) = self.context.mesh.random_node(&mut self.rng) else {
            tokio::time::sleep(Duration::from_millis(200)).await;
            return false;
        };
        let response = if self.rng.random_ratio(1, 16) {
            self.send_twice(&replica, command).await
        } else {
            replica.propose(vec![command.clone()], Instant::now() + ATTEMPT_TIMEOUT).await
        };
        let result = |response: &Vec<Applied>| CallResult::classify(&response[0].outcome);
        let result = response.as_ref().map_or(CallResult::Unknown, result);
        self.context.mesh.counters.count_write(&command.operation, result);
        let desk = self.number;
        match response {
            Ok(mut applied) => {
                let mut applied = applied.remove(0);
                self.last_revision = self.last_revision.max(applied.revision);
                let revision = applied.revision.0;
                let outcome = &applied.outcome;
                let trace = &self.context.trace;
                trace.add_line(format_args!(
                    "desk {desk} {number} at {node}: {revision} {outcome:?}"
                ));
                if self.context.mutant == Some(Mutant::AnswersInvented) {
                    applied.revision = Revision(revision + 1);
                }
                self.context.recorder.record_response(number, trace.elapsed_micros(), applied);
                true
            }
            Err(error) => {
                let trace = &self.context.trace;
                trace.add_line(format_args!("desk {desk} {number} at {node}: {error}"));
                let pause = match error {
                    ProposeError::OutcomeUnknown => 10,
                    _ => self.rng.random_range(20..=200),
                };
                tokio::time::sleep(Duration::from_millis(pause)).await;
                false
            }
        }
    }
}

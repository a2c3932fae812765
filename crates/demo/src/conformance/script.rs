//! The steps of the check.

use super::link::{Link, Route};
use super::program::Program;
use super::verdict::Fault;
use super::ward::{Booking, TestWard};
use crate::bootstrap::wait_for_server;
use crate::{Connections, DemoError, Servers};
use errors::Exit;
use i18n::{Language, Localize, Message, t};
use std::time::{Duration, Instant};
use tokio::time::sleep;

/// How long the ward must stay correct after a step. Some mistakes appear only in a later report.
const STABLE_PERIOD: Duration = Duration::from_secs(2);

/// How long a broken link stays broken, so that the client notices it.
const OUTAGE: Duration = Duration::from_secs(2);

const POLL_INTERVAL: Duration = Duration::from_millis(50);

#[derive(Clone, Copy)]
enum Step {
    Start,
    Book,
    Hold,
    Confirm,
    Cancel,
    UndoCancellation,
    BookWhileCut,
    CancelWhileCut,
    LoseReport,
    KillLeader,
    RestartClient,
}

const STEPS: [(Step, Message); 11] = [
    (Step::Start, t!("conformance-step-start")),
    (Step::Book, t!("conformance-step-book")),
    (Step::Hold, t!("conformance-step-hold")),
    (Step::Confirm, t!("conformance-step-confirm")),
    (Step::Cancel, t!("conformance-step-cancel")),
    (Step::UndoCancellation, t!("conformance-step-undo-cancellation")),
    (Step::BookWhileCut, t!("conformance-step-book-while-cut")),
    (Step::CancelWhileCut, t!("conformance-step-cancel-while-cut")),
    (Step::LoseReport, t!("conformance-step-lose-report")),
    (Step::KillLeader, t!("conformance-step-kill-leader")),
    (Step::RestartClient, t!("conformance-step-restart-client")),
];

/// All that the steps act on.
pub struct Script<'a> {
    pub servers: &'a Servers,
    pub connections: Connections,
    pub ward: TestWard,
    pub link: Link,
    pub program: Program,
    /// How long the client may take to report after a step.
    pub wait: Duration,
}

impl Script<'_> {
    /// Prints each step's result. It stops at a failure, which would distort the later steps.
    pub async fn run(mut self, language: Language) -> Result<Exit, DemoError> {
        for (step, title) in STEPS {
            let title = language.localize(title);
            let cancelled = self.perform(step).await?;
            if let Some(fault) = self.await_report(cancelled.as_ref()).await? {
                println!("{}", t!(language, "conformance-failed", step = title));
                println!("{}", fault.texts().into_language(language));
                return Ok(Exit::Other);
            }
            println!("{}", t!(language, "conformance-ok", step = title));
        }

        println!("{}", t!(language, "conformance-passed"));
        Ok(Exit::Success)
    }

    /// Performs a step, and returns the booking that it cancelled, if any.
    async fn perform(&mut self, step: Step) -> Result<Option<Booking>, DemoError> {
        let mut cancelled = None;
        match step {
            Step::Start => {
                self.ward.book().await?;
                self.route_to_leader().await?;
                self.program.start()?;
            }
            Step::Book => self.ward.book().await?,
            Step::Hold => self.ward.hold().await?,
            Step::Confirm => self.ward.confirm().await?,
            Step::Cancel => cancelled = Some(self.ward.cancel().await?),
            Step::UndoCancellation => {
                self.ward.undo_cancellation().await?;
                // A booking that keeps its number needs no report. The next one does, and that
                // report shows whether the client knows of both.
                self.ward.book().await?;
            }
            Step::BookWhileCut => {
                self.link.set(Route::Cut);
                self.ward.book().await?;
                self.end_outage().await?;
            }
            Step::CancelWhileCut => {
                self.link.set(Route::Cut);
                cancelled = Some(self.ward.cancel().await?);
                self.end_outage().await?;
                // A client that sets no beds aside owes no report for a cancellation. This one
                // proves that it has reconnected, which the next step relies on.
                self.ward.book().await?;
            }
            Step::LoseReport => {
                self.link.set(Route::LoseRequests);
                self.ward.book().await?;
                self.end_outage().await?;
            }
            Step::KillLeader => {
                let leader = self.leader().await?;
                self.servers.kill(leader).await;
                self.ward.book().await?;
                self.end_outage().await?;
            }
            Step::RestartClient => {
                self.program.kill().await?;
                self.ward.book().await?;
                self.program.start()?;
            }
        }
        Ok(cancelled)
    }

    /// Watches the ward until it has been correct for a while. Returns the client's mistake if it
    /// is final, or if the time is up.
    async fn await_report(
        &mut self,
        cancelled: Option<&Booking>,
    ) -> Result<Option<Fault>, DemoError> {
        let started = Instant::now();
        let mut last_wrong = started;
        while last_wrong.elapsed() < STABLE_PERIOD {
            let fault = match self.program.exit_status()? {
                Some(status) => Some(Fault::Exited(status.to_string())),
                None => Fault::find(&self.ward.capacity().await?, &self.ward.live, cancelled),
            };
            match fault {
                Some(fault) if fault.is_final() || started.elapsed() >= self.wait => {
                    return Ok(Some(fault));
                }
                Some(_) => last_wrong = Instant::now(),
                None => {}
            }
            sleep(POLL_INTERVAL).await;
        }
        Ok(None)
    }

    async fn end_outage(&self) -> Result<(), DemoError> {
        sleep(OUTAGE).await;
        self.route_to_leader().await
    }

    /// Connects the client to the leader, so that killing the leader ends its stream.
    async fn route_to_leader(&self) -> Result<(), DemoError> {
        let leader = self.leader().await?;
        let nodes = self.servers.states().into_iter().zip(self.servers.addresses());
        if let Some((_, address)) = nodes.into_iter().find(|((node, _), _)| *node == leader) {
            self.link.set(Route::To(address));
        }
        Ok(())
    }

    /// Returns the ID of the leader, as the first running node knows it.
    async fn leader(&self) -> Result<u64, DemoError> {
        let running = self.servers.states().iter().position(|(_, state)| state.pid.is_some());
        let status = wait_for_server(&self.connections.channel(running.unwrap_or(0)), true).await?;
        Ok(status.leader_id.expect("the status was awaited until it had a leader"))
    }
}

//! Keeps the cluster in step with the agent's state.
//!
//! Nothing here replays the hospital's messages. Each round compares the state with the facility's
//! live commitments and sends the difference, so after an outage the cluster never sees a count
//! that is no longer true.

mod appointments;
mod beds;
mod mirror;
mod notices;
mod presence;
mod restore;
mod review;
mod slots;
mod stream;

use crate::check::compare;
use crate::context::{Context, Interruption};
use crate::error::AgentError;
use crate::limits::{LOST_BOOKING_INTERVAL, RECONNECT_PAUSE, SYNC_INTERVAL};
use crate::store::lock;
use api::v1::ErrorReason;
use client::Session;
use mirror::Mirror;
use std::sync::{Arc, Mutex};
use stream::Stream;
use tokio::time::Instant;

/// One connection to the cluster.
struct Link<'a> {
    context: &'a Context,
    session: Session,
    mirror: Mutex<Mirror>,
}

/// Waits for the cluster, and fails if the site file does not describe the facility.
pub async fn verify_site(context: &Context) -> Result<(), AgentError> {
    let mut last_error = None;
    loop {
        let error = match (context.connect)() {
            Ok(session) => match compare(&context.site, &session).await {
                Ok(checks) => {
                    let Some(fatal) = checks.into_iter().find(|check| check.is_fatal) else {
                        return Ok(());
                    };
                    let problem = fatal.problem.unwrap_or_default();
                    return Err(AgentError::WrongSite { service: fatal.service, problem });
                }
                Err(error) if error.reason() == Some(ErrorReason::UnknownFacility) => {
                    return Err(error.into());
                }
                Err(error) => error.into(),
            },
            Err(error) => Interruption(error),
        };
        error.log_once(&mut last_error, "no connection to the cluster");
        tokio::time::sleep(RECONNECT_PAUSE).await;
    }
}

pub async fn run(context: Arc<Context>) {
    let mut last_error = None;
    for attempt in (0..=u8::MAX).cycle() {
        if let Err(error) = connect_and_sync(&context, attempt, &mut last_error).await {
            context.metrics.connected.set(0);
            error.log_once(&mut last_error, "no connection to the cluster");
            tokio::time::sleep(RECONNECT_PAUSE).await;
        }
    }
}

/// Works until the connection fails, or until the commitments have to be read again.
async fn connect_and_sync(
    context: &Context,
    attempt: u8,
    last_error: &mut Option<Interruption>,
) -> Result<(), Interruption> {
    let session = (context.connect)().map_err(Interruption)?;
    // A node that has lost its quorum still opens streams, so start at another one each time.
    (0..attempt).for_each(|_| session.rotate_server());
    let (stream, mirror) = Stream::open(&session, &context.site).await?;
    // Wait for any record of the previous connection that is still being written.
    context.store.commit(Vec::new()).await?;
    if context.metrics.connected.set(1) == 0 {
        tracing::info!(server = session.server_url(), "connected to the cluster");
        // A later change of the catalogue must not stop the other wards' reports.
        let checks = compare(&context.site, &session).await.unwrap_or_default();
        let problems = checks.iter().filter(|check| check.problem.is_some()).count();
        context.metrics.site_problems.set(problems as i64);
        for check in checks {
            if let Some(problem) = check.problem {
                tracing::error!(service = check.service, error = problem.en, "invalid site file");
            }
        }
    }
    *last_error = None;
    let link = Link { context, session, mirror: Mutex::new(mirror) };
    link.recover_from_restore().await?;
    tokio::select! {
        biased;
        Err(error) = link.read_missed_blocks() => Err(error),
        ended = link.sync_beds(stream) => ended,
        ended = link.sync_appointments() => ended,
        never = link.report_presence() => match never {},
    }
}

impl Link<'_> {
    /// Takes slots for the hospital's appointments, and queues notices of cupo's bookings. One task
    /// does both, so that the hospital is never notified of a booking that it made itself.
    async fn sync_appointments(&self) -> Result<(), Interruption> {
        let known: Vec<_> = {
            let state = self.context.store.state();
            // Include unfinished claims: their bookings may have ended during the outage too.
            let from_cupo = state.appointments.values().filter(|known| known.origin.is_some());
            let claimed = from_cupo.filter_map(|known| known.claim.booking);
            state.outbox.known.keys().copied().chain(claimed).collect()
        };
        lock(&self.mirror).touched.extend(known);
        let services = self.context.site.clinics.iter().map(|clinic| clinic.service.clone());
        lock(&self.mirror).changed_services.extend(services);
        let mut reported = Instant::now();
        loop {
            if reported.elapsed() >= LOST_BOOKING_INTERVAL {
                self.report_lost_bookings().await?;
                reported = Instant::now();
            }
            self.settle_appointments().await?;
            self.queue_notices().await?;
            tokio::time::sleep(SYNC_INTERVAL).await;
        }
    }
}

//! Delivers the queued notices of cupo's bookings to the hospital's system, in order and at least
//! once. A booking that the hospital does not accept is disputed, so that staff follow it up.

use crate::context::{Context, Interruption, LINEARIZABLE, answer};
use crate::event::now;
use crate::hl7::mllp::Connection;
use crate::hl7::{self, Answer, Outcome};
use crate::limits::{PEER_TIMEOUT, RECONNECT_PAUSE, REFUSALS_MAX, SYNC_INTERVAL};
use crate::site::Outbound;
use crate::state::{Change, Notice, Record};
use api::v1::details_service_client::DetailsServiceClient;
use api::v1::{GetPatientsRequest, PersonDetails};
use client::{Session, call};
use i18n::t;
use std::io;
use std::sync::Arc;
use tokio::time::{sleep, timeout};

/// The message for the first notice of the queue.
struct Prepared {
    message: Vec<u8>,
    /// How often the hospital has refused it.
    refusals: u32,
}

pub async fn run(outbound: Outbound, context: Arc<Context>) {
    let mut last_error = None;
    // Reading a patient's details is audited, so they are kept until their message is delivered.
    let mut prepared = None;
    loop {
        if !context.store.state().outbox.queue.is_empty() {
            match deliver_queue(&outbound, &context, &mut prepared).await {
                Ok(()) => last_error = None,
                Err(error) => {
                    error.log_once(&mut last_error, "cannot send bookings to the hospital");
                    sleep(RECONNECT_PAUSE).await;
                }
            }
        }
        sleep(SYNC_INTERVAL).await;
    }
}

async fn deliver_queue(
    outbound: &Outbound,
    context: &Context,
    prepared: &mut Option<Prepared>,
) -> Result<(), Interruption> {
    let session = (context.connect)().map_err(Interruption)?;
    let mut previous = None;
    loop {
        let Some(notice) = context.store.state().outbox.queue.front().cloned() else {
            return Ok(());
        };
        let prepared_notice = match prepared {
            Some(prepared) => prepared,
            None => {
                let patient = fetch_patient(&session, &notice).await?;
                let sites = (&context.site, outbound);
                let state = context.store.state();
                let own = notice
                    .entry
                    .appointment
                    .as_ref()
                    .and_then(|key| state.appointments.get(key)?.details.as_deref());
                let message = hl7::write_notice(&notice, patient.as_ref(), own, sites, now());
                prepared.insert(Prepared { message, refusals: 0 })
            }
        };
        let is_reused = previous.is_some();
        let mut connection = match previous {
            Some(connection) => connection,
            None => {
                let connecting = timeout(PEER_TIMEOUT, Connection::connect(&outbound.address));
                connecting.await.map_err(io::Error::from)??
            }
        };
        let id = hl7::control_id(&notice);
        let answer = match exchange(&mut connection, &prepared_notice.message, &id).await {
            // Some receivers close the connection after each message.
            Err(_) | Ok(None) if is_reused => return Ok(()),
            answer => answer?,
        };
        let outcome = answer.as_ref().map(|answer| answer.outcome);
        if outcome == Some(Outcome::Refused) && prepared_notice.refusals + 1 < REFUSALS_MAX {
            prepared_notice.refusals += 1;
            sleep(RECONNECT_PAUSE * prepared_notice.refusals.pow(2)).await;
            return Ok(());
        }
        let is_accepted = outcome == Some(Outcome::Accepted);
        if !is_accepted {
            report_rejection(context, &session, &notice, answer.as_ref()).await?;
        }
        context.metrics.notices.count(if is_accepted { "accepted" } else { "rejected" });
        context.store.commit(vec![Record::Delivered { sequence: notice.sequence }]).await?;
        *prepared = None;
        // A second answer without a control ID would pass for that of the next message.
        previous = answer.is_some_and(|answer| answer.has_control_id).then_some(connection);
    }
}

async fn report_rejection(
    context: &Context,
    session: &Session,
    notice: &Notice,
    answer: Option<&Answer>,
) -> Result<(), Interruption> {
    let control_id = hl7::control_id(notice);
    let summary = answer.map(|answer| answer.summary.as_str());
    tracing::error!(control_id, answer = summary, "the hospital rejected a booking's message");
    let reason = match (notice.change, summary) {
        // The booking has ended, so no patient will come for it.
        (Change::Cancelled, _) => return Ok(()),
        (_, Some(summary)) => t!(context.language, "agent-rejected-reason", summary),
        (_, None) => t!(context.language, "agent-unconfirmed-reason").to_owned(),
    };
    context.dispute(session, notice.booking, reason).await
}

/// Sends a message once. Returns `None` if the hospital responds, but not with its acknowledgement.
async fn exchange(
    connection: &mut Connection,
    message: &[u8],
    id: &str,
) -> io::Result<Option<Answer>> {
    let mut has_responded = false;
    let exchange = async {
        connection.send(message).await?;
        loop {
            match hl7::read_answer(&connection.receive().await?.bytes, id) {
                Some(answer) => return Ok(Some(answer)),
                None => has_responded = true,
            }
        }
    };
    match timeout(PEER_TIMEOUT, exchange).await.unwrap_or_else(|elapsed| Err(elapsed.into())) {
        Err(_) if has_responded => Ok(None),
        result => result,
    }
}

/// Returns the patient of a new or moved booking, if the facility may see them.
async fn fetch_patient(
    session: &Session,
    notice: &Notice,
) -> Result<Option<PersonDetails>, Interruption> {
    if notice.change == Change::Cancelled {
        return Ok(None);
    }
    let name = format!("bookings/{}", notice.booking);
    let names = vec![name.clone()];
    let author = session.author();
    let request = GetPatientsRequest { names, author, consistency: LINEARIZABLE };
    let response = answer(session.read(call!(DetailsServiceClient::get_patients, request)).await)?;
    Ok(response.ok().and_then(|mut response| response.patients.remove(&name)?.details))
}

//! One round: read the journal, plan the messages that are due, and deliver them.
//!
//! The outbox records a message on disk before it is sent and again after. After a crash or a
//! timeout it therefore knows which messages the patient may have received.

use crate::Error;
use crate::limits::{DEFERRALS_IN_A_ROW_MAX, REMINDERS_UNSAVED_MAX};
use crate::outbox::{DuePatient, Outbox};
use crate::payload::Reminder;
use crate::prepare::{Message, Options};
use crate::visit::{FetchedBooking, visit_facility};
use api::Order as _;
use api::names::last_segment;
use errors::LocalError;
use i18n::{Texts, t};
use ledger::model::{Clues, Moment};
use notifications::channels::DeliveryError;
use notifications::timing::parse_zone_or_default;

use api::v1::{ErrorReason, Facility, GetBookingResponse, TailEventsResponse};

/// The outside services that a round of reminders uses: the clock, the cluster and the delivery
/// channel.
#[allow(async_fn_in_trait, reason = "a round runs on one thread, so no future must be `Send`")]
pub trait RoundIo {
    /// The current time.
    fn now(&self) -> Moment;

    /// Reads the journal of `facility` (empty for all facilities) from revision `first` to the end,
    /// and passes each batch of events to `apply`.
    async fn read_journal(
        &self,
        facility: String,
        first: u64,
        apply: impl FnMut(&TailEventsResponse) -> Result<(), LocalError>,
    ) -> Result<(), Error>;

    /// The current state of a booking, live or ended.
    async fn fetch_booking(&self, id: u64) -> Result<GetBookingResponse, Error>;

    /// A facility's record.
    async fn fetch_facility(&self, clues: Clues) -> Result<Facility, Error>;

    /// Delivers a message. The inner error is a failed delivery; the outer error is fatal and ends
    /// the round.
    fn send(&self, reminder: &Reminder) -> Result<Result<(), DeliveryError>, LocalError>;

    /// Shows a warning to the operator.
    fn warn(&self, warning: Texts<String>);
}

/// The counters of one round.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct DeliveryCounts {
    /// Messages that were delivered.
    pub sent: usize,
    /// Messages that failed or have to wait.
    pub unsent: usize,
}

struct Round<'a, E> {
    environment: &'a E,
    options: Options<'a>,
    outbox: &'a mut Outbox,
    counts: DeliveryCounts,
    /// The number of messages deferred for the first time since the last successful delivery.
    deferrals: usize,
    /// Whether the channel has failed, so that nothing more is sent.
    stopped: bool,
}

/// Runs one round. The caller saves the outbox afterwards, also after an error.
pub async fn run(
    environment: &impl RoundIo,
    options: Options<'_>,
    outbox: &mut Outbox,
) -> Result<DeliveryCounts, Error> {
    catch_up(environment, outbox).await?;
    let now = environment.now();
    outbox.remove_past(now);
    let due = outbox.due_patients(options.hours_before, options.quiet, now);
    let paused = outbox.stored.backoff.next_attempt_at(now);
    if let Some(until) = paused
        && !due.is_empty()
    {
        let until = calendar::rfc3339::format(until);
        environment.warn(t!("cli-delivery-paused-until", until));
    }
    let counts = DeliveryCounts::default();
    let stopped = paused.is_some();
    let mut round = Round { environment, options, outbox, counts, deferrals: 0, stopped };
    let mut batch = Vec::new();
    let mut size = 0;
    for patient in due {
        if round.stopped || patient.is_backing_off {
            round.counts.unsent += patient.groups.len();
            continue;
        }
        let messages = round.plan(patient).await?;
        size += messages.len();
        batch.push(messages);
        // If the channel failed last time, test it with the first patient's messages before
        // fetching more bookings.
        let is_probe = size > 0 && round.outbox.stored.backoff.failures > 0;
        if is_probe || size >= REMINDERS_UNSAVED_MAX {
            round.deliver(std::mem::take(&mut batch))?;
            size = 0;
        }
    }
    if size > 0 {
        round.deliver(batch)?;
    }
    Ok(round.counts)
}

async fn catch_up(environment: &impl RoundIo, outbox: &mut Outbox) -> Result<(), Error> {
    let facility = outbox.stored.facility.clone();
    let next = outbox.stored.next;
    if outbox.stored.lacks_patients {
        let identify = |batch: &_| {
            outbox.backfill_patient_hashes(batch);
            Ok(())
        };
        environment.read_journal(facility.clone(), 0, identify).await?;
        outbox.stored.lacks_patients = false;
    }
    let apply = |batch: &_| outbox.apply(batch, environment.now());
    match environment.read_journal(facility.clone(), next, apply).await {
        // The revision `next` is no longer in the journal, for example after a restore from a
        // backup.
        Err(Error::Client(error)) if error.reason() == Some(ErrorReason::RevisionCompacted) => {
            // The events between `next` and the journal's new start are lost, so mark every booking
            // to be fetched again.
            outbox.stored.appointments.values_mut().for_each(|entry| entry.mark_changed(next));
            environment
                .read_journal(facility, 0, |batch| outbox.apply(batch, environment.now()))
                .await?;
        }
        result => result?,
    }
    outbox.stored.rebuilding = false;
    Ok(())
}

impl<E: RoundIo> Round<'_, E> {
    /// Plans a patient's messages. Cancellations come first, so that the last message states what
    /// is still booked.
    async fn plan(&mut self, patient: DuePatient) -> Result<Vec<Message>, Error> {
        let mut messages = Vec::new();
        for group in patient.groups {
            let mut readings = Vec::new();
            for id in group {
                match self.read_booking(id).await? {
                    Some(reading) => readings.push(reading),
                    None => drop(self.outbox.remove(id)),
                }
            }
            messages.extend(self.outbox.plan(readings, self.options, self.environment.now()));
        }
        messages.order_by_key(|message| !message.facts.state.is_ended());
        Ok(messages)
    }

    /// Reads a booking; `None` if the cluster has no record of it.
    async fn read_booking(&self, id: u64) -> Result<Option<FetchedBooking>, Error> {
        let response = self.environment.fetch_booking(id).await?;
        let stored = self.outbox.stored.appointments.get(&id);
        let facility = stored.and_then(|stored| visit_facility(&response, stored));
        let Some(Ok(clues)) = facility.map(|name| Clues::parse(last_segment(&name))) else {
            return Ok(None);
        };
        Ok(Some(FetchedBooking {
            id,
            booking: response.commitment.unwrap_or_default(),
            teleconsultation: response.teleconsultation.unwrap_or_default(),
            facility: self.environment.fetch_facility(clues).await?,
            revision: response.revision,
        }))
    }

    /// Sends each patient's messages in order, and stops at a patient's first failure.
    fn deliver(&mut self, batch: Vec<Vec<Message>>) -> Result<(), LocalError> {
        let mut previous = batch
            .iter()
            .flatten()
            .map(|message| self.outbox.begin_send(message))
            .collect::<Vec<_>>()
            .into_iter();
        self.outbox.save()?;
        for messages in batch {
            let now = self.environment.now();
            let is_quiet = messages
                .iter()
                .any(|item| self.options.quiet.covers(parse_zone_or_default(&item.zone), now));
            let mut waits = is_quiet;
            for (message, previous) in messages.iter().zip(&mut previous) {
                if waits || self.stopped {
                    self.outbox.abandon_send(message, previous);
                    self.counts.unsent += usize::from(!is_quiet);
                    continue;
                }
                match self.environment.send(&message.reminder)? {
                    Ok(()) => {
                        self.outbox.record_delivered(message);
                        self.outbox.stored.backoff = Default::default();
                        self.counts.sent += 1;
                        self.deferrals = 0;
                    }
                    Err(DeliveryError::Rejected { detail }) => {
                        self.report_failure(message, &detail, false);
                        self.outbox.abandon_send(message, previous);
                        self.outbox.record_rejected(message);
                    }
                    Err(failure) => {
                        self.report_failure(message, failure.detail(), true);
                        self.back_off(message, &failure);
                        waits = true;
                    }
                }
            }
        }
        Ok(())
    }

    fn back_off(&mut self, message: &Message, failure: &DeliveryError) {
        let now = self.environment.now();
        if let DeliveryError::Unavailable { misconfigured, retry_after, .. } = *failure {
            self.outbox.stored.backoff.record_failure(now, misconfigured, retry_after);
            // Count a failure against this message, in case it was the cause, so that a different
            // message is tried first next time.
            self.outbox.update(&message.ids, |entry| entry.backoff.failures += 1);
            self.stopped = true;
            return;
        }
        let misconfigured = matches!(failure, DeliveryError::Deferred { misconfigured: true, .. });
        let mut is_new = false;
        self.outbox.update(&message.ids, |entry| {
            is_new |= entry.backoff.failures == 0;
            entry.backoff.record_failure(now, misconfigured, None);
        });
        self.deferrals += usize::from(is_new);
        if self.deferrals >= DEFERRALS_IN_A_ROW_MAX {
            self.outbox.stored.backoff.record_failure(now, false, None);
            self.stopped = true;
        }
    }

    fn report_failure(&mut self, message: &Message, detail: &str, is_retried: bool) {
        let Reminder { id, person, .. } = &message.reminder;
        // Mask the person's ID, because a mail server's reply often repeats the recipient address.
        let detail = detail.replace(person, "{person}");
        let texts = if is_retried {
            t!("cli-reminder-will-be-retried")
        } else {
            t!("cli-reminder-dropped")
        };
        self.environment.warn(t!("cli-reminder-not-delivered", id, detail, outcome = texts));
        self.counts.unsent += 1;
    }
}

//! `cupo remind`: runs reminder rounds against a cluster and a delivery channel.

pub(crate) mod destination;

use super::booking::history;
use super::{CommandError, Context, GlobalOptions};
use api::names::Name;
use api::v1::audit_service_client::AuditServiceClient;
use api::v1::booking_service_client::BookingServiceClient;
use api::v1::{
    Facility, GetBookingRequest, GetBookingResponse, TailEventsRequest, TailEventsResponse,
};
use calendar::QuietHours;
use clap::Args;
use client::{ClientError, LATEST};
use configuration::limits::{QUIET_HOURS_DEFAULT, REMINDER_HOURS_DEFAULT, REMINDER_HOURS_MAX};
use destination::Destination;
use errors::{Exit, Explain, LocalError};
use i18n::{Texts, localize, process, t};
use input::values;
use ledger::model::{Clues, Moment};
use notifications::channels::DeliveryError;
use output::{Cell, print_stderr, sheet, tables};
use reminders::channel::Channel;
use reminders::outbox::Outbox;
use reminders::payload::Reminder;
use reminders::prepare::Options;
use reminders::round::{DeliveryCounts, RoundIo};
use std::path::PathBuf;
use std::time::Duration;

/// Arguments of `cupo remind`.
#[derive(Clone, Debug, Args)]
pub struct Remind {
    #[arg(long, value_name = "FILE", help = localize(t!("help-remind-outbox")))]
    outbox: PathBuf,
    #[command(flatten)]
    destination: Destination,
    #[arg(long, value_parser = values::parse_clues, value_name = "CLUES",
        help = localize(t!("help-only-this-facility")))]
    facility: Option<Clues>,
    #[arg(long, value_name = "48,3", value_delimiter = ',',
        default_values_t = REMINDER_HOURS_DEFAULT, hide_default_value = true,
        value_parser = clap::value_parser!(u16).range(1..=i64::from(REMINDER_HOURS_MAX)),
        help = localize(t!("help-remind-before")))]
    before: Vec<u16>,
    #[arg(long, value_name = "21:00-8:00|none", default_value = QUIET_HOURS_DEFAULT,
        hide_default_value = true, value_parser = values::parse_quiet_hours,
        help = localize(t!("help-remind-quiet")))]
    quiet: QuietHours,
    #[arg(long, value_name = "PESOS", value_parser = clap::value_parser!(u32).range(1..=99_999),
        help = localize(t!("help-remind-cost")))]
    cost: Option<u32>,
    #[arg(long, value_parser = values::parse_duration, value_name = "60s",
        help = localize(t!("help-remind-every")))]
    every: Option<Duration>,
}

sheet! {
    /// A table row that summarises one round of sending reminders.
    ROUND round_row(sent: usize, unsent: usize, outbox: &Outbox) {
        "sent" t!("column-round-sent") => Cell::Count(sent as u64);
        "unsent" t!("column-round-unsent") => Cell::Count(unsent as u64);
        "appointments" t!("column-round-appointments") =>
            Cell::Count(outbox.upcoming_count() as u64);
    }
}

/// Sends the reminders that are due, once or periodically. A single run exits with 1 if any was not
/// delivered.
///
/// # Errors
/// When running periodically, fails only on errors that are not retryable.
pub fn run(common: &GlobalOptions, args: &Remind) -> Result<Exit, CommandError> {
    let mut settings = args.destination.settings_hash();
    let mut channel = args.destination.channel(&args.outbox)?;
    let mut outbox = Outbox::open(&args.outbox, args.facility)?;
    loop {
        // Rebuild the channel when the secret file changes, so that no restart is needed. Keep the
        // old channel while the new file is invalid, as it may be half written.
        let current = args.destination.settings_hash();
        if current != settings
            && let Ok(renewed) = args.destination.channel(&args.outbox)
        {
            channel = renewed;
            settings = current;
        }
        outbox.set_channel_hash(settings);
        // Use a new session for each round, because the credentials may have been renewed.
        let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build()?;
        let result = runtime.block_on(run_round(common, args, &channel, &mut outbox));
        drop(runtime);
        outbox.save()?;
        let Some(interval) = args.every else { return result };
        match result {
            Ok(_) => {}
            Err(CommandError::Client(error)) if is_retryable(&error) => {
                print_stderr(&error.explain().description.into_language(process::current()));
            }
            Err(failure) => return Err(failure),
        }
        std::thread::sleep(interval);
    }
}

fn is_retryable(error: &ClientError) -> bool {
    error.is_transient()
        || matches!(error.explain().exit, Exit::NoQuorum | Exit::RateLimited | Exit::Other)
}

async fn run_round(
    common: &GlobalOptions,
    args: &Remind,
    channel: &Channel,
    outbox: &mut Outbox,
) -> Result<Exit, CommandError> {
    let context = &Context::new(common)?;
    let options =
        Options { hours_before: &args.before, quiet: args.quiet, no_show_cost: args.cost };
    let DeliveryCounts { sent, unsent } =
        reminders::round::run(&RealRoundIo { context, channel }, options, outbox).await?;
    if args.every.is_none() || sent + unsent > 0 {
        context.print_record(&ROUND, &round_row(sent, unsent, outbox))?;
    }
    Ok(if unsent == 0 { Exit::Success } else { Exit::Other })
}

/// The system clock, the real cluster and the configured channel.
struct RealRoundIo<'a> {
    context: &'a Context,
    channel: &'a Channel,
}

impl RoundIo for RealRoundIo<'_> {
    fn now(&self) -> Moment {
        tables::now()
    }

    async fn read_journal(
        &self,
        facility: String,
        first: u64,
        mut apply: impl FnMut(&TailEventsResponse) -> Result<(), LocalError>,
    ) -> Result<(), reminders::Error> {
        let session = &self.context.session;
        let asked_by = session.author();
        let request = TailEventsRequest { first, facility, asked_by, ..Default::default() };
        let open = client::stream!(AuditServiceClient::tail_events, request);
        let mut stream = session.open_stream(open).await?;
        while let Some(part) =
            stream.message().await.map_err(|status| session.stream_error(status))?
        {
            apply(&part)?;
        }
        Ok(())
    }

    async fn fetch_booking(&self, id: u64) -> Result<GetBookingResponse, reminders::Error> {
        let request =
            GetBookingRequest { name: Name::Booking(id).to_string(), consistency: LATEST };
        match request!(self.context, read, BookingServiceClient::get_booking, request) {
            Err(error) if error.explain().exit == Exit::NotFound => {
                let commitment = Some(history::fetch_evicted_booking(self.context, id).await?);
                Ok(GetBookingResponse { commitment, ..Default::default() })
            }
            response => Ok(response?),
        }
    }

    async fn fetch_facility(&self, clues: Clues) -> Result<Facility, reminders::Error> {
        Ok(self.context.get_facility(clues).await?)
    }

    fn send(&self, reminder: &Reminder) -> Result<Result<(), DeliveryError>, LocalError> {
        self.channel.send(reminder)
    }

    fn warn(&self, warning: Texts<String>) {
        self.context.print_notice(warning);
    }
}

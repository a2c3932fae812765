//! `cupo booking messages`, `pending` and `cancel-pending`.

use crate::commands::options::fields::person_bytes;
use crate::commands::{CommandError, Context};
use api::names::Name;
use api::v1;
use api::v1::clinic_service_client::ClinicServiceClient as Clinics;
use clap::Subcommand;
use client::LATEST;
use errors::Exit;
use i18n::{localize, t};
use input::values;
use ledger::model::Clues;
use output::tables::schedules;
use uuid::Uuid;

/// Subcommands with which a facility manages its own appointments.
#[derive(Debug, Subcommand)]
pub enum ClinicCommand {
    #[command(about = localize(t!("clinic-help-messages")))]
    Messages {
        #[arg(value_parser = values::parse_clues, value_name = "CLUES",
            help = localize(t!("help-facility-any-clues")))]
        clues: Clues,
        #[arg(value_parser = values::parse_commitment_id, value_name = "BOOKING",
            required_unless_present = "import",
            help = localize(t!("clinic-help-messages-bookings")))]
        bookings: Vec<u64>,
        #[arg(long, value_name = "N", help = localize(t!("clinic-help-messages-import")))]
        import: Option<u32>,
        #[arg(long, help = localize(t!("clinic-help-messages-off")))]
        off: bool,
    },
    #[command(about = localize(t!("clinic-help-pending")))]
    Pending {
        #[arg(value_parser = values::parse_clues, value_name = "CLUES",
            help = localize(t!("help-facility-any-clues")))]
        clues: Clues,
        #[arg(long, value_parser = values::parse_person_id, value_name = "UUID",
            help = localize(t!("help-patient-number")))]
        person: Option<Uuid>,
        #[arg(long, help = localize(t!("clinic-help-pending-unbooked")))]
        unbooked: bool,
    },
    #[command(about = localize(t!("clinic-help-cancel-pending")))]
    CancelPending {
        #[arg(value_parser = values::parse_commitment_id, value_name = "SERIES",
            help = localize(t!("clinic-help-series")))]
        series: u64,
    },
}

/// Runs one of these subcommands.
///
/// # Errors
/// Fails if the call fails or is rejected.
pub async fn run(context: &Context, command: ClinicCommand) -> Result<Exit, CommandError> {
    let (author, request_id) = context.author_and_request_id();
    match command {
        ClinicCommand::Messages { clues, bookings, import, off } => {
            let request = v1::SetVisitMessagesRequest {
                parent: Name::Facility(clues.as_str()).to_string(),
                bookings: bookings.into_iter().map(|id| Name::Booking(id).to_string()).collect(),
                import_number: import.unwrap_or(0),
                enabled: Some(!off),
                policy_version: None,
                author,
                request_id,
            };
            let response = request!(context, send, Clinics::set_visit_messages, request)?;
            context.print_changed(&request.parent, response.revision)
        }
        ClinicCommand::Pending { clues, person, unbooked } => {
            let mut request = v1::ListPendingSeriesRequest {
                parent: Name::Facility(clues.as_str()).to_string(),
                person: person_bytes(person),
                unbooked_only: unbooked,
                consistency: LATEST,
                ..Default::default()
            };
            let mut rows = Vec::new();
            loop {
                let page = request!(context, read, Clinics::list_pending_series, request)?;
                for series in &page.series {
                    rows.extend(
                        series.visits.iter().map(|it| schedules::pending_visit(series, it)),
                    );
                }
                request.page_token = page.next_page_token;
                if request.page_token.is_empty() {
                    return context.print_page(
                        &schedules::PENDING_VISIT,
                        rows.into_iter(),
                        String::new(),
                    );
                }
            }
        }
        ClinicCommand::CancelPending { series } => {
            let series = Name::Booking(series).to_string();
            let request =
                v1::CancelPendingVisitsRequest { series, author, request_id, ..Default::default() };
            let response = request!(context, send, Clinics::cancel_pending_visits, request)?;
            context.print_changed(&request.series, response.revision)
        }
    }
}

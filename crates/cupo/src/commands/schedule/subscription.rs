//! `cupo calendar`: URLs for subscribing to appointments from a calendar app.

use crate::commands::options::fields::person_bytes;
use crate::commands::{CommandError, Context};
use api::v1::access_service_client::AccessServiceClient;
use api::v1::{EndCalendarRequest, ShareCalendarRequest, ShareCalendarResponse};
use clap::{Args, Subcommand};
use errors::Exit;
use i18n::{localize, t};
use input::values;
use output::{Cell, sheet};
use uuid::Uuid;

/// Subcommands for calendar subscription URLs.
#[derive(Debug, Subcommand)]
pub enum SubscriptionCommand {
    #[command(about = localize(t!("help-subscription-calendar-share")))]
    Share(CalendarOwner),
    #[command(about = localize(t!("help-subscription-calendar-end")))]
    End(CalendarOwner),
}

/// The service or person whose calendar it is.
#[derive(Debug, Args)]
pub struct CalendarOwner {
    #[arg(value_name = "SERVICE", conflicts_with = "person",
        help = localize(t!("help-subscription-owner-service")))]
    service: Option<String>,
    #[arg(long, value_parser = values::parse_person_id, value_name = "UUID",
        help = localize(t!("help-patient-number")))]
    person: Option<Uuid>,
}

sheet! {
    /// The path of a shared calendar.
    SHARED shared(response: &ShareCalendarResponse) {
        "path" t!("column-shared-path") => Cell::text(&response.path);
        "revision" t!("column-shared-revision") => Cell::Number(response.revision);
    }
}

/// Creates or revokes a calendar URL.
///
/// # Errors
/// Fails if the call fails or is rejected.
pub async fn run(context: &Context, command: &SubscriptionCommand) -> Result<Exit, CommandError> {
    let (SubscriptionCommand::Share(owner) | SubscriptionCommand::End(owner)) = command;
    let service = owner.service.clone().unwrap_or_default();
    let person = person_bytes(owner.person);
    let (author, request_id) = context.author_and_request_id();
    let policy_version = None;
    if let SubscriptionCommand::End(_) = command {
        let request = EndCalendarRequest { service, person, policy_version, author, request_id };
        let response = request!(context, send, AccessServiceClient::end_calendar, request)?;
        return context.print_changed(&request.service, response.revision);
    }
    let request = ShareCalendarRequest { service, person, policy_version, author, request_id };
    let response = request!(context, send, AccessServiceClient::share_calendar, request)?;
    context.print_record(&SHARED, &shared(&response))?;
    Ok(Exit::Success)
}

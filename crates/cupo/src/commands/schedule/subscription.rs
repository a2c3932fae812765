//! `cupo calendar`: URLs for subscribing to appointments from a calendar app.

use crate::commands::booking::keep::bytes;
use crate::commands::{Context, Failure};
use clap::{Args, Subcommand};
use errors::Exit;
use i18n::say;
use i18n::t;
use input::values;
use output::Cell;
use output::sheet;
use uuid::Uuid;
use wire::v1::access_service_client::AccessServiceClient;
use wire::v1::{EndCalendarRequest, ShareCalendarRequest, ShareCalendarResponse};

/// Subcommands for calendar subscription URLs.
#[derive(Debug, Subcommand)]
pub enum Calendar {
    #[command(about = say(t!("help-subscription-calendar-share")))]
    Share(Owner),
    #[command(about = say(t!("help-subscription-calendar-end")))]
    End(Owner),
}

/// The service or person whose calendar it is.
#[derive(Debug, Args)]
pub struct Owner {
    #[arg(value_name = "SERVICE", conflicts_with = "person",
        help = say(t!("help-subscription-owner-service")))]
    service: Option<String>,
    #[arg(long, value_parser = values::person, value_name = "UUID",
        help = say(t!("help-whom-number-uuid")))]
    person: Option<Uuid>,
}

sheet! {
    /// The path of a shared calendar.
    SHARED shared(answer: &ShareCalendarResponse) {
        "path" t!("column-shared-path") => Cell::text(&answer.path);
        "revision" t!("column-shared-revision") => Cell::Number(answer.revision);
    }
}

/// Creates or revokes a calendar URL.
///
/// # Errors
/// Fails if the call fails or is rejected.
pub async fn run(context: &Context, about: &Calendar) -> Result<Exit, Failure> {
    let (Calendar::Share(of) | Calendar::End(of)) = about;
    let (service, person) = (of.service.clone().unwrap_or_default(), bytes(of.person));
    let ((author, request_id), policy_version) = (context.said(), None);
    if let Calendar::End(_) = about {
        let request = EndCalendarRequest { service, person, policy_version, author, request_id };
        let answer = asked!(context, ask, AccessServiceClient::end_calendar, request)?;
        return context.changed(&request.service, answer.revision);
    }
    let request = ShareCalendarRequest { service, person, policy_version, author, request_id };
    let answer = asked!(context, ask, AccessServiceClient::share_calendar, request)?;
    context.thing(&SHARED, &shared(&answer))?;
    Ok(Exit::Done)
}

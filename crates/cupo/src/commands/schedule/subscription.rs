//! `cupo calendar`: addresses at which telephones subscribe to appointments.

use crate::commands::booking::keep::bytes;
use crate::commands::{Context, Failure};
use crate::messages::Help;
use clap::{Args, Subcommand};
use terminal::output::Cell;
use terminal::{Exit, say, sheet};
use uuid::Uuid;
use wire::v1::access_service_client::AccessServiceClient;
use wire::v1::{EndCalendarRequest, ShareCalendarRequest, ShareCalendarResponse};
use written::values;

/// The address of a calendar.
#[derive(Debug, Subcommand)]
pub enum Calendar {
    #[command(about = say([
        "Crea la dirección secreta de un calendario; la anterior deja de servir",
        "Make the secret address of a calendar; the former one stops working",
    ]))]
    Share(Owner),
    #[command(about = say(["Desactiva su dirección", "End its address"]))]
    End(Owner),
}

/// Whose calendar.
#[derive(Debug, Args)]
pub struct Owner {
    #[arg(value_name = "SERVICE", conflicts_with = "person", help = say([
        "El servicio: facilities/CLUES/services/CLAVE [si falta: el calendario de una persona]",
        "The service: facilities/CLUES/services/CODE [default: a person's calendar]",
    ]))]
    service: Option<String>,
    #[arg(long, value_parser = values::person, value_name = "UUID", help = say(Help::Person))]
    person: Option<Uuid>,
}

sheet! {
    /// Where a calendar is.
    SHARED shared(answer: &ShareCalendarResponse) {
        "path" "ruta en el servidor" | "path on the server" => Cell::text(&answer.path);
        "revision" "revisión" | "revision" => Cell::Number(answer.revision);
    }
}

/// Makes an address, or ends it.
///
/// # Errors
/// Why it was not done.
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

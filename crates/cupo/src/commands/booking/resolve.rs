//! `cupo booking resolve`: the final outcome of a request that got no response.

use crate::commands::{CommandError, Context};
use api::names::Name;
use api::v1::booking_service_client::BookingServiceClient;
use api::v1::{ErrorReason, ResolveRequestRequest};
use client::ClientError;
use errors::Exit;
use i18n::t;
use uuid::Uuid;

/// Prints the booking that the request made or, if it made none, the request's own name.
pub(super) async fn run(context: &Context, id: Uuid) -> Result<Exit, CommandError> {
    let request = ResolveRequestRequest { id: id.to_string() };
    let response = request!(context, read, BookingServiceClient::resolve_request, request)?;
    let outcome = response.outcome.ok_or(ClientError::IncompleteResponse { what: "outcome" })?;
    if outcome.reason != i32::from(ErrorReason::Unspecified) {
        context.print_notice(t!("cli-request-not-applied").into());
        return Ok(Exit::Conflict);
    }

    let name = match outcome.commitment {
        Some(booking) => Name::Booking(booking).to_string(),
        None => format!("requests/{id}"),
    };
    context.print_changed(&name, outcome.revision)
}

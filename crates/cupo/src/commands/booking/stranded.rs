//! `cupo booking stranded`: lists bookings whose slots were closed, with alternative slots.

use crate::commands::place::take;
use crate::commands::{CommandError, Context};
use api::names::Name;
use api::v1::booking_service_client::BookingServiceClient;
use api::v1::{
    GetStrandedBookingsRequest, GetStrandedBookingsResponse, GrantResponse, TransferBookingRequest,
};
use client::{ClientError, LATEST};
use errors::{Exit, Explain};
use i18n::t;
use ledger::model::Clues;
use output::tables::schedules::{EXCHANGED, exchanged};
use output::{Row, tables};
use uuid::Uuid;

/// Lists a facility's stranded bookings, each with its best alternative.
///
/// # Errors
/// Fails if the call fails.
pub async fn run(context: &Context, clues: Clues) -> Result<Exit, CommandError> {
    let response = fetch_stranded(context, &Name::Facility(clues.as_str()).to_string()).await?;
    let rows: Vec<_> = response.bookings.iter().map(tables::stranded).collect();
    context.print_table(&tables::STRANDED, &rows)?;
    context.print_list_footer(rows.len(), String::new());
    print_unplaced_studies(context, &response);
    if response.total as usize > rows.len() {
        print_remaining(context, response.total);
    }
    Ok(Exit::Success)
}

/// Moves stranded bookings to their best alternative at the same facility, one request each, until
/// no more can be moved. Moving to another facility needs the patient's agreement, since it may be
/// hours away.
///
/// # Errors
/// Fails if a call fails. The bookings already moved are still printed.
pub async fn move_all(context: &Context, clues: Clues) -> Result<Exit, CommandError> {
    let mut rows = Vec::new();
    let total = move_each(context, &Name::Facility(clues.as_str()).to_string(), &mut rows).await;
    context.print_table(&EXCHANGED, &rows)?;
    let total = total?;
    print_remaining(context, total);
    if total > 0 {
        context.print_notice(t!("cli-holds-facility-no-slot").into());
    }
    Ok(if total == 0 { Exit::Success } else { Exit::NoCapacity })
}

/// Moves as many bookings as possible and returns the number still stranded.
async fn move_each(
    context: &Context,
    facility: &str,
    rows: &mut Vec<Row<EXCHANGED>>,
) -> Result<u32, ClientError> {
    loop {
        let response = fetch_stranded(context, facility).await?;
        let before = rows.len();
        for stranded in response.bookings.clone() {
            let is_same_facility = |name: &String| name.starts_with(&format!("{facility}/"));
            let places: Vec<_> = stranded
                .places
                .into_iter()
                .map(|slot| slot.name)
                .filter(is_same_facility)
                .collect();
            if places.is_empty() {
                continue;
            }
            let request = TransferBookingRequest {
                name: stranded.booking.unwrap_or_default().name,
                candidates: take::candidate_places(&places),
                author: context.session.author(),
                request_id: Uuid::now_v7().to_string(),
                ..Default::default()
            };
            match request!(context, send, BookingServiceClient::transfer_booking, request) {
                Ok(GrantResponse { grants, revision, .. }) => {
                    for grant in grants {
                        rows.push(exchanged(
                            &context.get_commitment(&grant.name, Some(revision)).await?,
                        ));
                    }
                }
                // Skip this booking: its alternative slots were just taken, or it is only a hold,
                // or it already moved together with another participant's booking.
                Err(error) if matches!(error.explain().exit, Exit::NoCapacity | Exit::Conflict) => {
                }
                Err(error) => return Err(error),
            }
        }
        if rows.len() == before {
            print_unplaced_studies(context, &response);
            return Ok(response.total);
        }
    }
}

fn print_unplaced_studies(context: &Context, response: &GetStrandedBookingsResponse) {
    let unplaced = response.bookings.iter().filter(|it| it.places.is_empty());
    take::print_flagged_studies(context, unplaced.filter_map(|it| it.booking.as_ref()));
}

fn print_remaining(context: &Context, total: u32) {
    context.print_notice(t!("cli-appointments-to-reschedule", total));
}

/// Returns the alternative slots for an appointment, best first.
///
/// # Errors
/// Fails if the call fails.
pub(crate) async fn fetch_alternatives(
    context: &Context,
    name: &str,
) -> Result<Vec<String>, ClientError> {
    let response = fetch_stranded(context, name).await?;
    let places = response.bookings.into_iter().flat_map(|stranded| stranded.places);
    Ok(places.map(|slot| slot.name).collect())
}

async fn fetch_stranded(
    context: &Context,
    parent: &str,
) -> Result<GetStrandedBookingsResponse, ClientError> {
    let request = GetStrandedBookingsRequest { parent: parent.to_owned(), consistency: LATEST };
    request!(context, read, BookingServiceClient::get_stranded_bookings, request)
}

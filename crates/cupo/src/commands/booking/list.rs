//! `cupo booking list`.

use super::history;
use crate::commands::context::PageArgs;
use crate::commands::options::fields::date_text;
use crate::commands::{CommandError, Context};
use api::names::Name;
use api::v1::booking_service_client::BookingServiceClient;
use api::v1::{GetPractitionerDayRequest, ListBookingsRequest};
use calendar::LocalDate;
use clap::Args;
use errors::Exit;
use i18n::{localize, t};
use input::{shifts, values};
use ledger::model::Clues;
use output::tables;
use uuid::Uuid;

/// Arguments of `cupo booking list`.
#[derive(Clone, Debug, Args)]
#[group(id = "whose", required = true, multiple = true, args = ["facility", "person"])]
pub struct BookingListArgs {
    #[arg(long, value_parser = values::parse_clues, value_name = "CLUES",
        help = localize(t!("help-only-this-facility")),
        conflicts_with = "person")]
    pub facility: Option<Clues>,
    #[arg(long, value_parser = values::parse_person_id, value_name = "UUID",
        help = localize(t!("help-person-filter")))]
    pub person: Option<Uuid>,
    #[arg(long, value_parser = values::parse_relative_day, value_name = "YYYY-MM-DD",
        help = localize(t!("help-booking-list-day")), requires = "facility")]
    pub day: Option<LocalDate>,
    #[arg(long, value_parser = shifts::parse_number::<1>, value_name = "N", requires = "facility",
        conflicts_with = "person",
        help = localize(t!("help-booking-list-practitioner")))]
    pub practitioner: Option<u32>,
    /// Pagination options.
    #[command(flatten)]
    pub page: PageArgs,
}

/// Lists a facility's active holds and bookings, or the bookings of a person or a day from their
/// history.
///
/// # Errors
/// Fails if a call fails.
pub async fn run(context: &Context, args: &BookingListArgs) -> Result<Exit, CommandError> {
    match (args.facility, args.person, args.day) {
        (Some(clues), _, day) if let Some(practitioner) = args.practitioner => {
            list_practitioner_day(context, clues, practitioner, day).await
        }
        (Some(clues), _, None) => list_active(context, clues, &args.page).await,
        (Some(clues), _, Some(day)) => history::list_by_day(context, clues, day, &args.page).await,
        (None, person, _) => {
            history::list_by_person(context, person.unwrap_or_default(), &args.page).await
        }
    }
}

async fn list_practitioner_day(
    context: &Context,
    clues: Clues,
    practitioner: u32,
    day: Option<LocalDate>,
) -> Result<Exit, CommandError> {
    let parent = Name::Facility(clues.as_str()).to_string();
    let date = date_text(day);
    let request = GetPractitionerDayRequest { parent, practitioner, date, consistency: None };
    let response = request!(context, read, BookingServiceClient::get_practitioner_day, request)?;
    let rows: Vec<_> =
        response.bookings.iter().map(tables::schedules::practitioner_visit).collect();
    context.print_table(&tables::schedules::PRACTITIONER_VISIT, &rows)?;
    context.print_list_footer(rows.len(), String::new());
    if response.slots == 0 {
        let date = response.date;
        context.print_notice(t!("cli-practitioner-no-shift", practitioner, date));
    }
    Ok(Exit::Success)
}

async fn list_active(
    context: &Context,
    clues: Clues,
    page: &PageArgs,
) -> Result<Exit, CommandError> {
    let request = ListBookingsRequest {
        parent: Name::Facility(clues.as_str()).to_string(),
        page_size: page.page_size,
        page_token: page.page_token.clone(),
        ..Default::default()
    };
    let page = request!(context, read, BookingServiceClient::list_bookings, request)?;
    let rows = page.commitments.iter().map(tables::commitment);
    context.print_page(&tables::COMMITMENT, rows, page.next_page_token)
}

//! `cupo booking list`.

use super::history;
use crate::commands::context::Page;
use crate::commands::{Context, Failure};
use calendar::LocalDate;
use clap::Args;
use errors::Exit;
use i18n::say;
use i18n::t;
use input::{shifts, values};
use ledger::model::Clues;
use output::tables;
use uuid::Uuid;
use wire::v1::booking_service_client::BookingServiceClient;
use wire::v1::{GetPractitionerDayRequest, ListBookingsRequest};

/// Arguments of `cupo booking list`.
#[derive(Clone, Debug, Args)]
#[group(id = "whose", required = true, multiple = true, args = ["facility", "person"])]
pub struct BookingList {
    #[arg(long, value_parser = values::clues, value_name = "CLUES", help = say(t!("help-facility")),
        conflicts_with = "person")]
    pub facility: Option<Clues>,
    #[arg(long, value_parser = values::person, value_name = "UUID", help = say(t!("help-person")))]
    pub person: Option<Uuid>,
    #[arg(long, value_parser = values::near_day, value_name = "YYYY-MM-DD",
        help = say(t!("help-booking-list-day")), requires = "facility")]
    pub day: Option<LocalDate>,
    #[arg(long, value_parser = shifts::number::<1>, value_name = "N", requires = "facility",
        conflicts_with = "person",
        help = say(t!("help-booking-list-practitioner")))]
    pub practitioner: Option<u32>,
    /// Pagination options.
    #[command(flatten)]
    pub page: Page,
}

/// Lists a facility's active holds and bookings, or the bookings of a person or a day from their
/// history.
///
/// # Errors
/// Fails if a call fails.
pub async fn run(context: &Context, whose: &BookingList) -> Result<Exit, Failure> {
    match (whose.facility, whose.person, whose.day) {
        (Some(clues), _, day) if let Some(practitioner) = whose.practitioner => {
            practitioner_day(context, clues, practitioner, day).await
        }
        (Some(clues), _, None) => live(context, clues, &whose.page).await,
        (Some(clues), _, Some(day)) => history::of_day(context, clues, day, &whose.page).await,
        (None, person, _) => {
            history::of_person(context, person.unwrap_or_default(), &whose.page).await
        }
    }
}

async fn practitioner_day(
    context: &Context,
    clues: Clues,
    practitioner: u32,
    day: Option<LocalDate>,
) -> Result<Exit, Failure> {
    let (parent, date) =
        (format!("facilities/{clues}"), crate::commands::schedule::hours::date(day));
    let request = GetPractitionerDayRequest { parent, practitioner, date, consistency: None };
    let found = asked!(context, read, BookingServiceClient::get_practitioner_day, request)?;
    let rows: Vec<_> = found.bookings.iter().map(tables::schedules::practitioner_visit).collect();
    context.records(&tables::schedules::PRACTITIONER_VISIT, &rows)?;
    context.ends(rows.len(), String::new());
    if found.slots == 0 {
        let date = found.date;
        context.tell(t!("cli-practitioner-no-shift", practitioner, date));
    }
    Ok(Exit::Done)
}

async fn live(context: &Context, clues: Clues, page: &Page) -> Result<Exit, Failure> {
    let request = ListBookingsRequest {
        parent: format!("facilities/{clues}"),
        page_size: page.page_size,
        page_token: page.page_token.clone(),
        consistency: None,
    };
    let page = asked!(context, read, BookingServiceClient::list_bookings, request)?;
    let rows: Vec<_> = page.commitments.iter().map(tables::commitment).collect();
    context.records(&tables::COMMITMENT, &rows)?;
    context.ends(rows.len(), page.next_page_token);
    Ok(Exit::Done)
}

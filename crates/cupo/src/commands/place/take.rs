//! The commands that hold or book places and print what was granted: `cupo hold create`, `hold
//! extend`, `booking create` and `booking transfer`.

use super::alternatives;
use crate::commands::booking::get::BookingArg;
use crate::commands::booking::stranded;
use crate::commands::options::fields::person_bytes;
use crate::commands::{CommandError, Context};
use api::names::{Name, NameField};
use api::v1::booking_service_client::BookingServiceClient;
use api::v1::{
    BookRequest, Commitment, CreateHoldRequest, ExtendHoldRequest, Grant, GrantResponse, Leg,
    Place, TransferBookingRequest, TransferSeriesRequest, place,
};
use clap::Args;
use clap::builder::RangedI64ValueParser;
use client::ClientError;
use errors::Exit;
use i18n::{localize, t};
use input::values::{self, choices};
use ledger::limits::{ARRIVAL_SECONDS_MAX, HOLD_SECONDS_MAX, HOLD_SECONDS_MIN};
use ledger::model::Moment;
use output::{Cell, tables};
use uuid::Uuid;

/// The places to hold or book, and the patient that they are for.
#[derive(Clone, Debug, Args)]
pub struct ReservationArgs {
    #[arg(required = true, value_name = "PLACE",
        help = localize(t!("help-candidate-places")))]
    pub places: Vec<String>,
    #[arg(long, value_name = "PLACE,…",
        help = localize(t!("help-place-taking-also")))]
    pub also: Vec<String>,
    #[arg(long, value_parser = values::parse_person_id, value_name = "UUID",
        help = localize(t!("help-patient-number")))]
    pub person: Option<Uuid>,
    #[arg(long, value_parser = choices::triage, value_name = "COLOUR",
        help = localize(t!("help-triage-level")))]
    pub triage: Option<i32>,
    #[arg(long, default_value_t = 0, hide_default_value = true, value_name = "N",
        value_parser = arrival_seconds_parser(), help = localize(t!("help-reservation-seconds")))]
    pub arrival_seconds: u32,
    #[arg(long, value_name = "REASON", help = localize(t!("help-declare-overcapacity-no")))]
    pub overcapacity: Option<String>,
    #[arg(long, requires = "person",
        help = localize(t!("help-place-taking-another")))]
    pub another: bool,
    #[arg(long, requires = "person",
        help = localize(t!("help-place-hold-create-ask-person")))]
    pub ask_person: bool,
    #[arg(long, value_parser = values::time::parse_moment, value_name = "TIME",
        help = localize(t!("help-place-taking-agreed")))]
    pub agreed: Option<Moment>,
}

/// Arguments of `cupo hold create`.
#[derive(Clone, Debug, Args)]
pub struct HoldCreateArgs {
    /// The places and the patient.
    #[command(flatten)]
    pub taking: ReservationArgs,
    #[arg(long, value_name = "N",
        help = localize(t!("help-place-hold-create-seconds")),
        value_parser = hold_seconds_parser())]
    pub seconds: Option<u32>,
}

/// A hold and its fencing token.
#[derive(Clone, Debug, Args)]
pub struct FencedHold {
    #[arg(value_parser = values::parse_commitment_id, value_name = "HOLD",
        help = localize(t!("help-place-fenced-hold")))]
    pub hold: u64,
    #[arg(long, value_name = "N",
        help = localize(t!("help-place-fenced-fencing")))]
    pub fencing: u64,
}

/// Returns the parser for a hold's duration, in seconds.
pub(crate) fn hold_seconds_parser() -> RangedI64ValueParser<u32> {
    RangedI64ValueParser::new().range(i64::from(HOLD_SECONDS_MIN)..=i64::from(HOLD_SECONDS_MAX))
}

/// Returns the parser for how long a booked bed stays reserved for the patient's arrival, in
/// seconds.
pub(crate) fn arrival_seconds_parser() -> RangedI64ValueParser<u32> {
    RangedI64ValueParser::new().range(0..=i64::from(ARRIVAL_SECONDS_MAX))
}

/// Arguments of `cupo booking transfer`.
#[derive(Clone, Debug, Args)]
pub struct TransferArgs {
    /// The booking to move.
    #[command(flatten)]
    pub booking: BookingArg,
    #[arg(value_name = "PLACE",
        help = localize(t!("help-place-booking-places-places")))]
    pub places: Vec<String>,
    #[arg(long, default_value_t = 0, hide_default_value = true, value_name = "N",
        value_parser = arrival_seconds_parser(), help = localize(t!("help-reservation-seconds")))]
    pub arrival_seconds: u32,
    #[arg(long, conflicts_with = "arrival_seconds",
        help = localize(t!("help-place-booking-places-following")))]
    pub following: bool,
}

/// Holds the first available place.
///
/// # Errors
/// Fails if the call fails or is rejected.
pub async fn hold(context: &Context, args: &HoldCreateArgs) -> Result<Exit, CommandError> {
    let (author, request_id) = context.author_and_request_id();
    let request = CreateHoldRequest {
        legs: booking_items(&args.taking),
        hold_seconds: args.seconds.unwrap_or_default(),
        arrival_seconds: args.taking.arrival_seconds,
        person: person_bytes(args.taking.person),
        triage: args.taking.triage.unwrap_or_default(),
        ask_person: args.taking.ask_person,
        overcapacity_reason: args.taking.overcapacity.clone().unwrap_or_default(),
        another: args.taking.another,
        agreed_time: args.taking.agreed.and_then(api::time::timestamp),
        author,
        request_id,
        ..Default::default()
    };
    let response = request!(context, send, BookingServiceClient::create_hold, request);
    print_outcome(context, response, &args.taking.places, args.taking.person).await
}

/// Books the first available place.
///
/// # Errors
/// Fails if the call fails or is rejected.
pub async fn book(context: &Context, args: &ReservationArgs) -> Result<Exit, CommandError> {
    let (author, request_id) = context.author_and_request_id();
    let request = BookRequest {
        legs: booking_items(args),
        arrival_seconds: args.arrival_seconds,
        person: person_bytes(args.person),
        triage: args.triage.unwrap_or_default(),
        overcapacity_reason: args.overcapacity.clone().unwrap_or_default(),
        another: args.another,
        ask_person: args.ask_person,
        agreed_time: args.agreed.and_then(api::time::timestamp),
        author,
        request_id,
        ..Default::default()
    };
    let response = request!(context, send, BookingServiceClient::book, request);
    print_outcome(context, response, &args.places, args.person).await
}

/// Moves a booking to the first available place.
///
/// # Errors
/// Fails if a call fails or is rejected.
pub async fn transfer(context: &Context, args: &TransferArgs) -> Result<Exit, CommandError> {
    let (author, request_id) = context.author_and_request_id();
    let name = Name::Booking(args.booking.booking).to_string();
    let places = match args.places.as_slice() {
        [] => stranded::fetch_alternatives(context, &name).await?,
        requested => requested.to_vec(),
    };
    if places.is_empty() {
        context.print_notice(t!("notice-no-results").into());
        return Ok(Exit::NoCapacity);
    }
    if args.following {
        let place = places[0].clone();
        let policy_version = None;
        let request = TransferSeriesRequest { name, place, policy_version, author, request_id };
        let response = request!(context, send, BookingServiceClient::transfer_series, request)?;
        let rows: Vec<_> = response.bookings.iter().map(tables::schedules::exchanged).collect();
        context.print_table(&tables::schedules::EXCHANGED, &rows)?;
        print_flagged_studies(context, &response.bookings);
        print_conflicts(context, &response.in_the_way).await;
        return Ok(Exit::Success);
    }
    let request = TransferBookingRequest {
        name,
        candidates: candidate_places(&places),
        arrival_seconds: args.arrival_seconds,
        author,
        request_id,
        ..Default::default()
    };
    let response = request!(context, send, BookingServiceClient::transfer_booking, request);
    print_outcome(context, response, &places, None).await
}

/// Extends a hold, which changes its fencing token.
///
/// # Errors
/// Fails if the call fails or is rejected.
pub async fn extend(
    context: &Context,
    hold: &FencedHold,
    seconds: u32,
) -> Result<Exit, CommandError> {
    let (author, request_id) = context.author_and_request_id();
    let request = ExtendHoldRequest {
        name: Name::Hold(hold.hold).to_string(),
        fencing: hold.fencing,
        hold_seconds: seconds,
        author,
        request_id,
        ..Default::default()
    };
    let response = request!(context, send, BookingServiceClient::extend_hold, request)?;
    let grant = Grant { name: request.name, id: hold.hold, ..Default::default() };
    let response = GrantResponse {
        grants: vec![grant],
        fencing: response.fencing,
        revision: response.revision,
        expire_time: response.expire_time,
        ..Default::default()
    };
    print_grants(context, response).await
}

/// Prints the new holds or bookings. If all requested places were taken, returns the error with
/// alternative places added.
async fn print_outcome(
    context: &Context,
    response: Result<GrantResponse, ClientError>,
    places: &[String],
    person: Option<Uuid>,
) -> Result<Exit, CommandError> {
    match response {
        Ok(response) => print_grants(context, response).await,
        Err(error) => Err(alternatives::with_alternatives(context, error, places, person).await),
    }
}

/// Prints the granted holds or bookings. The response lacks the time zone, so each one is fetched
/// to get it. They are printed even if that fetch fails.
async fn print_grants(
    context: &Context,
    mut response: GrantResponse,
) -> Result<Exit, CommandError> {
    let mut commitments = Vec::new();
    for grant in &mut response.grants {
        let Ok(commitment) = context.get_commitment(&grant.name, Some(response.revision)).await
        else {
            break;
        };
        grant.place.clone_from(&commitment.place);
        commitments.push(commitment);
    }
    let zone = commitments.first().map(|first| first.time_zone.clone()).unwrap_or_default();
    let row = |grant| tables::grant(grant, &response, &zone);
    let rows: Vec<_> = response.grants.iter().map(row).collect();
    match rows.as_slice() {
        [entry] => context.print_record(&tables::GRANT, entry)?,
        several => context.print_table(&tables::GRANT, several)?,
    }
    print_conflicts(context, &response.in_the_way).await;
    print_flagged_studies(context, &commitments);
    if commitments.iter().any(|entry| entry.unreceived) {
        context.print_notice(t!("presence-unreceived").into());
    }
    if commitments.iter().any(|entry| entry.modality != 0) {
        for Commitment { name, .. } in commitments.iter().filter(|entry| entry.modality == 0) {
            context.print_notice(t!("cli-teleconsultation-time-differs", name));
        }
    }
    Ok(Exit::Success)
}

/// Warns of each booking whose study needs new slots, and says how to find them.
pub(crate) fn print_flagged_studies<'a>(
    context: &Context,
    bookings: impl IntoIterator<Item = &'a Commitment>,
) {
    for Commitment { name, study, .. } in bookings.into_iter().filter(|it| it.study_needs_rebooking)
    {
        context.print_notice(t!("care-cli-study-flagged", name, study));
    }
}

/// Prints the patient's conflicting bookings and how to cancel them.
pub(crate) async fn print_conflicts(context: &Context, names: &[String]) {
    for name in names {
        let other = context.get_commitment(name, None).await.unwrap_or_default();
        let starts = tables::time(other.slot_start_time.as_ref(), &other.time_zone);
        let starts = match starts {
            Cell::Time { local, .. } => local,
            _ => String::new(),
        };
        // The place and start are empty if the caller is not allowed to see them.
        let known: Vec<_> = [other.place, starts].into_iter().filter(|it| !it.is_empty()).collect();
        let at = if known.is_empty() { String::new() } else { format!(" ({})", known.join(", ")) };
        let command = match name.resource() {
            Some(Name::Hold(_)) => "hold release",
            _ => "booking cancel",
        };
        let number = name.id();
        context.print_notice(t!("notice-conflicting-booking", name, at, command, number));
    }
}

fn booking_items(args: &ReservationArgs) -> Vec<Leg> {
    let first = Leg { candidates: candidate_places(&args.places) };
    let additional = args.also.iter().map(|options| {
        let options: Vec<String> =
            options.split(',').map(|entry| entry.trim().to_owned()).collect();
        Leg { candidates: candidate_places(&options) }
    });
    std::iter::once(first).chain(additional).collect()
}

pub(crate) fn candidate_places(places: &[String]) -> Vec<Place> {
    let to_place = |name: &String| Place { place: Some(place::Place::Name(name.clone())) };
    places.iter().map(to_place).collect()
}

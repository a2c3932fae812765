//! The commands that take places and print the resulting grants: `cupo hold create`, `hold extend`,
//! `booking create` and `booking transfer`.

use super::instead;
use crate::commands::booking::get::Booked;
use crate::commands::booking::stranded;
use crate::commands::{Context, Failure};
use crate::messages::Notice;
use bytes::Bytes;
use clap::Args;
use clap::builder::RangedI64ValueParser;
use client::ClientError;
use errors::Exit;
use i18n::say;
use i18n::t;
use input::values::{self, choices};
use ledger::limits::{ARRIVAL_SECONDS_MAX, HOLD_SECONDS_MAX, HOLD_SECONDS_MIN};
use output::Cell;
use output::tables;
use uuid::Uuid;
use wire::v1::booking_service_client::BookingServiceClient;
use wire::v1::{
    BookRequest, Commitment, CreateHoldRequest, ExtendHoldRequest, Grant, GrantResponse, Leg,
    Place, TransferBookingRequest, TransferSeriesRequest, place,
};

/// The places to take and the patient they are for.
#[derive(Clone, Debug, Args)]
pub struct Taking {
    #[arg(required = true, value_name = "PLACE", help = say(t!("help-places-order-preference")))]
    pub places: Vec<String>,
    #[arg(long, value_name = "PLACE,…",
        help = say(t!("help-place-taking-also")))]
    pub also: Vec<String>,
    #[arg(long, value_parser = values::person, value_name = "UUID",
        help = say(t!("help-whom-number-uuid")))]
    pub person: Option<Uuid>,
    #[arg(long, value_parser = choices::triage, value_name = "COLOUR",
        help = say(t!("help-triage-level")))]
    pub triage: Option<i32>,
    #[arg(long, default_value_t = 0, hide_default_value = true, value_name = "N",
        value_parser = arrival_seconds(), help = say(t!("help-seconds-bed-waits-patient")))]
    pub arrival_seconds: u32,
    #[arg(long, value_name = "REASON", help = say(t!("help-declare-overcapacity-no")))]
    pub overcapacity: Option<String>,
    #[arg(long, requires = "person",
        help = say(t!("help-place-taking-another")))]
    pub another: bool,
}

/// Arguments of `cupo hold create`.
#[derive(Clone, Debug, Args)]
pub struct HoldCreate {
    /// The places and the patient.
    #[command(flatten)]
    pub taking: Taking,
    #[arg(long, value_name = "N",
        help = say(t!("help-place-hold-create-seconds")), value_parser = hold_seconds())]
    pub seconds: Option<u32>,
    #[arg(long, requires = "person",
        help = say(t!("help-place-hold-create-ask-person")))]
    pub ask_person: bool,
}

/// A hold and its fencing token.
#[derive(Clone, Debug, Args)]
pub struct Fenced {
    #[arg(value_parser = values::commitment, value_name = "HOLD",
        help = say(t!("help-place-fenced-hold")))]
    pub hold: u64,
    #[arg(long, value_name = "N",
        help = say(t!("help-place-fenced-fencing")))]
    pub fencing: u64,
}

/// Returns the parser for a hold's duration, in seconds.
pub(crate) fn hold_seconds() -> RangedI64ValueParser<u32> {
    RangedI64ValueParser::new().range(i64::from(HOLD_SECONDS_MIN)..=i64::from(HOLD_SECONDS_MAX))
}

/// Returns the parser for how long a bed waits for its patient, in seconds.
pub(crate) fn arrival_seconds() -> RangedI64ValueParser<u32> {
    RangedI64ValueParser::new().range(0..=i64::from(ARRIVAL_SECONDS_MAX))
}

/// Arguments of `cupo booking transfer`.
#[derive(Clone, Debug, Args)]
pub struct BookingPlaces {
    /// The booking to move.
    #[command(flatten)]
    pub booking: Booked,
    #[arg(value_name = "PLACE",
        help = say(t!("help-place-booking-places-places")))]
    pub places: Vec<String>,
    #[arg(long, default_value_t = 0, hide_default_value = true, value_name = "N",
        value_parser = arrival_seconds(), help = say(t!("help-seconds-bed-waits-patient")))]
    pub arrival_seconds: u32,
    #[arg(long, conflicts_with = "arrival_seconds",
        help = say(t!("help-place-booking-places-following")))]
    pub following: bool,
}

/// Holds the first available place.
///
/// # Errors
/// Fails if the call fails or is rejected.
pub async fn hold(context: &Context, wanted: &HoldCreate) -> Result<Exit, Failure> {
    let (author, request_id) = context.said();
    let request = CreateHoldRequest {
        legs: legs(&wanted.taking),
        hold_seconds: wanted.seconds.unwrap_or_default(),
        arrival_seconds: wanted.taking.arrival_seconds,
        person: person(&wanted.taking),
        triage: wanted.taking.triage.unwrap_or_default(),
        ask_person: wanted.ask_person,
        overcapacity_reason: wanted.taking.overcapacity.clone().unwrap_or_default(),
        another: wanted.taking.another,
        author,
        request_id,
        ..Default::default()
    };
    let answer = asked!(context, ask, BookingServiceClient::create_hold, request);
    answered(context, answer, &wanted.taking.places).await
}

/// Books the first available place.
///
/// # Errors
/// Fails if the call fails or is rejected.
pub async fn book(context: &Context, taking: &Taking) -> Result<Exit, Failure> {
    let (author, request_id) = context.said();
    let request = BookRequest {
        legs: legs(taking),
        arrival_seconds: taking.arrival_seconds,
        person: person(taking),
        triage: taking.triage.unwrap_or_default(),
        overcapacity_reason: taking.overcapacity.clone().unwrap_or_default(),
        another: taking.another,
        author,
        request_id,
        ..Default::default()
    };
    let answer = asked!(context, ask, BookingServiceClient::book, request);
    answered(context, answer, &taking.places).await
}

/// Moves a booking to the first available place.
///
/// # Errors
/// Fails if a call fails or is rejected.
pub async fn transfer(context: &Context, to: &BookingPlaces) -> Result<Exit, Failure> {
    let (author, request_id) = context.said();
    let name = format!("bookings/{}", to.booking.booking);
    let places = match to.places.as_slice() {
        [] => stranded::next(context, &name).await?,
        named => named.to_vec(),
    };
    if places.is_empty() {
        Notice::NothingFound.tell(context.language);
        return Ok(Exit::NoCapacity);
    }
    if to.following {
        let (place, policy_version) = (places[0].clone(), None);
        let request = TransferSeriesRequest { name, place, policy_version, author, request_id };
        let answer = asked!(context, ask, BookingServiceClient::transfer_series, request)?;
        let rows: Vec<_> = answer.bookings.iter().map(tables::schedules::exchanged).collect();
        context.records(&tables::schedules::EXCHANGED, &rows)?;
        tell_in_the_way(context, &answer.in_the_way).await;
        return Ok(Exit::Done);
    }
    let request = TransferBookingRequest {
        name,
        candidates: candidates(&places),
        arrival_seconds: to.arrival_seconds,
        author,
        request_id,
        ..Default::default()
    };
    let answer = asked!(context, ask, BookingServiceClient::transfer_booking, request);
    answered(context, answer, &places).await
}

/// Extends a hold, which changes its fencing token.
///
/// # Errors
/// Fails if the call fails or is rejected.
pub async fn extend(context: &Context, hold: &Fenced, seconds: u32) -> Result<Exit, Failure> {
    let (author, request_id) = context.said();
    let request = ExtendHoldRequest {
        name: format!("holds/{}", hold.hold),
        fencing: hold.fencing,
        hold_seconds: seconds,
        author,
        request_id,
        ..Default::default()
    };
    let answer = asked!(context, ask, BookingServiceClient::extend_hold, request)?;
    let grant = Grant { name: request.name, id: hold.hold, ..Default::default() };
    let answer = GrantResponse {
        grants: vec![grant],
        fencing: answer.fencing,
        revision: answer.revision,
        expire_time: answer.expire_time,
        in_the_way: Vec::new(),
    };
    granted(context, answer).await
}

/// Prints the grants, or returns the error with alternatives if all places were taken.
async fn answered(
    context: &Context,
    answer: Result<GrantResponse, ClientError>,
    places: &[String],
) -> Result<Exit, Failure> {
    match answer {
        Ok(answer) => granted(context, answer).await,
        Err(error) => Err(instead::named(context, error, places).await),
    }
}

/// Prints the grants. The response has no time zone, so it is read from the commitments; the grants
/// are printed even if that read fails.
async fn granted(context: &Context, mut answer: GrantResponse) -> Result<Exit, Failure> {
    let mut taken = Vec::new();
    for grant in &mut answer.grants {
        let Ok(known) = context.commitment(&grant.name, Some(answer.revision)).await else { break };
        grant.place.clone_from(&known.place);
        taken.push(known);
    }
    let zone = taken.first().map(|first| first.time_zone.clone()).unwrap_or_default();
    let row = |grant| tables::grant(grant, &answer, &zone);
    let rows: Vec<_> = answer.grants.iter().map(row).collect();
    match rows.as_slice() {
        [one] => context.thing(&tables::GRANT, one)?,
        several => context.records(&tables::GRANT, several)?,
    }
    tell_in_the_way(context, &answer.in_the_way).await;
    if taken.iter().any(|one| one.modality != 0) {
        for Commitment { name, .. } in taken.iter().filter(|one| one.modality == 0) {
            context.tell(t!("cli-warning-not", name));
        }
    }
    Ok(Exit::Done)
}

/// Prints the patient's conflicting bookings and how to cancel them.
pub(crate) async fn tell_in_the_way(context: &Context, names: &[String]) {
    for name in names {
        let other = context.commitment(name, None).await.unwrap_or_default();
        let starts = tables::time(other.slot_start_time.as_ref(), &other.time_zone);
        let starts = match starts {
            Cell::Time { local, .. } => local,
            _ => String::new(),
        };
        let place = other.place;
        Notice::InTheWay { name: name.clone(), place, starts }.tell(context.language);
    }
}

fn legs(taking: &Taking) -> Vec<Leg> {
    let first = Leg { candidates: candidates(&taking.places) };
    let further = taking.also.iter().map(|options| {
        let options: Vec<String> = options.split(',').map(|one| one.trim().to_owned()).collect();
        Leg { candidates: candidates(&options) }
    });
    std::iter::once(first).chain(further).collect()
}

pub(crate) fn candidates(places: &[String]) -> Vec<Place> {
    let named = |name: &String| Place { place: Some(place::Place::Name(name.clone())) };
    places.iter().map(named).collect()
}

fn person(taking: &Taking) -> Bytes {
    taking.person.map(|id| Bytes::copy_from_slice(id.as_bytes())).unwrap_or_default()
}

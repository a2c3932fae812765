//! `cupo place find`.

use super::slots::Suiting;
use crate::commands::options::need::Needed;
use crate::commands::referral::wanting;
use crate::commands::{Context, Failure, Referral};
use crate::messages::Notice;
use bytes::Bytes;
use clap::Args;
use errors::Exit;
use i18n::say;
use i18n::t;
use input::values::{self, choices};
use ledger::model::Clues;
use output::tables;
use output::tell;
use output::{Format, Printer, Row, Sheet};
use std::io;
use uuid::Uuid;
use wire::v1::booking_service_client::BookingServiceClient;
use wire::v1::catalogue_service_client::CatalogueServiceClient;
use wire::v1::need::Kind;
use wire::v1::{
    CandidateView, GetBookingRequest, GetFacilityRequest, Need, ReferralChangeResponse,
    ReferralStage, Remedies, SearchPlacesRequest, SearchPlacesResponse,
};

/// Arguments of `cupo place find`.
#[derive(Clone, Debug, Args)]
pub struct PlaceFind {
    /// The care need.
    #[command(flatten)]
    pub need: Needed,
    /// The acceptable days and hours.
    #[command(flatten)]
    pub suiting: Suiting,
    #[arg(long, value_name = "N", default_value_t = 0, hide_default_value = true,
        value_parser = clap::value_parser!(u32).range(..=14),
        help = say(t!("help-place-find-days")))]
    pub days: u32,
    #[arg(long, value_name = "SPECIALTY", value_parser = values::specialty, conflicts_with = "days",
        help = say(t!("help-place-find-same-day")))]
    pub same_day: Vec<i32>,
    #[arg(long, value_name = "BOOKING", value_parser = values::commitment, conflicts_with = "until",
        requires = "specialty",
        help = say(t!("help-place-find-earlier-than")))]
    pub earlier_than: Option<u64>,
    #[arg(long, value_name = "KM", value_parser = values::kilometres, requires = "near",
        help = say(t!("help-place-find-within")))]
    pub within: Option<u32>,
    #[arg(long = "institution", value_name = "IMB", help = say(t!("help-only-institution-imb")))]
    pub institutions: Vec<String>,
    #[arg(long, value_parser = values::person, value_name = "UUID",
        help = say(t!("help-whom-number-uuid")))]
    pub person: Option<Uuid>,
    #[arg(long, value_parser = choices::triage, value_name = "COLOUR",
        help = say(t!("help-triage-level")))]
    pub triage: Option<i32>,
    #[arg(long, requires = "person",
        help = say(t!("help-place-find-ask-person")))]
    pub ask_person: bool,
    #[arg(long, value_parser = values::clues, value_name = "CLUES",
        help = say(t!("help-place-find-known-at")))]
    pub known_at: Option<Clues>,
    #[arg(long, help = say(t!("help-place-find-explain")))]
    pub explain: bool,
    #[arg(long, default_value_t = 10, value_name = "N",
        help = say(t!("help-place-find-limit")),
        value_parser = clap::value_parser!(i32).range(1..=64))]
    pub limit: i32,
}

/// Finds places, lowest cost first. Exclusions, their reasons, and hints for widening the search go
/// to stderr.
///
/// # Errors
/// Fails if a call fails.
pub async fn run(context: &Context, wanted: &PlaceFind) -> Result<Exit, Failure> {
    let mut request = request(context, wanted);
    if let (Some(id), Some(Kind::Outpatient(slot) | Kind::Teleconsultation(slot))) =
        (wanted.earlier_than, request.need.as_mut().and_then(|need| need.kind.as_mut()))
    {
        let known = GetBookingRequest { name: format!("bookings/{id}"), ..Default::default() };
        let known = asked!(context, read, BookingServiceClient::get_booking, known)?.commitment;
        slot.latest_time = known.and_then(|known| known.slot_start_time.or(known.grant_time));
    }
    let found = asked!(context, read, BookingServiceClient::search_places, request)?;
    let now = tables::now();
    let places = found.candidates.iter().flat_map(|one| [one].into_iter().chain(&one.same_day));
    let rows: Vec<_> = places.map(|place| tables::place(place, now)).collect();
    context.records(&tables::PLACE, &rows)?;
    let days = found
        .candidates
        .iter()
        .flat_map(|place| place.days.iter().map(move |day| tables::clinic_day(place, day)));
    let days = tables::CLINIC_DAY.with(days);
    if context.format == Format::Table && !days.is_empty() {
        tell(&"");
        context.rows(&days)?;
    }
    if rows.is_empty() {
        Notice::NoPlace { nowhere: is_nowhere(&found) }.tell(context.language);
    }
    if wanted.explain {
        let rows: Vec<_> = found.candidates.iter().map(tables::cost).collect();
        aside(context, &tables::COST, &rows)?;
    }
    let rows: Vec<_> = found.exclusions.iter().map(tables::exclusion).collect();
    aside(context, &tables::EXCLUSION, &rows)?;
    let remedies = found.remedies.unwrap_or_default();
    aside(context, &tables::REMEDY, &tables::remedies(&remedies))?;
    if !remedies.waiting_list.is_empty() {
        let command = format!("cupo booking wait {}", remedies.waiting_list);
        context.tell(t!("cli-wait-place-nearest-clinic", command));
    }
    Ok(if found.candidates.is_empty() { Exit::NoCapacity } else { Exit::Done })
}

fn is_nowhere(found: &SearchPlacesResponse) -> bool {
    found.remedies.as_ref().is_some_and(|remedies| remedies.nowhere)
}

/// Returns hints for relaxing a new referral that has no place yet, for the referrer to consider.
/// Errors are ignored, because the referral has already been created.
pub(crate) async fn instead(
    context: &Context,
    asked: &Referral,
    answer: &ReferralChangeResponse,
) -> Option<Remedies> {
    let Referral::Request(wanted) = asked else { return None };
    if answer.stage() != ReferralStage::Searching {
        return None;
    }
    let asked = wanting(wanted);
    let mut need = asked.need.unwrap_or_default();
    if need.near.is_none() && !asked.origin.is_empty() {
        let origin = GetFacilityRequest { name: asked.origin, consistency: None };
        let origin = asked!(context, read, CatalogueServiceClient::get_facility, origin);
        need.near = origin.ok().and_then(|found| found.facility?.position);
    }
    let request = SearchPlacesRequest {
        need: Some(need),
        limit: 1,
        person: asked.person,
        triage: asked.triage,
        ask: true,
        known_at: asked.known_at,
        view: CandidateView::Full.into(),
        author: context.session.author(),
        ..Default::default()
    };
    let found = asked!(context, read, BookingServiceClient::search_places, request).ok()?;
    found.remedies.filter(|_| found.candidates.is_empty())
}

/// Prints the hints for relaxing a search.
///
/// # Errors
/// Fails if writing to stderr fails.
pub(crate) fn tell_instead(context: &Context, remedies: &Remedies) -> Result<(), Failure> {
    Notice::NoPlace { nowhere: remedies.nowhere }.tell(context.language);
    aside(context, &tables::REMEDY, &tables::remedies(remedies))
}

/// Prints a supplementary table to stderr, in table format only.
fn aside<T>(context: &Context, sheet: &Sheet<T>, rows: &[Row<T>]) -> Result<(), Failure> {
    if context.format == Format::Table && !rows.is_empty() {
        tell(&"");
        let mut printer = Printer::new(io::stderr(), Format::Table, context.language);
        printer.records(sheet, rows)?;
    }
    Ok(())
}

fn request(context: &Context, wanted: &PlaceFind) -> SearchPlacesRequest {
    let person = wanted.person.map(|id| Bytes::copy_from_slice(id.as_bytes()));
    let known_at = wanted.known_at.map(|clues| format!("facilities/{clues}"));
    SearchPlacesRequest {
        need: Some(need(wanted)),
        limit: wanted.limit,
        consistency: None,
        person: person.unwrap_or_default(),
        triage: wanted.triage.unwrap_or_default(),
        ask: wanted.ask_person,
        known_at: known_at.unwrap_or_default(),
        view: CandidateView::Full.into(),
        author: context.session.author(),
        hours: wanted.suiting.message(),
        days: wanted.days,
        same_day: wanted.same_day.clone(),
    }
}

fn need(wanted: &PlaceFind) -> Need {
    let institutions = wanted.institutions.iter();
    Need {
        radius_metres: wanted.within.unwrap_or_default(),
        institutions: institutions
            .map(|code| format!("institutions/{}", code.to_uppercase()))
            .collect(),
        ..crate::commands::options::need::message(&wanted.need)
    }
}

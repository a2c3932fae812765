//! `cupo place find`.

use super::slots::HoursFilter;
use crate::commands::options::fields::{facility_name_or_empty, person_bytes};
use crate::commands::options::need::NeedArgs;
use crate::commands::{CommandError, Context};
use api::names::Name;
use api::v1::booking_service_client::BookingServiceClient;
use api::v1::consistency::Want;
use api::v1::need::Kind;
use api::v1::referral_service_client::ReferralServiceClient;
use api::v1::{
    AssessNeedRequest, Candidate, CandidateView, CaseSummary, Consistency, CreateReferralRequest,
    GetBookingRequest, Need, ReferralChangeResponse, ReferralStage, Remedies, SearchPlacesRequest,
    SearchPlacesResponse, TreatmentPlan, WardFit,
};
use clap::Args;
use errors::Exit;
use i18n::{localize, t};
use input::values::{self, choices};
use ledger::model::Clues;
use output::{Format, Printer, Row, TableSchema, print_stderr, tables};
use std::io;
use uuid::Uuid;

/// Arguments of `cupo place find`.
#[derive(Clone, Debug, Args)]
pub struct FindArgs {
    /// The care need.
    #[command(flatten)]
    pub need: NeedArgs,
    /// The acceptable days and hours.
    #[command(flatten)]
    pub suiting: HoursFilter,
    #[arg(long, value_name = "N", default_value_t = 0, hide_default_value = true,
        value_parser = clap::value_parser!(u32).range(..=i64::from(api::limits::FREE_DAYS_MAX)),
        help = localize(t!("help-place-find-days")))]
    pub days: u32,
    #[arg(long, value_name = "SPECIALTY", value_parser = values::specialty, conflicts_with = "days",
        help = localize(t!("help-place-find-same-day")))]
    pub same_day: Vec<i32>,
    #[arg(long, value_name = "BOOKING", value_parser = values::parse_commitment_id,
        conflicts_with = "until", requires = "specialty",
        help = localize(t!("help-place-find-earlier-than")))]
    pub earlier_than: Option<u64>,
    #[arg(long, value_name = "KM", value_parser = values::parse_km_as_metres, requires = "near",
        help = localize(t!("help-place-find-within")))]
    pub within: Option<u32>,
    #[arg(long = "institution", value_name = "IMB",
        help = localize(t!("help-institution-filter")))]
    pub institutions: Vec<String>,
    #[arg(long, value_parser = values::parse_person_id, value_name = "UUID", group = "patient",
        help = localize(t!("help-patient-number")))]
    pub person: Option<Uuid>,
    #[arg(long, value_parser = choices::triage, value_name = "COLOUR",
        help = localize(t!("help-triage-level")))]
    pub triage: Option<i32>,
    #[arg(long, requires = "patient",
        help = localize(t!("help-place-find-ask-person")))]
    pub ask_person: bool,
    #[arg(long, value_parser = values::parse_clues, value_name = "CLUES",
        help = localize(t!("help-place-find-known-at")))]
    pub known_at: Option<Clues>,
    #[arg(long, value_parser = values::parse_clues, value_name = "CLUES",
        help = localize(t!("help-place-find-origin")))]
    pub origin: Option<Clues>,
    #[arg(long, help = localize(t!("help-place-find-explain")))]
    pub explain: bool,
    #[arg(long, default_value_t = 10, value_name = "N",
        help = localize(t!("help-place-find-limit")),
        value_parser = clap::value_parser!(i32).range(1..=ledger::limits::CANDIDATES_MAX as i64))]
    pub limit: i32,
}

/// Finds places, lowest cost first. Exclusions, their reasons, and hints for widening the search go
/// to stderr.
///
/// # Errors
/// Fails if a call fails.
pub async fn run(context: &Context, args: &FindArgs) -> Result<Exit, CommandError> {
    let mut request = search_request(context, args);
    args.need.apply_onset(context, args.origin, request.need.as_mut()).await?;
    args.need.apply_curp(context, &mut request.person, request.need.as_mut()).await?;
    if let Some(summary) = args.need.summary() {
        apply_reason(context, &mut request, summary).await?;
    }
    let person = Uuid::from_slice(&request.person).ok();
    if let (Some(id), Some(Kind::Outpatient(slot) | Kind::Teleconsultation(slot))) =
        (args.earlier_than, request.need.as_mut().and_then(|need| need.kind.as_mut()))
    {
        let booking =
            GetBookingRequest { name: Name::Booking(id).to_string(), ..Default::default() };
        let booking =
            request!(context, read, BookingServiceClient::get_booking, booking)?.commitment;
        slot.latest_time =
            booking.and_then(|booking| booking.slot_start_time.or(booking.grant_time));
    }
    let response = request!(context, read, BookingServiceClient::search_places, request)?;
    let now = tables::now();
    let places = response
        .candidates
        .iter()
        .flat_map(|candidate| [candidate].into_iter().chain(&candidate.same_day));
    let rows: Vec<_> = places.map(|place| tables::place(place, now)).collect();
    context.print_table(&tables::PLACE, &rows)?;
    let days = response
        .candidates
        .iter()
        .flat_map(|place| place.days.iter().map(move |day| tables::clinic_day(place, day)));
    let days = tables::CLINIC_DAY.with_rows(days);
    if context.format == Format::Table && !days.is_empty() {
        print_stderr(&"");
        context.print_rows(&days)?;
    }
    if rows.is_empty() {
        print_no_place(context, is_not_offered_anywhere(&response));
    }
    if let Some(first) = response.candidates.first() {
        print_drawbacks(context, first);
    }
    if response.adult_assumed && (person.is_some() || response.age_decides) {
        context.print_notice(t!("notice-adult-assumed").into());
    }
    if args.explain {
        let rows: Vec<_> = response.candidates.iter().map(tables::cost).collect();
        print_supplement(context, &tables::COST, &rows)?;
    }
    let rows: Vec<_> = response.passed_over.iter().map(tables::passed_over).collect();
    print_supplement(context, &tables::PASSED_OVER, &rows)?;
    let rows: Vec<_> = response.exclusions.iter().map(tables::exclusion).collect();
    print_supplement(context, &tables::EXCLUSION, &rows)?;
    let remedies = response.remedies.unwrap_or_default();
    print_supplement(context, &tables::REMEDY, &tables::remedies(&remedies))?;
    print_plan(context, remedies.plan.as_ref());
    if !remedies.waiting_list.is_empty() {
        let command = wait_command(&remedies.waiting_list, person);
        context.print_notice(t!("cli-suggest-waiting-list", command));
    }
    Ok(if response.candidates.is_empty() { Exit::NoCapacity } else { Exit::Success })
}

/// Gives a search the need that the cluster reads in a reason.
async fn apply_reason(
    context: &Context,
    search: &mut SearchPlacesRequest,
    summary: CaseSummary,
) -> Result<(), CommandError> {
    let request = AssessNeedRequest {
        need: search.need.take(),
        triage: search.triage,
        summary: Some(summary),
        person: search.person.clone(),
        origin: search.origin.clone(),
        author: search.author,
    };
    let assessed = request!(context, read, ReferralServiceClient::assess_need, request)?;

    print_assumed_pathway(context, assessed.need.as_ref());
    search.need = assessed.need;
    search.triage = assessed.triage;
    Ok(())
}

/// Warns that a need has a pathway only because its text suggests it.
pub(crate) fn print_assumed_pathway(context: &Context, need: Option<&Need>) {
    if let Some(need) = need.filter(|need| need.pathway_assumed) {
        let name = tables::pathways::pathway(need.pathway).to_display_text(context.language);
        context.print_notice(t!("pathway-assumed-from-text", name));
    }
}

/// Warns that the recommended ward is full, or is not the one that the patient needs.
fn print_drawbacks(context: &Context, ward: &Candidate) {
    if ward.overcapacity {
        context.print_notice(t!("notice-ward-full").into());
    }
    match ward.ward_fit() {
        WardFit::Entry => context.print_notice(t!("notice-ward-entry").into()),
        WardFit::Stabilising => context.print_notice(t!("notice-ward-stabilises").into()),
        WardFit::Unspecified | WardFit::Preferred | WardFit::Alternative => {}
    }
}

/// Prints the two steps of a pathway whose time limit cannot be met.
pub(crate) fn print_plan(context: &Context, plan: Option<&TreatmentPlan>) {
    for step in plan.into_iter().flat_map(tables::pathways::plan_steps) {
        context.print_notice(step);
    }
}

/// Returns the command that adds the search's patient to a service's waiting list.
fn wait_command(service: &str, person: Option<Uuid>) -> String {
    let person = person.map(|id| format!(" --person {id}")).unwrap_or_default();
    format!("cupo booking wait {service}{person}")
}

fn is_not_offered_anywhere(response: &SearchPlacesResponse) -> bool {
    response.remedies.as_ref().is_some_and(|remedies| remedies.nowhere)
}

fn print_no_place(context: &Context, not_offered_anywhere: bool) {
    let notice = if not_offered_anywhere {
        t!("notice-no-such-place-anywhere")
    } else {
        t!("notice-no-place-free-now")
    };
    context.print_notice(notice.into());
}

/// If a new referral is still searching and no place matches its need, returns suggestions for
/// widening the search. Errors are ignored, because the referral has already been created.
pub(crate) async fn referral_hints(
    context: &Context,
    requested: Option<CreateReferralRequest>,
    created: &ReferralChangeResponse,
) -> Option<Remedies> {
    let requested = requested?;
    if created.stage() != ReferralStage::Searching {
        return None;
    }

    let request = SearchPlacesRequest {
        need: requested.need,
        origin: requested.origin,
        limit: 1,
        person: requested.person,
        triage: requested.triage,
        ask: true,
        known_at: requested.known_at,
        view: CandidateView::Full.into(),
        author: context.session.author(),
        ..Default::default()
    };
    let response = request!(context, read, BookingServiceClient::search_places, request).ok()?;
    if response.candidates.is_empty() { response.remedies } else { None }
}

/// Prints the hints for relaxing a search.
///
/// # Errors
/// Fails if writing to stderr fails.
pub(crate) fn print_hints(context: &Context, remedies: &Remedies) -> Result<(), CommandError> {
    print_no_place(context, remedies.nowhere);
    print_supplement(context, &tables::REMEDY, &tables::remedies(remedies))
}

/// Prints a supplementary table to stderr, in table format only.
fn print_supplement<T>(
    context: &Context,
    sheet: &TableSchema<T>,
    rows: &[Row<T>],
) -> Result<(), CommandError> {
    if context.format == Format::Table && !rows.is_empty() {
        print_stderr(&"");
        let mut printer = Printer::new(io::stderr(), Format::Table, context.language);
        printer.print_table(sheet, rows)?;
    }
    Ok(())
}

fn search_request(context: &Context, args: &FindArgs) -> SearchPlacesRequest {
    SearchPlacesRequest {
        need: Some(need_from_args(args)),
        limit: args.limit,
        // Another node may not have applied the CURP's registration yet.
        consistency: args
            .need
            .curp
            .is_some()
            .then_some(Consistency { want: Some(Want::Linearizable(true)) }),
        person: person_bytes(args.person),
        triage: args.triage.unwrap_or_default(),
        ask: args.ask_person,
        known_at: facility_name_or_empty(args.known_at),
        view: CandidateView::Full.into(),
        author: context.session.author(),
        hours: args.suiting.to_message(),
        days: args.days,
        same_day: args.same_day.clone(),
        origin: facility_name_or_empty(args.origin),
    }
}

fn need_from_args(args: &FindArgs) -> Need {
    let institutions = args.institutions.iter();
    Need {
        radius_metres: args.within.unwrap_or_default(),
        institutions: institutions
            .map(|code| Name::Institution(&code.to_uppercase()).to_string())
            .collect(),
        ..crate::commands::options::need::to_need_message(&args.need)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn wait_command_repeats_the_patient_of_the_search() {
        let id = Uuid::from_u128(7);
        assert_eq!(wait_command("S", Some(id)), format!("cupo booking wait S --person {id}"));
        assert_eq!(wait_command("S", None), "cupo booking wait S");
    }
}

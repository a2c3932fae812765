//! `cupo ward`.

use super::facility::get;
use super::table_files::{read_table, with_file_name};
use super::{CommandError, Context};
use api::convert::capacity;
use api::limits::WARD_COUNTS_MAX;
use api::names::{Name, NameField};
use api::reason;
use api::v1::booking_service_client::BookingServiceClient;
use api::v1::capacity_service_client::CapacityServiceClient;
use api::v1::{
    BedCount, Capacity, CountedWard, ErrorReason, Facility, GetCapacityRequest,
    ListBookingsRequest, Outcome, ReportCapacityRequest, WardCount,
};
use calendar::{Zone, rfc3339};
use clap::{Args, Subcommand};
use client::ClientError;
use client::limits::PAGE_SIZE_MAX;
use errors::{Exit, Explain, LocalError};
use i18n::{Texts, localize, t};
use input::counts::{self, ParsedWardCount, RawCounts, is_unchanged_keyword};
use input::values;
use input::values::time::{self, TimeInput};
use input::values::{ValueError, invalid};
use ledger::model::{Clues, Moment, ServiceCode};
use output::{Cell, Format, sheet, tables};
use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};
use tonic::Code;
use uuid::Uuid;

/// Subcommands for ward bed counts.
#[derive(Debug, Subcommand)]
pub enum WardCommand {
    #[command(about = localize(t!("help-ward-report")))]
    Report(WardReport),
    #[command(about = localize(t!("help-ward-list")))]
    List {
        #[arg(value_parser = values::parse_clues, value_name = "CLUES",
            help = localize(t!("help-facility-any-clues")))]
        clues: Clues,
    },
    #[command(about = localize(t!("help-ward-board")))]
    Beds {
        #[arg(value_parser = values::parse_clues, value_name = "CLUES",
            help = localize(t!("help-facility-any-clues")))]
        clues: Clues,
        #[arg(value_name = "CODE", help = localize(t!("help-ward-board-service")))]
        service: Option<String>,
    },
}

/// Arguments of `cupo ward report`.
#[derive(Clone, Debug, Args)]
pub struct WardReport {
    #[arg(value_parser = values::parse_clues, value_name = "CLUES",
        required_unless_present = "table", help = localize(t!("help-facility-any-clues")))]
    pub clues: Option<Clues>,
    #[arg(value_name = "CODE|as-before", required_unless_present = "table",
        conflicts_with = "table",
        help = localize(t!("help-ward-report-service")))]
    pub service: Option<String>,
    #[arg(value_name = "as-before", value_parser = parse_repeat_last, conflicts_with = "Beds",
        help = localize(t!("help-ward-report-unchanged")))]
    pub unchanged: Option<RepeatLastReport>,
    #[arg(long = "file", alias = "table",
        value_name = "FILE", conflicts_with = "Beds",
        help = localize(t!("help-ward-report-table")))]
    pub table: Option<PathBuf>,
    /// The counts.
    #[command(flatten)]
    pub beds: Beds,
    #[arg(long = "counted-at", alias = "counted",
        value_name = "TIME", value_parser = time::parse_past_time,
        conflicts_with = "table",
        help = localize(t!("help-ward-report-counted")))]
    pub counted: Option<TimeInput>,
}

/// Bed counts by occupancy and by operational status.
#[derive(Clone, Copy, Debug, Args)]
pub struct Beds {
    #[arg(long, value_name = "N", help = localize(t!("help-ward-beds-free")))]
    free: Option<u32>,
    #[arg(long, value_name = "N", help = localize(t!("help-ward-beds-occupied")))]
    occupied: Option<u32>,
    #[arg(long, value_name = "N", help = localize(t!("help-ward-beds-dirty")))]
    dirty: Option<u32>,
    #[arg(long, value_name = "N", help = localize(t!("help-ward-beds-cleaning")))]
    cleaning: Option<u32>,
    #[arg(long, value_name = "N", help = localize(t!("help-ward-beds-out-of-order")))]
    out_of_order: Option<u32>,
    #[arg(long, value_name = "N",
        help = localize(t!("help-ward-beds-open")))]
    open: Option<u32>,
    #[arg(long, value_name = "N",
        help = localize(t!("help-ward-beds-blocked")))]
    blocked: Option<u32>,
    #[arg(long, value_name = "N", help = localize(t!("help-ward-beds-surge")))]
    surge: Option<u32>,
    #[arg(long, value_name = "N", help = localize(t!("help-ward-beds-closed")))]
    closed: Option<u32>,
    #[arg(long, value_name = "N",
        help = localize(t!("help-ward-beds-available")))]
    available: Option<u32>,
}

/// The `as-before` keyword, which repeats the last report.
#[derive(Clone, Copy, Debug)]
pub struct RepeatLastReport;

fn parse_repeat_last(text: &str) -> Result<RepeatLastReport, ValueError> {
    if is_unchanged_keyword(text) {
        Ok(RepeatLastReport)
    } else {
        Err(invalid(t!("cli-only-as-before-allowed")))
    }
}

/// Runs `cupo ward`.
///
/// # Errors
/// Fails if the input is invalid or a call fails.
pub async fn run(context: &Context, command: WardCommand) -> Result<Exit, CommandError> {
    match command {
        WardCommand::Report(args) => report(context, &args).await,
        WardCommand::List { clues } => list(context, clues).await,
        WardCommand::Beds { clues, service } => list_beds(context, clues, service).await,
    }
}

/// Returns the keys of the rarely used bed-count columns that are zero in this row, so that the
/// table can hide them.
fn zero_columns(row: &[Cell]) -> Vec<&'static str> {
    let rare = ["dirty", "cleaning", "out_of_order", "blocked", "surge", "closed"];
    let zeros = tables::WARD.columns().iter().zip(row).filter(|(_, cell)| **cell == Cell::Count(0));
    zeros.map(|(column, _)| column.key).filter(|key| rare.contains(key)).collect()
}

/// Returns the keys of the columns whose values follow from the other counts. CSV output leaves
/// them empty, so that users who edit the file need not update them.
fn derived_columns(beds: &Capacity) -> Vec<&'static str> {
    let normalize = |counted: Option<BedCount>, available| {
        let count = WardCount { beds: counted, available, ..Default::default() };
        capacity::parse_ward_count(&count).ok().flatten()
    };
    let full_count = normalize(beds.beds, beds.reported_available);
    let without_open = beds.beds.map(|counted| BedCount { open: 0, ..counted });
    let mut derived_columns = Vec::new();
    if normalize(without_open, beds.reported_available) == full_count {
        derived_columns.push("open");
    }
    // An import subtracts unusable beds from the free ones unless the row states both numbers.
    let is_all_open =
        full_count.is_none_or(|(count, _)| count.usable_total() == u64::from(count.open));
    if is_all_open && normalize(beds.beds, None) == full_count {
        derived_columns.push("available");
    }
    derived_columns
}

async fn list(context: &Context, clues: Clues) -> Result<Exit, CommandError> {
    let facility = context.get_facility(clues).await?;
    let beds = get::fetch_bed_counts(context, &facility).await?;
    let row = |beds: &Capacity| {
        let row = tables::ward(beds, &facility.time_zone);
        let omitted = match context.format {
            Format::Table => zero_columns(&row),
            Format::Csv | Format::Excel => derived_columns(beds),
            Format::Json | Format::Ndjson => Vec::new(),
        };
        row.with_cleared_columns(&tables::WARD, &omitted)
    };
    context.print_page(&tables::WARD, beds.iter().map(row), String::new())
}

/// Prints the bed board of one ward, or of all wards of a facility.
async fn list_beds(
    context: &Context,
    clues: Clues,
    service: Option<String>,
) -> Result<Exit, CommandError> {
    let wards = match service {
        Some(code) => {
            let code = input::service::code_from_name(&code).map_or(code, |code| code.to_string());
            let name = Name::Service { clues: clues.as_str(), code: code.as_str() }.to_string();
            let request = GetCapacityRequest { name, consistency: None };
            let response = request!(context, read, CapacityServiceClient::get_capacity, request)?;
            response.capacity.into_iter().collect()
        }
        None => get::fetch_bed_counts(context, &context.get_facility(clues).await?).await?,
    };
    let has_bookings = wards.iter().flat_map(|ward| &ward.board).any(|bed| bed.number > 0);
    let ids = if has_bookings { fetch_booking_ids(context, clues).await? } else { BTreeMap::new() };
    let mut rows = Vec::new();
    for ward in &wards {
        for bed in &ward.board {
            let booking = ids.get(&(ward.name.code().to_owned(), bed.number));
            rows.push(tables::bed(ward, bed, booking.copied()));
        }
    }
    context.print_table(&tables::BED, &rows)?;
    if rows.is_empty() {
        context.print_notice(t!("cli-no-bed-board", clues));
    }
    Ok(Exit::Success)
}

/// Returns the IDs of a facility's bed bookings by service and number, if the caller may list them.
async fn fetch_booking_ids(
    context: &Context,
    clues: Clues,
) -> Result<BTreeMap<(String, u64), u64>, CommandError> {
    let parent = Name::Facility(clues.as_str()).to_string();
    let request = ListBookingsRequest { parent, page_size: PAGE_SIZE_MAX, ..Default::default() };
    let pages = client::pages!(BookingServiceClient::list_bookings, request);
    let bookings = match pages.collect(&context.session, |page| page.commitments).await {
        Err(ClientError::Rejected { status, .. })
            if matches!(status.code(), Code::PermissionDenied | Code::Unauthenticated) =>
        {
            Vec::new()
        }
        bookings => bookings?,
    };

    let beds = bookings.iter().filter(|booking| booking.number > 0);
    Ok(beds.map(|bed| ((bed.service.code().to_owned(), bed.number), bed.id)).collect())
}

/// Validates all counts, then sends them.
async fn report(context: &Context, args: &WardReport) -> Result<Exit, CommandError> {
    let counts = match &args.table {
        Some(file) => read_count_table(context, file, args.clues).await?,
        None => vec![count_from_args(args).map_err(LocalError::impossible)?],
    };
    let mut zones = BTreeMap::new();
    for clues in counts::facilities_needing_zone(&counts) {
        let zone = Zone::parse(&context.get_facility(clues).await?.time_zone);
        zones.insert(clues, zone.unwrap_or(Zone::UTC));
    }
    let counts = counts::resolve_times(counts, &zones)?;
    let mut wards = Vec::with_capacity(counts.len());
    for part in counts.chunks(WARD_COUNTS_MAX) {
        wards.extend(send(context, part.to_vec(), wards.is_empty()).await?);
    }
    let rows: Vec<_> = wards.iter().map(|ward| row(context, ward, &zones)).collect();
    context.print_table(&COLUMNS, &rows)?;
    if rows.is_empty() {
        context.print_notice(t!("notice-no-results").into());
    }
    let reasons = wards.iter().filter_map(|ward| ward.outcome.as_ref().map(Outcome::reason));
    let rejection = reasons.into_iter().find(|reason| *reason != ErrorReason::Unspecified);
    Ok(rejection.map_or(Exit::Success, |reason| reason::catalogue_entry(reason).exit))
}

async fn send(
    context: &Context,
    counts: Vec<WardCount>,
    is_first: bool,
) -> Result<Vec<CountedWard>, CommandError> {
    let (author, first) = context.author_and_request_id();
    let request_id = if is_first { first } else { Uuid::now_v7().to_string() };
    let request = ReportCapacityRequest { counts, policy_version: None, author, request_id };
    Ok(request!(context, send, CapacityServiceClient::report_capacity, request)?.wards)
}

async fn read_count_table(
    context: &Context,
    file: &Path,
    facility: Option<Clues>,
) -> Result<Vec<ParsedWardCount>, CommandError> {
    let bytes = read_table(file).map_err(|error| with_file_name(file, error))?;
    let counts =
        context.with_warnings(|warnings| counts::read_counts(&bytes, facility, warnings))?;
    let mut wards = BTreeMap::new();
    for clues in counts.iter().map(|count| count.clues).collect::<BTreeSet<_>>() {
        // Build the ward names from the facility code given in the table, which may be a former
        // code, so that they match the table's rows.
        let facility_stub =
            Facility { name: Name::Facility(clues.as_str()).to_string(), ..Default::default() };
        let beds = match get::fetch_bed_counts(context, &facility_stub).await {
            Err(CommandError::Client(error)) if error.explain().exit == Exit::NotFound => {
                Vec::new()
            }
            beds => beds?,
        };
        let name = |capacity: &Capacity| {
            Name::Service { clues: clues.as_str(), code: capacity.name.code() }.to_string()
        };
        wards.extend(beds.into_iter().map(|capacity| (name(&capacity), capacity)));
    }
    Ok(context.with_warnings(|warnings| counts::match_wards(counts, &wards, warnings))?)
}

/// Builds the count of one ward, or of a whole hospital, from the arguments.
fn count_from_args(args: &WardReport) -> Result<ParsedWardCount, Texts<String>> {
    let missing = invalid(t!("cli-clues-service-missing"));
    let (Some(clues), Some(service)) = (args.clues, &args.service) else {
        return Err(missing.texts());
    };
    let counted_at = args.counted;
    let Beds { free, occupied, dirty, cleaning, out_of_order, .. } = args.beds;
    let Beds { open, blocked, surge, closed, available, .. } = args.beds;
    let numbers: RawCounts =
        [free, occupied, dirty, cleaning, out_of_order, open, blocked, surge, closed, available];
    let is_whole_facility = is_unchanged_keyword(service);
    if is_whole_facility && numbers.iter().any(Option::is_some) {
        let problem = invalid(t!("cli-before-applies-whole"));
        return Err(problem.texts());
    }
    let code = input::service::code_from_name(service);
    let service = code.as_ref().map_or(service.as_str(), ServiceCode::as_str);
    let name = if is_whole_facility {
        Name::Facility(clues.as_str()).to_string()
    } else {
        Name::Service { clues: clues.as_str(), code: service }.to_string()
    };
    let message = if is_whole_facility || args.unchanged.is_some() {
        WardCount { name, as_before: true, ..Default::default() }
    } else {
        counts::build_ward_count(name, numbers)?
    };
    Ok(ParsedWardCount {
        line: 0,
        clues,
        message,
        counted_at,
        from_printed_list: false,
        kind: None,
    })
}

const ACCEPTED_LABEL: Cell =
    Cell::Label { code: "accepted", names: t!("cli-ward-report-accepted") };
const REJECTED_LABEL: Cell = Cell::Label { code: "refused", names: t!("cli-ward-report-rejected") };

sheet! {
    /// A table row for the outcome of reporting one ward's bed count, with the beds that can now be
    /// booked.
    COLUMNS row(context: &Context, ward: &CountedWard, zones: &BTreeMap<Clues, Zone>) {
        let clues = ward.name.clues();
        let service = ward.name.code();
        let outcome = outcome(ward, Clues::parse(clues).ok().and_then(|clues| zones.get(&clues)));
        let beds = ward.capacity.as_ref();
        let is_rejected = outcome.reason() != ErrorReason::Unspecified;
        let number = |number: Option<u32>| number.map_or(Cell::Empty, |n| Cell::Count(n.into()));
        "clues" t!("column-ward-report-clues") => Cell::text(clues);
        "service" t!("column-ward-report-service") => Cell::text(service);
        "result" t!("column-ward-report-result") =>
            if is_rejected { REJECTED_LABEL } else { ACCEPTED_LABEL };
        "available" t!("column-ward-report-available") =>
            number(beds.and_then(|beds| beds.reported_available));
        "bookable" t!("column-ward-report-bookable") => number(beds.map(|beds| beds.available));
        "committed" t!("column-ward-report-committed") => number(beds.map(|beds| beds.committed));
        "reason" t!("column-ward-report-reason") => if is_rejected {
            Cell::text(reason::name(outcome.reason()))
        } else {
            Cell::Empty
        };
        "explanation" t!("column-ward-report-explanation") =>
            Cell::text(explain_outcome(ward, &outcome).into_language(context.language));
    }
}

/// Returns the outcome of a ward's count, with its times in the hospital's local time.
fn outcome(ward: &CountedWard, zone: Option<&Zone>) -> Outcome {
    let mut outcome = ward.outcome.clone().unwrap_or_default();
    if let Some(zone) = zone {
        outcome.metadata.values_mut().for_each(|value| localize_time(value, *zone));
    }
    outcome
}

/// Converts a metadata value to local time if it is a timestamp.
fn localize_time(value: &mut String, zone: Zone) {
    if let Ok(moment) = rfc3339::parse(value) {
        *value = rfc3339::format_local(Moment::from_seconds(moment.seconds()), zone);
    }
}

/// Explains why a count was rejected, or why fewer beds are bookable than it reports as available.
fn explain_outcome(ward: &CountedWard, outcome: &Outcome) -> Texts<String> {
    if let Some(rejection) = tables::rejection_text(outcome) {
        return rejection;
    }
    let place = format!("{} {}", ward.name.clues(), ward.name.code());
    let confirm = format!("cupo facility confirm {place} --beds N");
    let beds = ward.capacity.clone().unwrap_or_default();
    let reserved = beds.reported_available.unwrap_or_default().saturating_sub(beds.available);
    // When a count is reported again, its outcome does not say that it exceeds the ward's
    // registered beds. Assume that it does if the gap between the reported and the bookable beds is
    // larger than the number of held and booked beds.
    let excess_over = (reserved > beds.committed && beds.registered > 0).then_some(beds.registered);
    let held_above = outcome.claim_held_above.or(excess_over);

    if outcome.proposed_beds.is_some() {
        t!("cli-beds-unconfirmed", confirm)
    } else if let Some(registered) = held_above {
        t!("cli-beds-above-registered", registered, confirm)
    } else if let Some(by) = outcome.overcommitted {
        t!("cli-incoming-lack-beds", by)
    } else if reserved > 0 {
        t!("cli-beds-reserved", kept = reserved)
    } else {
        Default::default()
    }
}

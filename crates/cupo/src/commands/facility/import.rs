//! `cupo facility import`.

use crate::commands::change::{print_undo_hint, start_import};
use crate::commands::{CommandError, Context};
use api::Order as _;
use api::v1::ErrorReason;
use clap::Args;
use client::ClientError;
use client::import::{
    BATCH_ROWS, confirm_beds, fetch_facilities, fetch_profile, fetch_wards, import_batch,
    put_institutions,
};
use errors::{Exit, Explain, LocalError};
use i18n::{Language, Texts, localize, t};
use input::files::invalid_file_error;
use input::import::{
    Catalogue, ConfirmedBeds, Diagnostic, DiagnosticKind, ExistingFacilities, Problem, RowRejection,
};
use input::values;
use ledger::model::Moment;
use output::{Cell, Format, Row, progress, sheet};
use std::collections::BTreeMap;
use std::path::PathBuf;

/// Arguments of `cupo facility import`.
#[derive(Clone, Debug, Args)]
pub struct Import {
    #[arg(value_name = "CSV",
        help = localize(t!("help-facility-import-file")))]
    pub file: PathBuf,
    #[arg(long = "state", value_name = "OC,PL,…", value_delimiter = ',',
        value_parser = values::parse_state,
        help = localize(t!("help-facility-import-states")))]
    pub states: Vec<String>,
    #[arg(long, help = localize(t!("help-facility-import-dry-run")))]
    pub dry_run: bool,
}

sheet! {
    /// A row of the import report.
    REMARK row(remark: &Diagnostic, catalogue: &Catalogue, language: Language) {
        let (code, column, texts) = match &remark.kind {
            DiagnosticKind::Warned(warning) => (warning.code(), None, warning.texts()),
            DiagnosticKind::Skipped(skip) => (skip.code(), None, skip.texts()),
            DiagnosticKind::Rejected(rejection) => {
                (rejection.code(), catalogue.heading(rejection), rejection.texts())
            }
        };
        let (finding, names) = match &remark.kind {
            DiagnosticKind::Warned(_) => ("warned", t!("cli-warned")),
            DiagnosticKind::Skipped(_) => ("skipped", t!("cli-skipped")),
            DiagnosticKind::Rejected(_) => ("refused", t!("cli-rejected")),
        };
        "line" t!("column-remark-line") => Cell::Number(remark.line);
        "clues" t!("column-remark-clues") => Cell::text(remark.clues.clone());
        "finding" t!("column-remark-finding") => Cell::Label { code: finding, names };
        "code" t!("column-remark-code") => Cell::text(code);
        "column" t!("column-remark-column") => column.map_or(Cell::Empty, Cell::text);
        "explanation" t!("column-remark-explanation") => Cell::text(texts.into_language(language));
    }
}

sheet! {
    /// The JSON output: the counts, with the report nested in them.
    SUMMARY summary(counts: ImportCounts, dry_run: bool, report: Vec<Row<REMARK>>) {
        "dry_run" t!("column-summary-dry-run") => Cell::Flag(dry_run);
        "rows" t!("column-summary-rows") => Cell::Count(counts.rows);
        "imported" t!("column-summary-imported") => Cell::Count(counts.imported);
        "unchanged" t!("column-summary-unchanged") => Cell::Count(counts.unchanged);
        "warned" t!("column-summary-warned") => Cell::Count(counts.warned);
        "skipped" t!("column-summary-skipped") => Cell::Count(counts.skipped);
        "refused" t!("column-summary-refused") => Cell::Count(counts.rejected_rows);
        "other_states" t!("column-summary-other-states") => Cell::Count(counts.other_states);
        "report" t!("column-summary-report") => Cell::Records(REMARK.with_rows(report));
    }
}

/// Maximum number of report rows in table format. Machine-readable formats get all of them.
const LINES_SHOWN_MAX: usize = 100;

/// The number of facilities sent per request when importing a service sheet. Each facility may have
/// 256 services, and a request must stay below the server's message size limit.
const SHEET_BATCH_FACILITIES: usize = 50;

/// Imports a catalogue or a service sheet, or only validates it in a dry run. A facility's former
/// codes are recorded as replaced today, because the catalogue does not say when they changed. The
/// report goes to stdout, the counts and a progress bar to stderr.
///
/// # Errors
/// Fails if the file cannot be parsed, a selected state has no row, or the cluster rejects the
/// import.
pub async fn run(context: &Context, args: &Import, today: Moment) -> Result<Exit, CommandError> {
    let bytes = crate::commands::table_files::read_table(&args.file)?;
    let mut catalogue = Catalogue::read_states(&bytes, today, &args.states)?;
    context.warn(&catalogue.warnings);
    let states = catalogue.states.unmatched().join(", ");
    if !states.is_empty() {
        return Err(LocalError::impossible(t!("import-no-rows-of-states", states)).into());
    }
    let mut sheet_summary = None;
    let mut start = None;
    if catalogue.service_sheet.is_some() {
        sheet_summary =
            Some(import_service_sheet(context, &mut catalogue, args, &mut start).await?);
    } else if args.dry_run {
        preview_catalogue(context, &mut catalogue).await?;
    } else {
        start = import_catalogue(context, &mut catalogue).await?;
    }
    let shown_count = match context.format {
        Format::Table => LINES_SHOWN_MAX,
        _ => usize::MAX,
    };
    let rows: Vec<_> = catalogue
        .diagnostics
        .iter()
        .take(shown_count)
        .map(|remark| row(remark, &catalogue, context.language))
        .collect();
    let counts = ImportCounts::from_catalogue(&catalogue);
    let shown_count = rows.len();
    if context.format == Format::Json {
        context.print_record(&SUMMARY, &summary(counts, args.dry_run, rows))?;
    } else if !rows.is_empty() {
        context.print_table(&REMARK, &rows)?;
    }
    let omitted = catalogue.diagnostics.len() - shown_count.min(catalogue.diagnostics.len());
    context.print_notice(sheet_summary.unwrap_or_else(|| counts.summary(args.dry_run)));
    if catalogue.states.is_active() {
        context.print_notice(t!("import-rows-of-other-states", count = counts.other_states));
    }
    if omitted > 0 {
        context.print_notice(t!("cli-report-truncated", left = omitted));
    }
    print_undo_hint(context, start).await;
    Ok(if catalogue.has_rejections() { Exit::Other } else { Exit::Success })
}

/// Compares a published catalogue with the cluster, if it can be reached.
async fn preview_catalogue(
    context: &Context,
    catalogue: &mut Catalogue,
) -> Result<(), CommandError> {
    let existing = match fetch_facilities(&context.session).await {
        Ok(facilities) => ExistingFacilities::new(facilities),
        Err(error) => {
            let cause = CommandError::from(error).explain().description;
            context.print_notice(t!("setup-sheet-not-compared", cause));
            return Ok(());
        }
    };
    if catalogue.lacks_types {
        preserve_existing_profiles(context, catalogue).await?;
    }
    catalogue.unchanged_count = catalogue.compare_with(&existing).len() as u64;
    catalogue.warn_of_differences(&existing);
    print_effect(context, catalogue, &existing, catalogue.unchanged_count as usize);
    Ok(())
}

/// Prints how many facilities an import adds, and how many it changes.
fn print_effect(
    context: &Context,
    catalogue: &Catalogue,
    existing: &ExistingFacilities,
    unchanged: usize,
) {
    let known = catalogue.facilities.iter().filter(|(_, row)| existing.find(row).is_some()).count();
    let added = catalogue.facilities.len() - known;
    context.print_notice(t!("change-catalogue", added, changed = known - unchanged));
}

/// Imports the valid rows of a published catalogue. Returns the result of [`send`].
async fn import_catalogue(
    context: &Context,
    catalogue: &mut Catalogue,
) -> Result<Option<u64>, CommandError> {
    if catalogue.lacks_types {
        preserve_existing_profiles(context, catalogue).await?;
    }
    // The fetch can fail because the catalogue changed while it was being listed. A state filter
    // needs the result to protect other states' facilities; otherwise it only improves the report.
    let existing = match fetch_facilities(&context.session).await {
        Ok(facilities) => ExistingFacilities::new(facilities),
        Err(error) if catalogue.states.is_active() => return Err(error.into()),
        Err(_) => ExistingFacilities::default(),
    };
    let unchanged = catalogue.compare_with(&existing);
    catalogue.warn_of_differences(&existing);
    print_effect(context, catalogue, &existing, unchanged.len());
    let start = send(context, catalogue, BATCH_ROWS).await?;
    let old = catalogue.facilities.iter().filter(|(line, _)| unchanged.contains(line));
    catalogue.unchanged_count = old.count() as u64;
    Ok(start)
}

/// Imports a service sheet, unless any row is invalid or conflicts with the cluster. Returns a
/// summary, and sets `start` to the result of [`send`].
async fn import_service_sheet(
    context: &Context,
    catalogue: &mut Catalogue,
    args: &Import,
    start: &mut Option<u64>,
) -> Result<Texts<String>, CommandError> {
    let services = || catalogue.facilities.iter().flat_map(|(_, facility)| &facility.services);
    let contents = t!(
        "setup-sheet-contents",
        facilities = catalogue.facilities.len(),
        wards = services().filter(|service| service.beds.is_some()).count(),
        beds = services().filter_map(|service| service.beds).map(u64::from).sum::<u64>(),
        clinics = services().filter(|service| service.beds.is_none()).count()
    );
    let mut new_beds = ConfirmedBeds::default();
    if !catalogue.has_rejections() {
        if catalogue.facilities.is_empty() {
            return Err(invalid_file_error(&args.file, t!("setup-sheet-empty").into()).into());
        }
        match plan_services(context, catalogue).await {
            Ok(beds) => new_beds = beds,
            // A dry run continues without the cluster, because the office that fills in the sheet
            // may have no access to it.
            Err(error) if args.dry_run => {
                let cause = error.explain().description;
                context.print_notice(t!("setup-sheet-not-compared", cause));
            }
            Err(error) => return Err(error.into()),
        }
    }
    if catalogue.has_rejections() {
        catalogue.facilities = Vec::new();
        catalogue.unchanged_count = 0;
        return Ok(t!("setup-sheet-rejected").into());
    }
    if !args.dry_run && catalogue.unchanged_count < catalogue.accepted_count() {
        *start = send(context, catalogue, SHEET_BATCH_FACILITIES).await?;
        confirm_beds(&context.session, new_beds.0).await?;
    }
    let ImportCounts { imported, unchanged, .. } = ImportCounts::from_catalogue(catalogue);
    Ok(if args.dry_run {
        t!("setup-sheet-dry-run", contents, imported, unchanged)
    } else {
        t!("setup-sheet-imported", contents, imported, unchanged)
    })
}

async fn plan_services(
    context: &Context,
    catalogue: &mut Catalogue,
) -> Result<ConfirmedBeds, ClientError> {
    let existing = ExistingFacilities::new(fetch_facilities(&context.session).await?);
    let listed: Vec<_> =
        catalogue.facilities.iter().filter_map(|(_, row)| existing.find(row)).collect();
    let confirmed = ConfirmedBeds::of(&fetch_wards(&context.session, &listed).await?);
    Ok(catalogue.plan_services(&existing, &confirmed))
}

/// Sends the catalogue's facilities to the cluster in batches. Each facility that the cluster
/// rejects is removed from `catalogue` and gets a diagnostic. Returns the first revision that the
/// import can have, if it can be undone.
async fn send(
    context: &Context,
    catalogue: &mut Catalogue,
    batch_size: usize,
) -> Result<Option<u64>, CommandError> {
    let start = start_import(context).await?;
    put_institutions(&context.session, &catalogue.institutions()).await?;
    let mut rejected: BTreeMap<u64, Diagnostic> = BTreeMap::new();
    let bar = progress(catalogue.accepted_count());
    for batch in catalogue.facilities.chunks(batch_size) {
        let rows: Vec<_> = batch.iter().map(|(_, facility)| facility).collect();
        let outcomes = import_batch(&context.session, &rows, false).await?;
        for ((line, facility), outcome) in batch.iter().zip(outcomes) {
            if outcome.reason() != ErrorReason::Unspecified {
                let mut details: Vec<_> = outcome.metadata.clone().into_iter().collect();
                details.sort_unstable();
                let problem = Problem::RejectedByCluster { reason: outcome.reason(), details };
                let rejection = RowRejection { column: None, problem };
                let clues = facility.clues.to_string();
                let kind = DiagnosticKind::Rejected(rejection);
                rejected.insert(*line, Diagnostic { line: *line, clues, kind });
            }
        }
        bar.inc(u64::try_from(batch.len()).unwrap_or(0));
    }
    bar.finish_and_clear();
    catalogue.facilities.retain(|(line, _)| !rejected.contains_key(line));
    catalogue.diagnostics.extend(rejected.into_values());
    catalogue.diagnostics.order_by_key(|remark| remark.line);
    Ok(start)
}

/// Replaces each row's facility profile (name, level, position and so on) with the one that the
/// cluster already has, if any. This is for files with fewer columns than a full catalogue, which
/// should only add codes and services.
async fn preserve_existing_profiles(
    context: &Context,
    catalogue: &mut Catalogue,
) -> Result<(), CommandError> {
    for (_, facility) in &mut catalogue.facilities {
        if let Some(existing) = fetch_profile(&context.session, facility.clues).await? {
            facility.profile = existing;
        }
    }
    Ok(())
}

/// The number of rows with each outcome.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct ImportCounts {
    rows: u64,
    imported: u64,
    unchanged: u64,
    warned: u64,
    skipped: u64,
    rejected_rows: u64,
    other_states: u64,
}

impl ImportCounts {
    fn from_catalogue(catalogue: &Catalogue) -> Self {
        let count = |predicate: fn(&DiagnosticKind) -> bool| {
            let remarks = catalogue.diagnostics.iter();
            let mut lines: Vec<u64> = remarks
                .filter(|remark| predicate(&remark.kind))
                .map(|remark| remark.line)
                .collect();
            lines.dedup();
            lines.len() as u64
        };
        Self {
            rows: catalogue.row_count,
            imported: catalogue.accepted_count().saturating_sub(catalogue.unchanged_count),
            unchanged: catalogue.unchanged_count,
            warned: count(|finding| matches!(finding, DiagnosticKind::Warned(_))),
            skipped: count(|finding| matches!(finding, DiagnosticKind::Skipped(_))),
            rejected_rows: count(|finding| matches!(finding, DiagnosticKind::Rejected(_))),
            other_states: catalogue.states.excluded_count,
        }
    }

    /// Formats the counts for display.
    fn summary(self, dry_run: bool) -> Texts<String> {
        let Self { rows, imported, unchanged, warned, skipped, rejected_rows, .. } = self;
        let texts = if dry_run { t!("cli-imported") } else { t!("cli-were-imported") };
        let old = match unchanged {
            0 => Texts::default(),
            _ => {
                t!("cli-unchanged", unchanged)
            }
        };
        t!(
            "cli-import-totals",
            rows,
            verb = texts,
            imported,
            unchanged = old,
            skipped,
            refused = rejected_rows,
            warned
        )
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn repeated_import_reports_unchanged_rows() {
        let mut catalogue = Catalogue { row_count: 5, ..Catalogue::default() };
        let country = synthetic::SyntheticCountry { seed: 1, facilities: 40 };
        let sample = country.establishments().take(3).zip(2..);
        catalogue.facilities =
            sample.map(|(establishment, line)| (line, establishment.record)).collect();
        let summary_line =
            |catalogue: &Catalogue| ImportCounts::from_catalogue(catalogue).summary(false);
        assert!(summary_line(&catalogue).en.starts_with("5 rows: 3 were imported, 0 skipped"));
        catalogue.unchanged_count = 2;
        let again = summary_line(&catalogue);
        assert!(again.en.starts_with("5 rows: 1 were imported, 2 unchanged"), "{}", again.en);
        assert!(again.es.contains("2 sin cambios"), "{}", again.es);
        let row = summary(ImportCounts::from_catalogue(&catalogue), true, Vec::new());
        assert_eq!(
            (row[2].to_csv_field(), row[3].to_csv_field()),
            ("1".to_owned(), "2".to_owned())
        );
    }
}

//! `cupo facility import`.

use crate::commands::{Context, Failure};
use clap::Args;
use errors::Exit;
use i18n::say;
use i18n::t;
use i18n::{Language, Texts};
use input::import::{
    BATCH_ROWS, Catalogue, Finding, Known, Problem, Refusal, Remark, import_batch, known_profile,
    put_institutions,
};
use ledger::model::Moment;
use output::sheet;
use output::{Cell, Format, Row, progress};
use std::collections::BTreeMap;
use std::path::PathBuf;
use wire::v1::ErrorReason;

/// Arguments of `cupo facility import`.
#[derive(Clone, Debug, Args)]
pub struct Import {
    #[arg(value_name = "CSV",
        help = say(t!("help-facility-import-file")))]
    pub file: PathBuf,
    #[arg(long, help = say(t!("help-facility-import-dry-run")))]
    pub dry_run: bool,
}

sheet! {
    /// A row of the import report.
    REMARK row(remark: &Remark, language: Language) {
        let (code, column, texts) = match &remark.finding {
            Finding::Warned(warning) => (warning.code(), None, warning.texts()),
            Finding::Skipped(skip) => (skip.code(), None, skip.texts()),
            Finding::Refused(refusal) => (refusal.code(), refusal.heading(), refusal.texts()),
        };
        let (finding, names) = match &remark.finding {
            Finding::Warned(_) => ("warned", t!("cli-warned")),
            Finding::Skipped(_) => ("skipped", t!("cli-skipped")),
            Finding::Refused(_) => ("refused", t!("cli-refused")),
        };
        "line" t!("column-remark-line") => Cell::Number(remark.line);
        "clues" t!("column-remark-clues") => Cell::text(remark.clues.clone());
        "finding" t!("column-remark-finding") => Cell::Word { code: finding, names };
        "code" t!("column-remark-code") => Cell::text(code);
        "column" t!("column-remark-column") => column.map_or(Cell::Nothing, Cell::text);
        "explanation" t!("column-remark-explanation") => Cell::text(texts.into_language(language));
    }
}

sheet! {
    /// The JSON output: the counts, with the report nested in them.
    SUMMARY summary(counts: Counts, dry_run: bool, report: Vec<Row<REMARK>>) {
        "dry_run" t!("column-summary-dry-run") => Cell::Flag(dry_run);
        "rows" t!("column-summary-rows") => Cell::Whole(counts.rows);
        "imported" t!("column-summary-imported") => Cell::Whole(counts.imported);
        "unchanged" t!("column-summary-unchanged") => Cell::Whole(counts.unchanged);
        "warned" t!("column-summary-warned") => Cell::Whole(counts.warned);
        "skipped" t!("column-summary-skipped") => Cell::Whole(counts.skipped);
        "refused" t!("column-summary-refused") => Cell::Whole(counts.refused);
        "report" t!("column-summary-report") => Cell::Records(REMARK.with(report));
    }
}

/// Maximum number of report rows in table format. Machine-readable formats get all of them.
const LINES_SHOWN_MAX: usize = 100;

/// Imports a catalogue, or only validates it in a dry run. Former codes are recorded as superseded
/// today, because the catalogue gives no date. The report goes to stdout, the counts and a progress
/// bar to stderr.
///
/// # Errors
/// Fails if the file cannot be parsed or the cluster rejects the import.
pub async fn run(context: &Context, wanted: &Import, today: Moment) -> Result<Exit, Failure> {
    let bytes = crate::commands::table_files::table(&wanted.file)?;
    let mut catalogue = Catalogue::read(&bytes, today)?;
    context.warn(&catalogue.warnings);
    if !wanted.dry_run {
        send(context, &mut catalogue).await?;
    }
    let shown = match context.format {
        Format::Table => LINES_SHOWN_MAX,
        _ => usize::MAX,
    };
    let rows: Vec<_> =
        catalogue.remarks.iter().take(shown).map(|remark| row(remark, context.language)).collect();
    let counts = Counts::of(&catalogue);
    let shown = rows.len();
    if context.format == Format::Json {
        context.thing(&SUMMARY, &summary(counts, wanted.dry_run, rows))?;
    } else if !rows.is_empty() {
        context.records(&REMARK, &rows)?;
    }
    let left = catalogue.remarks.len() - shown.min(catalogue.remarks.len());
    for line in counts.lines(wanted.dry_run, left) {
        eprintln!("{}", line.into_language(context.language));
    }
    let refused = catalogue.remarks.iter().any(|r| matches!(r.finding, Finding::Refused(_)));
    Ok(if refused { Exit::Other } else { Exit::Done })
}

/// Sends the parsed rows, and adds a remark for each row that the cluster rejects.
async fn send(context: &Context, catalogue: &mut Catalogue) -> Result<(), Failure> {
    put_institutions(&context.session, &catalogue.institutions()).await?;
    let mut refused: BTreeMap<u64, Remark> = BTreeMap::new();
    if catalogue.bare {
        keep_known(context, catalogue).await?;
    }
    // Only the report uses this, so ignore a failure, such as the catalogue changing while it is
    // listed.
    let known = Known::ask(&context.session).await.unwrap_or_default();
    let unchanged = catalogue.hold_against(&known);
    let bar = progress(catalogue.accepted());
    for batch in catalogue.facilities.chunks(BATCH_ROWS) {
        let rows: Vec<_> = batch.iter().map(|(_, facility)| facility).collect();
        let outcomes = import_batch(&context.session, &rows, false).await?;
        for ((line, facility), outcome) in batch.iter().zip(outcomes) {
            if outcome.reason() != ErrorReason::Unspecified {
                let mut details: Vec<_> = outcome.metadata.clone().into_iter().collect();
                details.sort_unstable();
                let problem = Problem::Cluster { reason: outcome.reason(), details };
                let refusal = Refusal { column: None, problem };
                let (clues, finding) = (facility.clues.to_string(), Finding::Refused(refusal));
                refused.insert(*line, Remark { line: *line, clues, finding });
            }
        }
        bar.inc(u64::try_from(batch.len()).unwrap_or(0));
    }
    bar.finish_and_clear();
    catalogue.facilities.retain(|(line, _)| !refused.contains_key(line));
    let old = catalogue.facilities.iter().filter(|(line, _)| unchanged.contains(line));
    catalogue.unchanged = old.count() as u64;
    catalogue.remarks.extend(refused.into_values());
    catalogue.remarks.sort_by_key(|remark| remark.line);
    Ok(())
}

/// Preserves the existing profile of each facility when the file has fewer columns than a full
/// catalogue. Such a file only adds codes and services.
async fn keep_known(context: &Context, catalogue: &mut Catalogue) -> Result<(), Failure> {
    for (_, facility) in &mut catalogue.facilities {
        if let Some(known) = known_profile(&context.session, facility.clues).await? {
            facility.profile = known;
        }
    }
    Ok(())
}

/// The number of rows with each outcome.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Counts {
    rows: u64,
    imported: u64,
    unchanged: u64,
    warned: u64,
    skipped: u64,
    refused: u64,
}

impl Counts {
    fn of(catalogue: &Catalogue) -> Self {
        let count = |wanted: fn(&Finding) -> bool| {
            let remarks = catalogue.remarks.iter();
            let mut lines: Vec<u64> = remarks
                .filter(|remark| wanted(&remark.finding))
                .map(|remark| remark.line)
                .collect();
            lines.dedup();
            lines.len() as u64
        };
        Self {
            rows: catalogue.rows,
            imported: catalogue.accepted() - catalogue.unchanged,
            unchanged: catalogue.unchanged,
            warned: count(|finding| matches!(finding, Finding::Warned(_))),
            skipped: count(|finding| matches!(finding, Finding::Skipped(_))),
            refused: count(|finding| matches!(finding, Finding::Refused(_))),
        }
    }

    /// Formats the counts for display, with the number of omitted report rows.
    fn lines(self, dry_run: bool, left: usize) -> Vec<Texts<String>> {
        let Self { rows, imported, unchanged, warned, skipped, refused } = self;
        let texts = match dry_run {
            true => t!("cli-imported"),
            false => t!("cli-imported-2"),
        };
        let old = match unchanged {
            0 => Texts::default(),
            _ => {
                t!("cli-unchanged-already", unchanged)
            }
        };
        let mut lines = vec![t!(
            "cli-rows-skipped-refused",
            rows,
            verb = texts,
            imported,
            unchanged = old,
            skipped,
            refused,
            warned
        )];
        if left > 0 {
            lines.push(t!("cli-more-lines-report", left));
        }
        lines
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn repeated_import_reports_unchanged_rows() {
        let mut catalogue = Catalogue { rows: 5, ..Catalogue::default() };
        let nation = synthetic::Nation { seed: 1, facilities: 40 };
        let some = nation.establishments().take(3).zip(2..);
        catalogue.facilities = some.map(|(one, line)| (line, one.record)).collect();
        let told = |catalogue: &Catalogue| Counts::of(catalogue).lines(false, 0)[0].clone();
        assert!(told(&catalogue).en.starts_with("5 rows: 3 were imported, 0 skipped"));
        catalogue.unchanged = 2;
        let again = told(&catalogue);
        assert!(again.en.starts_with("5 rows: 1 were imported, 2 already there"), "{}", again.en);
        assert!(again.es.contains("2 ya estaban igual"), "{}", again.es);
        let row = summary(Counts::of(&catalogue), true, Vec::new());
        assert_eq!((row[2].field(), row[3].field()), ("1".to_owned(), "2".to_owned()));
    }
}

//! Prints the results: as a table for a person at a terminal, and otherwise as lines of JSON.

use i18n::{process, t};
use indicatif::{ProgressBar, ProgressStyle};
use output::{Cell, Format, Printer, Row, sheet, terminal_width};
use serde_json::Value;
use std::io::{self, IsTerminal};
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::Duration;

/// The table of the running benchmark; `None` if results are printed as JSON.
static PENDING_TABLE: Mutex<Option<PendingTable>> = Mutex::new(None);

/// The rows that are printed when the benchmark ends, and the progress that is shown until then.
struct PendingTable {
    rows: Vec<Row<RESULTS>>,
    progress: ProgressBar,
}

sheet! {
    /// One result.
    RESULTS result_row(result: &Value) {
        let decimal = |number: &Value, divisor: f64, decimals| {
            let cell = |value| Cell::Decimal { value: value / divisor, decimals };
            number.as_f64().map_or(Cell::Empty, cell)
        };
        let latency = &result["latency_micros"];
        "measurement" t!("column-bench-measurement") => Cell::text(name_of(result));
        "per_second" t!("column-bench-per-second") => decimal(&result["per_second"], 1.0, 0);
        "median" t!("column-bench-median") => decimal(&latency["p50"], 1_000.0, 2);
        "p99" t!("column-bench-p99") => decimal(&latency["p99"], 1_000.0, 2);
        "failed" t!("column-bench-failed") => decimal(&result["failed"], 1.0, 0);
        "details" t!("column-bench-details") => Cell::text(details(result));
    }
}

/// Chooses how this run's results are printed.
pub fn begin(format: Format) {
    if format == Format::Table && io::stdout().is_terminal() {
        let style = ProgressStyle::with_template("{spinner} {elapsed_precise} {wide_msg}");
        let progress = ProgressBar::new_spinner()
            .with_style(style.unwrap_or_else(|_| ProgressStyle::default_spinner()))
            .with_message(t!(process::current(), "cli-bench-starting"));
        progress.enable_steady_tick(Duration::from_millis(500));
        *pending_table() = Some(PendingTable { rows: Vec::new(), progress });
    }
}

/// Reports one result: a JSON object whose `measurement` field names it.
#[allow(clippy::print_stdout, reason = "the results are the command's output")]
pub fn report(result: &Value) {
    let Some(PendingTable { rows, progress }) = &mut *pending_table() else {
        return println!("{result}");
    };
    rows.push(result_row(result));
    let (language, measurement) = (process::current(), name_of(result));
    let message = t!(language, "cli-bench-measuring", measurement = measurement);
    progress.set_message(message);
}

/// Prints the table of the results reported so far, if there is one.
pub fn finish() -> io::Result<()> {
    let Some(PendingTable { rows, progress }) = pending_table().take() else { return Ok(()) };
    progress.finish_and_clear();
    if rows.is_empty() {
        return Ok(());
    }
    let printer = Printer::new(io::stdout(), Format::Table, process::current());
    printer.with_max_width(terminal_width()).print_table(&RESULTS, &rows)
}

fn pending_table() -> MutexGuard<'static, Option<PendingTable>> {
    PENDING_TABLE.lock().unwrap_or_else(PoisonError::into_inner)
}

fn name_of(result: &Value) -> &str {
    result["measurement"].as_str().unwrap_or_default()
}

/// Lists a measurement's parameters, or all fields of a summary, without the descriptive texts.
fn details(result: &Value) -> String {
    let fields = result.get("parameters").unwrap_or(result).as_object().into_iter().flatten();
    let is_shown = |(key, value): &(&String, &Value)| {
        !value.is_null() && !["measurement", "operation", "latency_of"].contains(&key.as_str())
    };
    let pairs = fields.filter(is_shown).map(|(key, value)| format!("{key}={value}"));
    pairs.collect::<Vec<_>>().join(" ").replace('"', "")
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::measurement::Measurement;
    use i18n::Language;
    use serde_json::json;

    #[test]
    fn table_shows_measurements_and_summaries() {
        let mut measured = Measurement::new();
        (measured.counted_for_rate, measured.elapsed) = (900, Duration::from_secs(2));
        measured.record_latency(Duration::from_micros(1_500));
        let parameters = json!({ "in_flight": 64, "rate": null, "operation": "one booking" });
        let summary = json!({ "measurement": "verify_to_echo", "ratio": 0.5 });
        let rows = [measured.to_json("unary", &parameters), summary].map(|line| result_row(&line));
        let mut text = Vec::new();
        Printer::new(&mut text, Format::Table, Language::En).print_table(&RESULTS, &rows).unwrap();
        let text = String::from_utf8(text).unwrap();
        let words = |line: &str| line.split_whitespace().collect::<Vec<_>>().join(" ");
        let lines: Vec<_> = text.lines().skip(1).map(words).collect();
        assert_eq!(
            lines,
            ["unary 450 1.50 1.50 0 in_flight=64", "verify_to_echo – – – – ratio=0.5"]
        );
    }
}

//! The Markdown report: headline, tables and assumptions.

use super::headline::{format_percent, format_thousands, headline};
use super::state_name;
use crate::capacity::{
    Category, Cell, ExchangeMode, GroupKey, MIN_PUBLISHED_COUNT, ModeResult, OutcomeCounts,
    Scenario,
};
use std::collections::BTreeSet;
use std::fmt::Write as _;

/// The categories in report order, with their titles.
const CATEGORIES: [(Category, &str); 3] = [
    (Category::Bed, "Non-emergency beds"),
    (Category::Emergency, "Emergencies"),
    (Category::Visit, "Specialist visits"),
];

pub fn report(scenario: &Scenario, results: &[ModeResult]) -> String {
    let mut text = format!("# {}\n\n{}\n", scenario.title, headline(results));
    for (category, title) in CATEGORIES {
        if results.iter().all(|result| result.counters.sum(category, |_| true).requests == 0) {
            continue;
        }
        write_line(&mut text, &format!("\n## {title}\n"));
        write_outcomes(&mut text, category, results);
        write_line(&mut text, "\nWithout a timely, nearby place, by institution:\n");
        write_institutions(&mut text, category, scenario, results);
        write_line(&mut text, "\nWithout a timely, nearby place, by state:\n");
        write_states(&mut text, category, results);
    }
    write_line(&mut text, "\n![by day](days.svg)\n\n![by state](states.svg)\n");
    write_line(&mut text, "![kilometres](kilometres.svg)\n\n## Who treated whose patients\n");
    for exchange in [ExchangeMode::Alone, ExchangeMode::Consent(600)] {
        write_balance(&mut text, scenario, results, exchange);
    }
    write_line(&mut text, "\n## Assumptions\n\n| subject | value | source |\n|---|---|---|");
    for assumption in &scenario.assumptions {
        write_line(
            &mut text,
            &format!("| {} | {} | {} |", assumption.subject, assumption.value, assumption.source),
        );
    }
    write_line(&mut text, "\nFinal ledger state:\n");
    for result in results {
        let commands = format_thousands(result.final_state.commands);
        let digest = result.final_state.digest.0;
        write_line(
            &mut text,
            &format!("- {}: {commands} commands, digest {digest:016x}", result.exchange),
        );
    }
    text
}

fn write_line(text: &mut String, content: &str) {
    writeln!(text, "{content}").expect("writing to a String cannot fail");
}

fn write_outcomes(text: &mut String, category: Category, results: &[ModeResult]) {
    write_line(
        text,
        "| | requests | timely, nearby | timely, far | late | no place | at another \
         institution | minutes until booked, p50 / p90 | hours until arrival, p50 / p90 | km, \
         p50 / p90 |\n|---|---|---|---|---|---|---|---|---|---|",
    );
    for result in results {
        let counts = result.counters.sum(category, |_| true);
        let OutcomeCounts { requests, near, far, late, unplaced, crossed, .. } = counts;
        let share = |part: u64| {
            format!("{} ({})", format_thousands(part), format_percent(part.into(), requests))
        };
        let spread = |spread: &crate::capacity::Histogram| {
            let quantile =
                |permille| spread.quantile(permille).map_or("–".into(), |n| n.to_string());
            format!("{} / {}", quantile(500), quantile(900))
        };
        write_line(
            text,
            &format!(
                "| {} | {} | {} | {} | {} | {} | {} | {} | {} | {} |",
                result.exchange,
                format_thousands(requests),
                share(near),
                share(far),
                share(late),
                share(unplaced),
                share(crossed),
                spread(&counts.minutes_to_booking),
                spread(&counts.hours_to_arrival),
                spread(&counts.kilometres),
            ),
        );
    }
}

fn write_institutions(
    text: &mut String,
    category: Category,
    scenario: &Scenario,
    results: &[ModeResult],
) {
    write_header(text, "institution", results);
    for (code, name) in &scenario.institutions {
        write_row(text, name, category, results, |group| group.home == *code);
    }
}

fn write_states(text: &mut String, category: Category, results: &[ModeResult]) {
    let groups = results.iter().flat_map(|result| result.counters.groups().keys());
    let states: BTreeSet<u8> = groups.map(|group| group.state).collect();
    write_header(text, "state", results);
    for state in states {
        write_row(text, state_name(state), category, results, |group| group.state == state);
    }
}

fn write_header(text: &mut String, content: &str, results: &[ModeResult]) {
    let exchanges: Vec<String> = results.iter().map(|result| result.exchange.to_string()).collect();
    write_line(text, &format!("| {content} | requests | {} |", exchanges.join(" | ")));
    write_line(text, &format!("|---|---|{}", "---|".repeat(results.len())));
}

fn write_row(
    text: &mut String,
    name: &str,
    category: Category,
    results: &[ModeResult],
    filter: impl Fn(&GroupKey) -> bool + Copy,
) {
    let all: Vec<OutcomeCounts> =
        results.iter().map(|result| result.counters.sum(category, filter)).collect();
    let requests = all.first().map_or(0, |counts| counts.requests);
    if requests == 0 {
        return;
    }
    let value: Vec<String> = all
        .iter()
        .map(|counts| {
            let unmet = counts.unmet_count();
            format!(
                "{} ({})",
                format_thousands(unmet),
                format_percent(unmet.into(), counts.requests)
            )
        })
        .collect();
    write_line(
        text,
        &format!("| {name} | {} | {} |", format_thousands(requests), value.join(" | ")),
    );
}

/// Writes the balance table. Rows are the patients' institutions, and columns the treating ones.
fn write_balance(
    text: &mut String,
    scenario: &Scenario,
    results: &[ModeResult],
    exchange: ExchangeMode,
) {
    let Some(result) = results.iter().find(|result| result.exchange == exchange) else { return };
    let codes = scenario.institution_codes();
    let states = scenario.states();
    let names: Vec<_> = scenario.institutions.iter().map(|(_, name)| *name).collect();
    let published = result.counters.balance().publishable_tables(&codes, &states);
    write_line(
        text,
        &format!(
            "\nWith {exchange}. Counts below {MIN_PUBLISHED_COUNT}, and counts from which they \
             could be derived, are\nsuppressed (“·”). See `balance.csv` for the counts by state.\n"
        ),
    );
    write_line(text, &format!("| patients of | treated by {} | all |", names.join(" | ")));
    write_line(text, &format!("|---|{}", "---|".repeat(names.len() + 1)));
    for (row, cells) in published.table(states.len()).iter().enumerate() {
        let name = names.get(row).copied().unwrap_or("all");
        let cells: Vec<String> = cells.iter().map(|value| format_cell(*value)).collect();
        write_line(text, &format!("| {name} | {} |", cells.join(" | ")));
    }
}

/// Formats a cell of the balance table, which is either a count or hidden for privacy.
fn format_cell(value: Cell) -> String {
    match value {
        Cell::Count(count) => format_thousands(count),
        Cell::Suppressed => String::from("·"),
    }
}

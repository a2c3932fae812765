//! The Markdown report: headline, tables and assumptions.

use super::headline::{grouped, headline, percent};
use super::state_name;
use crate::capacity::{Counts, Exchange, Group, Lane, Lived, SMALLEST, Scenario, Shown};
use std::collections::BTreeSet;
use std::fmt::Write as _;

/// The categories in report order, with their titles.
const LANES: [(Lane, &str); 3] = [
    (Lane::Bed, "Non-emergency beds"),
    (Lane::Emergency, "Emergencies"),
    (Lane::Visit, "Specialist visits"),
];

pub fn report(scenario: &Scenario, lived: &[Lived]) -> String {
    let mut text = format!("# {}\n\n{}\n", scenario.title, headline(lived));
    for (lane, title) in LANES {
        if lived.iter().all(|one| one.tally.sum(lane, |_| true).asked == 0) {
            continue;
        }
        line(&mut text, &format!("\n## {title}\n"));
        outcomes(&mut text, lane, lived);
        line(&mut text, "\nWithout a timely, nearby place, by institution:\n");
        institutions(&mut text, lane, scenario, lived);
        line(&mut text, "\nWithout a timely, nearby place, by state:\n");
        states(&mut text, lane, lived);
    }
    line(&mut text, "\n![by day](days.svg)\n\n![by state](states.svg)\n");
    line(&mut text, "![kilometres](kilometres.svg)\n\n## Who treated whose patients\n");
    for exchange in [Exchange::Alone, Exchange::Consent(600)] {
        balance(&mut text, scenario, lived, exchange);
    }
    line(&mut text, "\n## Assumptions\n\n| about | | source |\n|---|---|---|");
    for told in &scenario.assumptions {
        line(&mut text, &format!("| {} | {} | {} |", told.about, told.value, told.source));
    }
    line(&mut text, "\nFinal ledger state:\n");
    for one in lived {
        let (commands, digest) = (grouped(one.ended.commands), one.ended.digest.0);
        line(&mut text, &format!("- {}: {commands} commands, digest {digest:016x}", one.exchange));
    }
    text
}

fn line(text: &mut String, what: &str) {
    writeln!(text, "{what}").expect("writing to a String cannot fail");
}

fn outcomes(text: &mut String, lane: Lane, lived: &[Lived]) {
    line(
        text,
        "| | requests | timely, nearby | timely, far | late | no place | at another \
         institution | minutes until booked, p50 / p90 | hours until arrival, p50 / p90 | km, \
         p50 / p90 |\n|---|---|---|---|---|---|---|---|---|---|",
    );
    for one in lived {
        let counts = one.tally.sum(lane, |_| true);
        let Counts { asked, near, far, late, none, crossed, .. } = counts;
        let share = |part: u64| format!("{} ({})", grouped(part), percent(part.into(), asked));
        let spread = |spread: &crate::capacity::Spread| {
            let at = |permille| spread.quantile(permille).map_or("–".into(), |n| n.to_string());
            format!("{} / {}", at(500), at(900))
        };
        line(
            text,
            &format!(
                "| {} | {} | {} | {} | {} | {} | {} | {} | {} | {} |",
                one.exchange,
                grouped(asked),
                share(near),
                share(far),
                share(late),
                share(none),
                share(crossed),
                spread(&counts.minutes),
                spread(&counts.hours),
                spread(&counts.kilometres),
            ),
        );
    }
}

fn institutions(text: &mut String, lane: Lane, scenario: &Scenario, lived: &[Lived]) {
    header(text, "institution", lived);
    for (code, name) in &scenario.institutions {
        row(text, name, lane, lived, |group| group.home == *code);
    }
}

fn states(text: &mut String, lane: Lane, lived: &[Lived]) {
    let groups = lived.iter().flat_map(|one| one.tally.groups().keys());
    let states: BTreeSet<u8> = groups.map(|group| group.state).collect();
    header(text, "state", lived);
    for state in states {
        row(text, state_name(state), lane, lived, |group| group.state == state);
    }
}

fn header(text: &mut String, what: &str, lived: &[Lived]) {
    let exchanges: Vec<String> = lived.iter().map(|one| one.exchange.to_string()).collect();
    line(text, &format!("| {what} | asked | {} |", exchanges.join(" | ")));
    line(text, &format!("|---|---|{}", "---|".repeat(lived.len())));
}

fn row(
    text: &mut String,
    name: &str,
    lane: Lane,
    lived: &[Lived],
    fits: impl Fn(&Group) -> bool + Copy,
) {
    let all: Vec<Counts> = lived.iter().map(|one| one.tally.sum(lane, fits)).collect();
    let asked = all.first().map_or(0, |counts| counts.asked);
    if asked == 0 {
        return;
    }
    let shown = all.iter().map(|counts| {
        let wanting = counts.wanting();
        format!("{} ({})", grouped(wanting), percent(wanting.into(), counts.asked))
    });
    let shown: Vec<String> = shown.collect();
    line(text, &format!("| {name} | {} | {} |", grouped(asked), shown.join(" | ")));
}

/// Writes the balance table. Rows are the patients' institutions, and columns the treating ones.
fn balance(text: &mut String, scenario: &Scenario, lived: &[Lived], exchange: Exchange) {
    let Some(one) = lived.iter().find(|one| one.exchange == exchange) else { return };
    let (codes, states) = (scenario.codes(), scenario.states());
    let names: Vec<_> = scenario.institutions.iter().map(|(_, name)| *name).collect();
    let published = one.tally.balance().published(&codes, &states);
    line(
        text,
        &format!(
            "
With {exchange}; counts below {SMALLEST}, and what would tell them, are"
        ),
    );
    line(
        text,
        "suppressed (“·”); by state in `balance.csv`.
",
    );
    line(text, &format!("| patients of | treated by {} | all |", names.join(" | ")));
    line(text, &format!("|---|{}", "---|".repeat(names.len() + 1)));
    for (row, cells) in published.table(states.len()).iter().enumerate() {
        let name = names.get(row).copied().unwrap_or("all");
        let cells: Vec<String> = cells.iter().map(|shown| cell(*shown)).collect();
        line(text, &format!("| {name} | {} |", cells.join(" | ")));
    }
}

/// Formats a cell.
fn cell(shown: Shown) -> String {
    match shown {
        Shown::Count(count) => grouped(count),
        Shown::Suppressed => String::from("·"),
    }
}

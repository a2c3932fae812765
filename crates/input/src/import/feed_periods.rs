//! Combines a feed's lines about one person. The cluster does so only within a request, and a file
//! is sent in many.

use crate::table::Warnings;
use api::time::day_text;
use api::v1::person_reference::Person;
use api::v1::{self, AffiliationLine};
use i18n::t;
use ledger::model::{Coverage, CoveragePeriod, Day};
use std::collections::BTreeMap;

/// A valid line of a feed.
pub(super) struct FeedLine {
    pub number: u64,
    /// The person and their details.
    pub affiliation: AffiliationLine,
    pub period: CoveragePeriod,
}

impl FeedLine {
    fn identifier(&self) -> Option<&[u8]> {
        match self.affiliation.person.as_ref()?.person.as_ref()? {
            Person::Curp(curp) => Some(curp.as_bytes()),
            Person::Number(number) => Some(number),
            _ => None,
        }
    }

    fn into_affiliation(self) -> AffiliationLine {
        let CoveragePeriod { coverage, from, until } = self.period;
        let coverage = match coverage {
            Coverage::Active => v1::Coverage::Active,
            Coverage::Suspended => v1::Coverage::Suspended,
        };

        AffiliationLine {
            coverage: coverage.into(),
            from_date: day_text(from),
            until_date: if until == Day::MAX { String::new() } else { day_text(until) },
            ..self.affiliation
        }
    }
}

/// Gives all lines about one person the same period, and warns of what that leaves out. No line is
/// removed, so an interrupted feed resumes with the same parts.
pub(super) fn combine_periods(
    mut lines: Vec<FeedLine>,
    today: Day,
    warnings: &mut Warnings,
) -> Vec<AffiliationLine> {
    for indexes in repeated_people(&lines) {
        let periods = indexes.iter().map(|index| lines[*index].period);
        let Some(combined) = CoveragePeriod::combine(periods, today) else { continue };

        let first = lines[indexes[0]].number;
        if combined.has_correction {
            warnings.add_at(first, t!("feed-same-start").into());
        }
        if let Some(resumes) = combined.resumes {
            let until = day_text(combined.period.until);
            warnings.add_at(first, t!("feed-gap", until, resumes = day_text(resumes)));
        }

        for index in indexes {
            lines[index].period = combined.period;
        }
    }
    lines.into_iter().map(FeedLine::into_affiliation).collect()
}

/// Returns the indexes of the lines of each person who has several, in the file's order.
fn repeated_people(lines: &[FeedLine]) -> Vec<Vec<usize>> {
    let mut first_lines = BTreeMap::new();
    let mut repeated = BTreeMap::new();
    for (index, line) in lines.iter().enumerate() {
        let Some(identifier) = line.identifier() else { continue };
        let first = *first_lines.entry(identifier).or_insert(index);
        if first != index {
            repeated.entry(first).or_insert_with(|| vec![first]).push(index);
        }
    }
    repeated.into_values().collect()
}

#[cfg(test)]
mod tests {
    use crate::import::read_feed;
    use crate::table::Warnings;

    const CURP: &str = "HEGG560427MVZRRL04";
    const OTHER: &str = "EEMG560311MOCJSL01";

    #[test]
    fn renewal_extends_the_current_period_unless_there_is_a_gap() {
        let today = api::time::parse_day("today", "2026-12-01").expect("a date");
        for (renewal, until, warning) in [
            ("2027-01-01,2027-12-31", "2028-01-01", ""),
            ("2027-02-01,2027-12-31", "2027-01-01", "line 2: the person's coverage stops on"),
            ("2026-01-01,2026-06-30", "2026-07-01", "line 2: the person has several lines"),
        ] {
            let text = format!(
                "curp,coverage,from,vigente hasta\n{CURP},active,2026-01-01,2026-12-31\n\
                 {OTHER},active,2027-03-01,\n{},active,{renewal}\n",
                CURP.to_lowercase()
            );
            let mut warnings = Warnings::default();
            let lines = read_feed(text.as_bytes(), today, &mut warnings).expect(renewal);

            let dates: Vec<_> = lines.iter().map(|it| [&*it.from_date, &*it.until_date]).collect();
            assert_eq!(dates, [["2026-01-01", until], ["2027-03-01", ""], ["2026-01-01", until]]);
            let text = warnings.to_english_text();
            assert!(text.starts_with(warning) && text.is_empty() == warning.is_empty(), "{text}");
        }
    }
}

//! Parses several dates in one cell: `25 y 26 de marzo de 2027`, `25/03/2027 al 26/03/2027`.

use crate::values::date::{DateOrder, MONTHS, interpretations};
use crate::values::error::{ValueError, invalid};
use calendar::LocalDate;
use i18n::t;

/// The separators between the two ends of a range.
const RANGE_SEPARATORS: [&str; 6] = [" al ", " a ", " hasta ", " to ", " - ", "–"];

/// The separators between the items of a list.
const LIST_SEPARATORS: [&str; 3] = [" y ", " and ", ";"];

/// Splits a list into items, each with one date or the two ends of a range.
fn split_items(text: &str) -> Vec<Vec<String>> {
    let replace_all = |text: String, separators: &[&str], mark| {
        separators.iter().fold(text, |text, separator| text.replace(separator, mark))
    };
    let text = replace_all(
        replace_all(text.to_lowercase(), &RANGE_SEPARATORS, "\t"),
        &LIST_SEPARATORS,
        "\n",
    );
    // Decides whether a comma separates two dates. It does not if it follows a weekday or precedes
    // the year, as in `March 24, 2027`.
    let is_separator = |before: &str, after: &str| {
        let after = after.trim().split('\t').next().unwrap_or_default().trim();
        let is_year = after.len() == 4 && after.parse::<u16>().is_ok();
        before.contains(|letter: char| letter.is_ascii_digit()) && !is_year
    };
    let mut items = Vec::new();
    for line in text.lines() {
        let parts: Vec<_> = line.split(',').collect();
        let joined = parts.chunk_by(|before, after| {
            !is_separator(before.rsplit('\t').next().unwrap_or_default(), after)
        });
        items.extend(joined.map(|item| item.join(" ").split('\t').map(String::from).collect()));
    }
    items
}

/// Learns from a cell whether its table writes the day or the month first.
pub(crate) fn infer_date_order(order: &mut DateOrder, text: &str, year: Option<&str>) {
    for date in split_items(text).iter().flatten() {
        order.learn(interpretations(&complete_date(date, None, year)));
    }
}

/// Returns the first and last date of each item in a cell. A date without a month or year takes
/// them from the date that follows it. If the final date has no year, `year` is used.
pub(crate) fn parse_ranges(
    text: &str,
    order: DateOrder,
    year: Option<&str>,
) -> Result<Vec<[LocalDate; 2]>, ValueError> {
    const REVERSED_RANGE_ERROR: ValueError = invalid(t!("input-invalid-period"));
    let mut ranges = Vec::new();
    let mut next = None;
    for item in split_items(text).iter().rev() {
        let mut ends = Vec::new();
        for date in item.iter().rev() {
            next = Some(order.parse_date(&complete_date(date, next, year))?);
            ends.extend(next);
        }
        ranges.push(match ends[..] {
            [day] => [day, day],
            [last, first] if first <= last => [first, last],
            _ => return Err(REVERSED_RANGE_ERROR),
        });
    }
    ranges.reverse();
    if ranges.is_empty() { Err(crate::values::date::NOT_A_DATE) } else { Ok(ranges) }
}

/// Fills in a date's missing month and year. Returns it unchanged if that does not give a valid
/// date.
fn complete_date(date: &str, next: Option<LocalDate>, year: Option<&str>) -> String {
    let next = next.map(|next| next.to_string());
    let year = next.as_deref().map(|next| &next[..4]).or(year).unwrap_or_default();
    let month = next
        .as_deref()
        .and_then(|next| MONTHS.get(next[5..7].parse::<usize>().ok()? - 1))
        .map_or("", |names| names[0]);
    let forms = [date.to_owned(), format!("{date} {month} {year}"), format!("{date} {year}")];
    forms
        .into_iter()
        .find(|form| interpretations(form) != [None; 2])
        .unwrap_or_else(|| date.to_owned())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn read(text: &str, year: Option<&str>) -> Result<String, ValueError> {
        let mut order = DateOrder::default();
        infer_date_order(&mut order, text, year);
        let ranges = parse_ranges(text, order, year)?.into_iter();
        Ok(ranges.map(|[first, last]| format!("{first}..{last}")).collect::<Vec<_>>().join(" "))
    }

    #[test]
    fn ranges_and_lists_share_their_month_and_year() {
        for text in [
            "Miércoles 24/03/2027 al Viernes 26/03/2027",
            "Del 24 al 26 de marzo de 2027",
            "miércoles, 24 de marzo al viernes, 26 de marzo de 2027",
            "2027-03-24 - 2027-03-26",
            "March 24, 2027 to March 26, 2027",
        ] {
            assert_eq!(read(text, None).as_deref(), Ok("2027-03-24..2027-03-26"), "{text}");
        }
        let list = "2027-10-29..2027-10-29 2027-11-01..2027-11-01 2027-11-02..2027-11-02";
        assert_eq!(read("29 de octubre, 1 y 2 de noviembre", Some("2027")).as_deref(), Ok(list));
    }

    #[test]
    fn incomplete_or_reversed_periods_are_rejected() {
        for text in [
            "",
            "10 de mayo",
            "20 de diciembre al 3 de enero de 2028",
            "24 al",
            "1 al 2 al 3 de mayo de 2027",
        ] {
            assert!(read(text, None).is_err(), "{text}");
        }
        assert!(read("10/05/27", Some("2027")).is_err());
    }
}

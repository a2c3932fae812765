//! Summarises the benefit of consent-based exchange in a few sentences, separately from the
//! emergencies that the law already covers.

use crate::capacity::{Category, ExchangeMode, ModeResult};

/// The consent rate whose results the report's headline quotes: 60 % of patients consent to care at
/// another institution.
const HEADLINE_MODE: ExchangeMode = ExchangeMode::Consent(600);

/// Returns the headline: the gain from 60 % consent for non-emergency beds and visits, followed by
/// the results for emergencies.
#[must_use]
pub fn headline(results: &[ModeResult]) -> String {
    let result_for = |exchange| results.iter().find(|baseline| baseline.exchange == exchange);
    let (Some(alone), Some(partial), Some(all)) =
        (result_for(ExchangeMode::Alone), result_for(HEADLINE_MODE), result_for(ExchangeMode::All))
    else {
        return String::new();
    };
    let mut sentences = Vec::new();
    for (category, patients, place) in [
        (Category::Bed, "non-emergency patients who needed a bed", "bed"),
        (Category::Visit, "patients who requested a specialist visit", "visit"),
    ] {
        let [baseline, with_partial, with_all] =
            [alone, partial, all].map(|baseline| baseline.counters.sum(category, |_| true));
        if baseline.requests == 0 {
            continue;
        }
        let gained = |than: u64| i128::from(baseline.unmet_count()) - i128::from(than);
        sentences.push(format!(
            "Of {} {patients}, {} got no timely, nearby {place} without exchange between \
             institutions. With 60 % consent, {} of them get one ({}); with full consent, {} \
             ({}).",
            format_thousands(baseline.requests),
            format_thousands(baseline.unmet_count()),
            format_signed(gained(with_partial.unmet_count())),
            format_percent(gained(with_partial.unmet_count()), baseline.unmet_count()),
            format_signed(gained(with_all.unmet_count())),
            format_percent(gained(with_all.unmet_count()), baseline.unmet_count()),
        ));
    }
    let urgent = alone.counters.sum(Category::Emergency, |_| true);
    if urgent.requests > 0 {
        sentences.push(format!(
            "Emergencies need no consent (LGS art. 55): of {}, {} got a timely, nearby bed \
             even without exchange, and {} in total were treated at another institution.",
            format_thousands(urgent.requests),
            format_thousands(urgent.near),
            format_thousands(urgent.crossed),
        ));
    }
    sentences.join("\n\n")
}

/// Formats a gain or loss with thousands separators.
fn format_signed(gained: i128) -> String {
    let number = format_thousands(u64::try_from(gained.unsigned_abs()).unwrap_or(u64::MAX));
    if gained < 0 { format!("−{number}") } else { number }
}

/// Formats a share as a percentage with one decimal.
pub fn format_percent(part: i128, whole: u64) -> String {
    if whole == 0 {
        return String::from("–");
    }
    let whole = i128::from(whole);
    let tenths = (part.abs() * 2_000 + whole) / (2 * whole);
    let sign = if part < 0 && tenths > 0 { "−" } else { "" };
    format!("{sign}{}.{} %", tenths / 10, tenths % 10)
}

/// Formats a number with thousands separators.
pub fn format_thousands(number: u64) -> String {
    let digits = number.to_string();
    let mut text = String::new();
    for (index, digit) in digits.chars().enumerate() {
        if index > 0 && (digits.len() - index).is_multiple_of(3) {
            text.push(',');
        }
        text.push(digit);
    }
    text
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn numbers_and_percentages_are_formatted() {
        for (number, expected) in [(0, "0"), (999, "999"), (1_000, "1,000"), (1234567, "1,234,567")]
        {
            assert_eq!(format_thousands(number), expected);
        }
        let shares = [(1, 3, "33.3 %"), (2, 3, "66.7 %"), (-2, 3, "−66.7 %"), (1, 0, "–")];
        for (part, whole, expected) in shares {
            assert_eq!(format_percent(part, whole), expected);
        }
    }
}

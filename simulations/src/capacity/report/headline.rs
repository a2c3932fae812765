//! Summarises the benefit of consent-based exchange in a few sentences, separately from the
//! emergencies that the law already covers.

use crate::capacity::{Exchange, Lane, Lived};

/// The exchange mode that the headline quotes.
const SPOKEN_OF: Exchange = Exchange::Consent(600);

/// Returns the headline: the gain from 60 % consent for non-emergency beds and visits, followed by
/// the results for emergencies.
#[must_use]
pub fn headline(lived: &[Lived]) -> String {
    let of = |exchange| lived.iter().find(|one| one.exchange == exchange);
    let (Some(alone), Some(some), Some(all)) =
        (of(Exchange::Alone), of(SPOKEN_OF), of(Exchange::All))
    else {
        return String::new();
    };
    let mut sentences = Vec::new();
    for (lane, who, what) in [
        (Lane::Bed, "non-emergency patients who needed a bed", "bed"),
        (Lane::Visit, "patients who requested a specialist visit", "visit"),
    ] {
        let [one, two, three] = [alone, some, all].map(|one| one.tally.sum(lane, |_| true));
        if one.asked == 0 {
            continue;
        }
        let gained = |than: u64| i128::from(one.wanting()) - i128::from(than);
        sentences.push(format!(
            "Of {} {who}, {} got no timely, nearby {what} without exchange between \
             institutions. With 60 % consent, {} of them get one ({}); with full consent, {} \
             ({}).",
            grouped(one.asked),
            grouped(one.wanting()),
            signed(gained(two.wanting())),
            percent(gained(two.wanting()), one.wanting()),
            signed(gained(three.wanting())),
            percent(gained(three.wanting()), one.wanting()),
        ));
    }
    let urgent = alone.tally.sum(Lane::Emergency, |_| true);
    if urgent.asked > 0 {
        sentences.push(format!(
            "Emergencies need no consent (LGS art. 55): of {}, {} got a timely, nearby bed \
             even without exchange, and {} in total were treated at another institution.",
            grouped(urgent.asked),
            grouped(urgent.near),
            grouped(urgent.crossed),
        ));
    }
    sentences.join("\n\n")
}

/// Formats a gain or loss with thousands separators.
fn signed(gained: i128) -> String {
    let number = grouped(u64::try_from(gained.unsigned_abs()).unwrap_or(u64::MAX));
    if gained < 0 { format!("−{number}") } else { number }
}

/// Formats a share as a percentage with one decimal.
pub fn percent(part: i128, whole: u64) -> String {
    if whole == 0 {
        return String::from("–");
    }
    let whole = i128::from(whole);
    let tenths = (part.abs() * 2_000 + whole) / (2 * whole);
    let sign = if part < 0 && tenths > 0 { "−" } else { "" };
    format!("{sign}{}.{} %", tenths / 10, tenths % 10)
}

/// Formats a number with thousands separators.
pub fn grouped(number: u64) -> String {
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
            assert_eq!(grouped(number), expected);
        }
        let shares = [(1, 3, "33.3 %"), (2, 3, "66.7 %"), (-2, 3, "−66.7 %"), (1, 0, "–")];
        for (part, whole, expected) in shares {
            assert_eq!(percent(part, whole), expected);
        }
    }
}

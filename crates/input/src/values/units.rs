//! Numbers that people type with a unit.

/// The accepted units of a count.
const COUNT_UNITS: [&str; 8] =
    ["cama", "paciente", "persona", "cita", "ficha", "bed", "patient", "slot"];

/// A whole number, with or without thousands separators and a unit: `1,200`, `3 camas`.
#[must_use]
pub fn parse_count(text: &str) -> Option<u32> {
    let number = text.trim_end_matches(|letter: char| letter.is_alphabetic() || letter == '.');
    let unit = text[number.len()..].trim_end_matches(['s', 'S', '.']).to_lowercase();
    let number = if COUNT_UNITS.contains(&unit.as_str()) { number.trim_end() } else { text };
    let groups: Vec<_> = number.split([',', ' ']).collect();
    let is_grouped = |first: &str, rest: &[&str]| {
        let is_first = (1..=3).contains(&first.len()) && !first.starts_with('0');
        rest.is_empty() || (is_first && rest.iter().all(|group| group.len() == 3))
    };
    let (first, rest) = groups.split_first()?;
    is_grouped(first, rest).then(|| groups.concat().parse().ok())?
}

/// A duration in minutes: `30`, `30 min`, `30'`, `0:30`, `1 hora`, `1.5 h`, `1 h 30 min`.
pub(crate) fn parse_minutes(text: &str) -> Option<u32> {
    let text = text.trim().trim_end_matches('.').to_lowercase();
    let is_number = |letter: char| letter.is_ascii_digit() || letter == '.' || letter == ':';
    let (number, rest) =
        text.split_at(text.find(|letter| !is_number(letter)).unwrap_or(text.len()));
    let (unit, rest) =
        rest.split_at(rest.find(|letter: char| letter.is_ascii_digit()).unwrap_or(rest.len()));
    let unit = unit.trim_matches([' ', '.']);
    let is_hours = ["h", "hr", "hrs", "hora", "horas", "hour", "hours"].contains(&unit);
    let is_minutes =
        ["", "m", "min", "mins", "minuto", "minutos", "minute", "minutes", "'"].contains(&unit);
    match (number.split_once(':'), rest) {
        _ if text == "media hora" => Some(30),
        _ if text == "una hora" => Some(60),
        // Accept `H:MM` only below 5 hours, because `20:00` could mean 20 hours or 20 minutes.
        (Some((hours, minutes)), "") if unit.is_empty() || is_hours => {
            let hours: u32 = hours.parse().ok().filter(|hours| *hours < 5)?;
            let minutes = minutes.strip_suffix(":00").unwrap_or(minutes);
            let is_valid = minutes.len() == 2 && minutes < "60";
            if !is_valid {
                return None;
            }
            Some(hours * 60 + minutes.parse::<u32>().ok()?)
        }
        (None, "") if is_minutes => number.parse().ok(),
        (None, "") if is_hours => hours_in_minutes(number),
        (None, rest) if is_hours && !rest.contains(['h', ':']) => {
            hours_in_minutes(number)?.checked_add(parse_minutes(rest)?)
        }
        _ => None,
    }
}

/// Converts a number of whole or half hours to minutes. `1.30` is rejected, because it may mean
/// 1:30.
fn hours_in_minutes(number: &str) -> Option<u32> {
    let (whole, fraction) = number.split_once('.').unwrap_or((number, "0"));
    let minutes = match fraction {
        "0" | "00" => 0,
        "5" => 30,
        _ => return None,
    };
    whole.parse::<u32>().ok()?.checked_mul(60)?.checked_add(minutes)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn durations_are_read_in_minutes_or_hours() {
        for text in ["30", "30 min", "30min.", "30 Minutos", "30'", "0:30", "00:30:00", "0.5 h"] {
            assert_eq!(parse_minutes(text), Some(30), "{text}");
        }
        for text in ["1:30", "1:30 hrs", "1.5 horas", "1 h 30 min", "1h30"] {
            assert_eq!(parse_minutes(text), Some(90), "{text}");
        }
        assert_eq!(["1 hora", "Media hora"].map(parse_minutes), [Some(60), Some(30)]);
        for text in ["", "min", "20:00", "1.30 h", "0:75", "30 seg", "20-30", "20 30", "-5", "7.5"]
        {
            assert_eq!(parse_minutes(text), None, "{text}");
        }
    }

    #[test]
    fn counts_may_have_a_known_unit_and_thousands_separators() {
        assert_eq!(["3 camas", "3Camas.", "3 PACIENTES", "3"].map(parse_count), [Some(3); 4]);
        assert_eq!(["1,200", "1 200 camas"].map(parse_count), [Some(1_200); 2]);
        for text in ["", "3 aprox", "camas", "3%", "1,5", "0,500", "1.200", "2 3", ",200"] {
            assert_eq!(parse_count(text), None, "{text}");
        }
    }
}

//! Parses the names and abbreviations of Mexico's 32 states.

use crate::normalize::normalize;
use crate::values::error::{ValueError, invalid};
use geography::STATES;
use i18n::{Texts, t};

/// The error for text that matches no state.
const UNKNOWN_STATE: ValueError = invalid(t!("input-invalid-state"));

/// Abbreviations and former names of states, without spaces or dots. Each is paired with the
/// two-letter code (CLUES prefix) of every state that it can mean. An abbreviation that is just the
/// start of a state's name needs no entry.
const ALIASES: [(&str, &str); 30] = [
    ("AGS", "AS"),
    ("BCN", "BC"),
    ("BCS", "BS"),
    ("CHIS", "CS"),
    ("CHP", "CS"),
    ("CHH", "CH"),
    ("CDMX", "DF"),
    ("CMX", "DF"),
    ("DISTRITOFEDERAL", "DF"),
    ("MEXICODF", "DF"),
    ("MEXICOCITY", "DF"),
    ("DGO", "DG"),
    ("GTO", "GT"),
    ("GRO", "GR"),
    ("HGO", "HG"),
    ("EDOMEX", "MC"),
    ("EDODEMEXICO", "MC"),
    ("EDOMEXICO", "MC"),
    ("ESTADODEMEXICO", "MC"),
    ("STATEOFMEXICO", "MC"),
    ("MEX", "MC"),
    ("NLE", "NL"),
    ("NVOLEON", "NL"),
    ("QRO", "QT"),
    ("QROO", "QR"),
    ("ROO", "QR"),
    ("SLP", "SP"),
    ("TAMPS", "TS"),
    ("MX", "MC DF"),
    ("MEXICO", "MC DF"),
];

/// Parses a state into its INEGI number, 1 to 32. Accepts that number, the CLUES prefix, the name
/// or a prefix of it, or a common abbreviation.
///
/// # Errors
/// Fails if no state matches, or if several do, in which case the error lists them.
pub fn parse_number(text: &str) -> Result<u16, ValueError> {
    let words = normalize(text);
    let compact = words.replace(' ', "");
    if let Ok(number @ 1..=32) = compact.parse() {
        return Ok(number);
    }
    let to_number = |index: usize| u16::try_from(index + 1).map_err(|_| UNKNOWN_STATE);
    if let Some(index) = STATES.iter().position(|state| state.clues_prefix == compact) {
        return to_number(index);
    }
    let alias = ALIASES.iter().find(|(known, _)| *known == compact).map(|(_, letters)| *letters);
    // Some official names have a suffix: Michoacán de Ocampo.
    let is_official_name =
        |name: &str| words.strip_prefix(name).is_some_and(|suffix| suffix.starts_with(" DE "));
    let find = |matches: &dyn Fn(&str, &str) -> bool| -> Vec<usize> {
        (0..STATES.len())
            .filter(|index| matches(STATES[*index].clues_prefix, &normalize(STATES[*index].name)))
            .collect()
    };
    let found = [
        find(&|letters, _| alias.is_some_and(|alias| alias.split(' ').any(|one| one == letters))),
        find(&|_, name| name == words || is_official_name(name)),
        find(&|_, name| compact.len() > 1 && name.starts_with(&words)),
    ];
    match found.iter().find(|found| !found.is_empty()).map(Vec::as_slice) {
        Some([one]) => to_number(*one),
        Some(several) => Err(ambiguous_state_error(text, several)),
        None => Err(UNKNOWN_STATE),
    }
}

/// Returns an error that lists the matching states.
fn ambiguous_state_error(text: &str, states: &[usize]) -> ValueError {
    let names: Vec<String> = states
        .iter()
        .map(|index| match STATES[*index].clues_prefix {
            "MC" => "Estado de México (MC)".to_owned(),
            letters => format!("{} ({letters})", STATES[*index].name),
        })
        .collect();
    let names = Texts::from_fn(|language| names.join(t!(language, "input-or-separator")));
    ValueError::FormattedMessage(t!("input-ambiguous-state", text, names))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn parses_names_codes_and_abbreviations() {
        #[track_caller]
        fn assert_state_prefix(inputs: &[&str], letters: &str) {
            for text in inputs {
                let found =
                    parse_number(text).map(|number| STATES[usize::from(number) - 1].clues_prefix);
                assert_eq!(found, Ok(letters), "{text}");
            }
        }
        for (index, state) in (1..).zip(&STATES) {
            assert_state_prefix(
                &[state.clues_prefix, &state.clues_prefix.to_lowercase(), &format!("{index:02}")],
                state.clues_prefix,
            );
            let unique = if state.clues_prefix == "MC" { "Estado de México" } else { state.name };
            assert_state_prefix(&[unique, &normalize(unique)], state.clues_prefix);
        }
        assert_state_prefix(&["oaxaca", "Oax.", "20", "OC"], "OC");
        assert_state_prefix(&["CDMX", "D.F.", "Ciudad de Mexico", "9", "Distrito Federal"], "DF");
        assert_state_prefix(&["Edomex", "Edo. Méx.", "Estado de México", "MC", "15"], "MC");
        assert_state_prefix(&["Baja California", "B.C."], "BC");
        assert_state_prefix(&["Baja California Sur", "BCS"], "BS");
        assert_state_prefix(&["Michoacán de Ocampo", "mich"], "MN");
        assert_state_prefix(&["Q. Roo", "Quintana Roo"], "QR");
    }

    #[test]
    fn ambiguous_state_error_lists_candidates() {
        #[track_caller]
        fn assert_error_lists(text: &str, expected: &[&str]) {
            let message = parse_number(text).expect_err(text).texts().es;
            assert!(expected.iter().all(|name| message.contains(name)), "{message}");
        }
        assert_error_lists("MX", &["Estado de México (MC)", "Ciudad de México (DF)"]);
        assert_error_lists("México", &["Estado de México (MC)", "Ciudad de México (DF)"]);
        assert_error_lists("Chi", &["Chiapas (CS)", "Chihuahua (CH)"]);
        for text in ["", "X", "0", "33", "Texas", "ÑÑ"] {
            assert_eq!(parse_number(text), Err(UNKNOWN_STATE), "{text}");
        }
    }
}

//! Parses the names and abbreviations of Mexico's 32 states.

use crate::plain::plain;
use crate::values::error::{ValueError, wrong};
use geography::STATES;
use i18n::Texts;
use i18n::t;

/// The error for text that matches no state.
const WRONG: ValueError = wrong(t!("input-state-name-inegi-number"));

/// Abbreviations and former names that are not a prefix of the state's name, without spaces or
/// dots.
const ALSO: [(&str, &str); 30] = [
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
pub(crate) fn number(text: &str) -> Result<u16, ValueError> {
    let words = plain(text);
    let short = words.replace(' ', "");
    if let Ok(number @ 1..=32) = short.parse() {
        return Ok(number);
    }
    let numbered = |at: usize| u16::try_from(at + 1).map_err(|_| WRONG);
    if let Some(at) = STATES.iter().position(|state| state.letters == short) {
        return numbered(at);
    }
    let also = ALSO.iter().find(|(known, _)| *known == short).map(|(_, letters)| *letters);
    // Some official names have a suffix: Michoacán de Ocampo.
    let goes_on = |name: &str| words.strip_prefix(name).is_some_and(|on| on.starts_with(" DE "));
    let find = |is: &dyn Fn(&str, &str) -> bool| -> Vec<usize> {
        (0..STATES.len()).filter(|at| is(STATES[*at].letters, &plain(STATES[*at].name))).collect()
    };
    let found = [
        find(&|letters, _| also.is_some_and(|also| also.split(' ').any(|one| one == letters))),
        find(&|_, name| name == words || goes_on(name)),
        find(&|_, name| short.len() > 1 && name.starts_with(&words)),
    ];
    match found.iter().find(|found| !found.is_empty()).map(Vec::as_slice) {
        Some([one]) => numbered(*one),
        Some(several) => Err(which(text, several)),
        None => Err(WRONG),
    }
}

/// Returns an error that lists the matching states.
fn which(text: &str, states: &[usize]) -> ValueError {
    let names: Vec<String> = states
        .iter()
        .map(|at| match STATES[*at].letters {
            "MC" => "Estado de México (MC)".to_owned(),
            letters => format!("{} ({letters})", STATES[*at].name),
        })
        .collect();
    let names = Texts::each(|language| names.join(t!(language, "input-or-2")));
    ValueError::Formatted(t!("input-write-letters", text, names))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn parses_names_codes_and_abbreviations() {
        #[track_caller]
        fn check(written: &[&str], letters: &str) {
            for text in written {
                let found = number(text).map(|number| STATES[usize::from(number) - 1].letters);
                assert_eq!(found, Ok(letters), "{text}");
            }
        }
        for (at, state) in (1..).zip(&STATES) {
            check(
                &[state.letters, &state.letters.to_lowercase(), &format!("{at:02}")],
                state.letters,
            );
            let unique = if state.letters == "MC" { "Estado de México" } else { state.name };
            check(&[unique, &plain(unique)], state.letters);
        }
        check(&["oaxaca", "Oax.", "20", "OC"], "OC");
        check(&["CDMX", "D.F.", "Ciudad de Mexico", "9", "Distrito Federal"], "DF");
        check(&["Edomex", "Edo. Méx.", "Estado de México", "MC", "15"], "MC");
        check(&["Baja California", "B.C."], "BC");
        check(&["Baja California Sur", "BCS"], "BS");
        check(&["Michoacán de Ocampo", "mich"], "MN");
        check(&["Q. Roo", "Quintana Roo"], "QR");
    }

    #[test]
    fn ambiguous_state_error_lists_candidates() {
        #[track_caller]
        fn check(text: &str, expected: &[&str]) {
            let told = number(text).expect_err(text).texts().es;
            assert!(expected.iter().all(|name| told.contains(name)), "{told}");
        }
        check("MX", &["Estado de México (MC)", "Ciudad de México (DF)"]);
        check("México", &["Estado de México (MC)", "Ciudad de México (DF)"]);
        check("Chi", &["Chiapas (CS)", "Chihuahua (CH)"]);
        for text in ["", "X", "0", "33", "Texas", "ÑÑ"] {
            assert_eq!(number(text), Err(WRONG), "{text}");
        }
    }
}

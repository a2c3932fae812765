//! The 32 states, as people write them.

use crate::plain::plain;
use crate::values::error::{ValueError, wrong};
use geography::STATES;
use i18n::Texts;
use i18n::t;

/// What is said of a text that names no state.
const WRONG: ValueError = wrong(t!("input-state-name-inegi-number"));

/// Abbreviations and former names, without blanks and points, that do not begin like the name.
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

/// The number of INEGI, 1 to 32, of the state that a text names: by that number, by the letters of
/// its CLUES, by its name or the beginning of it, or as people shorten it.
///
/// # Errors
/// When it names none, or may be several: then these are named.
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
    // The full name of some goes on: Michoacán de Ocampo.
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

/// Asks which of several states is meant.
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
    fn a_state_is_known_however_it_is_written() {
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
    fn what_may_be_several_is_asked_about() {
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

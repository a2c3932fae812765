//! Service names as people write them, matched to a facility's service codes.

use crate::normalize::normalize;
use crate::table::Warnings;
use crate::values;
use i18n::t;
use ledger::model::ServiceCode;

/// Connecting words that are ignored when a service name is compared with a service code.
const STOP_WORDS: [&str; 7] = ["de", "del", "la", "el", "y", "e", "and"];

/// Converts a service name to a code: `Medicina Interna` becomes `medicina-interna`. Returns `None`
/// if the name has no Latin letter or digit, or is too long for a code.
#[must_use]
pub fn code_from_name(name: &str) -> Option<ServiceCode> {
    ServiceCode::parse(&name.to_ascii_lowercase())
        .or_else(|| ServiceCode::parse(&normalize(name).to_ascii_lowercase().replace(' ', "-")))
}

/// Finds the service `name` (`facilities/{clues}/services/{code}`) among the `existing` services.
///
/// If the facility has no service with that exact code, but exactly one whose code means the same,
/// such as `cardiology` for `cardiologia`, returns that service and adds a warning about the
/// substitution.
pub fn resolve<'a>(
    name: &str,
    existing: impl IntoIterator<Item = &'a String>,
    warnings: &mut Warnings,
) -> Option<&'a String> {
    let (parent, wanted) = name.split_at(name.rfind('/')? + 1);
    let codes: Vec<_> =
        existing.into_iter().filter_map(|name| Some((name, name.strip_prefix(parent)?))).collect();
    if let Some((name, _)) = codes.iter().find(|(_, code)| *code == wanted) {
        return Some(name);
    }
    let wanted_meanings = specialty_and_area(wanted);
    let is_same = |code: &str| {
        let shared = |(one, other): (&Option<i32>, Option<i32>)| one.is_some() && *one == other;
        significant_words(code) == significant_words(wanted)
            || wanted_meanings.iter().zip(specialty_and_area(code)).any(shared)
    };
    let matches: Vec<_> = codes.into_iter().filter(|(_, code)| is_same(code)).collect();
    let [(name, code)] = matches[..] else { return None };
    warnings.add(t!("input-service-read-as", wanted, code));
    Some(name)
}

fn significant_words(code: &str) -> Vec<&str> {
    code.split('-').filter(|word| !STOP_WORDS.contains(word)).collect()
}

/// Returns the specialty and the bed area that a service code names, each as its API number or
/// `None`.
fn specialty_and_area(code: &str) -> [Option<i32>; 2] {
    // A service code that is only a number names a room or floor, so do not read it as a
    // specialty's API number.
    if code.parse::<u32>().is_ok() {
        return [None; 2];
    }
    match code.strip_prefix("bed-") {
        Some(area) => [None, values::parse_bed_area(area).ok()],
        None => [values::specialty(code).ok(), values::parse_bed_area(code).ok()],
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_lose_accents_capitals_and_spaces() {
        for (name, expected) in [
            ("Cardiología", "cardiologia"),
            ("MEDICINA  INTERNA.", "medicina-interna"),
            ("Clínica del Niño / Piso 2", "clinica-del-nino-piso-2"),
            ("Tele--Derma", "tele--derma"),
        ] {
            assert_eq!(
                code_from_name(name).map(|code| code.to_string()).as_deref(),
                Some(expected)
            );
        }
        assert_eq!(
            [code_from_name(""), code_from_name("¿?"), code_from_name(&"x".repeat(49))],
            [None, None, None]
        );
    }

    #[test]
    fn name_matches_the_only_code_with_the_same_meaning() {
        let name = |code: &str| format!("facilities/OCIMB000011/services/{code}");
        let codes = ["cardiology", "bed-emergency", "clinica-dolor", "icu", "uti", "tele-derma"];
        let mut existing = codes.map(name).to_vec();
        existing.push("facilities/OCIMB000023/services/urologia".to_owned());
        for (wanted, expected) in [
            ("cardiologia", Some("cardiology")),
            ("urgencias", Some("bed-emergency")),
            ("clinica-del-dolor", Some("clinica-dolor")),
            ("icu", Some("icu")),
            ("terapia-intensiva", None),
            ("cardiologia-pediatrica", None),
            ("dermatologia", None),
            ("urologia", None),
            ("8", None),
        ] {
            let mut warnings = Warnings::default();
            let found = resolve(&name(wanted), &existing, &mut warnings);
            assert_eq!(found, expected.map(name).as_ref(), "{wanted}");
            let is_renamed = expected.is_some_and(|code| code != wanted);
            assert_eq!(warnings.to_english_text().contains("is read as"), is_renamed, "{wanted}");
        }
    }
}

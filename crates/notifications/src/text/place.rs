//! Tells a patient which facility to go to, in words that may appear on a lock screen.

use crate::limits::PLACE_CHARS_MAX;
use characters::folded_words;
use i18n::{Language, t};
use ledger::model::{FacilityProfile, Position};

/// The parts of words that suggest a condition, as in "Hemodiálisis".
const REVEALING_STEMS: &[&str] = &[
    "adicc",
    "cancer",
    "cardio",
    "colposcop",
    "cronic",
    "degenerativ",
    "dermatol",
    "diabet",
    "dialisis",
    "discapac",
    "displa",
    "especializad",
    "gineco",
    "hemodinam",
    "infect",
    "intoxic",
    "matern",
    "nefro",
    "neuro",
    "obesidad",
    "obstetr",
    "oftalm",
    "oncol",
    "parteria",
    "patolog",
    "psicol",
    "psiq",
    "rehabilit",
    "reproduct",
    "sexual",
    "sobrepeso",
    "toxicol",
    "tubercul",
    "violencia",
];

/// The whole words that do so, including the names of programmes and of well-known facilities. As
/// stems, they would also match towns such as Isla Mujeres.
const REVEALING_WORDS: &[&str] = &[
    "apoyo creo",
    "cairrs",
    "capa",
    "capasits",
    "cecosama",
    "centro nueva vida",
    "cepavi",
    "ceredi",
    "cisame",
    "clinica condesa",
    "covid",
    "de mama",
    "dedicam",
    "desarrollo infantil",
    "fumar",
    "genero",
    "granja la salud",
    "hospital de la madre",
    "integracion juvenil",
    "internamiento",
    "las mujeres",
    "mental",
    "mujer",
    "ocaranza",
    "para mujeres",
    "parto",
    "personas trans",
    "saih",
    "sida",
    "sorid",
    "soryd",
    "sygue",
    "uneme",
    "unidad de quemados",
    "vih",
    "vulnerables",
];

/// The catalogue's abbreviations at the start of a name.
const ABBREVIATIONS: [(&str, &str); 6] = [
    ("HG ", "Hospital General"),
    ("H.G. ", "Hospital General"),
    ("HC ", "Hospital Comunitario"),
    ("HE ", "Hospital"),
    ("C.S. ", "Centro de Salud"),
    ("CSU ", "Centro de Salud"),
];

/// The words that make a name more than that of a village or a person.
const FACILITY_WORDS: &[&str] = &[
    "c s",
    "caravana",
    "caravanas",
    "ceaps",
    "centro de",
    "centro medico",
    "cessa",
    "clinica",
    "cmf",
    "consultorio",
    "farmacia",
    "hgr",
    "hgz",
    "hospital",
    "instituto",
    "laboratorio",
    "modulo",
    "salud",
    "umf",
    "umr",
    "unidad",
];

/// What the catalogue says about where a facility is.
#[derive(Clone, Copy, Debug)]
pub struct Place<'a> {
    /// The facility's name.
    pub name: &'a str,
    /// Its street address; may be empty.
    pub address: &'a str,
    /// INEGI's code of its municipality.
    pub municipality: u32,
    /// Its position, if known.
    pub position: Option<Position>,
}

impl<'a> From<&'a FacilityProfile> for Place<'a> {
    fn from(profile: &'a FacilityProfile) -> Self {
        Self {
            name: &profile.name,
            address: profile.address.as_deref().unwrap_or_default(),
            municipality: profile.municipality.into(),
            position: Some(profile.position),
        }
    }
}

impl Place<'_> {
    /// Whether the label gives the facility's name or address.
    #[must_use]
    pub fn is_identified(&self) -> bool {
        is_discreet(self.name) || is_discreet(self.address)
    }

    /// Returns the first of the name, the address and the coordinates that suggests no condition.
    #[must_use]
    pub fn label(&self, language: Language) -> String {
        let town = u16::try_from(self.municipality).ok().and_then(geography::municipality_name);
        if is_discreet(self.name) {
            return with_town(readable_name(self.name, language), town);
        }
        if is_discreet(self.address) {
            return with_town(tidy(self.address), town);
        }

        let area = match town {
            Some(town) => t!(language, "message-place-medical-unit-in", town),
            None => t!(language, "message-place-medical-unit").to_owned(),
        };
        let Some(coordinates) = self.coordinates() else { return area };

        let label = format!("{area}, GPS {coordinates}");
        match town {
            Some(town) if label.chars().count() > PLACE_CHARS_MAX => {
                format!("{town}, GPS {coordinates}")
            }
            _ => label,
        }
    }

    /// Returns the position to about ten metres, as map applications accept it. One in whole
    /// hundredths of a degree, such as a municipality's centre, would mislead.
    fn coordinates(&self) -> Option<String> {
        let position = self.position?;
        let parts = [position.latitude_e6, position.longitude_e6];
        let [north, east] = parts.map(|part| f64::from(part) / 1e6);
        parts.iter().any(|part| part % 10_000 != 0).then(|| format!("{north:.4},{east:.4}"))
    }
}

fn readable_name(name: &str, language: Language) -> String {
    let name = tidy(name);
    for (abbreviation, meaning) in ABBREVIATIONS {
        if let Some(rest) = name.strip_prefix(abbreviation) {
            return format!("{meaning} {rest}");
        }
    }

    if has_any_word(&search_key(&name), FACILITY_WORDS) {
        return name;
    }
    t!(language, "message-place-health-unit", name)
}

/// Adds the municipality if there is room, because many villages and facilities share a name.
fn with_town(label: String, town: Option<&str>) -> String {
    town.filter(|town| !search_key(&label).contains(&search_key(town)))
        .map(|town| format!("{label}, {town}"))
        .filter(|longer| longer.chars().count() <= PLACE_CHARS_MAX)
        .unwrap_or(label)
}

/// Removes repeated spaces, and a full stop that would double the sentence's own.
fn tidy(text: &str) -> String {
    text.trim_end_matches(['.', ' ']).split_whitespace().collect::<Vec<_>>().join(" ")
}

fn is_discreet(text: &str) -> bool {
    let key = search_key(text);
    !key.trim().is_empty()
        && !REVEALING_STEMS.iter().any(|stem| key.contains(stem))
        && !has_any_word(&key, REVEALING_WORDS)
        // An acronym may have dots, as in "U.N.E.M.E.".
        && !has_any_word(&search_key(&text.replace('.', "")), REVEALING_WORDS)
}

/// Returns a text's normalised words, each between two spaces.
fn search_key(text: &str) -> String {
    format!(" {} ", folded_words(text).join(" "))
}

fn has_any_word(key: &str, words: &[&str]) -> bool {
    words.iter().any(|word| key.contains(word) && key.contains(&format!(" {word} ")))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn label_says_where_to_go_but_suggests_no_condition() {
        let concealed = "unidad médica en Ensenada, GPS 31.8251,-116.6003";
        let position = Some(Position { latitude_e6: 31_825_117, longitude_e6: -116_600_282 });
        for (name, address, expected) in [
            ("HG POCHUTLA", "", "Hospital General POCHUTLA, Ensenada"),
            ("ABEJONES", "", "unidad de salud ABEJONES, Ensenada"),
            ("HOSPITAL  DE ENSENADA.", "Reforma 12", "HOSPITAL DE ENSENADA"),
            ("C.S. ISLA MUJERES", "", "Centro de Salud ISLA MUJERES, Ensenada"),
            ("Centro de Salud Mental", "Reforma 12", "Reforma 12, Ensenada"),
            ("Clínica Especializada Condesa", "", concealed),
            ("TAPACHULA (C.A.P.A.S.I.T.S.)", "", concealed),
            ("UNIDAD DE HEMODIÁLISIS", "Anexo al Hospital Psiquiátrico", concealed),
        ] {
            let place = Place { name, address, municipality: 2_001, position };
            assert_eq!(place.label(Language::Es), expected);
            assert_eq!(place.is_identified(), expected != concealed, "{name}");
        }
    }
}

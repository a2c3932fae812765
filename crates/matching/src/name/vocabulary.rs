//! The words of Mexican names. The frequencies are model-labelled estimates, not counts: they only
//! keep a match on "Hernández" from weighing as much as one on "Xicoténcatl".

use super::word::sound;
use crate::Sex;
use std::collections::HashMap;
use std::sync::LazyLock;

/// How many people have a given name or surname.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Frequency {
    /// About one in 30.
    VeryCommon,
    /// About one in 200.
    Common,
    /// One in 1,000 or fewer.
    Unusual,
}

/// A known given name or surname.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) struct Entry {
    pub frequency: Frequency,
    /// Set for a given name that is usual for only one sex, and rare as a surname.
    pub sex: Option<Sex>,
}

const VERY_COMMON: &str = "antonio carlos cruz flores francisco garcia gomez gonzalez guadalupe \
    hernandez jesus jose juan lopez luis maria martinez perez ramirez rodriguez sanchez";

const FEMALE: &str = "adriana alejandra alicia alma ana andrea angela angelica antonia araceli \
    beatriz berenice blanca brenda camila carla carolina catalina cecilia claudia cristina daniela \
    diana dulce elena elizabeth elvira emilia erika esperanza estela esther eva fabiola fatima \
    fernanda francisca gabriela gloria graciela irma jimena josefina juana julia juliana karen \
    karina laura leticia lidia liliana lorena lourdes lucia luisa manuela marcela margarita maria \
    mariana maribel maricela marina marisol marta martina mayra monica nancy natalia norma olga \
    paola patricia paula petra raquel rebeca regina renata rocio rosa sandra sara silvia sofia \
    susana teresa valentina valeria vanessa veronica victoria virginia yolanda";

const MALE: &str = "adrian agustin alberto alejandro alfonso alfredo andres antonio armando arturo \
    carlos cesar cristian daniel david diego edgar eduardo emiliano emilio enrique ernesto felipe \
    fernando francisco gabriel gerardo gilberto guillermo gustavo hector hugo humberto ignacio \
    ismael ivan jaime javier joel jorge jose juan julian julio leonardo luis manuel marco marcos \
    mario mateo mauricio miguel omar oscar pablo pedro rafael ramon raul ricardo roberto rodolfo \
    rodrigo rogelio ruben salvador samuel saul sebastian sergio tomas vicente victor";

/// Surnames, and the given names that both sexes have.
const OTHER: &str = "acosta aguilar aguirre alvarado alvarez angel avila bautista cabrera camacho \
    campos cardenas carmen carrillo castillo castro cervantes chavez concepcion contreras cortes \
    delgado diaz dolores dominguez duran espinoza estrada fernandez fuentes guerrero gutierrez \
    guzman herrera ibarra isabel jimenez juarez lara leon luna luz maldonado marquez martin medina \
    mejia mendez mendoza meza miranda molina montes mora morales moreno munoz nava navarro nunez \
    ochoa orozco ortega ortiz pacheco padilla pena ramos rangel reyes rios rivera robles rojas \
    romero rosales rosario rosas ruiz salazar salinas sandoval santiago santos silva socorro solis \
    soto suarez torres valdez valencia valenzuela vargas vazquez vega velazquez zamora";

/// The known words, by their sound.
static ENTRIES: LazyLock<HashMap<String, Entry>> = LazyLock::new(|| {
    let mut entries = HashMap::new();
    for (list, sex) in [(OTHER, None), (FEMALE, Some(Sex::Female)), (MALE, Some(Sex::Male))] {
        let entry = Entry { frequency: Frequency::Common, sex };
        entries.extend(list.split(' ').map(|word| (sound(word), entry)));
    }

    for word in VERY_COMMON.split(' ') {
        let sex = entries.get(&sound(word)).and_then(|entry| entry.sex);
        entries.insert(sound(word), Entry { frequency: Frequency::VeryCommon, sex });
    }
    entries
});

pub(super) fn find(sound: &str) -> Option<Entry> {
    ENTRIES.get(sound).copied()
}

/// Expands a customary abbreviation. Other short words, such as "Luz" and "Flor", are names.
pub(super) fn expand(word: &str) -> Option<&'static str> {
    Some(match word {
        "dguez" | "dgz" => "dominguez",
        "fca" => "francisca",
        "fco" => "francisco",
        "fdez" | "fdz" => "fernandez",
        "fdo" => "fernando",
        "glez" | "glz" | "gzz" => "gonzalez",
        "gmo" => "guillermo",
        "gpe" => "guadalupe",
        "gtez" | "gtz" => "gutierrez",
        "hdez" | "hdz" => "hernandez",
        "ma" => "maria",
        "mnez" | "mtez" | "mtnez" | "mtz" => "martinez",
        "rdez" | "rdgz" | "rdguez" | "rdz" | "rguez" => "rodriguez",
        "rmz" => "ramirez",
        "schz" | "sanchz" => "sanchez",
        "stgo" => "santiago",
        "vzqz" | "vzquez" => "vazquez",
        _ => return None,
    })
}

/// Whether a word is one of the prepositions, conjunctions and contractions that RENAPO skips in a
/// CURP (*Instructivo normativo para la asignación de la CURP*).
pub(super) fn is_particle(word: &str) -> bool {
    const ALL: [&str; 19] = [
        "da", "das", "dd", "de", "del", "der", "di", "die", "el", "la", "las", "le", "les", "los",
        "mac", "mc", "van", "von", "y",
    ];
    ALL.contains(&word)
}

pub(super) fn is_title(word: &str) -> bool {
    matches!(word, "sr" | "sra" | "srita" | "srta" | "vda")
}

/// Whether a word shows that the rest of the name is a relative's, or that the name is unknown.
pub(super) fn is_provisional(word: &str) -> bool {
    const ALL: [&str; 13] = [
        "bebe",
        "desconocida",
        "desconocido",
        "gemela",
        "gemelo",
        "hija",
        "hijo",
        "jr",
        "junior",
        "nacida",
        "nacido",
        "recien",
        "rn",
    ];
    ALL.contains(&word)
}

//! Finds municipalities by name. `data/README.md` describes the table and credits its sources.

use crate::outlines::outlines;
use crate::states::{STATES, State};
use std::cmp::Reverse;
use std::sync::LazyLock;

static TABLE: &str = include_str!("../data/municipalities.tsv");

/// The municipalities in code order, parsed by the first search.
static MUNICIPALITIES: LazyLock<Vec<Municipality>> =
    LazyLock::new(|| TABLE.lines().filter_map(Municipality::parse).collect());

/// The states' official, former and colloquial names.
const STATE_ALIASES: [(&str, &str); 6] = [
    ("CL", "Coahuila de Zaragoza"),
    ("DF", "Distrito Federal"),
    ("MC", "Estado de México"),
    ("MC", "Edomex"),
    ("MN", "Michoacán de Ocampo"),
    ("VZ", "Veracruz de Ignacio de la Llave"),
];

/// A municipality, or a borough of Mexico City.
pub(crate) struct Municipality {
    /// INEGI's code: the state's number × 1,000, plus the municipality's.
    pub code: u16,
    pub name: &'static str,
    pub state: &'static State,
    /// The main town, in hundredths of a degree north and west.
    pub centre: [u16; 2],
    population: u32,
    /// The search key of each of its names.
    keys: Vec<String>,
}

impl Municipality {
    fn parse(line: &'static str) -> Option<Self> {
        let mut cells = line.split('\t');
        let code: u16 = cells.next()?.parse().ok()?;
        let centre = [cells.next()?.parse().ok()?, cells.next()?.parse().ok()?];
        let population = cells.next()?.parse().ok()?;
        let name = cells.clone().next()?;
        let state = STATES.get(usize::from(code / 1_000).checked_sub(1)?)?;
        Some(Self { code, name, state, centre, population, keys: cells.map(search_key).collect() })
    }

    fn is_named(&self, key: &str) -> bool {
        self.keys.iter().any(|own| own == key)
    }

    /// Whether each word of `key` starts a word in one of its names.
    fn resembles(&self, key: &str) -> bool {
        self.keys.iter().any(|own| {
            key.split(' ').all(|start| own.split(' ').any(|word| word.starts_with(start)))
        })
    }
}

/// Returns the words of a name in lower case, without accents, punctuation or abbreviations.
fn search_key(name: &str) -> String {
    let plain = characters::folded_words(name);
    let words = plain.iter().map(|word| match word.as_str() {
        "cd" => "ciudad",
        "gral" => "general",
        "sta" => "santa",
        "sto" => "santo",
        _ => word,
    });
    words.collect::<Vec<_>>().join(" ")
}

/// Returns each reading of `key` as a name followed by a state, with that state's code. The name is
/// empty if the key is only a state.
fn split_state(key: &str) -> Vec<(&str, &'static str)> {
    let names = outlines().flat_map(|outline| {
        let code = outline.state.clues_prefix;
        [outline.state.name, outline.abbreviation, code].map(|name| (code, name))
    });
    let readings = names.chain(STATE_ALIASES).filter_map(|(code, name)| {
        // Spaces are ignored, because "N.L." and "Q. Roo" are as common as "NL" and "QRoo".
        let name = search_key(name).replace(' ', "");
        let mut starts = std::iter::once(0).chain(key.match_indices(' ').map(|(at, _)| at));
        let start =
            starts.find(|at| key[*at..].chars().filter(|it| *it != ' ').eq(name.chars()))?;
        Some((&key[..start], code))
    });
    readings.collect()
}

/// Returns the municipality with this code.
pub(crate) fn by_code(code: u16) -> Option<&'static Municipality> {
    let index = MUNICIPALITIES.binary_search_by_key(&code, |it| it.code).ok()?;
    MUNICIPALITIES.get(index)
}

/// Returns the municipalities that pass a test, most populous first.
pub(crate) fn select(test: impl Fn(&Municipality) -> bool) -> Vec<&'static Municipality> {
    let mut found: Vec<_> = MUNICIPALITIES.iter().filter(|it| test(it)).collect();
    found.sort_by_key(|it| Reverse(it.population));
    found
}

/// Returns the municipalities that `text` may mean, best first, and whether it identifies one.
pub(crate) fn search(text: &str) -> (Vec<&'static Municipality>, bool) {
    let key = search_key(text);
    if key.is_empty() {
        return (Vec::new(), false);
    }
    let readings = split_state(&key);
    let matches_in_state = |it: &Municipality, test: fn(&Municipality, &str) -> bool| {
        readings.iter().any(|(name, state)| *state == it.state.clues_prefix && test(it, name))
    };
    let mut found = select(|it| matches_in_state(it, Municipality::is_named));
    // Without a comma, the state may instead be the end of a name.
    if found.is_empty() || !text.contains(',') {
        found = select(|it| it.is_named(&key) || matches_in_state(it, Municipality::is_named));
    }
    let Some(largest) = found.first().copied() else {
        let similar =
            select(|it| it.resembles(&key) || matches_in_state(it, Municipality::resembles));
        return (similar, false);
    };
    // A small municipality's full name may be a city's short name (Tlalnepantla), or the name of
    // another state (Tabasco).
    if !readings.iter().any(|(_, state)| *state == largest.state.clues_prefix) {
        let words = format!(" {key} ");
        found.extend(select(|it| {
            it.population > largest.population
                && (it.keys.iter().any(|own| format!(" {own} ").contains(&words))
                    || readings.contains(&("", it.state.clues_prefix)))
        }));
    }
    let is_exact = found.len() == 1;
    (found, is_exact)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn name_and_state_identify_every_municipality() {
        assert_eq!(MUNICIPALITIES.len(), 2_478);
        for municipality in MUNICIPALITIES.iter() {
            let label = format!("{}, {}", municipality.name, municipality.state.name);
            let (found, is_exact) = search(&label);
            assert!(is_exact && found[0].code == municipality.code, "{label}");
        }
    }

    #[test]
    fn table_agrees_with_the_main_towns() {
        for (number, state) in (1_u16..).zip(&STATES) {
            for town in state.towns {
                let municipality = by_code(number * 1_000 + town.municipality).expect(town.name);
                let centre = [town.north_centidegrees, town.west_centidegrees];
                assert_eq!(municipality.centre.map(i32::from), centre, "{}", town.name);
                assert!(municipality.is_named(&search_key(town.name)), "{}", town.name);
            }
        }
    }
}

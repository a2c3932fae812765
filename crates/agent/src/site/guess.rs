//! Guesses the service of a ward or a clinic from the hospital's code for it.

use api::v1::AgeGroup;
use input::service::{code_from_name, resolve};
use input::table::Warnings;
use input::values;

/// The abbreviations that Mexican hospitals use for their wards.
const ABBREVIATIONS: [(&str, &str); 12] = [
    ("urg", "emergency"),
    ("uci", "intensive"),
    ("uti", "intensive"),
    ("ucia", "intensive adult"),
    ("ucip", "intensive paediatric"),
    ("utip", "intensive paediatric"),
    ("utq", "labour"),
    ("toco", "labour"),
    ("ucpa", "recovery"),
    ("mi", "general adult"),
    ("hosp", "general"),
    ("ped", "paediatric"),
];

/// Returns the one of `services` whose code means the same as `code`, or else `code` itself.
pub fn guess_service(code: &str, is_ward: bool, services: &[&str]) -> String {
    let own = code_from_name(code).map_or_else(String::new, |own| own.as_str().to_owned());
    if is_ward
        && !services.contains(&own.as_str())
        && let Some(kind) = ward_kind(&own)
    {
        let same: Vec<_> =
            services.iter().filter(|service| ward_kind(service) == Some(kind)).collect();
        if let [only] = same[..] {
            return (*only).to_owned();
        }
    }
    let names: Vec<_> = services.iter().map(|service| format!("/{service}")).collect();
    let same = resolve(&format!("/{own}"), &names, &mut Warnings::default());
    same.map_or(own, |name| name[1..].to_owned())
}

/// Returns the bed area that a code names, and whether it is for children.
fn ward_kind(code: &str) -> Option<(i32, bool)> {
    let words = code
        .split(|letter: char| !letter.is_ascii_alphabetic())
        .filter(|word| word.len() > 1 && *word != "bed")
        .flat_map(|word| {
            let known = ABBREVIATIONS.iter().find(|(short, _)| *short == word);
            known.map_or(word, |(_, long)| long).split(' ')
        });
    let mut area = Vec::new();
    let mut is_paediatric = false;
    for word in words {
        match values::age_group(word).ok().and_then(|age| AgeGroup::try_from(age).ok()) {
            Some(AgeGroup::Adult) => {}
            Some(AgeGroup::Paediatric) => is_paediatric = true,
            _ => area.push(word),
        }
    }
    if area.is_empty() && is_paediatric {
        area.push("general");
    }
    Some((values::parse_bed_area(&area.join(" ")).ok()?, is_paediatric))
}

//! Names of sample people. Every name has a surname that means "example", "sample" or "test".

use super::rng::SeededRng;

const FEMALE_NAMES: [&str; 12] = [
    "María",
    "Guadalupe",
    "Rosa",
    "Inés",
    "Verónica",
    "Leticia",
    "Ximena",
    "Araceli",
    "Carmen",
    "Yolanda",
    "Fernanda",
    "Itzel",
];
const MALE_NAMES: [&str; 12] = [
    "José", "Raúl", "Miguel", "Jesús", "Arturo", "Ramón", "Emiliano", "Gerardo", "Héctor",
    "Salvador", "Mateo", "Ignacio",
];
const SAMPLE_SURNAMES: [&str; 3] = ["Ejemplo", "Muestra", "Prueba"];
const SURNAMES: [&str; 12] = [
    "López", "Soto", "Cruz", "Ramírez", "Flores", "Vargas", "Mendoza", "Ríos", "Aguilar", "Luna",
    "Ortiz", "Chávez",
];

/// A fictitious person.
#[derive(Clone, Debug)]
pub struct SamplePerson {
    /// The full name.
    pub name: String,
    /// Whether the person is a woman.
    pub is_female: bool,
}

/// Generates a sample person.
pub fn sample_person(rng: &mut SeededRng) -> SamplePerson {
    let is_female = rng.percent_chance(50);
    let given = rng.pick(if is_female { &FEMALE_NAMES } else { &MALE_NAMES });
    let name = format!("{given} {} {}", rng.pick(&SAMPLE_SURNAMES), rng.pick(&SURNAMES));
    SamplePerson { name, is_female }
}

//! Chooses a facility's kind, institution and name.

use super::chance::Chance;
use super::site::Site;

/// The kind of a facility.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Sort {
    /// A health centre or family medicine unit.
    FirstLevel,
    /// A specialist clinic without beds.
    Clinic,
    /// A hospital with up to 30 beds.
    CommunityHospital,
    /// A hospital with 30 to 200 beds.
    GeneralHospital,
    /// A high-specialty hospital.
    ThirdLevel,
}

/// Weights of the facility kinds, per thousand. Hospitals are slightly over-represented, so that a
/// small country has enough beds.
const SORTS: [(Sort, u32); 5] = [
    (Sort::FirstLevel, 860),
    (Sort::Clinic, 25),
    (Sort::CommunityHospital, 45),
    (Sort::GeneralHospital, 55),
    (Sort::ThirdLevel, 15),
];

/// Weights of the institutions, per thousand. The first entry stands for the operator of the
/// state's own health services.
const INSTITUTIONS: [(&str, u32); 9] = [
    ("", 560),
    ("IMO", 120),
    ("IMS", 165),
    ("IST", 95),
    ("SME", 20),
    ("SDN", 14),
    ("PMX", 10),
    ("SMA", 8),
    ("HUN", 8),
];

/// Chooses a facility's kind. The first facility of each town is a general hospital.
pub fn sort(index: u32, towns: usize, chance: &mut Chance) -> Sort {
    if (index as usize) < towns {
        return Sort::GeneralHospital;
    }
    SORTS[chance.weighted(SORTS.iter().map(|(_, weight)| *weight))].0
}

/// Chooses the three-letter code of the institution that runs the facility.
pub fn institution(site: &Site, sort: Sort, chance: &mut Chance) -> &'static str {
    let own = if site.state.handed_over { "IMB" } else { "SSA" };
    let chosen = INSTITUTIONS[chance.weighted(INSTITUTIONS.iter().map(|(_, weight)| *weight))].0;
    match (chosen, sort) {
        // The rural programme has no urban units and no high-specialty hospitals.
        ("IMO", Sort::FirstLevel | Sort::CommunityHospital) if !site.urban => "IMO",
        ("" | "IMO", _) => own,
        // Universities do not run first-level units.
        ("HUN", Sort::FirstLevel) => own,
        (other, _) => other,
    }
}

/// Builds the facility's name.
pub fn name(site: &Site, sort: Sort, institution: &str, number: u32) -> String {
    let what = match (sort, institution) {
        (Sort::FirstLevel, "IMS") => format!("Unidad de Medicina Familiar No. {number}"),
        (Sort::FirstLevel, "IMO") => format!("Unidad Médica Rural {number}"),
        (Sort::FirstLevel, "IST") => format!("Clínica de Medicina Familiar {number}"),
        (Sort::FirstLevel, _) if site.urban => format!("Centro de Salud Urbano {number}"),
        (Sort::FirstLevel, _) => format!("Centro de Salud Rural {number}"),
        (Sort::Clinic, _) => format!("Clínica de Especialidades {number}"),
        (Sort::CommunityHospital, "IMO") => format!("Hospital Rural No. {number}"),
        (Sort::CommunityHospital, _) => format!("Hospital Comunitario {number}"),
        (Sort::GeneralHospital, "IMS") => format!("Hospital General de Zona No. {number}"),
        (Sort::GeneralHospital, "IST") => format!("Clínica Hospital {number}"),
        (Sort::GeneralHospital, "SDN") => format!("Hospital Militar {number}"),
        (Sort::GeneralHospital, "SMA") => format!("Hospital Naval {number}"),
        (Sort::GeneralHospital, _) => format!("Hospital General {number}"),
        (Sort::ThirdLevel, "IMS") => format!("Hospital de Especialidades No. {number}"),
        (Sort::ThirdLevel, _) => format!("Hospital Regional de Alta Especialidad {number}"),
    };
    format!("{what}, {} ({})", site.town.name, site.state.name)
}

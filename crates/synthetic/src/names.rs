//! Chooses a facility's kind, institution and name.

use super::rng::SeededRng;
use super::site::Site;

/// The kind of a facility.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FacilityKind {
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

/// How many of every thousand generated facilities are of each kind. Hospitals are slightly
/// over-represented, so that a small country has enough beds.
const KIND_WEIGHTS: [(FacilityKind, u32); 5] = [
    (FacilityKind::FirstLevel, 860),
    (FacilityKind::Clinic, 25),
    (FacilityKind::CommunityHospital, 45),
    (FacilityKind::GeneralHospital, 55),
    (FacilityKind::ThirdLevel, 15),
];

/// How many of every thousand generated facilities belong to each institution. The empty code
/// stands for whichever institution runs the state's own health services (`IMB` or `SSA`).
const INSTITUTION_WEIGHTS: [(&str, u32); 9] = [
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
pub fn facility_kind(index: u32, towns: usize, rng: &mut SeededRng) -> FacilityKind {
    if (index as usize) < towns {
        return FacilityKind::GeneralHospital;
    }
    KIND_WEIGHTS[rng.weighted_index(KIND_WEIGHTS.iter().map(|(_, weight)| *weight))].0
}

/// Chooses the three-letter code of the institution that runs the facility.
pub fn choose_institution(
    site: &Site,
    facility_kind: FacilityKind,
    rng: &mut SeededRng,
) -> &'static str {
    let state_operator = if site.state.joined_imss_bienestar { "IMB" } else { "SSA" };
    let chosen = INSTITUTION_WEIGHTS
        [rng.weighted_index(INSTITUTION_WEIGHTS.iter().map(|(_, weight)| *weight))]
    .0;
    match (chosen, facility_kind) {
        // `IMO`, the rural programme, has no urban units and no high-specialty hospitals.
        ("IMO", FacilityKind::FirstLevel | FacilityKind::CommunityHospital) if !site.urban => "IMO",
        ("" | "IMO", _) => state_operator,
        // Universities (`HUN`) run no first-level (primary care) units.
        ("HUN", FacilityKind::FirstLevel) => state_operator,
        (other, _) => other,
    }
}

/// Builds the facility's name.
pub fn facility_name(
    site: &Site,
    facility_kind: FacilityKind,
    institution: &str,
    number: u32,
) -> String {
    let title = match (facility_kind, institution) {
        (FacilityKind::FirstLevel, "IMS") => format!("Unidad de Medicina Familiar No. {number}"),
        (FacilityKind::FirstLevel, "IMO") => format!("Unidad Médica Rural {number}"),
        (FacilityKind::FirstLevel, "IST") => format!("Clínica de Medicina Familiar {number}"),
        (FacilityKind::FirstLevel, _) if site.urban => format!("Centro de Salud Urbano {number}"),
        (FacilityKind::FirstLevel, _) => format!("Centro de Salud Rural {number}"),
        (FacilityKind::Clinic, _) => format!("Clínica de Especialidades {number}"),
        (FacilityKind::CommunityHospital, "IMO") => format!("Hospital Rural No. {number}"),
        (FacilityKind::CommunityHospital, _) => format!("Hospital Comunitario {number}"),
        (FacilityKind::GeneralHospital, "IMS") => format!("Hospital General de Zona No. {number}"),
        (FacilityKind::GeneralHospital, "IST") => format!("Clínica Hospital {number}"),
        (FacilityKind::GeneralHospital, "SDN") => format!("Hospital Militar {number}"),
        (FacilityKind::GeneralHospital, "SMA") => format!("Hospital Naval {number}"),
        (FacilityKind::GeneralHospital, _) => format!("Hospital General {number}"),
        (FacilityKind::ThirdLevel, "IMS") => format!("Hospital de Especialidades No. {number}"),
        (FacilityKind::ThirdLevel, _) => format!("Hospital Regional de Alta Especialidad {number}"),
    };
    format!("{title}, {} ({})", site.town.name, site.state.name)
}

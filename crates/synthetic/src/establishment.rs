//! Generates facilities, each from its own random stream.

use super::names::{self, FacilityKind};
use super::rng::SeededRng;
use super::services;
use super::site::{Site, choose_site, town_count};
use calendar::{WeeklyPattern, Zone, zone_of_municipality};
use ledger::model::{
    Alias, Clues, FacilityProfile, InstitutionCode, Level, Moment, ServiceCode, Text,
};
use ledger::operations::PutFacility;

/// Maximum number of facilities. A facility's number becomes the five-digit serial in its CLUES
/// (facility code).
pub const ESTABLISHMENTS_MAX: u32 = 99_999;

/// A synthetic country, defined by a seed and a size.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct SyntheticCountry {
    /// The RNG seed.
    pub seed: u64,
    /// Number of facilities, at most [`ESTABLISHMENTS_MAX`].
    pub facilities: u32,
}

/// A generated facility.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Establishment {
    /// The facility's catalogue record.
    pub record: PutFacility,
    /// The weekly schedules of its appointment services.
    pub patterns: Vec<WeeklySchedule>,
    /// The facility's time zone.
    pub zone: Zone,
}

/// The weekly schedule of one service.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct WeeklySchedule {
    /// The service's code.
    pub service: ServiceCode,
    /// The opening days and hours.
    pub weekly: WeeklyPattern,
}

/// 2022-11-01T00:00:00Z: the start of the transfer of state health services to IMSS-Bienestar.
const HANDOVER_START_SECONDS: u64 = 1_667_260_800;

/// Duration of the transfer of state health services to IMSS-Bienestar, in days.
const HANDOVER_DAYS: u32 = 600;

/// The first choices for a facility, and the rest of its random stream.
pub(crate) struct Draft {
    pub site: Site,
    pub kind: FacilityKind,
    pub institution: &'static str,
    rng: SeededRng,
}

impl SyntheticCountry {
    pub(crate) fn draft(self, index: u32) -> Draft {
        let mut rng = SeededRng::new(self.seed, u64::from(index));
        let site = choose_site(index, &mut rng);
        let kind = names::facility_kind(index, town_count(), &mut rng);
        let institution = names::choose_institution(&site, kind, &mut rng);
        Draft { site, kind, institution, rng }
    }

    /// Generates all facilities, in order.
    pub fn establishments(self) -> impl Iterator<Item = Establishment> {
        (0..self.facilities.min(ESTABLISHMENTS_MAX)).map(move |index| self.establishment(index))
    }

    /// Generates the facility with this index. Each facility has its own random stream and does not
    /// depend on the country's size, so a larger country with the same seed starts with the
    /// facilities of a smaller one.
    #[must_use]
    pub fn establishment(self, index: u32) -> Establishment {
        let Draft { site, kind, institution, mut rng } = self.draft(index);
        let offered = services::service_set(kind, site.urban, &mut rng);
        let clues = build_clues(&site, institution, index + 1);
        let aliases = former_clues(&site, institution, index + 1, &mut rng);
        let zone = zone_of_municipality(site.municipality).expect("states 1 to 32 have time zones");
        let name = names::facility_name(&site, kind, institution, index + 1);
        let profile = FacilityProfile {
            institution: InstitutionCode::parse(institution).expect("three letters"),
            name: Text::new(&name).expect("town names are short"),
            level: care_level(kind),
            position: site.position,
            municipality: site.municipality,
            zone: Text::new(zone.name()).expect("time zone names are short"),
            telephone: None,
            address: None,
            capabilities: None,
        };
        Establishment {
            record: PutFacility { clues, aliases, profile, services: offered.services },
            patterns: offered.patterns,
            zone,
        }
    }
}

/// Returns the former CLUES (facility code) of a facility that was transferred from the state
/// health services to IMSS-Bienestar, as an alias. 99 % of these facilities get an alias, to match
/// the real catalogue, where 10,503 of 10,573 have one.
fn former_clues(site: &Site, institution: &str, serial: u32, rng: &mut SeededRng) -> Vec<Alias> {
    let day = u64::from(rng.below(HANDOVER_DAYS));
    if institution != "IMB" || !rng.percent_chance(99) {
        return Vec::new();
    }
    let since = Moment::from_seconds(HANDOVER_START_SECONDS + day * 86_400);
    vec![Alias { clues: build_clues(site, "SSA", serial), since }]
}

/// Builds a CLUES with its check digit.
fn build_clues(site: &Site, institution: &str, serial: u32) -> Clues {
    let with_digit = |digit: u8| {
        let text = format!("{}{institution}{serial:05}{digit}", site.state.clues_prefix);
        Clues::parse(&text).expect("two letters, three letters, five digits, one digit")
    };
    with_digit(with_digit(0).check_digit())
}

const fn care_level(kind: FacilityKind) -> Level {
    match kind {
        FacilityKind::FirstLevel => Level::First,
        FacilityKind::Clinic | FacilityKind::CommunityHospital | FacilityKind::GeneralHospital => {
            Level::Second
        }
        FacilityKind::ThirdLevel => Level::Third,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use calendar::{LocalDate, MEXICAN_ZONES, Weekday};
    use ledger::limits::NAME_BYTES_MAX;
    use sha2::{Digest, Sha256};
    use std::collections::{BTreeMap, BTreeSet};

    const COUNTRY: SyntheticCountry = SyntheticCountry { seed: 1, facilities: 3_000 };

    #[test]
    fn generated_country_is_stable_for_a_seed() {
        let mut hash = Sha256::new();
        for establishment in COUNTRY.establishments() {
            hash.update(canonical_text(&establishment));
        }
        let digest = hex::encode(hash.finalize());
        assert_eq!(digest, EXPECTED_COUNTRY_DIGEST, "the country of seed 1 changed");
        let larger = SyntheticCountry { facilities: 30_000, ..COUNTRY };
        assert_eq!(larger.establishment(2_999), COUNTRY.establishment(2_999));
        let other = SyntheticCountry { seed: 2, ..COUNTRY };
        assert_ne!(other.establishment(2_999), COUNTRY.establishment(2_999));
    }

    const EXPECTED_COUNTRY_DIGEST: &str =
        "f5f1dcc0270432644f2cbbfc4fd63272f4d7a6f862823be1ee7bcbf75d3d5d3d";

    /// Serialises all generated values in a format that depends on no library.
    fn canonical_text(establishment: &Establishment) -> String {
        let Establishment { record, patterns, zone } = establishment;
        let profile = &record.profile;
        let mut text = format!(
            "{} {} {} {} {} {} {}",
            record.clues,
            profile.name,
            profile.level as u8,
            profile.position.latitude_e6,
            profile.position.longitude_e6,
            profile.municipality,
            zone.name(),
        );
        for alias in &record.aliases {
            text += &format!(" {}@{}", alias.clues, alias.since.seconds());
        }
        for service in &record.services {
            text += &format!(" {}={}", service.code, service.beds.unwrap_or(0));
        }
        for WeeklySchedule { service, weekly } in patterns {
            let opening = weekly.opening;
            let capacity = weekly.capacity;
            let days: Vec<bool> = Weekday::ALL.map(|day| weekly.days.contains(day)).to_vec();
            text += &format!(" {service}:{days:?}:{opening}-{}", weekly.closing);
            text += &format!("/{}x{capacity}", weekly.step_seconds);
        }
        text + "\n"
    }

    #[test]
    fn generated_country_is_plausible() {
        let mut codes = BTreeSet::new();
        let mut states: BTreeMap<String, u32> = BTreeMap::new();
        let mut zones = BTreeSet::new();
        let mut institutions = BTreeSet::new();
        let mut beds = 0;
        let mut hospitals = 0;
        let mut former = 0;
        for Establishment { record, patterns, zone } in COUNTRY.establishments() {
            let all = record.aliases.iter().map(|alias| alias.clues).chain([record.clues]);
            for clues in all {
                assert!(clues.has_valid_check_digit() && codes.insert(clues), "{clues}");
            }
            assert_eq!(record.clues.institution(), record.profile.institution.as_str());
            assert!(record.profile.name.len() <= NAME_BYTES_MAX);
            assert!(!record.services.is_empty(), "{}", record.clues);
            *states.entry(record.clues.state().to_owned()).or_default() += 1;
            institutions.insert(record.profile.institution);
            zones.insert(zone.name());
            let facility_beds: u32 =
                record.services.iter().filter_map(|service| service.beds).sum();
            beds += facility_beds;
            hospitals += u32::from(facility_beds > 0);
            former += record.aliases.len();
            for pattern in patterns {
                let is_its_service = |s: &ledger::operations::PutService| s.code == pattern.service;
                assert!(record.services.iter().any(is_its_service));
                let monday = LocalDate::new(2026, 11, 23).expect("a date");
                let agendas = pattern.weekly.agendas(zone, monday, 14).expect("a valid pattern");
                assert!(!agendas.is_empty());
            }
        }
        assert_eq!((states.len(), zones.len()), (32, MEXICAN_ZONES.len()));
        assert!(states["MC"] > states["CM"] * 5, "weighted by population: {states:?}");
        assert!(institutions.len() >= 8, "{institutions:?}");
        assert!((300..600).contains(&hospitals), "{hospitals}");
        assert!((20_000..80_000).contains(&beds), "{beds}");
        assert!(former > 800, "{former}");
    }
}

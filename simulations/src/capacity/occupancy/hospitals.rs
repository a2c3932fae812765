//! Estimates the beds and position of each hospital where they were not published.

use super::Options;
use super::reading::{OccupancyData, ReportedHospital};
use calendar::{Zone, zone_of_municipality};
use geography::STATES;
use ledger::model::{Clues, FacilityProfile, InstitutionCode, Level, Position, ServiceKind, Text};
use ledger::operations::{PutFacility, PutService};
use sha2::{Digest, Sha256};
use synthetic::{Establishment, SeededRng};

/// The minimum number of beds of the simulated kind (see `BedCategory`) that a hospital is assumed
/// to have.
pub const BEDS_MIN: u32 = 2;

/// Mean number of beds of an IMSS hospital: 56,753 in 276 hospitals (2022).
const IMSS_MEAN_BEDS: u32 = 205;

/// Mean number of beds of an ISSSTE hospital. Assumed.
pub const ISSSTE_MEAN_BEDS: u32 = 100;

/// Fallback number of beds of a state or IMSS-Bienestar hospital, used only if no hospital in the
/// data has a published size range. Otherwise the mean of the published ranges is used.
const FALLBACK_HOSPITAL_BEDS: u32 = 60;

/// Maximum distance of a hospital from its town centre, in micro-degrees: about 5 km.
const TOWN_RADIUS_MICRODEGREES: u32 = 45_000;

/// A real hospital whose reported occupancy is replayed in the simulation.
pub struct Hospital {
    pub establishment: Establishment,
    pub institution: InstitutionCode,
    pub beds: u32,
    /// Whether `beds` is derived from the hospital's published size range. Otherwise it is derived
    /// from the mean hospital size of its institution.
    pub has_size_range: bool,
    /// Whether its position comes from the catalogue. Otherwise it is random.
    pub position_is_real: bool,
    /// Occupancy on each day, in percent. `None` where it did not report.
    pub occupancy_percent: Vec<Option<u8>>,
}

impl Hospital {
    /// Returns, for each day, whether the hospital did not report.
    pub fn missing_days(&self) -> Vec<bool> {
        self.occupancy_percent.iter().map(Option::is_none).collect()
    }
}

/// Builds the hospitals from the data. Skips those whose code is not a valid CLUES.
pub fn build_hospitals(data: &OccupancyData, options: &Options) -> Vec<Hospital> {
    let bands = data.hospitals.iter().filter_map(|reported| reported.bed_range.map(midpoint));
    let (sum, count) = bands.fold((0_u32, 0), |(sum, count), beds| (sum + beds, count + 1));
    let mean = sum.checked_div(count).unwrap_or(FALLBACK_HOSPITAL_BEDS);
    data.hospitals.iter().filter_map(|reported| build_hospital(reported, mean, options)).collect()
}

fn build_hospital(reported: &ReportedHospital, mean: u32, options: &Options) -> Option<Hospital> {
    let all = match (reported.bed_range, reported.institution.as_str()) {
        (Some(band), _) => midpoint(band),
        (None, "IMS") => IMSS_MEAN_BEDS,
        (None, "IST") => ISSSTE_MEAN_BEDS,
        (None, _) => mean,
    };
    let beds = (all * options.beds.share_permille() / 1_000).max(BEDS_MIN);
    let (position, municipality) = random_position(reported, options.seed)?;
    let profile = FacilityProfile {
        institution: reported.institution,
        name: Text::new(&reported.name).unwrap_or_default(),
        level: Level::Second,
        position: reported.position.and_then(to_position).unwrap_or(position),
        municipality,
        zone: Text::new(zone_of_municipality(municipality).map_or("UTC", Zone::name)).ok()?,
        telephone: None,
        address: None,
        capabilities: None,
    };
    let record = PutFacility {
        clues: Clues::parse(&reported.clues).ok()?,
        aliases: Vec::new(),
        profile,
        services: vec![
            PutService::new("bed", ServiceKind::Bed(options.beds.kind())).with_beds(beds),
        ],
    };
    let zone = zone_of_municipality(municipality)?;
    Some(Hospital {
        establishment: Establishment { record, patterns: Vec::new(), zone },
        institution: reported.institution,
        beds,
        has_size_range: reported.bed_range.is_some(),
        position_is_real: reported.position.is_some(),
        occupancy_percent: reported.series.with_gaps_filled(),
    })
}

/// Returns the midpoint of a size range, or its start if it is open-ended.
fn midpoint((least, most): (u32, Option<u32>)) -> u32 {
    most.map_or(least, |most| u32::midpoint(least, most))
}

fn to_position((latitude, longitude): (f64, f64)) -> Option<Position> {
    let micro = |degrees: f64| (degrees * 1e6).round() as i32;
    let position = Position { latitude_e6: micro(latitude), longitude_e6: micro(longitude) };
    position.is_valid().then_some(position)
}

/// Picks a position in one of the state's main towns, weighted by population and seeded by the
/// CLUES. Also returns the town's municipality, which determines the time zone.
fn random_position(reported: &ReportedHospital, seed: u64) -> Option<(Position, u16)> {
    const CENTIDEGREE_E6: i32 = 10_000;
    let state = STATES.get(usize::from(reported.state).checked_sub(1)?)?;
    let digest = Sha256::digest(reported.clues.as_bytes());
    let stream = digest[..8].iter().fold(0, |sum, byte| sum << 8 | u64::from(*byte));
    let mut rng = SeededRng::new(seed, stream);
    let town =
        &state.towns[rng.weighted_index(state.towns.iter().map(|town| town.population_thousands))];
    let position = Position {
        latitude_e6: town.north_centidegrees * CENTIDEGREE_E6
            + rng.random_offset(TOWN_RADIUS_MICRODEGREES),
        longitude_e6: -town.west_centidegrees * CENTIDEGREE_E6
            + rng.random_offset(TOWN_RADIUS_MICRODEGREES),
    };
    Some((position, u16::from(reported.state) * 1_000 + town.municipality))
}

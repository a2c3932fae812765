//! The input of a capacity simulation: facilities, demand and assumptions.

use super::patient::Patient;
use ledger::model::{InstitutionCode, Moment};
use std::collections::BTreeSet;
use synthetic::Establishment;

/// The input of a capacity simulation.
pub struct Scenario {
    /// The report's title.
    pub title: String,
    /// Midnight UTC of the first day.
    pub start: Moment,
    /// Number of days with demand.
    pub days: u32,
    /// Number of initial days that are simulated but not counted.
    pub warm_up: u32,
    /// The institutions that exchange patients: each one's code and name.
    pub institutions: Vec<(InstitutionCode, &'static str)>,
    /// The facilities. Each belongs to one of `institutions`.
    pub establishments: Vec<Establishment>,
    /// The patients who are in beds at the start.
    pub initial_patients: Vec<InitialPatient>,
    /// Facilities that close.
    pub closures: Vec<FacilityClosure>,
    /// Given a day and a facility's index, returns whether that facility sends no reports on that
    /// day.
    pub is_silent: Box<dyn Fn(u32, usize) -> bool + Sync>,
    /// The source of patients.
    pub demand: Box<dyn Demand + Sync>,
    /// The assumptions listed in the report.
    pub assumptions: Vec<Assumption>,
}

impl Scenario {
    /// Returns the institutions' codes.
    #[must_use]
    pub fn institution_codes(&self) -> Vec<InstitutionCode> {
        self.institutions.iter().map(|(code, _)| *code).collect()
    }

    /// Returns the INEGI numbers of the states that have a facility.
    #[must_use]
    pub fn states(&self) -> Vec<u8> {
        let all: BTreeSet<u8> = self
            .establishments
            .iter()
            .map(|facility| facility.record.profile.municipality / 1_000)
            .filter_map(|state| u8::try_from(state).ok())
            .collect();
        all.into_iter().collect()
    }
}

/// A deterministic source of patients.
pub trait Demand {
    /// Returns the patients of a day, in order of request time.
    fn patients_of_day(&self, day: u32) -> Vec<Patient>;
}

/// A patient who is in a bed when the simulation starts.
#[derive(Clone, Copy, Debug)]
pub struct InitialPatient {
    /// Index of the facility.
    pub establishment: usize,
    /// Index of the service within the facility.
    pub service: usize,
    /// Remaining stay, in seconds.
    pub remaining_seconds: u32,
}

/// The closure of a facility.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct FacilityClosure {
    /// Index of the facility.
    pub establishment: usize,
    /// The day on which the facility closes, counted from 0. It closes at the start of that day.
    pub day: u32,
}

/// A temporary increase in demand.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Surge {
    /// The INEGI number of the affected state.
    pub state: u8,
    /// The demand factor, in thousandths.
    pub permille: u32,
    /// The first day, counted from 0.
    pub first: u32,
    /// The last day, inclusive.
    pub last: u32,
}

/// An assumption listed in the report.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Assumption {
    /// What the assumption is about.
    pub subject: &'static str,
    /// The assumed value.
    pub value: String,
    /// The source, or *assumed*.
    pub source: &'static str,
}

/// The three institutions that exchange patients (IMSS, ISSSTE and IMSS-Bienestar). Each entry
/// pairs an institution's code with the codes that the simulation merges into it, as they appear in
/// a CLUES (facility code).
const INSTITUTIONS: [(&str, &[&str]); 3] = [
    ("IMS", &["IMS"]),
    ("IST", &["IST"]),
    // IMSS-Bienestar serves everyone not covered by IMSS or ISSSTE. It includes its rural
    // programme, and the state and municipal health services that it takes over or works alongside.
    ("IMB", &["IMB", "IMO", "SSA", "SME", "SMM"]),
];

/// Maps an institution code to one of the three institutions. Returns `None` for those outside the
/// exchange: the armed forces, Pemex, universities and private hospitals.
#[must_use]
pub fn parent_institution(institution: &str) -> Option<InstitutionCode> {
    let found = INSTITUTIONS.iter().find(|(_, letters)| letters.contains(&institution));
    found.and_then(|(code, _)| InstitutionCode::parse(code))
}

/// Returns the three institutions with their names.
#[must_use]
pub fn exchange_institutions() -> Vec<(InstitutionCode, &'static str)> {
    let names = ["IMSS", "ISSSTE", "IMSS-Bienestar"];
    let codes = INSTITUTIONS.iter().filter_map(|(code, _)| InstitutionCode::parse(code));
    codes.zip(names).collect()
}

/// Returns the assumptions about facility and patient behaviour that all scenarios share.
#[must_use]
pub fn behaviour_assumptions() -> Vec<Assumption> {
    use super::world::behaviour;
    let assumption = |subject, value: String, source| Assumption { subject, value, source };
    let accepted = behaviour::OFFER_ACCEPT_PERMILLE / 10;
    let declined = behaviour::OFFER_DECLINE_PERMILLE / 10;
    vec![
        assumption(
            "Answers to offers",
            format!(
                "{accepted} % accepted, {declined} % declined, {} % unanswered; after {} to \
                 {} minutes; visits are accepted automatically",
                100 - accepted - declined,
                behaviour::ANSWER_SECONDS_MIN / 60,
                behaviour::ANSWER_SECONDS_MAX / 60
            ),
            "assumed",
        ),
        assumption(
            "Departure",
            format!("{} minutes after acceptance", behaviour::DEPARTURE_DELAY_SECONDS / 60),
            "assumed",
        ),
        assumption("No-shows", format!("{} %", behaviour::NO_SHOW_PERMILLE / 10), "assumed"),
        assumption(
            "Wards",
            "report their beds accurately and immediately; closed wards admit no one".into(),
            "assumed: the simulation compares exchange modes, not reporting quality",
        ),
        assumption(
            "Timely and nearby",
            format!(
                "booked within the triage target (orange 10, yellow 30, green 120 minutes; a \
                 visit within 28 days), and at most {} hours away by the router's estimate",
                super::counters::NEARBY_SECONDS / 3_600
            ),
            "IMSS triage times; two hours assumed",
        ),
        assumption(
            "Emergencies",
            "red and orange go to the nearest suitable place in every exchange mode".into(),
            "LGS art. 55",
        ),
        assumption(
            "Consent",
            "patients who consent do so in advance and for all purposes; the others are not \
             asked at booking time"
                .into(),
            "assumed",
        ),
    ]
}

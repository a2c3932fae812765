//! What is drilled: who has beds, who needs one, when, and what is assumed.

use super::patient::Patient;
use ledger::model::{InstitutionCode, Moment};
use std::collections::BTreeSet;
use synthetic::Establishment;

/// What is drilled.
pub struct Scenario {
    /// What it is called.
    pub title: String,
    /// Midnight of its first day, UTC.
    pub start: Moment,
    /// Days on which patients ask.
    pub days: u32,
    /// So many of the first days are lived through and not counted.
    pub warm_up: u32,
    /// The institutions that exchange, with their names.
    pub institutions: Vec<(InstitutionCode, &'static str)>,
    /// Who has beds and visits, all of these institutions.
    pub establishments: Vec<Establishment>,
    /// Who lies in their beds when it begins.
    pub former: Vec<Former>,
    /// Facilities that close.
    pub closures: Vec<Closure>,
    /// Establishments that say nothing for a whole day.
    pub silent: Box<dyn Fn(u32, usize) -> bool + Sync>,
    /// Who needs a place.
    pub demand: Box<dyn Demand + Sync>,
    /// What is assumed.
    pub assumptions: Vec<Assumption>,
}

impl Scenario {
    /// The codes of the institutions.
    #[must_use]
    pub fn codes(&self) -> Vec<InstitutionCode> {
        self.institutions.iter().map(|(code, _)| *code).collect()
    }

    /// The states in which there is somebody, by INEGI's number.
    #[must_use]
    pub fn states(&self) -> Vec<u8> {
        let all = self.establishments.iter().map(|one| one.record.profile.municipality / 1_000);
        let all: BTreeSet<u8> = all.filter_map(|state| u8::try_from(state).ok()).collect();
        all.into_iter().collect()
    }
}

/// Who needs a place: the same patients however often it is asked.
pub trait Demand {
    /// The patients of a day, in the order in which they ask.
    fn day(&self, day: u32) -> Vec<Patient>;
}

/// Somebody who lies in a bed when the drill begins.
#[derive(Clone, Copy, Debug)]
pub struct Former {
    /// In which establishment.
    pub establishment: usize,
    /// In which of its services.
    pub service: usize,
    /// For how many seconds more.
    pub seconds: u32,
}

/// A facility closes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Closure {
    /// Which establishment.
    pub establishment: usize,
    /// At the beginning of this day, counted from 0.
    pub day: u32,
}

/// More patients than usual.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Surge {
    /// In this state, by INEGI's number.
    pub state: u8,
    /// So many times as many, in thousandths.
    pub permille: u32,
    /// From this day on, counted from 0.
    pub first: u32,
    /// Through this day.
    pub last: u32,
}

/// Something that is assumed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Assumption {
    /// About what.
    pub about: &'static str,
    /// What.
    pub value: String,
    /// Where it is from, or *assumed*.
    pub source: &'static str,
}

/// The three services that exchange, as CLUES and the ledger call them.
const SERVICES: [(&str, &[&str]); 3] = [
    ("IMS", &["IMS"]),
    ("IST", &["IST"]),
    // Who treats everybody else: IMSS-Bienestar, its programme for the country, and the states,
    // and municipalities whose services it takes over or stands beside.
    ("IMB", &["IMB", "IMO", "SSA", "SME", "SMM"]),
];

/// To which of the three services an institution belongs; none for those that stay for themselves:
/// the armed forces, Pemex, universities, private hospitals.
#[must_use]
pub fn belongs_to(institution: &str) -> Option<InstitutionCode> {
    let found = SERVICES.iter().find(|(_, letters)| letters.contains(&institution));
    found.and_then(|(code, _)| InstitutionCode::parse(code))
}

/// The three services with their names.
#[must_use]
pub fn services() -> Vec<(InstitutionCode, &'static str)> {
    let names = ["IMSS", "ISSSTE", "IMSS-Bienestar"];
    let codes = SERVICES.iter().filter_map(|(code, _)| InstitutionCode::parse(code));
    codes.zip(names).collect()
}

/// What is assumed of those who answer and of those who wait, in every scenario.
#[must_use]
pub fn habits() -> Vec<Assumption> {
    use super::world::habits;
    let told = |about, value: String, source| Assumption { about, value, source };
    let accepted = habits::ACCEPTED_PERMILLE / 10;
    let refused = habits::REFUSED_PERMILLE / 10;
    vec![
        told(
            "Answers to offers",
            format!(
                "{accepted} % yes, {refused} % no, {} % none; after {} to {} minutes; visits are \
                 taken without asking",
                100 - accepted - refused,
                habits::ANSWER_SECONDS_MIN / 60,
                habits::ANSWER_SECONDS_MAX / 60
            ),
            "assumed",
        ),
        told(
            "Departure",
            format!("{} minutes after acceptance", habits::DEPARTURE_SECONDS / 60),
            "assumed",
        ),
        told("Visits not kept", format!("{} %", habits::NO_SHOW_PERMILLE / 10), "assumed"),
        told(
            "Wards",
            "know their beds and say so at once; closed ones take nobody in".into(),
            "assumed: ways of exchange are compared, not ways of counting",
        ),
        told(
            "In time, and near",
            format!(
                "booked within the triage's time (orange 10, yellow 30, green 120 minutes; a visit \
                 within 28 days), and at most {} hours away by the router's reckoning",
                super::tally::REACH_SECONDS / 3_600
            ),
            "IMSS triage times; two hours assumed",
        ),
        told(
            "Emergencies",
            "red and orange go to the nearest able place under every exchange".into(),
            "LGS art. 55",
        ),
        told(
            "Consent",
            "whoever permits permits everything, beforehand; the others are not asked on the spot"
                .into(),
            "assumed",
        ),
    ]
}

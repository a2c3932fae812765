//! How facilities answer and how long things take: assumptions, by draws of the patient's own.
//!
//! A draw depends on the patient, the service and what is drawn, and on nothing that came before:
//! so the same hospital answers the same patient alike under every exchange.

use crate::capacity::Patient;
use ledger::model::ServiceId;
use synthetic::Chance;

/// Of a thousand offers so many are accepted.
pub const ACCEPTED_PERMILLE: u32 = 940;

/// Of a thousand offers so many are refused; the others are not answered.
pub const REFUSED_PERMILLE: u32 = 40;

/// An answer takes from so many seconds …
pub const ANSWER_SECONDS_MIN: u32 = 120;

/// … to so many.
pub const ANSWER_SECONDS_MAX: u32 = 480;

/// From acceptance to departure it takes so many seconds: papers and an ambulance.
pub const DEPARTURE_SECONDS: u64 = 1_800;

/// Of a thousand visits so many are not kept.
pub const NO_SHOW_PERMILLE: u32 = 100;

/// What is drawn.
#[derive(Clone, Copy)]
enum Draw {
    Answer = 1,
    Show = 2,
}

/// How an offer is answered.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Answer {
    /// After so many seconds.
    pub seconds: u64,
    /// Yes or no.
    pub accepts: bool,
}

/// How a service answers an offer for a patient; none when it does not.
pub fn answer(patient: &Patient, service: ServiceId) -> Option<Answer> {
    let mut chance = chance(patient, Draw::Answer, service.0);
    let drawn = chance.below(1_000);
    let seconds = chance.between(ANSWER_SECONDS_MIN, ANSWER_SECONDS_MAX).into();
    match drawn {
        _ if drawn < ACCEPTED_PERMILLE => Some(Answer { seconds, accepts: true }),
        _ if drawn < ACCEPTED_PERMILLE + REFUSED_PERMILLE => {
            Some(Answer { seconds, accepts: false })
        }
        _ => None,
    }
}

/// Whether a patient keeps a visit.
pub fn shows_up(patient: &Patient) -> bool {
    chance(patient, Draw::Show, 0).below(1_000) >= NO_SHOW_PERMILLE
}

fn chance(patient: &Patient, draw: Draw, service: u32) -> Chance {
    Chance::new(patient.chance, u64::from(service) << 8 | draw as u64)
}

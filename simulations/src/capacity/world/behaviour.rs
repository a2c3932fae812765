//! The assumed behaviour of facilities and patients, sampled from each patient's own seed.
//!
//! A random sample depends only on the patient, the service and what the sample decides
//! (`SamplePurpose`). So a hospital gives a patient the same answer in every exchange mode.

use crate::capacity::Patient;
use ledger::model::ServiceId;
use synthetic::SeededRng;

/// Offers accepted, per thousand.
pub const OFFER_ACCEPT_PERMILLE: u32 = 940;

/// Offers declined, per thousand. The rest are not answered.
pub const OFFER_DECLINE_PERMILLE: u32 = 40;

/// Minimum time to answer an offer, in seconds.
pub const ANSWER_SECONDS_MIN: u32 = 120;

/// Maximum time to answer an offer, in seconds.
pub const ANSWER_SECONDS_MAX: u32 = 480;

/// Time from acceptance to departure, in seconds, for paperwork and an ambulance.
pub const DEPARTURE_DELAY_SECONDS: u64 = 1_800;

/// No-shows per thousand visits.
pub const NO_SHOW_PERMILLE: u32 = 100;

/// What a random sample decides: a facility's answer to an offer, or whether the patient shows up.
#[derive(Clone, Copy)]
enum SamplePurpose {
    Answer = 1,
    Show = 2,
}

/// A facility's answer to an offer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Answer {
    /// The delay, in seconds.
    pub delay_seconds: u64,
    /// Whether the offer is accepted.
    pub accepts: bool,
}

/// Returns a service's answer to an offer for a patient, or `None` if it does not answer.
pub fn answer(patient: &Patient, service: ServiceId) -> Option<Answer> {
    let mut rng = patient_rng(patient, SamplePurpose::Answer, service.0);
    let roll = rng.below(1_000);
    let delay_seconds = rng.between(ANSWER_SECONDS_MIN, ANSWER_SECONDS_MAX).into();
    match roll {
        _ if roll < OFFER_ACCEPT_PERMILLE => Some(Answer { delay_seconds, accepts: true }),
        _ if roll < OFFER_ACCEPT_PERMILLE + OFFER_DECLINE_PERMILLE => {
            Some(Answer { delay_seconds, accepts: false })
        }
        _ => None,
    }
}

/// Returns whether a patient attends a visit.
pub fn shows_up(patient: &Patient) -> bool {
    patient_rng(patient, SamplePurpose::Show, 0).below(1_000) >= NO_SHOW_PERMILLE
}

fn patient_rng(patient: &Patient, purpose: SamplePurpose, service: u32) -> SeededRng {
    SeededRng::new(patient.seed, u64::from(service) << 8 | purpose as u64)
}

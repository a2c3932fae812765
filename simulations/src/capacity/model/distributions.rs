//! Demand distributions by hour, weekday, urgency and kind of bed, and lengths of stay. Each table
//! states its source.

use crate::capacity::scenario::Assumption;
use ledger::model::{AgeGroup, BedArea, Triage};

/// Admissions per thousand, by local hour: emergencies all day, planned admissions in the morning.
/// Assumed.
pub const ADMISSION_HOUR_WEIGHTS: [u32; 24] = [
    25, 20, 18, 16, 16, 18, 26, 40, 56, 62, 64, 62, 60, 57, 54, 52, 51, 50, 49, 48, 46, 42, 37, 31,
];

/// Visit requests per thousand, by local hour: 57 % in the morning shift and 36 % in the afternoon
/// shift, like IMSS specialist visits (2025).
pub const VISIT_HOUR_WEIGHTS: [u32; 24] =
    [0, 0, 0, 0, 0, 5, 15, 40, 110, 120, 110, 90, 75, 65, 75, 75, 65, 60, 45, 40, 10, 0, 0, 0];

/// Admissions by weekday from Monday, in thousandths of the mean. Assumed.
pub const ADMISSION_WEEKDAY_WEIGHTS: [u32; 7] = [1_120, 1_060, 1_040, 1_030, 1_020, 880, 850];

/// Visit requests by weekday from Monday, in thousandths of the mean. Assumed: most on Monday, and
/// only through the app at weekends.
pub const VISIT_WEEKDAY_WEIGHTS: [u32; 7] = [1_600, 1_450, 1_350, 1_250, 1_100, 150, 100];

/// Admissions per thousand by triage level, red to green. Assumed.
pub const ADMISSION_TRIAGE_WEIGHTS: [(Triage, u32); 4] =
    [(Triage::Red, 50), (Triage::Orange, 200), (Triage::Yellow, 450), (Triage::Green, 300)];

/// A kind of admission.
#[derive(Clone, Copy, Debug)]
pub struct AdmissionKind {
    /// The bed area.
    pub area: BedArea,
    /// The age group.
    pub age: AgeGroup,
    /// Whether a ventilator is needed.
    pub ventilator: bool,
    /// Share of all admissions, per thousand.
    pub permille: u32,
}

const fn admission(area: BedArea, age: AgeGroup, ventilator: bool, permille: u32) -> AdmissionKind {
    AdmissionKind { area, age, ventilator, permille }
}

/// Admissions by kind. Assumed.
pub const ADMISSION_KINDS: [AdmissionKind; 7] = [
    admission(BedArea::General, AgeGroup::Adult, false, 590),
    admission(BedArea::General, AgeGroup::Paediatric, false, 150),
    admission(BedArea::Labour, AgeGroup::Adult, false, 180),
    admission(BedArea::Intensive, AgeGroup::Adult, true, 45),
    admission(BedArea::NeonatalIntensive, AgeGroup::Paediatric, true, 18),
    admission(BedArea::Burns, AgeGroup::Any, false, 7),
    admission(BedArea::Psychiatric, AgeGroup::Adult, false, 10),
];

/// Returns the mean length of stay in a bed area, in seconds. Assumed.
pub const fn stay_seconds(area: BedArea) -> u32 {
    const HOUR: u32 = 3_600;
    match area {
        BedArea::Labour | BedArea::Recovery => 36 * HOUR,
        BedArea::Emergency => 12 * HOUR,
        BedArea::Intensive => 168 * HOUR,
        BedArea::NeonatalIntensive | BedArea::Burns => 240 * HOUR,
        BedArea::Psychiatric => 400 * HOUR,
        BedArea::General | BedArea::Intermediate | BedArea::Newborn => 100 * HOUR,
    }
}

/// Returns how long a patient waits for a bed before giving up, in seconds. No patient may stay in
/// the emergency department over 12 hours for reasons attributable to the service
/// (NOM-027-SSA3-2013, 5.6). Three days are assumed for planned admissions.
pub const fn max_wait_seconds(triage: Triage) -> u32 {
    match triage {
        Triage::Red | Triage::Orange | Triage::Yellow => 12 * 3_600,
        Triage::Green | Triage::Blue => 72 * 3_600,
    }
}

/// How long a patient waits for a visit offer before going elsewhere, in seconds. Assumed.
pub const VISIT_MAX_WAIT_SECONDS: u32 = 72 * 3_600;

/// Returns the assumptions behind this module's demand distributions, for listing in the report.
pub fn assumptions() -> Vec<Assumption> {
    let assumption =
        |subject, value: &str, source| Assumption { subject, value: value.into(), source };
    vec![
        assumption("Admissions by hour", "most from 8 to 20 h, fewest from 2 to 5 h", "assumed"),
        assumption(
            "Visit requests by hour",
            "57 % in the morning shift, 36 % in the afternoon shift",
            "IMSS, specialist visits by shift, 2025",
        ),
        assumption(
            "Days of the week",
            "admissions 1.12 on Monday, 0.85 on Sunday; visits 1.6, 0.1",
            "assumed",
        ),
        assumption(
            "Urgency of admissions",
            "5 % red, 20 % orange, 45 % yellow, 30 % green",
            "assumed",
        ),
        assumption(
            "Kinds of admissions",
            "59 % general adult, 15 % paediatric, 18 % labour, 4.5 % intensive with ventilator, \
             1.8 % neonatal intensive, 0.7 % burns, 1 % psychiatric",
            "assumed",
        ),
        assumption(
            "Mean stays",
            "general 100 h, labour 36 h, intensive 168 h, neonatal intensive and burns 240 h, \
             psychiatric 400 h; each from half to one and a half times that",
            "assumed",
        ),
        assumption(
            "Patience",
            "12 hours for red to yellow; three days for green and for visits",
            "NOM-027-SSA3-2013, 5.6; three days assumed",
        ),
    ]
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn tables_add_up() {
        for hours in [ADMISSION_HOUR_WEIGHTS, VISIT_HOUR_WEIGHTS] {
            assert_eq!(hours.iter().sum::<u32>(), 1_000);
        }
        for days in [ADMISSION_WEEKDAY_WEIGHTS, VISIT_WEEKDAY_WEIGHTS] {
            assert_eq!(days.iter().sum::<u32>(), 7_000);
        }
        assert_eq!(VISIT_HOUR_WEIGHTS[8..14].iter().sum::<u32>(), 570, "the morning shift");
        assert_eq!(VISIT_HOUR_WEIGHTS[14..20].iter().sum::<u32>(), 360, "the afternoon shift");
        assert_eq!(
            ADMISSION_TRIAGE_WEIGHTS.iter().map(|(_, permille)| permille).sum::<u32>(),
            1_000
        );
        assert_eq!(ADMISSION_KINDS.iter().map(|kind| kind.permille).sum::<u32>(), 1_000);
    }
}

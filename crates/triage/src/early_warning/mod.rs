//! The National Early Warning Score 2 (Royal College of Physicians, 2017).

use crate::findings::{Consciousness, Findings, Measure};

/// A range of measured values in the early warning score, as (inclusive upper bound, points
/// scored). Each range starts just above the previous range's upper bound.
pub(crate) type Band = (i16, u8);

/// The early warning points scored by a patient who is on supplemental oxygen.
const OXYGEN_POINTS: u8 = 2;

/// The early warning points scored by a patient whose level of consciousness is anything other than
/// alert.
const NOT_ALERT_POINTS: u8 = 3;

/// For each vital sign, the value ranges and the early warning points that each range scores.
pub(crate) const BANDS: [(Measure, &[Band]); 4] = [
    (Measure::RespiratoryRate, &[(8, 3), (11, 1), (20, 0), (24, 2), (i16::MAX, 3)]),
    (Measure::Systolic, &[(90, 3), (100, 2), (110, 1), (219, 0), (i16::MAX, 3)]),
    (Measure::HeartRate, &[(40, 3), (50, 1), (90, 0), (110, 1), (130, 2), (i16::MAX, 3)]),
    (Measure::TemperatureTenths, &[(350, 3), (360, 1), (380, 0), (390, 1), (i16::MAX, 2)]),
];

/// The scoring bands of oxygen saturation: NEWS2 scale 1, then scale 2 (for patients with a target
/// saturation of 88 to 92 %) without and with supplemental oxygen.
pub(crate) const SATURATION_BANDS: [&[Band]; 3] = [
    &[(91, 3), (93, 2), (95, 1), (i16::MAX, 0)],
    &[(83, 3), (85, 2), (87, 1), (i16::MAX, 0)],
    &[(83, 3), (85, 2), (87, 1), (92, 0), (94, 1), (96, 2), (i16::MAX, 3)],
];

/// A NEWS2 score. Missing parameters score no points, so an incomplete score can be too low but not
/// too high.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Score {
    /// The sum of all points.
    pub total: u8,
    /// The highest score of a single parameter.
    pub highest_points: u8,
    /// The number of parameters recorded, out of seven.
    pub recorded_parameters: u8,
}

impl Score {
    /// The number of parameters in a complete score.
    pub const PARAMETERS: u8 = 7;

    /// Computes the score from the findings.
    pub fn from_findings(findings: &Findings) -> Self {
        let mut score = Self::default();
        for (measure, bands) in BANDS {
            score.add(findings.value_of(measure).map(|value| points(bands, value)));
        }
        let scale = match (findings.hypercapnia, findings.supplemental_oxygen) {
            (false, _) => 0,
            (true, Some(true)) => 2,
            (true, _) => 1,
        };
        score.add(findings.oxygen_saturation.map(|value| points(SATURATION_BANDS[scale], value)));
        score
            .add(findings.supplemental_oxygen.map(|on_oxygen| u8::from(on_oxygen) * OXYGEN_POINTS));
        let is_alert = findings.consciousness.map(|level| level == Consciousness::Alert);
        score.add(is_alert.map(|is_alert| u8::from(!is_alert) * NOT_ALERT_POINTS));
        score
    }

    /// Returns whether every parameter was recorded.
    pub const fn is_complete(self) -> bool {
        self.recorded_parameters == Self::PARAMETERS
    }

    fn add(&mut self, points: Option<u8>) {
        if let Some(points) = points {
            // Cannot overflow: there are seven parameters of at most three points.
            self.total += points;
            self.highest_points = self.highest_points.max(points);
            self.recorded_parameters += 1;
        }
    }
}

/// Returns the points of the first band whose upper bound is at least `value`. The last band is
/// unbounded.
fn points(bands: &[Band], value: i16) -> u8 {
    bands.iter().find(|(to, _)| value <= *to).map_or(0, |(_, points)| *points)
}

#[cfg(test)]
mod tests;

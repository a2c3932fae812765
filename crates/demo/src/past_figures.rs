//! Eight made-up weeks for the directors' report, in which waits slowly improve.

use super::layout::Layout;
use api::v1::Specialty;
use figures::{Measure, SampleHistory, SampleHospital, Wait};
use ledger::model::{Day, DeclineReason, Moment, Pathway};
use std::io;
use synthetic::{Establishment, SHORTAGE_STATES, SeededRng};

const HISTORY_DAYS: u16 = 56;

/// The waits of ten typical patients, as percentages of the median.
const WAIT_SPREAD: [u32; 10] = [35, 55, 70, 85, 95, 105, 130, 165, 220, 290];

/// Each kind of wait, with its current median and a hospital's patients per day.
const WAITS: [(Wait, Specialty, u32, u32); 8] = [
    (Wait::Acceptance, Specialty::Unspecified, 9, 20),
    (Wait::Bed, Specialty::Unspecified, 46, 20),
    (Wait::Appointment, Specialty::Orthopaedics, 31, 40),
    (Wait::Appointment, Specialty::Ophthalmology, 26, 30),
    (Wait::Appointment, Specialty::Cardiology, 19, 30),
    (Wait::Appointment, Specialty::InternalMedicine, 13, 50),
    (Wait::Appointment, Specialty::Paediatrics, 6, 40),
    (Wait::Appointment, Specialty::FamilyMedicine, 3, 80),
];

/// Writes the history of these hospitals for every node that does not have one yet.
pub fn write<'a>(
    layout: &Layout,
    hospitals: impl Iterator<Item = &'a Establishment>,
    seed: u64,
    now: Moment,
) -> io::Result<()> {
    let mut history = SampleHistory::default();
    let mut rng = SeededRng::new(seed, 1 << 44);
    for Establishment { record, .. } in hospitals {
        let is_short = SHORTAGE_STATES.contains(&record.clues.state());
        let hospital = SampleHospital {
            name: record.profile.name.to_string(),
            accepted_percent: rng.between(70, 130),
            strain_percent: rng.between(50, if is_short { 300 } else { 170 }),
            delay_percent: rng.between(0, 110) as i32 - 45,
        };
        history.add_hospital(record.clues, hospital);
    }

    for age in 1..=HISTORY_DAYS {
        let day = Day(Day::from_moment(now).0 - age);
        add_waits(&mut history, day, age.into(), &mut rng);
        add_outcomes(&mut history, day, age.into(), &mut rng);
    }
    layout.nodes().iter().try_for_each(|node| history.save(&node.data))
}

fn add_waits(history: &mut SampleHistory, day: Day, age: u32, rng: &mut SeededRng) {
    for (wait, specialty, median, patients) in WAITS {
        let level = rng.between(85, 110) + age * 3 / 4;
        for percent in WAIT_SPREAD {
            let length = median * level * percent / 10_000;
            let count = rng.between(patients / 20, patients * 3 / 20);
            history.add_count(day, Measure::Served(wait), specialty as u16, length, count);
        }
        if wait == Wait::Appointment {
            history.add_count(day, Measure::Waiting(wait), specialty as u16, median, median * 4);
        }
    }
}

fn add_outcomes(history: &mut SampleHistory, day: Day, age: u32, rng: &mut SeededRng) {
    let reasons = [DeclineReason::NoBed, DeclineReason::NoSpecialist, DeclineReason::NoEquipment];
    let reason = reasons[age as usize % 5 % reasons.len()];
    let mut add = |measure, detail, count| history.add_count(day, measure, detail, 0, count);
    add(Measure::Attended, 0, rng.between(210, 260));
    add(Measure::NoShow, 0, rng.between(22, 32) + age / 6);
    add(Measure::Accepted, 0, rng.between(16, 24));
    add(Measure::Declined, reason as u16, rng.between(1, 3));
    add(Measure::Unanswered, 0, rng.between(0, 2));
    // Diversion grows, so that the report also has a change for the worse.
    add(Measure::DiversionSeconds, 0, 60 * rng.between(0, 120 - age));
    for pathway in Pathway::ALL {
        add(Measure::PathwayMet, pathway as u16, rng.between(1, 3));
        add(Measure::PathwayMissed, pathway as u16, rng.percent_chance(35 + age / 2).into());
    }
}

//! The assumptions that fill the gaps in the published hospital data.

use super::hospitals::{self, Hospital};
use super::{Options, arrivals, series};
use crate::capacity::scenario::{Assumption, habits};

/// Returns all assumptions for the report.
pub fn assumptions(
    options: &Options,
    hospitals: &[Hospital],
    left_out: &[(&'static str, usize)],
) -> Vec<Assumption> {
    let told = |about, value: String, source| Assumption { about, value, source };
    let beds: u32 = hospitals.iter().map(|one| one.beds).sum();
    let real = hospitals.iter().filter(|one| one.position_is_real).count();
    let banded = hospitals.iter().filter(|one| one.beds_are_banded).count();
    let out = left_out.iter().map(|(why, count)| format!("{count} {why}")).collect::<Vec<_>>();
    let kind = options.beds;
    let mut all = vec![
        told(
            "Hospitals",
            format!("{} of the three services; left out: {}", hospitals.len(), out.join(", ")),
            "Red IRAG (UNAM, Secretaría de Salud), 2020 to 2021",
        ),
        told(
            "Beds",
            format!(
                "only percentages were reported. {beds} {}: {} ‰ of a hospital's beds, at least \
                 {}; {banded} hospitals' beds are the middle of their band, the others' their \
                 institution's mean (IMSS 205, ISSSTE {}, others that of the bands)",
                kind.name(),
                kind.permille(),
                hospitals::BEDS_MIN,
                hospitals::ISSSTE_BEDS
            ),
            "IMSS plant 2022 (56,753 beds in 276 hospitals); bands of IMSS-Bienestar; the rest \
             assumed",
        ),
        told(
            "Positions",
            format!(
                "{real} as the catalogue says; {} synthetic: in a main town of their state, drawn \
                 by population from the CLUES",
                hospitals.len() - real
            ),
            "IMSS-Bienestar's catalogue; INEGI 2020",
        ),
    ];
    all.extend(of_numbers(options));
    all.extend(habits());
    all
}

/// Returns the assumptions about cleaning and interpreting the data.
fn of_numbers(options: &Options) -> Vec<Assumption> {
    let told = |about, value: String, source| Assumption { about, value, source };
    let kind = options.beds;
    vec![
        told(
            "Dirty numbers",
            format!(
                "below 0 is 0, above 100 is 100; a day without a number repeats the last for at \
                 most {} days, then the hospital is silent; hospitals with fewer than {} numbers, \
                 or with nothing but 0, are left out",
                series::CARRIED_DAYS,
                series::REPORTS_MIN
            ),
            "assumed",
        ),
        told(
            "Arrivals",
            format!(
                "what the next day's occupancy needs beside who stays, with a mean stay of {} \
                 days; at {} % and more, where nobody could be taken in, not fewer than the mean \
                 of the last {} days below, but at most {} times as many as leave",
                kind.stay_days(),
                arrivals::FULL_PERCENT,
                arrivals::UNCENSORED_DAYS,
                arrivals::FULL_TIMES_MAX
            ),
            "assumed",
        ),
        told(
            "Urgency",
            format!(
                "{} ‰ emergencies (orange); the others are stable enough to be moved (yellow)",
                options.emergencies_permille
            ),
            "assumed",
        ),
        told(
            "Patience",
            format!("{} hours", arrivals::PATIENCE_SECONDS / 3_600),
            "NOM-027-SSA3-2013, 5.6",
        ),
        told(
            "Whose patients",
            "the institution's at whose hospital they arrive; the states' services count as \
             IMSS-Bienestar, who treats everybody else"
                .into(),
            "assumed",
        ),
    ]
}

//! The assumptions that fill the gaps in the published hospital data.

use super::hospitals::{self, Hospital};
use super::{Options, arrivals, series};
use crate::capacity::scenario::{Assumption, behaviour_assumptions};

/// Returns all assumptions for the report.
pub fn assumptions(
    options: &Options,
    hospitals: &[Hospital],
    excluded: &[(&'static str, usize)],
) -> Vec<Assumption> {
    let assumption = |subject, value: String, source| Assumption { subject, value, source };
    let beds: u32 = hospitals.iter().map(|hospital| hospital.beds).sum();
    let real = hospitals.iter().filter(|hospital| hospital.position_is_real).count();
    let banded = hospitals.iter().filter(|hospital| hospital.has_size_range).count();
    let out =
        excluded.iter().map(|(reason, count)| format!("{count} {reason}")).collect::<Vec<_>>();
    let kind = options.beds;
    let mut all = vec![
        assumption(
            "Hospitals",
            format!("{} of the three institutions; excluded: {}", hospitals.len(), out.join(", ")),
            "Red IRAG (UNAM, Secretaría de Salud), 2020 to 2021",
        ),
        assumption(
            "Beds",
            format!(
                "only percentages were reported. {beds} {}: {} ‰ of a hospital's beds, at \
                 least {}; {banded} hospitals use the midpoint of their published size range, \
                 the others their institution's mean (IMSS 205, ISSSTE {}, others the mean \
                 of the ranges)",
                kind.name(),
                kind.share_permille(),
                hospitals::BEDS_MIN,
                hospitals::ISSSTE_MEAN_BEDS
            ),
            "IMSS infrastructure 2022 (56,753 beds in 276 hospitals); size ranges of \
             IMSS-Bienestar; the rest assumed",
        ),
        assumption(
            "Positions",
            format!(
                "{real} from the catalogue; {} synthetic: in a main town of their state, \
                 weighted by population and seeded by the CLUES",
                hospitals.len() - real
            ),
            "IMSS-Bienestar's catalogue; INEGI 2020",
        ),
    ];
    all.extend(data_assumptions(options));
    all.extend(behaviour_assumptions());
    all
}

/// Returns the assumptions about cleaning and interpreting the data.
fn data_assumptions(options: &Options) -> Vec<Assumption> {
    let assumption = |subject, value: String, source| Assumption { subject, value, source };
    let kind = options.beds;
    vec![
        assumption(
            "Data cleaning",
            format!(
                "values are clamped to 0–100; a missing day repeats the last value for at \
                 most {} days, after which the hospital counts as not reporting; hospitals \
                 with fewer than {} values, or only zeros, are excluded",
                series::GAP_DAYS_MAX,
                series::REPORTS_MIN
            ),
            "assumed",
        ),
        assumption(
            "Arrivals",
            format!(
                "the next day's occupancy minus the patients who stay, with a mean stay of \
                 {} days; at {} % and above, when a hospital is full, at least the mean of \
                 the last {} non-full days, but at most {} times the discharges",
                kind.stay_days(),
                arrivals::FULL_OCCUPANCY_PERCENT,
                arrivals::ARRIVAL_ESTIMATE_DAYS,
                arrivals::FULL_ARRIVAL_RATIO_MAX
            ),
            "assumed",
        ),
        assumption(
            "Urgency",
            format!(
                "{} ‰ emergencies (orange); the others are stable enough to be moved (yellow)",
                options.emergencies_permille
            ),
            "assumed",
        ),
        assumption(
            "Patience",
            format!("{} hours", arrivals::MAX_WAIT_SECONDS / 3_600),
            "NOM-027-SSA3-2013, 5.6",
        ),
        assumption(
            "Patients' institution",
            "that of the hospital where they arrive; state health services count as \
             IMSS-Bienestar, which treats everyone else"
                .into(),
            "assumed",
        ),
    ]
}

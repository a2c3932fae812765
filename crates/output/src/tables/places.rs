//! Tables for search results and exclusions.

use super::referrals::records;
use super::schedules::{given, quota};
use super::slots::{FREE_DAY, free_day};
use super::{times, words};
use crate::formats::{Cell, Row};
use crate::sheet;
use i18n::t;
use ledger::model::Moment;
use wire::names::code;
use wire::v1;

sheet! {
    /// A cost breakdown, in minutes of travel time.
    pub COST cost(found: &v1::Candidate) {
        let cost = found.cost.unwrap_or_default();
        "place" t!("column-cost-place") => Cell::text(&found.place);
        "total_minutes" t!("column-cost-total-minutes") => minutes(cost.total_seconds);
        "way_minutes" t!("column-cost-way-minutes") => minutes(cost.way_seconds);
        "wait_minutes" t!("column-cost-wait-minutes") => minutes(cost.wait_seconds);
        "load_minutes" t!("column-cost-load-minutes") => minutes(cost.load_seconds);
        "age_minutes" t!("column-cost-age-minutes") => minutes(cost.age_seconds);
        "broken_minutes" t!("column-cost-broken-minutes") => minutes(cost.broken_seconds);
        "divergence_minutes" t!("column-cost-divergence-minutes") =>
            minutes(cost.divergence_seconds);
        "crossing_minutes" t!("column-cost-crossing-minutes") => minutes(cost.crossing_seconds);
        "newcomer_minutes" t!("column-cost-newcomer-minutes") => minutes(cost.newcomer_seconds);
    }
}

pub(super) fn minutes(seconds: u32) -> Cell {
    Cell::Decimal { value: f64::from(seconds) / 60.0, places: 1 }
}

sheet! {
    /// A search relaxation and the place that it would find.
    pub REMEDY remedy(what: Cell, place: &v1::Candidate) {
        "remedy" t!("column-remedy-remedy") => what;
        "place" t!("column-remedy-place") => Cell::text(&place.place);
        "distance_metres" t!("column-remedy-distance-metres") => distance(place.distance_metres);
        "cost_minutes" t!("column-remedy-cost-minutes") =>
            minutes(place.cost.unwrap_or_default().total_seconds);
        "start_time" t!("column-remedy-start-time") =>
            times::time(place.start_time.as_ref(), &place.time_zone);
    }
}

fn distance(metres: Option<u32>) -> Cell {
    metres.map_or(Cell::Nothing, |metres| Cell::Distance { metres: metres.into() })
}

/// Returns a row for each search relaxation that finds a place.
#[must_use]
pub fn remedies(found: &v1::Remedies) -> Vec<Row<REMEDY>> {
    let all = [
        ("permission", t!("output-person-permission"), &found.permitted),
        ("distance", t!("output-more-distance"), &found.farther),
        ("time", t!("output-more-time"), &found.later),
        ("no-isolation", t!("output-no-isolation"), &found.without_isolation),
        ("neither", t!("output-neither-isolation-nor"), &found.without_both),
        ("no-ventilator", t!("output-no-ventilator"), &found.without_ventilator),
    ];
    let some = all.into_iter().filter_map(|(code, names, place)| {
        Some(remedy(Cell::Word { code, names }, place.as_ref()?))
    });
    some.collect()
}

sheet! {
    /// A search result, with its report age at `now`.
    pub PLACE place(found: &v1::Candidate, now: Moment) {
        let slot = found.start_time.is_some();
        "place" t!("column-place-place") => Cell::text(&found.place);
        "display_name" t!("column-place-display-name") => Cell::text(&found.facility_display_name);
        "institution" t!("column-place-institution") => Cell::text(code(&found.institution));
        "kind" t!("column-place-kind") => words::kind(found.kind.as_ref());
        "distance_metres" t!("column-place-distance-metres") =>
            distance(found.distance_metres);
        "free" t!("column-place-free") => Cell::Whole(found.free.into());
        "last_heard_seconds" t!("column-place-last-heard-seconds") =>
            times::age(found.heard_time.as_ref(), now);
        "freshness" t!("column-place-freshness") =>
            if slot { Cell::Nothing } else { words::freshness(found.freshness) };
        "start_time" t!("column-place-start-time") =>
            times::time(found.start_time.as_ref(), &found.time_zone);
        "end_time" t!("column-place-end-time") =>
            times::time(found.end_time.as_ref(), &found.time_zone);
        "cost_minutes" t!("column-place-cost-minutes") =>
            minutes(found.cost.unwrap_or_default().total_seconds);
        "basis" t!("column-place-basis") =>
            if found.basis == 0 { Cell::Nothing } else { words::basis_kind(found.basis) };
        "days" t!("column-place-days") =>
            records(&FREE_DAY, found.days.iter().map(free_day));
        "quota" t!("column-place-quota") => given(quota, found.quota);
    }
}

sheet! {
    /// The services excluded for one reason.
    pub EXCLUSION exclusion(left: &v1::Exclusion) {
        "excluded" t!("column-exclusion-excluded") => Cell::Whole(left.count.into());
        "why" t!("column-exclusion-why") => words::exclusion_reason(left.reason);
    }
}

//! What a search found, and what it left out.

use super::referrals::records;
use super::schedules::{given, quota};
use super::slots::{FREE_DAY, free_day};
use super::{code, times, words};
use ledger::model::Moment;
use terminal::language::Texts;
use terminal::output::{Cell, Row};
use terminal::sheet;
use wire::v1;

sheet! {
    /// A cost part by part, in minutes of travel.
    pub COST cost(found: &v1::Candidate) {
        let cost = found.cost.unwrap_or_default();
        "place" "lugar" | "place" => Cell::text(&found.place);
        "total_minutes" "total" | "total" => minutes(cost.total_seconds);
        "way_minutes" "camino" | "way" => minutes(cost.way_seconds);
        "wait_minutes" "espera" | "wait" => minutes(cost.wait_seconds);
        "load_minutes" "carga" | "load" => minutes(cost.load_seconds);
        "age_minutes" "antigüedad" | "age" => minutes(cost.age_seconds);
        "broken_minutes" "rechazos" | "refusals" => minutes(cost.broken_seconds);
        "divergence_minutes" "divergencia" | "divergence" => minutes(cost.divergence_seconds);
        "crossing_minutes" "cruce" | "crossing" => minutes(cost.crossing_seconds);
        "newcomer_minutes" "sin expediente" | "newcomer" => minutes(cost.newcomer_seconds);
    }
}

pub(super) fn minutes(seconds: u32) -> Cell {
    Cell::Decimal { value: f64::from(seconds) / 60.0, places: 1 }
}

sheet! {
    /// What would change the answer: a remedy and the place it would give.
    pub REMEDY remedy(what: Cell, place: &v1::Candidate) {
        "remedy" "con" | "with" => what;
        "place" "lugar" | "place" => Cell::text(&place.place);
        "distance_metres" "distancia" | "distance" => distance(place.distance_metres);
        "cost_minutes" "puntaje (minutos)" | "cost (min)" =>
            minutes(place.cost.unwrap_or_default().total_seconds);
        "start_time" "empieza" | "starts" =>
            times::time(place.start_time.as_ref(), &place.time_zone);
    }
}

fn distance(metres: Option<u32>) -> Cell {
    metres.map_or(Cell::Nothing, |metres| Cell::Distance { metres: metres.into() })
}

/// The remedies that there are.
#[must_use]
pub fn remedies(found: &v1::Remedies) -> Vec<Row<REMEDY>> {
    let all = [
        ("permission", "consentimiento de la persona", "the person's permission", &found.permitted),
        ("distance", "más distancia", "more distance", &found.farther),
        ("time", "más tiempo", "more time", &found.later),
        ("no-isolation", "cama sin aislamiento", "no isolation", &found.without_isolation),
        (
            "neither",
            "cama sin aislamiento ni ventilador",
            "neither isolation nor ventilator",
            &found.without_both,
        ),
        ("no-ventilator", "cama sin ventilador", "no ventilator", &found.without_ventilator),
    ];
    let some = all.into_iter().filter_map(|(code, es, en, place)| {
        Some(remedy(Cell::Word { code, names: Texts { es, en } }, place.as_ref()?))
    });
    some.collect()
}

sheet! {
    /// A place, seen at this moment.
    pub PLACE place(found: &v1::Candidate, now: Moment) {
        let slot = found.start_time.is_some();
        "place" "lugar" | "place" => Cell::text(&found.place);
        "display_name" "establecimiento" | "facility" => Cell::text(&found.facility_display_name);
        "institution" "institución" | "institution" => Cell::text(code(&found.institution));
        "kind" "tipo" | "kind" => words::kind(found.kind.as_ref());
        "distance_metres" "distancia" | "distance" =>
            distance(found.distance_metres);
        "free" "libres" | "free" => Cell::Whole(found.free.into());
        "last_heard_seconds" "última noticia" | "last heard" =>
            times::age(found.heard_time.as_ref(), now);
        "freshness" "actualidad" | "freshness" =>
            if slot { Cell::Nothing } else { words::freshness(found.freshness) };
        "start_time" "empieza" | "starts" =>
            times::time(found.start_time.as_ref(), &found.time_zone);
        "end_time" "termina" | "ends" => times::time(found.end_time.as_ref(), &found.time_zone);
        "cost_minutes" "puntaje (minutos)" | "cost (min)" =>
            minutes(found.cost.unwrap_or_default().total_seconds);
        "basis" "fundamento" | "by right" =>
            if found.basis == 0 { Cell::Nothing } else { words::basis_kind(found.basis) };
        "days" "días con lugares" | "days with room" =>
            records(&FREE_DAY, found.days.iter().map(free_day));
        "quota" "para" | "kept for" => given(quota, found.quota);
    }
}

sheet! {
    /// Services that were left out for one reason.
    pub EXCLUSION exclusion(left: &v1::Exclusion) {
        "excluded" "descartados" | "left out" => Cell::Whole(left.count.into());
        "why" "por qué" | "why" => words::exclusion_reason(left.reason);
    }
}

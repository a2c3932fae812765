//! Builds the list of a region's beds from the API's facilities and capacities.

use super::{Hospital, RegionalBedList, Ward};
use crate::tables::{self, diversion};
use api::Order as _;
use api::names::last_segment;
use api::v1;
use calendar::Zone;
use i18n::{Language, t};
use ledger::model::Moment;
use std::collections::BTreeMap;

/// The facilities and wards of some states.
#[derive(Debug, Default)]
pub struct Region {
    /// The states, by the two-letter prefix of their facility codes (CLUES).
    pub states: Vec<String>,
    /// The facilities that have beds.
    pub facilities: Vec<v1::Facility>,
    /// Their wards.
    pub wards: Vec<v1::Capacity>,
    /// The revision that was read, if known.
    pub revision: Option<u64>,
    /// The latitude and longitude that distances are measured from.
    pub near: Option<(f64, f64)>,
}

impl Region {
    /// Returns the consistency for reading a region. It accepts data up to a day old, so that the
    /// list is available without a quorum. The list shows when each ward last reported.
    #[must_use]
    pub const fn consistency() -> Option<v1::Consistency> {
        let day = prost_types::Duration { seconds: 86_400, nanos: 0 };
        Some(v1::Consistency { want: Some(v1::consistency::Want::MaxStaleness(day)) })
    }

    /// Lists the wards that can take a patient, and all hospitals, nearest first.
    #[must_use]
    pub fn bed_list(&self, now: Moment, language: Language) -> RegionalBedList {
        let facilities: BTreeMap<_, _> = self.facilities.iter().map(|it| (&*it.name, it)).collect();
        let (silent, reporting): (Vec<_>, Vec<_>) = self.wards.iter().partition(|it| is_silent(it));
        let (full, free): (Vec<_>, Vec<_>) =
            reporting.into_iter().partition(|it| it.available == 0);
        let mut areas: BTreeMap<i32, Vec<Ward>> = BTreeMap::new();
        for beds in free {
            if let Some(v1::service_kind::Kind::Bed(kind)) = beds.kind.and_then(|kind| kind.kind)
                && let Some((facility, code)) = beds.name.split_once("/services/")
                && let Some(facility) = facilities.get(facility)
                && !is_suspended(facility, code)
            {
                let ward = self.ward(facility, beds, &kind, language);
                areas.entry(kind.area).or_default().push(ward);
            }
        }
        let areas = areas.into_iter().map(|(area, mut wards)| {
            wards.order_by(|a, b| a.hospital.order().cmp(&b.hospital.order()));
            (tables::bed_area(area).to_display_text(language), wards)
        });
        let mut hospitals: Vec<_> =
            facilities.values().map(|facility| self.hospital(facility, language)).collect();
        hospitals.order_by(|a, b| a.order().cmp(&b.order()));
        RegionalBedList {
            states: self.states.clone(),
            read_at: self.facilities.first().map_or(Zone::MEXICO_CITY, zone).display(now),
            revision: self.revision,
            areas: areas.collect(),
            hospitals,
            full_wards: full.len(),
            unreported_wards: silent.len(),
        }
    }

    fn hospital(&self, facility: &v1::Facility, language: Language) -> Hospital {
        let describe = |suspension: &v1::Suspension| {
            let target = diversion::target(suspension).to_display_text(language);
            let reason = diversion::reason(suspension.reason).to_display_text(language);
            let end = moment(suspension.end_time);
            let time = end.map(|end| zone(facility).display(end)).unwrap_or_default();
            format!("{target} · {}", t!(language, "diversion-until", time, reason))
        };
        let position = facility.position.map(|it| (it.latitude, it.longitude));
        Hospital {
            clues: last_segment(&facility.name).to_owned(),
            name: facility.display_name.clone(),
            telephone: facility.telephone.clone(),
            institution: last_segment(&facility.institution).to_owned(),
            level: tables::level(facility.level).to_display_text(language),
            kilometres: self.near.zip(position).map(|(from, to)| distance_km(from, to)),
            suspensions: facility.suspensions.iter().map(describe).collect(),
            capabilities: describe_capabilities(facility, language),
        }
    }

    fn ward(
        &self,
        facility: &v1::Facility,
        beds: &v1::Capacity,
        kind: &v1::BedType,
        language: Language,
    ) -> Ward {
        let attributes: Vec<_> = tables::attributes(kind)
            .into_iter()
            .map(|cell| cell.to_display_text(language))
            .collect();
        let time = moment(beds.heard_time).map(|it| zone(facility).to_local(it).time.to_string());
        Ward {
            hospital: self.hospital(facility, language),
            attributes: attributes.join(", "),
            free: beds.available,
            reported_at: time.map(|time| time[..5].to_owned()).unwrap_or_default(),
            is_stale: beds.freshness() != v1::Freshness::Fresh,
        }
    }
}

/// Describes what a facility can do. Without declarations, it says that this is unknown.
fn describe_capabilities(facility: &v1::Facility, language: Language) -> Vec<String> {
    if facility.capabilities.is_empty() {
        return vec![t!(language, "document-capabilities-unknown").to_owned()];
    }

    let is_suspended = |code: &str| facility.suspensions.iter().any(|it| it.capability == code);
    let usable = facility.capabilities.iter().filter(|it| !it.absent && !is_suspended(&it.code));
    let describe = |capability: &v1::FacilityCapability| {
        let name = diversion::capability(&capability.code).to_display_text(language);
        let hours = diversion::hours_text(facility, &capability.code, language);
        if hours.is_empty() { name } else { format!("{name} ({hours})") }
    };
    usable.map(describe).collect()
}

fn is_silent(beds: &v1::Capacity) -> bool {
    beds.heard_time.is_none() || beds.freshness() == v1::Freshness::Silent
}

/// Returns whether a ward, or all of its facility's intake, is suspended.
fn is_suspended(facility: &v1::Facility, ward: &str) -> bool {
    let mut of_intake = facility.suspensions.iter().filter(|it| it.capability.is_empty());
    of_intake.any(|it| it.ward.is_empty() || it.ward == ward)
}

fn zone(facility: &v1::Facility) -> Zone {
    Zone::parse(&facility.time_zone).unwrap_or(Zone::MEXICO_CITY)
}

fn moment(time: Option<prost_types::Timestamp>) -> Option<Moment> {
    api::time::moment("", &time?).ok()
}

/// Returns the great-circle distance between two points in degrees (haversine formula), in whole
/// kilometres.
fn distance_km(from: (f64, f64), to: (f64, f64)) -> u32 {
    const EARTH_RADIUS_KM: f64 = 6_371.0;
    let dy = (to.0 - from.0).to_radians();
    let dx = (to.1 - from.1).to_radians();
    let across = from.0.to_radians().cos() * to.0.to_radians().cos();
    let half = (dy / 2.0).sin().powi(2) + across * (dx / 2.0).sin().powi(2);
    (2.0 * EARTH_RADIUS_KM * half.sqrt().min(1.0).asin()).round() as u32
}

#[cfg(test)]
mod tests {
    use super::*;

    const FACILITY: &str = "facilities/OCIMB000123";
    const NOW: Moment = Moment::from_seconds(1_800_000_000);

    fn ward(code: &str, available: u32, freshness: v1::Freshness) -> v1::Capacity {
        let bed = v1::BedType { area: v1::BedArea::Intensive.into(), ..Default::default() };
        v1::Capacity {
            name: format!("{FACILITY}/services/{code}"),
            kind: Some(v1::ServiceKind { kind: Some(v1::service_kind::Kind::Bed(bed)) }),
            available,
            heard_time: api::time::timestamp(NOW),
            freshness: freshness.into(),
            ..Default::default()
        }
    }

    fn region() -> Region {
        let facility = v1::Facility {
            name: FACILITY.to_owned(),
            display_name: "<b>Ñandú & Hija</b>".to_owned(),
            telephone: "951 555 0100".to_owned(),
            ..Default::default()
        };
        let wards = vec![
            ward("a", 3, v1::Freshness::Aged),
            ward("b", 1, v1::Freshness::Fresh),
            ward("c", 0, v1::Freshness::Fresh),
            ward("d", 5, v1::Freshness::Silent),
        ];
        Region { facilities: vec![facility], wards, ..Region::default() }
    }

    #[test]
    fn page_shows_counts_and_escapes_markup() {
        let page = region().bed_list(NOW, Language::Es).html(Language::Es);
        assert!(page.starts_with("<!DOCTYPE html><html lang=\"es-MX\">"));
        assert!(page.contains("&lt;b&gt;Ñandú &amp; Hija&lt;/b&gt;"), "{page}");
        assert!(page.contains("2 servicios con camas libres, 1 llenos, 1 sin reporte"));
        assert!(page.contains("02:00 *"), "{page}");
        assert!(!page.contains(">km<"), "no origin was given");
    }

    #[test]
    fn suspended_wards_are_omitted_but_their_hospital_can_be_called() {
        for (ward, capability, listed) in [("", "ct", 2), ("a", "", 1), ("", "", 0)] {
            let mut region = region();
            region.facilities[0].suspensions.push(v1::Suspension {
                ward: ward.to_owned(),
                capability: capability.to_owned(),
                ..Default::default()
            });
            let list = region.bed_list(NOW, Language::Es);
            assert_eq!(list.ward_count(), listed);
            let page = list.html(Language::Es);
            assert!(page.contains("951 555 0100") && page.contains("En suspensión"), "{page}");
            assert_eq!(page.contains("No hay camas disponibles."), listed == 0);
        }
    }

    #[test]
    fn hospitals_list_their_usable_capabilities() {
        let mut region = region();
        let listed = |region: &Region| {
            region.bed_list(NOW, Language::En).hospitals[0].capabilities.join("; ")
        };
        assert_eq!(listed(&region), "not declared");

        let hours = vec![v1::CapabilityHours { weekday: 1, start_minute: 480, end_minute: 840 }];
        let declare = |code: &str, absent| v1::FacilityCapability {
            code: code.to_owned(),
            absent,
            hours: hours.clone(),
        };
        let facility = &mut region.facilities[0];
        facility.capabilities =
            vec![declare("lacking", true), declare("broken", false), declare("scanner", false)];
        facility.suspensions =
            vec![v1::Suspension { capability: "broken".to_owned(), ..Default::default() }];

        let text = listed(&region);
        assert!(text.starts_with("scanner (") && text.ends_with(" 08:00-14:00)"), "{text}");
        assert!(region.bed_list(NOW, Language::En).html(Language::En).contains(&text));
    }

    #[test]
    fn computes_great_circle_distances() {
        let mexico = (19.43, -99.13);
        let oaxaca = (17.06, -96.72);
        let tijuana = (32.51, -117.04);
        assert_eq!(distance_km(mexico, mexico), 0);
        assert_eq!(distance_km(mexico, oaxaca), 366);
        assert_eq!(distance_km(mexico, tijuana), 2_300);
    }
}

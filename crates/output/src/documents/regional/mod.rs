//! A printable list of a region's free beds, for finding a place by phone during a network or
//! quorum outage.

use super::html::render_page;
use i18n::{Language, t};
use maud::{Markup, html};

/// A snapshot of a region's free beds.
#[derive(Clone, Debug)]
pub struct RegionalBedList {
    /// The Mexican states in the region, each given by the two-letter prefix of its facility codes
    /// (CLUES).
    pub states: Vec<String>,
    /// The time of the snapshot, in the region's local time with its zone.
    pub read_at: String,
    /// The revision of the snapshot.
    pub revision: u64,
    /// The wards with free beds, grouped by bed area. Within an area, they are in the order in
    /// which to phone them.
    pub areas: Vec<(String, Vec<Ward>)>,
    /// The number of full wards.
    pub full_wards: usize,
    /// The number of wards that have never reported, or whose report is too old to use.
    pub unreported_wards: usize,
}

/// A ward with free beds.
#[derive(Clone, Debug)]
pub struct Ward {
    /// The facility's CLUES.
    pub clues: String,
    /// The facility's name.
    pub name: String,
    /// The facility's switchboard number; empty if unknown.
    pub telephone: String,
    /// The facility's institution.
    pub institution: String,
    /// The facility's level of care.
    pub level: String,
    /// The beds' age group and equipment.
    pub attributes: String,
    /// The number of free beds.
    pub free: u32,
    /// The time of the last report, in the facility's local time.
    pub reported_at: String,
    /// Whether the report is old enough that it should be confirmed before use.
    pub is_stale: bool,
    /// The straight-line distance in kilometres, if an origin was given.
    pub kilometres: Option<u32>,
}

/// The number of blank rows in the table that is filled in by hand.
const BLANK_ROWS: usize = 12;

impl RegionalBedList {
    /// Returns the number of wards on the list.
    #[must_use]
    pub fn ward_count(&self) -> usize {
        self.areas.iter().map(|(_, wards)| wards.len()).sum()
    }

    /// Renders the list as an HTML page.
    #[must_use]
    pub fn html(&self, language: Language) -> String {
        let title =
            format!("{} · {}", t!(language, "document-available-beds"), self.states.join(", "));
        let has_distance =
            self.areas.iter().any(|(_, wards)| wards.iter().any(|w| w.kilometres.is_some()));
        let body = html! {
            h1 { (title) }
            p {
                (t!(language, "document-data")) ": " strong { (self.read_at) } " · "
                (t!(language, "document-revision")) " " (self.revision) " · "
                (self.ward_count()) " " (t!(language, "document-wards-free-beds")) ", "
                (self.full_wards) " " (t!(language, "document-full")) ", "
                (self.unreported_wards) " " (t!(language, "document-not-reporting"))
            }
            p.rule {
                (t!(language, "document-red-orange"))
            }
            @for (area, wards) in &self.areas {
                h2 { (area) }
                (table(wards, has_distance, language))
            }
            @if self.areas.is_empty() {
                p { (t!(language, "document-no-available-beds")) }
            }
            h2.sheet { (t!(language, "document-patients-sent-phone")) }
            (blank_table(language))
        };
        render_page(language, &title, &body)
    }
}

fn table(wards: &[Ward], has_distance: bool, language: Language) -> Markup {
    html! {
        table {
            thead { tr {
                th.number { (t!(language, "document-free")) }
                @if has_distance { th.number { "km" } }
                th.name { (t!(language, "document-facility")) }
                th { (t!(language, "document-telephone")) }
                th { "CLUES" }
                th { (t!(language, "document-institution")) }
                th { (t!(language, "document-level")) }
                th { (t!(language, "document-for")) }
                th.number { (t!(language, "document-last-report")) }
            } }
            tbody {
                @for ward in wards {
                    tr {
                        td.number { strong { (ward.free) } }
                        @if has_distance {
                            td.number { @if let Some(km) = ward.kilometres { (km) } }
                        }
                        td.name { (ward.name) }
                        td.telephone { (ward.telephone) }
                        td { (ward.clues) }
                        td { (ward.institution) }
                        td { (ward.level) }
                        td { (ward.attributes) }
                        td.number { (ward.reported_at) @if ward.is_stale { " *" } }
                    }
                }
            }
        }
    }
}

/// Renders a blank table in which staff write down the transfers made during an outage, with the
/// data needed to enter them into cupo later. The table has no column for patient names.
fn blank_table(language: Language) -> Markup {
    let heads = [
        t!(language, "document-time"),
        t!(language, "document-colour"),
        t!(language, "document-age-sex"),
        t!(language, "document-clues"),
        t!(language, "document-clues-ward"),
        t!(language, "document-accepted"),
        t!(language, "document-legal-basis"),
        t!(language, "document-entered"),
    ];
    html! {
        table.blank {
            thead { tr { @for head in heads { th { (head) } } } }
            tbody { @for _ in 0..BLANK_ROWS { tr { @for _ in heads { td {} } } } }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn ward(name: &str) -> Ward {
        Ward {
            clues: "OCIMB000123".to_owned(),
            name: name.to_owned(),
            telephone: "951 515 3181".to_owned(),
            institution: "IMB".to_owned(),
            level: "segundo".to_owned(),
            attributes: "adultos".to_owned(),
            free: 3,
            reported_at: "04:05".to_owned(),
            is_stale: true,
            kilometres: None,
        }
    }

    #[test]
    fn page_shows_counts_and_escapes_markup() {
        let list = RegionalBedList {
            states: vec!["OC".to_owned()],
            read_at: "2026-11-23 04:06".to_owned(),
            revision: 77,
            areas: vec![("intensivos".to_owned(), vec![ward("<b>Ñandú & Hija</b>")])],
            full_wards: 4,
            unreported_wards: 5,
        };
        let page = list.html(Language::Es);
        assert!(page.starts_with("<!DOCTYPE html><html lang=\"es-MX\">"));
        assert!(page.contains("&lt;b&gt;Ñandú &amp; Hija&lt;/b&gt;"), "{page}");
        assert!(page.contains("1 servicios con camas libres, 4 llenos, 5 sin reporte"));
        assert!(page.contains("04:05 *") && page.contains("951 515 3181"));
        assert!(!page.contains(">km<"), "no origin was given");
        assert_eq!(page.matches("<tr>").count(), 2 + 1 + BLANK_ROWS);
        let empty = RegionalBedList { areas: Vec::new(), ..list };
        assert!(empty.html(Language::En).contains("There are no available beds."));
    }
}

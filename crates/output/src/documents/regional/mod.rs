//! A printable list of a region's free beds, for finding a place by phone during a network or
//! quorum outage.

mod build;

pub use build::Region;

use super::html::render_page;
use i18n::{Language, t};
use maud::{Html, html};

/// A snapshot of a region's free beds.
#[derive(Clone, Debug)]
pub struct RegionalBedList {
    /// The Mexican states in the region, each given by the two-letter prefix of its facility codes
    /// (CLUES).
    states: Vec<String>,
    /// The time of the snapshot, in the region's local time with its zone.
    read_at: String,
    /// The revision of the snapshot.
    revision: Option<u64>,
    /// The wards with free beds, grouped by bed area. Within an area, they are in the order in
    /// which to phone them.
    areas: Vec<(String, Vec<Ward>)>,
    /// All hospitals, because an emergency may go to a full one, and a printed list gets old.
    hospitals: Vec<Hospital>,
    /// The number of full wards.
    full_wards: usize,
    /// The number of wards that have never reported, or whose report is too old to use.
    unreported_wards: usize,
}

/// A facility with beds.
#[derive(Clone, Debug)]
struct Hospital {
    clues: String,
    name: String,
    /// The switchboard number; empty if unknown.
    telephone: String,
    institution: String,
    level: String,
    /// The straight-line distance, if an origin was given.
    kilometres: Option<u32>,
    suspensions: Vec<String>,
    /// The declared capabilities that are not suspended, with their hours.
    capabilities: Vec<String>,
}

impl Hospital {
    /// Returns the key that sorts hospitals in the order in which to phone them.
    fn order(&self) -> (u32, &str) {
        (self.kilometres.unwrap_or(u32::MAX), &self.name)
    }
}

/// A ward with free beds.
#[derive(Clone, Debug)]
struct Ward {
    hospital: Hospital,
    /// The beds' age group and equipment.
    attributes: String,
    /// The number of free beds.
    free: u32,
    /// The time of the last report, in the facility's local time.
    reported_at: String,
    /// Whether the report is old enough that it should be confirmed before use.
    is_stale: bool,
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
        let has_distance = self.hospitals.iter().any(|it| it.kilometres.is_some());
        let body = html! {
            h1 { (title) }
            p {
                (t!(language, "document-data")) ": " strong { (self.read_at) } " · "
                @if let Some(revision) = self.revision {
                    (t!(language, "document-revision")) " " (revision) " · "
                }
                (self.ward_count()) " " (t!(language, "document-wards-free-beds")) ", "
                (self.full_wards) " " (t!(language, "document-full")) ", "
                (self.unreported_wards) " " (t!(language, "document-not-reporting"))
            }
            p.rule {
                (t!(language, "document-emergency-instructions"))
            }
            @for (area, wards) in &self.areas {
                h2 { (area) }
                (table(wards, has_distance, language))
            }
            @if self.areas.is_empty() {
                p { (t!(language, "document-no-available-beds")) }
            }
            h2 { (t!(language, "document-all-hospitals")) }
            table {
                thead { tr {
                    (hospital_headings(has_distance, language))
                    th { (t!(language, "document-capabilities")) }
                } }
                tbody { @for hospital in &self.hospitals { tr {
                    (hospital_cells(hospital, has_distance))
                    td { (hospital.capabilities.join("; ")) }
                } } }
            }
            h2.sheet { (t!(language, "document-patients-sent-phone")) }
            (blank_table(language))
        };
        render_page(language, &title, &body)
    }
}

fn table(wards: &[Ward], has_distance: bool, language: Language) -> Html {
    html! {
        table {
            thead { tr {
                th.number { (t!(language, "document-free")) }
                (hospital_headings(has_distance, language))
                th { (t!(language, "document-for")) }
                th.number { (t!(language, "document-last-report")) }
            } }
            tbody {
                @for ward in wards {
                    tr {
                        td.number { strong { (ward.free) } }
                        (hospital_cells(&ward.hospital, has_distance))
                        td { (ward.attributes) }
                        td.number { (ward.reported_at) @if ward.is_stale { " *" } }
                    }
                }
            }
        }
    }
}

fn hospital_headings(has_distance: bool, language: Language) -> Html {
    html! {
        @if has_distance { th.number { "km" } }
        th.name { (t!(language, "document-facility")) }
        th { (t!(language, "document-telephone")) }
        th { "CLUES" }
        th { (t!(language, "document-institution")) }
        th { (t!(language, "document-level")) }
    }
}

fn hospital_cells(hospital: &Hospital, has_distance: bool) -> Html {
    html! {
        @if has_distance {
            td.number { @if let Some(km) = hospital.kilometres { (km) } }
        }
        td.name {
            (hospital.name)
            @for suspension in &hospital.suspensions { br; strong { (suspension) } }
        }
        td.telephone { (hospital.telephone) }
        td { (hospital.clues) }
        td { (hospital.institution) }
        td { (hospital.level) }
    }
}

/// Renders a blank table in which staff write down the transfers made during an outage, with the
/// data needed to enter them into cupo later. The table has no column for patient names.
fn blank_table(language: Language) -> Html {
    let heads = [
        t!(language, "document-time"),
        t!(language, "document-patient-identifier"),
        t!(language, "document-colour"),
        t!(language, "document-age-and-sex"),
        t!(language, "document-clues"),
        t!(language, "document-destination"),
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

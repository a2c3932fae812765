//! The beds with room of a region, for the hour when the network or the quorum is gone and a place
//! is found by telephone.

use super::browser::page;
use i18n::Language;
use i18n::t;
use maud::{Markup, html};

/// A list of one moment.
#[derive(Clone, Debug)]
pub struct Regional {
    /// Of which states, by the two letters of their CLUES.
    pub states: Vec<String>,
    /// When it was read, as the region's clocks show it, with the zone.
    pub read: String,
    /// The revision of what was read.
    pub revision: u64,
    /// Services with room, by area; within an area in the order in which they are to be called.
    pub areas: Vec<(String, Vec<Ward>)>,
    /// Services without room.
    pub full: usize,
    /// Services that have never been heard of, or not for so long that they are not counted on.
    pub silent: usize,
}

/// A service with room.
#[derive(Clone, Debug)]
pub struct Ward {
    /// The facility's CLUES.
    pub clues: String,
    /// The facility's name.
    pub name: String,
    /// The number of its switchboard; empty when nobody said.
    pub telephone: String,
    /// Its institution.
    pub institution: String,
    /// Its level of care.
    pub level: String,
    /// Whom the beds are fit for, and what they have.
    pub fit: String,
    /// How many are free.
    pub free: u32,
    /// When it was last heard of, by its own clocks.
    pub heard: String,
    /// Whether that is so long ago that it should be asked before it is relied upon.
    pub aged: bool,
    /// How far away it is as the crow flies, in kilometres, where somebody said from where.
    pub kilometres: Option<u32>,
}

/// Rows to be filled in by hand.
const BLANK_ROWS: usize = 12;

impl Regional {
    /// Services on it.
    #[must_use]
    pub fn rows(&self) -> usize {
        self.areas.iter().map(|(_, wards)| wards.len()).sum()
    }

    /// The page.
    #[must_use]
    pub fn html(&self, language: Language) -> String {
        let title = format!("{} · {}", t!(language, "document-beds-room"), self.known_as());
        let near = self.areas.iter().any(|(_, wards)| wards.iter().any(|w| w.kilometres.is_some()));
        let body = html! {
            h1 { (title) }
            p {
                (t!(language, "document-read")) ": " strong { (self.read) } " · "
                (t!(language, "document-revision")) " " (self.revision) " · "
                (self.rows()) " " (t!(language, "document-wards-room")) ", "
                (self.full) " " (t!(language, "document-without")) ", "
                (self.silent) " " (t!(language, "document-nothing-known"))
            }
            p.rule {
                (t!(language, "document-red-orange"))
            }
            @for (area, wards) in &self.areas {
                h2 { (area) }
                (table(wards, near, language))
            }
            @if self.areas.is_empty() {
                p { (t!(language, "document-no-bed-room")) }
            }
            h2.sheet { (t!(language, "document-sent-telephone")) }
            (blanks(language))
        };
        page(language, &title, &body)
    }

    fn known_as(&self) -> String {
        self.states.join(", ")
    }
}

fn table(wards: &[Ward], near: bool, language: Language) -> Markup {
    html! {
        table {
            thead { tr {
                th.number { (t!(language, "document-free")) }
                @if near { th.number { "km" } }
                th.name { (t!(language, "document-facility")) }
                th { (t!(language, "document-telephone")) }
                th { "CLUES" }
                th { (t!(language, "document-institution")) }
                th { (t!(language, "document-level")) }
                th { (t!(language, "document-for")) }
                th.number { (t!(language, "document-reported")) }
            } }
            tbody {
                @for ward in wards {
                    tr {
                        td.number { strong { (ward.free) } }
                        @if near {
                            td.number { @if let Some(km) = ward.kilometres { (km) } }
                        }
                        td.name { (ward.name) }
                        td.telephone { (ward.telephone) }
                        td { (ward.clues) }
                        td { (ward.institution) }
                        td { (ward.level) }
                        td { (ward.fit) }
                        td.number { (ward.heard) @if ward.aged { " *" } }
                    }
                }
            }
        }
    }
}

/// What is done without the cluster has to be told to it afterwards: these are the questions it
/// will ask. Nobody's name stands among them.
fn blanks(language: Language) -> Markup {
    let heads = [
        t!(language, "document-time"),
        t!(language, "document-colour"),
        t!(language, "document-age-sex"),
        t!(language, "document-clues"),
        t!(language, "document-clues-ward"),
        t!(language, "document-accepted"),
        t!(language, "document-right"),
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
            fit: "adultos".to_owned(),
            free: 3,
            heard: "04:05".to_owned(),
            aged: true,
            kilometres: None,
        }
    }

    #[test]
    fn a_page_says_what_there_is_and_nothing_of_it_is_markup() {
        let list = Regional {
            states: vec!["OC".to_owned()],
            read: "2026-11-23 04:06".to_owned(),
            revision: 77,
            areas: vec![("intensivos".to_owned(), vec![ward("<b>Ñandú & Hija</b>")])],
            full: 4,
            silent: 5,
        };
        let page = list.html(Language::Es);
        assert!(page.starts_with("<!DOCTYPE html><html lang=\"es-MX\">"));
        assert!(page.contains("&lt;b&gt;Ñandú &amp; Hija&lt;/b&gt;"), "{page}");
        assert!(page.contains("1 servicios con lugar, 4 sin lugar, 5 sin noticias"));
        assert!(page.contains("04:05 *") && page.contains("951 515 3181"));
        assert!(!page.contains(">km<"), "nobody said from where");
        assert_eq!(page.matches("<tr>").count(), 2 + 1 + BLANK_ROWS);
        let empty = Regional { areas: Vec::new(), ..list };
        assert!(empty.html(Language::En).contains("There is no bed with room."));
    }
}

//! The services and practitioners that a sheet can name, and the template that lists them.

use super::columns::{Column, Row};
use crate::normalize::normalize;
use crate::table::workbook::{SheetColumn, cell_text, write_rows};
use crate::values;
use api::names::last_segment;
use api::v1::service_kind::Kind;
use api::v1::{DisplayName, Facility, ServiceStatus};
use api_columns::tables::labels;
use calendar::Zone;
use i18n::{Language, Texts, t};
use std::io;

/// Words that are ignored when names of services or practitioners are compared.
const IGNORED_WORDS: [&str; 10] =
    ["DR", "DRA", "DOCTOR", "DOCTORA", "LIC", "ENF", "DE", "DEL", "LA", "Y"];

/// The facility whose appointments a sheet lists.
#[derive(Clone, Debug)]
pub struct Clinic {
    pub(super) zone: Zone,
    clues: String,
    services: Vec<Service>,
    practitioners: Vec<Practitioner>,
}

#[derive(Clone, Debug)]
struct Service {
    name: String,
    code_words: Vec<String>,
    specialty: i32,
}

#[derive(Clone, Debug)]
struct Practitioner {
    number: u32,
    name: String,
    words: Vec<String>,
}

impl Clinic {
    /// Describes a facility, given its practitioners' display names by resource name. Returns
    /// `None` if its time zone is unknown.
    pub fn new(
        facility: &Facility,
        names: impl IntoIterator<Item = (String, DisplayName)>,
    ) -> Option<Self> {
        let open = facility.services.iter().filter(|it| it.status() == ServiceStatus::Open);
        let services = open.filter_map(|service| {
            let Kind::Outpatient(specialty) = service.kind?.kind? else { return None };
            let code_words = words(last_segment(&service.name));
            Some(Service { name: service.name.clone(), code_words, specialty })
        });
        let practitioners = names.into_iter().filter_map(|(resource, shown)| {
            let number = last_segment(&resource).parse().ok()?;
            Some(Practitioner { number, words: words(&shown.text), name: shown.text })
        });

        Some(Self {
            zone: Zone::parse(&facility.time_zone).ok()?,
            clues: last_segment(&facility.name).to_owned(),
            services: services.collect(),
            practitioners: practitioners.collect(),
        })
    }

    /// Returns the IANA name of the facility's time zone.
    #[must_use]
    pub fn time_zone(&self) -> &'static str {
        self.zone.name()
    }

    /// Returns an empty workbook with drop-down lists of the services and practitioners.
    ///
    /// # Errors
    /// Fails if the archive cannot be encoded.
    pub fn template(&self, language: Language) -> io::Result<Vec<u8>> {
        let services: Vec<_> = self.services.iter().map(|it| self.label(it, language)).collect();
        let practitioners = self.practitioners.iter().map(|it| it.name.as_str()).collect();

        let column = |heading| SheetColumn::new(heading, language);
        let columns = vec![
            column(t!("import-visit-date")),
            column(t!("import-visit-time")),
            SheetColumn {
                choices: services.iter().map(String::as_str).collect(),
                ..column(t!("import-visit-service"))
            },
            SheetColumn { choices: practitioners, ..column(t!("import-visit-practitioner")) },
            column(t!("import-visit-name")),
            column(t!("import-visit-curp")),
            column(t!("import-visit-birth-date")),
            column(t!("import-visit-phone")),
            column(t!("import-visit-reason")),
            column(t!("import-visit-consent")),
        ];
        write_rows(language, columns, &[])
    }

    /// Returns a service's specialty if that identifies it, and otherwise its code.
    fn label(&self, service: &Service, language: Language) -> String {
        let specialty = cell_text(&labels::specialty(service.specialty), language);
        match self.find_service(&specialty) {
            Some(found) if found.name == service.name => specialty,
            _ => last_segment(&service.name).to_owned(),
        }
    }

    pub(super) fn is_other_facility(&self, clues: &str) -> bool {
        !clues.is_empty() && !clues.eq_ignore_ascii_case(&self.clues)
    }

    /// Returns the resource name of a row's service; empty if the row names none.
    pub(super) fn service(&self, row: &Row<'_>) -> Result<String, Texts<String>> {
        let text = row.get(Column::Service);
        if text.is_empty() {
            return Ok(String::new());
        }

        let found = self.find_service(text).map(|service| service.name.clone());
        found.ok_or_else(|| t!("import-visit-unknown-service").into())
    }

    fn find_service(&self, text: &str) -> Option<&Service> {
        let typed = words(text);
        only(self.services.iter().filter(|it| it.code_words == typed)).or_else(|| {
            // A number names a room, not a specialty.
            let specialty =
                values::specialty(text).ok().filter(|_| text.parse::<u32>().is_err())?;
            only(self.services.iter().filter(|it| it.specialty == specialty))
        })
    }

    /// Returns the staff number of a row's practitioner; 0 if the row names none.
    pub(super) fn practitioner(&self, row: &Row<'_>) -> Result<u32, Texts<String>> {
        let text = row.get(Column::Practitioner);
        if let Ok(number) = text.parse() {
            return Ok(number);
        }
        let typed = words(text);
        if typed.is_empty() {
            return Ok(0);
        }

        let all = || self.practitioners.iter();
        let found = only(all().filter(|it| it.words == typed))
            .or_else(|| only(all().filter(|it| typed.iter().all(|word| it.has_word(word)))));
        found.map(|it| it.number).ok_or_else(|| t!("import-visit-unknown-practitioner").into())
    }
}

impl Practitioner {
    /// Whether the name has this word or initial.
    fn has_word(&self, typed: &str) -> bool {
        self.words.iter().any(|word| word == typed || (typed.len() == 1 && word.starts_with(typed)))
    }
}

fn words(text: &str) -> Vec<String> {
    let text = normalize(text);
    let significant = text.split_whitespace().filter(|word| !IGNORED_WORDS.contains(word));
    significant.map(str::to_owned).collect()
}

/// Returns the item of an iterator that has exactly one.
fn only<T>(mut items: impl Iterator<Item = T>) -> Option<T> {
    let first = items.next()?;
    items.next().is_none().then_some(first)
}

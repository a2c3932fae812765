//! The services and practitioners that a sheet can name, and the template that lists them.

use super::hours::Hours;
use super::questions::{Choice, verbatim};
use crate::normalize::normalize;
use crate::table::workbook::{SheetColumn, cell_text, write_rows};
use crate::values;
use api::Order as _;
use api::names::last_segment;
use api::v1::service_kind::Kind;
use api::v1::{DisplayName, Facility, Schedule, ServiceStatus};
use api_columns::tables::labels;
use calendar::Zone;
use i18n::{Language, Texts, t};
use std::io;

/// The titles that precede a practitioner's name.
pub(super) const TITLES: [&str; 8] =
    ["DR", "DRA", "DOCTOR", "DOCTORA", "LIC", "ENF", "PSIC", "MPSS"];

/// Other words that are ignored when names of services or practitioners are compared.
const IGNORED_WORDS: [&str; 4] = ["DE", "DEL", "LA", "Y"];

/// The facility whose appointments a sheet lists.
#[derive(Clone, Debug)]
pub struct Clinic {
    pub(super) zone: Zone,
    pub(super) hours: Hours,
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
        mut schedules: Vec<Schedule>,
    ) -> Option<Self> {
        let open = facility.services.iter().filter(|it| it.status() == ServiceStatus::Open);
        let services = Vec::from_iter(open.filter_map(|service| {
            let Kind::Outpatient(specialty) = service.kind?.kind? else { return None };
            let code_words = words(last_segment(&service.name));
            Some(Service { name: service.name.clone(), code_words, specialty })
        }));
        schedules.retain(|schedule| services.iter().any(|it| it.name == schedule.service));

        let mut practitioners =
            Vec::from_iter(names.into_iter().filter_map(|(resource, shown)| {
                let number = last_segment(&resource).parse().ok()?;
                Some(Practitioner { number, words: words(&shown.text), name: shown.text })
            }));
        practitioners.order_by_key(|it| it.number);

        Some(Self {
            zone: Zone::parse(&facility.time_zone).ok()?,
            hours: Hours::new(schedules),
            clues: last_segment(&facility.name).to_owned(),
            services,
            practitioners,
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

    /// Returns the resource name of the one service that a text names.
    pub(super) fn service(&self, text: &str) -> Option<&str> {
        self.find_service(text).map(|service| service.name.as_str())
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

    /// Returns a choice for each service that `is_offered`, whose value is its code.
    pub(super) fn service_choices(&self, is_offered: impl Fn(&str) -> bool) -> Vec<Choice> {
        let offered = self.services.iter().filter(|it| is_offered(&it.name));
        let choice = |it: &Service| {
            Choice::new(last_segment(&it.name), Texts::from_fn(|language| self.label(it, language)))
        };
        offered.map(choice).collect()
    }

    /// Returns the resource name of the service with this code.
    pub(super) fn service_name(&self, code: &str) -> String {
        format!("{}/services/{code}", api::names::Name::Facility(&self.clues))
    }

    /// Returns the staff number of the one practitioner whose name has all the words of a text.
    pub(super) fn practitioner(&self, text: &str) -> Option<u32> {
        let typed = words(text);
        let all = || self.practitioners.iter().filter(|_| !typed.is_empty());
        let found = only(all().filter(|it| it.words == typed))
            .or_else(|| only(all().filter(|it| typed.iter().all(|word| it.has_word(word)))));
        found.map(|it| it.number)
    }

    /// Whether a normalised word is part of a practitioner's name.
    pub(super) fn is_practitioners_word(&self, word: &str) -> bool {
        self.practitioners.iter().any(|it| it.words.iter().any(|own| own == word))
    }

    pub(super) fn practitioner_name(&self, number: u32) -> Option<&str> {
        self.practitioners.iter().find(|it| it.number == number).map(|it| it.name.as_str())
    }

    /// Whether a visit could go to the wrong practitioner.
    pub(super) fn has_several_practitioners(&self) -> bool {
        self.practitioners.len() > 1
    }

    /// Returns a choice for each practitioner, whose value is their staff number.
    pub(super) fn practitioner_choices(&self) -> impl Iterator<Item = Choice> {
        self.practitioners.iter().map(|it| Choice::new(it.number, verbatim(&it.name)))
    }
}

impl Practitioner {
    /// Whether the name has this word or initial.
    fn has_word(&self, typed: &str) -> bool {
        self.words.iter().any(|word| word == typed || (typed.len() == 1 && word.starts_with(typed)))
    }
}

/// Returns the words that identify a service or practitioner.
pub(super) fn words(text: &str) -> Vec<String> {
    let is_significant = |word: &&str| !TITLES.contains(word) && !IGNORED_WORDS.contains(word);
    normalize(text).split_whitespace().filter(is_significant).map(str::to_owned).collect()
}

/// Returns the item of an iterator that has exactly one.
pub(super) fn only<T>(mut items: impl Iterator<Item = T>) -> Option<T> {
    let first = items.next()?;
    items.next().is_none().then_some(first)
}

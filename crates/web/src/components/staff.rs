//! Fetches the display names of the staff and practitioners on a page.

use crate::request::context::RequestContext;
use api::limits::DISPLAY_NAMES_PER_CALL_MAX;
use api::names::{Name, NameField, last_segment};
use api::v1;
use i18n::{Language, t};
use output::edits::Labels;
use prost_types::Timestamp;
use std::collections::{BTreeMap, BTreeSet};

/// Display names, by the resource name of a login or practitioner.
#[derive(Default)]
pub struct StaffNames(BTreeMap<String, v1::DisplayName>);

impl StaffNames {
    /// Returns the display name of a login or practitioner.
    pub fn get(&self, name: &str) -> Option<&v1::DisplayName> {
        self.0.get(name)
    }

    /// Returns the display name of a practitioner of the facility that `place` belongs to.
    pub fn practitioner(&self, place: &str, number: u32) -> Option<&v1::DisplayName> {
        self.get(&practitioner_resource(place, number))
    }
}

/// Returns the resource name of a practitioner of the facility that `place` belongs to.
pub fn practitioner_resource(place: &str, number: u32) -> String {
    Name::Practitioner { clues: place.clues(), number }.to_string()
}

/// Returns the resource name of a login, such as `staff/desk:17`.
pub fn login_resource(author: &v1::Author) -> String {
    let author = api::convert::request::author(Some(author)).ok().flatten();
    author.map_or_else(String::new, |author| format!("staff/{author}"))
}

impl RequestContext<'_> {
    /// Names a staff member by their display name, or else by their login.
    pub fn staff_label(&self, contact: Option<&v1::StaffContact>) -> String {
        match contact {
            Some(contact) if !contact.display_name.is_empty() => contact.display_name.clone(),
            Some(v1::StaffContact { login: Some(login), .. }) => {
                t!(self, "web-regulation-login", number = login.principal)
            }
            _ => t!(self, "regulation-unspecified").to_owned(),
        }
    }

    /// Fetches the display names of these logins and practitioners. Passing a facility's resource
    /// name fetches all of its practitioners. If a call fails, the page is shown without those
    /// names.
    pub async fn fetch_staff_names(&self, names: Vec<String>) -> StaffNames {
        let names: BTreeSet<_> = names.into_iter().filter(|name| !name.is_empty()).collect();
        let names: Vec<String> = names.into_iter().collect();
        let mut fetched = StaffNames::default();
        for names in names.chunks(DISPLAY_NAMES_PER_CALL_MAX) {
            let names = names.to_vec();
            let consistency = self.read_consistency();
            let response =
                rpc!(self, Staff.get_display_names(GetDisplayNamesRequest { names, consistency }));
            let response = self.optional(t!("web-unavailable-staff"), response);
            fetched.0.extend(response.into_iter().flat_map(|it| it.display_names));
        }
        fetched
    }
}

/// The names by which a facility's staff know its practitioners, services and days.
pub struct FacilityLabels<'a> {
    pub context: &'a RequestContext<'a>,
    /// The facility; `None` if it could not be read, and codes are shown instead.
    pub facility: Option<&'a v1::Facility>,
    pub names: &'a StaffNames,
    pub zone: &'a str,
}

impl Labels for FacilityLabels<'_> {
    fn language(&self) -> Language {
        self.context.language
    }

    fn day(&self, date: &str) -> String {
        self.context.format_iso_day(date).unwrap_or_else(|| date.to_owned())
    }

    fn time(&self, time: Timestamp) -> String {
        self.context.date_time(time, self.zone)
    }

    fn practitioner(&self, number: u32) -> String {
        let name = self.facility.and_then(|it| self.names.practitioner(&it.name, number));
        match name.filter(|name| !name.text.is_empty()) {
            Some(name) => name.text.clone(),
            None => t!(self.context, "web-clinic-practitioner-number", number),
        }
    }

    fn service(&self, code: &str) -> String {
        let label = self.facility.and_then(|facility| {
            let service = facility.services.iter().find(|it| last_segment(&it.name) == code)?;
            Some(self.context.service_label(facility, &service.name))
        });
        label.unwrap_or_else(|| code.to_owned())
    }
}

//! Compares catalogue rows with the cluster's data before they are sent. This finds the unchanged
//! rows, and the rows that would have no effect, for example because an operator closed the
//! facility.

use super::catalogue::{Catalogue, Diagnostic, DiagnosticKind};
use super::diagnostic::{Problem, RowRejection, SkipReason, Warning};
use api::Order as _;
use api::convert::catalogue::{facility_profile, service_profile};
use api::v1::{Facility, FacilityStatus, Service, ServiceStatus};
use i18n::t;
use ledger::model::{Alias, FacilityProfile};
use ledger::operations::PutFacility;
use std::collections::{BTreeMap, BTreeSet};

/// The cluster's facilities, indexed by every code that resolves to them.
#[derive(Clone, Debug, Default)]
pub struct ExistingFacilities {
    facilities: Vec<Facility>,
    codes: BTreeMap<String, usize>,
}

impl ExistingFacilities {
    /// Indexes the facilities.
    #[must_use]
    pub fn new(facilities: Vec<Facility>) -> Self {
        let mut codes = BTreeMap::new();
        for (index, facility) in facilities.iter().enumerate() {
            // Skip facilities that were merged into another one: their codes now belong to the
            // surviving facility.
            if facility.status() != FacilityStatus::Merged {
                codes.insert(current_code(facility).to_owned(), index);
                codes.extend(facility.aliases.iter().map(|alias| (alias.clues.clone(), index)));
            }
        }
        Self { facilities, codes }
    }

    /// Looks up the row's current code and then its former codes, and returns the first existing
    /// facility found.
    pub fn find(&self, row: &PutFacility) -> Option<&Facility> {
        let mut codes = [row.clues].into_iter().chain(row.aliases.iter().map(|alias| alias.clues));
        let index = codes.find_map(|code| self.codes.get(code.as_str()))?;
        self.facilities.get(*index)
    }
}

impl Catalogue {
    /// Compares the rows with the cluster's facilities. Removes the rows that an import would
    /// ignore, and adds a diagnostic for each of them and for each service that stays closed.
    /// Returns the line numbers of the rows that match the cluster's data.
    pub fn compare_with(&mut self, existing: &ExistingFacilities) -> BTreeSet<u64> {
        let mut unchanged = BTreeSet::new();
        let mut diagnostics = Vec::new();
        self.facilities.retain_mut(|(line, row)| {
            let Some(facility) = existing.find(row) else { return true };
            let kept = omit_edited_fields(&mut row.profile, facility);
            let mut add_diagnostic = |kind| {
                diagnostics.push(Diagnostic { line: *line, clues: row.clues.to_string(), kind });
            };
            if let Some(skip) = skip_reason(row, facility) {
                add_diagnostic(DiagnosticKind::Skipped(skip));
                return false;
            }
            // A former code can lead to another state's facility, which the row would overwrite.
            let clues = current_code(facility);
            if clues != row.clues.as_str() && !self.states.includes(clues) {
                let problem = Problem::Conflict(t!("import-changes-other-state", clues));
                add_diagnostic(DiagnosticKind::Rejected(RowRejection { column: None, problem }));
                return false;
            }
            for service in matching_services(row, facility).flatten() {
                if service.status() == ServiceStatus::Closed {
                    let name = service.name.clone();
                    add_diagnostic(DiagnosticKind::Warned(Warning::ServiceClosed { name }));
                }
            }
            for field in kept {
                add_diagnostic(DiagnosticKind::Warned(Warning::EditKept { field }));
            }
            if is_unchanged(row, facility) {
                unchanged.insert(*line);
            }
            true
        });
        self.diagnostics.extend(diagnostics);
        self.diagnostics.order_by_key(|diagnostic| diagnostic.line);
        unchanged
    }

    /// Warns where a published catalogue disagrees with the cluster about where to send patients: a
    /// row overwrites a name, level or position, or an open facility is out of operation.
    pub fn warn_of_differences(&mut self, existing: &ExistingFacilities) {
        let mut warnings = Vec::new();
        for skipped in &self.diagnostics {
            if skipped.kind == DiagnosticKind::Skipped(SkipReason::OutOfOperation)
                && let Some(index) = existing.codes.get(&skipped.clues)
                && current_code(&existing.facilities[*index]) == skipped.clues
                && existing.facilities[*index].status() == FacilityStatus::Open
            {
                let kind = DiagnosticKind::Warned(Warning::StillOpen);
                warnings.push(Diagnostic { kind, ..skipped.clone() });
            }
        }
        for (line, row) in &self.facilities {
            if let Some(warning) = existing.find(row).and_then(|old| overwritten(row, old)) {
                let kind = DiagnosticKind::Warned(warning);
                warnings.push(Diagnostic { line: *line, clues: row.clues.to_string(), kind });
            }
        }
        self.diagnostics.extend(warnings);
        self.diagnostics.order_by_key(|diagnostic| diagnostic.line);
    }
}

/// Removes from a row the fields that the facility has edited, which the cluster would ignore.
/// Returns the names of those that had another value.
fn omit_edited_fields(row: &mut FacilityProfile, existing: &Facility) -> Vec<String> {
    fn omit<T: PartialEq>(value: &mut Option<T>, stored: &Option<T>) -> bool {
        value.take().is_some_and(|value| *stored != Some(value))
    }

    let Ok(stored) = facility_profile(existing) else { return Vec::new() };
    let mut fields = existing.edited_fields.clone();
    fields.retain(|field| match field.as_str() {
        "telephone" => omit(&mut row.telephone, &stored.telephone),
        "address" => omit(&mut row.address, &stored.address),
        "capabilities" => omit(&mut row.capabilities, &stored.capabilities),
        _ => false,
    });
    fields
}

/// Returns a warning with the old values, if the row changes the name, level or position.
fn overwritten(row: &PutFacility, existing: &Facility) -> Option<Warning> {
    let old = facility_profile(existing).ok()?;
    let new = old.with_update(&row.profile);
    let position = existing.position?;
    let differs = old.name != new.name || old.level != new.level || old.position != new.position;
    differs.then(|| Warning::Overwritten {
        name: existing.display_name.clone(),
        level: existing.level,
        position: format!("{},{}", position.latitude, position.longitude),
    })
}

/// Returns why the row must be skipped, if at all: the facility is closed, or the row identifies it
/// by a former code.
fn skip_reason(row: &PutFacility, existing: &Facility) -> Option<SkipReason> {
    let current = current_code(existing);
    let is_former_code = existing.aliases.iter().any(|alias| alias.clues == row.clues.as_str())
        && row.aliases.iter().all(|alias| alias.clues.as_str() != current);
    match existing.status() {
        FacilityStatus::Closed => Some(SkipReason::Closed),
        _ if is_former_code => Some(SkipReason::FormerCode { present: current.to_owned() }),
        _ => None,
    }
}

/// For each service in `row`, yields the matching service of the `existing` facility, or `None` if
/// the service is new.
fn matching_services<'a>(
    row: &'a PutFacility,
    existing: &'a Facility,
) -> impl Iterator<Item = Option<&'a Service>> {
    row.services.iter().map(move |service| {
        let end = format!("/services/{}", service.code);
        existing.services.iter().find(|existing| existing.name.ends_with(&end))
    })
}

/// Returns whether the cluster already has the row's profile, aliases and services.
fn is_unchanged(row: &PutFacility, existing: &Facility) -> bool {
    let alias = |alias: &Alias| {
        let code = alias.clues.to_string();
        existing.aliases.iter().any(|existing| existing.clues == code)
    };
    current_code(existing) == row.clues.as_str()
        && facility_profile(existing)
            .is_ok_and(|existing| existing.with_update(&row.profile) == existing)
        && row.aliases.iter().all(alias)
        && row.services.iter().zip(matching_services(row, existing)).all(|(row, existing)| {
            let existing = existing.and_then(|existing| service_profile(existing).ok());
            existing.is_some_and(|existing| existing.with_update(&row.profile) == existing)
        })
}

/// Returns a facility's current code.
fn current_code(facility: &Facility) -> &str {
    facility.name.strip_prefix("facilities/").unwrap_or(&facility.name)
}

#[cfg(test)]
mod tests {
    use super::*;
    use api::convert::catalogue::facility_record;
    use ledger::model::Moment;
    use synthetic::SyntheticCountry;

    fn facility_message(row: &PutFacility) -> Facility {
        let record = facility_record(row);
        let service = |service: &api::v1::ServiceRecord| Service {
            name: format!("facilities/{}/services/{}", row.clues, service.code),
            kind: service.kind,
            status: ServiceStatus::Open.into(),
            ..Default::default()
        };
        Facility {
            name: format!("facilities/{}", row.clues),
            institution: api::names::institution_name(row.profile.institution),
            display_name: record.display_name,
            level: record.level,
            position: record.position,
            municipality: record.municipality,
            time_zone: record.time_zone,
            status: FacilityStatus::Open.into(),
            aliases: record.aliases,
            services: record.services.iter().map(service).collect(),
            ..Facility::default()
        }
    }

    /// Compares a row with these facilities. Returns the diagnostics, the number of rows left, and
    /// how many of them are unchanged.
    fn compare(row: &PutFacility, existing: &[Facility]) -> (Vec<DiagnosticKind>, usize, usize) {
        let facilities = vec![(2, row.clone())];
        let mut catalogue = Catalogue { facilities, ..Catalogue::default() };
        let unchanged = catalogue.compare_with(&ExistingFacilities::new(existing.to_vec()));
        let findings =
            catalogue.diagnostics.into_iter().map(|diagnostic| diagnostic.kind).collect();
        (findings, catalogue.facilities.len(), unchanged.len())
    }

    #[test]
    fn reimported_rows_are_detected_as_unchanged() {
        let country = SyntheticCountry { seed: 3, facilities: 100 };
        for establishment in country.establishments() {
            let row = establishment.record;
            let mut existing = facility_message(&row);
            assert_eq!(facility_profile(&existing).as_ref(), Ok(&row.profile));
            assert_eq!(compare(&row, &[existing.clone()]), (vec![], 1, 1));
            if existing.services.pop().is_some() {
                assert_eq!(compare(&row, &[existing.clone()]), (vec![], 1, 0), "a service is new");
            }
            assert!(facility_profile(&Facility { position: None, ..existing }).is_err());
        }
    }

    #[test]
    fn edited_field_is_reported_and_is_no_change() {
        let mut row = PutFacility::example("OCIMB000123", Vec::new());
        row.profile.address = ledger::model::Text::new("Juárez 1").ok();
        let field = "address".to_owned();
        let existing = Facility {
            address: "Hidalgo 2".to_owned(),
            edited_fields: vec![field.clone()],
            ..facility_message(&row)
        };

        let warned = DiagnosticKind::Warned(Warning::EditKept { field });
        assert_eq!(compare(&row, &[existing]), (vec![warned], 1, 1));
    }

    #[test]
    fn state_filter_rejects_a_row_that_changes_another_state() {
        let other = PutFacility::example("PLSSA000120", Vec::new());
        let existing = ExistingFacilities::new(vec![facility_message(&other)]);
        let file = b"CLUES,CLUES ANTERIOR,UNIDAD\nOCIMB000123,PLSSA000120,Hospital\n";
        for (states, is_rejected) in [("OC", true), ("OC PL", false), ("", false)] {
            let states: Vec<String> = states.split_whitespace().map(String::from).collect();
            let mut catalogue =
                Catalogue::read_states(file, Moment::ZERO, &states).expect("a table");
            catalogue.compare_with(&existing);
            assert_eq!(catalogue.has_rejections(), is_rejected, "{states:?}");
            assert_eq!(catalogue.facilities.is_empty(), is_rejected, "{states:?}");
        }
    }

    #[test]
    fn overwritten_and_still_open_facilities_are_reported() {
        let row = PutFacility::example("OCIMB000123", Vec::new());
        let gone = facility_message(&PutFacility::example("OCIMB000135", Vec::new()));
        let warnings = |existing: Vec<Facility>| {
            let kind = DiagnosticKind::Skipped(SkipReason::OutOfOperation);
            let diagnostics = vec![Diagnostic { line: 1, clues: "OCIMB000135".to_owned(), kind }];
            let facilities = vec![(2, row.clone())];
            let mut catalogue = Catalogue { facilities, diagnostics, ..Catalogue::default() };
            catalogue.warn_of_differences(&ExistingFacilities::new(existing));
            catalogue.diagnostics.into_iter().skip(1).map(|it| it.kind).collect::<Vec<_>>()
        };
        let closed = Facility { status: FacilityStatus::Closed.into(), ..gone.clone() };
        assert_eq!(warnings(vec![facility_message(&row), closed]), []);
        assert_eq!(warnings(vec![gone]), [DiagnosticKind::Warned(Warning::StillOpen)]);

        let position = Some(api::v1::Position { latitude: 16.5, longitude: -95.5 });
        let found = warnings(vec![Facility { position, ..facility_message(&row) }]);
        let [DiagnosticKind::Warned(Warning::Overwritten { position, .. })] = &found[..] else {
            panic!("{found:?}")
        };
        assert_eq!(position, "16.5,-95.5");
    }

    #[test]
    fn closed_and_merged_facilities_are_reported() {
        let country = SyntheticCountry { seed: 3, facilities: 100 };
        let mut rows = country.establishments().map(|facility| facility.record);
        let row = rows.find(|row| !row.services.is_empty()).expect("a facility with a service");
        let other = rows.next().expect("a second facility");
        let mut existing = facility_message(&row);
        existing.services[0].status = ServiceStatus::Closed.into();
        let name = existing.services[0].name.clone();
        let warned = DiagnosticKind::Warned(Warning::ServiceClosed { name });
        assert_eq!(compare(&row, &[existing.clone()]), (vec![warned], 1, 1));

        existing.status = FacilityStatus::Closed.into();
        let skipped = DiagnosticKind::Skipped(SkipReason::Closed);
        assert_eq!(compare(&row, &[existing]), (vec![skipped], 0, 0));

        // The facility was merged into another, which now has its code as an alias.
        let duplicate =
            Facility { status: FacilityStatus::Merged.into(), ..facility_message(&row) };
        let mut survivor = facility_message(&other);
        survivor.aliases = vec![api::v1::Alias { clues: row.clues.to_string(), since_time: None }];
        let current_code = other.clues.to_string();
        let skipped = DiagnosticKind::Skipped(SkipReason::FormerCode { present: current_code });
        let existing = [survivor, duplicate];
        assert_eq!(compare(&row, &existing), (vec![skipped], 0, 0));
        // The row is not skipped if its former codes include the code of the facility that survived
        // the merge. Such a row makes its own code the current one.
        let since = Moment::ZERO;
        let again = PutFacility { aliases: vec![Alias { clues: other.clues, since }], ..row };
        assert_eq!(compare(&again, &existing), (vec![], 1, 0));
    }

    #[test]
    fn facility_record_round_trips() {
        let country = SyntheticCountry { seed: 3, facilities: 500 };
        for establishment in country.establishments() {
            let read = api::convert::catalogue::parse_facility_record(&facility_record(
                &establishment.record,
            ));
            assert_eq!(read.as_ref(), Ok(&establishment.record));
        }
    }
}

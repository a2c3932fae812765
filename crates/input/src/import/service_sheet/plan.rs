//! Compares a service sheet with the cluster, so that every conflict is found before any change.

use super::compare::{ConfirmedBeds, Verdict, compare, omitted_services, stored_service};
use super::{FacilityCells, ServiceSheet};
use crate::import::catalogue::{Catalogue, Diagnostic, DiagnosticKind};
use crate::import::columns::Column;
use crate::import::diagnostic::{Problem, RowRejection, Warning};
use crate::import::existing::ExistingFacilities;
use crate::normalize::normalize;
use api::convert::catalogue::{facility_profile, service_profile, service_record};
use api::names::{Name, NameField, last_segment};
use api::v1::{Facility, FacilityStatus};
use ledger::model::FacilityProfile;
use ledger::operations::PutFacility;
use std::collections::{BTreeMap, BTreeSet};

impl Catalogue {
    /// Compares a service sheet with the cluster, and adds a diagnostic for each conflict and each
    /// notable change.
    ///
    /// Returns the numbers of beds to confirm separately, because an import never overrides a
    /// confirmed number.
    pub fn plan_services(
        &mut self,
        existing: &ExistingFacilities,
        confirmed: &ConfirmedBeds,
    ) -> ConfirmedBeds {
        let Some(sheet) = &self.service_sheet else { return ConfirmedBeds::default() };
        let mut plan = Plan {
            sheet,
            confirmed,
            diagnostics: &mut self.diagnostics,
            to_confirm: BTreeMap::new(),
            lines_with_new_beds: BTreeSet::new(),
        };
        for (line, row) in &mut self.facilities {
            // Compare only the facilities that the import will update. `compare_with` later drops a
            // row whose facility is closed or that uses a former code.
            let is_updated = |facility: &&Facility| {
                facility.status() == FacilityStatus::Open
                    && last_segment(&facility.name) == row.clues.as_str()
            };
            if let Some(facility) = existing.find(row).filter(is_updated) {
                plan.compare_profile(*line, row, facility);
                plan.compare_services(*line, row, facility);
            }
        }
        let Plan { to_confirm, lines_with_new_beds, .. } = plan;
        let unchanged = &self.compare_with(existing) - &lines_with_new_beds;
        self.unchanged_count = unchanged.len() as u64;
        ConfirmedBeds(to_confirm)
    }
}

/// The state of the comparison between a service sheet and the cluster.
struct Plan<'a> {
    sheet: &'a ServiceSheet,
    confirmed: &'a ConfirmedBeds,
    diagnostics: &'a mut Vec<Diagnostic>,
    to_confirm: BTreeMap<String, u32>,
    /// The lines of the facilities that have a ward whose number of beds changes.
    lines_with_new_beds: BTreeSet<u64>,
}

impl Plan<'_> {
    /// Fills the row's empty cells with the cluster's data, and warns if the row renames the
    /// facility.
    fn compare_profile(&mut self, line: u64, row: &mut PutFacility, facility: &Facility) {
        let Ok(stored) = facility_profile(facility) else { return };
        if normalize(&stored.name) != normalize(&row.profile.name) {
            let from = stored.name.to_string();
            self.report(line, row, DiagnosticKind::Warned(Warning::Renamed { from }));
        }
        fill_empty_cells(&mut row.profile, &self.sheet.details[&row.clues], stored);
        self.diagnostics.retain(|entry| {
            use Warning::{MunicipalityMissing, PositionMissing};
            let is_about_empty_cell = matches!(
                entry.kind,
                DiagnosticKind::Warned(MunicipalityMissing | PositionMissing { .. })
            );
            entry.line != line || !is_about_empty_cell
        });
    }

    fn compare_services(&mut self, facility_line: u64, row: &mut PutFacility, facility: &Facility) {
        let records: Vec<_> = row.services.iter().map(service_record).collect();
        // This includes a ward that the catalogue only proposed: its staff could report beds there
        // that are never offered.
        for stored in omitted_services(&records, facility) {
            let warning = Warning::ServiceOmitted { code: last_segment(&stored.name).to_owned() };
            self.report(facility_line, row, DiagnosticKind::Warned(warning));
        }

        let verdicts = compare(&records, facility, self.confirmed);
        let services = std::mem::take(&mut row.services);
        for ((mut service, record), verdict) in services.into_iter().zip(&records).zip(verdicts) {
            let line = self.sheet.service_lines[&(row.clues, service.code.clone())];
            let name =
                Name::Service { clues: facility.name.clues(), code: &record.code }.to_string();
            match verdict {
                Verdict::New { similar: None } | Verdict::Unchanged => {}
                Verdict::New { similar: Some(existing) } => {
                    let warning = Warning::ServiceSimilar { code: record.code.clone(), existing };
                    self.report(line, row, DiagnosticKind::Warned(warning));
                }
                Verdict::Conflict(reason) => self.reject(line, row, Problem::Conflict(reason)),
                Verdict::Closed => {
                    self.report(line, row, DiagnosticKind::Warned(Warning::ServiceClosed { name }));
                    continue;
                }
                Verdict::Beds { confirmed } => {
                    self.lines_with_new_beds.insert(facility_line);
                    if let Some((from, to)) = confirmed.zip(record.beds) {
                        let warning = Warning::BedsChanged { from, to };
                        self.report(line, row, DiagnosticKind::Warned(warning));
                        self.to_confirm.insert(name, to);
                    }
                }
            }

            // The sheet cannot state every attribute of a kind, and the ledger rejects any change.
            if let Some(Ok(stored)) = stored_service(record, facility).map(service_profile) {
                service.profile.kind = stored.kind;
            }
            row.services.push(service);
        }
    }

    fn reject(&mut self, line: u64, row: &PutFacility, problem: Problem) {
        let rejection = RowRejection::in_column(Column::Service, problem);
        self.report(line, row, DiagnosticKind::Rejected(rejection));
    }

    fn report(&mut self, line: u64, row: &PutFacility, kind: DiagnosticKind) {
        self.diagnostics.push(Diagnostic { line, clues: row.clues.to_string(), kind });
    }
}

/// For each cell that the sheet left empty, uses the cluster's stored value instead of the default.
/// Otherwise a sheet without coordinates would move a hospital to the centre of its state.
fn fill_empty_cells(
    profile: &mut FacilityProfile,
    filled: &FacilityCells,
    stored: FacilityProfile,
) {
    if !filled.contains_key(&Column::Level) {
        profile.level = stored.level;
    }
    if filled.get(&Column::Latitude).is_none_or(|text| text == "0") {
        profile.position = stored.position;
    }
    if !filled.contains_key(&Column::Municipality) {
        profile.municipality = stored.municipality;
        profile.zone = stored.zone;
    }
}

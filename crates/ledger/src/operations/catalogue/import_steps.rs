//! Describes what an import did to one facility, so that it can be undone.

use super::put_facility::PutFacility;
use crate::model::{CodeSet, Facility, FacilityId, Registered, ServiceId, UndoAction, UndoSubject};
use crate::state::State;
use crate::state::changes::Steps;
use alloc::collections::BTreeMap;
use alloc::sync::Arc;

/// A facility before an import.
pub(super) struct ImportedRecord {
    facility: Facility,
    /// The beds of the services that the import lists.
    beds: BTreeMap<ServiceId, Option<Registered>>,
}

impl ImportedRecord {
    pub fn read(state: &State, facility: Facility, row: &PutFacility) -> Self {
        let beds = listed_beds(state, &facility, row);
        Self { facility, beds }
    }
}

fn listed_beds(
    state: &State,
    facility: &Facility,
    row: &PutFacility,
) -> BTreeMap<ServiceId, Option<Registered>> {
    let beds = |id: ServiceId| Some(state.services.get(id.0.into())?.ward.as_ref()?.registered);
    let listed = row.services.iter().filter_map(|put| facility.service(&put.code));
    listed.map(|id| (id, beds(id))).collect()
}

/// Compares a facility with what it was before `row` was imported; `None` if it is new.
pub(super) fn undo_steps(
    state: &State,
    facility: FacilityId,
    before: Option<ImportedRecord>,
    row: &PutFacility,
) -> Steps {
    let Some(new) = state.facilities.get(facility.0.into()) else { return Steps::new() };
    let existence = UndoSubject::NewFacility { facility };
    let Some(old) = before else {
        let aliases = new.aliases.len() as u32;
        let services = new.services.len() as u32;
        return [(existence, UndoAction::RemoveFacility { aliases, services })].into();
    };
    let mut steps = Steps::from([(existence, UndoAction::KeepValue)]);

    let before = Arc::new(CodeSet::of(&old.facility));
    let after = Arc::new(CodeSet::of(new));
    let is_listed = |code| code == row.clues || row.aliases.iter().any(|it| it.clues == code);
    let codes = UndoSubject::FacilityCodes { facility };
    if before != after {
        steps.push((codes, UndoAction::RestoreCodes { before, after }));
    } else if after.all().all(is_listed) {
        steps.push((codes, UndoAction::KeepValue));
    }

    let profile = if old.facility.profile == new.profile {
        UndoAction::KeepValue
    } else {
        let before = Arc::new(old.facility.profile);
        UndoAction::RestoreProfile { before, after: Arc::new(new.profile.clone()) }
    };
    steps.push((UndoSubject::FacilityData { facility }, profile));

    for (service, beds) in listed_beds(state, new, row) {
        let Some(former) = old.beds.get(&service) else {
            steps.push((UndoSubject::NewService { service }, UndoAction::RemoveService));
            continue;
        };
        steps.push((UndoSubject::NewService { service }, UndoAction::KeepValue));
        if let Some((before, after)) = former.zip(beds).filter(|(before, after)| before != after) {
            let action = UndoAction::RestoreBeds { before, after };
            steps.push((UndoSubject::WardBeds { service }, action));
        }
    }
    steps
}

//! Rebuilds the operations behind catalogue events, so that a restore can replay them.

use crate::EventKind;
use crate::operations::command::Operation;
use crate::operations::{
    CloseFacility, CloseService, MergeFacility, PutInstitution, ReopenFacility, ReopenService,
    SetEmergencyRate, SetIntake, SetPreparation,
};
use crate::state::State;

impl State {
    /// Returns the operation that produces a catalogue event, if the event has the data for it.
    #[deny(clippy::wildcard_enum_match_arm)]
    pub(super) fn catalogue_operation(&self, event: &EventKind) -> Option<Operation> {
        Some(match event.clone() {
            EventKind::InstitutionPut { code, institution } => {
                Operation::PutInstitution(PutInstitution { code, institution, expected: None })
            }
            EventKind::FacilityClosed { clues } => {
                Operation::CloseFacility(CloseFacility { facility: *self.directory.get(&clues)? })
            }
            EventKind::FacilityReopened { clues } => {
                Operation::ReopenFacility(ReopenFacility { facility: *self.directory.get(&clues)? })
            }
            EventKind::FacilityMerged { clues, into } => {
                let duplicate = *self.directory.get(&clues)?;
                Operation::MergeFacility(MergeFacility { duplicate, into })
            }
            EventKind::ServiceClosed { service } => {
                Operation::CloseService(CloseService { service })
            }
            EventKind::ServiceReopened { service } => {
                Operation::ReopenService(ReopenService { service })
            }
            EventKind::EmergencyRateSet { clues, rate } => {
                let facility = *self.directory.get(&clues)?;
                Operation::SetEmergencyRate(SetEmergencyRate { facility, rate })
            }
            EventKind::PreparationSet { service, text } => {
                Operation::SetPreparation(SetPreparation { service, text })
            }
            EventKind::IntakeSet { service, intake } => {
                Operation::SetIntake(SetIntake { service, intake, expected: None })
            }
            // These events lack the data to rebuild their change.
            EventKind::FacilityPut { .. } | EventKind::EnvelopeKeyPublished { .. } => return None,
            any_event!(Diversion)
            | any_event!(Capacity)
            | any_event!(Agenda)
            | any_event!(Commitment)
            | any_event!(Person)
            | any_event!(Cluster)
            | any_event!(Nested) => return None,
        })
    }
}

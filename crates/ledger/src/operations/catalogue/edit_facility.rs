//! Edit a facility's telephone, address or capabilities.

use crate::model::{EditedFields, ExpectedRevision, FacilityEdit, FacilityId, FacilityProfile};
use crate::state::ApplyContext;
use crate::{Done, EventKind, Rejection, StaffEvent};
use alloc::sync::Arc;

/// Edits a facility. Later imports keep each field that it changes. Concurrent edits conflict only
/// if they give the same field different values.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct EditFacility {
    /// The facility.
    pub facility: FacilityId,
    /// The new values.
    pub edit: FacilityEdit,
    /// The revision that the edit is based on.
    #[added(ExpectedRevisions)]
    pub expected: Option<ExpectedRevision>,
}

impl EditFacility {
    /// Rejections, in order: [`Rejection::RoleMissing`], [`Rejection::UnknownFacility`],
    /// [`Rejection::FacilityClosed`], [`Rejection::EditConflict`].
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        let record = context.state.require_open_facility(self.facility)?;
        let profile = self.edited_profile(&record.profile);
        let mut edited = record.edited_fields();
        for (last_edit, is_changed) in [
            (&mut edited.telephone, profile.telephone != record.profile.telephone),
            (&mut edited.address, profile.address != record.profile.address),
            (&mut edited.capabilities, profile.capabilities != record.profile.capabilities),
        ] {
            if is_changed {
                context.check_unchanged(self.expected, *last_edit)?;
                *last_edit = Some(context.revision);
            } else if self.edit.follow_catalogue {
                *last_edit = None;
            }
        }
        if profile == record.profile && edited == record.edited_fields() {
            return Ok(Done::Empty);
        }

        let facility = self.facility;
        context.state.facilities.update(u64::from(facility.0), |record| {
            record.profile = profile;
            record.edited = (edited != EditedFields::NONE).then(|| Arc::new(edited));
        });
        context.state.catalogue_revision = context.revision;

        let event = StaffEvent::FacilityEdited { facility, edit: self.edit.clone() };
        context.emit(Some(facility), EventKind::Staff(event));
        context.on_facility_changed(facility);
        Ok(Done::Empty)
    }

    fn edited_profile(&self, before: &FacilityProfile) -> FacilityProfile {
        let mut profile = before.clone();
        if let Some(telephone) = &self.edit.telephone {
            profile.telephone = (!telephone.is_empty()).then(|| telephone.clone());
        }
        if let Some(address) = &self.edit.address {
            profile.address = (!address.is_empty()).then(|| address.clone());
        }
        if let Some(all) = &self.edit.capabilities {
            profile.capabilities = (!all.declared.is_empty()).then(|| Arc::clone(all));
        }
        profile
    }
}

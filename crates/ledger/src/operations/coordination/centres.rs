//! Designate a regulation centre, and keep its shift notes.

use crate::limits::{REASON_BYTES_MAX, SHIFT_NOTES_MAX};
use crate::model::{FacilityId, RegulationCentre, Revision, ShiftNote, Text};
use crate::state::ApplyContext;
use crate::{Done, EventKind, Limit, Rejection, StaffEvent};
use alloc::sync::Arc;
use alloc::vec::Vec;

/// Makes a facility a regulation centre for its state, or ends that.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct SetRegulationCentre {
    /// The facility.
    pub facility: FacilityId,
    /// Whether it is a regulation centre.
    pub enabled: bool,
}

impl SetRegulationCentre {
    /// Rejections, in order: [`Rejection::UnknownFacility`], [`Rejection::FacilityClosed`] when
    /// enabling it.
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        if self.enabled {
            context.state.require_open_facility(self.facility)?;
        }

        let exists = context.set_regulation_centre(self.facility, self.enabled);
        if exists { Ok(Done::Empty) } else { Err(Rejection::UnknownFacility) }
    }
}

/// Adds a note to the caller's regulation centre.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct AddShiftNote {
    /// The text, encrypted.
    pub text: Text<REASON_BYTES_MAX>,
}

impl AddShiftNote {
    /// Rejections, in order: [`Rejection::NotRegulator`], [`Rejection::OutOfBounds`].
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        let (author, centre) = context.require_regulator()?;
        let mut notes = current_notes(context, centre);
        if notes.len() >= SHIFT_NOTES_MAX {
            return Err(Rejection::OutOfBounds { bound: Limit::ShiftNotes });
        }

        let text = self.text.clone();
        notes.push(ShiftNote { id: context.revision, author, written: context.moment, text });
        store_notes(context, centre, notes);
        Ok(Done::Empty)
    }
}

/// Removes a note from the caller's regulation centre, if it is still there.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct RemoveShiftNote {
    /// The note.
    pub id: Revision,
}

impl RemoveShiftNote {
    /// Rejections: [`Rejection::NotRegulator`].
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        let (_, centre) = context.require_regulator()?;
        let mut notes = current_notes(context, centre);

        if let Some(index) = notes.iter().position(|note| note.id == self.id) {
            notes.remove(index);
            store_notes(context, centre, notes);
        }
        Ok(Done::Empty)
    }
}

fn current_notes(context: &ApplyContext<'_>, centre: FacilityId) -> Vec<ShiftNote> {
    let facility = context.state.facilities.get(centre.0.into());
    let stored = facility.and_then(|it| it.regulation.as_deref());
    stored.into_iter().flat_map(|it| it.notes_at(context.moment)).cloned().collect()
}

/// The event omits the text, because the journal would keep it for years.
fn store_notes(context: &mut ApplyContext<'_>, facility: FacilityId, notes: Vec<ShiftNote>) {
    context.state.facilities.update(facility.0.into(), |record| {
        record.regulation = Some(Arc::new(RegulationCentre { notes }));
    });
    context.emit(Some(facility), EventKind::Staff(StaffEvent::ShiftNotesChanged { facility }));
}

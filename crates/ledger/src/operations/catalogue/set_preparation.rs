//! Set a service's preparation instructions.

use crate::limits::PREPARATION_BYTES_MAX;
use crate::model::{ServiceId, Text};
use crate::state::ApplyContext;
use crate::{Done, EventKind, Rejection};

/// Sets how patients prepare for a service's appointments, including those already booked.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct SetPreparation {
    /// The service.
    pub service: ServiceId,
    /// The instructions, or `None` to remove them.
    pub text: Option<Text<PREPARATION_BYTES_MAX>>,
}

impl SetPreparation {
    /// Rejections: those of
    /// [`State::require_open_clinic`](crate::state::State::require_open_clinic).
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        let Self { service, text } = self.clone();
        let record = context.state.require_open_clinic(service)?;
        let facility = record.facility;
        if record.profile.preparation == text {
            return Ok(Done::Empty);
        }

        context.state.services.update(u64::from(service.0), |record| {
            record.profile.preparation = text.clone();
        });
        context.state.catalogue_revision = context.revision;
        context.emit(Some(facility), EventKind::PreparationSet { service, text });
        Ok(Done::Empty)
    }
}

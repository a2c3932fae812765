//! The result of undoing one step.

use crate::model::{ServiceId, UndoAction, UndoSubject};
use crate::state::changes::Steps;
use alloc::vec::Vec;

/// What undoing one step did. The default is a step that is done without a write.
#[derive(Default)]
pub(super) struct Restored {
    /// The steps that would undo it in turn.
    pub inverse: Steps,
    /// The rest of the step, if some of its fields stay.
    pub rest: Option<UndoAction>,
    /// The clinics whose slots were generated from the replaced values.
    pub outdated: Vec<ServiceId>,
}

impl Restored {
    /// Describes a record that was restored in full, and that this action would write again.
    pub fn undone_by(subject: UndoSubject, action: UndoAction) -> Self {
        Self { inverse: [(subject, action)].into(), ..Self::default() }
    }
}

//! Undo a casualty's wrong identification.

use crate::model::{ReferralId, Text};
use crate::outcome::Done;
use crate::rejection::Rejection;
use crate::state::ApplyContext;

/// Makes an incident's patient unidentified again. They keep their referral, their bed and their
/// prescription lines. A death stays with the one for whom it was reported, and is undone for the
/// other.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct UndoIdentification {
    /// The patient's referral, which may be closed.
    pub referral: ReferralId,
}

impl UndoIdentification {
    /// Returns the patient, or [`Done::DeathUndone`] if it undid a death. Rejections, in order:
    /// [`Rejection::RoleMissing`], [`Rejection::UnknownReferral`], [`Rejection::Forgotten`],
    /// [`Rejection::NothingToCorrect`].
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        let state = &*context.state;
        state.referrals.find(self.referral)?;
        let patient =
            state.identified_casualty(self.referral).ok_or(Rejection::NothingToCorrect)?;
        let (person, record) = state.people.person(patient)?;
        let dead = state.dead_patients_of(person);
        let survivor = if record.has_died() && !dead.contains(&patient) {
            Some(patient)
        } else if dead == [patient] && state.has_inherited_death(person) {
            Some(person)
        } else {
            None
        };

        context.separate_patient(patient);
        // The event of the separation explains why the death is undone.
        let reason = Text::default();
        Ok(survivor.map_or(Done::Person(patient), |id| context.undo_death(id, &reason)))
    }
}

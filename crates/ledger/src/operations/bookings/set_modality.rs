//! Change a teleconsultation's modality.

use crate::model::{CommitmentId, Deed, Modality};
use crate::state::Step;
use crate::{Done, Refusal, Scheduled};

/// Switches a teleconsultation between video, telephone and an in-person visit. All participants
/// keep their slots.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct SetModality {
    /// The booking of any participant.
    pub commitment: CommitmentId,
    /// The new modality.
    pub modality: Modality,
}

impl SetModality {
    /// Rejections, in order: those of a [booking](Step::booking), [`Refusal::NotRemote`],
    /// [`Refusal::AlreadyEnded`] for the specialist, then a legal denial: consent to a
    /// teleconsultation does not cover an in-person visit.
    pub(crate) fn apply(&self, step: &mut Step<'_>) -> Result<Done, Refusal> {
        step.booking(self.commitment)?;
        let commitment = step.state.specialist(self.commitment).ok_or(Refusal::NotRemote)?;
        let mut changed = step.state.known(commitment)?.clone();
        if !changed.status.is_live() {
            return Err(Refusal::AlreadyEnded);
        }
        changed.rare_mut().modality.0 = Some(self.modality);
        let current = changed.carried_by().copied();
        let right = step.right_of(commitment, &changed, Deed::Book, current, None);
        let basis = right.inspect_err(|why| step.tried(changed.person, Deed::Book, why))?;

        step.rebase(commitment, basis);
        step.scheduled(Scheduled::ModalitySet { commitment, modality: self.modality });
        Ok(Done::Plain)
    }
}

impl Step<'_> {
    /// Copies the modality when a teleconsultation moves within its service. In-person is copied
    /// only on the same legal basis, since another may not cover a visit.
    pub(crate) fn keep_modality(&mut self, from: CommitmentId, to: CommitmentId) {
        let (Ok(old), Ok(new)) = (self.state.known(from), self.state.known(to)) else { return };
        let Some(modality) = old.modality() else { return };
        let stays = self.state.service_at(old.place) == self.state.service_at(new.place);
        if stays && (modality != Modality::InPerson || old.basis() == new.basis()) {
            self.scheduled(Scheduled::ModalitySet { commitment: to, modality });
        }
    }
}

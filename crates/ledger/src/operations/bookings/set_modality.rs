//! Hold a teleconsultation in another way.

use crate::model::{CommitmentId, Deed, Modality};
use crate::state::Step;
use crate::{Done, Refusal, Scheduled};

/// A teleconsultation falls back to the telephone or to a visit in person, or returns to video.
/// All its sides keep their places.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct SetModality {
    /// The booking of any of its sides.
    pub commitment: CommitmentId,
    /// How it is held from now on.
    pub modality: Modality,
}

impl SetModality {
    /// Refusals: those of a [booking](Step::booking), in its order, [`Refusal::NotRemote`],
    /// [`Refusal::AlreadyEnded`] for the specialist, then what the law has against it: who
    /// permitted a teleconsultation has not permitted a visit by that.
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
    /// A teleconsultation that moves within its service is held as before; in person only on the
    /// same legal basis, since another may not cover a visit.
    pub(crate) fn keep_modality(&mut self, from: CommitmentId, to: CommitmentId) {
        let (Ok(old), Ok(new)) = (self.state.known(from), self.state.known(to)) else { return };
        let Some(modality) = old.modality() else { return };
        let stays = self.state.service_at(old.place) == self.state.service_at(new.place);
        if stays && (modality != Modality::InPerson || old.basis() == new.basis()) {
            self.scheduled(Scheduled::ModalitySet { commitment: to, modality });
        }
    }
}

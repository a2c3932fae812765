//! The live bed commitments, by the facility and the login that reserved them.

use crate::model::{Author, Commitment, CommitmentId, FacilityId, Place};
use imbl::OrdSet;

/// Who reserved a bed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Sender {
    Facility(FacilityId),
    /// A login in any role; `None` if it is anonymous.
    Principal(Option<u64>),
}

impl Sender {
    pub fn login(author: Option<Author>) -> Self {
        Self::Principal(author.map(|it| it.principal))
    }
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct BedsBySender(OrdSet<(Sender, CommitmentId)>);

impl BedsBySender {
    /// Updates the index after a commitment was granted or changed status.
    pub fn update(&mut self, id: CommitmentId, commitment: &Commitment) {
        if !matches!(commitment.place, Place::Bed(_)) {
            return;
        }

        let facility = commitment.sender().map(Sender::Facility);
        for sender in facility.into_iter().chain([Sender::login(commitment.author)]) {
            if commitment.status.is_live() {
                self.0.insert((sender, id));
            } else {
                self.0.remove(&(sender, id));
            }
        }
    }

    pub fn of(&self, sender: Sender) -> impl Iterator<Item = CommitmentId> {
        let range = (sender, CommitmentId(0))..=(sender, CommitmentId(u64::MAX));
        self.0.range(range).map(|(_, id)| *id)
    }
}

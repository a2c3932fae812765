//! Queries about referrals' notes and counter-referrals.

use crate::ledger::Ledger;
use crate::model::{
    Author, CloseReason, FacilityId, NoteKind, PersonId, Referral, ReferralId, ReferralNote, Stage,
};
use alloc::collections::BTreeSet;

impl Ledger {
    /// Whether a facility may add a note of this kind now.
    #[must_use]
    pub fn may_write_note(&self, id: ReferralId, kind: NoteKind, facility: FacilityId) -> bool {
        self.state().check_note(id, kind, facility).is_ok()
    }

    /// Whether a referral's emergency opens its notes and files to a staff member who treats it.
    #[must_use]
    pub fn emergency_opens_documents(&self, referral: &Referral, reader: Author) -> bool {
        self.state().emergency_opens_documents(referral, reader)
    }

    /// Whether the sender owes a receiver an answer.
    #[must_use]
    pub fn has_open_question(&self, referral: &Referral) -> bool {
        self.state().has_open_question(referral)
    }

    /// Returns the facility that has discharged a referral's patient, or answered with advice.
    #[must_use]
    pub fn replying_facility(&self, referral: &Referral) -> Option<FacilityId> {
        match referral.stage {
            Stage::Closed(CloseReason::Advised) => Some(referral.notes().last()?.facility),
            Stage::ReturnOwed
            | Stage::Returned
            | Stage::Closed(CloseReason::Returned | CloseReason::Unreturned) => {
                Some(self.service(referral.acceptance()?.service)?.facility)
            }
            _ => None,
        }
    }

    /// Returns the referrals whose return a facility owes, and those with a reply to it.
    #[must_use]
    pub fn follow_up_referrals(&self, facility: FacilityId) -> BTreeSet<ReferralId> {
        let index = &self.state().referrals.notes;
        let first = ReferralId(0);
        let last = ReferralId(u64::MAX);
        let replies = index.replies.range((facility, first)..=(facility, last));
        let mut ids: BTreeSet<_> = replies.map(|(_, id)| *id).collect();
        for (_, service) in self.facility(facility).into_iter().flat_map(|it| it.services.iter()) {
            ids.extend(index.owed.range((*service, first)..=(*service, last)).map(|(_, id)| *id));
        }
        ids
    }

    /// Iterates over all stored notes, with their patients.
    pub fn all_referral_notes(&self) -> impl Iterator<Item = (Option<PersonId>, &ReferralNote)> {
        self.state().referrals.notes.by_person.iter().flat_map(move |(person, id)| {
            let notes = self.referral(*id).into_iter().flat_map(Referral::notes);
            notes.map(move |note| (*person, note))
        })
    }
}

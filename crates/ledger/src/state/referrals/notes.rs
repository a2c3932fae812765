//! Who may write a referral's notes, and their destruction.

use super::{Referrals, set_index_membership};
use crate::limit_kind::Limit;
use crate::limits::NOTES_PER_KIND_MAX;
use crate::model::{
    FacilityId, NeedKind, NoteKind, PersonId, Referral, ReferralId, ReferralNote, ReferralNotes,
    ServiceId, Stage,
};
use crate::rejection::Rejection;
use crate::state::State;
use alloc::sync::Arc;
use alloc::vec::Vec;
use imbl::OrdSet;

/// The indexes of written and owed notes. Derived from the referrals.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct NoteIndex {
    /// Open and closed referrals with notes, by patient.
    pub by_person: OrdSet<(Option<PersonId>, ReferralId)>,
    /// Referrals with advice or a counter-referral, by sender.
    pub replies: OrdSet<(FacilityId, ReferralId)>,
    /// Referrals whose return is owed, by the service that owes it.
    pub owed: OrdSet<(ServiceId, ReferralId)>,
    /// The size of all notes.
    pub bytes: u64,
}

impl NoteIndex {
    /// Adds a referral or, if `indexed` is false, removes it.
    pub(super) fn update(&mut self, id: ReferralId, referral: &Referral, indexed: bool) {
        if referral.stage == Stage::ReturnOwed
            && let Some(offer) = referral.acceptance()
        {
            set_index_membership(&mut self.owed, (offer.service, id), indexed);
        }
        let notes = referral.notes();
        if notes.is_empty() {
            return;
        }
        set_index_membership(&mut self.by_person, (referral.person, id), indexed);
        if referral.has_reply()
            && let Some(sender) = referral.managing_facility()
        {
            set_index_membership(&mut self.replies, (sender, id), indexed);
        }
        let bytes: u64 = notes.iter().map(|note| note.content.bytes().len() as u64).sum();
        self.bytes = if indexed { self.bytes + bytes } else { self.bytes - bytes };
    }
}

impl Referrals {
    /// Replaces a referral's notes, and leaves its timer as it is.
    pub fn set_notes(&mut self, id: ReferralId, entries: Vec<ReferralNote>) {
        let index = &mut self.notes;
        self.records.update(id.0, |referral| {
            index.update(id, referral, false);
            referral.notes = Some(Arc::new(ReferralNotes { entries }));
            index.update(id, referral, true);
        });
    }

    /// Destroys the notes that are stored under one ID of a person.
    pub fn erase_notes(&mut self, person: PersonId) {
        let keys = (Some(person), ReferralId(0))..=(Some(person), ReferralId(u64::MAX));
        let ids: Vec<_> = self.notes.by_person.range(keys).map(|(_, id)| *id).collect();
        for id in ids {
            self.set_notes(id, Vec::new());
        }
    }

    /// Destroys the notes of one referral, if any has notes.
    pub fn destroy_next_notes(&mut self) {
        if let Some((_, id)) = self.notes.by_person.get_min().copied() {
            self.set_notes(id, Vec::new());
        }
    }
}

impl State {
    /// Whether a facility has an open offer for a referral, or accepted it.
    fn is_asked_or_accepted(&self, referral: &Referral, facility: FacilityId) -> bool {
        let facility = self.surviving_facility(facility);
        let offers = referral.open_offers().chain(referral.acceptance());
        let mut services = offers.filter_map(|offer| self.services.get(u64::from(offer.service.0)));
        services.any(|service| self.surviving_facility(service.facility) == facility)
    }

    /// Whether a facility that may still get the patient has asked since the sender's last answer.
    pub fn has_open_question(&self, referral: &Referral) -> bool {
        let newest_first = referral.notes().iter().rev();
        let mut unanswered = newest_first.take_while(|note| note.kind != NoteKind::Answer);
        referral.stage < Stage::ReturnOwed
            && unanswered.any(|note| {
                note.kind == NoteKind::Question
                    && self.is_asked_or_accepted(referral, note.facility)
            })
    }

    /// Checks that a facility may add a note of this kind now, and returns the referral.
    pub fn check_note(
        &self,
        id: ReferralId,
        kind: NoteKind,
        facility: FacilityId,
    ) -> Result<&Referral, Rejection> {
        self.details_retention()?;
        let referral = self.referrals.find_open(id)?;
        if let Some(person) = referral.person {
            self.people.person(person)?;
        }
        if self.facilities.get(u64::from(facility.0)).is_none() {
            return Err(Rejection::UnknownFacility);
        }
        // A citizen's own request has no sending doctor to write to.
        let sender = referral.managing_facility().ok_or(Rejection::NotYours)?;
        let is_writer = match kind {
            NoteKind::Transfer | NoteKind::Answer => {
                self.surviving_facility(sender) == self.surviving_facility(facility)
            }
            NoteKind::Question | NoteKind::Advice | NoteKind::CounterReferral => {
                self.is_asked_or_accepted(referral, facility)
            }
        };
        if !is_writer {
            return Err(Rejection::NotYours);
        }
        let stage = referral.stage;
        let is_timely = match kind {
            NoteKind::Transfer => true,
            NoteKind::Question => stage < Stage::ReturnOwed,
            NoteKind::Answer => self.has_open_question(referral),
            NoteKind::Advice => {
                stage <= Stage::Accepted && matches!(referral.need.kind, NeedKind::Slot { .. })
            }
            NoteKind::CounterReferral => stage >= Stage::ReturnOwed,
        };
        if !is_timely {
            return Err(Rejection::WrongStage { stage });
        }
        if referral.notes().iter().filter(|note| note.kind == kind).count() >= NOTES_PER_KIND_MAX {
            return Err(Rejection::OutOfBounds { bound: Limit::Notes });
        }
        Ok(referral)
    }
}

//! A referral's clinical notes.

use super::STAFF_ROLES;
use crate::model::Model;
use ledger::limits::NOTES_PER_KIND_MAX;
use ledger::model::{
    CloseReason, FacilityId, NeedKind, NoteKind, OfferAnswer, Referral, ReferralId, ReferralNote,
    Stage,
};
use ledger::operations::AddReferralNote;
use ledger::{Done, Limit, Rejection};
use std::sync::Arc;

impl Model {
    fn may_receive(&self, referral: &Referral, facility: FacilityId) -> bool {
        referral.offers.iter().any(|offer| {
            let asked = self.services[&offer.service].facility;
            (offer.answer.is_open() || offer.answer == OfferAnswer::Accepted)
                && self.surviving_facility(asked) == self.surviving_facility(facility)
        })
    }

    fn awaits_answer(&self, referral: &Referral) -> bool {
        referral.notes().iter().fold(false, |awaits, note| match note.kind {
            NoteKind::Question => awaits || self.may_receive(referral, note.facility),
            NoteKind::Answer => false,
            _ => awaits,
        })
    }

    pub(crate) fn add_referral_note(
        &mut self,
        operation: &AddReferralNote,
    ) -> Result<Done, Rejection> {
        let AddReferralNote { referral: id, kind, facility, content } = operation.clone();
        let author = self.require_role(&STAFF_ROLES)?;
        self.retention_days()?;
        let mut referral = self.require_open_referral(id)?;
        referral.person.map(|person| self.resolve_person(person)).transpose()?;
        self.facilities.get(&facility).ok_or(Rejection::UnknownFacility)?;
        let sender = referral.managing_facility().ok_or(Rejection::NotYours)?;
        let sends = self.surviving_facility(sender) == self.surviving_facility(facility);
        let receives = self.may_receive(&referral, facility);
        let stage = referral.stage;
        let has_left = matches!(stage, Stage::ReturnOwed | Stage::Returned);
        let is_visit = matches!(referral.need.kind, NeedKind::Slot { .. });
        let (is_writer, is_timely) = match kind {
            NoteKind::Transfer => (sends, true),
            NoteKind::Answer => (sends, !has_left && self.awaits_answer(&referral)),
            NoteKind::Question => (receives, !has_left),
            NoteKind::Advice => (receives, is_visit && stage < Stage::TransportArranged),
            NoteKind::CounterReferral => (receives, has_left),
        };
        if !is_writer {
            return Err(Rejection::NotYours);
        }
        if !is_timely {
            return Err(Rejection::WrongStage { stage });
        }
        let notes = &mut Arc::make_mut(referral.notes.get_or_insert_default()).entries;
        notes.push(ReferralNote { kind, facility, author, written: self.moment, content });
        if notes.iter().filter(|note| note.kind == kind).count() > NOTES_PER_KIND_MAX {
            return Err(Rejection::OutOfBounds { bound: Limit::Notes });
        }
        self.referrals.insert(id, referral);
        if kind == NoteKind::Advice {
            self.close_referral(id, CloseReason::Advised);
        }
        Ok(self.referral_result(id))
    }

    /// Returns the referral whose notes are destroyed first when the policy forbids details.
    pub(crate) fn first_with_notes(&self) -> Option<ReferralId> {
        let documented = self.referrals.iter().filter(|(_, it)| !it.notes().is_empty());
        documented.map(|(id, it)| (it.person, *id)).min().map(|(_, id)| id)
    }

    pub(crate) fn destroy_notes(&mut self, is_selected: impl Fn(ReferralId, &Referral) -> bool) {
        for (id, referral) in &mut self.referrals {
            if referral.notes.is_some() && is_selected(*id, referral) {
                referral.notes = Some(Arc::default());
            }
        }
    }
}

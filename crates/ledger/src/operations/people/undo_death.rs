//! Restores the bookings, referrals, waiting-list entries and lines that a mistaken death ended.

use crate::limits::{REASON_BYTES_MAX, WAITING_ENTRIES_MAX};
use crate::model::{
    Booker, CloseReason, CommitmentId, DeathEffects, EndedBooking, EndedLine, EndedReferral,
    EndedWait, Ending, Feature, LineStatus, PersonId, Place, Stage, Status, Text, UndoneDeath,
    WaitingEntry,
};
use crate::operations::{Correct, Hold, HoldItem, HoldOrBook};
use crate::state::ApplyContext;
use crate::{CareChange, CareEvent, Done, EventKind, Rejection};
use alloc::collections::BTreeMap;
use alloc::sync::Arc;
use alloc::vec::Vec;

impl ApplyContext<'_> {
    /// Undoes the death of a person, and of the patients who were identified as them.
    pub(crate) fn undo_death(&mut self, person: PersonId, reason: &Text<REASON_BYTES_MAX>) -> Done {
        let effects = self.state.take_death_effects(person);
        let patients = self.state.dead_patients_of(person);
        self.state.clear_death(person);
        for person in [person].into_iter().chain(patients) {
            self.emit(None, EventKind::PersonDied { person, mistake: Some(reason.clone()) });
        }

        if self.state.level.supports(Feature::DependentRecords) {
            self.undo_death_effects(person, &effects, reason)
        } else {
            Done::Person(person)
        }
    }

    /// Undoes only the person's death. The dead patients who were identified as them get their own
    /// records back, and their referrals are reported as not restored.
    pub(crate) fn undo_death_of_person(
        &mut self,
        person: PersonId,
        reason: &Text<REASON_BYTES_MAX>,
    ) -> Done {
        let mut closed = Vec::new();
        for patient in self.state.dead_patients_of(person) {
            self.separate_patient(patient);
            closed.extend(self.state.referrals_ended_by_death(patient).map(|ended| ended.id));
        }

        let mut done = self.undo_death(person, reason);
        if let Done::DeathUndone(undone) = &mut done {
            Arc::make_mut(undone).lost_referrals.extend(closed);
        }
        done
    }

    /// Restores what it can, regardless of its author, and reports the rest. Capacity and the legal
    /// basis are checked again.
    fn undo_death_effects(
        &mut self,
        person: PersonId,
        notes: &[Arc<DeathEffects>],
        reason: &Text<REASON_BYTES_MAX>,
    ) -> Done {
        let mut restored = BTreeMap::new();
        let mut lost_bookings = Vec::new();
        let mut lost_referrals = Vec::new();
        for effects in notes {
            let (wristbands, referrals): (Vec<&EndedReferral>, Vec<_>) =
                effects.referrals.iter().partition(|ended| self.is_merged_wristband(person, ended));
            lost_referrals.extend(wristbands.iter().map(|ended| ended.id));
            for group in effects.bookings.chunk_by(|one, next| one.group == next.group) {
                let old_ids = group.iter().map(|booking| booking.id);
                if wristbands.iter().any(|ended| ended.commitment == Some(group[0].id)) {
                    lost_bookings.extend(old_ids);
                    continue;
                }
                let result = self
                    .atomically(|context| context.restore_group(person, group, reason))
                    .or_else(|_| {
                        self.atomically(|context| {
                            context.withdraw_offers_of_places(group)?;
                            context.restore_group(person, group, reason)
                        })
                    });
                match result {
                    Ok(ids) => restored.extend(old_ids.zip(ids)),
                    Err(_) => lost_bookings.extend(old_ids),
                }
            }
            for referral in referrals {
                let commitment = referral.commitment.map(|id| *restored.get(&id).unwrap_or(&id));
                if !self.reopen_after_death(&EndedReferral { commitment, ..*referral }) {
                    lost_referrals.push(referral.id);
                }
            }
            effects.waiting.iter().for_each(|wait| self.restore_waiting_entry(wait));
            effects.lines.iter().for_each(|line| self.restore_line(person, *line));
        }
        let restored_bookings = restored.into_values().collect();
        let undone = UndoneDeath { person, restored_bookings, lost_bookings, lost_referrals };
        Done::DeathUndone(Arc::new(undone))
    }

    /// Whether this is an incident's referral whose patient was merged into `person` after the
    /// death, irreversibly. It stays closed, because the mistake may be the identification.
    fn is_merged_wristband(&self, person: PersonId, ended: &EndedReferral) -> bool {
        let referral = self.state.referrals.records.get(ended.id.0);
        referral.is_some_and(|it| it.incident().is_some() && it.person != Some(person))
            && self.state.identified_casualty(ended.id).is_none()
    }

    /// Takes back the waiting-list offers of these slots that have not been accepted yet.
    fn withdraw_offers_of_places(&mut self, group: &[EndedBooking]) -> Result<(), Rejection> {
        for booking in group {
            let service = self.state.service_id_of(booking.place)?;
            self.withdraw_offers(service, |slot| Place::Slot(slot) == booking.place);
        }
        Ok(())
    }

    /// Undoes the cancellation of a group or, once it is evicted, books its slots again. Returns
    /// the bookings' IDs.
    fn restore_group(
        &mut self,
        person: PersonId,
        group: &[EndedBooking],
        reason: &Text<REASON_BYTES_MAX>,
    ) -> Result<Vec<CommitmentId>, Rejection> {
        if group.iter().any(|booking| self.state.find_commitment(booking.id).is_err()) {
            return self.rebook_group(person, group);
        }
        for booking in group {
            let ended = Some(Ending::Cancelled);
            Correct { commitment: booking.id, ended, reason: reason.clone() }.reinstate(self)?;
        }
        Ok(group.iter().map(|booking| booking.id).collect())
    }

    fn rebook_group(
        &mut self,
        person: PersonId,
        group: &[EndedBooking],
    ) -> Result<Vec<CommitmentId>, Rejection> {
        // Hours later, only staff can tell whether the patient still needs a bed.
        if group.iter().any(|booking| matches!(booking.place, Place::Bed(_))) {
            return Err(Rejection::Forgotten);
        }
        let hold = Hold {
            items: group.iter().map(|booking| HoldItem::new([booking.place])).collect(),
            ..Hold::with_defaults(Vec::new(), HoldOrBook::Book, Some(person))
        };
        let author = core::mem::replace(&mut self.author, group[0].author);
        let caller = core::mem::take(&mut self.caller);
        let granted = hold.grant_with_booker(Booker::default(), self, None);
        self.author = author;
        self.caller = caller;
        let ids: Vec<_> = (granted?.first.0..).map(CommitmentId).take(group.len()).collect();
        for (old, new) in group.iter().zip(&ids) {
            self.move_studies(old.id, *new);
        }
        Ok(ids)
    }

    /// Reopens a referral with its booking. Without one, it searches again and is escalated, so
    /// that staff review it. Returns whether it is open again.
    fn reopen_after_death(&mut self, ended: &EndedReferral) -> bool {
        let EndedReferral { id, stage, commitment } = *ended;
        let referral = self.state.referrals.records.get(id.0);
        if referral.is_none_or(|referral| referral.stage != Stage::Closed(CloseReason::Died)) {
            return false;
        }
        let status = commitment.and_then(|id| Some(self.state.live_commitment(id)?.status));
        match (commitment, status) {
            (Some(booking), Some(Status::Booked | Status::Arrived))
                if status == stage.commitment_status() =>
            {
                self.rewind_referral(id, booking, stage);
                self.review_alert(id);
            }
            _ if stage < Stage::Arrived => {
                self.search_again(id);
                self.escalate(id);
            }
            _ if stage >= Stage::ReturnOwed => self.require_return_referral(id),
            _ => return false,
        }
        true
    }

    /// Puts an entry back at its place in the queue, without the slots that it was offered.
    pub(crate) fn restore_waiting_entry(&mut self, wait: &EndedWait) {
        let Ok(list) = self.state.require_open_service(wait.service) else { return };
        if list.waiting_entries().len() < WAITING_ENTRIES_MAX
            && self.state.waiting_entry(list, wait.entry.person).is_none()
        {
            let entry = WaitingEntry { offered: Vec::new(), hold: None, ..wait.entry.clone() };
            self.store_waiting_entry(wait.service, entry);
        }
    }

    /// Reopens a line unless it has expired or repeats another, and reserves its packs again if its
    /// pharmacy still has them.
    fn restore_line(&mut self, person: PersonId, ended: EndedLine) {
        let Some(line) = self.state.care.lines.get(ended.id).cloned() else { return };
        let own = self.state.rows_of(&self.state.care.lines, person);
        let is_superseded =
            self.state.find_line(&own, line.medicine, &line.folio).is_some_and(|(_, other)| {
                other.status != LineStatus::Cancelled || other.supplied() > line.supplied()
            });
        if is_superseded || line.expires <= self.moment {
            return;
        }
        self.update_line(ended.id, |line| line.status = LineStatus::Open);
        let event = CareEvent::new(CareChange::LineEntered, ended.id, Some(line.person));
        self.emit_care(Some(line.issuer), CareEvent { count: line.packs, ..event });
        if let Some(pharmacy) = ended.pharmacy {
            self.reserve_if_possible(ended.id, pharmacy);
        }
    }
}

//! What a death ends, and how undoing it restores that.

use crate::model::Model;
use ledger::Done;
use ledger::limits::{DEATH_EFFECTS_MAX, WAITING_ENTRIES_MAX};
use ledger::model::{
    Booker, CloseReason, CommitmentId, DeathEffects, EndedBooking, EndedLine, EndedReferral,
    EndedWait, Ending, LineStatus, PersonId, Place, Stage, Status, Text, UndoneDeath,
};
use ledger::operations::{Correct, Hold, HoldItem, HoldOrBook};
use std::collections::BTreeMap;
use std::sync::Arc;

impl Model {
    pub(crate) fn note_death_effects(&mut self, person: PersonId) {
        let Ok(person) = self.resolve_person(person) else { return };
        let record = &self.people[&person];
        if self.level.0 < 10 || record.dead || record.death_effects.is_some() {
            return;
        }
        let mut effects = DeathEffects::default();
        for (&id, it) in self.commitments.iter().filter(|(_, it)| it.status == Status::Booked) {
            let ends = matches!(it.place, Place::Bed(_))
                || self.start_time(it.place) > self.moment
                || it.extras.referral.is_some();
            if ends && it.person.is_some_and(|own| self.is_same_person(own, person)) {
                let group = it.group(id)[0];
                effects.bookings.push(EndedBooking {
                    id,
                    group,
                    place: it.place,
                    author: it.author,
                });
            }
        }
        effects.bookings.truncate(DEATH_EFFECTS_MAX);
        for id in self.referrals_of(person) {
            let it = &self.referrals[&id];
            effects.referrals.push(EndedReferral {
                id,
                stage: it.stage,
                commitment: it.commitment,
            });
        }
        for (service, entry) in self.waiting_entries_of(person) {
            effects.waiting.push(EndedWait { service, entry });
        }
        for (id, line) in self.lines_of(person) {
            if line.status == LineStatus::Open {
                effects
                    .lines
                    .push(EndedLine { id, pharmacy: line.reservation.map(|it| it.pharmacy) });
            }
        }
        self.change_person(person, |record| record.death_effects = Some(effects));
    }

    pub(crate) fn undo_death(&mut self, person: PersonId) -> Done {
        let mut ids = self.merged_from(person);
        ids.push(person);
        ids.sort();
        for id in &ids {
            self.change_person(*id, |record| record.dead = false);
            self.change_identification(*id, |it| it.person_had_died = false);
        }
        let mut restored = BTreeMap::new();
        let mut lost_bookings = Vec::new();
        let mut lost_referrals = Vec::new();
        for id in ids {
            let mut effects = self
                .people
                .get_mut(&id)
                .and_then(|record| record.death_effects.take())
                .unwrap_or_default();
            let mut wristband_beds = Vec::new();
            effects.referrals.retain(|ended| {
                let referral = self.referrals.get(&ended.id);
                let stays_closed = referral
                    .is_some_and(|it| it.incident().is_some() && it.person != Some(person))
                    && self.identified_casualty(ended.id).is_none();
                if stays_closed {
                    lost_referrals.push(ended.id);
                    wristband_beds.extend(ended.commitment);
                }
                !stays_closed
            });
            for group in effects.bookings.chunk_by(|one, next| one.group == next.group) {
                let old = group.iter().map(|booking| booking.id);
                if wristband_beds.contains(&group[0].id) {
                    lost_bookings.extend(old);
                    continue;
                }
                let attempt = |withdraws| self.restore_group(person, group, withdraws);
                match [false, true].into_iter().find_map(attempt) {
                    Some(new) => restored.extend(old.zip(new)),
                    None => lost_bookings.extend(old),
                }
            }
            for mut referral in effects.referrals {
                referral.commitment =
                    referral.commitment.map(|id| *restored.get(&id).unwrap_or(&id));
                if !self.reopen_after_death(referral) {
                    lost_referrals.push(referral.id);
                }
            }
            effects.waiting.into_iter().for_each(|wait| self.restore_waiting_entry(wait));
            effects.lines.into_iter().for_each(|line| self.restore_line(line));
        }
        let restored_bookings = restored.into_values().collect();
        let undone = UndoneDeath { person, restored_bookings, lost_bookings, lost_referrals };
        Done::DeathUndone(Arc::new(undone))
    }

    fn restore_group(
        &mut self,
        person: PersonId,
        group: &[EndedBooking],
        withdraws_offers: bool,
    ) -> Option<Vec<CommitmentId>> {
        let mut after = self.clone();
        if withdraws_offers {
            for it in group {
                after.withdraw_offers(self.service_of(it.place)?, |slot| {
                    it.place == Place::Slot(slot)
                });
            }
        }
        let mut ids: Vec<_> = group.iter().map(|it| it.id).collect();
        if ids.iter().all(|id| self.commitments.contains_key(id)) {
            for &commitment in &ids {
                let ended = Some(Ending::Cancelled);
                after.reinstate(&Correct { commitment, ended, reason: Text::default() }).ok()?;
            }
        } else if group.iter().all(|it| matches!(it.place, Place::Slot(_))) {
            let mut hold = Hold::with_defaults(Vec::new(), HoldOrBook::Book, Some(person));
            hold.items = group.iter().map(|it| HoldItem::new([it.place])).collect();
            after.author = group[0].author;
            after.caller = Default::default();
            let first = after.grant_as_booker(Booker::default(), &hold, None).ok()?.first;
            after.author = self.author;
            after.caller = self.caller;
            for (id, new) in ids.iter_mut().zip((first.0..).map(CommitmentId)) {
                after.move_studies(*id, new);
                *id = new;
            }
        } else {
            return None;
        }
        *self = after;
        Some(ids)
    }

    fn reopen_after_death(&mut self, ended: EndedReferral) -> bool {
        let EndedReferral { id, stage, commitment } = ended;
        if self.referrals.get(&id).map(|it| it.stage) != Some(Stage::Closed(CloseReason::Died)) {
            return false;
        }
        let fits = |id: &CommitmentId| {
            self.commitments.get(id).is_some_and(|it| Some(it.status) == stage.commitment_status())
        };
        let now = self.moment;
        match (commitment.filter(fits), stage) {
            (Some(booking), _) => {
                self.restore_referral(id, booking, stage);
                self.update_escalation(id);
            }
            (None, Stage::Arrived | Stage::Admitted) => return false,
            (None, Stage::ReturnOwed | Stage::Returned) => self.change_referral(id, |referral| {
                referral.stage = Stage::ReturnOwed;
                referral.since = now;
            }),
            (None, _) => {
                self.resume_search(id);
                self.escalate(id);
            }
        }
        true
    }

    fn restore_waiting_entry(&mut self, EndedWait { service, mut entry }: EndedWait) {
        let is_wanted =
            self.services[&service].open && self.waiting_position(service, entry.person).is_none();
        let list = self.waiting_list_mut(service);
        if is_wanted && list.len() < WAITING_ENTRIES_MAX {
            entry.offered.clear();
            entry.hold = None;
            list.push(entry);
            list.sort_by_key(|entry| entry.since);
        }
    }
}

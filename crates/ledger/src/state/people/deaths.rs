//! Notes what a death ends, so that a mistaken one can be undone.

use crate::limits::DEATH_EFFECTS_MAX;
use crate::model::{
    CloseReason, DeathEffects, EndedBooking, EndedLine, EndedReferral, EndedWait, Feature,
    LineStatus, PersonId, ReferralId, Stage, Status,
};
use crate::state::{ApplyContext, State};
use alloc::sync::Arc;
use alloc::vec::Vec;

impl State {
    /// Returns the note of what a death ended that is stored under one ID of a person.
    pub fn death_effects(&self, id: PersonId) -> Option<&DeathEffects> {
        self.people.record(id)?.extras.as_ref()?.death_effects.as_deref()
    }

    /// Iterates over the referrals that a person's death closed.
    pub fn referrals_ended_by_death(
        &self,
        person: PersonId,
    ) -> impl Iterator<Item = &EndedReferral> {
        self.ids_of(person).filter_map(|id| self.death_effects(id)).flat_map(|it| &it.referrals)
    }

    /// Returns the stage at which a referral was closed by a death that is still recorded.
    pub fn stage_at_death(&self, id: ReferralId) -> Option<Stage> {
        let referral = self.referrals.records.get(id.0)?;
        if referral.stage != Stage::Closed(CloseReason::Died) {
            return None;
        }
        self.referrals_ended_by_death(referral.person?).find(|it| it.id == id).map(|it| it.stage)
    }

    /// Removes and returns the notes of what a person's death ended. Each merged duplicate has its
    /// own, and they are returned in ID order.
    pub fn take_death_effects(&mut self, person: PersonId) -> Vec<Arc<DeathEffects>> {
        let mut ids: Vec<_> = self.ids_of(person).collect();
        ids.sort_unstable();
        let take = |id| self.people.update(id, |record| record.take_death_effects()).flatten();
        ids.into_iter().filter_map(take).collect()
    }
}

impl ApplyContext<'_> {
    /// Notes the records that a living person's death is about to end. A second call changes
    /// nothing.
    pub fn note_death_effects(&mut self, person: PersonId) {
        let state = &*self.state;
        let Ok((person, record)) = state.people.person(person) else { return };
        if record.has_died() || !state.level.supports(Feature::DependentRecords) {
            return;
        }
        let referrals = state.referrals.open_referrals_of(person).map(|(id, referral)| {
            EndedReferral { id, stage: referral.stage, commitment: referral.commitment }
        });
        let waiting = state.waiting_entries_of(person).into_iter().take(DEATH_EFFECTS_MAX);
        let lines = state
            .rows_of(&state.care.lines, person)
            .into_iter()
            .filter(|(_, line)| line.status == LineStatus::Open)
            .map(|(id, line)| EndedLine {
                id,
                pharmacy: line.reservation.map(|reservation| reservation.pharmacy),
            });
        let effects = DeathEffects {
            bookings: self.bookings_ended_by_death(person),
            referrals: referrals.collect(),
            waiting: waiting.map(|(service, entry)| EndedWait { service, entry }).collect(),
            lines: lines.collect(),
        };
        if effects != DeathEffects::default() {
            self.state.people.update(person, |record| {
                record.extras_mut().death_effects.get_or_insert(Arc::new(effects));
            });
        }
    }

    /// Returns the bookings that have not started, and those that end with their referral.
    fn bookings_ended_by_death(&self, person: PersonId) -> Vec<EndedBooking> {
        let mut ended: Vec<_> = self
            .state
            .live_commitments_of_person(person)
            .filter_map(|id| {
                let booking = self.state.commitments.get(id.0)?;
                let is_ahead =
                    self.slot_start(booking.place).is_none_or(|start| start > self.moment);
                let group = booking.group_ids(id).next()?;
                (booking.status == Status::Booked && (is_ahead || booking.referral().is_some()))
                    .then_some(EndedBooking {
                        id,
                        group,
                        place: booking.place,
                        author: booking.author,
                    })
            })
            .collect();
        ended.sort_unstable_by_key(|booking| booking.id);
        ended.truncate(DEATH_EFFECTS_MAX);
        ended
    }
}

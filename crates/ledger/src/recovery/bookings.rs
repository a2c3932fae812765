//! Brings a restored state's bookings up to date with what patients and hospitals rely on.
//!
//! It compares states instead of replaying events, so that it also works for a second restore,
//! whose newest state does not descend from the restored one. Events only supply what the newest
//! state has evicted or never had.

use super::later::{Fate, Later};
use crate::Event;
use crate::ledger::Ledger;
use crate::limits::RECOVERY_ITEM_SECONDS;
use crate::model::{
    CallerContext, CloseReason, Commitment, CommitmentId, Ending, Place, RecoveryItem,
    RecoveryReason, RecoverySubject, Referral, ReferralId, ServiceId, Stage, Status,
};
use crate::state::{ApplyContext, State};
use alloc::collections::BTreeSet;
use alloc::vec::Vec;

/// What a restore did about later bookings.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Reconciliation {
    /// The number of lost bookings that it entered again.
    pub entered: u64,
    /// The number of bookings that it ended again.
    pub ended: u64,
}

/// Receives the ledger after each new revision, with that revision's events.
type OnRevision<'a> = &'a mut dyn FnMut(&mut Ledger, Vec<Event>);

pub(super) struct Reconciler<'a> {
    ledger: &'a mut Ledger,
    later: &'a Later<'a>,
    /// Whether to list the later bookings, moves and cancellations instead of repeating them.
    undo: bool,
    on_revision: OnRevision<'a>,
    pub counts: Reconciliation,
}

impl<'a> Reconciler<'a> {
    pub fn new(
        ledger: &'a mut Ledger,
        later: &'a Later<'a>,
        undo: bool,
        on_revision: OnRevision<'a>,
    ) -> Self {
        Self { ledger, later, undo, on_revision, counts: Reconciliation::default() }
    }

    /// Repeats the later bookings and endings, and lists the wards, bookings and referrals that
    /// need attention.
    pub fn reconcile(&mut self, has_newer_state: bool) {
        self.list_wards();
        self.reconcile_referrals();

        let mut candidates = self.later.booking_ids();
        if has_newer_state {
            candidates.extend(self.update_restored_bookings());
        }
        self.enter_lost_bookings(&candidates);
    }

    /// Makes a change that takes its own revision. Returns whether it had events.
    pub fn record(&mut self, change: impl FnOnce(&mut Ledger) -> Vec<Event>) -> bool {
        let events = change(self.ledger);
        let has_changed = !events.is_empty();
        if has_changed {
            (self.on_revision)(self.ledger, events);
        }
        has_changed
    }

    fn state(&self) -> &State {
        self.ledger.state()
    }

    fn list(&mut self, item: RecoveryItem, reason: RecoveryReason) {
        let item = RecoveryItem { reason: Some(reason), ..item };
        self.ledger.state_mut().worklist.put(item);
    }

    /// Makes a change, which takes the next revision if it has events.
    fn step<T>(&mut self, change: impl FnOnce(&mut ApplyContext<'_>) -> T) -> T {
        let state = self.ledger.state_mut();
        let revision = state.revision.next();
        let mut events = Vec::new();
        let result = change(&mut ApplyContext {
            policy: state.legal_bases.policy_version(),
            moment: state.moment,
            state,
            events: &mut events,
            revision,
            author: None,
            caller: CallerContext::NONE,
        });

        if !events.is_empty() {
            self.ledger.state_mut().revision = revision;
            (self.on_revision)(self.ledger, events);
        }
        result
    }

    /// Lists the wards that have ever reported.
    fn list_wards(&mut self) {
        let until = self.state().moment.plus_seconds(RECOVERY_ITEM_SECONDS);
        for number in 0..self.state().services.len() {
            let has_reported = |state: &State| {
                let ward = state.services.get(number).and_then(|service| service.ward.as_ref());
                ward.is_some_and(|ward| ward.report.is_some())
            };
            let service = ServiceId(u32::try_from(number).unwrap_or(u32::MAX));
            let is_open = self.state().require_open_service(service).is_ok();

            if is_open && (has_reported(self.state()) || has_reported(self.later.state)) {
                let item = RecoveryItem::closed(RecoverySubject::AboutWard { service }, until);
                self.list(self.state().item_at(service, item), RecoveryReason::ReportDue);
            }
        }
    }

    /// Closes the referrals that were placed or closed later, so that no patient gets a second
    /// place. Lists the open referrals that the restored state lacks.
    fn reconcile_referrals(&mut self) {
        let records = self.state().referrals.records.iter_from(0);
        let open = records.filter(|(_, referral)| referral.stage.is_open());
        let outdated = open.filter_map(|(number, referral)| {
            Some((ReferralId(number), self.closing_reason(ReferralId(number), referral)?))
        });
        for (id, reason) in outdated.collect::<Vec<_>>() {
            self.step(|context| context.close_keeping_booking(id, reason));
        }

        for mut item in self.later.referral_items() {
            let RecoverySubject::AboutReferral { referral } = item.subject else { continue };
            if self.state().referrals.find_open(referral).is_err() {
                item.person = self.later.recover_person(self.ledger.state_mut(), item.person);
                self.list(item, RecoveryReason::ReferralLost);
            }
        }
    }

    /// Returns why a restored referral must be closed, if it must.
    fn closing_reason(&self, id: ReferralId, restored: &Referral) -> Option<CloseReason> {
        let booked_place = |state: &State, referral: &Referral| {
            let id = referral.commitment?;
            let booking = state.commitments.get(id.0)?;
            (booking.status != Status::Held).then_some((id, booking.place))
        };
        if self.undo {
            return None;
        }

        let Ok(newest) = self.later.state.referrals.find_open(id) else {
            return self.later.closing_reason(id);
        };
        let place = booked_place(self.later.state, newest);
        let own_place = booked_place(self.state(), restored);
        // A state that was replayed from the journal has the booking, but not the referral's stage.
        let is_behind_journal = newest.round == restored.round && self.later.was_placed(id);
        let is_placed = newest.stage > Stage::Offered || is_behind_journal;
        let is_past_search = is_placed && restored.stage <= Stage::Offered;
        (is_past_search || (place.is_some() && place != own_place))
            .then_some(CloseReason::TakenElsewhere)
    }

    /// Updates the live commitments of the restored state. Returns the ended ones whose newer
    /// versions must be entered.
    fn update_restored_bookings(&mut self) -> Vec<CommitmentId> {
        let commitments = self.state().commitments.iter_from(0);
        let changed = commitments.filter(|(number, booking)| {
            booking.status.is_live() && self.later.state.commitments.get(*number) != Some(booking)
        });
        let ids: Vec<_> = changed.map(|(number, _)| CommitmentId(number)).collect();

        let first_new = self.state().restorations.last().map_or(u64::MAX, |last| last.first);
        // A repeated death can end a booking that is in force in the newest state.
        let ended = self.state().ended.iter_from(0).map(|(_, id)| *id);
        let is_booked = |id: &CommitmentId| {
            self.later.state.commitments.get(id.0).is_some_and(|newest| newest.status.is_live())
        };
        let mut replaced: Vec<_> = ended.filter(is_booked).collect();

        for id in ids {
            let live = self.state().commitments.get(id.0).filter(|it| it.status.is_live());
            let Some(restored) = live.cloned() else { continue };
            let newest = self.later.state.commitments.get(id.0);

            match self.later.fate(id) {
                Fate::Booked(_) if restored.status == Status::Held => {
                    self.step(|context| context.end_commitment(id, Ending::Released));
                    replaced.push(id);
                }
                Fate::Booked(_) if newest.is_some_and(|it| it.place != restored.place) => {
                    if self.undo {
                        self.list_revived(id, &restored);
                    } else {
                        self.step(|context| context.end_commitment(id, Ending::Released));
                        replaced.push(id);
                    }
                }
                Fate::Booked(_) => {
                    let has_arrived = newest.is_some_and(|it| it.status == Status::Arrived);
                    if has_arrived && restored.status == Status::Booked {
                        self.step(|context| context.repeat_arrival(id));
                    }
                }
                Fate::Ended(ending) => self.repeat_ending(id, &restored, ending),
                Fate::Listed(_) if restored.status != Status::Held => {
                    self.list_revived(id, &restored);
                }
                // An undone death booked it again, and its first replacement is entered instead.
                Fate::Unknown if id.0 >= first_new => {
                    self.step(|context| context.end_commitment(id, Ending::Released));
                }
                Fate::Unknown
                    if restored.status != Status::Held && !self.later.has_wrong_clock() =>
                {
                    self.list_revived(id, &restored);
                }
                Fate::Listed(_) | Fate::Unknown => {}
            }
            if let Some(newest) = newest {
                copy_notices(self.ledger.state_mut(), id, newest);
            }
        }
        replaced
    }

    fn repeat_ending(&mut self, id: CommitmentId, restored: &Commitment, ending: Ending) {
        if restored.status == Status::Held {
            return self.step(|context| context.end_commitment(id, Ending::Released));
        }
        if self.undo && matches!(ending, Ending::Cancelled | Ending::Transferred) {
            return self.list_revived(id, restored);
        }

        let newest = self.later.state.commitments.get(id.0);
        self.counts.ended += 1;
        self.step(|context| {
            // Without the arrival, a referral would search for another bed.
            let is_bed = matches!(restored.place, Place::Bed(_));
            let needs_arrival = is_bed || restored.referral().is_some();
            if ending == Ending::Fulfilled && restored.status == Status::Booked && needs_arrival {
                context.repeat_arrival(id);
            }
            context.end_commitment(id, ending);
            // A patient who cancelled, or was notified, does not go on the call list.
            if newest.is_none_or(|newest| newest.cancelled_visit().is_none()) {
                context.state.set_cancelled_visit(id, None);
            }
        });
    }

    /// Closes the booked slots that were closed later, because cupo asked their patients not to
    /// come. With `undo`, lists their bookings instead.
    pub fn repeat_closures(&mut self, undo: bool) {
        let newest = self.later.state;
        let closed = self.state().commitments.iter_from(0).filter_map(|(number, booking)| {
            let Place::Slot(slot) = booking.place else { return None };
            let Place::Slot(later) = newest.commitments.get(number)?.place else { return None };
            let agenda = self.state().agenda_of(slot).ok()?;
            let later_agenda = newest.agenda_of(later).ok()?;
            let is_reopened = booking.status == Status::Booked
                && later_agenda.is_blocked(later.index)
                && !agenda.is_blocked(slot.index)
                && newest.is_stranded(CommitmentId(number));

            is_reopened.then(|| {
                // What a change of the schedule closed, another one must be able to open.
                let is_removed = later_agenda.is_dropped(later.index)
                    && self.state().timetable_of(agenda.service).is_some()
                    && !newest.has_blocked_time(slot.agenda, agenda, slot.index);
                (CommitmentId(number), booking.clone(), slot, is_removed)
            })
        });

        let mut done = BTreeSet::new();
        for (id, booking, slot, is_removed) in closed.collect::<Vec<_>>() {
            if undo {
                self.list_revived(id, &booking);
            } else if done.insert(slot) {
                self.step(|context| {
                    if is_removed {
                        context.remove_from_schedule(slot.agenda, &[slot.index]);
                    } else {
                        context.set_slots_blocked(slot.agenda, &[slot.index], true);
                    }
                });
            }
        }
    }

    fn list_revived(&mut self, id: CommitmentId, booking: &Commitment) {
        let item = self.state().item_for(id, booking, self.state().moment);
        self.list(item, RecoveryReason::Revived);
    }

    fn enter_lost_bookings(&mut self, ids: &BTreeSet<CommitmentId>) {
        let is_booked_again = |id: &CommitmentId| {
            self.state().commitments.get(id.0).is_some_and(|it| !it.status.is_live())
                && matches!(self.later.fate(*id), Fate::Booked(_))
        };
        let outdated = ids.iter().copied().filter(is_booked_again).collect();
        self.step(|context| context.evict_now(&outdated));

        let mut group: Vec<RecoveryItem> = Vec::new();
        let mut group_start = None;
        for &id in ids {
            let Some(item) = self.lost_booking(id) else { continue };
            let first = item.booking.as_ref().and_then(|booking| booking.group_ids(id).next());
            if first.is_none() || first != group_start {
                self.enter(core::mem::take(&mut group));
            }
            group_start = first;
            group.push(item);
        }
        self.enter(group);
    }

    /// Returns the item of a booking that must be entered. Records what became of any other.
    fn lost_booking(&mut self, id: CommitmentId) -> Option<RecoveryItem> {
        let now = self.state().moment;
        if let Some(booking) = self.state().commitments.get(id.0) {
            // A journal can restore a booking, but not its patient's registration.
            let is_unknown = self.state().legal_bases.policy().is_some()
                && booking.person.is_some_and(|it| self.state().people.record(it).is_none());
            let earlier =
                self.later.state.worklist.booking(id).filter(|item| !item.awaits_entry()).cloned();

            if is_unknown && booking.status == Status::Booked {
                self.list(self.state().item_for(id, booking, now), RecoveryReason::PatientUnknown);
            } else if let Some(item) = earlier
                && self.state().worklist.booking(id).is_none_or(RecoveryItem::awaits_entry)
            {
                self.ledger.state_mut().worklist.put(item);
            }
            return None;
        }

        let mut item = match self.later.fate(id) {
            Fate::Booked(item) => *item,
            Fate::Listed(item) => item.clone(),
            Fate::Ended(_) => self.later.ended_item(id)?,
            Fate::Unknown => return None,
        };
        let state = self.ledger.state_mut();
        item.person = self.later.recover_person(state, item.person);
        let is_booked = item.reason.is_none() && item.booking.is_some();
        // What the operator undid in an earlier restore stays undone.
        let is_retried = item.awaits_entry() && item.reason != Some(RecoveryReason::Undone);
        if is_booked || is_retried {
            return Some(item);
        }

        if item.until > now {
            state.worklist.put(item);
        }
        None
    }

    fn enter(&mut self, group: Vec<RecoveryItem>) {
        if self.undo {
            return group.into_iter().for_each(|item| self.list(item, RecoveryReason::Undone));
        }
        for booking in group.iter().filter_map(|item| item.booking.as_deref()) {
            self.later.recover_consent(self.ledger.state_mut(), booking);
        }

        let count = group.len() as u64;
        if count > 0 && self.step(|context| context.enter_or_list(group)) {
            self.counts.entered += count;
        }
    }
}

/// Copies what the patient was last told, and answered. The message planner then repeats nothing,
/// and corrects whatever the restore made untrue.
fn copy_notices(state: &mut State, id: CommitmentId, newest: &Commitment) {
    let Some(told) = newest.extras.as_ref().map(|it| it.unpack()) else { return };
    let now = state.moment;
    state.commitments.update(id.0, |booking| {
        let is_same_outcome = booking.status.is_live() == newest.status.is_live();
        // A call counts only if it follows the ending, which has just been repeated.
        let called = match booking.status {
            _ if !is_same_outcome => None,
            Status::Ended(_) => told.called.filter(|at| *at >= newest.deadline).map(|_| now),
            _ => told.called,
        };

        let mut extras = booking.extras_mut();
        extras.delivery = told.delivery.filter(|it| it.updated <= now).or(extras.delivery);
        extras.called = called;
        if is_same_outcome {
            extras.attendance_confirmed_at = told.attendance_confirmed_at;
            extras.modality = told.modality;
            extras.arrived = told.arrived.or(extras.arrived);
            extras.insurer = told.insurer.or(extras.insurer);
        }
    });
}

impl ApplyContext<'_> {
    /// Evicts ended commitments before their time.
    fn evict_now(&mut self, ids: &BTreeSet<CommitmentId>) {
        if ids.is_empty() {
            return;
        }

        let queued = self.state.ended.iter_from(0).filter(|(_, id)| ids.contains(id));
        for position in queued.map(|(position, _)| position).collect::<Vec<_>>() {
            self.state.ended.remove(position);
        }
        ids.iter().for_each(|id| self.evict_commitment(*id));
    }
}

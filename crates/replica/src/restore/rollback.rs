//! Restores the state of an earlier time.
//!
//! Only the state goes back. The journal keeps everything that is known to have happened, so the
//! audit trail stays complete, and it shows which later withdrawals (such as revoked consents) and
//! bookings must be repeated.

use super::logs::catch_panic;
use super::{Recovery, RecoveryError, RestoredPolicies, decode_error, journals};
use crate::codec;
use crate::journal::{Page, split_and_chain_events};
use ledger::model::{Moment, RecoverySubject};
use ledger::{CareChange, Event, EventKind, LaterChanges, Ledger, RepeatedChanges, UndoneChanges};
use store::journal::next_chain_head;

/// The data from after the restore point that a point-in-time restore still needs.
pub(super) struct Rollback {
    /// The newest state that could be recovered.
    pub latest: Ledger,
    /// The events after the restore point that are kept or listed, in order.
    changes: Vec<Event>,
    /// A copy of the restored state to which the later changes were applied.
    pub rehearsal: Ledger,
    /// The time beyond which the withdrawals must not take the restored state.
    now: Moment,
    /// The later changes to list instead of repeating them.
    undo: UndoneChanges,
}

impl Recovery {
    /// Returns the ledger as the restored cluster will have it, once the withdrawals (such as
    /// revoked consents) made after the restore point are reapplied. That ledger can include
    /// identifier tokens and details from after the restore point, which may need newer identity
    /// keys.
    #[must_use]
    pub fn ledger_after_withdrawals(&self) -> &Ledger {
        self.rollback.as_ref().map_or(&self.ledger, |rollback| &rollback.rehearsal)
    }

    /// Undoes the effects of a clock that ran beyond `now`, in a restore to an earlier time. Later
    /// withdrawals count as made at `now`, and data that merely expired is kept.
    ///
    /// # Errors
    /// Fails if the withdrawals cannot be applied.
    pub fn discard_time_after(&mut self, now: Moment) -> Result<(), RecoveryError> {
        let is_ahead = |rollback: &&mut Rollback| rollback.latest.moment() > now;
        let Some(rollback) = self.rollback.as_mut().filter(is_ahead) else { return Ok(()) };
        let now = now.max(self.ledger.moment());
        rollback.now = now;
        rollback.changes.retain(|event| event.moment <= now || !is_expiry(event));
        for event in &mut rollback.changes {
            event.moment = event.moment.min(now);
        }
        self.rehearse()
    }

    /// In a restore to an earlier time, puts these later changes on the worklist instead of
    /// repeating them.
    ///
    /// # Errors
    /// Fails if the later changes cannot be applied.
    pub fn undo(&mut self, changes: UndoneChanges) -> Result<(), RecoveryError> {
        let Some(rollback) = &mut self.rollback else { return Ok(()) };
        rollback.undo = changes;
        self.rehearse()
    }

    /// Applies the later changes to a copy of the state, and reports the result. The real ledger
    /// gets them with revisions of the new incarnation.
    pub(super) fn rehearse(&mut self) -> Result<(), RecoveryError> {
        let mut rehearsal = self.ledger.clone();
        let first = self.first_number(rehearsal.incarnation() + 1, Moment::ZERO);
        rehearsal.begin_incarnation(rehearsal.incarnation() + 1, first, Moment::ZERO);
        rehearsal.adopt_newest_level();
        let (repeated, _) = catch_panic(|| self.repeat_later_changes(&mut rehearsal))
            .ok_or(RecoveryError::WithdrawalsUnknown)?;

        let mut open = rehearsal.recovery_items(None);
        open.retain(|item| !item.dismissed);
        let missing = open.iter().filter_map(|item| match item.subject {
            RecoverySubject::AboutBooking { commitment } if item.awaits_entry() => Some(commitment),
            _ => None,
        });
        self.report.lost_commitments = missing.collect();
        self.report.open_items = open.len() as u64;
        self.report.reapplied = repeated.withdrawals;
        self.report.bookings = repeated.bookings;
        let about_changes = open.into_iter().filter(|item| item.changes.is_some());
        self.report.dropped_items = about_changes.cloned().collect();
        self.report.dropped = repeated.dropped;

        if let Some(rollback) = &mut self.rollback {
            self.report.lost_events = self.report.dropped.values().sum();
            self.report.policies = compare_policies(&self.ledger, &rollback.latest, &rehearsal);
            rollback.rehearsal = rehearsal;
        }
        Ok(())
    }

    /// Applies the later withdrawals and bookings to the ledger of a new incarnation. Also returns
    /// the journal batches that record them.
    pub(super) fn repeat_later_changes(&self, ledger: &mut Ledger) -> (RepeatedChanges, Vec<Page>) {
        let mut changes = LaterChanges {
            latest: None,
            booking_events: &self.booking_events,
            changes: &[],
            unreplayed: &self.unreplayed,
            now: Moment::MAX,
            undo: UndoneChanges::default(),
        };
        if let Some(rollback) = &self.rollback {
            changes.latest = Some(&rollback.latest);
            changes.changes = &rollback.changes;
            changes.now = rollback.now;
            changes.undo = rollback.undo;
        }

        let mut pages = Vec::new();
        let repeated = ledger.repeat_later_changes(changes, &mut |ledger, events| {
            let chained = split_and_chain_events(ledger, 1, events);
            pages.extend(chained.into_iter().map(|(page, _)| page));
        });
        (repeated, pages)
    }

    /// Replaces the recovered ledger with that of `earlier`, a recovery to an earlier time. The
    /// journal is not rolled back.
    pub(super) fn roll_back_to(mut self, earlier: Self) -> Result<Self, RecoveryError> {
        if earlier.ledger.revision() >= self.ledger.revision() {
            return Ok(self);
        }
        let mut changes = self.events_after(&earlier.ledger)?;
        let bookings = changes.iter().filter(|it| LaterChanges::is_about_booking(it));
        self.booking_events = earlier.booking_events;
        self.booking_events.extend(bookings.cloned());
        self.unreplayed = earlier.unreplayed;
        changes.retain(LaterChanges::is_change);

        let latest = std::mem::replace(&mut self.ledger, earlier.ledger);
        let rehearsal = self.ledger.clone();
        let undo = UndoneChanges::default();
        let rollback = Rollback { latest, changes, rehearsal, now: Moment::MAX, undo };

        let later = std::mem::replace(&mut self.report, earlier.report);
        self.report.undone_until = Some(rollback.latest.moment());
        self.report.has_history = later.has_history;
        self.report.is_history_deferred = later.is_history_deferred;
        self.report.problems.retain(|problem| !later.problems.contains(problem));
        self.report.problems.extend(later.problems);
        self.rollback = Some(rollback);
        Ok(self)
    }

    /// Returns the changes and the events about bookings between `earlier` and this state.
    /// Fails unless the journal's hash chain connects the two states.
    fn events_after(&self, earlier: &Ledger) -> Result<Vec<Event>, RecoveryError> {
        let mut position = journals::journal_end_of(earlier);
        let first = position.revision + 1;
        let base = self.journal_base.revision;
        let stored = self
            .history
            .iter()
            .flat_map(|history| history.read_from(first))
            .map_while(Result::ok)
            .take_while(|batch| batch.last <= base)
            .map(Page::from);
        let replayed = self.pages.iter().filter(|page| page.last >= first).cloned();
        let mut needed = Vec::new();
        for Page { first, last, payload } in stored.chain(replayed) {
            position.head = next_chain_head(&position.head, first, last, &payload);
            position.revision = last;
            let mut events =
                codec::decode_events(&payload).map_err(|error| decode_error("journal", &error))?;
            events.retain(|event| {
                LaterChanges::is_change(event) || LaterChanges::is_about_booking(event)
            });
            needed.extend(events);
        }
        let is_complete = position == journals::journal_end_of(&self.ledger);
        is_complete.then_some(needed).ok_or(RecoveryError::WithdrawalsUnknown)
    }
}

fn compare_policies(
    earlier: &Ledger,
    latest: &Ledger,
    restored: &Ledger,
) -> Option<RestoredPolicies> {
    Some(RestoredPolicies {
        earlier: earlier.policy()?.1.clone(),
        latest: latest.policy()?.1.clone(),
        restored: restored.policy()?.1.clone(),
        retention_cuts: restored.retention_cuts(restored.moment()),
    })
}

/// Returns whether a timer removed the data, and not a caller.
fn is_expiry(event: &Event) -> bool {
    let has_timer = match &event.kind {
        EventKind::EnvelopeShredded { .. } => true,
        EventKind::Care(care) => care.change == CareChange::DocumentRequestClosed,
        _ => false,
    };
    has_timer && event.author.is_none()
}

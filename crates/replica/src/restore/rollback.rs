//! Restores the state of an earlier time.
//!
//! Only the state goes back. The journal keeps everything that is known to have happened, so the
//! audit trail stays complete, and it shows which later withdrawals (such as revoked consents) and
//! bookings must be repeated.

use super::logs::catch_panic;
use super::{Recovery, RecoveryError, decode_error, journals};
use crate::codec;
use crate::journal::{Page, split_and_chain_events};
use ledger::model::{Moment, RecoverySubject};
use ledger::{CareChange, Event, EventKind, LaterChanges, Ledger, Reconciliation, Withdrawal};
use std::collections::BTreeMap;
use store::journal::next_chain_head;

/// The data from after the restore point that a point-in-time restore still needs.
pub(super) struct Rollback {
    /// The newest state that could be recovered.
    pub latest: Ledger,
    /// The withdrawals (such as revoked consents) made after the restore point, in order.
    withdrawals: Vec<Event>,
    /// A copy of the restored state to which the later changes were applied.
    pub rehearsal: Ledger,
    /// The time beyond which the withdrawals must not take the restored state.
    now: Moment,
    /// Whether to list the later bookings, moves and cancellations instead of repeating them.
    undo_bookings: bool,
}

/// The later changes that a restore repeats.
#[derive(Default)]
pub(super) struct Repeated {
    /// How many withdrawals of each kind changed the state.
    withdrawals: BTreeMap<Withdrawal, u64>,
    bookings: Reconciliation,
    /// The journal batches that record the changes.
    pub pages: Vec<Page>,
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
        rollback.withdrawals.retain(|event| event.moment <= now || !is_expiry(event));
        for event in &mut rollback.withdrawals {
            event.moment = event.moment.min(now);
        }
        self.rehearse()
    }

    /// In a restore to an earlier time, puts the later bookings, moves and cancellations on the
    /// worklist instead of repeating them.
    ///
    /// # Errors
    /// Fails if the later changes cannot be applied.
    pub fn undo_bookings(&mut self) -> Result<(), RecoveryError> {
        let Some(rollback) = &mut self.rollback else { return Ok(()) };
        rollback.undo_bookings = true;
        self.rehearse()
    }

    /// Applies the later changes to a copy of the state, and reports the result. The real ledger
    /// gets them with revisions of the new incarnation.
    pub(super) fn rehearse(&mut self) -> Result<(), RecoveryError> {
        let mut rehearsal = self.ledger.clone();
        let first = self.first_number(rehearsal.incarnation() + 1, Moment::ZERO);
        rehearsal.begin_incarnation(rehearsal.incarnation() + 1, first, Moment::ZERO);
        rehearsal.adopt_newest_level();
        let repeated = catch_panic(|| self.repeat_later_changes(&mut rehearsal))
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
        if let Some(rollback) = &mut self.rollback {
            rollback.rehearsal = rehearsal;
        }
        Ok(())
    }

    /// Applies the later withdrawals and bookings to the ledger of a new incarnation.
    pub(super) fn repeat_later_changes(&self, ledger: &mut Ledger) -> Repeated {
        let mut withdrawals = BTreeMap::new();
        let mut pages = Vec::new();
        let mut record = |ledger: &mut Ledger, events| {
            let chained = split_and_chain_events(ledger, 1, events);
            pages.extend(chained.into_iter().map(|(page, _)| page));
        };

        let events = &self.booking_events;
        let mut changes = LaterChanges { latest: None, events, now: Moment::MAX, undo: false };
        if let Some(rollback) = &self.rollback {
            for event in &rollback.withdrawals {
                let events = ledger.reapply_withdrawal(event, &rollback.latest, rollback.now);
                if let Some(kind) = Withdrawal::from_event(&event.kind)
                    && !events.is_empty()
                {
                    *withdrawals.entry(kind).or_default() += 1;
                    record(ledger, events);
                }
            }
            changes.latest = Some(&rollback.latest);
            changes.now = rollback.now;
            changes.undo = rollback.undo_bookings;
        }

        let bookings = ledger.reconcile_bookings(changes, &mut record);
        Repeated { withdrawals, bookings, pages }
    }

    /// Replaces the recovered ledger with that of `earlier`, a recovery to an earlier time. The
    /// journal is not rolled back.
    pub(super) fn roll_back_to(mut self, earlier: Self) -> Result<Self, RecoveryError> {
        if earlier.ledger.revision() >= self.ledger.revision() {
            return Ok(self);
        }
        let events = self.events_after(&earlier.ledger)?.into_iter();
        let (bookings, withdrawals): (Vec<_>, _) = events.partition(LaterChanges::needs);
        self.booking_events = earlier.booking_events;
        self.booking_events.extend(bookings);

        let latest = std::mem::replace(&mut self.ledger, earlier.ledger);
        let rehearsal = self.ledger.clone();
        let rollback =
            Rollback { latest, withdrawals, rehearsal, now: Moment::MAX, undo_bookings: false };

        let later = std::mem::replace(&mut self.report, earlier.report);
        self.report.undone_until = Some(rollback.latest.moment());
        self.report.has_history = later.has_history;
        self.report.is_history_deferred = later.is_history_deferred;
        self.report.problems.retain(|problem| !later.problems.contains(problem));
        self.report.problems.extend(later.problems);
        self.rollback = Some(rollback);
        Ok(self)
    }

    /// Returns the withdrawals and the events about bookings between `earlier` and this state.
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
                Withdrawal::from_event(&event.kind).is_some() || LaterChanges::needs(event)
            });
            needed.extend(events);
        }
        let is_complete = position == journals::journal_end_of(&self.ledger);
        is_complete.then_some(needed).ok_or(RecoveryError::WithdrawalsUnknown)
    }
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

//! The steps that bring a restored state up to date, in order.
//!
//! Suspensions and closures are repeated after the bookings, so that a patient who was booked
//! before one of them keeps the place.

use super::bookings::{Reconciler, Reconciliation};
use super::dropped::Comparison;
use super::later::Later;
use super::rules::{RestoreRule, Withdrawal};
use crate::ledger::Ledger;
use crate::model::{ChangeTopic, Moment, Stage};
use crate::{Event, EventKind, ReferralEvent};
use alloc::collections::BTreeMap;
use alloc::vec::Vec;

/// What is known of the time after a restore point.
#[derive(Clone, Copy)]
pub struct LaterChanges<'a> {
    /// The newest state, in a restore to an earlier time.
    pub latest: Option<&'a Ledger>,
    /// The events that [`LaterChanges::is_about_booking`] selects, in order.
    pub booking_events: &'a [Event],
    /// The events between the restored state and `latest` that [`LaterChanges::is_change`]
    /// selects, in order.
    pub changes: &'a [Event],
    /// The events before the restore point that [`Ledger::replay`] could not replay.
    pub unreplayed: &'a [Event],
    /// The true time, if a wrong clock took `latest` beyond it; otherwise [`Moment::MAX`].
    pub now: Moment,
    /// The changes that are the operator's reason for the restore.
    pub undo: UndoneChanges,
}

/// The later changes that a restore lists, although it would normally repeat them.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct UndoneChanges {
    /// Bookings, moves and cancellations.
    pub bookings: bool,
    /// Suspensions, closures and stricter admission.
    pub closures: bool,
}

/// The later changes that a restore repeated.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct RepeatedChanges {
    /// How many withdrawals of each kind changed the state.
    pub withdrawals: BTreeMap<Withdrawal, u64>,
    /// The bookings.
    pub bookings: Reconciliation,
    /// How many commands of each topic it listed instead.
    pub dropped: BTreeMap<ChangeTopic, u64>,
}

impl LaterChanges<'_> {
    /// Whether an event tells what became of a booking or a referral.
    #[must_use]
    pub const fn is_about_booking(event: &Event) -> bool {
        matches!(
            event.kind,
            EventKind::Granted { .. }
                | EventKind::Booked { .. }
                | EventKind::Ended { .. }
                | EventKind::Corrected { .. }
                | EventKind::Referral {
                    event: ReferralEvent::Requested { .. }
                        | ReferralEvent::Accepted { .. }
                        | ReferralEvent::Reopened { .. }
                        | ReferralEvent::Advanced { stage: Stage::Searching, .. }
                        | ReferralEvent::Closed { .. }
                        | ReferralEvent::CloseUndone,
                    ..
                }
        )
    }

    /// Whether an event may have to be kept or listed.
    #[must_use]
    pub const fn is_change(event: &Event) -> bool {
        RestoreRule::of(&event.kind).topic().is_some()
    }
}

impl Ledger {
    /// Repeats the later withdrawals and bookings on the ledger of a new incarnation, and fills the
    /// worklist with what is left. `on_revision` receives the ledger after each new revision, with
    /// that revision's events.
    pub fn repeat_later_changes(
        &mut self,
        changes: LaterChanges<'_>,
        on_revision: &mut dyn FnMut(&mut Self, Vec<Event>),
    ) -> RepeatedChanges {
        let latest = changes.latest.unwrap_or(self).clone();
        let moment = self.moment().max(latest.moment().min(changes.now));
        if moment > self.moment() {
            self.state_mut().refresh_earliest_openings(moment);
            self.state_mut().moment = moment;
        }

        let later = Later::new(latest.state(), changes.booking_events, changes.now, moment);
        let mut reconciler = Reconciler::new(self, &later, changes.undo.bookings, on_revision);
        let mut withdrawals = BTreeMap::new();
        let mut reapply = |reconciler: &mut Reconciler<'_>, restrictions: bool| {
            for event in changes.changes {
                if let Some(kind) = Withdrawal::from_event(&event.kind)
                    && kind.is_restriction() == restrictions
                    && reconciler.record(|it| it.reapply_withdrawal(event, &latest, changes.now))
                {
                    *withdrawals.entry(kind).or_default() += 1;
                }
            }
        };

        // A withdrawal can remove the legal basis of a later booking.
        reapply(&mut reconciler, false);
        reconciler.reconcile(changes.latest.is_some());
        if !changes.undo.closures {
            reapply(&mut reconciler, true);
        }
        if changes.latest.is_some() {
            reconciler.repeat_closures(changes.undo.bookings || changes.undo.closures);
        }
        let bookings = reconciler.counts;

        let comparison = Comparison { restored: self.state(), latest: latest.state() };
        let dropped: Vec<_> =
            changes.changes.iter().filter(|it| comparison.is_dropped(it)).collect();
        let lost = changes.unreplayed.iter().filter(|it| !LaterChanges::is_about_booking(it));
        let dropped = self.state_mut().list_dropped(lost.chain(dropped), latest.state());
        RepeatedChanges { withdrawals, bookings, dropped }
    }
}

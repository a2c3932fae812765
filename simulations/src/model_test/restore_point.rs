//! Restores an earlier state of a scenario, whose commands cover every kind of event.

use crate::dropped_changes;
use ledger::model::Moment;
use ledger::{Event, LaterChanges, Ledger, UndoneChanges};

/// An earlier state, and the events since.
#[derive(Debug)]
pub struct RestorePoint {
    ledger: Ledger,
    events: Vec<Event>,
}

impl RestorePoint {
    pub fn new(ledger: &Ledger) -> Self {
        Self { ledger: ledger.clone(), events: Vec::new() }
    }

    pub fn extend(&mut self, events: &[Event]) {
        self.events.extend_from_slice(events);
    }

    /// Restores the state, and returns the first violation.
    pub fn check(self, latest: &Ledger) -> Result<(), String> {
        let Self { mut ledger, events } = self;
        ledger.begin_incarnation(
            latest.incarnation() + 1,
            latest.highest_id() + 2,
            latest.moment(),
        );
        ledger.adopt_newest_level();

        let changes = LaterChanges {
            latest: Some(latest),
            booking_events: &events,
            changes: &events,
            unreplayed: &[],
            now: Moment::MAX,
            undo: UndoneChanges::default(),
        };
        ledger.repeat_later_changes(changes, &mut |_, _| {});

        let violation = ledger.find_violation().map(|violation| violation.to_string());
        match violation.into_iter().chain(dropped_changes::check(&ledger, latest, &events)).next() {
            Some(problem) => Err(format!("after a restore to an earlier time: {problem}")),
            None => Ok(()),
        }
    }
}

//! Queries about citizens' renewable sessions.

use crate::ledger::Ledger;
use crate::model::{DeviceSession, Moment, PersonId, SessionId};

impl Ledger {
    /// Returns a session, unless it was revoked or has expired.
    #[must_use]
    pub fn device_session(&self, id: SessionId, now: Moment) -> Option<&DeviceSession> {
        self.state().device_sessions.get(id, now)
    }

    /// Iterates over a person's unexpired sessions, oldest first.
    pub fn device_sessions_of(
        &self,
        person: PersonId,
        now: Moment,
    ) -> impl Iterator<Item = &DeviceSession> {
        self.state().device_sessions.of_person(person).filter(move |it| now < it.expiry())
    }

    /// Iterates over all retained sessions, oldest first.
    pub fn device_sessions(&self) -> impl Iterator<Item = &DeviceSession> {
        self.state().device_sessions.iter()
    }
}

//! What follows from how a citizen's session began.

use crate::model::{CitizenSession, Feature, PersonId};
use crate::state::ApplyContext;
use crate::{Operation, Rejection};
use alloc::vec::Vec;

impl ApplyContext<'_> {
    /// Rejects the operations of a counter session that would open records, or outlast it.
    pub(crate) fn check_session(&self, operation: &Operation) -> Result<(), Rejection> {
        let is_at_counter = matches!(self.caller.session, Some(CitizenSession::AtCounter { .. }));
        let needs_the_person = matches!(
            operation,
            Operation::OpenAttachment(_)
                | Operation::RemoveDocument(_)
                | Operation::VerifyPhone(_)
                | Operation::EndRepresentation(_)
                | Operation::PutCalendar(_)
                | Operation::ErasePerson(_)
        );
        if is_at_counter && needs_the_person { Err(Rejection::OnlyThePerson) } else { Ok(()) }
    }

    /// Records which session, if any, has just changed a person's phone. If the old one could sign
    /// in, this also revokes the calendar address, which the finder of a lost phone may have made.
    pub(crate) fn record_phone_change(&mut self, person: PersonId, was_verified: bool) {
        let codes: Vec<_> = self.state.sign_in_codes.of_person(person).collect();
        if (was_verified || !codes.is_empty()) && self.state.level.supports(Feature::SessionOrigins)
        {
            self.end_calendar_of(person);
        }

        for (number, mut code) in codes {
            let is_caller = self.caller.session == Some(CitizenSession::ByPhone { code: number });
            code.changed_phone = is_caller.then_some(true);
            self.state.sign_in_codes.insert(number, code);
        }
        self.end_sessions_of_phone(person);
    }
}

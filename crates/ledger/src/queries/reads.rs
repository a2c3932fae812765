//! Recognises the commands that only journal a read.

use crate::model::{Action, Day, Moment};
use crate::{Command, Ledger, Operation};

impl Ledger {
    /// Whether a command only journals a read, and relies on no permission that has ended by `now`.
    /// Such a command is safe to apply with a timestamp earlier than `now`.
    #[must_use]
    pub fn is_read_permitted_at(&self, command: &Command, now: Moment) -> bool {
        let state = self.state();
        if let Some(representative) = command.caller.representative {
            let today = Day::from_moment(now);
            let find = |person| state.people.representation(person, representative, today);
            if command.caller.person.and_then(find).is_none() {
                return false;
            }
        }
        match &command.operation {
            Operation::Disclose(read) => read.institution.is_none_or(|reader| {
                state.legal_basis(read.person, reader, Action::Disclose, read.purpose, now).is_ok()
            }),
            Operation::RecordDisclosures(_)
            | Operation::RecordExport(_)
            | Operation::RecordRead(_)
            | Operation::ReadList(_) => true,
            _ => false,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::model::{InstitutionCode, PersonId, Purpose};
    use crate::operations::Disclose;
    use crate::tests::check;
    use core::num::NonZeroU128;

    #[test]
    fn read_is_not_permitted_once_the_coverage_has_ended() {
        let script = check(
            "
            0 - register 1 registered => person 1
            0 - feed IMS 1 1:active:0:10 => fed 1 unknown 0
            ",
        );
        let read = Command::without_request_id(Operation::Disclose(Disclose {
            person: PersonId(NonZeroU128::MIN),
            institution: Some(InstitutionCode::parse("IMS").unwrap()),
            purpose: Purpose::Booking,
        }));
        let after = |days: u64| script.ledger.moment().plus_seconds(days * 86_400);
        assert!(script.ledger.is_read_permitted_at(&read, after(8)));
        assert!(!script.ledger.is_read_permitted_at(&read, after(12)));
    }
}

//! Generates the operations that set a staff member's display name, add a service to a facility,
//! and review an audit finding.

use super::draft::CommandDraft;
use ledger::Operation;
use ledger::model::{Author, Day, DisplayName, FindingId, FindingRule, Role, StaffMember};
use ledger::operations::{AddService, PutDisplayName, ReviewFinding};

impl CommandDraft<'_> {
    pub fn put_display_name(&mut self) -> Operation {
        let member = if self.rng.once_in(2) {
            StaffMember::Login { author: self.random_login() }
        } else {
            StaffMember::Practitioner { facility: self.pick_facility(), number: self.rng.below(3) }
        };
        let name = DisplayName {
            text: self.reason(),
            room: self.reason(),
            practitioner: Default::default(),
        };
        let name = if self.rng.once_in(4) { None } else { Some(name) };
        let keep_existing = self.rng.once_in(4);
        Operation::PutDisplayName(PutDisplayName { member, name, keep_existing })
    }

    pub fn add_service(&mut self) -> Operation {
        let facility = self.pick_facility();
        let service = self.put_service();
        Operation::AddService(AddService { facility, service })
    }

    pub fn review_finding(&mut self) -> Operation {
        let day = Day::from_moment(self.now);
        let rule = self.rng.one_of(FindingRule::ALL);
        let finding = FindingId { day, login: self.random_login(), rule };
        let note = self.reason();
        let reopen = self.rng.once_in(3);
        Operation::ReviewFinding(ReviewFinding { finding, note, reopen })
    }

    fn random_login(&mut self) -> Author {
        Author { role: self.rng.one_of(Role::ALL), principal: self.rng.below(3).into() }
    }
}

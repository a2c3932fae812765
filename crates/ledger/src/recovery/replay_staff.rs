//! Replays the events about staff.

use crate::events::staff::StaffEvent;
use crate::operations::{AddService, PutDisplayName, PutService};
use crate::state::ApplyContext;

impl ApplyContext<'_> {
    /// Returns whether the event could be replayed.
    pub(super) fn replay_staff_event(&mut self, event: &StaffEvent) -> bool {
        match event.clone() {
            StaffEvent::NamePut { member, name } => {
                PutDisplayName { member, name, keep_existing: false }.apply(self).is_ok()
            }
            // Later events refer to the service by ID, so it must get the same one. It would not if
            // the services of an import were lost before it.
            StaffEvent::ServiceAdded { facility, service, code, profile } => {
                let is_next = self.state.services.len() == u64::from(service.0);
                let service = PutService { code, profile, beds: None, confirmed: false };
                is_next && AddService { facility, service }.apply(self).is_ok()
            }
            // Reviews exist only in the journal.
            StaffEvent::FindingReviewed { .. } => true,
        }
    }
}

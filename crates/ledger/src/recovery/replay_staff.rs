//! Replays the events about staff.

use crate::events::staff::StaffEvent;
use crate::model::StaffMember;
use crate::operations::{AddService, EditFacility, PutDisplayName, PutOnCall, PutService};
use crate::state::ApplyContext;

impl ApplyContext<'_> {
    /// Applies a staff event from the journal to the state. Returns whether it could be replayed.
    pub(super) fn replay_staff_event(&mut self, event: &StaffEvent) -> bool {
        match event.clone() {
            // Set an account's display name directly. The event may come from the account's
            // inviter, whom `PutDisplayName` would not allow to set another login's name.
            StaffEvent::NamePut { member: member @ StaffMember::Login { author }, name }
                if self.state.accounts.by_login(author).is_some()
                    && self.state.display_names.has_room_for(member) =>
            {
                self.state.display_names.put(member, name);
                true
            }
            StaffEvent::NamePut { member, name } => {
                PutDisplayName { member, name, keep_existing: false }.apply(self).is_ok()
            }
            // Later events refer to the service by ID, so it must get its original ID. IDs are
            // sequential, so losing an earlier import would shift this one.
            StaffEvent::ServiceAdded { facility, service, code, profile } => {
                let is_next = self.state.services.len() == u64::from(service.0);
                let service = PutService { code, profile, beds: None, confirmed: false };
                is_next && AddService { facility, service }.apply(self).is_ok()
            }
            StaffEvent::FacilityEdited { facility, edit } => {
                EditFacility { facility, edit, expected: None }.apply(self).is_ok()
            }
            StaffEvent::BedsStated { service, beds, is_plausible } => {
                self.record_stated_beds(service, beds, is_plausible)
            }
            StaffEvent::AccountChanged { account, profile, change } => {
                self.replay_account_change(account, profile, change)
            }
            StaffEvent::PermissionsSet { login, permissions } => {
                self.set_permissions(login, permissions)
            }
            StaffEvent::PermissionTaken { login, permission, reason } => {
                self.take_permission(login, permission, reason)
            }
            StaffEvent::PermissionEnded { login, permission } => {
                self.end_permission(login, permission)
            }
            StaffEvent::OfflineDevicePut { facility, device, name } => {
                self.put_offline_device(facility, device, name);
                true
            }
            StaffEvent::OfflineEntryPut { entry, problem, is_open } => {
                self.put_offline_entry(entry, problem, is_open);
                true
            }
            StaffEvent::RegulationCentreSet { facility, enabled } => {
                self.set_regulation_centre(facility, enabled)
            }
            StaffEvent::OnCallPut { facility, on_call } => {
                PutOnCall { facility, on_call, expected: None }.apply(self).is_ok()
            }
            // The event lacks the note.
            StaffEvent::ShiftNotesChanged { .. } => false,
            // There is nothing to replay, because reviews are stored only in the journal.
            StaffEvent::FindingReviewed { .. } => true,
        }
    }
}

//! Queries about display names.

use crate::ledger::Ledger;
use crate::model::{DisplayName, FacilityId, StaffMember};

impl Ledger {
    /// Returns the display name of a login or practitioner.
    #[must_use]
    pub fn display_name(&self, member: StaffMember) -> Option<&DisplayName> {
        self.state().display_names.get(member)
    }

    /// Returns the display names of a facility's practitioners, ordered by staff number.
    pub fn practitioner_names(
        &self,
        facility: FacilityId,
    ) -> impl Iterator<Item = (StaffMember, &DisplayName)> {
        self.state().display_names.practitioners(facility)
    }

    /// Returns all display names, those of logins first.
    pub fn display_names(&self) -> impl Iterator<Item = (StaffMember, &DisplayName)> {
        self.state().display_names.iter()
    }
}

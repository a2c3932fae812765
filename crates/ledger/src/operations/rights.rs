//! Role-based authorisation: the role sets used in the operation table, and the exceptions.
//!
//! The caller's relationship to a specific booking or patient is checked where that record is
//! looked up, in `state/commitments.rs` and `state/ownership.rs`.

use super::Progress;
use crate::model::{CalendarOwner, Feature, FeatureLevel, Role, Roles};
use crate::operations::command::Act;

pub(super) const OPERATORS: Roles = Roles::of(&[Role::Operator]);
pub(super) const AUDITORS: Roles = Roles::of(&[Role::Auditor]);
/// The operators of the register and its auditors.
pub(super) const REGISTER: Roles = Roles::of(&[Role::Operator, Role::Auditor]);
pub(super) const FACILITY: Roles = Roles::of(&[Role::Facility]);
/// Facility staff and operators.
pub(super) const FACILITIES: Roles = Roles::of(&[Role::Facility, Role::Operator]);
/// Desks, operators and the cluster's own anonymous workers.
pub(super) const SEEKERS: Roles = Roles::of(&[Role::Desk, Role::Operator]).or_nobody();
/// Staff who serve patients, and operators.
pub(super) const STAFF: Roles = Roles::of(&[Role::Desk, Role::Facility, Role::Operator]);
/// Staff, operators and patients.
pub(super) const PATIENTS: Roles =
    Roles::of(&[Role::Desk, Role::Facility, Role::Citizen, Role::Operator]);
/// Any identified caller.
pub(super) const NAMED: Roles =
    Roles::of(&[Role::Desk, Role::Facility, Role::Citizen, Role::Operator, Role::Auditor]);
/// No role restriction. Also used where the policy names the roles, or the legal check comes first.
pub(super) const ANYBODY: Roles = Roles::ANYBODY;

impl Act {
    /// Returns the roles that may request this operation at a feature level.
    #[must_use]
    pub const fn roles(&self, level: FeatureLevel) -> Roles {
        let owning = level.supports(Feature::OwnershipChecks);
        match self {
            Self::AdvanceReferral(act) if matches!(act.progress, Progress::Admitted) => FACILITIES,
            // A person's calendar shows their visits at every institution.
            Self::PutCalendar(act) if act.hash.is_some() => match act.owner {
                CalendarOwner::AtService { .. } => STAFF,
                CalendarOwner::OfPerson { .. } => Roles::of(&[Role::Citizen, Role::Operator]),
            },
            // Unattended clients may be anonymous.
            Self::HandOut(act) if act.extract.goes_to_machines() => REGISTER.or_nobody(),
            // A citizen cannot take over another record by merging, and only the person or an
            // operator can request erasure.
            Self::MergePersons(_) if owning => STAFF.or_nobody(),
            Self::ErasePerson(_) if owning => Roles::of(&[Role::Citizen, Role::Operator]),
            _ => self.listed().0,
        }
    }
}

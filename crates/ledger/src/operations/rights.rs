//! Who may ask for what: the roles that the table of acts names, and the exceptions.
//!
//! What somebody must be to whom or what they touch is asked where that is looked up, in
//! `state/commitments.rs` and `state/belonging.rs`: whose a booking is, whose word counts.

use super::Progress;
use crate::model::{CalendarOwner, Feature, FeatureLevel, Role, Roles};
use crate::operations::command::Act;

pub(super) const OPERATORS: Roles = Roles::of(&[Role::Operator]);
pub(super) const AUDITORS: Roles = Roles::of(&[Role::Auditor]);
/// Those who answer for the register, and those who look after them.
pub(super) const REGISTER: Roles = Roles::of(&[Role::Operator, Role::Auditor]);
pub(super) const FACILITY: Roles = Roles::of(&[Role::Facility]);
/// Those who answer for a facility's own.
pub(super) const FACILITIES: Roles = Roles::of(&[Role::Facility, Role::Operator]);
/// Those who seek places for others, and the cluster itself.
pub(super) const SEEKERS: Roles = Roles::of(&[Role::Desk, Role::Operator]).or_nobody();
/// Those who serve patients, and those who answer for the register.
pub(super) const STAFF: Roles = Roles::of(&[Role::Desk, Role::Facility, Role::Operator]);
/// The same, and patients themselves.
pub(super) const PATIENTS: Roles =
    Roles::of(&[Role::Desk, Role::Facility, Role::Citizen, Role::Operator]);
/// Whoever says who they are.
pub(super) const NAMED: Roles =
    Roles::of(&[Role::Desk, Role::Facility, Role::Citizen, Role::Operator, Role::Auditor]);
/// Also where the policy names the officers, or the law judges before anybody's role does.
pub(super) const ANYBODY: Roles = Roles::ANYBODY;

impl Act {
    /// The roles in which this may be asked for while a feature level is in force.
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
            // What goes to machines that run by themselves.
            Self::HandOut(act) if act.extract.goes_to_machines() => REGISTER.or_nobody(),
            // Nobody takes over another's record, and nobody but they themselves has them erased.
            Self::MergePersons(_) if owning => STAFF.or_nobody(),
            Self::ErasePerson(_) if owning => Roles::of(&[Role::Citizen, Role::Operator]),
            _ => self.listed().0,
        }
    }
}

//! Role-based authorisation: the role sets used in the operation table, and the exceptions.
//!
//! The caller's relationship to a specific booking or patient is checked where that record is
//! looked up, in `state/bookings/commitments.rs` and `state/people/ownership.rs`.

use super::{EarlyCloseReason, IncidentTarget, Progress, Return};
use crate::model::{CalendarOwner, Feature, FeatureLevel, Permission, ReturnReason, Role, Roles};
use crate::operations::command::Operation;

pub(super) const OPERATORS: Roles = Roles::from_slice(&[Role::Operator]);
pub(super) const AUDITORS: Roles = Roles::from_slice(&[Role::Auditor]);
pub(super) const CITIZENS: Roles = Roles::from_slice(&[Role::Citizen]);
/// Operators and auditors.
pub(super) const OPERATORS_AND_AUDITORS: Roles =
    Roles::from_slice(&[Role::Operator, Role::Auditor]);
pub(super) const FACILITY: Roles = Roles::from_slice(&[Role::Facility]);
/// Facility staff and operators.
pub(super) const FACILITIES_AND_OPERATORS: Roles =
    Roles::from_slice(&[Role::Facility, Role::Operator]);
/// Desks, operators and the cluster's own anonymous workers.
pub(super) const DESKS_AND_WORKERS: Roles =
    Roles::from_slice(&[Role::Desk, Role::Operator]).or_anonymous();
/// Staff who serve patients, and operators.
pub(super) const STAFF: Roles = Roles::from_slice(&[Role::Desk, Role::Facility, Role::Operator]);
/// Staff, operators and patients.
pub(super) const STAFF_AND_PATIENTS: Roles =
    Roles::from_slice(&[Role::Desk, Role::Facility, Role::Citizen, Role::Operator]);
/// Any identified caller.
pub(super) const ANY_AUTHENTICATED: Roles =
    Roles::from_slice(&[Role::Desk, Role::Facility, Role::Citizen, Role::Operator, Role::Auditor]);
/// No role restriction. Also used for operations that check the role themselves: those whose
/// allowed roles are set in the policy, and those that must check the legal basis before the role.
pub(super) const ANY: Roles = Roles::ANY;

impl Operation {
    /// Returns the permission that the ledger itself requires of a staff account. The gateway
    /// checks it too, and all the others.
    #[must_use]
    pub fn required_permission(&self) -> Option<Permission> {
        match self {
            Self::RecordDeath(_) | Self::UndoReferralDeath(_) => Some(Permission::Deaths),
            Self::CloseReferral(it) if it.exit == EarlyCloseReason::Died => {
                Some(Permission::Deaths)
            }
            Self::ReturnReferral(it) if it.method == Return::Waived(ReturnReason::Died) => {
                Some(Permission::Deaths)
            }
            Self::AddIncidentPatients(it) => match &it.target {
                IncidentTarget::Opening(new) if new.evacuated.is_some() => {
                    Some(Permission::Evacuation)
                }
                _ => it.patients.iter().any(|it| it.is_deceased()).then_some(Permission::Deaths),
            },
            _ => None,
        }
    }

    /// Returns the roles that may request this operation at a feature level.
    #[must_use]
    pub const fn roles(&self, level: FeatureLevel) -> Roles {
        let checks_ownership = level.supports(Feature::OwnershipChecks);
        match self {
            Self::AdvanceReferral(operation)
                if matches!(operation.progress, Progress::Admitted) =>
            {
                FACILITIES_AND_OPERATORS
            }
            // Staff may not create a person's calendar feed, because it shows that person's visits
            // at every institution.
            Self::PutCalendar(operation) if operation.hash.is_some() => match operation.owner {
                CalendarOwner::AtService { .. } => STAFF,
                CalendarOwner::OfPerson { .. } => {
                    Roles::from_slice(&[Role::Citizen, Role::Operator])
                }
            },
            // Backups and event streams are requested by automated clients, which may be anonymous.
            Self::RecordExport(operation) if operation.kind.is_automated() => {
                OPERATORS_AND_AUDITORS.or_anonymous()
            }
            // Citizens may not merge records, because they could take over another person's record.
            // Only the person or an operator may request erasure.
            Self::MergePersons(_) if checks_ownership => STAFF.or_anonymous(),
            Self::ErasePerson(_) if checks_ownership => {
                Roles::from_slice(&[Role::Citizen, Role::Operator])
            }
            _ => self.listed_roles(),
        }
    }
}

//! Limits staff accounts to their permissions. Each method's are in `methods`; those that depend on
//! the request are here. Logins without an account are not limited.

use crate::errors::ApiError;
use api::convert::account::permission_name;
use api::v1::ErrorReason;
use ledger::model::Permission::{self, Administration, Beds, Booking, Clinical, Referring};
use ledger::model::{Account, AttachmentParent, Author, Moment, NeedKind, Place, StaffMember};
use ledger::{Operation, View};

/// The permissions that a staff account needs for a call.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Needs {
    /// No permission.
    #[default]
    Nothing,
    /// One of these. A rejection names the first.
    AnyOf(&'static [Permission]),
    /// All of these.
    AllOf(&'static [Permission]),
}

/// A referral's notes and files. A laboratory handles results, but has no part in a transfer.
pub(super) const REFERRAL_RECORDS: Needs = Needs::AllOf(&[Clinical, Referring]);

/// Reading or replacing a study's order. Reception may copy one from paper when it books.
pub(crate) const STUDY_ORDERS: Needs = Needs::AnyOf(&[Clinical]);

/// The reason for a referral, which is often a diagnosis. Reception books the visit without it.
pub(crate) const REFERRAL_REASONS: Needs = Needs::AnyOf(&[Clinical, Referring, Beds]);

/// The patient of a booking or referral. A pharmacy sees only those of its prescriptions.
pub(crate) const CASE_PATIENTS: Needs = Needs::AnyOf(&[Booking, Beds, Clinical, Referring]);

/// Taking, refusing or giving up a bed.
pub(super) const BED_DECISIONS: Needs = Needs::AnyOf(&[Beds, Referring]);

/// Closing and reopening slots.
pub(super) const CLOSURES: Needs = Needs::AnyOf(&[Booking, Administration]);

/// Setting up a facility, and reading its reports.
pub(super) const ADMINISTRATION: Needs = Needs::AnyOf(&[Administration]);

/// Rejects a login whose account lacks the permissions of a method.
pub(crate) fn check(
    view: &View,
    login: Option<Author>,
    now: Moment,
    needs: Needs,
) -> Result<(), ApiError> {
    let Some(account) = login.and_then(|it| view.restricted_account(it)) else { return Ok(()) };
    check_account(account, now, needs)
}

/// Rejects a login whose account lacks what an operation needs beyond its method's permissions.
pub(crate) fn check_operation(
    view: &View,
    login: Option<Author>,
    now: Moment,
    operation: &Operation,
) -> Result<(), ApiError> {
    let Some(account) = login.and_then(|it| view.restricted_account(it)) else { return Ok(()) };
    match operation.required_permission() {
        Some(permission) => require(account, now, permission),
        None => check_account(account, now, operation_needs(view, operation)),
    }
}

fn check_account(account: &Account, now: Moment, needs: Needs) -> Result<(), ApiError> {
    match needs {
        Needs::Nothing => Ok(()),
        Needs::AnyOf(all) if all.iter().any(|it| account.has_permission(*it, now)) => Ok(()),
        Needs::AnyOf(all) | Needs::AllOf(all) => {
            all.iter().try_for_each(|it| require(account, now, *it))
        }
    }
}

fn require(account: &Account, now: Moment, permission: Permission) -> Result<(), ApiError> {
    if account.has_permission(permission, now) {
        return Ok(());
    }
    let name = permission_name(permission);
    Err(ApiError::with_metadata(ErrorReason::AccountLacksPermission, &[("permission", &name)]))
}

fn operation_needs(view: &View, operation: &Operation) -> Needs {
    let parent_of = |id| view.attachments().get(id).map(|attachment| attachment.parent);
    let parent = match operation {
        // The stream of bed reports also carries these.
        Operation::PublishAgenda(_) | Operation::WithdrawAgenda(_) => return ADMINISTRATION,
        Operation::BlockSlots(_) => return CLOSURES,
        Operation::BookStudy(it) if it.replaces.is_some() && it.order.is_some() => {
            return STUDY_ORDERS;
        }
        Operation::PutDisplayName(it) if matches!(it.member, StaffMember::Practitioner { .. }) => {
            return ADMINISTRATION;
        }
        Operation::AddAttachment(it) => Some(it.target.parent),
        Operation::OpenAttachment(it) => parent_of(it.attachment),
        Operation::RemoveAttachment(it) => parent_of(it.attachment),
        _ => None,
    };
    match parent {
        Some(AttachmentParent::ToReferral { .. }) => REFERRAL_RECORDS,
        _ if decides_bed(view, operation) => BED_DECISIONS,
        _ => Needs::Nothing,
    }
}

/// Whether an operation that also serves appointments takes, refuses or gives up a bed.
fn decides_bed(view: &View, operation: &Operation) -> bool {
    let is_bed = |place: &Place| matches!(place, Place::Bed(_));
    let commitment = match operation {
        Operation::Hold(it) => {
            return it.items.iter().flat_map(|item| &item.candidates).any(is_bed);
        }
        Operation::AnswerOffer(it) => {
            let referral = view.referral(it.referral);
            return referral.is_some_and(|it| matches!(it.need.kind, NeedKind::Bed { .. }));
        }
        Operation::Confirm(it) => it.commitment,
        Operation::Release(it) => it.commitment,
        Operation::Cancel(it) => it.commitment,
        Operation::CancelVisit(it) => it.commitment,
        Operation::CancelSeries(it) => it.commitment,
        Operation::DecideBooking(it) => it.commitment,
        Operation::Transfer(it) => it.commitment,
        Operation::Exchange(it) => it.one,
        Operation::NoShow(it) => it.commitment,
        Operation::Correct(it) => it.commitment,
        Operation::Discharge(it) => it.commitment,
        _ => return false,
    };
    view.commitment(commitment).is_some_and(|commitment| is_bed(&commitment.place))
}

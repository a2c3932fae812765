//! Conversions for staff accounts.

use super::{request, staff};
use crate::input::{FieldError, Problem};
use crate::validate::parse_enum;
use crate::{names, time, v1};
use i18n::t;
use ledger::View;
use ledger::limits::USERNAME_BYTES_MAX;
use ledger::model::{
    Account, AccountId, AccountProfile, AccountStatus, DisplayName, Job, Moment, Permission,
    PermissionReason, Role, StaffMember, TakenPermission, Text, Username,
};
use v1::account::State;

/// The minimum length of a username.
const USERNAME_BYTES_MIN: usize = 3;

/// Parses a username, ignoring case and surrounding spaces.
///
/// # Errors
/// Fails if it is too short or too long, or has a character that some keyboards lack.
pub fn parse_username(field: &str, input: &str) -> Result<Username, FieldError> {
    let text = input.trim().to_ascii_lowercase();
    let is_valid = text.len() >= USERNAME_BYTES_MIN
        && text.starts_with(|letter: char| letter.is_ascii_alphanumeric())
        && text.chars().all(|letter| letter.is_ascii_alphanumeric() || "._-@".contains(letter));
    if is_valid && let Ok(username) = Text::new(&text) {
        return Ok(username);
    }
    let format = t!("account-username-format", min = USERNAME_BYTES_MIN, max = USERNAME_BYTES_MAX);
    Err(FieldError::new(field, Problem::MalformedValue(format)))
}

/// Parses the name of an account's holder.
///
/// # Errors
/// Fails if it is empty or invalid.
pub fn parse_holder_name(field: &str, input: &str) -> Result<DisplayName, FieldError> {
    match staff::parse_visible_text(field, input)? {
        text if text.is_empty() => Err(FieldError::new(field, Problem::Missing)),
        text => Ok(DisplayName { text, room: Text::default(), practitioner: Default::default() }),
    }
}

/// Parses an account's role; `None` if it is unspecified.
///
/// # Errors
/// Fails if an account cannot have this role.
pub fn parse_role(field: &str, input: i32) -> Result<Option<Role>, FieldError> {
    match u8::try_from(input).ok().and_then(Role::from_number) {
        None if input == 0 => Ok(None),
        Some(role) if AccountProfile::supports_role(role) => Ok(Some(role)),
        _ => Err(FieldError::new(field, Problem::MalformedValue(t!("account-role-format").into()))),
    }
}

/// Parses a job; `None` if it is unspecified.
///
/// # Errors
/// Fails if the number is undefined.
pub fn parse_job(field: &str, input: i32) -> Result<Option<Job>, FieldError> {
    if input == 0 { Ok(None) } else { parse_enum(field, input, Job::from_number).map(Some) }
}

/// Returns the API number of an account's job.
#[must_use]
pub fn job_number(account: &Account) -> i32 {
    account.profile.job.map_or(0, |job| job as i32)
}

/// Returns a permission's name in error metadata and events, such as `DEATHS`.
#[must_use]
pub fn permission_name(permission: Permission) -> &'static str {
    let value = v1::Permission::try_from(permission as i32).expect("the numbers are the same");
    value.as_str_name().trim_start_matches("PERMISSION_")
}

/// Returns a reason's name in events, such as `EMERGENCY`.
pub(super) fn reason_name(reason: PermissionReason) -> &'static str {
    let value = v1::PermissionReason::try_from(reason as i32).expect("the numbers are the same");
    value.as_str_name().trim_start_matches("PERMISSION_REASON_")
}

fn taken_permission_message(taken: &TakenPermission) -> v1::TakenPermission {
    v1::TakenPermission {
        permission: taken.permission as i32,
        reason: taken.reason as i32,
        expire_time: time::timestamp(taken.until),
    }
}

/// Converts an account to a message, without its invitation link.
#[must_use]
pub fn account_message(view: &View, id: AccountId, account: &Account, now: Moment) -> v1::Account {
    let profile = &account.profile;
    let status = account.status(now);
    let state = match status {
        AccountStatus::Invited => State::Invited,
        AccountStatus::Expired => State::Expired,
        AccountStatus::Active => State::Active,
        AccountStatus::Locked => State::Locked,
        AccountStatus::Revoked => State::Revoked,
    };
    let name = view.display_name(StaffMember::Login { author: profile.login(id) });
    v1::Account {
        username: profile.username.to_string(),
        display_name: name.map_or_else(String::new, |name| name.text.to_string()),
        login: Some(request::author_message(profile.login(id))),
        facility: names::facility_name(view, view.surviving_facility(profile.facility)),
        manager: profile.manager,
        job: job_number(account),
        permissions: account.granted_permissions().iter().map(|it| it as i32).collect(),
        taken_permissions: account.unreviewed_permissions().map(taken_permission_message).collect(),
        state: state.into(),
        inviter: account.inviter().map(request::author_message),
        invitation_expire_time: if status == AccountStatus::Invited {
            time::timestamp(account.invitation_expires)
        } else {
            None
        },
        last_sign_in_time: time::timestamp(account.last_sign_in),
        invitation_link: String::new(),
    }
}

//! Set, take and end the permissions of staff accounts.

use super::manage_account::find_managed_account;
use crate::model::Feature;
use crate::model::{Permission, PermissionReason, Permissions, Username};
use crate::state::ApplyContext;
use crate::{Done, Rejection};

/// Sets an account's permissions. Its sessions stay valid.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct SetAccountPermissions {
    /// The account's username.
    pub username: Username,
    /// The new permissions; `None` for the defaults.
    pub permissions: Option<Permissions>,
}

impl SetAccountPermissions {
    /// Rejections, in order: [`Rejection::UnknownAccount`], [`Rejection::NotAccountManager`].
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        let (caller, id, account) = find_managed_account(context, &self.username)?;
        let permissions = self.permissions.unwrap_or_else(|| account.profile.default_permissions());
        context.state.check_grant(caller, &account, permissions)?;

        if account.permissions != self.permissions {
            context.set_permissions(account.profile.login(id), self.permissions);
        }
        Ok(Done::Empty)
    }
}

/// Gives the caller's account a permission for a limited time, unless it already has it.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct TakePermission {
    /// The permission.
    pub permission: Permission,
    /// Why the caller needs it.
    pub reason: PermissionReason,
}

impl TakePermission {
    /// Rejections, in order: [`Rejection::UnknownAccount`], [`Rejection::TakenPermissionEnded`].
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        let now = context.moment;
        let login = context.author.ok_or(Rejection::RoleMissing)?;
        let account = context
            .state
            .accounts
            .by_login(login)
            .filter(|it| it.secrets.is_some())
            .ok_or(Rejection::UnknownAccount)?;
        if account.has_permission(self.permission, now) {
            return Ok(Done::Empty);
        }

        // A manager who ended a colleague's cover has not ruled out an emergency.
        let is_new_emergency =
            |ended| self.reason == PermissionReason::Emergency && ended != self.reason;
        let ended = account
            .taken_permissions()
            .find(|it| it.permission == self.permission && now < it.until);
        if ended.is_some_and(|it| !is_new_emergency(it.reason)) {
            return Err(Rejection::TakenPermissionEnded);
        }

        context.take_permission(login, self.permission, self.reason);
        Ok(Done::Empty)
    }
}

/// Ends a taken permission, or acknowledges one that has expired. Repeating it changes nothing.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct EndTakenPermission {
    /// The account's username.
    pub username: Username,
    /// The permission.
    pub permission: Permission,
}

impl EndTakenPermission {
    /// Rejections, in order: [`Rejection::UnknownAccount`], [`Rejection::OwnPermission`].
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        let (caller, id, account) = find_managed_account(context, &self.username)?;
        if caller == account.profile.login(id)
            && context.state.level.supports(Feature::PermissionReview)
        {
            return Err(Rejection::OwnPermission);
        }

        if account.unreviewed_permissions().any(|taken| taken.permission == self.permission) {
            context.end_permission(account.profile.login(id), self.permission);
        }
        Ok(Done::Empty)
    }
}

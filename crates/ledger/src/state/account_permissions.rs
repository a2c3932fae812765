//! Checks and changes the permissions of staff accounts.

use super::{ApplyContext, State};
use crate::limits::TAKEN_PERMISSION_SECONDS;
use crate::model::{
    Account, AccountId, Author, Permission, PermissionReason, Permissions, TakenPermission,
    TakenPermissions,
};
use crate::{EventKind, Rejection, StaffEvent};

impl State {
    /// Returns a login's account, if the policy limits accounts to their permissions.
    pub fn restricted_account(&self, login: Author) -> Option<&Account> {
        let (_, policy) = self.legal_bases.policy()?;
        if policy.enforce_jobs == Some(true) { self.accounts.by_login(login) } else { None }
    }

    /// Whether a manager may give these permissions to an account. Those that the manager only took
    /// do not count, because the grant would outlast them.
    pub fn may_grant(&self, manager: Author, permissions: Permissions) -> bool {
        let own = self.accounts.by_login(manager).map(Account::granted_permissions);
        own.is_none_or(|own| permissions.iter().all(|permission| own.has(permission)))
    }

    /// Checks that a manager may replace an account's permissions with these.
    pub fn check_grant(
        &self,
        manager: Author,
        account: &Account,
        permissions: Permissions,
    ) -> Result<(), Rejection> {
        let added = permissions.without(account.granted_permissions());
        if self.may_grant(manager, added) { Ok(()) } else { Err(Rejection::NotAccountManager) }
    }
}

impl ApplyContext<'_> {
    /// Whether the caller is limited to permissions that do not include this one.
    pub fn lacks_permission(&self, permission: Permission) -> bool {
        let account = self.author.and_then(|login| self.state.restricted_account(login));
        account.is_some_and(|account| !account.has_permission(permission, self.moment))
    }

    /// Sets an account's permissions. Returns whether the account exists.
    pub fn set_permissions(&mut self, login: Author, permissions: Option<Permissions>) -> bool {
        let event = StaffEvent::PermissionsSet { login, permissions };
        self.update_account(login, event, |account| account.permissions = permissions)
    }

    /// Gives an account a permission for a limited time. Returns whether the account exists.
    pub fn take_permission(
        &mut self,
        login: Author,
        permission: Permission,
        reason: PermissionReason,
    ) -> bool {
        let until = self.moment.plus_seconds(TAKEN_PERMISSION_SECONDS);
        let taken = TakenPermission { permission, reason, until, ended: false };
        let event = StaffEvent::PermissionTaken { login, permission, reason };
        self.update_account(login, event, |account| {
            let others = account.taken_permissions().filter(|it| it.permission != permission);
            let all = others.copied().chain([taken]).collect();
            account.taken = Some(TakenPermissions { all });
        })
    }

    /// Ends a taken permission. Returns whether the account exists.
    pub fn end_permission(&mut self, login: Author, permission: Permission) -> bool {
        self.update_account(login, StaffEvent::PermissionEnded { login, permission }, |account| {
            for taken in account.taken_permissions_mut() {
                taken.ended |= taken.permission == permission;
            }
        })
    }

    fn update_account(
        &mut self,
        login: Author,
        event: StaffEvent,
        change: impl FnOnce(&mut Account),
    ) -> bool {
        let Some(account) = self.state.accounts.by_login(login) else { return false };
        let facility = self.state.surviving_facility(account.profile.facility);

        self.state.accounts.update(AccountId(login.principal), change);
        self.emit(Some(facility), EventKind::Staff(event));
        true
    }
}

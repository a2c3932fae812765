//! Invite, re-invite and revoke staff accounts, and set their jobs.

use crate::model::{
    Account, AccountId, AccountProfile, AccountStatus, Author, DisplayName, FacilityId, Job,
    Moment, Role, StaffMember, Username,
};
use crate::state::{ApplyContext, State};
use crate::{Done, EventKind, Rejection, StaffEvent};

/// Creates an account with an invitation. Repeating the command only renews an expired invitation
/// and sets the job, if it has one, so a whole staff list can safely be imported again.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct InviteAccount {
    /// The ID that a new account gets.
    pub account: AccountId,
    /// The account's username, facility and permissions.
    pub profile: AccountProfile,
    /// The holder's display name.
    pub name: DisplayName,
}

impl InviteAccount {
    /// Validates the invitation, except for the limit on the number of accounts. Returns the
    /// existing account, if there is one.
    pub(crate) fn check(
        &self,
        state: &State,
        (caller, works_at): (Author, Option<FacilityId>),
        now: Moment,
    ) -> Result<Option<(AccountId, AccountStatus)>, Rejection> {
        state.require_open_facility(self.profile.facility)?;
        let existing = state.accounts.by_username(&self.profile.username);
        let id = existing.map_or(self.account, |(id, _)| id);
        let mut profile = self.profile.clone();
        if let Some((_, existing)) = existing {
            profile.job = profile.job.or(existing.profile.job);
        }
        if !state.may_invite(caller, works_at, (id, &profile)) {
            return Err(Rejection::NotAccountManager);
        }
        let Some((_, existing)) = existing else {
            let is_free = state.accounts.get(self.account).is_none();
            return if is_free { Ok(None) } else { Err(Rejection::UsernameTaken) };
        };
        let facility = state.surviving_facility(existing.profile.facility);
        let is_same_profile =
            AccountProfile { facility, job: self.profile.job, ..existing.profile.clone() }
                == self.profile;
        // Compare display names, so that a different person with the same username does not get
        // this account's invitation link. Holders who have signed in may have changed their display
        // name since.
        let member = StaffMember::Login { author: existing.profile.login(id) };
        let is_same_name = existing.last_sign_in > Moment::ZERO
            || state.display_names.get(member).is_none_or(|name| *name == self.name);
        if !(is_same_profile && is_same_name) {
            return Err(Rejection::UsernameTaken);
        }
        Ok(Some((id, existing.status(now))))
    }

    /// Rejections, in order: [`Rejection::UnknownFacility`], [`Rejection::FacilityClosed`],
    /// [`Rejection::NotAccountManager`], [`Rejection::UsernameTaken`],
    /// [`Rejection::CatalogueFull`].
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        let caller = (context.author.ok_or(Rejection::RoleMissing)?, context.caller.facility);
        match self.check(context.state, caller, context.moment)? {
            None => {
                context.state.accounts.make_room(self.profile.facility, context.moment)?;
                context.invite_account(self.account, self.profile.clone());
                set_login_name(context, self.profile.login(self.account), self.name.clone());
            }
            Some((id, AccountStatus::Expired)) => {
                let former = context.state.accounts.get(id).map(|account| account.profile.job);
                let job = self.profile.job.or(former.unwrap_or_default());
                context.invite_account(id, AccountProfile { job, ..self.profile.clone() });
            }
            Some((id, _)) if self.profile.job.is_some() => {
                context.set_account_job(id, self.profile.job);
            }
            Some(_) => {}
        }
        Ok(Done::Empty)
    }
}

/// Gives an account a new invitation, for example after a lost phone. The account's password,
/// authenticator, sessions and previous invitation link stop working. This also reinstates a
/// revoked account.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct ReinviteAccount {
    /// The account's username.
    pub username: Username,
    /// The new role; `None` keeps it.
    pub role: Option<Role>,
    /// Whether the holder becomes a manager; `None` changes nothing.
    pub manager: Option<bool>,
}

impl ReinviteAccount {
    /// Rejections, in order: [`Rejection::UnknownAccount`], [`Rejection::NotAccountManager`].
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        let (caller, id, Account { profile: former, .. }) =
            find_managed_account(context, &self.username)?;
        let profile = AccountProfile {
            role: self.role.unwrap_or(former.role),
            manager: self.manager.unwrap_or(former.manager),
            ..former.clone()
        };
        let may_invite = |to| context.state.may_invite(caller, context.caller.facility, (id, to));
        if !(may_invite(&former) && may_invite(&profile)) {
            return Err(Rejection::NotAccountManager);
        }

        let old_login = former.login(id);
        let login = profile.login(id);
        context.invite_account(id, profile);
        let name = context.state.display_names.get(StaffMember::Login { author: old_login });
        if login != old_login
            && let Some(name) = name.cloned()
        {
            set_login_name(context, login, name);
        }
        Ok(Done::Empty)
    }
}

/// Revokes an account and ends its sessions. Revoking it again changes nothing.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct RevokeAccount {
    /// The account's username.
    pub username: Username,
}

impl RevokeAccount {
    /// Rejections: [`Rejection::UnknownAccount`].
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        let (_, id, account) = find_managed_account(context, &self.username)?;

        if !account.revoked {
            context.revoke_account(id);
        }
        Ok(Done::Empty)
    }
}

/// Sets or clears an account's job. Its password and sessions stay valid.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct SetAccountJob {
    /// The account's username.
    pub username: Username,
    /// The new job; `None` clears it.
    pub job: Option<Job>,
}

impl SetAccountJob {
    /// Rejections: [`Rejection::UnknownAccount`], [`Rejection::NotAccountManager`].
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        let (caller, id, account) = find_managed_account(context, &self.username)?;
        let permissions = account.with_job(self.job).granted_permissions();
        context.state.check_grant(caller, &account, permissions)?;

        context.set_account_job(id, self.job);
        Ok(Done::Empty)
    }
}

/// Returns the caller, and an account with its ID. The accounts of facilities that the
/// caller does not manage are reported as unknown.
pub(super) fn find_managed_account(
    context: &ApplyContext<'_>,
    username: &Username,
) -> Result<(Author, AccountId, Account), Rejection> {
    let caller = context.author.ok_or(Rejection::RoleMissing)?;
    let state = &*context.state;
    let works_at = context.caller.facility;
    let found = state.accounts.by_username(username);
    let (id, account) = found
        .filter(|(_, account)| state.may_revoke_at(caller, works_at, account.profile.facility))
        .ok_or(Rejection::UnknownAccount)?;
    Ok((caller, id, account.clone()))
}

/// Sets a login's display name, unless the table of names is full.
fn set_login_name(context: &mut ApplyContext<'_>, author: Author, name: DisplayName) {
    let member = StaffMember::Login { author };
    if context.state.display_names.has_room_for(member) {
        context.state.display_names.put(member, Some(name.clone()));
        context.emit(None, EventKind::Staff(StaffEvent::NamePut { member, name: Some(name) }));
    }
}

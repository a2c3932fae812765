//! The table of staff accounts, and the changes that operations and replays make to it.

use super::{ApplyContext, State};
use crate::digest::{Digest, record_hash};
use crate::limits::{
    ACCOUNTS_MAX, ACCOUNTS_PER_FACILITY_MAX, AUTHENTICATOR_STEP_SECONDS, INVITATION_SECONDS,
    INVITERS_MAX, REVOKED_ACCOUNT_SECONDS_MIN,
};
use crate::model::{
    Account, AccountChange, AccountId, AccountProfile, Author, FacilityId, Feature, Job, Moment,
    Role, Username,
};
use crate::{EventKind, Limit, Rejection, StaffEvent};
use imbl::{OrdMap, OrdSet};

/// The key that is hashed with each account, so that these records hash differently from those of
/// other tables in the state digest.
const DIGEST_TABLE_KEY: u64 = 161;

/// Staff accounts by ID.
#[derive(Clone, Debug, Default)]
pub(crate) struct Accounts {
    by_id: OrdMap<AccountId, Account>,
    /// Derived from `by_id`.
    by_username: OrdMap<Username, AccountId>,
    /// Derived from `by_id`.
    by_facility: OrdSet<(FacilityId, AccountId)>,
    /// The accounts with taken permissions that no manager has ended. Derived from `by_id`.
    unreviewed: OrdSet<(FacilityId, AccountId)>,
    /// The sum of the record hashes. Derived from `by_id`.
    digest: Digest,
}

impl Accounts {
    pub fn get(&self, id: AccountId) -> Option<&Account> {
        self.by_id.get(&id)
    }

    pub fn by_username(&self, username: &Username) -> Option<(AccountId, &Account)> {
        let id = *self.by_username.get(username)?;
        Some((id, self.get(id)?))
    }

    /// Returns the account that a login belongs to, even if its role has changed since.
    pub fn by_login(&self, login: Author) -> Option<&Account> {
        if AccountProfile::supports_role(login.role) {
            self.get(AccountId(login.principal))
        } else {
            None
        }
    }

    pub fn iter(&self) -> impl Iterator<Item = (AccountId, &Account)> {
        self.by_id.iter().map(|(id, account)| (*id, account))
    }

    /// Whether a facility has an account with taken permissions that no manager has ended.
    pub fn has_unreviewed(&self, facility: FacilityId) -> bool {
        let range = (facility, AccountId(0))..=(facility, AccountId(u64::MAX));
        self.unreviewed.range(range).next().is_some()
    }

    /// Iterates over the accounts in order of facility and ID, starting at `first`.
    pub fn iter_from(
        &self,
        first: (FacilityId, AccountId),
    ) -> impl Iterator<Item = (AccountId, &Account)> {
        self.by_facility.range(first..).filter_map(|(_, id)| Some((*id, self.get(*id)?)))
    }

    /// Makes room for a new account at a facility. If the facility is full, this removes the
    /// account that was revoked longest ago. A rejection changes nothing.
    pub fn make_room(&mut self, facility: FacilityId, now: Moment) -> Result<(), Rejection> {
        let colleagues = || {
            let all = self.iter_from((facility, AccountId(0)));
            all.take_while(|(_, account)| account.profile.facility == facility)
        };
        if self.by_id.len() < ACCOUNTS_MAX && colleagues().count() < ACCOUNTS_PER_FACILITY_MAX {
            return Ok(());
        }
        let revoked = colleagues().filter(|(_, account)| account.revoked);
        let oldest = revoked.map(|(id, account)| (account.sessions_ended, id)).min();
        let (_, id) = oldest
            .filter(|(at, _)| now.seconds_since(*at) >= REVOKED_ACCOUNT_SECONDS_MIN)
            .ok_or(Rejection::CatalogueFull { bound: Limit::Accounts })?;
        self.remove(id);
        Ok(())
    }

    /// Inserts or replaces an account.
    pub fn insert(&mut self, id: AccountId, account: Account) {
        self.remove(id);
        self.digest = self.digest.plus(record_hash(DIGEST_TABLE_KEY, &(id, &account)));
        self.by_username.insert(account.profile.username.clone(), id);
        self.by_facility.insert((account.profile.facility, id));
        if account.unreviewed_permissions().next().is_some() {
            self.unreviewed.insert((account.profile.facility, id));
        }
        self.by_id.insert(id, account);
    }

    fn remove(&mut self, id: AccountId) {
        if let Some(account) = self.by_id.remove(&id) {
            self.digest = self.digest.minus(record_hash(DIGEST_TABLE_KEY, &(id, &account)));
            self.unreviewed.remove(&(account.profile.facility, id));
            self.by_username.remove(&account.profile.username);
            self.by_facility.remove(&(account.profile.facility, id));
        }
    }

    /// Changes an account, and returns whether it exists.
    pub fn update(&mut self, id: AccountId, change: impl FnOnce(&mut Account)) -> bool {
        let Some(mut account) = self.get(id).cloned() else { return false };
        change(&mut account);
        self.insert(id, account);
        true
    }

    pub const fn digest(&self) -> Digest {
        self.digest
    }

    pub fn recomputed_digest(&self) -> Digest {
        self.iter()
            .fold(Digest::default(), |sum, entry| sum.plus(record_hash(DIGEST_TABLE_KEY, &entry)))
    }

    /// Whether the indexes contain exactly the stored accounts.
    pub fn is_consistent(&self) -> bool {
        let is_indexed = |(id, account): (AccountId, &Account)| {
            self.by_username.get(&account.profile.username) == Some(&id)
                && self.by_facility.contains(&(account.profile.facility, id))
                && self.unreviewed.contains(&(account.profile.facility, id))
                    == account.unreviewed_permissions().next().is_some()
        };
        [self.by_username.len(), self.by_facility.len()] == [self.by_id.len(); 2]
            && self.iter().all(is_indexed)
    }
}

impl State {
    /// Whether one person could control both logins. Every rule that needs two people asks this.
    ///
    /// A principal is one person in all roles. An inviter can use the invitation link, so logins
    /// are also one person if one invited the other, or the same person invited both. An operator
    /// who invited both does not count, because operators can issue any credentials anyway.
    pub fn may_be_same_person(&self, earlier: Author, current: Author) -> bool {
        let current_inviter = self.accounts.by_login(current).and_then(Account::inviter);
        let invited_both = |inviter: &Author| {
            inviter.role != Role::Operator
                && current_inviter.is_some_and(|other| {
                    other == *inviter
                        || other.principal == inviter.principal
                            && self.level.supports(Feature::WitnessedAuthority)
                })
        };
        let mut inviters = self.accounts.by_login(earlier).into_iter().flat_map(|it| &it.inviters);

        earlier.principal == current.principal
            || current_inviter.is_some_and(|inviter| inviter.principal == earlier.principal)
            || inviters.any(|it| it.principal == current.principal || invited_both(it))
    }

    /// Returns the facility whose accounts a login may manage. For a manager's account, that is the
    /// account's facility. For a facility login that has no account, it is the facility where the
    /// login works.
    pub fn managed_facility(
        &self,
        login: Author,
        works_at: Option<FacilityId>,
    ) -> Option<FacilityId> {
        let facility = match self.accounts.by_login(login) {
            Some(Account { profile, secrets, .. }) => {
                let is_manager = profile.manager && profile.role == login.role;
                (is_manager && secrets.is_some()).then_some(profile.facility)
            }
            None if login.role == Role::Facility => works_at,
            None => None,
        };
        facility.map(|id| self.surviving_facility(id))
    }

    /// Whether a login may revoke the accounts of a facility.
    pub fn may_revoke_at(
        &self,
        login: Author,
        works_at: Option<FacilityId>,
        facility: FacilityId,
    ) -> bool {
        login.role == Role::Operator
            || self.managed_facility(login, works_at) == Some(self.surviving_facility(facility))
    }

    /// Whether `login` may invite an account with this profile. The inviter could accept the
    /// invitation and use the account, so the account must have no rights that the inviter lacks.
    pub fn may_invite(
        &self,
        login: Author,
        works_at: Option<FacilityId>,
        (id, profile): (AccountId, &AccountProfile),
    ) -> bool {
        let policy = self.legal_bases.policy();
        let is_feeder =
            policy.is_some_and(|(_, it)| it.feed_senders().contains(&profile.login(id)));
        let adjusted = self.accounts.get(id).and_then(|it| it.with_job(profile.job).permissions);
        let permissions = adjusted.unwrap_or_else(|| profile.default_permissions());
        let is_within_own_access = profile.role == login.role
            && !profile.manager
            && !is_feeder
            && self.may_grant(login, permissions);
        AccountProfile::supports_role(profile.role)
            && self.may_revoke_at(login, works_at, profile.facility)
            && (login.role == Role::Operator || is_within_own_access)
    }
}

impl ApplyContext<'_> {
    /// Gives an account a new invitation from the caller, and creates the account if necessary. An
    /// existing account loses its secrets and sessions, and its taken permissions expire.
    pub fn invite_account(&mut self, id: AccountId, profile: AccountProfile) {
        let former = self.state.accounts.get(id);
        let mut inviters = former.map(|former| former.inviters.clone()).unwrap_or_default();
        inviters.retain(|inviter| Some(*inviter) != self.author);
        inviters.extend(self.author);
        inviters.drain(..inviters.len().saturating_sub(INVITERS_MAX));
        let change = former.map_or(AccountChange::Invited, |_| AccountChange::Reinvited);
        let mut account = Account {
            permissions: former.and_then(|it| it.with_job(profile.job).permissions),
            taken: former.and_then(|former| former.taken.clone()),
            profile,
            inviters,
            invitation: self.revision,
            invitation_expires: self.moment.plus_seconds(INVITATION_SECONDS),
            secrets: None,
            sessions_ended: former.map_or(Moment::ZERO, |_| self.moment),
            revoked: false,
            last_step: 0,
            last_sign_in: former.map_or(Moment::ZERO, |former| former.last_sign_in),
            failures: 0,
            locked_until: Moment::ZERO,
        };
        for taken in account.taken_permissions_mut() {
            taken.until = taken.until.min(self.moment);
        }

        self.state.accounts.insert(id, account);
        self.emit_account_change(id, change);
    }

    /// Revokes an account, with its invitation, secrets and sessions. Returns whether it exists.
    pub fn revoke_account(&mut self, id: AccountId) -> bool {
        let now = self.moment;
        let exists = self.state.accounts.update(id, |account| {
            account.revoked = true;
            account.secrets = None;
            account.invitation_expires = Moment::ZERO;
            account.sessions_ended = now;
        });
        self.emit_account_change(id, AccountChange::Revoked);
        exists
    }

    /// Sets an account's job. Returns whether the account exists.
    pub fn set_account_job(&mut self, id: AccountId, job: Option<Job>) -> bool {
        let Some(account) = self.state.accounts.get(id) else { return false };
        if account.profile.job != job {
            self.state.accounts.update(id, |account| *account = account.with_job(job));
            self.emit_account_change(id, AccountChange::JobSet);
        }
        true
    }

    /// Emits the event for a change to an account. A sign-in event has no facility, so that staff
    /// who watch the facility's events do not see when their colleagues work.
    pub fn emit_account_change(&mut self, account: AccountId, change: AccountChange) {
        if let Some(profile) = self.state.accounts.get(account).map(|found| found.profile.clone()) {
            let facility = (change != AccountChange::SignedIn)
                .then(|| self.state.surviving_facility(profile.facility));
            let event = StaffEvent::AccountChanged { account, profile, change };
            self.emit(facility, EventKind::Staff(event));
        }
    }

    /// Applies an account's event from the journal. Returns whether it could be replayed in full.
    pub fn replay_account_change(
        &mut self,
        id: AccountId,
        profile: AccountProfile,
        change: AccountChange,
    ) -> bool {
        let accounts = &mut self.state.accounts;
        let now = self.moment;
        match change {
            AccountChange::Invited | AccountChange::Reinvited => {
                let has_facility = self.state.facilities.get(profile.facility.0.into()).is_some();
                let can_store = match accounts.by_username(&profile.username) {
                    Some((owner, _)) => owner == id,
                    None => has_facility && accounts.make_room(profile.facility, now).is_ok(),
                };
                if can_store {
                    self.invite_account(id, profile);
                }
                can_store
            }
            // The journal does not store the password or authenticator key, so the holder needs a
            // new invitation. The invitation link that was already used must not work again.
            AccountChange::Registered => {
                accounts.update(id, |account| account.invitation_expires = Moment::ZERO);
                false
            }
            // The journal omits the authenticator code's time step, but an accepted code is at most
            // one step ahead of the clock.
            AccountChange::SignedIn => accounts.update(id, |account| {
                account.last_step = now.seconds() / AUTHENTICATOR_STEP_SECONDS + 1;
                account.last_sign_in = now;
                account.failures = 0;
            }),
            // The lock need not be restored: locks are temporary, and further failed sign-ins lock
            // the account again.
            AccountChange::Locked => true,
            AccountChange::Revoked => self.revoke_account(id),
            AccountChange::JobSet => self.set_account_job(id, profile.job),
        }
    }
}

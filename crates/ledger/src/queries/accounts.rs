//! Queries about staff accounts.

use crate::Rejection;
use crate::ledger::Ledger;
use crate::model::{Account, AccountId, Author, FacilityId, Username};
use crate::operations::InviteAccount;

impl Ledger {
    /// Returns the account with this ID.
    #[must_use]
    pub fn account(&self, id: AccountId) -> Option<&Account> {
        self.state().accounts.get(id)
    }

    /// Returns the account with this username.
    #[must_use]
    pub fn account_by_username(&self, username: &Username) -> Option<(AccountId, &Account)> {
        self.state().accounts.by_username(username)
    }

    /// Returns the account that a login belongs to.
    #[must_use]
    pub fn account_by_login(&self, login: Author) -> Option<&Account> {
        self.state().accounts.by_login(login)
    }

    /// Returns a login's account, if the policy limits accounts to their permissions.
    #[must_use]
    pub fn restricted_account(&self, login: Author) -> Option<&Account> {
        self.state().restricted_account(login)
    }

    /// Whether a facility's staff took permissions that no manager has ended.
    #[must_use]
    pub fn has_unreviewed_permissions(&self, facility: FacilityId) -> bool {
        let mut ids = self.facility_and_duplicates(facility).into_iter();
        ids.any(|id| self.state().accounts.has_unreviewed(id))
    }

    /// Iterates over all accounts in ID order.
    pub fn accounts(&self) -> impl Iterator<Item = (AccountId, &Account)> {
        self.state().accounts.iter()
    }

    /// Iterates over the accounts in order of facility and ID, starting at `first`.
    pub fn accounts_from(
        &self,
        first: (FacilityId, AccountId),
    ) -> impl Iterator<Item = (AccountId, &Account)> {
        self.state().accounts.iter_from(first)
    }

    /// Returns the facility whose staff accounts `login` may manage, if any.
    #[must_use]
    pub fn managed_facility(
        &self,
        login: Author,
        works_at: Option<FacilityId>,
    ) -> Option<FacilityId> {
        self.state().managed_facility(login, works_at)
    }

    /// Checks whether a login that works at `works_at` could issue this invitation.
    ///
    /// # Errors
    /// The rejection that the operation would get, other than for the limit on accounts.
    pub fn check_invitation(
        &self,
        invite: &InviteAccount,
        login: Author,
        works_at: Option<FacilityId>,
    ) -> Result<(), Rejection> {
        invite.check(self.state(), (login, works_at), self.moment()).map(drop)
    }

    /// Whether one person could control both logins: they have the same principal in any roles, one
    /// of them invited the other's account, or the same facility login or manager invited both.
    #[must_use]
    pub fn may_be_same_person(&self, earlier: Author, current: Author) -> bool {
        self.state().may_be_same_person(earlier, current)
    }
}

//! Staff accounts, which sign in with a password and an authenticator app.

use crate::limits::USERNAME_BYTES_MAX;
use crate::model::cluster::author::{Author, Role};
use crate::model::ids::FacilityId;
use crate::model::moment::{Moment, Revision};
use crate::model::numbered::numbered;
use crate::model::people::details::Encrypted;
use crate::model::text::Text;
use alloc::vec::Vec;

/// An account's ID, which is also the principal number of its login.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Digestible)]
pub struct AccountId(pub u64);

/// The name with which an account's holder signs in. It is unique in the cluster.
pub type Username = Text<USERNAME_BYTES_MAX>;

/// Whose account it is, and what it may do.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct AccountProfile {
    /// The username.
    pub username: Username,
    /// [`Role::Desk`] or [`Role::Facility`].
    pub role: Role,
    /// The facility at which the holder works.
    pub facility: FacilityId,
    /// Whether the holder may manage the facility's accounts.
    pub manager: bool,
}

impl AccountProfile {
    /// Whether an account can have this role. The accounts' keys are on every node, so they must
    /// not grant nationwide access.
    #[must_use]
    pub const fn supports_role(role: Role) -> bool {
        matches!(role, Role::Desk | Role::Facility)
    }

    /// Returns the login of the account with this profile.
    #[must_use]
    pub const fn login(&self, account: AccountId) -> Author {
        Author { principal: account.0, role: self.role }
    }
}

/// A staff account.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct Account {
    /// Whose account it is.
    pub profile: AccountProfile,
    /// The logins that have invited this account, the latest last. Each saw an invitation link, so
    /// each may have registered the account itself.
    pub inviters: Vec<Author>,
    /// The revision of the latest invitation. The gateway derives the link from it.
    pub invitation: Revision,
    /// When the invitation expires; [`Moment::ZERO`] once it is used or revoked.
    pub invitation_expires: Moment,
    /// The password's hash and the authenticator's key, once the invitation is accepted.
    pub secrets: Option<Encrypted>,
    /// Tokens that were issued up to this time are invalid.
    pub sessions_ended: Moment,
    /// Whether the account is revoked.
    pub revoked: bool,
    /// The time step of the last accepted code. Only later codes are accepted.
    pub last_step: u64,
    /// The time of the last sign-in; [`Moment::ZERO`] if there was none.
    pub last_sign_in: Moment,
    /// The number of failed sign-ins since the last successful one.
    pub failures: u8,
    /// Sign-ins are rejected before this time; [`Moment::MAX`] until the next invitation.
    pub locked_until: Moment,
}

impl Account {
    /// Returns the account's status at `now`.
    #[must_use]
    pub fn status(&self, now: Moment) -> AccountStatus {
        match self.secrets {
            _ if self.revoked => AccountStatus::Revoked,
            Some(_) if now < self.locked_until => AccountStatus::Locked,
            Some(_) => AccountStatus::Active,
            None if now < self.invitation_expires => AccountStatus::Invited,
            None => AccountStatus::Expired,
        }
    }

    /// Returns the login that issued the latest invitation.
    #[must_use]
    pub fn inviter(&self) -> Option<Author> {
        self.inviters.last().copied()
    }
}

/// The status of an account at one time.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum AccountStatus {
    /// Its invitation can be accepted.
    Invited,
    /// It has neither a valid invitation nor a password.
    Expired,
    /// Its holder can sign in.
    Active,
    /// It has had too many failed sign-ins.
    Locked,
    /// It was revoked.
    Revoked,
}

/// A change to an account.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible)]
#[repr(u8)]
pub enum AccountChange {
    /// The account was created with its first invitation.
    Invited = 1,
    /// The account got a new invitation, and lost its secrets and sessions.
    Reinvited = 2,
    /// The invitation was accepted.
    Registered = 3,
    /// The holder signed in.
    SignedIn = 4,
    /// Failed sign-ins locked the account.
    Locked = 5,
    /// The account was revoked.
    Revoked = 6,
}

numbered!(AccountChange: Invited, Reinvited, Registered, SignedIn, Locked, Revoked);

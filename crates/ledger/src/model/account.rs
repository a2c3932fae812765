//! Staff accounts, which sign in with a password and an authenticator app.

use crate::limits::USERNAME_BYTES_MAX;
use crate::model::cluster::author::{Author, Role};
use crate::model::ids::FacilityId;
use crate::model::moment::{Moment, Revision};
use crate::model::numbered::numbered;
use crate::model::people::details::Encrypted;
use crate::model::permission::{Permission, Permissions, TakenPermission, TakenPermissions};
use crate::model::text::Text;
use alloc::vec::Vec;

/// An account's ID. It is also the caller ID (`Author::principal`) with which the account's holder
/// acts.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Digestible, RequiredLevel)]
pub struct AccountId(pub u64);

/// The name with which an account's holder signs in. It is unique in the cluster.
pub type Username = Text<USERNAME_BYTES_MAX>;

/// What a staff member does. It selects their pages in the web UI, and their default permissions.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
#[repr(u8)]
pub enum Job {
    /// A nurse.
    Nurse = 1,
    /// A doctor of a ward or an emergency room.
    WardDoctor = 2,
    /// A doctor who sees outpatients.
    ClinicDoctor = 3,
    /// A receptionist.
    Receptionist = 4,
    /// A pharmacist.
    Pharmacist = 5,
    /// A laboratory or imaging technician.
    Laboratory = 6,
    /// An administrator of services and schedules.
    Administrator = 7,
    /// A director.
    Director = 8,
    /// A physician or operator of a regulation centre.
    #[level(Regulation)]
    Regulator = 9,
}

numbered!(
    Job: Nurse, WardDoctor, ClinicDoctor, Receptionist, Pharmacist, Laboratory, Administrator,
    Director, Regulator
);

impl Job {
    const fn permissions(self) -> &'static [Permission] {
        use Permission::*;
        match self {
            Self::Nurse => &[Booking, Beds, Clinical, Referring],
            Self::WardDoctor => &[Booking, Beds, Clinical, Referring, Deaths],
            Self::ClinicDoctor => &[Booking, Clinical, Referring, Deaths],
            Self::Receptionist => &[Booking],
            Self::Pharmacist => &[Dispensing],
            Self::Laboratory => &[Booking, Clinical],
            Self::Administrator => &[Booking, Administration],
            Self::Director => &[Booking, Beds, Referring, Evacuation, Administration],
            Self::Regulator => &[Booking, Clinical, Referring],
        }
    }
}

/// What the work of a referral desk needs, whatever the job of the person who does it.
const DESK_PERMISSIONS: &[Permission] =
    &[Permission::Booking, Permission::Clinical, Permission::Referring, Permission::Deaths];

/// An account's username, facility and permissions.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct AccountProfile {
    /// The username.
    pub username: Username,
    /// [`Role::Desk`] or [`Role::Facility`].
    pub role: Role,
    /// The facility at which the holder works.
    pub facility: FacilityId,
    /// Whether the holder may manage the facility's accounts.
    pub manager: bool,
    /// The holder's job.
    #[added(StaffJobs)]
    pub job: Option<Job>,
}

impl AccountProfile {
    /// Whether an account can have this role. Every node holds the keys that protect accounts, so
    /// an account must not have a role with nationwide access.
    #[must_use]
    pub const fn supports_role(role: Role) -> bool {
        matches!(role, Role::Desk | Role::Facility)
    }

    /// Returns the permissions of an account that nobody has adjusted. A manager has all of them,
    /// because they invite staff of every job, and could use any of those invitations.
    #[must_use]
    pub fn default_permissions(&self) -> Permissions {
        match self.job {
            Some(job) if !self.manager => {
                let of_role = if self.role == Role::Desk { DESK_PERMISSIONS } else { &[] };
                job.permissions().iter().chain(of_role).copied().collect()
            }
            _ => Permissions::ALL,
        }
    }

    /// Returns the caller identity (ID and role) with which the holder of this account acts.
    #[must_use]
    pub const fn login(&self, account: AccountId) -> Author {
        Author { principal: account.0, role: self.role }
    }
}

/// A staff account.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct Account {
    /// The account's username, facility and permissions.
    pub profile: AccountProfile,
    /// The callers who have issued an invitation for this account, oldest first. Each of them saw
    /// an invitation link, and so could have used it to take over the account.
    pub inviters: Vec<Author>,
    /// The ledger revision at which the latest invitation was issued. The gateway derives the
    /// invitation link from this revision.
    pub invitation: Revision,
    /// When the invitation expires; [`Moment::ZERO`] once it is used or revoked.
    pub invitation_expires: Moment,
    /// The password's hash and the authenticator app's key, encrypted. Set once the invitation is
    /// accepted.
    pub secrets: Option<Encrypted>,
    /// Tokens that were issued up to this time are invalid.
    pub sessions_ended: Moment,
    /// Whether the account is revoked.
    pub revoked: bool,
    /// The time step (RFC 6238) of the last accepted authenticator code. Only later codes are
    /// accepted.
    pub last_step: u64,
    /// The time of the last sign-in; [`Moment::ZERO`] if there was none.
    pub last_sign_in: Moment,
    /// The number of failed sign-ins since the last successful one.
    pub failures: u8,
    /// Sign-ins are rejected before this time. [`Moment::MAX`] means that the account stays locked
    /// until it is invited again.
    pub locked_until: Moment,
    /// The permissions that a manager set in place of the defaults.
    #[added]
    pub permissions: Option<Permissions>,
    /// The permissions that the holder took for a limited time.
    #[added]
    pub taken: Option<TakenPermissions>,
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

    /// Returns the account's permissions, without those that its holder took.
    #[must_use]
    pub fn granted_permissions(&self) -> Permissions {
        self.permissions.unwrap_or_else(|| self.profile.default_permissions())
    }

    /// Iterates over the taken permissions that no manager has ended, including expired ones.
    pub fn unreviewed_permissions(&self) -> impl Iterator<Item = &TakenPermission> {
        self.taken_permissions().filter(|taken| !taken.ended)
    }

    /// Whether the account was granted a permission, or has taken it and still holds it.
    #[must_use]
    pub fn has_permission(&self, permission: Permission, now: Moment) -> bool {
        self.granted_permissions().has(permission)
            || self.unreviewed_permissions().any(|it| it.permission == permission && now < it.until)
    }

    pub(crate) fn taken_permissions(&self) -> impl Iterator<Item = &TakenPermission> {
        self.taken.iter().flat_map(|taken| &taken.all)
    }

    pub(crate) fn taken_permissions_mut(&mut self) -> impl Iterator<Item = &mut TakenPermission> {
        self.taken.iter_mut().flat_map(|taken| &mut taken.all)
    }

    /// Returns the account with this job. A new job brings its own permissions, except that a
    /// manager's do not depend on the job.
    pub(crate) fn with_job(&self, job: Option<Job>) -> Self {
        let mut account = self.clone();
        account.profile.job = job;
        if job != self.profile.job && !self.profile.manager {
            account.permissions = None;
        }
        account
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
    /// The account has an invitation that can still be accepted.
    Invited,
    /// The account has neither a valid invitation nor a password.
    Expired,
    /// The account's holder can sign in.
    Active,
    /// The account is locked after too many failed sign-ins.
    Locked,
    /// The account was revoked.
    Revoked,
}

/// A change to an account.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible)]
#[repr(u8)]
pub enum AccountChange {
    /// The account was created with its first invitation.
    Invited = 1,
    /// The account got a new invitation, which invalidated its password, authenticator and
    /// sessions.
    Reinvited = 2,
    /// The holder accepted the invitation, and set up a password and an authenticator app.
    Registered = 3,
    /// The holder signed in.
    SignedIn = 4,
    /// Failed sign-ins locked the account.
    Locked = 5,
    /// The account was revoked.
    Revoked = 6,
    /// The holder's job changed.
    JobSet = 7,
}

numbered!(AccountChange: Invited, Reinvited, Registered, SignedIn, Locked, Revoked, JobSet);

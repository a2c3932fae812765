//! The permissions of staff accounts. They limit what a role allows, and never extend it.

use crate::model::moment::Moment;
use crate::model::numbered::numbered;
use alloc::vec::Vec;

/// A kind of work that a staff account may do.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
#[repr(u8)]
pub enum Permission {
    /// Book, move and cancel appointments, and keep patients' registrations.
    Booking = 1,
    /// Report beds, and admit and discharge patients.
    Beds = 2,
    /// Read and send results and documents; with `Referring`, also referrals' notes and files.
    Clinical = 3,
    /// Refer and triage patients.
    Referring = 4,
    /// Hand over medicines, and report stock.
    Dispensing = 5,
    /// Record a death, or undo its record.
    Deaths = 6,
    /// Evacuate the facility.
    Evacuation = 7,
    /// Change services and schedules, and read reports.
    Administration = 8,
}

numbered!(
    Permission: Booking, Beds, Clinical, Referring, Dispensing, Deaths, Evacuation, Administration
);

impl Permission {
    const fn bit(self) -> u8 {
        1 << (self as u8 - 1)
    }
}

/// A set of permissions, with one bit for each.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct Permissions(pub u8);

impl Permissions {
    /// Every permission.
    pub const ALL: Self = Self(u8::MAX);

    /// Whether the set has this permission.
    #[must_use]
    pub const fn has(self, permission: Permission) -> bool {
        self.0 & permission.bit() != 0
    }

    /// Returns the permissions that `other` lacks.
    #[must_use]
    pub const fn without(self, other: Self) -> Self {
        Self(self.0 & !other.0)
    }

    /// Iterates over the permissions in numeric order.
    pub fn iter(self) -> impl Iterator<Item = Permission> {
        Permission::ALL.into_iter().filter(move |permission| self.has(*permission))
    }
}

impl FromIterator<Permission> for Permissions {
    fn from_iter<I: IntoIterator<Item = Permission>>(permissions: I) -> Self {
        Self(permissions.into_iter().fold(0, |bits, permission| bits | permission.bit()))
    }
}

/// Why a staff member took a permission. Free text could name a patient.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
#[repr(u8)]
pub enum PermissionReason {
    /// A patient cannot wait.
    Emergency = 1,
    /// They cover for an absent colleague.
    Covering = 2,
    /// It is part of their work, and no manager has granted it yet.
    NewDuty = 3,
}

numbered!(PermissionReason: Emergency, Covering, NewDuty);

/// A permission that an account's holder took for a limited time.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible)]
pub struct TakenPermission {
    /// The permission.
    pub permission: Permission,
    /// Why they took it.
    pub reason: PermissionReason,
    /// When it expires.
    pub until: Moment,
    /// Whether a manager ended it. Until then managers see it, even if it has expired.
    pub ended: bool,
}

/// The permissions that an account's holder took.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct TakenPermissions {
    /// The latest record of each permission, oldest first.
    pub all: Vec<TakenPermission>,
}

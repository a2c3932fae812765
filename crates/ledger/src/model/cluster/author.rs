//! The caller of a command and their role.

use crate::model::ids::FacilityId;
use crate::model::numbered::numbered;
use crate::model::people::person::PersonId;
use core::fmt;

/// An authenticated caller: the ID assigned by the gateway, and the role in which the caller acts.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Digestible, RequiredLevel)]
pub struct Author {
    /// The caller's numeric ID.
    pub principal: u64,
    /// The caller's role.
    pub role: Role,
}

/// Formats as `role:principal`, such as `desk:17`.
impl fmt::Display for Author {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}:{}", self.role.as_str(), self.principal)
    }
}

impl Author {
    /// The author of a change that needs an operator, and that the cluster makes by itself.
    pub const CLUSTER: Self = Self { principal: 0, role: Role::Operator };

    /// Parses `role:principal`, such as `desk:17`. Returns `None` for any other input.
    #[must_use]
    pub fn parse(text: &str) -> Option<Self> {
        let (role, principal) = text.split_once(':')?;
        Some(Self { principal: principal.parse().ok()?, role: Role::parse(role)? })
    }
}

/// Optional details about the caller. Unset fields do not affect the digest.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct CallerContext {
    /// The facility where the caller works.
    #[added(OwnershipChecks)]
    pub facility: Option<FacilityId>,
    /// The person on whose behalf the call is made: the caller, or a patient who is present with
    /// the caller.
    #[added(OwnershipChecks)]
    pub person: Option<PersonId>,
    /// The caller's own person ID, when a citizen acts on behalf of another person.
    #[added(Representatives)]
    pub representative: Option<PersonId>,
    /// How a citizen signed in, unless it was through an identity provider.
    #[added(SessionOrigins)]
    pub session: Option<CitizenSession>,
}

/// A citizen's session that depends on a staff member or a phone.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub enum CitizenSession {
    /// A staff member opened it, and may be the one who uses it.
    AtCounter {
        /// The staff member.
        clerk: Author,
        /// The facility where they work.
        facility: Option<FacilityId>,
    },
    /// A code that was sent to the person's phone opened it.
    ByPhone {
        /// The number of the sign-in code's record.
        code: u64,
    },
}

impl CallerContext {
    /// A context with no field set.
    pub const NONE: Self =
        Self { facility: None, person: None, representative: None, session: None };

    /// Whether no field is set.
    #[must_use]
    pub const fn is_empty(&self) -> bool {
        self.facility.is_none()
            && self.person.is_none()
            && self.representative.is_none()
            && self.session.is_none()
    }
}

/// A caller's role.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Digestible, RequiredLevel)]
#[repr(u8)]
pub enum Role {
    /// A referral desk looking for a place.
    Desk = 1,
    /// A facility that reports its capacity and receives patients.
    Facility = 2,
    /// A citizen, through an app or a counter.
    Citizen = 3,
    /// An administrator of the cluster or the catalogue.
    Operator = 4,
    /// An auditor, with read-only access to care data.
    Auditor = 5,
}

numbered!(Role: Desk, Facility, Citizen, Operator, Auditor);

impl Role {
    /// Returns the role's name in lower case.
    #[must_use]
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Desk => "desk",
            Self::Facility => "facility",
            Self::Citizen => "citizen",
            Self::Operator => "operator",
            Self::Auditor => "auditor",
        }
    }

    /// Parses a lower-case role name.
    #[must_use]
    pub fn parse(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|role| role.as_str() == name)
    }

    /// Whether this role reads personal data in its own right, rather than on behalf of an
    /// institution. That is true of citizens (for their own data), operators and auditors.
    #[must_use]
    pub const fn reads_without_institution(self) -> bool {
        matches!(self, Self::Citizen | Self::Operator | Self::Auditor)
    }
}

/// A set of roles, as a bit mask indexed by role number.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash, Digestible, RequiredLevel)]
pub struct Roles(pub u8);

impl Roles {
    /// All roles, including anonymous callers.
    pub const ANY: Self = Self(u8::MAX);

    /// Returns the set of exactly these roles.
    #[must_use]
    pub const fn from_slice(roles: &[Role]) -> Self {
        let mut mask = 0;
        let mut next = 0;
        while next < roles.len() {
            mask |= 1 << roles[next] as u8;
            next += 1;
        }
        Self(mask)
    }

    /// Adds anonymous callers to the set. They use bit 0, which no role has.
    #[must_use]
    pub const fn or_anonymous(self) -> Self {
        Self(self.0 | 1)
    }

    /// Whether the set contains `role`.
    #[must_use]
    pub const fn has(self, role: Role) -> bool {
        self.0 & (1 << role as u8) != 0
    }

    /// Whether the set allows this caller; `None` is an anonymous caller.
    #[must_use]
    pub const fn allows(self, author: Option<Author>) -> bool {
        match author {
            Some(author) => self.has(author.role),
            None => self.0 & 1 != 0,
        }
    }
}

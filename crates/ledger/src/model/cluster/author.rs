//! Who asks, and in what role.

use crate::model::added::Added;
use crate::model::ids::FacilityId;
use crate::model::numbered::numbered;
use crate::model::people::person::PersonId;
use core::fmt;

/// Who asks: a number the edge gives to an authenticated caller, and in what role it acts.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Digestible)]
pub struct Author {
    /// The caller's number.
    pub principal: u64,
    /// The role it acts in.
    pub role: Role,
}

/// As people write them: `desk:17`.
impl fmt::Display for Author {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}:{}", self.role.as_str(), self.principal)
    }
}

impl Author {
    /// Whom this text names; `None` for anything else than `desk:17`.
    #[must_use]
    pub fn parse(text: &str) -> Option<Self> {
        let (role, principal) = text.split_once(':')?;
        Some(Self { principal: principal.parse().ok()?, role: Role::parse(role)? })
    }
}

/// What else is known of who asks. What is not said leaves no trace.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Digestible)]
pub struct Presence {
    /// The facility they work at.
    pub facility: Added<FacilityId>,
    /// The person they are, or who is with them: in whose name they ask.
    pub person: Added<PersonId>,
    /// The person they are, where a citizen asks in the name of another.
    pub representative: Added<PersonId>,
}

impl Presence {
    /// Nothing is said.
    pub const NONE: Self =
        Self { facility: Added(None), person: Added(None), representative: Added(None) };

    /// Whether nothing is said.
    #[must_use]
    pub const fn is_empty(&self) -> bool {
        self.facility.0.is_none() && self.person.0.is_none() && self.representative.0.is_none()
    }
}

/// The roles in which somebody uses the system.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Digestible)]
#[repr(u8)]
pub enum Role {
    /// A referral desk looking for a place.
    Desk = 1,
    /// A facility that reports its capacity and receives patients.
    Facility = 2,
    /// A citizen, through an app or a counter.
    Citizen = 3,
    /// Somebody who runs the cluster or the catalogue.
    Operator = 4,
    /// Somebody who may look and not touch.
    Auditor = 5,
}

numbered!(Role: Desk, Facility, Citizen, Operator, Auditor);

impl Role {
    /// Its word, in lower case.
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

    /// The role of this word.
    #[must_use]
    pub fn parse(word: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|role| role.as_str() == word)
    }

    /// Whether it may look at what is kept of anybody on behalf of no institution: the person
    /// themself, and those who answer for the register.
    #[must_use]
    pub const fn looks_in_own_right(self) -> bool {
        matches!(self, Self::Citizen | Self::Operator | Self::Auditor)
    }
}

/// Several roles at once: for each, the bit of its number.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash, Digestible)]
pub struct Roles(pub u8);

impl Roles {
    /// Everybody, and whoever does not say who they are.
    pub const ANYBODY: Self = Self(u8::MAX);

    /// These, and nobody else.
    #[must_use]
    pub const fn of(roles: &[Role]) -> Self {
        let (mut all, mut next) = (0, 0);
        while next < roles.len() {
            all |= 1 << roles[next] as u8;
            next += 1;
        }
        Self(all)
    }

    /// These, and whoever does not say who they are: no role has the number 0.
    #[must_use]
    pub const fn or_nobody(self) -> Self {
        Self(self.0 | 1)
    }

    /// Whether this one is among them.
    #[must_use]
    pub const fn has(self, role: Role) -> bool {
        self.0 & (1 << role as u8) != 0
    }

    /// Whether this author acts in one of them.
    #[must_use]
    pub const fn cover(self, author: Option<Author>) -> bool {
        match author {
            Some(author) => self.has(author.role),
            None => self.0 & 1 != 0,
        }
    }
}

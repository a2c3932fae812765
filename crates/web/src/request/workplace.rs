//! The five portals, one per role. Each has its own URL directory and its own session.

use i18n::{Message, t};
use wire::v1::Role;

/// A role's portal.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Workplace {
    Citizen,
    Desk,
    Ward,
    Operations,
    Auditor,
}

impl From<Workplace> for Message {
    fn from(value: Workplace) -> Self {
        match value {
            Workplace::Citizen => t!("web-workplace-citizen"),
            Workplace::Desk => t!("web-workplace-desk"),
            Workplace::Ward => t!("web-workplace-ward"),
            Workplace::Operations => t!("web-workplace-operations"),
            Workplace::Auditor => t!("web-workplace-auditor"),
        }
    }
}

/// The root path of the web UI.
pub const ROOT: &str = "/web/";

/// The relative URL of the current portal's home page.
pub const HOME: &str = "./";

impl Workplace {
    /// Every workplace.
    pub const ALL: &[Self] =
        &[Self::Citizen, Self::Desk, Self::Ward, Self::Operations, Self::Auditor];

    /// Returns the portal's URL directory.
    pub const fn code(self) -> &'static str {
        match self {
            Self::Citizen => "citizen",
            Self::Desk => "desk",
            Self::Ward => "ward",
            Self::Operations => "operator",
            Self::Auditor => "auditor",
        }
    }

    /// Returns the portal with this URL directory.
    pub fn of(code: &str) -> Option<Self> {
        Self::ALL.iter().copied().find(|one| one.code() == code)
    }

    /// Returns the path of the portal's home page.
    pub fn path(self) -> String {
        format!("{ROOT}{}/", self.code())
    }

    /// Returns the role that uses the portal.
    pub const fn role(self) -> Role {
        match self {
            Self::Citizen => Role::Citizen,
            Self::Desk => Role::Desk,
            Self::Ward => Role::Facility,
            Self::Operations => Role::Operator,
            Self::Auditor => Role::Auditor,
        }
    }
}

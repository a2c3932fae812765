//! The five portals, one per role. Each has its own URL directory and its own session.

use api::v1::Role;
use i18n::{Message, t};

/// A role's portal.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Portal {
    Citizen,
    Desk,
    Ward,
    Operations,
    Auditor,
}

impl From<Portal> for Message {
    fn from(value: Portal) -> Self {
        match value {
            Portal::Citizen => t!("web-workplace-citizen"),
            Portal::Desk => t!("web-workplace-desk"),
            Portal::Ward => t!("web-workplace-ward"),
            Portal::Operations => t!("web-workplace-operations"),
            Portal::Auditor => t!("web-workplace-auditor"),
        }
    }
}

/// The root path of the web UI.
pub const ROOT: &str = "/web/";

/// The relative URL of the current portal's home page.
pub const HOME: &str = "./";

impl Portal {
    /// Every portal.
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
    pub fn from_code(code: &str) -> Option<Self> {
        Self::ALL.iter().copied().find(|portal| portal.code() == code)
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

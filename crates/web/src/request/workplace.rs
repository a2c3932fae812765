//! The five places to work. Each has its own directory of pages, and its own login.

use i18n::{Message, t};
use wire::v1::Role;

/// A place to work.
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

/// Where all pages are.
pub const ROOT: &str = "/web/";

/// The first page of the workplace that a page belongs to.
pub const HOME: &str = "./";

impl Workplace {
    /// Every workplace.
    pub const ALL: &[Self] =
        &[Self::Citizen, Self::Desk, Self::Ward, Self::Operations, Self::Auditor];

    /// Its directory.
    pub const fn code(self) -> &'static str {
        match self {
            Self::Citizen => "citizen",
            Self::Desk => "desk",
            Self::Ward => "ward",
            Self::Operations => "operator",
            Self::Auditor => "auditor",
        }
    }

    /// The one in this directory.
    pub fn of(code: &str) -> Option<Self> {
        Self::ALL.iter().copied().find(|one| one.code() == code)
    }

    /// The path of its first page.
    pub fn path(self) -> String {
        format!("{ROOT}{}/", self.code())
    }

    /// Who works there.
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

//! The five places to work. Each has its own directory of pages, and its own login.

use terminal::catalogue;
use wire::v1::Role;

catalogue! {
    /// A place to work.
    Workplace {
        Citizen: "Mis citas" | "My appointments";
        Desk: "Mesa de referencia" | "Referral desk";
        Ward: "Camas del hospital" | "Ward";
        Operations: "Sala de situación" | "Operations room";
        Auditor: "Auditoría" | "Audit";
    }
}

/// Where all pages are.
pub const ROOT: &str = "/web/";

/// The first page of the workplace that a page belongs to.
pub const HOME: &str = "./";

impl Workplace {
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

//! The agenda's state, which is all in its URL.

use crate::request::context::RequestContext;
use crate::request::fields::{Fields, Flag};
use api::names::NameField;
use api::v1::CommitmentStatus::{self as Status, Arrived, Booked, Fulfilled, NoShow};
use serde::Deserialize;

/// The filters that may go into a URL, which a patient's name must not.
pub const FILTER_FIELDS: [&str; 6] = ["date", "practitioner", "service", "status", "skip", "view"];

/// The values of the `status` filter.
pub const STATUS_FILTERS: [(&str, Status); 4] =
    [("expected", Booked), ("waiting", Arrived), ("attended", Fulfilled), ("absent", NoShow)];

/// A side panel that is about no particular slot or visit.
#[derive(Clone, Copy, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum PanelName {
    WalkIn,
    Absence,
    Stranded,
    Filter,
}

/// A change that a booking's status does not show.
#[derive(Clone, Copy, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Done {
    Booked,
    Moved,
    MovedSeries,
    CancelledSeries,
}

#[derive(Deserialize)]
pub struct Query {
    pub date: Option<String>,
    pub practitioner: Option<u32>,
    /// A service's code.
    pub service: Option<String>,
    status: Option<String>,
    pub name: Option<String>,
    /// The number of rows, or of columns, before those shown.
    pub skip: Option<usize>,
    view: Option<String>,
    pub panel: Option<PanelName>,
    /// The number of the slot that is being booked.
    pub slot: Option<u64>,
    /// The booking whose panel is open.
    #[serde(alias = "id")]
    pub visit: Option<u64>,
    /// The booking for which the user is choosing another slot.
    #[serde(rename = "move")]
    pub moves: Option<u64>,
    /// The booking that was just changed.
    pub changed: Option<u64>,
    pub done: Option<Done>,
    /// Whether to go on to the next day that has a free slot.
    pub next_free: Flag,
}

impl Query {
    pub fn status(&self) -> Option<Status> {
        let code = self.status.as_deref()?;
        STATUS_FILTERS.iter().find(|(other, _)| *other == code).map(|(_, status)| *status)
    }

    /// Returns whether to show a list of visits instead of the grid.
    pub fn is_list(&self) -> bool {
        self.view.as_deref() == Some("list") || self.status.is_some() || self.name.is_some()
    }

    pub fn includes_service(&self, service: &str) -> bool {
        self.service.as_ref().is_none_or(|code| code == service.code())
    }

    /// Returns whether a slot, shift or booking passes the filters.
    pub fn includes(&self, practitioner: u32, service: &str) -> bool {
        self.practitioner.is_none_or(|number| number == practitioner)
            && self.includes_service(service)
    }
}

/// Returns the fields that name the patient or the booking for whom the user is seeking a slot.
pub fn search_fields(context: &RequestContext<'_>) -> Fields {
    context.fields.only(&["case", "move"])
}

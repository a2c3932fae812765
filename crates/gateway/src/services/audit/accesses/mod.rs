//! Reports of staff's access to personal data: a summary, a list, and findings of unusual access.
//! Each is computed from a bounded scan of the journal's index.

mod filter;
pub(super) mod findings;
pub(super) mod list;
mod own_patients;
mod rules;
mod scan;
pub(super) mod summary;

use api::convert::request;
use api::{names, v1};
use ledger::View;
use ledger::model::{Author, FacilityId, StaffMember};

fn viewer_message(view: &View, login: Author, facility: Option<FacilityId>) -> v1::Viewer {
    let name = view.display_name(StaffMember::Login { author: login });
    v1::Viewer {
        login: Some(request::author_message(login)),
        display_name: name.map_or_else(String::new, |name| name.text.to_string()),
        facility: facility.map_or_else(String::new, |id| names::facility_name(view, id)),
    }
}

/// Converts a count to `u32`. It always fits, because a scan reads a limited number of events.
fn count(items: usize) -> u32 {
    u32::try_from(items).unwrap_or(u32::MAX)
}

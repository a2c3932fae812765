//! A facility's patients, for desks and wards: the search, the registration, and one page each.

mod cards;
mod details;
pub mod duplicates;
mod find;
mod page;
mod picker;
mod registration;
mod waiting_list;

pub use page::{PageParts, render_with};
pub use picker::PatientPicker;

use crate::request::cases::Case;
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult};
use crate::request::fields::with;
use crate::request::portal::Portal;
use crate::ui::{self, Button};
use maud::Html;
use uuid::Uuid;

routes! {
    GET "find" => find::page;
    POST "find" => find::page;
    POST "care-patient" => find::open_or_search;
    GET "patient" => page::render;
    GET "details" => details::page;
    POST "details" => details::save;
    GET "waiting-list" => waiting_list::page;
    POST "waiting-list" => waiting_list::page;
    GET "duplicates" => duplicates::queue::page;
    POST "duplicates" => duplicates::queue::answer;
    GET "merge" => duplicates::search::page;
    POST "merge" => duplicates::search::page;
    GET "merges" => duplicates::merges::page;
    POST "unmerge" => duplicates::merges::undo;
    GET "identity-requests" => duplicates::requests::page;
    POST "identity-requests" => duplicates::requests::answer;
}

/// Returns whether the request is for one of these pages.
pub fn handles(context: &RequestContext<'_>) -> bool {
    match context.page.as_str() {
        // The desk's own form also verifies phones and records consents.
        "details" => context.portal == Some(Portal::Ward),
        "find" | "care-patient" | "patient" | "waiting-list" | "duplicates" | "merge"
        | "merges" | "unmerge" | "identity-requests" => {
            matches!(context.portal, Some(Portal::Ward | Portal::Desk))
        }
        _ => false,
    }
}

/// Renders a button that opens a patient's page. It is a form, because no URL identifies a person.
pub fn open_button(button: Button, person: &[u8]) -> Html {
    ui::optional(Uuid::from_slice(person).ok().map(|id| button.post("find", with("pick", id))))
}

/// Returns this browser's case for a patient, opening one if needed. `mark` stands for a name that
/// the user cannot read.
fn open_case(context: &RequestContext<'_>, person: &[u8], mark: &str) -> Case {
    let case = Case::find_by_person(context, person)
        .unwrap_or_else(|| Case::new(context, person).with("mark", mark));
    case.save(context);
    case
}

/// Returns the request's case, and marks its patient as present.
pub fn require_case(context: &RequestContext<'_>) -> Result<Case, PageError> {
    let closed = || context.input_error(i18n::t!("web-desk-patient-record-no-longer"));
    let case = Case::from_request(context).ok_or_else(closed)?;
    context.mark_present(&case.person());
    Ok(case)
}

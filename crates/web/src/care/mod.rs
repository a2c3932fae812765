//! Studies, medicines and documents, for citizens, desks and wards. Each list shows one patient's
//! records or, for staff who have not chosen a patient, the facility's worklist.

mod confirm;
mod consent;
mod documents;
mod frame;
mod line;
mod medicines;
mod overview;
mod parts;
mod preparation;
mod requests;
mod stock;
mod studies;
mod study_order;
mod study_search;

pub use stock::count_time;

pub use medicines::prescribe;
pub use overview::Overview;
pub use studies::{move_warning, new_results};
pub use study_search::order_form;

use crate::components::attachments;
use crate::request::context::RequestContext;
use crate::request::error::PageResult;
use crate::request::portal::Portal;

routes! {
    POST "care-consent" => consent::grant;
    GET "care-confirm" => confirm::page;
    POST "care-confirm" => confirm::page;
    GET "medicines" => medicines::page;
    POST "medicines" => medicines::page;
    GET "line" => line::page;
    POST "line" => line::change;
    GET "stock" => stock::page;
    POST "stock" => stock::page;
    GET "studies" => studies::list;
    GET "study" => studies::page;
    POST "study" => studies::change;
    GET "study-search" => study_search::page;
    GET "preparation" => preparation::page;
    POST "preparation" => preparation::page;
    GET "documents" => documents::page;
    POST "documents" => documents::change;
    POST "document-request" => requests::change;
    GET "attachment" => attachments::transfer::open;
    POST "attachment" => attachments::transfer::change;
}

/// Returns whether the request is for one of these pages.
pub fn handles(context: &RequestContext<'_>) -> bool {
    let pages = "medicines line studies study study-search documents attachment";
    let is_staff = matches!(context.portal, Some(Portal::Ward | Portal::Desk));
    match context.page.as_str() {
        "stock" | "preparation" => context.portal == Some(Portal::Ward),
        "document-request" => is_staff,
        _ if !is_staff && !frame::is_citizen(context) => false,
        page => page.starts_with("care-") || pages.split(' ').any(|it| it == page),
    }
}

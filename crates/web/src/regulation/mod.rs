//! The regulator's console: a state's open cases, its hospitals and the shift's notes. Operators
//! see the same pages for any state, without patients or actions.

mod board;
mod case;
mod console;
mod night;
mod notes;
mod redirect;

pub use case::referral_parts;
pub use console::page as console;

use crate::components::live;
use crate::request::context::RequestContext;
use crate::request::error::PageResult;
use crate::request::portal::Portal;

const CONSOLE_PAGE: &str = "regulation";
const BOARD_PAGE: &str = "regulation-board";

routes! {
    GET "regulation" => console::page;
    GET "regulation-board" => board::page;
    POST "regulation-assign" => case::assign;
    GET "regulation-redirect" => redirect::page;
    POST "regulation-redirect" => redirect::submit;
    GET "regulation-notes" => notes::page;
    POST "regulation-notes" => notes::submit;
    GET "regulation-live" => stream;
}

/// Whether the request is for one of these pages.
pub fn handles(context: &RequestContext<'_>) -> bool {
    matches!(context.portal, Some(Portal::Desk | Portal::Operations))
        && context.page.starts_with(CONSOLE_PAGE)
}

async fn stream(context: &RequestContext<'_>) -> PageResult {
    live::console_stream(context)
}

//! The message that confirms an action and says how to correct it. The action passes the message's
//! content in the query of its redirect, which holds booking and referral IDs but no personal data.

use crate::request::context::RequestContext;
use i18n::t;
use maud::{Markup, html};

/// Renders the message that confirms an action. `remedy` is an undo button, or a text that explains
/// how to correct the action. The request's `again` field indicates that the action had already
/// been carried out.
pub fn render(context: &RequestContext<'_>, text: &str, remedy: Markup) -> Markup {
    let dismiss = context.home_path() + &context.page;
    html! { div.done.row.notice {
        p role="status" {
            (text)
            @if context.fields.has("again") { " " (t!(context, "web-ward-done-before")) }
        }
        (remedy)
        a.end href=(dismiss) { (t!(context, "web-ward-dismiss")) }
    } }
}

/// Renders the placeholder of an empty list.
pub fn empty_state(text: &str) -> Markup {
    html! { p.card.hint.empty { (text) } }
}

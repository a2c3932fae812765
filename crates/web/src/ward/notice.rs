//! The message that confirms an action and says how to correct it. The action passes the message's
//! content in the query of its redirect, which holds booking and referral IDs but no personal data.

use crate::request::context::RequestContext;
use crate::request::fields::Fields;
use crate::ui::{Button, Icon, Notice};
use i18n::t;
use maud::{Html, ToHtml, html};

/// Renders the message. `remedy` is an undo button, or a text that says how to correct the action.
/// The request's `again` field indicates that the action had already been carried out.
pub fn render(context: &RequestContext<'_>, text: &str, remedy: impl ToHtml) -> Html {
    let url = context.fields.only(&["ward"]).with("board", 1).to_url("");
    let dismiss = Button::link(t!(context, "web-ward-dismiss"), url).quiet();
    let text = html! {
        (text) @if context.fields.has("again") { " " (t!(context, "web-ward-done-before")) }
    };

    Notice::success(text).action(html! { (remedy) (dismiss) }).to_html()
}

pub fn undo_button(context: &RequestContext<'_>, action: &str, fields: Fields) -> Html {
    Button::submit(t!(context, "web-ward-undo")).icon(Icon::Undo).post(action, fields)
}

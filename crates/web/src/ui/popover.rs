//! A question that opens beside its button.

use maud::{Html, ToHtml, html};

/// Renders a button that shows `content`, which has the button that acts. A live update finds it by
/// its ID, and keeps it open.
pub fn popover(id: &str, label: impl ToHtml, is_main: bool, content: impl ToHtml) -> Html {
    html! { details.more id=(id) {
        summary.btn.main[is_main] autofocus[is_main] { (label) }
        div.card.pad.stack.popover { (content) }
    } }
}

//! A question that one tap answers.

use crate::request::fields::Fields;
use crate::ui::{Button, form};
use maud::{Html, ToHtml, html};
use std::fmt::Display;

/// Renders a POST form with a button for each value of the field `name`.
pub fn answer_form(
    action: &str,
    fields: Fields,
    name: &'static str,
    answers: impl IntoIterator<Item = (impl Display, impl ToHtml)>,
) -> Html {
    let buttons = html! { div.chips {
        @for (value, label) in answers { (Button::submit(label).value(name, value)) }
    } };
    form(action, fields, buttons)
}

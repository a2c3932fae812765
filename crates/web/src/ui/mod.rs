//! The design system: the components that pages are composed of. `gallery` shows them all.
//!
//! A component takes finished texts and calls no service. Its styles are in `assets/style`. Pages
//! arrange components with the layout classes `stack`, `row`, `cols` and `chips`.

mod alert;
mod answers;
mod appointment;
mod button;
mod card;
mod chart;
mod decision;
mod field;
mod form;
mod icon;
mod label;
mod navigation;
mod notice;
mod popover;
mod progress;
mod row;
mod slot;
mod table;
mod trend;
mod week;

pub use alert::*;
pub use answers::*;
pub use appointment::*;
pub use button::*;
pub use card::*;
pub use chart::*;
pub use decision::*;
pub use field::*;
pub use form::*;
pub use icon::*;
pub use label::*;
pub use navigation::*;
pub use notice::*;
pub use popover::*;
pub use progress::*;
pub use row::*;
pub use slot::*;
pub use table::*;
pub use trend::*;
pub use week::*;

use maud::{Html, ToHtml, html};

/// Renders a value if there is one.
pub fn optional(value: Option<impl ToHtml>) -> Html {
    html! { @if let Some(value) = value { (value) } }
}

/// Returns whether `html` has no content.
pub fn is_empty(html: &Html) -> bool {
    // `Html` does not lend its text.
    html.clone().into_string().is_empty()
}

/// Appends `content` without copying what `html` already has.
fn append(html: &mut Html, content: impl ToHtml) {
    let mut text = std::mem::take(html).into_string();
    text.push_str(&content.to_html().into_string());
    *html = Html::from_already_escaped(text);
}

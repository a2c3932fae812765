//! The `near` field: the postcode, municipality or position from which to search.

use crate::request::context::RequestContext;
use crate::request::error::PageError;
use crate::request::fields::Fields;
use crate::translation::capitalize;
use crate::ui::{self, Button, Field, Icon};
use api::v1::Position;
use i18n::t;
use input::location;
use maud::{Html, html};

/// Returns the requested position.
pub fn position(context: &RequestContext<'_>) -> Result<Position, PageError> {
    let found = location::parse_location(context.fields.text("near"))
        .map_err(|error| context.invalid_input(&error))?;
    Ok(Position { latitude: found.latitude, longitude: found.longitude })
}

/// Returns the requested location's full name, or `None` if the field identifies no location.
pub fn name(context: &RequestContext<'_>) -> Option<String> {
    location::resolve(context.fields.text("near")).ok().map(|(_, name)| name)
}

/// Renders a form that opens `page` with these fields plus `near`.
pub fn form(context: &RequestContext<'_>, page: &str, fields: &Fields, button: &str) -> Html {
    let hidden = ui::hidden_inputs(&fields.clone().with("near", ""));
    html! { form.stack action=(page) { (hidden) (field(context, button)) } }
}

/// Renders the field and its button. If the request's own `near` identifies no location, it says
/// why, and has a button for each one that the user may mean.
pub fn field(context: &RequestContext<'_>, button: &str) -> Html {
    let value = context.fields.text("near");
    let unresolved = if value.is_empty() { None } else { location::resolve(value).err() };
    let error =
        unresolved.as_ref().map(|it| capitalize(&it.error.texts().into_language(context.language)));

    html! {
        (Field::text("near", t!(context, "web-near-label")).hint(t!(context, "web-near-hint"))
            .value(value).autofocus(error.is_some()).error(error).button(Button::submit(button)))
        @if let Some(unresolved) = unresolved.filter(|it| !it.suggestions.is_empty()) {
            b { (t!(context, "web-citizen-choose")) }
            // A button's value replaces the field's, because it comes later in the form.
            @for place in &unresolved.suggestions {
                (Button::submit(place.to_string()).value("near", place))
            }
        }
        small { (t!(context, "web-near-credit")) }
    }
}

/// Renders the button that opens this page again with the device's position as `near`.
pub fn locate_button(context: &RequestContext<'_>) -> Html {
    html! { button.btn type="button" data-locate=(t!(context, "web-citizen-we-could-not-get")) {
        (Icon::Pin) (t!(context, "web-citizen-use-my-location"))
    } }
}

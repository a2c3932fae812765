//! Forms. Each POST form has a fresh request ID, so that it takes effect once if submitted twice.

use crate::request::fields::Fields;
use maud::{Markup, Render, html};
use uuid::Uuid;

/// Renders fields as hidden inputs.
pub fn hidden_inputs(fields: &Fields) -> Markup {
    html! { @for (name, value) in fields.iter() { input type="hidden" name=(name) value=(value); } }
}

/// Renders the hidden inputs of a POST form: these fields and the request ID.
pub fn post_inputs(fields: Fields) -> Markup {
    hidden_inputs(&fields.with("request", Uuid::now_v7()))
}

/// Renders a POST form that stacks its content.
pub fn form(action: &str, fields: Fields, content: impl Render) -> Markup {
    html! { form.stack method="post" action=(action) { (post_inputs(fields)) (content) } }
}

/// Like [`form`], for a form with a file.
pub fn upload_form(action: &str, fields: Fields, content: impl Render) -> Markup {
    html! {
        form.stack method="post" action=(action) enctype="multipart/form-data" {
            (post_inputs(fields)) (content)
        }
    }
}

/// Renders a GET form on one line. Its fields go into the URL, so none may identify a person.
pub fn filter_form(action: &str, fields: &Fields, content: impl Render) -> Markup {
    html! { form.filters action=(action) { (hidden_inputs(fields)) (content) } }
}

/// Renders the buttons at the end of a form or page. They stay in view while it scrolls.
pub fn action_bar(buttons: impl Render) -> Markup {
    html! { div.actions { (buttons) } }
}

/// Renders short fields side by side, as many as fit.
pub fn field_grid(fields: impl Render) -> Markup {
    html! { div.fields { (fields) } }
}

//! Forms. Each POST form has a fresh request ID, so that it takes effect once if submitted twice.

use crate::request::fields::Fields;
use maud::{Html, ToHtml, html};
use uuid::Uuid;

/// Renders fields as hidden inputs.
pub fn hidden_inputs(fields: &Fields) -> Html {
    html! { @for (name, value) in fields.iter() { input type="hidden" name=(name) value=(value); } }
}

/// Renders the hidden inputs of a POST form: these fields and the request ID.
pub fn post_inputs(fields: Fields) -> Html {
    hidden_inputs(&fields.with("request", Uuid::now_v7()))
}

/// Renders a POST form that stacks its content.
pub fn form(action: &str, fields: Fields, content: impl ToHtml) -> Html {
    html! { form.stack method="post" action=(action) { (post_inputs(fields)) (content) } }
}

/// Like [`form`], for a form with a file.
pub fn upload_form(action: &str, fields: Fields, content: impl ToHtml) -> Html {
    html! {
        form.stack method="post" action=(action) enctype="multipart/form-data" {
            (post_inputs(fields)) (content)
        }
    }
}

/// Renders a GET form on one line. Its fields go into the URL, so none may identify a person.
pub fn filter_form(action: &str, fields: &Fields, content: impl ToHtml) -> Html {
    html! { form.filters action=(action) { (hidden_inputs(fields)) (content) } }
}

/// Renders the buttons at the end of a form or page. They stay in view while it scrolls.
pub fn action_bar(buttons: impl ToHtml) -> Html {
    html! { div.actions { (buttons) } }
}

/// Renders short fields side by side, as many as fit.
pub fn field_grid(fields: impl ToHtml) -> Html {
    html! { div.fields { (fields) } }
}

//! Asks before a step that cannot be undone.

use crate::components::{layout, page::Page};
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult};
use crate::request::fields::Fields;
use crate::request::portal::HOME;
use crate::ui::{self, Button, Confirmation};
use i18n::t;
use maud::Html;
use serde::Deserialize;

#[derive(Deserialize)]
struct Step {
    to: String,
    r#do: String,
    object: String,
}

/// Renders a button that asks about `object` before it submits `fields` to `page`.
pub fn button(label: &str, page: &str, fields: Fields, object: &str) -> Html {
    Button::submit(label).post("care-confirm", fields.with("to", page).with("object", object))
}

pub async fn page(context: &RequestContext<'_>) -> PageResult {
    // The error page of a rejected step links back here, without the form.
    if !context.is_post() {
        return layout::redirect(HOME);
    }

    let step: Step = context.form()?;
    let cancel = t!("web-care-confirm-cancel");
    let remove = t!("web-care-confirm-remove");
    let (question, answer) = match (&*step.to, &*step.r#do) {
        ("line", "cancel") => (t!("web-care-ask-cancel-line"), cancel),
        ("study", "cancel") => (t!("web-care-ask-cancel-study"), cancel),
        ("study", "cancel-both") => (t!("web-care-ask-cancel-both"), cancel),
        ("documents", "remove") => (t!("web-care-ask-remove"), remove),
        ("document-request", "decline") => (t!("web-care-ask-take-back"), remove),
        ("document-request", "close") => (t!("web-care-ask-close"), t!("web-care-confirm-close")),
        _ => return Err(PageError::NotFound),
    };

    let question = context.translate(question);
    let confirmation = Confirmation {
        question,
        consequences: &[&step.object, &t!(context, "web-care-irreversible")],
        confirm: Button::submit(context.translate(answer)),
        keep: Button::link(t!(context, "web-go-back"), context.home_path() + &context.back_url()),
    };
    let form =
        ui::form(&step.to, context.fields.only(&["case", "id", "do"]), confirmation.render());
    Page::new(question).own_heading().render(context, form)
}

//! What a study must examine, and why.

use super::frame;
use crate::request::context::RequestContext;
use crate::request::error::PageError;
use crate::ui::{self, Button, Card, Facts, Field, Notice};
use api::v1::{Study, StudyOrder, StudyStatus};
use i18n::t;
use ledger::limits::REASON_BYTES_MAX;
use maud::{Html, html};

/// Returns the order in the submitted form, if it has one.
pub fn submitted(context: &RequestContext<'_>) -> Option<StudyOrder> {
    let examination = context.fields.text("examination").to_owned();
    let reason = context.fields.text("reason").to_owned();
    Some(StudyOrder { examination, reason }).filter(|it| *it != StudyOrder::default())
}

/// Renders the order's fields, and why they were rejected.
pub fn inputs(
    context: &RequestContext<'_>,
    stored: Option<&StudyOrder>,
    error: Option<&PageError>,
) -> Html {
    let typed = error.and_then(|_| submitted(context));
    let order = typed.as_ref().or(stored);
    let rejected = error.and_then(PageError::rejected_field);
    let rejected = rejected.as_deref().and_then(|field| field.strip_prefix("order."));
    let field = |name: &str, label: &str, value: &str| {
        let error = error.filter(|_| rejected == Some(name));
        let field = Field::text(name, label).value(value).max_length(REASON_BYTES_MAX).required();
        field.error(error.map(|it| it.message_with_label(context, label)))
    };

    html! {
        @if let Some(error) = error.filter(|_| rejected.is_none()) {
            (Notice::error(error.message(context)))
        }
        (ui::field_grid(html! {
            (field("examination", t!(context, "care-column-examination"),
                order.map_or("", |it| &it.examination)))
            (field("reason", t!(context, "care-column-order-reason"),
                order.map_or("", |it| &it.reason)))
        }))
    }
}

/// Renders a study's order and, until the study takes place, the form that replaces it.
pub fn render(context: &RequestContext<'_>, study: &Study, error: Option<&PageError>) -> Html {
    let order = study.order.as_ref();
    if study.has_order && order.is_none() {
        return html! { small { (t!(context, "web-care-order-withheld")) } };
    }

    let is_editable = !frame::is_citizen(context)
        && context.caller.details_enabled
        && study.status() == StudyStatus::Booked;
    let label = order.map_or(t!("web-care-order-edit"), |_| t!("web-care-order-correct"));
    let save = Button::submit(t!(context, "web-ward-save"));
    let fields = frame::query_for(context, &study.name).with("do", "book");
    let form = ui::form("study", fields, html! { (inputs(context, order, error)) p { (save) } });

    html! {
        @if let Some(order) = order {
            @let facts = Facts::default()
                .with(t!(context, "care-column-examination"), &order.examination)
                .with(t!(context, "care-column-order-reason"), &order.reason);
            (Card::new(t!(context, "web-care-order")).body(facts))
        }
        @if is_editable || error.is_some() { div.screen {
            (ui::disclosure("order", context.translate(label), error.is_some(), form))
        } }
    }
}

//! The form in which a service tells its patients how to prepare.

use crate::components::page::Page;
use crate::components::{layout, places};
use crate::request::calls::linearizable;
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult};
use crate::request::fields::{Flag, with};
use crate::ui::{self, Button, Card, Field, Icon, Item, Notice};
use api::v1;
use i18n::t;
use maud::html;

#[derive(Default, serde::Deserialize)]
#[serde(default)]
struct PreparationForm {
    service: Option<String>,
    preparation: String,
    saved: Flag,
}

/// Lists the services or, given one, edits its instructions.
pub async fn page(context: &RequestContext<'_>) -> PageResult {
    let form: PreparationForm = context.form()?;
    let facility = context.facility_at(&context.caller.facility, linearizable()).await?;
    let Some(name) = &form.service else { return list(context, &facility, form.saved.is_set()) };
    let service =
        facility.services.iter().find(|it| it.name == *name).ok_or(PageError::NotFound)?;

    let label = t!(context, "web-care-preparation-text");
    let mut field = Field::text_area("preparation", label).value(&service.preparation);
    if context.is_post() {
        let name = name.clone();
        let preparation = form.preparation.clone();
        let error = match rpc_write!(
            context,
            Catalogue.set_service_preparation(SetServicePreparationRequest { name, preparation })
        ) {
            Ok(_) => return layout::redirect("preparation?saved=1"),
            Err(error) if error.is_retryable() => return Err(error),
            Err(error) => error.message_with_label(context, label),
        };
        field = field.value(&form.preparation).error(Some(error));
    }

    let content = ui::panel(html! {
        (field.hint(t!(context, "web-care-preparation-hint")).autofocus(true))
        (ui::action_bar(Button::submit(t!(context, "web-ward-save")).main()))
    });
    Page::new(t!(context, "web-care-preparation"))
        .subtitle(context.service_label(&facility, name))
        .back("preparation")
        .render(context, ui::form("preparation", with("service", name), content))
}

fn list(context: &RequestContext<'_>, facility: &v1::Facility, is_saved: bool) -> PageResult {
    let rows: Vec<_> = places::clinics(facility)
        .map(|service| {
            let url = with("service", &service.name).to_url("preparation");
            Item::link(context.service_label(facility, &service.name), url)
                .meta(&[&service.preparation])
        })
        .collect();

    let body = html! {
        @if is_saved { (Notice::success(t!(context, "web-care-preparation-saved"))) }
        @if rows.is_empty() {
            (ui::empty_state(Icon::Flask, t!(context, "web-clinic-no-services"), ""))
        } @else { (Card::default().list(rows)) }
    };
    context.page(t!(context, "web-care-preparation"), body)
}

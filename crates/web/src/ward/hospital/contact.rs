//! The facility's address and telephone.

use super::{Hospital, describe_failure, edited, original, redirect_saved};
use crate::components::places;
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult};
use crate::request::fields::with;
use crate::ui::{self, Button, Facts, Field, Icon, Notice};
use api::names::NameField;
use api::v1;
use i18n::t;
use maud::{Html, html};

/// Renders the facts beside the page's title, and the link to their form.
pub(super) fn summary(context: &RequestContext<'_>, facility: &v1::Facility) -> Html {
    let institution = places::institution_label(&facility.institution);
    let municipality =
        u16::try_from(facility.municipality).ok().and_then(geography::municipality_name);
    let facts = Facts::default()
        .with(t!(context, "web-hospital-institution"), institution)
        .with_some(t!(context, "web-hospital-municipality"), municipality)
        .with("CLUES", facility.name.clues())
        .with(t!(context, "web-hospital-telephone"), &facility.telephone);

    let edit = Button::link(t!(context, "web-hospital-edit"), "hospital-contact");
    let on_call = Button::link(t!(context, "web-transfer-on-call"), "on-call").icon(Icon::Phone);
    html! { (facts) (edit.icon(Icon::Pen)) @if context.has_beds { (on_call) } }
}

/// Renders the form.
pub async fn form(context: &RequestContext<'_>) -> PageResult {
    render(context, None).await
}

/// Saves the fields that the user changed.
pub async fn save(context: &RequestContext<'_>) -> PageResult {
    let result = rpc_write!(
        context,
        Catalogue.edit_facility(EditFacilityRequest {
            name: context.caller.facility.clone(),
            telephone: edited(context, "telephone").map(str::to_owned),
            address: edited(context, "address").map(str::to_owned),
            expected_revision: Some(context.required_field("revision")?)
        })
    );

    match result {
        Ok(_) => redirect_saved(),
        Err(failure) if failure.is_retryable() => Err(failure),
        Err(failure) => render(context, Some(&failure)).await,
    }
}

async fn render(context: &RequestContext<'_>, failure: Option<&PageError>) -> PageResult {
    let hospital = Box::pin(Hospital::fetch(context)).await?;
    let v1::Facility { address, telephone, .. } = &hospital.clinic.facility;
    let rejected = failure.and_then(PageError::rejected_field);
    let field = |name: &str, label: &str, stored: &str| {
        let failure = failure.filter(|_| rejected.as_deref() == Some(name));
        Field::text(name, label)
            .value(edited(context, name).unwrap_or(stored))
            .autofocus(rejected.as_deref().unwrap_or("address") == name)
            .error(failure.map(|failure| describe_failure(context, failure, label)))
    };

    let title = t!(context, "web-hospital-contact");
    let inputs = html! {
        @if let Some(failure) = failure.filter(|_| rejected.is_none()) {
            (Notice::error(describe_failure(context, failure, title)))
        }
        (field("address", t!(context, "web-hospital-address"), address))
        (field("telephone", t!(context, "web-hospital-telephone"), telephone)
            .hint(t!(context, "web-hospital-telephone-hint")))
        small { (t!(context, "web-hospital-contact-hint")) }
        (ui::action_bar(Button::submit(t!(context, "web-ward-save")).main()))
    };
    let hidden = with("revision", hospital.revision)
        .with(&original("address"), address)
        .with(&original("telephone"), telephone);
    hospital.render_with_form(title, ui::form("hospital-contact", hidden, inputs))
}

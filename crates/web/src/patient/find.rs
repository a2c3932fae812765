//! The page that finds or registers a patient, and then opens them.

use super::duplicates::queue;
use super::{PatientPicker, open_case};
use crate::components::page::Page;
use crate::components::{card, layout};
use crate::referrals;
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult};
use crate::ui::{self, Button, Notice};
use i18n::t;
use maud::html;

pub async fn page(context: &RequestContext<'_>) -> PageResult {
    if let Some(id) = referrals::typed_number(context.fields.text("query")) {
        return layout::redirect(&referrals::url(id));
    }
    render(context, &PatientPicker::load(context).await?)
}

/// Opens the holder of the identifier in `card`, who need not be the facility's patient, or the
/// referral that it names. Any other text is searched for.
pub async fn open_or_search(context: &RequestContext<'_>) -> PageResult {
    let page = destination(context)?;
    let text = context.fields.text("card").trim();
    if let Some(id) = referrals::typed_number(text) {
        return layout::redirect(&referrals::url(id));
    }
    if !card::resembles_identifier(text) && card::identify(context, text).is_err() {
        return render(context, &PatientPicker::search(context, text).await?);
    }

    let (person, mark) = card::register(context).await?;
    layout::redirect(&open_case(context, &person, &mark).query().to_url(page))
}

/// Returns the patient's page that the user wants.
fn destination<'a>(context: &'a RequestContext<'_>) -> Result<&'a str, PageError> {
    match context.fields.text("to") {
        "" => Ok("patient"),
        page @ ("medicines" | "studies" | "documents") => Ok(page),
        _ => Err(PageError::NotFound),
    }
}

fn render(context: &RequestContext<'_>, picker: &PatientPicker) -> PageResult {
    if let Some(patient) = picker.selected().filter(|_| picker.is_settled) {
        let case = open_case(context, &patient.person, t!(context, "web-patient-no-name"));
        let query = case.query().with_some("kept", picker.kept_details.then_some(1));
        return layout::redirect(&query.to_url(destination(context)?));
    }

    let content = ui::panel(picker.render_alone(context));
    let body = html! {
        @if context.fields.has("removed") { (Notice::success(t!(context, "web-patient-removed"))) }
        (ui::form("find", context.fields.only(&["to"]), content))
    };
    let duplicates = Button::link(t!(context, "web-duplicates-possible"), queue::PAGE).quiet();
    Page::new(t!(context, "web-ward-tab-patients")).actions(duplicates).render(context, body)
}

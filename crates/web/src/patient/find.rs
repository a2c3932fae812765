//! The page that finds or registers a patient, and then opens them.

use super::duplicates::queue;
use super::{PatientPicker, open_case};
use crate::components::page::Page;
use crate::components::{card, layout};
use crate::referrals;
use crate::referrals::typed::CaseNumber;
use crate::request::calls::linearizable;
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult, none_if_forbidden};
use crate::ui::{self, Button, Notice};
use api::names::NameField;
use api::v1;
use i18n::t;
use maud::html;

pub async fn page(context: &RequestContext<'_>) -> PageResult {
    let text = context.fields.text("query");
    if let Some(CaseNumber::Referral(id)) = CaseNumber::read(text) {
        return layout::redirect(&referrals::url(id));
    }
    render(context, &PatientPicker::load(context).await?, text).await
}

/// Opens the holder of the identifier in `card`, who need not be the facility's patient, or the
/// referral that it names. Any other text is searched for.
pub async fn open_or_search(context: &RequestContext<'_>) -> PageResult {
    let page = destination(context)?;
    let text = context.fields.text("card").trim();
    if let Some(CaseNumber::Referral(id)) = CaseNumber::read(text) {
        return layout::redirect(&referrals::url(id));
    }
    if !card::resembles_identifier(text) && card::identify(context, text).is_err() {
        return render(context, &PatientPicker::search(context, text).await?, text).await;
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

/// Returns the facility's current referral with a typed number or wristband. Either could also be
/// a chart number, so the page lists it beside the patients.
async fn find_referral(
    context: &RequestContext<'_>,
    typed: &str,
) -> Result<Option<v1::Referral>, PageError> {
    let Some(number) = CaseNumber::read(typed) else { return Ok(None) };
    let current = none_if_forbidden(referrals::fetch_incoming(context, linearizable()).await)?;

    Ok(current.into_iter().flatten().find(|referral| match &number {
        CaseNumber::Referral(id) | CaseNumber::Bare(id) => referral.id == *id,
        CaseNumber::Wristband(wristband) => referral.wristband == wristband.label,
        CaseNumber::Booking(id) => referral.commitment.number() == Some(*id),
    }))
}

async fn render(context: &RequestContext<'_>, picker: &PatientPicker, typed: &str) -> PageResult {
    if let Some(patient) = picker.selected().filter(|_| picker.is_settled) {
        let case = open_case(context, &patient.person, t!(context, "web-patient-no-name"));
        let query = case.query().with_some("kept", picker.kept_details.then_some(1));
        return layout::redirect(&query.to_url(destination(context)?));
    }

    let referral = Box::pin(find_referral(context, typed)).await?;
    let content = ui::panel(picker.render_alone(context));
    let body = html! {
        @if context.fields.has("removed") { (Notice::success(t!(context, "web-patient-removed"))) }
        @if let Some(referral) = referral {
            @let number = t!(context, "web-desk-referral-id", id = referral.id);
            @let label = referrals::with_wristband(context, number, &referral.wristband);
            (ui::panel(html! {
                p { (t!(context, "web-patient-matching-referral")) }
                p { (Button::link(label, referrals::url(referral.id))) }
            }))
        }
        (ui::form("find", context.fields.only(&["to"]), content))
    };
    let duplicates = Button::link(t!(context, "web-duplicates-possible"), queue::PAGE).quiet();
    Page::new(t!(context, "web-ward-tab-patients")).actions(duplicates).render(context, body)
}

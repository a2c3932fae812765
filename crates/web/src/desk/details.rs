//! Enters or corrects the details of the patient at the desk, and verifies their phone.

use super::{case, codes, patient, worklists};
use crate::components::layout::{self, Layout};
use crate::components::{consent, forms};
use crate::request::calls::reference_by_id;
use crate::request::cases::Case;
use crate::request::context::RequestContext;
use crate::request::details_form;
use crate::request::error::{PageError, PageResult};
use i18n::{Language, t};
use maud::{Markup, html};
use wire::v1::{self, Sex};

/// Renders the form with the stored details.
pub async fn page(context: &RequestContext<'_>) -> PageResult {
    render(context, None, None).await
}

/// Renders the form, with the `rejected` values instead of the stored ones.
async fn render(
    context: &RequestContext<'_>,
    rejected: Option<v1::PersonDetails>,
    failure: Option<PageError>,
) -> PageResult {
    let case = case::require_case(context)?;
    let stored = patient::fetch_details(context, &case.person()).await;
    let card = patient::render_case_card(context, &case, stored.as_ref());
    let stored = stored.unwrap_or_default();
    let title = t!(context, "web-desk-details");
    let initial = details_form::initial_values(&stored);
    let opened = if rejected.is_some() { &context.fields } else { &initial };
    let fields = details_form::with_originals(case.query(), opened);
    let body = html! {
        (card)
        h2 { (title) }
        @if let Some(failure) = &failure { (forms::alert(&failure.message(context))) }
        @else if context.fields.has("at") {
            (forms::success(t!(context, "web-desk-details-saved")))
        }
        div.columns {
            div.card {
                @let invalid = failure.and_then(|failure| failure.rejected_field());
                @let values = rejected.as_ref().unwrap_or(&stored);
                @if context.caller.details_enabled {
                    (forms::form("details", fields, inputs(context, values, invalid.as_deref())))
                } @else { p { (t!(context, "web-desk-details-disabled")) } }
            }
            @if !stored.phone.is_empty() && context.caller.codes_enabled {
                (phone_card(context, &case, &stored))
            }
        }
        @if !case.0.has("covered") { p.hint { (t!(context, "web-desk-details-need-basis")) } }
        p { a href=(case.query().to_url("death")) { (t!(context, "web-desk-death")) } }
    };
    worklists::page_with_counts(context, title, Layout::default(), body).await
}

fn inputs(
    context: &RequestContext<'_>,
    values: &v1::PersonDetails,
    invalid: Option<&str>,
) -> Markup {
    let input = |name: &str, kind: &str, label: &str, value: &str| {
        let is_invalid = invalid.is_some_and(|field| field.ends_with(name));
        let has_focus = invalid.map_or(name == "full_name", |_| is_invalid);
        html! { label {
            (label)
            input type=(kind) name=(name) value=(value) autocomplete="off"
                autofocus[has_focus && !context.fields.has("sent")]
                aria-invalid=[is_invalid.then_some("true")];
        } }
    };
    html! {
        (input("full_name", "text", t!(context, "web-desk-full-name"), &values.full_name))
        div.numbers {
            (input("birth_date", "date", t!(context, "web-desk-birth-date"), &values.birth_date))
            (sex_select(context, values.sex))
            (input("phone", "tel", t!(context, "web-desk-mobile"), &values.phone))
            (input("email", "email", t!(context, "web-desk-email"), &values.email))
            (input("postcode", "text", t!(context, "web-desk-postcode"), &values.postcode))
            label {
                (t!(context, "web-desk-message-language"))
                select name="language" {
                    option value="" { (t!(context, "web-desk-not-stated")) }
                    @for language in [Language::Es, Language::En] {
                        @let code = language.code();
                        option value=(code) selected[values.language == code] {
                            (t!(language, "web-english"))
                        }
                    }
                }
            }
        }
        div.actions { button.main { (t!(context, "web-desk-save-details")) } }
    }
}

/// Renders the choice of a patient's sex.
pub fn sex_select(context: &RequestContext<'_>, chosen: i32) -> Markup {
    let options = [(Sex::Female, t!("web-patient-female")), (Sex::Male, t!("web-patient-male"))];
    html! { label {
        (t!(context, "web-desk-sex"))
        select name="sex" {
            option value="" { (t!(context, "web-desk-not-stated")) }
            @for (sex, label) in options {
                option value=(sex as i32) selected[chosen == sex as i32] {
                    (crate::translation::capitalize(context.translate(label)))
                }
            }
        }
    } }
}

fn phone_card(context: &RequestContext<'_>, case: &Case, stored: &v1::PersonDetails) -> Markup {
    let needs_colleague = stored.sign_in_limited && context.caller.code_sign_in_enabled;
    html! { div.card {
        h3 { (t!(context, "web-desk-mobile")) " " (stored.phone) }
        @if stored.phone_verified { p { span.tag { (t!(context, "web-desk-phone-verified")) } } }
        @else { p.hint { (t!(context, "web-desk-verify-phone-hint")) } }
        @if needs_colleague { p.hint { (t!(context, "web-desk-verify-phone-again")) } }
        @if !stored.phone_verified || needs_colleague {
            (codes::code_forms(context, case.query().with("verify", 1), ("phone", case.query()),
                t!(context, "web-desk-verify-phone")))
        }
    } }
}

/// Saves the fields that the clerk changed.
pub async fn save(context: &RequestContext<'_>) -> PageResult {
    let case = case::require_case(context)?;
    context.mark_present(&case.person());
    let changes = details_form::changes(&context.fields).map_err(|it| context.input_error(it))?;
    let Some((changed, clear)) = changes else {
        return layout::redirect(&case.query().to_url("details"));
    };

    let person = reference_by_id(&case.person());
    let details = Some(changed);
    let saved = rpc_write!(
        context,
        Details.put_person_details(PutPersonDetailsRequest { person, details, clear })
    );
    let entered =
        details_form::from_fields(&context.fields).map_err(|it| context.input_error(it))?;
    respond(context, &case, saved.map(|saved| saved.revision), Some(entered)).await
}

/// Verifies the patient's phone with the code that they read out.
pub async fn confirm_phone(context: &RequestContext<'_>) -> PageResult {
    let case = case::require_case(context)?;
    context.mark_present(&case.person());
    let person = reference_by_id(&case.person());
    let one_time_code = consent::one_time_code(context);
    let confirmed =
        rpc_write!(context, Messages.confirm_phone(ConfirmPhoneRequest { person, one_time_code }));
    respond(context, &case, confirmed.map(|confirmed| confirmed.revision), None).await
}

async fn respond(
    context: &RequestContext<'_>,
    case: &Case,
    revision: Result<u64, PageError>,
    entered: Option<v1::PersonDetails>,
) -> PageResult {
    match revision {
        Ok(revision) => layout::redirect(&case.query().with("at", revision).to_url("details")),
        Err(failure) if failure.is_retryable() => Err(failure),
        Err(failure) => Box::pin(render(context, entered, Some(failure))).await,
    }
}

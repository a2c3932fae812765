//! Enters or corrects the details of the patient at the desk, and verifies their phone.

use super::{case, codes, patient};
use crate::components::page::Page;
use crate::components::{consent, layout};
use crate::request::calls::reference_by_id;
use crate::request::cases::Case;
use crate::request::context::RequestContext;
use crate::request::details_form;
use crate::request::error::{PageError, PageResult, fail_on_outage};
use crate::request::fields::Fields;
use crate::translation::capitalize;
use crate::ui::{self, Button, Card, Field, Notice, Tag};
use api::v1::{self, Sex};
use i18n::{Language, Message, t};
use maud::{Html, html};

/// Renders the form with the stored details.
pub async fn page(context: &RequestContext<'_>) -> PageResult {
    show(context, None).await
}

/// Renders the page. If the details were rejected, the form keeps what the clerk typed.
async fn show(context: &RequestContext<'_>, failure: Option<PageError>) -> PageResult {
    let case = case::require_case(context)?;
    context.mark_present(&case.person());
    let stored = context.fetch_details(&case.person(), context.read_consistency()).await;
    let stored = fail_on_outage(stored)?.and_then(|response| response.details);

    let is_rejected = failure.is_some() && context.page == "details";
    let values = match &stored {
        _ if is_rejected => &context.fields,
        Some(stored) => &details_form::initial_values(stored),
        None => &Fields::default(),
    };
    let hidden = details_form::with_originals(case.query(), values);
    let title = t!(context, "web-desk-details");
    let card = Card::new(title).id("details").body(html! {
        @if context.caller.details_enabled {
            (ui::form("details", hidden, inputs(context, &case, values, failure.as_ref())))
        } @else { (t!(context, "web-desk-details-disabled")) }
    });

    let phone = stored.as_ref().filter(|it| !it.phone.is_empty() && context.caller.codes_enabled);
    let body = html! {
        (patient::render_case_card(context, &case, stored.as_ref()))
        (card)
        (ui::optional(phone.map(|stored| phone_card(context, &case, stored))))
        @if !case.0.has("covered") { small { (t!(context, "web-desk-details-need-basis")) } }
        (Button::link(t!(context, "web-desk-death"), case.query().to_url("death")).quiet())
    };
    Page::new(title).own_heading().render(context, body)
}

/// The name, type and label of each field that the clerk types.
const INPUTS: [(&str, &str, Message); 5] = [
    ("full_name", "text", t!("web-desk-full-name")),
    ("birth_date", "date", t!("web-desk-birth-date")),
    ("phone", "tel", t!("web-desk-mobile")),
    ("email", "email", t!("web-desk-email")),
    ("postcode", "text", t!("web-desk-postcode")),
];

fn inputs(
    context: &RequestContext<'_>,
    case: &Case,
    values: &Fields,
    failure: Option<&PageError>,
) -> Html {
    let path = failure.and_then(PageError::rejected_field);
    let invalid = path.and_then(|path| INPUTS.iter().map(|it| it.0).find(|it| path.ends_with(it)));
    let [name, birth, phone, email, postcode] = INPUTS.map(|(name, kind, label)| {
        let label = context.translate(label);
        let error = failure.filter(|_| invalid == Some(name));
        Field::input(kind, name, label)
            .value(values.text(name))
            .error(error.map(|error| error.message_with_label(context, label)))
            .autofocus(name == invalid.unwrap_or("full_name") && !context.fields.has("sent"))
    });
    let languages = [Language::Es, Language::En].map(|it| (it.code(), t!(it, "web-english")));
    let languages = [("", t!(context, "web-desk-not-stated"))].into_iter().chain(languages);
    let language = Field::select("language", t!(context, "web-desk-message-language"), languages);
    let consent =
        Button::link(t!(context, "web-desk-record-consent"), case.query().to_url("consent"));

    html! {
        @if let (Some(failure), None) = (failure, invalid) {
            @if failure.reason() == Some(v1::ErrorReason::NeedsPermission) {
                (Notice::error(t!(context, "web-desk-details-refused")).action(consent.new_tab()))
            } @else { (Notice::error(failure.message(context))) }
        } @else if context.fields.has("at") {
            (Notice::success(t!(context, "web-desk-details-saved")))
        }
        (name)
        (ui::field_grid(html! {
            (birth) (sex_select(context).value(values.text("sex"))) (postcode)
        }))
        (ui::field_grid(html! { (phone) (email) (language.value(values.text("language"))) }))
        (ui::action_bar(Button::submit(t!(context, "web-desk-save-details")).main()))
    }
}

/// Returns the choice of a patient's sex.
pub fn sex_select(context: &RequestContext<'_>) -> Field {
    let options = [
        (String::new(), t!(context, "web-desk-not-stated").to_owned()),
        (i32::from(Sex::Female).to_string(), capitalize(t!(context, "web-patient-female"))),
        (i32::from(Sex::Male).to_string(), capitalize(t!(context, "web-patient-male"))),
    ];
    Field::select("sex", t!(context, "web-desk-sex"), options)
}

fn phone_card(context: &RequestContext<'_>, case: &Case, stored: &v1::PersonDetails) -> Card {
    let needs_colleague = stored.sign_in_limited && context.caller.code_sign_in_enabled;
    Card::new(html! { (t!(context, "web-desk-mobile")) " " (stored.phone) }).body(html! {
        @if stored.phone_verified { p { (Tag::good(t!(context, "web-desk-phone-verified"))) } }
        @else { p.soft { (t!(context, "web-desk-verify-phone-hint")) } }
        @if needs_colleague { p.soft { (t!(context, "web-desk-verify-phone-again")) } }
        @if !stored.phone_verified || needs_colleague {
            (codes::code_forms(context, case.query().with("verify", 1), ("phone", case.query()),
                t!(context, "web-desk-verify-phone")))
        }
    })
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
    respond(context, &case, saved.map(|saved| saved.revision)).await
}

/// Verifies the patient's phone with the code that they read out.
pub async fn confirm_phone(context: &RequestContext<'_>) -> PageResult {
    let case = case::require_case(context)?;
    context.mark_present(&case.person());
    let person = reference_by_id(&case.person());
    let one_time_code = consent::one_time_code(context);
    let confirmed =
        rpc_write!(context, Messages.confirm_phone(ConfirmPhoneRequest { person, one_time_code }));
    respond(context, &case, confirmed.map(|confirmed| confirmed.revision)).await
}

async fn respond(
    context: &RequestContext<'_>,
    case: &Case,
    revision: Result<u64, PageError>,
) -> PageResult {
    match revision {
        Ok(revision) => layout::redirect(&case.query().with("at", revision).to_url("details")),
        Err(failure) if failure.is_retryable() => Err(failure),
        Err(failure) => Box::pin(show(context, Some(failure))).await,
    }
}

//! The page on which a patient, or their representative, sees, changes and clears their details.

use super::{clinic, phone};
use crate::components::{datetime, forms, layout, places};
use crate::request::calls::{linearizable, reference_by_id};
use crate::request::context::RequestContext;
use crate::request::details_form::{self, FIELDS};
use crate::request::error::{PageError, PageResult};
use crate::request::fields::Fields;
use crate::translation::capitalize;
use calendar::Zone;
use i18n::{Language, Message, t};
use maud::{Markup, html};
use wire::v1::{self, PersonDetails, Sex};

/// The URL of this page with the notice that a change was saved.
pub const SAVED_URL: &str = "details?saved=1";

async fn fetch(context: &RequestContext<'_>) -> Result<v1::GetPersonDetailsResponse, PageError> {
    context.fetch_details(&context.caller.person, linearizable()).await
}

/// Fetches the patient's details for a page that also works without them. They are empty if none
/// are stored, the user may not see them, or the call fails.
pub async fn fetch_own(context: &RequestContext<'_>) -> PersonDetails {
    if !context.caller.verified && context.acting_for.is_none() {
        return PersonDetails::default();
    }
    fetch(context).await.ok().and_then(|response| response.details).unwrap_or_default()
}

/// Stores the non-empty fields of `changed`, and clears the fields named in `clear`.
pub async fn put(
    context: &RequestContext<'_>,
    changed: PersonDetails,
    clear: Vec<String>,
) -> Result<(), PageError> {
    let person = reference_by_id(&context.caller.person);
    let details = Some(changed);
    rpc_write!(
        context,
        Details.put_person_details(PutPersonDetailsRequest { person, details, clear })
    )
    .map(drop)
}

/// Returns the last two digits of the phone number.
pub fn last_phone_digits(details: &PersonDetails) -> &str {
    details.phone.get(details.phone.len().saturating_sub(2)..).unwrap_or_default()
}

/// Returns the page's title.
pub const fn title(context: &RequestContext<'_>) -> Message {
    match context.acting_for {
        None => t!("web-citizen-my-details"),
        Some(_) => t!("web-citizen-their-details"),
    }
}

/// Renders the details as a form.
pub async fn page(context: &RequestContext<'_>) -> PageResult {
    render(context, fetch(context).await?, None).await
}

/// Saves the fields that changed. After a rejection, it shows the form again as it was submitted.
pub async fn save(context: &RequestContext<'_>) -> PageResult {
    let changes = details_form::changes(&context.fields).map_err(|it| context.input_error(it))?;
    let Some((changed, emptied)) = changes else {
        return layout::redirect(SAVED_URL);
    };
    match put(context, changed, emptied).await {
        Ok(()) => layout::redirect(SAVED_URL),
        Err(failure) if failure.is_retryable() => Err(failure),
        Err(failure) => {
            let mut response = render(context, fetch(context).await?, Some(&failure)).await?;
            *response.status_mut() = failure.status();
            Ok(response)
        }
    }
}

/// Clears all of the patient's details.
pub async fn clear(context: &RequestContext<'_>) -> PageResult {
    let all = FIELDS.into_iter().chain(["home_facility"]).map(str::to_owned).collect();
    put(context, PersonDetails::default(), all).await?;
    layout::redirect("details?cleared=1")
}

async fn render(
    context: &RequestContext<'_>,
    stored: v1::GetPersonDetailsResponse,
    failure: Option<&PageError>,
) -> PageResult {
    let details = stored.details.unwrap_or_default();
    let clinic = match details.home_facility.as_str() {
        "" => None,
        name => Some(context.facility(name).await?),
    };
    let rejected = failure.and_then(PageError::rejected_field).unwrap_or_default();
    let form = Form {
        context,
        values: if failure.is_some() {
            context.fields.clone()
        } else {
            details_form::initial_values(&details)
        },
        rejected: FIELDS.into_iter().find(|name| rejected.ends_with(name)),
        error: failure.map(|failure| failure.message(context)).unwrap_or_default(),
    };
    let hidden = details_form::with_originals(Fields::default(), &form.values);
    let notices = [
        ("saved", t!("web-citizen-details-saved")),
        ("cleared", t!("web-citizen-details-cleared")),
        ("verified", t!("web-citizen-phone-now-verified")),
    ];
    let body = html! {
        @for (field, text) in notices {
            @if context.fields.has(field) { (forms::success(context.translate(text))) }
        }
        @if failure.is_some() && form.rejected.is_none() { (forms::alert(&form.error)) }
        p.hint { (t!(context, "web-citizen-details-purpose")) }
        (phone::status(context, &details))
        div.card { (forms::form("details", hidden, form.render())) }
        (clinic_card(context, clinic.as_ref()))
        h2 { (t!(context, "web-citizen-how-long-kept")) }
        p { (retention_text(context, stored.expire_time)) }
        p { a href="seen" { (t!(context, "web-citizen-accessed-data")) } }
        @if details != PersonDetails::default() { details {
            summary { (t!(context, "web-citizen-clear-details")) }
            p { (t!(context, "web-citizen-clear-details-effect")) }
            (forms::button("forget", Fields::default(), t!(context, "web-citizen-yes-clear")))
        } }
    };
    context.page(context.translate(title(context)), body)
}

fn retention_text(context: &RequestContext<'_>, expiry: Option<prost_types::Timestamp>) -> String {
    let date = Zone::MEXICO_CITY.to_local(datetime::moment(expiry)).date;
    match expiry {
        Some(_) => t!(context, "web-citizen-kept-until", day = context.format_day(date)),
        None => t!(context, "web-citizen-kept-limited").to_owned(),
    }
}

fn clinic_card(context: &RequestContext<'_>, clinic: Option<&v1::Facility>) -> Markup {
    html! { div.card {
        h2 { (t!(context, "web-citizen-usual-clinic")) }
        @if let Some(clinic) = clinic {
            p { (places::facility_label(clinic)) }
            div.pairs {
                a.button href=(clinic::CHOOSE_URL) { (t!(context, "web-citizen-change-clinic")) }
                (forms::button("clinic", Fields::default(), t!(context, "web-citizen-remove")))
            }
        } @else {
            p { (t!(context, "web-citizen-no-clinic-chosen")) }
            p { a.button href=(clinic::CHOOSE_URL) { (t!(context, "web-citizen-choose-clinic")) } }
        }
    } }
}

/// The details form, with the error of the field that the service rejected.
struct Form<'a> {
    context: &'a RequestContext<'a>,
    values: Fields,
    rejected: Option<&'static str>,
    error: String,
}

impl Form<'_> {
    fn render(&self) -> Markup {
        let context = self.context;
        let sexes = [
            (i32::from(Sex::Female).to_string(), t!(context, "web-citizen-female")),
            (i32::from(Sex::Male).to_string(), t!(context, "web-citizen-male")),
        ];
        let languages = [Language::Es, Language::En]
            .map(|language| (language.code().to_owned(), t!(language, "web-english")));
        html! {
            (self.input("full_name", t!("web-citizen-full-name"), "text", "name"))
            (self.input("birth_date", t!("web-citizen-birth-date"), "date", "bday"))
            (self.select("sex", t!("web-citizen-sex"), &sexes))
            (self.input("phone", t!("web-citizen-mobile"), "tel", "tel"))
            (self.input("email", t!("web-citizen-email"), "email", "email"))
            (self.select("language", t!("web-citizen-message-language"), &languages))
            (self.input("postcode", t!("web-citizen-postcode"), "text", "postal-code"))
            p { button.main.wide { (t!(context, "web-citizen-save")) } }
        }
    }

    fn label(&self, name: &str, label: Message) -> Markup {
        let label = self.context.translate(label);
        html! {
            label for=(name) { (label) }
            @if self.rejected == Some(name) {
                // The error identifies the rejected field by its path in the API request.
                @let path = format!("details.{name}");
                @let error = self.error.replace(&capitalize(&path), label).replace(&path, label);
                div id="error" { (forms::alert(&error)) }
            }
        }
    }

    fn input(&self, name: &str, label: Message, kind: &str, autocomplete: &str) -> Markup {
        let is_rejected = self.rejected == Some(name);
        // Turn off autocomplete for a representative, whose browser would fill in their own
        // details.
        let autocomplete = if self.context.acting_for.is_some() { "off" } else { autocomplete };
        html! {
            (self.label(name, label))
            input id=(name) name=(name) type=(kind) value=(self.values.text(name))
                autocomplete=(autocomplete) autofocus[is_rejected]
                aria-invalid=[is_rejected.then_some("true")]
                aria-describedby=[is_rejected.then_some("error")];
        }
    }

    fn select(&self, name: &str, label: Message, options: &[(String, &str)]) -> Markup {
        html! {
            (self.label(name, label))
            select id=(name) name=(name) {
                option value="" { (t!(self.context, "web-citizen-not-given")) }
                @for (value, text) in options {
                    option value=(value) selected[self.values.text(name) == value] { (text) }
                }
            }
        }
    }
}

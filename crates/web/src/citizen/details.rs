//! The page on which a patient, or their representative, sees, changes and clears their details.

use super::{clinic, copies, phone};
use crate::components::{hours, layout};
use crate::request::calls::{linearizable, reference_by_id};
use crate::request::context::RequestContext;
use crate::request::details_form::{self, FIELDS};
use crate::request::error::{PageError, PageResult};
use crate::request::fields::Fields;
use crate::translation::capitalize;
use crate::ui::{self, Button, Card, Field, Notice};
use api::v1::{self, PersonDetails, Sex};
use i18n::{Language, Message, t};
use maud::{Html, html};
use output::tables::NO_FACILITY;

/// The URL of this page with the notice that a change was saved.
pub const SAVED_URL: &str = "details?saved=1";

async fn fetch(context: &RequestContext<'_>) -> Result<v1::GetPersonDetailsResponse, PageError> {
    context.fetch_details(&context.caller.person, linearizable()).await
}

/// Fetches the patient's details for a page that also works without them. Returns `None` if none
/// are stored, the user may not see them, or the call fails.
pub async fn fetch_own(context: &RequestContext<'_>) -> Option<PersonDetails> {
    if !context.caller.verified && context.acting_for.is_none() {
        return None;
    }
    context.optional(t!("web-unavailable-details"), fetch(context).await)?.details
}

/// Returns whether messages can reach the patient.
pub fn has_contact(details: Option<&PersonDetails>) -> bool {
    details.is_some_and(|details| !details.phone.is_empty() || !details.email.is_empty())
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
pub fn last_phone_digits(details: &PersonDetails) -> Option<&str> {
    details.phone.get(details.phone.len().checked_sub(2)?..)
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
    show(context, None).await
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
            let mut response = show(context, Some(&failure)).await?;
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

async fn show(context: &RequestContext<'_>, failure: Option<&PageError>) -> PageResult {
    let stored = fetch(context).await?;
    let details = stored.details.filter(|details| *details != PersonDetails::default());
    let clinic = match details.as_ref().filter(|details| !details.home_facility.is_empty()) {
        Some(details) => Some(context.facility(&details.home_facility).await?),
        None => None,
    };

    let values = match (failure, &details) {
        (Some(_), _) => context.fields.clone(),
        (None, Some(details)) => details_form::initial_values(details),
        (None, None) => Fields::default(),
    };
    let notices = [
        ("saved", t!("web-citizen-details-saved")),
        ("cleared", t!("web-citizen-details-cleared")),
        ("copy_removed", t!("web-citizen-copy-removed")),
        ("verified", t!("web-citizen-phone-now-verified")),
    ];
    let clear = Button::submit(t!(context, "web-citizen-yes-clear")).danger();

    let body = html! {
        @for (field, text) in notices {
            @if context.fields.has(field) { (Notice::success(context.translate(text))) }
        }
        @if let Some(details) = &details { (phone::status(context, details)) }
        (ui::panel(form(context, &values, failure)))
        (clinic_card(context, clinic.as_ref()))
        (copies::render(context).await?)
        (Card::new(t!(context, "web-citizen-how-long-kept")).body(html! {
            @if let Some(day) = stored.expire_time.map(|it| context.format_date(it, NO_FACILITY)) {
                (t!(context, "web-citizen-kept-until", day))
            } @else { (t!(context, "web-citizen-kept-limited")) }
        }))
        @if details.is_some() {
            (ui::disclosure("clear", t!(context, "web-citizen-clear-details"), false, html! {
                p { (t!(context, "web-citizen-clear-details-effect")) }
                (clear.post("forget", Fields::default()))
            }))
        }
    };
    context.page(context.translate(title(context)), body)
}

fn clinic_card(context: &RequestContext<'_>, clinic: Option<&v1::Facility>) -> Card {
    let card = Card::new(t!(context, "web-citizen-usual-clinic"));
    match clinic {
        Some(clinic) => card.list([hours::facility_row(clinic, false)]).foot(html! {
            (Button::link(t!(context, "web-citizen-change-clinic"), clinic::URL))
            (Button::submit(t!(context, "web-citizen-remove")).post("clinic", Fields::default()))
        }),
        None => card
            .body(t!(context, "web-citizen-no-clinic-chosen"))
            .foot(Button::link(t!(context, "web-citizen-choose-clinic"), clinic::URL)),
    }
}

/// Renders the form, with the error beside the field that the service rejected.
fn form(context: &RequestContext<'_>, values: &Fields, failure: Option<&PageError>) -> Html {
    let path = failure.and_then(PageError::rejected_field);
    let mut error = failure.map(|failure| failure.message(context));
    let mut input = |name, label, kind, autocomplete| {
        // The error identifies the rejected field by its path in the API request.
        let error = path.as_ref().filter(|path| path.ends_with(name)).and_then(|path| {
            Some(error.take()?.replace(&capitalize(path), label).replace(path, label))
        });
        // A representative's browser would fill in their own details.
        let autocomplete = if context.acting_for.is_some() { "off" } else { autocomplete };
        let field = Field::input(kind, name, label).value(values.text(name));
        field.autocomplete(autocomplete).autofocus(error.is_some()).error(error)
    };
    let select = |name, label, [first, second]: [(String, &str); 2]| {
        let none = (String::new(), t!(context, "web-citizen-not-given"));
        Field::select(name, label, [none, first, second]).value(values.text(name))
    };
    let sexes = [
        (i32::from(Sex::Female).to_string(), t!(context, "web-citizen-female")),
        (i32::from(Sex::Male).to_string(), t!(context, "web-citizen-male")),
    ];
    let languages =
        [Language::Es, Language::En].map(|it| (it.code().into(), t!(it, "web-english")));

    let fields = [
        input("full_name", t!(context, "web-citizen-full-name"), "text", "name"),
        input("birth_date", t!(context, "web-citizen-birth-date"), "date", "bday"),
        select("sex", t!(context, "web-citizen-sex"), sexes),
        input("phone", t!(context, "web-citizen-mobile"), "tel", "tel"),
        input("email", t!(context, "web-citizen-email"), "email", "email"),
        select("language", t!(context, "web-citizen-message-language"), languages),
        input("postcode", t!(context, "web-citizen-postcode"), "text", "postal-code"),
    ];
    let content = html! {
        (ui::optional(error.map(Notice::error)))
        small { (t!(context, "web-citizen-details-purpose")) }
        @for field in fields { (field) }
        (ui::action_bar(Button::submit(t!(context, "web-citizen-save")).main()))
    };
    ui::form("details", details_form::with_originals(Fields::default(), values), content)
}

//! Identifies a person from a scanned credential or a typed identifier.

use crate::components::tabs::BOARD_URL;
use crate::request::calls::person_reference;
use crate::request::context::RequestContext;
use crate::request::error::PageError;
use crate::request::portal::Portal;
use crate::ui::{self, Button, Icon};
use api::v1::person_reference::Person;
use i18n::t;
use identity::{Day, PresentationTime, SignedCredential};
use input::values;
use maud::{Html, html};
use prost::bytes::Bytes;
use uuid::Uuid;

/// The longest input that is treated as typed: a CURP with a space after each character. Longer
/// input is read as a scanned credential.
const TYPED_CHARACTERS_MAX: usize = 36;

/// Renders the desk's home link and search box, once the user is signed in. It is a POST form,
/// because what is typed may identify a person.
pub fn search_box(context: &RequestContext<'_>, has_focus: bool) -> Html {
    let label = t!(context, "web-desk-search-box");
    let home = context.home_path();
    let typed = context.fields.only(if has_focus { &["card", "need"] } else { &[] });

    html! { @if !context.caller.facility.is_empty() {
        a.home.row.tight href={ (home) (BOARD_URL) } {
            (Icon::Home) span { (t!(context, "web-desk-home")) }
        }
        form.find role="search" method="post" action=(home) {
            (ui::post_inputs(typed.only(&["need"])))
            input.input id="find" type="search" name="card" value=(typed.text("card")) required
                autofocus[has_focus] autocomplete="off" spellcheck="false" aria-label=(label)
                placeholder=(label);
            (Button::submit(html! { span { (t!(context, "web-desk-open-2")) } }).icon(Icon::Find))
        }
    } }
}

/// Returns today's date, in the form used to check a credential's validity.
pub fn today(context: &RequestContext<'_>) -> Day {
    ledger::model::Day::from_moment(context.now).into()
}

/// Returns the ID of the person in the `card` field, and a short label for them. Registers a CURP
/// that is new.
pub async fn register(context: &RequestContext<'_>) -> Result<(Bytes, String), PageError> {
    match identify(context, context.fields.text("card").trim())?.0 {
        Person::Curp(curp) => {
            let mark = format!("CURP {}…", &curp[..4]);
            let person = person_reference(Person::Curp(curp));
            let registered =
                rpc_write!(context, People.register_person(RegisterPersonRequest { person }))?;
            Ok((registered.number, mark))
        }
        Person::Number(number) => Ok((number, t!(context, "web-desk-credential").to_owned())),
        Person::Temporary(_) => Err(PageError::NotFound),
    }
}

/// Returns whether a text is meant as an identifier, even if mistyped: unlike a name, a date or a
/// phone, it has a word with several letters and digits.
pub fn resembles_identifier(text: &str) -> bool {
    let is_mixed = |word: &str| {
        word.matches(char::is_alphabetic).count() >= 4
            && word.matches(char::is_numeric).count() >= 4
    };
    text.split_whitespace().any(is_mixed)
}

/// Parses a scanned credential, a CURP or a person's ID. Also returns the credential's generation
/// number, which is 0 for a CURP or an ID.
pub fn identify(context: &RequestContext<'_>, text: &str) -> Result<(Person, u32), PageError> {
    if let Ok(number) = values::parse_person_id(text.trim()) {
        return Ok((Person::Number(Bytes::copy_from_slice(number.as_bytes())), 0));
    }
    if text.len() <= TYPED_CHARACTERS_MAX {
        let curp = values::parse_curp(text).map_err(|error| context.invalid_input(&error))?;
        return Ok((Person::Curp(curp), 0));
    }
    let verifier = context
        .site
        .settings
        .verifier
        .as_ref()
        .ok_or_else(|| context.input_error(t!("web-server-cannot-check")))?;
    let unreadable = || context.input_error(t!("web-credential-unreadable-expired"));
    let signed = SignedCredential::from_text(text).map_err(|_| unreadable())?;
    let presented = PresentationTime { day: today(context), at_seconds: context.now.seconds() };
    let credential = verifier.verify(&signed, presented).map_err(|_| unreadable())?.credential;
    Ok((
        Person::Number(api::convert::request::person_bytes(Some(credential.person))),
        credential.generation.into(),
    ))
}

/// Returns the last digits of a person's ID, which are enough to tell apart the people of one
/// family.
pub fn short_id(number: &[u8]) -> String {
    hex::encode_upper(Vec::from_iter(number.iter().skip(14).copied()))
}

/// Returns the person ID of the demo's patient, so that demo users, who have no credential to scan,
/// can select a patient.
pub async fn demo_person(context: &RequestContext<'_>) -> Option<Uuid> {
    let token = crate::request::caller::demo_token(context, Portal::Citizen).await?;
    Uuid::from_slice(&crate::request::caller::fetch_caller(context, &token).await.ok()?.person).ok()
}

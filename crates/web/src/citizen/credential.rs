//! Shows the patient's credential on a phone screen.

use crate::components::{card, layout, places};
use crate::request::calls::reference_by_id;
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult};
use crate::ui::{self, Notice};
use api::limits::QR_CODE_VALID_DAYS;
use api::v1::{self, CredentialStatus};
use i18n::{Message, t};
use identity::{Credential, Day, SignedCredential};
use maud::html;
use output::drawing::QrImage;

/// Fetches the user's registry record. Returns an empty one for an unverified account.
pub async fn fetch_own_person(context: &RequestContext<'_>) -> Result<v1::Person, PageError> {
    if !context.caller.verified && context.acting_for.is_none() {
        return Ok(v1::Person::default());
    }
    context.fetch_person(reference_by_id(&context.caller.person)).await
}

/// Signs a short-lived copy of the user's credential for the on-screen QR code, or returns the
/// message that explains why there is none.
fn sign_credential(
    context: &RequestContext<'_>,
    person: &v1::Person,
) -> Result<SignedCredential, Message> {
    if !context.caller.verified || context.caller.clerk.is_some() {
        return Err(t!("web-citizen-see-code-account-verified"));
    }
    let issued = card::today(context);
    let valid_credential = || {
        let current = person.credential.as_ref()?;
        let until = Day::parse(&current.until_date).filter(|until| issued < *until)?;
        (current.status() == CredentialStatus::Active).then_some(Credential {
            person: api::convert::request::parse_person_id("", &person.number).ok()??,
            generation: current.generation.try_into().ok()?,
            expires: issued.plus(QR_CODE_VALID_DAYS)?.min(Day(until.0 - 1)),
            issued,
        })
    };
    let credential = valid_credential().ok_or(t!("web-citizen-no-valid-credential"))?;
    let signer =
        context.site.settings.signer.as_ref().ok_or(t!("web-citizen-code-cannot-shown"))?;
    signer.issue(credential).map_err(|_| t!("web-citizen-code-cannot-shown"))
}

/// Renders the user's coverage and credential code.
pub async fn page(context: &RequestContext<'_>) -> PageResult {
    let person = fetch_own_person(context).await?;
    let institutions = places::institution_labels(&person.institution_codes);

    let body = html! {
        @if !institutions.is_empty() {
            p.soft { (t!(context, "web-citizen-covered-institutions", institutions)) }
        }
        @match sign_credential(context, &person) {
            Ok(code) => {
                (ui::panel(html! {
                    img.qr src="code.png" alt=(t!(context, "web-citizen-credential-qr-code"));
                    p { (t!(context, "web-citizen-show-code-counter", days = QR_CODE_VALID_DAYS)) }
                }))
                (ui::disclosure("text", t!(context, "web-citizen-show-code-text"), false,
                    html! { pre { (code.to_text()) } }))
            }
            Err(reason) => (Notice::warning(context.translate(reason))),
        }
    };
    context.page(t!(context, "web-citizen-my-credential"), body)
}

/// Returns the QR code as a PNG.
pub async fn picture(context: &RequestContext<'_>) -> PageResult {
    let code = sign_credential(context, &fetch_own_person(context).await?)
        .map_err(|_| PageError::NotFound)?;
    let picture = QrImage::encode(&code).and_then(|picture| picture.png(4));
    Ok(layout::content_response("image/png", picture.map_err(|_| PageError::NotFound)?))
}

//! Shows the patient's credential on a phone screen.

use crate::components::{card, frame, places};
use crate::request::calls::numbered;
use crate::request::failure::{Answer, Failure};
use crate::request::visit::Visit;
use i18n::{Message, t};
use identity::{Credential, Day, SignedCredential};
use maud::html;
use output::drawing::Picture;
use wire::v1::{self, CredentialStatus};

/// The validity of an on-screen code, in days. It is short because screenshots are easily shared.
const GOOD_DAYS: u32 = 7;

/// Fetches the user's registry record. Returns an empty one for an unverified account.
pub async fn person(visit: &Visit<'_>) -> Result<v1::Person, Failure> {
    if !visit.caller.verified && visit.acting.is_none() {
        return Ok(v1::Person::default());
    }
    let person = numbered(&visit.caller.person);
    Ok(ask!(visit, People.get_person(GetPersonRequest { person }))?.person.unwrap_or_default())
}

/// Signs the user's credential code, or returns the text that explains why there is none.
fn signed(visit: &Visit<'_>, person: &v1::Person) -> Result<SignedCredential, Message> {
    if !visit.caller.verified {
        return Err(t!("web-citizen-see-code-account-verified"));
    }
    let issued = card::today(visit);
    let good = || {
        let held = person.credential.as_ref()?;
        let until = Day::parse(&held.until_date).filter(|until| issued < *until)?;
        (held.status() == CredentialStatus::Active).then_some(Credential {
            person: wire::convert::request::person("", &person.number).ok()??,
            generation: held.generation.try_into().ok()?,
            expires: issued.plus(GOOD_DAYS)?.min(Day(until.0 - 1)),
            issued,
        })
    };
    let credential = good().ok_or(t!("web-citizen-no-valid-credential"))?;
    let signer = visit.site.settings.signer.as_ref().ok_or(t!("web-citizen-code-cannot-shown"))?;
    signer.issue(credential).map_err(|_| t!("web-citizen-code-cannot-shown"))
}

/// Renders the user's coverage and credential code.
pub async fn page(visit: &Visit<'_>) -> Answer {
    let person = person(visit).await?;
    let body = html! {
        @if !person.institution_codes.is_empty() {
            p {
                (t!(visit, "web-citizen-covered-institutions",
                    institutions = places::institutions(&person.institution_codes)))
            }
        }
        @match signed(visit, &person) {
            Ok(code) => {
                img.code src="code.png" alt=(t!(visit, "web-citizen-credential-qr-code"));
                p { (t!(visit, "web-citizen-show-code-counter", days = GOOD_DAYS)) }
                details {
                    summary { (t!(visit, "web-citizen-code-text")) } pre { (code.to_text()) }
                }
            }
            Err(why) => { p { (visit.say(why)) } }
        }
    };
    visit.page(t!(visit, "web-citizen-my-credential"), body)
}

/// Returns the QR code as a PNG.
pub async fn picture(visit: &Visit<'_>) -> Answer {
    let code = signed(visit, &person(visit).await?).map_err(|_| Failure::NoPage)?;
    let picture = Picture::of(&code).and_then(|picture| picture.png(4));
    Ok(frame::content("image/png", picture.map_err(|_| Failure::NoPage)?))
}

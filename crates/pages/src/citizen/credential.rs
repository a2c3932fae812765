//! The credential on a telephone's screen.

use crate::calls::numbered;
use crate::failure::{Answer, Failure};
use crate::visit::Visit;
use crate::{card, frame, places};
use identity::{Credential, Day, Picture, SignedCredential};
use maud::html;
use terminal::catalogue;
use wire::v1::{self, CredentialStatus};

catalogue! {
    /// What is said of the credential.
    Text {
        Title: "Mi credencial" | "My credential";
        Covered: "Te atiende: {}." | "You are covered by: {}.";
        Code: "Código QR de tu credencial" | "Your credential's QR code";
        Show: "Muestra este código en la ventanilla. Una copia vale hasta {} días."
            | "Show this code at the counter. A copy is good for up to {} days.";
        Spelled: "El código como texto" | "The code as text";
        None: "No tienes una credencial vigente. Pídela en tu clínica; mientras, basta tu CURP."
            | "You have no valid credential. Ask your clinic; until then your CURP will do.";
        Unverified: "Para ver tu código, verifica tu cuenta. Mientras, usa tu tarjeta o tu CURP."
            | "To see your code, have your account verified. Until then use your card or CURP.";
        NoCode: "Aquí no se puede mostrar tu código. Usa tu tarjeta o tu CURP."
            | "Your code cannot be shown here. Use your card or your CURP.";
    }
}

/// For how long a code from a screen is good: a picture of it is easily passed on.
const GOOD_DAYS: u32 = 7;

/// What the register has of the visitor; nothing for an account that is not verified.
pub async fn person(visit: &Visit<'_>) -> Result<v1::Person, Failure> {
    if !visit.caller.verified && visit.acting.is_none() {
        return Ok(v1::Person::default());
    }
    let person = numbered(&visit.caller.person);
    Ok(ask!(visit, People.get_person(GetPersonRequest { person }))?.person.unwrap_or_default())
}

/// Their code, or why there is none.
fn signed(visit: &Visit<'_>, person: &v1::Person) -> Result<SignedCredential, Text> {
    if !visit.caller.verified {
        return Err(Text::Unverified);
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
    let credential = good().ok_or(Text::None)?;
    let signer = visit.site.settings.signer.as_ref().ok_or(Text::NoCode)?;
    signer.issue(credential).map_err(|_| Text::NoCode)
}

/// Who covers them, and their code.
pub async fn page(visit: &Visit<'_>) -> Answer {
    let person = person(visit).await?;
    let body = html! {
        @if !person.institution_codes.is_empty() {
            p { (visit.fill(Text::Covered, &[&places::institutions(&person.institution_codes)])) }
        }
        @match signed(visit, &person) {
            Ok(code) => {
                img.code src="code.png" alt=(visit.say(Text::Code));
                p { (visit.fill(Text::Show, &[&GOOD_DAYS])) }
                details { summary { (visit.say(Text::Spelled)) } pre { (code.to_text()) } }
            }
            Err(why) => { p { (visit.say(why)) } }
        }
    };
    visit.page(visit.say(Text::Title), body)
}

/// The code as a picture.
pub async fn picture(visit: &Visit<'_>) -> Answer {
    let code = signed(visit, &person(visit).await?).map_err(|_| Failure::NoPage)?;
    let picture = Picture::of(&code).and_then(|picture| picture.png(4));
    Ok(frame::content("image/png", picture.map_err(|_| Failure::NoPage)?))
}

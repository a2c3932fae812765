//! Whom a scanned or typed card means.

use crate::request::failure::Failure;
use crate::request::visit::Visit;
use crate::request::workplace::Workplace;
use i18n::{Message, t};
use identity::{Day, Presented, SignedCredential};
use input::values;
use prost::bytes::Bytes;
use uuid::Uuid;
use wire::v1::person_reference::Person;

/// Characters of a CURP with a space after each: what is longer came from a scanner.
const TYPED_MAX: usize = 36;

/// Today, as credentials count days.
pub fn today(visit: &Visit<'_>) -> Day {
    ledger::model::Day::of(visit.now).into()
}

/// Whom a credential's code, a CURP or a person's number means; of a credential also which of
/// theirs it is, else 0.
pub fn read(visit: &Visit<'_>, text: &str) -> Result<(Person, u32), Failure> {
    let wrong = |text: Message| Failure::Wrong(visit.say(text).to_owned());
    if let Ok(number) = values::person(text.trim()) {
        return Ok((Person::Number(Bytes::copy_from_slice(number.as_bytes())), 0));
    }
    if text.len() <= TYPED_MAX {
        let curp = values::curp(text).map_err(|error| error.texts().into_language(visit.language));
        return Ok((Person::Curp(curp.map_err(Failure::Wrong)?), 0));
    }
    let verifier = visit
        .site
        .settings
        .verifier
        .as_ref()
        .ok_or_else(|| wrong(t!("web-server-cannot-check")))?;
    let signed = SignedCredential::from_text(text)
        .map_err(|_| wrong(t!("web-credential-misread-expired")))?;
    let presented = Presented { day: today(visit), at_seconds: visit.now.seconds() };
    let said = verifier
        .verify(&signed, presented)
        .map_err(|_| wrong(t!("web-credential-misread-expired")))?
        .credential;
    Ok((
        Person::Number(wire::convert::request::person_bytes(Some(said.person))),
        said.generation.into(),
    ))
}

/// The end of a person's number: enough to tell the people of one desk or family apart.
pub fn mark(number: &[u8]) -> String {
    number.iter().skip(14).map(|byte| format!("{byte:02X}")).collect()
}

/// The number of a demo's citizen: whoever tries a demo has no card.
pub async fn of_trial(visit: &Visit<'_>) -> Option<Uuid> {
    let token = crate::request::caller::trial_token(visit, Workplace::Citizen).await?;
    Uuid::from_slice(&crate::request::caller::caller(visit, &token).await.ok()?.person).ok()
}

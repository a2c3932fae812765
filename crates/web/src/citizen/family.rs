//! Acting for a child, a parent or a dependant: the citizen's pages, served under `for-KEY/`.

use super::credential;
use crate::components::representatives::{self as told, key};
use crate::components::{forms, frame};
use crate::request::failure::{Answer, Failure};
use crate::request::fields::Fields;
use crate::request::visit::Visit;
use i18n::{Message, t};
use maud::{Markup, html};
use uuid::Uuid;
use wire::v1::RepresentationKind;

/// Pages that are only for the user's own account. Another person's credential would let the user
/// sign in as them.
const OWN: [&str; 6] = ["credential", "code.png", "subscription", "family", "dismiss", "whom"];

/// Pages about consents and history, which helpers may not open.
const NO_HELPERS: [&str; 4] = ["permissions", "seen", "receipt", "verify"];
/// Pages that need a verified account.
const RECORDS: [&str; 6] =
    ["subscription", "credential", "family", "permissions", "seen", "receipt"];

/// Switches the request to act for the person in its path. Returns whether the page is available to
/// representatives.
pub fn act_for(visit: &mut Visit<'_>) -> Result<bool, Failure> {
    let found = visit.caller.represents.iter().find(|one| key(one) == visit.whom).cloned();
    let found = found.ok_or_else(|| {
        Failure::Wrong(t!(visit, "web-citizen-not-represent-person-no").to_owned())
    })?;
    visit.acting = Some(found.clone());
    visit.present = Uuid::from_slice(&found.person).unwrap_or_default().into();
    // A helper cannot give consent, just like an unverified account.
    visit.caller.verified = found.kind() != RepresentationKind::Helper;
    visit.caller.person = found.person;
    visit.caller.represents.clear();
    if !visit.caller.verified && NO_HELPERS.contains(&visit.page.as_str()) {
        return Err(Failure::Wrong(t!(visit, "web-citizen-person-themself").to_owned()));
    }
    Ok(!OWN.contains(&visit.page.as_str()))
}

/// Returns whether a page is available to the user, who may be acting for another person.
pub fn is_offered(visit: &Visit<'_>, page: &str) -> bool {
    match visit.acting {
        None => visit.caller.verified || !RECORDS.contains(&page),
        Some(_) => !OWN.contains(&page) && (visit.caller.verified || !NO_HELPERS.contains(&page)),
    }
}

/// Returns a link to this page for each person that the user represents.
pub fn links(visit: &Visit<'_>, page: &str) -> Vec<(String, String)> {
    let all = visit.caller.represents.iter();
    all.map(|one| (told::person(visit, one), format!("for-{}/{page}", key(one)))).collect()
}

/// Asks who the appointment is for. It is the first question for representatives.
pub async fn whom(visit: &Visit<'_>) -> Answer {
    let mut all = vec![(t!(visit, "web-citizen-me").to_owned(), "book".to_owned())];
    all.extend(links(visit, "book"));
    let body = html! {
        (forms::choices(all)) p.hint { (t!(visit, "web-citizen-book-child-mother-anybody")) }
    };
    visit.page(t!(visit, "web-citizen-appointment-2"), body)
}

/// Renders the people that the user represents, and the user's representatives.
pub async fn page(visit: &Visit<'_>) -> Answer {
    let for_you = credential::person(visit).await?.representatives;
    // The previous read was linearizable, so this later one is up to date too.
    let for_others = crate::request::caller::caller(visit, &visit.token).await?.represents;
    let list = |title: Message, cards: Vec<Markup>| {
        html! {
            h2 { (visit.say(title)) }
            @if cards.is_empty() { p { (t!(visit, "web-citizen-nobody")) } }
            @for card in cards { (card) }
        }
    };
    let card = |title: String, one| told::card(visit, &title, one, Fields::default());
    let others = for_others.iter().map(|one| card(told::person(visit, one), one));
    let own = for_you.iter().map(|one| card(told::representative(visit, one), one));
    let body = html! {
        p { (t!(visit, "web-citizen-book-child-mother-anybody")) }
        (list(t!("web-citizen-whom-act"), others.collect()))
        (list(t!("web-citizen-acts"), own.collect()))
    };
    visit.page(t!(visit, "web-citizen-my-family"), body)
}

/// Ends a representation in either direction.
pub async fn dismiss(visit: &Visit<'_>) -> Answer {
    let mut all = credential::person(visit).await?.representatives;
    all.extend_from_slice(&visit.caller.represents);
    told::dismiss(visit, &all).await?;
    frame::see("family")
}

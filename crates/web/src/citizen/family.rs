//! Acting for a child, a parent or a ward: the citizen's own pages, under `for-KEY/`.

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

/// Pages about the visitor's own login. Another's credential would let them sign in as the other.
const OWN: [&str; 6] = ["credential", "code.png", "subscription", "family", "dismiss", "whom"];

/// Pages about permissions and the past.
const NO_HELPERS: [&str; 4] = ["permissions", "seen", "receipt", "verify"];
/// Pages that an account shows once it is verified.
const RECORDS: [&str; 6] =
    ["subscription", "credential", "family", "permissions", "seen", "receipt"];

/// Makes a visit one for whom its path names; says whether its page can be for another.
pub fn act_for(visit: &mut Visit<'_>) -> Result<bool, Failure> {
    let found = visit.caller.represents.iter().find(|one| key(one) == visit.whom).cloned();
    let found = found.ok_or_else(|| {
        Failure::Wrong(t!(visit, "web-citizen-not-represent-person-no").to_owned())
    })?;
    visit.acting = Some(found.clone());
    visit.present = Uuid::from_slice(&found.person).unwrap_or_default().into();
    // A helper's word is no permission, like that of an account that nobody has verified.
    visit.caller.verified = found.kind() != RepresentationKind::Helper;
    visit.caller.person = found.person;
    visit.caller.represents.clear();
    if !visit.caller.verified && NO_HELPERS.contains(&visit.page.as_str()) {
        return Err(Failure::Wrong(t!(visit, "web-citizen-person-themself").to_owned()));
    }
    Ok(!OWN.contains(&visit.page.as_str()))
}

/// Whether a page is of use to the visitor, who may act for another.
pub fn is_offered(visit: &Visit<'_>, page: &str) -> bool {
    match visit.acting {
        None => visit.caller.verified || !RECORDS.contains(&page),
        Some(_) => !OWN.contains(&page) && (visit.caller.verified || !NO_HELPERS.contains(&page)),
    }
}

/// A link to a page of each one for whom they act.
pub fn links(visit: &Visit<'_>, page: &str) -> Vec<(String, String)> {
    let all = visit.caller.represents.iter();
    all.map(|one| (told::person(visit, one), format!("for-{}/{page}", key(one)))).collect()
}

/// The first question, for those who act for somebody.
pub async fn whom(visit: &Visit<'_>) -> Answer {
    let mut all = vec![(t!(visit, "web-citizen-me").to_owned(), "book".to_owned())];
    all.extend(links(visit, "book"));
    let body = html! {
        (forms::choices(all)) p.hint { (t!(visit, "web-citizen-book-child-mother-anybody")) }
    };
    visit.page(t!(visit, "web-citizen-appointment-2"), body)
}

/// For whom they act, and who acts for them.
pub async fn page(visit: &Visit<'_>) -> Answer {
    let for_you = credential::person(visit).await?.representatives;
    // That read has everything acknowledged, and so has this one after it.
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

/// Ends one of either kind.
pub async fn dismiss(visit: &Visit<'_>) -> Answer {
    let mut all = credential::person(visit).await?.representatives;
    all.extend_from_slice(&visit.caller.represents);
    told::dismiss(visit, &all).await?;
    frame::see("family")
}

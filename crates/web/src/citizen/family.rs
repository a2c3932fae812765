//! Lets a citizen act for a child, a parent or a dependant. The usual citizen pages are then served
//! under `for-KEY/`, where `CA_KEY_FILE` identifies the representation.

use super::credential;
use crate::components::representatives::{self as shared, url_key};
use crate::components::{forms, layout};
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult};
use crate::request::fields::Fields;
use i18n::{Message, t};
use maud::{Markup, html};
use uuid::Uuid;
use wire::v1::RepresentationKind;

/// Pages that a user may open only for their own account, not for a person they represent. For
/// example, that person's credential would let the user sign in as them.
const OWN_ACCOUNT_PAGES: [&str; 6] =
    ["credential", "code.png", "subscription", "family", "dismiss", "whom"];

/// Pages about consents and history. A representative of the kind `Helper`, who may only book,
/// cannot open them.
const HELPER_DENIED_PAGES: [&str; 4] = ["permissions", "seen", "receipt", "verify"];
/// Pages that need a verified account.
const VERIFIED_PAGES: [&str; 6] =
    ["subscription", "credential", "family", "permissions", "seen", "receipt"];

/// Switches the request to act for the represented person that its `for-KEY/` path identifies.
/// Returns whether the requested page is available to representatives.
pub fn act_for(context: &mut RequestContext<'_>) -> Result<bool, PageError> {
    let representation = context
        .caller
        .represents
        .iter()
        .find(|entry| url_key(entry) == context.subject_key)
        .cloned();
    let representation = representation.ok_or_else(|| {
        PageError::InvalidInput(t!(context, "web-citizen-not-represent-person").to_owned())
    })?;
    context.acting_for = Some(representation.clone());
    context.present_patient = Uuid::from_slice(&representation.person).unwrap_or_default().into();
    // A representative of the kind `Helper` cannot give consent, so treat them like an unverified
    // account, which cannot either.
    context.caller.verified = representation.kind() != RepresentationKind::Helper;
    context.caller.person = representation.person;
    context.caller.represents.clear();
    if !context.caller.verified && HELPER_DENIED_PAGES.contains(&context.page.as_str()) {
        return Err(PageError::InvalidInput(t!(context, "web-citizen-only-patient").to_owned()));
    }
    Ok(!OWN_ACCOUNT_PAGES.contains(&context.page.as_str()))
}

/// Returns whether a page is available to the user, who may be acting for another person.
pub fn is_page_available(context: &RequestContext<'_>, page: &str) -> bool {
    match context.acting_for {
        None => context.caller.verified || !VERIFIED_PAGES.contains(&page),
        Some(_) => {
            !OWN_ACCOUNT_PAGES.contains(&page)
                && (context.caller.verified || !HELPER_DENIED_PAGES.contains(&page))
        }
    }
}

/// Returns a link to this page for each person that the user represents.
pub fn represented_links(context: &RequestContext<'_>, page: &str) -> Vec<(String, String)> {
    let all = context.caller.represents.iter();
    all.map(|entry| {
        (shared::represented_label(context, entry), format!("for-{}/{page}", url_key(entry)))
    })
    .collect()
}

/// Asks who the appointment is for. It is the first question for representatives.
pub async fn choose_patient(context: &RequestContext<'_>) -> PageResult {
    let mut all = vec![(t!(context, "web-citizen-me").to_owned(), "book".to_owned())];
    all.extend(represented_links(context, "book"));
    let body = html! {
        (forms::link_list(all)) p.hint { (t!(context, "web-citizen-book-child-mother-another")) }
    };
    context.page(t!(context, "web-citizen-appointment-2"), body)
}

/// Renders the people that the user represents, and the user's representatives.
pub async fn page(context: &RequestContext<'_>) -> PageResult {
    let representatives = credential::fetch_own_person(context).await?.representatives;
    // The read above was linearizable, so the server has caught up and this second read is also up
    // to date.
    let represented =
        crate::request::caller::fetch_caller(context, &context.token).await?.represents;
    let list = |title: Message, cards: Vec<Markup>| {
        html! {
            h2 { (context.translate(title)) }
            @if cards.is_empty() { p { (t!(context, "web-citizen-nobody")) } }
            @for card in cards { (card) }
        }
    };
    let card = |title: String, entry| shared::card(context, &title, entry, Fields::default());
    let others =
        represented.iter().map(|entry| card(shared::represented_label(context, entry), entry));
    let own = representatives
        .iter()
        .map(|entry| card(shared::representative_label(context, entry), entry));
    let body = html! {
        p { (t!(context, "web-citizen-book-child-mother-another")) }
        (list(t!("web-citizen-people-represent"), others.collect()))
        (list(t!("web-citizen-representatives"), own.collect()))
    };
    context.page(t!(context, "web-citizen-my-family"), body)
}

/// Ends a representation in which the user is either the representative or the represented person.
pub async fn end_representation(context: &RequestContext<'_>) -> PageResult {
    let mut all = credential::fetch_own_person(context).await?.representatives;
    all.extend_from_slice(&context.caller.represents);
    shared::end_representation(context, &all).await?;
    layout::redirect("family")
}

//! Lets a citizen act for a child, a parent or a dependant. The usual citizen pages are then served
//! under `for-KEY/`, where `KEY` identifies the representation.

use super::{credential, details};
use crate::components::representatives::{self as shared, url_key};
use crate::components::{forms, layout};
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult};
use crate::request::fields::Fields;
use i18n::{Message, t};
use maud::{Markup, html};
use uuid::Uuid;
use wire::v1::{self, RepresentationKind};

/// Pages that a user may open only for their own account, not for a person they represent. For
/// example, that person's credential would let the user sign in as them.
const OWN_ACCOUNT_PAGES: [&str; 6] =
    ["credential", "code.png", "subscription", "family", "dismiss", "whom"];

/// Pages about consents, history and details. A representative of the kind `Helper`, who may only
/// book, cannot open them.
const PAGES_DENIED_TO_HELPERS: [&str; 10] = [
    "documents",
    "permissions",
    "seen",
    "receipt",
    "verify",
    "details",
    "forget",
    "clinic",
    "code",
    "phone",
];
/// Pages that the services deny to a session that only one staff member vouched for.
const RECORD_PAGES: [&str; 8] =
    ["medicines", "documents", "seen", "receipt", "subscription", "credential", "code", "phone"];
/// Pages that need a verified account.
const VERIFIED_ONLY_PAGES: [&str; 10] = [
    "medicines",
    "documents",
    "subscription",
    "credential",
    "family",
    "permissions",
    "seen",
    "receipt",
    "details",
    "clinic",
];

/// Switches the request to act for the represented person that its `for-KEY/` path identifies.
/// Returns whether the requested page is available to representatives.
pub async fn act_as_representative(context: &mut RequestContext<'_>) -> Result<bool, PageError> {
    let representation = context
        .caller
        .represents
        .iter()
        .find(|entry| url_key(entry) == context.subject_key)
        .cloned();
    let representation = representation
        .ok_or_else(|| context.input_error(t!("web-citizen-not-represent-person")))?;
    switch_to(context, representation);
    if !context.caller.verified && PAGES_DENIED_TO_HELPERS.contains(&context.page.as_str()) {
        return Err(context.input_error(t!("web-citizen-only-patient")));
    }
    let is_available = !OWN_ACCOUNT_PAGES.contains(&context.page.as_str());
    if is_available {
        context.caller.display_name = details::fetch_own(context).await.full_name;
    }
    Ok(is_available)
}

fn switch_to(context: &mut RequestContext<'_>, representation: v1::Representation) {
    context.acting_for = Some(representation.clone());
    context.present_patient = Uuid::from_slice(&representation.person).unwrap_or_default().into();
    // A representative of the kind `Helper` cannot give consent, so treat them like an unverified
    // account, which cannot either.
    context.caller.verified = representation.kind() != RepresentationKind::Helper;
    context.caller.person = representation.person;
    context.caller.represents.clear();
}

/// A person whom the user represents.
pub struct Relative<'a> {
    /// A copy of the request's context whose calls act for this person.
    pub context: RequestContext<'a>,
    /// The record that authorises the user to act for this person.
    pub representation: v1::Representation,
    /// This person's details; empty if none are stored or the user may not see them.
    pub details: v1::PersonDetails,
}

impl<'a> Relative<'a> {
    /// Fetches the represented person of each representation in `all`.
    pub async fn fetch_all(own: &RequestContext<'a>, all: &[v1::Representation]) -> Vec<Self> {
        let mut relatives = Vec::new();
        for representation in all.iter().cloned() {
            let mut context = RequestContext::new(own.site, own.services.clone(), own.head.clone());
            context.token = own.token.clone();
            context.caller = own.caller.clone();
            switch_to(&mut context, representation.clone());
            let details = details::fetch_own(&context).await;
            relatives.push(Self { context, representation, details });
        }
        relatives
    }

    /// Returns the relative's name or, if it is unknown, their relationship and short ID.
    pub fn label(&self) -> String {
        match self.details.full_name.as_str() {
            "" => shared::represented_label(&self.context, &self.representation),
            name => name.to_owned(),
        }
    }

    /// Returns the relationship and age to show beside the relative's name. It is empty if the name
    /// is unknown.
    pub fn description(&self) -> String {
        if self.details.full_name.is_empty() {
            return String::new();
        }
        let relationship = shared::relationship(&self.context, &self.representation);
        let age_years = self.context.age_years(&self.details);
        match self.context.age_and_sex(&v1::CaseSummary { age_years, ..Default::default() }) {
            age if age.is_empty() => relationship.to_owned(),
            age => format!("{relationship}, {age}"),
        }
    }

    /// Returns the URL at which the user opens `page` on behalf of this relative.
    pub fn url(&self, page: &str) -> String {
        format!("for-{}/{page}", url_key(&self.representation))
    }
}

/// Returns whether a page is available to the user, who may be acting for another person.
pub fn is_page_available(context: &RequestContext<'_>, page: &str) -> bool {
    if matches!(page, "details" | "clinic") && !context.caller.details_enabled {
        return false;
    }

    let is_unconfirmed = context.acting_for.as_ref().is_some_and(|it| it.unconfirmed);
    if (is_unconfirmed || context.caller.clerk.is_some()) && RECORD_PAGES.contains(&page) {
        return false;
    }

    match context.acting_for {
        None => context.caller.verified || !VERIFIED_ONLY_PAGES.contains(&page),
        Some(_) => {
            !OWN_ACCOUNT_PAGES.contains(&page)
                && (context.caller.verified || !PAGES_DENIED_TO_HELPERS.contains(&page))
        }
    }
}

/// Asks who the appointment is for.
pub async fn choose_patient(context: &RequestContext<'_>) -> PageResult {
    let mut all = vec![(t!(context, "web-citizen-me").to_owned(), "book".to_owned())];
    let relatives = Relative::fetch_all(context, &context.caller.represents).await;
    all.extend(relatives.iter().map(|relative| (relative.label(), relative.url("book"))));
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
    let relatives = Relative::fetch_all(context, &represented).await;
    let list = |title: Message, cards: Vec<Markup>| {
        html! {
            h2 { (context.translate(title)) }
            @if cards.is_empty() { p { (t!(context, "web-citizen-nobody")) } }
            @for card in cards { (card) }
        }
    };
    let card = |title: String, entry| shared::card(context, &title, entry, Fields::default());
    let others = relatives.iter().map(|relative| {
        let title = match relative.description() {
            description if description.is_empty() => relative.label(),
            description => format!("{} · {description}", relative.label()),
        };
        card(title, &relative.representation)
    });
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

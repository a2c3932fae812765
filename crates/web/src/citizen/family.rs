//! Lets a citizen act for a child, a parent or a dependant. The usual citizen pages are then served
//! under `for-KEY/`, where `KEY` identifies the representation.

use super::{credential, details};
use crate::components::layout;
use crate::components::representatives::{self as shared, url_key};
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult, Required};
use crate::request::fields::Fields;
use crate::ui::{self, Card, Item};
use api::v1::{self, RepresentationKind};
use i18n::t;
use maud::html;
use uuid::Uuid;

/// Pages that a user may open only for their own account, not for a person they represent. For
/// example, that person's credential would let the user sign in as them.
const OWN_ACCOUNT_PAGES: [&str; 9] = [
    "credential",
    "code.png",
    "subscription",
    "family",
    "dismiss",
    "whom",
    "devices",
    "sign-out-device",
    "sign-out-all",
];

/// Pages about consents, history and details. Neither an unverified account nor a representative of
/// the kind `Helper`, who may only book, can use them.
const PRIVATE_PAGES: [&str; 9] =
    ["documents", "permissions", "seen", "receipt", "details", "forget", "clinic", "code", "phone"];

/// Pages that the services deny to a session that only one staff member vouched for.
const RECORD_PAGES: [&str; 9] = [
    "medicines",
    "documents",
    "seen",
    "receipt",
    "subscription",
    "credential",
    "code",
    "phone",
    "devices",
];

/// The other pages that need a verified account.
const VERIFIED_ONLY_PAGES: [&str; 4] = ["medicines", "subscription", "credential", "family"];

fn is_denied_to_helpers(page: &str) -> bool {
    PRIVATE_PAGES.contains(&page) || matches!(page, "verify" | "profile")
}

/// Switches the request to act for the represented person that its `for-KEY/` path identifies.
/// Returns whether the requested page is available to representatives.
pub async fn act_as_representative(context: &mut RequestContext<'_>) -> Result<bool, PageError> {
    let found = context
        .caller
        .represents
        .iter()
        .find(|it| url_key(it) == context.subject_key)
        .ok_or_else(|| context.input_error(t!("web-citizen-not-represent-person")))?;
    switch_to(context, found.clone())?;

    if !context.caller.verified && is_denied_to_helpers(&context.page) {
        return Err(context.input_error(t!("web-citizen-only-patient")));
    }
    let is_available = !OWN_ACCOUNT_PAGES.contains(&context.page.as_str());
    if is_available && let Some(details) = details::fetch_own(context).await {
        context.caller.display_name = details.full_name;
    }
    Ok(is_available)
}

fn switch_to(context: &mut RequestContext<'_>, to: v1::Representation) -> Result<(), PageError> {
    context.present_patient = Uuid::from_slice(&to.person).ok().required("person")?.into();
    // A representative of the kind `Helper` cannot give consent, so treat them like an unverified
    // account, which cannot either.
    context.caller.verified = to.kind() != RepresentationKind::Helper;
    context.caller.person = to.person.clone();
    context.caller.display_name.clear();
    context.caller.represents.clear();
    context.acting_for = Some(to);
    Ok(())
}

/// A person whom the user represents.
pub struct Relative<'a> {
    /// A copy of the request's context whose calls act for this person.
    pub context: RequestContext<'a>,
    /// The record that authorises the user to act for this person.
    pub representation: v1::Representation,
    /// This person's name, if one is stored and the user may see it.
    pub name: Option<String>,
    age_years: Option<u32>,
}

impl<'a> Relative<'a> {
    /// Fetches the represented person of each representation in `all`.
    pub async fn fetch_all(
        own: &RequestContext<'a>,
        all: &[v1::Representation],
    ) -> Result<Vec<Self>, PageError> {
        let mut relatives = Vec::new();
        for representation in all.iter().cloned() {
            let mut context = RequestContext::new(own.site, own.services.clone(), own.head.clone());
            context.token = own.token.clone();
            context.caller = own.caller.clone();
            switch_to(&mut context, representation.clone())?;

            let details = details::fetch_own(&context).await;
            let age_years = details.as_ref().and_then(|details| context.age_years(details));
            let name = details.map(|details| details.full_name).filter(|name| !name.is_empty());
            relatives.push(Self { context, representation, name, age_years });
        }
        Ok(relatives)
    }

    /// Returns the relative's name or, if it is unknown, their relationship and short ID.
    pub fn label(&self) -> String {
        let unnamed = || shared::represented_label(&self.context, &self.representation);
        self.name.clone().unwrap_or_else(unnamed)
    }

    /// Returns the relationship and age to show under the name; nothing without a name.
    pub fn description(&self) -> String {
        let relationship = shared::relationship(&self.context, &self.representation);
        let summary = v1::CaseSummary { age_years: self.age_years, ..Default::default() };
        match (&self.name, self.age_years) {
            (None, _) => String::new(),
            (_, None) => relationship.to_owned(),
            _ => format!("{relationship}, {}", self.context.age_and_sex(&summary)),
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
        Some(_) if OWN_ACCOUNT_PAGES.contains(&page) => false,
        _ if context.caller.verified => true,
        Some(_) => !is_denied_to_helpers(page),
        None => !PRIVATE_PAGES.contains(&page) && !VERIFIED_ONLY_PAGES.contains(&page),
    }
}

/// Asks who the appointment is for.
pub async fn choose_patient(context: &RequestContext<'_>) -> PageResult {
    let relatives = Relative::fetch_all(context, &context.caller.represents).await?;

    let mut rows = vec![Item::link(t!(context, "web-citizen-me"), "book")];
    rows.extend(
        relatives.iter().map(|relative| Item::link(relative.label(), relative.url("book"))),
    );
    let body = html! {
        (Card::default().list(rows))
        small { (t!(context, "web-citizen-book-child-mother-another")) }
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
    let relatives = Relative::fetch_all(context, &represented).await?;

    let card = |title: String, entry| shared::card(context, &title, entry, Fields::default());
    let body = html! {
        h2 { (t!(context, "web-citizen-people-represent")) }
        @if relatives.is_empty() { p.soft { (t!(context, "web-citizen-nobody")) } }
        @for relative in &relatives { (card(relative.label(), &relative.representation)) }
        (ui::panel(t!(context, "web-citizen-book-child-mother-another")))
        h2 { (t!(context, "web-citizen-representatives")) }
        @if representatives.is_empty() { p.soft { (t!(context, "web-citizen-nobody")) } }
        @for entry in &representatives {
            (card(shared::representative_label(context, entry), entry))
        }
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

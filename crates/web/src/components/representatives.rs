//! Displays and ends representations, for citizens and desks. The registry has no names.

use crate::components::{card, forms};
use crate::request::calls::numbered;
use crate::request::failure::Failure;
use crate::request::fields::Fields;
use crate::request::visit::Visit;
use calendar::LocalDate;
use i18n::t;
use maud::{Markup, html};
use output::tables;
use sha2::{Digest, Sha256};
use wire::v1::{self, RepresentationKind as Kind};

/// Returns a URL key for a representation. It identifies no one without both people's IDs.
pub fn key(one: &v1::Representation) -> String {
    let digest = Sha256::digest([&one.representative[..], &one.person].concat());
    digest[..4].iter().map(|byte| format!("{byte:02x}")).collect()
}

/// Returns the label of the represented person, as shown to their representative.
pub fn person(visit: &Visit<'_>, one: &v1::Representation) -> String {
    let who = visit.say(match one.kind() {
        Kind::Parent => t!("web-child"),
        Kind::Guardian => t!("web-ward"),
        Kind::Helper | Kind::Unspecified => t!("web-person-whom-help"),
    });
    // The year in which they come of age distinguishes siblings.
    let who = match one.until_date.get(..4).filter(|_| one.kind() == Kind::Parent) {
        None => who.to_owned(),
        Some(year) => t!(visit, "web-care-until", who, date = year),
    };
    t!(visit, "web-code-mark", who, mark = card::mark(&one.person))
}

/// Returns the label of the representative, as shown to the person or a desk.
pub fn representative(visit: &Visit<'_>, one: &v1::Representation) -> String {
    let kind = visit.title(tables::representation_kind(one.kind));
    t!(visit, "web-code-mark", who = kind, mark = card::mark(&one.representative))
}

/// Renders a representation as a card, with the `dismiss` form that ends it.
pub fn card(visit: &Visit<'_>, title: &str, one: &v1::Representation, fields: Fields) -> Markup {
    let until = LocalDate::parse(&one.until_date).map(|day| visit.day(day)).unwrap_or_default();
    html! { div.card {
        p { strong { (title) } br; (t!(visit, "web-ends-until", until)) }
        details {
            summary { (t!(visit, "web-end-representation")) }
            (forms::button("dismiss", fields.with("key", key(one)), t!(visit, "web-yes-end")))
        }
    } }
}

/// Ends the representation that the form names, unless it has already ended.
pub async fn dismiss(visit: &Visit<'_>, all: &[v1::Representation]) -> Result<(), Failure> {
    let Some(one) = all.iter().find(|one| key(one) == visit.fields.text("key")) else {
        return Ok(());
    };
    let (person, representative) = (numbered(&one.person), numbered(&one.representative));
    change!(
        visit,
        People.remove_representative(RemoveRepresentativeRequest { person, representative })
    )
    .map(drop)
}

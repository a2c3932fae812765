//! Who acts for whom, as citizens and desks are told and end it. The register has no names.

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

/// What stands for the two in an address; without both of their numbers it names nobody.
pub fn key(one: &v1::Representation) -> String {
    let digest = Sha256::digest([&one.representative[..], &one.person].concat());
    digest[..4].iter().map(|byte| format!("{byte:02x}")).collect()
}

/// The person, as their representative knows them.
pub fn person(visit: &Visit<'_>, one: &v1::Representation) -> String {
    let who = visit.say(match one.kind() {
        Kind::Parent => t!("web-child"),
        Kind::Guardian => t!("web-ward"),
        Kind::Helper | Kind::Unspecified => t!("web-person-whom-help"),
    });
    // The year in which they come of age tells children apart.
    let who = match one.until_date.get(..4).filter(|_| one.kind() == Kind::Parent) {
        None => who.to_owned(),
        Some(year) => t!(visit, "web-care-until", who, date = year),
    };
    t!(visit, "web-code-mark", who, mark = card::mark(&one.person))
}

/// The representative, as the person or a desk knows them.
pub fn representative(visit: &Visit<'_>, one: &v1::Representation) -> String {
    let kind = visit.title(tables::representation_kind(one.kind));
    t!(visit, "web-code-mark", who = kind, mark = card::mark(&one.representative))
}

/// One of them under a title, with the form `dismiss` that ends it.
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

/// Ends the one of these that the form names, unless it has ended.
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

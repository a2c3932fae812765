//! Displays and ends representations, for citizens and desks. A person without a stored name is
//! labelled by relationship and short ID.

use crate::components::card;
use crate::request::calls::reference_by_id;
use crate::request::context::RequestContext;
use crate::request::error::PageError;
use crate::request::fields::Fields;
use crate::ui::{self, Button};
use api::v1::{self, RepresentationKind as Kind};
use i18n::t;
use maud::{Html, html};
use output::tables;
use sha2::{Digest, Sha256};

/// Returns the key that identifies a representation in URLs. It is a short hash of both people's
/// IDs, so it reveals neither.
pub fn url_key(representation: &v1::Representation) -> String {
    let digest =
        Sha256::digest([&representation.representative[..], &representation.person].concat());
    hex::encode(&digest[..4])
}

/// Returns the represented person's relationship to their representative, such as `Tu hija o hijo`
/// ("your child").
pub fn relationship(
    context: &RequestContext<'_>,
    representation: &v1::Representation,
) -> &'static str {
    context.translate(match representation.kind() {
        Kind::Parent => t!("web-child"),
        Kind::Guardian => t!("web-person-under-guardianship"),
        Kind::Helper | Kind::Unspecified => t!("web-person-help"),
    })
}

/// Returns the label of the represented person, as shown to their representative. While the
/// representative is acting for that person, the label is the person's name, if one is stored.
pub fn represented_label(
    context: &RequestContext<'_>,
    representation: &v1::Representation,
) -> String {
    let name = &context.caller.display_name;
    if context.acting_for.as_ref() == Some(representation) && !name.is_empty() {
        return t!(context, "web-citizen-acting-for", name);
    }
    let label = relationship(context, representation);
    // For a child, show the year in which they come of age, which tells siblings apart.
    let label = match representation.until_date.get(..4) {
        Some(year) if representation.kind() == Kind::Parent => {
            t!(context, "web-in-your-care-until", who = label, date = year)
        }
        _ => label.to_owned(),
    };
    t!(context, "web-code-mark", who = label, mark = card::short_id(&representation.person))
}

/// Returns the label of the representative, as shown to the person or a desk.
pub fn representative_label(
    context: &RequestContext<'_>,
    representation: &v1::Representation,
) -> String {
    let kind = context.cell_title(tables::representation_kind(representation.kind));
    t!(context, "web-code-mark", who = kind, mark = card::short_id(&representation.representative))
}

/// Renders a representation as a card, with the `dismiss` form that ends it.
pub fn card(
    context: &RequestContext<'_>,
    title: &str,
    representation: &v1::Representation,
    fields: Fields,
) -> Html {
    let key = url_key(representation);
    let end = Button::submit(t!(context, "web-yes-end")).post("dismiss", fields.with("key", &key));
    let until = context.format_iso_day(&representation.until_date);
    let until = ui::optional(until.map(|until| t!(context, "web-valid-until", until)));

    ui::panel(html! {
        p { b { (title) } small { (until) } }
        @if representation.unconfirmed { small { (t!(context, "web-representation-limited")) } }
        (ui::disclosure(&format!("end-{key}"), t!(context, "web-end-representation"), false, end))
    })
}

/// Ends the representation that the form names, unless it has already ended.
pub async fn end_representation(
    context: &RequestContext<'_>,
    all: &[v1::Representation],
) -> Result<(), PageError> {
    let key = context.fields.text("key");
    let Some(representation) = all.iter().find(|it| url_key(it) == key) else { return Ok(()) };

    let person = reference_by_id(&representation.person);
    let representative = reference_by_id(&representation.representative);
    rpc_write!(
        context,
        People.remove_representative(RemoveRepresentativeRequest { person, representative })
    )
    .map(drop)
}

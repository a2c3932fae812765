//! Reception's pages for keeping one record per patient: the queue of possible duplicates, the
//! merges that can be undone, and the requests that await a second person.

pub mod merges;
mod pair;
pub mod queue;
pub mod requests;
pub mod search;

pub use pair::reason_label;

use crate::request::context::RequestContext;
use crate::request::error::PageError;
use crate::request::error::Required;
use crate::request::fields::with;
use crate::ui::{self, Button, TabLink};
use i18n::t;
use maud::{Html, html};
use prost::bytes::Bytes;
use uuid::Uuid;

/// Renders the links between these pages.
async fn tabs(context: &RequestContext<'_>, current: &str) -> Html {
    let link = |label, page: &str| TabLink::new(label, page, page == current);
    let mut requests = link(t!(context, "web-duplicates-requests"), requests::PAGE);
    if let Some(count @ 1..) = requests::count(context).await {
        requests = requests.count(count, true);
    }

    let links = [
        link(t!(context, "web-duplicates-possible"), queue::PAGE),
        link(t!(context, "web-duplicates-merges"), merges::PAGE),
        requests,
    ];
    ui::tabs(t!(context, "web-duplicates-tab"), links)
}

/// Links to a list's next page, if it has one.
fn next_page_link(context: &RequestContext<'_>, page: &str, token: &str) -> Html {
    let link = Button::link(t!(context, "web-clinic-rows-next"), with("page", token).to_url(page));
    html! { @if !token.is_empty() { p { (link) } } }
}

/// Reads a person's ID from a form. A URL never identifies a person.
fn person_field(context: &RequestContext<'_>, name: &str) -> Result<Bytes, PageError> {
    let id: Uuid = context.required_field(name)?;
    Ok(Bytes::copy_from_slice(id.as_bytes()))
}

/// Returns a person's ID as a form carries it.
fn field_value(person: &[u8]) -> Result<Uuid, PageError> {
    Uuid::from_slice(person).ok().required("person")
}

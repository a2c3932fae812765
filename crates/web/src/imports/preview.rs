//! The page that shows what a sheet would change, and the requests that its form carries.

use super::form::Sheet;
use super::with_subject;
use crate::components::page::Page;
use crate::limits::IMPORT_CHANGES_MAX;
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult};
use crate::request::fields::Fields;
use crate::translation::capitalize;
use crate::ui::{self, Button, Card, Notice, Table};
use crate::ward::confirmation_bar;
use api::names::NameField;
use base64::prelude::{BASE64_URL_SAFE_NO_PAD as BASE64, Engine};
use i18n::t;
use input::table::Warnings;
use maud::{Html, html};
use prost::Message;

/// What a sheet would change.
#[derive(Default)]
pub(super) struct Preview {
    pub warnings: Warnings,
    /// Consequences that the user must read before confirming.
    pub notices: Vec<String>,
    pub changes: Vec<Change>,
    /// The number of entries that already match the sheet.
    pub unchanged: usize,
}

/// One service or medicine that changes.
pub(super) struct Change {
    pub name: String,
    /// The facility, or the medicine's key.
    pub detail: String,
    pub before: Html,
    pub after: Html,
}

impl Preview {
    /// Renders the page. `confirmation` has the fields that apply the changes, if there are any.
    pub fn render(&self, context: &RequestContext<'_>, confirmation: Option<Fields>) -> PageResult {
        let sheet = Sheet::requested(context)?;
        let count = self.changes.len();
        let before = t!(context, "web-import-before");
        let after = t!(context, "web-import-after");
        let rows = html! { @for change in self.changes.iter().take(IMPORT_CHANGES_MAX) { tr {
            th scope="row" { (change.name) small { (change.detail) } }
            td { (change.before) }
            td { (change.after) }
        } } };
        let headings = [t!(context, "web-import-subject"), before, after];
        let table = Table::new(t!(context, "web-import-changes"), &headings, rows);

        let button = Button::submit(t!(context, "web-import-apply")).main().value("confirm", 1);
        // The requests can exceed the size of an ordinary form.
        let confirm = confirmation.map(|fields| ui::upload_form("import", fields, button));
        let body = html! {
            @for notice in &self.notices { (Notice::warning(notice)) }
            @for warning in self.warnings.texts() {
                (Notice::warning(capitalize(&warning.into_language(context.language))))
            }
            @if count > 0 { (Card::default().part(table)) }
            @if count > IMPORT_CHANGES_MAX {
                p.soft { (t!(context, "web-import-first-shown", max = IMPORT_CHANGES_MAX)) }
            }
            (confirmation_bar(context, ui::optional(confirm), &sheet.fields().to_url("import")))
        };
        let summary = t!(context, "web-import-summary", count, unchanged = self.unchanged);
        let page = Page::new(t!(context, "web-import-preview-title")).wide();
        page.subtitle(summary).render(context, body)
    }
}

/// Rejects a sheet that needs too many requests.
pub(super) fn check_count(context: &RequestContext<'_>, count: usize) -> Result<(), PageError> {
    if count > IMPORT_CHANGES_MAX {
        let message = t!(context, "web-import-too-many-changes", max = IMPORT_CHANGES_MAX);
        return Err(PageError::InvalidInput(message));
    }
    Ok(())
}

/// Encodes requests for a hidden field.
pub(super) fn encode(requests: &[impl Message]) -> String {
    let encoded = requests.iter().map(|request| BASE64.encode(request.encode_to_vec()));
    encoded.collect::<Vec<_>>().join(" ")
}

/// Decodes the requests of a hidden field.
pub(super) fn decode<M: Message + Default>(
    context: &RequestContext<'_>,
    field: &str,
) -> Result<Vec<M>, PageError> {
    let parts = context.fields.text(field).split_whitespace();
    check_count(context, parts.clone().count())?;
    let decoded = parts.map(|part| M::decode(BASE64.decode(part).ok()?.as_slice()).ok());
    decoded.collect::<Option<_>>().ok_or(PageError::NotFound)
}

/// Returns a service's CLUES and code, as a sheet has them.
pub(super) fn short_name(service: &str) -> String {
    format!("{} {}", service.clues(), service.code())
}

/// Describes the rejection of a service's change, after `count` others were applied.
pub(super) fn interrupted(
    context: &RequestContext<'_>,
    count: u32,
    service: &str,
    failure: PageError,
) -> PageError {
    let subject = t!(context, "web-import-interrupted", count, service = short_name(service));
    with_subject(context, &subject, failure)
}

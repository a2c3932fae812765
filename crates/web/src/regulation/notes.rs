//! The notes that pass from one shift to the next.

use super::CONSOLE_PAGE;
use crate::components::layout;
use crate::components::page::Page;
use crate::request::calls::allow_stale;
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult};
use crate::request::fields::{Fields, with};
use crate::ui::{self, Button, Card, Field, Icon, Item};
use api::v1;
use api::v1::change_shift_notes_request::Change;
use i18n::t;
use ledger::limits::REASON_BYTES_MAX;
use maud::{Html, html};

const PAGE: &str = "regulation-notes";

/// Fetches the user's regulation centre.
pub async fn fetch_centre(
    context: &RequestContext<'_>,
) -> Result<v1::GetRegulationCentreResponse, PageError> {
    let consistency = allow_stale();
    rpc!(context, Regulation.get_regulation_centre(GetRegulationCentreRequest { consistency }))
}

/// Renders the notes for the console.
pub fn card(context: &RequestContext<'_>, centre: &v1::GetRegulationCentreResponse) -> Card {
    let title = t!(context, "web-regulation-notes");
    let add = Button::link(t!(context, "web-regulation-note-add"), PAGE).icon(Icon::Pen).quiet();
    let card = Card::new(title).id("shift-notes").aside(add);
    if centre.notes.is_empty() {
        return card.body(html! { p.soft { (t!(context, "web-regulation-no-notes")) } });
    }

    card.part(html! { div.scroll role="group" tabindex="0" aria-label=(title) { ul.list {
        @for note in &centre.notes { li { (note.text) (signature(context, note)) } }
    } } })
}

fn signature(context: &RequestContext<'_>, note: &v1::ShiftNote) -> Html {
    let age = ui::optional(note.create_time.map(|time| context.render_age(time)));
    ui::meta(&[&context.staff_label(note.writer.as_ref()), &age])
}

/// Renders the notes with their forms.
pub async fn page(context: &RequestContext<'_>) -> PageResult {
    render(context, None).await
}

/// Adds the note in `text`, or removes the one in `remove`.
pub async fn submit(context: &RequestContext<'_>) -> PageResult {
    let (change, next_page) = if context.fields.has("remove") {
        (Change::Remove(context.required_field("remove")?), PAGE)
    } else {
        (Change::Add(context.fields.text("text").trim().to_owned()), CONSOLE_PAGE)
    };
    let change = Some(change);

    match rpc_write!(context, Regulation.change_shift_notes(ChangeShiftNotesRequest { change })) {
        Ok(_) => layout::redirect(next_page),
        Err(error) if error.is_retryable() => Err(error),
        Err(error) => render(context, Some(&error)).await,
    }
}

async fn render(context: &RequestContext<'_>, failure: Option<&PageError>) -> PageResult {
    let centre = fetch_centre(context).await?;
    let label = t!(context, "web-regulation-note-new");
    let text = Field::text("text", label)
        .hint(t!(context, "web-regulation-note-hint"))
        .value(context.fields.text("text"))
        .max_length(REASON_BYTES_MAX)
        .error(failure.map(|error| error.message_with_label(context, label)))
        .required()
        .autofocus(true)
        .button(Button::submit(t!(context, "web-regulation-note-add")).main());
    let rows = centre.notes.iter().map(|note| {
        let remove = Button::submit(t!(context, "web-regulation-note-remove"));
        Item::new(&note.text)
            .detail(signature(context, note))
            .end(remove.post(PAGE, with("remove", note.id)))
    });

    let card = Card::default().body(ui::form(PAGE, Fields::default(), text)).list(rows);
    Page::new(t!(context, "web-regulation-notes")).back(CONSOLE_PAGE).render(context, card)
}

//! Fetches and displays a referral's notes.

use super::findings;
use super::page::ReferralView;
use crate::components::datetime;
use crate::request::context::RequestContext;
use crate::request::error::PageError;
use crate::ui::{self, Card, Facts, Icon, Tag};
use api::convert::care::note::{ALLERGIES, denies_allergies, fields, text};
use api::v1::{self, NoteKind};
use i18n::t;
use maud::{Html, html};
use output::tables::labels;

/// The longest list of allergies that fits in the patient's banner.
const ALLERGY_TAG_CHARACTERS_MAX: usize = 80;

/// Fetches the notes of the referral `name`. The read is audited.
pub async fn fetch(
    context: &RequestContext<'_>,
    name: &str,
) -> Result<v1::GetReferralNotesResponse, PageError> {
    rpc!(context, Details.get_referral_notes(GetReferralNotesRequest { name: name.to_owned() }))
}

/// Returns the newest note of a kind.
pub fn latest(notes: &[v1::ReferralNote], kind: NoteKind) -> Option<&v1::ReferralNote> {
    notes.iter().rfind(|note| note.kind() == kind)
}

/// Whether a later note of this kind corrects the earlier ones.
pub const fn is_versioned(kind: NoteKind) -> bool {
    matches!(kind, NoteKind::Transfer | NoteKind::CounterReferral)
}

/// Renders the notes, newest first. A corrected note is folded away, and is not printed.
pub fn render_all(context: &RequestContext<'_>, view: &ReferralView) -> Html {
    html! { @for (index, note) in view.notes.iter().enumerate().rev() {
        @let later = latest(&view.notes[index + 1..], note.kind());
        @if is_versioned(note.kind()) && later.is_some() {
            @let title = t!(context, "web-referral-earlier-version");
            @let content = render(context, view, note);
            div.screen { (ui::disclosure(&format!("note-{index}"), title, false, content)) }
        } @else { (render(context, view, note)) }
    } }
}

/// Returns the allergies that were last recorded. A correction that omits them does not clear them.
pub fn allergy_tag(context: &RequestContext<'_>, view: &ReferralView) -> Tag {
    let contents = view.notes.iter().filter_map(|note| note.content.as_ref());
    let recorded = contents.map(|it| it.allergies.trim()).rfind(|text| !text.is_empty());
    let is_withheld =
        latest(&view.notes, NoteKind::Transfer).is_some_and(|it| it.content.is_none());

    match recorded {
        Some(text) if denies_allergies(text) => {
            Tag::plain(t!(context, "web-referral-allergies", text))
        }
        Some(text) if text.chars().count() <= ALLERGY_TAG_CHARACTERS_MAX => {
            Tag::warning(t!(context, "web-referral-allergies", text))
        }
        Some(_) => Tag::warning(t!(context, "web-referral-allergies-in-note")),
        None if is_withheld || view.notes_error.is_some() => {
            Tag::pending(t!(context, "web-referral-allergies-unreadable"))
        }
        None => Tag::pending(t!(context, "web-referral-allergies-unrecorded")),
    }
}

fn render(context: &RequestContext<'_>, view: &ReferralView, note: &v1::ReferralNote) -> Card {
    let facility = view.directory.get(&note.facility);
    let standard = (note.kind() == NoteKind::Transfer).then_some("NOM-004-SSA3-2012");
    let time = note.create_time.map(|time| datetime::format_exact_time(time, &facility.time_zone));
    let writer = view.party_name(context, facility);
    let card = Card::new(context.cell_title(labels::note_kind(note.kind))).aside(ui::meta(&[
        &writer,
        &ui::optional(time),
        &ui::optional(standard),
    ]));
    let Some(content) = &note.content else { return card.body(t!(context, "note-withheld")) };

    let mut rows = Facts::default();
    for field in fields(note.kind()) {
        let value = html! { @match (field.name, text(content, field.name).trim()) {
            (ALLERGIES, "") => (Tag::pending(t!(context, "note-allergies-not-recorded"))),
            (_, "") | ("licence", _) => {},
            (ALLERGIES, text) if denies_allergies(text) => p { (text) },
            (ALLERGIES, text) => b.row.tight.typed { (Icon::Warning) (text) },
            ("diagnosis", text) => b.typed { (text) },
            ("physician", name) => {
                b { (name) } " " small { (t!(context, "note-field-licence")) " " (content.licence) }
            },
            (_, text) => p.typed { (text) },
        } };
        rows = rows.with(context.translate(field.label), value);

        if let (ALLERGIES, Some(signs)) = (field.name, &content.findings) {
            let level = note.suggestion.as_ref().map(|it| findings::render_suggestion(context, it));
            rows = findings::add_rows(context, rows, signs)
                .with_some(t!(context, "web-referral-suggested"), level);
        }
    }
    card.part(rows.rows())
}

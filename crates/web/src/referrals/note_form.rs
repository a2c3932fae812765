//! The form for each kind of note. An error keeps what the doctor wrote.

use super::page::ReferralView;
use super::{findings, notes};
use crate::components::layout;
use crate::components::page::Page;
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult};
use crate::request::fields::{Fields, Flag, with};
use crate::ui::{self, Button, Card, Field, Notice};
use api::convert::care::note::{self, NoteField};
use api::limits::NOTE_TEXT_CHARACTERS_MAX;
use api::v1::NoteKind;
use i18n::t;
use maud::html;
use output::tables::labels;
use serde::Deserialize;

/// The fields that every kind of note has. [`note::fields`] lists the others.
#[derive(Deserialize)]
struct Target {
    id: u64,
    kind: i32,
    suggest: Flag,
    /// Whether the doctor came from the inbox, and returns to it.
    inbox: Flag,
}

impl Target {
    fn kind(&self) -> Result<NoteKind, PageError> {
        NoteKind::try_from(self.kind).map_err(|_| PageError::NotFound)
    }
}

struct Draft {
    kind: NoteKind,
    values: Fields,
    notice: Option<Notice>,
    /// The rejected field, and why.
    rejected: Option<(String, String)>,
}

/// Renders the form for the note `kind` of the referral `id`.
pub async fn page(context: &RequestContext<'_>) -> PageResult {
    let kind = context.form::<Target>()?.kind()?;
    let view = ReferralView::from_id_field(context).await?;
    if !view.may_write(kind) {
        return layout::redirect(&super::url(view.item.id));
    }

    let values = initial_values(context, &view, kind);
    render(context, Some(&view), &Draft { kind, values, notice: None, rejected: None })
}

/// Starts from the note that is being corrected, or else from what the desk has recorded.
fn initial_values(context: &RequestContext<'_>, view: &ReferralView, kind: NoteKind) -> Fields {
    let mut values = with("physician", &context.caller.display_name);
    if notes::is_versioned(kind)
        && let Some(earlier) = notes::latest(&view.notes, kind)
        && let Some(content) = &earlier.content
    {
        if let Some(findings) = &content.findings {
            values = findings::to_fields(findings);
        }
        // A colleague must not sign with the first writer's name and licence.
        let is_colleague = earlier.author != context.caller.author;
        for field in note::fields(kind) {
            let text = match field.name {
                "physician" if is_colleague => context.caller.display_name.as_str(),
                "licence" if is_colleague => "",
                name => note::text(content, name),
            };
            values = values.with(field.name, text);
        }
    } else if let (NoteKind::Transfer, Some(summary)) =
        (kind, view.patients.summary(&view.item.name))
    {
        values = values.with("text", &summary.reason);
        if let Some(years) = summary.age_years {
            values = values.with("years", years);
        }
    }
    values
}

fn input(context: &RequestContext<'_>, field: &NoteField) -> Field {
    let NoteField { name, label, is_required, characters_max } = *field;
    let label = context.translate(label);
    let input = match characters_max {
        NOTE_TEXT_CHARACTERS_MAX => Field::text_area(name, label),
        // A doctor signs many notes, so the browser may remember their name and licence.
        _ => Field::text(name, label).autocomplete("on"),
    };

    match input.max_length(characters_max) {
        input if name == note::ALLERGIES => {
            input.required().hint(t!(context, "web-referral-hint-allergies"))
        }
        input if is_required => input.required(),
        input => input.hint(t!(context, "web-referral-optional")),
    }
}

/// Renders the form. During an outage there is no `view`, but the draft must not be lost.
fn render(context: &RequestContext<'_>, view: Option<&ReferralView>, draft: &Draft) -> PageResult {
    let is_transfer = draft.kind == NoteKind::Transfer;
    let title = context.cell_title(labels::note_kind(draft.kind.into()));
    let (hint, send) = match draft.kind {
        NoteKind::Question => (t!("web-referral-hint-question"), t!("web-referral-send")),
        NoteKind::Advice => (t!("web-referral-hint-advice"), t!("web-referral-send-advice")),
        NoteKind::CounterReferral => (t!("web-referral-hint-counter"), t!("web-referral-send")),
        _ => (t!("web-referral-hint-transfer"), t!("web-referral-send")),
    };
    let fill = |field: Field, name: &str| {
        let error = draft.rejected.as_ref().filter(|(rejected, _)| rejected == name);
        let field = field.value(draft.values.text(name)).autofocus(error.is_some());
        field.error(error.map(|(_, text)| text))
    };
    let texts = Card::new(&title).id("note-form").body(html! {
        p.soft {
            (context.translate(hint))
            @if let (Some(view), NoteKind::Question) = (view, draft.kind) {
                " " (ui::telephone(&view.directory.get(&view.item.origin).telephone))
            }
        }
        @for field in note::fields(draft.kind) { (fill(input(context, &field), field.name)) }
    });

    let suggest = Button::submit(t!(context, "web-referral-suggest")).value("suggest", 1);
    let content = html! {
        @if let Some(view) = view { (view.short_banner(context)) } @else { h1.sr { (title) } }
        (ui::optional(draft.notice.as_ref()))
        div.split.halves {
            (texts)
            div.column {
                @if is_transfer { (findings::inputs(context, &draft.values, fill)) }
                @if let Some(view) = view { (notes::render_all(context, view)) }
            }
        }
        (ui::action_bar(html! {
            (Button::submit(context.translate(send)).main())
            @if is_transfer { (suggest.skip_validation()) }
        }))
    };
    let form =
        ui::form("referral-note", context.fields.only(&["id", "kind", "inbox", "clinic"]), content);
    Page::new(&title).wide().own_heading().render(context, form)
}

/// Stores the note or, with `suggest`, shows the form again with the suggested triage level.
pub async fn submit(context: &RequestContext<'_>) -> PageResult {
    let target: Target = context.form()?;
    let kind = target.kind()?;
    let mut draft = Draft { kind, values: context.fields.clone(), notice: None, rejected: None };

    let malformed = findings::malformed_field(&draft.values);
    let outcome = if let Some((_, label)) = malformed {
        let label = context.translate(label);
        Err(PageError::InvalidInput(t!(context, "web-referral-not-number", label)))
    } else if target.suggest.is_set() {
        suggest(context).await
    } else if let Err(error) = save(context, kind).await {
        Err(error)
    } else if target.inbox.is_set() {
        let next = context.fields.only(&["clinic"]).with("done", target.id).with("sent", 1);
        return layout::redirect(&next.to_url("inbox"));
    } else {
        let page = if kind == NoteKind::CounterReferral { "referral-return" } else { "referral" };
        return layout::redirect(&with("id", target.id).to_url(page));
    };

    let status = outcome.as_ref().map_or_else(PageError::status, |_| http::StatusCode::OK);
    match (outcome, malformed) {
        (Ok(notice), _) => draft.notice = Some(notice),
        (Err(error), Some((name, _))) => {
            draft.rejected = Some((name.into(), error.message(context)))
        }
        (Err(error), None) => {
            draft.rejected = rejected_input(context, kind, &error);
            draft.notice = draft.rejected.is_none().then(|| Notice::error(error.message(context)));
        }
    }

    let view = ReferralView::from_id_field(context).await.ok();
    let mut response = render(context, view.as_ref(), &draft)?;
    *response.status_mut() = status;
    Ok(response)
}

async fn save(context: &RequestContext<'_>, kind: NoteKind) -> Result<(), PageError> {
    let mut content = note::from_texts(|name| context.fields.text(name));
    content.findings = (kind == NoteKind::Transfer).then(|| findings::from_fields(&context.fields));

    let name = super::requested_name(context)?;
    let kind = kind.into();
    let content = Some(content);
    rpc_write!(context, Details.add_referral_note(AddReferralNoteRequest { name, kind, content }))?;
    Ok(())
}

async fn suggest(context: &RequestContext<'_>) -> Result<Notice, PageError> {
    let findings = Some(findings::from_fields(&context.fields));
    let response = rpc!(context, Referrals.suggest_triage(SuggestTriageRequest { findings }))?;

    let text = html! { @if let Some(level) = &response.suggestion {
        (t!(context, "web-referral-suggested")) ": " (findings::render_suggestion(context, level))
    } @else { (t!(context, "web-referral-no-suggestion")) } };
    Ok(Notice::warning(text).advice(t!(context, "web-referral-unsent")))
}

/// Returns the input that an error concerns, and the message with that input's label.
fn rejected_input(
    context: &RequestContext<'_>,
    kind: NoteKind,
    error: &PageError,
) -> Option<(String, String)> {
    let path = error.rejected_field()?;
    let name = path.rsplit('.').next()?;
    let field = note::fields(kind).into_iter().find(|field| field.name == name);
    let label = field.map(|field| field.label).or_else(|| findings::label(name))?;

    // The age and the signs have several inputs, so their errors go on the card's first one.
    let input = if matches!(name, "age_months" | "signs") { "years" } else { name };
    Some((input.to_owned(), error.message_with_label(context, context.translate(label))))
}

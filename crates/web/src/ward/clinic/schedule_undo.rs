//! Undoes the last change to a clinic's hours, after showing its effects.

use super::period::Clinic;
use super::schedule;
use crate::components::layout;
use crate::components::page::Page;
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult, Required};
use crate::request::undo;
use crate::ui::{self, Button, Confirmation, Notice};
use api::v1;
use api::v1::change_effect::Kind as Effect;
use api::v1::preview_change_request::Change;
use api::v1::recent_change::Kind;
use i18n::t;
use maud::{Render, html};
use output::changes::{describe_effect, describe_kept};
use serde::Deserialize;

#[derive(Deserialize)]
struct Query {
    service: String,
}

#[derive(Deserialize)]
struct UndoForm {
    change: u64,
    /// The number of appointments that the user has accepted to lose their slots.
    stranded: u64,
}

pub async fn confirm(context: &RequestContext<'_>) -> PageResult {
    let Query { service } = context.form()?;
    let clinic = Clinic::fetch(context).await?;
    let title = t!(context, "change-hours-undo");
    let back = Button::link(t!(context, "web-ward-change-nothing"), schedule::url(context));
    let changes = undo::fetch_changes(context, Kind::Hours, &clinic.facility.name).await?;
    let Some(change) = changes.iter().find(|change| change.services.contains(&service)) else {
        let notice = Notice::warning(t!(context, "change-hours-none")).action(&back);
        return context.page(title, html! { (notice) });
    };

    let preview = preview(context, change.id).await?;
    let effects = preview.effects.iter().filter_map(describe_effect);
    let kept = preview.kept.iter().map(|it| describe_kept(it, &clinic.service_label(&it.subject)));
    let labels: Vec<_> = change.services.iter().map(|it| clinic.service_label(it)).collect();
    let mut lines = vec![t!(context, "change-hours-clinics", clinics = labels.join(", "))];
    lines.extend(effects.chain(kept).map(|it| it.into_language(context.language)));
    let notes = [t!(context, "change-hours-keeps"), t!(context, "change-hours-reversible")];
    lines.extend(notes.map(str::to_owned));
    let consequences: Vec<_> = lines.iter().map(|line| line as &dyn Render).collect();

    let time = change.create_time.required("create_time")?;
    let when = context.date_time(time, &clinic.facility.time_zone);
    let (title, question) = if change.reversal {
        (t!(context, "change-hours-redo"), t!(context, "change-hours-redo-question", when))
    } else {
        (title, t!(context, "change-hours-question", when))
    };
    let confirmation = Confirmation {
        question: &question,
        consequences: &consequences,
        confirm: Button::submit(title),
        keep: back,
    };
    let fields = context
        .fields
        .only(&["service"])
        .with("change", change.id)
        .with("stranded", stranded(&preview));
    let form = ui::form("schedule-undo", fields, confirmation.render());
    Page::new(title).own_heading().render(context, form)
}

/// Undoes the change, or asks again if more appointments would now lose their slots.
pub async fn apply(context: &RequestContext<'_>) -> PageResult {
    let UndoForm { change, stranded: accepted } = context.form()?;
    if stranded(&preview(context, change).await?) > accepted {
        return layout::redirect(&context.fields.only(&["service"]).to_url("schedule-undo"));
    }

    undo::undo(context, change, accepted > 0).await?;
    layout::redirect(&schedule::url(context))
}

async fn preview(
    context: &RequestContext<'_>,
    id: u64,
) -> Result<v1::PreviewChangeResponse, PageError> {
    let undo = v1::UndoChangeRequest { id, strand: true, ..Default::default() };
    let change = Some(Change::UndoChange(undo));
    rpc!(context, Changes.preview_change(PreviewChangeRequest { change }))
}

fn stranded(preview: &v1::PreviewChangeResponse) -> u64 {
    let effects = preview.effects.iter().filter(|it| it.kind() == Effect::BookingsStranded);
    effects.map(|effect| effect.count).sum()
}

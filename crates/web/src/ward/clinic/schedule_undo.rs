//! Lists the changes to a clinic's hours, and undoes one after showing its effects.

use super::period::Clinic;
use super::schedule;
use crate::components::layout;
use crate::components::page::Page;
use crate::components::staff::login_resource;
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult, Required};
use crate::request::undo;
use crate::ui::{self, Button, Card, Confirmation, Item, Notice};
use api::v1;
use api::v1::change_effect::Kind as Effect;
use api::v1::preview_change_request::Change;
use api::v1::recent_change::Kind;
use i18n::t;
use maud::{ToHtml, html};
use output::changes::{describe_effect, describe_kept};
use output::edits::describe_hours;
use serde::Deserialize;

#[derive(Deserialize)]
struct Query {
    service: String,
    change: Option<u64>,
}

#[derive(Deserialize)]
struct UndoForm {
    change: u64,
    /// The number of appointments that the user has accepted to lose their slots.
    stranded: u64,
}

/// Asks about the chosen change, or lists the changes if none of them is chosen.
pub async fn page(context: &RequestContext<'_>) -> PageResult {
    let Query { service, change } = context.form()?;
    let clinic = Clinic::fetch(context).await?;
    let changes = undo::fetch_changes(context, Kind::Hours, &service).await?;
    match changes.iter().find(|it| Some(it.id) == change) {
        Some(chosen) => Box::pin(confirm(&clinic, chosen, &changes)).await,
        None => Box::pin(list(&clinic, &service, &changes)).await,
    }
}

fn list_url(context: &RequestContext<'_>) -> String {
    context.fields.only(&["service"]).to_url("schedule-undo")
}

fn change_url(context: &RequestContext<'_>, id: u64) -> String {
    context.fields.only(&["service"]).with("change", id).to_url("schedule-undo")
}

fn time_of(clinic: &Clinic<'_>, change: &v1::RecentChange) -> Result<String, PageError> {
    let time = change.create_time.required("create_time")?;
    Ok(clinic.context.date_time(time, &clinic.facility.time_zone))
}

fn clinics_of(clinic: &Clinic<'_>, change: &v1::RecentChange) -> String {
    Vec::from_iter(change.services.iter().map(|it| clinic.service_label(it))).join(", ")
}

async fn list(clinic: &Clinic<'_>, service: &str, changes: &[v1::RecentChange]) -> PageResult {
    let context = clinic.context;
    let logins = changes.iter().flat_map(|it| &it.author).map(login_resource);
    let names = context.fetch_staff_names(logins.collect()).await;

    let mut rows = Vec::new();
    for change in changes {
        let when = time_of(clinic, change)?;
        let (title, action) = if change.reversal {
            (t!(context, "change-hours-undone-row", when), t!(context, "change-hours-redo-row"))
        } else {
            (t!(context, "change-hours-row", when), t!(context, "web-clinic-undo"))
        };
        let name = change.author.as_ref().and_then(|it| names.get(&login_resource(it)));
        let author = v1::StaffContact {
            login: change.author,
            display_name: name.map_or_else(String::new, |name| name.text.clone()),
        };
        let row = Item::new(title)
            .meta(&[&context.staff_label(Some(&author)), &clinics_of(clinic, change)])
            .end(Button::link(action, change_url(context, change.id)));
        rows.push(row);
    }

    let body = html! {
        @if rows.is_empty() {
            (Notice::warning(t!(context, "change-hours-none")))
        } @else {
            (Card::new(t!(context, "change-hours-list")).list(rows))
        }
    };
    Page::new(t!(context, "change-hours-undo"))
        .subtitle(clinic.service_label(service))
        .back(schedule::url(context))
        .render(context, body)
}

async fn confirm(
    clinic: &Clinic<'_>,
    change: &v1::RecentChange,
    changes: &[v1::RecentChange],
) -> PageResult {
    let context = clinic.context;
    let preview = preview(context, change.id, true).await?;
    let holder = changes.iter().find(|it| preview.kept.iter().any(|kept| kept.held_by == it.id));
    if let Some(holder) = holder.filter(|_| preview.effects.is_empty()) {
        return held(clinic, holder);
    }

    let mut lines = vec![t!(context, "change-hours-clinics", clinics = clinics_of(clinic, change))];
    lines.extend(preview.schedules.iter().flat_map(|it| describe_hours(it, &clinic.labels())));
    let effects = preview.effects.iter().filter_map(describe_effect);
    let kept = preview.kept.iter().map(|it| describe_kept(it, &clinic.service_label(&it.subject)));
    lines.extend(effects.chain(kept).map(|it| it.into_language(context.language)));
    if stranded(&preview) > 0 {
        lines.extend(stranded_times(clinic, change.id).await?);
    }
    let notes = [t!(context, "change-hours-keeps"), t!(context, "change-hours-reversible")];
    lines.extend(notes.map(str::to_owned));
    let consequences: Vec<_> = lines.iter().map(|line| line as &dyn ToHtml).collect();

    let when = time_of(clinic, change)?;
    let (title, question) = if change.reversal {
        (t!(context, "change-hours-redo"), t!(context, "change-hours-redo-question", when))
    } else {
        (t!(context, "change-hours-confirm"), t!(context, "change-hours-question", when))
    };
    let confirmation = Confirmation {
        question: &question,
        consequences: &consequences,
        confirm: Button::submit(title),
        keep: Button::link(t!(context, "web-ward-change-nothing"), list_url(context)),
    };
    let fields = context.fields.only(&["service", "change"]).with("stranded", stranded(&preview));
    let form = ui::form("schedule-undo", fields, confirmation.render());
    Page::new(title).own_heading().render(context, form)
}

/// Says that a later change holds the hours, and offers to undo that one.
fn held(clinic: &Clinic<'_>, holder: &v1::RecentChange) -> PageResult {
    let context = clinic.context;
    let button = Button::link(t!(context, "change-hours-holder"), change_url(context, holder.id));
    let notice = Notice::warning(t!(context, "change-hours-held", when = time_of(clinic, holder)?))
        .advice(t!(context, "change-hours-held-advice"))
        .action(&button);
    let page = Page::new(t!(context, "change-hours-undo")).back(list_url(context));
    page.render(context, html! { (notice) })
}

/// Lists the times of the appointments that would lose their slots, with a line for each clinic.
async fn stranded_times(clinic: &Clinic<'_>, id: u64) -> Result<Vec<String>, PageError> {
    let context = clinic.context;
    let kept = preview(context, id, false).await?.kept;
    let lines = kept.iter().filter(|it| !it.appointments.is_empty()).map(|record| {
        let mut times: Vec<_> = (record.appointments.iter())
            .filter_map(|it| Some(context.date_time(it.slot_start_time?, &it.time_zone)))
            .collect();
        if times.len() < record.appointment_count as usize {
            times.push("…".to_owned());
        }
        let clinic = clinic.service_label(&record.subject);
        t!(context, "change-hours-stranded", clinic, times = times.join("; "))
    });
    Ok(lines.collect())
}

/// Undoes the change, or asks again if more appointments would now lose their slots.
pub async fn apply(context: &RequestContext<'_>) -> PageResult {
    let UndoForm { change, stranded: accepted } = context.form()?;
    if stranded(&preview(context, change, true).await?) > accepted {
        return layout::redirect(&change_url(context, change));
    }

    undo::undo(context, change, accepted > 0).await?;
    layout::redirect(&schedule::url(context))
}

async fn preview(
    context: &RequestContext<'_>,
    id: u64,
    strand: bool,
) -> Result<v1::PreviewChangeResponse, PageError> {
    let undo = v1::UndoChangeRequest { id, strand, ..Default::default() };
    let change = Some(Change::UndoChange(undo));
    rpc!(context, Changes.preview_change(PreviewChangeRequest { change }))
}

fn stranded(preview: &v1::PreviewChangeResponse) -> u64 {
    let effects = preview.effects.iter().filter(|it| it.kind() == Effect::BookingsStranded);
    effects.map(|effect| effect.count).sum()
}

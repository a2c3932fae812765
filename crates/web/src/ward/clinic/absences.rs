//! Imports a practitioner's absences from a calendar file. Every change is previewed first.

use super::period::{Clinic, fetch_schedules};
use super::{practitioners, stranded, timetable};
use crate::components::layout;
use crate::components::page::Page;
use crate::request::calls::linearizable;
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult};
use crate::request::fields::{Fields, Flag, with};
use crate::translation::capitalize;
use crate::ui::{self, Button, Card, Field, Item, Notice};
use api::Order as _;
use api::names::NameField;
use api::v1;
use base64::prelude::{BASE64_URL_SAFE_NO_PAD as BASE64, Engine};
use i18n::t;
use input::icalendar::{Window, read_absences};
use input::table::Warnings;
use input::values;
use maud::{Html, html};
use output::tables::absences::{self, ImportEffect};
use prost::Message;
use serde::Deserialize;

#[derive(Deserialize)]
struct AbsenceForm {
    practitioner: Option<u32>,
    until: Option<String>,
    undo: Flag,
    clear: Flag,
    /// The encoded request that the user confirmed, and the [`fingerprint`]s of its preview.
    import: Option<String>,
    listed: Option<String>,
    /// The practitioner whose absences were just saved.
    saved: Option<u32>,
}

/// Renders each practitioner's imported absences and the upload form, and handles their forms.
pub async fn page(context: &RequestContext<'_>) -> PageResult {
    let form: AbsenceForm = context.form()?;
    let clinic = Clinic::fetch(context).await?;
    let mut error = None;
    if context.is_post() {
        match Box::pin(preview_or_apply(&clinic, &form)).await {
            Err(failure) if !failure.is_retryable() => error = Some(failure.message(context)),
            result => return result,
        }
    }

    let schedules = clinic.schedules().await?;
    let stranded = Box::pin(stranded::list(&clinic)).await?;
    let mut importers = practitioners::scheduled(&schedules);
    let people = practitioners::options(&clinic, &importers);
    for v1::Schedule { undoable_imports, exceptions, .. } in &schedules {
        importers.extend(undoable_imports);
        importers.extend(exceptions.iter().filter(|it| it.imported).map(|it| it.practitioner));
    }

    let body = html! {
        (ui::optional(error.map(Notice::error)))
        @if let Some(name) = form.saved.map(|number| clinic.practitioner_label(number)) {
            (Notice::success(t!(context, "web-clinic-absences-saved", name)))
        }
        @if people.is_empty() { (Notice::warning(t!(context, "web-clinic-practitioners-empty"))) }
        @else { (upload_form(&clinic, people, form.saved.is_none())) }
        @for number in importers { (ui::optional(imported_card(&clinic, &schedules, number))) }
        (ui::optional(stranded))
    };
    context.page(t!(context, "web-clinic-absences"), body)
}

fn upload_form(clinic: &Clinic<'_>, people: Vec<(String, String)>, is_open: bool) -> Html {
    let context = clinic.context;
    let nobody = (String::new(), t!(context, "web-clinic-absences-choose").to_owned());
    let people = [nobody].into_iter().chain(people);
    let content = html! {
        p.soft { (t!(context, "web-clinic-absences-hint")) }
        (Field::select("practitioner", t!(context, "web-clinic-practitioner"), people)
            .value(context.fields.text("practitioner")).required())
        (Field::file("file", t!(context, "web-clinic-absences-file"), ".ics").required())
        (Field::input("date", "until", t!(context, "web-clinic-absences-until"))
            .value(context.fields.text("until")))
        (ui::action_bar(Button::submit(t!(context, "web-clinic-absences-preview")).main()))
    };
    let form = ui::upload_form("absences", Fields::default(), content);
    ui::disclosure("upload", t!(context, "web-clinic-absences-upload"), is_open, form)
}

/// Returns a practitioner's upcoming imported absences, with the buttons that undo or remove them.
fn imported_card(clinic: &Clinic<'_>, schedules: &[v1::Schedule], number: u32) -> Option<Card> {
    let context = clinic.context;
    let all = schedules.iter().flat_map(|schedule| absences::imported(schedule, number));
    let upcoming = rows(context, all.filter(|it| it.last_date >= clinic.today.to_string()));
    let can_undo = schedules.iter().any(|schedule| schedule.undoable_imports.contains(&number));

    let fields = |action| with("practitioner", number).with(action, 1);
    let button = |action, label| Button::submit(label).post("absences", fields(action));
    let buttons = html! {
        @if can_undo { (button("undo", t!(context, "web-clinic-absences-undo"))) }
        @if !upcoming.is_empty() { (button("clear", t!(context, "web-clinic-absences-clear"))) }
    };
    let card = Card::new(clinic.practitioner_label(number)).aside(buttons);
    (can_undo || !upcoming.is_empty()).then(|| card.counted_list(upcoming.into_iter()))
}

/// Sorts absences, and lists those that several services share once.
fn rows<'a>(
    context: &RequestContext<'_>,
    all: impl Iterator<Item = &'a v1::ScheduleException>,
) -> Vec<Item> {
    let mut all: Vec<_> = all.collect();
    all.order_by_key(|one| (&one.first_date, one.from_minute, &one.last_date, one.until_minute));
    all.dedup();
    all.iter().map(|absence| Item::new(timetable::exception_title(context, absence))).collect()
}

/// Returns the import that the form describes, without a service.
async fn requested_import(
    clinic: &Clinic<'_>,
    form: &AbsenceForm,
) -> Result<(v1::ImportAbsencesRequest, Warnings), PageError> {
    if let Some(encoded) = &form.import {
        let import = BASE64.decode(encoded).ok().and_then(|it| Message::decode(&it[..]).ok());
        return Ok((import.ok_or(PageError::NotFound)?, Warnings::default()));
    }
    let practitioner = form.practitioner.ok_or(PageError::NotFound)?;
    let undo = form.undo.is_set();
    let import = v1::ImportAbsencesRequest { practitioner, undo, ..Default::default() };
    if undo || form.clear.is_set() {
        return Ok((import, Warnings::default()));
    }

    let Clinic { context, zone, today, .. } = *clinic;
    let until = form.until.as_deref().map(values::parse_day).transpose();
    let label = t!(context, "web-clinic-absences-until");
    let until = until.map_err(|error| context.invalid_field(label, &error))?;
    let window = Window { zone, today, until };
    let read = move |file: &[u8], warnings: &mut _| read_absences(file, window, warnings);
    let (absences, warnings) = context.parse_upload(read, |error| error.0.clone()).await?;
    Ok((v1::ImportAbsencesRequest { absences, ..import }, warnings))
}

/// Sends an import for one service, as this step of the form. Without a step, it is a preview.
async fn send(
    context: &RequestContext<'_>,
    import: &v1::ImportAbsencesRequest,
    service: &str,
    step: Option<u32>,
    strand: bool,
) -> Result<v1::ScheduleResponse, PageError> {
    rpc!(
        context,
        Capacities.import_absences(ImportAbsencesRequest {
            service: service.to_owned(),
            practitioner: import.practitioner,
            absences: import.absences.clone(),
            undo: import.undo,
            preview: step.is_none(),
            request_id: step.map_or(Ok(String::new()), |step| context.request_id(step))?,
            strand,
        })
    )
}

async fn preview_or_apply(clinic: &Clinic<'_>, form: &AbsenceForm) -> PageResult {
    let context = clinic.context;
    let (import, warnings) = requested_import(clinic, form).await?;
    let v1::ImportAbsencesRequest { practitioner, undo, .. } = import;
    let all = fetch_schedules(context, &clinic.facility, linearizable()).await?;

    // Each service keeps its step, and so its request ID, if the form is sent again.
    let mut steps = Vec::new();
    let mut effects = Vec::new();
    for (step, before) in (0..).zip(&all.schedules) {
        let can_undo = before.undoable_imports.contains(&practitioner);
        if (undo && can_undo) || (!undo && absences::concerns(before, practitioner)) {
            let response = send(context, &import, &before.service, None, false).await?;
            effects.push(ImportEffect::new(before, response, practitioner, clinic.today));
            steps.push(step);
        }
    }

    // Apply the import only if it strands no bookings but those that the user has seen.
    let listed: Vec<_> = form.listed.iter().flat_map(|all| all.split(' ')).collect();
    let was_shown = |it: &ImportEffect| it.is_empty() || listed.contains(&fingerprint(it).as_str());
    if form.import.is_none() || !effects.iter().all(was_shown) {
        return preview(clinic, &import, &effects, &warnings).await;
    }

    let mut revision = all.revision;
    for (step, effect) in steps.into_iter().zip(&effects) {
        let strand = effect.response.affected_total > 0;
        let response = send(context, &import, &effect.service, Some(step), strand).await?;
        revision = revision.max(response.revision);
    }
    layout::redirect(&with("at", revision).with("saved", practitioner).to_url("absences"))
}

/// Identifies the bookings that an import affects in one service.
fn fingerprint(effect: &ImportEffect) -> String {
    let code = effect.service.code();
    format!("{code}-{}", stranded::impact_fingerprint(&effect.response))
}

async fn preview(
    clinic: &Clinic<'_>,
    import: &v1::ImportAbsencesRequest,
    effects: &[ImportEffect],
    warnings: &Warnings,
) -> PageResult {
    let context = clinic.context;
    let listed = effects.iter().map(fingerprint).collect::<Vec<_>>().join(" ");
    let confirmed = with("import", BASE64.encode(import.encode_to_vec())).with("listed", listed);
    let affected: Vec<_> = effects.iter().flat_map(|it| it.response.affected.clone()).collect();
    let confirmation = stranded::confirmation(clinic, &affected, confirmed, "absences").await;

    let added = rows(context, effects.iter().flat_map(|effect| &effect.added));
    let removed = rows(context, effects.iter().flat_map(|effect| &effect.removed));
    let card = |title, rows: Vec<Item>| {
        ui::optional((!rows.is_empty()).then(|| Card::new(title).counted_list(rows.into_iter())))
    };
    let body = html! {
        @if context.fields.has("import") {
            (Notice::error(t!(context, "web-ward-list-changed-nothing")))
        }
        @for warning in warnings.texts() {
            (Notice::warning(capitalize(&warning.into_language(context.language))))
        }
        @if effects.iter().all(ImportEffect::is_empty) {
            (Notice::success(t!(context, "icalendar-unchanged")))
            (stranded::confirmation_bar(context, html! {}, "absences"))
        } @else {
            (card(t!(context, "web-clinic-absences-added"), added))
            (card(t!(context, "web-clinic-absences-removed"), removed))
            @for effect in effects { (slots_card(clinic, effect)) }
            @if !affected.is_empty() { (Notice::warning(t!(context, "web-ward-not-cancelled"))) }
            (confirmation)
        }
    };
    let name = clinic.practitioner_label(import.practitioner);
    let title = t!(context, "web-clinic-absences-of", name);
    Page::new(&title).subtitle(t!(context, "icalendar-preview-only")).render(context, body)
}

/// Returns the slots that an import would close in one service, by day.
fn slots_card(clinic: &Clinic<'_>, effect: &ImportEffect) -> Card {
    let context = clinic.context;
    let v1::ScheduleResponse { opened, removed, .. } = effect.response;
    let shown = effect.response.removed_slots.len();
    let total = removed as usize;
    let summary = html! {
        (t!(context, "web-clinic-absences-slots", removed, opened)) " "
        @if shown < total { (t!(context, "icalendar-more-slots", shown, total)) }
    };
    let days = effect.closed_slots().into_iter().map(|(day, starts)| {
        Item::new(capitalize(&context.format_day(day))).meta(&[&starts.join(", ")])
    });
    Card::new(clinic.service_label(&effect.service)).body(summary).list(days)
}

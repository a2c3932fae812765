//! The sheet of hours. It replaces the shifts of each service for which it has any.

use super::form::Sheet;
use super::preview::{Change, Preview, check_count, decode, encode, interrupted, short_name};
use super::{scope, with_subject, write_file};
use crate::components::layout;
use crate::request::calls::linearizable;
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult};
use crate::request::undo;
use crate::ui::Tag;
use crate::ward::{fetch_schedules, impact_fingerprint, is_ward, shift_facts, shift_title};
use api::names::NameField;
use api::v1;
use i18n::t;
use input::shifts::read_shift_template;
use input::table::{TableError, Warnings};
use input::templates;
use maud::{Html, html};
use std::collections::BTreeMap;

/// Shifts by the resource name of their service.
type Shifts = BTreeMap<String, Vec<v1::Shift>>;

pub(super) async fn template(context: &RequestContext<'_>) -> Result<Vec<u8>, PageError> {
    let mut all = Vec::new();
    for facility in scope::fetch_all(context).await? {
        let current = fetch_schedules(context, &facility, linearizable()).await?;
        all.push((facility, current.schedules));
    }
    let language = context.language;
    write_file(move || templates::hours(language, &all)).await
}

pub(super) async fn preview(context: &RequestContext<'_>) -> PageResult {
    let own = scope::only_facility(context);
    let read = move |file: &[u8], warnings: &mut _| read_shift_template(file, own, warnings);
    let (sheet, warnings) = context.parse_upload(read, TableError::texts).await?;
    compare(context, sheet, Preview { warnings, ..Preview::default() }).await
}

/// Previews each service whose shifts differ from the sheet's.
async fn compare(context: &RequestContext<'_>, sheet: Shifts, mut preview: Preview) -> PageResult {
    let mut by_facility = BTreeMap::<String, Shifts>::new();
    for (service, shifts) in sheet {
        let facility = service.facility_name().to_owned();
        by_facility.entry(facility).or_default().insert(service, shifts);
    }
    scope::check_count(context, by_facility.len())?;
    let mut requests = Vec::new();
    let mut impacts = Vec::new();
    let mut stranded = 0;
    for (name, rows) in by_facility {
        let facility = scope::fetch(context, &name).await?;
        let current = fetch_schedules(context, &facility, linearizable()).await?;
        let resolved = resolve(context, &facility, rows, &mut preview.warnings)?;
        for (service, shifts) in resolved {
            let before = current.schedules.iter().find(|it| it.service == service);
            if before.is_some_and(|before| are_same(&before.shifts, &shifts)) {
                preview.unchanged += 1;
                continue;
            }
            check_count(context, requests.len() + 1)?;
            let request = v1::PublishScheduleRequest {
                service,
                shifts,
                expected_revision: Some(current.revision),
                ..Default::default()
            };
            let effect = publish(context, &request, None).await?;
            preview.changes.push(Change {
                name: context.service_label(&facility, &request.service),
                detail: facility.display_name.clone(),
                before: render_shifts(context, before),
                after: render_effect(context, &effect),
            });
            stranded += effect.affected_total;
            impacts.push(impact_fingerprint(&effect));
            requests.push(request);
        }
    }
    if stranded > 0 {
        preview.notices.push(t!(context, "web-import-stranded-total", count = stranded));
    }
    let fields = Sheet::Hours
        .fields()
        .with("schedules", encode(&requests))
        .with("impacts", impacts.join(" "));
    preview.render(context, (!requests.is_empty()).then_some(fields))
}

/// Groups the rows by the facility's service, because they may spell its name differently.
fn resolve(
    context: &RequestContext<'_>,
    facility: &v1::Facility,
    rows: Shifts,
    warnings: &mut Warnings,
) -> Result<Shifts, PageError> {
    let mut resolved = Shifts::new();
    for (name, shifts) in rows {
        let clinics = facility.services.iter().filter(|it| !is_ward(it)).map(|it| &it.name);
        let Some(service) = input::service::resolve(&name, clinics, warnings) else {
            let message = t!(context, "web-import-unknown-service", service = short_name(&name));
            return Err(PageError::InvalidInput(message));
        };
        resolved.entry(service.clone()).or_default().extend(shifts);
    }
    Ok(resolved)
}

/// Compares shifts in any order, with their defaults filled in.
fn are_same(before: &[v1::Shift], after: &[v1::Shift]) -> bool {
    let parse = |shift: &v1::Shift| api::convert::schedule::shift(shift).ok();
    let after: Vec<_> = after.iter().map(parse).collect();
    before.len() == after.len() && before.iter().all(|shift| after.contains(&parse(shift)))
}

/// Publishes a schedule as this step of the form. Without a step, it is a preview.
async fn publish(
    context: &RequestContext<'_>,
    request: &v1::PublishScheduleRequest,
    step: Option<u32>,
) -> Result<v1::ScheduleResponse, PageError> {
    let result = rpc!(
        context,
        Capacities.publish_schedule(PublishScheduleRequest {
            service: request.service.clone(),
            shifts: request.shifts.clone(),
            strand: request.strand,
            expected_revision: step.and(request.expected_revision),
            preview: step.is_none(),
            request_id: context.request_id(step.unwrap_or(0))?,
        })
    );
    result.map_err(|failure| match step {
        Some(step) => interrupted(context, step, &request.service, failure),
        None => with_subject(context, &short_name(&request.service), failure),
    })
}

fn render_shifts(context: &RequestContext<'_>, schedule: Option<&v1::Schedule>) -> Html {
    let Some(schedule) = schedule else { return html! { (t!(context, "web-import-no-hours")) } };
    html! { @for shift in &schedule.shifts { p {
        @let owner = t!(context, "web-clinic-practitioner-number", number = shift.practitioner);
        (shift_title(context, shift)) (shift_facts(context, shift, &owner))
    } } }
}

fn render_effect(context: &RequestContext<'_>, effect: &v1::ScheduleResponse) -> Html {
    let v1::ScheduleResponse { schedule, opened, removed, affected_total: count, .. } = effect;
    html! {
        (render_shifts(context, schedule.as_ref()))
        p { (t!(context, "web-ward-slots-opened", opened, removed)) }
        @if *count > 0 { (Tag::warning(t!(context, "web-import-stranded", count))) }
    }
}

/// Publishes the schedules, unless they would strand other bookings than those of the preview.
pub(super) async fn apply(context: &RequestContext<'_>) -> PageResult {
    let mut requests: Vec<v1::PublishScheduleRequest> = decode(context, "schedules")?;
    let mut impacts = Vec::new();
    for request in &mut requests {
        let effect = publish(context, request, None).await?;
        request.strand = effect.affected_total > 0;
        impacts.push(impact_fingerprint(&effect));
    }
    if impacts.join(" ") != context.fields.text("impacts") {
        let sheet = requests.into_iter().map(|it| (it.service, it.shifts)).collect();
        let notices = vec![t!(context, "web-ward-list-changed-nothing").to_owned()];
        return compare(context, sheet, Preview { notices, ..Preview::default() }).await;
    }
    let fields = Sheet::Hours.fields().with("applied", requests.len());
    undo::start_change(context).await?;
    let mut stranded = Vec::new();
    for (step, request) in (0..).zip(requests) {
        publish(context, &request, Some(step)).await?;
        if request.strand && request.service.facility_name() == context.caller.facility {
            stranded.push(request.service.code().to_owned());
        }
    }
    layout::redirect(&fields.with("stranded", stranded.join(" ")).to_url("import"))
}

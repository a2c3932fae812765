//! The treatments and equipment that the facility has, and their hours.

use super::{Hospital, describe_failure, fetch_facility, redirect_saved};
use crate::components::datetime::format_time_of_day;
use crate::components::suspensions;
use crate::request::calls::linearizable;
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult};
use crate::request::fields::{Flag, with};
use crate::ui::{self, Button, Card, Field, Icon, Notice, Table, Tag};
use api::v1;
use i18n::t;
use input::values::capabilities::parse_hours;
use maud::{Html, html};
use output::tables::{self, diversion};
use serde::Deserialize;

const FORM_PAGE: &str = "hospital-capability";

#[derive(Deserialize)]
struct Form {
    code: String,
    hours: Option<String>,
    absent: Flag,
    remove: Flag,
    revision: u64,
}

pub(super) fn card(context: &RequestContext<'_>, facility: &v1::Facility) -> Card {
    let title = t!(context, "web-hospital-capabilities");
    let add = Button::link(t!(context, "web-hospital-add-capability"), FORM_PAGE).quiet();
    let card = Card::new(title).aside(add);
    if facility.capabilities.is_empty() {
        let advice = t!(context, "web-hospital-capabilities-hint");
        return card.part(ui::empty_state(
            Icon::Drop,
            t!(context, "web-hospital-no-capabilities"),
            advice,
        ));
    }

    let rows = html! { @for declared in &facility.capabilities { tr {
        @let code = &declared.code;
        th scope="row" { a href=(with("code", code).to_url(FORM_PAGE)) { (label(context, code)) } }
        @if let Some(suspension) = facility.suspensions.iter().find(|it| it.capability == *code) {
            td colspan="2" { (Tag::warning(suspensions::terms(context, suspension))) }
        } @else if declared.absent {
            td.soft colspan="2" { (t!(context, "web-hospital-absent")) }
        } @else {
            (hours_cells(context, &declared.hours))
        }
    } } };
    let headings = [
        t!(context, "web-ward-service"),
        t!(context, "web-hospital-days"),
        t!(context, "web-hospital-hours"),
    ];
    card.part(Table::new(title, &headings, rows))
}

fn label(context: &RequestContext<'_>, code: &str) -> String {
    context.cell_title(diversion::capability(code))
}

/// Renders the days and the times, with a line for each run of days that have the same times.
fn hours_cells(context: &RequestContext<'_>, hours: &[v1::CapabilityHours]) -> Html {
    let times = |from: u32, until: u32| {
        let text = if from == 0 && until == 0 {
            t!(context, "web-hospital-all-day").to_owned()
        } else {
            format!("{}–{}", format_time_of_day(from), format_time_of_day(until))
        };
        ui::hours_meter(&text, from, until)
    };
    if hours.is_empty() {
        return html! { td { (t!(context, "web-hospital-daily")) } td { (times(0, 0)) } };
    }

    let is_alike = |one: &v1::CapabilityHours, next: &v1::CapabilityHours| {
        one.start_minute == next.start_minute && one.end_minute == next.end_minute
    };
    let runs: Vec<_> = hours.chunk_by(is_alike).collect();
    html! {
        td { @for run in &runs { p.weekdays { (days_text(context, run)) } } }
        td { @for run in &runs { (times(run[0].start_minute, run[0].end_minute)) } }
    }
}

fn days_text(context: &RequestContext<'_>, run: &[v1::CapabilityHours]) -> String {
    let day = |hours: &v1::CapabilityHours| -> String {
        context.cell_title(tables::weekday(hours.weekday.cast_signed())).chars().take(3).collect()
    };
    let is_range = run.windows(2).all(|pair| pair[0].weekday + 1 == pair[1].weekday);

    match run {
        _ if is_range && run.len() == 7 => t!(context, "web-hospital-daily").to_owned(),
        [first, _, .., last] if is_range => {
            format!("{}–{}", day(first), day(last))
        }
        _ => run.iter().map(day).collect::<Vec<_>>().join(", "),
    }
}

/// Renders the form of a declared capability, or of a new one.
pub async fn form(context: &RequestContext<'_>) -> PageResult {
    render(context, None).await
}

/// Declares, changes or removes one capability.
pub async fn save(context: &RequestContext<'_>) -> PageResult {
    match Box::pin(apply(context, context.form()?)).await {
        Ok(()) => redirect_saved(),
        Err(failure) if failure.is_retryable() => Err(failure),
        Err(failure) => render(context, Some(&failure)).await,
    }
}

async fn apply(context: &RequestContext<'_>, form: Form) -> Result<(), PageError> {
    let absent = form.absent.is_set();
    let is_kept = !form.remove.is_set();
    let hours = match form.hours.filter(|text| is_kept && !absent && !text.trim().is_empty()) {
        Some(text) => parse_hours(&text).map_err(|error| context.invalid_input(&error))?,
        None => Vec::new(),
    };

    let (facility, _) = fetch_facility(context, linearizable()).await?;
    let mut declared = facility.capabilities;
    let position = declared.iter().position(|it| it.code == form.code);
    let new = is_kept.then_some(v1::FacilityCapability { code: form.code, absent, hours });
    match position {
        Some(at) => drop(declared.splice(at..=at, new)),
        None => declared.extend(new),
    }

    rpc_write!(
        context,
        Catalogue.edit_facility(EditFacilityRequest {
            name: facility.name,
            capabilities: Some(v1::CapabilityList { declared }),
            expected_revision: Some(form.revision)
        })
    )?;
    Ok(())
}

/// Returns the codes and labels of the capabilities that the facility has not declared.
async fn undeclared(
    context: &RequestContext<'_>,
    facility: &v1::Facility,
) -> Result<Vec<(String, String)>, PageError> {
    let policy = rpc!(context, Policies.get_policy(GetPolicyRequest {}))?.policy;
    let standard = ledger::model::Capability::standard().map(|it| it.to_string());

    let all = standard.chain(policy.into_iter().flat_map(|policy| policy.capabilities));
    let missing = all.filter(|code| facility.capabilities.iter().all(|it| it.code != *code));
    Ok(missing.map(|code| (code.clone(), label(context, &code))).collect())
}

async fn render(context: &RequestContext<'_>, failure: Option<&PageError>) -> PageResult {
    let hospital = Box::pin(Hospital::fetch(context)).await?;
    let facility = &hospital.clinic.facility;
    let code = context.fields.text("code");
    let declared = facility.capabilities.iter().find(|it| it.code == code);
    let options = undeclared(context, facility).await?;
    let title = match declared {
        Some(_) => label(context, code),
        None => t!(context, "web-hospital-add-capability").to_owned(),
    };
    if declared.is_none() && options.is_empty() {
        let text = html! { p { (t!(context, "web-hospital-all-declared")) } };
        return hospital.render_with_form(&title, text);
    }

    let values = match declared {
        Some(declared) if !context.is_post() => {
            with("hours", diversion::hours_text(facility, code, context.language))
                .with_some("absent", declared.absent.then_some(1))
        }
        _ => context.fields.clone(),
    };
    let hours = t!(context, "web-hospital-hours");
    let error = failure.map(|failure| describe_failure(context, failure, hours));
    let is_about_hours = matches!(failure, Some(PageError::InvalidInput(_)));

    let inputs = html! {
        @if !is_about_hours { (ui::optional(error.as_ref().map(Notice::error))) }
        @if declared.is_none() {
            (Field::select("code", t!(context, "web-ward-service"), options)
                .value(code).autofocus(!is_about_hours))
        }
        (Field::text("hours", hours).hint(t!(context, "web-hospital-hours-hint"))
            .value(values.text("hours")).autofocus(declared.is_some() || is_about_hours)
            .error(error.filter(|_| is_about_hours)))
        (ui::checkbox("absent", t!(context, "web-hospital-absent"), values.has("absent")))
        a href="status" { (t!(context, "web-hospital-suspend-instead")) }
        (ui::action_bar(html! {
            (Button::submit(t!(context, "web-ward-save")).main())
            @if declared.is_some() {
                (Button::submit(t!(context, "web-ward-remove")).value("remove", 1))
            }
        }))
    };
    let hidden = with("revision", hospital.revision).with_some("code", declared.map(|_| code));
    hospital.render_with_form(&title, ui::form(FORM_PAGE, hidden, inputs))
}

//! The page on which a hospital's staff, or an operator, suspend and resume its intake.

use super::page::Page;
use super::{datetime, layout, suspensions};
use crate::request::calls::allow_stale;
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult, Required};
use crate::request::fields::{Fields, with};
use crate::ui::{self, Button, Card, Choices, Drawer, Facts, Icon, Notice, Table, Tag};
use api::names::{Name, NameField};
use api::v1;
use i18n::t;
use ledger::model::SuspensionReason;
use maud::{Html, html};
use output::Cell;
use output::tables::diversion;
use serde::Deserialize;

/// The durations to choose from, in hours.
const HOURS: [u32; 7] = [1, 2, 4, 8, 12, 24, 72];

/// How many hours the chart of the neighbours' suspensions shows.
const CHART_HOURS: u32 = 8;

/// Something that can be suspended: a ward, a capability or, with neither, all intake.
#[derive(Default, Deserialize)]
#[serde(default)]
struct Target {
    #[serde(skip)]
    label: String,
    ward: String,
    capability: String,
}

impl Target {
    fn fields(&self, facility: &v1::Facility) -> Fields {
        with("hospital", facility.name.clues())
            .with("ward", &self.ward)
            .with("capability", &self.capability)
    }
}

fn facility_name(context: &RequestContext<'_>) -> String {
    match context.fields.text("hospital") {
        "" => context.caller.facility.clone(),
        clues => Name::Facility(clues).to_string(),
    }
}

async fn fetch_facility(context: &RequestContext<'_>) -> Result<v1::Facility, PageError> {
    let name = facility_name(context);
    let consistency = context.read_consistency();
    let found = rpc!(context, Catalogue.get_facility(GetFacilityRequest { name, consistency }))?;
    found.facility.required("facility")
}

fn targets(context: &RequestContext<'_>, facility: &v1::Facility) -> Vec<Target> {
    let label = context.cell_title(diversion::target(&v1::Suspension::default()));
    let mut all = vec![Target { label, ..Target::default() }];
    for capability in diversion::capability_codes(facility) {
        let label = context.cell_title(diversion::capability(&capability));
        all.push(Target { label, capability, ward: String::new() });
    }
    for service in &facility.services {
        let kind = service.kind.and_then(|kind| kind.kind);
        if service.status() == v1::ServiceStatus::Open
            && matches!(kind, Some(v1::service_kind::Kind::Bed(_)))
        {
            let label = context.service_label(facility, &service.name);
            let ward = service.name.code().to_owned();
            all.push(Target { label, ward, capability: String::new() });
        }
    }
    all
}

/// Renders what a hospital can treat, and its neighbours' suspensions.
pub async fn page(context: &RequestContext<'_>) -> PageResult {
    page_under(context, html! {}).await
}

/// Like [`page`], with `top` above the rest.
pub async fn page_under(context: &RequestContext<'_>, top: Html) -> PageResult {
    let facility = fetch_facility(context).await?;
    let mut nearby = rpc!(
        context,
        Occupancy.get_occupancy(GetOccupancyRequest {
            all_areas: true,
            near: facility.position,
            consistency: allow_stale(),
        })
    )?;
    nearby.hospitals.retain(|it| it.name != facility.name);

    let evacuation = with("hospital", facility.name.clues()).to_url("incident-add");
    let actions = html! {
        (Button::link(t!(context, "incident-all"), "incidents"))
        (Button::link(t!(context, "incident-evacuate"), evacuation))
    };
    let body = html! {
        (top)
        div.split.halves {
            (targets_card(context, &facility, None).live("targets"))
            (neighbours_card(context, &nearby.hospitals).live("neighbours"))
        }
    };
    let page = Page::new(&facility.display_name).layout("intake").live("status-live");
    page.actions(actions).render(context, body)
}

/// Refreshes the page periodically, because it shows other facilities too.
pub async fn stream(context: &RequestContext<'_>) -> PageResult {
    super::live::periodic_stream(context)
}

fn targets_card(
    context: &RequestContext<'_>,
    facility: &v1::Facility,
    chosen: Option<&str>,
) -> Card {
    let rows = targets(context, facility).into_iter().map(|target| {
        html! { li.item.sel[chosen == Some(&target.label)] {
            (render_target(context, facility, &target))
        } }
    });
    Card::new(t!(context, "diversion-what-we-treat")).list(rows)
}

fn render_target(context: &RequestContext<'_>, facility: &v1::Facility, target: &Target) -> Html {
    let Target { label, ward, capability } = target;
    let find = |ward: &str, capability: &str| {
        facility.suspensions.iter().find(|it| it.ward == ward && it.capability == capability)
    };
    let own = find(ward, capability);
    let shown = if ward.is_empty() { own } else { own.or_else(|| find("", "")) };
    let declared = facility.capabilities.iter().find(|it| it.code == *capability);
    let is_absent = declared.is_some_and(|it| it.absent);
    let url = target.fields(facility).to_url("suspend");
    let named = |action: &str| html! { (action) span.sr { " " (label) } };
    let resume = Button::submit(named(t!(context, "diversion-resume")));

    html! {
        b { (label) } " "
        div.grow.chips {
            @if let Some(suspension) = shown {
                (Tag::warning(suspensions::terms(context, suspension)))
            } @else if capability.is_empty() {
                (Tag::good(crate::translation::capitalize(t!(context, "diversion-available")))
                    .icon(Icon::Ok))
            } @else {
                @let status = diversion::capability_status(facility, capability);
                @let status = context.cell_title(status);
                @if is_absent || declared.is_none() { (Tag::plain(status)) }
                @else { (Tag::good(status).icon(Icon::Ok)) }
                small { (diversion::hours_text(facility, capability, context.language)) }
            }
        }
        @if own.is_some() {
            (Button::link(named(t!(context, "diversion-change")), url).quiet())
            (resume.quiet().post("resume", target.fields(facility)))
        } @else if !is_absent {
            (Button::link(named(t!(context, "diversion-suspend")), url).quiet())
        }
    }
}

fn neighbours_card(context: &RequestContext<'_>, hospitals: &[v1::RegionOccupancy]) -> Card {
    let bar = |seconds: u64| {
        let total = CHART_HOURS * 3_600;
        let suspended = seconds.min(total.into()) as u32;
        ui::stacked_bar(&[("solid", suspended), ("ready", total - suspended)])
    };
    let rows = html! { @for hospital in hospitals { tr {
        th scope="row" {
            (hospital.display_name) " "
            @if let Some(metres) = hospital.distance_metres.map(Into::into) {
                small { (context.cell_text(Cell::Distance { metres })) }
            }
        }
        td {
            @if hospital.suspensions.is_empty() {
                small { (t!(context, "diversion-none")) } (bar(0))
            }
            @for suspension in &hospital.suspensions {
                small.b { (suspensions::describe(context, suspension)) }
                @if let Some(end) = suspension.end_time {
                    (bar(datetime::moment(end).seconds_since(context.now)))
                }
            }
        }
    } } };

    let title = t!(context, "diversion-neighbours");
    let period = t!(context, "diversion-next-hours", hours = CHART_HOURS);
    Card::new(title).part(Table::new(title, &[t!(context, "incident-hospital"), &period], rows))
}

/// Asks for a suspension's reason and duration.
pub async fn form(context: &RequestContext<'_>) -> PageResult {
    render_form(context, None).await
}

async fn render_form(context: &RequestContext<'_>, failure: Option<String>) -> PageResult {
    let facility = fetch_facility(context).await?;
    let fields = &context.fields;
    let is_chosen =
        |it: &Target| it.ward == fields.text("ward") && it.capability == fields.text("capability");
    let target =
        targets(context, &facility).into_iter().find(is_chosen).ok_or(PageError::NotFound)?;

    // A ward declares itself full on its incident's page, where it says whom it keeps.
    let reasons = SuspensionReason::ALL
        .into_iter()
        .filter(|reason| *reason != SuspensionReason::Full)
        .map(|reason| (reason as i32, context.cell_title(diversion::reason(reason as i32))));
    let reasons = Choices::new("reason", t!(context, "diversion-why"), reasons);
    let durations = HOURS.into_iter().filter_map(|hours| {
        let end = api::time::timestamp(context.now.plus_seconds(u64::from(hours) * 3_600))?;
        let time = context.format_short_time(end, &facility.time_zone);
        Some((hours, html! { (hours) " h " small { (t!(context, "diversion-ends-at", time)) } }))
    });
    let durations = Choices::new("hours", t!(context, "diversion-how-long"), durations);
    let submit = Button::submit(t!(context, "diversion-suspend-now")).icon(Icon::Pause).main();

    let inputs = html! {
        (ui::optional(failure.map(Notice::error)))
        (reasons.value(fields.text("reason")).required())
        @if target.ward.is_empty() && target.capability.is_empty() {
            small { (t!(context, "diversion-building-effect")) }
        }
        (durations.value(fields.text("hours")).required())
        p.effect { (t!(context, "diversion-effect")) }
        (ui::action_bar(submit))
    };
    let drawer = Drawer {
        title: &format!("{}: {}", t!(context, "diversion-suspend"), target.label),
        close_url: &fields.only(&["hospital"]).to_url("status"),
        facts: Facts::default(),
        content: ui::form("suspend", target.fields(&facility), inputs),
    };
    let list = targets_card(context, &facility, Some(&target.label));
    let body = html! { div.split.halves { (list) (drawer.render(context)) } };
    Page::new(&facility.display_name).layout("intake").render(context, body)
}

#[derive(Deserialize)]
struct Terms {
    reason: i32,
    hours: u32,
}

/// Starts the suspension, or shows the form again with the error.
pub async fn suspend(context: &RequestContext<'_>) -> PageResult {
    let name = facility_name(context);
    let Target { ward, capability, .. } = context.form()?;
    let Terms { reason, hours } = context.form()?;
    let duration = Some(prost_types::Duration { seconds: i64::from(hours) * 3_600, nanos: 0 });

    let result = rpc_write!(
        context,
        Catalogue.suspend_intake(SuspendIntakeRequest { name, ward, capability, reason, duration })
    );
    match result {
        Ok(response) => redirect_to_page(context, response.revision),
        Err(failure) => render_form(context, Some(failure.message(context))).await,
    }
}

/// Ends a suspension.
pub async fn resume(context: &RequestContext<'_>) -> PageResult {
    let name = facility_name(context);
    let Target { ward, capability, .. } = context.form()?;

    let response = rpc_write!(
        context,
        Catalogue.resume_intake(ResumeIntakeRequest { name, ward, capability })
    )?;
    redirect_to_page(context, response.revision)
}

fn redirect_to_page(context: &RequestContext<'_>, revision: u64) -> PageResult {
    layout::redirect(&context.fields.only(&["hospital"]).with("at", revision).to_url("status"))
}

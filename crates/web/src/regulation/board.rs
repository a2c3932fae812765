//! What each of a state's hospitals can receive now.

use super::night::Night;
use crate::components::{datetime, suspensions};
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult, Required};
use crate::request::fields::with;
use crate::ui;
use api::names::NameField;
use api::v1::intake_status::State;
use api::v1::{self, HospitalStatus, IntakeStatus};
use i18n::{Message, t};
use ledger::model::Capability;
use maud::{Html, html};
use output::tables::diversion;

/// A capability or a kind of critical bed.
enum Column {
    Capability(String),
    Beds(Message, fn(&HospitalStatus) -> Option<IntakeStatus>),
}

impl Column {
    /// Returns the columns that at least one of these hospitals has.
    fn all(hospitals: &[HospitalStatus]) -> Vec<Self> {
        let beds = [
            Self::Beds(t!("web-regulation-beds-emergency"), |it| it.emergency),
            Self::Beds(t!("web-regulation-beds-adult"), |it| it.adult_intensive),
            Self::Beds(t!("web-regulation-beds-paediatric"), |it| it.paediatric_intensive),
            Self::Beds(t!("web-regulation-beds-neonatal"), |it| it.neonatal_intensive),
        ];
        let capabilities = Capability::standard().map(|it| Self::Capability(it.to_string()));
        beds.into_iter().chain(capabilities).filter(|it| it.count(hospitals).1 > 0).collect()
    }

    fn status(&self, hospital: &HospitalStatus) -> Option<IntakeStatus> {
        match self {
            Self::Capability(code) => hospital.capabilities.get(code).copied(),
            Self::Beds(_, read) => read(hospital),
        }
    }

    /// Counts the hospitals where it is open, and those that have it.
    fn count(&self, hospitals: &[HospitalStatus]) -> (usize, usize) {
        let states = hospitals.iter().filter_map(|it| Some(self.status(it)?.state()));
        let present = states.filter(|it| !matches!(it, State::Absent | State::Undeclared));
        let open = present.clone().filter(|it| matches!(it, State::Open | State::OverCapacity));
        (open.count(), present.count())
    }

    fn title(&self, context: &RequestContext<'_>) -> String {
        match self {
            Self::Capability(code) => context.cell_title(diversion::capability(code)),
            Self::Beds(title, _) => context.translate(*title).to_owned(),
        }
    }
}

/// Renders the board.
pub async fn page(context: &RequestContext<'_>) -> PageResult {
    let night = Box::pin(Night::fetch(context)).await?;
    let columns = Column::all(&night.hospitals);
    let rows = night.hospitals.iter().map(|it| row(context, it, &columns));
    let rows = rows.collect::<Result<Vec<_>, _>>()?;

    let body = html! { section.card id="board" data-live {
        div.scroll role="group" tabindex="0" aria-label=(t!(context, "web-regulation-hospitals")) {
            table.intakes {
                thead { tr {
                    th scope="col" {
                        (t!(context, "web-regulation-hospital")) " "
                        small { (t!(context, "web-regulation-board-legend")) }
                    }
                    @for column in &columns {
                        @let (open, total) = column.count(&night.hospitals);
                        th scope="col" {
                            (column.title(context)) " "
                            small { (t!(context, "web-regulation-open-count", open, total)) }
                        }
                    }
                } }
                tbody { @for row in rows { (row) } }
            }
        }
    } };
    night.render(context, body)
}

fn row(
    context: &RequestContext<'_>,
    hospital: &HospitalStatus,
    columns: &[Column],
) -> Result<Html, PageError> {
    let facility = hospital.facility.as_ref().required("facility")?;
    let report = match (hospital.offline_since_time, hospital.report_time) {
        (Some(time), _) => {
            let time = context.format_short_time(time, &facility.time_zone);
            html! { b { (t!(context, "web-regulation-offline-since", time)) } }
        }
        (None, Some(time)) => {
            context.render_elapsed(|age| t!(context, "web-regulation-reported", age), time)
        }
        (None, None) => html! { (t!(context, "web-regulation-never-reported")) },
    };
    let statuses = columns.iter().map(|it| it.status(hospital).required("intake_status"));
    let statuses = statuses.collect::<Result<Vec<_>, _>>()?;

    Ok(html! { tr {
        th scope="row" {
            @if context.is_regulator() { (facility.display_name) } @else {
                a href=(with("hospital", facility.name.clues()).with("area", 0).to_url("./")) {
                    (facility.display_name)
                }
            }
            (ui::meta(&[&ui::telephone(&facility.telephone), &report]))
            @for suspension in &hospital.suspensions {
                small { (suspensions::describe(context, suspension)) }
            }
        }
        @for status in statuses { td { (cell(context, status, facility)) } }
    } })
}

fn cell(
    context: &RequestContext<'_>,
    status: IntakeStatus,
    facility: &v1::FacilityContact,
) -> Html {
    let call_first = || Some(t!(context, "web-regulation-call-first").to_owned());
    let (class, title, detail) = match status.state() {
        State::Absent => {
            return html! { span.intake {
                span aria-hidden="true" { "–" } span.sr { (t!(context, "web-regulation-absent")) }
            } };
        }
        State::Unspecified | State::Undeclared => {
            return html! { span.intake { (t!(context, "web-regulation-undeclared")) } };
        }
        State::Open => {
            let count = status.free_beds;
            let beds =
                (status.total_beds > 0).then(|| t!(context, "web-operator-free-count", count));
            ("open", t!("web-regulation-open"), beds)
        }
        State::OverCapacity => {
            let detail = t!(context, "web-regulation-with-overcapacity").to_owned();
            ("open", t!("web-regulation-open"), Some(detail))
        }
        State::Full => ("full", t!("web-regulation-full"), None),
        State::Suspended => {
            let until = status.until_time.map(|time| {
                let is_soon =
                    datetime::moment(time).seconds_since(context.now) < datetime::DAY_SECONDS;
                let zone = &facility.time_zone;
                let time = if is_soon {
                    datetime::format_hour(time, zone)
                } else {
                    context.date_time(time, zone)
                };
                t!(context, "web-regulation-until", time)
            });
            ("paused", t!("web-regulation-paused"), until)
        }
        State::OutsideHours => ("paused", t!("web-regulation-outside-hours"), None),
        State::OutOfService => ("paused", t!("web-regulation-out-of-service"), None),
        State::Offline => ("silent", t!("web-regulation-silent"), call_first()),
        State::Unreported => ("silent", t!("web-regulation-unreported"), call_first()),
    };

    html! { span.intake.(class) {
        b { (context.translate(title)) } @if let Some(detail) = detail { " " small { (detail) } }
    } }
}

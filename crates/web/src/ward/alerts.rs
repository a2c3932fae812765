//! The emergencies that the ward must acknowledge: one alert for each patient or incident.

use super::cases::Cases;
use super::incoming::{self, Incoming};
use super::overflow;
use crate::components::{acknowledgement, datetime, layout};
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult};
use crate::request::fields::{Fields, with};
use crate::request::portal::HOME;
use crate::ui::{self, Alert, Button, Facts, Icon, Notice, Table, Tag};
use api::Order as _;
use api::convert::acknowledgement::awaited;
use api::names::{Name, NameField};
use api::v1::{self, ErrorReason};
use i18n::t;
use maud::{Html, ToHtml, html};
use std::collections::BTreeSet;

/// Starts the field `seen-ID=URGENCY.WARD`, which states what an alert showed of one patient.
const SEEN_PREFIX: &str = "seen-";

/// An incident whose patients are on their way here.
pub struct Incident<'a> {
    name: &'a str,
    /// Absent if it could not be read, which must not hide the alert.
    record: Option<v1::Incident>,
    /// The patients' referrals, most urgent first.
    referrals: Vec<&'a v1::Referral>,
}

pub async fn fetch_incidents<'a>(
    context: &RequestContext<'_>,
    cases: &'a Cases,
) -> Vec<Incident<'a>> {
    let mut all: Vec<_> =
        cases.incoming_bookings().filter_map(|bed| cases.referral(&bed.referral)).collect();
    all.retain(|it| !it.incident.is_empty());
    all.order_by_key(|it| it.urgency);
    let names: BTreeSet<_> = all.iter().map(|it| it.incident.as_str()).collect();

    let mut incidents = Vec::new();
    for name in names {
        let found = rpc!(context, Incidents.get_incident(GetIncidentRequest { name: name.into() }));
        let referrals = all.iter().copied().filter(|it| it.incident == name).collect();
        let record =
            context.optional(t!("web-unavailable-incident"), found).and_then(|it| it.incident);
        incidents.push(Incident { name, record, referrals });
    }
    incidents
}

pub fn render(
    context: &RequestContext<'_>,
    facility: &v1::Facility,
    incidents: &[Incident<'_>],
    incoming: &[Incoming<'_>],
) -> Html {
    let alerts = html! {
        @for incident in incidents { (render_incident(context, incident)) }
        @for one in incoming.iter().filter(|it| it.patient.has_own_alert()) {
            (patient_alert(context, facility, one))
        }
    };
    html! { @if !ui::is_empty(&alerts) { ul.stack { (alerts) } } }
}

fn patient_alert(
    context: &RequestContext<'_>,
    facility: &v1::Facility,
    one: &Incoming<'_>,
) -> Alert {
    let Incoming { bed, patient } = one;
    let signs = patient.note.as_ref().and_then(|note| note.findings.as_ref());
    let pressure = signs.and_then(|it| Some(format!("{}/{}", it.systolic?, it.diastolic?)));
    let oxygen = signs.and_then(|it| Some(format!("{} %", it.oxygen_saturation?)));
    let facts = Facts::default()
        .with_some(t!(context, "web-ward-pressure"), pressure)
        .with_some(t!(context, "web-ward-pulse"), signs.and_then(|it| it.heart_rate))
        .with_some(t!(context, "web-ward-saturation"), oxygen)
        .with(t!(context, "web-ward-service"), context.service_label(facility, &bed.service));
    let button = patient.referral.as_ref().map(|it| incoming::acknowledge_button(context, it));

    Alert {
        chips: patient.chips(context),
        title: patient.headline(context),
        subtitle: patient.identity(context, bed),
        figure: one.arrival(context),
        details: html! {
            (patient.warnings(context, facility, bed))
            (patient.condition(context)) (patient.files(context)) (facts) (patient.sent_by(context))
        },
        links: html! { (patient.call_button()) (one.actions(context, &html! {})) },
        action: ui::optional(button),
    }
}

/// Renders an incident's alert, or one line if none of its patients awaits an acknowledgement.
fn render_incident(context: &RequestContext<'_>, incident: &Incident<'_>) -> Html {
    let Incident { name, record, referrals } = incident;
    let count = referrals.len();
    let title = t!(context, "web-ward-incident-patients", count);
    let kind = if record.as_ref().is_some_and(|it| !it.evacuated_facility.is_empty()) {
        t!(context, "web-ward-evacuation")
    } else {
        t!(context, "web-ward-mass-casualty")
    };
    let description = record.as_ref().map_or(kind, |it| &it.title);
    let url = with("id", name.id()).to_url("incident");
    let links = html! {
        (Button::link(t!(context, "web-ward-see-wristbands"), url).icon(Icon::Card))
        @if referrals.iter().any(|it| overflow::is_on_site(it)) { (overflow::link(context, name)) }
    };

    let mut seen = Fields::default();
    for (referral, owed) in referrals.iter().filter_map(|it| Some((it, awaited(it)?))) {
        let shown = format!("{}.{}", referral.urgency, owed.ward.code());
        seen = seen.with(&format!("{SEEN_PREFIX}{}", referral.id), shown);
    }
    if seen.iter().next().is_none() {
        return html! { li { (Notice::warning(description).advice(title).action(links)) } };
    }

    let button = Button::submit(t!(context, "web-ward-acknowledge-all", count));
    let alert = Alert {
        chips: Tag::warning(kind).to_html(),
        title,
        subtitle: html! { b { (description) } },
        figure: html! {},
        details: triage_table(context, description, referrals).to_html(),
        links,
        action: button.icon(Icon::Ok).main().giant().post("acknowledge-incident", seen),
    };
    alert.to_html()
}

fn triage_table(context: &RequestContext<'_>, label: &str, referrals: &[&v1::Referral]) -> Table {
    let rows = html! { @for level in referrals.chunk_by(|one, other| one.urgency == other.urgency) {
        @let times = level.iter().filter_map(|it| it.announced_time);
        tr {
            th scope="row" { (ui::triage(context, level[0].urgency)) }
            td.big { (level.len()) }
            @if let Some(first) = times.min_by_key(|time| datetime::moment(*time)) {
                td.b { (context.render_countdown(first)) }
            } @else {
                td.soft { (t!(context, "web-ward-arrival-not-announced")) }
            }
        }
    } };

    let headings = [t!("web-ward-triage"), t!("web-ward-coming"), t!("web-ward-first-in")];
    Table::new(label, &headings.map(|heading| context.translate(heading)), rows)
}

/// Acknowledges a patient.
pub async fn acknowledge(context: &RequestContext<'_>) -> PageResult {
    let changed = acknowledgement::record(context, false).await?;
    layout::redirect(&with("at", changed.revision).to_url(HOME))
}

/// Acknowledges the patients that an incident's alert showed. The alert stays for those who have
/// been added or have worsened since.
pub async fn acknowledge_incident(context: &RequestContext<'_>) -> PageResult {
    use ErrorReason::{NotYours, ReferralClosed, ReferralMoved, WrongStage};

    for (step, (field, shown)) in (0..).zip(context.fields.iter()) {
        let Some(id) = field.strip_prefix(SEEN_PREFIX) else { continue };
        let (urgency, ward) = shown.split_once('.').ok_or(PageError::NotFound)?;

        let result = rpc!(
            context,
            Referrals.acknowledge_referral(AcknowledgeReferralRequest {
                name: Name::Referral(id.parse().map_err(|_| PageError::NotFound)?).to_string(),
                ward: Name::Service { clues: context.caller.facility.clues(), code: ward }
                    .to_string(),
                urgency: urgency.parse().map_err(|_| PageError::NotFound)?,
                request_id: context.request_id(step)?,
            })
        );
        // A patient who has arrived or gone elsewhere must not hold up the others.
        if let Err(error) = result
            && !matches!(
                error.reason(),
                Some(NotYours | ReferralClosed | ReferralMoved | WrongStage)
            )
        {
            return Err(error);
        }
    }
    layout::redirect(&with("board", 1).to_url(HOME))
}

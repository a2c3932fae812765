//! The portal's home page: emergencies, requests for a place, incoming patients and beds.

use super::cases::{self, Cases};
use super::wards::{self, Ward};
use super::{alerts, disputes, incoming, offers, offline, overflow, record};
use crate::components::page::Page;
use crate::components::recovery::{self, Part};
use crate::components::tabs::Tab;
use crate::components::{datetime, facility_status, live, suspensions};
use crate::referrals;
use crate::request::context::RequestContext;
use crate::request::error::{PageResult, none_if_forbidden};
use crate::ui::{Button, Card, Item, Notice};
use api::convert::acknowledgement::awaited;
use api::v1::{self, CommitmentStatus};
use i18n::t;
use maud::{Html, html};
use output::tables::labels;

/// How long a called-off case stays at the top: enough for staff to return from a bedside.
const BANNER_SECONDS: u64 = 15 * 60;

/// Renders the ward portal's home page.
pub async fn page(context: &RequestContext<'_>) -> PageResult {
    let cases = Box::pin(Cases::fetch(context)).await?;
    let facility = &cases.facility;
    let requests = Box::pin(offers::fetch_patients(context, &cases)).await?;
    let incoming = Box::pin(incoming::fetch(context, &cases)).await?;
    let incidents = alerts::fetch_incidents(context, &cases).await;
    let wards = Ward::fetch_all(context, &cases).await?;
    let follow_ups = referrals::worklist::render_links(context).await;
    let conflicts = Box::pin(offline::conflicts::render_alert(context)).await;
    let answered = offers::fetch_notice(context).await?;
    let (restored, _) = Box::pin(recovery::render(context, Part::Beds)).await;

    let body = html! {
        (overflow::render_result(context))
        div id="emergencies" data-live {
            (alerts::render(context, facility, &incidents, &incoming))
        }
        div.chips id="suspensions" data-live {
            (suspensions::render_all(context, &facility.suspensions))
        }
        (render_call(context, &cases))
        (render_just_called_off(context, &cases))
        (disputes::render_alert(context, &cases.bookings))
        (conflicts)
        (record::render_notice(context))
        (answered)
        (restored)
        div.offers {
            (offers::render_all(context, &cases, &requests, &wards))
            (incoming::render(context, facility, &incoming))
        }
        div.column id="beds" data-live {
            @if !wards.is_empty() { (wards::render_all(context, &wards)) }
        }
        (render_called_off(context, &cases))
        (follow_ups)
        div.chips {
            @if context.has_beds { (Button::link(t!(context, "web-ward-queue"), "queue")) }
            (Button::link(t!(context, "web-referral-all"), "referrals"))
        }
    };
    let totals = html! { (wards::render_totals(context, &wards)) (live::sound_button(context)) };
    Page::new(&facility.display_name)
        .layout("ward")
        .actions(totals)
        .live("live")
        .board()
        .render(context, body)
}

/// Renders the hospital's status, under the alerts that the user may see.
pub async fn status_page(context: &RequestContext<'_>) -> PageResult {
    let referrals = none_if_forbidden(referrals::fetch_incoming(context, None).await)?;
    let mut alerts = html! {};

    if referrals.iter().flatten().any(|it| awaited(it).is_some())
        && let Some(mut cases) = none_if_forbidden(Box::pin(Cases::fetch(context)).await)?
    {
        // Read only the patients that this page shows.
        let mut beds = std::mem::take(&mut cases.bookings);
        beds.retain(|bed| {
            let referral = cases.referral(&bed.referral);
            referral.is_some_and(|it| awaited(it).is_some() || !it.incident.is_empty())
        });
        cases.bookings = beds;

        let incoming = Box::pin(incoming::fetch(context, &cases)).await?;
        let incidents = alerts::fetch_incidents(context, &cases).await;
        alerts = alerts::render(context, &cases.facility, &incidents, &incoming);
    }
    let top =
        html! { (record::render_notice(context)) div id="emergencies" data-live { (alerts) } };
    facility_status::page_under(context, top).await
}

/// Renders a link to the unacknowledged emergencies, or else to the requests for a place, and the
/// keys from which `sound.js` detects a new patient. `data-background` keeps the page updating in a
/// hidden tab.
pub fn render_call(context: &RequestContext<'_>, cases: &Cases) -> Html {
    let requests = cases.offers_by_patient();
    let offers_count = requests.len();
    // A patient keeps the same key when their offer is accepted or their hold is confirmed, so that
    // the alert sounds only once per patient.
    let incoming = cases.incoming_bookings().map(|bed| match &*bed.referral {
        "" => bed.id.to_string(),
        referral => referral.to_owned(),
    });
    let mut keys: Vec<_> =
        requests.iter().map(|all| all[0].referral.clone()).chain(incoming).collect();
    // A patient who deteriorates gets a new key, and so sounds again.
    keys.extend(cases.unacknowledged().map(|it| format!("{}:{}", it.name, it.urgency)));
    keys.extend(cases.at_door().map(|it| format!("{}:at-door", it.name)));
    keys.extend(cases.called_off.iter().map(|bed| format!("{}:called-off", bed.id)));

    let board = if context.page.is_empty() { String::new() } else { Tab::Beds.link(context).1 };
    html! { div.calling id="calling" aria-live="polite" data-live data-background {
        span hidden data-cases=(keys.join(" ")) {}
        @if let Some(urgency) = cases.unacknowledged().map(|it| it.urgency).min() {
            @let title = format!("({}) {} · {}", cases.unacknowledged().count(),
                context.cell_title(labels::triage(urgency)),
                t!(context, "web-ward-unacknowledged"));
            (Notice::error(html! {
                a href={ (board) "#emergencies" } data-title=(title) data-alarm { (title) }
            }))
        } @else if offers_count > 0 {
            @let title = format!("({offers_count}) {}", t!(context, "web-ward-requests-place"));
            @let text = t!(context, "web-ward-see-requests-place", offers_count);
            (Notice::warning(html! { a href={ (board) "#offers" } data-title=(title) { (text) } }))
        }
    } }
}

/// Announces the newest called-off cases in one line, because their list may be out of view.
fn render_just_called_off(context: &RequestContext<'_>, cases: &Cases) -> Html {
    let is_new = |time| context.now.seconds_since(datetime::moment(time)) < BANNER_SECONDS;
    let newest = cases.called_off.iter().filter(|bed| bed.end_time.is_some_and(is_new));
    let numbers: Vec<_> = newest.map(|bed| called_off_number(context, bed)).collect();

    html! { div id="just-called-off" aria-live="polite" data-live { @if !numbers.is_empty() {
        (Notice::warning(html! {
            a href="#called-off" { (t!(context, "web-ward-called-off")) } ": " (numbers.join(", "))
        }))
    } } }
}

fn called_off_number(context: &RequestContext<'_>, bed: &v1::Commitment) -> String {
    let number = cases::case_number(context, &bed.referral, bed.id);
    referrals::with_wristband(context, number, &bed.wristband)
}

/// Lists the patients who are no longer coming, without the personal details that the facility no
/// longer needs.
pub fn render_called_off(context: &RequestContext<'_>, cases: &Cases) -> Html {
    let row = |bed: &v1::Commitment| {
        let booked = context.format_short_time(bed.grant_time?, &bed.time_zone);
        let ended = context.format_short_time(bed.end_time?, &bed.time_zone);
        let reason = if bed.status() == CommitmentStatus::Transferred {
            t!(context, "web-ward-called-off-redirected", booked, ended)
        } else {
            t!(context, "web-ward-called-off-cancelled", booked, ended)
        };
        let ward = context.service_label(&cases.facility, &bed.service);
        Some(Item::new(called_off_number(context, bed)).meta(&[&ward, &reason]))
    };

    let rows: Vec<_> = cases.called_off.iter().filter_map(row).collect();
    html! { div id="called-off" data-live { @if !rows.is_empty() {
        (Card::new(t!(context, "web-ward-called-off")).counted_list(rows.iter()))
    } } }
}

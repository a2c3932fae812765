//! The page behind an on-call text, `a/TOKEN`. It needs no login, and names no patient. A GET
//! changes nothing, because phones open links to preview them.

use super::ended_page;
use crate::components::page::Page;
use crate::components::{layout, live};
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult, Required};
use crate::request::fields::{Flag, with};
use crate::request::portal::ROOT;
use crate::ui::{self, Button, Card, Facts, Icon, Notice, Tag};
use api::names::Name;
use api::v1::get_alert_response::State;
use api::v1::{self, ErrorReason};
use i18n::t;
use maud::{Html, html};
use output::tables::pathways;
use serde::Deserialize;

#[derive(Deserialize)]
struct Query {
    /// Whether the alert got worse before the acknowledgement arrived.
    moved: Flag,
    live: Flag,
}

/// What the page showed.
#[derive(Deserialize)]
struct Acknowledgement {
    urgency: i32,
    patient_count: u32,
}

/// Shows the alert, or acknowledges it.
pub async fn page(context: &RequestContext<'_>, token: &str) -> PageResult {
    let path = format!("{ROOT}a/{token}");
    let result = if context.is_post() {
        acknowledge(context, token, &path).await
    } else {
        show(context, token, &path).await
    };

    match result {
        Err(error) if error.reason() == Some(ErrorReason::UnknownTransferLink) => {
            ended_page(context)
        }
        result => result,
    }
}

async fn acknowledge(context: &RequestContext<'_>, token: &str, path: &str) -> PageResult {
    let Acknowledgement { urgency, patient_count } = context.form()?;
    let token = token.to_owned();
    let result = rpc_write!(
        context,
        Transfers.acknowledge_alert(AcknowledgeAlertRequest { token, urgency, patient_count })
    );

    match result {
        Ok(_) => layout::redirect(path),
        Err(error) if error.reason() == Some(ErrorReason::ReferralMoved) => {
            layout::redirect(&with("moved", 1).to_url(path))
        }
        Err(error) => Err(error),
    }
}

async fn show(context: &RequestContext<'_>, token: &str, path: &str) -> PageResult {
    let query: Query = context.form()?;
    let alert = rpc!(context, Transfers.get_alert(GetAlertRequest { token: token.to_owned() }))?;
    if query.live.is_set() {
        return live::resource_stream(context, Name::Referral(alert.referral_id).to_string());
    }

    let notice = match alert.state() {
        State::Unspecified => return Err(PageError::MissingField("state")),
        State::Pending => {
            query.moved.is_set().then(|| Notice::warning(t!(context, "web-transfer-alert-changed")))
        }
        State::Acknowledged => {
            Some(Notice::success(t!(context, "web-transfer-alert-acknowledged")))
        }
        State::Arrived => Some(Notice::success(t!(context, "web-transfer-alert-arrived"))),
        State::NotComing => Some(Notice::warning(t!(context, "web-transfer-alert-not-coming"))),
        State::Replaced => Some(Notice::warning(t!(context, "web-transfer-alert-replaced"))),
        State::NotEmergency => {
            Some(Notice::success(t!(context, "web-transfer-alert-not-emergency")))
        }
    };
    let fields = with("urgency", alert.urgency).with("patient_count", alert.patient_count);
    let origin = alert.origin.as_ref();
    let call =
        origin.and_then(|it| Button::call_named(origin_label(context, &alert), &it.telephone));
    let title = t!(context, "web-desk-referral-id", id = alert.referral_id);

    let body = html! { div.column.pad id="alert" data-live {
        h1 { (title) }
        (ui::optional(notice))
        @if alert.at_door && alert.state() != State::Arrived {
            (Notice::warning(t!(context, "web-transfer-ambulance-at-door")))
        }
        @if !matches!(alert.state(), State::NotComing | State::Replaced) {
            (details(context, &alert)?)
        }
        @if alert.state() == State::Pending {
            (Button::submit(t!(context, "web-transfer-acknowledge")).icon(Icon::Ok).main().giant()
                .post(path, fields))
            small.n { (t!(context, "web-transfer-acknowledge-effect")) }
        }
        (ui::optional(call))
    } };
    let stream = with("live", 1).to_url(path);
    Page::new(&title).layout("crew").own_heading().live(&stream).render(context, body)
}

fn details(context: &RequestContext<'_>, alert: &v1::GetAlertResponse) -> Result<Html, PageError> {
    let facility = alert.facility.as_ref().required("facility")?;
    let arrival = alert.announced_time.map(|it| context.format_short_time(it, &facility.time_zone));
    let numbers: Vec<_> = alert.referral_ids.iter().map(u64::to_string).collect();
    let facts = Facts::default()
        .with_some(t!(context, "web-referral-all"), (numbers.len() > 1).then(|| numbers.join(", ")))
        .with(t!(context, "web-regulation-hospital"), &facility.display_name)
        .with(t!(context, "web-transfer-ward"), context.kind_label(alert.ward_kind))
        .with_some(t!(context, "web-regulation-arrives"), arrival)
        .with_some(origin_label(context, alert), alert.origin.as_ref().map(|it| &it.display_name));

    let heading = html! { div.pad.stack.tight {
        p.chips {
            (ui::triage(context, alert.urgency))
            @if alert.pathway != 0 {
                (Tag::good(context.cell_text(pathways::pathway(alert.pathway))))
                @if alert.pathway_assumed { (crate::components::pathway::assumed_tag(context)) }
            }
        }
        @if alert.state() == State::Pending {
            h2 { (t!(context, "web-transfer-alert-coming", count = alert.patient_count)) }
        }
    } };
    Ok(html! { (Card::default().part(heading).part(facts.rows())) })
}

fn origin_label(context: &RequestContext<'_>, alert: &v1::GetAlertResponse) -> &'static str {
    if alert.from_incident {
        t!(context, "web-transfer-coordinator")
    } else {
        t!(context, "web-transfer-origin")
    }
}

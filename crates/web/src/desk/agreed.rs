//! Enters a transfer that staff agreed by phone, for example during an outage. The clerk names the
//! ward, which a search may not list: it can be far away, or full because of this patient.

use super::need::{self, CaseWithNeed};
use super::patient::{self, PatientHeader};
use crate::components::{error_page, forms, places, suspensions};
use crate::downtime::fetch_hospitals;
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult};
use crate::request::fields::Fields;
use i18n::t;
use maud::{Markup, html};
use wire::names::last_segment;
use wire::v1::service_kind::Kind;
use wire::v1::{self, ErrorReason};

/// Lists a state's hospitals, each with a button for every ward.
pub async fn page(context: &RequestContext<'_>) -> PageResult {
    let case_need = CaseWithNeed::read(context).await?;
    let details = patient::fetch_details(context, &case_need.case.person()).await;
    let header = PatientHeader::from_case(context, &case_need.case, details.as_ref());
    let state = context.chosen_state();
    let mut hospitals = fetch_hospitals(context, state).await?;
    hospitals.sort_by(|a, b| a.display_name.cmp(&b.display_name));
    let policy = rpc!(context, Policies.get_policy(GetPolicyRequest {}))?.policy;
    let is_emergency = wire::convert::policy::is_emergency(policy.as_ref(), case_need.triage);
    let query = need::query(context);
    let take = query.clone().with("agreed", 1).with("now", if is_emergency { "1" } else { "" });
    let back = html! { a.button href=(query.to_url("case")) { (t!(context, "web-go-back")) } };
    let body = html! {
        div.card {
            (header.render(&back))
            p {
                (context.need_label(Some(&case_need.need))) " "
                (context.triage_label(case_need.triage))
            }
        }
        p { (t!(context, "web-desk-agreed-hint")) }
        form.narrow {
            (forms::hidden_inputs(&query))
            (places::state_select(context, state))
            div.actions { button { (t!(context, "web-desk-agreed-show")) } }
        }
        h2 { (t!(context, "web-desk-agreed-wards")) }
        @if hospitals.is_empty() { (forms::alert(t!(context, "web-downtime-no-hospitals"))) }
        @for hospital in &hospitals { (render_hospital(context, hospital, &take)) }
    };
    context.page(t!(context, "web-desk-agreed"), body)
}

fn render_hospital(context: &RequestContext<'_>, hospital: &v1::Facility, take: &Fields) -> Markup {
    let wards = hospital.services.iter().filter(|service| {
        let is_ward = matches!(service.kind.and_then(|kind| kind.kind), Some(Kind::Bed(_)));
        is_ward && service.status() == v1::ServiceStatus::Open
    });
    let buttons = html! { ul.choices { @for ward in wards { li {
        button name="place" value=(ward.name) { (context.service_label(hospital, &ward.name)) }
    } } } };
    html! { details {
        summary {
            (hospital.display_name) " · " (places::institution_label(&hospital.institution)) " · "
            (last_segment(&hospital.name))
        }
        (suspensions::render_all(context, &hospital.suspensions))
        (forms::form("keep", take.clone(), buttons))
    } }
}

/// Returns the reason for exceeding the ward's capacity; empty until the clerk has confirmed it.
pub fn overcapacity_reason(context: &RequestContext<'_>) -> String {
    match context.fields.has("overcapacity") {
        true => t!(context, "web-desk-agreed-reason").to_owned(),
        false => String::new(),
    }
}

/// Explains why the ward was not booked. If it is full, offers to exceed its capacity.
pub fn rejected(context: &RequestContext<'_>, failure: PageError) -> PageResult {
    match failure.reason() {
        Some(ErrorReason::Taken) if !context.fields.has("overcapacity") => {
            let fields = context.fields.clone().with("overcapacity", 1);
            let button = forms::button("keep", fields, t!(context, "web-desk-agreed-overcapacity"));
            let full = context.input_error(t!("web-desk-agreed-full"));
            Ok(error_page::page_with_action(context, &full, &button))
        }
        Some(ErrorReason::StaleFacility | ErrorReason::NeverReported) => {
            Err(context.input_error(t!("web-desk-agreed-unreported")))
        }
        _ => Err(failure),
    }
}

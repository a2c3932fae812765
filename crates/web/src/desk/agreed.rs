//! Enters a transfer that staff agreed by phone, for example during an outage. The clerk names the
//! ward, which a search may not list: it can be far away, or full because of this patient. The bed
//! is held and confirmed directly, because a referral could choose another ward.

use super::need::{self, CaseWithNeed};
use super::patient::{self, PatientHeader};
use super::{referral, take};
use crate::components::{error_page, forms, layout, places, suspensions};
use crate::downtime::fetch_hospitals;
use crate::request::calls::linearizable;
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult};
use crate::request::fields::Fields;
use crate::ward::is_ward;
use i18n::t;
use maud::{Markup, html};
use tonic_types::StatusExt;
use wire::names::last_segment;
use wire::v1::{self, ErrorReason};

/// Lists a state's hospitals, each with a button for every ward.
pub async fn page(context: &RequestContext<'_>) -> PageResult {
    let case_need = CaseWithNeed::read(context).await?;
    let details = patient::fetch_details(context, &case_need.case.person()).await;
    let header = PatientHeader::from_case(context, &case_need.case, details.as_ref());
    let state = context.chosen_state();
    let mut hospitals = fetch_hospitals(context, state).await?;
    hospitals.sort_by(|a, b| a.display_name.cmp(&b.display_name));
    let pending = fetch_pending_referrals(context, &case_need).await?;
    let query = need::query(context);
    let back = html! { a.button href=(query.to_url("case")) { (t!(context, "web-go-back")) } };
    let summary = html! {
        div.card {
            (header.render(&back))
            p {
                (context.need_label(Some(&case_need.need))) " "
                (context.triage_label(case_need.triage))
            }
        }
    };
    if let Some(id) = pending.first().map(|it| it.id) {
        let body = html! {
            (summary)
            (forms::alert(t!(context, "web-desk-agreed-referral")))
            p { a.button href=(referral::url(id)) { (t!(context, "web-desk-referral-id", id)) } }
        };
        return context.page(t!(context, "web-desk-agreed"), body);
    }
    let body = html! {
        (summary)
        p { (t!(context, "web-desk-agreed-hint")) }
        form.narrow {
            (forms::hidden_inputs(&query))
            (places::state_select(context, state))
            div.actions { button { (t!(context, "web-desk-agreed-show")) } }
        }
        h2 { (t!(context, "web-desk-agreed-wards")) }
        @if hospitals.is_empty() { (forms::alert(t!(context, "web-downtime-no-hospitals"))) }
        @for hospital in &hospitals { (render_hospital(context, hospital, &query)) }
    };
    context.page(t!(context, "web-desk-agreed"), body)
}

/// Holds a bed in the chosen ward, unless the patient was referred after the page was loaded.
pub async fn submit(context: &RequestContext<'_>) -> PageResult {
    let case_need = CaseWithNeed::read(context).await?;
    if fetch_pending_referrals(context, &case_need).await?.is_empty() {
        return Box::pin(take::hold(context)).await;
    }
    layout::redirect(&need::query(context).to_url("agreed"))
}

/// Fetches this facility's referrals that have, or could still get, another bed for the patient.
async fn fetch_pending_referrals(
    context: &RequestContext<'_>,
    case_need: &CaseWithNeed,
) -> Result<Vec<v1::Referral>, PageError> {
    let mut referrals: Vec<v1::Referral> = rpc_list!(
        context,
        Referrals
            .list_referrals(ListReferralsRequest {
                origin: context.caller.facility.clone(),
                person: case_need.case.person(),
                consistency: linearizable(),
            })
            .referrals
    );
    referrals.retain(|it| {
        let kind = it.need.as_ref().and_then(|need| need.kind.as_ref());
        matches!(kind, Some(v1::need::Kind::Bed(_))) && it.stage() < v1::ReferralStage::Arrived
    });
    Ok(referrals)
}

fn render_hospital(
    context: &RequestContext<'_>,
    hospital: &v1::Facility,
    query: &Fields,
) -> Markup {
    let is_open_ward = |it: &&v1::Service| is_ward(it) && it.status() == v1::ServiceStatus::Open;
    let wards = hospital.services.iter().filter(is_open_ward);
    let buttons = html! { ul.choices { @for ward in wards { li {
        button name="place" value=(ward.name) { (context.service_label(hospital, &ward.name)) }
    } } } };
    html! { details {
        summary {
            (hospital.display_name) " · " (places::institution_label(&hospital.institution)) " · "
            (last_segment(&hospital.name))
        }
        (suspensions::render_all(context, &hospital.suspensions))
        (forms::form("agreed", query.clone(), buttons))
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
            let button =
                forms::button("agreed", fields, t!(context, "web-desk-agreed-overcapacity"));
            let full = context.input_error(t!("web-desk-agreed-full"));
            Ok(error_page::page_with_action(context, &full, &button))
        }
        Some(ErrorReason::HasAnother) if let PageError::Rpc(status) = &failure => {
            let details = status.get_details_error_info();
            let other = details.and_then(|mut it| it.metadata.remove("booking"));
            confirm_second_bed(context, &other.unwrap_or_default().replace("bookings/", ""))
        }
        Some(ErrorReason::StaleFacility | ErrorReason::NeverReported) => {
            Err(context.input_error(t!("web-desk-agreed-unreported")))
        }
        _ => Err(failure),
    }
}

/// Releases the hold of a patient who already has the bed `other`. The API only reports such a
/// conflict for a red patient or another kind of bed, but here it usually means that a colleague
/// has entered the same transfer.
pub async fn release_duplicate(
    context: &RequestContext<'_>,
    name: String,
    fencing: u64,
    other: &str,
) -> PageResult {
    let request_id = context.request_id(2)?;
    rpc!(context, Bookings.release_hold(ReleaseHoldRequest { name, fencing, request_id }))?;
    confirm_second_bed(context, other)
}

fn confirm_second_bed(context: &RequestContext<'_>, other: &str) -> PageResult {
    let fields = context.fields.clone().with("another", 1);
    let button = forms::button("agreed", fields, t!(context, "web-desk-agreed-left-bed"));
    let duplicate = PageError::InvalidInput(t!(context, "web-desk-agreed-duplicate", other));
    Ok(error_page::page_with_action(context, &duplicate, &button))
}

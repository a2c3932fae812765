//! Gives back the beds of an incident's patients whom the hospital cannot receive. Their referrals
//! search again, and alert the coordinator. Unless the hospital's wards are suspended too, the same
//! or other patients would get a bed there again at once.

use super::cases::{self, Cases};
use crate::components::layout;
use crate::components::page::Page;
use crate::request::calls::linearizable;
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult};
use crate::request::fields::with;
use crate::request::portal::HOME;
use crate::ui::{self, Button, Field, Notice};
use api::names::{Name, NameField};
use api::v1::{self, ErrorReason, ReferralStage as Stage};
use i18n::t;
use maud::{Html, html};
use std::collections::{BTreeMap, BTreeSet};

const PAGE: &str = "overflow";

/// How long a ward takes no new patients. Staff can resume or extend it on the status page.
const SUSPENSION_SECONDS: i64 = 3_600;

/// Returns the link to the form.
pub fn link(context: &RequestContext<'_>, incident: &str) -> Button {
    Button::link(t!(context, "web-ward-overflow"), with("id", incident.id()).to_url(PAGE))
}

/// Whether a patient's bed can be given back. Only the coordinator can turn an ambulance.
pub fn is_on_site(referral: &v1::Referral) -> bool {
    matches!(referral.stage(), Stage::Accepted | Stage::TransportArranged)
}

/// Asks how many patients of each triage level each ward can receive.
pub async fn form(context: &RequestContext<'_>) -> PageResult {
    let incident = Name::Incident(context.required_field("id")?).to_string();
    let cases = Box::pin(Cases::fetch(context)).await?;

    let mut groups = BTreeMap::<_, Vec<_>>::new();
    let mut departed = 0_usize;
    for bed in cases.incoming_bookings() {
        match cases.referral(&bed.referral).filter(|it| it.incident == incident) {
            Some(it) if is_on_site(it) => {
                groups.entry((it.urgency, &bed.service)).or_default().push(it.id.to_string());
            }
            Some(_) => departed += 1,
            None => {}
        }
    }

    let inputs = html! {
        @for (index, ((urgency, ward), referrals)) in groups.iter().enumerate() {
            @let count = referrals.len();
            @let service = context.service_label(&cases.facility, ward);
            @let label = html! { (ui::triage(context, *urgency)) (service) };
            (ui::hidden_inputs(&with(&format!("group-{index}"), referrals.join("."))
                .with(&format!("ward-{index}"), ward.code())))
            (Field::input("number", &format!("keep-{index}"), label).min(0).max(count).value(count)
                .hint(t!(context, "web-ward-overflow-assigned", count)).required())
        }
    };
    let content = html! {
        p { (t!(context, "web-ward-overflow-effect")) }
        (ui::panel(inputs))
        (ui::action_bar(html! {
            (ui::checkbox("suspend", t!(context, "web-ward-overflow-suspend"), true))
            (Button::submit(t!(context, "web-ward-overflow-confirm")).main())
        }))
    };
    let body = html! {
        @if departed > 0 {
            (Notice::warning(t!(context, "web-ward-overflow-departed", count = departed)))
        }
        @if groups.is_empty() { (ui::panel(t!(context, "web-ward-overflow-none"))) }
        @else { (ui::form(PAGE, context.fields.only(&["id"]), content)) }
    };
    Page::new(t!(context, "web-ward-overflow-question")).back(HOME).render(context, body)
}

/// Returns the referrals beyond the number that the form keeps of each group, with their wards.
fn excess<'a>(context: &'a RequestContext<'_>) -> Result<Vec<(u64, &'a str)>, PageError> {
    let mut all = Vec::new();
    for (name, referrals) in context.fields.iter() {
        let Some(index) = name.strip_prefix("group-") else { continue };
        let kept = context.fields.parsed(&format!("keep-{index}"));
        let kept = kept.ok_or_else(|| context.input_error(t!("web-ward-overflow-bad-count")))?;
        let ward = context.fields.text(&format!("ward-{index}"));
        for id in referrals.split('.').skip(kept) {
            all.push((id.parse().map_err(|_| PageError::NotFound)?, ward));
        }
    }
    Ok(all)
}

/// Whether a service is an open ward in which the search may place a casualty.
fn takes_casualties(service: &v1::Service) -> bool {
    use v1::BedArea::{Burns, Emergency, General, Intensive, Intermediate};
    let Some(v1::service_kind::Kind::Bed(bed)) = service.kind.and_then(|it| it.kind) else {
        return false;
    };
    service.status() == v1::ServiceStatus::Open
        && matches!(bed.area(), Emergency | Intensive | Intermediate | General | Burns)
}

/// Suspends a ward, unless it is already suspended for another reason or for longer.
async fn suspend(context: &RequestContext<'_>, ward: &str, step: u32) -> Result<(), PageError> {
    let result = rpc!(
        context,
        Catalogue.suspend_intake(SuspendIntakeRequest {
            name: context.caller.facility.clone(),
            ward: ward.to_owned(),
            reason: v1::SuspensionReason::Full.into(),
            duration: Some(prost_types::Duration { seconds: SUSPENSION_SECONDS, nanos: 0 }),
            request_id: context.request_id(step)?,
        })
    );
    match result {
        Err(failure) if failure.reason() != Some(ErrorReason::AlreadySuspended) => Err(failure),
        _ => Ok(()),
    }
}

/// Cancels the bookings of the excess patients, except those who have left meanwhile.
pub async fn submit(context: &RequestContext<'_>) -> PageResult {
    let excess = excess(context)?;
    let mut steps = 0..;
    if context.fields.has("suspend") {
        let facility = context.own_facility().await?;
        let mut wards: BTreeSet<_> = excess.iter().map(|(_, ward)| *ward).collect();
        if !wards.is_empty() {
            let others = facility.services.iter().filter(|it| takes_casualties(it));
            wards.extend(others.map(|it| it.name.code()));
        }
        for (ward, step) in wards.into_iter().zip(&mut steps) {
            suspend(context, ward, step).await?;
        }
    }

    let current = cases::fetch_referrals(context, linearizable()).await?;
    let mut result = with("board", 1);
    let mut late = 0;
    for ((id, _), step) in excess.iter().zip(steps) {
        // A referral that is not listed has no bed here any more.
        let Some(referral) = current.iter().find(|it| it.id == *id) else { continue };
        if !is_on_site(referral) {
            late += 1;
            continue;
        }
        let cancelled = rpc!(
            context,
            Bookings.cancel_booking(CancelBookingRequest {
                name: referral.commitment.clone(),
                request_id: context.request_id(step)?,
            })
        )?;
        result = result.with("at", cancelled.revision);
    }
    layout::redirect(&result.with("declined", excess.len() - late).with("late", late).to_url(HOME))
}

/// Reports the result of the form on the ward's board.
pub fn render_result(context: &RequestContext<'_>) -> Html {
    let count = |name| context.fields.parsed::<u32>(name).filter(|count| *count > 0);

    html! {
        @if let Some(count) = count("declined") {
            (Notice::success(t!(context, "web-ward-overflow-done", count)))
        }
        @if let Some(count) = count("late") {
            (Notice::warning(t!(context, "web-ward-overflow-departed", count)))
        }
    }
}

//! Takes a place for the patient at the desk, or refers them.

use super::need::CaseNeed;
use super::{referral, summary};
use crate::components::{hours, layout};
use crate::request::calls::single_candidate;
use crate::request::context::RequestContext;
use crate::request::error::PageResult;
use crate::request::fields::{Fields, with};
use wire::names::last_segment;
use wire::v1::{self, need::Kind};

/// Holds a place, requesting consent if needed. In an emergency, books it at once. An emergency bed
/// is booked through a referral, which tracks the transfer and which colleagues can continue.
pub async fn hold(context: &RequestContext<'_>) -> PageResult {
    let mut case_need = CaseNeed::read(context).await?;
    let place = match context.fields.text("place") {
        "" => hours::require_slot(context).await?.name,
        place => place.to_owned(),
    };
    if let Some(Kind::Bed(bed)) = &mut case_need.need.kind
        && context.fields.has("now")
    {
        let without = context.fields.text("without");
        bed.isolation &= !["isolation", "both"].contains(&without);
        bed.ventilator &= !["ventilator", "both"].contains(&without);
        return create_referral(context, &case_need, &place).await;
    }
    let all = [&place, context.fields.text("room"), context.fields.text("station")];
    let all = all.into_iter().filter(|place| !place.is_empty());
    let legs = all.map(|place| v1::Leg { candidates: single_candidate(place) }).collect();
    let (person, triage, ask_person) = (case_need.case.person(), case_need.triage, true);
    let granted = if context.fields.has("now") {
        rpc_write!(context, Bookings.book(BookRequest { legs, person, triage }))?
    } else {
        rpc_write!(
            context,
            Bookings.create_hold(CreateHoldRequest { legs, person, triage, ask_person })
        )?
    };
    let other = granted.in_the_way.first().map_or("", |name| last_segment(name));
    let grant = granted.grants.first().cloned().unwrap_or_default();
    let query = with("id", grant.id).with("other", other);
    finish(context, &case_need, &grant.name, query, "booking").await
}

/// Creates a referral, so that the cluster searches and sends offers to hospitals.
pub async fn refer(context: &RequestContext<'_>) -> PageResult {
    create_referral(context, &CaseNeed::read(context).await?, "").await
}

async fn create_referral(
    context: &RequestContext<'_>,
    case_need: &CaseNeed,
    ward: &str,
) -> PageResult {
    let created = rpc_write!(
        context,
        Referrals.create_referral(CreateReferralRequest {
            origin: context.caller.facility.clone(),
            person: case_need.case.person(),
            need: Some(case_need.need.clone()),
            triage: case_need.triage,
            preferred_ward: ward.to_owned(),
        })
    )?;
    let is_missed = !ward.is_empty()
        && referral::fetch(context, created.id)
            .await
            .is_ok_and(|referral| referral.offers.iter().all(|offer| offer.service != ward));
    let query = with("id", created.id).with("missed", if is_missed { "1" } else { "" });
    finish(context, case_need, &created.name, query, "referral").await
}

/// Sends the case's summary to the facility, and opens the page of `item`. The patient has the
/// place even if the summary fails, so that is only a warning.
async fn finish(
    context: &RequestContext<'_>,
    case_need: &CaseNeed,
    item: &str,
    query: Fields,
    page: &str,
) -> PageResult {
    case_need.case.with("made", &query.only(&["id", "other"]).to_url(page)).save(context);
    if case_need.summary == v1::CaseSummary::default() {
        return layout::redirect(&query.to_url(page));
    }
    let query = match summary::put(context, item, case_need.summary.clone()).await {
        Ok(revision) => query.with("at", revision),
        Err(_) => query.with("unsent", 1),
    };
    layout::redirect(&query.to_url(page))
}

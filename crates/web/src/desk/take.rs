//! Holds or books a place for the patient at the desk, or creates a referral.

use super::need::{self, CaseWithNeed};
use super::{agreed, destination, outcome, referral, summary};
use crate::components::{booking, error_page, forms, hours, layout, pathway};
use crate::request::calls::single_candidate;
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult};
use crate::request::fields::{Fields, with};
use i18n::t;
use maud::html;
use wire::convert::details::validate_summary;
use wire::names::last_segment;
use wire::v1::{self, ErrorReason, ReferralStage as Stage, need::Kind};

/// Holds a place, requesting consent if needed. In an emergency, books it at once. An emergency bed
/// is booked through a referral, which tracks the transfer and which colleagues can continue.
pub async fn hold(context: &RequestContext<'_>) -> PageResult {
    outcome::track(context, Box::pin(take_place(context))).await
}

async fn take_place(context: &RequestContext<'_>) -> PageResult {
    let mut case_need = CaseWithNeed::read(context).await?;
    let place = match context.fields.text("place") {
        "" => hours::require_slot(context).await?.name,
        place => place.to_owned(),
    };
    if let Some(Kind::Bed(bed)) = &mut case_need.need.kind
        && context.fields.has("now")
    {
        let without = context.fields.text("without");
        if context.fields.has("emergency") {
            bed.set_area(v1::BedArea::Emergency);
        }
        bed.isolation &= !["isolation", "both"].contains(&without);
        bed.ventilator &= !["ventilator", "both"].contains(&without);
        return match referral_to_move(context, &case_need).await {
            Some(item) => Box::pin(move_bed(context, &case_need, &item, &place)).await,
            None => Box::pin(create_referral(context, &case_need, &place)).await,
        };
    }
    let all = [&place, context.fields.text("room"), context.fields.text("station")];
    let all = all.into_iter().filter(|place| !place.is_empty());
    let legs = all.map(|place| v1::Leg { candidates: single_candidate(place) }).collect();
    let person = case_need.case.person();
    let triage = case_need.triage;
    let ask_person = true;
    let another = context.fields.has("another");
    let overcapacity_reason = agreed::overcapacity_reason(context);
    let agreed_time = agreed::submitted_time(context).await?;
    let summary = valid_summary(&case_need);
    let granted = if context.fields.has("now") {
        rpc_write!(context, Bookings.book(BookRequest { legs, person, triage, another, summary }))
    } else {
        rpc_write!(
            context,
            Bookings.create_hold(CreateHoldRequest {
                legs,
                person,
                triage,
                ask_person,
                another,
                agreed_time,
                summary,
                overcapacity_reason
            })
        )
    };
    let granted = match granted {
        Err(failure) if failure.reason() == Some(ErrorReason::ReferralPending) => {
            return pending_referral_page(context, failure);
        }
        Err(failure) if is_other_age(&failure) => {
            return Err(context.input_error(t!("web-desk-ward-excludes-age")));
        }
        Err(failure) if agreed_time.is_some() => return agreed::rejected(context, failure),
        Err(failure)
            if matches!(
                failure.reason(),
                Some(ErrorReason::HasAnother | ErrorReason::TooManyVisits)
            ) =>
        {
            let fields = context.fields.clone().with("another", 1);
            let button =
                forms::button("keep", fields, t!(context, "web-desk-book-despite-conflict"));
            return Ok(error_page::page_with_action(context, &failure, &button));
        }
        granted => granted?,
    };
    let other = granted.in_the_way.first().map_or("", |name| last_segment(name));
    let grant = granted.grants.first().cloned().unwrap_or_default();
    let query = with("id", grant.id).with("other", other);
    send_summary_and_open(
        context,
        &case_need,
        &grant.name,
        query,
        "booking",
        granted.summary_omitted,
    )
    .await
}

/// Whether the ward was rejected for the patient's age. The search has checked everything else.
fn is_other_age(failure: &PageError) -> bool {
    failure.reason() == Some(ErrorReason::InvalidArgument)
        && failure.rejected_field().as_deref() == Some("legs[0].candidates[0]")
}

/// Links to the referral that stopped a direct booking.
fn pending_referral_page(context: &RequestContext<'_>, failure: PageError) -> PageResult {
    let name = failure.metadata("referral").ok_or(failure)?;
    let id = last_segment(&name);
    let link = html! {
        p { a.button href=(referral::url(id)) { (t!(context, "web-desk-referral-id", id)) } }
    };
    let pending = context.input_error(t!("web-desk-agreed-referral"));
    Ok(error_page::page_with_action(context, &pending, &link))
}

/// Links to the direct booking that stopped a referral, and offers to refer the patient anyway.
fn booked_bed_page(context: &RequestContext<'_>, failure: PageError) -> PageResult {
    let names = failure.metadata("booking").ok_or(failure)?;
    let id = last_segment(&names);
    let fields = context.fields.clone().with("another", 1);
    let actions = html! {
        p { a.button href=(booking::url(id)) { (t!(context, "web-desk-booking-id", id)) } }
        (forms::button(&context.page, fields, t!(context, "web-desk-book-despite-conflict")))
    };
    let booked = context.input_error(t!("web-desk-bed-already-booked"));
    Ok(error_page::page_with_action(context, &booked, &actions))
}

/// Returns the case's referral, if it has a bed for the same need and the patient has not arrived.
async fn referral_to_move(
    context: &RequestContext<'_>,
    case_need: &CaseWithNeed,
) -> Option<v1::Referral> {
    let item = need::fetch_bed_referral(context, &case_need.case).await?;
    let need = item.need.as_ref()?;
    let is_same = item.urgency == case_need.triage
        && need.kind == case_need.need.kind
        && [0, need.pathway].contains(&case_need.need.pathway)
        && [None, need.onset_time].contains(&case_need.need.onset_time)
        && case_need.need.capabilities.iter().all(|code| need.capabilities.contains(code));
    (is_same && (Stage::Accepted..Stage::Arrived).contains(&item.stage())).then_some(item)
}

/// Redirects a referral to another ward, so that it keeps its number.
async fn move_bed(
    context: &RequestContext<'_>,
    case_need: &CaseWithNeed,
    item: &v1::Referral,
    ward: &str,
) -> PageResult {
    destination::redirect(context, item.id, ward).await?;
    send_summary_and_open(context, case_need, &item.name, with("id", item.id), "referral", true)
        .await
}

/// Creates a referral, so that the cluster searches and sends offers to hospitals.
pub async fn refer(context: &RequestContext<'_>) -> PageResult {
    let case_need = CaseWithNeed::read(context).await?;
    outcome::track(context, Box::pin(create_referral(context, &case_need, ""))).await
}

async fn create_referral(
    context: &RequestContext<'_>,
    case_need: &CaseWithNeed,
    ward: &str,
) -> PageResult {
    let tier = pathway::expected_tier(context)?;
    let created = rpc_write!(
        context,
        Referrals.create_referral(CreateReferralRequest {
            origin: context.caller.facility.clone(),
            person: case_need.case.person(),
            need: Some(case_need.need.clone()),
            triage: case_need.triage,
            preferred_ward: ward.to_owned(),
            expected_tier: tier,
            summary: valid_summary(case_need),
            another: context.fields.has("another"),
        })
    );
    let created = match created {
        Err(failure) if failure.reason() == Some(ErrorReason::HasAnother) => {
            return booked_bed_page(context, failure);
        }
        created => created?,
    };
    let is_worse = tier != 0 && created.treatment.as_ref().is_some_and(|it| it.tier > tier);
    let mut query = with("id", created.id);
    if created.repeated {
        query =
            query.with("kept", 1).with("chosen", ward).with("tier", context.fields.text("tier"));
    } else if created.preferred_ward_refused || is_worse {
        query = query.with(if tier == 0 { "missed" } else { "outdated" }, 1);
    }
    send_summary_and_open(
        context,
        case_need,
        &created.name,
        query,
        "referral",
        created.summary_omitted,
    )
    .await
}

/// Returns the summary to send with a request. An invalid one must not cost the patient the place.
fn valid_summary(case_need: &CaseWithNeed) -> Option<v1::CaseSummary> {
    validate_summary(&case_need.summary).ok().filter(|it| *it != v1::CaseSummary::default())
}

/// Sends the case summary unless the request stored it, and redirects to the page of `item`. A
/// failure to send is only a warning, because the patient already has the place.
async fn send_summary_and_open(
    context: &RequestContext<'_>,
    case_need: &CaseWithNeed,
    item: &str,
    query: Fields,
    page: &str,
    is_omitted: bool,
) -> PageResult {
    let made = query.only(&["id", "other"]).to_url(page);
    case_need.case.with("made", &made).with(outcome::UNRESOLVED, "").save(context);
    let is_stored = !is_omitted && valid_summary(case_need).is_some();
    if is_stored || case_need.summary == v1::CaseSummary::default() {
        return layout::redirect(&query.to_url(page));
    }
    let query = match summary::put(context, item, case_need.summary.clone()).await {
        Ok(revision) => query.with("at", revision),
        Err(_) => query.with("unsent", 1),
    };
    layout::redirect(&query.to_url(page))
}

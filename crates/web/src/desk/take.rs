//! Holds or books a place for the patient at the desk, or creates a referral.

use super::need::{self, CaseWithNeed};
use super::{agreed, case, outcome, referral, summary};
use crate::components::{booking, error_page, hours, layout, pathway};
use crate::request::calls::single_candidate;
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult, Required};
use crate::request::fields::{Fields, Flag, with};
use crate::ui::Button;
use api::convert::details::validate_summary;
use api::convert::ward_table::describes_same_patient;
use api::names::{NameField, last_segment};
use api::v1::{self, ErrorReason, ReferralStage as Stage, need::Kind};
use i18n::t;
use maud::{ToHtml, html};
use serde::Deserialize;

#[derive(Deserialize)]
struct PlaceForm {
    place: Option<String>,
    /// The consulting room and the station that a teleconsultation also needs.
    room: Option<String>,
    station: Option<String>,
    /// Whether to book without a hold.
    now: Flag,
    /// Whether the patient needs this place as well as another.
    another: Flag,
    /// The requirement that the clerk gives up.
    without: Option<String>,
}

impl PlaceForm {
    /// Reads the need, reduced to what the clerk has settled for.
    async fn read_need(&self, context: &RequestContext<'_>) -> Result<CaseWithNeed, PageError> {
        let mut case_need = CaseWithNeed::read(context).await?;
        if let Some(Kind::Bed(bed)) = &mut case_need.need.kind {
            bed.isolation &= !matches!(self.without.as_deref(), Some("isolation" | "both"));
            bed.ventilator &= !matches!(self.without.as_deref(), Some("ventilator" | "both"));
        }
        Ok(case_need)
    }
}

/// Holds a place, requesting consent if needed. In an emergency, books it at once. An emergency bed
/// is booked through a referral, which tracks the transfer and which colleagues can continue.
pub async fn hold(context: &RequestContext<'_>) -> PageResult {
    outcome::track(context, Box::pin(take_place(context))).await
}

async fn take_place(context: &RequestContext<'_>) -> PageResult {
    let form = context.form::<PlaceForm>()?;
    let case_need = form.read_need(context).await?;
    let place = match form.place {
        Some(place) => place,
        None => hours::require_slot(context).await?.name,
    };
    if case_need.is_bed() && form.now.is_set() {
        let Some(item) = referral_to_move(context, &case_need).await? else {
            return Box::pin(create_referral(context, &case_need, &place)).await;
        };
        // A redirected referral keeps its number.
        let query = with("id", item.id);
        return match crate::referrals::redirect(context, item.id, &place).await {
            Ok(_) => finish(context, &case_need, &item.name, query, true).await,
            Err(failure) if failure.reason() == Some(ErrorReason::ReferralMoved) => {
                let query = query
                    .with("moved", 1)
                    .with("chosen", &place)
                    .with("tier", context.fields.text("tier"));
                layout::redirect(&query.to_url("referral"))
            }
            Err(failure) => Err(failure),
        };
    }

    let all = [&place].into_iter().chain(&form.room).chain(&form.station);
    let legs = all.map(|place| v1::Leg { candidates: single_candidate(place) }).collect();
    let person = case_need.case.person();
    let triage = case_need.triage;
    let ask_person = true;
    let another = form.another.is_set();
    let overcapacity_reason = agreed::overcapacity_reason(context);
    let agreed_time = agreed::submitted_time(context).await?;
    let summary = valid_summary(&case_need);
    let granted = if form.now.is_set() {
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
        Ok(granted) => granted,
        Err(failure) => return rejected(context, failure),
    };

    let other = granted.in_the_way.first().map_or("", |name| name.id());
    let grant = granted.grants.first().required("grant")?;
    let query = with("id", grant.id).with("other", other);
    finish(context, &case_need, &grant.name, query, granted.summary_omitted).await
}

/// Explains why a place was not taken, and offers the way forward.
fn rejected(context: &RequestContext<'_>, failure: PageError) -> PageResult {
    let is_ward_invalid = failure.rejected_field().as_deref() == Some("legs[0].candidates[0]");

    match failure.reason() {
        Some(ErrorReason::ReferralPending) if let Some(name) = failure.metadata("referral") => {
            let id = last_segment(&name);
            let link = Button::link(t!(context, "web-desk-referral-id", id), referral::url(id));
            let pending = context.input_error(t!("web-desk-agreed-referral"));
            Ok(error_page::page_with_action(context, &pending, &link.to_html()))
        }
        // The search has checked everything about the ward but the patient's age.
        Some(ErrorReason::InvalidArgument) if is_ward_invalid => {
            Err(context.input_error(t!("web-desk-ward-excludes-age")))
        }
        _ if context.page == "agreed" => agreed::rejected(context, failure),
        Some(ErrorReason::HasAnother | ErrorReason::TooManyVisits) => {
            let label = t!(context, "web-desk-book-despite-conflict");
            offer_override(context, &failure, "another", label)
        }
        _ => Err(failure),
    }
}

/// Shows a failure, with a button that repeats the form with `flag` set.
pub fn offer_override(
    context: &RequestContext<'_>,
    failure: &PageError,
    flag: &str,
    label: &str,
) -> PageResult {
    let button = Button::submit(label).post(&context.page, context.fields.clone().with(flag, 1));
    Ok(error_page::page_with_action(context, failure, &button))
}

/// Links to the direct booking that stopped a referral, and offers to refer the patient anyway.
fn booked_bed_page(context: &RequestContext<'_>, failure: PageError) -> PageResult {
    let names = failure.metadata("booking").ok_or(failure)?;
    let id = last_segment(&names);
    let fields = context.fields.clone().with("another", 1);
    let actions = html! {
        (Button::link(t!(context, "web-desk-booking-id", id), booking::url(id)))
        (Button::submit(t!(context, "web-desk-book-despite-conflict")).post(&context.page, fields))
    };
    let booked = context.input_error(t!("web-desk-bed-already-booked"));
    Ok(error_page::page_with_action(context, &booked, &actions))
}

/// Links to the open referral to the same specialty, and offers to send another.
fn open_referral_page(context: &RequestContext<'_>, failure: PageError) -> PageResult {
    let Some(name) = failure.metadata("referral") else { return Err(failure) };
    let id = last_segment(&name);
    let fields = context.fields.clone().with("another", 1);
    let actions = html! {
        (Button::link(t!(context, "web-desk-referral-id", id), referral::url(id)))
        (Button::submit(t!(context, "web-consulting-refer-again")).post(&context.page, fields))
    };
    Ok(error_page::page_with_action(context, &failure, &actions))
}

/// Returns the case's referral, if the form's page showed it, it has a bed for the same need, and
/// the patient has not arrived.
async fn referral_to_move(
    context: &RequestContext<'_>,
    case_need: &CaseWithNeed,
) -> Result<Option<v1::Referral>, PageError> {
    let Some(item) = need::fetch_bed_referral(context, &case_need.case).await? else {
        return Ok(None);
    };

    // A new request would replace the bed that a colleague chose, or their triage level.
    if context.fields.has("etag") && context.fields.text("etag") != item.etag {
        return Ok((item.stage() < Stage::Arrived).then_some(item));
    }

    let need = item.need.as_ref().required("need")?;
    let is_same = context.fields.has("etag")
        && item.urgency == case_need.triage
        && need.kind == case_need.need.kind
        && describes_same_patient(need, &case_need.need)
        && [0, need.pathway].contains(&case_need.need.pathway)
        && [None, need.onset_time].contains(&case_need.need.onset_time)
        && case_need.need.capabilities.iter().all(|code| need.capabilities.contains(code));
    Ok((is_same && (Stage::Accepted..Stage::Arrived).contains(&item.stage())).then_some(item))
}

/// Creates a referral, so that the cluster searches and sends offers to hospitals.
pub async fn refer(context: &RequestContext<'_>) -> PageResult {
    let case_need = context.form::<PlaceForm>()?.read_need(context).await?;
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
            overcapacity: context.fields.has("overcapacity"),
            summary: valid_summary(case_need),
            another: context.fields.has("another"),
        })
    );
    let created = match created {
        Err(failure) if failure.reason() == Some(ErrorReason::HasAnother) => {
            return booked_bed_page(context, failure);
        }
        Err(failure) if failure.reason() == Some(ErrorReason::AlreadyReferred) => {
            return open_referral_page(context, failure);
        }
        created => created?,
    };
    let is_worse = tier != 0 && created.treatment.as_ref().is_some_and(|it| it.tier > tier);
    let mut query = with("id", created.id);
    if created.repeated {
        query =
            query.with("kept", 1).with("chosen", ward).with("tier", context.fields.text("tier"));
        query = query.with("sent", case_need.triage);
    } else if created.preferred_ward_refused || is_worse {
        query = query.with(if tier == 0 { "missed" } else { "outdated" }, 1);
    }
    finish(context, case_need, &created.name, query, created.summary_omitted).await
}

/// Returns the summary to send with a request. An invalid one must not cost the patient the place.
fn valid_summary(case_need: &CaseWithNeed) -> Option<v1::CaseSummary> {
    validate_summary(&case_need.summary).ok().filter(|it| *it != v1::CaseSummary::default())
}

/// Sends the case summary unless the request stored it, and redirects to the page of `item`. A
/// failure to send is only a warning, because the patient already has the place.
async fn finish(
    context: &RequestContext<'_>,
    case_need: &CaseWithNeed,
    item: &str,
    query: Fields,
    is_omitted: bool,
) -> PageResult {
    let page = case::page_of(item);
    let made = query.only(&["id", "other"]).to_url(page);
    case_need.case.with("made", &made).with(outcome::UNRESOLVED, "").save(context);
    let is_stored = !is_omitted && valid_summary(case_need).is_some();
    if is_stored || case_need.summary == v1::CaseSummary::default() {
        return layout::redirect(&query.to_url(page));
    }
    let query = match summary::put(context, item, case_need.summary.clone()).await {
        Ok(saved) => query.with("at", saved.revision),
        Err(_) => query.with("unsent", 1),
    };
    layout::redirect(&query.to_url(page))
}

/// Renders the days and times of one service.
pub async fn hours_page(context: &RequestContext<'_>) -> PageResult {
    if context.fields.has("several") {
        let link = |slot: Fields, hour: &str| Button::link(hour, slot.to_url("several")).to_html();
        return hours::page(context, link).await;
    }

    let button = |slot: Fields, hour: &str| {
        Button::submit(hour).post(if slot.has("move") { "move" } else { "keep" }, slot)
    };
    hours::page(context, button).await
}

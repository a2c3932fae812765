//! The time of the first symptom or the diagnosis, from which a pathway's time limit runs.

use super::need::CaseWithNeed;
use super::{case, need, referral};
use crate::components::{datetime, layout, pathway};
use crate::request::cases::Case;
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult, fail_on_outage};
use crate::request::fields::with;
use crate::ui::{self, Button, Notice};
use api::v1::{self, ErrorReason};
use i18n::t;
use input::values::need::ParsedNeed;
use ledger::model::Moment;
use maud::{Html, html};
use prost_types::Timestamp;
use serde::Deserialize;

/// Two readings of `hace 6 horas` are moments apart, so closer times than this are the same.
const SAME_TIME_SECONDS: u64 = 60;

/// Returns the time that the clerk gave for this pathway. Another pathway may count from another
/// event.
pub fn of_case(case: &Case, pathway: i32) -> Option<Timestamp> {
    let seconds = case.unseal("onset", &pathway.to_string())?.parse().ok()?;
    api::time::timestamp(Moment::from_seconds(seconds))
}

/// Returns the seconds since a limit started to run; 0 if it starts now.
pub fn elapsed_seconds(context: &RequestContext<'_>, start: Option<Timestamp>) -> u32 {
    let start = start.map_or(context.now, datetime::moment);
    u32::try_from(context.now.seconds_since(start)).unwrap_or(u32::MAX)
}

#[derive(Deserialize)]
struct OnsetForm {
    #[serde(default)]
    pathway: i32,
    onset: Option<String>,
}

/// Saves the time on its own.
pub async fn submit(context: &RequestContext<'_>) -> PageResult {
    let form = context.form::<OnsetForm>()?;
    let mut case = case::require_case(context)?;
    let corrected = Box::pin(set(context, &mut case, form.pathway, form.onset.as_deref())).await?;

    case.save(context);
    layout::redirect(&corrected.map_or_else(|| need::query(context).to_url("case"), referral::url))
}

/// Saves the time in the case's referral and returns its ID, or else keeps it for the search.
pub async fn set(
    context: &RequestContext<'_>,
    case: &mut Case,
    pathway: i32,
    text: Option<&str>,
) -> Result<Option<u64>, PageError> {
    *case = case.with("onset", "");
    let Some(text) = text else { return Ok(None) };

    let onset = pathway::parse_onset(context, text).await?;
    let corrected = Box::pin(correct_referral(context, case, pathway, onset)).await?;
    *case = match corrected {
        Some(id) => case.with("made", &referral::url(id)),
        None => with_onset(case, pathway, onset),
    };
    Ok(corrected)
}

fn with_onset(case: &Case, pathway: i32, onset: Moment) -> Case {
    case.with_sealed("onset", &pathway.to_string(), &onset.seconds().to_string())
}

/// Returns the case with the time that `text` states, as in `EVC hace 6 horas`, unless the
/// `earlier` text stated the same. If the time is not valid, [`question`] asks for it.
pub async fn with_typed(
    context: &RequestContext<'_>,
    case: Case,
    text: &str,
    earlier: Option<&str>,
) -> Result<Case, PageError> {
    let Some(typed) = ParsedNeed::parse(text).ok().filter(|it| !it.summary.reason.is_empty())
    else {
        return Ok(case);
    };
    let referred = Box::pin(need::fetch_bed_referral(context, &case))
        .await?
        .filter(|item| item.stage() < v1::ReferralStage::Arrived)
        .and_then(|item| item.need);
    let pathway_of = |typed: &ParsedNeed| match &referred {
        Some(need) if typed.pathway == 0 && !typed.declines_pathway => need.pathway,
        _ => typed.pathway,
    };
    let pathway = pathway_of(&typed);
    let Some(onset) = Box::pin(stated(context, &typed, pathway)).await? else { return Ok(case) };

    let earlier = earlier.and_then(|it| ParsedNeed::parse(it).ok());
    let before = match earlier.filter(|it| pathway_of(it) == pathway) {
        Some(earlier) => Box::pin(stated(context, &earlier, pathway)).await?,
        None => None,
    };
    let saved = of_case(&case, pathway)
        .or_else(|| referred.filter(|need| need.pathway == pathway)?.onset_time)
        .map(datetime::moment);
    let is_known = match before {
        Some(before) => before.seconds().abs_diff(onset.seconds()) < SAME_TIME_SECONDS,
        // A colleague who types the same words later must not restart the clock.
        None => saved.is_some_and(|saved| saved <= onset),
    };
    Ok(if is_known { case } else { with_onset(&case, pathway, onset) })
}

/// Returns the onset that the gateway reads in a need's reason, for this pathway.
async fn stated(
    context: &RequestContext<'_>,
    typed: &ParsedNeed,
    pathway: i32,
) -> Result<Option<Moment>, PageError> {
    if pathway == 0 {
        return Ok(None);
    }
    let need = v1::Need { pathway, ..typed.to_partial_need() };
    let assessed = pathway::assess(context, need, typed.triage, typed.summary.clone()).await;
    Ok(fail_on_outage(assessed)?.and_then(|it| it.need?.onset_time).map(datetime::moment))
}

/// Asks for the time if the search has none. The clerk can send the patient without it.
pub fn question(context: &RequestContext<'_>, request: &CaseWithNeed) -> Option<Notice> {
    let text = if request.is_onset_unclear {
        t!(context, "web-decision-onset-unclear")
    } else {
        t!(context, "pathway-onset-missing")
    };

    let url = need::query(context).with("edit", "onset").to_url("case");
    let link = Button::link(t!(context, "pathway-onset-enter"), url);
    request.needs_onset.then(|| Notice::warning(text).action(link))
}

/// Saves the onset in the case's referral for this pathway, and returns the referral if it took it.
async fn correct_referral(
    context: &RequestContext<'_>,
    case: &Case,
    pathway: i32,
    onset: Moment,
) -> Result<Option<u64>, PageError> {
    let Some(item) = need::fetch_bed_referral(context, case).await? else { return Ok(None) };
    if item.need.map(|need| need.pathway) != Some(pathway) {
        return Ok(None);
    }

    let name = item.name;
    let onset_time = api::time::timestamp(onset);
    let saved = rpc_write!(
        context,
        Referrals.set_referral_pathway(SetReferralPathwayRequest { name, onset_time })
    );
    match saved.as_ref().map_err(PageError::reason) {
        // The transfer is over, so the time is for the next search.
        Err(Some(ErrorReason::WrongStage | ErrorReason::ReferralClosed)) => Ok(None),
        _ => Ok(Some(saved?.id)),
    }
}

/// Renders the field with the `saved` time or, after an error, with what the clerk typed.
pub fn field(
    context: &RequestContext<'_>,
    rule: &v1::PathwayRule,
    saved: Option<String>,
    error: Option<String>,
) -> Html {
    let mut hidden = with("onset_pathway", rule.pathway);
    let mut field = pathway::onset_field(context, rule)
        .autofocus(error.is_some() || context.fields.text("edit") == "onset")
        .button(Button::submit(t!(context, "pathway-onset-apply")));
    if error.is_some() {
        hidden = hidden.with("was_onset", context.fields.text("was_onset"));
        field = field.value(context.fields.text("onset")).error(error);
    } else if let Some(saved) = saved {
        hidden = hidden.with("was_onset", &saved);
        field = field.value(saved);
    }

    html! { (ui::hidden_inputs(&hidden)) (field) }
}

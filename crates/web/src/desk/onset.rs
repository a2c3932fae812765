//! The time of the first symptom or the diagnosis, from which a pathway's time limit runs.

use super::need::{CaseWithNeed, PatientFacts};
use super::{case, need, referral};
use crate::components::{datetime, layout};
use crate::request::cases::Case;
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult};
use crate::request::fields::with;
use crate::ui::{self, Button, Field, Notice};
use api::convert::pathway::check_onset;
use api::v1::{self, ErrorReason};
use calendar::Zone;
use i18n::t;
use input::values::ValueError;
use input::values::need::{ParsedNeed, mentions_time, read_onset};
use input::values::pathways::check_onset_day;
use input::values::time::{TimeInput, parse_past_time};
use ledger::model::Moment;
use maud::{Html, html};
use prost_types::Timestamp;
use serde::Deserialize;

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

    let zone = datetime::zone(&context.own_facility().await?.time_zone);
    let invalid = |error| context.invalid_field(t!(context, "pathway-onset-column"), &error);
    let typed = parse_past_time(text).map_err(invalid)?;
    let onset = resolve(typed, zone, context.now).map_err(invalid)?;

    let corrected = Box::pin(correct_referral(context, case, pathway, onset)).await?;
    *case = match corrected {
        Some(id) => case.with("made", &referral::url(id)),
        None => with_onset(case, pathway, onset),
    };
    Ok(corrected)
}

fn resolve(typed: TimeInput, zone: Zone, now: Moment) -> Result<Moment, ValueError> {
    let onset = typed.resolve_in(zone)?;
    check_onset_day(typed, onset, now)?;
    check_onset(onset, now).map_err(ValueError::FormattedMessage)?;
    Ok(onset)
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
    let Some(typed) = ParsedNeed::parse(text).ok().filter(|it| mentions_time(&it.summary.reason))
    else {
        return Ok(case);
    };
    let known = Box::pin(PatientFacts::fetch(context, &case)).await?;
    let typed = known.fill_missing(typed);
    let Some(rule) = known.rule(typed.pathway) else { return Ok(case) };

    let stated = read_onset(&typed.summary.reason, rule);
    let before = earlier
        .and_then(|it| ParsedNeed::parse(it).ok())
        .map(|it| known.fill_missing(it))
        .filter(|it| it.pathway == rule.pathway)
        .and_then(|it| read_onset(&it.summary.reason, rule));
    let time = stated.filter(|_| stated != before).and_then(|it| it.time(context.now));
    let Some(time) = time else { return Ok(case) };

    let zone = datetime::zone(&context.own_facility().await?.time_zone);
    let Ok(onset) = resolve(time, zone, context.now) else { return Ok(case) };

    // A colleague who types the same words later must not restart the clock.
    let saved = known.onset(&case, rule.pathway).map(datetime::moment);
    if before.is_none() && saved.is_some_and(|saved| saved <= onset) {
        return Ok(case);
    }
    Ok(with_onset(&case, rule.pathway, onset))
}

/// Asks for the time if the search has none, although the reason may state it.
pub fn question(context: &RequestContext<'_>, request: &CaseWithNeed) -> Option<Notice> {
    let rule = request.rule.as_ref().filter(|_| request.need.onset_time.is_none())?;
    read_onset(&request.summary.reason, rule)?;

    let url = need::query(context).with("edit", "onset").to_url("case");
    let notice = Notice::warning(t!(context, "web-decision-onset-unclear"));
    Some(notice.action(Button::link(label(context, rule), url)))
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

/// Names the event that a rule counts from.
pub fn label(context: &RequestContext<'_>, rule: &v1::PathwayRule) -> &'static str {
    match rule.within_onset {
        Some(_) => t!(context, "pathway-onset-symptoms"),
        None => t!(context, "pathway-onset-diagnosis"),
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
    let mut field = Field::text("onset", label(context, rule))
        .hint(t!(context, "pathway-onset-unknown"))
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

//! The time of the first symptom or the diagnosis, from which a pathway's time limit runs.

use super::{case, need, referral};
use crate::components::forms::{self, TextInput};
use crate::components::{datetime, layout};
use crate::request::cases::Case;
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult};
use i18n::t;
use input::values::ValueError;
use input::values::pathways::check_onset_day;
use input::values::time::parse_past_time;
use ledger::model::{Moment, Pathway};
use maud::{Markup, html};
use prost_types::Timestamp;
use wire::convert::pathway::check_onset;
use wire::v1::{self, ErrorReason};

/// Returns the time that the clerk gave for this pathway. Another pathway may count from another
/// event.
pub fn of_case(case: &Case, pathway: i32) -> Option<Timestamp> {
    let seconds = case.unseal("onset", &pathway.to_string())?.parse().ok()?;
    wire::time::timestamp(Moment::from_seconds(seconds))
}

/// Returns the seconds since a need's onset; 0 if it has none.
pub fn elapsed_seconds(context: &RequestContext<'_>, need: &v1::Need) -> u32 {
    let onset = need.onset_time.map_or(context.now, |time| datetime::moment(Some(time)));
    u32::try_from(context.now.seconds_since(onset)).unwrap_or(u32::MAX)
}

/// Saves the time in the case's referral, or else keeps it for the search.
pub async fn submit(context: &RequestContext<'_>) -> PageResult {
    let mut case = case::require_case(context)?.with("onset", "");
    if context.fields.has("onset") {
        let zone = datetime::zone(&context.own_facility().await?.time_zone);
        let invalid = |error| context.invalid_field(t!(context, "pathway-onset-column"), &error);
        let typed = parse_past_time(context.fields.text("onset")).map_err(invalid)?;
        let onset = typed.resolve_in(zone).map_err(invalid)?;
        check_onset_day(typed, onset, context.now).map_err(invalid)?;
        check_onset(onset, context.now).map_err(ValueError::FormattedMessage).map_err(invalid)?;

        if let Some(id) = Box::pin(correct_referral(context, &case, onset)).await? {
            let url = referral::url(id);
            case.with("made", &url).save(context);
            return layout::redirect(&url);
        }

        let pathway = context.fields.text("pathway");
        case = case.with_sealed("onset", pathway, &onset.seconds().to_string());
    }

    case.save(context);
    layout::redirect(&need::query(context).to_url("case"))
}

/// Saves the onset in the case's referral for this pathway, and returns the referral if it took it.
async fn correct_referral(
    context: &RequestContext<'_>,
    case: &Case,
    onset: Moment,
) -> Result<Option<u64>, PageError> {
    let Some(item) = need::fetch_bed_referral(context, case).await else { return Ok(None) };
    let pathway = context.fields.parsed::<i32>("pathway");
    if item.need.map(|need| need.pathway) != pathway {
        return Ok(None);
    }

    let name = item.name;
    let onset_time = wire::time::timestamp(onset);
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

/// Renders the form, which asks for the event that the rule counts from.
pub fn form(
    context: &RequestContext<'_>,
    rule: &v1::PathwayRule,
    case_need: &need::CaseWithNeed,
    zone: &str,
) -> Markup {
    let label = if rule.within_onset.is_some() {
        t!(context, "pathway-onset-symptoms")
    } else {
        t!(context, "pathway-onset-diagnosis")
    };
    let time = case_need.need.onset_time;
    let (value, hint) = if time.is_some() {
        let duration = datetime::format_duration(elapsed_seconds(context, &case_need.need) / 60);
        (datetime::format_exact_time(time, zone), t!(context, "pathway-onset-elapsed", duration))
    } else {
        (String::new(), t!(context, "pathway-onset-unknown").to_owned())
    };

    let elapsed = elapsed_seconds(context, &case_need.need).into();
    let is_too_late = Pathway::ALL
        .into_iter()
        .any(|it| it as i32 == rule.pathway && it.is_too_late_for_fallback(elapsed));

    let referred = case_need.referral.as_ref().and_then(|item| item.need.as_ref());
    let is_unsaved = referred.is_some_and(|need| need.onset_time != time);
    let button = t!(context, "pathway-onset-apply");
    let line = TextInput { name: "onset", label, hint: &hint, value: &value, error: None, button };
    let fields = need::query(context).with("pathway", rule.pathway);
    html! {
        (forms::form("onset", fields, line.render_with_focus(false)))
        @if is_too_late { (forms::alert(t!(context, "pathway-too-late-for-thrombolysis"))) }
        @if is_unsaved { (forms::alert(t!(context, "pathway-onset-unsaved"))) }
        @if of_case(&case_need.case, rule.pathway).is_some() {
            (forms::button("onset", need::query(context), t!(context, "pathway-onset-remove")))
        }
    }
}

//! The buttons that choose an emergency pathway, and what a desk is told about it.

use super::need::CaseWithNeed;
use super::{onset, referral};
use crate::components::pathway::{capability_names, treatment_label};
use crate::components::{datetime, forms, places};
use crate::request::calls::FacilityDirectory;
use crate::request::context::RequestContext;
use crate::request::error::PageError;
use i18n::t;
use input::values::need::ParsedNeed;
use maud::{Markup, html};
use output::tables::pathways;
use wire::v1::{self, BedArea, TreatmentTier, Triage};

/// Chooses a pathway, or drops the chosen one; `Unspecified` declines them all. It fills a missing
/// bed type and triage level, so that one button starts the search.
pub fn toggle(typed: &mut ParsedNeed, pathway: v1::Pathway) {
    typed.declines_pathway = [0, typed.pathway].contains(&i32::from(pathway));
    if typed.declines_pathway {
        typed.pathway = 0;
        return;
    }
    typed.pathway = pathway.into();
    if typed.bed.area == 0 {
        typed.set_area(BedArea::Emergency);
    }
    if typed.triage == 0 {
        typed.set_triage(Triage::Red);
    }
}

/// Renders a button for each of the policy's pathways.
pub fn buttons(
    context: &RequestContext<'_>,
    rules: &[v1::PathwayRule],
    typed: &ParsedNeed,
) -> Markup {
    let label = |rule: &v1::PathwayRule| context.cell_text(pathways::pathway(rule.pathway));
    html! { @if !rules.is_empty() {
        fieldset {
            legend { (t!(context, "pathway-choose")) }
            @for rule in rules {
                button name="pathway" value=(rule.pathway) formnovalidate
                    aria-pressed=(typed.pathway == rule.pathway) { (label(rule)) }
            }
        }
    } }
}

/// Fails with a question while a pathway that the reason suggests has no answer.
pub fn require_answer(
    context: &RequestContext<'_>,
    rules: &[v1::PathwayRule],
    typed: &ParsedNeed,
) -> Result<(), PageError> {
    let Some(pathway) = typed.unanswered_pathways(rules).into_iter().next() else { return Ok(()) };
    let name = context.cell_text(pathways::pathway(pathway.into()));
    Err(PageError::InvalidInput(t!(context, "pathway-suggested", name)))
}

/// Renders the answers to that question. None has the focus, so Enter alone decides nothing.
pub fn answer_buttons(
    context: &RequestContext<'_>,
    rules: &[v1::PathwayRule],
    typed: &ParsedNeed,
) -> Markup {
    let suggested = typed.unanswered_pathways(rules);
    html! { @if !suggested.is_empty() { div.row {
        @for pathway in suggested {
            @let name = context.cell_text(pathways::pathway(pathway.into()));
            button name="pathway" value=(pathway as i32) { (t!(context, "pathway-accept", name)) }
        }
        button name="pathway" value="0" { (t!(context, "pathway-decline")) }
    } } }
}

/// Renders a pathway's rule, and an alert if the best place does not meet it.
pub fn render_rule(
    context: &RequestContext<'_>,
    rule: &v1::PathwayRule,
    case_need: &CaseWithNeed,
    best: Option<&v1::Candidate>,
) -> Result<Markup, PageError> {
    let need = &case_need.need;
    let has_preferred_bed = case_need.referral.as_deref().is_some_and(|item| {
        referral::accepted_offer(item).is_some()
            && item.alert == 0
            && item.treatment.as_ref().is_some_and(|it| it.tier() == TreatmentTier::Primary)
    });
    let capabilities = capability_names(context, &rule.capabilities);
    let elapsed_seconds = onset::elapsed_seconds(context, need);
    let limit = need.onset_time.and(rule.within_onset).or(rule.within);
    let seconds = limit.and_then(|limit| u32::try_from(limit.seconds).ok());
    let seconds = seconds.ok_or_else(|| context.input_error(t!("pathway-limit-missing")))?;
    let duration = datetime::format_duration(seconds / 60);
    Ok(html! {
        p {
            strong { (t!(context, "pathway-needs", capabilities, duration)) }
            @if !rule.approved { " " small { (t!(context, "pathway-unapproved")) } }
        }
        @if has_preferred_bed {
            (forms::alert(t!(context, "pathway-already-booked")))
        } @else if best.and_then(|place| minutes_late(place, elapsed_seconds)) != Some(0) {
            (forms::alert(t!(context, "pathway-none-in-time")))
        }
    })
}

/// Renders the two steps of a pathway whose time limit cannot be met.
pub fn render_plan(context: &RequestContext<'_>, plan: Option<&v1::TreatmentPlan>) -> Markup {
    html! { @if let Some(plan) = plan {
        @let steps = pathways::plan_steps(plan).map(|step| step.into_language(context.language));
        (forms::alert(&steps.join(" ")))
    } }
}

/// Renders the treatment that a search result provides, and whether it is late.
pub fn render_treatment(
    context: &RequestContext<'_>,
    place: &v1::Candidate,
    elapsed_seconds: u32,
) -> Markup {
    let late = minutes_late(place, elapsed_seconds);
    html! {
        @if let Some(treatment) = &place.treatment {
            small { (treatment_label(context, treatment)) }
        }
        @if let Some(minutes) = late.filter(|minutes| *minutes > 0) {
            @let duration = datetime::format_duration(minutes);
            small.late { (t!(context, "pathway-late", duration)) }
        }
    }
}

/// Returns the minutes by which a place misses the limit, if it has the preferred treatment and a
/// road.
fn minutes_late(place: &v1::Candidate, elapsed_seconds: u32) -> Option<u32> {
    let treatment = place.treatment.as_ref()?;
    if treatment.tier() != TreatmentTier::Primary || place.unreachable {
        return None;
    }
    let cost = place.cost?;
    let seconds =
        cost.way_seconds.saturating_add(cost.wait_seconds).saturating_add(elapsed_seconds);
    Some(seconds.saturating_sub(treatment.limit_seconds).div_ceil(60))
}

/// Whether a search result is at the desk's own facility, and is known to provide the treatment.
pub fn is_own_treatment(place: &v1::Candidate, origin: &v1::Facility) -> bool {
    place.facility == origin.name && place.treatment.is_some() && !place.capability_unknown
}

/// Returns the capabilities of the preferred treatment of a referral's pathway, if it has one.
pub async fn preferred_capabilities(
    context: &RequestContext<'_>,
    item: &v1::Referral,
) -> Option<Vec<String>> {
    let need = item.need.as_ref().filter(|need| need.pathway != 0)?;
    let policy = rpc!(context, Policies.get_policy(GetPolicyRequest {})).ok()?.policy?;
    Some(policy.pathways.into_iter().find(|rule| rule.pathway == need.pathway)?.capabilities)
}

/// Renders a referral's time limit and its stabilising hospital, until the patient arrives.
pub fn render_referral(
    context: &RequestContext<'_>,
    item: &v1::Referral,
    directory: &FacilityDirectory,
) -> Markup {
    let primary = item.treatment.as_ref().filter(|it| it.tier() == TreatmentTier::Primary);
    let start = item.need.as_ref().and_then(|need| need.onset_time).or(item.request_time);
    let deadline = primary.map(|treatment| {
        let due = datetime::moment(start).plus_seconds(treatment.limit_seconds.into());
        context.format_short_time(wire::time::timestamp(due), &item.time_zone)
    });
    let plan = render_plan(context, item.plan.as_ref());
    html! { (plan) @if !item.stabilising_ward.is_empty() { div.card {
        @if let Some(time) = deadline { p { strong { (t!(context, "pathway-deadline", time)) } } }
        p {
            (t!(context, "pathway-stabilising-title")) ": "
            (places::facility_label(directory.get(&item.stabilising_ward)))
        }
    } } }
}

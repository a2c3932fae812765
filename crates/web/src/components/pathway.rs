//! The labels of a patient's emergency pathway and treatment, and the questions about them.

use crate::components::datetime;
use crate::request::context::RequestContext;
use crate::request::error::{PageError, fail_on_outage};
use crate::ui::{Button, Field, Notice, Tag};
use api::convert::pathway::check_onset;
use api::v1;
use i18n::t;
use input::values::pathways::check_onset_day;
use input::values::time::parse_past_time;
use ledger::model::Moment;
use maud::{Html, html};
use output::tables::{diversion, pathways};

/// Renders a need's pathway and the treatment for which its patient is sent, if any.
pub fn render(
    context: &RequestContext<'_>,
    need: Option<&v1::Need>,
    treatment: Option<&v1::Treatment>,
) -> Html {
    html! { @if let Some(need) = need.filter(|need| need.pathway != 0) {
        " " (Tag::good(context.cell_text(pathways::pathway(need.pathway))))
        @if need.pathway_assumed { (assumed_tag(context)) }
        @if let Some(treatment) = treatment { (treatment_tag(context, treatment)) }
    } }
}

/// Marks a pathway that no staff member has confirmed.
pub fn assumed_tag(context: &RequestContext<'_>) -> Tag {
    Tag::warning(t!(context, "pathway-assumed"))
}

/// Renders the treatment at a suggested ward. It warns if that is not the preferred one, and of
/// each capability that the hospital has not declared.
pub fn render_alternative(
    context: &RequestContext<'_>,
    ward: &v1::DecisionRow,
    facility: &v1::Facility,
) -> Html {
    let Some(treatment) = &ward.treatment else { return html! {} };
    let is_lesser = treatment.tier() != v1::TreatmentTier::Primary;
    let is_unknown = |code: &&String| facility.capabilities.iter().all(|it| it.code != **code);

    html! {
        (treatment_tag(context, treatment))
        @if is_lesser { small { (t!(context, "pathway-alternative-not-preferred")) } }
        @for code in treatment.capabilities.iter().filter(is_unknown) {
            @let name = context.cell_text(diversion::capability(code));
            (Tag::warning(t!(context, "pathway-alternative-undeclared", name)))
        }
    }
}

/// Returns the tier of the treatment at a suggested ward, or 0 without a pathway.
pub fn alternative_tier(ward: &v1::DecisionRow) -> i32 {
    ward.treatment.as_ref().map_or(0, |treatment| treatment.tier)
}

/// Renders a treatment, as a warning if it is not the preferred one.
pub fn treatment_tag(context: &RequestContext<'_>, treatment: &v1::Treatment) -> Tag {
    match treatment.tier() {
        v1::TreatmentTier::Primary => Tag::plain(treatment_label(context, treatment)),
        _ => Tag::warning(treatment_label(context, treatment)),
    }
}

/// Describes a treatment by its tier and capabilities.
pub fn treatment_label(context: &RequestContext<'_>, treatment: &v1::Treatment) -> String {
    let tier = context.cell_title(pathways::tier(treatment.tier));
    if treatment.capabilities.is_empty() {
        return tier;
    }
    format!("{tier}: {}", capability_names(context, &treatment.capabilities))
}

/// Joins the names of capabilities.
pub fn capability_names(context: &RequestContext<'_>, codes: &[String]) -> String {
    let names = codes.iter().map(|code| context.cell_text(diversion::capability(code)));
    names.collect::<Vec<_>>().join(" + ")
}

/// Returns the tier of the treatment that the clerk saw at the chosen ward, or 0 for none.
pub fn expected_tier(context: &RequestContext<'_>) -> Result<i32, PageError> {
    if context.fields.has("tier") { context.required_field("tier") } else { Ok(0) }
}

/// Asks the gateway for the need that a form describes, and for what staff must still answer.
pub async fn assess(
    context: &RequestContext<'_>,
    need: v1::Need,
    triage: i32,
    summary: v1::CaseSummary,
) -> Result<v1::AssessNeedResponse, PageError> {
    rpc!(
        context,
        Referrals.assess_need(AssessNeedRequest {
            need: Some(need),
            triage,
            summary: Some(summary),
            origin: context.caller.facility.clone(),
        })
    )
}

/// Returns the pathways that staff have yet to answer. A need that is rejected has none.
pub async fn unanswered(
    context: &RequestContext<'_>,
    need: v1::Need,
    triage: i32,
    summary: v1::CaseSummary,
) -> Result<Vec<i32>, PageError> {
    if summary.reason.is_empty() {
        return Ok(Vec::new());
    }
    let assessed = fail_on_outage(assess(context, need, triage, summary).await)?;
    Ok(assessed.into_iter().flat_map(|it| it.suggested_pathways).collect())
}

/// Returns the question about the first suggested pathway, if there is one.
pub fn question_text(context: &RequestContext<'_>, suggested: &[i32]) -> Option<String> {
    let name = context.cell_text(pathways::pathway(*suggested.first()?));
    Some(t!(context, "pathway-suggested", name))
}

/// Returns that question with its answers, for a search.
pub fn question(context: &RequestContext<'_>, suggested: &[i32]) -> Option<Notice> {
    let answers = answers(context, suggested, t!(context, "pathway-decline"));
    Some(Notice::warning(question_text(context, suggested)?).action(answers))
}

/// Like [`question`], for a form that either answer sends.
pub fn question_before_sending(context: &RequestContext<'_>, suggested: &[i32]) -> Option<Notice> {
    let name = context.cell_text(pathways::pathway(*suggested.first()?));
    let answers = answers(context, suggested, t!(context, "pathway-decline-and-send"));
    Some(Notice::warning(t!(context, "pathway-suggested-before-sending", name)).action(answers))
}

/// No answer has the focus, so Enter alone decides nothing.
fn answers(context: &RequestContext<'_>, suggested: &[i32], refusal: &str) -> Html {
    html! { div.chips {
        @for pathway in suggested {
            @let name = context.cell_text(pathways::pathway(*pathway));
            (Button::submit(t!(context, "pathway-accept", name)).value("pathway", pathway))
        }
        (Button::submit(refusal).value("pathway", 0))
    } }
}

/// Returns the policy's rule for a pathway.
pub async fn fetch_rule(
    context: &RequestContext<'_>,
    pathway: i32,
) -> Result<Option<v1::PathwayRule>, PageError> {
    let policy = rpc!(context, Policies.get_policy(GetPolicyRequest {}))?.policy;
    Ok(policy.into_iter().flat_map(|it| it.pathways).find(|rule| rule.pathway == pathway))
}

/// Names the event that a rule counts from.
pub fn onset_label(context: &RequestContext<'_>, rule: &v1::PathwayRule) -> &'static str {
    match rule.within_onset {
        Some(_) => t!(context, "pathway-onset-symptoms"),
        None => t!(context, "pathway-onset-diagnosis"),
    }
}

/// Returns the field for the time from which a rule's limit runs.
pub fn onset_field(context: &RequestContext<'_>, rule: &v1::PathwayRule) -> Field {
    Field::text("onset", onset_label(context, rule)).hint(t!(context, "pathway-onset-unknown"))
}

/// Parses the text of that field, in the time zone of the user's facility.
pub async fn parse_onset(context: &RequestContext<'_>, text: &str) -> Result<Moment, PageError> {
    let zone = datetime::zone(&context.own_facility().await?.time_zone);
    let parse = || {
        let typed = parse_past_time(text)?;
        let onset = check_onset_day(typed, typed.resolve_in(zone)?, context.now)?;
        check_onset(onset, context.now).map_err(input::values::ValueError::FormattedMessage)?;
        Ok(onset)
    };
    parse().map_err(|error| context.invalid_field(t!(context, "pathway-onset-column"), &error))
}

/// Says that the referring facility can keep the patient in `ward`, and which of the `needed`
/// capabilities it has declared.
pub fn own_ward_notice<'a>(
    context: &RequestContext<'_>,
    origin: &v1::Facility,
    ward: &str,
    needed: impl Iterator<Item = &'a String>,
) -> Notice {
    let mut declared: Vec<_> = needed.filter(|code| is_declared(origin, code)).cloned().collect();
    declared.sort_unstable();
    declared.dedup();

    let ward = context.service_label(origin, ward);
    let capabilities = capability_names(context, &declared);
    if declared.is_empty() {
        Notice::success(t!(context, "web-decision-own-ward", ward))
    } else {
        Notice::warning(t!(context, "web-decision-own-ward-with", ward, capabilities))
    }
}

/// Renders the two steps of a pathway whose time limit cannot be met.
pub fn render_plan(context: &RequestContext<'_>, plan: Option<&v1::TreatmentPlan>) -> Html {
    let Some(plan) = plan else { return html! {} };
    let [first, next] = pathways::plan_steps(plan).map(|it| it.into_language(context.language));

    html! { (Notice::warning(first).advice(next)) }
}

/// Whether a facility has declared that it has a capability.
pub fn is_declared(facility: &v1::Facility, code: &str) -> bool {
    facility.capabilities.iter().any(|it| it.code == code && !it.absent)
}

//! The labels of a patient's emergency pathway and treatment, and the question that starts one.

use crate::request::context::RequestContext;
use crate::request::error::PageError;
use crate::ui::{Button, Notice, Tag};
use api::v1;
use i18n::t;
use input::values::need::ParsedNeed;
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
        @if let Some(treatment) = treatment { (treatment_tag(context, treatment)) }
    } }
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

/// Returns a question while a pathway that the reason suggests has no answer.
pub fn question_text(
    context: &RequestContext<'_>,
    rules: &[v1::PathwayRule],
    typed: &ParsedNeed,
) -> Option<String> {
    let pathway = typed.unanswered_pathways(rules).into_iter().next()?;
    let name = context.cell_text(pathways::pathway(pathway.into()));
    Some(t!(context, "pathway-suggested", name))
}

/// Returns that question with its answers. None has the focus, so Enter alone decides nothing.
pub fn question(
    context: &RequestContext<'_>,
    rules: &[v1::PathwayRule],
    typed: &ParsedNeed,
) -> Option<Notice> {
    Some(Notice::warning(question_text(context, rules, typed)?).action(html! { div.chips {
        @for pathway in typed.unanswered_pathways(rules) {
            @let name = context.cell_text(pathways::pathway(pathway.into()));
            (Button::submit(t!(context, "pathway-accept", name)).value("pathway", pathway as i32))
        }
        (Button::submit(t!(context, "pathway-decline")).value("pathway", 0))
    } }))
}

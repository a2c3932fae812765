//! The choice of an emergency pathway, and the advice that the desk sees.

use super::need::CaseWithNeed;
use super::{onset, referral};
use crate::components::datetime;
use crate::components::pathway::capability_names;
use crate::request::calls::FacilityDirectory;
use crate::request::context::RequestContext;
use crate::request::error::PageError;
use crate::ui::{self, Notice};
use api::v1::{self, BedArea, TreatmentTier, Triage};
use i18n::t;
use input::values::need::ParsedNeed;
use ledger::model::Pathway;
use maud::{Html, html};

/// Chooses a pathway, or drops the chosen one; `Unspecified` declines them all. It writes an
/// emergency bed and red triage into a text that lacks them, so that the clerk can change them.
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
    if typed.triage == 0 || typed.triage > Triage::Yellow.into() {
        typed.set_triage(Triage::Red);
    }
}

/// Returns the time limit of a need's pathway.
pub fn limit_seconds(request: &CaseWithNeed) -> Option<u32> {
    let rule = request.rule.as_ref()?;
    request.need.onset_time.and(rule.within_onset).or(rule.within)?.seconds.try_into().ok()
}

/// Renders what a need's pathway requires, and how soon.
pub fn render_rule(
    context: &RequestContext<'_>,
    request: &CaseWithNeed,
) -> Result<Html, PageError> {
    let Some(rule) = &request.rule else { return Ok(html! {}) };
    let missing = || context.input_error(t!("pathway-limit-missing"));
    let duration = datetime::format_duration(limit_seconds(request).ok_or_else(missing)? / 60);
    let capabilities = capability_names(context, &rule.capabilities);

    Ok(html! { p {
        b { (t!(context, "pathway-needs", capabilities, duration)) }
        @if !rule.approved { " " small { (t!(context, "pathway-unapproved")) } }
    } })
}

/// Whether the patient already has a bed for the preferred treatment.
pub fn has_preferred_bed(request: &CaseWithNeed) -> bool {
    request.referral.as_deref().is_some_and(|item| {
        referral::accepted_offer(item).is_some()
            && item.alert == 0
            && item.treatment.as_ref().is_some_and(|it| it.tier() == TreatmentTier::Primary)
    })
}

/// Says where the patient has a bed and when they arrive, because a search may not list that ward.
fn current_destination(
    context: &RequestContext<'_>,
    request: &CaseWithNeed,
    directory: &FacilityDirectory,
) -> Option<Notice> {
    let item = request.referral.as_ref()?;
    let name = &directory.get(request.booked_ward()?).display_name;
    let title = html! { (t!(context, "web-desk-current-destination")) ": " (name) };

    Some(Notice::warning(title).advice(html! {
        @if let Some(time) = item.announced_time {
            @let time = context.format_short_time(time, &item.time_zone);
            (t!(context, "web-desk-expected-arrival", time)) ". "
        }
        @if item.stage() == v1::ReferralStage::Departed {
            (t!(context, "web-desk-already-departed")) " "
        }
        @if has_preferred_bed(request) { (t!(context, "pathway-already-booked")) }
    }))
}

/// Renders what the clerk must know before choosing a hospital.
pub fn render_warnings(
    context: &RequestContext<'_>,
    request: &CaseWithNeed,
    directory: &FacilityDirectory,
) -> Html {
    let need = &request.need;
    let elapsed = onset::elapsed_seconds(context, need.onset_time).into();
    let pathway = Pathway::ALL.into_iter().find(|it| *it as i32 == need.pathway);
    let referred = request.referral.as_ref().and_then(|item| item.need.as_ref());

    html! {
        (ui::optional(current_destination(context, request, directory)))
        @if pathway.is_some_and(|it| it.is_too_late_for_fallback(elapsed)) {
            (Notice::warning(t!(context, "pathway-too-late-for-thrombolysis")))
        }
        (ui::optional(onset::question(context, request)))
        @if referred.is_some_and(|it| it.onset_time != need.onset_time) {
            (Notice::warning(t!(context, "pathway-onset-unsaved")))
        }
    }
}

/// Returns the capabilities of the preferred treatment of a referral's pathway, if it has one.
pub async fn preferred_capabilities(
    context: &RequestContext<'_>,
    item: &v1::Referral,
) -> Option<Vec<String>> {
    let need = item.need.as_ref().filter(|need| need.pathway != 0)?;
    let response = rpc!(context, Policies.get_policy(GetPolicyRequest {}));
    let policy = context.optional(t!("web-unavailable-treatment"), response)?.policy?;
    Some(api::convert::pathway::adapted_rule(&policy.pathways, need)?.capabilities)
}

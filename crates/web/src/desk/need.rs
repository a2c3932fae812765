//! A patient's need: what the clerk typed, completed from what is stored about the patient, and
//! assessed by the gateway.

use super::{case, onset, patient, referral};
use crate::components::{near, pathway};
use crate::request::cases::Case;
use crate::request::context::RequestContext;
use crate::request::error::{PageError, Required, fail_on_outage};
use crate::request::fields::Fields;
use api::names::Name;
use api::v1;
use i18n::t;
use input::values::need::{NEED_CHARACTERS_MAX, ParsedNeed};
use prost_types::Timestamp;

/// A patient's visit to the desk (case), with a care need complete enough to search for.
pub struct CaseWithNeed {
    pub case: Case,
    /// What the clerk's text means, with the assessed type of bed and triage level.
    pub typed: ParsedNeed,
    pub need: v1::Need,
    pub triage: i32,
    pub is_emergency: bool,
    pub summary: v1::CaseSummary,
    /// Whether to ask for the time from which the pathway's limit runs.
    pub needs_onset: bool,
    /// Whether the reason mentions a time that may be that one.
    pub is_onset_unclear: bool,
    /// The age and sex in the patient's details or CURP, if the clerk typed different ones.
    pub contradicted: Option<v1::CaseSummary>,
    /// The rule of the need's pathway.
    pub rule: Option<v1::PathwayRule>,
    /// Whether hospitals' waits count by a rule that no physician has approved.
    pub has_unapproved_queues: bool,
    /// The case's referral for the same pathway, until the patient arrives.
    pub referral: Option<Box<v1::Referral>>,
    /// The ward whose bed a bed for this need would replace.
    pub replaced_ward: Option<String>,
    /// The state of the case's referral for a bed.
    pub etag: Option<String>,
}

impl CaseWithNeed {
    /// Reads the case and need that the request names.
    pub async fn read(context: &RequestContext<'_>) -> Result<Self, PageError> {
        let case = case::require_case(context)?;
        let known = Box::pin(PatientFacts::fetch(context, &case)).await?;
        Box::pin(Self::new(context, &case, &known, &typed_text(context, &case))).await
    }

    /// Parses a need, and fills its gaps from the patient's stored data. Fails with the question
    /// while a suggested pathway has no answer, so that no bed is offered meanwhile.
    pub async fn new(
        context: &RequestContext<'_>,
        case: &Case,
        known: &PatientFacts,
        text: &str,
    ) -> Result<Self, PageError> {
        let invalid = |error| context.invalid_input(&error);
        let typed = ParsedNeed::parse(text).map_err(invalid)?;
        let contradicted = Some(known.recorded(&typed)).filter(|it| typed.contradicts(it));
        let mut typed = known.fill_missing(typed);

        let mut stated = typed.to_partial_need();
        stated.onset_time = known.onset(case, stated.pathway);
        let assessed =
            pathway::assess(context, stated, typed.triage, typed.summary.clone()).await?;
        if let Some(question) = pathway::question_text(context, &assessed.suggested_pathways) {
            return Err(PageError::InvalidInput(question));
        }
        // The gateway also assesses a text that is still unclear or incomplete.
        typed.to_need().map_err(invalid)?;

        let mut need = assessed.need.required("need")?;
        typed.triage = assessed.triage;
        if let Some(v1::need::Kind::Bed(bed)) = need.kind {
            typed.bed.area = bed.area;
        }
        need.near = context.fields.has("near").then(|| near::position(context)).transpose()?;

        Ok(Self {
            case: case.clone(),
            rule: api::convert::pathway::adapted_rule(known.rules(), &need),
            has_unapproved_queues: known.has_unapproved_queues(),
            referral: known.referral.clone().filter(|_| known.pathway() == Some(need.pathway)),
            replaced_ward: known
                .awaiting_ward()
                .filter(|_| matches!(need.kind, Some(v1::need::Kind::Bed(_)))),
            etag: known.referral.as_ref().map(|referral| referral.etag.clone()),
            need,
            triage: typed.triage,
            is_emergency: api::convert::policy::is_emergency(known.policy.as_ref(), typed.triage),
            summary: typed.summary.clone(),
            needs_onset: assessed.needs_onset,
            is_onset_unclear: assessed.onset_unclear,
            contradicted,
            typed,
        })
    }

    pub const fn is_bed(&self) -> bool {
        matches!(self.need.kind, Some(v1::need::Kind::Bed(_)))
    }

    /// Whether the need is for an emergency's bed, for which the search recommends one ward.
    pub const fn is_emergency_bed(&self) -> bool {
        self.is_emergency && self.is_bed()
    }

    /// Returns the ward where the case's referral has a bed.
    pub fn booked_ward(&self) -> Option<&String> {
        Some(&referral::accepted_offer(self.referral.as_ref()?)?.service)
    }

    /// Whether Enter must not take a place: the patient has one, or may be the wrong patient.
    pub fn needs_review(&self) -> bool {
        self.case.0.has("made") || self.contradicted.is_some()
    }
}

/// What is stored about a case's patient, as far as the clerk may see it.
pub struct PatientFacts {
    pub details: Option<v1::PersonDetails>,
    /// The age and sex in the details.
    stored: Option<v1::CaseSummary>,
    /// The age and sex in the CURP that the clerk typed.
    curp: Option<v1::CaseSummary>,
    /// The case's referral for a bed.
    referral: Option<Box<v1::Referral>>,
    /// The summary of that referral.
    referred: Option<v1::CaseSummary>,
    policy: Option<v1::Policy>,
}

impl PatientFacts {
    pub async fn fetch(context: &RequestContext<'_>, case: &Case) -> Result<Self, PageError> {
        let details = patient::fetch_details(context, &case.person()).await;
        let stored = details.as_ref().map(|details| patient::to_case_summary(context, details));
        let referral = fetch_bed_referral(context, case).await;
        let referral =
            context.optional(t!("web-unavailable-referrals"), referral).flatten().map(Box::new);
        if case.0.has("unchecked") && !case.0.has("made") {
            context.report_unavailable(t!("web-unavailable-referrals"));
        }

        let patients = context.fetch_patients(referral.iter().map(|it| &it.name).collect()).await;
        let referred = referral.as_ref().and_then(|it| patients.summary(&it.name).cloned());
        let policy = rpc!(context, Policies.get_policy(GetPolicyRequest {}))?.policy;

        Ok(Self { details, stored, curp: patient::curp_summary(case), referral, referred, policy })
    }

    /// Returns the policy's pathways.
    pub fn rules(&self) -> &[v1::PathwayRule] {
        self.policy.as_ref().map_or(&[], |policy| &policy.pathways)
    }

    fn has_unapproved_queues(&self) -> bool {
        let rule = self.policy.as_ref().and_then(|policy| policy.routing.as_ref()?.queues);
        rule.is_some_and(|rule| !rule.approved && !rule.disabled)
    }

    pub fn rule(&self, pathway: i32) -> Option<&v1::PathwayRule> {
        self.rules().iter().find(|rule| rule.pathway == pathway)
    }

    /// Returns the time from which a pathway's limit runs, from the clerk or else the referral.
    pub fn onset(&self, case: &Case, pathway: i32) -> Option<Timestamp> {
        let referred = self
            .referral
            .as_ref()
            .and_then(|it| it.need.as_ref())
            .filter(|need| need.pathway == pathway);
        onset::of_case(case, pathway).or_else(|| referred?.onset_time)
    }

    /// Returns the referral's pathway, until the patient arrives.
    pub fn pathway(&self) -> Option<i32> {
        let pending = self.referral.as_ref().filter(|it| it.stage() < v1::ReferralStage::Arrived);
        Some(pending?.need.as_ref()?.pathway)
    }

    /// Returns the ward where a bed awaits the patient, until they arrive.
    fn awaiting_ward(&self) -> Option<String> {
        let item = self.referral.as_ref().filter(|it| it.stage() < v1::ReferralStage::Arrived)?;
        Some(referral::accepted_offer(item)?.service.clone())
    }

    /// Returns the age and sex in the details or else, for a bed or a referral, those in the CURP.
    fn recorded(&self, typed: &ParsedNeed) -> v1::CaseSummary {
        let mut recorded = v1::CaseSummary::default();
        let uses_curp = typed.bed.area != 0 || typed.triage != 0;
        for known in self.stored.iter().chain(self.curp.iter().filter(|_| uses_curp)) {
            fill_age_and_sex(&mut recorded, known);
        }
        recorded
    }

    /// Fills in the age, sex, reason and pathway that the clerk did not type, so that the page
    /// shows them. The last two are used only if the need is for a bed.
    pub fn fill_missing(&self, mut typed: ParsedNeed) -> ParsedNeed {
        let is_bed = typed.bed.area != 0;
        let recorded = self.recorded(&typed);
        typed.prefer_record(&recorded);
        if let Some(referred) = &self.referred {
            fill_age_and_sex(&mut typed.summary, referred);
            if is_bed && typed.summary.reason.is_empty() {
                typed.summary.reason.clone_from(&referred.reason);
            }
        }
        fill_age_and_sex(&mut typed.summary, &recorded);

        let is_undecided = is_bed && typed.pathway == 0 && !typed.declines_pathway;
        if let Some(pathway) = self.pathway().filter(|_| is_undecided) {
            typed.pathway = pathway;
        }
        typed
    }
}

fn fill_age_and_sex(summary: &mut v1::CaseSummary, known: &v1::CaseSummary) {
    summary.age_years = summary.age_years.or(known.age_years);
    if summary.sex == 0 {
        summary.sex = known.sex;
    }
}

/// Fetches the referral that this desk visit (`case`) created or continues. Returns `None` unless
/// it is a bed referral for the same patient.
pub async fn fetch_bed_referral(
    context: &RequestContext<'_>,
    case: &Case,
) -> Result<Option<v1::Referral>, PageError> {
    let Some(Name::Referral(id)) = case::created_item(case) else { return Ok(None) };
    let item = fail_on_outage(referral::fetch(context, id).await)?;

    Ok(item.filter(|item| {
        let kind = item.need.as_ref().and_then(|need| need.kind);
        matches!(kind, Some(v1::need::Kind::Bed(_))) && item.person == case.person()
    }))
}

/// Returns the pathways that a need's reason suggests, and that the clerk has yet to answer.
pub async fn unanswered_pathways(
    context: &RequestContext<'_>,
    typed: &ParsedNeed,
) -> Result<Vec<i32>, PageError> {
    pathway::unanswered(context, typed.to_partial_need(), typed.triage, typed.summary.clone()).await
}

/// Returns the fields that name the case and its need in links and forms.
pub fn query(context: &RequestContext<'_>) -> Fields {
    context.fields.only(&["case", "need", "near"])
}

/// Returns the text that the clerk originally typed for the care need. If that text is unavailable,
/// returns the request's `need` field.
pub fn typed_text(context: &RequestContext<'_>, case: &Case) -> String {
    let need = context.fields.text("need");
    case.typed_text(need).unwrap_or_else(|| need.to_owned())
}

/// Saves a case with the text of its need, and returns the URL of its page. The URL gets only the
/// type of place and the triage level.
pub fn save(context: &RequestContext<'_>, case: &Case, text: &str) -> String {
    // Truncate a long text, but keep it over the limit so that the page still reports it as too
    // long.
    let text: String = text.trim().chars().take(NEED_CHARACTERS_MAX + 1).collect();
    let case = match ParsedNeed::parse(&text) {
        Ok(typed) if typed.triage_error().is_none() => {
            case.with_need(&typed.without_personal_data().to_text(context.language), &text)
        }
        _ => case.with_need("", &text),
    };

    case.save(context);
    case.url()
}

//! The clinical rules that turn a request into a need. Every call that takes a need applies them
//! through [`assess`], so a patient gets the same answer on every interface.
//!
//! The stated fields come first, then the patient's record, and last the reason for care.

mod casualties;
mod draft;
mod preview;
mod record;
mod summaries;

pub(crate) use casualties::assess_groups;
pub(crate) use preview::preview;
pub(crate) use record::{PendingReferral, Record};
pub(crate) use summaries::{suggested_by_summary, suggested_for_chosen_ward};

use crate::admission::CallContext;
use crate::errors::ApiError;
use api::convert::need::is_too_urgent_for_appointment;
use api::convert::{details, request};
use api::v1::{self, ErrorReason, need::Kind};
use draft::Draft;
use input::values::need::Hints;
use ledger::View;
use ledger::model::{FacilityId, Moment, Role, Triage};

/// Whom a request is for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Requester {
    /// Staff, for one patient.
    Staff,
    /// A caller who cannot declare an emergency, such as a citizen.
    Public,
    /// Staff, for an incident's casualties. Each gets a hospital, however slight the injury.
    Incident,
}

impl Requester {
    /// Classifies the author of a request for one patient.
    pub fn of(call: &CallContext, author: Option<&v1::Author>) -> Result<Self, ApiError> {
        Ok(match call.caller.resolve_author(author)?.map(|author| author.role) {
            Some(Role::Desk | Role::Facility | Role::Operator) => Self::Staff,
            Some(Role::Citizen | Role::Auditor) | None => Self::Public,
        })
    }
}

/// What a caller has stated about a patient.
#[derive(Clone, Copy)]
pub(crate) struct Stated<'a> {
    pub need: Option<&'a v1::Need>,
    pub triage: i32,
    /// The level that the triage rules suggest. It can only raise one that staff assigned.
    pub suggested_triage: Option<Triage>,
    pub summary: Option<&'a v1::CaseSummary>,
    /// The age in the triage findings.
    pub age_months: Option<u32>,
    /// The referring facility, in whose time zone the reason is written.
    pub origin: Option<FacilityId>,
    pub requester: Requester,
    /// When the request was made, which is what `hace 6 horas` counts from.
    pub time: Moment,
}

impl<'a> Stated<'a> {
    /// Returns a request that states only a need and a triage level.
    pub const fn new(
        need: Option<&'a v1::Need>,
        triage: i32,
        requester: Requester,
        time: Moment,
    ) -> Self {
        Self {
            need,
            triage,
            suggested_triage: None,
            summary: None,
            age_months: None,
            origin: None,
            requester,
            time,
        }
    }

    fn reason(&self) -> &'a str {
        self.summary.map_or("", |summary| &summary.reason)
    }

    /// Returns the age in the findings or the summary.
    pub fn age_years(&self) -> Option<u32> {
        self.age_months.map(|months| months / 12).or_else(|| self.summary?.age_years)
    }
}

/// The need to route, and the questions that staff have yet to answer.
#[derive(Debug, Default, PartialEq)]
pub(crate) struct Assessment {
    /// The need. It is `None` only if the request has none, and nothing implies one.
    pub need: Option<v1::Need>,
    pub triage: i32,
    /// The pathways that the reason suggests, and staff have not answered.
    pub suggested_pathways: Vec<v1::Pathway>,
    /// Whether staff should be asked for the time from which the pathway's limit runs.
    pub needs_onset: bool,
    /// Whether the reason mentions a time that may be that one.
    pub is_onset_unclear: bool,
}

/// Turns a request into a need. No unanswered question makes it fail. An invalid field is left for
/// the parser of the need to report.
///
/// # Errors
/// Fails if the triage level or the pathway rules out the requested kind of place.
pub(crate) fn assess(
    view: &View,
    stated: &Stated<'_>,
    record: &Record,
) -> Result<Assessment, ApiError> {
    details::check_reason_length(stated.reason()).map_err(|error| error.within("summary"))?;
    let triage = request::parse_triage("triage", stated.triage)?;
    let urgency = triage.map(|level| stated.suggested_triage.map_or(level, |it| level.min(it)));

    match stated.need {
        Some(
            need @ v1::Need { kind: Some(Kind::Outpatient(_) | Kind::Teleconsultation(_)), .. },
        ) => assess_appointment(view, stated, need, urgency),
        _ => Draft::new(view, stated, urgency).assess(record),
    }
}

fn assess_appointment(
    view: &View,
    stated: &Stated<'_>,
    need: &v1::Need,
    urgency: Option<Triage>,
) -> Result<Assessment, ApiError> {
    if need.pathway != 0 {
        return Err(ErrorReason::NeedsBed.into());
    }
    check_can_wait(view, urgency)?;

    let mut need = need.clone();
    if let Some(summary) = stated.summary.filter(|_| need.sex == 0) {
        need.sex = summary.sex;
    }

    // Staff are asked, but an appointment is never turned into an emergency without an answer.
    let mut suggested = suggested_pathways(view, &Hints::read(stated.reason()), &need);
    suggested.retain(|_| !need.no_pathway);
    Ok(Assessment {
        need: Some(need),
        triage: stated.triage,
        suggested_pathways: suggested,
        ..Assessment::default()
    })
}

/// Checks that a patient of this urgency can wait for an appointment.
pub(crate) fn check_can_wait(view: &View, urgency: Option<Triage>) -> Result<(), ApiError> {
    if urgency.is_some_and(|urgency| is_too_urgent_for_appointment(view, urgency)) {
        return Err(ErrorReason::NeedsBed.into());
    }
    Ok(())
}

/// Whether a patient is green or blue, and the policy does not make that an emergency.
fn is_minor(view: &View, urgency: Option<Triage>) -> bool {
    urgency.is_some_and(|it| it >= Triage::Green && !view.is_emergency(it))
}

/// Checks that a patient is urgent enough for an emergency bed or a pathway. Otherwise the request
/// would wait for an offer like any routine one.
pub(crate) fn check_is_urgent(view: &View, urgency: Option<Triage>) -> Result<(), ApiError> {
    if is_minor(view, urgency) { Err(ErrorReason::NotUrgent.into()) } else { Ok(()) }
}

/// Returns those of the policy's pathways that a reason suggests for the patient of a need.
fn suggested_pathways(view: &View, hints: &Hints, need: &v1::Need) -> Vec<v1::Pathway> {
    let mut pathways = hints.pathways_for(need);
    pathways.retain(|pathway| draft::rule(view, (*pathway).into()).is_some());
    pathways
}

//! Distributes an incident's patients among hospitals.

use super::preferred::search_elsewhere;
use super::preview::Preview;
use super::search::to_ranked_candidate;
use crate::geo::service_index::ServiceIndex;
use ledger::model::{Author, CallerContext, Moment, RankedCandidate, Referral, ReferralId};
use ledger::operations::AddIncidentPatients;
use ledger::{Command, Operation, Outcome, Rejection, View};

/// Adds a search result to each patient of `operation`, in turn, and leaves their tentative
/// bookings in `preview`. Returns the first patient's referral there.
///
/// # Errors
/// The rejection that the operation would get.
pub fn plan_incident(
    preview: &mut Preview<'_>,
    operation: &mut AddIncidentPatients,
    author: Option<Author>,
    caller: CallerContext,
) -> Result<ReferralId, Rejection> {
    let first = preview.view().meta().next_referral;
    let command = Command::without_request_id(Operation::AddIncidentPatients(operation.clone()));
    if let Outcome::Rejected(rejection) = preview.apply(Command { author, caller, ..command }) {
        return Err(rejection);
    }
    for (patient, id) in operation.patients.iter_mut().zip(first..) {
        if patient.is_deceased() {
            continue;
        }
        patient.initial_offering.0 = preview.place(ReferralId(id));
    }
    Ok(ReferralId(first))
}

/// Returns the best wards to which a patient could be redirected.
#[must_use]
pub fn find_other_destinations(
    index: &ServiceIndex,
    view: &View,
    referral: &Referral,
    now: Moment,
) -> Vec<RankedCandidate> {
    if !referral.awaits_bed() {
        return Vec::new();
    }
    let Some(found) = search_elsewhere(index, view, referral, now) else { return Vec::new() };
    let current = view.destination(referral);
    let others = found.ranked.iter().filter(|it| Some(it.service) != current);
    others.map(to_ranked_candidate).collect()
}

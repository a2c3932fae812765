//! Finds a nearer bed for a patient who already has a bed on hold and whose case has become an
//! emergency.

use crate::geo::service_index::ServiceIndex;
use crate::ranking::beds::casualties::TraumaCare;
use crate::ranking::beds::treatment::treatment_at;
use crate::ranking::travel_seconds;
use crate::referrals::competing::has_competing_referral;
use crate::referrals::search::{Found, referral_times, search, sending_facility};
use ledger::View;
use ledger::model::{
    Author, CommitmentId, Moment, NeedKind, OfferKind, Place, RankedCandidate, Referral,
    ReferralId, Stage, Status, TreatmentTier,
};
use ledger::operations::{InitialOffering, TriageReferral};
use std::cmp::Ordering;

/// Plans a nearer bed when a new triage level turns a referral into an emergency. Returns an
/// offering (a list of candidate places) that immediately books a bed nearer than the one on hold
/// for the patient. The offering is empty if there is no nearer bed, or if no bed is on hold, in
/// which case the normal search finds one. An incident's bed counts as on hold until departure.
#[must_use]
pub fn plan_nearer_bed(
    index: &ServiceIndex,
    view: &View,
    request: &TriageReferral,
    author: Author,
    now: Moment,
) -> InitialOffering {
    InitialOffering(view.referral(request.referral).and_then(|current| {
        replaceable_bed(view, current)?;
        let changed = request.triaged_referral(current, author, |triage| view.is_emergency(triage));
        changed.urgency().filter(|triage| view.is_emergency(*triage))?;
        let referral = Referral { stage: Stage::Searching, ..changed };
        let found = search(index, view, &referral, now)?;
        let Found { offering, .. } =
            retain_nearer_candidates(index, view, request.referral, &referral, found, now)?;
        if offering.candidates.is_empty() {
            return None;
        }
        let first = offering.decision.rows.first()?;
        let has_priority = !has_competing_referral(index, view, &referral, first.service, now);
        has_priority.then_some(offering)
    }))
}

/// For an emergency that needs a bed, drops the candidates that are no nearer than a bed the
/// patient already has and can still use, or that offer worse care. A casualty also moves to better
/// care that is farther. Returns `None` if no candidate is left.
pub(crate) fn retain_nearer_candidates(
    index: &ServiceIndex,
    view: &View,
    id: ReferralId,
    referral: &Referral,
    mut found: Found,
    now: Moment,
) -> Option<Found> {
    let urgent = view.placement_urgency(referral).is_some_and(|triage| view.is_emergency(triage));
    if !urgent || !matches!(referral.need.kind, NeedKind::Bed { .. }) {
        return Some(found);
    }
    let offering = &found.offering;
    let elsewhere = view.other_placed_referrals(id, referral);
    let own_bed = view.referral(id).and_then(|current| replaceable_bed(view, current));
    let existing_beds = elsewhere.filter_map(|(_, other)| other.commitment).chain(own_bed);
    let travel_time = |bed: CommitmentId| {
        let commitment = view.commitment(bed)?;
        let (service, record) = view.service_of(commitment.place)?;
        // The referral's own hold only has to match the treatment that is now available.
        let need = if own_bed == Some(bed) {
            referral.need.for_treatment(offering.decision.treatment)
        } else {
            referral.need
        };
        if commitment.overdue
            || commitment.is_undecided()
            || view.bed_alert(bed).is_some()
            || !view.ward_suits(service, &need)
            || sending_facility(view, referral) == Some(record.facility)
        {
            return None;
        }
        let travel = travel_seconds(index, view, &referral.need, service, now)?;
        // A patient with a booking keeps their turn, and must not be moved by those behind them.
        let is_held = commitment.status == Status::Held || own_bed == Some(bed);
        let class = view.queue_class(referral);
        let wait = if is_held {
            view.emergency_wait_seconds(service, travel, now, class, None)
        } else {
            0
        };
        Some(travel.saturating_add(wait))
    };
    if offering.candidates.is_empty() {
        return Some(found);
    }
    let Some(current_seconds) = existing_beds.filter_map(travel_time).min() else {
        return Some(found);
    };
    // Send the patient to a full ward instead of their current bed only if that saves more travel
    // time than the policy's `extra_travel_seconds`. The same margin applies whenever a full ward
    // competes with a free bed.
    let policy = referral_times(view).and_then(|times| times.overcapacity.as_ref());
    let margin = match policy {
        Some(policy) if offering.overcapacity.is_some() => policy.extra_travel_seconds,
        _ => 0,
    };
    let has_free_beds = offering.overcapacity.is_none();
    let usable_bed = own_bed.filter(|bed| travel_time(*bed).is_some());
    // The patient's bed gives the needed care, which an emergency ward that is nearer may not.
    let gives_care = found.ranked.first().is_some_and(|it| it.assessment.gives_care());
    let is_improvement = |row: &&RankedCandidate| {
        let offline = row.offline_seconds.unwrap_or(0);
        let seconds = row.travel_seconds.saturating_add(row.wait_seconds).saturating_add(offline);
        match usable_bed.and_then(|bed| compare_care(index, view, referral, row, bed, now)) {
            Some(Ordering::Less) => false,
            Some(Ordering::Greater) if referral.is_casualty() && has_free_beds => true,
            _ => gives_care && seconds.saturating_add(margin) < current_seconds,
        }
    };
    let rows = offering.decision.rows.iter().filter(is_improvement);
    let better: Vec<_> = rows.map(|row| Place::Bed(row.service)).collect();
    found.offering.candidates.retain(|place| better.contains(place));
    (!found.offering.candidates.is_empty()).then_some(found)
}

/// Compares the care at a candidate with that at the patient's own `bed`. The search cannot do so,
/// because the patient may have taken their ward's last bed.
fn compare_care(
    index: &ServiceIndex,
    view: &View,
    referral: &Referral,
    candidate: &RankedCandidate,
    bed: CommitmentId,
    now: Moment,
) -> Option<Ordering> {
    let need = &referral.need;
    let (own_ward, _) = view.service_of(view.commitment(bed)?.place)?;
    let own_travel = travel_seconds(index, view, need, own_ward, now)?;
    let care = |ward, travel: u32| {
        let seconds =
            now.seconds_since(need.onset.unwrap_or(referral.requested)) + u64::from(travel);
        let meets_pathway = treatment_at(view, need, ward, travel, now).is_some_and(|it| {
            it.tier == TreatmentTier::Primary && seconds <= u64::from(it.arrival_limit_seconds())
        });
        let trauma = referral.incident().and_then(|_| TraumaCare::at(view, ward, travel, now));
        (meets_pathway, trauma)
    };
    Some(care(candidate.service, candidate.travel_seconds).cmp(&care(own_ward, own_travel)))
}

/// Returns the bed that a patient gives up for a nearer one on becoming an emergency.
fn replaceable_bed(view: &View, referral: &Referral) -> Option<CommitmentId> {
    let is_on_site = view.yields_to_emergencies(referral) && referral.stage < Stage::Departed;
    let booking = if is_on_site { referral.pending_booking() } else { None };
    booking.or_else(|| open_hold(referral))
}

/// Returns the hold that reserves a place for the referral while its offer is open.
fn open_hold(referral: &Referral) -> Option<CommitmentId> {
    referral.open_offers().find_map(|offer| match offer.kind {
        OfferKind::Held(hold) => Some(hold),
        OfferKind::Invited | OfferKind::Notified(_) => None,
    })
}

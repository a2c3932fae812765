//! Finds search relaxations: changes to a query that would yield a better place.

use crate::geo::service_index::{IndexedService, ServiceIndex};
use crate::limits::EXCLUSION_SCAN_MAX;
use crate::ranking::candidate::Candidate;
use crate::ranking::exclusion::Exclusion;
use crate::ranking::query::Query;
use crate::ranking::{Ranking, search};
use ledger::View;
use ledger::model::{AvailabilitySummary, Moment, Need, NeedKind, ServiceId, WardFit};
use std::mem::take;

/// The extension of the time window when searching for later slots: 60 days, in seconds.
const WINDOW_EXTENSION_SECONDS: u64 = 60 * 86_400;

/// The better places that relaxing the query would yield.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Alternatives {
    /// The best place if the patient gave consent.
    pub with_consent: Option<Candidate>,
    /// The best place beyond the requested radius.
    pub farther: Option<Candidate>,
    /// The best slot after the requested window.
    pub later: Option<Candidate>,
    /// The best bed without isolation, if the search found none that gives the needed care.
    pub without_isolation: Option<Candidate>,
    /// The best bed without a ventilator, in the same case.
    pub without_ventilator: Option<Candidate>,
    /// The best bed with neither isolation nor a ventilator, if dropping only one is not enough.
    pub without_both: Option<Candidate>,
    /// Whether no open service in the country offers this kind of place at all, free or occupied.
    pub not_offered_anywhere: bool,
    /// The nearest service whose waiting list the patient can join, if no appointment was found.
    pub waiting_list: Option<ServiceId>,
}

/// Returns the best place for each relaxation of the query. A place is returned only if it beats
/// the best candidate in `ranking`, or if `ranking` is empty.
#[must_use]
pub fn find_alternatives(
    index: &ServiceIndex,
    view: &View,
    query: &Query,
    now: Moment,
    ranking: &Ranking,
) -> Alternatives {
    let best = ranking.candidates.first();
    let best_only = Query { limit: 1, count_exclusions: false, ..query.clone() };
    let better = |query: &Query, ignore_basis: bool| {
        let other = search(index, view, query, now, ignore_basis).candidates.first().copied()?;
        let improves = best.is_none_or(|best| other.score() < best.score());
        (improves && best.is_none_or(|best| best.service != other.service)).then_some(other)
    };
    let anywhere =
        (best_only.radius_metres > 0).then(|| Query { radius_metres: 0, ..best_only.clone() });
    let any_time = match best_only.need.kind {
        NeedKind::Slot { specialty, remote, earliest, latest } => {
            let latest = latest.plus_seconds(WINDOW_EXTENSION_SECONDS);
            let kind = NeedKind::Slot { specialty, remote, earliest, latest };
            Some(Query { need: Need { kind, ..best_only.need }, ..best_only.clone() })
        }
        NeedKind::Bed { .. } => None,
    };
    // The search already visited every service that could beat its best candidate. So unless it
    // excluded one for lack of a legal basis, searching again as if the patient had consented would
    // find nothing better.
    let denied = [Exclusion::NeedsPermission, Exclusion::NotPermitted]
        .into_iter()
        .any(|reason| ranking.excluded.count(reason) > 0);
    // Search again without a bed requirement (isolation or ventilator). The results are only
    // suggestions for the requester to decide on; a bed that does not meet the need is never booked
    // automatically.
    let lacks_equipment = best.is_none_or(|best| best.assessment.fit() == WardFit::Stabilising);
    let without = |drop: fn(&mut NeedKind) -> bool| {
        let mut kind = best_only.need.kind;
        let drops = lacks_equipment && drop(&mut kind);
        let query = Query { need: Need { kind, ..best_only.need }, ..best_only.clone() };
        drops.then(|| better(&query, false)).flatten().filter(|it| it.assessment.gives_care())
    };
    let without_isolation = without(|kind| match kind {
        NeedKind::Bed { isolation, .. } => take(isolation),
        NeedKind::Slot { .. } => false,
    });
    let without_ventilator = without(|kind| match kind {
        NeedKind::Bed { ventilator, .. } => take(ventilator),
        NeedKind::Slot { .. } => false,
    });
    let neither = without_isolation.is_none() && without_ventilator.is_none();
    let without_both = neither.then(|| {
        without(|kind| match kind {
            NeedKind::Bed { isolation, ventilator, .. } => take(isolation) & take(ventilator),
            NeedKind::Slot { .. } => false,
        })
    });
    Alternatives {
        with_consent: denied.then(|| better(&best_only, true)).flatten(),
        farther: anywhere.and_then(|query| better(&query, false)),
        later: if best.is_none() { any_time.and_then(|query| better(&query, false)) } else { None },
        without_isolation,
        without_ventilator,
        without_both: without_both.flatten(),
        not_offered_anywhere: best.is_none() && !is_offered_anywhere(index, view, query),
        waiting_list: best
            .is_none()
            .then(|| waiting_list_service(index, view, query, now))
            .flatten(),
    }
}

/// Returns the nearest service that offers this kind of appointment, has a schedule, and that the
/// patient may use.
fn waiting_list_service(
    index: &ServiceIndex,
    view: &View,
    query: &Query,
    now: Moment,
) -> Option<ServiceId> {
    let NeedKind::Slot { .. } = query.need.kind else { return None };
    let is_eligible = |entry: &IndexedService| {
        (query.institutions.is_empty() || query.institutions.contains(&entry.institution))
            && view.availability(entry.service) != AvailabilitySummary::Unavailable
    };
    let all = index.nearest(query.need.kind.class(), query.need.near?, |entry, _| {
        is_eligible(entry).then_some(entry.service)
    });
    let mut near = all.take(EXCLUSION_SCAN_MAX).filter_map(|(_, service)| service);
    near.find(|id| {
        query.requester.person.is_none_or(|person| view.may_join_waiting_list(*id, person, now))
    })
}

/// Whether any open service could take the query's patient, regardless of availability.
fn is_offered_anywhere(index: &ServiceIndex, view: &View, query: &Query) -> bool {
    match query.patient(view) {
        Some(patient) => index.has_ward_for(&patient),
        None => index.open_service_count(query.need.kind.class()) > 0,
    }
}

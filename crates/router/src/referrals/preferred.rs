//! Plans an emergency referral to a ward that staff chose.

use crate::geo::service_index::ServiceIndex;
use crate::geo::travel_time::bed_reservation_seconds;
use crate::ranking::query::Query;
use crate::ranking::{is_suitable, rank, travel_seconds};
use crate::referrals::plan::plan_initial_offers;
use crate::referrals::search::{build_decision, current_query};
use ledger::View;
use ledger::limits::{DECISION_CANDIDATES_MAX, OFFER_CANDIDATES_MAX};
use ledger::model::{Author, Moment, Place, ServiceId};
use ledger::operations::{InitialOffering, OfferMode, Offering, RequestReferral};
use std::sync::Arc;

/// Plans a new emergency referral for which staff chose a `ward`. Returns an offering (a list of
/// candidate places) with that ward first, followed by the free beds from [`plan_initial_offers`]
/// as fallbacks. If `ward` is unsuitable, the offering has only those beds.
///
/// Like a direct booking, the chosen ward is booked ahead of any queued referrals. The recorded
/// decision still contains the normal ranking, so it shows any nearer ward that was not chosen.
#[must_use]
pub fn plan_preferred_ward(
    index: &ServiceIndex,
    view: &View,
    request: &RequestReferral,
    author: Author,
    ward: ServiceId,
    now: Moment,
) -> InitialOffering {
    let usual = plan_initial_offers(index, view, request, author, now);
    let query = current_query(view, &request.build_referral(author, now), now).map(|query| Query {
        priority: None,
        limit: DECISION_CANDIDATES_MAX,
        ..query
    });
    let Some(query) = query.filter(|query| is_suitable(index, view, query, ward, now)) else {
        return usual;
    };
    let travel = travel_seconds(index, view, &request.need, ward, now).unwrap_or_default();
    let others = usual.0.filter(|offering| offering.overcapacity.is_none());
    let others = others.into_iter().flat_map(|offering| offering.candidates);
    let others = others.filter(|place| *place != Place::Bed(ward));
    let decision = build_decision(view, &rank(index, view, &query, now), true, 0, now);
    InitialOffering(Some(Offering {
        mode: OfferMode::Notified,
        candidates: [Place::Bed(ward)]
            .into_iter()
            .chain(others)
            .take(OFFER_CANDIDATES_MAX)
            .collect(),
        seconds: 0,
        arrival_seconds: bed_reservation_seconds(travel),
        widened: false,
        overcapacity: None,
        decision: Arc::new(decision),
    }))
}

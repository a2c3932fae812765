//! Finds a nearer bed for a patient who has become an emergency and already has one.

use crate::geo::atlas::Atlas;
use crate::ranking::way_seconds;
use crate::referrals::rivals::is_waited_for;
use crate::referrals::search::{search, times};
use ledger::View;
use ledger::model::{
    Author, CommitmentId, Moment, NeedKind, OfferKind, Referral, ReferralId, Stage,
};
use ledger::operations::{Advice, Offering, TriageReferral};

/// Returns the bed to book immediately if the patient is now an emergency: one nearer than the bed
/// held for them. The advice is empty if there is no nearer bed, or if no bed is held, in which
/// case the normal search applies.
#[must_use]
pub fn nearer(
    atlas: &Atlas,
    view: &View,
    asked: &TriageReferral,
    author: Author,
    now: Moment,
) -> Advice {
    Advice(view.referral(asked.referral).and_then(|known| {
        kept(known)?;
        let changed = asked.upon(known, author, |triage| view.is_emergency(triage));
        changed.urgency().filter(|triage| view.is_emergency(*triage))?;
        let referral = Referral { stage: Stage::Searching, ..changed };
        let found = search(atlas, view, &referral, now)?;
        let found = only_nearer(atlas, view, asked.referral, &referral, found, now)?;
        let first = found.decision.rows.first().filter(|_| !found.candidates.is_empty())?;
        let theirs = !is_waited_for(atlas, view, &referral, first.service, now);
        theirs.then_some(found)
    }))
}

/// For an emergency that needs a bed, drops the candidates that are no nearer than a bed the
/// patient already has. Returns `None` if that drops all of them.
pub(crate) fn only_nearer(
    atlas: &Atlas,
    view: &View,
    id: ReferralId,
    referral: &Referral,
    mut found: Offering,
    now: Moment,
) -> Option<Offering> {
    let urgent = referral.urgency().is_some_and(|triage| view.is_emergency(triage));
    if !urgent || !matches!(referral.need.kind, NeedKind::Bed { .. }) {
        return Some(found);
    }
    let elsewhere = view.placed_elsewhere(id, referral);
    let theirs = elsewhere.filter_map(|(_, other)| other.commitment).chain(kept(referral));
    let way = |bed: CommitmentId| {
        let (service, _) = view.service_of(view.commitment(bed)?.place)?;
        way_seconds(atlas, view, &referral.need, service, now)
    };
    let Some(has) = theirs.filter_map(way).min().filter(|_| !found.candidates.is_empty()) else {
        return Some(found);
    };
    // A full ward must be nearer by the same margin that applies to any patient who could have a
    // free bed.
    let policy = times(view).and_then(|times| times.overcapacity.0.as_ref());
    let beyond = policy.filter(|_| found.overcapacity.is_some());
    let gained = beyond.map_or(0, |policy| policy.way_seconds);
    let rows = found.decision.rows.iter();
    let nearer = rows.take_while(|row| row.way_seconds.saturating_add(gained) < has).count();
    found.candidates.truncate(nearer);
    (nearer > 0).then_some(found)
}

/// Returns the hold that reserves a place for the referral while its offer is open.
fn kept(referral: &Referral) -> Option<CommitmentId> {
    referral.open_offers().find_map(|offer| match offer.kind {
        OfferKind::Held(hold) => Some(hold),
        OfferKind::Invited | OfferKind::Notified(_) => None,
    })
}

//! Fits an offer of slots to the patient's other visits, and to each facility's working days.
//!
//! The search has already ranked the facilities by their first free slot. That order stays, even
//! where the offer holds a later slot.

use crate::limits::ROUTINE_NOTICE_SECONDS;
use calendar::schedule::Calendar;
use ledger::View;
use ledger::model::{Acceptance, Moment, NeedKind, Place, Referral, Service, SlotId};
use ledger::operations::{AnswerDeadlines, Offering};
use std::sync::Arc;

/// Moves each candidate from a slot in which the patient already has a place to the service's next
/// free one. A slot for several patients is still free then, but the ledger would reject it.
pub fn skip_own_slots(view: &View, referral: &Referral, offering: &mut Offering, now: Moment) {
    let NeedKind::Slot { latest, .. } = referral.need.kind else { return };
    let own = own_places(view, referral);

    let next = |place: &Place| {
        let (_, service) = view.service_of(*place).filter(|_| own.contains(place))?;
        let later = free_slots(view, service, &own, view.slot_start_of(*place), latest, now);
        later.filter_map(|mut it| it.next()).min_by_key(|place| view.slot_start_of(*place))
    };
    offering.candidates = offering.candidates.iter().map(|it| next(it).unwrap_or(*it)).collect();
}

fn own_places(view: &View, referral: &Referral) -> Vec<Place> {
    let ids = referral.person.into_iter().flat_map(|id| view.live_commitments_of_person(id));
    ids.filter_map(|id| Some(view.commitment(id)?.place)).collect()
}

/// Sets the answer deadlines of a routine referral's candidates, and moves each to a slot after its
/// deadline. The offerings of other referrals stay as they are.
pub fn schedule_routine_offer(
    view: &View,
    referral: &Referral,
    offering: &mut Offering,
    now: Moment,
) {
    let Some(days) = view.answer_working_days(referral) else { return };
    let NeedKind::Slot { latest, .. } = referral.need.kind else { return };
    let own = own_places(view, referral);

    let schedule = |first: &Place| {
        let (_, service) = view.service_of(*first)?;
        let due = Calendar::of_facility(view, service.facility)?.end_of_working_days(now, days)?;
        let first_start = view.slot_start_of(*first);
        let wanted = due.plus_seconds(ROUTINE_NOTICE_SECONDS);
        if first_start >= wanted || service.intake.accepts == Acceptance::Automatic {
            return Some((*first, due));
        }

        let later =
            free_slots(view, service, &own, wanted, latest, now).filter_map(|mut it| it.next());
        if let Some(place) = later.min_by_key(|place| view.slot_start_of(*place)) {
            return Some((place, due));
        }

        // Every free slot is sooner, so the facility gets as long as the last one allows.
        let sooner =
            free_slots(view, service, &own, first_start, latest.min(wanted), now).flatten();
        let place = sooner.max_by_key(|place| view.slot_start_of(*place))?;
        let wait = view.slot_start_of(place).seconds_since(now);
        Some((place, now.plus_seconds(wait - ROUTINE_NOTICE_SECONDS.min(wait / 2))))
    };

    let scheduled =
        offering.candidates.iter().map(|it| schedule(it).unwrap_or((*it, Moment::ZERO)));
    let (candidates, by_candidate) = scheduled.unzip();
    offering.candidates = candidates;
    offering.deadlines = Some(Arc::new(AnswerDeadlines { by_candidate }));
}

/// For each of a service's agendas, returns the free slots that start in `from..until`, in order.
/// It leaves out the patient's `own`.
fn free_slots(
    view: &View,
    service: &Service,
    own: &[Place],
    from: Moment,
    until: Moment,
    now: Moment,
) -> impl Iterator<Item = impl Iterator<Item = Place>> {
    service.agendas.iter().filter_map(move |&agenda| {
        let indexes = view.agenda(agenda)?.slots_between(from, until);
        let places = indexes.map(move |index| Place::Slot(SlotId { agenda, index }));
        Some(places.filter(move |it| !own.contains(it) && view.check_capacity(*it, now).is_ok()))
    })
}

//! Fits a routine referral's offer to the working days of each candidate's facility.
//!
//! The search has already ranked the facilities by their first free slot. That order stays, even
//! where the offer holds a later slot.

use crate::limits::ROUTINE_NOTICE_SECONDS;
use calendar::schedule::Calendar;
use ledger::View;
use ledger::model::{Acceptance, Moment, NeedKind, Place, Referral, Service, SlotId};
use ledger::operations::{AnswerDeadlines, Offering};
use std::sync::Arc;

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
    let busy = router::other_visits(view, referral);

    let schedule = |first: &Place| {
        let (_, service) = view.service_of(*first)?;
        let due = Calendar::of_facility(view, service.facility)?.end_of_working_days(now, days)?;
        let first_start = view.slot_start_of(*first);
        let wanted = due.plus_seconds(ROUTINE_NOTICE_SECONDS);
        if first_start >= wanted || service.intake.accepts == Acceptance::Automatic {
            return Some((*first, due));
        }

        let later =
            free_slots(view, service, &busy, wanted, latest, now).filter_map(|mut it| it.next());
        if let Some(place) = later.min_by_key(|place| view.slot_start_of(*place)) {
            return Some((place, due));
        }

        // Every free slot is sooner, so the facility gets as long as the last one allows.
        let sooner =
            free_slots(view, service, &busy, first_start, latest.min(wanted), now).flatten();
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
/// It leaves out those that overlap any of `busy`.
fn free_slots(
    view: &View,
    service: &Service,
    busy: &[Place],
    from: Moment,
    until: Moment,
    now: Moment,
) -> impl Iterator<Item = impl Iterator<Item = Place>> {
    service.agendas.iter().filter_map(move |&agenda| {
        let indexes = view.agenda(agenda)?.slots_between(from, until);
        let places = indexes.map(move |index| Place::Slot(SlotId { agenda, index }));
        Some(places.filter(move |place| {
            view.check_capacity(*place, now).is_ok()
                && !busy.iter().any(|other| view.places_conflict(*other, *place))
        }))
    })
}

//! The worker for clinics, beside the leader: it opens the next day of their hours when that is
//! due, and offers free slots to those who wait.
//!
//! It remembers nothing but where to look next. The ledger refuses what is proposed twice, so a
//! crash or a new leader does no harm, and days that were missed are opened together.

use crate::edge::Edge;
use crate::limits::{
    CLINIC_ACTS_AT_ONCE, CLINIC_TRIALS_AT_ONCE, CLINICS_AT_ONCE, CLINICS_INTERVAL,
    PROPOSAL_TIMEOUT, WAITER_APART_SECONDS, WAITER_SLOTS_TRIED, WAKING_HOURS,
};
use crate::slots::zone_of;
use ledger::acts::{LeaveWaiting, OfferPlace, RollSchedule};
use ledger::words::{Ending, Moment, Place, Service, ServiceId, SlotId, Status, Waiter};
use ledger::{Act, Command, Outcome, View};
use replica::Role;
use std::sync::Arc;
use std::time::Duration;

/// Sees to clinics until the node stops.
pub(crate) async fn run(edge: Arc<Edge>) {
    let mut closing = edge.closing.clone();
    let (mut next, mut pause) = (ServiceId(0), CLINICS_INTERVAL);
    loop {
        tokio::select! {
            () = tokio::time::sleep(pause) => {}
            _ = closing.wait_for(|closing| *closing) => return,
        }
        pause = CLINICS_INTERVAL;
        if edge.replica.status().role != Role::Leader {
            continue;
        }
        let view = edge.replica.view();
        let now = edge.now(&view);
        let looked = tokio::task::spawn_blocking(move || look(&view, next, now));
        let Ok((found, after)) = looked.await else { continue };
        next = after;
        if found.is_empty() {
            continue;
        }
        let until = tokio::time::Instant::now() + PROPOSAL_TIMEOUT;
        match edge.replica.propose(found.into_iter().map(Command::natural).collect(), until).await {
            Ok(all) if all.iter().any(|one| matches!(one.outcome, Outcome::Done(_))) => {
                pause = Duration::ZERO;
            }
            Ok(_) => {}
            Err(error) => tracing::debug!(%error, "clinics wait for the next round"),
        }
    }
}

/// What is due at the next services, and where to go on. What would be refused is not proposed: it
/// would fill the log round after round.
fn look(view: &View, from: ServiceId, now: Moment) -> (Vec<Act>, ServiceId) {
    let (mut found, mut tried) = (Vec::new(), 0);
    for (looked_at, (id, service)) in view.services_from(from).enumerate() {
        if looked_at == CLINICS_AT_ONCE
            || found.len() == CLINIC_ACTS_AT_ONCE
            || tried >= CLINIC_TRIALS_AT_ONCE
        {
            return (found, id);
        }
        let due = roll(view, id, service, now).into_iter().chain(waiting(view, id, service, now));
        found.extend(due.inspect(|_| tried += 1).find(|act| view.after(act.clone(), now).is_ok()));
    }
    (found, ServiceId(0))
}

fn roll(view: &View, id: ServiceId, service: &Service, now: Moment) -> Option<Act> {
    let known = service.timetable.0.as_ref().filter(|known| known.horizon.next <= now)?;
    let zone = zone_of(view, service).ok()?;
    let (horizon, shapes) =
        calendar::schedule::roll(&known.schedule, zone, now, &known.horizon).ok()?;
    Some(Act::RollSchedule(RollSchedule { service: id, version: known.version, horizon, shapes }))
}

/// What may be done for those who wait for a service, in their order.
fn waiting(view: &View, id: ServiceId, service: &Service, now: Moment) -> Vec<Act> {
    let (mut acts, free) = (Vec::new(), std::cell::LazyCell::new(|| free(view, service, now)));
    for waiter in service.waiters() {
        let person = waiter.person;
        if view.waits_in_vain(service, waiter, now) {
            acts.push(Act::LeaveWaiting(LeaveWaiting { service: id, person }));
        } else if view.opens(id) < waiter.latest && view.held_for(waiter, now).is_none() {
            let last = waiter.hold.map(|hold| view.commitment(hold).map(|known| known.status));
            // One night would use up all offers of somebody who sleeps.
            let was_silent = last.is_some_and(|last| last != Some(Status::Ended(Ending::Released)));
            if !(was_silent && is_night(view, service, now)) {
                let places = suiting(view, waiter, &free, now).into_iter();
                acts.extend(places.map(|place| Act::OfferPlace(OfferPlace { place, person })));
            }
        }
    }
    acts
}

fn is_night(view: &View, service: &Service, now: Moment) -> bool {
    let hour = zone_of(view, service).map(|zone| zone.local(now).time.second_of_day() / 3_600);
    hour.is_ok_and(|hour| !WAKING_HOURS.contains(&hour))
}

/// The free slots to try for somebody. First come those that are not close to one that they let
/// pass, or to another visit of theirs: the same thing would be against them.
fn suiting(view: &View, waiter: &Waiter, free: &[(Moment, Place)], now: Moment) -> Vec<Place> {
    let own = view.owned_by(waiter.person).filter_map(|id| Some(view.commitment(id)?.place));
    let taken: Vec<Moment> =
        own.chain(waiter.offered.iter().copied()).map(|place| view.start_of(place)).collect();
    let is_apart = |start: &Moment| {
        taken.iter().all(|other| start.seconds().abs_diff(other.seconds()) >= WAITER_APART_SECONDS)
    };
    let first = free.partition_point(|(start, _)| *start < waiter.wants_from(now));
    let suit = free[first..].iter().take_while(|(start, _)| *start < waiter.latest);
    let new = suit.filter(|(_, place)| !waiter.offered.contains(place));
    let [apart, close] =
        [true, false].map(|apart| new.clone().filter(move |(start, _)| is_apart(start) == apart));
    apart.chain(close).take(WAITER_SLOTS_TRIED).map(|(_, place)| *place).collect()
}

/// The slots of a service that have room, by time.
fn free(view: &View, service: &Service, now: Moment) -> Vec<(Moment, Place)> {
    let mut free = Vec::new();
    for &agenda in service.agendas.iter() {
        let open = view.agenda(agenda).into_iter().flat_map(|known| known.open(now, Moment::MAX));
        free.extend(open.map(|(index, start, _)| (start, Place::Slot(SlotId { agenda, index }))));
    }
    free.sort_unstable();
    free
}

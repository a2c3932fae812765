//! The worker for clinics, beside the leader: it opens the next day of their hours when that is
//! due, and offers free slots to those who wait.
//!
//! It remembers nothing but where to look next. The ledger refuses what is proposed twice, so a
//! crash or a new leader does no harm, and days that were missed are opened together.

use crate::edge::Edge;
use crate::limits::{
    CLINIC_ACTS_AT_ONCE, CLINIC_TRIALS_AT_ONCE, CLINICS_AT_ONCE, CLINICS_INTERVAL,
    PROPOSAL_TIMEOUT, WAITER_SLOTS_TRIED,
};
use crate::slots::zone_of;
use ledger::acts::{LeaveWaiting, OfferPlace, RollSchedule};
use ledger::words::{Moment, Place, Service, ServiceId, SlotId};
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
            let first = free.partition_point(|(start, _)| *start < waiter.wants_from(now));
            let suit = free[first..].iter().take_while(|(start, _)| *start < waiter.latest);
            let new = suit.map(|(_, place)| *place).filter(|place| !waiter.offered.contains(place));
            acts.extend(
                new.take(WAITER_SLOTS_TRIED)
                    .map(|place| Act::OfferPlace(OfferPlace { place, person })),
            );
        }
    }
    acts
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

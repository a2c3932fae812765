//! The clinic worker, which runs on the leader. It opens the next days of each schedule when due,
//! and offers free slots to waiting patients.
//!
//! Its only state is a scan position. The ledger rejects duplicate proposals, so a crash or leader
//! change is harmless, and missed days are opened together.

use crate::limits::{
    CLINIC_ACTS_AT_ONCE, CLINIC_TRIALS_AT_ONCE, CLINICS_AT_ONCE, CLINICS_INTERVAL,
    WAITER_APART_SECONDS, WAITER_SLOTS_TRIED, WAKING_HOURS,
};
use crate::quarantine::Quarantine;
use crate::scanner::Rounds;
use calendar::Zone;
use calendar::schedule::{Calendar, Layout};
use ledger::model::{Added, Booker, Feature, Moment, Place, Service, ServiceId, SlotId, Waiter};
use ledger::operations::{LeaveWaiting, OfferPlace, RollSchedule};
use ledger::{Act, View};
use std::error::Error;
use std::time::Duration;
use wire::names;

/// The clinic worker's definition.
pub(crate) const CLINICS: Rounds<ServiceId> =
    Rounds { first: ServiceId(0), look, idle: CLINICS_INTERVAL, busy: Duration::ZERO };

/// Returns the operations due at the next services, and the position to resume from. Operations
/// that would be rejected are omitted, because they would fill the log on every round.
fn look(
    view: &View,
    from: ServiceId,
    now: Moment,
    quarantine: &mut Quarantine,
) -> (Vec<Act>, ServiceId) {
    let (mut found, mut tried) = (Vec::new(), 0);
    for (looked_at, (id, service)) in view.services_from(from).enumerate() {
        if looked_at == CLINICS_AT_ONCE
            || found.len() == CLINIC_ACTS_AT_ONCE
            || tried >= CLINIC_TRIALS_AT_ONCE
        {
            return (found, id);
        }
        let mut failure = None;
        let next = || {
            let rolled = roll(view, id, service, now).map_err(|error| failure = Some(error));
            let rolled = rolled.ok().flatten();
            let due = rolled.into_iter().chain(waiting(view, id, service, now));
            due.inspect(|_| tried += 1).find(|act| view.after(act.clone(), now).is_ok())
        };
        found.extend(quarantine.run(id.0.into(), || names::service_name(view, id), next));
        if let Some(error) = failure {
            quarantine.report(id.0.into(), &names::service_name(view, id), &error);
        }
    }
    (found, ServiceId(0))
}

/// The command that opens the next days of a service's schedule, if that is due.
fn roll(
    view: &View,
    id: ServiceId,
    service: &Service,
    now: Moment,
) -> Result<Option<Act>, Box<dyn Error>> {
    let due = service.timetable.0.as_ref().filter(|known| known.horizon.next <= now);
    let Some(known) = due else { return Ok(None) };
    let zone = zone_of(view, service).ok_or("the facility's time zone is unknown")?;
    let there = Calendar { zone, holidays: view.holidays_at(service.facility) };
    let is_staffed = view.level().supports(Feature::PractitionerResources);
    let layout = Layout::after(&known.schedule, there, now, &known.horizon, is_staffed)?;
    let sessions = layout.sessions(&known.schedule, there, known.horizon.until.max(now))?;
    Ok(Some(Act::RollSchedule(RollSchedule {
        service: id,
        version: known.version,
        horizon: layout.horizon,
        shapes: layout.shapes,
        sessions: Added(sessions),
        practitioners: Added(layout.practitioners),
    })))
}

/// Returns the candidate operations for a service's waiting list, in list order.
fn waiting(view: &View, id: ServiceId, service: &Service, now: Moment) -> Vec<Act> {
    // Cached free slots, for staff and for the public.
    let (mut acts, mut known) = (Vec::new(), [None, None]);
    for waiter in service.waiters() {
        let (person, until) = (waiter.person, view.wanted_until(id, waiter));
        if view.waits_in_vain(id, waiter, now) {
            acts.push(Act::LeaveWaiting(LeaveWaiting { service: id, person }));
        } else if view.opens(id) < until && view.held_for(waiter, now).is_none() {
            // Otherwise one night would use up all the offers of a sleeping patient.
            if !(view.was_silent(waiter) && is_night(view, service, now)) {
                let booker = view.booker(Some(waiter.author), None);
                let free = known[usize::from(booker.is_public)]
                    .get_or_insert_with(|| free(view, service, booker, now));
                let sooner = &free[..free.partition_point(|(start, _)| *start < until)];
                let places = suiting(view, waiter, sooner, now).into_iter();
                acts.extend(places.map(|place| Act::OfferPlace(OfferPlace { place, person })));
            }
        }
    }
    acts
}

fn zone_of(view: &View, service: &Service) -> Option<Zone> {
    Zone::parse(&view.facility(service.facility)?.profile.zone).ok()
}

fn is_night(view: &View, service: &Service, now: Moment) -> bool {
    let hour = zone_of(view, service).map(|zone| zone.local(now).time.second_of_day() / 3_600);
    hour.is_some_and(|hour| !WAKING_HOURS.contains(&hour))
}

/// Returns the free slots to try for a waiting patient. Slots far from any that they passed up and
/// from their other appointments come first, because nearby ones would probably not suit either.
fn suiting(view: &View, waiter: &Waiter, free: &[(Moment, Place)], now: Moment) -> Vec<Place> {
    let own = view.owned_by(waiter.person).filter_map(|id| Some(view.commitment(id)?.place));
    let taken: Vec<Moment> =
        own.chain(waiter.offered.iter().copied()).map(|place| view.start_of(place)).collect();
    let is_apart = |start: &Moment| {
        taken.iter().all(|other| start.seconds().abs_diff(other.seconds()) >= WAITER_APART_SECONDS)
    };
    let first = free.partition_point(|(start, _)| *start < waiter.wants_from(now));
    let new = free[first..].iter().filter(|(_, place)| !waiter.offered.contains(place));
    let [apart, close] =
        [true, false].map(|apart| new.clone().filter(move |(start, _)| is_apart(start) == apart));
    apart.chain(close).take(WAITER_SLOTS_TRIED).map(|(_, place)| *place).collect()
}

/// Returns a service's slots with capacity for `booker`, sorted by time.
fn free(view: &View, service: &Service, booker: Booker, now: Moment) -> Vec<(Moment, Place)> {
    let mut free = Vec::new();
    for &agenda in service.agendas.iter() {
        let Some(known) = view.agenda(agenda) else { continue };
        let open = known.open(now, Moment::MAX).filter(|slot| known.is_for(slot.0, booker, now));
        free.extend(open.map(|(index, start, _)| (start, Place::Slot(SlotId { agenda, index }))));
    }
    free.sort_unstable();
    free
}

#[cfg(test)]
mod tests {
    use super::*;
    use ledger::model::{
        AgendaShape, Author, CommitmentId, FeatureLevel, Institution, Opening, PersonId, Role,
        ServiceKind, Specialty, Text,
    };
    use ledger::operations::{
        JoinWaiting, PublishAgenda, PutFacility, PutInstitution, PutService, RaiseLevel, Release,
    };
    use ledger::{Command, Outcome};

    /// Returns the time `hour` hours after a midnight in Mexico City.
    fn at(hour: u64) -> Moment {
        Moment::from_seconds(20_850 * 86_400 + (6 + hour) * 3_600)
    }

    fn apply(view: &mut View, hour: u64, acts: Vec<Act>) {
        let author = Some(Author { principal: 1, role: Role::Operator });
        for act in acts {
            let command = Command { author, ..Command::natural(act) };
            let done = view.apply(at(hour), &[command], &mut Vec::new());
            assert!(matches!(done[0].outcome, Outcome::Done(_)), "{done:?}");
        }
    }

    #[test]
    fn no_night_offer_follows_an_unanswered_one() {
        let room = PutService::new("room", ServiceKind::Outpatient(Specialty(1)));
        let clinic = PutFacility::example("OCIMB000011", vec![room]);
        let (code, name) =
            (clinic.profile.institution, Text::new("IMB").expect("the text fits the limit"));
        let (service, person) = (ServiceId(0), PersonId(std::num::NonZeroU128::MIN));
        let slots =
            [80, 81].map(|hour| Opening { start: at(hour), end: at(hour + 1), capacity: 1 });
        let founding = vec![
            Act::RaiseLevel(RaiseLevel { to: FeatureLevel::NEWEST }),
            Act::PutInstitution(PutInstitution { code, institution: Institution::named(name) }),
            Act::PutFacility(clinic),
            Act::PublishAgenda(PublishAgenda { service, shape: AgendaShape::of(slots)[0] }),
            Act::JoinWaiting(JoinWaiting { service, person, earliest: at(0), latest: at(99) }),
        ];
        let mut view = View::new(1);
        apply(&mut view, 18, founding);
        let offers = |view: &View, hour| look(view, service, at(hour), &mut Quarantine::fake()).0;
        let first = offers(&view, 18);
        apply(&mut view, 18, first);
        assert_eq!([20, 21, 24 + 7, 24 + 8].map(|hour| offers(&view, hour).len()), [1, 0, 0, 1]);

        let release = Release { commitment: CommitmentId(0), fencing: view.revision() };
        apply(&mut view, 18, vec![Act::Release(release)]);
        assert_eq!(offers(&view, 21).len(), 1, "the patient answered the offer");
    }
}

//! The clinic worker, which runs on the leader. It opens the next days of each schedule when due,
//! and offers free slots to waiting patients.
//!
//! Its only state is a scan position. The ledger rejects duplicate proposals, so a crash or leader
//! change is harmless, and missed days are opened together.

use crate::limits::{
    CLINIC_ATTEMPTS_PER_STEP, CLINIC_IDLE_INTERVAL, CLINIC_PROPOSALS_MAX, CLINICS_PER_STEP,
    OFFER_SPACING_SECONDS, SLOTS_PER_WAITER_MAX, WAKING_HOURS,
};
use crate::quarantine::Quarantine;
use crate::scanner::ScanWorker;
use api::names;
use calendar::Zone;
use calendar::schedule::{Calendar, SlotLayout};
use ledger::model::{Booker, Moment, Place, Service, ServiceId, SlotId, WaitingEntry};
use ledger::operations::{LeaveWaiting, OfferPlace, RollSchedule};
use ledger::{Operation, View};
use std::error::Error;
use std::time::Duration;

/// The worker that extends schedules and offers free slots to waiting patients.
pub(crate) const SCHEDULE_WORKER: ScanWorker<ServiceId> = ScanWorker {
    initial_cursor: ServiceId(0),
    scan_fn: scan,
    idle_delay: CLINIC_IDLE_INTERVAL,
    busy_delay: Duration::ZERO,
};

/// Scans a batch of services starting at `from`. Returns the operations that are due, and the
/// position to resume from. Operations that would be rejected are omitted, because they would be
/// added to the log again on every scan.
fn scan(
    view: &View,
    from: ServiceId,
    now: Moment,
    quarantine: &mut Quarantine,
) -> (Vec<Operation>, ServiceId) {
    let mut operations = Vec::new();
    let mut tried = 0;
    for (scanned, (id, due)) in view.clinic_work_from(from).enumerate() {
        if scanned == CLINICS_PER_STEP
            || operations.len() == CLINIC_PROPOSALS_MAX
            || tried >= CLINIC_ATTEMPTS_PER_STEP
        {
            return (operations, id);
        }
        let Some(service) = (due <= now).then(|| view.service(id)).flatten() else { continue };
        let mut failure = None;
        let next = || {
            let rolled = extend_schedule(view, id, service, now)
                .map_err(|error| failure = Some(error))
                .ok()
                .flatten();
            let due = rolled.into_iter().chain(waiting_list_operations(view, id, service, now));
            due.inspect(|_| tried += 1)
                .find(|operation| view.dry_run(operation.clone(), now).is_ok())
        };
        operations.extend(quarantine.run(id.0.into(), || names::service_name(view, id), next));
        if let Some(error) = failure {
            quarantine.report(id.0.into(), &names::service_name(view, id), &error);
        }
    }
    (operations, ServiceId(0))
}

/// Returns the operation that opens a service's next days for booking, if its schedule is due to be
/// extended.
fn extend_schedule(
    view: &View,
    id: ServiceId,
    service: &Service,
    now: Moment,
) -> Result<Option<Operation>, Box<dyn Error>> {
    let due = service.timetable.as_ref().filter(|timetable| timetable.horizon.next <= now);
    let Some(timetable) = due else { return Ok(None) };
    let zone = zone_of(view, service).ok_or("the facility's time zone is unknown")?;
    let calendar = Calendar { zone, holidays: view.holidays_at(service.facility) };
    let layout =
        SlotLayout::beyond_horizon(&timetable.schedule, calendar, now, &timetable.horizon)?;
    let sessions =
        layout.sessions(&timetable.schedule, calendar, timetable.horizon.until.max(now))?;
    Ok(Some(Operation::RollSchedule(RollSchedule {
        service: id,
        version: timetable.version,
        horizon: layout.horizon,
        shapes: layout.shapes,
        sessions,
        practitioners: layout.practitioners,
    })))
}

/// Returns the candidate operations for a service's waiting list, in list order.
fn waiting_list_operations(
    view: &View,
    id: ServiceId,
    service: &Service,
    now: Moment,
) -> Vec<Operation> {
    // `free_by_booker` caches the service's free slots, once for staff and once for the public,
    // because quotas may make different slots available to each.
    let mut operations = Vec::new();
    let mut free_by_booker = [None, None];
    for entry in service.waiting_entries() {
        let person = entry.person;
        let until = view.latest_offer_start(id, entry);
        if view.is_waiting_entry_exhausted(id, entry, now) {
            operations.push(Operation::LeaveWaiting(LeaveWaiting { service: id, person }));
        } else if view.earliest_opening(id) < until && view.offered_hold(entry, now).is_none() {
            // Make no offer at night to a patient who left the last one unanswered. Otherwise all
            // of their offers would expire while they sleep.
            if !(view.ignored_last_offer(entry) && is_night(view, service, now)) {
                let booker = view.booker(Some(entry.author), None);
                let free_slots = free_by_booker[usize::from(booker.is_public)]
                    .get_or_insert_with(|| free_slots(view, service, booker, now));
                let sooner = &free_slots[..free_slots.partition_point(|(start, _)| *start < until)];
                let places = candidate_slots(view, id, entry, sooner, now).into_iter();
                operations.extend(
                    places.map(|place| Operation::OfferPlace(OfferPlace { place, person })),
                );
            }
        }
    }
    operations
}

fn zone_of(view: &View, service: &Service) -> Option<Zone> {
    Zone::parse(&view.facility(service.facility)?.profile.zone).ok()
}

fn is_night(view: &View, service: &Service, now: Moment) -> bool {
    let hour = zone_of(view, service).map(|zone| zone.to_local(now).time.second_of_day() / 3_600);
    hour.is_some_and(|hour| !WAKING_HOURS.contains(&hour))
}

/// Returns the free slots to try for a waiting patient. It prefers slots that are far in time from
/// the patient's other appointments and from the slots already offered, because a slot close to
/// those would probably not suit the patient.
fn candidate_slots(
    view: &View,
    service: ServiceId,
    entry: &WaitingEntry,
    free_slots: &[(Moment, Place)],
    now: Moment,
) -> Vec<Place> {
    let own = view
        .live_commitments_of_person(entry.person)
        .filter_map(|id| Some(view.commitment(id)?.place));
    let taken: Vec<Moment> =
        own.chain(entry.offered.iter().copied()).map(|place| view.slot_start_of(place)).collect();
    let is_apart = |start: &Moment| {
        taken.iter().all(|other| start.seconds().abs_diff(other.seconds()) >= OFFER_SPACING_SECONDS)
    };
    let first = free_slots.partition_point(|(start, _)| *start < entry.earliest_offer_start(now));
    let new = free_slots[first..]
        .iter()
        .filter(|(_, place)| !entry.offered.contains(place))
        .filter(|(start, _)| entry.suits(*start))
        .filter(|(start, _)| !view.offer_precedes_result(service, entry, *start));
    let [apart, close] =
        [true, false].map(|apart| new.clone().filter(move |(start, _)| is_apart(start) == apart));
    apart.chain(close).take(SLOTS_PER_WAITER_MAX).map(|(_, place)| *place).collect()
}

/// Returns a service's slots with capacity for `booker`, sorted by time.
fn free_slots(view: &View, service: &Service, booker: Booker, now: Moment) -> Vec<(Moment, Place)> {
    let mut free_slots = Vec::new();
    for &agenda in service.agendas.iter() {
        let Some(record) = view.agenda(agenda) else { continue };
        let open = record
            .available_slots(now, Moment::MAX)
            .filter(|slot| record.quota_admits(slot.0, booker, now));
        free_slots
            .extend(open.map(|(index, start, _)| (start, Place::Slot(SlotId { agenda, index }))));
    }
    free_slots.sort_unstable();
    free_slots
}

#[cfg(test)]
mod tests {
    use super::*;
    use ledger::model::{
        AgendaShape, Author, CommitmentId, FeatureLevel, Institution, PersonId, PlannedSlot, Role,
        ServiceKind, Specialty, Text,
    };
    use ledger::operations::{
        JoinWaiting, PublishAgenda, PutFacility, PutInstitution, PutService, RaiseLevel, Release,
    };
    use ledger::{Command, Outcome};

    /// Returns the moment that is `hour` hours after a fixed midnight in Mexico City.
    fn time_at_hour(hour: u64) -> Moment {
        Moment::from_seconds(20_850 * 86_400 + (6 + hour) * 3_600)
    }

    fn apply(view: &mut View, hour: u64, operations: Vec<Operation>) {
        let author = Some(Author { principal: 1, role: Role::Operator });
        for operation in operations {
            let command = Command { author, ..Command::without_request_id(operation) };
            let applied = view.apply(time_at_hour(hour), &[command], &mut Vec::new());
            assert!(matches!(applied[0].outcome, Outcome::Done(_)), "{applied:?}");
        }
    }

    #[test]
    fn patient_who_ignored_an_offer_gets_none_at_night() {
        let room = PutService::new("room", ServiceKind::Outpatient(Specialty(1)));
        let clinic = PutFacility::example("OCIMB000011", vec![room]);
        let code = clinic.profile.institution;
        let name = Text::new("IMB").expect("the text fits the limit");
        let service = ServiceId(0);
        let person = PersonId(std::num::NonZeroU128::MIN);
        let slots = [80, 81].map(|hour| PlannedSlot {
            start: time_at_hour(hour),
            end: time_at_hour(hour + 1),
            capacity: 1,
        });
        let bootstrap = vec![
            Operation::RaiseLevel(RaiseLevel { to: FeatureLevel::NEWEST }),
            Operation::PutInstitution(PutInstitution {
                code,
                institution: Institution::with_name(name),
                expected: None,
            }),
            Operation::PutFacility(clinic),
            Operation::PublishAgenda(PublishAgenda {
                service,
                shape: AgendaShape::from_planned_slots(slots)[0],
            }),
            Operation::JoinWaiting(JoinWaiting {
                service,
                person,
                earliest: time_at_hour(0),
                latest: time_at_hour(99),
                hours: Default::default(),
            }),
        ];
        let mut view = View::new(1);
        apply(&mut view, 18, bootstrap);
        let offers =
            |view: &View, hour| scan(view, service, time_at_hour(hour), &mut Quarantine::fake()).0;
        let first = offers(&view, 18);
        apply(&mut view, 18, first);
        assert_eq!([20, 21, 24 + 7, 24 + 8].map(|hour| offers(&view, hour).len()), [1, 0, 0, 1]);

        let release = Release { commitment: CommitmentId(0), fencing: view.revision() };
        apply(&mut view, 18, vec![Operation::Release(release)]);
        assert_eq!(offers(&view, 21).len(), 1, "the patient answered the offer");
    }
}

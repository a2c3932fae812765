//! Compares the directors' figures with an independent recount of random journals. The recount
//! lists every case from the whole journal, and sorts where the product uses histograms.

mod support;

use figures::{Recorder, Scope, Share, Totals, Wait, WaitSummary};
use ledger::model::*;
use ledger::{Event, EventKind, Ledger, ReferralEvent, ScheduleEvent};
use simulations::generate::{Generator, INCARNATION};
use simulations::model_test::ModelChecker;
use std::collections::{BTreeMap, BTreeSet};

const SEEDS: u64 = 32;
const ENTRIES: usize = 1_500;

#[derive(Clone, Copy, Debug, PartialEq)]
enum Fact {
    Served(Wait, u64),
    Waiting(Wait, u64),
    Unserved(Wait),
    Visit(Ending),
    Answer(OfferAnswer),
    Diverted(u64),
    Booked(Specialty),
    PathwayInTime(bool),
}

type Facts = Vec<(Option<FacilityId>, Fact)>;

fn length(wait: Wait, from: Moment, to: Moment) -> u64 {
    match wait {
        Wait::Appointment => Day::from_moment(to).0.saturating_sub(Day::from_moment(from).0).into(),
        _ => to.seconds().saturating_sub(from.seconds()) / 60,
    }
}

/// Returns the time of an event, or the one that its command states for an arrival.
fn time_of(journal: &[Event], event: &Event) -> Moment {
    let stated = command_of(journal, event).find_map(|kind| match kind {
        EventKind::Arrived { time, .. } => *time,
        _ => None,
    });
    stated.unwrap_or(event.moment)
}

fn command_of<'a>(journal: &'a [Event], event: &Event) -> impl Iterator<Item = &'a EventKind> {
    journal.iter().filter(|it| it.revision == event.revision).map(|it| &it.kind)
}

/// Returns, for each booking of a slot, the booking that stands for its visit and its facility.
fn list_visits(ledger: &Ledger, journal: &[Event]) -> BTreeMap<u64, (u64, Option<FacilityId>)> {
    let mut groups = BTreeMap::<u64, Vec<_>>::new();
    for event in journal {
        if let EventKind::Granted {
            commitment,
            place: Place::Slot(_),
            service,
            start,
            group,
            length_seconds,
            ..
        } = event.kind
        {
            let kind = ledger.service(service).expect("services are never removed").profile.kind;
            let is_local = matches!(kind, ServiceKind::Outpatient(_));
            let length = u64::from(length_seconds.unwrap_or(3_600));
            let slot = (is_local, start.seconds(), commitment.0, service, event.facility, length);
            groups.entry(commitment.0 - u64::from(group.index)).or_default().push(slot);
        }
    }

    let mut visits = BTreeMap::new();
    for mut slots in groups.into_values() {
        slots.sort_unstable();
        while let Some(&(_, _, first, _, facility, _)) = slots.first() {
            let mut reached = vec![slots.remove(0)];
            while let Some((_, start, id, service, _, length)) = reached.pop() {
                visits.insert(id, (first, facility));
                reached.extend(slots.extract_if(.., |other| {
                    let earlier_length = if start < other.1 { length } else { other.5 };
                    let apart = start.abs_diff(other.1);
                    apart < earlier_length || other.3 == service && apart < 2 * earlier_length
                }));
            }
        }
    }
    visits
}

/// Whether a referral has a pathway, and is not a minor casualty with the trauma pathway.
fn follows_pathway(ledger: &Ledger, need: &Need, history: &[(&Event, &ReferralEvent)]) -> bool {
    let mut has_origin = false;
    let mut is_in_incident = false;
    let mut is_emergency = false;
    for (_, change) in history {
        match change {
            ReferralEvent::Requested { origin, .. } => has_origin |= origin.is_some(),
            ReferralEvent::JoinedIncident { .. } => is_in_incident = true,
            ReferralEvent::Triaged { triage, suggested } => {
                let levels = [*triage, suggested.map(|it| it.triage)];
                is_emergency = levels.into_iter().flatten().any(|it| ledger.is_emergency(it));
            }
            _ => {}
        }
    }

    let is_minor = is_in_incident && !has_origin && !is_emergency;
    need.pathway.is_some_and(|pathway| pathway != Pathway::Trauma || !is_minor)
}

/// Returns when each booking that first answered a referral was requested.
fn recount_referrals(
    ledger: &Ledger,
    journal: &[Event],
    now: Moment,
    facts: &mut Facts,
) -> BTreeMap<CommitmentId, Moment> {
    let mut histories = BTreeMap::<ReferralId, Vec<(&Event, &ReferralEvent)>>::new();
    for event in journal {
        if let EventKind::Referral { referral, event: change, .. } = &event.kind {
            histories.entry(*referral).or_default().push((event, change));
        }
    }
    let mut requests = BTreeMap::new();
    for history in histories.values() {
        let (request, ReferralEvent::Requested { origin, need }) = history[0] else {
            panic!("a referral starts with its request")
        };
        let mut accepted = None;
        let mut arrived: Option<(&Event, CommitmentId)> = None;
        let mut closed = None;
        let mut limit = None;
        let mut treatment: Option<Treatment> = None;
        let mut needs = Vec::new();
        for &(event, change) in history {
            let mut answer = |answer| facts.push((event.facility, Fact::Answer(answer)));
            match *change {
                ReferralEvent::Refused { reason, .. } => answer(OfferAnswer::Refused(reason)),
                ReferralEvent::OfferEnded { answer: OfferAnswer::Unanswered, .. } => {
                    answer(OfferAnswer::Unanswered);
                }
                ReferralEvent::Accepted { commitment, .. } => {
                    answer(OfferAnswer::Accepted);
                    if accepted.is_none() {
                        accepted = Some(event);
                        requests.insert(commitment, request.moment);
                    }
                }
                ReferralEvent::Advanced { stage, commitment, .. } => {
                    closed = None;
                    arrived = match arrived {
                        None if stage >= Stage::Arrived => Some((event, commitment)),
                        Some((_, bed)) if bed == commitment && stage < Stage::Arrived => None,
                        unchanged => unchanged,
                    };
                }
                ReferralEvent::Requested { need, .. } => {
                    let current = ledger.pathway_rule(&need).map(|it| it.limit_seconds);
                    limit = need.onset.and(current).or(limit).or(current);
                    needs.push(need);
                }
                ReferralEvent::Decided { ref decision, .. } if arrived.is_none() => {
                    treatment = decision.treatment.or(treatment);
                    limit = decision.treatment.map(|it| it.limit_seconds).or(limit);
                }
                ReferralEvent::Closed { .. } => closed = Some(event.moment),
                _ => {}
            }
        }
        let mut waits = vec![(Wait::Acceptance, accepted)];
        if matches!(need.kind, NeedKind::Bed { .. }) {
            waits.push((Wait::Bed, arrived.map(|(event, _)| event)));
        } else if accepted.is_none() {
            waits.push((Wait::Appointment, None));
        }
        let origin = origin.or(request.caller_facility);
        let since = request.moment;
        if needs.last().is_some_and(|need| follows_pathway(ledger, need, history)) {
            let start = needs.last().and_then(|need| need.onset).unwrap_or(since);
            let end = arrived.map(|(event, _)| time_of(journal, event)).or(closed).unwrap_or(now);
            let is_late = limit.is_some_and(|it| end.seconds() > start.seconds() + u64::from(it));
            let is_primary = treatment.is_some_and(|it| it.tier == TreatmentTier::Primary);
            if let Some((event, _)) = arrived {
                let could_treat = !command_of(journal, event).any(|kind| {
                    matches!(kind, EventKind::Arrived { lacks_capability: Some(_), .. })
                });
                facts.push((
                    event.facility,
                    Fact::PathwayInTime(is_primary && could_treat && !is_late),
                ));
            } else if is_late {
                facts.push((origin, Fact::PathwayInTime(false)));
            }
        }
        facts.extend(waits.into_iter().map(|(wait, end)| match end {
            Some(end) => {
                (end.facility, Fact::Served(wait, length(wait, since, time_of(journal, end))))
            }
            None if closed.is_some() => (origin, Fact::Unserved(wait)),
            None => (origin, Fact::Waiting(wait, length(wait, since, now))),
        }));
    }
    requests
}

fn recount_appointments(ledger: &Ledger, journal: &[Event], now: Moment, facts: &mut Facts) {
    let wait = Wait::Appointment;
    let referred = recount_referrals(ledger, journal, now, facts);
    let mut slots = BTreeMap::new();
    let mut listed = BTreeMap::<(ServiceId, PersonId), (Option<FacilityId>, Moment)>::new();
    let mut served = BTreeMap::<u64, (ServiceId, Moment, Moment)>::new();
    for event in journal {
        let mut booking = None;
        let mut is_imported = false;
        match &event.kind {
            EventKind::Granted {
                commitment,
                place: Place::Slot(_),
                service,
                start,
                person,
                booked,
                transferred_from: None,
                visit,
                ..
            } => {
                slots.insert(*commitment, (*service, *start, *person));
                booking = booked.then_some(*commitment);
                is_imported = visit.as_ref().is_some_and(|flags| flags.import.is_some());
            }
            EventKind::Booked { commitment, .. } => booking = Some(*commitment),
            EventKind::Schedule(ScheduleEvent::SeriesBooked { first, count, .. }) => {
                served.retain(|id, _| !(first.0 + 1..first.0 + u64::from(*count)).contains(id));
            }
            EventKind::Schedule(
                ScheduleEvent::Replaced { successor: later, .. }
                | ScheduleEvent::SeriesContinued { commitment: later, .. },
            ) => {
                served.remove(&later.0);
            }
            EventKind::Schedule(ScheduleEvent::Waiting { service, entry, has_visit }) => {
                match has_visit {
                    Some(_) => listed.remove(&(*service, entry.person)),
                    None => listed.insert((*service, entry.person), (event.facility, entry.since)),
                };
            }
            EventKind::Schedule(ScheduleEvent::PlaceOffered { entry, .. }) => {
                let hold = entry.hold.expect("an offer has a hold");
                slots.entry(hold).and_modify(|slot| slot.2 = Some(entry.person));
            }
            EventKind::Schedule(ScheduleEvent::Left { service, person }) => {
                let entry = listed.remove(&(*service, *person));
                let is_merge = command_of(journal, event)
                    .any(|it| matches!(it, EventKind::PersonsMerged { .. }));
                let stays = command_of(journal, event).any(|it| match it {
                    EventKind::Schedule(ScheduleEvent::Waiting { service: at, .. }) => {
                        at == service
                    }
                    _ => false,
                });
                if !(is_merge && stays) {
                    facts.extend(entry.map(|(facility, _)| (facility, Fact::Unserved(wait))));
                }
            }
            _ => {}
        }
        if let Some(id) = booking
            && let Some((service, start, person)) = slots.remove(&id)
        {
            let entry = person.and_then(|person| listed.remove(&(service, person)));
            let earlier = [entry.map(|(_, since)| since), referred.get(&id).copied()];
            let since = earlier.into_iter().flatten().min().unwrap_or(event.moment);
            if !is_imported {
                served.insert(id.0, (service, since, start));
            }
        }
    }
    let visits = list_visits(ledger, journal);
    for (id, &(service, _, start)) in &served {
        let parts = served.iter().filter(|(part, _)| visits[*part].0 == *id);
        let Some(since) = parts.map(|(_, (_, since, _))| *since).min() else { continue };
        let days = length(wait, since, start);
        let service = ledger.service(service).expect("services are never removed");
        let (ServiceKind::Outpatient(specialty) | ServiceKind::Teleconsultation(specialty)) =
            service.profile.kind
        else {
            panic!("a ward has no slots")
        };
        facts.push((Some(service.facility), Fact::Served(wait, days)));
        facts.push((Some(service.facility), Fact::Booked(specialty)));
    }
    for (facility, since) in listed.into_values() {
        facts.push((facility, Fact::Waiting(wait, length(wait, since, now))));
    }
}

fn recount(ledger: &Ledger, journal: &[Event], now: Moment) -> Facts {
    let mut facts = Facts::new();
    recount_appointments(ledger, journal, now, &mut facts);
    let mut endings = BTreeMap::new();
    let mut counted_until = BTreeMap::<FacilityId, u64>::new();
    for (index, event) in journal.iter().enumerate() {
        match event.kind {
            EventKind::Ended { commitment, place: Place::Slot(_), ending, .. } => {
                endings.insert(commitment, ending);
            }
            EventKind::Corrected { commitment, .. } => {
                endings.remove(&commitment);
            }
            EventKind::Suspended { facility, suspension } => {
                let own = (facility, suspension.target);
                let next = journal[index + 1..].iter().find(|later| match later.kind {
                    EventKind::Suspended { facility, suspension } => {
                        (facility, suspension.target) == own
                    }
                    EventKind::Resumed { facility, target } => (facility, target) == own,
                    _ => false,
                });
                let end = next.map_or(now, |next| next.moment).min(suspension.until).seconds();
                let counted = counted_until.entry(facility).or_default();
                let seconds = end.saturating_sub(event.moment.seconds().max(*counted));
                *counted = end.max(*counted);
                facts.push((Some(facility), Fact::Diverted(seconds)));
            }
            _ => {}
        }
    }

    let visits = list_visits(ledger, journal);
    let mut outcomes = BTreeMap::new();
    for outcome in [Ending::NoShow, Ending::Fulfilled] {
        let ended = endings.iter().filter(|(_, ending)| **ending == outcome);
        outcomes.extend(ended.map(|(id, _)| (visits[&id.0], Fact::Visit(outcome))));
    }
    facts.extend(outcomes.into_iter().map(|((_, facility), fact)| (facility, fact)));
    facts
}

fn summarise(facts: &[Fact], wait: Wait) -> WaitSummary {
    let mut summary = WaitSummary::default();
    let mut times = Vec::new();
    for fact in facts {
        match *fact {
            Fact::Served(kind, time) if kind == wait => times.push(time),
            Fact::Waiting(kind, time) if kind == wait => {
                times.push(time);
                summary.waiting += 1;
            }
            Fact::Unserved(kind) if kind == wait => summary.unserved += 1,
            _ => {}
        }
    }
    times.sort_unstable();
    let percentile = |percent: usize| {
        let rank = (1..=times.len()).find(|rank| rank * 100 >= percent * times.len())?;
        let time = times[rank - 1] as u32;
        let step = (0..32).map(|bits| 1_u32 << bits).find(|step| time / step < 256)?;
        Some(time - time % step)
    };
    WaitSummary {
        count: times.len() as u64,
        median: percentile(50),
        p90: percentile(90),
        ..summary
    }
}

fn compare(totals: &Totals, facts: &[Fact], context: &str) {
    for wait in [Wait::Acceptance, Wait::Bed, Wait::Appointment] {
        assert_eq!(totals.wait(wait, None), summarise(facts, wait), "{wait:?}, {context}");
    }
    let count_of = |wanted: Fact| facts.iter().filter(|fact| **fact == wanted).count() as u64;
    for specialty in (1..100).map(Specialty) {
        let summary = totals.wait(Wait::Appointment, Some(specialty));
        assert_eq!(summary.count - summary.waiting, count_of(Fact::Booked(specialty)), "{context}");
    }
    let count = count_of(Fact::PathwayInTime(true));
    let total = count + count_of(Fact::PathwayInTime(false));
    assert_eq!(totals.pathways(None), Share { count, total }, "{context}");
    let count = count_of(Fact::Visit(Ending::NoShow));
    let total = count + count_of(Fact::Visit(Ending::Fulfilled));
    assert_eq!(totals.no_shows(), Share { count, total }, "{context}");
    let total = facts.iter().filter(|fact| matches!(fact, Fact::Answer(_))).count() as u64;
    for reason in DeclineReason::ALL {
        let count = count_of(Fact::Answer(OfferAnswer::Refused(reason)));
        assert_eq!(totals.declines(Some(reason)), Share { count, total }, "{context}");
    }
    let count = count_of(Fact::Answer(OfferAnswer::Unanswered));
    assert_eq!(totals.unanswered(), Share { count, total }, "{context}");
    let seconds = facts.iter().map(|fact| if let Fact::Diverted(time) = fact { *time } else { 0 });
    assert_eq!(totals.diversion_seconds(), seconds.sum::<u64>(), "{context}");
}

fn simulate(seed: u64) -> (Ledger, Vec<Event>) {
    let mut generator = Generator::new(seed);
    let mut checker = ModelChecker::new(None);
    let mut ledger = Ledger::new(INCARNATION);
    let mut journal = Vec::new();
    for _ in 0..ENTRIES {
        let entry = generator.next_entry(checker.model());
        checker.check_entry(&entry).expect("the ledger matches the model");
        let mut events = Vec::new();
        let _ = ledger.apply(entry.moment, &entry.commands, &mut events);
        journal.append(&mut events);
    }
    (ledger, journal)
}

/// Returns each facility, its state and its institution, with the facilities that they cover.
fn scopes(ledger: &Ledger) -> Vec<(Scope, BTreeSet<FacilityId>)> {
    let all = || ledger.facilities_from(FacilityId(0));
    let mut scopes = Vec::new();
    for (id, own) in all().take(8) {
        scopes.push((Scope::Facilities([id].into()), BTreeSet::from([id])));
        let members = all().filter(|(_, it)| it.profile.institution == own.profile.institution);
        let scope = Scope::Region { state: None, institution: Some(own.profile.institution) };
        scopes.push((scope, members.map(|(id, _)| id).collect()));
        let state = geography::STATES.iter().position(|it| it.clues_prefix == own.clues.state());
        if state.is_some() {
            let members = all().filter(|(_, it)| it.clues.state() == own.clues.state());
            let scope = Scope::Region { state, institution: None };
            scopes.push((scope, members.map(|(id, _)| id).collect()));
        }
    }
    scopes
}

#[test]
#[ignore = "suite: simulations"]
fn figures_match_a_recount_of_the_journal() {
    let mut seen = Vec::new();
    for (seed, (ledger, journal)) in support::map_seeds(SEEDS, |seed| (seed, simulate(seed))) {
        let mut recorder = Recorder::open(None, |_, _| None).expect("open");
        for batch in journal.chunk_by(|a, b| a.revision == b.revision) {
            recorder.record(&ledger, batch[0].revision, &[], batch).expect("record");
        }
        let first = Day::from_moment(journal[0].moment);
        let now = ledger.moment();
        for last in [journal[journal.len() / 2].moment, now].map(Day::from_moment) {
            let midnight = Day(last.0 + 1).start();
            let events = &journal[..journal.partition_point(|event| event.moment < midnight)];
            let facts = recount(&ledger, events, now.min(midnight));
            for (scope, members) in scopes(&ledger) {
                let own: Vec<Fact> = facts
                    .iter()
                    .filter(|(at, _)| at.is_some_and(|id| members.contains(&id)))
                    .map(|(_, fact)| *fact)
                    .collect();
                let reading = recorder.read(&ledger, &scope, first..=last, now);
                let totals = reading.totals().expect("add up");
                compare(&totals, &own, &format!("seed {seed}, day {last}, {scope:?}"));
                seen.extend(own);
            }
        }
    }
    let seen = format!("{seen:?}");
    for case in [
        "Served(Bed",
        "Served(Appointment",
        "Waiting",
        "Unserved",
        "NoShow",
        "Refused",
        "Diverted",
        "Pathway",
    ] {
        assert!(seen.contains(case), "no scenario has {case}");
    }
}

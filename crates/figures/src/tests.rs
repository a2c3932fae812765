//! Tests of days, restarts, restores and damage. `simulations/tests/figures.rs` recounts journals.

use crate::recorder::CHECKPOINT_REVISIONS;
use crate::{Catalogue, Recorder, Scope, Share, Site, Totals, Wait, WaitSummary, day_file};
use crate::{Measure, SampleHistory, SampleHospital};
use ledger::model::VisitFlags;
use ledger::model::*;
use ledger::{Event, EventKind, ReferralEvent, ScheduleEvent};
use std::sync::Arc;

pub const FIRST: u16 = 9_000;
pub const DAY_MINUTES: u64 = 1_440;
pub const UNDONE_MINUTE: u64 = 777;
const REMOTE: u32 = 9;
const COUNTRY: Scope = Scope::Region { state: None, institution: None };

/// Facility `n` is in state `n`, and a restore undid the events of [`UNDONE_MINUTE`].
struct Country;

impl Catalogue for Country {
    fn site(&self, facility: FacilityId) -> Option<Site> {
        Some(Site { state: Some(facility.0 as usize), institution: InstitutionCode::parse("IMS")? })
    }

    fn locate(&self, service: ServiceId) -> Option<(FacilityId, Option<Specialty>)> {
        Some((FacilityId(service.0), Some(Specialty(1))))
    }

    fn services_of(&self, facility: FacilityId) -> Vec<ServiceId> {
        vec![ServiceId(facility.0)]
    }

    fn is_remote(&self, service: ServiceId) -> bool {
        service.0 == REMOTE
    }

    fn pathway_limit(&self, _: &Need) -> Option<u32> {
        Some(3_600)
    }

    fn is_emergency(&self, triage: Triage) -> bool {
        triage <= Triage::Orange
    }

    fn is_undone(&self, revision: Revision) -> bool {
        revision.0 == UNDONE_MINUTE + 1
    }
}

/// Knows one time zone, which is two hours behind Mexico City.
pub fn local_day(zone: &str, time: Moment) -> Option<Day> {
    let local = Moment::from_seconds(time.seconds() - 2 * 3_600);
    (zone == "America/Tijuana").then(|| Day::from_moment(local))
}

pub fn at(minute: u64) -> Moment {
    Day(FIRST).start().plus_seconds(minute * 60)
}

fn referral(id: u64, event: ReferralEvent) -> EventKind {
    EventKind::Referral { referral: ReferralId(id), person: None, event }
}

fn request(id: u64) -> EventKind {
    request_for(id, Pathway::Stroke)
}

fn request_for(id: u64, pathway: Pathway) -> EventKind {
    let area = BedArea::General;
    let need = Need {
        kind: NeedKind::Bed { area, age: AgeGroup::Adult, isolation: false, ventilator: false },
        near: None,
        level: Level::NotApplicable,
        sex: Sex::Female,
        capabilities: None,
        pathway: Some(pathway),
        onset: None,
        traits: None,
    };
    referral(id, ReferralEvent::Requested { origin: Some(FacilityId(1)), need })
}

fn decide(id: u64, tier: TreatmentTier) -> EventKind {
    let treatment = Treatment {
        tier,
        capabilities: CapabilitySet::default(),
        limit_seconds: 3_600,
        door_seconds: None,
    };
    let decision = Arc::new(Decision {
        revision: Revision::ZERO,
        moment: at(0),
        policy: None,
        emergency: true,
        rows: Vec::new(),
        excluded: Vec::new(),
        radius_seconds: None,
        treatment: Some(treatment),
        excluded_wards: None,
    });
    referral(id, ReferralEvent::Decided { round: 0, offers: 1, widened: false, decision })
}

fn advance(id: u64, stage: Stage) -> EventKind {
    let commitment = CommitmentId(id);
    referral(
        id,
        ReferralEvent::Advanced { stage, commitment, announced: Moment::ZERO, arrived: None },
    )
}

const fn is_from_incident_site(kind: &EventKind) -> bool {
    matches!(kind, EventKind::Referral { event: ReferralEvent::JoinedIncident { .. }, .. })
}

/// Records the events that `recorder` lacks. Those of one minute belong to one command.
pub fn feed(recorder: &mut Recorder, journal: &[(u64, EventKind)]) {
    for command in journal.chunk_by(|a, b| a.0 == b.0) {
        let revision = Revision(command[0].0 + 1);
        let event = |(minute, kind): &(u64, EventKind)| Event {
            revision,
            moment: at(*minute),
            facility: (!is_from_incident_site(kind)).then_some(FacilityId(1)),
            author: None,
            caller_facility: None,
            policy: None,
            kind: kind.clone(),
        };
        if revision > recorder.revision() {
            let events: Vec<_> = command.iter().map(event).collect();
            recorder.record(&Country, revision, &[], &events).expect("record");
        }
    }
}

pub fn recorded(journal: &[(u64, EventKind)]) -> Recorder {
    let mut recorder = Recorder::open(None, local_day).expect("open");
    feed(&mut recorder, journal);
    recorder
}

fn totals(recorder: &Recorder, first: u16, last: u16) -> Totals {
    let days = Day(FIRST + first)..=Day(FIRST + last);
    recorder.read(&Country, &COUNTRY, days, at(9 * DAY_MINUTES)).totals().expect("add up")
}

fn night() -> Vec<(u64, EventKind)> {
    vec![
        (UNDONE_MINUTE, request(1)),
        (DAY_MINUTES - 100, request(2)),
        (DAY_MINUTES - 20, request(3)),
        (DAY_MINUTES - 10, advance(3, Stage::Arrived)),
        (DAY_MINUTES + 5, advance(3, Stage::Departed)),
        (DAY_MINUTES + 20, advance(3, Stage::Arrived)),
        (DAY_MINUTES + 50, advance(2, Stage::Arrived)),
    ]
}

const BOTH_DAYS: WaitSummary =
    WaitSummary { count: 2, waiting: 0, unserved: 0, median: Some(40), p90: Some(150) };

#[test]
fn waiting_patient_counts_once_and_corrections_cross_midnight() {
    let recorder = recorded(&night());
    let mut period = totals(&recorder, 0, 0);
    let evening = WaitSummary { waiting: 1, median: Some(10), p90: Some(100), ..BOTH_DAYS };
    assert_eq!(period.wait(Wait::Bed, None), evening);
    period.append(&totals(&recorder, 1, 1));
    assert_eq!(period.wait(Wait::Bed, None), BOTH_DAYS);
}

#[test]
fn restart_replays_only_the_open_day() {
    let directory = tempfile::tempdir().expect("create a directory");
    let open = || Recorder::open(Some(directory.path().into()), local_day).expect("open");
    feed(&mut open(), &night());
    let mut restarted = open();
    assert_eq!(restarted.revision(), Revision(DAY_MINUTES - 9));
    feed(&mut restarted, &night());
    assert_eq!(totals(&restarted, 0, 1).wait(Wait::Bed, None), BOTH_DAYS);
}

#[test]
fn restart_resumes_within_a_busy_day() {
    let directory = tempfile::tempdir().expect("create a directory");
    let open = || Recorder::open(Some(directory.path().into()), local_day).expect("open");
    let mut recorder = open();
    feed(&mut recorder, &night());
    let saved = recorder.revision().0 + CHECKPOINT_REVISIONS;
    for revision in [saved, saved + 1] {
        recorder.record(&Country, Revision(revision), &[], &[]).expect("record");
    }
    let restarted = open();
    assert_eq!(restarted.revision(), Revision(saved));
    assert_eq!(totals(&restarted, 0, 1).wait(Wait::Bed, None), BOTH_DAYS);
}

#[test]
fn day_is_deleted_once_the_journal_has_none_of_it() {
    let directory = tempfile::tempdir().expect("create a directory");
    let open = || Recorder::open(Some(directory.path().into()), local_day).expect("open");
    let exists = |day| directory.path().join(day_file::name(Day(day))).exists();
    let mut recorder = open();
    feed(&mut recorder, &night());
    feed(&mut recorder, &[(2 * DAY_MINUTES, request(4))]);
    recorder.prune(Revision(DAY_MINUTES - 9)).expect("prune");
    assert!(exists(FIRST));
    recorder.prune(Revision(DAY_MINUTES - 8)).expect("prune");
    assert!(!exists(FIRST));
    let restarted = open();
    assert_eq!(restarted.first_day(), Some(Day(FIRST + 1)));
    assert_eq!(totals(&restarted, 0, 1).wait(Wait::Bed, None), BOTH_DAYS);
}

#[test]
fn damaged_day_fails_the_report_and_is_recounted() {
    let directory = tempfile::tempdir().expect("create a directory");
    let mut recorder = Recorder::open(Some(directory.path().into()), local_day).expect("open");
    feed(&mut recorder, &night());
    for content in [Vec::new(), vec![0_u8; 8_000]] {
        std::fs::write(directory.path().join(day_file::name(Day(FIRST))), content).expect("write");
        let days = Day(FIRST)..=Day(FIRST);
        assert!(recorder.read(&Country, &COUNTRY, days, at(2 * DAY_MINUTES)).totals().is_err());
        recorder.reset_if_damaged();
        feed(&mut recorder, &night());
        assert_eq!(totals(&recorder, 0, 1).wait(Wait::Bed, None), BOTH_DAYS);
    }
}

#[test]
fn reading_of_a_day_that_was_pruned_since_causes_no_recount() {
    let directory = tempfile::tempdir().expect("create a directory");
    let mut recorder = Recorder::open(Some(directory.path().into()), local_day).expect("open");
    feed(&mut recorder, &night());
    let reading = recorder.read(&Country, &COUNTRY, Day(FIRST)..=Day(FIRST), at(2 * DAY_MINUTES));
    let revision = recorder.revision();

    recorder.prune(revision).expect("prune");
    assert!(reading.totals().is_err());
    recorder.reset_if_damaged();

    assert_eq!(recorder.revision(), revision);
}

#[test]
fn facilities_have_their_waiting_patients_before_and_after_a_restart() {
    let directory = tempfile::tempdir().expect("create a directory");
    let open = || Recorder::open(Some(directory.path().into()), local_day).expect("open");
    let journal = [(DAY_MINUTES - 9, request(1)), (DAY_MINUTES + 5, request(2))];
    let waiting = |recorder: &Recorder, ids: &[u32]| {
        let scope = Scope::Facilities(ids.iter().copied().map(FacilityId).collect());
        let days = Day(FIRST + 1)..=Day(FIRST + 1);
        let reading = recorder.read(&Country, &scope, days, at(DAY_MINUTES + 9));
        reading.totals().expect("add up").wait(Wait::Bed, None).waiting
    };

    for _ in 0..2 {
        let mut recorder = open();
        feed(&mut recorder, &journal);
        assert_eq!(waiting(&recorder, &[0, 1, 2, 3]), 2);
        assert_eq!(waiting(&recorder, &[9]), 0);
    }
}

#[test]
fn repeated_comparison_reads_no_file_and_has_the_newest_counts() {
    let directory = tempfile::tempdir().expect("create a directory");
    let mut recorder = Recorder::open(Some(directory.path().into()), local_day).expect("open");
    let patients = |recorder: &Recorder| {
        let members = (0..4).map(|id| (FacilityId(id), FacilityId(id)));
        let empty = crate::Comparison::new(members.collect(), None);
        let days = Day(FIRST)..=Day(FIRST + 1);
        let reading = recorder.read(&Country, &empty.scope(), days, at(DAY_MINUTES + 99));
        reading.compare(empty).expect("compare").total.wait(Wait::Bed, None).count
    };
    feed(&mut recorder, &night());
    assert_eq!(patients(&recorder), 2);

    std::fs::remove_file(directory.path().join(day_file::name(Day(FIRST)))).expect("remove");
    feed(&mut recorder, &[(DAY_MINUTES + 60, request(4))]);

    assert_eq!(patients(&recorder), 3);
}

#[test]
fn checkpoint_does_not_grow_with_history() {
    let size_after = |days: u64| {
        let directory = tempfile::tempdir().expect("create a directory");
        let mut recorder = Recorder::open(Some(directory.path().into()), local_day).expect("open");
        for id in 0..days * 144 {
            let closed = referral(id, ReferralEvent::Closed { reason: CloseReason::Improved });
            feed(&mut recorder, &[(id * 10, request(id)), (id * 10 + 1, closed)]);
        }
        directory.path().join("checkpoint").metadata().expect("a checkpoint").len()
    };
    assert!(size_after(12) < size_after(4) + 100);
}

#[test]
fn only_timely_primary_treatment_meets_a_pathway() {
    let mut journal: Vec<_> = (1..=4).map(|id| (id, request(id))).collect();
    journal.extend([
        (5, decide(1, TreatmentTier::Primary)),
        (6, decide(2, TreatmentTier::Primary)),
        (7, decide(3, TreatmentTier::Fallback)),
        (30, advance(3, Stage::Arrived)),
        (61, advance(1, Stage::Arrived)),
        (63, advance(2, Stage::Arrived)),
        (DAY_MINUTES - 30, request(5)),
    ]);
    let day = totals(&recorded(&journal), 0, 0);
    assert_eq!(day.pathways(Some(Pathway::Stroke)), Share { count: 1, total: 4 });
    assert_eq!(day.pathways(Some(Pathway::Trauma)), Share::default());
}

#[test]
fn trauma_pathway_counts_only_casualties_who_are_emergencies() {
    let triage = |it| referral(1, ReferralEvent::Triaged { triage: Some(it), suggested: None });
    let joined = ReferralEvent::JoinedIncident { incident: IncidentId(1), number: 1 };
    for (pathway, last_level, total) in [
        (Pathway::Trauma, Triage::Green, 0),
        (Pathway::Trauma, Triage::Red, 1),
        (Pathway::Obstetric, Triage::Green, 1),
    ] {
        let journal = [
            (1, request_for(1, pathway)),
            (1, triage(Triage::Green)),
            (1, referral(1, joined.clone())),
            (2, triage(last_level)),
            (3, advance(1, Stage::Arrived)),
        ];
        assert_eq!(totals(&recorded(&journal), 0, 0).pathways(None).total, total);
    }
}

#[test]
fn overlapping_suspensions_count_once_in_each_day() {
    let suspend = |target, from: u64, until: u64| {
        let suspension = Suspension {
            target,
            reason: SuspensionReason::Staff,
            revision: Revision::ZERO,
            since: at(from * 60),
            until: at(until * 60),
        };
        (from * 60, EventKind::Suspended { facility: FacilityId(1), suspension })
    };
    let ward = SuspensionTarget::Ward(ServiceId(1));
    let recorder = recorded(&[suspend(SuspensionTarget::AllIntake, 20, 30), suspend(ward, 26, 51)]);
    let hours = [0, 1, 2, 3].map(|day| totals(&recorder, day, day).diversion_seconds() / 3_600);
    assert_eq!(hours, [4, 24, 3, 0]);
}

#[test]
fn pathway_is_missed_at_a_hospital_that_could_not_treat() {
    for (lacks, count) in [(None, 1), (Some(true), 0)] {
        let lacks_capability = lacks;
        let journal = [
            (1, request(1)),
            (2, decide(1, TreatmentTier::Primary)),
            (
                3,
                EventKind::Arrived {
                    commitment: CommitmentId(1),
                    crossing: None,
                    lacks_capability,
                    time: None,
                },
            ),
            (3, advance(1, Stage::Arrived)),
            (4, advance(1, Stage::Admitted)),
        ];
        assert_eq!(totals(&recorded(&journal), 0, 0).pathways(None), Share { count, total: 1 });
    }
}

#[test]
fn arrival_recorded_afterwards_counts_at_its_own_time() {
    for (time, count) in [(None, 0), (Some(at(40)), 1)] {
        let arrived = EventKind::Arrived {
            commitment: CommitmentId(1),
            crossing: None,
            lacks_capability: None,
            time,
        };
        let journal = [
            (1, request(1)),
            (2, decide(1, TreatmentTier::Primary)),
            (300, arrived),
            (300, advance(1, Stage::Arrived)),
        ];
        assert_eq!(totals(&recorded(&journal), 0, 0).pathways(None), Share { count, total: 1 });
    }
}

pub const SLOT: Place = Place::Slot(SlotId { agenda: AgendaId(0), index: 0 });
const PATIENT: PersonId = PersonId(std::num::NonZero::<u128>::MIN);

/// Books half-hour slots together, each given by its service and its minute. Their IDs start at
/// `minute`.
pub fn book(minute: u64, slots: &[(u32, u64)]) -> Vec<(u64, EventKind)> {
    let grant = |(index, &(service, start)): (u8, &(u32, u64))| EventKind::Granted {
        commitment: CommitmentId(minute + u64::from(index)),
        place: SLOT,
        service: ServiceId(service),
        number: 0,
        start: at(start),
        group: GroupPosition { index, count: slots.len() as u8 },
        booked: true,
        deadline: Moment::MAX,
        person: Some(PATIENT),
        basis: None,
        transferred_from: None,
        overcapacity: false,
        reason: None,
        sender: None,
        agreed: None,
        visit: None,
        length_seconds: Some(1_800),
    };
    (0..).zip(slots).map(|slot| (minute, grant(slot))).collect()
}

fn end(id: u64, ending: Ending) -> EventKind {
    let commitment = CommitmentId(id);
    EventKind::Ended {
        commitment,
        place: SLOT,
        number: 0,
        ending,
        person: None,
        start: at(0),
        provided: None,
        time: None,
    }
}

fn join_list(person: PersonId, has_visit: Option<bool>) -> EventKind {
    let entry = WaitingEntry {
        person,
        author: Author { principal: 1, role: Role::Desk },
        since: at(1),
        earliest: Moment::ZERO,
        latest: Moment::MAX,
        offered: Vec::new(),
        hold: None,
        hours: None,
    };
    EventKind::Schedule(ScheduleEvent::Waiting { service: ServiceId(1), entry, has_visit })
}

fn leave_list(person: PersonId) -> EventKind {
    EventKind::Schedule(ScheduleEvent::Left { service: ServiceId(1), person })
}

#[test]
fn comparison_keeps_hospitals_apart_and_adds_their_duplicates() {
    let mut journal = book(0, &[(1, 3 * DAY_MINUTES)]);
    journal.extend(book(1, &[(2, 9 * DAY_MINUTES)]));
    journal.extend(book(2, &[(4, 9 * DAY_MINUTES)]));
    journal.extend(book(DAY_MINUTES, &[(3, 10 * DAY_MINUTES)]));
    let members = [(1, 1), (2, 2), (3, 2)].map(|(id, into)| (FacilityId(id), FacilityId(into)));
    let comparison = crate::Comparison::new(members.into(), Some(Specialty(1)));

    let days = Day(FIRST)..=Day(FIRST + 1);
    let reading = recorded(&journal).read(&Country, &comparison.scope(), days, at(DAY_MINUTES));
    let comparison = reading.compare(comparison).expect("compare");
    let waits =
        comparison.hospitals.values().map(|it| it.wait(Wait::Appointment, Some(Specialty(1))));
    assert!(waits.map(|it| (it.count, it.median)).eq([(1, Some(3)), (2, Some(9))]));
    assert_eq!(comparison.total.wait(Wait::Appointment, None).count, 3);
}

#[test]
fn slots_of_one_visit_count_once() {
    for (slots, visits) in [
        (&[(1, 630), (1, 600)][..], 1),
        (&[(1, 600), (REMOTE, 615)], 1),
        (&[(1, 600), (REMOTE, 630), (REMOTE, 600), (1, 630)], 1),
        (&[(1, 600), (1, 660), (1, 630)], 1),
        (&[(1, 600), (1, 660)], 2),
        (&[(1, 600), (2, 630)], 2),
        (&[(1, 600), (1, 600 + DAY_MINUTES)], 2),
    ] {
        let mut journal = book(0, slots);
        let ids = 0..slots.len() as u64;
        journal.extend(ids.map(|id| (2 * DAY_MINUTES + id, end(id, Ending::NoShow))));

        let period = totals(&recorded(&journal), 0, 2);
        assert_eq!(period.wait(Wait::Appointment, None).count, visits, "{slots:?}");
        assert_eq!(period.no_shows(), Share { count: visits, total: visits }, "{slots:?}");
    }
}

#[test]
fn imported_visit_has_no_wait() {
    let mut journal = book(0, &[(1, 600)]);
    if let (_, EventKind::Granted { visit, .. }) = &mut journal[0] {
        *visit = VisitFlags { import: Some(1), ..VisitFlags::default() }.to_field();
    }
    assert_eq!(totals(&recorded(&journal), 0, 0).wait(Wait::Appointment, None).count, 0);
}

#[test]
fn long_visit_counts_once_in_a_journal_without_lengths() {
    let mut journal = book(0, &[(1, 600), (1, 660), (1, 900)]);
    for (_, event) in &mut journal {
        if let EventKind::Granted { length_seconds, .. } = event {
            *length_seconds = None;
        }
    }
    assert_eq!(totals(&recorded(&journal), 0, 0).wait(Wait::Appointment, None).count, 2);
}

#[test]
fn visit_is_attended_if_any_of_its_slots_is() {
    let mut journal = book(0, &[(1, 600), (1, 630)]);
    journal.extend([(620, end(0, Ending::NoShow)), (660, end(1, Ending::Fulfilled))]);
    assert_eq!(totals(&recorded(&journal), 0, 0).no_shows(), Share { count: 0, total: 1 });
}

#[test]
fn request_for_an_earlier_date_changes_no_wait() {
    let replaced =
        ScheduleEvent::Replaced { commitment: CommitmentId(0), successor: CommitmentId(2) };
    let mut accepted = book(2, &[(1, 600)]);
    accepted.extend([(2, leave_list(PATIENT)), (2, EventKind::Schedule(replaced))]);
    let expected =
        WaitSummary { count: 1, waiting: 0, unserved: 0, median: Some(22), p90: Some(22) };

    for later in [vec![], vec![(2, leave_list(PATIENT))], accepted] {
        let mut journal = book(0, &[(1, 22 * DAY_MINUTES)]);
        journal.push((1, join_list(PATIENT, Some(true))));
        journal.extend(later);
        assert_eq!(totals(&recorded(&journal), 0, 0).wait(Wait::Appointment, None), expected);
    }
}

#[test]
fn merged_records_wait_as_one_patient() {
    let duplicate = PersonId(PATIENT.0.saturating_add(1));
    let journal = [
        (1, join_list(PATIENT, None)),
        (2, join_list(duplicate, None)),
        (3, leave_list(duplicate)),
        (3, join_list(PATIENT, None)),
        (3, EventKind::PersonsMerged { person: duplicate, into: PATIENT }),
    ];
    let summary = totals(&recorded(&journal), 0, 0).wait(Wait::Appointment, None);
    assert_eq!((summary.waiting, summary.unserved), (1, 0));
}

#[test]
fn sample_history_covers_only_its_own_hospitals_before_the_records_begin() {
    let directory = tempfile::tempdir().expect("a directory");
    let load = || SampleHistory::load(directory.path()).expect("readable");
    assert!(load().is_none());

    let clues = Clues::parse("ASSSA000013").expect("a CLUES");
    let mut history = SampleHistory::default();
    history.add_hospital(clues, SampleHospital { name: "Invented".into(), ..Default::default() });
    history.add_count(Day(FIRST - 1), Measure::NoShow, 0, 0, 7);
    history.add_count(Day(FIRST), Measure::NoShow, 0, 0, 100);
    history.save(directory.path()).expect("writable");
    let select = |name: &str, scope: &Scope| {
        load()?.select(&Country, [(FacilityId(1), clues, name)].into_iter(), scope, Day(FIRST))
    };
    assert!(select("Real", &COUNTRY).is_none());
    assert!(select("Invented", &Scope::Facilities([FacilityId(2)].into())).is_none());

    let mut sum = Totals::default();
    select("Invented", &COUNTRY).expect("a history").add_to(&mut sum, Day(0)..=Day(FIRST));
    assert_eq!(sum.no_shows().count, 7);
}

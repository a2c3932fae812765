//! A property test of a simulated ward against the ledger. The ward learns of commitments late and
//! counts only some of them; its reports are late, repeated or reordered; it loses its connection,
//! admits and discharges patients without informing cupo, and opens and closes beds. The expected
//! results come from the documented rules for ward reports, not from the ledger's code.

use crate::model::*;
use crate::operations::*;
use crate::tests::script::{INCARNATION, START_SECONDS};
use crate::{Command, Event, EventKind, Ledger, Operation, Outcome};
use alloc::collections::{BTreeMap, BTreeSet, VecDeque};
use alloc::vec::Vec;
use proptest::prelude::*;

/// The confirmed number of beds. The next two constants are the fewest and the most beds that the
/// simulated ward actually has.
const CONFIRMED_BEDS: u32 = 5;
const ACTUAL_BEDS_MIN: usize = 3;
const ACTUAL_BEDS_MAX: usize = 8;
const WARD: ServiceId = ServiceId(0);

/// One randomly chosen action in the simulation of the ward.
#[derive(Clone, Copy, Debug)]
enum Step {
    /// A desk holds a bed for `seconds`, or books it.
    Take { seconds: u32 },
    /// The caller who took a bed, or the ward, confirms, extends, ends or otherwise updates one of
    /// the live commitments. `which` selects the commitment and `how` the operation.
    Move { which: usize, how: u8 },
    /// The ward receives its next notification.
    Notify,
    /// A commitment's patient turns up, perhaps before the ward was notified.
    AdmitPatient { which: usize },
    /// A patient unknown to cupo takes a bed if `comes` is set, and otherwise leaves one.
    Outsider { comes: bool },
    /// The ward opens one more bed or closes a free one, without informing an operator.
    Resize { opens: bool },
    /// The ward counts its beds and sends a report.
    Count,
    /// A report in flight reaches the ledger: usually the oldest, sometimes reordered or
    /// duplicated.
    Arrive { which: usize, duplicate: bool },
    /// Time passes.
    Wait { seconds: u64 },
}

/// The occupant of one of the ward's beds.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Bed {
    Free,
    For(u64),
    Outsider,
}

/// A ward report, together with what was really true in the ward when its beds were counted.
#[derive(Clone, Debug)]
struct ReportWithActualBeds {
    report: Report,
    /// The numbers of the commitments that had a bed at the time of the count.
    with_bed: BTreeSet<u64>,
}

struct Scenario {
    ledger: Ledger,
    now: Moment,
    beds: Vec<Bed>,
    /// Notifications in flight to the ward: a commitment number, and `true` if granted or `false`
    /// if ended.
    notifications: VecDeque<(u64, bool)>,
    /// The highest commitment number that the ward knows of.
    highest_known: u64,
    /// The commitment numbers that the ward knows to have ended.
    ended: BTreeSet<u64>,
    sent: VecDeque<ReportWithActualBeds>,
    sequence: u64,
    /// The newest report that the ledger accepted.
    accepted: ReportWithActualBeds,
    /// The number of beds that the ward has acknowledged as free again since the `accepted` report.
    returned: u32,
    events: Vec<Event>,
}

impl Scenario {
    fn new() -> Self {
        let mut scenario = Self {
            ledger: Ledger::new(INCARNATION),
            now: Moment::from_seconds(START_SECONDS),
            beds: (0..CONFIRMED_BEDS).map(|_| Bed::Free).collect(),
            notifications: VecDeque::new(),
            highest_known: 0,
            ended: BTreeSet::new(),
            sent: VecDeque::new(),
            sequence: 0,
            accepted: ReportWithActualBeds {
                report: report(0, [0, 0], 0, Vec::new()),
                with_bed: BTreeSet::new(),
            },
            returned: 0,
            events: Vec::new(),
        };
        let code = InstitutionCode::parse("IMB").unwrap();
        let institution = Institution::with_name(Text::new("IMSS-Bienestar").unwrap());
        scenario.apply(Operation::PutInstitution(PutInstitution {
            code,
            institution,
            expected: None,
        }));
        let bed =
            BedType { ventilator: true, censable: false, ..BedType::standard(BedArea::Intensive) };
        let ward = PutService::new("icu", ServiceKind::Bed(bed)).with_beds(CONFIRMED_BEDS);
        scenario
            .apply(Operation::PutFacility(PutFacility::example("OCIMB000011", Vec::from([ward]))));
        scenario
    }

    fn apply(&mut self, operation: Operation) -> Outcome {
        let mut events = Vec::new();
        let command = Command::without_request_id(operation);
        let outcome = self.ledger.apply(self.now, &[command], &mut events).remove(0).outcome;
        for event in &events {
            match event.kind {
                EventKind::Granted { number, .. } => self.notifications.push_back((number, true)),
                EventKind::Ended { number, .. } => self.notifications.push_back((number, false)),
                _ => {}
            }
        }
        self.events.extend(events);
        assert_eq!(self.ledger.find_violation(), None);
        outcome
    }

    fn live_commitments(&self) -> BTreeMap<u64, CommitmentId> {
        let commitments = self.ledger.commitments_from(CommitmentId(0));
        commitments.filter(|(_, c)| c.status.is_live()).map(|(id, c)| (c.number, id)).collect()
    }

    fn available(&self) -> u32 {
        let ward = self.ledger.service(WARD).and_then(|s| s.ward.as_ref());
        ward.expect("the service has a ward").available()
    }

    fn step(&mut self, step: Step) {
        match step {
            Step::Take { seconds } => self.request_bed(seconds),
            Step::Move { which, how } => self.advance_commitment(which, how),
            Step::Notify => self.deliver_notification(),
            Step::AdmitPatient { which } => self.admit_patient(which),
            Step::Outsider { comes } => {
                let (from, to) =
                    if comes { (Bed::Free, Bed::Outsider) } else { (Bed::Outsider, Bed::Free) };
                if let Some(bed) = self.beds.iter_mut().find(|bed| **bed == from) {
                    *bed = to;
                }
            }
            Step::Resize { opens } => self.resize(opens),
            Step::Count => self.count(),
            Step::Arrive { which, duplicate } => self.deliver_report(which, duplicate),
            Step::Wait { seconds } => {
                self.now = self.now.plus_seconds(seconds);
                self.apply(Operation::Tick);
            }
        }
    }

    fn resize(&mut self, opens: bool) {
        if opens && self.beds.len() < ACTUAL_BEDS_MAX {
            self.beds.push(Bed::Free);
        }
        let free = self.beds.iter().position(|bed| *bed == Bed::Free);
        if let (false, Some(free)) = (opens || self.beds.len() <= ACTUAL_BEDS_MIN, free) {
            self.beds.remove(free);
        }
    }

    /// Requests a bed and checks the ledger's answer. A bed may be granted only if the beds
    /// reported free, plus those acknowledged as free since, outnumber the live commitments that
    /// had no bed at the time of the count.
    fn request_bed(&mut self, seconds: u32) {
        self.apply(Operation::Tick);
        let without_bed =
            self.live_commitments().keys().filter(|n| !self.accepted.with_bed.contains(n)).count();
        let capacity = (self.accepted.report.available + self.returned) as usize;
        let terms =
            if seconds.is_multiple_of(3) { HoldOrBook::Book } else { HoldOrBook::Hold { seconds } };
        let outcome = self.apply(Operation::Hold(Hold {
            items: [HoldItem::new([Place::Bed(WARD)])].into(),
            terms,
            arrival_seconds: 900,
            person: None,
            triage: None,
            request_consent: false,
            allow_conflict: None,
            overcapacity: None,
            agreed: None,
            visit: None,
            summary: None,
        }));
        if outcome.granted().is_some() {
            assert!(without_bed < capacity, "a bed was granted twice: {without_bed} of {capacity}");
        }
    }

    fn advance_commitment(&mut self, which: usize, how: u8) {
        let live: Vec<_> = self.live_commitments().into_values().collect();
        if live.is_empty() {
            return;
        }
        let commitment = live[which % live.len()];
        let fencing = self.ledger.commitment(commitment).expect("the commitment is live").fencing;
        let operation = match how % 7 {
            0 => Operation::Confirm(Confirm { commitment, fencing }),
            1 => Operation::Release(Release { commitment, fencing }),
            2 => Operation::Cancel(Cancel { commitment }),
            3 => Operation::NoShow(NoShow { commitment }),
            4 => Operation::Arrive(Arrive::now(commitment)),
            5 => Operation::Discharge(Discharge::now(commitment)),
            _ => Operation::Extend(Extend { commitment, fencing, seconds: 90 }),
        };
        self.apply(operation);
    }

    /// Delivers the next notification to the ward. If a commitment was granted, the ward sets a
    /// free bed aside; if one ended, the ward frees its bed and sends an acknowledgement.
    fn deliver_notification(&mut self) {
        let Some((number, granted)) = self.notifications.pop_front() else { return };
        if granted {
            self.highest_known = self.highest_known.max(number);
            self.assign_bed(number);
            return;
        }
        self.ended.insert(number);
        let Some(bed) = self.beds.iter_mut().find(|bed| **bed == Bed::For(number)) else { return };
        *bed = Bed::Free;
        let acknowledge = Acknowledge { service: WARD, incarnation: INCARNATION, number };
        if self.apply(Operation::Acknowledge(acknowledge)) == Outcome::Done(crate::Done::Empty) {
            self.returned += 1;
        }
    }

    fn assign_bed(&mut self, number: u64) {
        if self.ended.contains(&number) || self.beds.contains(&Bed::For(number)) {
            return;
        }
        if let Some(bed) = self.beds.iter_mut().find(|bed| **bed == Bed::Free) {
            *bed = Bed::For(number);
        }
    }

    fn admit_patient(&mut self, which: usize) {
        let live: Vec<_> = self.live_commitments().into_keys().collect();
        if live.is_empty() {
            return;
        }
        let number = live[which % live.len()];
        // The patient's paperwork carries the commitment number, so the ward may learn of number 7
        // before number 5.
        self.highest_known = self.highest_known.max(number);
        self.assign_bed(number);
    }

    fn count(&mut self) {
        let with_bed: BTreeSet<u64> = self
            .beds
            .iter()
            .filter_map(|bed| match bed {
                Bed::For(number) => Some(*number),
                _ => None,
            })
            .collect();
        let free = self.beds.iter().filter(|bed| **bed == Bed::Free).count();
        let counts = [free, self.beds.len()].map(|beds| u32::try_from(beds).unwrap_or(u32::MAX));
        let exceptions = (1..=self.highest_known).filter(|n| !with_bed.contains(n)).collect();
        self.sequence += 1;
        let report = report(self.sequence, counts, self.highest_known, exceptions);
        self.sent.push_back(ReportWithActualBeds { report, with_bed });
    }

    fn deliver_report(&mut self, which: usize, duplicate: bool) {
        if self.sent.is_empty() {
            return;
        }
        let at = if which.is_multiple_of(4) { which % self.sent.len() } else { 0 };
        let counted = self.sent[at].clone();
        if !duplicate {
            self.sent.remove(at);
        }
        let newest = self.accepted.report.sequence;
        let outcome = self.apply(Operation::Report(counted.report.clone()));
        match outcome {
            Outcome::Done(crate::Done::Stale { sequence }) => {
                assert_eq!(sequence, newest);
                assert!(counted.report.sequence <= newest);
            }
            Outcome::Done(_) => {
                self.accepted = counted;
                self.returned = 0;
            }
            Outcome::Rejected(rejection) => panic!("a truthful report was rejected: {rejection:?}"),
        }
    }

    /// Returns the ward's beds beyond the confirmed number, which are never granted.
    fn unconfirmed_beds(&self) -> usize {
        self.beds.len().saturating_sub(CONFIRMED_BEDS as usize)
    }

    /// Delivers all notifications and a final report, then checks that no bed has leaked.
    fn drain_and_check(&mut self) {
        while !self.notifications.is_empty() {
            self.deliver_notification();
        }
        for number in self.live_commitments().into_keys() {
            self.assign_bed(number);
        }
        self.sent.clear();
        self.count();
        self.deliver_report(0, false);
        let free = self.beds.iter().filter(|bed| **bed == Bed::Free).count();
        let without_bed =
            self.live_commitments().keys().filter(|n| !self.beds.contains(&Bed::For(**n))).count();
        let capacity = free.saturating_sub(without_bed + self.unconfirmed_beds());
        assert_eq!(self.available() as usize, capacity, "a place leaked");
    }
}

fn report(
    sequence: u64,
    [free, open]: [u32; 2],
    accounted_through: u64,
    exceptions: Vec<u64>,
) -> Report {
    let beds = BedCount { free, occupied: open - free, open, ..BedCount::default() };
    Report {
        service: WARD,
        sequence,
        incarnation: INCARNATION,
        beds,
        available: free,
        accounted_through,
        exceptions,
        counted: None,
        board: None,
    }
}

fn step(outsiders: bool) -> impl Strategy<Value = Step> {
    let outsider = u32::from(outsiders);
    prop_oneof![
        6 => (5_u32..300).prop_map(|seconds| Step::Take { seconds }),
        5 => (any::<usize>(), any::<u8>()).prop_map(|(which, how)| Step::Move { which, how }),
        5 => Just(Step::Notify),
        1 => any::<usize>().prop_map(|which| Step::AdmitPatient { which }),
        2 * outsider => any::<bool>().prop_map(|comes| Step::Outsider { comes }),
        1 => any::<bool>().prop_map(|opens| Step::Resize { opens }),
        3 => Just(Step::Count),
        3 => (any::<usize>(), any::<bool>()).prop_map(|(which, duplicate)| Step::Arrive { which, duplicate }),
        2 => (0_u64..200).prop_map(|seconds| Step::Wait { seconds }),
    ]
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(128))]

    /// A bed is never granted twice, and a bed that is really free becomes available again by the
    /// ward's next report at the latest.
    #[test]
    fn bed_is_never_granted_twice(steps in proptest::collection::vec(step(true), 1..120)) {
        let mut scenario = Scenario::new();
        steps.into_iter().for_each(|step| scenario.step(step));
        scenario.drain_and_check();
    }

    /// Without admissions unknown to cupo, commitments never exceed the confirmed beds.
    #[test]
    fn commitments_never_exceed_the_beds(steps in proptest::collection::vec(step(false), 1..120)) {
        let mut scenario = Scenario::new();
        for step in steps {
            scenario.step(step);
            prop_assert!(scenario.live_commitments().len() <= CONFIRMED_BEDS as usize);
        }
        scenario.drain_and_check();
        let beds = scenario.beds.len().min(CONFIRMED_BEDS as usize);
        prop_assert_eq!(scenario.available() as usize, beds.saturating_sub(scenario.live_commitments().len()));
    }
}

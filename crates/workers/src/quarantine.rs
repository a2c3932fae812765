//! Isolates the items on which a worker panics, so that the other items are still processed.

use replica::{Instant, TaskFailures};
use std::collections::BTreeMap;
use std::collections::btree_map::Entry;
use std::fmt::Display;
use std::time::Duration;

/// How long an item is skipped after a panic before it is tried again.
const QUARANTINE_DURATION: Duration = Duration::from_secs(30);

/// The items, such as referrals, that one worker temporarily skips because processing them
/// panicked.
pub(crate) struct Quarantine {
    task: &'static str,
    failures: TaskFailures,
    /// When each item may be tried again.
    retry_at: BTreeMap<u64, Instant>,
    /// For each item whose error was recently recorded, the time from which its next error may be
    /// recorded. This keeps a repeating error from flooding the failure list.
    next_report_at: BTreeMap<u64, Instant>,
}

impl Quarantine {
    pub const fn new(task: &'static str, failures: TaskFailures) -> Self {
        Self { task, failures, retry_at: BTreeMap::new(), next_report_at: BTreeMap::new() }
    }

    /// Records an error about an item without quarantining the item, because the worker can still
    /// do other work on it. An item's error is recorded at most once per [`QUARANTINE_DURATION`].
    pub fn report(&mut self, item: u64, name: &str, error: &dyn Display) {
        let now = Instant::now();
        self.next_report_at.retain(|_, until| now < *until);
        if let Entry::Vacant(entry) = self.next_report_at.entry(item) {
            entry.insert(now + QUARANTINE_DURATION);
            self.failures.record(self.task, name, error);
        }
    }

    /// Runs `work` for an item that is not in quarantine. A panic is recorded under the item's
    /// resource name and puts the item in quarantine.
    pub fn run<T>(
        &mut self,
        item: u64,
        name: impl FnOnce() -> String,
        work: impl FnOnce() -> Option<T>,
    ) -> Option<T> {
        if self.retry_at.get(&item).is_some_and(|until| Instant::now() < *until) {
            return None;
        }
        let Some(result) = self.failures.catch_panic(self.task, name, work) else {
            let now = Instant::now();
            self.retry_at.retain(|_, until| now < *until);
            self.retry_at.insert(item, now + QUARANTINE_DURATION);
            return None;
        };
        result
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::schedules::SCHEDULE_WORKER;
    use crate::supervisor::fake_failures;
    use ledger::model::{
        AgendaShape, Author, FeatureLevel, Institution, Moment, PersonId, PlannedSlot, Role,
        ServiceId, ServiceKind, Specialty, Text,
    };
    use ledger::operations::{
        JoinWaiting, PublishAgenda, PutFacility, PutInstitution, PutService, RaiseLevel,
    };
    use ledger::{Command, Operation, Outcome, View};
    use std::num::NonZeroU128;

    impl Quarantine {
        /// Creates an empty quarantine for tests, without a running node.
        pub fn fake() -> Self {
            Self::new("test", fake_failures())
        }
    }

    fn panic_on(quarantine: &mut Quarantine, item: u64) -> Option<()> {
        quarantine.run(item, || format!("items/{item}"), || panic!("injected"))
    }

    #[tokio::test(start_paused = true)]
    async fn repeated_error_is_recorded_once_and_the_item_still_runs() {
        let mut quarantine = Quarantine::fake();
        (0..3).for_each(|_| quarantine.report(7, "items/7", &"unknown time zone"));
        assert_eq!(quarantine.failures.total(), 1);
        assert_eq!(quarantine.run(7, String::new, || Some(())), Some(()));
        tokio::time::advance(QUARANTINE_DURATION).await;
        quarantine.report(7, "items/7", &"unknown time zone");
        assert_eq!(quarantine.failures.total(), 2);
    }

    #[tokio::test(start_paused = true)]
    async fn panicking_item_is_reported_once_and_retried_later() {
        let mut quarantine = Quarantine::fake();
        assert_eq!([panic_on(&mut quarantine, 7), panic_on(&mut quarantine, 7)], [None, None]);
        let failures = quarantine.failures.recent();
        let listed: Vec<_> =
            failures.iter().map(|failure| (failure.item.as_str(), failure.count)).collect();
        assert_eq!(listed, [("items/7", 1)]);
        assert_eq!(quarantine.run(8, String::new, || Some(8)), Some(8));
        assert_eq!(quarantine.run(7, String::new, || Some(7)), None);
        tokio::time::advance(QUARANTINE_DURATION).await;
        assert_eq!(quarantine.run(7, String::new, || Some(7)), Some(7));
    }

    fn at(hour: u64) -> Moment {
        Moment::from_seconds(20_850 * 86_400 + hour * 3_600)
    }

    fn patient(service: u32) -> PersonId {
        PersonId(NonZeroU128::MIN.saturating_add(service.into()))
    }

    /// Two services, each with a free slot and a patient on its waiting list.
    fn two_clinics() -> View {
        let service = |code| PutService::new(code, ServiceKind::Outpatient(Specialty(1)));
        let clinic = PutFacility::example("OCIMB000011", vec![service("a"), service("b")]);
        let code = clinic.profile.institution;
        let name = Text::new("IMB").unwrap();
        let mut operations = vec![
            Operation::RaiseLevel(RaiseLevel { to: FeatureLevel::NEWEST }),
            Operation::PutInstitution(PutInstitution {
                code,
                institution: Institution::with_name(name),
                expected: None,
            }),
            Operation::PutFacility(clinic),
        ];
        let shape = AgendaShape::from_planned_slots([PlannedSlot {
            start: at(80),
            end: at(81),
            capacity: 1,
        }])[0];
        for number in 0..2 {
            let service = ServiceId(number);
            let person = patient(number);
            let earliest = at(0);
            let latest = at(99);
            operations.push(Operation::PublishAgenda(PublishAgenda { service, shape }));
            operations.push(Operation::JoinWaiting(JoinWaiting {
                service,
                person,
                earliest,
                latest,
                hours: Default::default(),
            }));
        }
        let mut view = View::new(1);
        let author = Author { principal: 1, role: Role::Operator };
        for operation in operations {
            let command =
                Command { author: Some(author), ..Command::without_request_id(operation) };
            let applied = view.apply(at(18), &[command], &mut Vec::new());
            assert!(matches!(applied[0].outcome, Outcome::Done(_)), "{applied:?}");
        }
        view
    }

    #[tokio::test(start_paused = true)]
    async fn later_clinics_are_served_after_a_panic_in_an_earlier_one() {
        let view = two_clinics();
        let mut quarantine = Quarantine::fake();
        let (all, _) = (SCHEDULE_WORKER.scan_fn)(
            &view,
            SCHEDULE_WORKER.initial_cursor,
            at(18),
            &mut quarantine,
        );
        assert_eq!(all.len(), 2);
        panic_on(&mut quarantine, 0);
        let (rest, _) = (SCHEDULE_WORKER.scan_fn)(
            &view,
            SCHEDULE_WORKER.initial_cursor,
            at(18),
            &mut quarantine,
        );
        assert_eq!(rest, all[1..]);
    }
}

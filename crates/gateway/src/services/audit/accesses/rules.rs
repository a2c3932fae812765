//! The rules that detect unusual access. Each counts one login's accesses on one day, and compares
//! the count with a threshold that the response states.

use super::count;
use api::v1;
use calendar::Zone;
use ledger::model::{BasisKind, Day, FacilityId, FindingId, FindingRule, PersonId, Revision, Role};
use ledger::{Event, View};
use replica::history::{Access, AccessKind};
use std::collections::BTreeMap;
use std::num::NonZeroU128;

/// The counts at which each rule reports a finding. They are initial estimates that have not been
/// calibrated against real data.
pub(super) const THRESHOLDS: v1::FindingThresholds = v1::FindingThresholds {
    people: 50,
    peer_factor: 5,
    rejections: 10,
    emergencies: 5,
    staff_statements: 5,
    night_people: 10,
    night_end_hour: 5,
};

/// An instance of unusual access: one login's count for one rule and day reached the threshold.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Finding {
    pub id: FindingId,
    pub facility: Option<FacilityId>,
    pub count: u32,
    pub threshold: u32,
    pub peer_median: Option<u32>,
    /// The revision at which the count last rose.
    pub rose_at: Revision,
}

/// The access counts for each combination of day, login and rule.
#[derive(Default)]
pub(super) struct RuleCounts(BTreeMap<FindingId, RuleCount>);

#[derive(Default)]
struct RuleCount {
    facility: Option<FacilityId>,
    /// Each counted person or rejected request, with the earliest revision at which it appeared.
    items: BTreeMap<u128, Revision>,
}

impl RuleCounts {
    /// Counts an access under each rule that applies to it. Events must be added newest first.
    pub fn add(&mut self, event: &Event, access: &Access, is_at_night: impl FnOnce() -> bool) {
        let Some(person) = access.person else { return };
        let mut count = |rule, item| {
            let id = FindingId { day: Day::from_moment(event.moment), login: access.viewer, rule };
            let count = self.0.entry(id).or_default();
            count.facility = count.facility.or(event.caller_facility);
            count.items.insert(item, event.revision);
        };
        match access.kind {
            AccessKind::Read => {
                count(FindingRule::ManyPeople, person.key());
                if is_at_night() {
                    count(FindingRule::Night, person.key());
                }
            }
            AccessKind::Rejected => count(FindingRule::Rejections, event.revision.0.into()),
            AccessKind::StaffStatement => count(FindingRule::StaffStatements, person.key()),
            AccessKind::Booking if access.basis == Some(BasisKind::Emergency) => {
                count(FindingRule::Emergencies, person.key());
            }
            AccessKind::Booking | AccessKind::ListRead | AccessKind::Bulk => {}
        }
    }

    /// Stops counting the reads of a facility's staff about its own patients. The check may read
    /// the disk, so it covers only counts that could be findings, the newest day first.
    pub fn discount_own_patients(
        &mut self,
        mut is_own: impl FnMut(FindingId, FacilityId, PersonId) -> bool,
    ) {
        for (id, own) in self.0.iter_mut().rev() {
            if id.rule == FindingRule::ManyPeople
                && id.login.role == Role::Facility
                && count(own.items.len()) >= THRESHOLDS.people
                && let Some(facility) = own.facility
            {
                own.items.retain(|key, _| {
                    NonZeroU128::new(*key).is_none_or(|key| !is_own(*id, facility, PersonId(key)))
                });
            }
        }
    }

    /// Returns the counts that reach their threshold.
    pub fn findings(&self) -> Vec<Finding> {
        let mut people: BTreeMap<(Day, Role), Vec<u32>> = BTreeMap::new();
        for (id, own) in self.0.iter().filter(|(id, _)| id.rule == FindingRule::ManyPeople) {
            people.entry((id.day, id.login.role)).or_default().push(count(own.items.len()));
        }
        people.values_mut().for_each(|counts| counts.sort_unstable());
        let finding = |(id, own): (&FindingId, &RuleCount)| {
            let count = count(own.items.len());
            let peer_median = match id.rule {
                FindingRule::ManyPeople => median_without(&people[&(id.day, id.login.role)], count),
                _ => None,
            };
            let threshold = threshold(id.rule, peer_median);
            let facility = own.facility;
            let rose_at = *own.items.values().max()?;
            let finding = Finding { id: *id, facility, count, threshold, peer_median, rose_at };
            (count >= threshold).then_some(finding)
        };
        self.0.iter().filter_map(finding).collect()
    }
}

fn threshold(rule: FindingRule, peer_median: Option<u32>) -> u32 {
    match rule {
        FindingRule::ManyPeople => {
            THRESHOLDS.people.max(peer_median.unwrap_or(0) * THRESHOLDS.peer_factor)
        }
        FindingRule::Rejections => THRESHOLDS.rejections,
        FindingRule::Emergencies => THRESHOLDS.emergencies,
        FindingRule::StaffStatements => THRESHOLDS.staff_statements,
        FindingRule::Night => THRESHOLDS.night_people,
    }
}

/// Returns the lower median of the counts in `sorted`, leaving out one occurrence of `own` (the
/// count of the login being checked), so that an outlier does not raise its own threshold.
fn median_without(sorted: &[u32], own: u32) -> Option<u32> {
    let middle = sorted.len().checked_sub(2)? / 2;
    let own_index = sorted.partition_point(|count| *count < own);
    Some(sorted[middle + usize::from(middle >= own_index)])
}

/// Whether an event happened at night where its author works. Hospitals have night shifts, so the
/// staff of a facility with beds are exempt.
pub(super) fn is_at_night(view: &View, event: &Event) -> bool {
    let facility = event.caller_facility.and_then(|id| view.facility(id));
    let zone = facility.and_then(|facility| Zone::parse(&facility.profile.zone).ok());
    let hour =
        zone.unwrap_or(Zone::MEXICO_CITY).to_local(event.moment).time.second_of_day() / 3_600;
    let mut services = facility
        .into_iter()
        .flat_map(|facility| &facility.services)
        .filter_map(|(_, id)| view.service(*id));
    hour < THRESHOLDS.night_end_hour && !services.any(|service| service.profile.kind.is_bed())
}

#[cfg(test)]
mod tests {
    use super::*;
    use ledger::EventKind;
    use ledger::model::{Author, FeatureLevel};

    /// Records that the login `desk` accessed the data of `people` different people on `day`, once
    /// each.
    fn add(
        counts: &mut RuleCounts,
        desk: u64,
        day: u16,
        kind: AccessKind,
        people: u32,
        night: bool,
    ) {
        for number in (1..=people).rev() {
            let viewer = Author { principal: desk, role: Role::Desk };
            let event = Event {
                revision: Revision(number.into()),
                moment: Day(day).start(),
                facility: None,
                author: Some(viewer),
                caller_facility: None,
                policy: None,
                kind: EventKind::LevelRaised { level: FeatureLevel::FIRST },
            };
            let person = NonZeroU128::new(number.into()).map(PersonId);
            let basis = Some(BasisKind::Emergency);
            counts.add(&event, &Access { viewer, kind, person, basis }, || night);
        }
    }

    #[test]
    fn each_rule_matches_from_its_threshold_within_one_day() {
        for (kind, night, rule, threshold) in [
            (AccessKind::Read, false, FindingRule::ManyPeople, 50),
            (AccessKind::Read, true, FindingRule::Night, 10),
            (AccessKind::Rejected, false, FindingRule::Rejections, 10),
            (AccessKind::Booking, false, FindingRule::Emergencies, 5),
            (AccessKind::StaffStatement, false, FindingRule::StaffStatements, 5),
        ] {
            let mut counts = RuleCounts::default();
            add(&mut counts, 1, 9_001, kind, threshold, night);
            add(&mut counts, 1, 9_000, kind, threshold - 1, night);
            add(&mut counts, 1, 9_000, kind, 1, night);
            let found = counts.findings().into_iter().map(|it| (it.id.day, it.id.rule, it.count));
            assert_eq!(Vec::from_iter(found), [(Day(9_001), rule, threshold)]);
        }
    }

    #[test]
    fn own_patients_do_not_count_for_a_facilitys_staff() {
        for (role, own_patients, expected) in [
            (Role::Facility, 80, None),
            (Role::Facility, 31, None),
            (Role::Facility, 30, Some(50)),
            (Role::Desk, 80, Some(80)),
        ] {
            let login = Author { principal: 1, role };
            let id = FindingId { day: Day(9_000), login, rule: FindingRule::ManyPeople };
            let items = (1..=80).map(|person| (person, Revision(1))).collect();
            let mut counts = RuleCounts::default();
            counts.0.insert(id, RuleCount { facility: Some(FacilityId(0)), items });
            counts.discount_own_patients(|_, _, person| person.key() <= own_patients);
            assert_eq!(counts.findings().first().map(|it| it.count), expected);
        }
    }

    #[test]
    fn busy_peers_raise_the_threshold_but_an_outlier_does_not() {
        let mut counts = RuleCounts::default();
        for (desk, people) in [(1, 60), (2, 70), (3, 80), (4, 350)] {
            add(&mut counts, desk, 9_000, AccessKind::Read, people, false);
        }
        let [found] = counts.findings()[..] else { panic!("only the outlier is unusual") };
        assert_eq!(
            (found.id.login.principal, found.peer_median, found.threshold),
            (4, Some(70), 350)
        );
        assert_eq!(median_without(&[3, 500], 500), Some(3));
        assert_eq!(median_without(&[3, 500], 3), Some(500));
        assert_eq!(median_without(&[500], 500), None);
    }
}

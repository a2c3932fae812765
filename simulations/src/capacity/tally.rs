//! Counts patient outcomes, using only the journal's events and the catalogue.

use super::balance::Balance;
use super::patient::{Lane, VISIT_LATEST_SECONDS};
use super::scenario::Scenario;
use super::spread::Spread;
use ledger::model::{
    CommitmentId, Decision, InstitutionCode, Moment, NeedKind, PersonId, ReferralId, ReferralTimes,
    ServiceId, Triage,
};
use ledger::{Event, Happening, Referred, View};
use std::collections::BTreeMap;
use std::sync::Arc;

/// Maximum travel time to a place that counts as nearby, in seconds.
pub const REACH_SECONDS: u32 = 2 * 3_600;

/// The key by which patients are grouped.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Group {
    /// The patient category.
    pub lane: Lane,
    /// The institution that covers the patients.
    pub home: InstitutionCode,
    /// The INEGI number of the state where the place was requested.
    pub state: u8,
}

/// The outcomes of a group. Each request is counted in exactly one of `near`, `far`, `late` and
/// `none`.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Counts {
    /// Number of requests.
    pub asked: u64,
    /// Patients who got a nearby place within the triage target.
    pub near: u64,
    /// Patients who got a distant place within the triage target.
    pub far: u64,
    /// Patients who got a place after the triage target.
    pub late: u64,
    /// Patients who got no place.
    pub none: u64,
    /// Patients who got a place at another institution.
    pub crossed: u64,
    /// Minutes until a place was booked.
    pub minutes: Spread,
    /// Hours until arrival, or until the visit started.
    pub hours: Spread,
    /// Straight-line distance to the place, in kilometres.
    pub kilometres: Spread,
}

impl Counts {
    /// Adds the counts of another group.
    pub fn merge(&mut self, other: &Self) {
        let Self { asked, near, far, late, none, crossed, minutes, hours, kilometres } = other;
        self.asked += asked;
        self.near += near;
        self.far += far;
        self.late += late;
        self.none += none;
        self.crossed += crossed;
        self.minutes.merge(minutes);
        self.hours.merge(hours);
        self.kilometres.merge(kilometres);
    }

    /// Returns the number of patients without a timely, nearby place.
    #[must_use]
    pub const fn wanting(&self) -> u64 {
        self.asked - self.near
    }
}

/// The outcomes of all patients.
#[derive(Debug, Default)]
pub struct Tally {
    start: Moment,
    counted_from: Moment,
    days: u32,
    homes: BTreeMap<PersonId, InstitutionCode>,
    open: BTreeMap<ReferralId, Case>,
    booked: BTreeMap<CommitmentId, ReferralId>,
    groups: BTreeMap<Group, Counts>,
    daily: BTreeMap<(Lane, u32), [u64; 2]>,
    balance: Balance,
}

/// A patient whose referral is still open.
#[derive(Clone, Debug)]
struct Case {
    asked: Moment,
    kind: NeedKind,
    state: Option<u8>,
    home: Option<InstitutionCode>,
    triage: Option<Triage>,
    decision: Option<Arc<Decision>>,
    place: Option<Found>,
}

/// The place that a patient was given.
#[derive(Clone, Copy, Debug)]
struct Found {
    service: ServiceId,
    at: Moment,
    metres: u32,
    way_seconds: u32,
    wait_seconds: u32,
    crossing: bool,
}

impl Tally {
    /// Creates empty counters for a scenario.
    #[must_use]
    pub fn new(scenario: &Scenario) -> Self {
        let warm = u64::from(scenario.warm_up) * 86_400;
        Self {
            start: scenario.start,
            counted_from: scenario.start.plus_seconds(warm),
            days: scenario.days,
            ..Self::default()
        }
    }

    /// Processes an event. `view` is the state after it.
    pub fn hear(&mut self, event: &Event, view: &View) {
        match &event.happening {
            Happening::AffiliationChanged { person, affiliation } => {
                self.homes.insert(*person, affiliation.institution);
            }
            Happening::Referral { referral, person, step } => {
                self.hear_of_referral(event.moment, *referral, *person, step, view);
            }
            Happening::Arrived { commitment, .. } => self.arrived(*commitment, view),
            Happening::Ended { commitment, .. } => drop(self.booked.remove(commitment)),
            _ => {}
        }
    }

    fn hear_of_referral(
        &mut self,
        moment: Moment,
        id: ReferralId,
        person: Option<PersonId>,
        step: &Referred,
        view: &View,
    ) {
        if let Referred::Requested { origin, need } = step {
            let home = person.and_then(|person| self.homes.remove(&person));
            let from = origin.and_then(|origin| view.facility(origin));
            let state = from.and_then(|from| state_of(from.profile.municipality));
            let (kind, triage, decision, place) = (need.kind, None, None, None);
            let case = Case { asked: moment, kind, state, home, triage, decision, place };
            self.open.insert(id, case);
            return;
        }
        let Some(case) = self.open.get_mut(&id) else { return };
        match step {
            Referred::Triaged { triage, .. } => case.triage = *triage,
            Referred::Decided { decision, .. } => case.decision = Some(decision.clone()),
            Referred::Accepted { service, commitment, .. } => {
                case.place = case.found(moment, *service);
                self.booked.insert(*commitment, id);
            }
            Referred::Reopened { .. } if matches!(case.kind, NeedKind::Bed { .. }) => {
                case.place = None;
            }
            Referred::Closed { .. } => {
                let case = self.open.remove(&id);
                case.into_iter().for_each(|case| self.count(&case));
            }
            _ => {}
        }
    }

    /// Adds an arrival to the exchange balance.
    fn arrived(&mut self, commitment: CommitmentId, view: &View) {
        let case = self.booked.get(&commitment).and_then(|id| self.open.get(id));
        let Some(case) = case.filter(|case| case.asked >= self.counted_from) else { return };
        let (Some(home), Some(found)) = (case.home, case.place) else { return };
        let service = view.service(found.service);
        let facility = service.and_then(|service| view.facility(service.facility));
        if let Some(profile) = facility.map(|facility| &facility.profile)
            && let Some(state) = state_of(profile.municipality)
        {
            self.balance.add(home, profile.institution, state);
        }
    }

    fn count(&mut self, case: &Case) {
        let (Some(home), Some(state), Some(triage)) = (case.home, case.state, case.triage) else {
            return;
        };
        let day = u32::try_from(case.asked.seconds_since(self.start) / 86_400).unwrap_or(u32::MAX);
        if case.asked < self.counted_from || day >= self.days {
            return;
        }
        let lane = Lane::of(case.kind, triage);
        let counts = self.groups.entry(Group { lane, home, state }).or_default();
        counts.asked += 1;
        let near = case.sort(triage, counts);
        let [asked, wanting] = self.daily.entry((lane, day)).or_default();
        *asked += 1;
        *wanting += u64::from(!near);
    }

    /// Counts all referrals that are still open, in their current state.
    #[must_use]
    pub fn finished(mut self) -> Self {
        for case in std::mem::take(&mut self.open).into_values() {
            self.count(&case);
        }
        self.homes.clear();
        self.booked.clear();
        self
    }

    /// Returns the outcomes of each group.
    #[must_use]
    pub const fn groups(&self) -> &BTreeMap<Group, Counts> {
        &self.groups
    }

    /// Returns the summed outcomes of a category's groups that match `fits`.
    #[must_use]
    pub fn sum(&self, lane: Lane, fits: impl Fn(&Group) -> bool) -> Counts {
        let mut sum = Counts::default();
        let chosen = self.groups.iter().filter(|(group, _)| group.lane == lane && fits(group));
        chosen.for_each(|(_, counts)| sum.merge(counts));
        sum
    }

    /// Returns a category's number of requests on a day, and of those without a timely, nearby
    /// place.
    #[must_use]
    pub fn day(&self, lane: Lane, day: u32) -> [u64; 2] {
        self.daily.get(&(lane, day)).copied().unwrap_or_default()
    }

    /// Returns the exchange balance.
    #[must_use]
    pub const fn balance(&self) -> &Balance {
        &self.balance
    }
}

impl Case {
    /// Returns the accepted place, with the distance and times from the routing decision.
    fn found(&self, at: Moment, service: ServiceId) -> Option<Found> {
        let decision = self.decision.as_ref()?;
        let row = decision.rows.iter().find(|row| row.service == service)?;
        Some(Found {
            service,
            at,
            metres: row.metres,
            way_seconds: row.way_seconds,
            wait_seconds: row.wait_seconds,
            crossing: row.crossing,
        })
    }

    /// Adds the case's outcome to `counts`. Returns whether the place was timely and nearby.
    fn sort(&self, triage: Triage, counts: &mut Counts) -> bool {
        let Some(found) = self.place else {
            counts.none += 1;
            return false;
        };
        let seconds = found.at.seconds_since(self.asked);
        let (in_time, near) = (seconds <= within(self.kind, triage), found.is_near());
        match (in_time, near) {
            (false, _) => counts.late += 1,
            (true, false) => counts.far += 1,
            (true, true) => counts.near += 1,
        }
        counts.crossed += u64::from(found.crossing);
        let there = seconds + u64::from(found.way_seconds.max(found.wait_seconds));
        counts.minutes.add(narrow(seconds / 60));
        counts.hours.add(narrow(there / 3_600));
        counts.kilometres.add(found.metres / 1_000);
        in_time && near
    }
}

impl Found {
    const fn is_near(&self) -> bool {
        self.way_seconds <= REACH_SECONDS
    }
}

/// Returns the target time for booking a place, in seconds: the IMSS triage times for beds. Visits
/// are not urgent and have the whole agenda horizon.
fn within(kind: NeedKind, triage: Triage) -> u64 {
    match kind {
        NeedKind::Bed { .. } => ReferralTimes::usual().within.of(triage).max(60),
        NeedKind::Slot { .. } => VISIT_LATEST_SECONDS,
    }
}

fn state_of(municipality: u16) -> Option<u8> {
    u8::try_from(municipality / 1_000).ok()
}

fn narrow(number: u64) -> u32 {
    u32::try_from(number).unwrap_or(u32::MAX)
}

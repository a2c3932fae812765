//! What came of everybody, read from the journal's events and the catalogue alone.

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

/// A place is near when the way there takes at most so many seconds.
pub const REACH_SECONDS: u32 = 2 * 3_600;

/// Who is counted together.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Group {
    /// By what rules they cross institutions.
    pub lane: Lane,
    /// The institution that answers for them.
    pub home: InstitutionCode,
    /// The state where the place was asked for, by INEGI's number.
    pub state: u8,
}

/// What came of a group. Everybody who asked is in one of the four that follow.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Counts {
    /// Patients.
    pub asked: u64,
    /// A place within the triage's time, near.
    pub near: u64,
    /// A place within the triage's time, far.
    pub far: u64,
    /// A place later.
    pub late: u64,
    /// No place.
    pub none: u64,
    /// Of those with a place, at another institution than their own.
    pub crossed: u64,
    /// Minutes until a place was booked.
    pub minutes: Spread,
    /// Hours until they were there, or their visit began.
    pub hours: Spread,
    /// Kilometres to it, as the crow flies.
    pub kilometres: Spread,
}

impl Counts {
    /// All of another's too.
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

    /// Those without a place in time and near.
    #[must_use]
    pub const fn wanting(&self) -> u64 {
        self.asked - self.near
    }
}

/// What came of everybody.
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

/// A patient whose referral is not over.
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

/// A place that was found.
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
    /// Of a scenario that begins.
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

    /// Hears of something that happened; the view is as it is afterwards.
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

    /// Somebody is treated by an institution.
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

    /// Everybody who is still under way is counted as they are now.
    #[must_use]
    pub fn finished(mut self) -> Self {
        for case in std::mem::take(&mut self.open).into_values() {
            self.count(&case);
        }
        self.homes.clear();
        self.booked.clear();
        self
    }

    /// What came of each group.
    #[must_use]
    pub const fn groups(&self) -> &BTreeMap<Group, Counts> {
        &self.groups
    }

    /// What came of those of a lane who fit.
    #[must_use]
    pub fn sum(&self, lane: Lane, fits: impl Fn(&Group) -> bool) -> Counts {
        let mut sum = Counts::default();
        let chosen = self.groups.iter().filter(|(group, _)| group.lane == lane && fits(group));
        chosen.for_each(|(_, counts)| sum.merge(counts));
        sum
    }

    /// By day: how many of a lane asked, and how many had no place in time and near.
    #[must_use]
    pub fn day(&self, lane: Lane, day: u32) -> [u64; 2] {
        self.daily.get(&(lane, day)).copied().unwrap_or_default()
    }

    /// Who treated whose patients.
    #[must_use]
    pub const fn balance(&self) -> &Balance {
        &self.balance
    }
}

impl Case {
    /// The place that a facility gave, with what its decision knew of it.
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

    /// Counts in which way it ended; whether in time and near.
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

/// Within how many seconds a place is to be booked: the times of IMSS's triage. A visit has as long
/// as its agendas reach, for nobody is in danger.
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

//! Counts patient outcomes, using only the journal's events and the catalogue.

use super::balance::TreatmentBalance;
use super::histogram::Histogram;
use super::patient::{Category, VISIT_LATEST_SECONDS};
use super::scenario::Scenario;
use ledger::model::{
    CommitmentId, Decision, InstitutionCode, Moment, NeedKind, PersonId, ReferralId, ReferralTimes,
    ServiceId, Triage,
};
use ledger::{Event, EventKind, ReferralEvent, View};
use std::collections::BTreeMap;
use std::sync::Arc;

/// Maximum travel time to a place that counts as nearby, in seconds.
pub const NEARBY_SECONDS: u32 = 2 * 3_600;

/// The key by which patients' outcomes are grouped: category, covering institution and state.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct GroupKey {
    /// The patient category.
    pub category: Category,
    /// The institution that covers the patients.
    pub home: InstitutionCode,
    /// The INEGI number of the state where the place was requested.
    pub state: u8,
}

/// The outcomes of a group of patients. Each request is counted in exactly one of `near`, `far`,
/// `late` and `unplaced`.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct OutcomeCounts {
    /// Number of requests.
    pub requests: u64,
    /// Patients who got a nearby place within the target time for their triage level.
    pub near: u64,
    /// Patients who got a distant place within the target time for their triage level.
    pub far: u64,
    /// Patients who got a place only after the target time for their triage level.
    pub late: u64,
    /// Patients who got no place.
    pub unplaced: u64,
    /// Patients who got a place at another institution.
    pub crossed: u64,
    /// Minutes until a place was booked.
    pub minutes_to_booking: Histogram,
    /// Hours until arrival, or until the visit started.
    pub hours_to_arrival: Histogram,
    /// Straight-line distance to the place, in kilometres.
    pub kilometres: Histogram,
}

impl OutcomeCounts {
    /// Adds the counts of another group.
    pub fn merge(&mut self, other: &Self) {
        let Self {
            requests,
            near,
            far,
            late,
            unplaced,
            crossed,
            minutes_to_booking,
            hours_to_arrival,
            kilometres,
        } = other;
        self.requests += requests;
        self.near += near;
        self.far += far;
        self.late += late;
        self.unplaced += unplaced;
        self.crossed += crossed;
        self.minutes_to_booking.merge(minutes_to_booking);
        self.hours_to_arrival.merge(hours_to_arrival);
        self.kilometres.merge(kilometres);
    }

    /// Returns the number of patients without a timely, nearby place.
    #[must_use]
    pub const fn unmet_count(&self) -> u64 {
        self.requests - self.near
    }
}

/// The outcomes of all patients.
#[derive(Debug, Default)]
pub struct Counters {
    start: Moment,
    counted_from: Moment,
    days: u32,
    home_institutions: BTreeMap<PersonId, InstitutionCode>,
    open: BTreeMap<ReferralId, OpenCase>,
    booked: BTreeMap<CommitmentId, ReferralId>,
    groups: BTreeMap<GroupKey, OutcomeCounts>,
    daily: BTreeMap<(Category, u32), [u64; 2]>,
    balance: TreatmentBalance,
}

/// A patient whose referral is still open.
#[derive(Clone, Debug)]
struct OpenCase {
    requested_at: Moment,
    kind: NeedKind,
    state: Option<u8>,
    home: Option<InstitutionCode>,
    triage: Option<Triage>,
    decision: Option<Arc<Decision>>,
    place: Option<Placement>,
}

/// The place that a patient was given.
#[derive(Clone, Copy, Debug)]
struct Placement {
    service: ServiceId,
    at: Moment,
    metres: u32,
    travel_seconds: u32,
    wait_seconds: u32,
    crossing: bool,
}

impl Counters {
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
    pub fn on_event(&mut self, event: &Event, view: &View) {
        match &event.kind {
            EventKind::AffiliationChanged { person, affiliation } => {
                self.home_institutions.insert(*person, affiliation.institution);
            }
            EventKind::Referral { referral, person, event: referral_event } => {
                self.on_referral_event(event.moment, *referral, *person, referral_event, view);
            }
            EventKind::Arrived { commitment, .. } => self.on_arrival(*commitment, view),
            EventKind::Ended { commitment, .. } => drop(self.booked.remove(commitment)),
            _ => {}
        }
    }

    fn on_referral_event(
        &mut self,
        moment: Moment,
        id: ReferralId,
        person: Option<PersonId>,
        referral_event: &ReferralEvent,
        view: &View,
    ) {
        if let ReferralEvent::Requested { need, .. } = referral_event {
            let home = person.and_then(|person| self.home_institutions.remove(&person));
            let origin = view.referral(id).and_then(|referral| referral.known_at);
            let from = origin.and_then(|origin| view.facility(origin));
            let state = from.and_then(|from| state_of_municipality(from.profile.municipality));
            let kind = need.kind;
            let triage = None;
            let decision = None;
            let place = None;
            let case =
                OpenCase { requested_at: moment, kind, state, home, triage, decision, place };
            self.open.insert(id, case);
            return;
        }
        let Some(case) = self.open.get_mut(&id) else { return };
        match referral_event {
            ReferralEvent::Triaged { triage, .. } => case.triage = *triage,
            ReferralEvent::Decided { decision, .. } => case.decision = Some(decision.clone()),
            ReferralEvent::Accepted { service, commitment, .. } => {
                case.place = case.placement(moment, *service);
                self.booked.insert(*commitment, id);
            }
            ReferralEvent::Reopened { .. } if matches!(case.kind, NeedKind::Bed { .. }) => {
                case.place = None;
            }
            ReferralEvent::Closed { .. } => {
                let case = self.open.remove(&id);
                case.into_iter().for_each(|case| self.count(&case));
            }
            _ => {}
        }
    }

    /// Records a patient's arrival in the exchange balance, which counts how many patients of each
    /// institution were treated by each other one.
    fn on_arrival(&mut self, commitment: CommitmentId, view: &View) {
        let Some(case) = self
            .booked
            .get(&commitment)
            .and_then(|id| self.open.get(id))
            .filter(|case| case.requested_at >= self.counted_from)
        else {
            return;
        };
        let (Some(home), Some(placement)) = (case.home, case.place) else { return };
        let service = view.service(placement.service);
        let facility = service.and_then(|service| view.facility(service.facility));
        if let Some(profile) = facility.map(|facility| &facility.profile)
            && let Some(state) = state_of_municipality(profile.municipality)
        {
            self.balance.add(home, profile.institution, state);
        }
    }

    fn count(&mut self, case: &OpenCase) {
        let (Some(home), Some(state), Some(triage)) = (case.home, case.state, case.triage) else {
            return;
        };
        let day =
            u32::try_from(case.requested_at.seconds_since(self.start) / 86_400).unwrap_or(u32::MAX);
        if case.requested_at < self.counted_from || day >= self.days {
            return;
        }
        let category = Category::from_need(case.kind, triage);
        let counts = self.groups.entry(GroupKey { category, home, state }).or_default();
        counts.requests += 1;
        let near = case.count_outcome(triage, counts);
        let [requests, unmet] = self.daily.entry((category, day)).or_default();
        *requests += 1;
        *unmet += u64::from(!near);
    }

    /// Counts all referrals that are still open, in their current state.
    #[must_use]
    pub fn count_open_referrals(mut self) -> Self {
        for case in std::mem::take(&mut self.open).into_values() {
            self.count(&case);
        }
        self.home_institutions.clear();
        self.booked.clear();
        self
    }

    /// Returns the outcomes of each group of patients: by category, covering institution and state.
    #[must_use]
    pub const fn groups(&self) -> &BTreeMap<GroupKey, OutcomeCounts> {
        &self.groups
    }

    /// Returns the summed outcomes of the patients in `category` whose `GroupKey` matches `filter`.
    #[must_use]
    pub fn sum(&self, category: Category, filter: impl Fn(&GroupKey) -> bool) -> OutcomeCounts {
        let mut sum = OutcomeCounts::default();
        let chosen =
            self.groups.iter().filter(|(group, _)| group.category == category && filter(group));
        chosen.for_each(|(_, counts)| sum.merge(counts));
        sum
    }

    /// Returns two counts for a category on one day: all requests, and the requests that got no
    /// timely, nearby place.
    #[must_use]
    pub fn daily_counts(&self, category: Category, day: u32) -> [u64; 2] {
        self.daily.get(&(category, day)).copied().unwrap_or_default()
    }

    /// Returns the exchange balance: how many patients of each institution were treated by each
    /// other one.
    #[must_use]
    pub const fn balance(&self) -> &TreatmentBalance {
        &self.balance
    }
}

impl OpenCase {
    /// Returns the accepted place, with the distance and times from the routing decision.
    fn placement(&self, at: Moment, service: ServiceId) -> Option<Placement> {
        let decision = self.decision.as_ref()?;
        let row = decision.rows.iter().find(|row| row.service == service)?;
        Some(Placement {
            service,
            at,
            metres: row.metres,
            travel_seconds: row.travel_seconds,
            wait_seconds: row.wait_seconds,
            crossing: row.crossing,
        })
    }

    /// Adds the case's outcome to `counts`. Returns whether the place was timely and nearby.
    fn count_outcome(&self, triage: Triage, counts: &mut OutcomeCounts) -> bool {
        let Some(placement) = self.place else {
            counts.unplaced += 1;
            return false;
        };
        let seconds = placement.at.seconds_since(self.requested_at);
        let in_time = seconds <= target_seconds(self.kind, triage);
        let near = placement.is_near();
        match (in_time, near) {
            (false, _) => counts.late += 1,
            (true, false) => counts.far += 1,
            (true, true) => counts.near += 1,
        }
        counts.crossed += u64::from(placement.crossing);
        let until_arrival =
            seconds + u64::from(placement.travel_seconds.max(placement.wait_seconds));
        counts.minutes_to_booking.add(saturating_u32(seconds / 60));
        counts.hours_to_arrival.add(saturating_u32(until_arrival / 3_600));
        counts.kilometres.add(placement.metres / 1_000);
        in_time && near
    }
}

impl Placement {
    const fn is_near(&self) -> bool {
        self.travel_seconds <= NEARBY_SECONDS
    }
}

/// Returns the target time for booking a place, in seconds. Beds use the IMSS triage times. Visits
/// are not urgent, so their target is `VISIT_LATEST_SECONDS`.
fn target_seconds(kind: NeedKind, triage: Triage) -> u64 {
    match kind {
        NeedKind::Bed { .. } => ReferralTimes::standard().within.seconds_for(triage).max(60),
        NeedKind::Slot { .. } => VISIT_LATEST_SECONDS,
    }
}

fn state_of_municipality(municipality: u16) -> Option<u8> {
    u8::try_from(municipality / 1_000).ok()
}

fn saturating_u32(number: u64) -> u32 {
    u32::try_from(number).unwrap_or(u32::MAX)
}

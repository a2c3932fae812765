//! Follows a referral until its waits have ended. Times are Unix seconds.

use crate::catalogue::Catalogue;
use crate::counts::{Counts, Key, Measure, NO_FACILITY, Wait};
use ledger::model::{CommitmentId, Moment, NeedKind, Pathway, Stage, TreatmentTier};
use ledger::{Event, EventKind, ReferralEvent};
use prost::Message;

/// How long a referral is remembered after its last change, so that a correction still finds it.
const RETENTION_SECONDS: u64 = ledger::limits::CLOSED_REFERRAL_RETENTION_SECONDS;

/// An acceptance or an arrival.
#[derive(Clone, Copy, PartialEq, Message)]
struct Milestone {
    #[prost(uint32, tag = "1")]
    facility: u32,
    #[prost(uint64, tag = "2")]
    time: u64,
    #[prost(uint64, tag = "3")]
    booking: u64,
}

/// A referral's progress.
#[derive(Clone, PartialEq, Message)]
pub struct Progress {
    #[prost(uint32, tag = "1")]
    origin: u32,
    #[prost(uint64, tag = "2")]
    requested: u64,
    #[prost(uint64, tag = "3")]
    changed: u64,
    /// `None` for a bed.
    #[prost(uint32, optional, tag = "4")]
    specialty: Option<u32>,
    #[prost(uint32, optional, tag = "5")]
    pathway: Option<u32>,
    #[prost(uint32, optional, tag = "6")]
    limit_seconds: Option<u32>,
    #[prost(uint64, optional, tag = "20")]
    onset: Option<u64>,
    #[prost(bool, tag = "7")]
    has_primary_treatment: bool,
    #[prost(message, optional, tag = "8")]
    accepted: Option<Milestone>,
    #[prost(message, optional, tag = "9")]
    arrived: Option<Milestone>,
    #[prost(uint64, optional, tag = "10")]
    closed: Option<u64>,
    /// Whether the hospital lacked a required capability when the patient arrived.
    #[prost(bool, tag = "11")]
    lacked_capability: bool,
    /// Whether the patient was injured in an incident, as opposed to evacuated.
    #[prost(bool, tag = "21")]
    is_casualty: bool,
    #[prost(bool, tag = "22")]
    is_emergency: bool,
}

impl Progress {
    pub fn new(request: &Event) -> Self {
        let origin = request.facility.or(request.caller_facility).map_or(NO_FACILITY, |id| id.0);
        Self { origin, requested: request.moment.seconds(), ..Self::default() }
    }

    /// Returns the facility for which its waits count.
    pub const fn origin(&self) -> u32 {
        self.origin
    }

    /// Returns the time of the request, unless a facility has already accepted it.
    pub fn unaccepted_since(&self) -> Option<u64> {
        self.accepted.is_none().then_some(self.requested)
    }

    /// Applies a change, and counts the difference that it makes to the referral's outcomes.
    pub fn apply(
        &mut self,
        catalogue: &dyn Catalogue,
        command: &[Event],
        event: &Event,
        change: &ReferralEvent,
        counts: &mut Counts,
    ) {
        let before = self.outcomes();
        let time = event.moment.seconds();
        let facility = event.facility.map_or(NO_FACILITY, |id| id.0);
        self.changed = time;
        match change {
            ReferralEvent::Requested { need, .. } => {
                if let NeedKind::Slot { specialty, .. } = need.kind {
                    self.specialty = Some(specialty.0.into());
                }
                self.pathway = need.pathway.map(|pathway| pathway as u32);
                self.onset = need.onset.map(Moment::seconds);
                if self.onset.is_some() || self.limit_seconds.is_none() {
                    self.limit_seconds = catalogue.pathway_limit(need).or(self.limit_seconds);
                }
            }
            // Only an evacuation's referrals have an origin.
            ReferralEvent::JoinedIncident { .. } => self.is_casualty = event.facility.is_none(),
            ReferralEvent::Triaged { triage, suggested } => {
                let mut levels = triage.iter().copied().chain(suggested.map(|it| it.triage));
                self.is_emergency = levels.any(|level| catalogue.is_emergency(level));
            }
            ReferralEvent::Decided { decision, .. } if self.arrived.is_none() => {
                if let Some(treatment) = decision.treatment {
                    self.limit_seconds = Some(treatment.limit_seconds);
                    self.has_primary_treatment = treatment.tier == TreatmentTier::Primary;
                }
            }
            ReferralEvent::Accepted { commitment, .. } => {
                self.accepted.get_or_insert(Milestone { facility, time, booking: commitment.0 });
            }
            ReferralEvent::Advanced { stage, commitment, .. } => {
                self.closed = None;
                if *stage >= Stage::Arrived {
                    if self.arrived.is_none() {
                        let (stated, lacked_capability) = arrival_facts(command, *commitment);
                        let time = stated.map_or(time, Moment::seconds);
                        self.arrived = Some(Milestone { facility, time, booking: commitment.0 });
                        self.lacked_capability = lacked_capability;
                    }
                } else {
                    // With another booking, this is a later transfer and not an undone arrival.
                    self.arrived.take_if(|arrival| arrival.booking == commitment.0);
                }
            }
            ReferralEvent::Reopened { .. } | ReferralEvent::CloseUndone => self.closed = None,
            ReferralEvent::Closed { .. } => self.closed = Some(time),
            _ => {}
        }
        let after = self.outcomes();
        if before != after {
            before.into_iter().flatten().for_each(|key| counts.add(key, -1));
            after.into_iter().flatten().for_each(|key| counts.add(key, 1));
        }
    }

    /// Returns the referral's two waits, each with what ended it.
    fn waits(&self) -> [(Wait, Option<Milestone>); 2] {
        let place = match self.specialty {
            Some(_) => (Wait::Appointment, self.accepted),
            None => (Wait::Bed, self.arrived),
        };
        [(Wait::Acceptance, self.accepted), place]
    }

    fn wait_key(&self, facility: u32, measure: Measure) -> Key {
        Key::new(facility, measure, self.specialty.unwrap_or(0) as u16)
    }

    fn pathway_key(&self, facility: u32, measure: Measure) -> Option<Key> {
        // The trauma pathway does not apply to a minor casualty, who is sent to another hospital.
        let pathway = self.pathway?;
        let is_minor = self.is_casualty && !self.is_emergency && pathway == Pathway::Trauma as u32;
        (!is_minor).then(|| Key::new(facility, measure, pathway as u16))
    }

    fn is_late_at(&self, time: u64) -> bool {
        let start = self.onset.unwrap_or(self.requested);
        self.limit_seconds.is_some_and(|limit| time > start + u64::from(limit))
    }

    fn outcomes(&self) -> [Option<Key>; 3] {
        let [acceptance, place] = self.waits().map(|(wait, end)| match end {
            // The booking counts an appointment.
            Some(_) if wait == Wait::Appointment => None,
            Some(end) => {
                let key = self.wait_key(end.facility, Measure::Served(wait));
                Some(key.lasting(self.requested, end.time))
            }
            None if self.closed.is_some() => {
                Some(self.wait_key(self.origin, Measure::Unserved(wait)))
            }
            None => None,
        });
        let could_treat = self.has_primary_treatment && !self.lacked_capability;
        let pathway = match (self.arrived, self.closed) {
            (Some(end), _) if could_treat && !self.is_late_at(end.time) => {
                self.pathway_key(end.facility, Measure::PathwayMet)
            }
            (Some(end), _) => self.pathway_key(end.facility, Measure::PathwayMissed),
            (None, Some(time)) if self.is_late_at(time) => {
                self.pathway_key(self.origin, Measure::PathwayMissed)
            }
            (None, _) => None,
        };
        [acceptance, place, pathway]
    }

    /// Counts the waits that have not ended at `now`.
    pub fn count_waiting(&self, now: u64, counts: &mut Counts) {
        if self.closed.is_some() {
            return;
        }
        for (wait, _) in self.waits().into_iter().filter(|(_, end)| end.is_none()) {
            let key = self.wait_key(self.origin, Measure::Waiting(wait));
            counts.add(key.lasting(self.requested, now), 1);
        }
        if self.arrived.is_none()
            && self.is_late_at(now)
            && let Some(key) = self.pathway_key(self.origin, Measure::PathwayOverdue)
        {
            counts.add(key, 1);
        }
    }

    /// Whether no later event can change the referral's outcomes.
    pub fn is_final(&self, now: u64) -> bool {
        let has_ended = self.closed.is_some() || self.waits().iter().all(|(_, end)| end.is_some());
        has_ended && now > self.changed + RETENTION_SECONDS
    }
}

/// Returns the time that staff gave for an arrival, and whether the hospital lacked a capability.
fn arrival_facts(command: &[Event], booking: CommitmentId) -> (Option<Moment>, bool) {
    for event in command {
        if let EventKind::Arrived { commitment, lacks_capability, time, .. } = event.kind
            && commitment == booking
        {
            return (time, lacks_capability.is_some());
        }
    }
    (None, false)
}

//! Search queries: the need and the requester.

use ledger::model::{
    Booker, CommitmentId, FacilityId, InstitutionCode, Level, Moment, Need, NeedKind, Overcapacity,
    Patient, Place, QueueClass, QueuePriority, Service, ServiceId, ServiceKind, TreatmentTier,
    Triage,
};
use ledger::{Requester, View};
use std::fmt::Debug;
use std::sync::Arc;

/// The times at which a patient can attend, in the facility's local time.
pub trait TimePreference: Debug + Send + Sync {
    /// Returns the intervals between `earliest` and `latest` in which an acceptable slot may start,
    /// for a facility in time zone `zone`: one interval per day, in order.
    fn intervals(&self, zone: &str, earliest: Moment, latest: Moment) -> Arc<[(Moment, Moment)]>;
}

/// What a search for a bed looks for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Goal {
    /// The best wards for the patient.
    Recommend,
    /// The best wards that give one treatment of the need's pathway.
    Tier(TreatmentTier),
    /// The nearest wards that staff may choose, whatever their hospitals' capabilities.
    Nearest,
    /// The same, as if the patient were an emergency.
    Stabilise,
}

impl Goal {
    /// Whether a ward's drawbacks affect the order.
    pub(crate) const fn is_ranked(self) -> bool {
        matches!(self, Self::Recommend | Self::Tier(_))
    }
}

/// A search query: the need and the requester.
#[derive(Clone, Debug)]
pub struct Query {
    /// What a search for a bed looks for.
    pub goal: Goal,
    /// The bed or appointment that is needed.
    pub need: Need,
    /// The requester's details that determine the legal basis.
    pub requester: Requester,
    /// Whether the search only shows availability. Such a search needs no person, even if the
    /// policy requires one for a booking.
    pub availability_only: bool,
    /// The caller who would book. Slots in quotas that this caller may not use are excluded.
    pub booker: Booker,
    /// The requester's queue priority, set if the place found would be held or booked immediately.
    /// A place then counts as full if its remaining capacity is reserved for open invitations of
    /// higher-priority patients.
    pub priority: Option<QueuePriority>,
    /// The acceptable times for slots. `None` accepts any time.
    pub time_preference: Option<Arc<dyn TimePreference>>,
    /// The patient's other appointments, which a slot must not overlap.
    pub busy: Vec<Place>,
    /// The bed that awaits the patient, which is not ahead of them in its hospital's queue.
    pub own_booking: Option<CommitmentId>,
    /// Additional visits that the patient needs at the same facility on the same day. A day here is
    /// one of the intervals that `time_preference` returns.
    pub extra_visits: Vec<ServiceKind>,
    /// Maximum distance in a straight line, in metres; 0 for any.
    pub radius_metres: u32,
    /// Maximum travel time, in seconds; 0 for any.
    pub max_travel_seconds: u32,
    /// The time since the referral's request, in seconds.
    pub elapsed_seconds: u32,
    /// Whether to include the services to which no road leads, as staff may have an aircraft.
    pub include_unreachable: bool,
    /// Only facilities of these institutions; empty for all.
    pub institutions: Vec<InstitutionCode>,
    /// The facility where the patient is already known.
    pub known_at_facility: Option<FacilityId>,
    /// The facility that refers the patient. Its services are excluded.
    pub origin: Option<FacilityId>,
    /// The services to skip because they have already declined the patient, sorted by ID.
    pub skipped_services: Vec<ServiceId>,
    /// Institutions for which the patient has already denied consent. Consent is not requested for
    /// them again.
    pub denied_institutions: Vec<InstitutionCode>,
    /// Whether to include full wards even without an emergency and a rule for overcapacity.
    pub include_full: bool,
    /// How an emergency's wait at a hospital is estimated.
    pub queue_class: QueueClass,
    /// The free beds that each ward keeps for emergencies. A ward with no more counts as full.
    pub spared_beds: u32,
    /// The triage level of a casualty whose hospital is chosen by what it can do for the injured.
    pub casualty: Option<Triage>,
    /// Whether to count exclusion reasons for the services that the search skipped.
    pub count_exclusions: bool,
    /// Whether to count each candidate's free slots. If not, `Candidate::free_places` is 1 for a
    /// slot.
    pub count_free_slots: bool,
    /// The number of candidates to return, capped at
    /// [`CANDIDATES_MAX`](crate::limits::CANDIDATES_MAX).
    pub limit: usize,
}

impl Query {
    /// Returns a query for `need` with no distance limit and no specific patient.
    #[must_use]
    pub fn new(need: Need, limit: usize) -> Self {
        Self {
            goal: Goal::Recommend,
            need,
            requester: Requester::default(),
            availability_only: false,
            booker: Booker::default(),
            priority: None,
            time_preference: None,
            busy: Vec::new(),
            own_booking: None,
            extra_visits: Vec::new(),
            radius_metres: 0,
            max_travel_seconds: 0,
            elapsed_seconds: 0,
            include_unreachable: false,
            institutions: Vec::new(),
            known_at_facility: None,
            origin: None,
            skipped_services: Vec::new(),
            denied_institutions: Vec::new(),
            include_full: false,
            queue_class: QueueClass::Emergency,
            spared_beds: 0,
            casualty: None,
            count_exclusions: true,
            count_free_slots: true,
            limit,
        }
    }
}

impl Query {
    /// Describes the patient, if the query is for a bed.
    pub(crate) fn patient(&self, view: &View) -> Option<Patient> {
        self.need.patient(self.is_emergency(view) || self.goal == Goal::Stabilise)
    }

    /// Whether the patient's own triage level is an emergency.
    fn is_emergency(&self, view: &View) -> bool {
        self.requester.triage.is_some_and(|triage| view.is_emergency(triage))
            && !self.yields_to_emergencies()
    }

    /// Whether the patient counts as an emergency only because of an incident.
    pub(crate) fn yields_to_emergencies(&self) -> bool {
        self.queue_class == QueueClass::Yielding
    }

    /// Returns the policy's rule for full wards, if it applies to the patient.
    pub(crate) fn overcapacity<'a>(&self, view: &'a View) -> Option<&'a Overcapacity> {
        if !self.is_emergency(view) || !matches!(self.need.kind, NeedKind::Bed { .. }) {
            return None;
        }
        view.policy()?.1.referral.overcapacity.as_ref()
    }

    /// Returns whether the query limits distance or travel time.
    pub(crate) const fn has_travel_limit(&self) -> bool {
        self.radius_metres > 0 || self.max_travel_seconds > 0
    }

    /// Returns the intervals between two times in which a service's slots may start, in order.
    pub(crate) fn intervals(
        &self,
        view: &View,
        service: &Service,
        [earliest, latest]: [Moment; 2],
    ) -> Arc<[(Moment, Moment)]> {
        let Some(time_preference) = &self.time_preference else {
            return Arc::new([(earliest, latest)]);
        };
        let facility = view.facility(service.facility);
        facility.map_or_else(Arc::default, |facility| {
            time_preference.intervals(&facility.profile.zone, earliest, latest)
        })
    }

    /// Returns whether the query is for a teleconsultation.
    pub(crate) const fn is_teleconsultation(&self) -> bool {
        matches!(self.need.kind, NeedKind::Slot { remote: true, .. })
    }
}

/// Returns whether a facility's level of care is sufficient.
pub(crate) const fn is_level_sufficient(need: &Need, level: Level) -> bool {
    level as u8 >= need.level as u8
}

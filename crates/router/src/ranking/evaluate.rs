//! Checks one service against a query: it becomes a candidate, or is excluded for a reason.

use crate::geo::service_index::{IndexedService, ServiceIndex};
use crate::geo::travel_time::{TravelEstimator, Trip, bed_reservation_seconds};
use crate::limits::{NEAR_WINDOW_SECONDS, OFFLINE_PENALTY_SECONDS, SLOTS_SCANNED_MAX};
use crate::ranking::beds::assessment::{Assessment, Class};
use crate::ranking::beds::judge::Judge;
use crate::ranking::candidate::Candidate;
use crate::ranking::cost::{Cost, CostInputs};
use crate::ranking::exclusion::Exclusion;
use crate::ranking::query::{self, Query};
use crate::ranking::routing_of;
use ledger::limits::{ARRIVAL_SECONDS_DEFAULT, STALE_AFTER_SECONDS};
use ledger::model::{
    Agenda, AvailabilitySummary, Basis, BasisKind, FacilityId, InstitutionCode, Moment, NeedKind,
    Patient, Place, Purpose, Registered, Routing, Service, ServiceId, ServiceKind, SlotId, Ward,
};
use ledger::{HoldTarget, Requester, View};

/// A cheap first filter that uses only the catalogue and the availability summary. It excludes most
/// services.
#[derive(Clone, Copy)]
pub(crate) struct Prefilter<'a> {
    pub view: &'a View,
    query: &'a Query,
    /// The patient, if the query is for a bed.
    patient: Option<Patient>,
    pub includes_full: bool,
}

/// Evaluates services for one query at one time. It caches the legal-basis check per institution,
/// since many services share the result.
pub(crate) struct Evaluator<'a> {
    pub view: &'a View,
    pub query: &'a Query,
    pub now: Moment,
    pub routing: &'a Routing,
    pub travel: TravelEstimator<'a>,
    /// Whether the query is an emergency, in which case the cost has no penalties.
    pub emergency: bool,
    /// Whether to ignore the legal basis, to find out what consent would change.
    pub ignore_legal_basis: bool,
    /// The rules for wards, if the query is for a bed.
    pub judge: Option<Judge<'a>>,
    includes_full: bool,
    legal_checks: Vec<(InstitutionCode, LegalCheck)>,
}

/// The legal basis for holding a place at an institution now, or the reason why there is none.
type LegalCheck = Result<Option<Basis>, Exclusion>;

impl Prefilter<'_> {
    /// Returns a lower bound of the service's occupancy in thousandths, or the reason for excluding
    /// the service.
    pub fn check(&self, indexed: &IndexedService) -> Result<u16, Exclusion> {
        let requested = &self.query.institutions;
        if !requested.is_empty() && !requested.contains(&indexed.institution) {
            return Err(Exclusion::OtherInstitution);
        }
        let is_suitable = match (&self.patient, indexed.kind) {
            (Some(patient), ServiceKind::Bed(ward)) => patient.ward_alone(ward).is_some(),
            (_, kind) => kind.class() == self.query.need.kind.class(),
        };
        if !is_suitable {
            return Err(Exclusion::OtherType);
        }
        if !query::is_level_sufficient(&self.query.need, indexed.level)
            && !self.may_stabilise(indexed)
        {
            return Err(Exclusion::LowerLevel);
        }
        if self.query.origin == Some(indexed.facility) {
            return Err(Exclusion::Origin);
        }
        match self.view.availability(indexed.service) {
            AvailabilitySummary::Full if !self.includes_full => Err(Exclusion::Full),
            AvailabilitySummary::OutOfService => Err(Exclusion::OutOfService),
            AvailabilitySummary::Unreported => Err(Exclusion::NeverReported),
            AvailabilitySummary::Unavailable if indexed.kind.is_bed() => {
                Err(Exclusion::Unconfirmed)
            }
            AvailabilitySummary::Unavailable => Err(Exclusion::NoSlots),
            _ if self.query.skipped_services.binary_search(&indexed.service).is_ok() => {
                Err(Exclusion::Passed)
            }
            availability => Ok(availability.min_load_permille()),
        }
    }

    /// Whether a ward can receive the patient even if its hospital's level is too low.
    fn may_stabilise(&self, indexed: &IndexedService) -> bool {
        match (&self.patient, indexed.kind) {
            (Some(patient), ServiceKind::Bed(ward)) => {
                patient.can_be_received_in(ward, indexed.level)
            }
            _ => false,
        }
    }
}

impl<'a> Evaluator<'a> {
    pub fn new(index: &'a ServiceIndex, view: &'a View, query: &'a Query, now: Moment) -> Self {
        let routing = routing_of(view);
        let near = query.need.near;
        Self {
            view,
            query,
            now,
            routing,
            travel: TravelEstimator::new(routing, index.travel_times_from(near), near, now),
            emergency: query.requester.triage.is_some_and(|triage| view.is_emergency(triage)),
            ignore_legal_basis: false,
            judge: Judge::new(index, view, query, now),
            includes_full: query.include_full || query.overcapacity(view).is_some(),
            legal_checks: Vec::new(),
        }
    }

    pub fn prefilter(&self) -> Prefilter<'a> {
        Prefilter {
            view: self.view,
            query: self.query,
            patient: self.judge.as_ref().map(|judge| judge.patient),
            includes_full: self.includes_full,
        }
    }

    /// Builds the candidate for a service at this distance that passed the [`Prefilter`].
    pub fn evaluate(
        &mut self,
        indexed: &IndexedService,
        metres: Option<u32>,
    ) -> Result<Candidate, Exclusion> {
        let service = self.view.service(indexed.service).ok_or(Exclusion::Closed)?;
        if !self.query.need.suits_intake(service.intake) {
            return Err(Exclusion::OtherSex);
        }
        if service.intake.needs_order_from(self.query.booker) {
            return Err(Exclusion::OrderRequired);
        }
        let (place, start) = self.find_free_place(indexed.service, service)?;
        let trip = self.trip(indexed, metres)?;
        let cost_inputs = self.cost_inputs(indexed, service, start, metres, trip.seconds);
        let basis = self.legal_basis(indexed, service, start, cost_inputs.travel_seconds)?;
        let mut cost_inputs = CostInputs { crossing: basis.is_some(), ..cost_inputs };
        if self.query.max_travel_seconds > 0
            && cost_inputs.travel_seconds > self.query.max_travel_seconds
        {
            return Err(Exclusion::TooFar);
        }
        if self.emergency && start.is_none() {
            let travel = cost_inputs.travel_seconds;
            cost_inputs.wait_seconds = self.view.emergency_wait_seconds(
                indexed.service,
                travel,
                self.now,
                self.query.queue_class,
                self.query.own_booking,
            );
        }
        let assessment = match (&self.judge, &service.ward) {
            (Some(judge), Some(ward)) => {
                judge.assess(indexed, ward, cost_inputs.travel_seconds, cost_inputs.wait_seconds)?
            }
            _ => Assessment::FLAWLESS,
        };
        Ok(Candidate {
            assessment,
            is_unreachable: trip.is_unreachable,
            place,
            service: indexed.service,
            facility: indexed.facility,
            distance_metres: metres,
            is_travel_measured: trip.is_measured,
            cost_inputs,
            cost: Cost::compute(&cost_inputs, self.routing, self.emergency),
            basis: basis.map(|basis| basis.kind),
            free_places: service.ward.as_ref().map_or(1, Ward::available),
            last_report: service.ward.as_ref().map(|ward| ward.last_heard),
            is_report_stale: u64::from(cost_inputs.report_age_seconds) > STALE_AFTER_SECONDS,
        })
    }

    /// Returns a lower bound of a service's score without reading the service's record. It uses the
    /// distance, a lower bound of the occupancy, and `opens`, a lower bound for the start of the
    /// first free slot.
    pub fn min_score(
        &self,
        metres: Option<u32>,
        load_permille: u16,
        opens: Moment,
    ) -> (Class, u32) {
        let travel_metres = if self.query.is_teleconsultation() { None } else { metres };
        let travel_seconds =
            travel_metres.map_or(0, |travel_metres| self.travel.min_travel_seconds(travel_metres));
        let wait_seconds = saturating_u32(opens.seconds_since(self.now));
        let cost_inputs =
            CostInputs { travel_seconds, wait_seconds, load_permille, ..CostInputs::default() };
        let class = self.judge.as_ref().map_or(Class::Best, |it| it.best_class(travel_seconds));
        (class, Cost::compute(&cost_inputs, self.routing, self.emergency).total())
    }

    /// Returns a lower bound for the start of a service's next free slot. The stored bound ignores
    /// the slots for walk-ins and follow-ups, so this returns `Moment::ZERO` (no bound) if the
    /// requester can book those.
    pub fn earliest_opening(&self, service: ServiceId, at: FacilityId) -> Moment {
        if self.query.booker.counter == Some(at) || self.query.booker.is_follow_up {
            Moment::ZERO
        } else {
            self.view.earliest_opening(service)
        }
    }

    /// Returns the bed, or the first available slot and its start time.
    fn find_free_place(
        &self,
        id: ServiceId,
        service: &Service,
    ) -> Result<(Place, Option<Moment>), Exclusion> {
        match self.query.need.kind {
            NeedKind::Bed { .. } => {
                let is_full = service.ward.as_ref().is_some_and(|ward| ward.available() == 0);
                let overcapacity =
                    self.includes_full && is_full && self.view.allows_overcapacity(id);
                let capacity = View::check_bed_capacity(service, self.now, overcapacity);
                capacity.map_err(|rejection| Exclusion::from_rejection(&rejection))?;
                let spared = self.query.spared_beds;
                if spared > 0 && service.ward.as_ref().map_or(0, Ward::available) <= spared {
                    return Err(Exclusion::Full);
                }
                let place = Place::Bed(id);
                if !overcapacity && self.is_reserved_for_invitations(place) {
                    return Err(Exclusion::Full);
                }
                Ok((place, None))
            }
            NeedKind::Slot { earliest, latest, .. } => {
                // A slot that starts exactly now counts as started.
                let next = Moment::from_micros(self.now.micros().saturating_add(1));
                let window = [earliest.max(next), latest];
                let (slot, start) = if self.query.extra_visits.is_empty() {
                    self.first_slot_in_window(id, service, window)?
                } else {
                    self.find_same_day_visits(id, window)?[0]
                };
                Ok((Place::Slot(slot), Some(start)))
            }
        }
    }

    /// Returns the first available slot in `window` that suits the time preference. It tries the
    /// next few days first, because listing the preferred hours of months costs more than the scan.
    fn first_slot_in_window(
        &self,
        id: ServiceId,
        service: &Service,
        [earliest, latest]: [Moment; 2],
    ) -> Result<(SlotId, Moment), Exclusion> {
        let find = |until| {
            self.first_free_slot(id, &self.query.intervals(self.view, service, [earliest, until]))
        };
        let soon = earliest.plus_seconds(NEAR_WINDOW_SECONDS);
        let opens_soon = || {
            let first = self.view.agenda_openings(id, self.query.booker).next();
            first.is_some_and(|(opens, _)| opens < soon)
        };
        let is_worth_trying = self.query.time_preference.is_some() && soon < latest && opens_soon();
        if is_worth_trying { find(soon).or_else(|_| find(latest)) } else { find(latest) }
    }

    /// Returns whether all of a place's remaining capacity is reserved for higher-priority patients
    /// who have an open offer for it (an invitation).
    fn is_reserved_for_invitations(&self, place: Place) -> bool {
        let person = self.query.requester.person;
        self.query.priority.is_some_and(|priority| {
            self.view.is_reserved_for_invitations(place, person, priority, self.now)
        })
    }

    /// Returns whether the patient can take a free slot.
    fn can_take(&self, slot: Place) -> bool {
        !self.is_reserved_for_invitations(slot)
            && !self.query.busy.iter().any(|other| self.view.places_conflict(*other, slot))
    }

    /// Returns the first available slot that starts within these intervals. Of simultaneous slots,
    /// it returns the one in the oldest agenda.
    pub fn first_free_slot(
        &self,
        service: ServiceId,
        intervals: &[(Moment, Moment)],
    ) -> Result<(SlotId, Moment), Exclusion> {
        let Query { booker, .. } = *self.query;
        let openings = self.view.agenda_openings(service, booker);
        let mut first = None::<(Moment, SlotId)>;
        let mut scanned = 0;
        for (opens, id) in openings.clone() {
            // A slot must start before this time to be better than the best so far.
            let limit = first.map_or(Moment::MAX, |(start, best)| {
                Moment::from_micros(start.micros() + u64::from(id < best.agenda))
            });
            if scanned > SLOTS_SCANNED_MAX || first.is_some_and(|(start, _)| start < opens) {
                break;
            }
            let Some(agenda) = (opens < limit).then(|| self.view.agenda(id)).flatten() else {
                continue;
            };
            let later = &intervals[intervals.partition_point(|(_, until)| *until <= opens)..];
            let mut days = intervals_with_slots(agenda, later).take_while(|day| day.0 < limit);
            let found = days.find_map(|(from, until)| {
                let from = from.max(opens);
                let until = until.min(limit);
                let found = agenda
                    .bookable_slots(from, until, booker, self.now)
                    .map(|(index, start, _)| (start, SlotId { agenda: id, index }))
                    .find(|(_, slot)| self.can_take(Place::Slot(*slot)));
                let end = found.map_or(until, |(start, _)| start);
                scanned += agenda.shape.slot_count_between(from, end);
                found
            });
            first = found.or(first);
        }
        let has_slots = || {
            let mut agendas = openings.filter_map(|(_, id)| self.view.agenda(id));
            agendas.any(|agenda| intervals_with_slots(agenda, intervals).next().is_some())
        };
        let first = first.map(|(start, slot)| (slot, start));
        first.ok_or_else(|| if has_slots() { Exclusion::Full } else { Exclusion::NoSlots })
    }

    fn trip(&self, indexed: &IndexedService, metres: Option<u32>) -> Result<Trip, Exclusion> {
        let trip = match metres {
            Some(metres) if !self.query.is_teleconsultation() => {
                self.travel.trip(metres, indexed.site, indexed.municipality)
            }
            _ => Trip::default(),
        };
        if trip.is_unreachable && !self.query.include_unreachable {
            return Err(Exclusion::Unreachable);
        }
        Ok(trip)
    }

    fn cost_inputs(
        &self,
        indexed: &IndexedService,
        service: &Service,
        start: Option<Moment>,
        metres: Option<u32>,
        travel_seconds: u32,
    ) -> CostInputs {
        let ward = service.ward.as_ref();
        let known_at = self.query.known_at_facility;
        let is_offline = ward.is_some() && self.view.offline_since(indexed.facility).is_some();
        CostInputs {
            is_bed: ward.is_some(),
            metres: metres.unwrap_or_default(),
            travel_seconds,
            wait_seconds: start.map_or(0, |start| saturating_u32(start.seconds_since(self.now))),
            load_permille: match ward {
                Some(_) if wastes_isolation(indexed.kind, self.query.need.kind) => 1_000,
                ward => ward.map_or(0, Ward::load_permille),
            },
            report_age_seconds: ward
                .map_or(0, |ward| saturating_u32(self.now.seconds_since(ward.last_heard))),
            unreliability: service.unreliability.count_at(self.now),
            bed_discrepancies: ward.map_or(0, count_discrepancies),
            crossing: false,
            new_to_facility: known_at.is_some_and(|known| known != indexed.facility),
            offline_seconds: if is_offline { OFFLINE_PENALTY_SECONDS } else { 0 },
        }
    }

    /// Returns the legal basis for giving the patient a place at this service, or `None` if no
    /// basis is needed. A bed reserved for the institution's own patients is given to others only
    /// in an emergency or by judicial order.
    fn legal_basis(
        &mut self,
        indexed: &IndexedService,
        service: &Service,
        start: Option<Moment>,
        travel_seconds: u32,
    ) -> LegalCheck {
        let institution = indexed.institution;
        let now = self.now;
        let remote = self.query.is_teleconsultation();
        let purpose = if remote { Purpose::Teleconsultation } else { Purpose::Booking };
        let at = HoldTarget { institution, purpose, starts_at: now, valid_beyond: now, now };
        let default_arrival = now.plus_seconds(ARRIVAL_SECONDS_DEFAULT.into());
        let known = self.legal_checks.iter().find(|(code, _)| *code == institution);
        let mut legal_check = if let Some((_, legal_check)) = known {
            *legal_check
        } else {
            let valid_beyond = if start.is_none() { default_arrival } else { now };
            let legal_check = self.check_basis(&HoldTarget { valid_beyond, ..at });
            self.legal_checks.push((institution, legal_check));
            legal_check
        };
        // The check above is for the current time. Check again for the time when the place would be
        // used: the legal basis may end before the visit or before a distant patient arrives, and
        // the patient's coverage may end before the day of the visit.
        let arrival = now.plus_seconds(bed_reservation_seconds(travel_seconds).into());
        let visit = |start| HoldTarget { starts_at: start, valid_beyond: start, ..at };
        let known = self.query.requester.person.is_some();
        legal_check = match (legal_check, start) {
            (Ok(Some(_)), Some(start)) => self.check_basis(&visit(start)),
            (Ok(Some(_)), None) if arrival > default_arrival => {
                self.check_basis(&HoldTarget { valid_beyond: arrival, ..at })
            }
            (Ok(None), Some(start)) if known => {
                self.check_basis(&HoldTarget { now: start, ..visit(start) }).map(|_| None)
            }
            _ => legal_check,
        };
        let permitted = Basis { kind: BasisKind::Consent, reference: 0, policy: None };
        let crossing = if self.ignore_legal_basis {
            legal_check.or(Ok(Some(permitted)))?
        } else {
            legal_check?
        };
        let reserve_applies = crossing.is_some_and(|basis| {
            !matches!(basis.kind, BasisKind::Emergency | BasisKind::JudicialOrder)
        });
        let free = service.ward.as_ref().map(Ward::available);
        if reserve_applies && free.is_some_and(|free| free <= u32::from(service.intake.reserved)) {
            return Err(Exclusion::Reserved);
        }
        Ok(crossing)
    }

    fn check_basis(&self, at: &HoldTarget) -> LegalCheck {
        if self.query.availability_only && self.query.requester.person.is_none() {
            return Ok(None);
        }
        // Assume that consent can be requested only when checking for the current time, not when
        // simulating the day of a future visit.
        let request_consent = self.query.requester.request_consent && at.now == self.now;
        let request_consent =
            request_consent && !self.query.denied_institutions.contains(&at.institution);
        let found =
            self.view.basis_for_hold(&Requester { request_consent, ..self.query.requester }, at);
        found.map_err(|rejection| match Exclusion::from_rejection(&rejection) {
            reason @ Exclusion::NeedsPermission => reason,
            _ => Exclusion::NotPermitted,
        })
    }
}

/// Whether the ward has isolation beds and the patient does not need one. The ward's cost is then
/// computed as if it were full, so that its beds stay free for patients who need isolation.
const fn wastes_isolation(service: ServiceKind, need: NeedKind) -> bool {
    match (service, need) {
        (ServiceKind::Bed(bed), NeedKind::Bed { isolation, .. }) => bed.isolation && !isolation,
        _ => false,
    }
}

/// Counts a ward's discrepancies: beds reported or committed beyond those registered, and arrivals
/// that its report contradicts.
fn count_discrepancies(ward: &Ward) -> u32 {
    let Registered::Confirmed(beds) = ward.registered else { return 0 };
    let claimed = ward.claim.map_or(0, |claim| claim.beds.saturating_sub(beds));
    let contradicted = ward.contradicted.unwrap_or(0);
    claimed.saturating_add(ward.overcommitted_beds()).saturating_add(contradicted)
}

fn saturating_u32(seconds: u64) -> u32 {
    u32::try_from(seconds).unwrap_or(u32::MAX)
}

/// Returns the time intervals, out of `intervals`, in which at least one slot of the agenda starts.
pub(crate) fn intervals_with_slots<'a>(
    agenda: &'a Agenda,
    mut intervals: &'a [(Moment, Moment)],
) -> impl Iterator<Item = (Moment, Moment)> + 'a {
    std::iter::from_fn(move || {
        loop {
            let (&(from, until), later) = intervals.split_first()?;
            let next = agenda.shape.slot_start(agenda.slots_between(from, Moment::MAX).next()?);
            intervals = &later[later.iter().take_while(|(_, until)| *until <= next).count()..];
            if next < until {
                return Some((from, until));
            }
        }
    })
}

//! Checks one service against a query: it becomes a candidate, or is excluded for a reason.

use crate::geo::atlas::Spot;
use crate::geo::way::{Roads, arrival_seconds};
use crate::limits::SLOTS_LOOKED_AT_MAX;
use crate::ranking::candidate::Candidate;
use crate::ranking::cost::{Cost, Facts};
use crate::ranking::exclusion::Exclusion;
use crate::ranking::query::{self, Query};
use ledger::limits::{AGED_AFTER_SECONDS, ARRIVAL_SECONDS_DEFAULT};
use ledger::model::{
    Agenda, AgendaId, Basis, BasisKind, FacilityId, InstitutionCode, Moment, NeedKind, Place,
    Purpose, Registered, Routing, Service, ServiceId, ServiceKind, SlotId, Vacancy, Ward,
};
use ledger::{Crossroad, Seeker, View};

/// A cheap first filter that uses only the catalogue and the availability summary. It excludes most
/// services.
#[derive(Clone, Copy)]
pub(crate) struct Glance<'a> {
    pub view: &'a View,
    pub query: &'a Query,
}

/// Evaluates services for one query at one time, and caches what they have in common.
pub(crate) struct Judge<'a> {
    pub view: &'a View,
    pub query: &'a Query,
    pub now: Moment,
    pub routing: &'a Routing,
    pub roads: Roads<'a>,
    /// Whether only travel time counts.
    pub emergency: bool,
    /// Whether to ignore the legal basis, to find out what consent would change.
    pub lawless: bool,
    verdicts: Vec<(InstitutionCode, Verdict)>,
}

/// The legal basis for holding a place at an institution now, or the reason why there is none.
type Verdict = Result<Option<Basis>, Exclusion>;

impl Glance<'_> {
    /// Returns a lower bound of the service's load in thousandths, or the reason for excluding it.
    pub fn at(&self, spot: &Spot) -> Result<u16, Exclusion> {
        let asked = &self.query.institutions;
        if !asked.is_empty() && !asked.contains(&spot.institution) {
            return Err(Exclusion::OtherInstitution);
        }
        if !self.query.need.suits_kind(spot.kind) {
            return Err(Exclusion::OtherType);
        }
        if !query::level_fits(&self.query.need, spot.level) {
            return Err(Exclusion::LowerLevel);
        }
        match self.view.vacancy(spot.service) {
            Vacancy::Full if !self.query.full => Err(Exclusion::Full),
            Vacancy::Unheard => Err(Exclusion::NeverReported),
            Vacancy::Nothing if spot.kind.is_bed() => Err(Exclusion::Unconfirmed),
            Vacancy::Nothing => Err(Exclusion::NoSlots),
            _ if self.query.passed.binary_search(&spot.service).is_ok() => Err(Exclusion::Passed),
            vacancy => Ok(vacancy.least_load_permille()),
        }
    }
}

impl<'a> Judge<'a> {
    pub fn new(
        view: &'a View,
        query: &'a Query,
        now: Moment,
        routing: &'a Routing,
        roads: Roads<'a>,
    ) -> Self {
        let emergency = query.seeker.triage.is_some_and(|triage| view.is_emergency(triage));
        let (lawless, verdicts) = (false, Vec::new());
        Self { view, query, now, routing, roads, emergency, lawless, verdicts }
    }

    /// Builds the candidate for a service at this distance that passed the [`Glance`].
    pub fn judge(&mut self, spot: &Spot, metres: Option<u32>) -> Result<Candidate, Exclusion> {
        let service = self.view.service(spot.service).ok_or(Exclusion::Closed)?;
        if !self.query.need.suits_intake(service.intake) {
            return Err(Exclusion::OtherSex);
        }
        let (place, start) = self.place(spot.service, service)?;
        let facts = self.facts(spot, service, start, metres);
        let basis = self.permit(spot, service, start, facts.way_seconds)?;
        let facts = Facts { crossing: basis.is_some(), ..facts };
        if self.query.way_seconds > 0 && facts.way_seconds > self.query.way_seconds {
            return Err(Exclusion::TooFar);
        }
        Ok(Candidate {
            place,
            service: spot.service,
            facility: spot.facility,
            distance_metres: metres,
            facts,
            cost: Cost::of(&facts, self.routing, self.emergency),
            basis: basis.map(|basis| basis.kind),
            free: service.ward.as_ref().map_or(1, Ward::available),
            heard: service.ward.as_ref().map(|ward| ward.heard),
            aged: u64::from(facts.heard_seconds) > AGED_AFTER_SECONDS,
        })
    }

    /// Returns a lower bound of a service's cost from its distance, minimum load and earliest
    /// opening, without reading its record.
    pub fn least_cost(&self, metres: Option<u32>, load_permille: u16, opens: Moment) -> u32 {
        let way = metres.filter(|_| !self.query.is_remote());
        let way_seconds = way.map_or(0, |way| self.roads.least_seconds(way));
        let wait_seconds = narrow(opens.seconds_since(self.now));
        let facts = Facts { way_seconds, wait_seconds, load_permille, ..Facts::default() };
        Cost::of(&facts, self.routing, self.emergency).total()
    }

    /// Returns a lower bound for a service's next free slot. There is no bound for its own counter,
    /// which can also book walk-in slots.
    pub fn opens(&self, service: ServiceId, at: FacilityId) -> Moment {
        if self.query.booker.counter == Some(at) { Moment::ZERO } else { self.view.opens(service) }
    }

    /// Returns the bed, or the first available slot and its start time.
    fn place(
        &self,
        id: ServiceId,
        service: &Service,
    ) -> Result<(Place, Option<Moment>), Exclusion> {
        match self.query.need.kind {
            NeedKind::Bed { .. } => {
                let beyond = self.query.full && self.view.may_crowd(id);
                let room = View::bed_room(service, self.now, beyond);
                room.map_err(|refusal| Exclusion::of(&refusal))?;
                let place = Place::Bed(id);
                if !beyond && self.is_promised(place) {
                    return Err(Exclusion::Full);
                }
                Ok((place, None))
            }
            NeedKind::Slot { earliest, latest, .. } => {
                // A slot that starts exactly now counts as started.
                let next = Moment::from_micros(self.now.micros().saturating_add(1));
                let window = [earliest.max(next), latest];
                let (slot, start) = if self.query.also.is_empty() {
                    self.first_slot(service, &self.query.stretches(self.view, service, window))?
                } else {
                    self.same_day(service, window)?[0]
                };
                Ok((Place::Slot(slot), Some(start)))
            }
        }
    }

    /// Whether a place's remaining capacity is reserved for higher-priority invitations.
    fn is_promised(&self, place: Place) -> bool {
        let person = self.query.seeker.person;
        self.query.turn.is_some_and(|turn| self.view.is_promised(place, person, turn, self.now))
    }

    /// Returns the first available slot that starts within these intervals.
    pub fn first_slot(
        &self,
        service: &Service,
        stretches: &[(Moment, Moment)],
    ) -> Result<(SlotId, Moment), Exclusion> {
        let all = || agendas(self.view, service);
        let (_, any) = all().next().ok_or(Exclusion::NoSlots)?;
        let opens = self.opens(any.service, any.facility);
        let later = &stretches[stretches.partition_point(|(_, until)| *until <= opens)..];
        let (mut first, mut looked_at) = (None::<(SlotId, Moment)>, 0);
        for (id, agenda) in all() {
            let best = first.map_or(Moment::MAX, |(_, start)| start);
            if looked_at + agenda.shape.between(opens, best) > SLOTS_LOOKED_AT_MAX {
                break;
            }
            let mut met = met(agenda, later).take_while(|(from, _)| *from < best);
            let found = met.find_map(|(from, until)| {
                let (from, until) = (from.max(opens), until.min(best));
                let found = agenda
                    .open(from, until)
                    .filter(|(index, ..)| agenda.is_for(*index, self.query.booker, self.now))
                    .map(|(index, start, _)| (SlotId { agenda: id, index }, start))
                    .find(|(slot, _)| !self.is_promised(Place::Slot(*slot)));
                looked_at += agenda.shape.between(from, found.map_or(until, |(_, start)| start));
                found
            });
            first = found.or(first);
            if first.is_some_and(|(_, start)| start == opens) {
                break;
            }
        }
        let has_slots = || all().any(|(_, agenda)| met(agenda, stretches).next().is_some());
        first.ok_or_else(|| if has_slots() { Exclusion::Full } else { Exclusion::NoSlots })
    }

    fn facts(
        &self,
        spot: &Spot,
        service: &Service,
        start: Option<Moment>,
        metres: Option<u32>,
    ) -> Facts {
        let ward = service.ward.as_ref();
        let known_at = self.query.known_at;
        // A teleconsultation involves no travel.
        let way = metres.filter(|_| !self.query.is_remote());
        Facts {
            metres: metres.unwrap_or_default(),
            way_seconds: way.map_or(0, |way| self.roads.seconds(way, spot.municipality)),
            wait_seconds: start.map_or(0, |start| narrow(start.seconds_since(self.now))),
            load_permille: match ward {
                Some(_) if spares(spot.kind, self.query.need.kind) => 1_000,
                ward => ward.map_or(0, Ward::load_permille),
            },
            heard_seconds: ward.map_or(0, |ward| narrow(self.now.seconds_since(ward.heard))),
            broken: service.trust.broken_at(self.now),
            divergence: ward.map_or(0, divergence),
            crossing: false,
            newcomer: known_at.is_some_and(|known| known != spot.facility),
        }
    }

    /// Returns the legal basis. A place reserved for the institution's own patients is given to
    /// others only in an emergency or by judicial order.
    fn permit(
        &mut self,
        spot: &Spot,
        service: &Service,
        start: Option<Moment>,
        way_seconds: u32,
    ) -> Verdict {
        let (institution, now) = (spot.institution, self.now);
        let remote = self.query.is_remote();
        let purpose = if remote { Purpose::Teleconsultation } else { Purpose::Booking };
        let at = Crossroad { institution, purpose, begins: now, through: now, now };
        let usual = now.plus_seconds(ARRIVAL_SECONDS_DEFAULT.into());
        let known = self.verdicts.iter().find(|(code, _)| *code == institution);
        let mut verdict = if let Some((_, verdict)) = known {
            *verdict
        } else {
            let through = if start.is_none() { usual } else { now };
            let verdict = self.ask(&Crossroad { through, ..at });
            self.verdicts.push((institution, verdict));
            verdict
        };
        // Today's basis may end before the visit or before a distant patient arrives, and the
        // patient's coverage may end before that day.
        let arrival = now.plus_seconds(arrival_seconds(way_seconds).into());
        let visit = |start| Crossroad { begins: start, through: start, ..at };
        let known = self.query.seeker.person.is_some();
        verdict = match (verdict, start) {
            (Ok(Some(_)), Some(start)) => self.ask(&visit(start)),
            (Ok(Some(_)), None) if arrival > usual => {
                self.ask(&Crossroad { through: arrival, ..at })
            }
            (Ok(None), Some(start)) if known => {
                self.ask(&Crossroad { now: start, ..visit(start) }).map(|_| None)
            }
            _ => verdict,
        };
        let permitted = Basis { kind: BasisKind::Consent, reference: 0, policy: None };
        let crossing = if self.lawless { verdict.or(Ok(Some(permitted)))? } else { verdict? };
        let bound = crossing.is_some_and(|basis| {
            !matches!(basis.kind, BasisKind::Emergency | BasisKind::JudicialOrder)
        });
        let free = service.ward.as_ref().map(Ward::available);
        if bound && free.is_some_and(|free| free <= u32::from(service.intake.reserved)) {
            return Err(Exclusion::Reserved);
        }
        Ok(crossing)
    }

    fn ask(&self, at: &Crossroad) -> Verdict {
        if self.query.browsing && self.query.seeker.person.is_none() {
            return Ok(None);
        }
        // Consent can be requested only for the present.
        let asks = self.query.seeker.asks && at.now == self.now;
        let asks = asks && !self.query.declined.contains(&at.institution);
        let found = self.view.may_hold(&Seeker { asks, ..self.query.seeker }, at);
        found.map_err(|refusal| match Exclusion::of(&refusal) {
            why @ Exclusion::NeedsPermission => why,
            _ => Exclusion::NotPermitted,
        })
    }
}

/// Whether a ward has isolation that is not needed. It then counts as full, so that it stays free
/// for patients who need it.
const fn spares(service: ServiceKind, need: NeedKind) -> bool {
    match (service, need) {
        (ServiceKind::Bed(bed), NeedKind::Bed { isolation, .. }) => bed.isolation && !isolation,
        _ => false,
    }
}

/// Counts a ward's discrepancies: beds reported or committed beyond those registered, and arrivals
/// that its report contradicts.
fn divergence(ward: &Ward) -> u32 {
    let Registered::Confirmed(beds) = ward.registered else { return 0 };
    let claimed = ward.claim.map_or(0, |claim| claim.beds.saturating_sub(beds));
    let contradicted = ward.contradicted.0.unwrap_or(0);
    claimed.saturating_add(ward.overcommitted()).saturating_add(contradicted)
}

fn narrow(seconds: u64) -> u32 {
    u32::try_from(seconds).unwrap_or(u32::MAX)
}

/// Returns the agendas of a service, not sorted by time.
pub(crate) fn agendas<'a>(
    view: &'a View,
    service: &'a Service,
) -> impl Iterator<Item = (AgendaId, &'a Agenda)> {
    service.agendas.iter().filter_map(|id| Some((*id, view.agenda(*id)?)))
}

/// Returns those of the intervals in which an agenda has a slot.
pub(crate) fn met<'a>(
    agenda: &'a Agenda,
    mut stretches: &'a [(Moment, Moment)],
) -> impl Iterator<Item = (Moment, Moment)> + 'a {
    std::iter::from_fn(move || {
        loop {
            let (&(from, until), later) = stretches.split_first()?;
            let next = agenda.shape.slot_start(agenda.between(from, Moment::MAX).next()?);
            stretches = &later[later.iter().take_while(|(_, until)| *until <= next).count()..];
            if next < until {
                return Some((from, until));
            }
        }
    })
}

//! Finds pairs of slots: a study, and a consultation after its result is ready.

use super::{orders, records};
use crate::access::{CareParties, Resource};
use crate::admission::{CallContext, SearchKind};
use crate::care::{facility_or_own, is_citizen, parse_limit, person_or_self};
use crate::errors::ApiError;
use crate::limits::{CANDIDATES_DEFAULT, STUDY_OPTIONS_MAX};
use crate::needs;
use crate::needs::{Record, Requester, Stated};
use crate::search::{place_candidate, slots};
use crate::state::GatewayState;
use api::convert::care::study;
use api::convert::{need, place, request};
use api::{FieldError, Problem, names, time, v1};
use i18n::t;
use ledger::model::{
    Booker, CommitmentId, FacilityId, Moment, NeedKind, PersonId, Place, Service, ServiceKind,
    Specialty, Status, Study,
};
use ledger::{Rejection, View};
use std::sync::Arc;
use v1::need::Kind;

/// What is sought, and which slots the patient already has.
struct Wanted {
    person: Option<PersonId>,
    specialty: Specialty,
    result_seconds: u32,
    /// The consultation. Its position, radius and institutions also apply to the study. It has no
    /// kind for a study without a consultation.
    visit_need: v1::Need,
    study_slot: Option<Place>,
    visit_slot: Option<Place>,
    /// The study's booking, which a new slot would replace.
    study_booking: Option<CommitmentId>,
    /// The same for the consultation.
    visit_booking: Option<CommitmentId>,
    /// Whether the consultation must stay in its slot.
    is_visit_fixed: bool,
    /// If the study is complete, the time from which its result is available.
    result_ready: Option<Moment>,
    /// Whether the study has a booking that needed a doctor's order.
    is_study_ordered: bool,
    /// The same for the consultation, if its kind stays the same.
    is_visit_ordered: bool,
}

pub(super) async fn search(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::SearchStudySlotsRequest,
) -> Result<v1::SearchStudySlotsResponse, ApiError> {
    let call = &call.with_author(input.author.as_ref())?;
    let limit = parse_limit(input.limit, CANDIDATES_DEFAULT, STUDY_OPTIONS_MAX)?;
    gateway.admission.low_priority.admit_search(SearchKind::Appointment).await?;
    let view = gateway.read(call, input.consistency.as_ref()).await?;
    let mut wanted = parse_wanted(gateway, call, &view, input)?;
    let result_seconds = study::parse_result_seconds(input.result_duration.as_ref())?;
    wanted.result_seconds = result_seconds.unwrap_or(wanted.result_seconds);
    let earliest = input.earliest_time.map(|it| time::moment("earliest_time", &it)).transpose()?;
    let listed = if is_citizen(call) { None } else { wanted.person };
    gateway.record_listed_people(call, listed);

    let booker = slots::booker_for_caller(&view, call, call.caller.author);
    let consistency = input.consistency;
    let search =
        PairSearch { gateway, call, view: &view, consistency, booker, wanted, earliest, limit };
    let mut response = search.run().await?;
    response.options.truncate(limit);
    Ok(response)
}

fn parse_wanted(
    gateway: &GatewayState,
    call: &CallContext,
    view: &View,
    input: &v1::SearchStudySlotsRequest,
) -> Result<Wanted, ApiError> {
    let now = gateway.now(view);
    // A booking's slot, if the patient can still attend it.
    let usable = |id: CommitmentId| {
        let booking = view.commitment(id).filter(|it| it.status == Status::Booked)?;
        (!view.is_stranded(id) && view.slot_start_of(booking.place) > now).then_some(booking.place)
    };
    let is_ordered = |id: CommitmentId| {
        let booking = view.commitment(id).filter(|it| it.status == Status::Booked);
        let service = booking.and_then(|it| view.service_of(it.place));
        service.is_some_and(|(_, service)| service.intake.requires_order())
    };
    let new = |person, visit_need| new_study(input.specialty, person, visit_need);
    if let Some(visit_need) = &input.visit_need {
        let stated = Stated::new(Some(visit_need), 0, Requester::Public, now);
        needs::assess(view, &stated, &Record::UNKNOWN)?;
        match need::read(visit_need, now).map_err(|error| error.within("visit_need"))?.kind {
            NeedKind::Slot { specialty, .. } if !specialty.is_study() => {}
            _ => return Err(not_a_consultation("visit_need").into()),
        }
    }
    if input.without_visit && (input.visit_need.is_some() || !input.visit.is_empty()) {
        let other = if input.visit_need.is_some() { "visit_need" } else { "visit" };
        return Err(FieldError::new("without_visit", Problem::MutuallyExclusive { other }).into());
    }
    let mut visit_need = input.visit_need.clone();
    if input.without_visit && input.study.is_empty() {
        visit_need = Some(need_near(view, facility_or_own(view, call, "")?));
    }

    match (&visit_need, &input.visit[..], &input.study[..]) {
        (Some(visit_need), "", "") => {
            let person = person_or_self(gateway, call, input.person.as_ref())?
                .map(|it| it.find("person", view))
                .transpose()?;
            person
                .map(|id| gateway.check_access(call, view, &Resource::Patient(id)))
                .transpose()?;
            Ok(new(person, visit_need.clone())?)
        }
        (None, name, "") if !name.is_empty() => {
            let id = names::commitment("visit", name)?;
            let visit = view.commitment(id).ok_or_else(|| view.missing_commitment_error(id))?;
            let parties = Resource::CareParties(CareParties::for_booking(view, visit));
            gateway.check_access(call, view, &parties)?;
            let (_, service) = view.service_of(visit.place).ok_or(Rejection::UnknownAgenda)?;
            let wanted = new(visit.person, need_like(view, service)?)?;
            let visit_slot = Some(usable(id).ok_or_else(|| not_a_consultation("visit"))?);
            Ok(Wanted { visit_slot, is_visit_fixed: true, ..wanted })
        }
        (visit_need, "", name) if !name.is_empty() => {
            let record = records::authorized(gateway, call, view, names::numbered("study", name)?)?;
            let result = match record.result {
                Some(id) if !view.is_study_repeatable(record) => view.document_requests().get(id),
                _ => None,
            };
            let visit = record.consultation();
            let visit_need = match visit_need {
                Some(need) => need.clone(),
                None if result.is_none() && (input.without_visit || visit.is_none()) => {
                    need_near(view, record.orderer)
                }
                None => previous_need(view, record)?,
            };
            Ok(Wanted {
                person: Some(record.person),
                specialty: record.specialty,
                result_seconds: record.result_seconds,
                visit_need,
                study_slot: usable(record.booking),
                visit_slot: visit.and_then(usable),
                study_booking: Some(record.booking),
                visit_booking: visit,
                is_study_ordered: is_ordered(record.booking),
                is_visit_ordered: input.visit_need.is_none() && visit.is_some_and(is_ordered),
                is_visit_fixed: false,
                result_ready: result.map(|it| if it.is_owed() { it.due.max(now) } else { now }),
            })
        }
        (None, "", _) => Err(FieldError::new("visit_need", Problem::Missing).into()),
        _ => {
            let other = if input.visit_need.is_some() { "visit_need" } else { "visit" };
            let field = if input.visit_need.is_some() { "visit" } else { "study" };
            Err(FieldError::new(field, Problem::MutuallyExclusive { other }).into())
        }
    }
}

fn not_a_consultation(field: &str) -> FieldError {
    FieldError::inconsistent(field, t!("care-field-not-a-consultation"))
}

/// Returns the need for a consultation like the one that a study has or had.
fn previous_need(view: &View, study: &Study) -> Result<v1::Need, ApiError> {
    let service = view.visit_service_of(study).and_then(|id| view.service(id));
    let texts = t!("care-field-visit-unknown");
    need_like(view, service.ok_or_else(|| FieldError::inconsistent("visit_need", texts))?)
}

/// Returns the need for a consultation of this service's kind, near its facility.
fn need_like(view: &View, service: &Service) -> Result<v1::Need, ApiError> {
    let slot = |it: Specialty| v1::SlotNeed { specialty: it.0.into(), ..Default::default() };
    let kind = match service.profile.kind {
        ServiceKind::Outpatient(it) if !it.is_study() => Kind::Outpatient(slot(it)),
        ServiceKind::Teleconsultation(it) => Kind::Teleconsultation(slot(it)),
        _ => return Err(not_a_consultation("visit").into()),
    };
    Ok(v1::Need { kind: Some(kind), ..need_near(view, service.facility) })
}

/// Returns a need that only says where to search.
fn need_near(view: &View, facility: FacilityId) -> v1::Need {
    let near = view.facility(facility).map(|it| place::position_message(it.profile.position));
    v1::Need { near, ..Default::default() }
}

struct PairSearch<'a> {
    gateway: &'a GatewayState,
    call: &'a CallContext,
    view: &'a Arc<View>,
    consistency: Option<v1::Consistency>,
    booker: Booker,
    wanted: Wanted,
    /// The time before which no new slot may start.
    earliest: Option<Moment>,
    limit: usize,
}

impl PairSearch<'_> {
    /// Returns the pairs that keep the consultation, then those that keep the study, then the rest.
    async fn run(&self) -> Result<v1::SearchStudySlotsResponse, ApiError> {
        if let Some(ready) = self.wanted.result_ready {
            return self.visits_only(ready).await;
        }
        let mut options = Vec::new();
        let mut exclusions = Vec::new();
        let kept = |place| Some(place_candidate(self.view, place));
        let has_visit = self.wanted.visit_need.kind.is_some();
        if !has_visit {
            let found = self.studies(None).await?;
            exclusions = found.exclusions;
            options.extend(found.candidates.into_iter().map(|study| self.option(study).1));
        } else if let Some(slot) = self.wanted.visit_slot {
            let start = self.view.slot_start_of(slot);
            let found = self.studies(Some(start)).await?;
            exclusions = found.exclusions;
            let pairs = found.candidates.into_iter().map(|study| self.option(study));
            let in_time = pairs.filter(|(ready, _)| *ready <= start).map(|(_, option)| option);
            options.extend(in_time.map(|it| v1::StudyOption {
                visit: kept(slot),
                keeps_visit: true,
                ..it
            }));
        }
        // Leave room for pairs of the next kinds, whose study may be much nearer.
        if has_visit && !self.wanted.is_visit_fixed {
            options.truncate(self.limit.div_ceil(2));
            let found = self.studies(None).await?;
            exclusions = found.exclusions;
            let own = self.wanted.study_slot.and_then(kept).map(|study| (study, true));
            let new = found.candidates.into_iter().map(|study| (study, false));
            for (study, keeps_study) in own.into_iter().chain(new) {
                let is_offered = options.iter().any(|it| it.study.as_ref() == Some(&study));
                if options.len() < self.limit && !is_offered {
                    let (ready, option) = self.option(study);
                    let visit = self.visits_after(ready, 1).await?.candidates.pop();
                    options.extend(visit.map(|it| v1::StudyOption {
                        visit: Some(it),
                        keeps_study,
                        ..option
                    }));
                }
            }
        }
        Ok(v1::SearchStudySlotsResponse {
            options,
            exclusions,
            revision: self.view.revision().0,
            accepts_order: orders::check_enabled(self.gateway, self.view).is_ok(),
        })
    }

    /// Returns the consultations for a completed study.
    async fn visits_only(&self, ready: Moment) -> Result<v1::SearchStudySlotsResponse, ApiError> {
        let found = self.visits_after(ready, self.limit).await?;
        let options = found
            .candidates
            .into_iter()
            .map(|visit| v1::StudyOption {
                visit: Some(visit),
                ready_time: time::timestamp(ready),
                keeps_study: true,
                ..Default::default()
            })
            .collect();
        let revision = found.revision;
        Ok(v1::SearchStudySlotsResponse {
            options,
            exclusions: found.exclusions,
            revision,
            accepts_order: false,
        })
    }

    /// Returns the time at which a study's result is ready, and an option without a consultation.
    fn option(&self, study: v1::Candidate) -> (Moment, v1::StudyOption) {
        let slot = place::from_number("", study.place_number);
        let ready = slot
            .map_or(Moment::MAX, |it| self.view.result_ready_at(it, self.wanted.result_seconds));
        let ready_time = time::timestamp(ready);
        (ready, v1::StudyOption { study: Some(study), ready_time, ..Default::default() })
    }

    /// Finds slots for the study, early enough for a consultation at `visit_start` if that is
    /// known.
    async fn studies(
        &self,
        visit_start: Option<Moment>,
    ) -> Result<v1::SearchPlacesResponse, ApiError> {
        let earlier =
            |start: Moment| start.seconds().saturating_sub(self.wanted.result_seconds.into());
        let latest = visit_start.map(|it| Moment::from_seconds(earlier(it)));
        if self.earliest.zip(latest).is_some_and(|(earliest, latest)| earliest >= latest) {
            return Ok(v1::SearchPlacesResponse::default());
        }
        let earliest_time = self.earliest.and_then(time::timestamp);
        let latest_time = latest.and_then(time::timestamp);
        let specialty = self.wanted.specialty.0.into();
        let kind = Some(Kind::Outpatient(v1::SlotNeed { specialty, earliest_time, latest_time }));
        let need = v1::Need { kind, level: 0, ..self.wanted.visit_need.clone() };
        self.places(need, self.limit, self.wanted.is_study_ordered, self.wanted.study_booking).await
    }

    /// Finds the best consultations that start at or after `ready`.
    async fn visits_after(
        &self,
        ready: Moment,
        limit: usize,
    ) -> Result<v1::SearchPlacesResponse, ApiError> {
        let mut need = self.wanted.visit_need.clone();
        if let Some(Kind::Outpatient(slot) | Kind::Teleconsultation(slot)) = &mut need.kind {
            let asked = slot.earliest_time.and_then(|it| time::moment("", &it).ok());
            slot.earliest_time =
                time::timestamp(ready.max(asked.max(self.earliest).unwrap_or(ready)));
        }
        self.places(need, limit, self.wanted.is_visit_ordered, self.wanted.visit_booking).await
    }

    /// Finds slots that overlap none of the patient's bookings, except the `replaced` one.
    async fn places(
        &self,
        need: v1::Need,
        limit: usize,
        has_order: bool,
        replaced: Option<CommitmentId>,
    ) -> Result<v1::SearchPlacesResponse, ApiError> {
        let input = v1::SearchPlacesRequest {
            need: Some(need),
            limit: limit as i32,
            person: request::person_bytes(self.wanted.person),
            author: self.call.caller.author.map(request::author_message),
            consistency: self.consistency,
            ..Default::default()
        };
        let busy = self
            .wanted
            .person
            .into_iter()
            .flat_map(|person| self.view.live_commitments_of_person(person))
            .filter(|id| Some(*id) != replaced)
            .filter_map(|id| self.view.commitment(id))
            .filter(|booking| booking.status != Status::Held)
            .map(|booking| booking.place)
            .collect();
        let booker = Booker { has_order, ..self.booker };
        self.gateway.search_avoiding(self.view, &input, booker, busy).await
    }
}

/// Returns what is wanted for a study that has no slots yet.
fn new_study(
    kind: i32,
    person: Option<PersonId>,
    visit_need: v1::Need,
) -> Result<Wanted, FieldError> {
    let specialty = study::parse_kind("specialty", kind)?;
    Ok(Wanted {
        person,
        specialty,
        result_seconds: specialty.result_seconds().unwrap_or_default(),
        visit_need,
        study_slot: None,
        visit_slot: None,
        study_booking: None,
        visit_booking: None,
        is_visit_fixed: false,
        result_ready: None,
        is_study_ordered: false,
        is_visit_ordered: false,
    })
}

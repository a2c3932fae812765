//! Search: converts requests to router queries, and candidates to API messages.

pub(crate) mod explain;
pub(crate) mod slots;

use crate::admission::Call;
use crate::errors::Complaint;
use crate::limits::{CANDIDATES_DEFAULT, DAYS_TOLD_MAX};
use crate::ownership::relation::Touched;
use crate::search::slots::Suiting;
use crate::state::Edge;
use calendar::Hours;
use i18n::t;
use ledger::model::{Booker, Moment, NeedKind, Place, Purpose, Role, ServiceKind, Triage, Turn};
use ledger::{Crossroad, Seeker, View};
use router::limits::{CANDIDATES_MAX, INSTITUTIONS_MAX, SAME_DAY_MAX};
use router::{Candidate, Cost, Exclusion, Query, Ranking, Suits};
use std::sync::Arc;
use v1::CandidateView;
use wire::convert::{capacity, need, place, request, service};
use wire::{FieldError, Problem, names, time, v1};

impl Edge {
    /// Searches for the caller or the specified patient. A search by staff for a patient is
    /// audited.
    pub async fn search_for(
        &self,
        call: &Call,
        view: &Arc<View>,
        mut asked: v1::SearchPlacesRequest,
    ) -> Result<v1::SearchPlacesResponse, Complaint> {
        let author = call.who.author(asked.author.as_ref())?;
        if let Some(proven) = call.who.proven() {
            asked.author = author.map(request::author_message);
            asked.person = call.who.patient(asked.person);
            let person = request::person("person", &asked.person)?;
            if proven.role != Role::Citizen {
                let institution = call.who.on_behalf_of(view, None)?;
                self.told(call, person, institution, Purpose::Availability);
            }
        }
        if let Some(person) = request::person("person", &asked.person)? {
            self.own(call, view, &Touched::Patient(person))?;
        }
        if asked.triage != 0 {
            self.own(call, view, &Touched::Triage)?;
        }
        self.search(view, &asked, slots::booker(view, call, author)).await
    }

    /// Returns the places for a need, lowest cost first.
    pub async fn search(
        &self,
        view: &Arc<View>,
        asked: &v1::SearchPlacesRequest,
        booker: Booker,
    ) -> Result<v1::SearchPlacesResponse, Complaint> {
        let now = self.now(view);
        let query = Query { booker, browsing: true, ..query(view, asked, now)? };
        let detail = detail(asked.view)?;
        known(view, &query.seeker, now)?;
        let atlas = self.map.of(view).await;
        // The full view counts free slots per day instead.
        let counts = detail == CandidateView::Basic;
        let ranking = router::rank(&atlas, view, &Query { counts, ..query.clone() }, now);
        if detail == CandidateView::Basic {
            return Ok(response(view, &ranking, |found| brief(view, found)));
        }
        let remedies = router::remedies(&atlas, view, &query, now, &ranking);
        let whole = |found: &Candidate| candidate(view, found, now);
        let with_days = |found: &Candidate| {
            let mut with_others = ranking.candidates.iter().zip(&ranking.also);
            if let Some((_, others)) = with_others.find(|(one, _)| one.place == found.place) {
                let same_day = others.iter().map(whole).collect();
                return v1::Candidate { same_day, free: 1, ..whole(found) };
            }
            let mut days = days(view, asked, &query, found, now);
            // For an appointment, report the number of free slots on its day.
            let free = days.first().map_or(found.free, |first| first.free);
            days.truncate(usize::try_from(asked.days).unwrap_or_default());
            v1::Candidate { days, free, ..whole(found) }
        };
        let waiting_list = remedies.waiting_list.map(|id| names::service_name(view, id));
        let remedy = |found: Option<Candidate>| found.as_ref().map(whole);
        Ok(v1::SearchPlacesResponse {
            remedies: Some(v1::Remedies {
                permitted: remedy(remedies.permitted),
                farther: remedy(remedies.farther),
                later: remedy(remedies.later),
                without_isolation: remedy(remedies.without_isolation),
                without_ventilator: remedy(remedies.without_ventilator),
                without_both: remedy(remedies.without_both),
                nowhere: remedies.nowhere,
                waiting_list: waiting_list.unwrap_or_default(),
            }),
            ..response(view, &ranking, with_days)
        })
    }
}

/// Returns the next days with free slots at a candidate's service: as many as requested, and at
/// least one.
fn days(
    view: &View,
    asked: &v1::SearchPlacesRequest,
    query: &Query,
    found: &Candidate,
    now: Moment,
) -> Vec<v1::FreeDay> {
    let NeedKind::Slot { earliest, latest, .. } = query.need.kind else { return Vec::new() };
    let hours = slots::hours(asked.hours.as_ref()).ok().flatten().unwrap_or(Hours::ALL);
    let limit = usize::try_from(asked.days).unwrap_or_default().max(1);
    let window = [earliest.max(now), latest];
    slots::free_days(view, found.service, &hours, window, limit, (query.booker, now)).0
}

/// Checks that the patient exists. Otherwise the search would exclude everything without reporting
/// that the person is unknown.
fn known(view: &View, seeker: &Seeker, now: Moment) -> Result<(), Complaint> {
    let Some((institution, _)) = view.institutions().next().filter(|_| seeker.person.is_some())
    else {
        return Ok(());
    };
    let (purpose, begins, through) = (Purpose::Booking, now, now);
    let at = Crossroad { institution, purpose, begins, through, now };
    match view.may_hold(seeker, &at) {
        Err(refusal) if refusal.denial().is_none() => Err(refusal.into()),
        _ => Ok(()),
    }
}

fn query(view: &View, asked: &v1::SearchPlacesRequest, now: Moment) -> Result<Query, Complaint> {
    let missing = || FieldError::new("need", Problem::Missing);
    let given = asked.need.as_ref().ok_or_else(missing)?;
    let limit = match usize::try_from(asked.limit) {
        Ok(0) => CANDIDATES_DEFAULT,
        Ok(limit) if limit <= CANDIDATES_MAX => limit,
        _ => {
            let (given, max) = (i64::from(asked.limit), CANDIDATES_MAX as i64);
            return Err(FieldError::new("limit", Problem::Range { given, min: 0, max }).into());
        }
    };
    if asked.days > DAYS_TOLD_MAX {
        let problem =
            Problem::Range { given: asked.days.into(), min: 0, max: DAYS_TOLD_MAX.into() };
        return Err(FieldError::new("days", problem).into());
    }
    let also = same_day(asked, given)?;
    let by_day = (!also.is_empty()).then_some(Hours::ALL);
    let suits = slots::hours(asked.hours.as_ref())?.or(by_day).map(Suiting::new);
    let read = || {
        let count = given.institutions.len();
        if count > INSTITUTIONS_MAX {
            let problem = Problem::Count { given: count, max: INSTITUTIONS_MAX };
            return Err(FieldError::new("institutions", problem));
        }
        let institutions = given.institutions.iter();
        let institutions = institutions.map(|name| names::institution("institutions", name));
        Ok((need::read(given, now)?, institutions.collect::<Result<_, _>>()?))
    };
    let (need, institutions) = read().map_err(|error: FieldError| error.within("need"))?;
    let author = request::author(asked.author.as_ref())?;
    let known_at = Some(&asked.known_at).filter(|name| !name.is_empty());
    let person = request::person("person", &asked.person)?;
    // Only an identified author may declare an emergency.
    let triage = request::triage("triage", asked.triage)?.filter(|_| author.is_some());
    // Results must be bookable, so exclude a last place to which another patient is invited.
    let waits = author.is_none_or(|one| !matches!(one.role, Role::Facility | Role::Operator));
    Ok(Query {
        seeker: Seeker { person, triage, asks: asked.ask },
        turn: waits.then(|| Turn::of(triage.unwrap_or(Triage::Blue), now)),
        suits: suits.map(|suits| Arc::new(suits) as Arc<dyn Suits>),
        also,
        radius_metres: given.radius_metres,
        institutions,
        known_at: known_at.map(|name| names::facility(view, "known_at", name)).transpose()?,
        ..Query::of(need, limit)
    })
}

/// Returns the additional appointments requested for the same day.
fn same_day(
    asked: &v1::SearchPlacesRequest,
    need: &v1::Need,
) -> Result<Vec<ServiceKind>, FieldError> {
    let (given, wrong) = (asked.same_day.len(), |problem| FieldError::new("same_day", problem));
    let in_person = matches!(need.kind, Some(v1::need::Kind::Outpatient(_)));
    if given > SAME_DAY_MAX {
        return Err(wrong(Problem::Count { given, max: SAME_DAY_MAX }));
    } else if given > 0 && (!in_person || asked.view() == CandidateView::Basic) {
        let texts = t!("api-consultations-person-full").into();
        return Err(wrong(Problem::Unfit(texts)));
    }
    let kind = |given: &i32| service::specialty("same_day", *given).map(ServiceKind::Outpatient);
    asked.same_day.iter().map(kind).collect()
}

/// Parses the requested level of detail.
fn detail(given: i32) -> Result<CandidateView, FieldError> {
    CandidateView::try_from(given).map_err(|_| FieldError::new("view", Problem::Choice { given }))
}

/// Builds the response, converting each candidate with `tell`.
fn response(
    view: &View,
    ranking: &Ranking,
    tell: impl Fn(&Candidate) -> v1::Candidate,
) -> v1::SearchPlacesResponse {
    let exclusions = ranking.excluded.iter();
    v1::SearchPlacesResponse {
        candidates: ranking.candidates.iter().map(tell).collect(),
        exclusions: exclusions
            .map(|(why, count)| v1::Exclusion { reason: exclusion(why).into(), count })
            .collect(),
        revision: view.revision().0,
        remedies: None,
        policy_version: view.policy().map_or(0, |(version, _)| version.0),
    }
}

/// Converts a candidate to the basic view: just what a client needs to book it.
fn brief(view: &View, found: &Candidate) -> v1::Candidate {
    let start = matches!(found.place, Place::Slot(_)).then(|| view.start_of(found.place));
    v1::Candidate {
        place_number: place::number(found.place),
        facility: names::facility_name(view, found.facility),
        distance_metres: found.distance_metres,
        free: found.free,
        start_time: start.and_then(time::timestamp),
        cost: Some(v1::Cost { total_seconds: found.cost.total(), ..v1::Cost::default() }),
        basis: found.basis.map_or(0, |basis| basis as i32),
        ..v1::Candidate::default()
    }
}

fn candidate(view: &View, found: &Candidate, now: Moment) -> v1::Candidate {
    let profile = view.facility(found.facility).map(|facility| &facility.profile);
    let offered = view.service(found.service);
    let ward = offered.and_then(|offered| offered.ward.as_ref());
    let slot = match found.place {
        Place::Bed(_) => None,
        Place::Slot(slot) => view.agenda(slot.agenda).map(|agenda| (agenda.shape, slot.index)),
    };
    let text = |text: Option<&str>| text.unwrap_or_default().to_owned();
    v1::Candidate {
        place: names::place_name(view, found.place),
        place_number: place::number(found.place),
        facility: names::facility_name(view, found.facility),
        facility_display_name: text(profile.map(|profile| &*profile.name)),
        institution: profile
            .map_or_else(String::new, |profile| names::institution_name(profile.institution)),
        service: names::service_name(view, found.service),
        kind: offered.map(|found| service::kind_message(found.profile.kind)),
        distance_metres: found.distance_metres,
        free: found.free,
        heard_time: found.heard.and_then(time::timestamp),
        freshness: ward.map_or(0, |ward| capacity::freshness(ward, now).into()),
        start_time: slot.and_then(|(shape, index)| time::timestamp(shape.slot_start(index))),
        end_time: slot.and_then(|(shape, index)| time::timestamp(shape.slot_end(index))),
        time_zone: text(profile.map(|profile| &*profile.zone)),
        position: profile.map(|profile| place::position_message(profile.position)),
        cost: Some(cost(&found.cost)),
        quota: wire::convert::agenda::quota(view, found.place),
        basis: found.basis.map_or(0, |basis| basis as i32),
        ..v1::Candidate::default()
    }
}

/// Converts a candidate's cost breakdown to its message.
pub(crate) fn cost(cost: &Cost) -> v1::Cost {
    v1::Cost {
        total_seconds: cost.total(),
        way_seconds: cost.way,
        wait_seconds: cost.wait,
        load_seconds: cost.load,
        age_seconds: cost.age,
        broken_seconds: cost.broken,
        divergence_seconds: cost.divergence,
        crossing_seconds: cost.crossing,
        newcomer_seconds: cost.newcomer,
    }
}

const fn exclusion(why: Exclusion) -> v1::ExclusionReason {
    match why {
        Exclusion::Closed => v1::ExclusionReason::Closed,
        Exclusion::OtherInstitution => v1::ExclusionReason::OtherInstitution,
        Exclusion::OtherType => v1::ExclusionReason::OtherType,
        Exclusion::Unconfirmed => v1::ExclusionReason::Unconfirmed,
        Exclusion::NeverReported => v1::ExclusionReason::NeverReported,
        Exclusion::Silent => v1::ExclusionReason::Silent,
        Exclusion::Full => v1::ExclusionReason::Full,
        Exclusion::NoSlots => v1::ExclusionReason::NoSlots,
        Exclusion::LowerLevel => v1::ExclusionReason::LowerLevel,
        Exclusion::OtherSex => v1::ExclusionReason::OtherSex,
        Exclusion::TooFar => v1::ExclusionReason::TooFar,
        Exclusion::Passed => v1::ExclusionReason::Passed,
        Exclusion::Reserved => v1::ExclusionReason::Reserved,
        Exclusion::NeedsPermission => v1::ExclusionReason::NeedsPermission,
        Exclusion::NotPermitted => v1::ExclusionReason::NotPermitted,
    }
}

//! Blocked slots and their stranded bookings, with alternative places for them.

use crate::admission::Call;
use crate::errors::Complaint;
use crate::limits::{NEXT_PLACES, NEXT_SLOTS_TRIED, PAGE_SIZE_MAX, STRANDED_MAX};
use crate::live::live_of;
use crate::ownership::relation::{Care, Touched};
use crate::ownership::touched;
use crate::search::slots::zone_of;
use crate::services::capacity::Window;
use crate::state::Edge;
use calendar::{LocalDate, Zone};
use ledger::model::{
    Booker, Commitment, CommitmentId, Day, Moment, Place, Quota, RequestId, ServiceId, ServiceKind,
    SlotId, Status,
};
use ledger::operations::BlockSlots;
use ledger::{Act, Command, Outcome, Refusal, View};
use replica::Consistency;
use std::collections::BTreeSet;
use std::sync::Arc;
use wire::convert::{agenda, commitment, place, request};
use wire::v1::ErrorReason;
use wire::{FieldError, InputError, Problem, names, time, v1};

/// Blocks or unblocks slots, and returns the bookings in the blocked ones.
pub(crate) async fn block(
    edge: &Edge,
    call: &Call,
    asked: &v1::BlockSlotsRequest,
) -> Result<v1::ChangeResponse, Complaint> {
    // Closing a day must cover all slots that exist now, so read linearizably.
    let view = edge.replica.read(Consistency::Linearizable, call.until).await?;
    let blocks = blocks(&view, asked)?;
    if blocks.is_empty() {
        return Err(Refusal::UnknownSlot.into());
    }
    for block in &blocks {
        let touched = touched::by(&view, &Act::BlockSlots(block.clone()))?;
        touched.iter().try_for_each(|touched| edge.own(call, &view, touched))?;
    }
    if asked.preview {
        return Ok(v1::ChangeResponse {
            revision: view.revision().0,
            stranded: booked(edge, call, &view, &blocks),
            ..Default::default()
        });
    }
    let id = RequestId::Unique(request::uuid("request_id", &asked.request_id)?);
    let author = call.who.author(asked.author.as_ref())?;
    let presence = edge.presence(call)?;
    let policy = request::policy(asked.policy_version);
    // Blocking is idempotent, so only the first command needs a request id.
    let ids = std::iter::once(id).chain(std::iter::repeat(RequestId::Natural));
    let commands = blocks.iter().zip(ids).map(|(block, request)| {
        let act = Act::BlockSlots(block.clone());
        Command { request, not_after: call.not_after, author, presence, policy, act }
    });
    let applied = edge.propose(&call.who, commands.collect(), call.until).await?;
    let mut revision = None;
    for one in applied {
        let one = one?;
        match one.outcome {
            Outcome::Done(_) => revision = revision.max(Some(one.revision)),
            Outcome::Refused(refusal) => return Err(refusal.into()),
        }
    }
    let revision = revision.ok_or(ErrorReason::OutcomeUnknown)?;
    let view = edge.at_least(call, revision).await.unwrap_or(view);
    let closed: Vec<BlockSlots> = blocks.into_iter().filter(|block| block.blocked).collect();
    let stranded = booked(edge, call, &view, &closed);
    Ok(v1::ChangeResponse { revision: revision.0, stranded, ..Default::default() })
}

/// Returns the slots that a request selects, grouped by agenda.
fn blocks(view: &View, asked: &v1::BlockSlotsRequest) -> Result<Vec<BlockSlots>, InputError> {
    let Some(window) = &asked.window else {
        return Ok(vec![agenda::block("block", asked.block.as_ref())?]);
    };
    if asked.block.is_some() {
        return Err(FieldError::new("window", Problem::Count { given: 2, max: 1 }).into());
    }
    let id = names::service(view, "window.service", &window.service)?;
    let moment = |field: &str, given: &Option<prost_types::Timestamp>| {
        let given = given.as_ref().ok_or_else(|| FieldError::new(field, Problem::Missing))?;
        time::moment(field, given)
    };
    let start = moment("window.start_time", &window.start_time)?;
    let end = moment("window.end_time", &window.end_time)?;
    let agendas = view.service(id).into_iter().flat_map(|service| service.agendas.iter());
    let blocks = agendas.filter_map(|agenda| {
        let slots = view.agenda(*agenda)?.between(start, end);
        let (first, count) = (slots.start, slots.end.checked_sub(slots.start).filter(|n| *n > 0)?);
        Some(BlockSlots { agenda: *agenda, first, count, blocked: window.blocked })
    });
    Ok(blocks.collect())
}

/// Returns the holds and bookings in these blocks, sorted by time.
fn booked(edge: &Edge, call: &Call, view: &View, blocks: &[BlockSlots]) -> Vec<v1::Commitment> {
    let mut found = Vec::new();
    for block in blocks {
        let slots = block.first..block.first.saturating_add(block.count);
        let live = view.agenda(block.agenda).into_iter().flat_map(|agenda| agenda.taken.live());
        found.extend(live.filter(|(_, slot)| slots.contains(slot)).filter_map(|(id, _)| {
            let known = view.commitment(*id)?;
            let waits = matches!(known.status, Status::Held | Status::Booked);
            waits.then_some((view.start_of(known.place), *id))
        }));
    }
    found.sort_unstable();
    found.truncate(PAGE_SIZE_MAX);
    let known = || found.iter().filter_map(|(_, id)| Some((*id, view.commitment(*id)?)));
    edge.listed(call, known().filter_map(|(_, known)| known.person));
    known().map(|(id, known)| commitment::message(view, id, known)).collect()
}

/// Lists the stranded bookings, each with the best alternative places.
pub(crate) async fn list(
    edge: &Edge,
    call: &Call,
    asked: &v1::GetStrandedBookingsRequest,
) -> Result<v1::GetStrandedBookingsResponse, Complaint> {
    let view = edge.read(call, asked.consistency.as_ref()).await?;
    let mut found = wanted(edge, call, &view, &asked.parent)?;
    found.sort_unstable();
    let total = u32::try_from(found.len()).unwrap_or(u32::MAX);
    let (mut bookings, mut given, mut people) = (Vec::new(), Vec::new(), Vec::new());
    let caller = crate::search::slots::booker(&view, call, call.who.author);
    for (start, id) in found.into_iter().take(STRANDED_MAX) {
        let Some(known) = view.commitment(id) else { continue };
        let moving = Moving { view: &view, id, known, caller, now: edge.now(&view), given: &given };
        let own = view.service_of(known.place).map(|(service, _)| service);
        let mut places: Vec<_> = own.into_iter().flat_map(|own| moving.at(own)).collect();
        if places.len() < NEXT_PLACES {
            let others = elsewhere(edge, &view, known, caller, start).await.into_iter();
            let firsts = others.filter_map(|other| moving.at(other).into_iter().next());
            places.extend(firsts.take(NEXT_PLACES - places.len()));
        }
        given.extend(places.first().map(|slot| (*slot, id)));
        let slot = |slot: &SlotId| {
            let agenda = view.agenda(slot.agenda)?;
            Some(agenda::slot_message(&view, slot.agenda, agenda, slot.index))
        };
        people.extend(known.person);
        bookings.push(v1::StrandedBooking {
            booking: Some(commitment::message(&view, id, known)),
            places: places.iter().filter_map(slot).collect(),
        });
    }
    edge.listed(call, people);
    Ok(v1::GetStrandedBookingsResponse { bookings, total, revision: view.revision().0 })
}

/// Returns one appointment, or a facility's stranded ones, with their start times.
fn wanted(
    edge: &Edge,
    call: &Call,
    view: &View,
    parent: &str,
) -> Result<Vec<(Moment, CommitmentId)>, Complaint> {
    if parent.starts_with("bookings/") {
        let id = names::commitment("parent", parent)?;
        let unknown = || InputError::unknown("parent", parent, view.missing_commitment(id));
        let known = view.commitment(id).ok_or_else(unknown)?;
        edge.own(call, view, &Touched::Care(Care::booking(view, known)))?;
        return Ok(vec![(view.start_of(known.place), id)]);
    }
    let facility = names::facility(view, "parent", parent)?;
    edge.own(call, view, &Touched::Facility(facility))?;
    let live = live_of(view, facility);
    let stranded = live.into_iter().filter_map(|id| {
        let known = view.commitment(id).filter(|_| view.is_stranded(id))?;
        Some((view.start_of(known.place), id))
    });
    Ok(stranded.collect())
}

/// An appointment for which alternative slots are sought.
struct Moving<'a> {
    view: &'a View,
    id: CommitmentId,
    known: &'a Commitment,
    caller: Booker,
    now: Moment,
    /// The slots already suggested for other appointments.
    given: &'a [(SlotId, CommitmentId)],
}

impl Moving<'_> {
    /// Returns the next suitable slots of a service.
    fn at(&self, service: ServiceId) -> Vec<SlotId> {
        let Self { view, id, known, caller, now, given } = *self;
        let Place::Slot(own) = known.place else { return Vec::new() };
        let Some(agenda) = view.agenda(own.agenda) else { return Vec::new() };
        let (hours, show_full) = (None, false);
        // A follow-up visit keeps its quota, and slots reserved for the counter are never
        // suggested.
        let follows = service == agenda.service
            && caller.counter == Some(agenda.facility)
            && agenda.quota(own.index) == Some(Quota::FollowUp);
        let booker = Booker { counter: None, follows, ..caller };
        let free = self.free_days(service).into_iter().flat_map(|(earliest, latest)| {
            let window = Window { hours, earliest, latest, from: [0; 2], show_full, booker, now };
            window.slots(view, service, NEXT_SLOTS_TRIED + given.len())
        });
        let free = free.map(|(_, slot)| slot).filter(|slot| *slot != own);
        let open = free.filter(|slot| has_more(view, *slot, given));
        open.filter(|slot| view.fits(id, Place::Slot(*slot), caller, now))
            .take(NEXT_PLACES)
            .collect()
    }

    /// Returns the periods in which the appointment may take place at a service: from its own time
    /// on, except days on which the patient has or was offered another visit of this kind. A series
    /// keeps its spacing: a full gap after the previous visit, and two thirds of one before the
    /// next.
    fn free_days(&self, service: ServiceId) -> Vec<(Moment, Moment)> {
        let Self { view, id, known, now, given, .. } = *self;
        let Some(there) = view.service(service) else { return Vec::new() };
        let zone = zone_of(view, there).unwrap_or(Zone::CAPITAL);
        let theirs = known.person.into_iter().flat_map(|person| view.owned_by(person));
        let others = theirs.filter(|other| known.joined(id).all(|side| side != *other));
        let places = others.filter_map(|other| {
            let sent = given.iter().find(|(_, sent)| *sent == other);
            let stays = view.commitment(other).filter(|_| !view.is_stranded(other));
            let place = sent.map(|(slot, _)| Place::Slot(*slot)).or(stays.map(|one| one.place))?;
            Some((place, view.commitment(other)?.series()))
        });
        let alike = places.filter(|(place, _)| {
            view.service_of(*place).is_some_and(|(_, one)| one.profile.kind == there.profile.kind)
        });
        let day_of = |place| zone.local(view.start_of(place)).date.day().0;
        let gap = known.series().map_or(1, |series| series_gap(view, series, day_of));
        let kept_clear = alike.map(|(place, series)| {
            let (day, gap) = (day_of(place), if series == known.series() { gap } else { 1 });
            (day.saturating_sub(gap - gap / 3 - 1), day.saturating_add(gap))
        });
        let begins = |day| zone.midnight(LocalDate::of(Day(day)));
        let (mut free, mut from) = (Vec::new(), view.start_of(known.place).max(now));
        for (first, next) in kept_clear.collect::<BTreeSet<_>>() {
            let (Some(start), Some(end)) = (begins(first), begins(next)) else { continue };
            free.extend((from < start).then_some((from, start)));
            from = from.max(end);
        }
        free.push((from, Moment::MAX));
        free
    }
}

/// Returns the fewest days between two visits of a series as it was booked; at least one.
fn series_gap(view: &View, series: CommitmentId, day_of: impl Fn(Place) -> u16) -> u16 {
    let is_original = |visit: &Commitment| {
        view.service_of(visit.place).is_some()
            && visit.rare.as_ref().is_none_or(|rare| rare.transferred_from.is_none())
    };
    let days_of = |only_original: bool| -> BTreeSet<u16> {
        let visits = view.visits_of(series).map(|(_, visit)| visit);
        let visits = visits
            .filter(|one| if only_original { is_original(one) } else { one.status.is_live() });
        visits.map(|visit| day_of(visit.place)).collect()
    };
    let smallest =
        |days: BTreeSet<u16>| days.iter().zip(days.iter().skip(1)).map(|(a, b)| b - a).min();
    // A series that was moved as a whole has no original visits left.
    smallest(days_of(true)).or_else(|| smallest(days_of(false))).unwrap_or(1)
}

/// Returns whether a slot has capacity beyond the appointments already directed to it.
fn has_more(view: &View, slot: SlotId, given: &[(SlotId, CommitmentId)]) -> bool {
    let sent = given.iter().filter(|(other, _)| *other == slot).count();
    view.agenda(slot.agenda).is_some_and(|agenda| usize::from(agenda.available(slot.index)) > sent)
}

/// Returns the nearest other services of the same kind that have capacity and that the patient may
/// use.
async fn elsewhere(
    edge: &Edge,
    view: &Arc<View>,
    known: &Commitment,
    caller: Booker,
    from: Moment,
) -> Vec<ServiceId> {
    let Some((own, found)) = view.service_of(known.place) else { return Vec::new() };
    let need = |specialty: i32| v1::SlotNeed {
        specialty,
        earliest_time: time::timestamp(from.max(edge.now(view))),
        latest_time: None,
    };
    let kind = match found.profile.kind {
        ServiceKind::Bed(_) => return Vec::new(),
        ServiceKind::Outpatient(one) => v1::need::Kind::Outpatient(need(one.0.into())),
        ServiceKind::Teleconsultation(one) => v1::need::Kind::Teleconsultation(need(one.0.into())),
    };
    let near =
        view.facility(found.facility).map(|here| place::position_message(here.profile.position));
    let asked = v1::SearchPlacesRequest {
        need: Some(v1::Need { kind: Some(kind), near, ..Default::default() }),
        person: request::person_bytes(known.person),
        known_at: names::facility_name(view, found.facility),
        ..Default::default()
    };
    let booker = Booker { counter: None, ..caller };
    // List the booking even if the search fails.
    let Ok(answer) = edge.search(view, &asked, booker).await else { return Vec::new() };
    let found = answer.candidates.into_iter();
    let services = found.filter_map(|one| names::service(view, "service", &one.service).ok());
    services.filter(|service| *service != own).collect()
}

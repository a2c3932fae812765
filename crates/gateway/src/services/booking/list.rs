//! Reads of holds and bookings.

use crate::admission::Call;
use crate::errors::Complaint;
use crate::limits::PAGE_SIZE_MAX;
use crate::live::live_of;
use crate::ownership::relation::{Care, Touched};
use crate::pagination::{self, Room};
use crate::services::catalogue::next_page;
use crate::state::Edge;
use calendar::schedule::at;
use calendar::{DAY_MINUTES, Zone};
use ledger::model::{CommitmentId, Purpose};
use wire::convert::commitment;
use wire::{FieldError, InputError, Problem, names, time, v1};

/// Returns a live or recently ended hold or booking.
pub(crate) async fn find(
    edge: &Edge,
    call: &Call,
    asked: &v1::GetBookingRequest,
) -> Result<v1::GetBookingResponse, Complaint> {
    let id = names::commitment("name", &asked.name)?;
    let view = edge.read(call, asked.consistency.as_ref()).await?;
    let found = view
        .commitment(id)
        .ok_or_else(|| InputError::unknown("name", &asked.name, view.missing_commitment(id)))?;
    let referral = found.referral().and_then(|id| view.referral(id));
    let care = Care::booking(&view, found).shown(&view, referral);
    edge.own(call, &view, &Touched::Care(care))?;
    edge.told(call, found.person, None, Purpose::Booking);
    let commitment = Some(commitment::message(&view, id, found));
    let teleconsultation =
        crate::services::teleconsultations::message(&view, call, id, edge.now(&view));
    Ok(v1::GetBookingResponse { commitment, teleconsultation, revision: view.revision().0 })
}

/// Lists a facility's live holds and bookings, by service and id.
pub(crate) async fn live(
    edge: &Edge,
    call: &Call,
    asked: v1::ListBookingsRequest,
) -> Result<v1::ListBookingsResponse, Complaint> {
    let (size, consistency) =
        (pagination::size(asked.page_size, PAGE_SIZE_MAX)?, asked.consistency);
    let of = v1::ListBookingsRequest { parent: asked.parent.clone(), ..Default::default() };
    let filter = pagination::filter(&of);
    let page = edge.page::<[u64; 2]>(call, &asked.page_token, filter, consistency);
    let (view, from) = page.await?;
    let facility = names::facility(&view, "parent", &asked.parent)?;
    edge.own(call, &view, &Touched::Facility(facility))?;
    let mut keys: Vec<_> = live_of(&view, facility)
        .into_iter()
        .filter_map(|id| {
            let (service, _) = view.service_of(view.commitment(id)?.place)?;
            Some([service.0.into(), id.0]).filter(|key| *key >= from)
        })
        .collect();
    keys.sort_unstable();
    let (mut commitments, mut people) = (Vec::new(), Vec::new());
    let (mut next, mut room) = (None, Room::new(size));
    for key in keys {
        let id = CommitmentId(key[1]);
        let Some(found) = view.commitment(id) else { continue };
        let told = commitment::message(&view, id, found);
        if !room.takes(&told) {
            next = Some(key);
            break;
        }
        people.extend(found.person);
        commitments.push(told);
    }
    edge.listed_at(call, facility, people);
    let next_page_token = next_page(&view, next, filter);
    Ok(v1::ListBookingsResponse { commitments, next_page_token, revision: view.revision().0 })
}

/// Lists one practitioner's live holds and bookings on one day, by time.
pub(crate) async fn practitioner_day(
    edge: &Edge,
    call: &Call,
    asked: &v1::GetPractitionerDayRequest,
) -> Result<v1::GetPractitionerDayResponse, Complaint> {
    if asked.practitioner == 0 {
        return Err(FieldError::new("practitioner", Problem::Missing).into());
    }
    let view = edge.read(call, asked.consistency.as_ref()).await?;
    let id = names::facility(&view, "parent", &asked.parent)?;
    edge.own(call, &view, &Touched::Facility(id))?;
    let facility = view.facility(id).ok_or(ledger::Refusal::UnknownFacility)?;
    let zone = Zone::parse(&facility.profile.zone);
    let zone = zone.map_err(|_| FieldError::new("facility.time_zone", Problem::Zone))?;
    let day = match asked.date.as_str() {
        "" => zone.local(edge.now(&view)).date.day(),
        date => time::day("date", date)?,
    };
    let moment = |minute| at(zone, day, minute).map_err(|_| FieldError::new("date", Problem::Date));
    let (from, until) = (moment(0)?, moment(DAY_MINUTES)?);

    let services = facility.services.iter().filter_map(|(_, id)| view.service(*id));
    let agendas = services.flat_map(|one| one.agendas.iter()).filter_map(|id| view.agenda(*id));
    let (mut found, mut slots) = (Vec::new(), 0);
    for agenda in agendas {
        let today = agenda.between(from, until);
        let is_theirs = |index: &u16| agenda.practitioner(*index) == Some(asked.practitioner);
        slots += today.clone().filter(is_theirs).filter(|at| !agenda.is_dropped(*at)).count();
        let live = agenda.taken.live().iter().filter(|(_, at)| today.contains(at) && is_theirs(at));
        found.extend(live.map(|(id, at)| (agenda.shape.slot_start(*at), *id)));
    }
    found.sort_unstable();
    found.truncate(PAGE_SIZE_MAX);
    let known = || found.iter().filter_map(|(_, id)| Some((*id, view.commitment(*id)?)));
    edge.listed_at(call, id, known().filter_map(|(_, booking)| booking.person));
    Ok(v1::GetPractitionerDayResponse {
        bookings: known().map(|(id, booking)| commitment::message(&view, id, booking)).collect(),
        date: time::day_text(day),
        revision: view.revision().0,
        slots: u32::try_from(slots).unwrap_or(u32::MAX),
    })
}

//! Quotas, overbooking and attendance of sessions.

use crate::Scheduled;
use crate::limits::REASON_BYTES_MAX;
use crate::model::{
    Agenda, AgendaId, Author, Booker, Ending, FacilityId, Feature, Moment, Place, Role, ServiceId,
    Session, Sessions, SlotId, Text, Weekly,
};
use crate::state::{State, Step};
use alloc::sync::Arc;
use alloc::vec::Vec;

impl State {
    /// Returns the quota-related properties of a caller who works at `office`.
    pub fn booker(&self, author: Option<Author>, office: Option<FacilityId>) -> Booker {
        let is_public = author.is_none_or(|author| author.role == Role::Citizen);
        let counter = office.filter(|_| !is_public && self.level.supports(Feature::Quotas));
        Booker { is_public, counter, follows: false }
    }

    /// Returns the overcapacity reason to record if the next commitment here takes an overbooked
    /// place.
    pub fn overbooked(&self, place: Place) -> Option<Text<REASON_BYTES_MAX>> {
        let Place::Slot(slot) = place else { return None };
        let agenda = self.agenda_of(slot).ok()?;
        let is_full = agenda.taken.at(slot.index) >= agenda.shape.capacity;
        is_full.then(|| Text::new("sobrecupo por inasistencias").unwrap_or_default())
    }

    /// Counts a completed or missed visit. With `by` = -1, undoes that.
    pub fn count_visit(&mut self, slot: SlotId, ending: Ending, by: i16) {
        if !self.level.supports(Feature::Quotas)
            || !matches!(ending, Ending::Fulfilled | Ending::NoShow)
        {
            return;
        }
        let Ok(service) = self.service_at(Place::Slot(slot)) else { return };
        self.services.update(u64::from(service.0), |service| {
            service.attendance.0.get_or_insert_default().count(ending, by);
        });
        if ending == Ending::Fulfilled {
            self.agendas.update(u64::from(slot.agenda.0), |agenda| {
                let slots = &mut Arc::make_mut(agenda.served.0.get_or_insert_default()).slots;
                let at = slots.partition_point(|index| *index < slot.index);
                if by > 0 {
                    slots.insert(at, slot.index);
                } else if slots.get(at) == Some(&slot.index) {
                    slots.remove(at);
                }
            });
        }
    }
}

impl Step<'_> {
    /// Returns the quota-related properties of the caller.
    pub fn booker(&self) -> Booker {
        self.state.booker(self.author, self.presence.facility.0)
    }

    /// Assigns sessions to a service's agendas, with the overbooking that its no-show rate allows.
    /// If only the horizon advanced, `rolled` is the first new agenda: older agendas keep their
    /// sessions, and weekly ones gain those of their new rows.
    pub fn set_sessions(
        &mut self,
        id: ServiceId,
        rolled: Option<AgendaId>,
        said: Option<&Sessions>,
    ) {
        let Ok(service) = self.state.clinic(id) else { return };
        let (all, declared) = said.map_or((&[][..], 0), |said| (&said.list, said.overbooking));
        let overbooking = service.attendance.0.unwrap_or_default().overbooking(declared);
        let lanes: Vec<_> =
            all.chunk_by(|one, next| one.practitioner == next.practitioner).collect();
        for &agenda in Arc::clone(&service.agendas).iter() {
            let Some(known) = self.state.agendas.get(u64::from(agenda.0)) else { continue };
            let (end, mut list) = (known.shape.end(), sessions_of(known, &lanes));
            let is_old = rolled.is_some_and(|first| agenda < first);
            if end <= self.moment || (is_old && (!known.is_weekly() || list.is_empty())) {
                continue;
            }
            let mut overbooking = overbooking;
            if known.is_weekly() {
                for session in &mut list {
                    let overbooking = rate(known, session, overbooking);
                    session.weekly.0 = Some(Weekly { repeats: 0, overbooking });
                }
                list = continued(known, if is_old { Moment::MAX } else { self.moment }, list);
                let rates = list.iter().filter_map(|one| Some(one.weekly.0?.overbooking));
                overbooking = rates.max().unwrap_or(0);
            }
            let sessions = (!list.is_empty()).then(|| Arc::new(Sessions { list, overbooking }));
            if sessions != known.sessions.0 {
                self.scheduled(Scheduled::QuotasSet { agenda, sessions });
            }
        }
    }
}

/// Selects the sessions that apply to an agenda from each practitioner's list. Two can overlap only
/// if the practitioner changes within a row; the earlier one then applies.
fn sessions_of(agenda: &Agenda, lanes: &[&[Session]]) -> Vec<Session> {
    let (start, end) = (agenda.shape.start, agenda.shape.end());
    let mut list = Vec::new();
    for lane in lanes {
        let later = &lane[lane.partition_point(|session| session.until <= start)..];
        list.extend_from_slice(&later[..later.partition_point(|session| session.from < end)]);
    }
    list.retain_mut(|session| {
        let practitioner = session.practitioner.0.take();
        let is_plain = practitioner.is_none() && agenda.staffing.0.is_none();
        let mut slots = agenda.between(session.from, session.until);
        (is_plain && !agenda.is_weekly())
            || slots.any(|index| agenda.practitioner(index) == practitioner)
    });
    if lanes.len() > 1 {
        list.sort_by_key(|session| session.from);
        list.dedup_by(|next, one| next.from < one.until);
    }
    list
}

fn has_slots(agenda: &Agenda, session: &Session) -> bool {
    !agenda.between(session.from, session.until).is_empty()
}

/// Returns the overbooking rate for a session of a weekly agenda. A different rate moves the extra
/// places to other slots, so a session with an occupied extra place keeps its rate, or gets zero if
/// that exceeds `wanted`.
fn rate(agenda: &Agenda, session: &Session, wanted: u8) -> u8 {
    let slots = agenda.between(session.from, session.until);
    let taken = agenda.taken.counts_from(slots.start).iter();
    let mut taken = taken.take_while(|(slot, _)| slots.contains(slot));
    let Some((slot, _)) = taken.find(|(_, count)| *count > agenda.shape.capacity) else {
        return wanted;
    };
    let had = agenda.session(*slot).and_then(|(known, _)| known.weekly.0);
    had.map(|had| had.overbooking).filter(|had| *had <= wanted).unwrap_or(0)
}

/// Returns a weekly agenda's existing sessions that end by `over` and before `next`, followed by
/// `next`.
fn continued(agenda: &Agenda, over: Moment, next: Vec<Session>) -> Vec<Session> {
    let over = next.first().map_or(over, |first| first.from.min(over));
    let known = agenda.sessions.0.iter().flat_map(|all| &all.list).flat_map(|one| one.each());
    let kept = known.filter(|session| session.until <= over && has_slots(agenda, session));
    Session::repeating(kept.chain(next))
}

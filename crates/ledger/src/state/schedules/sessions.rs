//! Quotas, overbooking and attendance of sessions.

use crate::ScheduleEvent;
use crate::limits::REASON_BYTES_MAX;
use crate::model::{
    Agenda, AgendaId, Author, Booker, Ending, FacilityId, Feature, Moment, Place, Role, ServiceId,
    Session, Sessions, SlotId, Text, Weekly,
};
use crate::state::{ApplyContext, State};
use alloc::sync::Arc;
use alloc::vec::Vec;
use smallvec::SmallVec;

impl State {
    /// Returns the `Booker` for a caller who works at `caller_facility`. It determines which slot
    /// quotas the caller may use.
    pub fn booker(&self, author: Option<Author>, caller_facility: Option<FacilityId>) -> Booker {
        let is_public = author.is_none_or(|author| author.role == Role::Citizen);
        let counter =
            if !is_public && self.level.supports(Feature::Quotas) { caller_facility } else { None };
        Booker { is_public, counter, ..Booker::default() }
    }

    /// If `place` is a slot whose regular capacity is used up, returns the reason that its next
    /// booking records for exceeding the capacity: the clinic overbooks to offset no-shows.
    pub fn overbooking_reason(&self, place: Place) -> Option<Text<REASON_BYTES_MAX>> {
        let Place::Slot(slot) = place else { return None };
        let agenda = self.agenda_of(slot).ok()?;
        let is_full = agenda.taken.count_at(slot.index) >= agenda.shape.capacity;
        is_full.then(|| Text::new("sobrecupo por inasistencias").unwrap_or_default())
    }

    /// Adds a completed or missed visit to the service's attendance statistics, and a completed one
    /// to the agenda's served slots. `delta` is 1 to count the visit, or -1 to undo that.
    pub fn count_visit(&mut self, slot: SlotId, ending: Ending, delta: i16) {
        if !self.level.supports(Feature::Quotas)
            || !matches!(ending, Ending::Fulfilled | Ending::NoShow)
        {
            return;
        }
        let Ok(service) = self.service_id_of(Place::Slot(slot)) else { return };
        self.services.update(u64::from(service.0), |service| {
            service.attendance.get_or_insert_default().record_ending(ending, delta);
        });
        if ending == Ending::Fulfilled {
            self.agendas.update(u64::from(slot.agenda.0), |agenda| {
                let slots = &mut Arc::make_mut(agenda.served.get_or_insert_default()).slots;
                let at = slots.partition_point(|index| *index < slot.index);
                if delta > 0 {
                    slots.insert(at, slot.index);
                } else if slots.get(at) == Some(&slot.index) {
                    slots.remove(at);
                }
            });
        }
    }
}

impl ApplyContext<'_> {
    /// Returns the properties that decide which slot quotas the caller may use.
    pub fn booker(&self) -> Booker {
        self.state.booker(self.author, self.caller.facility)
    }

    /// Assigns sessions (occurrences of shifts, with their quotas) to a service's agendas, with the
    /// overbooking that the service's no-show rate allows.
    ///
    /// `first_new` is set if the schedule is unchanged and was only extended to later days; it is
    /// the first agenda created for those days. Older agendas then keep their sessions, and older
    /// weekly agendas also gain the sessions of their new weeks.
    pub fn set_sessions(
        &mut self,
        id: ServiceId,
        first_new: Option<AgendaId>,
        specified: Option<&Sessions>,
    ) {
        let Ok(service) = self.state.require_open_clinic(id) else { return };
        let (all, declared) =
            specified.map_or((&[][..], 0), |specified| (&specified.list, specified.overbooking));
        let overbooking = service.attendance.unwrap_or_default().overbooking_percent(declared);
        let by_practitioner: Vec<_> =
            all.chunk_by(|item, next| item.practitioner == next.practitioner).collect();
        for &agenda in Arc::clone(&service.agendas).iter() {
            let Some(existing) = self.state.agendas.get(u64::from(agenda.0)) else { continue };
            let end = existing.shape.end();
            let mut list = sessions_of(existing, &by_practitioner);
            let is_old = first_new.is_some_and(|first| agenda < first);
            if end <= self.moment || (is_old && (!existing.is_weekly() || list.is_empty())) {
                continue;
            }
            let mut overbooking = overbooking;
            if existing.is_weekly() {
                for session in &mut list {
                    let overbooking = overbooking_rate(existing, session, overbooking);
                    session.weekly = Some(Weekly { repeats: 0, overbooking });
                }
                list =
                    append_sessions(existing, if is_old { Moment::MAX } else { self.moment }, list);
                let rates = list.iter().filter_map(|item| Some(item.weekly?.overbooking));
                overbooking = rates.max().unwrap_or(0);
            }
            // Copy the list, because converting it would keep a single session on the heap.
            let list = SmallVec::from(list.as_slice());
            let sessions = (!list.is_empty()).then(|| Arc::new(Sessions { list, overbooking }));
            if sessions != existing.sessions {
                self.apply_schedule_event(ScheduleEvent::QuotasSet { agenda, sessions });
            }
        }
    }
}

/// Selects the sessions that apply to an agenda from each practitioner's list. Two sessions can
/// overlap only if the practitioner changes within one row of the agenda's grid; the earlier
/// session then applies.
fn sessions_of(agenda: &Agenda, by_practitioner: &[&[Session]]) -> Vec<Session> {
    let start = agenda.shape.start;
    let end = agenda.shape.end();
    let mut list = Vec::new();
    for practitioner_sessions in by_practitioner {
        let later = &practitioner_sessions
            [practitioner_sessions.partition_point(|session| session.until <= start)..];
        list.extend_from_slice(&later[..later.partition_point(|session| session.from < end)]);
    }
    list.retain_mut(|session| {
        let practitioner = session.practitioner.take();
        let is_plain = practitioner.is_none() && agenda.staffing.is_none();
        let mut slots = agenda.slots_between(session.from, session.until);
        (is_plain && !agenda.is_weekly())
            || slots.any(|index| agenda.practitioner(index) == practitioner)
    });
    if by_practitioner.len() > 1 {
        list.sort_by_key(|session| session.from);
        list.dedup_by(|next, item| next.from < item.until);
    }
    list
}

fn has_slots(agenda: &Agenda, session: &Session) -> bool {
    !agenda.slots_between(session.from, session.until).is_empty()
}

/// Returns the overbooking percentage for a session of a weekly agenda, normally `wanted`. The
/// percentage determines which slots get an extra place, so it must not change while an extra place
/// is booked. In that case the session keeps its current percentage, or gets zero if the current
/// one exceeds `wanted`.
fn overbooking_rate(agenda: &Agenda, session: &Session, wanted: u8) -> u8 {
    let slots = agenda.slots_between(session.from, session.until);
    let mut taken = agenda
        .taken
        .slot_counts_from(slots.start)
        .iter()
        .take_while(|(slot, _)| slots.contains(slot));
    let Some((slot, _)) = taken.find(|(_, count)| *count > agenda.shape.capacity) else {
        return wanted;
    };
    let previous = agenda.session(*slot).and_then(|(existing, _)| existing.weekly);
    previous
        .map(|previous| previous.overbooking)
        .filter(|previous| *previous <= wanted)
        .unwrap_or(0)
}

/// Returns the sessions in `next`, preceded by those existing sessions of a weekly agenda that end
/// by `cutoff` and before `next` starts.
fn append_sessions(agenda: &Agenda, cutoff: Moment, next: Vec<Session>) -> Vec<Session> {
    let cutoff = next.first().map_or(cutoff, |first| first.from.min(cutoff));
    let existing =
        agenda.sessions.iter().flat_map(|all| &all.list).flat_map(|item| item.occurrences());
    let retained = existing.filter(|session| session.until <= cutoff && has_slots(agenda, session));
    Session::merge_recurring(retained.chain(next))
}

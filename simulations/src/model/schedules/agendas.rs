//! Publishing, blocking and withdrawing slots.

use crate::model::catalogue::stranded;
use crate::model::{Agenda, Model};
use ledger::limits::{
    AGENDA_AHEAD_SECONDS_MAX, AGENDAS_PER_SERVICE_MAX, SLOT_CAPACITY_MAX, SLOTS_PER_AGENDA_MAX,
    UNREPORTED_AFTER_SECONDS,
};
use ledger::model::{AgendaId, AgendaShape, CommitmentId, Moment, Place, ServiceId};
use ledger::operations::{BlockSlots, PublishAgenda, WithdrawAgenda};
use ledger::{Bound, Done, Refusal};

impl Agenda {
    /// Returns the number of slots.
    #[must_use]
    pub fn slots(&self) -> u64 {
        slots(&self.shape)
    }

    /// Returns a slot's start time.
    #[must_use]
    pub fn begins(&self, index: u16) -> Moment {
        span(&self.shape, u64::from(index)).0
    }

    /// Returns whether the slot exists and has not been evicted.
    #[must_use]
    pub fn has(&self, index: u16) -> bool {
        let row = index / self.shape.columns;
        row < self.shape.rows && row >= self.weeks_over.unwrap_or(0)
    }

    /// Returns the last of the rows that are evicted next.
    pub(crate) fn next_over(&self) -> u16 {
        self.weeks_over.unwrap_or(self.shape.rows - 1)
    }

    /// Returns when those rows are evicted, together with their unreported bookings.
    #[must_use]
    pub fn forgotten(&self) -> Moment {
        last_end(&AgendaShape { rows: self.next_over() + 1, ..self.shape })
            .plus_seconds(UNREPORTED_AFTER_SECONDS)
    }

    /// Drops all per-slot data of slots that the agenda does not have.
    pub(crate) fn trim(&mut self) {
        let whole = self.clone();
        for marks in [&mut self.blocked, &mut self.dropped, &mut self.closed] {
            marks.retain(|index| whole.has(*index));
        }
        self.served.retain(|index| whole.has(*index));
        self.practitioners.retain(|index, _| whole.has(*index));
    }

    /// Returns whether any of its slots overlaps a slot of `other`.
    fn overlaps(&self, other: &AgendaShape) -> bool {
        if last_end(&self.shape) <= other.start || last_end(other) <= self.shape.start {
            return false;
        }
        let others: Vec<_> = (0..slots(other)).map(|index| span(other, index)).collect();
        let counts = |index: &u16| {
            self.has(*index) && !(self.weeks_over.is_some() && self.dropped.contains(index))
        };
        (0..self.slots() as u16).filter(counts).any(|index| {
            let (begins, ends) = span(&self.shape, index.into());
            others.iter().any(|(from, until)| begins < *until && *from < ends)
        })
    }
}

impl Model {
    pub(crate) fn publish_agenda(&mut self, act: &PublishAgenda) -> Result<Done, Refusal> {
        let service = self.open_service(act.service)?;
        if service.profile.kind.is_bed() {
            return Err(Refusal::WrongKind);
        }
        if let Some(bound) = self.ill_shaped(&act.shape) {
            return Err(Refusal::OutOfBounds { bound });
        }
        let published = || self.agendas.iter().filter(|(_, a)| a.service == act.service);
        if published().count() >= AGENDAS_PER_SERVICE_MAX {
            return Err(Refusal::CatalogueFull { bound: Bound::Agendas });
        }
        if let Some((agenda, _)) = published().find(|(_, a)| a.overlaps(&act.shape)) {
            return Err(Refusal::AgendaOverlaps { agenda: *agenda });
        }

        Ok(Done::Agenda(self.add_agenda(act.service, act.shape, None)))
    }

    pub(crate) fn add_agenda(
        &mut self,
        service: ServiceId,
        shape: AgendaShape,
        weeks_over: Option<u16>,
    ) -> AgendaId {
        let id = AgendaId(self.next_agenda);
        self.next_agenda += 1;
        let (blocked, dropped, closed, sessions, served, practitioners) = Default::default();
        self.agendas.insert(
            id,
            Agenda {
                service,
                shape,
                blocked,
                closed,
                sessions,
                served,
                dropped,
                weeks_over,
                practitioners,
            },
        );
        id
    }

    pub(crate) fn ill_shaped(&self, shape: &AgendaShape) -> Option<Bound> {
        let row = u64::from(shape.columns) * u64::from(shape.step_seconds);
        let latest = self.moment.plus_seconds(AGENDA_AHEAD_SECONDS_MAX);
        if !(1..=u64::from(SLOTS_PER_AGENDA_MAX)).contains(&slots(shape)) {
            Some(Bound::Slots)
        } else if !(1..=shape.step_seconds).contains(&shape.length_seconds) {
            Some(Bound::SlotLength)
        } else if shape.rows > 1 && u64::from(shape.row_seconds) < row {
            Some(Bound::RowLength)
        } else if !(1..=SLOT_CAPACITY_MAX).contains(&shape.capacity) {
            Some(Bound::SlotCapacity)
        } else if last_end(shape) <= self.moment || last_end(shape) > latest {
            Some(Bound::AgendaTime)
        } else {
            None
        }
    }

    pub(crate) fn block_slots(&mut self, act: &BlockSlots) -> Result<Done, Refusal> {
        let agenda = self.agendas.get_mut(&act.agenda).ok_or(Refusal::UnknownAgenda)?;
        let meant = u64::from(act.first)..u64::from(act.first) + u64::from(act.count);
        if meant.is_empty() || meant.end > agenda.slots() {
            return Err(Refusal::UnknownSlot);
        }
        for slot in (act.first..).take(usize::from(act.count)) {
            if act.blocked {
                agenda.blocked.insert(slot);
            } else if agenda.dropped.contains(&slot) {
                agenda.closed.remove(&slot);
            } else {
                agenda.blocked.remove(&slot);
            }
        }
        agenda.trim();
        let (service, dropped) = (agenda.service, agenda.dropped.clone());
        self.withdraw_offers(service, |slot| {
            let is_meant = slot.agenda == act.agenda && meant.contains(&u64::from(slot.index));
            act.blocked && is_meant && !dropped.contains(&slot.index)
        });
        Ok(Done::Plain)
    }

    /// Returns the live commitments in an agenda, in the order they were granted.
    #[must_use]
    pub fn live_in(&self, agenda: AgendaId) -> Vec<CommitmentId> {
        let here = |place| matches!(place, Place::Slot(slot) if slot.agenda == agenda);
        let live = self.commitments.iter().filter(|(_, c)| c.status.is_live() && here(c.place));
        live.map(|(id, _)| *id).collect()
    }

    pub(crate) fn withdraw_agenda(&mut self, act: &WithdrawAgenda) -> Result<Done, Refusal> {
        if !self.agendas.contains_key(&act.agenda) {
            return Err(Refusal::UnknownAgenda);
        }
        stranded(&self.live_in(act.agenda))?;

        self.agendas.remove(&act.agenda);
        Ok(Done::Plain)
    }
}

fn slots(shape: &AgendaShape) -> u64 {
    u64::from(shape.columns) * u64::from(shape.rows)
}

/// Returns a slot's start and end times.
pub(crate) fn span(shape: &AgendaShape, index: u64) -> (Moment, Moment) {
    let (row, column) = (index / u64::from(shape.columns), index % u64::from(shape.columns));
    let after = row * u64::from(shape.row_seconds) + column * u64::from(shape.step_seconds);
    let begins = shape.start.plus_seconds(after);
    (begins, begins.plus_seconds(u64::from(shape.length_seconds)))
}

pub(crate) fn last_end(shape: &AgendaShape) -> Moment {
    span(shape, slots(shape) - 1).1
}

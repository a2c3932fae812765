//! Scans an agenda for free slots. A scan looks up each session once, not once per slot.

use super::staffing::Staffing;
use crate::model::{Agenda, Booker, Moment, Quota, Session};
use core::ops::Range;

/// A slot's index, start time and number of free places.
pub type FreeSlot = (u16, Moment, u8);

impl Agenda {
    /// Returns the available slots that start in `from..before`, in time order.
    pub fn available_slots(
        &self,
        from: Moment,
        before: Moment,
    ) -> impl Iterator<Item = FreeSlot> + use<'_> {
        self.scan(from, before, |_| true)
    }

    /// Like [`Self::available_slots`], but returns only the places that `booker` can take at `now`,
    /// as [`Self::places_left_for`] counts them.
    pub fn bookable_slots(
        &self,
        from: Moment,
        before: Moment,
        booker: Booker,
        now: Moment,
    ) -> impl Iterator<Item = FreeSlot> + use<'_> {
        let admitted = self.scan(from, before, move |session| self.admits_in(session, booker, now));
        admitted.filter_map(move |(index, start, places)| {
            let places = places.saturating_sub(self.served_count(index, now));
            (places > 0).then_some((index, start, places))
        })
    }

    /// Returns the first of [`Self::bookable_slots`], and the total of their free places. It scans
    /// only the slots that may differ from the others, and counts the rest by arithmetic.
    #[must_use]
    pub fn count_bookable(
        &self,
        from: Moment,
        before: Moment,
        booker: Booker,
        now: Moment,
    ) -> Option<(FreeSlot, u32)> {
        let mut slots = self.bookable_slots(from, before, booker, now);
        let first = slots.next()?;
        let (mut last, _, places) = first;
        let plain = self.plain_tail(last..self.slots_between(from, before).end);
        let mut total = u32::from(places);
        while last + 1 < plain.start {
            let Some((index, _, places)) = slots.next() else { return Some((first, total)) };
            last = index;
            total += u32::from(places);
        }
        let counts = self
            .taken
            .slot_counts_from(last + 1)
            .iter()
            .take_while(|(index, _)| *index < plain.end);
        let taken: u32 = counts.map(|(_, count)| u32::from(self.shape.capacity.min(*count))).sum();
        let places = u32::from(plain.end - last - 1) * u32::from(self.shape.capacity);
        Some((first, total + places - taken))
    }

    /// Returns a tail of a nonempty range of slots in which every slot has the agenda's capacity,
    /// no quota, and nothing but its commitments to subtract. The tail may be empty.
    fn plain_tail(&self, slots: Range<u16>) -> Range<u16> {
        let is_busy = |staffing: &Staffing| staffing.busy.range(slots.clone()).next().is_some();
        let is_plain = self.overbooking_percent() == 0
            && self.suspended.end <= slots.start
            && self.blocked.range(slots.clone()).next().is_none()
            && !self.staffing.as_deref().is_some_and(is_busy)
            && self.served.as_ref().is_none_or(|served| served.slots.last() < Some(&slots.start));
        let start = match self.session(slots.end - 1) {
            Some((session, _)) if is_plain => {
                self.slots_between(session.quotas_end(), Moment::MAX).start
            }
            None if is_plain && self.sessions.is_none() => slots.start,
            _ => slots.end,
        };
        start.clamp(slots.start, slots.end)..slots.end
    }

    /// Returns the start of the first available slot in `from..before`. Slots reserved for walk-ins
    /// and follow-ups are ignored. Most callers may not book them, so they stay free at a clinic
    /// that is otherwise fully booked.
    #[must_use]
    pub fn first_available(&self, from: Moment, before: Moment) -> Option<Moment> {
        let mut slots = self.scan(from, before, |session| {
            let quota = session.and_then(|(session, seconds)| session.quota_at(seconds));
            !matches!(quota, Some(Quota::WalkIn | Quota::FollowUp))
        });
        slots.next().map(|(_, start, _)| start)
    }

    /// Returns the available slots in `from..before` that `accepts` lets through. It gets a slot's
    /// session, and the seconds from the session's start to the slot's.
    fn scan<F: Fn(Option<(Session, u64)>) -> bool>(
        &self,
        from: Moment,
        before: Moment,
        accepts: F,
    ) -> impl Iterator<Item = FreeSlot> + use<'_, F> {
        let slots = self.slots_between(from, before);
        // Most agendas have no slot on a given day. In that case, do not read the booking counts,
        // which would cost a cache miss.
        let counts = if slots.is_empty() { &[] } else { self.taken.slot_counts_from(slots.start) };
        let mut counts = counts.iter().peekable();
        let mut current: Option<(Session, Moment)> = None;
        slots.filter_map(move |index| {
            let taken = counts.next_if(|(slot, _)| *slot == index).map_or(0, |(_, count)| *count);
            let start = self.shape.slot_start(index);
            if current.is_none_or(|(_, until)| until <= start) {
                current = self.session_at(start);
            }
            let session = current.map(|(session, _)| (session, start.seconds_since(session.from)));
            let left = self.capacity_in(session).saturating_sub(taken);
            let is_open = || !self.is_blocked(index) && !self.is_practitioner_busy(index);
            (left > 0 && accepts(session) && is_open()).then_some((index, start, left))
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::limits::WEEK_SECONDS;
    use crate::model::schedules::agenda::SlotList;
    use crate::model::{
        AgendaShape, CommitmentId, FacilityId, Quotas, ServiceId, Sessions, Weekly,
    };
    use alloc::sync::Arc;
    use alloc::vec::Vec;
    use proptest::collection::{btree_set, vec};
    use proptest::option::weighted;
    use proptest::prelude::*;

    /// Three weeks of twelve slots each.
    const SHAPE: AgendaShape = AgendaShape {
        start: Moment::from_seconds(1_000_000),
        step_seconds: 600,
        length_seconds: 600,
        columns: 12,
        row_seconds: WEEK_SECONDS,
        rows: 3,
        capacity: 2,
    };

    /// One session that may repeat each week, or two sessions in the first week.
    fn sessions() -> impl Strategy<Value = Sessions> {
        let overbooking = prop_oneof![4 => Just(0_u8), 1 => Just(25)];
        let parts = (0..4_u16, 4..12_u16, 0..4_u16, [0..3_u16, 0..3, 0..3], overbooking);
        parts.prop_map(|(first, last, repeats, [walk_in, desk, follow_up], overbooking)| {
            let session = Session {
                from: SHAPE.slot_start(first),
                until: SHAPE.slot_end(last),
                step_seconds: SHAPE.step_seconds,
                quotas: Quotas { walk_in, desk, follow_up, ..Quotas::default() },
                weekly: Some(Weekly { repeats, overbooking }),
                practitioner: None,
            };
            let once = Session { weekly: None, ..session };
            let second = Session { from: once.until, until: SHAPE.slot_end(11), ..once };
            let list = if repeats < 3 { alloc::vec![session] } else { alloc::vec![once, second] };
            Sessions { list: list.into(), overbooking }
        })
    }

    fn agenda() -> impl Strategy<Value = Agenda> {
        let few = || weighted(0.3, btree_set(0..36_u16, 1..3));
        let parts = (weighted(0.8, sessions()), few(), few(), few(), vec(0..36_u16, 0..60));
        (parts, weighted(0.3, 0..30_u16)).prop_map(
            |((sessions, blocked, busy, served, booked), suspended)| {
                let busy =
                    busy.map(|busy| Staffing { busy: crate::Derived(busy), ..Staffing::default() });
                let served = served.map(|slots| SlotList { slots: Vec::from_iter(slots) });
                let mut agenda = Agenda {
                    service: ServiceId(0),
                    facility: FacilityId(0),
                    shape: SHAPE,
                    blocked: blocked.unwrap_or_default(),
                    dropped: None,
                    closed: None,
                    sessions: sessions.map(Arc::new),
                    served: served.map(Arc::new),
                    evicted_weeks: None,
                    staffing: busy.map(Arc::new),
                    taken: Default::default(),
                    suspended: crate::Derived(suspended.map_or(0..0, |first| first..first + 6)),
                };
                for (id, index) in (0..).zip(booked) {
                    agenda.taken.add(CommitmentId(id), index);
                }
                agenda
            },
        )
    }

    proptest! {
        #![proptest_config(ProptestConfig::with_cases(2_000))]

        #[test]
        fn counting_equals_checking_each_slot(
            agenda in agenda(),
            [first, last, current] in [0..36_u16, 0..36, 0..36],
            (is_public, is_own) in any::<(bool, bool)>(),
        ) {
            let counter = is_own.then_some(agenda.facility);
            let booker = Booker { is_public, counter, ..Booker::default() };
            let now = SHAPE.slot_start(current);
            let places = (first..=last).map(|index| {
                (index, SHAPE.slot_start(index), agenda.places_left_for(index, booker, now))
            });
            let free: Vec<_> = places.filter(|(.., places)| *places > 0).collect();
            let total = free.iter().map(|(.., places)| u32::from(*places)).sum();
            let counted =
                agenda.count_bookable(SHAPE.slot_start(first), SHAPE.slot_end(last), booker, now);
            prop_assert_eq!(counted, free.first().map(|first| (*first, total)));
        }
    }
}

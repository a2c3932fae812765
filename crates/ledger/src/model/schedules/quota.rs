//! Slot quotas: which slots of a session are reserved for which kind of booking.
//!
//! Quotas and overbooking are stored apart from the slots, so changing them moves no booking.

use crate::limits::{
    COUNTER_LATE_SECONDS_MAX, COUNTER_LEAD_SECONDS, SESSION_GAP_SECONDS, WALK_IN_LATE_SECONDS,
    WEEK_SECONDS,
};
use crate::model::{Agenda, FacilityId, Moment};
use alloc::vec::Vec;
use smallvec::SmallVec;

/// The kind of booking for which a slot is reserved.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Quota {
    /// Walk-in patients. These slots can be booked only at the facility's counter, shortly before
    /// or during the session.
    WalkIn = 1,
    /// Bookings made by staff, and referrals.
    Desk = 2,
    /// Patients who book for themselves.
    App = 3,
    /// New patients. Later visits of a series cannot use these slots.
    FirstVisit = 4,
    /// Follow-up visits booked by the facility itself, and series.
    FollowUp = 5,
}

/// The number of a session's slots reserved for each [`Quota`]. They are assigned in this order
/// from the start of the session; the remaining slots are unrestricted.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct Quotas {
    /// For [`Quota::WalkIn`].
    pub walk_in: u16,
    /// For [`Quota::Desk`].
    pub desk: u16,
    /// For [`Quota::App`].
    pub app: u16,
    /// For [`Quota::FirstVisit`].
    pub first_visit: u16,
    /// For [`Quota::FollowUp`].
    pub follow_up: u16,
}

impl Quotas {
    fn quota_at(self, position: u64) -> Option<Quota> {
        let quotas = [
            (Quota::WalkIn, self.walk_in),
            (Quota::Desk, self.desk),
            (Quota::App, self.app),
            (Quota::FirstVisit, self.first_visit),
            (Quota::FollowUp, self.follow_up),
        ];
        let mut end = 0;
        quotas.into_iter().find_map(|(quota, count)| {
            end += u64::from(count);
            (position < end).then_some(quota)
        })
    }
}

/// One occurrence of a recurring shift, such as one particular Monday morning.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct Session {
    /// The start time of its first slot.
    pub from: Moment,
    /// Its end time.
    pub until: Moment,
    /// Seconds between the starts of consecutive slots.
    pub step_seconds: u32,
    /// Its slot quotas.
    pub quotas: Quotas,
    /// Recurrence data, set only in a weekly agenda.
    // Only the ledger sets this. A command that does is rejected at every level.
    #[added(Quotas)]
    pub weekly: Option<Weekly>,
    /// The staff number of the practitioner whose slots this session covers. It is set only in
    /// commands; agendas do not store it.
    #[added(PractitionerResources)]
    pub practitioner: Option<u32>,
}

/// How a session repeats in the following weeks of a weekly agenda.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct Weekly {
    /// The number of following weeks in which the session repeats.
    pub repeats: u16,
    /// The session's overbooking percentage.
    pub overbooking: u8,
}

impl Session {
    /// Returns this session as it occurs `weeks` weeks later, without repetitions.
    fn weeks_later(&self, weeks: u64) -> Self {
        let later = |moment: Moment| moment.plus_seconds(weeks * u64::from(WEEK_SECONDS));
        let weekly = self.weekly.map(|weekly| Weekly { repeats: 0, ..weekly });
        Self { from: later(self.from), until: later(self.until), weekly, ..*self }
    }

    /// Returns the quota of the slot that starts this many seconds into the session.
    #[inline]
    pub(super) fn quota_at(&self, seconds: u64) -> Option<Quota> {
        self.quotas.quota_at(seconds.checked_div(self.step_seconds.into())?)
    }

    /// Returns the time from which the session's slots have no quota.
    pub(super) fn quotas_end(&self) -> Moment {
        let Quotas { walk_in, desk, app, first_visit, follow_up } = self.quotas;
        let slots: u64 = [walk_in, desk, app, first_visit, follow_up].map(u64::from).iter().sum();
        self.from.plus_seconds(slots * u64::from(self.step_seconds))
    }

    fn repeat_count(&self) -> u64 {
        self.weekly.map_or(0, |weekly| weekly.repeats.into())
    }

    /// Iterates over the individual weekly occurrences of this session.
    pub fn occurrences(self) -> impl Iterator<Item = Self> {
        (0..=self.repeat_count()).map(move |weeks| self.weeks_later(weeks))
    }

    /// Merges time-ordered single sessions that recur in consecutive weeks into repeating sessions.
    pub(crate) fn merge_recurring(sessions: impl Iterator<Item = Self>) -> Vec<Self> {
        let mut list: Vec<Self> = Vec::new();
        for next in sessions {
            let last =
                list.last_mut().filter(|last| last.weeks_later(last.repeat_count() + 1) == next);
            match last.and_then(|last| last.weekly.as_mut()) {
                Some(last) => last.repeats += 1,
                None => list.push(next),
            }
        }
        list.shrink_to_fit();
        list
    }
}

/// The sessions (occurrences of a shift) that have slot quotas or allow overbooking.
#[derive(Clone, Debug, Default, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct Sessions {
    /// The sessions, sorted by time; in a command, by practitioner and then time. A weekly agenda
    /// usually has one, which repeats.
    pub list: SmallVec<Session, 1>,
    /// The percentage by which the sessions are overbooked. In a weekly agenda each session has its
    /// own percentage, and this is the highest of them.
    pub overbooking: u8,
}

/// The properties of a booking request that decide which quotas it may use. The default value
/// describes a desk at another facility, and is also used for referrals.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Booker {
    /// Whether the caller is a member of the public rather than staff.
    pub is_public: bool,
    /// The facility at whose counter the caller works.
    pub counter: Option<FacilityId>,
    /// Whether the visit is known to be a follow-up.
    pub is_follow_up: bool,
    /// Whether the request moves an appointment of the same kind that needed a doctor's order.
    pub has_order: bool,
    /// Whether the counter overbooks a walk-in, which it may do after the session.
    pub is_extra_walk_in: bool,
}

impl Agenda {
    /// Returns the session that a slot belongs to, and the number of seconds from the session's
    /// start to the slot's start.
    pub(crate) fn session(&self, index: u16) -> Option<(Session, u64)> {
        let start = self.shape.slot_start(index);
        let (session, _) = self.session_at(start)?;
        Some((session, start.seconds_since(session.from)))
    }

    /// Returns the session of a slot with this start, and the time until which later slots have the
    /// same session.
    pub(super) fn session_at(&self, start: Moment) -> Option<(Session, Moment)> {
        let list = &self.sessions.as_ref()?.list;
        let (begun, later) = list.split_at(list.partition_point(|session| session.from <= start));
        let last = begun.last()?;
        let weeks = start.seconds_since(last.from) / u64::from(WEEK_SECONDS);
        let session = last.weeks_later(weeks.min(last.repeat_count()));
        let next = later
            .first()
            .map_or(Moment::MAX, |next| next.from)
            .min(session.from.plus_seconds(WEEK_SECONDS.into()));
        (start < session.until).then(|| (session, session.until.min(next)))
    }

    /// Returns the slot's quota, or `None` if it is unrestricted.
    #[must_use]
    pub fn quota(&self, index: u16) -> Option<Quota> {
        let (session, seconds) = self.session(index)?;
        session.quota_at(seconds)
    }

    /// Returns a slot's capacity, including any extra places from overbooking. The extra places are
    /// spread evenly over the session's slots.
    #[must_use]
    #[inline]
    pub fn capacity(&self, index: u16) -> u8 {
        let is_overbooked = self.overbooking_percent() > 0;
        self.capacity_in(if is_overbooked { self.session(index) } else { None })
    }

    pub(super) fn overbooking_percent(&self) -> u8 {
        self.sessions.as_ref().map_or(0, |sessions| sessions.overbooking)
    }

    /// Returns the capacity of the slot that starts this many seconds into this session, if any.
    #[inline]
    pub(super) fn capacity_in(&self, session: Option<(Session, u64)>) -> u8 {
        if self.overbooking_percent() == 0 {
            return self.shape.capacity;
        }
        let extra = session.and_then(|(session, seconds)| {
            let percent = session
                .weekly
                .map(|weekly| weekly.overbooking)
                .unwrap_or_else(|| self.overbooking_percent());
            let step = u64::from(session.step_seconds);
            if !seconds.is_multiple_of(step) {
                return None;
            }
            let position = seconds.checked_div(step)?;
            let share = u64::from(self.shape.capacity) * u64::from(percent);
            u8::try_from((position + 1) * share / 100 - position * share / 100).ok()
        });
        self.shape.capacity.saturating_add(extra.unwrap_or(0))
    }

    /// Whether the slot's quota admits this booker. Staff at the facility's own counter may book
    /// any slot of a session, whatever its quota, from `COUNTER_LEAD_SECONDS` before the session
    /// starts.
    #[must_use]
    pub fn quota_admits(&self, index: u16, booker: Booker, now: Moment) -> bool {
        self.admits_in(self.session(index), booker, now)
    }

    /// Like `quota_admits`, for the slot that starts this many seconds into this session, if any.
    #[inline]
    pub(super) fn admits_in(
        &self,
        session: Option<(Session, u64)>,
        booker: Booker,
        now: Moment,
    ) -> bool {
        let Some((session, seconds)) = session else { return true };
        let Some(quota) = session.quota_at(seconds) else { return true };
        let at_own_counter = booker.counter == Some(self.facility);
        let admits = match quota {
            Quota::WalkIn => false,
            Quota::Desk => !booker.is_public,
            Quota::App => booker.is_public,
            Quota::FirstVisit => !booker.is_follow_up,
            Quota::FollowUp => booker.is_follow_up || at_own_counter,
        };
        admits || (at_own_counter && session.from <= now.plus_seconds(COUNTER_LEAD_SECONDS))
    }

    /// Returns the time at which booking closes for a slot. That is the slot's start or, for staff
    /// at the facility's own counter, the end of the slot's session. If no session is recorded, the
    /// slot's row in the agenda's grid counts as the session.
    #[must_use]
    pub fn booking_closes_at(&self, index: u16, booker: Booker) -> Moment {
        let shape = &self.shape;
        if booker.counter != Some(self.facility) {
            return shape.slot_start(index);
        }
        let pause = shape.step_seconds.saturating_sub(shape.length_seconds);
        let end = match self.session(index) {
            Some((session, _)) => session.until,
            None if pause >= SESSION_GAP_SECONDS => shape.slot_end(index),
            None => shape.slot_end(index - index % shape.columns + shape.columns - 1),
        };
        let grace = if booker.is_extra_walk_in { WALK_IN_LATE_SECONDS } else { 0 };
        end.plus_seconds(grace).min(shape.slot_end(index).plus_seconds(COUNTER_LATE_SECONDS_MAX))
    }

    /// Returns the places left in a slot at `now`. Once the slot has started, completed visits
    /// still count as used.
    #[must_use]
    pub fn places_left(&self, index: u16, now: Moment) -> u8 {
        if self.is_practitioner_busy(index) {
            0
        } else {
            self.places_left_ignoring_busy(index, now)
        }
    }

    /// Returns the places left in a slot, like `places_left`, but even if the slot's practitioner
    /// has a patient in another service at that time.
    pub(crate) fn places_left_ignoring_busy(&self, index: u16, now: Moment) -> u8 {
        self.free_places_ignoring_busy(index).saturating_sub(self.served_count(index, now))
    }

    /// Returns the number of completed visits in a slot that has started, or else zero.
    #[inline]
    pub(super) fn served_count(&self, index: u16, now: Moment) -> u8 {
        let Some(served) = &self.served else { return 0 };
        if self.shape.slot_start(index) > now {
            return 0;
        }
        let count = served.slots.iter().filter(|slot| **slot == index).count();
        u8::try_from(count).unwrap_or(u8::MAX)
    }

    /// Returns the places left in a slot, or zero if its quota excludes this booker.
    #[must_use]
    pub fn places_left_for(&self, index: u16, booker: Booker, now: Moment) -> u8 {
        if self.quota_admits(index, booker, now) { self.places_left(index, now) } else { 0 }
    }
}

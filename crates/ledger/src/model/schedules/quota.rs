//! For whom the slots of a session are kept, and who may book them.

use crate::limits::{
    COUNTER_LATE_SECONDS_MAX, COUNTER_OPENS_SECONDS, SESSION_PAUSE_SECONDS, WEEK_SECONDS,
};
use crate::model::{Added, Agenda, FacilityId, Moment};
use alloc::vec::Vec;

/// For whom a slot is kept.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Quota {
    /// Those who come to the counter when it opens.
    WalkIn = 1,
    /// Those for whom staff book, and referrals.
    Desk = 2,
    /// Those who book for themselves.
    App = 3,
    /// New patients: no series goes on there.
    FirstVisit = 4,
    /// Those whom the facility itself calls back, and series.
    FollowUp = 5,
}

/// How many slots of a session are kept for each [`Quota`]. They lie in this order from its
/// beginning on, and the rest are anybody's.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Digestible)]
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
    fn at(self, position: u64) -> Option<Quota> {
        let all = [
            (Quota::WalkIn, self.walk_in),
            (Quota::Desk, self.desk),
            (Quota::App, self.app),
            (Quota::FirstVisit, self.first_visit),
            (Quota::FollowUp, self.follow_up),
        ];
        let mut end = 0;
        all.into_iter().find_map(|(quota, count)| {
            end += u64::from(count);
            (position < end).then_some(quota)
        })
    }
}

/// A shift on one day.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible)]
pub struct Session {
    /// When its first slot begins.
    pub from: Moment,
    /// When it is over.
    pub until: Moment,
    /// Seconds from the beginning of one slot to that of the next.
    pub step_seconds: u32,
    /// For whom its slots are kept.
    pub quotas: Quotas,
    /// What only the sessions of a weekly agenda say.
    pub weekly: Added<Weekly>,
    /// In a command: the practitioner to whose slots it applies. Agendas do not store it.
    pub practitioner: Added<u32>,
}

/// What a weekly agenda keeps of a session: its weeks open one by one.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible)]
pub struct Weekly {
    /// In how many of the following weeks it is held again.
    pub repeats: u16,
    /// Its own extra places for every hundred.
    pub overbooking: u8,
}

impl Session {
    /// The single one that is held so many weeks later.
    fn after(&self, weeks: u64) -> Self {
        let later = |moment: Moment| moment.plus_seconds(weeks * u64::from(WEEK_SECONDS));
        let weekly = Added(self.weekly.0.map(|weekly| Weekly { repeats: 0, ..weekly }));
        Self { from: later(self.from), until: later(self.until), weekly, ..*self }
    }

    fn last_week(&self) -> u64 {
        self.weekly.0.map_or(0, |weekly| weekly.repeats.into())
    }

    /// Each time that it is held.
    pub fn each(self) -> impl Iterator<Item = Self> {
        (0..=self.last_week()).map(move |weeks| self.after(weeks))
    }

    /// Single sessions in the order of time, with those that follow week after week as one.
    pub(crate) fn repeating(all: impl Iterator<Item = Self>) -> Vec<Self> {
        let mut list: Vec<Self> = Vec::new();
        for next in all {
            let last = list.last_mut().filter(|last| last.after(last.last_week() + 1) == next);
            match last.and_then(|last| last.weekly.0.as_mut()) {
                Some(last) => last.repeats += 1,
                None => list.push(next),
            }
        }
        list.shrink_to_fit();
        list
    }
}

/// Sessions that have quotas or are overbooked.
#[derive(Clone, Debug, Default, PartialEq, Eq, Digestible)]
pub struct Sessions {
    /// In the order of time; in a command, by practitioner first.
    pub list: Vec<Session>,
    /// Extra places for every hundred of theirs; in a weekly agenda, the most that one has.
    pub overbooking: u8,
}

/// Who books, as far as quotas ask. The default is a desk elsewhere, which a referral is too.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Booker {
    /// Whether they are not staff.
    pub is_public: bool,
    /// The facility at whose counter they work.
    pub counter: Option<FacilityId>,
    /// Whether the visit is known to follow another.
    pub follows: bool,
}

impl Agenda {
    /// The session of a slot, and how many seconds into it the slot begins.
    pub(crate) fn session(&self, index: u16) -> Option<(Session, u64)> {
        let list = &self.sessions.0.as_ref()?.list;
        let start = self.shape.slot_start(index);
        let last = list[..list.partition_point(|session| session.from <= start)].last()?;
        let weeks = start.seconds_since(last.from) / u64::from(WEEK_SECONDS);
        let found = last.after(weeks.min(last.last_week()));
        (start < found.until).then(|| (found, start.seconds_since(found.from)))
    }

    /// For whom a slot is kept; none where it is anybody's.
    #[must_use]
    pub fn quota(&self, index: u16) -> Option<Quota> {
        let (session, seconds) = self.session(index)?;
        session.quotas.at(seconds.checked_div(session.step_seconds.into())?)
    }

    /// When its first slot with room begins between two moments, walk-in tickets apart: they stay
    /// free until their day, however full a clinic is.
    #[must_use]
    pub fn first_open(&self, from: Moment, before: Moment) -> Option<Moment> {
        let mut open = self.open(from, before);
        open.find(|(index, ..)| self.quota(*index) != Some(Quota::WalkIn))
            .map(|(_, start, _)| start)
    }

    /// People a slot has room for, with its share of the overbooking, which is spread evenly.
    #[must_use]
    #[inline]
    pub fn capacity(&self, index: u16) -> u8 {
        let overbooked = self.sessions.0.as_ref().filter(|all| all.overbooking > 0);
        let extra = overbooked.and_then(|all| self.extra(index, all.overbooking));
        self.shape.capacity.saturating_add(extra.unwrap_or(0))
    }

    fn extra(&self, index: u16, percent: u8) -> Option<u8> {
        let (session, seconds) = self.session(index)?;
        let percent = session.weekly.0.map_or(percent, |own| own.overbooking);
        let step = u64::from(session.step_seconds);
        let position = seconds.checked_div(step).filter(|_| seconds.is_multiple_of(step))?;
        let share = u64::from(self.shape.capacity) * u64::from(percent);
        u8::try_from((position + 1) * share / 100 - position * share / 100).ok()
    }

    /// Whether the quota of a slot admits somebody. Once the counter has opened, it gives out
    /// whatever is left of its session.
    #[must_use]
    pub fn is_for(&self, index: u16, booker: Booker, now: Moment) -> bool {
        let Some(quota) = self.quota(index) else { return true };
        let here = booker.counter == Some(self.facility);
        let admits = match quota {
            Quota::WalkIn => false,
            Quota::Desk => !booker.is_public,
            Quota::App => booker.is_public,
            Quota::FirstVisit => !booker.follows,
            Quota::FollowUp => booker.follows || here,
        };
        let soon = now.plus_seconds(COUNTER_OPENS_SECONDS);
        admits || (here && self.session(index).is_some_and(|(session, _)| session.from <= soon))
    }

    /// From when on somebody can book a slot no longer: when it begins, or at the counter when its
    /// session ends. Where no session is known, that is its row of slots.
    #[must_use]
    pub fn closes(&self, index: u16, booker: Booker) -> Moment {
        let shape = &self.shape;
        if booker.counter != Some(self.facility) {
            return shape.slot_start(index);
        }
        let pause = shape.step_seconds.saturating_sub(shape.length_seconds);
        let end = match self.session(index) {
            Some((session, _)) => session.until,
            None if pause >= SESSION_PAUSE_SECONDS => shape.slot_end(index),
            None => shape.slot_end(index - index % shape.columns + shape.columns - 1),
        };
        end.min(shape.slot_end(index).plus_seconds(COUNTER_LATE_SECONDS_MAX))
    }

    /// Places left in a slot at this moment. Once it has begun, those who were seen have used
    /// theirs up.
    #[must_use]
    pub fn left(&self, index: u16, now: Moment) -> u8 {
        if self.is_busy(index) { 0 } else { self.unused(index, now) }
    }

    /// The same, whether or not its practitioner is busy.
    pub(crate) fn unused(&self, index: u16, now: Moment) -> u8 {
        let served = self.served.0.as_ref().filter(|_| self.shape.slot_start(index) <= now);
        let used = served.map_or(0, |all| all.slots.iter().filter(|one| **one == index).count());
        self.untaken(index).saturating_sub(u8::try_from(used).unwrap_or(u8::MAX))
    }

    /// Those of them that its quota leaves to somebody.
    #[must_use]
    pub fn left_for(&self, index: u16, booker: Booker, now: Moment) -> u8 {
        if self.is_for(index, booker, now) { self.left(index, now) } else { 0 }
    }
}

//! Places for a need, best first.

pub(crate) mod candidate;
pub(crate) mod cost;
pub(crate) mod exclusion;
pub(crate) mod judge;
pub(crate) mod query;
pub(crate) mod remedy;
pub(crate) mod same_day;

use crate::geo::atlas::{Atlas, Spot};
use crate::geo::sphere;
use crate::geo::way::Roads;
use crate::limits::{CANDIDATES_MAX, FREE_COUNTED_MAX, SLOTS_LOOKED_AT_MAX, SURVEYED_MAX};
use crate::ranking::candidate::Candidate;
use crate::ranking::exclusion::{Excluded, Exclusion};
use crate::ranking::judge::{Glance, Judge, agendas, met};
use crate::ranking::query::Query;
use ledger::View;
use ledger::model::{Moment, Need, NeedKind, Position, Routing, ServiceId};
use std::cell::Cell;

/// Initial capacity for what a usual search looks at.
const PASSED: usize = 256;

/// Places for a need, and what was left out.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Ranking {
    /// Best first.
    pub candidates: Vec<Candidate>,
    /// For each of them the places of [`Query::also`]; empty where none were asked for.
    pub also: Vec<Vec<Candidate>>,
    /// Services that were left out, by reason, as far as the search reached.
    pub excluded: Excluded,
}

/// Ranks places for a query at this moment, lowest cost first.
///
/// The first has the lowest cost in the whole country, and so on. The search goes outward from the
/// position and stops when nothing farther away could be better; rare services are searched among
/// the few that may have room. It looks no farther than necessary, so the reasons for exclusion
/// cover only the services it looked at.
#[must_use]
pub fn rank(atlas: &Atlas, view: &View, query: &Query, now: Moment) -> Ranking {
    search(atlas, view, query, now, false)
}

/// The same; `lawless` ignores the legal basis.
pub(crate) fn search(
    atlas: &Atlas,
    view: &View,
    query: &Query,
    now: Moment,
    lawless: bool,
) -> Ranking {
    let usual;
    let routing = match view.policy() {
        Some((_, policy)) => &policy.routing,
        None => {
            usual = Routing::usual();
            &usual
        }
    };
    let near = query.need.near;
    let roads = Roads::new(routing, atlas.ways_from(near), near, now);
    let mut judge = Judge::new(view, query, now, routing, roads);
    judge.lawless = lawless;
    let mut search = Search {
        judge,
        best: Vec::with_capacity(query.limit.min(CANDIDATES_MAX)),
        limit: query.limit.min(CANDIDATES_MAX),
        excluded: Excluded::default(),
        soonest: Moment::ZERO,
    };
    search.excluded.add(Exclusion::Closed, atlas.closed(query.need.kind.class()));
    search.run(atlas);
    let mut candidates = search.best;
    for candidate in candidates.iter_mut().filter(|_| query.counts) {
        candidate.free = free(view, query, candidate, now);
    }
    let with_others = candidates.iter().filter(|_| !query.also.is_empty());
    let also = with_others.map(|found| search.judge.others(found)).collect();
    Ranking { candidates, also, excluded: search.excluded }
}

/// Whether a service is suitable for this query at this moment.
pub(crate) fn suits(
    atlas: &Atlas,
    view: &View,
    query: &Query,
    service: ServiceId,
    now: Moment,
) -> bool {
    let usual = Routing::usual();
    let routing = view.policy().map_or(&usual, |(_, policy)| &policy.routing);
    let near = query.need.near;
    let roads = Roads::new(routing, atlas.ways_from(near), near, now);
    atlas.spot(service).is_some_and(|spot| {
        let metres = near.map(|near| spot.metres_from(&sphere::point(near)));
        Glance { view, query }.at(spot).is_ok()
            && Judge::new(view, query, now, routing, roads).judge(spot, metres).is_ok()
    })
}

/// Travel time to a service; none for a teleconsultation.
pub(crate) fn way_seconds(
    atlas: &Atlas,
    view: &View,
    need: &Need,
    service: ServiceId,
    now: Moment,
) -> Option<u32> {
    let usual = Routing::usual();
    let routing = view.policy().map_or(&usual, |(_, policy)| &policy.routing);
    let (near, spot) = (need.near?, atlas.spot(service)?);
    let roads = Roads::new(routing, atlas.ways_from(Some(near)), Some(near), now);
    Some(roads.seconds(spot.metres_from(&sphere::point(near)), spot.municipality))
}

struct Search<'a> {
    judge: Judge<'a>,
    /// The best so far, in order.
    best: Vec<Candidate>,
    limit: usize,
    excluded: Excluded,
    /// No service that is still ahead and could be among the best has a free slot before this.
    soonest: Moment,
}

impl<'a> Search<'a> {
    fn run(&mut self, atlas: &Atlas) {
        let query = self.judge.query;
        let class = query.need.kind.class();
        let Some(near) = query.need.near.filter(|_| !query.is_remote()) else {
            // Nowhere is nearer than elsewhere: every service that may have room is looked at.
            self.look_at_roomy(atlas);
            return;
        };
        // Outward from here it takes about so many services to find enough with room; if those
        // with room are fewer than that, they are looked at themselves.
        let roomy = self.judge.view.roomy_count(class);
        let outward = atlas.open(class).saturating_mul(self.limit) / roomy.max(1);
        if roomy < outward && !query.full {
            self.look_at_roomy(atlas);
            self.survey(atlas, near);
            return;
        }
        self.go_outward(atlas, near);
    }

    /// Looks at services outward from the position, until none could be among the best any more.
    fn go_outward(&mut self, atlas: &Atlas, near: Position) {
        let (class, glance) = (self.judge.query.need.kind.class(), self.glance());
        let mut passed = Vec::with_capacity(PASSED);
        let ahead = atlas.nearest(class, near, |spot, squared| match glance.at(spot) {
            Ok(load) => Some((spot, load)),
            Err(why) => {
                passed.push((squared, why));
                None
            }
        });
        let (first, ahead) = self.first(ahead);
        let (mut by_time, from) = (glance.view.soonest(class).peekable(), sphere::point(near));
        // The tickets of the searcher's own counter are in no such list: it is passed first.
        let counter = glance.query.booker.counter.and_then(|id| glance.view.facility(id));
        let counter =
            counter.map(|own| sphere::chord_squared(&sphere::point(own.profile.position), &from));
        for (squared, found) in first.into_iter().chain(ahead) {
            if found.is_none() && !self.may_end() {
                continue;
            }
            let metres = sphere::metres(squared);
            // Where all wait for weeks, a place hours away could still be better. So each step
            // outward is also one through the soonest of the country, past those that cannot be.
            if let NeedKind::Slot { earliest, .. } = glance.query.need.kind
                && counter.is_none_or(|own| sphere::metres(own) < metres)
            {
                let is_out = |&(opens, id): &(Moment, ServiceId)| {
                    atlas.spot(id).map(|spot| spot.metres_from(&from)).is_none_or(|theirs| {
                        theirs < metres
                            || self.is_behind(|it| it.least_cost(Some(theirs), 0, opens))
                    })
                };
                by_time.next_if(is_out);
                let next = by_time.peek().map_or(self.soonest, |(opens, _)| *opens);
                self.soonest = next.max(earliest);
            }
            if self.is_beyond(metres) {
                break;
            }
            if let Some((spot, load)) = found {
                self.look_at(spot, Some(metres), load);
            }
        }
        self.count(&passed, |search, metres| search.is_beyond(metres));
    }

    /// The first services that may have room, as many as are wanted, and the rest. Without a limit
    /// all of the first will be read, so they are prefetched together.
    fn first<'b, I>(&self, mut ahead: I) -> (Vec<I::Item>, I)
    where
        I: Iterator<Item = (f64, Option<(&'b Spot, u16)>)>,
    {
        let mut first = Vec::with_capacity(self.limit);
        if !self.judge.query.is_bounded() {
            let found = ahead.by_ref().filter(|(_, found)| found.is_some());
            first.extend(found.take(self.limit));
        }
        let spots = first.iter().filter_map(|(_, found)| *found);
        self.judge.view.prefetch(spots.map(|(spot, _)| (spot.service, spot.facility)));
        (first, ahead)
    }

    /// Counts skipped services within a distance.
    fn count(&mut self, passed: &[(f64, Exclusion)], is_beyond: impl Fn(&Self, u32) -> bool) {
        // What is nearer than something within is within itself: few distances need be reckoned.
        let (mut within, mut beyond) = (f64::NEG_INFINITY, f64::INFINITY);
        for (squared, why) in passed.iter().copied() {
            if within < squared && squared < beyond {
                let outside = is_beyond(self, sphere::metres(squared));
                let edge = if outside { &mut beyond } else { &mut within };
                *edge = squared;
            }
            if squared <= within {
                self.excluded.add(why, 1);
            }
        }
    }

    const fn glance(&self) -> Glance<'a> {
        Glance { view: self.judge.view, query: self.judge.query }
    }

    /// Compares a service with the best so far. If its travel time and minimum load already rule it
    /// out, its record is not read.
    fn look_at(&mut self, spot: &Spot, metres: Option<u32>, load_permille: u16) {
        let opens = match self.judge.query.need.kind {
            NeedKind::Bed { .. } => Moment::ZERO,
            NeedKind::Slot { earliest, .. } => {
                self.judge.opens(spot.service, spot.facility).max(earliest)
            }
        };
        if self.is_behind(|judge| judge.least_cost(metres, load_permille, opens)) {
            return;
        }
        match self.judge.judge(spot, metres) {
            Err(why) => self.excluded.add(why, 1),
            Ok(found) => {
                let key = found.key();
                let at = self.best.partition_point(|better| better.key() < key);
                if at < self.limit {
                    self.best.truncate(self.limit - 1);
                    self.best.insert(at, found);
                }
            }
        }
    }

    /// Whether enough candidates cost less than this.
    fn is_behind(&self, cost: impl FnOnce(&Judge<'_>) -> u32) -> bool {
        self.best.len() >= self.limit
            && self.best.last().is_none_or(|worst| cost(&self.judge) > worst.cost.total())
    }

    /// Whether the search can stop at some distance: there is a limit, or enough was found.
    fn may_end(&self) -> bool {
        self.judge.query.is_bounded() || self.best.len() >= self.limit
    }

    /// Whether the search can stop at this distance.
    fn is_beyond(&self, metres: u32) -> bool {
        self.may_end() && (self.too_far(metres) || self.could_not_be_better(metres))
    }

    /// Whether everything at this distance exceeds the limits, by any road.
    fn too_far(&self, metres: u32) -> bool {
        let query = self.judge.query;
        let Query { radius_metres, way_seconds, .. } = *query;
        // Whoever is seen at a distance travels nowhere.
        let travels = way_seconds > 0 && !query.is_remote();
        (radius_metres > 0 && metres > radius_metres)
            || (travels && self.judge.roads.least_seconds(metres) > way_seconds)
    }

    /// Whether nothing at this distance could be among the best any more.
    fn could_not_be_better(&self, metres: u32) -> bool {
        self.is_behind(|judge| judge.least_cost(Some(metres), 0, self.soonest))
    }

    fn look_at_roomy(&mut self, atlas: &Atlas) {
        let (view, query, glance) = (self.judge.view, self.judge.query, self.glance());
        let from = query.need.near.map(sphere::point);
        for id in view.roomy(query.need.kind.class()) {
            // What came after the map was drawn is found when it is drawn again.
            let Some(spot) = atlas.spot(id) else { continue };
            let metres = from.map(|from| spot.metres_from(&from));
            if metres.is_some_and(|metres| self.too_far(metres)) {
                self.excluded.add(Exclusion::TooFar, 1);
                continue;
            }
            match glance.at(spot) {
                Ok(load) => self.look_at(spot, metres, load),
                Err(why) => self.excluded.add(why, 1),
            }
        }
    }

    /// Counts the reasons for services up to the last candidate that the search skipped because
    /// they have no room.
    fn survey(&mut self, atlas: &Atlas, near: Position) {
        if !self.judge.query.survey {
            return;
        }
        let class = self.judge.query.need.kind.class();
        let farthest = self.best.iter().filter_map(|found| found.distance_metres).max();
        let farthest = farthest.filter(|_| self.best.len() >= self.limit);
        let is_beyond = |search: &Self, metres: u32| {
            search.too_far(metres) || farthest.is_some_and(|last| metres > last)
        };
        let (glance, looked_at) = (self.glance(), Cell::new(0_usize));
        let mut passed = Vec::new();
        let ahead = atlas.nearest(class, near, |spot, squared| {
            looked_at.set(looked_at.get() + 1);
            let counted = glance.view.vacancy(spot.service).has_room();
            let why = glance.at(spot).err().filter(|_| !counted);
            passed.extend(why.map(|why| (squared, why)));
            None::<()>
        });
        // Everything nearer than where this ends was looked at.
        let mut ahead = ahead.map(|(squared, _)| sphere::metres(squared));
        let end = ahead.find(|metres| looked_at.get() >= SURVEYED_MAX || is_beyond(self, *metres));
        drop(ahead);
        self.count(&passed, |search, metres| {
            is_beyond(search, metres) || end.is_some_and(|end| metres >= end)
        });
    }
}

/// The number of free places at a candidate's service.
fn free(view: &View, query: &Query, found: &Candidate, now: Moment) -> u32 {
    let NeedKind::Slot { earliest, latest, .. } = query.need.kind else {
        return found.free;
    };
    let Some(service) = view.service(found.service) else {
        return found.free;
    };
    let from = earliest.max(Moment::from_micros(now.micros().saturating_add(1)));
    let stretches = query.stretches(view, service, [from, latest]);
    let all = agendas(view, service).flat_map(|(_, agenda)| {
        met(agenda, &stretches).map(move |(from, until)| (agenda, from, until))
    });
    let mut looked_at = 0;
    let near = all.take_while(|(agenda, from, until)| {
        looked_at += agenda.shape.between(*from, *until);
        looked_at <= SLOTS_LOOKED_AT_MAX
    });
    let slots = near.flat_map(|(agenda, from, until)| agenda.open(from, until));
    let (most, mut free) = (usize::try_from(FREE_COUNTED_MAX).unwrap_or(usize::MAX), 0_u32);
    for (_, _, places) in slots.take(most) {
        free = free.saturating_add(places.into());
    }
    free.min(FREE_COUNTED_MAX)
}

#[cfg(test)]
pub(crate) mod tests;

//! Ranks places for a need, best first.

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

/// Initial capacity of the list of skipped services, sized for a typical search.
const PASSED: usize = 256;

/// The ranked places for a need, and the exclusion counts.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Ranking {
    /// The candidates, best first.
    pub candidates: Vec<Candidate>,
    /// For each candidate, the places for [`Query::also`]. Empty if the query has none.
    pub also: Vec<Vec<Candidate>>,
    /// Counts of excluded services by reason, within the area searched.
    pub excluded: Excluded,
}

/// Ranks places for a query at time `now`, lowest cost first.
///
/// The order is exact for the whole country. The search expands outward from the position and stops
/// when no farther service could be better. For scarce services, it scans only the few that may
/// have free capacity. Because the search stops early, the exclusion counts cover only the services
/// that it visited.
#[must_use]
pub fn rank(atlas: &Atlas, view: &View, query: &Query, now: Moment) -> Ranking {
    search(atlas, view, query, now, false)
}

/// Like [`rank`], but skips the legal basis check if `lawless` is set.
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

/// Returns whether a service is suitable for the query at time `now`.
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

/// Returns the travel time to a service in seconds, or `None` if the need has no position or the
/// service is not indexed.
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
    /// The best candidates so far, sorted.
    best: Vec<Candidate>,
    limit: usize,
    excluded: Excluded,
    /// A lower bound on the first free slot of any unvisited service that could still rank among
    /// the best.
    soonest: Moment,
}

impl<'a> Search<'a> {
    fn run(&mut self, atlas: &Atlas) {
        let query = self.judge.query;
        let class = query.need.kind.class();
        let Some(near) = query.need.near.filter(|_| !query.is_remote()) else {
            // Distance is irrelevant, so scan every service that may have free capacity.
            self.look_at_roomy(atlas);
            return;
        };
        // Estimate how many services an outward search visits before it finds enough with free
        // capacity. If fewer services than that have free capacity, scan those directly.
        let roomy = self.judge.view.roomy_count(class);
        let outward = atlas.open(class).saturating_mul(self.limit) / roomy.max(1);
        if roomy < outward && !query.full {
            self.look_at_roomy(atlas);
            self.survey(atlas, near);
            return;
        }
        self.go_outward(atlas, near);
    }

    /// Visits services outward from the position until no farther one could rank among the best.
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
        // Tickets reserved for the requester's own counter are not in the list by earliest slot, so
        // that list is used only beyond that facility.
        let counter = glance.query.booker.counter.and_then(|id| glance.view.facility(id));
        let counter =
            counter.map(|own| sphere::chord_squared(&sphere::point(own.profile.position), &from));
        for (squared, found) in first.into_iter().chain(ahead) {
            if found.is_none() && !self.may_end() {
                continue;
            }
            let metres = sphere::metres(squared);
            // If all nearby services have waits of weeks, a place hours away could still be better.
            // So each step outward also advances through the national list by earliest slot, past
            // the services that cannot rank among the best.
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

    /// Splits off the first `limit` services that may have free capacity, and returns them with the
    /// rest. Without a distance limit all of them will be read, so they are prefetched together.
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

    /// Adds the skipped services within range to the exclusion counts.
    fn count(&mut self, passed: &[(f64, Exclusion)], is_beyond: impl Fn(&Self, u32) -> bool) {
        // Anything nearer than a service in range is also in range, so few distances need to be
        // computed.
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

    /// Compares a service with the best candidates so far. Does not read its record if its travel
    /// time and minimum load already rule it out.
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

    /// Returns whether there are already enough candidates with a lower cost.
    fn is_behind(&self, cost: impl FnOnce(&Judge<'_>) -> u32) -> bool {
        self.best.len() >= self.limit
            && self.best.last().is_none_or(|worst| cost(&self.judge) > worst.cost.total())
    }

    /// Returns whether the search can stop early: it has a distance limit, or has found enough
    /// candidates.
    fn may_end(&self) -> bool {
        self.judge.query.is_bounded() || self.best.len() >= self.limit
    }

    /// Returns whether the search can stop at this distance.
    fn is_beyond(&self, metres: u32) -> bool {
        self.may_end() && (self.too_far(metres) || self.could_not_be_better(metres))
    }

    /// Returns whether every service at this distance exceeds the query's limits, by any road.
    fn too_far(&self, metres: u32) -> bool {
        let query = self.judge.query;
        let Query { radius_metres, way_seconds, .. } = *query;
        // A teleconsultation involves no travel.
        let travels = way_seconds > 0 && !query.is_remote();
        (radius_metres > 0 && metres > radius_metres)
            || (travels && self.judge.roads.least_seconds(metres) > way_seconds)
    }

    /// Returns whether no service at this distance could still rank among the best.
    fn could_not_be_better(&self, metres: u32) -> bool {
        self.is_behind(|judge| judge.least_cost(Some(metres), 0, self.soonest))
    }

    fn look_at_roomy(&mut self, atlas: &Atlas) {
        let (view, query, glance) = (self.judge.view, self.judge.query, self.glance());
        let from = query.need.near.map(sphere::point);
        for id in view.roomy(query.need.kind.class()) {
            // A service added after the index was built is found after the next rebuild.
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

    /// Counts exclusion reasons for the services, up to the last candidate, that the search skipped
    /// because they have no free capacity.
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
        // Every service nearer than `end` has been visited.
        let mut ahead = ahead.map(|(squared, _)| sphere::metres(squared));
        let end = ahead.find(|metres| looked_at.get() >= SURVEYED_MAX || is_beyond(self, *metres));
        drop(ahead);
        self.count(&passed, |search, metres| {
            is_beyond(search, metres) || end.is_some_and(|end| metres >= end)
        });
    }
}

/// Returns the number of free places at a candidate's service.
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

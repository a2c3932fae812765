//! The second stage of a search for appointments. The nearest services with free slots have been
//! found, but a farther one may be better because its wait is shorter.
//!
//! This stage takes the ledger's regions in the order of the lowest cost that their distance and
//! earliest opening allow, so its work does not grow with the number of services that have waits.
//!
//! The regions have each facility's current position. A facility that has just moved may therefore
//! be missed until the service index is rebuilt.

use super::Search;
use crate::geo::sea::GulfDetour;
use crate::geo::service_index::{IndexedService, ServiceIndex};
use crate::geo::sphere::{self, Point};
use crate::ranking::beds::assessment::Class;
use ledger::Region;
use ledger::model::{NeedKind, Position, ServiceId};
use std::cmp::Reverse;
use std::collections::BinaryHeap;

/// Initial capacity of the queue of regions, sized for a typical search.
const QUEUE_CAPACITY: usize = 64;

/// The regions that could still contain one of the best candidates.
struct RegionQueue<'a> {
    near: Position,
    from: Point,
    detour: Option<GulfDetour>,
    /// The distance within which every service has been considered already.
    visited_metres: u32,
    regions: Vec<Region<'a>>,
    /// The lowest possible cost of each queued region, and its index in `regions`.
    order: BinaryHeap<Reverse<(u32, usize)>>,
}

impl<'a> Search<'a> {
    /// Whether [`Self::search_sooner`] may take over from the outward search. It would miss the
    /// slots for follow-ups, because the regions' openings ignore them.
    pub(super) const fn has_second_stage(&self) -> bool {
        let query = self.evaluator.query;
        matches!(query.need.kind, NeedKind::Slot { .. }) && !query.booker.is_follow_up
    }

    /// Considers every service that could still rank among the best, and whose squared chord
    /// distance from `near` is at least `unvisited`.
    pub(super) fn search_sooner(&mut self, index: &ServiceIndex, near: Position, unvisited: f64) {
        let view = self.evaluator.view;
        let query = self.evaluator.query;
        let class = query.need.kind.class();
        let from = sphere::point(near);
        let unvisited_entry = |id| {
            let is_unvisited = |entry: &&IndexedService| entry.squared_from(&from) >= unvisited;
            index.service(id).filter(|entry| entry.kind.class() == class).filter(is_unvisited)
        };
        // Regions ignore walk-in and follow-up slots, which a facility's own counter can book.
        let counter = query.booker.counter;
        let own = counter.and_then(|id| view.facility(id)).into_iter();
        for (_, id) in own.flat_map(|facility| facility.services.iter()) {
            if let Some(entry) = unvisited_entry(*id) {
                self.consider_entry(0, entry, &from);
            }
        }
        let mut queue = RegionQueue {
            near,
            from,
            detour: self.evaluator.travel.gulf_detour(),
            visited_metres: sphere::chord_squared_to_metres(unvisited),
            regions: Vec::with_capacity(QUEUE_CAPACITY),
            order: BinaryHeap::with_capacity(QUEUE_CAPACITY),
        };
        self.enqueue(&mut queue, view.openings_by_region(class).into_iter());
        loop {
            let services = std::iter::from_fn(|| self.next_service(&mut queue));
            let new = services.filter(|(_, id)| self.best.iter().all(|best| best.service != *id));
            let entries = new.filter_map(|(cost, id)| Some((cost, unvisited_entry(id)?)));
            let others = entries.filter(|(_, entry)| Some(entry.facility) != counter);
            let batch: Vec<_> = others.take(self.limit).collect();
            if batch.is_empty() {
                return;
            }
            view.prefetch(batch.iter().map(|(_, entry)| (entry.service, entry.facility)), 1);
            batch.into_iter().for_each(|(cost, entry)| self.consider_entry(cost, entry, &from));
        }
    }

    /// Returns the lowest possible cost and its service, unless that cost is too high.
    fn next_service(&self, queue: &mut RegionQueue<'a>) -> Option<(u32, ServiceId)> {
        loop {
            let Reverse((cost, at)) = queue.order.pop()?;
            if self.is_outranked(|_| (Class::Best, cost)) {
                return None;
            }
            let region = queue.regions[at];
            match region.service() {
                Some(id) => return Some((cost, id)),
                None => self.enqueue(queue, region.parts()),
            }
        }
    }

    fn enqueue(&self, queue: &mut RegionQueue<'a>, regions: impl Iterator<Item = Region<'a>>) {
        regions.for_each(|region| {
            let metres = sphere::min_metres_to_box(queue.near, &queue.from, region.corners())
                .max(queue.visited_metres);
            let around = queue.detour.map_or(0, |it| it.min_metres_to_box(region.corners()));
            let opens = region.opens.max(self.earliest());
            let cost = self.evaluator.min_score(Some(metres.max(around)), 0, opens).1;
            if !self.is_outranked(|_| (Class::Best, cost)) && !self.is_too_far(metres) {
                region.prefetch();
                queue.order.push(Reverse((cost, queue.regions.len())));
                queue.regions.push(region);
            }
        });
    }

    /// Evaluates a service whose cost is at least `min_cost`, if it passes the prefilter. A service
    /// that fails is not counted, because the outward search counts those that are nearer than the
    /// farthest candidate.
    fn consider_entry(&mut self, min_cost: u32, entry: &IndexedService, from: &Point) {
        let metres = entry.metres_from(from);
        if !self.is_outranked(|_| (Class::Best, min_cost))
            && !self.is_too_far(metres)
            && self.evaluator.prefilter().check(entry).is_ok()
        {
            self.evaluate_service(entry, Some(metres));
        }
    }
}

//! Finds several visits at one facility on the same day, so that the patient travels only once.

use crate::limits::SAME_DAY_APART_SECONDS;
use crate::ranking::candidate::Candidate;
use crate::ranking::exclusion::Exclusion;
use crate::ranking::judge::Judge;
use ledger::model::{Moment, NeedKind, Place, Service, ServiceStatus, SlotId};

/// A slot and its start time.
type Visit = (SlotId, Moment);

impl Judge<'_> {
    /// Returns a slot of this service and one for each extra visit, on the first day that has them
    /// all.
    pub fn same_day(
        &self,
        service: &Service,
        window: [Moment; 2],
    ) -> Result<Vec<Visit>, Exclusion> {
        let here = &self.view.facility(service.facility).ok_or(Exclusion::Closed)?.services;
        let mut wanted = vec![vec![service]];
        for kind in &self.query.also {
            let all = here.iter().filter_map(|(_, id)| self.view.service(*id));
            let open = all.filter(|one| one.status == ServiceStatus::Open);
            let fit = open.filter(|one| one.profile.kind == *kind);
            wanted.push(fit.filter(|one| self.query.need.suits_intake(one.intake)).collect());
        }
        if wanted.iter().any(Vec::is_empty) {
            return Err(Exclusion::OtherType);
        }
        let days = self.query.stretches(self.view, service, window);
        let mut days = &days[..];
        loop {
            // Skip to the first day by which every kind of visit has had a free slot.
            let mut soonest = Moment::ZERO;
            for rooms in &wanted {
                soonest = soonest.max(self.first_of(rooms, days).ok_or(Exclusion::Full)?.1);
            }
            days = &days[days.partition_point(|(_, until)| *until <= soonest)..];
            let (day, later) = days.split_first().ok_or(Exclusion::Full)?;
            if let Some(found) = self.in_any_order(&wanted, *day) {
                return Ok(found);
            }
            days = later;
        }
    }

    /// Returns the extra visits that go with a candidate.
    pub fn others(&self, found: &Candidate) -> Vec<Candidate> {
        let NeedKind::Slot { earliest, latest, .. } = self.query.need.kind else { return vec![] };
        let next = Moment::from_micros(self.now.micros().saturating_add(1));
        let service = self.view.service(found.service);
        let all = service.and_then(|one| self.same_day(one, [earliest.max(next), latest]).ok());
        let others = all.into_iter().flatten().skip(1).filter_map(|(slot, _)| {
            let service = self.view.agenda(slot.agenda)?.service;
            Some(Candidate { place: Place::Slot(slot), service, free: 1, ..*found })
        });
        others.collect()
    }

    fn first_of(&self, rooms: &[&Service], stretches: &[(Moment, Moment)]) -> Option<Visit> {
        let found = rooms.iter().filter_map(|room| self.first_slot(room, stretches).ok());
        found.min_by_key(|(_, start)| *start)
    }

    /// Returns one visit for each entry of `wanted`, in the same order. Their times may be in any
    /// order.
    fn in_any_order(&self, wanted: &[Vec<&Service>], day: (Moment, Moment)) -> Option<Vec<Visit>> {
        if wanted.is_empty() {
            return Some(Vec::new());
        }
        (0..wanted.len()).find_map(|first| {
            let mut rest = wanted.to_vec();
            let (slot, start) = self.first_of(&rest.remove(first), &[day])?;
            let end = self.view.agenda(slot.agenda)?.shape.slot_end(slot.index);
            let after = (end.plus_seconds(SAME_DAY_APART_SECONDS), day.1);
            let mut found = self.in_any_order(&rest, after)?;
            found.insert(first, (slot, start));
            Some(found)
        })
    }
}

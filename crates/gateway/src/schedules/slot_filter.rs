//! Lists the slots of a service that match a filter.

use crate::search::slots;
use crate::search::slots::HoursFilter;
use api::convert::place;
use calendar::Hours;
use ledger::View;
use ledger::model::{Booker, Moment, Place, ServiceId, SlotId};
use router::TimePreference;

/// The filter for listing a service's slots.
pub(crate) struct SlotFilter {
    pub hours: Option<Hours>,
    pub practitioner: Option<u32>,
    pub earliest: Moment,
    pub latest: Moment,
    pub start_key: [u64; 2],
    pub show_full: bool,
    pub booker: Booker,
    pub now: Moment,
}

impl SlotFilter {
    /// Returns the first matching slots, by time and then by number.
    pub fn slots(&self, view: &View, service: ServiceId, limit: usize) -> Vec<(Moment, SlotId)> {
        let Some(service) = view.service(service) else { return Vec::new() };
        let stretches = match (&self.hours, view.facility(service.facility)) {
            (Some(hours), Some(facility)) => HoursFilter::new(*hours).intervals(
                &facility.profile.zone,
                self.earliest,
                self.latest,
            ),
            _ => [(self.earliest, self.latest)].into(),
        };
        let mut matching = Vec::new();
        for id in service.agendas.iter() {
            let Some(agenda) = view.agenda(*id) else { continue };
            let slots = stretches
                .iter()
                .flat_map(|(from, until)| slots::listed_slots_between(*id, agenda, *from, *until));
            let listed = slots
                .filter(|(start, slot)| slot_sort_key(*start, *slot) >= self.start_key)
                .filter(|(_, slot)| {
                    self.practitioner.is_none()
                        || agenda.practitioner(slot.index) == self.practitioner
                })
                .filter(|(_, slot)| {
                    self.show_full || agenda.places_left_for(slot.index, self.booker, self.now) > 0
                });
            matching.extend(listed.take(limit));
        }
        matching.sort_unstable();
        matching.truncate(limit);
        matching
    }
}

/// Returns a slot's sort key: start time, then number.
pub(crate) fn slot_sort_key(start: Moment, slot: SlotId) -> [u64; 2] {
    [start.micros(), place::number(Place::Slot(slot))]
}

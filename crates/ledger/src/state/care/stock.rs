//! The stock of pharmacies, and its offer to the oldest waiting lines.
//!
//! Stock is offered in the commit that frees it, so that a later request cannot take it from an
//! older line.

use super::Care;
use crate::limits::{STOCK_OFFER_BUDGET, STOCK_OFFER_METRES, STOCK_OFFER_SCAN_MAX};
use crate::model::{
    Action, Basis, FacilityId, LineId, Medicine, MedicineId, Moment, PersonId, Pharmacy, Position,
    Purpose,
};
use crate::state::{ApplyContext, State};
use crate::{CareChange, Rejection};
use alloc::sync::Arc;
use alloc::vec::Vec;

/// A cell of the map, by row and column. Anywhere in Mexico it is wider than
/// [`STOCK_OFFER_METRES`], so the lines within that distance are in nine cells.
pub(crate) type Cell = (i16, i16);

const CELL_MICRODEGREES: i32 = 500_000;

pub(super) const fn cell_of(position: Position) -> Cell {
    let row = position.latitude_e6.div_euclid(CELL_MICRODEGREES);
    (row as i16, position.longitude_e6.div_euclid(CELL_MICRODEGREES) as i16)
}

impl Care {
    /// Adds or replaces a medicine.
    pub fn put_medicine(&mut self, id: MedicineId, medicine: Medicine) {
        self.claves.insert(medicine.clave, id);
        self.medicines.remove(id.0.into());
        self.medicines.insert(id.0.into(), medicine);
    }

    /// Adds or replaces a pharmacy.
    pub fn put_pharmacy(&mut self, id: FacilityId, pharmacy: Pharmacy) {
        let entry = (id, pharmacy.position);
        match self.positions.binary_search_by_key(&id, |(id, _)| *id) {
            Ok(index) if self.positions[index] == entry => {}
            Ok(index) => Arc::make_mut(&mut self.positions)[index] = entry,
            Err(index) => Arc::make_mut(&mut self.positions).insert(index, entry),
        }
        self.pharmacies.remove(id.0.into());
        self.pharmacies.insert(id.0.into(), pharmacy);
    }

    /// Checks that a medicine exists and is not controlled.
    pub fn check_dispensable(&self, id: MedicineId) -> Result<(), Rejection> {
        let medicine = self.medicines.get(id.0.into()).ok_or(Rejection::UnknownMedicine)?;
        if medicine.is_controlled() { Err(Rejection::ControlledMedicine) } else { Ok(()) }
    }

    /// Iterates over the lines that have a medicine reserved at a pharmacy, oldest first.
    pub fn reservations(
        &self,
        pharmacy: FacilityId,
        medicine: MedicineId,
    ) -> impl DoubleEndedIterator<Item = (LineId, u16)> {
        let all = (pharmacy, medicine, LineId(0))..=(pharmacy, medicine, LineId(u64::MAX));
        self.reserved.range(all).map(|((.., line), packs)| (*line, *packs))
    }

    /// Returns the packs of a medicine that are reserved at a pharmacy.
    pub fn reserved_packs(&self, pharmacy: FacilityId, medicine: MedicineId) -> u16 {
        self.reservations(pharmacy, medicine).fold(0, |sum, (_, packs)| sum.saturating_add(packs))
    }

    /// Iterates over the waiting lines of a medicine in the cells around a position, oldest first.
    fn waiting_near(&self, medicine: MedicineId, at: Position) -> impl Iterator<Item = LineId> {
        let (row, column) = cell_of(at);
        let cells = (-1..=1).flat_map(|up| (-1..=1).map(move |right| (row + up, column + right)));
        let lines = |cell| {
            let all = (medicine, cell, LineId(0))..=(medicine, cell, LineId(u64::MAX));
            self.waiting.range(all).map(|(.., line)| *line).peekable()
        };
        let mut queues: Vec<_> = cells.map(lines).collect();
        core::iter::from_fn(move || {
            let heads = queues.iter_mut().filter_map(|queue| Some((*queue.peek()?, queue)));
            heads.min_by_key(|(line, _)| *line)?.1.next()
        })
    }
}

impl State {
    /// Returns the packs of a medicine that a pharmacy can reserve now. Stock that has yet to be
    /// offered to the waiting lines does not count, so that no line jumps the queue.
    pub fn available_packs(&self, id: FacilityId, medicine: MedicineId, now: Moment) -> u16 {
        let pharmacy = self.care.pharmacies.get(id.0.into());
        let shelf = pharmacy.filter(|it| it.is_fresh(now)).map_or(0, |it| it.packs(medicine));
        let is_offered = shelf > 0
            && self.require_open_facility(id).is_ok()
            && self.building_closure(id).is_none()
            && !self.care.offers_due.contains(&(id, medicine));
        if is_offered { shelf.saturating_sub(self.care.reserved_packs(id, medicine)) } else { 0 }
    }

    /// Returns the legal basis on which a facility may act on a person's prescription.
    pub fn prescription_basis(
        &self,
        person: PersonId,
        facility: FacilityId,
        action: Action,
        now: Moment,
    ) -> Result<Option<Basis>, Rejection> {
        self.legal_basis(person, self.institution_of(facility)?, action, Purpose::Prescription, now)
    }

    /// Shares a pharmacy's available packs among the oldest lines nearby that it may supply.
    /// Returns each line's packs and legal basis, and the number of lines that were examined.
    fn plan_offers(
        &self,
        pharmacy: FacilityId,
        medicine: MedicineId,
        now: Moment,
    ) -> (Vec<(LineId, u16, Option<Basis>)>, usize) {
        let mut offers = Vec::new();
        let mut examined = 0;
        let next_shortage = self.care.shortages.get_next(&(medicine, 0));
        if next_shortage.is_none_or(|((short, _), _)| *short != medicine) {
            return (offers, 0);
        }
        let mut left = self.available_packs(pharmacy, medicine, now);
        let record = self.care.pharmacies.get(pharmacy.0.into());
        let Some(at) = record.map(|record| record.position) else { return (offers, 0) };
        if left == 0 || self.care.check_dispensable(medicine).is_err() {
            return (offers, 0);
        }
        for id in self.care.waiting_near(medicine, at).take(STOCK_OFFER_SCAN_MAX) {
            examined += 1;
            let Some(line) = self.care.lines.get(id) else { continue };
            if line.is_open(now)
                && line.paused_until <= now
                && at.is_within(line.near, STOCK_OFFER_METRES)
                && self.check_prescription_owes(line, 1).is_ok()
                && let Ok(basis) = self.prescription_basis(line.person, pharmacy, Action::Book, now)
            {
                let packs = line.owed().min(left);
                offers.push((id, packs, basis));
                left -= packs;
                if left == 0 {
                    break;
                }
            }
        }
        (offers, examined)
    }
}

impl ApplyContext<'_> {
    /// Releases a pharmacy's reservations, and returns their lines.
    pub fn release_reservations_at(&mut self, id: FacilityId) -> Vec<LineId> {
        let all = (id, MedicineId(0), LineId(0))..=(id, MedicineId(u16::MAX), LineId(u64::MAX));
        let lines: Vec<_> =
            self.state.care.reserved.range(all).map(|((.., line), _)| *line).collect();
        for line in &lines {
            self.release_packs(*line, CareChange::LineReleased);
        }
        lines
    }

    /// Queues the offer of a pharmacy's stock of each medicine for which a line waits.
    pub fn queue_stock_offers(&mut self, id: FacilityId) {
        let care = &self.state.care;
        let Some(pharmacy) = care.pharmacies.get(id.0.into()) else { return };
        let awaited = care.shortages.keys().map(|(medicine, _)| *medicine);
        let stocked: Vec<_> = awaited.filter(|medicine| pharmacy.packs(*medicine) > 0).collect();
        self.state.care_mut().offers_due.extend(stocked.into_iter().map(|medicine| (id, medicine)));
    }

    /// Reserves reported or freed stock for the oldest lines. What exceeds [`STOCK_OFFER_BUDGET`]
    /// waits for the next log entry.
    pub fn offer_due_stock(&mut self) {
        let mut work = 0;
        while work < STOCK_OFFER_BUDGET
            && let Some(&(pharmacy, medicine)) = self.state.care.offers_due.get_min()
        {
            self.state.care_mut().offers_due.remove(&(pharmacy, medicine));
            let (offers, examined) = self.state.plan_offers(pharmacy, medicine, self.moment);
            for (line, packs, basis) in offers {
                self.reserve_packs(line, pharmacy, packs, basis);
            }
            work += 1 + examined;
        }
    }
}

//! The catalogue of medicines, stock reports, and the offer of stock to the oldest lines.

use crate::model::changes::Value;
use crate::model::{Model, ModelMutant};
use ledger::limits::{
    MEDICINES_PER_IMPORT_MAX, STOCK_CLOCK_SKEW_SECONDS, STOCK_OFFER_METRES, STOCK_VALID_SECONDS,
};
use ledger::model::{FacilityId, LineStatus, Medicine, MedicineId, PrescriptionLine, UndoSubject};
use ledger::operations::{PutMedicines, ReportStock, StockCountCutoff};
use ledger::{Done, Limit, Rejection};

impl Model {
    pub(super) fn put_medicines(&mut self, operation: &PutMedicines) -> Result<(), Rejection> {
        let new = &operation.medicines;
        if !(1..=MEDICINES_PER_IMPORT_MAX).contains(&new.len()) || new.iter().any(|it| it.group > 6)
        {
            return Err(Rejection::OutOfBounds { bound: Limit::Medicines });
        }
        for medicine in new {
            let position = self.care.medicines.iter().position(|it| it.clave == medicine.clave);
            let before = position.map(|index| (index, self.care.medicines[index].clone()));
            match self.care.medicines.iter_mut().find(|it| it.clave == medicine.clave) {
                Some(old) if medicine.group == 0 => old.name = medicine.name.clone(),
                Some(old) => *old = medicine.clone(),
                None => self.care.medicines.push(medicine.clone()),
            }
            if let Some((index, before)) = before {
                let subject = UndoSubject::MedicineRecord { medicine: MedicineId(index as u16) };
                let after = Value::Medicine(self.care.medicines[index].clone());
                self.note_write(subject, Value::Medicine(before), after);
            }
        }
        self.release_controlled();
        Ok(())
    }

    pub(crate) fn release_controlled(&mut self) {
        for (id, line) in self.care.lines.clone() {
            if self.level.0 >= 10 && self.check_dispensable(line.medicine).is_err() {
                self.release_packs(id);
            }
        }
    }

    pub(super) fn check_dispensable(&self, id: MedicineId) -> Result<(), Rejection> {
        match self.care.medicines.get(usize::from(id.0)).map(Medicine::is_controlled) {
            None => Err(Rejection::UnknownMedicine),
            Some(true) => Err(Rejection::ControlledMedicine),
            Some(false) => Ok(()),
        }
    }

    pub(super) fn report_stock(&mut self, report: &ReportStock) -> Result<Done, Rejection> {
        let at = report.pharmacy;
        let now = self.moment;
        let position = self.require_open_facility(at)?.profile.position;
        if report.rows.iter().any(|row| usize::from(row.medicine.0) >= self.care.medicines.len()) {
            return Err(Rejection::UnknownMedicine);
        }
        let mut stock = self.care.pharmacies.get(&at).cloned().unwrap_or_default();
        let pending = std::mem::take(&mut stock.unaccounted).into_iter();
        let (included, left): (Vec<_>, _) = match &report.counted {
            StockCountCutoff::AtTime { time } => {
                if *time < stock.counted || *time > now.plus_seconds(STOCK_CLOCK_SKEW_SECONDS) {
                    return Err(Rejection::CountedOutside { from: stock.counted, until: now });
                }
                stock.counted = now.min(*time);
                pending.partition(|it| it.at <= *time)
            }
            StockCountCutoff::ByNumber { sequence, .. } if *sequence <= stock.sequence => {
                return Ok(Done::Stale { sequence: stock.sequence });
            }
            StockCountCutoff::ByNumber { sequence, accounted_through: through, exceptions } => {
                let first = stock.accounted_through;
                let last = stock.last_number;
                if *through < first || *through > last {
                    return Err(Rejection::DispensingOutOfRange { first, last });
                }
                stock.sequence = *sequence;
                stock.accounted_through = *through;
                pending.partition(|it| it.number <= *through && !exceptions.contains(&it.number))
            }
        };
        for dispensing in included {
            stock.accounted_through = stock.accounted_through.max(dispensing.number);
            stock.counted = stock.counted.max(dispensing.at);
        }
        stock.position = position;
        stock.reported = now;
        stock.unaccounted = left;
        if report.complete {
            stock.shelf.clear();
        }
        for row in &report.rows {
            let later = stock.unaccounted.iter().filter(|it| it.medicine == row.medicine);
            stock.set_packs(row.medicine, row.packs.saturating_sub(later.map(|it| it.packs).sum()));
        }
        for (id, line) in self.care.lines.clone().into_iter().rev() {
            let is_short = self.reserved_packs(at, line.medicine) > stock.packs(line.medicine);
            if is_short && reserved_at(&line, at) > 0 {
                self.release_packs(id);
            }
        }
        self.care.freed.extend((0..stock.shelf.len() as u16).map(|id| (at, MedicineId(id))));
        self.care.pharmacies.insert(at, stock);
        Ok(Done::Empty)
    }

    pub(super) fn reserved_packs(&self, at: FacilityId, medicine: MedicineId) -> u16 {
        let lines = self.care.lines.values().filter(|line| line.medicine == medicine);
        lines.map(|line| reserved_at(line, at)).sum()
    }

    pub(super) fn available_packs(&self, at: FacilityId, medicine: MedicineId) -> u16 {
        let stock = self.care.pharmacies.get(&at).filter(|it| {
            self.require_open_facility(at).is_ok()
                && self.building_closure(at).is_none()
                && self.moment < it.reported.plus_seconds(STOCK_VALID_SECONDS)
        });
        let is_ignored = self.has_mutant(ModelMutant::ReservedPacksAvailable);
        let reserved = if is_ignored { 0 } else { self.reserved_packs(at, medicine) };
        stock.map_or(0, |it| it.packs(medicine).saturating_sub(reserved))
    }

    pub(crate) fn release_packs_at(&mut self, at: FacilityId) {
        for (id, line) in self.care.lines.clone() {
            if reserved_at(&line, at) > 0 {
                self.release_packs(id);
            }
        }
    }

    /// Marks a reopened pharmacy's stock for the lines that wait for it.
    pub(crate) fn free_awaited_stock(&mut self, at: FacilityId) {
        let Some(stock) = self.care.pharmacies.get(&at) else { return };
        for line in self.care.lines.values() {
            if line.is_waiting() && stock.packs(line.medicine) > 0 {
                self.care.freed.insert((at, line.medicine));
            }
        }
    }

    /// Reserves the reported or freed stock for the oldest waiting lines nearby.
    pub(crate) fn offer_freed_stock(&mut self) {
        for (at, medicine) in std::mem::take(&mut self.care.freed) {
            for (id, line) in self.care.lines.clone() {
                let is_waiting = line.status == LineStatus::Open
                    && line.reservation.is_none()
                    && (line.paused_until..line.expires).contains(&self.moment);
                if is_waiting
                    && line.medicine == medicine
                    && self.check_dispensable(medicine).is_ok()
                    && self.care.pharmacies[&at].position.is_within(line.near, STOCK_OFFER_METRES)
                {
                    drop(self.reserve_packs(id, at));
                }
            }
        }
    }
}

/// Returns the packs that a line has reserved at a pharmacy.
pub(super) fn reserved_at(line: &PrescriptionLine, at: FacilityId) -> u16 {
    line.reservation.as_ref().filter(|it| it.pharmacy == at).map_or(0, |it| it.packs)
}

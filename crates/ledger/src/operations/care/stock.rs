//! Import the catalogue of medicines, and report a pharmacy's stock.

use crate::limits::{MEDICINES_MAX, MEDICINES_PER_IMPORT_MAX, STOCK_CLOCK_SKEW_SECONDS};
use crate::model::{
    ChangeKind, FacilityId, Feature, Medicine, MedicineId, Moment, Pharmacy, UndoAction,
    UndoSubject,
};
use crate::state::ApplyContext;
use crate::{CareChange, CareEvent, Done, Limit, Rejection};
use alloc::collections::BTreeSet;
use alloc::sync::Arc;
use alloc::vec::Vec;

/// Adds medicines to the catalogue, or replaces those with the same key. A row without a group
/// keeps the stored one, so that an incomplete file cannot lift a control. The reservations of
/// a medicine that becomes controlled are released.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct PutMedicines {
    /// The medicines.
    pub medicines: Vec<Medicine>,
}

impl PutMedicines {
    /// Rejections, in order: [`Rejection::OutOfBounds`], [`Rejection::CareLimitReached`].
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        if !(1..=MEDICINES_PER_IMPORT_MAX).contains(&self.medicines.len())
            || self.medicines.iter().any(|medicine| medicine.group > Medicine::GROUP_MAX)
        {
            return Err(Rejection::OutOfBounds { bound: Limit::Medicines });
        }
        let known = &context.state.care.claves;
        let claves = self.medicines.iter().map(|medicine| medicine.clave);
        let new: BTreeSet<_> = claves.filter(|clave| !known.contains_key(clave)).collect();
        if known.len() + new.len() > MEDICINES_MAX {
            return Err(Rejection::CareLimitReached { bound: Limit::Medicines });
        }

        let mut steps = Vec::new();
        for medicine in &self.medicines {
            let care = &context.state.care;
            let id = care
                .claves
                .get(&medicine.clave)
                .copied()
                .unwrap_or(MedicineId(care.medicines.len() as u16));
            let stored = care.medicines.get(id.0.into());
            let group = match stored {
                Some(stored) if medicine.group == 0 => stored.group,
                _ => medicine.group,
            };
            let medicine = Medicine { group, ..medicine.clone() };
            let action = match stored.filter(|stored| **stored != medicine) {
                Some(stored) => UndoAction::RestoreMedicine {
                    before: Arc::new(stored.clone()),
                    after: context.value_after(Arc::new(medicine.clone())),
                },
                None => UndoAction::KeepValue,
            };
            steps.push((UndoSubject::MedicineRecord { medicine: id }, action));
            context.state.care_mut().put_medicine(id, medicine);
        }
        context.record_change(ChangeKind::MedicinesReplaced, steps);
        context.on_medicines_changed(self.medicines.len() as u16);
        Ok(Done::Empty)
    }
}

impl ApplyContext<'_> {
    /// Announces that this many medicines were written, and applies their controls.
    pub(crate) fn on_medicines_changed(&mut self, count: u16) {
        let event = CareEvent::new(CareChange::MedicinesImported, 0_u64, None);
        self.emit_care(None, CareEvent { count, ..event });
        if self.state.level.supports(Feature::DependentRecords) {
            release_controlled(self);
        }
    }
}

/// Releases the packs that can no longer be handed over. Their lines stay open, because the import
/// may be a mistake.
fn release_controlled(context: &mut ApplyContext<'_>) {
    let care = &context.state.care;
    let controlled =
        care.reserved.keys().filter(|(_, medicine, _)| care.check_dispensable(*medicine).is_err());
    let lines: Vec<_> = controlled.map(|(.., line)| *line).collect();
    for line in lines {
        context.release_packs(line, CareChange::LineReleased);
    }
    context.offer_due_stock();
}

/// Reports the packs on a pharmacy's shelf, including those that are set aside for reservations.
///
/// Dispensings that the count does not include are subtracted from it. If fewer packs remain than
/// are reserved, the newest lines lose their reservations. Unreserved packs go to the oldest
/// waiting lines.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct ReportStock {
    /// The pharmacy's facility.
    pub pharmacy: FacilityId,
    /// Which dispensings the count includes.
    pub counted: StockCountCutoff,
    /// The counted medicines.
    pub rows: Vec<StockRow>,
    /// Whether the pharmacy has none of the other medicines. Otherwise their stock is unchanged.
    pub complete: bool,
}

/// The count of one medicine.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct StockRow {
    /// The medicine.
    pub medicine: MedicineId,
    /// The packs on the shelf.
    pub packs: u16,
}

/// Which of a pharmacy's dispensings a count includes.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub enum StockCountCutoff {
    /// Those up to a time, for a person or a file that does not know their numbers.
    AtTime {
        /// The time of the count.
        time: Moment,
    },
    /// Those up to a number, for a system that follows them.
    ByNumber {
        /// The report's sequence number. A report that is not newer than the last is ignored.
        sequence: u64,
        /// The highest dispensing number that the count includes.
        accounted_through: u64,
        /// The dispensings up to that number that it does not include.
        exceptions: Vec<u64>,
    },
}

impl ReportStock {
    /// Returns [`Done::Stale`] for an old report. Rejections, in order:
    /// [`Rejection::UnknownFacility`], [`Rejection::FacilityClosed`], [`Rejection::OutOfBounds`],
    /// [`Rejection::UnknownMedicine`], [`Rejection::CountedOutside`] or
    /// [`Rejection::DispensingOutOfRange`].
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        let position = context.state.require_open_facility(self.pharmacy)?.profile.position;
        let care = &context.state.care;
        if self.rows.len() > MEDICINES_MAX {
            return Err(Rejection::OutOfBounds { bound: Limit::Medicines });
        }
        if self.rows.iter().any(|row| u64::from(row.medicine.0) >= care.medicines.len()) {
            return Err(Rejection::UnknownMedicine);
        }
        let mut stock = care.pharmacies.get(self.pharmacy.0.into()).cloned().unwrap_or_default();
        if let StockCountCutoff::ByNumber { sequence, .. } = self.counted
            && sequence <= stock.sequence
        {
            return Ok(Done::Stale { sequence: stock.sequence });
        }
        self.account_for_dispensings(&mut stock, context.moment)?;

        stock.position = position;
        stock.reported = context.moment;
        self.update_shelf(&mut stock);
        let event = CareEvent::new(CareChange::StockReported, stock.sequence, None);
        context
            .emit_care(Some(self.pharmacy), CareEvent { count: self.rows.len() as u16, ..event });
        self.release_uncovered(context, &stock);
        let care = context.state.care_mut();
        let stocked = (0..).zip(&stock.shelf).filter(|(_, packs)| **packs > 0);
        care.offers_due.extend(stocked.map(|(id, _)| (self.pharmacy, MedicineId(id))));
        care.put_pharmacy(self.pharmacy, stock);
        context.offer_due_stock();
        Ok(Done::Empty)
    }

    /// Forgets the dispensings that the count includes. Later counts include them too.
    fn account_for_dispensings(&self, stock: &mut Pharmacy, now: Moment) -> Result<(), Rejection> {
        let before = stock.unaccounted.clone();
        match &self.counted {
            StockCountCutoff::AtTime { time } => {
                if *time < stock.counted || *time > now.plus_seconds(STOCK_CLOCK_SKEW_SECONDS) {
                    return Err(Rejection::CountedOutside { from: stock.counted, until: now });
                }
                stock.counted = now.min(*time);
                stock.unaccounted.retain(|dispensing| dispensing.at > *time);
            }
            StockCountCutoff::ByNumber { sequence, accounted_through, exceptions } => {
                let first = stock.accounted_through;
                let last = stock.last_number;
                if !(first..=last).contains(accounted_through) {
                    return Err(Rejection::DispensingOutOfRange { first, last });
                }
                stock.sequence = *sequence;
                stock.accounted_through = *accounted_through;
                let is_left = |number| number > *accounted_through || exceptions.contains(&number);
                stock.unaccounted.retain(|dispensing| is_left(dispensing.number));
            }
        }
        // Reject any later report, of either kind, that would not include what is forgotten here.
        if let Some(newest) = before.iter().rfind(|old| !stock.unaccounted.contains(old)) {
            stock.accounted_through = stock.accounted_through.max(newest.number);
            stock.counted = stock.counted.max(newest.at);
        }
        Ok(())
    }

    fn update_shelf(&self, stock: &mut Pharmacy) {
        if self.complete {
            stock.shelf.clear();
        }
        self.rows.iter().for_each(|row| stock.set_packs(row.medicine, row.packs));
        let counted: BTreeSet<_> = self.rows.iter().map(|row| row.medicine).collect();
        for dispensing in stock.unaccounted.clone() {
            if counted.contains(&dispensing.medicine) {
                let packs = stock.packs(dispensing.medicine).saturating_sub(dispensing.packs);
                stock.set_packs(dispensing.medicine, packs);
            }
        }
        stock.shelf.shrink_to_fit();
    }

    /// Releases reservations, newest line first, until the shelf covers the rest.
    fn release_uncovered(&self, context: &mut ApplyContext<'_>, stock: &Pharmacy) {
        let reserved =
            context.state.care.reserved.range((self.pharmacy, MedicineId(0), 0.into())..);
        let own = reserved.map(|(key, _)| *key).take_while(|(at, ..)| *at == self.pharmacy);
        for (_, medicine, line) in own.collect::<Vec<_>>().into_iter().rev() {
            if context.state.care.reserved_packs(self.pharmacy, medicine) > stock.packs(medicine) {
                context.release_packs(line, CareChange::LineReleased);
            }
        }
    }
}

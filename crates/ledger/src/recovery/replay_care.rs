//! Replays the journal's events about studies, medicines and documents.

use crate::model::{FacilityId, LineId, LineStatus, MedicineId};
use crate::operations::ReleaseAttachment;
use crate::state::ApplyContext;
use crate::{CareChange, CareEvent};

impl ApplyContext<'_> {
    /// Replays an event, and returns whether it was recovered. The journal holds no medicines,
    /// hashes or envelopes, so only changes to existing records are.
    pub(super) fn replay_care(&mut self, event: &CareEvent, facility: Option<FacilityId>) -> bool {
        let id = event.number;
        match event.change {
            // Pharmacies report again, and reads exist only in the journal.
            CareChange::StockReported | CareChange::DocumentsListed => {}
            CareChange::DocumentFetched | CareChange::AttachmentOpened => {}
            CareChange::AttachmentRemoved => self.destroy_attachment(id.into()),
            CareChange::AttachmentReleased => {
                return ReleaseAttachment { attachment: id.into() }.apply(self).is_ok();
            }
            CareChange::StudyCancelled => self.mark_study_cancelled(id.into()),
            CareChange::DocumentRemoved => self.remove_document(id.into()),
            CareChange::DocumentRequestClosed => self.finish_request(id.into()),
            CareChange::DocumentDeclined | CareChange::ResultCorrected => self.replay_answer(event),
            // Replaying a study's completion has already requested its result.
            CareChange::DocumentRequested => {
                return self.state.care.requests.get(id.into()).is_some();
            }
            CareChange::LineReserved
            | CareChange::LineReleased
            | CareChange::LineLapsed
            | CareChange::LineDispensed
            | CareChange::DispensingUndone
            | CareChange::LineCancelled
            | CareChange::LineExpired => {
                return facility.is_some_and(|facility| self.replay_line(event, facility));
            }
            CareChange::MedicinesImported
            | CareChange::StudyBooked
            | CareChange::LineEntered
            | CareChange::DocumentPublished
            | CareChange::AttachmentAdded
            | CareChange::DocumentSent => return false,
        }
        true
    }

    /// Destroys an answer that was taken back or corrected. A lost correction is owed again.
    fn replay_answer(&mut self, event: &CareEvent) {
        let id = event.number.into();
        let Some(request) = self.state.care.requests.get(id).cloned() else { return };
        self.destroy_stored_answer(id, request.person);
        let mut request = self.without_answer(request);
        request.declined = event.change == CareChange::DocumentDeclined;
        // Fetches are not replayed, so the event knows of more fetched versions than the state.
        if let Some(history) = &mut request.history {
            history.superseded = history.superseded.max(event.count);
        }
        let change = if request.declined { event.change } else { CareChange::DocumentRequested };
        self.change_request(change, id, request, None);
    }

    fn replay_line(&mut self, event: &CareEvent, facility: FacilityId) -> bool {
        let id = LineId(event.number);
        let Some(line) = self.state.care.lines.get(id).cloned() else { return false };
        let is_open = line.status == LineStatus::Open;
        let reserved = line.reservation.as_ref().filter(|it| it.pharmacy == facility);
        match event.change {
            CareChange::LineReserved if line.is_waiting() && event.count <= line.owed() => {
                self.cover_reservations(facility, line.medicine, event.count);
                self.reserve_packs(id, facility, event.count, event.basis);
            }
            CareChange::LineReleased | CareChange::LineLapsed => {
                self.release_packs(id, event.change)
            }
            CareChange::LineDispensed if is_open => {
                if reserved.is_none_or(|reserved| reserved.packs < event.count) {
                    self.release_packs(id, CareChange::LineReleased);
                    self.cover_reservations(facility, line.medicine, event.count);
                }
                self.supply_packs(id, facility, event.count.min(line.owed()));
            }
            CareChange::DispensingUndone => self.undo_supply(id),
            CareChange::LineCancelled if is_open => self.close_line(id, LineStatus::Cancelled),
            CareChange::LineExpired if is_open => self.close_line(id, LineStatus::Expired),
            _ => return false,
        }
        true
    }

    /// Raises a pharmacy's stock to its reserved packs and `more`, which an event shows that it
    /// had.
    fn cover_reservations(&mut self, id: FacilityId, medicine: MedicineId, more: u16) {
        let care = self.state.care_mut();
        let mut stock = care.pharmacies.get(id.0.into()).cloned().unwrap_or_default();
        let needed = care.reserved_packs(id, medicine).saturating_add(more);
        stock.set_packs(medicine, stock.packs(medicine).max(needed));
        care.put_pharmacy(id, stock);
    }
}

//! The primitives that reserve, release and hand over the packs of a prescription line. Those that
//! free stock only queue its offer; the operation then calls `offer_due_stock`.

use super::stock::cell_of;
use super::table::Row;
use super::{Care, Shortage};
use crate::limits::{LINE_PAUSE_SECONDS, RESERVATION_SECONDS, UNACCOUNTED_DISPENSINGS_MAX};
use crate::model::{
    Action, Basis, BasisKind, Dispensing, FacilityId, Feature, LineId, LineStatus, MedicineId,
    Moment, Notice, NoticeFollowUp, PackHandover, PersonId, PrescriptionLine, Reservation,
    is_same_folio,
};
use crate::state::{ApplyContext, State};
use crate::{CareChange, CareEvent, Rejection};
use alloc::sync::Arc;
use core::cmp::Reverse;

impl Row for PrescriptionLine {
    type Id = LineId;

    fn person(&self) -> PersonId {
        self.person
    }

    fn deadline(&self) -> Moment {
        Self::deadline(self)
    }

    fn has_unsent_message(&self) -> bool {
        self.notice == Notice::Pending
    }

    fn facilities(&self) -> impl Iterator<Item = FacilityId> {
        let reserved = self.reservation.as_ref().map(|reservation| reservation.pharmacy);
        [Some(self.issuer), reserved, self.supplies.last().map(|supply| supply.pharmacy)]
            .into_iter()
            .flatten()
    }
}

impl PrescriptionLine {
    const fn queue_notice(&mut self, follow_up: Option<NoticeFollowUp>) {
        self.notice = Notice::Pending;
        self.notices = self.notices.wrapping_add(1);
        self.follow_up = follow_up;
    }
}

impl State {
    fn is_line_for(&self, line: &PrescriptionLine, medicine: MedicineId, folio: &str) -> bool {
        let ignores_spelling = self.level.supports(Feature::FolioSpellings);
        line.medicine == medicine
            && (&*line.folio == folio || ignores_spelling && is_same_folio(&line.folio, folio))
    }

    /// Returns the line for a medicine of a prescription. Merged records may have several: then one
    /// that is not cancelled counts, then the one with the most packs handed over, then the oldest.
    pub fn find_line<'a>(
        &self,
        lines: &'a [(LineId, PrescriptionLine)],
        medicine: MedicineId,
        folio: &str,
    ) -> Option<&'a (LineId, PrescriptionLine)> {
        let same = lines.iter().filter(|(_, it)| self.is_line_for(it, medicine, folio));
        same.min_by_key(|(id, it)| {
            (it.status == LineStatus::Cancelled, Reverse(it.supplied()), *id)
        })
    }

    /// Checks that a line's prescription still owes `packs`. Duplicate lines, from merged records
    /// or from before [`Feature::FolioSpellings`], together get no more than the largest of them.
    pub fn check_prescription_owes(
        &self,
        line: &PrescriptionLine,
        packs: u16,
    ) -> Result<(), Rejection> {
        if !self.level.supports(Feature::FolioSpellings) {
            return Ok(());
        }
        let mut same = self.care.lines.of_person(self.ids_of(line.person));
        same.retain(|(_, it)| self.is_line_for(it, line.medicine, &line.folio));
        let total = same.iter().fold(packs, |sum, (_, it)| sum.saturating_add(it.supplied()));
        if same.iter().any(|(_, it)| total <= it.packs) {
            return Ok(());
        }
        let others = same.iter().filter(|(_, it)| *it != line);
        let supplied = others.max_by_key(|(_, it)| it.supplied());
        supplied.map_or(Ok(()), |(id, _)| Err(Rejection::LineExists { line: id.0 }))
    }
}

impl Care {
    /// Replaces or removes a line.
    pub fn put_line(&mut self, id: LineId, line: Option<PrescriptionLine>) {
        if let Some(old) = self.lines.put(id, None) {
            self.unindex_line(id, &old);
        }
        if let Some(line) = line {
            self.index_line(id, &line);
            self.lines.put(id, Some(line));
        }
    }

    /// Adds a line to the indexes of reservations, waiting lines and shortages.
    pub fn index_line(&mut self, id: LineId, line: &PrescriptionLine) {
        if let Some(reservation) = &line.reservation {
            self.reserved.insert((reservation.pharmacy, line.medicine, id), reservation.packs);
        }
        if line.is_waiting() {
            self.waiting.insert((line.medicine, cell_of(line.near), id));
            let shortage = self.shortages.entry((line.medicine, line.state)).or_default();
            shortage.lines += 1;
            shortage.packs += u32::from(line.owed());
        }
    }

    fn unindex_line(&mut self, id: LineId, line: &PrescriptionLine) {
        if let Some(reservation) = &line.reservation {
            self.reserved.remove(&(reservation.pharmacy, line.medicine, id));
        }
        let key = (line.medicine, line.state);
        if self.waiting.remove(&(line.medicine, cell_of(line.near), id)).is_some()
            && let Some(Shortage { lines, packs }) = self.shortages.remove(&key)
            && lines > 1
        {
            let rest = Shortage { lines: lines - 1, packs: packs - u32::from(line.owed()) };
            self.shortages.insert(key, rest);
        }
    }
}

impl ApplyContext<'_> {
    /// Changes a line, if it exists, and returns the result of `change`.
    pub fn update_line<T>(
        &mut self,
        id: LineId,
        change: impl FnOnce(&mut PrescriptionLine) -> T,
    ) -> Option<T> {
        let mut line = self.state.care.lines.get(id)?.clone();
        let result = change(&mut line);
        self.state.care_mut().put_line(id, Some(line));
        Some(result)
    }

    fn new_follow_up(&self) -> Option<NoticeFollowUp> {
        self.state.level.supports(Feature::MedicineCalls).then(|| NoticeFollowUp::new(self.moment))
    }

    /// Reserves packs for a line that has no reservation, and queues the message to its patient.
    pub fn reserve_packs(
        &mut self,
        id: LineId,
        pharmacy: FacilityId,
        packs: u16,
        basis: Option<Basis>,
    ) {
        let now = self.moment;
        let follow_up = self.new_follow_up();
        let person = self.update_line(id, |line| {
            assert!(line.is_waiting(), "only a waiting line may get a reservation");
            let deadline = now.plus_seconds(RESERVATION_SECONDS).min(line.expires);
            line.reservation = Some(Arc::new(Reservation { pharmacy, packs, deadline, basis }));
            line.queue_notice(follow_up);
            line.person
        });
        self.state.details.touch(person, now);
        let event = CareEvent::new(CareChange::LineReserved, id, person);
        self.emit_care(Some(pharmacy), CareEvent { count: packs, basis, ..event });
    }

    /// Ends a line's reservation, if it has one. `change` is the event to emit. A patient who may
    /// know of the reservation is sent a message, so that they do not travel in vain.
    pub fn release_packs(&mut self, id: LineId, change: CareChange) {
        let follow_up = self.new_follow_up();
        let released = self.update_line(id, |line| {
            let reservation = line.reservation.take()?;
            line.queue_notice(follow_up);
            Some((line.person, line.medicine, *reservation))
        });
        let Some((person, medicine, reservation)) = released.flatten() else { return };
        self.state.care_mut().offers_due.insert((reservation.pharmacy, medicine));
        let event = CareEvent::new(change, id, Some(person));
        self.emit_care(Some(reservation.pharmacy), CareEvent { count: reservation.packs, ..event });
    }

    /// Keeps new stock from a line for [`LINE_PAUSE_SECONDS`].
    pub fn pause_line(&mut self, id: LineId) {
        let until = self.moment.plus_seconds(LINE_PAUSE_SECONDS);
        self.update_line(id, |line| line.paused_until = until);
    }

    /// Takes packs from a pharmacy's shelf and from the line's reservation, and adds them to the
    /// line's supplies.
    pub fn supply_packs(&mut self, id: LineId, pharmacy: FacilityId, packs: u16) {
        let Some(medicine) = self.state.care.lines.get(id).map(|line| line.medicine) else {
            return;
        };
        let at = self.moment;
        let number = self.state.care_mut().pharmacies.update(pharmacy.0.into(), |stock| {
            stock.set_packs(medicine, stock.packs(medicine).saturating_sub(packs));
            stock.last_number += 1;
            stock.unaccounted.push(Dispensing { number: stock.last_number, medicine, packs, at });
            if stock.unaccounted.len() > UNACCOUNTED_DISPENSINGS_MAX {
                // From now on, only a report that includes this dispensing is accepted.
                let oldest = stock.unaccounted.remove(0);
                stock.accounted_through = stock.accounted_through.max(oldest.number);
                stock.counted = stock.counted.max(oldest.at);
            }
            stock.last_number
        });
        self.update_line(id, |line| {
            line.supplies.push(PackHandover { pharmacy, number: number.unwrap_or(0), packs, at });
            let rest = line.reservation.take().filter(|reservation| reservation.packs > packs);
            line.reservation =
                rest.map(|rest| Arc::new(Reservation { packs: rest.packs - packs, ..*rest }));
            line.notice = Notice::None;
            if line.owed() == 0 {
                line.status = LineStatus::Supplied;
            }
        });
    }

    /// Removes a line's last supply. Its packs return to the shelf only if the pharmacy has not
    /// reported since, because a later report has already counted them or will be corrected.
    pub fn undo_supply(&mut self, id: LineId) {
        let undone = self.update_line(id, |line| {
            let supply = line.supplies.pop()?;
            if line.status == LineStatus::Supplied {
                line.status = LineStatus::Open;
            }
            Some((line.medicine, supply))
        });
        let Some((medicine, supply)) = undone.flatten() else { return };
        self.state.care_mut().pharmacies.update(supply.pharmacy.0.into(), |stock| {
            stock.unaccounted.retain(|dispensing| dispensing.number != supply.number);
            if stock.reported < supply.at {
                stock.set_packs(medicine, stock.packs(medicine).saturating_add(supply.packs));
            }
        });
    }

    /// Ends an open line as cancelled or expired, with its reservation.
    pub fn close_line(&mut self, id: LineId, status: LineStatus) {
        self.release_packs(id, CareChange::LineReleased);
        let closed = self.update_line(id, |line| {
            line.status = status;
            (line.person, line.issuer, line.owed())
        });
        let Some((person, issuer, count)) = closed else { return };
        let is_expired = status == LineStatus::Expired;
        let change = if is_expired { CareChange::LineExpired } else { CareChange::LineCancelled };
        self.emit_care(
            Some(issuer),
            CareEvent { count, ..CareEvent::new(change, id, Some(person)) },
        );
    }

    /// Cancels a person's open lines.
    pub fn cancel_lines_of(&mut self, person: PersonId) {
        for (id, line) in self.state.rows_of(&self.state.care.lines, person) {
            if line.status == LineStatus::Open {
                self.close_line(id, LineStatus::Cancelled);
            }
        }
        self.offer_due_stock();
    }

    /// Cancels each of a person's lines that repeats another.
    pub fn cancel_duplicate_lines(&mut self, person: PersonId) {
        let own = self.state.rows_of(&self.state.care.lines, person);
        for (id, line) in own.iter().filter(|(_, line)| line.status == LineStatus::Open) {
            if self
                .state
                .find_line(&own, line.medicine, &line.folio)
                .is_some_and(|(kept, _)| kept != id)
            {
                self.close_line(*id, LineStatus::Cancelled);
            }
        }
        self.offer_due_stock();
    }

    /// After a consent or judicial order ends, moves each reservation of its person to another
    /// legal basis, or releases it. Returns the number of released reservations.
    pub fn recheck_reservations(&mut self, kind: BasisKind, reference: u64) -> u32 {
        let bases = &self.state.legal_bases;
        let person = match kind {
            BasisKind::Consent => bases.consents.get(reference).map(|consent| consent.person),
            BasisKind::JudicialOrder => bases.orders.get(reference).map(|order| order.person),
            _ => None,
        };
        let Some(person) = person else { return 0 };
        self.recheck_reservations_of(person, |reservation| reservation.basis.is_some())
    }

    /// Finds the current legal basis of each selected reservation of a person, and releases those
    /// that have none. Returns their number.
    pub fn recheck_reservations_of(
        &mut self,
        person: PersonId,
        is_selected: impl Fn(&Reservation) -> bool,
    ) -> u32 {
        let mut released = 0;
        for (id, line) in self.state.rows_of(&self.state.care.lines, person) {
            let Some(old) = line.reservation.filter(|old| is_selected(old)) else { continue };
            match self.state.prescription_basis(person, old.pharmacy, Action::Book, self.moment) {
                Ok(basis) => drop(self.update_line(id, |line| {
                    line.reservation = Some(Arc::new(Reservation { basis, ..*old }));
                })),
                Err(_) => {
                    self.release_packs(id, CareChange::LineReleased);
                    released += 1;
                }
            }
        }
        self.offer_due_stock();
        released
    }

    pub(super) fn on_line_timer(&mut self, id: LineId, line: PrescriptionLine) {
        match (line.reservation, line.status) {
            (Some(_), _) => {
                self.release_packs(id, CareChange::LineLapsed);
                self.pause_line(id);
            }
            (None, LineStatus::Open) => self.close_line(id, LineStatus::Expired),
            (None, _) => self.state.care_mut().put_line(id, None),
        }
    }
}

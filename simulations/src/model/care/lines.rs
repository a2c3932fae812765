//! Prescription lines, their reservations and their handovers.

use super::stock::reserved_at;
use crate::model::{Model, ModelMutant};
use ledger::limits::{
    CANDIDATES_MAX, CORRECTION_WINDOW_SECONDS, LINE_DAYS_MAX, LINE_PACKS_MAX, LINE_PAUSE_SECONDS,
    LINES_PER_PERSON_MAX, RESERVATION_SECONDS,
};
use ledger::model::{
    Action, Audience, Day, Dispensing, EndedLine, FacilityId, LineId, LineStatus, Moment, Notice,
    NoticeFollowUp, PackHandover, PersonId, PrescriptionLine, Purpose, Reservation,
};
use ledger::operations::{
    Dispense, EnterLine, RecordLineCall, RecordLineNotice, ReleaseLine, ReserveLine, UndoDispense,
};
use ledger::{Done, Limit, Rejection};
use std::cmp::Reverse;
use std::sync::Arc;

impl Model {
    fn line_mut(&mut self, id: LineId) -> &mut PrescriptionLine {
        self.care.lines.get_mut(&id).expect("the line exists")
    }

    fn open_line(&self, id: LineId) -> Result<PrescriptionLine, Rejection> {
        let line = self.care.lines.get(&id).ok_or(Rejection::UnknownLine)?;
        self.check_named_person(Some(line.person))?;
        let is_open = line.status == LineStatus::Open && self.moment < line.expires;
        if is_open { Ok(line.clone()) } else { Err(Rejection::LineClosed) }
    }

    pub(crate) fn lines_of(&self, person: PersonId) -> Vec<(LineId, PrescriptionLine)> {
        let all = self.care.lines.clone().into_iter();
        all.filter(|(_, line)| self.is_same_person(line.person, person)).collect()
    }

    /// Compares two of the generator's folios, in which only a hyphen between digits matters.
    fn is_same_folio(&self, one: &str, other: &str) -> bool {
        let plain = |folio: &str| folio.replace("A-", "A").replace('0', "");
        one == other || self.level.0 >= 10 && plain(one) == plain(other)
    }

    /// Checks that a line and its duplicates together get no more packs than the largest of them.
    fn check_prescription_owes(&self, id: LineId, packs: u16) -> Result<(), Rejection> {
        let line = &self.care.lines[&id];
        let mut same = self.lines_of(line.person);
        same.retain(|(_, it)| {
            it.medicine == line.medicine && self.is_same_folio(&it.folio, &line.folio)
        });
        let supplied: u16 = same.iter().map(|(_, it)| it.supplied()).sum();
        let is_exceeded =
            self.level.0 >= 10 && same.iter().all(|(_, it)| supplied + packs > it.packs);
        match same.iter().filter(|(other, _)| *other != id).max_by_key(|(_, it)| it.supplied()) {
            Some((other, _)) if is_exceeded => Err(Rejection::LineExists { line: other.0 }),
            _ => Ok(()),
        }
    }

    pub(super) fn enter_line(&mut self, new: &EnterLine) -> Result<Done, Rejection> {
        let latest = Day(Day::from_moment(self.moment).0 + LINE_DAYS_MAX + 2).start();
        let is_timely = self.moment < new.expires && new.expires <= latest;
        if new.packs == 0 || new.packs > LINE_PACKS_MAX || !is_timely {
            return Err(Rejection::OutOfBounds { bound: Limit::LineTerms });
        }
        let issuer = self.require_open_facility(new.issuer)?.profile.clone();
        self.check_dispensable(new.medicine)?;
        let person = self.resolve_person(new.person)?;
        self.check_alive_before_basis(Some(person))?;
        self.facility_basis(person, new.issuer, Action::Book, Purpose::Prescription)?;
        self.check_alive(Some(person))?;
        let mut own = self.lines_of(person);
        own.sort_by_key(|(_, it)| (it.status == LineStatus::Cancelled, Reverse(it.supplied())));
        let same = own.iter().find(|(_, it)| {
            it.medicine == new.medicine && self.is_same_folio(&it.folio, &new.folio)
        });
        let revoked = same.and_then(|(_, old)| {
            let at = self.links_revoked(person)?;
            (at >= old.entered || old.audience.and_then(|it| it.revoked).is_some()).then_some(at)
        });
        let (id, supplies, notices) = match same {
            Some((id, old))
                if old.status == LineStatus::Cancelled && old.supplied() < new.packs =>
            {
                (*id, old.supplies.clone(), old.notices)
            }
            Some((id, _)) => return Err(Rejection::LineExists { line: id.0 }),
            None if own.len() < LINES_PER_PERSON_MAX => (self.care.next_id(1), Vec::new(), 0),
            None => return Err(Rejection::CareLimitReached { bound: Limit::Lines }),
        };
        let casualty = match same {
            Some((_, old)) => self.people[&old.person].identification.as_ref().map(|_| old.person),
            None => self.casualty_treated_at(new.person, new.issuer),
        };
        let line = PrescriptionLine {
            person: casualty.unwrap_or(person),
            medicine: new.medicine,
            packs: new.packs,
            folio: new.folio.clone(),
            issuer: new.issuer,
            near: issuer.position,
            state: (issuer.municipality / 1_000) as u8,
            entered: self.moment,
            expires: new.expires,
            status: LineStatus::Open,
            reservation: None,
            supplies,
            paused_until: Moment::ZERO,
            notice: Notice::None,
            notices,
            audience: revoked.map(|at| Audience { revoked: Some(at), media: 0 }),
            follow_up: None,
        };
        self.care.lines.insert(id, line);
        self.touch_details(Some(person));
        Ok(Done::Recorded { id: id.0 })
    }

    /// Moves a line's reservation to a pharmacy, or enlarges the one that it has there.
    pub(super) fn reserve_packs(
        &mut self,
        id: LineId,
        pharmacy: FacilityId,
    ) -> Result<(), Rejection> {
        let line = self.care.lines[&id].clone();
        let own = reserved_at(&line, pharmacy);
        let packs =
            line.owed().min(own.saturating_add(self.available_packs(pharmacy, line.medicine)));
        if packs == own {
            return Err(Rejection::NoStock);
        }
        self.check_prescription_owes(id, 1)?;
        let basis =
            match self.facility_basis(line.person, pharmacy, Action::Book, Purpose::Prescription) {
                Err(_) if self.has_mutant(ModelMutant::PharmacyNeedsNoBasis) => None,
                basis => basis?,
            };
        let deadline = line.expires.min(self.moment.plus_seconds(RESERVATION_SECONDS));
        self.release_packs(id);
        self.set_reservation(id, Some(Reservation { pharmacy, packs, deadline, basis }));
        self.touch_details(Some(line.person));
        Ok(())
    }

    pub(super) fn release_packs(&mut self, id: LineId) {
        let PrescriptionLine { reservation: Some(old), medicine, .. } =
            self.care.lines[&id].clone()
        else {
            return;
        };
        self.care.freed.insert((old.pharmacy, medicine));
        self.set_reservation(id, None);
    }

    fn set_reservation(&mut self, id: LineId, reservation: Option<Reservation>) {
        let follow_up = (self.level.0 >= 11).then(|| NoticeFollowUp::new(self.moment));
        let line = self.line_mut(id);
        line.reservation = reservation.map(Arc::new);
        line.notice = Notice::Pending;
        line.notices += 1;
        line.follow_up = follow_up;
    }

    pub(super) fn reserve_line(&mut self, operation: &ReserveLine) -> Result<Done, Rejection> {
        if operation.pharmacies.is_empty() || operation.pharmacies.len() > CANDIDATES_MAX {
            return Err(Rejection::OutOfBounds { bound: Limit::Candidates });
        }
        self.check_dispensable(self.open_line(operation.line)?.medicine)?;
        let mut rejections = Vec::new();
        for pharmacy in &operation.pharmacies {
            match self.reserve_packs(operation.line, *pharmacy) {
                Ok(()) => return Ok(Done::Facility(*pharmacy)),
                Err(rejection) => rejections.push(rejection),
            }
        }
        Err(rejections
            .into_iter()
            .find(|it| *it != Rejection::NoStock)
            .unwrap_or(Rejection::NoStock))
    }

    pub(super) fn release_line(&mut self, operation: &ReleaseLine) -> Result<(), Rejection> {
        let line = self.open_line(operation.line)?;
        let at = line
            .reservation
            .map(|it| it.pharmacy)
            .filter(|at| operation.out_of_stock.is_none_or(|named| named == *at))
            .ok_or(Rejection::NotReserved)?;
        self.release_packs(operation.line);
        if operation.out_of_stock.is_some() {
            let packs = self.reserved_packs(at, line.medicine);
            self.care.pharmacies.entry(at).or_default().set_packs(line.medicine, packs);
        } else {
            self.line_mut(operation.line).paused_until =
                self.moment.plus_seconds(LINE_PAUSE_SECONDS);
        }
        Ok(())
    }

    pub(super) fn cancel_line(&mut self, id: LineId) -> Result<(), Rejection> {
        self.open_line(id)?;
        self.release_packs(id);
        self.line_mut(id).status = LineStatus::Cancelled;
        Ok(())
    }

    pub(crate) fn cancel_lines_of(&mut self, person: PersonId) {
        for (id, _) in self.lines_of(person).iter().filter(|(_, it)| it.status == LineStatus::Open)
        {
            self.release_packs(*id);
            self.line_mut(*id).status = LineStatus::Cancelled;
        }
    }

    /// Reopens a line that a mistaken death cancelled.
    pub(crate) fn restore_line(&mut self, ended: EndedLine) {
        let Some(line) = self.care.lines.get(&ended.id) else { return };
        let is_superseded = self.lines_of(line.person).iter().any(|(_, it)| {
            it.medicine == line.medicine
                && self.is_same_folio(&it.folio, &line.folio)
                && (it.status != LineStatus::Cancelled || it.supplied() > line.supplied())
        });
        if !is_superseded && self.moment < line.expires {
            self.line_mut(ended.id).status = LineStatus::Open;
            self.reserve_if_possible(ended.id, ended.pharmacy);
        }
    }

    pub(super) fn reserve_if_possible(&mut self, id: LineId, pharmacy: Option<FacilityId>) {
        if let Some(pharmacy) = pharmacy
            && self.check_dispensable(self.care.lines[&id].medicine).is_ok()
        {
            drop(self.reserve_packs(id, pharmacy));
        }
    }

    /// Cancels each open line of which the person has an older or further supplied duplicate.
    pub(crate) fn cancel_duplicate_lines(&mut self, person: PersonId) {
        let mut own = self.lines_of(person);
        own.retain(|(_, it)| it.status != LineStatus::Cancelled);
        own.sort_by_key(|(id, it)| (Reverse(it.supplied()), *id));
        for (index, (id, line)) in own.iter().enumerate() {
            let is_same = |it: &PrescriptionLine| {
                it.medicine == line.medicine && self.is_same_folio(&it.folio, &line.folio)
            };
            if line.status == LineStatus::Open && own[..index].iter().any(|(_, it)| is_same(it)) {
                self.release_packs(*id);
                self.line_mut(*id).status = LineStatus::Cancelled;
            }
        }
    }

    pub(super) fn dispense(&mut self, operation: &Dispense) -> Result<(), Rejection> {
        let Dispense { line: id, pharmacy, packs, collector } = operation.clone();
        let at = self.moment;
        if packs == 0 {
            return Err(Rejection::OutOfBounds { bound: Limit::LineTerms });
        }
        let line = self.open_line(id)?;
        let reservation =
            line.reservation.as_deref().filter(|it| it.pharmacy == pharmacy && at < it.deadline);
        let reservation = *reservation.ok_or(Rejection::NotReserved)?;
        let too_many = Rejection::TooManyPacks { packs: reservation.packs.into() };
        let beyond = self.has_mutant(ModelMutant::SuppliedBeyondReservation).then_some(0);
        let rest = reservation.packs.checked_sub(packs).or(beyond).ok_or(too_many)?;
        self.check_dispensable(line.medicine)?;
        self.check_prescription_owes(id, packs)?;
        let represents = |id| {
            self.valid_representations().iter().any(|it| {
                self.is_same_person(it.person, line.person)
                    && self.is_same_person(it.representative, id)
            })
        };
        if collector.is_some_and(|id| !self.is_same_person(id, line.person) && !represents(id)) {
            return Err(Rejection::NotRepresented);
        }
        self.facility_basis(line.person, pharmacy, Action::Receive, Purpose::Prescription)?;

        let stock = self.care.pharmacies.entry(pharmacy).or_default();
        let medicine = line.medicine;
        stock.last_number += 1;
        let number = stock.last_number;
        stock.set_packs(medicine, stock.packs(medicine).saturating_sub(packs));
        stock.unaccounted.push(Dispensing { number, medicine, packs, at });
        let line = self.line_mut(id);
        line.supplies.push(PackHandover { pharmacy, number, packs, at });
        line.reservation = (rest > 0).then(|| Arc::new(Reservation { packs: rest, ..reservation }));
        line.notice = Notice::None;
        line.status = if line.owed() == 0 { LineStatus::Supplied } else { LineStatus::Open };
        if self.level.0 >= 10 {
            self.cancel_duplicate_lines(self.care.lines[&id].person);
        }
        Ok(())
    }

    pub(super) fn undo_dispense(&mut self, operation: &UndoDispense) -> Result<(), Rejection> {
        let UndoDispense { line: id, pharmacy, number } = operation.clone();
        let now = self.moment;
        let last = self.care.lines.get(&id).and_then(|line| line.supplies.last());
        let is_own = last.is_some_and(|it| self.responsible_facility(it.pharmacy) == pharmacy);
        let line = self.care.lines.get_mut(&id).ok_or(Rejection::UnknownLine)?;
        let supply = line
            .supplies
            .pop_if(|it| {
                is_own && it.number == number && now < it.at.plus_seconds(CORRECTION_WINDOW_SECONDS)
            })
            .ok_or(Rejection::NothingToUndo)?;
        if line.status == LineStatus::Supplied {
            line.status = LineStatus::Open;
        }
        let stock = self.care.pharmacies.entry(supply.pharmacy).or_default();
        stock.unaccounted.retain(|it| it.number != number);
        if stock.reported < supply.at {
            stock.set_packs(line.medicine, stock.packs(line.medicine).saturating_add(supply.packs));
        }
        let is_elsewhere = line.reservation.as_ref().is_some_and(|it| it.pharmacy != pharmacy);
        let medicine = line.medicine;
        let is_reserved =
            !is_elsewhere && self.open_line(id).is_ok() && self.reserve_packs(id, pharmacy).is_ok();
        if !is_reserved && self.level.0 >= 10 {
            self.care.freed.insert((pharmacy, medicine));
        }
        Ok(())
    }

    pub(super) fn record_line_notice(
        &mut self,
        result: &RecordLineNotice,
    ) -> Result<(), Rejection> {
        let line = self.care.lines.get_mut(&result.line).ok_or(Rejection::UnknownLine)?;
        let audience = result.audience.or(line.audience);
        let has_bounced = matches!(
            (line.notice, result.audience, result.delivered),
            (Notice::Delivered, Some(_), false)
        );
        if (line.notice == Notice::Pending || audience != line.audience || has_bounced)
            && line.notices == result.number
        {
            line.audience = audience;
            line.notice = if result.delivered { Notice::Delivered } else { Notice::Failed };
        }
        if let Some(awaits_receipt) = result.awaits_receipt
            && line.notices == result.number
        {
            line.follow_up = Some(NoticeFollowUp { awaits_receipt, ..line.follow_up() });
        }
        Ok(())
    }

    pub(super) fn record_line_call(&mut self, call: &RecordLineCall) -> Result<(), Rejection> {
        let line = self.care.lines.get_mut(&call.line).ok_or(Rejection::UnknownLine)?;
        if [None, Some(line.notices)].contains(&call.number) {
            let called = call.reached.then_some(self.moment);
            line.follow_up = Some(NoticeFollowUp { called, ..line.follow_up() });
        }
        Ok(())
    }

    /// After one of a person's legal bases ends, moves their reservations to another, or ends them.
    /// Returns the number that ended.
    pub(crate) fn recheck_reservations(
        &mut self,
        person: PersonId,
        is_affected: impl Fn(&Reservation) -> bool,
    ) -> u32 {
        let mut released = 0;
        for (id, line) in self.lines_of(person) {
            let Some(old) = line.reservation.filter(|it| is_affected(it)) else { continue };
            match self.facility_basis(person, old.pharmacy, Action::Book, Purpose::Prescription) {
                Ok(basis) => {
                    self.line_mut(id).reservation = Some(Arc::new(Reservation { basis, ..*old }))
                }
                Err(_) => {
                    self.release_packs(id);
                    released += 1;
                }
            }
        }
        released
    }

    pub(super) fn on_line_due(&mut self, id: LineId) {
        let line = &self.care.lines[&id];
        if line.reservation.is_some() && !self.has_mutant(ModelMutant::ReservationNeverLapses) {
            self.release_packs(id);
            self.line_mut(id).paused_until = self.moment.plus_seconds(LINE_PAUSE_SECONDS);
        } else if line.status == LineStatus::Open {
            self.line_mut(id).status = LineStatus::Expired;
        } else {
            self.care.lines.remove(&id);
        }
    }
}

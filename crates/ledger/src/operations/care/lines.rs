//! Enter and cancel a prescription line, and reserve and release its packs.

use crate::limits::{
    CANDIDATES_MAX, FOLIO_BYTES_MAX, LINE_DAYS_MAX, LINE_PACKS_MAX, LINES_MAX, LINES_PER_PERSON_MAX,
};
use crate::model::{
    Action, Audience, Basis, Day, FacilityId, LineId, LineStatus, MedicineId, Moment, Notice,
    NoticeFollowUp, PersonId, PrescriptionLine, Text,
};
use crate::state::ApplyContext;
use crate::{CareChange, CareEvent, Done, Limit, Rejection};
use alloc::vec::Vec;

/// Enters a line that the issuer could not supply. Each medicine of a prescription is entered only
/// once, at whichever counter. Entering a cancelled line again reopens it, with its supplies.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct EnterLine {
    /// The patient.
    pub person: PersonId,
    /// The facility that could not supply it.
    pub issuer: FacilityId,
    /// The prescription's folio.
    pub folio: Text<FOLIO_BYTES_MAX>,
    /// The medicine.
    pub medicine: MedicineId,
    /// The packs that are owed.
    pub packs: u16,
    /// The time at which the prescription expires.
    pub expires: Moment,
}

impl EnterLine {
    /// Rejections, in order: [`Rejection::OutOfBounds`], [`Rejection::UnknownFacility`],
    /// [`Rejection::FacilityClosed`], [`Rejection::UnknownMedicine`],
    /// [`Rejection::ControlledMedicine`], [`Rejection::UnknownPerson`],
    /// [`Rejection::PersonErased`], a rejection for lack of a legal basis,
    /// [`Rejection::PersonDied`], [`Rejection::LineExists`], [`Rejection::CareLimitReached`].
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        let state = &*context.state;
        let now = context.moment;
        // The extra days cover the day of entry, and the time zones west of Mexico City.
        let latest = Day(Day::from_moment(now).0.saturating_add(LINE_DAYS_MAX + 2)).start();
        if !(1..=LINE_PACKS_MAX).contains(&self.packs)
            || self.expires <= now
            || self.expires > latest
        {
            return Err(Rejection::OutOfBounds { bound: Limit::LineTerms });
        }
        let issuer = &state.require_open_facility(self.issuer)?.profile;
        state.care.check_dispensable(self.medicine)?;
        let (person, _) = state.people.person(self.person)?;
        state.check_alive_before_basis(Some(person))?;
        let basis = state.prescription_basis(person, self.issuer, Action::Book, now)?;
        state.check_alive(Some(person))?;
        let own = state.rows_of(&state.care.lines, person);
        let same = state.find_line(&own, self.medicine, &self.folio);
        match same {
            Some((id, old))
                if old.status != LineStatus::Cancelled || old.supplied() >= self.packs =>
            {
                return Err(Rejection::LineExists { line: id.0 });
            }
            None if own.len() >= LINES_PER_PERSON_MAX
                || state.care.lines.count() >= LINES_MAX.at(state.level) =>
            {
                return Err(Rejection::CareLimitReached { bound: Limit::Lines });
            }
            _ => {}
        }

        // A line that is entered again keeps its ID, so its revoked codes must stay revoked.
        let revoked = same.and_then(|(_, old)| state.pickup_code_revoked(old, now));
        // A casualty's line stays under their own record, so that it leaves with it.
        let casualty = match same {
            Some((_, old)) => {
                state.identifications_of(person).map(|(id, _)| id).find(|id| *id == old.person)
            }
            None => state.casualty_treated_at(self.person, self.issuer),
        };
        let owner = casualty.unwrap_or(person);
        let line = PrescriptionLine {
            person: owner,
            medicine: self.medicine,
            packs: self.packs,
            folio: self.folio.clone(),
            issuer: self.issuer,
            near: issuer.position,
            state: (issuer.municipality / 1_000) as u8,
            entered: now,
            expires: self.expires,
            status: LineStatus::Open,
            reservation: None,
            supplies: same.map_or_else(Vec::new, |(_, old)| old.supplies.clone()),
            paused_until: Moment::ZERO,
            notice: Notice::None,
            notices: same.map_or(0, |(_, old)| old.notices),
            audience: revoked.is_some().then_some(Audience { revoked, media: 0 }),
            follow_up: None,
        };
        let care = context.state.care_mut();
        let id = same.map_or_else(|| care.lines.next_id(), |(id, _)| *id);
        care.put_line(id, Some(line));
        context.state.details.touch(Some(person), now);
        let event = CareEvent::new(CareChange::LineEntered, id, Some(owner));
        context.emit_care(Some(self.issuer), CareEvent { count: self.packs, basis, ..event });
        Ok(Done::Recorded { id: id.0 })
    }
}

/// Reserves as many of a line's owed packs as the first suitable pharmacy has. It replaces the
/// line's reservation, if there is one, but is rejected if it would only extend it.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct ReserveLine {
    /// The line.
    pub line: LineId,
    /// The pharmacies, best first.
    pub pharmacies: Vec<FacilityId>,
}

impl ReserveLine {
    /// Returns [`Done::Facility`]. Rejections, in order: [`Rejection::OutOfBounds`], those of
    /// [`ApplyContext::open_line`], [`Rejection::ControlledMedicine`], the first rejection for lack
    /// of a legal basis or [`Rejection::LineExists`] at a pharmacy with stock,
    /// [`Rejection::NoStock`].
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        if !(1..=CANDIDATES_MAX).contains(&self.pharmacies.len()) {
            return Err(Rejection::OutOfBounds { bound: Limit::Candidates });
        }
        let line = context.open_line(self.line)?;
        context.state.care.check_dispensable(line.medicine)?;
        let mut denial = None;
        for &pharmacy in &self.pharmacies {
            match context.plan_reservation(&line, pharmacy) {
                Ok((packs, basis)) => {
                    context.release_packs(self.line, CareChange::LineReleased);
                    context.reserve_packs(self.line, pharmacy, packs, basis);
                    context.offer_due_stock();
                    return Ok(Done::Facility(pharmacy));
                }
                Err(Rejection::NoStock) => {}
                Err(rejection) => denial = denial.or(Some(rejection)),
            }
        }
        Err(denial.unwrap_or(Rejection::NoStock))
    }
}

/// Gives up a line's reservation. The line stays owed.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct ReleaseLine {
    /// The line.
    pub line: LineId,
    /// The pharmacy, if it reports that it does not have the packs. Its unreserved packs of that
    /// medicine are then withdrawn until its next report. Otherwise the line is paused.
    pub out_of_stock: Option<FacilityId>,
}

impl ReleaseLine {
    /// Rejections, in order: those of [`ApplyContext::open_line`], [`Rejection::NotReserved`].
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        let line = context.open_line(self.line)?;
        let pharmacy = line.reservation.ok_or(Rejection::NotReserved)?.pharmacy;
        if self.out_of_stock.is_some_and(|named| named != pharmacy) {
            return Err(Rejection::NotReserved);
        }

        context.release_packs(self.line, CareChange::LineReleased);
        if self.out_of_stock.is_some() {
            let care = context.state.care_mut();
            let reserved = care.reserved_packs(pharmacy, line.medicine);
            care.pharmacies.update(pharmacy.0.into(), |it| it.set_packs(line.medicine, reserved));
        } else {
            context.pause_line(self.line);
        }
        context.offer_due_stock();
        Ok(Done::Empty)
    }
}

/// Cancels a line, with its reservation.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct CancelLine {
    /// The line.
    pub line: LineId,
}

impl CancelLine {
    /// Rejections: those of [`ApplyContext::open_line`].
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        context.open_line(self.line)?;
        context.close_line(self.line, LineStatus::Cancelled);
        context.offer_due_stock();
        Ok(Done::Empty)
    }
}

/// Records whether a message about a line reached its patient. A result for an older message
/// changes nothing.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct RecordLineNotice {
    /// The line.
    pub line: LineId,
    /// The message's number, [`PrescriptionLine::notices`].
    pub number: u16,
    /// Whether a channel accepted the message.
    pub delivered: bool,
    /// The recipient. For another recipient, the result of a repeated message replaces the last.
    #[added(LinkRevocation)]
    pub audience: Option<Audience>,
    /// Whether the channel has yet to report that the message reached the phone.
    #[added(MedicineCalls)]
    pub awaits_receipt: Option<bool>,
}

impl RecordLineNotice {
    /// Rejections: [`Rejection::UnknownLine`].
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        let recorded = context.update_line(self.line, |line| {
            let is_repeated = self.audience.is_some() && self.audience != line.audience;
            // A receipt can report an accepted message as undelivered.
            let has_bounced =
                self.audience.is_some() && !self.delivered && line.notice == Notice::Delivered;
            if line.notices == self.number
                && (line.notice == Notice::Pending || is_repeated || has_bounced)
            {
                line.audience = self.audience.or(line.audience);
                line.notice = if self.delivered { Notice::Delivered } else { Notice::Failed };
            }
            if line.notices == self.number
                && let Some(awaits_receipt) = self.awaits_receipt
            {
                line.follow_up = Some(NoticeFollowUp { awaits_receipt, ..line.follow_up() });
            }
        });
        recorded.map(|()| Done::Empty).ok_or(Rejection::UnknownLine)
    }
}

impl ApplyContext<'_> {
    /// Returns an open line. Rejections, in order: [`Rejection::UnknownLine`],
    /// [`Rejection::OtherPerson`], [`Rejection::LineClosed`].
    pub(crate) fn open_line(&self, id: LineId) -> Result<PrescriptionLine, Rejection> {
        let line = self.state.care.lines.get(id).ok_or(Rejection::UnknownLine)?;
        self.check_on_behalf_matches(Some(line.person))?;
        if line.is_open(self.moment) { Ok(line.clone()) } else { Err(Rejection::LineClosed) }
    }

    /// Reserves packs for a waiting line, if the pharmacy has some and may supply them.
    pub(crate) fn reserve_if_possible(&mut self, id: LineId, pharmacy: FacilityId) {
        if let Some(line) = self.state.care.lines.get(id)
            && self.state.care.check_dispensable(line.medicine).is_ok()
            && let Ok((packs, basis)) = self.plan_reservation(line, pharmacy)
        {
            self.reserve_packs(id, pharmacy, packs, basis);
        }
    }

    /// Returns the packs that a pharmacy can reserve for a line, and the legal basis. The pharmacy
    /// that has the line's reservation must be able to add to it.
    pub(super) fn plan_reservation(
        &self,
        line: &PrescriptionLine,
        pharmacy: FacilityId,
    ) -> Result<(u16, Option<Basis>), Rejection> {
        let own = line
            .reservation
            .as_ref()
            .filter(|own| own.pharmacy == pharmacy)
            .map_or(0, |own| own.packs);
        let available = self.state.available_packs(pharmacy, line.medicine, self.moment);
        let packs = line.owed().min(available.saturating_add(own));
        if packs == own {
            return Err(Rejection::NoStock);
        }
        self.state.check_prescription_owes(line, 1)?;
        Ok((
            packs,
            self.state.prescription_basis(line.person, pharmacy, Action::Book, self.moment)?,
        ))
    }
}

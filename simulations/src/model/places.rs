//! Free capacity, computed by full scans, and granting and ending commitments.

use super::{Agenda, Commitment, Model, ModelMutant, Ward};
use ledger::Rejection;
use ledger::limits::{ARRIVAL_SECONDS_DEFAULT, COMMITMENTS_PER_WARD_MAX, SILENT_AFTER_SECONDS};
use ledger::model::{
    AgendaId, Basis, Booker, Case, CommitmentId, Ending, Moment, Place, Registered, ServiceId,
    SlotId, Status,
};
use std::collections::BTreeMap;

/// The free capacity of every place.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct FreePlaces {
    /// For each ward, the number of free beds and the number of commitments that exceed its beds.
    pub beds: BTreeMap<ServiceId, (u32, u32)>,
    /// The free capacity of each slot, by agenda.
    pub slots: BTreeMap<AgendaId, Vec<u8>>,
}

impl Model {
    /// Returns the free capacity of all places.
    #[must_use]
    pub fn free_places(&self) -> FreePlaces {
        let mut taken: BTreeMap<SlotId, u64> = BTreeMap::new();
        for commitment in self.commitments.values().filter(|c| c.status.is_live()) {
            if let Place::Slot(slot) = commitment.place {
                *taken.entry(slot).or_default() += 1;
            }
        }
        let wards = self.services.iter().filter(|(_, service)| service.ward.is_some());
        let slots = self.agendas.iter().map(|(id, agenda)| {
            let indices =
                (0_u16..).take(usize::try_from(agenda.slot_count()).unwrap_or(usize::MAX));
            let free = indices.map(|index| {
                let taken = taken.get(&SlotId { agenda: *id, index }).copied().unwrap_or_default();
                let is_busy =
                    self.is_practitioner_busy(Place::Slot(SlotId { agenda: *id, index }), &[]);
                if is_busy { 0 } else { self.free_slot_capacity(agenda, index, taken) }
            });
            (*id, free.collect())
        });
        FreePlaces {
            beds: wards.map(|(id, _)| (*id, self.free_beds_and_excess(*id))).collect(),
            slots: slots.collect(),
        }
    }

    /// Returns a ward's number of free beds, and its number of commitments for which there is no
    /// bed. Free beds are those in the last report, plus those acknowledged as free since, minus
    /// reported beds beyond the confirmed number, minus live commitments that the report does not
    /// account for.
    #[must_use]
    pub fn free_beds_and_excess(&self, service: ServiceId) -> (u32, u32) {
        let Some(ward) = self.services.get(&service).and_then(|s| s.ward.as_ref()) else {
            return (0, 0);
        };
        let offered = match (ward.current_report(), ward.registered) {
            (Some(reported), Registered::Confirmed(beds)) => {
                let mut returned = ward.acknowledged_free.len();
                if self.has_mutant(ModelMutant::AccountedBedFreedEarly) {
                    returned = ward.ended_since.len();
                }
                let unconfirmed = reported.beds.physical_total().saturating_sub(beds.into());
                (u64::from(reported.available) + returned as u64).saturating_sub(unconfirmed)
            }
            _ => 0,
        };
        let live = self.commitments.values().filter(|c| {
            c.place == Place::Bed(service)
                && c.status.is_live()
                && !(c.overdue && self.has_mutant(ModelMutant::OverdueFreesBed))
        });
        let unaccounted = live.filter(|c| !self.is_accounted_for(ward, c.number)).count() as u64;
        let number = |count: u64| u32::try_from(count).unwrap_or(u32::MAX);
        let free = number(offered.saturating_sub(unaccounted));
        (free, number(unaccounted.saturating_sub(offered)))
    }

    fn is_accounted_for(&self, ward: &Ward, number: u64) -> bool {
        match &ward.last_report {
            Some(reported) if self.has_mutant(ModelMutant::WatermarkOffByOne) => {
                number < reported.accounted_through && !reported.exceptions.contains(&number)
            }
            Some(reported) if self.has_mutant(ModelMutant::ExceptionsIgnored) => {
                number <= reported.accounted_through
            }
            _ => ward.accounts_for(number),
        }
    }

    fn free_slot_capacity(&self, agenda: &Agenda, index: u16, taken: u64) -> u8 {
        let blocked =
            agenda.blocked.contains(&index) && !self.has_mutant(ModelMutant::BlockIgnored);
        if blocked || !agenda.has_slot(index) || self.is_slot_suspended(agenda, index) {
            return 0;
        }
        u8::try_from((agenda.slot_capacity(index) as u64).saturating_sub(taken)).unwrap_or(u8::MAX)
    }

    /// Returns the number of live commitments at a place.
    #[must_use]
    pub fn live_count_at(&self, place: Place) -> usize {
        self.commitments.values().filter(|c| c.place == place && c.status.is_live()).count()
    }

    /// Checks that one more commitment may be granted at a place, in addition to those of the same
    /// command. `overcapacity` skips the capacity check, but not the basic validity checks.
    ///
    /// # Errors
    /// Returns the rejection that a hold of this place alone would get.
    pub fn check_capacity(
        &self,
        place: Place,
        together: &[Place],
        overcapacity: bool,
    ) -> Result<(), Rejection> {
        self.check_capacity_for(Booker::default(), place, together, overcapacity)
    }

    pub(super) fn check_capacity_for(
        &self,
        booker: Booker,
        place: Place,
        together: &[Place],
        overcapacity: bool,
    ) -> Result<(), Rejection> {
        let in_command = together.iter().filter(|taken| **taken == place).count();
        let in_command =
            if self.has_mutant(ModelMutant::EarlierItemsIgnored) { 0 } else { in_command };
        match place {
            Place::Bed(service) => self.check_bed_capacity(service, in_command, overcapacity),
            Place::Slot(slot) => self.check_slot_capacity(booker, slot, in_command, overcapacity),
        }
    }

    fn check_bed_capacity(
        &self,
        id: ServiceId,
        in_command: usize,
        overcapacity: bool,
    ) -> Result<(), Rejection> {
        let service = self.require_open_service(id)?;
        let ward = service.ward.as_ref().ok_or(Rejection::WrongKind)?;
        if !matches!(ward.registered, Registered::Confirmed(_)) {
            return Err(Rejection::CapacityUnconfirmed);
        }
        if ward.current_report().is_none() {
            return Err(Rejection::NeverReported);
        }
        let max_report_age =
            SILENT_AFTER_SECONDS - u64::from(self.has_mutant(ModelMutant::StaleTooEarly));
        if self.moment.seconds_since(ward.reported_at) > max_report_age {
            return Err(Rejection::StaleFacility);
        }
        let at_limit = self.live_count_at(Place::Bed(id)) + in_command >= COMMITMENTS_PER_WARD_MAX;
        let (free, _) = self.free_beds_and_excess(id);
        let has_capacity = overcapacity || free as usize > in_command;
        if has_capacity && !at_limit { Ok(()) } else { Err(Rejection::Taken) }
    }

    fn check_slot_capacity(
        &self,
        booker: Booker,
        slot: SlotId,
        in_command: usize,
        overcapacity: bool,
    ) -> Result<(), Rejection> {
        let agenda = self.agendas.get(&slot.agenda).ok_or(Rejection::UnknownAgenda)?;
        if !agenda.has_slot(slot.index) {
            return Err(Rejection::UnknownSlot);
        }
        let begins = agenda.slot_start(slot.index);
        let begun = begins < self.moment
            || begins == self.moment && !self.has_mutant(ModelMutant::BookableAtStart);
        if begun && !self.may_book_started_slot(agenda, slot.index, booker) {
            return Err(Rejection::SlotBegun);
        }
        if self.is_blocked(Place::Slot(slot)) && !self.has_mutant(ModelMutant::BlockIgnored) {
            return Err(Rejection::Blocked);
        }
        let taken = self.live_count_at(Place::Slot(slot));
        let seen =
            agenda.fulfilled_slots.iter().filter(|index| begun && **index == slot.index).count();
        let free = self.free_slot_capacity(agenda, slot.index, (taken + seen) as u64);
        let has_capacity = overcapacity || usize::from(free) > in_command;
        // The ledger counts a slot's commitments in one byte, so that limit applies even with
        // `overcapacity`.
        let countable = taken + in_command < usize::from(u8::MAX);
        if !has_capacity || !countable {
            return Err(Rejection::Taken);
        }
        let admitted = overcapacity || self.quota_admits(agenda, slot.index, booker);
        if !admitted {
            return Err(Rejection::OtherQuota);
        }
        let is_busy = !overcapacity && self.is_practitioner_busy(Place::Slot(slot), &[]);
        if is_busy { Err(Rejection::PractitionerBusy) } else { Ok(()) }
    }

    /// Returns the index and legal basis of the first candidate that passes `check`. Otherwise
    /// returns the rejection that is most useful to the caller.
    pub(super) fn first_available_place(
        &self,
        candidates: &[Place],
        check: impl Fn(Place) -> Result<Option<Basis>, Rejection>,
    ) -> Result<(u8, Option<Basis>), Rejection> {
        let results: Vec<_> = candidates.iter().map(|place| check(*place)).collect();
        if let Some((at, Ok(basis))) = (0..).zip(&results).find(|(_, results)| results.is_ok()) {
            return Ok((at, *basis));
        }
        let reasons: Vec<_> = results.into_iter().filter_map(Result::err).collect();
        if let Some(unlawful) = reasons.iter().find(|reason| lacks_legal_basis(reason)) {
            return Err(unlawful.clone());
        }
        let duplicate = |reason: &&Rejection| {
            matches!(
                reason,
                Rejection::HoldsAnother { .. }
                    | Rejection::SlotTwice { .. }
                    | Rejection::HasAnother { .. }
                    | Rejection::TooManyVisits { .. }
            )
        };
        if let Some(duplicate) = reasons.iter().find(duplicate) {
            return Err(duplicate.clone());
        }
        let full = [
            &[Rejection::Taken, Rejection::Reserved, Rejection::PractitionerBusy][..],
            &[Rejection::StaleFacility],
        ];
        for group in full.into_iter().chain([&[Rejection::Blocked][..]]) {
            if let Some(reason) = reasons.iter().find(|reason| group.contains(reason)) {
                return Err(reason.clone());
            }
        }
        Err(reasons.into_iter().next().unwrap_or(Rejection::Taken))
    }

    /// Returns a new booking's deadline. A bed is kept for its patient for a limited time. A slot's
    /// booking lasts until its agenda ends.
    pub(super) fn booking_deadline(&self, place: Place, arrival_seconds: u32) -> Moment {
        match place {
            Place::Slot(_) => Moment::MAX,
            Place::Bed(_) if arrival_seconds == 0 => {
                self.moment.plus_seconds(u64::from(ARRIVAL_SECONDS_DEFAULT))
            }
            Place::Bed(_) => self.moment.plus_seconds(u64::from(arrival_seconds)),
        }
    }

    pub(super) fn insert_commitment(&mut self, mut commitment: Commitment) -> CommitmentId {
        let id = CommitmentId(self.next_commitment);
        self.next_commitment += 1;
        if let Place::Bed(service) = commitment.place {
            self.change_ward(service, |ward| {
                ward.last_number += 1;
                commitment.number = ward.last_number;
            });
        }
        let old = commitment.extras.transferred_from;
        if let Some(moved) = old.and_then(|old| self.commitments.get(&old)) {
            commitment.extras.visit = self.flags_after_move(moved, commitment.place).to_field();
        }
        let summary =
            old.and_then(|commitment| self.summaries.get(&Case::OfCommitment { commitment }));
        let inherited =
            summary.cloned().map(|summary| (Case::OfCommitment { commitment: id }, summary));
        self.summaries.extend(inherited);
        self.commitments.insert(id, commitment);
        id
    }

    /// Ends a commitment. For a bed, the ward's reported number of available beds is never
    /// increased here. If the ward's last report does not account for the commitment, the
    /// commitment just stops being subtracted from that number. Otherwise the bed becomes free only
    /// when the ward next reports, or acknowledges that the bed is free.
    pub(super) fn end_commitment(&mut self, id: CommitmentId, ending: Ending) {
        self.track_cancellation(id, ending);
        let now = self.moment;
        let Some(commitment) = self.commitments.get_mut(&id) else { return };
        let was = commitment.clone();
        commitment.status = Status::Ended(ending);
        commitment.deadline = now;
        commitment.extras.decision_deadline = None;
        let place = commitment.place;
        let number = commitment.number;
        self.touch_details(was.person);
        self.register_past_patient(was.person, place, ending);
        if let Place::Bed(service) = place {
            let ward = self.services.get(&service).and_then(|service| service.ward.as_ref());
            if ward.is_some_and(|ward| self.is_accounted_for(ward, number)) {
                self.change_ward(service, |ward| {
                    ward.ended_since.insert(number);
                });
            }
        }
        if let Place::Slot(slot) = place {
            self.count_visit(slot, ending, true);
        }
        self.ended_commitments.push(id);
        self.ended_count += 1;
        self.mark_statement_used(was.extras.basis, ending);
        if ending == Ending::Fulfilled {
            self.owe_result(id);
        }
        self.on_commitment_ended(id, &was, ending);
    }
}

/// Returns whether a rejection is for lack of a legal basis.
pub(super) const fn lacks_legal_basis(rejection: &Rejection) -> bool {
    matches!(
        rejection,
        Rejection::NeedsPermission { .. }
            | Rejection::PermissionTooShort { .. }
            | Rejection::NotYetLawful { .. }
            | Rejection::NotCountersigned { .. }
            | Rejection::AwaitingAnswer { .. }
    )
}

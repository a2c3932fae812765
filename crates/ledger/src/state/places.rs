//! Checking, reserving and releasing the capacity of beds and slots.

use super::{ApplyContext, State, Timer};
use crate::events::EventKind;
use crate::limits;
use crate::limits::ARRIVAL_SECONDS_DEFAULT;
use crate::model::{
    Agenda, Booker, Commitment, CommitmentId, Ending, FacilityId, Feature, Moment, Place,
    Registered, Service, ServiceId, ServiceStatus, SlotId, Status,
};
use crate::rejection::Rejection;
use alloc::sync::Arc;

impl State {
    /// The service a place belongs to.
    pub fn service_of(&self, place: Place) -> Result<(ServiceId, &Service), Rejection> {
        let id = self.service_id_of(place)?;
        let service = self.services.get(u64::from(id.0)).ok_or(Rejection::UnknownService)?;
        Ok((id, service))
    }

    /// Returns the ID of a place's service without loading its record, which avoids a cache miss.
    pub fn service_id_of(&self, place: Place) -> Result<ServiceId, Rejection> {
        match place {
            // Service IDs are dense, and services are never removed.
            Place::Bed(id) if u64::from(id.0) < self.services.len() => Ok(id),
            Place::Bed(_) => Err(Rejection::UnknownService),
            Place::Slot(slot) => Ok(self.agenda_of(slot)?.service),
        }
    }

    pub fn agenda_of(&self, slot: SlotId) -> Result<&Agenda, Rejection> {
        let agenda = self.agendas.get(u64::from(slot.agenda.0)).ok_or(Rejection::UnknownAgenda)?;
        if agenda.has_slot(slot) { Ok(agenda) } else { Err(Rejection::UnknownSlot) }
    }

    /// Returns the length of a commitment's slot, if the journal needs it to tell visits apart.
    fn journalled_length(&self, commitment: &Commitment) -> Option<u32> {
        let Place::Slot(slot) = commitment.place else { return None };
        if commitment.group.count == 1 || !self.level.supports(Feature::ReportFacts) {
            return None;
        }
        Some(self.agenda_of(slot).ok()?.shape.length_seconds)
    }

    /// Returns a slot's start time, or [`Moment::ZERO`] for a bed.
    pub fn slot_start_of(&self, place: Place) -> Moment {
        match place {
            Place::Bed(_) => Moment::ZERO,
            Place::Slot(slot) => {
                self.agenda_of(slot).map_or(Moment::ZERO, |a| a.shape.slot_start(slot.index))
            }
        }
    }

    /// Returns the time that a patient was given: the promised one, or else the slot's start.
    pub fn visit_start(&self, booking: &Commitment) -> Moment {
        booking.visit_flags().promised.unwrap_or_else(|| self.slot_start_of(booking.place))
    }

    /// Checks that one more commitment can be granted at `place`, in addition to the `taken` ones
    /// that the same command already takes there. `overcapacity` skips only the check for free
    /// capacity.
    pub fn check_capacity(
        &self,
        place: Place,
        now: Moment,
        taken: usize,
        overcapacity: bool,
    ) -> Result<(), Rejection> {
        self.check_capacity_for(Booker::default(), place, now, taken, overcapacity)
    }

    /// Like `check_capacity`, but uses the slot quotas and the latest booking time that apply to
    /// `booker`. `check_capacity` uses those for a desk at another facility.
    pub fn check_capacity_for(
        &self,
        booker: Booker,
        place: Place,
        now: Moment,
        taken: usize,
        overcapacity: bool,
    ) -> Result<(), Rejection> {
        match place {
            // Closing a service or facility withdraws its agendas, so an existing agenda implies
            // that both are open.
            Place::Slot(slot) => {
                check_slot_capacity(self.agenda_of(slot)?, slot, booker, now, taken, overcapacity)
            }
            Place::Bed(id) => {
                check_bed_capacity(self.require_open_service(id)?, now, taken, overcapacity)
            }
        }
    }

    /// Checks that a bed can be granted, using only the service record. That suffices because
    /// closing a facility closes its services.
    pub fn check_bed_capacity(
        service: &Service,
        now: Moment,
        overcapacity: bool,
    ) -> Result<(), Rejection> {
        if service.status != ServiceStatus::Open {
            return Err(Rejection::ServiceClosed);
        }
        check_bed_capacity(service, now, 0, overcapacity)
    }

    /// Whether the policy's limit allows one more patient over capacity at this service.
    pub fn allows_overcapacity(&self, id: ServiceId) -> bool {
        self.overcapacity_left(id) != Some(0)
    }

    /// Returns how many more patients a ward may take over capacity; `None` without a limit.
    pub fn overcapacity_left(&self, id: ServiceId) -> Option<usize> {
        let times = self.referral_times();
        let policy = times.overcapacity.as_ref()?;
        let ward = self.services.get(u64::from(id.0))?.ward.as_ref()?;

        // Count only the patients sent since the ward last reported spare capacity. Those sent
        // earlier have a bed by now.
        let recent = ward.live.range(ward.placed_through.unwrap_or(0) + 1..);
        let live = recent.filter_map(|(_, id)| self.commitments.get(id.0));
        let taken = live.filter(|commitment| commitment.is_overcapacity()).count();
        Some((policy.beds as usize).saturating_sub(taken))
    }

    /// Checks that a patient from another institution may take a bed: the ward must have more free
    /// beds than it reserves for its own institution's patients.
    pub fn check_affiliate_reserve(&self, place: Place, taken: usize) -> Result<(), Rejection> {
        let Place::Bed(id) = place else { return Ok(()) };
        let service = self.services.get(u64::from(id.0)).ok_or(Rejection::UnknownService)?;
        let reserved = usize::from(service.intake.reserved);
        let free = service.ward.as_ref().map_or(0, |ward| ward.available() as usize);
        if reserved == 0 || free > taken + reserved { Ok(()) } else { Err(Rejection::Reserved) }
    }

    /// Returns the deadline of a booking at this place.
    pub fn booking_deadline(&self, place: Place, now: Moment, arrival_seconds: u32) -> Moment {
        match place {
            Place::Bed(_) => {
                let seconds =
                    if arrival_seconds == 0 { ARRIVAL_SECONDS_DEFAULT } else { arrival_seconds };
                now.plus_seconds(u64::from(seconds))
            }
            // A slot booking has no deadline: if no outcome is reported, it ends when its agenda is
            // evicted. A timer per appointment would cost too much at national scale.
            Place::Slot(_) => Moment::MAX,
        }
    }

    /// Sets a commitment's deadline and updates the deadline index.
    pub fn set_deadline(&mut self, id: CommitmentId, deadline: Moment) {
        let before =
            self.commitments.update(id.0, |c| core::mem::replace(&mut c.deadline, deadline));
        if let Some(before) = before {
            self.deadlines.remove(&(before, Timer::Commitment(id)));
        }
        if deadline < Moment::MAX {
            self.deadlines.insert((deadline, Timer::Commitment(id)));
        }
    }
}

fn check_bed_capacity(
    service: &Service,
    now: Moment,
    taken: usize,
    overcapacity: bool,
) -> Result<(), Rejection> {
    let Some(ward) = &service.ward else {
        return Err(Rejection::WrongKind);
    };
    if !matches!(ward.registered, Registered::Confirmed(_)) {
        return Err(Rejection::CapacityUnconfirmed);
    }
    if ward.current_report().is_none() {
        return Err(Rejection::NeverReported);
    }
    if now.seconds_since(ward.last_heard) > limits::SILENT_AFTER_SECONDS {
        return Err(Rejection::StaleFacility);
    }
    // Compare the number of commitments ever granted first: it is an upper bound on the live ones
    // and is cheaper to read.
    let total_granted =
        usize::try_from(ward.last_number).unwrap_or(usize::MAX).saturating_add(taken);
    let limit = limits::COMMITMENTS_PER_WARD_MAX;
    if total_granted >= limit && ward.live.len() + taken >= limit {
        return Err(Rejection::Taken);
    }
    if overcapacity || ward.available() as usize > taken { Ok(()) } else { Err(Rejection::Taken) }
}

fn check_slot_capacity(
    agenda: &Agenda,
    slot: SlotId,
    booker: Booker,
    now: Moment,
    taken: usize,
    overcapacity: bool,
) -> Result<(), Rejection> {
    if agenda.booking_closes_at(slot.index, booker) <= now {
        return Err(Rejection::SlotBegun);
    }
    if agenda.is_blocked(slot.index) {
        return Err(Rejection::Blocked);
    }
    let countable = usize::from(agenda.taken.count_at(slot.index)) + taken < usize::from(u8::MAX);
    if !countable
        || (!overcapacity
            && usize::from(agenda.places_left_ignoring_busy(slot.index, now)) <= taken)
    {
        return Err(Rejection::Taken);
    }
    if !overcapacity && !agenda.quota_admits(slot.index, booker, now) {
        return Err(Rejection::OtherQuota);
    }
    // Check the practitioner last, so that a move can ignore this rejection when the practitioner
    // is busy only with the booking that is being moved.
    if !overcapacity && agenda.is_practitioner_busy(slot.index) {
        Err(Rejection::PractitionerBusy)
    } else {
        Ok(())
    }
}

impl ApplyContext<'_> {
    /// Reserves capacity for a commitment that passed the capacity check, and returns its new ID.
    pub fn grant(&mut self, mut commitment: Commitment, overcapacity: bool) -> CommitmentId {
        let id = CommitmentId(self.state.next_commitment);
        self.state.next_commitment += 1;
        let place = commitment.place;
        let (service, facility, start) = self.locate_place(place);
        match place {
            Place::Bed(_) => {
                let number = self.state.services.update(u64::from(service.0), |service| {
                    let Some(ward) = &mut service.ward else {
                        unreachable!("a granted bed's service must have a ward")
                    };
                    assert!(
                        overcapacity || ward.available() > 0,
                        "a bed was granted without free capacity"
                    );
                    ward.last_number += 1;
                    Arc::make_mut(&mut ward.live).insert(ward.last_number, id);
                    // The ward's report does not include the new commitment yet, so count it among
                    // those that are subtracted from the reported free beds.
                    *ward.unaccounted += 1;
                    ward.last_number
                });
                commitment.number = number.unwrap_or_default();
                self.state.refresh_availability(service);
            }
            Place::Slot(slot) => {
                self.occupy_slot(slot, id, overcapacity);
                self.state.on_slot_changed(slot, self.moment);
            }
        }
        let transferred_from = commitment.extras().transferred_from;
        if let Some(old) = transferred_from {
            self.state.details.inherit_summary(old, id);
        }
        let reason = commitment.extras().overcapacity.clone();
        self.emit(
            Some(facility),
            EventKind::Granted {
                commitment: id,
                place,
                service,
                number: commitment.number,
                start,
                group: commitment.group,
                booked: commitment.status == Status::Booked,
                deadline: commitment.deadline,
                person: commitment.person,
                basis: commitment.basis().copied(),
                transferred_from,
                overcapacity: reason.is_some(),
                reason,
                sender: commitment.sender(),
                agreed: commitment.agreed(),
                visit: commitment.visit_flags().to_field(),
                length_seconds: self.state.journalled_length(&commitment),
            },
        );
        if commitment.deadline < Moment::MAX {
            self.state.deadlines.insert((commitment.deadline, Timer::Commitment(id)));
        }
        if let Some(basis) = commitment.basis() {
            self.state.legal_bases.dependents.insert(id, basis);
        }
        self.state.commitments.insert(id.0, commitment);
        self.state.index_by_person(id);
        id
    }

    /// Counts a commitment in its slot, and marks the slot's practitioner as busy.
    fn occupy_slot(&mut self, slot: SlotId, id: CommitmentId, overcapacity: bool) {
        let is_staffed = self.state.agendas.update_derived(u64::from(slot.agenda.0), |agenda| {
            let has_capacity = agenda.taken.count_at(slot.index) < agenda.capacity(slot.index);
            let counted = agenda.taken.add(id, slot.index);
            assert!(
                counted && (overcapacity || has_capacity),
                "a slot was granted without free capacity"
            );
            agenda.staffing.is_some()
        });
        if is_staffed == Some(true) {
            self.state.update_practitioner_busy(slot, self.moment);
        }
    }

    /// Ends a live commitment and releases its place. For a bed, availability never rises above
    /// what the ward reported as free. If the ward's report does not include the commitment, its
    /// bed is no longer subtracted from the reported free beds. If the report includes it, the bed
    /// becomes free only with the ward's next report or acknowledgement.
    pub fn end_commitment(&mut self, id: CommitmentId, ending: Ending) {
        self.end_commitment_at(id, ending, None);
    }

    /// Like [`Self::end_commitment`], and journals the earlier `time` that staff stated. The place
    /// is vacated now, and the time for corrections starts now.
    pub fn end_commitment_at(&mut self, id: CommitmentId, ending: Ending, time: Option<Moment>) {
        let provided = self.provided_care(id, ending);
        self.track_cancellation(id, ending);
        self.state.set_deadline(id, Moment::MAX);
        self.clear_pending_decision(id);
        let moment = self.moment;
        let ended = self.state.commitments.update(id.0, |commitment| {
            assert!(commitment.status.is_live(), "a commitment must not end twice");
            // Clone the previous state only for the few commitments that have a referral.
            let before_end = commitment.referral().map(|_| commitment.clone());
            commitment.status = Status::Ended(ending);
            // Once a commitment has ended, its `deadline` field holds the time at which it ended.
            commitment.deadline = moment;
            let place = commitment.place;
            let number = commitment.number;
            let person = commitment.person;
            (place, number, person, commitment.basis().copied(), before_end)
        });
        let Some((place, number, person, basis, before_end)) = ended else {
            unreachable!("a commitment must exist to be ended")
        };
        self.state.index_by_person(id);
        if let Some(basis) = &basis {
            self.state.legal_bases.dependents.remove(id, basis);
            self.state.mark_statement_consent_used(basis, ending);
        }
        match place {
            Place::Bed(service) => {
                self.vacate_bed(service, number);
                let ward = self.state.commitments.get(id.0).and_then(Commitment::called_off_ward);
                self.state.called_off_beds.extend(ward.map(|ward| (ward, id)));
            }
            Place::Slot(slot) => self.vacate_slot(slot, id),
        }
        let (_, facility, start) = self.locate_place(place);
        if let Place::Slot(slot) = place {
            self.state.count_visit(slot, ending, 1);
            self.state.on_slot_changed(slot, self.moment);
        }
        self.state.push_ended(id);
        self.state.details.touch(person, moment);
        self.register_past_patient(person, facility, ending);
        let ended = EventKind::Ended {
            commitment: id,
            place,
            number,
            ending,
            person,
            start,
            provided,
            time,
        };
        self.emit(Some(facility), ended);
        if ending == Ending::Fulfilled {
            self.on_visit_fulfilled(id, person);
        }
        if let Some(previous) = &before_end {
            self.on_commitment_ended(id, previous);
        }
    }

    fn vacate_bed(&mut self, service: ServiceId, number: u64) {
        self.state.services.update(u64::from(service.0), |service| {
            let Some(ward) = &mut service.ward else {
                unreachable!("a bed commitment's service must have a ward")
            };
            let removed = Arc::make_mut(&mut ward.live).remove(&number);
            assert!(removed.is_some(), "the commitment is missing from its ward");
            if ward.accounts_for(number) {
                ward.awaiting_return.insert(number);
            } else {
                *ward.unaccounted -= 1;
            }
        });
        self.state.refresh_availability(service);
    }

    fn vacate_slot(&mut self, slot: SlotId, id: CommitmentId) {
        let is_staffed = self.state.agendas.update_derived(u64::from(slot.agenda.0), |agenda| {
            let removed = agenda.taken.remove(id, slot.index);
            assert!(removed, "the commitment is missing from its agenda");
            agenda.staffing.is_some()
        });
        if is_staffed == Some(true) {
            self.state.update_practitioner_busy(slot, self.moment);
        }
    }

    /// Returns the service, facility and start time of a live commitment's place. Do not use it for
    /// an ended commitment, which may outlive its agenda.
    pub fn locate_place(&self, place: Place) -> (ServiceId, FacilityId, Moment) {
        let location = match place {
            Place::Bed(id) => {
                let service = self.state.services.get(u64::from(id.0));
                service.map(|service| (id, service.facility, Moment::ZERO))
            }
            Place::Slot(slot) => self.state.agenda_of(slot).ok().map(|agenda| {
                (agenda.service, agenda.facility, agenda.shape.slot_start(slot.index))
            }),
        };
        match location {
            Some(location) => location,
            None => unreachable!("a live commitment's place must exist"),
        }
    }
}

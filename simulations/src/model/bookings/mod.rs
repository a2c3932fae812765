//! Holds and bookings: granting, confirming, releasing, extending and transferring.

pub(crate) mod commitments;
pub(crate) mod competing;
pub(crate) mod corrections;
pub(crate) mod exchanges;
pub(crate) mod groups;
pub(crate) mod needs;
pub(crate) mod one_bed;
pub(crate) mod patient_limits;
mod reception;
mod second_beds;
pub(crate) mod series;

use super::consent::legal_basis::AccessRequest;
use super::{Commitment, Model, ModelMutant};
use ledger::limits::{
    ARRIVAL_SECONDS_MAX, CANDIDATES_MAX, COMMITMENTS_MAX, HOLD_ITEMS_MAX, HOLD_SECONDS_MAX,
    HOLD_SECONDS_MIN,
};
use ledger::model::{
    Action, Author, Basis, BasisKind, Booker, Case, CommitmentExtras, CommitmentId, Ending,
    GroupPosition, Moment, PersonId, Place, ReferralId, Role, Status, Text, Triage,
};
use ledger::operations::{Confirm, Extend, Hold, HoldOrBook, Release, Transfer};
use ledger::{Done, Granted, Limit, Rejection};

impl Model {
    pub(super) fn hold(&mut self, operation: &Hold) -> Result<Done, Rejection> {
        for item in &operation.items {
            self.check_doctors_order(&item.candidates, None)?;
        }
        let granted = match operation.visit.as_deref() {
            Some(options) => self.grant_visit(operation, options)?,
            None => self.grant_places(operation, None)?,
        };
        if operation.terms == HoldOrBook::Book {
            for item in 0..operation.items.len() as u64 {
                self.on_direct_booking(CommitmentId(granted.first.0 + item));
            }
        }
        let case = Case::OfCommitment { commitment: granted.first };
        self.put_initial_summary(case, operation.person, operation.summary.as_deref());
        Ok(Done::Granted(granted))
    }

    /// Grants the places of a hold, optionally on behalf of a referral.
    pub(super) fn grant_places(
        &mut self,
        operation: &Hold,
        referral: Option<ReferralId>,
    ) -> Result<Granted, Rejection> {
        self.grant_as_booker(
            referral.map_or_else(|| self.booker(), |_| Booker::default()),
            operation,
            referral,
        )
    }

    /// Resolves a request's patient. A facility needs none for its own system's appointments.
    fn patient_of_hold(
        &self,
        booker: Booker,
        operation: &Hold,
    ) -> Result<Option<PersonId>, Rejection> {
        let mut places = operation.items.iter().flat_map(|item| item.candidates.iter());
        let is_external = self.level.0 >= 10
            && operation.person.is_none()
            && operation.terms == HoldOrBook::Book
            && operation.allow_conflict == Some(true)
            && self.author.is_some_and(|author| author.role == Role::Facility)
            && places.all(|place| {
                let Place::Slot(slot) = place else { return false };
                let service = self.service_of(*place).and_then(|id| self.services.get(&id));
                self.agendas.get(&slot.agenda).is_some_and(|agenda| agenda.has_slot(slot.index))
                    && service.is_some_and(|service| booker.counter == Some(service.facility))
            });
        if is_external { Ok(None) } else { self.patient_to_check(operation.person) }
    }

    pub(super) fn grant_as_booker(
        &mut self,
        booker: Booker,
        operation: &Hold,
        referral: Option<ReferralId>,
    ) -> Result<Granted, Rejection> {
        self.grant_with_consent(booker, operation, referral, None)
    }

    /// Grants places that may take over the `consent` of a hold that they replace.
    pub(super) fn grant_with_consent(
        &mut self,
        booker: Booker,
        operation: &Hold,
        referral: Option<ReferralId>,
        consent: Option<Basis>,
    ) -> Result<Granted, Rejection> {
        self.check_hold_request(operation)?;
        if operation.agreed.is_some() {
            self.check_own_referrals(operation, |_| true)?;
        }
        let overcapacity = operation.overcapacity.is_some();
        let patient = self.patient_of_hold(booker, operation)?;
        self.check_alive_before_basis(operation.person)?;
        let allows_another =
            operation.allow_conflict == Some(true) || operation.triage == Some(Triage::Red);
        let checked_person =
            if referral.is_none() && !allows_another { operation.person } else { None };
        let held = operation.terms != HoldOrBook::Book && referral.is_none();
        let mut choices = [0; HOLD_ITEMS_MAX];
        let mut places = Vec::new();
        let mut bases = Vec::new();
        for (item, choice) in operation.items.iter().zip(&mut choices) {
            let lawful = |place| match patient {
                Some(person) => self.basis_for_place(
                    person,
                    &AccessRequest {
                        current_basis: consent,
                        ..self.hold_access_request(operation, place)
                    },
                    place,
                    &places,
                ),
                None => Ok(None),
            };
            let (at, basis) = self.first_available_place(&item.candidates, |place| {
                self.check_capacity_for(booker, place, &places, overcapacity)?;
                let counter = if referral.is_some() { None } else { booker.counter };
                self.check_not_suspended(place, referral, counter)?;
                if overcapacity {
                    self.check_in_service(place)?;
                } else {
                    let triage = if self.author.is_some() { operation.triage } else { None };
                    let requester = (referral, operation.person);
                    self.check_invitations(place, &places, requester, (triage, self.moment))?;
                }
                let basis = lawful(place)?;
                if let Some(person) = operation.person
                    && held
                {
                    self.check_no_other_hold(person, place, &places)?;
                }
                self.check_not_in_slot(operation.person, place, &places)?;
                if let Some(person) = checked_person {
                    self.check_no_conflict(person, place, &places)?;
                    self.check_daily_visits(person, place)?;
                }
                Ok(basis)
            })?;
            *choice = at;
            places.push(item.candidates[usize::from(at)]);
            bases.push(basis);
        }
        self.check_alive(operation.person)?;
        if referral.is_none() {
            places.iter().try_for_each(|place| self.check_second_bed(operation, *place))?;
            places.iter().try_for_each(|place| self.check_second_visit(operation, *place))?;
        }
        // An emergency must be justified by the author who declared it: the author of the
        // referral's triage, or else of this command.
        let declared = referral.map(|id| &self.referrals[&id]);
        let declarer = declared.and_then(|member| member.triaged_by).or(self.author);
        let answer_by =
            self.finalize_legal_bases(operation, (patient, declarer), &places, &mut bases)?;

        let first = CommitmentId(self.next_commitment);
        let fencing = self.revision;
        let items = places.len() as u8;
        for ((index, place), basis) in (0..).zip(places.iter().copied()).zip(bases) {
            let group = GroupPosition { index, count: items };
            let mut commitment = self.new_commitment(operation, place, group, answer_by.is_some());
            let casualty = referral.and_then(|id| self.identified_casualty(id));
            commitment.person = casualty.or(patient).or(operation.person);
            commitment.extras.basis = basis;
            commitment.extras.referral = referral;
            if let (Place::Bed(_), None) = (place, referral) {
                commitment.extras.sender = self.desk_facility();
                commitment.extras.agreed = operation.agreed;
            }
            commitment.deadline = commitment.deadline.min(answer_by.unwrap_or(Moment::MAX));
            self.insert_commitment(commitment);
        }
        if referral.is_none() {
            for place in places {
                self.close_overtaken_referrals(operation, place);
                self.replace_beds_by_booking(operation, place, first);
            }
        }
        Ok(Granted { first, fencing, items, choices })
    }

    /// Checks the parts of a hold request that do not depend on the patient or the places: size
    /// limits, the reason for overcapacity, and the total number of commitments.
    fn check_hold_request(&self, operation: &Hold) -> Result<(), Rejection> {
        if let Some(limit) = exceeded_limit(operation) {
            return Err(Rejection::OutOfBounds { bound: limit });
        }
        let overcapacity = operation.overcapacity.is_some();
        let has_reason = operation.overcapacity.as_ref().is_none_or(|reason| !reason.is_empty());
        if overcapacity && (self.author.is_none() || !has_reason) {
            return Err(Rejection::ReasonMissing);
        }
        if (self.commitments.len() + operation.items.len()) as u64 > COMMITMENTS_MAX {
            return Err(Rejection::TooManyCommitments);
        }
        Ok(())
    }

    /// Builds the `AccessRequest` with which the legal basis is checked for holding or booking
    /// `place`.
    fn hold_access_request(&self, operation: &Hold, place: Place) -> AccessRequest {
        let action = if operation.terms == HoldOrBook::Book { Action::Book } else { Action::Hold };
        // An anonymous caller cannot declare an emergency.
        let triage = if self.author.is_some() { operation.triage } else { None };
        AccessRequest {
            triage,
            may_request_consent: operation.request_consent,
            ..self.access_request(place, action, operation.arrival_seconds)
        }
    }

    /// Acts on the legal bases found for a hold's places: checks the limit of commitments per
    /// basis, opens a consent request if one is needed, and requires a justification for an
    /// emergency. Returns the deadline of the new consent request, if any.
    fn finalize_legal_bases(
        &mut self,
        operation: &Hold,
        (patient, declarer): (Option<PersonId>, Option<Author>),
        places: &[Place],
        bases: &mut [Option<Basis>],
    ) -> Result<Option<Moment>, Rejection> {
        let Some(person) = patient else { return Ok(None) };
        // An anonymous caller cannot book at an institution that does not cover the patient.
        if self.author.is_none() && bases.iter().any(Option::is_some) {
            return Err(Rejection::RoleMissing);
        }
        for basis in bases.iter().flatten() {
            self.check_basis_limit(basis, places.len())?;
        }
        let has_kind = |basis: &Option<Basis>, kind| basis.is_some_and(|basis| basis.kind == kind);
        let requests: Vec<_> = places
            .iter()
            .zip(&*bases)
            .filter(|(_, basis)| has_kind(basis, BasisKind::ConsentRequest))
            .map(|(place, _)| self.access_request(*place, Action::Hold, operation.arrival_seconds))
            .collect();
        let mut answer_by = None;
        if !requests.is_empty() {
            let (request, deadline) = self.request_consent(person, &requests)?;
            answer_by = Some(deadline);
            set_basis_references(bases, BasisKind::ConsentRequest, request.0);
        }
        let emergency = bases.iter().any(|basis| has_kind(basis, BasisKind::Emergency));
        if let Some(declarer) = declarer
            && emergency
        {
            let justification =
                self.require_justification(person, CommitmentId(self.next_commitment), declarer);
            set_basis_references(bases, BasisKind::Emergency, justification.0);
        }
        Ok(answer_by)
    }

    fn new_commitment(
        &self,
        operation: &Hold,
        place: Place,
        group_position: GroupPosition,
        awaits_consent: bool,
    ) -> Commitment {
        let (status, deadline) = match operation.terms {
            // A hold that awaits consent and has no explicit duration gets the maximum duration.
            HoldOrBook::Hold { seconds: 0 } if awaits_consent => {
                (Status::Held, self.moment.plus_seconds(HOLD_SECONDS_MAX.into()))
            }
            HoldOrBook::Hold { seconds: 0 } => (Status::Held, self.moment.plus_seconds(300)),
            HoldOrBook::Hold { seconds } => {
                (Status::Held, self.moment.plus_seconds(u64::from(seconds)))
            }
            HoldOrBook::Book => {
                (Status::Booked, self.booking_deadline(place, operation.arrival_seconds))
            }
        };
        let overcapacity =
            operation.overcapacity.clone().or_else(|| self.overbooking_reason(place));
        Commitment {
            place,
            number: 0,
            status,
            group_position,
            overdue: false,
            fencing: self.revision,
            deadline,
            granted_at: self.moment,
            arrival_seconds: operation.arrival_seconds,
            person: operation.person,
            author: self.author,
            extras: CommitmentExtras {
                overcapacity,
                visit: self.initial_flags(operation, place).to_field(),
                ..CommitmentExtras::default()
            },
        }
    }

    pub(super) fn confirm(&mut self, operation: &Confirm) -> Result<Done, Rejection> {
        let hold = self.live_hold(operation.commitment, operation.fencing)?;
        let together = hold.group(operation.commitment);
        let bases = self.recheck_legal_bases(&together, Action::Book)?;
        self.check_may_replace(operation.commitment)?;
        together.iter().try_for_each(|member| self.check_not_superseded(*member))?;
        for (member, basis) in together.iter().copied().zip(bases) {
            self.set_basis(member, basis);
            let held = &self.commitments[&member];
            let deadline = self.booking_deadline(held.place, held.arrival_seconds);
            self.change_commitment(member, |held| {
                held.status = Status::Booked;
                held.deadline = deadline;
            });
        }
        self.on_hold_confirmed(operation.commitment);
        let others = together.into_iter().filter(|member| *member != operation.commitment);
        others.for_each(|member| self.on_direct_booking(member));
        Ok(Done::Empty)
    }

    fn recheck_legal_bases(
        &self,
        all: &[CommitmentId],
        action: Action,
    ) -> Result<Vec<Option<Basis>>, Rejection> {
        all.iter().map(|member| self.recheck_basis(*member, action)).collect()
    }

    pub(super) fn release(&mut self, operation: &Release) -> Result<Done, Rejection> {
        let hold = self.live_hold(operation.commitment, operation.fencing)?;
        for member in hold.group(operation.commitment) {
            self.end_commitment(member, Ending::Released);
        }
        self.offer_freed_slot(hold.place);
        Ok(Done::Empty)
    }

    pub(super) fn extend(&mut self, operation: &Extend) -> Result<Done, Rejection> {
        if !(HOLD_SECONDS_MIN..=HOLD_SECONDS_MAX).contains(&operation.seconds) {
            return Err(Rejection::OutOfBounds { bound: Limit::HoldSeconds });
        }
        let hold = self.live_hold(operation.commitment, operation.fencing)?;
        let deadline = self.moment.plus_seconds(u64::from(operation.seconds));
        if deadline > hold.granted_at.plus_seconds(u64::from(HOLD_SECONDS_MAX)) {
            return Err(Rejection::OutOfBounds { bound: Limit::HoldSeconds });
        }
        let stays = self.has_mutant(ModelMutant::FencingStays);
        let fencing = if stays { hold.fencing } else { self.revision };
        let together = hold.group(operation.commitment);
        let bases = self.recheck_legal_bases(&together, Action::Hold)?;
        for (member, basis) in together.iter().zip(bases) {
            self.set_basis(*member, basis);
            self.change_commitment(*member, |held| {
                held.deadline = deadline;
                held.fencing = fencing;
            });
        }
        let items = hold.group_position.count;
        Ok(Done::Granted(Granted {
            first: together[0],
            fencing,
            items,
            choices: [0; HOLD_ITEMS_MAX],
        }))
    }

    /// Returns the author to record on a transferred booking. That is normally the caller, but the
    /// original author stays if the patient makes the request, or if a desk moves a booking that a
    /// citizen made.
    pub(super) fn transfer_author(&self, booking: &Commitment) -> Option<Author> {
        match (booking.author, self.author) {
            (Some(owner), _) if self.is_self_request(booking.person) => Some(owner),
            (Some(owner), Some(caller))
                if owner.role == Role::Citizen && caller.role == Role::Desk =>
            {
                Some(owner)
            }
            (owner, caller) => caller.or(owner),
        }
    }

    /// Returns the booking that `operation` would transfer, or a rejection if the request is out of
    /// bounds or the booking cannot be transferred on its own.
    fn transferable_booking(&self, operation: &Transfer) -> Result<Commitment, Rejection> {
        let limit = if !(1..=CANDIDATES_MAX).contains(&operation.candidates.len()) {
            Some(Limit::Candidates)
        } else {
            (operation.arrival_seconds > ARRIVAL_SECONDS_MAX).then_some(Limit::ArrivalSeconds)
        };
        if let Some(limit) = limit {
            return Err(Rejection::OutOfBounds { bound: limit });
        }
        let booking = self.live_booking(operation.commitment)?;
        let mut together = booking.group(operation.commitment);
        together.retain(|member| self.commitments.get(member).is_some_and(|c| c.status.is_live()));
        let arrived = |member: &CommitmentId| self.commitments[member].status == Status::Arrived;
        if together.len() > 1 && !together.iter().any(arrived) {
            return Err(Rejection::GrantedTogether);
        }
        let service = self.service_of(booking.place);
        together.retain(|member| self.service_of(self.commitments[member].place) == service);
        if self.level.0 >= 11 && together.len() > 1 && matches!(booking.place, Place::Slot(_)) {
            return Err(Rejection::AlreadyArrived);
        }
        Ok(booking)
    }

    pub(super) fn transfer(&mut self, operation: &Transfer) -> Result<Done, Rejection> {
        let booking = match self.transferable_booking(operation) {
            Err(Rejection::GrantedTogether) if self.level.0 >= 7 => {
                return self.move_booking_group(operation);
            }
            moving => moving?,
        };
        let moved = match operation.options {
            Some(options) => self.move_own_visit(operation, &booking, options),
            None => self.move_single_booking(operation, &booking, self.booker(), false),
        };
        let stays = matches!(booking.place, Place::Slot(_))
            && operation.candidates.iter().all(|place| *place == booking.place);
        let granted = match moved {
            Err(Rejection::Taken | Rejection::SlotTwice { .. }) if stays && self.level.0 >= 12 => {
                return Err(Rejection::SameSlot);
            }
            moved => moved?,
        };
        if booking.extras.series.is_none() {
            self.on_direct_booking(granted.first);
        }
        self.offer_vacated_slot(booking.person, booking.place);
        Ok(Done::Granted(granted))
    }

    pub(super) fn move_single_booking(
        &mut self,
        operation: &Transfer,
        booking: &Commitment,
        booker: Booker,
        overbook: bool,
    ) -> Result<Granted, Rejection> {
        self.check_doctors_order(&operation.candidates, Some(booking.place))?;
        let patient = self.patient_to_check(booking.person)?;
        self.check_alive(booking.person)?;
        let current_basis = self.carried_basis(booking);
        let lawful = |place| match patient {
            Some(person) => {
                let access = AccessRequest {
                    current_basis,
                    ..self.access_request(place, Action::Book, operation.arrival_seconds)
                };
                self.basis_for_place(person, &access, place, &[])
            }
            None => Ok(None),
        };
        let (choice, basis) = if self.has_mutant(ModelMutant::TransferFreesFirst) {
            let mut without = self.clone();
            without.end_commitment(operation.commitment, Ending::Transferred);
            without.first_available_place(&operation.candidates, |place| {
                without.check_capacity_for(booker, place, &[], false)?;
                lawful(place)
            })?
        } else {
            self.first_available_place(&operation.candidates, |place| {
                if overbook {
                    self.check_capacity_for(booker, place, &[], true)?;
                } else {
                    self.check_capacity_for_move(booker, place, operation.commitment)?;
                }
                self.check_not_suspended(place, booking.extras.referral, booker.counter)?;
                let emergency = current_basis.filter(|basis| basis.kind == BasisKind::Emergency);
                let triage = emergency.map(|_| Triage::Red);
                let requester = (None, booking.person);
                if !overbook {
                    self.check_invitations(place, &[], requester, (triage, booking.granted_at))?;
                }
                let basis = lawful(place)?;
                self.check_not_in_slot(booking.person, place, &[])?;
                Ok(basis)
            })?
        };
        if self.author.is_none() && basis.is_some() {
            return Err(Rejection::RoleMissing);
        }

        self.check_basis_change(booking.extras.basis, basis)?;

        let place = operation.candidates[usize::from(choice)];
        let mut moved = self.build_moved_booking(operation, booking, place, patient, basis);
        if overbook {
            moved.extras.overcapacity = Text::new(reception::OVERBOOKED).ok();
        }
        let first = self.insert_commitment(moved);
        if let (Some(id), Some(routes)) = (booking.extras.referral, &operation.routes) {
            self.record_route(id, routes, place);
        }
        self.on_transferred(operation.commitment, first);
        self.end_commitment(operation.commitment, Ending::Transferred);
        self.link_successor(operation.commitment, first);
        if booking.status == Status::Arrived {
            self.on_admitted(first);
        }
        let choices = std::array::from_fn(|item| if item == 0 { choice } else { 0 });
        Ok(Granted { first, fencing: self.revision, items: 1, choices })
    }

    /// Builds the booking that replaces `booking` at its new place.
    fn build_moved_booking(
        &self,
        operation: &Transfer,
        booking: &Commitment,
        place: Place,
        patient: Option<PersonId>,
        basis: Option<Basis>,
    ) -> Commitment {
        let overcapacity = self.overbooking_reason(place);
        let transferred_from = Some(operation.commitment);
        let casualty = booking.extras.referral.and_then(|id| self.identified_casualty(id));
        Commitment {
            place,
            number: 0,
            status: Status::Booked,
            group_position: GroupPosition { index: 0, count: 1 },
            overdue: false,
            fencing: self.revision,
            deadline: self.booking_deadline(place, operation.arrival_seconds),
            granted_at: self.moment,
            arrival_seconds: operation.arrival_seconds,
            person: casualty.or(patient).or(booking.person),
            author: self.transfer_author(booking),
            extras: CommitmentExtras {
                basis,
                overcapacity,
                transferred_from,
                sender: booking.extras.sender,
                agreed: booking.extras.agreed,
                corrected_age: booking.extras.corrected_age,
                ..CommitmentExtras::default()
            },
        }
    }
}

/// Sets `reference` (the ID of the consent request or justification) on every legal basis of this
/// `kind` in `bases`.
fn set_basis_references(bases: &mut [Option<Basis>], kind: BasisKind, reference: u64) {
    bases.iter_mut().flatten().filter(|basis| basis.kind == kind).for_each(|basis| {
        basis.reference = reference;
    });
}

fn exceeded_limit(operation: &Hold) -> Option<Limit> {
    let valid_duration = match operation.terms {
        HoldOrBook::Hold { seconds: 0 } | HoldOrBook::Book => true,
        HoldOrBook::Hold { seconds } => (HOLD_SECONDS_MIN..=HOLD_SECONDS_MAX).contains(&seconds),
    };
    if operation.items.is_empty() || operation.items.len() > HOLD_ITEMS_MAX {
        Some(Limit::Legs)
    } else if operation
        .items
        .iter()
        .any(|item| !(1..=CANDIDATES_MAX).contains(&item.candidates.len()))
    {
        Some(Limit::Candidates)
    } else if !valid_duration {
        Some(Limit::HoldSeconds)
    } else if operation.arrival_seconds > ARRIVAL_SECONDS_MAX {
        Some(Limit::ArrivalSeconds)
    } else {
        None
    }
}

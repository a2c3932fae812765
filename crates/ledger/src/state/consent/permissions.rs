//! Legal bases: the policy, consents, judicial orders, consent requests and justifications, and the
//! commitments that depend on them.

use super::basis_index::{BasisIndex, BasisRecord};
use super::dependents::BasisDependents;
use super::table::ConsentTable;
use crate::collections::persistent_array::PersistentArray;
use crate::digest::{Digest, record_hash};
use crate::events::{Crossing, EventKind};
use crate::limit_kind::Limit;
use crate::limits::{CONSENT_REQUESTS_MAX, CONSENT_REQUESTS_PER_PERSON_MAX, JUSTIFICATIONS_MAX};
use crate::model::{
    Action, Author, Basis, BasisKind, CommitmentId, Consent, ConsentId, ConsentRequest,
    ConsentRequestId, Disposition, Ending, Feature, InstitutionCode, JudicialOrder, Justification,
    JustificationId, Moment, OrderId, PersonId, Policy, PolicyVersion, Purposes, Status,
};
use crate::outcome::Done;
use crate::rejection::Rejection;
use crate::state::{AccessRequest, ApplyContext, State, Timer};
use alloc::vec::Vec;
use imbl::OrdSet;

/// All legal-basis records and their indexes.
#[derive(Clone, Debug, Default)]
pub(crate) struct LegalBases {
    /// Every version of the policy, by its number from 1. A restore leaves a gap.
    pub policies: PersistentArray<Policy, 1>,
    /// The highest version in `policies`. Derived from them.
    pub newest_policy: Option<PolicyVersion>,
    pub consents: ConsentTable,
    pub next_consent: u64,
    /// The consent ID at which the eviction of ended consents resumes; unset for the first one.
    pub consent_sweep: Option<u64>,
    pub orders: PersistentArray<JudicialOrder, 1>,
    pub next_order: u64,
    pub requests: PersistentArray<ConsentRequest, 1>,
    pub next_request: u64,
    pub justifications: PersistentArray<Justification, 1>,
    pub next_justification: u64,
    /// An index of the consents, judicial orders and consent requests by person. Derived from those
    /// records.
    pub by_person: BasisIndex,
    /// The live commitments that depend on each legal basis. Derived from the commitments.
    pub dependents: BasisDependents,
    /// Live bookings that await the patient's decision to keep or release them, under the person ID
    /// of the booking. Derived from the commitments.
    pub undecided: OrdSet<(PersonId, CommitmentId)>,
    /// Consents whose dispute waits for an auditor. Derived from `consents`.
    pub disputed: OrdSet<ConsentId>,
}

impl LegalBases {
    /// The policy in force.
    pub fn policy(&self) -> Option<(PolicyVersion, &Policy)> {
        let version = self.policy_version()?;
        Some((version, self.policies.get(u64::from(version.0))?))
    }

    /// The version of the policy in force.
    pub const fn policy_version(&self) -> Option<PolicyVersion> {
        self.newest_policy
    }

    /// Puts a policy in force. Its version must be higher than all earlier ones.
    pub fn push_policy(&mut self, version: PolicyVersion, policy: Policy) {
        self.policies.insert(u64::from(version.0), policy);
        self.newest_policy = Some(version);
    }

    /// A person's consents, oldest first.
    pub fn consents_of(&self, person: PersonId) -> impl Iterator<Item = (ConsentId, Consent)> {
        let all = self.by_person.records_of(person).filter_map(|record| match record {
            BasisRecord::Consent(id) => Some((id, self.consents.get(id.0)?)),
            BasisRecord::Order(_) | BasisRecord::Request(_) => None,
        });
        all.filter(move |(_, consent)| consent.person == person)
    }

    /// The orders about a person, oldest first.
    pub fn orders_of(&self, person: PersonId) -> impl Iterator<Item = (OrderId, &JudicialOrder)> {
        let all = self.by_person.records_of(person).filter_map(|record| match record {
            BasisRecord::Order(id) => Some((id, self.orders.get(id.0)?)),
            BasisRecord::Consent(_) | BasisRecord::Request(_) => None,
        });
        all.filter(move |(_, order)| order.person == person)
    }

    /// Returns a person's pending consent requests, oldest first.
    pub fn consent_requests_of(
        &self,
        person: PersonId,
    ) -> impl Iterator<Item = (ConsentRequestId, &ConsentRequest)> {
        let all = self.by_person.records_of(person).filter_map(|record| match record {
            BasisRecord::Request(id) => Some((id, self.requests.get(id.0)?)),
            BasisRecord::Consent(_) | BasisRecord::Order(_) => None,
        });
        all.filter(move |(_, request)| request.person == person)
    }

    /// Builds `by_person` from the records.
    pub fn rebuild_person_index(&mut self) {
        let consents = self
            .consents
            .iter_from(0)
            .map(|(id, it)| (it.person, BasisRecord::Consent(ConsentId(id))));
        let orders =
            self.orders.iter_from(0).map(|(id, it)| (it.person, BasisRecord::Order(OrderId(id))));
        let requests = self
            .requests
            .iter_from(0)
            .map(|(id, it)| (it.person, BasisRecord::Request(ConsentRequestId(id))));
        self.by_person = consents.chain(orders).chain(requests).collect();
    }

    /// Moves the selected consents, orders and consent requests from one person to another.
    pub fn reassign(
        &mut self,
        from: PersonId,
        into: PersonId,
        is_selected: impl Fn(&BasisRecord) -> bool,
    ) {
        let consents = self.consents_of(from).map(|(id, _)| BasisRecord::Consent(id));
        let orders = self.orders_of(from).map(|(id, _)| BasisRecord::Order(id));
        let requests = self.consent_requests_of(from).map(|(id, _)| BasisRecord::Request(id));
        let records: Vec<BasisRecord> =
            consents.chain(orders).chain(requests).filter(is_selected).collect();
        for record in records {
            match record {
                BasisRecord::Consent(id) => self.consents.update(id.0, |c| c.person = into),
                BasisRecord::Order(id) => self.orders.update(id.0, |o| o.person = into),
                BasisRecord::Request(id) => self.requests.update(id.0, |r| r.person = into),
            };
            self.by_person.remove(from, record);
            self.by_person.insert(into, record);
        }
    }

    pub fn digest(&self) -> Digest {
        self.combine_digests([
            self.policies.digest(),
            self.consents.digest(),
            self.orders.digest(),
            self.requests.digest(),
            self.justifications.digest(),
        ])
    }

    pub fn recomputed_digest(&self) -> Digest {
        self.combine_digests([
            self.policies.recomputed_digest(),
            self.consents.recomputed_digest(),
            self.orders.recomputed_digest(),
            self.requests.recomputed_digest(),
            self.justifications.recomputed_digest(),
        ])
    }

    fn combine_digests(&self, tables: [Digest; 5]) -> Digest {
        let numbers =
            (self.next_consent, self.next_order, self.next_request, self.next_justification);
        let mut sum = Digest(record_hash(0, &numbers));
        for (number, table) in (1..).zip(tables) {
            sum = sum.plus(record_hash(number, &table));
        }
        if let Some(next) = self.consent_sweep {
            sum = sum.plus(record_hash(6, &next));
        }
        sum
    }
}

impl State {
    /// Returns the live bookings that await this person's decision.
    pub fn undecided_bookings_of(
        &self,
        person: PersonId,
    ) -> impl Iterator<Item = CommitmentId> + use<'_> {
        let numbers = self.people.ids_of(person);
        numbers.flat_map(|number| indexed_commitments_of(&self.legal_bases.undecided, number))
    }
}

impl ApplyContext<'_> {
    /// Sets a commitment's legal basis, and stops waiting for the patient's decision to keep or
    /// release it. Emits an event if anything changed.
    pub fn set_basis(&mut self, id: CommitmentId, basis: Option<Basis>) {
        let was_undecided = self.clear_pending_decision(id);
        let Some(commitment) = self.state.commitments.get(id.0) else {
            unreachable!("a commitment must exist to change its basis")
        };
        let before = commitment.basis().copied();
        let person = commitment.person;
        let same = |basis: Option<Basis>| basis.map(|basis| (basis.kind, basis.reference));
        if same(before) == same(basis) && !was_undecided {
            return;
        }
        if let Some(before) = &before {
            self.state.legal_bases.dependents.remove(id, before);
        }
        if let Some(basis) = &basis {
            self.state.legal_bases.dependents.insert(id, basis);
        }
        self.state.commitments.update(id.0, |commitment| {
            commitment.extras_mut().basis = basis;
        });
        let facility = self.facility_of(id);
        if let Some(person) = person {
            self.emit(facility, EventKind::BasisChanged { commitment: id, person, basis });
        }
    }

    /// Stops waiting for the patient's decision to keep or release a booking. Returns whether such
    /// a decision was pending.
    pub fn clear_pending_decision(&mut self, id: CommitmentId) -> bool {
        let undecided = self.state.commitments.update(id.0, |commitment| {
            let is_undecided = commitment.is_undecided();
            let deadline =
                if is_undecided { commitment.extras_mut().decision_deadline.take() } else { None };
            Some((deadline?, commitment.person?))
        });
        let Some((deadline, person)) = undecided.flatten() else { return false };
        self.state.deadlines.remove(&(deadline, Timer::Undecided(id)));
        self.state.legal_bases.undecided.remove(&(person, id));
        true
    }

    /// Starts the policy's period for the patient to keep or release a booking.
    pub fn request_patient_decision(&mut self, id: CommitmentId) {
        let policy = self.state.legal_bases.policy();
        let seconds = policy.map_or(0, |(_, policy)| policy.decide_seconds);
        self.await_patient_decision(id, self.moment.plus_seconds(u64::from(seconds)));
    }

    /// Marks a booking as awaiting the patient's decision until `deadline`.
    pub fn await_patient_decision(&mut self, id: CommitmentId, deadline: Moment) {
        self.clear_pending_decision(id);
        let person = self.state.commitments.update(id.0, |commitment| {
            commitment.extras_mut().decision_deadline = Some(deadline);
            commitment.person
        });
        self.state.deadlines.insert((deadline, Timer::Undecided(id)));
        if let Some(person) = person.flatten() {
            self.state.legal_bases.undecided.insert((person, id));
            let facility = self.facility_of(id);
            let undecided = EventKind::Undecided { commitment: id, person, deadline };
            self.emit(facility, undecided);
        }
    }

    /// Ends a commitment that lost its legal basis, together with the rest of its group. Members
    /// whose patient has already arrived are left alone. Returns the number of commitments ended.
    pub fn withdraw_group(&mut self, id: CommitmentId) -> u32 {
        let group = self.state.commitments.get(id.0).map(|commitment| commitment.group_ids(id));
        let mut ended = 0;
        for member in group.into_iter().flatten() {
            let status = self.state.commitments.get(member.0).map(|commitment| commitment.status);
            if matches!(status, Some(Status::Held | Status::Booked)) {
                self.end_commitment(member, Ending::Withdrawn);
                ended += 1;
            }
        }
        ended
    }

    /// Handles the loss of a legal basis. Each dependent commitment moves to another basis if
    /// possible. Otherwise holds are released, and bookings follow `disposition` or, without one,
    /// await the patient's decision.
    pub fn on_basis_lost(
        &mut self,
        kind: BasisKind,
        reference: u64,
        disposition: Option<Disposition>,
    ) -> Done {
        let reservations = self.recheck_reservations(kind, reference);
        let dependents: Vec<CommitmentId> =
            self.state.legal_bases.dependents.commitments_of(kind, reference).collect();
        let counts_packs = self.state.level.supports(Feature::DependentRecords);
        let mut released = if counts_packs { reservations } else { 0 };
        for id in &dependents {
            let id = *id;
            let Some(commitment) = self.state.commitments.get(id.0) else { continue };
            let status = commitment.status;
            let basis = commitment.basis().copied();
            let action = match (status, &basis) {
                (Status::Held, _) => Action::Hold,
                (Status::Booked, _) => Action::Book,
                // A patient who has arrived keeps their place. Replace the emergency basis with
                // `Kept`, so that an emergency declared by mistake cannot carry over to a later
                // transfer.
                (Status::Arrived, Some(basis)) if kind == BasisKind::Emergency => {
                    let basis = self.basis_for_kept_booking(Some(basis));
                    self.set_basis(id, Some(basis));
                    continue;
                }
                // Leave arrived patients alone. The commitment may also have ended earlier in this
                // loop, when another member of its group was withdrawn.
                (Status::Arrived | Status::Ended(_), _) => continue,
            };
            if let Ok(other) = self.reevaluate_basis(id, action, None) {
                self.set_basis(id, other);
                continue;
            }
            match (status, disposition, basis) {
                (Status::Booked, Some(Disposition::Keep), Some(basis)) => {
                    let basis = self.basis_for_kept_booking(Some(&basis));
                    self.set_basis(id, Some(basis));
                }
                (Status::Booked, None, _) => self.request_patient_decision(id),
                _ => released += self.withdraw_group(id),
            }
        }
        // Count only after the loop, because a booking that was kept may have been released later
        // along with another member of its group.
        let live = dependents.iter().filter_map(|id| self.state.commitments.get(id.0));
        let mut kept = 0;
        let mut undecided = 0;
        for commitment in live.filter(|commitment| commitment.status.is_live()) {
            let is_undecided = commitment.is_undecided();
            *(if is_undecided { &mut undecided } else { &mut kept }) += 1;
        }
        Done::Withdrawn { kept, released, undecided }
    }

    /// Destroys a commitment's envelope. Returns whether it had one.
    pub fn destroy_envelope(&mut self, id: CommitmentId) -> bool {
        let Some(envelope) = self.state.envelopes.remove(id.0) else {
            return false;
        };
        self.state.envelope_bytes -= envelope.sealed.bytes().len() as u64;
        if let Some(person) = self.state.commitments.get(id.0).and_then(|c| c.person) {
            self.state.envelopes_by_person.remove(&(person, id));
            let facility = self.facility_of(id);
            self.emit(facility, EventKind::EnvelopeShredded { commitment: id, person });
        }
        true
    }

    /// Destroys all of a person's envelopes, including those under the IDs of merged duplicates.
    pub fn destroy_envelopes_of(&mut self, person: PersonId) {
        let numbers = self.state.people.ids_of(person);
        let entries: Vec<CommitmentId> = numbers
            .flat_map(|number| indexed_commitments_of(&self.state.envelopes_by_person, number))
            .collect();
        for id in entries {
            self.destroy_envelope(id);
        }
    }

    /// Returns the patient and legal basis of a cross-institution commitment.
    pub fn crossing(&self, id: CommitmentId) -> Option<Crossing> {
        let commitment = self.state.commitments.get(id.0)?;
        Some(Crossing { person: commitment.person?, basis: *commitment.basis()? })
    }

    /// Returns a commitment's facility. Returns `None` for an ended commitment whose agenda has
    /// already been evicted.
    pub fn facility_of(&self, id: CommitmentId) -> Option<crate::model::FacilityId> {
        let commitment = self.state.commitments.get(id.0)?;
        let service = self.state.service_of_commitment(commitment)?;
        let facility = self.state.services.get(service.0.into())?.facility;
        if commitment.cancelled_visit().is_some() {
            return Some(self.state.surviving_facility(facility));
        }
        Some(facility)
    }

    /// Returns the `Kept` basis for a booking that is kept after losing the basis `lost`. `lost` is
    /// `None` if the booking relied on coverage by the patient's own institution.
    pub fn basis_for_kept_booking(&self, lost: Option<&Basis>) -> Basis {
        let policy = self.state.legal_bases.policy_version();
        let reference = lost.map_or(0, |lost| lost.reference);
        Basis { kind: BasisKind::Kept, reference, policy }
    }

    /// Returns whether the policy keeps or releases a booking when the patient does not decide in
    /// time. Without a policy, the booking is released.
    pub fn default_disposition(&self) -> Disposition {
        self.state
            .legal_bases
            .policy()
            .map_or(Disposition::Release, |(_, policy)| policy.default_disposition)
    }

    /// Ends a consent request, and releases the holds that awaited its answer.
    pub fn refuse_consent_request(&mut self, id: ConsentRequestId) {
        let dependents = &self.state.legal_bases.dependents;
        let holds: Vec<_> = dependents.commitments_of(BasisKind::ConsentRequest, id.0).collect();

        self.expire_consent_request(id);
        for hold in holds {
            self.withdraw_group(hold);
        }
    }

    /// Creates a consent request that covers these actions, and expires at `deadline` or else after
    /// the policy's time. Returns its ID and deadline.
    pub fn request_consent(
        &mut self,
        person: PersonId,
        access_requests: &[AccessRequest],
        deadline: Option<Moment>,
    ) -> Result<(ConsentRequestId, Moment), Rejection> {
        self.make_room_for_consent_request(person)?;
        let permissions = &self.state.legal_bases;
        let seconds = permissions.policy().map_or(0, |(_, policy)| policy.answer_seconds);
        let deadline = deadline.unwrap_or_else(|| self.moment.plus_seconds(u64::from(seconds)));
        let mut institutions: Vec<InstitutionCode> =
            access_requests.iter().map(|w| w.institution).collect();
        institutions.sort_unstable();
        institutions.dedup();
        let request = ConsentRequest {
            person,
            purposes: Purposes(
                access_requests.iter().fold(0, |sum, access| sum | access.purpose as u8),
            ),
            institutions,
            through: access_requests
                .iter()
                .map(AccessRequest::consent_required_until)
                .max()
                .unwrap_or(self.moment),
            deadline,
        };
        let id = ConsentRequestId(permissions.next_request);
        self.state.legal_bases.next_request += 1;
        self.state.legal_bases.by_person.insert(person, BasisRecord::Request(id));
        self.state.legal_bases.requests.insert(id.0, request);
        self.state.deadlines.insert((deadline, Timer::ConsentRequest(id)));
        self.emit(None, EventKind::ConsentRequested { request: id, person, deadline });
        Ok((id, deadline))
    }

    /// Makes room for one more consent request. At the person's limit, this evicts their oldest
    /// request for which no place is held, so that abandoned requests do not block new ones.
    fn make_room_for_consent_request(&mut self, person: PersonId) -> Result<(), Rejection> {
        let permissions = &self.state.legal_bases;
        if permissions.consent_requests_of(person).count() < CONSENT_REQUESTS_PER_PERSON_MAX {
            let has_capacity = permissions.requests.len() < CONSENT_REQUESTS_MAX;
            return has_capacity
                .then_some(())
                .ok_or(Rejection::OutOfBounds { bound: Limit::ConsentRequests });
        }
        let idle = |id: &ConsentRequestId| {
            permissions.dependents.commitments_of(BasisKind::ConsentRequest, id.0).next().is_none()
        };
        let oldest = permissions
            .consent_requests_of(person)
            .map(|(id, _)| id)
            .find(idle)
            .ok_or(Rejection::OutOfBounds { bound: Limit::ConsentRequests })?;
        self.expire_consent_request(oldest);
        Ok(())
    }

    /// Expires an unanswered consent request.
    pub fn expire_consent_request(&mut self, id: ConsentRequestId) {
        if let Some(request) = self.close_consent_request(id) {
            let person = request.person;
            self.emit(None, EventKind::ConsentRequestExpired { request: id, person });
        }
    }

    /// Creates the pending justification for a cross-institution emergency.
    pub fn require_justification(
        &mut self,
        person: PersonId,
        commitment: CommitmentId,
        author: Author,
    ) -> JustificationId {
        let permissions = &self.state.legal_bases;
        let oldest = permissions.justifications.iter_from(0).next().map(|(number, _)| number);
        if let Some(oldest) = oldest
            && permissions.justifications.len() >= JUSTIFICATIONS_MAX
        {
            self.close_justification(JustificationId(oldest));
        }
        let permissions = &self.state.legal_bases;
        let seconds = permissions.policy().map_or(0, |(_, policy)| policy.justify_seconds);
        let due = self.moment.plus_seconds(u64::from(seconds));
        let id = JustificationId(permissions.next_justification);
        let owed = Justification { person, commitment, author, due, overdue: false };
        self.state.legal_bases.next_justification += 1;
        self.state.legal_bases.justifications.insert(id.0, owed);
        self.state.justifications_by_author.insert((author, id));
        self.state.deadlines.insert((due, Timer::Justification(id)));
        let owed = EventKind::JustificationOwed { justification: id, commitment, person, due };
        self.emit(None, owed);
        id
    }

    /// Removes an answered or expired consent request.
    pub fn close_consent_request(&mut self, id: ConsentRequestId) -> Option<ConsentRequest> {
        let request = self.state.legal_bases.requests.remove(id.0)?;
        self.state.legal_bases.by_person.remove(request.person, BasisRecord::Request(id));
        self.state.deadlines.remove(&(request.deadline, Timer::ConsentRequest(id)));
        Some(request)
    }

    /// Removes a pending justification.
    pub fn close_justification(&mut self, id: JustificationId) -> Option<Justification> {
        let owed = self.state.legal_bases.justifications.remove(id.0)?;
        self.state.justifications_by_author.remove(&(owed.author, id));
        self.state.deadlines.remove(&(owed.due, Timer::Justification(id)));
        Some(owed)
    }
}

/// Returns the commitments indexed under one person ID, oldest first.
fn indexed_commitments_of(
    index: &OrdSet<(PersonId, CommitmentId)>,
    number: PersonId,
) -> impl Iterator<Item = CommitmentId> + use<'_> {
    let entries = index.range((number, CommitmentId(0))..);
    entries.take_while(move |key| key.0 == number).map(|(_, id)| *id)
}

//! Legal bases: the policy, consents, judicial orders, consent requests and justifications, and the
//! commitments that depend on them.

use super::papers::{Paper, Papers};
use super::resting::Resting;
use crate::bound::Bound;
use crate::collections::persistent_array::PersistentArray;
use crate::digest::{Digest, stamp};
use crate::events::{Crossing, Happening};
use crate::limits::{CONSENT_REQUESTS_MAX, CONSENT_REQUESTS_PER_PERSON_MAX, JUSTIFICATIONS_MAX};
use crate::model::{
    Author, Basis, BasisKind, CommitmentId, Consent, ConsentId, ConsentRequest, ConsentRequestId,
    Deed, Disposal, Ending, InstitutionCode, Justification, JustificationId, Moment, Order,
    OrderId, PersonId, Policy, PolicyVersion, Purposes, Status,
};
use crate::outcome::Done;
use crate::refusal::Refusal;
use crate::state::{Due, State, Step, Wish};
use alloc::vec::Vec;
use imbl::OrdSet;

/// All legal-basis records and their indexes.
#[derive(Clone, Debug, Default)]
pub(crate) struct Permissions {
    /// Every version of the policy, by its number from 1.
    pub policies: PersistentArray<Policy, 1>,
    pub consents: PersistentArray<Consent, 4>,
    pub next_consent: u64,
    pub orders: PersistentArray<Order, 1>,
    pub next_order: u64,
    pub requests: PersistentArray<ConsentRequest, 1>,
    pub next_request: u64,
    pub justifications: PersistentArray<Justification, 1>,
    pub next_justification: u64,
    /// The records of each person. Derived.
    pub papers: Papers,
    /// The live commitments that depend on each basis. Derived.
    pub resting: Resting,
    /// Live bookings that await the patient's decision, under the person ID of the booking.
    /// Derived.
    pub undecided: OrdSet<(PersonId, CommitmentId)>,
    /// Consents whose dispute waits for an auditor. Derived.
    pub disputed: OrdSet<ConsentId>,
}

impl Permissions {
    /// The policy in force.
    pub fn policy(&self) -> Option<(PolicyVersion, &Policy)> {
        let version = self.version()?;
        Some((version, self.policies.get(u64::from(version.0))?))
    }

    /// The version of the policy in force.
    pub fn version(&self) -> Option<PolicyVersion> {
        u32::try_from(self.policies.len()).ok().filter(|len| *len > 0).map(PolicyVersion)
    }

    /// A person's consents, oldest first.
    pub fn consents_of(&self, person: PersonId) -> impl Iterator<Item = (ConsentId, &Consent)> {
        let all = self.papers.of(person).filter_map(|paper| match paper {
            Paper::Consent(id) => Some((id, self.consents.get(id.0)?)),
            Paper::Order(_) | Paper::Request(_) => None,
        });
        all.filter(move |(_, consent)| consent.person == person)
    }

    /// The orders about a person, oldest first.
    pub fn orders_of(&self, person: PersonId) -> impl Iterator<Item = (OrderId, &Order)> {
        let all = self.papers.of(person).filter_map(|paper| match paper {
            Paper::Order(id) => Some((id, self.orders.get(id.0)?)),
            Paper::Consent(_) | Paper::Request(_) => None,
        });
        all.filter(move |(_, order)| order.person == person)
    }

    /// Returns a person's pending consent requests, oldest first.
    pub fn requests_of(
        &self,
        person: PersonId,
    ) -> impl Iterator<Item = (ConsentRequestId, &ConsentRequest)> {
        let all = self.papers.of(person).filter_map(|paper| match paper {
            Paper::Request(id) => Some((id, self.requests.get(id.0)?)),
            Paper::Consent(_) | Paper::Order(_) => None,
        });
        all.filter(move |(_, request)| request.person == person)
    }

    /// Reassigns all of one person's records to another.
    pub fn hand_over(&mut self, from: PersonId, into: PersonId) {
        let consents = self.consents_of(from).map(|(id, _)| Paper::Consent(id));
        let orders = self.orders_of(from).map(|(id, _)| Paper::Order(id));
        let requests = self.requests_of(from).map(|(id, _)| Paper::Request(id));
        let papers: Vec<Paper> = consents.chain(orders).chain(requests).collect();
        for paper in papers {
            match paper {
                Paper::Consent(id) => self.consents.update(id.0, |c| c.person = into),
                Paper::Order(id) => self.orders.update(id.0, |o| o.person = into),
                Paper::Request(id) => self.requests.update(id.0, |r| r.person = into),
            };
            self.papers.remove(from, paper);
            self.papers.insert(into, paper);
        }
    }

    pub fn digest(&self) -> Digest {
        self.sum([
            self.policies.digest(),
            self.consents.digest(),
            self.orders.digest(),
            self.requests.digest(),
            self.justifications.digest(),
        ])
    }

    pub fn recomputed_digest(&self) -> Digest {
        self.sum([
            self.policies.recomputed_digest(),
            self.consents.recomputed_digest(),
            self.orders.recomputed_digest(),
            self.requests.recomputed_digest(),
            self.justifications.recomputed_digest(),
        ])
    }

    fn sum(&self, tables: [Digest; 5]) -> Digest {
        let numbers =
            (self.next_consent, self.next_order, self.next_request, self.next_justification);
        let mut sum = Digest(stamp(0, &numbers));
        for (number, table) in (1..).zip(tables) {
            sum = sum.plus(stamp(number, &table));
        }
        sum
    }
}

impl State {
    /// Returns the live bookings that await this person's decision.
    pub fn undecided_of(&self, person: PersonId) -> impl Iterator<Item = CommitmentId> + use<'_> {
        let numbers = self.people.numbers_of(person);
        numbers.flat_map(|number| of_number(&self.permissions.undecided, number))
    }
}

impl Step<'_> {
    /// Sets a commitment's legal basis and clears any pending decision. Emits an event if anything
    /// changed.
    pub fn rebase(&mut self, id: CommitmentId, basis: Option<Basis>) {
        let waited = self.decided(id);
        let Some(commitment) = self.state.commitments.get(id.0) else {
            unreachable!("a commitment must exist to change its basis")
        };
        let (before, person) = (commitment.basis().copied(), commitment.person);
        let same = |basis: Option<Basis>| basis.map(|basis| (basis.kind, basis.reference));
        if same(before) == same(basis) && !waited {
            return;
        }
        if let Some(before) = &before {
            self.state.permissions.resting.remove(id, before);
        }
        if let Some(basis) = &basis {
            self.state.permissions.resting.insert(id, basis);
        }
        self.state.commitments.update(id.0, |commitment| {
            commitment.rare_mut().basis = basis;
        });
        let facility = self.facility_of(id);
        if let Some(person) = person {
            self.happened(facility, Happening::BasisChanged { commitment: id, person, basis });
        }
    }

    /// Clears a booking's pending decision. Returns whether there was one.
    pub fn decided(&mut self, id: CommitmentId) -> bool {
        let undecided = self.state.commitments.update(id.0, |commitment| {
            let waits = commitment.rare.as_deref().is_some_and(|rare| rare.undecided.is_some());
            let deadline = if waits { commitment.rare_mut().undecided.take() } else { None };
            Some((deadline?, commitment.person?))
        });
        let Some((deadline, person)) = undecided.flatten() else { return false };
        self.state.deadlines.remove(&(deadline, Due::Undecided(id)));
        self.state.permissions.undecided.remove(&(person, id));
        true
    }

    /// Starts the policy's period for the patient to keep or release a booking.
    pub fn ask_what_becomes(&mut self, id: CommitmentId) {
        let policy = self.state.permissions.policy();
        let seconds = policy.map_or(0, |(_, policy)| policy.decide_seconds);
        self.undecided(id, self.moment.plus_seconds(u64::from(seconds)));
    }

    /// Marks a booking as awaiting the patient's decision until `deadline`.
    pub fn undecided(&mut self, id: CommitmentId, deadline: Moment) {
        self.decided(id);
        let person = self.state.commitments.update(id.0, |commitment| {
            commitment.rare_mut().undecided = Some(deadline);
            commitment.person
        });
        self.state.deadlines.insert((deadline, Due::Undecided(id)));
        if let Some(person) = person.flatten() {
            self.state.permissions.undecided.insert((person, id));
            let facility = self.facility_of(id);
            let undecided = Happening::Undecided { commitment: id, person, deadline };
            self.happened(facility, undecided);
        }
    }

    /// Ends a commitment that lost its legal basis, along with its group, except where the patient
    /// has arrived. Returns the number ended.
    pub fn give_up(&mut self, id: CommitmentId) -> u32 {
        let joined = self.state.commitments.get(id.0).map(|commitment| commitment.joined(id));
        let mut ended = 0;
        for one in joined.into_iter().flatten() {
            let status = self.state.commitments.get(one.0).map(|commitment| commitment.status);
            if matches!(status, Some(Status::Held | Status::Booked)) {
                self.end(one, Ending::Withdrawn);
                ended += 1;
            }
        }
        ended
    }

    /// Handles the loss of a legal basis. Each dependent commitment moves to another basis if
    /// possible. Otherwise holds are released, and bookings follow `disposal` or, without one,
    /// await the patient's decision.
    pub fn lose(&mut self, kind: BasisKind, reference: u64, disposal: Option<Disposal>) -> Done {
        let resting: Vec<CommitmentId> =
            self.state.permissions.resting.on(kind, reference).collect();
        let mut released = 0;
        for id in &resting {
            let id = *id;
            let Some(commitment) = self.state.commitments.get(id.0) else { continue };
            let (status, basis) = (commitment.status, commitment.basis().copied());
            let deed = match (status, &basis) {
                (Status::Held, _) => Deed::Hold,
                (Status::Booked, _) => Deed::Book,
                // An arrived patient stays. The basis is replaced, because a false emergency must
                // not carry over to a transfer.
                (Status::Arrived, Some(basis)) if kind == BasisKind::Emergency => {
                    let basis = self.kept(Some(basis));
                    self.rebase(id, Some(basis));
                    continue;
                }
                // The commitment may just have ended with its group.
                (Status::Arrived | Status::Ended(_), _) => continue,
            };
            if let Ok(other) = self.permitted_after(id, deed, None) {
                self.rebase(id, other);
                continue;
            }
            match (status, disposal, basis) {
                (Status::Booked, Some(Disposal::Keep), Some(basis)) => {
                    let basis = self.kept(Some(&basis));
                    self.rebase(id, Some(basis));
                }
                (Status::Booked, None, _) => self.ask_what_becomes(id),
                _ => released += self.give_up(id),
            }
        }
        // Count at the end, because a kept booking may have been released later with its group.
        let live = resting.iter().filter_map(|id| self.state.commitments.get(id.0));
        let (mut kept, mut undecided) = (0, 0);
        for commitment in live.filter(|commitment| commitment.status.is_live()) {
            let waits = commitment.rare.as_deref().is_some_and(|rare| rare.undecided.is_some());
            *(if waits { &mut undecided } else { &mut kept }) += 1;
        }
        Done::Withdrawn { kept, released, undecided }
    }

    /// Destroys a commitment's envelope. Returns whether it had one.
    pub fn shred(&mut self, id: CommitmentId) -> bool {
        let Some(envelope) = self.state.envelopes.remove(id.0) else {
            return false;
        };
        self.state.envelope_bytes -= envelope.sealed.bytes().len() as u64;
        if let Some(person) = self.state.commitments.get(id.0).and_then(|c| c.person) {
            self.state.enveloped.remove(&(person, id));
            let facility = self.facility_of(id);
            self.happened(facility, Happening::EnvelopeShredded { commitment: id, person });
        }
        true
    }

    /// Destroys all of a person's envelopes, including those under the IDs of merged duplicates.
    pub fn shred_all(&mut self, person: PersonId) {
        let numbers = self.state.people.numbers_of(person);
        let theirs = numbers.flat_map(|number| of_number(&self.state.enveloped, number));
        let theirs: Vec<CommitmentId> = theirs.collect();
        for id in theirs {
            self.shred(id);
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
        let place = self.state.commitments.get(id.0)?.place;
        self.state.service_of(place).ok().map(|(_, service)| service.facility)
    }

    /// Returns the `Kept` basis for a booking that lost `lost`, which is `None` if it relied on the
    /// patient's own coverage.
    pub fn kept(&self, lost: Option<&Basis>) -> Basis {
        let (policy, reference) =
            (self.state.permissions.version(), lost.map_or(0, |lost| lost.reference));
        Basis { kind: BasisKind::Kept, reference, policy }
    }

    /// Returns the policy's disposition for a patient who does not decide.
    pub fn disposal(&self) -> Disposal {
        self.state.permissions.policy().map_or(Disposal::Release, |(_, policy)| policy.undecided)
    }

    /// Creates a consent request that covers these actions. Returns its ID and deadline.
    pub fn ask_person(
        &mut self,
        person: PersonId,
        wishes: &[Wish],
    ) -> Result<(ConsentRequestId, Moment), Refusal> {
        self.make_room_for_question(person)?;
        let permissions = &self.state.permissions;
        let seconds = permissions.policy().map_or(0, |(_, policy)| policy.answer_seconds);
        let deadline = self.moment.plus_seconds(u64::from(seconds));
        let mut institutions: Vec<InstitutionCode> = wishes.iter().map(|w| w.institution).collect();
        institutions.sort_unstable();
        institutions.dedup();
        let request = ConsentRequest {
            person,
            purposes: Purposes(wishes.iter().fold(0, |sum, wish| sum | wish.purpose as u8)),
            institutions,
            through: wishes.iter().map(Wish::lasts).max().unwrap_or(self.moment),
            deadline,
        };
        let id = ConsentRequestId(permissions.next_request);
        self.state.permissions.next_request += 1;
        self.state.permissions.papers.insert(person, Paper::Request(id));
        self.state.permissions.requests.insert(id.0, request);
        self.state.deadlines.insert((deadline, Due::ConsentRequest(id)));
        self.happened(None, Happening::ConsentRequested { request: id, person, deadline });
        Ok((id, deadline))
    }

    /// Ensures that another consent request fits within the limits. Evicts the person's oldest
    /// request that has no hold, so that abandoned requests do not block new ones.
    fn make_room_for_question(&mut self, person: PersonId) -> Result<(), Refusal> {
        let permissions = &self.state.permissions;
        if permissions.requests_of(person).count() < CONSENT_REQUESTS_PER_PERSON_MAX {
            let room = permissions.requests.len() < CONSENT_REQUESTS_MAX;
            return room
                .then_some(())
                .ok_or(Refusal::OutOfBounds { bound: Bound::ConsentRequests });
        }
        let idle = |id: &ConsentRequestId| {
            permissions.resting.on(BasisKind::ConsentRequest, id.0).next().is_none()
        };
        let oldest = permissions.requests_of(person).map(|(id, _)| id).find(idle);
        let oldest = oldest.ok_or(Refusal::OutOfBounds { bound: Bound::ConsentRequests })?;
        self.request_over(oldest);
        Ok(())
    }

    /// Expires an unanswered consent request.
    pub fn request_over(&mut self, id: ConsentRequestId) {
        if let Some(request) = self.close_request(id) {
            let person = request.person;
            self.happened(None, Happening::ConsentRequestExpired { request: id, person });
        }
    }

    /// Creates the pending justification for a cross-institution emergency.
    pub fn owe_justification(
        &mut self,
        person: PersonId,
        commitment: CommitmentId,
        author: Author,
    ) -> JustificationId {
        let permissions = &self.state.permissions;
        let oldest = permissions.justifications.iter_from(0).next().map(|(number, _)| number);
        if let Some(oldest) =
            oldest.filter(|_| permissions.justifications.len() >= JUSTIFICATIONS_MAX)
        {
            self.close_justification(JustificationId(oldest));
        }
        let permissions = &self.state.permissions;
        let seconds = permissions.policy().map_or(0, |(_, policy)| policy.justify_seconds);
        let due = self.moment.plus_seconds(u64::from(seconds));
        let id = JustificationId(permissions.next_justification);
        let owed = Justification { person, commitment, author, due, overdue: false };
        self.state.permissions.next_justification += 1;
        self.state.permissions.justifications.insert(id.0, owed);
        self.state.deadlines.insert((due, Due::Justification(id)));
        let owed = Happening::JustificationOwed { justification: id, commitment, person, due };
        self.happened(None, owed);
        id
    }

    /// Removes an answered or expired consent request.
    pub fn close_request(&mut self, id: ConsentRequestId) -> Option<ConsentRequest> {
        let request = self.state.permissions.requests.remove(id.0)?;
        self.state.permissions.papers.remove(request.person, Paper::Request(id));
        self.state.deadlines.remove(&(request.deadline, Due::ConsentRequest(id)));
        Some(request)
    }

    /// Removes a pending justification.
    pub fn close_justification(&mut self, id: JustificationId) -> Option<Justification> {
        let owed = self.state.permissions.justifications.remove(id.0)?;
        self.state.deadlines.remove(&(owed.due, Due::Justification(id)));
        Some(owed)
    }
}

/// Returns the commitments indexed under one person ID, oldest first.
fn of_number(
    filed: &OrdSet<(PersonId, CommitmentId)>,
    number: PersonId,
) -> impl Iterator<Item = CommitmentId> + use<'_> {
    let theirs = filed.range((number, CommitmentId(0))..);
    theirs.take_while(move |key| key.0 == number).map(|(_, id)| *id)
}

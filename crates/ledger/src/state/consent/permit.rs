//! The legal-basis check. An action for a person at an institution other than their own needs a
//! currently valid basis. Otherwise it is rejected with the most helpful reason.

use crate::bound::Bound;
use crate::limits::{COMMITMENTS_PER_BASIS_MAX, EMERGENCY_SECONDS_MAX, HOLD_SECONDS_MAX};
use crate::model::{
    Affiliation, Basis, BasisKind, Commitment, CommitmentId, Consent, ConsentId, ConsentRequestId,
    Day, Deed, Feature, InstitutionCode, Modality, Moment, OrderId, Person, PersonId, Place,
    Policy, PolicyVersion, Purpose, Scope, ServiceKind, Status, Triage,
};
use crate::refusal::Refusal;
use crate::state::{State, Step};

/// An action to authorise for a patient at an institution.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Wish {
    /// The institution that performs it.
    pub institution: InstitutionCode,
    /// The purpose of the action.
    pub purpose: Purpose,
    /// The action.
    pub deed: Deed,
    /// The start of the visit; the current time for a bed.
    pub begins: Moment,
    /// The legal basis must be valid beyond this time: the visit's start, or a bed's arrival
    /// deadline.
    pub through: Moment,
    /// The commitment's current legal basis.
    pub current: Option<Basis>,
    /// The triage level, if an identified caller assigned one.
    pub triage: Option<Triage>,
    /// Whether to request the patient's consent if there is no other legal basis.
    pub asks: bool,
}

impl Wish {
    /// Returns the time beyond which a requested consent must be valid to confirm the hold. A bed's
    /// arrival period starts at confirmation, which can be as late as the longest hold.
    pub fn lasts(&self) -> Moment {
        let waits = self.through > self.begins;
        self.through.plus_seconds(if waits { u64::from(HOLD_SECONDS_MAX) } else { 0 })
    }
}

/// A patient's record and the policy, looked up once for several checks.
#[derive(Clone, Copy)]
pub(crate) struct Patient<'a> {
    /// The patient's current ID, after merges.
    pub id: PersonId,
    person: &'a Person,
    policy: Option<(PolicyVersion, &'a Policy)>,
    state: &'a State,
    now: Moment,
}

/// The result of looking for one kind of legal basis.
enum Right {
    /// A basis exists, with this ID.
    Holds(u64),
    /// No basis exists. Carries a specific reason, if there is one.
    Lacks(Option<Refusal>),
}

impl Right {
    fn or_else(self, other: impl FnOnce() -> Self) -> Self {
        if matches!(self, Self::Holds(_)) { self } else { other() }
    }
}

impl State {
    /// Looks up a patient for legal checks. Returns `None` if there is no policy, or no person is
    /// given and the policy allows that.
    pub fn patient(
        &self,
        id: Option<PersonId>,
        now: Moment,
    ) -> Result<Option<Patient<'_>>, Refusal> {
        let policy = self.permissions.policy();
        let Some(id) = id else {
            let required = policy.is_some_and(|(_, policy)| policy.person_required <= now);
            return if required { Err(Refusal::PersonMissing) } else { Ok(None) };
        };
        if policy.is_none() {
            // Without a policy nothing is checked, and the register may be empty.
            return Ok(None);
        }
        let (id, person) = self.people.person(id)?;
        Ok(Some(Patient { id, person, policy, state: self, now }))
    }

    /// Returns the legal basis for an action that does not involve a place. Without a policy, only
    /// the person's own institution is permitted.
    pub fn permitted(
        &self,
        id: PersonId,
        institution: InstitutionCode,
        deed: Deed,
        purpose: Purpose,
        now: Moment,
    ) -> Result<Option<Basis>, Refusal> {
        let Some(patient) = self.patient(Some(id), now)? else {
            let (_, person) = self.people.person(id)?;
            let today = Day::of(now);
            let mut own = person.affiliations().filter(|a| a.holds_on(today));
            let theirs = own.any(|affiliation| affiliation.institution == institution);
            let refused = Refusal::NeedsPermission { institution, purpose };
            return if theirs { Ok(None) } else { Err(refused) };
        };
        patient.permit(&Wish {
            institution,
            purpose,
            deed,
            begins: now,
            through: now,
            current: None,
            triage: None,
            asks: false,
        })
    }

    /// Checks that `more` additional commitments may depend on a consent or order. The limit exists
    /// because a revocation handles all dependents in one command.
    pub fn room_on(&self, basis: &Basis, more: usize) -> Result<(), Refusal> {
        if !matches!(basis.kind, BasisKind::Consent | BasisKind::JudicialOrder) {
            return Ok(());
        }
        let resting = self.permissions.resting.on(basis.kind, basis.reference);
        if resting.take(COMMITMENTS_PER_BASIS_MAX).count() + more > COMMITMENTS_PER_BASIS_MAX {
            return Err(Refusal::OutOfBounds { bound: Bound::PerBasis });
        }
        Ok(())
    }

    /// Whether an appointment after `now` and up to `until` has no legal basis but will need one,
    /// because the patient's coverage ends before its day.
    pub fn lapses(&self, id: CommitmentId, now: Moment, until: Moment) -> bool {
        let Some(commitment) = self.commitments.get(id.0) else { return false };
        let rare = commitment.rare.as_deref();
        let rests = rare.is_some_and(|rare| rare.basis.is_some() || rare.undecided.is_some());
        let begins = self.start_of(commitment.place);
        let comes = matches!(commitment.place, Place::Slot(_)) && now < begins && begins <= until;
        commitment.status == Status::Booked
            && comes
            && !rests
            && self.right_then(commitment) != Ok(None)
    }

    /// Returns the legal basis that a visit will have at its start time. A patient who is not in
    /// the register needs none.
    pub fn right_then(&self, commitment: &Commitment) -> Result<Option<Basis>, Refusal> {
        let begins = self.start_of(commitment.place);
        let Ok(Some(patient)) = self.patient(commitment.person, begins) else { return Ok(None) };
        let right = patient.permit(&self.wish_of(commitment, Deed::Receive, begins)?)?;
        right.iter().try_for_each(|right| self.room_on(right, 1))?;
        Ok(right)
    }

    /// Builds the access request for an action at a place. `arrival_seconds` has the same meaning
    /// as in a hold.
    pub fn wish(
        &self,
        place: Place,
        deed: Deed,
        now: Moment,
        arrival_seconds: u32,
    ) -> Result<Wish, Refusal> {
        let (_, service) = self.service_of(place)?;
        let facility = self.facilities.get(u64::from(service.facility.0));
        let facility = facility.ok_or(Refusal::UnknownFacility)?;
        let purpose = match service.profile.kind {
            ServiceKind::Teleconsultation(_) => Purpose::Teleconsultation,
            _ => Purpose::Booking,
        };
        let begins = self.start_of(place).max(now);
        let through = match (place, deed) {
            // The basis must still be valid when a patient arrives on time.
            (Place::Bed(_), Deed::Hold | Deed::Book) => {
                self.booking_deadline(place, now, arrival_seconds)
            }
            _ => begins,
        };
        Ok(Wish {
            institution: facility.profile.institution,
            purpose,
            deed,
            begins,
            through,
            current: None,
            triage: None,
            asks: false,
        })
    }

    /// Builds the access request for a commitment. A teleconsultation held in person counts as an
    /// ordinary visit.
    fn wish_of(&self, commitment: &Commitment, deed: Deed, now: Moment) -> Result<Wish, Refusal> {
        let mut wish = self.wish(commitment.place, deed, now, commitment.arrival_seconds)?;
        if commitment.modality() == Some(Modality::InPerson) {
            wish.purpose = Purpose::Booking;
        }
        Ok(wish)
    }
}

impl Step<'_> {
    /// Returns the legal basis on which a commitment may proceed to this action now.
    pub fn still_permitted(&self, id: CommitmentId, deed: Deed) -> Result<Option<Basis>, Refusal> {
        self.permitted_after(id, deed, self.state.known(id)?.carried_by().copied())
    }

    /// Returns the legal basis on which a commitment may proceed to this action now, taking
    /// `current` as its basis so far.
    pub fn permitted_after(
        &self,
        id: CommitmentId,
        deed: Deed,
        current: Option<Basis>,
    ) -> Result<Option<Basis>, Refusal> {
        self.right_of(id, self.state.known(id)?, deed, current, None)
    }

    /// Returns the legal basis for booking a held place for a patient who may now be an emergency.
    /// If the basis is a new emergency, the caller must justify it later.
    pub fn permitted_in_danger(
        &mut self,
        id: CommitmentId,
        triage: Option<Triage>,
    ) -> Result<Option<Basis>, Refusal> {
        let current = self.state.known(id)?.carried_by().copied();
        let found = self.right_of(id, self.state.known(id)?, Deed::Book, current, triage)?;
        let is_emergency = |basis: &Basis| basis.kind == BasisKind::Emergency;
        let (Some(basis), Some(person)) = (found, self.state.known(id)?.person) else {
            return Ok(found);
        };
        if !is_emergency(&basis) || current.as_ref().is_some_and(is_emergency) {
            return Ok(found);
        }
        let author = self.author.ok_or(Refusal::RoleMissing)?;
        let owed = self.owe_justification(person, id, author);
        Ok(Some(Basis { reference: owed.0, ..basis }))
    }

    /// Returns the legal basis for an action on a commitment, given its current basis and triage
    /// level.
    pub fn right_of(
        &self,
        id: CommitmentId,
        commitment: &Commitment,
        deed: Deed,
        current: Option<Basis>,
        triage: Option<Triage>,
    ) -> Result<Option<Basis>, Refusal> {
        if commitment.person.is_none() && deed == Deed::Receive {
            // It was granted before the policy required a person, so any patient is admitted.
            return Ok(None);
        }
        let patient = match self.state.patient(commitment.person, self.moment) {
            // An erased person keeps their bookings and is admitted, but nothing new can be booked
            // for them.
            Err(Refusal::PersonErased) if deed == Deed::Receive => None,
            known => known?,
        };
        let Some(patient) = patient else {
            return Ok(commitment.basis().copied());
        };
        let wish = self.state.wish_of(commitment, deed, self.moment)?;
        let found = patient.permit(&Wish { current, triage, ..wish });
        let found = found.map_err(|refusal| self.put_off(id, refusal))?;
        let same = |basis: &Basis| (basis.kind, basis.reference);
        let other = found.filter(|found| current.as_ref().map(same) != Some(same(found)));
        // The limit on dependents never turns away a patient who has arrived.
        if let Some(other) = other.filter(|_| deed != Deed::Receive) {
            self.state.room_on(&other, 1)?;
        }
        Ok(found)
    }
}

impl Step<'_> {
    /// Replaces a missing-consent rejection with `AwaitingDecision` if the booking is undecided,
    /// because the patient can resolve that immediately.
    fn put_off(&self, id: CommitmentId, refusal: Refusal) -> Refusal {
        let booking = self.state.commitments.get(id.0).and_then(|booking| booking.rare.as_deref());
        let until = booking.and_then(|rare| rare.undecided);
        match (refusal, until) {
            (Refusal::NeedsPermission { institution, .. }, Some(until))
                if self.state.level.supports(Feature::OwnershipChecks) =>
            {
                Refusal::AwaitingDecision { booking: id, institution, until }
            }
            (refusal, _) => refusal,
        }
    }
}

impl<'a> Patient<'a> {
    /// Returns the institutions that cover the patient today.
    pub fn institutions(self) -> impl Iterator<Item = (InstitutionCode, Option<&'a Affiliation>)> {
        let today = Day::of(self.now);
        let own = self.person.affiliations().filter(move |a| a.holds_on(today));
        let none = !self.person.affiliations().any(|a| a.holds_on(today));
        let by_policy = self.policy.and_then(|(_, policy)| policy.unaffiliated).filter(|_| none);
        own.map(|a| (a.institution, Some(a))).chain(by_policy.map(|code| (code, None)))
    }

    /// Returns the legal basis for an action, or `None` if it needs none.
    pub fn permit(&self, wish: &Wish) -> Result<Option<Basis>, Refusal> {
        let Some((version, policy)) = self.policy else { return Ok(None) };
        if self.institutions().any(|(code, _)| code == wish.institution) {
            return Ok(None);
        }
        if let Some(kept) = wish.current.filter(|basis| basis.kind == BasisKind::Kept) {
            return Ok(Some(kept));
        }
        let mut why = None;
        for rule in policy.rules.iter().filter(|rule| rule.is_about(wish.deed, wish.purpose)) {
            let lacks = match self.right(rule.basis, wish, policy) {
                Right::Holds(reference) if rule.holds_at(self.now) => {
                    let policy = Some(version);
                    return Ok(Some(Basis { kind: rule.basis, reference, policy }));
                }
                Right::Holds(_) if rule.from > self.now => {
                    Some(Refusal::NotYetLawful { from: rule.from })
                }
                Right::Holds(_) => None,
                Right::Lacks(why) => why,
            };
            why = why.or(lacks);
        }
        let asked = wish.current.filter(|basis| basis.kind == BasisKind::ConsentRequest);
        // A pending consent request takes precedence, because the patient may still agree.
        let asked = asked
            .map(|basis| Refusal::AwaitingAnswer { request: ConsentRequestId(basis.reference) });
        let why = asked.or(why);
        let (institution, purpose) = (wish.institution, wish.purpose);
        Err(why.unwrap_or(Refusal::NeedsPermission { institution, purpose }))
    }

    /// Whether the action is an emergency, whichever basis permits it. Reserved capacity does not
    /// apply to emergencies.
    pub fn in_danger(&self, wish: &Wish) -> bool {
        let emergency = self.policy.map(|(_, policy)| policy.emergency);
        let urgent = wish.triage.is_some_and(|triage| emergency.is_some_and(|e| triage <= e));
        urgent || wish.current.is_some_and(|basis| basis.kind == BasisKind::Emergency)
    }

    fn right(&self, kind: BasisKind, wish: &Wish, policy: &Policy) -> Right {
        let current = wish.current.filter(|basis| basis.kind == kind);
        match (kind, current) {
            (BasisKind::Consent, _) => self.consent(wish, policy),
            (BasisKind::JudicialOrder, _) => self.order(wish),
            (BasisKind::Emergency, _)
                if wish.begins > self.now.plus_seconds(EMERGENCY_SECONDS_MAX) =>
            {
                Right::Lacks(None)
            }
            (BasisKind::Emergency, Some(basis)) => Right::Holds(basis.reference),
            (BasisKind::Emergency, None)
                if wish.triage.is_some_and(|triage| triage <= policy.emergency) =>
            {
                Right::Holds(0)
            }
            (BasisKind::ConsentRequest, None) if wish.asks => Right::Holds(0),
            _ => Right::Lacks(None),
        }
    }

    /// The newest consent that covers the action and has enough evidence. A lone staff statement
    /// is the last resort, and a commitment keeps the statement that it has.
    fn consent(&self, wish: &Wish, policy: &Policy) -> Right {
        let newest = |matches: &dyn Fn(ConsentId, &Consent) -> bool| {
            let usable = self.state.permissions.consents_of(self.id).filter(|&(id, consent)| {
                consent.revoked == Moment::ZERO
                    && matches(id, consent)
                    && self.state.has_evidence_for((id, consent), wish, policy.evidence_rules())
            });
            longest(usable.map(|(id, consent)| (id.0, &consent.scope)), wish, self.now)
        };
        newest(&|_, consent| !consent.is_lone_statement())
            .or_else(|| newest(&|id, _| wish.continues(id)))
            .or_else(|| newest(&|_, _| true))
    }

    fn order(&self, wish: &Wish) -> Right {
        let standing = || {
            let orders = self.state.permissions.orders_of(self.id);
            orders.filter(|(_, order)| order.ended == Moment::ZERO)
        };
        let signed = standing().filter(|(_, order)| order.countersigned.is_some());
        match longest(signed.map(|(id, order)| (id.0, &order.scope)), wish, self.now) {
            Right::Lacks(None) => {
                let unsigned = standing().filter(|(_, order)| order.countersigned.is_none());
                let scopes = unsigned.map(|(id, order)| (id.0, &order.scope));
                match longest(scopes, wish, self.now) {
                    Right::Holds(id) => {
                        Right::Lacks(Some(Refusal::NotCountersigned { order: OrderId(id) }))
                    }
                    lacks @ Right::Lacks(_) => lacks,
                }
            }
            known => known,
        }
    }
}

/// Returns the newest scope that covers the action for long enough. Otherwise reports the latest
/// end among those that are too short.
fn longest<'a>(scopes: impl Iterator<Item = (u64, &'a Scope)>, wish: &Wish, now: Moment) -> Right {
    let (mut newest, mut ends) = (None, None::<Moment>);
    for (number, scope) in scopes.filter(|(_, s)| s.covers(wish.institution, wish.purpose)) {
        if !scope.holds_at(now) {
            continue;
        }
        if scope.until > wish.through {
            newest = Some(number);
        } else {
            ends = ends.max(Some(scope.until));
        }
    }
    match (newest, ends) {
        (Some(number), _) => Right::Holds(number),
        (None, ends) => Right::Lacks(ends.map(|until| Refusal::PermissionTooShort { until })),
    }
}

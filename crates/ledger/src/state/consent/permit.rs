//! The rule that makes the system lawful: a deed for a person at another institution than theirs
//! needs a right that holds at this moment, or is refused with what would help.

use crate::bound::Bound;
use crate::limits::{COMMITMENTS_PER_BASIS_MAX, EMERGENCY_SECONDS_MAX, HOLD_SECONDS_MAX};
use crate::model::{
    Affiliation, Basis, BasisKind, Commitment, CommitmentId, Consent, ConsentId, ConsentRequestId,
    Day, Deed, Feature, InstitutionCode, Modality, Moment, OrderId, Person, PersonId, Place,
    Policy, PolicyVersion, Purpose, Scope, ServiceKind, Status, Triage,
};
use crate::refusal::Refusal;
use crate::state::{State, Step};

/// What is to be done for somebody, and where.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Wish {
    /// Where.
    pub institution: InstitutionCode,
    /// What for.
    pub purpose: Purpose,
    /// What is to be done.
    pub deed: Deed,
    /// When the visit begins; for a bed now.
    pub begins: Moment,
    /// A permission must last beyond this moment: the visit's, or the last at which a bed waits for
    /// its patient.
    pub through: Moment,
    /// The right it rests on so far.
    pub current: Option<Basis>,
    /// How urgent it is, as far as somebody who says who they are has said.
    pub triage: Option<Triage>,
    /// Whether the person is to be asked where nothing permits it.
    pub asks: bool,
}

impl Wish {
    /// Beyond when an answer must last, so that what is held meanwhile can still be booked on it: a
    /// bed waits for its patient from its booking on, and that may come as late as a hold lasts.
    pub fn lasts(&self) -> Moment {
        let waits = self.through > self.begins;
        self.through.plus_seconds(if waits { u64::from(HOLD_SECONDS_MAX) } else { 0 })
    }
}

/// Somebody for whom something is to be done, looked up once for all that is wished for them.
#[derive(Clone, Copy)]
pub(crate) struct Patient<'a> {
    /// The number under which everything about them is filed now.
    pub id: PersonId,
    person: &'a Person,
    policy: Option<(PolicyVersion, &'a Policy)>,
    state: &'a State,
    now: Moment,
}

/// How a kind of right stands.
enum Right {
    /// It is there, under this number.
    Holds(u64),
    /// It is not, for this reason; none when there is nothing to be said.
    Lacks(Option<Refusal>),
}

impl Right {
    fn or_else(self, other: impl FnOnce() -> Self) -> Self {
        if matches!(self, Self::Holds(_)) { self } else { other() }
    }
}

impl State {
    /// Somebody for whom something is to be done; nobody where policy does not ask for whom.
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
            // Without a policy nothing is judged, and the register may be empty.
            return Ok(None);
        }
        let (id, person) = self.people.person(id)?;
        Ok(Some(Patient { id, person, policy, state: self, now }))
    }

    /// By what right an institution may do something for somebody now, as far as it is not about a
    /// place. Without a policy nothing suffices, and their own institution alone needs nothing.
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

    /// Whether so many more commitments may rest on a permission or an order: when it is withdrawn,
    /// all that rests on it is seen to in one command.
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

    /// Whether an appointment after `now` and not after `until` names no right, and will need one
    /// on its day: its person's institution answers for them no longer by then.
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

    /// By what right a visit will be lawful when it begins, judged as if its moment had come.
    /// Whoever is not known to the register is received.
    pub fn right_then(&self, commitment: &Commitment) -> Result<Option<Basis>, Refusal> {
        let begins = self.start_of(commitment.place);
        let Ok(Some(patient)) = self.patient(commitment.person, begins) else { return Ok(None) };
        let right = patient.permit(&self.wish_of(commitment, Deed::Receive, begins)?)?;
        right.iter().try_for_each(|right| self.room_on(right, 1))?;
        Ok(right)
    }

    /// Where a place is and what it is for, in the law's words; `arrival_seconds` as a hold says
    /// them.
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
            // Whoever comes in time must not find at the door that their permission ran out.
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

    /// The same for a commitment: a teleconsultation that is held in person is a visit.
    fn wish_of(&self, commitment: &Commitment, deed: Deed, now: Moment) -> Result<Wish, Refusal> {
        let mut wish = self.wish(commitment.place, deed, now, commitment.arrival_seconds)?;
        if commitment.modality() == Some(Modality::InPerson) {
            wish.purpose = Purpose::Booking;
        }
        Ok(wish)
    }
}

impl Step<'_> {
    /// By what right a commitment may go on to this deed now.
    pub fn still_permitted(&self, id: CommitmentId, deed: Deed) -> Result<Option<Basis>, Refusal> {
        self.permitted_after(id, deed, self.state.known(id)?.carried_by().copied())
    }

    /// By what right a commitment that rests on this, or on nothing any more, may go on to this
    /// deed now.
    pub fn permitted_after(
        &self,
        id: CommitmentId,
        deed: Deed,
        current: Option<Basis>,
    ) -> Result<Option<Basis>, Refusal> {
        self.right_of(id, self.state.known(id)?, deed, current, None)
    }

    /// By what right a place that is kept for somebody who is in danger now may be booked. Where it
    /// is the emergency itself, it is to be justified by who says so.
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

    /// The same for a commitment whose person is as urgent as this.
    pub fn right_of(
        &self,
        id: CommitmentId,
        commitment: &Commitment,
        deed: Deed,
        current: Option<Basis>,
        triage: Option<Triage>,
    ) -> Result<Option<Basis>, Refusal> {
        if commitment.person.is_none() && deed == Deed::Receive {
            // It was taken while policy did not ask for whom; whoever comes is received.
            return Ok(None);
        }
        let patient = match self.state.patient(commitment.person, self.moment) {
            // Whoever had themselves erased still has what they were given: nothing more may be
            // taken in their name, and nobody is turned away at the door.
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
        // Whoever has come is received: nobody is turned away for what is counted.
        if let Some(other) = other.filter(|_| deed != Deed::Receive) {
            self.state.room_on(&other, 1)?;
        }
        Ok(found)
    }
}

impl Step<'_> {
    /// What a booking is refused with while its person has yet to say whether it stands: there is
    /// something that can be done about it at once.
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
    /// The institutions that answer for them today.
    pub fn institutions(self) -> impl Iterator<Item = (InstitutionCode, Option<&'a Affiliation>)> {
        let today = Day::of(self.now);
        let own = self.person.affiliations().filter(move |a| a.holds_on(today));
        let none = !self.person.affiliations().any(|a| a.holds_on(today));
        let by_policy = self.policy.and_then(|(_, policy)| policy.unaffiliated).filter(|_| none);
        own.map(|a| (a.institution, Some(a))).chain(by_policy.map(|code| (code, None)))
    }

    /// By what right this may be done; none when it needs none.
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
        // Whoever is being asked may still say yes, whatever else does not suffice.
        let asked = asked
            .map(|basis| Refusal::AwaitingAnswer { request: ConsentRequestId(basis.reference) });
        let why = asked.or(why);
        let (institution, purpose) = (wish.institution, wish.purpose);
        Err(why.unwrap_or(Refusal::NeedsPermission { institution, purpose }))
    }

    /// Whether it cannot wait, whatever else permits it: nothing is kept from those in danger.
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

/// The newest of these that covers a wish and lasts through it; else what is wrong with the one
/// that lasts longest.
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

//! The legal basis for cross-institution care, found by evaluating each policy rule in order.

use super::evidence::{continues, lone_statement};
use crate::model::{Mistake, Model};
use ledger::limits::{COMMITMENTS_PER_BASIS_MAX, EMERGENCY_SECONDS_MAX};
use ledger::model::{
    Basis, BasisKind, CommitmentId, ConsentRequestId, Deed, Feature, InstitutionCode, Modality,
    Moment, OrderId, PersonId, Place, Policy, PolicyVersion, Purpose, Rule, Scope, ServiceKind,
    Triage,
};
use ledger::{Bound, Refusal};

/// A request to perform an action for a patient.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Wish {
    /// The institution that would act.
    pub institution: InstitutionCode,
    /// The purpose.
    pub purpose: Purpose,
    /// The action.
    pub deed: Deed,
    /// The start of the visit.
    pub begins: Moment,
    /// The time beyond which a consent must stay valid.
    pub through: Moment,
    /// The commitment's current legal basis, if any.
    pub current: Option<Basis>,
    /// The triage level.
    pub triage: Option<Triage>,
    /// Whether the patient may be asked for consent.
    pub asks: bool,
}

/// The ID of a valid legal basis, or the specific reason why there is none, if any.
type Right = Result<u64, Option<Refusal>>;

impl Model {
    /// Returns the policy in force and its version.
    pub(crate) fn policy(&self) -> Option<(PolicyVersion, &Policy)> {
        let version = u32::try_from(self.policies.len()).unwrap_or(u32::MAX);
        self.policies.last().map(|policy| (PolicyVersion(version), policy))
    }

    /// Resolves the patient whose legal basis must be checked. Returns `None` if there is no
    /// policy, or if no person is given and the policy does not require one yet.
    pub(crate) fn patient(&self, person: Option<PersonId>) -> Result<Option<PersonId>, Refusal> {
        let Some((_, policy)) = self.policy() else { return Ok(None) };
        match person {
            Some(person) => self.who(person).map(Some),
            None if policy.person_required <= self.moment => Err(Refusal::PersonMissing),
            None => Ok(None),
        }
    }

    /// Builds the access request for an action at a place.
    pub(crate) fn wish(&self, place: Place, deed: Deed, arrival_seconds: u32) -> Wish {
        let service = self.service_of(place).and_then(|id| self.services.get(&id));
        let service = service.expect("the place's service exists");
        let begins = match place {
            Place::Bed(_) => self.moment,
            Place::Slot(slot) => self.agendas[&slot.agenda].begins(slot.index),
        };
        let begins = begins.max(self.moment);
        // A bed waits for its patient, so the consent must last as long.
        let waits = matches!(place, Place::Bed(_)) && matches!(deed, Deed::Hold | Deed::Book);
        let through = if waits { self.booking_deadline(place, arrival_seconds) } else { begins };
        let remote = matches!(service.profile.kind, ServiceKind::Teleconsultation(_));
        Wish {
            institution: self.facilities[&service.facility].profile.institution,
            purpose: if remote { Purpose::Teleconsultation } else { Purpose::Booking },
            deed,
            begins,
            through,
            current: None,
            triage: None,
            asks: false,
        }
    }

    /// Builds the access request for a commitment. A teleconsultation held in person counts as a
    /// visit.
    pub(crate) fn wish_of(&self, id: CommitmentId, deed: Deed) -> Wish {
        let known = &self.commitments[&id];
        let wish = self.wish(known.place, deed, known.arrival_seconds);
        let visits = known.rare.modality.0 == Some(Modality::InPerson);
        if visits { Wish { purpose: Purpose::Booking, ..wish } } else { wish }
    }

    /// Returns the legal basis for an access request, or `None` if it does not cross institutions.
    pub(crate) fn permit(&self, id: PersonId, wish: &Wish) -> Result<Option<Basis>, Refusal> {
        let Some((version, policy)) = self.policy() else { return Ok(None) };
        if self.answering(id).contains(&wish.institution) {
            return Ok(None);
        }
        if let Some(kept) = wish.current.filter(|basis| basis.kind == BasisKind::Kept) {
            return Ok(Some(kept));
        }
        let mut reasons = Vec::new();
        for rule in policy.rules.iter().filter(|rule| speaks_of(rule, wish)) {
            let begun = rule.from <= self.moment || self.errs(Mistake::PolicyDateIgnored);
            match self.right(id, rule.basis, wish) {
                Ok(reference) if begun && self.moment < rule.until => {
                    let policy = Some(version);
                    return Ok(Some(Basis { kind: rule.basis, reference, policy }));
                }
                Ok(_) if !begun => reasons.push(Refusal::NotYetLawful { from: rule.from }),
                Ok(_) => {}
                Err(why) => reasons.extend(why),
            }
        }
        if let Some(asked) = wish.current.filter(|b| b.kind == BasisKind::ConsentRequest) {
            let request = ConsentRequestId(asked.reference);
            if wish.deed == Deed::Book && self.errs(Mistake::UnansweredConfirmed) {
                return Ok(Some(asked));
            }
            // A pending consent request is the most useful reason to report.
            reasons.insert(0, Refusal::AwaitingAnswer { request });
        }
        let (institution, purpose) = (wish.institution, wish.purpose);
        reasons.push(Refusal::NeedsPermission { institution, purpose });
        Err(reasons.swap_remove(0))
    }

    /// Returns the legal basis on which an institution may act for a person now. Without a policy,
    /// only their own institution may.
    ///
    /// # Errors
    /// Returns the rejection if there is no legal basis.
    pub fn permitted(
        &self,
        id: PersonId,
        institution: InstitutionCode,
        deed: Deed,
        purpose: Purpose,
    ) -> Result<Option<Basis>, Refusal> {
        if self.policies.is_empty() && !self.answering(id).contains(&institution) {
            return Err(Refusal::NeedsPermission { institution, purpose });
        }
        let (begins, through) = (self.moment, self.moment);
        let (current, triage, asks) = (None, None, false);
        let wish = Wish { institution, purpose, deed, begins, through, current, triage, asks };
        self.permit(id, &wish)
    }

    fn right(&self, id: PersonId, kind: BasisKind, wish: &Wish) -> Right {
        let current = wish.current.filter(|basis| basis.kind == kind);
        match kind {
            BasisKind::Consent => self.consent_for(id, wish),
            BasisKind::JudicialOrder => self.order_for(id, wish),
            // A visit more than a day away is not an emergency.
            BasisKind::Emergency
                if wish.begins > self.moment.plus_seconds(EMERGENCY_SECONDS_MAX) =>
            {
                Err(None)
            }
            BasisKind::Emergency => match (current, self.policy()) {
                (Some(emergency), _) => Ok(emergency.reference),
                (None, Some((_, policy))) if wish.triage.is_some_and(|t| t <= policy.emergency) => {
                    Ok(0)
                }
                _ => Err(None),
            },
            BasisKind::ConsentRequest if wish.asks && current.is_none() => Ok(0),
            BasisKind::ConsentRequest | BasisKind::Kept => Err(None),
        }
    }

    fn consent_for(&self, id: PersonId, wish: &Wish) -> Right {
        let theirs = self.consents.iter().filter(|(_, consent)| consent.person == id);
        let stands =
            |revoked: Moment| revoked == Moment::ZERO || self.errs(Mistake::RevokedConsentCounts);
        let standing = theirs.filter(|(_, consent)| stands(consent.revoked));
        let usable: Vec<_> = standing.filter(|(id, _)| self.is_evident(**id, wish)).collect();
        // First full consents, then the commitment's own statement, then any statement.
        let rank =
            |id, consent| lone_statement(consent).map_or(0, |_| 2 - u8::from(continues(wish, id)));
        let up_to = |last| {
            let ranked = usable.iter().filter(|(id, consent)| rank(**id, consent) <= last);
            self.newest(ranked.map(|(number, consent)| (number.0, &consent.scope)), wish)
        };
        up_to(0).or_else(|_| up_to(1)).or_else(|_| up_to(2))
    }

    fn order_for(&self, id: PersonId, wish: &Wish) -> Right {
        let about = |signed: bool| {
            let about = self.orders.iter().filter(move |(_, order)| order.person == id);
            let about = about.filter(|(_, order)| order.ended == Moment::ZERO);
            let about = about.filter(move |(_, order)| order.countersigned.is_some() == signed);
            self.newest(about.map(|(number, order)| (number.0, &order.scope)), wish)
        };
        let signed = about(true);
        match (&signed, about(false)) {
            (Err(None), Ok(number)) if self.errs(Mistake::UncountersignedCounts) => Ok(number),
            (Err(None), Ok(number)) => {
                Err(Some(Refusal::NotCountersigned { order: OrderId(number) }))
            }
            (Err(None), unsigned) => unsigned,
            _ => signed,
        }
    }

    /// Returns the newest scope that covers the request to its end. If all end too early, the error
    /// has the latest expiry.
    fn newest<'a>(&self, scopes: impl Iterator<Item = (u64, &'a Scope)>, wish: &Wish) -> Right {
        let late = wish.deed == Deed::Receive && self.errs(Mistake::ExpiredCountsAtArrival);
        let now = self.moment;
        let covering: Vec<_> = scopes
            .filter(|(_, scope)| covers(scope, wish))
            .filter(|(_, scope)| scope.from <= now && (now < scope.until || late))
            .collect();
        let lasting = covering.iter().filter(|(_, scope)| wish.through < scope.until || late);
        if let Some(number) = lasting.map(|(number, _)| *number).max() {
            return Ok(number);
        }
        let last = covering.iter().map(|(_, scope)| scope.until).max();
        Err(last.map(|until| Refusal::PermissionTooShort { until }))
    }

    /// Returns the legal basis for a commitment's next action.
    pub(crate) fn goes_on(&self, id: CommitmentId, deed: Deed) -> Result<Option<Basis>, Refusal> {
        let rare = &self.commitments[&id].rare;
        // A commitment that awaits the patient's decision has lost its recorded basis.
        self.goes_on_from(id, deed, rare.basis.filter(|_| rare.undecided.is_none()))
    }

    /// Returns the legal basis for a commitment's next action, given its `current` basis.
    pub(crate) fn goes_on_from(
        &self,
        id: CommitmentId,
        deed: Deed,
        current: Option<Basis>,
    ) -> Result<Option<Basis>, Refusal> {
        let commitment = &self.commitments[&id];
        if deed == Deed::Receive && commitment.person.is_none() {
            return Ok(None);
        }
        match self.patient(commitment.person) {
            Ok(Some(person)) => {
                let wish = self.wish_of(id, deed);
                let wish = Wish { current, ..wish };
                let until = commitment.rare.undecided;
                let put_off = until.filter(|_| self.level.supports(Feature::OwnershipChecks));
                let found = match (self.permit(person, &wish), put_off) {
                    // Report the pending decision, which the caller can act on.
                    (Err(Refusal::NeedsPermission { institution, .. }), Some(until)) => {
                        return Err(Refusal::AwaitingDecision { booking: id, institution, until });
                    }
                    (found, _) => found?,
                };
                // An arriving patient is never turned away because of a limit.
                if deed != Deed::Receive {
                    self.room_beside(current, found)?;
                }
                Ok(found)
            }
            // An erased person is still admitted.
            Err(Refusal::PersonErased) if deed == Deed::Receive => Ok(commitment.rare.basis),
            Ok(None) => Ok(commitment.rare.basis),
            Err(refusal) => Err(refusal),
        }
    }
}

impl Model {
    /// Checks that `more` commitments may be added to a consent or order.
    pub(crate) fn room_on(&self, basis: &Basis, more: usize) -> Result<(), Refusal> {
        let counted = matches!(basis.kind, BasisKind::Consent | BasisKind::JudicialOrder);
        let resting = self.resting_on(basis.kind, basis.reference).len();
        if counted && resting + more > COMMITMENTS_PER_BASIS_MAX {
            return Err(Refusal::OutOfBounds { bound: Bound::PerBasis });
        }
        Ok(())
    }

    /// Checks the limit when a commitment moves from its `current` basis to `found`.
    pub(crate) fn room_beside(
        &self,
        current: Option<Basis>,
        found: Option<Basis>,
    ) -> Result<(), Refusal> {
        let right = |basis: Basis| (basis.kind, basis.reference);
        match found {
            Some(found) if current.map(right) != Some(right(found)) => self.room_on(&found, 1),
            _ => Ok(()),
        }
    }
}

fn speaks_of(rule: &Rule, wish: &Wish) -> bool {
    rule.deeds.0 & wish.deed as u8 > 0 && rule.purposes.0 & wish.purpose as u8 > 0
}

fn covers(scope: &Scope, wish: &Wish) -> bool {
    let everywhere = scope.institutions.is_empty();
    let here = everywhere || scope.institutions.contains(&wish.institution);
    here && scope.purposes.0 & wish.purpose as u8 > 0
}

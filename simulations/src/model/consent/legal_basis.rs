//! The legal basis for cross-institution care, found by evaluating each policy rule in order.

use super::evidence::already_relies_on_consent;
use crate::model::{Model, ModelMutant};
use ledger::limits::{COMMITMENTS_PER_BASIS_MAX, EMERGENCY_LEAD_SECONDS_MAX};
use ledger::model::{
    Action, Basis, BasisKind, CommitmentId, Consent, ConsentRequestId, Feature, InstitutionCode,
    Modality, Moment, OrderId, PersonId, Place, Policy, PolicyVersion, Purpose, Rule, Scope,
    ServiceKind, Triage,
};
use ledger::{Limit, Rejection};

/// An institution's request to act for a patient, which is checked for a legal basis.
#[derive(Clone, Copy, Debug)]
pub(crate) struct AccessRequest {
    /// The institution that would act.
    pub institution: InstitutionCode,
    /// The purpose of the action, which a consent or judicial order must cover.
    pub purpose: Purpose,
    /// What the institution would do, such as hold a place or receive the patient.
    pub action: Action,
    /// The start of the visit.
    pub starts_at: Moment,
    /// The consent or order must stay valid beyond this time.
    pub valid_beyond: Moment,
    /// The commitment's current legal basis, if any.
    pub current_basis: Option<Basis>,
    /// The triage level.
    pub triage: Option<Triage>,
    /// Whether the patient may be asked for consent.
    pub may_request_consent: bool,
}

/// The result of looking for one kind of legal basis. `Ok` holds the ID of a valid basis. `Err`
/// holds the rejection that explains why there is none, or `None` if there is no specific reason.
type BasisLookup = Result<u64, Option<Rejection>>;

impl Model {
    /// Returns the policy in force and its version.
    pub(crate) fn policy(&self) -> Option<(PolicyVersion, &Policy)> {
        let version = u32::try_from(self.policies.len()).unwrap_or(u32::MAX);
        self.policies.last().map(|policy| (PolicyVersion(version), policy))
    }

    /// Resolves the patient whose legal basis must be checked. Returns `None` if there is no
    /// policy, or if no person is given and the policy does not require one yet.
    pub(crate) fn patient_to_check(
        &self,
        person: Option<PersonId>,
    ) -> Result<Option<PersonId>, Rejection> {
        let Some((_, policy)) = self.policy() else { return Ok(None) };
        match person {
            Some(person) => self.resolve_person(person).map(Some),
            None if policy.person_required <= self.moment => Err(Rejection::PersonMissing),
            None => Ok(None),
        }
    }

    /// Builds the access request for an action at a place.
    pub(crate) fn access_request(
        &self,
        place: Place,
        action: Action,
        arrival_seconds: u32,
    ) -> AccessRequest {
        let service = self
            .service_of(place)
            .and_then(|id| self.services.get(&id))
            .expect("the place's service exists");
        let begins = match place {
            Place::Bed(_) => self.moment,
            Place::Slot(slot) => self.agendas[&slot.agenda].slot_start(slot.index),
        };
        let starts_at = begins.max(self.moment);
        // A bed is kept for its patient until the arrival deadline, so the consent must last until
        // then.
        let waits = matches!(place, Place::Bed(_)) && matches!(action, Action::Hold | Action::Book);
        let valid_beyond =
            if waits { self.booking_deadline(place, arrival_seconds) } else { starts_at };
        let remote = matches!(service.profile.kind, ServiceKind::Teleconsultation(_));
        AccessRequest {
            institution: self.facilities[&service.facility].profile.institution,
            purpose: if remote { Purpose::Teleconsultation } else { Purpose::Booking },
            action,
            starts_at,
            valid_beyond,
            current_basis: None,
            triage: None,
            may_request_consent: false,
        }
    }

    /// Builds the access request for a commitment. A teleconsultation whose modality is `InPerson`
    /// has the purpose `Booking`, like an ordinary visit.
    pub(crate) fn commitment_access_request(
        &self,
        id: CommitmentId,
        action: Action,
    ) -> AccessRequest {
        let commitment = &self.commitments[&id];
        let access = self.access_request(commitment.place, action, commitment.arrival_seconds);
        let visits = commitment.extras.modality == Some(Modality::InPerson);
        if visits { AccessRequest { purpose: Purpose::Booking, ..access } } else { access }
    }

    /// Returns the legal basis on which `access.institution` may act for person `id`, or `None` if
    /// none is needed because that institution covers the person or there is no policy. Fails if a
    /// basis is needed and none applies.
    pub(crate) fn authorise(
        &self,
        id: PersonId,
        access: &AccessRequest,
    ) -> Result<Option<Basis>, Rejection> {
        if self.covering_institutions(id).contains(&access.institution) {
            return Ok(None);
        }
        self.require_basis(id, access)
    }

    /// Whether a consent or judicial order permits a disclosure, even to a covering institution.
    pub(crate) fn has_express_basis(
        &self,
        id: PersonId,
        to: InstitutionCode,
        purpose: Purpose,
    ) -> bool {
        matches!(
            self.require_basis(id, &self.access_now(to, Action::Disclose, purpose)),
            Ok(Some(_))
        )
    }

    fn require_basis(
        &self,
        id: PersonId,
        access: &AccessRequest,
    ) -> Result<Option<Basis>, Rejection> {
        let Some((version, policy)) = self.policy() else { return Ok(None) };
        if let Some(kept) = access.current_basis.filter(|basis| basis.kind == BasisKind::Kept) {
            return Ok(Some(kept));
        }
        let mut reasons = Vec::new();
        for rule in policy.rules.iter().filter(|rule| rule_applies(rule, access)) {
            let begun = rule.from <= self.moment || self.has_mutant(ModelMutant::PolicyDateIgnored);
            match self.find_basis(id, rule.basis, access) {
                Ok(reference) if begun && self.moment < rule.until => {
                    let policy = Some(version);
                    return Ok(Some(Basis { kind: rule.basis, reference, policy }));
                }
                Ok(_) if !begun => reasons.push(Rejection::NotYetLawful { from: rule.from }),
                Ok(_) => {}
                Err(reason) => reasons.extend(reason),
            }
        }
        if let Some(request_basis) =
            access.current_basis.filter(|b| b.kind == BasisKind::ConsentRequest)
        {
            let request = ConsentRequestId(request_basis.reference);
            if access.action == Action::Book && self.has_mutant(ModelMutant::UnansweredConfirmed) {
                return Ok(Some(request_basis));
            }
            // Put `AwaitingAnswer` first, because only the first reason is returned and an
            // unanswered consent request is the most useful one to the caller.
            reasons.insert(0, Rejection::AwaitingAnswer { request });
        }
        let institution = access.institution;
        let purpose = access.purpose;
        reasons.push(Rejection::NeedsPermission { institution, purpose });
        Err(reasons.swap_remove(0))
    }

    /// Returns the legal basis on which an institution may act for a person now. Without a policy,
    /// only their own institution may.
    ///
    /// # Errors
    /// Returns the rejection if there is no legal basis.
    pub fn permitting_basis(
        &self,
        id: PersonId,
        institution: InstitutionCode,
        action: Action,
        purpose: Purpose,
    ) -> Result<Option<Basis>, Rejection> {
        if self.policies.is_empty() && !self.covering_institutions(id).contains(&institution) {
            return Err(Rejection::NeedsPermission { institution, purpose });
        }
        self.authorise(id, &self.access_now(institution, action, purpose))
    }

    const fn access_now(
        &self,
        institution: InstitutionCode,
        action: Action,
        purpose: Purpose,
    ) -> AccessRequest {
        let starts_at = self.moment;
        let valid_beyond = self.moment;
        let current_basis = None;
        let triage = None;
        let may_request_consent = false;
        AccessRequest {
            institution,
            purpose,
            action,
            starts_at,
            valid_beyond,
            current_basis,
            triage,
            may_request_consent,
        }
    }

    fn find_basis(&self, id: PersonId, kind: BasisKind, access: &AccessRequest) -> BasisLookup {
        let current = access.current_basis.filter(|basis| basis.kind == kind);
        match kind {
            BasisKind::Consent => self.find_valid_consent(id, access),
            BasisKind::JudicialOrder => self.find_valid_order(id, access),
            // A visit more than a day away is not an emergency.
            BasisKind::Emergency
                if access.starts_at > self.moment.plus_seconds(EMERGENCY_LEAD_SECONDS_MAX) =>
            {
                Err(None)
            }
            BasisKind::Emergency => match (current, self.policy()) {
                (Some(emergency), _) => Ok(emergency.reference),
                (None, Some((_, policy)))
                    if access.triage.is_some_and(|t| t <= policy.emergency) =>
                {
                    Ok(0)
                }
                _ => Err(None),
            },
            BasisKind::ConsentRequest if access.may_request_consent && current.is_none() => Ok(0),
            BasisKind::ConsentRequest | BasisKind::Kept => Err(None),
        }
    }

    fn find_valid_consent(&self, id: PersonId, access: &AccessRequest) -> BasisLookup {
        let own = self.consents.iter().filter(|(_, consent)| consent.person == id);
        let is_active = |revoked: Moment| {
            revoked == Moment::ZERO || self.has_mutant(ModelMutant::RevokedConsentCounts)
        };
        let active = own.filter(|(_, consent)| is_active(consent.revoked));
        let usable: Vec<_> =
            active.filter(|(id, _)| self.has_sufficient_evidence(**id, access)).collect();
        // Rank the consents, lowest first. 0: consents with better evidence than one staff member's
        // statement. 1: a consent with only such a statement that this commitment already depends
        // on. 2: any other consent with only such a statement.
        let rank = |id, consent: &Consent| {
            consent
                .sole_witness()
                .map_or(0, |_| 2 - u8::from(already_relies_on_consent(access, id)))
        };
        let up_to = |last| {
            let ranked = usable.iter().filter(|(id, consent)| rank(**id, consent) <= last);
            self.newest_covering_basis(
                ranked.map(|(number, consent)| (number.0, &consent.scope)),
                access,
            )
        };
        up_to(0).or_else(|_| up_to(1)).or_else(|_| up_to(2))
    }

    fn find_valid_order(&self, id: PersonId, access: &AccessRequest) -> BasisLookup {
        let about = |signed: bool| {
            let about = self
                .orders
                .iter()
                .filter(move |(_, order)| order.person == id)
                .filter(|(_, order)| order.ended == Moment::ZERO)
                .filter(move |(_, order)| order.countersigned_by.is_some() == signed);
            self.newest_covering_basis(
                about.map(|(number, order)| (number.0, &order.scope)),
                access,
            )
        };
        let signed = about(true);
        match (&signed, about(false)) {
            (Err(None), Ok(number)) if self.has_mutant(ModelMutant::UncountersignedCounts) => {
                Ok(number)
            }
            (Err(None), Ok(number)) => {
                Err(Some(Rejection::NotCountersigned { order: OrderId(number) }))
            }
            (Err(None), unsigned) => unsigned,
            _ => signed,
        }
    }

    /// Returns the ID of the newest consent or judicial order in `scopes` that covers the
    /// institution and purpose of `access` and stays valid beyond `access.valid_beyond`. If all
    /// that cover it expire too early, the error is `PermissionTooShort` with the latest of their
    /// expiry times.
    fn newest_covering_basis<'a>(
        &self,
        scopes: impl Iterator<Item = (u64, &'a Scope)>,
        access: &AccessRequest,
    ) -> BasisLookup {
        let late = access.action == Action::Receive
            && self.has_mutant(ModelMutant::ExpiredCountsAtArrival);
        let now = self.moment;
        let covering: Vec<_> = scopes
            .filter(|(_, scope)| scope_covers(scope, access))
            .filter(|(_, scope)| scope.from <= now && (now < scope.until || late))
            .collect();
        let lasting =
            covering.iter().filter(|(_, scope)| access.valid_beyond < scope.until || late);
        if let Some(number) = lasting.map(|(number, _)| *number).max() {
            return Ok(number);
        }
        let last = covering.iter().map(|(_, scope)| scope.until).max();
        Err(last.map(|until| Rejection::PermissionTooShort { until }))
    }

    /// Returns the legal basis for a commitment's next action.
    pub(crate) fn recheck_basis(
        &self,
        id: CommitmentId,
        action: Action,
    ) -> Result<Option<Basis>, Rejection> {
        let extras = &self.commitments[&id].extras;
        // Ignore the recorded basis of a commitment that awaits the patient's decision, because
        // that basis has ended.
        let current_basis = if extras.decision_deadline.is_none() { extras.basis } else { None };
        self.recheck_basis_from(id, action, current_basis)
    }

    /// Returns the legal basis for a commitment's next action, assuming that the commitment now
    /// depends on `current_basis`.
    pub(crate) fn recheck_basis_from(
        &self,
        id: CommitmentId,
        action: Action,
        current_basis: Option<Basis>,
    ) -> Result<Option<Basis>, Rejection> {
        let commitment = &self.commitments[&id];
        if action == Action::Receive && commitment.person.is_none() {
            return Ok(None);
        }
        match self.patient_to_check(commitment.person) {
            Ok(Some(person)) => {
                let access = self.commitment_access_request(id, action);
                let access = AccessRequest { current_basis, ..access };
                let until = commitment.extras.decision_deadline;
                let decision_deadline =
                    if self.level.supports(Feature::OwnershipChecks) { until } else { None };
                let found = match (self.authorise(person, &access), decision_deadline) {
                    // Report that the booking awaits the patient's decision, which is more useful
                    // to the caller than `NeedsPermission`.
                    (Err(Rejection::NeedsPermission { institution, .. }), Some(until)) => {
                        return Err(Rejection::AwaitingDecision {
                            booking: id,
                            institution,
                            until,
                        });
                    }
                    (found, _) => found?,
                };
                // On arrival, skip the limit on how many commitments may depend on one legal basis,
                // so that it never turns an arriving patient away.
                if action != Action::Receive {
                    self.check_basis_change(current_basis, found)?;
                }
                Ok(found)
            }
            // A patient whose record was erased can still be received on arrival.
            Err(Rejection::PersonErased) if action == Action::Receive => {
                Ok(commitment.extras.basis)
            }
            Ok(None) => Ok(commitment.extras.basis),
            Err(rejection) => Err(rejection),
        }
    }
}

impl Model {
    /// Checks that `more` additional commitments may depend on this consent or judicial order
    /// without exceeding `COMMITMENTS_PER_BASIS_MAX`.
    pub(crate) fn check_basis_limit(&self, basis: &Basis, more: usize) -> Result<(), Rejection> {
        let counted = matches!(basis.kind, BasisKind::Consent | BasisKind::JudicialOrder);
        let dependants = self.commitments_on_basis(basis.kind, basis.reference).len();
        if counted && dependants + more > COMMITMENTS_PER_BASIS_MAX {
            return Err(Rejection::OutOfBounds { bound: Limit::PerBasis });
        }
        Ok(())
    }

    /// If a commitment's legal basis changes from `current` to a different one, `found`, checks
    /// that `found` is not already at its limit of dependent commitments.
    pub(crate) fn check_basis_change(
        &self,
        current: Option<Basis>,
        found: Option<Basis>,
    ) -> Result<(), Rejection> {
        let key = |basis: Basis| (basis.kind, basis.reference);
        match found {
            Some(found) if current.map(key) != Some(key(found)) => {
                self.check_basis_limit(&found, 1)
            }
            _ => Ok(()),
        }
    }
}

fn rule_applies(rule: &Rule, access: &AccessRequest) -> bool {
    rule.actions.0 & access.action as u8 > 0 && rule.purposes.0 & access.purpose as u8 > 0
}

fn scope_covers(scope: &Scope, access: &AccessRequest) -> bool {
    let everywhere = scope.institutions.is_empty();
    let here = everywhere || scope.institutions.contains(&access.institution);
    here && scope.purposes.0 & access.purpose as u8 > 0
}

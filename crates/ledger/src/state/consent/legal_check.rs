//! The legal-basis check. An action for a person at an institution other than their own needs a
//! currently valid basis. Otherwise it is rejected with the most helpful reason.

use crate::limit_kind::Limit;
use crate::limits::{COMMITMENTS_PER_BASIS_MAX, EMERGENCY_LEAD_SECONDS_MAX, HOLD_SECONDS_MAX};
use crate::model::{
    Action, Affiliation, Basis, BasisKind, Commitment, CommitmentId, Consent, ConsentId,
    ConsentRequestId, Day, Feature, InstitutionCode, Modality, Moment, OrderId, Person, PersonId,
    Place, Policy, PolicyVersion, Purpose, Scope, ServiceKind, Status, Triage,
};
use crate::rejection::Rejection;
use crate::state::{ApplyContext, State};
use core::borrow::Borrow;

/// An action to authorise for a patient at an institution.
#[derive(Clone, Copy, Debug)]
pub(crate) struct AccessRequest {
    /// The institution that performs the action.
    pub institution: InstitutionCode,
    /// The purpose of the action.
    pub purpose: Purpose,
    /// The action.
    pub action: Action,
    /// The start of the visit; the current time for a bed.
    pub starts_at: Moment,
    /// The legal basis must be valid beyond this time: the visit's start, or a bed's arrival
    /// deadline.
    pub valid_beyond: Moment,
    /// The commitment's current legal basis.
    pub current: Option<Basis>,
    /// The triage level, if an identified caller assigned one.
    pub triage: Option<Triage>,
    /// Whether to request the patient's consent if there is no other legal basis.
    pub request_consent: bool,
}

impl AccessRequest {
    /// Creates the request for an action that takes place at one moment.
    pub const fn new(
        institution: InstitutionCode,
        action: Action,
        purpose: Purpose,
        at: Moment,
    ) -> Self {
        let current = None;
        let triage = None;
        let request_consent = false;
        let starts_at = at;
        let valid_beyond = at;
        Self {
            institution,
            purpose,
            action,
            starts_at,
            valid_beyond,
            current,
            triage,
            request_consent,
        }
    }

    /// Returns the time until which a requested consent must stay valid, so that the hold can still
    /// be confirmed. For a bed, this includes the longest hold duration, because the time allowed
    /// for arrival starts only at confirmation.
    pub fn consent_required_until(&self) -> Moment {
        let has_arrival_period = self.valid_beyond > self.starts_at;
        self.valid_beyond.plus_seconds(if has_arrival_period {
            u64::from(HOLD_SECONDS_MAX)
        } else {
            0
        })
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
enum BasisLookup {
    /// A legal basis exists; the value is the ID of its record.
    Found(u64),
    /// No legal basis of this kind exists. The value is a rejection that explains why, if there is
    /// a specific reason.
    Missing(Option<Rejection>),
}

impl BasisLookup {
    fn or_else(self, other: impl FnOnce() -> Self) -> Self {
        if matches!(self, Self::Found(_)) { self } else { other() }
    }
}

impl State {
    /// Looks up a patient for legal checks. Returns `None` if there is no policy, or no person is
    /// given and the policy allows that.
    pub fn patient(
        &self,
        id: Option<PersonId>,
        now: Moment,
    ) -> Result<Option<Patient<'_>>, Rejection> {
        let policy = self.legal_bases.policy();
        let Some(id) = id else {
            let required = policy.is_some_and(|(_, policy)| policy.person_required <= now);
            return if required { Err(Rejection::PersonMissing) } else { Ok(None) };
        };
        if policy.is_none() {
            // Without a policy there are no legal checks. Skip looking up the person, because the
            // register of people may still be empty.
            return Ok(None);
        }
        let (id, person) = self.people.person(id)?;
        Ok(Some(Patient { id, person, policy, state: self, now }))
    }

    /// Returns the legal basis for an action that does not involve a place. Without a policy, only
    /// the person's own institution is permitted.
    pub fn legal_basis(
        &self,
        id: PersonId,
        institution: InstitutionCode,
        action: Action,
        purpose: Purpose,
        now: Moment,
    ) -> Result<Option<Basis>, Rejection> {
        let Some(patient) = self.patient(Some(id), now)? else {
            let (_, person) = self.people.person(id)?;
            let today = Day::from_moment(now);
            let mut own = person.affiliations().filter(|a| a.is_active_on(today));
            let is_covered = own.any(|affiliation| affiliation.institution == institution);
            let rejection = Rejection::NeedsPermission { institution, purpose };
            return if is_covered { Ok(None) } else { Err(rejection) };
        };
        patient.authorise(&AccessRequest::new(institution, action, purpose, now))
    }

    /// Checks that `more` additional commitments may depend on a consent or judicial order. The
    /// number is limited because revoking the consent or order must update all those commitments in
    /// one command.
    pub fn check_dependent_limit(&self, basis: &Basis, more: usize) -> Result<(), Rejection> {
        if !matches!(basis.kind, BasisKind::Consent | BasisKind::JudicialOrder) {
            return Ok(());
        }
        let dependents = self.legal_bases.dependents.commitments_of(basis.kind, basis.reference);
        if dependents.take(COMMITMENTS_PER_BASIS_MAX).count() + more > COMMITMENTS_PER_BASIS_MAX {
            return Err(Rejection::OutOfBounds { bound: Limit::PerBasis });
        }
        Ok(())
    }

    /// Whether this appointment will need a legal basis that it does not have, because the
    /// patient's coverage ends before the day of the visit. Only appointments that start after
    /// `now` and no later than `until` are considered.
    pub fn coverage_lapses(&self, id: CommitmentId, now: Moment, until: Moment) -> bool {
        let Some(commitment) = self.commitments.get(id.0) else { return false };
        let has_basis = commitment.basis().is_some() || commitment.is_undecided();
        let begins = self.slot_start_of(commitment.place);
        let is_upcoming =
            matches!(commitment.place, Place::Slot(_)) && now < begins && begins <= until;
        commitment.status == Status::Booked
            && is_upcoming
            && !has_basis
            && self.basis_at_visit_start(commitment) != Ok(None)
    }

    /// Returns the legal basis that a visit will have at its start time. A patient who is not in
    /// the register needs none.
    pub fn basis_at_visit_start(
        &self,
        commitment: &Commitment,
    ) -> Result<Option<Basis>, Rejection> {
        let begins = self.slot_start_of(commitment.place);
        let Ok(Some(patient)) = self.patient(commitment.person, begins) else { return Ok(None) };
        let basis =
            patient.authorise(&self.access_request_of(commitment, Action::Receive, begins)?)?;
        basis.iter().try_for_each(|basis| self.check_dependent_limit(basis, 1))?;
        Ok(basis)
    }

    /// Builds the access request for an action at a place. `arrival_seconds` is the time allowed
    /// for the patient to arrive at a booked bed, or 0 for the default.
    pub fn access_request(
        &self,
        place: Place,
        action: Action,
        now: Moment,
        arrival_seconds: u32,
    ) -> Result<AccessRequest, Rejection> {
        let (_, service) = self.service_of(place)?;
        let facility =
            self.facilities.get(u64::from(service.facility.0)).ok_or(Rejection::UnknownFacility)?;
        let purpose = match service.profile.kind {
            ServiceKind::Teleconsultation(_) => Purpose::Teleconsultation,
            _ => Purpose::Booking,
        };
        let starts_at = self.slot_start_of(place).max(now);
        let valid_beyond = match (place, action) {
            // The basis must still be valid when a patient arrives on time.
            (Place::Bed(_), Action::Hold | Action::Book) => {
                self.booking_deadline(place, now, arrival_seconds)
            }
            _ => starts_at,
        };
        let request = AccessRequest::new(facility.profile.institution, action, purpose, starts_at);
        Ok(AccessRequest { valid_beyond, ..request })
    }

    /// Builds the access request for a commitment. A teleconsultation held in person counts as an
    /// ordinary visit.
    fn access_request_of(
        &self,
        commitment: &Commitment,
        action: Action,
        now: Moment,
    ) -> Result<AccessRequest, Rejection> {
        let mut request =
            self.access_request(commitment.place, action, now, commitment.arrival_seconds)?;
        if commitment.modality() == Some(Modality::InPerson) {
            request.purpose = Purpose::Booking;
        }
        Ok(request)
    }
}

impl ApplyContext<'_> {
    /// Returns the legal basis on which a commitment may proceed to this action now.
    pub fn legal_basis_for(
        &self,
        id: CommitmentId,
        action: Action,
    ) -> Result<Option<Basis>, Rejection> {
        self.reevaluate_basis(
            id,
            action,
            self.state.find_commitment(id)?.effective_basis().copied(),
        )
    }

    /// Returns the legal basis that permits `action` on a commitment now, treating `current` as the
    /// commitment's existing basis.
    pub fn reevaluate_basis(
        &self,
        id: CommitmentId,
        action: Action,
        current: Option<Basis>,
    ) -> Result<Option<Basis>, Rejection> {
        self.check_basis(id, self.state.find_commitment(id)?, action, current, None)
    }

    /// Returns the legal basis for booking a held place, given that the patient's `triage` level
    /// may now make the case an emergency. If the basis is a newly declared emergency, also records
    /// that the caller must justify it later.
    pub fn basis_in_emergency(
        &mut self,
        id: CommitmentId,
        triage: Option<Triage>,
    ) -> Result<Option<Basis>, Rejection> {
        let current = self.state.find_commitment(id)?.effective_basis().copied();
        let resolved =
            self.check_basis(id, self.state.find_commitment(id)?, Action::Book, current, triage)?;
        let is_emergency = |basis: &Basis| basis.kind == BasisKind::Emergency;
        let (Some(basis), Some(person)) = (resolved, self.state.find_commitment(id)?.person) else {
            return Ok(resolved);
        };
        if !is_emergency(&basis) || current.as_ref().is_some_and(is_emergency) {
            return Ok(resolved);
        }
        let author = self.author.ok_or(Rejection::RoleMissing)?;
        let justification = self.require_justification(person, id, author);
        Ok(Some(Basis { reference: justification.0, ..basis }))
    }

    /// Returns the legal basis for an action on a commitment, given its current basis and triage
    /// level.
    pub fn check_basis(
        &self,
        id: CommitmentId,
        commitment: &Commitment,
        action: Action,
        current: Option<Basis>,
        triage: Option<Triage>,
    ) -> Result<Option<Basis>, Rejection> {
        if commitment.person.is_none() && action == Action::Receive {
            // The commitment names no patient because it was granted before the policy required
            // one, so the arrival needs no legal basis.
            return Ok(None);
        }
        let patient = match self.state.patient(commitment.person, self.moment) {
            // An erased person keeps their bookings and is admitted, but nothing new can be booked
            // for them.
            Err(Rejection::PersonErased) if action == Action::Receive => None,
            result => result?,
        };
        let Some(patient) = patient else {
            return Ok(commitment.basis().copied());
        };
        let request = self.state.access_request_of(commitment, action, self.moment)?;
        let resolved = patient
            .authorise(&AccessRequest { current, triage, ..request })
            .map_err(|rejection| self.explain_pending_decision(id, rejection))?;
        let same = |basis: &Basis| (basis.kind, basis.reference);
        let other = resolved.filter(|resolved| current.as_ref().map(same) != Some(same(resolved)));
        // Skip the limit on commitments per legal basis for an arrival, so that it never turns away
        // a patient at the door.
        if let Some(other) = other
            && action != Action::Receive
        {
            self.state.check_dependent_limit(&other, 1)?;
        }
        Ok(resolved)
    }
}

impl ApplyContext<'_> {
    /// If the booking awaits the patient's decision to keep or release it, replaces
    /// `NeedsPermission` with `AwaitingDecision`, because the patient can resolve that immediately.
    fn explain_pending_decision(&self, id: CommitmentId, rejection: Rejection) -> Rejection {
        let booking = self.state.commitments.get(id.0);
        let until = booking.and_then(|booking| booking.extras().decision_deadline);
        match (rejection, until) {
            (Rejection::NeedsPermission { institution, .. }, Some(until))
                if self.state.level.supports(Feature::OwnershipChecks) =>
            {
                Rejection::AwaitingDecision { booking: id, institution, until }
            }
            (rejection, _) => rejection,
        }
    }
}

impl<'a> Patient<'a> {
    /// Returns the institutions that cover the patient today.
    pub fn covering_institutions(
        self,
    ) -> impl Iterator<Item = (InstitutionCode, Option<&'a Affiliation>)> {
        let today = Day::from_moment(self.now);
        let own = self.person.affiliations().filter(move |a| a.is_active_on(today));
        let is_unaffiliated = !self.person.affiliations().any(|a| a.is_active_on(today));
        let by_policy = if is_unaffiliated {
            self.policy.and_then(|(_, policy)| policy.unaffiliated)
        } else {
            None
        };
        let registrar = self.person.registrar().filter(|code| Some(*code) != by_policy);
        let others = registrar.into_iter().chain(by_policy);
        own.map(|a| (a.institution, Some(a))).chain(others.map(|code| (code, None)))
    }

    /// Returns the legal basis for an action, or `None` if it needs none.
    pub fn authorise(&self, request: &AccessRequest) -> Result<Option<Basis>, Rejection> {
        if self.covering_institutions().any(|(code, _)| code == request.institution) {
            return Ok(None);
        }
        self.require_basis(request)
    }

    /// Like [`Patient::authorise`], but needs a basis even if the institution covers the patient.
    pub fn require_basis(&self, request: &AccessRequest) -> Result<Option<Basis>, Rejection> {
        let Some((version, policy)) = self.policy else { return Ok(None) };
        if let Some(kept) = request.current.filter(|basis| basis.kind == BasisKind::Kept) {
            return Ok(Some(kept));
        }
        let mut reason = None;
        for rule in policy.rules.iter().filter(|rule| rule.covers(request.action, request.purpose))
        {
            let missing = match self.find_basis(rule.basis, request, policy) {
                BasisLookup::Found(reference) if rule.is_valid_at(self.now) => {
                    let policy = Some(version);
                    return Ok(Some(Basis { kind: rule.basis, reference, policy }));
                }
                BasisLookup::Found(_) if rule.from > self.now => {
                    Some(Rejection::NotYetLawful { from: rule.from })
                }
                BasisLookup::Found(_) => None,
                BasisLookup::Missing(reason) => reason,
            };
            reason = reason.or(missing);
        }
        let pending = request.current.filter(|basis| basis.kind == BasisKind::ConsentRequest);
        // If a consent request is pending, report that in preference to any other rejection,
        // because the patient may still agree.
        let pending = pending
            .map(|basis| Rejection::AwaitingAnswer { request: ConsentRequestId(basis.reference) });
        let reason = pending.or(reason);
        let institution = request.institution;
        let purpose = request.purpose;
        Err(reason.unwrap_or(Rejection::NeedsPermission { institution, purpose }))
    }

    /// Whether the action is an emergency, even if a different legal basis permits it. An emergency
    /// patient may take beds that a ward reserves for its own affiliates.
    pub fn is_emergency(&self, request: &AccessRequest) -> bool {
        let emergency = self.policy.map(|(_, policy)| policy.emergency);
        let urgent = request.triage.is_some_and(|triage| emergency.is_some_and(|e| triage <= e));
        urgent || request.current.is_some_and(|basis| basis.kind == BasisKind::Emergency)
    }

    fn find_basis(&self, kind: BasisKind, request: &AccessRequest, policy: &Policy) -> BasisLookup {
        let current = request.current.filter(|basis| basis.kind == kind);
        match (kind, current) {
            (BasisKind::Consent, _) => self.find_consent(request, policy),
            (BasisKind::JudicialOrder, _) => self.find_order(request),
            (BasisKind::Emergency, _)
                if request.starts_at > self.now.plus_seconds(EMERGENCY_LEAD_SECONDS_MAX) =>
            {
                BasisLookup::Missing(None)
            }
            (BasisKind::Emergency, Some(basis)) => BasisLookup::Found(basis.reference),
            (BasisKind::Emergency, None)
                if request.triage.is_some_and(|triage| triage <= policy.emergency) =>
            {
                BasisLookup::Found(0)
            }
            (BasisKind::ConsentRequest, None) if request.request_consent => BasisLookup::Found(0),
            _ => BasisLookup::Missing(None),
        }
    }

    /// Finds the newest consent that covers the action and has enough evidence. Consents that rest
    /// only on one staff member's word are the last resort; among those, the one that the
    /// commitment already uses is preferred.
    fn find_consent(&self, request: &AccessRequest, policy: &Policy) -> BasisLookup {
        let newest = |matches: &dyn Fn(ConsentId, &Consent) -> bool| {
            let usable =
                self.state.legal_bases.consents_of(self.id).filter(|&(id, ref consent)| {
                    consent.revoked == Moment::ZERO
                        && matches(id, consent)
                        && self.state.has_evidence_for(
                            (id, consent),
                            request,
                            policy.evidence_rules(),
                        )
                });
            find_covering_scope(
                usable.map(|(id, consent)| (id.0, consent.scope)),
                request,
                self.now,
            )
        };
        newest(&|_, consent| consent.sole_witness().is_none())
            .or_else(|| newest(&|id, _| request.already_relies_on_consent(id)))
            .or_else(|| newest(&|_, _| true))
    }

    fn find_order(&self, request: &AccessRequest) -> BasisLookup {
        let active = || {
            let orders = self.state.legal_bases.orders_of(self.id);
            orders.filter(|(_, order)| order.ended == Moment::ZERO)
        };
        let signed = active().filter(|(_, order)| order.countersigned_by.is_some());
        match find_covering_scope(signed.map(|(id, order)| (id.0, &order.scope)), request, self.now)
        {
            BasisLookup::Missing(None) => {
                let unsigned = active().filter(|(_, order)| order.countersigned_by.is_none());
                let scopes = unsigned.map(|(id, order)| (id.0, &order.scope));
                match find_covering_scope(scopes, request, self.now) {
                    BasisLookup::Found(id) => {
                        BasisLookup::Missing(Some(Rejection::NotCountersigned {
                            order: OrderId(id),
                        }))
                    }
                    missing @ BasisLookup::Missing(_) => missing,
                }
            }
            result => result,
        }
    }
}

/// Returns the ID of the newest consent or order whose scope covers the action for long enough. If
/// the matching scopes all end too early, reports the latest of their end times.
fn find_covering_scope(
    scopes: impl Iterator<Item = (u64, impl Borrow<Scope>)>,
    request: &AccessRequest,
    now: Moment,
) -> BasisLookup {
    let mut newest = None;
    let mut ends = None::<Moment>;
    for (number, scope) in scopes {
        let scope = scope.borrow();
        if !scope.covers(request.institution, request.purpose) || !scope.is_valid_at(now) {
            continue;
        }
        if scope.until > request.valid_beyond {
            newest = Some(number);
        } else {
            ends = ends.max(Some(scope.until));
        }
    }
    match (newest, ends) {
        (Some(number), _) => BasisLookup::Found(number),
        (None, ends) => {
            BasisLookup::Missing(ends.map(|until| Rejection::PermissionTooShort { until }))
        }
    }
}

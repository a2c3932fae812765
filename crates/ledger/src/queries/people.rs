//! Queries about people and legal bases.

use crate::ledger::Ledger;
use crate::model::{
    Action, Affiliation, Author, Basis, BasisKind, Calendar, CalendarOwner, CommitmentId, Consent,
    ConsentId, ConsentRequest, ConsentRequestId, Day, Envelope, InstitutionCode, JudicialOrder,
    Justification, JustificationId, Link, Moment, OrderId, Person, PersonId, Policy, PolicyVersion,
    Purpose, Representation, ServiceId, Triage,
};
use crate::rejection::Rejection;
use crate::state::{AccessRequest, Feed};
use alloc::vec::Vec;

/// An institution that covers a person, and the person's affiliation with it. The affiliation is
/// `None` if the person is unaffiliated and the policy assigns unaffiliated people to this
/// institution, or if it registered them by name.
pub type CoveringInstitution<'a> = (InstitutionCode, Option<&'a Affiliation>);

/// The patient and options of a booking request, from which its legal basis is determined.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Requester {
    /// The patient, if known.
    pub person: Option<PersonId>,
    /// The triage level, if an identified caller assigned one.
    pub triage: Option<Triage>,
    /// Whether to request the patient's consent if there is no other legal basis.
    pub request_consent: bool,
}

/// The institution, purpose and period of a prospective hold.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct HoldTarget {
    /// The institution that owns the place.
    pub institution: InstitutionCode,
    /// The purpose of the hold.
    pub purpose: Purpose,
    /// The start of the visit; the current time for a bed.
    pub starts_at: Moment,
    /// The legal basis must be valid beyond this time: the visit's start, or a bed's arrival
    /// deadline.
    pub valid_beyond: Moment,
    /// The current time.
    pub now: Moment,
}

impl Ledger {
    /// Returns a person's current ID, following merges, and their record.
    ///
    /// # Errors
    /// [`Rejection::UnknownPerson`], [`Rejection::PersonErased`].
    pub fn person(&self, id: PersonId) -> Result<(PersonId, &Person), Rejection> {
        self.state().people.person(id)
    }

    /// Returns all IDs of a person: the current one and those of merged duplicates. Returns only
    /// `id` if the person is unknown.
    #[must_use]
    pub fn ids_of(&self, id: PersonId) -> Vec<PersonId> {
        let current = self.person(id).map_or(id, |(current, _)| current);
        self.state().people.ids_of(current).collect()
    }

    /// Returns the services on whose waiting lists the person is.
    pub fn waiting_lists_of(&self, person: PersonId) -> impl Iterator<Item = ServiceId> {
        let of = |id| self.state().waiting.range((id, ServiceId(0))..=(id, ServiceId(u32::MAX)));
        self.ids_of(person).into_iter().flat_map(of).map(|(_, service)| *service)
    }

    /// Returns the person's representatives at `now`.
    #[must_use]
    pub fn representatives(&self, person: PersonId, now: Moment) -> Vec<Representation> {
        self.state().people.representatives(person, Day::from_moment(now)).collect()
    }

    /// Returns the people that `representative` acts for at `now`.
    #[must_use]
    pub fn people_represented_by(
        &self,
        representative: PersonId,
        now: Moment,
    ) -> Vec<Representation> {
        self.state().people.people_represented_by(representative, Day::from_moment(now)).collect()
    }

    /// Returns the representation that lets `representative` act for `person` at `now`.
    #[must_use]
    pub fn representation(
        &self,
        person: PersonId,
        representative: PersonId,
        now: Moment,
    ) -> Option<Representation> {
        self.state().people.representation(person, representative, Day::from_moment(now))
    }

    /// Whether a session belongs to a provisional record that has been identified since, so that it
    /// would become a session of the real patient.
    #[must_use]
    pub fn is_session_superseded(&self, person: PersonId, started: Moment) -> bool {
        let extras = self.state().people.record(person).and_then(|record| record.extras.as_ref());
        extras.is_some_and(|extras| {
            extras.identified.is_some_and(|at| started <= at || extras.merged_into.is_some())
        })
    }

    /// Returns the person that an identifier token resolves to.
    #[must_use]
    pub fn find_person(&self, link: &Link) -> Option<PersonId> {
        let id = self.state().people.find(link)?;
        self.person(id).ok().map(|(id, _)| id)
    }

    /// Iterates over people in key order, starting at `key`, for a checkpoint.
    pub fn people_from(&self, key: u128) -> impl Iterator<Item = (PersonId, &Person)> {
        self.state().people.iter_from(key)
    }

    /// How many people are registered.
    #[must_use]
    pub const fn people_count(&self) -> u64 {
        self.state().people.len()
    }

    /// Returns the institutions that cover a person at `now`.
    ///
    /// # Errors
    /// [`Rejection::UnknownPerson`], [`Rejection::PersonErased`].
    pub fn covering_institutions(
        &self,
        id: PersonId,
        now: Moment,
    ) -> Result<Vec<CoveringInstitution<'_>>, Rejection> {
        let (id, person) = self.person(id)?;
        let patient = self.state().patient(Some(id), now)?;
        let today = Day::from_moment(now);
        Ok(patient.map_or_else(
            || {
                let own = person.affiliations().filter(|a| a.is_active_on(today));
                own.map(|affiliation| (affiliation.institution, Some(affiliation))).collect()
            },
            |patient| patient.covering_institutions().collect(),
        ))
    }

    /// Returns the legal basis on which an institution may perform an action for a person at `now`,
    /// or `None` if the institution covers the person and so needs no basis.
    ///
    /// # Errors
    /// [`Rejection::UnknownPerson`], [`Rejection::PersonErased`], or a rejection for lack of a
    /// legal basis.
    pub fn legal_basis(
        &self,
        id: PersonId,
        institution: InstitutionCode,
        action: Action,
        purpose: Purpose,
        now: Moment,
    ) -> Result<Option<Basis>, Rejection> {
        self.state().legal_basis(id, institution, action, purpose, now)
    }

    /// Returns the legal basis that a hold would use at this time, or `None` if it needs none.
    ///
    /// # Errors
    /// [`Rejection::PersonMissing`], [`Rejection::UnknownPerson`], [`Rejection::PersonErased`], or
    /// a rejection for lack of a legal basis.
    pub fn basis_for_hold(
        &self,
        requester: &Requester,
        target: &HoldTarget,
    ) -> Result<Option<Basis>, Rejection> {
        let Some(patient) = self.state().patient(requester.person, target.now)? else {
            return Ok(None);
        };
        patient.authorise(&AccessRequest {
            institution: target.institution,
            purpose: target.purpose,
            action: Action::Hold,
            starts_at: target.starts_at,
            valid_beyond: target.valid_beyond,
            current: None,
            triage: requester.triage,
            request_consent: requester.request_consent,
        })
    }

    /// Whether this appointment will need a legal basis that it does not have, because the
    /// patient's coverage ends before the day of the visit. Only appointments that start after
    /// `now` and no later than `until` are considered.
    #[must_use]
    pub fn coverage_lapses(&self, id: CommitmentId, now: Moment, until: Moment) -> bool {
        self.state().coverage_lapses(id, now, until)
    }

    /// Returns the time before which all tokens issued to `author` are revoked. Returns `None` if
    /// there was no revocation, or it was evicted because all the revoked tokens have expired.
    /// Revoking or re-inviting an account revokes its tokens too.
    #[must_use]
    pub fn tokens_revoked_at(&self, author: Author) -> Option<Moment> {
        let account = self.account_by_login(author);
        // Treat all tokens of a revoked account as revoked, whatever their date, because a node
        // whose clock is ahead may have issued one dated after the revocation.
        let ended = account.map(|it| if it.revoked { Moment::MAX } else { it.sessions_ended });
        self.state().revocations.revoked_at(author).max(ended.filter(|at| *at > Moment::ZERO))
    }

    /// Returns the calendar feed whose secret has this hash. A feed whose owner was merged into
    /// another person record is not returned, because its subscriber may be a different person.
    #[must_use]
    pub fn calendar(&self, hash: [u8; 32]) -> Option<(CalendarOwner, Calendar)> {
        self.state().calendars.find(hash).filter(|(owner, _)| match *owner {
            CalendarOwner::AtService { .. } => true,
            CalendarOwner::OfPerson { person } => {
                self.person(person).is_ok_and(|(current, _)| current == person)
            }
        })
    }

    /// Returns all calendar feeds.
    pub fn calendars(&self) -> impl Iterator<Item = (CalendarOwner, Calendar)> {
        self.state().calendars.iter()
    }

    /// Returns each caller with revoked tokens, and the time of the revocation.
    pub fn token_revocations(&self) -> impl Iterator<Item = (Author, Moment)> {
        self.state().revocations.iter()
    }

    /// The policy in force.
    #[must_use]
    pub fn policy(&self) -> Option<(PolicyVersion, &Policy)> {
        self.state().legal_bases.policy()
    }

    /// Every version of the policy, in order.
    pub fn policies(&self) -> impl Iterator<Item = (PolicyVersion, &Policy)> {
        let policies = self.state().legal_bases.policies.iter_from(0);
        policies.map(|(number, policy)| {
            (PolicyVersion(u32::try_from(number).unwrap_or(u32::MAX)), policy)
        })
    }

    /// Returns the consent with this ID.
    #[must_use]
    pub fn consent(&self, id: ConsentId) -> Option<Consent> {
        self.state().legal_bases.consents.get(id.0)
    }

    /// The consents of a person, oldest first.
    pub fn consents_of(&self, person: PersonId) -> impl Iterator<Item = (ConsentId, Consent)> {
        self.state().legal_bases.consents_of(person)
    }

    /// Iterates over consents starting at `id`, for a checkpoint.
    pub fn consents_from(&self, id: ConsentId) -> impl Iterator<Item = (ConsentId, Consent)> {
        let consents = self.state().legal_bases.consents.iter_from(id.0);
        consents.map(|(number, consent)| (ConsentId(number), consent))
    }

    /// Returns the consents with an open dispute, starting at `from`.
    pub fn disputed_consents(&self, from: ConsentId) -> impl Iterator<Item = ConsentId> {
        self.state().legal_bases.disputed.range(from..).copied()
    }

    /// Returns the judicial order with this ID.
    #[must_use]
    pub fn order(&self, id: OrderId) -> Option<&JudicialOrder> {
        self.state().legal_bases.orders.get(id.0)
    }

    /// The judicial orders about a person, oldest first.
    pub fn orders_of(&self, person: PersonId) -> impl Iterator<Item = (OrderId, &JudicialOrder)> {
        self.state().legal_bases.orders_of(person)
    }

    /// Iterates over judicial orders starting at `id`, including ended ones.
    pub fn orders_from(&self, id: OrderId) -> impl Iterator<Item = (OrderId, &JudicialOrder)> {
        let orders = self.state().legal_bases.orders.iter_from(id.0);
        orders.map(|(number, order)| (OrderId(number), order))
    }

    /// Returns a person's pending consent requests, oldest first.
    pub fn consent_requests_of(
        &self,
        person: PersonId,
    ) -> impl Iterator<Item = (ConsentRequestId, &ConsentRequest)> {
        self.state().legal_bases.consent_requests_of(person)
    }

    /// Returns the pending consent request with this ID.
    #[must_use]
    pub fn consent_request(&self, id: ConsentRequestId) -> Option<&ConsentRequest> {
        self.state().legal_bases.requests.get(id.0)
    }

    /// Iterates over consent requests starting at `id`.
    pub fn consent_requests_from(
        &self,
        id: ConsentRequestId,
    ) -> impl Iterator<Item = (ConsentRequestId, &ConsentRequest)> {
        let requests = self.state().legal_bases.requests.iter_from(id.0);
        requests.map(|(number, request)| (ConsentRequestId(number), request))
    }

    /// Iterates over pending justifications starting at `id`, oldest first.
    pub fn justifications_from(
        &self,
        id: JustificationId,
    ) -> impl Iterator<Item = (JustificationId, &Justification)> {
        let pending = self.state().legal_bases.justifications.iter_from(id.0);
        pending.map(|(number, pending)| (JustificationId(number), pending))
    }

    /// Iterates over the justifications that one login owes, starting at `id`, oldest first.
    pub fn justifications_owed_by(
        &self,
        author: Author,
        id: JustificationId,
    ) -> impl Iterator<Item = (JustificationId, &Justification)> {
        let state = self.state();
        let range = (author, id)..=(author, JustificationId(u64::MAX));
        let ids = state.justifications_by_author.range(range);
        ids.filter_map(|(_, id)| Some((*id, state.legal_bases.justifications.get(id.0)?)))
    }

    /// Returns the live commitments that depend on a legal basis, oldest first.
    pub fn commitments_with_basis(
        &self,
        kind: BasisKind,
        reference: u64,
    ) -> impl Iterator<Item = CommitmentId> + '_ {
        self.state().legal_bases.dependents.commitments_of(kind, reference)
    }

    /// Returns the bookings that this person must decide whether to keep or release.
    pub fn undecided_bookings_of(
        &self,
        person: PersonId,
    ) -> impl Iterator<Item = CommitmentId> + '_ {
        self.state().undecided_bookings_of(person)
    }

    /// The envelope of a commitment.
    #[must_use]
    pub fn envelope(&self, id: CommitmentId) -> Option<&Envelope> {
        self.state().envelopes.get(id.0)
    }

    /// Iterates over envelopes in order of commitment ID, starting at `id`, for a checkpoint.
    pub fn envelopes_from(
        &self,
        id: CommitmentId,
    ) -> impl Iterator<Item = (CommitmentId, &Envelope)> {
        let envelopes = self.state().envelopes.iter_from(id.0);
        envelopes.map(|(number, envelope)| (CommitmentId(number), envelope))
    }

    /// Returns how far each institution's affiliation feed has been applied.
    pub fn affiliation_feeds(&self) -> impl Iterator<Item = (InstitutionCode, Feed)> + '_ {
        self.state().people.feeds.iter().map(|(code, feed)| (*code, *feed))
    }

    /// Returns the credentials that were invalidated before their expiry date.
    pub fn revoked_credentials(&self) -> impl Iterator<Item = (Day, PersonId, u16)> + '_ {
        self.state().people.revoked_credentials()
    }
}

//! A caller, with the ledger view and the time that decide their access.

use super::caller::CallerIdentity;
use super::decision::{Grant, decide};
use super::grounds::LegalBasis;
use super::resource::Resource;
use crate::errors::ApiError;
use api::v1;
use ledger::model::{
    Action, Author, BasisKind, Commitment, ConsentId, FacilityId, InstitutionCode, Moment,
    PersonId, Purpose, Role,
};
use ledger::{Rejection, View};

/// An identified caller who asks for access.
#[derive(Clone, Copy)]
pub(crate) struct Viewer<'a> {
    pub view: &'a View,
    pub now: Moment,
    pub author: Author,
    /// The institution that a staff member works for.
    pub institution: Option<InstitutionCode>,
    pub caller: &'a CallerIdentity,
}

impl<'a> Viewer<'a> {
    /// Creates the viewer for a request. Fails if neither it nor its call has an author.
    pub fn new(
        caller: &'a CallerIdentity,
        author: Option<&v1::Author>,
        view: &'a View,
        now: Moment,
    ) -> Result<Self, ApiError> {
        let author = caller.resolve_author(author)?.ok_or(Rejection::RoleMissing)?;
        Ok(Self::for_author(caller, author, view, now))
    }

    pub(super) fn for_author(
        caller: &'a CallerIdentity,
        author: Author,
        view: &'a View,
        now: Moment,
    ) -> Self {
        let is_staff = matches!(author.role, Role::Desk | Role::Facility);
        let institution = if is_staff { caller.own_institution(view) } else { None };
        Self { view, now, author, institution, caller }
    }

    /// Calls [`decide`] for this viewer.
    pub fn decide(&self, resource: &Resource) -> Result<Grant, ApiError> {
        let caller = CallerIdentity { author: Some(self.author), ..*self.caller };
        decide(&caller, self.view, self.now, resource)
    }

    /// Returns a staff member's institution, or the one that opened a citizen's session. Its clerk
    /// may be the one who uses that session.
    pub fn vouching_institution(&self) -> Option<InstitutionCode> {
        self.institution.or_else(|| self.caller.authentication.caller()?.vouched_by)
    }

    /// Returns the facility at which a staff member works.
    pub fn facility(&self) -> Option<FacilityId> {
        self.institution?;
        self.view.resolve_clues(&self.caller.facility?)
    }

    /// Whether the caller acts for a facility.
    pub fn works_at(&self, facility: FacilityId) -> bool {
        self.caller.works_at(self.view, facility)
    }

    /// Whether a hold or booking is at the caller's facility.
    pub(super) fn hosts(&self, commitment: &Commitment) -> bool {
        let service = self.view.service_of_commitment(commitment);
        service.is_some_and(|(_, service)| self.works_at(service.facility))
    }

    /// Whether the call is made for `person`: by them, their representative or attending staff.
    pub(super) fn names(&self, person: PersonId) -> bool {
        let current = |id| self.view.person(id).map_or(id, |(current, _)| current);
        self.caller.person.is_some_and(|named| named == person || current(named) == current(person))
    }

    /// Returns the legal basis on which staff may read the details of a person who they say is at
    /// their counter. Any staff member can make that claim, so a consent backed only by one staff
    /// member's statement does not count.
    pub(super) fn independent_basis(&self, person: PersonId) -> Result<LegalBasis, Rejection> {
        let institution = self.institution.ok_or(Rejection::RoleMissing)?;
        let legal_basis_for = |purpose| {
            let basis = self.disclosure_basis(person, purpose)?;
            match self.sole_consent_witness(basis) {
                Some(_) => Err(Rejection::NeedsPermission { institution, purpose }),
                None => Ok(basis),
            }
        };
        legal_basis_for(Purpose::Booking).or_else(|_| legal_basis_for(Purpose::Availability))
    }

    pub(super) fn disclosure_basis(
        &self,
        person: PersonId,
        purpose: Purpose,
    ) -> Result<LegalBasis, Rejection> {
        let institution = self.institution.ok_or(Rejection::RoleMissing)?;
        self.view.legal_basis(person, institution, Action::Disclose, purpose, self.now)
    }

    /// Returns the staff member whose statement is the only evidence of a consent.
    pub(super) fn sole_consent_witness(&self, basis: LegalBasis) -> Option<Author> {
        let basis = basis.filter(|basis| basis.kind == BasisKind::Consent)?;
        self.view.consent(ConsentId(basis.reference))?.sole_witness()
    }
}

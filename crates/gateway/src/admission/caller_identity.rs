//! Determines the caller's identity from the credentials and from the headers `x-cupo-author:
//! desk:17`, `x-cupo-facility: OCIMB000011` and `x-cupo-person:` with a person id. Credentials take
//! precedence, and the headers must agree with them.

use super::Authentication;
use super::admitted::Admitted;
use super::authentication::{REVOKED_TOKEN_CODE, unauthenticated};
use super::permissions::{self, Needs};
use crate::admission::roles::AccessScope;
use crate::errors::ApiError;
use auth::AuthError;
use i18n::t;
use ledger::model::{Author, Clues, InstitutionCode, Moment, PersonId, RepresentationKind, Role};
use ledger::{Rejection, View};
use prost::bytes::Bytes;
use std::fmt::Display;
use std::num::NonZeroU128;
use tonic::metadata::MetadataMap;
use wire::convert::request;
use wire::v1::ErrorReason;
use wire::{FieldError, Problem, v1};

/// Who makes a call, as far as is known without reading the request message.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct CallerIdentity {
    /// The author. For unauthenticated loopback callers, the request message can override it.
    pub author: Option<Author>,
    /// The caller's facility.
    pub facility: Option<Clues>,
    /// The caller's institution, if the credentials specify one.
    pub institution: Option<InstitutionCode>,
    /// The caller's own person id, or that of the patient being attended.
    pub person: Option<PersonId>,
    /// Whether the request carries a valid signed health card (credential) of `person`.
    pub credential_presented: bool,
    /// The citizen's own person id, when acting for another person.
    /// [`CallerIdentity::check_credentials`] checks that this is allowed.
    pub representative: Option<PersonId>,
    /// Whether a representative of the kind `Helper` may make this call on behalf of `person`.
    pub allows_helpers: bool,
    /// How the call is authenticated.
    pub authentication: Authentication,
    /// Whether the caller's role may use the called method only on the caller's own resources.
    pub own_resources_only: bool,
    /// The permissions that a staff account needs for the called method.
    pub needs: Needs,
}

impl CallerIdentity {
    /// Reads the caller context and checks that the caller may call the method.
    pub fn read(metadata: &MetadataMap, admitted: &Admitted) -> Result<Self, ApiError> {
        let claimed = Self::from_headers(metadata)?;
        let authentication = admitted.authentication;
        let rule = admitted.rule.ok_or(Rejection::RoleMissing)?;
        if authentication == Authentication::TrustedLoopback {
            return if rule.may_claim(claimed.author) {
                Ok(claimed)
            } else {
                Err(Rejection::RoleMissing.into())
            };
        }
        let caller = claimed.with_authentication(authentication)?;
        rule.authorize(authentication.caller())?;
        Ok(Self {
            own_resources_only: rule.scope(caller.author) == AccessScope::Own,
            allows_helpers: rule.allows_helpers,
            needs: rule.needs,
            ..caller
        })
    }

    /// Reads the identity headers.
    fn from_headers(metadata: &MetadataMap) -> Result<Self, ApiError> {
        let text = |key| metadata.get(key).map(|value| value.to_str().unwrap_or("?"));
        Ok(Self {
            author: text("x-cupo-author").map(parse_author_header).transpose()?,
            facility: text("x-cupo-facility")
                .map(|code| {
                    let invalid =
                        |error| FieldError::new("x-cupo-facility", Problem::InvalidClues(error));
                    Clues::parse(code).map_err(invalid)
                })
                .transpose()?,
            person: text("x-cupo-person").map(parse_person_header).transpose()?,
            ..Self::default()
        })
    }

    /// Checks the identity headers against the credentials. Staff may name the patient in a header.
    /// An operator may also name the facility, in order to act for a facility that has no
    /// credentials and calls by telephone.
    fn with_authentication(self, authentication: Authentication) -> Result<Self, ApiError> {
        let Some(caller) = authentication.caller() else {
            let claims_identity =
                self.author.is_some() || self.facility.is_some() || self.person.is_some();
            return if claims_identity {
                Err(ErrorReason::LoginMissing.into())
            } else {
                Ok(Self { authentication, ..Self::default() })
            };
        };
        let own_author = caller.author;
        check_same_author(own_author, self.author)?;
        let may_act_for_any_facility =
            own_author.role == Role::Operator && caller.facility.is_none();
        if self.facility.is_some() && self.facility != caller.facility && !may_act_for_any_facility
        {
            let login =
                caller.facility.map_or_else(|| own_author.to_string(), |own| own.to_string());
            let requested =
                self.facility.map(|requested| requested.to_string()).unwrap_or_default();
            let facts: [(&str, &dyn Display); 2] = [("login", &login), ("asked", &requested)];
            return Err(ApiError::with_metadata(ErrorReason::NotYourFacility, &facts));
        }
        let is_citizen = own_author.role == Role::Citizen;
        let for_another = is_citizen && self.person.is_some() && self.person != caller.person;
        if for_another && !(caller.verified && caller.person.is_some()) {
            return Err(ApiError::with_metadata(
                ErrorReason::NotYourself,
                &[("login", &own_author)],
            ));
        }
        Ok(Self {
            author: Some(own_author),
            facility: caller.facility.or(self.facility),
            institution: caller.institution,
            person: if is_citizen { self.person.or(caller.person) } else { self.person },
            representative: if for_another { caller.person } else { None },
            authentication,
            ..Self::default()
        })
    }

    /// Checks that the credentials are still valid: a token may be revoked, and a stream may
    /// outlive it.
    ///
    /// # Errors
    /// [`ErrorReason::LoginUnproven`]; [`ErrorReason::NotYourself`] or [`Rejection::OnlyThePerson`]
    /// if the caller may not act for the specified person; [`ErrorReason::NotYourFacility`] if the
    /// credentials name a facility of another institution.
    pub fn check_credentials(&self, view: &View, now: Moment) -> Result<(), ApiError> {
        let Some(caller) = self.authentication.caller() else { return Ok(()) };
        if Moment::from_seconds(caller.expires_at) <= now {
            return Err(AuthError::Expired.into());
        }
        // Reject a token that names a facility of another institution than its own, because one
        // institution's identity provider cannot vouch for another's hospitals.
        if let Some((clues, own)) = caller.facility.zip(caller.institution)
            && let Some(record) = view.resolve_clues(&clues).and_then(|id| view.facility(id))
            && record.profile.institution != own
        {
            let facts: [(&str, &dyn Display); 2] = [("login", &own), ("asked", &clues)];
            return Err(ApiError::with_metadata(ErrorReason::NotYourFacility, &facts));
        }
        if let Some((person, representative)) = self.person.zip(self.representative) {
            let not_represented =
                || ApiError::with_metadata(ErrorReason::NotYourself, &[("login", &caller.author)]);
            let record =
                view.representation(person, representative, now).ok_or_else(not_represented)?;
            if record.kind == RepresentationKind::Helper && !self.allows_helpers {
                return Err(Rejection::OnlyThePerson.into());
            }
        }
        // A restore loses the accounts that were created after its point in time.
        if caller.is_staff_account && view.account_by_login(caller.author).is_none() {
            return Err(unauthenticated(REVOKED_TOKEN_CODE));
        }
        let is_token = matches!(self.authentication, Authentication::Token(_));
        let started = Moment::from_seconds(caller.issued_at);
        if caller.person.is_some_and(|own| view.is_session_superseded(own, started)) {
            return Err(unauthenticated(REVOKED_TOKEN_CODE));
        }
        match view.tokens_revoked_at(caller.author) {
            Some(revoked_at)
                if is_token && Moment::from_seconds(caller.issued_at) <= revoked_at =>
            {
                Err(unauthenticated(REVOKED_TOKEN_CODE))
            }
            _ => permissions::check(view, self.author, now, self.needs),
        }
    }

    /// Returns the authenticated author; `None` for unauthenticated callers.
    pub fn authenticated_author(&self) -> Option<Author> {
        self.authentication.caller().map(|caller| caller.author)
    }

    /// Returns the call's author. It is taken from the token or certificate; failing that, from the
    /// request message (`specified`); failing that, from the `x-cupo-author` header.
    ///
    /// # Errors
    /// If the message specifies an author other than the caller.
    pub fn resolve_author(
        &self,
        specified: Option<&v1::Author>,
    ) -> Result<Option<Author>, ApiError> {
        let specified = request::author(specified)?;
        match (self.authentication, self.author) {
            (Authentication::TrustedLoopback, own_author) => Ok(specified.or(own_author)),
            (_, Some(own_author)) => {
                check_same_author(own_author, specified).map(|()| Some(own_author))
            }
            (_, None) if specified.is_some() => Err(ErrorReason::LoginMissing.into()),
            (_, None) => Ok(None),
        }
    }

    /// Returns the patient of a request. If a citizen specifies none, the patient is `self.person`:
    /// the citizen, or the person they represent.
    pub fn patient(&self, specified: Bytes) -> Bytes {
        match self.authenticated_author() {
            Some(Author { role: Role::Citizen, .. }) if specified.is_empty() => {
                request::person_bytes(self.person)
            }
            _ => specified,
        }
    }
}

/// Rejects a specified author that differs from the authenticated one.
fn check_same_author(own_author: Author, specified: Option<Author>) -> Result<(), ApiError> {
    match specified {
        Some(other) if other != own_author => {
            let facts: [(&str, &dyn Display); 2] = [("login", &own_author), ("asked", &other)];
            Err(ApiError::with_metadata(ErrorReason::OtherAuthor, &facts))
        }
        _ => Ok(()),
    }
}

/// Parses an author such as `desk:17`.
fn parse_author_header(text: &str) -> Result<Author, FieldError> {
    Author::parse(&text.to_ascii_lowercase()).ok_or_else(|| {
        FieldError::new(
            "x-cupo-author",
            Problem::InvalidIdentifier(t!("api-format-desk-17").into()),
        )
    })
}

/// Parses a person id in its display form, a UUID.
fn parse_person_header(text: &str) -> Result<PersonId, FieldError> {
    let number = request::parse_uuid("x-cupo-person", text)?;
    NonZeroU128::new(number)
        .map(PersonId)
        .ok_or_else(|| FieldError::new("x-cupo-person", Problem::Missing))
}

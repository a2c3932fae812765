//! Determines the caller's identity from the credentials and from the headers `x-cupo-author:
//! desk:17`, `x-cupo-facility: OCIMB000011` and `x-cupo-person:` with a person id. Credentials take
//! precedence, and the headers must agree with them.

use super::denial::not_yourself;
use super::methods::{AccessRule, AccessScope};
use super::permissions::Needs;
use super::session::Assurance;
use crate::errors::ApiError;
use api::convert::request;
use api::v1::ErrorReason;
use api::{FieldError, Problem, v1};
use auth::Caller;
use i18n::t;
use ledger::model::{Author, Clues, FacilityId, InstitutionCode, PersonId, Role};
use ledger::{Rejection, View};
use prost::bytes::Bytes;
use std::fmt::Display;
use std::num::NonZeroU128;
use tonic::metadata::MetadataMap;

/// How a call is authenticated.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Authentication {
    /// Unauthenticated, from trusted localhost: the call may claim any identity.
    #[default]
    TrustedLoopback,
    /// Anonymous: no credentials were presented.
    Anonymous,
    /// Authenticated by the connection's certificate.
    Certificate(Caller),
    /// Authenticated by a token.
    Token(Caller),
}

impl Authentication {
    /// Returns the authenticated caller, if any.
    pub const fn caller(&self) -> Option<&Caller> {
        match self {
            Self::TrustedLoopback | Self::Anonymous => None,
            Self::Certificate(caller) | Self::Token(caller) => Some(caller),
        }
    }
}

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
    /// The weakest session in which a citizen may call this method.
    pub needed_assurance: Assurance,
    /// Whether a message's link authorises the call.
    pub is_link: bool,
    /// How the call is authenticated.
    pub authentication: Authentication,
    /// Whether the caller's role may use the called method only on the caller's own resources.
    pub own_resources_only: bool,
    /// The permissions that a staff account needs for the called method.
    pub needs: Needs,
}

impl CallerIdentity {
    /// Reads the caller context and checks that the caller may call the method.
    pub fn read(
        metadata: &MetadataMap,
        authentication: Authentication,
        rule: Option<AccessRule>,
    ) -> Result<Self, ApiError> {
        let claimed = Self::from_headers(metadata)?;
        let rule = rule.ok_or(Rejection::RoleMissing)?;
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
            needed_assurance: rule.assurance,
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
            return Err(not_yourself(own_author));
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

    /// Returns whether the caller gets the parts of a public response that are only for the
    /// facility's own staff and for operators.
    pub fn sees_staff_data(&self, view: &View, facility: FacilityId) -> bool {
        match self.authenticated_author().map(|author| author.role) {
            Some(Role::Operator) => true,
            Some(Role::Desk | Role::Facility) => self.works_at(view, facility),
            Some(Role::Citizen | Role::Auditor) => false,
            None => self.authentication == Authentication::TrustedLoopback,
        }
    }

    /// Returns whether the caller acts for `facility`. A caller who has a facility acts only for
    /// that one; a caller without one acts for every facility of their institution.
    pub fn works_at(&self, view: &View, facility: FacilityId) -> bool {
        match self.facility {
            Some(own) => {
                let own = view.resolve_clues(&own).map(|own| view.surviving_facility(own));
                own == Some(view.surviving_facility(facility))
            }
            None => {
                let institution = view.facility(facility).map(|record| record.profile.institution);
                institution.is_some() && institution == self.institution
            }
        }
    }

    /// Returns the caller's institution: from their credentials, or else from their facility.
    pub fn own_institution(&self, view: &View) -> Option<InstitutionCode> {
        let facility = || view.facility(view.resolve_clues(&self.facility?)?);
        self.institution.or_else(|| facility().map(|record| record.profile.institution))
    }

    /// Returns the institution on whose behalf the caller reads personal data; by default their
    /// own. The default is no institution for operators and auditors, and for citizens who read
    /// their own data.
    ///
    /// # Errors
    /// [`ErrorReason::NotYourInstitution`] if the caller may not act for the requested institution.
    pub fn acting_institution(
        &self,
        view: &View,
        requested: Option<InstitutionCode>,
    ) -> Result<Option<InstitutionCode>, ApiError> {
        let Some(author) = self.authenticated_author() else {
            let is_trusted = self.authentication == Authentication::TrustedLoopback;
            return if is_trusted { Ok(requested) } else { Err(ErrorReason::LoginMissing.into()) };
        };
        let own = self.own_institution(view);
        let is_national = matches!(author.role, Role::Operator | Role::Auditor);
        match requested {
            None if author.role.reads_without_institution() => Ok(None),
            None => Ok(own),
            Some(_) if requested == own || (is_national && own.is_none()) => Ok(requested),
            Some(code) => {
                let login = own.map_or_else(|| author.to_string(), |own| own.to_string());
                let facts: [(&str, &dyn Display); 2] = [("login", &login), ("asked", &code)];
                Err(ApiError::with_metadata(ErrorReason::NotYourInstitution, &facts))
            }
        }
    }

    /// Returns the caller as one who has only their own records, whatever their method allows.
    pub fn restricted(self) -> Self {
        Self { own_resources_only: self.authentication != Authentication::TrustedLoopback, ..self }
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
        FieldError::new("x-cupo-author", Problem::InvalidIdentifier(t!("api-author-format").into()))
    })
}

/// Parses a person id in its display form, a UUID.
fn parse_person_header(text: &str) -> Result<PersonId, FieldError> {
    let number = request::parse_uuid("x-cupo-person", text)?;
    NonZeroU128::new(number)
        .map(PersonId)
        .ok_or_else(|| FieldError::new("x-cupo-person", Problem::Missing))
}

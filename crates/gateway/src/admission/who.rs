//! The caller context, from credentials and the headers `x-cupo-author: desk:17`, `x-cupo-facility:
//! OCIMB000011` and `x-cupo-person:` with a person id. Credentials take precedence, and the headers
//! must agree with them.

use super::Proof;
use super::proof::{ENDED, unproven};
use crate::admission::rights::{Reach, Right};
use crate::errors::Complaint;
use auth::Unproven;
use i18n::t;
use ledger::model::{Author, Clues, InstitutionCode, Moment, PersonId, RepresentationKind, Role};
use ledger::{Refusal, View};
use prost::bytes::Bytes;
use std::fmt::Display;
use std::num::NonZeroU128;
use tonic::Extensions;
use tonic::metadata::MetadataMap;
use wire::convert::request;
use wire::v1::ErrorReason;
use wire::{FieldError, Problem, v1};

/// The caller of a call, independent of its request message.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Who {
    /// The author. For unauthenticated loopback callers, the request message can override it.
    pub author: Option<Author>,
    /// The caller's facility.
    pub facility: Option<Clues>,
    /// The caller's institution, if the credentials specify one.
    pub institution: Option<InstitutionCode>,
    /// The caller's own person id, or that of the patient being attended.
    pub person: Option<PersonId>,
    /// Whether the request carries that person's valid signed credential.
    pub credential_presented: bool,
    /// The citizen's own person id, when acting for another person. [`Who::holds`] checks that this
    /// is allowed.
    pub representative: Option<PersonId>,
    /// Whether a helper of that person may make this call.
    pub helpers: bool,
    /// How the call is authenticated.
    pub proof: Proof,
    /// Whether the caller may use this method only on their own resources.
    pub own_only: bool,
}

impl Who {
    /// Reads the caller context and checks that the caller may call the method.
    pub fn read(metadata: &MetadataMap, extensions: &Extensions) -> Result<Self, Complaint> {
        let said = Self::said(metadata)?;
        let proof = extensions.get::<Proof>().copied().unwrap_or_default();
        let right = extensions.get::<Right>().ok_or(Refusal::RoleMissing)?;
        if proof == Proof::Word {
            return if right.believes(said.author) {
                Ok(said)
            } else {
                Err(Refusal::RoleMissing.into())
            };
        }
        let who = said.proven_by(proof)?;
        right.judge(proof.caller())?;
        Ok(Self { own_only: right.reach(who.author) == Reach::Own, helpers: right.helpers, ..who })
    }

    /// Reads the identity headers.
    fn said(metadata: &MetadataMap) -> Result<Self, Complaint> {
        let text = |key| metadata.get(key).map(|value| value.to_str().unwrap_or("?"));
        Ok(Self {
            author: text("x-cupo-author").map(author).transpose()?,
            facility: text("x-cupo-facility")
                .map(|code| {
                    let wrong = |error| FieldError::new("x-cupo-facility", Problem::Clues(error));
                    Clues::parse(code).map_err(wrong)
                })
                .transpose()?,
            person: text("x-cupo-person").map(person).transpose()?,
            ..Self::default()
        })
    }

    /// Checks the headers against the credentials. Staff may specify the patient, and an operator
    /// the facility, so that facilities without credentials can be served by telephone.
    fn proven_by(self, proof: Proof) -> Result<Self, Complaint> {
        let Some(caller) = proof.caller() else {
            let names = self.author.is_some() || self.facility.is_some() || self.person.is_some();
            return if names {
                Err(ErrorReason::LoginMissing.into())
            } else {
                Ok(Self { proof, ..Self::default() })
            };
        };
        let mine = caller.author;
        same_author(mine, self.author)?;
        let stands_for_others = mine.role == Role::Operator && caller.facility.is_none();
        if self.facility.is_some() && self.facility != caller.facility && !stands_for_others {
            let login = caller.facility.map_or_else(|| mine.to_string(), |own| own.to_string());
            let asked = self.facility.map(|asked| asked.to_string()).unwrap_or_default();
            let facts: [(&str, &dyn Display); 2] = [("login", &login), ("asked", &asked)];
            return Err(Complaint::with(ErrorReason::NotYourFacility, &facts));
        }
        let is_citizen = mine.role == Role::Citizen;
        let for_another = is_citizen && self.person.is_some() && self.person != caller.person;
        if for_another && !(caller.verified && caller.person.is_some()) {
            return Err(Complaint::with(ErrorReason::NotYourself, &[("login", &mine)]));
        }
        Ok(Self {
            author: Some(mine),
            facility: caller.facility.or(self.facility),
            institution: caller.institution,
            person: if is_citizen { self.person.or(caller.person) } else { self.person },
            representative: caller.person.filter(|_| for_another),
            proof,
            ..Self::default()
        })
    }

    /// Checks that the credentials are still valid: a token may be revoked, and a stream may
    /// outlive it.
    ///
    /// # Errors
    /// [`ErrorReason::LoginUnproven`]; [`ErrorReason::NotYourself`] or [`Refusal::OnlyThePerson`]
    /// if the caller may not act for the specified person; [`ErrorReason::NotYourFacility`] if the
    /// credentials name a facility of another institution.
    pub fn holds(&self, view: &View, now: Moment) -> Result<(), Complaint> {
        let Some(caller) = self.proof.caller() else { return Ok(()) };
        if Moment::from_seconds(caller.until) <= now {
            return Err(Unproven::Expired.into());
        }
        // An institution's identity provider cannot vouch for another institution's hospitals.
        if let Some((clues, own)) = caller.facility.zip(caller.institution)
            && let Some(known) = view.resolve(&clues).and_then(|id| view.facility(id))
            && known.profile.institution != own
        {
            let facts: [(&str, &dyn Display); 2] = [("login", &own), ("asked", &clues)];
            return Err(Complaint::with(ErrorReason::NotYourFacility, &facts));
        }
        if let Some((person, representative)) = self.person.zip(self.representative) {
            let none = || Complaint::with(ErrorReason::NotYourself, &[("login", &caller.author)]);
            let known = view.representation(person, representative, now).ok_or_else(none)?;
            if known.kind == RepresentationKind::Helper && !self.helpers {
                return Err(Refusal::OnlyThePerson.into());
            }
        }
        let is_token = matches!(self.proof, Proof::Token(_));
        let ended = view.logins_ended(caller.author).filter(|_| is_token);
        match ended {
            Some(ended) if Moment::from_seconds(caller.issued) <= ended => Err(unproven(ENDED)),
            _ => Ok(()),
        }
    }

    /// Returns the authenticated author; `None` for unauthenticated callers.
    pub fn proven(&self) -> Option<Author> {
        self.proof.caller().map(|caller| caller.author)
    }

    /// Returns the author: from the credentials, or else the message, or else the header.
    ///
    /// # Errors
    /// If the message specifies an author other than the caller.
    pub fn author(&self, said: Option<&v1::Author>) -> Result<Option<Author>, Complaint> {
        let said = request::author(said)?;
        match (self.proof, self.author) {
            (Proof::Word, mine) => Ok(said.or(mine)),
            (_, Some(mine)) => same_author(mine, said).map(|()| Some(mine)),
            (_, None) if said.is_some() => Err(ErrorReason::LoginMissing.into()),
            (_, None) => Ok(None),
        }
    }

    /// Returns the patient of a request. For a citizen it defaults to the call's person.
    pub fn patient(&self, named: Bytes) -> Bytes {
        match self.proven() {
            Some(Author { role: Role::Citizen, .. }) if named.is_empty() => {
                request::person_bytes(self.person)
            }
            _ => named,
        }
    }
}

/// Rejects a specified author that differs from the authenticated one.
fn same_author(mine: Author, named: Option<Author>) -> Result<(), Complaint> {
    match named {
        Some(other) if other != mine => {
            let facts: [(&str, &dyn Display); 2] = [("login", &mine), ("asked", &other)];
            Err(Complaint::with(ErrorReason::OtherAuthor, &facts))
        }
        _ => Ok(()),
    }
}

/// Parses an author such as `desk:17`.
fn author(text: &str) -> Result<Author, FieldError> {
    Author::parse(&text.to_ascii_lowercase()).ok_or_else(|| {
        FieldError::new("x-cupo-author", Problem::Identifier(t!("api-written-desk-17").into()))
    })
}

/// Parses a person id in its display form, a UUID.
fn person(text: &str) -> Result<PersonId, FieldError> {
    let number = request::uuid("x-cupo-person", text)?;
    NonZeroU128::new(number)
        .map(PersonId)
        .ok_or_else(|| FieldError::new("x-cupo-person", Problem::Missing))
}

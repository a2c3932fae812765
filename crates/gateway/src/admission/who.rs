//! Who calls, as the call proves or says it: `x-cupo-author: desk:17`, `x-cupo-facility:
//! OCIMB000011`, `x-cupo-person:` and a person's number. What is proven counts, and what is said
//! must agree with it.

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

/// What is known of who makes a call, whatever its message is.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Who {
    /// Who asks; of those who are taken at their word, where the message does not say so.
    pub author: Option<Author>,
    /// Where they work.
    pub facility: Option<Clues>,
    /// Whose they are, where their login says so.
    pub institution: Option<InstitutionCode>,
    /// The person they are, or who is with them.
    pub person: Option<PersonId>,
    /// Whether the request carries that person's valid signed credential.
    pub credential_presented: bool,
    /// The person they are, where a citizen names another. [`Who::holds`] says whether they may.
    pub representative: Option<PersonId>,
    /// Whether being that other's helper is enough for this call.
    pub helpers: bool,
    /// How that is known.
    pub proof: Proof,
    /// Whether they may do what the call does with what is theirs alone.
    pub own_only: bool,
}

impl Who {
    /// Reads it, and judges whether the method is theirs to call.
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

    /// What the call says by itself.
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

    /// Who it is by their proof. Staff say who is with them, and an operator for which facility
    /// they act: those who have no login are seen to by telephone.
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

    /// Whether their login still holds: a token may be ended, and a stream go on beyond its time.
    ///
    /// # Errors
    /// [`ErrorReason::LoginUnproven`]; [`ErrorReason::NotYourself`] or [`Refusal::OnlyThePerson`]
    /// where it does not reach to the person whom they name; [`ErrorReason::NotYourFacility`] where
    /// it names a facility of another institution than its own.
    pub fn holds(&self, view: &View, now: Moment) -> Result<(), Complaint> {
        let Some(caller) = self.proof.caller() else { return Ok(()) };
        if Moment::from_seconds(caller.until) <= now {
            return Err(Unproven::Expired.into());
        }
        // An institution's provider does not speak for the hospitals of another.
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

    /// Who they proved to be; nobody for those who are taken at their word.
    pub fn proven(&self) -> Option<Author> {
        self.proof.caller().map(|caller| caller.author)
    }

    /// Who asks: whoever proved it; else as the message says, or as the call does.
    ///
    /// # Errors
    /// The message names another than who calls.
    pub fn author(&self, said: Option<&v1::Author>) -> Result<Option<Author>, Complaint> {
        let said = request::author(said)?;
        match (self.proof, self.author) {
            (Proof::Word, mine) => Ok(said.or(mine)),
            (_, Some(mine)) => same_author(mine, said).map(|()| Some(mine)),
            (_, None) if said.is_some() => Err(ErrorReason::LoginMissing.into()),
            (_, None) => Ok(None),
        }
    }

    /// For whom something is asked: a citizen who names nobody asks for themself.
    pub fn patient(&self, named: Bytes) -> Bytes {
        match self.proven() {
            Some(Author { role: Role::Citizen, .. }) if named.is_empty() => {
                request::person_bytes(self.person)
            }
            _ => named,
        }
    }
}

/// Refuses to speak for another.
fn same_author(mine: Author, named: Option<Author>) -> Result<(), Complaint> {
    match named {
        Some(other) if other != mine => {
            let facts: [(&str, &dyn Display); 2] = [("login", &mine), ("asked", &other)];
            Err(Complaint::with(ErrorReason::OtherAuthor, &facts))
        }
        _ => Ok(()),
    }
}

/// `desk:17`.
fn author(text: &str) -> Result<Author, FieldError> {
    Author::parse(&text.to_ascii_lowercase()).ok_or_else(|| {
        FieldError::new("x-cupo-author", Problem::Identifier(t!("api-written-desk-17").into()))
    })
}

/// A UUID, which is how people see a person's number.
fn person(text: &str) -> Result<PersonId, FieldError> {
    let number = request::uuid("x-cupo-person", text)?;
    NonZeroU128::new(number)
        .map(PersonId)
        .ok_or_else(|| FieldError::new("x-cupo-person", Problem::Missing))
}

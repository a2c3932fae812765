//! Turning what people are called outside into what they are called inside: the identifier becomes
//! keyed tokens here, at the edge, and goes no further.

use crate::errors::Complaint;
use identity::{
    Curp, CurpError, Identifier, Keys, Spanish, Temporary, TemporaryError, TemporaryKind, Token,
};
use ledger::model::{Clues, Link, PersonId, Standing};
use ledger::{Refusal, View};
use std::num::NonZeroU8;
use wire::convert::person;
use wire::convert::person::Reference;
use wire::v1::ErrorReason;
use wire::{FieldError, InputError, Problem, v1};

/// Somebody a request names, as the rooms below may know them.
#[derive(Clone, Debug)]
pub(crate) enum Named {
    /// By number.
    Number(PersonId),
    /// By an identifier of which only tokens are left.
    Identified(Identified),
}

/// What is left of an identifier.
#[derive(Clone, Debug)]
pub(crate) struct Identified {
    /// The token to write.
    pub current: Link,
    /// Every token it may be known by, newest first.
    pub all: Vec<Link>,
    /// How somebody stands who is known by it.
    pub standing: Standing,
    /// The year and month of birth that it tells.
    born: Option<(u16, u8)>,
    token: Token,
}

impl Named {
    /// The year and month of birth, where they are named by a CURP.
    pub const fn born(&self) -> Option<(u16, u8)> {
        match self {
            Self::Identified(known) => known.born,
            Self::Number(_) => None,
        }
    }

    /// The person in a picture of the ledger.
    ///
    /// # Errors
    /// When nobody is known by it; the identifier is not repeated.
    pub fn find(&self, field: &str, view: &View) -> Result<PersonId, InputError> {
        let unknown = || InputError::unknown(field, "", Refusal::UnknownPerson);
        match self {
            Self::Number(id) => Ok(*id),
            Self::Identified(known) => known.find(view).ok_or_else(unknown),
        }
    }
}

impl Identified {
    /// The person in a picture of the ledger, if anybody is known by it.
    pub fn find(&self, view: &View) -> Option<PersonId> {
        self.all.iter().find_map(|link| view.find_person(link))
    }

    /// The token they are known by, or the one to write where nobody is.
    pub fn link(&self, view: &View) -> Link {
        let known = self.all.iter().find(|link| view.find_person(link).is_some());
        known.copied().unwrap_or(self.current)
    }

    /// Whoever is known by it under older keys, and those tokens; nobody where another edge writes
    /// a newer key's already.
    pub fn outdated(&self, view: &View) -> Option<(PersonId, Vec<Link>)> {
        let newest = self.link(view);
        let person =
            view.find_person(&newest).filter(|_| newest.version <= self.current.version)?;
        let older = self.all.iter().filter(|link| link.version < self.current.version);
        let older = older.filter(|link| view.find_person(link) == Some(person));
        let older: Vec<Link> = older.copied().collect();
        (!older.is_empty()).then_some((person, older))
    }

    /// The number of the person known by it, or the one they are to be registered under by this
    /// request.
    pub fn number(&self, view: &View, request: u128) -> PersonId {
        self.find(view).unwrap_or_else(|| self.token.person(request))
    }
}

/// Reads a reference and forgets the identifier in it.
///
/// # Errors
/// When nobody is named, biometric data come along, the identifier is none, or there are no keys.
pub(crate) fn named(
    keys: Option<&Keys>,
    field: &str,
    given: Option<&v1::PersonReference>,
) -> Result<Named, Complaint> {
    let identifier: Identifier = match person::reference(field, given)? {
        Reference::Number(id) => return Ok(Named::Number(id)),
        Reference::Curp(text) => {
            let wrong = |error: CurpError| {
                let problem = Problem::Identifier(error.texts());
                FieldError::new("curp", problem).within(field)
            };
            Curp::parse(text).map_err(wrong)?.into()
        }
        Reference::Temporary(given) => {
            temporary(given).map_err(|error| error.within("temporary").within(field))?.into()
        }
    };
    let keys = keys.ok_or(ErrorReason::IdentityKeysMissing)?;
    let tokens = keys.all(&identifier);
    let token = tokens.iter().find(|token| token.version == keys.current_version());
    let token = *token.expect("the current key is one of all");
    let all = tokens.into_iter().map(link).collect();
    let (standing, born) = match &identifier {
        Identifier::Curp(curp) => {
            let (year, month, _) = curp.birth().civil();
            (Standing::Registered, u16::try_from(year).ok().map(|year| (year, month)))
        }
        Identifier::Nss(_) => (Standing::Registered, None),
        Identifier::Temporary(temporary) => (standing(temporary.kind()), None),
    };
    let current = link(token);
    Ok(Named::Identified(Identified { current, all, standing, born, token }))
}

fn link(token: Token) -> Link {
    let version = NonZeroU8::new(token.version).unwrap_or(NonZeroU8::MIN);
    Link { version, token: token.bytes }
}

const fn standing(kind: TemporaryKind) -> Standing {
    match kind {
        TemporaryKind::Newborn => Standing::Newborn,
        TemporaryKind::Foreigner => Standing::Foreigner,
        TemporaryKind::Unidentified => Standing::Unidentified,
    }
}

fn temporary(given: &v1::TemporaryIdentifier) -> Result<Temporary, FieldError> {
    let kind = match person::standing("kind", given.kind)? {
        Standing::Newborn => TemporaryKind::Newborn,
        Standing::Foreigner => TemporaryKind::Foreigner,
        Standing::Unidentified => TemporaryKind::Unidentified,
        Standing::Registered | Standing::Merged | Standing::Erased => {
            return Err(FieldError::new("kind", Problem::Choice { given: given.kind }));
        }
    };
    let clues = Clues::parse(&given.clues);
    let clues = clues.map_err(|error| FieldError::new("clues", Problem::Clues(error)))?;
    let wrong = |error| FieldError::new("label", temporary_problem(&error));
    Temporary::new(kind, clues, &given.label).map_err(wrong)
}

fn temporary_problem(error: &TemporaryError) -> Problem {
    Problem::Identifier(error.texts())
}

//! Pseudonymizes personal identifiers. An identifier becomes keyed tokens here, in the gateway, and
//! goes no further.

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

/// A request's reference to a person, in the form that lower layers may see.
#[derive(Clone, Debug)]
pub(crate) enum Named {
    /// A person id.
    Number(PersonId),
    /// A pseudonymized identifier.
    Identified(Identified),
}

/// The tokens and attributes derived from an identifier.
#[derive(Clone, Debug)]
pub(crate) struct Identified {
    /// The token under the current key.
    pub current: Link,
    /// The tokens under all keys, newest first.
    pub all: Vec<Link>,
    /// The status of a person with this kind of identifier.
    pub standing: Standing,
    /// The year and month of birth encoded in the identifier.
    born: Option<(u16, u8)>,
    token: Token,
}

impl Named {
    /// Returns the year and month of birth, if the reference is a CURP.
    pub const fn born(&self) -> Option<(u16, u8)> {
        match self {
            Self::Identified(known) => known.born,
            Self::Number(_) => None,
        }
    }

    /// Resolves the person in a view.
    ///
    /// # Errors
    /// If no person matches. The error does not include the identifier.
    pub fn find(&self, field: &str, view: &View) -> Result<PersonId, InputError> {
        let unknown = || InputError::unknown(field, "", Refusal::UnknownPerson);
        match self {
            Self::Number(id) => Ok(*id),
            Self::Identified(known) => known.find(view).ok_or_else(unknown),
        }
    }
}

impl Identified {
    /// Resolves the person in a view, if one matches.
    pub fn find(&self, view: &View) -> Option<PersonId> {
        self.all.iter().find_map(|link| view.find_person(link))
    }

    /// Returns the token under which the person is registered, or else the current one.
    pub fn link(&self, view: &View) -> Link {
        let known = self.all.iter().find(|link| view.find_person(link).is_some());
        known.copied().unwrap_or(self.current)
    }

    /// Returns the person and their tokens under older keys. `None` if there are none, or another
    /// gateway already writes a newer key's token.
    pub fn outdated(&self, view: &View) -> Option<(PersonId, Vec<Link>)> {
        let newest = self.link(view);
        let person =
            view.find_person(&newest).filter(|_| newest.version <= self.current.version)?;
        let older = self.all.iter().filter(|link| link.version < self.current.version);
        let older = older.filter(|link| view.find_person(link) == Some(person));
        let older: Vec<Link> = older.copied().collect();
        (!older.is_empty()).then_some((person, older))
    }

    /// Returns the person's id, or the id under which this request would register them.
    pub fn number(&self, view: &View, request: u128) -> PersonId {
        self.find(view).unwrap_or_else(|| self.token.person(request))
    }
}

/// Parses a person reference and replaces its identifier with tokens.
///
/// # Errors
/// If the reference is empty, includes biometric data or has an invalid identifier, or no identity
/// keys are configured.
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
    let token = *token.expect("the tokens include one for the current key");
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

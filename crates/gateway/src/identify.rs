//! Pseudonymizes personal identifiers. The gateway replaces each identifier with tokens derived
//! from the identity keys, and never passes the identifier itself to other layers.

use crate::errors::ApiError;
use crate::key_ring::KeyRing;
use api::convert::person;
use api::convert::person::ParsedPersonReference;
use api::{FieldError, InputError, Problem, v1};
use identity::{
    Bilingual, Curp, CurpError, Identifier, TemporaryId, TemporaryIdError, TemporaryKind, Token,
};
use ledger::model::{Clues, Link, PersonId, PersonStatus};
use ledger::{Rejection, View};
use std::num::NonZeroU8;

/// The person that a request refers to, without any raw identifier, so that it is safe to pass to
/// the layers below the gateway.
#[derive(Clone, Debug)]
pub(crate) enum PersonRef {
    /// A person id.
    Number(PersonId),
    /// A pseudonymized identifier.
    IdentifierTokens(IdentifierTokens),
}

/// The tokens and attributes derived from an identifier.
#[derive(Clone, Debug)]
pub(crate) struct IdentifierTokens {
    /// The identifier's pseudonymous token, derived with the current identity key.
    pub current_link: Link,
    /// The identifier's pseudonymous tokens, one for each identity key, newest key first.
    pub links: Vec<Link>,
    /// The registration status that this kind of identifier gives a person.
    pub status: PersonStatus,
    /// The year and month of birth encoded in the identifier.
    birth_month: Option<(u16, u8)>,
    token: Token,
}

impl PersonRef {
    /// Returns the year and month of birth, if the reference is a CURP.
    pub const fn birth_month(&self) -> Option<(u16, u8)> {
        match self {
            Self::IdentifierTokens(identified) => identified.birth_month,
            Self::Number(_) => None,
        }
    }

    /// Resolves the person in a view.
    ///
    /// # Errors
    /// If no person matches. The error does not include the identifier.
    pub fn find(&self, field: &str, view: &View) -> Result<PersonId, InputError> {
        let unknown = || InputError::unknown(field, "", Rejection::UnknownPerson);
        match self {
            Self::Number(id) => Ok(*id),
            Self::IdentifierTokens(identified) => identified.find(view).ok_or_else(unknown),
        }
    }
}

impl IdentifierTokens {
    /// Resolves the person in a view, if one matches.
    pub fn find(&self, view: &View) -> Option<PersonId> {
        self.links.iter().find_map(|link| view.find_person(link))
    }

    /// Returns the pseudonymous token under which the person is registered. If they are not
    /// registered, returns the token derived with the current key.
    pub fn token_to_link(&self, view: &View) -> Link {
        let registered = self.links.iter().find(|link| view.find_person(link).is_some());
        registered.copied().unwrap_or(self.current_link)
    }

    /// Returns the person, and those of their pseudonymous tokens that were derived from older
    /// identity keys. Returns `None` if there are no such tokens, or if another gateway has already
    /// registered the person under a key newer than this node's current one.
    pub fn outdated_links(&self, view: &View) -> Option<(PersonId, Vec<Link>)> {
        let newest = self.token_to_link(view);
        if newest.version > self.current_link.version {
            return None;
        }
        let person = view.find_person(&newest)?;
        let older: Vec<Link> = self
            .links
            .iter()
            .filter(|link| link.version < self.current_link.version)
            .filter(|link| view.find_person(link) == Some(person))
            .copied()
            .collect();
        (!older.is_empty()).then_some((person, older))
    }

    /// Returns the person's id, or the id under which this request would register them.
    pub fn person_id(&self, view: &View, request: u128) -> PersonId {
        self.find(view).unwrap_or_else(|| self.new_person_id(request))
    }

    /// Returns the id under which this request would register a new person.
    pub fn new_person_id(&self, request: u128) -> PersonId {
        self.token.derive_person_id(request)
    }
}

/// Parses a person reference and replaces its identifier with tokens.
///
/// # Errors
/// If the reference is empty, includes biometric data or has an invalid identifier, or the
/// identity keys are missing or outdated.
pub(crate) fn parse_reference(
    keys: &KeyRing,
    field: &str,
    input: Option<&v1::PersonReference>,
) -> Result<PersonRef, ApiError> {
    let identifier: Identifier = match person::parse_reference(field, input)? {
        ParsedPersonReference::Number(id) => return Ok(PersonRef::Number(id)),
        ParsedPersonReference::Curp(text) => {
            let invalid = |error: CurpError| {
                let problem = Problem::InvalidIdentifier(error.texts());
                FieldError::new("curp", problem).within(field)
            };
            Curp::parse(text).map_err(invalid)?.into()
        }
        ParsedPersonReference::Temporary(input) => parse_temporary_id(input)
            .map_err(|error| error.within("temporary").within(field))?
            .into(),
    };
    tokenize(keys, &identifier).map(PersonRef::IdentifierTokens)
}

/// Replaces an identifier with its tokens.
///
/// # Errors
/// If the identity keys are missing or outdated.
pub(crate) fn tokenize(
    keys: &KeyRing,
    identifier: &Identifier,
) -> Result<IdentifierTokens, ApiError> {
    let keys = keys.tokenization_keys()?;
    let tokens = keys.all_tokens(identifier);
    let token = tokens.iter().find(|token| token.version == keys.current_version());
    let token = *token.expect("the tokens include one for the current key");
    let links = tokens.into_iter().map(token_to_link).collect();
    let (status, birth_month) = match identifier {
        Identifier::Curp(curp) => {
            let (year, month, _) = curp.birth_date().year_month_day();
            (PersonStatus::Registered, u16::try_from(year).ok().map(|year| (year, month)))
        }
        Identifier::Nss(_) => (PersonStatus::Registered, None),
        Identifier::Temporary(temporary) => (status_for_kind(temporary.kind()), None),
    };
    let current_link = token_to_link(token);
    Ok(IdentifierTokens { current_link, links, status, birth_month, token })
}

fn token_to_link(token: Token) -> Link {
    let version = NonZeroU8::new(token.version).unwrap_or(NonZeroU8::MIN);
    Link { version, token: token.bytes }
}

const fn status_for_kind(kind: TemporaryKind) -> PersonStatus {
    match kind {
        TemporaryKind::Newborn => PersonStatus::Newborn,
        TemporaryKind::Foreigner => PersonStatus::Foreigner,
        TemporaryKind::Unidentified => PersonStatus::Unidentified,
    }
}

fn parse_temporary_id(input: &v1::TemporaryIdentifier) -> Result<TemporaryId, FieldError> {
    let kind = match person::registration_status("kind", input.kind)? {
        PersonStatus::Newborn => TemporaryKind::Newborn,
        PersonStatus::Foreigner => TemporaryKind::Foreigner,
        PersonStatus::Unidentified => TemporaryKind::Unidentified,
        PersonStatus::Registered | PersonStatus::Merged | PersonStatus::Erased => {
            return Err(FieldError::new(
                "kind",
                Problem::UndefinedEnumValue { actual: input.kind },
            ));
        }
    };
    let clues = Clues::parse(&input.clues)
        .map_err(|error| FieldError::new("clues", Problem::InvalidClues(error)))?;
    let invalid = |error| FieldError::new("label", temporary_id_problem(&error));
    TemporaryId::new(kind, clues, &input.label).map_err(invalid)
}

fn temporary_id_problem(error: &TemporaryIdError) -> Problem {
    Problem::InvalidIdentifier(error.texts())
}

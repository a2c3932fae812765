//! Link another identifier to a person.

use crate::events::EventKind;
use crate::model::{IdentityChange, Link, Person, PersonId, PersonStatus};
use crate::outcome::Done;
use crate::rejection::Rejection;
use crate::state::{ApplyContext, People};

/// Adds an identifier token to a person. This is used after a key rotation, to link the same
/// identifier under the new gateway key, and to add another identifier to a temporary record.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct LinkPerson {
    /// The person.
    pub person: PersonId,
    /// The identifier token.
    pub link: Link,
    /// Whether staff are giving the record a CURP, with which its holder could sign in to it.
    #[added(WitnessedAuthority)]
    pub grants_sign_in: Option<bool>,
}

impl LinkPerson {
    /// Links a token that opens the record to nobody new.
    #[must_use]
    pub const fn new(person: PersonId, link: Link) -> Self {
        Self { person, link, grants_sign_in: None }
    }

    /// Returns the person, or [`Done::Empty`] if a second staff member must repeat the request.
    ///
    /// Rejections, in order: [`Rejection::UnknownPerson`], [`Rejection::PersonErased`],
    /// [`Rejection::PersonTaken`] if the token belongs to another person,
    /// [`Rejection::OutOfBounds`].
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        let (id, person) = context.state.people.person(self.person)?;
        match context.state.people.find(&self.link) {
            Some(owner) if owner == id => {
                context.record_id_disclosure(id);
                return Ok(Done::Person(id));
            }
            Some(_) => return Err(Rejection::PersonTaken),
            None => People::check_link_capacity(person, 1)?,
        }

        if self.grants_sign_in == Some(true) {
            if !context.confirm_or_propose(id, IdentityChange::AddCurp { link: self.link }) {
                return Ok(Done::Empty);
            }
            context.state.people.update(id, Person::discard_proposal);
            establish_identity(context, id);
        }

        context.link_identifier(id, self.link);
        Ok(Done::Person(id))
    }
}

impl ApplyContext<'_> {
    /// Gives a person a token that belongs to nobody. A patient who had only a name keeps their
    /// bookings, even if the institution that registered them no longer covers them.
    pub(crate) fn link_identifier(&mut self, person: PersonId, link: Link) {
        let had_registrar = self.state.people.record(person).and_then(Person::registrar).is_some();

        self.state.people.link(person, link);
        self.emit(None, EventKind::PersonLinked { person, version: link.version.get() });
        if had_registrar {
            self.review_bases_of_patient(person);
        }
    }
}

/// Turns a provisional record that gets a CURP into a registered one.
fn establish_identity(context: &mut ApplyContext<'_>, person: PersonId) {
    if !context.has_provisional_authority(person) {
        return;
    }

    context.end_provisional_authority(person);
    context.mark_identified(person);

    let status = PersonStatus::Registered;
    context.state.people.update(person, |record| record.status = status);
    context.emit(None, EventKind::PersonRegistered { person, status });
}

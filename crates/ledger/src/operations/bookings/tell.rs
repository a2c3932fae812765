//! Remember that something about a person was told.

use crate::events::Happening;
use crate::model::{InstitutionCode, PersonId, Purpose};
use crate::outcome::Done;
use crate::refusal::Refusal;
use crate::state::Step;

/// Something about a person was told that needs no right of its own: to their own institution, or
/// to whoever knows the number of their booking. Nobody waits for this, and the person can see it.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct Tell {
    /// About whom.
    pub person: PersonId,
    /// To which institution, where one asked.
    pub institution: Option<InstitutionCode>,
    /// What for.
    pub purpose: Purpose,
}

impl Tell {
    /// Refusals, in order: [`Refusal::UnknownPerson`], [`Refusal::PersonErased`].
    pub(crate) fn apply(&self, step: &mut Step<'_>) -> Result<Done, Refusal> {
        let (person, _) = step.state.people.person(self.person)?;
        let (institution, purpose, basis) = (self.institution, self.purpose, None);
        step.happened(None, Happening::Disclosed { person, institution, purpose, basis });
        Ok(Done::Plain)
    }
}

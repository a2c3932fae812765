//! Record a read of personal data that needed no legal basis.

use crate::events::Happening;
use crate::model::{InstitutionCode, PersonId, Purpose};
use crate::outcome::Done;
use crate::refusal::Refusal;
use crate::state::Step;

/// Records a read by the person's own institution, or by a caller who knows their booking's ID. It
/// is journalled asynchronously, and the person can see it.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct Tell {
    /// The person whose data was read.
    pub person: PersonId,
    /// The institution that read it, if any.
    pub institution: Option<InstitutionCode>,
    /// The purpose of the read.
    pub purpose: Purpose,
}

impl Tell {
    /// Rejections, in order: [`Refusal::UnknownPerson`], [`Refusal::PersonErased`].
    pub(crate) fn apply(&self, step: &mut Step<'_>) -> Result<Done, Refusal> {
        let (person, _) = step.state.people.person(self.person)?;
        let (institution, purpose, basis) = (self.institution, self.purpose, None);
        step.happened(None, Happening::Disclosed { person, institution, purpose, basis });
        Ok(Done::Plain)
    }
}

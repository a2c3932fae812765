//! Show something about a person.

use crate::events::Happening;
use crate::model::{Deed, InstitutionCode, PersonId, Purpose};
use crate::outcome::Done;
use crate::refusal::Refusal;
use crate::state::Step;

/// Something about a person is shown to somebody: agreed on and journalled before it is, so that
/// the person can see who looked and by what right.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct Disclose {
    /// About whom.
    pub person: PersonId,
    /// To which institution; none for those who [look in their own
    /// right](crate::words::Role::looks_in_own_right).
    pub institution: Option<InstitutionCode>,
    /// What for.
    pub purpose: Purpose,
}

impl Disclose {
    /// Refusals, in order: [`Refusal::UnknownPerson`], [`Refusal::PersonErased`], what the law has
    /// against it, which is journalled whoever asks, [`Refusal::RoleMissing`]. Without a policy
    /// nobody's right to look on behalf of no institution is judged.
    pub(crate) fn apply(&self, step: &mut Step<'_>) -> Result<Done, Refusal> {
        let (person, _) = step.state.people.person(self.person)?;
        let basis = match self.institution {
            Some(institution) => {
                let (deed, now) = (Deed::Disclose, step.moment);
                step.state.permitted(person, institution, deed, self.purpose, now)?
            }
            None if self.is_out_of_place(step) => return Err(Refusal::RoleMissing),
            None => None,
        };
        step.author.ok_or(Refusal::RoleMissing)?;

        let (institution, purpose) = (self.institution, self.purpose);
        step.happened(None, Happening::Disclosed { person, institution, purpose, basis });
        Ok(Done::Plain)
    }

    /// Whether somebody whose right is their institution's looks without one.
    fn is_out_of_place(&self, step: &Step<'_>) -> bool {
        let judged = step.state.permissions.policy().is_some();
        judged && !step.author.is_some_and(|author| author.role.looks_in_own_right())
    }
}

impl Step<'_> {
    /// Somebody is told under which number a person is filed. Everything about them can be asked
    /// for by it, so that they see who was told.
    pub(crate) fn number_told(&mut self, person: PersonId) {
        let (institution, purpose, basis) = (None, Purpose::Availability, None);
        self.happened(None, Happening::Disclosed { person, institution, purpose, basis });
    }
}

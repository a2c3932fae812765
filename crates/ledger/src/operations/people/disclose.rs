//! Record a disclosure of personal data.

use crate::events::Happening;
use crate::model::{Deed, InstitutionCode, PersonId, Purpose};
use crate::outcome::Done;
use crate::refusal::Refusal;
use crate::state::Step;

/// Authorises and journals a disclosure before the data is shown, so that the person can see who
/// accessed it and on what legal basis.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct Disclose {
    /// The person whose data is disclosed.
    pub person: PersonId,
    /// The receiving institution; `None` for roles that [read without
    /// one](crate::words::Role::looks_in_own_right).
    pub institution: Option<InstitutionCode>,
    /// The purpose of the disclosure.
    pub purpose: Purpose,
}

impl Disclose {
    /// Rejections, in order: [`Refusal::UnknownPerson`], [`Refusal::PersonErased`], a legal denial
    /// (journalled for any caller), [`Refusal::RoleMissing`]. Without a policy, the role of a
    /// caller who names no institution is not checked.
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

    /// Whether the caller's role may read only on behalf of an institution.
    fn is_out_of_place(&self, step: &Step<'_>) -> bool {
        let judged = step.state.permissions.policy().is_some();
        judged && !step.author.is_some_and(|author| author.role.looks_in_own_right())
    }
}

impl Step<'_> {
    /// Records that a person's ID was revealed to the caller. It counts as a disclosure, because
    /// the ID is the key to all of their data.
    pub(crate) fn number_told(&mut self, person: PersonId) {
        let (institution, purpose, basis) = (None, Purpose::Availability, None);
        self.happened(None, Happening::Disclosed { person, institution, purpose, basis });
    }
}

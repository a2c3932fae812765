//! Record a death, or undo a mistaken death record.

use crate::events::Happening;
use crate::limits::REASON_BYTES_MAX;
use crate::model::{PersonId, Text};
use crate::outcome::Done;
use crate::refusal::Refusal;
use crate::state::Step;

/// Records a death, which ends the person's referrals and holds and prevents new ones. With
/// `mistake`, it undoes the record: the person can book again, but nothing that was released is
/// restored.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct RecordDeath {
    /// The person.
    pub person: PersonId,
    /// The explanation of the mistake, to undo a death record.
    pub mistake: Option<Text<REASON_BYTES_MAX>>,
}

impl RecordDeath {
    /// Idempotent. Rejections, in order: [`Refusal::UnknownPerson`], [`Refusal::PersonErased`],
    /// [`Refusal::ReasonMissing`].
    pub(crate) fn apply(&self, step: &mut Step<'_>) -> Result<Done, Refusal> {
        let (person, known) = step.state.people.person(self.person)?;
        let had_died = known.has_died();
        match &self.mistake {
            Some(reason) if reason.is_empty() => return Err(Refusal::ReasonMissing),
            Some(reason) if had_died => {
                step.state.people.update(person, |known| known.put_death(None));
                let mistake = Some(reason.clone());
                step.happened(None, Happening::PersonDied { person, mistake });
            }
            None if !had_died => step.died(person),
            _ => {}
        }
        Ok(Done::Person(person))
    }
}

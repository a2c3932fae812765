//! Somebody has died, or that was recorded by mistake.

use crate::events::Happening;
use crate::limits::REASON_BYTES_MAX;
use crate::model::{PersonId, Text};
use crate::outcome::Done;
use crate::refusal::Refusal;
use crate::state::Step;

/// Somebody has died: nothing is sought for them any more, and no place is taken. Or it was
/// recorded by mistake, and they can be booked again; what was given up for it stays so.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct RecordDeath {
    /// Who.
    pub person: PersonId,
    /// Why it was recorded, where that was a mistake.
    pub mistake: Option<Text<REASON_BYTES_MAX>>,
}

impl RecordDeath {
    /// Said again, it is done. Refusals, in order: [`Refusal::UnknownPerson`],
    /// [`Refusal::PersonErased`], [`Refusal::ReasonMissing`].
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

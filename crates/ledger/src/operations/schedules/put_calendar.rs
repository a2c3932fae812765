//! Give a calendar an address, or end it.

use crate::model::{Calendar, CalendarOwner};
use crate::state::Step;
use crate::{Done, Happening, Refusal, Shown};

/// A calendar gets a secret address, or none. The one that it had ends either way.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible)]
pub struct PutCalendar {
    /// Whose.
    pub owner: CalendarOwner,
    /// SHA-256 of the secret.
    pub hash: Option<[u8; 32]>,
}

impl PutCalendar {
    /// Refusals, in order: [`Refusal::UnknownService`], [`Refusal::UnknownPerson`],
    /// [`Refusal::PersonErased`].
    pub(crate) fn apply(&self, step: &mut Step<'_>) -> Result<Done, Refusal> {
        let author = step.author.ok_or(Refusal::RoleMissing)?;
        let (owner, facility) = match self.owner {
            CalendarOwner::AtService { service } => {
                let known = step.state.services.get(service.0.into());
                (self.owner, Some(known.ok_or(Refusal::UnknownService)?.facility))
            }
            CalendarOwner::OfPerson { person } => {
                (CalendarOwner::OfPerson { person: step.state.people.person(person)?.0 }, None)
            }
        };

        let calendar = self.hash.map(|hash| Calendar { hash, author });
        step.state.calendars.put(owner, calendar);
        step.happened(facility, Happening::Shown(Shown::CalendarPut { owner, calendar }));
        Ok(Done::Plain)
    }
}

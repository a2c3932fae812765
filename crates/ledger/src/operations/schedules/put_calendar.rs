//! Create, replace or remove a calendar feed.

use crate::model::{Calendar, CalendarOwner};
use crate::state::Step;
use crate::{Done, Happening, Refusal, Shown};

/// Sets or removes a calendar feed's secret URL. The previous URL stops working in either case.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible)]
pub struct PutCalendar {
    /// The feed's owner.
    pub owner: CalendarOwner,
    /// SHA-256 of the secret; `None` removes the feed.
    pub hash: Option<[u8; 32]>,
}

impl PutCalendar {
    /// Rejections, in order: [`Refusal::UnknownService`], [`Refusal::UnknownPerson`],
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

//! Leave the waiting list of a service.

use crate::model::{Ending, PersonId, ServiceId};
use crate::state::Step;
use crate::{Done, Refusal, Scheduled};

/// Somebody waits no longer, and what is held for them is free. The cluster itself asks for it
/// where they wait in vain.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct LeaveWaiting {
    /// At which service.
    pub service: ServiceId,
    /// Who.
    pub person: PersonId,
}

impl LeaveWaiting {
    /// Refusals, in order: [`Refusal::UnknownService`], [`Refusal::OtherPerson`],
    /// [`Refusal::NotWaiting`], [`Refusal::NotYours`].
    pub(crate) fn apply(&self, step: &mut Step<'_>) -> Result<Done, Refusal> {
        let service = self.service;
        let known = step.state.services.get(u64::from(service.0)).ok_or(Refusal::UnknownService)?;
        step.judge_named(Some(self.person))?;
        let waiter = step.state.waiter(known, self.person).ok_or(Refusal::NotWaiting)?;
        if !step.state.waits_in_vain(service, waiter, step.moment) {
            step.judge_waiter(known, waiter)?;
        }
        let (person, hold) = (waiter.person, step.state.held_for(waiter, step.moment));

        if let Some(hold) = hold {
            step.end(hold, Ending::Released);
        }
        step.scheduled(Scheduled::Left { service, person });
        Ok(Done::Plain)
    }
}

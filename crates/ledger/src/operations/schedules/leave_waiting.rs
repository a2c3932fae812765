//! Leave the waiting list of a service.

use crate::model::{Ending, PersonId, ServiceId};
use crate::state::Step;
use crate::{Done, Refusal, Scheduled};

/// Removes a patient from the waiting list and releases their offer. The cluster also issues it for
/// exhausted entries.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct LeaveWaiting {
    /// The service.
    pub service: ServiceId,
    /// The patient.
    pub person: PersonId,
}

impl LeaveWaiting {
    /// Rejections, in order: [`Refusal::UnknownService`], [`Refusal::OtherPerson`],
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

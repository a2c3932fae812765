//! Enter the waiting list of a service.

use crate::limits::{WAITERS_MAX, WAITING_SECONDS_MAX};
use crate::model::{Moment, PersonId, ServiceId, Waiter};
use crate::state::Step;
use crate::{Bound, Done, Refusal, Scheduled};
use alloc::vec::Vec;

/// Somebody waits for a slot within some time. Who waits already keeps their turn and changes that
/// time.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct JoinWaiting {
    /// At which service.
    pub service: ServiceId,
    /// Who.
    pub person: PersonId,
    /// For a slot that begins from this moment on.
    pub earliest: Moment,
    /// And before this one; a year ahead, where it is later.
    pub latest: Moment,
}

impl JoinWaiting {
    /// Refusals, in order: those of a [clinic](crate::state::State::clinic),
    /// [`Refusal::OtherPerson`], [`Refusal::UnknownPerson`], [`Refusal::PersonErased`],
    /// [`Refusal::PersonDied`], what the law has against a booking there now,
    /// [`Refusal::NotYours`], [`Refusal::OutOfBounds`].
    pub(crate) fn apply(&self, step: &mut Step<'_>) -> Result<Done, Refusal> {
        let (Self { service, person, earliest, latest }, now) = (self.clone(), step.moment);
        let author = step.author.ok_or(Refusal::RoleMissing)?;
        let known = step.state.clinic(service)?;
        step.judge_named(Some(person))?;
        step.state.may_wait(service, person, now)?;
        let latest = latest.min(now.plus_seconds(WAITING_SECONDS_MAX));
        let waiter = match step.state.waiter(known, person) {
            Some(waiter) => {
                step.judge_waiter(known, waiter)?;
                Waiter { earliest, latest, ..waiter.clone() }
            }
            None if known.waiters().len() >= WAITERS_MAX => {
                return Err(Refusal::OutOfBounds { bound: Bound::Waiters });
            }
            None => Waiter {
                person,
                author,
                since: now,
                earliest,
                latest,
                offered: Vec::new(),
                hold: None,
            },
        };
        if latest <= waiter.wants_from(now) {
            return Err(Refusal::OutOfBounds { bound: Bound::WaitingTime });
        }

        step.scheduled(Scheduled::Waiting { service, waiter });
        Ok(Done::Plain)
    }
}

//! Join the waiting list of a service.

use crate::limits::{WAITERS_MAX, WAITING_SECONDS_MAX};
use crate::model::{Moment, PersonId, ServiceId, Waiter};
use crate::state::Step;
use crate::{Bound, Done, Refusal, Scheduled};
use alloc::vec::Vec;

/// Adds a patient to the waiting list for a time window. An existing entry keeps its position and
/// gets the new window.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct JoinWaiting {
    /// The service.
    pub service: ServiceId,
    /// The patient.
    pub person: PersonId,
    /// The earliest acceptable slot start (inclusive).
    pub earliest: Moment,
    /// The latest acceptable slot start (exclusive), capped at a year ahead.
    pub latest: Moment,
}

impl JoinWaiting {
    /// Rejections, in order: those of a [clinic](crate::state::State::clinic),
    /// [`Refusal::OtherPerson`], [`Refusal::UnknownPerson`], [`Refusal::PersonErased`],
    /// [`Refusal::PersonDied`], a legal denial of booking there now, [`Refusal::NotYours`],
    /// [`Refusal::OutOfBounds`].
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

//! Issue, renew, replace, suspend or revoke a credential.

use crate::bound::Bound;
use crate::model::{Credential, CredentialStatus, Day, Moment, PersonId, Policy, Standing};
use crate::outcome::Done;
use crate::refusal::Refusal;
use crate::state::Step;

/// Changes a person's credential. The gateway signs and prints credentials from this record. Only
/// the newest credential is valid.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct ChangeCredential {
    /// The credential's holder.
    pub person: PersonId,
    /// The change to make.
    pub change: CredentialChange,
}

/// A change to a credential.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible)]
pub enum CredentialChange {
    /// Issue the first credential, if enrolment is open for the year of birth. The year is checked
    /// but not stored.
    Issue {
        /// The year of birth.
        born: u16,
    },
    /// Issue the next credential because the current one is expiring.
    Renew,
    /// Issue the next credential because the current one was lost.
    Replace,
    /// Make the credential temporarily invalid.
    Suspend,
    /// Make a suspended credential valid again.
    Reinstate,
    /// Make the credential permanently invalid.
    Revoke,
}

impl ChangeCredential {
    /// Rejections, in order: [`Refusal::UnknownPerson`], [`Refusal::PersonErased`],
    /// [`Refusal::PersonTemporary`], [`Refusal::CredentialIs`], [`Refusal::CohortClosed`],
    /// [`Refusal::OutOfBounds`].
    pub(crate) fn apply(&self, step: &mut Step<'_>) -> Result<Done, Refusal> {
        let (id, person) = step.state.people.person(self.person)?;
        if person.standing != Standing::Registered {
            return Err(Refusal::PersonTemporary);
        }
        let (held, today) = (person.credential, Day::of(step.moment));
        let next = self.next(step, held, today)?;

        step.state.people.forget_voided(today);
        if let Some(held) = held.filter(|held| today < held.until) {
            let good =
                next.generation == held.generation && next.status == CredentialStatus::Active;
            if good {
                step.state.people.unvoid(id, held.generation, held.until);
            } else {
                step.state.people.void(id, held.generation, held.until);
            }
        }
        step.put_credential(id, next);
        Ok(Done::Plain)
    }

    /// Returns the credential after the change.
    fn next(
        &self,
        step: &Step<'_>,
        held: Option<Credential>,
        today: Day,
    ) -> Result<Credential, Refusal> {
        use CredentialStatus::{Active, Revoked, Suspended};
        let wrong = Refusal::CredentialIs { status: held.map(|held| held.status) };
        let with = |status| held.map(|held| Credential { status, ..held });
        let status = held.map(|held| held.status);
        match (self.change, status) {
            (CredentialChange::Issue { born }, None | Some(Revoked)) => {
                let policy = step.state.permissions.policy().map(|(_, policy)| policy);
                judge_cohort(policy, born, step.moment)?;
                new(step, held, today)
            }
            // A lost card is suspended first, and can be replaced without being reinstated.
            (CredentialChange::Renew, Some(Active))
            | (CredentialChange::Replace, Some(Active | Suspended)) => new(step, held, today),
            (CredentialChange::Suspend, Some(Active)) => with(Suspended).ok_or(wrong),
            (CredentialChange::Reinstate, Some(Suspended)) => with(Active).ok_or(wrong),
            (CredentialChange::Revoke, Some(Active | Suspended)) => with(Revoked).ok_or(wrong),
            _ => Err(wrong),
        }
    }
}

/// Returns the next credential, valid from today.
fn new(step: &Step<'_>, held: Option<Credential>, today: Day) -> Result<Credential, Refusal> {
    let generation = held.map_or(0, |held| held.generation).checked_add(1);
    let generation = generation.ok_or(Refusal::OutOfBounds { bound: Bound::Generations })?;
    let policy = step.state.permissions.policy();
    let days = policy.map_or(0, |(_, policy)| policy.credential_days);
    let until = Day(today.0.saturating_add(days).min(Day::MAX.0 - 1));
    Ok(Credential { generation, until, status: CredentialStatus::Active })
}

/// Checks that enrolment is open for this year of birth.
fn judge_cohort(policy: Option<&Policy>, born: u16, now: Moment) -> Result<(), Refusal> {
    let cohorts = policy.map_or(&[][..], |policy| &policy.cohorts);
    let theirs = cohorts.iter().filter(|c| (c.born_from..=c.born_through).contains(&born));
    let opens = theirs.map(|cohort| cohort.opens).min().unwrap_or(Moment::MAX);
    if opens <= now { Ok(()) } else { Err(Refusal::CohortClosed { opens }) }
}

//! Issue, renew, replace, suspend or revoke a credential.

use crate::bound::Bound;
use crate::model::{Credential, CredentialStatus, Day, Moment, PersonId, Policy, Standing};
use crate::outcome::Done;
use crate::refusal::Refusal;
use crate::state::Step;

/// Changes somebody's credential. What is signed and printed is made at the edge from what stands
/// here; the newest credential is the only good one.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct ChangeCredential {
    /// Whose.
    pub person: PersonId,
    /// How.
    pub change: CredentialChange,
}

/// How a credential changes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible)]
pub enum CredentialChange {
    /// The first one, when those of that year of birth may enrol. The year is judged and not kept.
    Issue {
        /// The year of birth.
        born: u16,
    },
    /// The next one, since the last one runs out.
    Renew,
    /// The next one, since the last one was lost.
    Replace,
    /// It is not good for now.
    Suspend,
    /// It is good again.
    Reinstate,
    /// It is good no more.
    Revoke,
}

impl ChangeCredential {
    /// Refusals, in order: [`Refusal::UnknownPerson`], [`Refusal::PersonErased`],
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

    /// The credential as it will be.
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
            // A lost card is suspended first, and never made good again to be replaced.
            (CredentialChange::Renew, Some(Active))
            | (CredentialChange::Replace, Some(Active | Suspended)) => new(step, held, today),
            (CredentialChange::Suspend, Some(Active)) => with(Suspended).ok_or(wrong),
            (CredentialChange::Reinstate, Some(Suspended)) => with(Active).ok_or(wrong),
            (CredentialChange::Revoke, Some(Active | Suspended)) => with(Revoked).ok_or(wrong),
            _ => Err(wrong),
        }
    }
}

/// The next credential, good from today on.
fn new(step: &Step<'_>, held: Option<Credential>, today: Day) -> Result<Credential, Refusal> {
    let generation = held.map_or(0, |held| held.generation).checked_add(1);
    let generation = generation.ok_or(Refusal::OutOfBounds { bound: Bound::Generations })?;
    let policy = step.state.permissions.policy();
    let days = policy.map_or(0, |(_, policy)| policy.credential_days);
    let until = Day(today.0.saturating_add(days).min(Day::MAX.0 - 1));
    Ok(Credential { generation, until, status: CredentialStatus::Active })
}

/// Whether those of this year of birth may enrol.
fn judge_cohort(policy: Option<&Policy>, born: u16, now: Moment) -> Result<(), Refusal> {
    let cohorts = policy.map_or(&[][..], |policy| &policy.cohorts);
    let theirs = cohorts.iter().filter(|c| (c.born_from..=c.born_through).contains(&born));
    let opens = theirs.map(|cohort| cohort.opens).min().unwrap_or(Moment::MAX);
    if opens <= now { Ok(()) } else { Err(Refusal::CohortClosed { opens }) }
}

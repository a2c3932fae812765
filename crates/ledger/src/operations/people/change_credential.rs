//! Issue, renew, replace, suspend or revoke a credential.

use crate::limit_kind::Limit;
use crate::model::{Credential, CredentialStatus, Day, Moment, PersonId, PersonStatus, Policy};
use crate::outcome::Done;
use crate::rejection::Rejection;
use crate::state::ApplyContext;

/// Changes a person's credential (health card). The gateway signs and prints cards from the
/// resulting record. Only the newest card is valid.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct ChangeCredential {
    /// The credential's holder.
    pub person: PersonId,
    /// The change to make.
    pub change: CredentialChange,
}

/// A change to a credential.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub enum CredentialChange {
    /// Issue the person's first credential, if the policy already allows that for their year of
    /// birth. The year is checked but not stored.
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
    /// Rejections, in order: [`Rejection::UnknownPerson`], [`Rejection::PersonErased`],
    /// [`Rejection::PersonTemporary`], [`Rejection::CredentialIs`], [`Rejection::CohortClosed`],
    /// [`Rejection::OutOfBounds`].
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        let (id, person) = context.state.people.person(self.person)?;
        if person.status != PersonStatus::Registered {
            return Err(Rejection::PersonTemporary);
        }
        let current = person.credential;
        let today = Day::from_moment(context.moment);
        let next = self.changed_credential(context, current, today)?;

        context.state.people.evict_expired_revocations(today);
        if let Some(current) = current.filter(|current| today < current.until) {
            let stays_valid =
                next.generation == current.generation && next.status == CredentialStatus::Active;
            if stays_valid {
                context.state.people.remove_revocation(id, current.generation, current.until);
            } else {
                context.state.people.add_revocation(id, current.generation, current.until);
            }
        }
        context.put_credential(id, next);
        Ok(Done::Empty)
    }

    /// Returns the credential after the change.
    fn changed_credential(
        &self,
        context: &ApplyContext<'_>,
        current: Option<Credential>,
        today: Day,
    ) -> Result<Credential, Rejection> {
        use CredentialStatus::{Active, Revoked, Suspended};
        let wrong_status =
            Rejection::CredentialIs { status: current.map(|current| current.status) };
        let with = |status| current.map(|current| Credential { status, ..current });
        let status = current.map(|current| current.status);
        match (self.change, status) {
            (CredentialChange::Issue { born }, None | Some(Revoked)) => {
                let policy = context.state.legal_bases.policy().map(|(_, policy)| policy);
                check_enrolment_open(policy, born, context.moment)?;
                issue_next_credential(context, current, today)
            }
            // A lost card is suspended first, and can be replaced without being reinstated.
            (CredentialChange::Renew, Some(Active))
            | (CredentialChange::Replace, Some(Active | Suspended)) => {
                issue_next_credential(context, current, today)
            }
            (CredentialChange::Suspend, Some(Active)) => with(Suspended).ok_or(wrong_status),
            (CredentialChange::Reinstate, Some(Suspended)) => with(Active).ok_or(wrong_status),
            (CredentialChange::Revoke, Some(Active | Suspended)) => {
                with(Revoked).ok_or(wrong_status)
            }
            _ => Err(wrong_status),
        }
    }
}

/// Returns a new credential with the next generation number, valid from today for the number of
/// days that the policy sets.
fn issue_next_credential(
    context: &ApplyContext<'_>,
    current: Option<Credential>,
    today: Day,
) -> Result<Credential, Rejection> {
    let generation = current
        .map_or(0, |current| current.generation)
        .checked_add(1)
        .ok_or(Rejection::OutOfBounds { bound: Limit::Generations })?;
    let policy = context.state.legal_bases.policy();
    let days = policy.map_or(0, |(_, policy)| policy.credential_days);
    let until = Day(today.0.saturating_add(days).min(Day::MAX.0 - 1));
    Ok(Credential { generation, until, status: CredentialStatus::Active })
}

/// Checks that the policy already allows issuing credentials to people born in this year.
fn check_enrolment_open(policy: Option<&Policy>, born: u16, now: Moment) -> Result<(), Rejection> {
    let cohorts = policy.map_or(&[][..], |policy| &policy.cohorts);
    let matching = cohorts.iter().filter(|c| (c.born_from..=c.born_through).contains(&born));
    let opens = matching.map(|cohort| cohort.opens).min().unwrap_or(Moment::MAX);
    if opens <= now { Ok(()) } else { Err(Rejection::CohortClosed { opens }) }
}

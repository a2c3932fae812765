//! Credentials: issuing, suspending and revoking.

use crate::model::Model;
use ledger::model::{Credential, CredentialStatus, Day, Moment, PersonId, Standing};
use ledger::operations::{ChangeCredential, CredentialChange};
use ledger::{Done, Refusal};
use std::collections::BTreeSet;

impl Model {
    pub(crate) fn change_credential(&mut self, act: &ChangeCredential) -> Result<Done, Refusal> {
        let id = self.who(act.person)?;
        if self.people[&id].standing != Standing::Registered {
            return Err(Refusal::PersonTemporary);
        }
        let held = self.people[&id].credential;
        let status = held.map(|held| held.status);
        let (active, suspended) =
            (status == Some(CredentialStatus::Active), status == Some(CredentialStatus::Suspended));
        let fits = match act.change {
            CredentialChange::Issue { .. } => !active && !suspended,
            CredentialChange::Renew | CredentialChange::Suspend => active,
            CredentialChange::Replace => active || suspended,
            CredentialChange::Reinstate => suspended,
            CredentialChange::Revoke => active || suspended,
        };
        if !fits {
            return Err(Refusal::CredentialIs { status });
        }
        if let CredentialChange::Issue { born } = act.change {
            self.may_enrol(born)?;
        }
        let next = match act.change {
            CredentialChange::Suspend => CredentialStatus::Suspended,
            CredentialChange::Revoke => CredentialStatus::Revoked,
            CredentialChange::Reinstate => CredentialStatus::Active,
            _ => return Ok(self.next_credential(id, held)),
        };
        self.set_status(id, next);
        Ok(Done::Plain)
    }

    fn next_credential(&mut self, id: PersonId, held: Option<Credential>) -> Done {
        if let Some(held) = held {
            self.voided.insert((held.until, id, held.generation));
        }
        let days = self.policies.last().map_or(0, |policy| policy.credential_days);
        let until = u32::from(Day::of(self.moment).0) + u32::from(days);
        let credential = Credential {
            generation: held.map_or(1, |held| held.generation + 1),
            until: Day(until.min(u32::from(u16::MAX) - 1) as u16),
            status: CredentialStatus::Active,
        };
        self.change_person(id, |person| person.credential = Some(credential));
        Done::Plain
    }

    fn set_status(&mut self, id: PersonId, status: CredentialStatus) {
        let Some(held) = self.people.get(&id).and_then(|person| person.credential) else { return };
        let entry = (held.until, id, held.generation);
        if status == CredentialStatus::Active {
            self.voided.remove(&entry);
        } else {
            self.voided.insert(entry);
        }
        self.change_person(id, |person| person.credential = Some(Credential { status, ..held }));
    }

    /// Revokes a person's credential, if they have one.
    pub(crate) fn void_credential(&mut self, id: PersonId) {
        self.set_status(id, CredentialStatus::Revoked);
    }

    /// Returns the credentials that today's revocation list must contain.
    #[must_use]
    pub fn void_today(&self) -> BTreeSet<(Day, PersonId, u16)> {
        let today = Day::of(self.moment);
        self.voided.iter().filter(|(until, _, _)| today < *until).copied().collect()
    }

    fn may_enrol(&self, born: u16) -> Result<(), Refusal> {
        let cohorts = self.policies.last().map_or(&[][..], |policy| &policy.cohorts);
        let theirs = cohorts.iter().filter(|c| c.born_from <= born && born <= c.born_through);
        let opens = theirs.map(|cohort| cohort.opens).min().unwrap_or(Moment::MAX);
        if opens > self.moment { Err(Refusal::CohortClosed { opens }) } else { Ok(()) }
    }
}

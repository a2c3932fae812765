//! How often somebody may: one budget for everybody, and one for each caller, each institution, and
//! each address of those who prove nothing.

use super::Proof;
use super::origin::Origin;
use crate::complaint::Complaint;
use crate::limits::{CALLERS_MAX, CALLERS_TIDY_INTERVAL};
use crate::settings::{Budget, Settings};
use governor::clock::{Clock, DefaultClock, QuantaInstant};
use governor::{
    DefaultDirectRateLimiter, DefaultKeyedRateLimiter, InsufficientCapacity, NotUntil, Quota,
    RateLimiter,
};
use ledger::words::{Author, InstitutionCode};
use std::hash::Hash;
use std::net::IpAddr;
use std::num::NonZeroU32;
use std::sync::Mutex;
use std::time::{Duration, Instant};
use wire::v1::ErrorReason;

/// Who pays for what is asked: whoever proved who they are, and everybody else by their address.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Payer {
    pub(super) who: Counted,
    institution: Option<InstitutionCode>,
}

/// What tells one caller from another.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) enum Counted {
    Caller(Author),
    Address(IpAddr),
}

impl Payer {
    /// Who pays for a call.
    pub fn of(proof: &Proof, origin: &Origin) -> Self {
        match proof.caller() {
            Some(caller) => {
                let by_code = || InstitutionCode::parse(caller.facility?.institution());
                let institution = caller.institution.or_else(by_code);
                Self { who: Counted::Caller(caller.author), institution }
            }
            None => Self { who: Counted::Address(origin.network()), institution: None },
        }
    }
}

impl Default for Payer {
    fn default() -> Self {
        Self::of(&Proof::Nothing, &Origin::default())
    }
}

/// The budgets of everybody.
pub(crate) struct Budgets {
    clock: DefaultClock,
    all: DefaultDirectRateLimiter,
    /// Of those with a login: no number of others crowds them out.
    callers: DefaultKeyedRateLimiter<Option<Author>>,
    institutions: DefaultKeyedRateLimiter<InstitutionCode>,
    addresses: DefaultKeyedRateLimiter<Option<IpAddr>>,
    tidied: Mutex<Instant>,
}

impl Budgets {
    /// Full budgets.
    pub fn new(settings: &Settings) -> Self {
        let per_caller = quota(settings.budget_per_caller);
        Self {
            clock: DefaultClock::default(),
            all: RateLimiter::direct(quota(settings.budget)),
            callers: RateLimiter::keyed(per_caller),
            institutions: RateLimiter::keyed(quota(settings.budget_per_institution)),
            addresses: RateLimiter::keyed(per_caller),
            tidied: Mutex::new(Instant::now()),
        }
    }

    /// Takes this many commands from the caller's budget, their institution's, and everybody's. The
    /// caller's comes first: what it refuses costs nobody else anything.
    pub fn take(&self, payer: Payer, commands: u32) -> Result<(), Complaint> {
        let Some(commands) = NonZeroU32::new(commands) else {
            return Ok(());
        };
        self.tidy();
        match payer.who {
            Counted::Caller(author) => self.take_from(&self.callers, author, commands)?,
            Counted::Address(address) => self.take_from(&self.addresses, address, commands)?,
        }
        if let Some(institution) = payer.institution {
            self.judge(self.institutions.check_key_n(&institution, commands))?;
        }
        self.judge(self.all.check_n(commands))
    }

    /// Takes them from one budget of many. Whoever is new beyond the bound shares one with the
    /// others of their kind.
    fn take_from<K: Copy + Eq + Hash>(
        &self,
        budgets: &DefaultKeyedRateLimiter<Option<K>>,
        key: K,
        commands: NonZeroU32,
    ) -> Result<(), Complaint> {
        let full = budgets.len() >= CALLERS_MAX;
        self.judge(budgets.check_key_n(&Some(key).filter(|_| !full), commands))
    }

    fn judge(
        &self,
        taken: Result<Result<(), NotUntil<QuantaInstant>>, InsufficientCapacity>,
    ) -> Result<(), Complaint> {
        let after = match taken {
            Ok(Ok(())) => return Ok(()),
            Ok(Err(not)) => not.wait_time_from(self.clock.now()),
            Err(_) => Duration::from_secs(1),
        };
        Err(Complaint::until(ErrorReason::RateLimited, after))
    }

    /// Forgets callers whose budget is full again, now and then: the tables would only grow.
    fn tidy(&self) {
        let Ok(mut tidied) = self.tidied.try_lock() else {
            return;
        };
        if tidied.elapsed() >= CALLERS_TIDY_INTERVAL {
            *tidied = Instant::now();
            self.callers.retain_recent();
            self.callers.shrink_to_fit();
            self.institutions.retain_recent();
            self.addresses.retain_recent();
            self.addresses.shrink_to_fit();
        }
    }
}

fn quota(budget: Budget) -> Quota {
    Quota::per_second(budget.per_second).allow_burst(budget.burst)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::limits::BATCH_MAX;
    use ledger::words::Role;

    #[test]
    fn a_budget_ends_for_one_caller_and_for_all() {
        let small = |commands| {
            let commands = NonZeroU32::new(commands).expect("not zero");
            Budget { per_second: commands, burst: commands }
        };
        let budgets = Budgets::new(&Settings {
            budget: small(10),
            budget_per_caller: small(4),
            ..Settings::default()
        });
        let caller = |last| Payer {
            who: Counted::Address(IpAddr::from([127, 0, 0, last])),
            institution: None,
        };
        let limited = |taken: Result<(), Complaint>| {
            taken.is_err_and(|error| error.reason() == ErrorReason::RateLimited)
        };
        assert_eq!(budgets.take(caller(1), 4), Ok(()));
        for _ in 0..20 {
            assert!(limited(budgets.take(caller(1), 1)));
        }
        assert_eq!(budgets.take(caller(2), 4), Ok(()));
        assert!(limited(budgets.take(caller(3), 4)), "everybody's budget is used up");
        assert_eq!(budgets.take(caller(1), 0), Ok(()));
        let budgets = Budgets::new(&Settings {
            budget_per_caller: small(4),
            budget_per_institution: small(6),
            ..Settings::default()
        });
        let clerk = |principal, code| {
            let who = Counted::Caller(Author { principal, role: Role::Desk });
            Payer { who, institution: InstitutionCode::parse(code) }
        };
        assert_eq!(budgets.take(clerk(1, "IMS"), 4), Ok(()));
        assert!(limited(budgets.take(clerk(2, "IMS"), 4)), "their institution's is used up");
        assert_eq!(budgets.take(clerk(3, "IST"), 4), Ok(()));
        let least = Budget::per_second(NonZeroU32::MIN);
        let budgets = Budgets::new(&Settings { budget_per_caller: least, ..Settings::default() });
        assert_eq!(budgets.take(caller(1), BATCH_MAX as u32), Ok(()), "a message goes through");
    }
}

//! What must hold in every state, one promise a file. Checked over every record after every step
//! of tests and simulations, and by a slow patrol in production.

mod conservation;
mod deadlines;
mod directory;
mod permissions;
mod referrals;

use crate::digest::Digest;
use crate::model::{AgendaId, Clues, CommitmentId, ReferralId, ServiceId};
use crate::state::State;
use core::fmt;

/// A promise that does not hold.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Violation {
    /// A ward's commitments are not those that say they are there.
    WardMiscounts(ServiceId),
    /// A slot's commitments are not those that say they are there.
    AgendaMiscounts(AgendaId),
    /// What there is to be had of a service is not what is seen of it at a glance.
    VacancyMisfiled(ServiceId),
    /// A live commitment's place does not know it.
    Homeless(CommitmentId),
    /// A deadline belongs to nothing, or something that falls due has none.
    DeadlineLost(Option<CommitmentId>),
    /// A hold or booking is not filed under whom it is for, or something else is.
    HoldsMisfiled,
    /// An ended commitment is not among those to be forgotten, or the reverse.
    EndedMiscounted,
    /// A code leads to a facility that does not have it, or the reverse.
    DirectoryWrong(Clues),
    /// A link does not lead to its person, or to somebody who does not have it.
    PeopleMisfiled,
    /// A consent, order, request or booking that waits for a word is not where it is looked for.
    PapersMisfiled,
    /// An envelope is not filed under whom it identifies, or envelopes are miscounted.
    EnvelopesMisfiled,
    /// A live commitment across institutions rests on nothing.
    Baseless(CommitmentId),
    /// A referral has no clock.
    ReferralStuck(ReferralId),
    /// A referral has offers that cannot be.
    OffersWrong(ReferralId),
    /// A referral and the place it lives from do not name each other, or stand differently.
    ReferralAstray(ReferralId),
    /// A referral is not where it is looked for.
    ReferralsMisfiled,
    /// Ended tokens are not in the order in which they are forgotten.
    LoginsMisfiled,
    /// The digest kept up with the writes is not that of the records.
    DigestDrifted {
        /// Kept up.
        kept: Digest,
        /// Of the records.
        records: Digest,
    },
}

impl fmt::Display for Violation {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::WardMiscounts(id) => write!(f, "the ward of service {id} miscounts"),
            Self::AgendaMiscounts(id) => write!(f, "agenda {id} miscounts"),
            Self::VacancyMisfiled(id) => write!(f, "the vacancy of service {id} is misfiled"),
            Self::Homeless(id) => write!(f, "the place of commitment {id} does not know it"),
            Self::DeadlineLost(Some(id)) => write!(f, "the deadline of commitment {id} is lost"),
            Self::DeadlineLost(None) => f.write_str("a deadline belongs to nothing"),
            Self::HoldsMisfiled => f.write_str("a hold is misfiled"),
            Self::EndedMiscounted => f.write_str("ended commitments are miscounted"),
            Self::DirectoryWrong(clues) => write!(f, "code {clues} leads astray"),
            Self::PeopleMisfiled => f.write_str("a link leads astray"),
            Self::PapersMisfiled => f.write_str("a paper is misfiled"),
            Self::EnvelopesMisfiled => f.write_str("an envelope is misfiled"),
            Self::Baseless(id) => write!(f, "commitment {id} rests on no right"),
            Self::ReferralStuck(id) => write!(f, "referral {id} has no clock"),
            Self::OffersWrong(id) => write!(f, "the offers of referral {id} cannot be"),
            Self::ReferralAstray(id) => write!(f, "referral {id} and its place disagree"),
            Self::ReferralsMisfiled => f.write_str("a referral is misfiled"),
            Self::LoginsMisfiled => f.write_str("ended tokens are misfiled"),
            Self::DigestDrifted { kept, records } => {
                write!(f, "the digest is {:x}, but {:x} of the records", kept.0, records.0)
            }
        }
    }
}

impl core::error::Error for Violation {}

/// The first promise that does not hold.
pub(crate) fn first_violation(state: &State) -> Option<Violation> {
    conservation::check(state)
        .or_else(|| deadlines::check(state))
        .or_else(|| directory::check(state))
        .or_else(|| permissions::check(state))
        .or_else(|| referrals::check(state))
        .or_else(|| (!state.logins.is_filed()).then_some(Violation::LoginsMisfiled))
        .or_else(|| {
            let (kept, records) = (state.digest(), state.recomputed_digest());
            (kept != records).then_some(Violation::DigestDrifted { kept, records })
        })
}

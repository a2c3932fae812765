//! The invariants of the state, one per file. Tests and simulations check all records after every
//! step; production checks them in a slow background scan.

mod conservation;
mod deadlines;
mod directory;
mod permissions;
mod referrals;

use crate::digest::Digest;
use crate::model::{AgendaId, Clues, CommitmentId, ReferralId, ServiceId};
use crate::state::State;
use core::fmt;

/// A violated invariant.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Violation {
    /// A ward's index of commitments does not match the commitment records.
    WardMiscounts(ServiceId),
    /// An agenda's occupancy does not match the commitment records.
    AgendaMiscounts(AgendaId),
    /// A service's availability summary does not match the service.
    VacancyMisfiled(ServiceId),
    /// A live commitment is missing from its ward or agenda.
    Homeless(CommitmentId),
    /// The deadline index has an orphaned entry or lacks a required one.
    DeadlineLost(Option<CommitmentId>),
    /// The index of commitments by person has a missing or extra entry.
    HoldsMisfiled,
    /// The eviction queue does not match the ended commitments.
    EndedMiscounted,
    /// The directory of facility codes does not match the facility records.
    DirectoryWrong(Clues),
    /// The index of identifier tokens does not match the person records.
    PeopleMisfiled,
    /// A consent, order, consent request or undecided booking is indexed incorrectly.
    PapersMisfiled,
    /// The index of envelopes by person, or their total size, is wrong.
    EnvelopesMisfiled,
    /// A live cross-institution commitment has no valid legal basis.
    Baseless(CommitmentId),
    /// A referral has no timer.
    ReferralStuck(ReferralId),
    /// A referral's offers are inconsistent.
    OffersWrong(ReferralId),
    /// A referral and its commitment do not refer to each other, or their states disagree.
    ReferralAstray(ReferralId),
    /// A referral is indexed incorrectly.
    ReferralsMisfiled,
    /// The eviction order does not match the token revocations.
    LoginsMisfiled,
    /// The incrementally maintained digest differs from the recomputed one.
    DigestDrifted {
        /// The incrementally maintained digest.
        kept: Digest,
        /// The digest recomputed from the records.
        records: Digest,
    },
}

impl fmt::Display for Violation {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::WardMiscounts(id) => {
                write!(f, "the ward of service {id} does not match its commitments")
            }
            Self::AgendaMiscounts(id) => write!(f, "agenda {id} does not match its commitments"),
            Self::VacancyMisfiled(id) => {
                write!(f, "the availability summary of service {id} is wrong")
            }
            Self::Homeless(id) => write!(f, "commitment {id} is missing from its ward or agenda"),
            Self::DeadlineLost(Some(id)) => {
                write!(f, "commitment {id} is missing from the deadline index")
            }
            Self::DeadlineLost(None) => {
                f.write_str("the deadline index has an orphaned or missing entry")
            }
            Self::HoldsMisfiled => {
                f.write_str("the index of commitments by person is inconsistent")
            }
            Self::EndedMiscounted => {
                f.write_str("the eviction queue does not match the ended commitments")
            }
            Self::DirectoryWrong(clues) => {
                write!(f, "the directory entry of facility code {clues} is wrong")
            }
            Self::PeopleMisfiled => f.write_str("the index of identifier tokens is inconsistent"),
            Self::PapersMisfiled => f.write_str("the index of legal bases is inconsistent"),
            Self::EnvelopesMisfiled => f.write_str("the index of envelopes is inconsistent"),
            Self::Baseless(id) => write!(f, "commitment {id} has no valid legal basis"),
            Self::ReferralStuck(id) => write!(f, "referral {id} has no timer"),
            Self::OffersWrong(id) => write!(f, "the offers of referral {id} are inconsistent"),
            Self::ReferralAstray(id) => write!(f, "referral {id} and its commitment disagree"),
            Self::ReferralsMisfiled => f.write_str("the index of referrals is inconsistent"),
            Self::LoginsMisfiled => f.write_str("the index of token revocations is inconsistent"),
            Self::DigestDrifted { kept, records } => {
                write!(f, "the digest is {:x}, but recomputing it gives {:x}", kept.0, records.0)
            }
        }
    }
}

impl core::error::Error for Violation {}

/// Returns the first violated invariant.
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

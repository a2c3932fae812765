//! The invariants of the state, one per file. Tests and simulations check all records after every
//! step; production checks them in a slow background scan.

mod care;
mod conservation;
mod deadlines;
mod directory;
mod permissions;
mod referrals;

use crate::digest::Digest;
use crate::model::{AgendaId, Clues, CommitmentId, FacilityId, LineId, ReferralId, ServiceId};
use crate::state::State;
use core::fmt;

/// A violated invariant.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Violation {
    /// A ward's index of commitments does not match the commitment records.
    WardMismatch(ServiceId),
    /// An agenda's occupancy does not match the commitment records.
    AgendaMismatch(AgendaId),
    /// A service's availability summary does not match the service.
    AvailabilityMismatch(ServiceId),
    /// The index of the clinic worker's work does not match a service's schedule or waiting list.
    ClinicWorkMismatch(ServiceId),
    /// A live commitment is missing from its ward or agenda.
    UnindexedCommitment(CommitmentId),
    /// The deadline index has an orphaned entry or lacks a required one.
    DeadlineIndexMismatch(Option<CommitmentId>),
    /// The index of commitments by person or by sender has a missing or extra entry.
    OwnerIndexMismatch,
    /// The eviction queue does not match the ended commitments.
    EndedQueueMismatch,
    /// The directory of facility codes does not match the facility records.
    DirectoryMismatch(Clues),
    /// The index of identifier tokens does not match the person records.
    LinkIndexMismatch,
    /// A consent, order, consent request or undecided booking is indexed incorrectly.
    BasisIndexMismatch,
    /// The index of envelopes by person, or their total size, is wrong.
    EnvelopeIndexMismatch,
    /// A person's details or a case summary are indexed incorrectly, or are still stored although
    /// their person or case is gone.
    DetailsMismatch,
    /// A live cross-institution commitment has no valid legal basis.
    MissingBasis(CommitmentId),
    /// A referral has no timer.
    ReferralWithoutTimer(ReferralId),
    /// A referral's offers are inconsistent.
    InconsistentOffers(ReferralId),
    /// A referral and its commitment do not refer to each other, or their states disagree.
    ReferralCommitmentMismatch(ReferralId),
    /// A referral is indexed incorrectly.
    ReferralIndexMismatch,
    /// The index that orders token revocations for eviction does not match the stored revocations.
    RevocationIndexMismatch,
    /// The indexes of citizens' sessions do not match the sessions.
    SessionIndexMismatch,
    /// The indexes of accounts by username and by facility do not match the accounts.
    AccountIndexMismatch,
    /// A line is supplied or reserved beyond its packs, or its reservation would not end.
    InconsistentLine(LineId),
    /// A pharmacy has more packs reserved than on its shelf.
    StockOvercommitted(FacilityId),
    /// A study, line or document is indexed incorrectly, or outlives what it belongs to.
    CareIndexMismatch,
    /// The incrementally maintained digest differs from the recomputed one.
    DigestMismatch {
        /// The incrementally maintained digest.
        incremental: Digest,
        /// The digest recomputed from the records.
        recomputed: Digest,
    },
}

impl fmt::Display for Violation {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::WardMismatch(id) => {
                write!(f, "the ward of service {id} does not match its commitments")
            }
            Self::AgendaMismatch(id) => write!(f, "agenda {id} does not match its commitments"),
            Self::AvailabilityMismatch(id) => {
                write!(f, "the availability summary of service {id} is wrong")
            }
            Self::ClinicWorkMismatch(id) => {
                write!(f, "the schedule or waiting list of service {id} is indexed wrongly")
            }
            Self::UnindexedCommitment(id) => {
                write!(f, "commitment {id} is missing from its ward or agenda")
            }
            Self::DeadlineIndexMismatch(Some(id)) => {
                write!(f, "commitment {id} is missing from the deadline index")
            }
            Self::DeadlineIndexMismatch(None) => {
                f.write_str("the deadline index has an orphaned or missing entry")
            }
            Self::OwnerIndexMismatch => {
                f.write_str("the index of commitments by person is inconsistent")
            }
            Self::EndedQueueMismatch => {
                f.write_str("the eviction queue does not match the ended commitments")
            }
            Self::DirectoryMismatch(clues) => {
                write!(f, "the directory entry of facility code {clues} is wrong")
            }
            Self::LinkIndexMismatch => {
                f.write_str("the index of identifier tokens is inconsistent")
            }
            Self::BasisIndexMismatch => f.write_str("the index of legal bases is inconsistent"),
            Self::EnvelopeIndexMismatch => f.write_str("the index of envelopes is inconsistent"),
            Self::DetailsMismatch => f.write_str("the tables of patient details are inconsistent"),
            Self::MissingBasis(id) => write!(f, "commitment {id} has no valid legal basis"),
            Self::ReferralWithoutTimer(id) => write!(f, "referral {id} has no timer"),
            Self::InconsistentOffers(id) => {
                write!(f, "the offers of referral {id} are inconsistent")
            }
            Self::ReferralCommitmentMismatch(id) => {
                write!(f, "referral {id} and its commitment disagree")
            }
            Self::ReferralIndexMismatch => f.write_str("the index of referrals is inconsistent"),
            Self::RevocationIndexMismatch => {
                f.write_str("the index of token revocations is inconsistent")
            }
            Self::SessionIndexMismatch => f.write_str("the index of sessions is inconsistent"),
            Self::AccountIndexMismatch => f.write_str("the index of accounts is inconsistent"),
            Self::InconsistentLine(id) => write!(f, "line {id} is inconsistent"),
            Self::StockOvercommitted(id) => write!(f, "facility {id} promised a pack twice"),
            Self::CareIndexMismatch => f.write_str("the tables of care are inconsistent"),
            Self::DigestMismatch { incremental, recomputed } => {
                write!(
                    f,
                    "the digest is {:x}, but recomputing it gives {:x}",
                    incremental.0, recomputed.0
                )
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
        .or_else(|| care::check(state))
        .or_else(|| (!state.are_details_consistent()).then_some(Violation::DetailsMismatch))
        .or_else(|| {
            (!state.revocations.is_consistent()).then_some(Violation::RevocationIndexMismatch)
        })
        .or_else(|| {
            (!state.device_sessions.is_consistent()).then_some(Violation::SessionIndexMismatch)
        })
        .or_else(|| (!state.accounts.is_consistent()).then_some(Violation::AccountIndexMismatch))
        .or_else(|| {
            let incremental = state.digest();
            let recomputed = state.recomputed_digest();
            (incremental != recomputed)
                .then_some(Violation::DigestMismatch { incremental, recomputed })
        })
}

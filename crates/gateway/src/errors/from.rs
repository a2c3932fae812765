//! Conversions from the errors of lower layers to API errors.

use super::ApiError;
use api::v1::ErrorReason;
use api::{FieldError, InputError};
use i18n::t;
use ledger::Rejection;
use replica::history::HistoryError;
use replica::limits::CONFIRMED_TIME_ERROR_MAX;
use replica::{
    CheckpointError, ConfirmTimeError, MembershipError, ProposeError, RaiseLevelError, ReadError,
    WatchError,
};
use tonic::Code;

impl From<ErrorReason> for ApiError {
    fn from(reason: ErrorReason) -> Self {
        Self::with_metadata(reason, &[])
    }
}

impl From<Rejection> for ApiError {
    fn from(rejection: Rejection) -> Self {
        Self::Rejected(rejection)
    }
}

impl From<FieldError> for ApiError {
    fn from(error: FieldError) -> Self {
        Self::InvalidInput(error.into())
    }
}

impl From<InputError> for ApiError {
    fn from(error: InputError) -> Self {
        Self::InvalidInput(error)
    }
}

impl From<ProposeError> for ApiError {
    fn from(error: ProposeError) -> Self {
        match error {
            ProposeError::NoQuorum { retry_after } => {
                Self::with_retry_after(ErrorReason::NoQuorum, retry_after)
            }
            ProposeError::Overloaded { retry_after } => {
                Self::with_retry_after(ErrorReason::Overloaded, retry_after)
            }
            ProposeError::InvalidCallSize { count, count_max, bytes, bytes_bound } => {
                if count > count_max || bytes <= bytes_bound {
                    Self::batch_too_large(count, count_max)
                } else {
                    Self::message_too_large(bytes_bound)
                }
            }
            ProposeError::FeatureLevelTooLow { level } => {
                Rejection::UpgradeUnfinished { level }.into()
            }
            ProposeError::NotReady => ErrorReason::NotReady.into(),
            ProposeError::OutcomeUnknown => ErrorReason::OutcomeUnknown.into(),
            ProposeError::DiskFull => ErrorReason::DiskFull.into(),
            ProposeError::TimeUnconfirmed => ErrorReason::TimeUnconfirmed.into(),
            ProposeError::Diverged => ErrorReason::Diverged.into(),
            ProposeError::Stopping => ErrorReason::Stopping.into(),
        }
    }
}

impl From<ConfirmTimeError> for ApiError {
    fn from(error: ConfirmTimeError) -> Self {
        match error {
            ConfirmTimeError::ClocksDiffer { wall } => {
                let clocks = api::time::text(wall);
                let minutes = CONFIRMED_TIME_ERROR_MAX.as_secs() / 60;
                Self::with_metadata(
                    ErrorReason::ClocksDiffer,
                    &[("clocks", &clocks), ("maxMinutes", &minutes)],
                )
            }
            ConfirmTimeError::Propose(error) => error.into(),
        }
    }
}

impl From<ReadError> for ApiError {
    fn from(error: ReadError) -> Self {
        match error {
            ReadError::NoQuorum { retry_after } => {
                Self::with_retry_after(ErrorReason::NoQuorum, retry_after)
            }
            ReadError::RevisionNotReached { newest, .. } => Self::revision_not_reached(newest),
            ReadError::Loading => ErrorReason::NotReady.into(),
            ReadError::TooStale { .. } => ErrorReason::TooStale.into(),
            ReadError::RevisionLost { first, .. } => Self::events_compacted(first),
        }
    }
}

impl From<WatchError> for ApiError {
    fn from(error: WatchError) -> Self {
        match error {
            WatchError::Compacted { first } => Self::events_compacted(first),
            WatchError::RevisionNotReached { newest } => Self::revision_not_reached(newest),
            WatchError::ConsumerTooSlow { resume } => {
                Self::with_metadata(ErrorReason::SlowReader, &[("resumeRevision", &resume)])
            }
            WatchError::TooManyWatchers => ErrorReason::TooManyOpenStreams.into(),
            WatchError::Stopping => ErrorReason::Stopping.into(),
        }
    }
}

impl From<RaiseLevelError> for ApiError {
    fn from(error: RaiseLevelError) -> Self {
        match error {
            RaiseLevelError::Propose(error) => error.into(),
            RaiseLevelError::Rejected(rejection) => rejection.into(),
            RaiseLevelError::MembersBehind { .. } => {
                Self::lower_layer_failure(ErrorReason::UpgradeRefused, error)
            }
        }
    }
}

impl From<CheckpointError> for ApiError {
    fn from(error: CheckpointError) -> Self {
        match error {
            CheckpointError::Stopping => ErrorReason::Stopping.into(),
            CheckpointError::TimedOut => {
                Self::lower_layer_failure(ErrorReason::SnapshotFailed, error)
            }
        }
    }
}

impl From<HistoryError> for ApiError {
    fn from(error: HistoryError) -> Self {
        match error {
            HistoryError::TokenOfOtherQuery => ErrorReason::PageTokenExpired.into(),
            HistoryError::Pruned { first } => Self::events_compacted(first),
            other => Self::lower_layer_failure(ErrorReason::HistoryUnavailable, other),
        }
    }
}

impl From<MembershipError> for ApiError {
    fn from(error: MembershipError) -> Self {
        let (code, problem) = match &error {
            MembershipError::NoQuorum { retry_after } => {
                return Self::with_retry_after(ErrorReason::NoQuorum, *retry_after);
            }
            MembershipError::Stopping => return ErrorReason::Stopping.into(),
            MembershipError::AlreadyInitialized => {
                (Code::AlreadyExists, t!("api-already-initialized").into())
            }
            MembershipError::DuplicateMember { existing } => (
                Code::AlreadyExists,
                t!("api-node-already-member", id = existing.id, address = existing.address),
            ),
            MembershipError::NotAMember { id } => (Code::NotFound, t!("api-node-not-member", id)),
            MembershipError::Unreachable { id, reason } => {
                (Code::Unavailable, t!("api-node-unreachable", id, reason))
            }
            MembershipError::NodeIdMismatch { expected, found } => {
                (Code::FailedPrecondition, t!("api-node-id-mismatch", found, expected))
            }
            MembershipError::OtherCluster { id } => {
                (Code::FailedPrecondition, t!("api-node-of-other-cluster", id))
            }
            MembershipError::ConfigMismatch { id } => {
                (Code::FailedPrecondition, t!("api-node-config-differs", id))
            }
            MembershipError::OutsideJurisdiction { id, found, allowed } => {
                (Code::FailedPrecondition, t!("api-node-cluster-data-only", id, found, allowed))
            }
            MembershipError::VersionTooOld { id, known, in_force } => {
                (Code::FailedPrecondition, t!("api-node-level-too-low", id, known, in_force))
            }
            MembershipError::OtherIdentityKeys { id, version } => {
                (Code::FailedPrecondition, t!("api-node-identity-key-differs", version, id))
            }
            MembershipError::InvalidMembers { reason } => {
                (Code::InvalidArgument, t!("api-invalid-members", reason))
            }
            MembershipError::QuorumAtRisk { voters, unavailable } => {
                let needed = voters / 2 + 1;
                let left = voters.saturating_sub(unavailable.len());
                let ids: Vec<_> = unavailable.iter().map(ToString::to_string).collect();
                let nodes = ids.join(", ");
                (Code::FailedPrecondition, t!("member-quorum-at-risk", left, voters, needed, nodes))
            }
            MembershipError::NotAVoter { id } => {
                (Code::FailedPrecondition, t!("member-not-voter", id))
            }
            MembershipError::AlreadyAVoter { id } => {
                (Code::FailedPrecondition, t!("member-already-voter", id))
            }
            MembershipError::Drained { id } => {
                (Code::FailedPrecondition, t!("member-drained-cannot-lead", id))
            }
            MembershipError::UnfitToLead { id } => {
                (Code::FailedPrecondition, t!("member-unfit-to-lead", id))
            }
            MembershipError::NoSuccessor => {
                (Code::FailedPrecondition, t!("member-no-successor").into())
            }
            MembershipError::Incomplete { reason } => {
                (Code::Unavailable, t!("api-membership-change-incomplete", reason))
            }
        };
        Self::invalid_membership(code, problem)
    }
}

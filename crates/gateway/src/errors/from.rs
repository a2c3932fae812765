//! Errors of the rooms below as complaints.

use super::Complaint;
use ledger::Refusal;
use replica::history::HistoryError;
use replica::{CheckpointError, MembershipError, ProposeError, RaiseError, ReadError, WatchError};
use tonic::Code;
use wire::v1::ErrorReason;
use wire::{FieldError, InputError};

impl From<ErrorReason> for Complaint {
    fn from(reason: ErrorReason) -> Self {
        Self::with(reason, &[])
    }
}

impl From<Refusal> for Complaint {
    fn from(refusal: Refusal) -> Self {
        Self::Refused(refusal)
    }
}

impl From<FieldError> for Complaint {
    fn from(error: FieldError) -> Self {
        Self::Input(error.into())
    }
}

impl From<InputError> for Complaint {
    fn from(error: InputError) -> Self {
        Self::Input(error)
    }
}

impl From<ProposeError> for Complaint {
    fn from(error: ProposeError) -> Self {
        match error {
            ProposeError::NoQuorum { retry_after } => {
                Self::until(ErrorReason::NoQuorum, retry_after)
            }
            ProposeError::Overloaded { retry_after } => {
                Self::until(ErrorReason::Overloaded, retry_after)
            }
            ProposeError::Size { given, bound, bytes, bytes_bound } => {
                if given > bound || bytes <= bytes_bound {
                    Self::batch_too_large(given, bound)
                } else {
                    Self::message_too_large(bytes_bound)
                }
            }
            ProposeError::Level { level } => Refusal::UpgradeUnfinished { level }.into(),
            ProposeError::NotReady => ErrorReason::NotReady.into(),
            ProposeError::OutcomeUnknown => ErrorReason::OutcomeUnknown.into(),
            ProposeError::Full => ErrorReason::DiskFull.into(),
            ProposeError::Diverged => ErrorReason::Diverged.into(),
            ProposeError::Stopping => ErrorReason::Stopping.into(),
        }
    }
}

impl From<ReadError> for Complaint {
    fn from(error: ReadError) -> Self {
        match error {
            ReadError::NoQuorum { retry_after } => Self::until(ErrorReason::NoQuorum, retry_after),
            ReadError::NotYet { newest, .. } => Self::ahead(newest),
            ReadError::TooOld { .. } => ErrorReason::TooStale.into(),
            ReadError::Lost { first, .. } => Self::compacted(first),
        }
    }
}

impl From<WatchError> for Complaint {
    fn from(error: WatchError) -> Self {
        match error {
            WatchError::Compacted { first } => Self::compacted(first),
            WatchError::Ahead { newest } => Self::ahead(newest),
            WatchError::Slow { resume } => {
                Self::with(ErrorReason::SlowReader, &[("resumeRevision", &resume)])
            }
            WatchError::TooMany => ErrorReason::TooManyOpenStreams.into(),
            WatchError::Stopping => ErrorReason::Stopping.into(),
        }
    }
}

impl From<RaiseError> for Complaint {
    fn from(error: RaiseError) -> Self {
        match error {
            RaiseError::Propose(error) => error.into(),
            RaiseError::Refused(refusal) => refusal.into(),
            RaiseError::Behind { .. } => Self::failed(ErrorReason::UpgradeRefused, error),
        }
    }
}

impl From<CheckpointError> for Complaint {
    fn from(error: CheckpointError) -> Self {
        match error {
            CheckpointError::Stopping => ErrorReason::Stopping.into(),
            CheckpointError::Late => Self::failed(ErrorReason::SnapshotFailed, error),
        }
    }
}

impl From<HistoryError> for Complaint {
    fn from(error: HistoryError) -> Self {
        match error {
            HistoryError::ForeignToken => ErrorReason::PageTokenExpired.into(),
            HistoryError::Removed { first } => Self::compacted(first),
            other => Self::failed(ErrorReason::HistoryUnavailable, other),
        }
    }
}

impl From<MembershipError> for Complaint {
    fn from(error: MembershipError) -> Self {
        let (code, es) = match &error {
            MembershipError::NoQuorum { retry_after } => {
                return Self::until(ErrorReason::NoQuorum, *retry_after);
            }
            MembershipError::Stopping => return ErrorReason::Stopping.into(),
            MembershipError::Initialized => {
                (Code::AlreadyExists, "el clúster ya está fundado; une el nodo con join".to_owned())
            }
            MembershipError::Duplicate { existing } => (
                Code::AlreadyExists,
                format!("el nodo {} en {} ya es miembro", existing.id, existing.address),
            ),
            MembershipError::Unknown { id } => {
                (Code::NotFound, format!("el nodo {id} no es miembro"))
            }
            MembershipError::Unreachable { id, reason } => (
                Code::Unavailable,
                format!("el nodo {id} no responde ({reason}); revisa que esté en marcha"),
            ),
            MembershipError::OtherNode { expected, found } => (
                Code::FailedPrecondition,
                format!("el nodo en esa dirección es el {found}, no el {expected}"),
            ),
            MembershipError::OtherCluster { id } => (
                Code::FailedPrecondition,
                format!(
                    "el nodo {id} es de otro clúster; dale un directorio vacío y un número nuevo"
                ),
            ),
            MembershipError::OtherFingerprint { id } => (
                Code::FailedPrecondition,
                format!("el nodo {id} tiene otra configuración de clúster; iguala los archivos"),
            ),
            MembershipError::OutsideJurisdiction { id, found, allowed } => (
                Code::FailedPrecondition,
                format!("el nodo {id} está en {found} y este clúster solo admite {allowed}"),
            ),
            MembershipError::TooOld { id, known, in_force } => (
                Code::FailedPrecondition,
                format!(
                    "el programa del nodo {id} conoce el nivel {known} y rige el {in_force}; \
                     actualízalo"
                ),
            ),
            MembershipError::OtherIdentityKeys { id, version } => (
                Code::FailedPrecondition,
                format!(
                    "la llave de identidad {version} del nodo {id} es otra; da a todos los nodos \
                     el mismo archivo identity_keys"
                ),
            ),
            MembershipError::Members { reason } => (
                Code::InvalidArgument,
                format!("con esos miembros no se puede fundar un clúster ({reason})"),
            ),
            MembershipError::Incomplete { reason } => (
                Code::Unavailable,
                format!("el cambio no ha terminado ({reason}); repítelo y continuará"),
            ),
        };
        Self::membership(code, es, error.to_string())
    }
}

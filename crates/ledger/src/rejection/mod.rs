//! The reasons for rejecting a command.

#[macro_use]
mod list;

use crate::limit_kind::Limit;
use crate::model::numbered::numbered;
use crate::model::{
    AgendaId, CloseReason, Clues, CommitmentId, ConsentRequestId, CredentialStatus, FeatureLevel,
    InstitutionCode, Moment, OfferAnswer, OrderId, PolicyVersion, Purpose, ReferralId, Revision,
    ServiceId, Stage,
};
use alloc::vec::Vec;

#[allow(non_camel_case_types, reason = "matches a field mode keyword in the list above")]
type one<T> = T;
#[allow(non_camel_case_types, reason = "matches a field mode keyword in the list above")]
type maybe<T> = Option<T>;
#[allow(non_camel_case_types, reason = "matches a field mode keyword in the list above")]
type many<T> = Vec<T>;

macro_rules! define {
    (pub enum Rejection { $($(#[$about:meta])* $number:literal $name:ident
        $({ $($(#[$which:meta])* $_key:literal $mode:ident $field:ident: $type:ty,)* })?,
    )* }) => {
        /// The reason why a command was rejected. All operations share this list, and a variant
        /// means the same in each. Every operation documents its rejections in order of precedence.
        #[derive(Clone, Debug, PartialEq, Eq, Digestible)]
        #[repr(u16)]
        pub enum Rejection {
            $($(#[$about])* $name $({ $($(#[$which])* $field: $mode<$type>,)* })? = $number,)*
        }

        impl Rejection {
            /// Returns the rejection's numeric code, which is part of the public API.
            #[must_use]
            pub const fn number(&self) -> u16 {
                match self { $(Self::$name { .. } => $number,)* }
            }
        }
    };
}
rejections!(define);

impl Rejection {
    /// If the command was rejected for lack of a legal basis, returns the [`Denial`] that says why;
    /// otherwise `None`. Such rejections are recorded in the journal.
    #[must_use]
    pub const fn denial(&self) -> Option<Denial> {
        Some(match self {
            Self::NeedsPermission { .. }
            | Self::AwaitingDecision { .. }
            | Self::DocumentNeedsConsent { .. } => Denial::NoPermission,
            Self::PermissionTooShort { .. } => Denial::TooShort,
            Self::NotYetLawful { .. } => Denial::NotYetLawful,
            Self::NotCountersigned { .. } => Denial::NotCountersigned,
            Self::AwaitingAnswer { .. } => Denial::Unanswered,
            _ => return None,
        })
    }
}

/// The legal reason why a cross-institution action was denied.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible)]
#[repr(u8)]
pub enum Denial {
    /// There is no legal basis.
    NoPermission = 1,
    /// The legal basis expires before the visit, or before the patient is due to arrive.
    TooShort = 2,
    /// The legal basis takes effect only at a later date.
    NotYetLawful = 3,
    /// The judicial order that would permit the action has not been signed by a second officer.
    NotCountersigned = 4,
    /// The person has not yet answered the request for their consent.
    Unanswered = 5,
}

numbered!(Denial: NoPermission, TooShort, NotYetLawful, NotCountersigned, Unanswered);

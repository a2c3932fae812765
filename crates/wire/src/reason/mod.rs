//! Refusals as published reasons, and what is told beside them.

use crate::convert::{person, referral_message};
use crate::v1::{self, ErrorReason};
use crate::{names, time};
use errors::{Facts, Reason};
use ledger::model::{
    AgendaId, CloseReason, Clues, CommitmentId, ConsentRequestId, CredentialStatus, FeatureLevel,
    InstitutionCode, Moment, OfferAnswer, OrderId, PolicyVersion, Purpose, ReferralId, Revision,
    ServiceId, Stage,
};
use ledger::{Bound, Refusal};

/// The domain of every [`ErrorReason`] in a google.rpc.ErrorInfo.
pub const DOMAIN: &str = "cupo.mx";

/// The published reason of a refusal: it has the same number.
#[must_use]
pub fn of(refusal: &Refusal) -> ErrorReason {
    ErrorReason::try_from(i32::from(refusal.number())).unwrap_or(ErrorReason::Internal)
}

/// What there is to say of a reason.
#[must_use]
pub fn row(reason: ErrorReason) -> &'static Reason {
    Reason::of(reason.into())
}

/// A reason as ErrorInfo carries it: its name without the prefix.
#[must_use]
pub fn name(reason: ErrorReason) -> &'static str {
    short(reason.as_str_name(), "ERROR_REASON_")
}

/// The reason of an ErrorInfo; `None` for a name that is not published (yet).
#[must_use]
pub fn from_name(name: &str) -> Option<ErrorReason> {
    ErrorReason::from_str_name(&format!("ERROR_REASON_{name}"))
}

/// Makes [`metadata`] of the ledger's list: each field is told under its own name.
macro_rules! metadata {
    (pub enum Refusal { $($(#[$_about:meta])* $_number:literal $name:ident
        $({ $($(#[$_which:meta])* $_key:literal $_mode:ident $field:ident: $_type:ty,)* })?,
    )* }) => {
        /// What is told beside a refusal, by the keys its reason's description names.
        #[must_use]
        pub fn metadata(refusal: &Refusal) -> Facts {
            let mut facts = Facts::new();
            match refusal {
                $(Refusal::$name $({ $($field),* })? => {
                    $($(facts.extend($field.told().map(|told| (key(stringify!($field)), told)));)*)?
                })*
            }
            // The number proves that a hold is somebody's: who has a wrong one is not told it.
            if matches!(refusal, Refusal::FencingMismatch { .. }) {
                facts.clear();
            }
            // The ledger does not know the cause. The gateway fills it in when it rejects a series.
            if matches!(refusal, Refusal::SeriesBroken { .. }) {
                facts.insert("cause".to_owned(), String::new());
            }
            facts
        }
    };
}
ledger::refusals!(metadata);

/// `accounted_through` as `accountedThrough`.
fn key(field: &str) -> String {
    let mut words = field.split('_');
    let first = words.next().unwrap_or_default().to_owned();
    words.fold(first, |key, word| key + &word[..1].to_uppercase() + &word[1..])
}

fn short(name: &'static str, prefix: &str) -> &'static str {
    name.trim_start_matches(prefix)
}

/// A value as metadata have it; none where there is nothing to tell.
trait Told {
    fn told(&self) -> Option<String>;
}

macro_rules! told {
    ($($type:ty: $value:ident => $text:expr;)*) => {
        $(impl Told for $type {
            fn told(&self) -> Option<String> {
                let $value = self;
                Some($text.to_string())
            }
        })*
    };
}

told! {
    u32: number => number;
    u64: number => number;
    AgendaId: number => number;
    Clues: code => code;
    CommitmentId: number => number;
    ConsentRequestId: number => number;
    FeatureLevel: level => level;
    InstitutionCode: code => code;
    OrderId: number => number;
    PolicyVersion: number => number;
    Revision: number => number;
    ServiceId: number => number;
    Moment: at => time::text(*at);
    ReferralId: referral => names::referral_name(*referral);
    Bound: bound => bound_name(*bound);
    Purpose: purpose => short(person::purpose_message(*purpose).as_str_name(), "PURPOSE_");
    CloseReason: reason =>
        short(referral_message::close_reason(*reason).as_str_name(), "CLOSE_REASON_");
    Stage: stage => short(referral_message::stage(*stage).as_str_name(), "REFERRAL_STAGE_");
    OfferAnswer: answer =>
        short(referral_message::answer(*answer).as_str_name(), "OFFER_ANSWER_");
    Option<CredentialStatus>: status => short(
        status.map_or(v1::CredentialStatus::Unspecified, person::credential_status).as_str_name(),
        "CREDENTIAL_STATUS_",
    );
    Vec<CommitmentId>: all => all.iter().map(ToString::to_string).collect::<Vec<_>>().join(",");
}

impl Told for Option<CommitmentId> {
    fn told(&self) -> Option<String> {
        self.map(names::hold_name)
    }
}

/// A bound's name in metadata.
fn bound_name(bound: Bound) -> String {
    match bound {
        Bound::ReportSequence => "sequence".to_owned(),
        other => {
            let name = format!("{other:?}");
            name[..1].to_lowercase() + &name[1..]
        }
    }
}

#[cfg(test)]
mod tests;

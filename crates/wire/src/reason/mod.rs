//! Conversion of ledger rejections to public error reasons and their metadata.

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

/// Returns the public reason for a rejection. Both have the same number.
#[must_use]
pub fn of(refusal: &Refusal) -> ErrorReason {
    ErrorReason::try_from(i32::from(refusal.number())).unwrap_or(ErrorReason::Internal)
}

/// Returns a reason's entry in the error catalogue.
#[must_use]
pub fn row(reason: ErrorReason) -> &'static Reason {
    Reason::of(reason.into())
}

/// Returns a reason's name as used in ErrorInfo, without the prefix.
#[must_use]
pub fn name(reason: ErrorReason) -> &'static str {
    short(reason.as_str_name(), "ERROR_REASON_")
}

/// Parses the reason of an ErrorInfo. Returns `None` for a name unknown to this version.
#[must_use]
pub fn from_name(name: &str) -> Option<ErrorReason> {
    ErrorReason::from_str_name(&format!("ERROR_REASON_{name}"))
}

/// Generates [`metadata`] from the ledger's list of rejections. Each field becomes a key of the
/// same name.
macro_rules! metadata {
    (pub enum Refusal { $($(#[$_about:meta])* $_number:literal $name:ident
        $({ $($(#[$_which:meta])* $_key:literal $_mode:ident $field:ident: $_type:ty,)* })?,
    )* }) => {
        /// Returns a rejection's metadata, under the keys documented for its reason.
        #[must_use]
        pub fn metadata(refusal: &Refusal) -> Facts {
            let mut facts = Facts::new();
            match refusal {
                $(Refusal::$name $({ $($field),* })? => {
                    $($(facts.extend($field.told().map(|told| (key(stringify!($field)), told)));)*)?
                })*
            }
            // The fencing token proves ownership of a hold, so never reveal it to a caller with a
            // wrong one.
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

/// Converts snake case to camel case: `accounted_through` becomes `accountedThrough`.
fn key(field: &str) -> String {
    let mut words = field.split('_');
    let first = words.next().unwrap_or_default().to_owned();
    words.fold(first, |key, word| key + &word[..1].to_uppercase() + &word[1..])
}

fn short(name: &'static str, prefix: &str) -> &'static str {
    name.trim_start_matches(prefix)
}

/// Formats a value for error metadata. `None` omits the key.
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

/// Returns a limit's name as used in metadata.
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

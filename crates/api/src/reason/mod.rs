//! Conversion of ledger rejections to public error reasons and their metadata.

use crate::convert::{person, referral_message};
use crate::v1::{self, ErrorReason};
use crate::{names, time};
use errors::{Metadata, Reason};
use ledger::model::{
    AgendaId, CloseReason, Clues, CommitmentId, ConsentRequestId, CredentialStatus, FeatureLevel,
    InstitutionCode, Moment, OfferAnswer, OrderId, PolicyVersion, Purpose, ReferralId, Revision,
    ServiceId, Stage,
};
use ledger::{Limit, Rejection};

/// The domain of every [`ErrorReason`] in a google.rpc.ErrorInfo.
pub const DOMAIN: &str = "cupo.mx";

/// Returns the public error reason for a ledger rejection. Each rejection maps to the `ErrorReason`
/// that has the same numeric value.
#[must_use]
pub fn from_rejection(rejection: &Rejection) -> ErrorReason {
    ErrorReason::try_from(i32::from(rejection.number())).unwrap_or(ErrorReason::Internal)
}

/// Returns a reason's entry in the error catalogue.
#[must_use]
pub fn catalogue_entry(reason: ErrorReason) -> &'static Reason {
    Reason::from_number(reason.into())
}

/// Returns a reason's name as used in `google.rpc.ErrorInfo`: the enum value's name without the
/// `ERROR_REASON_` prefix.
#[must_use]
pub fn name(reason: ErrorReason) -> &'static str {
    strip_prefix(reason.as_str_name(), "ERROR_REASON_")
}

/// Parses the reason of an ErrorInfo. Returns `None` for a name unknown to this version.
#[must_use]
pub fn from_name(name: &str) -> Option<ErrorReason> {
    ErrorReason::from_str_name(&format!("ERROR_REASON_{name}"))
}

/// Generates [`metadata`] from the ledger's list of rejections. Each field becomes a key of the
/// same name.
macro_rules! metadata {
    (pub enum Rejection { $($(#[$_about:meta])* $_number:literal $name:ident
        $({ $($(#[$_which:meta])* $_key:literal $_mode:ident $field:ident: $_type:ty,)* })?,
    )* }) => {
        /// Returns a rejection's metadata, under the keys documented for its reason.
        #[must_use]
        pub fn metadata(refusal: &Rejection) -> Metadata {
            let mut facts = Metadata::new();
            match refusal {
                $(Rejection::$name $({ $($field),* })? => {
                    $($(facts.extend(
                        $field.to_metadata()
                        .map(|value| (camel_case_key(stringify!($field)), value))
                    );)*)?
                })*
            }
            // The fencing token proves ownership of a hold, so never reveal the correct token to a
            // caller who sent a wrong one.
            if matches!(refusal, Rejection::FencingMismatch { .. }) {
                facts.clear();
            }
            // The ledger does not know why the series cannot be booked, so leave `cause` empty for
            // the gateway to fill in.
            if matches!(refusal, Rejection::SeriesBroken { .. }) {
                facts.insert("cause".to_owned(), String::new());
            }
            facts
        }
    };
}
ledger::rejections!(metadata);

/// Converts snake case to camel case: `accounted_through` becomes `accountedThrough`.
fn camel_case_key(field: &str) -> String {
    let mut words = field.split('_');
    let first = words.next().unwrap_or_default().to_owned();
    words.fold(first, |key, word| key + &word[..1].to_uppercase() + &word[1..])
}

fn strip_prefix(name: &'static str, prefix: &str) -> &'static str {
    name.trim_start_matches(prefix)
}

/// Formats a value for error metadata. `None` omits the key.
trait MetadataValue {
    fn to_metadata(&self) -> Option<String>;
}

macro_rules! metadata_values {
    ($($type:ty: $value:ident => $text:expr;)*) => {
        $(impl MetadataValue for $type {
            fn to_metadata(&self) -> Option<String> {
                let $value = self;
                Some($text.to_string())
            }
        })*
    };
}

metadata_values! {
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
    Limit: limit => limit_name(*limit);
    Purpose: purpose => strip_prefix(person::purpose_message(*purpose).as_str_name(), "PURPOSE_");
    CloseReason: reason =>
        strip_prefix(referral_message::close_reason(*reason).as_str_name(), "CLOSE_REASON_");
    Stage: stage => strip_prefix(referral_message::stage(*stage).as_str_name(), "REFERRAL_STAGE_");
    OfferAnswer: answer =>
        strip_prefix(referral_message::answer(*answer).as_str_name(), "OFFER_ANSWER_");
    Option<CredentialStatus>: status => strip_prefix(
        status.map_or(v1::CredentialStatus::Unspecified, person::credential_status).as_str_name(),
        "CREDENTIAL_STATUS_",
    );
    Vec<CommitmentId>: all => all.iter().map(ToString::to_string).collect::<Vec<_>>().join(",");
}

impl MetadataValue for Option<CommitmentId> {
    fn to_metadata(&self) -> Option<String> {
        self.map(names::hold_name)
    }
}

/// Returns a limit's name as used in metadata.
fn limit_name(limit: Limit) -> String {
    match limit {
        Limit::ReportSequence => "sequence".to_owned(),
        other => {
            let name = format!("{other:?}");
            name[..1].to_lowercase() + &name[1..]
        }
    }
}

#[cfg(test)]
mod tests;

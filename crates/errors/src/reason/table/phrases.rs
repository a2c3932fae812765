//! Localised phrases for metadata values. A value without a phrase is shown unchanged.

use i18n::{Message, t};

/// A metadata key, a value, and the localised phrase for them.
pub type Phrase = (&'static str, &'static str, Message);

/// Defines `PHRASES`, a table of [`Phrase`]s. Each entry has the form `"key" "value": message;`.
macro_rules! phrases {
    ($($key:literal $value:literal: $message:expr;)*) => {
        /// The phrases defined in this file.
        pub const PHRASES: &[crate::reason::table::phrases::Phrase] =
            &[$(($key, $value, $message)),*];
    };
}
pub(super) use phrases;

phrases! {
    "booking" "": t!("fact-booking-none");
    "cause" "": t!("fact-cause-none");
    "cause" "PAST": t!("fact-cause-past");
    "cause" "BEYOND_HORIZON": t!("fact-cause-beyond-horizon");
    "cause" "HOLIDAY": t!("fact-cause-holiday");
    "cause" "CLOSED": t!("fact-cause-closed");
    "cause" "NO_SLOT": t!("fact-cause-no-slot");
    "cause" "FULL": t!("fact-cause-full");
    "cause" "OTHER_QUOTA": t!("fact-cause-other-quota");
    "cause" "PRACTITIONER_BUSY": t!("fact-cause-practitioner-busy");
    "cause" "PATIENT_BUSY": t!("fact-cause-patient-busy");
    "cause" "TOO_MANY_VISITS": t!("fact-cause-too-many-visits");
    "hold" "": t!("fact-hold-none");
    "username" "": t!("account-fact-username-none");
    "opens" "": t!("fact-opens-none");
    "purpose" "AVAILABILITY": t!("fact-purpose-availability");
    "purpose" "BOOKING": t!("fact-purpose-booking");
    "purpose" "TELECONSULTATION": t!("fact-purpose-teleconsultation");
    "purpose" "REFERRAL_DOCUMENTS": t!("fact-purpose-referral-documents");
    "purpose" "PRESCRIPTION": t!("fact-purpose-prescription");
    "status" "UNSPECIFIED": t!("fact-status-unspecified");
    "status" "ACTIVE": t!("fact-status-active");
    "status" "SUSPENDED": t!("fact-status-suspended");
    "status" "REVOKED": t!("fact-status-revoked");
}
